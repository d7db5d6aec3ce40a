/* SPDX-License-Identifier: Apache-2.0
 *
 * contracts.c - the code that a signed-in account may run.
 *
 * A view that does not know who asks can tell anything about anybody. She could
 * reach it by a query, a simulation or a transaction, or through a contract of
 * her own, so the same rules hold for all of these.
 */
#include "api/own/own.h"

#include "api/methods.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/accounts/accounts.h"
#include "modules/compound/compound.h"
#include "modules/contracts/files.h"
#include "modules/contracts/interface.h"
#include "net/loop.h"

#define CACHED 64U

static const char no_deployment[] = "code of its own could read other accounts";

struct vt_interfaces {
    struct {
        struct vt_hash package;
        struct vt_interface *parsed;
    } slots[CACHED];
    uint32_t oldest;
};

struct vt_interfaces *vt_interfaces_new(void)
{
    return vt_alloc(sizeof(struct vt_interfaces));
}

void vt_interfaces_free(struct vt_interfaces *interfaces)
{
    for (uint32_t i = 0; interfaces != NULL && i < CACHED; i++) {
        vt_interface_free(interfaces->slots[i].parsed);
    }
    vt_free(interfaces);
}

static struct vt_interface *load(const struct vt_state *state,
                                 const struct vt_address *contract)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_CODE_FILE_MAX);
    struct vt_interface *parsed = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_package package;

    if (vt_contract_package(state, contract, &bytes, &package) == VT_OK &&
        package.interface.len > 0) {
        (void)vt_interface_parse(package.interface, &parsed, &err);
    }
    vt_buf_fini(&bytes);
    return parsed;
}

/* Returns NULL if there is none. The result lasts until the next call. */
static const struct vt_interface *interface_of(const struct vt_own *own,
                                               const struct vt_address *address)
{
    struct vt_interfaces *cache = own->interfaces;
    struct vt_interface *parsed;
    struct vt_contract contract;

    if (vt_contract_get(own->state, address, &contract) != VT_OK) {
        return NULL;
    }
    for (uint32_t i = 0; i < CACHED; i++) {
        if (vt_hash_eq(&cache->slots[i].package, &contract.code)) {
            return cache->slots[i].parsed;
        }
    }
    parsed = load(own->state, address);
    if (parsed != NULL) {
        vt_interface_free(cache->slots[cache->oldest].parsed);
        cache->slots[cache->oldest].package = contract.code;
        cache->slots[cache->oldest].parsed = parsed;
        cache->oldest = (cache->oldest + 1) % CACHED;
    }
    return parsed;
}

int vt_own_is_for_customers(const struct vt_own *own,
                            const struct vt_address *contract,
                            const char *event)
{
    const struct vt_interface *interface = interface_of(own, contract);
    const struct vt_declaration *found =
        interface == NULL
            ? NULL
            : vt_declaration_find(&interface->events, vt_view_str(event));

    return found != NULL && (found->flags & VT_DECLARATION_CUSTOMERS) != 0;
}

/* These functions return NULL, or why she may not do it. */
static const char *check_method(const struct vt_own *own,
                                const struct vt_address *contract,
                                const char *name)
{
    const struct vt_interface *interface = interface_of(own, contract);
    const struct vt_declaration *method =
        interface == NULL
            ? NULL
            : vt_declaration_find(&interface->methods, vt_view_str(name));

    if (method == NULL) {
        return "no contract at this address declares that method";
    }
    return (method->flags & VT_METHOD_VIEW) != 0 &&
                   (method->flags & VT_DECLARATION_CUSTOMERS) == 0
               ? "the contract does not list that view under [customers]"
               : NULL;
}

/* Arguments may be JSON that only the contract's reader takes, so this reads
 * just the name. One with an escape matches no method. */
static const char *check_input(const struct vt_own *own,
                               const struct vt_address *contract,
                               struct vt_view input)
{
    const uint8_t *end = input.ptr + input.len;
    const uint8_t *first =
        input.len == 0 ? NULL : memchr(input.ptr, '"', input.len);
    const uint8_t *last =
        first == NULL ? NULL
                      : memchr(first + 1, '"', (size_t)(end - first - 1));
    char name[64] = "";

    if (last != NULL && (size_t)(last - first) <= sizeof name) {
        memcpy(name, first + 1, (size_t)(last - first - 1));
    }
    return check_method(own, contract, name);
}

static const char *check_action(const struct vt_own *own,
                                const struct vt_tx *tx)
{
    struct vt_tx_contract draft;
    struct vt_tx_invoke invoke;

    if (tx->kind == VT_TX_CONTRACT &&
        vt_tx_contract_decode(tx->payload, &draft) == VT_OK) {
        return draft.act == VT_CONTRACT_CALL
                   ? check_input(own, &draft.contract, draft.input)
               : draft.act == VT_CONTRACT_SEAL ? NULL
                                               : no_deployment;
    }
    if (tx->kind == VT_TX_INVOKE &&
        vt_tx_invoke_decode(tx->payload, &invoke) == VT_OK) {
        return invoke.act == VT_INVOKE_CALL
                   ? check_input(own, &invoke.contract, invoke.input)
                   : no_deployment;
    }
    /* Whatever else uses gas, and is no action, runs code of its own choice. */
    return vt_tx_has_flag(tx, VT_KIND_METERED) && tx->kind != VT_TX_COMPOUND &&
                   tx->kind != VT_TX_CONTRACT &&
                   !vt_tx_has_flag(tx, VT_KIND_ACTION)
               ? no_deployment
               : NULL;
}

static const char *check_actions(const struct vt_own *own,
                                 const struct vt_tx *tx)
{
    struct vt_tx_compound compound;
    const char *refusal = NULL;
    struct vt_tx action;

    if (tx->kind != VT_TX_COMPOUND ||
        vt_tx_compound_decode(tx->payload, &compound) != VT_OK) {
        return check_action(own, tx);
    }
    while (refusal == NULL &&
           vt_compound_take(tx, &compound.actions, &action)) {
        refusal = check_action(own, &action);
    }
    return refusal;
}

/* A new key takes an account over before it has the right `own` for it. */
static int takes_over(const struct vt_own *own, const struct vt_tx *tx)
{
    return tx->kind == VT_TX_KEY_ACCEPT && vt_own_is_key(own, &tx->signer) &&
           (vt_key_owns(own->state, &tx->signer, &tx->sender) ||
            vt_key_may_accept(own->state, &tx->signer, &tx->sender,
                              vt_clock_wall_ms()));
}

const char *vt_own_check_submit(const struct vt_own *own, struct vt_args *args)
{
    struct vt_tx tx;

    if (vt_tx_parse(vt_buf_view(&args->raw), &tx, NULL) != VT_OK) {
        return NULL; /* The chain says what is wrong with it. */
    }
    if (!vt_own_is(own, &tx.sender) && !takes_over(own, &tx)) {
        return "the transaction's sender is another account";
    }
    return check_actions(own, &tx);
}

const char *vt_own_check_actions(const struct vt_own *own, struct vt_args *args)
{
    const struct vt_tx tx = {.kind = VT_TX_COMPOUND,
                             .payload = vt_buf_view(&args->payload)};

    return args->has_kind ? no_deployment : check_actions(own, &tx);
}

const char *vt_own_check_call(const struct vt_own *own, struct vt_args *args)
{
    if (own->account == NULL) {
        return VT_OWN_OTHER_ACCOUNT;
    }
    args->caller = *own->account;
    args->has_caller = 1;
    if (args->has_package) {
        return no_deployment;
    }
    return args->has_method_name
               ? check_method(own, &args->address, args->method_name)
               : check_input(own, &args->address, vt_buf_view(&args->input));
}

const char *vt_own_check_contract(const struct vt_own *own,
                                  struct vt_args *args)
{
    (void)own;
    return args->has_key ? "a contract's storage has the data of others" : NULL;
}
