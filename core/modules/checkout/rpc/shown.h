/* SPDX-License-Identifier: Apache-2.0
 *
 * shown.h - what the API says about checkouts and their refunds. Threads and
 * ownership are as in api/process/process.h.
 */
#ifndef VT_MODULES_CHECKOUT_RPC_SHOWN_H
#define VT_MODULES_CHECKOUT_RPC_SHOWN_H

#include "api/process/process.h"
#include "modules/checkout/checkout.h"

/* These are as in checkout.h, but a refund whose payment a reorganisation has
 * undone is being sent again. The rules must not use them, because their
 * results are a part of blocks that exist already. */
enum vt_refund_state vt_refund_assess_shown(struct vt_ledger_store *store,
                                            const struct vt_checkout *c,
                                            const struct vt_shop_refund *refund,
                                            uint64_t time_ms,
                                            struct vt_payout *payout);
void vt_checkout_assess_shown(struct vt_ledger_store *store,
                              const struct vt_checkout *c, uint64_t time_ms,
                              struct vt_checkout_status *out);

/* What one of this module's transactions names. The rest of it is zeroed. */
struct vt_checkout_subject {
    struct vt_checkout_name name;
    char refund[VT_CHECKOUT_NAME_MAX + 1]; /* empty if it is about none */
};
/* Returns false for any other transaction. Thread: any. */
bool vt_checkout_subject(const struct vt_tx *tx,
                         struct vt_checkout_subject *out);

vt_process_describer vt_refund_process;
/* Adds the steps of all refunds to a checkout's timeline, unsorted. */
void vt_refunds_add_steps(struct vt_process *p,
                          const struct vt_process_chain *chain,
                          const struct vt_checkout *c,
                          struct vt_process_found found);

#endif
