/* SPDX-License-Identifier: Apache-2.0
 *
 * campaign_suite.h - the assertions that the random campaigns of the consensus
 * plugins share. Each function fails the running test when its claim is false.
 */
#ifndef VT_CONSENSUS_COMMON_TESTS_CAMPAIGN_SUITE_H
#define VT_CONSENSUS_COMMON_TESTS_CAMPAIGN_SUITE_H

#include "config.h"

#include "support/campaign.h"
#include "unit/suite.h"

#include <inttypes.h>
#include <string.h>

#ifdef VT_SANITIZER
#define CS_SHARE 8u /* a sanitizer makes a run that much slower */
#else
#define CS_SHARE 1u
#endif

/* No run violates anything, and nodes did crash. The totals that it returns
 * are valid until the next call. */
static inline const struct campaign *cs_assert_seeds_pass(
    const struct campaign_engine *engine, uint32_t members, uint64_t first,
    uint64_t count)
{
    static struct campaign c;

    memset(&c, 0, sizeof c);
    c.engine = engine;
    for (uint64_t seed = first; seed < first + count / CS_SHARE; seed++) {
        (void)campaign_run(&c, seed, members);
    }
    ck_assert_msg(c.failures == 0, "%" PRIu64 " of %" PRIu64 " runs: %s",
                  c.failures, c.runs, c.violation);
    ck_assert_uint_gt(c.crashes, 0);
    return &c;
}

/* The same seed gives the same run. */
static inline void cs_assert_seeds_repeat(const struct campaign_engine *engine)
{
    static struct campaign c;

    c.engine = engine;
    for (uint64_t seed = 1; seed <= 64 / CS_SHARE; seed++) {
        ck_assert_msg(campaign_repeats(&c, seed, 0), "seed %" PRIu64, seed);
    }
}

/* Each label appears in the trace of some run. */
static inline void cs_assert_labels_seen(const struct campaign_engine *engine,
                                         const char *const *labels,
                                         size_t count)
{
    static struct campaign c;

    c.engine = engine;
    for (uint64_t seed = 1; seed <= 160; seed++) {
        (void)campaign_run(&c, seed, 0);
    }
    for (size_t i = 0; i < count; i++) {
        ck_assert_msg(campaign_label(&c, labels[i]) > 0, "%s", labels[i]);
    }
}

/* Runs the tests and returns the exit code of the program. */
static inline int cs_run_campaign_suite(const char *name,
                                        const TTest *const *tests, size_t count)
{
    Suite *s = suite_create(name);
    TCase *tcase = tcase_create("random runs");

    tcase_set_timeout(tcase, 600);
    for (size_t i = 0; i < count; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    suite_add_tcase(s, tcase);
    return vt_suite_run(s);
}

#endif
