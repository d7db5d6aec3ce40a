/* SPDX-License-Identifier: Apache-2.0
 *
 * tree.h - persistent sparse Merkle tree: pages never change once made and are
 * shared between versions. Private to core/ledger.
 *
 * A subtree with one key is that key's leaf, wherever it is. So the shape, and
 * the root, depend on the content alone. Any function that reads a stored tree
 * may return an error of vt_cache_open().
 */
#ifndef VT_LEDGER_TREE_H
#define VT_LEDGER_TREE_H

#include "ledger/state.h"
#include "ledger/tree_cache.h"

struct vt_tree {
    struct vt_cache *cache;     /* NULL: the tree is only in memory */
    const struct vt_node *root; /* borrowed; NULL: the tree is empty */
};

static inline struct vt_tree vt_tree_of(struct vt_cache *cache,
                                        const struct vt_page_link *root)
{
    return (struct vt_tree){cache,
                            vt_node_link(&root->head) ? &root->head : NULL};
}

/* What an update made, and what its result no longer uses. */
struct vt_tree_delta {
    /* Pages by has_links. Those of a stored tree are in its cache, and must be
     * taken off before the delta ends. Each other one has a reference here. */
    struct vt_list born[2];
    uint64_t born_bytes[2]; /* of a stored tree */
    struct vt_buf replaced; /* ids of stored pages, as uint64_t */
};
void vt_tree_delta_init(struct vt_tree_delta *delta);
void vt_tree_delta_fini(struct vt_tree_delta *delta);

/* The changes are sorted by key and distinct. The new tree's pages are added to
 * the delta, also after an error, and *out holds no reference. A large tree,
 * which must be a stored one, has its pages prefetched. */
vt_status vt_tree_update(struct vt_tree tree, enum vt_ledger_kind ledger,
                         const struct vt_state_change *changes, size_t count,
                         int is_large, struct vt_tree_delta *delta,
                         struct vt_page_link *out);
/* Appends the ids of all pages of a stored tree, as uint64_t. */
vt_status vt_tree_list_pages(struct vt_tree tree, struct vt_buf *ids);

/* With VT_OK the value lies in *page, which the caller unrefs. Returns
 * VT_E_NOTFOUND if the key is absent. */
vt_status vt_tree_get(struct vt_tree tree, const struct vt_hash *key,
                      struct vt_view *value, struct vt_page **page);
/* See vt_state_read_ahead(). The tree is a stored one. */
vt_status vt_tree_read_ahead(struct vt_tree tree, const struct vt_hash *keys,
                             size_t count);
/* Visits the stored values from a key on. Only zeros make sense for a subtree.
 * Returns VT_OK also if fn ended the walk. */
vt_status vt_tree_walk(struct vt_tree tree, const struct vt_hash *from,
                       vt_state_walk_fn fn, void *ctx);

/* Proof of one tree; encoding in README.md. An error of `out` stays there, here
 * and in vt_tree_part(). */
vt_status vt_tree_prove(struct vt_tree tree, const struct vt_hash *key,
                        struct vt_buf *out);
vt_status vt_tree_check(const struct vt_hash *root, const struct vt_hash *key,
                        struct vt_rd *proof, int *present,
                        struct vt_view *value);

/* A whole tree in parts; see vt_state_part() and vt_state_take(). entries are
 * sorted, borrow from part and are freed by the caller; from moves on to the
 * next part. */
vt_status vt_tree_part(struct vt_tree tree, const struct vt_hash *from,
                       size_t most_bytes, struct vt_buf *out);
vt_status vt_tree_take(const struct vt_hash *root, struct vt_hash *from,
                       struct vt_rd *part, struct vt_state_change **entries,
                       size_t *count, int *is_last);

/* A subtree of at most this weight is one page, without links. */
#define VT_PAGE_LEAVES_WEIGHT 8u

#endif
