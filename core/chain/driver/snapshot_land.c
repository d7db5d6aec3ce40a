/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot_land.c - from a state that was taken over to a chain that stands on
 * it. First the log, then the state stores: after a crash between them they do
 * not fit and are made again from the log.
 */

#include "base/alloc.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/driver/driver.h"

#include <inttypes.h>
#include <stdio.h>

/* ---- writing, on the STORE lane ------------------------------------------ */

struct writing {
    struct vt_job job;
    struct vt_chain *chain;
    struct vt_checkpoint point;
    vt_status status;
    struct vt_err err;
};

static void write_run(struct vt_job *job)
{
    struct writing *w = VT_CONTAINER(job, struct writing, job);
    const struct vt_chain_args *args = &w->chain->ctx.args;
    struct vt_pages *pages = vt_behind_pages(w->chain->disk.behind);

    w->status = vt_base_write(&args->log, w->chain->sync.landing, &w->err);
    if (w->status == VT_OK) {
        w->status = vt_behind_wipe(args->ledger, &w->err);
    }
    if (w->status != VT_OK) {
        return;
    }
    /* The old pages stay until the last reader of their versions is done. */
    w->status = vt_pager_clear(pages->pager);
    if (w->status == VT_OK) {
        w->status = vt_base_load(&args->log, pages, &w->point, &w->err);
    } else {
        (void)vt_err_set(&w->err, VT_E_IO, "the old state cannot be read: %s",
                         vt_status_text(w->status));
    }
}

/* ---- standing on it ------------------------------------------------------ */

/* The chain forgets where it was, as in a crash: the engine may have promised
 * blocks that it STOREd, so the log keeps those. */
static void stand(struct vt_chain *chain, struct vt_landing *l,
                  const struct vt_checkpoint *point)
{
    (void)vt_state_ref(point->tip.state);
    vt_commit_drop_all(&chain->pipe);
    vt_handover_clear(chain);
    vt_disk_rebase(&chain->disk, point);
    vt_prune_rebase(chain);
    vt_snapshot_fini(&chain->sync);
    vt_commit_jump(&chain->pipe, &point->tip, l->block);
    vt_intake_rebase(&chain->intake, point->tip.state);
    vt_mempool_expire(chain->intake.pool, l->height + 1, point->tip.time_ms);
    vt_submit_drop_used_requests(&chain->intake);
    vt_decisions_show(&chain->duties);
    vt_transfers_note_jump(&chain->duties);
}

static void announce(struct vt_chain *chain)
{
    char text[160];
    struct vt_chain_event event = {.type = VT_CHAIN_LANDED, .text = text};

    (void)snprintf(text, sizeof text,
                   "goes on from block %" PRIu64
                   " with the others' state; older blocks are fetched as far "
                   "as the retention asks",
                   chain->ctx.tip.height);
    VT_CTX_LOG(&chain->ctx, VT_LOG_INFO, "%s", text);
    vt_ctx_publish(&chain->ctx, &event);
}

static vt_status go_on(struct vt_chain *chain, struct vt_landing *l,
                       const struct vt_checkpoint *point, struct vt_err *err)
{
    vt_status status;

    stand(chain, l, point);
    status = vt_handover_load(&chain->epochs, err);
    if (status == VT_OK) {
        status = vt_epochs_check_judges(&chain->epochs, err);
    }
    if (status == VT_OK) {
        announce(chain);
        status = vt_handover_begin(chain, err);
    }
    if (status == VT_OK) {
        vt_handover_follow(chain); /* the epoch may be about to end */
        vt_offences_follow(&chain->duties);
    }
    return status;
}

static void write_done(struct vt_job *job)
{
    struct writing *w = VT_CONTAINER(job, struct writing, job);
    struct vt_chain *chain = w->chain;
    struct vt_landing *l = vt_landing_end(&chain->sync);

    chain->ctx.is_suspended = 0;
    if (w->status == VT_OK && !chain->ctx.is_stopping) {
        w->status = go_on(chain, l, &w->point, &w->err);
    }
    if (w->status != VT_OK) {
        vt_ctx_fail_with(&chain->ctx,
                         "the state that was taken over cannot be used",
                         &w->err);
    }
    vt_state_unref(w->point.tip.state);
    vt_free(w);
    vt_landing_free(l);
}

void vt_landing_try(struct vt_chain *chain)
{
    struct writing *w;

    vt_journal_flush(chain->disk.journal);
    if (chain->ctx.jobs > 0 || vt_journal_busy(chain->disk.journal) ||
        vt_behind_busy(chain->disk.behind) || chain->ctx.is_halted) {
        return;
    }
    vt_behind_pause(chain->disk.behind);
    w = vt_alloc(sizeof *w);
    if (w != NULL) {
        w->chain = chain;
        w->err.size = sizeof w->err;
    }
    if (w == NULL ||
        vt_ctx_run(&chain->ctx, VT_LANE_STORE, &w->job, VT_STAGE_STATE,
                   write_run, write_done) != VT_OK) {
        vt_free(w);
        chain->ctx.is_suspended = 0;
        vt_ctx_fail(&chain->ctx, "no memory to take over a state");
    }
}
