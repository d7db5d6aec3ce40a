/* SPDX-License-Identifier: Apache-2.0
 *
 * request.h - the ledger's memory of request ids, by which it runs at most one
 * transaction for each sender and id. docs/request-ids.md has the rules.
 *
 * Ownership, threads and errors are as in module.h.
 */
#ifndef VT_LEDGER_REQUEST_H
#define VT_LEDGER_REQUEST_H

#include "ledger/module.h"

/* The rule version that accepts the version-3 envelope. */
#define VT_RULES_REQUEST_IDS 3u
/* How far after its block a transaction with a random id may expire. */
#define VT_RANDOM_ID_LIFETIME_MS 600000u
/* An id outlasts its expiry, so that a client that asks late gets an answer. */
#define VT_REQUEST_GRACE_MS 60000u
/* Due ids that are deleted for each new one, and from each queue in a block. */
#define VT_REQUESTS_FORGOTTEN_PER_TX 2u
#define VT_REQUESTS_FORGOTTEN_PER_BLOCK 256u

/* Returns VT_TX_DONE if a transaction with a request id may run in this block,
 * or else a void code. */
uint32_t vt_request_check(struct vt_exec *x, const struct vt_tx *tx);
/* The same for a mempool. `state` follows a block of the time `final_ms`, and
 * `now_ms` is the node's clock. Only a block can make a transaction expire. */
uint32_t vt_request_admit(const struct vt_rules *rules,
                          const struct vt_state *state, const struct vt_tx *tx,
                          int64_t final_ms, int64_t now_ms);

/* Records the transaction at `index` of the block, with x->receipt. */
void vt_request_remember(struct vt_exec *x, const struct vt_tx *tx,
                         uint32_t index);
/* Called by the kernel at the end of each block. */
void vt_requests_forget(struct vt_exec *x);

#endif
