/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - the exchange for other parts of the ledger simulation. The rules of
 * sim/ledger/part.h apply.
 */
#ifndef VT_MODULES_EXCHANGE_SIM_PART_H
#define VT_MODULES_EXCHANGE_SIM_PART_H

#include "modules/exchange/exchange.h"
#include "sim/parts.h"

/* Checks the trades of a payment against its limit, and books its transfer. */
void vt_lsim_predict_payment(struct vt_lsim_chain *c,
                             const struct vt_lsim_outcome *o,
                             const struct vt_tx_pay *p);
/* Checks that no book is crossed, and that the books have this many orders. */
void vt_lsim_check_books(struct vt_lsim_chain *c, uint64_t orders);
/* Cancels every open order, as its owner. */
void vt_lsim_cancel_orders(struct vt_lsim_chain *c);

#endif
