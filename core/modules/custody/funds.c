/* SPDX-License-Identifier: Apache-2.0
 *
 * funds.c - what each vault holds, and the choice of coins. The chain makes
 * that choice once for each payout, so all of its attempts conflict.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

uint32_t vt_funds_add(struct vt_exec *x, const struct vt_custody *c,
                      uint32_t vault, struct vt_amount amount,
                      struct vt_view id, uint32_t slot)
{
    const struct vt_hash *asset = &c->asset.asset;
    struct vt_vault_funds funds;

    vt_vault_funds_load(x->store, asset, vault, &funds);
    if (!vt_amount_add(funds.available, amount, &funds.available)) {
        return VT_TX_OVERFLOW;
    }
    funds.vault = vault;
    funds.decimals = c->asset.terms.decimals;
    vt_vault_funds_save(x->store, asset, vault, &funds);
    if (vt_custody_has_coins(c) && !vt_amount_is_zero(amount)) {
        struct vt_hash name;

        if (amount.hi != 0 || id.len == 0) {
            return VT_TX_BAD_REPORT;
        }
        vt_hash_plain(id.ptr, id.len, &name);
        vt_free_coin_save(x->store, asset, vault, ~amount.lo, &name,
                          &(struct vt_outside_coin){id, slot, amount.lo});
    }
    return VT_TX_DONE;
}

static int delete_coin(struct vt_exec *x, const struct vt_hash *asset,
                       uint32_t vault, uint64_t units, struct vt_view id)
{
    struct vt_outside_coin coin;
    struct vt_hash name;

    vt_hash_plain(id.ptr, id.len, &name);
    if (!vt_free_coin_load(x->store, asset, vault, ~units, &name, &coin)) {
        return 0;
    }
    vt_free_coin_delete(x->store, asset, vault, ~units, &name);
    return 1;
}

static uint32_t subtract(struct vt_exec *x, const struct vt_hash *asset,
                         uint32_t vault, struct vt_amount amount)
{
    struct vt_vault_funds funds;

    vt_vault_funds_load(x->store, asset, vault, &funds);
    if (vt_amount_is_zero(amount) ||
        !vt_amount_sub(funds.available, amount, &funds.available)) {
        return VT_TX_VAULT_SHORT;
    }
    funds.taken = vt_amount_add_or_max(funds.taken, amount);
    vt_vault_funds_save(x->store, asset, vault, &funds);
    return VT_TX_DONE;
}

uint32_t vt_funds_remove(struct vt_exec *x, const struct vt_custody *c,
                         uint32_t vault, struct vt_amount amount,
                         struct vt_view id)
{
    if (vt_custody_has_coins(c) &&
        (amount.hi != 0 || id.len == 0 ||
         !delete_coin(x, &c->asset.asset, vault, amount.lo, id))) {
        return VT_TX_VAULT_SHORT;
    }
    return subtract(x, &c->asset.asset, vault, amount);
}

struct vt_amount vt_payout_funds(const struct vt_payout *payout)
{
    struct vt_amount sum = {0, 0};

    for (uint32_t i = 0; i < payout->coin_count; i++) {
        sum = vt_amount_add_or_max(sum, vt_amount_u64(payout->coins[i].units));
    }
    return payout->coin_count == 0 ? payout->amount : sum;
}

/* Fills the payout with the largest coins up to `ceiling`, until they reach
 * `needed`. */
static int choose_below(struct vt_exec *x, struct vt_payout *payout,
                        uint64_t ceiling, uint32_t count_max,
                        struct vt_amount needed)
{
    struct vt_scan scan;

    payout->coin_count = 0;
    vt_free_coin_seek(&payout->asset, payout->vault, ~ceiling,
                      &(struct vt_hash){{0}}, VT_VAULT_PREFIX, &scan);
    while (payout->coin_count < count_max &&
           vt_free_coin_next(x->store, &scan,
                             &payout->coins[payout->coin_count])) {
        payout->coin_count++;
        if (vt_amount_cmp(vt_payout_funds(payout), needed) >= 0) {
            return 1;
        }
    }
    return 0;
}

/* A payout ties its coins up until it is final, so it prefers one coin that is
 * not much larger than it needs. */
static int choose_for_withdrawal(struct vt_exec *x, struct vt_payout *payout)
{
    const struct vt_amount needed =
        vt_amount_add_or_max(payout->amount, payout->fee_max);

    if (!choose_below(x, payout, UINT64_MAX, VT_PAYOUT_COINS_MAX, needed)) {
        return 0;
    }
    if (payout->coin_count == 1) {
        uint64_t ceiling = needed.lo;

        do {
            ceiling = ceiling > UINT64_MAX / 4 ? UINT64_MAX : ceiling * 4;
        } while (!choose_below(x, payout, ceiling, 1, needed) &&
                 ceiling != UINT64_MAX);
    }
    return 1;
}

void vt_funds_choose_largest(struct vt_exec *x, struct vt_payout *payout,
                             uint32_t count)
{
    (void)choose_below(x, payout, UINT64_MAX, count,
                       (struct vt_amount){UINT64_MAX, UINT64_MAX});
}

static int choose_for_sweep(struct vt_exec *x, const struct vt_custody *c,
                            struct vt_payout *payout)
{
    vt_funds_choose_largest(x, payout, VT_PAYOUT_COINS_MAX);
    payout->amount = vt_payout_funds(payout);
    return payout->amount.hi == 0 &&
           vt_amount_cmp(payout->amount,
                         vt_amount_add_or_max(payout->fee_max,
                                              c->asset.terms.amount_min)) >= 0;
}

uint32_t vt_funds_take_coins(struct vt_exec *x, const struct vt_payout *payout)
{
    for (uint32_t i = 0; i < payout->coin_count; i++) {
        if (!delete_coin(x, &payout->asset, payout->vault,
                         payout->coins[i].units, payout->coins[i].id)) {
            return VT_TX_VAULT_SHORT;
        }
    }
    return subtract(x, &payout->asset, payout->vault, vt_payout_funds(payout));
}

uint32_t vt_funds_take(struct vt_exec *x, const struct vt_custody *c,
                       struct vt_payout *payout)
{
    const int is_sweep = payout->to_vault != 0;

    if (vt_custody_has_coins(c)) {
        if (!(is_sweep ? choose_for_sweep(x, c, payout)
                       : choose_for_withdrawal(x, payout))) {
            return VT_TX_VAULT_SHORT;
        }
    } else if (is_sweep) {
        struct vt_vault_funds funds;

        vt_vault_funds_load(x->store, &payout->asset, payout->vault, &funds);
        payout->amount = funds.available;
    }
    return vt_funds_take_coins(x, payout);
}

int vt_vault_of_slot(struct vt_exec *x, const struct vt_network *network,
                     uint32_t slot, struct vt_vault *out)
{
    for (uint32_t number = network->vault; number > 0; number--) {
        vt_vault_load(x->store, network->number, number, out);
        if (slot - out->first_slot < out->slot_count) {
            return 1;
        }
    }
    return 0;
}

uint32_t vt_funds_restore(struct vt_exec *x, const struct vt_custody *c,
                          const struct vt_payout *payout)
{
    uint32_t code = VT_TX_DONE;

    if (payout->coin_count == 0) {
        return vt_funds_add(x, c, payout->vault, payout->amount,
                            vt_view_str(""), 0);
    }
    for (uint32_t i = 0; i < payout->coin_count && code == VT_TX_DONE; i++) {
        const struct vt_outside_coin *coin = &payout->coins[i];

        code = vt_funds_add(x, c, payout->vault, vt_amount_u64(coin->units),
                            coin->id, coin->slot);
    }
    return code;
}
