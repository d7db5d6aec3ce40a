/* SPDX-License-Identifier: Apache-2.0
 *
 * audit.c - compares the free funds in the chain's books with the outside
 * ledger.
 */
#include "base/bytes.h"
#include "modules/custody/cli/operator.h"

#include <inttypes.h>

#define LOST_COINS_NAMED 10u
/* Between two counts for one pause, should the clocks differ. */
#define RECOUNT_MS 2000u

struct vt_amount vt_amount_excess(struct vt_amount a, struct vt_amount b)
{
    return vt_amount_sub(a, b, &a) ? a : vt_amount_u64(0);
}

struct vt_amount vt_coins_sum(struct vt_tab coins)
{
    struct vt_amount sum = {0, 0};
    struct vt_amount one;

    for (uint32_t i = 0; i < coins.count; i++) {
        if (vt_run_read_amount(VT_AT(struct vt_ad_coin, coins, i)->amount_be,
                               &one)) {
            sum = vt_amount_add_or_max(sum, one);
        }
    }
    return sum;
}

int vt_operator_count(struct vt_operator *op, const struct vt_ad_audit *audit,
                      struct vt_amount *found)
{
    struct vt_err err = VT_ERR_INIT;
    uint8_t be[32] = {0};
    const vt_status status =
        op->adapter.table->audit(op->adapter.instance, audit, be, &err);

    *found = vt_snapshot_units(be);
    return vt_operator_check(op, status, &err, "count a vault");
}

/* Says what `settlement cover` needs to know. */
static void name_loss(struct vt_operator *op, struct vt_ad_audit audit,
                      const char *symbol, struct vt_amount missing)
{
    const struct vt_tab coins = audit.coins;
    const size_t vault = (size_t)(audit.vault - op->now.vaults) + 1;
    char amount[64];

    vt_amount_format(missing, audit.decimals, amount);
    vt_operator_warn(op, "vault %zu lacks %s %s", vault, amount, symbol);
    for (uint32_t i = 0, named = 0; i < coins.count && named < LOST_COINS_NAMED;
         i++) {
        const struct vt_ad_coin *coin = VT_AT(struct vt_ad_coin, coins, i);
        char id[2 * VT_AD_ID_MAX + 1];
        struct vt_amount found;

        audit.coins = (struct vt_tab){coin, 1, coins.stride};
        if (coin->id.len <= VT_AD_ID_MAX &&
            vt_operator_count(op, &audit, &found) && vt_amount_is_zero(found)) {
            named++;
            vt_hex_encode(coin->id.ptr, coin->id.len, id);
            vt_amount_format(vt_coins_sum(audit.coins), audit.decimals, amount);
            vt_operator_warn(op, "vault %zu lacks coin %s of %s %s", vault, id,
                             amount, symbol);
        }
    }
}

static int read_coins(struct vt_operator *op, const struct vt_hash *asset,
                      uint64_t vault, struct vt_tab *out)
{
    SCOPED_JSON coins = NULL;
    int is_read;

    is_read = vt_operator_check_node(
        op, vt_cli_scan(op->cli, "custody.coins", &coins,
                        AS_HASH("asset", asset), AS_NUMBER("vault", vault)));
    *out = vt_snapshot_coins(&op->now, coins);
    return is_read && !op->now.is_malformed;
}

/* What payouts have taken from a vault since `before` was read. They may have
 * left it while it was being counted. */
static int read_taken(struct vt_operator *op, const struct vt_hash *asset,
                      const struct vt_json *before, struct vt_amount *out)
{
    const uint32_t decimals = (uint32_t)vt_json_u64_or(before, "decimals", 0);
    SCOPED_JSON all = NULL;
    const int is_read =
        vt_operator_check_node(op, vt_cli_scan(op->cli, "custody.funds", &all,
                                               AS_HASH("asset", asset)));

    VT_JSON_FOR (after, all) {
        if (vt_json_u64_or(after, "vault", 0) ==
            vt_json_u64_or(before, "vault", 0)) {
            *out = vt_amount_excess(
                vt_json_amount_or_zero(after, "taken", decimals),
                vt_json_amount_or_zero(before, "taken", decimals));
        }
    }
    return is_read;
}

/* Adds what one vault lacks to p->missing. Returns 0 if that is unknown. */
static int audit_vault(struct vt_operator *op, const struct vt_json *asset,
                       const struct vt_json *funds,
                       struct vt_tx_report_audit *p)
{
    struct vt_ad_audit audit = {
        .size = VT_UPTO(struct vt_ad_audit, coins),
        .decimals = (uint32_t)vt_json_u64_or(funds, "decimals", 0),
        .token = vt_json_text_or(asset, "terms.token", ""),
        .vault = vt_snapshot_vault(&op->now, funds, "vault")};
    struct vt_amount missing =
        vt_json_amount_or_zero(funds, "available", audit.decimals);
    struct vt_amount taken = {0, 0};
    struct vt_amount found;

    if (vt_amount_is_zero(missing)) {
        return 1;
    }
    if (audit.vault == NULL ||
        (op->now.has_coins &&
         !read_coins(op, &p->asset, vt_json_u64_or(funds, "vault", 0),
                     &audit.coins)) ||
        !vt_operator_count(op, &audit, &found) ||
        !read_taken(op, &p->asset, funds, &taken)) {
        return 0;
    }
    missing = op->now.has_coins ? vt_coins_sum(audit.coins) : missing;
    missing = vt_amount_excess(vt_amount_excess(missing, found), taken);
    if (!vt_amount_is_zero(missing)) {
        name_loss(op, audit, vt_json_text_or(asset, "terms.symbol", ""),
                  missing);
    }
    p->missing = vt_amount_add_or_max(p->missing, missing);
    return 1;
}

int vt_operator_audit_payouts(struct vt_operator *op,
                              const struct vt_json *asset)
{
    int is_whole = 1;

    for (size_t i = 0; i < vt_json_count(op->now.queue); i++) {
        const struct vt_ad_payout *payout = &op->now.payouts[i];
        const struct vt_ad_audit audit = {
            .size = VT_UPTO(struct vt_ad_audit, coins),
            .decimals = (uint32_t)vt_json_u64_or(asset, "terms.decimals", 0),
            .token = payout->token,
            .vault = payout->vault,
            .coins = payout->coins};
        struct vt_amount found;

        if (payout->coins.count > 0 &&
            vt_json_text_is(vt_json_item(op->now.queue, i), "asset",
                            vt_json_text_or(asset, "asset", "")) &&
            (!vt_operator_count(op, &audit, &found) ||
             vt_amount_cmp(found, vt_coins_sum(payout->coins)) < 0)) {
            is_whole = 0;
            vt_operator_warn(
                op,
                "the coins of payout %" PRIu64
                " are spent; unless it is reported as paid at full "
                "depth, an undone payout took them",
                payout->number);
        }
    }
    return is_whole;
}

static int is_due(const struct vt_operator *op, const struct vt_json *last)
{
    const uint64_t last_ms = vt_json_u64_or(last, "time_ms", 0);

    return last == NULL || op->time_ms >= last_ms + op->audit_every_ms ||
           (last_ms < op->now.paused_ms && op->time_ms >= last_ms + RECOUNT_MS);
}

void vt_operator_audit(struct vt_operator *op, const struct vt_json *asset,
                       int only_if_whole)
{
    const struct vt_json *last =
        vt_operator_own(op, vt_json_at(asset, "audits"));
    struct vt_tx_report_audit p = {
        .asset = vt_snapshot_hash(&op->now, asset, "asset")};
    SCOPED_JSON funds = NULL;
    int is_counted;

    if (!is_due(op, last)) {
        return;
    }
    is_counted =
        vt_operator_check_node(op, vt_cli_scan(op->cli, "custody.funds", &funds,
                                               AS_HASH("asset", &p.asset)));
    for (size_t i = 0; is_counted && i < vt_json_count(funds); i++) {
        is_counted = audit_vault(op, asset, vt_json_item(funds, i), &p);
    }
    if (is_counted && (!only_if_whole || vt_amount_is_zero(p.missing))) {
        (void)vt_operator_send(
            op, VT_TX_REPORT_AUDIT, &p, "reported that the reserves of %s %s",
            vt_json_text_or(asset, "terms.symbol", ""),
            vt_amount_is_zero(p.missing) ? "are whole" : "fall short");
    }
}
