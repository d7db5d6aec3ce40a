/* SPDX-License-Identifier: Apache-2.0
 *
 * wipe.h - records taken out of a store, many at a time. Private to core/chain.
 */
#ifndef VT_CHAIN_LOG_WIPE_H
#define VT_CHAIN_LOG_WIPE_H

#include "chain/chain.h"

/* All of a space from one key on and before another (empty: to the end), some
 * thousands in a commit. Returns VT_OK or the store's failure. Thread: any, as
 * long as nobody else writes. */
vt_status vt_store_wipe_range(const struct vt_store *store, uint32_t space,
                              struct vt_view from, struct vt_view before,
                              struct vt_err *err);
/* The same for whole spaces, first to last, of the four ledgers' stores. */
vt_status vt_stores_wipe(const struct vt_store *ledger, uint32_t first,
                         uint32_t last, struct vt_err *err);

#endif
