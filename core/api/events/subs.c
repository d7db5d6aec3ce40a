/* SPDX-License-Identifier: Apache-2.0
 *
 * subs.c - the life of a subscriber, what it is sent, and its cursor.
 */
#include "api/events/subs.h"

#include "api/forked.h"
#include "api/pruned.h"
#include "api/show.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "monitor/monitor.h"
#include "plugin/host.h"

#include <event2/event.h>

#include <inttypes.h>
#include <stdio.h>

#define SLICE_MIN_NS 50'000u
#define SLICE_MAX_NS 2'000'000u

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
    vt_list_remove(&sub->in_watch);
    atomic_fetch_sub(&sub->chain->subscribers, 1);
    events->count -= sub->taker->sift == nullptr;
    vt_metric_set(events->metric_count, events->count);
    vt_free(sub);
}

void vt_sub_evict(struct vt_sub *sub, const char *why)
{
    struct vt_buf data = VT_BUF_INIT(VT_BACKLOG_LOW);
    char id[VT_EVENT_ID_MAX + 1];
    struct vt_event_text event = {.name = "evicted", .id = id};
    struct vt_json_maker m;

    sub->eviction = why;
    vt_place_id(&sub->sent, id);
    vt_json_begin(&m);
    if (sub->fork != NULL) {
        vt_show_fork(&m, sub->chain->name, sub->fork);
    } else {
        vt_json_put_text(&m, "chain", sub->chain->name);
    }
    vt_json_put_text(&m, "last", id);
    vt_json_put_text(&m, "reason", why);
    if (sub->lacks_block) {
        vt_json_open_object(&m, "pruned");
        vt_show_pruned(&m, sub->chain, sub->next.height);
        vt_json_close(&m);
    }
    vt_show_line(&m, &data);
    event.data = vt_buf_view(&data);
    vt_metric_add(sub->events->metric_evicted, sub->taker->sift == nullptr);
    (void)sub->taker->put(sub->ctx, &event);
    sub->taker->end(sub->ctx);
    vt_buf_fini(&data);
    vt_sub_free(sub);
}

void vt_sub_evict_pruned(struct vt_sub *sub)
{
    char why[128];

    (void)snprintf(why, sizeof why,
                   "this node has pruned block %" PRIu64
                   ", and no archive or peer has it",
                   sub->next.height);
    sub->lacks_block = 1;
    vt_sub_evict(sub, why);
}

void vt_sub_evict_forked(struct vt_sub *sub, const struct vt_fork *fork)
{
    char why[VT_FORK_TEXT_SIZE];

    vt_fork_describe(fork, why);
    sub->fork = fork;
    vt_sub_evict(sub, why);
}

struct vt_seen vt_sub_block_of(const struct vt_sub *sub, const char *id)
{
    const struct vt_seen *const blocks[] = {&sub->seen, &sub->sent_seen,
                                            &sub->claim};
    struct vt_place behind = {0, 0};

    for (size_t i = 0; i < sizeof blocks / sizeof blocks[0]; i++) {
        if (vt_seen_is_known(blocks[i]) && vt_place_read(id, &behind) &&
            blocks[i]->height == vt_place_block(&behind)) {
            return *blocks[i];
        }
    }
    return (struct vt_seen){0};
}

int vt_sub_keep_if_allowed(struct vt_sub *sub)
{
    if (sub->taker->is_allowed == NULL || sub->taker->is_allowed(sub->ctx)) {
        return 1;
    }
    vt_sub_evict(sub, "the right to subscribe has ended");
    return 0;
}

/* All streams together get as long as the loop's other work has just taken. So
 * they keep up with a busy chain, and a replay barely delays a call or a vote.
 */
bool vt_sub_has_time(struct vt_sub *sub)
{
    static const struct timeval after_next_poll = {};
    typeof(sub->events->slice) *slice = &sub->events->slice;
    uint64_t now_ns;

    if (!sub->taker->is_paced) {
        return true;
    }
    now_ns = vt_clock_mono_ns();
    if (!evtimer_pending(slice->over, nullptr)) {
        const uint64_t away_ns = now_ns - slice->used_at_ns;

        (void)evtimer_add(slice->over, &after_next_poll);
        slice->end_ns = now_ns + (away_ns < SLICE_MIN_NS   ? SLICE_MIN_NS
                                  : away_ns > SLICE_MAX_NS ? SLICE_MAX_NS
                                                           : away_ns);
    }
    if (now_ns >= slice->end_ns) {
        if (!slice->was_too_short) {
            slice->used_at_ns = now_ns;
        }
        slice->was_too_short = true;
        return false;
    }
    slice->used_at_ns = now_ns;
    sub->was_served = true;
    return true;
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
    if (vt_place_cmp(behind, &sub->sent) != 0) {
        sub->sent_seen = sub->seen;
        if (sub->cursor != NULL) { /* the next write makes up for a failure */
            (void)vt_cursors_end_seek(sub->events->cursors, sub->cursor);
        }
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

int vt_sub_send_halted(struct vt_sub *sub, struct vt_view data)
{
    return send_aside(sub, "halted", data);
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
    int is_there = findings != NULL && sub->has_begun;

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

uint64_t vt_events_needed(struct vt_events *events,
                          const struct vt_api_chain *chain)
{
    const struct vt_cursor *cursor = NULL;
    uint64_t lowest = VT_HOLD_NONE;

    VT_LIST_FOR (item, &events->subs) {
        const struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->chain == chain && vt_wants_blocks(sub->wants) &&
            sub->next.height < lowest) {
            lowest = sub->next.height;
        }
    }
    while ((cursor = vt_cursors_following(events->cursors, &chain->id,
                                          cursor)) != NULL) {
        const struct vt_sub *sub = sub_at(events, cursor);

        if ((sub == NULL || vt_wants_blocks(sub->wants)) &&
            cursor->at.height < lowest &&
            !vt_api_is_block_pruned(
                chain, cursor->at.height > 0 ? cursor->at.height : 1)) {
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
                        const struct vt_place *at, const struct vt_seen *seen)
{
    const struct vt_sub *sub = sub_at(events, cursor);

    if (sub != NULL && !sub->must_ack && vt_place_cmp(at, &sub->sent) >= 0) {
        /* between the last event it got and the next one nothing is for it */
        at = sub->told == NULL ? &sub->next : &sub->sent;
        seen = sub->told == NULL ? &sub->seen : &sub->sent_seen;
    }
    /* A block that is not checked yet must stay, or its fork would be lost. */
    return vt_place_cmp(at, &cursor->at) > 0 && vt_seen_is_known(seen) &&
                   (cursor->seen.is_checked || !vt_seen_is_known(&cursor->seen))
               ? vt_cursors_set(events->cursors, cursor, at, seen)
               : vt_cursors_move(events->cursors, cursor, at);
}

vt_status vt_events_seek(struct vt_events *events, struct vt_cursor *cursor,
                         uint64_t height)
{
    struct vt_sub *sub = sub_at(events, cursor);

    if (sub != NULL) {
        vt_sub_evict(sub, "its cursor was moved");
    }
    cursor->generation++;
    cursor->is_sought = 1;
    return vt_cursors_set(events->cursors, cursor,
                          &(struct vt_place){height, 0}, &(struct vt_seen){0});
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
        if (sub->cursor->is_sought) { /* Its id is from before the seek. */
            sub->claim = (struct vt_seen){0};
        }
        sub->must_ack = wish->is_reconnect && !sub->cursor->is_sought &&
                        wish->from.height <= vt_events_newest(sub->chain) + 1 &&
                        vt_place_cmp(&wish->from, &sub->cursor->at) > 0;
        sub->next = sub->must_ack ? wish->from : sub->cursor->at;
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
    sub->filters_accounts = wish->filters_accounts;
    sub->contracts = wish->contracts;
    sub->wants_calls = wish->wants_calls;
    sub->viewer = wish->viewer;
    vt_list_init(&sub->in_watch);
    sub->claim = wish->seen;
    sub->has_begun = taker->begin == NULL;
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
    events->count += taker->sift == nullptr;
    vt_metric_set(events->metric_count, events->count);
    return sub;
}
