/* SPDX-License-Identifier: Apache-2.0
 *
 * module_sim.c - see module_sim.h.
 */
#include "support/module_sim.h"

#include "base/log.h"
#include "base/status.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static vt_status run_seed(struct vt_registry *registry, char **argv,
                          const struct vt_sim_args *workload, uint64_t seed,
                          struct vt_err *err)
{
    const struct vt_sim_switches faults = {50, 20, 50, 3, 2, 0};
    struct vt_sim_result result = {.violations = 0};
    struct vt_sim_scenario s;
    struct vt_sim_args args;
    vt_status status;

    vt_sim_scenario_init(&s);
    (void)snprintf(s.engine, sizeof s.engine, "%s", argv[1]);
    (void)snprintf(s.options, sizeof s.options, "%s", argv[2]);
    s.seed = seed;
    s.txs = workload->txs;
    s.accounts = 3;
    s.snapshot_lag = seed % 2 == 0 ? 0 : 4;
    status = vt_sim_profile_plan("usual", &faults, s.nodes, seed, &s.plan, err);
    vt_sim_scenario_args(&s, registry, &args);
    args.make_tx = workload->make_tx;
    args.configure_client = workload->configure_client;
    if (status == VT_OK) {
        status = vt_sim_run(&args, &result, err);
    }
    vt_sim_scenario_fini(&s);
    if (status != VT_OK || (result.violations == 0 && result.txs_failed == 0 &&
                            result.txs_final == args.txs)) {
        return status;
    }
    return vt_err_set(err, VT_E_STATE,
                      "%" PRIu64 " final, %" PRIu64 " failed; %s",
                      result.txs_final, result.txs_failed, result.violation);
}

int vt_module_sim_main(int argc, char **argv,
                       const struct vt_sim_args *workload)
{
    const struct vt_registry_policy policy = {
        .path = getenv("VT_TEST_PLUGIN_DIR"), .trust_any_owner = 1};
    const uint64_t seeds = argc == 4 ? strtoull(argv[3], NULL, 10) : 0;
    struct vt_registry *registry = NULL;
    struct vt_err err = VT_ERR_INIT;
    vt_status status;
    uint64_t seed = 0;

    if (seeds == 0 || policy.path == NULL) {
        (void)fprintf(stderr, "run simulate.sh through `make check`\n");
        return EXIT_FAILURE;
    }
    (void)vt_log_set_levels("fatal", NULL);
    status = vt_registry_new(&policy, &registry, &err);
    while (status == VT_OK && seed < seeds) {
        status = run_seed(registry, argv, workload, ++seed, &err);
    }
    (void)printf("%s, seed %" PRIu64 ": %s\n", argv[1], seed,
                 status == VT_OK ? "ok" : err.text);
    vt_registry_free(registry);
    return status == VT_OK ? EXIT_SUCCESS : EXIT_FAILURE;
}
