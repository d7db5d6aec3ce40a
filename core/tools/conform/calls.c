/* SPDX-License-Identifier: Apache-2.0
 *
 * calls.c - the lines, and the calls of engines. Stores and schemes: calls_*.c.
 */
#include "conform/calls.h"

#include "conform/calls_inside.h"
#include "conform/tape.h"
#include "plugin/shape.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define INSTANCES_MAX 64u
#define MS 1e6

struct vt_watched vt_watched;

/* Members by their instances; a place is taken over by the next life. */
static struct {
    const struct vt_cs *cs;
    uint32_t member;
} instances[INSTANCES_MAX];
static uint32_t born;

/* ---- lines --------------------------------------------------------------- */

__attribute__((format(printf, 3, 0))) static void put(uint32_t who,
                                                      uint32_t is_effect,
                                                      const char *fmt,
                                                      va_list args)
{
    struct vt_calls *calls = vt_watched.calls;
    uint64_t n = __atomic_fetch_add(&calls->count, 1, __ATOMIC_RELAXED);
    struct vt_calls_line *line = &calls->line[n % VT_CALLS_KEPT];

    line->who = who;
    line->is_effect = is_effect;
    (void)vsnprintf(line->text, sizeof line->text, fmt, args);
}

void vt_call(uint32_t who, const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    put(who, 0, fmt, args);
    va_end(args);
}

void vt_effect(uint32_t who, const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    put(who, 1, fmt, args);
    va_end(args);
}

void vt_calls_forget(struct vt_trial *t)
{
    if (t->calls != NULL) {
        t->calls->count = 0;
    }
}

static const struct vt_calls_line *line_at(const struct vt_calls *calls,
                                           uint64_t n)
{
    return &calls->line[n % VT_CALLS_KEPT];
}

/* The call before line n by this member; n when there is none. */
static uint64_t call_before(const struct vt_calls *calls, uint64_t n,
                            uint32_t who)
{
    uint64_t least =
        calls->count > VT_CALLS_KEPT ? calls->count - VT_CALLS_KEPT : 0;

    for (uint64_t i = n; i > least; i--) {
        const struct vt_calls_line *line = line_at(calls, i - 1);

        if (!line->is_effect && line->who == who) {
            return i - 1;
        }
    }
    return n;
}

static void tell(const struct vt_calls *calls, uint64_t from, uint64_t to,
                 uint32_t who, struct vt_buf *out)
{
    for (uint64_t n = from; n < to; n++) {
        const struct vt_calls_line *line = line_at(calls, n);

        if (line->who == who) {
            (void)vt_buf_printf(out, "%s%s\n", line->is_effect ? "    " : "",
                                line->text);
        }
    }
}

void vt_calls_tell(const struct vt_calls *calls, uint32_t count,
                   struct vt_buf *call, struct vt_buf *before)
{
    uint64_t last;
    uint64_t first;
    uint32_t who;

    if (calls->count == 0) {
        return;
    }
    who = line_at(calls, calls->count - 1)->who;
    last = call_before(calls, calls->count, who);
    first = last;
    for (uint32_t i = 0; i < count; i++) {
        first = call_before(calls, first, who);
    }
    tell(calls, first, last, who, before);
    tell(calls, last, calls->count, who, call);
}

/* ---- engines ------------------------------------------------------------- */

static uint32_t member_of(const struct vt_cs *cs)
{
    for (uint32_t i = 0; i < INSTANCES_MAX; i++) {
        if (instances[i].cs == cs) {
            return instances[i].member;
        }
    }
    return 0;
}

static vt_status c_create(const struct vt_host *host, const struct vt_cfg *cfg,
                          const struct vt_cs_start *start, struct vt_cs **out,
                          struct vt_err *err)
{
    vt_status status;

    vt_call(start->self,
            "create(member %" PRIu32 " of %" PRIu32 ", %" PRIu32
            " slots, final height %" PRIu64 ")",
            start->self, start->epoch->members.count, start->slots.count,
            start->final_height);
    status = vt_watched.consensus->create(host, cfg, start, out, err);
    if (status == VT_OK) {
        instances[born % INSTANCES_MAX].cs = *out;
        instances[born++ % INSTANCES_MAX].member = start->self;
    }
    return status;
}

static void c_destroy(struct vt_cs *cs)
{
    vt_call(member_of(cs), "destroy()");
    for (uint32_t i = 0; i < INSTANCES_MAX; i++) {
        if (instances[i].cs == cs) {
            /* the next one may get its address */
            memset(&instances[i], 0, sizeof instances[i]);
        }
    }
    vt_watched.consensus->destroy(cs);
}

#define AS(T, p) ((const struct T *)(const void *)(p))

static void tell_effect(uint32_t who, const struct vt_eff *e)
{
    const char *name = vt_effect_name(e->type);

    switch (e->type) {
    case VT_EFF_PERSIST:
        vt_effect(who, "PERSIST slot %" PRIu64 ", %zu bytes",
                  AS(vt_eff_persist, e)->slot,
                  AS(vt_eff_persist, e)->bytes.len);
        break;
    case VT_EFF_SEND:
        vt_effect(who, "SEND message %" PRIu32 ", %zu bytes%s%s",
                  AS(vt_eff_send, e)->proto, AS(vt_eff_send, e)->msg.len,
                  AS(vt_eff_send, e)->has_attach ? ", with a block" : "",
                  (e->flags & VT_EFF_EARLY) != 0 ? ", EARLY" : "");
        break;
    case VT_EFF_TIMER:
        vt_effect(who, "TIMER %" PRIu64 " in %.3f ms",
                  AS(vt_eff_timer, e)->timer,
                  (double)AS(vt_eff_timer, e)->delay_ns / MS);
        break;
    case VT_EFF_SIGN:
        vt_effect(who, "SIGN role %" PRIu32 " at (%" PRIu64 ", %" PRIu64 ")%s",
                  AS(vt_eff_sign, e)->role, AS(vt_eff_sign, e)->major,
                  AS(vt_eff_sign, e)->minor,
                  (e->flags & VT_EFF_EARLY) != 0 ? ", EARLY" : "");
        break;
    case VT_EFF_COMMIT:
    case VT_EFF_SEALED:
        vt_effect(who, "%s height %" PRIu64, name,
                  AS(vt_eff_commit, e)->height);
        break;
    case VT_EFF_TRACE:
    case VT_EFF_HALT:
        vt_effect(who, "%s %.*s", name, (int)AS(vt_eff_text, e)->text.len,
                  (const char *)AS(vt_eff_text, e)->text.ptr);
        break;
    default:
        vt_effect(who, "%s (type %" PRIu32 ")", name, e->type);
        break;
    }
}

/* The step under way. The plugin gets the host's own struct vt_out, which may
 * lie where a pointer to it that is kept faults. */
static _Thread_local struct {
    vt_status (*emit)(struct vt_out *out, const struct vt_eff *e);
    uint32_t who;
} now;

static vt_status c_emit(struct vt_out *out, const struct vt_eff *e)
{
    const struct vt_shape *shape = vt_shape_of_effect(e->type);

    if (e->size >= (shape == NULL ? sizeof *e : shape->size)) {
        tell_effect(now.who, e);
    } else {
        vt_effect(now.who, "an effect of type %" PRIu32 ", size %" PRIu32,
                  e->type, e->size);
    }
    return now.emit(out, e);
}

static void tell_event(uint32_t who, const struct vt_ev *ev)
{
    const char *name = vt_event_name(ev->type);
    double ms = (double)ev->now_ns / MS;

    switch (ev->type) {
    case VT_EV_RECV:
        vt_call(who,
                "step(RECV from %" PRIu32 ", message %" PRIu32
                ", %zu bytes%s) at %.3f ms",
                AS(vt_ev_recv, ev)->from, AS(vt_ev_recv, ev)->proto,
                AS(vt_ev_recv, ev)->msg.len,
                AS(vt_ev_recv, ev)->has_attach ? ", with a block" : "", ms);
        break;
    case VT_EV_BUILT:
    case VT_EV_VALIDATED:
    case VT_EV_FETCHED:
        vt_call(who,
                "step(%s height %" PRIu64 ", status %" PRId32
                ", verdict %" PRIu32 ") at %.3f ms",
                name, AS(vt_ev_block, ev)->height, AS(vt_ev_block, ev)->status,
                AS(vt_ev_block, ev)->verdict, ms);
        break;
    case VT_EV_APPLIED:
        vt_call(who, "step(APPLIED height %" PRIu64 ") at %.3f ms",
                AS(vt_ev_applied, ev)->height, ms);
        break;
    default:
        vt_call(who, "step(%s%s%" PRIu32 ") at %.3f ms", name,
                strcmp(name, "unknown") == 0 ? " event " : ", type ", ev->type,
                ms);
        break;
    }
}

static vt_status c_step(struct vt_cs *cs, const struct vt_ev *ev,
                        struct vt_out *out)
{
    vt_status status;

    now.emit = out->emit;
    now.who = member_of(cs);
    out->emit = c_emit;
    tell_event(now.who, ev);
    status = vt_watched.consensus->step(cs, ev, out);
    out->emit = now.emit;
    if (status != VT_OK) {
        vt_effect(now.who, "returned %" PRId32, status);
    }
    return status;
}

static vt_status c_check_proof(const struct vt_host *host,
                               const struct vt_cs_epoch *epoch, uint64_t height,
                               const uint8_t id[32], struct vt_view proof,
                               uint32_t *verdict, struct vt_err *err)
{
    vt_call(0, "check_proof(height %" PRIu64 ", %zu bytes)", height, proof.len);
    return vt_watched.consensus->check_proof(host, epoch, height, id, proof,
                                             verdict, err);
}

static const struct vt_consensus *watch_consensus(
    const struct vt_consensus *table)
{
    static struct vt_consensus mine;

    vt_watched.consensus = table;
    mine = *table;
    mine.create = c_create;
    mine.destroy = c_destroy;
    mine.step = c_step;
    mine.check_proof = c_check_proof;
    return &mine;
}

void vt_calls_watch(struct vt_trial *t)
{
    static struct vt_module copy;

    if (t->calls == NULL) {
        return;
    }
    vt_watched.calls = t->calls;
    copy = *t->module;
    if (copy.consensus != NULL) {
        copy.consensus = watch_consensus(copy.consensus);
    }
    if (copy.storage != NULL) {
        copy.storage = vt_watch_storage(copy.storage);
    }
    if (copy.signature != NULL) {
        copy.signature = vt_watch_signature(copy.signature);
    }
    if (copy.vm != NULL) {
        copy.vm = vt_watch_vm(copy.vm);
    }
    if (copy.settlement != NULL) {
        copy.settlement = vt_watch_settlement(copy.settlement);
    }
    if (copy.service != NULL) {
        copy.service = vt_watch_service(copy.service);
        copy.extension = vt_watch_extension(copy.extension);
    }
    t->module = &copy;
}
