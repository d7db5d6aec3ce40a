/* SPDX-License-Identifier: Apache-2.0
 *
 * order.h - lets the archivers of one process store a segment only after the
 * blocks of other chains that it attests or anchors. Otherwise a restore could
 * not use that segment, because it might hold an arrival without its departure.
 * Private to core/archive. Nothing here blocks. Thread: the entry's archiver.
 */
#ifndef VT_ARCHIVE_ORDER_H
#define VT_ARCHIVE_ORDER_H

#include "config/node_config.h"
#include "ledger/ledger.h"

/* A segment waits this long for a chain whose archive makes no progress. */
#define VT_ORDER_PATIENCE_NS UINT64_C(5000000000)

/* All members are private to order.c. */
struct vt_order {
    struct vt_order *next;
    struct vt_hash chain_id;
    uint64_t stored;  /* the newest archived height */
    uint64_t wanted;  /* the highest one that another segment waits for */
    uint64_t waiting; /* the end of this chain's segment that waits, or 0 */
    uint64_t progress, progress_ns; /* of the awaited archives */
    struct {
        struct vt_hash chain_id;
        uint64_t height;
    } needs[VT_CHAINS_MAX];
    size_t need_count;
};

/* The entry is borrowed in between. */
void vt_order_join(struct vt_order *order, const struct vt_hash *chain_id);
void vt_order_leave(struct vt_order *order);

/* A block was added to the next segment. */
void vt_order_note(struct vt_order *order, const struct vt_block *block,
                   const struct vt_receipt *receipts);
/* Whether the next segment, which ends at `last`, may be stored now. If not, it
 * asks the other archivers for the missing blocks. */
int vt_order_may_store(struct vt_order *order, uint64_t last, uint64_t now_ns);
/* The archive ends at this height, and the next segment is empty. */
void vt_order_stored(struct vt_order *order, uint64_t last);
/* Whether another chain waits for the next segment, if that ends at `last`. */
int vt_order_is_wanted(const struct vt_order *order, uint64_t last);

#endif
