/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - the interface between the ledger simulation and a module's folder
 * sim/. core/tools/sim/README.md explains how to write a part.
 *
 * A run has one thread, and arguments are borrowed. A function that "waits"
 * lets virtual time pass; whatever was read from a chain's store before is
 * invalid after it. Once a run has failed, nothing is sent and nothing waits,
 * so a part needs no error handling, but its loops need a bound.
 */
#ifndef VT_SIM_LEDGER_PART_H
#define VT_SIM_LEDGER_PART_H

#include "base/bytes.h"
#include "chain/chain.h"
#include "ledger/store.h"
#include "sim/switch_list.h"

#include <string.h>

/* The model predicts the balances of the four users. The first three govern
 * the parent, and Alice alone governs the subchains. The others run services,
 * such as a data node, and their earnings are not predicted. */
enum vt_lsim_actor {
    VT_ALICE,
    VT_BOB,
    VT_CAROL,
    VT_DAVE,
    VT_ERIN,
    VT_FRANK,
    VT_GRACE,
    VT_LSIM_ACTORS
};
#define VT_LSIM_USERS 4u
#define VT_LSIM_STEPS_MAX 200u
#define VT_LSIM_PLUGINS_MAX 2u /* of one part */
#define VT_LSIM_ASSETS_MAX 64u /* on one chain */

struct vt_lsim_chain;

struct vt_lsim_asset {
    struct vt_hash id;
    char name[12]; /* the same on every chain */
    struct vt_lsim_chain *chain;
    const struct vt_lsim_asset *origin; /* what was moved here, or NULL */
};

struct vt_lsim_chain {
    const char *name;
    struct vt_hash id;
    struct vt_lsim_chain *parent; /* NULL for the parent itself */
    struct vt_address actors[VT_LSIM_ACTORS];
    uint32_t governors, nodes;
    /* As of the newest block that the model has seen. */
    struct vt_ledger_store *store;
    const struct vt_rules *rules; /* but these are those of the genesis */
    uint64_t height, epoch, time_ms;
    struct vt_sim_range validators;
    char consensus[64];
    uint64_t fee_min;                 /* known from the second epoch on */
    const struct vt_rules *new_rules; /* valid only in `begin_epoch` */
    struct vt_lsim_asset assets[VT_LSIM_ASSETS_MAX];
    uint32_t asset_count;
    /* While a subchain's transaction is predicted: the parent's height that
     * every node had from the moment when a client sent it. Otherwise 0. */
    uint64_t known_parent_height;
    /* Parts set these four. */
    int pays_fee_min;   /* clients pay exactly that, with no margin */
    uint64_t burn_rate; /* as [economy] burn_rate */
    int is_closed;      /* its nodes have stopped for good */
    const char *fate;   /* for messages, such as "an archived subchain" */
};

/* A transaction of a final block, or one of its actions. */
struct vt_lsim_outcome {
    uint16_t kind; /* 0 if it failed */
    const struct vt_tx *tx;
    const void *payload;              /* decoded, unless it failed */
    const struct vt_receipt *receipt; /* NULL for an action */
    struct vt_view result;            /* of metered kinds */
    struct vt_address sponsor;        /* of an action; zero if it has none */
};

/* A payment that runs none of its recipient's code. */
struct vt_lsim_payment {
    struct vt_address from, to;
    struct vt_hash asset;
};

/* What docs/endings.md says about the recipient of such a payment. */
enum vt_lsim_payee {
    VT_PAYEE_UNKNOWN,
    VT_PAYEE_HAS_KEY,
    VT_PAYEE_ACCEPTS,
    VT_PAYEE_DECLINES
};

/* The type of a parameter for vt_lsim_any_address(). */
#define VT_LSIM_ANY_ADDRESS                                                    \
    "ledger|no-contract|no-scheme|unlisted|burn|escrow|till|solidity|erc20|"   \
    "precompile|alias|ethereum-key|rotated|revoked"

enum vt_lsim_scope { VT_ON_ANY_CHAIN, VT_ON_PARENT, VT_ON_SUBCHAIN };

/* A list of generators ends with one that has no name. */
struct vt_lsim_generator {
    const char *name;
    /* Up to seven NAME:TYPE, separated by spaces. A type is `user`, `amount`,
     * `asset`, `parent-asset`, or words separated by `|`. Repeat a word to make
     * it more likely. Assets are preferably those of the user `by`. */
    const char *parameters;
    void (*run)(struct vt_lsim_chain *c);
    enum vt_lsim_scope scope;
    uint32_t rarity; /* it is passed over this many times for each use */
};

/* Every member is optional, and each hook is called for each chain. */
struct vt_lsim_part {
    size_t data_size; /* for vt_lsim_data() */
    const char *ini;  /* sections of every chain's genesis file */
    /* VMs of its own, for `ini` to name. */
    const struct vt_plugin *plugins[VT_LSIM_PLUGINS_MAX];
    void (*start)(struct vt_lsim_chain *c);
    /* Updates the model for every transaction, of whatever module. The store
     * may be some blocks ahead of it. Must not wait. */
    void (*predict)(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o);
    /* Sees each amount that a `predict` hook books. Must not wait. */
    void (*on_booking)(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o,
                       const struct vt_address *from,
                       const struct vt_address *to,
                       const struct vt_hash *asset);
    /* Sees each freeze and each removal from an allowlist, also one that
     * another chain has decided. Must not wait. */
    void (*on_stop)(struct vt_lsim_chain *c, const struct vt_address *account,
                    const struct vt_hash *asset);
    /* Before the transactions of a later epoch's first block. Must not wait. */
    void (*begin_epoch)(struct vt_lsim_chain *c);
    /* After each step: reports holds and debts, and checks invariants. Must not
     * wait. */
    void (*check)(struct vt_lsim_chain *c);
    /* These two answer from the model for the part's own addresses. The second
     * says whether a rule or code can pay out this balance. Must not wait. */
    enum vt_lsim_payee (*judge_payee)(struct vt_lsim_chain *c,
                                      const struct vt_lsim_payment *payment);
    bool (*has_exit)(struct vt_lsim_chain *c, const struct vt_address *address,
                     const struct vt_hash *asset, uint64_t balance);
    /* Sets up an address of this kind of VT_LSIM_ANY_ADDRESS, or returns false.
     * `end_step` undoes what the other steps do not expect. */
    bool (*make_address)(struct vt_lsim_chain *c, const char *kind,
                         struct vt_address *out);
    void (*end_step)(struct vt_lsim_chain *c);
    /* Gets back what it can. It is called again while anything is left. */
    void (*drain)(struct vt_lsim_chain *c);
    /* May replace the kind and the payload of a step's own transaction. */
    void (*wrap)(struct vt_lsim_chain *c, struct vt_tx *tx,
                 struct vt_buf *payload);
};

struct vt_lsim_kind {
    uint16_t number;
    const char *name, *module;
    const struct vt_lsim_generator *generators;
};

/* Generated from the schemas. NULL ends the first. */
extern const struct vt_lsim_part *const vt_lsim_parts[];
extern const struct vt_lsim_kind vt_lsim_kinds[];

/* The part's own memory for this chain, zeroed at the start. */
void *vt_lsim_data(struct vt_lsim_chain *c, const struct vt_lsim_part *part);
/* The parent is 0. Returns NULL after the last chain that exists yet. */
struct vt_lsim_chain *vt_lsim_chain_at(struct vt_lsim_chain *c, uint32_t index);
/* Formats into a buffer that lasts for seven more calls. */
const char *vt_lsim_text(struct vt_lsim_chain *c, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Ends the run. The text before the first colon names the class of the fault,
 * which shrinking preserves. */
void vt_lsim_violation(struct vt_lsim_chain *c, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* ---- the arguments of the current step ----------------------------------- */

const char *vt_lsim_word(struct vt_lsim_chain *c, const char *name);
int vt_lsim_is(struct vt_lsim_chain *c, const char *name, const char *word);
uint32_t vt_lsim_number(struct vt_lsim_chain *c, const char *name);
struct vt_amount vt_lsim_amount(struct vt_lsim_chain *c, const char *name);
enum vt_lsim_actor vt_lsim_user(struct vt_lsim_chain *c, const char *name);
struct vt_address vt_lsim_address(struct vt_lsim_chain *c, const char *name);
/* Waits while the parts set up an address of the named kind for this chain. */
struct vt_address vt_lsim_any_address(struct vt_lsim_chain *c,
                                      const char *name);
/* Returns an id that no asset has if this chain has none of that name. */
struct vt_hash vt_lsim_asset(struct vt_lsim_chain *c, const char *name);

/* ---- sending ------------------------------------------------------------- */

/* The outcome is not known yet, or the transaction could not be sent. */
#define VT_LSIM_NO_OUTCOME UINT32_MAX

/* Waits, and returns the code of the receipt or of the refusal. `payload`
 * points to the record of that kind. */
uint32_t vt_lsim_send(struct vt_lsim_chain *c, enum vt_lsim_actor sender,
                      uint16_t kind, const void *payload);
/* The same for the transaction that a step is about. The step's twist may
 * damage it, change its sender, or return before it has an outcome. */
uint32_t vt_lsim_offer(struct vt_lsim_chain *c, enum vt_lsim_actor sender,
                       uint16_t kind, const void *payload);
/* As vt_lsim_send, but with the key of `signer`. All other functions sign with
 * the account's current key. */
uint32_t vt_lsim_send_by(struct vt_lsim_chain *c, enum vt_lsim_actor sender,
                         enum vt_lsim_actor signer, uint16_t kind,
                         const void *payload);
/* For an envelope that the part has signed. Only `no-wait` twists it. */
uint32_t vt_lsim_submit(struct vt_lsim_chain *c, struct vt_view raw,
                        int is_offer);
/* Does not wait for the outcome. vt_lsim_settle() waits for all of them. */
void vt_lsim_post(struct vt_lsim_chain *c, enum vt_lsim_actor sender,
                  uint16_t kind, const void *payload);
void vt_lsim_settle(struct vt_lsim_chain *c);
/* A majority of the governors sends it. The second offers the last vote. */
uint32_t vt_lsim_decide(struct vt_lsim_chain *c, uint16_t kind,
                        const void *payload);
uint32_t vt_lsim_propose(struct vt_lsim_chain *c, uint16_t kind,
                         const void *payload);
/* Returns 0 if the run has failed. */
int vt_lsim_wait(struct vt_lsim_chain *c, uint64_t ms);
uint64_t vt_lsim_now_ms(const struct vt_lsim_chain *c);

/* ---- the model ----------------------------------------------------------- */

/* The model predicts an account's funds: its balance plus its holds. It ignores
 * addresses that were not added. */
void vt_lsim_add_account(struct vt_lsim_chain *c,
                         const struct vt_address *address, const char *name);
/* Returns NULL for an address that was not added. */
const char *vt_lsim_account_name(struct vt_lsim_chain *c,
                                 const struct vt_address *address);
/* Returns NULL after the last account that was added. */
const struct vt_address *vt_lsim_account_at(struct vt_lsim_chain *c,
                                            uint32_t index);
/* Adding an asset again changes nothing. */
void vt_lsim_add_asset(struct vt_lsim_chain *c, const struct vt_hash *id,
                       const char *name, const struct vt_lsim_asset *origin);
const struct vt_lsim_asset *vt_lsim_find_asset(struct vt_lsim_chain *c,
                                               const struct vt_hash *id);
const char *vt_lsim_asset_name(struct vt_lsim_chain *c,
                               const struct vt_hash *id);
/* The balance and the holds together. */
uint64_t vt_lsim_funds(struct vt_lsim_chain *c, const struct vt_address *owner,
                       const struct vt_hash *asset);
/* The funds less the holds of the last check. */
uint64_t vt_lsim_balance(struct vt_lsim_chain *c,
                         const struct vt_address *owner,
                         const struct vt_hash *asset);
/* NULL stands for funds that are issued, destroyed or not modelled. */
void vt_lsim_book(struct vt_lsim_chain *c, const struct vt_address *from,
                  const struct vt_address *to, const struct vt_hash *asset,
                  uint64_t amount);
/* The same with the burn of a transfer. Returns what arrives. */
uint64_t vt_lsim_pay(struct vt_lsim_chain *c, const struct vt_address *from,
                     const struct vt_address *to, const struct vt_hash *asset,
                     uint64_t amount);
/* For a cost of which the model knows only a bound: the next check accepts
 * that the owner has up to this much less. */
void vt_lsim_may_spend(struct vt_lsim_chain *c, const struct vt_address *owner,
                       const struct vt_hash *asset, uint64_t amount);
/* Waits for all transactions and checks, so that vt_lsim_balance() is exact. */
void vt_lsim_refresh(struct vt_lsim_chain *c);
/* Passes an action to the `predict` hooks of all parts. */
void vt_lsim_predict_action(struct vt_lsim_chain *c, const struct vt_tx *tx,
                            struct vt_address sponsor);
/* Records a vote, which replaces the sender's earlier one on the subject.
 * Returns 1, and forgets the subject, once `needed` senders agree. */
int vt_lsim_tally(struct vt_lsim_chain *c, const struct vt_tx *tx,
                  const char *subject, uint32_t needed);
/* The same for a majority of the governors. A late vote for the subject's last
 * decision returns 0. */
int vt_lsim_tally_governors(struct vt_lsim_chain *c, const struct vt_tx *tx,
                            const char *subject);
/* Forgets the sender's vote for this payload. */
void vt_lsim_untally(struct vt_lsim_chain *c, const struct vt_tx *tx);
/* Counts transactions that the ledger has run by itself. */
void vt_lsim_count_timers(struct vt_lsim_chain *c, uint16_t kind,
                          uint64_t count);

struct vt_lsim_claim {
    struct vt_address owner;
    struct vt_hash asset;
    uint64_t amount;
    const char *kind, *place; /* such as "an order" and "order 3" */
};

/* For `check`. A hold is read from the state and is a part of its owner's
 * funds. A debt is owed to the owner, but is not among its funds. Either is a
 * violation if it is left after the drain, except for a hold without `kind`,
 * which a rule releases later than a run lasts. */
void vt_lsim_hold(struct vt_lsim_chain *c, struct vt_lsim_claim claim);
void vt_lsim_debt(struct vt_lsim_chain *c, struct vt_lsim_claim claim);
/* The ledger's list of an account's holds must have exactly those that were
 * passed to vt_lsim_hold(), and the debts that are also passed here. */
void vt_lsim_expect_listed(struct vt_lsim_chain *c,
                           const struct vt_address *owner,
                           const struct vt_hash *asset, uint64_t amount);

/* ---- addresses ----------------------------------------------------------- */

enum vt_lsim_payee vt_lsim_judge_payee(struct vt_lsim_chain *c,
                                       struct vt_lsim_payment payment);
/* Whether the simulation holds a key that can sign for it on this chain. */
bool vt_lsim_has_key(struct vt_lsim_chain *c, const struct vt_address *address);
/* For `predict`. `role` is a text such as "a guardian". The second finds funds
 * that are stranded although the rest of that balance has an exit. */
void vt_lsim_check_role(struct vt_lsim_chain *c,
                        const struct vt_address *address, const char *role);
void vt_lsim_check_payment(struct vt_lsim_chain *c,
                           struct vt_lsim_payment payment);

/* ---- nodes --------------------------------------------------------------- */

struct vt_registry *vt_lsim_registry(struct vt_lsim_chain *c);
/* Returns NULL while that node is down. */
struct vt_chain *vt_lsim_node(struct vt_lsim_chain *c, uint32_t index);
/* Appends validators in the encoding of a switch. */
void vt_lsim_put_validators(struct vt_lsim_chain *c, struct vt_sim_range range,
                            struct vt_buf *out);
/* Waits for the calm, and until every node of this subchain has all blocks of
 * the parent. Returns 0 if it is closed, or a node has lost its parent. */
int vt_lsim_await_parent(struct vt_lsim_chain *c);
/* Waits until the faults of this run are over. */
void vt_lsim_await_calm(struct vt_lsim_chain *c);
/* Whether the faults of this run are within those that the plugin tolerates. */
int vt_lsim_can_run(struct vt_lsim_chain *c, const char *consensus);
/* Whether the chain still makes blocks if its first node is destroyed. */
int vt_lsim_can_spare_first_node(struct vt_lsim_chain *c);
int vt_lsim_has_first_node(struct vt_lsim_chain *c);
/* Waits until the parent knows a subchain's current epoch. Returns 0 if the
 * subchain is closed, or after a violation. */
int vt_lsim_await_succession(struct vt_lsim_chain *c);
/* Both wait, destroy the first node, and return 1 on success. The second then
 * recovers a chain with one governor on the other nodes. */
int vt_lsim_destroy_first_node(struct vt_lsim_chain *c);
int vt_lsim_recover(struct vt_lsim_chain *c);
/* Waits for a node that has all blocks of a subchain, and then stops all nodes
 * for good. Returns the chain of that node, whose data is left, or NULL if
 * there is none and nothing was stopped. */
struct vt_chain *vt_lsim_stop_all_nodes(struct vt_lsim_chain *c);

#endif
