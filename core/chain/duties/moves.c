/* SPDX-License-Identifier: Apache-2.0
 *
 * moves.c - assets between this chain and others (ledger/move.h): states of
 * this one that members vouch for over there, kept for proofs, and this node's
 * own word here about others. The node carries it between the chains
 * (node/moves.c).
 */
#include "chain/duties/duties.h"

#include "base/bytes.h"

#include <string.h>

/* ---- states that are shown ----------------------------------------------- */

void vt_moves_note(struct vt_duties *duties, const struct vt_block *block)
{
    struct vt_shown *at =
        &duties->moves.shown[block->header.height % VT_VOUCHED_MAX];

    if (vt_block_asks_vouch(block, NULL)) {
        vt_state_unref(at->state);
        at->state = vt_state_ref(duties->ctx->tip.state);
        at->height = block->header.height;
    }
}

void vt_moves_fini(struct vt_duties *duties)
{
    for (uint32_t i = 0; i < VT_VOUCHED_MAX; i++) {
        vt_state_unref(duties->moves.shown[i].state);
        vt_buf_fini(&duties->moves.words[i].payload);
    }
}

/* ---- this node's word about other chains --------------------------------- */

/* A transaction that waits for long was lost. */
#define GOOD_FOR 64u

/* 1 when the ledger needs it no more, or never did. */
static int is_over(const struct vt_duties *duties, const struct vt_word *word)
{
    const struct vt_signer *signer = duties->ctx->args.signer;
    struct vt_tx tx = {.chain_id = duties->ctx->chain_id,
                       .kind = VT_TX_MOVE,
                       .payload = vt_buf_view(&word->payload)};

    vt_address_from_key((uint8_t)signer->scheme->code, signer->pk, &tx.sender);
    return vt_ledger_waives_fee(vt_epochs_rules(duties->epochs),
                                &duties->epochs->current->electorate,
                                duties->ctx->tip.state, &tx) != VT_TX_DONE;
}

/* One at a time, the oldest first. */
void vt_moves_follow(struct vt_duties *duties)
{
    struct vt_word *next = NULL;

    if (!vt_ctx_works(duties->ctx) || duties->ctx->args.signer == NULL) {
        return;
    }
    for (uint32_t i = 0; i < VT_VOUCHED_MAX; i++) {
        struct vt_word *word = &duties->moves.words[i];

        if (word->payload.len > 0 && is_over(duties, word)) {
            vt_buf_clear(&word->payload);
        }
        if (word->payload.len > 0 &&
            (next == NULL || word->number < next->number)) {
            next = word;
        }
    }
    if (next != NULL &&
        (!next->is_said || duties->ctx->tip.height >= next->said + GOOD_FOR) &&
        vt_say(duties->intake, VT_TX_MOVE, vt_buf_view(&next->payload),
               duties->ctx->tip.height + GOOD_FOR)) {
        next->is_said = 1;
        next->said = duties->ctx->tip.height;
    }
}

void vt_moves_vouch(struct vt_duties *duties, struct vt_view payload)
{
    struct vt_word *word =
        &duties->moves.words[duties->moves.count % VT_VOUCHED_MAX];

    if (duties->ctx->args.signer == NULL || !vt_ctx_works(duties->ctx)) {
        return;
    }
    vt_buf_fini(&word->payload); /* a newer state shows as much */
    vt_buf_init(&word->payload, VT_TX_MAX);
    word->number = duties->moves.count++;
    word->is_said = 0;
    if (vt_buf_put(&word->payload, payload.ptr, payload.len) != VT_OK) {
        vt_buf_fini(&word->payload);
        return;
    }
    vt_moves_follow(duties);
    vt_ctx_leave(duties->ctx);
}
