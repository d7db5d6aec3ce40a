/* SPDX-License-Identifier: Apache-2.0
 *
 * salt.h - salts the values of the asset ledger, so that nobody can guess a
 * balance from the hashes in the proof of another. README.md has the format.
 *
 * Arguments are borrowed, and errors go to the block's store. Thread: that of
 * the execution.
 */
#ifndef VT_LEDGER_SALT_H
#define VT_LEDGER_SALT_H

#include "ledger/module.h"

#define VT_RULES_SALTS 4u

/* Mixes an executed transaction into a block's entropy, which begins as zeros.
 */
void vt_salt_absorb(struct vt_hash *entropy, struct vt_view raw_tx);

/* Applies a block's changes of the asset ledger to its parent state, with
 * salts. It writes to the log ledger, so list those changes afterwards.
 * Returns a reference to the new version, or NULL. */
VT_MUST_USE struct vt_state *vt_salt_update(
    struct vt_exec *x, const struct vt_hash *entropy, struct vt_state *parent,
    const struct vt_state_change *changes, size_t count);

/* Reads an entry of another chain's asset ledger; *out borrows from the proof.
 * Returns VT_TX_DONE, or `bad_proof` unless the proof shows an entry that these
 * rules can read. For a salt, admission gets VT_TX_NEEDS_UPGRADE instead. */
uint32_t vt_salt_read_proof(const struct vt_exec *x, const struct vt_hash *root,
                            const struct vt_hash *key, struct vt_view proof,
                            uint32_t bad_proof, struct vt_view *out);

#endif
