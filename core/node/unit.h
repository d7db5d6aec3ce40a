/* SPDX-License-Identifier: Apache-2.0
 *
 * unit.h - one chain of a node with all that belongs to it: its INI, the
 * plugins it names, their options and hosts, its stores, its thread.
 *
 *   new -> start -> (stop -> reopen -> start)* -> stop -> free
 *
 * Thread: one at a time, and not the chain's unless stated.
 */
#ifndef VT_NODE_UNIT_H
#define VT_NODE_UNIT_H

#include "archive/archive.h"
#include "monitor/monitor.h"
#include "net/links.h"
#include "plugin/registry.h"

/* The node's signing key, unlocked. */
struct vt_node_key {
    char scheme[64]; /* stem of its signature plugin */
    const uint8_t *sk;
    struct vt_external_key *external; /* in place of sk */
    struct vt_view pk;
    const char *path; /* vote records lie beside it; NULL: none are written */
};

struct vt_services;
struct vt_unit_args {
    const char *name;        /* key in the node's [chains] */
    const char *config_path; /* of the chain's INI */
    const char *data_dir;    /* the node's; the unit makes <name>/ in it */
    const char *host_name;   /* "vtchaind" */
    const char *node_name;   /* in its INI: members are called as their nodes */
    const char *recoveries;  /* [node] recoveries; may be NULL */
    struct vt_registry *registry;
    const struct vt_node_key *key;   /* NULL: the node observes */
    struct vt_pool *pool, *low_pool; /* the second for a subchain */
    uint64_t memory_bytes;           /* see struct vt_setup_args */
    uint32_t miners;
    int may_wait;       /* without disk space or descriptors, begin closed */
    int awaits_storage; /* with may_wait: begin closed after any I/O error */
    int is_dry_run;     /* data_dir is a copy, and nothing else may change */
    int keeps_history;  /* a coordinator's chains */
    int keeps_postings; /* a data node, or one with a service */
    const struct vt_services *services; /* may be NULL */
    const struct vt_monitor_config *monitor;
    const struct vt_node_config *node; /* for its archive; may be NULL */
    struct vt_links *links;            /* may be NULL */
    struct vt_main_chains *main_chains; /* may be NULL */
    void (*on_event)(void *ctx, const struct vt_chain_event *event);
    void (*on_replay)(void *ctx, uint64_t done, uint64_t total); /* or NULL */
    void *ctx;
};

struct vt_unit;

/* Loads the plugins, opens the stores and the chain. Returns VT_OK and *out;
 * the error names file, plugin or store, and the cure. */
vt_status vt_unit_new(const struct vt_unit_args *args, struct vt_unit **out,
                      struct vt_err *err);
/* The chain's thread runs and the other nodes may reach it. */
vt_status vt_unit_start(struct vt_unit *unit, struct vt_err *err);
/* Out of the links, then the chain stops and its threads end. */
void vt_unit_stop(struct vt_unit *unit);
/* Closes the stores. NULL and a half-made unit are fine. */
void vt_unit_free(struct vt_unit *unit);

/* Returns 1 if the chain stopped for an I/O error or disk_max, and a probe
 * shows that the cause is gone. */
int vt_unit_should_reopen(struct vt_unit *unit);
/* Thread: any. */
int vt_unit_is_halted(const struct vt_unit *unit);
/* Replaces chain and runner of a stopped or closed unit with ones recovered
 * from the log. Returns as vt_unit_new; close the unit after a failure. */
vt_status vt_unit_reopen(struct vt_unit *unit, struct vt_err *err);
/* Resolves the problems of a reopened unit. Call it once the API has the chain
 * again, because until then the API answers by those problems. */
void vt_unit_end_outage(struct vt_unit *unit);
/* Frees chain and runner of a stopped unit, which then waits for a reopen. */
void vt_unit_close(struct vt_unit *unit, const char *why);
/* Has the chain report clock problems and forks. Thread: loop. */
void vt_unit_check_clock(struct vt_unit *unit);

/* NULL while the unit is closed. */
struct vt_chain *vt_unit_chain(const struct vt_unit *unit);
struct vt_runner *vt_unit_runner(const struct vt_unit *unit);
struct vt_monitor *vt_unit_monitor(const struct vt_unit *unit);
struct vt_archive *vt_unit_archive(const struct vt_unit *unit);
/* The first block after those that it had when it was opened. */
uint64_t vt_unit_first_new_height(const struct vt_unit *unit);
/* Names of the chain and of its parent, "" for a main chain. */
const char *vt_unit_name(const struct vt_unit *unit);
const char *vt_unit_parent(const struct vt_unit *unit);

#endif
