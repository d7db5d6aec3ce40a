/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_cache.h - the pages of stored trees that are in memory, by id. Written
 * pages are evicted by the clock algorithm, and others stay until they are
 * removed. Whoever has a reference keeps an evicted page alive.
 * Private to core/ledger. Thread: any.
 */
#ifndef VT_LEDGER_TREE_CACHE_H
#define VT_LEDGER_TREE_CACHE_H

#include "ledger/state_pager.h"
#include "ledger/tree_page.h"

#include <pthread.h>

struct vt_cache {
    pthread_mutex_t lock; /* for everything up to `source_lock` */
    struct vt_page **slots;
    size_t slot_count, count;
    uint64_t limit, bytes;
    /* The written pages, by has_links. The first is looked at next. */
    struct vt_list clock[2];
    uint64_t written_bytes[2];
    pthread_rwlock_t source_lock;
    struct vt_page_source source;
    _Atomic vt_status failure;
    _Atomic uint64_t next_serial, reads;
};

/* Returns VT_OK, VT_E_NOMEM. vt_cache_fini() follows in both cases. */
vt_status vt_cache_init(struct vt_cache *cache,
                        const struct vt_page_source *source, uint64_t limit);
void vt_cache_fini(struct vt_cache *cache);
/* Waits for the reads under way. Later ones fail with VT_E_STATE. */
void vt_cache_detach(struct vt_cache *cache);
/* Keeps the first error that is not VT_OK. Returns status. */
vt_status vt_cache_fail(struct vt_cache *cache, vt_status status);
/* Returns an id above all earlier ones. */
uint64_t vt_cache_new_id(struct vt_cache *cache, unsigned low_bits);

/* Gets a reference to the linked page. A scan leaves the cache as it is. With a
 * NULL cache the link is that of a tree in memory. Returns VT_OK, VT_E_CORRUPT
 * also for a missing page, or another error of the source. */
vt_status vt_cache_open(struct vt_cache *cache, const struct vt_page_link *link,
                        int is_scan, struct vt_page **out);
/* Reads the linked pages from the source, checks them together, and keeps them
 * unless it is a scan. The caller unrefs each of `out`, which may be NULL after
 * an error. Errors are those of vt_cache_open(). */
vt_status vt_cache_load(struct vt_cache *cache,
                        const struct vt_page_link *links, size_t count,
                        int is_scan, struct vt_page **out);
/* Follows the key from a link for as long as the pages are in memory. Returns a
 * leaf, a link or NULL, and replaces the reference in *page by that node's. */
const struct vt_node *vt_cache_follow(struct vt_cache *cache,
                                      const struct vt_node *node,
                                      const struct vt_hash *key,
                                      unsigned *depth, struct vt_page **page);

/* The caller of the following functions holds the lock. */
struct vt_page *vt_cache_find(const struct vt_cache *cache, uint64_t id);
/* Lets the processor load ahead what a loop needs to remove many pages: the
 * list neighbours of a near one, a farther page itself, and the slot of the
 * farthest. */
void vt_cache_expect(const struct vt_cache *cache, uint64_t near, uint64_t far,
                     uint64_t farthest);
/* Takes the caller's reference to an unwritten page. */
void vt_cache_add(struct vt_cache *cache, struct vt_page *page);
/* From now on the page may be evicted. */
void vt_cache_set_written(struct vt_cache *cache, struct vt_page *page);
/* Also takes it off the list that it is in. */
void vt_cache_remove(struct vt_cache *cache, struct vt_page *page);
void vt_cache_trim(struct vt_cache *cache);

static inline struct vt_page **vt_cache_slot(const struct vt_cache *cache,
                                             uint64_t id)
{
    return &cache->slots[id / VT_PAGE_SERIAL & (cache->slot_count - 1)];
}

/* A needless write would take the page from the caches of other processors. */
static inline void vt_cache_touch(struct vt_page *page)
{
    if (!page->is_used) {
        page->is_used = 1;
    }
}

#endif
