/* SPDX-License-Identifier: Apache-2.0
 *
 * transact.c - what surrounds the outermost frame: validity, intrinsic gas, the
 * access list, authorizations and the refund.
 */
#include "transact.h"

#include "../../common/ethereum/recover.h"
#include "message.h"

#include <inttypes.h>
#include <stdio.h>

#define TOKENS_OF_NONZERO_BYTE 4u

struct dues {
    uint64_t intrinsic; /* taken before the code runs */
    uint64_t floor;     /* the least that is paid in the end (EIP-7623) */
};

static struct dues dues_of(enum evm_fork fork,
                           const struct vt_evm_transaction *tx)
{
    struct vt_rlp accesses = {tx->access_list, 0};
    struct vt_rlp authorizations = {tx->authorizations, 0};
    struct vt_eth_authorization authorization;
    struct vt_eth_access access;
    uint64_t gas = GAS_TRANSACTION;
    uint64_t tokens = 0;

    if ((tx->flags & VT_EVM_INNER) != 0) {
        return (struct dues){0, 0};
    }
    for (size_t i = 0; i < tx->input.len; i++) {
        tokens += tx->input.ptr[i] != 0 ? TOKENS_OF_NONZERO_BYTE : 1;
    }
    if ((tx->flags & VT_EVM_CREATES) != 0) {
        gas += GAS_CREATION + GAS_INITCODE_WORD * evm_words(tx->input.len);
    }
    while (vt_eth_access_take(&accesses, &access)) {
        gas +=
            GAS_LISTED_ACCOUNT + GAS_LISTED_SLOT * (uint64_t)access.slot_count;
    }
    while (vt_eth_authorization_take(&authorizations, &authorization)) {
        gas += GAS_AUTHORIZATION;
    }
    return (struct dues){
        gas + GAS_TOKEN * tokens,
        fork == EVM_CANCUN ? 0 : GAS_TRANSACTION + GAS_TOKEN_FLOOR * tokens};
}

/* Clients recognise errors by geth's words. These two return 0. */
static int reject(struct vt_err *err, const char *reason)
{
    if (err != NULL) {
        (void)snprintf(err->text, sizeof err->text, "%s", reason);
    }
    return 0;
}

static int reject_amount(struct vt_err *err, const char *reason, uint64_t have,
                         const char *bound, uint64_t limit)
{
    if (err != NULL) {
        (void)snprintf(err->text, sizeof err->text,
                       "%s: have %" PRIu64 ", %s %" PRIu64, reason, have, bound,
                       limit);
    }
    return 0;
}

static int is_valid(enum evm_fork fork, const struct vt_evm_transaction *tx,
                    struct dues dues, struct vt_err *err)
{
    const int is_capped = fork != EVM_CANCUN &&
                          (tx->flags & (VT_EVM_INNER | VT_EVM_UNCAPPED)) == 0;

    if (tx->type > VT_ETH_DYNAMIC_FEE &&
        (tx->type != VT_ETH_SET_CODE || fork == EVM_CANCUN)) {
        return reject(err, "transaction type not supported");
    }
    if ((tx->flags & VT_EVM_CREATES) != 0 && tx->input.len > LIMIT_INITCODE) {
        return reject_amount(err, "max initcode size exceeded", tx->input.len,
                             "limit", LIMIT_INITCODE);
    }
    if (is_capped && tx->gas_limit > LIMIT_GAS) {
        return reject_amount(err, "transaction gas limit too high",
                             tx->gas_limit, "cap", LIMIT_GAS);
    }
    if (tx->gas_limit < dues.intrinsic) {
        return reject_amount(err, "intrinsic gas too low", tx->gas_limit,
                             "want", dues.intrinsic);
    }
    return tx->gas_limit >= dues.floor ||
           reject_amount(err, "insufficient gas for floor data gas cost",
                         tx->gas_limit, "want", dues.floor);
}

/* What is warmed before the outermost frame is never undone. */
static struct evm_account *warm(struct evm_run *run, const uint8_t address[20])
{
    struct evm_account *account = evm_account_at(run, address);

    account->is_warm = 1;
    return account;
}

static void warm_access_list(struct evm_run *run)
{
    struct vt_rlp list = {run->tx->access_list, 0};
    struct vt_eth_access access;

    while (vt_eth_access_take(&list, &access)) {
        struct evm_account *account = warm(run, access.address);

        for (size_t i = 0; i < access.slot_count; i++) {
            uint8_t bytes[WORD_BYTES];
            struct word key;

            vt_rlp_fixed(&access.slots, bytes, sizeof bytes);
            key = word_load(bytes);
            evm_slot_of(run, account, &key)->is_warm = 1;
        }
    }
}

/* ---- EIP-7702 ------------------------------------------------------------ */

/* The account that has signed an authorization for this chain, or NULL. */
static struct evm_account *authority_of(struct evm_run *run,
                                        const struct vt_eth_authorization *a)
{
    const struct word chain = word_load(a->chain_id);
    const struct word this_chain = word_of(run->host->block->chain_id);
    uint8_t address[VT_EVM_ADDRESS_LEN];
    uint8_t key[VT_ETH_KEY_LEN];
    uint8_t hash[32];

    if ((!word_is_zero(&chain) && !word_equals(&chain, &this_chain)) ||
        a->nonce == UINT64_MAX) {
        return NULL;
    }
    vt_eth_authorization_hash(a, hash);
    if (!vt_eth_recover(hash, a->signature, 0, key)) {
        return NULL;
    }
    vt_eth_address_of_key(key, address);
    return warm(run, address);
}

/* An invalid authorization is skipped. One of address zero ends a delegation.
 */
static void authorize(struct evm_run *run, const struct vt_eth_authorization *a)
{
    const struct evm_account *authority = authority_of(run, a);
    const struct word delegate = word_of_address(a->address);
    uint8_t bytes[EVM_DELEGATION_LEN] = EVM_DELEGATION_PREFIX;
    const struct vt_view code = {bytes,
                                 word_is_zero(&delegate) ? 0 : sizeof bytes};
    struct vt_evm_account state;

    if (authority == NULL) {
        return;
    }
    state = evm_state_of(run, authority);
    if ((state.flags & (VT_EVM_FOREIGN | VT_EVM_KEY_REPLACED)) != 0 ||
        state.nonce != a->nonce ||
        (evm_has_code(&state) &&
         evm_code_delegate(evm_code_of(run, authority, &state)) == NULL)) {
        return;
    }
    if (!evm_is_empty(&state)) {
        run->refund += REFUND_AUTHORIZATION;
    }
    memcpy(bytes + EVM_DELEGATION_PREFIX_LEN, a->address, sizeof a->address);
    EVM_HOST(run, set_code, authority->address, code);
    EVM_HOST(run, set_nonce, authority->address, a->nonce + 1);
}

/* ---- the outermost frame ------------------------------------------------- */

static void prepare_state(struct evm_run *run)
{
    struct vt_rlp list = {run->tx->authorizations, 0};
    struct vt_eth_authorization authorization;

    (void)warm(run, run->tx->origin);
    (void)warm(run, run->host->block->coinbase); /* EIP-3651 */
    warm_access_list(run);
    while (vt_eth_authorization_take(&list, &authorization)) {
        authorize(run, &authorization);
    }
}

static void prepare_call(struct evm_frame *f, struct evm_account *sender)
{
    struct evm_account *to = warm(f->run, f->run->tx->to);
    const struct vt_evm_account state = evm_state_of(f->run, to);
    struct evm_account *delegate = evm_message_call(f, sender, to, &state);

    if (delegate != NULL) {
        delegate->is_warm = 1;
        evm_message_delegate(f, delegate);
    }
}

static void settle(const struct evm_frame *f, struct dues dues,
                   struct vt_evm_result *result)
{
    const struct evm_run *run = f->run;
    const uint64_t spent = run->tx->gas_limit - f->ending.gas_left;
    const uint64_t most =
        (run->tx->flags & VT_EVM_INNER) != 0 ? 0 : spent / REFUND_DIVISOR;
    const uint64_t net = spent - (run->refund < most ? run->refund : most);

    result->outcome = f->ending.outcome;
    result->gas_used = net > dues.floor ? net : dues.floor;
    result->gas_run = spent > dues.floor ? spent : dues.floor;
}

static void execute(struct evm_frame *f, struct dues dues,
                    struct vt_evm_result *result, struct vt_sink *output)
{
    struct evm_run *run = f->run;
    const struct vt_evm_transaction *tx = run->tx;
    struct evm_account *sender = warm(run, tx->sender);

    prepare_state(run);
    f->message.gas = tx->gas_limit - dues.intrinsic;
    f->message.input = tx->input;
    memcpy(f->message.value, tx->value, sizeof tx->value);
    if (f->message.kind == VT_EVM_CREATE) {
        vt_eth_address_of_creation(tx->sender, tx->nonce, result->created);
        evm_message_create(f, sender, result->created);
    } else {
        prepare_call(f, sender);
    }
    evm_message_run(f);
    if (run->fault != VT_OK) {
        return;
    }
    settle(f, dues, result);
    if (output != NULL && evm_is_orderly(result->outcome) &&
        f->ending.output.len > 0) {
        evm_fail(run, output->write(output, f->ending.output.ptr,
                                    f->ending.output.len));
    }
}

vt_status evm_transact(struct vt_vm *vm, struct vt_evm_host *host,
                       const struct vt_evm_transaction *tx,
                       struct vt_evm_result *result, struct vt_sink *output,
                       struct vt_err *err)
{
    const struct dues dues = dues_of(vm->fork, tx);
    struct evm_run run = {.vm = vm, .host = host, .tx = tx};
    struct evm_frame *f;

    if (tx->revision != EVM_REVISION) {
        return VT_E_UNSUPPORTED;
    }
    if (!is_valid(vm->fork, tx, dues, err)) {
        result->outcome = VT_EVM_INVALID;
        return VT_OK;
    }
    if ((tx->flags & VT_EVM_CHECK) != 0) {
        result->gas_used = result->gas_run =
            dues.intrinsic > dues.floor ? dues.intrinsic : dues.floor;
        return VT_OK;
    }
    f = evm_frame_open(&run, NULL,
                       (tx->flags & VT_EVM_CREATES) != 0 ? VT_EVM_CREATE
                                                         : VT_EVM_CALL);
    if (f != NULL) {
        execute(f, dues, result, output);
    }
    evm_frame_free(f);
    evm_run_release(&run);
    return run.fault;
}
