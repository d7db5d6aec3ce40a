/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.c - payouts under way and delayed deposits as holds. Each has two
 * entries, of which one counts: a payout's own, and the one that has what is
 * left of a deposit.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

static const struct vt_hold_kind waiting = {
    "withdrawal", VT_HOLD_BY_NUMBER, "settlement cancel {id}",
    "Its owner can cancel it until the operators start it."};
static const struct vt_hold_kind started = {
    "started_withdrawal", VT_HOLD_BY_NUMBER, NULL,
    "It ends when the operators have paid it. Otherwise the governors must "
    "pause the asset and cancel it."};
static const struct vt_hold_kind delayed = {
    "deposit", VT_HOLD_BY_NUMBER, "settlement release {owner} {id}",
    "Anybody can have it credited once the asset is not paused and the daily "
    "limit has room."};

static void add_payout(const void *record, struct vt_holds *out)
{
    const struct vt_payout *payout = record;
    const struct vt_hold hold = {
        .kind = payout->state == VT_PAYOUT_STARTED ? &started : &waiting,
        .beneficiary = payout->owner,
        .asset = payout->asset,
        .amount =
            vt_amount_add_or_max(vt_payout_principal(payout), payout->fee_max),
        .number = payout->number};

    if (payout->state <= VT_PAYOUT_STARTED && !vt_payout_is_batch(payout)) {
        vt_holds_add(out, hold);
    }
}

static void add_deposit(const struct vt_deposit *deposit, struct vt_holds *out)
{
    if (deposit->state == VT_DEPOSIT_DELAYED) {
        vt_holds_add(out, (struct vt_hold){.kind = &delayed,
                                           .beneficiary = deposit->account,
                                           .asset = deposit->asset,
                                           .amount = deposit->amount,
                                           .number = deposit->number});
    }
}

void vt_custody_holds(const struct vt_stored_entry *entry, struct vt_holds *out)
{
    struct vt_deposit deposit;
    struct vt_payout payout;

    if (entry->ledger != VT_LEDGER_LOG) {
        return;
    }
    if (vt_own_payout_decode(entry->value, &payout) == VT_OK) {
        add_payout(&payout, out);
    } else if (vt_late_deposit_decode(entry->value, &deposit) == VT_OK) {
        add_deposit(&deposit, out);
    }
}

static void list_deposits(struct vt_hold_search *search)
{
    struct vt_deposit own;
    struct vt_scan scan;
    struct vt_view after;
    int has_room = vt_hold_source_begin(search, 0, &after);
    uint8_t position[sizeof own.number] = {0};

    if (after.len == sizeof position) {
        memcpy(position, after.ptr, sizeof position);
    }
    vt_own_deposit_seek(&search->owner, vt_get_u64(position), VT_ADDRESS_LEN,
                        &scan);
    scan.has_started = 1;
    while (has_room && vt_own_deposit_next(search->store, &scan, &own)) {
        struct vt_holds holds = {0};
        struct vt_deposit late;

        if (own.state == VT_DEPOSIT_DELAYED &&
            vt_late_deposit_load(search->store, &own.asset, own.number,
                                 &late)) {
            add_deposit(&late, &holds);
        }
        vt_put_u64(position, own.number);
        has_room = vt_hold_source_add(
            search, vt_view_of(position, sizeof position), &holds);
    }
}

void vt_custody_list_holds(struct vt_hold_search *search)
{
    struct vt_scan scan;

    vt_own_payout_seek(&search->owner, 0, VT_ADDRESS_LEN, &scan);
    vt_hold_source_scan(search, &scan, add_payout);
    list_deposits(search);
}

uint32_t vt_custody_take_exit(struct vt_exec *x, const struct vt_tx *as_owner,
                              struct vt_view kind, uint64_t number,
                              const struct vt_hash *hash)
{
    const struct vt_tx_withdraw_cancel p = {.owner = as_owner->sender,
                                            .number = number};
    struct vt_payout payout;

    (void)hash;
    return vt_view_eq(kind, vt_view_str(waiting.name)) &&
                   vt_own_payout_load(x->store, &p.owner, number, &payout) &&
                   payout.state == VT_PAYOUT_WAITING
               ? vt_withdraw_cancel_execute(x, as_owner, &p)
               : VT_TX_DONE;
}
