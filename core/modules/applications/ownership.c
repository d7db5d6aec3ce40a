/* SPDX-License-Identifier: Apache-2.0
 *
 * ownership.c - hands an application over to a new owner.
 *
 * Its contracts and files go with it. The old owner could otherwise still
 * change its code, or suspend it by erasing its bundle.
 */
#include "modules/applications/internal.h"

#include "config/roles.h"
#include "modules/certificates/certificates.h"
#include "modules/contracts/contracts.h"
#include "modules/hosting/hosting.h"
#include "modules/ownership/ownership.h"

static uint32_t pass_contracts(struct vt_exec *x,
                               const struct vt_application *app,
                               const struct vt_address *to)
{
    struct vt_tx_app_publish version;
    struct vt_contract contract;
    struct vt_address address;

    vt_app_version_load(x->store, app->current, app->name, &version);
    while (vt_address_item_take(&version.contracts, &address)) {
        vt_contract_load(x->store, &address, &contract);
        if (vt_address_eq(&contract.owner, &app->owner)) {
            vt_contract_set_owner(x, &address, to);
        } else if (!vt_address_eq(&contract.owner, to) &&
                   !vt_address_eq(&contract.owner, &vt_address_black_hole)) {
            return VT_TX_CONTRACT_ELSEWHERE;
        }
    }
    return VT_TX_DONE;
}

static void pass_files(struct vt_exec *x, const struct vt_application *app,
                       uint32_t number, const struct vt_address *to)
{
    struct vt_tx_app_publish version;

    if (vt_app_version_load(x->store, number, app->name, &version)) {
        vt_file_hand_over(x, &version.bundle, &app->owner, to);
        vt_file_hand_over(x, &version.source, &app->owner, to);
    }
}

/* If the current bundle stayed behind, another account could erase it, or
 * decide whether it is ever stored again. */
static uint32_t check_bundle(struct vt_exec *x,
                             const struct vt_application *app)
{
    struct vt_tx_app_publish version;
    struct vt_hosted_file bundle;
    struct vt_address keeper;

    if (!vt_app_version_load(x->store, app->current, app->name, &version)) {
        return VT_TX_DONE;
    }
    vt_hosted_file_load(x->store, &version.bundle, &bundle);
    keeper = vt_file_keeper(x->store, &bundle);
    return bundle.copies > 0 && vt_address_eq(&keeper, &app->owner)
               ? VT_TX_DONE
               : VT_TX_BUNDLE_ELSEWHERE;
}

static uint32_t take_over(struct vt_exec *x, struct vt_application *app,
                          const struct vt_address *to)
{
    uint32_t code;

    if (!vt_participant_certificate(x->store, to, x->block.time_ms,
                                    VT_ROLE_APPLICATION, &app->certificate)) {
        return VT_TX_NO_APP_CERTIFICATE;
    }
    code = pass_contracts(x, app, to);
    pass_files(x, app, app->current, to);
    for (uint32_t i = 0; i < app->versions && i < VT_APP_VERSIONS_PASSED; i++) {
        pass_files(x, app, app->versions - i, to);
    }
    app->owner = *to;
    vt_application_save(x->store, app->name, app);
    return code == VT_TX_DONE ? check_bundle(x, app) : code;
}

uint32_t vt_app_ownership_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_app_ownership *p)
{
    struct vt_application app;
    uint32_t code;

    if (!vt_application_load(x->store, p->name, &app)) {
        return VT_TX_NO_APPLICATION;
    }
    code = vt_ownership_take(x, tx,
                             &(struct vt_ownership_step){p->act, p->name,
                                                         app.owner, p->to,
                                                         VT_TX_NOT_APP_OWNER});
    return code == VT_TX_DONE && p->act == VT_OWNERSHIP_ACCEPT
               ? take_over(x, &app, &tx->sender)
               : code;
}
