/* SPDX-License-Identifier: Apache-2.0
 *
 * plain.h - the plain addresses of a collecting vault. The rules of node.h
 * apply.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_PLAIN_H
#define VT_SETTLEMENT_ETHEREUM_PLAIN_H

#include "node.h"

#define ETH_READ_MAX 256u /* slots in one request for balances */

/* What the addresses of one vault have in common. */
struct eth_plain {
    uint8_t vault[ETH_ADDRESS];
    uint8_t code_hash[32];
};

void eth_plain_init(struct eth_plain *plain, const uint8_t vault[ETH_ADDRESS]);
void eth_plain_address(const struct eth_plain *plain, uint32_t slot,
                       uint8_t out[ETH_ADDRESS]);

/* Some slots of a vault, and what they hold of one token. */
struct eth_balances {
    uint8_t vault[ETH_ADDRESS], token[ETH_ADDRESS];
    uint32_t count;
    uint32_t slots[ETH_READ_MAX];
    uint8_t amounts_be[ETH_READ_MAX][32];
};

/* Fills in the amounts, with one request. Each is at most 2^128 - 1. */
vt_status eth_ask_uncollected(struct vt_ad *ad, struct eth_balances *balances,
                              struct vt_err *err);

/* `collect` of struct vt_adapter. */
vt_status eth_collect(struct vt_ad *ad,
                      const struct vt_ad_collection *collection,
                      struct vt_err *err);

#endif
