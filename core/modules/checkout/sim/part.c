/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - checkouts in the ledger simulation. Bob is the merchant, and Grace
 * has the claim key. Custody's part books the deposits and the payouts.
 */
#include "modules/custody/sim/part.h"

#include "modules/checkout/checkout.h"

#define ORDERS 3u
#define REFUNDS 3u
#define DUE 100u

struct model {
    struct refund_model {
        int is_known, is_claimed;
        int was_offered, was_sent; /* at the last check */
        int is_deducted;           /* It must not count towards the price. */
        struct vt_tx_withdraw withdrawal;
    } refunds[ORDERS][REFUNDS];
    int is_announced[ORDERS];
    uint64_t arrived[ORDERS], undone[ORDERS]; /* at the last check */
};

static const char *const orders[ORDERS] = {"0", "1", "2"};

static int load(struct vt_lsim_chain *c, const char *order,
                struct vt_checkout *out)
{
    return vt_checkout_load(c->store, &c->actors[VT_BOB], vt_view_str(order),
                            out);
}

static struct vt_tx_checkout_create terms(struct vt_lsim_chain *c,
                                          uint32_t lifetime_ms)
{
    struct vt_tx_checkout_create p = {
        .terms = {.price = {1, 0}, .currency = "USD"},
        .lifetime_ms = lifetime_ms,
        .offer_count = 1,
        .offers = {
            {vt_lsim_set_up_outside(c, VT_MODEL_COINS).asset, {DUE, 0}}}};

    p.terms.reference[0] = vt_lsim_word(c, "order")[0];
    return p;
}

static void create(struct vt_lsim_chain *c)
{
    struct vt_tx_checkout_create p = terms(c, vt_lsim_number(c, "ms"));

    p.offers[0].amount = vt_lsim_amount(c, "due");
    (void)vt_lsim_offer(c, VT_BOB, VT_TX_CHECKOUT_CREATE, &p);
}

/* Creates the step's checkout if it is missing. With `only_once`, one that has
 * had a payment gets no other. */
static void deposit(struct vt_lsim_chain *c, uint32_t amount, int only_once)
{
    const struct vt_tx_checkout_create missing = terms(c, 60000);
    struct vt_tx_report_deposit p = {.asset = vt_lsim_outside_asset(),
                                     .account = c->actors[VT_BOB],
                                     .amount = {amount, 0}};
    struct vt_checkout k;

    vt_lsim_settle(c);
    if (!load(c, missing.terms.reference, &k)) {
        (void)vt_lsim_send(c, VT_BOB, VT_TX_CHECKOUT_CREATE, &missing);
    }
    if (load(c, missing.terms.reference, &k) &&
        (!only_once || k.assets[0].in_time.lo + k.assets[0].late.lo == 0)) {
        p.slot = k.assets[0].slot;
        p.coin = vt_lsim_new_coin(c);
        vt_lsim_operate(c, VT_TX_REPORT_DEPOSIT, &p, 0);
    }
}

static void pay(struct vt_lsim_chain *c)
{
    deposit(c, vt_lsim_number(c, "amount"), 0);
}

static void decide(struct vt_lsim_chain *c)
{
    const struct vt_tx_checkout_decide p = {
        vt_lsim_is(c, "act", "accept")   ? VT_RULING_ACCEPT
        : vt_lsim_is(c, "act", "expire") ? VT_RULING_EXPIRE
                                         : VT_RULING_REVOKE,
        vt_view_str(orders[vt_lsim_number(c, "order")]), vt_view_str("0")};

    deposit(c, DUE / 2, 1);
    (void)vt_lsim_offer(c, VT_BOB, VT_TX_CHECKOUT_DECIDE, &p);
}

static struct vt_tx_checkout_refund refund_terms(struct vt_lsim_chain *c,
                                                 int has_key)
{
    struct vt_tx_checkout_refund p = {.asset = vt_lsim_outside_asset(),
                                      .portion = VT_PORTION_PART,
                                      .amount = {40, 0},
                                      .fee_max = {4, 0},
                                      .deducts_fee = 1,
                                      .destination = "home"};

    p.reference[0] = vt_lsim_word(c, "order")[0];
    p.refund[0] = vt_lsim_word(c, "name")[0];
    if (has_key) {
        p.destination[0] = '\0';
        p.claimant = c->actors[VT_GRACE];
    }
    deposit(c, DUE + 30, 1);
    return p;
}

static void refund(struct vt_lsim_chain *c)
{
    struct vt_tx_checkout_refund p =
        refund_terms(c, vt_lsim_is(c, "to", "key"));

    if (vt_lsim_is(c, "of", "more")) {
        p.amount.lo = 2 * DUE;
        vt_lsim_deposit(c, VT_MODEL_COINS, VT_BOB, 2 * DUE, 1);
    } else if (!vt_lsim_is(c, "of", "part")) {
        p.portion =
            vt_lsim_is(c, "of", "all") ? VT_PORTION_ALL : VT_PORTION_EXCESS;
        p.amount.lo = 0;
    }
    if (vt_lsim_is(c, "times", "2")) {
        (void)vt_lsim_send(c, VT_BOB, VT_TX_CHECKOUT_REFUND, &p);
    }
    (void)vt_lsim_offer(c, VT_BOB, VT_TX_CHECKOUT_REFUND, &p);
}

static void claim(struct vt_lsim_chain *c)
{
    const struct vt_tx_checkout_refund offer = refund_terms(c, 1);
    struct vt_tx_checkout_claim p = {.merchant = c->actors[VT_BOB],
                                     .reference = {offer.reference[0]},
                                     .refund = {offer.refund[0]},
                                     .destination = "home"};

    (void)vt_lsim_send(c, VT_BOB, VT_TX_CHECKOUT_REFUND, &offer);
    (void)vt_lsim_offer(c, vt_lsim_is(c, "as", "customer") ? VT_GRACE : VT_DAVE,
                        VT_TX_CHECKOUT_CLAIM, &p);
}

/* Offers a refund, and undoes a new payment of the same checkout. */
static void undo(struct vt_lsim_chain *c)
{
    const struct vt_tx_checkout_refund offer = refund_terms(c, 1);
    struct vt_tx_report_undone p = {.network = VT_LSIM_NETWORK};
    struct vt_checkout_payment payment;
    struct vt_checkout k;
    struct vt_scan scan;

    deposit(c, 30, 0);
    (void)vt_lsim_send(c, VT_BOB, VT_TX_CHECKOUT_REFUND, &offer);
    if (!load(c, offer.reference, &k)) {
        return;
    }
    vt_checkout_payment_seek(k.number, 0, sizeof k.number, &scan);
    while (vt_checkout_payment_next(c->store, &scan, &payment)) {
        p.number = payment.deposit;
    }
    vt_lsim_pause_outside(c);
    (void)vt_lsim_send(c, VT_ERIN, VT_TX_REPORT_UNDONE, &p);
    (void)vt_lsim_offer(c, VT_FRANK, VT_TX_REPORT_UNDONE, &p);
    vt_lsim_resume_outside(c);
}

static void forge_update(struct vt_lsim_chain *c)
{
    if (vt_lsim_offer(c, VT_BOB, VT_TX_CHECKOUT_UPDATE,
                      &(struct vt_tx_checkout_update){"0"}) == VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: a user of %s ran a timer", c->name);
    }
}

#define ORDER "order:0|1|2"
#define REFUND ORDER " name:0|1|2"
const struct vt_lsim_generator vt_checkout_create_generators[] = {
    {"create-checkout", ORDER " due:100|100|100|0 ms:60000|1000", .run = create,
     .rarity = 1},
    {"pay-checkout", ORDER " amount:30|70|100|150", .run = pay, .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_checkout_decide_generators[] = {
    {"decide-checkout", ORDER " act:accept|expire|revoke", .run = decide,
     .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_checkout_refund_generators[] = {
    {"refund-checkout",
     REFUND " of:part|excess|all|more to:address|address|key times:1|2",
     .run = refund},
    {"undo-checkout-payment", REFUND, .run = undo, .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_checkout_claim_generators[] = {
    {"claim-refund", REFUND " as:customer|customer|stranger", .run = claim,
     .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_checkout_update_generators[] = {
    {"forge-checkout-update", "", .run = forge_update, .rarity = 4}, {0}};

/* ---- the model ----------------------------------------------------------- */

/* The chain measures an excess or a rest, and `check` bounds the result. */
static void predict_refund(struct vt_lsim_chain *c,
                           const struct vt_tx_checkout_refund *p)
{
    struct model *m = vt_lsim_data(c, &vt_checkout_sim);
    const int order = p->reference[0] - '0';
    const int name = p->refund[0] - '0';
    struct vt_tx_withdraw *w = &m->refunds[order][name].withdrawal;
    struct vt_shop_refund refund;
    struct vt_checkout k;

    if (m->refunds[order][name].is_known) {
        return;
    }
    m->refunds[order][name].is_known = 1;
    (void)load(c, p->reference, &k);
    vt_shop_refund_load(c->store, k.number, vt_view_str(p->refund), &refund);
    *w = (struct vt_tx_withdraw){p->asset, p->amount, p->fee_max, ""};
    w->amount.lo =
        (p->portion == VT_PORTION_PART ? p->amount : refund.amount).lo -
        p->fee_max.lo;
    if (p->destination[0] != '\0') {
        m->refunds[order][name].is_claimed = 1;
        vt_lsim_expect_withdrawal(c, &c->actors[VT_BOB], w);
    }
}

static void predict_claim(struct vt_lsim_chain *c, const struct vt_tx *tx,
                          const struct vt_tx_checkout_claim *p)
{
    struct model *m = vt_lsim_data(c, &vt_checkout_sim);
    const int order = p->reference[0] - '0';
    const int name = p->refund[0] - '0';

    if (!vt_address_eq(&tx->sender, &c->actors[VT_GRACE]) ||
        m->refunds[order][name].is_claimed++ > 0) {
        vt_lsim_violation(
            c,
            "unauthorised: a refund on %s was claimed twice or without a key",
            c->name);
    }
    vt_lsim_expect_withdrawal(c, &p->merchant,
                              &m->refunds[order][name].withdrawal);
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    if (o->kind == VT_TX_CHECKOUT_REFUND &&
        vt_address_eq(&o->tx->sender, &c->actors[VT_BOB])) {
        predict_refund(c, o->payload);
    } else if (o->kind == VT_TX_CHECKOUT_CLAIM) {
        predict_claim(c, o->tx, o->payload);
    }
}

/* Reads custody's own record of what has reached the checkout's slot. */
static uint64_t sum_deposits(struct vt_lsim_chain *c,
                             const struct vt_checkout *k, uint64_t *undone)
{
    struct vt_checkout_payment payment;
    struct vt_recent_deposit recent;
    struct vt_deposit d;
    struct vt_scan scan;
    uint64_t sum = 0;

    vt_recent_deposit_seek(VT_LSIM_NETWORK, 0, sizeof(uint32_t), &scan);
    while (vt_recent_deposit_next(c->store, &scan, &recent)) {
        sum += recent.deposit.slot == k->assets[0].slot
                   ? recent.deposit.units.lo
                   : 0;
    }
    *undone = 0;
    vt_checkout_payment_seek(k->number, 0, sizeof k->number, &scan);
    while (vt_checkout_payment_next(c->store, &scan, &payment)) {
        vt_own_deposit_load(c->store, &k->merchant, payment.deposit, &d);
        *undone += d.state == VT_DEPOSIT_UNDONE ? d.amount.lo : 0;
    }
    return sum;
}

/* What a refund has taken from the payments by a withdrawal. */
static uint64_t taken_by(struct vt_lsim_chain *c, const struct vt_checkout *k,
                         uint32_t name, struct vt_shop_refund *refund)
{
    struct vt_payout payout;

    if (!vt_shop_refund_load(c->store, k->number, vt_view_str(orders[name]),
                             refund)) {
        *refund = (struct vt_shop_refund){0};
        return 0;
    }
    return vt_own_payout_load(c->store, &k->merchant, refund->payout,
                              &payout) &&
                   payout.state <= VT_PAYOUT_PAID
               ? payout.amount.lo + refund->fee_max.lo
               : 0;
}

/* Returns the sum of the refunds that do not count towards the price: those
 * before an undone deposit, or before a payment to an emptied checkout. */
static uint64_t check_refunds(struct vt_lsim_chain *c,
                              const struct vt_checkout *k, uint64_t arrived,
                              uint64_t undone)
{
    struct model *m = vt_lsim_data(c, &vt_checkout_sim);
    const int order = k->terms.reference[0] - '0';
    const int is_undone = undone > m->undone[order];
    uint64_t sum = 0, earlier = 0, deducted = 0;
    struct vt_shop_refund refund;
    int restarts;

    for (uint32_t i = 0; i < REFUNDS; i++) {
        earlier +=
            m->refunds[order][i].was_sent ? taken_by(c, k, i, &refund) : 0;
    }
    restarts = is_undone ||
               (arrived > m->arrived[order] && earlier >= m->arrived[order]);
    for (uint32_t i = 0; i < REFUNDS; i++) {
        struct refund_model *r = &m->refunds[order][i];
        const uint64_t taken = taken_by(c, k, i, &refund);
        const int is_offered = refund.payout == 0 && refund.expires_ms != 0;

        if (is_undone && r->was_offered && is_offered) {
            vt_lsim_violation(c,
                              "offer outlives an undone payment: of %s on %s",
                              k->terms.reference, c->name);
        }
        r->is_deducted |= restarts && r->was_sent;
        r->was_offered = is_offered;
        r->was_sent = taken != 0;
        sum += taken;
        deducted += r->is_deducted ? taken : 0;
    }
    if (sum > arrived + undone) {
        vt_lsim_violation(c, "refund beyond the payments: of %s on %s",
                          k->terms.reference, c->name);
    }
    m->arrived[order] = arrived;
    m->undone[order] = undone;
    return deducted;
}

static void check_order(struct vt_lsim_chain *c, const struct vt_checkout *k)
{
    const struct vt_checkout_asset *a = &k->assets[0];
    uint64_t undone;
    const uint64_t arrived = sum_deposits(c, k, &undone);
    const uint64_t deducted = check_refunds(c, k, arrived, undone);

    if (arrived != a->in_time.lo + a->late.lo) {
        vt_lsim_violation(c, "wrong checkout: %s miscounts the payments of %s",
                          c->name, k->terms.reference);
    }
    if ((k->announced == VT_CHECKOUT_PAID ||
         k->announced == VT_CHECKOUT_OVERPAID) &&
        !k->is_accepted && !k->has_news &&
        (a->in_time.lo < a->due.lo || arrived < a->due.lo + deducted)) {
        vt_lsim_violation(c, "unpaid checkout announced as paid: %s on %s",
                          k->terms.reference, c->name);
    }
}

static void check(struct vt_lsim_chain *c)
{
    struct model *m = vt_lsim_data(c, &vt_checkout_sim);
    struct vt_checkout k;

    for (uint32_t i = 0; i < ORDERS; i++) {
        if (load(c, orders[i], &k)) {
            check_order(c, &k);
            vt_lsim_count_timers(c, VT_TX_CHECKOUT_UPDATE,
                                 k.announced != 0 && !m->is_announced[i]);
            m->is_announced[i] = k.announced != 0;
        }
    }
}

/* An offer locks nothing, but the merchant must be able to end it. */
static void drain(struct vt_lsim_chain *c)
{
    struct vt_shop_refund refund;
    struct vt_checkout k;

    for (uint32_t i = 0; i < ORDERS * REFUNDS; i++) {
        const struct vt_tx_checkout_decide p = {
            VT_RULING_REVOKE, vt_view_str(orders[i / REFUNDS]),
            vt_view_str(orders[i % REFUNDS])};

        if (load(c, orders[i / REFUNDS], &k) &&
            vt_shop_refund_load(c->store, k.number, p.refund, &refund) &&
            refund.payout == 0 && refund.expires_ms != 0) {
            vt_lsim_post(c, VT_BOB, VT_TX_CHECKOUT_DECIDE, &p);
        }
    }
}

const struct vt_lsim_part vt_checkout_sim = {.data_size = sizeof(struct model),
                                             .predict = predict,
                                             .check = check,
                                             .drain = drain};
