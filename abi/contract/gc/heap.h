/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The allocator of gc.h. The heap is a sequence of spans. A span is a hole, or
 * holds objects that have no header of the collector's and no gaps between
 * them. Holes, and the memory above the last span, are zero.
 */
#ifndef VT_ABI_CONTRACT_GC_HEAP_H
#define VT_ABI_CONTRACT_GC_HEAP_H

enum {
    GC_GRANULE = 8,
    /* One word of a bitmap describes this many bytes. */
    GC_WORD_BYTES = 32 * GC_GRANULE,
    /* The most that a span gets beyond the object that it is opened for. */
    GC_CHUNK = 64 << 10,
    /* A call that allocates less never collects. */
    GC_FIRST_BUDGET = 4 << 20,
    GC_BINS = 32,
    GC_HOLE = -1
};

struct gc_span {
    /* The bytes after this header. */
    uint32_t size;
    /* The time of an object is this plus its offset. A hole has GC_HOLE. */
    gc_time birth;
};

struct gc_hole {
    struct gc_span span;
    struct gc_hole *next;
};

static struct {
    /* The free part of the open span, and what turns `next` into the time. */
    char *next, *end;
    uintptr_t time_offset;
    /* Functions that began before this time are due to collect. */
    gc_time horizon;
    /* From the time `target` on, those are the ones with `share` bytes. */
    gc_time target, share;
    struct gc_span *open;
    /* The bytes of all spans. */
    size_t extent;
    /* The holes, by the binary logarithm of their size. */
    struct gc_hole *bins[GC_BINS];
} gc_heap = {.target = GC_FIRST_BUDGET, .share = GC_FIRST_BUDGET / 4};

static inline gc_time gc_now(void)
{
    return (gc_time)((uintptr_t)gc_heap.next + gc_heap.time_offset);
}

static inline int gc_due(gc_time frame)
{
    return __builtin_expect(frame < gc_heap.horizon, 0) != 0;
}

static inline uint64_t gc_round(uint64_t size)
{
    return (size + GC_GRANULE - 1) & ~(uint64_t)(GC_GRANULE - 1);
}

static inline char *gc_first(struct gc_span *span)
{
    return (char *)(span + 1);
}

static inline char *gc_top(void)
{
    return gc_memory_start() + gc_heap.extent;
}

/* A collection needs two bitmaps and a stack above the heap. */
static inline uint64_t gc_scratch_size(uint64_t extent)
{
    return (extent / GC_WORD_BYTES + 1) *
           (2 * sizeof(uint32_t) + sizeof(char *));
}

static inline int gc_bin(uint32_t size)
{
    return 31 - __builtin_clz(size);
}

/* Makes a hole of zeroed memory. */
static GC_COLD void gc_release(char *start, const char *end)
{
    struct gc_hole *hole = (struct gc_hole *)(void *)start;

    if (start == end) {
        return;
    }
    uint32_t size = (uint32_t)(end - gc_first(&hole->span));

    hole->span = (struct gc_span){size, GC_HOLE};
    if (size > 0) {
        hole->next = gc_heap.bins[gc_bin(size)];
        gc_heap.bins[gc_bin(size)] = hole;
    }
}

static GC_COLD void gc_close_span(void)
{
    if (gc_heap.open == NULL) {
        return;
    }
    /* NOLINTNEXTLINE(clang-analyzer-core.NullPointerArithm): open has a next */
    gc_heap.open->size = (uint32_t)(gc_heap.next - gc_first(gc_heap.open));
    gc_heap.open = NULL;
    if (gc_heap.end == gc_top()) {
        gc_heap.extent -= (size_t)(gc_heap.end - gc_heap.next);
    } else {
        gc_release(gc_heap.next, gc_heap.end);
    }
}

/* Only in the first bin can a hole be too small, so the search is short. */
static struct gc_span *gc_take_hole(uint32_t size)
{
    enum { TRIES = 8 };
    /* What remains after a large object would rarely fit the next one. */
    uint32_t wanted = size < GC_CHUNK / 16 ? size + GC_CHUNK : size;

    for (int bin = gc_bin(size); bin < GC_BINS; bin++) {
        struct gc_hole **link = &gc_heap.bins[bin];

        for (int i = 0; *link != NULL && i < TRIES; i++) {
            struct gc_hole *hole = *link;
            char *first = gc_first(&hole->span);

            if (hole->span.size < size) {
                link = &hole->next;
                continue;
            }
            *link = hole->next;
            hole->next = NULL;
            if (hole->span.size > wanted) {
                gc_release(first + wanted, first + hole->span.size);
                hole->span.size = wanted;
            }
            return &hole->span;
        }
    }
    return NULL;
}

static struct gc_span *gc_extend(uint64_t size)
{
    uint64_t extent = gc_heap.extent + sizeof(struct gc_span) + size;
    uint64_t needed = extent + gc_scratch_size(extent);
    size_t present = gc_memory_reserve(needed);
    struct gc_span *span = (struct gc_span *)(void *)gc_top();

    if (present == 0) {
        gc_out_of_memory();
    }
    /* An eighth of the spare memory is more than its scratch space takes. */
    size_t extra = (present - (size_t)needed) / 8 * 7;

    extra = extra < GC_CHUNK ? extra - extra % GC_WORD_BYTES : GC_CHUNK;
    span->size = (uint32_t)(size + extra);
    gc_heap.extent = (size_t)extent + extra;
    return span;
}

static GC_COLD void gc_open_span(uint64_t size)
{
    gc_time now = gc_now();

    gc_close_span();
    struct gc_span *span =
        size <= gc_heap.extent ? gc_take_hole((uint32_t)size) : NULL;

    if (span == NULL) {
        span = gc_extend(size);
    }
    span->birth = now;
    gc_heap.open = span;
    gc_heap.next = gc_first(span);
    gc_heap.end = gc_heap.next + span->size;
    gc_heap.time_offset = (uintptr_t)now - (uintptr_t)gc_heap.next;
    if (now + (gc_time)size >= gc_heap.target) {
        gc_heap.horizon = now + (gc_time)size - gc_heap.share;
    }
}

static inline char *gc_allocate(uint64_t size)
{
    size = gc_round(size);
    if (size > (uintptr_t)gc_heap.end - (uintptr_t)gc_heap.next) {
        gc_open_span(size);
    }
    char *object = gc_heap.next;

    gc_heap.next = object + size;
#ifdef GC_STRESS
    gc_heap.horizon = gc_now();
#endif
    return object;
}

#endif
