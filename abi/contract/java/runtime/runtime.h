/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The part of the Java runtime that is written in C. Only the translator's
 * output includes it, and that defines the functions declared here.
 *
 * An object starts with the number of its class. An array continues with its
 * length and its elements. A thrown exception waits in `pending`, which the
 * translated code tests after each call.
 */
#ifndef VT_ABI_CONTRACT_JAVA_RUNTIME_RUNTIME_H
#define VT_ABI_CONTRACT_JAVA_RUNTIME_RUNTIME_H

/* The translator lists the roots. The C stack has none, because Java has no
 * pointers to local variables. */
#define GC_OWN_GLOBALS
#define GC_HIDDEN_REFERENCES
#include "gc.h"

#include <math.h>
#include <stddef.h>
#include <stdint.h>

typedef int8_t i8;
typedef int16_t i16;
typedef uint16_t u16;
typedef int32_t i32;
typedef uint32_t u32;
typedef int64_t i64;
typedef uint64_t u64;
typedef char *ref;

enum { ARRAY_HEADER = 8 };

#define FIELD(type, object, offset) (*(type *)((ref)(object) + (offset)))
#define CLASS_OF(object) FIELD(i32, object, 0)
#define LENGTH(array) FIELD(i32, array, 4)
#define ELEMENT(type, array, index)                                            \
    (((type *)((ref)(array) + ARRAY_HEADER))[index])
#define OBJECT(offset) ((ref)image + (offset))
#define NEW(class) new_object(class, class##_size)
#define UNSAFE_GET_INT(self, object, offset) FIELD(i32, object, offset)
#define UNSAFE_GET_LONG(self, object, offset) FIELD(i64, object, offset)
#define UNSAFE_GET_REF(self, object, offset) FIELD(ref, object, offset)
#define UNSAFE_PUT_REF(self, object, offset, x)                                \
    (FIELD(ref, object, offset) = (x))
#define UNSAFE_PUT_INT(self, object, offset, x)                                \
    (FIELD(i32, object, offset) = (x))
#define UNSAFE_PUT_LONG(self, object, offset, x)                               \
    (FIELD(i64, object, offset) = (x))

/* These tests throw if they are true. Address 4 holds zero, so a null array
 * looks empty and needs no test of its own. */
#define OUTSIDE(array, index)                                                  \
    ((u32)(index) >= (u32)LENGTH(array) && (throw_outside(array, index), 1))
#define IS_ZERO(divisor) ((divisor) == 0 && (throw_division(), 1))
#define INITIALIZE(class) (class##_state != STARTED && class##_initialize())

enum class_state { UNTOUCHED, STARTED, FAILED };

#define CLASS_STATE(class)                                                     \
    static enum class_state class##_state;                                     \
    static int class##_initialize(void)

#define COLD __attribute__((noinline))
#define IMPORT(name) __attribute__((import_module("vt"), import_name(name)))

IMPORT("request") i32 vt_request(i32 operation, const void *text, i32 length);
IMPORT("answer") void vt_answer(void *target);

static void contract_create(void);
static void contract_call(void);
static void keep_held_rows(void);
static ref class_object(i32 number);
static u32 class_shape(i32 number);
static COLD void set_location(ref thrown, ref file, i32 line);
static COLD void throw_null_pointer(void);
static COLD void throw_index(i32 index, i32 length);
static COLD void throw_division(void);
static COLD void throw_negative_size(i32 length);
static COLD void throw_class_cast(ref object, ref type);
static COLD void throw_unsupported(ref subject);
static COLD void throw_initializer(ref cause);

/* It is null at every safe point, so the collector need not see it. */
static ref pending;

/* Exceptions */

static ref take_pending(void)
{
    ref thrown = pending;

    pending = NULL;
    return thrown;
}

static COLD void locate(ref file, i32 line)
{
    set_location(pending, file, line);
}

static COLD void throw_outside(ref array, i32 index)
{
    if (array == NULL) {
        throw_null_pointer();
    } else {
        throw_index(index, LENGTH(array));
    }
}

static int begin_initializer(enum class_state *state)
{
    if (*state == FAILED) {
        throw_initializer(NULL);
        return 1;
    }
    *state = STARTED;
    return 0;
}

static int end_initializer(enum class_state *state)
{
    if (pending == NULL) {
        return 0;
    }
    *state = FAILED;
    throw_initializer(take_pending());
    return 1;
}

/* The line of the user's source that last called a cell or a map. The compiler
 * removes the stores if nothing asks for it. */
static ref site_file;
static i32 site_line;

#define set_call_site(file, line) (site_file = (file), site_line = (line))
#define call_site_file() site_file
#define call_site_line() site_line

/* Memory */

/* The size is that of an instance, or of an array's element. */
#define SHAPE(size, is_array, has_references)                                  \
    ((size) << 2 | (is_array) << 1 | (has_references))

static int in_call;

static size_t gc_size_of(const char *object)
{
    u32 shape = class_shape(CLASS_OF(object));

    return shape & SHAPE(0, 1, 0)
               ? ARRAY_HEADER + (shape >> 2) * (u32)LENGTH(object)
               : shape >> 2;
}

static int gc_has_references(const char *object)
{
    return (class_shape(CLASS_OF(object)) & SHAPE(0, 0, 1)) != 0;
}

static void gc_keep_hidden(void)
{
    keep_held_rows();
}

static _Noreturn void gc_out_of_memory(void)
{
    static const char failure[] =
        "[\"OutOfMemoryError\",\"the call needs more memory than a contract "
        "has\",\"\"]";

    if (in_call) {
        vt_request(2 /* fail */, failure, sizeof failure - 1);
    }
    __builtin_trap();
}

static COLD ref new_object(i32 class, u64 size)
{
    ref object = gc_allocate(size);

    CLASS_OF(object) = class;
    return object;
}

static COLD ref new_array(i32 class, i32 element_size, i32 length)
{
    if (length < 0) {
        throw_negative_size(length);
        return NULL;
    }
    ref array =
        new_object(class, ARRAY_HEADER + (u64)length * (u64)element_size);

    LENGTH(array) = length;
    return array;
}

/* Static, so that recursive methods need no room on the small C stack. */
static struct dimension {
    i32 class, element_size, length;
} dimensions[255];

static void set_dimension(int level, i32 class, i32 element_size, i32 length)
{
    dimensions[level] = (struct dimension){class, element_size, length};
}

static ref new_arrays(const struct dimension *levels, int count)
{
    for (int i = 0; i < count; i++) {
        if (levels[i].length < 0) {
            throw_negative_size(levels[i].length);
            return NULL;
        }
    }
    ref array = new_array(levels->class, levels->element_size, levels->length);

    for (i32 i = 0; count > 1 && i < levels->length; i++) {
        ELEMENT(ref, array, i) = new_arrays(levels + 1, count - 1);
    }
    return array;
}

static void move_elements(ref source, i32 from, ref target, i32 to, i32 length,
                          i32 size)
{
    __builtin_memmove(target + ARRAY_HEADER + to * size,
                      source + ARRAY_HEADER + from * size,
                      (size_t)length * (size_t)size);
}

static ref copy_object(ref object, i32 size)
{
    return __builtin_memcpy(new_object(0, (u32)size), object, (size_t)size);
}

static ref copy_array(ref array, i32 element_size)
{
    return copy_object(array, ARRAY_HEADER + LENGTH(array) * element_size);
}

#define copy_bytes(object) copy_object(object, (i32)gc_size_of(object))
#define have_same_bytes(a, b) gc_have_same_bytes(a, b, gc_size_of(a))

static ref get_class(ref object)
{
    return class_object(CLASS_OF(object));
}

/* Objects never move, and every node gives them the same addresses. */
static i32 identity_hash(ref object)
{
    return (i32)((u32)(uintptr_t)object / 8 * 0x9e3779b1u >> 1);
}

/* The padding after the last element is zero. */
static i64 hash_of_bytes(ref object)
{
    const u64 *words = (const u64 *)object;
    size_t count = (gc_size_of(object) + 7) / 8;
    u64 hash = 0;

    for (size_t i = 0; i < count; i++) {
        hash = ((hash << 31 | hash >> 33) + words[i]) * 0x9e3779b97f4a7c15ull;
    }
    return (i64)hash;
}

/* Arithmetic where Java defines what C leaves open */

static i32 divide32(i32 a, i32 b)
{
    return b == -1 ? -a : a / b;
}

static i64 divide64(i64 a, i64 b)
{
    return b == -1 ? -a : a / b;
}

static i32 remainder32(i32 a, i32 b)
{
    return b == -1 ? 0 : a % b;
}

static i64 remainder64(i64 a, i64 b)
{
    return b == -1 ? 0 : a % b;
}

static i32 compare64(i64 a, i64 b)
{
    return a < b ? -1 : a != b;
}

/* The two differ in their result for NaN. */
static i32 compare_low(double a, double b)
{
    return a > b ? 1 : a == b ? 0 : -1;
}

static i32 compare_high(double a, double b)
{
    return a < b ? -1 : a != b;
}

static double java_pow(double x, double y)
{
    return isnan(y) || (isinf(y) && fabs(x) == 1) ? NAN : pow(x, y);
}

#define saturate32(x) __builtin_wasm_trunc_saturate_s_i32_f64(x)
#define saturate64(x) __builtin_wasm_trunc_saturate_s_i64_f64(x)
#define float_to_bits(x) __builtin_bit_cast(i32, (float)(x))
#define float_from_bits(x) __builtin_bit_cast(float, (i32)(x))
#define double_to_bits(x) __builtin_bit_cast(i64, (double)(x))
#define double_from_bits(x) __builtin_bit_cast(double, (i64)(x))

/* Scans of text. They take most of a short call's gas, so they test eight bytes
 * at a time. */

#define EACH_BYTE(value) (0x0101010101010101ull * (value))

static u64 word_at(ref array, i32 index)
{
    u64 word;

    __builtin_memcpy(&word, array + ARRAY_HEADER + index, sizeof word);
    return word;
}

static i32 has_negatives(ref array, i32 start, i32 length)
{
    i32 end = start + length;
    u64 bits = 0;

    for (; start + 8 <= end; start += 8) {
        bits |= word_at(array, start);
    }
    for (; start < end; start++) {
        bits |= (u64)ELEMENT(i8, array, start);
    }
    return (bits & EACH_BYTE(0x80)) != 0;
}

static i32 count_positives(ref array, i32 start, i32 length)
{
    i32 at = start, end = start + length;

    while (at + 8 <= end && (word_at(array, at) & EACH_BYTE(0x80)) == 0) {
        at += 8;
    }
    while (at < end && ELEMENT(i8, array, at) >= 0) {
        at++;
    }
    return at - start;
}

/* See JsonWriter.skipPlainWords. A subtraction sets the top bit of a byte that
 * is smaller than what is subtracted. */
static i32 skip_plain_words(ref array, i32 start)
{
    for (; start + 8 <= LENGTH(array); start += 8) {
        u64 word = word_at(array, start);
        u64 special = word | (word - EACH_BYTE(' ')) |
                      ((word ^ EACH_BYTE('"')) - EACH_BYTE(1)) |
                      ((word ^ EACH_BYTE('\\')) - EACH_BYTE(1));

        if ((special & EACH_BYTE(0x80)) != 0) {
            break;
        }
    }
    return start;
}

/* The contract ABI */

static i32 host_request(i32 operation, ref text, i32 length)
{
    return vt_request(operation, text + ARRAY_HEADER, length);
}

static void host_answer(ref target)
{
    vt_answer(target + ARRAY_HEADER);
}

__attribute__((export_name("_initialize"))) void vt_initialize(void)
{
    contract_create();
}

__attribute__((export_name("vt_call"))) void vt_call(void)
{
    in_call = 1;
    contract_call();
    /* The report of an exception has thrown another one. */
    if (pending != NULL) {
        __builtin_trap();
    }
}

#endif
