/* SPDX-License-Identifier: Apache-2.0
 *
 * show.c - blocks, transactions, receipts and logs in Ethereum's form.
 */
#include "modules/bank/bank.h"

#include "modules/evm/rpc/rpc.h"

#define MS_PER_SECOND 1000
#define LEGACY_V 35u /* of EIP-155 */
/* For a transaction with a request id, which has no nonce. Blockscout stores 32
 * signed bits, and takes a repeated nonce for a replacement. */
#define NO_NONCE INT32_MAX

/* Clients compare these with the lists of a block. */
#define EMPTY_LIST_HASH                                                        \
    "\"0x1dcc4de8dec75d7aab85b567b6ccd41ad312451b948a7413f0a142fd40d49347\""
#define EMPTY_TRIE_ROOT                                                        \
    "\"0x56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421\""
#define NO_REQUESTS_HASH                                                       \
    "\"0xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855\""

static void put_hash(struct vt_buf *out, const char *key,
                     const struct vt_hash *hash)
{
    vt_evm_put_data(out, key, hash->b, sizeof hash->b);
}

static void put_address(struct vt_buf *out, const char *key,
                        const uint8_t *address)
{
    if (address == NULL) {
        vt_evm_put_raw(out, key, "null");
    } else {
        vt_evm_put_data(out, key, address, VT_ETH_ADDRESS_LEN);
    }
}

static uint64_t seconds_of(const struct vt_evm_final *final)
{
    return (uint64_t)(final->block->header.time_ms / MS_PER_SECOND);
}

static void put_place(struct vt_buf *out, const struct vt_evm_final *final,
                      uint32_t index)
{
    put_hash(out, "blockHash", &final->block->id);
    vt_evm_put_u64(out, "blockNumber", final->block->header.height);
    vt_evm_put_u64(out, "transactionIndex", index);
}

/* ---- transactions -------------------------------------------------------- */

/* A missing `to` would mean a creation, so others go to the zero address. */
static void translate_transfer(const struct vt_rules *rules,
                               const struct vt_tx *tx, struct vt_eth_tx *out)
{
    struct vt_tx_transfer transfer;

    if (tx->kind != VT_TX_TRANSFER ||
        vt_tx_transfer_decode(tx->payload, &transfer) != VT_OK) {
        return;
    }
    if (vt_hash_eq(&transfer.asset, &vt_asset_gas)) {
        memcpy(out->to, vt_evm_shown(&transfer.to), sizeof out->to);
        vt_wei_to_word(rules, (struct vt_wei){.units = transfer.amount},
                       out->value);
    } else {
        vt_evm_token_address(&transfer.asset, out->to);
    }
}

void vt_evm_translate(const struct vt_rules *rules, const struct vt_tx *tx,
                      struct vt_evm_shown_tx *out)
{
    out->hash = tx->id;
    memcpy(out->from, vt_evm_shown(&tx->sender), sizeof out->from);
    out->is_ethereum = tx->version == VT_TX_VERSION_ETHEREUM &&
                       vt_eth_tx_decode(tx->payload, &out->fields) == NULL;
    if (!out->is_ethereum) {
        out->fields = (struct vt_eth_tx){
            .type = VT_ETH_DYNAMIC_FEE,
            .chain_id = vt_ethereum_chain_id(&tx->chain_id),
            .nonce = vt_tx_has_request_id(tx) ? NO_NONCE : tx->nonce,
            .gas_limit = vt_evm_gas_of(tx->gas_limit)};
        translate_transfer(rules, tx, &out->fields);
    }
}

struct vt_hash vt_evm_system_hash(const struct vt_hash *id)
{
    struct vt_hash hash = *id;

    hash.b[0] ^= 0xff;
    return hash;
}

struct vt_hash vt_evm_hash_at(const struct vt_evm_final *final, uint32_t index)
{
    const struct vt_block *block = final->block;

    return index < block->header.tx_count ? block->txs[index].id
                                          : vt_evm_system_hash(&block->id);
}

void vt_evm_tx_at(const struct vt_evm_final *final, uint32_t index,
                  struct vt_evm_shown_tx *out)
{
    const struct vt_block *block = final->block;
    const struct vt_header *header = &block->header;

    if (index < header->tx_count) {
        vt_evm_translate(final->rules, &block->txs[index], out);
        return;
    }
    *out = (struct vt_evm_shown_tx){
        .fields = {.type = VT_ETH_DYNAMIC_FEE,
                   .chain_id = vt_ethereum_chain_id(
                       header->height == 0 ? &block->id : &header->chain_id),
                   .nonce = header->height},
        .hash = vt_evm_system_hash(&block->id)};
}

static void put_access_list(struct vt_buf *out, struct vt_view contents)
{
    struct vt_rlp list = {.rest = contents};
    struct vt_eth_access access;

    vt_evm_put_raw(out, "accessList", "[");
    while (vt_eth_access_take(&list, &access)) {
        vt_evm_put_raw(out, NULL, "{");
        put_address(out, "address", access.address);
        vt_evm_put_raw(out, "storageKeys", "[");
        while (vt_rlp_has_more(&access.slots)) {
            const struct vt_view slot = vt_rlp_string(&access.slots);

            vt_evm_put_data(out, NULL, slot.ptr, slot.len);
        }
        vt_evm_put_end(out, ']');
        vt_evm_put_end(out, '}');
    }
    vt_evm_put_end(out, ']');
}

static void put_authorizations(struct vt_buf *out, struct vt_view contents)
{
    struct vt_rlp list = {.rest = contents};
    struct vt_eth_authorization a;

    vt_evm_put_raw(out, "authorizationList", "[");
    while (vt_eth_authorization_take(&list, &a)) {
        vt_evm_put_raw(out, NULL, "{");
        vt_evm_put_word(out, "chainId", a.chain_id);
        put_address(out, "address", a.address);
        vt_evm_put_u64(out, "nonce", a.nonce);
        vt_evm_put_u64(out, "yParity", a.signature[64]);
        vt_evm_put_word(out, "r", a.signature);
        vt_evm_put_word(out, "s", a.signature + 32);
        vt_evm_put_end(out, '}');
    }
    vt_evm_put_end(out, ']');
}

static void put_typed_fields(struct vt_buf *out, const struct vt_eth_tx *tx)
{
    const uint8_t parity = tx->signature[64];

    if (tx->type == VT_ETH_LEGACY) {
        vt_evm_put_u64(out, "v", LEGACY_V + 2 * tx->chain_id + parity);
        return;
    }
    if (tx->type != VT_ETH_ACCESS_LIST) {
        vt_evm_put_word(out, "maxFeePerGas", tx->max_fee);
        vt_evm_put_word(out, "maxPriorityFeePerGas", tx->max_tip);
    }
    put_access_list(out, tx->access_list);
    if (tx->type == VT_ETH_SET_CODE) {
        put_authorizations(out, tx->authorizations);
    }
    vt_evm_put_u64(out, "yParity", parity);
    vt_evm_put_u64(out, "v", parity);
}

void vt_evm_put_tx(struct vt_buf *out, const struct vt_evm_shown_tx *tx,
                   const struct vt_evm_final *final, uint32_t index)
{
    const struct vt_eth_tx *fields = &tx->fields;

    vt_evm_put_raw(out, NULL, "{");
    if (final != NULL) {
        put_place(out, final, index);
        vt_evm_put_u64(out, "blockTimestamp", seconds_of(final));
        vt_evm_put_amount(out, "gasPrice", vt_evm_price(final->rules, fields));
    } else {
        vt_evm_put_raw(out, "blockHash", "null");
        vt_evm_put_raw(out, "blockNumber", "null");
        vt_evm_put_raw(out, "transactionIndex", "null");
        vt_evm_put_raw(out, "blockTimestamp", "null");
        vt_evm_put_word(out, "gasPrice", fields->max_fee);
    }
    put_hash(out, "hash", &tx->hash);
    vt_evm_put_u64(out, "type", fields->type);
    vt_evm_put_u64(out, "chainId", fields->chain_id);
    put_address(out, "from", tx->from);
    put_address(out, "to", fields->creates ? NULL : fields->to);
    vt_evm_put_u64(out, "nonce", fields->nonce);
    vt_evm_put_u64(out, "gas", fields->gas_limit);
    vt_evm_put_word(out, "value", fields->value);
    vt_evm_put_data(out, "input", fields->input.ptr, fields->input.len);
    put_typed_fields(out, fields);
    vt_evm_put_word(out, "r", fields->signature);
    vt_evm_put_word(out, "s", fields->signature + 32);
    vt_evm_put_end(out, '}');
}

/* ---- logs and receipts --------------------------------------------------- */

void vt_evm_put_log_fields(struct vt_buf *out, const uint8_t address[20],
                           struct vt_view topics, struct vt_view data)
{
    put_address(out, "address", address);
    vt_evm_put_raw(out, "topics", "[");
    for (size_t at = 0; at < topics.len; at += VT_HASH_LEN) {
        vt_evm_put_data(out, NULL, topics.ptr + at, VT_HASH_LEN);
    }
    vt_evm_put_end(out, ']');
    vt_evm_put_data(out, "data", data.ptr, data.len);
}

void vt_evm_put_log(struct vt_buf *out, const struct vt_evm_final *final,
                    uint32_t index, uint32_t log_index,
                    const struct vt_run_event *log)
{
    const struct vt_hash tx = vt_evm_hash_at(final, index);

    vt_evm_put_raw(out, NULL, "{");
    vt_evm_put_log_fields(
        out, vt_evm_shown(&log->contract),
        vt_view_of(log->topic, log->topic_count * sizeof log->topic[0]),
        log->data);
    put_place(out, final, index);
    vt_evm_put_u64(out, "blockTimestamp", seconds_of(final));
    put_hash(out, "transactionHash", &tx);
    vt_evm_put_u64(out, "logIndex", log_index);
    vt_evm_put_raw(out, "removed", "false");
    vt_evm_put_end(out, '}');
}

static void put_logs(struct vt_buf *out, const struct vt_evm_final *final,
                     uint32_t index)
{
    struct vt_view logs = vt_evm_logs_of(final, index, index + 1);
    uint32_t log_index = final->entries[index].log_index;
    uint8_t bloom[VT_EVM_BLOOM_LEN];
    struct vt_run_event log;

    vt_evm_bloom(logs, bloom);
    vt_evm_put_data(out, "logsBloom", bloom, sizeof bloom);
    vt_evm_put_raw(out, "logs", "[");
    while (vt_run_event_take(&logs, &log)) {
        vt_evm_put_log(out, final, index, log_index++, &log);
    }
    vt_evm_put_end(out, ']');
}

void vt_evm_put_receipt(struct vt_buf *out, const struct vt_evm_final *final,
                        uint32_t index)
{
    const struct vt_evm_entry *entry = &final->entries[index];
    uint8_t created[VT_ETH_ADDRESS_LEN];
    struct vt_evm_shown_tx tx;

    vt_evm_tx_at(final, index, &tx);
    if (tx.fields.creates) {
        vt_eth_address_of_creation(tx.from, tx.fields.nonce, created);
    }
    vt_evm_put_raw(out, NULL, "{");
    put_hash(out, "transactionHash", &tx.hash);
    put_place(out, final, index);
    vt_evm_put_u64(out, "type", tx.fields.type);
    vt_evm_put_u64(out, "status", entry->has_succeeded != 0);
    put_address(out, "from", tx.from);
    put_address(out, "to", tx.fields.creates ? NULL : tx.fields.to);
    put_address(out, "contractAddress", tx.fields.creates ? created : NULL);
    vt_evm_put_u64(out, "gasUsed", entry->gas_used);
    vt_evm_put_u64(out, "cumulativeGasUsed", entry[1].gas_before);
    vt_evm_put_amount(out, "effectiveGasPrice",
                      vt_evm_price(final->rules, &tx.fields));
    put_logs(out, final, index);
    vt_evm_put_end(out, '}');
}

/* ---- blocks -------------------------------------------------------------- */

/* What Ethereum's headers have, and this chain has no use for. */
static void put_unused_fields(struct vt_buf *out)
{
    static const struct vt_hash zeros;

    vt_evm_put_raw(out, "sha3Uncles", EMPTY_LIST_HASH);
    vt_evm_put_raw(out, "uncles", "[]");
    vt_evm_put_raw(out, "withdrawalsRoot", EMPTY_TRIE_ROOT);
    vt_evm_put_raw(out, "withdrawals", "[]");
    vt_evm_put_raw(out, "requestsHash", NO_REQUESTS_HASH);
    put_hash(out, "parentBeaconBlockRoot", &zeros);
    vt_evm_put_data(out, "nonce", zeros.b, 8);
    vt_evm_put_data(out, "extraData", zeros.b, 0);
    vt_evm_put_u64(out, "difficulty", 0);
    vt_evm_put_u64(out, "totalDifficulty", 0);
    vt_evm_put_u64(out, "blobGasUsed", 0);
    vt_evm_put_u64(out, "excessBlobGas", 0);
}

static void put_header(struct vt_buf *out, const struct vt_evm_final *final)
{
    const struct vt_block *block = final->block;
    const struct vt_header *header = &block->header;

    vt_evm_put_u64(out, "number", header->height);
    put_hash(out, "hash", &block->id);
    put_hash(out, "parentHash", &header->parent);
    vt_evm_put_u64(out, "timestamp", seconds_of(final));
    put_address(out, "miner", vt_evm_shown(&header->proposer));
    put_hash(out, "stateRoot", &header->state_root);
    put_hash(out, "receiptsRoot", &header->receipts_root);
    if (final->count == 0) {
        vt_evm_put_raw(out, "transactionsRoot", EMPTY_TRIE_ROOT);
    } else {
        put_hash(out, "transactionsRoot", &header->body_root);
    }
    vt_evm_put_data(out, "mixHash", final->random, sizeof final->random);
    vt_evm_put_data(out, "logsBloom", final->bloom, sizeof final->bloom);
    vt_evm_put_u64(out, "gasLimit", vt_evm_block_gas(final->rules));
    vt_evm_put_u64(out, "gasUsed", final->entries[final->count].gas_before);
    vt_evm_put_amount(out, "baseFeePerGas", vt_evm_base_fee(final->rules));
    vt_evm_put_u64(out, "size", block->raw.len);
    put_unused_fields(out);
}

void vt_evm_put_block(struct vt_buf *out, const struct vt_evm_final *final,
                      int is_full)
{
    vt_evm_put_raw(out, NULL, "{");
    put_header(out, final);
    vt_evm_put_raw(out, "transactions", "[");
    for (uint32_t i = 0; i < final->count; i++) {
        struct vt_evm_shown_tx tx;

        if (is_full) {
            vt_evm_tx_at(final, i, &tx);
            vt_evm_put_tx(out, &tx, final, i);
        } else {
            tx.hash = vt_evm_hash_at(final, i);
            put_hash(out, NULL, &tx.hash);
        }
    }
    vt_evm_put_end(out, ']');
    vt_evm_put_end(out, '}');
}
