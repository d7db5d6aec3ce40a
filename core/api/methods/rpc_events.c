/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_events.c - the methods events.*: how far named subscribers have come.
 */
#include "api/methods.h"

#include "api/cursor_access.h"
#include "api/events/seen.h"
#include "api/forked.h"
#include "base/bytes.h"

#include <inttypes.h>
#include <stdio.h>

static struct vt_cursor_access access_of(const struct vt_call *call,
                                         const struct vt_args *args)
{
    return vt_cursor_access_of(call->batch->rpc->events->cursors, args->chain,
                               &call->batch->caller);
}

/* Returns the cursor, or fails the call if it is NULL or not for the caller. */
static struct vt_cursor *require_cursor(struct vt_call *call, const char *name,
                                        const struct vt_cursor_access *access,
                                        struct vt_cursor *cursor)
{
    if (!vt_caller_may_own_cursors(&call->batch->caller)) {
        vt_call_fail(call, VT_RPC_DENIED, VT_CURSOR_ANONYMOUS_TEXT);
        return NULL;
    }
    if (vt_cursor_is_service(name) &&
        !vt_call_require(call, VT_RIGHT_ADMINISTER, access->chain->name)) {
        return NULL;
    }
    if (cursor == NULL) {
        vt_call_fail(
            call, VT_RPC_NOT_FOUND,
            "there is no cursor '%.63s': /events?cursor=NAME creates it", name);
        return NULL;
    }
    return cursor;
}

static void fail_to_write(struct vt_call *call)
{
    vt_call_fail(call, VT_RPC_INTERNAL,
                 "the cursor cannot be written: make room on the disk, or "
                 "delete unused cursors with events.forget");
}

static void put_cursor(struct vt_json_maker *m, const char *key,
                       const struct vt_cursor *cursor)
{
    char id[VT_EVENT_ID_MAX + 1];

    vt_place_id(&cursor->at, id);
    vt_json_open_object(m, key);
    vt_json_put_text(m, "cursor", cursor->name);
    vt_json_put_text(m, "event", id);
    if (vt_seen_is_known(&cursor->seen) &&
        cursor->seen.height == vt_place_block(&cursor->at)) {
        vt_json_put_hash(m, "block", &cursor->seen.id);
    }
    if (vt_cursor_is_forked(cursor)) {
        vt_json_put_bool(m, "forked", 1);
    }
    vt_json_close(m);
}

static void answer(struct vt_call *call, const struct vt_cursor *cursor)
{
    struct vt_json_maker m;

    vt_call_begin(call, &m);
    put_cursor(&m, "result", cursor);
    vt_call_end(call, &m);
}

/* Returns the caller's own cursor of that name, or NULL after failing the call.
 */
static struct vt_cursor *claim(struct vt_call *call, struct vt_api_chain *chain,
                               const char *name)
{
    const struct vt_cursor_access access = vt_cursor_access_of(
        call->batch->rpc->events->cursors, chain, &call->batch->caller);
    struct vt_hash scope;

    if (require_cursor(call, name, &access, vt_cursor_visible(&access, name)) ==
        NULL) {
        return NULL;
    }
    if (vt_cursor_claim(&access, name, &scope) != VT_OK) {
        fail_to_write(call);
        return NULL;
    }
    return vt_cursors_find(access.cursors, &scope, name);
}

static void end_move(struct vt_call *call, struct vt_api_chain *chain,
                     const struct vt_cursor *cursor, vt_status status)
{
    vt_seen_check(call->batch->rpc->events, chain);
    if (status != VT_OK) {
        fail_to_write(call);
    } else {
        answer(call, cursor);
    }
}

struct ack {
    struct vt_hop hop;
    char name[VT_CURSOR_NAME_MAX + 2]; /* a longer one stays too long */
    struct vt_place at;
    struct vt_seen claimed;
    struct vt_hash id; /* of the chain's block; zero if it is not known */
};

static int ask_block_id(struct vt_hop *hop)
{
    struct ack *a = VT_CONTAINER(hop, struct ack, hop);

    (void)vt_seen_look_up(hop->chain->chain, a->claimed.height, &a->id);
    return 1;
}

static void acknowledge(struct vt_hop *hop)
{
    const struct ack *a = VT_CONTAINER(hop, struct ack, hop);
    const struct vt_seen seen = {a->claimed.height, a->id, 1};
    struct vt_call *call = hop->call;
    struct vt_cursor *cursor = claim(call, hop->chain, a->name);
    struct vt_fork fork;

    if (cursor == NULL) {
        return;
    }
    if (vt_cursor_is_forked(cursor)) {
        fork = vt_cursor_fork(cursor);
    } else if (vt_seen_is_known(&seen) && !vt_hash_eq(&a->id, &a->claimed.id)) {
        fork = vt_client_fork(&a->claimed, &a->id);
    } else {
        end_move(call, hop->chain, cursor,
                 cursor->is_sought ? VT_OK
                                   : vt_events_ack(call->batch->rpc->events,
                                                   cursor, &a->at, &seen));
        return;
    }
    vt_call_fail_fork(call, hop->chain->name, &fork);
}

void vt_rpc_events_ack(struct vt_call *call, struct vt_args *args)
{
    struct ack a = {.hop = {.ask = ask_block_id,
                            .tell = acknowledge,
                            .chain = args->chain,
                            .call = call}};

    (void)snprintf(a.name, sizeof a.name, "%s", args->cursor);
    if (!vt_position_read(vt_view_str(args->event), &a.at, &a.claimed)) {
        vt_call_fail_param(call, "event",
                           "an event id such as \"17\" or \"17.3\"",
                           "'event' is not an event id");
    } else if (a.at.height > vt_events_newest(args->chain) + 1) {
        vt_call_fail(call, VT_RPC_NOT_FOUND, "there is no such event yet");
    } else if (vt_seen_is_known(&a.claimed) && args->chain->far == NULL) {
        vt_call_send(call, args->chain, &a.hop, sizeof a);
    } else {
        acknowledge(&a.hop);
    }
}

void vt_rpc_events_seek(struct vt_call *call, struct vt_args *args)
{
    const uint64_t next = vt_events_newest(args->chain) + 1;
    struct vt_cursor *cursor;

    if (args->height > next) {
        vt_call_fail(call, VT_RPC_NOT_FOUND,
                     "there is no such block yet; the next is %" PRIu64, next);
        return;
    }
    cursor = claim(call, args->chain, args->cursor);
    if (cursor != NULL) {
        vt_cursor_resolve_fork(args->chain, cursor);
        end_move(
            call, args->chain, cursor,
            vt_events_seek(call->batch->rpc->events, cursor, args->height));
    }
}

static void put_cursors(struct vt_json_maker *m,
                        const struct vt_cursor_access *access,
                        const struct vt_hash *scope)
{
    const struct vt_cursor *cursor = NULL;

    while ((cursor = vt_cursors_next(access->cursors, scope, cursor)) != NULL) {
        if (vt_cursor_listed(access, cursor->name) == cursor) {
            put_cursor(m, NULL, cursor);
        }
    }
}

void vt_compute_events_cursors(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_cursor_access access = access_of(a->call, args);
    const struct vt_hash *scopes = access.scopes;

    if (!vt_caller_may_own_cursors(&a->call->batch->caller)) {
        return;
    }
    for (size_t i = 0; i < VT_SCOPE_COUNT; i++) {
        if (i == VT_SCOPE_OWN ||
            !vt_hash_eq(&scopes[i], &scopes[VT_SCOPE_OWN])) {
            put_cursors(&a->json, &access, &scopes[i]);
        }
    }
}

void vt_rpc_events_forget(struct vt_call *call, struct vt_args *args)
{
    const struct vt_cursor_access access = access_of(call, args);
    struct vt_cursor *cursor = require_cursor(
        call, args->cursor, &access, vt_cursor_listed(&access, args->cursor));
    struct vt_cursor last;

    if (cursor == NULL) {
        return;
    }
    last = *cursor;
    if (vt_cursor_forget(&access, call->batch->rpc->events, cursor) != VT_OK) {
        fail_to_write(call);
    } else {
        answer(call, &last);
    }
}

void vt_compute_events_release(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_events *events = a->call->batch->rpc->events;
    const struct vt_cursor_access access = access_of(a->call, args);
    struct vt_cursor *cursor = NULL;

    while ((cursor = vt_cursors_following(access.cursors, &args->chain->id,
                                          cursor)) != NULL) {
        if (cursor->at.height > args->height ||
            !vt_cursor_is_idle(events, cursor)) {
            continue;
        }
        put_cursor(&a->json, NULL, cursor);
        if (vt_cursor_delete(&access, cursor) != VT_OK) {
            fail_to_write(a->call);
            return;
        }
    }
}
