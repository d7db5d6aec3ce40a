/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_cache.c - see tree_cache.h. Ids are serial numbers that this node gave
 * out, so the table needs no keyed hash.
 */
#include "ledger/tree_cache.h"

#include "base/alloc.h"

#include <stdatomic.h>

#define SLOTS_FIRST 64u
/* A cache of up to this size fits the processor's, and needs no prefetching. */
#define WARM_BYTES (2u << 20)
/* Pages with this weight are mostly perfect subtrees. */
#define PERFECT_WEIGHT 256u

vt_status vt_cache_init(struct vt_cache *cache,
                        const struct vt_page_source *source, uint64_t limit)
{
    (void)pthread_mutex_init(&cache->lock, NULL);
    (void)pthread_rwlock_init(&cache->source_lock, NULL);
    vt_list_init(&cache->clock[0]);
    vt_list_init(&cache->clock[1]);
    cache->source = *source;
    cache->limit = limit;
    cache->slots = vt_alloc_array(SLOTS_FIRST, sizeof(struct vt_page *));
    cache->slot_count = cache->slots == NULL ? 0 : SLOTS_FIRST;
    return cache->slots == NULL ? VT_E_NOMEM : VT_OK;
}

void vt_cache_fini(struct vt_cache *cache)
{
    for (size_t i = 0; i < cache->slot_count; i++) {
        while (cache->slots[i] != NULL) {
            vt_cache_remove(cache, cache->slots[i]);
        }
    }
    vt_free(cache->slots);
    (void)pthread_rwlock_destroy(&cache->source_lock);
    (void)pthread_mutex_destroy(&cache->lock);
}

void vt_cache_detach(struct vt_cache *cache)
{
    (void)pthread_rwlock_wrlock(&cache->source_lock);
    cache->source.read = NULL;
    (void)pthread_rwlock_unlock(&cache->source_lock);
}

vt_status vt_cache_fail(struct vt_cache *cache, vt_status status)
{
    vt_status none = VT_OK;

    if (status != VT_OK) {
        atomic_compare_exchange_strong(&cache->failure, &none, status);
    }
    return status;
}

uint64_t vt_cache_new_id(struct vt_cache *cache, unsigned low_bits)
{
    return atomic_fetch_add(&cache->next_serial, 1) * VT_PAGE_SERIAL + low_bits;
}

/* ---- the table ----------------------------------------------------------- */

static void link_in(struct vt_cache *cache, struct vt_page *page)
{
    struct vt_page **slot = vt_cache_slot(cache, page->id);

    page->next = *slot;
    *slot = page;
}

/* Without memory the chains only get longer. */
static void grow(struct vt_cache *cache)
{
    const size_t count = cache->slot_count;
    struct vt_page **old = cache->slots;
    struct vt_page **slots =
        vt_alloc_array(2 * count, sizeof(struct vt_page *));

    if (slots == NULL) {
        return;
    }
    vt_page_memory_advise(slots, 2 * count * sizeof(struct vt_page *));
    cache->slots = slots;
    cache->slot_count = 2 * count;
    for (size_t i = 0; i < count; i++) {
        while (old[i] != NULL) {
            struct vt_page *page = old[i];

            old[i] = page->next;
            link_in(cache, page);
        }
    }
    vt_free(old);
}

struct vt_page *vt_cache_find(const struct vt_cache *cache, uint64_t id)
{
    struct vt_page *page = *vt_cache_slot(cache, id);

    while (page != NULL && page->id != id) {
        page = page->next;
    }
    return page;
}

void vt_cache_expect(const struct vt_cache *cache, uint64_t near, uint64_t far,
                     uint64_t farthest)
{
    const struct vt_page *page = vt_cache_find(cache, near);

    __builtin_prefetch(vt_cache_slot(cache, farthest));
    __builtin_prefetch(*vt_cache_slot(cache, far), 1);
    if (page != NULL) {
        __builtin_prefetch(page->list.prev, 1);
        __builtin_prefetch(page->list.next, 1);
    }
}

void vt_cache_add(struct vt_cache *cache, struct vt_page *page)
{
    if (++cache->count > cache->slot_count / 2) {
        grow(cache);
    }
    link_in(cache, page);
    cache->bytes += vt_page_bytes(page);
}

void vt_cache_remove(struct vt_cache *cache, struct vt_page *page)
{
    struct vt_page **slot = vt_cache_slot(cache, page->id);

    while (*slot != page) {
        slot = &(*slot)->next;
    }
    *slot = page->next;
    vt_list_remove(&page->list);
    cache->count--;
    cache->bytes -= vt_page_bytes(page);
    if (page->stage == VT_PAGE_WRITTEN) {
        cache->written_bytes[page->has_links] -= vt_page_bytes(page);
    }
    vt_page_unref(page);
}

/* ---- eviction ------------------------------------------------------------ */

void vt_cache_set_written(struct vt_cache *cache, struct vt_page *page)
{
    page->stage = VT_PAGE_WRITTEN;
    page->is_used = 0;
    vt_list_append(&cache->clock[page->has_links], &page->list);
    cache->written_bytes[page->has_links] += vt_page_bytes(page);
}

/* The unwritten pages of a large block must not push out every other page. A
 * branch serves many keys, so leaves go first, but not so many that those which
 * were read ahead are gone before their use. */
void vt_cache_trim(struct vt_cache *cache)
{
    const uint64_t *written = cache->written_bytes;

    while (cache->bytes > cache->limit &&
           written[0] + written[1] > cache->limit / 4) {
        struct vt_list *clock = &cache->clock[written[0] <= cache->limit / 6];
        struct vt_page *page = VT_CONTAINER(clock->next, struct vt_page, list);

        __builtin_prefetch(page->list.next, 1);
        if (page->is_used) {
            page->is_used = 0;
            vt_list_remove(&page->list);
            vt_list_append(clock, &page->list);
        } else {
            vt_cache_remove(cache, page);
        }
    }
}

/* Finds a page, and prefetches all of it if many nodes are read next. */
static struct vt_page *find_to_read(const struct vt_cache *cache, uint64_t id,
                                    int is_whole)
{
    struct vt_page *page = *vt_cache_slot(cache, id);

    for (; page != NULL; page = page->next) {
        if (is_whole && cache->bytes > WARM_BYTES) {
            vt_page_prefetch(page);
        }
        if (page->id == id) {
            break;
        }
    }
    return page;
}

/* ---- reading ------------------------------------------------------------- */

static void read_nodes(struct vt_cache *cache, const struct vt_page_link *links,
                       size_t count, struct vt_buf *nodes)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_NODES_MAX);

    /* Usual pages then need only this one allocation. */
    (void)vt_buf_reserve(nodes, count * VT_PAGE_USUAL_BYTES);
    (void)pthread_rwlock_rdlock(&cache->source_lock);
    for (size_t i = 0; i < count && nodes->failed == VT_OK; i++) {
        vt_buf_clear(&bytes);
        nodes->failed =
            cache->source.read == NULL
                ? VT_E_STATE
                : cache->source.read(cache->source.ctx, links[i].to.id, &bytes);
        if (nodes->failed == VT_OK) {
            vt_nodes_decode(nodes, vt_buf_view(&bytes));
        }
    }
    (void)pthread_rwlock_unlock(&cache->source_lock);
    atomic_fetch_add_explicit(&cache->reads, count, memory_order_relaxed);
    vt_buf_fini(&bytes);
    vt_nodes_hash(nodes, 0);
}

static void keep(struct vt_cache *cache, struct vt_page **pages, size_t count)
{
    (void)pthread_mutex_lock(&cache->lock);
    for (size_t i = 0; i < count; i++) {
        if (vt_cache_find(cache, pages[i]->id) == NULL) {
            vt_cache_add(cache, vt_page_ref(pages[i]));
            vt_cache_set_written(cache, pages[i]);
        }
    }
    vt_cache_trim(cache);
    (void)pthread_mutex_unlock(&cache->lock);
}

vt_status vt_cache_load(struct vt_cache *cache,
                        const struct vt_page_link *links, size_t count,
                        int is_scan, struct vt_page **out)
{
    struct vt_buf nodes = VT_BUF_INIT(VT_NODES_MAX);
    vt_status status;

    read_nodes(cache, links, count, &nodes);
    status = nodes.failed == VT_E_NOTFOUND ? VT_E_CORRUPT : nodes.failed;
    for (size_t i = 0, at = 0; i < count; i++) {
        out[i] = NULL;
        if (status == VT_OK) {
            status =
                vt_page_of_link(&links[i], vt_nodes_at(&nodes, at), &out[i]);
            at += vt_nodes_at(&nodes, at)->size;
        }
    }
    if (status == VT_OK && !is_scan) {
        keep(cache, out, count);
    }
    vt_buf_fini(&nodes);
    return vt_cache_fail(cache, status);
}

vt_status vt_cache_open(struct vt_cache *cache, const struct vt_page_link *link,
                        int is_scan, struct vt_page **out)
{
    struct vt_page *page;

    if (cache == NULL) {
        *out = vt_page_ref(link->to.page);
        return VT_OK;
    }
    (void)pthread_mutex_lock(&cache->lock);
    page = find_to_read(cache, link->to.id, 1);
    *out = page != NULL && vt_page_fits(page, link) ? vt_page_ref(page) : NULL;
    if (*out != NULL && !is_scan) {
        vt_cache_touch(page);
    }
    (void)pthread_mutex_unlock(&cache->lock);
    return *out != NULL ? VT_OK : vt_cache_load(cache, link, 1, is_scan, out);
}

const struct vt_node *vt_cache_follow(struct vt_cache *cache,
                                      const struct vt_node *node,
                                      const struct vt_hash *key,
                                      unsigned *depth, struct vt_page **page)
{
    struct vt_page *last = NULL;

    (void)pthread_mutex_lock(&cache->lock);
    while (vt_node_link(node) != NULL) {
        struct vt_page *next = find_to_read(cache, vt_node_link(node)->to.id,
                                            node->weight < PERFECT_WEIGHT);

        if (next == NULL || !vt_page_fits(next, vt_node_link(node))) {
            break;
        }
        vt_cache_touch(next);
        node = vt_node_follow(next->root, key, depth);
        last = next;
    }
    if (last != NULL) {
        (void)vt_page_ref(last);
    }
    (void)pthread_mutex_unlock(&cache->lock);
    if (last != NULL) {
        vt_page_unref(*page);
        *page = last;
    }
    return node;
}
