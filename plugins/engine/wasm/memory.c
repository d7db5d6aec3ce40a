/* SPDX-License-Identifier: Apache-2.0
 *
 * memory.c - linear memory. Every access is checked, so there are no guard
 * pages and no signal handlers.
 */
#include "memory.h"

#include "access.h"
#include "thread.h"

#include <string.h>
#include <sys/mman.h>

/* Shrinking by this much gives the pages back to the system. Smaller amounts
 * stay, because the next call is likely to grow the memory again. */
#define RELEASE_BYTES (4u << 20)

struct wasm_memory *wasm_memory_new(uint32_t pages, uint32_t max_pages)
{
    uint64_t max_size =
        (uint64_t)(max_pages < 65536 ? max_pages : 65536) * WASM_PAGE_BYTES;
    struct wasm_memory *memory;

    if (max_size > SIZE_MAX - sizeof *memory) {
        return NULL;
    }
    memory =
        mmap(NULL, sizeof *memory + (size_t)max_size, PROT_READ | PROT_WRITE,
             MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (memory == MAP_FAILED) {
        return NULL;
    }
#ifdef MADV_NOHUGEPAGE
    /* With huge pages, the smallest instance would occupy 4 MiB. */
    (void)madvise(memory, sizeof *memory + (size_t)max_size, MADV_NOHUGEPAGE);
#endif
    memory->size = (uint64_t)pages * WASM_PAGE_BYTES;
    memory->max_size = max_size;
    return memory;
}

void wasm_memory_free(struct wasm_memory *memory)
{
    if (memory != NULL) {
        (void)munmap(memory, sizeof *memory + (size_t)memory->max_size);
    }
}

void wasm_memory_resize(struct wasm_memory *memory, uint64_t size)
{
    if (memory->size >= size + RELEASE_BYTES) {
        /* Rounded inwards, for systems whose pages are up to 64 KiB. */
        uint8_t *end = memory->bytes + size;
        size_t skipped = -(uintptr_t)end % WASM_PAGE_BYTES;
        size_t length = (size_t)(memory->size - size) - WASM_PAGE_BYTES;
        bool *resident = &memory->resident[(size + skipped) / WASM_BLOCK_BYTES];

        (void)madvise(end + skipped, length, MADV_DONTNEED);
        for (size_t i = 0; i < length / WASM_BLOCK_BYTES; i++) {
            memory->resident_count -= resident[i];
            resident[i] = false;
        }
    }
    memory->size = size;
}

void wasm_memory_discard(struct wasm_memory *memory)
{
    size_t skipped = -(uintptr_t)memory->bytes % WASM_PAGE_BYTES;

    if (memory->resident_count == 0) {
        return;
    }
    /* Filling overwrites a whole block, so what stays behind does no harm. */
    (void)madvise(memory->bytes + skipped,
                  (size_t)memory->max_size - WASM_PAGE_BYTES, MADV_DONTNEED);
    memset(memory->resident, 0, (size_t)(memory->max_size >> WASM_BLOCK_SHIFT));
    memset(memory->dirty, 0, (size_t)(memory->size >> WASM_CARD_SHIFT));
    memory->resident_count = 0;
}

void wasm_instance_make_lazy(struct wasm_instance *instance)
{
    if (instance->own_memory != NULL) {
        instance->own_memory->is_lazy = true;
    }
}

bool wasm_instance_trim(struct wasm_instance *instance)
{
    struct wasm_memory *memory = instance->own_memory;

    if (memory == NULL || !memory->is_lazy || memory->resident_count == 0) {
        return false;
    }
    wasm_memory_discard(memory);
    return true;
}

void wasm_memory_cool(struct wasm_memory *memory)
{
    for (size_t i = 0; i < WASM_HOT_BLOCKS && i < memory->misses; i++) {
        wasm_evict(memory, memory->ring[i]);
        memory->used[memory->ring[i]] = false;
        memory->used[wasm_block_below(memory->ring[i])] = false;
    }
    if (memory->misses > WASM_HOT_BLOCKS) {
        memset(memory->used, 0, (size_t)(memory->size >> WASM_BLOCK_SHIFT));
    }
    memory->misses = 0;
}

enum wasm_status wasm_memory_charge(struct wasm_thread *thread,
                                    struct wasm_instance *instance,
                                    uint64_t address, uint64_t size)
{
    enum wasm_status status = WASM_OK;

    if (!wasm_memory_has(instance, address, size)) {
        return WASM_TRAP_MEMORY;
    }
    for (uint64_t at = address; status == WASM_OK && at < address + size;
         at = (at | (WASM_BLOCK_BYTES - 1)) + 1) {
        int32_t price = wasm_admit(instance->memory, &thread->miss_allowance,
                                   at >> WASM_CARD_SHIFT, false);

        status = price < 0 ? WASM_OUT_OF_GAS
                           : wasm_gas_charge(thread, (uint64_t)price);
    }
    return status;
}

void wasm_memory_clean(struct wasm_memory *memory, size_t card)
{
    bool *resident = &memory->resident[card / WASM_CARDS_PER_BLOCK];

    memory->resident_count += !*resident;
    *resident = true;
    memory->dirty[card] = 0;
}

size_t wasm_memory_next_dirty(const struct wasm_memory *memory, size_t card)
{
    size_t count = (size_t)(memory->size >> WASM_CARD_SHIFT);
    const uint8_t *found = memchr(memory->dirty + card, 1, count - card);

    return found != NULL ? (size_t)(found - memory->dirty) : count;
}

uint64_t wasm_memory_size(const struct wasm_instance *instance)
{
    return instance->memory != NULL ? instance->memory->size : 0;
}

uint64_t wasm_memory_dirty(const struct wasm_instance *instance)
{
    uint64_t cards = wasm_memory_size(instance) >> WASM_CARD_SHIFT;
    uint64_t bytes = 0;

    for (size_t card = 0; card < cards; card++) {
        card = wasm_memory_next_dirty(instance->memory, card);
        bytes += card < cards ? WASM_CARD_BYTES : 0;
    }
    return bytes;
}

bool wasm_memory_has(const struct wasm_instance *instance, uint64_t address,
                     uint64_t size)
{
    const struct wasm_memory *memory = instance->memory;

    return memory != NULL && address <= memory->size &&
           size <= memory->size - address;
}

const uint8_t *wasm_memory_read(const struct wasm_instance *instance,
                                uint64_t address, uint64_t size)
{
    struct wasm_memory *memory = instance->memory;

    if (!wasm_memory_has(instance, address, size)) {
        return NULL;
    }
    for (uint64_t at = address; memory->is_lazy && at < address + size;
         at = (at | (WASM_BLOCK_BYTES - 1)) + 1) {
        if (!memory->resident[at >> WASM_BLOCK_SHIFT]) {
            wasm_fill_block(memory, (size_t)(at >> WASM_BLOCK_SHIFT));
        }
    }
    return memory->bytes + address;
}

uint8_t *wasm_memory_write(struct wasm_instance *instance, uint64_t address,
                           uint64_t size)
{
    if (wasm_memory_read(instance, address, size) == NULL) {
        return NULL;
    }
    if (size > 0) {
        size_t first = (size_t)(address >> WASM_CARD_SHIFT);
        size_t last = (size_t)((address + size - 1) >> WASM_CARD_SHIFT);

        memset(instance->memory->dirty + first, 1, last - first + 1);
    }
    return instance->memory->bytes + address;
}
