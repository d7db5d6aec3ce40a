/* SPDX-License-Identifier: Apache-2.0
 *
 * encode.c - the Solidity ABI, transactions, and JSON-RPC's hexadecimal forms.
 */
#include "encode.h"

#include "../common/rpc.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static const uint8_t zeros[ETH_WORD];

void eth_put(struct eth_bytes *out, const void *bytes, size_t len)
{
    if (len > sizeof out->at - out->len) {
        abort();
    }
    if (len > 0) {
        memcpy(out->at + out->len, bytes, len);
    }
    out->len += len;
}

static void to_big_endian(uint64_t number, uint8_t out[8])
{
    for (size_t i = 0; i < 8; i++) {
        out[i] = (uint8_t)(number >> (56 - 8 * i));
    }
}

void eth_put_word(struct eth_bytes *out, const uint8_t *value, size_t len)
{
    eth_put(out, zeros, ETH_WORD - len);
    eth_put(out, value, len);
}

void eth_put_number(struct eth_bytes *out, uint64_t number)
{
    uint8_t bytes[8];

    to_big_endian(number, bytes);
    eth_put_word(out, bytes, sizeof bytes);
}

void eth_put_hash(struct eth_bytes *out, const void *bytes, size_t len)
{
    uint8_t hash[32];

    eth_keccak(bytes, len, hash);
    eth_put(out, hash, sizeof hash);
}

void eth_put_selector(struct eth_bytes *out, const char *signature)
{
    uint8_t hash[32];

    eth_keccak(signature, strlen(signature), hash);
    eth_put(out, hash, 4);
}

void eth_put_last_bytes(struct eth_bytes *out, size_t words_before,
                        const struct eth_bytes *value)
{
    eth_put_number(out, (words_before + 1) * ETH_WORD);
    eth_put_number(out, value->len);
    eth_put(out, value->at, value->len);
    eth_put(out, zeros, (ETH_WORD - value->len % ETH_WORD) % ETH_WORD);
}

/* Returns the bytes that it has appended. */
static struct vt_view put_encoded(struct eth_bytes *out,
                                  const struct vt_eth_tx *tx)
{
    struct vt_rlp_writer w = {out->at + out->len, sizeof out->at - out->len, 0};

    vt_eth_tx_encode(tx, &w);
    if (w.len > w.room) {
        abort();
    }
    out->len += w.len;
    return (struct vt_view){w.bytes, w.len};
}

vt_status eth_put_transaction(struct eth_bytes *out, const struct eth_key *key,
                              const struct eth_transaction *transaction,
                              struct vt_err *err)
{
    const size_t start = out->len;
    struct vt_eth_tx tx = {
        .type = VT_ETH_DYNAMIC_FEE,
        .creates = transaction->to.len == 0,
        .chain_id = transaction->chain_id,
        .nonce = transaction->nonce,
        .gas_limit = transaction->gas,
        .input = {transaction->data->at, transaction->data->len}};
    struct vt_eth_tx unsigned_tx;
    uint8_t digest[32];
    const char *flaw;
    vt_status status;

    to_big_endian(transaction->price_max, tx.max_fee + ETH_WORD - 8);
    to_big_endian(transaction->tip, tx.max_tip + ETH_WORD - 8);
    if (!tx.creates) {
        memcpy(tx.to, transaction->to.ptr, sizeof tx.to);
    }
    /* Only a decoded transaction knows which of its bytes are signed. */
    flaw = vt_eth_tx_decode(put_encoded(out, &tx), &unsigned_tx);
    out->len = start;
    if (flaw != NULL) {
        return outside_fail(err, VT_E_IO,
                            "the node's nonce or fees give an invalid "
                            "transaction (%s); check that node",
                            flaw);
    }
    vt_eth_tx_signing_hash(&unsigned_tx, digest);
    status = eth_sign(key, digest, tx.signature, err);
    if (status == VT_OK) {
        tx.signature[ETH_SIGNATURE - 1] -= 27;
        (void)put_encoded(out, &tx);
    }
    return status;
}

void eth_write_u32(uint32_t number, uint8_t out_be[4])
{
    uint8_t bytes[8];

    to_big_endian(number, bytes);
    memcpy(out_be, bytes + 4, 4);
}

void eth_salted_address(const uint8_t creator[ETH_ADDRESS], uint32_t salt,
                        const uint8_t code_hash[32], uint8_t out[ETH_ADDRESS])
{
    uint8_t input[1 + ETH_ADDRESS + 2 * ETH_WORD] = {0xff};

    memcpy(input + 1, creator, ETH_ADDRESS);
    eth_write_u32(salt, input + sizeof input - ETH_WORD - 4);
    memcpy(input + sizeof input - ETH_WORD, code_hash, ETH_WORD);
    eth_hash_to_address(input, sizeof input, out);
}

void eth_to_text(const uint8_t *bytes, size_t len, char *out)
{
    out[0] = '0';
    out[1] = 'x';
    outside_to_hex(bytes, len, out + 2);
}

json_t *eth_json_data(const uint8_t *bytes, size_t len)
{
    char *text = malloc(2 * len + 3);
    json_t *value = NULL;

    if (text != NULL) {
        eth_to_text(bytes, len, text);
        value = json_string(text);
    }
    free(text);
    return value;
}

int eth_has_address(const json_t *array, const uint8_t address[ETH_ADDRESS])
{
    char text[ETH_ADDRESS_TEXT];
    int has = 0;

    eth_to_text(address, ETH_ADDRESS, text);
    for (size_t i = 0; i < json_array_size(array) && !has; i++) {
        has = strcmp(json_string_value(json_array_get(array, i)), text) == 0;
    }
    return has;
}

json_t *eth_json_quantity(uint64_t number)
{
    return json_sprintf("0x%" PRIx64, number);
}
