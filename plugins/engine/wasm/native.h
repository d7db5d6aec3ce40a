/* SPDX-License-Identifier: Apache-2.0
 *
 * native.h - the macros that the generated C is written in. A generated
 * function has the variables c (context), gas, room, m (memory) and r (a
 * callee's result), and one variable for each slot.
 */
#ifndef VT_WASM_NATIVE_H
#define VT_WASM_NATIVE_H

#include "access.h"
#include "semantics.h"

/* The floor of the native stack only works if frames are bounded. */
#ifdef __clang__
#pragma clang diagnostic error "-Wframe-larger-than"
#else
#pragma GCC diagnostic error "-Wframe-larger-than=131072"
#endif

/* Without this, compilers expect a miss in every tenth access and spill for it.
 */
#define RARELY(condition)                                                      \
    __builtin_expect_with_probability(condition, 1, 0.0001)

#define FUNCTION struct wasm_result
#define STATE struct wasm_context *c, int64_t gas, uint64_t room
#define EXPORTED __attribute__((visibility("default"))) struct wasm_result

/* True if the call must be left to the engine, which traps or interprets. The
 * address of a local stands for the stack pointer, and needs no frame pointer.
 */
#define CROWDED(slots)                                                         \
    WASM_UNLIKELY(WASM_ROOM_EXCEEDED(room - WASM_ROOM(1, slots)) ||            \
                  (uintptr_t) & (char){0} < c->floor)

#define ENTER(slots)                                                           \
    struct wasm_memory *const m = c->memory;                                   \
    struct wasm_result r;                                                      \
    room -= WASM_ROOM(1, slots)

/* Negative gas tells the caller of the failure, so a return needs no test. */
#define LEAVE(value, cost) return ((struct wasm_result){(value), gas - (cost)})

#define EXITS                                                                  \
    stop:                                                                      \
    return ((struct wasm_result){0, -1})

#define TRAP_IF(condition, why)                                                \
    if (WASM_UNLIKELY(condition)) {                                            \
        c->status = (why);                                                     \
        goto stop;                                                             \
    }

#define CHECK(status) TRAP_IF((status) != WASM_OK, status)

#define CHARGE(cost)                                                           \
    if (WASM_UNLIKELY((gas -= (cost)) < 0)) {                                  \
        goto stop;                                                             \
    }

#define RETURNED                                                               \
    if (WASM_UNLIKELY((gas = r.gas) < 0)) {                                    \
        goto stop;                                                             \
    }

/* Compilers see which registers these use, and keep the others alive. */
#define ADMIT(flags, writes)                                                   \
    static __attribute__((noinline, flatten, unused))                          \
    int32_t admit_##flags(struct wasm_context *c, uint64_t card)               \
    {                                                                          \
        int32_t price =                                                        \
            wasm_admit(c->memory, c->miss_allowance, card, writes);            \
        if (price < 0) {                                                       \
            c->status = (enum wasm_status)(-price);                            \
        }                                                                      \
        return price;                                                          \
    }

ADMIT(hot, false)
ADMIT(writable, true)

#define ADDRESS(name, base, addend, offset, flags)                             \
    uint64_t at = (uint64_t)(uint32_t)((base) + (addend)) + (offset);          \
    uint64_t card = (at + width_##name - 1) >> WASM_CARD_SHIFT;                \
    if (RARELY(!m->flags[card])) {                                             \
        int32_t price = admit_##flags(c, card);                                \
        if (price < 0) {                                                       \
            goto stop;                                                         \
        }                                                                      \
        gas -= price;                                                          \
    }

#define LOAD(name, base, addend, offset, to)                                   \
    {                                                                          \
        ADDRESS(name, base, addend, offset, hot)                               \
        (to) = op_##name(m->bytes + at);                                       \
    }

#define STORE(name, base, addend, offset, value)                               \
    {                                                                          \
        ADDRESS(name, base, addend, offset, writable)                          \
        op_##name(m->bytes + at, value);                                       \
    }

/* Declares `callee`, the function at an index of a table. */
#define ELEMENT(table, index)                                                  \
    TRAP_IF((index) >= c->tables[table]->size, WASM_TRAP_UNDEFINED_ELEMENT)    \
    const struct wasm_function *callee =                                       \
        WASM_FUNCREF(c->tables[table]->entries[index]);                        \
    TRAP_IF(callee == NULL, WASM_TRAP_NULL_ELEMENT)

/* Whether `callee` is native code of this instance, of the expected type. */
#define IS_OWN(type)                                                           \
    (callee->instance == c->instance && callee->type_id == (type))

#endif
