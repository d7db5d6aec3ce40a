/* SPDX-License-Identifier: Apache-2.0
 *
 * lz.h - the LZ77 compression of images. Which streams are valid is a consensus
 * rule, so no library may decide it.
 *
 * A stream alternates between two parts, until the output is complete:
 *
 *     literals  a count, and that many bytes
 *     a match   a length less 4, and a distance less 1
 *
 * A match repeats earlier output from at most 2 MiB back, and may
 * overlap itself. Numbers are unsigned LEB128 of at most four bytes.
 *
 * Threads: any.
 */
#ifndef VT_WASM_LZ_H
#define VT_WASM_LZ_H

#include <vt/types.h>

#include <stdbool.h>

#define LZ_INPUT_MAX ((1u << 28) - 1)

/* Equal input gives equal bytes, which the caller frees. Returns NULL without
 * memory. */
uint8_t *lz_compress(struct vt_view input, size_t *size);
/* Returns false unless all of the stream gives exactly `size` bytes. */
bool lz_decompress(struct vt_view stream, uint8_t *output, size_t size);

#endif
