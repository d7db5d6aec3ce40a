/* SPDX-License-Identifier: Apache-2.0
 *
 * consensus.h - the part of a chain that runs a consensus plugin. It queues the
 * plugin's events and hands its effects to the hook `effect`, in order. Private
 * to core/chain. One thread.
 */
#ifndef VT_CHAIN_CONSENSUS_CONSENSUS_H
#define VT_CHAIN_CONSENSUS_CONSENSUS_H

#include "base/heap.h"
#include "base/list.h"
#include "base/map.h"
#include "chain/consensus/recorder.h"
#include "chain/epoch/epochs.h"

/* Effects an engine may emit in one step; more come after MORE. */
#define VT_ENGINE_ROOM 256u
#define VT_ENGINE_TIMERS_MAX 4096u
#define VT_ENGINE_EVENTS_MAX 65536u

/* An engine that was lost with its process. */
struct vt_restart {
    uint64_t at_ns; /* when it is made anew; 0: it is well */
    uint64_t lost_ns;
    uint32_t count; /* of late */
};

struct vt_engine {
    struct vt_ctx *ctx;
    const struct vt_epochs *epochs;
    struct vt_restart restart;
    struct vt_recorder recorder;
    /* From here on, all belongs to one instance of the plugin. */
    const struct vt_consensus *table;
    struct vt_cs *cs;
    struct vt_epoch *of;       /* what it is bound to */
    struct vt_cs_epoch epoch;  /* of->cs */
    struct vt_member *members; /* epoch.members points here */
    uint32_t self;
    struct vt_map *timers; /* timer id -> struct timer */
    struct vt_heap deadlines;
    struct vt_list events; /* waiting */
    size_t event_count;
    struct vt_list effects; /* of the step under way */
    struct vt_out out;
    uint64_t sealed; /* the height that it was told to stop at; 0: none */
    int is_pumping, is_full;
    int is_paused;             /* it gets no events, see rejoin.c */
    struct vt_map *slot_sizes; /* slot -> bytes + 1 */
    uint64_t slot_bytes;
    uint64_t told_txs, told_bytes; /* what the last TXS event said */
    uint64_t decided;              /* by its own COMMIT, 0: nothing yet */
};

/* Called once. There is no instance yet. */
void vt_engine_setup(struct vt_engine *engine, const struct vt_epochs *epochs);
/* An engine for the current epoch. Returns VT_OK, VT_E_NOMEM. */
vt_status vt_engine_init(struct vt_engine *engine, int is_paused,
                         struct vt_err *err);
/* create() with everything that was PERSISTed. Thread: init. */
vt_status vt_engine_open(struct vt_engine *engine, struct vt_err *err);
void vt_engine_fini(struct vt_engine *engine);

/* Queue an event; bytes are copied. A full queue halts the chain: nothing from
 * outside can fill it, RECV excepted, which is dropped instead. */
void vt_engine_start(struct vt_engine *engine);
void vt_engine_recv(struct vt_engine *engine, uint32_t from, uint32_t proto,
                    struct vt_view msg, const struct vt_hash *attach);
void vt_engine_done(struct vt_engine *engine, uint32_t type, uint64_t token,
                    vt_status status, struct vt_view data);
/* c may be NULL: status says why there is no block. */
void vt_engine_block(struct vt_engine *engine, uint32_t type, uint64_t token,
                     vt_status status, uint32_t verdict,
                     const struct vt_block *block);
/* VALIDATED; flaw may be empty. */
void vt_engine_validated(struct vt_engine *engine, uint64_t token,
                         uint32_t verdict, const struct vt_block *block,
                         struct vt_view flaw);
void vt_engine_applied(struct vt_engine *engine, uint64_t height,
                       const struct vt_hash *id,
                       const struct vt_hash *state_root);
void vt_engine_peer(struct vt_engine *engine, uint32_t peer, int up);
void vt_engine_admin(struct vt_engine *engine, struct vt_view bytes);
/* Decide nothing above height. */
void vt_engine_seal(struct vt_engine *engine, uint64_t height,
                    const struct vt_hash *successor);
/* The parent chain has fixed a block of this one. */
void vt_engine_anchor(struct vt_engine *engine, uint64_t height,
                      const struct vt_hash *id);
/* Tell it what waits in the mempool when that changed. */
void vt_engine_txs(struct vt_engine *engine, uint64_t count, uint64_t bytes);

/* events.c: the emit function of struct vt_out. */
vt_status vt_engine_emit(struct vt_out *out, const struct vt_eff *eff);
/* Events and timers that wait are freed; the chain ends. */
void vt_engine_forget(struct vt_engine *engine);
/* A slot has this many bytes now (0: none). Returns 0 when there are too many
 * slots or no memory. */
int vt_engine_note_slot(struct vt_engine *engine, uint64_t slot, size_t bytes);

/* Step through all that waits. */
void vt_engine_pump(struct vt_engine *engine);
/* Fire the timers that are due. */
void vt_engine_tick(struct vt_engine *engine, uint64_t now_ns);
/* Next deadline, UINT64_MAX when none. */
uint64_t vt_engine_deadline(const struct vt_engine *engine);

/* effect_copy.c: copies of effects. */
struct vt_effect {
    struct vt_list list;
    struct vt_chain *chain;
    uint64_t decided; /* HEAD: height the engine had decided before it */
    union {
        struct vt_eff h;
        struct vt_eff_persist persist;
        struct vt_eff_send send;
        struct vt_eff_timer timer;
        struct vt_eff_build build;
        struct vt_eff_batch batch;
        struct vt_eff_join join;
        struct vt_eff_lanes lanes;
        struct vt_eff_block block;
        struct vt_eff_sign sign;
        struct vt_eff_verify verify;
        struct vt_eff_commit commit;
        struct vt_eff_fetch fetch;
        struct vt_eff_accuse accuse;
        struct vt_eff_evidence evidence;
        struct vt_eff_head head;
        struct vt_eff_work work;
        struct vt_eff_prove prove;
        struct vt_eff_stage stage;
        struct vt_eff_metric metric;
        struct vt_eff_text text;
    } u;
    /* what the views point to, aligned for any struct */
    _Alignas(max_align_t) uint8_t bytes[];
};
/* A copy in *out, or VT_E_INVALID for a malformed one, VT_E_LIMIT for one
 * that is too large, VT_E_NOMEM. */
vt_status vt_effect_copy(const struct vt_eff *eff, struct vt_effect **out);
/* Set or cancel a timer. */
void vt_engine_timer(struct vt_engine *engine, uint64_t id, uint64_t delay_ns);

/* verify.c: votes, checked at once when few, on the pool when many. */
void vt_engine_verify(struct vt_engine *engine,
                      const struct vt_eff_verify *verify);
/* What SIGN signs and VERIFY checks. */
void vt_vote_hash(const struct vt_cs_epoch *epoch, uint32_t role,
                  struct vt_view msg, struct vt_hash *out);
/* A proof of the random value that belongs to this node's key. */
void vt_engine_prove(struct vt_engine *engine,
                     const struct vt_eff_prove *prove);
/* A vote for an external signer, whose answer goes to the engine. Returns as
 * vt_signing_new. */
struct vt_signing *vt_engine_vote_new(struct vt_engine *engine,
                                      const struct vt_eff_sign *vote);
/* Returns VT_E_UNSUPPORTED if this validator needs the scheme's VRF and its
 * external signer has none, else VT_OK. */
vt_status vt_engine_check_signer(const struct vt_engine *engine,
                                 struct vt_err *err);

/* ---- restart.c: from one process of an engine to the next ---------------- */
/* step() failed: the chain halts, or its engine starts again. */
void vt_restart_step(struct vt_engine *engine, vt_status status);
/* The engine did what no engine may: the same; printf text says what. */
void vt_engine_blame(struct vt_engine *engine, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* create() failed. Returns 1 when that was its process's fault: it is tried
 * again. */
int vt_restart_create(struct vt_engine *engine);
/* Replaces a paused engine with one that starts at the tip. */
void vt_restart_now(struct vt_engine *engine);
/* The new engine runs. */
void vt_restart_end(struct vt_engine *engine);

#endif
