/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_tree.c - see posting_tree.h.
 */
#include "ledger/posting_tree.h"

#include "base/bytes.h"
#include "base/hash_batch.h"
#include "ledger/internal.h"
#include "ledger/module.h"
#include "ledger/posting_count.h"

#define POSTING_TAG "VTC/posting/1"

static void add_leaf(struct vt_hash_batch *batch, const struct vt_hash *tx,
                     struct vt_view encoded, struct vt_hash *out)
{
    uint8_t bytes[VT_HASH_LEN + VT_POSTING_MAX];

    memcpy(bytes, tx->b, VT_HASH_LEN);
    memcpy(bytes + VT_HASH_LEN, encoded.ptr, encoded.len);
    vt_hash_batch_add(batch, bytes, VT_HASH_LEN + encoded.len, out);
}

void vt_posting_leaf(const struct vt_hash *tx, struct vt_view encoded,
                     struct vt_hash *out)
{
    const struct vt_view parts[] = {{tx->b, VT_HASH_LEN}, encoded};

    vt_hash_tagged(POSTING_TAG, parts, 2, out);
}

vt_status vt_posting_leaves(struct vt_view list, vt_tx_id_at *id_at,
                            const void *txs, struct vt_buf *out)
{
    static const struct vt_hash no_tx;
    struct vt_hash leaves[64];
    struct vt_view rest = list;
    struct vt_hash_batch batch;
    struct vt_posting posting;
    const size_t room = sizeof leaves / sizeof leaves[0];
    size_t count;

    vt_hash_batch_init(&batch, POSTING_TAG);
    do {
        for (count = 0; count < room && vt_posting_take(&rest, &posting);
             list = rest) {
            add_leaf(&batch,
                     posting.origin.kind == VT_POSTED_BY_TRANSACTION
                         ? id_at(txs, posting.origin.index)
                         : &no_tx,
                     vt_view_of(list.ptr, list.len - rest.len),
                     &leaves[count++]);
        }
        vt_hash_batch_flush(&batch);
        (void)vt_buf_put(out, leaves, count * sizeof leaves[0]);
    } while (count == room);
    return out->failed;
}

void vt_posted_block_leaf(const struct vt_posted_block *block,
                          struct vt_hash *out)
{
    uint8_t bytes[24 + VT_HASH_LEN];

    vt_put_u64(bytes, block->height);
    vt_put_u64(bytes + 8, block->time_ms);
    vt_put_u32(bytes + 16, block->tx_count);
    vt_put_u32(bytes + 20, block->posting_count);
    memcpy(bytes + 24, block->root.b, VT_HASH_LEN);
    vt_hash_bytes("VTC/postedblock/1", bytes, sizeof bytes, out);
}

uint64_t vt_posting_tree_since(const struct vt_posting_tree *tree,
                               const struct vt_rules *genesis)
{
    if (genesis->version >= VT_RULES_POSTING_TREE) {
        return 0;
    }
    return tree->blocks > 0 ? tree->since_ms : UINT64_MAX;
}

/* The root of the subtree with 2^level leaves that ends with a step's leaf. */
static struct vt_hash subtree_of(const struct vt_posting_step *step,
                                 uint32_t level)
{
    struct vt_hash node = step->leaf;

    for (uint32_t i = 1; i <= level; i++) {
        vt_merkle_node(&step->before.peaks[step->before.peak_count - i], &node,
                       &node);
    }
    return node;
}

void vt_posting_tree_grow(const struct vt_posting_step *step,
                          struct vt_posting_tree *out)
{
    const uint32_t merged = (uint32_t)__builtin_ctzll(~step->before.blocks);

    *out = step->before;
    out->blocks++;
    out->peak_count -= merged;
    out->peaks[out->peak_count++] = subtree_of(step, merged);
}

static const struct vt_hash *id_in_receipt(const void *receipts, uint32_t index)
{
    return &((const struct vt_receipt *)receipts)[index].tx;
}

int vt_posting_tree_commit(struct vt_exec *x, const struct vt_receipt *receipts,
                           uint32_t tx_count, struct vt_posting_step *out)
{
    struct vt_posted_block block = {.height = x->block.height,
                                    .time_ms = (uint64_t)x->block.time_ms,
                                    .tx_count = tx_count};
    struct vt_buf leaves = VT_BUF_INIT(SIZE_MAX);
    struct vt_posting_tree tree;

    if (x->rules->version < VT_RULES_POSTING_TREE ||
        vt_exec_postings(x).len == 0 || x->store->failed != VT_OK) {
        return 0;
    }
    vt_postings_number(x->store);
    vt_store_fail(x->store,
                  vt_posting_leaves(vt_exec_postings(x), id_in_receipt,
                                    receipts, &leaves));
    block.posting_count = (uint32_t)(leaves.len / VT_HASH_LEN);
    vt_store_fail(x->store, vt_merkle_root((const void *)leaves.data,
                                           block.posting_count, &block.root));
    vt_buf_fini(&leaves);
    vt_posted_block_leaf(&block, &out->leaf);
    vt_posting_tree_load(x->store, &out->before);
    vt_posting_tree_grow(out, &tree);
    if (tree.blocks == 1) {
        tree.first_height = block.height;
        /* The parent may have followed older rules. */
        tree.since_ms = (uint64_t)x->block.parent_time_ms + 1;
    }
    vt_posting_tree_save(x->store, &tree);
    return 1;
}

/* A leaf lies below the peak of the highest bit in which its number differs
 * from the number of leaves. */
static uint32_t peak_level(uint64_t number, uint64_t blocks)
{
    return 63u - (uint32_t)__builtin_clzll(number ^ blocks);
}

vt_status vt_posting_tree_path(const struct vt_posting_step *step,
                               uint64_t blocks, vt_find_step *find,
                               const void *context,
                               struct vt_merkle_branch *out)
{
    const uint64_t number = step->before.blocks;
    uint32_t left = step->before.peak_count;
    struct vt_posting_step later;

    if (number >= blocks) {
        return VT_E_INVALID;
    }
    out->count = peak_level(number, blocks);
    for (uint32_t level = 0; level < out->count; level++) {
        vt_status status;

        if ((number >> level) % 2 == 1) {
            out->path[level] = step->before.peaks[--left];
            continue;
        }
        status = find(context, number | ((UINT64_C(2) << level) - 1), &later);
        if (status != VT_OK) {
            return status;
        }
        out->path[level] = subtree_of(&later, level);
    }
    return VT_OK;
}

int vt_posting_tree_has(const struct vt_posting_tree *tree,
                        const struct vt_hash *leaf, uint64_t number,
                        const struct vt_hash *path, size_t path_count)
{
    uint32_t level;
    uint64_t width;

    if (number >= tree->blocks) {
        return 0;
    }
    level = peak_level(number, tree->blocks);
    width = UINT64_C(1) << level;
    return vt_merkle_check(
        leaf, number % width, width, path, path_count,
        &tree->peaks[__builtin_popcountll(tree->blocks >> level) - 1]);
}
