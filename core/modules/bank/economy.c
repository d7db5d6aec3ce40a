/* SPDX-License-Identifier: Apache-2.0
 *
 * economy.c - the paper's section 4.2 in numbers: burning and emission.
 */
#include "modules/bank/internal.h"

#define BURN_DENOMINATOR UINT64_C(10000000)

struct vt_amount vt_economy_burn(const struct vt_rules *rules,
                                 struct vt_amount amount)
{
    struct vt_amount burn;

    /* rate <= denominator, so the result is at most amount and fits */
    if (!vt_amount_mul_div(amount, rules->burn_rate, BURN_DENOMINATOR, &burn) ||
        vt_amount_cmp(burn, rules->burn_max) > 0) {
        burn = rules->burn_max;
    }
    return vt_amount_cmp(burn, amount) > 0 ? amount : burn;
}

bool vt_economy_gross(const struct vt_rules *rules, struct vt_amount net,
                      struct vt_amount *out)
{
    const struct vt_amount one = vt_amount_u64(1);
    const uint64_t kept = BURN_DENOMINATOR - rules->burn_rate;
    const bool has_capped = vt_amount_add(net, rules->burn_max, out);
    struct vt_amount gross;

    /* The burn is rounded down, so it is enough to exceed one unit less. */
    if (kept > 0 && vt_amount_sub(net, one, &gross) &&
        vt_amount_mul_div(gross, BURN_DENOMINATOR, kept, &gross) &&
        vt_amount_add(gross, one, &gross) &&
        (!has_capped || vt_amount_cmp(gross, *out) < 0)) {
        *out = gross;
        return true;
    }
    return has_capped;
}

/* Whole intervals since genesis, at most all of them. */
static uint64_t slot_at(const struct vt_rules *rules, int64_t time_ms)
{
    struct vt_amount slot;

    if (time_ms <= rules->genesis_time_ms) {
        return 0;
    }
    if (!vt_amount_mul_div(
            vt_amount_u64((uint64_t)(time_ms - rules->genesis_time_ms)),
            1000000, rules->interval_ns, &slot) ||
        slot.hi != 0 || slot.lo > rules->slots) {
        return rules->slots;
    }
    return slot.lo;
}

static struct vt_amount minted_by(const struct vt_rules *rules, uint64_t slot)
{
    struct vt_amount sum;

    /* slot <= slots, so it fits */
    if (!vt_amount_mul_div(rules->gas_minted, slot, rules->slots, &sum)) {
        sum = rules->gas_minted;
    }
    return sum;
}

struct vt_amount vt_economy_emission(const struct vt_rules *rules,
                                     int64_t parent_time_ms, int64_t time_ms)
{
    struct vt_amount now = minted_by(rules, slot_at(rules, time_ms));
    struct vt_amount before = minted_by(rules, slot_at(rules, parent_time_ms));
    struct vt_amount out;

    return vt_amount_sub(now, before, &out) ? out : vt_amount_u64(0);
}

struct vt_amount vt_economy_gas_supply(const struct vt_rules *rules,
                                       int64_t time_ms)
{
    struct vt_amount supply;

    /* The emission is a part of the limit, so both steps stay in range. */
    (void)!vt_amount_sub(rules->gas_supply, rules->gas_minted, &supply);
    (void)!vt_amount_add(supply, minted_by(rules, slot_at(rules, time_ms)),
                         &supply);
    return supply;
}
