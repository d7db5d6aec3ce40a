/* SPDX-License-Identifier: Apache-2.0
 *
 * base.h - where a chain's log begins on this node: at genesis, or at a block
 * whose state was taken over (snapshot.h). That state is in the log, too, so
 * that everything else can be made again from it.
 *
 * Private to core/chain.
 */
#ifndef VT_CHAIN_LOG_BASE_H
#define VT_CHAIN_LOG_BASE_H

#include "chain/chain.h"

struct vt_base {
    uint64_t height; /* 0: genesis, and nothing below means anything */
    struct vt_hash state_root, receipts_root; /* after that block */
    uint64_t txs_total;
};

/* Returns VT_OK, VT_E_CORRUPT, VT_E_IO. Thread: any. */
vt_status vt_base_read(const struct vt_store *log, struct vt_base *out,
                       struct vt_err *err);
/* The state there. Returns VT_OK and a reference; VT_E_CORRUPT when it is not
 * the one with this root; VT_E_NOMEM. Thread: any. */
vt_status vt_base_load(const struct vt_store *log, const struct vt_base *base,
                       struct vt_state **out, struct vt_err *err);

/* What is taken over, all of it checked. */
struct vt_landing {
    uint64_t height; /* the state is the one after this block */
    struct vt_state *state;
    struct vt_block *block;
    struct vt_buf seal;
    struct vt_hash receipts_root;
    uint64_t txs_total;
    struct vt_buf borders; /* (u64 epoch, var header, var handoff)... */
};

/* With an empty state. Returns NULL without memory. */
struct vt_landing *vt_landing_new(uint64_t height, uint64_t txs_total);
void vt_landing_free(struct vt_landing *landing); /* NULL is fine */

/* The log begins here from now on, durably or not at all. Nobody else writes to
 * it meanwhile. Thread: any. */
vt_status vt_base_write(const struct vt_store *log,
                        const struct vt_landing *landing, struct vt_err *err);

#endif
