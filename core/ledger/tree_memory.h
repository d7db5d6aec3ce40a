/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_memory.h - memory for pages. A full cache frees a page for each one that
 * it makes, at random places of the heap. The C library would cut these holes
 * up for small objects, which then miss the processor's caches. So pages have
 * memory of their own. The kernel may back it with huge pages, which saves a
 * miss in the TLB for nearly every page of a large state.
 * Private to core/ledger. Thread: any.
 */
#ifndef VT_LEDGER_TREE_MEMORY_H
#define VT_LEDGER_TREE_MEMORY_H

#include <stddef.h>

#define VT_PAGE_GRAIN 64u

/* Returns the bytes that are really taken for this size. */
static inline size_t vt_page_memory_size(size_t size)
{
    return (size + VT_PAGE_GRAIN - 1) / VT_PAGE_GRAIN * VT_PAGE_GRAIN;
}

/* The size is not 0. Returns memory that is not cleared, or NULL. */
void *vt_page_memory_take(size_t size);
/* The size is the one that it was taken with. */
void vt_page_memory_give_back(void *memory, size_t size);
/* Asks for huge pages within a large table that has not been written yet. */
void vt_page_memory_advise(void *table, size_t size);
/* Returns the bytes taken from the kernel. Very large pages do not count. */
size_t vt_page_memory_mapped(void);

#endif
