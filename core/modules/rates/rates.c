/* SPDX-License-Identifier: Apache-2.0
 *
 * rates.c - the feeders, and the median of their reports.
 */
#include "modules/rates/rates.h"

#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/governance/governance.h"
#include "modules/permissions/permissions.h"
#include "modules/rates/internal.h"

uint32_t vt_feeders_admit(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_feeders *p)
{
    if (vt_require_governor(x, tx) != VT_TX_DONE) {
        return VT_TX_NOT_GOVERNOR;
    }
    return vt_exec_can_all_sign(x, p->list) ? VT_TX_DONE : VT_TX_CANNOT_SIGN;
}

uint32_t vt_feeders_execute(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_feeders *p)
{
    const uint32_t code = vt_feeders_admit(x, tx, p);
    struct vt_motion motion;

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_feeders_next_load(x->store, &motion);
    if (vt_motion_approve(x, tx, &motion)) {
        vt_feeders_next_delete(x->store);
        vt_feeder_set_save(x->store, p);
    } else {
        vt_feeders_next_save(x->store, &motion);
    }
    return VT_TX_DONE;
}

static int is_feeder(const struct vt_rules *rules,
                     const struct vt_tx_feeders *set,
                     const struct vt_address *address)
{
    return vt_address_find_named(rules, vt_address_list(set->list), set->count,
                                 address) != UINT32_MAX;
}

/* Drops the reports that no longer count, and adds one in the order of price.
 */
static void replace_report(const struct vt_rules *rules,
                           struct vt_asset_rate *rate,
                           const struct vt_tx_feeders *set, uint64_t now_ms,
                           const struct vt_rate_report *report)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < rate->report_count; i++) {
        const struct vt_rate_report *old = &rate->reports[i];

        if (is_feeder(rules, set, &old->feeder) &&
            !vt_address_eq(&old->feeder, &report->feeder) &&
            old->time_ms + set->age_max_ms > now_ms) {
            rate->reports[count++] = *old;
        }
    }
    rate->report_count = count + 1;
    for (; count > 0 &&
           vt_amount_cmp(rate->reports[count - 1].price, report->price) > 0;
         count--) {
        rate->reports[count] = rate->reports[count - 1];
    }
    rate->reports[count] = *report;
}

/* The latest time at or after which `quorum` of the reports were made. */
static uint64_t quorum_time(const struct vt_asset_rate *rate, uint32_t quorum)
{
    uint64_t latest = 0;

    for (uint32_t i = 0; i < rate->report_count; i++) {
        const uint64_t time_ms = rate->reports[i].time_ms;
        uint32_t count = 0;

        for (uint32_t k = 0; k < rate->report_count; k++) {
            count += rate->reports[k].time_ms >= time_ms;
        }
        latest = count >= quorum && time_ms > latest ? time_ms : latest;
    }
    return latest;
}

static int is_jump(struct vt_amount from, struct vt_amount to,
                   uint32_t jump_max)
{
    struct vt_amount change;
    struct vt_amount limit;

    if (!vt_amount_sub(to, from, &change)) {
        (void)!vt_amount_sub(from, to, &change);
    }
    return !vt_amount_is_zero(from) &&
           vt_amount_mul_div(from, jump_max, VT_BASIS_POINTS, &limit) &&
           vt_amount_cmp(change, limit) > 0;
}

static void take_median(struct vt_asset_rate *rate,
                        const struct vt_tx_feeders *set, uint64_t now_ms)
{
    const uint32_t quorum = set->count - (set->count - 1) / 3;
    const struct vt_amount median =
        rate->reports[(rate->report_count - 1) / 2].price;

    if (rate->report_count < quorum) {
        rate->until_ms = rate->until_ms < now_ms ? rate->until_ms : now_ms;
        return;
    }
    if (is_jump(rate->price, median, set->jump_max)) {
        rate->from_ms = now_ms + set->pause_ms;
    }
    rate->price = median;
    rate->until_ms = quorum_time(rate, quorum) + set->age_max_ms;
}

#define CODE_AT (sizeof VT_CURRENCY_PREFIX - 1)
#define CODE_LEN 3u

int vt_currency_id(const char *code, struct vt_hash *out)
{
    if (strspn(code, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") != CODE_LEN ||
        code[CODE_LEN] != '\0') {
        return 0;
    }
    *out = (struct vt_hash){VT_CURRENCY_PREFIX};
    memcpy(out->b + CODE_AT, code, CODE_LEN);
    return 1;
}

/* Gives an asset, or for a currency only its symbol. */
static int find_priced(struct vt_exec *x, const struct vt_hash *id,
                       struct vt_asset *out)
{
    struct vt_hash currency;

    *out = (struct vt_asset){0};
    memcpy(out->symbol, id->b + CODE_AT, CODE_LEN);
    return (x->rules->version >= VT_RULES_CURRENCIES &&
            vt_currency_id(out->symbol, &currency) &&
            vt_hash_eq(id, &currency)) ||
           vt_bank_asset(x, id, out);
}

uint32_t vt_report_admit(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_report *p)
{
    struct vt_view prices = p->prices;
    struct vt_tx_feeders set;
    struct vt_asset_price item;
    struct vt_asset asset;

    vt_feeder_set_load(x->store, &set);
    if (!is_feeder(x->rules, &set, &tx->sender)) {
        return VT_TX_NOT_FEEDER;
    }
    while (vt_asset_price_take(&prices, &item)) {
        if (!find_priced(x, &item.asset, &asset)) {
            return VT_TX_NO_ASSET;
        }
        if (!vt_price_is_good(item.price)) {
            return VT_TX_BAD_PRICE;
        }
    }
    return VT_TX_DONE;
}

/* The governors have named the feeders, so their reports need no role. */
uint32_t vt_report_needs(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_report *p)
{
    return vt_report_admit(x, tx, p) == VT_TX_DONE ? 0 : VT_MAY_TRANSACT;
}

uint32_t vt_report_execute(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_report *p)
{
    const uint32_t code = vt_report_admit(x, tx, p);
    const uint64_t now_ms = (uint64_t)x->block.time_ms;
    /* A feeder whose clock is ahead must not lengthen its report's life. */
    const uint64_t time_ms = p->time_ms < now_ms ? p->time_ms : now_ms;
    struct vt_view prices = p->prices;
    struct vt_tx_feeders set;
    struct vt_asset_price item;

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_feeder_set_load(x->store, &set);
    if (time_ms + set.age_max_ms <= now_ms ||
        p->time_ms >= now_ms + set.age_max_ms) {
        return VT_TX_REPORT_TIME;
    }
    while (vt_asset_price_take(&prices, &item)) {
        struct vt_asset asset;
        struct vt_asset_rate rate;

        (void)find_priced(x, &item.asset, &asset);
        vt_asset_rate_load(x->store, &item.asset, &rate);
        rate.asset = item.asset;
        memcpy(rate.symbol, asset.symbol, sizeof rate.symbol);
        replace_report(
            x->rules, &rate, &set, now_ms,
            &(struct vt_rate_report){tx->sender, item.price, time_ms});
        take_median(&rate, &set, now_ms);
        vt_asset_rate_save(x->store, &item.asset, &rate);
    }
    return VT_TX_DONE;
}

struct vt_amount vt_rate_live(struct vt_ledger_store *store,
                              const struct vt_hash *asset, int64_t time_ms)
{
    struct vt_asset_rate rate;

    vt_asset_rate_load(store, asset, &rate);
    return rate.from_ms <= (uint64_t)time_ms &&
                   (uint64_t)time_ms < rate.until_ms
               ? rate.price
               : vt_amount_u64(0);
}

struct vt_amount vt_rate_between(struct vt_ledger_store *store,
                                 const struct vt_hash *base,
                                 const struct vt_hash *quote, int64_t time_ms)
{
    return vt_price_scale(vt_rate_live(store, base, time_ms),
                          vt_power_of_ten(VT_PRICE_DECIMALS),
                          vt_rate_live(store, quote, time_ms), VT_ROUND_DOWN);
}
