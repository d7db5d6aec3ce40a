/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_access.c - who the caller is, and how one signs in and out.
 */
#include "api/methods.h"

#include "base/bytes.h"
#include "base/items.h"

static void put_rights(struct vt_json_maker *m, uint32_t rights)
{
    vt_json_open_array(m, "rights");
    for (uint32_t bit = 1; bit <= VT_RIGHT_OWN; bit <<= 1U) {
        if ((rights & bit) != 0) {
            vt_json_put_text(m, NULL, vt_right_name(bit));
        }
    }
    vt_json_close(m);
}

static void put_caller(struct vt_json_maker *m, const struct vt_caller *caller)
{
    const int64_t expires_ms = caller->is_signed_in ? caller->sign_in.expires_ms
                                                    : caller->grant.expires_ms;
    const struct vt_view audience = vt_sign_in_audience(
        &caller->sign_in, caller->is_signed_in
                              ? caller->auth->node->args.config->api_sign_in
                              : "");

    if (audience.len > 0) {
        vt_json_put_view(m, "audience", audience);
    } else {
        vt_json_put_null(m, "audience");
    }
    if (caller->principal[0] != '\0') {
        vt_json_put_text(m, "principal", caller->principal);
    } else {
        vt_json_put_null(m, "principal");
    }
    if (expires_ms != 0) {
        vt_show_u64(m, "expires_ms", (uint64_t)expires_ms);
    } else {
        vt_json_put_null(m, "expires_ms");
    }
}

static void put_offers(struct vt_json_maker *m, const struct vt_auth *auth)
{
    const struct vt_node_config *config = auth->node->args.config;
    const char *list = auth->sign_ins != NULL ? config->api_sign_in : "";
    const char *item;
    size_t len;

    vt_json_open_array(m, "sign_in");
    while ((len = vt_item_next(&list, &item)) > 0) {
        vt_json_put_view(m, NULL, vt_view_of(item, len));
    }
    vt_json_close(m);
    vt_show_u64(m, "sign_in_max_ms", config->api_sign_in_max_ns / 1000000);
    if (auth->oidc == NULL) {
        vt_json_put_null(m, "oidc");
        return;
    }
    vt_json_open_object(m, "oidc");
    vt_json_put_text(m, "issuer", config->api_oidc_issuer);
    vt_json_put_text(m, "client_id", config->api_oidc_audience);
    vt_json_close(m);
}

/* Without a name, it is the first on which the caller is signed in. */
static const struct vt_api_chain *choose_chain(const struct vt_caller *caller,
                                               const struct vt_args *args)
{
    struct vt_api_node *node = caller->auth->node;

    if (args->has_asked_chain) {
        return vt_api_chain_find(node, args->asked_chain);
    }
    for (uint32_t i = 0; caller->is_signed_in && i < node->chain_count; i++) {
        if ((vt_caller_rights(caller, node->chains[i]->name) & VT_RIGHT_OWN) !=
            0) {
            return node->chains[i];
        }
    }
    return NULL;
}

void vt_compute_access_get(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_caller *caller = &a->call->batch->caller;
    const struct vt_api_chain *chain = choose_chain(caller, args);
    const uint32_t rights =
        chain == NULL ? 0 : vt_caller_rights(caller, chain->name);

    if (args->has_asked_chain && rights == 0 &&
        vt_caller_meets_outage(caller, args->asked_chain)) {
        vt_answer_fail(a, VT_RPC_BUSY, "the chain " VT_CHAIN_OUTAGE_TEXT);
        return;
    }
    put_rights(&a->json, args->has_asked_chain ? rights : 0);
    vt_json_put_bool(&a->json, "granted",
                     args->has_asked_chain && rights != 0 &&
                         vt_caller_is_granted(caller, chain->name));
    /* A token only claims its account. The right shows that the key rules it.
     */
    if (chain != NULL && (rights & VT_RIGHT_OWN) != 0) {
        vt_show_address(&a->json, "account", chain->rules,
                        &caller->sign_in.account);
    } else {
        vt_json_put_null(&a->json, "account");
    }
    put_caller(&a->json, caller);
    put_offers(&a->json, caller->auth);
}

void vt_compute_access_sign_out(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_err err = VT_ERR_INIT;
    const vt_status status = vt_auth_sign_out(&a->call->batch->caller, &err);

    (void)args;
    if (status == VT_OK) {
        vt_json_put_bool(&a->json, "ended", 1);
    } else {
        vt_answer_fail(a, status == VT_E_INVALID ? VT_RPC_DENIED : VT_RPC_BUSY,
                       "%s", err.text);
    }
}
