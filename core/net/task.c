/* SPDX-License-Identifier: Apache-2.0
 *
 * task.c - see task.h. Workers take tasks from one list. The supervisor adds
 * those whose time has come, and starts and dismisses workers. All these
 * threads exist only while there is a task.
 */
#include "net/task.h"

#include "base/alloc.h"
#include "base/heap.h"
#include "base/list.h"
#include "base/log.h"
#include "base/pool.h"
#include "base/queue.h"
#include "net/loop.h"

#include <pthread.h>
#include <time.h>

#define MS UINT64_C(1000000)
#define SECOND (1000 * MS)
#define PATIENCE_NS MS /* before a waiting task gets a new worker */
#define SPARE_WORKERS 2u

struct vt_task {
    uint64_t (*run)(void *arg);
    void *arg;
    struct vt_list in_ready;
    /* It is always in the heap, so that setting it cannot fail. */
    struct vt_heap_item timer;
    uint64_t ready_ns;
    int is_woken, is_running, is_freed;
};

static pthread_mutex_t life = PTHREAD_MUTEX_INITIALIZER; /* of new and free */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* of all else */
static struct {
    pthread_cond_t has_work, needs_supervisor, has_ended;
    struct vt_list ready;
    struct vt_heap timers;
    pthread_t supervisor;
    pthread_t last_ended; /* The next thread that ends joins it. */
    int must_join;
    uint32_t workers, idle, dismissals;
    int is_called; /* a worker is on its way to the list */
    int is_closing;
    uint64_t supervised_until_ns, next_start_ns, next_dismissal_ns;
} shared;

/* ---- with the lock held -------------------------------------------------- */

static void supervise_at(uint64_t at_ns)
{
    if (at_ns < shared.supervised_until_ns) {
        shared.supervised_until_ns = at_ns;
        (void)pthread_cond_signal(&shared.needs_supervisor);
    }
}

/* Returns when a waiting task needs a new worker, or UINT64_MAX. */
static uint64_t start_due_ns(void)
{
    uint64_t at_ns;

    if (vt_list_empty(&shared.ready) || shared.is_called || shared.idle > 0) {
        return UINT64_MAX;
    }
    at_ns = PATIENCE_NS +
            VT_CONTAINER(shared.ready.next, struct vt_task, in_ready)->ready_ns;
    return at_ns > shared.next_start_ns ? at_ns : shared.next_start_ns;
}

/* One worker at a time is called, so a lack of CPU time adds no threads. */
static void call_worker(void)
{
    if (!vt_list_empty(&shared.ready) && !shared.is_called && shared.idle > 0) {
        shared.is_called = 1;
        (void)pthread_cond_signal(&shared.has_work);
    }
    supervise_at(start_due_ns());
}

static void make_ready(struct vt_task *task)
{
    task->ready_ns = vt_clock_mono_ns();
    vt_list_append(&shared.ready, &task->in_ready);
}

static void wake(struct vt_task *task)
{
    if (!task->is_woken && !task->is_running) {
        make_ready(task);
    }
    task->is_woken = 1;
}

static void set_timer(struct vt_task *task, uint64_t at_ns)
{
    (void)vt_heap_put(&shared.timers, &task->timer, at_ns);
    supervise_at(at_ns);
}

/* ---- workers ------------------------------------------------------------- */

/* Releases the lock meanwhile. */
static void run_first(void)
{
    struct vt_task *task =
        VT_CONTAINER(shared.ready.next, struct vt_task, in_ready);
    uint64_t at_ns;

    vt_list_remove(&task->in_ready);
    task->is_woken = 0;
    task->is_running = 1;
    call_worker();
    (void)pthread_mutex_unlock(&lock);
    at_ns = task->run(task->arg);
    vt_thread_stand_back(0);
    (void)pthread_mutex_lock(&lock);
    task->is_running = 0;
    if (task->is_freed) {
        task->is_woken = 0;
        (void)pthread_cond_broadcast(&shared.has_ended);
    } else if (task->is_woken) {
        make_ready(task);
    } else {
        set_timer(task, at_ns);
    }
}

static void *work(void *arg)
{
    pthread_t previous;
    int must_join;

    (void)pthread_setname_np(pthread_self(), "vt-task");
    vt_thread_give_way();
    (void)pthread_mutex_lock(&lock);
    shared.is_called = 0;
    while (!shared.is_closing) {
        if (!vt_list_empty(&shared.ready)) {
            run_first();
        } else if (shared.dismissals > 0 && shared.workers > SPARE_WORKERS) {
            shared.dismissals--;
            break;
        } else {
            shared.idle++;
            (void)pthread_cond_wait(&shared.has_work, &lock);
            shared.idle--;
            shared.is_called = 0;
        }
    }
    previous = shared.last_ended;
    must_join = shared.must_join;
    shared.last_ended = pthread_self();
    shared.must_join = 1;
    shared.workers--;
    (void)pthread_cond_broadcast(&shared.has_ended);
    (void)pthread_mutex_unlock(&lock);
    if (must_join) {
        (void)pthread_join(previous, NULL);
    }
    return arg;
}

/* With the lock held. Returns 0 if there is no thread to be had. */
static int start_worker(void)
{
    pthread_t thread;

    shared.is_called = pthread_create(&thread, NULL, work, NULL) == 0;
    shared.workers += (uint32_t)shared.is_called;
    shared.dismissals = 0;
    return shared.is_called;
}

/* ---- the supervisor, with the lock held ---------------------------------- */

/* Returns the time of the next timer. */
static uint64_t wake_due_tasks(uint64_t now_ns)
{
    struct vt_heap_item *top;

    while ((top = vt_heap_top(&shared.timers)) != NULL && top->at <= now_ns) {
        (void)vt_heap_put(&shared.timers, top, UINT64_MAX);
        wake(VT_CONTAINER(top, struct vt_task, timer));
    }
    call_worker();
    return top == NULL ? UINT64_MAX : top->at;
}

/* Returns when it has to be called again. */
static uint64_t adjust_workers(uint64_t now_ns)
{
    uint64_t at_ns;

    if (start_due_ns() <= now_ns) {
        shared.next_start_ns = now_ns + PATIENCE_NS;
        if (!start_worker()) {
            shared.next_start_ns = now_ns + SECOND;
            vt_log("node", VT_LOG_WARN,
                   "subchains wait for a thread: too many processes (ulimit "
                   "-u) or out of memory");
        }
    }
    if (now_ns >= shared.next_dismissal_ns) {
        shared.next_dismissal_ns = now_ns + SECOND;
        shared.dismissals = shared.idle > SPARE_WORKERS ? shared.idle / 2 : 0;
        for (uint32_t i = 0; i < shared.dismissals; i++) {
            (void)pthread_cond_signal(&shared.has_work);
        }
    }
    at_ns = start_due_ns();
    return shared.workers > SPARE_WORKERS && shared.next_dismissal_ns < at_ns
               ? shared.next_dismissal_ns
               : at_ns;
}

static void *supervise(void *arg)
{
    (void)pthread_setname_np(pthread_self(), "vt-tasks");
    (void)pthread_mutex_lock(&lock);
    while (!shared.is_closing) {
        const uint64_t now_ns = vt_clock_mono_ns();
        const uint64_t timer_ns = wake_due_tasks(now_ns);
        const uint64_t adjust_ns = adjust_workers(now_ns);
        const uint64_t at_ns = timer_ns < adjust_ns ? timer_ns : adjust_ns;
        const struct timespec until = {(time_t)(at_ns / SECOND),
                                       (long)(at_ns % SECOND)};

        shared.supervised_until_ns = at_ns;
        if (at_ns == UINT64_MAX) {
            (void)pthread_cond_wait(&shared.needs_supervisor, &lock);
        } else {
            (void)pthread_cond_timedwait(&shared.needs_supervisor, &lock,
                                         &until);
        }
        shared.supervised_until_ns = 0;
    }
    (void)pthread_mutex_unlock(&lock);
    return arg;
}

/* ---- life, with both locks held ------------------------------------------ */

static void end_threads(int has_supervisor)
{
    shared.is_closing = 1;
    (void)pthread_cond_signal(&shared.needs_supervisor);
    (void)pthread_cond_broadcast(&shared.has_work);
    while (shared.workers > 0) {
        (void)pthread_cond_wait(&shared.has_ended, &lock);
    }
    (void)pthread_mutex_unlock(&lock);
    if (has_supervisor) {
        (void)pthread_join(shared.supervisor, NULL);
    }
    if (shared.must_join) {
        (void)pthread_join(shared.last_ended, NULL);
    }
    (void)pthread_mutex_lock(&lock);
    shared.must_join = shared.is_closing = 0;
    vt_heap_fini(&shared.timers);
    vt_heap_init(&shared.timers, SIZE_MAX);
    (void)pthread_cond_destroy(&shared.has_work);
    (void)pthread_cond_destroy(&shared.needs_supervisor);
    (void)pthread_cond_destroy(&shared.has_ended);
}

/* Workers inherit the supervisor's mask of signals. Returns 0 on failure. */
static int start_threads(void)
{
    sigset_t before;
    int is_started;

    vt_cond_init(&shared.has_work);
    vt_cond_init(&shared.needs_supervisor);
    vt_cond_init(&shared.has_ended);
    vt_list_init(&shared.ready);
    vt_heap_init(&shared.timers, SIZE_MAX);
    vt_thread_block_signals(&before);
    is_started = start_worker() &&
                 pthread_create(&shared.supervisor, NULL, supervise, NULL) == 0;
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (!is_started) {
        end_threads(0);
    }
    return is_started;
}

static int add(struct vt_task *task)
{
    if (shared.timers.count == 0 && !start_threads()) {
        return 0;
    }
    if (vt_heap_put(&shared.timers, &task->timer, UINT64_MAX) == VT_OK) {
        return 1;
    }
    if (shared.timers.count == 0) {
        end_threads(1);
    }
    return 0;
}

/* ---- the interface ------------------------------------------------------- */

struct vt_task *vt_task_new(uint64_t (*run)(void *arg), void *arg)
{
    struct vt_task *task = vt_alloc(sizeof *task);

    if (task == NULL) {
        return NULL;
    }
    task->run = run;
    task->arg = arg;
    (void)pthread_mutex_lock(&life);
    (void)pthread_mutex_lock(&lock);
    if (!add(task)) {
        vt_free(task);
        task = NULL;
    }
    (void)pthread_mutex_unlock(&lock);
    (void)pthread_mutex_unlock(&life);
    return task;
}

void vt_task_wake(struct vt_task *task)
{
    (void)pthread_mutex_lock(&lock);
    wake(task);
    call_worker();
    (void)pthread_mutex_unlock(&lock);
}

/* It waits without `life`, so that a stuck task does not hold up the others. */
void vt_task_free(struct vt_task *task)
{
    if (task == NULL) {
        return;
    }
    (void)pthread_mutex_lock(&lock);
    task->is_freed = 1;
    (void)vt_heap_put(&shared.timers, &task->timer, UINT64_MAX);
    while (task->is_running) {
        (void)pthread_cond_wait(&shared.has_ended, &lock);
    }
    if (task->is_woken) {
        vt_list_remove(&task->in_ready);
    }
    (void)pthread_mutex_unlock(&lock);
    (void)pthread_mutex_lock(&life);
    (void)pthread_mutex_lock(&lock);
    vt_heap_remove(&shared.timers, &task->timer);
    if (shared.timers.count == 0) {
        end_threads(1);
    }
    (void)pthread_mutex_unlock(&lock);
    (void)pthread_mutex_unlock(&life);
    vt_free(task);
}
