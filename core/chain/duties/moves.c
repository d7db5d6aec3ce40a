/* SPDX-License-Identifier: Apache-2.0
 *
 * moves.c - what this node attests about other chains: their states, and facts
 * about them. The node carries both between the chains (node/moves.c).
 */
#include "chain/duties/duties.h"

#include "base/bytes.h"
#include "modules/moves/origin.h"

#include <string.h>

void vt_moves_fini(struct vt_duties *duties)
{
    vt_kept_states_fini(&duties->moves.kept);
    vt_attestations_fini(&duties->moves.attestations);
    vt_buf_fini(&duties->moves.facts);
}

/* Returns VT_TX_DONE if the ledger wants this attestation, and VT_TX_VOUCHED if
 * it has the fact or this node's attestation of it. */
static uint32_t attest_fact(struct vt_duties *duties,
                            const struct vt_told_fact *fact)
{
    const struct vt_tx_move p = {.act = VT_MOVE_VOUCH,
                                 .chain = fact->key,
                                 .height = VT_FACT_HEIGHT,
                                 .state = fact->value};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code = VT_TX_NODE_FAILURE;

    if (vt_fact_is_known(duties->ctx->tip.state, &fact->key)) {
        return VT_TX_VOUCHED;
    }
    if (vt_tx_move_encode(&p, &payload) == VT_OK) {
        code =
            vt_say_rehearse(duties->intake, VT_TX_MOVE, vt_buf_view(&payload));
    }
    if (code == VT_TX_DONE) {
        code = vt_attestations_say(duties, vt_buf_view(&payload));
    }
    vt_buf_fini(&payload);
    return code;
}

static void attest_oldest_fact(struct vt_duties *duties)
{
    struct vt_buf *facts = &duties->moves.facts;
    struct vt_told_fact fact;

    while (facts->len > 0) {
        memcpy(&fact, facts->data, sizeof fact);
        if (attest_fact(duties, &fact) != VT_TX_VOUCHED) {
            return;
        }
        facts->len -= sizeof fact;
        memmove(facts->data, facts->data + sizeof fact, facts->len);
    }
}

/* One attestation at a time. The rules need the parent before a claim. The
 * other facts only improve labels, so they wait for the states. */
void vt_moves_follow(struct vt_duties *duties)
{
    const struct vt_told_fact *parent = &duties->moves.parent;

    if (!vt_ctx_works(duties->ctx) || duties->ctx->args.signer == NULL ||
        (!vt_hash_is_zero(&parent->key) &&
         attest_fact(duties, parent) == VT_TX_DONE)) {
        return;
    }
    if (!vt_attestations_send(duties)) {
        attest_oldest_fact(duties);
    }
}

void vt_moves_learn(struct vt_duties *duties, struct vt_view list)
{
    struct vt_moves *moves = &duties->moves;
    struct vt_told_fact fact;
    struct vt_hash parent_key;

    if (duties->ctx->args.signer == NULL || !vt_ctx_is_open(duties->ctx)) {
        return;
    }
    if (moves->facts.len == 0) {
        vt_buf_fini(&moves->facts);
        vt_buf_init(&moves->facts, VT_FACTS_BYTES_MAX);
    }
    vt_fact_key(VT_FACT_PARENT, NULL, &parent_key);
    for (size_t at = 0; at + sizeof fact <= list.len; at += sizeof fact) {
        memcpy(&fact, list.ptr + at, sizeof fact);
        if (vt_hash_eq(&fact.key, &parent_key)) {
            moves->parent = fact;
        } else if (!vt_fact_is_known(duties->ctx->tip.state, &fact.key)) {
            vt_facts_add(&moves->facts, &fact);
        }
    }
}

void vt_moves_vouch(struct vt_duties *duties, struct vt_view payload)
{
    if (duties->ctx->args.signer == NULL || !vt_ctx_is_open(duties->ctx)) {
        return;
    }
    vt_attestations_add(duties, payload);
    vt_moves_follow(duties);
    vt_ctx_leave(duties->ctx);
}

void vt_moves_confirm(struct vt_duties *duties, struct vt_view confirmation)
{
    struct vt_hash chain;
    struct vt_hash root;
    struct vt_rd rd;

    vt_rd_init(&rd, confirmation);
    vt_rd_copy(&rd, chain.b, sizeof chain.b);
    vt_rd_copy(&rd, root.b, sizeof root.b);
    if (rd.failed || !vt_ctx_is_open(duties->ctx)) {
        return;
    }
    vt_attestations_confirm(&duties->moves.attestations, &chain, &root);
    vt_moves_follow(duties);
    vt_ctx_leave(duties->ctx);
}
