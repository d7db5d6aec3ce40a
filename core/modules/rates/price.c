/* SPDX-License-Identifier: Apache-2.0
 *
 * price.c - exact arithmetic on amounts and prices.
 */
#include "modules/rates/rates.h"

#define LIMBS 8u /* of 32 bits, for the product of two amounts */

struct vt_amount vt_power_of_ten(uint32_t exponent)
{
    struct vt_amount power = vt_amount_u64(1);

    while (exponent-- > 0) {
        (void)!vt_amount_mul_u64(power, 10, &power);
    }
    return power;
}

static uint64_t limb(struct vt_amount a, uint32_t i)
{
    return (uint32_t)((i < 2 ? a.lo : a.hi) >> (i % 2 * 32));
}

static void multiply(struct vt_amount a, struct vt_amount b,
                     uint32_t product[LIMBS])
{
    for (uint32_t i = 0; i < LIMBS / 2; i++) {
        uint64_t carry = 0;

        for (uint32_t k = 0; k < LIMBS / 2; k++) {
            carry += limb(a, i) * limb(b, k) + product[i + k];
            product[i + k] = (uint32_t)carry;
            carry >>= 32;
        }
        product[i + LIMBS / 2] = (uint32_t)carry;
    }
}

/* Returns the bit that drops out at the top. */
static int shift_in(struct vt_amount *a, uint64_t bit)
{
    const int top = (int)(a->hi >> 63);

    *a = (struct vt_amount){a->lo << 1 | bit, a->hi << 1 | a->lo >> 63};
    return top;
}

int vt_amount_scale(struct vt_amount a, struct vt_amount b,
                    struct vt_amount divisor, enum vt_rounding rounding,
                    struct vt_amount *out)
{
    struct vt_amount quotient = {0, 0};
    struct vt_amount rest = {0, 0};
    uint32_t product[LIMBS] = {0};
    uint32_t bit = LIMBS * 32;

    multiply(a, b, product);
    while (bit > 0 && product[bit / 32 - 1] == 0) {
        bit -= 32;
    }
    while (bit-- > 0) {
        const int fits = shift_in(&rest, product[bit / 32] >> (bit % 32) & 1) ||
                         rest.hi > divisor.hi ||
                         (rest.hi == divisor.hi && rest.lo >= divisor.lo);

        if (fits) {
            rest.hi -= divisor.hi + (rest.lo < divisor.lo);
            rest.lo -= divisor.lo;
        }
        if (shift_in(&quotient, (uint64_t)fits)) {
            return 0;
        }
    }
    return !vt_amount_is_zero(divisor) &&
           vt_amount_add(quotient,
                         vt_amount_u64(rounding == VT_ROUND_UP &&
                                       !vt_amount_is_zero(rest)),
                         out);
}

/* The value of a price's last significant digit. */
static struct vt_amount tick_of(struct vt_amount price)
{
    struct vt_amount bound = vt_power_of_ten(VT_PRICE_DIGITS);
    struct vt_amount tick = vt_amount_u64(1);
    int has_bound = 1;

    while (has_bound && vt_amount_cmp(price, bound) >= 0) {
        (void)!vt_amount_mul_u64(tick, 10, &tick);
        has_bound = vt_amount_mul_u64(bound, 10, &bound);
    }
    return tick;
}

struct vt_amount vt_price_scale(struct vt_amount price,
                                struct vt_amount numerator,
                                struct vt_amount denominator,
                                enum vt_rounding rounding)
{
    const struct vt_amount one = vt_amount_u64(1);
    struct vt_amount tick;

    if (!vt_amount_scale(price, numerator, denominator, rounding, &price)) {
        return vt_amount_u64(0);
    }
    tick = tick_of(price);
    return vt_amount_scale(price, one, tick, rounding, &price) &&
                   vt_amount_mul_u64(tick, price.lo, &price)
               ? price
               : vt_amount_u64(0);
}

int vt_price_is_good(struct vt_amount price)
{
    const struct vt_amount one = vt_amount_u64(1);

    return !vt_amount_is_zero(price) &&
           vt_amount_cmp(vt_price_scale(price, one, one, VT_ROUND_DOWN),
                         price) == 0;
}
