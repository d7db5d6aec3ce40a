/* SPDX-License-Identifier: Apache-2.0
 *
 * balances.h - the balances that each block changed, kept in the state store of
 * a chain that a service indexes. Private to core/chain.
 */
#ifndef VT_CHAIN_LOG_BALANCES_H
#define VT_CHAIN_LOG_BALANCES_H

#include "chain/log/logstore.h"

/* Writes the list of one block. Errors stay in the writer. Thread: pool. */
void vt_balances_put(struct vt_writer *w, uint64_t height,
                     const struct vt_exec *exec);
/* Returns 1 if the lists reach this height. Thread: any. */
int vt_balances_reach(const struct vt_store *store, uint64_t height);
/* Appends the list of a stored block. Returns VT_OK, VT_E_CORRUPT, VT_E_IO,
 * VT_E_NOMEM. Thread: any. */
vt_status vt_balances_read(const struct vt_store *store, uint64_t height,
                           struct vt_buf *out);

#endif
