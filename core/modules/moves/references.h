/* SPDX-License-Identifier: Apache-2.0
 *
 * references.h - the references of this module's postings, which name the other
 * party and chain. State roots depend on their text. Private to this module.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_MOVES_REFERENCES_H
#define VT_MODULES_MOVES_REFERENCES_H

#include "ledger/posting.h"
#include "modules/moves/internal.h"

/* The memory from which a cause borrows its reference. */
struct vt_reference {
    char text[VT_POSTING_REFERENCE_MAX];
};

/* For a send, a claim or a return of this transfer. */
struct vt_posting_cause vt_move_cause(struct vt_exec *x,
                                      const struct vt_tx_move *p,
                                      uint64_t number, const struct vt_moved *m,
                                      struct vt_reference *memory);
/* For a claim, an award or a release. */
struct vt_posting_cause vt_exit_cause(struct vt_exec *x,
                                      const struct vt_tx_exit *p,
                                      struct vt_reference *memory);

#endif
