/* SPDX-License-Identifier: Apache-2.0
 *
 * merkle.c - binary Merkle tree over a list. The root is bound to the number
 * of leaves by the callers (headers carry the count), an odd node is lifted.
 */
#include "base/hash.h"

#include "base/alloc.h"
#include "base/hash_batch.h"

#define NODE_TAG "VTC/merkle/1"

/* Replaces a level with the one above it. Returns that one's count. */
static size_t rise(struct vt_hash *level, size_t count)
{
    struct vt_hash_batch batch;

    vt_hash_batch_init(&batch, NODE_TAG);
    for (size_t i = 0; i + 1 < count; i += 2) {
        vt_hash_batch_add_pair(&batch, &level[i], &level[i + 1], &level[i / 2]);
    }
    vt_hash_batch_flush(&batch);
    if (count % 2 == 1) {
        level[count / 2] = level[count - 1];
    }
    return (count + 1) / 2;
}

vt_status vt_merkle_root(const struct vt_hash *leaves, size_t count,
                         struct vt_hash *out)
{
    return vt_merkle_paths(leaves, count, NULL, 0, out);
}

vt_status vt_merkle_paths(const struct vt_hash *leaves, size_t count,
                          struct vt_merkle_branch *branches,
                          size_t branch_count, struct vt_hash *root)
{
    struct vt_hash *level;

    memset(root, 0, sizeof *root);
    for (size_t i = 0; i < branch_count; i++) {
        branches[i].count = 0;
        if (branches[i].index >= count) {
            return VT_E_INVALID;
        }
    }
    if (count == 0) {
        return VT_OK;
    }
    level = vt_memdup(leaves, count * sizeof *leaves);
    if (level == NULL) {
        return VT_E_NOMEM;
    }
    for (size_t depth = 0; count > 1; depth++) {
        for (size_t i = 0; i < branch_count; i++) {
            const size_t sibling = (branches[i].index >> depth) ^ 1u;

            if (sibling < count) {
                branches[i].path[branches[i].count++] = level[sibling];
            }
        }
        count = rise(level, count);
    }
    *root = level[0];
    vt_free(level);
    return VT_OK;
}

vt_status vt_merkle_path(const struct vt_hash *leaves, size_t count,
                         size_t index, struct vt_hash *out, size_t *out_count)
{
    struct vt_merkle_branch branch = {.index = index};
    struct vt_hash root;
    const vt_status status = vt_merkle_paths(leaves, count, &branch, 1, &root);

    *out_count = branch.count;
    memcpy(out, branch.path, branch.count * sizeof *out);
    return status;
}

void vt_merkle_node(const struct vt_hash *left, const struct vt_hash *right,
                    struct vt_hash *out)
{
    vt_hash_pair(NODE_TAG, left, right, out);
}

int vt_merkle_check(const struct vt_hash *leaf, uint64_t index, uint64_t count,
                    const struct vt_hash *path, size_t path_count,
                    const struct vt_hash *root)
{
    struct vt_hash at = *leaf;
    size_t used = 0;

    if (index >= count) {
        return 0;
    }
    while (count > 1) {
        if ((index ^ 1u) < count) {
            if (used == path_count) {
                return 0;
            }
            if (index % 2 == 0) {
                vt_hash_pair(NODE_TAG, &at, &path[used], &at);
            } else {
                vt_hash_pair(NODE_TAG, &path[used], &at, &at);
            }
            used++;
        }
        count = (count + 1) / 2;
        index /= 2;
    }
    return used == path_count && vt_hash_eq(&at, root);
}
