/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot_land.c - from a state that was taken over to a chain that stands on
 * it. First the log, then the state stores: after a crash between them they do
 * not fit and are made again from the log.
 */
#include "chain/sync/snapshot.h"

#include "base/alloc.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/inside.h"
#include "chain/log/base.h"

#include <inttypes.h>
#include <stdio.h>

struct vt_landing *vt_landing_new(uint64_t height, uint64_t txs_total)
{
    struct vt_landing *l = vt_alloc(sizeof *l);

    if (l == NULL) {
        return NULL;
    }
    vt_buf_init(&l->seal, VT_SEAL_MAX);
    l->height = height;
    l->txs_total = txs_total;
    l->state = vt_state_new();
    if (l->state == NULL) {
        vt_landing_free(l);
        return NULL;
    }
    return l;
}

void vt_landing_free(struct vt_landing *l)
{
    if (l != NULL) {
        vt_state_unref(l->state);
        vt_block_unref(l->block);
        vt_buf_fini(&l->seal);
        vt_buf_fini(&l->borders);
        vt_free(l);
    }
}

/* ---- writing, on the STORE lane ------------------------------------------ */

struct writing {
    struct vt_job job;
    struct vt_chain *chain;
    vt_status status;
    struct vt_err err;
};

static void write_run(struct vt_job *job)
{
    struct writing *w = VT_CONTAINER(job, struct writing, job);
    const struct vt_landing *l = w->chain->landing;

    w->status = vt_base_write(&w->chain->args.log, l, &w->err);
    if (w->status == VT_OK) {
        w->status = vt_behind_wipe(w->chain->args.ledger, &w->err);
    }
    if (w->status == VT_OK) {
        w->status = vt_behind_seed(w->chain->args.ledger, l->state, &w->err);
    }
}

/* ---- standing on it ------------------------------------------------------ */

static uint64_t next_nonce(const void *state, const struct vt_address *sender)
{
    struct vt_account account;

    return vt_account_get(state, sender, &account) == VT_OK ? account.nonce : 0;
}

/* The chain forgets where it was, as in a crash: the engine may have promised
 * blocks that it STOREd, so the log keeps those. */
static void stand(struct vt_chain *chain, struct vt_landing *l)
{
    vt_commit_drop_all(chain);
    VT_LIST_FOR (item, &chain->blocks.all) {
        VT_CONTAINER(item, struct vt_candidate, all)->is_stored = 0;
    }
    vt_handover_clear(chain);
    vt_behind_reset(chain->behind);
    vt_snapshot_fini(chain);
    vt_state_unref(chain->tip.state);
    vt_state_unref(chain->below);
    chain->below = NULL;
    chain->tip.state = vt_state_ref(l->state);
    chain->tip.height = l->height;
    chain->tip.id = l->block->id;
    chain->tip.time_ms = l->block->header.time_ms;
    chain->tip.receipts_root = l->receipts_root;
    chain->txs_total = l->txs_total;
    chain->base_height = l->height;
    chain->decided_height = l->height;
    chain->taking_attempts = 0;
    chain->head_height = 0;
    vt_commit_remember(chain, l->block);
    vt_mempool_rebase(chain->pool, next_nonce, l->state);
    vt_mempool_expire(chain->pool, l->height + 1);
}

static void announce(struct vt_chain *chain)
{
    char text[160];
    struct vt_chain_event event = {
        .type = VT_CHAIN_LANDED, .chain = chain, .text = text};

    (void)snprintf(text, sizeof text,
                   "goes on from block %" PRIu64
                   " with the others' state; blocks before it are not kept "
                   "here",
                   chain->tip.height);
    vt_log("chain", VT_LOG_INFO, "%s: %s", chain->args.config->name, text);
    chain->args.world->ops->publish(chain->args.world, &event);
}

static vt_status go_on(struct vt_chain *chain, struct vt_landing *l,
                       struct vt_err *err)
{
    vt_status status;

    stand(chain, l);
    status = vt_handover_load(chain, err);
    if (status == VT_OK) {
        announce(chain);
        status = vt_handover_begin(chain, err);
    }
    if (status == VT_OK) {
        vt_handover_follow(chain); /* the epoch may be about to end */
        vt_offences_follow(chain);
    }
    return status;
}

static void write_done(struct vt_job *job)
{
    struct writing *w = VT_CONTAINER(job, struct writing, job);
    struct vt_chain *chain = w->chain;
    struct vt_landing *l = chain->landing;

    vt_chain_job_done(chain);
    chain->landing = NULL;
    chain->handover.is_on = 0;
    if (w->status == VT_OK && !chain->is_stopping) {
        w->status = go_on(chain, l, &w->err);
    }
    if (w->status != VT_OK) {
        vt_chain_fail_with(
            chain, "the state that was taken over cannot be used", &w->err);
    }
    vt_free(w);
    vt_landing_free(l);
    vt_chain_leave(chain);
}

void vt_landing_begin(struct vt_chain *chain, struct vt_landing *landing)
{
    if (landing->height <= chain->decided_height) {
        vt_landing_free(landing); /* the engine was faster */
        return;
    }
    chain->landing = landing;
    chain->handover.is_on = 1;
    vt_chain_dirty(chain);
}

void vt_landing_try(struct vt_chain *chain)
{
    struct writing *w;

    vt_journal_flush(chain->journal);
    if (chain->jobs > 0 || vt_journal_busy(chain->journal) ||
        vt_behind_busy(chain->behind) || chain->is_halted) {
        return;
    }
    w = vt_alloc(sizeof *w);
    if (w != NULL) {
        w->chain = chain;
        w->err.size = sizeof w->err;
        w->job.fn = write_run;
        w->job.done = write_done;
        w->job.stage = VT_STAGE_STATE;
    }
    if (w == NULL || vt_chain_run(chain, VT_LANE_STORE, &w->job) != VT_OK) {
        vt_free(w);
        chain->handover.is_on = 0;
        vt_chain_fail(chain, "no memory to take over a state");
    }
}
