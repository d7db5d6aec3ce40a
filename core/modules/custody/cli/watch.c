/* SPDX-License-Identifier: Apache-2.0
 *
 * watch.c - reports deposit addresses, deposits and the outcome of payouts.
 */
#include "modules/custody/cli/operator.h"

#include <inttypes.h>

/* Of one kind in one round, so that a flood does not hold up the other work. */
#define REPORTS_MAX 50u

static void name_address(struct vt_operator *op, const struct vt_json *slot)
{
    const struct vt_ad_vault *vault =
        vt_snapshot_vault(&op->now, slot, "vault");
    struct vt_ad_address named = {.size = VT_UPTO(struct vt_ad_address, memo)};
    struct vt_tx_report_address p = {
        .network = op->now.number,
        .slot = (uint32_t)vt_json_u64_or(slot, "slot", 0)};
    struct vt_err err = VT_ERR_INIT;

    /* A slot that is newer than the snapshot waits for the next round. */
    if (vault != NULL && p.slot - vault->first_slot < vault->slot_count &&
        vt_operator_check(op,
                          op->adapter.table->address(op->adapter.instance,
                                                     vault, p.slot, &named,
                                                     &err),
                          &err, "name a deposit address")) {
        memcpy(p.destination, named.address, VT_OUTSIDE_TEXT_MAX);
        memcpy(p.memo, named.memo, VT_OUTSIDE_TEXT_MAX);
        (void)vt_operator_send(op, VT_TX_REPORT_ADDRESS, &p,
                               "reported address %s for slot %" PRIu32,
                               p.destination, p.slot);
    }
}

void vt_operator_name_addresses(struct vt_operator *op)
{
    SCOPED_JSON page = NULL;

    (void)vt_operator_check_node(
        op, vt_cli_query(op->cli, "custody.new_slots", &page,
                         AS_NUMBER("network", op->now.number),
                         AS_NUMBER("count", REPORTS_MAX)));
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

static vt_status report_deposit(struct vt_operator *op,
                                const struct vt_ad_event *event)
{
    const struct vt_json *asset =
        vt_snapshot_asset(&op->now, "terms.token", event->token);
    struct vt_tx_report_deposit p = {.slot = event->slot, .coin = event->id};
    SCOPED_JSON slot = NULL;
    char amount[64];

    /* Anybody can send any token, and quote any slot. */
    if (asset == NULL || !vt_run_read_amount(event->amount_be, &p.amount)) {
        return VT_OK;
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
    return verdict(vt_operator_send(
        op, VT_TX_REPORT_DEPOSIT, &p, "reported a deposit of %s %s in %s",
        amount, vt_json_text_or(asset, "terms.symbol", ""), p.reference));
}

static vt_status report_payout(struct vt_operator *op,
                               const struct vt_ad_event *event)
{
    struct vt_tx_report_payout p = {.number = event->number,
                                    .is_paid = event->kind == VT_AD_PAID,
                                    .coin = event->id};

    for (size_t i = 0; i < vt_json_count(op->now.queue); i++) {
        if (op->now.payouts[i].number == event->number &&
            vt_run_read_amount(event->amount_be, &p.cost)) {
            p.owner = vt_snapshot_address(
                &op->now, vt_json_item(op->now.queue, i), "owner");
            (void)snprintf(p.reference, sizeof p.reference, "%s",
                           event->reference);
            return verdict(vt_operator_send(
                op, VT_TX_REPORT_PAYOUT, &p,
                "reported payout %" PRIu64 " as %s in %s", p.number,
                p.is_paid ? "paid" : "failed", p.reference));
        }
    }
    return VT_OK;
}

static vt_status report_event(void *ctx, const struct vt_ad_event *event)
{
    switch (event->kind) {
    case VT_AD_DEPOSIT:
        return report_deposit(ctx, event);
    case VT_AD_PAID:
    case VT_AD_FAILED:
        return report_payout(ctx, event);
    default:
        return VT_OK;
    }
}

/* The snapshot's assets are newer than its position. After a resume between the
 * two, an alarm would be a vote to pause again for what is already mended. */
static int is_position_current(struct vt_operator *op)
{
    SCOPED_JSON network = NULL;
    const int is_current =
        vt_operator_check_node(
            op, vt_cli_network(op->cli, NULL, op->now.number, &network)) &&
        vt_json_u64_or(network, "resets", 0) ==
            vt_json_u64_or(op->now.network, "resets", 0);

    return is_current;
}

static void raise_alarm(struct vt_operator *op, uint64_t height)
{
    op->is_reorganised = 1;
    if (!is_position_current(op)) {
        return;
    }
    vt_operator_warn(op,
                     "outside block %" PRIu64 " was final and is gone; nothing "
                     "is signed until the governors run `vtchain settlement "
                     "resume`",
                     height);
    VT_JSON_FOR (asset, op->now.assets) {
        const struct vt_tx_custody_pause p = {
            vt_snapshot_hash(&op->now, asset, "asset"),
            VT_PAUSE_REORGANISATION};

        if (vt_json_u64_or(asset, "terms.network", 0) == op->now.number &&
            !vt_asset_is_paused(asset)) {
            (void)vt_operator_send(op, VT_TX_CUSTODY_PAUSE, &p,
                                   "voted to pause %s",
                                   vt_json_text_or(asset, "terms.symbol", ""));
        }
    }
}

/* Moves the position in *p on. Returns 0 if it has to stay. */
static int read_blocks(struct vt_operator *op, uint64_t until,
                       struct vt_tx_report_progress *p)
{
    const struct vt_custody_snapshot *now = &op->now;
    struct vt_ad_payout *started = vt_arena_alloc(
        &op->now.arena, (vt_json_count(now->queue) + 1) * sizeof *started);
    struct vt_ad_scan scan = {
        .size = VT_UPTO(struct vt_ad_scan, payouts),
        .height = p->outside_height,
        .until = until,
        .vaults = {now->vaults, now->vault_count, sizeof *now->vaults},
        .payouts = {started, 0, sizeof *started}};
    struct vt_ad_scanned done = {.size = VT_UPTO(struct vt_ad_scanned, block)};
    struct vt_err err = VT_ERR_INIT;
    vt_status status = VT_E_NOMEM;

    memcpy(scan.block, p->outside_block.b, sizeof scan.block);
    if (started != NULL) {
        for (size_t i = 0; i < vt_json_count(now->queue); i++) {
            if (now->payouts[i].rate != 0) {
                started[scan.payouts.count++] = now->payouts[i];
            }
        }
        status = op->adapter.table->scan(op->adapter.instance, &scan,
                                         report_event, op, &done, &err);
    }
    if (!vt_operator_check(op, status, &err, "go on to later blocks")) {
        return 0;
    }
    if (done.is_reorganised) {
        raise_alarm(op, scan.height);
        return 0;
    }
    p->outside_height = done.height;
    memcpy(p->outside_block.b, done.block, sizeof done.block);
    return 1;
}

void vt_operator_scan(struct vt_operator *op)
{
    const struct vt_json *network = op->now.network;
    const struct vt_json *mine =
        vt_operator_own(op, vt_json_at(network, "progress"));
    const uint64_t depth = vt_json_u64_or(network, "ledger.depth", UINT64_MAX);
    const uint64_t final = op->tip + 1 < depth ? 0 : op->tip + 1 - depth;
    /* The snapshot contains the report of this tip, so it also has every slot
     * and payout that blocks up to it can concern, however far the operator's
     * VTChain node lags. */
    const uint64_t reported_tip = vt_json_u64_or(mine, "tip", 0);
    const uint64_t until = final < reported_tip ? final : reported_tip;
    struct vt_tx_report_progress p = {
        .network = op->now.number,
        .resets = (uint32_t)vt_json_u64_or(network, "resets", 0),
        .outside_height = vt_json_u64_or(mine, "height", 0),
        .outside_block = vt_snapshot_hash(&op->now, mine, "block"),
        .tip = op->tip};

    if (until > p.outside_height ? read_blocks(op, until, &p)
                                 : op->tip != reported_tip) {
        (void)vt_operator_send(op, VT_TX_REPORT_PROGRESS, &p,
                               "recorded that block %" PRIu64 " is read",
                               p.outside_height);
    }
}

/* Admission does not count the releases that still wait, and a refusal in a
 * block costs a fee. */
static int is_within_limit(const struct vt_operator *op,
                           const struct vt_json *asset,
                           const struct vt_json *deposit, struct vt_amount *sum)
{
    const uint32_t decimals = (uint32_t)vt_json_u64_or(deposit, "decimals", 0);
    const struct vt_amount limit =
        vt_json_amount_or_zero(asset, "terms.daily_max", decimals);
    const struct vt_amount released = vt_amount_add_or_max(
        *sum, vt_json_amount_or_zero(deposit, "amount", decimals));
    const struct vt_amount earlier =
        vt_json_u64_or(asset, "day", 0) == op->time_ms / VT_CUSTODY_DAY_MS
            ? vt_json_amount_or_zero(asset, "deposited", decimals)
            : vt_amount_u64(0);

    if (!vt_amount_is_zero(limit) &&
        vt_amount_cmp(vt_amount_add_or_max(earlier, released), limit) > 0) {
        return 0;
    }
    *sum = released;
    return 1;
}

void vt_operator_release(struct vt_operator *op, const struct vt_json *asset)
{
    const struct vt_hash id = vt_snapshot_hash(&op->now, asset, "asset");
    struct vt_amount released = {0, 0};
    SCOPED_JSON delayed = NULL;
    uint32_t count = 0;

    if (strcmp(vt_json_text_or(asset, "delayed", "0"), "0") == 0) {
        return;
    }
    (void)vt_operator_check_node(op,
                                 vt_cli_scan(op->cli, "custody.delayed",
                                             &delayed, AS_HASH("asset", &id)));
    for (size_t i = 0; i < vt_json_count(delayed) && count < REPORTS_MAX; i++) {
        const struct vt_json *deposit = vt_json_item(delayed, i);
        const struct vt_tx_deposit_release p = {
            vt_snapshot_address(&op->now, deposit, "account"),
            vt_json_u64_or(deposit, "number", 0)};

        if (is_within_limit(op, asset, deposit, &released)) {
            count++;
            (void)vt_operator_send(op, VT_TX_DEPOSIT_RELEASE, &p,
                                   "released deposit %" PRIu64, p.number);
        }
    }
}
