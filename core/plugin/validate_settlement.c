/* SPDX-License-Identifier: Apache-2.0
 *
 * validate_settlement.c - around every call of an adapter to another ledger:
 * one at a time, notes in order, nothing kept of what it was lent.
 */
#include "base/alloc.h"
#include "plugin/validate.h"

#include <inttypes.h>
#include <stdatomic.h>

/* The adapter the host holds. */
struct vt_st {
    struct vt_st *inner;
    const struct vt_wrapped *w;
    _Atomic int busy;
    int room; /* of the loans, for the call under way */
};

static const struct vt_settlement *own(const struct vt_wrapped *w)
{
    return w->inner;
}

static const struct vt_wrapped *by_host(const struct vt_host *host)
{
    return vt_wrapped_of(vt_host_module(host)->settlement);
}

static vt_status v_create(const struct vt_host *host, const struct vt_cfg *cfg,
                          struct vt_st **out, struct vt_err *err)
{
    const struct vt_wrapped *w = by_host(host);
    struct vt_st *st = vt_alloc(sizeof *st);
    vt_status status;

    *out = NULL;
    if (st == NULL) {
        return VT_E_NOMEM;
    }
    st->w = w;
    status = own(w)->create(host, cfg, &st->inner, err);
    status = vt_made_check(w->stem, "create", status, st->inner);
    if (status != VT_OK) {
        vt_free(st);
        return status;
    }
    *out = st;
    return VT_OK;
}

static void v_destroy(struct vt_st *st)
{
    if (st != NULL) {
        own(st->w)->destroy(st->inner);
        vt_free(st);
    }
}

static void enter(struct vt_st *st, const char *call)
{
    vt_domain_check(st->w->stem, call, "pool");
    if (atomic_exchange(&st->busy, 1) != 0) {
        vt_violation(st->w->stem, 1, "%s: entered during another call", call);
    }
    st->room = vt_loans_open(st->w->loans);
}

static vt_status leave(struct vt_st *st, const char *call, vt_status status)
{
    vt_loans_close(st->w->loans, st->room);
    atomic_store(&st->busy, 0);
    vt_status_check(st->w->stem, call, status);
    return status;
}

static struct vt_st_request lend(const struct vt_st *st,
                                 const struct vt_st_request *request)
{
    struct vt_st_request lent = *request;

    vt_loans_lend(st->w->loans, st->room, &lent.proof);
    vt_loans_lend(st->w->loans, st->room, &lent.asset);
    return lent;
}

static vt_status v_submit(struct vt_st *st, const struct vt_st_request *request,
                          struct vt_err *err)
{
    struct vt_st_request lent;

    enter(st, "submit");
    lent = lend(st, request);
    return leave(st, "submit", own(st->w)->submit(st->inner, &lent, err));
}

static vt_status v_cost(struct vt_st *st, const struct vt_st_request *request,
                        uint8_t fee_be[32], struct vt_err *err)
{
    struct vt_st_request lent;

    enter(st, "cost");
    lent = lend(st, request);
    return leave(st, "cost", own(st->w)->cost(st->inner, &lent, fee_be, err));
}

/* ---- notes --------------------------------------------------------------- */

struct hearing {
    const char *stem;
    vt_status (*put)(void *ctx, const struct vt_st_note *note);
    void *ctx;
    vt_status refused; /* what put returned that was not VT_OK */
};

static vt_status hear(void *ctx, const struct vt_st_note *note)
{
    struct hearing *h = ctx;

    if (note->size < VT_UPTO(struct vt_st_note, proof) || note->size > 4096) {
        vt_violation(h->stem, 0, "R8: poll: a note of %" PRIu32 " bytes",
                     note->size);
        return VT_E_INVALID;
    }
    if (note->reserved != 0 || note->is_final > 1) {
        vt_violation(h->stem, 0,
                     "R13: poll: a note with reserved %" PRIu32
                     ", is_final %" PRIu32,
                     note->reserved, note->is_final);
    }
    if (note->status != VT_OK && note->status != VT_E_DENIED) {
        vt_violation(h->stem, 0, "R45: poll: a note with status %" PRId32,
                     note->status);
    }
    if (h->refused != VT_OK) {
        vt_violation(h->stem, 0, "R45: poll: a note after put said %" PRId32,
                     h->refused);
        return h->refused;
    }
    h->refused = h->put(h->ctx, note);
    return h->refused;
}

static vt_status v_poll(struct vt_st *st, uint64_t since, uint64_t *next,
                        vt_status (*put)(void *ctx,
                                         const struct vt_st_note *note),
                        void *ctx)
{
    struct hearing h = {st->w->stem, put, ctx, VT_OK};
    vt_status status;

    enter(st, "poll");
    status = own(st->w)->poll(st->inner, since, next, hear, &h);
    if (status == VT_OK && h.refused != VT_OK) {
        vt_violation(h.stem, 0, "R45: poll: VT_OK, though put said %" PRId32,
                     h.refused);
    }
    if (status == VT_OK && *next < since) {
        vt_violation(h.stem, 0,
                     "R45: poll: from position %" PRIu64 " back to %" PRIu64,
                     since, *next);
    }
    return leave(st, "poll", status);
}

static vt_status v_check_proof(const struct vt_host *host,
                               const struct vt_cfg *cfg,
                               const struct vt_st_note *note, uint32_t *verdict,
                               struct vt_err *err)
{
    const struct vt_wrapped *w = by_host(host);
    const int room = vt_loans_open(w->loans);
    struct vt_st_note lent = *note;
    vt_status status;

    vt_loans_lend(w->loans, room, &lent.ref);
    vt_loans_lend(w->loans, room, &lent.proof);
    status = own(w)->check_proof(host, cfg, &lent, verdict, err);
    vt_loans_close(w->loans, room);
    vt_verdict_check(w->stem, "check_proof", status, *verdict);
    return status;
}

const struct vt_settlement *vt_validate_settlement(
    const struct vt_settlement *table, const char *stem)
{
    struct vt_settlement *t = vt_wrap(table, sizeof *table, stem);

    if (t == NULL) {
        return table;
    }
    t->create = v_create;
    t->destroy = v_destroy;
    t->submit = v_submit;
    t->poll = v_poll;
    t->check_proof = v_check_proof;
    t->cost = v_cost;
    return t;
}
