/* SPDX-License-Identifier: Apache-2.0
 *
 * buckets.h - a multi-scalar multiplication by Pippenger's method, with affine
 * additions that share their inversions. Include it after a header that defines
 * the lanes. README.md explains the passes.
 */
#ifndef VT_SCHNORR_BUCKETS_H
#define VT_SCHNORR_BUCKETS_H

#include "constants.h"
#include "elements.h"
#include "task.h"

#include <stdlib.h>

#define WINDOW_MIN 4u
#define WINDOW_MAX 9u
#define POSITIONS (128u + WINDOW_MAX) /* bits at which a bucket can start */
#define BUCKETS_MAX ((128u / WINDOW_MAX + 1) << (WINDOW_MAX - 1))
#define PENDING_MAX 768u
#define PENDING_GROUPS (PENDING_MAX / WIDTH)

/* The limbs of x, with m = 1, and then those of y, with m = 2. */
struct limbs {
    uint64_t n[2 * LIMBS];
};

/* Bucket i counts (i % size + 1) * 2^(i / size * step) times. */
struct buckets {
    unsigned size, step;
    uint8_t is_filled[BUCKETS_MAX];
    struct limbs point[BUCKETS_MAX];
};

struct summation {
    struct fe number[PENDING_GROUPS], before[PENDING_GROUPS];
    /* Pairs of points that wait to be added, and the bucket of each sum. */
    uint64_t pair[PENDING_GROUPS][2][2 * LIMBS][WIDTH];
    uint16_t target[PENDING_MAX];
    unsigned pending;
    int has_failed;
    struct buckets *into;
    struct buckets pass[2];
};

/* ---- additions ----------------------------------------------------------- */

INLINE void pair_load(const struct summation *s, unsigned group, unsigned half,
                      struct affine *p)
{
    UNROLL for (int i = 0; i < LIMBS; i++)
    {
        p->x.n[i] = lanes_load(s->pair[group][half][i]);
        p->y.n[i] = lanes_load(s->pair[group][half][LIMBS + i]);
    }
}

INLINE void pair_get(const struct summation *s, unsigned at, unsigned half,
                     struct limbs *p)
{
    UNROLL for (int i = 0; i < 2 * LIMBS; i++)
    {
        p->n[i] = s->pair[at / WIDTH][half][i][at % WIDTH];
    }
}

INLINE void pair_set(struct summation *s, unsigned at, unsigned half,
                     const struct limbs *p)
{
    UNROLL for (int i = 0; i < 2 * LIMBS; i++)
    {
        s->pair[at / WIDTH][half][i][at % WIDTH] = p->n[i];
    }
}

/* A bucket holds one point. A second one takes it along into the queue, so that
 * no addition there depends on another. The queue must have room. */
static void place(struct summation *s, unsigned bucket, const struct limbs *p)
{
    struct buckets *into = s->into;

    into->is_filled[bucket] ^= 1;
    if (into->is_filled[bucket]) {
        into->point[bucket] = *p;
        return;
    }
    pair_set(s, s->pending, 0, p);
    pair_set(s, s->pending, 1, &into->point[bucket]);
    s->target[s->pending++] = (uint16_t)bucket;
}

/* Leaves each sum in the first half of its pair. Returns 0 if a pair has two
 * equal or opposite points. */
static int add_pending(struct summation *s, unsigned groups)
{
    struct affine a;
    struct affine b;
    struct affine sum;
    struct fe above;
    struct fe slope;
    struct fe total;

    for (unsigned i = 0; i < groups; i++) {
        pair_load(s, i, 0, &a);
        pair_load(s, i, 1, &b);
        chord_of(&above, &s->number[i], &a, &b, 2);
    }
    if (!invert_start(s->number, s->before, groups, &total)) {
        return 0;
    }
    for (unsigned i = groups; i-- > 0;) {
        pair_load(s, i, 0, &a);
        pair_load(s, i, 1, &b);
        chord_of(&above, &slope, &a, &b, 2);
        invert_next(s->number, s->before, i, &total, &slope);
        fe_mul(&slope, &above, &slope);
        affine_sum(&sum, &a, &b, &slope, 2);
        for (int k = 0; k < LIMBS; k++) {
            lanes_store(s->pair[i][0][k], sum.x.n[k]);
            lanes_store(s->pair[i][0][LIMBS + k], sum.y.n[k]);
        }
    }
    return 1;
}

/* Adds all pairs and places their sums. Each sum queues at most one pair, so
 * none overwrites a sum that is still to be read. */
static void flush(struct summation *s)
{
    const unsigned count = s->pending;
    unsigned padded = count;
    struct limbs p;

    for (; padded % WIDTH != 0; padded++) {
        for (unsigned half = 0; half < 2; half++) {
            pair_get(s, 0, half, &p);
            pair_set(s, padded, half, &p);
        }
    }
    s->pending = 0;
    s->has_failed = s->has_failed || !add_pending(s, padded / WIDTH);
    for (unsigned i = 0; i < count && !s->has_failed; i++) {
        pair_get(s, i, 0, &p);
        place(s, s->target[i], &p);
    }
}

static void add_to_bucket(struct summation *s, unsigned bucket,
                          const struct limbs *p)
{
    place(s, bucket, p);
    while (s->pending == PENDING_MAX) {
        flush(s);
    }
}

/* ---- passes -------------------------------------------------------------- */

static void begin_pass(struct summation *s, struct buckets *into, unsigned size,
                       unsigned step)
{
    s->into = into;
    into->size = size;
    into->step = step;
    memset(into->is_filled, 0, sizeof into->is_filled);
}

static void end_pass(struct summation *s)
{
    while (s->pending > 0) {
        flush(s);
    }
}

/* Each window costs an addition for each term, and two for each bucket. */
static unsigned best_window(size_t count)
{
    size_t least = SIZE_MAX;
    unsigned best = WINDOW_MIN;

    for (unsigned window = WINDOW_MIN; window <= WINDOW_MAX; window++) {
        const size_t cost = (128 / window + 1) * (count + (1u << (window - 1)));

        if (cost < least) {
            least = cost;
            best = window;
        }
    }
    return best;
}

static void sort_terms(struct summation *s, const struct term *terms,
                       size_t count)
{
    const unsigned window = best_window(count);
    const unsigned size = 1u << (window - 1);

    begin_pass(s, &s->pass[0], size, window);
    for (const struct term *t = terms; t < terms + count; t++) {
        struct limbs point[2]; /* and its negative */

        task_limbs(point[0].n, &t->x);
        task_limbs(point[0].n + LIMBS, &t->y);
        point[1] = point[0];
        for (int i = 0; i < LIMBS; i++) {
            point[1].n[LIMBS + i] = 2 * limb_of_p(i) - point[0].n[LIMBS + i];
        }
        for (unsigned i = 0; i * window <= 128; i++) {
            const int32_t digit = task_digit(t->factor, i * window, window);

            if (digit != 0) {
                add_to_bucket(s, i * size + (unsigned)abs(digit) - 1,
                              &point[(digit < 0) != t->is_negative]);
            }
        }
    }
    end_pass(s);
}

/* Moves the same sum into buckets whose weights have only so many bits. */
static void regroup(struct summation *s, const struct buckets *from,
                    struct buckets *into, unsigned bits)
{
    const unsigned size = (1u << bits) - 1;

    begin_pass(s, into, size, 1);
    for (unsigned i = 0; i < BUCKETS_MAX; i++) {
        unsigned weight = from->is_filled[i] ? i % from->size + 1 : 0;
        unsigned position = i / from->size * from->step;

        for (; weight != 0; weight >>= bits, position += bits) {
            if ((weight & size) != 0) {
                add_to_bucket(s, position * size + (weight & size) - 1,
                              &from->point[i]);
            }
        }
    }
    end_pass(s);
}

/* Horner's rule over one bucket for each bit. A doubling also negates the sum,
 * so the points at odd bits are negated. Returns 0 if all buckets are empty. */
static int add_bits(const struct buckets *bits, struct point *sum)
{
    static const uint64_t one_limbs[LIMBS] = {1};
    int has_begun = 0;
    struct affine p;

    for (unsigned bit = POSITIONS; bit-- > 0;) {
        if (has_begun) {
            point_minus_twice(sum);
        }
        if (!bits->is_filled[bit]) {
            continue;
        }
        fe_all(&p.x, bits->point[bit].n);
        fe_all(&p.y, bits->point[bit].n + LIMBS);
        if (bit % 2 == 1) {
            fe_neg(&p.y, &p.y, 2);
        }
        fe_ready(&p.y);
        if (has_begun) {
            point_add(sum, &p.x, &p.y, lanes_mask_of(lanes_all(0)));
        } else {
            sum->x = p.x;
            fe_all(&sum->z, one_limbs);
            fe_mul(&sum->y, &p.y, &sum->z); /* for m = 1 */
            has_begun = 1;
        }
    }
    return has_begun;
}

/* An addition of equal or opposite points has left z = 0, which is not B. */
static int is_b(const struct point *p)
{
    struct fp x[WIDTH];
    struct fp y[WIDTH];
    struct fp z[WIDTH];
    struct fp power;
    struct fp b[2];

    fe_get(&p->x, x);
    fe_get(&p->y, y);
    fe_get(&p->z, z);
    memcpy(b[0].w, point_b_x, sizeof b[0].w);
    memcpy(b[1].w, point_b_y, sizeof b[1].w);
    fp_mul(&power, z, z);
    fp_mul(&b[0], &b[0], &power);
    fp_mul(&power, &power, z);
    fp_mul(&b[1], &b[1], &power);
    return !fp_is_zero(z) && fp_equal(x, &b[0]) && fp_equal(y, &b[1]);
}

/* ---- the functions of struct task_lanes ---------------------------------- */

static int buckets_sum_is_b(const struct term *terms, size_t count)
{
    struct summation *s = aligned_alloc(64, (sizeof *s + 63) / 64 * 64);
    struct point sum;
    unsigned before;
    int holds;

    if (s == NULL) {
        return 0;
    }
    s->pending = 0;
    s->has_failed = 0;
    before = lanes_begin();
    sort_terms(s, terms, count);
    regroup(s, &s->pass[0], &s->pass[1], 4);
    regroup(s, &s->pass[1], &s->pass[0], 1);
    holds = !s->has_failed && add_bits(&s->pass[0], &sum) && is_b(&sum);
    lanes_end(before);
    free(s);
    return holds;
}

static int buckets_find_y(struct term *const *points, size_t count)
{
    const unsigned before = lanes_begin();
    int are_points = 1;

    for (size_t first = 0; first < count && are_points; first += WIDTH) {
        struct fp values[WIDTH];
        uint8_t is_point[WIDTH];
        struct fe x;

        for (size_t k = 0; k < WIDTH; k++) {
            values[k] = points[first + k < count ? first + k : first]->x;
        }
        fe_put(&x, values);
        fe_even_roots(&x, values, is_point);
        for (size_t k = 0; k < WIDTH && first + k < count; k++) {
            points[first + k]->y = values[k];
            are_points &= is_point[k];
        }
    }
    lanes_end(before);
    return are_points;
}
#endif
