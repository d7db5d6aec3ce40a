/* SPDX-License-Identifier: Apache-2.0
 *
 * payouts.c - withdrawals and sweeps in the ledger simulation.
 */
#include "modules/bank/bank.h"

#include "modules/custody/sim/part.h"

#include <inttypes.h>

/* Returns 0 if no payout with this number or a higher one is open. */
static int find_open(struct vt_lsim_chain *c, uint64_t number,
                     struct vt_payout *out)
{
    struct vt_scan scan;

    vt_open_payout_seek(VT_LSIM_NETWORK, number, sizeof(uint32_t), &scan);
    return vt_open_payout_next(c->store, &scan, out);
}

static enum vt_lsim_actor owner_of(const struct vt_lsim_chain *c,
                                   const struct vt_payout *payout)
{
    return vt_address_find(c->actors, VT_LSIM_ACTORS, &payout->owner) %
           VT_LSIM_ACTORS;
}

static struct vt_tx_withdraw withdrawal(struct vt_lsim_chain *c,
                                        enum vt_lsim_actor user,
                                        uint32_t amount)
{
    vt_lsim_provide_outside_funds(c, user);
    return (struct vt_tx_withdraw){
        vt_lsim_outside_asset(), {amount, 0}, {4, 0}, "elsewhere"};
}

static void approve(struct vt_lsim_chain *c, const struct vt_payout *payout,
                    uint32_t rate, int is_step)
{
    const struct vt_tx_payout_approve p = {payout->owner, payout->number, rate};

    vt_lsim_operate(c, VT_TX_PAYOUT_APPROVE, &p, is_step);
}

/* The oldest open payout, after an attempt to bring one to this state. */
static struct vt_payout oldest(struct vt_lsim_chain *c,
                               enum vt_payout_state state)
{
    struct vt_payout payout = {0};

    if (!find_open(c, 0, &payout)) {
        const struct vt_tx_withdraw p = withdrawal(c, VT_CAROL, 50);

        (void)vt_lsim_send(c, VT_CAROL, VT_TX_WITHDRAW, &p);
    }
    if (find_open(c, 0, &payout) && payout.state < state) {
        approve(c, &payout, 1, 0);
        (void)find_open(c, 0, &payout);
    }
    return payout;
}

static void withdraw(struct vt_lsim_chain *c)
{
    const struct vt_tx_withdraw p =
        withdrawal(c, vt_lsim_user(c, "by"), vt_lsim_number(c, "amount"));

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_WITHDRAW, &p);
}

static void cancel(struct vt_lsim_chain *c)
{
    const struct vt_payout payout = oldest(c, VT_PAYOUT_WAITING);
    const struct vt_tx_withdraw_cancel p = {payout.owner, payout.number};

    if (vt_lsim_is(c, "as", "governors")) {
        (void)vt_lsim_propose(c, VT_TX_WITHDRAW_CANCEL, &p);
    } else {
        (void)vt_lsim_offer(c, owner_of(c, &payout), VT_TX_WITHDRAW_CANCEL, &p);
    }
}

static void raise_fee(struct vt_lsim_chain *c)
{
    const struct vt_payout payout = oldest(c, VT_PAYOUT_WAITING);
    const struct vt_tx_withdraw_raise p = {payout.number, payout.asset,
                                           vt_lsim_amount(c, "to")};

    (void)vt_lsim_offer(c, owner_of(c, &payout), VT_TX_WITHDRAW_RAISE, &p);
}

static void sweep(struct vt_lsim_chain *c)
{
    const struct vt_tx_custody_sweep p = {
        vt_lsim_outside_asset(), vt_lsim_number(c, "vault"), {4, 0}};

    vt_lsim_provide_outside_funds(c, VT_ALICE);
    (void)vt_lsim_offer(c, VT_ALICE, VT_TX_CUSTODY_SWEEP, &p);
}

static void approve_oldest(struct vt_lsim_chain *c)
{
    const struct vt_payout payout = oldest(c, VT_PAYOUT_WAITING);

    approve(c, &payout, vt_lsim_number(c, "rate"), 1);
}

static void sign(struct vt_lsim_chain *c)
{
    const struct vt_payout payout = oldest(c, VT_PAYOUT_STARTED);
    const struct vt_tx_payout_sign p = {payout.owner, payout.number,
                                        payout.attempt, vt_view_str("signed")};

    vt_lsim_operate(c, VT_TX_PAYOUT_SIGN, &p, 1);
}

static void report(struct vt_lsim_chain *c, const struct vt_payout *payout,
                   int is_step)
{
    const struct vt_tx_report_payout p = {
        .owner = payout->owner,
        .number = payout->number,
        .is_paid = !is_step || vt_lsim_is(c, "outcome", "paid"),
        .cost = vt_amount_u64(is_step ? vt_lsim_number(c, "cost") : 1),
        .coin = vt_lsim_new_coin(c)};

    vt_lsim_operate(c, VT_TX_REPORT_PAYOUT, &p, is_step);
}

static void report_oldest(struct vt_lsim_chain *c)
{
    const struct vt_payout payout = oldest(c, VT_PAYOUT_STARTED);

    report(c, &payout, 1);
}

const struct vt_lsim_generator vt_withdraw_generators[] = {
    {"withdraw", "by:user amount:amount", .run = withdraw}, {0}};
const struct vt_lsim_generator vt_withdraw_cancel_generators[] = {
    {"cancel-withdrawal", "as:owner|governors", .run = cancel, .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_withdraw_raise_generators[] = {
    {"raise-outside-fee", "to:3|9|20", .run = raise_fee, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_custody_sweep_generators[] = {
    {"sweep", "vault:1|1|2", .run = sweep, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_payout_approve_generators[] = {
    {"approve-payout", "rate:1|2|5", .run = approve_oldest}, {0}};
const struct vt_lsim_generator vt_payout_sign_generators[] = {
    {"sign-payout", "", .run = sign, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_report_payout_generators[] = {
    {"report-payout", "outcome:paid|paid|failed cost:1|4|9",
     .run = report_oldest},
    {0}};

/* Returns an empty entry for a number that nobody has asked for. */
static struct vt_lsim_payout *signed_terms(struct vt_lsim_chain *c,
                                           uint64_t number)
{
    struct vt_lsim_custody *m = vt_lsim_data(c, &vt_custody_sim);

    return &m->payouts[number <= m->payout_count ? number : 0];
}

static void predict_report(struct vt_lsim_chain *c, const struct vt_tx *tx,
                           const struct vt_tx_report_payout *p)
{
    const struct vt_lsim_payout *terms = signed_terms(c, p->number);
    const struct vt_hash id = vt_lsim_outside_asset();

    if (!vt_lsim_tally(c, tx, vt_lsim_text(c, "payout %" PRIu64, p->number),
                       VT_LSIM_QUORUM) ||
        !p->is_paid) {
        return;
    }
    if (p->cost.lo > terms->fee_max) {
        vt_lsim_violation(c, "beyond the signed outside fee: on %s", c->name);
    }
    vt_lsim_book(c, &terms->owner, NULL, &id, terms->amount + p->cost.lo);
}

void vt_lsim_predict_payout(struct vt_lsim_chain *c,
                            const struct vt_lsim_outcome *o)
{
    struct vt_lsim_custody *m = vt_lsim_data(c, &vt_custody_sim);

    if (o->kind == VT_TX_WITHDRAW) {
        const struct vt_tx_withdraw *p = o->payload;

        m->payouts[++m->payout_count] =
            (struct vt_lsim_payout){o->tx->sender, p->amount.lo, p->fee_max.lo};
    } else if (o->kind == VT_TX_CUSTODY_SWEEP) {
        const struct vt_tx_custody_sweep *p = o->payload;

        m->payouts[++m->payout_count] =
            (struct vt_lsim_payout){o->tx->sender, 0, p->fee_max.lo};
    } else if (o->kind == VT_TX_WITHDRAW_RAISE) {
        const struct vt_tx_withdraw_raise *p = o->payload;
        struct vt_lsim_payout *terms = signed_terms(c, p->number);

        if (!vt_address_eq(&terms->owner, &o->tx->sender)) {
            vt_lsim_violation(
                c, "unauthorised: a stranger raised an outside fee on %s",
                c->name);
        }
        terms->fee_max = p->fee_max.lo;
    } else if (o->kind == VT_TX_REPORT_PAYOUT) {
        predict_report(c, o->tx, o->payload);
    }
}

void vt_lsim_check_payouts(struct vt_lsim_chain *c)
{
    const struct vt_hash id = vt_lsim_outside_asset();
    struct vt_payout payout = {0};
    struct vt_amount locked;

    (void)vt_balance_get(c->store->parent, &vt_address_outside, &id, &locked);
    while (find_open(c, payout.number + 1, &payout)) {
        const struct vt_lsim_payout *terms = signed_terms(c, payout.number);
        const uint64_t amount = terms->amount + terms->fee_max;

        if (!vt_address_eq(&payout.owner, &terms->owner) ||
            payout.fee_max.lo != terms->fee_max ||
            (terms->amount > 0 && payout.amount.lo != terms->amount)) {
            vt_lsim_violation(c,
                              "wrong payout: number %" PRIu64
                              " on %s is not what was signed",
                              payout.number, c->name);
        }
        locked.lo -= amount;
        vt_lsim_hold(c, (struct vt_lsim_claim){
                            payout.owner, id, amount, "a withdrawal",
                            vt_lsim_text(c, "payout %" PRIu64, payout.number)});
    }
    if (locked.lo != 0) {
        vt_lsim_violation(c,
                          "wrong escrow of payouts: the custody account on %s "
                          "differs from them",
                          c->name);
    }
}

void vt_lsim_end_payouts(struct vt_lsim_chain *c)
{
    struct vt_payout payout = {0};

    while (find_open(c, payout.number + 1, &payout)) {
        if (payout.state == VT_PAYOUT_STARTED) {
            report(c, &payout, 0);
        } else {
            vt_lsim_post(
                c, owner_of(c, &payout), VT_TX_WITHDRAW_CANCEL,
                &(struct vt_tx_withdraw_cancel){payout.owner, payout.number});
        }
    }
}
