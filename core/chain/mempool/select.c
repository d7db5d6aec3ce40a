/* SPDX-License-Identifier: Apache-2.0
 *
 * select.c - chooses ready transactions for a block or a batch.
 */
#include "base/list.h"
#include "chain/mempool/queues.h"

#define TX_PREFIX 4u /* length word before a transaction in a block */

/* While it runs, a sender stands in the heap with its next one not yet taken.
 */
struct selection {
    struct vt_mempool *pool;
    const struct vt_mempool_wish *wish;
    struct vt_pooled **out;
    size_t chosen, bytes;
    uint64_t gas_left, gas_sent;
    struct sender *touched;
    struct sender *thirsty; /* whose next one gas alone kept out */
};

static uint64_t gas_of(const struct vt_pooled *p)
{
    return vt_tx_has_flag(&p->tx, VT_KIND_METERED) ? p->tx.gas_limit : 0;
}

static void stand(struct vt_mempool *pool, struct sender *s)
{
    (void)vt_heap_put(&pool->ready, &s->by_ready,
                      UINT64_MAX - fee_key(s->txs[s->ready_first + s->taken]));
}

/* The best of those that stand there, if it fits. */
static void choose_one(struct selection *sel, struct sender *s)
{
    const struct vt_mempool_wish *wish = sel->wish;
    struct vt_pooled *p = s->txs[s->ready_first + s->taken];

    vt_heap_remove(&sel->pool->ready, &s->by_ready);
    touch(s, &sel->touched);
    if ((wish->takes != NULL && !wish->takes(wish->ctx, p)) ||
        p->len + TX_PREFIX > wish->bytes_max - sel->bytes) {
        return; /* a smaller one of another sender may still fit */
    }
    if (gas_of(p) > 0 && wish->gas_window > 0 &&
        sel->gas_sent >= wish->gas_window) {
        return;
    }
    if (gas_of(p) > sel->gas_left) {
        s->next_thirsty = sel->thirsty;
        sel->thirsty = s;
        return;
    }
    sel->out[sel->chosen++] = p;
    sel->bytes += p->len + TX_PREFIX;
    sel->gas_left -= gas_of(p);
    sel->gas_sent += gas_of(p);
    if (++s->taken < s->ready_count) {
        stand(sel->pool, s);
    }
}

static void choose(struct selection *sel)
{
    while (sel->chosen < sel->wish->count_max &&
           vt_heap_top(&sel->pool->ready) != NULL) {
        choose_one(sel, VT_CONTAINER(vt_heap_top(&sel->pool->ready),
                                     struct sender, by_ready));
    }
}

size_t vt_mempool_select_of(struct vt_mempool *pool,
                            const struct vt_mempool_wish *wish,
                            struct vt_pooled **out)
{
    struct selection sel = {.pool = pool,
                            .wish = wish,
                            .out = out,
                            .gas_left = wish->gas_max,
                            .gas_sent = wish->gas_sent};
    struct sender *s;

    choose(&sel);
    /* Calls use less than their limits, as a rule: what room is left may be for
     * more of them. Those that do not fit stay out when the block is made. */
    while ((s = sel.thirsty) != NULL) {
        sel.thirsty = s->next_thirsty;
        stand(pool, s);
    }
    sel.gas_left = UINT64_MAX;
    choose(&sel);
    while ((s = next_touched(&sel.touched)) != NULL) {
        s->taken = 0;
        stand(pool, s);
    }
    return sel.chosen;
}
