/* SPDX-License-Identifier: Apache-2.0
 *
 * submit.h - gets a transaction of the operator's account into the node's pool.
 * The rules of node.h apply.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_SUBMIT_H
#define VT_SETTLEMENT_ETHEREUM_SUBMIT_H

#include "node.h"

/* The nonce of the operator's next transaction to be mined. */
vt_status eth_ask_nonce(struct vt_ad *ad, uint64_t *nonce, struct vt_err *err);

struct eth_errand {
    uint8_t subject[32]; /* the same for transactions with the same purpose */
    struct vt_view to;   /* empty to create a contract */
    const struct eth_bytes *data;
    uint64_t price_cap; /* in wei per gas */
};

/*
 * It does nothing while a recent transaction about the same subject waits to be
 * mined, so call it again and again: it then raises the price. On success
 * *nonce is that of the transaction. Returns VT_E_DENIED if too many others are
 * waiting, if gas costs more than the cap, or if the account has too little
 * ETH.
 */
vt_status eth_submit(struct vt_ad *ad, const struct eth_errand *errand,
                     uint64_t *nonce, struct vt_err *err);
/* The first transaction about a subject with at least this nonce, or NULL. */
const struct eth_sent *eth_find_sent(const struct vt_ad *ad,
                                     const uint8_t subject[32], uint64_t nonce);
/* Whether a balance covers the first offer for a call that needs this gas. */
int eth_can_afford(const uint8_t balance_be[32], uint32_t gas, uint64_t price,
                   uint64_t cap);

#endif
