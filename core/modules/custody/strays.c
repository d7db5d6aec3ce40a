/* SPDX-License-Identifier: Apache-2.0
 *
 * strays.c - funds that reached a vault but were not credited. They stay out of
 * the books until their account claims them.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"
#include "modules/governance/governance.h"

static const struct vt_address nobody;

static void count_strays(struct vt_exec *x, uint32_t network, int32_t change)
{
    struct vt_network_tally tally;

    vt_network_tally_load(x->store, network, &tally);
    tally.strays += (uint32_t)change;
    vt_network_tally_save(x->store, network, &tally);
}

void vt_stray_list(struct vt_exec *x, const struct vt_stray *stray)
{
    vt_open_stray_save(x->store, stray->network, &stray->account, stray->number,
                       stray);
    count_strays(x, stray->network, 1);
}

void vt_stray_unlist(struct vt_exec *x, const struct vt_stray *stray)
{
    vt_open_stray_delete(x->store, stray->network, &stray->account,
                         stray->number);
    count_strays(x, stray->network, -1);
}

/* Anybody can fill the list with dust, which must not keep such funds out. */
static int is_ordinary(struct vt_exec *x, const struct vt_tx_report_stray *p)
{
    struct vt_outside_asset asset;

    return vt_asset_of_token(x, p->network, p->token, &asset) &&
           vt_amount_cmp(p->units, asset.terms.amount_min) >= 0;
}

static uint32_t check_report(struct vt_exec *x, const struct vt_custody *c,
                             const struct vt_tx_report_stray *p,
                             struct vt_vault *vault)
{
    struct vt_network_tally tally;
    uint64_t number;

    if (vt_network_is_unproven(x, &c->network)) {
        return VT_TX_VAULT_UNPROVEN;
    }
    if (vt_deposit_mark_load(x->store, p->network, p->coin, &number) &&
        number != VT_MARK_COVERED) {
        return VT_TX_REPORTED;
    }
    if (vt_amount_is_zero(p->units) ||
        (vt_custody_has_coins(c) && p->units.hi != 0) ||
        !vt_token_is_good(&c->network.ledger, p->token) ||
        !vt_vault_of_slot(x, &c->network, p->slot, vault)) {
        return VT_TX_BAD_REPORT;
    }
    vt_network_tally_load(x->store, p->network, &tally);
    return tally.strays >= VT_STRAYS_MAX && !is_ordinary(x, p)
               ? VT_TX_CUSTODY_FULL
               : VT_TX_DONE;
}

uint32_t vt_report_stray_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_report_stray *p)
{
    struct vt_stray stray = {.network = p->network,
                             .slot = p->slot,
                             .units = p->units,
                             .coin = p->coin};
    struct vt_deposit_slot slot;
    struct vt_vault vault;
    uint64_t mark;
    struct vt_custody c;
    int has_passed = 0;
    uint32_t code =
        vt_require_operator(vt_custody_load(x, p->network, &c), &c, tx);

    code = code != VT_TX_DONE ? code : check_report(x, &c, p, &vault);
    code = code != VT_TX_DONE
               ? code
               : vt_ballot_cast(x, tx, &c.vault, p->network, p->coin,
                                tx->payload, &has_passed);
    if (!has_passed) {
        return code;
    }
    vt_deposit_slot_load(x->store, p->network, p->slot, &slot);
    if (!vt_deposit_mark_load(x->store, p->network, p->coin, &mark)) {
        stray.account = slot.account;
    }
    stray.vault = vault.number;
    memcpy(stray.token, p->token, sizeof stray.token);
    memcpy(stray.reference, p->reference, sizeof stray.reference);
    vt_deposit_number(x, &stray);
    vt_recent_keep_deposit(x, &c, &stray);
    (void)vt_note_end_deposit(x, &stray);
    vt_stray_list(x, &stray);
    return VT_TX_DONE;
}

/* The operators must read the balances again before any more is given out. */
static uint32_t take_surplus(struct vt_exec *x,
                             const struct vt_tx_stray_assign *p,
                             struct vt_stray *out)
{
    struct vt_asset_balance balance;
    struct vt_custody c;

    if (vt_custody_load(x, p->network, &c) != VT_TX_DONE ||
        vt_custody_has_coins(&c) || vt_network_is_unproven(x, &c.network) ||
        !vt_vault_load(x->store, p->network, p->vault, &c.vault) ||
        !vt_asset_of_token(x, p->network, p->token, &c.asset) ||
        !vt_asset_balance_load(x->store, &c.asset.asset, &balance) ||
        vt_amount_is_zero(p->units) ||
        vt_amount_cmp(p->units, balance.surplus) > 0) {
        return VT_TX_NO_STRAY;
    }
    balance.surplus = vt_amount_u64(0);
    for (uint32_t i = 0; i < balance.report_count; i++) {
        balance.reports[i].surplus = balance.surplus;
    }
    vt_asset_balance_save(x->store, &c.asset.asset, &balance);
    *out = (struct vt_stray){.network = p->network,
                             .vault = p->vault,
                             .slot = c.vault.first_slot,
                             .units = p->units};
    memcpy(out->token, p->token, sizeof out->token);
    vt_deposit_number(x, out);
    return VT_TX_DONE;
}

static uint32_t assign(struct vt_exec *x, const struct vt_tx_stray_assign *p)
{
    struct vt_recent_deposit recent;
    struct vt_stray stray;
    uint32_t code =
        vt_exec_check_payment(x, &vt_address_outside, &p->account, NULL);

    if (code == VT_TX_DONE && p->number == 0) {
        code = take_surplus(x, p, &stray);
    } else if (code == VT_TX_DONE) {
        if (!vt_open_stray_load(x->store, p->network, &nobody, p->number,
                                &stray)) {
            return VT_TX_NO_STRAY;
        }
        vt_stray_unlist(x, &stray);
    }
    if (code != VT_TX_DONE) {
        return code;
    }
    stray.account = p->account;
    vt_stray_list(x, &stray);
    if (vt_recent_deposit_load(x->store, p->network, stray.number, &recent)) {
        recent.deposit = stray;
        vt_recent_deposit_save(x->store, p->network, stray.number, &recent);
    }
    return VT_TX_DONE;
}

uint32_t vt_stray_assign_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_stray_assign *p)
{
    const size_t savepoint = vt_store_savepoint(x->store);
    uint8_t topic[4 + 8];

    vt_put_u32(topic, p->network);
    vt_put_u64(topic + 4, p->number);
    return vt_require_governor(x, tx) != VT_TX_DONE
               ? VT_TX_NOT_GOVERNOR
               : vt_custody_approve(x, tx, vt_view_of(topic, sizeof topic),
                                    savepoint, assign(x, p));
}

/* Loads the open asset of a token. */
static uint32_t load_token(struct vt_exec *x, uint32_t network,
                           const char *token, struct vt_custody *c)
{
    struct vt_outside_asset asset;

    return vt_asset_of_token(x, network, token, &asset)
               ? vt_require_open(x, vt_custody_load_asset(x, &asset.asset, c),
                                 c)
               : VT_TX_NOT_OUTSIDE;
}

static struct vt_tx_withdraw withdrawal_of(const struct vt_custody *c,
                                           const struct vt_tx_stray_claim *p)
{
    struct vt_tx_withdraw w = {
        .asset = c->asset.asset, .amount = p->units, .fee_max = p->fee_max};

    memcpy(w.destination, p->destination, sizeof w.destination);
    return w;
}

/* The token has no asset here, so the payout is one of the network's coin that
 * only locks its fee. */
static uint32_t return_unlisted(struct vt_exec *x, const struct vt_stray *stray,
                                const struct vt_tx_stray_claim *p)
{
    struct vt_tx_withdraw w;
    struct vt_custody c;
    uint64_t number;
    uint32_t code = load_token(x, p->network, "", &c);

    if (code != VT_TX_DONE || vt_custody_has_coins(&c) ||
        stray->token[0] == '\0' || p->destination[0] == '\0') {
        return VT_TX_NOT_OUTSIDE;
    }
    w = withdrawal_of(&c, p);
    w.amount = vt_amount_u64(0);
    code = vt_withdrawal_request(x, &c, &p->account, stray->token, &w, &number);
    if (code == VT_TX_DONE) {
        vt_returned_stray_save(x->store, number, stray);
    }
    return code;
}

/* A coin that is worth less than spending it would back nothing. */
static int is_worthless(struct vt_exec *x, const struct vt_custody *c,
                        const struct vt_stray *stray)
{
    struct vt_outside_costs costs;

    return vt_custody_has_coins(c) &&
           vt_amount_cmp(stray->units, c->asset.terms.amount_min) < 0 &&
           vt_custody_costs(x->store, &c->asset.asset, &c->vault,
                            (uint64_t)x->block.time_ms, &costs) &&
           vt_units_of(stray->units) <= costs.input;
}

uint32_t vt_stray_claim_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_stray_claim *p)
{
    const int is_return = p->destination[0] != '\0';
    struct vt_tx_withdraw w;
    struct vt_stray stray;
    struct vt_custody c;
    uint64_t number;
    uint32_t code;

    if (!vt_open_stray_load(x->store, p->network, &p->account, p->number,
                            &stray)) {
        return VT_TX_NO_STRAY;
    }
    code = load_token(x, p->network, stray.token, &c);
    if (vt_address_eq(&p->account, &nobody) ||
        (!vt_address_eq(&p->account, &tx->sender) &&
         (is_return || code != VT_TX_DONE ||
          vt_amount_cmp(stray.units, c.asset.terms.amount_min) < 0))) {
        return VT_TX_NOT_CLAIMANT;
    }
    vt_stray_unlist(x, &stray);
    if (code != VT_TX_DONE) {
        return return_unlisted(x, &stray, p);
    }
    if (is_worthless(x, &c, &stray) ||
        (is_return && vt_amount_is_zero(p->units))) {
        return VT_TX_DUST;
    }
    code = vt_deposit_book(x, &c, &stray, is_return);
    if (code != VT_TX_DONE || !is_return) {
        return code;
    }
    w = withdrawal_of(&c, p);
    return vt_amount_cmp(p->units, stray.units) > 0
               ? VT_TX_NO_FUNDS
               : vt_withdrawal_request(x, &c, &p->account, stray.token, &w,
                                       &number);
}
