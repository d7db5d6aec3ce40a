/* SPDX-License-Identifier: Apache-2.0
 *
 * missing.h - recognises what belongs to a module that this build lacks.
 *
 * Such a transaction must not be treated as one of an unknown kind, because
 * other nodes execute it. Arguments are borrowed. Thread: any.
 */
#ifndef VT_LEDGER_MISSING_H
#define VT_LEDGER_MISSING_H

#include "ledger/module.h"

/* Generated from core/modules/optional.yaml. */
struct vt_missing_module {
    uint32_t code; /* an error that names it; VT_TX_DONE ends the table */
    uint32_t since;
    enum vt_ledger_kind ledger;
    const uint16_t *kinds;       /* 0 ends it */
    const char *const *callable; /* NULL ends it */
    struct vt_view tags[VT_LEDGER_COUNT];
};
extern const struct vt_missing_module vt_missing_modules[];

/* Return the missing module that has this transaction kind, or this action for
 * contracts, or else NULL. */
const struct vt_missing_module *vt_missing_kind(uint16_t kind);
const struct vt_missing_module *vt_missing_callable(struct vt_view name);

/* The same for an encoded entry of any chain. */
const struct vt_missing_module *vt_missing_entry(enum vt_ledger_kind ledger,
                                                 struct vt_view entry);

/* Fails the context with VT_E_UNSUPPORTED and returns 1, unless `module` is
 * NULL or the block's rule version is older than it. */
int vt_exec_lacks(struct vt_exec *x, const struct vt_missing_module *module);
/* Returns static text that says why a context, which may be NULL, has failed.
 */
const char *vt_exec_failure_text(const struct vt_exec *x, vt_status status);

/* Return VT_E_UNSUPPORTED, with the module's name, for an entry of a missing
 * module. The second walks each ledger in which one could lie, and also returns
 * the error of a read. */
vt_status vt_missing_check_entry(enum vt_ledger_kind ledger,
                                 struct vt_view entry, struct vt_err *err);
vt_status vt_missing_check_state(const struct vt_state *state,
                                 struct vt_err *err);

#endif
