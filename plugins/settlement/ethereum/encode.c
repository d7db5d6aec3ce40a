/* SPDX-License-Identifier: Apache-2.0
 *
 * encode.c - the Solidity ABI, RLP, and the hexadecimal forms of JSON-RPC.
 */
#include "encode.h"

#include "../common/rpc.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { RLP_STRING = 0x80, RLP_LIST = 0xc0, RLP_SHORT_MAX = 55 };
enum { TYPE_EIP_1559 = 2 };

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

static void put_byte(struct eth_bytes *out, size_t value)
{
    const uint8_t byte = (uint8_t)value;

    eth_put(out, &byte, 1);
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

static struct vt_view trimmed(const uint8_t *bytes, size_t len)
{
    size_t at = 0;

    while (at < len && bytes[at] == 0) {
        at++;
    }
    return (struct vt_view){bytes + at, len - at};
}

static void rlp_item(struct eth_bytes *out, size_t kind, struct vt_view item)
{
    uint8_t bytes[8];

    if (item.len > RLP_SHORT_MAX) {
        struct vt_view len;

        to_big_endian(item.len, bytes);
        len = trimmed(bytes, sizeof bytes);
        put_byte(out, kind + RLP_SHORT_MAX + len.len);
        eth_put(out, len.ptr, len.len);
    } else if (kind == RLP_LIST || item.len != 1 || item.ptr[0] >= RLP_STRING) {
        put_byte(out, kind + item.len);
    }
    eth_put(out, item.ptr, item.len);
}

static void rlp_number(struct eth_bytes *out, uint64_t number)
{
    uint8_t bytes[8];

    to_big_endian(number, bytes);
    rlp_item(out, RLP_STRING, trimmed(bytes, sizeof bytes));
}

static struct vt_view view_of(const struct eth_bytes *bytes)
{
    return (struct vt_view){bytes->at, bytes->len};
}

vt_status eth_put_transaction(struct eth_bytes *out, const struct eth_key *key,
                              const struct eth_transaction *transaction,
                              struct vt_err *err)
{
    const size_t start = out->len;
    struct eth_bytes fields = {0};
    uint8_t digest[32];
    uint8_t signature[ETH_SIGNATURE];
    vt_status status;

    rlp_number(&fields, transaction->chain_id);
    rlp_number(&fields, transaction->nonce);
    rlp_number(&fields, transaction->tip);
    rlp_number(&fields, transaction->price_max);
    rlp_number(&fields, transaction->gas);
    rlp_item(&fields, RLP_STRING, transaction->to);
    rlp_number(&fields, 0); /* value */
    rlp_item(&fields, RLP_STRING, view_of(transaction->data));
    put_byte(&fields, RLP_LIST); /* an empty access list */
    put_byte(out, TYPE_EIP_1559);
    rlp_item(out, RLP_LIST, view_of(&fields));

    eth_keccak(out->at + start, out->len - start, digest);
    status = eth_sign(key, digest, signature, err);
    if (status != VT_OK) {
        return status;
    }
    rlp_number(&fields, signature[64] - 27u);
    rlp_item(&fields, RLP_STRING, trimmed(signature, 32));
    rlp_item(&fields, RLP_STRING, trimmed(signature + 32, 32));
    out->len = start + 1;
    rlp_item(out, RLP_LIST, view_of(&fields));
    return VT_OK;
}

void eth_created_address(const uint8_t sender[ETH_ADDRESS], uint64_t nonce,
                         uint8_t out[ETH_ADDRESS])
{
    struct eth_bytes fields = {0};
    struct eth_bytes list = {0};

    rlp_item(&fields, RLP_STRING, (struct vt_view){sender, ETH_ADDRESS});
    rlp_number(&fields, nonce);
    rlp_item(&list, RLP_LIST, view_of(&fields));
    eth_hash_to_address(list.at, list.len, out);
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
