/* SPDX-License-Identifier: Apache-2.0
 *
 * check_callers.c - a contract that trades under rule version 3.
 */
#include "modules/bank/bank.h"

#include "modules/contracts/contracts.h"
#include "modules/contracts/tests/harness.h"
#include "modules/exchange/exchange.h"

#define TOKEN_ID "'" ZEROS ZEROS ZEROS ZEROS "'"
#define GAS_ID "'0100000000000000" ZEROS ZEROS ZEROS "'"
#define ZEROS "0000000000000000"

/* Account 0 bids 1.5 of the gas asset for the token, and funds contract A. */
static void begin(void)
{
    struct vt_tx_order bid = {.type = VT_ORDER_LIMIT,
                              .side = VT_SIDE_BUY,
                              .quote = vt_asset_gas,
                              .quantity = vt_amount_u64(1000),
                              .price = vt_amount_u64(1500000000000000000)};

    harness_begin();
    deploy(0);
    h.box.rules->version = 3;
    h.contracts[1] = vt_address_ledger;
    ck_assert_uint_eq(submit(0, VT_TX_ORDER, &bid), VT_TX_DONE);
    ck_assert_uint_eq(submit(0, VT_TX_TRANSFER,
                             &(struct vt_tx_transfer){.to = h.contracts[0],
                                                      .amount = {5000, 0}}),
                      VT_TX_DONE);
}

START_TEST(its_order_keeps_its_limit_after_rounding)
{
    begin();
    ck_assert_uint_eq(run("call [$B,['order',1,'market','sell'," TOKEN_ID
                          "," GAS_ID ",'19','1500000000000000000',0,0]]"),
                      VT_TX_DONE);
    EXPECT_ANSWERS("'18'\n");
    harness_end();
}
END_TEST

START_TEST(its_payment_costs_the_caller_only_gas)
{
    begin();
    h.box.rules->fees.transfer = 70;
    h.box.rules->gas_price = 1;
    h.box.fee = h.box.gas_limit = 2000000;
    ck_assert_uint_eq(
        run("call [$B,['pay',$1," GAS_ID ",'30'," TOKEN_ID ",'20','']]"),
        VT_TX_DONE);
    EXPECT_ANSWERS("'20'\n");
    ck_assert_uint_eq(h.box.last.fee.lo, h.box.last.gas_used);
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {its_order_keeps_its_limit_after_rounding,
                                  its_payment_costs_the_caller_only_gas};
    Suite *suite = suite_create("contracts on the exchange");

    VT_SUITE_ADD(suite, "rules", tests);
    return vt_suite_run(suite);
}
