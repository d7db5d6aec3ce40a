/* SPDX-License-Identifier: Apache-2.0
 *
 * costs.c - for figures instead of faults: work takes as long as it takes.
 *
 * What a node computes is the real thing, so it is timed while it runs. The
 * signatures are cheap ones: each check is counted and costs what one of the
 * real scheme does. A node has one thread for its chain and some processors for
 * that and the pool; what comes while the thread is busy waits its turn. What
 * the simulator does for itself is left out, and so are encryption and system
 * calls of links. Two such runs are alike, not equal.
 *
 * With a slowdown, work is counted instead of timed: signature checks, hashed
 * blocks, gas, and the frames and bytes on links. Such runs are deterministic.
 */
#include "sim/cluster.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/hash_count.h"
#include "ledger/exec_count.h"

#include <stdlib.h>
#include <time.h>

#define SECOND_NS UINT64_C(1000000000)

/* Costs on the reference processor, roughly one AVX2 server core. Hashing
 * also stands for the decoding and execution that go with it. */
#define CHECK_NS 55000u
#define GAS_NS 1u
#define HASH_BLOCK_NS 500u
#define FRAME_NS 10000u /* at each end of a link */
#define BYTE_NS 2u      /* likewise */

/* Schemes have no room for a context. */
static _Thread_local struct sim_cluster *counted;

static uint64_t cpu_ns(const struct sim_cluster *c)
{
    struct timespec t = {0};

    if (c->args->slowdown > 0) {
        return vt_hash_block_count() * HASH_BLOCK_NS;
    }
    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
    return (uint64_t)t.tv_sec * SECOND_NS + (uint64_t)t.tv_nsec;
}

/* ---- signatures ---------------------------------------------------------- */

static void count(uint32_t checks)
{
    if (counted->timer != NULL) {
        counted->timer->checks += checks;
    }
}

static vt_status verify(struct vt_view pk, const uint8_t msg[32],
                        struct vt_view sig, uint32_t *verdict)
{
    count(1);
    return counted->scheme->verify(pk, msg, sig, verdict);
}

static vt_status verify_many(struct vt_tab items, uint8_t *verdicts)
{
    count(items.count);
    return counted->scheme->verify_many(items, verdicts);
}

void vt_sim_costs_begin(struct sim_cluster *c)
{
    if (c->args->cores > 0) {
        counted = c;
        c->counted_scheme = *c->scheme;
        c->counted_scheme.verify = verify;
        c->counted_scheme.verify_many = verify_many;
        c->schemes.scheme[0] = &c->counted_scheme;
    }
}

/* ---- timers -------------------------------------------------------------- */

void vt_sim_timer_begin(struct sim_cluster *c, struct sim_timer *timer)
{
    if (c->args->cores == 0) {
        return;
    }
    timer->outer = c->timer;
    timer->checks = 0;
    timer->aside_ns = 0;
    timer->link_ns = 0;
    c->timer = timer;
    timer->start_ns = cpu_ns(c);
}

uint64_t vt_sim_timer_end(struct sim_cluster *c, struct sim_timer *timer)
{
    uint64_t check_ns = c->args->check_ns;
    uint64_t passed;

    if (c->args->cores == 0) {
        return 0;
    }
    passed = cpu_ns(c) - timer->start_ns;
    c->timer = timer->outer;
    if (timer->outer != NULL) {
        timer->outer->aside_ns += passed;
    }
    passed -= timer->aside_ns;
    if (c->args->slowdown == 0) {
        return passed + timer->checks * check_ns;
    }
    passed += timer->checks * (check_ns > 0 ? check_ns : CHECK_NS);
    return (passed + timer->link_ns) * c->args->slowdown;
}

void vt_sim_charge_frames(struct sim_cluster *c, uint32_t frames, size_t bytes)
{
    if (c->timer != NULL) {
        c->timer->link_ns += frames * (FRAME_NS + (uint64_t)bytes * BYTE_NS);
    }
}

/* ---- processors ---------------------------------------------------------- */

/* The one that is free first works that long more. Returns until when. */
static uint64_t occupy(struct sim_node *node, uint64_t cost_ns)
{
    uint64_t now = node->cluster->now_ns;
    uint64_t *first = &node->core_free_at[0];

    for (uint32_t i = 1; i < node->cluster->args->cores; i++) {
        if (node->core_free_at[i] < *first) {
            first = &node->core_free_at[i];
        }
    }
    *first = (*first > now ? *first : now) + cost_ns;
    return *first;
}

void vt_sim_charge(struct sim_node *node, uint64_t cost_ns)
{
    uint64_t now = node->cluster->now_ns;

    if (cost_ns > 0) { /* the thread goes before the pool */
        node->thread_free_at =
            (node->thread_free_at > now ? node->thread_free_at : now) + cost_ns;
        (void)occupy(node, cost_ns);
    }
}

uint64_t vt_sim_gas_ns(const struct sim_cluster *c, uint64_t gas)
{
    return gas * GAS_NS * (c->args->slowdown > 0 ? c->args->slowdown : 1);
}

uint64_t vt_sim_job_run(const struct sim_cluster *c, struct vt_job *job)
{
    const int is_timed = c->args->cores > 0 && c->args->slowdown == 0;
    const struct vt_exec_count before = vt_exec_counted();
    struct vt_exec_count after;
    uint64_t gas;

    job->fn(job);
    after = vt_exec_counted();
    if (after.txs == before.txs) {
        return 0;
    }
    /* A timed run has already measured its contracts. */
    gas = is_timed ? 0 : after.gas - before.gas;
    return vt_sim_gas_ns(c, gas > c->args->min_gas ? gas : c->args->min_gas);
}

uint64_t vt_sim_job_costs(struct sim_node *node, struct vt_job *job)
{
    struct sim_timer timer;
    uint64_t gas_ns;

    vt_sim_timer_begin(node->cluster, &timer);
    gas_ns = vt_sim_job_run(node->cluster, job);
    if (job->stage == VT_STAGE_VERIFY) {
        node->cluster->result->checks += timer.checks;
    }
    return occupy(node, gas_ns + vt_sim_timer_end(node->cluster, &timer));
}

/* ---- turns --------------------------------------------------------------- */

static int takes_time(const struct sim_event *ev)
{
    return ev->kind == SIM_TICK || ev->kind == SIM_FRAME ||
           ev->kind == SIM_JOB || ev->kind == SIM_LINK ||
           ev->kind == SIM_WORK || ev->kind == SIM_ANCHOR;
}

static void call_next(struct sim_node *node)
{
    if (!node->is_called && !vt_list_empty(&node->turns)) {
        node->is_called = 1;
        (void)vt_sim_post(node->cluster, SIM_TURN, node->index,
                          node->thread_free_at, 0);
    }
}

static void take(struct sim_node *node, struct sim_event *ev)
{
    struct sim_cluster *c = node->cluster;
    struct sim_timer timer;

    vt_sim_timer_begin(c, &timer);
    if (ev->kind == SIM_FRAME && node->up) {
        vt_sim_charge_frames(c, 1, ev->len);
    }
    vt_sim_on_event(c, ev);
    vt_sim_charge(node, vt_sim_timer_end(c, &timer));
    vt_free(ev);
    call_next(node);
}

void vt_sim_take_turn(struct sim_cluster *c, struct sim_event *ev)
{
    struct sim_node *node = ev->node < c->slots ? &c->nodes[ev->node] : NULL;

    if (c->args->cores > 0 && node != NULL && takes_time(ev)) {
        if (!vt_list_empty(&node->turns) || node->thread_free_at > c->now_ns) {
            vt_list_append(&node->turns, &ev->turn);
            call_next(node);
        } else {
            take(node, ev);
        }
        return;
    }
    if (ev->kind == SIM_TURN) {
        node->is_called = 0;
        if (!vt_list_empty(&node->turns)) {
            struct sim_event *next =
                VT_CONTAINER(node->turns.next, struct sim_event, turn);

            vt_list_remove(&next->turn);
            take(node, next);
        }
    } else {
        vt_sim_on_event(c, ev);
    }
    vt_free(ev);
}

void vt_sim_turns_free(struct sim_node *node)
{
    while (!vt_list_empty(&node->turns)) {
        struct sim_event *ev =
            VT_CONTAINER(node->turns.next, struct sim_event, turn);

        vt_list_remove(&ev->turn);
        vt_free(ev);
    }
}

/* ---- figures ------------------------------------------------------------- */

static int by_size(const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *)a;
    uint64_t y = *(const uint64_t *)b;

    return (x > y) - (x < y);
}

void vt_sim_costs_end(struct sim_cluster *c)
{
    uint64_t *waited_ns = vt_alloc_array(c->tx_count + 1u, sizeof *waited_ns);
    uint64_t first_ns = UINT64_MAX;
    uint64_t last_ns = 0;
    size_t n = 0;

    for (size_t i = 0; waited_ns != NULL && i < c->tx_count; i++) {
        const struct sim_tx *tx = &c->txs[i];

        if (tx->final_ns > 0) {
            first_ns = tx->offered_ns < first_ns ? tx->offered_ns : first_ns;
            last_ns = tx->final_ns > last_ns ? tx->final_ns : last_ns;
            waited_ns[n++] = tx->final_ns - tx->offered_ns;
        }
    }
    if (n > 0) {
        qsort(waited_ns, n, sizeof *waited_ns, by_size);
        c->result->txs_per_second = n * SECOND_NS / (last_ns - first_ns + 1);
        c->result->p50_ns = waited_ns[n / 2];
        c->result->p99_ns = waited_ns[n - 1 - n / 100];
    }
    vt_free(waited_ns);
}
