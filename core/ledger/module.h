/* SPDX-License-Identifier: Apache-2.0
 *
 * module.h - the interface between the ledger kernel and its modules.
 *
 * The generator fills these tables from the schemas. A hook borrows its
 * arguments for the call, may run on any thread, and must be deterministic: it
 * sees only its context. It returns VT_TX_DONE or an error code of a schema,
 * and reports a local failure with vt_store_fail. docs/modules.md shows how to
 * write a module.
 */
#ifndef VT_LEDGER_MODULE_H
#define VT_LEDGER_MODULE_H

#include "ledger/address.h"
#include "ledger/concern.h"
#include "ledger/ending.h"
#include "ledger/hold.h"
#include "ledger/rules.h"
#include "ledger/rules_change.h"

#define VT_LEDGER_MODULES_MAX 32u

/* The context of one block, or of one admission to the mempool. */
struct vt_exec {
    const struct vt_rules *rules;
    struct vt_exec_block block; /* an admission estimates the next one */
    int is_admission;
    /* For end_block hooks: whether a transaction or a timer has run. */
    int has_activity;
    struct vt_ledger_store *store;
    struct vt_amount fees;        /* collected in this block so far */
    struct vt_amount listed_fees; /* the part of them that [fees] asked for */
    /* What modules have taken from the fees and the emission of the proposer.
     */
    struct vt_amount withheld;
    /* Of the current transaction's charge: its listed fees, and what it spent.
     */
    struct vt_amount listed, spent;
    struct vt_address payer; /* of the current transaction's fee */
    /* Of the transaction or action whose hook is running; otherwise zero. */
    struct vt_address sender;
    /* Set by a `screen` hook: gas that its `on_signed` will give the sender. */
    struct vt_amount arriving;
    /* A failed transaction is rolled back to here, just after its fee. */
    size_t savepoint;
    /* Set by a function that cannot return a code. The hook that called it then
     * fails with this code. */
    uint32_t refusal;
    /* The hooks fill in what the current transaction burned and its gas. */
    struct vt_receipt receipt;
    struct vt_buf result;   /* stored with the receipt, which has its hash */
    struct vt_trace *trace; /* NULL unless somebody watches */
    /* NULL, or the module for lack of which the store failed (missing.h). */
    const struct vt_missing_module *missing;
    /* Each module's own data for this block, at VT_MODULE_INDEX_NAME. */
    void *scratch[VT_LEDGER_MODULES_MAX];
};

typedef uint32_t vt_envelope_hook(struct vt_exec *x, const struct vt_tx *tx);
typedef uint32_t vt_payload_hook(struct vt_exec *x, const struct vt_tx *tx,
                                 const void *payload);

/* An amount that the fee must cover beyond the minimum. It comes back if the
 * transaction fails. */
typedef struct vt_amount vt_charge_hook(const struct vt_rules *rules,
                                        const struct vt_tx *tx);

/* One kind of transaction. Only `execute` is required. */
struct vt_tx_type {
    const struct vt_record_type *record;
    uint32_t since;             /* the rule version that introduced it */
    uint32_t flags;             /* enum vt_kind_flag */
    enum vt_ledger_kind ledger; /* whose retention it follows */
    const char *summary;        /* NULL, or its proposal's text with {FIELD}s */
    vt_charge_hook *charge;
    /* VT_TX_DONE waives the minimum fee. */
    vt_payload_hook *waive_fee;
    /* May set x->payer to an account that has agreed to pay the fee. It writes
     * nothing, and its errors are void. */
    vt_payload_hook *choose_payer;
    /* Runs after the refund, when x->receipt.fee is known, also if the
     * transaction failed. Its writes stay, and its result is ignored. */
    vt_payload_hook *settle;
    /* Returns the permissions that its sender needs, in place of a code; see
     * modules/permissions/permissions.h. It writes nothing. */
    vt_payload_hook *needs;
    /* A void code leaves the transaction for a later block. */
    vt_envelope_hook *fits;
    /* Runs before `admit` and `execute`, even if the payload is malformed. */
    vt_envelope_hook *permit;
    /* Keeps a transaction that would fail out of the mempool, so that its
     * sender pays nothing. Blocks do not run it, so it is not a consensus rule.
     */
    vt_payload_hook *admit;
    /* For a metered kind it may run in a context of its own, so its result must
     * not depend on the block's fees or on earlier transactions' scratch data.
     */
    vt_payload_hook *execute;
    /* Generated from the fields. */
    void (*describe)(const struct vt_describe *d, const void *payload);
    void (*concerns)(const struct vt_concerns *d, const void *payload);
};

/* Reads the module's parameters. Returns VT_E_INVALID with the reason. */
typedef vt_status vt_configure_hook(const struct vt_chain_config *config,
                                    struct vt_rules *rules, struct vt_err *err);
/* Reads ahead what the transactions will need, on any thread. With `verdicts`,
 * it skips those whose signature is not VT_GOOD. No result depends on it. */
typedef void vt_prefetch_hook(const struct vt_state *state,
                              const struct vt_tx *const *txs,
                              const uint8_t *verdicts, size_t count);
/* Runs after transactions and timers, and before the modules that it uses. */
typedef void vt_end_block_hook(struct vt_exec *x);
/* Frees the module's scratch data. */
typedef void vt_release_hook(void *scratch);
/* Adds the scratch data of a transaction that ran in a context of its own
 * (speculate.h) to the block's. A module with scratch data needs this hook. */
typedef void vt_merge_hook(struct vt_exec *x, const void *scratch);
/* Returns 1, with the asset, if the entry holds one that is not native. Without
 * `record`, it is some entry of the asset ledger. */
typedef int vt_held_asset_hook(const struct vt_record_type *record,
                               struct vt_view entry, struct vt_hash *out);
/* Returns the contracts whose use an action pays for, as a list of addresses.
 */
typedef struct vt_view vt_paid_contracts_hook(struct vt_exec *x,
                                              const struct vt_tx *action);
/* Returns NULL, or a static description of the violated invariant. */
typedef const char *vt_invariants_hook(const struct vt_rules *rules,
                                       const struct vt_state *state);

struct vt_asset;
struct vt_asset_label;
/* Completes the label of an asset that is not native; see modules/bank/label.h.
 * It runs outside of blocks, and `state` may be NULL. */
typedef void vt_label_asset_hook(const struct vt_rules *rules,
                                 const struct vt_state *state,
                                 const struct vt_hash *id,
                                 const struct vt_asset *asset,
                                 struct vt_asset_label *out);

/* The owner archives this subchain. Returns VT_TX_DONE with *is_deferred set if
 * the module has funds to settle first; it then archives the subchain itself.
 */
typedef uint32_t vt_defer_archive_hook(struct vt_exec *x,
                                       const struct vt_hash *chain,
                                       int *is_deferred);

/* Whether a subchain has this node among its validators, and would have no
 * quorum without it and those that are absent already. */
typedef bool vt_node_test(struct vt_exec *x, struct vt_view node);
typedef bool vt_needs_node_hook(struct vt_exec *x, struct vt_view node,
                                vt_node_test *is_absent);

/* Ends holds of an account in an asset with controls, and refunds them. With
 * `needed`, it stops once the balance has that amount. With NULL, the account
 * may no longer send or receive the asset, and all that would do so must end.
 * It cannot fail, so the module has to limit the number of such holds. */
typedef void vt_end_holds_hook(struct vt_exec *x,
                               const struct vt_address *owner,
                               const struct vt_hash *asset,
                               const struct vt_amount *needed);

/* Runs only if the envelope names its sender or the account is rotated, and
 * once x->payer is known. It writes nothing, and its errors are void. */
typedef uint32_t vt_authorize_hook(struct vt_exec *x, const struct vt_tx *tx);
/* If the envelope names its sender, it gets the postings of the fee, of the
 * effect and of the refund in turn. Only the second call may fail, which undoes
 * the effect. */
typedef uint32_t vt_spend_hook(struct vt_exec *x, const struct vt_tx *tx,
                               struct vt_view postings);

/* Runs before the fee is checked. The payload is NULL if it is malformed or the
 * rules lack its kind. It writes nothing, and its errors are void. */
typedef vt_payload_hook vt_screen_hook;

/* Takes the exit of one hold, as if its owner had sent `as_owner`, which has
 * only a sender. The kind and the id are those of hold.h. Returns VT_TX_DONE
 * also for another module's kind. The caller undoes a failure. */
typedef uint32_t vt_take_exit_hook(struct vt_exec *x,
                                   const struct vt_tx *as_owner,
                                   struct vt_view kind, uint64_t number,
                                   const struct vt_hash *hash);

struct vt_arrival;
/* Runs when a deposit from an outside ledger has become final, or is undone;
 * the module that keeps those defines the argument. It cannot fail. */
typedef void vt_arrived_hook(struct vt_exec *x,
                             const struct vt_arrival *arrival);

struct vt_refusal {
    const char *name, *message;
    /* From VT_RULES_ADDRESSES on, a call that brings no funds runs anyway, and
     * is refused only if it has paid its caller nothing. */
    int spares_withdrawals;
};
/* Runs before a call that may change a package's state. Returns NULL, or a
 * static error for the caller. Its writes are undone if the call fails. */
typedef const struct vt_refusal *vt_guard_call_hook(
    struct vt_exec *x, const struct vt_address *caller,
    const struct vt_address *callee, struct vt_view method);

/* Runs just before a transaction's fee is taken. Its writes stay. */
typedef void vt_on_signed_hook(struct vt_exec *x, const struct vt_tx *tx);

/* Runs after a transaction or one of its actions has succeeded. An error undoes
 * it. */
typedef vt_payload_hook vt_on_done_hook;

struct vt_xctx;
struct vt_run_message;
/* Runs a call to code that the module keeps, after its amount has been paid;
 * modules/contracts/run.h defines the arguments. It ignores other addresses. */
typedef void vt_run_code_hook(struct vt_xctx *frame,
                              struct vt_run_message *message,
                              struct vt_sink *output);

struct vt_ledger_module {
    const char *name;
    uint32_t since;
    vt_configure_hook *configure;
    vt_check_rules_hook *check_rules; /* see rules_change.h */
    vt_prefetch_hook *prefetch;
    vt_end_block_hook *end_block;
    vt_standing_hook *standing; /* ending.h describes these three */
    vt_notice_hook *notice;
    vt_end_grants_hook *end_grants;
    vt_identify_hook *identify; /* address.h describes these two */
    vt_declines_hook *declines;
    vt_authorize_hook *authorize;
    vt_spend_hook *spend;
    vt_screen_hook *screen;
    vt_on_signed_hook *on_signed;
    vt_on_done_hook *on_done;
    vt_run_code_hook *run_code;
    vt_guard_call_hook *guard_call;
    vt_label_asset_hook *label_asset;
    vt_defer_archive_hook *defer_archive;
    vt_needs_node_hook *needs_node;
    vt_release_hook *release;
    vt_merge_hook *merge;
    vt_holds_hook *holds; /* hold.h describes these two */
    vt_list_holds_hook *list_holds;
    vt_end_holds_hook *end_holds;
    vt_take_exit_hook *take_exit;
    vt_arrived_hook *arrived;
    vt_held_asset_hook *held_asset;
    vt_paid_contracts_hook *paid_contracts;
    vt_invariants_hook *invariants;
};

struct vt_tx_error {
    uint32_t code; /* UINT32_MAX ends the table */
    int is_void;
    const char *name, *text;
};

extern const struct vt_ledger_module vt_ledger_modules[];
extern const size_t vt_ledger_module_count;
extern const struct vt_tx_error vt_tx_errors[];
extern const struct vt_record_type *const vt_record_types[]; /* NULL ends it */
/* Returns NULL if no rule version has this kind. */
const struct vt_tx_type *vt_tx_type_find(uint16_t kind);
/* Runs an action as a part of the current transaction, which must fail if the
 * action does. */
uint32_t vt_exec_action(struct vt_exec *x, const struct vt_tx *action);
/* Runs a transaction that its sender has ordered elsewhere, without a fee. It
 * has no effect, and returns false, if a `screen` hook refuses it or it fails.
 */
bool vt_exec_try_for_sender(struct vt_exec *x, const struct vt_tx *tx);
/* For a kind with VT_KIND_SPENDS_CHARGE: takes a part of its charge out of the
 * fee. The caller credits it to somebody. */
void vt_exec_spend(struct vt_exec *x, struct vt_amount amount);
/* For a `settle` hook: returns a part of x->receipt.fee to its payer. */
void vt_exec_refund(struct vt_exec *x, struct vt_amount amount);
void vt_exec_set_nonce(struct vt_exec *x, const struct vt_address *address,
                       uint64_t nonce);
/* While an account is marked, its original key needs `authorize`, too. */
void vt_exec_mark_rotated(struct vt_exec *x, const struct vt_address *address,
                          int is_rotated);
/* Returns the first refusal of the modules' guard_call hooks, or NULL. */
vt_guard_call_hook vt_exec_guard_call;
/* Returns the first answer of the modules' held_asset hooks, or 0. */
vt_held_asset_hook vt_ledger_held_asset;

#endif
