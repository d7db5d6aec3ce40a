/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.h - one page of an account's holds, for account.holds and account.get.
 * Arguments are borrowed, and errors stay in the JSON maker. Thread: loop.
 */
#ifndef VT_API_METHODS_HOLDS_H
#define VT_API_METHODS_HOLDS_H

#include "api/methods.h"
#include "ledger/hold.h"

/* The caller sets the first five members. A page is valid until the loop runs
 * again, because it refers to the node's chains. */
struct vt_hold_page {
    struct vt_api_chain *chain;
    const struct vt_state *state;
    struct vt_address owner;
    struct vt_view after; /* empty, or the `next` of an earlier page */
    size_t reads;         /* 1 to VT_HOLD_READS_MAX */

    struct vt_buf holds;        /* of struct vt_hold; the caller frees it */
    struct vt_hold_cursor next; /* empty on the last page */
    vt_status failed;
};

/* Moves count only to chains that the node runs and the caller may read. */
void vt_hold_page_read(struct vt_call *call, struct vt_hold_page *page);
struct vt_amount vt_hold_page_sum(const struct vt_hold_page *page,
                                  const struct vt_hash *asset);
/* Adds `items` and `next` to the open object. */
void vt_hold_page_show(const struct vt_hold_page *page,
                       struct vt_json_maker *m);

#endif
