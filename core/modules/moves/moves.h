/* SPDX-License-Identifier: Apache-2.0
 *
 * moves.h - cross-chain transfers. Arguments are borrowed. A function that
 * takes a struct vt_exec follows ledger/module.h. The others are pure, and
 * their thread is any.
 */
#ifndef VT_MODULES_MOVES_MOVES_H
#define VT_MODULES_MOVES_MOVES_H

#include "ledger/address.h"
#include "modules/moves/schema.h"

#define VT_RULES_KEYED_MOVES 3u
/* From this version on, every chain learns of a new key or a restriction. */
#define VT_RULES_DECISIONS 4u
/* Validators complete and refund transfers. */
#define VT_RULES_RELAYS 4u
/* The postings of a transfer name the other party and chain. */
#define VT_RULES_MOVE_REFERENCES 4u
/* A parent sends a transfer on to another subchain. */
#define VT_RULES_ONWARD_MOVES 4u

/* Bits of vt_moved.flags. */
#define VT_MOVED_RETURNED 1u
#define VT_MOVED_HOME 2u
#define VT_MOVED_CONTROLLED 4u
#define VT_MOVED_KEYED 8u
/* A minted asset is named so, with the start of its chain's id. */
#define VT_MOVED_NAME "from chain "

static inline int vt_move_is_send(const struct vt_tx_move *p)
{
    return p->act == VT_MOVE_SEND || p->act == VT_MOVE_SEND_ANY_KEY;
}

/* The id on this chain of an asset that another chain issues. */
void vt_moved_asset(const struct vt_hash *chain, const struct vt_hash *asset,
                    struct vt_hash *out);
/* Leaves `out` as it is if the state does not know the chain's name. */
void vt_moved_chain_name(const struct vt_rules *rules,
                         const struct vt_state *state,
                         const struct vt_hash *chain,
                         char out[VT_CHAIN_NAME_MAX + 1]);
/* The keyless account that holds what is locked for a chain. */
void vt_moved_escrow(const struct vt_hash *chain, struct vt_address *out);
/* Returns 1 if an incoming transfer was completed; *asset, unless NULL, is then
 * its id here. */
int vt_moved_arrived(const struct vt_state *state, const struct vt_hash *chain,
                     uint64_t number, struct vt_hash *asset);
/* The highest state of that chain against which this one takes proofs. It is
 * all zero if there is none. */
struct vt_vouched vt_vouched_highest(const struct vt_state *state,
                                     const struct vt_hash *chain);
/* Reads the transfer to the chain `own` that a claim proves under a root; *out
 * borrows from the proof. Returns VT_OK or VT_E_CORRUPT. */
vt_status vt_moved_claimed(const struct vt_hash *root,
                           const struct vt_hash *own,
                           const struct vt_tx_move *claim,
                           struct vt_moved *out);
/* The key of the entry that the claim of a transfer to `chain` must prove. */
void vt_moved_claim_key(const struct vt_state *state,
                        const struct vt_hash *chain, uint64_t number,
                        struct vt_hash *out);
/* Call it whenever a key takes over an account. From VT_RULES_GRANTS_END it
 * ends what the previous key granted, unless that is the same key. */
void vt_moves_note_key(struct vt_exec *x, const struct vt_address *account,
                       const struct vt_address *key);
/* Whether the key rules the account on this chain, or has once taken it over.
 */
int vt_key_has_ruled(struct vt_exec *x, const struct vt_address *account,
                     const struct vt_address *key);
/* These append the `key_proof` of an exit and the `key_proofs` of a
 * controls_sync. They return the errors of vt_state_prove. */
vt_status vt_ruling_key_prove(const struct vt_state *state,
                              const struct vt_address *account,
                              struct vt_buf *out);
vt_status vt_officer_keys_prove(const struct vt_state *state,
                                const struct vt_hash *asset,
                                struct vt_buf *out);
/* Returns 1, with a chain's id, if the transaction asks the validators to
 * attest the state after its block on that chain. */
int vt_tx_asks_vouch(const struct vt_tx *tx, struct vt_hash *out);
/* Returns the number of chains to which a claim or a refund may have sent its
 * amount on or back. `state` includes the transaction. */
size_t vt_tx_passes_on(const struct vt_state *state, const struct vt_tx *tx,
                       struct vt_hash out[static 2]);
/* A `check` of the schema. */
int vt_onward_is_good(struct vt_view bytes);
/* Returns 1 if a transaction of the block asks that for the other chain. */
int vt_block_asks_vouch(const struct vt_block *block,
                        const struct vt_hash *other);
/* Whether the account is a validator of a subchain that is not archived. */
int vt_is_attester(struct vt_exec *x, const struct vt_hash *chain,
                   const struct vt_address *account);

/* The validators whose word counts between this chain and another. */
struct vt_attester_set {
    uint32_t count;
    uint8_t quorum;
    struct vt_address members[VT_SWITCH_MEMBERS_MAX];
    uint64_t weights[VT_SWITCH_MEMBERS_MAX];
};
/* Returns VT_TX_DONE, or why this chain takes no word of that one. */
uint32_t vt_attester_set_find(struct vt_exec *x, const struct vt_hash *chain,
                              struct vt_attester_set *out);
/* Whether the members whose bytes in `agrees` are not 0 form a quorum. */
int vt_attester_set_agrees(const struct vt_attester_set *set,
                           const uint8_t *agrees);

/* Whether that chain could get a copy of the asset from this one. */
int vt_copy_may_follow(struct vt_exec *x, const struct vt_hash *asset,
                       const struct vt_hash *chain);
/* Registers or updates a copy with the controls that validators have relayed.
 */
void vt_copy_follow(struct vt_exec *x, const struct vt_asset_origin *origin,
                    struct vt_view symbol, uint8_t decimals,
                    struct vt_asset_controls controls);

/* A `history` of the schema: a claim concerns the recipient and the asset,
 * whoever brings the proof. */
void vt_concerns_arrival(const struct vt_concerns *d,
                         const struct vt_tx_move *p);
/* A JSON format: `symbol` and whole units, or `units` without the state. */
void vt_describe_moved_amount(const struct vt_describe *d, const char *key,
                              struct vt_amount amount, struct vt_hash id);

struct vt_chain_config;
struct vt_subchain;

/* Returns 0 if older rules have left no record of its first validators. */
int vt_registration_is_checkable(const struct vt_state *parent,
                                 const struct vt_subchain *s);
/* Returns 0 if a subchain was registered with other validators, weights or
 * another quorum than its genesis file and its consensus plugin have. */
int vt_registration_is_genuine(const struct vt_state *parent,
                               const struct vt_subchain *s,
                               const struct vt_chain_config *genesis,
                               uint8_t quorum);

/* Tests the recipient of a transfer that arrives, as vt_exec_check_payment. */
static inline uint32_t vt_moved_check_recipient(struct vt_exec *x,
                                                const struct vt_moved *moved)
{
    return vt_exec_check_payment(
        x, &moved->sender, &moved->to,
        (moved->flags & VT_MOVED_HOME) != 0 ? &moved->asset : NULL);
}

#endif
