/* SPDX-License-Identifier: Apache-2.0
 *
 * moves.c - assets between this chain and others (ledger/move.h): states of
 * this one that members vouch for over there, kept for proofs, and this node's
 * own word here about others. The node carries it between the chains
 * (node/moves.c).
 */
#include "chain/inside.h"

#include "base/bytes.h"

#include <string.h>

/* ---- states that are shown ----------------------------------------------- */

void vt_moves_note(struct vt_chain *chain, const struct vt_block *block)
{
    struct vt_shown *at =
        &chain->moves.shown[block->header.height % VT_VOUCHED_MAX];

    if (vt_block_asks_vouch(block, NULL)) {
        vt_state_unref(at->state);
        at->state = vt_state_ref(chain->tip.state);
        at->height = block->header.height;
    }
}

struct vt_state *vt_chain_shown(const struct vt_chain *chain,
                                uint64_t *out_height)
{
    const struct vt_shown *newest = &chain->moves.shown[0];

    for (uint32_t i = 1; i < VT_VOUCHED_MAX; i++) {
        if (chain->moves.shown[i].height > newest->height) {
            newest = &chain->moves.shown[i];
        }
    }
    *out_height = newest->height;
    return newest->state == NULL ? NULL : vt_state_ref(newest->state);
}

void vt_moves_fini(struct vt_chain *chain)
{
    for (uint32_t i = 0; i < VT_VOUCHED_MAX; i++) {
        vt_state_unref(chain->moves.shown[i].state);
        vt_buf_fini(&chain->moves.words[i].payload);
    }
}

/* ---- this node's word about other chains --------------------------------- */

/* A transaction that waits for long was lost. */
#define GOOD_FOR 64u

/* 1 when the ledger needs it no more, or never did. */
static int is_over(const struct vt_chain *chain, const struct vt_word *word)
{
    const struct vt_signer *signer = chain->args.signer;
    struct vt_tx tx = {.chain_id = chain->chain_id,
                       .kind = VT_TX_MOVE,
                       .payload = vt_buf_view(&word->payload)};

    vt_address_from_key((uint8_t)signer->scheme->code, signer->pk, &tx.sender);
    return vt_ledger_waives_fee(chain->args.rules, &chain->epoch->electorate,
                                chain->tip.state, &tx) != VT_TX_DONE;
}

/* One at a time, the oldest first. */
void vt_moves_follow(struct vt_chain *chain)
{
    struct vt_word *next = NULL;

    if (!vt_chain_works(chain) || chain->args.signer == NULL) {
        return;
    }
    for (uint32_t i = 0; i < VT_VOUCHED_MAX; i++) {
        struct vt_word *word = &chain->moves.words[i];

        if (word->payload.len > 0 && is_over(chain, word)) {
            vt_buf_clear(&word->payload);
        }
        if (word->payload.len > 0 &&
            (next == NULL || word->number < next->number)) {
            next = word;
        }
    }
    if (next != NULL &&
        (!next->is_said || chain->tip.height >= next->said + GOOD_FOR) &&
        vt_chain_say(chain, VT_TX_MOVE, vt_buf_view(&next->payload),
                     chain->tip.height + GOOD_FOR)) {
        next->is_said = 1;
        next->said = chain->tip.height;
    }
}

void vt_chain_vouch(struct vt_chain *chain, struct vt_view payload)
{
    struct vt_word *word =
        &chain->moves.words[chain->moves.count % VT_VOUCHED_MAX];

    if (chain->args.signer == NULL || !vt_chain_works(chain)) {
        return;
    }
    vt_buf_fini(&word->payload); /* a newer state shows as much */
    vt_buf_init(&word->payload, VT_TX_MAX);
    word->number = chain->moves.count++;
    word->is_said = 0;
    if (vt_buf_put(&word->payload, payload.ptr, payload.len) != VT_OK) {
        vt_buf_fini(&word->payload);
        return;
    }
    vt_moves_follow(chain);
    vt_chain_leave(chain);
}
