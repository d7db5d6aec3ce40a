/* SPDX-License-Identifier: Apache-2.0
 *
 * keys.h - keeps funds and roles from a key that an account has replaced on
 * another chain. Private to this module.
 *
 * An account may have a key of its own on a subchain. A proof of another
 * chain's record can only hold a payment or a role back. It changes no key,
 * because that would give one chain's validators the accounts of the other.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_MOVES_KEYS_H
#define VT_MODULES_MOVES_KEYS_H

#include "modules/moves/internal.h"

/* Whether the proof shows this entry of a log ledger. *out borrows from it. */
int vt_is_proven(const struct vt_hash *root, const struct vt_hash *key,
                 struct vt_view proof, struct vt_view *out);
/* Call it before a new transfer is saved, because it may add a flag. */
void vt_key_bind_move(struct vt_exec *x, const struct vt_tx_move *p,
                      uint64_t number, struct vt_moved *moved);
/* For the transfer that vt_moved_claimed has read from this claim. */
uint32_t vt_key_check_arrival(struct vt_exec *x, const struct vt_hash *root,
                              const struct vt_tx_move *claim,
                              const struct vt_moved *moved);
/* Whether the account may get a role that it has under this root. `proofs` are
 * those of a controls_sync. */
uint32_t vt_key_check_officer(struct vt_exec *x, const struct vt_hash *root,
                              const struct vt_address *account,
                              struct vt_view proofs);
/* Whether the account may be paid what it had under this exit root. Returns
 * VT_TX_EXIT_KEYLESS if its key there can never sign here. */
uint32_t vt_key_check_exit(struct vt_exec *x, const struct vt_hash *root,
                           const struct vt_address *account,
                           struct vt_view proof);

#endif
