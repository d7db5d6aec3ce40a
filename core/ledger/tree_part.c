/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_part.c - a whole tree in parts, each of them a subtree that proves by
 * itself to be all there is at its place.
 *
 * Encoding: the path to the subtree (tree_path.h); u32 count; entries in key
 * order, each 32 bytes key, var value.
 */
#include "ledger/tree_path.h"

#include "base/alloc.h"
#include "base/bytes.h"

#include <string.h>

#define ENTRY_MIN 37u /* bytes of one in a part */

struct filling {
    struct vt_buf *out;
    size_t bytes, most;
    uint32_t count;
};

static int put_one(void *ctx, const struct vt_hash *key, struct vt_view value)
{
    struct filling *f = ctx;

    f->bytes += ENTRY_MIN + value.len;
    if (f->bytes > f->most) {
        return 1;
    }
    f->count++;
    (void)vt_buf_put(f->out, key->b, 32);
    return vt_buf_put_var(f->out, value) != VT_OK;
}

/* Returns 0 and appends nothing if the subtree has more than most_bytes. */
static int put_part(const struct vt_path *path, struct vt_tree tree,
                    size_t most_bytes, struct vt_buf *out, vt_status *status)
{
    struct filling f = {.out = out, .most = most_bytes};
    const size_t start = out->len;
    size_t count_at;

    if (tree.root != NULL && tree.root->weight > most_bytes / ENTRY_MIN) {
        return 0;
    }
    vt_path_put(path, out);
    count_at = out->len;
    (void)vt_buf_put_u32(out, 0);
    *status = vt_tree_walk(tree, &(struct vt_hash){}, put_one, &f);
    if (out->failed != VT_OK || *status != VT_OK) {
        return 1;
    }
    vt_put_u32(out->data + count_at, f.count);
    if (f.bytes > f.most) {
        out->len = start;
    }
    return f.bytes <= f.most;
}

vt_status vt_tree_part(struct vt_tree tree, const struct vt_hash *from,
                       size_t most_bytes, struct vt_buf *out)
{
    struct vt_path path = {.depth = 0};
    struct vt_place place = {tree, NULL};
    vt_status status = VT_OK;
    int is_done = 0;

    while (!is_done && vt_place_is_inner(&place, &status)) {
        is_done = put_part(&path, place.tree, most_bytes, out, &status);
        if (!is_done) {
            vt_path_step(&path, &place, from);
        }
    }
    if (!is_done && status == VT_OK) {
        (void)put_part(&path, place.tree, SIZE_MAX, out, &status);
    }
    vt_page_unref(place.page);
    return status;
}

/* ---- taking one ---------------------------------------------------------- */

static int is_below(const struct vt_hash *key, const struct vt_hash *place,
                    unsigned depth)
{
    for (unsigned i = 0; i < depth; i++) {
        if (vt_key_bit(key, i) != vt_key_bit(place, i)) {
            return 0;
        }
    }
    return 1;
}

/* In order, so that there is one encoding of a part. */
static vt_status read_entries(struct vt_rd *rd, const struct vt_hash *from,
                              unsigned depth, struct vt_state_change *entries,
                              size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct vt_view key = vt_rd_bytes(rd, 32);

        entries[i].value = vt_rd_var(rd, VT_STATE_VALUE_MAX);
        if (rd->failed || entries[i].value.len == 0) {
            return VT_E_CORRUPT;
        }
        memcpy(entries[i].key.b, key.ptr, 32);
        if (!is_below(&entries[i].key, from, depth) ||
            (i > 0 &&
             memcmp(entries[i - 1].key.b, entries[i].key.b, 32) >= 0)) {
            return VT_E_CORRUPT;
        }
    }
    return VT_OK;
}

/* What these entries make at the end of the path; one alone is lifted to where
 * it is alone, and there it is in the whole tree, too. */
static vt_status hash_entries(const struct vt_state_change *entries,
                              size_t count, const struct vt_hash *from,
                              unsigned depth, struct vt_hash *out)
{
    struct vt_path path = {.depth = 0};
    struct vt_place place = {{NULL, NULL}, NULL};
    struct vt_tree_delta delta;
    struct vt_page_link root;
    vt_status status;

    vt_tree_delta_init(&delta);
    status = vt_tree_update(place.tree, 0, entries, count, 0, &delta, &root);
    place.tree = vt_tree_of(NULL, &root);
    while (path.depth < depth && vt_place_is_inner(&place, &status)) {
        vt_path_step(&path, &place, from);
    }
    *out =
        place.tree.root == NULL ? (struct vt_hash){{0}} : place.tree.root->hash;
    vt_page_unref(place.page);
    vt_tree_delta_fini(&delta);
    return status;
}

/* The first key behind those of the path's end. Returns 0 when there is none.
 */
static int step_over(struct vt_hash *place, unsigned depth)
{
    for (unsigned i = depth; i < VT_DEPTH_MAX; i++) {
        place->b[i / 8] &= (uint8_t) ~(1u << (7 - i % 8));
    }
    for (unsigned i = depth; i-- > 0;) {
        place->b[i / 8] ^= (uint8_t)(1u << (7 - i % 8));
        if (vt_key_bit(place, i)) {
            return 1;
        }
    }
    return 0;
}

vt_status vt_tree_take(const struct vt_hash *root, struct vt_hash *from,
                       struct vt_rd *part, struct vt_state_change **entries,
                       size_t *count, int *is_last)
{
    struct vt_path path;
    struct vt_hash at;
    vt_status status = vt_path_read(part, &path);

    *entries = NULL;
    *count = vt_rd_u32(part);
    if (status != VT_OK || part->failed || *count > part->left / ENTRY_MIN) {
        return VT_E_CORRUPT;
    }
    *entries = vt_alloc_array(*count + 1, sizeof **entries);
    if (*entries == NULL) {
        return VT_E_NOMEM;
    }
    status = read_entries(part, from, path.depth, *entries, *count);
    if (status == VT_OK) {
        status = hash_entries(*entries, *count, from, path.depth, &at);
    }
    if (status == VT_OK) {
        vt_path_fold(&path, from, &at);
        status = vt_hash_eq(&at, root) ? VT_OK : VT_E_CORRUPT;
    }
    if (status != VT_OK) {
        vt_free(*entries);
        *entries = NULL;
        return status;
    }
    *is_last = !step_over(from, path.depth);
    return VT_OK;
}
