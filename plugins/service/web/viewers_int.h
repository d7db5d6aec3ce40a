/* SPDX-License-Identifier: Apache-2.0
 *
 * viewers_int.h - the inside of viewers.h, for viewer.c, source.c and
 * viewers.c.
 */
#ifndef WEB_VIEWERS_INT_H
#define WEB_VIEWERS_INT_H

#include "feed.h"
#include "viewers.h"

#include <sys/queue.h>

#define ADMISSIONS_MAX 8U /* at a time */
#define RECHECKS_PER_TICK 10U
#define TEXT_SIZE 512U

struct viewer {
    LIST_ENTRY(viewer) link;
    struct web_viewers *all;
    struct vt_http_call *request;
    struct web_subscription wish; /* its position is behind what it has got */
    struct source *source;        /* NULL until the node has admitted it */
    TAILQ_ENTRY(viewer) in_source;
    struct web_event *next; /* NULL if it has got all */
    int has_begun;
    int is_waiting; /* for its connection to take more */

    struct queue *queue; /* where it waits for a check or its turn, or NULL */
    TAILQ_ENTRY(viewer) in_queue;
    struct check *check; /* under way, or NULL */
    uint64_t checked_ms, queued_ms;
};

TAILQ_HEAD(queue, viewer);

/* A feed, the request for it, and its viewers. */
struct source {
    TAILQ_ENTRY(source) link;
    struct web_viewers *all;
    struct web_feed feed;
    struct web_fetch *fetch;
    struct queue viewers;
    size_t viewer_count;
    struct viewer *opener; /* whose token it uses; NULL once that has left */
    struct event *on_room;
    int is_paused;
    uint64_t opened_ms, heard_ms;
    const char *credentials; /* "" if shared or anonymous; behind the target */
    char target[];
};

/* A HEAD request. It may outlive its viewer, because libcurl cannot cancel one
 * request while it delivers another. */
struct check {
    struct web_viewers *all;
    struct web_fetch *fetch; /* NULL if this one is free */
    struct viewer *viewer;
};

struct web_viewers {
    struct event_base *base;
    struct web_upstream *upstream;
    LIST_HEAD(, viewer) viewers;
    TAILQ_HEAD(, source) sources; /* the oldest first */
    size_t private_count, private_max;
    struct queue arrived, admitted;
    struct queue in_line; /* for a private stream, the first come first */
    struct check checks[ADMISSIONS_MAX + RECHECKS_PER_TICK];
    struct event *on_tick;
};

/* viewer.c. The first four free the viewer. */

/* Returns its request, which still needs an answer. */
struct vt_http_call *web_viewer_release(struct viewer *v);
void web_viewer_end(void *viewer);
/* For a refusal that will pass. */
void web_viewer_turn_away(struct viewer *v, int status, const char *text);
void web_viewer_evict(struct viewer *v, const char *reason);
/* NULL only takes it out of its queue. */
void web_viewer_enqueue(struct viewer *v, struct queue *queue);
void web_viewer_attach(struct viewer *v, struct source *s);
void web_viewer_detach(struct viewer *v);
/* Its source is open. `now` is where a viewer without a position starts. */
void web_viewer_begin(struct viewer *v, const struct web_position *now);
/* A viewer holds at most one unsent piece; the feed keeps the rest for all. */
void web_viewer_send(struct viewer *v);
void web_viewer_keep_alive(struct viewer *v);
void web_viewer_put(const struct viewer *v, const char *text, size_t len);

/* source.c. Asks the node with this viewer's token and position, and lists the
 * source. Returns NULL if out of memory. */
struct source *web_source_open(struct viewer *v, const char *target,
                               struct vt_view credentials);
void web_source_free(struct source *s);

/* viewers.c. Attaches an admitted viewer to a source, puts it in line for one,
 * or turns it away. */
void web_viewer_place(struct viewer *v);

#endif
