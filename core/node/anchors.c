/* SPDX-License-Identifier: Apache-2.0
 *
 * anchors.c - see anchors.h. A note that finds the other chain's inbox full is
 * lost; the next anchor, or the next start, makes up for it.
 */
#include "node/anchors.h"

#include "base/alloc.h"
#include "chain/retention.h"
#include "modules/anchors/schema.h"

#include <string.h>

#define REPLAY_MAX 10000u /* blocks of the parent read at a start */

/* What goes from one chain's thread to the other's. */
struct note {
    struct vt_chain *to;
    struct vt_tx_anchor anchor;
    struct vt_address sender;
};

/* Only a main chain counts: the parent of a parent would run before it is read.
 */
static int is_child_of(const struct vt_unit *child,
                       const struct vt_unit *parent)
{
    return vt_unit_parent(parent)[0] == '\0' &&
           strcmp(vt_unit_parent(child), vt_unit_name(parent)) == 0;
}

static void post(const struct vt_unit *unit, void (*fn)(void *arg),
                 const struct note *note)
{
    struct note *copy = vt_memdup(note, sizeof *note);

    if (copy != NULL) {
        copy->to = vt_unit_chain(unit);
        if (vt_runner_post(vt_unit_runner(unit), fn, copy) == VT_OK) {
            return;
        }
        vt_free(copy);
    }
}

/* ---- on the other chain's thread ----------------------------------------- */

static void go_up(void *arg)
{
    struct note *note = arg;

    vt_chain_post_anchor(note->to, &note->anchor);
    vt_free(note);
}

static void come_down(void *arg)
{
    struct note *note = arg;

    vt_chain_anchored(note->to, &note->sender, &note->anchor);
    vt_free(note);
}

/* ---- events -------------------------------------------------------------- */

/* What this block of the parent says of its children among `units`. Receipts
 * are not looked at: the log has none, and a start must count as a running node
 * does. */
static void tell(const struct vt_unit *parent, struct vt_unit *const *units,
                 size_t count, const struct vt_block *block)
{
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        const struct vt_tx *tx = &block->txs[i];
        struct note note = {.sender = tx->sender};

        if (tx->kind != VT_TX_ANCHOR ||
            vt_tx_anchor_decode(tx->payload, &note.anchor) != VT_OK) {
            continue;
        }
        for (size_t k = 0; k < count; k++) {
            if (vt_hash_eq(vt_chain_id(vt_unit_chain(units[k])),
                           &note.anchor.chain) &&
                is_child_of(units[k], parent)) {
                post(units[k], come_down, &note);
            }
        }
    }
}

/* A subchain that anchors reads the newest blocks of its parent at a start. */
static void hold_blocks(const struct vt_unit *parent,
                        struct vt_unit *const *units, size_t count,
                        uint64_t height)
{
    for (size_t i = 0; i < count; i++) {
        if (vt_chain_conf(vt_unit_chain(units[i]))->anchor_every > 0 &&
            is_child_of(units[i], parent)) {
            (void)vt_chain_hold(vt_unit_chain(parent), "subchains",
                                height > REPLAY_MAX ? height - REPLAY_MAX : 0);
            return;
        }
    }
}

void vt_anchors_event(struct vt_unit *const *units, size_t count,
                      const struct vt_chain_event *event)
{
    const struct note note = {.anchor = event->anchor};
    const int is_main = vt_chain_conf(event->chain)->parent[0] == '\0';
    const struct vt_unit *own = NULL;

    if (event->type != (is_main ? VT_CHAIN_FINAL : VT_CHAIN_ANCHOR)) {
        return;
    }
    for (size_t i = 0; i < count && own == NULL; i++) {
        own = vt_unit_chain(units[i]) == event->chain ? units[i] : NULL;
    }
    if (own != NULL && is_main) {
        tell(own, units, count, event->block);
        hold_blocks(own, units, count, event->block->header.height);
    }
    for (size_t i = 0; i < count && own != NULL && !is_main; i++) {
        if (is_child_of(own, units[i])) {
            post(units[i], go_up, &note);
        }
    }
}

/* ---- the start ----------------------------------------------------------- */

void vt_anchors_replay(const struct vt_unit *parent,
                       struct vt_unit *const *units, size_t count)
{
    struct vt_chain_status status;
    uint64_t from = 1;
    size_t child = 0;

    while (child < count && !is_child_of(units[child], parent)) {
        child++;
    }
    if (child == count) {
        return;
    }
    vt_chain_get_status(vt_unit_chain(parent), &status);
    hold_blocks(parent, units, count, status.final_height);
    if (status.final_height > REPLAY_MAX) {
        from = status.final_height - REPLAY_MAX;
    }
    for (uint64_t h = from; h <= status.final_height; h++) {
        struct vt_block *block;

        if (vt_chain_block(vt_unit_chain(parent), h, &block, NULL) == VT_OK) {
            tell(parent, units, count, block);
            vt_block_unref(block);
        }
    }
}
