/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_proof.c - that a key has a value, or is absent, under a root.
 *
 * Encoding: the path to the place where the walk down ended (tree_path.h); u8
 * what stands there: 0 nothing, 1 the key itself (var value), 2 another leaf
 * (32 bytes key, 32 bytes hash of its value).
 */
#include "ledger/tree_path.h"

#include "base/bytes.h"

#include <string.h>

#define END_NOTHING 0u
#define END_KEY 1u
#define END_OTHER 2u

static void put_end(const struct vt_node *end, const struct vt_hash *key,
                    struct vt_buf *out)
{
    struct vt_hash value_hash;
    struct vt_view value;

    if (end == NULL) {
        (void)vt_buf_put_u8(out, END_NOTHING);
        return;
    }
    value = vt_node_value(end);
    if (vt_hash_eq(vt_node_key(end), key)) {
        (void)vt_buf_put_u8(out, END_KEY);
        (void)vt_buf_put_var(out, value);
        return;
    }
    vt_hash_bytes("VTC/value/1", value.ptr, value.len, &value_hash);
    (void)vt_buf_put_u8(out, END_OTHER);
    (void)vt_buf_put(out, vt_node_key(end)->b, 32);
    (void)vt_buf_put(out, value_hash.b, 32);
}

vt_status vt_tree_prove(struct vt_tree tree, const struct vt_hash *key,
                        struct vt_buf *out)
{
    struct vt_path path = {.depth = 0};
    struct vt_place place = {tree, NULL};
    vt_status status = VT_OK;

    while (vt_place_is_inner(&place, &status)) {
        vt_path_step(&path, &place, key);
    }
    if (status == VT_OK) {
        vt_path_put(&path, out);
        put_end(place.tree.root, key, out);
    }
    vt_page_unref(place.page);
    return status;
}

/* Hash of what stands at the end; 0 when the encoding is wrong. */
static int read_end(struct vt_rd *rd, const struct vt_hash *key, unsigned depth,
                    struct vt_hash *hash, int *present, struct vt_view *value)
{
    uint8_t end = vt_rd_u8(rd);
    struct vt_hash both[2];

    *present = end == END_KEY;
    memset(hash, 0, sizeof *hash);
    if (end == END_KEY) {
        *value = vt_rd_var(rd, VT_STATE_VALUE_MAX);
        if (rd->failed || value->len == 0) {
            return 0;
        }
        vt_leaf_hash(key, *value, hash);
        return 1;
    }
    if (end == END_OTHER) {
        struct vt_view bytes = vt_rd_bytes(rd, 64);

        if (bytes.len != 64) {
            return 0;
        }
        memcpy(both, bytes.ptr, 64);
        if (vt_hash_eq(&both[0], key)) {
            return 0; /* would prove presence as absence */
        }
        for (unsigned i = 0; i < depth; i++) {
            if (vt_key_bit(&both[0], i) != vt_key_bit(key, i)) {
                return 0; /* that leaf is not on this path */
            }
        }
        vt_hash_bytes("VTC/leaf/1", both, sizeof both, hash);
        return 1;
    }
    return end == END_NOTHING && !rd->failed;
}

vt_status vt_tree_check(const struct vt_hash *root, const struct vt_hash *key,
                        struct vt_rd *proof, int *present,
                        struct vt_view *value)
{
    struct vt_path path;
    struct vt_hash at;

    if (vt_path_read(proof, &path) != VT_OK ||
        !read_end(proof, key, path.depth, &at, present, value)) {
        return VT_E_CORRUPT;
    }
    vt_path_fold(&path, key, &at);
    return vt_hash_eq(&at, root) ? VT_OK : VT_E_CORRUPT;
}
