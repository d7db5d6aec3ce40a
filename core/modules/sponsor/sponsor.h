/* SPDX-License-Identifier: Apache-2.0
 *
 * sponsor.h - fees that another account pays. Ownership, threads and errors are
 * as in ledger/module.h.
 */
#ifndef VT_MODULES_SPONSOR_SPONSOR_H
#define VT_MODULES_SPONSOR_SPONSOR_H

#include "ledger/ledger.h"
#include "modules/sponsor/schema.h"

/* From this rule version on, a sponsor pays only for those whom it names. */
#define VT_RULES_NAMED_SPONSORED 4u

/* Returns VT_TX_DONE if the sponsor pays the whole fee of `tx`, or a void code.
 * `callees` has one address for each action: the contract that it calls, or the
 * black hole if it is no call. */
uint32_t vt_sponsor_check(struct vt_exec *x, const struct vt_address *sponsor,
                          const struct vt_tx *tx,
                          const struct vt_address *callees, uint32_t count);
/* Counts a fee that was paid after vt_sponsor_check. It moves no funds. */
void vt_sponsor_count(struct vt_exec *x, const struct vt_address *sponsor,
                      const struct vt_address *account, struct vt_amount fee);

/* One name of a role, as the certificates module spells them. */
int vt_role_is_good(struct vt_view role);

#endif
