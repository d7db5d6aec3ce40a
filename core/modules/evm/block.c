/* SPDX-License-Identifier: Apache-2.0
 *
 * block.c - the pace of blocks, and the module's work at the end of each.
 */
#include "config/governed.h"
#include "ledger/timer.h"
#include "modules/evm/private.h"

/* Ethereum's contracts and tools measure time in blocks. */
vt_status vt_evm_configure(const struct vt_chain_config *config,
                           struct vt_rules *rules, struct vt_err *err)
{
    (void)err;
    for (size_t i = 0; i < config->engine_count; i++) {
        if (strcmp(config->engines[i], "evm") == 0) {
            vt_rules_pace(rules, config);
        }
    }
    return VT_OK;
}

/* The parent's id enters the ring only at the end of the block. */
void vt_evm_ring_get(struct vt_exec *x, uint32_t place, uint8_t out[32])
{
    struct vt_hash id = x->block.parent;

    if (place != (x->block.height - 1) % VT_EVM_BLOCK_HASHES) {
        vt_evm_block_hash_load(x->store, place, &id);
    }
    memcpy(out, id.b, sizeof id.b);
}

/* Any module can pay an alias or move an asset for the first time, and all of
 * them leave a posting. Following one up may add others, and move the list. */
static void follow_postings(struct vt_exec *x)
{
    const size_t end = x->store->postings.len;
    struct vt_hash known = vt_asset_token;
    struct vt_posting posting;

    for (size_t at = 0; at < end;) {
        struct vt_view rest = {x->store->postings.data + at, end - at};

        if (!vt_posting_take(&rest, &posting)) {
            vt_store_fail(x->store, VT_E_INTERNAL);
            return;
        }
        at = end - rest.len;
        if (!vt_asset_is_native(&posting.asset) &&
            !vt_hash_eq(&posting.asset, &known)) {
            known = posting.asset;
            vt_evm_add_token(x, &known);
        }
        if (posting.to.kind == VT_PARTY_ADDRESS &&
            posting.to.address.b[0] == VT_SCHEME_SECP256K1 &&
            posting.cause.reason != VT_REASON_FEE_REFUND) {
            vt_evm_note_receipt(x, &posting.to.address, &posting.asset);
        }
    }
}

void vt_evm_end_block(struct vt_exec *x)
{
    uint64_t last;

    if (!vt_evm_is_on(x->rules)) {
        return;
    }
    vt_evm_block_hash_save(
        x->store, (uint32_t)((x->block.height - 1) % VT_EVM_BLOCK_HASHES),
        &x->block.parent);
    /* Other VMs and `invoke` find a contract only by its entry. */
    vt_evm_add_token(x, &vt_asset_token);
    vt_evm_add_token(x, &vt_asset_gas);
    follow_postings(x);
    /* Tools wait for confirmations. Later rules have regular empty blocks. */
    if (x->rules->version < VT_RULES_EMPTY_BLOCKS) {
        vt_timers_request_blocks(x, vt_evm_activity_load(x->store, &last) &&
                                        x->block.height <
                                            last + VT_EVM_TRAILING_BLOCKS);
    }
}
