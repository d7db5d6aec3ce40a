/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot_serve.c - versions of the state kept for others, and answers about
 * them, made on the pool. Bounded: so many versions, answers at a time, bytes
 * an answer.
 */
#include "chain/sync/snapshot.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/inside.h"

#include <string.h>

#define SERVING_MAX 8u
#define PART_BYTES 262144u
#define BORDERS_BYTES 1048576u /* after this no further one */
#define S_NS (1000 * VT_MS)
#define IDLE_NS (60 * S_NS)  /* nobody asks for it any more */
#define OLD_NS (3600 * S_NS) /* whoever still does begins again */
#define FRESH (2u * VT_SNAPSHOT_EVERY)

void vt_snapshot_ask_encode(const struct vt_snapshot_ask *ask,
                            uint8_t out[VT_SNAPSHOT_ASK_LEN])
{
    out[0] = (uint8_t)ask->what;
    out[1] = (uint8_t)ask->ledger;
    vt_put_u64(out + 2, ask->at);
    memcpy(out + 10, ask->from.b, 32);
}

vt_status vt_snapshot_ask_decode(struct vt_view *bytes,
                                 struct vt_snapshot_ask *out)
{
    if (bytes->len < VT_SNAPSHOT_ASK_LEN || bytes->ptr[0] > VT_SNAPSHOT_PART ||
        bytes->ptr[1] >= VT_LEDGER_COUNT) {
        return VT_E_CORRUPT;
    }
    out->what = (enum vt_snapshot_what)bytes->ptr[0];
    out->ledger = (enum vt_ledger_kind)bytes->ptr[1];
    out->at = vt_get_u64(bytes->ptr + 2);
    memcpy(out->from.b, bytes->ptr + 10, 32);
    bytes->ptr += VT_SNAPSHOT_ASK_LEN;
    bytes->len -= VT_SNAPSHOT_ASK_LEN;
    return VT_OK;
}

/* ---- versions ------------------------------------------------------------ */

static int may_go(const struct vt_snapshot *s, uint64_t now_ns)
{
    return s->height == 0 || now_ns - s->asked_ns > IDLE_NS ||
           now_ns - s->made_ns > OLD_NS;
}

/* The oldest one that nobody needs makes room. Returns 0 when all are used. */
static int keep(struct vt_chain *chain, uint64_t now_ns)
{
    struct vt_snapshot *place = NULL;
    const struct vt_block *tip =
        chain->recent[chain->tip.height % VT_RECENT_BLOCKS].block;

    for (size_t i = 0; i < VT_SNAPSHOTS_MAX; i++) {
        struct vt_snapshot *s = &chain->snapshots[i];

        if (may_go(s, now_ns) && (place == NULL || s->height < place->height)) {
            place = s;
        }
    }
    if (place == NULL || chain->below == NULL || tip == NULL) {
        return 0;
    }
    vt_state_unref(place->state);
    place->state = vt_state_ref(chain->below);
    place->height = chain->tip.height - 1;
    place->txs_total = chain->txs_total - tip->header.tx_count;
    place->made_ns = place->asked_ns = now_ns;
    return 1;
}

void vt_snapshot_note(struct vt_chain *chain)
{
    if (chain->tip.height > 1 &&
        (chain->tip.height - 1) % VT_SNAPSHOT_EVERY == 0) {
        (void)keep(chain, vt_chain_now(chain));
    }
}

void vt_snapshot_fini(struct vt_chain *chain)
{
    for (size_t i = 0; i < VT_SNAPSHOTS_MAX; i++) {
        vt_state_unref(chain->snapshots[i].state);
        chain->snapshots[i] = (struct vt_snapshot){0};
    }
}

static struct vt_snapshot *newest(struct vt_chain *chain)
{
    struct vt_snapshot *best = &chain->snapshots[0];

    for (size_t i = 1; i < VT_SNAPSHOTS_MAX; i++) {
        if (chain->snapshots[i].height > best->height) {
            best = &chain->snapshots[i];
        }
    }
    return best;
}

/* A node that started a while ago, or a chain that rests, has none: the state
 * of today is as good. */
static const struct vt_snapshot *offer(struct vt_chain *chain)
{
    struct vt_snapshot *s = newest(chain);
    const uint64_t now = vt_chain_now(chain);

    if ((s->height == 0 || chain->tip.height > s->height + FRESH) &&
        chain->tip.height > 1 && keep(chain, now)) {
        s = newest(chain);
    }
    s->asked_ns = now;
    return s;
}

/* ---- answers ------------------------------------------------------------- */

struct answer {
    struct vt_job job;
    struct vt_chain *chain;
    uint32_t peer;
    struct vt_snapshot_ask ask;
    struct vt_state *state; /* PART */
    struct vt_buf out;
};

static void put_borders(struct answer *a)
{
    const struct vt_chain *chain = a->chain;

    for (uint64_t e = a->ask.at > 0 ? a->ask.at : 1;
         e < chain->epoch_count && a->out.len < BORDERS_BYTES; e++) {
        const size_t before = a->out.len;

        if (vt_border_read(chain, e, &a->out) != VT_OK) {
            a->out.len = before; /* its first block is not there yet */
            a->out.failed = VT_OK;
            break;
        }
    }
}

static vt_status put_blocks(struct answer *a)
{
    const struct vt_store *log = &a->chain->args.log;
    struct vt_buf seal = VT_BUF_INIT(VT_SEAL_MAX);
    vt_status status = VT_OK;

    for (int above = 0; above < 2 && status == VT_OK; above++) {
        struct vt_block *block = NULL;
        struct vt_hash id;

        seal.len = 0;
        status = vt_log_read_final(log, a->ask.at + (uint64_t)above, &id, &seal,
                                   NULL);
        if (status == VT_OK) {
            status = vt_log_read_block(log, a->ask.at + (uint64_t)above, &id,
                                       &block, NULL);
        }
        if (status == VT_OK) {
            (void)vt_buf_put_var(&a->out,
                                 above ? block->raw_header : block->raw);
            status = vt_buf_put_var(&a->out, vt_buf_view(&seal));
            vt_block_unref(block);
        }
    }
    vt_buf_fini(&seal);
    return status;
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
        (void)vt_chain_send(a->chain, a->peer, VT_FRAME_STATE, VT_SEND_BULK,
                            vt_buf_view(&a->out));
    }
    vt_state_unref(a->state);
    vt_buf_fini(&a->out);
    vt_free(a);
}

static void answer_done(struct vt_job *job)
{
    struct answer *a = VT_CONTAINER(job, struct answer, job);
    struct vt_chain *chain = a->chain;

    vt_chain_job_done(chain);
    chain->snapshots_served--;
    answer_end(a, vt_chain_works(chain));
    vt_chain_leave(chain);
}

static void put_offer(struct answer *a)
{
    const struct vt_snapshot *s = offer(a->chain);

    if (s->height > 0) {
        (void)vt_buf_put_u64(&a->out, s->height);
        (void)vt_buf_put_u64(&a->out, s->txs_total);
    }
}

static void take_state(struct answer *a)
{
    for (size_t i = 0; i < VT_SNAPSHOTS_MAX; i++) {
        struct vt_snapshot *s = &a->chain->snapshots[i];

        if (s->height == a->ask.at && s->height > 0) {
            s->asked_ns = vt_chain_now(a->chain);
            a->state = vt_state_ref(s->state);
        }
    }
}

void vt_snapshot_get(struct vt_chain *chain, uint32_t peer,
                     struct vt_view payload)
{
    struct vt_view rest = payload;
    struct vt_snapshot_ask ask;
    struct answer *a;

    if (vt_snapshot_ask_decode(&rest, &ask) != VT_OK || rest.len > 0) {
        vt_chain_penalize(chain, peer, "malformed request for a state");
        return;
    }
    a = chain->snapshots_served < SERVING_MAX ? vt_alloc(sizeof *a) : NULL;
    if (a == NULL) {
        return; /* the peer asks somebody else */
    }
    a->chain = chain;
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
    a->job.fn = answer_run;
    a->job.done = answer_done;
    a->job.stage = VT_STAGE_STORE;
    if (vt_chain_run(chain, VT_LANE_POOL, &a->job) != VT_OK) {
        answer_end(a, 0);
        return;
    }
    chain->snapshots_served++;
}
