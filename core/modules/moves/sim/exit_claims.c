/* SPDX-License-Identifier: Apache-2.0
 *
 * exit_claims.c - the payments from a closed subchain: the steps that ask for
 * them, and their model.
 */
#include "modules/bank/bank.h"

#include "modules/contracts/sim/part.h"
#include "modules/moves/exit.h"
#include "modules/moves/sim/model.h"

#include <inttypes.h>

/* ---- claiming ------------------------------------------------------------ */

static int is_keyless(const struct vt_address *address)
{
    return address->b[0] == 0;
}

/* Whom the governors name. A mistaken withdrawal belongs to its sender. */
static const struct vt_address *payee_of(const struct vt_lsim_chain *c,
                                         const struct vt_lsim_due *due)
{
    if (due->awardee != NULL) {
        return due->awardee;
    }
    if (due->kind == VT_DUE_WITHDRAWAL &&
        vt_address_find(c->actors, VT_LSIM_USERS, &due->owner) == UINT32_MAX) {
        return &due->sender;
    }
    return is_keyless(&due->owner) ? &c->actors[VT_CAROL] : &due->owner;
}

/* `thief` is NULL, or claims in the owner's place. */
static void claim(struct vt_lsim_chain *c, const struct vt_lsim_due *due,
                  const struct vt_address *thief)
{
    const struct vt_view proof = vt_view_of(due->proof, due->proof_len);
    const struct vt_tx_move move = {
        .act = due->kind == VT_DUE_DEPOSIT ? VT_MOVE_RETURN : VT_MOVE_CLAIM,
        .chain = c->id,
        .height = vt_lsim_exit_of(c)->height,
        .number = due->number,
        .proof = proof};
    struct vt_tx_exit p = {
        .act = VT_EXIT_CLAIM,
        .chain = c->id,
        .owner = thief != NULL ? *thief : due->owner,
        .asset = due->asset->id,
        .entry = due->entry,
        .proof = proof,
        .holder_proof = vt_view_of(due->holder_proof, due->holder_proof_len),
        .key_proof = vt_view_of(due->key_proof, due->key_proof_len),
        .number = due->number,
        .to = *payee_of(c, due)};

    if (due->kind == VT_DUE_DEPOSIT) {
        vt_lsim_post(c->parent, VT_GRACE, VT_TX_MOVE, &move);
    } else if (due->kind == VT_DUE_WITHDRAWAL) {
        vt_lsim_post(c->parent, VT_GRACE, VT_TX_MOVE, &move);
        p.act = VT_EXIT_RETURN_MOVE;
        vt_lsim_post(c->parent, VT_GRACE, VT_TX_EXIT, &p);
    } else if (is_keyless(&p.owner)) {
        p.act = VT_EXIT_AWARD;
        (void)vt_lsim_decide(c->parent, VT_TX_EXIT, &p);
    } else {
        vt_lsim_post(c->parent, VT_GRACE, VT_TX_EXIT, &p);
    }
}

/* Every withdrawal has a sender with a key, so the governors may award none. */
static void award_withdrawal(struct vt_lsim_chain *c)
{
    const struct vt_lsim_exit *e = vt_lsim_exit_of(c);
    struct vt_tx_exit p = {
        .act = VT_EXIT_AWARD_MOVE, .chain = c->id, .to = c->actors[VT_CAROL]};

    for (const struct vt_lsim_due *due = e->dues; due < e->dues + e->count;
         due++) {
        if (due->kind == VT_DUE_WITHDRAWAL) {
            p.number = due->number;
            p.proof = vt_view_of(due->proof, due->proof_len);
            p.key_proof = vt_view_of(due->key_proof, due->key_proof_len);
        }
    }
    vt_lsim_post(c->parent, VT_ALICE, VT_TX_EXIT, &p);
}

/* Claims some dues, paid or not, and each of them twice at once. */
void vt_lsim_claim_some(struct vt_lsim_chain *parent)
{
    const struct vt_address thief = vt_lsim_address(parent, "by");
    const int is_theft = vt_lsim_is(parent, "for", "self");
    struct vt_lsim_chain *c;

    for (uint32_t i = 1; (c = vt_lsim_chain_at(parent, i)) != NULL; i++) {
        const struct vt_lsim_exit *e = vt_lsim_exit_of(c);
        const struct vt_tx_exit early = {.act = VT_EXIT_EXPIRE, .chain = c->id};

        award_withdrawal(c);
        for (uint32_t k = vt_lsim_number(parent, "first"); k < e->count;
             k += 3) {
            claim(c, &e->dues[k], is_theft ? &thief : NULL);
            claim(c, &e->dues[k], NULL);
        }
        (void)vt_lsim_offer(parent, vt_lsim_user(parent, "by"), VT_TX_EXIT,
                            &early);
    }
    vt_lsim_settle(parent);
}

/* Whether the due is open and paid by a release of this asset to this payee. */
static int is_covered(const struct vt_lsim_chain *c,
                      const struct vt_lsim_due *due, const struct vt_tx_exit *p)
{
    return !due->is_paid && due->asset->chain != c &&
           vt_hash_eq(&due->asset->id, &p->asset) &&
           vt_address_eq(payee_of(c, due), &p->to);
}

/* The governors pay all that the due's payee is still owed of its asset. */
static void release(struct vt_lsim_chain *c, const struct vt_lsim_due *due)
{
    const struct vt_lsim_exit *e = vt_lsim_exit_of(c);
    struct vt_tx_exit p = {.act = VT_EXIT_RELEASE,
                           .chain = c->id,
                           .asset = due->asset->id,
                           .to = *payee_of(c, due)};

    for (uint32_t i = 0; i < e->count; i++) {
        p.amount.lo += is_covered(c, &e->dues[i], &p) ? e->dues[i].amount : 0;
    }
    (void)vt_lsim_decide(c->parent, VT_TX_EXIT, &p);
}

/* After a release, every proof is tried and the governors vote again. */
void vt_lsim_release_some(struct vt_lsim_chain *parent)
{
    struct vt_lsim_chain *c;

    for (uint32_t i = 1; (c = vt_lsim_chain_at(parent, i)) != NULL; i++) {
        const struct vt_lsim_exit *e = vt_lsim_exit_of(c);
        const struct vt_lsim_due *due =
            &e->dues[e->count == 0 ? 0
                                   : vt_lsim_number(parent, "due") % e->count];

        if (e->count > 0 && !due->is_paid) {
            (void)vt_lsim_wait(parent, vt_lsim_number(parent, "ms"));
            vt_lsim_refresh(parent);
            release(c, due);
            for (uint32_t k = 0; k < e->count; k++) {
                claim(c, &e->dues[k], NULL);
            }
            vt_lsim_refresh(parent);
            release(c, due);
        }
    }
}

/* The governors name the address in an award, or else in a release. */
void vt_lsim_award_to_any_address(struct vt_lsim_chain *parent)
{
    struct vt_lsim_chain *c;

    for (uint32_t i = 1; (c = vt_lsim_chain_at(parent, i)) != NULL; i++) {
        struct vt_lsim_exit *e = vt_lsim_exit_of(c);
        struct vt_lsim_due *due =
            &e->dues[e->count == 0 ? 0
                                   : vt_lsim_number(parent, "due") % e->count];
        struct vt_address awardee;

        if (e->count == 0 || due->is_paid) {
            continue;
        }
        awardee = vt_lsim_any_address(parent, "to");
        (void)vt_lsim_wait(parent, VT_LSIM_CLAIM_PERIOD_MS);
        vt_lsim_refresh(parent);
        due->awardee = &awardee;
        if (due->kind == VT_DUE_ENTRY && is_keyless(&due->owner)) {
            claim(c, due, NULL);
        } else {
            release(c, due);
        }
        due->awardee = NULL;
    }
}

/* Whether no claim can pay it until somebody replaces a key on the parent. */
static int waits_for_key(struct vt_lsim_chain *c, const struct vt_lsim_due *due)
{
    if (due->kind == VT_DUE_WITHDRAWAL) {
        return !vt_lsim_key_rules(c->parent, &due->owner,
                                  &due->recipient_key) &&
               !vt_lsim_key_has_ruled(c->parent, &due->sender, &due->key);
    }
    return !vt_lsim_key_has_ruled(c->parent, &due->owner, &due->key);
}

/* An office may keep a user from replacing the key, so the governors pay. */
static void release_waiting(struct vt_lsim_chain *c)
{
    const struct vt_lsim_exit *e = vt_lsim_exit_of(c);

    for (const struct vt_lsim_due *due = e->dues; due < e->dues + e->count;
         due++) {
        if (!due->is_paid && due->asset->chain != c && waits_for_key(c, due)) {
            (void)vt_lsim_wait(c->parent, VT_LSIM_CLAIM_PERIOD_MS);
            vt_lsim_refresh(c->parent);
            release(c, due);
        }
    }
}

void vt_lsim_exit_drain(struct vt_lsim_chain *parent)
{
    struct vt_lsim_chain *c;

    for (uint32_t i = 1; (c = vt_lsim_chain_at(parent, i)) != NULL; i++) {
        const struct vt_lsim_exit *e = vt_lsim_exit_of(c);

        for (uint32_t k = 0; k < e->count; k++) {
            if (!e->dues[k].is_paid && e->dues[k].needs_release) {
                release(c, &e->dues[k]);
            } else if (!e->dues[k].is_paid) {
                claim(c, &e->dues[k], NULL);
            }
        }
        release_waiting(c);
    }
}

/* ---- the model ----------------------------------------------------------- */

/* The due's payment on the parent. Only a withdrawal has a payer of its own. */
static struct vt_lsim_payment payment_of(const struct vt_lsim_chain *c,
                                         const struct vt_lsim_due *due,
                                         const struct vt_address *to)
{
    struct vt_lsim_payment payment = {.to = *to, .asset = due->asset->id};

    if (due->kind == VT_DUE_WITHDRAWAL) {
        payment.from = due->sender;
    }
    if (due->asset->chain == c) {
        vt_moved_asset(&c->id, &due->asset->id, &payment.asset);
    }
    return payment;
}

static void pay(struct vt_lsim_chain *c, struct vt_lsim_due *due,
                const struct vt_address *to)
{
    const struct vt_lsim_payment payment = payment_of(c, due, to);
    struct vt_address escrow;

    due->is_paid = 1;
    vt_moved_escrow(&c->id, &escrow);
    if (due->asset->chain == c) {
        vt_lsim_add_asset(c->parent, &payment.asset, due->asset->name,
                          due->asset);
    }
    vt_lsim_book(c->parent, due->asset->chain == c ? NULL : &escrow, to,
                 &payment.asset, due->amount);
    vt_lsim_check_payment(c->parent, payment);
}

/* Returns NULL after a violation. */
static struct vt_lsim_due *find_unpaid(struct vt_lsim_chain *c,
                                       const struct vt_lsim_due *like)
{
    struct vt_lsim_exit *e = vt_lsim_exit_of(c);

    for (struct vt_lsim_due *due = e->dues; due < e->dues + e->count; due++) {
        if (!due->is_paid && !due->needs_release && due->kind == like->kind &&
            (due->kind == VT_DUE_ENTRY
                 ? vt_hash_eq(&due->entry, &like->entry) &&
                       vt_address_eq(&due->owner, &like->owner)
                 : due->number == like->number)) {
            return due;
        }
    }
    vt_lsim_violation(c, "paid twice: a claim from %s was not due", c->name);
    return NULL;
}

static void predict_release(struct vt_lsim_chain *c, const struct vt_tx *tx,
                            const struct vt_tx_exit *p)
{
    struct vt_lsim_exit *e = vt_lsim_exit_of(c);
    struct vt_lsim_chain *parent = c->parent;

    if (!e->has_root || parent->time_ms < e->release_ms) {
        vt_lsim_violation(c, "early release: holders could still claim from %s",
                          c->name);
    }
    if (!vt_lsim_tally_governors(
            parent, tx,
            vt_lsim_text(c, "release %s %s %s", c->name,
                         vt_lsim_asset_name(parent, &p->asset),
                         vt_till_address_text(parent, &p->to)))) {
        return;
    }
    for (struct vt_lsim_due *due = e->dues; due < e->dues + e->count; due++) {
        if (is_covered(c, due, p)) {
            pay(c, due, &p->to);
        }
        due->needs_release |=
            due->asset->chain != c && vt_hash_eq(&due->asset->id, &p->asset);
    }
}

static void check_key(struct vt_lsim_chain *c, const struct vt_lsim_due *due,
                      const struct vt_address *to)
{
    vt_lsim_require_key(c->parent,
                        vt_lsim_key_has_ruled(c->parent, to, &due->key), to,
                        "an exit claim");
}

static bool can_be_paid(struct vt_lsim_chain *c, const struct vt_lsim_due *due)
{
    const enum vt_lsim_payee payee =
        vt_lsim_judge_payee(c->parent, payment_of(c, due, &due->owner));

    return payee == VT_PAYEE_HAS_KEY || payee == VT_PAYEE_ACCEPTS;
}

/* A withdrawal goes to its sender if its recipient cannot be paid, or the
 * controls or another key keep it from there. */
static void pay_move(struct vt_lsim_chain *c, enum vt_lsim_due_kind kind,
                     uint64_t number)
{
    struct vt_lsim_due *due =
        find_unpaid(c, &(struct vt_lsim_due){.kind = kind, .number = number});
    const struct vt_address *to;
    int is_home;

    if (due == NULL) {
        return;
    }
    to = &due->owner;
    is_home = due->asset->chain != c;
    if (kind == VT_DUE_WITHDRAWAL &&
        (!can_be_paid(c, due) ||
         !vt_lsim_key_has_ruled(c->parent, to, &due->recipient_key) ||
         (is_home && !vt_lsim_may_arrive(c->parent, &due->asset->id,
                                         &due->sender, to, 0)))) {
        to = &due->sender;
        check_key(c, due, to);
        if (is_home) {
            vt_lsim_check_arrival(c->parent, &due->asset->id, to, to, 0);
        }
    }
    pay(c, due, to);
}

static void predict_exit(struct vt_lsim_chain *c, const struct vt_tx *tx,
                         const struct vt_tx_exit *p)
{
    const int is_award = p->act == VT_EXIT_AWARD;
    struct vt_lsim_due *due;

    if (p->act == VT_EXIT_RELEASE) {
        predict_release(c, tx, p);
    } else if (p->act == VT_EXIT_RETURN_MOVE) {
        pay_move(c, VT_DUE_WITHDRAWAL, p->number);
    } else if (p->act == VT_EXIT_AWARD_MOVE) {
        vt_lsim_violation(c, "unauthorised: a withdrawal from %s was awarded",
                          c->name);
    }
    if (p->act != VT_EXIT_CLAIM && !is_award) {
        return;
    }
    due = find_unpaid(
        c, &(struct vt_lsim_due){.entry = p->entry, .owner = p->owner});
    if (is_award != is_keyless(&p->owner)) {
        vt_lsim_violation(c, "unauthorised: a claim from %s", c->name);
    }
    if (due != NULL &&
        (!is_award || vt_lsim_tally_governors(
                          c->parent, tx,
                          vt_lsim_text(c, "award %s %td", c->name,
                                       due - vt_lsim_exit_of(c)->dues)))) {
        const struct vt_address *to = is_award ? &p->to : &p->owner;

        vt_lsim_check_arrival(c->parent, &p->asset, &p->owner, to,
                              due->was_frozen);
        check_key(c, due, &p->owner);
        pay(c, due, to);
    }
}

int vt_lsim_exit_predict(struct vt_lsim_chain *parent,
                         const struct vt_lsim_outcome *o)
{
    const struct vt_tx_move *move = o->payload;
    const struct vt_tx_exit *exit = o->payload;
    struct vt_lsim_chain *c;

    for (uint32_t i = 1; (c = vt_lsim_chain_at(parent, i)) != NULL; i++) {
        if (o->kind == VT_TX_EXIT && vt_hash_eq(&exit->chain, &c->id)) {
            predict_exit(c, o->tx, exit);
            return 1;
        }
        if (o->kind == VT_TX_MOVE && vt_hash_eq(&move->chain, &c->id) &&
            vt_lsim_exit_of(c)->has_root) {
            pay_move(c,
                     move->act == VT_MOVE_CLAIM ? VT_DUE_WITHDRAWAL
                                                : VT_DUE_DEPOSIT,
                     move->number);
            return 1;
        }
    }
    return 0;
}

static uint64_t escrow_of(struct vt_lsim_chain *c, const struct vt_hash *asset)
{
    struct vt_address escrow;
    struct vt_amount amount;

    vt_moved_escrow(&c->id, &escrow);
    (void)vt_balance_get(c->parent->store->parent, &escrow, asset, &amount);
    return amount.lo;
}

/* The escrow is exactly what is still due. */
void vt_lsim_exit_check(struct vt_lsim_chain *c)
{
    const struct vt_lsim_exit *e = vt_lsim_exit_of(c);
    struct vt_lsim_chain *parent = c->parent;
    struct vt_exit_status status;

    vt_exit_status_load(parent->store, &c->id, &status);
    if (!e->has_root && status.phase != VT_EXIT_EMPTY) {
        return;
    }
    for (const struct vt_lsim_asset *a = parent->assets;
         a < parent->assets + parent->asset_count; a++) {
        uint64_t sum = 0;

        for (uint32_t i = 0; i < e->count; i++) {
            sum += e->dues[i].asset == a && !e->dues[i].is_paid
                       ? e->dues[i].amount
                       : 0;
        }
        if (sum != escrow_of(c, &a->id)) {
            vt_lsim_violation(c,
                              "wrong escrow: %" PRIu64 " %s are locked for "
                              "claims of %" PRIu64 " from %s",
                              escrow_of(c, &a->id), a->name, sum, c->name);
        }
    }
    for (const struct vt_lsim_due *due = e->dues; due < e->dues + e->count;
         due++) {
        /* The subchain's own assets have ended with it. */
        const int is_void = due->asset->chain == c && waits_for_key(c, due);

        vt_lsim_debt(parent,
                     (struct vt_lsim_claim){
                         *payee_of(c, due), due->asset->id,
                         due->is_paid || is_void ? 0 : due->amount, c->fate,
                         vt_lsim_text(c, "the exit of %s", c->name)});
    }
}
