/* SPDX-License-Identifier: Apache-2.0
 *
 * layout.h - the run-time state that both the engine and native code access.
 * The generated C starts with a copy of this file.
 */
#ifndef VT_WASM_LAYOUT_H
#define VT_WASM_LAYOUT_H

#include "opcodes.h"
#include "runtime.h"

/* A store marks the card, 1 KiB of memory, in which it ends. So it may also
 * have changed the last WASM_CARD_SPILL bytes of the card before. */
#define WASM_CARD_SHIFT 10
#define WASM_CARD_BYTES (1u << WASM_CARD_SHIFT)
#define WASM_CARD_COUNT ((UINT32_MAX >> WASM_CARD_SHIFT) + 1)
#define WASM_CARD_SPILL 7u

/* A block is the unit in which the system provides memory. */
#define WASM_BLOCK_SHIFT 12
#define WASM_BLOCK_BYTES (1u << WASM_BLOCK_SHIFT)
#define WASM_BLOCK_COUNT ((UINT32_MAX >> WASM_BLOCK_SHIFT) + 1)
#define WASM_CARDS_PER_BLOCK (WASM_BLOCK_BYTES / WASM_CARD_BYTES)

/* One mapping that is reserved for the largest size and never moves, so one
 * register addresses the flags and the bytes. */
struct wasm_memory {
    uint64_t size;
    uint64_t max_size;
    uint64_t resident_count;
    uint64_t misses;
    /* Lazy memory has only its resident blocks. The others are in these cards
     * of its snapshot, where NULL and the rest stand for zeros. */
    const void *const *saved;
    uint64_t saved_count;
    bool is_lazy;
    uint32_t ring[WASM_HOT_BLOCKS]; /* the hot blocks */
    /* These two cover all 33 bits of an address. See access.h. */
    bool hot[2 * WASM_CARD_COUNT + 1];
    bool writable[2 * WASM_CARD_COUNT + 1]; /* dirty and hot */
    /* These two start afresh with each snapshot or reset. */
    bool used[WASM_BLOCK_COUNT];
    uint8_t dirty[WASM_CARD_COUNT];
    bool resident[WASM_BLOCK_COUNT]; /* the block has ever been written */
    _Alignas(4096) uint8_t bytes[];
};

struct wasm_table {
    uint64_t *entries;
    uint32_t size;
    uint32_t capacity;
    uint32_t max_size;
    bool dirty;
};

/* A funcref is the address of one of these. */
struct wasm_function {
    struct wasm_instance *instance;
    const struct wasm_type *type;
    const struct wasm_ir *entry; /* NULL for a host function */
    uint32_t index;
    uint32_t type_id; /* UINT32_MAX for a host function */
    uint64_t frame;   /* what a call takes from the room */
    enum wasm_status (*host)(const struct wasm_host_call *call);
    void *data;
};

#define WASM_FUNCREF(value) ((const struct wasm_function *)(uintptr_t)(value))

/* The "room" counts the frames that are left in its upper half and the slots
 * in its lower half, so one subtraction and one test enforce both limits. */
#define WASM_ROOM(frames, slots) ((uint64_t)(frames) << 32 | (slots))
#define WASM_ROOM_EXCEEDED(room) (((room)&0x8000000080000000u) != 0)

/* A native function returns its first result, the others in the context's
 * values, and the gas left. Negative gas means that the call has failed. */
struct wasm_result {
    uint64_t value;
    int64_t gas;
};

/* What native code knows of the instance and the thread that it runs on. */
struct wasm_context {
    struct wasm_memory *memory;
    uint64_t *const *globals;
    struct wasm_table *const *tables;
    const struct wasm_function *const *functions;
    uint64_t *miss_allowance;
    uint64_t *values; /* operands and results of the callbacks */
    uintptr_t floor;  /* below this stack address, calls are interpreted */
    struct wasm_instance *instance;
    struct wasm_thread *thread;
    enum wasm_status status; /* why the call failed; out of gas by default */
    /* `type` is the index of the type that `function` must have. */
    struct wasm_result (*call)(struct wasm_context *context, int64_t gas,
                               uint64_t room,
                               const struct wasm_function *function,
                               uint32_t type);
    struct wasm_result (*service)(struct wasm_context *context, int64_t gas,
                                  uint32_t x, uint32_t code_and_y);
};

/* The one symbol of a compiled module. The arguments are in the values. */
typedef struct wasm_result wasm_native_entry(struct wasm_context *context,
                                             int64_t gas, uint64_t room,
                                             uint32_t function);

#endif
