/* SPDX-License-Identifier: Apache-2.0
 *
 * check_retention.c - the option `retain`, and the sums of opening balances.
 */
#include "../decimal.h"
#include "../retention.h"
#include "unit/suite.h"

#include <inttypes.h>
#include <stdio.h>

#define LARGEST "340282366920938463463.374607431768211455"

static void expect_sum(const struct sql_decimal *sum, int sign,
                       const char *expected)
{
    char text[SQL_DECIMAL_SIZE];

    ck_assert_int_eq(sql_decimal_format(sum, 1, text), sign);
    ck_assert_str_eq(text, expected);
}

START_TEST(sums_keep_every_digit)
{
    struct sql_decimal sum = {{0}};

    expect_sum(&sum, 0, "0");
    ck_assert(sql_decimal_add(&sum, LARGEST, -1));
    expect_sum(&sum, -1, LARGEST);
    sql_decimal_merge(&sum, &sum);
    expect_sum(&sum, -1, "680564733841876926926.74921486353642291");
    ck_assert(sql_decimal_add(&sum, LARGEST, 1));
    ck_assert(sql_decimal_add(&sum, LARGEST, 1));
    ck_assert(sql_decimal_add(&sum, "000.00000000000000000001", 1));
    expect_sum(&sum, 1, "0.00000000000000000001");
}
END_TEST

START_TEST(random_sums_equal_those_of_integers)
{
    struct sql_decimal sum = {{0}};
    uint64_t seed = 7;
    int64_t expected = 0;

    for (int i = 0; i < 2000; i++) {
        char text[SQL_DECIMAL_SIZE];
        char wanted[SQL_DECIMAL_SIZE];
        int64_t term;
        int sign;

        seed = seed * 6364136223846793005U + 1442695040888963407U;
        term = (int64_t)(seed >> (24 + i % 40));
        sign = (seed >> 20) % 2 == 0 ? 1 : -1;
        expected += sign * term;
        (void)snprintf(text, sizeof text, "%" PRId64, term);
        ck_assert(sql_decimal_add(&sum, text, sign));
        (void)snprintf(wanted, sizeof wanted, "%039" PRId64,
                       expected < 0 ? -expected : expected);
        ck_assert_int_eq(sql_decimal_format(&sum, 39, text),
                         (expected > 0) - (expected < 0));
        ck_assert_str_eq(text, wanted);
    }
}
END_TEST

START_TEST(other_text_is_no_amount)
{
    static const char *const texts[] = {
        NULL,
        "",
        "-1",
        ".5",
        "1e3",
        "1.2.3",
        "0.000000000000000000001",
        "1000000000000000000000000000000000000000"};
    struct sql_decimal sum = {{0}};

    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        ck_assert(!sql_decimal_add(&sum, texts[i], 1));
    }
    expect_sum(&sum, 0, "0");
}
END_TEST

START_TEST(a_retention_is_blocks_or_a_time)
{
    static const char *const refused[] = {"",    "5",    "0d",          "d",
                                          "-1d", "2GiB", "99999999999d"};
    struct sql_retention r;

    ck_assert(sql_retention_parse("all", &r) && r.blocks + r.age_ms == 0);
    ck_assert(sql_retention_parse("12 blocks", &r));
    ck_assert(r.blocks == 12 && r.age_ms == 0);
    ck_assert(sql_retention_parse("30d", &r));
    ck_assert(r.blocks == 0 && r.age_ms == UINT64_C(2592000000));
    for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++) {
        ck_assert_msg(!sql_retention_parse(refused[i], &r), "%s", refused[i]);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        sums_keep_every_digit, random_sums_equal_those_of_integers,
        other_text_is_no_amount, a_retention_is_blocks_or_a_time};
    Suite *suite = suite_create("sql retention");

    VT_SUITE_ADD(suite, "retention", tests);
    return vt_suite_run(suite);
}
