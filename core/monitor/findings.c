/* SPDX-License-Identifier: Apache-2.0
 *
 * findings.c - see findings.h. One list holds all findings in the order of
 * their numbers, and one small table for each kind finds duplicates.
 */
#include "monitor/findings.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/list.h"
#include "base/log.h"
#include "base/utf8.h"
#include "monitor/kinds.h"
#include "net/loop.h"
#include "plugin/host.h"

#include <pthread.h>
#include <stdio.h>

/* Anybody can provoke new findings of some kinds, but not fill the log. */
#define LOG_LINES_MAX 20u
#define LOG_WINDOW_NS UINT64_C(60000000000)

struct entry {
    struct vt_list list;
    uint64_t touched; /* the value of `reports` at its latest one */
    struct vt_finding finding;
};

struct group {
    struct entry *entries[VT_FINDINGS_PER_KIND];
    size_t count;
    uint64_t log_until_ns;
    uint32_t log_lines;
};

struct vt_findings {
    char chain[33];
    const char *prefix; /* of addresses */
    uint32_t metrics[VT_SEVERITY_COUNT];

    pthread_mutex_t lock; /* of all below */
    struct vt_list all;
    struct group groups[VT_FINDING_KINDS];
    struct vt_findings_summary summary;
    uint64_t reports;
};

struct vt_findings *vt_findings_new(const char *chain, int is_subchain)
{
    struct vt_findings *all = vt_alloc(sizeof *all);
    char labels[96];

    if (all == NULL) {
        return NULL;
    }
    (void)snprintf(all->chain, sizeof all->chain, "%s", chain);
    all->prefix = is_subchain ? "vs" : "vt";
    (void)pthread_mutex_init(&all->lock, NULL);
    vt_list_init(&all->all);
    for (size_t i = 0; i < VT_SEVERITY_COUNT; i++) {
        (void)snprintf(labels, sizeof labels, "chain=\"%s\",severity=\"%s\"",
                       all->chain, vt_severity_names[i]);
        all->metrics[i] = vt_metric_gauge("monitor_findings", labels,
                                          "Active findings of the monitor.");
    }
    return all;
}

void vt_findings_free(struct vt_findings *all)
{
    if (all == NULL) {
        return;
    }
    VT_LIST_FOR_SAFE (item, next, &all->all) {
        vt_free(VT_CONTAINER(item, struct entry, list));
    }
    for (size_t i = 0; i < VT_SEVERITY_COUNT; i++) {
        vt_metric_set(all->metrics[i], 0);
    }
    (void)pthread_mutex_destroy(&all->lock);
    vt_free(all);
}

/* ---- changing ------------------------------------------------------------ */

static int has_contract(const struct vt_finding *f)
{
    return !vt_address_eq(&f->contract, &vt_address_black_hole);
}

static void set_active(struct vt_findings *all, struct vt_finding *f, int on)
{
    const struct vt_finding_type *type = vt_finding_type_of(f->kind);
    const uint32_t change = (uint32_t)(on - f->is_active); /* may wrap to -1 */

    f->is_active = on;
    all->summary.by_kind[f->kind] += change;
    all->summary.by_duty[type->duty] += change;
    all->summary.by_severity[type->severity] += change;
    vt_metric_set(all->metrics[type->severity],
                  all->summary.by_severity[type->severity]);
}

static void log_change(struct vt_findings *all, const struct vt_finding *f)
{
    static const uint32_t levels[] = {VT_LOG_INFO, VT_LOG_WARN, VT_LOG_ERROR};
    const struct vt_finding_type *type = vt_finding_type_of(f->kind);
    const uint32_t level = f->is_active ? levels[type->severity] : VT_LOG_INFO;
    struct group *group = &all->groups[f->kind];
    char contract[91] = "";

    if (vt_clock_mono_ns() >= group->log_until_ns) {
        group->log_until_ns = vt_clock_mono_ns() + LOG_WINDOW_NS;
        group->log_lines = 0;
    }
    if (has_contract(f)) {
        (void)vt_address_format(all->prefix, &f->contract, contract);
    }
    if (++group->log_lines <= LOG_LINES_MAX) {
        vt_log("monitor", level, "%s: %s%s%s%s%s%s: %s", all->chain,
               f->is_active ? "" : "resolved ", type->name,
               contract[0] == '\0' ? "" : " in ", contract,
               f->method[0] == '\0' ? "" : ".", f->method, f->message);
    } else if (group->log_lines == LOG_LINES_MAX + 1) {
        vt_log("monitor", level,
               "%s: more %s findings follow; `vtchain monitor` lists them",
               all->chain, type->name);
    }
}

static struct entry *find(const struct group *group, const struct vt_finding *f)
{
    for (size_t i = 0; i < group->count; i++) {
        const struct vt_finding *other = &group->entries[i]->finding;

        if (vt_address_eq(&other->contract, &f->contract) &&
            strcmp(other->cause, f->cause) == 0 &&
            strcmp(other->method, f->method) == 0 &&
            strcmp(other->location, f->location) == 0) {
            return group->entries[i];
        }
    }
    return NULL;
}

/* Resolved findings go first, then those that were not reported for longest. */
static struct entry *evict(struct vt_findings *all, const struct group *group)
{
    struct entry *victim = group->entries[0];

    for (size_t i = 1; i < group->count; i++) {
        struct entry *e = group->entries[i];

        if (e->finding.is_active == victim->finding.is_active
                ? e->touched < victim->touched
                : !e->finding.is_active) {
            victim = e;
        }
    }
    all->summary.dropped += victim->finding.is_active != 0;
    set_active(all, &victim->finding, 0);
    return victim;
}

static struct entry *add(struct vt_findings *all, const struct vt_finding *f)
{
    struct group *group = &all->groups[f->kind];
    struct entry *e;

    if (group->count == VT_FINDINGS_PER_KIND) {
        e = evict(all, group);
    } else if ((e = vt_alloc(sizeof *e)) != NULL) {
        vt_list_init(&e->list);
        group->entries[group->count++] = e;
    } else {
        all->summary.dropped++;
        return NULL;
    }
    e->finding = *f;
    return e;
}

static void update(struct vt_findings *all, struct entry *e,
                   const struct vt_finding *seen)
{
    struct vt_finding *f = &e->finding;

    e->touched = ++all->reports;
    if (f->is_active && vt_finding_type_of(f->kind)->is_condition) {
        return;
    }
    memcpy(f->message, seen->message, sizeof f->message);
    f->count++;
    f->height = seen->height;
    f->tx = seen->tx;
    f->last_ms = seen->first_ms;
    if (!f->is_active) {
        f->number = ++all->summary.newest;
        vt_list_remove(&e->list);
        vt_list_append(&all->all, &e->list);
        set_active(all, f, 1);
        log_change(all, f);
    }
}

void vt_findings_report(struct vt_findings *all, const struct vt_report *report,
                        const char *fmt, ...)
{
    struct vt_finding seen = {.kind = report->kind,
                              .height = report->height,
                              .first_ms = vt_clock_wall_ms()};
    char message[2 * sizeof seen.message];
    struct entry *e;
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(message, sizeof message, fmt, args);
    va_end(args);
    vt_utf8_clean(vt_view_str(message), seen.message, sizeof seen.message);
    vt_utf8_clean(report->method, seen.method, sizeof seen.method);
    vt_utf8_clean(report->cause, seen.cause, sizeof seen.cause);
    vt_utf8_clean(report->location, seen.location, sizeof seen.location);
    if (report->contract != NULL) {
        seen.contract = *report->contract;
    }
    if (report->tx != NULL) {
        seen.tx = *report->tx;
    }
    (void)pthread_mutex_lock(&all->lock);
    e = find(&all->groups[seen.kind], &seen);
    if (e != NULL || (e = add(all, &seen)) != NULL) {
        update(all, e, &seen);
    }
    (void)pthread_mutex_unlock(&all->lock);
}

void vt_findings_resolve(struct vt_findings *all, enum vt_finding_kind kind,
                         const struct vt_address *contract, const char *cause)
{
    const struct group *group = &all->groups[kind];

    (void)pthread_mutex_lock(&all->lock);
    for (size_t i = 0; i < group->count; i++) {
        struct vt_finding *f = &group->entries[i]->finding;

        if (f->is_active &&
            (contract == NULL || vt_address_eq(contract, &f->contract)) &&
            (cause == NULL || strcmp(cause, f->cause) == 0)) {
            set_active(all, f, 0);
            log_change(all, f);
        }
    }
    (void)pthread_mutex_unlock(&all->lock);
}

/* ---- reading ------------------------------------------------------------- */

static const struct vt_finding *finding_of(struct vt_list *item)
{
    return &VT_CONTAINER(item, struct entry, list)->finding;
}

void vt_findings_summarise(struct vt_findings *all,
                           struct vt_findings_summary *out)
{
    (void)pthread_mutex_lock(&all->lock);
    *out = all->summary;
    (void)pthread_mutex_unlock(&all->lock);
}

size_t vt_findings_page(struct vt_findings *all, uint64_t before,
                        struct vt_finding *out, size_t max, int *has_more)
{
    struct vt_list *item;
    size_t count = 0;

    (void)pthread_mutex_lock(&all->lock);
    for (item = all->all.prev; item != &all->all; item = item->prev) {
        if (finding_of(item)->number < before) {
            if (count == max) {
                break;
            }
            count++;
        }
    }
    *has_more = item != &all->all;
    for (size_t i = 0; i < count; i++) {
        item = item->next;
        out[i] = *finding_of(item);
    }
    (void)pthread_mutex_unlock(&all->lock);
    return count;
}

int vt_findings_next(struct vt_findings *all, uint64_t after,
                     struct vt_finding *out)
{
    const struct vt_finding *next = NULL;

    (void)pthread_mutex_lock(&all->lock);
    for (struct vt_list *item = all->all.prev;
         item != &all->all && finding_of(item)->number > after;
         item = item->prev) {
        next = finding_of(item)->is_active ? finding_of(item) : next;
    }
    if (next != NULL) {
        *out = *next;
    }
    (void)pthread_mutex_unlock(&all->lock);
    return next != NULL;
}

static void put_unless_empty(struct vt_json_maker *json, const char *key,
                             const char *text)
{
    if (text[0] != '\0') {
        vt_json_put_text(json, key, text);
    }
}

void vt_finding_describe(const struct vt_findings *all,
                         const struct vt_finding *f, struct vt_json_maker *json)
{
    const struct vt_finding_type *type = vt_finding_type_of(f->kind);
    char contract[91] = "";
    char command[200] = "";

    if (has_contract(f)) {
        (void)vt_address_format(all->prefix, &f->contract, contract);
    }
    if (has_contract(f) && type->action != NULL) {
        (void)snprintf(command, sizeof command,
                       "vtchain contract %s %s --chain %s --key KEY",
                       type->action, contract, all->chain);
    }
    vt_json_put_u64(json, "number", f->number);
    vt_json_put_text(json, "kind", type->name);
    vt_json_put_text(json, "duty", vt_duty_names[type->duty]);
    vt_json_put_text(json, "severity", vt_severity_names[type->severity]);
    vt_json_put_bool(json, "active", f->is_active);
    put_unless_empty(json, "contract", contract);
    put_unless_empty(json, "method", f->method);
    put_unless_empty(json, "cause", f->cause);
    put_unless_empty(json, "location", f->location);
    vt_json_put_text(json, "message", f->message);
    vt_json_put_text(json, "fix", type->fix);
    put_unless_empty(json, "command", command);
    vt_json_put_u64(json, "count", f->count);
    vt_json_put_u64(json, "height", f->height);
    if (!vt_hash_is_zero(&f->tx)) {
        vt_json_put_hash(json, "tx", &f->tx);
    }
    vt_json_put_i64(json, "first_ms", f->first_ms);
    vt_json_put_i64(json, "last_ms", f->last_ms);
}
