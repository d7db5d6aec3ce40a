/* SPDX-License-Identifier: Apache-2.0
 *
 * What translated C# needs from C: objects, the heap and exceptions. The
 * translator defines the layout constants before it includes this file.
 *
 * Every object starts with the id of its type. A box continues with its value,
 * and a string or an array with its length and elements. The dimensions of a
 * multidimensional array are stored after its elements.
 */
#ifndef VT_ABI_CONTRACT_CSHARP_RUNTIME_RUNTIME_H
#define VT_ABI_CONTRACT_CSHARP_RUNTIME_RUNTIME_H

#define GC_OWN_GLOBALS
#define GC_HIDDEN_REFERENCES
#include "gc.h"

typedef signed char i8;
typedef unsigned char u8;
typedef short i16;
typedef unsigned short u16;
typedef int i32;
typedef unsigned u32;
typedef long long i64 __attribute__((aligned(4)));
typedef unsigned long long u64 __attribute__((aligned(4)));
typedef float f32;
typedef double f64 __attribute__((aligned(4)));
typedef char *ref;

#define MAX_i32 0x7fffffff
#define MIN_i32 (-MAX_i32 - 1)
#define MIN_i64 (-0x7fffffffffffffffLL - 1)
#define OPERATION_FAIL 2

#define AT(type, address) (*(type *)(address))
#define ID(object) AT(i32, object)
#define UNBOX(object) ((object) + 4)
#define LENGTH(object) AT(i32, (object) + 4)
#define DATA(object) ((object) + 8)
#define ELEMENT(type, array, index) (DATA(array) + (index) * (i32)sizeof(type))
#define DIMENSION(array, element_size, index)                                  \
    (((i32 *)(DATA(array) + (element_size)*LENGTH(array)))[index])
#define COPY(to, from, size) __builtin_memmove((ref)(to), (ref)(from), size)
#define FILL(start, byte, size) __builtin_memset((ref)(start), byte, size)
#define ROOT GC_ROOT __attribute__((section("roots")))
#define NOINLINE __attribute__((noinline))
#define TYPE(id) ((ref)types[id])
#define STRING(name, length, text)                                             \
    static const struct {                                                      \
        i32 id, count;                                                         \
        u16 characters[(length) + 1];                                          \
    }(name) = {STRING_ID, length, text}
#define STACK_ALLOCATE(size) __builtin_memset(__builtin_alloca(size), 0, size)
#define EXPORT(name) __attribute__((export_name(name)))
#define IMPORT(name) __attribute__((import_module("vt"), import_name(name)))

IMPORT("request") i32 vt_request(i32 operation, const char *text, i32 length);
IMPORT("answer") void vt_answer(ref into);

/* The size is that of an element if the rank is not 0. */
struct layout {
    u32 size : 24, rank : 7, has_references : 1;
};

static struct layout layout_of(i32 id);

/* The last byte lets a pointer to the end of the elements keep them alive. */
static inline u64 array_size(u32 element_size, u32 length, u32 rank)
{
    return 8 + (u64)element_size * length + (rank > 1 ? 4 * rank : 0) + 1;
}

static size_t gc_size_of(const char *object)
{
    struct layout layout = layout_of(ID(object));

    if (ID(object) == STRING_ID) {
        return (size_t)array_size(2, (u32)LENGTH(object) + 1, 1);
    }
    return layout.rank == 0
               ? layout.size
               : (size_t)array_size(layout.size, (u32)LENGTH(object),
                                    layout.rank);
}

static int gc_has_references(const char *object)
{
    return (int)layout_of(ID(object)).has_references;
}

/* NOLINTNEXTLINE(bugprone-reserved-identifier): the linker defines them */
extern char __start_roots[], __stop_roots[];

/* The stack is at the start of memory. Constant data is not scanned, because
 * the tables of the libraries would keep most garbage alive. */
static GC_COLD void gc_keep_globals(void)
{
    char *volatile innermost = NULL;
    uintptr_t start = (uintptr_t)&innermost;

    __asm__ volatile("" : "+r"(start) : : "memory");
    gc_keep_range((const void *)start, STACK_SIZE - start);
    gc_keep_range(__start_roots,
                  (uintptr_t)__stop_roots - (uintptr_t)__start_roots);
}

static _Noreturn void gc_out_of_memory(void)
{
    static const char failure[] =
        "[\"OutOfMemoryException\",\"The call used all of its memory.\",\"\"]";

    vt_request(OPERATION_FAIL, failure, sizeof failure - 1);
    __builtin_trap();
}

/* Taking the address of a copy lets the variable itself stay in locals. */
#define KEEP_STRUCT(variable)                                                  \
    do {                                                                       \
        __auto_type kept = (variable);                                         \
        gc_keep_range(&kept, sizeof kept);                                     \
    } while (0)
#define FRAME_TIME const gc_time entered_at = gc_now()

static inline ref new_object(i32 id, u32 size)
{
    ref object = gc_allocate(size);

    ID(object) = id;
    return object;
}

static inline ref new_array(i32 id, u32 element_size, u32 length)
{
    ref array = gc_allocate(array_size(element_size, length, 1));

    ID(array) = id;
    LENGTH(array) = (i32)length;
    return array;
}

/* The class libraries expect a zero after the last character. */
static inline ref new_string(u64 length)
{
    ref text =
        new_array(STRING_ID, 2, length < MAX_i32 ? (u32)length + 1 : MAX_i32);

    LENGTH(text) = (i32)length;
    return text;
}

static inline ref new_matrix(i32 id, u32 element_size, i32 rank,
                             const i32 *lengths)
{
    u64 count = 1;

    for (i32 i = 0; i < rank; i++) {
        count *= (u32)lengths[i];
        if (count > MAX_i32) {
            count = MAX_i32;
        }
    }
    ref array = gc_allocate(array_size(element_size, (u32)count, (u32)rank));

    ID(array) = id;
    LENGTH(array) = (i32)count;
    for (i32 i = 0; rank > 1 && i < rank; i++) {
        DIMENSION(array, element_size, i) = lengths[i];
    }
    return array;
}

static inline int same_string(ref left, ref right)
{
    if (LENGTH(left) != LENGTH(right)) {
        return 0;
    }
    for (i32 i = 0; i < LENGTH(left); i++) {
        if (AT(u16, ELEMENT(u16, left, i)) != AT(u16, ELEMENT(u16, right, i))) {
            return 0;
        }
    }
    return 1;
}

static inline void bind_delegate(ref delegate, ref target, ref code)
{
    AT(ref, delegate + DELEGATE_TARGET) = target;
    AT(ref, delegate + DELEGATE_CODE) = code;
}

#define f64_of_bits(bits) __builtin_bit_cast(double, (u64)(bits))

/* C leaves these undefined out of range. Since .NET 9 the results saturate.
 * Before that, and on Mono, they are those of x86-64. */
static inline i32 truncate_i32(f64 number)
{
#if SATURATES
    return __builtin_wasm_trunc_saturate_s_i32_f64(number);
#else
    return number > -0x1p31 && number < 0x1p31 ? (i32)number : MIN_i32;
#endif
}

static inline i64 truncate_i64(f64 number)
{
#if SATURATES
    return __builtin_wasm_trunc_saturate_s_i64_f64(number);
#else
    return number > -0x1p63 && number < 0x1p63 ? (i64)number : MIN_i64;
#endif
}

static inline u32 truncate_u32(f64 number)
{
#if SATURATES
    return (u32)__builtin_wasm_trunc_saturate_u_i32_f64(number);
#else
    return (u32)truncate_i64(number);
#endif
}

static inline u64 truncate_u64(f64 number)
{
#if SATURATES
    return (u64)__builtin_wasm_trunc_saturate_u_i64_f64(number);
#else
    return number >= 0x1p63 && number < 0x1p64 ? (u64)number
                                               : (u64)truncate_i64(number);
#endif
}

/* For runtime/Table.cs and runtime/TransientField.cs. */
static i32 watching, initializing;
static ref reading_at;

/* For runtime/Slot.cs. */
static inline ref new_copy(ref object)
{
    size_t size = gc_size_of(object);

    return __builtin_memcpy(gc_allocate(size), object, size);
}

/* A running method that has catch clauses. `probe` evaluates those around
 * `clause`, and sets `catches` if one of them accepts the exception. */
struct link {
    struct link *outer;
    void (*probe)(void *frame, ref exception);
    i32 clause, catches;
};

static struct link *handlers;
ROOT static ref pending;
/* The first error that fails the call even if it is caught: the runtime's own
 * PlatformNotSupportedException, or that of writing back a row. */
ROOT static ref refusal;

static inline void leave_frame(struct link **link)
{
    handlers = (*link)->outer;
}

#define ENTER(frame, probe)                                                    \
    (frame).link = (struct link){handlers, probe, -1, 0};                      \
    __attribute__((cleanup(leave_frame))) struct link *entered = handlers =    \
        &(frame).link

__attribute__((noinline)) static void raise(ref exception)
{
    struct link *innermost = handlers;

    if (ID(exception) == REFUSAL_ID && !refusal) {
        refusal = exception;
    }
    /* An exception in a filter does not leave the filter. */
    handlers = 0;
    for (struct link *link = innermost; link; link = link->outer) {
        link->catches = 0;
        link->probe(link, exception);
        if (link->catches) {
            break;
        }
    }
    handlers = innermost;
    pending = exception;
}

/* Keeps the innermost line of the user's source that the exception passed. */
__attribute__((noinline)) static void blame(ref location)
{
    if (!AT(ref, pending + EXCEPTION_LOCATION)) {
        AT(ref, pending + EXCEPTION_LOCATION) = location;
    }
    /* The call reports a refusal even if a library has wrapped it. */
    if (refusal && !AT(ref, refusal + EXCEPTION_LOCATION)) {
        AT(ref, refusal + EXCEPTION_LOCATION) = location;
    }
}

/* The state of a static constructor is null before it starts, then READY, or
 * the exception that every later use of its type throws again. */
#define READY ((ref)1)

static ref INITIALIZER_FAILED(ref type_name, ref cause);

static inline void initialize_type(ref *state, void (*constructor)(void),
                                   ref type_name)
{
    if (!*state) {
        struct link *outer = handlers;

        *state = READY;
        handlers = 0;
        initializing++;
        constructor();
        initializing--;
        handlers = outer;
        if (pending) {
            *state = pending;
            pending = 0;
            if (type_name) {
                *state = INITIALIZER_FAILED(type_name, *state);
            }
        }
    }
    if (*state != READY) {
        raise(*state);
    }
}

#endif
