/* SPDX-License-Identifier: Apache-2.0
 *
 * orders.c - see orders.h.
 */
#include "modules/exchange/tests/orders.h"

#include "ledger/rules.h"
#include "ledger/timer.h"

struct vt_tx_order order_of(enum vt_side side, uint64_t quantity,
                            const char *price)
{
    return (struct vt_tx_order){.id = box.height,
                                .type = VT_ORDER_LIMIT,
                                .side = side,
                                .base = high,
                                .quote = low,
                                .quantity = vt_amount_u64(quantity),
                                .price = price_of(price)};
}

uint32_t try_order(uint32_t who, enum vt_side side, uint64_t quantity,
                   const char *price)
{
    const struct vt_tx_order p = order_of(side, quantity, price);

    return send_record(who, VT_TX_ORDER, &p);
}

uint64_t offer(uint32_t who, enum vt_side side, uint64_t quantity,
               const char *price)
{
    const uint64_t id = box.height;

    ck_assert_uint_eq(try_order(who, side, quantity, price), VT_TX_DONE);
    return id;
}

void flood(uint32_t who, struct vt_tx_order p, uint32_t count)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    const uint64_t gas_limit = box.gas_limit;

    box.gas_limit = 200000;
    for (uint32_t done = 0; done < count;) {
        vt_box_open(&box);
        for (uint32_t i = 0; i < 200 && done < count; i++, done++) {
            p.id = box.height << 16 | done;
            vt_buf_clear(&bytes);
            ck_assert_int_eq(vt_tx_order_encode(&p, &bytes), VT_OK);
            ck_assert_uint_eq(
                vt_box_say(&box, who, VT_TX_ORDER, vt_buf_view(&bytes)),
                VT_TX_DONE);
        }
        vt_box_close(&box);
    }
    box.gas_limit = gas_limit;
    vt_buf_fini(&bytes);
}

uint64_t left_of(uint32_t who, uint64_t id)
{
    struct vt_open_order order;

    return vt_open_order_get(box.state, &box.people[who], id, &order) == VT_OK
               ? order.quantity.lo
               : 0;
}

uint32_t pay(uint64_t amount, const struct vt_hash *asset, uint64_t limit)
{
    const struct vt_tx_pay p = {
        .to = box.people[MERCHANT],
        .asset = *asset,
        .amount = vt_amount_u64(amount),
        .limit = {asset == &high ? low : high, vt_amount_u64(limit)}};

    return send_record(TAKER, VT_TX_PAY, &p);
}

uint32_t set_terms(uint32_t who, const struct vt_hash *base,
                   const struct vt_hash *quote, const char *tick,
                   uint64_t minimum)
{
    const struct vt_tx_market_set p = {*base, *quote, price_of(tick),
                                       vt_amount_u64(minimum)};

    return send_record(who, VT_TX_MARKET_SET, &p);
}

void start(uint32_t version)
{
    begin();
    box.gas_limit = 50000000;
    box.rules->version = version;
}

void idle(void)
{
    while (vt_timers_next(box.state) != 0) {
        vt_box_open(&box);
        vt_box_close(&box);
    }
}
