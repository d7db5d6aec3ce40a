/* SPDX-License-Identifier: Apache-2.0
 *
 * What translated C# needs from C: objects, the heap and exceptions. The
 * translator defines the layout constants before it includes this file.
 *
 * Every object starts with the id of its type. A box continues with its value,
 * and a string or an array with its length and elements. The dimensions of a
 * multidimensional array are stored in front of it.
 */
#ifndef VT_ABI_CONTRACT_CSHARP_RUNTIME_RUNTIME_H
#define VT_ABI_CONTRACT_CSHARP_RUNTIME_RUNTIME_H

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
#define PAGE_SIZE 65536u
#define OPERATION_FAIL 2

#define AT(type, address) (*(type *)(address))
#define ID(object) AT(i32, object)
#define UNBOX(object) ((object) + 4)
#define LENGTH(object) AT(i32, (object) + 4)
#define DATA(object) ((object) + 8)
#define ELEMENT(type, array, index) (DATA(array) + (index) * (i32)sizeof(type))
#define DIMENSION(array, index) (((i32 *)(array))[-1 - (index)])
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

/* A call starts from a fresh snapshot, so memory is never freed, and what has
 * not been handed out is still zero. */
/* NOLINTNEXTLINE(bugprone-reserved-identifier): the linker defines it */
extern char __heap_base[];
static ref heap_next = __heap_base, heap_end = __heap_base;

__attribute__((noinline)) static void grow_heap(u64 size)
{
    static const char failure[] =
        "[\"OutOfMemoryException\",\"The call used all of its memory.\",\"\"]";
    u64 wanted = (u32)heap_next + size;
    u64 pages = (wanted + PAGE_SIZE - 1) / PAGE_SIZE;
    u32 present = __builtin_wasm_memory_size(0);

    if (wanted > MAX_i32 ||
        (pages > present &&
         (i32)__builtin_wasm_memory_grow(0, (u32)pages - present) < 0)) {
        vt_request(OPERATION_FAIL, failure, sizeof failure - 1);
        __builtin_trap();
    }
    heap_end = (ref)(__builtin_wasm_memory_size(0) * PAGE_SIZE);
}

static inline ref allocate(u64 size)
{
    size = (size + 3) & ~3ull;
    if (size > (u32)(heap_end - heap_next)) {
        grow_heap(size);
    }
    heap_next += size;
    return heap_next - size;
}

static inline ref new_object(i32 id, u32 size)
{
    ref object = allocate(size);

    ID(object) = id;
    return object;
}

static inline ref new_array(i32 id, u32 element_size, u32 length)
{
    ref array = allocate(8 + (u64)element_size * length);

    ID(array) = id;
    LENGTH(array) = (i32)length;
    return array;
}

/* The class libraries expect a zero after the last character. */
static inline ref new_string(u32 length)
{
    ref text = new_array(STRING_ID, 2, length + 1);

    LENGTH(text) = (i32)length;
    return text;
}

static inline ref new_matrix(i32 id, u32 element_size, i32 rank,
                             const i32 *lengths)
{
    i32 *dimensions = (i32 *)allocate(4ull * (u32)rank);
    u64 count = 1;

    for (i32 i = 0; i < rank; i++) {
        dimensions[rank - 1 - i] = lengths[i];
        count *= (u32)lengths[i];
        if (count > MAX_i32) {
            count = MAX_i32;
        }
    }
    return new_array(id, element_size, (u32)count);
}

static inline void copy(ref to, const char *from, u32 size)
{
    __builtin_memmove(to, from, size);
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

/* C leaves these undefined out of range. The results are those of x86-64. */
static inline i32 truncate_i32(f64 number)
{
    return number > -0x1p31 && number < 0x1p31 ? (i32)number : MIN_i32;
}

static inline i64 truncate_i64(f64 number)
{
    return number > -0x1p63 && number < 0x1p63 ? (i64)number : MIN_i64;
}

static inline u64 truncate_u64(f64 number)
{
    return number >= 0x1p63 && number < 0x1p64 ? (u64)number
                                               : (u64)truncate_i64(number);
}

/* A running method that has catch clauses. `probe` evaluates those around
 * `clause`, and sets `catches` if one of them accepts the exception. */
struct link {
    struct link *outer;
    void (*probe)(void *frame, ref exception);
    i32 clause, catches;
};

static struct link *handlers;
static ref pending;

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
        constructor();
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
