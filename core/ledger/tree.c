/* SPDX-License-Identifier: Apache-2.0
 *
 * tree.c - reading a tree: one key, or all in order.
 */
#include "ledger/tree.h"

#include "ledger/tree_lookups.h"

vt_status vt_tree_get(struct vt_tree tree, const struct vt_hash *key,
                      struct vt_view *value, struct vt_page **page)
{
    const struct vt_node *node = tree.root;
    vt_status status = VT_OK;
    unsigned depth = 0;

    *page = NULL;
    if (tree.cache != NULL) {
        node = vt_cache_follow(tree.cache, node, key, &depth, page);
    }
    while (vt_node_link(node) != NULL) {
        struct vt_page *next;

        status = vt_cache_open(tree.cache, vt_node_link(node), 0, &next);
        vt_page_unref(*page);
        *page = next;
        node = status == VT_OK ? vt_node_follow(next->root, key, &depth) : NULL;
    }
    if (node == NULL || !vt_hash_eq(vt_node_key(node), key)) {
        vt_page_unref(*page);
        *page = NULL;
        return status == VT_OK ? VT_E_NOTFOUND : status;
    }
    *value = vt_node_value(node);
    return VT_OK;
}

vt_status vt_tree_read_ahead(struct vt_tree tree, const struct vt_hash *keys,
                             size_t count)
{
    struct vt_lookups lookups = {.count = 0};

    for (size_t i = 0; i < count; i++) {
        vt_lookups_add(&lookups, tree.root, &keys[i], 0);
    }
    return vt_lookups_read(tree.cache, &lookups);
}

/* Returns VT_E_NOTFOUND, which no read does, if fn ended the walk. */
static vt_status walk(struct vt_cache *cache, const struct vt_node *root,
                      vt_state_walk_fn fn, void *ctx)
{
    vt_status status = VT_OK;

    for (const struct vt_node *n = root;
         n < vt_node_after(root) && status == VT_OK; n = vt_node_next(n)) {
        struct vt_page *page;

        if (vt_node_link(n) != NULL) {
            status = vt_cache_open(cache, vt_node_link(n), 1, &page);
            if (status == VT_OK) {
                status = walk(cache, page->root, fn, ctx);
                vt_page_unref(page);
            }
        } else if (n->kind == VT_NODE_LEAF &&
                   fn(ctx, vt_node_key(n), vt_node_value(n)) != 0) {
            status = VT_E_NOTFOUND;
        }
    }
    return status;
}

/* Descends along `from`, and walks all that lies to the right of its path. */
static vt_status walk_from(struct vt_tree tree, const struct vt_hash *from,
                           unsigned depth, vt_state_walk_fn fn, void *ctx)
{
    const struct vt_node *node = tree.root;
    const struct vt_node *right;
    struct vt_page *page;
    vt_status status;

    if (node == NULL) {
        return VT_OK;
    }
    if (vt_node_link(node) != NULL) {
        status = vt_cache_open(tree.cache, vt_node_link(node), 1, &page);
        if (status == VT_OK) {
            tree.root = page->root;
            status = walk_from(tree, from, depth, fn, ctx);
            vt_page_unref(page);
        }
        return status;
    }
    if (!vt_node_is_inner(node)) {
        return memcmp(vt_node_key(node), from, sizeof *from) < 0
                   ? VT_OK
                   : walk(tree.cache, node, fn, ctx);
    }
    if (depth == VT_DEPTH_MAX) {
        return VT_E_CORRUPT;
    }
    tree.root = vt_node_child(node, vt_key_bit(from, depth));
    right = vt_key_bit(from, depth) ? NULL : vt_node_child(node, 1);
    status = walk_from(tree, from, depth + 1, fn, ctx);
    return status == VT_OK && right != NULL ? walk(tree.cache, right, fn, ctx)
                                            : status;
}

vt_status vt_tree_walk(struct vt_tree tree, const struct vt_hash *from,
                       vt_state_walk_fn fn, void *ctx)
{
    const vt_status status = walk_from(tree, from, 0, fn, ctx);

    return status == VT_E_NOTFOUND ? VT_OK : status;
}

vt_status vt_tree_list_pages(struct vt_tree tree, struct vt_buf *ids)
{
    vt_status status = VT_OK;

    for (const struct vt_node *n = tree.root;
         n != NULL && n < vt_node_after(tree.root) && status == VT_OK;
         n = vt_node_next(n)) {
        const struct vt_page_link *link = vt_node_link(n);
        struct vt_page *page = NULL;

        if (link == NULL) {
            continue;
        }
        status = vt_buf_put(ids, &link->to.id, sizeof link->to.id);
        if (status == VT_OK && n->weight > VT_PAGE_LEAVES_WEIGHT) {
            status = vt_cache_open(tree.cache, link, 1, &page);
        }
        if (page != NULL) {
            status = vt_tree_list_pages(
                (struct vt_tree){tree.cache, page->root}, ids);
            vt_page_unref(page);
        }
    }
    return status;
}
