/* SPDX-License-Identifier: Apache-2.0
 *
 * gas.h - the gas of a payout. Its transfer's gas is signed, so the operators
 * must agree on it. They do so through the payout's rate, which is 1 while new
 * state is cheap, and 2 under the prices of EIP-8037. The sender alone chooses
 * the price of gas. The rules of node.h apply.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_GAS_H
#define VT_SETTLEMENT_ETHEREUM_GAS_H

#include "node.h"

/* The rate that fits the newest block. */
vt_status eth_ask_rate(struct vt_ad *ad, uint64_t *rate, struct vt_err *err);
/* What a recipient or a token may use. */
uint32_t eth_transfer_gas(uint64_t rate);
/* The most gas that the payout's transaction can use. */
uint32_t eth_payout_gas(const struct vt_ad_payout *payout);

#endif
