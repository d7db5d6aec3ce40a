/* SPDX-License-Identifier: Apache-2.0
 *
 * attest.h - what a validator attests about this chain on another one.
 *
 * A function that appends to `out` leaves an error in out->failed.
 * Thread: the chain's own.
 */
#ifndef VT_CHAIN_ATTEST_H
#define VT_CHAIN_ATTEST_H

#include "chain/chain.h"
#include "modules/moves/exit.h"

/* Two votes for each of 16 epochs. */
#define VT_SUCCESSIONS_BYTES_MAX (32u * (4u + VT_TX_MAX))

/* A payload for vt_chain_vouch() of the other chain. It is empty if the parent
 * has accepted a state that this chain has lost. */
void vt_attest_state(const struct vt_chain *chain, struct vt_buf *out);
/* The same with the validators of the newest epoch, for a parent whose rules
 * have no successions. */
void vt_attest_validators(const struct vt_chain *chain, struct vt_buf *out);
/* The payloads of successions for the newest epochs, the newest first and each
 * with a u32 length. */
void vt_attest_successions(const struct vt_chain *chain, struct vt_buf *out);
/* Passes that to the parent, which votes whenever its ledger lacks the newest
 * epoch. Call it when either chain has started and when an epoch begins. */
void vt_chain_post_successions(struct vt_chain *chain, struct vt_view votes);

/* ---- regular attestations of a subchain ---------------------------------- */

/* What this main chain now asks of one of its subchains. */
void vt_attest_demand(const struct vt_chain *parent, const struct vt_hash *id,
                      struct vt_exit_demand *out);
/* Tells that to the subchain, which then makes checkpoints. */
void vt_attest_on_demand(struct vt_chain *chain,
                         const struct vt_exit_demand *demand);
/* The root of the last demand, borrowed from the subchain. */
const struct vt_exit_root *vt_attest_last_root(const struct vt_chain *chain);
/* The ids of this subchain and of a state that its parent has accepted, or
 * nothing if the subchain has lost that state. */
#define VT_CONFIRMATION_LEN (2u * VT_HASH_LEN)
void vt_attest_confirmation(const struct vt_chain *chain,
                            const struct vt_exit_root *root,
                            struct vt_buf *out);
/* Passes that to the parent, which sends an attestation only while its root is
 * the confirmed one. Call it after each attestation and for each new root. */
void vt_chain_post_confirmation(struct vt_chain *chain,
                                struct vt_view confirmation);
/* Returns 1 if the newest final block is a checkpoint, which the parent must
 * hear of. */
int vt_attest_is_checkpoint(const struct vt_chain *chain);
/* Returns a reference to the state after this height if it is the newest one or
 * was attested recently, or else NULL. */
struct vt_state *vt_attest_kept(const struct vt_chain *chain, uint64_t height);
/* Returns a reference to the newest state that the validators attest on the
 * chain `other`, which accepts no proof against a later one. If there is none,
 * or with NULL, it is the newest for any chain. Returns NULL if none has been
 * attested since the start. */
struct vt_state *vt_attest_shown_to(const struct vt_chain *chain,
                                    const struct vt_hash *other,
                                    uint64_t *out_height);

#endif
