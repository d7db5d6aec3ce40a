/* SPDX-License-Identifier: Apache-2.0
 *
 * calls_settlement.c - the calls of adapters to other ledgers.
 */
#include "conform/calls_inside.h"

#include <inttypes.h>

static vt_status n_create(const struct vt_host *host, const struct vt_cfg *cfg,
                          struct vt_st **out, struct vt_err *err)
{
    vt_call(0, "create()");
    return vt_watched.settlement->create(host, cfg, out, err);
}

static void n_destroy(struct vt_st *st)
{
    vt_call(0, "destroy()");
    vt_watched.settlement->destroy(st);
}

static vt_status n_submit(struct vt_st *st, const struct vt_st_request *request,
                          struct vt_err *err)
{
    vt_call(0,
            "submit(kind %" PRIu32 ", idem %02x%02x..., height %" PRIu64
            " to %" PRIu64 ")",
            request->kind, request->idem[0], request->idem[1],
            request->first_height, request->last_height);
    return vt_watched.settlement->submit(st, request, err);
}

/* Where the notes of a poll go on to. */
struct listener {
    vt_status (*put)(void *ctx, const struct vt_st_note *note);
    void *ctx;
};

static vt_status heard(void *ctx, const struct vt_st_note *note)
{
    const struct listener *l = ctx;

    vt_effect(0,
              "note: idem %02x%02x..., depth %" PRIu32 "%s, status %" PRId32
              ", proof of %zu bytes",
              note->idem[0], note->idem[1], note->depth,
              note->is_final != 0 ? ", final" : "", note->status,
              note->proof.len);
    return l->put(l->ctx, note);
}

static vt_status n_poll(struct vt_st *st, uint64_t since, uint64_t *next,
                        vt_status (*put)(void *ctx,
                                         const struct vt_st_note *note),
                        void *ctx)
{
    struct listener l = {put, ctx};

    vt_call(0, "poll(since %" PRIu64 ")", since);
    return vt_watched.settlement->poll(st, since, next, heard, &l);
}

static vt_status n_check_proof(const struct vt_host *host,
                               const struct vt_cfg *cfg,
                               const struct vt_st_note *note, uint32_t *verdict,
                               struct vt_err *err)
{
    vt_call(0, "check_proof(idem %02x%02x..., proof of %zu bytes)",
            note->idem[0], note->idem[1], note->proof.len);
    return vt_watched.settlement->check_proof(host, cfg, note, verdict, err);
}

static vt_status n_cost(struct vt_st *st, const struct vt_st_request *request,
                        uint8_t fee_be[32], struct vt_err *err)
{
    vt_call(0, "cost(kind %" PRIu32 ")", request->kind);
    return vt_watched.settlement->cost(st, request, fee_be, err);
}

const struct vt_settlement *vt_watch_settlement(
    const struct vt_settlement *table)
{
    static struct vt_settlement mine;

    vt_watched.settlement = table;
    mine = *table;
    mine.create = n_create;
    mine.destroy = n_destroy;
    mine.submit = n_submit;
    mine.poll = n_poll;
    mine.check_proof = n_check_proof;
    mine.cost = n_cost;
    return &mine;
}
