/* SPDX-License-Identifier: Apache-2.0
 *
 * lookahead.h - one block's speculation. Private to the kernel; speculate.h
 * states ownership and threads.
 */
#ifndef VT_LEDGER_LOOKAHEAD_H
#define VT_LEDGER_LOOKAHEAD_H

#include "ledger/dispatch.h"
#include "ledger/speculate.h"

struct vt_lookahead;

/* Borrows its arguments. Returns NULL without memory. */
struct vt_lookahead *vt_lookahead_new(struct vt_exec *x,
                                      struct vt_speculator *speculator,
                                      const struct vt_tx *txs, size_t count);
/* Does what vt_dispatch_execute does, for one of those transactions. */
uint32_t vt_lookahead_execute(struct vt_lookahead *l,
                              const struct vt_dispatch *d);
void vt_lookahead_free(struct vt_lookahead *l); /* NULL is fine */

#endif
