/* SPDX-License-Identifier: Apache-2.0
 *
 * paging.h - pages of a list whose items are numbered from 0. A page holds the
 * newest `count` items below `before`, oldest first. Thread: any.
 */
#ifndef VT_API_METHODS_PAGING_H
#define VT_API_METHODS_PAGING_H

#include "api/params.h"
#include "api/rpc.h"

#define VT_PAGE_MAX 1000u

struct vt_paging {
    int is_paged;        /* the client gave `count` or `before` */
    uint64_t count;      /* the most that it wants */
    uint64_t first, end; /* the page is first to end - 1 */
};

struct vt_paging vt_paging_of(const struct vt_args *args);
/* Sets first and end for a list of `total` items. */
void vt_paging_select(struct vt_paging *page, uint64_t total);
/* Adds "next" if the client asked for a page. */
void vt_paging_put_next(struct vt_json_maker *m, const struct vt_paging *page);
/* Opens the array of items in a response that has no result yet. The array is
 * the result itself unless the client asked for a page. */
void vt_paging_open(struct vt_json_maker *m, const struct vt_paging *page);

#endif
