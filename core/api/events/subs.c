/* SPDX-License-Identifier: Apache-2.0
 *
 * subs.c - the life of a subscriber, what it is sent, and its cursor.
 */
#include "api/events/subs.h"

#include "api/pruned.h"
#include "api/show.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "monitor/monitor.h"
#include "plugin/host.h"

#include <event2/event.h>

/* ---- one subscriber ------------------------------------------------------ */

void vt_told_free(struct vt_told *told)
{
    while (told != NULL) {
        struct vt_told *later = told->later;

        vt_block_unref(told->block);
        vt_buf_fini(&told->seal);
        vt_buf_fini(&told->runs);
        vt_buf_fini(&told->balances);
        vt_buf_fini(&told->timers);
        vt_buf_fini(&told->postings);
        vt_free(told);
        told = later;
    }
}

void vt_sub_free(struct vt_sub *sub)
{
    struct vt_events *events = sub->events;

    if (sub->reading != NULL) {
        vt_hop_forget(sub->reading);
    }
    vt_told_free(sub->told);
    vt_buf_fini(&sub->postings);
    vt_list_remove(&sub->list);
    atomic_fetch_sub(&sub->chain->subscribers, 1);
    vt_metric_set(events->metric_count, --events->count);
    vt_free(sub);
}

static void evict(struct vt_sub *sub, const char *why, int is_pruned)
{
    struct vt_buf data = VT_BUF_INIT(VT_BACKLOG_LOW);
    char id[VT_EVENT_ID_MAX + 1];
    struct vt_event_text event = {.name = "evicted", .id = id};
    struct vt_json_maker m;

    sub->eviction = why;
    vt_place_id(&sub->sent, id);
    vt_json_begin(&m);
    vt_json_put_text(&m, "chain", sub->chain->name);
    vt_json_put_text(&m, "last", id);
    vt_json_put_text(&m, "reason", why);
    if (is_pruned) {
        vt_json_open_object(&m, "pruned");
        vt_show_pruned(&m, sub->chain, sub->next.height);
        vt_json_close(&m);
    }
    vt_show_line(&m, &data);
    event.data = vt_buf_view(&data);
    vt_metric_add(sub->events->metric_evicted, 1);
    (void)sub->taker->put(sub->ctx, &event);
    sub->taker->end(sub->ctx);
    vt_buf_fini(&data);
    vt_sub_free(sub);
}

void vt_sub_evict(struct vt_sub *sub, const char *why)
{
    evict(sub, why, 0);
}

void vt_sub_evict_pruned(struct vt_sub *sub)
{
    evict(sub, "this node has pruned the next block", 1);
}

int vt_sub_keep_if_allowed(struct vt_sub *sub)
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

    if (!vt_sub_keep_if_allowed(sub)) {
        return 0;
    }
    /* one long event is for everybody who took all others */
    if (backlog >= VT_BACKLOG_LOW &&
        backlog + event->data.len > VT_BACKLOG_MAX) {
        vt_sub_evict(sub, VT_TOO_SLOW);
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

/* It is not one of the blocks: whoever goes on behind it misses none. */
static int send_aside(struct vt_sub *sub, const char *name, struct vt_view data)
{
    const struct vt_place sent = sub->sent;
    char id[VT_EVENT_ID_MAX + 1];
    const struct vt_event_text event = {name, id, data};

    vt_place_id(&sent, id);
    return vt_sub_send(sub, &event, &sent);
}

void vt_sub_send_halted(struct vt_sub *sub, struct vt_view data)
{
    (void)send_aside(sub, "halted", data);
}

static struct vt_findings *findings_for(const struct vt_sub *sub)
{
    return (sub->wants & VT_WANT_FINDING) != 0 && sub->chain->monitor != NULL
               ? vt_monitor_findings(sub->chain->monitor)
               : NULL;
}

void vt_sub_send_findings(struct vt_sub *sub)
{
    struct vt_findings *findings = findings_for(sub);
    struct vt_finding finding;
    int is_there = findings != NULL;

    while (is_there && sub->taker->backlog(sub->ctx) < VT_BACKLOG_LOW &&
           vt_findings_next(findings, sub->finding, &finding)) {
        struct vt_buf data = VT_BUF_INIT(VT_SHOW_EVENT_MAX);
        struct vt_json_maker m;

        vt_json_begin(&m);
        vt_json_put_text(&m, "chain", sub->chain->name);
        vt_finding_describe(findings, &finding, &m);
        vt_show_line(&m, &data);
        sub->finding = finding.number;
        is_there = data.failed == VT_OK &&
                   send_aside(sub, "finding", vt_buf_view(&data));
        vt_buf_fini(&data);
    }
}

uint64_t vt_events_newest(struct vt_api_chain *chain)
{
    uint64_t height;

    (void)pthread_mutex_lock(&chain->lock);
    height = chain->snap.status.executed_height;
    (void)pthread_mutex_unlock(&chain->lock);
    return height;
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

static int wants_blocks(uint32_t wants)
{
    return (wants & (VT_WANT_FINAL | VT_WANT_TXS)) != 0;
}

int vt_events_are_pruned(const struct vt_api_chain *chain, uint32_t wants,
                         uint64_t height)
{
    height = height > 0 ? height : 1; /* genesis stays, but leads nowhere */
    return (wants & VT_WANT_TXS) != 0
               ? vt_api_is_pruned(chain, height)
               : wants_blocks(wants) && vt_api_is_block_pruned(chain, height);
}

uint64_t vt_events_needed(struct vt_events *events,
                          const struct vt_api_chain *chain)
{
    const struct vt_cursor *cursor = NULL;
    uint64_t lowest = VT_HOLD_NONE;

    VT_LIST_FOR (item, &events->subs) {
        const struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->chain == chain && wants_blocks(sub->wants) &&
            sub->next.height < lowest) {
            lowest = sub->next.height;
        }
    }
    while ((cursor = vt_cursors_following(events->cursors, &chain->id,
                                          cursor)) != NULL) {
        const struct vt_sub *sub = sub_at(events, cursor);

        if ((sub == NULL || wants_blocks(sub->wants)) &&
            cursor->at.height < lowest &&
            !vt_events_are_pruned(chain, VT_WANT_FINAL, cursor->at.height)) {
            lowest = cursor->at.height;
        }
    }
    return lowest;
}

int vt_events_is_followed(struct vt_events *events,
                          const struct vt_cursor *cursor)
{
    return sub_at(events, cursor) != NULL;
}

vt_status vt_events_ack(struct vt_events *events, struct vt_cursor *cursor,
                        const struct vt_place *at)
{
    const struct vt_sub *sub = sub_at(events, cursor);

    if (sub != NULL && vt_place_cmp(at, &sub->sent) >= 0) {
        /* between the last event it got and the next one nothing is for it */
        at = sub->told == NULL ? &sub->next : &sub->sent;
    }
    return vt_cursors_move(events->cursors, cursor, at);
}

vt_status vt_events_forget(struct vt_events *events, struct vt_cursor *cursor)
{
    struct vt_sub *sub = sub_at(events, cursor);

    if (sub != NULL) {
        vt_sub_evict(sub, "its cursor was deleted");
    }
    return vt_cursors_remove(events->cursors, cursor);
}

/* Finds or makes the cursor; whoever used it before is cut off. Returns 0 when
 * there are too many. */
static int take_cursor(struct vt_sub *sub, const struct vt_wish *wish)
{
    struct vt_cursors *cursors = sub->events->cursors;
    const struct vt_hash *scope = vt_hash_is_zero(&wish->cursor_scope)
                                      ? &sub->chain->id
                                      : &wish->cursor_scope;
    struct vt_sub *other;

    sub->cursor = vt_cursors_find(cursors, scope, wish->cursor);
    if (sub->cursor != NULL) {
        other = sub_at(sub->events, sub->cursor);
        if (other != NULL) {
            vt_sub_evict(other,
                         "another subscriber has taken over this cursor");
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
    if (sub->cursor != NULL) { /* the next write makes up for a failure */
        (void)vt_cursors_set_chain(events->cursors, sub->cursor, &chain->id);
    }
    sub->sent = sub->next;
    vt_list_append(&events->subs, &sub->list);
    vt_metric_set(events->metric_count, ++events->count);
    return sub;
}
