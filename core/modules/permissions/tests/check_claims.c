/* SPDX-License-Identifier: Apache-2.0
 *
 * check_claims.c - the exit from a subchain whose parent has a policy.
 */
#include "modules/moves/tests/exit_fixture.h"

#include "modules/permissions/permissions.h"

/* Carol, who sends the claims, has no role and no office. */
START_TEST(a_closed_parent_lets_anybody_claim_at_the_minimum_fee)
{
    deposit();
    ck_done(attest(&gold));
    ck_done(send(&parent, ALICE, VT_TX_TRANSFER,
                 &(struct vt_tx_transfer){.to = people[CAROL],
                                          .asset = vt_asset_gas,
                                          .amount = {100, 0}}));
    set_rules(&parent, 3, 5);
    parent.rules->permissions = (struct permission_rules){
        .transact = "customer", .restricted = VT_MAY_TRANSACT};
    let_die();
    parent.fee = 6;
    ck_assert_uint_eq(claim(BOB), VT_TX_MAY_NOT_TRANSACT);
    parent.fee = _i == 0 ? 0 : 5;
    ck_done(claim(BOB));
    ck_assert_uint_eq(claim(BOB), VT_TX_MAY_NOT_TRANSACT);
    ck_assert_uint_eq(tokens(BOB), 300);
    ck_assert_uint_eq(balance(&people[CAROL], &vt_asset_gas), 100 - parent.fee);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("claims");
    TCase *tc = tcase_create("rules");

    tcase_add_checked_fixture(tc, begin, end);
    tcase_set_timeout(tc, 60);
    tcase_add_loop_test(
        tc, a_closed_parent_lets_anybody_claim_at_the_minimum_fee, 0, 2);
    suite_add_tcase(suite, tc);
    return vt_suite_run(suite);
}
