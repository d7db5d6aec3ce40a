/* SPDX-License-Identifier: Apache-2.0
 *
 * check_batch.c - one sum accepts a batch of good signatures, and no batch with
 * a bad one. The fall-back would hide a sum that never holds, so these tests
 * call batch_is_good itself.
 */
#include "config.h"

#include "../batch.h"
#include "../keys.h"
#include "../many.h"
#include "../scalar.h"
#include "cases.h"
#include "probe.h"
#include "unit/suite.h"

#include <string.h>

#define COUNT (2 * BATCH_ITEMS_MAX + 1)

static struct schnorr_case cases[COUNT];
static struct vt_sig_item items[COUNT];
static struct challenge challenge;
static struct vt_rng rng;

static void set_up(void)
{
    vt_rng_init(&rng, 31);
    challenge_init(&challenge, 0);
    for (uint32_t i = 0; i < COUNT; i++) {
        schnorr_case_make(&rng, 0, &cases[i]);
        items[i] = schnorr_case_item(&cases[i]);
    }
}

/* What this processor cannot run gives way to the portable implementation. */
static const struct task_lanes *implementation(int index)
{
    const size_t i = (size_t)index;

    return i < PROBE_LANES && probe_can(i) ? probe_lanes[i]
                                           : &task_lanes_portable;
}

static int is_good(int index, uint32_t first, uint32_t count)
{
    return batch_is_good(implementation(index), &challenge,
                         (struct vt_tab){items + first, count, sizeof *items});
}

/* The sizes reach every window. Equal partial sums may fail a good batch, and
 * the cases' keys and nonces 1, 2 and 3 make that happen now and then. */
START_TEST(good_batches_hold)
{
    static const uint32_t sizes[] = {
        1, 2, 7, 33, 64, 150, 300, 700, BATCH_ITEMS_MAX};

    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        int held = 0;

        keys_forget();
        for (uint32_t first = 0; first < 4; first++) {
            held += is_good(_i, first * 100, sizes[i]);
        }
        ck_assert_msg(held >= 3, "%d of 4 batches of %u", held, sizes[i]);
    }
}
END_TEST

START_TEST(a_repeated_signature_holds)
{
    struct vt_sig_item same[64];

    for (size_t i = 0; i < 64; i++) {
        same[i] = items[0];
    }
    ck_assert(batch_is_good(implementation(_i), &challenge,
                            (struct vt_tab){same, 64, sizeof *same}));
}
END_TEST

START_TEST(one_bad_signature_fails_the_batch)
{
    for (unsigned round = 0; round < 6 * CASE_KINDS; round++) {
        const uint32_t count = 1 + (uint32_t)vt_rng_below(&rng, 24);
        const uint32_t at = (uint32_t)vt_rng_below(&rng, count);
        struct schnorr_case other;

        schnorr_case_make(&rng, round % CASE_KINDS, &other);
        items[at] = schnorr_case_item(&other);
        ck_assert_msg(schnorr_case_verdict(&other) == VT_GOOD ||
                          !is_good(_i, 0, count),
                      "round %u", round);
        items[at] = schnorr_case_item(&cases[at]);
    }
}
END_TEST

/* Without coefficients, these two errors would cancel. */
START_TEST(errors_that_cancel_fail_the_batch)
{
    struct schnorr_case pair[2] = {cases[3], cases[4]};
    uint8_t shift[SCALAR_LEN] = {[31] = 5};

    ck_assert(is_good(_i, 0, 16));
    for (size_t i = 0; i < 2; i++) {
        scalar_add(pair[i].sig + 32, shift);
        scalar_negate(shift);
        items[3 + i] = schnorr_case_item(&pair[i]);
    }
    ck_assert(!is_good(_i, 0, 16));
    items[3] = schnorr_case_item(&cases[3]);
    items[4] = schnorr_case_item(&cases[4]);
}
END_TEST

/* The rounds pass through the pause that follows a failed sum. */
START_TEST(verdicts_name_the_bad_signature)
{
    static uint8_t verdicts[COUNT];

    for (unsigned round = 0; round < 6; round++) {
        const uint32_t at = (uint32_t)vt_rng_below(&rng, COUNT);

        cases[at].msg[0] ^= 1;
        many_verify((struct vt_tab){items, COUNT, sizeof *items}, verdicts);
        cases[at].msg[0] ^= 1;
        for (uint32_t i = 0; i < COUNT; i++) {
            ck_assert_uint_eq(verdicts[i], i == at ? VT_BAD : VT_GOOD);
        }
    }
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("schnorr batch");
    TCase *batch = tcase_create("batch");

    tcase_set_timeout(batch, 600);
    tcase_add_unchecked_fixture(batch, set_up, NULL);
    tcase_add_loop_test(batch, good_batches_hold, 0, PROBE_LANES + 1);
    tcase_add_loop_test(batch, a_repeated_signature_holds, 0, PROBE_LANES + 1);
    tcase_add_loop_test(batch, one_bad_signature_fails_the_batch, 0,
                        PROBE_LANES + 1);
    tcase_add_loop_test(batch, errors_that_cancel_fail_the_batch, 0,
                        PROBE_LANES + 1);
    tcase_add_test(batch, verdicts_name_the_bad_signature);
    suite_add_tcase(suite, batch);
    return vt_suite_run(suite);
}
