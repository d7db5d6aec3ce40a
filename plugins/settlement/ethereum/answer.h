/* SPDX-License-Identifier: Apache-2.0
 *
 * answer.h - parsers of what a node answers. They return 1 on success, and take
 * any input, also NULL. Arguments are borrowed. Thread: any.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_ANSWER_H
#define VT_SETTLEMENT_ETHEREUM_ANSWER_H

#include <vt/adapter.h>

#include "crypto.h"

#include <jansson.h>

/* "0x" and exactly len bytes. */
int eth_read_data(const char *text, uint8_t *out, size_t len);
/* "0x" and 1 to 64 digits. Leading zeros are wrong, but some nodes send them.
 */
int eth_read_quantity(const char *text, uint8_t out_be[32]);
int eth_read_u64(const char *text, uint64_t *out);
/* Returns 1 if a big-endian word has at most `len` significant bytes. */
int eth_fits(const uint8_t word[32], size_t len);

/* Lowers a word to 2^128 - 1, the most that the interface allows. */
void eth_limit_amount(uint8_t word[32]);
/* Returns the quotient, or UINT64_MAX if that is less. `by` is not 0. */
uint64_t eth_divide(const uint8_t word[32], uint32_t by);

#define ETH_TRANSFER_EVENT "Transfer(address,address,uint256)"

/* An event of a vault, or with the kind VT_AD_STRAY a token's transfer, whose
 * recipient is `vault`. */
struct eth_log {
    enum vt_ad_event_kind kind;
    uint64_t subject; /* the slot of a deposit, or the number of a payout */
    uint64_t height, index;
    uint64_t place; /* of its transaction in the block; 0 if unknown */
    int is_alone;   /* no other log of the vaults is in its block; the scan sets
                       it */
    uint8_t vault[ETH_ADDRESS], token[ETH_ADDRESS], from[ETH_ADDRESS];
    uint8_t amount_be[32], block[32], transaction[32];
};

/* One result of eth_getLogs. A log that is pending or removed is refused. */
int eth_read_log(const json_t *value, struct eth_log *out);
/* The same for the transfer of an ERC-20 token, of less than 2^128 units. */
int eth_read_transfer(const json_t *value, struct eth_log *out);
/* The result of eth_getBlockByNumber, which must be of this height. */
int eth_read_block(const json_t *value, uint64_t height, uint8_t hash[32]);
/* The result of eth_syncing. */
int eth_read_syncing(const json_t *value, int *is_behind);

enum eth_refusal {
    ETH_REFUSED_OTHERWISE,
    ETH_REFUSED_PRICE, /* too cheap, or the pool has this nonce already */
    ETH_REFUSED_FUNDS,
    ETH_REFUSED_REVERT
};

/* Nodes share no error codes for these, so it reads the message. */
enum eth_refusal eth_read_refusal(const char *message);

#endif
