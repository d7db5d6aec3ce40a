/* SPDX-License-Identifier: Apache-2.0
 *
 * encode.h - writes the arguments of contract calls (the Solidity ABI) and
 * transactions (RLP). Arguments are borrowed. Thread: any.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_ENCODE_H
#define VT_SETTLEMENT_ETHEREUM_ENCODE_H

#include "../../common/ethereum/transaction.h"
#include "crypto.h"

#include <jansson.h>

#define ETH_WORD 32u
#define ETH_ADDRESS_TEXT (2 * ETH_ADDRESS + 3)
#define ETH_CODE_MAX 11776u /* of each embedded contract */

/* It has room for the largest message, the transaction that deploys a vault.
 * Only the number of keys comes from outside, and callers check it first. */
struct eth_bytes {
    size_t len;
    uint8_t at[2 * ETH_CODE_MAX + 2048];
};

void eth_put(struct eth_bytes *out, const void *bytes, size_t len);
/* One word, with zeros in front of the value. */
void eth_put_word(struct eth_bytes *out, const uint8_t *value, size_t len);
void eth_put_number(struct eth_bytes *out, uint64_t number);
void eth_put_hash(struct eth_bytes *out, const void *bytes, size_t len);
/* The first four bytes of the hash of a function's signature. */
void eth_put_selector(struct eth_bytes *out, const char *signature);
/* A final argument of type `bytes`, which follows `words_before` others. */
void eth_put_last_bytes(struct eth_bytes *out, size_t words_before,
                        const struct eth_bytes *value);

/* An EIP-1559 transaction without value. Prices are in wei per gas. */
struct eth_transaction {
    uint64_t chain_id, nonce, tip, price_max, gas;
    struct vt_view to; /* empty to create a contract */
    const struct eth_bytes *data;
};

/* Signs and appends it. Returns VT_OK, or VT_E_IO if it is invalid or
 * eth_sign fails. */
vt_status eth_put_transaction(struct eth_bytes *out, const struct eth_key *key,
                              const struct eth_transaction *transaction,
                              struct vt_err *err);
/* The address that CREATE2 (EIP-1014) gives to the code with this hash. */
void eth_salted_address(const uint8_t creator[ETH_ADDRESS], uint32_t salt,
                        const uint8_t code_hash[32], uint8_t out[ETH_ADDRESS]);
void eth_write_u32(uint32_t number, uint8_t out_be[4]);

/* "0x" and lower-case digits. `out` has room for 2 * len + 3 characters. */
void eth_to_text(const uint8_t *bytes, size_t len, char *out);
/* These return a new reference, or NULL if there is no memory. */
json_t *eth_json_data(const uint8_t *bytes, size_t len);
json_t *eth_json_quantity(uint64_t number);
/* Whether an array has this address, as eth_json_data writes it. */
int eth_has_address(const json_t *array, const uint8_t address[ETH_ADDRESS]);

#endif
