/* SPDX-License-Identifier: Apache-2.0
 *
 * controlled.c - orders in assets with controls.
 *
 * Their number is limited for each account, so that one transaction can cancel
 * all of them. A book therefore never has an order of a frozen account, and
 * matching need not read any maker's standing.
 */
#include "modules/bank/controls.h"

#include "modules/contracts/meter.h"
#include "modules/exchange/private.h"

#define OWNER_AND_ASSET_LEN (VT_ADDRESS_LEN + VT_HASH_LEN)

/* Whoever may send an asset may also receive it. */
uint32_t vt_trader_check(struct vt_exec *x, const struct vt_address *trader,
                         const struct vt_hash *one, const struct vt_hash *other)
{
    const uint32_t code = vt_controls_may_send(x, trader, one);

    return code != VT_TX_DONE ? code : vt_controls_may_send(x, trader, other);
}

static uint32_t add_under(struct vt_exec *x, const struct vt_open_order *order,
                          const struct vt_hash *asset)
{
    struct vt_asset_controls controls;
    struct vt_scan scan;
    uint64_t id;

    vt_controls_load(x, asset, &controls);
    if ((controls.controls & ~VT_CONTROL_PAUSE) == 0) {
        return VT_TX_DONE;
    }
    vt_controlled_order_seek(&order->owner, asset, 0, OWNER_AND_ASSET_LEN,
                             &scan);
    for (uint32_t count = 1; vt_controlled_order_next(x->store, &scan, &id);
         count++) {
        if (count == VT_CONTROLLED_ORDERS_MAX) {
            return VT_TX_CONTROLLED_ORDERS_FULL;
        }
    }
    vt_controlled_order_save(x->store, &order->owner, asset, order->id,
                             order->id);
    return VT_TX_DONE;
}

uint32_t vt_controlled_order_add(struct vt_exec *x,
                                 const struct vt_open_order *order)
{
    const uint32_t code = add_under(x, order, &order->base);

    return code != VT_TX_DONE ? code : add_under(x, order, &order->quote);
}

/* The controls may have been given up since the order was listed. */
void vt_controlled_order_remove(struct vt_exec *x,
                                const struct vt_open_order *order)
{
    const struct vt_hash *assets[] = {&order->base, &order->quote};
    struct vt_asset_controls controls;

    for (size_t i = 0; i < 2; i++) {
        if (vt_controls_load(x, assets[i], &controls)) {
            vt_controlled_order_delete(x->store, &order->owner, assets[i],
                                       order->id);
        }
    }
}

/* An action pays for each order that it touches, because a later action can
 * fail and restore them all for another round. */
static int pay_for(struct vt_exec *x, uint64_t gas)
{
    if (vt_meter_is_running(x) && vt_meter_spend(x, gas) != VT_TX_DONE) {
        x->refusal = VT_TX_RUN_NO_GAS;
        return 0;
    }
    return 1;
}

static int next_order(struct vt_exec *x, const struct vt_address *owner,
                      struct vt_scan *scan, struct vt_open_order *out)
{
    uint64_t id;

    return vt_controlled_order_next(x->store, scan, &id) &&
           pay_for(x, VT_GAS_ORDER_READ) &&
           vt_open_order_load(x->store, owner, id, out);
}

/* Whether the balance and the escrows together have that amount. */
static int can_raise(struct vt_exec *x, const struct vt_address *owner,
                     const struct vt_hash *asset, struct vt_amount needed)
{
    struct vt_amount sum = vt_bank_balance(x, owner, asset);
    struct vt_open_order order;
    struct vt_scan scan;

    vt_controlled_order_seek(owner, asset, 0, OWNER_AND_ASSET_LEN, &scan);
    while (vt_amount_cmp(sum, needed) < 0 &&
           next_order(x, owner, &scan, &order)) {
        if (vt_hash_eq(vt_order_escrow_asset(&order), asset)) {
            sum = vt_amount_add_or_max(sum, order.escrow);
        }
    }
    return vt_amount_cmp(sum, needed) >= 0;
}

void vt_exchange_end_holds(struct vt_exec *x, const struct vt_address *owner,
                           const struct vt_hash *asset,
                           const struct vt_amount *needed)
{
    struct vt_open_order order;
    struct vt_scan scan;

    /* A clawback that is going to fail gets no work that it could repeat. */
    if (needed != NULL && !can_raise(x, owner, asset, *needed)) {
        return;
    }
    vt_controlled_order_seek(owner, asset, 0, OWNER_AND_ASSET_LEN, &scan);
    while ((needed == NULL ||
            vt_amount_cmp(vt_bank_balance(x, owner, asset), *needed) < 0) &&
           next_order(x, owner, &scan, &order)) {
        if ((needed == NULL ||
             vt_hash_eq(vt_order_escrow_asset(&order), asset)) &&
            pay_for(x, VT_GAS_ORDER_WRITE)) {
            vt_order_close(x, &order);
        }
    }
}
