/* SPDX-License-Identifier: Apache-2.0
 *
 * sim.h - a whole cluster in one process: virtual clock, network and disks,
 * faults from a plan, invariants checked all the time.
 *
 * Runs the same plugin files and the same chain driver as the node.
 */
#ifndef VT_SIM_SIM_H
#define VT_SIM_SIM_H

#include "base/hash.h"
#include "plugin/registry.h"
#include "sim/plan.h"

struct vt_sim_plot;
struct vt_sim_result;

/* What the engines said they did: the first two words of every TRACE line,
 * as "P4 prepared", and which followed which on one node. Adds up over runs. */
#define VT_SIM_LABELS_MAX 256u
#define VT_SIM_PAIR_BYTES (VT_SIM_LABELS_MAX * VT_SIM_LABELS_MAX / 8u)
struct vt_sim_cover {
    uint32_t count, pairs;
    struct {
        char text[VT_SIM_LABEL_MAX];
        uint64_t seen;
    } label[VT_SIM_LABELS_MAX];
    uint8_t pair[VT_SIM_PAIR_BYTES];
};
/* How often a label was seen. */
uint64_t vt_sim_cover_seen(const struct vt_sim_cover *cover, const char *label);

#define VT_SIM_CORES_MAX 64u

struct sim_cluster;
struct sim_node;
struct vt_buf;
struct vt_chain_event;
struct vt_tx;

struct vt_sim_args {
    struct vt_registry *registry;
    const char *engine;  /* stem */
    const char *options; /* INI rows for [consensus.<engine>], or NULL */
    uint32_t nodes;      /* 1..VT_SIM_NODES_MAX */
    uint32_t observers;  /* the last nodes are not genesis validators */
    uint64_t seed;
    uint64_t steps; /* events to run at most */
    const struct vt_sim_plan *plan;
    uint32_t txs;          /* transactions to offer until calm */
    const char *switches;  /* engines to switch to, "raft, pbft window = 8",
                              "same" for a new epoch of the present one,
                              "raft@120" for that last height of the one before
                              or the next that can be; NULL: none */
    const char *rivals;    /* what a second governor wants instead, entry by
                              entry; NULL: there is none */
    uint32_t approvals;    /* of governors; 0: more than half of them */
    uint32_t anchors;      /* heights between two that members name on a
                              parent chain; 0: there is none */
    uint32_t snapshot_lag; /* as in a chain's INI */
    uint32_t retain;       /* blocks that nodes keep; 0: all */
    uint32_t rules;        /* rule version at genesis; 0: the newest */
    uint32_t block_max;    /* bytes; 0: the usual limit */
    uint32_t accounts;     /* that send transfers; 0: a few */
    uint32_t home;         /* the member that clients know, from 1; 0: all */
    /* for figures: processors of a node, each working as fast as this one, and
     * what the check of a signature takes; 0: work takes a usual time */
    uint32_t cores; /* at most VT_SIM_CORES_MAX */
    uint64_t check_ns;
    /* With cores: work is counted instead of timed, and takes this many times
     * as long as on the reference processor of costs.c. 0: it is timed. */
    uint32_t slowdown;
    /* Executing a block that has transactions takes at least as long as this
     * much gas does. */
    uint64_t min_gas;
    int real_crypto;                         /* 0: marked cheap signatures */
    const struct vt_signature *cheap_scheme; /* NULL: vt_sim_cheap_sig */
    struct vt_sim_group fair;   /* members that must get their turns (I19); of
                                   engines whose members take turns */
    struct vt_sim_cover *cover; /* may be NULL */
    struct vt_sim_plot *plot;   /* may be NULL */
    void (*trace)(void *ctx, const char *line); /* may be NULL */
    void *ctx;
    /* Optional: makes a client's transaction in place of a transfer. It gets
     * the sender and the nonce, and sets the kind, the gas and the payload. */
    vt_status (*make_tx)(struct vt_tx *tx, struct vt_buf *payload);
    /* Both or neither, with `ctx`: the cluster is one chain of a ledger
     * simulation, which writes its INI, sends its transactions and connects it
     * to the other chains. */
    void (*write_config)(void *ctx, const struct sim_cluster *c,
                         struct vt_buf *ini);
    void (*on_event)(void *ctx, struct sim_node *node,
                     const struct vt_chain_event *event);
    struct vt_main_chains *const *main_chains; /* of each node; may be NULL */
    /* Called every few events with the counters so far; may be NULL. */
    void (*progress)(void *ctx, const struct vt_sim_result *so_far);
    void *progress_ctx;
};

struct vt_sim_result {
    struct vt_hash trace_hash; /* of every event and effect */
    uint64_t events, virtual_ms, crashes, partitions, frames, frames_lost;
    uint64_t bytes_sent, tx_bytes; /* of all frames; of txs_offered */
    uint64_t height_min, height_max, txs_offered, txs_final;
    uint64_t txs_failed; /* final, with an error in the receipt */
    uint64_t calls_adopted, calls_discarded; /* after speculation, all nodes */
    struct vt_sim_group evidence;            /* members named by it */
    uint64_t made[VT_SIM_NODES_MAX];         /* final blocks, by member */
    char epochs[256]; /* after the first: "raft@120, pbft@240", the engine and
                          the last height of the one before */
    /* with cores: signatures of transactions checked; how many a second from
     * the first one offered to the last one final, and their waits */
    uint64_t checks, txs_per_second, p50_ns, p99_ns;
    uint32_t violations;
    char violation[256]; /* first one: invariant, node, height, step */
};

/* Returns VT_OK when the run could be made (violations are in the result). */
vt_status vt_sim_run(const struct vt_sim_args *args, struct vt_sim_result *out,
                     struct vt_err *err);

#endif
