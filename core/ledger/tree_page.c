/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_page.c - see tree_page.h. A stored page has no hashes but those of its
 * links. Reading it computes the others, which is also its check.
 */
#include "ledger/tree_page.h"

#include "base/bytes.h"
#include "ledger/state.h"

#include <stdatomic.h>

#define BYTES_PER_WEIGHT 256u

/* ---- building nodes ------------------------------------------------------ */

void vt_nodes_put_leaf(struct vt_buf *nodes, const struct vt_hash *key,
                       struct vt_view value)
{
    /* The padding keeps the next node aligned. */
    const size_t size = (sizeof(struct vt_leaf) + value.len + 7) & ~(size_t)7;
    struct vt_leaf *leaf = (void *)vt_buf_grow(nodes, size);

    if (leaf != NULL) {
        leaf->head = (struct vt_node){
            .weight = 1 + (uint32_t)(value.len / BYTES_PER_WEIGHT),
            .kind = VT_NODE_LEAF,
            .is_unhashed = 1,
            .size = size & VT_NODES_MAX};
        leaf->key = *key;
        leaf->len = (uint32_t)value.len;
        memcpy(leaf->value, value.ptr, value.len);
    }
}

void vt_nodes_begin_inner(struct vt_buf *nodes)
{
    (void)vt_buf_grow(nodes, sizeof(struct vt_node));
}

void vt_nodes_finish_inner(struct vt_buf *nodes, size_t at, unsigned kind)
{
    static const struct vt_node empty;
    const struct vt_node *child[2];
    struct vt_node *node;

    if (nodes->failed != VT_OK) {
        return;
    }
    node = vt_nodes_at(nodes, at);
    *node = (struct vt_node){.kind = kind & (VT_NODE_LEFT | VT_NODE_RIGHT),
                             .is_unhashed = 1,
                             .size = (nodes->len - at) & VT_NODES_MAX};
    for (int i = 0; i < 2; i++) {
        child[i] = vt_node_child(node, i);
        child[i] = child[i] == NULL ? &empty : child[i];
    }
    node->weight = vt_weight_sum(child[0]->weight, child[1]->weight);
    node->is_perfect =
        (child[0]->size == child[1]->size) &
        ((child[0]->is_perfect & child[1]->is_perfect) |
         ((child[0]->kind & child[1]->kind & VT_NODE_LINK) != 0));
}

/* ---- pages --------------------------------------------------------------- */

struct vt_page *vt_page_new(uint64_t id, const struct vt_node *root)
{
    const size_t bytes =
        vt_page_memory_size(sizeof(struct vt_page) + root->size);
    struct vt_page *page = vt_page_memory_take(bytes);
    const struct vt_node *end = vt_node_after(root);

    if (page == NULL) {
        return NULL;
    }
    memset(page, 0, sizeof *page);
    atomic_init(&page->refs, 1);
    page->id = id;
    if (bytes / VT_PAGE_GRAIN <= UINT8_MAX) {
        page->grains = (uint8_t)(bytes / VT_PAGE_GRAIN);
    }
    vt_list_init(&page->list);
    memcpy(page->root, root, root->size);
    for (const struct vt_node *n = root; n < end; n = vt_node_next(n)) {
        if (vt_node_link(n) != NULL) {
            page->has_links = 1;
            if (id != 0) {
                break;
            }
            (void)vt_page_ref(vt_node_link(n)->to.page);
        }
    }
    return page;
}

struct vt_page *vt_page_ref(struct vt_page *page)
{
    atomic_fetch_add_explicit(&page->refs, 1, memory_order_relaxed);
    return page;
}

void vt_page_unref(struct vt_page *page)
{
    if (page == NULL ||
        atomic_fetch_sub_explicit(&page->refs, 1, memory_order_acq_rel) != 1) {
        return;
    }
    if (page->id == 0 && page->has_links) {
        for (const struct vt_node *n = page->root;
             n < vt_node_after(page->root); n = vt_node_next(n)) {
            if (vt_node_link(n) != NULL) {
                vt_page_unref(vt_node_link(n)->to.page);
            }
        }
    }
    vt_page_memory_give_back(page, vt_page_bytes(page));
}

/* ---- the stored form ----------------------------------------------------- */

#define LINK_LEN 45u
/* Short values, such as accounts, are mostly the zero bytes of wide numbers. A
 * packed leaf has a bitmap and only the other bytes. */
#define PACKED_LEAF 5u
#define PACKED_MAX 64u

/* These three return the end of what they wrote. */
static uint8_t *write_link(const struct vt_page_link *link, uint8_t *out)
{
    out[0] = link->head.kind;
    memcpy(out + 1, link->head.hash.b, 32);
    vt_put_u32(out + 33, link->head.weight);
    vt_put_u64(out + 37, link->to.id);
    return out + LINK_LEN;
}

/* The last word may reach into the leaf's padding. */
static uint8_t *write_packed(struct vt_view value, uint8_t *out)
{
    const size_t bitmap_len = (value.len + 7) / 8;
    uint8_t *end = out + 1 + bitmap_len;

    out[0] = (uint8_t)value.len;
    for (size_t i = 0; i < bitmap_len; i++) {
        const size_t left = value.len - 8 * i;
        uint64_t word = vt_get_u64(value.ptr + 8 * i);
        unsigned bits = 0;

        word &= left < 8 ? (UINT64_C(1) << 8 * left) - 1 : UINT64_MAX;
        for (unsigned bit = 1; word != 0; bit *= 2, word >>= 8) {
            *end = (uint8_t)word;
            bits |= *end != 0 ? bit : 0;
            end += *end != 0;
        }
        out[1 + i] = (uint8_t)bits;
    }
    return end;
}

static uint8_t *write_leaf(const struct vt_node *leaf, uint8_t *out)
{
    const struct vt_view value = vt_node_value(leaf);

    out[0] = value.len <= PACKED_MAX ? PACKED_LEAF : VT_NODE_LEAF;
    memcpy(out + 1, vt_node_key(leaf), 32);
    if (out[0] == PACKED_LEAF) {
        return write_packed(value, out + 33);
    }
    vt_put_u32(out + 33, (uint32_t)value.len);
    memcpy(out + 37, value.ptr, value.len);
    return out + 37 + value.len;
}

void vt_page_link_put(const struct vt_page_link *link, struct vt_buf *out)
{
    uint8_t *bytes = vt_buf_grow(out, LINK_LEN);

    if (bytes != NULL) {
        (void)write_link(link, bytes);
    }
}

int vt_page_link_read(struct vt_rd *rd, struct vt_page_link *out)
{
    const uint8_t kind = vt_rd_u8(rd);

    memset(out, 0, sizeof *out);
    vt_rd_copy(rd, out->head.hash.b, 32);
    out->head.weight = vt_rd_u32(rd);
    out->to.id = vt_rd_u64(rd);
    if (kind == 0) {
        return !rd->failed && vt_hash_is_zero(&out->head.hash) &&
               out->head.weight == 0 && out->to.id == 0;
    }
    out->head.kind = kind & (VT_NODE_LINK | VT_NODE_LEAF);
    out->head.size = sizeof *out;
    return !rd->failed && (kind & ~VT_NODE_LEAF) == VT_NODE_LINK &&
           out->head.weight > 0 && out->to.id > 0;
}

/* No node is longer in the store than in memory. */
void vt_page_encode(const struct vt_page *page, struct vt_buf *out)
{
    const struct vt_node *end = vt_node_after(page->root);
    uint8_t *at = vt_buf_grow(out, page->root->size);

    if (at == NULL) {
        return;
    }
    for (const struct vt_node *n = page->root; n < end; n = vt_node_next(n)) {
        if (vt_node_link(n) != NULL) {
            at = write_link(vt_node_link(n), at);
        } else if (n->kind == VT_NODE_LEAF) {
            at = write_leaf(n, at);
        } else {
            *at++ = n->kind;
        }
    }
    out->len = (size_t)(at - out->data);
}

/* Returns the value in `out`, which has zeros, or an empty one for bad bytes.
 */
static struct vt_view read_packed(struct vt_rd *rd, uint8_t out[PACKED_MAX])
{
    const size_t len = vt_rd_u8(rd);
    const struct vt_view bits = vt_rd_bytes(rd, (len + 7) / 8);
    uint64_t bitmap = 0;
    struct vt_view bytes;

    if (len > PACKED_MAX) {
        return vt_view_of(NULL, 0);
    }
    for (size_t i = 0; i < bits.len; i++) {
        bitmap |= (uint64_t)bits.ptr[i] << 8 * i;
    }
    bytes = vt_rd_bytes(rd, (size_t)__builtin_popcountll(bitmap));
    for (size_t i = 0; i < bytes.len; i++, bitmap &= bitmap - 1) {
        const size_t at = (size_t)__builtin_ctzll(bitmap);

        if (at >= len || bytes.ptr[i] == 0) {
            return vt_view_of(NULL, 0);
        }
        out[at] = bytes.ptr[i];
    }
    return vt_view_of(out, len);
}

static int read_leaf(struct vt_rd *rd, uint8_t kind, struct vt_buf *nodes)
{
    uint8_t unpacked[PACKED_MAX] = {0};
    struct vt_hash key;
    struct vt_view value;

    vt_rd_copy(rd, key.b, 32);
    value = kind == PACKED_LEAF ? read_packed(rd, unpacked)
                                : vt_rd_var(rd, VT_STATE_VALUE_MAX);
    if (rd->failed || value.len == 0) {
        return 0;
    }
    vt_nodes_put_leaf(nodes, &key, value);
    return 1;
}

/* Returns 1 if the bytes are a subtree. */
static int read_node(struct vt_rd *rd, unsigned depth, struct vt_buf *nodes)
{
    const size_t at = nodes->len;
    struct vt_page_link link;
    uint8_t kind;

    if (rd->left > 0 && (rd->ptr[0] & VT_NODE_LINK) != 0) {
        const int is_link = vt_page_link_read(rd, &link);

        (void)vt_buf_put(nodes, &link, sizeof link);
        return is_link && depth > 0;
    }
    kind = vt_rd_u8(rd);
    if (kind == VT_NODE_LEAF || kind == PACKED_LEAF) {
        return read_leaf(rd, kind, nodes);
    }
    if (kind == 0 || kind > VT_NODE_LEAF || depth == VT_DEPTH_MAX) {
        return 0;
    }
    vt_nodes_begin_inner(nodes);
    if (((kind & VT_NODE_LEFT) && !read_node(rd, depth + 1, nodes)) ||
        ((kind & VT_NODE_RIGHT) && !read_node(rd, depth + 1, nodes))) {
        return 0;
    }
    vt_nodes_finish_inner(nodes, at, kind);
    return 1;
}

void vt_nodes_decode(struct vt_buf *nodes, struct vt_view bytes)
{
    struct vt_rd rd;

    vt_rd_init(&rd, bytes);
    if (!read_node(&rd, 0, nodes) || !vt_rd_end(&rd) ||
        nodes->failed == VT_E_LIMIT) {
        nodes->failed = VT_E_CORRUPT;
    }
}

vt_status vt_page_of_link(const struct vt_page_link *link,
                          const struct vt_node *root, struct vt_page **out)
{
    *out = vt_page_new(link->to.id, root);
    if (*out != NULL && !vt_page_fits(*out, link)) {
        vt_page_unref(*out);
        *out = NULL;
        return VT_E_CORRUPT;
    }
    return *out == NULL ? VT_E_NOMEM : VT_OK;
}
