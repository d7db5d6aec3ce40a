/* SPDX-License-Identifier: Apache-2.0
 *
 * access.h - checks and prices an access to memory, in both modes.
 *
 * An access that misses the processor's caches takes 50 times as long as one
 * that hits, and a page fault 1,000 times. No fixed price fits them all, so gas
 * follows a model of a cache that is the same on every machine. Only blocks
 * within the bounds become hot, so one test of a flag covers both: the card's
 * `hot` for a load, and `writable` for a store.
 */
#ifndef VT_WASM_ACCESS_H
#define VT_WASM_ACCESS_H

#include "layout.h"
#include "opcodes.h"

static inline void wasm_evict(struct wasm_memory *memory, size_t block)
{
    for (size_t i = 0; i < WASM_CARDS_PER_BLOCK; i++) {
        memory->hot[block * WASM_CARDS_PER_BLOCK + i] = false;
        memory->writable[block * WASM_CARDS_PER_BLOCK + i] = false;
    }
}

/* An access that ends in a block's first card may begin in this block. */
static inline size_t wasm_block_below(size_t block)
{
    return block > 0 ? block - 1 : 0;
}

/* Makes a block of lazy memory resident. Without `volatile`, compilers would
 * call memcpy, and native code could keep no register across an access. */
static inline void wasm_fill_block(struct wasm_memory *memory, size_t block)
{
    for (size_t card = block * WASM_CARDS_PER_BLOCK;
         card < (block + 1) * WASM_CARDS_PER_BLOCK; card++) {
        const uint64_t *from =
            card < memory->saved_count ? memory->saved[card] : NULL;
        volatile uint64_t *to =
            (void *)(memory->bytes + card * WASM_CARD_BYTES);

        for (size_t i = 0; i < WASM_CARD_BYTES / sizeof *to; i++) {
            to[i] = from != NULL ? from[i] : 0;
        }
    }
    memory->resident[block] = true;
    memory->resident_count++;
}

/* A block that is read and then written would cause two page faults, so its
 * first use writes. Only a zero can be stored without reading first. */
static inline void wasm_use_block(struct wasm_memory *memory, size_t block)
{
    memory->used[block] = true;
    if (memory->resident[block]) {
        return;
    }
    if (memory->is_lazy) {
        wasm_fill_block(memory, block);
    } else if (!memory->dirty[block * WASM_CARDS_PER_BLOCK]) {
        memory->bytes[block * WASM_BLOCK_BYTES] = 0;
        memory->resident[block] = true;
        memory->resident_count++;
    }
}

/* Makes a block hot but for its first card, in place of the oldest one. */
static inline void wasm_heat(struct wasm_memory *memory, size_t block)
{
    uint32_t *oldest = &memory->ring[memory->misses % WASM_HOT_BLOCKS];

    if (memory->misses++ >= WASM_HOT_BLOCKS) {
        wasm_evict(memory, *oldest);
    }
    *oldest = (uint32_t)block;
    for (size_t i = 1; i < WASM_CARDS_PER_BLOCK; i++) {
        memory->hot[block * WASM_CARDS_PER_BLOCK + i] = true;
    }
    wasm_use_block(memory, block);
}

/* Admits an access whose last byte is in `card`. Returns the price, which the
 * caller subtracts from the gas, or the negated status of a failure. */
static inline int32_t wasm_admit(struct wasm_memory *memory,
                                 uint64_t *allowance, uint64_t card,
                                 bool writes)
{
    size_t block = (size_t)(card / WASM_CARDS_PER_BLOCK);
    size_t first_card = block * WASM_CARDS_PER_BLOCK;
    uint32_t price = 0;

    if (card >= memory->size >> WASM_CARD_SHIFT) {
        return -WASM_TRAP_MEMORY;
    }
    if (!memory->hot[card]) {
        size_t below = wasm_block_below(block);
        /* An interpreter's objects are scattered, so lazy memory leaves the
         * block below alone until an access can reach it. */
        bool needs_below = !memory->is_lazy || card == first_card;
        uint32_t first =
            memory->is_lazy ? WASM_GAS_PER_LAZY_BLOCK : WASM_GAS_PER_BLOCK;

        price = WASM_GAS_PER_MISS;
        price += memory->used[block] ? 0 : first;
        if (needs_below && below != block && !memory->used[below]) {
            price += first;
        }
        if (price > *allowance) {
            return -WASM_OUT_OF_GAS;
        }
        *allowance -= price;
        if (!memory->hot[first_card + 1]) {
            wasm_heat(memory, block);
        }
        if (needs_below) {
            wasm_use_block(memory, below);
        }
        memory->hot[first_card] = memory->used[below];
    }
    if (writes) {
        memory->dirty[card] = 1;
        memory->writable[card] = true;
    }
    return (int32_t)price;
}

#endif
