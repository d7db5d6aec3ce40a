/* SPDX-License-Identifier: Apache-2.0
 *
 * context.h - what all parts of a chain share: its arguments, identity and
 * tip, whether it runs, its jobs, and the hooks by which a part calls upward.
 * Private to core/chain. One thread unless said otherwise.
 */
#ifndef VT_CHAIN_CONTEXT_H
#define VT_CHAIN_CONTEXT_H

#include "base/log.h"
#include "chain/chain.h"
#include "chain/conflicts.h"
#include "chain/sign_queue.h"

#define VT_MS UINT64_C(1000000) /* nanoseconds */

/* The last executed final block, on which everything else stands. */
struct vt_tip {
    uint64_t height;
    struct vt_hash id;
    int64_t time_ms;
    struct vt_state *state;
    struct vt_hash receipts_root;
    uint64_t txs_total;
    struct vt_state *below; /* the state before it; NULL: not known yet */
};

struct vt_candidate;
struct vt_effect;

/* The only calls from a part to one above it. driver/chain.c has the table. */
struct vt_hooks {
    /* Ends every way in: steps the engine, asks to be woken. */
    void (*leave)(struct vt_chain *chain);
    void (*halted)(struct vt_chain *chain);
    /* A write of the state stores has ended. */
    void (*written)(struct vt_chain *chain);
    /* Does an effect of the engine, now or when durable, and takes it. */
    void (*effect)(struct vt_chain *chain, struct vt_effect *effect);
    /* A block or batch arrived, by whatever way. */
    void (*arrived)(struct vt_chain *chain, const struct vt_candidate *c);
    /* The block has become the tip, and is announced next. */
    void (*final)(struct vt_chain *chain, struct vt_block *block);
    /* All blocks that could be published are. */
    void (*published)(struct vt_chain *chain);
};

struct vt_ctx {
    struct vt_chain *chain; /* for hooks and events; opaque below the driver */
    const struct vt_hooks *hooks;
    struct vt_chain_args args;
    struct vt_block *genesis;
    struct vt_hash chain_id, params;
    struct vt_tip tip;    /* only the pipeline moves it */
    uint64_t frame_epoch; /* that of the engine */
    uint32_t jobs;        /* under way, journal and behind excepted */
    uint64_t wake_ns;     /* last wish */
    int is_running, is_stopping, is_dirty;
    _Atomic int is_halted; /* any thread reads it */
    int is_alarmed;        /* its engine has halted it, and no fork is proven */
    int is_suspended;      /* the old engine is gone, the new one not there */
    int is_state_lent;     /* to pruning: no other write of its stores starts */
    int wants_blocks;      /* empty ones, too: a switch waits for a height */
    int64_t timer_ms;  /* when the ledger's next timer is due; 0: none waits */
    int is_timer_due;  /* it needs a block, even an empty one */
    int64_t closes_ms; /* from then on it admits no transaction; 0: never */
    _Atomic uint64_t attested_height; /* on its parent; any thread reads it */
    char halted_why[256];
    vt_status halted_status;
    struct vt_fork_evidence conflict; /* at which it has halted */
    struct vt_sign_queue signing;
    struct vt_main_chain *main_chain; /* itself or its parent; may be NULL */
};

/* The tip is the genesis block. Returns as vt_genesis_make(). */
vt_status vt_ctx_init(struct vt_ctx *ctx, const struct vt_chain_args *args,
                      struct vt_err *err);
void vt_ctx_fini(struct vt_ctx *ctx);
void vt_ctx_wake(struct vt_ctx *ctx, uint64_t at_ns);
/* Runs fn on the lane, then done on this thread, followed by vt_ctx_leave().
 * done may free the job. Jobs are counted so that a stop can wait. Returns as
 * world.run. */
vt_status vt_ctx_run(struct vt_ctx *ctx, enum vt_lane lane, struct vt_job *job,
                     enum vt_stage stage, void (*fn)(struct vt_job *job),
                     void (*done)(struct vt_job *job));
/* Halt with printf text. */
void vt_ctx_fail(struct vt_ctx *ctx, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Halts with "what: err". After VT_E_IO the node reopens the chain. */
void vt_ctx_fail_with(struct vt_ctx *ctx, const char *what,
                      const struct vt_err *err);
/* Halts at a safety alarm of the engine. */
void vt_ctx_stop_at_alarm(struct vt_ctx *ctx, const char *text);
/* Halts, because the conflict is proven. After an alarm, the halt is announced
 * again with this cause. */
void vt_ctx_stop_at_fork(struct vt_ctx *ctx,
                         const struct vt_fork_evidence *conflict);
vt_status vt_ctx_send(struct vt_ctx *ctx, uint32_t peer, uint8_t kind,
                      uint32_t klass, struct vt_view payload);
/* Fills in the frame's chain and epoch. Returns as world.send. */
vt_status vt_ctx_send_frame(struct vt_ctx *ctx, uint32_t peer, uint32_t klass,
                            struct vt_frame *frame);
void vt_ctx_penalize(struct vt_ctx *ctx, uint32_t peer, const char *reason);
/* Names the chain in the event and hands it to the subscribers. */
void vt_ctx_publish(const struct vt_ctx *ctx, struct vt_chain_event *event);
/* A log line that begins with the chain's name. fmt is a string literal. */
#define VT_CTX_LOG(ctx, level, fmt, ...)                                       \
    vt_log("chain", level, "%s: " fmt, (ctx)->args.config->name, __VA_ARGS__)

static inline uint64_t vt_ctx_now(const struct vt_ctx *ctx)
{
    return ctx->args.world->ops->now_ns(ctx->args.world);
}

static inline int vt_ctx_is_forked(const struct vt_ctx *ctx)
{
    return ctx->conflict.fork.height != 0;
}

/* May transactions come in? */
static inline int vt_ctx_is_open(const struct vt_ctx *ctx)
{
    return ctx->is_running && !ctx->is_stopping && !ctx->is_halted;
}

/* Whether the block above one of this time may lie above the exit root. It then
 * takes no transactions, because the parent would undo them. */
static inline int vt_ctx_is_past_exit(const struct vt_ctx *ctx,
                                      int64_t parent_time_ms)
{
    return ctx->closes_ms != 0 && parent_time_ms >= ctx->closes_ms;
}

/* Is there an engine to work with? */
static inline int vt_ctx_works(const struct vt_ctx *ctx)
{
    return vt_ctx_is_open(ctx) && !ctx->is_suspended;
}

/* Does it look for forks? An engine can meet the other history first, and its
 * alarm proves nothing that could be recorded or shown to a peer. */
static inline int vt_ctx_seeks_forks(const struct vt_ctx *ctx)
{
    return vt_ctx_works(ctx) ||
           (ctx->is_alarmed && ctx->is_running && !ctx->is_stopping);
}

/* Something waits for the end of this burst of inputs: flush then. */
static inline void vt_ctx_dirty(struct vt_ctx *ctx)
{
    ctx->is_dirty = 1;
}

static inline void vt_ctx_leave(struct vt_ctx *ctx)
{
    ctx->hooks->leave(ctx->chain);
}

#endif
