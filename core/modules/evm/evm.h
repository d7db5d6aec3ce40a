/* SPDX-License-Identifier: Apache-2.0
 *
 * evm.h - Ethereum's view of the ledger. README.md explains the mapping.
 *
 * Words of 32 bytes are big-endian, and gas is in Ethereum's units. Ownership,
 * threads and errors are as in ledger/module.h. A query makes its context with
 * vt_exec_new(), and checks x->store->failed at the end.
 */
#ifndef VT_MODULES_EVM_EVM_H
#define VT_MODULES_EVM_EVM_H

#include <vt/evm.h>

#include "ledger/module.h"
#include "modules/evm/schema.h"
#include "wire/ethereum.h"

/* It holds the gas asset behind all remainders. */
extern const struct vt_address vt_address_evm_reserve;

/* The reference of the postings that an ERC-20 contract makes. It has logged
 * those with the reason `contract`, and the burn that follows one. */
#define VT_EVM_TOKEN_REFERENCE "ERC-20"

int vt_evm_is_on(const struct vt_rules *rules);

/* ---- addresses ----------------------------------------------------------- */

/* Every address appears to Ethereum as its last 20 bytes. */
static inline const uint8_t *vt_evm_shown(const struct vt_address *address)
{
    return address->b + 1;
}

struct vt_address vt_evm_alias(const uint8_t address[20]);
/* The account that has the balances of this Ethereum address. */
struct vt_address vt_evm_owner(struct vt_exec *x, const uint8_t address[20]);
void vt_evm_token_address(const struct vt_hash *asset, uint8_t out[20]);
/* The alias of a transaction's recipient, or of the contract that it creates.
 */
struct vt_address vt_ethereum_target(const struct vt_tx *tx);
int vt_ethereum_creates(const struct vt_tx *tx);
/* The alias of the contract that an `evm_deploy` creates. */
struct vt_address vt_evm_deploy_target(const struct vt_tx *tx);

/* ---- reading the state --------------------------------------------------- */

void vt_evm_read_account(struct vt_exec *x, const uint8_t address[20],
                         struct vt_evm_account *out);
struct vt_view vt_evm_read_code(struct vt_exec *x, const uint8_t address[20]);
void vt_evm_read_slot(struct vt_exec *x, const uint8_t address[20],
                      const uint8_t slot[32], uint8_t out[32]);

/* ---- fees ---------------------------------------------------------------- */

/* The wei in one smallest unit of the gas asset. */
uint64_t vt_evm_wei_per_unit(const struct vt_rules *rules);
uint64_t vt_evm_block_gas(const struct vt_rules *rules);
/* The most gas that the EVM gets in one call tree, whatever a block has. Only
 * gas limits the memory of a run, and the size of what it changes. */
#define VT_EVM_GAS_MAX (UINT64_C(1) << 26)
/* These two are in wei for one unit of gas. The price is what a transaction
 * pays; it is below the base fee if the transaction offers too little. */
struct vt_amount vt_evm_base_fee(const struct vt_rules *rules);
struct vt_amount vt_evm_price(const struct vt_rules *rules,
                              const struct vt_eth_tx *tx);

/* Appends the envelope for `raw`, a signed transaction, and the key that has
 * signed it. Returns VT_OK, the status of `out`, or VT_E_INVALID with a reason
 * in the words that Ethereum's clients know. It reads no state. */
vt_status vt_evm_wrap(const struct vt_rules *rules,
                      const struct vt_hash *chain_id, struct vt_view raw,
                      const uint8_t key[VT_ETH_KEY_LEN], struct vt_buf *out,
                      struct vt_err *err);

/* ---- running ------------------------------------------------------------- */

/* It sees each frame begin and end, and each log. No result depends on it. */
struct vt_evm_tracer {
    void (*enter)(struct vt_evm_tracer *tracer,
                  const struct vt_evm_message *message);
    void (*leave)(struct vt_evm_tracer *tracer,
                  const struct vt_evm_ending *ending);
    void (*log)(struct vt_evm_tracer *tracer, const uint8_t address[20],
                struct vt_view topics, struct vt_view data);
};
/* Borrows the tracer for what the context runs next. NULL ends that. */
void vt_evm_trace(struct vt_exec *x, struct vt_evm_tracer *tracer);

/* A transaction that nobody has signed or pays for. */
struct vt_evm_query {
    struct vt_eth_tx tx; /* Its nonce is the account's, whatever this says. */
    uint8_t sender[VT_ETH_ADDRESS_LEN];
    int is_uncapped;
    /* The answer. After a failure other than a revert, `err` has the reason. */
    struct vt_evm_result result;
    struct vt_buf *output;
    struct vt_err err;
};
/* Runs it and undoes all that it did. The chain must have the EVM. */
void vt_evm_ask(struct vt_exec *x, struct vt_evm_query *query);

#endif
