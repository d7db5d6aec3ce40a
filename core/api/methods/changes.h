/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.h - the JSON of a parameter's meaning and values, and a module's part
 * of proposal.describe. Thread: any.
 */
#ifndef VT_API_METHODS_CHANGES_H
#define VT_API_METHODS_CHANGES_H

#include "json/json.h"
#include "modules/governance/changes.h"

/* Adds `meaning`, `reading`, `unit` and `decimals` to the open object, as far
 * as the parameter has them. */
void vt_show_parameter(struct vt_json_maker *m, const struct vt_rules *rules,
                       const char *name, const char *value);

/* A pending proposal, or a draft. All pointers are borrowed. */
struct vt_proposed {
    const struct vt_describe *d;
    struct vt_ledger_store *store;
    struct vt_tx tx; /* only the kind and the payload, which may be malformed */
    vt_change_fn *put;
    void *ctx;
    /* A describer sets this if passing also ends the proposals of another
     * subject, as vt_motion_end does. */
    struct vt_hash ended_subject;
};

/* Lists what a proposal of the module's kinds changes, and ignores others. */
typedef void vt_changes_describer(struct vt_proposed *proposed);
/* The list is generated from `node: [changes]`, and ends with NULL. */
extern vt_changes_describer *const vt_changes_describers[];

#endif
