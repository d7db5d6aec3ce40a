/* SPDX-License-Identifier: Apache-2.0
 *
 * sparse.h - a mode of alloc.h for tables that live long and stay mostly empty.
 */
#ifndef VT_BASE_SPARSE_H
#define VT_BASE_SPARSE_H

/* With 1, until it is called with 0: the whole pages of this thread's zeroed
 * allocations take memory only once they are written. That costs a system call
 * for each large one. */
void vt_alloc_sparsely(int on);

#endif
