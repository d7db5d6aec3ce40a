/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - the bank's model in the ledger simulation. Ownership and threads are
 * as in sim/ledger/part.h.
 */
#ifndef VT_MODULES_BANK_SIM_PART_H
#define VT_MODULES_BANK_SIM_PART_H

#include "modules/bank/controls.h"
#include "sim/parts.h"

struct vt_bank_model_holder {
    int is_frozen, is_allowed;
    uint64_t locked; /* the funds that only a clawback may lower */
};

struct vt_bank_model_asset {
    struct vt_address issuer, offered_to;
    uint32_t controls;
    struct vt_address roles[VT_CONTROL_PAUSE + 1]; /* zero for the issuer */
    int is_paused;
    struct vt_bank_model_holder holders[VT_LSIM_USERS];
};

struct vt_bank_model {
    struct vt_bank_model_asset assets[VT_LSIM_ASSETS_MAX];
};

/* An unknown asset has the model of the token: no issuer and no controls. */
struct vt_bank_model_asset *vt_bank_sim_asset(struct vt_lsim_chain *c,
                                              const struct vt_hash *id);
/* Alice stands in for an issuer that is no user. */
enum vt_lsim_actor vt_bank_sim_issuer(struct vt_lsim_chain *c,
                                      const struct vt_hash *id);

/* Whether the model of this asset stops the user from sending and receiving. */
bool vt_bank_sim_is_stopped(const struct vt_bank_model_asset *a, uint32_t user);
/* The id of DEP. If no step has registered it yet, this waits and does so with
 * all controls. */
struct vt_hash vt_bank_sim_deposit(struct vt_lsim_chain *c);

/* Applies a decision that has come from the asset's issuing chain. */
void vt_bank_sim_decide(struct vt_lsim_chain *c,
                        const struct vt_tx_asset_control *p);

/* The share of controls.c in the hooks of the part. */
void vt_bank_sim_predict_controls(struct vt_lsim_chain *c,
                                  const struct vt_lsim_outcome *o);
void vt_bank_sim_check_controls(struct vt_lsim_chain *c);
void vt_bank_sim_drain(struct vt_lsim_chain *c);

#endif
