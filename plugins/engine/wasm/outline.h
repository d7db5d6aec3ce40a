/* SPDX-License-Identifier: Apache-2.0
 *
 * outline.h - recognizes a large runtime without decoding it, because its
 * limits and its price are needed first. Threads: any.
 */
#ifndef VT_WASM_OUTLINE_H
#define VT_WASM_OUTLINE_H

#include <vt/types.h>

#include <stdbool.h>

struct outline {
    uint64_t data_bytes, data_segments;
};

/* Whether the module exports the mark of a guest with `is_large`, and that of
 * no other runtime. It may still be invalid. */
bool outline_is_large(struct vt_view module, struct outline *outline);

#endif
