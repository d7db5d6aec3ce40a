/* SPDX-License-Identifier: Apache-2.0
 *
 * backfill.c - see chain/backfill.h. A step takes the place of a step of
 * pruning, so the two never run together.
 */
#include "chain/backfill.h"

#include "chain/driver/driver.h"

#include <string.h>

void vt_chain_set_port(struct vt_chain *chain, struct vt_history_port port)
{
    chain->port = port;
}

void *vt_chain_port_context(const struct vt_chain *chain)
{
    return chain->port.ctx;
}

void vt_chain_send(struct vt_chain *chain, uint32_t peer, uint8_t kind,
                   uint32_t klass, struct vt_view payload)
{
    if (vt_ctx_works(&chain->ctx)) {
        (void)vt_ctx_send(&chain->ctx, peer, kind, klass, payload);
    }
}

static struct vt_prune_rows rows_at_tip(const struct vt_chain *chain)
{
    struct vt_prune_rows rows = chain->pruner.rows;

    rows.tip_height = chain->ctx.tip.height;
    rows.tip_ms = chain->ctx.tip.time_ms;
    return rows;
}

void vt_chain_backfill_need(const struct vt_chain *chain,
                            struct vt_backfill_need *out)
{
    struct vt_prune_rows rows;

    *out = (struct vt_backfill_need){.may_change = 1};
    if (!chain->pruner.is_busy && !chain->ctx.is_suspended) {
        rows = rows_at_tip(chain);
        vt_backfill_find_need(&rows, chain->disk.first_height, out);
    }
    if (chain->sync.blocked_height > chain->pipe.decided_height) {
        out->blocked_at = chain->sync.blocked_height;
    }
}

/* ---- one step ------------------------------------------------------------ */

static struct vt_chain *chain_of(struct vt_job *job)
{
    return VT_CONTAINER(job, struct vt_chain, pruner.job);
}

static void end_step(struct vt_chain *chain)
{
    struct vt_backfill_step *step = chain->pruner.fill.step;

    chain->pruner.is_busy = 0;
    step->done(step);
}

/* Readers learn of the lower heights only when all of the step is durable. */
static void publish(struct vt_chain *chain)
{
    struct vt_pruner *p = &chain->pruner;

    p->rows = p->fill.rows;
    if (!p->fill.has_rows) {
        return;
    }
    p->stored_first = p->log.first_height = p->fill.first_height;
    memset(p->log.next, 0, sizeof p->log.next);
    p->log.has_more = 0;
    chain->disk.base_height = p->fill.base_height;
    chain->disk.first_height = p->fill.first_height;
    vt_behind_skip_postings(chain->disk.behind,
                            p->rows.ledgers[VT_LEDGER_ASSET].executed_from);
    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        const uint64_t from = p->rows.ledgers[k].from;

        vt_holds_lower(chain->disk.holds, (enum vt_ledger_kind)k,
                       from > 1 ? from : 0);
    }
}

static void blocks_run(struct vt_job *job)
{
    vt_backfill_put_blocks(&chain_of(job)->pruner.fill);
}

static void blocks_done(struct vt_job *job)
{
    struct vt_chain *chain = chain_of(job);

    if (chain->pruner.fill.step->status == VT_OK) {
        publish(chain);
    }
    end_step(chain);
}

static void rows_run(struct vt_job *job)
{
    vt_backfill_put_rows(&chain_of(job)->pruner.fill);
}

static void rows_done(struct vt_job *job)
{
    struct vt_chain *chain = chain_of(job);
    struct vt_backfill_step *step = chain->pruner.fill.step;

    chain->ctx.is_state_lent = 0;
    vt_behind_flush(chain->disk.behind);
    if (step->status == VT_OK) {
        if (vt_ctx_is_open(&chain->ctx) &&
            vt_ctx_run(&chain->ctx, VT_LANE_STORE, job, VT_STAGE_STORE,
                       blocks_run, blocks_done) == VT_OK) {
            return;
        }
        step->status = VT_E_STATE;
    }
    end_step(chain);
}

void vt_chain_backfill(struct vt_chain *chain, struct vt_backfill_step *step)
{
    struct vt_pruner *p = &chain->pruner;

    step->status = VT_E_STATE;
    if (!vt_ctx_works(&chain->ctx) || p->is_busy || chain->ctx.is_state_lent ||
        p->stored_first != chain->disk.first_height ||
        vt_behind_busy(chain->disk.behind)) {
        step->done(step);
        return;
    }
    p->fill = (struct vt_backfill){.step = step,
                                   .rows = rows_at_tip(chain),
                                   .first_height = chain->disk.first_height,
                                   .base_height = chain->disk.base_height};
    p->is_busy = chain->ctx.is_state_lent = 1;
    if (vt_ctx_run(&chain->ctx, VT_LANE_POOL, &p->job, VT_STAGE_STATE, rows_run,
                   rows_done) != VT_OK) {
        chain->ctx.is_state_lent = 0;
        end_step(chain);
    }
}
