/* SPDX-License-Identifier: Apache-2.0
 *
 * dead_pages.h - the stored lists of pages that the newest checkpoint does not
 * use, and the deletion of these pages.
 *
 * Dead pages lie scattered among the living ones. A store that compacts would
 * rewrite the whole state for each handful of them. So they are deleted late
 * and in the order of their keys, which frees much of each file at once.
 *
 * Private to core/chain/log. Thread: as pages.h.
 */
#ifndef VT_CHAIN_LOG_DEAD_PAGES_H
#define VT_CHAIN_LOG_DEAD_PAGES_H

#include "base/bytes.h"
#include "chain/log/pages.h"

#define PAGE_KEY_LEN 9u
#define FIRST_BRANCH (UINT64_C(1) << 63)

/* Returns the number in a page's key. Branches are written later than the
 * leaves of their time. In a range of their own, each kind is only ever
 * appended to, which a store can do without merging. */
static inline uint64_t vt_page_place(uint64_t id)
{
    return (id & VT_PAGE_BRANCH) != 0 ? FIRST_BRANCH + id : id;
}

/* The key of a place, or the beginning of those of a holder's rows. */
static inline struct vt_view vt_page_key(unsigned ledger, uint64_t number,
                                         uint8_t key[PAGE_KEY_LEN])
{
    key[0] = (uint8_t)ledger;
    vt_put_u64be(key + 1, number);
    return vt_view_of(key, PAGE_KEY_LEN);
}

/* What a batch has written for one ledger. */
struct vt_ledger_write {
    struct vt_writer *w; /* of the ledger's store; it keeps the errors */
    enum vt_ledger_kind ledger;
    uint64_t weight; /* of the ledger's tree */
    uint64_t pages, bytes;
};

/* Stores the ledger's part of the batch's dead pages. */
void vt_dead_pages_put(const struct vt_ledger_write *write,
                       const struct vt_page_batch *batch);
/* Lets the next deletions look through all lists for holders that are gone. */
void vt_dead_pages_begin_sweep(struct vt_pages *pages);
/* Deletes about as many dead pages as were written. If none were, it only has
 * work while the ledger's sweep has not ended. */
void vt_dead_pages_delete(const struct vt_ledger_write *write,
                          struct vt_pages *pages);

#endif
