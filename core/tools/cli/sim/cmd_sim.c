/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_sim.c - a whole cluster in this process, from one seed or from many.
 */
#include "base/log.h"
#include "cli/commands.h"
#include "cli/plugins.h"
#include "cli/sim/sim_runs.h"
#include "plugin/crash.h"
#include "plugin/host.h"
#include "sim/ledger/run.h"

#include <inttypes.h>

static vt_status scenario_of(const struct vt_cli *cli,
                             const struct vt_sim_plugins *plugins,
                             uint64_t seed, struct vt_sim_scenario *out,
                             struct vt_err *err)
{
    return vt_sim_scenario_of(cli, plugins, vt_cli_text(cli, "profile"),
                              (uint32_t)vt_cli_u64(cli, "nodes"), seed, out,
                              err);
}

/* ---- one seed ------------------------------------------------------------ */

static int tell_violation(struct vt_cli *cli, struct vt_registry *registry,
                          struct vt_sim_scenario *s,
                          const struct vt_sim_result *result)
{
    struct vt_err err = VT_ERR_INIT;
    char path[512];

    if (vt_sim_keep(cli, registry, s, path, &err) != VT_OK) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "violation",
                           "seed %" PRIu64 ": %s; no replay file: %s", s->seed,
                           result->violation, err.text);
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "violation",
                       "seed %" PRIu64
                       ": %s; vtchain sim --replay %s --trace shows the events",
                       s->seed, result->violation, path);
}

static int run_scenario(struct vt_cli *cli, struct vt_registry *registry,
                        struct vt_sim_scenario *s)
{
    struct vt_sim_args args;
    struct vt_sim_result result;
    uint64_t start = vt_sim_cpu_ns();
    int code;

    vt_sim_scenario_args(s, registry, &args);
    code = vt_sim_run_shown(cli, &args, &result);
    if (code != 0) {
        return code;
    }
    if (result.violations == 0 || !cli->json) {
        code = vt_sim_emit_run(cli, s, &result, vt_sim_cpu_ns() - start);
    }
    return code == VT_EXIT_OK && result.violations > 0
               ? tell_violation(cli, registry, s, &result)
               : code;
}

static int run_one(struct vt_cli *cli, struct vt_registry *registry,
                   const struct vt_sim_plugins *plugins)
{
    struct vt_sim_scenario s;
    struct vt_err err = VT_ERR_INIT;
    int code;

    if (scenario_of(cli, plugins, vt_cli_u64(cli, "seed"), &s, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    } else {
        code = run_scenario(cli, registry, &s);
    }
    vt_sim_scenario_fini(&s);
    return code;
}

/* ---- many seeds ---------------------------------------------------------- */

static int emit_totals(struct vt_cli *cli, const struct vt_sim_totals *t,
                       uint32_t faults)
{
    uint64_t speed = vt_sim_per_second(t->events, t->cpu_ns);
    struct vt_json_maker m;

    if (!cli->json) {
        (void)printf("%" PRIu64 " runs, %" PRIu64 " events (%" PRIu64
                     " a second), %" PRIu64 " s of virtual time, %" PRIu64
                     " frames, %" PRIu64 " crashes\n"
                     "%" PRIu64 " blocks, %" PRIu64
                     " transactions final, %" PRIu64 " violations\n",
                     t->runs, t->events, speed, t->virtual_ms / 1000, t->frames,
                     t->crashes, t->heights, t->txs_final, t->failed);
        return VT_EXIT_OK;
    }
    vt_json_begin(&m);
    vt_json_put_u64(&m, "runs", t->runs);
    vt_json_put_u64(&m, "events", t->events);
    vt_json_put_u64(&m, "events_per_second", speed);
    vt_json_put_u64(&m, "virtual_ms", t->virtual_ms);
    vt_json_put_u64(&m, "frames", t->frames);
    vt_json_put_u64(&m, "crashes", t->crashes);
    vt_json_put_u64(&m, "blocks", t->heights);
    vt_json_put_u64(&m, "txs_final", t->txs_final);
    vt_sim_put_faults(&m, faults);
    vt_json_put_u64(&m, "violations", t->failed);
    return vt_cli_emit_made(cli, &m);
}

static vt_status add_seed(struct vt_cli *cli, struct vt_registry *registry,
                          const struct vt_sim_plugins *plugins,
                          struct vt_sim_totals *totals, uint64_t seed,
                          struct vt_err *err)
{
    struct vt_sim_scenario s;
    struct vt_sim_args args;
    struct vt_sim_result result;
    uint64_t start = vt_sim_cpu_ns();
    vt_status status = scenario_of(cli, plugins, seed, &s, err);

    if (status == VT_OK) {
        vt_sim_scenario_args(&s, registry, &args);
        vt_sim_refresh(&args, &totals->progress);
        status = vt_sim_run(&args, &result, err);
    }
    if (status == VT_OK) {
        totals->cpu_ns += vt_sim_cpu_ns() - start;
        vt_sim_add_run(cli, registry, totals, &s, &result);
    }
    vt_sim_scenario_fini(&s);
    return status;
}

static int run_many(struct vt_cli *cli, struct vt_registry *registry,
                    const struct vt_sim_plugins *plugins, uint64_t count)
{
    struct vt_sim_totals totals = {0};
    struct vt_err err = VT_ERR_INIT;
    uint64_t seed = vt_cli_u64(cli, "seed");
    vt_status status = VT_OK;
    int code;

    vt_progress_begin_logged(&totals.progress, cli, "simulating", count,
                             "seeds");
    for (uint64_t i = 0; i < count && status == VT_OK; i++) {
        status = add_seed(cli, registry, plugins, &totals, seed + i, &err);
        vt_sim_label(&totals, &totals.progress);
        vt_progress_update(&totals.progress, i + 1);
    }
    vt_progress_end(&totals.progress);
    if (status != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if (totals.failed > 0 && cli->json) {
        return vt_sim_tell_failed(cli, &totals);
    }
    code = emit_totals(cli, &totals, plugins->faults);
    return totals.failed > 0 && code == VT_EXIT_OK
               ? vt_sim_tell_failed(cli, &totals)
               : code;
}

static int run_as_asked(struct vt_cli *cli, struct vt_registry *registry)
{
    uint64_t seeds = vt_cli_u64(cli, "seeds");
    struct vt_err err = VT_ERR_INIT;
    struct vt_sim_plugins plugins;

    if (vt_cli_text(cli, "replay")[0] != '\0') {
        return vt_lsim_is_scenario(vt_cli_text(cli, "replay"))
                   ? vt_cmd_sim_workload_replay(cli, registry)
                   : vt_cmd_sim_replay(cli, registry);
    }
    if (vt_cli_flag(cli, "shrink")) {
        return vt_cli_usage(
            cli, "--shrink needs a scenario file: give one with --replay");
    }
    if (vt_sim_plugins_load(cli, registry, &plugins, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    vt_sim_note_faults(cli, &plugins);
    if (vt_cli_given(cli, "workload")) {
        return vt_cmd_sim_workload(cli, registry, &plugins);
    }
    if (vt_cli_u64(cli, "soak") > 0) {
        return vt_cmd_sim_soak(cli, registry, &plugins);
    }
    return seeds > 1 ? run_many(cli, registry, &plugins, seeds)
                     : run_one(cli, registry, &plugins);
}

static int vt_cmd_sim(struct vt_cli *cli)
{
    struct vt_registry *registry = NULL;
    int code = vt_cli_flag(cli, "validate")
                   ? vt_cli_registry_checked(cli, &registry)
                   : vt_cli_registry(cli, &registry);

    if (code != 0) {
        return code;
    }
    /* a chain that halts is a violation, or what the faults meant to do */
    (void)vt_log_set_levels(cli->verbose ? "info" : "fatal", NULL);
    vt_crash_watch();
    code = run_as_asked(cli, registry);
    if (code == VT_EXIT_OK && vt_validate_violations() > 0) {
        code = vt_cli_fail(
            cli, VT_EXIT_FAILED, "contract",
            "%" PRIu64 " violations of the plugin ABI; --verbose shows them",
            vt_validate_violations());
    }
    vt_registry_free(registry);
    return code;
}

const struct vt_cli_command vt_cli_sim_commands[] =
    {{.path = "sim",
      .summary = "simulate a cluster deterministically in one process",
      .details = "Runs the real plugin and chain code with a virtual clock, a "
                 "network that drops, duplicates and delays frames, and disks "
                 "that lose unsynced writes. The same seed gives the same run "
                 "and trace hash. Rates are per mille.",
      .options =
          {OPTION("consensus", VT_T_STRING, 0, "pbft", NULL, "PLUGIN",
                  VT_COMPLETE_CONSENSUS, "consensus plugin"),
           PLUGIN_OPTIONS,
           COUNT("nodes", "4", "1..256",
                 "number of nodes, including non-validators"),
           OPTION("non_validators", VT_T_UINT, 0, "0", "0..255", "N",
                  VT_COMPLETE_NONE, "number of nodes that do not vote"),
           COUNT("joiners", "0", "0..255", "number of nodes that start late"),
           FLAG("all_faults", "inject faults outside the plugins' fault model"),
           COUNT("seed", "1", NULL, "random seed"),
           COUNT("seeds", "1", "1..100000000",
                 "number of runs, with consecutive seeds"),
           COUNT("soak", "0", "0..1000000",
                 "run seeds for N seconds, each twice, preferring those that "
                 "add coverage"),
           PATH("replay", "FILE", VT_COMPLETE_FILE,
                "run this scenario and check its expectations"),
           FLAG("shrink", "with --replay: minimise the scenario while it "
                          "violates the same invariant"),
           FLAG("no_shrink", "with --workload: save a failing seed with all "
                             "its steps, which is faster"),
           OPTION("keep", VT_T_PATH, 0, ".", NULL, "DIR", VT_COMPLETE_DIR,
                  "folder for the replay files of failing seeds"),
           COUNT("steps", "2000000", "1..1000000000",
                 "maximum number of events in a run"),
           COUNT("txs", "40", "0..100000",
                 "transactions to submit, or steps of a workload (120)"),
           STRING("workload", "LIST",
                  "simulate the whole ledger with these modules or generators, "
                  "such as `all` or `bank,moves,-move-out`; with `+all`, every "
                  "seed uses all of them; `list` shows them"),
           TEXT("profile", "usual", "NAME", VT_COMPLETE_NONE,
                "fault profile: calm, usual, network, disk, machine, slow, "
                "signer, byzantine, twins, storm or restore"),
           COUNT("loss", "50", "0..900",
                 "rate of lost frames; this and the next five options override "
                 "the profile"),
           COUNT("duplicate", "20", "0..900", "rate of duplicated frames"),
           COUNT("reorder", "50", "0..1000", "rate of delayed frames"),
           COUNT("crashes", "2", "0..1000", "crashes with restart"),
           COUNT("partitions", "1", "0..100", "partitions that heal"),
           COUNT("byzantine", "0", "0..85",
                 "Byzantine validators, fewer than a third"),
           STRING("switch", "LIST",
                  "consensus plugins to switch to in turn, such as `raft, pbft "
                  "window = 8`; `same` keeps the plugin, `same:2-5` makes "
                  "nodes 2 to 5 the validators, `rules economy.burn_rate=50` "
                  "sets a parameter, `upgrade` gives each node a release with "
                  "the newest rules, and `recover@20:1-2` recovers the chain "
                  "on nodes 1 and 2"),
           COUNT("rules", "0", "0..1000000",
                 "rule version that the chain begins with; 0 is the newest"),
           COUNT("anchors", "0", "0..1000",
                 "blocks between anchors on a parent chain"),
           COUNT("snapshot_lag", "0", "0..1000000",
                 "lag in blocks from which a node uses state sync"),
           COUNT("slowdown", "0", "0..1000",
                 "model CPU cost, on processors this many times slower than a "
                 "server core, and report throughput and latency"),
           COUNT("min_gas", "0", "0..1000000000000",
                 "charge every block with transactions the time of at least "
                 "this much gas; 1000000000 takes a second"),
           FLAG("real_crypto", "use real signatures instead of fast stand-ins"),
           FLAG("validate", "check every call between host and plugin"),
           FLAG("trace", "print every event"),
           PATH("plot", "FILE", VT_COMPLETE_FILE,
                "draw the messages of part of the run as SVG"),
           DURATION("plot_from", "0ms", "0ms..1h", "start of the plotted part"),
           DURATION("plot_for", "100ms", "1ms..1m",
                    "duration of the plotted part"),
           PLUGINS},
      .example = "vtchain sim --seed 7 --txs 10",
      .run = vt_cmd_sim},
     {0}};
