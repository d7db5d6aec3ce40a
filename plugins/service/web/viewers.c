/* SPDX-License-Identifier: Apache-2.0
 *
 * viewers.c - see viewers.h.
 */
#include "viewers.h"

#include "proxy.h"
#include "viewers_int.h"

#include <stdlib.h>
#include <string.h>

#define TICK_US 100000
#define RECHECK_MS 5000U /* the least time between two of one viewer */
#define GREETING_MS 10000U
#define SILENCE_MS 40000U /* a node sends a comment every 15 seconds */
#define TURN_MS 2000U
/* A page's waiting request keeps its other streams from a connection. */
#define LINE_MS 10000U

/* ---- viewers among sources ----------------------------------------------- */

static int is_for(const struct source *s, const char *target,
                  struct vt_view credentials)
{
    unsigned difference = 0;

    if (strcmp(s->target, target) != 0 ||
        strlen(s->credentials) != credentials.len) {
        return 0;
    }
    /* The time must not tell how much of another's token is right. */
    for (size_t i = 0; i < credentials.len; i++) {
        difference |= (uint8_t)s->credentials[i] ^ credentials.ptr[i];
    }
    return difference == 0;
}

/* When there are too few streams for all tokens, they take turns. The viewers
 * of the oldest reconnect, and miss nothing. Returns 0 if none has had its
 * turn.
 */
static int make_room(const struct web_viewers *all)
{
    const struct source *s = TAILQ_FIRST(&all->sources);

    while (s != NULL && (s->credentials[0] == '\0' || s->viewer_count == 0)) {
        s = TAILQ_NEXT(s, link);
    }
    if (s == NULL || sv_now_ms() - s->opened_ms < TURN_MS) {
        return 0;
    }
    for (struct viewer *v = TAILQ_FIRST(&s->viewers), *next; v != NULL;
         v = next) {
        next = TAILQ_NEXT(v, in_source);
        web_viewer_evict(
            v, "others wait: reconnect with Last-Event-ID to continue");
    }
    return 1;
}

/* Those whose turn is over come back at once, and must not pass the others. */
static int has_turn(const struct viewer *v)
{
    const struct web_viewers *all = v->all;

    return (TAILQ_EMPTY(&all->in_line) || TAILQ_FIRST(&all->in_line) == v) &&
           (all->private_count < all->private_max || make_room(all));
}

static void wait_in_line(struct viewer *v)
{
    if (v->queue == NULL) {
        v->queued_ms = sv_now_ms();
        web_viewer_enqueue(v, &v->all->in_line);
    } else if (sv_now_ms() - v->queued_ms >= LINE_MS) {
        web_viewer_turn_away(v, WEB_UNAVAILABLE,
                             "too many subscribers wait for a private stream; "
                             "try again, or ask the operator to raise the "
                             "option streams");
    }
}

void web_viewer_place(struct viewer *v)
{
    struct web_viewers *all = v->all;
    struct vt_view credentials = vt_http_field(v->request, "Authorization");
    struct web_subscription asked;
    char target[VT_HEAD_LINE_MAX];
    struct source *best = NULL;

    (void)web_subscription_read(v->request, &asked, target);
    if (asked.is_shared || credentials.len == 0) {
        credentials = (struct vt_view){(const uint8_t *)"", 0};
    }
    for (struct source *s = TAILQ_FIRST(&all->sources); s != NULL;
         s = TAILQ_NEXT(s, link)) {
        if (is_for(s, target, credentials) &&
            (best == NULL ||
             web_position_cmp(&s->feed.end, &best->feed.end) > 0) &&
            web_feed_serves(&s->feed, &v->wish)) {
            best = s;
        }
    }
    if (best == NULL && credentials.len > 0 && !has_turn(v)) {
        wait_in_line(v);
        return;
    }
    if (v->queue == &all->in_line) {
        web_viewer_enqueue(v, NULL);
    }
    if (best == NULL) {
        best = web_source_open(v, target, credentials);
    }
    if (best == NULL) {
        web_viewer_turn_away(v, WEB_UNAVAILABLE, WEB_BUSY_TEXT);
    } else {
        web_viewer_attach(v, best);
    }
}

static void serve_line(struct web_viewers *all)
{
    for (struct viewer *v = TAILQ_FIRST(&all->in_line), *next; v != NULL;
         v = next) {
        next = TAILQ_NEXT(v, in_queue);
        web_viewer_place(v);
        if (next != NULL && TAILQ_FIRST(&all->in_line) != next) {
            break; /* It still waits, and so do all behind it. */
        }
    }
}

/* Of two at the same place, the one with the longer past stays. A large source
 * does not move to a small one that is ahead, which it will soon reach. */
static int can_merge(const struct source *from, const struct source *into)
{
    const struct vt_view credentials = {(const uint8_t *)from->credentials,
                                        strlen(from->credentials)};
    const struct web_feed *a = &from->feed;
    const struct web_feed *b = &into->feed;
    const int order = web_position_cmp(&a->end, &b->end);

    return from != into && order <= 0 && a->is_open && b->is_open &&
           a->is_confirmed && b->is_confirmed && b->eviction == NULL &&
           into->viewer_count > 0 && !into->is_paused &&
           web_position_cmp(&b->start, order == 0 ? &a->start : &a->end) <= 0 &&
           (from->viewer_count <= into->viewer_count ||
            (order == 0 && web_position_cmp(&b->start, &a->start) < 0)) &&
           is_for(into, from->target, credentials);
}

static void merge(struct source *from, struct source *into)
{
    into->feed.wish.has_position &= from->feed.wish.has_position;
    for (struct viewer *v = TAILQ_FIRST(&from->viewers), *next; v != NULL;
         v = next) {
        next = TAILQ_NEXT(v, in_source);
        if (v->next == NULL) {
            if (web_position_cmp(&from->feed.end, &v->wish.position) > 0) {
                v->wish.position = from->feed.end;
            }
            web_viewer_detach(v);
            web_viewer_attach(v, into);
        }
    }
}

static void tend_sources(struct web_viewers *all)
{
    const uint64_t now_ms = sv_now_ms();

    for (struct source *s = TAILQ_FIRST(&all->sources), *next; s != NULL;
         s = next) {
        next = TAILQ_NEXT(s, link);
        for (struct source *other = TAILQ_FIRST(&all->sources);
             other != NULL && s->viewer_count > 0;
             other = TAILQ_NEXT(other, link)) {
            if (can_merge(s, other)) {
                merge(s, other);
            }
        }
        if (!s->is_paused &&
            s->heard_ms + (s->feed.is_open ? SILENCE_MS : GREETING_MS) <
                now_ms) {
            s->heard_ms = now_ms;
            web_fetch_time_out(s->fetch);
        }
    }
}

/* ---- admission to shared streams ----------------------------------------- */

static void admit_arrived(struct web_viewers *all);

static void judge(struct viewer *v, const struct web_answer *answer)
{
    struct web_viewers *all = v->all;
    const int is_refused =
        answer->status >= WEB_BAD_REQUEST && answer->status < WEB_INTERNAL;

    v->check = NULL;
    v->checked_ms = sv_now_ms();
    web_viewer_enqueue(v, &all->admitted);
    if (v->source != NULL) {
        if (is_refused) {
            web_viewer_evict(v, "the right to subscribe has ended");
        }
    } else if (answer->status == WEB_OK) {
        web_viewer_place(v);
    } else if (is_refused && !v->has_begun) { /* A HEAD does not say why. */
        web_proxy_events(all->upstream, web_viewer_release(v));
    } else {
        web_viewer_turn_away(
            v, answer->status == 0 ? WEB_BAD_GATEWAY : answer->status,
            "no node can admit a subscriber now");
    }
}

static void on_checked(void *check, const struct web_answer *answer)
{
    struct check *c = check;

    c->fetch = NULL;
    if (c->viewer != NULL) {
        judge(c->viewer, answer);
    }
    admit_arrived(c->all);
}

static void start_check(struct check *c, struct viewer *v)
{
    static const char *const no_lines[] = {NULL};
    struct web_subscription asked;
    char target[VT_HEAD_LINE_MAX];
    const struct web_fetch_args args = {.browser = v->request,
                                        .target = target,
                                        .is_head = 1,
                                        .lines = no_lines,
                                        .on_end = on_checked,
                                        .ctx = c};

    (void)web_subscription_read(v->request, &asked, target);
    *c = (struct check){v->all, web_fetch_start(v->all->upstream, &args), v};
    if (c->fetch == NULL) {
        web_viewer_turn_away(v, WEB_UNAVAILABLE, WEB_BUSY_TEXT);
    } else {
        v->check = c;
        web_viewer_enqueue(v, NULL);
    }
}

/* A crowd that arrives at once waits here, and not at the node. */
static void admit_arrived(struct web_viewers *all)
{
    for (size_t i = 0; i < ADMISSIONS_MAX && !TAILQ_EMPTY(&all->arrived); i++) {
        if (all->checks[i].fetch == NULL) {
            start_check(&all->checks[i], TAILQ_FIRST(&all->arrived));
        }
    }
}

/* The node watches only the token of a stream's opener. */
static void recheck_admitted(struct web_viewers *all)
{
    const uint64_t now_ms = sv_now_ms();

    for (size_t i = 0; i < RECHECKS_PER_TICK; i++) {
        struct check *c = &all->checks[ADMISSIONS_MAX + i];
        struct viewer *v = TAILQ_FIRST(&all->admitted);

        if (c->fetch == NULL && v != NULL &&
            now_ms - v->checked_ms >= RECHECK_MS) {
            start_check(c, v);
        }
    }
}

/* ---- life cycle ---------------------------------------------------------- */

static void on_tick(evutil_socket_t fd, short what, void *viewers)
{
    (void)fd;
    (void)what;
    tend_sources(viewers);
    serve_line(viewers);
    admit_arrived(viewers);
    recheck_admitted(viewers);
}

void web_viewers_serve(struct web_viewers *viewers,
                       struct vt_http_call *request)
{
    struct web_subscription wish;
    char target[VT_HEAD_LINE_MAX];
    struct viewer *v = web_subscription_read(request, &wish, target)
                           ? calloc(1, sizeof *v)
                           : NULL;

    if (v == NULL) {
        web_proxy_events(viewers->upstream, request);
        return;
    }
    *v = (struct viewer){.all = viewers, .request = request, .wish = wish};
    LIST_INSERT_HEAD(&viewers->viewers, v, link);
    vt_http_on_gone(request, web_viewer_end, v);
    if (wish.is_shared) {
        web_viewer_enqueue(v, &viewers->arrived);
        admit_arrived(viewers);
    } else {
        web_viewer_place(v);
    }
}

vt_status web_viewers_new(struct event_base *base,
                          struct web_upstream *upstream, size_t private_max,
                          struct web_viewers **out, struct vt_err *err)
{
    static const struct timeval tick = {0, TICK_US};
    struct web_viewers *all = calloc(1, sizeof *all);

    if (all == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    all->base = base;
    all->upstream = upstream;
    all->private_max = private_max;
    TAILQ_INIT(&all->sources);
    TAILQ_INIT(&all->arrived);
    TAILQ_INIT(&all->admitted);
    TAILQ_INIT(&all->in_line);
    all->on_tick = event_new(base, -1, EV_PERSIST, on_tick, all);
    if (all->on_tick == NULL || event_add(all->on_tick, &tick) != 0) {
        web_viewers_free(all);
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    *out = all;
    return VT_OK;
}

void web_viewers_free(struct web_viewers *viewers)
{
    if (viewers == NULL) {
        return;
    }
    while (!LIST_EMPTY(&viewers->viewers)) {
        web_viewer_turn_away(LIST_FIRST(&viewers->viewers), WEB_UNAVAILABLE,
                             "the service is stopping");
    }
    for (size_t i = 0; i < ADMISSIONS_MAX + RECHECKS_PER_TICK; i++) {
        if (viewers->checks[i].fetch != NULL) {
            web_fetch_cancel(viewers->checks[i].fetch);
        }
    }
    for (struct source *s = TAILQ_FIRST(&viewers->sources), *next; s != NULL;
         s = next) {
        next = TAILQ_NEXT(s, link);
        web_source_free(s);
    }
    if (viewers->on_tick != NULL) {
        event_free(viewers->on_tick);
    }
    free(viewers);
}
