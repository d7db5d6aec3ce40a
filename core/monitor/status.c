/* SPDX-License-Identifier: Apache-2.0
 *
 * status.c - the monitor's counters, as metrics and as monitor.status.
 */
#include "monitor/inside.h"

#include "plugin/host.h"

#include <stdio.h>

static const struct {
    enum vt_duty duty;
    const char *name;
    const char *help; /* of its metric; NULL if it has none */
} counters[VT_COUNTERS] = {
    [VT_COUNT_CALLS_REFUSED] = {VT_DUTY_TYPES, "calls_refused", NULL},
    [VT_COUNT_VALUES_CHECKED] = {VT_DUTY_TYPES, "values_checked", NULL},
    [VT_COUNT_CODE_REFUSED] = {VT_DUTY_SECURITY, "code_refused", NULL},
    [VT_COUNT_CALLS_INSPECTED] = {VT_DUTY_SECURITY, "calls_inspected", NULL},
    [VT_COUNT_CALLS] = {VT_DUTY_EXCEPTIONS, "calls",
                        "Final contract transactions."},
    [VT_COUNT_FAILURES] = {VT_DUTY_EXCEPTIONS, "failures",
                           "Final contract transactions that failed."},
    [VT_COUNT_UPGRADES] = {VT_DUTY_COMPATIBILITY, "upgrades", NULL},
    [VT_COUNT_MIGRATIONS] = {VT_DUTY_COMPATIBILITY, "migrations", NULL},
    [VT_COUNT_UPGRADES_REFUSED] = {VT_DUTY_COMPATIBILITY, "upgrades_refused",
                                   NULL},
    [VT_COUNT_BLOCKS_VERIFIED] = {VT_DUTY_CHAIN, "blocks_verified",
                                  "Stored blocks that matched their hashes."},
    [VT_COUNT_INVARIANT_CHECKS] = {VT_DUTY_CHAIN, "invariant_checks", NULL},
    [VT_COUNT_BLOCKS_REPLAYED] =
        {VT_DUTY_CHAIN, "blocks_replayed",
         "Blocks that gave the same result in both VM modes."},
    [VT_COUNT_BLOCKS_MISSED] = {VT_DUTY_CHAIN, "blocks_missed", NULL}};

void vt_monitor_declare_metrics(struct vt_monitor *m, const char *chain)
{
    char labels[64];
    char name[64];

    (void)snprintf(labels, sizeof labels, "chain=\"%s\"", chain);
    m->metric_cpu = vt_metric_counter("monitor_cpu_nanoseconds_total", labels,
                                      "CPU time of the monitor's thread.");
    for (size_t i = 0; i < VT_COUNTERS; i++) {
        if (counters[i].help != NULL) {
            (void)snprintf(name, sizeof name, "monitor_%s_total",
                           counters[i].name);
            m->metrics[i] = vt_metric_counter(name, labels, counters[i].help);
        }
    }
}

void vt_monitor_count(struct vt_monitor *m, enum vt_counter counter,
                      uint64_t amount)
{
    m->counters[counter] += amount;
    vt_metric_add(m->metrics[counter], amount);
}

static void describe_garbage(const struct vt_monitor *m,
                             const struct vt_describe *d)
{
    struct vt_ledger_store store;
    struct vt_collector totals;
    struct vt_garbage first;
    struct vt_scan scan;

    vt_store_init(&store, d->state, m->seed);
    (void)vt_collector_load(&store, &totals);
    vt_describe_number(d, "waiting", totals.waiting);
    vt_garbage_seek(0, 0, 0, &scan);
    if (vt_garbage_next(&store, &scan, &first)) {
        vt_describe_number(d, "next_due_ms", first.due_ms);
    }
    vt_describe_number(d, "reclaimed_entries", totals.entries);
    vt_describe_number(d, "reclaimed_bytes", totals.bytes);
    vt_store_fini(&store);
}

static void describe_duty(const struct vt_monitor *m, enum vt_duty duty,
                          const struct vt_findings_summary *found,
                          const struct vt_describe *d)
{
    vt_json_open_object(d->json, vt_duty_names[duty]);
    if (duty == VT_DUTY_GARBAGE) {
        describe_garbage(m, d);
    } else {
        vt_describe_number(d, "findings", found->by_duty[duty]);
    }
    for (size_t i = 0; i < VT_COUNTERS; i++) {
        if (counters[i].duty == duty) {
            vt_describe_number(d, counters[i].name, m->counters[i]);
        }
    }
    if (duty == VT_DUTY_EXCEPTIONS) {
        vt_describe_number(d, "paused",
                           found->by_kind[VT_FINDING_CONTRACT_PAUSED]);
    }
    vt_json_close(d->json);
}

void vt_monitor_describe(struct vt_monitor *m, const struct vt_state *state,
                         struct vt_json_maker *json)
{
    const struct vt_describe d = {.json = json, .state = state};
    const uint64_t oldest = vt_monitor_oldest_trace(m);
    struct vt_findings_summary found;

    vt_findings_summarise(m->findings, &found);
    vt_json_put_i64(json, "since_ms", m->since_ms);
    vt_describe_number(&d, "cpu_ms", m->cpu_ns / 1000000);
    vt_describe_number(&d, "cpu_max", m->config.cpu_percent);
    if (oldest != 0) {
        vt_describe_number(&d, "oldest_trace", oldest);
    }
    vt_json_open_object(json, "findings");
    for (size_t i = VT_SEVERITY_COUNT; i-- > 0;) {
        vt_describe_number(&d, vt_severity_names[i], found.by_severity[i]);
    }
    vt_describe_number(&d, "dropped", found.dropped);
    vt_json_close(json);
    for (enum vt_duty duty = 0; duty < VT_DUTY_COUNT; duty++) {
        describe_duty(m, duty, &found, &d);
    }
}
