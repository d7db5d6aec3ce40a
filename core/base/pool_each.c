/* SPDX-License-Identifier: Apache-2.0
 *
 * pool_each.c - see pool_each.h. The caller waits only for iterations that have
 * begun, and never for a job in the queue, so a busy pool cannot deadlock it.
 */
#include "base/pool_each.h"

#include "base/alloc.h"

#include <semaphore.h>
#include <stdatomic.h>

/* A job may leave the queue after the caller has returned, so whoever leaves
 * last frees this. */
struct loop {
    struct vt_pool *pool;
    void (*fn)(void *arg, size_t index);
    void *arg;
    size_t count;
    atomic_size_t taken, finished, users;
    sem_t all_finished;
};

/* Returns 0 if no iteration is left to take. */
static int step(struct loop *loop)
{
    const size_t index = atomic_fetch_add(&loop->taken, 1);

    if (index >= loop->count) {
        return 0;
    }
    loop->fn(loop->arg, index);
    if (atomic_fetch_add(&loop->finished, 1) + 1 == loop->count) {
        (void)sem_post(&loop->all_finished);
    }
    return atomic_load(&loop->taken) < loop->count;
}

static void leave(struct loop *loop)
{
    if (atomic_fetch_sub(&loop->users, 1) == 1) {
        (void)sem_destroy(&loop->all_finished);
        vt_free(loop);
    }
}

/* It queues again after each iteration, so other jobs wait for one at most. */
static void help(void *arg)
{
    struct loop *loop = arg;

    if (!step(loop) || vt_pool_submit(loop->pool, help, loop) != VT_OK) {
        leave(loop);
    }
}

void vt_pool_each(struct vt_pool *pool, uint32_t threads,
                  void (*fn)(void *arg, size_t index), void *arg, size_t count)
{
    struct loop *loop = count < 2 ? NULL : vt_alloc(sizeof *loop);

    if (loop == NULL) {
        for (size_t i = 0; i < count; i++) {
            fn(arg, i);
        }
        return;
    }
    *loop = (struct loop){
        .pool = pool, .fn = fn, .arg = arg, .count = count, .users = 1};
    (void)sem_init(&loop->all_finished, 0, 0);
    for (size_t i = 1; i < threads && i < count; i++) {
        atomic_fetch_add(&loop->users, 1);
        if (vt_pool_submit(pool, help, loop) != VT_OK) {
            atomic_fetch_sub(&loop->users, 1);
        }
    }
    while (step(loop)) {
    }
    while (sem_wait(&loop->all_finished) != 0) {
        /* A signal interrupted it. */
    }
    leave(loop);
}
