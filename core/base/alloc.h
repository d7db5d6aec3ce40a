/* SPDX-License-Identifier: Apache-2.0
 *
 * alloc.h - the one way core code gets memory, so that tests can make the
 * n-th allocation fail.
 */
#ifndef VT_BASE_ALLOC_H
#define VT_BASE_ALLOC_H

#include <vt/abi.h>

#include <stddef.h>
#include <stdint.h>

/* Zeroed memory, or NULL. size 0 gives a unique pointer. Thread: any. */
VT_MUST_USE void *vt_alloc(size_t size);
/* count * size with overflow check, zeroed, or NULL. Thread: any. */
VT_MUST_USE void *vt_alloc_array(size_t count, size_t size);
/* As realloc; new bytes are not zeroed; NULL leaves the old block. */
VT_MUST_USE void *vt_realloc(void *old, size_t size);
/* Returns the array with room for one more than count items, or NULL, which
 * leaves it as it is. *cap begins at `first` and doubles. */
VT_MUST_USE void *vt_grow(void *items, size_t size, size_t count, size_t *cap,
                          size_t first);
VT_MUST_USE char *vt_strdup(const char *text);
VT_MUST_USE void *vt_memdup(const void *bytes, size_t len);
/* NULL is fine. Thread: any. */
void vt_free(void *ptr);
/* Wipe, then free: for secrets. */
void vt_free_secret(void *ptr, size_t len);
/* Sets up the C library's heaps for a node. Call it before any other thread
 * starts.
 *
 * There is one heap for each core, unless MALLOC_ARENA_MAX says otherwise.
 * By default nearly every thread has its own, and the caches, which all threads
 * fill, leave gaps in each of them that grow for hours.
 *
 * Each heap keeps up to 8 MiB of freed memory. A block needs that much for a
 * moment, and the kernel would clear it again each time. */
void vt_alloc_tune(unsigned cores);
/* Returns freed memory to the kernel, where the C library would keep it. Other
 * threads may wait for it when they allocate. Thread: any. */
void vt_alloc_trim(void);

/* Tests only: the n-th allocation from now on fails (1 = the next), 0 = off. */
void vt_alloc_fail_at(uint64_t n);

#endif
