/* SPDX-License-Identifier: Apache-2.0
 *
 * check_immutable.c - a publisher cannot lock an immutable contract.
 */
#include "modules/applications/tests/economy.h"

static void seal(const struct vt_address *contract)
{
    DONE(submit(OWNER, VT_TX_CONTRACT,
                &(struct vt_tx_contract){.act = VT_CONTRACT_SEAL,
                                         .contract = *contract}));
}

START_TEST(immutable_contracts_leave_only_together)
{
    struct vt_address both[2];
    struct vt_tx_app_publish p;
    struct vt_hash code;

    begin_shop(0);
    code = upload_package(usual_interface, "token");
    DONE(invoke(OWNER, VT_INVOKE_DEPLOY, 2, &code, ""));
    both[0] = both[1] = h.contracts[0];
    both[memcmp(&h.contracts[2], both, sizeof *both) > 0] = h.contracts[2];
    p = terms(0);
    p.contracts = vt_view_of(both, sizeof both);
    p.contract_count = 2;
    DONE(publish(p));
    seal(&both[0]);
    seal(&both[1]);
    DONE(publish(p));
    ck_assert_uint_eq(publish(terms(0)), VT_TX_EXIT_REMOVED);
    DONE(select_version(OWNER, 0));
    ck_assert_uint_eq(select_version(OWNER, 1), VT_TX_FOREIGN_CONTRACT);
    end();
}
END_TEST

START_TEST(an_immutable_contract_keeps_its_exit_methods)
{
    struct vt_tx_app_publish p;

    begin_shop(0);
    p = terms(0);
    DONE(publish(p));
    p.exit_methods = vt_view_str("leave,run");
    DONE(publish(p));
    seal(&h.contracts[0]);
    p.exit_methods = vt_view_str("leave");
    ck_assert_uint_eq(publish(p), VT_TX_EXIT_REMOVED);
    ck_assert_uint_eq(select_version(OWNER, 1), VT_TX_EXIT_REMOVED);
    p.exit_methods = vt_view_str("run,more,leave");
    DONE(publish(p));
    DONE(submit(OWNER, VT_TX_FILE_ERASE, &file_id));
    ck_assert_str_eq(use(), "");
    end();
}
END_TEST

START_TEST(an_erased_bundle_stops_no_immutable_contract_from_version_3)
{
    begin_shop(0);
    DONE(publish(terms(0)));
    seal(&h.contracts[0]);
    DONE(submit(OWNER, VT_TX_FILE_ERASE, &file_id));
    REFUSED("Suspended");
    h.box.rules->version = 3;
    ck_assert_str_eq(use(), "");
    end();
}
END_TEST

START_TEST(a_lost_certificate_stops_no_immutable_contract_from_version_3)
{
    struct vt_tx_certificate brief = {.state = VT_CERTIFICATE_GOOD,
                                      .id = {{77}},
                                      .not_after_ms = 30 * DAY,
                                      .roles = VT_ROLE_APPLICATION,
                                      .name = vt_view_str("brief")};

    begin_shop(0);
    h.box.rules->version = 3;
    DONE(submit(PROPOSER, VT_TX_CERTIFICATE, &brief));
    DONE(submit(PROPOSER, VT_TX_PARTICIPANT,
                &(struct vt_tx_participant){h.box.people[OWNER], brief.id,
                                            vt_view_str("member")}));
    DONE(publish(terms(100)));
    REFUSED("UseFee");
    wait_ms(30 * DAY);
    REFUSED("Suspended");
    seal(&h.contracts[0]);
    ck_assert_str_eq(use(), "");
    brief.state = VT_CERTIFICATE_REVOKED;
    DONE(submit(PROPOSER, VT_TX_CERTIFICATE, &brief));
    ck_assert_str_eq(use(), "");
    h.box.rules->version = 2;
    REFUSED("Suspended");
    end();
}
END_TEST

static uint32_t publish_price(uint64_t fee, uint64_t period_ms)
{
    struct vt_tx_app_publish p = terms(fee);

    p.use_period_ms = period_ms;
    return publish(p);
}

START_TEST(an_immutable_contract_gets_no_dearer_from_version_3)
{
    begin_shop(0);
    h.box.rules->version = 3;
    DONE(publish_price(900, DAY));
    DONE(publish_price(100, DAY));
    seal(&h.contracts[0]);
    ck_assert_uint_eq(publish_price(101, DAY), VT_TX_USE_FEE_RAISED);
    ck_assert_uint_eq(publish_price(100, DAY - 1), VT_TX_USE_FEE_RAISED);
    ck_assert_uint_eq(publish_price(100, 0), VT_TX_USE_FEE_RAISED);
    ck_assert_uint_eq(select_version(OWNER, 1), VT_TX_USE_FEE_RAISED);
    DONE(publish_price(100, DAY));
    DONE(publish_price(99, DAY + 1));
    DONE(publish_price(0, 0));
    ck_assert_uint_eq(publish_price(1, DAY), VT_TX_USE_FEE_RAISED);
    h.box.rules->version = 2;
    DONE(select_version(OWNER, 1));
    end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        immutable_contracts_leave_only_together,
        an_immutable_contract_keeps_its_exit_methods,
        an_erased_bundle_stops_no_immutable_contract_from_version_3,
        a_lost_certificate_stops_no_immutable_contract_from_version_3,
        an_immutable_contract_gets_no_dearer_from_version_3};
    Suite *suite = suite_create("immutable contracts");

    VT_SUITE_ADD(suite, "rules", tests);
    return vt_suite_run(suite);
}
