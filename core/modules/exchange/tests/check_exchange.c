/* SPDX-License-Identifier: Apache-2.0
 *
 * check_exchange.c - payments, refusals, gas and candles. check_model.c covers
 * the matching of orders, and check_markets.c what rule version 3 changes.
 */
#include "base/bytes.h"
#include "ledger/rules.h"
#include "modules/contracts/contracts.h"
#include "modules/exchange/tests/harness.h"
#include "unit/suite.h"

#define TOKEN (&vt_asset_token)
#define MERCHANT 5u

static struct vt_tx_order order_of(enum vt_side side,
                                   const struct vt_hash *base,
                                   const struct vt_hash *quote,
                                   uint64_t quantity, const char *price)
{
    return (struct vt_tx_order){.id = box.height,
                                .type = VT_ORDER_LIMIT,
                                .side = side,
                                .base = *base,
                                .quote = *quote,
                                .quantity = vt_amount_u64(quantity),
                                .price = price_of(price)};
}

static void offer(uint32_t who, enum vt_side side, const struct vt_hash *base,
                  const struct vt_hash *quote, uint64_t quantity,
                  const char *price)
{
    const struct vt_tx_order p = order_of(side, base, quote, quantity, price);

    ck_assert_uint_eq(send_record(who, VT_TX_ORDER, &p), VT_TX_DONE);
}

static uint32_t pay(uint64_t amount, const struct vt_hash *asset,
                    uint64_t limit, const struct vt_hash *with)
{
    const struct vt_tx_pay p = {.to = box.people[MERCHANT],
                                .asset = *asset,
                                .amount = vt_amount_u64(amount),
                                .limit = {*with, vt_amount_u64(limit)}};

    return send_record(4, VT_TX_PAY, &p);
}

START_TEST(a_payment_goes_through_the_token_within_its_limit)
{
    begin();
    offer(1, VT_SIDE_SELL, &high, TOKEN, 60, "3");
    offer(2, VT_SIDE_SELL, &high, TOKEN, 60, "3.5");
    offer(3, VT_SIDE_BUY, &low, TOKEN, 100, "7");
    /* 60 * 3 + 40 * 3.5 = 320 tokens need 46 * 7 = 322. */
    ck_assert_uint_eq(pay(100, &high, 45, &low), VT_TX_OVER_LIMIT);
    ck_assert_uint_eq(pay(121, &high, 1000, &low), VT_TX_NO_LIQUIDITY);
    ck_assert_uint_eq(balance(4, &low), FUNDS);
    ck_assert_str_eq(events, "");
    ck_assert_uint_eq(pay(100, &high, 46, &low), VT_TX_DONE);
    ck_assert_uint_eq(result, 46);
    ck_assert_uint_eq(balance(MERCHANT, &high), 100);
    ck_assert_uint_eq(balance(4, &low), FUNDS - 46);
    ck_assert_uint_eq(balance(4, &high), FUNDS);
    ck_assert_uint_eq(balance(4, TOKEN), FUNDS + 2);
    ck_assert_uint_eq(balance(2, TOKEN), FUNDS + 140);
    ck_assert_ptr_nonnull(
        strstr(events, "[\"Trade\",{\"side\":\"buy\",\"price\":"
                       "\"3.5\",\"quantity\":\"40\",\"total\":\"140\""));
    end();
}
END_TEST

START_TEST(a_payment_takes_the_cheaper_route)
{
    begin();
    offer(1, VT_SIDE_SELL, &high, TOKEN, 1000, "2");
    offer(1, VT_SIDE_BUY, &low, TOKEN, 1000, "1");
    offer(2, VT_SIDE_SELL, &high, &low, 10, "1.9");
    offer(2, VT_SIDE_SELL, &high, &low, 1000, "9");
    ck_assert_uint_eq(pay(20, &high, 1000, &low), VT_TX_DONE);
    ck_assert_uint_eq(result, 40);
    ck_assert_uint_eq(pay(10, &high, 1000, &low), VT_TX_DONE);
    ck_assert_uint_eq(result, 19);
    end();
}
END_TEST

START_TEST(a_payer_without_funds_changes_nothing)
{
    const struct vt_tx_pay p = {
        .to = {{1}}, .asset = vt_asset_token, .amount = vt_amount_u64(10)};
    struct vt_tx_pay poor = p;

    begin();
    offer(1, VT_SIDE_BUY, &low, TOKEN, 100, "1");
    poor.limit = (struct vt_pay_limit){low, vt_amount_u64(10)};
    ck_assert_uint_eq(send_record(MERCHANT, VT_TX_PAY, &poor), VT_TX_NO_FUNDS);
    ck_assert_uint_eq(balance(1, &low), FUNDS);
    ck_assert_uint_eq(send_record(4, VT_TX_PAY, &p), VT_TX_BAD_PAIR);
    ck_assert_uint_eq(pay(0, TOKEN, 1, &low), VT_TX_BAD_AMOUNT);
    end();
}
END_TEST

START_TEST(a_payment_of_the_token_burns_as_a_transfer_does)
{
    begin();
    box.rules->burn_rate = 100;
    offer(1, VT_SIDE_BUY, &low, TOKEN, 1000000, "1");
    ck_assert_uint_eq(pay(1000000, TOKEN, 1000000, &low), VT_TX_DONE);
    ck_assert_uint_eq(box.last.burned.lo, 10);
    ck_assert_uint_eq(balance(MERCHANT, TOKEN), 999990);
    end();
}
END_TEST

START_TEST(a_provider_follows_the_rate_and_a_stale_rate_refuses)
{
    struct vt_tx_order p;

    begin();
    p = order_of(VT_SIDE_SELL, &high, TOKEN, 100000, "1");
    p.type = VT_ORDER_PEGGED;
    p.spread = 50;
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_DONE);
    ck_assert_uint_eq(pay(1000, &high, FUNDS, TOKEN), VT_TX_STALE_RATE);
    report(TOKEN, "0.5");
    report(&high, "80");
    ck_assert_uint_eq(pay(1000, &high, FUNDS, TOKEN), VT_TX_DONE);
    ck_assert_uint_eq(result, 160800);
    report(&high, "90");
    ck_assert_uint_eq(pay(1000, &high, FUNDS, TOKEN), VT_TX_DONE);
    ck_assert_uint_eq(result, 180900);
    box.gap_ms = 60000;
    ck_assert_uint_eq(pay(1000, &high, FUNDS, TOKEN), VT_TX_STALE_RATE);
    end();
}
END_TEST

START_TEST(bad_orders_are_refused)
{
    struct vt_tx_order p;

    begin();
    p = order_of(VT_SIDE_BUY, &low, &high, 10, "1");
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_BAD_PAIR);
    p = order_of(VT_SIDE_BUY, &(struct vt_hash){{9}}, TOKEN, 10, "1");
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_NO_ASSET);
    p = order_of(VT_SIDE_BUY, &low, TOKEN, 10, "1.00000001");
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_BAD_PRICE);
    p.price = price_of("2");
    p.quantity.hi = UINT64_MAX;
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_ORDER_SIZE);
    p.quantity = vt_amount_u64(FUNDS);
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_NO_FUNDS);
    p.quantity = vt_amount_u64(10);
    p.expires_ms = now_ms() + 1;
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_ORDER_EXPIRED);
    p.expires_ms = 0;
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_DONE);
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_ORDER_EXISTS);
    ck_assert_uint_eq(send_record(2, VT_TX_ORDER_CANCEL, &p.id),
                      VT_TX_NO_ORDER);
    box.rules->version = 1;
    ck_assert_uint_eq(send_record(2, VT_TX_ORDER, &p), VT_TX_UNKNOWN_KIND);
    end();
}
END_TEST

START_TEST(prices_are_in_whole_units_of_both_assets)
{
    const struct vt_market eth_for_yen = {.base_decimals = 18};
    const struct vt_market yen_for_eth = {.quote_decimals = 18};
    struct vt_amount total;

    ck_assert(vt_market_total(&eth_for_yen, price_of("1.5"), price_of("400001"),
                              VT_ROUND_UP, &total));
    ck_assert(total.hi == 0 && total.lo == 600002);
    ck_assert(vt_market_total(&yen_for_eth, vt_amount_u64(600000),
                              price_of("0.0000025"), VT_ROUND_DOWN, &total));
    ck_assert_int_eq(vt_amount_cmp(total, price_of("1.5")), 0);
}
END_TEST

START_TEST(work_is_bounded_by_gas_and_by_the_number_of_orders)
{
    uint64_t gas;

    begin();
    for (uint32_t i = 0; i < 2 * VT_MATCHES_MAX + 1; i++) {
        offer(1, VT_SIDE_SELL, &high, TOKEN, 1, "1");
        offer(2, VT_SIDE_BUY, &low, TOKEN, 1, "1");
    }
    ck_assert_uint_eq(pay(VT_MATCHES_MAX + 1, &high, FUNDS, &low),
                      VT_TX_NO_LIQUIDITY);
    ck_assert_uint_eq(pay(VT_MATCHES_MAX, &high, FUNDS, &low), VT_TX_DONE);
    gas = box.last.gas_used;
    ck_assert_uint_gt(gas, UINT64_C(2) * VT_MATCHES_MAX * VT_GAS_ORDER_WRITE);
    box.gas_limit = gas - 1000;
    ck_assert_uint_eq(pay(VT_MATCHES_MAX, &high, FUNDS, &low),
                      VT_TX_RUN_NO_GAS);
    ck_assert_uint_eq(box.last.gas_used, box.gas_limit);
    ck_assert_uint_eq(balance(MERCHANT, &high), VT_MATCHES_MAX);
    end();
}
END_TEST

START_TEST(candles_sum_up_trades_and_old_ones_go)
{
    const uint64_t minute_ms = 1020000;
    struct vt_candle c;

    begin();
    offer(1, VT_SIDE_SELL, &high, TOKEN, 10, "3");
    offer(1, VT_SIDE_SELL, &high, TOKEN, 10, "5");
    box.gap_ms = 20000;
    offer(2, VT_SIDE_BUY, &high, TOKEN, 15, "5");
    offer(1, VT_SIDE_SELL, &high, TOKEN, 10, "2");
    offer(2, VT_SIDE_BUY, &high, TOKEN, 1, "2");
    ck_assert_int_eq(vt_candle_get(box.state, 1, 60, ~minute_ms, &c), VT_OK);
    ck_assert(c.open.lo == price_of("3").lo && c.high.lo == price_of("5").lo &&
              c.low.lo == price_of("2").lo && c.close.lo == c.low.lo);
    ck_assert(c.volume.lo == 16 && c.trades == 3);
    box.gap_ms = UINT64_C(60000) * VT_CANDLES_KEPT;
    offer(2, VT_SIDE_BUY, &high, TOKEN, 1, "2");
    ck_assert_int_eq(vt_candle_get(box.state, 1, 60, ~minute_ms, &c),
                     VT_E_NOTFOUND);
    ck_assert_int_eq(vt_candle_get(box.state, 1, 86400, UINT64_MAX, &c), VT_OK);
    ck_assert_uint_eq(c.trades, 4);
    end();
}
END_TEST

START_TEST(a_market_keeps_its_last_trades)
{
    const uint64_t count = VT_TRADES_KEPT + 3;
    struct vt_market market;
    struct vt_trade trade;

    begin();
    offer(1, VT_SIDE_SELL, &high, &low, count * count, "2");
    for (uint64_t n = 1; n <= count; n++) {
        offer(2, VT_SIDE_BUY, &high, &low, n, "3");
    }
    ck_assert_int_eq(vt_market_get(box.state, &high, &low, &market), VT_OK);
    ck_assert_uint_eq(market.trades, count);
    for (uint64_t n = count; n > count - VT_TRADES_KEPT; n--) {
        ck_assert_int_eq(vt_trade_get(box.state, market.number,
                                      (uint32_t)(n % VT_TRADES_KEPT), &trade),
                         VT_OK);
        ck_assert(trade.number == n && trade.quantity.lo == n &&
                  vt_amount_cmp(trade.price, price_of("2")) == 0);
    }
    end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_market_keeps_its_last_trades,
        a_payment_goes_through_the_token_within_its_limit,
        a_payment_takes_the_cheaper_route,
        a_payer_without_funds_changes_nothing,
        a_payment_of_the_token_burns_as_a_transfer_does,
        a_provider_follows_the_rate_and_a_stale_rate_refuses,
        bad_orders_are_refused,
        prices_are_in_whole_units_of_both_assets,
        work_is_bounded_by_gas_and_by_the_number_of_orders,
        candles_sum_up_trades_and_old_ones_go};
    Suite *suite = suite_create("exchange");

    VT_SUITE_ADD(suite, "exchange", tests);
    return vt_suite_run(suite);
}
