/* SPDX-License-Identifier: Apache-2.0
 *
 * ledger.c - see ledger.h.
 */
#include "conform/ledger.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/utf8.h"
#include "plugin/host.h"

#include <inttypes.h>
#include <string.h>

#define NOISE_MAX 3000u

/* ---- the ledger ---------------------------------------------------------- */

static vt_status make_noise(struct vt_rng *rng, uint32_t answer_max,
                            uint32_t *http_status, struct vt_sink *answer)
{
    uint8_t bytes[NOISE_MAX];
    uint32_t room = answer_max < NOISE_MAX ? answer_max : NOISE_MAX;
    size_t len = (size_t)vt_rng_below(rng, (uint64_t)room + 1);

    *http_status = vt_rng_chance(rng, 2, 3)
                       ? 200
                       : (uint32_t)(100 + vt_rng_below(rng, 500));
    if (vt_rng_chance(rng, 1, 6)) {
        return vt_rng_chance(rng, 1, 2) ? VT_E_IO : VT_E_LIMIT;
    }
    vt_rng_fill(rng, bytes, len);
    return answer->write(answer, bytes, len);
}

vt_status vt_ledger_answer(struct vt_trial *t, enum vt_ledger_mode mode,
                           struct vt_rng *rng,
                           const struct vt_net_request *request,
                           uint32_t *http_status, struct vt_sink *answer)
{
    VT_EXPECT(t,
              request->size >= VT_UPTO(struct vt_net_request, body) &&
                  request->url != NULL && request->type != NULL,
              "a request without its size, url or type");
    VT_EXPECT(
        t, request->answer_max > 0 && request->answer_max <= VT_NET_ANSWER_MAX,
        "a request for an answer of %" PRIu32 " bytes", request->answer_max);
    *http_status = 200;
    switch (mode) {
    case VT_LEDGER_SILENT:
        return VT_E_IO;
    case VT_LEDGER_NOISY:
        return make_noise(rng, request->answer_max, http_status, answer);
    default:
        return request->body.len > request->answer_max
                   ? VT_E_LIMIT
                   : answer->write(answer, request->body.ptr,
                                   request->body.len);
    }
}

static vt_status ask(void *ctx, const struct vt_net_request *request,
                     uint32_t *http_status, struct vt_sink *answer)
{
    struct vt_settler_trial *s = ctx;

    return vt_ledger_answer(s->t, s->mode, &s->rng, request, http_status,
                            answer);
}

/* ---- the adapter --------------------------------------------------------- */

static struct vt_st_request block(uint32_t i)
{
    struct vt_st_request request = {.size =
                                        VT_UPTO(struct vt_st_request, asset),
                                    .kind = VT_ST_ANCHOR,
                                    .epoch = 1,
                                    .first_height = i,
                                    .last_height = i};

    memset(request.idem, (int)(i & 0xff), sizeof request.idem);
    memset(request.state_root, 7, sizeof request.state_root);
    return request;
}

void vt_settler_begin(struct vt_settler_trial *s, struct vt_trial *t,
                      enum vt_ledger_mode mode)
{
    vt_status status;

    if (t->module->settlement == NULL) {
        vt_trial_skip(t, "has no anchors");
    }
    memset(s, 0, sizeof *s);
    s->t = t;
    s->mode = mode;
    s->table = t->module->settlement;
    s->err.size = sizeof s->err;
    vt_rng_init(&s->rng, t->args->seed);
    vt_probe_init(&s->probe, t);
    s->probe.ask = ask;
    s->probe.ask_ctx = s;
    status =
        s->table->create(vt_probe_host(&s->probe), &t->cfg, &s->st, &s->err);
    VT_EXPECT(t, status == VT_OK && s->st != NULL, "create: %s", s->err.text);
}

void vt_settler_end(struct vt_settler_trial *s)
{
    s->table->destroy(s->st);
    vt_probe_judge(&s->probe);
}

vt_status vt_settler_submit(struct vt_settler_trial *s, uint32_t i)
{
    const struct vt_st_request request = block(i);
    uint8_t fee[32];
    vt_status status;

    vt_trial_note(s->t, "block %" PRIu32, i);
    status = s->table->cost(s->st, &request, fee, &s->err);
    VT_EXPECT(s->t, status == VT_OK || status == VT_E_IO, "cost returned %s",
              vt_status_name(status));
    return s->table->submit(s->st, &request, &s->err);
}

/* On a host without x.net/1: the node that checks is not the one that asked. */
vt_status vt_settler_check(struct vt_settler_trial *s,
                           const struct vt_st_note *note, uint32_t *verdict)
{
    struct vt_probe pure;
    vt_status status;

    vt_probe_init(&pure, s->t);
    pure.denies_net = 1;
    status = s->table->check_proof(vt_probe_host(&pure), &s->t->cfg, note,
                                   verdict, &s->err);
    vt_probe_judge(&pure);
    return status;
}

static vt_status on_note(void *ctx, const struct vt_st_note *note)
{
    struct vt_settler_trial *s = ctx;
    uint32_t verdict = VT_BAD;

    VT_EXPECT(s->t, note->size >= VT_UPTO(struct vt_st_note, proof),
              "a note without its size");
    VT_EXPECT(s->t, note->ref.len <= 200 && vt_utf8_is_plain(note->ref),
              "a note's reference is no short text");
    if (note->status != VT_OK || !note->is_final) {
        return VT_OK;
    }
    VT_EXPECT(s->t,
              vt_settler_check(s, note, &verdict) == VT_OK &&
                  verdict == VT_GOOD,
              "calls a block settled whose proof it finds bad itself");
    VT_EXPECT(s->t, note->proof.len <= sizeof s->proof, "a proof of %zu bytes",
              note->proof.len);
    s->settled++;
    s->last = *note;
    s->last.ref = vt_view_of(NULL, 0); /* the plugin's, gone after the call */
    s->proof_len = note->proof.len;
    if (note->proof.len > 0) {
        memcpy(s->proof, note->proof.ptr, note->proof.len);
    }
    return VT_OK;
}

vt_status vt_settler_poll(struct vt_settler_trial *s)
{
    uint64_t next = s->next;
    vt_status status = s->table->poll(s->st, s->next, &next, on_note, s);

    VT_EXPECT(s->t, next >= s->next,
              "poll goes back from %" PRIu64 " to %" PRIu64, s->next, next);
    s->next = status == VT_OK ? next : s->next;
    return status;
}

/* ---- a life -------------------------------------------------------------- */

static vt_status ignore_note(void *ctx, const struct vt_st_note *note)
{
    (void)ctx;
    (void)note;
    return VT_OK;
}

vt_status vt_settler_live(struct vt_trial *t, const struct vt_host *host,
                          const struct vt_cfg *cfg, struct vt_err *err)
{
    const struct vt_settlement *table = t->module->settlement;
    const struct vt_st_request request = block(1);
    struct vt_err said = VT_ERR_INIT;
    struct vt_st *st = NULL;
    uint64_t next = 0;
    vt_status status = table->create(host, cfg, &st, err);

    VT_EXPECT(t, (status == VT_OK) == (st != NULL),
              "create returned %d and %s adapter", status,
              st == NULL ? "no" : "an");
    if (status != VT_OK) {
        return status;
    }
    /* what a ledger that only repeats is good for is another test's business */
    status = table->submit(st, &request, &said);
    if (status != VT_E_NOMEM) {
        status = table->poll(st, 0, &next, ignore_note, NULL);
    }
    table->destroy(st);
    return status == VT_E_NOMEM ? status : VT_OK;
}
