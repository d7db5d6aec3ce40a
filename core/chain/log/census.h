/* SPDX-License-Identifier: Apache-2.0
 *
 * census.h - which assets have been held, kept up to date so that a start need
 * not walk the asset ledger. Private to core/chain. Thread: any.
 */
#ifndef VT_CHAIN_LOG_CENSUS_H
#define VT_CHAIN_LOG_CENSUS_H

#include "chain/log/logstore.h"

struct vt_census {
    void (*on_asset)(void *ctx, const struct vt_hash *id); /* may repeat one */
    void *ctx;
};

/* Counts a new entry of the asset ledger. */
void vt_census_count(struct vt_census *census, struct vt_view entry);
/* Counts all changes of a finished block. */
void vt_census_count_block(struct vt_census *census,
                           const struct vt_exec *exec);
/* An on_asset that stores the id through a struct vt_writer. */
void vt_census_put_asset(void *writer, const struct vt_hash *id);
/* Calls on_asset for each stored id. Returns VT_OK or the store's failure. */
vt_status vt_census_read_assets(const struct vt_store *store,
                                struct vt_census *census);

#endif
