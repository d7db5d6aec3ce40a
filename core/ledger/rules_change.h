/* SPDX-License-Identifier: Apache-2.0
 *
 * rules_change.h - asks the modules whether new parameters would break a
 * feature that the state uses.
 *
 * The answer depends on the moment, so no block's result may depend on it. The
 * functions borrow their arguments and may be called from any thread.
 */
#ifndef VT_LEDGER_RULES_CHANGE_H
#define VT_LEDGER_RULES_CHANGE_H

#include "ledger/ledger.h"
#include "ledger/store.h"

struct vt_rules_change {
    const struct vt_rules *before, *after;
    const struct vt_electorate *now;
    int64_t time_ms;
    uint64_t envelope; /* the most bytes of a transaction besides its payload */
    /* vt_rules_change_check sets the rest. Hooks only read the store. */
    struct vt_ledger_store *store;
    const char *parameter, *feature; /* of the broken limit, or NULL */
    uint64_t limit;
    int is_maximum;
};

/* States what the module's running features need, with the functions below. */
typedef void vt_check_rules_hook(struct vt_rules_change *change);

/* A limit is broken only if the change moves the parameter beyond it, or
 * further beyond it. Both texts must be static, and `feature` completes "it
 * would break ...". */
void vt_change_needs_at_least(struct vt_rules_change *change,
                              const char *parameter, uint64_t before,
                              uint64_t after, uint64_t least,
                              const char *feature);
void vt_change_needs_at_most(struct vt_rules_change *change,
                             const char *parameter, uint64_t before,
                             uint64_t after, uint64_t most,
                             const char *feature);
/* The feature sends transactions with a payload of up to this many bytes. */
void vt_change_needs_payload(struct vt_rules_change *change, uint64_t bytes,
                             const char *feature);

/* Runs the hooks. Returns VT_OK, the error of a failed read, or VT_E_INVALID
 * with a parameter, the feature that limits it most, and that limit. */
vt_status vt_rules_change_check(struct vt_rules_change *change,
                                const struct vt_state *state,
                                struct vt_err *err);

#endif
