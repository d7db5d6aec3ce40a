/* SPDX-License-Identifier: Apache-2.0
 *
 * prepaid.h - the price of calls and periods stays its payer's until they are
 * used. Private to this module. Ownership, threads and errors are as in
 * ledger/module.h.
 */
#ifndef VT_MODULES_APPLICATIONS_PREPAID_H
#define VT_MODULES_APPLICATIONS_PREPAID_H

#include "modules/applications/internal.h"

/* Before this rule version, the publisher gets the price at once. */
#define VT_RULES_PREPAID_USE 4u

/* Takes the price of `count` calls or periods from the current transaction's
 * fee. Call it before they are added to the account's pass. Returns VT_TX_DONE,
 * VT_TX_OTHER_SPONSOR, or VT_TX_APP_SUSPENDED if its contracts are paused. */
uint32_t vt_prepaid_buy(struct vt_exec *x, struct vt_app *app,
                        const struct vt_address *account, uint32_t count,
                        struct vt_amount price);
/* Pays the publisher for the calls and the time that have left the account's
 * pass, as it is stored. The application must not be suspended. */
void vt_prepaid_collect(struct vt_exec *x, struct vt_app *app,
                        const struct vt_address *account);

#endif
