/* SPDX-License-Identifier: Apache-2.0
 *
 * kinds.h - the table of finding kinds. Private to core/monitor.
 */
#ifndef VT_MONITOR_KINDS_H
#define VT_MONITOR_KINDS_H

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

extern const struct vt_finding_type vt_finding_types[VT_FINDING_KINDS];

#endif
