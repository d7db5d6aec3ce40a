/* SPDX-License-Identifier: Apache-2.0
 *
 * retention.h - what a chain has pruned, and how others hold pruning back.
 * docs/storage.md explains the rules.
 *
 * Thread: any, from vt_chain_new() until vt_chain_free(). Holds and archives
 * are not stored, so a chain that is opened again must be told again. Pruning
 * begins five seconds after vt_chain_start().
 */
#ifndef VT_CHAIN_RETENTION_H
#define VT_CHAIN_RETENTION_H

#include "config/chain_config.h"

struct vt_chain;

#define VT_HOLD_NONE UINT64_MAX
#define VT_HOLD_NAME_SIZE 32u
#define VT_ARCHIVES_MAX 16u
/* The node sets this hold before the start, and its API moves it. */
#define VT_HOLD_SUBSCRIBERS "subscribers"

/* Heights rise before anything is deleted. So read the data first, and if some
 * of it is missing, these heights tell whether it was pruned. They fall after a
 * backfill has stored older blocks. */
struct vt_retention {
    int is_on;                             /* some ledger does not retain all */
    uint64_t first_height;                 /* of blocks; 0: genesis */
    uint64_t ledger_from[VT_LEDGER_COUNT]; /* of each ledger's receipts */
    uint64_t complete_from; /* the highest of those; 0: none is missing */
    /* Blocks below these heights were pruned or not executed here, so they lack
     * timers' results (contracts), or postings and balances (assets). */
    uint64_t executed_from[VT_LEDGER_COUNT];
    /* Why block held_at stays although its time is over; "": none does. */
    char held_by[VT_HOLD_NAME_SIZE];
    uint64_t held_at;
};
void vt_chain_retention(const struct vt_chain *chain, struct vt_retention *out);
/* The lowest height whose block is in the log; 0 is genesis. */
uint64_t vt_chain_first_height(const struct vt_chain *chain);

/* Keeps blocks, seals and receipts from this height on, in place of the former
 * hold of that name. VT_HOLD_NONE releases it. `who` is a string literal, and a
 * chain takes 16 different ones. Returns the height from which everything
 * stays, which is higher than the given one if that is pruned already, or
 * VT_HOLD_NONE for one name too many. */
uint64_t vt_chain_hold(struct vt_chain *chain, const char *who,
                       uint64_t height);

struct vt_archive_info {
    char name[64];                      /* of its node, which may be this one */
    char api[256];                      /* URL; "" if it has none */
    uint64_t first_height, last_height; /* it holds these durably */
};
/* Replaces the entry of that name, or removes it if last_height is 0. Archives
 * beyond VT_ARCHIVES_MAX are ignored. */
void vt_chain_archive_holds(struct vt_chain *chain,
                            const struct vt_archive_info *archive);
/* Copies at most max entries and returns their number. */
size_t vt_chain_archives(const struct vt_chain *chain,
                         struct vt_archive_info *out, size_t max);

#endif
