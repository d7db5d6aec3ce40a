/* SPDX-License-Identifier: Apache-2.0
 *
 * word.c - the operations of word.h that are too long to be inlined. Division
 * is algorithm D of Knuth, The Art of Computer Programming, 4.3.1.
 */
#include "word.h"

#define WIDE_LIMBS (2 * WORD_LIMBS)

/* Divides two limbs by one that is above `high`. */
EVM_INLINE uint64_t limb_divide(uint64_t high, uint64_t low, uint64_t divisor,
                                uint64_t *remainder)
{
#if EVM_HAS_BUILTINS && defined(__x86_64__)
    /* Otherwise the compiler may move it before its caller's guard. */
    __asm__ volatile("divq %2" : "+a"(low), "+d"(high) : "r"(divisor) : "cc");
    *remainder = high;
    return low;
#else
    /* The same algorithm with digits of 32 bits. It needs the divisor's top bit
     * to be set. */
    const uint64_t digits[2] = {low >> 32, low & UINT32_MAX};
    uint64_t quotient = 0;

    for (size_t i = 0; i < 2; i++) {
        uint64_t guess = high / (divisor >> 32);
        uint64_t rest = high % (divisor >> 32);

        while (rest <= UINT32_MAX &&
               (guess > UINT32_MAX ||
                guess * (divisor & UINT32_MAX) > (rest << 32 | digits[i]))) {
            guess--;
            rest += divisor >> 32;
        }
        high = (high << 32 | digits[i]) - guess * divisor;
        quotient = quotient << 32 | guess;
    }
    *remainder = high;
    return quotient;
#endif
}

/* Step D3: the next limb of the quotient, or rarely a little more. */
EVM_INLINE uint64_t guess_limb(const uint64_t *u, const uint64_t *v, size_t n)
{
    uint64_t high = 0;
    uint64_t guess;
    uint64_t rest;
    uint64_t low;

    if (EVM_RARELY(u[n] >= v[n - 1])) {
        return UINT64_MAX;
    }
    guess = limb_divide(u[n], u[n - 1], v[n - 1], &rest);
    low = limb_mul_add(guess, v[n - 2], 0, &high);
    return guess -
           (uint64_t)((high > rest) | ((high == rest) & (low > u[n - 2])));
}

/* Divides n + 1 limbs by n, and leaves the remainder in their place. */
EVM_INLINE uint64_t divide_step(uint64_t *u, const uint64_t *v, size_t n)
{
    uint64_t guess;
    uint64_t carry = 0;

    if (n == 1) {
        return limb_divide(u[1], u[0], v[0], &u[0]);
    }
    guess = guess_limb(u, v, n);
    EVM_UNROLLED
    for (size_t i = 0; i < n; i++) {
        const uint64_t product = limb_mul_add(guess, v[i], 0, &carry);

        carry += u[i] < product;
        u[i] -= product;
    }
    /* The top limb is zero unless the remainder is negative. */
    for (uint64_t top = u[n] - carry; EVM_RARELY(top != 0); top += carry) {
        carry = 0;
        EVM_UNROLLED
        for (size_t i = 0; i < n; i++) {
            u[i] = limb_add(u[i], v[i], &carry);
        }
        guess--;
    }
    return guess;
}

/* Divides m limbs by the n significant ones of a word, where m >= n. Returns
 * the remainder. */
EVM_INLINE struct word divide_by(const uint64_t *dividend, size_t m,
                                 const struct word *divisor, size_t n,
                                 uint64_t *quotient)
{
    const uint32_t shift = limb_leading_zeros(divisor->limb[n - 1]);
    struct word remainder = {{0}};
    uint64_t u[WIDE_LIMBS + 1];
    uint64_t v[WORD_LIMBS];
    size_t steps = m - n + 1;

    EVM_UNROLLED
    for (size_t i = 0; i < n; i++) {
        v[i] = limb_shift_left(divisor->limb[i],
                               i > 0 ? divisor->limb[i - 1] : 0, shift);
    }
    u[0] = dividend[0] << shift;
    for (size_t i = 1; i < m; i++) {
        u[i] = limb_shift_left(dividend[i], dividend[i - 1], shift);
    }
    u[m] = limb_shift_left(0, dividend[m - 1], shift);
    if (u[m] == 0 && u[m - 1] < v[n - 1]) {
        steps--; /* The quotient's first limb is zero. */
    }
    while (steps-- > 0) {
        quotient[steps] = divide_step(u + steps, v, n);
    }
    EVM_UNROLLED
    for (size_t i = 0; i < n; i++) {
        remainder.limb[i] =
            limb_shift_right(i + 1 < n ? u[i + 1] : 0, u[i], shift);
    }
    return remainder;
}

EVM_INLINE size_t significant_limbs(const uint64_t *limbs, size_t count)
{
    while (count > 0 && limbs[count - 1] == 0) {
        count--;
    }
    return count;
}

/* Divides 4 to 8 limbs, and returns the remainder. The quotient's leading zeros
 * are not written. Each length of the divisor gets its own unrolled code. */
static struct word divide(const uint64_t *dividend, size_t count,
                          const struct word *divisor, uint64_t *quotient)
{
    const size_t m = significant_limbs(dividend, count);
    const size_t n = significant_limbs(divisor->limb, WORD_LIMBS);

    if (m < n) {
        return (struct word){{dividend[0], dividend[1], dividend[2], 0}};
    }
    switch (n) {
    case 0:
        return word_of(0);
    case 1:
        if (m == 1) {
            quotient[0] = dividend[0] / divisor->limb[0];
            return word_of(dividend[0] % divisor->limb[0]);
        }
        return divide_by(dividend, m, divisor, 1, quotient);
    case 2:
        return divide_by(dividend, m, divisor, 2, quotient);
    case 3:
        return divide_by(dividend, m, divisor, 3, quotient);
    default:
        return divide_by(dividend, m, divisor, 4, quotient);
    }
}

static struct word reduce(const uint64_t *limbs, size_t count,
                          const struct word *modulus)
{
    uint64_t quotient[WIDE_LIMBS];

    return divide(limbs, count, modulus, quotient);
}

struct word evm_word_div(const struct word *a, const struct word *b)
{
    struct word quotient = {{0}};

    (void)divide(a->limb, WORD_LIMBS, b, quotient.limb);
    return quotient;
}

struct word evm_word_mod(const struct word *a, const struct word *b)
{
    return reduce(a->limb, WORD_LIMBS, b);
}

EVM_INLINE struct word negated_if(int condition, const struct word *a)
{
    const struct word zero = {{0}};

    return condition ? word_sub(&zero, a) : *a;
}

struct word evm_word_sdiv(const struct word *a, const struct word *b)
{
    const struct word x = negated_if(word_is_negative(a), a);
    const struct word y = negated_if(word_is_negative(b), b);
    const struct word quotient = evm_word_div(&x, &y);

    return negated_if(word_is_negative(a) != word_is_negative(b), &quotient);
}

struct word evm_word_smod(const struct word *a, const struct word *b)
{
    const struct word x = negated_if(word_is_negative(a), a);
    const struct word y = negated_if(word_is_negative(b), b);
    const struct word remainder = evm_word_mod(&x, &y);

    return negated_if(word_is_negative(a), &remainder);
}

struct word evm_word_addmod(const struct word *a, const struct word *b,
                            const struct word *modulus)
{
    const struct word sum = word_add(a, b);
    const int has_carry = word_is_less(&sum, a);
    const uint64_t wide[] = {sum.limb[0], sum.limb[1], sum.limb[2], sum.limb[3],
                             (uint64_t)has_carry};

    /* Field arithmetic adds reduced numbers, which need no division. */
    if (word_is_less(a, modulus) && word_is_less(b, modulus)) {
        return has_carry || !word_is_less(&sum, modulus)
                   ? word_sub(&sum, modulus)
                   : sum;
    }
    return reduce(wide, WORD_LIMBS + 1, modulus);
}

struct word evm_word_mulmod(const struct word *a, const struct word *b,
                            const struct word *modulus)
{
    uint64_t product[WIDE_LIMBS] = {0};

    EVM_UNROLLED
    for (size_t i = 0; i < WORD_LIMBS; i++) {
        uint64_t carry = 0;

        EVM_UNROLLED
        for (size_t j = 0; j < WORD_LIMBS; j++) {
            product[i + j] =
                limb_mul_add(a->limb[i], b->limb[j], product[i + j], &carry);
        }
        product[i + WORD_LIMBS] = carry;
    }
    return reduce(product, WIDE_LIMBS, modulus);
}

struct word evm_word_exp(const struct word *base, const struct word *exponent)
{
    struct word power = word_of(1);

    for (uint32_t bit = WORD_BITS - word_leading_zeros(exponent); bit-- > 0;) {
        power = word_mul(&power, &power);
        if (exponent->limb[bit / 64] >> bit % 64 & 1) {
            power = word_mul(&power, base);
        }
    }
    return power;
}

struct word evm_word_signextend(const struct word *index, const struct word *a)
{
    const uint64_t byte = word_saturated(index);
    struct word spare_bits;
    struct word raised;

    if (byte >= WORD_BYTES - 1) {
        return *a;
    }
    spare_bits = word_of(WORD_BITS - 8 - 8 * byte);
    raised = word_shl(&spare_bits, a);
    return word_sar(&spare_bits, &raised);
}
