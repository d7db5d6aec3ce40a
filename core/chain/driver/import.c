/* SPDX-License-Identifier: Apache-2.0
 *
 * import.c - see chain/import.h.
 */
#include "chain/import.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/driver/driver.h"
#include "ledger/missing.h"
#include "ledger/speculate.h"

#include <inttypes.h>

#define WRITE_EVERY 32u /* blocks */
#define VERIFY_COUNT 256u

void vt_chain_import_adopt_indexes(struct vt_chain_args *args)
{
    const struct vt_store *store = &args->ledger[VT_LEDGER_ASSET];
    struct vt_checkpoint point;

    (void)vt_checkpoint_read(args->ledger, &point);
    args->keeps_history = vt_history_is_whole(store);
    args->keeps_balances = vt_balances_reach(store, point.tip.height);
    args->keeps_postings =
        vt_postings_first(args, point.tip.height) <= point.tip.height;
}

/* ---- checking ------------------------------------------------------------ */

static vt_status check_header(struct vt_chain *chain, struct vt_block *block,
                              struct vt_view seal, struct vt_err *err)
{
    const struct vt_candidate candidate = {.block = block};
    struct vt_parent parent;
    char why[VT_WHY_MAX];
    const char *fault;
    vt_status status;

    if (!vt_check_parent(&chain->pipe, &block->header.parent, &parent)) {
        return vt_err_set(err, VT_E_INVALID, "it continues another history");
    }
    fault = vt_check_fault(&chain->pipe, block, &parent,
                           chain->epochs.current->cs.epoch);
    if (fault != NULL) {
        return vt_err_set(err, VT_E_INVALID, "%s", fault);
    }
    status = vt_seal_check(&chain->epochs, vt_handover_end(&chain->epochs),
                           &block->header, &block->id, seal, err);
    if (status != VT_OK) {
        return status == VT_E_NOMEM ? status : VT_E_INVALID;
    }
    return vt_state_fits(&chain->pipe, &candidate, &parent, why)
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID, "%s", why);
}

static vt_status check_signatures(const struct vt_chain *chain,
                                  const struct vt_block *block,
                                  struct vt_err *err)
{
    const uint32_t total = block->header.tx_count;

    for (uint32_t first = 0; first < total; first += VERIFY_COUNT) {
        const struct vt_tx *txs[VERIFY_COUNT];
        uint8_t verdicts[VERIFY_COUNT];
        uint32_t count = 0;
        vt_status status;

        for (; count < VERIFY_COUNT && first + count < total; count++) {
            txs[count] = &block->txs[first + count];
        }
        status =
            vt_txs_verify(chain->epochs.current->schemes, txs, count, verdicts);
        if (status != VT_OK) {
            return vt_err_set(err, VT_E_INTERNAL,
                              "signatures cannot be checked: %s",
                              vt_status_text(status));
        }
        for (uint32_t i = 0; i < count; i++) {
            if (verdicts[i] != VT_GOOD) {
                return vt_err_set(
                    err, VT_E_INVALID,
                    "transaction %" PRIu32 " has a wrong signature", first + i);
            }
        }
    }
    return VT_OK;
}

static vt_status execute(struct vt_chain *chain, struct vt_behind_block *done,
                         struct vt_err *err)
{
    const struct vt_block *block = done->block;
    const struct vt_tip *tip = &chain->ctx.tip;
    size_t count;
    vt_status status = vt_epochs_exec(&chain->epochs, &block->header,
                                      tip->state, tip->time_ms, &done->exec);

    vt_exec_expect(done->exec, NULL, block->txs, block->header.tx_count);
    for (uint32_t i = 0; i < block->header.tx_count && status == VT_OK; i++) {
        uint32_t code = 0;

        status = vt_exec_tx(done->exec, &block->txs[i], &code);
        if (status == VT_OK && vt_tx_code_is_void(code)) {
            return vt_err_set(err, VT_E_INVALID, "transaction %" PRIu32 ": %s",
                              i, vt_tx_code_text(code));
        }
    }
    if (status == VT_OK) {
        status = vt_exec_finish(done->exec, &done->state, &done->receipts,
                                &count, &done->receipts_root);
    }
    done->txs_total = tip->txs_total + block->header.tx_count;
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_INTERNAL, "it cannot be executed: %s",
                            vt_exec_failure_text(done->exec, status));
}

/* ---- appending ----------------------------------------------------------- */

static void put_final(struct vt_writer *w, const struct vt_block *block,
                      struct vt_view seal)
{
    struct vt_buf value = VT_BUF_INIT(VT_HASH_LEN + VT_SEAL_MAX);
    struct vt_log_key key;
    const uint32_t space = vt_log_key_block(block, &key);

    vt_writer_put(w, space, vt_log_key_view(&key), block->raw);
    (void)vt_buf_put(&value, block->id.b, VT_HASH_LEN);
    (void)vt_buf_put(&value, seal.ptr, seal.len);
    vt_log_key_final(block->header.height, &key);
    vt_writer_put_buf(w, VT_LOG_FINAL, vt_log_key_view(&key), &value);
    vt_buf_fini(&value);
}

/* The log is durable before the state is written, so that a power cut leaves no
 * state without its blocks. */
static vt_status write_state(struct vt_chain *chain, int is_end,
                             struct vt_err *err)
{
    const vt_status status =
        vt_restore_mark_write(&chain->ctx.args.log, &chain->disk.mark, err);

    return status == VT_OK
               ? vt_behind_write_now(chain->disk.behind, is_end, err)
               : status;
}

/* Takes over the execution and the state. */
static vt_status append(struct vt_chain *chain, struct vt_behind_block *done,
                        struct vt_view seal, struct vt_err *err)
{
    struct vt_writer w = {
        .store = &chain->ctx.args.log, .refusal = VT_LOG_REFUSAL, .err = err};
    vt_status status = vt_behind_add(chain->disk.behind, done);

    vt_commit_step(&chain->pipe, done->block, done->state,
                   &done->receipts_root);
    if (status != VT_OK) {
        return vt_err_set(err, status, "no memory for a block");
    }
    put_final(&w, done->block, seal);
    status = vt_writer_commit(&w, 0);
    if (status == VT_OK) {
        status = vt_handover_load(&chain->epochs, err);
    }
    /* Those two would say that the chain is unchanged. */
    return status == VT_E_INVALID || status == VT_E_STATE ? VT_E_INTERNAL
                                                          : status;
}

vt_status vt_chain_import_block(struct vt_chain *chain, struct vt_block *block,
                                struct vt_view seal,
                                vt_chain_import_gate_fn *gate, void *ctx,
                                struct vt_err *err)
{
    struct vt_behind_block done = {.block = block};
    vt_status status;

    /* Writing before a block leaves one for the checkpoint at the end. */
    if (chain->ctx.tip.height % WRITE_EVERY == 0 &&
        write_state(chain, 0, err) != VT_OK) {
        return VT_E_IO;
    }
    status = check_header(chain, block, seal, err);
    if (status == VT_OK) {
        status = check_signatures(chain, block, err);
    }
    if (status == VT_OK) {
        status = execute(chain, &done, err);
    }
    if (status == VT_OK && gate(ctx, block, done.state)) {
        return append(chain, &done, seal, err);
    }
    vt_state_unref(done.state);
    vt_exec_free(done.exec);
    return status == VT_OK ? VT_E_STATE : status;
}

vt_status vt_chain_import_sync(struct vt_chain *chain, struct vt_err *err)
{
    return write_state(chain, 1, err);
}

/* ---- reading another log ------------------------------------------------- */

vt_status vt_chain_import_last(const struct vt_store *log, uint64_t *out_height,
                               struct vt_err *err)
{
    const vt_status status = vt_log_last_final(log, out_height, err);

    return status == VT_E_NOTFOUND ? VT_OK : status;
}

vt_status vt_chain_import_read(const struct vt_store *log, uint64_t height,
                               struct vt_block **out, struct vt_buf *seal,
                               struct vt_err *err)
{
    *out = NULL;
    return vt_log_read_at(log, height, out, seal, err);
}
