/* SPDX-License-Identifier: Apache-2.0
 *
 * publish.c - publishes, rolls back and retires applications.
 */
#include "base/bytes.h"
#include "config/roles.h"
#include "modules/applications/internal.h"
#include "modules/certificates/certificates.h"
#include "modules/contracts/contracts.h"
#include "modules/hosting/hosting.h"
#include "modules/permissions/permissions.h"
#include "wire/names.h"

static uint32_t check_file(struct vt_exec *x, const struct vt_address *owner,
                           const struct vt_hash *id)
{
    struct vt_hosted_file file;
    struct vt_address keeper;

    if (!vt_hosted_file_load(x->store, id, &file) || file.copies == 0) {
        return VT_TX_NO_HOSTED_FILE;
    }
    keeper = vt_file_keeper(x->store, &file);
    return vt_address_eq(&keeper, owner) ? VT_TX_DONE : VT_TX_NOT_FILE_OWNER;
}

/* A contract that is in the application already may stay, even if it has become
 * immutable since. */
static int may_join(struct vt_exec *x, const struct vt_application *app,
                    const struct vt_address *address)
{
    struct vt_deployment deployment;
    struct vt_contract contract;
    struct vt_view name;

    if (vt_app_contract_load(x->store, address, &name)) {
        return vt_view_eq(name, app->name);
    }
    vt_deployment_load(x->store, address, &deployment);
    return vt_contract_load(x->store, address, &contract) &&
           vt_address_eq(&contract.owner, &app->owner) && deployment.is_package;
}

static int has_all_names(struct vt_view list, struct vt_view names)
{
    size_t start = 0;

    for (size_t i = 0; i <= names.len; i++) {
        if (i < names.len && names.ptr[i] != ',') {
            continue;
        }
        if (i > start &&
            !vt_list_has_name(list, vt_view_of(names.ptr + start, i - start))) {
            return 0;
        }
        start = i + 1;
    }
    return 1;
}

static uint32_t count_immutable(struct vt_exec *x, struct vt_view list)
{
    struct vt_contract contract;
    struct vt_address address;
    uint32_t count = 0;

    while (vt_address_item_take(&list, &address)) {
        count += vt_contract_load(x->store, &address, &contract) &&
                 vt_address_eq(&contract.owner, &vt_address_black_hole);
    }
    return count;
}

/* Users trust immutable contracts not to lock their funds in. The publisher
 * could do that with a suspension, if it could take an exit away, or drop one
 * contract so that its calls to the others are refused. */
static int keeps_exits(struct vt_exec *x,
                       const struct vt_tx_app_publish *current,
                       const struct vt_tx_app_publish *next)
{
    const uint32_t kept = count_immutable(x, next->contracts);

    return kept == 0 ||
           (kept == count_immutable(x, current->contracts) &&
            has_all_names(next->exit_methods, current->exit_methods));
}

/* A fee that nobody can pay would lock the funds in as well. A period of zero
 * buys a single call, which is the least. */
static int keeps_price(struct vt_exec *x,
                       const struct vt_tx_app_publish *current,
                       const struct vt_tx_app_publish *next)
{
    return x->rules->version < VT_RULES_ENDINGS ||
           vt_amount_is_zero(next->use_fee) ||
           (vt_amount_cmp(next->use_fee, current->use_fee) <= 0 &&
            next->use_period_ms >= current->use_period_ms) ||
           count_immutable(x, next->contracts) == 0;
}

/* `next` is NULL to retire it. */
static uint32_t switch_contracts(struct vt_exec *x,
                                 const struct vt_application *app,
                                 const struct vt_tx_app_publish *next)
{
    const struct vt_view joining =
        next == NULL ? vt_view_of(NULL, 0) : next->contracts;
    struct vt_tx_app_publish current;
    struct vt_address address;

    vt_app_version_load(x->store, app->current, app->name, &current);
    for (struct vt_view list = joining;
         vt_address_item_take(&list, &address);) {
        if (!may_join(x, app, &address)) {
            return VT_TX_FOREIGN_CONTRACT;
        }
    }
    if (next != NULL && !keeps_exits(x, &current, next)) {
        return VT_TX_EXIT_REMOVED;
    }
    if (next != NULL && !keeps_price(x, &current, next)) {
        return VT_TX_USE_FEE_RAISED;
    }
    while (vt_address_item_take(&current.contracts, &address)) {
        vt_app_contract_delete(x->store, &address);
    }
    for (struct vt_view list = joining;
         vt_address_item_take(&list, &address);) {
        vt_app_contract_save(x->store, &address, app->name);
    }
    return VT_TX_DONE;
}

static uint32_t make_current(struct vt_exec *x, struct vt_application *app,
                             uint32_t number,
                             const struct vt_tx_app_publish *version)
{
    const struct vt_address form =
        vt_participant_form(x->rules, x->store, &app->owner);
    uint32_t code;

    if (!vt_participant_certificate(x->store, &form, x->block.time_ms,
                                    VT_ROLE_APPLICATION, &app->certificate)) {
        return VT_TX_NO_APP_CERTIFICATE;
    }
    code = check_file(x, &app->owner, &version->bundle);
    code = code == VT_TX_DONE ? switch_contracts(x, app, version) : code;
    vt_app_set_current(x, app, number);
    return code;
}

struct vt_amount vt_app_publish_charge(const struct vt_rules *rules,
                                       const struct vt_tx *tx)
{
    (void)tx;
    return vt_amount_u64(rules->fees.application);
}

uint32_t vt_app_publish_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_app_publish *p)
{
    struct vt_application app;
    uint32_t code = VT_TX_DONE;

    if (!vt_application_load(x->store, p->name, &app)) {
        app = (struct vt_application){.name = p->name, .owner = tx->sender};
    }
    if (!vt_address_eq(&app.owner, &tx->sender)) {
        return VT_TX_NOT_APP_OWNER;
    }
    if (!vt_hash_is_zero(&p->source)) {
        code = check_file(x, &tx->sender, &p->source);
    }
    vt_app_version_save(x->store, ++app.versions, p->name, p);
    return code == VT_TX_DONE ? make_current(x, &app, app.versions, p) : code;
}

/* Retiring needs no certificate, so that an owner can always free its
 * contracts.
 */
uint32_t vt_app_select_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_app_select *p)
{
    struct vt_tx_app_publish version;
    struct vt_application app;

    if (!vt_application_load(x->store, p->name, &app) ||
        p->version > app.versions) {
        return VT_TX_NO_APPLICATION;
    }
    if (!vt_address_eq(&app.owner, &tx->sender)) {
        return VT_TX_NOT_APP_OWNER;
    }
    if (p->version > 0) {
        vt_app_version_load(x->store, p->version, p->name, &version);
        return make_current(x, &app, p->version, &version);
    }
    (void)switch_contracts(x, &app, NULL);
    vt_app_set_current(x, &app, 0);
    return VT_TX_DONE;
}

uint32_t vt_app_publish_needs(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_tx_app_publish *p)
{
    (void)x, (void)tx, (void)p;
    return VT_MAY_TRANSACT | VT_MAY_DEPLOY;
}

uint32_t vt_app_select_needs(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_app_select *p)
{
    (void)x, (void)tx;
    return VT_MAY_TRANSACT | (p->version > 0 ? VT_MAY_DEPLOY : 0);
}
