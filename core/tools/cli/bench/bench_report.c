/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_report.c - see bench_report.h.
 */
#include "cli/bench/bench_report.h"

#include "base/alloc.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static const char *const stage_names[6] = {
    "consensus", "verify", "execute", "log", "state store", "network and API"};

static int by_value(const void *a, const void *b)
{
    const uint64_t *x = a;
    const uint64_t *y = b;

    return *x < *y ? -1 : *x > *y;
}

int vt_bench_report_latency(const struct vt_bench *bench,
                            struct vt_bench_report *r)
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

void vt_bench_totals_add(const struct vt_bench *bench,
                         const struct vt_bench_cost *before,
                         const struct vt_bench_cost *after,
                         struct vt_bench_totals *t)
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

static void fill_cost(const struct vt_bench *bench,
                      const struct vt_bench_totals *t,
                      struct vt_bench_report *r)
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

vt_status vt_bench_report_fill(const struct vt_bench *bench,
                               const struct vt_bench_totals *t,
                               struct vt_bench_report *r, struct vt_err *err)
{
    r->offered = atomic_load(&bench->sent);
    r->refused = atomic_load(&bench->refused);
    r->lost = atomic_load(&bench->lost);
    if (!vt_bench_report_latency(bench, r)) {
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

static void report_delay(const struct vt_bench *bench,
                         const struct vt_bench_report *r,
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

static void print_report(const struct vt_bench *bench,
                         const struct vt_bench_report *r)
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

static void report_token(struct vt_cli *cli, const struct vt_bench_report *r,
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
                        const struct vt_bench_report *r,
                        struct vt_json_maker *m)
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

int vt_bench_report_emit(struct vt_cli *cli, const struct vt_bench *bench,
                         const struct vt_bench_report *r)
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
