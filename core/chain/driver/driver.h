/* SPDX-License-Identifier: Apache-2.0
 *
 * driver.h - a chain is its parts. The files of this folder implement chain.h
 * and do what takes several parts at once. Private to them. One thread.
 */
#ifndef VT_CHAIN_DRIVER_DRIVER_H
#define VT_CHAIN_DRIVER_DRIVER_H

#include "chain/driver/prune.h"
#include "chain/dump.h"
#include "chain/duties/duties.h"
#include "chain/file_dump.h"
#include "chain/sync/sync.h"

struct vt_rejoin {
    int64_t started_ms;
    uint64_t new_height; /* the first block made after it caught up; or 0 */
    uint64_t new_epoch;  /* the first epoch that began after the start; or 0 */
    uint64_t settled_ns; /* set while all validators are level; else 0 */
    uint64_t warn_at_ns;
    int has_warned;          /* of the pause, so its end is logged, too */
    uint64_t checked_height; /* against the block that a restore awaits */
    int expects_archive;     /* which has not told its newest block yet */
    _Atomic int lacks_block; /* that it awaits; for other threads */
    vt_peer_namer *namer;    /* may be NULL */
    void *namer_ctx;
};

struct vt_dump_session {
    struct vt_job job;
    struct vt_dump dump;
    struct vt_file_walk files;
    uint64_t number;
    uint64_t expires_ns;             /* 0: none is open */
    struct vt_dump_request *request; /* that the job reads for; or NULL */
    struct vt_buf page;
};

/* Reads the newest `log_check` bytes of blocks, from the last one down. */
struct vt_log_check {
    struct vt_job job;
    int is_deferred, is_busy;
    uint64_t height;   /* of the next block; 0 when none is left */
    struct vt_hash id; /* that its child names; zero for the last block */
    uint64_t read_bytes;
    vt_status status; /* of the job */
    struct vt_err err;
};

struct vt_chain {
    struct vt_ctx ctx;
    struct vt_disk disk;
    struct vt_epochs epochs;
    struct vt_engine engine;
    struct vt_intake intake;
    struct vt_pipeline pipe;
    struct vt_sync sync;
    struct vt_duties duties;
    /* The driver's own state. */
    struct vt_rejoin rejoin;
    struct vt_pruner pruner;
    struct vt_history_port port;
    struct vt_dump_session dump;
    int is_switch_scheduled;  /* at the last vt_handover_follow() */
    struct vt_list questions; /* to contracts: contracts.c */
    int is_tracing;
    int64_t work_ms;     /* when a timer or a checkpoint is due; 0: none is */
    int64_t proposed_ms; /* when the first block above the tip arrived */
    uint64_t proposed_height; /* the tip's height then, plus one */
    int64_t worked_ms;        /* the time of the last block with work */
    /* Of the last empty block that came right after such a block, in its pause.
     */
    uint64_t early_height;
    void (*on_stopped)(void *ctx);
    void *on_stopped_ctx;
    struct vt_log_check log_check;
};

/* ---- handover.c: from one epoch to the next ------------------------------ */
/* The state moved: tell the engine where to stop, say that this node is ready,
 * end the epoch when its last block is the tip. */
void vt_handover_follow(struct vt_chain *chain);
/* Goes on when everything the old engine had under way has come back. */
void vt_handover_try(struct vt_chain *chain);
/* The engine and what it had not decided are gone. */
void vt_handover_clear(struct vt_chain *chain);
/* The engine of the last epoch starts on top of the tip. */
vt_status vt_handover_begin(struct vt_chain *chain, struct vt_err *err);
/* Makes that engine and its guard, but does not start it. */
vt_status vt_handover_make(struct vt_chain *chain, struct vt_err *err);

/* ---- dump_session.c ------------------------------------------------------ */
/* When an idle session should be ended; UINT64_MAX for never. */
uint64_t vt_dump_session_deadline(const struct vt_dump_session *s);
/* No read may be under way. */
void vt_dump_session_fini(struct vt_dump_session *s);

/* ---- open.c -------------------------------------------------------------- */
/* Goes on with a deferred check of the log, unless it is under way or done. */
void vt_log_check_continue(struct vt_chain *chain);

/* ---- open_state.c -------------------------------------------------------- */
/* Moves the tip from the genesis block to the state stores' checkpoint. `last`
 * is the log's newest height. Errors are those of vt_chain_open(). */
vt_status vt_open_state(struct vt_chain *chain, const struct vt_base *base,
                        uint64_t last, struct vt_err *err);

/* ---- recover.c ----------------------------------------------------------- */
/* Returns VT_E_INVALID if an installed recovery replaces a final block. */
vt_status vt_recover_check_log(const struct vt_chain *chain,
                               struct vt_err *err);
/* Decides the installed recovery that continues the tip, if there is one. */
void vt_recover_follow(struct vt_chain *chain);

/* ---- effects.c ----------------------------------------------------------- */
/* Does it, now or when durable; takes the effect. */
void vt_effect_do(struct vt_chain *chain, struct vt_effect *effect);

/* ---- snapshot_land.c ----------------------------------------------------- */
/* Something has come back. */
void vt_landing_try(struct vt_chain *chain);

/* ---- rejoin.c ------------------------------------------------------------ */
void vt_rejoin_start(struct vt_chain *chain);
/* Resumes voting if that is safe now. Call it after vt_quorum_update(). */
void vt_rejoin_update(struct vt_chain *chain);
/* Updates lacks_block after the tip or an awaited height has changed. */
void vt_rejoin_publish(struct vt_chain *chain);
/* Whether this signature could contradict a lost vote. It logs a refusal. */
int vt_rejoin_forbids(struct vt_chain *chain,
                      const struct vt_guard_position *at,
                      const struct vt_hash *message);
/* The cause of the pause and what ends it; "" when there is none. */
void vt_rejoin_describe(const struct vt_chain *chain, char out[VT_PAUSE_TEXT]);

#endif
