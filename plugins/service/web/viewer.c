/* SPDX-License-Identifier: Apache-2.0
 *
 * viewer.c - what one browser is sent of its source.
 */
#include "viewers_int.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PIECE_SIZE 16384U

void web_viewer_enqueue(struct viewer *v, struct queue *queue)
{
    if (v->queue != NULL) {
        TAILQ_REMOVE(v->queue, v, in_queue);
    }
    v->queue = queue;
    if (queue != NULL) {
        TAILQ_INSERT_TAIL(queue, v, in_queue);
    }
}

void web_viewer_detach(struct viewer *v)
{
    struct source *s = v->source;

    if (s != NULL) {
        TAILQ_REMOVE(&s->viewers, v, in_source);
        s->viewer_count--;
        s->opener = s->opener == v ? NULL : s->opener;
        if (s->viewer_count == 0 || s->is_paused) {
            event_active(s->on_room, EV_TIMEOUT, 0);
        }
    }
    v->source = NULL;
    v->next = NULL;
}

struct vt_http_call *web_viewer_release(struct viewer *v)
{
    struct vt_http_call *request = v->request;

    web_viewer_detach(v);
    web_viewer_enqueue(v, NULL);
    if (v->check != NULL) {
        v->check->viewer = NULL;
    }
    LIST_REMOVE(v, link);
    free(v);
    vt_http_on_gone(request, NULL, NULL);
    return request;
}

void web_viewer_end(void *viewer)
{
    vt_http_end(web_viewer_release(viewer));
}

void web_viewer_put(const struct viewer *v, const char *text, size_t len)
{
    (void)vt_http_put(v->request, (struct vt_view){(const uint8_t *)text, len});
}

void web_viewer_turn_away(struct viewer *v, int status, const char *text)
{
    if (v->has_begun) {
        web_viewer_end(v);
    } else {
        web_add_header(v->request, "Content-Security-Policy", WEB_POLICY_INERT);
        vt_http_answer_later(web_viewer_release(v), status, text);
    }
}

void web_viewer_evict(struct viewer *v, const char *reason)
{
    const char *chain = strstr(v->source->target, "chain=") + strlen("chain=");
    char id[WEB_ID_SIZE];
    char last[WEB_ID_SIZE];
    char text[TEXT_SIZE];

    web_position_write(&v->wish.position, v->wish.wants_block_ids, id);
    web_position_write(&v->wish.position, 0, last);
    /* The node has accepted the name, so it needs no escaping. */
    (void)snprintf(text, sizeof text,
                   "event: evicted\nid: %s\ndata: {\"chain\":\"%.*s\",\"last\":"
                   "\"%s\",\"reason\":\"%s\"}\n\n",
                   id, (int)strcspn(chain, "&"), chain, last, reason);
    if (v->has_begun) {
        web_viewer_put(v, text, strlen(text));
    }
    web_viewer_turn_away(v, WEB_UNAVAILABLE, reason);
}

/* The id lets a client that reconnects skip blocks that had nothing for it. */
static void send_comment(const struct viewer *v, const char *words)
{
    char id[WEB_ID_SIZE];
    char text[TEXT_SIZE];

    web_position_write(&v->wish.position, v->wish.wants_block_ids, id);
    (void)snprintf(text, sizeof text, ":%s\nid: %s\n\n", words, id);
    web_viewer_put(v, text, strlen(text));
}

/* Sends one large event, or as many small ones as make one write. */
static void send_piece(struct viewer *v)
{
    struct web_position position = v->wish.position;
    char piece[PIECE_SIZE];
    struct vt_view bytes = {(const uint8_t *)piece, 0};
    struct web_event *e = v->next;

    for (; e != NULL && (bytes.len == 0 || bytes.len + e->len <= sizeof piece);
         e = e->later) {
        const int is_new = web_position_cmp(&e->position, &position) > 0;

        if (!is_new && !e->is_aside) {
            continue;
        }
        if (e->len > sizeof piece) {
            bytes.ptr = (const uint8_t *)e->text;
        } else {
            memcpy(piece + bytes.len, e->text, e->len);
        }
        bytes.len += e->len;
        position = is_new ? e->position : position;
    }
    if (vt_http_put(v->request, bytes) == VT_OK) {
        v->wish.position = position;
        v->next = e;
    }
}

/* The server also calls this from within vt_http_put. */
static void on_drained(void *viewer)
{
    const struct viewer *v = viewer;

    if (v->source != NULL && v->is_waiting) {
        event_active(v->source->on_room, EV_TIMEOUT, 0);
    }
}

void web_viewer_send(struct viewer *v)
{
    const struct web_event *tried = NULL;

    v->is_waiting = 0;
    while (v->next != NULL && v->next != tried &&
           vt_http_backlog(v->request) == 0) {
        tried = v->next;
        send_piece(v);
    }
    v->is_waiting = v->next != NULL;
}

void web_viewer_keep_alive(struct viewer *v)
{
    const struct web_position *end = &v->source->feed.end;

    if (v->next != NULL || vt_http_backlog(v->request) > 0) {
        return;
    }
    if (web_position_cmp(end, &v->wish.position) > 0) {
        v->wish.position = *end;
        send_comment(v, "");
    } else {
        web_viewer_put(v, ":\n\n", 3);
    }
}

void web_viewer_begin(struct viewer *v, const struct web_position *now)
{
    const struct web_feed *feed = &v->source->feed;

    if (!v->wish.has_position) {
        v->wish.has_position = 1;
        v->wish.position = *now;
    }
    if (!v->has_begun) {
        v->has_begun = v->wish.is_reconnect = 1;
        web_begin_stream(v->request, on_drained, v);
        send_comment(v, " here you are");
    }
    v->next = web_feed_after(feed, &v->wish.position);
    web_viewer_send(v);
    if (web_position_cmp(&feed->end, &v->wish.position) > 0) {
        web_viewer_keep_alive(v);
    }
}

void web_viewer_attach(struct viewer *v, struct source *s)
{
    v->source = s;
    TAILQ_INSERT_TAIL(&s->viewers, v, in_source);
    s->viewer_count++;
    if (s->feed.is_open) {
        web_viewer_begin(v, &s->feed.end);
    }
    if (s->is_paused) {
        event_active(s->on_room, EV_TIMEOUT, 0);
    }
}
