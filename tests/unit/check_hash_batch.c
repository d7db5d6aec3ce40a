/* SPDX-License-Identifier: Apache-2.0
 *
 * check_hash_batch.c - every implementation that this processor can run gives
 * the results of OpenSSL, and the same count of blocks for the simulator.
 */
#include "base/bytes.h"
#include "base/hash_count.h"
#include "base/rng.h"
#include "base/sha256_vector.h"
#include "unit/suite.h"

#define TAG "VTC/test/1"
#define LEN_MAX 600u
#define COUNT_MAX 20u

/* The first message has the given length, and the others random ones. */
static void compare(struct vt_hash_batch *batch, struct vt_rng *rng, size_t len)
{
    const uint64_t count = 1 + vt_rng_below(rng, COUNT_MAX);
    const uint64_t start = vt_hash_block_count();
    struct vt_hash wanted[COUNT_MAX] = {0};
    struct vt_hash got[COUNT_MAX] = {0};
    uint64_t blocks = 0;

    for (size_t i = 0; i < count; i++) {
        uint8_t bytes[LEN_MAX] = {0};
        const struct vt_view message = vt_view_of(bytes, len);

        for (size_t at = 0; at < len; at++) {
            bytes[at] = (uint8_t)vt_rng_below(rng, 256);
        }
        vt_hash_tagged(TAG, &message, 1, &wanted[i]);
        vt_hash_batch_add(batch, bytes, len, &got[i]);
        blocks += (len + 8) / 64 + 1;
        len = (size_t)vt_rng_below(rng, LEN_MAX);
    }
    vt_hash_batch_flush(batch);
    ck_assert_mem_eq(got, wanted, sizeof got);
    ck_assert_uint_eq(vt_hash_block_count() - start, 2 * blocks);
}

START_TEST(messages_of_all_lengths_hash_as_they_do_alone)
{
    struct vt_hash_batch batch;
    struct vt_rng rng;

    vt_rng_init(&rng, 1);
    vt_hash_batch_init(&batch, TAG);
    batch.vector = vt_sha256_vector_at((unsigned)_i);
    for (size_t i = 0; i < (size_t)4 * LEN_MAX; i++) {
        compare(&batch, &rng, i % LEN_MAX);
    }
}
END_TEST

START_TEST(a_result_may_replace_its_input)
{
    const struct vt_hash left = {{7}};
    struct vt_hash wanted[COUNT_MAX];
    struct vt_hash got[COUNT_MAX];
    struct vt_hash_batch batch;

    vt_hash_batch_init(&batch, TAG);
    batch.vector = vt_sha256_vector_at((unsigned)_i);
    for (size_t i = 0; i < COUNT_MAX; i++) {
        memset(&got[i], (int)i, sizeof got[i]);
        vt_hash_pair(TAG, &left, &got[i], &wanted[i]);
        vt_hash_batch_add_pair(&batch, &left, &got[i], &got[i]);
    }
    vt_hash_batch_flush(&batch);
    ck_assert_mem_eq(got, wanted, sizeof got);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("hash_batch");
    TCase *each = tcase_create("each implementation");
    int vectors = 0;

    while (vt_sha256_vector_at((unsigned)vectors) != NULL) {
        vectors++;
    }
    tcase_set_timeout(each, 60);
    tcase_add_loop_test(each, messages_of_all_lengths_hash_as_they_do_alone, 0,
                        vectors + 1);
    tcase_add_loop_test(each, a_result_may_replace_its_input, 0, vectors + 1);
    suite_add_tcase(suite, each);
    return vt_suite_run(suite);
}
