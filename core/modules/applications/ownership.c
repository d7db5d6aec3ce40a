/* SPDX-License-Identifier: Apache-2.0
 *
 * ownership.c - hands an application over to a new owner.
 *
 * Its contracts and files go with it. The old owner could otherwise still
 * change its code, or suspend it by erasing its bundle. The current bundle of
 * another application stays, because the new owner could suspend that one.
 */
#include "modules/applications/internal.h"

#include "base/bytes.h"
#include "config/roles.h"
#include "modules/certificates/certificates.h"
#include "modules/contracts/contracts.h"
#include "modules/hosting/hosting.h"
#include "modules/ownership/ownership.h"

#define INDEX_SINCE 3u
/* How many older applications a transaction adds to the index by bundle. */
#define INDEXED_BY_VERSION 2u
#define INDEXED_BY_STEP 500u

/* ---- the index by bundle ------------------------------------------------- */

static void index_current(struct vt_exec *x, const struct vt_application *app)
{
    struct vt_tx_app_publish version;

    if (vt_app_version_load(x->store, app->current, app->name, &version)) {
        vt_bundle_user_save(x->store, &version.bundle, app->name, app->name);
    }
}

/* Returns 1 once the index has all applications. */
static int index_older(struct vt_exec *x, uint32_t count)
{
    struct vt_bundle_indexing indexing;
    struct vt_application app;
    struct vt_scan scan;

    vt_bundle_indexing_load(x->store, &indexing);
    if (indexing.is_complete) {
        return 1;
    }
    vt_application_seek(indexing.last, 0, &scan);
    scan.has_started = indexing.last.len > 0;
    for (; count > 0 && vt_application_next(x->store, &scan, &app); count--) {
        index_current(x, &app);
        indexing.last = app.name;
    }
    indexing.is_complete = count > 0;
    vt_bundle_indexing_save(x->store, &indexing);
    return indexing.is_complete;
}

void vt_app_set_current(struct vt_exec *x, struct vt_application *app,
                        uint32_t number)
{
    const uint32_t before = app->current;
    struct vt_tx_app_publish old;

    app->current = number;
    vt_application_save(x->store, app->name, app);
    if (x->rules->version < INDEX_SINCE) {
        return;
    }
    if (vt_app_version_load(x->store, before, app->name, &old)) {
        vt_bundle_user_delete(x->store, &old.bundle, app->name);
    }
    index_current(x, app);
    (void)index_older(x, INDEXED_BY_VERSION);
}

static int serves_another(struct vt_exec *x, const struct vt_hash *file,
                          const struct vt_application *app)
{
    struct vt_scan scan;
    struct vt_view name;

    vt_bundle_user_seek(file, vt_view_of(NULL, 0), VT_HASH_LEN, &scan);
    while (vt_bundle_user_next(x->store, &scan, &name)) {
        if (!vt_view_eq(name, app->name)) {
            return 1;
        }
    }
    return 0;
}

/* ---- the acceptance ------------------------------------------------------ */

static uint32_t pass_contracts(struct vt_exec *x,
                               const struct vt_application *app,
                               const struct vt_address *to)
{
    struct vt_tx_app_publish version;
    struct vt_contract contract;
    struct vt_address address;

    vt_app_version_load(x->store, app->current, app->name, &version);
    while (vt_address_item_take(&version.contracts, &address)) {
        /* A retired contract keeps its owner, and has no code to change. */
        if (vt_address_standing(x->store, &address) == VT_STANDING_RETIRED) {
            continue;
        }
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

static void pass_file(struct vt_exec *x, const struct vt_application *app,
                      const struct vt_hash *file, const struct vt_address *to)
{
    if (!serves_another(x, file, app)) {
        vt_file_hand_over(x, file, &app->owner, to);
    }
}

static void pass_files(struct vt_exec *x, const struct vt_application *app,
                       uint32_t number, const struct vt_address *to)
{
    struct vt_tx_app_publish version;

    if (vt_app_version_load(x->store, number, app->name, &version)) {
        pass_file(x, app, &version.bundle, to);
        pass_file(x, app, &version.source, to);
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
    const struct vt_address form = vt_participant_form(x->rules, x->store, to);
    uint32_t code;

    if (!vt_participant_certificate(x->store, &form, x->block.time_ms,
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
    int is_indexed;

    if (!vt_application_load(x->store, p->name, &app)) {
        return VT_TX_NO_APPLICATION;
    }
    code = vt_ownership_take(x, tx,
                             &(struct vt_ownership_step){p->act, p->name,
                                                         app.owner, p->to,
                                                         VT_TX_NOT_APP_OWNER});
    if (code != VT_TX_DONE) {
        return code;
    }
    is_indexed = index_older(x, INDEXED_BY_STEP);
    if (p->act != VT_OWNERSHIP_ACCEPT) {
        return VT_TX_DONE;
    }
    return is_indexed ? take_over(x, &app, &tx->sender)
                      : VT_TX_BUNDLES_NOT_INDEXED;
}
