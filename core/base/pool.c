/* SPDX-License-Identifier: Apache-2.0
 *
 * pool.c - workers that take one job at a time from a shared queue.
 */
#include "base/pool.h"

#include "base/alloc.h"
#include "base/cgroup.h"
#include "base/queue.h"

#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <sys/resource.h>
#include <unistd.h>

#define THREADS_MAX 64u
#define NICER 10 /* a tenth of the weight, as Linux counts */

struct job {
    void (*fn)(void *arg);
    void *arg;
};

struct vt_pool {
    const char *name;
    struct vt_queue *queue;
    pthread_t threads[THREADS_MAX];
    uint32_t count;
    int is_low;
};

void vt_thread_block_signals(sigset_t *before)
{
    static const int faults[] = {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGABRT};
    sigset_t all;

    (void)sigfillset(&all);
    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
        (void)sigdelset(&all, faults[i]);
    }
    (void)pthread_sigmask(SIG_SETMASK, &all, before);
}

/* Linux has a priority for each thread, not only for the process. */
void vt_thread_give_way(void)
{
    (void)setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, 0) + NICER);
}

static int may_return;

/* On a thread that nobody misses should it not come back. */
static void *try_return(void *arg)
{
    struct sched_param none = {.sched_priority = 0};

    (void)arg;
    vt_thread_give_way();
    may_return = sched_setscheduler(0, SCHED_IDLE, &none) == 0 &&
                 sched_setscheduler(0, SCHED_OTHER, &none) == 0;
    return NULL;
}

static void find_out(void)
{
    pthread_t thread;

    if (pthread_create(&thread, NULL, try_return, NULL) == 0) {
        (void)pthread_join(thread, NULL);
    }
}

void vt_thread_stand_back(int on)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    static _Thread_local int is_back;
    struct sched_param none = {.sched_priority = 0};

    if (on == is_back) {
        return;
    }
    (void)pthread_once(&once, find_out);
    if (may_return) {
        (void)sched_setscheduler(0, on ? SCHED_IDLE : SCHED_OTHER, &none);
    }
    is_back = on;
}

static void *work(void *arg)
{
    struct vt_pool *pool = arg;
    void *item;

    (void)pthread_setname_np(pthread_self(), pool->name);
    if (pool->is_low) {
        vt_thread_give_way();
    }
    while (vt_queue_pop(pool->queue, &item, 1, UINT64_MAX) == 1) {
        struct job job = *(struct job *)item;

        vt_free(item);
        job.fn(job.arg);
    }
    return NULL;
}

static struct vt_pool *make(const char *name, uint32_t threads,
                            uint32_t jobs_max, int is_low)
{
    struct vt_pool *pool = vt_alloc(sizeof *pool);
    sigset_t before;

    if (pool == NULL) {
        return NULL;
    }
    if (threads == 0) {
        threads = vt_usable_cores();
    }
    if (threads > THREADS_MAX) {
        threads = THREADS_MAX;
    }
    pool->name = name;
    pool->is_low = is_low;
    pool->queue = vt_queue_new(jobs_max);
    if (pool->queue == NULL) {
        vt_free(pool);
        return NULL;
    }
    vt_thread_block_signals(&before);
    while (pool->count < threads &&
           pthread_create(&pool->threads[pool->count], NULL, work, pool) == 0) {
        pool->count++;
    }
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (pool->count == 0) {
        vt_pool_free(pool);
        return NULL;
    }
    return pool;
}

struct vt_pool *vt_pool_new(uint32_t threads, uint32_t jobs_max)
{
    return make("vt-pool", threads, jobs_max, 0);
}

struct vt_pool *vt_pool_new_low(uint32_t threads, uint32_t jobs_max)
{
    return make("vt-pool", threads, jobs_max, 1);
}

struct vt_pool *vt_pool_new_serial(const char *name, uint32_t jobs_max,
                                   int is_low)
{
    return make(name, 1, jobs_max, is_low);
}

vt_status vt_pool_submit(struct vt_pool *pool, void (*fn)(void *arg), void *arg)
{
    struct job *job = vt_alloc(sizeof *job);
    vt_status status;

    if (job == NULL) {
        return VT_E_NOMEM;
    }
    job->fn = fn;
    job->arg = arg;
    status = vt_queue_push(pool->queue, job);
    if (status != VT_OK) {
        vt_free(job);
    }
    return status;
}

void vt_pool_free(struct vt_pool *pool)
{
    if (pool == NULL) {
        return;
    }
    vt_queue_close(pool->queue);
    for (uint32_t i = 0; i < pool->count; i++) {
        (void)pthread_join(pool->threads[i], NULL);
    }
    vt_queue_free(pool->queue);
    vt_free(pool);
}
