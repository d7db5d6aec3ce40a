/* SPDX-License-Identifier: Apache-2.0
 *
 * clock_query.c - reads a peer's clock.
 *
 * A PING with the payload CLOCK_QUERY is answered by a PONG with the Unix time
 * in milliseconds.
 */
#include "base/bytes.h"
#include "net/links_int.h"

#define CLOCK_QUERY "VT-CLOCK"
#define TIME_BYTES 8u
#define TIME_MAX_MS (UINT64_C(1) << 53) /* keeps sums from overflowing */
#define QUERY_EVERY_NS 1500000000u

void vt_clocks_on_ping(struct vt_conn *conn, struct vt_view payload)
{
    uint8_t now[TIME_BYTES];

    if (vt_view_eq(payload, vt_view_str(CLOCK_QUERY))) {
        vt_put_u64(now, (uint64_t)vt_clock_wall_ms());
        payload = vt_view_of(now, sizeof now);
    }
    vt_conn_put(conn, VT_FRAME_PONG, payload);
    vt_conn_push(conn);
}

void vt_clocks_on_pong(struct vt_conn *conn, struct vt_view payload)
{
    struct vt_peer_clock *sample = &conn->clock;
    const uint64_t time_ms =
        payload.len == TIME_BYTES ? vt_get_u64(payload.ptr) : 0;

    if (sample->asked_ns == 0 || time_ms == 0 || time_ms >= TIME_MAX_MS) {
        return; /* the answer to a keep-alive, or no time at all */
    }
    sample->answered_ns = vt_clock_mono_ns();
    /* The peer read its clock at some point of the round trip. */
    sample->error_ms =
        (int64_t)((sample->answered_ns - sample->asked_ns) / 1000000u) / 2 + 1;
    sample->time_ms = (int64_t)time_ms + sample->error_ms;
    sample->asked_ns = 0;
}

void vt_clocks_query(struct vt_conn *conn)
{
    if (conn->clock.asked_ns == 0 &&
        vt_clock_mono_ns() - conn->clock.answered_ns >= QUERY_EVERY_NS) {
        conn->clock.asked_ns = vt_clock_mono_ns();
        vt_conn_put(conn, VT_FRAME_PING, vt_view_str(CLOCK_QUERY));
        vt_conn_push(conn);
    }
}
