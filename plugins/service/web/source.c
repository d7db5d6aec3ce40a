/* SPDX-License-Identifier: Apache-2.0
 *
 * source.c - one stream from a node: its request, its pace and its end.
 */
#include "proxy.h"

#include "viewers_int.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define REOPEN_MS 1000U /* a stream that lasted less is not opened again */

static void unlist(struct source *s)
{
    TAILQ_REMOVE(&s->all->sources, s, link);
    s->all->private_count -= s->credentials[0] != '\0';
}

void web_source_free(struct source *s)
{
    if (s->fetch != NULL) {
        web_fetch_cancel(s->fetch);
    }
    if (s->on_room != NULL) {
        event_free(s->on_room);
    }
    web_feed_fini(&s->feed);
    free(s);
}

/* The fastest viewer sets the pace, so a replay waits for a lone one. */
static int is_wanted(const struct source *s)
{
    const struct viewer *v = TAILQ_FIRST(&s->viewers);

    while (v != NULL && v->next != NULL) {
        v = TAILQ_NEXT(v, in_source);
    }
    return v != NULL;
}

static void on_room(evutil_socket_t fd, short what, void *source)
{
    struct source *s = source;

    (void)fd;
    (void)what;
    if (s->viewer_count == 0) {
        unlist(s);
        web_source_free(s);
        return;
    }
    for (struct viewer *v = TAILQ_FIRST(&s->viewers); v != NULL;
         v = TAILQ_NEXT(v, in_source)) {
        web_viewer_send(v);
    }
    if (s->is_paused && is_wanted(s)) {
        s->is_paused = 0;
        s->heard_ms = sv_now_ms();
        web_fetch_resume(s->fetch);
    }
}

/* `fresh` is the first new event, or NULL. */
static void distribute(struct source *s, struct web_event *fresh, int was_open)
{
    const struct web_event *kept =
        fresh == NULL ? s->feed.first : web_feed_oldest_kept(&s->feed, fresh);

    for (struct viewer *v = TAILQ_FIRST(&s->viewers), *next; v != NULL;
         v = next) {
        next = TAILQ_NEXT(v, in_source);
        if (was_open) {
            v->next = v->next == NULL ? fresh : v->next;
            web_viewer_send(v);
        } else {
            web_viewer_begin(v, &s->feed.start);
        }
        if (v->next != NULL && kept != NULL && v->next->number < kept->number) {
            web_viewer_evict(
                v, "too slow: reconnect with Last-Event-ID to continue");
        } else if (s->feed.has_keep_alive) {
            web_viewer_keep_alive(v);
        }
    }
    s->feed.has_keep_alive = 0;
    web_feed_trim(&s->feed, kept);
}

static enum web_flow on_data(void *source, const char *data, size_t len)
{
    struct source *s = source;
    const struct web_event *last = s->feed.last;
    const int was_open = s->feed.is_open;
    struct web_event *fresh;
    int is_good;

    if (!is_wanted(s)) {
        s->is_paused = 1;
        return WEB_PAUSE;
    }
    s->heard_ms = sv_now_ms();
    is_good = web_feed_add(&s->feed, data, len);
    fresh = last == NULL ? s->feed.first : last->later;
    if (fresh != NULL || s->feed.has_keep_alive ||
        s->feed.is_open != was_open) {
        distribute(s, fresh, was_open);
    }
    return is_good ? WEB_TAKEN : WEB_ABORT;
}

static int is_at_end(const struct source *s, const struct viewer *v)
{
    return web_position_cmp(&v->wish.position, &s->feed.end) == 0 &&
           strcmp(v->wish.position.block, s->feed.end.block) == 0;
}

/* A node's temporary refusal is the comment ": STATUS TEXT". Returns the status
 * and the text, or 0. */
static int read_refusal(const struct source *s, char text[TEXT_SIZE])
{
    char line[TEXT_SIZE] = "";
    char *rest = NULL;
    long status;

    (void)evbuffer_copyout(s->feed.input, line, sizeof line - 1);
    status = strtol(line + 1, &rest, 10);
    rest += strspn(rest, " ");
    (void)snprintf(text, TEXT_SIZE, "%.*s", (int)strcspn(rest, "\n"), rest);
    return line[0] == ':' && status >= WEB_BAD_REQUEST && status < 600
               ? (int)status
               : 0;
}

static void on_refused(const struct source *s, struct viewer *v,
                       const struct web_answer *answer)
{
    char text[TEXT_SIZE];
    const int later = read_refusal(s, text);
    const int status = answer->status;
    /* Its own position or token may get another answer. */
    const int may_differ =
        v != s->opener && status >= WEB_BAD_REQUEST && status < WEB_INTERNAL;

    if (may_differ && v->wish.is_shared && status <= WEB_NOT_FOUND) {
        web_viewer_detach(v);
        web_viewer_enqueue(v, v->check == NULL ? &v->all->arrived : NULL);
    } else if (may_differ && !is_at_end(s, v)) {
        web_viewer_detach(v);
        web_viewer_place(v);
    } else if (later != 0) {
        web_viewer_turn_away(v, later, text);
    } else if (v->has_begun || status == WEB_OK ||
               (status == 0 && vt_http_client(v->request)->wants_events)) {
        web_viewer_turn_away(v, WEB_BAD_GATEWAY, "no node gives the stream");
    } else {
        web_proxy_relay(web_viewer_release(v), answer);
    }
}

static void on_closed(const struct source *s, struct viewer *v)
{
    const struct web_event *eviction = s->feed.eviction;

    if (eviction != NULL && v->next == NULL &&
        (v == s->opener || (!v->wish.is_shared && is_at_end(s, v)))) {
        web_viewer_put(v, eviction->text, eviction->len);
        web_viewer_end(v);
    } else if (v->wish.position.height == 0 ||
               (sv_now_ms() - s->opened_ms < REOPEN_MS &&
                (eviction == NULL || v == s->opener))) {
        web_viewer_end(v);
    } else {
        web_viewer_detach(v);
        web_viewer_place(v);
    }
}

static void on_end(void *source, const struct web_answer *answer)
{
    struct source *s = source;

    s->fetch = NULL;
    unlist(s);
    for (struct viewer *v = TAILQ_FIRST(&s->viewers), *next; v != NULL;
         v = next) {
        next = TAILQ_NEXT(v, in_source);
        if (s->feed.is_open) {
            on_closed(s, v);
        } else {
            on_refused(s, v, answer);
        }
    }
    web_source_free(s);
}

static struct web_fetch *ask_node(struct source *s, const struct viewer *v)
{
    const struct web_position *position = &v->wish.position;
    char id[WEB_ID_SIZE];
    char texts[2][2 * WEB_ID_SIZE];
    char target[VT_HEAD_LINE_MAX + WEB_ID_SIZE];
    const char *lines[4] = {"Accept: " VT_HTTP_EVENTS_TYPE};
    const struct web_fetch_args args = {.browser = v->request,
                                        .target = target,
                                        .lines = lines,
                                        .on_data = on_data,
                                        .on_end = on_end,
                                        .ctx = s};

    (void)snprintf(target, sizeof target, "%s", s->target);
    if (v->wish.is_reconnect) {
        web_position_write(position, 0, id);
        (void)snprintf(texts[0], sizeof texts[0], "Last-Event-ID: %s", id);
        (void)snprintf(texts[1], sizeof texts[1], "Last-Event-Block: %s",
                       position->block);
        lines[1] = texts[0];
        lines[2] = position->block[0] == '\0' ? NULL : texts[1];
    } else if (v->wish.has_position) {
        (void)snprintf(target, sizeof target, "%s&from=%" PRIu64, s->target,
                       position->height);
    }
    return web_fetch_start(s->all->upstream, &args);
}

struct source *web_source_open(struct viewer *v, const char *target,
                               struct vt_view credentials)
{
    struct web_viewers *all = v->all;
    const size_t size = strlen(target) + 1;
    struct source *s = calloc(1, sizeof *s + size + credentials.len + 1);

    if (s == NULL) {
        return NULL;
    }
    memcpy(s->target, target, size);
    s->credentials = memcpy(s->target + size, credentials.ptr, credentials.len);
    s->all = all;
    s->opener = v;
    s->opened_ms = s->heard_ms = sv_now_ms();
    TAILQ_INIT(&s->viewers);
    s->on_room = event_new(all->base, -1, 0, on_room, s);
    if (web_feed_init(&s->feed, &v->wish) && s->on_room != NULL) {
        s->fetch = ask_node(s, v);
    }
    if (s->fetch == NULL) {
        web_source_free(s);
        return NULL;
    }
    TAILQ_INSERT_TAIL(&all->sources, s, link);
    all->private_count += credentials.len > 0;
    return s;
}
