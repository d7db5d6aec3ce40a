/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A garbage collector for languages that are translated to C and WebAssembly.
 * It is deterministic and conservative, and never moves an object. One C file
 * of a program includes this header, and one thread uses it.
 *
 * WebAssembly's locals cannot be scanned. But while a function runs, the locals
 * of its callers can only refer to objects that are older than the call. So a
 * function collects only what is younger than itself, and names only its own
 * variables:
 *
 *     gc_time frame = gc_now();
 *     for (;;) {
 *         if (gc_due(frame)) {
 *             gc_begin(frame);
 *             gc_keep(a);
 *             gc_keep_range(&copy_of_a_struct, sizeof copy_of_a_struct);
 *             gc_finish();
 *         }
 *         ...
 *     }
 *
 * Allocating never collects, so code without a safe point needs no care.
 * README.md has the rules for translators.
 */
#ifndef VT_ABI_CONTRACT_GC_GC_H
#define VT_ABI_CONTRACT_GC_GC_H

#include <stddef.h>
#include <stdint.h>

/* The bytes in use at some moment. It orders objects and calls by age. */
typedef int32_t gc_time;

/* Marks a static variable that can hold a reference. The compiler could
 * otherwise keep it in a local, where the collector does not see it. */
#define GC_ROOT __attribute__((used))
#define GC_COLD __attribute__((noinline, unused))

/* The program defines these three. The first two are called only during a
 * collection, with an address that gc_allocate returned. */

/* The size that the object was allocated with. */
static size_t gc_size_of(const char *object);
/* False for strings and arrays of numbers, which are then not scanned. */
static int gc_has_references(const char *object);
/* Ends the call. */
static _Noreturn void gc_out_of_memory(void);

/* Returns zeroed memory that is aligned to 8 bytes. The size is not 0. */
static inline char *gc_allocate(uint64_t size);

/* A function with safe points calls this once, before it does anything else. */
static inline gc_time gc_now(void);
/* Whether the function should collect. It costs a load and a comparison. */
static inline int gc_due(gc_time frame);

/* A collection. Nothing may be allocated between its beginning and its end. */
static GC_COLD void gc_begin(gc_time frame);
/* Keeps the object that contains an address. Any other value is ignored. */
static GC_COLD void gc_keep(const void *address);
/* The same for each word of a range, which is aligned like a pointer. */
static GC_COLD void gc_keep_range(const void *start, size_t size);
static GC_COLD void gc_finish(void);

/* A program can learn which objects it no longer uses without losing them. It
 * hides its references to them, defines GC_HIDDEN_REFERENCES, and keeps them in
 * gc_keep_hidden, which runs after everything else has been marked. */
#ifdef GC_HIDDEN_REFERENCES
static void gc_keep_hidden(void);
#endif
#define gc_hide(address) ((int32_t) ~(uintptr_t)(address))
#define gc_reveal(hidden) ((char *)(uintptr_t) ~(uint32_t)(hidden))
/* For gc_keep_hidden: whether an object of the heap has been marked. What a
 * hidden reference leads to is marked only after that function has returned. */
static GC_COLD int gc_is_reachable(const void *object);

/* Compares two objects of one size. Their padding is zero. */
static inline int gc_have_same_bytes(const void *a, const void *b, size_t size)
{
    typedef uint64_t __attribute__((may_alias)) granule;
    const granule *left = a, *right = b;

    for (size_t i = 0; i * sizeof *left < size; i++) {
        if (left[i] != right[i]) {
            return 0;
        }
    }
    return 1;
}

/* The platform. Only a native test defines these itself. */

/* The start of the heap, which is aligned to 8 bytes and zero. */
static char *gc_memory_start(void);
/* Makes at least `size` bytes of heap exist. Returns how many do, or 0. */
static size_t gc_memory_reserve(uint64_t size);
/* Keeps what static variables and the C stack refer to. */
static void gc_keep_globals(void);

#include "collect.h"
#include "heap.h"

#ifdef __wasm__

/* NOLINTNEXTLINE(bugprone-reserved-identifier): the linker defines it */
extern char __heap_base[];

static char *gc_memory_start(void)
{
    return __heap_base;
}

static size_t gc_memory_reserve(uint64_t size)
{
    enum { PAGE = 65536 };
    uint64_t pages = ((uintptr_t)__heap_base + size + PAGE - 1) / PAGE;
    size_t present = __builtin_wasm_memory_size(0);

    if (pages > present &&
        (pages > INT32_MAX / PAGE ||
         __builtin_wasm_memory_grow(0, (size_t)pages - present) == SIZE_MAX)) {
        return 0;
    }
    return __builtin_wasm_memory_size(0) * PAGE - (uintptr_t)__heap_base;
}

/* With --stack-first, the static data lies between the stack and the heap. */
#ifndef GC_OWN_GLOBALS
static GC_COLD void gc_keep_globals(void)
{
    char *volatile innermost = NULL;
    uintptr_t start = (uintptr_t)&innermost;

    /* Hides from the compiler that the range is more than this variable. */
    __asm__ volatile("" : "+r"(start) : : "memory");
    gc_keep_range((const void *)start, (uintptr_t)__heap_base - start);
}
#endif

#endif

#endif
