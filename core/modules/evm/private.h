/* SPDX-License-Identifier: Apache-2.0
 *
 * private.h - what the files of this module share. Ownership, threads and
 * errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_EVM_PRIVATE_H
#define VT_MODULES_EVM_PRIVATE_H

#include "modules/contracts/run.h"
#include "modules/evm/evm.h"
#include "modules/evm/internal.h"

/* ---- addresses.c --------------------------------------------------------- */

/* What an Ethereum address stands for. */
struct vt_evm_place {
    struct vt_address alias;
    struct vt_address owner; /* of its balances */
    struct vt_evm_address entry;
};

void vt_evm_find(struct vt_exec *x, const uint8_t address[20],
                 struct vt_evm_place *out);
void vt_evm_keep(struct vt_exec *x, const struct vt_evm_place *place);
/* The precompiles, the predeployed contracts, and the address that logs show
 * for the modules' escrows. */
int vt_evm_is_reserved(const struct vt_rules *rules,
                       const struct vt_evm_place *place);
/* Whether a contract of another VM is there. */
int vt_evm_is_foreign(const struct vt_evm_place *place);
/* Whether a contract or a native account has these bytes. An Ethereum key with
 * the same ones then cannot sign, as in EIP-3607. */
int vt_evm_is_taken(struct vt_exec *x, const uint8_t address[20]);
/* Gives a native address its Ethereum address, with what has arrived there.
 * The caller knows that the address has a key or a contract. */
void vt_evm_link(struct vt_exec *x, const struct vt_address *address);
/* The part of the `screen` hook that concerns every kind of transaction. */
uint32_t vt_evm_screen_addresses(struct vt_exec *x, const struct vt_tx *tx,
                                 const void *payload);
/* Follows up a payment to an alias. */
void vt_evm_note_receipt(struct vt_exec *x, const struct vt_address *alias,
                         const struct vt_hash *asset);
void vt_evm_add_token(struct vt_exec *x, const struct vt_hash *asset);

/* ---- coin.c -------------------------------------------------------------- */

/* An amount of the gas asset, and the wei that make no whole unit. */
struct vt_wei {
    struct vt_amount units;
    uint64_t rest;
};

/* These two return 0 if the units have more than 128 bits. */
int vt_wei_of_word(const struct vt_rules *rules, const uint8_t word[32],
                   struct vt_wei *out);
int vt_wei_of_gas(const struct vt_rules *rules, struct vt_amount price,
                  uint64_t gas, struct vt_wei *out);
void vt_wei_to_word(const struct vt_rules *rules, struct vt_wei wei,
                    uint8_t out[32]);
/* Returns 0, and leaves *wei alone, if it is less than `part`. */
int vt_wei_take(const struct vt_rules *rules, struct vt_wei *wei,
                struct vt_wei part);
struct vt_wei vt_evm_balance(struct vt_exec *x,
                             const struct vt_evm_place *place);
/* Returns as vt_bank_send, and changes nothing after an error. */
uint32_t vt_evm_pay(struct vt_exec *x, const uint8_t from[20],
                    const uint8_t to[20], struct vt_wei amount,
                    struct vt_posting_cause cause);

/* ---- session.c and host.c ------------------------------------------------ */

struct vt_evm_frame {
    struct vt_run_mark mark;
    uint8_t caller[VT_ETH_ADDRESS_LEN], self[VT_ETH_ADDRESS_LEN];
};

/* One call of the VM's `transact`. */
struct vt_evm_session {
    struct vt_evm_host host;
    struct vt_evm_block block;
    struct vt_exec *x;
    /* What other VMs see of it. The caller sets the run, and its place there.
     */
    struct vt_xctx context;
    /* The account whose permissions count. The caller sets it. */
    struct vt_address principal;
    /* The sender's wei that its fee will take beyond whole units. */
    uint64_t fee_rest;
    int is_paid; /* The outermost frame's value has moved already. */
    /* Unless it is NULL, it gets the reason why the outermost frame halts. */
    struct vt_err *halt;

    const struct vt_evm_transaction *transaction;
    const struct vt_evm_session *outer; /* that called the VM in between */
    struct vt_evm_tracer *tracer;
    struct vt_buf frames; /* struct vt_evm_frame */
    struct vt_buf answer;
    /* An ERC-20 contract has lowered this balance, and raises another next. */
    struct {
        int is_open;
        uint8_t slot[32];
        struct vt_amount amount;
    } debit;
};

extern const struct vt_evm_host vt_evm_host_functions;

const struct vt_machine *vt_evm_machine(const struct vt_rules *rules);
/* The session that is running in this context, or NULL. */
const struct vt_evm_session *vt_evm_running(const struct vt_exec *x);
/* For a query: these addresses, of 20 bytes each, begin with empty storage. The
 * context borrows them. */
void vt_evm_hide_storage(struct vt_exec *x, struct vt_view addresses);
/* The address under which the slots of this Ethereum address are stored. */
struct vt_address vt_evm_storage_of(const struct vt_exec *x,
                                    const uint8_t address[20]);
/* Runs the transaction. After a fault of the node, *result is not valid. */
void vt_evm_transact(struct vt_evm_session *s,
                     const struct vt_evm_transaction *transaction,
                     struct vt_evm_result *result, struct vt_sink *output,
                     struct vt_err *err);
/* Appends Solidity's Error(string). */
void vt_evm_put_error(struct vt_buf *out, const char *text);
/* Makes the answer a revert with such an error. */
void vt_evm_refuse(struct vt_evm_session *s, struct vt_evm_ending *answer,
                   const char *text);

static inline size_t vt_evm_depth(const struct vt_evm_session *s)
{
    return s->frames.len / sizeof(struct vt_evm_frame);
}

static inline const struct vt_evm_frame *vt_evm_frame_at(
    const struct vt_evm_session *s, size_t depth)
{
    return (const struct vt_evm_frame *)(const void *)s->frames.data + depth;
}

/* ---- fees.c -------------------------------------------------------------- */

/* Returns 0 if nobody can have that much. */
int vt_evm_cost(const struct vt_rules *rules, const struct vt_eth_tx *tx,
                uint64_t gas, struct vt_wei *out);

/* ---- transaction.c ------------------------------------------------------- */

/* Returns VT_TX_DONE with the envelope's fee, or a void code with its reason in
 * err, which may be NULL. */
uint32_t vt_evm_check(const struct vt_rules *rules, const struct vt_eth_tx *tx,
                      struct vt_amount *fee, struct vt_err *err);
/* Keeps as much of a run's output as fits into the buffer. */
struct vt_sink vt_evm_receipt_sink(struct vt_buf *output);
uint32_t vt_evm_receipt_code(uint32_t outcome);

/* ---- token.c, predeploys.c and the compiled contracts -------------------- */

extern const struct vt_view vt_evm_token_code, vt_evm_token_code_v3;
extern const struct vt_hash vt_evm_token_code_hash, vt_evm_token_code_v3_hash;
extern const struct vt_view vt_evm_multicall_code;
extern const struct vt_hash vt_evm_multicall_code_hash;

void vt_evm_token_load(struct vt_exec *x, const struct vt_hash *asset,
                       const uint8_t slot[32], uint8_t out[32]);
void vt_evm_token_store(struct vt_evm_session *s, const struct vt_hash *asset,
                        const uint8_t slot[32], const uint8_t value[32],
                        struct vt_evm_ending *answer);
/* Whether the slot of an ERC-20 contract shows the bank's data. The two
 * functions above take only such slots. */
int vt_evm_token_maps(const uint8_t slot[32]);

/* From this rule version on, Multicall3 is predeployed. */
#define VT_RULES_MULTICALL 4u

/* The code that the rules put at this address; empty for others. */
struct vt_view vt_evm_predeployed(const struct vt_rules *rules,
                                  const struct vt_evm_place *place);
int vt_evm_is_history(const uint8_t address[20]);

/* ---- block.c ------------------------------------------------------------- */

/* Reads the id at a place of the ring of the latest blocks. */
void vt_evm_ring_get(struct vt_exec *x, uint32_t place, uint8_t out[32]);

/* ---- bridge.c ------------------------------------------------------------ */

/* The host's `call`. */
void vt_evm_call_foreign(struct vt_evm_session *s,
                         const struct vt_evm_message *message,
                         struct vt_evm_ending *answer);

#endif
