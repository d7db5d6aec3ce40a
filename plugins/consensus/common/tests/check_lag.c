/* SPDX-License-Identifier: Apache-2.0
 *
 * check_lag.c - what the host's lag measures, and its limits.
 */
#include "common/lag.h"
#include "unit/suite.h"

#define MS CS_LAG_MS

static void request(struct cs_lag *lag, uint32_t type, uint64_t token,
                    uint64_t now_ns)
{
    const struct vt_eff effect = {.type = type, .token = token};

    cs_lag_request(lag, now_ns, &effect);
}

static void answer(struct cs_lag *lag, uint32_t type, uint64_t token,
                   uint64_t now_ns)
{
    const struct vt_ev_block event = {.h = {.type = type, .now_ns = now_ns},
                                      .token = token};

    cs_lag_event(lag, &event.h);
}

START_TEST(a_slow_answer_sets_the_lag_and_then_fades)
{
    struct cs_lag lag = {0};

    request(&lag, VT_EFF_BUILD, 1, 0);
    answer(&lag, VT_EV_BUILT, 1, 50 * MS);
    ck_assert_uint_eq(cs_lag_ns(&lag, 50 * MS), 50 * MS);
    ck_assert_uint_eq(cs_lag_ns(&lag, 750 * MS), 25 * MS);
    ck_assert_uint_eq(cs_lag_ns(&lag, 1450 * MS), 0);
}
END_TEST

START_TEST(waiting_for_a_peer_is_not_lag)
{
    struct cs_lag lag = {0};

    request(&lag, VT_EFF_FETCH, 1, 0);
    answer(&lag, VT_EV_FETCHED, 1, 50 * MS);
    ck_assert_uint_eq(cs_lag_ns(&lag, 50 * MS), 0);
}
END_TEST

START_TEST(one_long_delay_counts_little_and_many_reach_the_limit)
{
    const uint64_t hour_ns = 3600000 * MS;
    struct cs_lag lag = {0};

    cs_lag_sample(&lag, hour_ns, hour_ns);
    ck_assert_uint_eq(cs_lag_ns(&lag, hour_ns), CS_LAG_STEP_NS);
    for (int i = 0; i < 100; i++) {
        cs_lag_sample(&lag, hour_ns, hour_ns);
    }
    ck_assert_uint_eq(cs_lag_ns(&lag, hour_ns), CS_LAG_MAX_NS);
}
END_TEST

START_TEST(unanswered_requests_do_not_hold_the_probes_for_ever)
{
    struct cs_lag lag = {0};

    for (uint64_t token = 1; token <= CS_LAG_PROBES; token++) {
        request(&lag, VT_EFF_BUILD, token, 0);
    }
    request(&lag, VT_EFF_BUILD, 100, CS_LAG_LOST_NS);
    answer(&lag, VT_EV_BUILT, 100, CS_LAG_LOST_NS + MS);
    ck_assert_uint_eq(cs_lag_ns(&lag, CS_LAG_LOST_NS + MS), MS);
}
END_TEST

START_TEST(a_slow_block_counts_in_full_and_falls_with_final_blocks)
{
    const uint64_t end_ns = 30000 * MS;
    struct cs_lag lag = {0};

    for (uint64_t token = 1; token <= 10; token++) {
        request(&lag, VT_EFF_BUILD, token, (token - 1) * 1000 * MS);
    }
    for (uint64_t token = 10; token > 0; token--) {
        answer(&lag, VT_EV_BUILT, token, end_ns);
    }
    ck_assert_uint_eq(cs_lag_ns(&lag, end_ns), CS_LAG_STEP_NS);
    ck_assert_uint_eq(cs_lag_exec_ns(&lag, 10 * end_ns), end_ns);
    ck_assert_uint_eq(cs_lag_exec_ns(&lag, 65 * end_ns), 0);
    answer(&lag, VT_EV_APPLIED, 0, end_ns);
    ck_assert_uint_eq(cs_lag_exec_ns(&lag, end_ns), 22500 * MS);
}
END_TEST

/* Every block but 7 is a child of 7. */
static void judge(struct cs_lag *lag, uint8_t block, uint32_t verdict,
                  uint64_t now_ns)
{
    const struct vt_ev_block event = {
        .h = {.type = VT_EV_VALIDATED, .now_ns = now_ns},
        .token = block,
        .verdict = verdict,
        .id = {block},
        .parent = {block == 7 ? 6 : 7}};

    cs_lag_event(lag, &event.h);
}

START_TEST(waiting_for_the_verdict_on_a_parent_is_not_execution)
{
    struct cs_lag lag = {0};

    /* Three siblings wait while their parent's time lies in the future. */
    for (uint64_t block = 8; block <= 10; block++) {
        request(&lag, VT_EFF_VALIDATE, block, 0);
    }
    request(&lag, VT_EFF_VALIDATE, 7, 9000 * MS);
    judge(&lag, 7, VT_GOOD, 9000 * MS);
    judge(&lag, 8, VT_GOOD, 9300 * MS);
    judge(&lag, 9, VT_GOOD, 9400 * MS);
    judge(&lag, 10, VT_BAD, 9900 * MS);
    ck_assert_uint_eq(cs_lag_exec_ns(&lag, 9900 * MS), 400 * MS);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_slow_answer_sets_the_lag_and_then_fades,
        waiting_for_a_peer_is_not_lag,
        waiting_for_the_verdict_on_a_parent_is_not_execution,
        a_slow_block_counts_in_full_and_falls_with_final_blocks,
        one_long_delay_counts_little_and_many_reach_the_limit,
        unanswered_requests_do_not_hold_the_probes_for_ever};
    Suite *suite = suite_create("host lag");

    VT_SUITE_ADD(suite, "lag", tests);
    return vt_suite_run(suite);
}
