/* SPDX-License-Identifier: Apache-2.0
 *
 * exit_rules.h - where exits and transfers meet. Private to this module.
 */
#ifndef VT_MODULES_MOVES_EXIT_RULES_H
#define VT_MODULES_MOVES_EXIT_RULES_H

#include "modules/moves/exit.h"
#include "modules/moves/internal.h"

/* ---- exit.c -------------------------------------------------------------- */

/* Returns 1, with the exit root, if the subchain is closed. */
int vt_exit_is_closed(struct vt_exec *x, const struct vt_hash *chain,
                      struct vt_exit_root *out);
/* Returns 1 if the subchain's exit has come too far for this step. */
int vt_exit_refuses_move(struct vt_exec *x, const struct vt_tx_move *p);
/* A quorum has attested this state, and its `vouched` entry is saved. */
void vt_exit_note_attestation(struct vt_exec *x, const struct vt_hash *chain,
                              const struct vt_vouched *vouched);

/* ---- exit_rewind.c ------------------------------------------------------- */

/* This step has passed its checks and has had no effect yet. */
void vt_exit_note_step(struct vt_exec *x, const struct vt_tx_move *p);
/* Whether the attested states from this height on can be forgotten. Returns
 * VT_TX_DONE, VT_TX_CHAIN_CLOSING or VT_TX_RECOVERY_PAID. */
uint32_t vt_exit_check_rewind(struct vt_exec *x, const struct vt_hash *chain,
                              uint64_t height);
/* Returns the lowest attested height that the subchain may have lost, or 0 if
 * the appointment names no foreign state. That is the settled height, unless
 * the governors have found the settled state in the subchain. */
uint64_t vt_exit_find_foreign(struct vt_exec *x,
                              const struct vt_tx_appointment *p);
/* Returns 1 if this attestation and the highest attested state cannot belong to
 * one history. */
int vt_exit_contradicts_root(struct vt_exec *x, const struct vt_tx_move *p);
/* Forgets the attested states from this height on. */
void vt_exit_rewind(struct vt_exec *x, const struct vt_hash *chain,
                    uint64_t height);

/* ---- exit_funds.c -------------------------------------------------------- */

/* Returns 1 if the asset is a voucher for one of that chain. */
int vt_exit_came_from(struct vt_ledger_store *store,
                      const struct vt_hash *chain, const struct vt_hash *id);
/* Call it before a transfer or its arrival is saved, with the asset's id here.
 */
void vt_exit_note_asset(struct vt_exec *x, const struct vt_hash *chain,
                        uint64_t number, const struct vt_hash *id);
/* Returns 1 if funds are locked for the subchain or have come from it, and also
 * if the state cannot tell. */
int vt_exit_has_funds(struct vt_exec *x, const struct vt_hash *chain);

/* ---- moves.c ------------------------------------------------------------- */

/* Pays a checked transfer to m->to, and records its arrival. */
uint32_t vt_move_deliver(struct vt_exec *x, const struct vt_tx_move *p,
                         const struct vt_moved *m);

/* ---- exit_claim.c -------------------------------------------------------- */

/* Returns 1 for a claim or a return against the exit root. The second function
 * then takes the place of vt_move_check. */
int vt_exit_settles_move(struct vt_exec *x, const struct vt_tx_move *p);
uint32_t vt_exit_check_move(struct vt_exec *x, const struct vt_tx_move *p,
                            struct vt_moved *moved);
/* Returns 1 if a claim or a return would unlock an asset that the governors
 * have begun to release. */
int vt_exit_has_released(struct vt_exec *x, const struct vt_tx_move *p,
                         const struct vt_moved *moved);
/* An amount leaves the escrow for this chain. */
void vt_exit_note_payout(struct vt_exec *x, const struct vt_hash *chain,
                         const struct vt_hash *asset, struct vt_amount amount);
/* For a claim or an award. The first changes nothing, and gives the amount. */
uint32_t vt_exit_check_claim(struct vt_exec *x, const struct vt_tx_exit *p,
                             struct vt_amount *out);
uint32_t vt_exit_pay(struct vt_exec *x, const struct vt_tx_exit *p,
                     struct vt_amount amount);
/* The same for a release. */
uint32_t vt_exit_check_release(struct vt_exec *x, const struct vt_tx_exit *p);
uint32_t vt_exit_release(struct vt_exec *x, const struct vt_tx_exit *p);
/* The same for the award of a withdrawal, or its return to its sender. */
uint32_t vt_exit_check_redirect(struct vt_exec *x, const struct vt_tx_exit *p);
uint32_t vt_exit_redirect(struct vt_exec *x, const struct vt_tx_exit *p);

#endif
