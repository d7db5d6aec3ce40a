/* SPDX-License-Identifier: Apache-2.0
 *
 * sha256_vector.c - see sha256_vector.h. The names are those of FIPS 180-4. One
 * body is compiled twice, because AVX-512 adds rotations and three-way logic to
 * the same 256-bit registers. Another uses the SHA extensions.
 */
#include "base/sha256_vector.h"

#if defined(__x86_64__)

#include <cpuid.h>
#include <immintrin.h>
#include <pthread.h>

#define INLINE static inline __attribute__((always_inline, target("avx2")))

typedef uint32_t words __attribute__((vector_size(32)));

static const uint32_t constants[64] = {
    0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1,
    0x923f82a4, 0xab1c5ed5, 0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3,
    0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174, 0xe49b69c1, 0xefbe4786,
    0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
    0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147,
    0x06ca6351, 0x14292967, 0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13,
    0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85, 0xa2bfe8a1, 0xa81a664b,
    0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
    0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a,
    0x5b9cca4f, 0x682e6ff3, 0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208,
    0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2};

/* ---- one message in each element ----------------------------------------- */

INLINE words rotr(words x, int bits)
{
    return x >> bits | x << (32 - bits);
}

/* Turns eight words of each message into one word of eight messages, or back,
 * and reverses the bytes of each word. */
INLINE void transpose(const words in[8], words out[8])
{
    const __m256i reverse = _mm256_broadcastsi128_si256(
        _mm_set_epi64x(0x0c0d0e0f08090a0b, 0x0405060700010203));
    __m256i pairs[8];
    __m256i fours[8];

#pragma GCC unroll 4
    for (size_t i = 0; i < 8; i += 2) {
        const __m256i x = _mm256_shuffle_epi8((__m256i)in[i], reverse);
        const __m256i y = _mm256_shuffle_epi8((__m256i)in[i + 1], reverse);

        pairs[i] = _mm256_unpacklo_epi32(x, y);
        pairs[i + 1] = _mm256_unpackhi_epi32(x, y);
    }
#pragma GCC unroll 4
    for (size_t i = 0; i < 4; i++) {
        const __m256i *from = &pairs[i / 2 * 4 + i % 2];

        fours[2 * i] = _mm256_unpacklo_epi64(from[0], from[2]);
        fours[2 * i + 1] = _mm256_unpackhi_epi64(from[0], from[2]);
    }
#pragma GCC unroll 4
    for (size_t i = 0; i < 4; i++) {
        out[i] = (words)_mm256_permute2x128_si256(fours[i], fours[i + 4], 0x20);
        out[i + 4] =
            (words)_mm256_permute2x128_si256(fours[i], fours[i + 4], 0x31);
    }
}

INLINE void load(const struct vt_hash_batch *batch, size_t at, words out[8])
{
    words rows[8];

#pragma GCC unroll 8
    for (size_t i = 0; i < 8; i++) {
        rows[i] = (words)_mm256_loadu_si256((const void *)&batch->bytes[i][at]);
    }
    transpose(rows, out);
}

/* The working variables stay in place, and their names move with the round. */
INLINE void mix(words v[8], unsigned round, words input)
{
    const words a = v[(0 - round) % 8];
    const words b = v[(1 - round) % 8];
    const words c = v[(2 - round) % 8];
    const words e = v[(4 - round) % 8];
    const words f = v[(5 - round) % 8];
    const words g = v[(6 - round) % 8];
    const words t1 = v[(7 - round) % 8] + input + (g ^ (e & (f ^ g))) +
                     (rotr(e, 6) ^ rotr(e, 11) ^ rotr(e, 25));

    v[(3 - round) % 8] += t1;
    v[(7 - round) % 8] = t1 + (rotr(a, 2) ^ rotr(a, 13) ^ rotr(a, 22)) +
                         ((a & b) | (c & (a | b)));
}

INLINE void schedule(words w[16], unsigned round)
{
    const words x = w[(round + 1) % 16];
    const words y = w[(round + 14) % 16];

    w[round] += (rotr(x, 7) ^ rotr(x, 18) ^ x >> 3) + w[(round + 9) % 16] +
                (rotr(y, 17) ^ rotr(y, 19) ^ y >> 10);
}

/* Changes only those elements of the state that the mask selects. */
INLINE void compress(words state[8], words w[16], words mask)
{
    words v[8];

#pragma GCC unroll 8
    for (size_t i = 0; i < 8; i++) {
        v[i] = state[i];
    }
    for (unsigned first = 0; first < 48; first += 16) {
#pragma GCC unroll 16
        for (unsigned i = 0; i < 16; i++) {
            mix(v, i, w[i] + constants[first + i]);
            schedule(w, i);
        }
    }
#pragma GCC unroll 16
    for (unsigned i = 0; i < 16; i++) {
        mix(v, i, w[i] + constants[48 + i]);
    }
#pragma GCC unroll 8
    for (size_t i = 0; i < 8; i++) {
        state[i] += v[i] & mask;
    }
}

INLINE void run(const uint32_t start[8], const struct vt_hash_batch *batch)
{
    words blocks = {0};
    uint32_t most = 0;
    words state[8];

    for (size_t i = 0; i < 8; i++) {
        state[i] = (words){0} + start[i];
    }
    for (size_t i = 0; i < batch->count; i++) {
        blocks[i] = vt_hash_blocks_of(batch->len[i]);
        most = blocks[i] > most ? blocks[i] : most;
    }
    for (uint32_t i = 0; i < most; i++) {
        words w[16];

        load(batch, (size_t)i * 64, w);
        load(batch, (size_t)i * 64 + 32, w + 8);
        compress(state, w, (words)(blocks > i));
    }
    transpose(state, state);
    for (size_t i = 0; i < batch->count; i++) {
        memcpy(batch->out[i], &state[i], sizeof state[i]);
    }
}

__attribute__((target("avx2"))) static void run_avx2(
    const uint32_t start[8], const struct vt_hash_batch *batch)
{
    run(start, batch);
}

__attribute__((target("avx2,avx512vl"))) static void run_avx512(
    const uint32_t start[8], const struct vt_hash_batch *batch)
{
    run(start, batch);
}

/* ---- the SHA extensions -------------------------------------------------- */

/* These instructions have no AVX encoding, and mixing the two can be slow. */
#define SHA_TARGET target("ssse3,sha")
#define SHA_INLINE static inline __attribute__((always_inline, SHA_TARGET))

/* The instructions take the working variables in these two groups. */
struct halves {
    __m128i abef, cdgh;
};

SHA_INLINE __m128i load_words(const uint8_t *bytes)
{
    return _mm_shuffle_epi8(
        _mm_loadu_si128((const void *)bytes),
        _mm_set_epi64x(0x0c0d0e0f08090a0b, 0x0405060700010203));
}

SHA_INLINE void four_rounds(struct halves *v, __m128i w[4],
                            const uint8_t *block, size_t step)
{
    __m128i *next = &w[step % 4];
    __m128i input;

    if (step < 4) {
        *next = load_words(block + 16 * step);
    } else {
        const __m128i last = w[(step + 3) % 4];

        *next = _mm_sha256msg2_epu32(
            _mm_add_epi32(_mm_sha256msg1_epu32(*next, w[(step + 1) % 4]),
                          _mm_alignr_epi8(last, w[(step + 2) % 4], 4)),
            last);
    }
    input = _mm_add_epi32(*next,
                          _mm_loadu_si128((const void *)&constants[4 * step]));
    v->cdgh = _mm_sha256rnds2_epu32(v->cdgh, v->abef, input);
    v->abef = _mm_sha256rnds2_epu32(v->abef, v->cdgh, _mm_srli_si128(input, 8));
}

SHA_INLINE void add_halves(struct halves *state, struct halves v)
{
    state->abef = _mm_add_epi32(state->abef, v.abef);
    state->cdgh = _mm_add_epi32(state->cdgh, v.cdgh);
}

/* A round waits for the one before it, which leaves time for a second message.
 */
SHA_INLINE void compress_two(struct halves state[2], const uint8_t *first,
                             const uint8_t *second)
{
    struct halves v[2] = {state[0], state[1]};
    __m128i w[2][4];

#pragma GCC unroll 16
    for (size_t step = 0; step < 16; step++) {
        four_rounds(&v[0], w[0], first, step);
        four_rounds(&v[1], w[1], second, step);
    }
    add_halves(&state[0], v[0]);
    add_halves(&state[1], v[1]);
}

SHA_INLINE void store_digest(struct halves state, struct vt_hash *out)
{
    const __m128i reverse =
        _mm_set_epi64x(0x0001020304050607, 0x08090a0b0c0d0e0f);
    const __m128i abef = _mm_shuffle_epi8(state.abef, reverse);
    const __m128i cdgh = _mm_shuffle_epi8(state.cdgh, reverse);

    _mm_storeu_si128((void *)out->b, _mm_unpacklo_epi64(abef, cdgh));
    _mm_storeu_si128((void *)(out->b + 16), _mm_unpackhi_epi64(abef, cdgh));
}

/* A message that has no partner of its length is paired with itself. */
__attribute__((SHA_TARGET)) static void run_sha(
    const uint32_t start[8], const struct vt_hash_batch *batch)
{
    const int *h = (const int *)start;
    const struct halves first = {_mm_set_epi32(h[0], h[1], h[4], h[5]),
                                 _mm_set_epi32(h[2], h[3], h[6], h[7])};

    for (size_t i = 0; i < batch->count;) {
        const size_t blocks = vt_hash_blocks_of(batch->len[i]);
        const size_t partner =
            i + (i + 1 < batch->count &&
                 vt_hash_blocks_of(batch->len[i + 1]) == blocks);
        struct halves state[2] = {first, first};

        for (size_t at = 0; at < 64 * blocks; at += 64) {
            compress_two(state, &batch->bytes[i][at],
                         &batch->bytes[partner][at]);
        }
        store_digest(state[0], batch->out[i]);
        store_digest(state[1], batch->out[partner]);
        i = partner + 1;
    }
}

/* ---- what this processor has --------------------------------------------- */

static struct vt_sha256_vector usable[3];
static unsigned usable_count;

static void find_usable(void)
{
    unsigned ebx = 0;
    unsigned other[3];

    (void)__get_cpuid_count(7, 0, &other[0], &ebx, &other[1], &other[2]);
    if ((ebx & bit_SHA) != 0) {
        usable[usable_count++] = (struct vt_sha256_vector){run_sha, 2};
    }
    if (__builtin_cpu_supports("avx512vl")) {
        usable[usable_count++] = (struct vt_sha256_vector){run_avx512, 2};
    }
    if (__builtin_cpu_supports("avx2")) {
        usable[usable_count++] = (struct vt_sha256_vector){run_avx2, 3};
    }
}

const struct vt_sha256_vector *vt_sha256_vector_at(unsigned index)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    (void)pthread_once(&once, find_usable);
    return index < usable_count ? &usable[index] : NULL;
}

#else

const struct vt_sha256_vector *vt_sha256_vector_at(unsigned index)
{
    (void)index;
    return NULL;
}

#endif
