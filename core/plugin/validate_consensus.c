/* SPDX-License-Identifier: Apache-2.0
 *
 * validate_consensus.c - around every call of an engine: domain, re-entry,
 * views that die with the call, well-formed effects.
 */
#include "base/alloc.h"
#include "base/status.h"
#include "plugin/shape.h"
#include "plugin/validate.h"

#include <inttypes.h>
#include <stdatomic.h>
#include <string.h>

#define ROOM_LEAST 16u

/* The instance the host holds. */
struct vt_cs {
    struct vt_cs *inner;
    const struct vt_wrapped *w;
    const struct vt_module *module;
    const struct vt_host *host;
    const struct vt_cs_epoch *epoch;
    int room; /* of the loans: views of the current event live there */
    uint64_t last_now_ns;
    _Atomic int busy;
};

static const struct vt_consensus *own(const struct vt_wrapped *w)
{
    return w->inner;
}

static const struct vt_wrapped *by_host(const struct vt_host *host)
{
    const struct vt_module *module = vt_host_module(host);

    return module == NULL ? NULL : vt_wrapped_of(module->consensus);
}

static vt_status v_create(const struct vt_host *host, const struct vt_cfg *cfg,
                          const struct vt_cs_start *start, struct vt_cs **out,
                          struct vt_err *err)
{
    const struct vt_wrapped *w = by_host(host);
    struct vt_cs *self = vt_alloc(sizeof *self);
    vt_status status;

    *out = NULL;
    if (w == NULL || self == NULL) {
        vt_free(self);
        return VT_E_INTERNAL;
    }
    self->w = w;
    self->module = vt_host_module(host);
    self->host = host;
    self->epoch = start->epoch;
    status = own(w)->create(host, cfg, start, &self->inner, err);
    status = vt_made_check(w->stem, "create", status, self->inner);
    if (status != VT_OK) {
        vt_free(self);
        return status;
    }
    *out = self;
    return VT_OK;
}

static void v_destroy(struct vt_cs *self)
{
    if (self != NULL) {
        own(self->w)->destroy(self->inner);
        vt_free(self);
    }
}

union any_event {
    struct vt_ev h;
    struct vt_ev_recv recv;
    struct vt_ev_done done;
    struct vt_ev_block block;
    struct vt_ev_bytes bytes;
};

static void lend(struct vt_cs *self, struct vt_view *view)
{
    vt_loans_lend(self->w->loans, self->room, view);
}

/* Borrowed bytes move, so that a pointer kept after the call faults. */
static const struct vt_ev *guard_event(struct vt_cs *self,
                                       const struct vt_ev *ev,
                                       union any_event *copy)
{
    const struct vt_shape *shape = vt_shape_of_event(ev->type);
    struct vt_view whole = {(const uint8_t *)copy, ev->size};

    if (ev->size > sizeof *copy) {
        return ev;
    }
    memcpy(copy, ev, ev->size);
    for (uint32_t i = 0; i < shape->views; i++) {
        if (shape->view[i].at + sizeof(struct vt_view) <= ev->size) {
            lend(self, (void *)((uint8_t *)copy + shape->view[i].at));
        }
    }
    lend(self, &whole);
    return (const struct vt_ev *)(const void *)whole.ptr;
}

struct checked_out {
    struct vt_out out;
    struct vt_out *real;
    const struct vt_wrapped *w;
    const struct vt_module *module;
    const struct vt_cs *cs;
    uint32_t limited;
};

/* Nobody else would take that block: other nodes ask the same function. */
static void check_commit(const struct checked_out *c, const struct vt_eff *eff)
{
    const struct vt_eff_commit *commit =
        (const struct vt_eff_commit *)(const void *)eff;
    struct vt_err err = VT_ERR_INIT;
    uint32_t verdict = VT_BAD;
    vt_status status;

    if (eff->size < VT_UPTO(struct vt_eff_commit, proof)) {
        return; /* the host says so */
    }
    status = own(c->w)->check_proof(c->cs->host, c->cs->epoch, commit->height,
                                    commit->id, commit->proof, &verdict, &err);
    if (status == VT_OK && verdict != VT_GOOD) {
        vt_violation(c->w->stem, 0,
                     "R40: emit: COMMIT at height %" PRIu64
                     ": its own check_proof says BAD",
                     commit->height);
    }
}

static vt_status v_emit(struct vt_out *out, const struct vt_eff *eff)
{
    struct checked_out *c = (struct checked_out *)(void *)out;
    const struct vt_shape *shape;
    vt_status status;

    if (eff->size < sizeof *eff || eff->size > 4096) {
        vt_violation(c->w->stem, 0, "R8: emit: effect of %u bytes", eff->size);
        return VT_E_INVALID;
    }
    if (eff->reserved != 0 || (eff->flags & ~VT_EFF_EARLY) != 0) {
        vt_violation(c->w->stem, 0, "R13: emit: reserved or unknown flags set");
        return VT_E_INVALID;
    }
    shape = vt_shape_of_effect(eff->type);
    if (shape == NULL ||
        vt_need_find(c->module->desc.needs, shape->need) == NULL) {
        vt_violation(c->w->stem, 0, "R13: emit: effect %u is not in its needs",
                     eff->type);
        return VT_E_INVALID;
    }
    if (c->limited > 0 && eff->type != VT_EFF_TRACE &&
        eff->type != VT_EFF_METRIC && c->limited++ > 1) {
        vt_violation(c->w->stem, 0, "R37: emit: goes on after VT_E_LIMIT");
    }
    if (eff->type == VT_EFF_COMMIT) {
        check_commit(c, eff);
    }
    status = c->real->emit(c->real, eff);
    out->room = c->real->room;
    if (status == VT_E_LIMIT) {
        c->limited++;
    }
    return status;
}

static vt_status v_step(struct vt_cs *self, const struct vt_ev *ev,
                        struct vt_out *out)
{
    struct checked_out c = {
        .real = out, .w = self->w, .module = self->module, .cs = self};
    struct vt_view lent = {(const uint8_t *)&c, sizeof c};
    union any_event copy;
    const struct vt_ev *guarded;
    struct vt_out *given;
    vt_status status;

    vt_domain_check(self->w->stem, "step", "chain");
    if (atomic_exchange(&self->busy, 1) != 0) {
        vt_violation(self->w->stem, 1, "step: entered twice");
        return VT_E_INTERNAL;
    }
    if (ev->now_ns < self->last_now_ns) {
        vt_violation(self->w->stem, 1, "step: now_ns went back");
    }
    if (out->room < ROOM_LEAST) {
        vt_violation(self->w->stem, 1, "step: room %u", out->room);
    }
    self->last_now_ns = ev->now_ns;
    self->room = vt_loans_open(self->w->loans);
    guarded = guard_event(self, ev, &copy);
    c.out.size = VT_UPTO(struct vt_out, emit);
    c.out.room = out->room;
    c.out.emit = v_emit;
    lend(self, &lent);
    given = &((struct checked_out *)(uintptr_t)lent.ptr)->out;
    vt_validate_enter("step");
    status = own(self->w)->step(self->inner, guarded, given);
    vt_validate_enter(NULL);
    vt_status_check(self->w->stem, "step", status);
    vt_loans_close(self->w->loans, self->room);
    atomic_store(&self->busy, 0);
    return status;
}

static vt_status v_digest(const struct vt_cs *self, uint8_t out[32])
{
    vt_domain_check(self->w->stem, "digest", "chain");
    return own(self->w)->digest(self->inner, out);
}

static vt_status v_check_proof(const struct vt_host *host,
                               const struct vt_cs_epoch *epoch, uint64_t height,
                               const uint8_t id[32], struct vt_view proof,
                               uint32_t *verdict, struct vt_err *err)
{
    const struct vt_wrapped *w = by_host(host);
    vt_status status =
        own(w)->check_proof(host, epoch, height, id, proof, verdict, err);

    vt_verdict_check(w->stem, "check_proof", status, *verdict);
    return status;
}

static vt_status v_check_short(const struct vt_host *host,
                               const struct vt_cs_epoch *epoch, uint64_t height,
                               const uint8_t id[32], struct vt_view proof,
                               uint32_t *verdict, struct vt_err *err)
{
    const struct vt_wrapped *w = by_host(host);
    vt_status status =
        own(w)->check_short(host, epoch, height, id, proof, verdict, err);

    vt_verdict_check(w->stem, "check_short", status, *verdict);
    return status;
}

static vt_status v_check_header(const struct vt_host *host,
                                const struct vt_cs_epoch *epoch,
                                const struct vt_cs_header *parent,
                                const struct vt_cs_header *header,
                                uint32_t *verdict, struct vt_err *err)
{
    const struct vt_wrapped *w = by_host(host);
    vt_status status =
        own(w)->check_header(host, epoch, parent, header, verdict, err);

    vt_verdict_check(w->stem, "check_header", status, *verdict);
    return status;
}

static vt_status v_check_evidence(const struct vt_host *host,
                                  const struct vt_cs_epoch *epoch,
                                  uint32_t kind, struct vt_view a,
                                  struct vt_view b, uint32_t *member,
                                  uint32_t *verdict, struct vt_err *err)
{
    const struct vt_wrapped *w = by_host(host);
    vt_status status =
        own(w)->check_evidence(host, epoch, kind, a, b, member, verdict, err);

    vt_verdict_check(w->stem, "check_evidence", status, *verdict);
    return status;
}

static vt_status v_random(const struct vt_host *host,
                          const struct vt_cs_epoch *epoch,
                          const struct vt_cs_header *header, uint8_t out[32],
                          uint32_t *has)
{
    const struct vt_wrapped *w = by_host(host);
    vt_status status = own(w)->random(host, epoch, header, out, has);

    if (status == VT_OK && *has > 1) {
        vt_violation(w->stem, 0, "R25: random: has is %u", *has);
    }
    return status;
}

static vt_status v_check_stage(const struct vt_host *host,
                               const struct vt_cs_epoch *epoch, uint32_t stage,
                               const struct vt_cs_header *header,
                               struct vt_view proof, uint32_t *verdict,
                               struct vt_err *err)
{
    const struct vt_wrapped *w = by_host(host);
    vt_status status =
        own(w)->check_stage(host, epoch, stage, header, proof, verdict, err);

    vt_verdict_check(w->stem, "check_stage", status, *verdict);
    return status;
}

const struct vt_consensus *vt_validate_consensus(
    const struct vt_consensus *table, const char *stem)
{
    struct vt_consensus *t = vt_wrap(table, sizeof *table, stem);

    if (t == NULL) {
        return table;
    }
    t->create = v_create;
    t->destroy = v_destroy;
    t->step = v_step;
    t->digest = v_digest;
    t->check_proof = v_check_proof;
    t->check_header = table->check_header == NULL ? NULL : v_check_header;
    t->check_evidence = table->check_evidence == NULL ? NULL : v_check_evidence;
    t->random = table->random == NULL ? NULL : v_random;
    t->check_stage = table->check_stage == NULL ? NULL : v_check_stage;
    t->check_short = table->check_short == NULL ? NULL : v_check_short;
    return t;
}
