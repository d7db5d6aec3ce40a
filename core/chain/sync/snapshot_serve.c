/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot_serve.c - versions of the state kept for others, and answers about
 * them, made on the pool. Bounded: so many versions, answers at a time, bytes
 * an answer.
 */
#include "chain/sync/snapshot.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/sync/sync.h"

#include <string.h>

#define SERVING_MAX 8u
#define PART_BYTES 262144u
#define BORDERS_BYTES 1048576u /* after this no further one */
#define S_NS (1000 * VT_MS)
#define IDLE_NS (60 * S_NS)  /* nobody asks for it any more */
#define OLD_NS (3600 * S_NS) /* whoever still does begins again */
#define FRESH (2u * VT_SNAPSHOT_EVERY)
/* An estimate of the entries that a peer on a fast link loads. */
#define LOADED_PER_MS 100u

void vt_snapshot_ask_encode(const struct vt_snapshot_ask *ask,
                            uint8_t out[VT_SNAPSHOT_ASK_LEN])
{
    out[0] = (uint8_t)ask->what;
    out[1] = (uint8_t)ask->ledger;
    vt_put_u64(out + 2, ask->at);
    memcpy(out + 10, ask->from.b, 32);
}

static vt_status decode_ask(struct vt_view bytes, struct vt_snapshot_ask *out)
{
    if (bytes.len != VT_SNAPSHOT_ASK_LEN || bytes.ptr[0] > VT_SNAPSHOT_PART ||
        bytes.ptr[1] >= VT_LEDGER_COUNT) {
        return VT_E_CORRUPT;
    }
    out->what = (enum vt_snapshot_what)bytes.ptr[0];
    out->ledger = (enum vt_ledger_kind)bytes.ptr[1];
    out->at = vt_get_u64(bytes.ptr + 2);
    memcpy(out->from.b, bytes.ptr + 10, 32);
    return VT_OK;
}

/* ---- versions ------------------------------------------------------------ */

static int is_used(const struct vt_snapshot *s, uint64_t now_ns)
{
    return now_ns < s->used_until_ns && now_ns - s->made_ns <= OLD_NS;
}

/* The oldest one that nobody needs makes room. Returns 0 when all are used. */
static int keep(struct vt_sync *sync, uint64_t now_ns)
{
    struct vt_snapshot *place = NULL;
    const struct vt_block *tip =
        sync->pipe->recent[sync->ctx->tip.height % VT_RECENT_BLOCKS];

    for (size_t i = 0; i < VT_SNAPSHOTS_MAX; i++) {
        struct vt_snapshot *s = &sync->snapshots[i];

        if (!is_used(s, now_ns) &&
            (place == NULL || s->height < place->height)) {
            place = s;
        }
    }
    if (place == NULL || sync->ctx->tip.below == NULL || tip == NULL) {
        return 0;
    }
    vt_state_unref(place->state);
    place->state = vt_state_ref(sync->ctx->tip.below);
    place->height = sync->ctx->tip.height - 1;
    place->txs_total = sync->ctx->tip.txs_total - tip->header.tx_count;
    place->made_ns = now_ns;
    place->used_until_ns = 0;
    return 1;
}

/* A regular snapshot lets a peer go on loading from another node. That seldom
 * helps if the snapshot is replaced sooner than it can be loaded. This uses
 * only the chain's own figures, so that all nodes decide alike. */
static int lasts_long_enough(const struct vt_sync *sync)
{
    const struct vt_tip *tip = &sync->ctx->tip;
    const uint64_t load_ms =
        tip->below == NULL ? 0
                           : vt_state_total_weight(tip->below) / LOADED_PER_MS;

    return tip->time_ms - sync->snapshot_due_ms >=
           (int64_t)(load_ms / VT_SNAPSHOTS_MAX);
}

static void release(struct vt_snapshot *s)
{
    vt_state_unref(s->state);
    *s = (struct vt_snapshot){0};
}

/* Every page that a snapshot keeps alive has to be written. */
static void release_unused(struct vt_sync *sync, uint64_t now_ns)
{
    for (size_t i = 0; i < VT_SNAPSHOTS_MAX; i++) {
        if (!is_used(&sync->snapshots[i], now_ns)) {
            release(&sync->snapshots[i]);
        }
    }
}

void vt_snapshot_note(struct vt_sync *sync)
{
    const struct vt_tip *tip = &sync->ctx->tip;

    if (tip->height % VT_SNAPSHOT_EVERY != 1) {
        return;
    }
    if (tip->height > 1 && lasts_long_enough(sync)) {
        (void)keep(sync, vt_ctx_now(sync->ctx));
    } else {
        release_unused(sync, vt_ctx_now(sync->ctx));
    }
    sync->snapshot_due_ms = tip->time_ms;
}

/* The newest one counts too, because it is what a peer would be offered. */
uint64_t vt_snapshot_hold(const struct vt_sync *sync)
{
    const uint64_t now_ns = vt_ctx_now(sync->ctx);
    uint64_t highest = 0;
    uint64_t used = VT_HOLD_NONE;

    for (size_t i = 0; i < VT_SNAPSHOTS_MAX; i++) {
        const struct vt_snapshot *s = &sync->snapshots[i];

        highest = s->height > highest ? s->height : highest;
        if (s->height < used && is_used(s, now_ns)) {
            used = s->height;
        }
    }
    return highest > 0 && highest < used ? highest : used;
}

void vt_snapshot_fini(struct vt_sync *sync)
{
    for (size_t i = 0; i < VT_SNAPSHOTS_MAX; i++) {
        release(&sync->snapshots[i]);
    }
}

static struct vt_snapshot *newest(struct vt_sync *sync)
{
    struct vt_snapshot *best = &sync->snapshots[0];

    for (size_t i = 1; i < VT_SNAPSHOTS_MAX; i++) {
        if (sync->snapshots[i].height > best->height) {
            best = &sync->snapshots[i];
        }
    }
    return best;
}

/* A node that started a while ago, or a chain that rests, has none: the state
 * of today is as good. */
static const struct vt_snapshot *offer(struct vt_sync *sync)
{
    struct vt_snapshot *s = newest(sync);
    const uint64_t now = vt_ctx_now(sync->ctx);

    if ((s->height == 0 || sync->ctx->tip.height > s->height + FRESH) &&
        sync->ctx->tip.height > 1 && keep(sync, now)) {
        s = newest(sync);
    }
    s->used_until_ns = s->height > 0 ? now + IDLE_NS : 0;
    return s;
}

/* ---- answers ------------------------------------------------------------- */

struct answer {
    struct vt_job job;
    struct vt_sync *sync;
    uint32_t peer;
    struct vt_snapshot_ask ask;
    struct vt_state *state; /* PART */
    struct vt_buf out;
};

static void put_borders(struct answer *a)
{
    const struct vt_sync *sync = a->sync;

    for (uint64_t e = a->ask.at > 0 ? a->ask.at : 1;
         e < sync->epochs->count && a->out.len < BORDERS_BYTES; e++) {
        const size_t before = a->out.len;

        if (vt_border_read(sync->epochs, e, &a->out) != VT_OK) {
            a->out.len = before; /* its first block is not there yet */
            a->out.failed = VT_OK;
            break;
        }
    }
}

static vt_status put_blocks(struct answer *a)
{
    const struct vt_store *log = &a->sync->ctx->args.log;
    const vt_status status = vt_log_put_sealed(log, a->ask.at, 0, &a->out);

    return status == VT_OK ? vt_log_put_sealed(log, a->ask.at + 1, 1, &a->out)
                           : status;
}

static void answer_run(struct vt_job *job)
{
    struct answer *a = VT_CONTAINER(job, struct answer, job);
    vt_status status = VT_OK;

    switch (a->ask.what) {
    case VT_SNAPSHOT_BORDERS:
        put_borders(a);
        break;
    case VT_SNAPSHOT_BLOCKS:
        status = put_blocks(a);
        break;
    case VT_SNAPSHOT_PART:
        status = vt_state_part(a->state, a->ask.ledger, &a->ask.from,
                               PART_BYTES, &a->out);
        break;
    case VT_SNAPSHOT_OFFER:
        break; /* at once */
    }
    if (status != VT_OK) {
        a->out.len = VT_SNAPSHOT_ASK_LEN; /* not here */
    }
}

static void answer_end(struct answer *a, int is_wanted)
{
    if (is_wanted && a->out.failed == VT_OK) {
        (void)vt_ctx_send(a->sync->ctx, a->peer, VT_FRAME_STATE, VT_SEND_BULK,
                          vt_buf_view(&a->out));
    }
    vt_state_unref(a->state);
    vt_buf_fini(&a->out);
    vt_free(a);
}

static void answer_done(struct vt_job *job)
{
    struct answer *a = VT_CONTAINER(job, struct answer, job);
    struct vt_sync *sync = a->sync;

    sync->snapshots_served--;
    answer_end(a, vt_ctx_works(sync->ctx));
}

static void put_offer(struct answer *a)
{
    const struct vt_snapshot *s = offer(a->sync);

    if (s->height > 0) {
        (void)vt_buf_put_u64(&a->out, s->height);
        (void)vt_buf_put_u64(&a->out, s->txs_total);
    }
}

static void take_state(struct answer *a)
{
    for (size_t i = 0; i < VT_SNAPSHOTS_MAX; i++) {
        struct vt_snapshot *s = &a->sync->snapshots[i];

        if (s->height == a->ask.at && s->height > 0) {
            s->used_until_ns = vt_ctx_now(a->sync->ctx) + IDLE_NS;
            a->state = vt_state_ref(s->state);
        }
    }
}

void vt_snapshot_get(struct vt_sync *sync, uint32_t peer,
                     struct vt_view payload)
{
    struct vt_snapshot_ask ask;
    struct answer *a;

    if (decode_ask(payload, &ask) != VT_OK) {
        vt_ctx_penalize(sync->ctx, peer, "malformed request for a state");
        return;
    }
    a = sync->snapshots_served < SERVING_MAX ? vt_alloc(sizeof *a) : NULL;
    if (a == NULL) {
        return; /* the peer asks somebody else */
    }
    a->sync = sync;
    a->peer = peer;
    a->ask = ask;
    vt_buf_init(&a->out, VT_FRAME_MAX - VT_FRAME_HEAD);
    (void)vt_buf_put(&a->out, payload.ptr, payload.len);
    if (ask.what == VT_SNAPSHOT_OFFER) {
        put_offer(a);
    }
    if (ask.what == VT_SNAPSHOT_PART) {
        take_state(a);
    }
    if (ask.what == VT_SNAPSHOT_OFFER ||
        (ask.what == VT_SNAPSHOT_PART && a->state == NULL)) {
        answer_end(a, 1);
        return;
    }
    if (vt_ctx_run(sync->ctx, VT_LANE_POOL, &a->job, VT_STAGE_STORE, answer_run,
                   answer_done) != VT_OK) {
        answer_end(a, 0);
        return;
    }
    sync->snapshots_served++;
}
