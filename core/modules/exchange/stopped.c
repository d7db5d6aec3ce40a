/* SPDX-License-Identifier: Apache-2.0
 *
 * stopped.c - cancels the orders of paused and retired contracts. Those that
 * still wait for it are void, so none of them trades.
 */
#include "modules/exchange/private.h"

static int first_order(struct vt_exec *x, const struct vt_address *owner,
                       struct vt_open_order *out)
{
    struct vt_scan scan;

    vt_open_order_seek(owner, 0, VT_ADDRESS_LEN, &scan);
    return vt_open_order_next(x->store, &scan, out);
}

uint32_t vt_exchange_notice(struct vt_exec *x, const struct vt_address *address,
                            enum vt_standing standing)
{
    struct vt_open_order order;

    for (uint32_t i = 0;
         standing != VT_STANDING_ACTIVE && first_order(x, address, &order);
         i++) {
        if (i == VT_CANCELS_AT_ONCE) {
            vt_stopped_owner_save(x->store, address, address);
            break;
        }
        vt_order_close(x, &order);
    }
    return VT_TX_DONE;
}

/* A contract that is resumed keeps the orders that are left. */
void vt_stopped_orders_cancel(struct vt_exec *x)
{
    for (uint32_t i = 0;
         x->rules->version >= VT_RULES_ENDINGS && i < VT_CANCELS_PER_BLOCK;
         i++) {
        struct vt_open_order order;
        struct vt_address owner;
        struct vt_scan scan;

        vt_stopped_owner_seek(&vt_address_black_hole, 0, &scan);
        if (!vt_stopped_owner_next(x->store, &scan, &owner)) {
            return;
        }
        if (vt_address_is_stopped(x->rules->version, x->store, &owner) &&
            first_order(x, &owner, &order)) {
            vt_order_close(x, &order);
        } else {
            vt_stopped_owner_delete(x->store, &owner);
        }
        vt_store_commit(x->store);
    }
}
