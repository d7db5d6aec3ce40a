/* SPDX-License-Identifier: Apache-2.0
 *
 * keccak.c - the sponge and the permutation of FIPS 202.
 */
#include "base/keccak.h"

#include "base/bytes.h"

#define RATE 136u
#define ROUNDS 24u

static uint64_t rotate(uint64_t lane, uint32_t bits)
{
    return lane << (bits & 63) | lane >> (-bits & 63);
}

static void theta(uint64_t a[25])
{
    uint64_t parity[5];

    for (size_t x = 0; x < 5; x++) {
        parity[x] = a[x] ^ a[x + 5] ^ a[x + 10] ^ a[x + 15] ^ a[x + 20];
    }
    for (size_t x = 0; x < 5; x++) {
        const uint64_t d = parity[(x + 4) % 5] ^ rotate(parity[(x + 1) % 5], 1);

        for (size_t y = 0; y < 25; y += 5) {
            a[x + y] ^= d;
        }
    }
}

static void rho_pi(uint64_t a[25])
{
    uint64_t moving = a[1];

    for (uint32_t t = 0, x = 1, y = 0; t < 24; t++) {
        const uint32_t next_y = (2 * x + 3 * y) % 5;
        const uint64_t displaced = a[y + 5 * next_y];

        x = y;
        y = next_y;
        a[x + 5 * y] = rotate(moving, (t + 1) * (t + 2) / 2);
        moving = displaced;
    }
}

static void chi(uint64_t a[25])
{
    for (size_t y = 0; y < 25; y += 5) {
        const uint64_t row[7] = {a[y],     a[y + 1], a[y + 2], a[y + 3],
                                 a[y + 4], a[y],     a[y + 1]};

        for (size_t x = 0; x < 5; x++) {
            a[x + y] = row[x] ^ (~row[x + 1] & row[x + 2]);
        }
    }
}

static void permute(uint64_t a[25])
{
    uint32_t lfsr = 1; /* yields the bits of the round constants */

    for (uint32_t round = 0; round < ROUNDS; round++) {
        theta(a);
        rho_pi(a);
        chi(a);
        for (uint32_t j = 0; j < 7; j++) {
            a[0] ^= (uint64_t)(lfsr & 1) << ((1u << j) - 1);
            lfsr = lfsr << 1 ^ (lfsr >> 7) * 0x171;
        }
    }
}

void vt_keccak256(struct vt_view data, uint8_t out[32])
{
    uint64_t a[25] = {0};
    size_t at = 0;

    for (size_t i = 0; i < data.len; i++) {
        a[at / 8] ^= (uint64_t)data.ptr[i] << (8 * (at % 8));
        if (++at == RATE) {
            permute(a);
            at = 0;
        }
    }
    a[at / 8] ^= UINT64_C(1) << (8 * (at % 8));
    a[RATE / 8 - 1] ^= UINT64_C(1) << 63;
    permute(a);
    for (size_t i = 0; i < 4; i++) {
        vt_put_u64(out + 8 * i, a[i]);
    }
}
