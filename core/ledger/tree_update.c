/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_update.c - update by path copying: a batch of sorted changes is split at
 * each bit, so every touched node is made and hashed once.
 *
 * The new nodes grow at the end of one buffer. A node's weight gives its level,
 * and a page ends wherever a child has a lower level than its parent. So pages
 * split and merge as in a B-tree, and stay about equally full at any size.
 */
#include "ledger/tree.h"

#include "ledger/tree_lookups.h"

#define FANOUT 16u /* from one level to the next */
/* The new pages of so many changes are hashed while the processor's cache still
 * has them. */
#define HASH_AFTER 24u
/* In a large tree each change copies more pages. At most so many changes are
 * prefetched together, and they are hashed right afterwards. */
#define GROUP_MAX 20u
_Static_assert(GROUP_MAX <= VT_READ_AHEAD_MAX, "a group fits the lookups");

struct update {
    struct vt_cache *cache;
    enum vt_ledger_kind ledger;
    struct vt_tree_delta *delta;
    struct vt_buf nodes; /* also keeps the first error */
    /* The first change whose pages are still to be prefetched; NULL: none. */
    const struct vt_state_change *cold;
};

void vt_tree_delta_init(struct vt_tree_delta *delta)
{
    delta->born_bytes[0] = delta->born_bytes[1] = 0;
    vt_list_init(&delta->born[0]);
    vt_list_init(&delta->born[1]);
    vt_buf_init(&delta->replaced, SIZE_MAX);
}

void vt_tree_delta_fini(struct vt_tree_delta *delta)
{
    vt_list_splice(&delta->born[0], &delta->born[1]);
    VT_LIST_FOR_SAFE (item, next, &delta->born[0]) {
        vt_list_remove(item);
        vt_page_unref(VT_CONTAINER(item, struct vt_page, list));
    }
    vt_buf_fini(&delta->replaced);
}

static int fail(struct update *u, vt_status status)
{
    if (u->nodes.failed == VT_OK) {
        u->nodes.failed = status;
    }
    return u->nodes.failed != VT_OK;
}

/* ---- where pages end ----------------------------------------------------- */

static unsigned level_of(uint32_t weight)
{
    unsigned level = 0;

    for (uint64_t most = VT_PAGE_LEAVES_WEIGHT; weight > most; most *= FANOUT) {
        level++;
    }
    return level;
}

/* Puts another subtree in the place of the one at this offset. */
static void splice(struct update *u, size_t at, const struct vt_node *with)
{
    const size_t old = vt_nodes_at(&u->nodes, at)->size;
    const size_t rest = u->nodes.len - at - old;

    if (with->size > old && vt_buf_grow(&u->nodes, with->size - old) == NULL) {
        return;
    }
    memmove(u->nodes.data + at + with->size, u->nodes.data + at + old, rest);
    memcpy(u->nodes.data + at, with, with->size);
    u->nodes.len = at + with->size + rest;
}

/* Moves the subtree at this offset into a new page, and leaves a link. */
static void seal(struct update *u, size_t at)
{
    const struct vt_node *node = vt_nodes_at(&u->nodes, at);
    struct vt_page_link link = {.head = *node};
    const int is_branch = vt_node_is_inner(node) && level_of(node->weight) > 0;
    const unsigned low_bits = u->ledger | (is_branch ? VT_PAGE_BRANCH : 0);
    struct vt_page *page = vt_page_new(
        u->cache == NULL ? 0 : vt_cache_new_id(u->cache, low_bits), node);

    if (page == NULL) {
        (void)fail(u, VT_E_NOMEM);
        return;
    }
    vt_list_append(&u->delta->born[page->has_links], &page->list);
    link.head.kind = VT_NODE_LINK | (node->kind & VT_NODE_LEAF);
    link.head.is_perfect = 0;
    link.head.size = sizeof link;
    if (node->is_unhashed) {
        link.head.new_root = page->root;
    }
    if (u->cache == NULL) {
        link.to.page = page;
    } else {
        link.to.id = page->id;
        u->delta->born_bytes[page->has_links] += vt_page_bytes(page);
        (void)pthread_mutex_lock(&u->cache->lock);
        vt_cache_add(u->cache, page);
        (void)pthread_mutex_unlock(&u->cache->lock);
    }
    splice(u, at, (const void *)&link);
}

/* Returns a page whose nodes the new tree takes over, or NULL. */
static struct vt_page *replace(struct update *u,
                               const struct vt_page_link *link)
{
    struct vt_page *page = NULL;

    if (!fail(u, vt_cache_open(u->cache, link, 0, &page)) && u->cache != NULL) {
        (void)fail(u,
                   vt_buf_put(&u->delta->replaced, &page->id, sizeof page->id));
    }
    return page;
}

/* The opposite of seal(). */
static void unseal(struct update *u, size_t at)
{
    struct vt_page *page = replace(u, vt_node_link(vt_nodes_at(&u->nodes, at)));

    if (page == NULL) {
        return;
    }
    splice(u, at, page->root);
    vt_page_unref(page);
}

/* Keeps the child at this offset in its parent's page, or out of it. */
static void place(struct update *u, size_t at, unsigned parent_level)
{
    const struct vt_node *child = vt_nodes_at(&u->nodes, at);
    const unsigned level =
        (child->kind & VT_NODE_LEAF) ? 0 : level_of(child->weight);

    if (level < parent_level && vt_node_link(child) == NULL) {
        seal(u, at);
    } else if (level == parent_level && vt_node_link(child) != NULL) {
        unseal(u, at);
    }
}

/* ---- changing nodes ------------------------------------------------------ */

/* Ends an inner node with one child. A subtree with one leaf is that leaf. */
static void join_one(struct update *u, size_t at, unsigned side)
{
    const size_t child = at + sizeof(struct vt_node);

    /* Only the page itself proves whether it is a leaf. */
    if (vt_node_link(vt_nodes_at(&u->nodes, child)) != NULL) {
        unseal(u, child);
    }
    if (vt_nodes_at(&u->nodes, child)->kind == VT_NODE_LEAF) {
        memmove(u->nodes.data + at, u->nodes.data + child,
                u->nodes.len - child);
        u->nodes.len -= sizeof(struct vt_node);
    } else {
        vt_nodes_finish_inner(&u->nodes, at, side);
    }
}

/* Ends the inner node at `at`, whose right child would begin at `right`. */
static void join(struct update *u, size_t at, size_t right)
{
    const size_t left = at + sizeof(struct vt_node);
    unsigned level;

    if (u->nodes.len == left) {
        u->nodes.len = at;
        return;
    }
    if (right == left || right == u->nodes.len) {
        join_one(u, at, right == left ? VT_NODE_RIGHT : VT_NODE_LEFT);
        return;
    }
    level = level_of(vt_weight_sum(vt_nodes_at(&u->nodes, left)->weight,
                                   vt_nodes_at(&u->nodes, right)->weight));
    place(u, right, level);
    place(u, left, level);
    vt_nodes_finish_inner(&u->nodes, at, VT_NODE_LEFT | VT_NODE_RIGHT);
}

/* First change whose key has bit `depth` set. */
static size_t split_at(const struct vt_state_change *changes, size_t count,
                       unsigned depth)
{
    size_t lo = 0;
    size_t hi = count;

    while (lo < hi) {
        size_t mid = lo + (hi - lo) / 2;

        if (vt_key_bit(&changes[mid].key, depth)) {
            hi = mid;
        } else {
            lo = mid + 1;
        }
    }
    return lo;
}

static void update(struct update *u, const struct vt_node *node,
                   const struct vt_state_change *changes, size_t count,
                   unsigned depth);

/* A leaf that is not among the changes is pushed down until it is alone. */
static void update_children(struct update *u, const struct vt_node *node,
                            const struct vt_state_change *changes, size_t count,
                            unsigned depth)
{
    const size_t split = split_at(changes, count, depth);
    const size_t at = u->nodes.len;
    const struct vt_node *child[2] = {NULL, NULL};
    size_t right;

    if (node != NULL && vt_node_is_inner(node)) {
        child[0] = vt_node_child(node, 0);
        child[1] = vt_node_child(node, 1);
    } else if (node != NULL) {
        child[vt_key_bit(vt_node_key(node), depth)] = node;
    }
    vt_nodes_begin_inner(&u->nodes);
    update(u, child[0], changes, split, depth + 1);
    right = u->nodes.len;
    update(u, child[1], changes + split, count - split, depth + 1);
    if (u->nodes.failed == VT_OK) {
        join(u, at, right);
    }
    if (count >= HASH_AFTER) {
        vt_nodes_hash(&u->nodes, at);
    }
}

/* Not inlined, or each level of the recursion would have room for the lookups.
 */
__attribute__((noinline)) static void prefetch(
    struct update *u, const struct vt_node *node,
    const struct vt_state_change *changes, size_t count, unsigned depth)
{
    struct vt_lookups lookups = {.count = 0};

    for (size_t i = 0; i < count; i++) {
        vt_lookups_add(&lookups, node, &changes[i].key, depth);
    }
    vt_lookups_prefetch(u->cache, &lookups, 1);
    u->cold = changes + count;
}

/* Appends the changed subtree, which is nothing if it is empty. */
static void update(struct update *u, const struct vt_node *node,
                   const struct vt_state_change *changes, size_t count,
                   unsigned depth)
{
    const size_t at = u->nodes.len;

    if (u->nodes.failed != VT_OK || (count == 0 && node == NULL)) {
        return;
    }
    if (count > 1 && count <= GROUP_MAX && u->cold != NULL &&
        changes >= u->cold) {
        prefetch(u, node, changes, count, depth);
        update(u, node, changes, count, depth);
        vt_nodes_hash(&u->nodes, at);
    } else if (count == 0) {
        (void)vt_buf_put(&u->nodes, node, node->size);
    } else if (vt_node_link(node) != NULL) {
        struct vt_page *page = replace(u, vt_node_link(node));

        if (page != NULL) {
            update(u, page->root, changes, count, depth);
            vt_page_unref(page);
        }
    } else if (count == 1 && (node == NULL ||
                              (node->kind == VT_NODE_LEAF &&
                               vt_hash_eq(vt_node_key(node), &changes->key)))) {
        if (changes->value.len > 0) {
            vt_nodes_put_leaf(&u->nodes, &changes->key, changes->value);
        }
    } else if (depth < VT_DEPTH_MAX) {
        update_children(u, node, changes, count, depth);
    } else {
        (void)fail(u, VT_E_INVALID); /* two changes of one key */
    }
}

vt_status vt_tree_update(struct vt_tree tree, enum vt_ledger_kind ledger,
                         const struct vt_state_change *changes, size_t count,
                         int is_large, struct vt_tree_delta *delta,
                         struct vt_page_link *out)
{
    struct update u = {tree.cache, ledger, delta, VT_BUF_INIT(VT_NODES_MAX),
                       is_large ? changes : NULL};
    vt_status status;

    memset(out, 0, sizeof *out);
    update(&u, tree.root, changes, changes == NULL ? 0 : count, 0);
    vt_nodes_hash(&u.nodes, 0);
    if (u.nodes.failed == VT_OK && u.nodes.len > 0 &&
        vt_node_link(vt_nodes_at(&u.nodes, 0)) == NULL) {
        seal(&u, 0);
    }
    status = u.nodes.failed;
    if (status == VT_OK && u.nodes.len > 0) {
        memcpy(out, u.nodes.data, sizeof *out);
    }
    vt_buf_fini(&u.nodes);
    return status;
}
