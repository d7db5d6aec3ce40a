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
#include "api/show.h"

#include "api/subs.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "plugin/host.h"

#include <event2/event.h>

#include <inttypes.h>
#include <stdio.h>

#define SUBS_MAX 128u
#define FEED_MAX 1024u      /* events on their way to the loop */
#define HEARTBEAT_TICKS 15u /* of the refresh clock */

/* An event on its way from the chain's thread. */
struct news {
    struct vt_list list;
    struct vt_api_chain *chain;
    struct vt_block *block; /* NULL: halted */
    char text[256];
};

struct vt_events {
    struct vt_api *api;
    struct vt_list subs;
    uint32_t count, ticks;
    struct event *kick; /* somebody has taken all it was sent */
    uint32_t metric_count, metric_evicted;

    pthread_mutex_t lock; /* of the three below */
    struct vt_list feed;
    uint32_t feed_count;
    int is_told;
};

/* ---- one subscriber ------------------------------------------------------ */

void vt_sub_free(struct vt_sub *sub)
{
    struct vt_events *events = sub->events;

    vt_sub_forget(sub);
    vt_list_remove(&sub->list);
    atomic_fetch_sub(&sub->chain->subscribers, 1);
    vt_metric_set(events->metric_count, --events->count);
    vt_free(sub);
}

void vt_sub_evict(struct vt_sub *sub, const char *why)
{
    struct vt_buf data = VT_BUF_INIT(1024);
    char id[VT_EVENT_ID_MAX + 1];
    struct vt_event_text event = {.name = "evicted", .id = id};

    vt_place_id(&sub->sent, id);
    (void)vt_buf_printf(&data,
                        "{\"chain\":\"%s\",\"last\":\"%s\",\"reason\":\"%s\"}",
                        sub->chain->name, id, why);
    event.data = vt_buf_view(&data);
    vt_metric_add(sub->events->metric_evicted, 1);
    (void)sub->taker->put(sub->ctx, &event);
    sub->taker->end(sub->ctx);
    vt_buf_fini(&data);
    vt_sub_free(sub);
}

static const char too_slow[] =
    "too slow: reconnect with Last-Event-ID to go on";

/* Evicts a subscriber that has lost its right. Returns 1 if it is still there.
 */
static int keep_if_allowed(struct vt_sub *sub)
{
    if (sub->taker->is_allowed == NULL || sub->taker->is_allowed(sub->ctx)) {
        return 1;
    }
    vt_sub_evict(sub, "the right to subscribe has ended");
    return 0;
}

int vt_sub_send(struct vt_sub *sub, const struct vt_event_text *event,
                const struct vt_place *behind)
{
    const size_t backlog = sub->taker->backlog(sub->ctx);

    if (!keep_if_allowed(sub)) {
        return 0;
    }
    /* one long event is for everybody who took all others */
    if (backlog >= VT_BACKLOG_LOW &&
        backlog + event->data.len > VT_BACKLOG_MAX) {
        vt_sub_evict(sub, too_slow);
        return 0;
    }
    if (sub->taker->put(sub->ctx, event) != VT_OK) {
        vt_sub_evict(sub, "no memory for an event");
        return 0;
    }
    sub->sent = *behind;
    sub->missed = 0;
    return 1;
}

uint64_t vt_events_newest(struct vt_api_chain *chain)
{
    uint64_t height;

    (void)pthread_mutex_lock(&chain->lock);
    height = chain->snap.status.executed_height;
    (void)pthread_mutex_unlock(&chain->lock);
    return height;
}

/* Few may read the past at once: who was asked first is last the next time, so
 * that all get their turn. */
static void advance_all(struct vt_events *events)
{
    struct vt_list *first;

    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        vt_sub_advance(VT_CONTAINER(item, struct vt_sub, list));
    }
    if (!vt_list_empty(&events->subs)) {
        first = events->subs.next;
        vt_list_remove(first);
        vt_list_append(&events->subs, first);
    }
}

static void on_kick(evutil_socket_t fd, short what, void *ctx)
{
    (void)fd;
    (void)what;
    advance_all(ctx);
}

void vt_events_kick(struct vt_events *events)
{
    event_active(events->kick, EV_TIMEOUT, 0);
}

/* ---- how far it is ------------------------------------------------------- */

static struct vt_sub *sub_at(struct vt_events *events,
                             const struct vt_cursor *cursor)
{
    VT_LIST_FOR (item, &events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->cursor == cursor) {
            return sub;
        }
    }
    return NULL;
}

vt_status vt_events_ack(struct vt_events *events, struct vt_cursor *cursor,
                        const struct vt_place *at)
{
    const struct vt_sub *sub = sub_at(events, cursor);

    if (sub != NULL && vt_place_cmp(at, &sub->sent) >= 0) {
        /* between the last event it got and the next one nothing is for it */
        at = sub->told == NULL ? &sub->next : &sub->sent;
    }
    return vt_cursors_move(events->api->cursors, cursor, at);
}

vt_status vt_events_forget(struct vt_events *events, struct vt_cursor *cursor)
{
    struct vt_sub *sub = sub_at(events, cursor);

    if (sub != NULL) {
        vt_sub_evict(sub, "its cursor is forgotten");
    }
    return vt_cursors_remove(events->api->cursors, cursor);
}

/* Blocks without an event for it need not be looked through again. An error
 * comes back with the next acknowledgement. */
static void move_idle(struct vt_events *events)
{
    VT_LIST_FOR (item, &events->subs) {
        const struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->cursor != NULL) {
            (void)vt_events_ack(events, sub->cursor, &sub->cursor->at);
        }
    }
}

/* Finds or makes the cursor; whoever used it before is cut off. Returns 0 when
 * there are too many. */
static int take_cursor(struct vt_sub *sub, const struct vt_wish *wish)
{
    struct vt_cursors *cursors = sub->events->api->cursors;
    const struct vt_hash *scope = vt_hash_is_zero(&wish->cursor_scope)
                                      ? &sub->chain->id
                                      : &wish->cursor_scope;
    struct vt_sub *other;

    sub->cursor = vt_cursors_find(cursors, scope, wish->cursor);
    if (sub->cursor != NULL) {
        other = sub_at(sub->events, sub->cursor);
        if (other != NULL) {
            vt_sub_evict(other, "another subscriber goes on with this cursor");
        }
        if (wish->is_reconnect &&
            wish->from.height <= vt_events_newest(sub->chain) + 1) {
            /* an error comes back with the next acknowledgement */
            (void)vt_cursors_move(cursors, sub->cursor, &wish->from);
        }
        sub->next = sub->cursor->at;
        return 1;
    }
    return vt_cursors_add(cursors, scope, wish->cursor, &sub->next,
                          &sub->cursor) == VT_OK;
}

struct vt_sub *vt_sub_new(struct vt_events *events, struct vt_api_chain *chain,
                          const struct vt_wish *wish,
                          const struct vt_taker *taker, void *ctx)
{
    struct vt_sub *sub = vt_alloc(sizeof *sub);

    if (sub == NULL) {
        return NULL;
    }
    sub->events = events;
    sub->chain = chain;
    sub->taker = taker;
    sub->ctx = ctx;
    sub->wants = wish->wants;
    sub->wants_proof = wish->wants_proof;
    /* counted first, looked then: a block between is either seen by the look
     * or fed by the chain; and both before the client can know it is heard */
    atomic_fetch_add(&chain->subscribers, 1);
    sub->next = wish->from;
    if (!wish->has_from) {
        sub->next.height = vt_events_newest(chain) + 1;
    }
    if (wish->cursor[0] != '\0' && !take_cursor(sub, wish)) {
        atomic_fetch_sub(&chain->subscribers, 1);
        vt_free(sub);
        return NULL;
    }
    sub->sent = sub->next;
    vt_list_append(&events->subs, &sub->list);
    vt_metric_set(events->metric_count, ++events->count);
    return sub;
}

/* ---- news ---------------------------------------------------------------- */

static void news_free(struct news *news)
{
    vt_block_unref(news->block);
    vt_free(news);
}

/* For one that is behind. Who takes nothing at all would else be waited for as
 * long as it likes. */
static void miss_final(struct vt_sub *sub, const struct vt_event_text *event)
{
    if (sub->taker->backlog(sub->ctx) >= VT_BACKLOG_LOW) {
        sub->missed += event->data.len;
    }
    if (sub->missed > VT_BACKLOG_MAX) {
        vt_sub_evict(sub, too_slow);
    } else {
        vt_sub_advance(sub);
    }
}

static void tell_final(struct vt_sub *sub, uint64_t height,
                       const struct vt_event_text *event)
{
    const struct vt_place behind = {height + 1, 0};

    if (height < sub->next.height) {
        return;
    }
    if (height > sub->next.height || (sub->wants & VT_WANT_TXS) != 0 ||
        sub->reading != NULL || sub->told != NULL) {
        miss_final(sub, event);
    } else if ((sub->wants & VT_WANT_FINAL) != 0) {
        sub->next = behind;
        (void)vt_sub_send(sub, event, &behind);
    }
}

/* It is not one of the blocks: whoever goes on behind it misses none. */
static void tell_halted(struct vt_sub *sub, struct vt_view data)
{
    const struct vt_place sent = sub->sent;
    char id[VT_EVENT_ID_MAX + 1];
    const struct vt_event_text event = {"halted", id, data};

    vt_place_id(&sent, id);
    (void)vt_sub_send(sub, &event, &sent);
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
    }
    (void)snprintf(id, sizeof id, "%" PRIu64, height);
    event.data = vt_buf_view(&data);
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->chain != news->chain) {
            continue;
        }
        if (data.failed != VT_OK) {
            vt_sub_evict(sub, "an event cannot be made");
        } else if (news->block != NULL) {
            tell_final(sub, height, &event);
        } else if ((sub->wants & VT_WANT_HALTED) != 0) {
            tell_halted(sub, event.data);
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

    drain(events, !events->api->is_stopping);
}

static void feed(struct vt_events *events, struct news *news)
{
    int is_lost;
    int must_tell;

    (void)pthread_mutex_lock(&events->lock);
    /* a lost block is found by its gap; being halted comes once */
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
        vt_loop_post(events->api->args.loop, on_loop, events) != VT_OK) {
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
    drain(events, !events->api->is_stopping);
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->chain == chain) {
            vt_sub_evict(sub, "this node does not run the chain any more");
        }
    }
}

void vt_events_on_clock(struct vt_events *events)
{
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        (void)keep_if_allowed(VT_CONTAINER(item, struct vt_sub, list));
    }
    drain(events, 1);
    advance_all(events);
    move_idle(events);
    if (++events->ticks % HEARTBEAT_TICKS == 0) {
        vt_streams_heartbeat(&events->subs);
    }
}

/* ---- subscribing --------------------------------------------------------- */

/* Chains that halted before somebody listened. */
static void tell_if_halted(struct vt_sub *sub)
{
    struct vt_buf data = VT_BUF_INIT(VT_SHOW_EVENT_MAX);
    struct vt_snap snap;

    vt_api_snap(sub->chain, &snap);
    if ((sub->wants & VT_WANT_HALTED) != 0 && snap.status.halted) {
        vt_show_halted(sub->chain, snap.status.executed_height,
                       snap.status.halted_why, &data);
        tell_halted(sub, vt_buf_view(&data));
    }
    vt_buf_fini(&data);
    vt_api_snap_fini(&snap);
}

void vt_events_on_call(struct vt_events *events, const struct vt_caller *caller,
                       struct vt_http_call *http)
{
    uint32_t max = events->api->args.config->api_clients_max / 2;
    struct vt_api_chain *chain;
    struct vt_wish wish;
    const char *why = vt_wish_read(http, &wish);
    struct vt_sub *sub;
    uint32_t rights;

    if (why != NULL) {
        vt_http_answer_text(http, 400, why);
        return;
    }
    chain = vt_api_chain_find(events->api, wish.chain);
    rights = vt_caller_rights(events->api, caller, wish.chain);
    if (chain == NULL || rights == 0) {
        vt_http_answer_text(http, 404, "this node has no chain of that name");
        return;
    }
    if ((rights & VT_RIGHT_SUBSCRIBE) == 0) {
        vt_http_answer_text(http, 403,
                            "events need the right subscribe on the chain");
        return;
    }
    if (!vt_caller_cursor_scope(chain, caller, wish.cursor,
                                &wish.cursor_scope)) {
        vt_http_answer_text(http, 403,
                            "a service's cursor needs the right administer");
        return;
    }
    if (chain->far != NULL) {
        vt_http_answer_text(http, 501,
                            "this node keeps no blocks: ask a data node for "
                            "events");
        return;
    }
    max = max == 0 ? 1 : max > SUBS_MAX ? SUBS_MAX : max;
    if (events->count >= max) {
        vt_http_answer_text(http, 503, "too many subscribers");
        return;
    }
    sub = vt_stream_new(events, chain, &wish, http);
    if (sub != NULL) {
        vt_sub_advance(sub);
        tell_if_halted(sub);
    }
}

/* ---- all of them --------------------------------------------------------- */

vt_status vt_events_new(struct vt_api *api, struct vt_events **out)
{
    struct vt_events *events = vt_alloc(sizeof *events);

    if (events == NULL) {
        return VT_E_NOMEM;
    }
    events->api = api;
    vt_list_init(&events->subs);
    vt_list_init(&events->feed);
    (void)pthread_mutex_init(&events->lock, NULL);
    events->kick =
        event_new(vt_loop_base(api->args.loop), -1, 0, on_kick, events);
    events->metric_count =
        vt_metric_gauge("api_subscribers", NULL, "Subscribers of events.");
    events->metric_evicted =
        vt_metric_counter("api_evicted_total", NULL,
                          "Subscribers cut off because they were too slow.");
    if (events->kick == NULL) {
        vt_events_free(events);
        return VT_E_NOMEM;
    }
    *out = events;
    return VT_OK;
}

void vt_events_stop(struct vt_events *events)
{
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        sub->taker->end(sub->ctx);
        vt_sub_free(sub);
    }
    (void)event_del(events->kick);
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
    (void)pthread_mutex_destroy(&events->lock);
    vt_free(events);
}
