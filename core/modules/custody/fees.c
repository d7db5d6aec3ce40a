/* SPDX-License-Identifier: Apache-2.0
 *
 * fees.c - the outside fees that operators quote, and what a withdrawal costs
 * at those.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

/* It keeps a fee within 64 bits. */
#define COINS_NEEDED_MAX 1000000u

uint32_t vt_report_costs_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_report_costs *p)
{
    struct vt_asset_costs all;
    struct vt_custody c;
    const uint32_t code =
        vt_require_operator(vt_custody_load_asset(x, &p->asset, &c), &c, tx);

    if (code != VT_TX_DONE || !vt_custody_has_coins(&c)) {
        return code != VT_TX_DONE ? code : VT_TX_BAD_REPORT;
    }
    vt_asset_costs_load(x->store, &p->asset, &all);
    all.quote_count =
        vt_reports_of_others(all.quotes, all.quote_count, sizeof *all.quotes,
                             &c.vault.terms, &tx->sender);
    all.quotes[all.quote_count++] = (struct vt_operator_costs){
        tx->sender, p->costs, (uint64_t)x->block.time_ms};
    vt_asset_costs_save(x->store, &p->asset, &all);
    return VT_TX_DONE;
}

int vt_custody_costs(struct vt_ledger_store *store, const struct vt_hash *asset,
                     const struct vt_vault *vault, uint64_t time_ms,
                     struct vt_outside_costs *out)
{
    const uint32_t threshold = vault->terms.threshold;
    struct vt_amount parts[4][VT_OPERATORS_MAX];
    struct vt_asset_costs all;
    uint32_t count = 0;

    vt_asset_costs_load(store, asset, &all);
    for (uint32_t i = 0; i < all.quote_count; i++) {
        const struct vt_operator_costs *quote = &all.quotes[i];

        if (time_ms < quote->time_ms + VT_COSTS_AGE_MAX_MS &&
            vt_operator_index(vault, &quote->account) != UINT32_MAX) {
            parts[0][count] = vt_amount_u64(quote->costs.rate);
            parts[1][count] = vt_amount_u64(quote->costs.base);
            parts[2][count] = vt_amount_u64(quote->costs.input);
            parts[3][count++] = vt_amount_u64(quote->costs.output);
        }
    }
    if (count < threshold) {
        return 0;
    }
    *out = (struct vt_outside_costs){
        vt_quorum_value(parts[0], count, threshold).lo,
        vt_quorum_value(parts[1], count, threshold).lo,
        vt_quorum_value(parts[2], count, threshold).lo,
        vt_quorum_value(parts[3], count, threshold).lo};
    return 1;
}

uint64_t vt_costs_total(const struct vt_outside_costs *costs, uint32_t inputs,
                        uint32_t outputs)
{
    return costs->base + inputs * costs->input + outputs * costs->output;
}

uint64_t vt_custody_fee(const struct vt_outside_costs *costs, uint32_t coins)
{
    uint64_t fee = 0;

    while (coins > VT_PAYOUT_COINS_MAX) {
        const uint32_t merges =
            (coins + VT_PAYOUT_COINS_MAX - 1) / VT_PAYOUT_COINS_MAX;

        fee += merges * (costs->base + costs->output) + coins * costs->input;
        coins = merges;
    }
    return fee + vt_costs_total(costs, coins, 2);
}

void vt_coin_sums_init(struct vt_coin_sums *s, struct vt_ledger_store *store,
                       const struct vt_hash *asset, uint32_t vault)
{
    struct vt_vault_funds funds;

    vt_vault_funds_load(store, asset, vault, &funds);
    s->store = store;
    s->available = vt_units_of(funds.available);
    s->count = 0;
    s->sums[0] = 0;
    vt_free_coin_seek(asset, vault, 0, &(struct vt_hash){{0}}, VT_VAULT_PREFIX,
                      &s->scan);
}

uint32_t vt_coin_sums_read(struct vt_coin_sums *s, uint32_t count)
{
    struct vt_outside_coin coin;

    while (s->count < count && s->count < VT_COINS_READ_MAX &&
           s->sums[s->count] < s->available &&
           vt_free_coin_next(s->store, &s->scan, &coin)) {
        s->sums[s->count + 1] = vt_units_add(s->sums[s->count], coin.units);
        s->count++;
    }
    return s->count;
}

uint32_t vt_coin_sums_needed(struct vt_coin_sums *s, uint64_t units)
{
    uint64_t smallest;
    uint64_t more;

    if (units > s->available) {
        return 0;
    }
    for (uint32_t count = 1; count <= vt_coin_sums_read(s, count); count++) {
        if (s->sums[count] >= units) {
            return count;
        }
    }
    if (s->count == 0) {
        return 0;
    }
    smallest = s->sums[s->count] - s->sums[s->count - 1];
    more = (units - s->sums[s->count] - 1) / smallest + 1;
    return more < COINS_NEEDED_MAX - s->count ? s->count + (uint32_t)more
                                              : COINS_NEEDED_MAX;
}

uint32_t vt_custody_coins_needed(struct vt_ledger_store *store,
                                 const struct vt_hash *asset, uint32_t vault,
                                 uint64_t units)
{
    struct vt_coin_sums sums;

    vt_coin_sums_init(&sums, store, asset, vault);
    return vt_coin_sums_needed(&sums, units);
}
