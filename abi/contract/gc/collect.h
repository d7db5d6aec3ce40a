/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A collection of gc.h. It condemns the objects that are younger than a frame,
 * reprieves those that a root or an older object leads to, and frees the rest.
 */
#ifndef VT_ABI_CONTRACT_GC_COLLECT_H
#define VT_ABI_CONTRACT_GC_COLLECT_H

#include "heap.h"

enum {
    /* About what a contract's memory leaves for objects. It only sets the pace:
     * collections become more frequent as the heap approaches it. */
    GC_CAPACITY = 28 << 20,
    GC_LEAST_BUDGET = 256 << 10
};

/* A word of any object, whatever type it was written as. */
typedef const void *__attribute__((may_alias)) gc_word;

static struct {
    gc_time frame;
    /* A bit for each granule: whether it belongs to a condemned object, and
     * whether such an object starts there. */
    uint32_t *condemned, *starts;
    /* Reprieved objects that wait to be scanned. */
    char **stack;
    size_t depth, capacity;
    int overflowed;
} gc_work;

static inline size_t gc_granule(const char *address)
{
    return (size_t)(address - gc_memory_start()) / GC_GRANULE;
}

static inline char *gc_address(size_t granule)
{
    return gc_memory_start() + granule * GC_GRANULE;
}

static inline int gc_is_condemned(size_t granule)
{
    return (gc_work.condemned[granule / 32] >> granule % 32 & 1) != 0;
}

/* Condemns a range that is not condemned, or reprieves one that is. */
static GC_COLD void gc_flip(const char *start, size_t size)
{
    size_t from = gc_granule(start), to = from + size / GC_GRANULE;

    gc_work.condemned[from / 32] ^= (1u << from % 32) - 1;
    for (size_t i = from / 32; i < to / 32; i++) {
        gc_work.condemned[i] ^= UINT32_MAX;
    }
    gc_work.condemned[to / 32] ^= (1u << to % 32) - 1;
}

/* The first address from `start` on that is condemned or is not, or `end`. */
static GC_COLD char *gc_find(const char *start, char *end, int condemned)
{
    uint32_t invert = condemned ? 0 : UINT32_MAX;

    for (size_t at = gc_granule(start); at < gc_granule(end);
         at += 32 - at % 32) {
        uint32_t bits = (gc_work.condemned[at / 32] ^ invert) >> at % 32;

        if (bits != 0) {
            char *found = gc_address(at + (size_t)__builtin_ctz(bits));

            return found < end ? found : end;
        }
    }
    return end;
}

static inline struct gc_span *gc_span_at(char *address)
{
    return address < gc_top() ? (struct gc_span *)(void *)address : NULL;
}

static inline struct gc_span *gc_next_span(struct gc_span *span)
{
    return gc_span_at(gc_first(span) + span->size);
}

/* The bytes at the start of a span that were allocated before a time. */
static inline uint32_t gc_older_part(const struct gc_span *span, gc_time time)
{
    uint32_t older = time > span->birth ? (uint32_t)(time - span->birth) : 0;

    return older < span->size ? older : span->size;
}

static void gc_condemn(struct gc_span *span)
{
    char *object = gc_first(span) + gc_older_part(span, gc_work.frame);
    char *end = gc_first(span) + span->size;

    gc_flip(object, (size_t)(end - object));
    for (; object < end; object += gc_round(gc_size_of(object))) {
        size_t granule = gc_granule(object);

        gc_work.starts[granule / 32] |= 1u << granule % 32;
    }
}

static GC_COLD void gc_begin(gc_time frame)
{
    /* The compiler must have stored whatever the program wrote so far. */
    __asm__ volatile("" : : : "memory");
    gc_close_span();
    gc_work.frame = frame;
    gc_work.capacity = gc_heap.extent / GC_WORD_BYTES + 1;
    gc_work.stack = (char **)(void *)gc_top();
    gc_work.condemned = (uint32_t *)(void *)(gc_work.stack + gc_work.capacity);
    gc_work.starts = gc_work.condemned + gc_work.capacity;
    for (struct gc_span *span = gc_span_at(gc_memory_start()); span != NULL;
         span = gc_next_span(span)) {
        if (span->birth != GC_HOLE) {
            gc_condemn(span);
        }
    }
}

static GC_COLD void gc_reprieve(size_t granule)
{
    size_t word = granule / 32;
    uint32_t bits = gc_work.starts[word] & UINT32_MAX >> (31 - granule % 32);

    while (bits == 0) {
        bits = gc_work.starts[--word];
    }
    char *object = gc_address(word * 32 + 31 - (size_t)__builtin_clz(bits));

    gc_flip(object, (size_t)gc_round(gc_size_of(object)));
    if (!gc_has_references(object)) {
        return;
    }
    if (gc_work.depth < gc_work.capacity) {
        gc_work.stack[gc_work.depth++] = object;
    } else {
        gc_work.overflowed = 1;
    }
}

static GC_COLD void gc_keep_range(const void *start, size_t size)
{
    const gc_word *word = start, *end = word + size / sizeof *word;
    size_t extent = gc_heap.extent;

    for (; word < end; word++) {
        uintptr_t offset = (uintptr_t)*word - (uintptr_t)gc_memory_start();

        if (offset < extent && gc_is_condemned(offset / GC_GRANULE)) {
            gc_reprieve(offset / GC_GRANULE);
        }
    }
}

static GC_COLD void gc_keep(const void *address)
{
    gc_keep_range((const void *)&address, sizeof address);
}

static GC_COLD void gc_drain(void)
{
    while (gc_work.depth > 0) {
        const char *object = gc_work.stack[--gc_work.depth];

        gc_keep_range(object, gc_size_of(object));
    }
}

/* Scans the objects from before a time, except for the condemned ones. */
static GC_COLD void gc_scan_older(gc_time time)
{
    for (struct gc_span *span = gc_span_at(gc_memory_start()); span != NULL;
         span = gc_next_span(span)) {
        char *object = gc_first(span);
        char *end = span->birth == GC_HOLE ? object
                                           : object + gc_older_part(span, time);

        while (object < end) {
            size_t size = gc_size_of(object);

            if (gc_has_references(object) &&
                !gc_is_condemned(gc_granule(object))) {
                gc_keep_range(object, size);
                gc_drain();
            }
            object += gc_round(size);
        }
    }
}

/* Makes a span of each run of survivors. Its header takes the place of the old
 * one, or of garbage. `swept` is the end of the last run. Returns their bytes.
 *
 * A young run is dated to the start of the frame. So it stays young for this
 * function and its callers, and is old for every call that begins later. */
static gc_time gc_sweep_span(struct gc_span *span, char **swept)
{
    char *first = gc_first(span), *end = first + span->size;
    gc_time birth = span->birth, kept = 0;

    *span = (struct gc_span){0, 0};
    for (char *at = first; at < end;) {
        char *run = gc_find(at, end, 0);
        struct gc_span *header = (struct gc_span *)(void *)run - 1;
        gc_time time = birth + (gc_time)(run - first);

        __builtin_memset(at, 0, (size_t)(run - at));
        at = gc_find(run, end, 1);
        if (at > run) {
            gc_release(*swept, (char *)header);
            header->size = (uint32_t)(at - run);
            header->birth = time < gc_work.frame ? time : gc_work.frame;
            kept += (gc_time)(at - run);
            *swept = at;
        }
    }
    return kept;
}

/* Returns the bytes that are still in use. */
static gc_time gc_sweep(void)
{
    char *swept = gc_memory_start();
    gc_time used = 0;

    __builtin_memset((void *)gc_heap.bins, 0, sizeof gc_heap.bins);
    for (struct gc_span *span = gc_span_at(swept), *next; span != NULL;
         span = next) {
        next = gc_next_span(span);
        if (span->birth != GC_HOLE) {
            used += gc_sweep_span(span, &swept);
        } else {
            __builtin_memset(span, 0,
                             span->size > 0 ? sizeof(struct gc_hole)
                                            : sizeof(struct gc_span));
        }
    }
    __builtin_memset(gc_top(), 0, (size_t)gc_scratch_size(gc_heap.extent));
    gc_heap.extent = (size_t)(swept - gc_memory_start());
    return used;
}

/* The heap may double before the next collection. A caller is due earlier if
 * this one had to leave a share of its objects alone, or else a callee that
 * always collects first would let the caller's garbage pile up. */
static void gc_set_pace(gc_time used)
{
    gc_time budget = used > GC_FIRST_BUDGET ? used : GC_FIRST_BUDGET;
    gc_time room = (GC_CAPACITY - used) / 2;

    if (budget > room) {
        budget = room > GC_LEAST_BUDGET ? room : GC_LEAST_BUDGET;
    }
    gc_heap.target = used + budget;
#ifdef GC_STRESS
    gc_heap.share = 0;
#else
    gc_heap.share = budget / 4;
#endif
    gc_heap.horizon = gc_work.frame - gc_heap.share;
}

static GC_COLD int gc_is_reachable(const void *object)
{
    uintptr_t offset = (uintptr_t)object - (uintptr_t)gc_memory_start();

    return offset < gc_heap.extent && !gc_is_condemned(offset / GC_GRANULE);
}

static GC_COLD void gc_complete_marking(void)
{
    gc_drain();
    while (gc_work.overflowed) {
        gc_work.overflowed = 0;
        gc_scan_older(INT32_MAX);
    }
}

static GC_COLD void gc_finish(void)
{
    gc_keep_globals();
    gc_drain();
    gc_scan_older(gc_work.frame);
    gc_complete_marking();
#ifdef GC_HIDDEN_REFERENCES
    gc_keep_hidden();
    gc_complete_marking();
#endif
    gc_time used = gc_sweep();

    gc_heap.next = gc_heap.end = NULL;
    gc_heap.time_offset = (uintptr_t)used;
    gc_set_pace(used);
}

#endif
