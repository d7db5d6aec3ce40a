/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - app.status: an application with its state, which depends on the
 * time and so is in no entry.
 */
#include "api/methods/rpc_account.h"
#include "base/bytes.h"
#include "ledger/rules.h"
#include "modules/applications/applications.h"
#include "modules/hosting/hosting.h"

/* Readers would lose digits of later times, which never come anyway. */
#define TIME_MAX_MS (INT64_C(1) << 52)

static void put_bundle(const struct vt_describe *d, const struct vt_app *app)
{
    const int64_t due_ms = vt_rent_due_ms(&app->bundle);

    vt_json_open_object(d->json, "version");
    vt_app_version_describe(d, &app->version);
    vt_json_close(d->json);
    vt_json_open_object(d->json, "bundle");
    vt_hosted_file_describe(d, &app->bundle);
    vt_json_close(d->json);
    if (due_ms < TIME_MAX_MS) {
        vt_json_put_i64(d->json, "rent_due_ms", due_ms);
        vt_json_put_i64(d->json, "grace_end_ms",
                        due_ms + d->rules->fees.grace_ms);
    }
}

static void answer(struct vt_call *call, const struct vt_snap *snap,
                   enum vt_app_state state, const struct vt_app *app)
{
    static const char *const names[] = {
        [VT_APP_ACTIVE] = "active",
        [VT_APP_RENT_WARNING] = "rent_warning",
        [VT_APP_RENT_GRACE] = "rent_grace",
        [VT_APP_RENT_UNPAID] = "rent_unpaid",
        [VT_APP_ERASED] = "erased",
        [VT_APP_NO_CERTIFICATE] = "no_certificate",
        [VT_APP_RETIRED] = "retired"};
    struct vt_json_maker m;
    const struct vt_describe d = {
        .json = &m, .rules = snap->status.rules, .state = snap->state};

    vt_call_begin_object(call, &m);
    vt_json_put_text(&m, "state",
                     app->entry.versions == 0 ? "unknown" : names[state]);
    if (app->entry.versions > 0) {
        vt_json_open_object(&m, "application");
        vt_application_describe(&d, &app->entry);
        vt_json_close(&m);
    }
    if (state != VT_APP_RETIRED) {
        put_bundle(&d, app);
    }
    vt_show_u64(&m, "height", snap->status.executed_height);
    vt_call_end(call, &m);
}

void vt_rpc_app_status(struct vt_call *call, struct vt_args *args)
{
    const struct vt_chain_status *status = &args->snap->status;
    struct vt_ledger_store store;
    enum vt_app_state state;
    struct vt_app app;

    if (vt_rules_version(status->rules) < 2) {
        vt_call_fail(call, VT_RPC_DENIED,
                     "applications need rule version 2; the governors can run "
                     "`vtchain chain upgrade %s --rules 2`",
                     args->chain->name);
        return;
    }
    vt_store_init(&store, args->snap->state, status->chain_id.b);
    state = vt_app_find(&store, status->rules, vt_view_str(args->name),
                        vt_api_next_time_ms(args->snap), &app);
    if (store.failed == VT_OK) {
        answer(call, args->snap, state, &app);
    } else {
        vt_call_fail(call, VT_RPC_INTERNAL,
                     "the state cannot be read; see the node's log");
    }
    vt_store_fini(&store);
}
