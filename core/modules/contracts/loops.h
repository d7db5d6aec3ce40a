/* SPDX-License-Identifier: Apache-2.0
 *
 * loops.h - keeps a loop over an index from meeting a row twice. Private to
 * this module. Thread: that of the call tree.
 *
 * A loop that changes an indexed field may move the row to a place that it has
 * yet to reach. A call tree therefore remembers the batches of rows that
 * `range` has answered, and the entries that were removed from indexes. A
 * cursor has the number of its batch, which links the batches of one loop. The
 * loop has passed a row if an entry of the row was removed from behind its
 * cursor. A batch never changes, so any number of loops may go on from it.
 */
#ifndef VT_MODULES_CONTRACTS_LOOPS_H
#define VT_MODULES_CONTRACTS_LOOPS_H

#include "modules/contracts/frame.h"

/* The answer to one request. Its views are keys of the index's entries. */
struct vt_batch {
    const struct vt_batch *previous; /* NULL if it begins a loop */
    struct vt_address contract;
    struct vt_view after, first, last;
    struct vt_view start; /* the first entry of the whole loop */
    size_t time;          /* vt_loops_time at the request */
    uint32_t number;      /* from 1 */
    int is_reverse;
};

/* Continues the loop of the batch with that number, if `after` can be one of
 * its cursors. Any other is from an earlier call, and begins a new loop. */
void vt_batch_begin(const struct vt_frame *f, uint32_t number,
                    struct vt_view after, int is_reverse, struct vt_batch *out);
/* Whether the batch's loop has passed the row with this key. It costs gas, so
 * the call may end. */
int vt_batch_has_passed(struct vt_frame *f, const struct vt_batch *batch,
                        const struct vt_declaration *index, struct vt_view row);
/* Remembers a batch that has rows, and copies its keys. */
void vt_batch_keep(struct vt_frame *f, const struct vt_batch *batch);

/* Notes that the row with this key has lost this entry of the index. */
void vt_loops_note_removal(struct vt_frame *f,
                           const struct vt_declaration *index,
                           struct vt_view row, struct vt_view entry);
/* Time is the number of removals so far. These three take NULL. */
size_t vt_loops_time(const struct vt_loops *loops);
/* Takes back the removals since that time. */
void vt_loops_undo(struct vt_loops *loops, size_t time);
void vt_loops_free(struct vt_loops *loops);

#endif
