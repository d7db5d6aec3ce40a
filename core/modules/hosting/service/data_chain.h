/* SPDX-License-Identifier: Apache-2.0
 *
 * data_chain.h - what the parts of the data service share. Private to it.
 *
 * The planner (data_duties.c) goes over each chain's files and decides; it
 * never waits for the network. The repair workers (data_repair.c) move files
 * between nodes, and the API's workers (data_serve.c) answer clients.
 */
#ifndef VT_MODULES_HOSTING_SERVICE_DATA_CHAIN_H
#define VT_MODULES_HOSTING_SERVICE_DATA_CHAIN_H

#include "base/map.h"
#include "modules/hosting/files/store.h"
#include "modules/hosting/files/transfer.h"
#include "modules/hosting/service/data_service.h"

#include <limits.h>
#include <pthread.h>

#define VT_DATA_LOG(chain, level, format, ...)                                 \
    vt_log("hosting", level, "%s: " format, (chain)->name, __VA_ARGS__)

#define VT_LOST_LISTED_MAX 1000u

enum vt_data_standing {
    VT_DATA_UNCERTIFIED,
    VT_DATA_REGISTERING,
    VT_DATA_REGISTERED,
    VT_DATA_LEFT
};

enum vt_data_metric {
    VT_DATA_FILES,
    VT_DATA_INCOMPLETE,
    VT_DATA_LOST,
    VT_DATA_BYTES,
    VT_DATA_PROOFS,
    VT_DATA_DAMAGED,
    VT_DATA_BAD_ANSWERS,
    VT_DATA_FETCHED,
    VT_DATA_SERVED,
    VT_DATA_METRICS
};

struct vt_data_report {
    enum vt_data_standing standing;
    uint64_t files, incomplete, bytes;
    /* Files that it is listed for but lacks, and the first of them. */
    uint64_t lost;
    struct vt_hash lost_ids[VT_LOST_LISTED_MAX];
    char problem[256];
};

/* A file that waits for a transfer, or for another attempt. */
struct vt_data_task {
    uint64_t due_ns, pass; /* the planner's last pass that wanted it */
    uint32_t failures, handovers;
    int has_failed_proof;
    /* While it is set, the task belongs to a repair worker. */
    _Atomic int is_running;
    struct vt_err failure; /* of the last attempt */
};

/* Lives as long as the service, also if the node leaves the chain. */
struct vt_data_chain {
    struct vt_data_service *service;
    char name[33];
    char dir[PATH_MAX];
    struct vt_chunk_store *_Atomic store; /* NULL until it is open */
    uint32_t metrics[VT_DATA_METRICS];
    struct vt_data_report report; /* written under the service's lock */
    /* The planner's own. */
    struct vt_map *tasks;
    uint64_t passes;
    struct vt_hash seen_id; /* the chain and its next height in the last one */
    uint64_t seen_end;
    uint64_t sent_nonce, sent_until_ns; /* after its last transactions */
    uint64_t scrubbed_period;
    struct vt_scrub_position scrub_position;
};

struct vt_data_service {
    const struct vt_node_config *config;
    struct vt_signer signer;
    struct vt_address account;
    char dir[PATH_MAX - 256];
    struct vt_file_quota quota;
    struct vt_data_settings settings;
    struct vt_api_node *api;
    struct vt_pool *planner, *repairers, *servers;
    uint32_t requests; /* with the servers; the loop counts them */
    _Atomic int stop;
    _Atomic int needs_room; /* a file did not fit */
    int is_evicting;        /* the planner has taken that up in this round */
    pthread_mutex_t lock;   /* of what follows */
    pthread_cond_t woken;
    int is_woken, may_wake;
    struct vt_map *chains; /* by name, filled up with zeros */
};

/* How the copies of a file are distributed. */
struct vt_data_holders {
    int is_own;       /* this node is listed, even if it has lapsed */
    int is_proven;    /* by it in this period */
    uint32_t others;  /* that are registered */
    uint32_t current; /* those that are certified and have not lapsed */
};

/* ---- data_service.c; thread: any ----------------------------------------- */
/* NULL if the planner has not seen it. */
struct vt_data_chain *vt_data_chain_find(struct vt_data_service *service,
                                         const char *name);
/* Opens its store. Returns as vt_chunk_store_open. Thread: the planner's. */
vt_status vt_data_chain_open(struct vt_data_chain *chain, struct vt_err *err);
/* vt_chunk_store_add, which also asks the planner for room. */
vt_status vt_data_add_file(struct vt_data_chain *chain,
                           const struct vt_hash *id,
                           const struct vt_chunk_list *list,
                           struct vt_err *err);
/* Logs and counts the damage if a read has returned VT_E_CORRUPT. */
void vt_data_note_damage(struct vt_data_chain *chain, vt_status status,
                         const struct vt_err *err);

/* ---- data_duties.c ------------------------------------------------------- */
/* Thread: any. */
struct vt_data_holders vt_data_holders_of(const struct vt_state *state,
                                          const struct vt_hosted_file *file,
                                          const struct vt_address *self);
/* One pass. Thread: the planner's. */
void vt_data_plan(struct vt_data_chain *chain, const struct vt_chain_view *view,
                  struct vt_data_report *out);

/* ---- data_repair.c; thread: the planner's -------------------------------- */
/* How long to leave a vacant copy to the nodes that rank before this one. */
uint64_t vt_data_patience_ns(const struct vt_data_chain *chain,
                             const struct vt_state *state,
                             const struct vt_hosted_file *file,
                             uint32_t vacancies);
/* Starts to fetch the file from its holders or, with is_handover, to send it to
 * another node. Returns 0 if the workers have enough to do. */
int vt_data_transfer(struct vt_data_chain *chain, const struct vt_state *state,
                     const struct vt_hosted_file *file, int is_handover,
                     struct vt_data_task *task);
/* Sets the task's next attempt after a failure. Thread: the task's owner. */
void vt_data_task_fail(struct vt_data_task *task, const struct vt_err *why);

/* ---- data_serve.c -------------------------------------------------------- */
/* Returns the HTTP status, with the body for 200 and else the reason. `ctx` is
 * the service. Thread: one of its servers. */
int vt_data_serve(void *ctx, const struct vt_file_request *request,
                  struct vt_buf *answer, struct vt_err *err);

#endif
