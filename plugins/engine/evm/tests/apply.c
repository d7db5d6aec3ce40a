/* SPDX-License-Identifier: Apache-2.0
 *
 * apply.c - see apply.h.
 */
#include "apply.h"

#include "../../../common/ethereum/recover.h"
#include "../code.h"
#include "world.h"

#include <stdio.h>
#include <stdlib.h>

static vt_status collect(struct vt_sink *sink, const void *bytes, size_t len)
{
    world_reserve(sink->ctx, len);
    vt_rlp_put_raw(sink->ctx, (struct vt_view){bytes, len});
    return VT_OK;
}

static void transact(struct application *a, struct vt_evm_host *host)
{
    struct vt_sink sink = {sizeof sink, 0, &a->output, collect};
    vt_status status;

    a->output.len = 0;
    a->result = (struct vt_evm_result){.size = sizeof a->result};
    status =
        a->table->transact(a->vm, host, &a->tx, &a->result, &sink, &a->err);
    if (status != VT_OK) {
        (void)fprintf(stderr, "transact returned %d\n", status);
        abort();
    }
}

static struct word times(const struct word *price, uint64_t gas)
{
    const struct word amount = word_of(gas);

    return word_mul(price, &amount);
}

static int fee_overflows(const struct vt_eth_tx *tx)
{
    const struct word price = word_load(tx->max_fee);
    const struct word gas = word_of(tx->gas_limit);
    const struct word fee = word_mul(&price, &gas);
    const struct word quotient = evm_word_div(&fee, &gas);

    return tx->gas_limit > 0 && !word_equals(&quotient, &price);
}

const char *apply_check(struct application *a, struct vt_view bytes)
{
    const struct vt_eth_tx *tx = &a->signed_tx;
    const char *reason = vt_eth_tx_decode(bytes, &a->signed_tx);
    uint8_t key[VT_ETH_KEY_LEN];
    uint8_t hash[32];

    if (reason != NULL) {
        return reason;
    }
    if (tx->chain_id != world.block.chain_id &&
        (tx->chain_id != 0 || tx->type != VT_ETH_LEGACY)) {
        return "invalid chain id";
    }
    vt_eth_tx_signing_hash(tx, hash);
    if (!vt_eth_recover(hash, tx->signature, 0, key)) {
        return "invalid signature";
    }
    a->tx = (struct vt_evm_transaction){
        .size = sizeof a->tx,
        .flags = a->flags | VT_EVM_CHECK | (tx->creates ? VT_EVM_CREATES : 0),
        .revision = a->table->revision_max,
        .gas_limit = tx->gas_limit,
        .nonce = tx->nonce,
        .type = tx->type,
        .input = tx->input,
        .access_list = tx->access_list,
        .authorizations = tx->authorizations};
    vt_eth_address_of_key(key, a->tx.sender);
    memcpy(a->tx.origin, a->tx.sender, sizeof a->tx.origin);
    memcpy(a->tx.to, tx->to, sizeof tx->to);
    memcpy(a->tx.value, tx->value, sizeof tx->value);
    transact(a, NULL);
    if (a->result.outcome == VT_EVM_INVALID) {
        return a->err.text;
    }
    return fee_overflows(tx) ? "the fee overflows" : NULL;
}

static const char *check_sender(const struct application *a)
{
    const struct vt_eth_tx *tx = &a->signed_tx;
    const struct world_fields *is = &world_find(a->tx.sender)->is;
    const struct evm_code code = {is->code.len, is->code.ptr, NULL};
    const struct word max_fee = word_load(tx->max_fee);
    const struct word fee = times(&max_fee, tx->gas_limit);
    const struct word rest = word_sub(&is->balance, &fee);
    const struct word value = word_load(tx->value);

    if (is->nonce != tx->nonce) {
        return "wrong nonce";
    }
    if (code.len > 0 && evm_code_delegate(&code) == NULL) {
        return "sender not an eoa"; /* EIP-3607 */
    }
    if (tx->gas_limit > world.block.gas_limit) {
        return "gas limit reached";
    }
    if (memcmp(tx->max_fee, world.block.base_fee, 32) < 0) {
        return "max fee per gas less than block base fee";
    }
    return word_is_less(&is->balance, &fee) || word_is_less(&rest, &value)
               ? "insufficient funds"
               : NULL;
}

static void credit(const uint8_t address[20], struct word amount)
{
    struct word *balance = &world_change(address)->balance;

    *balance = word_add(balance, &amount);
}

static void run(struct application *a)
{
    const struct word base_fee = word_load(world.block.base_fee);
    const struct word max_fee = word_load(a->signed_tx.max_fee);
    const struct word max_tip = word_load(a->signed_tx.max_tip);
    const struct word room = word_sub(&max_fee, &base_fee);
    const struct word tip = word_is_less(&room, &max_tip) ? room : max_tip;
    const struct word price = word_add(&base_fee, &tip);
    const struct word deposit = times(&price, a->tx.gas_limit);
    struct world_fields *sender = world_change(a->tx.sender);

    sender->nonce++;
    sender->balance = word_sub(&sender->balance, &deposit);
    word_store(&price, a->tx.gas_price);
    a->tx.flags &= ~VT_EVM_CHECK;
    transact(a, &world.host);
    credit(a->tx.sender, times(&price, a->tx.gas_limit - a->result.gas_used));
    credit(world.block.coinbase, times(&tip, a->result.gas_used));
}

const char *apply(struct application *a, struct vt_view bytes)
{
    const char *reason = apply_check(a, bytes);

    world_begin();
    if (reason == NULL) {
        reason = check_sender(a);
    }
    if (reason == NULL) {
        run(a);
    }
    return reason;
}
