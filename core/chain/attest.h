/* SPDX-License-Identifier: Apache-2.0
 *
 * attest.h - what a validator attests about this chain on another one.
 *
 * The functions append to `out`, and leave an error in out->failed.
 * Thread: the chain's own.
 */
#ifndef VT_CHAIN_ATTEST_H
#define VT_CHAIN_ATTEST_H

#include "chain/chain.h"

/* Two votes for each of 16 epochs. */
#define VT_SUCCESSIONS_BYTES_MAX (32u * (4u + VT_TX_MAX))

/* A payload for vt_chain_vouch() of the other chain. */
void vt_attest_state(const struct vt_chain *chain, struct vt_buf *out);
/* The same with the validators of the newest epoch, for a parent whose rules
 * have no successions. */
void vt_attest_validators(const struct vt_chain *chain, struct vt_buf *out);
/* The payloads of successions for the newest epochs, the newest first and each
 * with a u32 length. */
void vt_attest_successions(const struct vt_chain *chain, struct vt_buf *out);
/* Passes that to the parent, which keeps it until its ledger knows the newest
 * epoch. Call it when either chain has started and when an epoch begins. */
void vt_chain_post_successions(struct vt_chain *chain, struct vt_view votes);

#endif
