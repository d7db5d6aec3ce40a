/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_events.c - events.ack, events.cursors, events.forget: how far named
 * subscribers have come.
 */
#include "api/methods.h"

#include "api/events/subs.h"

static struct vt_cursor *find(struct vt_call *call, const struct vt_args *args)
{
    struct vt_cursors *cursors = call->batch->rpc->events->cursors;
    struct vt_cursor *cursor = NULL;
    struct vt_hash scope;

    if (vt_caller_cursor_scope(cursors, args->chain, &call->batch->caller,
                               args->cursor, &scope)) {
        cursor = vt_cursors_find(cursors, &scope, args->cursor);
    }
    if (cursor == NULL) {
        vt_call_fail(
            call, VT_RPC_NOT_FOUND,
            "there is no cursor '%.63s': /events?cursor=NAME creates it",
            args->cursor);
    }
    return cursor;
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

void vt_rpc_events_ack(struct vt_call *call, struct vt_args *args)
{
    struct vt_cursor *cursor = find(call, args);

    if (cursor == NULL) {
        return;
    }
    if (args->event.height > vt_events_newest(args->chain) + 1) {
        vt_call_fail(call, VT_RPC_NOT_FOUND, "there is no such event yet");
    } else if (vt_events_ack(call->batch->rpc->events, cursor, &args->event) !=
               VT_OK) {
        vt_call_fail(call, VT_RPC_INTERNAL,
                     "the cursor cannot be written: is the disk full?");
    } else {
        answer(call, cursor);
    }
}

static void put_cursors(struct vt_json_maker *m, struct vt_cursors *cursors,
                        const struct vt_hash *scope)
{
    const struct vt_cursor *cursor = NULL;

    while ((cursor = vt_cursors_next(cursors, scope, cursor)) != NULL) {
        put_cursor(m, NULL, cursor);
    }
}

void vt_rpc_events_cursors(struct vt_call *call, struct vt_args *args)
{
    struct vt_cursors *cursors = call->batch->rpc->events->cursors;
    struct vt_hash own;
    struct vt_json_maker m;

    (void)vt_caller_cursor_scope(cursors, args->chain, &call->batch->caller,
                                 NULL, &own);
    vt_call_begin_array(call, &m);
    put_cursors(&m, cursors, &own);
    if (!vt_hash_eq(&own, &args->chain->id)) {
        put_cursors(&m, cursors, &args->chain->id);
    }
    vt_call_end(call, &m);
}

void vt_rpc_events_forget(struct vt_call *call, struct vt_args *args)
{
    struct vt_cursor *cursor = find(call, args);
    struct vt_cursor last;

    if (cursor == NULL) {
        return;
    }
    last = *cursor;
    if (vt_events_forget(call->batch->rpc->events, cursor) != VT_OK) {
        vt_call_fail(call, VT_RPC_INTERNAL,
                     "the cursor cannot be written: is the disk full?");
    } else {
        answer(call, &last);
    }
}
