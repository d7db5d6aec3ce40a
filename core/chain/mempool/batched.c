/* SPDX-License-Identifier: Apache-2.0
 *
 * batched.c - transactions that this node knows only from the batches of other
 * validators. They count towards their senders' next nonces. A batch whose
 * author failed may never be ordered, and those senders would then wait behind
 * a gap. So the transactions of an overdue batch move to the mempool.
 */
#include "chain/mempool/intake.h"

#define OVERDUE_NS (5000 * VT_MS)
/* Between two adoptions. On an overloaded chain, any batch may be overdue. */
#define PAUSE_NS (1000 * VT_MS)

int vt_batched_is_pending(const struct vt_candidate *c)
{
    return vt_header_is_batch(&c->block->header) && !c->is_retired &&
           c->stage != VT_BLOCK_BAD && (c->is_marked || !c->is_adopted);
}

/* Any peer can send a batch that names any sender. Its signatures are good only
 * once this node has verified them or consensus has certified the batch. Even
 * then, nobody has checked that a signer may act for its sender. */
static int is_authentic(const struct vt_candidate *c)
{
    return c->stage == VT_BLOCK_GOOD || c->is_marked;
}

uint64_t vt_batched_next_nonce(const struct vt_intake *in,
                               const struct vt_address *sender, uint64_t nonce)
{
    VT_LIST_FOR (item, &in->blocks->all) {
        const struct vt_candidate *c =
            VT_CONTAINER(item, struct vt_candidate, all);

        if (!vt_batched_is_pending(c) || !is_authentic(c)) {
            continue;
        }
        for (uint32_t i = 0; i < c->block->header.tx_count; i++) {
            const struct vt_tx *tx = &c->block->txs[i];

            if (tx->nonce == nonce && vt_address_eq(&tx->sender, sender) &&
                vt_hash_eq(&tx->chain_id, &in->ctx->chain_id) &&
                vt_intake_is_authorized(in, tx)) {
                nonce = vt_mempool_next_nonce(in->pool, sender, nonce + 1);
            }
        }
    }
    return nonce;
}

void vt_batched_arrived(struct vt_intake *in, struct vt_candidate *c)
{
    if (c->overdue_ns == 0) {
        c->overdue_ns = vt_ctx_now(in->ctx) + OVERDUE_NS;
        if (in->adopt_at_ns == UINT64_MAX) {
            in->adopt_at_ns = c->overdue_ns;
        }
    }
}

/* A marked batch is this node's own, or is certain to be ordered. */
static struct vt_candidate *oldest_uncertain(const struct vt_intake *in)
{
    VT_LIST_FOR (item, &in->blocks->all) {
        struct vt_candidate *c = VT_CONTAINER(item, struct vt_candidate, all);

        if (vt_batched_is_pending(c) && !c->is_marked) {
            return c;
        }
    }
    return NULL;
}

void vt_batched_tick(struct vt_intake *in, uint64_t now_ns)
{
    struct vt_candidate *c;

    if (now_ns < in->adopt_at_ns) {
        return;
    }
    c = oldest_uncertain(in);
    if (c == NULL || now_ns < c->overdue_ns) {
        in->adopt_at_ns = c == NULL ? UINT64_MAX : c->overdue_ns;
        return;
    }
    c->is_adopted = 1;
    in->adopt_at_ns = now_ns + PAUSE_NS;
    vt_submit_adopt(in, c);
}
