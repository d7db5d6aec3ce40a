/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_page.h - a page is several levels of a tree in one immutable block of
 * memory. Its nodes lie in preorder without pointers, so a subtree is a range
 * of bytes that can be copied. Where a page ends, a link names the next one.
 * Private to core/ledger.
 */
#ifndef VT_LEDGER_TREE_PAGE_H
#define VT_LEDGER_TREE_PAGE_H

#include "base/buf.h"
#include "base/hash.h"
#include "base/list.h"
#include "ledger/tree_memory.h"

#define VT_DEPTH_MAX 256u
#define VT_PAGE_USUAL_BYTES 1408u

/* An inner node has LEFT, RIGHT or both. A link to a leaf has LEAF, too. */
#define VT_NODE_LEFT 1u
#define VT_NODE_RIGHT 2u
#define VT_NODE_LEAF 4u
#define VT_NODE_LINK 8u

struct vt_node {
    union {
        struct vt_hash hash;
        struct vt_node *new_root; /* in the page of an unhashed link */
    };
    /* One for each entry below and for each 256 bytes of its value. It stops at
     * UINT32_MAX. */
    uint32_t weight;
    uint32_t kind : 4;
    uint32_t is_unhashed : 1; /* only until vt_nodes_hash() */
    /* An inner node whose subtree is a perfect binary tree of links. */
    uint32_t is_perfect : 1;
    uint32_t size : 26; /* bytes, with the nodes below it in this page */
};

struct vt_leaf {
    struct vt_node head;
    struct vt_hash key;
    uint32_t len;
    uint8_t value[];
};

/* The link to an empty tree is all zeros. */
struct vt_page_link {
    struct vt_node head;
    union {
        uint64_t id;          /* in a stored tree */
        struct vt_page *page; /* in a tree that is only in memory */
    } to;
};

enum vt_page_stage { VT_PAGE_UNWRITTEN, VT_PAGE_WRITING, VT_PAGE_WRITTEN };

struct vt_page {
    _Atomic uint32_t refs;
    uint8_t has_links;
    uint8_t grains;         /* of its memory, or 0 if they are more than 255 */
    uint8_t stage, is_used; /* these, `next` and `list` are the cache's */
    uint64_t id; /* 0: only in memory, with a reference to each linked page */
    struct vt_page *next;
    struct vt_list list;
#if UINTPTR_MAX == UINT32_MAX
    uint32_t padding[3];
#endif
    struct vt_node root[];
};
/* A cache then evicts the same pages on every processor, so that a seed of the
 * simulator gives the same run. */
_Static_assert(sizeof(struct vt_page) == 40, "one size for all word sizes");

/* Copies a subtree into a new page. Returns one reference, or NULL. */
struct vt_page *vt_page_new(uint64_t id, const struct vt_node *root);
struct vt_page *vt_page_ref(struct vt_page *page);
void vt_page_unref(struct vt_page *page); /* NULL is fine; thread: any */

/* The stored form is described in README.md. Errors stay in the buffer. */
void vt_page_encode(const struct vt_page *page, struct vt_buf *out);
/* Copies a hashed subtree into the link's page. Returns VT_OK and a reference;
 * VT_E_CORRUPT unless the link stands for that subtree; VT_E_NOMEM. */
vt_status vt_page_of_link(const struct vt_page_link *link,
                          const struct vt_node *root, struct vt_page **out);

/* Nodes are built at the end of a buffer, which keeps the errors. An inner node
 * is begun, its children are appended, and then it is finished. */
#define VT_NODES_MAX (((size_t)1 << 26) - 1)
void vt_nodes_put_leaf(struct vt_buf *nodes, const struct vt_hash *key,
                       struct vt_view value);
void vt_nodes_begin_inner(struct vt_buf *nodes);
void vt_nodes_finish_inner(struct vt_buf *nodes, size_t at, unsigned kind);
/* Appends the nodes of a stored page. Bad bytes are VT_E_CORRUPT. */
void vt_nodes_decode(struct vt_buf *nodes, struct vt_view bytes);
/* Gives the new nodes their hashes: those of the finished subtrees from this
 * offset to the end, and those in the pages of their unhashed links. */
void vt_nodes_hash(struct vt_buf *nodes, size_t at);

void vt_leaf_hash(const struct vt_hash *key, struct vt_view value,
                  struct vt_hash *out);
void vt_inner_hash(const struct vt_hash *left, const struct vt_hash *right,
                   struct vt_hash *out);

static inline struct vt_node *vt_nodes_at(const struct vt_buf *nodes, size_t at)
{
    return (struct vt_node *)(void *)(nodes->data + at);
}

static inline const struct vt_node *vt_node_after(const struct vt_node *node)
{
    return (const void *)((const uint8_t *)node + node->size);
}

static inline int vt_node_is_inner(const struct vt_node *node)
{
    return node->kind < VT_NODE_LEAF;
}

/* Visits a page's nodes in order, up to vt_node_after() of its root. */
static inline const struct vt_node *vt_node_next(const struct vt_node *node)
{
    return vt_node_is_inner(node) ? node + 1 : vt_node_after(node);
}

/* Returns NULL if that side of the inner node is empty. */
static inline const struct vt_node *vt_node_child(const struct vt_node *node,
                                                  int right)
{
    if ((node->kind & (right ? VT_NODE_RIGHT : VT_NODE_LEFT)) == 0) {
        return NULL;
    }
    return right && (node->kind & VT_NODE_LEFT) ? vt_node_after(node + 1)
                                                : node + 1;
}

/* Returns NULL if the node is NULL or no link. */
static inline const struct vt_page_link *vt_node_link(
    const struct vt_node *node)
{
    return node != NULL && (node->kind & VT_NODE_LINK) ? (const void *)node
                                                       : NULL;
}

static inline const struct vt_hash *vt_node_key(const struct vt_node *leaf)
{
    return &((const struct vt_leaf *)(const void *)leaf)->key;
}

static inline struct vt_view vt_node_value(const struct vt_node *node)
{
    const struct vt_leaf *leaf = (const void *)node;

    return (struct vt_view){leaf->value, leaf->len};
}

static inline uint32_t vt_weight_sum(uint32_t a, uint32_t b)
{
    return a > UINT32_MAX - b ? UINT32_MAX : a + b;
}

static inline int vt_key_bit(const struct vt_hash *key, unsigned depth)
{
    return key->b[depth / 8] >> (7 - depth % 8) & 1;
}

/* Follows the key from an inner node to its child, or through a perfect
 * subtree, whose size gives the place of each link. */
static inline const struct vt_node *vt_node_step(const struct vt_node *node,
                                                 const struct vt_hash *key,
                                                 unsigned *depth)
{
    const uint8_t *at = (const uint8_t *)node;

    if (!node->is_perfect) {
        return vt_node_child(node, vt_key_bit(key, (*depth)++));
    }
    for (size_t size = node->size; size > sizeof(struct vt_page_link);) {
        size = (size - sizeof *node) / 2;
        at += sizeof *node + size * (size_t)vt_key_bit(key, (*depth)++);
    }
    return (const void *)at;
}

/* Follows the key within one page. Returns a leaf, a link or NULL. */
static inline const struct vt_node *vt_node_follow(const struct vt_node *node,
                                                   const struct vt_hash *key,
                                                   unsigned *depth)
{
    while (node != NULL && vt_node_is_inner(node)) {
        node = vt_node_step(node, key, depth);
    }
    return node;
}

static inline int vt_page_fits(const struct vt_page *page,
                               const struct vt_page_link *link)
{
    return vt_hash_eq(&page->root->hash, &link->head.hash) &&
           page->root->weight == link->head.weight &&
           ((page->root->kind ^ link->head.kind) & VT_NODE_LEAF) == 0;
}

/* GCC drops the call of a function that only prefetches, unless it is inlined.
 */
#define VT_PREFETCHER static inline __attribute__((always_inline))

/* Asks for the page's header and its root. NULL is fine. */
VT_PREFETCHER void vt_page_prefetch_head(const struct vt_page *page)
{
    if (page != NULL) {
        __builtin_prefetch(page);
        __builtin_prefetch(&page->root->weight);
    }
}

/* A walk down a page that is not in the processor's cache would wait for one
 * line after the other. This asks for those of a usual page at once. */
VT_PREFETCHER void vt_page_prefetch(const struct vt_page *page)
{
    for (size_t at = 0; at < VT_PAGE_USUAL_BYTES; at += 64) {
        __builtin_prefetch((const uint8_t *)page + at);
    }
}

/* The root's size lies in another line of the processor's cache. */
static inline size_t vt_page_bytes(const struct vt_page *page)
{
    return page->grains > 0
               ? (size_t)page->grains * VT_PAGE_GRAIN
               : vt_page_memory_size(sizeof *page + page->root->size);
}

/* A link in its stored form. */
void vt_page_link_put(const struct vt_page_link *link, struct vt_buf *out);
/* Returns 1 if the bytes can be a link, or that of an empty tree. */
int vt_page_link_read(struct vt_rd *rd, struct vt_page_link *out);

#endif
