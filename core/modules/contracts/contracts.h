/* SPDX-License-Identifier: Apache-2.0
 *
 * contracts.h - code on a chain: who published it, its versions, its entries,
 * and what became of a call.
 *
 *   PUBLISH  code -> checked by its machine -> contract, first call
 *   UPGRADE  other code, the same address and entries; old versions stay
 *   CALL     input -> code -> entries, payments, events, output
 *
 * All of it is in the contract ledger; payments are in the asset ledger, events
 * and output in the receipt. What a call did is undone unless it is done.
 */
#ifndef VT_MODULES_CONTRACTS_CONTRACTS_H
#define VT_MODULES_CONTRACTS_CONTRACTS_H

#include "ledger/ledger.h"
#include "modules/bank/bank.h"
#include "modules/contracts/machines.h"
#include "modules/contracts/schema.h"
#include "modules/contracts/trace.h"

/* H("VTC/contractaddress/1", publisher, its nonce); scheme 0 has no keys. */
void vt_contract_address(const struct vt_address *publisher, uint64_t nonce,
                         struct vt_address *out);
/* The same for a publisher's transaction that has a request id and no nonce. */
void vt_contract_address_of_request(const struct vt_hash *tx_id,
                                    struct vt_address *out);
/* Id of code: H("VTC/code/1", bytecode as var, code). */
void vt_code_id(struct vt_view bytecode, struct vt_view code,
                struct vt_hash *out);

bool vt_contract_is_immutable(struct vt_ledger_store *store,
                              const struct vt_address *address);
/* These return VT_TX_DONE or the code of the refusal. */
uint32_t vt_contract_require_owner(const struct vt_contract *contract,
                                   const struct vt_address *sender);
uint32_t vt_deployment_allows_upgrade(const struct vt_deployment *deployment);

/* Changes the owner of an existing contract, and ends any offer of it. The
 * caller authorises that. The black hole makes the contract immutable. */
void vt_contract_set_owner(struct vt_exec *x, const struct vt_address *address,
                           const struct vt_address *owner);

/* "out of gas" */
const char *vt_outcome_text(uint32_t outcome);

/* ---- timers -------------------------------------------------------------- */

#define VT_TIMER_RESULTS_MAX (2 * (size_t)VT_BLOCK_RESULT_BYTES_MAX)

struct vt_timer_result {
    uint64_t id;
    struct vt_view run; /* as vt_run_result_decode reads it */
};

/* Lists the results of the timers that a finished block ran, in their order.
 * The list is valid until vt_exec_free. Thread: any. */
struct vt_view vt_timer_results(const struct vt_exec *x);
/* Moves the first result of a list to *out, which borrows the list's bytes.
 * Returns 0 at the end of the list. */
int vt_timer_result_take(struct vt_view *list, struct vt_timer_result *out);

/* ---- asking -------------------------------------------------------------- */

/* A call that changes nothing and costs nobody anything. With a name of a
 * bytecode: would the chain take `input` as such code? */
struct vt_contract_question {
    char bytecode[VT_BYTECODE_MAX + 1];
    struct vt_address contract, caller;
    uint16_t kind; /* of a simulated transaction, whose payload is `input` */
    struct vt_view input;
    uint64_t gas;
    /* what the code sees of a block */
    struct vt_hash chain_id;
    uint64_t height;
    int64_t time_ms;
    const uint8_t *seed;    /* as of a block */
    struct vt_trace *trace; /* optional */
};
/* Appends the result's bytes; about code u8 1 or 0 and text, why not. Returns
 * VT_OK; VT_E_NOTFOUND without such a contract, or a machine for such code;
 * what the machine could not do. Thread: pool. */
vt_status vt_contract_ask(const struct vt_rules *rules, struct vt_state *state,
                          const struct vt_contract_question *question,
                          struct vt_buf *out);

/* The contract that a transaction creates or addresses, and its new code. */
struct vt_address vt_tx_contract_target(const struct vt_tx *tx,
                                        const struct vt_tx_contract *p);
struct vt_hash vt_tx_contract_code_id(const struct vt_tx_contract *p);
struct vt_address vt_tx_invoke_target(const struct vt_tx *tx,
                                      const struct vt_tx_invoke *p);

/* An amount as the plugin ABI has it. Reading returns 0 if it does not fit. */
void vt_run_amount(struct vt_amount amount, uint8_t out_be[32]);
int vt_run_read_amount(const uint8_t word_be[32], struct vt_amount *out);

/* Contracts call this address to take the actions that are `callable`. It is 20
 * zero bytes and a one. */
extern const struct vt_address vt_address_ledger;

/* For the compound module. An action is a transaction with the envelope of the
 * compound one, and has passed vt_tx_is_action. The callee of anything but a
 * call is the black hole. vt_actions_run works as an `execute` hook. */
struct vt_address vt_action_callee(const struct vt_tx *action);
uint32_t vt_actions_run(struct vt_exec *x, const struct vt_tx *actions,
                        uint32_t count);

/* An event of a contract with an interface has this one topic, and its data is
 * ["Name",{fields}]. */
void vt_event_topic(struct vt_view name, struct vt_hash *out);

#endif
