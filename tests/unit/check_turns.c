/* SPDX-License-Identifier: Apache-2.0
 *
 * check_turns.c - the order in which callers' jobs start, and their shares.
 */
#include "unit/suite.h"

#include "api/turns.h"

#define STRANGERS 10000u /* and higher numbers */

static struct vt_turns turns;
static struct vt_turn jobs[VT_TURNS_WAITING_MAX + 2];
static size_t used;

static void set_up(void)
{
    vt_turns_init(&turns, 1);
    used = 0;
}

static bool join(uint64_t caller)
{
    jobs[used].caller = caller;
    jobs[used].is_member = caller < STRANGERS;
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

        ck_assert_uint_eq(next->caller, (uint64_t)*callers);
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
    for (uint32_t i = 0; i < VT_TURNS_SHARE_MAX; i++) {
        ck_assert(join(0));
    }
    ck_assert(!join(0));
    while (used < VT_TURNS_WAITING_MAX / 2) {
        ck_assert(join(STRANGERS + used));
    }
    ck_assert(!join(STRANGERS));
    while (used < VT_TURNS_WAITING_MAX) {
        ck_assert(join(used));
    }
    ck_assert(!join(1));
    vt_turns_leave(&turns, &jobs[5]);
    ck_assert_uint_eq(turns.room, 1);
    ck_assert(join(0));
}
END_TEST

int main(void)
{
    const TTest *tests[] = {a_late_caller_waits_for_one_job_of_each_other,
                            callers_who_keep_coming_do_not_starve_a_batch,
                            a_full_share_refuses_only_its_caller};
    Suite *suite = suite_create("core/api/turns");

    VT_SUITE_ADD(suite, "turns", tests);
    return vt_suite_run(suite);
}
