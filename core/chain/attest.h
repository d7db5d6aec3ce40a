/* SPDX-License-Identifier: Apache-2.0
 *
 * attest.h - what a validator attests about this chain on another one.
 *
 * Both functions append a payload for vt_chain_vouch() of the other chain, and
 * leave an error in out->failed. Thread: the chain's own.
 */
#ifndef VT_CHAIN_ATTEST_H
#define VT_CHAIN_ATTEST_H

#include "chain/chain.h"

void vt_attest_state(const struct vt_chain *chain, struct vt_buf *out);
/* The state, and the validators of the newest epoch. */
void vt_attest_validators(const struct vt_chain *chain, struct vt_buf *out);

#endif
