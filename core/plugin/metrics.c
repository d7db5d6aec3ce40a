/* SPDX-License-Identifier: Apache-2.0
 *
 * metrics.c - declared under a lock, touched without one, printed as
 * Prometheus text (exposition format 0.0.4).
 */
#include "plugin/metrics.h"

#include "base/utf8.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#define METRICS_MAX                                                            \
    131072u /* Only the used part of the table takes memory.                   \
             */
#define BUCKETS 4096u
#define NAME_SIZE 112U /* of a name as it is shown */
#define NAME_CHARS                                                             \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

struct metric {
    char name[96];
    char labels[VT_METRIC_LABELS_SIZE];
    char help[160];
    int is_counter;
    _Atomic uint32_t next; /* in its bucket, in the order of declaration */
    _Atomic int64_t value;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct metric table[METRICS_MAX];
static _Atomic uint32_t count = 1; /* handle 0 is nobody's */
static _Atomic uint32_t buckets[BUCKETS];

/* All metrics with the same labels are in one bucket. The hash is FNV-1a. */
static _Atomic uint32_t *bucket_of(const char *labels)
{
    uint32_t hash = 2166136261u;

    for (; *labels != '\0'; labels++) {
        hash = (hash ^ (uint8_t)*labels) * 16777619u;
    }
    return &buckets[hash % BUCKETS];
}

/* Escapes backslashes, line feeds and, in a label value, quotes. Malformed
 * UTF-8 becomes '?', because Prometheus would discard the scrape. */
static void escape(const char *text, int is_label, char *out, size_t size)
{
    const char *end = text + strlen(text);
    size_t used = 0;

    while (text < end) {
        size_t step = vt_utf8_len((const uint8_t *)text, (size_t)(end - text));
        const char *piece = text;
        size_t len = step;

        if (step == 0) {
            piece = "?";
            len = step = 1;
        } else if (*text == '\\' || *text == '\n' ||
                   (is_label && *text == '"')) {
            piece = *text == '\\' ? "\\\\" : *text == '\n' ? "\\n" : "\\\"";
            len = 2;
        }
        if (used + len >= size) {
            break;
        }
        memcpy(out + used, piece, len);
        used += len;
        text += step;
    }
    out[used] = '\0';
}

void vt_metric_escape_value(const char *text, char out[VT_METRIC_VALUE_SIZE])
{
    escape(text, 1, out, VT_METRIC_VALUE_SIZE);
}

uint32_t vt_metric_declare(const char *full_name, const char *labels,
                           const char *help, int is_counter)
{
    _Atomic uint32_t *link;
    uint32_t used;
    uint32_t handle;

    labels = labels == NULL ? "" : labels;
    (void)pthread_mutex_lock(&lock);
    used = atomic_load(&count);
    link = bucket_of(labels);
    while ((handle = *link) != 0 &&
           (strcmp(table[handle].name, full_name) != 0 ||
            strcmp(table[handle].labels, labels) != 0)) {
        link = &table[handle].next;
    }
    if (handle == 0 && used < METRICS_MAX) {
        struct metric *m = &table[used];

        (void)snprintf(m->name, sizeof m->name, "%s", full_name);
        (void)snprintf(m->labels, sizeof m->labels, "%s", labels);
        (void)snprintf(m->help, sizeof m->help, "%s", help);
        m->is_counter = is_counter;
        *link = handle = used;
        atomic_store(&count, used + 1);
    }
    (void)pthread_mutex_unlock(&lock);
    return handle;
}

uint32_t vt_metric_counter(const char *name, const char *labels,
                           const char *help)
{
    char full[96];

    (void)snprintf(full, sizeof full, "vtchain_%s", name);
    return vt_metric_declare(full, labels, help, 1);
}

uint32_t vt_metric_gauge(const char *name, const char *labels, const char *help)
{
    char full[96];

    (void)snprintf(full, sizeof full, "vtchain_%s", name);
    return vt_metric_declare(full, labels, help, 0);
}

void vt_metric_add(uint32_t handle, uint64_t delta)
{
    if (handle > 0 && handle < METRICS_MAX) {
        atomic_fetch_add_explicit(&table[handle].value, (int64_t)delta,
                                  memory_order_relaxed);
    }
}

void vt_metric_set(uint32_t handle, int64_t value)
{
    if (handle > 0 && handle < METRICS_MAX) {
        atomic_store_explicit(&table[handle].value, value,
                              memory_order_relaxed);
    }
}

void vt_metric_of_plugin(const char *stem, const char *chain,
                         void (*fn)(void *ctx, const char *name, int64_t value),
                         void *ctx)
{
    char prefix[96];
    char labels[96];
    size_t len;

    (void)snprintf(prefix, sizeof prefix, "vtchain_%.40s_", stem);
    (void)snprintf(labels, sizeof labels, "chain=\"%.40s\"", chain);
    len = strlen(prefix);
    for (uint32_t i = *bucket_of(labels); i != 0; i = table[i].next) {
        if (strncmp(table[i].name, prefix, len) == 0 &&
            strcmp(table[i].labels, labels) == 0) {
            fn(ctx, table[i].name + len,
               atomic_load_explicit(&table[i].value, memory_order_relaxed));
        }
    }
}

int vt_metric_sum(const char *chain, const char *name, int64_t *sum)
{
    const size_t len = strlen(name);
    char labels[96];
    int is_found = 0;

    (void)snprintf(labels, sizeof labels, "chain=\"%s\"", chain);
    *sum = 0;
    for (const struct metric *m = &table[*bucket_of(labels)]; m != table;
         m = &table[m->next]) {
        const size_t full = strlen(m->name);

        if (full > len && m->name[full - len - 1] == '_' &&
            strcmp(m->name + full - len, name) == 0 &&
            strcmp(m->labels, labels) == 0) {
            *sum += atomic_load_explicit(&m->value, memory_order_relaxed);
            is_found = 1;
        }
    }
    return is_found;
}

int vt_metric_get(uint32_t handle, struct vt_metric_row *out)
{
    const struct metric *m;

    if (handle == 0 || handle >= atomic_load(&count)) {
        return 0;
    }
    m = &table[handle];
    out->name = m->name;
    out->help = m->help;
    out->is_counter = m->is_counter;
    out->value = atomic_load_explicit(&m->value, memory_order_relaxed);
    return 1;
}

/* Whether a metric with a handle below `end` has this name. */
static int is_declared(const char *name, uint32_t end)
{
    for (uint32_t i = 1; i < end; i++) {
        if (strcmp(table[i].name, name) == 0) {
            return 1;
        }
    }
    return 0;
}

/* Prometheus wants times in seconds, while the table holds integers. */
static const struct time_unit {
    const char *suffix;
    double per_second;
    int keeps_name; /* dashboards may query the name as it was declared */
} time_units[] = {{"_nanoseconds", 1e9, 0},
                  {"_ns", 1e9, 1},
                  {"_us", 1e6, 1},
                  {"_ms", 1e3, 1}};

/* Returns the metric's unit and its name in seconds; NULL if it is no time. */
static const struct time_unit *name_in_seconds(const char *name,
                                               char out[NAME_SIZE])
{
    static const char total[] = "_total";
    size_t end = strlen(name);

    if (end > strlen(total) && strcmp(name + end - strlen(total), total) == 0) {
        end -= strlen(total);
    }
    for (size_t i = 0; i < sizeof time_units / sizeof time_units[0]; i++) {
        const size_t len = strlen(time_units[i].suffix);

        if (end > len &&
            memcmp(name + end - len, time_units[i].suffix, len) == 0) {
            (void)snprintf(out, NAME_SIZE, "%.*s_seconds%s", (int)(end - len),
                           name, name + end);
            return &time_units[i];
        }
    }
    return NULL;
}

/* All series of one name stand together, after its HELP and TYPE. With a unit,
 * the values are converted to seconds. */
static void print_family(uint32_t first, uint32_t used, const char *shown,
                         const struct time_unit *unit, struct vt_buf *out)
{
    char help[2 * sizeof table[0].help];
    char name[NAME_SIZE];

    /* A plugin's unit may have characters that a name may not. */
    (void)snprintf(name, sizeof name, "%s", shown);
    for (char *at = name; *(at += strspn(at, NAME_CHARS)) != '\0';) {
        *at = '_';
    }
    escape(table[first].help, 0, help, sizeof help);
    (void)vt_buf_printf(out, "# HELP %s %s\n# TYPE %s %s\n", name, help, name,
                        table[first].is_counter ? "counter" : "gauge");
    for (const struct metric *m = &table[first]; m < &table[used]; m++) {
        const int has_labels = m->labels[0] != '\0';
        const int64_t value =
            atomic_load_explicit(&m->value, memory_order_relaxed);

        if (strcmp(m->name, table[first].name) != 0) {
            continue;
        }
        (void)vt_buf_printf(out, "%s%s%s%s ", name, has_labels ? "{" : "",
                            m->labels, has_labels ? "}" : "");
        if (unit != NULL) {
            (void)vt_buf_printf(out, "%.9f\n",
                                (double)value / unit->per_second);
        } else {
            (void)vt_buf_printf(out, "%" PRId64 "\n", value);
        }
    }
}

vt_status vt_host_metrics_print(struct vt_buf *out)
{
    uint32_t used = atomic_load(&count);

    for (uint32_t i = 1; i < used; i++) {
        char seconds[NAME_SIZE];
        const struct time_unit *unit;

        if (is_declared(table[i].name, i)) {
            continue;
        }
        unit = name_in_seconds(table[i].name, seconds);
        if (unit != NULL && is_declared(seconds, used)) {
            unit = NULL; /* a repeated name would spoil the whole scrape */
        }
        if (unit == NULL || unit->keeps_name) {
            print_family(i, used, table[i].name, NULL, out);
        }
        if (unit != NULL) {
            print_family(i, used, seconds, unit, out);
        }
    }
    return out->failed;
}
