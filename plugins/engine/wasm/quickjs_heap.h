/* SPDX-License-Identifier: Apache-2.0
 *
 * quickjs_heap.h - keeps the objects of an image's calls together.
 *
 * Compiling leaves holes all over the heap, and the allocator would put later
 * objects into them. A call pays for each block that it touches, so its gas
 * would grow with code that it never runs.
 *
 * Only the making of an image uses this, so it is no consensus rule.
 */
#ifndef VT_WASM_QUICKJS_HEAP_H
#define VT_WASM_QUICKJS_HEAP_H

#include "guest_script.h"

struct quickjs_holes {
    uint64_t end;   /* of the heap when its holes were closed, or 0 */
    uint32_t large; /* a list of the large holes */
};

/* Allocates all free memory below the end of the heap, so that what follows is
 * laid out alike for any code. */
struct quickjs_holes quickjs_close_holes(struct script *script);

/* Closes the holes that have opened below `end` since, and then frees the large
 * ones, which are worth keeping for calls that need much memory. */
void quickjs_reopen_holes(struct script *script, struct quickjs_holes holes);

#endif
