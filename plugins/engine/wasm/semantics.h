/* SPDX-License-Identifier: Apache-2.0
 *
 * semantics.h - turns the numeric rows of opcodes.h into functions on 64-bit
 * slots: op_NAME computes a result, and check_NAME says whether it traps. The
 * interpreter includes this file and the generated C starts with a copy of it.
 *
 * Conversions to signed integers wrap and >> of a negative number extends the
 * sign. C leaves both to the compiler; the assertions below check them.
 */
#ifndef VT_WASM_SEMANTICS_H
#define VT_WASM_SEMANTICS_H

#include "opcodes.h"
#include "runtime.h"

#include <float.h>

#ifdef __has_feature
#if __has_feature(address_sanitizer)
#define WASM_SANITIZED
#endif
#endif

/* With a sanitizer's checks in every copy, inlining takes minutes. */
#if defined(WASM_SANITIZED) || defined(__SANITIZE_ADDRESS__)
#define WASM_INLINE static __attribute__((noinline, unused))
#elif defined(__GNUC__) && defined(__OPTIMIZE__)
#define WASM_INLINE static inline __attribute__((always_inline, unused))
#else
#define WASM_INLINE static inline
#endif

/* The built-in functions save the generated C from parsing these headers. */
#ifdef __GNUC__
#define WASM_UNLIKELY(condition) __builtin_expect(!!(condition), 0)
#define WASM_LIBM(name) __builtin_##name
#define WASM_COPY __builtin_memcpy
#else
#include <math.h>
#include <string.h>
#define WASM_UNLIKELY(condition) (condition)
#define WASM_LIBM(name) name
#define WASM_COPY memcpy
#endif

_Static_assert((int32_t)UINT32_MAX == -1 && -8 >> 1 < 0,
               "two's complement arithmetic is required");
#if FLT_EVAL_METHOD < 0 || FLT_EVAL_METHOD == 2 || defined(__FAST_MATH__)
#error "exact IEEE 754 arithmetic is required: no x87 and no -ffast-math"
#endif

#define WASM_SIGN32 (UINT32_C(1) << 31)
#define WASM_SIGN64 (UINT64_C(1) << 63)
#define WASM_NAN32 UINT32_C(0x7fc00000)
#define WASM_NAN64 UINT64_C(0x7ff8000000000000)

typedef uint32_t wasm_i32;
typedef uint64_t wasm_i64;
typedef uint32_t wasm_b32;
typedef uint64_t wasm_b64;
typedef float wasm_f32;
typedef double wasm_f64;

WASM_INLINE uint64_t wasm_low_half(uint32_t value)
{
    return value;
}

/* wasm_get_TYPE reads a slot and wasm_put_TYPE makes one. */
#define wasm_get_i32(slot) ((uint32_t)(slot))
#define wasm_get_i64(slot) (slot)
#define wasm_get_b32(slot) ((uint32_t)(slot))
#define wasm_get_b64(slot) (slot)
#define wasm_put_i32(value) wasm_low_half((uint32_t)(value))
#define wasm_put_i64(value) ((uint64_t)(value))
#define wasm_put_b32(value) ((uint32_t)(value))
#define wasm_put_b64(value) ((uint64_t)(value))

/* Equal operands of min and max may be zeros of different signs, which the
 * bitwise operations put in order. */
#define WASM_DEFINE_FLOAT(type, bits, nan)                                     \
    union wasm_pun_##type {                                                    \
        wasm_##type number;                                                    \
        bits raw;                                                              \
    };                                                                         \
    WASM_INLINE wasm_##type wasm_get_##type(uint64_t slot)                     \
    {                                                                          \
        return (union wasm_pun_##type){.raw = (bits)slot}.number;              \
    }                                                                          \
    WASM_INLINE uint64_t wasm_put_##type(wasm_##type a)                        \
    {                                                                          \
        return WASM_UNLIKELY(a != a) ? (nan) : (union wasm_pun_##type){a}.raw; \
    }                                                                          \
    WASM_INLINE wasm_##type wasm_min_##type(wasm_##type a, wasm_##type b)      \
    {                                                                          \
        if (a == b) {                                                          \
            return wasm_get_##type(wasm_put_##type(a) | wasm_put_##type(b));   \
        }                                                                      \
        return a < b || a != a ? a : b;                                        \
    }                                                                          \
    WASM_INLINE wasm_##type wasm_max_##type(wasm_##type a, wasm_##type b)      \
    {                                                                          \
        if (a == b) {                                                          \
            return wasm_get_##type(wasm_put_##type(a) & wasm_put_##type(b));   \
        }                                                                      \
        return a > b || a != a ? a : b;                                        \
    }
WASM_DEFINE_FLOAT(f32, uint32_t, WASM_NAN32)
WASM_DEFINE_FLOAT(f64, uint64_t, WASM_NAN64)

WASM_INLINE uint32_t wasm_popcnt(uint64_t a)
{
    a -= a >> 1 & 0x5555555555555555u;
    a = (a & 0x3333333333333333u) + (a >> 2 & 0x3333333333333333u);
    a = (a + (a >> 4)) & 0x0f0f0f0f0f0f0f0fu;
    return (uint32_t)(a * 0x0101010101010101u >> 56);
}

WASM_INLINE uint32_t wasm_clz(uint64_t a)
{
#ifdef __GNUC__
    return a == 0 ? 64 : (uint32_t)__builtin_clzll(a);
#else
    for (unsigned shift = 1; shift < 64; shift *= 2) {
        a |= a >> shift;
    }
    return wasm_popcnt(~a);
#endif
}

WASM_INLINE uint32_t wasm_ctz(uint64_t a)
{
#ifdef __GNUC__
    return a == 0 ? 64 : (uint32_t)__builtin_ctzll(a);
#else
    return wasm_popcnt(~a & (a - 1));
#endif
}

WASM_INLINE enum wasm_status wasm_check_divisor(uint64_t a, uint64_t b)
{
    (void)a;
    return b == 0 ? WASM_TRAP_DIVIDE_BY_ZERO : WASM_OK;
}

#define WASM_DEFINE_DIVISION(n)                                                \
    WASM_INLINE enum wasm_status wasm_check_quotient##n(uint##n##_t a,         \
                                                        uint##n##_t b)         \
    {                                                                          \
        return a == WASM_SIGN##n && b == UINT##n##_MAX                         \
                   ? WASM_TRAP_OVERFLOW                                        \
                   : wasm_check_divisor(a, b);                                 \
    }                                                                          \
    WASM_INLINE int##n##_t wasm_div##n(uint##n##_t a, uint##n##_t b)           \
    {                                                                          \
        return (int##n##_t)a / (int##n##_t)b;                                  \
    }                                                                          \
    WASM_INLINE int##n##_t wasm_rem##n(uint##n##_t a, uint##n##_t b)           \
    {                                                                          \
        return b == UINT##n##_MAX ? 0 : (int##n##_t)a % (int##n##_t)b;         \
    }
WASM_DEFINE_DIVISION(32)
WASM_DEFINE_DIVISION(64)

/* `below` and `above` are the nearest doubles that no longer fit the range. */
#define WASM_DEFINE_RANGE(range, type, below, above, min, max)                 \
    WASM_INLINE enum wasm_status wasm_check_##range(double a)                  \
    {                                                                          \
        if (a > (below) && a < (above)) {                                      \
            return WASM_OK;                                                    \
        }                                                                      \
        return a != a ? WASM_TRAP_CONVERSION : WASM_TRAP_OVERFLOW;             \
    }                                                                          \
    WASM_INLINE type wasm_to_##range(double a)                                 \
    {                                                                          \
        if (a > (below) && a < (above)) {                                      \
            return (type)a;                                                    \
        }                                                                      \
        return a > 0 ? (max) : a < 0 ? (min) : 0;                              \
    }
WASM_DEFINE_RANGE(s32, int32_t, -2147483649.0, 0x1p31, INT32_MIN, INT32_MAX)
WASM_DEFINE_RANGE(u32, uint32_t, -1.0, 0x1p32, 0, UINT32_MAX)
WASM_DEFINE_RANGE(s64, int64_t, -0x1.0000000000001p63, 0x1p63, INT64_MIN,
                  INT64_MAX)
WASM_DEFINE_RANGE(u64, uint64_t, -1.0, 0x1p64, 0, UINT64_MAX)

/* Linear memory is little-endian on every machine. */
#if defined(__BYTE_ORDER__) && __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__
#define WASM_DEFINE_ACCESS(width, type)                                        \
    WASM_INLINE uint64_t wasm_read##width(const uint8_t *at)                   \
    {                                                                          \
        type value;                                                            \
        WASM_COPY(&value, at, width);                                          \
        return value;                                                          \
    }                                                                          \
    WASM_INLINE void wasm_write##width(uint8_t *at, uint64_t slot)             \
    {                                                                          \
        type value = (type)slot;                                               \
        WASM_COPY(at, &value, width);                                          \
    }
#else
#define WASM_DEFINE_ACCESS(width, type)                                        \
    WASM_INLINE uint64_t wasm_read##width(const uint8_t *at)                   \
    {                                                                          \
        uint64_t value = 0;                                                    \
        for (unsigned i = 0; i < (width); i++) {                               \
            value |= (uint64_t)at[i] << 8 * i;                                 \
        }                                                                      \
        return value;                                                          \
    }                                                                          \
    WASM_INLINE void wasm_write##width(uint8_t *at, uint64_t slot)             \
    {                                                                          \
        for (unsigned i = 0; i < (width); i++) {                               \
            at[i] = (uint8_t)(slot >> 8 * i);                                  \
        }                                                                      \
    }
#endif
WASM_DEFINE_ACCESS(1, uint8_t)
WASM_DEFINE_ACCESS(2, uint16_t)
WASM_DEFINE_ACCESS(4, uint32_t)
WASM_DEFINE_ACCESS(8, uint64_t)

#define WASM_DEFINE_UNARY(code, name, gas, from, to, expression)               \
    WASM_INLINE uint64_t op_##name(uint64_t x)                                 \
    {                                                                          \
        wasm_##from a = wasm_get_##from(x);                                    \
        return wasm_put_##to(expression);                                      \
    }
#define WASM_DEFINE_BINARY(code, name, gas, from, to, expression)              \
    WASM_INLINE uint64_t op_##name(uint64_t x, uint64_t y)                     \
    {                                                                          \
        wasm_##from a = wasm_get_##from(x);                                    \
        wasm_##from b = wasm_get_##from(y);                                    \
        return wasm_put_##to(expression);                                      \
    }
#define WASM_DEFINE_COMPARE(code, name, gas, type, opposite, expression)       \
    WASM_DEFINE_BINARY(code, name, gas, type, i32, expression)
#define WASM_DEFINE_INTEGER(code, name, gas, type, expression)                 \
    WASM_DEFINE_BINARY(code, name, gas, type, type, expression)
#define WASM_DEFINE_DIVIDE(code, name, gas, type, check, expression)           \
    WASM_DEFINE_BINARY(code, name, gas, type, type, expression)                \
    WASM_INLINE enum wasm_status check_##name(uint64_t x, uint64_t y)          \
    {                                                                          \
        return wasm_check_##check(wasm_get_##type(x), wasm_get_##type(y));     \
    }
#define WASM_DEFINE_TRUNCATE(code, name, gas, from, to, range)                 \
    WASM_DEFINE_UNARY(code, name, gas, from, to, wasm_to_##range((double)a))   \
    WASM_INLINE enum wasm_status check_##name(uint64_t x)                      \
    {                                                                          \
        return wasm_check_##range((double)wasm_get_##from(x));                 \
    }
#define WASM_DEFINE_LOAD(code, name, gas, type, width, expression)             \
    enum { width_##name = (width) };                                           \
    WASM_INLINE uint64_t op_##name(const uint8_t *at)                          \
    {                                                                          \
        uint64_t a = wasm_read##width(at);                                     \
        return wasm_put_##type(expression);                                    \
    }
#define WASM_DEFINE_STORE(code, name, gas, type, width)                        \
    enum { width_##name = (width) };                                           \
    WASM_INLINE void op_##name(uint8_t *at, uint64_t x)                        \
    {                                                                          \
        wasm_write##width(at, x);                                              \
    }
#define WASM_DEFINE_FUSED(outer, inner, inner_ir, form)                        \
    WASM_INLINE uint64_t op_##outer##_##inner_ir(uint64_t x, uint64_t y,       \
                                                 uint64_t z)                   \
    {                                                                          \
        return op_##outer(op_##inner(x, y), z);                                \
    }

WASM_UNARY_OPS(WASM_DEFINE_UNARY)
WASM_FLOAT_OPS(WASM_DEFINE_BINARY)
WASM_COMPARE_OPS(WASM_DEFINE_COMPARE)
WASM_INTEGER_OPS(WASM_DEFINE_INTEGER)
WASM_DIVIDE_OPS(WASM_DEFINE_DIVIDE)
WASM_TRUNCATE_OPS(WASM_DEFINE_TRUNCATE)
WASM_LOAD_OPS(WASM_DEFINE_LOAD)
WASM_STORE_OPS(WASM_DEFINE_STORE)
WASM_FUSED_OPS(WASM_DEFINE_FUSED)

#endif
