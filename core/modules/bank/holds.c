/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.c - the funds in the bank's own entries. They are available, so no
 * account's list of holds shows them.
 */
#include "modules/bank/internal.h"

static const struct vt_hold_kind balance = {.name = "balance"};

static void add(const struct vt_stored_entry *entry, struct vt_hash asset,
                struct vt_amount amount, struct vt_holds *out)
{
    struct vt_hold hold = {.kind = &balance, .asset = asset, .amount = amount};
    struct vt_hash key;

    if (entry->claimant != NULL) {
        vt_balance_key(entry->claimant, &asset, &key);
        hold.beneficiary = vt_entry_owner(entry, &key);
    }
    vt_holds_add(out, hold);
}

void vt_bank_holds(const struct vt_stored_entry *entry, struct vt_holds *out)
{
    struct vt_account account;
    struct vt_holding holding;

    if (entry->ledger != VT_LEDGER_ASSET) {
        return;
    }
    if (vt_account_decode(entry->value, &account) == VT_OK) {
        add(entry, vt_asset_token, account.token, out);
        add(entry, vt_asset_gas, account.gas, out);
    } else if (vt_holding_decode(entry->value, &holding) == VT_OK) {
        add(entry, holding.asset, holding.amount, out);
    }
}
