/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_sim.c - a whole cluster in this process, from one seed or from many.
 */
#include "base/bytes.h"
#include "base/log.h"
#include "cli/commands.h"
#include "cli/plugins.h"
#include "cli/sim_runs.h"
#include "plugin/crash.h"
#include "plugin/host.h"
#include "sim/plot.h"

#include <inttypes.h>
#include <string.h>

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
                       "seed %" PRIu64 ": %s; vtchain sim --replay %s --trace "
                       "tells the story",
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
        return vt_cmd_sim_replay(cli, registry);
    }
    if (vt_cli_flag(cli, "shrink")) {
        return vt_cli_usage(cli,
                            "--shrink makes a run of a file smaller: give one "
                            "with --replay");
    }
    if (vt_sim_plugins_load(cli, registry, &plugins, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    vt_sim_note_faults(cli, &plugins);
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
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "contract",
                           "%" PRIu64 " breaches of the plugin contract; "
                           "--verbose shows them",
                           vt_validate_violations());
    }
    vt_registry_free(registry);
    return code;
}

const struct vt_cli_command vt_cli_sim_commands[] = {
    {.path = "sim",
     .summary = "run a whole cluster in one process from a seed",
     .details =
         "The plugin file and the chain driver of a node, a virtual clock, a "
         "network that loses, repeats and delays, disks that lose what was "
         "not synced. The same seed gives the same run: equal trace hashes. "
         "Rates are per mille.",
     .options =
         {TEXT("engine", "pbft", "STEM", VT_COMPLETE_STEM, "consensus plugin"),
          TEXT("options", "", "INI", VT_COMPLETE_NONE,
               "rows for the engine's section, as `a = 8; b = 1s`, instead "
               "of STEM.conform.ini beside the plugin"),
          COUNT("nodes", "4", "1..256", "validators and observers"),
          COUNT("observers", "0", "0..255", "how many of them do not vote"),
          COUNT("joiners", "0", "0..255", "how many of them start late"),
          FLAG("all_faults", "inject faults outside the plugins' fault model"),
          COUNT("seed", "1", NULL, "where everything comes from"),
          COUNT("seeds", "1", "1..100000000", "runs, each with the next seed"),
          COUNT("soak", "0", "0..1000000",
                "seconds of seeds, each run twice, those preferred "
                "that show something new"),
          PATH("replay", "FILE", VT_COMPLETE_FILE,
               "run this scenario and compare with what it expects"),
          FLAG("shrink", "with --replay: make it smaller as long as it "
                         "breaks the same invariant"),
          OPTION("keep", VT_T_PATH, 0, ".", NULL, "DIR", VT_COMPLETE_DIR,
                 "where replay files of failing seeds go"),
          COUNT("steps", "2000000", "1..1000000000",
                "events of one run, at most"),
          COUNT("txs", "40", "0..100000", "transactions offered"),
          TEXT("profile", "usual", "NAME", VT_COMPLETE_NONE,
               "what goes wrong: calm, usual, network, disk, machine, "
               "slow, byzantine, twins, storm or restore"),
          COUNT("loss", "50", "0..900",
                "frames lost; as the profile says unless given, as all "
                "of the next"),
          COUNT("duplicate", "20", "0..900", "frames that come twice"),
          COUNT("reorder", "50", "0..1000", "frames that come late"),
          COUNT("crashes", "2", "0..1000", "crashes with restart"),
          COUNT("partitions", "1", "0..100", "partitions that heal"),
          COUNT("byzantine", "0", "0..85",
                "members that lie, fewer than a third"),
          TEXT("switch", "", "LIST", VT_COMPLETE_NONE,
               "engines to switch to while it runs, one after the "
               "other: `raft, pbft window = 8`; `same` keeps it, "
               "`same:2-5` makes nodes 2 to 5 the validators"),
          COUNT("anchors", "0", "0..1000",
                "heights between blocks named on a parent chain"),
          COUNT("snapshot_lag", "0", "0..1000000",
                "blocks behind from which a node takes over a state"),
          COUNT("slowdown", "0", "0..1000",
                "model CPU cost, on processors this many times slower than a "
                "server core, and report throughput and latency"),
          FLAG("real_crypto", "real signatures instead of marked cheap "
                              "ones"),
          FLAG("validate", "check every call between host and plugin"),
          FLAG("trace", "tell what happens, line by line"),
          PATH("plot", "FILE", VT_COMPLETE_FILE,
               "draw the messages of a stretch of the run, as SVG"),
          OPTION("plot_from", VT_T_DURATION_NS, 0, "0ms", "0ms..1h", "TIME",
                 VT_COMPLETE_NONE, "where the stretch begins"),
          OPTION("plot_for", VT_T_DURATION_NS, 0, "100ms", "1ms..1m", "TIME",
                 VT_COMPLETE_NONE, "how long it is"),
          PLUGINS},
     .example = "vtchain sim --seed 7 --txs 10",
     .run = vt_cmd_sim},
    {0}};
