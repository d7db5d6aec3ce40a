/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - the model of cross-chain transfers in the ledger simulation, and its
 * invariants.
 */
#include "modules/moves/sim/part.h"

#include "modules/bank/bank.h"
#include "modules/bank/sim/part.h"
#include "modules/moves/moves.h"
#include "modules/moves/origin.h"
#include "modules/moves/sim/model.h"
#include "sim/parts.h"

#include <inttypes.h>

struct vt_lsim_moves *vt_lsim_moves_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_moves_sim);
}

struct vt_lsim_exit *vt_lsim_exit_of(struct vt_lsim_chain *c)
{
    return &vt_lsim_moves_of(c)->exit;
}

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

static bool make_address(struct vt_lsim_chain *c, const char *kind,
                         struct vt_address *out)
{
    const struct vt_lsim_chain *other =
        c->parent != NULL ? c->parent : vt_lsim_chain_at(c, 1);

    if (strcmp(kind, "escrow") != 0 || other == NULL) {
        return false;
    }
    *out = escrow_for(other);
    return true;
}

/* check_backing() and vt_lsim_exit_check() say whose an escrow's funds are. */
static bool has_exit(struct vt_lsim_chain *c, const struct vt_address *address,
                     const struct vt_hash *, uint64_t)
{
    const struct vt_lsim_chain *other;

    for (uint32_t i = 0; (other = vt_lsim_chain_at(c, i)) != NULL; i++) {
        const struct vt_address escrow = escrow_for(other);

        if (vt_address_eq(address, &escrow)) {
            return true;
        }
    }
    return false;
}

static enum vt_lsim_payee judge_payee(struct vt_lsim_chain *c,
                                      const struct vt_lsim_payment *payment)
{
    return has_exit(c, &payment->to, &payment->asset, 0) ? VT_PAYEE_DECLINES
                                                         : VT_PAYEE_UNKNOWN;
}

/* The source may replace an account's 0x form by its own address. */
static struct vt_address recipient_of(struct vt_lsim_chain *c,
                                      const struct vt_lsim_move *v)
{
    struct vt_moved moved;

    return vt_moved_load(c->store, &v->to_chain->id, v->number, &moved) &&
                   vt_lsim_user_in_any_form(c, &v->to) != UINT32_MAX &&
                   vt_lsim_user_in_any_form(c, &v->to) ==
                       vt_address_find(c->actors, VT_LSIM_USERS, &moved.to)
               ? moved.to
               : v->to;
}

static int goes_home(const struct vt_lsim_move *v)
{
    return v->asset->origin != NULL && v->asset->origin->chain == v->to_chain;
}

static void predict_send(struct vt_lsim_chain *c, struct vt_lsim_chain *other,
                         const struct vt_tx *tx, const struct vt_tx_move *p)
{
    const struct vt_address escrow = escrow_for(other);
    struct vt_lsim_moves *m = vt_lsim_moves_of(c);
    struct vt_lsim_move v = {.to_chain = other,
                             .height = c->height,
                             .until_ms = p->until_ms,
                             .amount = p->amount.lo,
                             .sender = tx->sender,
                             .to = p->to,
                             .asset = vt_lsim_find_asset(c, &p->asset),
                             .is_open = 1};

    if (v.asset == NULL || m->count == VT_LSIM_MOVES_MAX) {
        vt_lsim_violation(c, "unknown asset: it left %s", c->name);
        return;
    }
    for (uint32_t i = 0; i < m->count; i++) {
        v.number += m->moves[i].to_chain == other;
    }
    v.to = recipient_of(c, &v);
    if (p->act == VT_MOVE_SEND) {
        v.key = vt_lsim_key_of(c, &v.to);
    }
    v.is_controlled = vt_bank_sim_asset(c, &p->asset)->controls != 0;
    if (v.is_controlled) {
        vt_lsim_check_way(c, &v, goes_home(&v));
    }
    m->moves[m->count++] = v;
    vt_lsim_book(c, &v.sender, goes_home(&v) ? NULL : &escrow, &p->asset,
                 v.amount);
}

/* Returns NULL after a violation. */
static const struct vt_lsim_move *end_move(struct vt_lsim_chain *from,
                                           const struct vt_lsim_chain *to,
                                           uint64_t number)
{
    struct vt_lsim_moves *m = vt_lsim_moves_of(from);

    for (struct vt_lsim_move *v = m->moves; v < m->moves + m->count; v++) {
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

/* Returns NULL for an unknown id. */
static struct vt_lsim_chain *find_chain(struct vt_lsim_chain *c,
                                        const struct vt_hash *id)
{
    struct vt_lsim_chain *other = vt_lsim_chain_at(c, 0);

    for (uint32_t i = 1; other != NULL && !vt_hash_eq(&other->id, id); i++) {
        other = vt_lsim_chain_at(c, i);
    }
    return other;
}

static void predict_onward(struct vt_lsim_chain *c, const struct vt_tx *tx,
                           const struct vt_tx_move_onward *p)
{
    struct vt_lsim_moves *m = vt_lsim_moves_of(c);
    const uint32_t count = m->count;

    predict_send(c, c->parent, tx,
                 &(struct vt_tx_move){.act = VT_MOVE_SEND,
                                      .to = tx->sender,
                                      .asset = p->asset,
                                      .amount = p->amount,
                                      .until_ms = p->until_ms});
    if (m->count > count) {
        m->moves[count].onward =
            (struct vt_onward){.chain = p->chain, .to = p->to};
    }
}

/* The parent may refuse a send that it makes by itself, and no receipt tells
 * that. So the model looks for it, and then predicts it as it was ordered. */
static bool predict_own_send(struct vt_lsim_chain *c, struct vt_lsim_chain *to,
                             const struct vt_lsim_move *v, struct vt_tx_move p)
{
    const struct vt_lsim_moves *m = vt_lsim_moves_of(c);
    struct vt_moved moved;
    uint64_t number = 0;

    for (uint32_t i = 0; i < m->count; i++) {
        number += m->moves[i].to_chain == to;
    }
    if (to == NULL || !vt_moved_load(c->store, &to->id, number, &moved) ||
        moved.until_ms != p.until_ms ||
        !vt_address_eq(&moved.sender, &v->sender)) {
        return false;
    }
    p.act = VT_MOVE_SEND;
    p.amount = vt_amount_u64(v->amount);
    predict_send(c, to, &(struct vt_tx){.sender = v->sender}, &p);
    return true;
}

static void predict_way_back(struct vt_lsim_chain *c,
                             struct vt_lsim_chain *source,
                             const struct vt_lsim_move *v, struct vt_hash asset)
{
    (void)predict_own_send(
        c, source, v,
        (struct vt_tx_move){.to = v->sender,
                            .asset = asset,
                            .until_ms = c->time_ms + VT_SEND_BACK_MS});
}

static void predict_second_leg(struct vt_lsim_chain *c,
                               const struct vt_lsim_move *v)
{
    struct vt_lsim_chain *next = find_chain(c, &v->onward.chain);
    struct vt_lsim_moves *m = vt_lsim_moves_of(c);
    struct vt_tx_move p = {.to = v->onward.to, .until_ms = v->until_ms};

    if (next == NULL) {
        return;
    }
    if (goes_home(v)) {
        p.asset = v->asset->origin->id;
    } else {
        vt_moved_asset(&v->asset->chain->id, &v->asset->id, &p.asset);
    }
    if (predict_own_send(c, next, v, p)) {
        m->moves[m->count - 1].source = v->asset->chain;
    } else {
        predict_way_back(c, v->asset->chain, v, p.asset);
    }
}

static void predict_arrival(struct vt_lsim_chain *c,
                            const struct vt_lsim_move *v)
{
    const struct vt_address escrow = escrow_for(v->asset->chain);
    struct vt_moved_arrived arrived;

    if (c->time_ms > v->until_ms) {
        vt_lsim_violation(c, "late move: it reached %s after its deadline",
                          c->name);
    }
    vt_lsim_require_key(c, vt_lsim_key_has_ruled(c, &v->to, &v->key), &v->to,
                        "a move");
    if (goes_home(v)) {
        vt_lsim_check_arrival(c, &v->asset->origin->id, &v->sender, &v->to, 0);
        vt_lsim_book(c, &escrow, &v->to, &v->asset->origin->id, v->amount);
        vt_lsim_check_payment(c, (struct vt_lsim_payment){
                                     v->sender, v->to, v->asset->origin->id});
        return;
    }
    vt_moved_arrived_load(c->store, &v->asset->chain->id, v->number, &arrived);
    if (v->is_controlled &&
        vt_address_eq(&vt_bank_sim_asset(c, &arrived.asset)->issuer,
                      &vt_address_black_hole)) {
        vt_lsim_violation(c,
                          "control ignored: %s reached %s before its controls",
                          v->asset->name, c->name);
    }
    vt_lsim_check_arrival(c, &arrived.asset, &v->sender, &v->to, 0);
    vt_lsim_add_asset(c, &arrived.asset, v->asset->name, v->asset);
    vt_lsim_book(c, NULL, &v->to, &arrived.asset, v->amount);
    vt_lsim_check_payment(
        c, (struct vt_lsim_payment){v->sender, v->to, arrived.asset});
}

/* The latest time of `other` that has been attested to `c`. */
static uint64_t *attested_ms(struct vt_lsim_chain *c,
                             struct vt_lsim_chain *other)
{
    return c->parent != NULL ? &vt_lsim_moves_of(c)->parent_attested_ms
                             : &vt_lsim_moves_of(other)->own_attested_ms;
}

static void predict_refund(struct vt_lsim_chain *c,
                           const struct vt_lsim_move *v)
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
    const struct vt_lsim_move *v;

    if (o->kind == VT_TX_ASSET_DESTINATION) {
        vt_lsim_predict_destination(c, o);
    } else if (o->kind == VT_TX_CONTROLS_SYNC) {
        vt_lsim_predict_sync(c, o->payload);
    } else if (o->kind == VT_TX_MOVE_ONWARD) {
        predict_onward(c, o->tx, o->payload);
    }
    if (vt_lsim_exit_predict(c, o)) {
        return;
    }
    if (o->kind != VT_TX_MOVE || (other = find_chain(c, &p->chain)) == NULL) {
        return;
    }
    if (vt_move_is_send(p)) {
        predict_send(c, other, o->tx, p);
    } else if (p->act == VT_MOVE_CLAIM &&
               (v = end_move(other, c, p->number)) != NULL) {
        predict_arrival(c, v);
        predict_second_leg(c, v);
    } else if (p->act == VT_MOVE_RETURN &&
               (v = end_move(c, other, p->number)) != NULL) {
        predict_refund(c, v);
        predict_way_back(c, v->source, v, v->asset->id);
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
    const struct vt_lsim_moves *sides[] = {vt_lsim_moves_of(c),
                                           vt_lsim_moves_of(a->origin->chain)};
    const struct vt_address escrow = escrow_for(c);
    struct vt_amount locked;
    struct vt_asset asset;

    vt_asset_load(c->store, &a->id, &asset);
    (void)vt_balance_get(a->origin->chain->store->parent, &escrow,
                         &a->origin->id, &locked);
    for (size_t side = 0; side < 2; side++) {
        for (uint32_t i = 0; i < sides[side]->count; i++) {
            const struct vt_lsim_move *v = &sides[side]->moves[i];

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
    const struct vt_lsim_moves *m = vt_lsim_moves_of(c);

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
    for (const struct vt_lsim_move *v = m->moves; v < m->moves + m->count;
         v++) {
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

const struct vt_lsim_part vt_moves_sim = {.data_size =
                                              sizeof(struct vt_lsim_moves),
                                          .ini = VT_LSIM_EXIT_INI,
                                          .start = start,
                                          .predict = predict,
                                          .check = check,
                                          .judge_payee = judge_payee,
                                          .has_exit = has_exit,
                                          .make_address = make_address,
                                          .drain = vt_lsim_moves_drain};
