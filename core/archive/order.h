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
/* And this long in all. */
#define VT_ORDER_WAIT_MAX_NS UINT64_C(60000000000)

struct vt_order_need {
    struct vt_hash chain_id;
    uint64_t height;
};

/* All members are private to order.c. */
struct vt_order {
    struct vt_order *next;
    struct vt_hash chain_id;
    uint64_t stored;  /* the newest archived height */
    uint64_t wanted;  /* the highest one that another segment waits for */
    uint64_t waiting; /* the end of this chain's segment that waits, or 0 */
    uint64_t progress, progress_ns; /* of the awaited archives */
    uint64_t waiting_since_ns;
    struct vt_order_need needs[VT_CHAINS_MAX];
    size_t need_count;
    struct vt_order_need missed; /* by the last segment that waited in vain */
};

/* The entry is borrowed in between. */
void vt_order_join(struct vt_order *order, const struct vt_hash *chain_id);
void vt_order_leave(struct vt_order *order);

/* A block was added to the next segment. */
void vt_order_note(struct vt_order *order, const struct vt_block *block,
                   const struct vt_receipt *receipts);
/* Whether the next segment names blocks of other chains. */
int vt_order_has_needs(const struct vt_order *order);
/* Gives the highest block of a chain that enough of its validators have
 * attested or anchored. */
typedef uint64_t vt_order_relied_fn(void *ctx, const struct vt_hash *chain_id);
/* Limits the needs of the next segment to those heights, because any account
 * can anchor any height. Thread: any, while the entry's archiver waits for it.
 */
void vt_order_confirm(struct vt_order *order, vt_order_relied_fn *relied,
                      void *ctx);
/* Whether the next segment, which ends at `last`, may be stored now. If not, it
 * asks the other archivers for the missing blocks. */
int vt_order_may_store(struct vt_order *order, uint64_t last, uint64_t now_ns);
/* Returns the block that a segment gave up waiting for after the longest time,
 * until its archive has reached it; otherwise NULL. The entry owns the result.
 */
const struct vt_order_need *vt_order_missed(const struct vt_order *order);
/* The archive ends at this height, and the next segment is empty. */
void vt_order_stored(struct vt_order *order, uint64_t last);
/* Whether another chain waits for the next segment, if that ends at `last`. */
int vt_order_is_wanted(const struct vt_order *order, uint64_t last);

#endif
