/* SPDX-License-Identifier: Apache-2.0
 *
 * batch.c - turns signatures into the terms of the sum
 *
 *   B + sum of z * (R + e * P - s * G),
 *
 * which is B if all are good. Equal points share one term.
 */
#include "batch.h"

#include "constants.h"
#include "keys.h"

#include <stdlib.h>
#include <string.h>

#ifdef __SIZEOF_INT128__

__extension__ typedef unsigned __int128 u128;

#define PK_LEN 32u
#define SIG_LEN 64u
#define POINTS_MAX (2 * BATCH_ITEMS_MAX + 2)
#define TABLE_BITS 12u
#define WIDE 7u /* Words that hold a sum of products before its reduction. */

struct summand {
    uint64_t factor[WIDE];
    int is_key, is_new;
};

struct batch {
    const struct challenge *challenge;
    uint32_t seed[8];
    uint8_t e[BATCH_ITEMS_MAX][32];
    uint16_t table[1u << TABLE_BITS]; /* 0, or 1 + the index of a point */
    size_t count;
    struct summand summand[POINTS_MAX];
    struct term *unknown[POINTS_MAX];
    struct term term[2 * POINTS_MAX]; /* The points, then their upper halves. */
};

/* ---- numbers ------------------------------------------------------------- */

/* Adds a * b to a sum of WIDE words, which is large enough. */
static void add_product(uint64_t sum[WIDE], const uint64_t *a, unsigned a_len,
                        const uint64_t *b, unsigned b_len)
{
    for (unsigned i = 0; i < a_len; i++) {
        u128 carry = 0;

        for (unsigned k = i; k < WIDE; k++) {
            carry += sum[k];
            carry += k - i < b_len ? (u128)a[i] * b[k - i] : 0;
            sum[k] = (uint64_t)carry;
            carry >>= 64;
        }
    }
}

/* Returns 1 and sets out to n - k if k is below n. */
static int complement(const uint64_t k[4], uint64_t out[4])
{
    uint64_t borrow = 0;

    for (int i = 0; i < 4; i++) {
        const u128 difference = (u128)order[i] - k[i] - borrow;

        out[i] = (uint64_t)difference;
        borrow = (uint64_t)(difference >> 64) & 1;
    }
    return borrow == 0 && (out[0] | out[1] | out[2] | out[3]) != 0;
}

/* Reduces modulo n, using 2^256 = n + excess. */
static void reduce(uint64_t k[WIDE])
{
    static const uint64_t one = 1;
    const uint64_t excess[3] = {0 - order[0], ~order[1], ~order[2]};
    uint64_t rest[4];

    while ((k[4] | k[5] | k[6]) != 0) {
        const uint64_t high[3] = {k[4], k[5], k[6]};

        k[4] = k[5] = k[6] = 0;
        add_product(k, high, 3, excess, 3);
    }
    if (!complement(k, rest)) {
        add_product(k, &one, 1, excess, 3);
        k[4] = 0;
    }
}

/* ---- coefficients -------------------------------------------------------- */

/* Hashes every e and s. Since e covers R, the key and the message, the
 * coefficients depend on all of the batch, and are the same on every node. */
static int make_seed(struct batch *b, struct vt_tab items)
{
    uint8_t block[64] = "VTC/schnorr/batch/1";

    memcpy(b->seed, b->challenge->state, sizeof b->seed);
    memcpy(block + 32, &items.count, sizeof items.count);
    b->challenge->blocks(b->seed, block, 1);
    for (uint32_t i = 0; i < items.count; i++) {
        const struct vt_sig_item *item = VT_AT(struct vt_sig_item, items, i);

        if (item->pk.len != PK_LEN || item->sig.len != SIG_LEN) {
            return 0;
        }
        challenge_hash(b->challenge, item->sig.ptr, item->pk.ptr, item->msg,
                       b->e[i]);
        memcpy(block, b->e[i], 32);
        memcpy(block + 32, item->sig.ptr + 32, 32);
        b->challenge->blocks(b->seed, block, 1);
    }
    return 1;
}

static void coefficient(const struct batch *b, uint32_t index, uint64_t z[2])
{
    uint8_t block[64] = {0};
    uint32_t state[8];

    memcpy(state, b->seed, sizeof state);
    memcpy(block, &index, sizeof index);
    b->challenge->blocks(state, block, 1);
    memcpy(z, state, 2 * sizeof *z);
}

/* ---- terms --------------------------------------------------------------- */

/* The table's hash depends on the seed, so a sender cannot aim at one slot. */
static struct summand *summand_of(struct batch *b, const struct fp *x)
{
    uint64_t hash = 0;
    size_t at;

    for (size_t i = 0; i < 4; i++) {
        hash = (hash + x->w[i]) *
               ((uint64_t)b->seed[2 * i] << 32 | b->seed[2 * i + 1] | 1);
        hash ^= hash >> 32;
    }
    for (at = hash >> (64 - TABLE_BITS); b->table[at] != 0;
         at = (at + 1) % (1u << TABLE_BITS)) {
        if (fp_equal(&b->term[b->table[at] - 1].x, x)) {
            return &b->summand[b->table[at] - 1];
        }
    }
    b->term[b->count].x = *x;
    b->summand[b->count] = (struct summand){0};
    b->table[at] = (uint16_t)++b->count;
    return &b->summand[b->count - 1];
}

static struct summand *summand_of_constant(struct batch *b, const uint64_t x[4])
{
    struct fp value;

    memcpy(value.w, x, sizeof value.w);
    return summand_of(b, &value);
}

/* Returns 0 if a number is out of range. */
static int add_signature(struct batch *b, uint32_t index,
                         const struct vt_sig_item *item, struct summand *base)
{
    static const uint64_t one = 1;
    struct summand *key;
    uint64_t minus_s[4];
    uint64_t words[4];
    uint64_t z[2];
    struct fp r;
    struct fp x;

    task_words(item->sig.ptr + 32, words);
    if (!complement(words, minus_s) || !fp_from_bytes(item->sig.ptr, &r) ||
        !fp_from_bytes(item->pk.ptr, &x)) {
        return 0;
    }
    coefficient(b, index, z);
    task_words(b->e[index], words);
    key = summand_of(b, &x);
    key->is_key = 1;
    add_product(key->factor, z, 2, words, 4);
    add_product(summand_of(b, &r)->factor, &one, 1, z, 2);
    add_product(base->factor, z, 2, minus_s, 4);
    return 1;
}

/* All points have an even y, also G and B. Returns 0 if an x is no point's. */
static int find_all_y(struct batch *b, const struct task_lanes *implementation)
{
    size_t count = 0;

    for (size_t i = 0; i < b->count; i++) {
        struct summand *summand = &b->summand[i];

        summand->is_new =
            !summand->is_key || !keys_get(&b->term[i].x, &b->term[i].y);
        if (summand->is_new) {
            b->unknown[count++] = &b->term[i];
        }
    }
    return implementation->find_y(b->unknown, count);
}

/* A factor of more than 128 bits becomes two terms. Returns their number. */
static size_t set_factors(struct batch *b)
{
    size_t count = b->count;
    struct fp beta;

    memcpy(beta.w, root_beta, sizeof beta.w);
    for (size_t i = 0; i < b->count; i++) {
        uint64_t *k = b->summand[i].factor;
        struct term halves[2] = {b->term[i], b->term[i]};

        reduce(k);
        memcpy(halves[0].factor, k, sizeof halves[0].factor);
        halves[0].is_negative = 0;
        if ((k[2] | k[3]) != 0) {
            task_split(k, halves);
            fp_mul(&halves[1].x, &halves[1].x, &beta);
            b->term[count++] = halves[1];
        }
        b->term[i] = halves[0];
    }
    return count;
}

static int check(struct batch *b, const struct task_lanes *implementation,
                 struct vt_tab items)
{
    struct summand *base;

    if (!make_seed(b, items)) {
        return 0;
    }
    b->count = 0;
    memset(b->table, 0, sizeof b->table);
    summand_of_constant(b, point_b_x)->factor[0] = 1;
    base = summand_of_constant(b, point_g_x);
    for (uint32_t i = 0; i < items.count; i++) {
        if (!add_signature(b, i, VT_AT(struct vt_sig_item, items, i), base)) {
            return 0;
        }
    }
    if (!find_all_y(b, implementation) ||
        !implementation->sum_is_b(b->term, set_factors(b))) {
        return 0;
    }
    for (size_t i = 0; i < b->count; i++) {
        if (b->summand[i].is_key && b->summand[i].is_new) {
            keys_put(&b->term[i].x, &b->term[i].y);
        }
    }
    return 1;
}

int batch_is_good(const struct task_lanes *implementation,
                  const struct challenge *challenge, struct vt_tab items)
{
    struct batch *b = malloc(sizeof *b);
    int is_good = 0;

    if (b != NULL) {
        b->challenge = challenge;
        is_good = check(b, implementation, items);
    }
    free(b);
    return is_good;
}

#endif
