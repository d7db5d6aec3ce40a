/* SPDX-License-Identifier: Apache-2.0
 *
 * controlled.c - orders in assets with controls.
 *
 * Their number is limited for each account, so that one transaction can cancel
 * all of them. A book therefore never has an order of a frozen account, and
 * matching need not read any maker's standing.
 */
#include "modules/bank/controls.h"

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

void vt_exchange_end_holds(struct vt_exec *x, const struct vt_address *owner,
                           const struct vt_hash *asset,
                           const struct vt_amount *needed)
{
    struct vt_open_order order;
    struct vt_scan scan;
    uint64_t id;

    vt_controlled_order_seek(owner, asset, 0, OWNER_AND_ASSET_LEN, &scan);
    while ((needed == NULL ||
            vt_amount_cmp(vt_bank_balance(x, owner, asset), *needed) < 0) &&
           vt_controlled_order_next(x->store, &scan, &id)) {
        if (vt_open_order_load(x->store, owner, id, &order) &&
            (needed == NULL ||
             vt_hash_eq(vt_order_escrow_asset(&order), asset))) {
            vt_order_close(x, &order);
        }
    }
}
