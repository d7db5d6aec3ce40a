/* SPDX-License-Identifier: Apache-2.0
 *
 * model.c - what custody's transactions do to the users' funds.
 *
 * The chain gives out numbers and chooses batches and merges, so the model
 * reads those from the store, and computes all amounts itself. The store may be
 * some blocks ahead, so a step that changes a payout first waits for earlier
 * steps.
 */
#include "modules/custody/sim/part.h"

#include <inttypes.h>

static struct vt_lsim_custody *model_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_custody_sim);
}

static uint64_t place_of(struct vt_lsim_chain *c, uint64_t number, uint64_t max)
{
    if (number >= max) {
        vt_lsim_violation(c,
                          "too many: %s has more payouts or deposits than "
                          "the model",
                          c->name);
    }
    return number < max ? number : 0;
}

static struct vt_lsim_payout *payout_at(struct vt_lsim_chain *c,
                                        uint64_t number)
{
    return &model_of(c)->payouts[place_of(c, number, VT_LSIM_PAYOUTS_MAX)];
}

static struct vt_lsim_deposit *deposit_at(struct vt_lsim_chain *c,
                                          uint64_t number)
{
    return &model_of(c)->deposits[place_of(c, number, VT_LSIM_DEPOSITS_MAX)];
}

static int has_accounts(const struct vt_hash *asset)
{
    const struct vt_hash id = vt_lsim_accounts_asset();

    return vt_hash_eq(asset, &id);
}

static struct vt_hash asset_of(const struct vt_lsim_deposit *deposit)
{
    return deposit->has_accounts ? vt_lsim_accounts_asset()
                                 : vt_lsim_outside_asset();
}

/* Counts an operator's vote on the subject with this number and name. */
static int has_passed(struct vt_lsim_chain *c, const struct vt_tx *tx,
                      uint64_t number, struct vt_view name)
{
    if (vt_lsim_account_name(c, &tx->sender) != NULL) {
        vt_lsim_violation(c, "unauthorised: a user of %s sent %s", c->name,
                          vt_tx_kind_name(tx->kind));
    }
    return vt_lsim_tally(c, tx,
                         vt_lsim_text(c, "%u %" PRIu64 " %.*s", tx->kind,
                                      number, (int)name.len,
                                      (const char *)name.ptr),
                         VT_LSIM_QUORUM);
}

/* ---- requests ------------------------------------------------------------ */

static void expect_payout(struct vt_lsim_chain *c, struct vt_lsim_payout terms)
{
    struct vt_lsim_custody *m = model_of(c);
    struct vt_payout payout;
    struct vt_scan scan;

    vt_own_payout_seek(&terms.owner, m->last_payout + 1, VT_ADDRESS_LEN, &scan);
    if (!vt_own_payout_next(c->store, &scan, &payout)) {
        vt_lsim_violation(c, "wrong payout: a request on %s has none", c->name);
        return;
    }
    m->last_payout = payout.number;
    terms.is_known = 1;
    *payout_at(c, payout.number) = terms;
}

void vt_lsim_expect_withdrawal(struct vt_lsim_chain *c,
                               const struct vt_address *owner,
                               const struct vt_tx_withdraw *p)
{
    expect_payout(
        c, (struct vt_lsim_payout){.owner = *owner,
                                   .asset = p->asset,
                                   .amount = p->amount.lo,
                                   .fee_max = has_accounts(&p->asset)
                                                  ? VT_LSIM_WITHDRAWAL_FEE
                                                  : p->fee_max.lo});
}

/* The withdrawal whose limit the chain has lowered, or NULL. */
static struct vt_lsim_payout *find_merging(struct vt_lsim_chain *c)
{
    struct vt_payout payout;

    for (uint64_t number = model_of(c)->last_payout; number > 0; number--) {
        struct vt_lsim_payout *terms = payout_at(c, number);

        if (vt_own_payout_load(c->store, &terms->owner, number, &payout) &&
            payout.fee_max.lo < terms->fee_max) {
            return terms;
        }
    }
    return NULL;
}

/* What the merges of this block lock must be what their withdrawal gives up. */
static void predict_merges(struct vt_lsim_chain *c)
{
    struct vt_lsim_payout *terms = find_merging(c);
    struct vt_payout merge;
    struct vt_scan scan;

    if (terms == NULL) {
        return;
    }
    vt_own_payout_seek(&terms->owner, model_of(c)->last_payout + 1,
                       VT_ADDRESS_LEN, &scan);
    while (vt_own_payout_next(c->store, &scan, &merge) && merge.to_vault != 0 &&
           merge.requested_ms == c->time_ms) {
        terms->fee_max -= merge.fee_max.lo;
        expect_payout(c, (struct vt_lsim_payout){.owner = terms->owner,
                                                 .asset = terms->asset,
                                                 .fee_max = merge.fee_max.lo,
                                                 .is_sweep = 1});
    }
}

static void predict_raise(struct vt_lsim_chain *c, const struct vt_tx *tx,
                          const struct vt_tx_withdraw_raise *p)
{
    struct vt_lsim_payout *terms = payout_at(c, p->number);

    if (!vt_address_eq(&terms->owner, &tx->sender)) {
        vt_lsim_violation(
            c, "unauthorised: a stranger raised an outside fee on %s", c->name);
    }
    terms->fee_max = p->fee_max.lo;
}

/* ---- outcomes ------------------------------------------------------------ */

static void charge(struct vt_lsim_chain *c, struct vt_lsim_payout *terms,
                   int is_paid)
{
    if (!terms->is_known) {
        return;
    }
    if (terms->fee > terms->fee_max || terms->is_paid) {
        vt_lsim_violation(
            c, "beyond the signed outside fee: or paid twice on %s", c->name);
    }
    terms->is_paid = (uint8_t)is_paid;
    vt_lsim_book(c, &terms->owner, NULL, &terms->asset,
                 (is_paid ? terms->amount : 0) + terms->fee);
}

/* With accounts, the operators keep a withdrawal's fee even if it fails. */
static void predict_payout(struct vt_lsim_chain *c,
                           const struct vt_tx_report_payout *p)
{
    struct vt_lsim_payout *terms = payout_at(c, p->number);

    terms->fee = has_accounts(&terms->asset) && !terms->is_sweep
                     ? terms->fee_max
                 : p->is_paid ? p->cost.lo
                              : 0;
    charge(c, terms, p->is_paid);
}

/* The limit of a payout that the model does not follow is the chain's. */
static struct vt_lsim_payout *member_of(struct vt_lsim_chain *c,
                                        const struct vt_batch_item *item)
{
    struct vt_lsim_payout *terms = payout_at(c, item->number);
    struct vt_payout payout;

    if (!terms->is_known) {
        vt_own_payout_load(c->store, &item->owner, item->number, &payout);
        terms->fee_max = payout.fee_max.lo;
    }
    return terms;
}

/* The withdrawals take turns to pay one unit, each up to its limit. */
static void predict_batch(struct vt_lsim_chain *c,
                          const struct vt_tx_report_batch *p)
{
    struct vt_lsim_payout *members[VT_BATCH_MAX];
    struct vt_batch_item item;
    struct vt_scan scan;
    uint64_t left = p->cost;
    uint32_t count = 0;

    vt_batch_item_seek(p->number, 0, sizeof p->number, &scan);
    while (count < VT_BATCH_MAX && vt_batch_item_next(c->store, &scan, &item)) {
        members[count++] = member_of(c, &item);
    }
    for (uint64_t turn = 0; left > 0 && turn < p->cost * count; turn++) {
        struct vt_lsim_payout *terms = members[turn % count];

        if (terms->fee < terms->fee_max) {
            terms->fee++;
            left--;
        }
    }
    if (left > 0) {
        vt_lsim_violation(c, "beyond the signed outside fee: on %s", c->name);
    }
    for (uint32_t i = 0; i < count; i++) {
        members[i]->batch = p->number;
        charge(c, members[i], 1);
    }
}

/* The generator names one withdrawal. What it cannot pay is the vault's loss.
 */
static void predict_spend(struct vt_lsim_chain *c,
                          const struct vt_tx_report_spend *p)
{
    struct vt_lsim_payout *terms = payout_at(c, p->paid[0]);

    terms->fee = p->cost < terms->fee_max ? p->cost : terms->fee_max;
    charge(c, terms, 1);
}

/* ---- deposits ------------------------------------------------------------ */

static void credit(struct vt_lsim_chain *c, struct vt_lsim_deposit *deposit)
{
    const struct vt_hash asset = asset_of(deposit);

    if (deposit->is_credited) {
        vt_lsim_violation(c, "credited twice: a deposit on %s", c->name);
    }
    deposit->is_credited = 1;
    vt_lsim_book(c, NULL, &deposit->account, &asset, deposit->units);
}

static struct vt_lsim_deposit *record(struct vt_lsim_chain *c, uint32_t network,
                                      struct vt_view coin, uint64_t units)
{
    uint64_t number;

    vt_deposit_mark_load(c->store, network, coin, &number);
    *deposit_at(c, number) =
        (struct vt_lsim_deposit){.units = (uint32_t)units,
                                 .has_accounts = network != VT_LSIM_NETWORK,
                                 .is_known = 1,
                                 .is_listed = 1};
    return deposit_at(c, number);
}

static void predict_deposit(struct vt_lsim_chain *c,
                            const struct vt_tx_report_deposit *p)
{
    struct vt_lsim_deposit *deposit;
    struct vt_outside_asset asset;

    vt_outside_asset_load(c->store, &p->asset, &asset);
    deposit = record(c, asset.terms.network, p->coin, p->amount.lo);
    deposit->account = p->account;
    credit(c, deposit);
}

/* What no operator has reported is a surplus. */
static void predict_claim(struct vt_lsim_chain *c, const struct vt_tx *tx,
                          const struct vt_tx_stray_claim *p)
{
    struct vt_lsim_deposit *stray = deposit_at(c, p->number);
    struct vt_tx_withdraw w = {.fee_max = p->fee_max};

    if (!stray->is_known && model_of(c)->surplus_votes-- == 0) {
        vt_lsim_violation(c, "unknown stray: one was claimed on %s", c->name);
    } else if (!stray->is_known) {
        *stray = (struct vt_lsim_deposit){.units = VT_LSIM_SURPLUS,
                                          .has_accounts = 1,
                                          .is_known = 1,
                                          .is_listed = 1};
    }
    if (!vt_address_eq(&tx->sender, &p->account) &&
        (p->destination[0] != '\0' || stray->units < VT_LSIM_AMOUNT_MIN)) {
        vt_lsim_violation(c, "unauthorised: a stranger claimed a stray on %s",
                          c->name);
    }
    stray->account = p->account;
    w.asset = asset_of(stray);
    if (stray->is_listed) {
        credit(c, stray);
        w.amount = p->units;
    }
    if (p->destination[0] != '\0') {
        vt_lsim_expect_withdrawal(c, &p->account, &w);
    }
}

static void predict_undone(struct vt_lsim_chain *c, uint64_t number)
{
    struct vt_lsim_deposit *deposit = deposit_at(c, number);
    const struct vt_hash asset = asset_of(deposit);

    if (deposit->is_credited) {
        vt_lsim_book(c, &deposit->account, NULL, &asset, deposit->units);
    }
    *deposit = (struct vt_lsim_deposit){0};
}

/* ---- the hooks ----------------------------------------------------------- */

static void predict_report(struct vt_lsim_chain *c,
                           const struct vt_lsim_outcome *o)
{
    const struct vt_tx_report_deposit *deposit = o->payload;
    const struct vt_tx_report_stray *stray = o->payload;
    const struct vt_tx_report_undone *undone = o->payload;
    const struct vt_tx_report_payout *payout = o->payload;
    const struct vt_tx_report_batch *batch = o->payload;
    const struct vt_tx_report_spend *spend = o->payload;
    const struct vt_view none = vt_view_str("");

    if (o->kind == VT_TX_REPORT_DEPOSIT &&
        has_passed(c, o->tx, 0, deposit->coin)) {
        predict_deposit(c, deposit);
    } else if (o->kind == VT_TX_REPORT_STRAY &&
               has_passed(c, o->tx, 0, stray->coin)) {
        record(c, stray->network, stray->coin, stray->units.lo)->is_listed =
            stray->token[0] == '\0';
    } else if (o->kind == VT_TX_REPORT_UNDONE &&
               has_passed(c, o->tx, undone->number, none)) {
        predict_undone(c, undone->number);
    } else if (o->kind == VT_TX_REPORT_PAYOUT &&
               has_passed(c, o->tx, payout->number, none)) {
        predict_payout(c, payout);
    } else if (o->kind == VT_TX_REPORT_BATCH &&
               has_passed(c, o->tx, batch->number, none)) {
        predict_batch(c, batch);
    } else if (o->kind == VT_TX_REPORT_SPEND &&
               has_passed(c, o->tx, 0, vt_view_str(spend->reference))) {
        predict_spend(c, spend);
    }
}

static void add_asset(struct vt_lsim_chain *c, const struct vt_hash *id)
{
    const struct vt_hash coins = vt_lsim_outside_asset();

    if (has_accounts(id) || vt_hash_eq(id, &coins)) {
        vt_lsim_add_asset(c, id, has_accounts(id) ? "ACC" : "OUT", NULL);
    }
}

void vt_lsim_predict_custody(struct vt_lsim_chain *c,
                             const struct vt_lsim_outcome *o)
{
    if (o->kind == VT_TX_REPORT_ASSET) {
        add_asset(c, &((const struct vt_tx_report_asset *)o->payload)->asset);
    } else if (o->kind == VT_TX_CUSTODY_COVER) {
        const struct vt_tx_custody_cover *p = o->payload;

        vt_lsim_book(c, &o->tx->sender, NULL, &p->asset, p->amount.lo);
    } else if (o->kind == VT_TX_WITHDRAW) {
        vt_lsim_expect_withdrawal(c, &o->tx->sender, o->payload);
    } else if (o->kind == VT_TX_CUSTODY_SWEEP) {
        const struct vt_tx_custody_sweep *p = o->payload;

        expect_payout(c, (struct vt_lsim_payout){.owner = o->tx->sender,
                                                 .asset = p->asset,
                                                 .fee_max = p->fee_max.lo,
                                                 .is_sweep = 1});
    } else if (o->kind == VT_TX_WITHDRAW_RAISE) {
        predict_raise(c, o->tx, o->payload);
    } else if (o->kind == VT_TX_PAYOUT_BOOST) {
        const struct vt_tx_payout_boost *p = o->payload;

        payout_at(c, p->number)->fee_max += p->amount.lo;
        vt_lsim_book(c, &o->tx->sender, &p->owner, &p->asset, p->amount.lo);
    } else if (o->kind == VT_TX_WITHDRAW_CANCEL) {
        const struct vt_tx_withdraw_cancel *p = o->payload;

        payout_at(c, p->number)->may_be_reverted |=
            vt_address_find(c->actors, c->governors, &o->tx->sender) !=
            UINT32_MAX;
    } else if (o->kind == VT_TX_BATCH_START) {
        predict_merges(c);
    } else if (o->kind == VT_TX_STRAY_ASSIGN) {
        model_of(c)->surplus_votes +=
            ((const struct vt_tx_stray_assign *)o->payload)->number == 0;
    } else if (o->kind == VT_TX_STRAY_CLAIM) {
        predict_claim(c, o->tx, o->payload);
    } else {
        predict_report(c, o);
    }
}

/* The model does not count the votes on a revert, but a governor must have
 * asked for it. */
static void check_terms(struct vt_lsim_chain *c, uint64_t number)
{
    struct vt_lsim_payout *terms = payout_at(c, number);
    struct vt_payout payout;

    vt_own_payout_load(c->store, &terms->owner, number, &payout);
    if (terms->is_paid && payout.state == VT_PAYOUT_CANCELLED &&
        (terms->may_be_reverted ||
         payout_at(c, terms->batch)->may_be_reverted)) {
        vt_lsim_book(c, NULL, &terms->owner, &terms->asset,
                     terms->amount + terms->fee);
        terms->is_paid = 0;
        terms->fee = 0;
    }
    if (terms->is_paid != (payout.state == VT_PAYOUT_PAID) ||
        payout.fee_max.lo != terms->fee_max || payout.fee.lo != terms->fee ||
        (!terms->is_sweep && payout.amount.lo != terms->amount)) {
        vt_lsim_violation(c,
                          "wrong payout: number %" PRIu64
                          " on %s is not what was signed and reported",
                          number, c->name);
    }
}

static void check_holds(struct vt_lsim_chain *c, struct vt_hash asset)
{
    struct vt_payout payout = {0};
    struct vt_amount locked;

    (void)vt_balance_get(c->store->parent, &vt_address_outside, &asset,
                         &locked);
    while (vt_lsim_next_payout(c, payout.number, &payout)) {
        const uint64_t amount =
            (payout.to_vault == 0 ? payout.amount.lo : 0) + payout.fee_max.lo;

        if (!vt_hash_eq(&payout.asset, &asset) ||
            vt_address_eq(&payout.owner, &vt_address_outside)) {
            continue;
        }
        if (!payout_at(c, payout.number)->is_known &&
            vt_lsim_account_name(c, &payout.owner) != NULL) {
            vt_lsim_violation(
                c, "wrong payout: nobody asked for number %" PRIu64 " on %s",
                payout.number, c->name);
        }
        locked.lo -= amount;
        vt_lsim_hold(c, (struct vt_lsim_claim){
                            payout.owner, asset, amount, "a withdrawal",
                            vt_lsim_text(c, "payout %" PRIu64, payout.number)});
    }
    if (locked.lo != 0) {
        vt_lsim_violation(c,
                          "wrong escrow of payouts: the custody account on %s "
                          "differs from them",
                          c->name);
    }
}

void vt_lsim_check_payouts(struct vt_lsim_chain *c)
{
    for (uint64_t number = 1; number <= model_of(c)->last_payout; number++) {
        if (payout_at(c, number)->is_known) {
            check_terms(c, number);
        }
    }
    check_holds(c, vt_lsim_outside_asset());
    check_holds(c, vt_lsim_accounts_asset());
}
