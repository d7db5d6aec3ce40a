/* SPDX-License-Identifier: Apache-2.0
 *
 * memory.h - the mapping behind a linear memory.
 */
#ifndef VT_WASM_MEMORY_H
#define VT_WASM_MEMORY_H

#include "layout.h"

/* Returns NULL if the address space cannot be reserved. */
struct wasm_memory *wasm_memory_new(uint32_t pages, uint32_t max_pages);
void wasm_memory_free(struct wasm_memory *memory);
/* Sets the size. All bytes beyond the new size must be zero. */
void wasm_memory_resize(struct wasm_memory *memory, uint64_t size);
/* Gives up all blocks of a lazy memory that has no hot block. */
void wasm_memory_discard(struct wasm_memory *memory);
/* Whether a range is within the bounds. Unlike reading, this fills nothing. */
bool wasm_memory_has(const struct wasm_instance *instance, uint64_t address,
                     uint64_t size);
/* The first dirty card from `card` on, or the number of cards. */
size_t wasm_memory_next_dirty(const struct wasm_memory *memory, size_t card);
/* Forgets which blocks are hot and which were used. */
void wasm_memory_cool(struct wasm_memory *memory);
/* Clears the mark of a dirty card, and counts its block as resident. */
void wasm_memory_clean(struct wasm_memory *memory, size_t card);

#endif
