/* SPDX-License-Identifier: Apache-2.0
 *
 * check_rates.c - the arithmetic of prices, the median and its limits, and the
 * feeder's reading of JSON.
 */
#include <vt/signature.h>

#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "ledger/module.h"
#include "modules/rates/cli/feed.h"
#include "modules/rates/rates.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#include <stdio.h>
#include <stdlib.h>

static struct vt_ledger_box box;

static struct vt_amount price_of(const char *text)
{
    struct vt_amount price;

    ck_assert_int_eq(vt_amount_parse(text, VT_PRICE_DECIMALS, &price, NULL),
                     VT_OK);
    return price;
}

static const char *text_of(struct vt_amount price)
{
    static char text[64];

    vt_amount_format(price, VT_PRICE_DECIMALS, text);
    return text;
}

static struct vt_amount random_amount(struct vt_rng *rng)
{
    const uint64_t shift = vt_rng_below(rng, 128);
    const uint64_t bits = vt_rng_u64(rng);

    return shift < 64 ? (struct vt_amount){bits, vt_rng_u64(rng) >> shift}
                      : vt_amount_u64(bits >> (shift - 64));
}

START_TEST(scaling_agrees_with_the_narrower_function_and_with_its_inverse)
{
    const struct vt_amount most = {UINT64_MAX, UINT64_MAX};
    struct vt_amount out;
    struct vt_rng rng;

    vt_rng_init(&rng, 1);
    for (int i = 0; i < 20000; i++) {
        const struct vt_amount a = random_amount(&rng);
        const struct vt_amount b = random_amount(&rng);
        const struct vt_amount c = random_amount(&rng);
        struct vt_amount expected = {0, 0};
        int is_good = 1;

        if (c.lo != 0 && vt_amount_mul_div(a, b.lo, c.lo, &expected)) {
            is_good =
                vt_amount_scale(a, vt_amount_u64(b.lo), vt_amount_u64(c.lo),
                                VT_ROUND_DOWN, &out) &&
                vt_amount_cmp(out, expected) == 0;
        }
        /* With b >= c, rounding up and then down again restores a. */
        if (vt_amount_cmp(b, c) >= 0 &&
            vt_amount_scale(a, b, c, VT_ROUND_UP, &out)) {
            is_good &= vt_amount_scale(out, c, b, VT_ROUND_DOWN, &out) &&
                       vt_amount_cmp(out, a) == 0;
        }
        if (!is_good) {
            ck_abort_msg("case %d is wrong", i);
        }
    }
    ck_assert(vt_amount_scale(most, most, most, VT_ROUND_UP, &out));
    ck_assert_int_eq(vt_amount_cmp(out, most), 0);
    ck_assert(!vt_amount_scale(most, vt_amount_u64(3), vt_amount_u64(2),
                               VT_ROUND_DOWN, &out));
    ck_assert(!vt_amount_scale(vt_amount_u64(0), most, vt_amount_u64(0),
                               VT_ROUND_DOWN, &out));
}
END_TEST

START_TEST(a_price_has_eight_digits)
{
    const struct vt_amount one = vt_amount_u64(1);
    const struct vt_amount three = vt_amount_u64(3);

    ck_assert_str_eq(
        text_of(vt_price_scale(price_of("100"), one, three, VT_ROUND_DOWN)),
        "33.333333");
    ck_assert_str_eq(
        text_of(vt_price_scale(price_of("100"), one, three, VT_ROUND_UP)),
        "33.333334");
    ck_assert(vt_price_is_good(price_of("340282360000000000000")));
    ck_assert(vt_price_is_good(one));
    ck_assert(!vt_price_is_good(price_of("123456789")));
    ck_assert(!vt_price_is_good(price_of("0")));
}
END_TEST

static int compare_addresses(const void *a, const void *b)
{
    return memcmp(a, b, VT_ADDRESS_LEN);
}

/* Both governors name the people from 0 to count - 1. */
static void name_feeders(uint32_t count)
{
    struct vt_address list[VT_BOX_PEOPLE];
    const struct vt_tx_feeders p = {.count = count,
                                    .list =
                                        vt_view_of(list, count * sizeof *list),
                                    .age_max_ms = 10000,
                                    .jump_max = 1000,
                                    .pause_ms = 5000};

    memcpy(list, box.people, sizeof list);
    qsort(list, count, sizeof *list, compare_addresses);
    ck_assert_uint_eq(vt_box_send(&box, 5, VT_TX_FEEDERS, &p, NULL),
                      VT_TX_NOT_GOVERNOR);
    ck_assert_uint_eq(vt_box_send(&box, 0, VT_TX_FEEDERS, &p, NULL),
                      VT_TX_DONE);
    ck_assert_uint_eq(vt_box_send(&box, 1, VT_TX_FEEDERS, &p, NULL),
                      VT_TX_DONE);
}

/* Reports the token's price, and 1 for the gas asset. */
static uint32_t report(uint32_t who, const char *price, int64_t offset_ms)
{
    const struct vt_asset_price items[] = {{vt_asset_token, price_of(price)},
                                           {vt_asset_gas, price_of("1")}};
    struct vt_buf list = VT_BUF_INIT(256);
    struct vt_tx_report p = {.time_ms = 1000001 + box.height + box.gap_ms +
                                        (uint64_t)offset_ms,
                             .count = 2};
    uint32_t code;

    (void)vt_asset_price_encode(&items[0], &list);
    (void)vt_asset_price_encode(&items[1], &list);
    p.prices = vt_buf_view(&list);
    code = vt_box_send(&box, who, VT_TX_REPORT, &p, NULL);
    vt_buf_fini(&list);
    return code;
}

START_TEST(a_feeder_is_named_by_its_ethereum_form)
{
    struct vt_address alias;
    const struct vt_tx_feeders p = {.count = 1,
                                    .list = vt_view_of(&alias, sizeof alias),
                                    .age_max_ms = 60000,
                                    .jump_max = 1};

    vt_box_begin(&box, "governors", 2);
    alias = box.people[3];
    alias.b[0] = VT_SCHEME_SECP256K1;
    box.rules->version = VT_RULES_ADDRESSES;
    vt_rules_read_schemes(box.rules, "schnorr, secp256k1");
    for (uint32_t governor = 0; governor < 2; governor++) {
        ck_assert_uint_eq(vt_box_send(&box, governor, VT_TX_FEEDERS, &p, NULL),
                          VT_TX_DONE);
    }
    ck_assert_uint_eq(report(4, "2", 0), VT_TX_NOT_FEEDER);
    ck_assert_uint_eq(report(3, "2", 0), VT_TX_DONE);
    vt_box_end(&box);
}
END_TEST

static const char *rate_after(uint64_t ms)
{
    static const uint8_t seed[16];
    struct vt_ledger_store store;
    struct vt_amount rate;

    vt_store_init(&store, box.state, seed);
    rate = vt_rate_between(&store, &vt_asset_token, &vt_asset_gas,
                           (int64_t)(1000000 + box.height + ms));
    vt_store_fini(&store);
    return text_of(rate);
}

static void begin(void)
{
    vt_box_begin(&box, "governors", 2);
    box.rules->version = 2;
    name_feeders(4);
}

START_TEST(one_lying_feeder_cannot_move_the_rate_beyond_the_others)
{
    begin();
    ck_assert_uint_eq(report(4, "1", 0), VT_TX_NOT_FEEDER);
    ck_assert_uint_eq(report(0, "1.00000001", 0), VT_TX_BAD_PRICE);
    ck_assert_uint_eq(report(0, "0.001", 0), VT_TX_DONE);
    ck_assert_uint_eq(report(0, "0.001", 0), VT_TX_DONE);
    ck_assert_uint_eq(report(1, "100", 0), VT_TX_DONE);
    ck_assert_str_eq(rate_after(0), "0");
    ck_assert_uint_eq(report(2, "102", 0), VT_TX_DONE);
    ck_assert_str_eq(rate_after(0), "100");
    ck_assert_uint_eq(report(3, "101", 0), VT_TX_DONE);
    ck_assert_uint_eq(report(0, "9000000", 0), VT_TX_DONE);
    ck_assert_str_eq(rate_after(0), "101");
    vt_box_end(&box);
}
END_TEST

START_TEST(a_rate_is_stale_once_too_few_reports_are_fresh)
{
    begin();
    ck_assert_uint_eq(report(0, "5", -10000), VT_TX_REPORT_TIME);
    ck_assert_uint_eq(report(0, "5", 10000), VT_TX_REPORT_TIME);
    ck_assert_uint_eq(report(0, "5", 9000), VT_TX_DONE);
    ck_assert_uint_eq(report(1, "5", 0), VT_TX_DONE);
    ck_assert_uint_eq(report(2, "5", 0), VT_TX_DONE);
    ck_assert_str_eq(rate_after(9997), "5");
    ck_assert_str_eq(rate_after(9998), "0");
    box.gap_ms = 10000;
    ck_assert_uint_eq(report(3, "5", 0), VT_TX_DONE);
    ck_assert_str_eq(rate_after(0), "0");
    vt_box_end(&box);
}
END_TEST

START_TEST(a_jump_pauses_the_rate_and_a_removed_feeder_does_not_count)
{
    begin();
    ck_assert_uint_eq(report(3, "1", 0), VT_TX_DONE);
    name_feeders(1);
    ck_assert_uint_eq(report(0, "100", 0), VT_TX_DONE);
    ck_assert_uint_eq(report(0, "110", 0), VT_TX_DONE);
    ck_assert_str_eq(rate_after(0), "110");
    ck_assert_uint_eq(report(0, "98", 0), VT_TX_DONE);
    ck_assert_str_eq(rate_after(4999), "0");
    ck_assert_str_eq(rate_after(5000), "98");
    vt_box_end(&box);
}
END_TEST

static const char *feed(const char *value)
{
    static struct vt_err err;
    struct vt_amount price;
    char document[128];

    err = (struct vt_err)VT_ERR_INIT;
    (void)snprintf(document, sizeof document,
                   "\xef\xbb\xbf{\"a\": [{\"usd\": %s}]}", value);
    return vt_feed_parse(vt_view_str(document), "a[0].usd", &price, &err) ==
                   VT_OK
               ? text_of(price)
               : err.text;
}

START_TEST(a_feeder_reads_numbers_and_strings)
{
    static const char *const bad[] = {
        "null",    "0",    "-3",   "\"0x10\"", "\"1,250\"",
        "\"nan\"", "\"\"", "1e21", "[1]",      "true"};
    struct vt_rng rng;

    ck_assert_str_eq(feed("84.1"), "84.1");
    ck_assert_str_eq(feed("\"104523.12750000\""), "104523.13");
    ck_assert_str_eq(feed("1.5e-7"), "0.00000015");
    ck_assert_str_eq(feed("99999999.7"), "100000000");
    ck_assert_str_eq(feed("1e-11"), "0.00000000001");
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        ck_assert_ptr_nonnull(strstr(feed(bad[i]), "'a[0].usd' is "));
    }
    vt_rng_init(&rng, 2);
    for (int i = 0; i < 2000; i++) {
        const uint32_t exponent = 7 + (uint32_t)vt_rng_below(&rng, 24);
        struct vt_amount price;
        char text[80];

        ck_assert(vt_amount_mul_u64(vt_power_of_ten(exponent),
                                    1 + vt_rng_below(&rng, 99999999), &price));
        (void)snprintf(text, sizeof text, "\"%s\"", text_of(price));
        ck_assert_int_eq(vt_amount_cmp(price_of(feed(text)), price), 0);
    }
}
END_TEST

START_TEST(a_path_names_any_key_in_brackets)
{
    static const char document[] = "{\"LTC.USD\": {\"a\": [7], \"b]\": 8, "
                                   "\"0\": 9}, \"LTC\": {\"USD\": 5}}";
    static const char *const cases[][2] = {
        {"LTC.USD", "5"},           {"[LTC.USD].a[0]", "7"},
        {"['LTC.USD'][a][0]", "7"}, {"[\"LTC.USD\"][\"b]\"]", "8"},
        {"[LTC.USD][0]", "9"},      {"[LTC.USD", NULL},
        {"[\"LTC.USD]", NULL},      {"[", NULL}};

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct vt_amount price;
        const vt_status status =
            vt_feed_parse(vt_view_str(document), cases[i][0], &price, NULL);

        ck_assert_pstr_eq(status == VT_OK ? text_of(price) : NULL, cases[i][1]);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_path_names_any_key_in_brackets,
        scaling_agrees_with_the_narrower_function_and_with_its_inverse,
        a_price_has_eight_digits,
        a_feeder_is_named_by_its_ethereum_form,
        one_lying_feeder_cannot_move_the_rate_beyond_the_others,
        a_rate_is_stale_once_too_few_reports_are_fresh,
        a_jump_pauses_the_rate_and_a_removed_feeder_does_not_count,
        a_feeder_reads_numbers_and_strings};
    Suite *suite = suite_create("rates");

    VT_SUITE_ADD(suite, "rates", tests);
    return vt_suite_run(suite);
}
