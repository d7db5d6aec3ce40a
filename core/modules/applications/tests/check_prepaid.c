/* SPDX-License-Identifier: Apache-2.0
 *
 * check_prepaid.c - the publisher earns calls and periods as they are used, and
 * the rest goes back to their payer.
 */
#include "modules/applications/prepaid.h"

#include "modules/applications/tests/economy.h"

enum { USER_GAS = 1000000, OWNER_GAS = 5000000, SPONSOR = NODE_C };

static uint64_t sponsors_gas;

static void begin_selling(uint64_t use_fee, uint64_t period_ms)
{
    struct vt_tx_app_publish p;

    begin_shop(0);
    h.box.rules->version = VT_RULES_PREPAID_USE;
    p = terms(use_fee);
    p.use_period_ms = period_ms;
    p.provider_share = 0;
    DONE(publish(p));
}

static void buy(uint32_t count, uint64_t price,
                const struct vt_address *sponsor)
{
    add_payment(count, price);
    DONE(send_actions(USER, sponsor));
    h.box.fee = 0;
}

static uint32_t refund(void)
{
    const struct vt_hash id = vt_prepaid_own_id(vt_view_str("shop"));

    return submit(USER, VT_TX_APP_REFUND, &id);
}

/* Returns the sponsor, who has paid for nothing yet. */
static const struct vt_address *begin_sponsoring(uint64_t use_fee,
                                                 uint64_t period_ms)
{
    begin_selling(use_fee, period_ms);
    add_transfer(SPONSOR, &vt_asset_gas, 5000);
    DONE(send_actions(PROPOSER, NULL));
    DONE(submit(
        SPONSOR, VT_TX_SPONSOR_OFFER,
        &(struct vt_tx_sponsor_offer){.budget = AMOUNT(5000), .anybody = 1}));
    sponsors_gas = GAS(SPONSOR);
    return &h.box.people[SPONSOR];
}

static uint32_t refund_sponsored(uint32_t who)
{
    const struct vt_hash id = vt_prepaid_id(
        &h.box.people[SPONSOR], &h.box.people[USER], vt_view_str("shop"));

    return submit(who, VT_TX_APP_REFUND, &id);
}

static void expect_paid(uint64_t by_user, uint64_t to_owner)
{
    ck_assert_uint_eq(USER_GAS - GAS(USER), by_user);
    ck_assert_uint_eq(GAS(OWNER) - OWNER_GAS, to_owner);
}

START_TEST(unused_calls_are_refunded_after_a_retirement)
{
    begin_selling(100, 0);
    buy(3, 300, NULL);
    expect_paid(300, 0);
    ck_assert_str_eq(use(), "");
    expect_paid(300, 100);
    DONE(select_version(OWNER, 0));
    DONE(refund());
    expect_paid(100, 100);
    ck_assert_uint_eq(refund(), VT_TX_NOTHING_TO_REFUND);
    DONE(select_version(OWNER, 1));
    REFUSED("UseFee");
    end();
}
END_TEST

START_TEST(calls_that_the_publisher_was_paid_for_are_used_first)
{
    begin_selling(100, 0);
    h.box.rules->version = VT_RULES_PREPAID_USE - 1;
    buy(1, 100, NULL);
    h.box.rules->version = VT_RULES_PREPAID_USE;
    buy(2, 200, NULL);
    ck_assert_str_eq(use(), "");
    expect_paid(300, 100);
    DONE(refund());
    expect_paid(100, 100);
    end();
}
END_TEST

START_TEST(only_the_sponsor_gets_back_the_calls_that_it_has_bought)
{
    buy(3, 300, begin_sponsoring(100, 0));
    ck_assert_uint_eq(refund(), VT_TX_NOTHING_TO_REFUND);
    ck_assert_uint_eq(refund_sponsored(USER), VT_TX_NOTHING_TO_REFUND);
    ck_assert_str_eq(use(), "");
    DONE(refund_sponsored(SPONSOR));
    ck_assert_uint_eq(sponsors_gas - GAS(SPONSOR), 100);
    expect_paid(0, 100);
    REFUSED("UseFee");
    end();
}
END_TEST

START_TEST(a_sponsored_period_is_refunded_unasked_after_a_retirement)
{
    buy(1, 1000, begin_sponsoring(1000, 10 * DAY));
    wait_ms(3 * DAY);
    DONE(select_version(OWNER, 0));
    wait_ms(DAY);
    ck_assert_uint_eq(sponsors_gas - GAS(SPONSOR), 300);
    expect_paid(0, 300);
    end();
}
END_TEST

START_TEST(sponsored_calls_are_used_before_the_users_own)
{
    const struct vt_address *sponsor = begin_sponsoring(100, 0);

    buy(2, 200, NULL);
    buy(1, 100, sponsor);
    ck_assert_str_eq(use(), "");
    ck_assert_uint_eq(refund_sponsored(SPONSOR), VT_TX_NOTHING_TO_REFUND);
    ck_assert_str_eq(use(), "");
    DONE(refund());
    expect_paid(100, 200);
    REFUSED("UseFee");
    end();
}
END_TEST

START_TEST(the_publisher_earns_each_day_of_a_shared_pass_once)
{
    const struct vt_address *sponsor = begin_sponsoring(1000, 10 * DAY);

    buy(1, 1000, NULL);
    wait_ms(DAY + DAY / 2);
    buy(1, 1000, sponsor);
    wait_ms(4 * DAY);
    expect_paid(1000, 550);
    DONE(select_version(OWNER, 0));
    wait_ms(DAY);
    expect_paid(150, 550);
    ck_assert_uint_eq(sponsors_gas - GAS(SPONSOR), 400);
    end();
}
END_TEST

START_TEST(a_second_sponsor_waits_until_the_first_ones_calls_are_used)
{
    buy(1, 100, begin_sponsoring(100, 0));
    DONE(submit(
        OWNER, VT_TX_SPONSOR_OFFER,
        &(struct vt_tx_sponsor_offer){.budget = AMOUNT(500), .anybody = 1}));
    add_payment(1, 100);
    ck_assert_uint_ne(send_actions(USER, &h.box.people[OWNER]), VT_TX_DONE);
    ck_assert_str_eq(use(), "");
    buy(1, 100, &h.box.people[OWNER]);
    ck_assert_str_eq(use(), "");
    REFUSED("UseFee");
    end();
}
END_TEST

START_TEST(a_period_that_runs_its_course_is_earned)
{
    begin_selling(1000, 10 * DAY);
    buy(1, 1000, NULL);
    ck_assert_uint_eq(refund(), VT_TX_NOTHING_TO_REFUND);
    wait_ms(DAY);
    expect_paid(1000, 100);
    wait_ms(9 * DAY);
    expect_paid(1000, 1000);
    REFUSED("UseFee");
    end();
}
END_TEST

START_TEST(a_purchase_of_many_years_brings_no_daily_timer)
{
    begin_selling(36600, 366 * DAY);
    buy(10, 366000, NULL);
    wait_ms(9 * DAY);
    expect_paid(366000, 0);
    wait_ms(DAY);
    expect_paid(366000, 1000);
    end();
}
END_TEST

/* The first run claims it, and the second waits for the timer. */
START_TEST(the_rest_of_a_period_is_refunded_in_a_suspension)
{
    begin_selling(1000, 10 * DAY);
    buy(1, 1000, NULL);
    wait_ms(3 * DAY);
    DONE(submit(OWNER, VT_TX_FILE_ERASE, &file_id));
    if (_i == 0) {
        DONE(refund());
    } else {
        wait_ms(DAY);
    }
    expect_paid(300, 300);
    DONE(store(2, 0));
    REFUSED("UseFee");
    end();
}
END_TEST

static void expire_certificate_in(uint64_t ms)
{
    const struct vt_hash id = {{OWNER, 1}};

    DONE(submit(
        PROPOSER, VT_TX_CERTIFICATE,
        &(struct vt_tx_certificate){.state = VT_CERTIFICATE_GOOD,
                                    .id = id,
                                    .not_after_ms = 1000000 + h.box.height + ms,
                                    .roles = VT_ROLE_APPLICATION,
                                    .name = vt_view_str("name")}));
    DONE(submit(PROPOSER, VT_TX_PARTICIPANT,
                &(struct vt_tx_participant){h.box.people[OWNER], id,
                                            vt_view_str("member")}));
}

/* The first run has a block at that moment, and the second has none for long.
 */
START_TEST(time_is_divided_where_the_certificate_expires)
{
    begin_selling(1000, 10 * DAY);
    expire_certificate_in(2 * DAY + DAY / 2 + DAY / 200);
    buy(1, 1000, NULL);
    wait_ms(2 * DAY);
    expect_paid(1000, 200);
    wait_ms(_i == 0 ? DAY / 2 + DAY / 100 : 20 * DAY);
    expect_paid(250, 250);
    end();
}
END_TEST

/* The user's timer is the older one, and the block comes after both parts. */
START_TEST(late_timers_divide_a_shared_pass_at_the_same_moment)
{
    const struct vt_address *sponsor = begin_sponsoring(1000, 10 * DAY);

    expire_certificate_in(DAY / 2 + DAY / 200);
    buy(1, 1000, NULL);
    buy(1, 1000, sponsor);
    wait_ms(15 * DAY);
    expect_paid(0, 50);
    ck_assert_uint_eq(sponsors_gas - GAS(SPONSOR), 50);
    end();
}
END_TEST

START_TEST(a_paused_application_earns_no_time)
{
    begin_selling(1000, 10 * DAY);
    buy(1, 1000, NULL);
    wait_ms(3 * DAY);
    DONE(submit(OWNER, VT_TX_MANAGE,
                &(struct vt_tx_manage){.act = VT_MANAGE_PAUSE,
                                       .contract = h.contracts[0]}));
    wait_ms(DAY / 2);
    add_payment(1, 1000);
    ck_assert_uint_ne(send_actions(USER, NULL), VT_TX_DONE);
    h.box.fee = 0;
    wait_ms(DAY);
    expect_paid(300, 300);
    end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        unused_calls_are_refunded_after_a_retirement,
        calls_that_the_publisher_was_paid_for_are_used_first,
        only_the_sponsor_gets_back_the_calls_that_it_has_bought,
        a_sponsored_period_is_refunded_unasked_after_a_retirement,
        sponsored_calls_are_used_before_the_users_own,
        the_publisher_earns_each_day_of_a_shared_pass_once,
        a_second_sponsor_waits_until_the_first_ones_calls_are_used,
        a_period_that_runs_its_course_is_earned,
        late_timers_divide_a_shared_pass_at_the_same_moment,
        a_paused_application_earns_no_time,
        a_purchase_of_many_years_brings_no_daily_timer};
    Suite *suite = suite_create("prepaid use");
    TCase *loops = tcase_create("cases");

    VT_SUITE_ADD(suite, "rules", tests);
    tcase_set_timeout(loops, 60);
    tcase_add_loop_test(loops, the_rest_of_a_period_is_refunded_in_a_suspension,
                        0, 2);
    tcase_add_loop_test(loops, time_is_divided_where_the_certificate_expires, 0,
                        2);
    suite_add_tcase(suite, loops);
    return vt_suite_run(suite);
}
