/* SPDX-License-Identifier: Apache-2.0
 *
 * check_turns.c - the order in which callers' jobs start, and their shares.
 */
#include "unit/suite.h"

#include "api/turns.h"

#define GUESTS 10000u /* and higher numbers */

static struct vt_turns turns;
static struct vt_turn jobs[VT_TURNS_WAITING_MAX + 2];
static size_t used;

static void set_up(void)
{
    vt_turns_init(&turns, 1, 1);
    used = 0;
}

static bool join(uint64_t caller)
{
    jobs[used].claimant = (struct vt_claimant){
        caller, caller < GUESTS ? VT_RANK_MEMBER : VT_RANK_GUEST};
    if (!vt_turns_join(&turns, &jobs[used])) {
        return false;
    }
    used++;
    return true;
}

static void join_all(const char *callers)
{
    for (; *callers != '\0'; callers++) {
        ck_assert(join((uint64_t)*callers));
    }
}

static void expect_order(const char *callers)
{
    for (; *callers != '\0'; callers++) {
        struct vt_turn *next = vt_turns_next(&turns);

        ck_assert_uint_eq(next->claimant.key, (uint64_t)*callers);
        vt_turns_start(&turns, next);
        ck_assert_uint_eq(turns.room, 0);
        vt_turns_leave(&turns, next);
    }
}

START_TEST(a_late_caller_waits_for_one_job_of_each_other)
{
    set_up();
    join_all("aaaaabb");
    expect_order("ab");
    join_all("cc");
    expect_order("abcacaa");
    ck_assert_ptr_null(vt_turns_next(&turns));
}
END_TEST

START_TEST(callers_who_keep_coming_do_not_starve_a_batch)
{
    set_up();
    join_all("aaa");
    for (int i = 0; i < 3; i++) {
        join_all("bc");
        expect_order("abc");
    }
}
END_TEST

START_TEST(a_full_share_refuses_only_its_caller)
{
    set_up();
    while (join(0)) {
    }
    ck_assert_uint_eq(used, 721);
    while (join(GUESTS + used)) {
    }
    ck_assert_uint_eq(used, VT_TURNS_WAITING_MAX / 8 * 7);
    while (join(used)) {
    }
    ck_assert_uint_eq(used, VT_TURNS_WAITING_MAX / 16 * 15);
    vt_turns_leave(&turns, &jobs[5]);
    ck_assert_uint_eq(turns.room, 1);
    ck_assert(!join(0));
    ck_assert(join(1));
}
END_TEST

START_TEST(long_jobs_of_one_caller_leave_room_to_run)
{
    set_up();
    vt_turns_init(&turns, 4, 2);
    join_all("aaaa");
    vt_turns_start(&turns, vt_turns_next(&turns));
    vt_turns_start(&turns, vt_turns_next(&turns));
    ck_assert_ptr_null(vt_turns_next(&turns));
    join_all("b");
    ck_assert_ptr_eq(vt_turns_next(&turns), &jobs[4]);
    vt_turns_start(&turns, &jobs[4]);
    vt_turns_leave(&turns, &jobs[0]);
    ck_assert_ptr_eq(vt_turns_next(&turns), &jobs[2]);
}
END_TEST

int main(void)
{
    const TTest *tests[] = {a_late_caller_waits_for_one_job_of_each_other,
                            callers_who_keep_coming_do_not_starve_a_batch,
                            a_full_share_refuses_only_its_caller,
                            long_jobs_of_one_caller_leave_room_to_run};
    Suite *suite = suite_create("core/api/turns");

    VT_SUITE_ADD(suite, "turns", tests);
    return vt_suite_run(suite);
}
