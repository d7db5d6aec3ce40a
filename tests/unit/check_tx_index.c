/* SPDX-License-Identifier: Apache-2.0
 *
 * check_tx_index.c - both forms of a row of the transaction index.
 */
#include "base/bytes.h"
#include "base/rng.h"
#include "chain/log/tx_index.h"
#include "unit/suite.h"

static const struct vt_hash id = {{7}};

static void require_example(struct vt_view value)
{
    struct vt_tx_status status;

    ck_assert_int_eq(vt_tx_place_decode(value, &id, &status), VT_OK);
    ck_assert_uint_eq(status.height, 0x010002);
    ck_assert_uint_eq(status.index, 3);
    ck_assert_uint_eq(status.receipt.code, 4);
    ck_assert_int_eq(vt_amount_cmp(status.receipt.fee, vt_amount_u64(0x500)),
                     0);
    ck_assert_int_eq(vt_amount_cmp(status.receipt.burned, vt_amount_u64(6)), 0);
    ck_assert(vt_hash_eq(&status.receipt.tx, &id));
}

START_TEST(the_short_form_reads_like_that_of_the_first_release)
{
    const uint8_t full[TX_VALUE_LEN] = {
        [0] = 2, [2] = 1, [8] = 3, [12] = 4, [17] = 5, [32] = 6};
    const uint8_t brief[] = {0x05, 0x11, 0x02, 0, 0x01, 0, 2, 1, 3, 4, 5, 6};

    require_example(vt_view_of(full, sizeof full));
    require_example(vt_view_of(brief, sizeof brief));
}
END_TEST

START_TEST(a_short_form_has_one_byte_for_each_bit)
{
    struct vt_rng rng;

    vt_rng_init(&rng, 1);
    for (int round = 0; round < 300; round++) {
        uint8_t bytes[TX_VALUE_LEN];
        struct vt_tx_status status;
        size_t fitting = 6;

        vt_rng_fill(&rng, bytes, sizeof bytes);
        for (size_t i = 0; i < 6; i++) {
            fitting += (size_t)__builtin_popcount(bytes[i]);
        }
        for (size_t len = 0; len < sizeof bytes; len++) {
            ck_assert_int_eq(
                vt_tx_place_decode(vt_view_of(bytes, len), &id, &status),
                len == fitting ? VT_OK : VT_E_CORRUPT);
        }
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        the_short_form_reads_like_that_of_the_first_release,
        a_short_form_has_one_byte_for_each_bit};
    Suite *suite = suite_create("transaction index");

    VT_SUITE_ADD(suite, "rows", tests);
    return vt_suite_run(suite);
}
