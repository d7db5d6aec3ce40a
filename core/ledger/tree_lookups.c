/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_lookups.c - see tree_lookups.h.
 */
#include "ledger/tree_lookups.h"

#define LOAD_BYTES_MAX 4096u /* of one page */

void vt_lookups_add(struct vt_lookups *lookups, const struct vt_node *node,
                    const struct vt_hash *key, unsigned depth)
{
    const struct vt_page_link *link =
        vt_node_link(vt_node_follow(node, key, &depth));

    if (link != NULL) {
        lookups->at[lookups->count++] = (struct vt_lookup){*link, key, depth};
    }
}

/* The next step reads all of it, and the size of its first child. */
VT_PREFETCHER void prefetch_node(const struct vt_node *node)
{
    if (node != NULL) {
        __builtin_prefetch(node);
        __builtin_prefetch(&node[0].weight);
        __builtin_prefetch(&node[1].weight);
    }
}

/* Each pass asks for what the next one reads, so the waits for memory overlap.
 */
static void find_all(const struct vt_cache *cache,
                     const struct vt_lookups *lookups, struct vt_page **out)
{
    for (size_t i = 0; i < lookups->count; i++) {
        out[i] = *vt_cache_slot(cache, lookups->at[i].link.to.id);
        vt_page_prefetch_head(out[i]);
    }
    for (int has_moved = 1; has_moved;) {
        has_moved = 0;
        for (size_t i = 0; i < lookups->count; i++) {
            if (out[i] != NULL && out[i]->id != lookups->at[i].link.to.id) {
                out[i] = out[i]->next;
                vt_page_prefetch_head(out[i]);
                has_moved = 1;
            }
        }
    }
}

/* A processor may drop prefetch instructions when many are under way. This
 * skips the header, whose reference count other threads change. */
static void load_lines(const struct vt_page *page)
{
    const size_t bytes = sizeof *page + page->root->size;

    for (size_t at = 64; at < bytes && at < LOAD_BYTES_MAX; at += 64) {
        (void)((const volatile uint8_t *)page)[at];
    }
}

/* Takes one step in each page in turn, until no node is an inner one. */
static void follow_all(struct vt_lookups *lookups, const struct vt_node **nodes)
{
    for (int has_moved = 1; has_moved;) {
        has_moved = 0;
        for (size_t i = 0; i < lookups->count; i++) {
            struct vt_lookup *l = &lookups->at[i];

            if (nodes[i] != NULL && vt_node_is_inner(nodes[i])) {
                nodes[i] = vt_node_step(nodes[i], l->key, &l->depth);
                prefetch_node(nodes[i]);
                has_moved = 1;
            }
        }
    }
}

/* Moves each lookup through one page, or to `missing`. */
static void descend(struct vt_cache *cache, struct vt_lookups *lookups,
                    int is_whole, struct vt_lookups *missing)
{
    struct vt_page *pages[VT_READ_AHEAD_MAX];
    const struct vt_node *nodes[VT_READ_AHEAD_MAX] = {NULL};
    const size_t count = lookups->count;

    find_all(cache, lookups, pages);
    for (size_t i = 0; i < count; i++) {
        if (pages[i] == NULL || !vt_page_fits(pages[i], &lookups->at[i].link)) {
            missing->at[missing->count++] = lookups->at[i];
            continue;
        }
        vt_cache_touch(pages[i]);
        nodes[i] = pages[i]->root;
        if (is_whole && (i == 0 || pages[i] != pages[i - 1])) {
            load_lines(pages[i]);
        }
    }
    follow_all(lookups, nodes);
    lookups->count = 0;
    for (size_t i = 0; i < count; i++) {
        vt_lookups_add(lookups, nodes[i], lookups->at[i].key,
                       lookups->at[i].depth);
    }
}

void vt_lookups_prefetch(struct vt_cache *cache, struct vt_lookups *lookups,
                         int is_whole)
{
    struct vt_lookups moving = *lookups;

    lookups->count = 0;
    while (moving.count > 0) {
        (void)pthread_mutex_lock(&cache->lock);
        descend(cache, &moving, is_whole, lookups);
        (void)pthread_mutex_unlock(&cache->lock);
    }
}

/* Reads each page that the lookups wait for once, and moves them through it. */
static vt_status read_missing(struct vt_cache *cache,
                              struct vt_lookups *lookups)
{
    struct vt_page_link links[VT_READ_AHEAD_MAX] = {0};
    struct vt_page *pages[VT_READ_AHEAD_MAX];
    size_t page_of[VT_READ_AHEAD_MAX];
    const size_t count = lookups->count;
    size_t distinct = 0;
    vt_status status;

    for (size_t i = 0; i < count; i++) {
        size_t at = 0;

        links[distinct] = lookups->at[i].link;
        while (links[at].to.id != links[distinct].to.id) {
            at++;
        }
        page_of[i] = at;
        distinct += at == distinct;
    }
    status = vt_cache_load(cache, links, distinct, 0, pages);
    lookups->count = 0;
    for (size_t i = 0; i < count && status == VT_OK; i++) {
        const struct vt_lookup *from = &lookups->at[i];

        /* Damage may have given two different links one id. */
        if (vt_page_fits(pages[page_of[i]], &from->link)) {
            vt_lookups_add(lookups, pages[page_of[i]]->root, from->key,
                           from->depth);
        }
    }
    for (size_t i = 0; i < distinct; i++) {
        vt_page_unref(pages[i]);
    }
    return status;
}

vt_status vt_lookups_read(struct vt_cache *cache, struct vt_lookups *lookups)
{
    vt_status status = VT_OK;

    vt_lookups_prefetch(cache, lookups, 0);
    while (lookups->count > 0) {
        status = read_missing(cache, lookups);
        vt_lookups_prefetch(cache, lookups, 0);
    }
    return status;
}
