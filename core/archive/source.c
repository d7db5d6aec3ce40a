/* SPDX-License-Identifier: Apache-2.0
 *
 * source.c - looks for an item in the log, in the archive and at the peers. All
 * peers are asked who has the height, and the first one that answers is asked
 * from then on, until it fails or is slow.
 */
#include "archive/sources.h"

#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"

#include <inttypes.h>

#define OFFER_NS (1000 * VT_NS_PER_MS)
#define ANSWER_NS (10000 * VT_NS_PER_MS)
#define SLOW_NS (2000 * VT_NS_PER_MS)
#define SLOW_ANSWERS_MAX 3u

void vt_source_fini(struct vt_source *source)
{
    vt_cursor_fini(&source->cursor);
    vt_buf_fini(&source->answer);
    memset(source, 0, sizeof *source);
}

/* ---- slow peers ---------------------------------------------------------- */

/* Returns slow_count if the peer is not among them. */
static size_t find_slow(const struct vt_exchange *x, uint32_t peer)
{
    size_t i = 0;

    while (i < x->slow_count && x->slow[i] != peer) {
        i++;
    }
    return i;
}

static int is_short(const struct vt_history_request *request,
                    struct vt_view answer)
{
    const uint32_t wanted = request->item == VT_HISTORY_STATE_PART
                                ? VT_HISTORY_ITEMS_MAX
                                : request->count;
    uint32_t count = 0;
    struct vt_rd rd;

    vt_rd_init(&rd, answer);
    while (count < wanted && vt_rd_var(&rd, VT_FRAME_MAX).len > 0) {
        count++;
    }
    return count < wanted &&
           answer.len + sizeof request->id < VT_HISTORY_ANSWER_BYTES;
}

int vt_exchange_rate(struct vt_exchange *ex, uint32_t peer,
                     const struct vt_history_request *request,
                     struct vt_view answer, uint64_t took_ns)
{
    const int is_slow = took_ns >= SLOW_NS && is_short(request, answer);
    size_t at = find_slow(ex, peer);

    at = is_slow && at == VT_SOURCE_SHUNNED_MAX ? 0 : at;
    if (at < ex->slow_count && (is_slow || answer.len > 0)) {
        ex->slow_count--;
        memmove(ex->slow + at, ex->slow + at + 1,
                (ex->slow_count - at) * sizeof *ex->slow);
    }
    if (is_slow) {
        ex->slow[ex->slow_count++] = peer;
    }
    if (answer.len > 0) {
        ex->slow_answers = is_slow ? ex->slow_answers + 1 : 0;
        ex->slow_height = request->height;
        ex->slow_at_ns = vt_clock_mono_ns();
    }
    return is_slow;
}

/* A slow peer is asked again only if no other one offers the blocks. */
int vt_exchange_find_delay(const struct vt_exchange *ex, uint64_t now_ns,
                           struct vt_err *out)
{
    if (ex->slow_answers < SLOW_ANSWERS_MAX ||
        now_ns > ex->slow_at_ns + OFFER_NS + ANSWER_NS) {
        return 0;
    }
    (void)vt_err_set(out, VT_E_IO,
                     "fetching is slow at block %" PRIu64
                     ", which only slow peers offer; connect another one",
                     ex->slow_height);
    return 1;
}

/* ---- one request and its answer ------------------------------------------ */

static int is_awaited(const struct vt_exchange *x, uint32_t peer, uint64_t id)
{
    for (size_t i = 0; i < x->shunned_count; i++) {
        if (x->shunned[i] == peer) {
            return 0;
        }
    }
    return id != 0 && id == x->id && !x->is_answered &&
           (x->peer == VT_PEER_ALL || x->peer == peer);
}

void vt_exchange_take(struct vt_history *h, uint32_t peer,
                      struct vt_view payload)
{
    struct vt_exchange *x = &h->exchange;
    const size_t head = sizeof x->id;
    int is_wanted;

    (void)pthread_mutex_lock(&h->lock);
    is_wanted = is_awaited(x, peer, vt_get_u64(payload.ptr));
    if (is_wanted && x->peer == VT_PEER_ALL &&
        find_slow(x, peer) < x->slow_count) {
        x->has_fallback = 1;
        x->fallback = peer;
    } else if (is_wanted) {
        if (x->peer != VT_PEER_ALL) {
            (void)vt_buf_put(&x->answer, payload.ptr + head,
                             payload.len - head);
        }
        x->peer = peer;
        x->is_answered = 1;
        (void)pthread_cond_broadcast(&h->wake);
    }
    (void)pthread_mutex_unlock(&h->lock);
}

static void send_request(struct vt_history *h, uint32_t peer,
                         const struct vt_history_request *request)
{
    struct vt_buf payload = VT_BUF_INIT(VT_GET_HISTORY_LEN);

    vt_history_request_encode(request, &payload);
    vt_history_send(h, peer, VT_FRAME_GET_HISTORY, &payload);
}

/* Asks the source's peer, or all for an offer if it has none. Returns 1 if an
 * answer came, which replaces the source's. The source keeps the peer that
 * answered, unless that was slow. */
static int exchange(struct vt_history *h, struct vt_source *s,
                    struct vt_history_request request)
{
    const uint32_t peer = s->has_peer ? s->peer : VT_PEER_ALL;
    const uint64_t began_ns = vt_clock_mono_ns();
    const uint64_t until_ns = began_ns + (s->has_peer ? ANSWER_NS : OFFER_NS);
    struct vt_exchange *x = &h->exchange;
    int is_answered;

    request.count = s->has_peer ? request.count : 0;
    (void)pthread_mutex_lock(&h->lock);
    request.id = x->id = ++h->requests;
    x->peer = peer;
    x->is_answered = x->has_fallback = 0;
    x->shunned_count = s->shunned_count;
    memcpy(x->shunned, s->shunned, sizeof x->shunned);
    (void)pthread_mutex_unlock(&h->lock);
    send_request(h, peer, &request);
    (void)pthread_mutex_lock(&h->lock);
    while (!x->is_answered && vt_history_wait(h, until_ns)) {
        /* A reader has woken the worker. */
    }
    is_answered = x->is_answered || x->has_fallback;
    s->peer = !x->is_answered && x->has_fallback ? x->fallback : x->peer;
    s->has_peer =
        peer == VT_PEER_ALL
            ? is_answered
            : !vt_exchange_rate(x, peer, &request, vt_buf_view(&x->answer),
                                vt_clock_mono_ns() - began_ns);
    vt_buf_fini(&s->answer);
    s->answer = x->answer;
    vt_buf_init(&x->answer, VT_FRAME_MAX);
    x->id = 0;
    (void)pthread_mutex_unlock(&h->lock);
    vt_rd_init(&s->rest, vt_buf_view(&s->answer));
    s->next = request.height;
    return is_answered;
}

/* ---- the search ---------------------------------------------------------- */

struct search {
    struct vt_history *history;
    struct vt_source *source;
    struct vt_history_request request;
    vt_accept_fn *accept;
    void *ctx;
    struct vt_err trouble; /* the last one that a source had */
};

/* Each of these returns VT_E_NOTFOUND to go on with the next source. */
static vt_status offer(struct search *s, struct vt_view item, int is_own,
                       struct vt_err *err)
{
    const vt_status status = s->accept(s->ctx, item, is_own, err);

    if (status != VT_E_CORRUPT) {
        return status;
    }
    (void)vt_err_set(&s->trouble, status, "%s copy: %s",
                     is_own ? "its own" : "a peer's", err->text);
    vt_log("archive", VT_LOG_DEBUG, "%s: block %" PRIu64 ", %s",
           s->history->name, s->request.height, s->trouble.text);
    return VT_E_NOTFOUND;
}

static vt_status try_answer(struct search *s, struct vt_err *err)
{
    struct vt_source *source = s->source;
    vt_status status = VT_E_NOTFOUND;

    if (source->rest.left > 0 && source->next == s->request.height) {
        const struct vt_view item = vt_rd_var(&source->rest, VT_FRAME_MAX);

        status = source->rest.failed ? status : offer(s, item, 0, err);
    }
    if (status != VT_OK || s->request.item == VT_HISTORY_STATE_PART) {
        source->rest.left = 0;
    }
    source->next = s->request.item == VT_HISTORY_RECORDS_UP
                       ? s->request.height + 1
                       : s->request.height - 1;
    return status;
}

static vt_status try_own(struct search *s, struct vt_err *err)
{
    struct vt_buf item = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    vt_status status = VT_E_NOTFOUND;

    for (enum vt_own_source where = 0;
         where < VT_OWN_SOURCES && status == VT_E_NOTFOUND; where++) {
        status = vt_own_read(s->history, where, &s->source->cursor, &s->request,
                             0, &item, err);
        if (status == VT_OK) {
            status = offer(s, vt_buf_view(&item), 1, err);
        } else if (status != VT_E_NOTFOUND) {
            s->trouble = *err;
            status = VT_E_NOTFOUND;
        }
    }
    vt_buf_fini(&item);
    return status;
}

static vt_status try_peers(struct search *s, struct vt_err *err)
{
    struct vt_source *source = s->source;
    vt_status status = VT_E_NOTFOUND;

    while (status == VT_E_NOTFOUND && s->history->args.links != NULL &&
           source->shunned_count < VT_SOURCE_SHUNNED_MAX) {
        if (!source->has_peer && !exchange(s->history, source, s->request)) {
            break;
        }
        (void)exchange(s->history, source, s->request);
        status = try_answer(s, err);
        if (status == VT_E_NOTFOUND) {
            source->shunned[source->shunned_count++] = source->peer;
            source->has_peer = 0;
        }
    }
    source->shunned_count = 0;
    return status;
}

vt_status vt_source_get(struct vt_history *h, struct vt_source *source,
                        struct vt_history_request request, vt_accept_fn *accept,
                        void *ctx, struct vt_err *err)
{
    struct search s = {h, source, request, accept, ctx, VT_ERR_INIT};
    vt_status status = try_answer(&s, err);

    if (status == VT_E_NOTFOUND) {
        status = try_own(&s, err);
    }
    if (status == VT_E_NOTFOUND) {
        status = try_peers(&s, err);
    }
    if (status != VT_E_NOTFOUND) {
        return status;
    }
    return vt_err_set(err, h->is_stopping ? VT_E_STATE : status,
                      "neither this node nor a peer has block %" PRIu64
                      "%s%.120s%s",
                      request.height, s.trouble.code == VT_OK ? "" : " (",
                      s.trouble.text, s.trouble.code == VT_OK ? "" : ")");
}
