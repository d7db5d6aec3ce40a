/* SPDX-License-Identifier: Apache-2.0
 *
 * guard.h - the remote signer's durable record of one key's votes.
 *
 * It applies the rule of struct vt_eff_sign, so it needs no knowledge of the
 * consensus plugin: per chain, epoch and role the position must grow, and
 * exclusive roles cannot share one. Thread: one at a time.
 */
#ifndef VT_CLI_SIGNER_GUARD_H
#define VT_CLI_SIGNER_GUARD_H

#include <vt/signer.h>

#define VT_SIGNER_GUARD_KEEP 512u   /* votes of a role that can be repeated */
#define VT_SIGNER_GUARD_EPOCHS 4u   /* of a chain; older ones are refused */
#define VT_SIGNER_GUARD_ROLES 8192u /* of all chains and epochs together */

struct vt_signer_guard;

/* Reads the file, or creates it, and locks PATH.lock until the guard is freed.
 * Returns VT_OK and *out; VT_E_STATE if another signer has the lock;
 * VT_E_CORRUPT; VT_E_IO; VT_E_NOMEM. */
vt_status vt_signer_guard_open(const char *path, struct vt_signer_guard **out,
                               struct vt_err *err);
/* NULL is fine. */
void vt_signer_guard_free(struct vt_signer_guard *guard);

/* The vote's digest must be set. Returns VT_OK once the vote is on disk and may
 * be signed; VT_E_STATE if it conflicts or the guard is full; VT_E_IO or
 * VT_E_NOMEM if it cannot be recorded, which a later call may cure. */
vt_status vt_signer_guard_allow(struct vt_signer_guard *guard,
                                const struct vt_sign_request *vote,
                                struct vt_err *err);

/* Another process votes from now on, and may not know of the recorded votes. So
 * a vote of an exclusive role must come after those of the other such roles.
 * A guard that was just opened assumes the same. */
void vt_signer_guard_hand_over(struct vt_signer_guard *guard);

/* Drops all votes of a chain, durably. Returns VT_OK; VT_E_NOTFOUND if there
 * are none; VT_E_IO. */
vt_status vt_signer_guard_forget(struct vt_signer_guard *guard,
                                 const uint8_t chain_id[32],
                                 struct vt_err *err);

#endif
