/* SPDX-License-Identifier: Apache-2.0
 *
 * anchors.c - blocks of this chain fixed on its parent: what the members said
 * there is counted and the engine told; and which block is due to be said next.
 * The node carries both between the chains (node/anchors.c).
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/duties/duties.h"
#include "modules/anchors/schema.h"

#include <inttypes.h>
#include <string.h>

/* ---- counting ------------------------------------------------------------ */

/* The place of this claim; a new one takes a free place or that of the lowest
 * height. */
static struct vt_claim *claim_of(struct vt_anchors *a, uint64_t height,
                                 const struct vt_hash *id)
{
    struct vt_claim *least = &a->claims[0];

    for (size_t i = 0; i < VT_CLAIMS_MAX; i++) {
        struct vt_claim *c = &a->claims[i];

        if (c->height == height && vt_hash_eq(&c->id, id)) {
            return c;
        }
        least = c->height < least->height ? c : least;
    }
    if (least->height >= height) {
        return NULL;
    }
    memset(least, 0, sizeof *least);
    least->height = height;
    least->id = *id;
    return least;
}

/* One member that lies is not enough, and any honest one vouches: more than a
 * third of the weight. */
static int is_enough(const struct vt_epoch *e, uint64_t weight)
{
    return weight > vt_power_total(e).weight / 3;
}

static void fix(struct vt_duties *duties, const struct vt_tx_anchor *anchor)
{
    struct vt_anchors *a = &duties->anchors;

    a->fixed = anchor->height;
    a->fixed_id = anchor->id;
    memset(a->claims, 0, sizeof a->claims); /* all stand on what was before */
    VT_CTX_LOG(duties->ctx, VT_LOG_DEBUG, "block %" PRIu64 " is fixed on %s",
               anchor->height, duties->ctx->args.config->parent);
    vt_engine_anchor(duties->engine, anchor->height, &anchor->id);
}

/* Said on top of what is fixed: else two branches could be fixed in turn, and
 * no block would stand on both. One that stands on a higher one than is known
 * here comes from who heard what this node did not. */
static int is_in_time(const struct vt_anchors *a, uint64_t start_height,
                      const struct vt_tx_anchor *anchor)
{
    if (a->fixed < start_height && anchor->prev_height < start_height) {
        return 1; /* below is what ended the epoch before */
    }
    return anchor->prev_height > a->fixed ||
           (anchor->prev_height == a->fixed &&
            vt_hash_eq(&anchor->prev_id, &a->fixed_id));
}

/* No member names a height twice, whatever the parent's ledger says. */
static int is_new(struct vt_anchors *a, uint32_t member, uint64_t height)
{
    if (height <= a->last[member]) {
        return 0;
    }
    a->last[member] = height;
    return 1;
}

void vt_anchors_count(struct vt_duties *duties, const struct vt_address *sender,
                      const struct vt_tx_anchor *anchor)
{
    const struct vt_epoch *e = duties->epochs->current;
    struct vt_anchors *a = &duties->anchors;
    uint32_t member =
        vt_address_find(e->addresses, e->cs.members.count, sender);
    struct vt_claim *claim;

    if (!vt_ctx_works(duties->ctx) || member == UINT32_MAX ||
        anchor->height < e->cs.start_height) {
        return;
    }
    if (a->epoch != e->cs.epoch) { /* other members, other weights */
        memset(a->claims, 0, sizeof a->claims);
        memset(a->last, 0, sizeof a->last);
        a->epoch = e->cs.epoch;
    }
    if (!is_new(a, member, anchor->height) || anchor->height <= a->fixed ||
        !is_in_time(a, e->cs.start_height, anchor)) {
        return;
    }
    claim = claim_of(a, anchor->height, &anchor->id);
    if (claim != NULL) {
        claim->weight += e->weights[member];
        if (is_enough(e, claim->weight)) {
            fix(duties, anchor);
        }
    }
    vt_ctx_leave(duties->ctx);
}

/* ---- what is due --------------------------------------------------------- */

/* The block at that height on the head's branch. */
static int find(const struct vt_duties *duties, uint64_t height,
                struct vt_hash *out)
{
    const struct vt_candidate *c;

    if (height <= duties->ctx->tip.height) {
        return vt_log_read_final(&duties->ctx->args.log, height, out, NULL,
                                 NULL) == VT_OK;
    }
    c = vt_blocks_get(&duties->pipe->blocks, &duties->pipe->head_id);
    while (c != NULL && c->block->header.height > height) {
        c = vt_blocks_get(&duties->pipe->blocks, &c->block->header.parent);
    }
    if (c == NULL || c->block->header.height != height) {
        return 0;
    }
    *out = c->block->id;
    return 1;
}

static int stands_on_fixed(const struct vt_duties *duties)
{
    const struct vt_anchors *a = &duties->anchors;
    struct vt_hash id;

    return a->fixed == 0 || a->fixed < duties->disk->first_height ||
           (find(duties, a->fixed, &id) && vt_hash_eq(&id, &a->fixed_id));
}

/* Proof of work mines past the end of an epoch to make that block deep, and the
 * next epoch discards those blocks. An anchor of one would make every branch of
 * the next epoch invalid, so the last block is anchored in their place. */
static uint64_t within_epoch(const struct vt_duties *duties, uint64_t height)
{
    const uint64_t start = duties->epochs->current->cs.start_height;
    const uint64_t end = vt_handover_end(duties->epochs);
    const struct vt_candidate *c =
        vt_blocks_get(&duties->pipe->blocks, &duties->pipe->head_id);

    if (end != 0) {
        return height < end ? height : end;
    }
    /* The tip may not know yet, but the last block has a handoff. */
    for (; c != NULL && c->block->header.height > start;
         c = vt_blocks_get(&duties->pipe->blocks, &c->block->header.parent)) {
        if (c->block->header.handoff.len > 0 &&
            c->block->header.height < height) {
            height = c->block->header.height;
        }
    }
    return height;
}

void vt_anchors_follow(struct vt_duties *duties)
{
    const struct vt_chain_config *config = duties->ctx->args.config;
    struct vt_anchors *a = &duties->anchors;
    uint64_t head =
        vt_head_is_used(duties->epochs) ? duties->pipe->head_height : 0;
    struct vt_chain_event event = {.type = VT_CHAIN_ANCHOR};

    head = head > duties->ctx->tip.height ? head : duties->ctx->tip.height;
    if (config->anchor_every == 0 || duties->engine->self == VT_PEER_NONE ||
        head < config->anchor_depth) {
        return;
    }
    event.anchor.height =
        within_epoch(duties, (head - config->anchor_depth) /
                                 config->anchor_every * config->anchor_every);
    if (event.anchor.height <= a->told || event.anchor.height <= a->fixed ||
        !find(duties, event.anchor.height, &event.anchor.id) ||
        !stands_on_fixed(duties)) {
        return;
    }
    event.anchor.prev_height = a->fixed;
    event.anchor.prev_id = a->fixed_id;
    a->told = event.anchor.height;
    event.anchor.chain = duties->ctx->chain_id;
    vt_ctx_publish(duties->ctx, &event);
}

/* ---- on the parent ------------------------------------------------------- */

/* Returns 0 if the ledger has the anchor or refuses it. */
static int keep_sending(struct vt_duties *duties, struct vt_tx_anchor anchor)
{
    const struct vt_address address = vt_say_address(duties->intake);
    struct vt_buf payload = VT_BUF_INIT(128);
    struct vt_anchor last;
    int is_pending;

    if (vt_anchor_get(duties->ctx->tip.state, &anchor.chain, &address, &last) ==
            VT_OK &&
        last.height >= anchor.height) {
        return 0;
    }
    is_pending = vt_tx_anchor_encode(&anchor, &payload) == VT_OK &&
                 vt_say_paid(duties->intake, VT_TX_ANCHOR,
                             vt_buf_view(&payload)) == VT_TX_DONE;
    vt_buf_fini(&payload);
    return is_pending;
}

void vt_anchors_send(struct vt_duties *duties)
{
    for (size_t i = 0;
         i < duties->anchors.waiting_count && vt_ctx_works(duties->ctx); i++) {
        struct vt_tx_anchor *anchor = &duties->anchors.waiting[i];

        if (anchor->height != 0 && !keep_sending(duties, *anchor)) {
            anchor->height = 0;
        }
    }
}

/* Returns a free place, or NULL. */
static struct vt_tx_anchor *add_place(struct vt_anchors *a)
{
    struct vt_tx_anchor *all =
        a->waiting_count == VT_SUBCHAINS_MAX
            ? NULL
            : vt_grow(a->waiting, sizeof *all, a->waiting_count,
                      &a->waiting_cap, 8);

    if (all == NULL) {
        return NULL;
    }
    a->waiting = all;
    return memset(&all[a->waiting_count++], 0, sizeof *all);
}

void vt_anchors_fini(struct vt_duties *duties)
{
    vt_free(duties->anchors.waiting);
}

void vt_anchors_post(struct vt_duties *duties,
                     const struct vt_tx_anchor *anchor)
{
    struct vt_tx_anchor *place = NULL;

    if (duties->ctx->args.signer == NULL || !vt_ctx_is_open(duties->ctx)) {
        return;
    }
    for (size_t i = 0; i < duties->anchors.waiting_count; i++) {
        struct vt_tx_anchor *w = &duties->anchors.waiting[i];

        if (w->height != 0 && vt_hash_eq(&w->chain, &anchor->chain)) {
            place = w;
            break;
        }
        place = place == NULL && w->height == 0 ? w : place;
    }
    place = place == NULL ? add_place(&duties->anchors) : place;
    if (place != NULL && place->height < anchor->height) {
        *place = *anchor;
    }
    vt_anchors_send(duties);
    vt_ctx_leave(duties->ctx);
}
