/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_steps.h - a coordinator's copy of the steps of the posting tree
 * (ledger/posting_tree.h), from which it makes proofs. README.md has the rows.
 *
 * Private to core/chain. Arguments are borrowed, and errors stay in the writer.
 * Thread: pool.
 */
#ifndef VT_CHAIN_LOG_POSTING_STEPS_H
#define VT_CHAIN_LOG_POSTING_STEPS_H

#include "chain/log/behind.h"
#include "chain/log/logstore.h"

void vt_posting_step_put(struct vt_writer *w,
                         const struct vt_behind_block *done);
void vt_posting_step_delete(struct vt_writer *w, uint64_t height);

#endif
