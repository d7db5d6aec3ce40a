/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile_modexp.c - modular exponentiation (EIP-198), with the prices of
 * EIP-2565 in Cancun, and the prices and limit of EIP-7883 and 7823 in Osaka.
 *
 * GMP aborts when it cannot allocate, so mpz_powm is of no use to a node. Its
 * mpn_sec functions work in the caller's memory. They take quadratic time,
 * which is what the price pays for.
 */
#include "precompile.h"

#include <gmp.h>

#include <stdlib.h>

#define HEADER_LEN 96u
#define OSAKA_LEN_MAX 1024u
#define LIMB_LEN sizeof(mp_limb_t)
/* Exponents longer than this many bytes repay a table of 15 powers. */
#define SHORT_EXPONENT_LEN 4u
#define POWERS 15

/* In bytes. Here and in prices, UINT64_MAX stands for anything larger too. */
struct lengths {
    uint64_t base;
    uint64_t exponent;
    uint64_t modulus;
};

/* Arithmetic modulo a number of n limbs, by Barrett's reduction. */
struct ring {
    mp_size_t n;
    mp_limb_t *modulus;    /* n limbs */
    mp_limb_t *reciprocal; /* n + 1 */
    mp_limb_t *product;    /* 2n */
    mp_limb_t *quotient;   /* 2n + 2 */
    mp_limb_t *multiple;   /* 2n + 1 */
    mp_limb_t *scratch;    /* what GMP asks for */
};

static uint64_t plus(uint64_t a, uint64_t b)
{
    return a > UINT64_MAX - b ? UINT64_MAX : a + b;
}

static uint64_t times(uint64_t a, uint64_t b)
{
    return b != 0 && a > UINT64_MAX / b ? UINT64_MAX : a * b;
}

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static uint64_t read_length(struct vt_view input, uint64_t offset)
{
    uint8_t word[32];
    uint64_t value = 0;

    evm_read_padded(input, offset, word, sizeof word);
    for (size_t i = 24; i < 32; i++) {
        value = value << 8 | word[i];
    }
    return evm_all_zero(word, 24) ? value : UINT64_MAX;
}

static struct lengths read_lengths(struct vt_view input)
{
    return (struct lengths){read_length(input, 0), read_length(input, 32),
                            read_length(input, 64)};
}

/* The index of the highest bit in the exponent's first 32 bytes, or 0. */
static uint64_t highest_bit(struct vt_view input, struct lengths len)
{
    const size_t head_len = len.exponent < 32 ? (size_t)len.exponent : 32;
    uint8_t head[32];

    evm_read_padded(input, plus(HEADER_LEN, len.base), head, head_len);
    for (size_t i = 0; i < head_len; i++) {
        if (head[i] != 0) {
            return 8 * (head_len - 1 - i) +
                   (size_t)(31 - __builtin_clz(head[i]));
        }
    }
    return 0;
}

static uint64_t price_modexp(const struct evm_precompile_call *call)
{
    const struct lengths len = read_lengths(call->input);
    const uint64_t words = plus(larger(len.base, len.modulus), 7) / 8;
    const uint64_t square = times(words, words);
    const uint64_t tail = len.exponent > 32 ? len.exponent - 32 : 0;
    const uint64_t iterations =
        larger(1, plus(times(tail, call->fork == EVM_CANCUN ? 8 : 16),
                       highest_bit(call->input, len)));

    if (call->fork == EVM_CANCUN) {
        const uint64_t work = times(square, iterations);

        return work == UINT64_MAX ? EVM_UNPAYABLE : larger(200, work / 3);
    }
    return larger(500, times(words <= 4 ? 16 : times(2, square), iterations));
}

/* `out` may be a or b. */
static void multiply(const struct ring *ring, mp_limb_t *out,
                     const mp_limb_t *a, const mp_limb_t *b)
{
    const mp_size_t n = ring->n;
    mp_limb_t *rest = ring->product;

#if defined(__SIZEOF_INT128__) && GMP_NUMB_BITS == 64
    /* Cancun charges only a third of a gas for this step. */
    if (n == 1) {
        *out = (mp_limb_t)((__uint128_t)a[0] * b[0] % ring->modulus[0]);
        return;
    }
#endif
    if (a == b) {
        mpn_sec_sqr(rest, a, n, ring->scratch);
    } else {
        mpn_sec_mul(rest, a, n, b, n, ring->scratch);
    }
    mpn_sec_mul(ring->quotient, rest + n - 1, n + 1, ring->reciprocal, n + 1,
                ring->scratch);
    mpn_sec_mul(ring->multiple, ring->quotient + n + 1, n + 1, ring->modulus, n,
                ring->scratch);
    (void)mpn_sub_n(rest, rest, ring->multiple, n + 1);
    /* The estimate of the quotient is at most 3 too small. */
    while (rest[n] != 0 || mpn_cmp(rest, ring->modulus, n) >= 0) {
        rest[n] -= mpn_sub_n(rest, rest, ring->modulus, n);
    }
    mpn_copyi(out, rest, n);
}

/* `powers` has room for POWERS numbers, of which the first is the base. The
 * exponent's first byte is not 0. */
static void raise_base(const struct ring *ring, mp_limb_t *out,
                       mp_limb_t *powers, struct vt_view exponent)
{
    const unsigned window = exponent.len > SHORT_EXPONENT_LEN ? 4 : 1;
    const unsigned mask = (1u << window) - 1;
    const size_t n = (size_t)ring->n;
    int has_begun = 0;

    for (size_t i = 1; i < mask; i++) {
        multiply(ring, powers + i * n, powers + (i - 1) * n, powers);
    }
    for (uint64_t bit = 0; bit < (uint64_t)exponent.len * 8; bit += window) {
        const unsigned digit =
            (unsigned)exponent.ptr[bit / 8] >> (8 - window - bit % 8) & mask;

        for (unsigned i = 0; has_begun && i < window; i++) {
            multiply(ring, out, out, out);
        }
        if (digit != 0 && has_begun) {
            multiply(ring, out, out, powers + (digit - 1) * n);
        } else if (digit != 0) {
            mpn_copyi(out, powers + (digit - 1) * n, ring->n);
            has_begun = 1;
        }
    }
}

static struct vt_view without_leading_zeros(const uint8_t *bytes, size_t len)
{
    while (len > 0 && *bytes == 0) {
        bytes++;
        len--;
    }
    return (struct vt_view){bytes, len};
}

static mp_size_t limbs_for(size_t len)
{
    return (mp_size_t)((len + LIMB_LEN - 1) / LIMB_LEN);
}

/* Reads a big-endian number, followed by `zeros` zero bytes, into cleared
 * limbs. */
static void load(mp_limb_t *limbs, struct vt_view number, size_t zeros)
{
    for (size_t i = 0; i < number.len; i++) {
        const size_t place = zeros + number.len - 1 - i;

        limbs[place / LIMB_LEN] |= (mp_limb_t)number.ptr[i]
                                   << (8 * (place % LIMB_LEN));
    }
}

static void store(uint8_t *bytes, size_t len, const mp_limb_t *limbs,
                  mp_size_t n)
{
    for (size_t place = 0; place < len && place < (size_t)n * LIMB_LEN;
         place++) {
        bytes[len - 1 - place] =
            (uint8_t)(limbs[place / LIMB_LEN] >> (8 * (place % LIMB_LEN)));
    }
}

static mp_limb_t *take(mp_limb_t **next, mp_size_t count)
{
    *next += count;
    return *next - count;
}

/* Lays the ring out in 8n + 4 cleared limbs, followed by GMP's scratch space.
 * The modulus is as for `load`, and its first byte is not 0. */
static struct ring make_ring(mp_limb_t *next, struct vt_view modulus,
                             size_t zeros)
{
    const mp_size_t n = limbs_for(modulus.len + zeros);
    struct ring ring = {.n = n};

    ring.modulus = take(&next, n);
    ring.reciprocal = take(&next, n + 1);
    ring.product = take(&next, 2 * n);
    ring.quotient = take(&next, 2 * n + 2);
    ring.multiple = take(&next, 2 * n + 1);
    ring.scratch = next;
    load(ring.modulus, modulus, zeros);
    memset(ring.product, 0xff, 2 * (size_t)n * LIMB_LEN);
    ring.reciprocal[n] = mpn_sec_div_qr(ring.reciprocal, ring.product, 2 * n,
                                        ring.modulus, n, ring.scratch);
    return ring;
}

static size_t scratch_limbs(mp_size_t n, mp_size_t base_n)
{
    return (size_t)(mpn_sec_div_qr_itch(2 * n, n) +
                    mpn_sec_div_r_itch(base_n, n) +
                    mpn_sec_mul_itch(n + 1, n + 1) + mpn_sec_sqr_itch(n));
}

/* Writes the result to the end of `out`, which is cleared. */
static vt_status compute(struct vt_view base, struct vt_view exponent,
                         struct vt_view modulus, size_t zeros, uint8_t *out,
                         size_t out_len)
{
    const mp_size_t n = limbs_for(modulus.len + zeros);
    const mp_size_t base_n = limbs_for(base.len) > n ? limbs_for(base.len) : n;
    mp_limb_t *const memory = calloc((size_t)base_n + (POWERS + 8) * (size_t)n +
                                         4 + scratch_limbs(n, base_n),
                                     LIMB_LEN);
    mp_limb_t *next = memory;
    mp_limb_t *result;
    mp_limb_t *powers;
    struct ring ring;

    if (memory == NULL) {
        return VT_E_NOMEM;
    }
    result = take(&next, base_n);
    powers = take(&next, POWERS * n);
    ring = make_ring(next, modulus, zeros);
    if (exponent.len == 0) {
        result[0] = 1;
    } else {
        load(result, base, 0);
    }
    mpn_sec_div_r(result, base_n, ring.modulus, n, ring.scratch);
    mpn_copyi(powers, result, n);
    raise_base(&ring, result, powers, exponent);
    store(out, out_len, result, n);
    free(memory);
    return VT_OK;
}

/* The input may end anywhere. If the modulus is not 0, all before it is there.
 */
static vt_status fill_result(struct vt_view input, struct lengths len,
                             uint8_t *out)
{
    const uint64_t start = plus(plus(HEADER_LEN, len.base), len.exponent);
    struct vt_view modulus;
    size_t present;

    if (start >= input.len) {
        return VT_OK;
    }
    present = input.len - (size_t)start;
    present = present < len.modulus ? present : (size_t)len.modulus;
    modulus = without_leading_zeros(input.ptr + start, present);
    if (modulus.len == 0) {
        return VT_OK;
    }
    return compute(
        without_leading_zeros(input.ptr + HEADER_LEN, (size_t)len.base),
        without_leading_zeros(input.ptr + HEADER_LEN + len.base,
                              (size_t)len.exponent),
        modulus, (size_t)len.modulus - present, out, (size_t)len.modulus);
}

static vt_status run_modexp(const struct evm_precompile_call *call)
{
    const struct lengths len = read_lengths(call->input);
    uint8_t *out;
    vt_status status;

    if (call->fork != EVM_CANCUN &&
        larger(larger(len.base, len.exponent), len.modulus) > OSAKA_LEN_MAX) {
        return EVM_REJECTED;
    }
    if (len.modulus == 0) {
        return VT_OK;
    }
    /* The bound keeps the sizes in `compute` from overflowing. */
    out = len.modulus < SIZE_MAX / 64 ? calloc(1, (size_t)len.modulus) : NULL;
    if (out == NULL) {
        return VT_E_NOMEM;
    }
    status = fill_result(call->input, len, out);
    if (status == VT_OK) {
        status = evm_answer(call, out, (size_t)len.modulus);
    }
    free(out);
    return status;
}

const struct evm_precompile evm_modexp = {.price = price_modexp,
                                          .run = run_modexp};
