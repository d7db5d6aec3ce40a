/* SPDX-License-Identifier: Apache-2.0
 *
 * findings.h - what the monitor of one chain has found.
 *
 * Reports with the same kind, contract, method, cause and location are one
 * finding. Each kind has its own bound, so failures that anybody can provoke
 * never push out a damaged block. Arguments are copied. Without memory a report
 * is dropped and counted. Thread: any.
 */
#ifndef VT_MONITOR_FINDINGS_H
#define VT_MONITOR_FINDINGS_H

#include "json/json.h"
#include "wire/tx.h"

#define VT_FINDINGS_PER_KIND 128u
#define VT_MODULE_CHECKS_MAX 4u
#define VT_CHECK_KINDS_MAX 12u

enum vt_duty {
    VT_DUTY_TYPES,
    VT_DUTY_SECURITY,
    VT_DUTY_GARBAGE,
    VT_DUTY_EXCEPTIONS,
    VT_DUTY_COMPATIBILITY,
    VT_DUTY_CHAIN,
    VT_DUTY_COUNT
};
extern const char *const vt_duty_names[VT_DUTY_COUNT];

enum vt_severity {
    VT_SEVERITY_INFO,
    VT_SEVERITY_WARNING,
    VT_SEVERITY_CRITICAL,
    VT_SEVERITY_COUNT
};
extern const char *const vt_severity_names[VT_SEVERITY_COUNT];

enum vt_finding_kind {
    VT_FINDING_CALL_REFUSED,
    VT_FINDING_STORED_TYPE,
    VT_FINDING_CODE_REFUSED,
    VT_FINDING_UNCHECKED_CALLER,
    VT_FINDING_UNBOUNDED_SCAN,
    VT_FINDING_WRITE_AFTER_CALL,
    VT_FINDING_CALL_FAILED,
    VT_FINDING_TIMER_FAILED,
    VT_FINDING_CONTRACT_PAUSED,
    VT_FINDING_UPGRADE_REFUSED,
    VT_FINDING_MIGRATED,
    VT_FINDING_BLOCK_DAMAGED,
    VT_FINDING_INVARIANT_VIOLATED,
    VT_FINDING_REPLAY_DIFFERS,
    VT_FINDING_STATE_DIVERGED,
    VT_FINDING_PEER_DOWN,
    VT_FINDING_PEER_LAGGING,
    VT_FINDING_MISBEHAVIOUR,
    VT_FINDING_OF_MODULES, /* the first of the kinds that modules define */
    VT_FINDING_KINDS =
        VT_FINDING_OF_MODULES + VT_MODULE_CHECKS_MAX * VT_CHECK_KINDS_MAX
};

/* Its text may come from a contract; it is cleaned and cut to fit. */
struct vt_report {
    enum vt_finding_kind kind;
    const struct vt_address *contract; /* optional */
    struct vt_view method, cause, location;
    uint64_t height;
    const struct vt_hash *tx; /* optional */
};

struct vt_finding {
    uint64_t number; /* from 1; it gets a new one when it begins again */
    enum vt_finding_kind kind;
    int is_active;
    struct vt_address contract; /* all zero for none */
    char method[52], cause[68], location[96];
    char message[256]; /* of the latest report, like the height and `tx` */
    uint64_t count, height;
    struct vt_hash tx; /* all zero for none */
    int64_t first_ms, last_ms;
};

struct vt_findings_summary {
    /* Of the active findings. */
    uint32_t by_kind[VT_FINDING_KINDS], by_duty[VT_DUTY_COUNT];
    uint32_t by_severity[VT_SEVERITY_COUNT];
    uint64_t newest, dropped;
};

struct vt_findings;

/* Returns NULL without memory. */
VT_MUST_USE struct vt_findings *vt_findings_new(const char *chain,
                                                int is_subchain);
void vt_findings_free(struct vt_findings *all);

/* Adds or updates a finding, and logs it when it begins. */
void vt_findings_report(struct vt_findings *all, const struct vt_report *report,
                        const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Ends the active findings of a kind. A NULL contract or cause matches all. */
void vt_findings_resolve(struct vt_findings *all, enum vt_finding_kind kind,
                         const struct vt_address *contract, const char *cause);

void vt_findings_summarise(struct vt_findings *all,
                           struct vt_findings_summary *out);
/* Copies the newest findings with a number below `before`, oldest first, and
 * returns how many. *has_more tells whether there are older ones. */
size_t vt_findings_page(struct vt_findings *all, uint64_t before,
                        struct vt_finding *out, size_t max, int *has_more);
/* Copies the first active finding above number `after`; 0 if there is none. */
int vt_findings_next(struct vt_findings *all, uint64_t after,
                     struct vt_finding *out);
/* Adds the members of the API's type `finding` to the open object. */
void vt_finding_describe(const struct vt_findings *all,
                         const struct vt_finding *f,
                         struct vt_json_maker *json);

#endif
