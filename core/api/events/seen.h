/* SPDX-License-Identifier: Apache-2.0
 *
 * seen.h - compares the block of each cursor and of each resumed stream with
 * the chain, and gives a block to the cursors that lack one. Private to
 * core/api. Arguments are borrowed. Thread: loop, unless said otherwise.
 */
#ifndef VT_API_EVENTS_SEEN_H
#define VT_API_EVENTS_SEEN_H

#include "api/events/subs.h"

/* The id of a final block, also of the last pruned one. Returns as
 * vt_chain_block. Thread: the chain's. */
vt_status vt_seen_look_up(struct vt_chain *chain, uint64_t height,
                          struct vt_hash *out);
/* Starts what is due for this chain. Its subscribers go on after that. */
void vt_seen_check(struct vt_events *events, struct vt_api_chain *chain);
/* The chain is gone, and may return with another history. */
void vt_seen_remove_chain(struct vt_events *events,
                          const struct vt_api_chain *chain);

/* Whether the subscriber's position has been compared, as far as the node's
 * blocks allow. */
int vt_sub_is_checked(const struct vt_sub *sub);
/* Whether that has to wait for a block that the node has not reached. */
int vt_sub_is_ahead(const struct vt_sub *sub);
/* Returns 1 and the fork at which the chain has stopped, unless these wants are
 * only alarms, which are needed most then. */
int vt_seen_chain_fork(const struct vt_api_chain *chain, uint32_t wants,
                       struct vt_fork *out);
/* Returns 0 after it has evicted a subscriber whose chain or cursor has met a
 * fork. */
int vt_sub_keep_unless_forked(struct vt_sub *sub);
/* Call it before the events of a block. Returns 0 after it has evicted the
 * subscriber, because the block contradicts its position. */
int vt_sub_enter(struct vt_sub *sub, const struct vt_block *block);

/* Writes "service NAME" or "cursor NAME". */
void vt_cursor_describe(const struct vt_cursor *cursor,
                        char out[VT_FORK_OTHER_SIZE]);
/* These describe the fork of a cursor, and of a block that a client named. */
struct vt_fork vt_cursor_fork(const struct vt_cursor *cursor);
struct vt_fork vt_client_fork(const struct vt_seen *seen,
                              const struct vt_hash *chain_block);
/* Withdraws the report about a cursor that is about to be moved or deleted. */
void vt_cursor_resolve_fork(const struct vt_api_chain *chain,
                            const struct vt_cursor *cursor);

/* Reports the cursors of a chain that have met a fork or are ahead of it, and a
 * reader that keeps pruning from advancing. Call it every second. */
void vt_seen_watch(struct vt_events *events, struct vt_api_chain *chain);

#endif
