/* SPDX-License-Identifier: Apache-2.0
 *
 * steps.c - the protocol: one height after the other, in each view one leader,
 * in each view one block.
 *
 * go_on() is the whole of it: after every event it does the next thing there is
 * to do for the block of this view. What gets lost is tried again by the tick.
 * No step emits more than 16 effects, for which there is always room.
 */
#include "engine.h"

#include <string.h>

#define EXEC_MAX_NS (300 * UINT64_C(1000000000))
#define TRIES_MAX 6u         /* the wait for a leader doubles so often */
#define VIEWS_AHEAD 1000000u /* nobody gets further alone, in years */

/* ---- heights and views --------------------------------------------------- */

static int leads(const struct vt_cs *c, uint32_t member)
{
    return c->mine.view % c->n == member;
}

void engine_take(struct vt_cs *c, const uint8_t id[32])
{
    memset(&c->block, 0, sizeof c->block);
    c->block.is_there = 1;
    memcpy(c->block.id, id, 32);
}

static int keeps(const struct vt_cs *c, const uint8_t id[32])
{
    return c->mine.kept > 0 && memcmp(c->mine.id, id, 32) == 0;
}

void engine_begin(struct vt_cs *c, uint64_t height, const uint8_t parent[32])
{
    const uint64_t view = c->mine.view;

    memset(&c->mine, 0, sizeof c->mine);
    memset(&c->block, 0, sizeof c->block);
    memset(c->members, 0, sizeof c->members);
    memcpy(c->parent, parent, 32);
    c->mine.height = height;
    c->mine.view = view;
    c->asked = 0;
    c->is_resting = 0;
    c->is_executing = 0;
    c->exec_ns = 0;
    c->tries = 0;
    c->since_ns = c->now_ns;
}

/* Nothing is promised for a height before the host has the one below for good:
 * a member that dies goes on from that one, and has one slot. */
static int may_promise(const struct vt_cs *c)
{
    return c->self < c->n && c->mine.height == c->applied + 1 &&
           c->mine.height <= c->last_height;
}

/* The transactions of a block that is given up wait again. */
static void drop_block(struct vt_cs *c)
{
    if (c->block.is_there && !keeps(c, c->block.id)) {
        tell_host(c, VT_EFF_REQUEUE, 0, c->block.id);
    }
    memset(&c->block, 0, sizeof c->block);
}

static void enter_view(struct vt_cs *c, uint64_t view)
{
    static const char text[] = "the next member leads: the last one was silent";

    drop_block(c);
    memset(c->members, 0, sizeof c->members);
    c->mine.view = view;
    c->is_leading = 0;
    c->is_executing = 0;
    c->asked = 0;
    c->is_resting = 0;
    c->since_ns = c->now_ns;
    write_promise(c);
    send_promise(c);
    if (c->log != NULL) {
        c->log->put(c->host, VT_LOG_INFO, text, sizeof text - 1);
    }
}

/* ---- deciding ------------------------------------------------------------ */

static void end_epoch(struct vt_cs *c)
{
    if (c->mine.height - 1 == c->last_height && c->proven == c->last_height) {
        tell_final(c, VT_EFF_SEALED, c->last_height, c->parent);
    }
}

static void decide(struct vt_cs *c)
{
    uint8_t id[32];
    uint32_t count = 0;

    for (uint32_t i = 0; i < c->n; i++) {
        const struct vote *v = &c->members[i].vote;

        count += v->sig_len > 0 && v->verifying == 0 &&
                 memcmp(v->id, c->block.id, 32) == 0;
    }
    if (!c->block.is_valid || count < c->quorum) {
        return;
    }
    make_proof(c);
    memcpy(id, c->block.id, sizeof id);
    tell_final(c, VT_EFF_COMMIT, c->mine.height, id);
    if (c->mine.kept > 0 && !keeps(c, id)) {
        tell_host(c, VT_EFF_REQUEUE, 0, c->mine.id);
    }
    c->is_settled = c->block.is_empty;
    engine_begin(c, c->mine.height + 1, id);
    end_epoch(c);
}

/* ---- the next thing to do ------------------------------------------------ */

static void begin_executing(struct vt_cs *c)
{
    if (!c->is_executing) {
        c->is_executing = 1;
        c->exec_since_ns = c->now_ns;
    }
}

static int is_empty_due(const struct vt_cs *c)
{
    return !c->is_settled && c->settle_ns > 0 &&
           c->now_ns - c->since_ns >= c->settle_ns;
}

/*
 * Who leads a view above the first waits for the promises of a majority. Had a
 * block become final in an earlier view, one of them would keep it; so the
 * leader takes the block that was kept last. A majority that follows this view
 * follows it at all later heights, where nothing is kept yet.
 */
static void lead(struct vt_cs *c)
{
    const struct promise *best = &c->mine;
    uint32_t count = 1;

    if (!c->is_leading) {
        for (uint32_t i = 0; i < c->n; i++) {
            const struct promise *said = &c->members[i].said;

            count += said->height == c->mine.height;
            best = said->kept > best->kept ? said : best;
        }
        if (c->mine.view > 0 && count < c->quorum) {
            return;
        }
        c->is_leading = 1;
    }
    if (best->kept > 0) {
        engine_take(c, best->id);
    } else if (c->waiting > 0 || is_empty_due(c)) {
        begin_executing(c);
        build(c);
    }
}

static void keep(struct vt_cs *c)
{
    if (c->mine.kept > 0 && !keeps(c, c->block.id)) {
        tell_host(c, VT_EFF_REQUEUE, 0, c->mine.id);
    }
    c->mine.kept = c->mine.view + 1;
    memcpy(c->mine.id, c->block.id, 32);
    tell_host(c, VT_EFF_STORE, 0, c->block.id);
    write_promise(c);
    if (leads(c, c->self)) {
        send_proposal(c);
    }
}

static void go_on(struct vt_cs *c)
{
    if (!may_promise(c) || c->asked != 0 || c->is_resting) {
        return;
    }
    if (!c->block.is_there && leads(c, c->self)) {
        lead(c);
    }
    if (!c->block.is_there) {
        return;
    }
    if (!c->block.is_held) {
        fetch(c);
    } else if (!c->block.is_valid) {
        begin_executing(c);
        tell_host(c, VT_EFF_VALIDATE, ask(c), c->block.id);
    } else if (c->members[c->self].vote.sig_len == 0) {
        if (c->mine.kept != c->mine.view + 1) {
            keep(c);
        }
        sign(c);
    }
}

/* ---- messages ------------------------------------------------------------ */

/* Is it about this height and view? Who is behind, moves; but one garbled
 * number must not carry all members away. */
static int is_now(struct vt_cs *c, uint64_t height, uint64_t view)
{
    if (height > c->mine.height) {
        catch_up(c, height - 1);
    }
    if (view > c->mine.view && view - c->mine.view <= VIEWS_AHEAD &&
        may_promise(c)) {
        enter_view(c, view);
    }
    return height == c->mine.height && view == c->mine.view;
}

static void on_promise(struct vt_cs *c, uint32_t from, const struct promise *p)
{
    if (is_now(c, p->height, p->view)) {
        c->members[from].said = *p;
        if (leads(c, from) && !c->block.is_there && c->mine.kept == 0) {
            c->since_ns = c->now_ns; /* it lives, and has nothing to propose */
        }
    }
}

static void on_proposal(struct vt_cs *c, const struct vt_ev_recv *ev)
{
    if (leads(c, ev->from) && ev->has_attach && !c->block.is_there &&
        memcmp(ev->msg.ptr + 16, ev->attach, 32) == 0) {
        engine_take(c, ev->attach);
        c->block.is_held = 1;
    }
}

static void on_vote(struct vt_cs *c, uint32_t from, struct vt_view msg)
{
    struct vote *v = &c->members[from].vote;

    if (v->sig_len > 0) {
        return;
    }
    memcpy(v->id, msg.ptr + 16, 32);
    v->sig_len = (uint32_t)(msg.len - HEAD_LEN);
    memcpy(v->sig, msg.ptr + HEAD_LEN, v->sig_len);
    verify(c, from, msg.ptr);
}

static void on_recv(struct vt_cs *c, const struct vt_ev_recv *ev)
{
    uint8_t bytes[PROMISE_LEN] = {0};
    const struct vt_view head = {bytes, sizeof bytes};
    struct promise p;

    if (ev->from >= c->n || ev->from == c->self || ev->msg.len < HEAD_LEN) {
        return;
    }
    memcpy(bytes, ev->msg.ptr, HEAD_LEN);
    if (ev->proto == PROMISE) {
        if (get_promise(ev->msg, &p)) {
            on_promise(c, ev->from, &p);
        }
    } else if (get_promise(head, &p) && is_now(c, p.height, p.view)) {
        if (ev->proto == PROPOSE && ev->msg.len == HEAD_LEN) {
            on_proposal(c, ev);
        } else if (ev->proto == VOTE && ev->msg.len > HEAD_LEN &&
                   ev->msg.len <= HEAD_LEN + SIG_MAX) {
            on_vote(c, ev->from, ev->msg);
        }
    }
}

/* ---- answers of the host ------------------------------------------------- */

static int is_answer(struct vt_cs *c, uint64_t token)
{
    if (token == 0 || token != c->asked) {
        return 0;
    }
    c->asked = 0;
    return 1;
}

static void on_block(struct vt_cs *c, const struct vt_ev_block *ev)
{
    const int is_ours = is_answer(c, ev->token);
    const int is_good = ev->status == VT_OK && (ev->h.type != VT_EV_VALIDATED ||
                                                ev->verdict == VT_GOOD);

    if (!is_ours) {
        /* of a view that is over, but its transactions are taken */
        if (is_good && ev->h.type != VT_EV_FETCHED && !keeps(c, ev->id) &&
            ev->height >= c->mine.height) {
            tell_host(c, VT_EFF_REQUEUE, 0, ev->id);
        }
        return;
    }
    if (c->is_executing && is_good) {
        c->exec_ns = c->now_ns - c->exec_since_ns;
    }
    c->is_executing = 0;
    if (!is_good) {
        c->is_resting = 1;
        return;
    }
    if (ev->h.type == VT_EV_BUILT) {
        engine_take(c, ev->id);
    }
    c->block.is_held = 1;
    c->block.is_valid = ev->h.type != VT_EV_FETCHED;
    c->block.is_empty = ev->txs == 0;
}

static void on_signed(struct vt_cs *c, const struct vt_ev_done *ev)
{
    struct vote *v = &c->members[c->self].vote;

    if (!is_answer(c, ev->token)) {
        return;
    }
    if (ev->status != VT_OK || ev->data.len == 0 || ev->data.len > SIG_MAX) {
        c->is_resting = 1;
        return;
    }
    memcpy(v->id, c->block.id, 32);
    memcpy(v->sig, ev->data.ptr, ev->data.len);
    v->sig_len = (uint32_t)ev->data.len;
    send_vote(c);
}

static void on_verified(struct vt_cs *c, const struct vt_ev_done *ev)
{
    for (uint32_t i = 0; i < c->n && ev->token != 0; i++) {
        struct vote *v = &c->members[i].vote;

        if (v->verifying != ev->token) {
            continue;
        }
        v->verifying = 0;
        if (ev->status != VT_OK || ev->data.len != 1 ||
            ev->data.ptr[0] != VT_GOOD) {
            v->sig_len = 0;
        } else if (!c->block.is_there) {
            engine_take(c, v->id); /* the proposal got lost */
        }
        return;
    }
}

static void on_applied(struct vt_cs *c, const struct vt_ev_applied *ev)
{
    c->applied = ev->height > c->applied ? ev->height : c->applied;
    if (ev->height >= c->mine.height) { /* learned from others */
        if (memcmp(ev->id, c->block.id, 32) != 0) {
            drop_block(c);
        }
        engine_begin(c, ev->height + 1, ev->id);
    }
}

/* ---- the tick ------------------------------------------------------------ */

/* Something waits for the leader, and it is not this member. */
static int is_waiting(const struct vt_cs *c)
{
    if (c->block.is_there || c->mine.kept > 0) {
        return 1;
    }
    return !leads(c, c->self) && (c->waiting > 0 || is_empty_due(c));
}

/* The leader is not to blame while this node executes its block, and the others
 * are given as long, with a margin. The wait is bounded, because a block on an
 * unknown parent never gets a verdict. */
static int is_view_over(const struct vt_cs *c)
{
    const uint32_t tries = c->tries < TRIES_MAX ? c->tries : TRIES_MAX;
    const int is_busy =
        c->is_executing && c->now_ns - c->exec_since_ns < EXEC_MAX_NS;

    return is_waiting(c) && !is_busy &&
           c->now_ns - c->since_ns >= (c->timeout_ns << tries) + 4 * c->exec_ns;
}

static void on_tick(struct vt_cs *c)
{
    tick_later(c);
    c->is_resting = 0;
    c->sync_height = 0;
    if (c->now_ns - c->asked_ns >= c->timeout_ns) {
        /* There may never be an answer. If the host is merely slow, the same
         * request again continues the work that is under way. */
        c->asked = 0;
    }
    for (uint32_t i = 0; i < c->n; i++) {
        if (c->members[i].vote.verifying != 0) {
            c->members[i].vote.sig_len = 0;
            c->members[i].vote.verifying = 0;
        }
    }
    if (!may_promise(c)) {
        return;
    }
    if (is_view_over(c)) {
        c->tries++;
        enter_view(c, c->mine.view + 1);
        return;
    }
    send_promise(c);
    if (c->mine.kept == c->mine.view + 1 && c->block.is_held &&
        leads(c, c->self)) {
        send_proposal(c);
    }
    if (c->members[c->self].vote.sig_len > 0) {
        send_vote(c);
    }
}

/* ---- events -------------------------------------------------------------- */

#define AS(T, ev) ((const struct T *)(const void *)(ev))

vt_status engine_step(struct vt_cs *c, const struct vt_ev *ev,
                      struct vt_out *out)
{
    c->out = out;
    c->now_ns = ev->now_ns;
    switch (ev->type) {
    case VT_EV_START:
        c->since_ns = ev->now_ns;
        tick_later(c);
        break;
    case VT_EV_TIMER:
        on_tick(c);
        break;
    case VT_EV_RECV:
        on_recv(c, AS(vt_ev_recv, ev));
        break;
    case VT_EV_BUILT:
    case VT_EV_FETCHED:
    case VT_EV_VALIDATED:
        on_block(c, AS(vt_ev_block, ev));
        break;
    case VT_EV_SIGNED:
        on_signed(c, AS(vt_ev_done, ev));
        break;
    case VT_EV_VERIFIED:
        on_verified(c, AS(vt_ev_done, ev));
        break;
    case VT_EV_APPLIED:
        on_applied(c, AS(vt_ev_applied, ev));
        break;
    case VT_EV_TXS:
        c->waiting = AS(vt_ev_txs, ev)->count;
        c->is_resting = 0;
        break;
    case VT_EV_SEAL:
        c->last_height = AS(vt_ev_seal, ev)->height;
        end_epoch(c);
        break;
    default:
        return (ev->type & VT_EV_CRITICAL) != 0 ? VT_E_UNSUPPORTED : VT_OK;
    }
    decide(c);
    go_on(c);
    return VT_OK;
}
