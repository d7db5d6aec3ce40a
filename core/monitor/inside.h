/* SPDX-License-Identifier: Apache-2.0
 *
 * inside.h - what the files of core/monitor share. Private to them.
 * Thread: the monitor's, unless stated.
 */
#ifndef VT_MONITOR_INSIDE_H
#define VT_MONITOR_INSIDE_H

#include "modules/contracts/contracts.h"
#include "monitor/monitor.h"
#include "net/task.h"

#include <pthread.h>
#include <stdatomic.h>

#define VT_SECOND_NS UINT64_C(1000000000)
#define VT_METHODS_TRACKED 8192u

enum vt_counter {
    VT_COUNT_CALLS_REFUSED,
    VT_COUNT_VALUES_CHECKED,
    VT_COUNT_CODE_REFUSED,
    VT_COUNT_CALLS_INSPECTED,
    VT_COUNT_CALLS,
    VT_COUNT_FAILURES,
    VT_COUNT_UPGRADES,
    VT_COUNT_MIGRATIONS,
    VT_COUNT_UPGRADES_REFUSED,
    VT_COUNT_BLOCKS_VERIFIED,
    VT_COUNT_INVARIANT_CHECKS,
    VT_COUNT_BLOCKS_REPLAYED,
    VT_COUNT_BLOCKS_MISSED,
    VT_COUNTERS
};

/* A final block with contract transactions, and all that replaying it needs. */
struct vt_recent_block {
    _Atomic uint32_t references;
    struct vt_block *block;
    struct vt_state *parent, *state;
    const struct vt_rules *rules;
    struct vt_exec_block context;
    uint64_t changes_before; /* see struct vt_recent */
    /* For each failed transaction, its result behind its length. It is freed
     * when the block has been counted. */
    struct vt_buf failures;
    struct vt_receipt receipts[];
};

/* The recent blocks are numbered as they arrive. */
struct vt_recent {
    struct vt_recent_block **ring; /* of config.trace_blocks places */
    uint64_t first, end;           /* those that are kept */
    uint64_t counted, inspected;   /* the next one for each of these passes */
    /* State entries written by all blocks. An old state holds on to the memory
     * of every entry that was replaced since. */
    uint64_t changes;
};

/* The chain after its newest final block. It is also renewed every second. */
struct vt_chain_view {
    struct vt_state *state;
    const struct vt_rules *rules;
    uint64_t first_height, height;
};

/* The position of the scans, each of which repeats at scan_interval. */
enum vt_scan_kind {
    VT_SCAN_STORAGE,
    VT_SCAN_INVARIANTS,
    VT_SCAN_BLOCKS,
    VT_SCAN_MODULES,
    VT_SCANS
};
struct vt_scans {
    uint64_t due_ns[VT_SCANS];
    enum vt_scan_kind last;
    struct vt_state *walked; /* by the invariants now; under the lock */
    int has_begun;           /* the invariants have had a turn */
    uint64_t height;         /* of the last block that was read; 0: none */
    struct vt_hash block;    /* its id; zero if it was unreadable */
    int is_second_attempt;   /* at the next block */
    struct vt_scan storage;  /* `key.type` is NULL between two passes */
    /* The contract whose storage is being read, and its interface. */
    struct vt_address contract;
    struct vt_hash code;
    struct vt_interface *interface;
};

/* Thread: the chain's. */
struct vt_peers {
    struct vt_peer_watch *list; /* the validators of `epoch` */
    uint32_t count;
    uint64_t epoch;
    int has_new_evidence;
};

/* When each kind of work may run next, on the monotonic clock. */
struct vt_monitor_schedule {
    uint64_t look_ns, inspect_ns, scan_ns;
};

struct vt_monitor {
    struct vt_monitor_config config;
    struct vt_chain *chain;
    struct vt_runner *runner;
    struct vt_findings *findings;
    uint8_t seed[16];
    int64_t since_ms;
    _Atomic uint64_t counters[VT_COUNTERS], cpu_ns;
    uint32_t metrics[VT_COUNTERS], metric_cpu;
    _Atomic int is_stopping, is_looking;
    struct vt_task *task;
    struct vt_monitor_schedule at;
    struct vt_peers peers;
    struct vt_scans scans;
    /* Successful calls of each method of each code, by hash; collisions only
     * make the monitor inspect a few more calls. */
    struct vt_method_calls {
        uint32_t tag, count;
    } methods[VT_METHODS_TRACKED];

    pthread_mutex_t lock; /* of all below */
    pthread_cond_t has_stopped;
    int is_started;
    struct vt_recent recent;
    struct vt_chain_view view;
    struct vt_list requests; /* struct vt_trace_request */
    uint32_t request_count;
};

/* ---- status.c; thread: any ----------------------------------------------- */
void vt_monitor_declare_metrics(struct vt_monitor *m, const char *chain);
void vt_monitor_count(struct vt_monitor *m, enum vt_counter counter,
                      uint64_t amount);

/* ---- recent.c ------------------------------------------------------------ */
/* Keeps the block if it concerns contracts, and drops old ones. Returns 1 if it
 * was kept. Thread: the chain's. */
int vt_recent_add(struct vt_monitor *m, const struct vt_chain_event *final);
/* Drops all blocks. Thread: the chain's, or any after it has ended. */
void vt_recent_clear(struct vt_monitor *m);
/* Both return a reference, or NULL. The caller holds the lock. Thread: any. */
struct vt_recent_block *vt_recent_next(struct vt_monitor *m, uint64_t *cursor);
struct vt_recent_block *vt_recent_find(struct vt_monitor *m, uint64_t height);
void vt_recent_release(struct vt_recent_block *recent); /* NULL is fine */
/* Thread: the chain's. */
void vt_view_update(struct vt_monitor *m, uint64_t first_height,
                    const struct vt_rules *rules);
/* The caller unrefs the state. */
struct vt_chain_view vt_view_get(struct vt_monitor *m);

/* ---- replay.c ------------------------------------------------------------ */
/* Executes a recent block again, one transaction after the other. */
struct vt_replay {
    struct vt_monitor *monitor;
    const struct vt_recent_block *recent;
    struct vt_exec *exec;
    uint32_t next;
    struct vt_trace trace;    /* of the transaction that vt_replay_trace ran */
    struct vt_trace untraced; /* only selects the mode for the others */
};
/* These return VT_OK; VT_E_CORRUPT after reporting a result that differs from
 * the chain's; VT_E_STATE if the monitor stops; or a local failure. Call
 * vt_replay_end in any case. */
vt_status vt_replay_begin(struct vt_replay *replay, struct vt_monitor *m,
                          const struct vt_recent_block *recent, int interpret);
/* Runs up to the transaction at `index`, and records its steps. */
vt_status vt_replay_trace(struct vt_replay *replay, uint32_t index);
/* Runs the rest of the block and its timers, and compares the state. */
vt_status vt_replay_finish(struct vt_replay *replay);
void vt_replay_end(struct vt_replay *replay);

/* ---- trace.c ------------------------------------------------------------- */
/* Parses JSON that a contract wrote. Numbers too long for a reader become
 * strings, and NUL becomes U+FFFD. Returns NULL if it is no array or object, or
 * too deep to be part of a response. Thread: any. */
struct vt_json *vt_contract_json(struct vt_view text);
/* Takes the first step from the lines of a trace. One that cannot be parsed has
 * only `step`, `depth`, `gas` and `omitted`. Returns NULL at the end, or
 * without memory. Thread: any. */
struct vt_json *vt_trace_take_step(struct vt_view *lines);
/* Returns as `done` in struct vt_trace_request. */
vt_status vt_trace_describe(struct vt_monitor *m,
                            const struct vt_recent_block *recent,
                            uint32_t index, struct vt_json **out);

/* ---- outcomes.c ---------------------------------------------------------- */
/* What a contract transaction asks for. */
struct vt_invocation {
    struct vt_address contract;
    struct vt_view method; /* empty without an interface */
    int is_upgrade;
};
/* Returns 0 if the transaction runs no contract. */
int vt_invocation_read(const struct vt_tx *tx, struct vt_invocation *out);
/* Counts the calls, failures, upgrades and pauses of a block. */
void vt_outcomes_count(struct vt_monitor *m, struct vt_recent_block *recent);
/* Reports whether a contract is paused and whether its last timer failed. */
void vt_contract_review(struct vt_monitor *m,
                        const struct vt_address *contract);
/* The same for the contract of a `manage` transaction; others are ignored. */
void vt_manage_review(struct vt_monitor *m, const struct vt_tx *tx);

/* ---- inspect.c ----------------------------------------------------------- */
/* Replays the block in both modes if it has calls to sample. With `is_behind`,
 * only the first calls of a method are sampled. */
void vt_inspect_block(struct vt_monitor *m,
                      const struct vt_recent_block *recent, int is_behind);

/* ---- patterns.c ---------------------------------------------------------- */
/* Calls `found` for each risky pattern in the steps of a trace. The report has
 * kind, contract and method. Thread: any. */
typedef void vt_pattern_fn(void *ctx, struct vt_report *report,
                           const struct vt_hash *code, const char *message);
void vt_patterns_find(struct vt_view steps, vt_pattern_fn *found, void *ctx);

/* ---- scans.c, storage.c, reserves.c -------------------------------------- */
/* When the next step is due, on the monotonic clock. */
uint64_t vt_scans_due(const struct vt_scans *scans);
/* Advances one of the scans that are due by a few milliseconds of work. */
void vt_scans_step(struct vt_monitor *m);
/* Returns NULL if the contract has none. The caller frees it. */
struct vt_interface *vt_interface_of(const struct vt_state *state,
                                     const struct vt_address *contract);
/* Checks a few stored values. Returns 0 at the end of a pass. */
int vt_storage_step(struct vt_monitor *m, const struct vt_chain_view *view);

/* ---- peers.c; thread: the chain's ---------------------------------------- */
void vt_peers_check(struct vt_monitor *m, const struct vt_chain_status *status);

#endif
