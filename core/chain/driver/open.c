/* SPDX-License-Identifier: Apache-2.0
 *
 * open.c - from what is on disk to a chain that can start: parameters, the
 * log's newest part, the state stores, and the blocks they have not seen.
 */
#include "base/log.h"
#include "base/status.h"
#include "chain/driver/driver.h"
#include "chain/stored.h"
#include "ledger/missing.h"
#include "ledger/speculate.h"

#include <inttypes.h>

#define WRITE_EVERY 32u /* blocks replayed between writes of the state */
#define CHECK_STEP_BYTES (UINT64_C(1) << 20)

struct progress {
    void (*fn)(void *ctx, uint64_t done, uint64_t total);
    void *ctx;
};

/* ---- the newest part of the log ------------------------------------------ */

static vt_status check_next_block(struct vt_chain *chain, struct vt_err *err)
{
    struct vt_log_check *check = &chain->log_check;
    struct vt_block *block = NULL;
    vt_status status =
        vt_log_read_at(&chain->ctx.args.log, check->height, &block, NULL, err);

    if (status != VT_OK) {
        return status;
    }
    if (check->read_bytes > 0 && !vt_hash_eq(&block->id, &check->id)) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "block %" PRIu64 " in the log is not the parent of "
                            "the next one: run `vtchain db repair`",
                            check->height);
    } else {
        check->id = block->header.parent;
        check->read_bytes += block->raw.len;
        check->height--;
    }
    vt_block_unref(block);
    return status;
}

/* Blocks beyond `log_check` are read when they are needed. */
static int has_blocks_to_check(const struct vt_chain *chain)
{
    const struct vt_log_check *check = &chain->log_check;
    const uint64_t budget = chain->ctx.args.config->log_check_bytes;

    return check->height > 0 && check->height >= chain->disk.first_height &&
           (budget == 0 || check->read_bytes <= budget);
}

static vt_status check_step(struct vt_chain *chain, struct vt_err *err)
{
    const uint64_t end = chain->log_check.read_bytes + CHECK_STEP_BYTES;
    vt_status status = VT_OK;

    while (status == VT_OK && chain->log_check.read_bytes < end &&
           has_blocks_to_check(chain)) {
        status = check_next_block(chain, err);
    }
    return status;
}

static vt_status check_log(struct vt_chain *chain, uint64_t last,
                           struct vt_err *err)
{
    struct vt_log_check *check = &chain->log_check;
    vt_status status;

    check->height = last;
    do {
        status = check_step(chain, err);
    } while (status == VT_OK && !check->is_deferred &&
             has_blocks_to_check(chain));
    if (!has_blocks_to_check(chain)) {
        check->height = 0; /* A backfill must not make it go on. */
    }
    return status;
}

static void run_check(struct vt_job *job)
{
    struct vt_log_check *check = &job->ctx->chain->log_check;

    check->err = (struct vt_err)VT_ERR_INIT;
    check->status = check_step(job->ctx->chain, &check->err);
}

static void end_check(struct vt_job *job)
{
    struct vt_chain *chain = job->ctx->chain;
    struct vt_log_check *check = &chain->log_check;

    check->is_busy = 0;
    if (!has_blocks_to_check(chain)) {
        check->height = 0; /* A block that was pruned meanwhile is no damage. */
    } else if (check->status != VT_OK) {
        check->height = 0;
        vt_ctx_fail_with(&chain->ctx, "the check of the log failed",
                         &check->err);
    }
    vt_log_check_continue(chain);
}

/* The steps are short, because a stop and a new epoch wait for every job. */
void vt_log_check_continue(struct vt_chain *chain)
{
    struct vt_log_check *check = &chain->log_check;

    if (!check->is_busy && check->height > 0 && vt_ctx_works(&chain->ctx)) {
        check->is_busy =
            vt_ctx_run(&chain->ctx, VT_LANE_POOL, &check->job, VT_STAGE_STORE,
                       run_check, end_check) == VT_OK;
    }
}

void vt_stored_defer_log_check(struct vt_chain *chain)
{
    chain->log_check.is_deferred = chain->ctx.args.config->log_check_bytes > 0;
}

static vt_status check_last_seal(struct vt_chain *chain, uint64_t last,
                                 struct vt_err *err)
{
    struct vt_buf seal = VT_BUF_INIT(VT_SEAL_MAX);
    struct vt_block *block = NULL;
    vt_status status = VT_OK;

    if (last > 0) {
        status = vt_log_read_at(&chain->ctx.args.log, last, &block, &seal, err);
        /* Only the plugin of a retired epoch could check its seal. */
        if (status == VT_OK &&
            !vt_epochs_is_retired(&chain->epochs, block->header.epoch)) {
            status = vt_chain_check_seal(chain, &block->header, &block->id,
                                         vt_buf_view(&seal), err);
        }
        vt_block_unref(block);
    }
    vt_buf_fini(&seal);
    return status;
}

/* ---- replaying ----------------------------------------------------------- */

static int roots_fit(const struct vt_chain *chain,
                     const struct vt_header *header)
{
    struct vt_hash root;

    vt_state_root(chain->ctx.tip.state, &root);
    return vt_hash_eq(&root, &header->state_root) &&
           vt_hash_eq(&chain->ctx.tip.receipts_root, &header->receipts_root) &&
           vt_hash_eq(&chain->ctx.tip.id, &header->parent);
}

static vt_status run_txs(struct vt_chain *chain, const struct vt_block *block,
                         struct vt_exec **out)
{
    vt_status status =
        vt_epochs_exec(&chain->epochs, &block->header, chain->ctx.tip.state,
                       chain->ctx.tip.time_ms, out);

    vt_exec_expect(*out, NULL, block->txs, block->header.tx_count);
    for (uint32_t i = 0; i < block->header.tx_count && status == VT_OK; i++) {
        uint32_t code;

        status = vt_exec_tx(*out, &block->txs[i], &code);
    }
    return status;
}

static vt_status replay_block(struct vt_chain *chain, struct vt_block *block,
                              struct vt_err *err)
{
    struct vt_behind_block done = {.block = block};
    size_t count;
    vt_status status;

    if (!roots_fit(chain, &block->header)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "replaying the log gives another state after block "
                          "%" PRIu64 " than block %" PRIu64
                          " says: this node ran with other code, or its log is "
                          "damaged; run `vtchain db repair`, or else restore a "
                          "backup",
                          chain->ctx.tip.height, block->header.height);
    }
    status = run_txs(chain, block, &done.exec);
    if (status == VT_OK) {
        status = vt_exec_finish(done.exec, &done.state, &done.receipts, &count,
                                &done.receipts_root);
    }
    if (status != VT_OK) {
        const char *why = vt_exec_failure_text(done.exec, status);

        vt_exec_free(done.exec);
        return vt_err_set(err, status,
                          "block %" PRIu64 " cannot be replayed: %s",
                          block->header.height, why);
    }
    done.txs_total = chain->ctx.tip.txs_total + block->header.tx_count;
    status = vt_behind_add(chain->disk.behind, &done);
    vt_commit_step(&chain->pipe, block, done.state, &done.receipts_root);
    return status;
}

static vt_status replay(struct vt_chain *chain, uint64_t last,
                        const struct progress *progress, struct vt_err *err)
{
    vt_status status = VT_OK;

    if (chain->ctx.tip.height + 1 < last) { /* the newest one always is */
        VT_CTX_LOG(&chain->ctx, VT_LOG_INFO,
                   "replaying blocks %" PRIu64 " to %" PRIu64,
                   chain->ctx.tip.height + 1, last);
    }
    for (uint64_t h = chain->ctx.tip.height + 1; h <= last && status == VT_OK;
         h++) {
        struct vt_block *block = NULL;

        status = vt_log_read_at(&chain->ctx.args.log, h, &block, NULL, err);
        if (status == VT_OK) {
            status = replay_block(chain, block, err);
            vt_block_unref(block);
        }
        if (status == VT_OK) {
            status = vt_handover_load(&chain->epochs, err);
        }
        if (status == VT_OK && (h % WRITE_EVERY == 0 || h == last)) {
            status = vt_behind_write_now(chain->disk.behind, h == last, err);
        }
        if (progress->fn != NULL) {
            progress->fn(progress->ctx, h, last);
        }
    }
    return status;
}

/* ---- the engine ---------------------------------------------------------- */

static vt_status open_engine(struct vt_chain *chain, struct vt_err *err)
{
    const vt_status status = vt_handover_make(chain, err);

    return status != VT_OK && vt_restart_create(&chain->engine) ? VT_OK
                                                                : status;
}

vt_status vt_chain_open(struct vt_chain *chain,
                        void (*fn)(void *ctx, uint64_t done, uint64_t total),
                        void *ctx, struct vt_err *err)
{
    struct progress progress = {fn, ctx};
    struct vt_base base = {0};
    uint64_t last = 0;
    vt_status status = vt_disk_open(&chain->disk, &base, &last, err);

    if (status == VT_OK) {
        status = check_log(chain, last, err);
    }
    if (status == VT_OK) {
        status = vt_open_state(chain, &base, last, err);
    }
    if (status == VT_OK) {
        status = vt_handover_load(&chain->epochs, err);
    }
    if (status == VT_OK) {
        status = replay(chain, last, &progress, err);
    }
    if (status == VT_OK) {
        status = vt_epochs_check_judges(&chain->epochs, err);
    }
    if (status == VT_OK) {
        status =
            vt_epochs_enforce_pins(&chain->epochs, chain->epochs.current, err);
    }
    if (status == VT_OK) {
        status = check_last_seal(chain, last, err);
    }
    if (status == VT_OK) {
        status = vt_prune_open(chain, err);
    }
    if (status == VT_OK) {
        status = vt_recover_check_log(chain, err);
    }
    if (status == VT_OK) {
        status = vt_evidence_open(&chain->duties, err);
    }
    if (status == VT_OK && chain->ctx.args.votes != NULL) {
        status = vt_disk_open_votes(&chain->disk, err);
    }
    if (status == VT_OK) {
        status = open_engine(chain, err);
    }
    if (vt_behind_read_failure(chain->disk.behind, err) != VT_OK) {
        status = err->code;
    }
    return status == VT_OK
               ? VT_OK
               : vt_err_wrap(err, "chain %s", chain->ctx.args.config->name);
}
