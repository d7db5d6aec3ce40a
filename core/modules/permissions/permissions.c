/* SPDX-License-Identifier: Apache-2.0
 *
 * permissions.c - reads the policy, and applies it to transactions.
 *
 * The policy is a part of the rules, and not of the state. A chain can
 * therefore be closed from its first block on, and an open one reads only
 * whether the sender is revoked.
 */
#include "modules/permissions/permissions.h"

#include "base/bytes.h"
#include "base/items.h"
#include "base/status.h"
#include "modules/anchors/schema.h"
#include "modules/bank/bank.h"
#include "modules/certificates/certificates.h"
#include "modules/governance/governance.h"
#include "modules/moves/moves.h"
#include "modules/permissions/internal.h"
#include "modules/subchains/subchains.h"
#include "wire/names.h"

#include <stdio.h>

#define PERMISSIONS_SINCE 3u
#define ANYBODY "anybody"

static const struct {
    const char *name;
    uint32_t refusal;
} permissions[VT_PERMISSION_COUNT] = {
    {"transact", VT_TX_MAY_NOT_TRANSACT},
    {"deploy", VT_TX_MAY_NOT_DEPLOY},
    {"register_assets", VT_TX_MAY_NOT_REGISTER},
    {"create_chains", VT_TX_MAY_NOT_CREATE_CHAIN}};

/* ---- the policy ---------------------------------------------------------- */

struct vt_policy vt_policy_of(const struct vt_exec *x)
{
    return (struct vt_policy){x->rules, &x->block.now};
}

const char *vt_permission_name(uint32_t index)
{
    return permissions[index].name;
}

const char *vt_permission_roles(const struct vt_rules *rules, uint32_t index)
{
    const struct permission_rules *p = &rules->permissions;
    const char *const lists[] = {p->transact, p->deploy, p->register_assets,
                                 p->create_chains};

    return lists[index];
}

static int is_list_of_roles(const char *list)
{
    const char *item;
    size_t count = 0;

    for (size_t len; (len = vt_item_next(&list, &item)) > 0; count++) {
        const struct vt_view role = vt_view_of(item, len);

        if (!vt_roles_are_good(role) ||
            vt_view_eq(role, vt_view_str(ANYBODY))) {
            return 0;
        }
    }
    return count > 0;
}

vt_status vt_permissions_configure(const struct vt_chain_config *config,
                                   struct vt_rules *rules, struct vt_err *err)
{
    const struct vt_permission_config *from = &config->permissions;
    struct permission_rules *to = &rules->permissions;
    const size_t size = sizeof to->transact;

    (void)snprintf(to->transact, size, "%s", from->transact);
    (void)snprintf(to->deploy, size, "%s", from->deploy);
    (void)snprintf(to->register_assets, size, "%s", from->register_assets);
    (void)snprintf(to->create_chains, size, "%s", from->create_chains);
    for (uint32_t i = 0; i < VT_PERMISSION_COUNT; i++) {
        const char *roles = vt_permission_roles(rules, i);

        if (strcmp(roles, ANYBODY) == 0) {
            continue;
        }
        if (rules->version < PERMISSIONS_SINCE) {
            return vt_err_set(err, VT_E_INVALID,
                              "[permissions] %s needs [chain] rules = %u",
                              permissions[i].name, PERMISSIONS_SINCE);
        }
        if (!is_list_of_roles(roles)) {
            return vt_err_set(err, VT_E_INVALID,
                              "[permissions] %s is '%.60s'; write " ANYBODY
                              " alone, or roles in a-z, 0-9, _ and -, "
                              "separated by commas",
                              permissions[i].name, roles);
        }
        to->restricted |= 1u << i;
    }
    return VT_OK;
}

/* ---- what an account may do ---------------------------------------------- */

const char *vt_permissions_exemption(struct vt_policy policy,
                                     struct vt_ledger_store *store,
                                     const struct vt_address *account)
{
    /* Without a key, it acts only in a permitted call or by its own timer. */
    if (account->b[0] == 0 ||
        (policy.rules->version >= VT_RULES_ADDRESSES &&
         vt_address_identify(policy.rules, store, account).kind ==
             VT_ADDRESS_CONTRACT)) {
        return "contract";
    }
    if (vt_governor_index(policy.rules, policy.now, account) != UINT32_MAX) {
        return "governor";
    }
    if (vt_is_validator(policy.now, account)) {
        return "validator";
    }
    return vt_is_registrar(store, policy.rules, account) ? "registrar" : NULL;
}

static int is_revoked(struct vt_policy policy, struct vt_ledger_store *store,
                      const struct vt_address *account)
{
    const struct vt_address alias = vt_ethereum_form(account);
    uint8_t chains;

    return policy.rules != NULL &&
           policy.rules->version >= VT_RULES_REVOKED_ACCOUNTS &&
           (vt_revoked_account_load(store, account, &chains) ||
            vt_revoked_account_load(store, &alias, &chains));
}

uint32_t vt_permissions_lacking(struct vt_policy policy,
                                struct vt_ledger_store *store, int64_t time_ms,
                                const struct vt_address *account,
                                uint32_t wanted)
{
    uint32_t lacking =
        policy.rules == NULL
            ? 0
            : wanted & (uint32_t)policy.rules->permissions.restricted;

    if (lacking != 0) {
        const struct vt_view held =
            vt_signer_roles(policy.rules, store, account, time_ms);

        for (uint32_t i = 0; i < VT_PERMISSION_COUNT; i++) {
            if (vt_roles_have_any(held, vt_permission_roles(policy.rules, i))) {
                lacking &= ~(1u << i);
            }
        }
    }
    if ((wanted & VT_MAY_TRANSACT) != 0 && is_revoked(policy, store, account)) {
        lacking |= VT_MAY_TRANSACT;
    }
    if ((lacking & VT_MAY_TRANSACT) != 0 &&
        vt_permissions_exemption(policy, store, account) != NULL) {
        lacking &= ~(uint32_t)VT_MAY_TRANSACT;
    }
    return lacking;
}

int vt_may_transact(struct vt_exec *x, const struct vt_address *account)
{
    return vt_permissions_lacking(vt_policy_of(x), x->store, x->block.time_ms,
                                  account, VT_MAY_TRANSACT) == 0;
}

/* ---- what a transaction needs -------------------------------------------- */

/* Returns `out`, or NULL for an action that can only fail. */
static const void *decode(const struct vt_exec *x, const struct vt_tx *action,
                          union vt_any_record *out)
{
    const struct vt_tx_type *type = vt_tx_type_find(action->kind);

    return type != NULL && type->since <= x->rules->version &&
                   vt_record_decode(type->record, action->payload, out) == VT_OK
               ? out
               : NULL;
}

/* The modules that this one uses cannot include its header, so their kinds are
 * listed here instead of having a `needs` hook. */
static uint32_t needs_of_used_modules(uint16_t kind, const void *payload)
{
    const struct vt_tx_subchain *subchain = payload;

    if (kind == VT_TX_ASSET_REGISTER ||
        kind == VT_TX_ASSET_REGISTER_CONTROLLED) {
        return VT_MAY_TRANSACT | VT_MAY_REGISTER_ASSETS;
    }
    return kind == VT_TX_SUBCHAIN && subchain->act == VT_SUBCHAIN_REGISTER
               ? VT_MAY_TRANSACT | VT_MAY_CREATE_CHAINS
               : VT_MAY_TRANSACT;
}

static uint32_t needs_of(struct vt_exec *x, const struct vt_tx *tx,
                         const void *payload)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);

    if (payload == NULL) {
        return VT_MAY_TRANSACT;
    }
    return type->needs != NULL ? type->needs(x, tx, payload)
                               : needs_of_used_modules(tx->kind, payload);
}

uint32_t vt_permissions_needed(struct vt_exec *x, const struct vt_tx *action)
{
    union vt_any_record payload;

    return needs_of(x, action, decode(x, action, &payload));
}

/* An account that may not transact could otherwise spend its gas as the fee of
 * something that needs no role, before the governors return its funds. */
static int overpays(const struct vt_exec *x, const struct vt_tx *tx)
{
    return vt_amount_cmp(tx->fee, vt_tx_fee_min(x->rules, tx)) > 0;
}

/* The ledger waives the fee of what must never be prevented, such as an
 * attestation or an exit claim, and only while it is valid. A stranger can
 * therefore not repeat it. */
static int is_essential(struct vt_exec *x, const struct vt_tx *tx,
                        const void *payload)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    const struct vt_tx_anchor *anchor = payload;
    const struct vt_tx_move *move = payload;

    if (payload == NULL || overpays(x, tx)) {
        return 0;
    }
    if (tx->kind == VT_TX_ANCHOR) {
        struct vt_anchor last;

        vt_anchor_load(x->store, &anchor->chain, &tx->sender, &last);
        return anchor->height > last.height &&
               vt_is_attester(x, &anchor->chain, &tx->sender);
    }
    /* A transfer that passes through this chain is free, but it is a payment.
     */
    return type->waive_fee != NULL &&
           (tx->kind != VT_TX_MOVE || !vt_move_is_send(move)) &&
           type->waive_fee(x, tx, payload) == VT_TX_DONE;
}

/* Most admissions read nothing through their store, and so need no memory. */
static int needs_no_check(struct vt_exec *x, const struct vt_address *sender)
{
    const struct vt_address alias = vt_ethereum_form(sender);
    uint8_t chains;
    vt_status status;

    if (x->rules->permissions.restricted != 0) {
        return 0;
    }
    if (!x->is_admission) {
        return !is_revoked(vt_policy_of(x), x->store, sender);
    }
    status = vt_revoked_account_get(x->store->parent, sender, &chains);
    if (status == VT_E_NOTFOUND) {
        status = vt_revoked_account_get(x->store->parent, &alias, &chains);
    }
    return status == VT_E_NOTFOUND || vt_store_fail(x->store, status) != VT_OK;
}

uint32_t vt_permissions_screen(struct vt_exec *x, const struct vt_tx *tx,
                               const void *payload)
{
    uint32_t lacking;

    if (needs_no_check(x, &tx->sender)) {
        return VT_TX_DONE;
    }
    lacking = vt_permissions_lacking(
        vt_policy_of(x), x->store, x->block.time_ms, &tx->sender,
        needs_of(x, tx, payload) | (overpays(x, tx) ? VT_MAY_TRANSACT : 0));
    return lacking == 0 || is_essential(x, tx, payload)
               ? VT_TX_DONE
               : permissions[__builtin_ctz(lacking)].refusal;
}

uint32_t vt_permissions_check(struct vt_exec *x, const struct vt_tx *action)
{
    union vt_any_record payload;

    return needs_no_check(x, &action->sender)
               ? VT_TX_DONE
               : vt_permissions_screen(x, action, decode(x, action, &payload));
}
