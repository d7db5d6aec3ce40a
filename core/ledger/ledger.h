/* SPDX-License-Identifier: Apache-2.0
 *
 * ledger.h - the ledger kernel: fees, dispatch to modules, receipts.
 *
 * Pure and deterministic: rules come from the chain's configuration, state
 * from a version, time from the header. No clock, no file, no network.
 */
#ifndef VT_LEDGER_LEDGER_H
#define VT_LEDGER_LEDGER_H

#include "ledger/schema.h"
#include "wire/block.h"

/* The newest rule version that this build can execute. */
#define VT_RULES_NEWEST 4u

/* Who the members are in the epoch a block belongs to. */
struct vt_judge;
struct vt_schemes;
struct vt_electorate {
    const struct vt_address *members; /* borrowed, as all here */
    const uint64_t *weights;
    const char *const *names;
    const struct vt_view *keys;
    uint32_t count;
    uint8_t scheme; /* code of the scheme of their keys */
    uint64_t epoch;
    uint64_t start_height;
    const struct vt_judge *judge; /* NULL: evidence convicts nobody */
    /* The enum vt_quorum of their attestations; 0 is two thirds by weight. */
    uint8_t quorum;
    /* vt_txs_verify() with the epoch's schemes. NULL: no signature is good. */
    vt_status (*verify)(const struct vt_schemes *schemes,
                        const struct vt_tx *const *txs, size_t count,
                        uint8_t *verdicts);
    const struct vt_schemes *schemes;
};

static inline int vt_is_validator(const struct vt_electorate *now,
                                  const struct vt_address *address)
{
    return vt_address_find(now->members, now->count, address) != UINT32_MAX;
}

/* The rules of one chain; immutable, shared between threads. */
struct vt_rules;

/* Returns VT_E_INVALID with file:line for amounts and addresses that do not
 * parse, a genesis that does not add up to the supply, and the like. */
vt_status vt_rules_new(const struct vt_chain_config *config,
                       struct vt_rules **out, struct vt_err *err);
void vt_rules_free(struct vt_rules *rules);
/* Exchange what two of them say, for a simulated node that computes something
 * else from now on. Nothing may be executing with either. */
void vt_rules_swap(struct vt_rules *a, struct vt_rules *b);

/* State before the first block, from the [genesis] rows. */
vt_status vt_rules_genesis(const struct vt_rules *rules, struct vt_state **out,
                           struct vt_err *err);

/* What the rest of the node needs to know about a kind of transaction. */
enum vt_kind_flag {
    VT_KIND_METERED = 1,      /* It uses gas, and may run for long. */
    VT_KIND_PAYS_PER_KIB = 2, /* Its payload stays in the state. */
    VT_KIND_QUOTES_TX = 4,    /* It may contain another transaction. */
    VT_KIND_PARTICIPANT = 8,  /* It belongs to the event topic of that name. */
    VT_KIND_ACTION = 16,      /* It may be a part of another transaction. */
    /* Its charge is a limit, of which it uses what vt_exec_spend takes. */
    VT_KIND_SPENDS_CHARGE = 32,
    VT_KIND_CALLABLE = 64, /* It is an action that contracts may take. */
    /* Admission executes it on a store that is then discarded. */
    VT_KIND_REHEARSED = 128,
    /* A limited key may sign it: it gives nobody a lasting authority. */
    VT_KIND_DELEGABLE = 256,
    /* Its sender chooses its addresses, so its hooks get the accounts that they
     * mean. */
    VT_KIND_NAMES_ACCOUNTS = 512,
    /* Rules from before its `since` have it too, with VT_UPGRADE_VALID_UNTIL.
     */
    VT_KIND_UPGRADES_RULES = 1024
};
/* An earlier release would give an unknown kind a failed receipt, and so reach
 * another state. With this expiry it refuses the whole block instead, and no
 * block that it has stored can change its meaning. */
#define VT_UPGRADE_VALID_UNTIL 1u
/* Whether a transaction with a nonce has expired at this height. */
int vt_tx_is_past_height(const struct vt_tx *tx, uint64_t height);
/* The name of a kind, or NULL; the kind of a name, or 0. */
const char *vt_tx_kind_name(uint16_t kind);
uint16_t vt_tx_kind_find(struct vt_view name);
int vt_tx_has_flag(const struct vt_tx *tx, enum vt_kind_flag flag);
/* The ledger whose retention it follows; the log ledger for an unknown kind. */
enum vt_ledger_kind vt_tx_ledger(const struct vt_tx *tx);
/* Whether its kind has VT_KIND_ACTION and its payload decodes. Without `rules`,
 * the kinds of every rule version count. */
int vt_tx_is_action(const struct vt_rules *rules, const struct vt_tx *tx);
/* The largest size that a batch accepts for this kind. */
uint32_t vt_batch_tx_max(const struct vt_tx *tx);

/* The schemas declare the codes of receipts and refusals. */
const char *vt_tx_code_name(uint32_t code); /* "no_funds" */
const char *vt_tx_code_text(uint32_t code);

struct vt_receipt {
    struct vt_hash tx;
    uint32_t code;           /* VT_TX_DONE, or why the effect was refused */
    struct vt_amount fee;    /* charged, gas asset */
    struct vt_amount burned; /* token */
    /* of a contract's run; the hash is zero when none ran */
    uint64_t gas_used;
    struct vt_hash result; /* of the bytes that vt_exec_results returns */
};
/* Only the logs of the EVM can make a result longer than the first of these. */
#define VT_CALL_RESULT_MAX 65536u
#define VT_RUN_RESULT_MAX 1048576u
/* What a receipt has of it: H("VTC/result/1", bytes). */
void vt_run_result_hash(struct vt_view bytes, struct vt_hash *out);
void vt_receipt_leaf(const struct vt_receipt *r, struct vt_hash *out);
void vt_receipt_leaves(const struct vt_receipt *receipts, size_t count,
                       struct vt_hash *out);

/* 1 for what cannot be in a block: it had no effect, costs nothing, and has no
 * receipt. */
int vt_tx_code_is_void(uint32_t code);

/* The least a transaction pays: the chain's minimum, so many times: for each
 * signature, and for what stays in the state; and for its gas. */
uint64_t vt_tx_fee_times(const struct vt_tx *tx);
struct vt_amount vt_tx_fee_min(const struct vt_rules *rules,
                               const struct vt_tx *tx);
/* The part of that which the fee schedule or a use fee asks for. */
struct vt_amount vt_tx_charge(const struct vt_rules *rules,
                              const struct vt_tx *tx);
/* What so much gas costs a contract's transaction; zero for others. What was
 * not used comes back. */
struct vt_amount vt_tx_gas_price(const struct vt_rules *rules,
                                 const struct vt_tx *tx, uint64_t gas);
/* Checks the chain id, the nonce's lower bound, the expiry, the signer, the
 * gas limit, and that the fee is enough and can be paid. Of `next`, it needs
 * the chain id, the height, the times and the electorate. Returns the code. */
struct vt_exec_block;
uint32_t vt_ledger_check_envelope(const struct vt_rules *rules,
                                  const struct vt_state *state,
                                  const struct vt_exec_block *next,
                                  const struct vt_tx *tx);
/* The same, and the kind's own admission. A request id also needs
 * vt_request_admit(). */
uint32_t vt_ledger_admit_to(const struct vt_rules *rules,
                            const struct vt_state *state,
                            const struct vt_exec_block *next,
                            const struct vt_tx *tx);
/* Returns VT_TX_DONE if the transaction would need no fee, or else why not. */
uint32_t vt_ledger_waives_fee(const struct vt_rules *rules,
                              const struct vt_state *state,
                              const struct vt_exec_block *next,
                              const struct vt_tx *tx);

/* One block being executed on a parent version. */
struct vt_exec;
struct vt_exec_block {
    struct vt_hash chain_id, parent;
    uint64_t height;
    int64_t time_ms, parent_time_ms;
    struct vt_address proposer;
    struct vt_electorate now;
    uint8_t random[32]; /* what the header draws, if it does */
    uint32_t has_random;
    /* In a recovery block: the switch that takes effect right after it. */
    struct vt_view recovery;
    /* 16 bytes that nobody knows outside, for its tables; NULL in tests */
    const uint8_t *seed;
};
vt_status vt_exec_new(const struct vt_rules *rules, struct vt_state *parent,
                      const struct vt_exec_block *block, struct vt_exec **out);
/* Returns VT_OK with *code: VT_TX_DONE or why it had no effect: it belongs in
 * the block and is in the receipts. A void code: nothing changed, no receipt; a
 * block holding such a transaction is invalid. Negative: this node's trouble.
 */
vt_status vt_exec_tx(struct vt_exec *exec, const struct vt_tx *tx,
                     uint32_t *code);
/* Brings what transactions will read into the state's cache. `verdicts` may be
 * NULL, or else only those with VT_GOOD count. An error goes to
 * vt_state_failure(). Thread: any. */
void vt_ledger_prefetch(const struct vt_state *state,
                        const struct vt_tx *const *txs, const uint8_t *verdicts,
                        size_t count);
/* Records the following transactions and timers in `trace`, which it borrows
 * (modules/contracts/trace.h). NULL stops that. No result depends on it. */
struct vt_trace;
void vt_exec_trace(struct vt_exec *exec, struct vt_trace *trace);
/* Emission and fees to the proposer, new version, receipts. Arrays are valid
 * until vt_exec_free. */
vt_status vt_exec_finish(struct vt_exec *exec, struct vt_state **out,
                         const struct vt_receipt **receipts, size_t *count,
                         struct vt_hash *receipts_root);
/* What the contracts of the block's transactions came to, one for each receipt,
 * empty where none ran; valid until vt_exec_free. */
const struct vt_view *vt_exec_results(const struct vt_exec *exec);
/* The block's postings (posting.h); valid until vt_exec_free. */
struct vt_view vt_exec_postings(const struct vt_exec *exec);
/* What this block changed in a ledger, for the write-behind stores. */
void vt_exec_changes(const struct vt_exec *exec, enum vt_ledger_kind ledger,
                     const struct vt_state_change **changes, size_t *count);
void vt_exec_free(struct vt_exec *exec);

/* The chain runs contracts on these; borrowed until vt_rules_free. Once, before
 * anything is executed. */
struct vt_machines;
void vt_rules_run_on(struct vt_rules *rules, struct vt_machines *machines);
const struct vt_machines *vt_rules_machines(const struct vt_rules *rules);

uint32_t vt_rules_version(const struct vt_rules *rules);
/* The fee for one signature. */
struct vt_amount vt_rules_fee_min(const struct vt_rules *rules);
/* Gas a block has, all its calls together; and the price of a unit, in smallest
 * units of the gas asset. */
uint64_t vt_rules_block_gas(const struct vt_rules *rules);
uint64_t vt_rules_gas_price(const struct vt_rules *rules);

/* Names and decimals of the native assets. */
const char *vt_rules_asset_name(const struct vt_rules *rules, int gas);
uint32_t vt_rules_asset_decimals(const struct vt_rules *rules, int gas);
/* Sum of all balances of an asset, by walking: for tests and audits. */
vt_status vt_ledger_total(const struct vt_state *state,
                          const struct vt_hash *asset, struct vt_amount *out);
/* Runs the invariants of all modules. Returns NULL, or the first violation. */
const char *vt_ledger_violation(const struct vt_rules *rules,
                                const struct vt_state *state);

#endif
