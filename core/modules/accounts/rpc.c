/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - the method account.keys.
 */
#include "api/methods.h"
#include "api/own/own.h"
#include "modules/accounts/accounts.h"

void vt_compute_account_keys(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_ledger_store *store = vt_answer_store(a);
    struct vt_account_keys keys;

    vt_keys_of(store, &args->address, &keys);
    vt_describe_address(&a->d, "address", args->address);
    vt_account_keys_describe(&a->d, &keys);
    vt_json_open_array(&a->json, "limited_keys");
    for (uint32_t i = 0; i < keys.limited_count; i++) {
        struct vt_tx_key_limit terms;

        vt_limited_key_load(store, &args->address, &keys.limited[i], &terms);
        VT_ANSWER_RECORD(a, NULL, limited_key, &terms);
    }
    vt_json_close(&a->json);
}

/* Guardians and new keys must see what they approve or accept. */
const char *vt_own_check_keys(const struct vt_own *own, struct vt_args *args)
{
    const char *text = vt_json_text_or(args->json, "account", NULL);
    struct vt_address account = args->address;
    struct vt_account_keys keys = {0};
    int has_part;

    if (text != NULL && vt_address_parse(text, &account, NULL) != VT_OK) {
        return VT_OWN_OTHER_ACCOUNT;
    }
    has_part = vt_own_is(own, &account);
    (void)vt_account_keys_get(own->state, &account, &keys);
    for (uint32_t i = 0; i < keys.guardian_count; i++) {
        has_part |= vt_own_is(own, &keys.guardians[i].address);
    }
    return has_part || vt_own_is_key(own, &keys.key) ||
                   vt_own_is_key(own, &keys.offered) ||
                   vt_own_is_key(own, &keys.recovery_key)
               ? NULL
               : VT_OWN_OTHER_ACCOUNT;
}
