/* SPDX-License-Identifier: Apache-2.0
 *
 * prune.c - implements retention.h and schedules pruning. A step first deletes
 * rows of the state store, with a sync, and then the blocks that no ledger
 * needs any more. A crash between the two leaves blocks for the next step.
 *
 * A failed step loses nothing, so it is repeated later and halts nothing.
 */
#include "chain/driver/prune.h"

#include "base/status.h"
#include "chain/driver/driver.h"

#define FIRST_NS (5000 * VT_MS) /* others set their holds meanwhile */
#define PAUSE_NS (1000 * VT_MS)
#define RETRY_NS (5000 * VT_MS)
/* Peers that are a little behind, and clients that wait for a receipt. */
#define RECENT_BLOCKS 64u

/* ---- retention.h --------------------------------------------------------- */

uint64_t vt_chain_first_height(const struct vt_chain *chain)
{
    return chain->disk.first_height;
}

void vt_chain_retention(const struct vt_chain *chain, struct vt_retention *out)
{
    const uint64_t first_height = chain->disk.first_height;

    vt_holds_describe(chain->disk.holds, out);
    out->first_height = first_height;
}

uint64_t vt_chain_hold(struct vt_chain *chain, const char *who, uint64_t height)
{
    return vt_holds_set(chain->disk.holds, who, height);
}

void vt_chain_archive_holds(struct vt_chain *chain,
                            const struct vt_archive_info *archive)
{
    vt_holds_set_archive(chain->disk.holds, archive);
}

size_t vt_chain_archives(const struct vt_chain *chain,
                         struct vt_archive_info *out, size_t max)
{
    return vt_holds_archives(chain->disk.holds, out, max);
}

/* ---- what the chain itself needs ----------------------------------------- */

static uint64_t below(uint64_t height, uint64_t blocks)
{
    return height > blocks ? height - blocks : 0;
}

/* The next anchor names the block that was fixed last, and one that is due. */
static uint64_t anchor_height(const struct vt_chain *chain)
{
    const struct vt_chain_config *config = chain->ctx.args.config;

    if (config->anchor_every == 0 || chain->engine.self == VT_PEER_NONE) {
        return VT_HOLD_NONE;
    }
    return chain->duties.anchors.fixed > 0
               ? chain->duties.anchors.fixed
               : below(chain->ctx.tip.height,
                       config->anchor_depth + config->anchor_every);
}

static void set_own_holds(struct vt_chain *chain)
{
    (void)vt_chain_hold(chain, "recent",
                        below(chain->ctx.tip.height + 1, RECENT_BLOCKS));
    (void)vt_chain_hold(chain, "checkpoint",
                        vt_behind_checkpoint(chain->disk.behind));
    (void)vt_chain_hold(chain, "snapshots", vt_snapshot_hold(&chain->sync));
    (void)vt_chain_hold(chain, "anchors", anchor_height(chain));
}

/* ---- one step ------------------------------------------------------------ */

static struct vt_chain *chain_of(struct vt_job *job)
{
    return VT_CONTAINER(job, struct vt_chain, pruner.job);
}

static void end_step(struct vt_chain *chain)
{
    struct vt_pruner *p = &chain->pruner;
    const int has_more = p->rows.has_more || p->log.has_more;

    p->is_busy = 0;
    p->due_ns = vt_ctx_now(&chain->ctx);
    if (p->status == VT_OK) {
        p->due_ns += has_more ? 0 : PAUSE_NS;
        vt_holds_report(chain->disk.holds, p->rows.held_by, p->rows.held_at);
    } else {
        p->due_ns += RETRY_NS;
        vt_holds_report(chain->disk.holds, "error", p->stored_first);
    }
    if (p->status != VT_OK && !p->has_warned) {
        VT_CTX_LOG(&chain->ctx, VT_LOG_WARN,
                   "pruning failed and will be tried again: %s", p->err.text);
    }
    p->has_warned = p->status != VT_OK;
}

/* Light nodes and snapshots follow the epochs by their borders, which are read
 * from the blocks there as long as those exist. */
static void keep_borders(struct vt_chain *chain, struct vt_writer *w)
{
    struct vt_pruner *p = &chain->pruner;

    for (uint64_t e = 1; e < chain->epochs.count && w->status == VT_OK; e++) {
        const uint64_t start = chain->epochs.list[e]->cs.start_height;
        struct vt_buf border = VT_BUF_INIT(2 * (VT_BORDER_MAX + 4u));
        struct vt_log_key key;

        if (start > p->log.first_height) {
            return;
        }
        p->log.first_epoch = e;
        if (start <= p->stored_first) {
            continue;
        }
        w->status = vt_border_read(&chain->epochs, e, &border);
        if (w->status != VT_OK) {
            (void)vt_err_set(w->err, w->status,
                             "the border of an epoch cannot be read: %s",
                             vt_status_text(w->status));
        }
        vt_log_key_border(e, &key);
        vt_writer_put_buf(w, VT_LOG_BORDER, vt_log_key_view(&key), &border);
        vt_buf_fini(&border);
    }
}

static void log_run(struct vt_job *job)
{
    struct vt_chain *chain = chain_of(job);
    struct vt_pruner *p = &chain->pruner;
    struct vt_writer w = {.store = &chain->ctx.args.log,
                          .refusal = VT_LOG_REFUSAL,
                          .err = &p->err};

    keep_borders(chain, &w);
    p->status = vt_prune_log_step(&p->log, &w);
    if (p->status == VT_OK) {
        p->stored_first = p->log.first_height;
    }
}

static void log_done(struct vt_job *job)
{
    end_step(chain_of(job));
}

static int log_is_due(const struct vt_pruner *p)
{
    const uint64_t lowest = vt_prune_rows_lowest(&p->rows);

    return p->log.has_more || (lowest > 1 && lowest > p->stored_first);
}

static void rows_run(struct vt_job *job)
{
    struct vt_pruner *p = &chain_of(job)->pruner;

    p->status = vt_prune_rows_step(&p->rows, &p->err);
}

static void give_state_back(struct vt_chain *chain)
{
    chain->ctx.is_state_lent = 0;
    vt_behind_flush(chain->disk.behind);
}

static void rows_done(struct vt_job *job)
{
    struct vt_chain *chain = chain_of(job);
    struct vt_pruner *p = &chain->pruner;

    give_state_back(chain);
    if (p->status == VT_OK && vt_ctx_works(&chain->ctx) && log_is_due(p)) {
        p->log.first_height = vt_prune_rows_lowest(&p->rows);
        chain->disk.first_height = p->log.first_height;
        if (vt_ctx_run(&chain->ctx, VT_LANE_STORE, job, VT_STAGE_STORE, log_run,
                       log_done) == VT_OK) {
            return;
        }
    }
    end_step(chain);
}

void vt_prune_tick(struct vt_chain *chain)
{
    struct vt_pruner *p = &chain->pruner;
    const uint64_t now_ns = vt_ctx_now(&chain->ctx);

    if (p->is_busy || now_ns < p->due_ns) {
        return;
    }
    p->rows.tip_height = chain->ctx.tip.height;
    p->rows.tip_ms = chain->ctx.tip.time_ms;
    if (vt_ctx_works(&chain->ctx) &&
        (vt_prune_rows_is_due(&p->rows) || log_is_due(p))) {
        chain->ctx.is_state_lent = 1;
        if (vt_behind_busy(chain->disk.behind)) {
            return; /* the end of that write comes back here */
        }
        set_own_holds(chain);
        p->is_busy = vt_ctx_run(&chain->ctx, VT_LANE_POOL, &p->job,
                                VT_STAGE_STATE, rows_run, rows_done) == VT_OK;
    }
    if (!p->is_busy) {
        p->due_ns = now_ns + PAUSE_NS;
        if (chain->ctx.is_state_lent) {
            give_state_back(chain);
        }
    }
}

uint64_t vt_prune_deadline(const struct vt_chain *chain)
{
    return chain->pruner.is_busy || chain->ctx.is_state_lent
               ? UINT64_MAX
               : chain->pruner.due_ns;
}

/* ---- beginnings ---------------------------------------------------------- */

/* The block of a snapshot was not executed here, so it has no receipts. */
static void note_first_height(struct vt_chain *chain)
{
    const struct vt_disk *disk = &chain->disk;
    const int was_pruned = disk->first_height > disk->base_height;
    const uint64_t from =
        was_pruned || vt_prune_rows_were_filled(&chain->pruner.rows)
            ? disk->first_height
            : disk->base_height + 1;

    chain->pruner.stored_first = disk->first_height;
    for (int k = 0; k < VT_LEDGER_COUNT && disk->first_height > 0; k++) {
        vt_holds_raise(disk->holds, (enum vt_ledger_kind)k, from);
    }
    /* A crash may have ended the last step before all was deleted. */
    chain->pruner.log.has_more = was_pruned;
}

vt_status vt_prune_open(struct vt_chain *chain, struct vt_err *err)
{
    struct vt_pruner *p = &chain->pruner;
    vt_status status;

    p->due_ns = UINT64_MAX;
    p->err.size = sizeof p->err;
    p->rows.args = &chain->ctx.args;
    p->rows.holds = chain->disk.holds;
    status = vt_prune_rows_open(&p->rows, chain->disk.first_height,
                                chain->disk.base_height, err);
    note_first_height(chain);
    vt_behind_skip_postings(chain->disk.behind,
                            p->rows.ledgers[VT_LEDGER_ASSET].executed_from);
    return status;
}

void vt_prune_start(struct vt_chain *chain)
{
    if (vt_chain_config_prunes(chain->ctx.args.config)) {
        chain->pruner.due_ns = vt_ctx_now(&chain->ctx) + FIRST_NS;
    }
}

void vt_prune_rebase(struct vt_chain *chain)
{
    vt_prune_rows_reset(&chain->pruner.rows, chain->disk.first_height);
    note_first_height(chain);
}
