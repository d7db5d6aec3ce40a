/* SPDX-License-Identifier: Apache-2.0
 *
 * deposits.c - deposit addresses, and the credit of what arrives there.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

#include <stdio.h>

static uint32_t load_for(struct vt_exec *x, uint32_t network,
                         const struct vt_address *account, struct vt_custody *c)
{
    const uint32_t code = vt_custody_load(x, network, c);

    /* A credit cannot be refused, because the coins have arrived by then. */
    return code == VT_TX_DONE
               ? vt_exec_check_payment(x, &x->sender, account, NULL)
               : code;
}

uint32_t vt_custody_open_slot(struct vt_exec *x, uint32_t network,
                              const struct vt_address *account, uint32_t *slot)
{
    struct vt_deposit_slot entry;
    struct vt_custody c;
    const uint32_t code = load_for(x, network, account, &c);

    if (code != VT_TX_DONE) {
        return code;
    }
    *slot = c.vault.first_slot + c.vault.slot_count++;
    if (*slot >= VT_SLOTS_MAX) {
        return VT_TX_CUSTODY_FULL;
    }
    entry = (struct vt_deposit_slot){*slot, c.vault.number, *account};
    vt_vault_save(x->store, network, c.vault.number, &c.vault);
    vt_deposit_slot_save(x->store, network, *slot, &entry);
    vt_new_slot_save(x->store, network, *slot, &entry);
    return VT_TX_DONE;
}

uint32_t vt_deposit_open_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_deposit_open *p)
{
    struct vt_deposit_address address;
    struct vt_custody c;
    uint32_t code = load_for(x, p->network, &p->account, &c);

    (void)tx;
    vt_deposit_address_load(x->store, p->network, &p->account, &address);
    if (code != VT_TX_DONE || address.vault == c.vault.number) {
        return code;
    }
    address = (struct vt_deposit_address){.vault = c.vault.number};
    code = vt_custody_open_slot(x, p->network, &p->account, &address.slot);
    vt_deposit_address_save(x->store, p->network, &p->account, &address);
    return code;
}

static void name_slot(struct vt_exec *x, const struct vt_deposit_slot *slot,
                      const struct vt_tx_report_address *p, const char *plain)
{
    struct vt_deposit_address address;
    struct vt_slot_address named;

    vt_new_slot_delete(x->store, p->network, p->slot);
    vt_deposit_address_load(x->store, p->network, &slot->account, &address);
    if (address.slot == p->slot) {
        memcpy(address.address, p->destination, sizeof address.address);
        memcpy(address.memo, p->memo, sizeof address.memo);
        vt_deposit_address_save(x->store, p->network, &slot->account, &address);
    }
    if (vt_custody_has_checks(x)) {
        memcpy(named.address, p->destination, sizeof named.address);
        memcpy(named.memo, p->memo, sizeof named.memo);
        (void)snprintf(named.plain, sizeof named.plain, "%s",
                       p->memo[0] == '\0' ? p->destination : plain);
        vt_slot_address_save(x->store, p->network, p->slot, &named);
    }
}

static uint32_t report_address(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_report_address *p,
                               const char *plain)
{
    struct vt_custody c;
    struct vt_deposit_slot slot;
    int has_passed = 0;
    uint32_t code =
        vt_require_operator(vt_custody_load(x, p->network, &c), &c, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_network_is_unproven(x, &c.network)) {
        return VT_TX_VAULT_UNPROVEN;
    }
    if (!vt_new_slot_load(x->store, p->network, p->slot, &slot)) {
        return VT_TX_REPORTED;
    }
    if (!vt_outside_address_is_good(&c.network.ledger, p->destination) ||
        (plain[0] != '\0' &&
         !vt_outside_address_is_good(&c.network.ledger, plain))) {
        return VT_TX_BAD_DESTINATION;
    }
    code = vt_ballot_cast(x, tx, &c.vault, (uint64_t)p->network << 32 | p->slot,
                          vt_view_str(""), tx->payload, &has_passed);
    if (has_passed) {
        name_slot(x, &slot, p, plain);
    }
    return code;
}

uint32_t vt_report_address_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_report_address *p)
{
    return report_address(x, tx, p, "");
}

uint32_t vt_report_addresses_execute(struct vt_exec *x, const struct vt_tx *tx,
                                     const struct vt_tx_report_addresses *p)
{
    return report_address(x, tx, &p->named, p->plain);
}

struct vt_amount vt_deposit_part(struct vt_amount limit, struct vt_amount used,
                                 struct vt_amount waiting)
{
    const struct vt_amount room = vt_amount_left(limit, used);

    if (vt_amount_is_zero(limit) || vt_amount_cmp(waiting, room) <= 0) {
        return waiting;
    }
    return vt_amount_cmp(waiting, limit) > 0 ? room : vt_amount_u64(0);
}

/* Lowers *part to what can be credited now, and counts that for the day. */
static uint32_t take_room(struct vt_exec *x, struct vt_outside_asset *asset,
                          const struct vt_deposit *deposit,
                          struct vt_amount *part)
{
    /* A deposit that is mined again must be able to end the pause that its own
     * debt keeps up. This part is burned at once, so it needs no room. */
    if (asset->paused != 0) {
        *part = vt_amount_smaller(*part, vt_debts_uncovered(x, deposit));
        return vt_amount_is_zero(*part) ? VT_TX_ASSET_PAUSED : VT_TX_DONE;
    }
    if (x->rules->version >= VT_RULES_DEPOSIT_PARTS) {
        *part =
            vt_deposit_part(asset->terms.daily_max, asset->deposited, *part);
        if (vt_amount_is_zero(*part)) {
            return VT_TX_DAILY_LIMIT;
        }
    }
    return vt_daily_add(asset, &asset->deposited, *part) ? VT_TX_DONE
                                                         : VT_TX_DAILY_LIMIT;
}

/* Credits as much of *waiting as it can, and lowers that. Changes nothing if
 * all of it has to wait. */
static uint32_t credit(struct vt_exec *x, struct vt_outside_asset *asset,
                       struct vt_deposit *deposit, struct vt_amount *waiting)
{
    struct vt_amount part = *waiting;
    uint32_t code = take_room(x, asset, deposit, &part);

    if (code != VT_TX_DONE) {
        return code;
    }
    (void)!vt_amount_sub(asset->delayed, part, &asset->delayed);
    *waiting = vt_amount_left(*waiting, part);
    if (vt_amount_is_zero(*waiting)) {
        deposit->state = VT_DEPOSIT_CREDITED;
    }
    /* It cannot overflow, because `held` did not. */
    code = vt_bank_mint(x, &deposit->account, &asset->asset, part,
                        VT_CAUSE(DEPOSIT));
    vt_debts_collect(x, deposit);
    return code;
}

static void keep_waiting(struct vt_exec *x, struct vt_deposit deposit,
                         struct vt_amount waiting)
{
    deposit.amount = waiting;
    vt_late_deposit_save(x->store, &deposit.asset, deposit.number, &deposit);
}

/* Returns the part of a deposit that is not credited. */
static struct vt_amount waiting_of(struct vt_exec *x,
                                   const struct vt_deposit *deposit)
{
    struct vt_deposit late;

    return vt_late_deposit_load(x->store, &deposit->asset, deposit->number,
                                &late)
               ? late.amount
               : vt_amount_u64(0);
}

void vt_deposit_number(struct vt_exec *x, struct vt_stray *funds)
{
    struct vt_custody_counts counts;

    vt_custody_counts_load(x->store, &counts);
    funds->number = ++counts.deposits;
    funds->time_ms = (uint64_t)x->block.time_ms;
    vt_custody_counts_save(x->store, &counts);
    if (funds->coin.len > 0) {
        vt_deposit_mark_save(x->store, funds->network, funds->coin,
                             funds->number);
    }
}

static void announce(struct vt_exec *x, const struct vt_stray *funds,
                     const struct vt_deposit *deposit, uint64_t seen_ms)
{
    const struct vt_arrival arrival = {funds->network, funds->slot, deposit,
                                       seen_ms};

    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].arrived != NULL) {
            vt_ledger_modules[i].arrived(x, &arrival);
        }
    }
}

uint32_t vt_deposit_book(struct vt_exec *x, struct vt_custody *c,
                         const struct vt_stray *funds, int is_returned)
{
    const struct vt_view symbol = c->asset.terms.symbol;
    struct vt_deposit deposit = {.account = funds->account,
                                 .number = funds->number,
                                 .state = VT_DEPOSIT_DELAYED,
                                 .asset = c->asset.asset,
                                 .decimals = c->asset.terms.decimals,
                                 .amount = funds->units,
                                 .time_ms = funds->time_ms};
    struct vt_amount waiting = funds->units;

    if (!vt_amount_add(c->asset.held, funds->units, &c->asset.held)) {
        return VT_TX_OVERFLOW;
    }
    c->asset.delayed = vt_amount_add_or_max(c->asset.delayed, funds->units);
    memcpy(deposit.symbol, symbol.ptr, symbol.len);
    memcpy(deposit.reference, funds->reference, sizeof deposit.reference);
    if (credit(x, &c->asset, &deposit, &waiting) != VT_TX_DONE ||
        deposit.state == VT_DEPOSIT_DELAYED) {
        keep_waiting(x, deposit, waiting);
    }
    vt_own_deposit_save(x->store, &deposit.account, deposit.number, &deposit);
    vt_outside_asset_save(x->store, &deposit.asset, &c->asset);
    if (vt_custody_has_checks(x) && !is_returned) {
        announce(x, funds, &deposit, vt_note_end_deposit(x, funds));
    }
    return vt_funds_add(x, c, funds->vault, funds->units, funds->coin,
                        funds->slot);
}

uint32_t vt_deposit_undo(struct vt_exec *x, struct vt_custody *c,
                         const struct vt_stray *funds)
{
    struct vt_deposit deposit;
    struct vt_amount waiting;
    struct vt_amount credited;
    uint32_t code;

    if (!vt_own_deposit_load(x->store, &funds->account, funds->number,
                             &deposit) ||
        !vt_hash_eq(&deposit.asset, &c->asset.asset)) {
        return VT_TX_BAD_REPORT;
    }
    code = vt_funds_remove(x, c, funds->vault, funds->units, funds->coin);
    if (code != VT_TX_DONE) {
        return code;
    }
    waiting = waiting_of(x, &deposit);
    credited = vt_amount_left(funds->units, waiting);
    if (deposit.state == VT_DEPOSIT_DELAYED) {
        (void)!vt_amount_sub(c->asset.delayed, waiting, &c->asset.delayed);
        vt_late_deposit_delete(x->store, &deposit.asset, deposit.number);
    }
    if (!vt_amount_is_zero(credited) && x->rules->version >= VT_RULES_DEBTS) {
        vt_debt_add(x, &deposit, credited);
    } else if (!vt_amount_is_zero(credited)) {
        code = vt_bank_burn(x, &deposit.account, &deposit.asset, credited,
                            VT_CAUSE(DEPOSIT));
    }
    (void)!vt_amount_sub(c->asset.held, funds->units, &c->asset.held);
    deposit.state = VT_DEPOSIT_UNDONE;
    vt_own_deposit_save(x->store, &deposit.account, deposit.number, &deposit);
    vt_outside_asset_save(x->store, &deposit.asset, &c->asset);
    announce(x, funds, &deposit, deposit.time_ms);
    vt_debts_collect(x, &deposit);
    return code;
}

static uint32_t record(struct vt_exec *x, struct vt_custody *c,
                       const struct vt_tx_report_deposit *p, uint32_t vault)
{
    struct vt_stray funds = {.network = c->network.number,
                             .account = p->account,
                             .vault = vault,
                             .slot = p->slot,
                             .units = p->amount,
                             .coin = p->coin};

    memcpy(funds.token, c->asset.terms.token, sizeof funds.token);
    memcpy(funds.reference, p->reference, sizeof funds.reference);
    vt_deposit_number(x, &funds);
    vt_recent_keep_deposit(x, c, &funds);
    return vt_deposit_book(x, c, &funds, 0);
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

    code = vt_require_open(x, code, &c);
    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_network_is_unproven(x, &c.network)) {
        return VT_TX_VAULT_UNPROVEN;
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
    struct vt_amount waiting;
    struct vt_custody c;
    uint32_t code;

    (void)tx;
    vt_own_deposit_load(x->store, &p->account, p->number, &deposit);
    if (deposit.state != VT_DEPOSIT_DELAYED) {
        return VT_TX_REPORTED;
    }
    waiting = waiting_of(x, &deposit);
    code = vt_custody_load_asset(x, &deposit.asset, &c);
    code = code != VT_TX_DONE ? code : credit(x, &c.asset, &deposit, &waiting);
    if (code != VT_TX_DONE) {
        return code;
    }
    if (deposit.state == VT_DEPOSIT_DELAYED) {
        keep_waiting(x, deposit, waiting);
    } else {
        vt_late_deposit_delete(x->store, &deposit.asset, p->number);
        vt_own_deposit_save(x->store, &p->account, p->number, &deposit);
    }
    vt_outside_asset_save(x->store, &deposit.asset, &c.asset);
    return VT_TX_DONE;
}
