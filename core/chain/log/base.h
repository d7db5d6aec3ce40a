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

#include "chain/log/logstore.h"
#include "chain/log/pages.h"

struct vt_base {
    uint64_t height; /* 0: genesis, and nothing below means anything */
    struct vt_hash state_root, receipts_root; /* after that block */
    uint64_t txs_total;
};

/* Returns VT_OK, VT_E_CORRUPT, VT_E_IO. Thread: any. */
vt_status vt_base_read(const struct vt_store *log, struct vt_base *out,
                       struct vt_err *err);
/* Returns 1 if the state can be made again, because nothing is pruned. */
int vt_base_is_replayable(const struct vt_store *log);
/* Builds the state there in pages whose newest version is empty, and makes it
 * the checkpoint. Returns VT_OK, and *out has a reference; VT_E_CORRUPT when it
 * is not the one with the base's root; the error of a store. Thread: any. */
vt_status vt_base_load(const struct vt_store *log, struct vt_pages *pages,
                       struct vt_checkpoint *out, struct vt_err *err);
/* The same for a log that begins with the genesis block. */
vt_status vt_base_load_genesis(const struct vt_tip *genesis,
                               struct vt_pages *pages,
                               struct vt_checkpoint *out, struct vt_err *err);

/* What is taken over, all of it checked. The state's entries go into the log as
 * they come. */
struct vt_landing {
    uint64_t height; /* the state is the one after this block */
    struct vt_hash state_root;
    struct vt_block *block;
    struct vt_buf seal;
    struct vt_hash receipts_root;
    uint64_t txs_total;
    struct vt_buf borders; /* (u64 epoch, var header, var handoff)... */
};

/* Returns NULL without memory. */
struct vt_landing *vt_landing_new(uint64_t height, uint64_t txs_total);
void vt_landing_free(struct vt_landing *landing); /* NULL is fine */

/* The log begins here from now on, durably or not at all. Nobody else writes to
 * it meanwhile. Thread: any. */
vt_status vt_base_write(const struct vt_store *log,
                        const struct vt_landing *landing, struct vt_err *err);
/* The log has no base any more. The next start deletes its entries. */
void vt_base_forget(struct vt_writer *w);
/* Deletes the entries of earlier bases and of snapshots that were given up. */
vt_status vt_base_drop_others(const struct vt_store *log, uint64_t height,
                              struct vt_err *err);

#endif
