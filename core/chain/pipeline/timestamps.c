/* SPDX-License-Identifier: Apache-2.0
 *
 * timestamps.c - see chain/timestamps.h.
 */
#include "chain/timestamps.h"

#include "chain/pipeline/pipeline.h"

/* Keeps the arithmetic on a peer's timestamp from overflowing. */
#define TIME_MAX_MS (INT64_MAX / 4)

static void record_skew(struct vt_pipeline *pipe, uint32_t proposer,
                        int64_t time_ms)
{
    struct vt_world *world = pipe->ctx->args.world;
    struct vt_skewed_proposal *last = &pipe->skewed;
    const uint64_t now_ns = world->ops->now_ns(world);

    if (time_ms == last->time_ms) {
        return;
    }
    *last = (struct vt_skewed_proposal){.seen_ns = now_ns,
                                        .final_height = pipe->ctx->tip.height,
                                        .epoch = pipe->engine->epoch.epoch,
                                        .time_ms = time_ms,
                                        .proposer = proposer,
                                        .is_confirmed = 1};
}

int vt_timestamp_is_early(struct vt_pipeline *pipe, uint32_t proposer,
                          int64_t time_ms, int64_t parent_time_ms)
{
    struct vt_world *world = pipe->ctx->args.world;
    const int64_t now_ms = world->ops->wall_ms(world);
    const int64_t drift_ms =
        (int64_t)(pipe->ctx->args.config->time_drift_ns / VT_MS);
    const int is_ahead = time_ms > now_ms + drift_ms;

    if (time_ms <= parent_time_ms || time_ms > TIME_MAX_MS) {
        return is_ahead;
    }
    if (time_ms - 1 == parent_time_ms) {
        /* After clocks were set back, the last final block lies in the future.
         * The earliest possible timestamp then keeps the chain going while the
         * clocks catch up. A future genesis_time is still waited for. */
        return is_ahead && (pipe->ctx->tip.height == 0 ||
                            pipe->ctx->tip.time_ms <= now_ms + drift_ms);
    }
    if (is_ahead) {
        record_skew(pipe, proposer, time_ms);
    } else if (proposer == pipe->skewed.proposer) {
        pipe->skewed.is_confirmed = 0;
    }
    return is_ahead;
}

void vt_timestamp_arrived(struct vt_pipeline *pipe, uint32_t proposer,
                          int64_t time_ms)
{
    struct vt_world *world = pipe->ctx->args.world;
    const int64_t latest_ms =
        world->ops->wall_ms(world) +
        (int64_t)(pipe->ctx->args.config->time_drift_ns / VT_MS);

    if (time_ms > latest_ms && time_ms <= TIME_MAX_MS &&
        pipe->ctx->tip.time_ms <= latest_ms) {
        record_skew(pipe, proposer, time_ms);
    }
}
