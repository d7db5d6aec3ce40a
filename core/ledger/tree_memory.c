/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_memory.c - see tree_memory.h. A chunk is cut into slabs, and a slab into
 * blocks of one size. An empty slab serves any size, and an empty chunk goes
 * back to the kernel.
 */
#include "ledger/tree_memory.h"

#include "base/alloc.h"
#include "base/list.h"

#include <pthread.h>
#include <sys/mman.h>

#define CHUNK_BYTES ((size_t)2 << 20) /* a huge page, and aligned like one */
#define SLABS 64u
#define SLAB_BYTES (CHUNK_BYTES / SLABS)
#define SIZES 48u
/* A small state touches little of its chunks, so it gets no huge pages. */
#define SMALL_CHUNKS 4u
#define RECENT_MAX 512u
/* So many blocks are prefetched together, for their TLB misses to overlap. */
#define PREFETCH_BLOCKS 8u

/* The address sanitizer must see every page being freed. */
#if defined(__has_feature)
#if __has_feature(address_sanitizer)
#define HAS_CLANG_ASAN 1
#endif
#endif
#if defined(__SANITIZE_ADDRESS__) || defined(HAS_CLANG_ASAN)
#define BLOCK_MAX 0u
#else
#define BLOCK_MAX (SIZES * VT_PAGE_GRAIN)
#endif

struct block {
    struct block *next;
};

struct slab {
    _Alignas(VT_PAGE_GRAIN) struct vt_list list; /* in none while it is full */
    struct block *spare;
    uint8_t *fresh, *end; /* the part that has never been given out */
    size_t used;          /* blocks */
};

/* It lies at the start of its first slab. */
struct chunk {
    struct slab slabs[SLABS];
    size_t used; /* slabs */
};

/* The blocks of one size that were freed last. Reusing these touches no slab.
 * They are at most an eighth of those in use, so unused sizes keep none. */
struct recent {
    size_t in_use, count;
    void *blocks[RECENT_MAX + 1];
};

static struct recent recent[SIZES];
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct vt_list empty, partial[SIZES];
static size_t chunk_count, empty_count;

static struct chunk *chunk_of(void *memory)
{
    return (void *)((uint8_t *)memory - (uintptr_t)memory % CHUNK_BYTES);
}

static struct vt_list *list_at(struct vt_list *list)
{
    if (list->next == NULL) {
        vt_list_init(list);
    }
    return list;
}

static void add_chunk(void)
{
    uint8_t *start = mmap(NULL, 2 * CHUNK_BYTES, PROT_READ | PROT_WRITE,
                          MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    struct chunk *chunk;
    size_t before;

    if (start == MAP_FAILED) {
        return;
    }
    /* The last aligned place makes it adjoin the chunk that came before. */
    chunk = chunk_of(start + CHUNK_BYTES);
    before = (size_t)((uint8_t *)chunk - start);
    (void)munmap(start, before);
    if (before < CHUNK_BYTES) {
        (void)munmap(start + before + CHUNK_BYTES, CHUNK_BYTES - before);
    }
    (void)madvise(chunk, CHUNK_BYTES,
                  ++chunk_count > SMALL_CHUNKS ? MADV_HUGEPAGE
                                               : MADV_NOHUGEPAGE);
    for (size_t i = 0; i < SLABS; i++) {
        vt_list_append(&empty, &chunk->slabs[i].list);
    }
    empty_count += SLABS;
}

/* Returns a slab that is in no list, or NULL. */
static struct slab *take_slab(void)
{
    struct chunk *chunk;
    struct slab *slab;
    uint8_t *start;

    if (vt_list_empty(list_at(&empty))) {
        add_chunk();
    }
    if (vt_list_empty(&empty)) {
        return NULL;
    }
    slab = VT_CONTAINER(empty.next, struct slab, list);
    vt_list_remove(&slab->list);
    empty_count--;
    chunk = chunk_of(slab);
    chunk->used++;
    start = (uint8_t *)chunk + (size_t)(slab - chunk->slabs) * SLAB_BYTES;
    slab->fresh = slab == chunk->slabs ? (uint8_t *)(chunk + 1) : start;
    slab->end = start + SLAB_BYTES;
    slab->spare = NULL;
    return slab;
}

static void give_back_slab(struct slab *slab)
{
    struct chunk *chunk = chunk_of(slab);

    vt_list_insert(&empty, &slab->list);
    empty_count++;
    if (--chunk->used > 0 || empty_count < 2 * SLABS) {
        return;
    }
    for (size_t i = 0; i < SLABS; i++) {
        vt_list_remove(&chunk->slabs[i].list);
    }
    empty_count -= SLABS;
    chunk_count--;
    (void)munmap(chunk, CHUNK_BYTES);
}

static int is_full(const struct slab *slab, size_t size)
{
    return slab->spare == NULL && (size_t)(slab->end - slab->fresh) < size;
}

static void *take_block(struct vt_list *slabs, size_t size)
{
    struct slab *slab = vt_list_empty(slabs)
                            ? take_slab()
                            : VT_CONTAINER(slabs->next, struct slab, list);
    void *block;

    if (slab == NULL) {
        return NULL;
    }
    if (slab->used++ == 0) {
        vt_list_insert(slabs, &slab->list);
    }
    if (slab->spare != NULL) {
        block = slab->spare;
        slab->spare = slab->spare->next;
    } else {
        block = slab->fresh;
        slab->fresh += size;
    }
    if (is_full(slab, size)) {
        vt_list_remove(&slab->list);
    }
    return block;
}

void *vt_page_memory_take(size_t size)
{
    const uint8_t *next;
    struct recent *r;
    void *block;

    size = vt_page_memory_size(size);
    if (size > BLOCK_MAX) {
        return vt_realloc(NULL, size);
    }
    r = &recent[size / VT_PAGE_GRAIN - 1];
    (void)pthread_mutex_lock(&lock);
    block = r->count > 0
                ? r->blocks[--r->count]
                : take_block(list_at(&partial[size / VT_PAGE_GRAIN - 1]), size);
    r->in_use += block != NULL;
    next = r->count > 0 ? r->blocks[r->count - 1] : NULL;
    if (r->count > 0 && r->count % PREFETCH_BLOCKS == 0) {
        for (size_t i = r->count - PREFETCH_BLOCKS; i < r->count; i++) {
            __builtin_prefetch(r->blocks[i], 1);
            __builtin_prefetch((uint8_t *)r->blocks[i] + size - 1, 1);
        }
    }
    (void)pthread_mutex_unlock(&lock);
    for (size_t at = 0; next != NULL && at < size; at += VT_PAGE_GRAIN) {
        __builtin_prefetch(next + at, 1);
    }
    return block;
}

/* A slab that was full comes first. So the sparse ones at the end are left to
 * become empty, if their size is in less demand than it was. */
static void give_back_block(struct block *block, size_t size)
{
    struct slab *slab =
        &chunk_of(block)->slabs[(uintptr_t)block % CHUNK_BYTES / SLAB_BYTES];

    if (is_full(slab, size)) {
        vt_list_insert(&partial[size / VT_PAGE_GRAIN - 1], &slab->list);
    }
    block->next = slab->spare;
    slab->spare = block;
    if (--slab->used == 0) {
        vt_list_remove(&slab->list);
        give_back_slab(slab);
    }
}

void vt_page_memory_give_back(void *memory, size_t size)
{
    struct recent *r;

    size = vt_page_memory_size(size);
    if (size > BLOCK_MAX) {
        vt_free(memory);
        return;
    }
    r = &recent[size / VT_PAGE_GRAIN - 1];
    (void)pthread_mutex_lock(&lock);
    r->in_use--;
    r->blocks[r->count++] = memory;
    while (r->count > RECENT_MAX || r->count > r->in_use / 8) {
        give_back_block(r->blocks[--r->count], size);
    }
    (void)pthread_mutex_unlock(&lock);
}

void vt_page_memory_advise(void *table, size_t size)
{
    if (size >= 2 * CHUNK_BYTES) {
        (void)madvise(chunk_of((uint8_t *)table + CHUNK_BYTES),
                      (size / CHUNK_BYTES - 1) * CHUNK_BYTES, MADV_HUGEPAGE);
    }
}

size_t vt_page_memory_mapped(void)
{
    size_t count;

    (void)pthread_mutex_lock(&lock);
    count = chunk_count;
    (void)pthread_mutex_unlock(&lock);
    return count * CHUNK_BYTES;
}
