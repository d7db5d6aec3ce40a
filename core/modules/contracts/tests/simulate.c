/* SPDX-License-Identifier: Apache-2.0
 *
 * simulate.c - runs the life of contracts in the simulator. Each node adds the
 * VM by a rule upgrade, so it has a cache of its own, which a crash empties.
 *
 * Usage: simulate MODULE.wasm CONSENSUS OPTIONS SEEDS
 */
#include "base/bytes.h"
#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "modules/compound/compound.h"
#include "modules/contracts/contracts.h"
#include "modules/sponsor/sponsor.h"
#include "sim/scenario.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* upload, deploy, call, sponsor, compound, upgrade, call, retire */
#define CYCLE 8u

static const char interface[] =
    "{\"name\":\"Journal\","
    "\"storage\":[{\"name\":\"add\",\"key\":[\"int\"],\"value\":\"int\"}],"
    "\"methods\":[{\"name\":\"add\",\"params\":[{\"name\":\"n\",\"type\":"
    "\"int\"}]}]}";
static struct vt_buf package = VT_BUF_INIT(VT_TX_MAX);
static uint64_t adopted, discarded; /* speculative calls of all seeds */

/* Turns the call in `payload` into two. The sender is its own sponsor, because
 * only the transactions of one account have a known order. */
static vt_status repeat(struct vt_tx *tx, struct vt_buf *payload)
{
    const struct vt_action action = {.kind = tx->kind,
                                     .payload = vt_buf_view(payload)};
    struct vt_tx_compound compound = {.sponsor = tx->sender, .count = 2};
    struct vt_buf actions = VT_BUF_INIT(VT_TX_MAX);
    vt_status status;

    (void)vt_action_encode(&action, &actions);
    (void)vt_action_encode(&action, &actions);
    compound.actions = vt_buf_view(&actions);
    tx->kind = VT_TX_COMPOUND;
    vt_buf_clear(payload);
    status = vt_tx_compound_encode(&compound, payload);
    vt_buf_fini(&actions);
    return status;
}

static vt_status make_tx(struct vt_tx *tx, struct vt_buf *payload)
{
    const uint64_t step = tx->nonce % CYCLE;
    struct vt_tx_upload upload = {.size = (uint32_t)package.len,
                                  .data = vt_buf_view(&package)};
    struct vt_tx_invoke invoke = {.act = step == 1   ? VT_INVOKE_DEPLOY
                                         : step == 5 ? VT_INVOKE_UPGRADE
                                                     : VT_INVOKE_CALL};
    char input[40];

    vt_hash_plain(package.data, package.len, &upload.file);
    vt_contract_address(&tx->sender, tx->nonce - step + 1, &invoke.contract);
    if (step == 0) {
        tx->kind = VT_TX_UPLOAD;
        return vt_tx_upload_encode(&upload, payload);
    }
    if (step == 3) {
        tx->kind = VT_TX_SPONSOR_OFFER;
        return vt_tx_sponsor_offer_encode(
            &(struct vt_tx_sponsor_offer){.budget = vt_amount_u64(UINT64_MAX),
                                          .anybody = 1},
            payload);
    }
    if (step == CYCLE - 1) {
        tx->kind = VT_TX_MANAGE;
        return vt_tx_manage_encode(
            &(struct vt_tx_manage){.act = VT_MANAGE_RETIRE,
                                   .contract = invoke.contract},
            payload);
    }
    (void)snprintf(input, sizeof input, "[\"add\",%" PRIu64 "]", tx->nonce);
    invoke.input = vt_view_str(invoke.act == VT_INVOKE_CALL ? input : "");
    invoke.code = upload.file;
    tx->kind = VT_TX_INVOKE;
    tx->gas_limit = 20000000;
    (void)vt_tx_invoke_encode(&invoke, payload);
    return step == 4 ? repeat(tx, payload) : payload->failed;
}

static vt_status run_seed(struct vt_registry *registry, char **argv,
                          uint64_t seed, struct vt_hash *trace,
                          struct vt_err *err)
{
    const struct vt_sim_switches faults = {50, 20, 50, 3, 2, 0};
    struct vt_sim_result result;
    struct vt_sim_scenario s;
    struct vt_sim_args args;
    vt_status status;

    vt_sim_scenario_init(&s);
    (void)snprintf(s.engine, sizeof s.engine, "%s", argv[2]);
    (void)snprintf(s.options, sizeof s.options, "%s", argv[3]);
    (void)snprintf(s.switches, sizeof s.switches,
                   "rules chain.engines=wasm, same");
    s.rules = 1; /* The calls wait for the switch that brings their VM. */
    s.seed = seed;
    s.txs = 48;
    s.accounts = 3;
    s.snapshot_lag = seed % 2 == 0 ? 0 : 4;
    status = vt_sim_profile_plan("usual", &faults, s.nodes, seed, &s.plan, err);
    vt_sim_scenario_args(&s, registry, &args);
    args.make_tx = make_tx;
    if (status == VT_OK) {
        status = vt_sim_run(&args, &result, err);
    }
    vt_sim_scenario_fini(&s);
    if (status == VT_OK) {
        const struct vt_hash both[] = {*trace, result.trace_hash};

        vt_hash_plain(both, sizeof both, trace);
        adopted += result.calls_adopted;
        discarded += result.calls_discarded;
    }
    if (status == VT_OK && (result.violations > 0 || result.txs_failed > 0 ||
                            result.txs_final != args.txs)) {
        return vt_err_set(
            err, VT_E_STATE, "%" PRIu64 " final, %" PRIu64 " failed; %s",
            result.txs_final, result.txs_failed, result.violation);
    }
    return status;
}

int main(int argc, char **argv)
{
    const struct vt_registry_policy policy = {
        .path = getenv("VT_TEST_PLUGIN_DIR"), .trust_any_owner = 1};
    struct vt_package p = {.magic = VT_PACKAGE_MAGIC,
                           .bytecode = vt_view_str("wasm"),
                           .interface = vt_view_str(interface)};
    struct vt_buf code = VT_BUF_INIT(VT_TX_MAX);
    struct vt_registry *registry = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_hash trace = {{0}}; /* of all seeds */
    char hex[2 * sizeof trace.b + 1];
    vt_status status;
    uint64_t seed = 0;

    if (argc < 5 || policy.path == NULL || vt_file_read(argv[1], &code) != 0) {
        (void)fprintf(stderr, "run simulate.sh through `make check`\n");
        return EXIT_FAILURE;
    }
    (void)vt_log_set_levels("fatal", NULL);
    p.code = vt_buf_view(&code);
    status = vt_package_encode(&p, &package);
    if (status == VT_OK) {
        status = vt_registry_new(&policy, &registry, &err);
    }
    while (status == VT_OK && seed < strtoull(argv[4], NULL, 10)) {
        status = run_seed(registry, argv, ++seed, &trace, &err);
    }
    if (status == VT_OK && (adopted == 0 || discarded == 0)) {
        status = vt_err_set(&err, VT_E_STATE, "speculation was not exercised");
    }
    vt_hex_encode(trace.b, sizeof trace.b, hex);
    (void)printf("%s, seed %" PRIu64 ": %s, %" PRIu64 " calls adopted, %" PRIu64
                 " discarded, trace %s\n",
                 argv[2], seed, status == VT_OK ? "ok" : err.text, adopted,
                 discarded, hex);
    vt_registry_free(registry);
    vt_buf_fini(&code);
    vt_buf_fini(&package);
    return status == VT_OK ? EXIT_SUCCESS : EXIT_FAILURE;
}
