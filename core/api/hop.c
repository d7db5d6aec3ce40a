/* SPDX-License-Identifier: Apache-2.0
 *
 * hop.c - the way of a question to a chain's thread, or to the pool when the
 * chain is far, and back to the loop. The
 * way back never fails: it is a list, and posting to the loop only makes the
 * loop look at it sooner.
 */
#include "api/hop.h"

#include "base/alloc.h"

static void on_chain(void *arg)
{
    struct vt_hop *hop = arg;

    if (hop->ask(hop)) {
        vt_hop_return(hop);
    }
}

static void release(struct vt_hop *hop)
{
    if (hop->release != NULL) {
        hop->release(hop);
    }
}

static void hop_free(struct vt_hop *hop)
{
    hop->route.hops->count--;
    hop->route.hops->count_with_turns -= hop->turns != nullptr;
    if (hop->counter != NULL) {
        (*hop->counter)--;
    }
    release(hop);
    vt_free(hop);
}

static void set_unwoken(struct vt_hops *hops, struct vt_runner *runner)
{
    if (hops->unwoken != NULL && hops->unwoken != runner) {
        vt_runner_wake(hops->unwoken);
    }
    hops->unwoken = runner;
}

void vt_hops_begin_burst(struct vt_hops *hops)
{
    hops->is_in_burst = 1;
}

void vt_hops_end_burst(struct vt_hops *hops)
{
    hops->is_in_burst = 0;
    set_unwoken(hops, NULL);
}

static vt_status post(struct vt_hop *hop)
{
    const struct vt_hop_route *route = &hop->route;

    if (route->runner == NULL) {
        return vt_pool_submit(route->pool, on_chain, hop);
    }
    if (!route->hops->is_in_burst) {
        return vt_runner_post(route->runner, on_chain, hop);
    }
    set_unwoken(route->hops, route->runner);
    return vt_runner_queue(route->runner, on_chain, hop);
}

/* Returns false if the chain's own queue is full. The next job that comes or
 * goes then tries again. */
static bool give_turns(struct vt_turns *turns)
{
    struct vt_turn *turn;

    while ((turn = vt_turns_next(turns)) != nullptr) {
        struct vt_hop *hop = VT_CONTAINER(turn, struct vt_hop, turn);

        if (hop->route.hops->is_stopping || post(hop) != VT_OK) {
            return false;
        }
        vt_turns_start(turns, turn);
    }
    return true;
}

/* Jobs that wait leave half of the API's places to those that need not. */
static bool line_up(struct vt_hop *hop)
{
    struct vt_turns *turns = hop->turns;

    if (!vt_turns_join(turns, &hop->turn)) {
        return false;
    }
    if ((!give_turns(turns) ||
         hop->route.hops->count_with_turns > VT_API_HOPS_MAX / 2) &&
        hop->turn.is_waiting) {
        vt_turns_leave(turns, &hop->turn);
        return false;
    }
    return true;
}

static void end(struct vt_hop *hop)
{
    if (hop->turns != NULL) {
        vt_turns_leave(hop->turns, &hop->turn);
        (void)give_turns(hop->turns);
    }
    hop_free(hop);
}

vt_status vt_hop_send(const struct vt_hop_route *route, struct vt_hop *job,
                      size_t size)
{
    struct vt_hops *hops = route->hops;
    const int is_full =
        hops->is_stopping || job->is_excess || hops->count == VT_API_HOPS_MAX;
    struct vt_hop *hop = is_full ? NULL : vt_memdup(job, size);

    if (hop == NULL) {
        release(job);
        return is_full ? VT_E_LIMIT : VT_E_NOMEM;
    }
    hop->route = *route;
    vt_list_init(&hop->list);
    hops->count++;
    hops->count_with_turns += hop->turns != nullptr;
    if (hop->counter != NULL) {
        (*hop->counter)++;
    }
    if (job->turns != NULL ? !line_up(hop) : post(hop) != VT_OK) {
        hop_free(hop);
        return VT_E_LIMIT;
    }
    if (job->holder != NULL) {
        *job->holder = hop;
    }
    return VT_OK;
}

static void on_loop(void *arg)
{
    vt_hops_drain(arg);
}

void vt_hop_return(struct vt_hop *hop)
{
    struct vt_hops *hops = hop->route.hops;
    int must_tell;

    (void)pthread_mutex_lock(&hops->lock);
    vt_list_append(&hops->returned, &hop->list);
    must_tell = !hops->is_told;
    hops->is_told = 1;
    (void)pthread_mutex_unlock(&hops->lock);
    if (must_tell && vt_loop_post(hops->loop, on_loop, hops) != VT_OK) {
        /* the clock will look */
        (void)pthread_mutex_lock(&hops->lock);
        hops->is_told = 0;
        (void)pthread_mutex_unlock(&hops->lock);
    }
}

static void finish(struct vt_hop *hop)
{
    if (hop->holder != NULL) {
        *hop->holder = NULL;
    }
    if (hop->tell != NULL && !hop->route.hops->is_stopping) {
        hop->tell(hop);
    }
    end(hop);
}

void vt_hops_drain(struct vt_hops *hops)
{
    struct vt_list list;

    vt_list_init(&list);
    (void)pthread_mutex_lock(&hops->lock);
    hops->is_told = 0;
    while (!vt_list_empty(&hops->returned)) {
        struct vt_list *item = hops->returned.next;

        vt_list_remove(item);
        vt_list_append(&list, item);
    }
    (void)pthread_mutex_unlock(&hops->lock);
    while (!vt_list_empty(&list)) {
        struct vt_list *item = list.next;

        vt_list_remove(item);
        finish(VT_CONTAINER(item, struct vt_hop, list));
    }
}

void vt_hop_forget(struct vt_hop *hop)
{
    hop->holder = NULL;
    if (hop->turns != NULL && hop->turn.is_waiting) {
        vt_turns_leave(hop->turns, &hop->turn);
        hop_free(hop);
    } else if (hop->take_back != NULL && hop->take_back(hop)) {
        end(hop);
    }
}
