/* SPDX-License-Identifier: Apache-2.0
 *
 * recent.c - what is kept of final deposits and payouts, so that the books can
 * be put right after a reorganisation below the depth.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

#define KEPT_MS (7 * VT_CUSTODY_DAY_MS)
/* For each new entry, so that a backlog shrinks. */
#define DROPPED_MAX 2u

static int is_old(const struct vt_exec *x, uint64_t time_ms)
{
    return (uint64_t)x->block.time_ms >= time_ms + KEPT_MS;
}

static int drop_old_deposit(struct vt_exec *x, uint32_t network)
{
    struct vt_recent_deposit oldest;
    struct vt_scan scan;

    vt_recent_deposit_seek(network, 0, sizeof network, &scan);
    if (!vt_recent_deposit_next(x->store, &scan, &oldest) ||
        !is_old(x, oldest.deposit.time_ms)) {
        return 0;
    }
    vt_recent_deposit_delete(x->store, network, oldest.deposit.number);
    return 1;
}

void vt_recent_keep_deposit(struct vt_exec *x, const struct vt_custody *c,
                            const struct vt_stray *funds)
{
    uint32_t dropped = 0;

    if (!vt_custody_has_checks(x)) {
        return;
    }
    while (dropped < DROPPED_MAX && drop_old_deposit(x, funds->network)) {
        dropped++;
    }
    vt_recent_deposit_save(
        x->store, funds->network, funds->number,
        &(struct vt_recent_deposit){*funds, c->network.height});
}

static void forget_payout(struct vt_exec *x, const struct vt_payout *payout)
{
    vt_recent_payout_delete(x->store, payout->network, payout->number);
    vt_note_end_payout(x, payout);
    if (vt_payout_is_batch(payout)) {
        vt_batch_forget(x, payout->number);
    } else if (vt_amount_is_zero(payout->amount)) {
        vt_returned_stray_delete(x->store, payout->number);
    }
}

static int drop_old_payout(struct vt_exec *x, uint32_t network)
{
    struct vt_recent_payout oldest;
    struct vt_scan scan;

    vt_recent_payout_seek(network, 0, sizeof network, &scan);
    if (!vt_recent_payout_next(x->store, &scan, &oldest) ||
        !is_old(x, oldest.payout.changed_ms)) {
        return 0;
    }
    forget_payout(x, &oldest.payout);
    return 1;
}

/* With coins, an earlier attempt may have been mined. Its fee as the limit
 * gives that transaction again, for which the signatures may not be valid. */
void vt_recent_keep_payout(struct vt_exec *x, const struct vt_custody *c,
                           const struct vt_payout *payout,
                           const struct vt_outside_coin *change,
                           uint32_t change_count)
{
    struct vt_recent_payout recent = {.payout = *payout,
                                      .change_count = change_count,
                                      .height = c->network.height};
    uint32_t dropped = 0;

    if (!vt_custody_has_checks(x)) {
        return;
    }
    while (dropped < DROPPED_MAX && drop_old_payout(x, payout->network)) {
        dropped++;
    }
    for (uint32_t i = 0; i < change_count; i++) {
        recent.change[i] = change[i];
    }
    recent.payout.state = VT_PAYOUT_PAID;
    recent.payout.rate_count = 0;
    recent.payout.changed_ms = (uint64_t)x->block.time_ms;
    if (vt_custody_has_coins(c)) {
        recent.payout.fee_max = payout->fee;
    }
    if (vt_custody_has_coins(c) && payout->attempt > 1) {
        vt_payout_next_attempt(x, &recent.payout);
    }
    vt_recent_payout_save(x->store, payout->network, payout->number, &recent);
}

static uint32_t refund(struct vt_exec *x, const struct vt_address *owner,
                       uint64_t number)
{
    struct vt_amount amount;
    struct vt_payout payout;

    vt_own_payout_load(x->store, owner, number, &payout);
    amount = vt_amount_add_or_max(vt_payout_principal(&payout), payout.fee);
    payout.state = VT_PAYOUT_CANCELLED;
    payout.fee = vt_amount_u64(0);
    payout.changed_ms = (uint64_t)x->block.time_ms;
    vt_own_payout_save(x->store, owner, number, &payout);
    return vt_payout_is_batch(&payout) || vt_amount_is_zero(amount)
               ? VT_TX_DONE
               : vt_bank_mint(x, owner, &payout.asset, amount,
                              VT_CAUSE(WITHDRAWAL));
}

static uint32_t remove_change(struct vt_exec *x, const struct vt_custody *c,
                              const struct vt_outside_coin *coin)
{
    struct vt_vault vault;

    (void)vt_vault_of_slot(x, &c->network, coin->slot, &vault);
    vt_deposit_mark_delete(x->store, c->network.number, coin->id);
    return vt_funds_remove(x, c, vault.number, vt_amount_u64(coin->units),
                           coin->id);
}

/* Its change must be free, so later payouts are reverted first. */
uint32_t vt_recent_revert(struct vt_exec *x, struct vt_custody *c,
                          const struct vt_payout *paid)
{
    struct vt_recent_payout recent;
    const struct vt_payout *payout = &recent.payout;
    struct vt_batch_item item;
    struct vt_scan scan;
    uint32_t code;

    if (!vt_recent_payout_load(x->store, paid->network, paid->number,
                               &recent) ||
        ((uint64_t)x->block.time_ms < paid->changed_ms + VT_REVERT_AFTER_MS &&
         !vt_note_says_undone(x, paid))) {
        return VT_TX_NO_PAYOUT;
    }
    code = vt_funds_restore(x, c, payout);
    for (uint32_t i = 0; i < recent.change_count && code == VT_TX_DONE; i++) {
        code = remove_change(x, c, &recent.change[i]);
    }
    vt_batch_item_seek(payout->number, 0, sizeof payout->number, &scan);
    while (code == VT_TX_DONE && vt_batch_item_next(x->store, &scan, &item)) {
        code = refund(x, &item.owner, item.number);
    }
    c->asset.held = vt_amount_add_or_max(
        c->asset.held,
        vt_amount_add_or_max(vt_payout_principal(payout), payout->fee));
    vt_outside_asset_save(x->store, &payout->asset, &c->asset);
    forget_payout(x, payout);
    return code != VT_TX_DONE ? code
                              : refund(x, &payout->owner, payout->number);
}

static uint32_t undo(struct vt_exec *x, const struct vt_stray *funds)
{
    struct vt_outside_asset asset;
    struct vt_stray stray;
    struct vt_custody c;

    vt_recent_deposit_delete(x->store, funds->network, funds->number);
    vt_deposit_mark_delete(x->store, funds->network, funds->coin);
    (void)vt_note_end_deposit(x, funds);
    if (vt_open_stray_load(x->store, funds->network, &funds->account,
                           funds->number, &stray)) {
        vt_stray_unlist(x, &stray);
        return VT_TX_DONE;
    }
    if (!vt_asset_of_token(x, funds->network, funds->token, &asset) ||
        vt_custody_load_asset(x, &asset.asset, &c) != VT_TX_DONE) {
        return VT_TX_NOT_OUTSIDE;
    }
    return c.asset.paused == 0 ? VT_TX_NOT_PAUSED
                               : vt_deposit_undo(x, &c, funds);
}

/* The mark goes too, so the deposit is credited anew if it is mined again. A
 * vote counts only until the operators next go back. */
uint32_t vt_report_undone_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_report_undone *p)
{
    struct vt_recent_deposit recent;
    struct vt_custody c;
    uint8_t resets[4];
    size_t savepoint;
    int has_passed = 0;
    uint32_t code =
        vt_require_operator(vt_custody_load(x, p->network, &c), &c, tx);

    if (code != VT_TX_DONE ||
        !vt_recent_deposit_load(x->store, p->network, p->number, &recent)) {
        return code != VT_TX_DONE ? code : VT_TX_REPORTED;
    }
    vt_put_u32(resets, c.network.resets);
    code = vt_ballot_cast(x, tx, &c.vault, p->number, vt_view_str(""),
                          vt_view_of(resets, sizeof resets), &has_passed);
    savepoint = vt_store_savepoint(x->store);
    code = code != VT_TX_DONE ? code : undo(x, &recent.deposit);
    if (!has_passed) {
        vt_store_rollback(x->store, savepoint);
    }
    return code;
}
