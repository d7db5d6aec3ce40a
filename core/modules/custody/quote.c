/* SPDX-License-Identifier: Apache-2.0
 *
 * quote.c - the fee limit to suggest for a withdrawal. The planner chooses
 * coins for the amount and the limit together, so a higher limit can cost more.
 */
#include "modules/custody/private.h"

#include "modules/custody/waits.h"

/* After this many raises, the limit is one that pays for all coins. */
#define RAISES_MAX 8u

struct pricing {
    struct vt_outside_costs costs;
    struct vt_coin_sums coins;
    uint64_t withdrawal_fee;
};

/* If the free coins are too few, it spends all of them and some change. */
static uint32_t coins_for(struct pricing *p, uint64_t amount, uint64_t limit)
{
    const uint32_t needed =
        vt_coin_sums_needed(&p->coins, vt_units_add(amount, limit));

    if (needed > 0 || p->coins.available == 0) {
        return needed > 0 ? needed : 1;
    }
    return vt_coin_sums_needed(&p->coins, p->coins.available) + 1;
}

static uint64_t limit_for(const struct pricing *p, uint32_t coins,
                          uint32_t margin)
{
    const uint64_t limit = vt_custody_fee(&p->costs, coins) * margin;

    return limit > p->withdrawal_fee ? limit : p->withdrawal_fee;
}

static uint64_t find_limit(struct pricing *p, uint64_t amount, uint32_t margin)
{
    uint64_t limit = p->withdrawal_fee;

    for (uint32_t i = 0; i < RAISES_MAX; i++) {
        const uint64_t wanted =
            limit_for(p, coins_for(p, amount, limit), margin);

        if (wanted <= limit) {
            return limit;
        }
        limit = wanted;
    }
    return limit_for(p, coins_for(p, amount, UINT64_MAX), margin);
}

static uint32_t count_merges(uint32_t coins)
{
    uint32_t merges = 0;

    while (coins > VT_PAYOUT_COINS_MAX) {
        const uint32_t has_single = coins % VT_PAYOUT_COINS_MAX == 1;

        coins = (coins + VT_PAYOUT_COINS_MAX - 1) / VT_PAYOUT_COINS_MAX;
        merges += coins - has_single;
    }
    return merges;
}

static void quote_live(struct pricing *p, uint64_t amount, uint64_t amount_min,
                       uint64_t balance, struct vt_withdrawal_quote *out)
{
    const uint64_t least = find_limit(p, amount, 1);
    const uint64_t room = balance > amount ? balance - amount : 0;
    const uint32_t all_coins = coins_for(p, balance, 0);
    uint64_t limit = find_limit(p, amount, VT_FEE_MARGIN);
    uint64_t last_limit = limit_for(p, all_coins, VT_FEE_MARGIN);

    if (limit > room) {
        limit = room >= limit_for(p, all_coins, 1) ? room : least;
    }
    if (vt_units_add(amount_min, last_limit) > balance) {
        last_limit = limit_for(p, all_coins, 1);
    }
    out->is_live = 1;
    out->costs = p->costs;
    out->coins = coins_for(p, amount, limit);
    out->merges = count_merges(out->coins);
    out->fee = vt_amount_u64(vt_custody_fee(&p->costs, out->coins));
    out->limit_min = vt_amount_u64(least);
    out->limit = vt_amount_u64(limit);
    out->amount_max_limit = vt_amount_u64(last_limit);
}

struct vt_amount vt_daily_room(const struct vt_outside_asset *asset,
                               struct vt_amount sum, uint64_t time_ms)
{
    struct vt_amount room = asset->terms.daily_max;

    if (vt_amount_is_zero(room)) {
        return (struct vt_amount){UINT64_MAX, UINT64_MAX};
    }
    return asset->day != time_ms / VT_CUSTODY_DAY_MS ||
                   vt_amount_sub(room, sum, &room)
               ? room
               : vt_amount_u64(0);
}

static struct vt_amount most_of(const struct vt_outside_asset *asset,
                                struct vt_amount balance,
                                struct vt_amount limit, uint64_t time_ms)
{
    const struct vt_amount room =
        vt_daily_room(asset, asset->withdrawn, time_ms);
    struct vt_amount most;

    if (!vt_amount_sub(balance, limit, &most)) {
        return vt_amount_u64(0);
    }
    most = vt_amount_cmp(most, room) > 0 ? room : most;
    return vt_amount_cmp(most, asset->terms.amount_min) < 0 ? vt_amount_u64(0)
                                                            : most;
}

void vt_withdrawal_quote(struct vt_ledger_store *store,
                         const struct vt_outside_asset *asset,
                         struct vt_amount amount,
                         const struct vt_amount *balance, uint64_t time_ms,
                         struct vt_withdrawal_quote *out)
{
    const struct vt_amount fixed = asset->terms.withdrawal_fee;
    struct vt_network network;
    struct vt_vault vault;
    struct pricing p;

    *out = (struct vt_withdrawal_quote){.fee = fixed,
                                        .limit_min = fixed,
                                        .limit = fixed,
                                        .amount_max_limit = fixed};
    vt_network_load(store, asset->terms.network, &network);
    vt_vault_load(store, network.number, network.vault, &vault);
    if (network.ledger.model == VT_MODEL_COINS) {
        p.withdrawal_fee = vt_units_of(fixed);
        vt_coin_sums_init(&p.coins, store, &asset->asset, vault.number);
        if (vt_custody_costs(store, &asset->asset, &vault, time_ms, &p.costs)) {
            quote_live(
                &p, vt_units_of(amount), vt_units_of(asset->terms.amount_min),
                balance == NULL ? UINT64_MAX : vt_units_of(*balance), out);
        } else {
            out->coins = coins_for(&p, vt_units_of(amount), p.withdrawal_fee);
        }
    }
    if (balance != NULL) {
        out->amount_max =
            most_of(asset, *balance, out->amount_max_limit, time_ms);
    }
}
