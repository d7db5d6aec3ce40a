/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - app.status: an application with its state, which depends on the
 * time and so is in no entry.
 */
#include "api/methods/rpc_account.h"
#include "base/bytes.h"
#include "ledger/ending.h"
#include "ledger/rules.h"
#include "modules/applications/applications.h"
#include "modules/hosting/hosting.h"
#include "modules/ownership/ownership.h"

/* Readers would lose digits of later times, which never come anyway. */
#define TIME_MAX_MS (INT64_C(1) << 52)

static const char *const state_names[] = {
    [VT_APP_ACTIVE] = "active",
    [VT_APP_RENT_WARNING] = "rent_warning",
    [VT_APP_RENT_GRACE] = "rent_grace",
    [VT_APP_RENT_UNPAID] = "rent_unpaid",
    [VT_APP_ERASED] = "erased",
    [VT_APP_NO_CERTIFICATE] = "no_certificate",
    [VT_APP_RETIRED] = "retired"};

static void put_bundle(struct vt_answer *a, const struct vt_app *app)
{
    const int64_t due_ms = vt_rent_due_ms(&app->bundle);

    VT_ANSWER_RECORD(a, "version", app_version, &app->version);
    VT_ANSWER_RECORD(a, "bundle", hosted_file, &app->bundle);
    if (due_ms < TIME_MAX_MS) {
        vt_json_put_i64(&a->json, "rent_due_ms", due_ms);
        vt_json_put_i64(&a->json, "grace_end_ms",
                        due_ms + a->d.rules->fees.grace_ms);
    }
}

static void put_paused(struct vt_answer *a, struct vt_ledger_store *store,
                       const struct vt_app *app)
{
    struct vt_view list = app->version.contracts;
    struct vt_address contract;
    bool is_open = false;

    while (vt_address_item_take(&list, &contract)) {
        if (vt_address_standing(store, &contract) != VT_STANDING_PAUSED) {
            continue;
        }
        if (!is_open) {
            vt_json_open_array(&a->json, "paused");
            is_open = true;
        }
        vt_describe_address(&a->d, nullptr, contract);
    }
    if (is_open) {
        vt_json_close(&a->json);
    }
}

void vt_compute_app_status(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_ledger_store *store = vt_answer_store(a);
    enum vt_app_state state;
    struct vt_app app;

    if (vt_rules_version(a->d.rules) < 2) {
        vt_answer_fail(
            a, VT_RPC_DENIED,
            "applications need rule version 2; the governors can run "
            "`vtchain chain upgrade %s`",
            args->chain->name);
        return;
    }
    state = vt_app_find(store, a->d.rules, vt_view_str(args->name),
                        vt_api_next_time_ms(args->snap), &app);
    if (store->failed != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL,
                       "the state cannot be read; see the node's log");
        return;
    }
    vt_json_put_text(&a->json, "state",
                     app.entry.versions == 0 ? "unknown" : state_names[state]);
    if (app.entry.versions > 0) {
        VT_ANSWER_RECORD(a, "application", application, &app.entry);
        vt_describe_offer(&a->d, VT_TX_APP_OWNERSHIP, app.entry.name);
    }
    if (state != VT_APP_RETIRED) {
        put_bundle(a, &app);
        put_paused(a, store, &app);
    }
}
