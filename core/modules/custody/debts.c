/* SPDX-License-Identifier: Apache-2.0
 *
 * debts.c - what accounts owe for deposits that were undone after they had
 * spent them.
 *
 * Until somebody covers a debt, the asset's supply exceeds its reserves, so the
 * asset stays paused and what is collected is burned. Afterwards it goes to the
 * creditor.
 */
#include "modules/custody/private.h"

/* Further debts of one account wait for a `debt_settle`. */
#define DEBTS_READ_MAX 16u

static const struct vt_address nobody;

static int is_covered(const struct vt_deposit_debt *debt)
{
    return !vt_address_eq(&debt->creditor, &nobody);
}

static void save(struct vt_exec *x, const struct vt_deposit_debt *debt)
{
    if (vt_amount_is_zero(debt->amount)) {
        vt_deposit_debt_delete(x->store, &debt->asset, &debt->account,
                               debt->number);
    } else {
        vt_deposit_debt_save(x->store, &debt->asset, &debt->account,
                             debt->number, debt);
    }
}

void vt_debt_add(struct vt_exec *x, const struct vt_deposit *deposit,
                 struct vt_amount amount)
{
    struct vt_amount uncovered;

    save(x, &(struct vt_deposit_debt){.account = deposit->account,
                                      .number = deposit->number,
                                      .asset = deposit->asset,
                                      .decimals = deposit->decimals,
                                      .amount = amount});
    vt_uncovered_debt_load(x->store, &deposit->asset, &uncovered);
    vt_uncovered_debt_save(x->store, &deposit->asset,
                           vt_amount_add_or_max(uncovered, amount));
}

int vt_asset_has_uncovered_debts(struct vt_exec *x, const struct vt_hash *asset)
{
    struct vt_amount uncovered;

    return x->rules->version >= VT_RULES_DEBTS &&
           vt_uncovered_debt_load(x->store, asset, &uncovered) &&
           !vt_amount_is_zero(uncovered);
}

/* Brings the supply that much nearer to the reserves. */
static uint32_t burn(struct vt_exec *x, const struct vt_address *payer,
                     const struct vt_hash *asset, struct vt_amount amount)
{
    const uint32_t code =
        vt_bank_burn(x, payer, asset, amount, VT_CAUSE(DEPOSIT));
    struct vt_amount uncovered;

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_uncovered_debt_load(x->store, asset, &uncovered);
    if (vt_amount_cmp(uncovered, amount) > 0) {
        vt_uncovered_debt_save(x->store, asset,
                               vt_amount_left(uncovered, amount));
    } else {
        vt_uncovered_debt_delete(x->store, asset);
    }
    return VT_TX_DONE;
}

/* Changes nothing if it fails. */
static uint32_t collect(struct vt_exec *x, struct vt_deposit_debt *debt)
{
    const struct vt_amount part = vt_amount_smaller(
        debt->amount, vt_bank_balance(x, &debt->account, &debt->asset));
    const size_t savepoint = vt_store_savepoint(x->store);
    uint32_t code;

    if (vt_amount_is_zero(part)) {
        return VT_TX_NO_FUNDS;
    }
    code = is_covered(debt)
               ? vt_bank_send(x, &debt->account, &debt->creditor, &debt->asset,
                              part, NULL, VT_CAUSE(DEPOSIT))
               : burn(x, &debt->account, &debt->asset, part);
    if (code != VT_TX_DONE) {
        vt_store_rollback(x->store, savepoint);
        return code;
    }
    debt->amount = vt_amount_left(debt->amount, part);
    save(x, debt);
    return VT_TX_DONE;
}

/* Returns how many of the account's first debts it has read. */
static size_t load_debts(struct vt_exec *x, const struct vt_deposit *deposit,
                         struct vt_deposit_debt out[DEBTS_READ_MAX])
{
    struct vt_scan scan;
    size_t count = 0;

    vt_deposit_debt_seek(&deposit->asset, &deposit->account, 0,
                         VT_HASH_LEN + VT_ADDRESS_LEN, &scan);
    while (x->rules->version >= VT_RULES_DEBTS && count < DEBTS_READ_MAX &&
           vt_deposit_debt_next(x->store, &scan, &out[count])) {
        count++;
    }
    return count;
}

struct vt_amount vt_debts_uncovered(struct vt_exec *x,
                                    const struct vt_deposit *deposit)
{
    struct vt_deposit_debt debts[DEBTS_READ_MAX];
    const size_t count = load_debts(x, deposit, debts);
    struct vt_amount sum = {0, 0};

    for (size_t i = 0; i < count; i++) {
        if (!is_covered(&debts[i])) {
            sum = vt_amount_add_or_max(sum, debts[i].amount);
        }
    }
    return sum;
}

/* The reserves come before any creditor. */
void vt_debts_collect(struct vt_exec *x, const struct vt_deposit *deposit)
{
    struct vt_deposit_debt debts[DEBTS_READ_MAX];
    const size_t count = load_debts(x, deposit, debts);

    for (int covered = 0; covered <= 1; covered++) {
        for (size_t i = 0; i < count; i++) {
            if (is_covered(&debts[i]) == covered) {
                (void)collect(x, &debts[i]);
            }
        }
    }
}

uint32_t vt_debt_settle_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_debt_settle *p)
{
    struct vt_deposit_debt debt;
    struct vt_deposit deposit;

    if (!vt_own_deposit_load(x->store, &p->account, p->number, &deposit) ||
        !vt_deposit_debt_load(x->store, &deposit.asset, &p->account, p->number,
                              &debt)) {
        return VT_TX_NO_DEBT;
    }
    /* A debtor that covers its own debt only pays it. */
    if (p->act == VT_DEBT_COLLECT || vt_address_eq(&tx->sender, &p->account)) {
        return collect(x, &debt);
    }
    if (is_covered(&debt)) {
        return VT_TX_NO_DEBT;
    }
    debt.creditor = tx->sender;
    save(x, &debt);
    return burn(x, &tx->sender, &debt.asset, debt.amount);
}
