/* SPDX-License-Identifier: Apache-2.0
 *
 * runner_jobs.c - work a chain hands to other threads, and its way back.
 */
#include "base/alloc.h"
#include "net/loop.h"
#include "net/runner_int.h"

/* On a worker or the store thread. */
static void work(void *arg)
{
    struct vt_item_job *item = arg;
    struct vt_runner *runner = item->runner;
    uint64_t from_ns = vt_clock_cpu_ns();
    uint64_t spent_ns;

    vt_validate_set_domain("pool");
    atomic_fetch_add(&runner->touching, 1);
    if (runner->gives_way) {
        vt_thread_stand_back(atomic_load(&runner->is_greedy));
    }
    item->job->fn(item->job);
    spent_ns = vt_clock_cpu_ns() - from_ns;
    vt_metric_add(runner->cpu_metric[item->job->stage], spent_ns);
    vt_runner_spend(runner, spent_ns);
    vt_inbox_put_item(&runner->inbox, &item->item);
    atomic_fetch_sub(&runner->touching, 1);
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
    } else {
        status = vt_pool_submit(
            lane == VT_LANE_STORE ? runner->store : runner->pool, work, item);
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
