/* SPDX-License-Identifier: Apache-2.0
 *
 * model.h - what the simulation knows of a chain's transfers. Private to this
 * folder. Ownership and threads are as in sim/ledger/part.h.
 */
#ifndef VT_MODULES_MOVES_SIM_MODEL_H
#define VT_MODULES_MOVES_SIM_MODEL_H

#include "modules/moves/schema.h"
#include "modules/moves/sim/exit.h"

#define VT_LSIM_MOVES_MAX 512u /* from one chain */

struct vt_lsim_move {
    struct vt_lsim_chain *to_chain;
    uint64_t number, height, until_ms, amount;
    struct vt_address sender, to;
    const struct vt_lsim_asset *asset; /* on the chain that it leaves */
    struct vt_address key;   /* that must rule the recipient; zero for any */
    struct vt_onward onward; /* all zero unless the parent is to send it on */
    struct vt_lsim_chain *source; /* of what the parent has sent on, or NULL */
    int is_open;
    int is_controlled; /* when it was sent */
};

/* What one chain knows of a user's keys. */
struct vt_lsim_keys {
    struct vt_address ruling; /* zero until a key has taken the account over */
    int has_accepted[VT_LSIM_ACTORS];
};

struct vt_lsim_moves {
    struct vt_lsim_keys keys[VT_LSIM_USERS];
    struct vt_lsim_move moves[VT_LSIM_MOVES_MAX];
    uint32_t count;
    /* Of a subchain: the latest time that a validator has attested to it about
     * its parent, and to the parent about it. */
    uint64_t parent_attested_ms, own_attested_ms;
    struct vt_lsim_exit exit;
    /* Of a subchain: whether the parent's asset with controls may come here,
     * and whether it ever might. */
    int is_approved, was_approved;
};

struct vt_lsim_moves *vt_lsim_moves_of(struct vt_lsim_chain *c);
/* steps.c: the part's `drain`, and relaying. The last returns as vt_lsim_send.
 */
void vt_lsim_moves_drain(struct vt_lsim_chain *c);
void vt_lsim_claim_sent(struct vt_lsim_chain *from, struct vt_lsim_chain *to);
uint32_t vt_lsim_relay_controls(struct vt_lsim_chain *from,
                                struct vt_lsim_chain *to,
                                const struct vt_hash *asset);

/* copies.c. Whether the controls of this chain let funds come from another one,
 * where `from` may have been frozen. The second makes that an invariant. */
int vt_lsim_may_arrive(struct vt_lsim_chain *c, const struct vt_hash *asset,
                       const struct vt_address *from,
                       const struct vt_address *to, int was_frozen);
void vt_lsim_check_arrival(struct vt_lsim_chain *c, const struct vt_hash *asset,
                           const struct vt_address *from,
                           const struct vt_address *to, int was_frozen);
void vt_lsim_predict_destination(struct vt_lsim_chain *c,
                                 const struct vt_lsim_outcome *o);
void vt_lsim_predict_sync(struct vt_lsim_chain *c,
                          const struct vt_tx_controls_sync *p);
/* The invariants of a send of an asset with controls. */
void vt_lsim_check_way(struct vt_lsim_chain *c, const struct vt_lsim_move *v,
                       int goes_home);

/* keys.c. A key of zeros stands for an account that has never replaced its own,
 * and passes every test. */
struct vt_address vt_lsim_key_of(struct vt_lsim_chain *c,
                                 const struct vt_address *account);
int vt_lsim_key_rules(struct vt_lsim_chain *c, const struct vt_address *account,
                      const struct vt_address *key);
int vt_lsim_key_has_ruled(struct vt_lsim_chain *c,
                          const struct vt_address *account,
                          const struct vt_address *key);
/* The user with this address or this 0x form, or UINT32_MAX. */
uint32_t vt_lsim_user_in_any_form(struct vt_lsim_chain *c,
                                  const struct vt_address *address);
/* Reports that the account got `what` unless the right key rules it. */
void vt_lsim_require_key(struct vt_lsim_chain *c, int is_right,
                         const struct vt_address *account, const char *what);

#endif
