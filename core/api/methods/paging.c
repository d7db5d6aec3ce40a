/* SPDX-License-Identifier: Apache-2.0
 *
 * paging.c - see paging.h.
 */
#include "api/methods/paging.h"

struct vt_paging vt_paging_of(const struct vt_args *args)
{
    return (struct vt_paging){
        .is_paged = args->has_count || args->has_before_number,
        .count = args->has_count && args->count < VT_PAGE_MAX ? args->count
                                                              : VT_PAGE_MAX,
        .end = args->has_before_number ? args->before_number : UINT64_MAX};
}

void vt_paging_select(struct vt_paging *page, uint64_t total)
{
    page->end = page->end < total ? page->end : total;
    page->first = page->end > page->count ? page->end - page->count : 0;
}

void vt_paging_put_next(struct vt_json_maker *m, const struct vt_paging *page)
{
    if (page->is_paged && page->first > 0) {
        vt_json_put_u64(m, "next", page->first);
    } else if (page->is_paged) {
        vt_json_put_null(m, "next");
    }
}

void vt_paging_open(struct vt_json_maker *m, const struct vt_paging *page)
{
    if (page->is_paged) {
        vt_json_open_object(m, "result");
        vt_paging_put_next(m, page);
    }
    vt_json_open_array(m, page->is_paged ? "items" : "result");
}
