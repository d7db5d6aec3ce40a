/* SPDX-License-Identifier: Apache-2.0
 *
 * stream.c - a client over HTTP as a subscriber: server-sent events.
 */
#include "api/subs.h"

#include "base/alloc.h"
#include "base/bytes.h"

/* A burst of events shares one check of the credentials. */
#define RECHECK_NS UINT64_C(10000000)

struct stream {
    struct vt_http_call *http;
    struct vt_sub *sub;
    struct vt_caller caller;
    uint64_t recheck_at_ns;
};

static size_t backlog(void *ctx)
{
    const struct stream *s = ctx;

    return vt_http_backlog(s->http);
}

static vt_status put(void *ctx, const struct vt_event_text *event)
{
    const struct stream *s = ctx;
    struct vt_buf text = VT_BUF_INIT(event->data.len + 256);
    vt_status status;

    (void)vt_buf_printf(&text, "event: %s\nid: %s\ndata: ", event->name,
                        event->id);
    (void)vt_buf_put(&text, event->data.ptr, event->data.len);
    (void)vt_buf_put(&text, "\n\n", 2);
    status = text.failed != VT_OK ? text.failed
                                  : vt_http_put(s->http, vt_buf_view(&text));
    vt_buf_fini(&text);
    return status;
}

static void end(void *ctx)
{
    struct stream *s = ctx;

    vt_http_end(s->http);
    vt_free(s);
}

static int is_allowed(void *ctx)
{
    struct stream *s = ctx;
    const struct vt_api_chain *chain = s->sub->chain;
    const uint64_t now_ns = vt_clock_mono_ns();

    if (now_ns >= s->recheck_at_ns) {
        if (vt_auth_identify(chain->api, s->http, &s->caller, NULL) != VT_OK) {
            return 0;
        }
        s->recheck_at_ns = now_ns + RECHECK_NS;
    }
    return (vt_caller_rights(chain->api, &s->caller, chain->name) &
            VT_RIGHT_SUBSCRIBE) != 0;
}

static const struct vt_taker over_http = {
    .backlog = backlog, .put = put, .end = end, .is_allowed = is_allowed};

static void on_gone(void *ctx)
{
    struct vt_sub *sub = ((struct stream *)ctx)->sub;

    end(ctx);
    vt_sub_free(sub);
}

static void on_drained(void *ctx)
{
    const struct stream *s = ctx;

    /* not from here: the connection is in the middle of writing */
    vt_events_kick(s->sub->events);
}

struct vt_sub *vt_stream_new(struct vt_events *events,
                             struct vt_api_chain *chain,
                             const struct vt_wish *wish,
                             struct vt_http_call *http)
{
    struct stream *s = vt_alloc(sizeof *s);

    if (s != NULL) {
        s->http = http;
        s->sub = vt_sub_new(events, chain, wish, &over_http, s);
    }
    if (s == NULL || s->sub == NULL) {
        vt_http_answer_text(http, 503,
                            "no room for another subscriber, or for its "
                            "cursor: events.forget makes some");
        vt_free(s);
        return NULL;
    }
    if (vt_http_stream(http, "text/event-stream", on_drained, s) != VT_OK) {
        vt_http_answer_text(http, 505, "/events needs HTTP/1.1");
        vt_sub_free(s->sub);
        vt_free(s);
        return NULL;
    }
    vt_http_on_gone(http, on_gone, s);
    (void)vt_http_put(http, vt_view_str(": here you are\n\n"));
    return s->sub;
}

void vt_streams_heartbeat(const struct vt_list *subs)
{
    VT_LIST_FOR (item, subs) {
        const struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);
        const struct stream *s = sub->ctx;

        if (sub->taker == &over_http && vt_http_backlog(s->http) == 0) {
            (void)vt_http_put(s->http, vt_view_str(":\n\n"));
        }
    }
}
