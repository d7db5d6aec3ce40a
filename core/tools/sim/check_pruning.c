/* SPDX-License-Identifier: Apache-2.0
 *
 * check_pruning.c - I21: a node has deleted what it says it has pruned, and
 * still has the receipts of all blocks above.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/retention.h"
#include "sim/cluster.h"

#include <inttypes.h>

/* Spaces of the log and of the state store, as in core/chain/README.md. */
enum { META = 0, BODY = 1, FINAL = 2, SLOT = 3, BATCH = 6 };
enum { TX_INDEX = 5, BLOCK_INDEX = 6 };

static uint64_t in_key(struct vt_view key, struct vt_view value)
{
    (void)value;
    return vt_get_u64be(key.ptr);
}

static uint64_t in_value(struct vt_view key, struct vt_view value)
{
    (void)key;
    return vt_get_u64(value.ptr);
}

static uint64_t in_pruned(struct vt_view key, struct vt_view value)
{
    return vt_view_eq(key, vt_view_str("pruned")) ? vt_get_u64(value.ptr)
                                                  : UINT64_MAX;
}

/* The lowest number that a row of the space has; UINT64_MAX without one. */
static uint64_t lowest(struct vt_sim_disk *disk, uint32_t space,
                       uint64_t (*number)(struct vt_view, struct vt_view))
{
    const struct vt_storage *table = &vt_sim_disk_table;
    struct vt_err err = VT_ERR_INIT;
    struct vt_db_cursor *cur = NULL;
    struct vt_db_tx *tx = NULL;
    struct vt_view key = {NULL, 0};
    struct vt_view value = {NULL, 0};
    uint64_t least = UINT64_MAX;
    vt_status status = table->begin(vt_sim_disk_db(disk), VT_TX_RO, &tx, &err);

    if (status == VT_OK) {
        status = table->cursor(tx, space, &cur);
    }
    if (status == VT_OK) {
        status = table->seek(cur, vt_view_of(NULL, 0), &key, &value);
    }
    for (; status == VT_OK; status = table->step(cur, 1, &key, &value)) {
        const uint64_t found = number(key, value);

        least = found < least ? found : least;
    }
    table->cursor_close(cur);
    table->abort(tx);
    return least;
}

static const char *left_over(struct sim_node *node, uint64_t first)
{
    struct vt_epoch_info next;
    uint64_t epoch = 0;

    while (vt_chain_epoch(node->chain, epoch + 1, &next) == VT_OK &&
           next.start_height <= first) {
        epoch++;
    }
    if (lowest(node->log, BODY, in_key) < first ||
        lowest(node->log, FINAL, in_key) < first) {
        return "blocks";
    }
    if (lowest(node->log, SLOT, in_key) < epoch ||
        lowest(node->log, BATCH, in_key) < epoch) {
        return "slots or batches";
    }
    return lowest(node->state, TX_INDEX, in_value) < first ||
                   lowest(node->state, BLOCK_INDEX, in_value) < first
               ? "index rows"
               : NULL;
}

static int is_complete(struct sim_node *node, uint64_t height)
{
    struct vt_block *block = NULL;
    int is_there = vt_chain_block(node->chain, height, &block, NULL) == VT_OK;

    for (uint32_t i = 0; is_there && i < block->header.tx_count; i++) {
        struct vt_tx_status tx;

        is_there = vt_chain_tx(node->chain, &block->txs[i].id, &tx) == VT_OK &&
                   tx.where == VT_TX_FINAL && tx.height == height;
    }
    vt_block_unref(block);
    return is_there;
}

void vt_sim_note_pruning(struct sim_node *node)
{
    const uint64_t first = vt_chain_first_height(node->chain);

    if (first > node->first_height) {
        node->first_height = first;
        vt_sim_note(node, "chain pruned");
    }
}

void vt_sim_note_synced_meta(void *node, struct vt_view key,
                             struct vt_view value)
{
    if (in_pruned(key, value) != UINT64_MAX) {
        vt_sim_note(node, "chain pruning");
    }
}

void vt_sim_check_pruning(struct sim_node *node)
{
    const uint64_t first = lowest(node->log, META, in_pruned);
    const char *what = first == UINT64_MAX ? NULL : left_over(node, first);
    struct vt_retention retention;

    if (what != NULL) {
        vt_sim_violation(node->cluster,
                         "I21 pruning: %s still has %s below %" PRIu64,
                         node->name, what, first);
    }
    vt_chain_retention(node->chain, &retention);
    for (uint64_t h = retention.complete_from;
         retention.is_on && h <= node->final_height; h++) {
        if (!is_complete(node, h)) {
            vt_sim_violation(node->cluster,
                             "I21 pruning: %s lacks a part of block %" PRIu64,
                             node->name, h);
            return;
        }
    }
}
