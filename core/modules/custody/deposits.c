/* SPDX-License-Identifier: Apache-2.0
 *
 * deposits.c - deposit addresses, and the credit of what arrives there.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

uint32_t vt_deposit_open_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_deposit_open *p)
{
    struct vt_deposit_address address;
    struct vt_custody c;
    struct vt_deposit_slot slot;
    const uint32_t code = vt_custody_load(x, p->network, &c);

    (void)tx;
    if (code != VT_TX_DONE) {
        return code;
    }
    /* A credit cannot be refused, because the coins have arrived by then. */
    if (vt_exec_check_recipient(x, &p->account) != VT_TX_DONE) {
        return VT_TX_DEAD_RECIPIENT;
    }
    vt_deposit_address_load(x->store, p->network, &p->account, &address);
    if (address.vault == c.vault.number) {
        return VT_TX_DONE;
    }
    slot = (struct vt_deposit_slot){c.vault.first_slot + c.vault.slot_count++,
                                    c.vault.number, p->account};
    if (slot.slot >= VT_SLOTS_MAX) {
        return VT_TX_CUSTODY_FULL;
    }
    address =
        (struct vt_deposit_address){.slot = slot.slot, .vault = slot.vault};
    vt_vault_save(x->store, p->network, c.vault.number, &c.vault);
    vt_deposit_slot_save(x->store, p->network, slot.slot, &slot);
    vt_new_slot_save(x->store, p->network, slot.slot, &slot);
    vt_deposit_address_save(x->store, p->network, &p->account, &address);
    return VT_TX_DONE;
}

uint32_t vt_report_address_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_report_address *p)
{
    struct vt_deposit_address address;
    struct vt_custody c;
    struct vt_deposit_slot slot;
    int has_passed = 0;
    uint32_t code =
        vt_require_operator(vt_custody_load(x, p->network, &c), &c, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (!vt_new_slot_load(x->store, p->network, p->slot, &slot)) {
        return VT_TX_REPORTED;
    }
    if (!vt_outside_address_is_good(&c.network.ledger, p->destination)) {
        return VT_TX_BAD_DESTINATION;
    }
    code = vt_ballot_cast(x, tx, &c.vault, (uint64_t)p->network << 32 | p->slot,
                          vt_view_str(""), tx->payload, &has_passed);
    if (!has_passed) {
        return code;
    }
    vt_new_slot_delete(x->store, p->network, p->slot);
    vt_deposit_address_load(x->store, p->network, &slot.account, &address);
    if (address.slot == p->slot) {
        memcpy(address.address, p->destination, sizeof address.address);
        memcpy(address.memo, p->memo, sizeof address.memo);
        vt_deposit_address_save(x->store, p->network, &slot.account, &address);
    }
    return VT_TX_DONE;
}

/* Changes nothing if the deposit has to wait. */
static uint32_t credit(struct vt_exec *x, struct vt_outside_asset *asset,
                       struct vt_deposit *deposit)
{
    if (asset->paused != 0) {
        return VT_TX_ASSET_PAUSED;
    }
    if (!vt_daily_add(asset, &asset->deposited, deposit->amount)) {
        return VT_TX_DAILY_LIMIT;
    }
    (void)!vt_amount_sub(asset->delayed, deposit->amount, &asset->delayed);
    deposit->state = VT_DEPOSIT_CREDITED;
    /* It cannot overflow, because `held` did not. */
    return vt_bank_mint(x, &deposit->account, &asset->asset, deposit->amount,
                        VT_CAUSE(DEPOSIT));
}

static uint32_t record(struct vt_exec *x, struct vt_custody *c,
                       const struct vt_tx_report_deposit *p, uint32_t vault)
{
    const struct vt_view symbol = c->asset.terms.symbol;
    struct vt_deposit deposit = {.account = p->account,
                                 .state = VT_DEPOSIT_DELAYED,
                                 .asset = p->asset,
                                 .decimals = c->asset.terms.decimals,
                                 .amount = p->amount,
                                 .time_ms = (uint64_t)x->block.time_ms};
    struct vt_custody_counts counts;

    if (!vt_amount_add(c->asset.held, p->amount, &c->asset.held)) {
        return VT_TX_OVERFLOW;
    }
    c->asset.delayed = vt_amount_add_or_max(c->asset.delayed, p->amount);
    vt_custody_counts_load(x->store, &counts);
    deposit.number = ++counts.deposits;
    memcpy(deposit.symbol, symbol.ptr, symbol.len);
    memcpy(deposit.reference, p->reference, sizeof deposit.reference);
    if (credit(x, &c->asset, &deposit) != VT_TX_DONE) {
        vt_late_deposit_save(x->store, &p->asset, deposit.number, &deposit);
    }
    vt_own_deposit_save(x->store, &p->account, deposit.number, &deposit);
    vt_deposit_mark_save(x->store, c->network.number, p->coin, deposit.number);
    vt_custody_counts_save(x->store, &counts);
    vt_outside_asset_save(x->store, &p->asset, &c->asset);
    return vt_funds_add(x, c, vault, p->amount, p->coin, p->slot);
}

uint32_t vt_report_deposit_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_report_deposit *p)
{
    struct vt_custody c;
    struct vt_deposit_slot slot;
    uint64_t number;
    int has_passed = 0;
    uint32_t code =
        vt_require_operator(vt_custody_load_asset(x, &p->asset, &c), &c, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_deposit_mark_load(x->store, c.network.number, p->coin, &number)) {
        return VT_TX_REPORTED;
    }
    if (!vt_deposit_slot_load(x->store, c.network.number, p->slot, &slot) ||
        !vt_address_eq(&slot.account, &p->account)) {
        return VT_TX_BAD_REPORT;
    }
    if (vt_amount_cmp(p->amount, c.asset.terms.amount_min) < 0) {
        return VT_TX_DUST;
    }
    code = vt_ballot_cast(x, tx, &c.vault, c.network.number, p->coin,
                          tx->payload, &has_passed);
    return has_passed ? record(x, &c, p, slot.vault) : code;
}

uint32_t vt_deposit_release_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_deposit_release *p)
{
    struct vt_deposit deposit;
    struct vt_custody c;
    uint32_t code;

    (void)tx;
    vt_own_deposit_load(x->store, &p->account, p->number, &deposit);
    if (deposit.state != VT_DEPOSIT_DELAYED) {
        return VT_TX_REPORTED;
    }
    code = vt_custody_load_asset(x, &deposit.asset, &c);
    code = code != VT_TX_DONE ? code : credit(x, &c.asset, &deposit);
    if (code == VT_TX_DONE) {
        vt_late_deposit_delete(x->store, &deposit.asset, p->number);
        vt_own_deposit_save(x->store, &p->account, p->number, &deposit);
        vt_outside_asset_save(x->store, &deposit.asset, &c.asset);
    }
    return code;
}
