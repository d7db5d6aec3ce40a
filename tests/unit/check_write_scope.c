/* SPDX-License-Identifier: Apache-2.0
 *
 * check_write_scope.c - the limits at which pages and checkpoints are written.
 */
#include "chain/log/write_scope.h"
#include "unit/suite.h"

START_TEST(each_limit_holds_on_both_of_its_sides)
{
    static const struct {
        uint64_t cache_mib, leaves_mib, branches_mib, seconds, txs;
        enum vt_batch_scope scope;
    } cases[] = {{48, 12, 24, 4, 99999, VT_WRITE_NOTHING},
                 {48, 13, 0, 0, 0, VT_WRITE_LEAVES},
                 {48, 0, 25, 0, 0, VT_WRITE_CHECKPOINT},
                 {288, 0, 31, 5, 0, VT_WRITE_CHECKPOINT},
                 {288, 0, 31, 0, 100000, VT_WRITE_CHECKPOINT},
                 {288, 16, 32, 59, 199999, VT_WRITE_NOTHING},
                 {288, 17, 200, 0, 0, VT_WRITE_LEAVES},
                 {288, 0, 201, 0, 0, VT_WRITE_CHECKPOINT},
                 {288, 0, 32, 60, 0, VT_WRITE_CHECKPOINT},
                 {288, 0, 32, 0, 200000, VT_WRITE_CHECKPOINT}};

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct vt_pager_usage usage = {
            .limit = cases[i].cache_mib << 20,
            .waiting_leaves = cases[i].leaves_mib << 20,
            .waiting_branches = cases[i].branches_mib << 20};

        ck_assert_msg(vt_write_scope(&usage, cases[i].seconds * 1000000000,
                                     cases[i].txs) == cases[i].scope,
                      "case %zu", i);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {each_limit_holds_on_both_of_its_sides};
    Suite *suite = suite_create("write scope");

    VT_SUITE_ADD(suite, "write scope", tests);
    return vt_suite_run(suite);
}
