/* SPDX-License-Identifier: Apache-2.0
 *
 * subs.h - one subscriber of a chain's events, as events.c and past.c share it.
 * Private to core/api; thread: loop.
 */
#ifndef VT_API_SUBS_H
#define VT_API_SUBS_H

#include "api/cursors.h"
#include "api/inside.h"
#include "api/wish.h"

#define VT_BACKLOG_MAX 524288u /* bytes a subscriber may be behind */
#define VT_BACKLOG_LOW 65536u  /* more is read and made below this */

/* An event: data is JSON in one line. */
struct vt_event_text {
    const char *name, *id;
    struct vt_view data;
};

/* Who takes a subscriber's events: a client over HTTP, or a plugin. */
struct vt_taker {
    size_t (*backlog)(void *ctx); /* bytes not taken yet */
    vt_status (*put)(void *ctx, const struct vt_event_text *event);
    void (*end)(void *ctx);       /* nothing more comes; ctx is gone */
    int (*is_allowed)(void *ctx); /* may it still subscribe? NULL: always */
};

struct vt_sub {
    struct vt_list list;
    struct vt_events *events;
    struct vt_api_chain *chain;
    const struct vt_taker *taker;
    void *ctx;
    uint32_t wants; /* VT_WANT_ bits */
    int wants_proof;
    struct vt_place next;    /* the first it has not got */
    struct vt_place sent;    /* behind the last event it was sent */
    struct vt_past *reading; /* on its way to the chain's thread and back */
    struct vt_told *told;    /* a block of which it gets event after event */
    size_t missed; /* bytes of live events since it took one of the past */
    struct vt_cursor *cursor; /* NULL: it remembers by itself */
};

/* ---- events.c ------------------------------------------------------------ */

/* Counts and starts the subscriber, whose events, chain, taker, ctx and wish
 * are set: at its cursor, where the wish says, or with the next block. NULL: no
 * memory, or too many cursors; ctx is still the caller's. */
struct vt_sub *vt_sub_new(struct vt_events *events, struct vt_api_chain *chain,
                          const struct vt_wish *wish,
                          const struct vt_taker *taker, void *ctx);
void vt_sub_free(struct vt_sub *sub);
/* Ends it with words about why, which go into JSON as they are. */
void vt_sub_evict(struct vt_sub *sub, const char *why);
/* Returns 1 when the subscriber is still there. */
int vt_sub_send(struct vt_sub *sub, const struct vt_event_text *event,
                const struct vt_place *behind);
/* Its cursor's subscriber acknowledges all before this place. Returns VT_OK,
 * VT_E_IO. */
vt_status vt_events_ack(struct vt_events *events, struct vt_cursor *cursor,
                        const struct vt_place *at);
/* Ends the subscriber, if there is one, and removes the cursor. Returns VT_OK,
 * VT_E_IO. */
vt_status vt_events_forget(struct vt_events *events, struct vt_cursor *cursor);
/* The taker has room again. Thread: loop, also from inside of put. */
void vt_events_kick(struct vt_events *events);
uint64_t vt_events_newest(struct vt_api_chain *chain);

/* ---- stream.c ------------------------------------------------------------ */

/* Answers http, with events or an error; NULL: with an error. */
struct vt_sub *vt_stream_new(struct vt_events *events,
                             struct vt_api_chain *chain,
                             const struct vt_wish *wish,
                             struct vt_http_call *http);
/* A sign of life to those who have nothing to read. */
void vt_streams_heartbeat(const struct vt_list *subs);

/* ---- feeds.c ------------------------------------------------------------- */

/* Plugins that are not subscribed, or not any more, are again. */
void vt_feeds_on_clock(struct vt_api *api);

/* ---- past.c -------------------------------------------------------------- */

/* Goes on for a subscriber that is behind and has taken what it was sent. When
 * that is not possible now, the clock tries again. It may be gone after. */
void vt_sub_advance(struct vt_sub *sub);
/* Drops what is under way for it. */
void vt_sub_forget(struct vt_sub *sub);

#endif
