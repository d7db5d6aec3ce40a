/* SPDX-License-Identifier: Apache-2.0
 *
 * quickjs_heap.c - QuickJS takes small objects from arenas, one size to an
 * arena. The arenas and all larger objects come from dlmalloc.
 */
#include "quickjs_heap.h"

#include "layout.h"

/* A chunk of dlmalloc starts 8 bytes before the address that malloc returns.
 * Its second word has its size and three flags. The last chunk is the unused
 * end of the heap, and reaches to within TRAILER_BYTES of the memory's end. */
#define CHUNK_HEADER_BYTES 8u
#define CHUNK_OVERHEAD_BYTES 4u
#define CHUNK_FLAGS 7u
#define CHUNK_IN_USE 2u
#define TRAILER_BYTES 64u

#define SMALL_STEP_BYTES 8u
#define SMALL_MAX_BYTES 504u
#define LARGE_HOLE_BYTES (32u << 10)

/* Zeroing the hole removes what the compiler left there from the image. */
static void close_hole(struct script *s, uint32_t size, uint32_t *holes)
{
    uint32_t address = script_allocate(s, size);

    SCRIPT_CALL(s, "memset", "iii:i", address, 0, size);
    if (size >= LARGE_HOLE_BYTES) {
        script_store(s, address, *holes);
        *holes = address;
    }
}

/* Stops at `limit` or at the last chunk, and returns that address. */
static uint64_t close_chunks(struct script *s, uint64_t chunk, uint64_t limit,
                             uint32_t *holes)
{
    while (s->status == WASM_OK && chunk < limit) {
        uint32_t word = script_load(s, chunk + 4);
        uint32_t size = word & ~CHUNK_FLAGS;

        if (chunk + size + TRAILER_BYTES >=
            wasm_memory_size(s->run->instance)) {
            break;
        }
        /* malloc may first take other holes of this size. */
        if ((word & CHUNK_IN_USE) == 0) {
            close_hole(s, size - CHUNK_OVERHEAD_BYTES, holes);
        } else {
            chunk += size;
        }
    }
    return chunk;
}

/* The arenas of a size are full once an object needs a new one, at `end`. */
static void fill_arenas(struct script *s, uint64_t runtime, uint32_t size,
                        uint64_t end)
{
    uint64_t object = SCRIPT_CALL(s, "js_mallocz_rt", "ii:i", runtime, size);

    while (object != 0 && object < end) {
        object = SCRIPT_CALL(s, "js_mallocz_rt", "ii:i", runtime, size);
    }
    SCRIPT_CALL(s, "js_free_rt", "ii:", runtime, object);
}

static uint64_t close_below(struct script *s, uint64_t limit, uint32_t *holes)
{
    /* The runtime's own structure is the first that it allocates. */
    uint64_t runtime = SCRIPT_CALL(s, "qjs_get_runtime_ptr", ":i", 0);
    uint64_t end;

    /* A later collection would open new holes. */
    SCRIPT_CALL(s, "JS_RunGC", "i:", runtime);
    end = close_chunks(s, runtime - CHUNK_HEADER_BYTES, limit, holes);
    for (uint32_t size = SMALL_MAX_BYTES; size > 0; size -= SMALL_STEP_BYTES) {
        fill_arenas(s, runtime, size, end);
    }
    return end;
}

struct quickjs_holes quickjs_close_holes(struct script *script)
{
    struct quickjs_holes holes = {0, 0};

    holes.end = close_below(script, UINT64_MAX, &holes.large);
    /* What follows starts at the same place in a block, whatever came before.
     */
    (void)script_allocate(script,
                          2 * WASM_BLOCK_BYTES - holes.end % WASM_BLOCK_BYTES);
    return holes;
}

void quickjs_reopen_holes(struct script *script, struct quickjs_holes holes)
{
    if (holes.end != 0) {
        (void)close_below(script, holes.end, &holes.large);
    }
    while (holes.large != 0) {
        uint32_t next = script_load(script, holes.large);

        SCRIPT_CALL(script, "free", "i:", holes.large);
        holes.large = next;
    }
}
