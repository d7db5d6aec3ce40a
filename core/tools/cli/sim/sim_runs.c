/* SPDX-License-Identifier: Apache-2.0
 *
 * sim_runs.c - from options to a run, its outcome in words, and what is kept of
 * one that failed.
 */
#include "cli/sim/sim_runs.h"

#include "base/bytes.h"
#include "plugin/registry.h"
#include "sim/model.h"
#include "sim/plot.h"

#include <inttypes.h>
#include <time.h>

#define NS_PER_S UINT64_C(1000000000)
#define SHRINK_RUNS 300u

uint64_t vt_sim_cpu_ns(void)
{
    struct timespec t;

    (void)clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
    return (uint64_t)t.tv_sec * NS_PER_S + (uint64_t)t.tv_nsec;
}

uint64_t vt_sim_per_second(uint64_t count, uint64_t ns)
{
    return ns == 0 ? 0 : (uint64_t)((double)count * 1e9 / (double)ns);
}

/* ---- options ------------------------------------------------------------- */

static uint32_t switch_of(const struct vt_cli *cli, const char *name)
{
    return vt_cli_given(cli, name) ? (uint32_t)vt_cli_u64(cli, name)
                                   : VT_SIM_AS_PROFILE;
}

/* The last nodes start late, with no block but the genesis block. */
static vt_status add_joiners(struct vt_sim_scenario *s, uint32_t count,
                             struct vt_err *err)
{
    struct vt_sim_fault away = {.verb = VT_SIM_CRASH,
                                .for_ns = s->plan.calm_ns / 4 * 3,
                                .set_count = 1};

    if (count == 0) {
        return VT_OK;
    }
    if (count >= s->nodes) {
        return vt_err_set(err, VT_E_INVALID,
                          "--joiners: %u of %u nodes leaves none to start the "
                          "chain; raise --nodes",
                          count, s->nodes);
    }
    for (uint32_t i = s->nodes - count; i < s->nodes; i++) {
        vt_sim_group_add(&away.set[0], i);
    }
    return vt_sim_plan_add(&s->plan, &away) == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_LIMIT, "the plan has too many faults");
}

vt_status vt_sim_scenario_of(const struct vt_cli *cli,
                             const struct vt_sim_plugins *plugins,
                             const char *profile, uint32_t nodes, uint64_t seed,
                             struct vt_sim_scenario *out, struct vt_err *err)
{
    struct vt_sim_switches switches = {
        .loss = switch_of(cli, "loss"),
        .duplicate = switch_of(cli, "duplicate"),
        .reorder = switch_of(cli, "reorder"),
        .crashes = switch_of(cli, "crashes"),
        .partitions = switch_of(cli, "partitions"),
        .byzantine = switch_of(cli, "byzantine"),
    };
    struct vt_sim_args run;
    vt_status status;

    vt_sim_scenario_init(out);
    (void)snprintf(out->engine, sizeof out->engine, "%s",
                   vt_cli_text(cli, "consensus"));
    (void)snprintf(out->options, sizeof out->options, "%s", plugins->rows);
    (void)snprintf(out->switches, sizeof out->switches, "%s",
                   plugins->switches);
    out->anchors = (uint32_t)vt_cli_u64(cli, "anchors");
    out->snapshot_lag = (uint32_t)vt_cli_u64(cli, "snapshot_lag");
    out->slowdown = (uint32_t)vt_cli_u64(cli, "slowdown");
    out->min_gas = vt_cli_u64(cli, "min_gas");
    out->rules = (uint32_t)vt_cli_u64(cli, "rules");
    out->nodes = nodes;
    out->txs = (uint32_t)vt_cli_u64(cli, "txs");
    out->steps = vt_cli_u64(cli, "steps");
    out->real_crypto = vt_cli_flag(cli, "real_crypto");
    out->seed = seed;
    out->observers = (uint32_t)vt_cli_u64(cli, "non_validators");
    out->faults = plugins->faults;
    status =
        vt_sim_profile_plan(profile, &switches, nodes, seed, &out->plan, err);
    if (status != VT_OK) {
        return status;
    }
    vt_sim_scenario_args(out, NULL, &run);
    vt_sim_plan_restrict(&out->plan, plugins->faults, &run);
    return add_joiners(out, (uint32_t)vt_cli_u64(cli, "joiners"), err);
}

/* ---- progress ------------------------------------------------------------ */

struct shown_run {
    struct vt_progress progress;
    char label[80];
};

static void show_run(void *ctx, const struct vt_sim_result *so_far)
{
    struct shown_run *run = ctx;

    (void)snprintf(run->label, sizeof run->label,
                   "simulated %" PRIu64 " s, %" PRIu64 " transactions final",
                   so_far->virtual_ms / 1000, so_far->txs_final);
    vt_progress_update(&run->progress, so_far->events);
}

static void refresh(void *ctx, const struct vt_sim_result *so_far)
{
    struct vt_progress *progress = ctx;

    (void)so_far;
    vt_progress_update(progress, progress->done);
}

void vt_sim_refresh(struct vt_sim_args *args, struct vt_progress *progress)
{
    args->progress = refresh;
    args->progress_ctx = progress;
}

/* ---- one run in words ---------------------------------------------------- */

static void print_run(const struct vt_sim_scenario *s,
                      const struct vt_sim_result *r, const char *hash,
                      uint64_t cpu_ns)
{
    (void)printf("seed %" PRIu64 "  trace %s\n"
                 "%" PRIu64 " events (%" PRIu64 " a second), %" PRIu64
                 " ms of virtual time, %" PRIu64 " frames (%" PRIu64
                 " lost), %" PRIu64 " crashes, %" PRIu64 " partitions\n"
                 "heights %" PRIu64 " to %" PRIu64 ", %" PRIu64 " of %" PRIu64
                 " transactions final, %s\n",
                 s->seed, hash, r->events, vt_sim_per_second(r->events, cpu_ns),
                 r->virtual_ms, r->frames, r->frames_lost, r->crashes,
                 r->partitions, r->height_min, r->height_max, r->txs_final,
                 r->txs_offered,
                 r->violations == 0 ? "no violation" : r->violation);
    if (s->cores > 0 || s->slowdown > 0) {
        (void)printf("%" PRIu64 " transactions a second, p50 %" PRIu64
                     " ms, p99 %" PRIu64 " ms, %" PRIu64 " signature checks\n",
                     r->txs_per_second, r->p50_ns / 1000000,
                     r->p99_ns / 1000000, r->checks);
    }
}

int vt_sim_emit_run(struct vt_cli *cli, const struct vt_sim_scenario *s,
                    const struct vt_sim_result *r, uint64_t cpu_ns)
{
    struct vt_json_maker m;
    char hash[65];

    vt_hex_encode(r->trace_hash.b, 32, hash);
    if (!cli->json) {
        print_run(s, r, hash, cpu_ns);
        return VT_EXIT_OK;
    }
    vt_json_begin(&m);
    vt_json_put_text(&m, "engine", s->engine);
    vt_json_put_u64(&m, "nodes", s->nodes);
    vt_json_put_u64(&m, "seed", s->seed);
    vt_json_put_text(&m, "trace_hash", hash);
    vt_json_put_u64(&m, "events", r->events);
    vt_json_put_u64(&m, "events_per_second",
                    vt_sim_per_second(r->events, cpu_ns));
    vt_json_put_u64(&m, "virtual_ms", r->virtual_ms);
    vt_json_put_u64(&m, "frames", r->frames);
    vt_json_put_u64(&m, "frames_lost", r->frames_lost);
    vt_json_put_u64(&m, "bytes_sent", r->bytes_sent);
    vt_json_put_u64(&m, "tx_bytes", r->tx_bytes);
    vt_json_put_u64(&m, "crashes", r->crashes);
    vt_json_put_u64(&m, "partitions", r->partitions);
    vt_json_put_u64(&m, "height_min", r->height_min);
    vt_json_put_u64(&m, "height_max", r->height_max);
    vt_json_put_u64(&m, "txs_offered", r->txs_offered);
    vt_json_put_u64(&m, "txs_final", r->txs_final);
    if (s->share_most != 0) {
        uint64_t all;

        vt_json_put_u64(&m, "share_made", vt_sim_scenario_share(s, r, &all));
        vt_json_put_u64(&m, "share_all", all);
    }
    if (s->cores > 0 || s->slowdown > 0) {
        vt_json_put_u64(&m, "txs_per_second", r->txs_per_second);
        vt_json_put_u64(&m, "p50_us", r->p50_ns / 1000);
        vt_json_put_u64(&m, "p99_us", r->p99_ns / 1000);
        vt_json_put_u64(&m, "signature_checks", r->checks);
    }
    if (s->faults != 0) {
        vt_sim_put_faults(&m, s->faults);
    }
    vt_json_put_text(&m, "epochs", r->epochs);
    vt_json_put_u64(&m, "violations", r->violations);
    vt_json_put_text(&m, "violation", r->violation);
    return vt_cli_emit_made(cli, &m);
}

/* ---- a failing run ------------------------------------------------------- */

static vt_status write_scenario(const struct vt_sim_scenario *s,
                                const char *path, struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(1u << 20);

    vt_sim_scenario_print(s, &text);
    return vt_file_write(path, &text, 0666, err);
}

static void print_line(void *ctx, const char *line)
{
    (void)ctx;
    (void)printf("%s\n", line);
}

static vt_status write_plot(const struct vt_cli *cli,
                            const struct vt_sim_args *args,
                            const struct vt_sim_result *result,
                            struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_SIM_PLOT_BYTES_MAX);
    char title[160];

    (void)snprintf(title, sizeof title, "%s, seed %" PRIu64 ": %.100s",
                   args->engine, args->seed,
                   result->violations == 0 ? "no violation"
                                           : result->violation);
    (void)vt_sim_plot_svg(args->plot, title, &text);
    return vt_file_write(vt_cli_text(cli, "plot"), &text, 0666, err);
}

int vt_sim_run_shown(struct vt_cli *cli, const struct vt_sim_args *args,
                     struct vt_sim_result *out)
{
    struct shown_run run = {.label = ""};
    struct vt_sim_args shown = *args;
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    if (vt_cli_text(cli, "plot")[0] != '\0') {
        shown.plot = vt_sim_plot_new(vt_cli_u64(cli, "plot_from"),
                                     vt_cli_u64(cli, "plot_for"));
        if (shown.plot == NULL) {
            return vt_cli_no_memory(cli);
        }
    }
    vt_progress_begin_logged(&run.progress, cli, run.label, 0, "events");
    if (vt_cli_flag(cli, "trace")) {
        shown.trace = print_line;
    } else {
        shown.progress = show_run;
        shown.progress_ctx = &run;
    }
    status = vt_sim_run(&shown, out, &err);
    vt_progress_end(&run.progress);
    if (status == VT_OK && shown.plot != NULL) {
        status = write_plot(cli, &shown, out, &err);
    }
    vt_sim_plot_free(shown.plot);
    return vt_cli_check(cli, status, &err);
}

static void show_shrinking(void *ctx, uint32_t runs, size_t faults)
{
    (void)faults;
    vt_progress_update(ctx, runs);
}

vt_status vt_sim_keep(struct vt_cli *cli, struct vt_registry *registry,
                      struct vt_sim_scenario *s, char path[512],
                      struct vt_err *err)
{
    struct vt_progress progress;
    vt_status status;

    (void)fflush(stdout); /* shrinking can take minutes */
    vt_progress_begin_logged(&progress, cli, "shrinking", SHRINK_RUNS, "runs");
    status =
        vt_sim_shrink(s, registry, SHRINK_RUNS, show_shrinking, &progress, err);
    vt_progress_end(&progress);
    if (status != VT_OK) {
        return status;
    }
    (void)snprintf(s->title, sizeof s->title, "seed %" PRIu64 " made small",
                   s->seed);
    (void)snprintf(path, 512, "%s/sim-%s-%" PRIu64 ".ini",
                   vt_cli_text(cli, "keep"), s->engine, s->seed);
    return write_scenario(s, path, err);
}

/* ---- many ---------------------------------------------------------------- */

static void add_failure(struct vt_cli *cli, struct vt_registry *registry,
                        struct vt_sim_totals *t, struct vt_sim_scenario *s,
                        const struct vt_sim_result *r)
{
    struct vt_err err = VT_ERR_INIT;

    if (t->failed < VT_SIM_SHOWN_MAX) {
        t->failed_seed[t->failed] = s->seed;
    }
    if (t->failed++ == 0) {
        (void)snprintf(t->first, sizeof t->first, "seed %" PRIu64 ": %s",
                       s->seed, r->violation);
    }
    if (t->kept_count < VT_SIM_KEPT_MAX) {
        if (vt_sim_keep(cli, registry, s, t->kept[t->kept_count], &err) ==
            VT_OK) {
            t->kept_count++;
        } else {
            vt_cli_note(cli, "no replay file: %s", err.text);
        }
    }
}

void vt_sim_add_run(struct vt_cli *cli, struct vt_registry *registry,
                    struct vt_sim_totals *t, struct vt_sim_scenario *s,
                    const struct vt_sim_result *r)
{
    t->runs++;
    t->events += r->events;
    t->virtual_ms += r->virtual_ms;
    t->frames += r->frames;
    t->crashes += r->crashes;
    t->txs_final += r->txs_final;
    t->heights += r->height_max;
    if (r->violations > 0) {
        add_failure(cli, registry, t, s, r);
    }
}

void vt_sim_label(struct vt_sim_totals *t, struct vt_progress *progress)
{
    (void)snprintf(t->label, sizeof t->label,
                   "%" PRIu64 " k events/s, %" PRIu64 " violations",
                   vt_sim_per_second(t->events, t->cpu_ns) / 1000, t->failed);
    progress->label = t->label;
}

int vt_sim_tell_failed(struct vt_cli *cli, const struct vt_sim_totals *t)
{
    char seeds[400] = "";
    size_t used = 0;

    for (uint64_t i = 0; i < t->failed && i < VT_SIM_SHOWN_MAX; i++) {
        int n = snprintf(seeds + used, sizeof seeds - used, " %" PRIu64,
                         t->failed_seed[i]);

        used += n > 0 ? (size_t)n : 0;
        used = used < sizeof seeds ? used : sizeof seeds - 1;
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "violation",
                       "%s; %" PRIu64 " failing seeds:%s; vtchain sim --replay "
                       "%.300s --trace shows the events",
                       t->first, t->failed, seeds,
                       t->kept_count > 0 ? t->kept[0] : "FILE");
}
