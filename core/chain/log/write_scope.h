/* SPDX-License-Identifier: Apache-2.0
 *
 * write_scope.h - which pages of the state are due to be written. The limits
 * bound both memory and what a start replays after a crash. Thread: any.
 */
#ifndef VT_CHAIN_LOG_WRITE_SCOPE_H
#define VT_CHAIN_LOG_WRITE_SCOPE_H

#include "ledger/state_pager.h"

/* Time alone makes no checkpoint due before this. */
#define VT_CHECKPOINT_NS UINT64_C(5000000000)
#define VT_LEAVES_WAIT_MAX (UINT64_C(16) << 20)

/* The blocks above the last checkpoint have `txs` transactions, and the first
 * of them has waited for `age_ns`. */
enum vt_batch_scope vt_write_scope(const struct vt_pager_usage *usage,
                                   uint64_t age_ns, uint64_t txs);

#endif
