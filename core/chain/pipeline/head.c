/* SPDX-License-Identifier: Apache-2.0
 *
 * head.c - the tentative head of engines that announce before they decide.
 * Versions of the state are kept per block, so moving the head undoes nothing:
 * it only changes whose transactions count as placed.
 */
#include "base/log.h"
#include "chain/pipeline/pipeline.h"

#include <inttypes.h>

/* Flags the branch from c down to the tip. Returns 0 when it ends elsewhere. */
static int flag_branch(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    VT_LIST_FOR (item, &pipe->blocks.all) {
        VT_CONTAINER(item, struct vt_candidate, all)->is_on_head = 0;
    }
    while (c != NULL) {
        c->is_on_head = 1;
        if (vt_hash_eq(&c->block->header.parent, &pipe->ctx->tip.id)) {
            return 1;
        }
        c = vt_blocks_get(&pipe->blocks, &c->block->header.parent);
    }
    return 0;
}

static void mark_branch(struct vt_pipeline *pipe)
{
    VT_LIST_FOR (item, &pipe->blocks.all) {
        struct vt_candidate *c = VT_CONTAINER(item, struct vt_candidate, all);

        if (c->is_marked && !c->is_on_head) {
            vt_commit_unmark(pipe, c);
        } else if (!c->is_marked && c->is_on_head) {
            vt_commit_mark(pipe, c);
        }
    }
}

int vt_head_move(struct vt_pipeline *pipe, uint64_t height,
                 const struct vt_hash *id, uint64_t decided)
{
    struct vt_candidate *c = vt_blocks_get(&pipe->blocks, id);
    int is_tip = vt_hash_eq(id, &pipe->ctx->tip.id);

    if (!vt_head_is_used(pipe->epochs)) {
        vt_engine_blame(pipe->engine,
                        "moved a head, though it decides at once");
        return 0;
    }
    if (c == NULL && height <= pipe->ctx->tip.height && !is_tip) {
        return 0; /* what was decided meanwhile is ahead of it */
    }
    if (!is_tip && (c == NULL || c->block->header.height != height)) {
        vt_engine_blame(pipe->engine,
                        "has a head at height %" PRIu64
                        " that is a block nobody holds",
                        height);
        return 0;
    }
    if (!flag_branch(pipe, c) && !is_tip) {
        if (pipe->ctx->tip.height <= decided) {
            vt_engine_blame(pipe->engine,
                            "has a head at height %" PRIu64
                            " that does not stand on the final block %" PRIu64
                            " it decided (I11)",
                            height, pipe->ctx->tip.height);
        }
        return 0; /* the final block was learned from others meanwhile */
    }
    mark_branch(pipe);
    pipe->head_height = height;
    pipe->head_id = *id;
    return 1;
}
