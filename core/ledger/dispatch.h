/* SPDX-License-Identifier: Apache-2.0
 *
 * dispatch.h - finds the module of a transaction and runs its hooks. Private to
 * the kernel; module.h states ownership, threads and errors.
 */
#ifndef VT_LEDGER_DISPATCH_H
#define VT_LEDGER_DISPATCH_H

#include "ledger/module.h"

struct vt_dispatch {
    const struct vt_tx *tx;
    const struct vt_tx_type *type; /* NULL if the current rules lack the kind */
    int is_decoded;
    union vt_any_record payload;
};

void vt_dispatch_init(struct vt_dispatch *d, const struct vt_rules *rules,
                      const struct vt_tx *tx);
/* Checks the chain id, the nonce's lower bound, the expiry, the fee and the
 * signer, and sets x->payer. */
uint32_t vt_dispatch_check_envelope(struct vt_exec *x,
                                    const struct vt_dispatch *d,
                                    const struct vt_account *sender);
/* Passes the store's postings from this byte on to the `spend` hooks. */
uint32_t vt_dispatch_spend(struct vt_exec *x, const struct vt_tx *tx,
                           size_t from);
/* Takes the fee and the nonce, or returns a void code and changes nothing. */
uint32_t vt_exec_charge(struct vt_exec *x, const struct vt_dispatch *d);
/* Runs the transaction's effect, and rolls it back if it fails. */
uint32_t vt_dispatch_execute(struct vt_exec *x, const struct vt_dispatch *d);
/* Returns the void code for a context whose store has failed. */
uint32_t vt_dispatch_failure(const struct vt_exec *x);
/* Frees what a context holds. */
void vt_dispatch_release(struct vt_exec *x);

#endif
