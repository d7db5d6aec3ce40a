/* SPDX-License-Identifier: Apache-2.0
 *
 * keccak.c - the sponge and the permutation of FIPS 202.
 */
#include "keccak.h"

#if defined(__GNUC__) && defined(__x86_64__)
#include <cpuid.h>
#include <stdatomic.h>
#endif

#define RATE 136u
#define ROUNDS 24u

#ifdef __GNUC__
#define INLINED static inline __attribute__((always_inline))
#else
#define INLINED static inline
#endif

static const uint64_t round_constants[ROUNDS] = {
    0x0000000000000001, 0x0000000000008082, 0x800000000000808a,
    0x8000000080008000, 0x000000000000808b, 0x0000000080000001,
    0x8000000080008081, 0x8000000000008009, 0x000000000000008a,
    0x0000000000000088, 0x0000000080008009, 0x000000008000000a,
    0x000000008000808b, 0x800000000000008b, 0x8000000000008089,
    0x8000000000008003, 0x8000000000008002, 0x8000000000000080,
    0x000000000000800a, 0x800000008000000a, 0x8000000080008081,
    0x8000000000008080, 0x0000000080000001, 0x8000000080008008};

static inline uint64_t rotate(uint64_t lane, uint32_t bits)
{
    return lane << (bits & 63) | lane >> (-bits & 63);
}

static inline void chi(uint64_t row[5], uint64_t b0, uint64_t b1, uint64_t b2,
                       uint64_t b3, uint64_t b4)
{
    row[0] = b0 ^ (~b1 & b2);
    row[1] = b1 ^ (~b2 & b3);
    row[2] = b2 ^ (~b3 & b4);
    row[3] = b3 ^ (~b4 & b0);
    row[4] = b4 ^ (~b0 & b1);
}

/* Theta and rho for one lane. The order of the lanes below is pi. */
#define LANE(i, bits) rotate(a[i] ^ d[(i) % 5], bits)
#define PARITY(x) (a[x] ^ a[(x) + 5] ^ a[(x) + 10] ^ a[(x) + 15] ^ a[(x) + 20])

/* It is written out, so that every index and rotation is a constant. */
INLINED void one_round(const uint64_t *restrict a, uint64_t *restrict out,
                       uint64_t constant)
{
    const uint64_t c[5] = {PARITY(0), PARITY(1), PARITY(2), PARITY(3),
                           PARITY(4)};
    const uint64_t d[5] = {c[4] ^ rotate(c[1], 1), c[0] ^ rotate(c[2], 1),
                           c[1] ^ rotate(c[3], 1), c[2] ^ rotate(c[4], 1),
                           c[3] ^ rotate(c[0], 1)};

    chi(out, LANE(0, 0), LANE(6, 44), LANE(12, 43), LANE(18, 21), LANE(24, 14));
    chi(out + 5, LANE(3, 28), LANE(9, 20), LANE(10, 3), LANE(16, 45),
        LANE(22, 61));
    chi(out + 10, LANE(1, 1), LANE(7, 6), LANE(13, 25), LANE(19, 8),
        LANE(20, 18));
    chi(out + 15, LANE(4, 27), LANE(5, 36), LANE(11, 10), LANE(17, 15),
        LANE(23, 56));
    chi(out + 20, LANE(2, 62), LANE(8, 55), LANE(14, 39), LANE(15, 41),
        LANE(21, 2));
    out[0] ^= constant;
}

INLINED void all_rounds(uint64_t state[25])
{
    uint64_t other[25];

    for (uint32_t round = 0; round < ROUNDS; round += 2) {
        one_round(state, other, round_constants[round]);
        one_round(other, state, round_constants[round + 1]);
    }
}

#if defined(__GNUC__) && defined(__x86_64__)
/* With ANDN and RORX, a round needs far fewer instructions. */
__attribute__((target("bmi,bmi2"))) static void with_bmi(uint64_t state[25])
{
    all_rounds(state);
}

/* __builtin_cpu_supports would give each plugin a constructor (R4). */
static int has_bmi(void)
{
    const unsigned both = bit_BMI | bit_BMI2;
    static atomic_int known; /* 0, or 1 plus the answer */
    unsigned r[4] = {0};

    if (known == 0) {
        (void)__get_cpuid_count(7, 0, &r[0], &r[1], &r[2], &r[3]);
        known = 1 + ((r[1] & both) == both);
    }
    return known - 1;
}
#endif

static void permute(uint64_t state[25])
{
#if defined(__GNUC__) && defined(__x86_64__)
    if (has_bmi()) {
        with_bmi(state);
        return;
    }
#endif
    all_rounds(state);
}

static inline uint64_t lane_at(const uint8_t *p)
{
    return (uint64_t)p[0] | (uint64_t)p[1] << 8 | (uint64_t)p[2] << 16 |
           (uint64_t)p[3] << 24 | (uint64_t)p[4] << 32 | (uint64_t)p[5] << 40 |
           (uint64_t)p[6] << 48 | (uint64_t)p[7] << 56;
}

/* Takes and returns the number of bytes in the current block. */
static size_t absorb(uint64_t state[25], size_t at, struct vt_view data)
{
    for (size_t i = 0; i < data.len;) {
        const size_t step = at % 8 == 0 && data.len - i >= 8 ? 8 : 1;

        state[at / 8] ^= step == 8 ? lane_at(data.ptr + i)
                                   : (uint64_t)data.ptr[i] << (8 * (at % 8));
        i += step;
        at += step;
        if (at == RATE) {
            permute(state);
            at = 0;
        }
    }
    return at;
}

void vt_keccak256_parts(const struct vt_view *parts, size_t count,
                        uint8_t out[32])
{
    uint64_t state[25] = {0};
    size_t at = 0;

    for (size_t i = 0; i < count; i++) {
        at = absorb(state, at, parts[i]);
    }
    state[at / 8] ^= UINT64_C(1) << (8 * (at % 8));
    state[RATE / 8 - 1] ^= UINT64_C(1) << 63;
    permute(state);
    for (size_t i = 0; i < 32; i++) {
        out[i] = (uint8_t)(state[i / 8] >> (8 * (i % 8)));
    }
}

void vt_keccak256(struct vt_view data, uint8_t out[32])
{
    vt_keccak256_parts(&data, 1, out);
}
