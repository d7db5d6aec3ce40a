/* SPDX-License-Identifier: Apache-2.0
 *
 * main_chains.h - where the main chains of a node leave their newest state for
 * its subchains. A subchain looks there when it has work, so a main chain's
 * decisions wake no idle one.
 *
 * Arguments are borrowed. Thread: any.
 */
#ifndef VT_CHAIN_MAIN_CHAINS_H
#define VT_CHAIN_MAIN_CHAINS_H

#include "chain/chain.h"
#include "modules/decisions/decisions.h"

/* One main chain's place. It lasts as long as the whole set. */
struct vt_main_chain;

struct vt_main_chain_tip {
    struct vt_decision_party party;
    struct vt_state *state; /* the same, as a reference */
    uint64_t last_decision;
    uint64_t vote_room; /* the bytes that a vote's payload may have there */
};

/* Returns NULL without memory. Free it after all chains; NULL is fine. */
VT_MUST_USE struct vt_main_chains *vt_main_chains_new(void);
void vt_main_chains_free(struct vt_main_chains *all);

/* Gives the place of this main chain or of this subchain's parent, or NULL if
 * `args` has no set. A main chain counts as starting from then on. Returns
 * VT_OK or VT_E_NOMEM. */
vt_status vt_main_chain_join(const struct vt_chain_args *args,
                             struct vt_main_chain **out);

/* ---- for the main chain -------------------------------------------------- */

/* Takes a reference to the state. Its subchains take the chain for starting
 * until that time on the monotonic clock. */
void vt_main_chain_show(struct vt_main_chain *place,
                        const struct vt_main_chain_tip *tip,
                        uint64_t starting_until_ns);
/* Tells whether the node would hear of a new block now. If not, its knowledge
 * dates from the moment when that ended, or from the tip if that is later. Both
 * times are Unix milliseconds. Only the main chain's thread may call it. */
void vt_main_chain_note_contact(struct vt_main_chain *place, bool is_in_touch,
                                int64_t now_ms, int64_t tip_ms);
/* Waits until nobody reads a state of that chain any more. NULL is fine. */
void vt_main_chain_withdraw(struct vt_main_chain *place);

/* ---- for its subchains --------------------------------------------------- */

/* These four take no lock, and return 0 if the node has no such chain. */
uint64_t vt_main_chain_last_decision(const struct vt_main_chain *place);
uint32_t vt_main_chain_genesis_rules(const struct vt_main_chain *place);
/* While it starts, the node may lack decisions that its peers have. */
uint64_t vt_main_chain_starting_until(const struct vt_main_chain *place);
/* The Unix time in milliseconds up to which the node knows the chain. It is
 * INT64_MAX while the node is in touch, even if the chain is idle. */
int64_t vt_main_chain_known_until(const struct vt_main_chain *place);
/* Returns 0 if the chain does not run. Otherwise, give the tip back soon. */
int vt_main_chain_borrow(struct vt_main_chain *place,
                         struct vt_main_chain_tip *out);
void vt_main_chain_give_back(struct vt_main_chain *place,
                             struct vt_main_chain_tip *tip);

#endif
