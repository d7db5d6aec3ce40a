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

void vt_leaf_hash(const struct vt_hash *key, struct vt_view value,
                  struct vt_hash *out)
{
    struct vt_hash both[2] = {*key};

    vt_hash_bytes("VTC/value/1", value.ptr, value.len, &both[1]);
    vt_hash_bytes("VTC/leaf/1", both, sizeof both, out);
}

void vt_inner_hash(const struct vt_hash *left, const struct vt_hash *right,
                   struct vt_hash *out)
{
    vt_hash_pair("VTC/node/1", left, right, out);
}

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
            .size = size & VT_NODES_MAX};
        leaf->key = *key;
        leaf->len = (uint32_t)value.len;
        memcpy(leaf->value, value.ptr, value.len);
        vt_leaf_hash(key, value, &leaf->head.hash);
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
                             .size = (nodes->len - at) & VT_NODES_MAX};
    for (int i = 0; i < 2; i++) {
        child[i] = vt_node_child(node, i);
        child[i] = child[i] == NULL ? &empty : child[i];
    }
    node->weight = vt_weight_sum(child[0]->weight, child[1]->weight);
    vt_inner_hash(&child[0]->hash, &child[1]->hash, &node->hash);
}

/* ---- pages --------------------------------------------------------------- */

struct vt_page *vt_page_new(uint64_t id, const struct vt_node *root)
{
    struct vt_page *page = vt_page_memory_take(sizeof *page + root->size);
    const struct vt_node *end = vt_node_after(root);

    if (page == NULL) {
        return NULL;
    }
    memset(page, 0, sizeof *page);
    atomic_init(&page->refs, 1);
    page->id = id;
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

void vt_page_link_put(const struct vt_page_link *link, struct vt_buf *out)
{
    uint8_t *bytes = vt_buf_grow(out, 45);

    if (bytes != NULL) {
        bytes[0] = link->head.kind;
        memcpy(bytes + 1, link->head.hash.b, 32);
        vt_put_u32(bytes + 33, link->head.weight);
        vt_put_u64(bytes + 37, link->to.id);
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

void vt_page_encode(const struct vt_page *page, struct vt_buf *out)
{
    for (const struct vt_node *n = page->root; n < vt_node_after(page->root);
         n = vt_node_next(n)) {
        if (vt_node_link(n) != NULL) {
            vt_page_link_put(vt_node_link(n), out);
            continue;
        }
        (void)vt_buf_put_u8(out, n->kind);
        if (n->kind == VT_NODE_LEAF) {
            (void)vt_buf_put(out, vt_node_key(n), 32);
            (void)vt_buf_put_var(out, vt_node_value(n));
        }
    }
}

static int read_leaf(struct vt_rd *rd, struct vt_buf *nodes)
{
    struct vt_hash key;
    struct vt_view value;

    vt_rd_copy(rd, key.b, 32);
    value = vt_rd_var(rd, VT_STATE_VALUE_MAX);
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
    if (kind == VT_NODE_LEAF) {
        return read_leaf(rd, nodes);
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

vt_status vt_nodes_decode(struct vt_view bytes, struct vt_buf *nodes)
{
    struct vt_rd rd;

    /* Most pages then need only this one allocation. */
    (void)vt_buf_grow(nodes, 2 * bytes.len + 1);
    vt_buf_clear(nodes);
    vt_rd_init(&rd, bytes);
    if (!read_node(&rd, 0, nodes) || !vt_rd_end(&rd)) {
        return VT_E_CORRUPT;
    }
    return nodes->failed == VT_E_LIMIT ? VT_E_CORRUPT : nodes->failed;
}

vt_status vt_page_decode(const struct vt_page_link *link, struct vt_view bytes,
                         struct vt_page **out)
{
    struct vt_buf nodes = VT_BUF_INIT(VT_NODES_MAX);
    vt_status status = vt_nodes_decode(bytes, &nodes);

    *out = NULL;
    if (status == VT_OK) {
        *out = vt_page_new(link->to.id, vt_nodes_at(&nodes, 0));
        status = *out == NULL ? VT_E_NOMEM : VT_OK;
    }
    if (status == VT_OK && !vt_page_fits(*out, link)) {
        vt_page_unref(*out);
        *out = NULL;
        status = VT_E_CORRUPT;
    }
    vt_buf_fini(&nodes);
    return status;
}
