/* SPDX-License-Identifier: Apache-2.0
 *
 * runner_jobs.c - work a chain hands to other threads, and its way back.
 */
#include "base/alloc.h"
#include "base/pool_each.h"
#include "net/loop.h"
#include "net/runner_int.h"

#include <stdio.h>

/* Prepares a worker for this chain. Returns its CPU time, for end_work. */
static uint64_t begin_work(struct vt_runner *runner)
{
    vt_validate_set_domain("pool");
    if (runner->gives_way) {
        vt_thread_stand_back(atomic_load(&runner->is_greedy));
    }
    return vt_clock_cpu_ns();
}

static void end_work(struct vt_runner *runner, enum vt_stage stage,
                     uint64_t from_ns)
{
    const uint64_t spent_ns = vt_clock_cpu_ns() - from_ns;

    vt_metric_add(runner->cpu_metric[stage], spent_ns);
    vt_runner_spend(runner, spent_ns);
}

/* On a worker or the store thread. */
static void work(void *arg)
{
    struct vt_item_job *item = arg;
    struct vt_runner *runner = item->runner;
    const uint64_t from_ns = begin_work(runner);

    atomic_fetch_add(&runner->touching, 1);
    item->job->fn(item->job);
    end_work(runner, item->job->stage, from_ns);
    vt_inbox_put_item(&runner->inbox, &item->item);
    atomic_fetch_sub(&runner->touching, 1);
}

uint64_t vt_runner_run_store_jobs(void *arg)
{
    struct vt_runner *runner = arg;
    void *item;

    while (vt_queue_pop(runner->store_jobs, &item, 1, 0) == 1) {
        work(item);
    }
    return UINT64_MAX;
}

/* Returns NULL if there is no thread for the lane. */
static struct vt_pool *pool_of(struct vt_runner *runner, enum vt_lane lane)
{
    if (lane != VT_LANE_SIGNER) {
        return lane == VT_LANE_STORE ? runner->store : runner->pool;
    }
    if (runner->signer == NULL) {
        runner->signer = vt_pool_new_serial("vt-signer", 2, runner->gives_way);
    }
    return runner->signer;
}

vt_status vt_runner_run_job(struct vt_runner *runner, enum vt_lane lane,
                            struct vt_job *job)
{
    struct vt_item *spare = runner->spare_jobs;
    struct vt_item_job *item = (struct vt_item_job *)(void *)spare;
    vt_status status;

    if (spare != NULL) {
        runner->spare_jobs = spare->next;
    } else if ((item = vt_alloc(sizeof *item)) == NULL) {
        return VT_E_NOMEM;
    }
    item->item.kind = VT_ITEM_JOB;
    item->runner = runner;
    item->job = job;
    item->is_here = job->is_short && lane == VT_LANE_POOL;
    if (item->is_here) {
        vt_inbox_put_item(&runner->inbox, &item->item);
        status = VT_OK;
    } else if (lane == VT_LANE_STORE && runner->store_task != NULL) {
        status = vt_queue_push(runner->store_jobs, item);
        vt_task_wake(runner->store_task);
    } else {
        struct vt_pool *pool = pool_of(runner, lane);

        status = pool == NULL ? VT_E_LIMIT : vt_pool_submit(pool, work, item);
    }
    if (status != VT_OK) {
        item->item.next = runner->spare_jobs;
        runner->spare_jobs = &item->item;
        return status;
    }
    runner->jobs_out++;
    return VT_OK;
}

void vt_runner_job_done(struct vt_runner *runner, struct vt_item_job *item)
{
    struct vt_job *job = item->job;

    if (item->is_here) {
        vt_runner_book(runner, VT_STAGE_CONSENSUS);
        job->fn(job);
        vt_runner_book(runner, job->stage);
    }
    item->item.next = runner->spare_jobs;
    runner->spare_jobs = &item->item;
    runner->jobs_out--;
    job->done(job);
}

/* ---- workers that help with the calls of a block --------------------------
 */

struct calls {
    struct vt_runner *runner;
    pthread_t owner; /* whose time is booked with its job */
    void (*fn)(void *arg, size_t index);
    void *arg;
};

static void run_call(void *arg, size_t index)
{
    const struct calls *calls = arg;
    const int is_helper = !pthread_equal(pthread_self(), calls->owner);
    const uint64_t from_ns = is_helper ? begin_work(calls->runner) : 0;

    calls->fn(calls->arg, index);
    if (is_helper) {
        end_work(calls->runner, VT_STAGE_EXECUTE, from_ns);
    }
}

static void run_calls(struct vt_speculator *speculator,
                      void (*fn)(void *arg, size_t index), void *arg,
                      size_t count)
{
    struct calls calls = {speculator->ctx, pthread_self(), fn, arg};

    vt_pool_each(calls.runner->pool, speculator->threads, run_call, &calls,
                 count);
}

static void count_calls(struct vt_speculator *speculator, size_t adopted,
                        size_t discarded)
{
    const struct vt_runner *runner = speculator->ctx;

    vt_metric_add(runner->adopted_metric, adopted);
    vt_metric_add(runner->discarded_metric, discarded);
}

static uint32_t declare_calls(const struct vt_runner *runner,
                              const char *result)
{
    char labels[96];

    (void)snprintf(labels, sizeof labels, "chain=\"%s\",result=\"%s\"",
                   runner->name, result);
    return vt_metric_counter(
        "parallel_calls_total", labels,
        "Contract calls that ran in parallel, by what became of the result.");
}

void vt_runner_lend_threads(struct vt_runner *runner, uint32_t threads)
{
    if (threads < 2) {
        return;
    }
    runner->speculator.threads = threads;
    runner->speculator.run_each = run_calls;
    runner->speculator.report = count_calls;
    runner->speculator.ctx = runner;
    runner->adopted_metric = declare_calls(runner, "adopted");
    runner->discarded_metric = declare_calls(runner, "discarded");
    runner->world.speculator = &runner->speculator;
}
