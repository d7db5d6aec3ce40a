/* SPDX-License-Identifier: Apache-2.0
 *
 * stream.c - a client over HTTP as a subscriber: server-sent events.
 */
#include "api/events/stream.h"

#include "api/cursor_access.h"
#include "api/events/past.h"
#include "api/events/seen.h"
#include "api/events/watch.h"
#include "api/forked.h"
#include "api/own/own.h"
#include "api/pruned.h"
#include "api/show.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "net/problems.h"

#include <stdio.h>

#define SUBS_MAX 128u
/* Anybody can sign in, so those streams are counted apart from the others. */
#define OWN_SUBS_MAX 1024u
#define OWN_SUBS_PER_ACCOUNT 16u
/* A burst of events shares one check of the credentials. */
#define RECHECK_NS UINT64_C(10000000)

#define LONG_ID_SIZE (VT_EVENT_ID_MAX + 1u + 64u + 1u)

struct stream {
    struct vt_http_call *http; /* NULL once the request has been refused */
    int is_open;
    int wants_block_ids;
    int is_own;    /* it was opened with only that right */
    int is_shared; /* see struct vt_wish */
    struct vt_sub *sub;
    struct vt_caller caller;
    uint64_t caller_key;
    uint64_t recheck_at_ns;
};

static size_t backlog(void *ctx)
{
    const struct stream *s = ctx;

    return s->is_open ? vt_http_backlog(s->http) : 0;
}

static void write_id(const struct stream *s, const char *plain,
                     char out[LONG_ID_SIZE])
{
    const struct vt_seen block = s->wants_block_ids
                                     ? vt_sub_block_of(s->sub, plain)
                                     : (struct vt_seen){0};
    char suffix[66] = "";

    if (vt_seen_is_known(&block)) {
        suffix[0] = '@';
        vt_hex_encode(block.id.b, sizeof block.id.b, suffix + 1);
    }
    (void)snprintf(out, LONG_ID_SIZE, "%.26s%s", plain, suffix);
}

static void on_drained(void *ctx)
{
    const struct stream *s = ctx;

    /* not from here: the connection is in the middle of writing */
    vt_events_kick(s->sub->events);
}

/* The id dispatches no event, but a client that reconnects before its first
 * event sends it back and misses nothing. It precedes the first empty line,
 * which would otherwise clear the id that an EventSource already has. */
static void send_place(const struct stream *s, const char *comment,
                       const struct vt_place *place)
{
    char plain[VT_EVENT_ID_MAX + 1];
    char id[LONG_ID_SIZE];
    char text[LONG_ID_SIZE + 32];

    vt_place_id(place, plain);
    write_id(s, plain, id);
    (void)snprintf(text, sizeof text, ":%s\nid: %s\n\n", comment, id);
    (void)vt_http_put(s->http, vt_view_str(text));
}

/* Opens the stream, or refuses the request. */
static void answer(struct stream *s)
{
    const struct vt_sub *sub = s->sub;

    if (sub->fork != NULL) {
        vt_http_answer_fork(s->http, sub->chain->name, sub->fork);
    } else if (sub->lacks_block) {
        vt_http_answer_pruned(s->http, sub->chain, sub->next.height);
    } else if (vt_http_stream(s->http, VT_HTTP_EVENTS_TYPE, on_drained, s) !=
               VT_OK) {
        vt_http_answer_text(s->http, 505, "/events needs HTTP/1.1");
    } else {
        s->is_open = 1;
        send_place(s, " here you are", &sub->sent);
        return;
    }
    s->http = NULL;
}

static vt_status write_event(const struct stream *s,
                             const struct vt_event_text *event)
{
    struct vt_buf text = VT_BUF_INIT(event->data.len + 256);
    char id[LONG_ID_SIZE];
    vt_status status;

    write_id(s, event->id, id);
    (void)vt_buf_printf(&text, "event: %s\nid: %s\ndata: ", event->name, id);
    (void)vt_buf_put(&text, event->data.ptr, event->data.len);
    (void)vt_buf_put(&text, "\n\n", 2);
    status = text.failed != VT_OK ? text.failed
                                  : vt_http_put(s->http, vt_buf_view(&text));
    vt_buf_fini(&text);
    return status;
}

static vt_status write_part(const struct stream *s, struct vt_event_text event)
{
    struct vt_buf part = VT_BUF_INIT(VT_SHOW_TX_MAX);
    struct vt_snap snap;
    vt_status status;

    vt_api_snap(s->sub->chain, &snap);
    status = vt_own_trim_event(
        &(struct vt_own){.account =
                             s->is_shared ? NULL : &s->caller.sign_in.account,
                         .state = snap.state,
                         .config = s->caller.auth->node->args.config,
                         .interfaces = s->caller.auth->interfaces},
        event.name, event.data, &part);
    vt_api_snap_fini(&snap);
    event.data = vt_buf_view(&part);
    if (status == VT_OK && part.len > 0) {
        status = write_event(s, &event);
    }
    vt_buf_fini(&part);
    return status;
}

static vt_status put(void *ctx, const struct vt_event_text *event)
{
    struct stream *s = ctx;

    if (!s->is_open) { /* This is its eviction. */
        answer(s);
    }
    if (!s->is_open) {
        return VT_E_STATE;
    }
    return s->is_own || s->is_shared ? write_part(s, *event)
                                     : write_event(s, event);
}

static void end(void *ctx)
{
    struct stream *s = ctx;

    if (s->is_open) {
        vt_http_end(s->http);
    } else if (s->http != NULL) {
        vt_http_answer_later(s->http, 503, "the node is stopping");
    }
    vt_free(s);
}

static int is_allowed(void *ctx)
{
    struct stream *s = ctx;
    const struct vt_api_chain *chain = s->sub->chain;
    const uint64_t now_ns = vt_clock_mono_ns();

    if (now_ns >= s->recheck_at_ns) {
        if (vt_auth_identify(s->caller.auth, s->http, &s->caller, NULL) !=
            VT_OK) {
            return 0;
        }
        s->recheck_at_ns = now_ns + RECHECK_NS;
    }
    return (vt_caller_rights(&s->caller, chain->name) &
            (s->is_own ? VT_RIGHT_OWN : VT_RIGHT_SUBSCRIBE)) != 0;
}

/* A sign of life to those who have nothing to read. */
static void heartbeat(void *ctx)
{
    const struct stream *s = ctx;

    if (!s->is_open || vt_http_backlog(s->http) > 0) {
        return;
    }
    if ((s->sub->wants & VT_WANT_CONTRACT) != 0 && s->sub->told == NULL) {
        send_place(s, "", &s->sub->next);
    } else {
        (void)vt_http_put(s->http, vt_view_str(":\n\n"));
    }
}

/* The chain may have halted before anybody listened. */
static int tell_if_halted(struct vt_sub *sub)
{
    struct vt_buf data = VT_BUF_INIT(VT_SHOW_EVENT_MAX);
    struct vt_snap snap;
    int is_there = 1;

    vt_api_snap(sub->chain, &snap);
    if ((sub->wants & VT_WANT_HALTED) != 0 && snap.status.halted) {
        vt_show_halted(sub->chain, snap.status.executed_height,
                       snap.status.halted_why, &data);
        is_there = vt_sub_send_halted(sub, vt_buf_view(&data));
    }
    vt_buf_fini(&data);
    vt_api_snap_fini(&snap);
    return is_there;
}

static void on_gone(void *ctx)
{
    struct vt_sub *sub = ((struct stream *)ctx)->sub;

    end(ctx);
    vt_sub_free(sub);
}

static int begin(void *ctx)
{
    struct stream *s = ctx;

    answer(s);
    if (!s->is_open) {
        on_gone(s);
        return 0;
    }
    return tell_if_halted(s->sub);
}

static const struct vt_taker over_http = {.backlog = backlog,
                                          .put = put,
                                          .end = end,
                                          .is_allowed = is_allowed,
                                          .heartbeat = heartbeat,
                                          .begin = begin,
                                          .is_paced = true};

static int has_only_own(const struct vt_caller *caller, const char *chain)
{
    return (vt_caller_rights(caller, chain) & VT_RIGHT_SUBSCRIBE) == 0;
}

struct tally {
    uint32_t alike; /* with or without only the right own */
    uint32_t held;  /* those of them that have the same account, or caller */
};

static void count(struct vt_list *subs, const struct vt_caller *caller,
                  bool is_own, struct tally *tally)
{
    const uint64_t key = vt_caller_claimant(caller).key;

    VT_LIST_FOR (item, subs) {
        const struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);
        const struct stream *s = sub->taker == &over_http ? sub->ctx : nullptr;

        if (sub->taker->sift == nullptr &&
            (s != nullptr && s->is_own) == is_own) {
            const bool is_same = is_own
                                     ? vt_address_eq(&s->caller.sign_in.account,
                                                     &caller->sign_in.account)
                                     : s != nullptr && s->caller_key == key;

            tally->alike++;
            tally->held += is_same;
        }
    }
}

static bool has_room(struct vt_events *events, const struct vt_caller *caller,
                     bool is_own)
{
    const uint32_t clients = events->node->args.config->api_clients_max;
    const uint32_t most = is_own ? OWN_SUBS_MAX : SUBS_MAX;
    const uint32_t part = is_own ? clients / 4 : clients / 2;
    const uint32_t limit = part < most ? part : most;
    struct tally tally = {};

    count(&events->subs, caller, is_own, &tally);
    count(&events->asleep, caller, is_own, &tally);
    return tally.alike == 0 ||
           (is_own ? tally.alike < limit && tally.held < OWN_SUBS_PER_ACCOUNT
                   : vt_has_share(vt_caller_claimant(caller).rank, tally.held,
                                  tally.alike, limit));
}

static struct vt_sub *stream_new(struct vt_events *events,
                                 const struct vt_caller *caller,
                                 struct vt_api_chain *chain,
                                 struct vt_wish *wish,
                                 struct vt_http_call *http)
{
    struct stream *s = vt_alloc(sizeof *s);

    if (s != NULL) {
        s->http = http;
        s->caller = *caller;
        s->wants_block_ids = wish->wants_block_ids;
        s->is_own = has_only_own(caller, chain->name);
        s->is_shared = wish->is_shared;
        s->caller_key = vt_caller_claimant(caller).key;
        wish->viewer.is_customer = s->is_own || s->is_shared;
        if (s->is_own && !s->is_shared) {
            wish->viewer.account = caller->sign_in.account;
        }
        s->sub = vt_sub_new(events, chain, wish, &over_http, s);
    }
    if (s == NULL || s->sub == NULL) {
        vt_http_answer_later(
            http, 503,
            "the node has no room for another subscriber or "
            "cursor; delete unused cursors with events.forget");
        vt_free(s);
        return NULL;
    }
    vt_http_on_gone(http, on_gone, s);
    vt_watch_join(s->sub, caller->auth->interfaces);
    return s->sub;
}

/* Whether a missing chain may be starting or reopening. The answer does not
 * depend on its name, so that it reveals no chain that the caller cannot see.
 */
static int may_open_soon(struct vt_api_node *node, const struct vt_wish *wish)
{
    const struct vt_node_config *config = node->args.config;
    size_t missing = 0;

    for (size_t i = 0; i < config->chain_count; i++) {
        const char *name = config->chains[i].name;

        missing += vt_api_chain_find(node, name) == NULL &&
                   !vt_problem_exists(VT_CAUSE_NOT_RUNNING, name);
    }
    return wish->is_reconnect || missing > 0;
}

/* Returns the chain if the caller may subscribe; otherwise answers the call. */
static struct vt_api_chain *authorize(struct vt_events *events,
                                      const struct vt_caller *caller,
                                      const struct vt_wish *wish,
                                      struct vt_http_call *http)
{
    static const char unknown[] = "this node has no chain of that name";
    struct vt_api_chain *chain = vt_api_chain_find(events->node, wish->chain);
    const uint32_t rights = vt_caller_rights(caller, wish->chain);
    const int is_missing = chain == NULL || rights == 0;
    struct vt_fork fork;

    if (is_missing && vt_caller_meets_outage(caller, wish->chain)) {
        vt_http_answer_later(http, 503, "the chain " VT_CHAIN_OUTAGE_TEXT);
    } else if (is_missing && may_open_soon(events->node, wish)) {
        vt_http_answer_later(http, 404, unknown);
    } else if (is_missing) {
        vt_http_answer_text(http, 404, unknown);
    } else if ((rights & (VT_RIGHT_SUBSCRIBE | VT_RIGHT_OWN)) == 0) {
        vt_http_answer_text(http, 403,
                            "events need the right subscribe on the chain");
    } else if ((rights & VT_RIGHT_SUBSCRIBE) == 0 &&
               (wish->cursor[0] != '\0' ||
                (wish->wants & VT_WANT_FINDING) != 0)) {
        vt_http_answer_text(http, 403,
                            "cursors and findings need the right subscribe");
    } else if (wish->cursor[0] != '\0' && !vt_caller_may_own_cursors(caller)) {
        vt_http_answer_text(http, 403, VT_CURSOR_ANONYMOUS_TEXT);
    } else if (vt_fork_of_chain(chain->name, &fork)) {
        vt_http_answer_fork(http, chain->name, &fork);
    } else {
        return chain;
    }
    return NULL;
}

void vt_events_on_call(struct vt_events *events, const struct vt_caller *caller,
                       struct vt_http_call *http)
{
    struct vt_cursor_access access;
    struct vt_api_chain *chain;
    struct vt_wish wish;
    const char *why = vt_wish_read(http, &wish);
    struct vt_sub *sub;

    if (why != NULL) {
        vt_http_answer_text(http, 400, why);
        return;
    }
    chain = authorize(events, caller, &wish, http);
    if (chain == NULL) {
        return;
    }
    access = vt_cursor_access_of(events->cursors, chain, caller);
    if (!vt_cursor_may_use(&access, wish.cursor)) {
        vt_http_answer_text(http, 403,
                            "a service's cursor needs the right administer");
        return;
    }
    if (chain->far != NULL) {
        vt_http_answer_text(
            http, 501,
            "a light node stores no blocks; subscribe at a full node");
        return;
    }
    /* The viewers of a shared stream only ask whether they may have it. */
    if ((!wish.is_shared || vt_http_method(http) != VT_HTTP_HEAD) &&
        !has_room(events, caller, has_only_own(caller, chain->name))) {
        vt_http_answer_later(http, 503, "too many subscribers");
        return;
    }
    /* A HEAD must not create a cursor, nor take one from its subscriber. */
    if (vt_http_method(http) == VT_HTTP_HEAD) {
        vt_http_answer_stream_head(http, VT_HTTP_EVENTS_TYPE);
        return;
    }
    if (wish.cursor[0] != '\0' &&
        vt_cursor_claim(&access, wish.cursor, &wish.cursor_scope) != VT_OK) {
        vt_http_answer_later(http, 503,
                             "no room for another cursor of this caller; keep "
                             "one name for each subscriber, and delete unused "
                             "cursors with events.forget");
        return;
    }
    sub = stream_new(events, caller, chain, &wish, http);
    if (sub != NULL) {
        vt_sub_advance(sub);
        vt_seen_check(events, chain); /* A new cursor gains its block. */
    }
}
