/* SPDX-License-Identifier: Apache-2.0
 *
 * check_shares.c - how much of a processor a chain gets: what it may spend, and
 * what it has to leave to others.
 */
#include "unit/suite.h"

#include "base/status.h"
#include "net/loop.h"
#include "net/runner.h"
#include "net/runner_int.h"
#include "support/fake_chain.h"

#include <dirent.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <unistd.h>

static struct vt_pool *pool;
static struct vt_runner *runner;
static struct vt_chain chain;

static void make(const struct vt_runner_args *wanted)
{
    struct vt_runner_args args = *wanted;
    struct vt_err err = VT_ERR_INIT;

    pool = vt_pool_new(1, 16);
    ck_assert_ptr_nonnull(pool);
    args.pool = pool;
    ck_assert_int_eq(vt_runner_new(&args, &runner, &err), VT_OK);
    fake_chain_init(&chain, vt_runner_world(runner), NULL);
}

static void end(void)
{
    vt_runner_stop(runner);
    vt_runner_free(runner);
    vt_pool_free(pool);
}

START_TEST(what_is_spent_beyond_a_budget_is_waited_for)
{
    const uint64_t second = UINT64_C(1000000000);
    struct vt_budget none = {0};
    struct vt_budget b = {.each_s = 1000};

    ck_assert_uint_eq(vt_budget_spend(&none, second, UINT64_MAX), 0);
    ck_assert_uint_eq(vt_budget_spend(&b, 10 * second, 0), 0);
    /* a tenth of a second was saved up */
    ck_assert_uint_eq(vt_budget_spend(&b, 10 * second, 600),
                      10 * second + second / 2 + 1);
    ck_assert_uint_ne(vt_budget_spend(&b, 10 * second + second / 4, 0), 0);
    ck_assert_uint_eq(vt_budget_spend(&b, 11 * second, 0), 0);
    /* a great debt is forgiven in part */
    ck_assert_uint_eq(vt_budget_spend(&b, 11 * second, 1000000),
                      13 * second + 1);
}
END_TEST

START_TEST(a_chain_that_used_up_its_processor_time_takes_in_nothing)
{
    const struct vt_runner_args args = {.name = "test", .cpu_max_percent = 10};
    struct vt_world *world;
    uint64_t now_ns;

    make(&args);
    world = vt_runner_world(runner);
    ck_assert_uint_eq(world->ops->spare_at(world), 0);
    now_ns = vt_clock_mono_ns();
    atomic_store(&runner->spent_ns, 110000000); /* a second's worth, and more */
    ck_assert_uint_gt(world->ops->spare_at(world), now_ns + 500000000);
    end();
}
END_TEST

static _Atomic int policy;

static void look_at_policy(void *arg)
{
    (void)arg;
    atomic_store(&policy, sched_getscheduler(0));
}

static void work_hard(void *arg)
{
    uint64_t until_ns = vt_clock_cpu_ns() + 10000000;

    (void)arg;
    while (vt_clock_cpu_ns() < until_ns) {
    }
}

static void *stand_back(void *arg)
{
    vt_thread_give_way();
    vt_thread_stand_back(1);
    look_at_policy(arg);
    return NULL;
}

/* One question at a time, so that a busy machine cannot hide an answer. */
static void wait_for_policy(int wanted)
{
    do {
        atomic_store(&policy, -1);
        if (wanted == SCHED_IDLE) {
            ck_assert_int_eq(vt_runner_post(runner, work_hard, NULL), VT_OK);
        }
        ck_assert_int_eq(vt_runner_post(runner, look_at_policy, NULL), VT_OK);
        do {
            (void)usleep(10000);
        } while (atomic_load(&policy) == -1);
    } while (atomic_load(&policy) != wanted);
}

START_TEST(a_chain_that_gives_way_stands_back_once_it_had_its_share)
{
    pthread_t thread;
    const struct vt_runner_args args = {
        .name = "test", .gives_way = 1, .cpu_max_percent = 50};
    struct vt_err err = VT_ERR_INIT;

    ck_assert_int_eq(pthread_create(&thread, NULL, stand_back, NULL), 0);
    (void)pthread_join(thread, NULL);
    if (atomic_load(&policy) != SCHED_IDLE) {
        return; /* without the right to come back nobody stands back */
    }
    make(&args);
    ck_assert_int_eq(vt_runner_start(runner, &chain, &err), VT_OK);
    wait_for_policy(SCHED_OTHER);
    wait_for_policy(SCHED_IDLE);
    wait_for_policy(SCHED_OTHER);
    end();
}
END_TEST

#define CROWD 100u
#define STUCK 40u

static sem_t has_run, let_go;

static void get_stuck(void *arg)
{
    (void)arg;
    (void)sem_post(&has_run);
    (void)sem_wait(&let_go);
}

static void answer(void *arg)
{
    (void)arg;
    (void)sem_post(&has_run);
}

static unsigned count_threads(void)
{
    DIR *dir = opendir("/proc/self/task");
    const struct dirent *entry;
    unsigned count = 0;

    ck_assert_ptr_nonnull(dir);
    while ((entry = readdir(dir)) != NULL) {
        count += entry->d_name[0] != '.';
    }
    (void)closedir(dir);
    return count;
}

START_TEST(stuck_chains_stall_no_other_and_idle_ones_keep_no_thread)
{
    static struct vt_chain chains[CROWD];
    const struct vt_runner_args args = {.name = "test", .gives_way = 1};
    const unsigned before = count_threads();
    struct vt_runner *runners[CROWD];

    (void)sem_init(&has_run, 0, 0);
    (void)sem_init(&let_go, 0, 0);
    for (unsigned i = 0; i < CROWD; i++) {
        ck_assert_int_eq(vt_runner_new(&args, &runners[i], NULL), VT_OK);
        fake_chain_init(&chains[i], vt_runner_world(runners[i]), NULL);
        ck_assert_int_eq(vt_runner_start(runners[i], &chains[i], NULL), VT_OK);
        ck_assert_int_eq(
            vt_runner_post(runners[i], i < STUCK ? get_stuck : answer, NULL),
            VT_OK);
        (void)sem_wait(&has_run);
    }
    for (unsigned i = 0; i < STUCK; i++) {
        (void)sem_post(&let_go);
    }
    while (count_threads() > before + STUCK / 3) {
        (void)usleep(50000);
    }
    for (unsigned i = 0; i < CROWD; i++) {
        vt_runner_stop(runners[i]);
        vt_runner_free(runners[i]);
        ck_assert_uint_eq(atomic_load(&chains[i].stops), 1);
    }
}
END_TEST

int main(void)
{
    const TTest *const shares[] = {
        what_is_spent_beyond_a_budget_is_waited_for,
        a_chain_that_used_up_its_processor_time_takes_in_nothing,
        a_chain_that_gives_way_stands_back_once_it_had_its_share,
        stuck_chains_stall_no_other_and_idle_ones_keep_no_thread,
    };
    Suite *suite = suite_create("core/net/shares");

    VT_SUITE_ADD(suite, "processor time", shares);
    return vt_suite_run(suite);
}
