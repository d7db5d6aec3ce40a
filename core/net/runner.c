/* SPDX-License-Identifier: Apache-2.0
 *
 * runner.c - the chain's thread: rounds of entries, ticks and one flush.
 */
#include "net/runner.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "net/links.h"
#include "net/loop.h"
#include "net/runner_int.h"

#include <sched.h>
#include <signal.h>
#include <stdio.h>

#define ROUND_MAX 1024u       /* entries between two looks at the clock */
#define UNSENT_MAX_NS 500000u /* a queued vote waits no longer than this */
#define THREAD_NAME_BYTES 16u
#define IDLE_AFTER_NS (2 * VT_IDLE_LOOK_NS)
#define SHARE_PERCENT 2u /* of a processor, for a chain that gives way */
#define NS_PER_PERCENT UINT64_C(10000000) /* of a processor, a second */

static const char *const stage_names[VT_STAGE_COUNT] = {
    "consensus", "verify", "execute", "store", "state", "net"};

static void declare_metrics(struct vt_runner *runner)
{
    char labels[96];

    for (uint32_t i = 0; i < VT_STAGE_COUNT; i++) {
        (void)snprintf(labels, sizeof labels, "chain=\"%s\",stage=\"%s\"",
                       runner->name, stage_names[i]);
        runner->cpu_metric[i] =
            vt_metric_counter("cpu_nanoseconds_total", labels,
                              "Processor time by chain and stage.");
    }
}

/* Whole seconds, so that many chains share a wake-up. */
static uint64_t next_look_offset_ns(void)
{
    static _Atomic uint64_t count;

    return atomic_fetch_add(&count, 1) * UINT64_C(1000000000) % VT_IDLE_LOOK_NS;
}

vt_status vt_runner_new(const struct vt_runner_args *args,
                        struct vt_runner **out, struct vt_err *err)
{
    struct vt_runner *runner = vt_alloc(sizeof *runner);

    if (runner == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory to run chain %.32s",
                          args->name);
    }
    runner->world.ops = &vt_runner_world_ops;
    (void)snprintf(runner->name, sizeof runner->name, "%s", args->name);
    (void)snprintf(runner->save_dir, sizeof runner->save_dir, "%s",
                   args->save_dir == NULL ? "" : args->save_dir);
    runner->pool = args->pool;
    runner->links = args->links;
    runner->miners = args->miners;
    runner->gives_way = args->gives_way;
    runner->cpu.each_s = args->cpu_max_percent * NS_PER_PERCENT;
    runner->share.each_s = SHARE_PERCENT * NS_PER_PERCENT;
    runner->on_event = args->on_event;
    runner->ctx = args->ctx;
    runner->wake_ns = UINT64_MAX;
    runner->active_ns = vt_clock_mono_ns();
    runner->look_offset_ns = next_look_offset_ns();
    runner->stop_item.kind = VT_ITEM_STOP;
    (void)sem_init(&runner->start_done, 0, 0);
    if (vt_inbox_init(&runner->inbox, args->inbox_max, runner->name) != VT_OK) {
        vt_runner_free(runner);
        return vt_err_set(err, VT_E_NOMEM, "no memory to run chain %.32s",
                          args->name);
    }
    declare_metrics(runner);
    vt_runner_lend_threads(runner, args->call_threads);
    vt_validate_set_domain("init");
    *out = runner;
    return VT_OK;
}

void vt_runner_free(struct vt_runner *runner)
{
    if (runner == NULL) {
        return;
    }
    vt_task_free(runner->inbox.task);
    vt_task_free(runner->store_task);
    vt_queue_free(runner->store_jobs);
    while (runner->spare_jobs != NULL) {
        struct vt_item *item = runner->spare_jobs;

        runner->spare_jobs = item->next;
        vt_free(item);
    }
    vt_inbox_fini(&runner->inbox);
    (void)sem_destroy(&runner->start_done);
    vt_free(runner);
}

struct vt_world *vt_runner_world(struct vt_runner *runner)
{
    return &runner->world;
}

vt_status vt_runner_queue(struct vt_runner *runner, void (*fn)(void *arg),
                          void *arg)
{
    return vt_inbox_put_call(&runner->inbox, fn, arg);
}

void vt_runner_wake(struct vt_runner *runner)
{
    vt_inbox_wake(&runner->inbox);
}

vt_status vt_runner_post(struct vt_runner *runner, void (*fn)(void *arg),
                         void *arg)
{
    const vt_status status = vt_runner_queue(runner, fn, arg);

    vt_runner_wake(runner);
    return status;
}

void vt_runner_frames(struct vt_runner *runner, struct vt_item *list)
{
    vt_inbox_put_frames(&runner->inbox, list);
}

void vt_runner_peer(struct vt_runner *runner, uint32_t peer, int up)
{
    vt_inbox_put_peer(&runner->inbox, peer, up);
}

uint64_t vt_runner_idle_until(const struct vt_runner *runner)
{
    const uint64_t now_ns = vt_clock_mono_ns();

    if (!runner->gives_way || now_ns < runner->active_ns + IDLE_AFTER_NS) {
        return 0;
    }
    return now_ns + VT_IDLE_LOOK_NS -
           (now_ns + runner->look_offset_ns) % VT_IDLE_LOOK_NS;
}

int vt_runner_is_look_due(const struct vt_runner *runner, uint64_t *turn)
{
    const uint64_t last = *turn;

    *turn = vt_runner_idle_until(runner);
    return *turn == 0 || *turn != last;
}

/* ---- the chain's thread -------------------------------------------------- */

void vt_runner_spend(struct vt_runner *runner, uint64_t ns)
{
    atomic_fetch_add(&runner->spent_ns, ns);
    atomic_fetch_add(&runner->weighed_ns, ns);
}

void vt_runner_book(struct vt_runner *runner, enum vt_stage stage)
{
    uint64_t cpu_ns = vt_clock_cpu_ns();

    vt_metric_add(runner->cpu_metric[stage], cpu_ns - runner->booked_cpu_ns);
    vt_runner_spend(runner, cpu_ns - runner->booked_cpu_ns);
    runner->booked_cpu_ns = cpu_ns;
}

/* Sends what the chain queued. */
static void flush(struct vt_runner *runner)
{
    if (runner->unsent_since_ns == 0) {
        return;
    }
    runner->unsent_since_ns = 0;
    vt_runner_book(runner, VT_STAGE_CONSENSUS);
    vt_links_flush(runner->links);
    vt_runner_book(runner, VT_STAGE_NET);
}

static void take_frame(struct vt_runner *runner, struct vt_item_frame *item)
{
    struct vt_frame frame;

    if (!runner->stopping && vt_frame_decode(vt_view_of(item->bytes, item->len),
                                             &frame, NULL) == VT_OK) {
        /* Idle peers repeat these two. One that is news leads to a job. */
        runner->was_active |=
            frame.kind != VT_FRAME_STATUS && frame.kind != VT_FRAME_CONSENSUS;
        vt_chain_on_frame(runner->chain, item->peer, &frame);
    }
    vt_free(item);
}

static void take_peer(struct vt_runner *runner, struct vt_item_peer *peer)
{
    int down;
    int up;

    vt_inbox_peer_news(&runner->inbox, peer, &down, &up);
    if (down && !runner->stopping) {
        vt_chain_on_peer(runner->chain, peer->peer, 0);
    }
    if (up && !runner->stopping) {
        vt_chain_on_peer(runner->chain, peer->peer, 1);
    }
}

static void take_call(struct vt_item_call *item)
{
    struct vt_item_call call = *item;

    vt_free(item);
    call.fn(call.arg);
}

static void on_stopped(void *ctx)
{
    struct vt_runner *runner = ctx;

    runner->stopped = 1;
}

static void take(struct vt_runner *runner, struct vt_item *item)
{
    switch (item->kind) {
    case VT_ITEM_FRAME:
        take_frame(runner, (struct vt_item_frame *)(void *)item);
        break;
    case VT_ITEM_PEER:
        runner->was_active = 1;
        take_peer(runner, (struct vt_item_peer *)(void *)item);
        break;
    case VT_ITEM_CALL:
        take_call((struct vt_item_call *)(void *)item);
        break;
    case VT_ITEM_JOB:
        runner->was_active = 1;
        vt_runner_job_done(runner, (struct vt_item_job *)(void *)item);
        break;
    case VT_ITEM_STOP:
        if (!runner->stopping) { /* a chain that did not start has no stop */
            runner->stopping = 1;
            vt_chain_stop(runner->chain, on_stopped, runner);
        }
        break;
    }
}

static void take_all(struct vt_runner *runner, struct vt_item *item)
{
    while (item != NULL) {
        struct vt_item *next = item->next; /* item may be queued again */

        take(runner, item);
        item = next;
        if (runner->unsent_since_ns != 0 &&
            vt_clock_mono_ns() - runner->unsent_since_ns > UNSENT_MAX_NS) {
            flush(runner);
        }
    }
}

/* Who gives way and has a budget keeps a small share of a processor all the
 * same: with what it takes beyond that it waits until nobody else wants to run.
 * Without a budget it would wait for all that runs on the machine, too. */
static void weigh(struct vt_runner *runner)
{
    uint64_t later_ns =
        vt_budget_spend(&runner->share, vt_clock_mono_ns(),
                        atomic_exchange(&runner->weighed_ns, 0));

    atomic_store(&runner->is_greedy, later_ns != 0);
    vt_thread_stand_back(later_ns != 0);
}

/* Waits until the deadline, takes what is there, ticks when due, sends. */
static void run_round(struct vt_runner *runner, uint64_t deadline_ns)
{
    for (uint32_t i = 0; i < ROUND_MAX; i += VT_INBOX_TAKE_MAX) {
        struct vt_item *items = vt_inbox_take(&runner->inbox, deadline_ns);

        if (items == NULL) {
            break;
        }
        take_all(runner, items);
        deadline_ns = 0;
    }
    if (runner->wake_ns != UINT64_MAX && !runner->stopped &&
        vt_clock_mono_ns() >= runner->wake_ns) {
        runner->wake_ns = UINT64_MAX;
        vt_chain_tick(runner->chain);
    }
    flush(runner);
    vt_runner_book(runner, VT_STAGE_CONSENSUS);
    if (runner->gives_way && runner->was_active) {
        runner->was_active = 0;
        runner->active_ns = vt_clock_mono_ns();
    }
    if (runner->gives_way && runner->cpu.each_s > 0) {
        weigh(runner);
    }
}

/* Nothing is taken any more: calls that got in before still run, jobs under way
 * come back. */
static void close_inbox(struct vt_runner *runner)
{
    struct vt_item *items;

    vt_inbox_close(&runner->inbox);
    runner->stopping = 1;
    do {
        items = vt_inbox_take(&runner->inbox,
                              runner->jobs_out > 0 ? UINT64_MAX : 0);
        take_all(runner, items);
    } while (items != NULL);
    flush(runner);
}

static void begin(struct vt_runner *runner)
{
    runner->has_begun = 1;
    runner->start_err = (struct vt_err)VT_ERR_INIT;
    runner->start_status = vt_chain_start(runner->chain, &runner->start_err);
    (void)sem_post(&runner->start_done);
}

static int goes_on(const struct vt_runner *runner)
{
    return runner->start_status == VT_OK &&
           !(runner->stopped && runner->jobs_out == 0);
}

/* The report of a crash tells the chain by this name. */
static void name_thread(const char *chain)
{
    char name[THREAD_NAME_BYTES];

    (void)snprintf(name, sizeof name, "vt-%.12s", chain);
    (void)pthread_setname_np(pthread_self(), name);
}

static void *chain_thread(void *arg)
{
    struct vt_runner *runner = arg;

    name_thread(runner->name);
    vt_validate_set_domain("chain");
    runner->booked_cpu_ns = vt_clock_cpu_ns();
    begin(runner);
    while (goes_on(runner)) {
        run_round(runner, runner->wake_ns);
    }
    close_inbox(runner);
    vt_runner_book(runner, VT_STAGE_CONSENSUS);
    return NULL;
}

/* The same, but it gives its thread back instead of waiting. */
static uint64_t run_borrowed(struct vt_runner *runner)
{
    if (runner->has_ended) {
        return UINT64_MAX;
    }
    vt_validate_set_domain("chain");
    vt_thread_stand_back(atomic_load(&runner->is_greedy));
    runner->booked_cpu_ns = vt_clock_cpu_ns();
    if (!runner->has_begun) {
        begin(runner);
    }
    while (goes_on(runner)) {
        uint64_t wake_ns;

        run_round(runner, 0);
        wake_ns = runner->stopped ? UINT64_MAX : runner->wake_ns;
        if (goes_on(runner) && wake_ns > vt_clock_mono_ns() &&
            vt_inbox_park(&runner->inbox)) {
            return wake_ns;
        }
    }
    close_inbox(runner);
    vt_runner_book(runner, VT_STAGE_CONSENSUS);
    runner->has_ended = 1;
    (void)sem_post(&runner->start_done);
    return UINT64_MAX;
}

static uint64_t chain_task(void *arg)
{
    struct vt_runner *runner = arg;
    uint64_t wake_ns;

    name_thread(runner->name);
    wake_ns = run_borrowed(runner);
    name_thread("task");
    return wake_ns;
}

static vt_status start_thread(struct vt_runner *runner)
{
    sigset_t before;
    int failed;

    runner->store = vt_pool_new_serial("vt-store", VT_STORE_JOBS_MAX, 0);
    vt_thread_block_signals(&before);
    failed = runner->store == NULL ||
             pthread_create(&runner->thread, NULL, chain_thread, runner) != 0;
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    runner->started = !failed;
    return failed ? VT_E_NOMEM : VT_OK;
}

static vt_status start_tasks(struct vt_runner *runner)
{
    runner->store_jobs = vt_queue_new(VT_STORE_JOBS_MAX);
    runner->store_task = vt_task_new(vt_runner_run_store_jobs, runner);
    runner->inbox.task = vt_task_new(chain_task, runner);
    if (runner->store_jobs == NULL || runner->store_task == NULL ||
        runner->inbox.task == NULL) {
        return VT_E_NOMEM;
    }
    runner->started = 1;
    vt_task_wake(runner->inbox.task);
    return VT_OK;
}

static void await_chain(struct vt_runner *runner)
{
    while (sem_wait(&runner->start_done) != 0) {
        /* interrupted by a signal */
    }
}

vt_status vt_runner_start(struct vt_runner *runner, struct vt_chain *chain,
                          struct vt_err *err)
{
    runner->chain = chain;
    if ((runner->gives_way ? start_tasks : start_thread)(runner) != VT_OK) {
        vt_pool_free(runner->store);
        return vt_err_set(err, VT_E_NOMEM,
                          "no thread for chain %s: too many processes (ulimit "
                          "-u) or out of memory",
                          runner->name);
    }
    await_chain(runner);
    if (runner->start_status != VT_OK && err != NULL) {
        *err = runner->start_err;
    }
    return runner->start_status;
}

void vt_runner_stop(struct vt_runner *runner)
{
    if (!runner->started) {
        return;
    }
    /* after a failed start nobody takes it, which is fine */
    vt_inbox_put_item(&runner->inbox, &runner->stop_item);
    if (runner->gives_way) {
        await_chain(runner);
    } else {
        (void)pthread_join(runner->thread, NULL);
    }
    runner->started = 0;
    vt_miner_free(runner->miner);
    runner->miner = NULL;
    vt_pool_free(runner->store);
    vt_pool_free(runner->signer);
    runner->signer = NULL;
    /* a worker whose job came back may not have let go of the inbox yet */
    while (atomic_load(&runner->touching) > 0) {
        (void)sched_yield();
    }
}
