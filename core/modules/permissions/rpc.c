/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - permissions.get: the policy, and what one account may do.
 */
#include "api/methods/rpc_account.h"
#include "api/own/own.h"
#include "config/roles.h"
#include "modules/certificates/certificates.h"
#include "modules/permissions/permissions.h"

static void put_certificate(struct vt_answer *a, int64_t time_ms,
                            const struct vt_address *account)
{
    struct vt_ledger_store *store = vt_answer_store(a);
    const struct vt_address form =
        vt_participant_form(a->d.rules, store, account);
    struct vt_tx_participant binding;
    struct vt_certificate c;

    if (!vt_participant_load(store, &form, &binding) ||
        !vt_certificate_load(store, &binding.certificate, &c)) {
        vt_json_put_text(&a->json, "status", "none");
        return;
    }
    vt_json_put_text(&a->json, "status",
                     c.state == VT_CERTIFICATE_REVOKED    ? "revoked"
                     : (uint64_t)time_ms > c.not_after_ms ? "expired"
                                                          : "valid");
    vt_json_put_hash(&a->json, "certificate", &binding.certificate);
    vt_json_put_view(&a->json, "roles", binding.roles);
    vt_describe_number(&a->d, "not_after_ms", c.not_after_ms);
    vt_json_put_bool(&a->json, "publisher",
                     (c.roles & VT_ROLE_APPLICATION) != 0);
}

static void put_account(struct vt_answer *a, struct vt_policy policy,
                        int64_t time_ms, const struct vt_address *account)
{
    struct vt_ledger_store *store = vt_answer_store(a);
    const char *exemption = vt_permissions_exemption(policy, store, account);
    struct vt_return_order order;
    uint8_t revoked_by;

    vt_json_open_object(&a->json, "account");
    vt_describe_address(&a->d, "address", *account);
    put_certificate(a, time_ms, account);
    if (vt_revoked_account_load(store, account, &revoked_by) &&
        (revoked_by & VT_REVOKED_ON_MAIN) != 0) {
        vt_json_put_bool(&a->json, "revoked_on_main", 1);
    }
    if (exemption != NULL) {
        vt_json_put_text(&a->json, "exempt_as", exemption);
    }
    if (vt_return_order_find(store, time_ms, account, &order)) {
        VT_ANSWER_RECORD(a, "return", return_order, &order);
    }
    vt_json_close(&a->json);
}

void vt_compute_permissions_get(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_chain_status *status = &args->snap->status;
    const struct vt_policy policy = {status->rules, status->electorate};
    const int64_t time_ms = vt_api_next_time_ms(args->snap);

    vt_json_open_array(&a->json, "permissions");
    for (uint32_t i = 0; i < VT_PERMISSION_COUNT; i++) {
        vt_json_open_object(&a->json, NULL);
        vt_json_put_text(&a->json, "name", vt_permission_name(i));
        vt_json_put_text(&a->json, "roles",
                         vt_permission_roles(policy.rules, i));
        if (args->has_address) {
            vt_json_put_bool(
                &a->json, "granted",
                vt_permissions_lacking(policy, vt_answer_store(a), time_ms,
                                       &args->address,
                                       VT_MAY_TRANSACT | 1u << i) == 0);
        }
        vt_json_close(&a->json);
    }
    vt_json_close(&a->json);
    if (args->has_address) {
        put_account(a, policy, time_ms, &args->address);
    }
}

/* A registrar must know an account's roles, or an approval would drop them. */
const char *vt_own_check_permissions(const struct vt_own *own,
                                     struct vt_args *args)
{
    struct vt_tx_registrars set;

    if (!args->has_address || vt_own_is(own, &args->address)) {
        return NULL;
    }
    return own->account != NULL &&
                   vt_registrars_get(args->chain->rules, own->state, &set) ==
                       VT_OK &&
                   vt_address_find_named(args->chain->rules,
                                         vt_address_list(set.list), set.count,
                                         own->account) != UINT32_MAX
               ? NULL
               : VT_OWN_OTHER_ACCOUNT;
}
