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

/*
 * Sends `data` to a contract, or creates one if `to` is empty. It does nothing
 * while a recent transaction about the same `subject` waits to be mined, so
 * call it again and again: it then raises the price. On success *nonce is that
 * of the transaction. Returns VT_E_DENIED if too many others are waiting, if
 * gas costs more than the cap, or if the account has too little ETH.
 */
vt_status eth_submit(struct vt_ad *ad, const uint8_t subject[32],
                     struct vt_view to, const struct eth_bytes *data,
                     uint64_t *nonce, struct vt_err *err);

#endif
