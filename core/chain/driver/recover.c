/* SPDX-License-Identifier: Apache-2.0
 *
 * recover.c - drafts a recovery block on the tip, and makes an installed one
 * final when the tip reaches its parent.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/driver/driver.h"
#include "chain/genesis.h"

#include <inttypes.h>

static vt_status make_block(const struct vt_chain *chain, struct vt_view spec,
                            struct vt_block **out, struct vt_err *err)
{
    const struct vt_tip *tip = &chain->ctx.tip;
    struct vt_buf handoff = VT_BUF_INIT(VT_HANDOFF_MAX);
    vt_status status = vt_handover_handoff(&chain->epochs, tip->state,
                                           tip->height + 1, &handoff);
    /* The emission of the downtime goes to the next proposer. */
    struct vt_header header = {.version = VT_HEADER_VERSION,
                               .chain_id = chain->ctx.chain_id,
                               .height = tip->height + 1,
                               .epoch = chain->epochs.current->cs.epoch,
                               .parent = tip->id,
                               .time_ms = tip->time_ms,
                               .proposer_index = VT_RECOVERY_PROPOSER,
                               .exec_height = tip->height,
                               .params = chain->epochs.current->params,
                               .payload = spec,
                               .handoff = vt_buf_view(&handoff)};

    vt_header_set_state(&header, tip->state, &tip->receipts_root);
    status = status == VT_OK
                 ? vt_block_make(&header, NULL, 0, out, err)
                 : vt_err_set(err, status, "the log cannot be read");
    vt_buf_fini(&handoff);
    return status;
}

vt_status vt_chain_draft_recovery(const struct vt_chain *chain,
                                  struct vt_tx_switch change,
                                  struct vt_block **out, struct vt_err *err)
{
    const uint64_t height = chain->ctx.tip.height;
    struct vt_buf spec = VT_BUF_INIT(VT_TX_MAX);
    struct vt_epoch *next = NULL;
    vt_status status;

    if (!vt_ctx_works(&chain->ctx) || chain->pipe.decided_height > height ||
        chain->sync.wanted > height) {
        return vt_err_set(err, VT_E_STATE,
                          "this node is halted or behind a peer; ask the "
                          "survivor with the highest final block");
    }
    change.at = height + 1;
    status = vt_tx_switch_encode(&change, &spec) == VT_OK
                 ? vt_epochs_try_next(&chain->epochs, change.at,
                                      vt_buf_view(&spec), &next, err)
                 : vt_err_set(err, VT_E_LIMIT, "the switch is too large");
    if (status == VT_OK) {
        status = make_block(chain, vt_buf_view(&spec), out, err);
    }
    vt_epoch_free(next);
    vt_buf_fini(&spec);
    return status;
}

vt_status vt_recover_check_log(const struct vt_chain *chain, struct vt_err *err)
{
    for (const struct vt_recovery *r = chain->ctx.args.recoveries; r != NULL;
         r = r->next) {
        const struct vt_header *h = &r->block->header;
        struct vt_hash id;

        if (vt_hash_eq(&h->chain_id, &chain->ctx.chain_id) &&
            vt_log_read_final(&chain->ctx.args.log, h->height, &id, NULL,
                              NULL) == VT_OK &&
            !vt_hash_eq(&id, &r->block->id)) {
            return vt_err_set(err, VT_E_INVALID,
                              "the recovery would drop this node's final "
                              "blocks %" PRIu64 " to %" PRIu64
                              "; remove its file everywhere, and draft a new "
                              "one on this node",
                              h->height, chain->ctx.tip.height);
        }
    }
    return VT_OK;
}

void vt_recover_follow(struct vt_chain *chain)
{
    struct vt_ctx *ctx = &chain->ctx;
    const struct vt_recovery *r = vt_recovery_at(
        ctx->args.recoveries, &ctx->chain_id, ctx->tip.height + 1);
    struct vt_err err = VT_ERR_INIT;

    if (r == NULL || !vt_ctx_works(ctx) ||
        chain->pipe.decided_height > ctx->tip.height) {
        return;
    }
    if (!vt_hash_eq(&r->block->header.parent, &ctx->tip.id)) {
        vt_ctx_fail(ctx, "the installed recovery continues another history "
                         "than this node's; check its file");
    } else if (vt_seal_check(&chain->epochs, 0, &r->block->header,
                             &r->block->id, vt_buf_view(&r->seal),
                             &err) != VT_OK) {
        vt_ctx_fail(ctx, "%s", err.text);
    } else if (vt_commit_synced(&chain->pipe, r->block,
                                vt_buf_view(&r->seal))) {
        VT_CTX_LOG(ctx, VT_LOG_WARN,
                   "following the governors' recovery at height %" PRIu64,
                   r->block->header.height);
    }
}
