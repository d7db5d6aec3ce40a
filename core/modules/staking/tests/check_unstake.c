/* SPDX-License-Identifier: Apache-2.0
 *
 * check_unstake.c - stake on a chain whose elections were turned off.
 */
#include "base/status.h"
#include "ledger/rules.h"
#include "modules/staking/staking.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#include <stdio.h>

static struct vt_ledger_box box;

static uint32_t send(uint32_t who, uint16_t kind, uint64_t units)
{
    return vt_box_send(&box, who, kind, &(struct vt_amount){units, 0}, NULL);
}

static uint64_t missing_tokens(void)
{
    struct vt_account account;

    ck_assert_int_eq(vt_account_get(box.state, &box.people[0], &account),
                     VT_OK);
    return box.rules->token_supply.lo - account.token.lo;
}

START_TEST(stake_outlasts_the_elections_from_version_3)
{
    vt_box_begin(&box, NULL, 0);
    box.rules->version = 2;
    box.rules->election.every = 10000;
    ck_assert_uint_eq(send(0, VT_TX_STAKE, 3000), VT_TX_DONE);
    box.rules->election.every = 0;
    ck_assert_uint_eq(send(0, VT_TX_UNSTAKE, 3000), VT_TX_NO_ELECTION);
    box.rules->version = 3;
    ck_assert_uint_eq(send(0, VT_TX_STAKE, 1), VT_TX_NO_ELECTION);
    ck_assert_uint_eq(send(1, VT_TX_UNSTAKE, 0), VT_TX_NO_ELECTION);
    ck_assert_uint_eq(send(0, VT_TX_UNSTAKE, 3000), VT_TX_DONE);
    ck_assert_uint_eq(send(0, VT_TX_UNSTAKE, 0), VT_TX_DONE);
    ck_assert_uint_eq(missing_tokens(), 3000);
    box.gap_ms = box.rules->election.unbond;
    ck_assert_uint_eq(send(0, VT_TX_UNSTAKE, 0), VT_TX_DONE);
    ck_assert_uint_eq(missing_tokens(), 0);
    vt_box_end(&box);
}
END_TEST

static int64_t idle_interval_ms(int rule_version, int every)
{
    struct vt_chain_config *config = NULL;
    struct vt_rules *rules = NULL;
    int64_t interval_ms;
    char text[300];
    const int len =
        snprintf(text, sizeof text,
                 "[chain]\nname = t\nconsensus = pbft\ngenesis_time = "
                 "1000000\nrules = %d\n"
                 "[election]\nevery = %d\n[validators]\nnode1 = %064d\n",
                 rule_version, every, 1);
    struct vt_err err = VT_ERR_INIT;

    ck_assert_msg(vt_chain_config_load_text("t.ini", text, (size_t)len, &config,
                                            &err) == VT_OK &&
                      vt_rules_new(config, &rules, &err) == VT_OK,
                  "%s", err.text);
    interval_ms = rules->empty_block_ms;
    vt_rules_free(rules);
    vt_chain_config_free(config);
    return interval_ms;
}

START_TEST(stake_unbonds_on_an_idle_chain_from_version_4)
{
    ck_assert_int_eq(idle_interval_ms(4, 7200), 2000);
    ck_assert_int_eq(idle_interval_ms(4, 0), 0);
    ck_assert_int_eq(idle_interval_ms(3, 7200), 0);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        stake_outlasts_the_elections_from_version_3,
        stake_unbonds_on_an_idle_chain_from_version_4};
    Suite *suite = suite_create("unstaking");

    VT_SUITE_ADD(suite, "unstaking", tests);
    return vt_suite_run(suite);
}
