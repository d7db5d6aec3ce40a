/* SPDX-License-Identifier: Apache-2.0
 *
 * sweep.c - cancels orders that cannot trade, at the end of each block and in
 * bounded steps, so that they do not pile up in front of good ones.
 */
#include "ledger/timer.h"
#include "modules/exchange/private.h"

int vt_orders_are_indexed(struct vt_ledger_store *store)
{
    struct vt_order_sweep sweep;

    return vt_order_sweep_load(store, &sweep) && sweep.is_indexed;
}

/* A pass that is under way has missed the orders before its position. */
void vt_sweep_request(struct vt_exec *x)
{
    struct vt_order_sweep sweep;

    vt_order_sweep_load(x->store, &sweep);
    sweep.passes = vt_address_eq(&sweep.owner, &vt_address_black_hole) ? 1 : 2;
    vt_order_sweep_save(x->store, &sweep);
}

/* Cancels an order that cannot trade, and returns whether it did. One that the
 * rate has taken beyond its limit may recover, so it goes only if `is_crowded`.
 */
static int cancel_if_void(struct vt_exec *x, const struct vt_open_order *order,
                          int is_crowded)
{
    struct vt_market market;

    if (vt_market_load(x->store, &order->base, &order->quote, &market) &&
        market.number == order->market) {
        const enum vt_cancel_reason reason =
            vt_order_void_reason(x, &market, order);

        if (reason == VT_NOT_CANCELLED ||
            (reason == VT_CANCEL_BEYOND_LIMIT && !is_crowded)) {
            return 0;
        }
    }
    vt_order_close(x, order);
    return 1;
}

/* A chain that has never had a market stores nothing, so that a build without
 * this module agrees with it. */
static void sweep_all_orders(struct vt_exec *x)
{
    struct vt_order_sweep sweep;
    struct vt_open_order order;
    struct vt_scan scan;
    uint64_t markets;

    if (!vt_order_sweep_load(x->store, &sweep)) {
        vt_market_count_load(x->store, &markets);
        sweep.passes = markets > 0;
    }
    if (sweep.passes == 0) {
        return;
    }
    vt_open_order_seek(&sweep.owner, sweep.id, 0, &scan);
    scan.has_started = 1;
    for (uint32_t i = 0; i < VT_SWEEP_PER_BLOCK; i++) {
        if (!vt_open_order_next(x->store, &scan, &order)) {
            sweep = (struct vt_order_sweep){.passes = sweep.passes - 1,
                                            .is_indexed = 1};
            break;
        }
        if (!cancel_if_void(x, &order, 0) && !sweep.is_indexed) {
            vt_order_index(x, &order, vt_amount_u64(0));
        }
        sweep.owner = order.owner;
        sweep.id = order.id;
        vt_store_commit(x->store);
    }
    vt_order_sweep_save(x->store, &sweep);
    vt_timers_request_blocks(x, sweep.passes > 0);
    vt_store_commit(x->store);
}

/* Any report, or the mere passing of time, can make a pegged order void. Every
 * search reads past VT_VOID_READS_MAX of them, so fewer need no watching. */
static void watch_pegged_orders(struct vt_exec *x)
{
    struct vt_pegged_order last = {.id = 0};
    struct vt_pegged_watch watch;
    struct vt_open_order order;
    struct vt_scan scan;
    int has_cancelled = 0;

    if (!vt_pegged_watch_load(x->store, &watch) ||
        watch.count <= VT_VOID_READS_MAX) {
        return;
    }
    vt_pegged_order_seek(&watch.owner, watch.id, 0, &scan);
    scan.has_started = 1;
    for (uint32_t i = 0; i <= watch.count && i < VT_SWEEP_PER_BLOCK; i++) {
        if (!vt_pegged_order_next(x->store, &scan, &last)) {
            last = (struct vt_pegged_order){.id = 0};
            vt_pegged_order_seek(&last.owner, 0, 0, &scan);
        } else if (vt_open_order_load(x->store, &last.owner, last.id, &order)) {
            has_cancelled |= cancel_if_void(x, &order, 1);
            vt_store_commit(x->store);
        }
    }
    vt_pegged_watch_load(x->store, &watch); /* for its new count */
    watch.owner = last.owner;
    watch.id = last.id;
    vt_pegged_watch_save(x->store, &watch);
    vt_timers_request_blocks(x, has_cancelled);
    vt_store_commit(x->store);
}

void vt_exchange_end_block(struct vt_exec *x)
{
    struct vt_order_sweep sweep;

    if (x->rules->version < VT_RULES_MARKET_TERMS) {
        return;
    }
    /* A recovery block has its parent's time, by which postings are ordered. */
    if (x->block.recovery.len > 0) {
        vt_order_sweep_load(x->store, &sweep);
        vt_timers_request_blocks(x, sweep.passes > 0);
        vt_store_commit(x->store);
        return;
    }
    vt_stopped_orders_cancel(x);
    sweep_all_orders(x);
    watch_pegged_orders(x);
}
