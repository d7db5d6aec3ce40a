/* SPDX-License-Identifier: Apache-2.0
 *
 * sort.c - see sort.h. It takes one pass for each byte in which the numbers
 * differ, from the lowest one up.
 */
#include "base/sort.h"

#include "base/alloc.h"

#include <string.h>

/* Up to here, the 256 counters of each pass cost more than comparisons. */
#define INSERTION_MAX 64u

static void sort_by_insertion(uint64_t *numbers, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        const uint64_t number = numbers[i];
        size_t at = i;

        for (; at > 0 && numbers[at - 1] > number; at--) {
            numbers[at] = numbers[at - 1];
        }
        numbers[at] = number;
    }
}

static void sort_by_byte(const uint64_t *from, size_t count, unsigned shift,
                         uint64_t *to)
{
    size_t start[256 + 1] = {0};

    for (size_t i = 0; i < count; i++) {
        start[(from[i] >> shift & 0xff) + 1]++;
    }
    for (size_t byte = 1; byte < 256; byte++) {
        start[byte] += start[byte - 1];
    }
    for (size_t i = 0; i < count; i++) {
        to[start[from[i] >> shift & 0xff]++] = from[i];
    }
}

vt_status vt_sort_u64(uint64_t *numbers, size_t count)
{
    uint64_t *sorted;
    uint64_t differing = 0;

    if (count <= INSERTION_MAX) {
        sort_by_insertion(numbers, count);
        return VT_OK;
    }
    sorted = vt_alloc_array(count, sizeof *sorted);
    if (sorted == NULL) {
        return VT_E_NOMEM;
    }
    for (size_t i = 1; i < count; i++) {
        differing |= numbers[i] ^ numbers[0];
    }
    for (unsigned shift = 0; shift < 64; shift += 8) {
        if ((differing >> shift & 0xff) != 0) {
            sort_by_byte(numbers, count, shift, sorted);
            memcpy(numbers, sorted, count * sizeof *sorted);
        }
    }
    vt_free(sorted);
    return VT_OK;
}
