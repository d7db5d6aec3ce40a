/* SPDX-License-Identifier: Apache-2.0
 *
 * calls.c - applies a method's rule for the right `own`, before and after its
 * handler.
 */
#include "api/own/own.h"

#include "api/methods.h"
#include "ledger/address.h"

#include <stdio.h>

/* Her sign-in has shown whose the 20 bytes are, but scheme 0 has no keys. */
int vt_own_is(const struct vt_own *own, const struct vt_address *address)
{
    return own->account != NULL && address->b[0] != 0 &&
           vt_address_may_be_same(own->account, address);
}

bool vt_own_address_at(const struct vt_json *json, const char *path,
                       struct vt_address *out)
{
    const char *text = vt_json_text_or(json, path, "");

    return text[0] == 'v' && vt_address_parse(text, out, NULL) == VT_OK;
}

int vt_own_is_at(const struct vt_own *own, const struct vt_json *json,
                 const char *path)
{
    struct vt_address address;

    return vt_own_address_at(json, path, &address) && vt_own_is(own, &address);
}

int vt_own_is_key(const struct vt_own *own, const struct vt_address *key)
{
    return own->key != NULL && vt_address_eq(own->key, key);
}

static struct vt_own own_of(const struct vt_call *call,
                            const struct vt_snap *snap)
{
    const struct vt_caller *caller = &call->batch->caller;

    return (struct vt_own){
        .account = call->own.takes_over ? NULL : &caller->sign_in.account,
        .key = &caller->sign_in.signer,
        .state = snap->state,
        .config = call->node->args.config,
        .interfaces = caller->auth->interfaces};
}

static int names_her(const struct vt_own *own, const struct vt_args *args)
{
    const struct vt_own_rule *rule = args->method->own;

    return rule->param != NULL &&
           (vt_json_at(args->json, rule->param) == NULL
                ? rule->param_is_optional
                : vt_own_is_at(own, args->json, rule->param));
}

/* A proof shows which other entries exist, and those outside the asset ledger
 * can be guessed from their hashes. */
static int reveals_hashes(const struct vt_own *own, const struct vt_args *args)
{
    const enum vt_own_proofs proofs = args->method->own->proofs;

    return !own->config->api_own_proofs &&
           (proofs == VT_OWN_PROOFS_ALWAYS ||
            (proofs == VT_OWN_PROOFS_ON_REQUEST && args->proof));
}

/* Returns NULL, or why the call is refused. */
static const char *judge(const struct vt_own *own, struct vt_args *args)
{
    const struct vt_own_rule *rule = args->method->own;

    if (rule == NULL) {
        return "the method can show the data of other accounts";
    }
    if (rule->param != NULL && rule->member == NULL && !names_her(own, args)) {
        return VT_OWN_OTHER_ACCOUNT;
    }
    if (reveals_hashes(own, args)) {
        return "this node gives signed-in accounts no proofs of the state "
               "([api] own_proofs)";
    }
    return rule->check != NULL ? rule->check(own, args) : NULL;
}

static int trim_to_nonce(const struct vt_own *own, const struct vt_json *result,
                         struct vt_json_maker *m)
{
    static const char *const kept[] = {"address", "height",     "state_root",
                                       "nonce",   "next_nonce", "caught_up"};

    (void)own;
    vt_json_open_object(m, "result");
    for (size_t i = 0; i < sizeof kept / sizeof *kept; i++) {
        if (vt_json_at(result, kept[i]) != NULL) {
            vt_json_put(m, kept[i], vt_json_at(result, kept[i]));
        }
    }
    vt_json_open_array(m, "balances");
    return 1;
}

/* The transaction that takes an account over needs its nonce. */
static int asks_for_nonce(const struct vt_call *call,
                          const struct vt_args *args)
{
    return call->own.takes_over &&
           strcmp(args->method->name, "account.get") == 0 && !args->proof &&
           vt_address_eq(&args->address, &call->batch->caller.sign_in.account);
}

int vt_own_admit(struct vt_call *call, struct vt_args *args, uint32_t rights)
{
    static const struct vt_own_rule nonce_only = {.trim = trim_to_nonce};
    const char *refusal = "the chain is not open yet";
    struct vt_snap snap;
    struct vt_own own;

    call->own.takes_over = (rights & VT_RIGHT_OWN) == 0;
    vt_api_snap(args->chain, &snap);
    own = own_of(call, &snap);
    if (snap.state != NULL) {
        refusal = asks_for_nonce(call, args) ? NULL : judge(&own, args);
    }
    vt_api_snap_fini(&snap);
    if (refusal != NULL && call->own.takes_over) {
        refusal = "its key has yet to take the account over";
    }
    if (refusal != NULL) {
        vt_call_fail(call, VT_RPC_DENIED,
                     "a signed-in account cannot have this from %s, because "
                     "%s; that needs the right %s:%s",
                     args->method->name, refusal, args->chain->name,
                     vt_right_name(args->method->access));
        return 0;
    }
    call->own.rule =
        asks_for_nonce(call, args) ? &nonce_only : args->method->own;
    call->own.is_named = names_her(&own, args);
    (void)snprintf(call->own.chain, sizeof call->own.chain, "%s",
                   args->chain->name);
    return 1;
}

static int may_have(const struct vt_own *own, const struct vt_call *call,
                    const struct vt_json *result)
{
    const struct vt_own_rule *rule = call->own.rule;

    /* She could choose the place, and so the neighbours, of an absent entry. */
    if (rule->proofs == VT_OWN_PROOFS_OF_ENTRIES &&
        !own->config->api_own_proofs && vt_json_at(result, "proof") != NULL &&
        vt_json_is_null(vt_json_at(result, "value"))) {
        return 0;
    }
    return rule->member == NULL || call->own.is_named ||
           vt_json_is_null(vt_json_at(result, rule->member)) ||
           vt_own_is_at(own, result, rule->member);
}

static vt_status trim(const struct vt_own *own, struct vt_call *call,
                      struct vt_json **response)
{
    const struct vt_json *result = vt_json_at(*response, "result");
    struct vt_json *trimmed = NULL;
    struct vt_json_maker m;
    vt_status status;
    int is_allowed;

    if (own->state == NULL || !may_have(own, call, result)) {
        return VT_E_DENIED;
    }
    if (call->own.rule->trim == NULL) {
        return VT_OK;
    }
    vt_call_begin(call, &m);
    is_allowed = call->own.rule->trim(own, result, &m);
    status = vt_json_end(&m, &trimmed);
    vt_json_free(*response);
    *response = trimmed;
    return is_allowed ? status : VT_E_DENIED;
}

vt_status vt_own_trim_response(struct vt_call *call, struct vt_json **response)
{
    struct vt_api_chain *chain;
    struct vt_snap snap = {0};
    struct vt_own own;
    vt_status status;

    if (call->own.rule == NULL || vt_json_at(*response, "error") != NULL) {
        return VT_OK;
    }
    chain = vt_api_chain_find(call->node, call->own.chain);
    if (chain != NULL) {
        vt_api_snap(chain, &snap);
    }
    own = own_of(call, &snap);
    status = trim(&own, call, response);
    vt_api_snap_fini(&snap);
    return status;
}

/* ---- checks of the core's methods ---------------------------------------- */

const char *vt_own_check_block(const struct vt_own *own, struct vt_args *args)
{
    (void)own;
    return args->txs ? "a block has the transactions of others" : NULL;
}
