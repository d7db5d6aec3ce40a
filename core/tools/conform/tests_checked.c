/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_checked.c - a whole run behind the validating host, the one that nodes
 * have with [plugins] validate = on. Whatever it objects to fails any test, in
 * its words (trial.c); here every kind gets to it, first of all.
 */
#include "conform/life.h"

#include "conform/courier.h"
#include "conform/ledger.h"
#include "conform/tests_consensus.h"
#include "plugin/host.h"
#include "sim/cheap_sig.h"

#include <string.h>

/* The ledger of an adapter: it repeats what it was sent. */
static vt_status repeat(void *ctx, const struct vt_net_request *request,
                        uint32_t *http_status, struct vt_sink *answer,
                        struct vt_err *err)
{
    (void)err;
    return vt_ledger_answer(ctx, VT_LEDGER_ECHOING, NULL, request, http_status,
                            answer);
}

static void live(struct vt_trial *t, const struct vt_host *host)
{
    struct vt_life life;

    vt_life_begin(&life, t, host);
    VT_EXPECT(t, vt_life_live(&life) == VT_OK, "a short life: %s",
              life.err.text);
}

static void live_service(struct vt_trial *t, const struct vt_host *host)
{
    struct vt_courier c;

    vt_courier_begin(&c, t, host);
    for (uint32_t i = 0; i < 200; i++) {
        (void)vt_courier_put(&c, 20 + 7 * (size_t)i);
    }
    vt_mock_api_exercise(&c.api, 1);
    vt_courier_pause(20);
    vt_courier_end(&c);
}

static void live_engine(struct vt_trial *t, const struct vt_host *host)
{
    struct vt_rig_args args;
    struct vt_probe probe;

    vt_cs_usual(t, &probe, &args);
    args.host = host;
    vt_cs_run(&args, "a quiet run behind the validating host");
}

static void keeps_the_contract_in_every_call(struct vt_trial *t)
{
    static struct vt_module checked;
    static const struct vt_schemes schemes = {.scheme = {&vt_sim_cheap_sig},
                                              .count = 1};
    struct vt_host_args args = {.module = &checked,
                                .kind = vt_trial_kind(t),
                                .host_name = "vtchain plugin check",
                                .chain_name = "conform",
                                .schemes = &schemes,
                                .net = {repeat, t}};
    const struct vt_host *host = vt_host_new(&args);

    VT_EXPECT(t, host != NULL, "no memory for a host");
    checked = *t->module;
    vt_validate_module(&checked);
    t->module = &checked;
    switch (args.kind) {
    case VT_KIND_CONSENSUS:
        live_engine(t, host);
        break;
    case VT_KIND_SERVICE:
        live_service(t, host);
        break;
    default:
        live(t, host);
    }
}

const struct vt_conform_test vt_tests_checked[] = {
    VT_TEST(keeps_the_contract_in_every_call, "R27", 5, VT_FOR_HOSTED, 0, 0),
    {0}};
