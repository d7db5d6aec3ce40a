/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile_hashes.c - SHA-256, RIPEMD-160, the identity, and the compression
 * function of BLAKE2b (EIP-152).
 *
 * Some builds of OpenSSL lack RIPEMD-160, and none lets the caller choose the
 * rounds of BLAKE2b, so those two are implemented here.
 */
#include "precompile.h"

#include <openssl/err.h>
#include <openssl/evp.h>

static uint32_t load_le32(const uint8_t *at)
{
    return at[0] | (uint32_t)at[1] << 8 | (uint32_t)at[2] << 16 |
           (uint32_t)at[3] << 24;
}

static uint64_t load_le64(const uint8_t *at)
{
    return load_le32(at) | (uint64_t)load_le32(at + 4) << 32;
}

static void store_le(uint8_t *at, uint64_t value, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        at[i] = (uint8_t)(value >> (8 * i));
    }
}

static vt_status run_identity(const struct evm_precompile_call *call)
{
    return evm_answer(call, call->input.ptr, call->input.len);
}

vt_status evm_sha256_of(struct vt_view data, uint8_t out[32])
{
    if (!EVP_Digest(data.ptr, data.len, out, NULL, EVP_sha256(), NULL)) {
        ERR_clear_error();
        return VT_E_NOMEM;
    }
    return VT_OK;
}

static vt_status run_sha256(const struct evm_precompile_call *call)
{
    uint8_t digest[32];
    const vt_status status = evm_sha256_of(call->input, digest);

    return status < 0 ? status : evm_answer(call, digest, sizeof digest);
}

/* RIPEMD-160 runs two lines of five rounds. These are the word that each step
 * reads, by line and round, and the rotation, by round and word. */
static const uint8_t ripemd_word[2][5][16] = {
    {{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15},
     {7, 4, 13, 1, 10, 6, 15, 3, 12, 0, 9, 5, 2, 14, 11, 8},
     {3, 10, 14, 4, 9, 15, 8, 1, 2, 7, 0, 6, 13, 11, 5, 12},
     {1, 9, 11, 10, 0, 8, 12, 4, 13, 3, 7, 15, 14, 5, 6, 2},
     {4, 0, 5, 9, 7, 12, 2, 10, 14, 1, 3, 8, 11, 6, 15, 13}},
    {{5, 14, 7, 0, 9, 2, 11, 4, 13, 6, 15, 8, 1, 10, 3, 12},
     {6, 11, 3, 7, 0, 13, 5, 10, 14, 15, 8, 12, 4, 9, 1, 2},
     {15, 5, 1, 3, 7, 14, 6, 9, 11, 8, 12, 2, 10, 0, 4, 13},
     {8, 6, 4, 1, 3, 11, 15, 0, 5, 12, 2, 13, 9, 7, 10, 14},
     {12, 15, 10, 4, 1, 5, 8, 7, 6, 2, 13, 14, 0, 3, 9, 11}}};
static const uint8_t ripemd_rotation[5][16] = {
    {11, 14, 15, 12, 5, 8, 7, 9, 11, 13, 14, 15, 6, 7, 9, 8},
    {12, 13, 11, 15, 6, 9, 9, 7, 12, 15, 11, 13, 7, 8, 7, 7},
    {13, 15, 14, 11, 7, 7, 6, 8, 13, 14, 13, 12, 5, 5, 6, 9},
    {14, 11, 12, 14, 8, 6, 5, 5, 15, 12, 15, 14, 9, 9, 8, 6},
    {15, 12, 13, 13, 9, 5, 8, 6, 14, 11, 12, 11, 8, 6, 5, 5}};
static const uint32_t ripemd_constant[2][5] = {
    {0, 0x5a827999, 0x6ed9eba1, 0x8f1bbcdc, 0xa953fd4e},
    {0x50a28be6, 0x5c4dd124, 0x6d703ef3, 0x7a6d76e9, 0}};

static uint32_t rotate_left(uint32_t x, unsigned by)
{
    return x << by | x >> (32 - by);
}

static uint32_t ripemd_mix(size_t which, uint32_t x, uint32_t y, uint32_t z)
{
    switch (which) {
    case 0:
        return x ^ y ^ z;
    case 1:
        return (x & y) | (~x & z);
    case 2:
        return (x | ~y) ^ z;
    case 3:
        return (x & z) | (y & ~z);
    default:
        return x ^ (y | ~z);
    }
}

static void ripemd_line(size_t line, const uint8_t block[64], uint32_t s[5])
{
    for (size_t round = 0; round < 5; round++) {
        for (size_t step = 0; step < 16; step++) {
            const size_t word = ripemd_word[line][round][step];
            const uint32_t sum =
                s[0] + ripemd_mix(line ? 4 - round : round, s[1], s[2], s[3]) +
                load_le32(block + 4 * word) + ripemd_constant[line][round];

            s[0] = s[4];
            s[4] = s[3];
            s[3] = rotate_left(s[2], 10);
            s[2] = s[1];
            s[1] = rotate_left(sum, ripemd_rotation[round][word]) + s[0];
        }
    }
}

static void ripemd_compress(uint32_t state[5], const uint8_t block[64])
{
    uint32_t before[5];
    uint32_t lines[2][5];

    memcpy(before, state, sizeof before);
    for (size_t line = 0; line < 2; line++) {
        memcpy(lines[line], before, sizeof before);
        ripemd_line(line, block, lines[line]);
    }
    for (size_t i = 0; i < 5; i++) {
        state[i] =
            before[(i + 1) % 5] + lines[0][(i + 2) % 5] + lines[1][(i + 3) % 5];
    }
}

static vt_status run_ripemd160(const struct evm_precompile_call *call)
{
    uint32_t state[5] = {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476,
                         0xc3d2e1f0};
    const size_t rest = call->input.len % 64;
    const size_t whole = call->input.len - rest;
    const size_t tail_len = rest < 56 ? 64 : 128;
    uint8_t tail[128];
    uint8_t word[32] = {0};

    for (size_t at = 0; at < whole; at += 64) {
        ripemd_compress(state, call->input.ptr + at);
    }
    evm_read_padded(call->input, whole, tail, sizeof tail);
    tail[rest] = 0x80;
    store_le(tail + tail_len - 8, (uint64_t)call->input.len * 8, 8);
    for (size_t at = 0; at < tail_len; at += 64) {
        ripemd_compress(state, tail + at);
    }
    for (size_t i = 0; i < 5; i++) {
        store_le(word + 12 + 4 * i, state[i], 4);
    }
    return evm_answer(call, word, sizeof word);
}

/* Where the parts of blake2f's input begin, after the number of rounds. */
enum {
    BLAKE_STATE = 4,
    BLAKE_MESSAGE = 68,
    BLAKE_COUNTER = 196,
    BLAKE_IS_LAST = 212,
    BLAKE_INPUT_LEN = 213
};

static const uint64_t blake_start[8] = {0x6a09e667f3bcc908, 0xbb67ae8584caa73b,
                                        0x3c6ef372fe94f82b, 0xa54ff53a5f1d36f1,
                                        0x510e527fade682d1, 0x9b05688c2b3e6c1f,
                                        0x1f83d9abfb41bd6b, 0x5be0cd19137e2179};
static const uint8_t blake_schedule[10][16] = {
    {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15},
    {14, 10, 4, 8, 9, 15, 13, 6, 1, 12, 0, 2, 11, 7, 5, 3},
    {11, 8, 12, 0, 5, 2, 15, 13, 10, 14, 3, 6, 7, 1, 9, 4},
    {7, 9, 3, 1, 13, 12, 11, 14, 2, 6, 5, 10, 4, 0, 15, 8},
    {9, 0, 5, 7, 2, 4, 10, 15, 14, 1, 11, 12, 6, 8, 3, 13},
    {2, 12, 6, 10, 0, 11, 8, 3, 4, 13, 7, 5, 15, 14, 1, 9},
    {12, 5, 1, 15, 14, 13, 4, 10, 0, 7, 6, 3, 9, 2, 8, 11},
    {13, 11, 7, 14, 12, 1, 3, 9, 5, 0, 15, 4, 8, 6, 2, 10},
    {6, 15, 14, 9, 11, 3, 0, 8, 12, 2, 13, 7, 1, 4, 10, 5},
    {10, 2, 8, 4, 7, 6, 1, 5, 15, 11, 9, 14, 3, 12, 13, 0}};

static uint64_t rotate_right(uint64_t x, unsigned by)
{
    return x >> by | x << (64 - by);
}

/* Mixes the four columns of v, and then its four diagonals. */
static void blake_round(uint64_t v[16], const uint64_t message[16],
                        const uint8_t schedule[16])
{
#pragma GCC unroll 8
    for (size_t i = 0; i < 8; i++) {
        const size_t slant = i / 4;
        const size_t a = i % 4;
        const size_t b = 4 + (i + slant) % 4;
        const size_t c = 8 + (i + 2 * slant) % 4;
        const size_t d = 12 + (i + 3 * slant) % 4;

        v[a] += v[b] + message[schedule[2 * i]];
        v[d] = rotate_right(v[d] ^ v[a], 32);
        v[c] += v[d];
        v[b] = rotate_right(v[b] ^ v[c], 24);
        v[a] += v[b] + message[schedule[2 * i + 1]];
        v[d] = rotate_right(v[d] ^ v[a], 16);
        v[c] += v[d];
        v[b] = rotate_right(v[b] ^ v[c], 63);
    }
}

/* A round costs one gas. */
static uint64_t blake_rounds(const struct evm_precompile_call *call)
{
    const uint8_t *in = call->input.ptr;

    if (call->input.len != BLAKE_INPUT_LEN) {
        return 0;
    }
    return (uint32_t)in[0] << 24 | (uint32_t)in[1] << 16 |
           (uint32_t)in[2] << 8 | in[3];
}

static vt_status run_blake2f(const struct evm_precompile_call *call)
{
    const uint8_t *in = call->input.ptr;
    const uint64_t rounds = blake_rounds(call);
    uint64_t message[16];
    uint64_t v[16];
    uint8_t out[64];

    if (call->input.len != BLAKE_INPUT_LEN || in[BLAKE_IS_LAST] > 1) {
        return EVM_REJECTED;
    }
    for (size_t i = 0; i < 16; i++) {
        message[i] = load_le64(in + BLAKE_MESSAGE + 8 * i);
        v[i] = i < 8 ? load_le64(in + BLAKE_STATE + 8 * i) : blake_start[i - 8];
    }
    v[12] ^= load_le64(in + BLAKE_COUNTER);
    v[13] ^= load_le64(in + BLAKE_COUNTER + 8);
    v[14] ^= in[BLAKE_IS_LAST] ? UINT64_MAX : 0;
    for (uint64_t round = 0; round < rounds; round++) {
        blake_round(v, message, blake_schedule[round % 10]);
    }
    for (size_t i = 0; i < 8; i++) {
        store_le(out + 8 * i,
                 load_le64(in + BLAKE_STATE + 8 * i) ^ v[i] ^ v[i + 8], 8);
    }
    return evm_answer(call, out, sizeof out);
}

const struct evm_precompile evm_sha256 = {
    .base = 60, .per_unit = 12, .unit = 32, .run = run_sha256};
const struct evm_precompile evm_ripemd160 = {
    .base = 600, .per_unit = 120, .unit = 32, .run = run_ripemd160};
const struct evm_precompile evm_identity = {
    .base = 15, .per_unit = 3, .unit = 32, .run = run_identity};
const struct evm_precompile evm_blake2f = {.price = blake_rounds,
                                           .run = run_blake2f};
