/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile_wasm.h - WebAssembly's memory and traps, for the C that
 * precompile_wasm.mjs prints. The macros use its parameter m.
 */
#ifndef VT_EVM_PRECOMPILE_WASM_H
#define VT_EVM_PRECOMPILE_WASM_H

#include "precompile_mcl.h"

#include <endian.h>
#include <string.h>

typedef uint32_t u32;
typedef uint64_t u64;

static inline _Noreturn void mcl_trap(struct mcl *m)
{
    longjmp(m->on_trap, 1);
}

static inline u32 load32(const uint8_t *at)
{
    u32 value;

    memcpy(&value, at, sizeof value);
    return le32toh(value);
}

static inline u64 load64(const uint8_t *at)
{
    u64 value;

    memcpy(&value, at, sizeof value);
    return le64toh(value);
}

static inline void store8(uint8_t *at, u32 value)
{
    *at = (uint8_t)value;
}

static inline void store16(uint8_t *at, u32 value)
{
    const uint16_t bytes = htole16((uint16_t)value);

    memcpy(at, &bytes, sizeof bytes);
}

static inline void store32(uint8_t *at, u32 value)
{
    const u32 bytes = htole32(value);

    memcpy(at, &bytes, sizeof bytes);
}

static inline void store64(uint8_t *at, u64 value)
{
    const u64 bytes = htole64(value);

    memcpy(at, &bytes, sizeof bytes);
}

static inline uint8_t *mcl_range(struct mcl *m, u32 start, u32 len)
{
    if ((u64)start + len > MCL_MEMORY_LEN) {
        mcl_trap(m);
    }
    return m->memory + start;
}

static inline void mcl_set_stack(struct mcl *m, u32 stack)
{
    if (stack < MCL_IMAGE_LEN || stack > MCL_MEMORY_LEN) {
        mcl_trap(m);
    }
    m->stack = stack;
}

/* Inlining would give the functions behind the table one large frame. */
#define FUNCTION static __attribute__((noinline, unused))
#define AT(address, offset) (m->memory + (address) % MCL_MEMORY_LEN + (offset))
#define COPY(to, from, n) memmove(mcl_range(m, to, n), mcl_range(m, from, n), n)
#define FILL(to, byte, n) memset(mcl_range(m, to, n), (int)(byte), n)
#define SET_STACK(stack) mcl_set_stack(m, stack)
#define DIVISOR(x) ((x) != 0 ? (x) : (mcl_trap(m), (x)))
#define CLZ32(x) ((x) != 0 ? __builtin_clz(x) : 32)
#define CTZ32(x) ((x) != 0 ? __builtin_ctz(x) : 32)

#endif
