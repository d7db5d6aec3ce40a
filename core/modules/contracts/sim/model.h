/* SPDX-License-Identifier: Apache-2.0
 *
 * model.h - what the steps of the contracts' simulation share with its model.
 * The rules of sim/ledger/part.h apply.
 */
#ifndef VT_MODULES_CONTRACTS_SIM_MODEL_H
#define VT_MODULES_CONTRACTS_SIM_MODEL_H

#include "modules/contracts/sim/relay.h"

#define TILLS_MAX 8u

struct vt_till {
    struct vt_address address;
    enum vt_lsim_actor owner;
    int is_paused, is_frozen, is_immutable, is_retired;
    uint64_t deposits[VT_LSIM_USERS][VT_LSIM_ASSETS_MAX];
    uint64_t undelivered[VT_LSIM_ASSETS_MAX];
    uint32_t whole_awards[VT_LSIM_ASSETS_MAX];
    uint64_t last_timer;
};

struct vt_tills {
    struct vt_till tills[TILLS_MAX];
    uint32_t count;
    struct vt_relay relay;
    struct vt_address book; /* the newest one */
    /* Those that their owner Grace has paid, and could retire. */
    struct vt_address paid_books[VT_LSIM_STEPS_MAX];
    uint32_t paid_book_count;
    int has_probe_migrated;
};

struct vt_tills *vt_tills_of(struct vt_lsim_chain *c);
/* Returns NULL if no till has this address. */
struct vt_till *vt_till_find(struct vt_lsim_chain *c,
                             const struct vt_address *address);
/* Returns NULL if the owner has none. */
struct vt_till *vt_till_newest(struct vt_lsim_chain *c,
                               enum vt_lsim_actor owner);

/* The model, the check and the drain of payments that nobody can spend. */
void vt_till_predict_award(struct vt_lsim_chain *c, const struct vt_tx *tx,
                           const struct vt_tx_contract_award *p);
void vt_till_predict_clawback(struct vt_lsim_chain *c,
                              const struct vt_tx_asset_clawback *p);
void vt_till_check_undelivered(struct vt_lsim_chain *c,
                               const struct vt_till *till);
void vt_till_award_all(struct vt_lsim_chain *c, const struct vt_till *till);

/* The hooks of vt_contracts_sim. */
void vt_tills_predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o);
void vt_tills_check(struct vt_lsim_chain *c);
enum vt_lsim_payee vt_tills_judge_payee(struct vt_lsim_chain *c,
                                        const struct vt_lsim_payment *payment);
bool vt_tills_has_exit(struct vt_lsim_chain *c,
                       const struct vt_address *address,
                       const struct vt_hash *id, uint64_t balance);

#endif
