/* SPDX-License-Identifier: Apache-2.0
 *
 * kinds.h - the kinds of finding, and the checks that modules add. The tables
 * are constant, so any thread may read them.
 */
#ifndef VT_MONITOR_KINDS_H
#define VT_MONITOR_KINDS_H

#include "ledger/store.h"
#include "monitor/findings.h"

struct vt_finding_type {
    const char *name; /* stable */
    enum vt_duty duty;
    enum vt_severity severity;
    /* A lasting condition counts how often it began, not its reports. */
    int is_condition;
    const char *action; /* the `vtchain contract` command to offer, or NULL */
    const char *fix;
};

const struct vt_finding_type *vt_finding_type_of(enum vt_finding_kind kind);

/* What a module's check borrows while it runs on the monitor's thread. */
struct vt_check_run {
    struct vt_ledger_store *store; /* on the newest final state */
    uint64_t height;
    struct vt_findings *findings;
    enum vt_finding_kind first_kind; /* that of the check's types[0] */
};

/* A module whose schema has `node: [monitor]` defines vt_NAME_monitor. It runs
 * every few seconds, so it may read only a few entries. */
struct vt_module_check {
    void (*run)(const struct vt_check_run *run);
    struct vt_finding_type types[VT_CHECK_KINDS_MAX];
};
/* Generated from the schemas; NULL ends it. */
extern const struct vt_module_check
    *const vt_module_checks[VT_MODULE_CHECKS_MAX + 1];

#endif
