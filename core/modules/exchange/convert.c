/* SPDX-License-Identifier: Apache-2.0
 *
 * convert.c - places an order in a market that has the opposite direction.
 *
 * Programs for rule version 2 choose base and quote by their ids. To sell the
 * market's quote asset is to buy its base asset at the inverse price. Every
 * rounding here is in favour of the order's owner.
 */
#include "modules/exchange/private.h"

struct vt_amount vt_price_inverse(struct vt_amount price, enum vt_side side)
{
    const struct vt_amount one = vt_power_of_ten(VT_PRICE_DECIMALS);

    return vt_price_scale(one, one, price,
                          side == VT_SIDE_BUY ? VT_ROUND_DOWN : VT_ROUND_UP);
}

/* The inverse of 1 - s is 1 + s / (1 - s), and likewise for 1 + s. */
static uint32_t inverse_spread(uint32_t spread, enum vt_side side)
{
    const uint32_t divisor = side == VT_SIDE_BUY ? VT_BASIS_POINTS + spread
                                                 : VT_BASIS_POINTS - spread;

    return (spread * VT_BASIS_POINTS + divisor - 1) / divisor;
}

struct vt_tx_order vt_order_turned(const struct vt_tx_order *p)
{
    struct vt_tx_order turned = *p;

    turned.side = vt_other_side(p->side);
    turned.base = p->quote;
    turned.quote = p->base;
    turned.price = vt_price_inverse(p->price, turned.side);
    turned.spread = inverse_spread(p->spread, turned.side);
    return turned;
}

static struct vt_amount on_tick(const struct vt_tx_order *p,
                                struct vt_amount tick)
{
    const struct vt_amount one = vt_amount_u64(1);
    struct vt_amount price;

    if (p->type != VT_ORDER_LIMIT || vt_amount_is_zero(tick)) {
        return p->price;
    }
    return vt_amount_scale(p->price, one, tick,
                           p->side == VT_SIDE_BUY ? VT_ROUND_DOWN : VT_ROUND_UP,
                           &price) &&
                   vt_amount_scale(price, tick, one, VT_ROUND_DOWN, &price)
               ? price
               : vt_amount_u64(0);
}

uint32_t vt_order_fit(const struct vt_market *market, struct vt_amount tick,
                      struct vt_amount left, struct vt_tx_order *turned)
{
    turned->price = on_tick(turned, tick);
    if (vt_amount_is_zero(turned->price) ||
        !vt_amount_scale(left, vt_market_divisor(market), turned->price,
                         VT_ROUND_DOWN, &turned->quantity)) {
        turned->quantity = vt_amount_u64(0);
    }
    return turned->spread > VT_SPREAD_MAX ? VT_TX_BAD_PAIR : VT_TX_DONE;
}
