/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_report.h - turns the runs of a workload into figures, and prints them.
 */
#ifndef VT_CLI_BENCH_BENCH_REPORT_H
#define VT_CLI_BENCH_BENCH_REPORT_H

#include "cli/bench/bench.h"

/* What the runs of one workload have taken together. */
struct vt_bench_totals {
    double offering_s, final_s;
    double cpu_ns, stage_ns[6], monitor_ns, wire_bytes;
    uint64_t rss_kib_max;
    double flood_tps;
};

struct vt_bench_report {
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

/* Adds the run that has just ended. */
void vt_bench_totals_add(const struct vt_bench *bench,
                         const struct vt_bench_cost *before,
                         const struct vt_bench_cost *after,
                         struct vt_bench_totals *t);
/* Fills in the counts and latencies alone. Returns 0 without memory. */
int vt_bench_report_latency(const struct vt_bench *bench,
                            struct vt_bench_report *r);
/* Works out the figures of all runs in `t`. */
vt_status vt_bench_report_fill(const struct vt_bench *bench,
                               const struct vt_bench_totals *t,
                               struct vt_bench_report *r, struct vt_err *err);
/* Prints the figures as text or JSON. Returns an exit code. */
int vt_bench_report_emit(struct vt_cli *cli, const struct vt_bench *bench,
                         const struct vt_bench_report *r);

#endif
