/* SPDX-License-Identifier: Apache-2.0
 *
 * check_posting_tree.c - paths in the growing tree of blocks with postings.
 */
#include "ledger/posting_tree.h"
#include "unit/suite.h"

#define LEAVES 70u

static struct vt_hash leaves[LEAVES];
static struct vt_posting_step steps[LEAVES];
static struct vt_posting_tree trees[LEAVES + 1]; /* by their number of leaves */

static void grow(void)
{
    for (uint32_t i = 0; i < LEAVES; i++) {
        vt_posted_block_leaf(&(struct vt_posted_block){.height = i + 1},
                             &leaves[i]);
        steps[i] = (struct vt_posting_step){leaves[i], trees[i]};
        vt_posting_tree_grow(&steps[i], &trees[i + 1]);
    }
}

struct range {
    uint64_t first, end;
};

static vt_status find(const void *context, uint64_t number,
                      struct vt_posting_step *out)
{
    const struct range *kept = context;

    ck_assert(number >= kept->first && number < kept->end);
    *out = steps[number];
    return VT_OK;
}

START_TEST(the_peaks_are_the_roots_of_their_leaves)
{
    for (uint32_t count = 1; count <= LEAVES; count++) {
        uint32_t first = 0;
        uint32_t peak = 0;

        for (uint32_t width = 64; width > 0; width /= 2) {
            struct vt_hash root;

            if (count & width) {
                ck_assert_int_eq(vt_merkle_root(leaves + first, width, &root),
                                 VT_OK);
                ck_assert(vt_hash_eq(&root, &trees[count].peaks[peak++]));
                first += width;
            }
        }
        ck_assert_uint_eq(trees[count].peak_count, peak);
    }
}
END_TEST

static void check_leaf(uint64_t number, uint64_t count)
{
    /* A node may have pruned every earlier step. */
    const struct range kept = {number, count};
    const struct vt_posting_tree *tree = &trees[count];
    struct vt_merkle_branch b;
    unsigned places = 0;

    ck_assert_int_eq(
        vt_posting_tree_path(&steps[number], count, find, &kept, &b), VT_OK);
    for (uint64_t other = 0; other <= count; other++) {
        places += (unsigned)vt_posting_tree_has(tree, &leaves[number], other,
                                                b.path, b.count);
    }
    ck_assert_uint_eq(places, 1);
    ck_assert(
        vt_posting_tree_has(tree, &leaves[number], number, b.path, b.count));
    ck_assert(!vt_posting_tree_has(tree, &leaves[(number + 1) % LEAVES], number,
                                   b.path, b.count));
}

START_TEST(each_leaf_has_a_path_to_its_own_place_in_every_later_tree)
{
    struct vt_merkle_branch b;

    for (uint64_t count = 0; count < LEAVES; count++) {
        for (uint64_t number = 0; number < count; number++) {
            check_leaf(number, count);
        }
        ck_assert_int_eq(
            vt_posting_tree_path(&steps[count], count, find, NULL, &b),
            VT_E_INVALID);
    }
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("core/ledger posting tree");
    TCase *tcase = tcase_create("posting tree");

    tcase_add_checked_fixture(tcase, grow, NULL);
    tcase_add_test(tcase, the_peaks_are_the_roots_of_their_leaves);
    tcase_add_test(tcase,
                   each_leaf_has_a_path_to_its_own_place_in_every_later_tree);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
