/* SPDX-License-Identifier: Apache-2.0
 *
 * check_page_memory.c - blocks for pages never overlap, and their memory
 * follows the demand.
 */
#include "base/rng.h"
#include "ledger/tree_memory.h"
#include "unit/suite.h"

#include <string.h>

#define BLOCKS 30000u
#define MIB ((size_t)1 << 20)

static struct block {
    uint8_t *bytes;
    size_t size;
} blocks[BLOCKS];
static struct vt_rng rng;

/* Size 0 leaves the place empty. Returns 1 if the old block was intact. */
static int replace(size_t i, size_t size)
{
    struct block *b = &blocks[i];
    int is_intact = 1;

    if (b->size > 0) {
        is_intact = b->bytes[0] == (uint8_t)i &&
                    memcmp(b->bytes, b->bytes + 1, b->size - 1) == 0;
        vt_page_memory_give_back(b->bytes, b->size);
    }
    b->size = size;
    if (size > 0) {
        b->bytes = memset(vt_page_memory_take(size), (uint8_t)i, size);
    }
    return is_intact;
}

static void churn(size_t least, size_t most)
{
    int is_intact = 1;

    for (size_t i = 0; i < (size_t)10 * BLOCKS; i++) {
        is_intact &= replace(vt_rng_below(&rng, BLOCKS),
                             least + vt_rng_below(&rng, most - least + 1));
    }
    ck_assert(is_intact);
}

START_TEST(memory_passes_to_the_sizes_in_demand_and_back_to_the_kernel)
{
    size_t peak;

    vt_rng_init(&rng, 1);
    churn(1, 5000);
    churn(900, 1100);
    churn(1300, 1500);
    /* 41 MiB are in use, and the sizes before drained while these came. */
    peak = vt_page_memory_mapped();
    ck_assert_uint_le(peak, 2 * 41 * MIB);
    churn(1, 700);
    churn(900, 1100);
    ck_assert_uint_le(vt_page_memory_mapped(), peak);
    for (size_t i = 0; i < BLOCKS; i++) {
        ck_assert(replace(i, 0));
    }
    ck_assert_uint_le(vt_page_memory_mapped(), 2 * MIB);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        memory_passes_to_the_sizes_in_demand_and_back_to_the_kernel};
    Suite *suite = suite_create("page memory");

    VT_SUITE_ADD(suite, "page memory", tests);
    return vt_suite_run(suite);
}
