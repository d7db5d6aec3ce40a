/* SPDX-License-Identifier: Apache-2.0
 *
 * permissions.h - what the policy of a chain lets an account do.
 *
 * A kind of transaction needs VT_MAY_TRANSACT, unless its `needs` hook names
 * other permissions. Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_PERMISSIONS_PERMISSIONS_H
#define VT_MODULES_PERMISSIONS_PERMISSIONS_H

#include "ledger/ledger.h"
#include "modules/permissions/schema.h"

enum vt_permission {
    VT_MAY_TRANSACT = 1,
    VT_MAY_DEPLOY = 2,
    VT_MAY_REGISTER_ASSETS = 4,
    VT_MAY_CREATE_CHAINS = 8
};
#define VT_PERMISSION_COUNT 4u

/* What decides about permissions, besides the state and the time. It borrows
 * both members. Without `rules`, everybody may do everything. */
struct vt_policy {
    const struct vt_rules *rules;
    const struct vt_electorate *now;
};

struct vt_policy vt_policy_of(const struct vt_exec *x);
/* The key in [permissions] of the bit 1 << index, and its list of roles. */
const char *vt_permission_name(uint32_t index);
const char *vt_permission_roles(const struct vt_rules *rules, uint32_t index);

/* Returns those of the `wanted` permissions that the account lacks. */
uint32_t vt_permissions_lacking(struct vt_policy policy,
                                struct vt_ledger_store *store, int64_t time_ms,
                                const struct vt_address *account,
                                uint32_t wanted);
/* Returns a static word for why the account may transact without a role, or
 * NULL. */
const char *vt_permissions_exemption(struct vt_policy policy,
                                     struct vt_ledger_store *store,
                                     const struct vt_address *account);
/* Whether the account may transact in this block. What it has set up earlier,
 * such as a sponsorship, must otherwise not act for it. */
int vt_may_transact(struct vt_exec *x, const struct vt_address *account);

/* The permissions that the sender of an action needs. */
uint32_t vt_permissions_needed(struct vt_exec *x, const struct vt_tx *action);
/* Returns VT_TX_DONE if the sender has them, and otherwise a void code. */
uint32_t vt_permissions_check(struct vt_exec *x, const struct vt_tx *action);

/* Returns 0 unless a decision to return the account's funds is in force. */
int vt_return_order_find(struct vt_ledger_store *store, int64_t time_ms,
                         const struct vt_address *account,
                         struct vt_return_order *out);
/* Ends that decision, so that a later revocation needs a new vote. */
void vt_return_order_end(struct vt_exec *x, const struct vt_address *account);

#endif
