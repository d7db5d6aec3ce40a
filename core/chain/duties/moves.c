/* SPDX-License-Identifier: Apache-2.0
 *
 * moves.c - assets between this chain and others (ledger/move.h): states of
 * this one that members vouch for over there, kept for proofs, and this node's
 * own word here about others. The node carries it between the chains
 * (node/moves.c).
 */
#include "chain/duties/duties.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "ledger/rules.h"
#include "modules/moves/origin.h"

#include <string.h>

/* Each chain may have one attestation that was sent, and one that waits. */
#define QUEUE_MAX (VT_VOUCHED_MAX + 2 * VT_SUBCHAINS_MAX)

/* ---- states that are shown ----------------------------------------------- */

/* Only repeats in a row are left out, which needs no search. */
static void list_destinations(const struct vt_block *block, struct vt_buf *out)
{
    struct vt_hash last = {{0}};
    struct vt_hash chain;

    vt_buf_init(out, (size_t)block->header.tx_count * sizeof chain);
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        if (vt_tx_asks_vouch(&block->txs[i], &chain) &&
            !vt_hash_eq(&chain, &last)) {
            (void)vt_buf_put(out, &chain, sizeof chain);
            last = chain;
        }
    }
}

void vt_moves_note(struct vt_duties *duties, struct vt_block *block)
{
    const uint64_t slot = block->header.height % VT_VOUCHED_MAX;
    struct vt_shown *at = &duties->moves.shown[slot];
    struct vt_buf chains;

    list_destinations(block, &chains);
    if (chains.len > 0) {
        vt_state_unref(at->state);
        at->state = vt_state_ref(duties->ctx->tip.state);
        at->height = block->header.height;
        vt_buf_fini(&duties->moves.shown_to[slot]);
        duties->moves.shown_to[slot] = chains;
    }
}

void vt_moves_fini(struct vt_duties *duties)
{
    for (uint32_t i = 0; i < VT_VOUCHED_MAX; i++) {
        vt_state_unref(duties->moves.shown[i].state);
        vt_buf_fini(&duties->moves.shown_to[i]);
    }
    for (size_t i = 0; i < duties->moves.word_count; i++) {
        vt_buf_fini(&duties->moves.words[i].payload);
    }
    vt_free(duties->moves.words);
    vt_buf_fini(&duties->moves.facts);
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

/* A restored subchain may have made this attestation while this copy of its
 * parent was old. It waits until the subchain has seen the current root. */
static int may_send(const struct vt_duties *duties, const struct vt_word *word)
{
    const struct vt_rules *rules = vt_epochs_rules(duties->epochs);
    struct vt_exit_demand demand;
    struct vt_tx_move p;

    if (rules->is_subchain) {
        return 1;
    }
    if (!duties->moves.has_caught_up ||
        vt_tx_move_decode(vt_buf_view(&word->payload), &p) != VT_OK) {
        return 0;
    }
    vt_exit_demand_of(rules, duties->ctx->tip.state, &p.chain, &demand);
    return demand.root.height == 0 ||
           vt_hash_eq(&demand.root.state, &word->confirmed_root);
}

static int is_wanted(const struct vt_duties *duties, const struct vt_word *word)
{
    return vt_say_rehearse(duties->intake, VT_TX_MOVE,
                           vt_buf_view(&word->payload)) == VT_TX_DONE;
}

static uint32_t say(struct vt_duties *duties, struct vt_view payload)
{
    return vt_say(duties->intake, VT_TX_MOVE, payload,
                  duties->ctx->tip.height + VT_ATTESTATION_LIFETIME);
}

/* The oldest first. An attestation that the ledger does not want now is kept,
 * because it may count once the ledger knows other validators. Returns 0 if it
 * wants none. */
static int attest_state(struct vt_duties *duties)
{
    struct vt_word *next = NULL;

    for (size_t i = 0; i < duties->moves.word_count; i++) {
        struct vt_word *word = &duties->moves.words[i];

        if (word->payload.len == 0) {
            continue;
        }
        if (may_send(duties, word) && is_wanted(duties, word)) {
            next = next == NULL || word->number < next->number ? word : next;
        } else if (is_attested(duties, word)) {
            vt_buf_clear(&word->payload);
        }
    }
    duties->moves.sending = next != NULL ? next->number : 0;
    if (next != NULL &&
        say(duties, vt_buf_view(&next->payload)) != VT_TX_DONE) {
        vt_buf_clear(&next->payload);
    }
    return next != NULL;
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
        code = say(duties, vt_buf_view(&payload));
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
    if (!attest_state(duties)) {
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

/* Returns a free place, or NULL. */
static struct vt_word *add_word(struct vt_moves *moves)
{
    struct vt_word *all = moves->word_count == QUEUE_MAX
                              ? NULL
                              : vt_grow(moves->words, sizeof *all,
                                        moves->word_count, &moves->word_cap, 4);

    if (all == NULL) {
        return NULL;
    }
    moves->words = all;
    return memset(&all[moves->word_count++], 0, sizeof *all);
}

static struct vt_word *older(struct vt_word *a, struct vt_word *b)
{
    return a != NULL && a->number < b->number ? a : b;
}

/* When many wait, one displaces the oldest of its own chain, because a newer
 * state shows as much, unless that names new validators or is being sent.
 * One that names them displaces none, because the ledger may refuse it.
 * Another chain's goes only if there is no other way. */
static struct vt_word *place_for(struct vt_moves *moves,
                                 const struct vt_tx_move *p)
{
    struct vt_word *own = NULL;
    struct vt_word *any = NULL;
    struct vt_word *unused = NULL;
    size_t used = 0;

    for (size_t i = 0; i < moves->word_count; i++) {
        struct vt_word *word = &moves->words[i];

        if (word->payload.len == 0) {
            unused = word;
            continue;
        }
        used++;
        if (vt_hash_eq(&word->chain, &p->chain) && !word->has_members &&
            word->number != moves->sending) {
            own = older(own, word);
        }
        any = older(any, word);
    }
    if (own != NULL && used >= VT_VOUCHED_MAX && p->members.len == 0) {
        return own;
    }
    unused = unused != NULL ? unused : add_word(moves);
    return unused != NULL ? unused : any;
}

void vt_moves_vouch(struct vt_duties *duties, struct vt_view payload)
{
    struct vt_word *word;
    struct vt_tx_move p;

    if (duties->ctx->args.signer == NULL || !vt_ctx_is_open(duties->ctx) ||
        vt_tx_move_decode(payload, &p) != VT_OK ||
        (word = place_for(&duties->moves, &p)) == NULL) {
        return;
    }
    /* A chain that attests often keeps its turn, but only until it has used it.
     * Otherwise it would starve, or starve the others. */
    if (word->payload.len == 0 || !vt_hash_eq(&word->chain, &p.chain) ||
        !is_wanted(duties, word)) {
        word->number = ++duties->moves.count;
    }
    word->chain = p.chain;
    word->has_members = p.members.len > 0;
    vt_buf_fini(&word->payload);
    vt_buf_init(&word->payload, VT_TX_MAX);
    word->confirmed_root = (struct vt_hash){{0}};
    if (vt_buf_put(&word->payload, payload.ptr, payload.len) != VT_OK) {
        vt_buf_fini(&word->payload);
        return;
    }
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
    for (size_t i = 0; i < duties->moves.word_count; i++) {
        struct vt_word *word = &duties->moves.words[i];
        struct vt_tx_move p;

        if (word->payload.len > 0 &&
            vt_tx_move_decode(vt_buf_view(&word->payload), &p) == VT_OK &&
            vt_hash_eq(&p.chain, &chain)) {
            word->confirmed_root = root;
        }
    }
    vt_moves_follow(duties);
    vt_ctx_leave(duties->ctx);
}
