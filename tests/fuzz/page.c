/* SPDX-License-Identifier: Apache-2.0
 *
 * page.c - fuzz target for a stored page of the state.
 */
#include "base/bytes.h"
#include "fuzz/targets.h"
#include "ledger/tree_page.h"

/* Walks the stored form beside the page that it gave. A short value may also be
 * stored plain, and is then encoded differently. Encoding a leaf or a link as a
 * page of its own gives its stored kind and size. */
static int has_plain_short_leaf(const struct vt_page *page, const uint8_t *at)
{
    struct vt_buf stored = VT_BUF_INIT(SIZE_MAX);
    int is_found = 0;

    for (const struct vt_node *n = page->root;
         n < vt_node_after(page->root) && !is_found; n = vt_node_next(n)) {
        struct vt_page *single;

        if (vt_node_is_inner(n)) {
            at++;
            continue;
        }
        single = vt_page_new(page->id, n);
        vt_buf_clear(&stored);
        vt_page_encode(single, &stored);
        vt_page_unref(single);
        is_found = *at == VT_NODE_LEAF && stored.data[0] != VT_NODE_LEAF;
        at += is_found ? 0 : stored.len;
    }
    vt_buf_fini(&stored);
    return is_found;
}

static void check_round_trip(const struct vt_page *page, struct vt_view input)
{
    struct vt_buf bytes = VT_BUF_INIT(SIZE_MAX);
    struct vt_buf nodes = VT_BUF_INIT(VT_NODES_MAX);
    struct vt_buf again = VT_BUF_INIT(SIZE_MAX);
    struct vt_page *copy;

    vt_page_encode(page, &bytes);
    vt_fuzz_must(vt_view_eq(vt_buf_view(&bytes), input) !=
                     has_plain_short_leaf(page, input.ptr),
                 "a page is encoded as it was read");
    vt_nodes_decode(&nodes, vt_buf_view(&bytes));
    vt_nodes_hash(&nodes, 0);
    vt_fuzz_must(nodes.failed == VT_OK, "an encoded page decodes");
    copy = vt_page_new(page->id, vt_nodes_at(&nodes, 0));
    vt_page_encode(copy, &again);
    vt_fuzz_must(vt_hash_eq(&copy->root->hash, &page->root->hash) &&
                     vt_view_eq(vt_buf_view(&again), vt_buf_view(&bytes)),
                 "a page keeps its hash and its links");
    vt_page_unref(copy);
    vt_buf_fini(&bytes);
    vt_buf_fini(&nodes);
    vt_buf_fini(&again);
}

/* No fuzzer guesses a hash, so the link is made to fit the bytes. */
static void check_page(const struct vt_node *root, struct vt_view input)
{
    struct vt_page_link link = {.head = *root, .to.id = 1};
    const struct vt_node *limit;
    struct vt_page *page;

    link.head.kind = VT_NODE_LINK | (root->kind & VT_NODE_LEAF);
    vt_fuzz_must(vt_page_of_link(&link, root, &page) == VT_OK,
                 "a page fits its own link");
    check_round_trip(page, input);
    limit = vt_node_after(page->root);
    for (unsigned first = 0; first < 256; first += 85) {
        const struct vt_hash key = {{(uint8_t)first}};
        unsigned depth = 0;
        const struct vt_node *end = vt_node_follow(page->root, &key, &depth);
        const struct vt_node *node = page->root;
        unsigned steps = 0;

        while (node != NULL && vt_node_is_inner(node)) {
            node = vt_node_child(node, vt_key_bit(&key, steps++));
        }
        vt_fuzz_must(node == end && steps == depth,
                     "a shortcut ends where single steps do");
        vt_fuzz_must(depth <= VT_DEPTH_MAX && (end == NULL || end < limit),
                     "the way of a key stays in the page");
    }
    vt_page_unref(page);
    link.head.hash.b[0] ^= 1;
    vt_fuzz_must(vt_page_of_link(&link, root, &page) == VT_E_CORRUPT &&
                     page == NULL,
                 "a page does not fit another hash");
}

void vt_fuzz_page(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_buf nodes = VT_BUF_INIT(VT_NODES_MAX);

    (void)self;
    vt_nodes_decode(&nodes, bytes);
    vt_nodes_hash(&nodes, 0);
    vt_fuzz_must(nodes.failed == VT_OK || nodes.failed == VT_E_CORRUPT,
                 "bad bytes are damage");
    if (nodes.failed == VT_OK) {
        check_page(vt_nodes_at(&nodes, 0), bytes);
    }
    vt_buf_fini(&nodes);
}
