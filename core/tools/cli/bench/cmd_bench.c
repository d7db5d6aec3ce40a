/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_bench.c - how many transactions a network of real processes makes final,
 * how long that takes, and what it costs against bare verification in the same
 * run.
 */
#include "cli/bench/bench.h"

#include "base/alloc.h"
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
#define MIXED_RULES 3u
#define ROWS_MAX 4096u
#define VOTE_SCHEME "schnorr"
/* Single payments are so far apart that the chain comes to rest in between,
 * which includes the empty block that follows the default `settle`. */
#define SINGLES 8u
#define SINGLE_DELAYS 12u
#define SINGLE_REST_NS UINT64_C(700000000)
#define SINGLES_SECONDS 600u

static const char *const stage_names[6] = {
    "consensus", "verify", "execute", "log", "state store", "network and API"};

/* What the runs of one workload have taken together. */
struct totals {
    double offering_s, final_s;
    double cpu_ns, stage_ns[6], monitor_ns, wire_bytes;
    uint64_t rss_kib_max;
    double flood_tps;
};

struct report {
    uint64_t offered, final_all, refused, lost;
    uint64_t senders; /* with a final transaction */
    double seconds;   /* from the first transaction to the last final one */
    double offered_tps, final_tps;
    double p50_ms, p99_ms, max_ms;
    double cpu_ms_per_1000, stage_ms_per_1000[6];
    double bare_us, library_us, efficiency;
    double wire_per_tx; /* bytes on all links */
    uint64_t rss_kib_max;
    double flood_tps; /* of the neighbour, 0 = none */
    /* With the token as the load: a native transfer in the same run. */
    double native_cpu_ms_per_1000;
    uint64_t gas_per_tx;
};

static int by_value(const void *a, const void *b)
{
    const uint64_t *x = a;
    const uint64_t *y = b;

    return *x < *y ? -1 : *x > *y;
}

static int fill_latency(const struct vt_bench *bench, struct report *r)
{
    uint64_t *ns = vt_alloc_array(bench->count + 1, sizeof *ns);
    size_t n = 0;

    if (ns == NULL) {
        return 0;
    }
    for (size_t i = 0; i < bench->count; i++) {
        const struct vt_bench_tx *tx = &bench->txs[i];

        if (tx->final_ns != 0) {
            ns[n++] = tx->final_ns - atomic_load(&tx->sent_ns);
            r->senders += !bench->senders[tx->sender].has_final;
            bench->senders[tx->sender].has_final = 1;
        }
    }
    qsort(ns, n, sizeof *ns, by_value);
    r->final_all = n;
    if (n > 0) {
        const uint64_t p50_ns = ns[n / 2];
        const uint64_t p99_ns = ns[n - 1 - n / 100];

        r->p50_ms = (double)p50_ns / 1e6;
        r->p99_ms = (double)p99_ns / 1e6;
        r->max_ms = (double)ns[n - 1] / 1e6;
    }
    vt_free(ns);
    return 1;
}

static void add_run(const struct vt_bench *bench,
                    const struct vt_bench_cost *before,
                    const struct vt_bench_cost *after, struct totals *t)
{
    t->offering_s += (double)(bench->end_ns - bench->start_ns) / 1e9;
    if (bench->last_final_ns > bench->start_ns) {
        t->final_s += (double)(bench->last_final_ns - bench->start_ns) / 1e9;
    }
    for (uint32_t i = 0; i < bench->net->node_count; i++) {
        t->cpu_ns += (double)(after->cpu_ns[i] - before->cpu_ns[i]);
        if (after->rss_kib[i] > t->rss_kib_max) {
            t->rss_kib_max = after->rss_kib[i];
        }
    }
    for (size_t i = 0; i < 6; i++) {
        t->stage_ns[i] += (double)(after->stage_ns[i] - before->stage_ns[i]);
    }
    t->monitor_ns += (double)(after->monitor_ns - before->monitor_ns);
    t->wire_bytes += (double)(after->wire_bytes - before->wire_bytes);
}

static void fill_cost(const struct vt_bench *bench, const struct totals *t,
                      struct report *r)
{
    double thousands = (double)r->final_all / 1000.0;

    r->rss_kib_max = t->rss_kib_max;
    r->bare_us = (double)vt_bench_bare_ns(bench) / 1e3;
    r->library_us = (double)vt_bench_library_ns(bench) / 1e3;
    if (r->final_all == 0) {
        return;
    }
    r->wire_per_tx = t->wire_bytes / (double)r->final_all;
    r->cpu_ms_per_1000 = t->cpu_ns / 1e6 / thousands;
    for (size_t i = 0; i < 6; i++) {
        r->stage_ms_per_1000[i] = t->stage_ns[i] / 1e6 / thousands;
    }
    r->efficiency = (double)r->final_all * r->bare_us * 1e3 *
                    (double)bench->net->node_count / t->cpu_ns;
}

static vt_status fill_report(const struct vt_bench *bench,
                             const struct totals *t, struct report *r,
                             struct vt_err *err)
{
    r->offered = atomic_load(&bench->sent);
    r->refused = atomic_load(&bench->refused);
    r->lost = atomic_load(&bench->lost);
    if (!fill_latency(bench, r)) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the report");
    }
    r->seconds = t->final_s;
    r->offered_tps = t->offering_s > 0 ? (double)r->offered / t->offering_s : 0;
    r->final_tps = r->seconds > 0 ? (double)r->final_all / r->seconds : 0;
    r->flood_tps = t->flood_tps;
    fill_cost(bench, t, r);
    return VT_OK;
}

/* The mean size. */
static uint32_t tx_bytes(const struct vt_bench *bench)
{
    uint64_t sum = 0;

    for (size_t i = 0; i < bench->count; i++) {
        sum += bench->txs[i].len;
    }
    return bench->count == 0 ? 0 : (uint32_t)(sum / bench->count);
}

static void report_delay(const struct vt_bench *bench, const struct report *r,
                         struct vt_json_maker *m)
{
    const double ms = (double)bench->delay_ns / 1e6;

    if (m == NULL) {
        (void)printf(
            "\nnodes %g ms apart, one way; the load's p50 is %.2f delays\n"
            "a single payment   %.1f ms, which is %.2f delays\n",
            ms, r->p50_ms / ms, bench->single_ms, bench->single_ms / ms);
        return;
    }
    vt_json_put_real(m, "delay_ms", ms);
    vt_json_put_real(m, "single_ms", bench->single_ms);
    vt_json_put_real(m, "single_delays", bench->single_ms / ms);
}

static void print_report(const struct vt_bench *bench, const struct report *r)
{
    (void)printf("%u nodes, chain %s, %u s of load%s\n\n"
                 "offered        %10.0f tx/s  (%" PRIu64 ")\n"
                 "final on all   %10.0f tx/s  (%" PRIu64 ")\n"
                 "offered again  %10" PRIu64 "       lost %" PRIu64 "\n"
                 "latency        p50 %.1f ms, p99 %.1f ms, max %.1f ms, from "
                 "submission to final on %s\n\n"
                 "CPU of all nodes per 1,000 transactions  %.1f ms\n",
                 bench->net->node_count, bench->chain, bench->seconds,
                 vt_interrupted ? ", interrupted" : "", r->offered_tps,
                 r->offered, r->final_tps, r->final_all, r->refused, r->lost,
                 r->p50_ms, r->p99_ms, r->max_ms,
                 bench->is_own_enough ? "its node" : "all nodes",
                 r->cpu_ms_per_1000);
    for (size_t i = 0; i < 6; i++) {
        (void)printf("  %-16s %8.1f ms\n", stage_names[i],
                     r->stage_ms_per_1000[i]);
    }
    (void)printf("bare verification  %.1f us a signature, efficiency %.2f "
                 "(nodes x bare / CPU spent)\n"
                 "on the wire        %.0f bytes a transaction of %u, all nodes "
                 "together, before encryption\n"
                 "memory             at most %.1f MiB a node\n",
                 r->bare_us, r->efficiency, r->wire_per_tx, tx_bytes(bench),
                 (double)r->rss_kib_max / 1024.0);
    if (r->library_us > 0) {
        (void)printf("libsecp256k1       %.1f us a signature; a transaction "
                     "costs all nodes %.2f times that\n",
                     r->library_us, r->cpu_ms_per_1000 / r->library_us);
    }
    if (r->flood_tps > 0) {
        (void)printf("the neighbour      %.0f tx/s final; the nodes' processor "
                     "time and bytes are its, too\n",
                     r->flood_tps);
    }
}

static void report_token(struct vt_cli *cli, const struct report *r,
                         struct vt_json_maker *m)
{
    const double native = r->native_cpu_ms_per_1000;
    const double ratio = native > 0 ? r->cpu_ms_per_1000 / native : 0;

    if (m == NULL) {
        (void)printf("\ntoken in %s, %s: %" PRIu64 " gas a transfer\n"
                     "CPU per transfer   %.1f us, native %.1f us, ratio %.2f\n",
                     vt_cli_text(cli, "language"), vt_cli_text(cli, "mode"),
                     r->gas_per_tx, r->cpu_ms_per_1000, native, ratio);
        return;
    }
    vt_json_put_u64(m, "gas_per_tx", r->gas_per_tx);
    vt_json_put_real(m, "native_cpu_ms_per_1000", native);
    vt_json_put_real(m, "cpu_ratio", ratio);
}

/* What only some runs have. It prints if m is NULL. */
static void report_more(struct vt_cli *cli, const struct vt_bench *bench,
                        const struct report *r, struct vt_json_maker *m)
{
    if (m != NULL && bench->gas_limit != 0) {
        vt_json_put_text(m, "language", vt_cli_text(cli, "language"));
        vt_json_put_text(m, "mode", vt_cli_text(cli, "mode"));
    }
    if (bench->mix != NULL) {
        vt_bench_mix_report(bench->mix, m);
    } else if (bench->gas_limit != 0) {
        report_token(cli, r, m);
    }
    if (bench->delay_ns != 0) {
        report_delay(bench, r, m);
    }
}

static int emit_report(struct vt_cli *cli, const struct vt_bench *bench,
                       const struct report *r)
{
    static const char *const keys[6] = {"consensus", "verify", "execute",
                                        "log",       "state",  "net"};
    struct vt_json_maker m;

    if (!cli->json) {
        print_report(bench, r);
        report_more(cli, bench, r, NULL);
        return VT_EXIT_OK;
    }
    vt_json_begin(&m);
    vt_json_put_u64(&m, "nodes", bench->net->node_count);
    vt_json_put_text(&m, "chain", bench->chain);
    vt_json_put_u64(&m, "seconds", bench->seconds);
    vt_json_put_bool(&m, "interrupted", vt_interrupted);
    vt_json_put_u64(&m, "accounts", bench->accounts);
    vt_json_put_u64(&m, "senders", r->senders);
    vt_json_put_u64(&m, "offered", r->offered);
    vt_json_put_u64(&m, "final", r->final_all);
    vt_json_put_u64(&m, "refused", r->refused);
    vt_json_put_u64(&m, "lost", r->lost);
    vt_json_put_real(&m, "offered_tps", r->offered_tps);
    vt_json_put_real(&m, "final_tps", r->final_tps);
    vt_json_put_real(&m, "latency_p50_ms", r->p50_ms);
    vt_json_put_real(&m, "latency_p99_ms", r->p99_ms);
    vt_json_put_real(&m, "latency_max_ms", r->max_ms);
    vt_json_put_real(&m, "cpu_ms_per_1000", r->cpu_ms_per_1000);
    vt_json_open_object(&m, "stage_ms_per_1000");
    for (size_t i = 0; i < 6; i++) {
        vt_json_put_real(&m, keys[i], r->stage_ms_per_1000[i]);
    }
    vt_json_close(&m);
    vt_json_put_real(&m, "bare_verify_us", r->bare_us);
    if (r->library_us > 0) {
        vt_json_put_real(&m, "library_verify_us", r->library_us);
    }
    vt_json_put_real(&m, "efficiency", r->efficiency);
    vt_json_put_u64(&m, "tx_bytes", tx_bytes(bench));
    vt_json_put_real(&m, "wire_bytes_per_tx", r->wire_per_tx);
    vt_json_put_u64(&m, "rss_kib_max", r->rss_kib_max);
    if (r->flood_tps > 0) {
        vt_json_put_real(&m, "neighbour_tps", r->flood_tps);
    }
    report_more(cli, bench, r, &m);
    return vt_cli_emit_made(cli, &m);
}

/* ---- the run ------------------------------------------------------------- */

static vt_status load(struct vt_cli *cli, struct vt_bench *bench,
                      uint32_t seconds, struct vt_bench_flood *flood,
                      struct totals *t, struct vt_err *err)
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
                         struct totals *t, struct vt_err *err)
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
        add_run(bench, &before, &after, t);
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
                           struct vt_bench *calls, struct report *r,
                           struct vt_err *err)
{
    struct totals native_totals = {0};
    struct totals totals = {0};
    struct report baseline = {0};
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
        status = fill_report(native, &native_totals, &baseline, err);
    }
    r->native_cpu_ms_per_1000 = baseline.cpu_ms_per_1000;
    return status == VT_OK ? fill_report(calls, &totals, r, err) : status;
}

/* Sets up `calls` as the same load from new accounts, and measures both. */
static vt_status measure_token(struct vt_cli *cli, struct vt_bench *native,
                               struct vt_bench *calls,
                               struct vt_bench_token *token, struct report *r,
                               struct vt_err *err)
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
    struct report r = {0};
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
        (!fill_latency(&singles, &r) || r.final_all < SINGLES)) {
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
    struct report report = {0};
    struct vt_err err = VT_ERR_INIT;
    int code;

    if (calls == NULL) {
        return vt_cli_no_memory(cli);
    }
    code = measure_token(cli, native, calls, token, &report, &err) == VT_OK
               ? emit_report(cli, calls, &report)
               : vt_cli_fail_err(cli, &err);
    vt_bench_free(calls);
    vt_free(calls);
    return code;
}

static int run_transfers(struct vt_cli *cli, struct vt_bench *bench,
                         struct vt_bench_flood *flood)
{
    struct totals totals = {0};
    struct report report = {0};
    struct vt_err err = VT_ERR_INIT;

    return measure(cli, bench, bench->seconds, flood, &totals, &err) == VT_OK &&
                   (bench->mix == NULL ||
                    vt_bench_mix_check(bench, &err) == VT_OK) &&
                   fill_report(bench, &totals, &report, &err) == VT_OK
               ? emit_report(cli, bench, &report)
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
    bench->chain = vt_cli_text(cli, "engine")[0] == '\0'
                       ? vt_cli_text(cli, "chain")
                       : vt_cli_text(cli, "engine");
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

    if (vt_cli_text(cli, "engine")[0] == '\0' &&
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
    const char *engine = vt_cli_text(cli, "engine");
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
    const uint64_t rules = vt_cli_u64(cli, "rules");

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
        (vt_cli_u64(cli, "accounts") < VT_BENCH_SENDERS ||
         (rules != 0 && rules < MIXED_RULES))) {
        return vt_cli_usage(
            cli,
            "--workload mixed needs at least %u accounts and rule version %u",
            VT_BENCH_SENDERS, MIXED_RULES);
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
          ALIASED("consensus", "engine", VT_T_STRING, 0, "", NULL, "PLUGIN",
                  VT_COMPLETE_STEM,
                  "measure a subchain with this consensus plugin instead"),
          SET,
          TEXT("scheme", "", "PLUGIN", VT_COMPLETE_STEM,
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
