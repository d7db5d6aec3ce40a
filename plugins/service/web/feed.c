/* SPDX-License-Identifier: Apache-2.0
 *
 * feed.c - see feed.h.
 */
#include "feed.h"

#include <stdlib.h>
#include <string.h>

#define HALTED "event: halted\n"
#define MESSAGE_MAX ((size_t)9 << 20) /* above the node's own limit */
/* A viewer waits for a feed that is at most this many blocks behind it. */
#define BLOCKS_BEHIND_MAX 256U

int web_feed_init(struct web_feed *feed, const struct web_subscription *wish)
{
    *feed = (struct web_feed){.wish = *wish,
                              .start = wish->position,
                              .end = wish->position,
                              .is_confirmed = wish->position.block[0] == '\0',
                              .input = evbuffer_new()};
    return feed->input != NULL;
}

void web_feed_fini(struct web_feed *feed)
{
    web_feed_trim(feed, NULL);
    free(feed->eviction);
    if (feed->input != NULL) {
        evbuffer_free(feed->input);
    }
}

/* ---- messages ------------------------------------------------------------ */

static int has_name(const struct web_event *event, const char *line)
{
    return strncmp(event->text, line, strlen(line)) == 0;
}

/* A node names the event's own block before anything nested. */
static int read_place(struct web_event *event)
{
    static const char id_field[] = "\nid: ";
    static const char block_member[] = "\"block\":\"";
    const char *id = strstr(event->text, id_field);
    const char *block = strstr(event->text, block_member);

    if (id == NULL ||
        !web_position_read(id + strlen(id_field), &event->position)) {
        event->position = (struct web_position){0}; /* before the first block */
        return 0;
    }
    if (block != NULL && event->position.block[0] == '\0') {
        (void)web_position_set_block(&event->position,
                                     block + strlen(block_member));
    }
    return 1;
}

static void on_comment(struct web_feed *feed, const struct web_position *at)
{
    if (!feed->is_open && !feed->wish.has_position) {
        feed->start = feed->end = *at;
    } else if (feed->is_open) {
        feed->has_keep_alive = 1;
        if (web_position_cmp(at, &feed->end) > 0) {
            feed->end = *at;
            feed->is_confirmed = 1;
        }
    }
    feed->is_open = 1;
}

static void append(struct web_feed *feed, struct web_event *event)
{
    event->is_aside = web_position_cmp(&event->position, &feed->end) <= 0;
    if (event->is_aside) {
        event->position = feed->end;
    } else {
        feed->end = event->position;
        feed->is_confirmed = 1;
    }
    event->number = feed->count++;
    *(feed->last == NULL ? &feed->first : &feed->last->later) = event;
    feed->last = event;
    feed->bytes += sizeof *event + event->len;
}

static int take_message(struct web_feed *feed, size_t len)
{
    struct web_event *event = calloc(1, sizeof *event + len + 1);
    int has_place;
    int is_comment;

    if (event == NULL) {
        return 0;
    }
    event->len = len;
    (void)evbuffer_remove(feed->input, event->text, len);
    has_place = read_place(event);
    is_comment = event->text[0] == ':';
    if (is_comment) {
        on_comment(feed, &event->position);
    } else if (feed->eviction == NULL && has_name(event, "event: evicted\n")) {
        feed->eviction = event;
        return 1;
    } else if (feed->is_open && (has_place || has_name(event, HALTED))) {
        append(feed, event);
        return 1;
    }
    free(event);
    return is_comment;
}

int web_feed_add(struct web_feed *feed, const char *data, size_t len)
{
    struct evbuffer_ptr at;

    if (evbuffer_get_length(feed->input) + len > MESSAGE_MAX ||
        evbuffer_add(feed->input, data, len) != 0) {
        return 0;
    }
    while (evbuffer_get_length(feed->input) > 0) {
        (void)evbuffer_ptr_set(feed->input, &at, feed->scanned,
                               EVBUFFER_PTR_SET);
        at = evbuffer_search(feed->input, "\n\n", 2, &at);
        if (at.pos < 0) {
            feed->scanned = evbuffer_get_length(feed->input) - 1;
            break;
        }
        feed->scanned = 0;
        if (!take_message(feed, (size_t)at.pos + 2)) {
            return 0;
        }
    }
    return 1;
}

/* ---- the kept events ----------------------------------------------------- */

struct web_event *web_feed_oldest_kept(const struct web_feed *feed,
                                       const struct web_event *kept)
{
    struct web_event *event = feed->first;

    for (size_t bytes = feed->bytes;
         bytes > WEB_FEED_BYTES_MAX && event != kept; event = event->later) {
        bytes -= sizeof *event + event->len;
    }
    return event;
}

void web_feed_trim(struct web_feed *feed, const struct web_event *kept)
{
    while (feed->first != kept) {
        struct web_event *event = feed->first;

        feed->first = event->later;
        feed->start = event->position;
        feed->bytes -= sizeof *event + event->len;
        free(event);
    }
    feed->last = kept == NULL ? NULL : feed->last;
}

static int is_same(const struct web_position *a, const struct web_position *b)
{
    return web_position_cmp(a, b) == 0 && strcmp(a->block, b->block) == 0;
}

/* A position that names another block than the chain has is the node's to
 * refuse, so the feed must have seen this one. */
static int has_seen(const struct web_feed *feed,
                    const struct web_position *position)
{
    const struct web_event *event = feed->first;

    if (is_same(position, &feed->start) || is_same(position, &feed->end) ||
        (feed->last != NULL && is_same(position, &feed->last->position))) {
        return 1;
    }
    while (event != NULL && !is_same(position, &event->position)) {
        event = event->later;
    }
    return event != NULL;
}

int web_feed_serves(const struct web_feed *feed,
                    const struct web_subscription *wish)
{
    const struct web_position *position = &wish->position;
    const int is_at_head = !feed->wish.has_position;

    if (feed->eviction != NULL) {
        return 0;
    }
    if (!wish->has_position) {
        return is_at_head;
    }
    if ((is_at_head && !feed->is_open) ||
        web_position_cmp(position, &feed->start) < 0) {
        return 0;
    }
    if (position->block[0] != '\0') {
        return has_seen(feed, position);
    }
    return feed->is_confirmed &&
           (is_at_head ||
            position->height <= feed->end.height + BLOCKS_BEHIND_MAX);
}

struct web_event *web_feed_after(const struct web_feed *feed,
                                 const struct web_position *position)
{
    struct web_event *event = feed->first;

    if (event == NULL ||
        web_position_cmp(&feed->last->position, position) <= 0) {
        /* A chain that is still halted says so to every new subscriber. */
        return event != NULL && has_name(feed->last, HALTED) ? feed->last
                                                             : NULL;
    }
    while (web_position_cmp(&event->position, position) <= 0) {
        event = event->later;
    }
    return event;
}
