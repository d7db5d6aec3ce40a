/* SPDX-License-Identifier: Apache-2.0
 *
 * decisions.h - what a node reads to relay decisions between its chains.
 * README.md has the design.
 *
 * Arguments are borrowed. These functions only read, and their thread is any.
 */
#ifndef VT_MODULES_DECISIONS_DECISIONS_H
#define VT_MODULES_DECISIONS_DECISIONS_H

#include "ledger/ledger.h"
#include "modules/decisions/schema.h"
#include "modules/moves/moves.h"

/* The audiences of `queued_decision` that are no chain's id. */
extern const struct vt_hash vt_all_subchains, vt_new_subchains;

/* One chain of a pair that shares decisions. */
struct vt_decision_party {
    const struct vt_state *state;
    struct vt_hash id;
    uint32_t rules, genesis_rules;
    int is_subchain;
};

/* Returns the number of the first decision of `home` that `follower` lacks, or
 * 0, or 1 after a failed read. Unless `vote` is NULL, it then gets the payload
 * of a `relay` with as many as its limit allows; an error is left in
 * vote->failed. */
uint64_t vt_decisions_pending(const struct vt_decision_party *home,
                              const struct vt_decision_party *follower,
                              struct vt_buf *vote);

/* Whether vt_decisions_admit() could refuse this transaction. It reads nothing.
 */
int vt_decisions_concern(const struct vt_tx *tx, uint32_t main_genesis_rules);
/* Returns VT_TX_DONE, or why a subchain's node keeps the transaction out of its
 * mempool. It needs both states, so it cannot be a rule of the ledger. */
uint32_t vt_decisions_admit(const struct vt_decision_party *parent,
                            const struct vt_decision_party *subchain,
                            const struct vt_tx *tx);

#endif
