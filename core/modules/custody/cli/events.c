/* SPDX-License-Identifier: Apache-2.0
 *
 * events.c - reports deposit addresses, deposits and the outcome of payouts.
 */
#include "base/bytes.h"
#include "modules/custody/cli/operator.h"

#include <inttypes.h>
#include <strings.h>

/* Funds below this part of their asset's minimum are dust. */
#define DUST_PART 100u
/* In one round, so that a flood does not hold up the payouts. */
#define STRAYS_REPORTED_MAX 200u

static void name_address(struct vt_operator *op, const struct vt_json *slot)
{
    const struct vt_ad_vault *vault =
        vt_snapshot_vault(&op->now, slot, "vault");
    struct vt_ad_address named = {.size = VT_UPTO(struct vt_ad_address, plain)};
    struct vt_tx_report_addresses both = {
        .named = {.network = op->now.number,
                  .slot = (uint32_t)vt_json_u64_or(slot, "slot", 0)}};
    struct vt_tx_report_address *p = &both.named;
    struct vt_err err = VT_ERR_INIT;

    /* A slot that is newer than the snapshot waits for the next round. */
    if (vault == NULL || p->slot - vault->first_slot >= vault->slot_count ||
        !vt_operator_check(op,
                           op->adapter.table->address(op->adapter.instance,
                                                      vault, p->slot, &named,
                                                      &err),
                           &err, "name a deposit address")) {
        return;
    }
    memcpy(p->destination, named.address, VT_OUTSIDE_TEXT_MAX);
    memcpy(p->memo, named.memo, VT_OUTSIDE_TEXT_MAX);
    memcpy(both.plain, named.plain, VT_OUTSIDE_TEXT_MAX);
    if (both.plain[0] != '\0') {
        (void)vt_operator_send(op, VT_TX_REPORT_ADDRESSES, &both,
                               "reported address %s for slot %" PRIu32,
                               both.plain, p->slot);
    } else {
        (void)vt_operator_send(op, VT_TX_REPORT_ADDRESS, p,
                               "reported address %s for slot %" PRIu32,
                               p->destination, p->slot);
    }
}

void vt_operator_name_addresses(struct vt_operator *op)
{
    SCOPED_JSON page = NULL;

    if (vt_snapshot_is_unproven(&op->now)) {
        return;
    }
    (void)vt_operator_check_node(
        op, vt_cli_query(op->cli, "custody.new_slots", &page,
                         AS_NUMBER("network", op->now.number),
                         AS_NUMBER("count", VT_REPORTS_MAX)));
    VT_JSON_FOR (item, vt_json_at(page, "items")) {
        name_address(op, item);
    }
}

/* The scan may pass an event once the chain has it, or will never take it. */
static vt_status verdict(uint32_t code)
{
    return code == VT_TX_DONE || code == VT_TX_REPORTED ||
                   code == VT_TX_NO_PAYOUT || code == VT_TX_DUST ||
                   code == VT_TX_OVERFLOW || code == VT_TX_BAD_REPORT
               ? VT_OK
               : VT_E_STATE;
}

static int is_unowned(const struct vt_operator *op,
                      const struct vt_ad_event *event)
{
    return op->now.paused_ms != 0 && event->kind == VT_AD_DEPOSIT &&
           event->slot >= vt_snapshot_next_slot(&op->now);
}

vt_status vt_operator_note_unowned(void *ctx, const struct vt_ad_event *event)
{
    struct vt_operator *op = ctx;
    struct vt_reading *r = &op->reading;
    const struct vt_json *asset =
        is_unowned(op, event)
            ? vt_snapshot_asset(&op->now, "terms.token", event->token)
            : NULL;
    const uint32_t decimals =
        (uint32_t)vt_json_u64_or(asset, "terms.decimals", 0);
    struct vt_amount amount;
    char text[64];

    if (asset == NULL || r->unowned_count == VT_UNOWNED_MAX ||
        !vt_run_read_amount(event->amount_be, &amount) ||
        vt_amount_cmp(amount, vt_json_amount_or_zero(asset, "terms.amount_min",
                                                     decimals)) < 0) {
        return VT_OK;
    }
    vt_amount_format(amount, decimals, text);
    (void)snprintf(r->unowned[r->unowned_count++], sizeof *r->unowned,
                   "the undone slot %" PRIu32 " got %s %s in %s, so a governor "
                   "must give it back with `vtchain settlement deposit --for`, "
                   "which gives out slot %" PRIu32 " next",
                   event->slot, text,
                   vt_json_text_or(asset, "terms.symbol", ""), event->reference,
                   vt_snapshot_next_slot(&op->now));
    return VT_OK;
}

int vt_operator_is_dust(const struct vt_operator *op, const char *token,
                        struct vt_amount units)
{
    const struct vt_json *asset =
        vt_snapshot_asset(&op->now, "terms.token", token);
    struct vt_amount least = {0, 0};

    if (vt_snapshot_proposal(&op->now, asset) == NULL) {
        (void)!vt_amount_mul_div(vt_asset_amount(asset, "terms.amount_min"), 1,
                                 DUST_PART, &least);
    }
    return vt_amount_is_zero(units) || vt_amount_cmp(units, least) < 0;
}

/* What is left out here, or by a full list, shows as a surplus once its token
 * is an asset. Anybody can make up tokens for no account. */
vt_status vt_operator_report_stray(struct vt_operator *op,
                                   const struct vt_ad_event *event)
{
    struct vt_tx_report_stray p = {
        .network = op->now.number, .slot = event->slot, .coin = event->id};
    uint32_t code;

    if (!vt_run_read_amount(event->amount_be, &p.units) ||
        vt_operator_is_dust(op, event->token, p.units) ||
        (event->kind == VT_AD_STRAY &&
         vt_snapshot_asset(&op->now, "terms.token", event->token) == NULL)) {
        return VT_OK;
    }
    if (op->stray_count == STRAYS_REPORTED_MAX) {
        op->awaits_others = 1;
        return VT_E_STATE;
    }
    (void)snprintf(p.token, sizeof p.token, "%s", event->token);
    (void)snprintf(p.reference, sizeof p.reference, "%s", event->reference);
    code = vt_operator_send(op, VT_TX_REPORT_STRAY, &p,
                            "reported a stray deposit in %s", p.reference);
    op->stray_count += code == VT_TX_DONE;
    return code == VT_TX_CUSTODY_FULL ? VT_OK : verdict(code);
}

/* Returns 0 also if the node does not say. */
static int is_booked(struct vt_operator *op, struct vt_view coin)
{
    char id[2 * VT_AD_ID_MAX + 1];
    SCOPED_JSON mark = NULL;

    vt_hex_encode(coin.ptr, coin.len <= VT_AD_ID_MAX ? coin.len : 0, id);
    return vt_operator_check_node(
               op, vt_cli_look_up(op->cli, "custody.mark", &mark,
                                  AS_NUMBER("network", op->now.number),
                                  AS_TEXT("coin", id))) &&
           mark != NULL;
}

/* After a restore, an undone batch may have spent this coin. It can be reported
 * only once the books have the coin. */
static vt_status await_booking(struct vt_operator *op,
                               const struct vt_ad_event *event)
{
    if (op->now.paused_ms == 0 || !vt_operator_has_batches(op) ||
        is_booked(op, event->id)) {
        return VT_OK;
    }
    vt_operator_warn(op,
                     "too few operators have reported the deposit in %s; start "
                     "the missing ones",
                     event->reference);
    op->awaits_others = 1;
    return VT_E_STATE;
}

/* Whether so many operators object to a proposed asset that it cannot open. */
static int is_refused(const struct vt_operator *op,
                      const struct vt_json *proposal)
{
    const struct vt_ad_vault *vault = &op->now.vaults[op->now.vault_count - 1];
    uint32_t objections = 0;

    VT_JSON_FOR (check, vt_json_at(proposal, "checks")) {
        objections += !vt_json_text_is(check, "problem", "");
    }
    return objections > vault->keys.count - vault->threshold ||
           vt_json_text_or(vt_operator_own(op, vt_json_at(proposal, "checks")),
                           "problem", "")[0] != '\0';
}

static vt_status report_deposit(struct vt_operator *op,
                                const struct vt_ad_event *event)
{
    const struct vt_json *asset =
        vt_snapshot_asset(&op->now, "terms.token", event->token);
    struct vt_tx_report_deposit p = {.slot = event->slot, .coin = event->id};
    const struct vt_json *proposal = vt_snapshot_proposal(&op->now, asset);
    SCOPED_JSON slot = NULL;
    char amount[64];
    uint32_t code;

    /* Anybody can send any token, and quote any slot. */
    if (asset == NULL || (proposal != NULL && is_refused(op, proposal)) ||
        !vt_run_read_amount(event->amount_be, &p.amount)) {
        return vt_operator_report_stray(op, event);
    }
    if (!vt_operator_check_node(
            op, vt_cli_look_up(op->cli, "custody.slot", &slot,
                               AS_NUMBER("network", op->now.number),
                               AS_NUMBER("slot", event->slot)))) {
        return VT_E_STATE;
    }
    if (slot == NULL) {
        return VT_OK;
    }
    p.asset = vt_snapshot_hash(&op->now, asset, "asset");
    p.account = vt_snapshot_address(&op->now, slot, "account");
    (void)snprintf(p.reference, sizeof p.reference, "%s", event->reference);
    vt_amount_format(
        p.amount, (uint32_t)vt_json_u64_or(asset, "terms.decimals", 0), amount);
    code = vt_operator_send(
        op, VT_TX_REPORT_DEPOSIT, &p, "reported a deposit of %s %s in %s",
        amount, vt_json_text_or(asset, "terms.symbol", ""), p.reference);
    if (code == VT_TX_DONE || code == VT_TX_REPORTED) {
        return await_booking(op, event);
    }
    return code == VT_TX_DUST ? vt_operator_report_stray(op, event)
                              : verdict(code);
}

static uint32_t read_change(const struct vt_ad_event *event,
                            struct vt_outside_coin out[VT_CHANGE_MAX])
{
    uint32_t count = 0;

    for (; VT_HAS(struct vt_ad_event, event, change) &&
           count < event->change.count && count < VT_CHANGE_MAX;
         count++) {
        const struct vt_ad_coin *coin =
            VT_AT(struct vt_ad_coin, event->change, count);

        out[count] = (struct vt_outside_coin){
            coin->id, coin->slot, vt_snapshot_units(coin->amount_be).lo};
    }
    return count;
}

static vt_status report_batch(struct vt_operator *op,
                              const struct vt_ad_event *event)
{
    struct vt_tx_report_batch p = {.number = event->number,
                                   .cost =
                                       vt_snapshot_units(event->amount_be).lo};

    p.change_count = read_change(event, p.change);
    (void)snprintf(p.reference, sizeof p.reference, "%s", event->reference);
    return verdict(vt_operator_send(op, VT_TX_REPORT_BATCH, &p,
                                    "reported payout %" PRIu64 " as paid in %s",
                                    p.number, p.reference));
}

static vt_status report_payout(struct vt_operator *op,
                               const struct vt_ad_event *event)
{
    struct vt_tx_report_payout p = {.number = event->number,
                                    .is_paid = event->kind == VT_AD_PAID,
                                    .coin = event->id};

    for (size_t i = 0; i < vt_json_count(op->now.queue); i++) {
        vt_status status;

        if (op->now.payouts[i].number != event->number ||
            !vt_run_read_amount(event->amount_be, &p.cost)) {
            continue;
        }
        if (op->now.payouts[i].outputs.count > 0) {
            return report_batch(op, event);
        }
        p.owner = vt_snapshot_address(&op->now, vt_json_item(op->now.queue, i),
                                      "owner");
        (void)snprintf(p.reference, sizeof p.reference, "%s", event->reference);
        status = verdict(vt_operator_send(
            op, VT_TX_REPORT_PAYOUT, &p,
            "reported payout %" PRIu64 " as %s in %s", p.number,
            p.is_paid ? "paid" : "failed", p.reference));
        if (status == VT_OK && !op->now.has_coins) {
            vt_operator_hold_reported(op, p.number);
        }
        return status;
    }
    return VT_OK;
}

vt_status vt_operator_report_outcome(void *ctx, const struct vt_ad_event *event)
{
    return event->kind == VT_AD_PAID || event->kind == VT_AD_FAILED
               ? report_payout(ctx, event)
               : VT_OK;
}

/* ---- transactions that the chain does not know ----------------------------
 */

/* Fills in a coin from the books. Returns 0 if it is not free there. */
static int find_free_coin(struct vt_operator *op,
                          const struct vt_ad_coin *spent,
                          struct vt_outside_coin *out)
{
    char id[2 * VT_AD_ID_MAX + 1];

    if (spent->id.len > VT_AD_ID_MAX) {
        return 0;
    }
    vt_hex_encode(spent->id.ptr, spent->id.len, id);
    VT_JSON_FOR (coin, op->free_coins) {
        if (vt_json_text_is(coin, "id", id)) {
            *out = (struct vt_outside_coin){
                spent->id, (uint32_t)vt_json_u64_or(coin, "slot", 0),
                vt_json_u64_or(coin, "units", 0)};
            return 1;
        }
    }
    return 0;
}

/* A second reading meets every old payout, so the coins are read only again
 * when this operator may have changed them. */
static int read_free_coins(struct vt_operator *op,
                           const struct vt_tx_report_spend *p)
{
    if (op->free_coins != NULL && op->free_coins_vault == p->vault &&
        !op->has_acted) {
        return 1;
    }
    vt_json_free(op->free_coins);
    op->free_coins_vault = p->vault;
    return vt_operator_check_node(
        op,
        vt_cli_scan(op->cli, "custody.coins", &op->free_coins,
                    AS_HASH("asset", &p->asset), AS_NUMBER("vault", p->vault)));
}

static int is_listed(const struct vt_tx_report_spend *p, uint64_t number)
{
    for (uint32_t i = 0; i < p->paid_count; i++) {
        if (p->paid[i] == number) {
            return 1;
        }
    }
    return 0;
}

/* Only a restore leaves withdrawals waiting that were paid. Bech32 addresses
 * may be in either case. */
static void match_withdrawal(const struct vt_operator *op,
                             const struct vt_ad_output *output,
                             struct vt_tx_report_spend *p)
{
    for (size_t i = 0; op->now.is_restored && p->paid_count < VT_BATCH_MAX &&
                       i < vt_json_count(op->now.queue);
         i++) {
        const struct vt_ad_payout *one = &op->now.payouts[i];

        if (one->rate == 0 && one->to_vault == NULL &&
            strcasecmp(one->address, output->address) == 0 &&
            memcmp(one->amount_be, output->amount_be, sizeof one->amount_be) ==
                0 &&
            !is_listed(p, one->number)) {
            p->paid[p->paid_count++] = one->number;
            return;
        }
    }
}

/* Returns 0 unless the books have all of its coins as free. */
static int describe_spend(struct vt_operator *op,
                          const struct vt_ad_event *event,
                          struct vt_tx_report_spend *p)
{
    struct vt_amount rest = {0, 0};

    for (p->coin_count = 0; p->coin_count < event->spent.count;
         p->coin_count++) {
        struct vt_outside_coin *coin = &p->coins[p->coin_count];

        if (!find_free_coin(
                op, VT_AT(struct vt_ad_coin, event->spent, p->coin_count),
                coin)) {
            return 0;
        }
        rest = vt_amount_add_or_max(rest, vt_amount_u64(coin->units));
    }
    p->paid_count = 0;
    for (uint32_t i = 0; i < event->outputs.count; i++) {
        const struct vt_ad_output *output =
            VT_AT(struct vt_ad_output, event->outputs, i);

        match_withdrawal(op, output, p);
        rest = vt_amount_excess(rest, vt_snapshot_units(output->amount_be));
    }
    p->change_count = read_change(event, p->change);
    p->cost = vt_amount_excess(rest, vt_coins_sum(event->change)).lo;
    (void)snprintf(p->reference, sizeof p->reference, "%s", event->reference);
    return 1;
}

/* A spend of coins that the books lack, such as a stray whose claim is undone,
 * leaves no shortfall. It must keep the pause from ending all the same. */
static void note_unbooked(struct vt_operator *op,
                          const struct vt_ad_event *event,
                          struct vt_tx_report_spend *p)
{
    struct vt_reading *r = &op->reading;

    for (uint32_t i = 0; i < event->outputs.count; i++) {
        match_withdrawal(op, VT_AT(struct vt_ad_output, event->outputs, i), p);
    }
    if (op->now.paused_ms != 0 && p->paid_count > 0 &&
        r->unowned_count < VT_UNOWNED_MAX &&
        (event->change.count == 0 ||
         !is_booked(op, VT_AT(struct vt_ad_coin, event->change, 0)->id))) {
        (void)snprintf(r->unowned[r->unowned_count++], sizeof *r->unowned,
                       "%s may have paid withdrawal %" PRIu64
                       " with coins that are not free in the books, "
                       "so a governor must pause the asset until those stray "
                       "deposits are claimed again",
                       event->reference, p->paid[0]);
    }
}

/* The next transaction may spend this one's change, so the reading waits until
 * enough operators have reported it. */
static vt_status report_spend(struct vt_operator *op,
                              const struct vt_ad_event *event)
{
    const struct vt_json *asset =
        vt_snapshot_asset(&op->now, "terms.token", "");
    struct vt_tx_report_spend p = {0};
    uint32_t code;

    while (p.vault < op->now.vault_count &&
           op->now.vaults[p.vault].first_slot <= event->slot) {
        p.vault++;
    }
    if (asset == NULL || !VT_HAS(struct vt_ad_event, event, outputs) ||
        event->spent.count == 0 || event->spent.count > VT_PAYOUT_COINS_MAX ||
        event->change.count > VT_CHANGE_MAX) {
        return VT_OK;
    }
    p.asset = vt_snapshot_hash(&op->now, asset, "asset");
    if (!read_free_coins(op, &p)) {
        return VT_E_STATE;
    }
    if (!describe_spend(op, event, &p)) {
        note_unbooked(op, event, &p);
        return VT_OK;
    }
    code = vt_operator_send(op, VT_TX_REPORT_SPEND, &p,
                            "reported that %s has spent coins of vault %" PRIu32
                            ", and paid %" PRIu32 " waiting withdrawals",
                            p.reference, p.vault, p.paid_count);
    if (code == VT_TX_REPORTED) {
        vt_operator_warn(op,
                         "too few operators have reported that %s has spent "
                         "coins of vault %" PRIu32 "; start the missing ones",
                         p.reference, p.vault);
    }
    op->awaits_others = code != VT_TX_BAD_REPORT && code != VT_TX_VAULT_SHORT;
    return op->awaits_others ? VT_E_STATE : VT_OK;
}

/* ---- all events ---------------------------------------------------------- */

int vt_operator_has_waiting_payout(const struct vt_operator *op)
{
    for (size_t i = 0; i < vt_json_count(op->now.queue); i++) {
        if (vt_operator_starts_alone(op, &op->now.payouts[i])) {
            return 1;
        }
    }
    return 0;
}

/* After a restore, a payout that waits for a coin has to take the one that it
 * took before, so it gets a chance to start after each report. */
int vt_operator_must_yield(const struct vt_operator *op)
{
    return op->now.paused_ms != 0 && op->now.has_coins && op->has_acted &&
           vt_operator_has_waiting_payout(op);
}

vt_status vt_operator_report_event(void *ctx, const struct vt_ad_event *event)
{
    if (vt_operator_must_yield(ctx)) {
        return VT_E_STATE;
    }
    switch (event->kind) {
    case VT_AD_DEPOSIT:
        return is_unowned(ctx, event) ? vt_operator_note_unowned(ctx, event)
                                      : report_deposit(ctx, event);
    case VT_AD_STRAY:
        return vt_operator_report_stray(ctx, event);
    case VT_AD_SPENT:
        return report_spend(ctx, event);
    default:
        return vt_operator_report_outcome(ctx, event);
    }
}
