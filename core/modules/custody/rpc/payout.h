/* SPDX-License-Identifier: Apache-2.0
 *
 * payout.h - describes a payout, also for a module whose work includes one.
 * Threads and ownership are as in api/process/process.h.
 */
#ifndef VT_MODULES_CUSTODY_RPC_PAYOUT_H
#define VT_MODULES_CUSTODY_RPC_PAYOUT_H

#include "api/process/process.h"
#include "modules/custody/custody.h"

/* Whether an operator has noted that a reorganisation removed its payment. Its
 * entry stays paid while the operators send it again. */
bool vt_payout_is_undone(struct vt_ledger_store *store,
                         const struct vt_payout *payout);
/* Returns false if the transaction is about no payout. */
bool vt_payout_of_tx(struct vt_ledger_store *store,
                     const struct vt_process_tx *t, struct vt_payout *out);
/* Adds the steps that follow the request, and concludes with the payout's
 * state. If it was cancelled, that is `if_cancelled`. It sets {network}. */
void vt_payout_tell(struct vt_process *p, const struct vt_process_chain *chain,
                    const struct vt_process_tx *t,
                    const struct vt_payout *payout,
                    enum vt_process_state if_cancelled);

#endif
