/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_overload.c - measures a network's peak, and then offers it twice that,
 * whatever it answers. It notes the progress and the memory every second.
 */
#include "cli/bench/bench.h"

#include "base/alloc.h"
#include "base/status.h"
#include "net/loop.h"

#include <inttypes.h>

#define PEAK_SECONDS_MAX 15u
#define FACTOR 2u
/* Memory counts as settled after this part of the time. */
#define SETTLED_AFTER 3u

struct sample {
    double seconds;
    uint64_t final, memory_kib;
};

/* One run of the load. */
struct phase {
    uint64_t final_before, offers_before;
    double offered_tps, final_tps;
    size_t count, capacity;
    struct sample samples[];
};

static uint64_t final_count(const struct vt_bench *bench)
{
    return bench->done - bench->lost;
}

static void take_sample(const struct vt_bench *bench, void *ctx)
{
    struct phase *p = ctx;
    const double seconds = (double)(vt_clock_mono_ns() - bench->start_ns) / 1e9;

    if (seconds >= (double)(p->count + 1) && p->count < p->capacity) {
        const uint64_t final = final_count(bench) - p->final_before;

        p->samples[p->count++] =
            (struct sample){seconds, final, vt_bench_memory_kib(bench)};
        p->offered_tps = (double)(bench->offers - p->offers_before) / seconds;
        p->final_tps = (double) final / seconds;
    }
}

/* The rates leave out the wait for the backlog, which is not under load. */
static vt_status run_phase(struct vt_cli *cli, struct vt_bench *bench,
                           uint32_t seconds, struct phase **out,
                           struct vt_err *err)
{
    struct phase *p = vt_alloc(sizeof *p + seconds * sizeof p->samples[0]);
    struct vt_progress progress;
    vt_status status;

    *out = p;
    if (p == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the samples");
    }
    p->capacity = seconds;
    p->final_before = final_count(bench);
    p->offers_before = bench->offers;
    bench->stop = 0; /* An earlier phase has set both. */
    bench->finish = 0;
    bench->on_tick = take_sample;
    bench->tick_ctx = p;
    vt_progress_begin(&progress, cli, bench->is_open_loop ? "overload" : "peak",
                      0, "final");
    status = vt_bench_run(bench, seconds, &progress, err);
    vt_progress_end(&progress);
    /* On a slow chain, the first block may come after the last sample. */
    if (!bench->is_open_loop && p->final_tps < 1 && bench->last_final_ns != 0) {
        p->final_tps = (double)final_count(bench) * 1e9 /
                       (double)(bench->last_final_ns - bench->start_ns);
    }
    return status;
}

static uint64_t most_memory(const struct phase *p, size_t count)
{
    uint64_t most = 0;

    for (size_t i = 0; i < count; i++) {
        if (p->samples[i].memory_kib > most) {
            most = p->samples[i].memory_kib;
        }
    }
    return most;
}

static uint64_t settled_memory(const struct phase *p)
{
    return most_memory(p, (p->count + SETTLED_AFTER - 1) / SETTLED_AFTER);
}

static void print_report(const struct vt_bench *bench, const struct phase *peak,
                         const struct phase *p)
{
    (void)printf("%u nodes, chain %s, %zu s of overload\n\n"
                 "peak           %10.0f tx/s\n"
                 "offered        %10.0f tx/s\n"
                 "final on all   %10.0f tx/s, %.0f %% of the peak\n"
                 "refused        %10" PRIu64 "       %s\n"
                 "never final    %10" PRIu64 "\n"
                 "memory         at most %.1f MiB a node, and %.1f MiB in the "
                 "first third\n",
                 bench->net->node_count, bench->chain, p->count,
                 peak->final_tps, p->offered_tps, p->final_tps,
                 100 * p->final_tps / peak->final_tps, (uint64_t)bench->refused,
                 bench->refusal, bench->sent - final_count(bench),
                 (double)most_memory(p, p->count) / 1024,
                 (double)settled_memory(p) / 1024);
}

static int emit_report(struct vt_cli *cli, const struct vt_bench *bench,
                       const struct phase *peak, const struct phase *p)
{
    struct vt_json_maker m;

    if (!cli->json) {
        print_report(bench, peak, p);
        return VT_EXIT_OK;
    }
    vt_json_begin(&m);
    vt_json_put_u64(&m, "nodes", bench->net->node_count);
    vt_json_put_text(&m, "chain", bench->chain);
    vt_json_put_u64(&m, "seconds", p->count);
    vt_json_put_u64(&m, "peak_seconds", peak->count);
    vt_json_put_real(&m, "peak_tps", peak->final_tps);
    vt_json_put_real(&m, "offered_tps", p->offered_tps);
    vt_json_put_real(&m, "final_tps", p->final_tps);
    vt_json_put_u64(&m, "refused", bench->refused);
    vt_json_put_text(&m, "refusal", bench->refusal);
    vt_json_put_u64(&m, "lost", bench->sent - final_count(bench));
    vt_json_put_u64(&m, "memory_kib_settled", settled_memory(p));
    vt_json_put_u64(&m, "memory_kib_max", most_memory(p, p->count));
    vt_json_open_array(&m, "samples");
    for (size_t i = 0; i < p->count; i++) {
        vt_json_open_object(&m, NULL);
        vt_json_put_real(&m, "seconds", p->samples[i].seconds);
        vt_json_put_u64(&m, "final", p->samples[i].final);
        vt_json_put_u64(&m, "memory_kib", p->samples[i].memory_kib);
        vt_json_close(&m);
    }
    vt_json_close(&m);
    return vt_cli_emit_made(cli, &m);
}

int vt_bench_overload(struct vt_cli *cli, struct vt_bench *bench)
{
    struct vt_err err = VT_ERR_INIT;
    struct phase *peak = NULL;
    struct phase *overload = NULL;
    vt_status status = run_phase(
        cli, bench,
        bench->seconds < PEAK_SECONDS_MAX ? bench->seconds : PEAK_SECONDS_MAX,
        &peak, &err);
    int code;

    if (status == VT_OK && peak->final_tps < 1) {
        status = vt_err_set(
            &err, VT_E_STATE,
            "nothing became final; --keep DIR keeps the nodes' logs");
    }
    if (status == VT_OK) {
        bench->rate = (uint32_t)(FACTOR * peak->final_tps);
        bench->is_open_loop = 1;
        status = run_phase(cli, bench, bench->seconds, &overload, &err);
    }
    code = status == VT_OK ? emit_report(cli, bench, peak, overload)
                           : vt_cli_fail_err(cli, &err);
    vt_free(peak);
    vt_free(overload);
    return code;
}
