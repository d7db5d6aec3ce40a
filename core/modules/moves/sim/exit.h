/* SPDX-License-Identifier: Apache-2.0
 *
 * exit.h - the exits of subchains in the ledger simulation. Private to this
 * folder. Ownership and threads are as in sim/ledger/part.h.
 */
#ifndef VT_MODULES_MOVES_SIM_EXIT_H
#define VT_MODULES_MOVES_SIM_EXIT_H

#include "sim/ledger/part.h"

#define VT_LSIM_EXIT_INI                                                       \
    "[exits]\nwind_down = 10s\nchallenge = 60s\nclaim_period = 20s\n"          \
    "attest_every = 5s\n"
#define VT_LSIM_CLAIM_PERIOD_MS 20000u
#define VT_LSIM_DUES_MAX 256u
#define VT_LSIM_PROOF_MAX 2048u

enum vt_lsim_due_kind { VT_DUE_ENTRY, VT_DUE_DEPOSIT, VT_DUE_WITHDRAWAL };

/* What the parent owes for a closed subchain. */
struct vt_lsim_due {
    enum vt_lsim_due_kind kind;
    struct vt_hash entry;
    uint64_t number, amount;
    struct vt_address owner;
    struct vt_address sender; /* of a transfer */
    int was_frozen;           /* The exit root has its owner as frozen. */
    /* As in the exit root: the key of an entry's owner or a withdrawal's
     * sender, and the one that a withdrawal names for its recipient. */
    struct vt_address key, recipient_key;
    const struct vt_lsim_asset *asset; /* on the chain that issues it */
    int is_paid;
    const struct vt_address *awardee; /* whom a step makes the governors name */
    int needs_release;                /* The claims for its asset have ended. */
    size_t proof_len, holder_proof_len, key_proof_len;
    uint8_t proof[VT_LSIM_PROOF_MAX], holder_proof[VT_LSIM_PROOF_MAX];
    uint8_t key_proof[VT_LSIM_PROOF_MAX];
};

struct vt_lsim_exit {
    int has_root;
    uint64_t height;
    uint64_t release_ms; /* The claim period cannot end before this. */
    struct vt_lsim_due dues[VT_LSIM_DUES_MAX];
    uint32_t count;
};

/* Of a subchain. */
struct vt_lsim_exit *vt_lsim_exit_of(struct vt_lsim_chain *c);
/* Returns 1 if the transaction belongs to an exit. */
int vt_lsim_exit_predict(struct vt_lsim_chain *parent,
                         const struct vt_lsim_outcome *o);
/* The first takes a closed subchain, and the second the parent. */
void vt_lsim_exit_check(struct vt_lsim_chain *c);
void vt_lsim_exit_drain(struct vt_lsim_chain *parent);
/* The steps `claim-exit`, `release-exit` and `award-exit`. */
void vt_lsim_claim_some(struct vt_lsim_chain *parent);
void vt_lsim_release_some(struct vt_lsim_chain *parent);
void vt_lsim_award_to_any_address(struct vt_lsim_chain *parent);

#endif
