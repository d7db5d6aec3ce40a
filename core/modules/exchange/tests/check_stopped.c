/* SPDX-License-Identifier: Apache-2.0
 *
 * check_stopped.c - the orders of paused and retired contracts. Account 0 owns
 * the contract, and accounts 0 to 2 govern.
 */
#include "modules/contracts/tests/harness.h"

#include "modules/certificates/schema.h"
#include "modules/exchange/exchange.h"

#define DONE(code) ck_assert_uint_eq(code, VT_TX_DONE)
#define TILL (&h.contracts[0])
#define BUYER 3u
#define LOT UINT64_C(1000000)

static uint64_t tokens(const struct vt_address *owner)
{
    struct vt_amount amount;

    ck_assert_int_eq(
        vt_balance_get(h.box.state, owner, &vt_asset_token, &amount), VT_OK);
    return amount.lo;
}

static void manage(uint32_t who, enum vt_manage_act act, int as_governor)
{
    DONE(submit(who, VT_TX_MANAGE,
                &(struct vt_tx_manage){.act = act,
                                       .contract = *TILL,
                                       .as_governor = as_governor != 0}));
}

/* The contract offers all that it has, one lot in each order, at the price 1.
 */
static void begin(uint32_t version, uint32_t orders)
{
    char ledger[91];

    harness_begin();
    h.box.rules->version = version;
    h.box.rules->burn_rate = 0;
    deploy(0);
    DONE(submit(
        0, VT_TX_TRANSFER,
        &(struct vt_tx_transfer){.to = *TILL, .amount = {orders * LOT, 0}}));
    DONE(submit(0, VT_TX_TRANSFER,
                &(struct vt_tx_transfer){.to = h.box.people[BUYER],
                                         .asset = vt_asset_gas,
                                         .amount = {2 * LOT, 0}}));
    (void)vt_address_format("vt", &vt_address_ledger, ledger);
    for (uint32_t id = 0; id < orders; id++) {
        char script[256];

        (void)snprintf(script, sizeof script,
                       "call ['%s',['order',%u,'limit','sell','BVC','BVG','%u',"
                       "'1000000000000000000',0,0]]",
                       ledger, id, (unsigned)LOT);
        DONE(run(script));
    }
    ck_assert_uint_eq(tokens(TILL), 0);
}

/* Returns what the buyer has after trying to buy a lot. */
static uint64_t buy(void)
{
    (void)submit(
        BUYER, VT_TX_ORDER,
        &(struct vt_tx_order){.type = VT_ORDER_MARKET,
                              .side = VT_SIDE_BUY,
                              .base = vt_asset_token,
                              .quote = vt_asset_gas,
                              .quantity = {LOT, 0},
                              .price = vt_power_of_ten(VT_PRICE_DECIMALS)});
    return tokens(&h.box.people[BUYER]);
}

START_TEST(a_pause_cancels_the_orders)
{
    begin(3, 3);
    manage(1, VT_MANAGE_PAUSE, 1); /* One governor is too few. */
    ck_assert_uint_eq(buy(), LOT);
    manage(2, VT_MANAGE_PAUSE, 1);
    ck_assert_uint_eq(tokens(TILL), 2 * LOT);
    ck_assert_uint_eq(buy(), LOT);
    harness_end();
}
END_TEST

START_TEST(many_orders_are_cancelled_in_bounded_steps)
{
    const uint32_t first = VT_CANCELS_AT_ONCE + VT_CANCELS_PER_BLOCK;
    struct vt_address owner;

    begin(3, first + 5);
    manage(0, VT_MANAGE_PAUSE, 0);
    ck_assert_uint_eq(tokens(TILL), first * LOT);
    ck_assert_int_eq(vt_stopped_owner_get(h.box.state, TILL, &owner), VT_OK);
    h.box.recovery = vt_view_str("such a block has no postings");
    idle();
    ck_assert_uint_eq(tokens(TILL), first * LOT);
    ck_assert_uint_eq(buy(), 0);
    ck_assert_uint_eq(tokens(TILL), (first + 5) * LOT);
    ck_assert_int_eq(vt_stopped_owner_get(h.box.state, TILL, &owner),
                     VT_E_NOTFOUND);
    harness_end();
}
END_TEST

START_TEST(a_contract_frozen_under_version_2_trades_until_the_upgrade)
{
    begin(2, 2);
    manage(1, VT_MANAGE_PAUSE, 1);
    manage(2, VT_MANAGE_PAUSE, 1);
    ck_assert_uint_eq(buy(), LOT);
    h.box.rules->version = 3;
    ck_assert_uint_eq(buy(), LOT);
    harness_end();
}
END_TEST

START_TEST(retiring_gives_the_owner_what_the_orders_held)
{
    uint64_t before;

    begin(3, 2);
    before = tokens(&h.box.people[0]);
    manage(0, VT_MANAGE_RETIRE, 0);
    ck_assert_uint_eq(tokens(&h.box.people[0]), before + 2 * LOT);
    harness_end();
}
END_TEST

START_TEST(retiring_again_releases_the_orders_of_version_2)
{
    uint64_t before;

    begin(2, 2);
    before = tokens(&h.box.people[0]);
    manage(0, VT_MANAGE_RETIRE, 0);
    manage(0, VT_MANAGE_RETIRE, 0);
    ck_assert_uint_eq(tokens(&h.box.people[0]), before);
    h.box.rules->version = 3;
    manage(0, VT_MANAGE_RETIRE, 0);
    ck_assert_uint_eq(tokens(&h.box.people[0]), before + 2 * LOT);
    harness_end();
}
END_TEST

/* Version 2 leaves them in the book. */
START_TEST(the_orders_of_a_paused_contract_hide_no_others)
{
    begin(2, VT_MATCHES_MAX + 8);
    manage(0, VT_MANAGE_PAUSE, 0);
    DONE(submit(
        0, VT_TX_ORDER,
        &(struct vt_tx_order){.type = VT_ORDER_LIMIT,
                              .side = VT_SIDE_SELL,
                              .quote = vt_asset_gas,
                              .quantity = {LOT, 0},
                              .price = vt_power_of_ten(VT_PRICE_DECIMALS)}));
    h.box.rules->version = 3;
    ck_assert_uint_eq(buy(), LOT);
    /* The end of that block has cancelled those that the buyer left. */
    ck_assert_uint_eq(tokens(TILL), (VT_MATCHES_MAX + 8) * LOT);
    harness_end();
}
END_TEST

START_TEST(a_converting_payment_needs_a_recipient_that_can_spend)
{
    struct vt_tx_pay p = {.to = vt_address_ledger,
                          .asset = vt_asset_token,
                          .amount = {LOT, 0},
                          .limit = {vt_asset_gas, {LOT, 0}}};

    begin(3, 1);
    ck_assert_uint_eq(submit(BUYER, VT_TX_PAY, &p), VT_TX_DEAD_RECIPIENT);
    p.to = h.box.people[4];
    DONE(submit(BUYER, VT_TX_PAY, &p));
    harness_end();
}
END_TEST

static void sell(uint32_t who, uint64_t id)
{
    DONE(submit(
        who, VT_TX_ORDER,
        &(struct vt_tx_order){.id = id,
                              .type = VT_ORDER_LIMIT,
                              .side = VT_SIDE_SELL,
                              .base = vt_asset_token,
                              .quote = vt_asset_gas,
                              .quantity = {LOT, 0},
                              .price = vt_power_of_ten(VT_PRICE_DECIMALS)}));
}

/* The contract's one order still trades. The buyer becomes a registrar. */
START_TEST(the_orders_of_an_account_without_permission_do_not_trade)
{
    const struct vt_address *seller = &h.box.people[5];

    begin(3, 1);
    DONE(submit(0, VT_TX_TRANSFER,
                &(struct vt_tx_transfer){.to = *seller, .amount = {LOT, 0}}));
    sell(5, 1);
    h.box.rules->permissions = (struct permission_rules){
        .transact = "customer", .restricted = VT_MAY_TRANSACT};
    for (uint32_t who = 0; who < 2; who++) {
        DONE(submit(who, VT_TX_REGISTRARS,
                    &(struct vt_tx_registrars){
                        1, vt_view_of(h.box.people[BUYER].b, VT_ADDRESS_LEN)}));
    }
    ck_assert_uint_eq(buy(), LOT);
    ck_assert_uint_eq(buy(), LOT);
    ck_assert_uint_eq(tokens(seller), LOT);
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_pause_cancels_the_orders,
        many_orders_are_cancelled_in_bounded_steps,
        a_contract_frozen_under_version_2_trades_until_the_upgrade,
        retiring_gives_the_owner_what_the_orders_held,
        retiring_again_releases_the_orders_of_version_2,
        the_orders_of_a_paused_contract_hide_no_others,
        the_orders_of_an_account_without_permission_do_not_trade,
        a_converting_payment_needs_a_recipient_that_can_spend};
    Suite *suite = suite_create("orders of stopped contracts");

    VT_SUITE_ADD(suite, "stopped", tests);
    return vt_suite_run(suite);
}
