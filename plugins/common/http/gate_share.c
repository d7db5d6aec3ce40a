/* SPDX-License-Identifier: Apache-2.0
 *
 * gate_share.c - shares a server's connections and its loop among callers.
 */
#include "gate_conn.h"

#include "view.h"

#include <event2/buffer.h>
#include <event2/event.h>

#define TOO_MANY_OWN                                                           \
    "this caller has too many requests open at a time; wait for their answers"

/* ---- connections --------------------------------------------------------- */

struct tally {
    size_t open, own_open; /* connections */
    size_t busy, own_busy; /* those of them with an admitted request */
};

/* Counts the others, and as its own those of the same caller. */
static struct tally count_others(const struct vt_gate_conn *self)
{
    struct tally tally = {};

    for (const struct vt_gate_conn *conn = LIST_FIRST(&self->http->conns);
         conn != nullptr; conn = LIST_NEXT(conn, entry)) {
        const bool is_own = conn->claimant.key == self->claimant.key;

        if (conn != self && conn->state != VT_CONN_LINGER) {
            tally.open++;
            tally.own_open += is_own;
            tally.busy += conn->is_admitted;
            tally.own_busy += conn->is_admitted && is_own;
        }
    }
    return tally;
}

bool vt_http_admit(struct vt_http_call *call, struct vt_claimant claimant)
{
    struct vt_gate_conn *conn = call->conn;
    const size_t limit = conn->http->args.clients_max;
    const size_t others = conn->http->clients - 1;
    struct tally tally = {};

    conn->claimant = claimant;
    if (!vt_has_share(claimant.rank, others, others, limit)) {
        tally = count_others(conn);
    }
    /* Idle connections refuse no request, but they do not become more. */
    conn->must_close |=
        !vt_has_share(claimant.rank, tally.own_open, tally.open, limit);
    conn->is_admitted =
        vt_has_share(claimant.rank, tally.own_busy, tally.busy, limit);
    if (!conn->is_admitted) {
        vt_gate_notify(conn->http, VT_GATE_REFUSED, 503);
        vt_http_answer_later(call, 503,
                             vt_has_share(claimant.rank, 0, tally.busy, limit)
                                 ? TOO_MANY_OWN
                                 : VT_GATE_FULL_TEXT);
        return false;
    }
    return true;
}

bool vt_http_has_share(const struct vt_http_call *call, size_t used,
                       size_t limit)
{
    const struct vt_gate_conn *conn = call->conn;
    size_t held;

    if (conn == nullptr ||
        vt_has_share(conn->claimant.rank, used, used, limit)) {
        return used < limit;
    }
    held = count_others(conn).own_busy;
    return vt_has_share(conn->claimant.rank, held < used ? held : used, used,
                        limit);
}

/* ---- memory -------------------------------------------------------------- */

bool vt_http_has_room(const struct vt_http_call *call, size_t held, size_t used)
{
    const struct vt_gate_conn *self = call->conn;

    if (self == nullptr) {
        return used < VT_HTTP_BACKLOGS_MAX;
    }
    used += self->http->backlogs;
    if (!self->http->args.is_shared ||
        vt_has_share(self->claimant.rank, used, used, VT_HTTP_BACKLOGS_MAX)) {
        return used <= VT_HTTP_BACKLOGS_MAX;
    }
    for (const struct vt_gate_conn *conn = LIST_FIRST(&self->http->conns);
         conn != nullptr; conn = LIST_NEXT(conn, entry)) {
        if (conn->claimant.key == self->claimant.key) {
            held += evbuffer_get_length(bufferevent_get_output(conn->socket));
        }
    }
    return vt_has_share(self->claimant.rank, held, used, VT_HTTP_BACKLOGS_MAX);
}

bool vt_gate_may_upload(const struct vt_gate_conn *self)
{
    const struct vt_gate *http = self->http;
    const uint64_t limit = http->args.rules.body_max_bytes * VT_GATE_BODIES;
    const uint64_t used = http->body_bytes - self->body_len;
    uint64_t held = 0;

    if (!http->args.is_shared ||
        vt_has_share(VT_RANK_OPERATOR, used, used, limit)) {
        return true;
    }
    for (const struct vt_gate_conn *conn = LIST_FIRST(&http->conns);
         conn != nullptr; conn = LIST_NEXT(conn, entry)) {
        if (conn != self && conn->turn_key == self->turn_key) {
            held += conn->body_len;
        }
    }
    return vt_has_share(VT_RANK_OPERATOR, held, used, limit);
}

/* ---- who a client says it is --------------------------------------------- */

/* FNV-1a. */
struct vt_claimant vt_http_claimant_named(struct vt_view name)
{
    uint64_t key = UINT64_C(0xcbf29ce484222325);

    for (size_t i = 0; i < name.len; i++) {
        key = (key ^ name.ptr[i]) * UINT64_C(0x100000001b3);
    }
    return (struct vt_claimant){.key = key};
}

/* With TLS the client itself has connected, and could claim any address. */
struct vt_claimant vt_gate_claimant(const struct vt_gate_conn *conn)
{
    const struct in6_addr *peer = &conn->client.peer;

    if (conn->head.token.ptr != nullptr) {
        return vt_http_claimant_named(conn->head.token);
    }
    return vt_http_claimant_named(
        conn->client.tls == nullptr && conn->head.forwarded_for.len > 0
            ? conn->head.forwarded_for
            : vt_view_of(peer, IN6_IS_ADDR_V4MAPPED(peer) ? 16 : 8));
}

struct vt_claimant vt_http_claimant(const struct vt_http_call *call)
{
    return (struct vt_claimant){.key = call->conn->turn_key};
}

/* ---- turns on the loop --------------------------------------------------- */

/* Returns false if the caller has had its turn in this round. */
static bool take_turn(struct vt_gate *http, uint64_t key)
{
    static const struct timeval after_next_poll = {};

    for (size_t i = 0; i < http->served_count; i++) {
        if (http->served[i] == key) {
            return false;
        }
    }
    if (http->served_count == 0 &&
        event_add(http->round, &after_next_poll) != 0) {
        return true; /* Nothing may wait for a round that does not come. */
    }
    if (http->served_count < VT_GATE_ROUND_CALLERS) {
        http->served[http->served_count++] = key;
    }
    return true;
}

bool vt_gate_wait_for_turn(struct vt_gate_conn *conn)
{
    conn->is_waiting = !take_turn(conn->http, conn->turn_key);
    if (conn->is_waiting) {
        TAILQ_INSERT_TAIL(&conn->http->waiting, conn, in_line);
    }
    return conn->is_waiting;
}

void vt_gate_leave_line(struct vt_gate_conn *conn)
{
    if (conn->is_waiting) {
        TAILQ_REMOVE(&conn->http->waiting, conn, in_line);
        conn->is_waiting = false;
    }
}

void vt_gate_on_round(evutil_socket_t, short, void *ctx)
{
    struct vt_gate *http = ctx;

    http->served_count = 0;
    for (struct vt_gate_conn *conn = TAILQ_FIRST(&http->waiting), *next;
         conn != nullptr; conn = next) {
        next = TAILQ_NEXT(conn, in_line);
        if (conn->state == VT_CONN_BUSY && take_turn(http, conn->turn_key)) {
            vt_gate_leave_line(conn);
            vt_gate_dispatch(conn);
        }
    }
}
