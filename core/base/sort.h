/* SPDX-License-Identifier: Apache-2.0
 *
 * sort.h - a radix sort, which is faster than qsort for numbers.
 */
#ifndef VT_BASE_SORT_H
#define VT_BASE_SORT_H

#include <vt/types.h>

/* Sorts in rising order. Returns VT_OK, or VT_E_NOMEM with the numbers
 * unchanged. Thread: any. */
vt_status vt_sort_u64(uint64_t *numbers, size_t count);

#endif
