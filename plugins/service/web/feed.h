/* SPDX-License-Identifier: Apache-2.0
 *
 * feed.h - one event stream from a node, and its newest events, which it keeps
 * for viewers that join or lag. Thread: the server's.
 */
#ifndef WEB_FEED_H
#define WEB_FEED_H

#include "subscription.h"

#define WEB_FEED_BYTES_MAX                                                     \
    ((size_t)512 << 10) /* as a node keeps for a client */

struct web_event {
    struct web_event *later;
    uint64_t number;
    struct web_position position; /* behind it */
    int is_aside;                 /* it has no place of its own, as `halted` */
    size_t len;
    char text[]; /* with its empty line, and a NUL */
};

struct web_feed {
    struct web_subscription wish; /* with which it was opened */
    int is_open;                  /* the node has greeted */
    int is_confirmed;             /* it has also accepted the wish's block */
    int has_keep_alive;           /* one has come since this was cleared */
    /* It has every event between these two. */
    struct web_position start, end;
    struct web_event *first, *last;
    struct web_event *eviction; /* the node's last words, or NULL */
    uint64_t count;
    size_t bytes;
    struct evbuffer *input; /* the beginning of a message */
    size_t scanned;
};

/* Returns 0 if out of memory. */
int web_feed_init(struct web_feed *feed, const struct web_subscription *wish);
void web_feed_fini(struct web_feed *feed);
/* Adds bytes from the node. Returns 0 if they make no sense, or do not fit. */
int web_feed_add(struct web_feed *feed, const char *data, size_t len);
/* Returns the oldest event that fits the limit, but none later than `kept`. */
struct web_event *web_feed_oldest_kept(const struct web_feed *feed,
                                       const struct web_event *kept);
/* Forgets all events before that one. */
void web_feed_trim(struct web_feed *feed, const struct web_event *kept);

/* Can the feed, now or soon, give exactly what the node would for this wish? */
int web_feed_serves(const struct web_feed *feed,
                    const struct web_subscription *wish);
/* Returns the first event behind a position, or NULL. */
struct web_event *web_feed_after(const struct web_feed *feed,
                                 const struct web_position *position);

#endif
