/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_path.c - the way down to a place in a tree, as bytes and back to a root.
 */
#include "ledger/tree_path.h"

#include "base/bytes.h"

#include <string.h>

int vt_place_is_inner(struct vt_place *place, vt_status *status)
{
    const struct vt_page_link *link = vt_node_link(place->tree.root);

    if (link != NULL) {
        struct vt_page *page;

        *status = vt_cache_open(place->tree.cache, link, 0, &page);
        vt_page_unref(place->page);
        place->page = page;
        place->tree.root = page == NULL ? NULL : page->root;
    }
    return place->tree.root != NULL && vt_node_is_inner(place->tree.root);
}

void vt_path_step(struct vt_path *path, struct vt_place *place,
                  const struct vt_hash *key)
{
    const int right = vt_key_bit(key, path->depth);
    const struct vt_node *sibling = vt_node_child(place->tree.root, !right);

    path->sibling[path->depth++] =
        sibling == NULL ? (struct vt_hash){{0}} : sibling->hash;
    place->tree.root = vt_node_child(place->tree.root, right);
}

void vt_path_put(const struct vt_path *path, struct vt_buf *out)
{
    uint8_t bits[VT_DEPTH_MAX / 8] = {0};

    for (unsigned i = 0; i < path->depth; i++) {
        if (!vt_hash_is_zero(&path->sibling[i])) {
            bits[i / 8] = (uint8_t)(bits[i / 8] | 1u << (7 - i % 8));
        }
    }
    (void)vt_buf_put_u16(out, (uint16_t)path->depth);
    (void)vt_buf_put(out, bits, (path->depth + 7) / 8);
    for (unsigned i = 0; i < path->depth; i++) {
        if (!vt_hash_is_zero(&path->sibling[i])) {
            (void)vt_buf_put(out, path->sibling[i].b, 32);
        }
    }
}

vt_status vt_path_read(struct vt_rd *rd, struct vt_path *out)
{
    const unsigned depth = vt_rd_u16(rd);
    struct vt_view bits;

    memset(out, 0, sizeof *out);
    if (depth > VT_DEPTH_MAX) {
        return VT_E_CORRUPT;
    }
    bits = vt_rd_bytes(rd, (depth + 7) / 8);
    if (rd->failed ||
        (depth % 8 != 0 && (bits.ptr[depth / 8] & (0xffu >> depth % 8)) != 0)) {
        return VT_E_CORRUPT;
    }
    for (unsigned i = 0; i < depth; i++) {
        if ((bits.ptr[i / 8] >> (7 - i % 8) & 1) != 0) {
            struct vt_view bytes = vt_rd_bytes(rd, 32);

            if (bytes.len != 32) {
                return VT_E_CORRUPT;
            }
            memcpy(out->sibling[i].b, bytes.ptr, 32);
            if (vt_hash_is_zero(&out->sibling[i])) {
                return VT_E_CORRUPT; /* an empty one is said by its bit */
            }
        }
    }
    out->depth = depth;
    return VT_OK;
}

void vt_path_fold(const struct vt_path *path, const struct vt_hash *key,
                  struct vt_hash *inout)
{
    for (unsigned i = path->depth; i-- > 0;) {
        if (vt_key_bit(key, i)) {
            vt_inner_hash(&path->sibling[i], inout, inout);
        } else {
            vt_inner_hash(inout, &path->sibling[i], inout);
        }
    }
}
