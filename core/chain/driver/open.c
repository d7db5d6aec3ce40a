/* SPDX-License-Identifier: Apache-2.0
 *
 * open.c - from what is on disk to a chain that can start: parameters, the
 * log's newest part, the state stores, and the blocks they have not seen.
 */
#include "base/log.h"
#include "base/status.h"
#include "chain/driver/driver.h"
#include "ledger/missing.h"
#include "ledger/speculate.h"

#include <inttypes.h>

#define WRITE_EVERY 32u /* blocks replayed between writes of the state */

struct progress {
    void (*fn)(void *ctx, uint64_t done, uint64_t total);
    void *ctx;
};

static vt_status check_last_seal(struct vt_chain *chain, uint64_t last,
                                 struct vt_err *err)
{
    struct vt_buf seal = VT_BUF_INIT(VT_SEAL_MAX);
    struct vt_block *block = NULL;
    vt_status status = VT_OK;

    if (last > 0) {
        status = vt_log_read_at(&chain->ctx.args.log, last, &block, &seal, err);
        if (status == VT_OK) {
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
        status = vt_open_state(chain, &base, last, err);
    }
    if (status == VT_OK) {
        status = vt_handover_load(&chain->epochs, err);
    }
    if (status == VT_OK) {
        status = replay(chain, last, &progress, err);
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
