/* SPDX-License-Identifier: Apache-2.0
 *
 * moves.c - assets between this chain and others (ledger/move.h): states of
 * this one that members vouch for over there, kept for proofs, and this node's
 * own word here about others. The node carries it between the chains
 * (node/moves.c).
 */
#include "chain/duties/duties.h"

#include "base/bytes.h"
#include "modules/moves/origin.h"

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

/* Whether a quorum has attested this state, or a later one in its place. */
static int is_attested(const struct vt_duties *duties,
                       const struct vt_word *word)
{
    struct vt_vouched vouched;
    struct vt_tx_move p;

    return vt_tx_move_decode(vt_buf_view(&word->payload), &p) == VT_OK &&
           vt_vouched_get(duties->ctx->tip.state, &p.chain,
                          p.height % VT_VOUCHED_MAX, &vouched) == VT_OK &&
           vouched.height >= p.height;
}

/* One at a time, the oldest first. An attestation that the ledger does not want
 * now is kept, because it may count once the ledger knows other validators. */
void vt_moves_follow(struct vt_duties *duties)
{
    struct vt_word *next = NULL;

    if (!vt_ctx_works(duties->ctx) || duties->ctx->args.signer == NULL) {
        return;
    }
    for (uint32_t i = 0; i < VT_VOUCHED_MAX; i++) {
        struct vt_word *word = &duties->moves.words[i];

        if (word->payload.len == 0) {
            continue;
        }
        if (vt_say_rehearse(duties->intake, VT_TX_MOVE,
                            vt_buf_view(&word->payload)) == VT_TX_DONE) {
            next = next == NULL || word->number < next->number ? word : next;
        } else if (is_attested(duties, word)) {
            vt_buf_clear(&word->payload);
        }
    }
    if (next != NULL &&
        vt_say(duties->intake, VT_TX_MOVE, vt_buf_view(&next->payload),
               duties->ctx->tip.height + VT_ATTESTATION_LIFETIME) !=
            VT_TX_DONE) {
        vt_buf_clear(&next->payload);
    }
}

void vt_moves_vouch(struct vt_duties *duties, struct vt_view payload)
{
    struct vt_word *word =
        &duties->moves.words[duties->moves.count % VT_VOUCHED_MAX];

    if (duties->ctx->args.signer == NULL || !vt_ctx_is_open(duties->ctx) ||
        vt_fact_is_known(duties->ctx->tip.state, payload)) {
        return;
    }
    vt_buf_fini(&word->payload); /* a newer state shows as much */
    vt_buf_init(&word->payload, VT_TX_MAX);
    word->number = duties->moves.count++;
    if (vt_buf_put(&word->payload, payload.ptr, payload.len) != VT_OK) {
        vt_buf_fini(&word->payload);
        return;
    }
    vt_moves_follow(duties);
    vt_ctx_leave(duties->ctx);
}
