/* SPDX-License-Identifier: Apache-2.0
 *
 * context.c - see context.h.
 */
#include "chain/context.h"

#include "base/bytes.h"
#include "chain/genesis.h"
#include "chain/params.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

vt_status vt_ctx_init(struct vt_ctx *ctx, const struct vt_chain_args *args,
                      struct vt_err *err)
{
    vt_status status;

    ctx->args = *args;
    ctx->wake_ns = UINT64_MAX;
    vt_list_init(&ctx->signing.waiting);
    vt_params_hash(args->canonical, &ctx->params);
    status = vt_genesis_make(args->config, args->rules, &ctx->params,
                             &ctx->genesis, &ctx->tip.state, err);
    if (status == VT_OK) {
        ctx->chain_id = ctx->tip.id = ctx->genesis->id;
        ctx->tip.time_ms = ctx->genesis->header.time_ms;
    }
    return status;
}

void vt_ctx_fini(struct vt_ctx *ctx)
{
    vt_sign_queue_cancel(ctx, NULL);
    vt_state_unref(ctx->tip.state);
    vt_state_unref(ctx->tip.below);
    vt_block_unref(ctx->genesis);
}

void vt_ctx_wake(struct vt_ctx *ctx, uint64_t at_ns)
{
    ctx->wake_ns = at_ns;
    ctx->args.world->ops->wake_at(ctx->args.world, at_ns);
}

void vt_ctx_fail(struct vt_ctx *ctx, const char *fmt, ...)
{
    va_list args;

    if (ctx->is_halted || ctx->is_stopping) {
        return;
    }
    va_start(args, fmt);
    (void)vsnprintf(ctx->halted_why, sizeof ctx->halted_why, fmt, args);
    va_end(args);
    ctx->is_halted = 1;
    ctx->hooks->halted(ctx->chain);
}

void vt_ctx_fail_with(struct vt_ctx *ctx, const char *what,
                      const struct vt_err *err)
{
    if (!ctx->is_halted) {
        ctx->halted_status = err->code;
    }
    vt_ctx_fail(ctx, "%s: %s", what, err->text);
}

void vt_ctx_stop_at_alarm(struct vt_ctx *ctx, const char *text)
{
    ctx->is_alarmed |= !ctx->is_halted;
    vt_ctx_fail(ctx, "the engine raised an alarm: %s", text);
}

void vt_ctx_stop_at_fork(struct vt_ctx *ctx,
                         const struct vt_fork_evidence *conflict)
{
    const struct vt_fork *fork = &ctx->conflict.fork;
    char ours[65];
    char theirs[65];

    if ((ctx->is_halted && !ctx->is_alarmed) || ctx->is_stopping) {
        return;
    }
    ctx->is_halted = ctx->is_alarmed = 0;
    ctx->conflict = *conflict;
    ctx->conflict.fork.effect = VT_FORK_STOPS_CHAIN;
    vt_hex_encode(fork->id.b, sizeof fork->id.b, ours);
    vt_hex_encode(fork->other_id.b, sizeof fork->other_id.b, theirs);
    vt_ctx_fail(ctx,
                "fork: two different blocks are final at height %" PRIu64
                ", %s on this node and %s elsewhere",
                fork->height, ours, theirs);
}

static void job_done(struct vt_job *job)
{
    struct vt_ctx *ctx = job->ctx;

    ctx->jobs--;
    job->finish(job);
    vt_ctx_leave(ctx);
}

vt_status vt_ctx_run(struct vt_ctx *ctx, enum vt_lane lane, struct vt_job *job,
                     enum vt_stage stage, void (*fn)(struct vt_job *job),
                     void (*done)(struct vt_job *job))
{
    vt_status status;

    *job = (struct vt_job){fn, job_done, stage, job->is_short, ctx, done};
    status = ctx->args.world->ops->run(ctx->args.world, lane, job);
    ctx->jobs += status == VT_OK;
    return status;
}

vt_status vt_ctx_send_frame(struct vt_ctx *ctx, uint32_t peer, uint32_t klass,
                            struct vt_frame *frame)
{
    frame->chain_id = ctx->chain_id;
    frame->epoch = ctx->frame_epoch;
    return ctx->args.world->ops->send(ctx->args.world, peer, klass, frame);
}

vt_status vt_ctx_send(struct vt_ctx *ctx, uint32_t peer, uint8_t kind,
                      uint32_t klass, struct vt_view payload)
{
    struct vt_frame frame = {.kind = kind, .payload = payload};

    return vt_ctx_send_frame(ctx, peer, klass, &frame);
}

void vt_ctx_penalize(struct vt_ctx *ctx, uint32_t peer, const char *reason)
{
    ctx->args.world->ops->penalize(ctx->args.world, peer, reason);
}

void vt_ctx_publish(const struct vt_ctx *ctx, struct vt_chain_event *event)
{
    event->chain = ctx->chain;
    ctx->args.world->ops->publish(ctx->args.world, event);
}
