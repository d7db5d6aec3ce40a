/* SPDX-License-Identifier: Apache-2.0
 *
 * order.c - see order.h.
 */
#include "archive/order.h"

#include "modules/anchors/schema.h"
#include "modules/moves/moves.h"

#include <pthread.h>
#include <string.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* of all entries */
static struct vt_order *entries;

static struct vt_order *find(const struct vt_hash *chain_id)
{
    struct vt_order *entry = entries;

    while (entry != NULL && !vt_hash_eq(&entry->chain_id, chain_id)) {
        entry = entry->next;
    }
    return entry;
}

void vt_order_join(struct vt_order *order, const struct vt_hash *chain_id)
{
    (void)pthread_mutex_lock(&lock);
    *order = (struct vt_order){.next = entries, .chain_id = *chain_id};
    entries = order;
    (void)pthread_mutex_unlock(&lock);
}

void vt_order_leave(struct vt_order *order)
{
    struct vt_order **link = &entries;

    (void)pthread_mutex_lock(&lock);
    while (*link != order) {
        link = &(*link)->next;
    }
    *link = order->next;
    (void)pthread_mutex_unlock(&lock);
}

static void need(struct vt_order *order, const struct vt_hash *chain_id,
                 uint64_t height)
{
    size_t i = 0;

    while (i < order->need_count &&
           !vt_hash_eq(&order->needs[i].chain_id, chain_id)) {
        i++;
    }
    (void)pthread_mutex_lock(&lock);
    if (i == order->need_count && i < VT_CHAINS_MAX && find(chain_id) != NULL &&
        !vt_hash_eq(chain_id, &order->chain_id)) {
        order->needs[i].chain_id = *chain_id;
        order->needs[order->need_count++].height = 0;
    }
    (void)pthread_mutex_unlock(&lock);
    if (i < order->need_count && order->needs[i].height < height) {
        order->needs[i].height = height;
    }
}

/* Claims, refunds and exits all rest on an earlier attestation. */
void vt_order_note(struct vt_order *order, const struct vt_block *block,
                   const struct vt_receipt *receipts)
{
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        const struct vt_tx *tx = &block->txs[i];
        struct vt_tx_anchor anchor;
        struct vt_tx_move move;

        if (receipts[i].code != VT_TX_DONE) {
            continue;
        }
        if (tx->kind == VT_TX_MOVE &&
            vt_tx_move_decode(tx->payload, &move) == VT_OK &&
            move.act == VT_MOVE_VOUCH) {
            need(order, &move.chain, move.height);
        } else if (tx->kind == VT_TX_ANCHOR &&
                   vt_tx_anchor_decode(tx->payload, &anchor) == VT_OK) {
            need(order, &anchor.chain, anchor.height);
        }
    }
}

int vt_order_has_needs(const struct vt_order *order)
{
    return order->need_count > 0;
}

void vt_order_confirm(struct vt_order *order, vt_order_relied_fn *relied,
                      void *ctx)
{
    for (size_t i = 0; i < order->need_count; i++) {
        const uint64_t height = relied(ctx, &order->needs[i].chain_id);

        if (order->needs[i].height > height) {
            order->needs[i].height = height;
        }
    }
}

/* Two segments may need each other. Then the first to notice goes ahead, and
 * the other one follows when it next asks. */
int vt_order_may_store(struct vt_order *order, uint64_t last, uint64_t now_ns)
{
    const struct vt_order_need *awaited = NULL;
    uint64_t progress = 0;

    (void)pthread_mutex_lock(&lock);
    for (size_t i = 0; i < order->need_count; i++) {
        struct vt_order *other = find(&order->needs[i].chain_id);
        const uint64_t height = order->needs[i].height;

        if (other != NULL && other->stored < height) {
            other->wanted = other->wanted > height ? other->wanted : height;
            awaited = other->waiting < height ? &order->needs[i] : awaited;
            progress += other->stored;
        }
    }
    if (order->waiting == 0) {
        order->waiting_since_ns = now_ns;
    }
    if (order->waiting == 0 || progress != order->progress) {
        order->progress = progress;
        order->progress_ns = now_ns;
    }
    order->waiting = last;
    (void)pthread_mutex_unlock(&lock);
    if (awaited != NULL &&
        now_ns - order->waiting_since_ns >= VT_ORDER_WAIT_MAX_NS) {
        order->missed = *awaited;
        return 1;
    }
    return awaited == NULL ||
           now_ns - order->progress_ns >= VT_ORDER_PATIENCE_NS;
}

/* An archive may lack the newest block of its chain. */
const struct vt_order_need *vt_order_missed(const struct vt_order *order)
{
    const struct vt_order *other;
    int is_missing;

    (void)pthread_mutex_lock(&lock);
    other = find(&order->missed.chain_id);
    is_missing = other != NULL && other->stored + 1 < order->missed.height;
    (void)pthread_mutex_unlock(&lock);
    return is_missing ? &order->missed : NULL;
}

void vt_order_stored(struct vt_order *order, uint64_t last)
{
    (void)pthread_mutex_lock(&lock);
    order->stored = last;
    order->wanted = order->waiting = 0;
    order->need_count = 0;
    (void)pthread_mutex_unlock(&lock);
}

int vt_order_is_wanted(const struct vt_order *order, uint64_t last)
{
    int is_wanted;

    (void)pthread_mutex_lock(&lock);
    is_wanted = order->wanted != 0 && order->wanted <= last;
    (void)pthread_mutex_unlock(&lock);
    return is_wanted;
}
