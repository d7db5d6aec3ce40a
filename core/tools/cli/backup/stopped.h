/* SPDX-License-Identifier: Apache-2.0
 *
 * stopped.h - the chains of a node that does not run, and replacing their
 * stores. New stores are made in the chain's folder `staging` and moved into
 * place; old ones move to `replaced-N`, and nothing deletes them there.
 *
 * Functions return VT_OK, or a failure that err explains. Thread: main.
 */
#ifndef VT_CLI_BACKUP_STOPPED_H
#define VT_CLI_BACKUP_STOPPED_H

#include "cli/cli.h"
#include "node/hosted_files.h"
#include "node/stores.h"
#include "node/unit.h"

struct vt_stopped {
    struct vt_cli *cli;
    struct vt_node_config *config;
    struct vt_plugin_watch *watch;
    struct vt_registry *registry;
    struct vt_hosted_files hosted;
    const char *recoveries; /* [node] recoveries, or those of a backup */
    int lock_fd;
};

struct vt_stopped_chain {
    struct vt_stopped *node;
    const char *name;
    int is_hosted;
    char ini[PATH_MAX], dir[PATH_MAX], staging[PATH_MAX];
    char replaced[PATH_MAX]; /* "" until something is set aside */
    struct vt_setup *setup;
    struct vt_stores stores; /* of that setup, in dir */
};

/* Reads the node's INI and locks its data. vt_stopped_close follows in every
 * case. */
vt_status vt_stopped_open(struct vt_cli *cli, const char *path,
                          struct vt_stopped *out, struct vt_err *err);
/* The same in two steps. A subchain that the node has dropped needs no lock. */
vt_status vt_stopped_open_unlocked(struct vt_cli *cli, const char *path,
                                   struct vt_stopped *out, struct vt_err *err);
vt_status vt_stopped_lock(struct vt_stopped *node, struct vt_err *err);
void vt_stopped_close(struct vt_stopped *node);

/* Calls fn for each chain that --chain selects, with its setup loaded and its
 * stores closed. A chain that has no log on disk is left out
 * with a note. It fails if no chain is left. */
vt_status vt_stopped_each(struct vt_stopped *node,
                          vt_status (*fn)(void *ctx,
                                          struct vt_stopped_chain *chain,
                                          struct vt_err *err),
                          void *ctx, struct vt_err *err);

/* Fills in the paths of a chain. One that [chains] lacks counts as hosted. The
 * name is borrowed until vt_stopped_chain_fini. */
void vt_stopped_chain_init(struct vt_stopped *node, const char *name,
                           struct vt_stopped_chain *out);
/* Reads an INI of this chain. If its governors have changed [publishers], the
 * storage plugins must meet the newest pins that the node has seen, instead of
 * those in the INI. The caller frees *out, also after a failure. */
vt_status vt_stopped_setup(const struct vt_stopped_chain *chain,
                           const char *ini, struct vt_setup **out,
                           struct vt_err *err);
/* Loads chain->setup from its INI. */
vt_status vt_stopped_load(struct vt_stopped_chain *chain, struct vt_err *err);
/* Opens the chain as a start does, but without the key and the network, and
 * passes it to `fn` unless that is NULL. The chain's stores must be closed. */
typedef vt_status vt_stopped_unit_fn(void *ctx, const struct vt_unit *unit,
                                     struct vt_err *err);
vt_status vt_stopped_replay(const struct vt_stopped_chain *chain,
                            vt_stopped_unit_fn *fn, void *ctx,
                            struct vt_err *err);
/* Whether an open chain holds outside funds. */
int vt_stopped_has_custody(struct vt_chain *chain);
/* Also removes what is still staged. */
void vt_stopped_chain_fini(struct vt_stopped_chain *chain);
/* Whether a store's plugin keeps nothing on disk. */
int vt_stopped_is_volatile(const struct vt_setup *setup, uint32_t index);

/* The patterns below are those of fnmatch, for the names of stores. */
#define VT_LOG_FOLDERS "log-*"
#define VT_STATE_FOLDERS "state-*"
int vt_stopped_has(const struct vt_stopped_chain *chain, const char *pattern);
/* Makes an empty staging folder. */
vt_status vt_stopped_stage(const struct vt_stopped_chain *chain,
                           struct vt_err *err);
/* Each move is durable before the next one. The stores must be closed. */
vt_status vt_stopped_set_aside(struct vt_stopped_chain *chain,
                               const char *pattern, struct vt_err *err);
/* Moves the staged stores into place, the log last. Stores of the same names
 * are set aside. */
vt_status vt_stopped_install(struct vt_stopped_chain *chain,
                             struct vt_err *err);
/* A rename that is durable. */
vt_status vt_move_durably(const char *from, const char *to, struct vt_err *err);

#endif
