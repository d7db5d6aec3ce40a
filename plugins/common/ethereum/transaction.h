/* SPDX-License-Identifier: Apache-2.0
 *
 * transaction.h - signed Ethereum transactions of the types 0, 1, 2 and 4.
 * Results borrow from the input, and nothing allocates. Thread: any.
 */
#ifndef VT_ETHEREUM_TRANSACTION_H
#define VT_ETHEREUM_TRANSACTION_H

#include "rlp.h"

#define VT_ETH_ADDRESS_LEN 20u
#define VT_ETH_KEY_LEN 64u       /* x and y, without a prefix */
#define VT_ETH_SIGNATURE_LEN 65u /* r, s, and the parity of y */

enum vt_eth_type {
    VT_ETH_LEGACY = 0,
    VT_ETH_ACCESS_LIST = 1,
    VT_ETH_DYNAMIC_FEE = 2,
    VT_ETH_SET_CODE = 4
};

/* Words are big-endian. */
struct vt_eth_tx {
    uint32_t type;
    int creates;       /* It has no `to`. */
    uint64_t chain_id; /* 0 in a legacy transaction that names no chain */
    uint64_t nonce, gas_limit;
    /* Both are the gas price in a transaction of type 0 or 1. */
    uint8_t max_fee[32], max_tip[32];
    uint8_t value[32];
    uint8_t to[VT_ETH_ADDRESS_LEN];
    uint8_t signature[VT_ETH_SIGNATURE_LEN];
    struct vt_view input;
    struct vt_view access_list, authorizations; /* the lists' contents */
    struct vt_view signed_fields;               /* set by decoding */
};

/* Returns NULL, or a static reason in the words that Ethereum's clients know.
 * It checks the encoding, but not the signature. */
const char *vt_eth_tx_decode(struct vt_view bytes, struct vt_eth_tx *out);
/* What the signature of a decoded transaction signs. */
void vt_eth_tx_signing_hash(const struct vt_eth_tx *tx, uint8_t out[32]);
void vt_eth_tx_encode(const struct vt_eth_tx *tx, struct vt_rlp_writer *out);

struct vt_eth_access {
    uint8_t address[VT_ETH_ADDRESS_LEN];
    struct vt_rlp slots; /* strings of 32 bytes */
    size_t slot_count;
};

struct vt_eth_authorization {
    uint8_t chain_id[32];
    uint8_t address[VT_ETH_ADDRESS_LEN];
    uint64_t nonce;
    uint8_t signature[VT_ETH_SIGNATURE_LEN]; /* The parity may be any byte. */
    struct vt_view signed_fields;
};

/* These read the next element of a list's contents. They return 0 at the end,
 * or after they have failed the reader. */
int vt_eth_access_take(struct vt_rlp *list, struct vt_eth_access *out);
int vt_eth_authorization_take(struct vt_rlp *list,
                              struct vt_eth_authorization *out);
void vt_eth_authorization_hash(const struct vt_eth_authorization *authorization,
                               uint8_t out[32]);

void vt_eth_address_of_key(const uint8_t key[VT_ETH_KEY_LEN],
                           uint8_t out[VT_ETH_ADDRESS_LEN]);
/* The address of the contract that CREATE or a transaction makes. */
void vt_eth_address_of_creation(const uint8_t sender[VT_ETH_ADDRESS_LEN],
                                uint64_t nonce,
                                uint8_t out[VT_ETH_ADDRESS_LEN]);

/* An interface that the plugin secp256k1 offers to the module evm. It is their
 * own and no part of the ABI, so other hosts ignore it. Finding a key costs as
 * much as verifying, so the plugin answers the next `verify` from memory. */
#define VT_IF_ETH_RECOVERY "org.vtchain.recovery/1"

struct vt_eth_recovery {
    /* Finds the one key for which the plugin's `verify` accepts the signature.
     * Returns 0 if there is none. Arguments are borrowed. Thread: any. */
    int (*recover)(const uint8_t hash[32],
                   const uint8_t signature[VT_ETH_SIGNATURE_LEN],
                   uint8_t key[VT_ETH_KEY_LEN]);
};

#endif
