/* SPDX-License-Identifier: Apache-2.0
 *
 * use.c - sells calls and periods, and admits calls to an application's
 * contracts.
 */
#include "base/bytes.h"
#include "config/roles.h"
#include "modules/applications/prepaid.h"
#include "modules/certificates/certificates.h"
#include "modules/contracts/contracts.h"
#include "modules/hosting/hosting.h"

/* A renewal leaves the old certificate valid, and revoking an account ends only
 * the one to which it is bound. */
static int is_certified(struct vt_ledger_store *store,
                        const struct vt_rules *rules,
                        const struct vt_application *app, int64_t time_ms)
{
    struct vt_hash present;

    return rules->version >= VT_RULES_ENROLLMENTS
               ? vt_participant_certificate(store, &app->owner, time_ms,
                                            VT_ROLE_APPLICATION, &present)
               : vt_certificate_is_valid(store, &app->certificate, time_ms);
}

enum vt_app_state vt_app_find(struct vt_ledger_store *store,
                              const struct vt_rules *rules, struct vt_view name,
                              int64_t time_ms, struct vt_app *out)
{
    static const enum vt_app_state by_rent[] = {
        [VT_RENT_PAID] = VT_APP_ACTIVE,
        [VT_RENT_WARNING] = VT_APP_RENT_WARNING,
        [VT_RENT_GRACE] = VT_APP_RENT_GRACE,
        [VT_RENT_SUSPENDED] = VT_APP_RENT_UNPAID,
        [VT_RENT_ERASED] = VT_APP_ERASED};

    vt_application_load(store, name, &out->entry);
    if (!vt_app_version_load(store, out->entry.current, name, &out->version)) {
        return VT_APP_RETIRED;
    }
    vt_hosted_file_load(store, &out->version.bundle, &out->bundle);
    if (!is_certified(store, rules, &out->entry, time_ms)) {
        return VT_APP_NO_CERTIFICATE;
    }
    return by_rent[vt_rent_state(rules, &out->bundle, time_ms)];
}

static enum vt_app_state find(struct vt_exec *x, struct vt_view name,
                              struct vt_app *out)
{
    return vt_app_find(x->store, x->rules, name, x->block.time_ms, out);
}

/* ---- paying -------------------------------------------------------------- */

struct vt_amount vt_app_pay_charge(const struct vt_rules *rules,
                                   const struct vt_tx *tx)
{
    struct vt_tx_app_pay p;

    (void)rules;
    return vt_tx_app_pay_decode(tx->payload, &p) == VT_OK ? p.fee_max
                                                          : vt_amount_u64(0);
}

struct vt_view vt_applications_paid_contracts(struct vt_exec *x,
                                              const struct vt_tx *action)
{
    struct vt_tx_app_pay p;
    struct vt_app app;

    return action->kind == VT_TX_APP_PAY &&
                   vt_tx_app_pay_decode(action->payload, &p) == VT_OK &&
                   find(x, p.name, &app) != VT_APP_RETIRED
               ? app.version.contracts
               : vt_view_of(NULL, 0);
}

static int has_only_retired_contracts(struct vt_exec *x,
                                      const struct vt_app *app)
{
    struct vt_view list = app->version.contracts;
    struct vt_address contract;

    while (vt_address_item_take(&list, &contract)) {
        if (vt_exec_check_recipient(x, &contract) == VT_TX_DONE) {
            return 0;
        }
    }
    return app->version.contract_count > 0;
}

uint32_t vt_app_pay_execute(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_app_pay *p)
{
    const uint64_t now_ms = (uint64_t)x->block.time_ms;
    struct vt_app_pass pass;
    struct vt_amount price;
    struct vt_app app;
    const enum vt_app_state state = find(x, p->name, &app);
    uint32_t code;

    if (state >= VT_APP_RENT_UNPAID) {
        return state == VT_APP_RETIRED ? VT_TX_NO_APPLICATION
                                       : VT_TX_APP_SUSPENDED;
    }
    if (has_only_retired_contracts(x, &app)) {
        return VT_TX_RETIRED;
    }
    if (!vt_amount_mul_u64(app.version.use_fee, p->count, &price) ||
        vt_amount_cmp(price, p->fee_max) > 0) {
        return VT_TX_USE_FEE_TOO_HIGH;
    }
    /* Passes bought for nothing would outlast a later price. */
    if (vt_amount_is_zero(price)) {
        return VT_TX_DONE;
    }
    vt_app_pass_load(x->store, &tx->sender, p->name, &pass);
    if (app.version.use_period_ms == 0) {
        pass.calls += p->count;
    } else if (pass.until_ms > INT64_MAX) {
        return VT_TX_OVERFLOW;
    } else {
        pass.until_ms = (pass.until_ms > now_ms ? pass.until_ms : now_ms) +
                        p->count * app.version.use_period_ms;
    }
    code = vt_prepaid_buy(x, &app, &tx->sender, p->count, price);
    if (code == VT_TX_DONE) {
        vt_app_pass_save(x->store, &tx->sender, p->name, &pass);
    }
    return code;
}

/* ---- calling ------------------------------------------------------------- */

static int use_pass(struct vt_exec *x, const struct vt_address *account,
                    struct vt_app *app)
{
    const struct vt_view name = app->entry.name;
    struct vt_app_pass pass;

    vt_app_pass_load(x->store, account, name, &pass);
    if (pass.until_ms > (uint64_t)x->block.time_ms) {
        return 1;
    }
    if (pass.calls == 0) {
        return 0;
    }
    if (--pass.calls == 0) {
        vt_app_pass_delete(x->store, account, name);
    } else {
        vt_app_pass_save(x->store, account, name, &pass);
    }
    vt_prepaid_collect(x, app, account);
    return 1;
}

/* Only the publisher can store an erased bundle again or bind a new
 * certificate, so neither suspension may stop a contract that it has given up.
 * The governors can still pause that contract. */
static int outlives_publisher(struct vt_exec *x,
                              const struct vt_address *address)
{
    struct vt_contract contract;

    return x->rules->version >= VT_RULES_ENDINGS &&
           vt_contract_load(x->store, address, &contract) &&
           vt_address_eq(&contract.owner, &vt_address_black_hole);
}

const struct vt_refusal *vt_applications_guard_call(
    struct vt_exec *x, const struct vt_address *caller,
    const struct vt_address *callee, struct vt_view method)
{
    static const struct vt_refusal unpaid = {
        "Suspended", "the application's rent is unpaid; anybody can pay it", 1};
    static const struct vt_refusal erased = {
        "Suspended", "the application's owner has erased its bundle", 1};
    static const struct vt_refusal uncertified = {
        "Suspended", "the application's certificate has expired or is revoked",
        1};
    static const struct vt_refusal fee = {
        "UseFee",
        "the application has a use fee, which the caller has not paid", 0};
    struct vt_view name;
    struct vt_view callers;
    enum vt_app_state state;
    struct vt_app app;

    if (!vt_app_contract_load(x->store, callee, &name) ||
        (vt_app_contract_load(x->store, caller, &callers) &&
         vt_view_eq(callers, name))) {
        return NULL;
    }
    state = find(x, name, &app);
    if (vt_list_has_name(app.version.exit_methods, method) ||
        ((state == VT_APP_ERASED || state == VT_APP_NO_CERTIFICATE) &&
         outlives_publisher(x, callee))) {
        return NULL;
    }
    if (state >= VT_APP_RENT_UNPAID) {
        return state == VT_APP_RENT_UNPAID ? &unpaid
               : state == VT_APP_ERASED    ? &erased
                                           : &uncertified;
    }
    return vt_amount_is_zero(app.version.use_fee) ||
                   vt_address_eq(caller, &app.entry.owner) ||
                   use_pass(x, caller, &app)
               ? NULL
               : &fee;
}
