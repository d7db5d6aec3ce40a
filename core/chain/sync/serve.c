/* SPDX-License-Identifier: Apache-2.0
 *
 * serve.c - final blocks with their seals for a peer that catches up, read from
 * the log on the pool. Bounded: so many bytes an answer, so many answers at a
 * time.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/sync/sync.h"

#define SERVING_MAX 16u
#define COUNT_MAX 64u
#define ANSWER_BYTES (4u << 20) /* after this no further block */

struct serve {
    struct vt_job job;
    struct vt_sync *sync;
    uint32_t peer;
    uint64_t first, last; /* last is durable */
    struct vt_buf out;
};

static void serve_run(struct vt_job *job)
{
    struct serve *s = VT_CONTAINER(job, struct serve, job);
    uint32_t count = 0;

    (void)vt_buf_put_u64(&s->out, s->first);
    (void)vt_buf_put_u32(&s->out, 0);
    for (uint64_t h = s->first; h <= s->last && s->out.len < ANSWER_BYTES;
         h++) {
        size_t before = s->out.len;

        if (vt_log_put_sealed(&s->sync->ctx->args.log, h, 0, &s->out) !=
            VT_OK) {
            s->out.len = before; /* not here, or damaged: up to this one */
            s->out.failed = VT_OK;
            break;
        }
        count++;
    }
    if (s->out.len >= 12) {
        vt_put_u32(s->out.data + 8, count);
    }
}

static void serve_done(struct vt_job *job)
{
    struct serve *s = VT_CONTAINER(job, struct serve, job);
    struct vt_sync *sync = s->sync;

    sync->serving--;
    if ((vt_ctx_seeks_forks(sync->ctx) || vt_ctx_is_forked(sync->ctx)) &&
        s->out.failed == VT_OK) {
        (void)vt_ctx_send(sync->ctx, s->peer, VT_FRAME_BLOCKS, VT_SEND_BULK,
                          vt_buf_view(&s->out));
    }
    vt_buf_fini(&s->out);
    vt_free(s);
}

/* An empty answer for the lowest height that is kept tells where the blocks
 * begin. */
static int refuse_pruned(struct vt_sync *sync, uint32_t peer, uint64_t height)
{
    const uint64_t first = sync->pipe->disk->first_height;
    uint8_t bytes[12] = {0};

    if (height >= first) {
        return 0;
    }
    vt_put_u64(bytes, first);
    (void)vt_ctx_send(sync->ctx, peer, VT_FRAME_BLOCKS, VT_SEND_BULK,
                      vt_view_of(bytes, sizeof bytes));
    return 1;
}

void vt_sync_get_blocks(struct vt_sync *sync, uint32_t peer,
                        struct vt_view payload)
{
    struct serve *s = NULL;
    uint32_t count;

    if (payload.len != 12) {
        vt_ctx_penalize(sync->ctx, peer, "malformed request for blocks");
        return;
    }
    if (refuse_pruned(sync, peer, vt_get_u64(payload.ptr))) {
        return;
    }
    if (sync->serving < SERVING_MAX) {
        s = vt_alloc(sizeof *s);
    }
    if (s == NULL) {
        return; /* the peer asks somebody else */
    }
    count = vt_get_u32(payload.ptr + 8);
    count = count < COUNT_MAX ? count : COUNT_MAX;
    s->sync = sync;
    s->peer = peer;
    s->first = vt_get_u64(payload.ptr);
    s->last = sync->ctx->tip.height;
    if (s->first <= s->last && s->last - s->first >= count) {
        s->last = s->first + count - 1;
    }
    vt_buf_init(&s->out, VT_FRAME_MAX - VT_FRAME_HEAD);
    if (vt_ctx_run(sync->ctx, VT_LANE_POOL, &s->job, VT_STAGE_STORE, serve_run,
                   serve_done) != VT_OK) {
        vt_free(s);
        return;
    }
    sync->serving++;
}
