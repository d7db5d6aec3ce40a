/* SPDX-License-Identifier: Apache-2.0
 *
 * events.c - who hears of a chain's events, and the events as they happen.
 *
 * A subscriber has one place, the next event it has not got. A block of that
 * height is sent as it comes; when one further on comes, or the subscriber
 * asked for the past or for transactions, blocks are read from the chain
 * (past.c). So it does not matter where a block got lost on the way: nobody
 * misses one.
 */
#include "api/events/events.h"

#include "api/events/past.h"
#include "api/events/seen.h"
#include "api/events/watch.h"
#include "api/show.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "plugin/host.h"

#include <event2/event.h>

#include <inttypes.h>
#include <stdio.h>

#define FEED_MAX 1024u        /* events on their way to the loop */
#define HEARTBEAT_TICKS 15u   /* of the refresh clock */
#define RECHECKS_PER_TICK 32u /* on average, of subscribers with a watch */

/* An event on its way from the chain's thread. */
struct news {
    struct vt_list list;
    struct vt_api_chain *chain;
    struct vt_block *block; /* NULL: halted */
    char text[256];
};

/* Few may read at once, and time is short, so those who have waited go first.
 */
static void advance_all(struct vt_events *events)
{
    struct vt_list served;

    vt_list_init(&served);
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->was_served) {
            sub->was_served = false;
            vt_list_remove(item);
            vt_list_append(&served, item);
        }
    }
    vt_list_splice(&events->subs, &served);
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        vt_sub_advance(VT_CONTAINER(item, struct vt_sub, list));
    }
}

static void on_slice_over(evutil_socket_t, short, void *ctx)
{
    struct vt_events *events = ctx;

    if (events->slice.was_too_short) {
        events->slice.was_too_short = false;
        advance_all(events);
    }
}

static void on_kick(evutil_socket_t fd, short what, void *ctx)
{
    (void)fd;
    (void)what;
    advance_all(ctx);
}

/* Blocks without an event for it need not be looked through again. An error
 * comes back with the next acknowledgement. */
static void move_idle(struct vt_events *events)
{
    VT_LIST_FOR (item, &events->subs) {
        const struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->cursor != NULL) {
            (void)vt_events_ack(events, sub->cursor, &sub->cursor->at,
                                &sub->cursor->seen);
        }
    }
}

/* ---- news ---------------------------------------------------------------- */

static void news_free(struct news *news)
{
    vt_block_unref(news->block);
    vt_free(news);
}

/* For one that is behind. Who takes nothing at all would else be waited for as
 * long as it likes. An index is waited for, because its database may pause for
 * seconds, and a new subscription would undo its open transaction. */
static void miss_final(struct vt_sub *sub, const struct vt_event_text *event)
{
    if ((sub->wants & VT_WANT_INDEX) == 0 &&
        sub->taker->backlog(sub->ctx) >= VT_BACKLOG_LOW) {
        sub->missed += event->data.len;
    }
    if (sub->missed > VT_BACKLOG_MAX) {
        vt_sub_evict(sub, VT_TOO_SLOW);
    } else {
        vt_sub_advance(sub);
    }
}

static void tell_final(struct vt_sub *sub, const struct vt_block *block,
                       const struct vt_event_text *event)
{
    const uint64_t height = block->header.height;
    const struct vt_place behind = {height + 1, 0};

    if (height < sub->next.height || !vt_sub_keep_unless_forked(sub)) {
        return;
    }
    if (height > sub->next.height || (sub->wants & VT_WANT_TXS) != 0 ||
        sub->reading != NULL || sub->told != NULL || !sub->has_begun ||
        !vt_sub_is_checked(sub)) {
        miss_final(sub, event);
    } else if ((sub->wants & VT_WANT_FINAL) != 0 && vt_sub_enter(sub, block)) {
        sub->next = behind;
        (void)vt_sub_send(sub, event, &behind);
    }
}

static void tell_news(struct vt_events *events, const struct news *news)
{
    struct vt_buf data = VT_BUF_INIT(VT_SHOW_EVENT_MAX);
    uint64_t height = news->block != NULL ? news->block->header.height
                                          : vt_events_newest(news->chain);
    char id[VT_EVENT_ID_MAX + 1];
    struct vt_event_text event = {.name = "final", .id = id};

    if (news->block != NULL) {
        vt_show_final(news->chain, news->block, &data);
    } else {
        vt_show_halted(news->chain, height, news->text, &data);
        vt_watch_wake_all(events);
    }
    (void)snprintf(id, sizeof id, "%" PRIu64, height);
    event.data = vt_buf_view(&data);
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->chain != news->chain) {
            continue;
        }
        if (data.failed != VT_OK) {
            vt_sub_evict(sub, "an event cannot be encoded");
        } else if (news->block != NULL) {
            tell_final(sub, news->block, &event);
        } else if ((sub->wants & VT_WANT_HALTED) != 0 && sub->has_begun) {
            (void)vt_sub_send_halted(sub, event.data);
        }
    }
    vt_buf_fini(&data);
}

static void drain(struct vt_events *events, int must_tell)
{
    struct vt_list list;

    vt_list_init(&list);
    (void)pthread_mutex_lock(&events->lock);
    events->is_told = 0;
    events->feed_count = 0;
    while (!vt_list_empty(&events->feed)) {
        struct vt_list *item = events->feed.next;

        vt_list_remove(item);
        vt_list_append(&list, item);
    }
    (void)pthread_mutex_unlock(&events->lock);
    while (!vt_list_empty(&list)) {
        struct news *news = VT_CONTAINER(list.next, struct news, list);

        vt_list_remove(&news->list);
        if (must_tell) {
            tell_news(events, news);
        }
        news_free(news);
    }
}

static void on_loop(void *arg)
{
    struct vt_events *events = arg;

    drain(events, !events->node->hops.is_stopping);
}

static void feed(struct vt_events *events, struct news *news)
{
    int is_lost;
    int must_tell;

    (void)pthread_mutex_lock(&events->lock);
    /* a lost block is found by its gap; a halt comes at most twice */
    is_lost = news->block != NULL && events->feed_count >= FEED_MAX;
    must_tell = !is_lost && !events->is_told;
    if (!is_lost) {
        events->feed_count++;
        events->is_told = 1;
        vt_list_append(&events->feed, &news->list);
    }
    (void)pthread_mutex_unlock(&events->lock);
    if (is_lost) {
        news_free(news);
    }
    if (must_tell &&
        vt_loop_post(events->node->args.loop, on_loop, events) != VT_OK) {
        (void)pthread_mutex_lock(&events->lock);
        events->is_told = 0; /* the clock will look */
        (void)pthread_mutex_unlock(&events->lock);
    }
}

void vt_events_on_event(struct vt_events *events, struct vt_api_chain *chain,
                        const struct vt_chain_event *event)
{
    struct news *news;

    if ((event->type != VT_CHAIN_FINAL && event->type != VT_CHAIN_HALTED) ||
        atomic_load(&chain->subscribers) == 0) {
        return;
    }
    news = vt_alloc(sizeof *news);
    if (news == NULL) {
        return; /* a gap, see above */
    }
    news->chain = chain;
    if (event->type == VT_CHAIN_FINAL) {
        news->block = vt_block_ref(event->block);
    } else {
        (void)snprintf(news->text, sizeof news->text, "%s", event->text);
    }
    feed(events, news);
}

void vt_events_remove_chain(struct vt_events *events,
                            const struct vt_api_chain *chain)
{
    drain(events, !events->node->hops.is_stopping);
    vt_watch_wake_all(events);
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->chain == chain) {
            vt_sub_evict(sub, "the chain was closed on this node; subscribe "
                              "again to learn whether it is back");
        }
    }
    vt_seen_remove_chain(events, chain);
}

static void watch_chains(struct vt_events *events)
{
    for (uint32_t i = 0; i < events->node->chain_count; i++) {
        struct vt_api_chain *chain = events->node->chains[i];

        if (chain != NULL && chain->far == NULL) {
            vt_seen_check(events, chain);
            vt_seen_watch(events, chain);
        }
    }
}

/* Few blocks have events of contracts, so the heartbeat of such a stream tells
 * how far it is, and comes at every tick of its replay. */
static void beat(struct vt_sub *sub)
{
    const int is_replaying =
        (sub->wants & VT_WANT_CONTRACT) != 0 && !sub->has_caught_up;

    if (sub->taker->heartbeat != NULL &&
        (is_replaying || sub->events->ticks % HEARTBEAT_TICKS == 0)) {
        sub->taker->heartbeat(sub->ctx);
    }
    if (is_replaying) {
        sub->has_caught_up = sub->next.height > vt_events_newest(sub->chain);
    }
}

/* The right is also checked before each event, so this only frees a place. */
static bool is_recheck_due(const struct vt_sub *sub)
{
    return sub->watch == nullptr ||
           sub->ticks % (1 + sub->events->count / RECHECKS_PER_TICK) == 0;
}

void vt_events_on_clock(struct vt_events *events)
{
    drain(events, 1);
    vt_watch_sweep(events);
    vt_watch_wake_all(events);
    events->ticks++;
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        sub->ticks++;
        if (!is_recheck_due(sub) || vt_sub_keep_if_allowed(sub)) {
            beat(sub);
            vt_sub_send_findings(sub);
        }
    }
    advance_all(events);
    move_idle(events);
    watch_chains(events);
}

/* ---- all of them --------------------------------------------------------- */

vt_status vt_events_new(struct vt_api_node *node, struct vt_events **out)
{
    struct vt_events *events = vt_alloc(sizeof *events);

    if (events == NULL) {
        return VT_E_NOMEM;
    }
    events->node = node;
    vt_list_init(&events->subs);
    vt_list_init(&events->asleep);
    vt_list_init(&events->feed);
    (void)pthread_mutex_init(&events->lock, NULL);
    events->kick =
        event_new(vt_loop_base(node->args.loop), -1, 0, on_kick, events);
    events->slice.over =
        evtimer_new(vt_loop_base(node->args.loop), on_slice_over, events);
    events->metric_count =
        vt_metric_gauge("api_subscribers", NULL, "Subscribers of events.");
    events->metric_evicted = vt_metric_counter(
        "api_evicted_total", NULL,
        "Subscribers disconnected because they were too slow.");
    events->metric_reads = vt_metric_counter(
        "api_event_reads_total", NULL, "Reads of blocks for subscribers.");
    if (events->kick == NULL || events->slice.over == NULL) {
        vt_events_free(events);
        return VT_E_NOMEM;
    }
    *out = events;
    return VT_OK;
}

void vt_events_stop(struct vt_events *events)
{
    vt_watch_wake_all(events);
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        sub->taker->end(sub->ctx);
        vt_sub_free(sub);
    }
    (void)event_del(events->kick);
    (void)event_del(events->slice.over);
}

void vt_events_free(struct vt_events *events)
{
    if (events == NULL) {
        return;
    }
    drain(events, 0);
    if (events->kick != NULL) {
        event_free(events->kick);
    }
    if (events->slice.over != NULL) {
        event_free(events->slice.over);
    }
    vt_cursors_close(events->cursors);
    (void)pthread_mutex_destroy(&events->lock);
    vt_free(events);
}
