/* SPDX-License-Identifier: Apache-2.0
 *
 * checkpoint.h - the record that says up to which block the state stores are
 * whole and durable, and where that block's state begins. A start reads it and
 * replays the log above it. Private to core/chain. Thread: any.
 */
#ifndef VT_CHAIN_LOG_CHECKPOINT_H
#define VT_CHAIN_LOG_CHECKPOINT_H

#include "chain/context.h"
#include "chain/log/logstore.h"
#include "ledger/state_pager.h"

struct vt_checkpoint {
    struct vt_tip tip; /* its state is NULL unless a function says otherwise */
    struct vt_hash state_root;
    uint8_t head[VT_STATE_HEAD_LEN];
};

/* Returns VT_OK; VT_E_NOTFOUND if there is none; VT_E_CORRUPT, VT_E_IO. */
vt_status vt_checkpoint_read(const struct vt_store *ledger,
                             struct vt_checkpoint *out);
/* Takes the root and the head from tip.state, which is a stored version. */
void vt_checkpoint_put(struct vt_writer *w, const struct vt_checkpoint *point);

/* The index rows may reach beyond the checkpoint. This is their last block. */
void vt_indexed_put(struct vt_writer *w, const struct vt_tip *tip);
/* Sets the height and the id. Returns as vt_checkpoint_read(). */
vt_status vt_indexed_read(const struct vt_store *ledger, struct vt_tip *out);

/* Reads every page of the checkpoint's state and checks it against the root,
 * with only one path in memory. It writes nothing, and no chain may write
 * meanwhile. progress may be NULL. Returns as vt_checkpoint_read(). */
vt_status vt_checkpoint_verify(const struct vt_store *ledger,
                               void (*progress)(void *ctx, uint64_t done,
                                                uint64_t total),
                               void *ctx, struct vt_err *err);

#endif
