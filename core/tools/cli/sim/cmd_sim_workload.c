/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_sim_workload.c - `vtchain sim --workload`, and the replay of its
 * scenarios.
 */
#include "base/alloc.h"
#include "base/file.h"
#include "base/status.h"
#include "cli/scoped.h"
#include "cli/sim/sim_runs.h"
#include "sim/ledger/run.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define CLASSES_MAX 32u
#define STEPS 120u /* without --txs */

/* The first violation of a class. */
struct finding {
    uint64_t seed, count;
    char violation[200];
    char path[512]; /* "" if no scenario was saved */
    struct vt_err why_unsaved;
};

struct campaign {
    struct vt_cli *cli;
    struct vt_lsim_args args;
    struct vt_lsim_selection selection;
    struct vt_lsim_scenario scenario;
    struct vt_lsim_result last, total;
    uint64_t runs, steps, violations, cpu_ns;
    struct finding findings[CLASSES_MAX];
    uint32_t finding_count;
    struct vt_progress progress;
    char label[80];
    struct vt_err err;
};

static void print_line(void *ctx, const char *line)
{
    (void)ctx;
    (void)printf("%s\n", line);
}

static void refresh(void *ctx)
{
    struct campaign *k = ctx;

    vt_progress_update(&k->progress, k->runs);
}

static struct campaign *new_campaign(struct vt_cli *cli,
                                     struct vt_registry *registry)
{
    struct campaign *k = vt_alloc(sizeof *k);

    if (k != NULL) {
        k->cli = cli;
        k->err.size = sizeof k->err;
        k->args.registry = registry;
        k->args.ctx = k;
        (void)snprintf(k->label, sizeof k->label, "simulating");
        if (vt_cli_flag(cli, "trace")) {
            k->args.trace = print_line;
            k->args.traces_nodes = cli->verbose;
        } else {
            k->args.progress = refresh;
        }
    }
    return k;
}

/* ---- runs ---------------------------------------------------------------- */

static void add_result(struct vt_lsim_result *total,
                       const struct vt_lsim_result *r)
{
    const struct vt_hash both[] = {total->trace_hash, r->trace_hash};

    vt_hash_plain(both, sizeof both, &total->trace_hash);
    total->events += r->events;
    total->virtual_ms += r->virtual_ms;
    total->blocks += r->blocks;
    total->calls_adopted += r->calls_adopted;
    total->calls_discarded += r->calls_discarded;
    for (uint32_t i = 0; i < VT_LSIM_KINDS; i++) {
        total->kinds[i].done += r->kinds[i].done;
        total->kinds[i].failed += r->kinds[i].failed;
        total->kinds[i].refused += r->kinds[i].refused;
    }
}

/* Returns the finding if the last run has the first violation of its class. */
static struct finding *add_violation(struct campaign *k)
{
    struct finding *f = k->findings;

    k->violations++;
    for (; f < k->findings + k->finding_count; f++) {
        if (vt_lsim_is_same_class(f->violation, k->last.violation)) {
            f->count++;
            return NULL;
        }
    }
    if (k->finding_count == CLASSES_MAX) {
        return NULL;
    }
    k->finding_count++;
    *f = (struct finding){.seed = k->scenario.sim.seed, .count = 1};
    (void)snprintf(f->violation, sizeof f->violation, "%s", k->last.violation);
    return f;
}

static vt_status shrink(struct campaign *k)
{
    struct vt_sim_scenario *s = &k->scenario.sim;

    if (vt_cli_flag(k->cli, "no_shrink") && !vt_cli_given(k->cli, "replay")) {
        (void)snprintf(s->violation, sizeof s->violation, "%s",
                       k->last.violation);
        return VT_OK;
    }
    (void)snprintf(k->label, sizeof k->label, "shrinking seed %" PRIu64,
                   s->seed);
    return vt_lsim_shrink(&k->scenario, &k->args, &k->err);
}

/* Shrinks the scenario and writes it into the folder --keep. */
static vt_status keep(struct campaign *k, char path[512])
{
    struct vt_sim_scenario *s = &k->scenario.sim;
    SCOPED_BUF text = VT_BUF_INIT(1u << 20);
    const vt_status status = shrink(k);

    if (status != VT_OK) {
        return status;
    }
    (void)snprintf(path, 512, "%s/ledger-%s-%" PRIu64 ".ini",
                   vt_cli_text(k->cli, "keep"), s->engine, s->seed);
    vt_lsim_scenario_print(&k->scenario, &text);
    return vt_file_write(path, &text, 0666, &k->err);
}

static vt_status run(struct campaign *k, int keeps_failure)
{
    const uint64_t start_ns = vt_sim_cpu_ns();
    vt_status status = vt_lsim_run(&k->scenario, &k->args, &k->last, &k->err);
    struct finding *f = NULL;

    k->cpu_ns += vt_sim_cpu_ns() - start_ns;
    k->steps += k->scenario.step_count;
    add_result(&k->total, &k->last);
    if (status == VT_OK && k->last.violation[0] != '\0') {
        f = add_violation(k);
    }
    if (f != NULL && keeps_failure && keep(k, f->path) != VT_OK) {
        f->path[0] = '\0';
        f->why_unsaved = k->err;
    }
    k->runs++;
    (void)snprintf(k->label, sizeof k->label,
                   "simulating, %" PRIu64 " violations", k->violations);
    return status;
}

/* ---- output -------------------------------------------------------------- */

static void print_totals(const struct campaign *k, const char *hash)
{
    const struct vt_lsim_result *t = &k->total;

    (void)printf("%-18s %10s %10s\n", "kind", "done", "failed");
    for (uint32_t i = 0; i < VT_LSIM_KINDS; i++) {
        if (t->kinds[i].done + t->kinds[i].failed > 0) {
            (void)printf("%-18s %10" PRIu64 " %10" PRIu64 "\n",
                         vt_lsim_kinds[i].name, t->kinds[i].done,
                         t->kinds[i].failed);
        }
    }
    (void)printf("trace %s\n%" PRIu64 " runs, %" PRIu64 " steps, %" PRIu64
                 " blocks, %" PRIu64 " s of virtual time, %" PRIu64
                 " ms of CPU a run, %" PRIu64 " violations\n",
                 hash, k->runs, k->steps, t->blocks, t->virtual_ms / 1000,
                 k->cpu_ns / k->runs / 1000000, k->violations);
    for (uint32_t i = 0; i < k->finding_count; i++) {
        const struct finding *f = &k->findings[i];

        (void)printf("seed %" PRIu64 ": %s\n", f->seed, f->violation);
        if (f->path[0] != '\0') {
            (void)printf("  in %" PRIu64 " of the runs; saved in %s\n",
                         f->count, f->path);
        } else if (f->why_unsaved.text[0] != '\0') {
            (void)printf("  in %" PRIu64 " of the runs; not saved: %s\n",
                         f->count, f->why_unsaved.text);
        }
    }
}

static void put_lists(const struct campaign *k, struct vt_json_maker *m)
{
    vt_json_open_object(m, "kinds");
    for (uint32_t i = 0; i < VT_LSIM_KINDS; i++) {
        vt_json_open_object(m, vt_lsim_kinds[i].name);
        vt_json_put_u64(m, "done", k->total.kinds[i].done);
        vt_json_put_u64(m, "failed", k->total.kinds[i].failed);
        vt_json_put_u64(m, "refused", k->total.kinds[i].refused);
        vt_json_close(m);
    }
    vt_json_close(m);
    vt_json_open_array(m, "findings");
    for (uint32_t i = 0; i < k->finding_count; i++) {
        vt_json_open_object(m, NULL);
        vt_json_put_u64(m, "seed", k->findings[i].seed);
        vt_json_put_u64(m, "runs", k->findings[i].count);
        vt_json_put_text(m, "violation", k->findings[i].violation);
        vt_json_put_text(m, "scenario", k->findings[i].path);
        vt_json_close(m);
    }
    vt_json_close(m);
}

/* With `code`, the report becomes the details of that error. */
static int report(struct campaign *k, int code)
{
    struct vt_json_maker m;
    char hash[2 * VT_HASH_LEN + 1];

    vt_hex_encode(k->total.trace_hash.b, VT_HASH_LEN, hash);
    if (!k->cli->json) {
        print_totals(k, hash);
        return code;
    }
    vt_json_begin(&m);
    vt_json_put_u64(&m, "runs", k->runs);
    vt_json_put_u64(&m, "steps", k->steps);
    vt_json_put_u64(&m, "events", k->total.events);
    vt_json_put_u64(&m, "blocks", k->total.blocks);
    vt_json_put_u64(&m, "virtual_ms", k->total.virtual_ms);
    vt_json_put_u64(&m, "cpu_ms", k->cpu_ns / 1000000);
    vt_json_put_u64(&m, "calls_adopted", k->total.calls_adopted);
    vt_json_put_u64(&m, "calls_discarded", k->total.calls_discarded);
    vt_json_put_text(&m, "trace_hash", hash);
    vt_json_put_u64(&m, "violations", k->violations);
    put_lists(k, &m);
    return vt_cli_report(k->cli, code, &m);
}

static int list_generators(struct campaign *k)
{
    struct vt_json_maker m;

    (void)vt_lsim_select("all", &k->selection, &k->err);
    vt_json_begin(&m);
    for (uint32_t i = 0; i < k->selection.count; i++) {
        const struct vt_lsim_generator *g = k->selection.items[i].generator;
        const struct vt_lsim_kind *kind = k->selection.items[i].kind;

        if (!k->cli->json) {
            (void)printf("%-13s %-24s %s\n", kind->module, g->name,
                         g->parameters);
        }
        vt_json_open_object(&m, g->name);
        vt_json_put_text(&m, "module", kind->module);
        vt_json_put_text(&m, "kind", kind->name);
        vt_json_put_text(&m, "parameters", g->parameters);
        vt_json_close(&m);
    }
    return vt_cli_report(k->cli, VT_EXIT_OK, &m);
}

/* ---- seeds --------------------------------------------------------------- */

static vt_status run_seed(struct campaign *k,
                          const struct vt_sim_plugins *plugins, uint64_t seed)
{
    struct vt_sim_scenario *s = &k->scenario.sim;
    vt_status status = vt_sim_scenario_of(
        k->cli, plugins, vt_cli_text(k->cli, "profile"),
        (uint32_t)vt_cli_u64(k->cli, "nodes"), seed, s, &k->err);

    if (status == VT_OK) {
        s->txs = vt_cli_given(k->cli, "txs") ? s->txs : STEPS;
        vt_lsim_adapt_faults(s);
        status = run(k, 1);
        if (status != VT_OK) {
            (void)vt_err_wrap(&k->err, "seed %" PRIu64, seed);
        }
    }
    vt_sim_scenario_fini(s);
    return status;
}

static int fail_with(struct campaign *k, const struct finding *f)
{
    if (f->path[0] == '\0') {
        return vt_cli_fail(k->cli, VT_EXIT_FAILED, "violation",
                           "seed %" PRIu64
                           ": %s; its scenario was not saved: %s",
                           f->seed, f->violation, f->why_unsaved.text);
    }
    return vt_cli_fail(k->cli, VT_EXIT_FAILED, "violation",
                       "seed %" PRIu64 ": %s; vtchain sim --replay %s --trace "
                       "shows the steps",
                       f->seed, f->violation, f->path);
}

static int run_seeds(struct campaign *k, const struct vt_sim_plugins *plugins)
{
    const uint64_t count = vt_cli_u64(k->cli, "seeds");
    vt_status status =
        vt_lsim_select(vt_cli_text(k->cli, "workload"), &k->selection, &k->err);

    k->args.selection = &k->selection;
    vt_progress_begin_logged(&k->progress, k->cli, k->label, count, "seeds");
    for (uint64_t i = 0; i < count && status == VT_OK; i++) {
        status = run_seed(k, plugins, vt_cli_u64(k->cli, "seed") + i);
    }
    vt_progress_end(&k->progress);
    if (status != VT_OK) {
        const int code = vt_cli_fail_err(k->cli, &k->err);

        return k->violations == 0 ? code : report(k, code);
    }
    return report(k,
                  k->violations == 0 ? VT_EXIT_OK : fail_with(k, k->findings));
}

int vt_cmd_sim_workload(struct vt_cli *cli, struct vt_registry *registry,
                        const struct vt_sim_plugins *plugins)
{
    static const char *const unsupported[] = {
        "soak",    "switch", "anchors",       "slowdown",
        "min_gas", "plot",   "non_validators"};
    char name[VT_CLI_WORD_SIZE];
    struct campaign *k;
    int code;

    for (size_t i = 0; i < sizeof unsupported / sizeof *unsupported; i++) {
        if (vt_cli_given(cli, unsupported[i])) {
            return vt_cli_usage(cli,
                                "%s does not apply to a workload; leave it "
                                "out",
                                vt_cli_dashed(unsupported[i], name));
        }
    }
    k = new_campaign(cli, registry);
    if (k == NULL) {
        return vt_cli_no_memory(cli);
    }
    code = strcmp(vt_cli_text(cli, "workload"), "list") == 0
               ? list_generators(k)
               : run_seeds(k, plugins);
    vt_free(k);
    return code;
}

/* ---- replay -------------------------------------------------------------- */

static int judge(struct campaign *k)
{
    const char *expected = k->scenario.sim.violation;
    const char *found = k->last.violation;

    if (expected[0] == '\0' ? found[0] == '\0'
                            : strncmp(found, expected, strlen(expected)) == 0) {
        return VT_EXIT_OK;
    }
    return vt_cli_fail(k->cli, VT_EXIT_FAILED, "unexpected",
                       "expected %s, but found %s",
                       expected[0] == '\0' ? "no violation" : expected,
                       found[0] == '\0' ? "no violation" : found);
}

int vt_cmd_sim_workload_replay(struct vt_cli *cli, struct vt_registry *registry)
{
    struct campaign *k = new_campaign(cli, registry);
    char path[512];
    vt_status status;
    int code;

    if (k == NULL) {
        return vt_cli_no_memory(cli);
    }
    status = vt_lsim_scenario_read(vt_cli_text(cli, "replay"), &k->scenario,
                                   &k->err);
    vt_progress_begin_logged(&k->progress, cli, k->label, 1, "runs");
    if (status == VT_OK && vt_cli_flag(cli, "shrink")) {
        status = keep(k, path);
        if (status == VT_OK) {
            vt_cli_note(cli, "%s: %u steps, %zu faults", path,
                        k->scenario.step_count, k->scenario.sim.plan.count);
        }
    }
    status = status == VT_OK ? run(k, 0) : status;
    vt_progress_end(&k->progress);
    code =
        status == VT_OK ? report(k, judge(k)) : vt_cli_fail_err(cli, &k->err);
    vt_sim_scenario_fini(&k->scenario.sim);
    vt_free(k);
    return code;
}
