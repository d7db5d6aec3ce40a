/* SPDX-License-Identifier: Apache-2.0
 *
 * batches.c - payouts that pay several withdrawals at once. The batch has the
 * coins, the rate and the signatures. Each withdrawal keeps its own hold, and
 * pays a share of the fee.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

int vt_payout_in_batch(struct vt_ledger_store *store,
                       const struct vt_payout *payout, uint64_t *batch)
{
    return payout->state == VT_PAYOUT_STARTED && payout->coin_count == 0 &&
           vt_batch_of_load(store, payout->number, batch);
}

static void set_limit(struct vt_payout *batch, uint64_t fee_locked)
{
    const uint64_t room =
        vt_units_of(vt_payout_funds(batch)) - batch->amount.lo;

    batch->fee_max = vt_amount_u64(fee_locked < room ? fee_locked : room);
}

void vt_batch_update_limit(struct vt_exec *x, struct vt_payout *batch)
{
    struct vt_payout_batch terms;

    vt_payout_batch_load(x->store, batch->number, &terms);
    set_limit(batch, terms.fee_locked);
}

static uint32_t add_item(struct vt_exec *x, struct vt_payout *batch,
                         struct vt_payout_batch *terms, uint64_t number)
{
    struct vt_batch_item item;
    struct vt_payout one;

    if (!vt_open_payout_load(x->store, batch->network, number, &one) ||
        one.state != VT_PAYOUT_WAITING || one.to_vault != 0 ||
        !vt_hash_eq(&one.asset, &batch->asset)) {
        return VT_TX_NO_PAYOUT;
    }
    batch->amount = vt_amount_add_or_max(batch->amount, one.amount);
    terms->fee_locked =
        vt_units_add(terms->fee_locked, vt_units_of(one.fee_max));
    item = (struct vt_batch_item){one.owner, number, one.amount.lo, ""};
    memcpy(item.to, one.to, sizeof item.to);
    vt_batch_item_save(x->store, batch->number, number, &item);
    vt_batch_of_save(x->store, number, batch->number);
    one.state = VT_PAYOUT_STARTED;
    one.vault = batch->vault;
    one.rate = batch->rate;
    one.rate_count = 0;
    vt_payout_next_attempt(x, &one);
    vt_payout_save(x, &one);
    vt_note_end_payout(x, &one);
    return VT_TX_DONE;
}

uint32_t vt_batch_open(struct vt_exec *x, struct vt_custody *c,
                       struct vt_payout *batch, const uint64_t *numbers,
                       uint32_t count, uint32_t change_count)
{
    struct vt_payout_batch terms = {count, change_count, 0};
    uint32_t code = VT_TX_DONE;

    vt_payout_begin(x, c, &vt_address_outside, batch);
    batch->amount = vt_amount_u64(0);
    for (uint32_t i = 0; i < count && code == VT_TX_DONE; i++) {
        code = add_item(x, batch, &terms, numbers[i]);
    }
    if (code != VT_TX_DONE || vt_payout_funds(batch).hi != 0 ||
        vt_amount_cmp(batch->amount, vt_payout_funds(batch)) > 0) {
        return code != VT_TX_DONE ? code : VT_TX_BAD_REPORT;
    }
    set_limit(batch, terms.fee_locked);
    batch->state = VT_PAYOUT_STARTED;
    vt_payout_next_attempt(x, batch);
    vt_payout_save(x, batch);
    vt_payout_batch_save(x->store, batch->number, &terms);
    return VT_TX_DONE;
}

/* Splits a fee, which is at most the sum of the limits, as evenly as those
 * allow. */
static void share(uint64_t fee, const uint64_t *limits, uint64_t *shares,
                  uint32_t count)
{
    uint32_t open_count = count;

    memset(shares, 0, count * sizeof *shares);
    while (fee > 0 && open_count > 0) {
        const uint64_t step = fee < open_count ? 1 : fee / open_count;

        open_count = 0;
        for (uint32_t i = 0; i < count && fee > 0; i++) {
            const uint64_t room = limits[i] - shares[i];
            const uint64_t part = room < step ? room : step;

            shares[i] += part;
            fee -= part;
            open_count += shares[i] < limits[i];
        }
    }
}

uint32_t vt_batch_end(struct vt_exec *x, struct vt_custody *c,
                      const struct vt_payout *batch, enum vt_payout_state state)
{
    uint64_t numbers[VT_BATCH_MAX];
    uint64_t limits[VT_BATCH_MAX];
    uint64_t shares[VT_BATCH_MAX];
    struct vt_batch_item item;
    struct vt_payout one;
    struct vt_scan scan;
    uint32_t code = VT_TX_DONE;
    uint32_t count = 0;

    vt_batch_item_seek(batch->number, 0, sizeof batch->number, &scan);
    while (count < VT_BATCH_MAX && vt_batch_item_next(x->store, &scan, &item)) {
        vt_own_payout_load(x->store, &item.owner, item.number, &one);
        numbers[count] = item.number;
        limits[count++] = vt_units_of(one.fee_max);
    }
    share(batch->fee.lo, limits, shares, count);
    for (uint32_t i = 0; i < count && code == VT_TX_DONE; i++) {
        vt_open_payout_load(x->store, batch->network, numbers[i], &one);
        one.fee = vt_amount_u64(shares[i]);
        one.rate = batch->rate;
        memcpy(one.reference, batch->reference, sizeof one.reference);
        code = vt_payout_end(x, c, &one, state);
    }
    if (state != VT_PAYOUT_PAID) {
        vt_batch_forget(x, batch->number);
    }
    return code;
}

void vt_batch_forget(struct vt_exec *x, uint64_t number)
{
    uint64_t numbers[VT_BATCH_MAX];
    struct vt_batch_item item;
    struct vt_scan scan;
    uint32_t count = 0;

    vt_batch_item_seek(number, 0, sizeof number, &scan);
    while (count < VT_BATCH_MAX && vt_batch_item_next(x->store, &scan, &item)) {
        numbers[count++] = item.number;
    }
    for (uint32_t i = 0; i < count; i++) {
        vt_batch_item_delete(x->store, number, numbers[i]);
        vt_batch_of_delete(x->store, numbers[i]);
    }
    vt_payout_batch_delete(x->store, number);
}

static struct vt_amount sum_of(const struct vt_outside_coin *coins,
                               uint32_t count)
{
    struct vt_amount sum = {0, 0};

    for (uint32_t i = 0; i < count; i++) {
        sum = vt_amount_add_or_max(sum, vt_amount_u64(coins[i].units));
    }
    return sum;
}

/* The mark keeps the coin from being booked again, as change or as a stray. */
static uint32_t add_change(struct vt_exec *x, const struct vt_custody *c,
                           const struct vt_outside_coin *coin)
{
    struct vt_vault vault;
    uint64_t number;

    if (!vt_vault_of_slot(x, &c->network, coin->slot, &vault) ||
        vault.first_slot != coin->slot || coin->units == 0 ||
        vt_deposit_mark_load(x->store, c->network.number, coin->id, &number)) {
        return VT_TX_BAD_REPORT;
    }
    vt_deposit_mark_save(x->store, c->network.number, coin->id, 0);
    return vt_funds_add(x, c, vault.number, vt_amount_u64(coin->units),
                        coin->id, coin->slot);
}

/* Burns the amounts and the batch's `fee`, books the change, and ends it. */
static uint32_t settle(struct vt_exec *x, struct vt_custody *c,
                       struct vt_payout *batch,
                       const struct vt_outside_coin *change, uint32_t count)
{
    const struct vt_amount gone =
        vt_amount_add_or_max(batch->amount, batch->fee);
    uint32_t code = VT_TX_DONE;

    (void)!vt_amount_sub(c->asset.held, gone, &c->asset.held);
    if (!vt_amount_is_zero(gone)) {
        code = vt_bank_burn(x, &vt_address_outside, &batch->asset, gone,
                            VT_CAUSE(WITHDRAWAL));
    }
    for (uint32_t i = 0; i < count && code == VT_TX_DONE; i++) {
        code = add_change(x, c, &change[i]);
    }
    return code != VT_TX_DONE ? code
                              : vt_payout_end(x, c, batch, VT_PAYOUT_PAID);
}

uint32_t vt_report_batch_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_report_batch *p)
{
    struct vt_payout batch;
    struct vt_custody c;
    int has_passed = 0;
    uint32_t code = vt_require_operator(
        vt_payout_open(x, &vt_address_outside, p->number, &batch, &c), &c, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    batch.fee = vt_amount_u64(p->cost);
    if (p->cost > batch.fee_max.lo ||
        vt_amount_cmp(
            vt_amount_add_or_max(vt_amount_add_or_max(batch.amount, batch.fee),
                                 sum_of(p->change, p->change_count)),
            vt_payout_funds(&batch)) != 0) {
        return VT_TX_BAD_REPORT;
    }
    code = vt_ballot_cast(x, tx, &c.vault, p->number, vt_view_str(""),
                          tx->payload, &has_passed);
    if (!has_passed) {
        return code;
    }
    memcpy(batch.reference, p->reference, sizeof batch.reference);
    vt_recent_keep_payout(x, &c, &batch, p->change, p->change_count);
    return settle(x, &c, &batch, p->change, p->change_count);
}

/* What the transaction took beyond its withdrawals stays in the books under the
 * name of its first coin, so that audits miss it and `cover` can remove it. */
static uint32_t book_spend(struct vt_exec *x, struct vt_custody *c,
                           struct vt_payout *batch,
                           const struct vt_tx_report_spend *p)
{
    struct vt_amount lost;
    uint32_t code = vt_batch_open(x, c, batch, p->paid, p->paid_count, 1);

    if (code != VT_TX_DONE ||
        !vt_amount_sub(vt_payout_funds(batch),
                       vt_amount_add_or_max(batch->amount,
                                            sum_of(p->change, p->change_count)),
                       &lost) ||
        p->cost > lost.lo) {
        return code != VT_TX_DONE ? code : VT_TX_BAD_REPORT;
    }
    batch->fee =
        p->cost < batch->fee_max.lo ? vt_amount_u64(p->cost) : batch->fee_max;
    lost.lo -= batch->fee.lo;
    if (lost.lo > 0 && c->asset.paused == 0) {
        vt_asset_pause(x, &c->asset, VT_PAUSE_SHORTFALL);
    }
    memcpy(batch->reference, p->reference, sizeof batch->reference);
    code = vt_funds_add(x, c, p->vault, lost, p->coins[0].id, p->coins[0].slot);
    code = code != VT_TX_DONE ? code
                              : settle(x, c, batch, p->change, p->change_count);
    vt_batch_forget(x, batch->number);
    return code;
}

uint32_t vt_report_spend_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_report_spend *p)
{
    const struct vt_view reference = vt_view_str(p->reference);
    struct vt_payout batch = {
        .asset = p->asset, .vault = p->vault, .coin_count = p->coin_count};
    struct vt_custody c;
    struct vt_hash name;
    size_t savepoint;
    uint64_t number;
    int has_passed = 0;
    uint32_t code =
        vt_require_operator(vt_custody_load_asset(x, &p->asset, &c), &c, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    /* A loss has the name of its coin, which would then look free again. */
    vt_hash_tagged("VTC/custodyspend/1", &reference, 1, &name);
    if (vt_deposit_mark_load(x->store, c.network.number,
                             vt_view_of(name.b, sizeof name.b), &number)) {
        return VT_TX_VAULT_SHORT;
    }
    code = vt_ballot_cast(x, tx, &c.vault, c.network.number, reference,
                          tx->payload, &has_passed);
    savepoint = vt_store_savepoint(x->store);
    memcpy(batch.coins, p->coins, sizeof batch.coins);
    code = code != VT_TX_DONE ? code : vt_funds_take_coins(x, &batch);
    code = code != VT_TX_DONE ? code : book_spend(x, &c, &batch, p);
    vt_deposit_mark_save(x->store, c.network.number,
                         vt_view_of(name.b, sizeof name.b), 0);
    if (!has_passed) {
        vt_store_rollback(x->store, savepoint);
    }
    return code;
}
