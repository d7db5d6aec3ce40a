/* SPDX-License-Identifier: Apache-2.0
 *
 * check_invoices.c - an invoice is paid at most once, in full and in time.
 */
#include "base/bytes.h"
#include "ledger/rules.h"
#include "ledger/timer.h"
#include "modules/exchange/tests/harness.h"
#include "modules/invoices/schema.h"
#include "unit/suite.h"

#define MERCHANT 5u
#define PAYER 4u
#define AMOUNT 100u
#define LIFE_MS 1000u

static struct vt_tx_invoice_create terms_of(const char *reference)
{
    return (struct vt_tx_invoice_create){.reference = vt_view_str(reference),
                                         .asset = high,
                                         .amount = vt_amount_u64(AMOUNT),
                                         .expires_ms = now_ms() + LIFE_MS};
}

static uint32_t create(uint32_t who, const char *reference)
{
    const struct vt_tx_invoice_create p = terms_of(reference);

    return send_record(who, VT_TX_INVOICE_CREATE, &p);
}

static uint32_t cancel(uint32_t who, const char *reference)
{
    const struct vt_view p = vt_view_str(reference);

    return send_record(who, VT_TX_INVOICE_CANCEL, &p);
}

static struct vt_tx_invoice_pay payment_of(const char *reference,
                                           uint64_t limit,
                                           const struct vt_hash *with)
{
    return (struct vt_tx_invoice_pay){.to = box.people[MERCHANT],
                                      .reference = vt_view_str(reference),
                                      .asset = high,
                                      .amount = vt_amount_u64(AMOUNT),
                                      .limit = {*with, vt_amount_u64(limit)}};
}

static uint32_t pay(uint32_t who, const char *reference, uint64_t limit,
                    const struct vt_hash *with)
{
    const struct vt_tx_invoice_pay p = payment_of(reference, limit, with);

    return send_record(who, VT_TX_INVOICE_PAY, &p);
}

/* It also checks that the merchant's list agrees with the look-up. */
static struct vt_invoice look_up(const char *reference)
{
    const struct vt_address *merchant = &box.people[MERCHANT];
    struct vt_invoice invoice;
    struct vt_invoice listed;

    ck_assert_int_eq(
        vt_invoice_get(box.state, merchant, vt_view_str(reference), &invoice),
        VT_OK);
    ck_assert_int_eq(vt_own_invoice_get(box.state, merchant,
                                        ~invoice.created_ms,
                                        vt_view_str(reference), &listed),
                     VT_OK);
    ck_assert_int_eq(listed.state, invoice.state);
    return invoice;
}

START_TEST(an_invoice_is_paid_once)
{
    struct vt_invoice paid;

    begin();
    ck_assert_uint_eq(pay(PAYER, "a", AMOUNT, &high), VT_TX_NO_INVOICE);
    ck_assert_uint_eq(create(MERCHANT, "a"), VT_TX_DONE);
    ck_assert_uint_eq(pay(PAYER, "a", AMOUNT - 1, &high), VT_TX_OVER_LIMIT);
    ck_assert_uint_eq(pay(0, "a", AMOUNT, &high), VT_TX_NO_FUNDS);
    ck_assert_int_eq(look_up("a").state, VT_INVOICE_OPEN);
    ck_assert_uint_eq(pay(PAYER, "a", AMOUNT + 50, &high), VT_TX_DONE);
    ck_assert_uint_eq(result, AMOUNT);
    paid = look_up("a");
    ck_assert_int_eq(paid.state, VT_INVOICE_PAID);
    ck_assert(vt_address_eq(&paid.payer, &box.people[PAYER]));
    ck_assert_uint_eq(paid.ended_ms, now_ms());
    ck_assert_int_eq(vt_timers_next(box.state), 0);
    ck_assert_uint_eq(pay(3, "a", AMOUNT, &high), VT_TX_INVOICE_PAID);
    ck_assert_uint_eq(cancel(MERCHANT, "a"), VT_TX_INVOICE_PAID);
    ck_assert_uint_eq(create(MERCHANT, "a"), VT_TX_INVOICE_EXISTS);
    ck_assert_uint_eq(balance(MERCHANT, &high), AMOUNT);
    ck_assert_uint_eq(balance(PAYER, &high), FUNDS - AMOUNT);
    end();
}
END_TEST

START_TEST(another_asset_is_converted_within_the_limit)
{
    struct vt_tx_order offer = {.type = VT_ORDER_LIMIT,
                                .side = VT_SIDE_SELL,
                                .quantity = vt_amount_u64(500)};

    begin();
    offer.base = high;
    offer.quote = low;
    offer.price = price_of("3");
    ck_assert_uint_eq(create(MERCHANT, "a"), VT_TX_DONE);
    ck_assert_uint_eq(pay(PAYER, "a", 300, &low), VT_TX_NO_LIQUIDITY);
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &offer), VT_TX_DONE);
    ck_assert_uint_eq(pay(PAYER, "a", 299, &low), VT_TX_OVER_LIMIT);
    ck_assert_uint_eq(pay(PAYER, "a", 310, &low), VT_TX_DONE);
    ck_assert_uint_eq(result, 300);
    ck_assert_uint_eq(pay(PAYER, "a", 310, &low), VT_TX_INVOICE_PAID);
    ck_assert_uint_eq(balance(MERCHANT, &high), AMOUNT);
    ck_assert_uint_eq(balance(PAYER, &low), FUNDS - 300);
    end();
}
END_TEST

START_TEST(other_terms_are_refused)
{
    struct vt_tx_invoice_create terms;
    struct vt_tx_invoice_pay payment;

    begin();
    terms = terms_of("a");
    terms.amount = vt_amount_u64(0);
    ck_assert_uint_eq(send_record(MERCHANT, VT_TX_INVOICE_CREATE, &terms),
                      VT_TX_BAD_AMOUNT);
    terms = terms_of("a");
    terms.asset.b[0] ^= 1;
    ck_assert_uint_eq(send_record(MERCHANT, VT_TX_INVOICE_CREATE, &terms),
                      VT_TX_NO_ASSET);
    terms = terms_of("a");
    terms.expires_ms = now_ms() + 1;
    ck_assert_uint_eq(send_record(MERCHANT, VT_TX_INVOICE_CREATE, &terms),
                      VT_TX_INVOICE_EXPIRED);
    ck_assert_uint_eq(create(MERCHANT, "a"), VT_TX_DONE);
    payment = payment_of("a", AMOUNT, &high);
    payment.amount = vt_amount_u64(AMOUNT - 1);
    ck_assert_uint_eq(send_record(PAYER, VT_TX_INVOICE_PAY, &payment),
                      VT_TX_INVOICE_DIFFERS);
    payment = payment_of("a", AMOUNT, &low);
    payment.asset = low;
    ck_assert_uint_eq(send_record(PAYER, VT_TX_INVOICE_PAY, &payment),
                      VT_TX_INVOICE_DIFFERS);
    end();
}
END_TEST

START_TEST(only_its_merchant_cancels_an_invoice)
{
    begin();
    ck_assert_uint_eq(create(MERCHANT, "a"), VT_TX_DONE);
    ck_assert_uint_eq(cancel(1, "a"), VT_TX_NO_INVOICE);
    ck_assert_uint_eq(create(1, "a"), VT_TX_DONE);
    ck_assert_uint_eq(cancel(1, "a"), VT_TX_DONE);
    ck_assert_int_eq(look_up("a").state, VT_INVOICE_OPEN);
    ck_assert_uint_eq(cancel(MERCHANT, "a"), VT_TX_DONE);
    ck_assert_int_eq(look_up("a").state, VT_INVOICE_CANCELLED);
    ck_assert_uint_eq(pay(PAYER, "a", AMOUNT, &high), VT_TX_INVOICE_CANCELLED);
    ck_assert_uint_eq(create(MERCHANT, "a"), VT_TX_INVOICE_EXISTS);
    end();
}
END_TEST

/* _i is 0 for a payment in the last millisecond, and 1 for one at the expiry,
 * which comes before the timer of the same block. */
START_TEST(an_invoice_expires_at_its_time)
{
    begin();
    ck_assert_uint_eq(create(MERCHANT, "a"), VT_TX_DONE);
    box.gap_ms = look_up("a").expires_ms - now_ms() - 2 + (uint64_t)_i;
    ck_assert_uint_eq(pay(PAYER, "a", AMOUNT, &high),
                      _i == 0 ? VT_TX_DONE : VT_TX_INVOICE_EXPIRED);
    ck_assert_uint_eq(pay(PAYER, "a", AMOUNT, &high),
                      _i == 0 ? VT_TX_INVOICE_PAID : VT_TX_INVOICE_EXPIRED);
    ck_assert_int_eq(look_up("a").state,
                     _i == 0 ? VT_INVOICE_PAID : VT_INVOICE_EXPIRED);
    end();
}
END_TEST

static void expect_costs(uint16_t kind, const void *payload, uint64_t charge)
{
    box.fee = charge - 1;
    if (charge > 0) {
        ck_assert_uint_eq(send_record(PAYER, kind, payload), VT_TX_FEE_TOO_LOW);
    }
    box.fee = charge;
    ck_assert_uint_eq(send_record(PAYER, kind, payload), VT_TX_DONE);
    ck_assert_uint_eq(box.last.fee.lo, charge);
    ck_assert_uint_eq(box.last.burned.lo, 10);
}

/* Under rule version 2, only the transfer is charged. */
START_TEST(every_way_of_paying_has_the_same_charge_and_burn)
{
    const uint64_t charge = _i == 3 ? 70 : 0;
    const struct vt_amount amount = vt_amount_u64(1000000);
    struct vt_tx_order bid = {.type = VT_ORDER_LIMIT,
                              .side = VT_SIDE_BUY,
                              .quantity = vt_amount_u64(FUNDS)};
    struct vt_tx_invoice_create invoice;
    struct vt_tx_transfer transfer = {.asset = vt_asset_gas};
    struct vt_tx_pay payment = {.amount = amount};

    begin();
    box.rules->version = (uint32_t)_i;
    bid.base = low;
    bid.price = price_of("1");
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &bid), VT_TX_DONE);
    transfer.to = box.people[PAYER];
    transfer.amount = vt_amount_u64(1000);
    box.gap_ms = 60000; /* The proposer earns the gas asset over time. */
    report(&low, "1");
    ck_assert_uint_eq(send_record(0, VT_TX_TRANSFER, &transfer), VT_TX_DONE);
    box.rules->burn_rate = 100;
    box.rules->fees.transfer = 70;

    transfer =
        (struct vt_tx_transfer){.to = box.people[MERCHANT], .amount = amount};
    expect_costs(VT_TX_TRANSFER, &transfer, 70);
    payment.to = box.people[MERCHANT];
    payment.limit = (struct vt_pay_limit){low, amount};
    expect_costs(VT_TX_PAY, &payment, charge);
    for (int converts = 0; converts <= 1; converts++) {
        invoice = terms_of(converts ? "a" : "b");
        invoice.asset = vt_asset_token;
        invoice.amount = amount;
        box.fee = 0;
        ck_assert_uint_eq(send_record(MERCHANT, VT_TX_INVOICE_CREATE, &invoice),
                          VT_TX_DONE);
        expect_costs(VT_TX_INVOICE_PAY,
                     &(struct vt_tx_invoice_pay){
                         .to = box.people[MERCHANT],
                         .reference = invoice.reference,
                         .amount = amount,
                         .limit = {converts ? low : vt_asset_token, amount}},
                     charge);
    }
    /* A conversion pays nobody. */
    payment.to = box.people[PAYER];
    ck_assert_uint_eq(send_record(PAYER, VT_TX_PAY, &payment), VT_TX_DONE);
    ck_assert_uint_eq(box.last.fee.lo, 0);
    end();
}
END_TEST

int main(void)
{
    const TTest *tests[] = {
        an_invoice_is_paid_once, another_asset_is_converted_within_the_limit,
        other_terms_are_refused, only_its_merchant_cancels_an_invoice};
    Suite *suite = suite_create("invoices");
    TCase *loops = tcase_create("cases");

    VT_SUITE_ADD(suite, "invoices", tests);
    tcase_add_loop_test(loops, an_invoice_expires_at_its_time, 0, 2);
    tcase_add_loop_test(loops, every_way_of_paying_has_the_same_charge_and_burn,
                        2, 4);
    suite_add_tcase(suite, loops);
    return vt_suite_run(suite);
}
