/* SPDX-License-Identifier: Apache-2.0
 *
 * amendment.h - a switch that changes the rule version or parameters.
 *
 * An amendment travels as an ordinary switch whose options are an INI text with
 * sections. Every release counts its approvals alike, but one that lacks the
 * rule version cannot build the next epoch: it never reports that it is ready,
 * and stops after the last block that it can execute.
 *
 * The functions borrow their arguments and may be called from any thread.
 */
#ifndef VT_MODULES_GOVERNANCE_AMENDMENT_H
#define VT_MODULES_GOVERNANCE_AMENDMENT_H

#include "ledger/rules_change.h"
#include "modules/governance/governance.h"

/* The first rule version that has amendments. */
#define VT_RULES_GOVERNED 2u
/* What an amendment has in place of a consensus plugin's name. */
#define VT_AMENDMENT_NAME "rules"

/* Starts the options of an amendment in an empty buffer. */
void vt_amendment_begin(uint32_t version, struct vt_buf *out);
/* Turns an amendment without parameters into one that pins its version. */
void vt_amendment_pin(struct vt_buf *out);
/* Returns whether the version is pinned after this amendment. One that sets
 * parameters leaves that as it was. */
int vt_amendment_pins(const struct vt_tx_switch *p, int was_pinned);
/* Appends SECTION.KEY=VALUE. Returns VT_E_INVALID with the reason if it has
 * another form, or the buffer's error. */
vt_status vt_amendment_add(struct vt_view assignment, struct vt_buf *out,
                           struct vt_err *err);

/* Returns VT_E_INVALID with the reason if the chain could not be used or
 * governed after the change, or from rule version 3 if the change would break a
 * running feature. The answer depends on the state and its time, so it decides
 * readiness and is not a consensus rule. */
vt_status vt_amendment_check(struct vt_rules_change *change,
                             const struct vt_state *state, struct vt_err *err);

/* Goes through the addresses in an amendment, in any spelling. Another switch
 * has none. The reader borrows the options. */
struct vt_amendment_reader {
    struct vt_view rest;
    int is_governor; /* Whether the last address is in [governors]. */
};
struct vt_amendment_reader vt_amendment_read(const struct vt_tx_switch *p);
/* Returns 0 after the last one. */
int vt_amendment_next_address(struct vt_amendment_reader *r,
                              struct vt_address *out);

#endif
