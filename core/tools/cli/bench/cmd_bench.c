/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_bench.c - how many transactions a network of real processes makes final,
 * how long that takes, and what it costs against bare verification in the same
 * run.
 */
#include "cli/bench/bench.h"

#include "base/alloc.h"
#include "cli/bench/bench_report.h"
#include "cli/commands.h"
#include "modules/contracts/cli/sdk.h"

#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define READY_MS                                                               \
    120000u /* sixteen nodes may have to start on one busy core                \
             */
#define ROUND_SECONDS 5u
#define MIXED_ACCOUNTS 10000u
#define ROWS_MAX 4096u
#define VOTE_SCHEME "schnorr"
/* Single payments are so far apart that the chain comes to rest in between,
 * which includes the empty block that follows the default `settle`. */
#define SINGLES 8u
#define SINGLE_DELAYS 12u
#define SINGLE_REST_NS UINT64_C(700000000)
#define SINGLES_SECONDS 600u

static vt_status load(struct vt_cli *cli, struct vt_bench *bench,
                      uint32_t seconds, struct vt_bench_flood *flood,
                      struct vt_bench_totals *t, struct vt_err *err)
{
    struct vt_progress progress;
    vt_status status = flood == NULL ? VT_OK : vt_bench_flood_start(flood, err);

    if (status == VT_OK) {
        bench->stop = 0; /* An earlier round has set both. */
        bench->finish = 0;
        vt_progress_begin(&progress, cli, "load", 0, "final");
        status = vt_bench_run(bench, seconds, &progress, err);
        vt_progress_end(&progress);
    }
    return status == VT_OK && flood != NULL
               ? vt_bench_flood_end(flood, &t->flood_tps, err)
               : status;
}

static vt_status measure(struct vt_cli *cli, struct vt_bench *bench,
                         uint32_t seconds, struct vt_bench_flood *flood,
                         struct vt_bench_totals *t, struct vt_err *err)
{
    struct vt_bench_cost before;
    struct vt_bench_cost after;
    vt_status status = vt_bench_cost_read(bench, &before, err);

    if (status == VT_OK) {
        status = load(cli, bench, seconds, flood, t, err);
    }
    if (status == VT_OK) {
        status = vt_bench_cost_read(bench, &after, err);
    }
    if (status == VT_OK) {
        vt_bench_totals_add(bench, &before, &after, t);
    }
    if (vt_interrupted) {
        bench->seconds = (uint32_t)(t->offering_s + 0.5);
    }
    return status;
}

static vt_status sign(struct vt_cli *cli, struct vt_bench *bench,
                      struct vt_err *err)
{
    const uint32_t rate = bench->rate == 0 ? VT_BENCH_RATE_MAX : bench->rate;
    struct vt_progress progress;
    vt_status status;

    vt_progress_begin(&progress, cli, "signing",
                      (uint64_t)bench->seconds * rate, "transactions");
    status = vt_bench_sign(bench, &progress, err);
    vt_progress_end(&progress);
    return status;
}

/* The two workloads take turns, so that a change in the speed of the machine
 * affects both alike. */
static vt_status alternate(struct vt_cli *cli, struct vt_bench *native,
                           struct vt_bench *calls, struct vt_bench_report *r,
                           struct vt_err *err)
{
    struct vt_bench_totals native_totals = {0};
    struct vt_bench_totals totals = {0};
    struct vt_bench_report baseline = {0};
    vt_status status = VT_OK;

    for (uint32_t left = native->seconds;
         left > 0 && status == VT_OK && !vt_interrupted;) {
        const uint32_t seconds = left < ROUND_SECONDS ? left : ROUND_SECONDS;

        left -= seconds;
        status = measure(cli, native, seconds, NULL, &native_totals, err);
        if (status == VT_OK) {
            status = measure(cli, calls, seconds, NULL, &totals, err);
        }
    }
    if (status == VT_OK && vt_interrupted) { /* The turns are unequal. */
        return vt_err_set(err, VT_E_STATE, "interrupted");
    }
    /* The monitor replays the token's blocks late, also in the other's turn. */
    native_totals.cpu_ns -= native_totals.monitor_ns;
    totals.cpu_ns += native_totals.monitor_ns;
    if (status == VT_OK) {
        status = vt_bench_report_fill(native, &native_totals, &baseline, err);
    }
    r->native_cpu_ms_per_1000 = baseline.cpu_ms_per_1000;
    return status == VT_OK ? vt_bench_report_fill(calls, &totals, r, err)
                           : status;
}

/* Sets up `calls` as the same load from new accounts, and measures both. */
static vt_status measure_token(struct vt_cli *cli, struct vt_bench *native,
                               struct vt_bench *calls,
                               struct vt_bench_token *token,
                               struct vt_bench_report *r, struct vt_err *err)
{
    vt_status status;

    *calls = (struct vt_bench){.net = native->net,
                               .chain = native->chain,
                               .seconds = native->seconds,
                               .rate = native->rate,
                               .window = native->window,
                               .delay_ns = native->delay_ns,
                               .single_ms = native->single_ms,
                               .is_binary = native->is_binary,
                               .is_own_enough = native->is_own_enough,
                               .clients = native->clients,
                               .stem = native->stem,
                               .scheme = native->scheme,
                               .chain_id = native->chain_id};
    status = vt_bench_make_senders(calls, err);
    if (status == VT_OK) {
        status = vt_bench_token_deploy(cli, token, calls, err);
    }
    if (status == VT_OK) {
        status = sign(cli, calls, err);
    }
    if (status == VT_OK) {
        status = alternate(cli, native, calls, r, err);
    }
    return status == VT_OK
               ? vt_bench_token_check(token, calls, &r->gas_per_tx, err)
               : status;
}

static vt_status measure_singles(struct vt_bench *bench, const char *key,
                                 struct vt_registry *registry,
                                 struct vt_err *err)
{
    struct vt_progress unseen = {.on = 0};
    struct vt_bench_report r = {0};
    struct vt_bench singles = {.net = bench->net,
                               .chain = bench->chain,
                               .rate = 1,
                               .window = 1,
                               .spacing_ns = SINGLE_DELAYS * bench->delay_ns +
                                             SINGLE_REST_NS,
                               .is_binary = bench->is_binary,
                               .is_own_enough = bench->is_own_enough,
                               .clients = bench->clients,
                               .stem = bench->stem,
                               .accounts = VT_DEVNET_NODES_MAX,
                               .count = SINGLES};
    vt_status status = vt_bench_fund(&singles, key, registry, err);

    if (status == VT_OK) {
        status = vt_bench_sign(&singles, &unseen, err);
    }
    if (status == VT_OK) {
        status = vt_bench_run(&singles, SINGLES_SECONDS, &unseen, err);
    }
    if (status == VT_OK &&
        (!vt_bench_report_latency(&singles, &r) || r.final_all < SINGLES)) {
        status = vt_err_set(
            err, VT_E_STATE,
            vt_interrupted ? "interrupted"
                           : "single payments do not become final with this "
                             "--delay; --keep DIR keeps the nodes' logs");
    }
    bench->single_ms = r.p50_ms;
    vt_bench_free(&singles);
    return status;
}

static int is_workload(const struct vt_cli *cli, const char *name)
{
    return strcmp(vt_cli_text(cli, "workload"), name) == 0;
}

static vt_status prepare(struct vt_cli *cli, struct vt_bench *bench,
                         struct vt_bench_token *token,
                         struct vt_registry *registry,
                         struct vt_bench_flood **out_flood, struct vt_err *err)
{
    char key[PATH_MAX];
    vt_status status = vt_devnet_start(bench->net, err);

    if (status == VT_OK) {
        status = vt_devnet_wait_ready(bench->net, READY_MS, err);
    }
    if (status == VT_OK) {
        (void)snprintf(key, sizeof key, "%s/keys/alice.key", bench->net->dir);
        status = vt_bench_fund(bench, key, registry, err);
    }
    if (status == VT_OK && is_workload(cli, "mixed")) {
        status = vt_bench_token_deploy(cli, token, bench, err);
        status = status != VT_OK ? status : vt_bench_mix_new(bench, err);
    }
    if (status == VT_OK && bench->delay_ns != 0) {
        status = measure_singles(bench, key, registry, err);
    }
    if (status == VT_OK && vt_cli_flag(cli, "overload")) {
        status = vt_bench_signer_new(bench, err);
    }
    if (status == VT_OK) {
        status = sign(cli, bench, err);
    }
    return status == VT_OK && vt_cli_flag(cli, "flood")
               ? vt_bench_flood_new(bench, key, registry, out_flood, err)
               : status;
}

static int run_token(struct vt_cli *cli, struct vt_bench *native,
                     struct vt_bench_token *token)
{
    struct vt_bench *calls = vt_alloc(sizeof *calls);
    struct vt_bench_report report = {0};
    struct vt_err err = VT_ERR_INIT;
    int code;

    if (calls == NULL) {
        return vt_cli_no_memory(cli);
    }
    code = measure_token(cli, native, calls, token, &report, &err) == VT_OK
               ? vt_bench_report_emit(cli, calls, &report)
               : vt_cli_fail_err(cli, &err);
    vt_bench_free(calls);
    vt_free(calls);
    return code;
}

static int run_transfers(struct vt_cli *cli, struct vt_bench *bench,
                         struct vt_bench_flood *flood)
{
    struct vt_bench_totals totals = {0};
    struct vt_bench_report report = {0};
    struct vt_err err = VT_ERR_INIT;

    return measure(cli, bench, bench->seconds, flood, &totals, &err) == VT_OK &&
                   (bench->mix == NULL ||
                    vt_bench_mix_check(bench, &err) == VT_OK) &&
                   vt_bench_report_fill(bench, &totals, &report, &err) == VT_OK
               ? vt_bench_report_emit(cli, bench, &report)
               : vt_cli_fail_err(cli, &err);
}

static int run_loads(struct vt_cli *cli, struct vt_bench *bench,
                     struct vt_bench_token *token, struct vt_registry *registry)
{
    struct vt_bench_flood *flood = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_bench_relay *relay = NULL;
    vt_status status =
        bench->delay_ns == 0
            ? VT_OK
            : vt_bench_relay_new(bench->net, bench->delay_ns, &relay, &err);
    int code;

    if (status == VT_OK) {
        status = prepare(cli, bench, token, registry, &flood, &err);
    }
    if (vt_interrupted) {
        code = vt_cli_failed(cli, "interrupted before the load began");
    } else if (status != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    } else if (bench->signer != NULL) {
        code = vt_bench_overload(cli, bench);
    } else {
        code = is_workload(cli, "token") ? run_token(cli, bench, token)
                                         : run_transfers(cli, bench, flood);
    }
    vt_devnet_stop(bench->net);
    vt_bench_relay_free(relay);
    vt_bench_flood_free(flood);
    return code;
}

static int run(struct vt_cli *cli, struct vt_devnet *net,
               struct vt_registry *registry)
{
    struct vt_bench *bench = vt_alloc(sizeof *bench);
    struct vt_bench_token *token = NULL;
    int code;

    if (bench == NULL) {
        return vt_cli_no_memory(cli);
    }
    bench->net = net;
    bench->chain = vt_cli_text(cli, "consensus")[0] == '\0'
                       ? vt_cli_text(cli, "chain")
                       : vt_cli_text(cli, "consensus");
    bench->stem = vt_cli_text(cli, "scheme")[0] == '\0'
                      ? VOTE_SCHEME
                      : vt_cli_text(cli, "scheme");
    bench->seconds = (uint32_t)vt_cli_u64(cli, "seconds");
    bench->rate = (uint32_t)vt_cli_u64(cli, "rate");
    bench->delay_ns = vt_cli_u64(cli, "delay");
    bench->accounts =
        is_workload(cli, "mixed") && !vt_cli_given(cli, "accounts")
            ? MIXED_ACCOUNTS
            : (uint32_t)vt_cli_u64(cli, "accounts");
    bench->is_binary =
        vt_cli_flag(cli, "binary") || vt_cli_flag(cli, "overload");
    bench->is_own_enough = vt_cli_flag(cli, "confirm_own");
    bench->window = (uint32_t)vt_cli_u64(cli, "window");
    bench->clients = (uint32_t)vt_cli_u64(cli, "clients");
    if (bench->clients == 0 || bench->clients > net->node_count) {
        bench->clients = net->node_count;
    }
    code = is_workload(cli, "transfer")
               ? 0
               : vt_bench_token_new(cli, bench, &token);
    if (code == 0) {
        code = run_loads(cli, bench, token, registry);
    }
    vt_bench_token_free(token);
    vt_bench_free(bench);
    vt_free(bench);
    return code;
}

static uint64_t neighbours(const struct vt_cli *cli)
{
    uint64_t count = vt_cli_u64(cli, "neighbours");

    return count == 0 && vt_cli_flag(cli, "flood") ? 1 : count;
}

/* Votes stay with the chain's first scheme; ours comes second. */
static int write_rows(struct vt_cli *cli, char out[ROWS_MAX])
{
    const char *scheme = vt_cli_text(cli, "scheme");
    const char *set = vt_cli_text(cli, "set");
    int first = scheme[0] == '\0' || strcmp(scheme, VOTE_SCHEME) == 0;
    int len = snprintf(out, ROWS_MAX, "%s%s%s%s",
                       first ? "" : "chain.signatures = " VOTE_SCHEME ", ",
                       first ? "" : scheme, first ? "" : "; ", set);

    if (vt_cli_text(cli, "consensus")[0] == '\0' &&
        (scheme[0] != '\0' || (set[0] != '\0' && neighbours(cli) == 0))) {
        return vt_cli_usage(cli, "--scheme needs --consensus, and --set needs "
                                 "--consensus or --neighbours");
    }
    if (len < 0 || len >= (int)ROWS_MAX) {
        return vt_cli_bad_input(cli, "--set is longer than %u bytes",
                                ROWS_MAX - 100);
    }
    return 0;
}

/* The subchains there are beside the three of every network. */
static void list_chains(const struct vt_cli *cli, char out[ROWS_MAX])
{
    const char *engine = vt_cli_text(cli, "consensus");
    const uint64_t count = neighbours(cli);
    int len = 0;

    out[0] = '\0';
    if (engine[0] != '\0') {
        len = snprintf(out, ROWS_MAX, "%.32s=%.32s", engine, engine);
    }
    for (uint64_t i = 1; i <= count; i++) {
        len += snprintf(out + len, ROWS_MAX - (size_t)len,
                        "%s" VT_BENCH_NEIGHBOUR "%" PRIu64 "=pbft",
                        len == 0 ? "" : ", ", i);
    }
}

static int check_options(struct vt_cli *cli)
{
    const int is_plain = is_workload(cli, "transfer");

    if (is_plain &&
        (vt_cli_given(cli, "language") || vt_cli_given(cli, "mode"))) {
        return vt_cli_usage(
            cli, "--language and --mode need --workload token or mixed");
    }
    if (strcmp(vt_cli_text(cli, "language"), "solidity") == 0) {
        return vt_cli_usage(cli, "the benchmark has no token for the EVM; "
                                 "choose another --language");
    }
    if (is_workload(cli, "token") &&
        (vt_cli_flag(cli, "flood") || vt_cli_given(cli, "accounts"))) {
        return vt_cli_usage(cli,
                            "--workload token excludes --flood and --accounts");
    }
    if (is_workload(cli, "mixed") &&
        vt_cli_u64(cli, "accounts") < VT_BENCH_SENDERS) {
        return vt_cli_usage(cli, "--workload mixed needs at least %u accounts",
                            VT_BENCH_SENDERS);
    }
    if (vt_cli_u64(cli, "delay") != 0 && vt_cli_u64(cli, "nodes") == 1) {
        return vt_cli_usage(cli, "--delay needs at least two nodes");
    }
    if (vt_cli_flag(cli, "overload") &&
        (!is_plain || vt_cli_flag(cli, "flood") || vt_cli_given(cli, "delay") ||
         vt_cli_given(cli, "rate") || vt_cli_given(cli, "scheme"))) {
        return vt_cli_usage(cli, "--overload excludes --rate, --scheme, "
                                 "--delay, --flood and --workload");
    }
    return 0;
}

static int vt_cmd_bench(struct vt_cli *cli)
{
    char more[ROWS_MAX];
    char rows[ROWS_MAX];
    const char *program = vt_cli_text(cli, "program");
    const struct vt_devnet_args args = {
        .chains = more,
        .rows = rows,
        .program = program[0] == '\0' ? NULL : program,
        .rules = (uint32_t)vt_cli_u64(cli, "rules"),
        .port = (uint16_t)vt_cli_u64(cli, "port")};
    const int code =
        check_options(cli) != 0 ? cli->exit_code : write_rows(cli, rows);

    if (code == 0 && args.program != NULL && access(program, X_OK) != 0) {
        return vt_cli_bad_input(
            cli, "--program %s: no such program; give the path of a vtchain",
            program);
    }
#ifndef __OPTIMIZE__
    vt_cli_notice(cli, "this program was compiled without optimisation, so "
                       "the figures are too low; after `quickstart run`, run "
                       "`make -C build` first");
#endif
    list_chains(cli, more);
    /* Ctrl-C ends the set-up or the load, and a second one the clean-up. */
    vt_catch_interrupts((int)SA_RESETHAND);
    return code != 0 ? code
                     : vt_cli_devnet_run(cli, "vtchain-bench", args, run);
}

const struct vt_cli_command vt_cli_bench_commands[] = {
    {.path = "bench",
     .summary = "measure a network of real processes on this machine",
     .details = "Starts its own development network, submits transfers from "
                "many accounts to all nodes and tracks each until every node "
                "reports it as final. The nodes' CPU time is compared with "
                "that of bare signature checks in the same run. Network "
                "traffic is counted before encryption.",
     .options =
         {COUNT("nodes", "4", "1..16", "nodes"),
          CHAIN,
          OPTION("consensus", VT_T_STRING, 0, "", NULL, "PLUGIN",
                 VT_COMPLETE_CONSENSUS,
                 "measure a subchain with this consensus plugin instead"),
          SET,
          TEXT("scheme", "", "PLUGIN", VT_COMPLETE_SCHEME,
               "sign the transfers with this plugin; needs --consensus"),
          OPTION(
              "workload", VT_T_ENUM, 0, "transfer", "transfer|token|mixed",
              "NAME", VT_COMPLETE_NONE,
              "with token, transfers of a token contract alternate with "
              "native ones, and their CPU time is compared; mixed is payments, "
              "an asset, batches and that token among 10,000 accounts"),
          OPTION("language", VT_T_ENUM, 0, "javascript", VT_SDK_LANGUAGES,
                 "NAME", VT_COMPLETE_NONE, "language of that token"),
          OPTION("mode", VT_T_ENUM, 0, "precompiled", "precompiled|dynamic",
                 "NAME", VT_COMPLETE_NONE,
                 "run it as native code or in the interpreter"),
          COUNT("seconds", "20", "1..3600", "duration of the load"),
          COUNT("rate", "0", "0..100000",
                "transactions per second; 0 is the maximum"),
          COUNT("accounts", "256", "16..1000000",
                "number of senders, who take turns; without --rate, the load "
                "lasts until each has had one"),
          COUNT("clients", "0", "0..16",
                "use only the first N nodes for submission and "
                "confirmation; 0 is all"),
          COUNT("window", "8192", "1..1000000",
                "maximum number of transactions in flight"),
          COUNT("neighbours", "0", "0..50",
                "idle PBFT subchains to run alongside"),
          DURATION(
              "delay", "0s", "0s..1s",
              "one-way delay between the nodes; also measures single payments"),
          COUNT("port", "0", "0..65000",
                "first port; 0 picks free ports from 7101"),
          PATH("program", "FILE", VT_COMPLETE_FILE,
               "another vtchain that runs the nodes; give its --plugins and "
               "--rules"),
          COUNT("rules", "0", "0..1000",
                "rule version of the chains; 0 is the newest"),
          FLAG("binary", "submit through POST /submit instead of JSON-RPC"),
          FLAG("confirm_own",
               "wait only for the node that took a transfer, not for all"),
          FLAG("overload", "measure the peak rate, then offer twice that"),
          FLAG("flood", "put the first neighbour under maximum load"),
          PATH("keep", "DIR", VT_COMPLETE_DIR,
               "folder to use and keep; it may hold an unused network"),
          PLUGINS},
     .example = "vtchain bench --seconds 2 --rate 200",
     .run = vt_cmd_bench},
    {0}};
