/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.h - who still needs old blocks, and how far pruning has been allowed
 * to go. One lock covers both, so a hold either stops the pruning of a height
 * or learns that it came too late. Private to core/chain. Thread: any.
 */
#ifndef VT_CHAIN_LOG_HOLDS_H
#define VT_CHAIN_LOG_HOLDS_H

#include "chain/retention.h"

struct vt_holds;

/* Returns NULL without memory. The configuration is borrowed. */
VT_MUST_USE struct vt_holds *vt_holds_new(const struct vt_chain_config *config);
void vt_holds_free(struct vt_holds *holds); /* NULL is fine */

/* As the functions of retention.h. first_height is left to the caller. */
uint64_t vt_holds_set(struct vt_holds *holds, const char *who, uint64_t height);
void vt_holds_set_archive(struct vt_holds *holds,
                          const struct vt_archive_info *archive);
size_t vt_holds_archives(struct vt_holds *holds, struct vt_archive_info *out,
                         size_t max);
void vt_holds_describe(struct vt_holds *holds, struct vt_retention *out);

/* Asks to prune a height in some ledgers, one bit for each. Returns NULL if
 * that is allowed, and else the name of what holds the height. */
const char *vt_holds_claim(struct vt_holds *holds, uint32_t ledgers,
                           uint64_t height);
/* A ledger has no receipts below this height, because they were pruned before
 * the start or a snapshot skipped them. */
void vt_holds_raise(struct vt_holds *holds, enum vt_ledger_kind ledger,
                    uint64_t height);
/* Its receipts begin lower, after a backfill; 0 if it has all. */
void vt_holds_lower(struct vt_holds *holds, enum vt_ledger_kind ledger,
                    uint64_t height);
/* Its blocks below this height came by a backfill before the start. */
void vt_holds_raise_executed(struct vt_holds *holds, enum vt_ledger_kind ledger,
                             uint64_t height);
/* Records what stopped the last step, or NULL. */
void vt_holds_report(struct vt_holds *holds, const char *who, uint64_t height);

#endif
