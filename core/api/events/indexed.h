/* SPDX-License-Identifier: Apache-2.0
 *
 * indexed.h - the JSON that only a service with VT_SV_INDEX gets, as
 * vt/service.h describes it. Errors stay in the buffer or the maker.
 * Private to core/api; thread: loop.
 */
#ifndef VT_API_EVENTS_INDEXED_H
#define VT_API_EVENTS_INDEXED_H

#include "api/chains.h"

void vt_indexed_start(struct vt_api_chain *chain, uint64_t height,
                      struct vt_buf *out);
/* Takes as many changes from the list as fit in one event. */
void vt_indexed_balances(struct vt_api_chain *chain,
                         const struct vt_header *header, struct vt_view *list,
                         struct vt_buf *out);
void vt_indexed_block(struct vt_api_chain *chain, const struct vt_block *block,
                      int lacks_postings, struct vt_buf *out);

#endif
