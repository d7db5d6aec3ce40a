/* SPDX-License-Identifier: Apache-2.0
 *
 * check_campaign.c - many random runs: safety while everything goes wrong,
 * liveness when it stops.
 *
 * `make check` takes a few thousand short ones; make check-raft-long
 * RAFT_SEEDS=N runs N seeds, see campaign_main().
 */
#include "config.h"

#include "plan.h"

#include "common/tests/campaign_suite.h"

static void run_seeds(uint32_t members, uint64_t first, uint64_t count)
{
    const struct campaign *c =
        cs_assert_seeds_pass(&raft_campaign, members, first, count);

    ck_assert_uint_gt(c->splits, 0);
}

START_TEST(three_members)
{
    run_seeds(3, 1, 1500);
}
END_TEST

START_TEST(five_members)
{
    run_seeds(5, 1, 600);
}
END_TEST

START_TEST(committees_of_all_sizes)
{
    run_seeds(0, 1, 800);
}
END_TEST

START_TEST(the_same_seed_gives_the_same_run)
{
    cs_assert_seeds_repeat(&raft_campaign);
}
END_TEST

START_TEST(every_rule_takes_part)
{
    static const char *const labels[] = {
        "R1 ask",        "R1 campaign",    "R1 vote",   "R1 lead",
        "R1 follow",     "R1 stepdown",    "R1 alone",  "R2 copy",
        "R2 copied",     "R3 committed",   "R4 append", "R4 truncate",
        "R4 repair",     "R3 certificate", "R9 build",  "P2 lost",
        "BLOCK requeue", "SYNC behind",    "D6 synced"};

    cs_assert_labels_seen(&raft_campaign, labels,
                          sizeof labels / sizeof labels[0]);
}
END_TEST

static int suite(void)
{
    const TTest *const tests[] = {
        three_members, five_members, committees_of_all_sizes,
        the_same_seed_gives_the_same_run, every_rule_takes_part};

    return cs_run_campaign_suite("raft campaign", tests,
                                 sizeof tests / sizeof tests[0]);
}

int main(void)
{
    return campaign_main(&raft_campaign, "RAFT", suite);
}
