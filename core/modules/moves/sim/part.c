/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - cross-chain transfers in the ledger simulation. Users relay their
 * proofs as `vtchain move finish` does, from the states that nodes keep.
 */
#include "modules/bank/bank.h"

#include "modules/moves/moves.h"
#include "modules/moves/origin.h"
#include "modules/moves/sim/exit.h"
#include "sim/parts.h"

#include <inttypes.h>

#define MOVES_MAX 512u /* from one chain */
#define DRAIN_DEADLINE_MS 30000u
#define POLL_MS 100u
#define POLLS_MAX 100u
#define CLOSED_RELAYS_MAX 6u /* of one step, in each direction */

struct move {
    struct vt_lsim_chain *to_chain;
    uint64_t number, height, until_ms, amount;
    struct vt_address sender, to;
    const struct vt_lsim_asset *asset; /* on the chain that it leaves */
    int is_open;
};

struct model {
    struct move moves[MOVES_MAX];
    uint32_t count;
    /* Of a subchain: the latest time that a validator has attested to it about
     * its parent, and to the parent about it. */
    uint64_t parent_attested_ms, own_attested_ms;
    struct vt_lsim_exit exit;
};

static struct model *model_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_moves_sim);
}

struct vt_lsim_exit *vt_lsim_exit_of(struct vt_lsim_chain *c)
{
    return &model_of(c)->exit;
}

/* ---- relaying ------------------------------------------------------------ */

/* What a proof about `from` needs, so that `to` accepts it. */
struct need {
    struct vt_lsim_chain *from, *to;
    uint64_t height, after_ms;
};

/* Returns a reference to a state that meets the need, or NULL. */
static struct vt_state *attested_state(const struct need *n, uint64_t *height)
{
    for (uint32_t i = 0; i < n->from->nodes; i++) {
        const struct vt_chain *node = vt_lsim_node(n->from, i);
        struct vt_state *state =
            node == NULL ? NULL : vt_chain_shown(node, height);
        struct vt_vouched vouched;

        if (state != NULL && *height >= n->height &&
            vt_vouched_load(n->to->store, &n->from->id,
                            *height % VT_VOUCHED_MAX, &vouched) &&
            vouched.height == *height && vouched.time_ms > n->after_ms) {
            return state;
        }
        vt_state_unref(state);
    }
    return NULL;
}

static int await_attestation(const struct need *n)
{
    for (uint32_t i = 0; i < POLLS_MAX; i++) {
        uint64_t height = 0;
        struct vt_state *state = attested_state(n, &height);

        vt_state_unref(state);
        if (state != NULL) {
            return 1;
        }
        if (!vt_lsim_wait(n->to, POLL_MS)) {
            break;
        }
    }
    return 0;
}

static void ask_for_attestation(const struct need *n)
{
    const struct vt_tx_move p = {.act = VT_MOVE_SHOW, .chain = n->to->id};

    (void)vt_lsim_send(n->from, VT_GRACE, VT_TX_MOVE, &p);
}

static void post_proof(const struct need *n, enum vt_move_act act,
                       uint64_t number)
{
    struct vt_tx_move p = {.act = act, .chain = n->from->id, .number = number};
    struct vt_state *state = attested_state(n, &p.height);
    struct vt_buf proof = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    struct vt_hash key;

    (act == VT_MOVE_CLAIM ? vt_moved_key : vt_moved_arrived_key)(&n->to->id,
                                                                 number, &key);
    if (state != NULL) {
        (void)vt_state_prove(state, VT_LEDGER_LOG, &key, &proof);
        vt_state_unref(state);
        p.proof = vt_buf_view(&proof);
        vt_lsim_post(n->to, VT_GRACE, VT_TX_MOVE, &p);
    }
    vt_buf_fini(&proof);
}

/* Returns the newest open move between the two chains, or NULL. */
static const struct move *newest_open(struct vt_lsim_chain *from,
                                      const struct vt_lsim_chain *to)
{
    const struct model *m = model_of(from);

    for (uint32_t i = m->count; i-- > 0;) {
        if (m->moves[i].is_open && m->moves[i].to_chain == to) {
            return &m->moves[i];
        }
    }
    return NULL;
}

static void claim_all(struct vt_lsim_chain *from, struct vt_lsim_chain *to,
                      int is_just_sent)
{
    const struct move *newest = newest_open(from, to);
    const struct model *m = model_of(from);
    struct need n = {.from = from, .to = to};

    if (newest == NULL || from->is_closed || to->is_closed) {
        return;
    }
    n.height = newest->height;
    if (!is_just_sent) {
        ask_for_attestation(&n);
    }
    if (await_attestation(&n)) {
        for (const struct move *v = m->moves; v <= newest; v++) {
            if (v->is_open && v->to_chain == to) {
                post_proof(&n, VT_MOVE_CLAIM, v->number);
            }
        }
        vt_lsim_settle(to);
    }
}

/* Asks for the refund of every open move, also before its deadline. */
static void refund_all(struct vt_lsim_chain *from, struct vt_lsim_chain *to)
{
    const struct model *m = model_of(from);
    struct need n = {.from = to, .to = from, .height = to->height + 1};

    if (newest_open(from, to) == NULL || from->is_closed || to->is_closed) {
        return;
    }
    ask_for_attestation(&n);
    if (await_attestation(&n)) {
        for (uint32_t i = 0; i < m->count; i++) {
            if (m->moves[i].is_open && m->moves[i].to_chain == to) {
                post_proof(&n, VT_MOVE_RETURN, m->moves[i].number);
            }
        }
        vt_lsim_settle(from);
    }
}

/* ---- generators ---------------------------------------------------------- */

static void move(struct vt_lsim_chain *from, struct vt_lsim_chain *to)
{
    const struct vt_tx_move p = {.act = VT_MOVE_SEND,
                                 .chain = to->id,
                                 .to = vt_lsim_address(from, "to"),
                                 .asset = vt_lsim_asset(from, "asset"),
                                 .amount = vt_lsim_amount(from, "amount"),
                                 .until_ms = vt_lsim_now_ms(from) +
                                             vt_lsim_number(from, "ms")};

    if (vt_lsim_offer(from, vt_lsim_user(from, "by"), VT_TX_MOVE, &p) ==
        VT_TX_DONE) {
        claim_all(from, to, 1);
    }
}

static void move_in(struct vt_lsim_chain *c)
{
    move(c->parent, c);
}

static void move_out(struct vt_lsim_chain *c)
{
    move(c, c->parent);
}

/* Returns NULL if there is no other subchain. */
static struct vt_lsim_chain *sibling_of(struct vt_lsim_chain *c)
{
    return vt_lsim_chain_at(c, c == vt_lsim_chain_at(c, 1) ? 2 : 1);
}

/* To the other subchain in two legs, as `vtchain move send` does it. */
static void move_across(struct vt_lsim_chain *c)
{
    struct vt_lsim_chain *sibling = sibling_of(c);
    const enum vt_lsim_actor by = vt_lsim_user(c, "by");
    struct vt_tx_move p = {.act = VT_MOVE_SEND,
                           .chain = c->parent->id,
                           .to = c->actors[by],
                           .asset = vt_lsim_asset(c, "asset"),
                           .amount = vt_lsim_amount(c, "amount"),
                           .until_ms =
                               vt_lsim_now_ms(c) + vt_lsim_number(c, "ms")};
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, &p.asset);

    if (sibling == NULL || asset == NULL ||
        vt_lsim_send(c, by, VT_TX_MOVE, &p) != VT_TX_DONE) {
        return;
    }
    claim_all(c, c->parent, 1);
    p.chain = sibling->id;
    p.to = vt_lsim_address(c, "to");
    if (asset->origin != NULL) {
        p.asset = asset->origin->id;
    } else {
        vt_moved_asset(&c->id, &asset->id, &p.asset);
    }
    if (vt_lsim_offer(c->parent, by, VT_TX_MOVE, &p) == VT_TX_DONE) {
        claim_all(c->parent, sibling, 1);
    }
}

/* A subchain that knows its parent refuses this. */
static void move_directly(struct vt_lsim_chain *c)
{
    struct vt_hash parent;

    if (sibling_of(c) != NULL &&
        vt_fact_get(c->store->parent, VT_FACT_PARENT, NULL, &parent)) {
        move(c, sibling_of(c));
    }
}

static void ask_refunds(struct vt_lsim_chain *c)
{
    vt_lsim_settle(c); /* A move may be on its way into a block. */
    refund_all(c, c->parent);
    refund_all(c->parent, c);
}

/* Claims the first move again, or one that was never sent. */
static void claim_again(struct vt_lsim_chain *c)
{
    const struct need in = {.from = c->parent, .to = c};
    const struct need out = {.from = c, .to = c->parent};

    post_proof(&in, VT_MOVE_CLAIM, 0);
    post_proof(&out, VT_MOVE_CLAIM, 0);
}

/* Claims the newest moves that have arrived or were refunded, or asks for their
 * refund, with a fresh proof. */
static void relay_closed(struct vt_lsim_chain *from, struct vt_lsim_chain *to,
                         enum vt_move_act act)
{
    const struct model *m = model_of(from);
    struct need n = {.from = act == VT_MOVE_CLAIM ? from : to,
                     .to = act == VT_MOVE_CLAIM ? to : from};
    uint32_t count = 0;

    n.height = n.from->height + 1;
    for (uint32_t i = m->count; i-- > 0 && count < CLOSED_RELAYS_MAX;) {
        if (m->moves[i].is_open || m->moves[i].to_chain != to) {
            continue;
        }
        if (count++ == 0) {
            ask_for_attestation(&n);
            (void)await_attestation(&n);
        }
        post_proof(&n, act, m->moves[i].number);
    }
    vt_lsim_settle(n.to);
}

/* Only a claim before the deadline, or a refund after it, could pay twice. */
static void repeat_moves(struct vt_lsim_chain *c)
{
    relay_closed(c->parent, c, VT_MOVE_CLAIM);
    relay_closed(c, c->parent, VT_MOVE_CLAIM);
    (void)vt_lsim_wait(c, vt_lsim_number(c, "ms"));
    relay_closed(c->parent, c, VT_MOVE_RETURN);
    relay_closed(c, c->parent, VT_MOVE_RETURN);
}

/* The faults are over before the last request, so one must be answered. */
static int is_attested_on_request(struct vt_lsim_chain *c)
{
    struct need n = {.from = c, .to = c->parent};

    for (uint32_t i = 0; i < 4; i++) {
        n.height = c->height + 1;
        ask_for_attestation(&n);
        if (c->is_closed || await_attestation(&n)) {
            return 1;
        }
    }
    return 0;
}

static void expect_attestation(struct vt_lsim_chain *c)
{
    for (uint32_t i = 0; i < vt_lsim_number(c, "times"); i++) {
        if (!is_attested_on_request(c)) {
            vt_lsim_violation(c,
                              "attestations stall: %s does not learn the state "
                              "of %s after four requests",
                              c->parent->name, c->name);
            return;
        }
    }
}

static void forge_attestation(struct vt_lsim_chain *c)
{
    const struct vt_tx_move p = {
        .act = VT_MOVE_VOUCH, .chain = c->id, .height = c->height + 1};

    if (vt_lsim_offer(c->parent, vt_lsim_user(c, "by"), VT_TX_MOVE, &p) ==
        VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: a user attested %s", c->name);
    }
}

#define TERMS " amount:amount ms:30000|30000|3000|300"
const struct vt_lsim_generator vt_move_generators[] = {
    {"move-in", "by:user to:user asset:parent-asset" TERMS, move_in,
     VT_ON_SUBCHAIN, 0},
    {"move-out", "by:user to:user asset:asset" TERMS, move_out, VT_ON_SUBCHAIN,
     0},
    {"move-across", "by:user to:user asset:asset" TERMS, move_across,
     VT_ON_SUBCHAIN, 1},
    {"move-directly", "by:user to:user asset:asset" TERMS, move_directly,
     VT_ON_SUBCHAIN, 3},
    {"ask-refunds", "", ask_refunds, VT_ON_SUBCHAIN, 3},
    {"claim-again", "", claim_again, VT_ON_SUBCHAIN, 3},
    {"repeat-moves", "ms:0|3000", repeat_moves, VT_ON_SUBCHAIN, 3},
    {"expect-attestation", "times:1|1|1|60", expect_attestation, VT_ON_SUBCHAIN,
     3},
    {"forge-attestation", "by:user", forge_attestation, VT_ON_SUBCHAIN, 6},
    {0}};

/* ---- the model ----------------------------------------------------------- */

static struct vt_address escrow_for(const struct vt_lsim_chain *other)
{
    struct vt_address escrow;

    vt_moved_escrow(&other->id, &escrow);
    return escrow;
}

static void start(struct vt_lsim_chain *c)
{
    if (c->parent != NULL) {
        const struct vt_address here = escrow_for(c->parent);
        const struct vt_address there = escrow_for(c);

        vt_lsim_add_account(c, &here, "the escrow for main");
        vt_lsim_add_account(c->parent, &there,
                            vt_lsim_text(c, "the escrow for %s", c->name));
    }
}

static int goes_home(const struct move *v)
{
    return v->asset->origin != NULL && v->asset->origin->chain == v->to_chain;
}

static void predict_send(struct vt_lsim_chain *c, struct vt_lsim_chain *other,
                         const struct vt_tx *tx, const struct vt_tx_move *p)
{
    const struct vt_address escrow = escrow_for(other);
    struct model *m = model_of(c);
    struct move v = {.to_chain = other,
                     .height = c->height,
                     .until_ms = p->until_ms,
                     .amount = p->amount.lo,
                     .sender = tx->sender,
                     .to = p->to,
                     .asset = vt_lsim_find_asset(c, &p->asset),
                     .is_open = 1};

    if (v.asset == NULL || m->count == MOVES_MAX) {
        vt_lsim_violation(c, "unknown asset: it left %s", c->name);
        return;
    }
    for (uint32_t i = 0; i < m->count; i++) {
        v.number += m->moves[i].to_chain == other;
    }
    m->moves[m->count++] = v;
    vt_lsim_book(c, &v.sender, goes_home(&v) ? NULL : &escrow, &p->asset,
                 v.amount);
}

/* Returns NULL after a violation. */
static const struct move *end_move(struct vt_lsim_chain *from,
                                   const struct vt_lsim_chain *to,
                                   uint64_t number)
{
    struct model *m = model_of(from);

    for (struct move *v = m->moves; v < m->moves + m->count; v++) {
        if (v->is_open && v->to_chain == to && v->number == number) {
            v->is_open = 0;
            return v;
        }
    }
    vt_lsim_violation(from,
                      "paid twice: move %" PRIu64 " from %s to %s is not open",
                      number, from->name, to->name);
    return NULL;
}

static void predict_arrival(struct vt_lsim_chain *c, const struct move *v)
{
    const struct vt_address escrow = escrow_for(v->asset->chain);
    struct vt_moved_arrived arrived;

    if (c->time_ms > v->until_ms) {
        vt_lsim_violation(c, "late move: it reached %s after its deadline",
                          c->name);
    }
    if (goes_home(v)) {
        vt_lsim_book(c, &escrow, &v->to, &v->asset->origin->id, v->amount);
        return;
    }
    vt_moved_arrived_load(c->store, &v->asset->chain->id, v->number, &arrived);
    vt_lsim_add_asset(c, &arrived.asset, v->asset->name, v->asset);
    vt_lsim_book(c, NULL, &v->to, &arrived.asset, v->amount);
}

/* The latest time of `other` that has been attested to `c`. */
static uint64_t *attested_ms(struct vt_lsim_chain *c,
                             struct vt_lsim_chain *other)
{
    return c->parent != NULL ? &model_of(c)->parent_attested_ms
                             : &model_of(other)->own_attested_ms;
}

static void predict_refund(struct vt_lsim_chain *c, const struct move *v)
{
    const struct vt_address escrow = escrow_for(v->to_chain);

    if (*attested_ms(c, v->to_chain) <= v->until_ms) {
        vt_lsim_violation(c,
                          "early refund: move %" PRIu64
                          " from %s could still arrive on %s",
                          v->number, c->name, v->to_chain->name);
    }
    vt_lsim_book(c, goes_home(v) ? NULL : &escrow, &v->sender, &v->asset->id,
                 v->amount);
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const struct vt_tx_move *p = o->payload;
    struct vt_lsim_chain *other = NULL;
    const struct move *v;

    if (vt_lsim_exit_predict(c, o)) {
        return;
    }
    for (uint32_t i = 0; o->kind == VT_TX_MOVE; i++) {
        other = vt_lsim_chain_at(c, i);
        if (other == NULL || vt_hash_eq(&other->id, &p->chain)) {
            break;
        }
    }
    if (other == NULL) {
        return;
    }
    if (p->act == VT_MOVE_SEND) {
        predict_send(c, other, o->tx, p);
    } else if (p->act == VT_MOVE_CLAIM &&
               (v = end_move(other, c, p->number)) != NULL) {
        predict_arrival(c, v);
    } else if (p->act == VT_MOVE_RETURN &&
               (v = end_move(c, other, p->number)) != NULL) {
        predict_refund(c, v);
    } else if (p->act == VT_MOVE_VOUCH && p->time_ms > *attested_ms(c, other)) {
        *attested_ms(c, other) = p->time_ms;
    }
}

static const char *fate_between(const struct vt_lsim_chain *a,
                                const struct vt_lsim_chain *b)
{
    return a->parent != NULL ? a->fate : b->fate;
}

/* What the issuing chain has locked is in circulation here, or under way. */
static void check_backing(struct vt_lsim_chain *c,
                          const struct vt_lsim_asset *a)
{
    const struct model *sides[] = {model_of(c), model_of(a->origin->chain)};
    const struct vt_address escrow = escrow_for(c);
    struct vt_amount locked;
    struct vt_asset asset;

    vt_asset_load(c->store, &a->id, &asset);
    (void)vt_balance_get(a->origin->chain->store->parent, &escrow,
                         &a->origin->id, &locked);
    for (size_t side = 0; side < 2; side++) {
        for (uint32_t i = 0; i < sides[side]->count; i++) {
            const struct move *v = &sides[side]->moves[i];

            if (v->is_open && ((v->asset == a && goes_home(v)) ||
                               (v->asset == a->origin && v->to_chain == c))) {
                asset.supply.lo += v->amount;
            }
        }
    }
    if (vt_amount_cmp(asset.supply, locked) != 0) {
        vt_lsim_violation(
            c, "wrong escrow: %" PRIu64 " %s are locked for %" PRIu64 " on %s",
            locked.lo, a->name, asset.supply.lo, c->name);
    }
}

static const struct vt_lsim_asset *original_of(const struct vt_lsim_asset *a)
{
    return a->origin == NULL ? a : original_of(a->origin);
}

/* A chain has each asset under one id, and shows where a foreign one is from.
 */
static void check_identity(struct vt_lsim_chain *c,
                           const struct vt_lsim_asset *a)
{
    const struct vt_lsim_asset *original = original_of(a);
    struct vt_asset_label label;
    struct vt_asset asset;

    for (const struct vt_lsim_asset *other = c->assets; other < a; other++) {
        if (original_of(other) == original) {
            vt_lsim_violation(c, "two identities: %s of %s has two ids on %s",
                              a->name, original->chain->name, c->name);
        }
    }
    vt_asset_load(c->store, &a->id, &asset);
    vt_asset_label(c->rules, c->store->parent, &a->id, &asset, &label);
    if (strchr(label.text, '@') == NULL ||
        strcmp(label.symbol, c->assets[0].name) == 0 ||
        (strchr(label.text, '#') == NULL &&
         strcmp(label.origin_name, original->chain->name) != 0)) {
        vt_lsim_violation(c, "false symbol: %s of %s appears on %s as %s",
                          a->name, original->chain->name, c->name, label.text);
    }
}

static void check(struct vt_lsim_chain *c)
{
    const struct model *m = model_of(c);

    if (c->is_closed) {
        vt_lsim_exit_check(c);
        return;
    }
    for (const struct vt_lsim_asset *a = c->assets;
         a < c->assets + c->asset_count; a++) {
        /* Users keep the asset of a closed chain, which has no home to go to.
         */
        const int is_abroad = a->origin != NULL && !a->origin->chain->is_closed;

        for (uint32_t user = 0; is_abroad && user < VT_LSIM_USERS; user++) {
            struct vt_amount balance;

            (void)vt_balance_get(c->store->parent, &c->actors[user], &a->id,
                                 &balance);
            vt_lsim_debt(
                c, (struct vt_lsim_claim){c->actors[user], a->id, balance.lo,
                                          fate_between(c, a->origin->chain),
                                          "the account"});
        }
        if (is_abroad) {
            check_backing(c, a);
            check_identity(c, a);
        }
    }
    for (const struct move *v = m->moves; v < m->moves + m->count; v++) {
        if (v->is_open && !v->to_chain->is_closed) {
            vt_lsim_expect_listed(c, &v->sender, &v->asset->id, v->amount);
            vt_lsim_debt(
                c, (struct vt_lsim_claim){
                       v->sender, v->asset->id, v->amount,
                       fate_between(c, v->to_chain),
                       vt_lsim_text(c, "a move to %s", v->to_chain->name)});
        }
    }
}

/* ---- the drain ----------------------------------------------------------- */

/* Returns 1 if there was anything to send. */
static int send_home(struct vt_lsim_chain *from, struct vt_lsim_chain *to)
{
    int has_sent = 0;

    for (uint32_t i = 0; i < from->asset_count * VT_LSIM_USERS; i++) {
        const struct vt_lsim_asset *a = &from->assets[i / VT_LSIM_USERS];
        const enum vt_lsim_actor user = i % VT_LSIM_USERS;
        const struct vt_tx_move p = {
            .act = VT_MOVE_SEND,
            .chain = to->id,
            .to = from->actors[user],
            .asset = a->id,
            .amount = {vt_lsim_balance(from, &from->actors[user], &a->id), 0},
            .until_ms = vt_lsim_now_ms(from) + DRAIN_DEADLINE_MS};

        if (a->origin != NULL && a->origin->chain == to && p.amount.lo > 0) {
            vt_lsim_post(from, user, VT_TX_MOVE, &p);
            has_sent = 1;
        }
    }
    vt_lsim_settle(from);
    return has_sent;
}

static void drain_towards(struct vt_lsim_chain *from, struct vt_lsim_chain *to)
{
    const struct model *m = model_of(from);

    vt_lsim_refresh(from);
    claim_all(from, to, send_home(from, to));
    for (const struct move *v = m->moves; v < m->moves + m->count; v++) {
        if (v->is_open && v->to_chain == to &&
            v->until_ms > vt_lsim_now_ms(from)) {
            (void)vt_lsim_wait(from, v->until_ms - vt_lsim_now_ms(from) + 1);
        }
    }
    refund_all(from, to);
}

static void drain(struct vt_lsim_chain *c)
{
    if (c->parent != NULL) {
        drain_towards(c->parent, c);
        drain_towards(c, c->parent);
    } else {
        vt_lsim_exit_drain(c);
    }
}

const struct vt_lsim_part vt_moves_sim = {.data_size = sizeof(struct model),
                                          .ini = VT_LSIM_EXIT_INI,
                                          .start = start,
                                          .predict = predict,
                                          .check = check,
                                          .drain = drain};
