/* SPDX-License-Identifier: Apache-2.0
 *
 * payout.h - `quote`, `sign` and `send` of struct vt_adapter.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_PAYOUT_H
#define VT_SETTLEMENT_ETHEREUM_PAYOUT_H

#include "answer.h"
#include "node.h"

vt_status eth_quote(struct vt_ad *ad, const struct vt_ad_payout *payout,
                    uint64_t *rate, struct vt_err *err);
vt_status eth_sign_payout(struct vt_ad *ad, const struct vt_ad_payout *payout,
                          struct vt_sink *signature, struct vt_err *err);
vt_status eth_send(struct vt_ad *ad, const struct vt_ad_payout *payout,
                   struct vt_tab signatures, struct vt_err *err);
/* Whether the vault has used the payout's number. */
vt_status eth_ask_done(struct vt_ad *ad, const struct vt_ad_payout *payout,
                       int *is_done, struct vt_err *err);
/* What operators sign, and the subject of the payout's transaction. It asks no
 * node. Returns 0 if the payout is malformed. */
int eth_payout_digest(const struct vt_ad *ad, const struct vt_ad_payout *payout,
                      uint8_t digest[32]);
/* The most that the operator pays for a unit of its gas, in wei. */
uint64_t eth_payout_cap(const struct vt_ad *ad,
                        const struct vt_ad_payout *payout);
/* The fee limit that would outbid both `price` and the present cap by a
 * quarter, or zero if no limit would. */
void eth_payout_limit(const struct vt_ad *ad, const struct vt_ad_payout *payout,
                      uint64_t price, uint8_t out_be[32]);
/* Tells whether the transaction of a log with the payout's number paid
 * something else. Returns VT_E_IO if a later attempt may get the trace of a
 * relayed call, and VT_E_DENIED if nothing tells it from an undone payout. */
vt_status eth_is_other_payout(struct vt_ad *ad,
                              const struct vt_ad_payout *payout,
                              const struct eth_log *log, int *is_other,
                              struct vt_err *err);

#endif
