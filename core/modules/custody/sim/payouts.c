/* SPDX-License-Identifier: Apache-2.0
 *
 * payouts.c - withdrawals and sweeps in the ledger simulation.
 */
#include "modules/bank/bank.h"

#include "modules/custody/sim/part.h"

int vt_lsim_next_payout(struct vt_lsim_chain *c, uint64_t number,
                        struct vt_payout *out)
{
    struct vt_custody_counts counts;
    struct vt_payout payout;
    struct vt_scan scan;
    int is_found = 0;

    vt_custody_counts_load(c->store, &counts);
    for (uint32_t network = 1; network <= counts.networks; network++) {
        vt_open_payout_seek(network, number + 1, sizeof network, &scan);
        if (vt_open_payout_next(c->store, &scan, &payout) &&
            (!is_found || payout.number < out->number)) {
            *out = payout;
            is_found = 1;
        }
    }
    return is_found;
}

/* The payout that has the outside transaction: this one, or its batch. */
static struct vt_payout payer_of(struct vt_lsim_chain *c,
                                 struct vt_payout payout)
{
    uint64_t batch;

    if (vt_batch_of_load(c->store, payout.number, &batch)) {
        vt_own_payout_load(c->store, &vt_address_outside, batch, &payout);
    }
    return payout;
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

/* The oldest open payout, after an attempt to bring one to this state. The
 * model needs the earlier steps to be final; see model.c. */
static struct vt_payout oldest(struct vt_lsim_chain *c,
                               enum vt_payout_state state)
{
    struct vt_payout payout = {0};

    vt_lsim_settle(c);
    if (!vt_lsim_next_payout(c, 0, &payout)) {
        const struct vt_tx_withdraw p = withdrawal(c, VT_CAROL, 50);

        (void)vt_lsim_send(c, VT_CAROL, VT_TX_WITHDRAW, &p);
    }
    if (vt_lsim_next_payout(c, 0, &payout) && payout.state < state) {
        approve(c, &payout, 1, 0);
        (void)vt_lsim_next_payout(c, 0, &payout);
    }
    return state == VT_PAYOUT_STARTED ? payer_of(c, payout) : payout;
}

static void withdraw_from_accounts(struct vt_lsim_chain *c)
{
    const enum vt_lsim_actor user = vt_lsim_user(c, "by");
    const struct vt_tx_withdraw p = {vt_lsim_accounts_asset(),
                                     vt_lsim_amount(c, "amount"),
                                     {4, 0},
                                     "elsewhere"};

    vt_lsim_deposit(c, VT_MODEL_ACCOUNTS, user, 100, 1);
    (void)vt_lsim_offer(c, user, VT_TX_WITHDRAW, &p);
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

/* A reorganisation has removed a payout that was paid. */
static void revert(struct vt_lsim_chain *c)
{
    struct vt_tx_report_note note = {.network = VT_LSIM_NETWORK,
                                     .reason = VT_NOTE_UNDONE};
    struct vt_recent_payout recent;
    struct vt_payout last = {0};
    struct vt_scan scan;
    uint8_t name[8];

    (void)oldest(c, VT_PAYOUT_STARTED);
    vt_lsim_finish_payouts(c);
    vt_lsim_pause_outside(c);
    vt_recent_payout_seek(note.network, 0, sizeof note.network, &scan);
    while (vt_recent_payout_next(c->store, &scan, &recent)) {
        last = recent.payout;
    }
    vt_put_u64(name, last.number);
    note.account = last.owner;
    note.name = vt_view_of(name, sizeof name);
    (void)vt_lsim_send(c, VT_ERIN, VT_TX_REPORT_NOTE, &note);
    (void)vt_lsim_send(c, VT_GRACE, VT_TX_PAYOUT_SIGN,
                       &(struct vt_tx_payout_sign){last.owner, last.number,
                                                   last.attempt,
                                                   vt_view_str("again")});
    (void)vt_lsim_propose(
        c, VT_TX_WITHDRAW_CANCEL,
        &(struct vt_tx_withdraw_cancel){last.owner, last.number});
    vt_lsim_resume_outside(c);
}

static void boost(struct vt_lsim_chain *c)
{
    const enum vt_lsim_actor user = vt_lsim_user(c, "by");
    struct vt_payout payout;

    vt_lsim_provide_outside_funds(c, user);
    payout = oldest(c, VT_PAYOUT_WAITING);
    (void)vt_lsim_offer(
        c, user, VT_TX_PAYOUT_BOOST,
        &(struct vt_tx_payout_boost){payout.owner, payout.number, payout.asset,
                                     vt_lsim_amount(c, "add")});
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
    vt_lsim_settle(c); /* The model must not take it for a merge. */
    (void)vt_lsim_offer(c, VT_ALICE, VT_TX_CUSTODY_SWEEP, &p);
}

static void approve_oldest(struct vt_lsim_chain *c)
{
    const struct vt_payout payout = payer_of(c, oldest(c, VT_PAYOUT_WAITING));

    approve(c, &payout, vt_lsim_number(c, "rate"), 1);
}

static void sign(struct vt_lsim_chain *c)
{
    const struct vt_payout payout = oldest(c, VT_PAYOUT_STARTED);
    const struct vt_tx_payout_sign p = {payout.owner, payout.number,
                                        payout.attempt, vt_view_str("signed")};

    vt_lsim_operate(c, VT_TX_PAYOUT_SIGN, &p, 1);
}

void vt_lsim_report_payout(struct vt_lsim_chain *c,
                           const struct vt_payout *payout, int is_paid,
                           int is_step)
{
    const uint32_t cost = is_step ? vt_lsim_number(c, "cost") : 1;
    const struct vt_payout payer = payer_of(c, *payout);
    struct vt_tx_report_payout p = {.owner = payer.owner,
                                    .number = payer.number,
                                    .is_paid = (uint8_t)is_paid};

    if (vt_address_eq(&payer.owner, &vt_address_outside)) {
        vt_lsim_report_batch(c, &payer, cost, is_step);
        return;
    }
    if (payer.coin_count > 0) {
        p.cost = vt_amount_u64(cost);
        p.coin = vt_lsim_new_coin(c);
    }
    vt_lsim_operate(c, VT_TX_REPORT_PAYOUT, &p, is_step);
}

static void report_oldest(struct vt_lsim_chain *c)
{
    const struct vt_payout payout = oldest(c, VT_PAYOUT_STARTED);

    vt_lsim_report_payout(c, &payout, vt_lsim_is(c, "outcome", "paid"), 1);
}

const struct vt_lsim_generator vt_withdraw_generators[] = {
    {"withdraw", "by:user amount:amount", .run = withdraw},
    {"withdraw-from-accounts", "by:user amount:4|30|98|99",
     .run = withdraw_from_accounts, .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_withdraw_cancel_generators[] = {
    {"cancel-withdrawal", "as:owner|governors", .run = cancel, .rarity = 1},
    {"revert-payout", "", .run = revert, .rarity = 4},
    {0}};
const struct vt_lsim_generator vt_withdraw_raise_generators[] = {
    {"raise-outside-fee", "to:3|9|20", .run = raise_fee, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_payout_boost_generators[] = {
    {"boost-payout", "by:user add:0|1|3|20", .run = boost, .rarity = 1}, {0}};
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

void vt_lsim_finish_payouts(struct vt_lsim_chain *c)
{
    struct vt_payout payout = {0};

    vt_lsim_settle(c);
    while (vt_lsim_next_payout(c, payout.number, &payout)) {
        if (payout.state == VT_PAYOUT_STARTED) {
            vt_lsim_report_payout(c, &payout, 1, 0);
        }
    }
}

/* The return of an unlisted token is paid, or it would be a stray again. */
void vt_lsim_end_payouts(struct vt_lsim_chain *c)
{
    struct vt_payout payout = {0};
    struct vt_stray stray;

    while (vt_lsim_next_payout(c, payout.number, &payout)) {
        const struct vt_tx_withdraw_cancel p = {payout.owner, payout.number};
        const enum vt_lsim_actor owner = owner_of(c, &payout);

        if (payout.state == VT_PAYOUT_STARTED) {
            continue;
        }
        if (vt_returned_stray_load(c->store, payout.number, &stray)) {
            approve(c, &payout, 1, 0);
        } else {
            vt_lsim_post(c,
                         vt_address_eq(&c->actors[owner], &p.owner) ? owner
                                                                    : VT_ALICE,
                         VT_TX_WITHDRAW_CANCEL, &p);
        }
    }
    vt_lsim_finish_payouts(c);
}
