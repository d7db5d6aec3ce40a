/* SPDX-License-Identifier: Apache-2.0
 *
 * stored.c - see chain/stored.h.
 */
#include "chain/stored.h"

#include "base/status.h"
#include "chain/driver/driver.h"
#include "chain/recovery.h"
#include "ledger/speculate.h"
#include "modules/governance/governance.h"

vt_status vt_stored_block(const struct vt_chain *chain, uint64_t height,
                          struct vt_block **out, struct vt_buf *seal,
                          struct vt_err *err)
{
    const size_t before = seal == NULL ? 0 : seal->len;
    vt_status status;

    if (height == 0) {
        *out = vt_block_ref(chain->ctx.genesis);
        return VT_OK;
    }
    *out = NULL;
    status = vt_log_read_at(&chain->ctx.args.log, height, out, seal, err);
    if (status != VT_OK && seal != NULL) {
        seal->len = before;
    }
    /* Pruning may have come between reading the seal and reading the block. */
    return status != VT_OK && height < chain->disk.first_height ? VT_E_NOTFOUND
                                                                : status;
}

vt_status vt_stored_has_receipts(const struct vt_chain *chain,
                                 const struct vt_hash *block_id)
{
    uint64_t height;

    return vt_behind_find_stored(chain->ctx.args.ledger, block_id, &height);
}

vt_status vt_stored_receipt(const struct vt_chain *chain,
                            const struct vt_hash *tx_id, struct vt_receipt *out,
                            struct vt_buf *result)
{
    struct vt_tx_status found = {0};
    const vt_status status =
        vt_behind_find_stored_tx(chain->ctx.args.ledger, tx_id, &found, result);

    *out = found.receipt;
    return status;
}

uint32_t vt_stored_effects(const struct vt_chain *chain, uint64_t height)
{
    const struct vt_chain_args *args = &chain->ctx.args;
    struct vt_retention retention;
    uint32_t effects = 0;

    vt_holds_describe(chain->disk.holds, &retention);
    if (height >= retention.executed_from[VT_LEDGER_CONTRACT]) {
        effects |= VT_BLOCK_TIMERS;
    }
    if (height < retention.executed_from[VT_LEDGER_ASSET]) {
        return effects;
    }
    if (vt_postings_are_kept(args) &&
        (height > 0 ? height : 1) >= vt_chain_first_posted(chain)) {
        effects |= VT_BLOCK_POSTINGS;
    }
    return args->keeps_balances ? effects | VT_BLOCK_BALANCES : effects;
}

vt_status vt_stored_effect(const struct vt_chain *chain, uint64_t height,
                           enum vt_block_effect effect, struct vt_buf *out)
{
    const struct vt_store *store = &chain->ctx.args.ledger[VT_LEDGER_ASSET];

    if (effect == VT_BLOCK_TIMERS) {
        return vt_behind_stored_timers(store, height, out);
    }
    return effect == VT_BLOCK_POSTINGS ? vt_postings_read(store, height, out)
                                       : vt_balances_read(store, height, out);
}

/* A recovery needs no file once this node's chain stands on it, but its seal
 * must still have the governors' approvals. */
static vt_status check_recovery(const struct vt_epochs *epochs,
                                const struct vt_block *block,
                                struct vt_view seal, struct vt_err *err)
{
    const struct vt_epoch *epoch;

    if (!vt_header_is_recovery(&block->header) ||
        block->header.epoch >= epochs->count) {
        return vt_err_set(
            err, VT_E_CORRUPT,
            "the seal is that of a recovery, but the block is not");
    }
    epoch = epochs->list[block->header.epoch];
    return vt_recovery_verify(block, seal, epoch->rules, &epoch->electorate,
                              epoch->schemes, err);
}

vt_status vt_stored_check_seal(struct vt_chain *chain,
                               const struct vt_block *block,
                               struct vt_view seal, struct vt_err *err)
{
    vt_status status;

    (void)pthread_rwlock_rdlock(&chain->epochs.lock);
    if (vt_seal_is_recovery(seal)) {
        status = check_recovery(&chain->epochs, block, seal, err);
    } else if (vt_epochs_is_retired(&chain->epochs, block->header.epoch)) {
        status = VT_OK; /* The hash in the block above it proves it. */
    } else {
        status = vt_seal_check(&chain->epochs, 0, &block->header, &block->id,
                               seal, err);
    }
    (void)pthread_rwlock_unlock(&chain->epochs.lock);
    return status;
}

vt_status vt_stored_short_seal(struct vt_chain *chain,
                               const struct vt_block *block,
                               struct vt_view seal, struct vt_buf *out)
{
    vt_status status;

    (void)pthread_rwlock_rdlock(&chain->epochs.lock);
    status = vt_chain_short_seal(chain, &block->header, &block->id, seal, out);
    (void)pthread_rwlock_unlock(&chain->epochs.lock);
    return status;
}

vt_status vt_stored_execute(struct vt_chain *chain,
                            const struct vt_block *block,
                            struct vt_state *parent, int64_t parent_time_ms,
                            struct vt_exec **out)
{
    struct vt_epochs *epochs = &chain->epochs;
    const struct vt_header *header = &block->header;
    vt_status status = VT_E_CORRUPT;

    *out = NULL;
    (void)pthread_rwlock_rdlock(&epochs->lock);
    if (header->epoch < epochs->count) {
        status = vt_epochs_exec_in(epochs, epochs->list[header->epoch], header,
                                   parent, parent_time_ms, out);
    }
    (void)pthread_rwlock_unlock(&epochs->lock);
    vt_exec_expect(*out, NULL, block->txs, header->tx_count);
    for (uint32_t i = 0; i < header->tx_count && status == VT_OK; i++) {
        uint32_t code;

        status = vt_exec_tx(*out, &block->txs[i], &code);
    }
    return status;
}

vt_status vt_stored_context(struct vt_chain *chain,
                            const struct vt_header *header,
                            const struct vt_rules **rules,
                            struct vt_exec_block *out)
{
    struct vt_epochs *epochs = &chain->epochs;
    vt_status status = VT_E_CORRUPT;

    (void)pthread_rwlock_rdlock(&epochs->lock);
    if (header->epoch < epochs->count) {
        *rules = epochs->list[header->epoch]->rules;
        status = vt_epochs_context(epochs, epochs->list[header->epoch], header,
                                   header->time_ms, out);
    }
    (void)pthread_rwlock_unlock(&epochs->lock);
    return status;
}

uint64_t vt_stored_attested_height(const struct vt_chain *chain)
{
    return chain->ctx.attested_height;
}

vt_status vt_stored_learn_epochs(struct vt_chain *chain,
                                 const struct vt_state *state, uint64_t epoch,
                                 vt_stored_id_fn *find_id, void *ctx,
                                 struct vt_err *err)
{
    struct vt_epochs *epochs = &chain->epochs;
    vt_status status = VT_OK;

    while (status == VT_OK && epochs->count <= epoch) {
        struct vt_epoch *next = NULL;
        struct vt_epoch_entry entry;
        struct vt_hash parent;

        if (vt_epoch_entry_get(state, epochs->count, &entry) != VT_OK) {
            return vt_err_set(err, VT_E_CORRUPT, "the state lacks epoch %zu",
                              epochs->count);
        }
        status = find_id(ctx, entry.start_height - 1, &parent, err);
        if (status == VT_OK) {
            status = vt_epoch_next(&epochs->ground, epochs->current, &entry,
                                   &parent, &next, err);
        }
        if (status == VT_OK) {
            status = vt_epochs_push(epochs, next, err);
        }
    }
    return status;
}
