/* SPDX-License-Identifier: Apache-2.0
 *
 * debts.c - deposits that are undone after they were spent, in the ledger
 * simulation.
 */
#include "modules/custody/sim/part.h"

#define DEPOSIT 40u

static const struct vt_address nobody;

static void seek_debts(struct vt_scan *scan)
{
    vt_deposit_debt_seek(&(struct vt_hash){{0}}, &nobody, 0, 0, scan);
}

static void settle(struct vt_lsim_chain *c, enum vt_lsim_actor by,
                   uint64_t number, enum vt_debt_act act)
{
    const struct vt_tx_debt_settle p = {act, c->actors[VT_CAROL], number};

    (void)vt_lsim_offer(c, by, VT_TX_DEBT_SETTLE, &p);
}

/* Carol passes most of her funds to Dave, who may cover her debt with them. */
static void undo_spent_deposit(struct vt_lsim_chain *c)
{
    struct vt_tx_transfer payment = {.to = c->actors[VT_DAVE],
                                     .asset = vt_lsim_outside_asset()};
    struct vt_tx_report_undone undone = {.network = VT_LSIM_NETWORK};
    struct vt_custody_counts counts;
    uint64_t balance;

    vt_lsim_deposit(c, VT_MODEL_COINS, VT_CAROL, DEPOSIT, 1);
    vt_custody_counts_load(c->store, &counts);
    undone.number = counts.deposits;
    balance = vt_lsim_balance(c, &c->actors[VT_CAROL], &payment.asset);
    payment.amount = vt_amount_u64(balance - balance % 7);
    (void)vt_lsim_send(c, VT_CAROL, VT_TX_TRANSFER, &payment);
    vt_lsim_pause_outside(c);
    (void)vt_lsim_send(c, VT_ERIN, VT_TX_REPORT_UNDONE, &undone);
    (void)vt_lsim_send(c, VT_FRANK, VT_TX_REPORT_UNDONE, &undone);
    if (vt_lsim_is(c, "then", "cover")) {
        settle(c, VT_DAVE, undone.number, VT_DEBT_COVER);
    } else {
        payment.to = c->actors[VT_CAROL];
        payment.amount = vt_amount_u64(DEPOSIT / 2);
        (void)vt_lsim_send(c, VT_DAVE, VT_TX_TRANSFER, &payment);
        settle(c, VT_DAVE, undone.number, VT_DEBT_COLLECT);
    }
    vt_lsim_resume_outside(c);
}

const struct vt_lsim_generator vt_debt_settle_generators[] = {
    {"undo-spent-deposit", "then:cover|collect", .run = undo_spent_deposit,
     .rarity = 3},
    {0}};

/* The model takes a whole deposit back. What the debtor has more than that, its
 * creditor or the reserves have less. */
void vt_lsim_check_debts(struct vt_lsim_chain *c)
{
    struct vt_lsim_custody *m = vt_lsim_data(c, &vt_custody_sim);
    struct vt_deposit_debt debt;
    struct vt_scan scan;

    while (m->debt_count > 0) {
        debt = m->debts[--m->debt_count];
        vt_lsim_book(c, &debt.account, &debt.creditor, &debt.asset,
                     debt.amount.lo);
    }
    seek_debts(&scan);
    while (m->debt_count < VT_LSIM_DEBTS_MAX &&
           vt_deposit_debt_next(c->store, &scan, &debt)) {
        m->debts[m->debt_count++] = debt;
        vt_lsim_book(c, &debt.creditor, &debt.account, &debt.asset,
                     debt.amount.lo);
    }
}

void vt_lsim_clear_debts(struct vt_lsim_chain *c)
{
    struct vt_deposit_debt debt;
    struct vt_scan scan;

    seek_debts(&scan);
    while (vt_deposit_debt_next(c->store, &scan, &debt)) {
        const uint32_t user =
            vt_address_find(c->actors, VT_LSIM_USERS, &debt.account);

        if (user != UINT32_MAX && vt_address_eq(&debt.creditor, &nobody)) {
            vt_lsim_deposit(c, VT_MODEL_COINS, (enum vt_lsim_actor)user,
                            (uint32_t)debt.amount.lo + VT_LSIM_AMOUNT_MIN, 1);
        }
    }
}
