/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_path.h - the way from a tree's root down to a place, by the hashes
 * beside it. Private to core/ledger.
 *
 * Encoding: u16 depth of the place; depth bits (in whole bytes, first bit
 * highest) saying which siblings are not empty; those siblings from the top, 32
 * bytes each.
 */
#ifndef VT_LEDGER_TREE_PATH_H
#define VT_LEDGER_TREE_PATH_H

#include "ledger/tree.h"

struct vt_path {
    unsigned depth;
    struct vt_hash sibling[VT_DEPTH_MAX]; /* zero: an empty one */
};

/* The subtree at the end of a path, with a reference to the page it is in. */
struct vt_place {
    struct vt_tree tree;
    struct vt_page *page;
};

/* Returns 1 if the place is an inner node, after reading its page if need be.
 * An error goes to *status. */
int vt_place_is_inner(struct vt_place *place, vt_status *status);
/* Moves from an inner node one further down towards key. */
void vt_path_step(struct vt_path *path, struct vt_place *place,
                  const struct vt_hash *key);
void vt_path_put(const struct vt_path *path, struct vt_buf *out);
/* Returns VT_OK, VT_E_CORRUPT. */
vt_status vt_path_read(struct vt_rd *rd, struct vt_path *out);
/* Hash of what stands at the place, on the way to key -> the root's. */
void vt_path_fold(const struct vt_path *path, const struct vt_hash *key,
                  struct vt_hash *inout);

#endif
