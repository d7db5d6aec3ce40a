/* SPDX-License-Identifier: Apache-2.0
 *
 * controls.h - an issuer's controls over an asset: who has them, and whom they
 * stop. docs/asset-controls.md has the rules, and the functions of bank.h
 * enforce them.
 *
 * A native asset, and any asset before rule version 3, costs no read. Another
 * asset without controls costs one, of the same entry for all its holders.
 * Ownership, threads and errors are as in bank.h.
 */
#ifndef VT_MODULES_BANK_CONTROLS_H
#define VT_MODULES_BANK_CONTROLS_H

#include "modules/bank/bank.h"

#define VT_RULES_CONTROLS 3u

/* The bits of a field `controls`. */
enum vt_control {
    VT_CONTROL_FREEZE = 1,
    VT_CONTROL_CLAWBACK = 2,
    VT_CONTROL_ALLOWLIST = 4,
    VT_CONTROL_PAUSE = 8
};
/* The static name of one bit. */
const char *vt_control_name(uint32_t control);

/* ---- reading ------------------------------------------------------------- */

/* Returns 0, with *out zeroed, if the asset has no such entry. */
int vt_controls_load(struct vt_exec *x, const struct vt_hash *asset,
                     struct vt_asset_controls *out);
/* The account that has the role of one control. */
struct vt_address vt_controls_role(const struct vt_asset_controls *controls,
                                   uint32_t control);
/* Whether an account has registered the asset on this chain. */
int vt_asset_is_home(const struct vt_hash *id, const struct vt_asset *asset);
/* Whether validators relay the decisions about this copy. */
int vt_controls_are_relayed(struct vt_exec *x, const struct vt_hash *asset);
/* Whether the account may issue the asset now. No user may issue a copy. */
int vt_asset_is_issuer(struct vt_exec *x, const struct vt_hash *id,
                       const struct vt_asset *asset,
                       const struct vt_address *account);
/* Whether the address has neither a key nor code, as an escrow has not. */
int vt_address_is_module_account(struct vt_exec *x,
                                 const struct vt_address *address);

/* These return VT_TX_DONE, or the code of the control that is in the way. */
uint32_t vt_controls_may_send(struct vt_exec *x, const struct vt_address *from,
                              const struct vt_hash *asset);
uint32_t vt_controls_may_receive(struct vt_exec *x, const struct vt_address *to,
                                 const struct vt_hash *asset);
/* Whether a receipt code is one of theirs. */
static inline int vt_code_is_restriction(uint32_t code)
{
    return code >= VT_TX_SENDER_FROZEN && code <= VT_TX_TRANSFERS_PAUSED;
}
/* The test of vt_bank_send, which covers both sides with these exceptions:
 * - A contract's payment also reaches an account that is frozen or was removed
 *   from the allowlist, so that it cannot stop the contract for others.
 * - Unless it is a payment, a module's account, such as a move's escrow, may
 *   receive from all who may send, and what it releases always arrives. */
uint32_t vt_controls_check(struct vt_exec *x, const struct vt_address *from,
                           const struct vt_address *to,
                           const struct vt_hash *asset, int is_payment);
/* Whether the sender has the role of a control that the asset has. */
uint32_t vt_controls_authorise(struct vt_exec *x, const struct vt_hash *asset,
                               uint32_t control,
                               const struct vt_address *sender);

/* ---- writing: the caller checks that the sender is authorised ------------ */

/* Stores the controls of an asset that has just been registered, or of its copy
 * from another chain, and puts a new issuer on the allowlist. A
 * later call replaces them, but ignores controls that the asset lacks. */
void vt_controls_register(struct vt_exec *x, const struct vt_hash *asset,
                          const struct vt_asset_controls *controls);
/* Carries out a freeze, a change of the allowlist or a pause. It does so even
 * if it returns an error, with which a transaction must fail. */
uint32_t vt_controls_decide(struct vt_exec *x,
                            const struct vt_tx_asset_control *p);
/* From now on, only the chain from which this copy comes decides those. */
void vt_controls_mark_relayed(struct vt_exec *x, const struct vt_hash *asset);
/* Moves funds whatever the controls say, or destroys them if `to` is NULL. If
 * the asset has a control other than pause, it first ends as many of the
 * holder's open orders as it needs. */
uint32_t vt_bank_force(struct vt_exec *x, const struct vt_address *from,
                       const struct vt_address *to, const struct vt_hash *asset,
                       struct vt_amount amount, struct vt_posting_cause cause);
/* Runs the end_holds hooks of all modules (ledger/module.h). */
void vt_controls_end_holds(struct vt_exec *x, const struct vt_address *owner,
                           const struct vt_hash *asset,
                           const struct vt_amount *needed);

/* ---- JSON, outside of blocks: these add members to the open object ------- */

/* The controls and roles in asset.get. */
void vt_describe_asset_roles(const struct vt_describe *d,
                             const struct vt_asset_controls *controls);
/* What controls mean for one balance. */
void vt_describe_holder(const struct vt_describe *d,
                        const struct vt_asset_controls *controls,
                        const struct vt_asset_holder *holder);
/* The same from the entries in d->state. */
void vt_describe_restriction(const struct vt_describe *d,
                             const struct vt_address *owner,
                             const struct vt_hash *asset);

#endif
