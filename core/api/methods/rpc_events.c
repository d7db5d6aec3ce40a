/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_events.c - the methods events.*: how far named subscribers have come.
 */
#include "api/methods.h"

#include "api/cursor_access.h"
#include "api/events/subs.h"

static struct vt_cursor_access access_of(const struct vt_call *call,
                                         const struct vt_args *args)
{
    return vt_cursor_access_of(call->batch->rpc->events->cursors, args->chain,
                               &call->batch->caller);
}

/* Returns the cursor, or fails the call if it is NULL or not for the caller. */
static struct vt_cursor *require_cursor(struct vt_call *call,
                                        const struct vt_args *args,
                                        const struct vt_cursor_access *access,
                                        struct vt_cursor *cursor)
{
    if (cursor == NULL || !vt_cursor_may_use(access, args->cursor)) {
        vt_call_fail(
            call, VT_RPC_NOT_FOUND,
            "there is no cursor '%.63s': /events?cursor=NAME creates it",
            args->cursor);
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
    vt_json_close(m);
}

static void answer(struct vt_call *call, const struct vt_cursor *cursor)
{
    struct vt_json_maker m;

    vt_call_begin(call, &m);
    put_cursor(&m, "result", cursor);
    vt_call_end(call, &m);
}

static void advance(struct vt_call *call, const struct vt_args *args,
                    const struct vt_cursor_access *access)
{
    struct vt_cursor *cursor = NULL;
    struct vt_hash scope;

    if (vt_cursor_claim(access, args->cursor, &scope) == VT_OK) {
        cursor = vt_cursors_find(access->cursors, &scope, args->cursor);
    }
    if (cursor == NULL || vt_events_ack(call->batch->rpc->events, cursor,
                                        &args->event) != VT_OK) {
        fail_to_write(call);
    } else {
        answer(call, cursor);
    }
}

void vt_rpc_events_ack(struct vt_call *call, struct vt_args *args)
{
    const struct vt_cursor_access access = access_of(call, args);
    struct vt_cursor *cursor = require_cursor(
        call, args, &access, vt_cursor_visible(&access, args->cursor));

    if (cursor == NULL) {
        return;
    }
    if (args->event.height > vt_events_newest(args->chain) + 1) {
        vt_call_fail(call, VT_RPC_NOT_FOUND, "there is no such event yet");
    } else {
        advance(call, args, &access);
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
        call, args, &access, vt_cursor_listed(&access, args->cursor));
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
