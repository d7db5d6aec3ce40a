/* SPDX-License-Identifier: Apache-2.0
 *
 * recorder.c - one line per event: number, time, type, and what it carries.
 */
#include "chain/consensus/recorder.h"

#include "base/bytes.h"

#include <inttypes.h>
#include <string.h>

static const char *const names[] = {
    "?",        "START", "TIMER",     "RECV",    "PERSISTED", "SIGNED",
    "VERIFIED", "BUILT", "VALIDATED", "FETCHED", "APPLIED",   "PEER",
    "TXS",      "MORE",  "SEAL",      "ADMIN",   "WORKED",    "ANCHOR"};

/* ---- noting -------------------------------------------------------------- */

static const char status_label[] = "status"; /* the one signed number */

static void keep(struct vt_recorded *r, const char *label, uint64_t value)
{
    r->numbers[r->count].label = label;
    r->numbers[r->count++].value = value;
}

static void keep_bytes(struct vt_recorded *r, const char *label,
                       const uint8_t *bytes, size_t len)
{
    r->bytes_label = label;
    r->len = (uint32_t)(len < VT_RECORDER_SHOWN ? len : VT_RECORDER_SHOWN);
    if (r->len > 0) {
        memcpy(r->bytes, bytes, r->len);
    }
}

static void keep_recv(struct vt_recorded *r, const struct vt_ev_recv *ev)
{
    keep(r, "from", ev->from);
    keep(r, "proto", ev->proto);
    keep(r, "len", ev->msg.len);
    keep(r, "attach", ev->has_attach);
    keep_bytes(r, "msg", ev->msg.ptr, ev->msg.len);
}

static void keep_block(struct vt_recorded *r, const struct vt_ev_block *ev)
{
    keep(r, "token", ev->token);
    keep(r, status_label, (uint64_t)(int64_t)ev->status);
    keep(r, "verdict", ev->verdict);
    keep(r, "height", ev->height);
    keep(r, "txs", ev->txs);
    keep_bytes(r, "id", ev->id, sizeof ev->id);
}

static void keep_done(struct vt_recorded *r, const struct vt_ev_done *ev)
{
    keep(r, "token", ev->token);
    keep(r, status_label, (uint64_t)(int64_t)ev->status);
    keep(r, "len", ev->data.len);
}

static void keep_detail(struct vt_recorded *r, const struct vt_ev *ev)
{
    const void *any = ev;

    switch (r->type) {
    case VT_EV_RECV:
        keep_recv(r, any);
        break;
    case VT_EV_BUILT:
    case VT_EV_VALIDATED:
    case VT_EV_FETCHED:
        keep_block(r, any);
        break;
    case VT_EV_APPLIED:
        keep(r, "height", ((const struct vt_ev_applied *)any)->height);
        keep_bytes(r, "id", ((const struct vt_ev_applied *)any)->id, 32);
        break;
    case VT_EV_TIMER:
        keep(r, "timer", ((const struct vt_ev_timer *)any)->timer);
        break;
    case VT_EV_PERSISTED:
    case VT_EV_SIGNED:
    case VT_EV_VERIFIED:
    case VT_EV_WORKED:
    case VT_EV_PROVED:
        keep_done(r, any);
        break;
    case VT_EV_PEER:
        keep(r, "peer", ((const struct vt_ev_peer *)any)->peer);
        keep(r, "up", ((const struct vt_ev_peer *)any)->up);
        break;
    case VT_EV_TXS:
        keep(r, "count", ((const struct vt_ev_txs *)any)->count);
        keep(r, "bytes", ((const struct vt_ev_txs *)any)->size_bytes);
        break;
    default:
        break;
    }
}

void vt_recorder_note(struct vt_recorder *recorder, const struct vt_ev *ev)
{
    struct vt_recorded *r =
        &recorder->last[recorder->count++ % VT_RECORDER_EVENTS];

    r->now_ns = ev->now_ns;
    r->wall_ms = ev->wall_ms;
    r->type = ev->type & ~VT_EV_CRITICAL;
    r->count = 0;
    r->bytes_label = NULL;
    keep_detail(r, ev);
}

/* ---- printing ------------------------------------------------------------ */

static void print_detail(const struct vt_recorded *r, struct vt_buf *out)
{
    char hex[2 * VT_RECORDER_SHOWN + 1] = "";

    for (uint32_t i = 0; i < r->count; i++) {
        const uint64_t value = r->numbers[i].value;

        (void)vt_buf_printf(out, "%s%s=", i == 0 ? "" : " ",
                            r->numbers[i].label);
        if (r->numbers[i].label == status_label) {
            (void)vt_buf_printf(out, "%" PRId64, (int64_t)value);
        } else {
            (void)vt_buf_printf(out, "%" PRIu64, value);
        }
    }
    if (r->bytes_label != NULL) {
        vt_hex_encode(r->bytes, r->len, hex);
        (void)vt_buf_printf(out, " %s=%s", r->bytes_label, hex);
    }
}

void vt_recorder_print(const struct vt_recorder *recorder, struct vt_buf *out)
{
    uint64_t first = recorder->count > VT_RECORDER_EVENTS
                         ? recorder->count - VT_RECORDER_EVENTS
                         : 0;

    for (uint64_t i = first; i < recorder->count; i++) {
        const struct vt_recorded *r = &recorder->last[i % VT_RECORDER_EVENTS];
        const char *name =
            r->type < sizeof names / sizeof names[0] ? names[r->type] : "?";

        (void)vt_buf_printf(
            out, "%" PRIu64 " now_ns=%" PRIu64 " wall_ms=%" PRId64 " %s ", i,
            r->now_ns, r->wall_ms, name);
        print_detail(r, out);
        (void)vt_buf_printf(out, "\n");
    }
}
