/* SPDX-License-Identifier: Apache-2.0
 *
 * check_economy.c - files, rent, rewards and applications on one ledger. A
 * block of the harness is as many milliseconds after the last as its height is
 * above.
 */
#include "modules/applications/tests/economy.h"

#include "ledger/hold.h"
#include "modules/moves/moves.h"

static uint64_t total_gas(void)
{
    struct vt_amount total;

    ck_assert_int_eq(vt_ledger_total(h.box.state, &vt_asset_gas, &total),
                     VT_OK);
    return total.lo;
}

/* ---- files and data nodes ------------------------------------------------ */

START_TEST(only_certified_nodes_with_the_data_take_copies)
{
    begin();
    certify(USER, VT_ROLE_APPLICATION);
    ck_assert_uint_eq(enrol(USER, "http://user.example"), VT_TX_NOT_DATA_NODE);
    DONE(store(2, 0));
    ck_assert_uint_eq(prove(USER, 0), VT_TX_NOT_DATA_NODE);
    ck_assert_uint_eq(prove(NODE_A, 1), VT_TX_BAD_PIECE_PROOF);
    h.box.rules->fee_min = AMOUNT(5);
    ck_assert_uint_eq(prove(NODE_A, 1), VT_TX_FEE_TOO_LOW);
    DONE(prove(NODE_A, 0));
    h.box.rules->fee_min = AMOUNT(0);
    ck_assert_uint_eq(prove(NODE_A, 0), VT_TX_ALREADY_PROVEN);
    DONE(prove(NODE_B, 0));
    ck_assert_uint_eq(prove(NODE_C, 0), VT_TX_COPIES_TAKEN);
    end();
}
END_TEST

START_TEST(a_lost_copy_is_taken_over)
{
    begin();
    DONE(store(2, 0));
    DONE(prove(NODE_A, 0));
    DONE(prove(NODE_B, 0));
    if (_i == 0) {
        DONE(enrol(NODE_A, ""));
    } else if (_i == 1) {
        DONE(set_certificate(NODE_A, 0, VT_CERTIFICATE_REVOKED));
    } else {
        wait_ms(DAY);
        DONE(prove(NODE_B, 0));
        ck_assert_uint_eq(prove(NODE_C, 0), VT_TX_COPIES_TAKEN);
        wait_ms(DAY);
    }
    DONE(prove(NODE_C, 0));
    ck_assert_uint_eq(file().holder_count, 2);
    ck_assert(vt_address_eq(&file().holders->node, &h.box.people[NODE_C]));
    end();
}
END_TEST

START_TEST(listed_fees_go_to_the_proposer_and_the_nodes_that_answer)
{
    uint64_t before;

    begin();
    DONE(store(3, 0));
    DONE(prove(NODE_A, 0));
    DONE(prove(NODE_B, 0));
    DONE(prove(NODE_C, 0));
    wait_ms(DAY);
    DONE(prove(NODE_A, 0));
    DONE(prove(NODE_B, 0));
    before = GAS(PROPOSER);
    h.box.rules->fees.transfer = 200;
    h.box.fee = 399;
    for (int i = 0; i < 2; i++, h.box.fee++) {
        add_transfer(OWNER, &vt_asset_gas, 1);
        add_transfer(OWNER, &vt_asset_gas, 1);
        ck_assert_uint_eq(send_actions(USER, NULL),
                          i == 0 ? VT_TX_FEE_TOO_LOW : VT_TX_DONE);
    }
    add_transfer(OWNER, &vt_asset_gas, 1);
    add_transfer(OWNER, &vt_asset_token, 1);
    h.box.fee = 400;
    ck_assert_uint_eq(send_actions(USER, NULL), VT_TX_NO_FUNDS);
    ck_assert_uint_eq(GAS(USER), 1000000 - 402);
    wait_ms(DAY);
    ck_assert_uint_eq(GAS(PROPOSER) - before, 200);
    ck_assert(GAS(NODE_A) == 100 && GAS(NODE_B) == 100 && GAS(NODE_C) == 0);
    end();
}
END_TEST

static enum vt_rent_state rent_state(void)
{
    const struct vt_hosted_file hosted = file();

    return vt_rent_state(h.box.rules, &hosted, 1000000 + (int64_t)h.box.height);
}

START_TEST(unpaid_rent_warns_then_waits_then_suspends)
{
    uint64_t total;

    begin();
    total = total_gas();
    h.box.rules->fees.rent = RENT;
    ck_assert_uint_eq(store(2, 2 * RENT - 1), VT_TX_DEPOSIT_TOO_LOW);
    DONE(store(2, 20 * (uint64_t)RENT));
    ck_assert_int_eq(rent_state(), VT_RENT_PAID);
    wait_ms(4 * DAY);
    ck_assert_int_eq(rent_state(), VT_RENT_WARNING);
    wait_ms(7 * DAY);
    ck_assert_int_eq(rent_state(), VT_RENT_GRACE);
    DONE(prove(NODE_A, 0));
    wait_ms(100 * DAY);
    ck_assert_int_eq(rent_state(), VT_RENT_SUSPENDED);
    ck_assert_uint_eq(prove(NODE_A, 0), VT_TX_RENT_UNPAID);
    DONE(pay_rent(USER, 40 * (uint64_t)RENT));
    ck_assert_int_eq(rent_state(), VT_RENT_PAID);
    ck_assert_uint_eq(submit(USER, VT_TX_FILE_ERASE, &file_id),
                      VT_TX_NOT_FILE_OWNER);
    DONE(submit(OWNER, VT_TX_FILE_ERASE, &file_id));
    /* It owed the seven days of grace, and nothing for the suspension. */
    ck_assert_uint_eq(GAS(OWNER), 5000000 + (40 - 20 - 14) * RENT);
    ck_assert(memcmp(file().root.b, root.b, sizeof root.b) == 0);
    ck_assert_uint_eq(prove(NODE_A, 0), VT_TX_NO_HOSTED_FILE);
    ck_assert_uint_eq(total_gas(), total);
    end();
}
END_TEST

START_TEST(frequent_collections_take_the_same_rent)
{
    begin();
    h.box.rules->fees.rent = 5;
    DONE(store(1, 50));
    for (int hour = 0; hour < 48; hour++) {
        wait_ms(DAY / 24 - 2); /* Two blocks take the rest of the hour. */
        DONE(store(1, 0));
    }
    ck_assert_uint_eq(file().deposit.lo, 40);
    end();
}
END_TEST

START_TEST(each_rewarded_proof_costs_the_rent_of_a_period)
{
    begin();
    h.box.rules->fees.rent = RENT;
    for (int round = 0; round < 3; round++) {
        DONE(store(2, 10 * (uint64_t)RENT));
        DONE(prove(NODE_A, 0));
        DONE(submit(OWNER, VT_TX_FILE_ERASE, &file_id));
    }
    ck_assert_uint_eq(GAS(OWNER), 5000000 - 3 * RENT);
    DONE(store(2, 2 * (uint64_t)RENT));
    DONE(prove(NODE_A, 0));
    DONE(prove(NODE_B, 0));
    DONE(store(1, 0));
    ck_assert_uint_eq(file().deposit.lo, RENT);
    ck_assert_uint_eq(store(2, RENT - 1), VT_TX_DEPOSIT_TOO_LOW);
    DONE(store(2, RENT));
    end();
}
END_TEST

static int may_download(uint32_t who)
{
    const struct vt_hosted_file hosted = file();

    return vt_file_is_for(h.box.state, &hosted, &h.box.people[who]);
}

static uint32_t grant_as(uint32_t sender, uint32_t who, const char *key)
{
    return submit(sender, VT_TX_READ_GRANT,
                  &(struct vt_tx_read_grant){file_id, h.box.people[who],
                                             vt_view_str(key)});
}

static uint32_t grant(uint32_t who, const char *key)
{
    return grant_as(OWNER, who, key);
}

START_TEST(a_private_file_is_for_its_readers_and_the_data_nodes)
{
    begin();
    DONE(store(1, 0));
    ck_assert(may_download(USER));
    is_private = 1;
    ck_assert_uint_eq(prove(NODE_A, 0), VT_TX_BAD_PIECE_PROOF);
    DONE(store(1, 0));
    ck_assert_uint_eq(prove(NODE_A, 1), VT_TX_BAD_PIECE_PROOF);
    DONE(prove(NODE_A, 0));
    is_private = 0;
    DONE(store(2, 0));
    ck_assert_uint_eq(prove(NODE_B, 0), VT_TX_BAD_PIECE_PROOF);
    DONE(grant(USER, "key"));
    ck_assert(may_download(USER) && may_download(OWNER) &&
              may_download(NODE_A) && !may_download(PROPOSER));
    DONE(grant(USER, ""));
    DONE(enrol(NODE_A, ""));
    ck_assert(!may_download(USER) && !may_download(NODE_A));
    end();
}
END_TEST

static void begin_with_subject(void)
{
    begin();
    subject = h.box.people[USER];
    ck_assert_uint_eq(store(1, RENT), VT_TX_WRONG_SUBJECT);
    is_private = 1;
    DONE(store(1, RENT));
}

START_TEST(only_the_subject_chooses_other_readers)
{
    begin_with_subject();
    ck_assert_uint_eq(grant(PROPOSER, "key"), VT_TX_NOT_FILE_SUBJECT);
    ck_assert_uint_eq(grant_as(PROPOSER, PROPOSER, "key"),
                      VT_TX_NOT_FILE_SUBJECT);
    ck_assert(may_download(USER) && !may_download(PROPOSER));
    DONE(grant_as(USER, PROPOSER, "key"));
    ck_assert_uint_eq(grant(PROPOSER, ""), VT_TX_NOT_FILE_SUBJECT);
    ck_assert(may_download(PROPOSER));
    DONE(grant_as(USER, PROPOSER, ""));
    ck_assert(!may_download(PROPOSER));
    end();
}
END_TEST

START_TEST(the_owner_and_the_subject_stay_readers)
{
    begin_with_subject();
    for (uint32_t who = OWNER; who <= USER; who++) {
        ck_assert_uint_eq(grant_as(PROPOSER, who, "key"), VT_TX_NOT_FILE_OWNER);
        DONE(grant(who, "key"));
        for (uint32_t sender = OWNER; sender <= USER; sender++) {
            ck_assert_uint_eq(grant_as(sender, who, ""),
                              VT_TX_PERMANENT_READER);
            ck_assert_uint_eq(grant_as(sender, who, "junk"),
                              VT_TX_PERMANENT_READER);
        }
    }
    end();
}
END_TEST

static void change_key(uint32_t who, uint32_t to)
{
    vt_box_open(&h.box);
    vt_moves_note_key(h.box.exec, &h.box.people[who], &h.box.people[to]);
    vt_box_close(&h.box);
}

START_TEST(a_grant_ends_with_either_key_from_version_4)
{
    struct vt_hash key = {{9}};

    begin_with_subject();
    h.box.rules->version = 3;
    DONE(submit(USER, VT_TX_READER_KEY, &key));
    DONE(grant(USER, "key"));
    DONE(grant_as(USER, PROPOSER, "key"));
    change_key(USER, NODE_A);
    h.box.rules->version = 4;
    change_key(OWNER, NODE_A); /* It is not the grantor. */
    ck_assert(may_download(PROPOSER));
    ck_assert_int_eq(vt_reader_key_get(h.box.state, &subject, &key), VT_OK);

    change_key(USER, NODE_B);
    ck_assert(may_download(USER) && !may_download(PROPOSER));
    ck_assert_int_eq(vt_reader_key_get(h.box.state, &subject, &key),
                     VT_E_NOTFOUND);
    DONE(grant_as(USER, PROPOSER, "key"));
    ck_assert(may_download(PROPOSER));
    change_key(PROPOSER, NODE_A);
    ck_assert(!may_download(PROPOSER));

    ck_assert_uint_eq(grant_as(PROPOSER, USER, "junk"), VT_TX_NOT_FILE_OWNER);
    ck_assert_uint_eq(grant(USER, ""), VT_TX_PERMANENT_READER);
    DONE(grant(USER, "new key"));
    ck_assert_uint_eq(grant(USER, "junk"), VT_TX_PERMANENT_READER);
    DONE(grant_as(USER, USER, "its own choice"));
    end();
}
END_TEST

START_TEST(a_subject_never_changes_and_erases_for_good)
{
    begin_with_subject();
    DONE(store(2, RENT));
    ck_assert_uint_eq(submit(PROPOSER, VT_TX_FILE_ERASE, &file_id),
                      VT_TX_NOT_FILE_OWNER);
    DONE(submit(USER, VT_TX_FILE_ERASE, &file_id));
    ck_assert_uint_eq(file().copies, 0);
    ck_assert_uint_eq(store(1, RENT), VT_TX_ERASED_FOR_GOOD);
    subject = h.box.people[PROPOSER];
    ck_assert_uint_eq(store(1, RENT), VT_TX_WRONG_SUBJECT);
    subject = (struct vt_address){{0}};
    ck_assert_uint_eq(store(1, RENT), VT_TX_WRONG_SUBJECT);
    end();
}
END_TEST

/* ---- applications -------------------------------------------------------- */

START_TEST(versions_stay_and_can_be_selected)
{
    struct vt_tx_app_publish p;

    begin_shop(0);
    p = terms(0);
    p.contracts = vt_view_of(&h.contracts[1], VT_ADDRESS_LEN);
    ck_assert_uint_eq(publish(p), VT_TX_FOREIGN_CONTRACT);
    DONE(publish(terms(0)));
    p = terms(0);
    p.name = vt_view_str("other");
    ck_assert_uint_eq(publish(p), VT_TX_FOREIGN_CONTRACT);
    ck_assert_str_eq(use(), "");
    DONE(publish(terms(100)));
    REFUSED("UseFee");
    ck_assert_uint_eq(select_version(USER, 1), VT_TX_NOT_APP_OWNER);
    ck_assert_uint_eq(select_version(OWNER, 3), VT_TX_NO_APPLICATION);
    DONE(select_version(OWNER, 1));
    ck_assert_str_eq(use(), "");
    ck_assert_int_eq(
        vt_app_version_get(h.box.state, 2, vt_view_str("shop"), &p), VT_OK);
    ck_assert_uint_eq(p.use_fee.lo, 100);
    DONE(select_version(OWNER, 2));
    DONE(select_version(OWNER, 0));
    ck_assert_str_eq(use(), "");
    end();
}
END_TEST

START_TEST(a_use_fee_is_split_and_never_above_what_was_signed)
{
    begin_shop(0);
    DONE(publish(terms(100)));
    add_payment(2, 199);
    ck_assert_uint_eq(send_actions(USER, NULL), VT_TX_USE_FEE_TOO_HIGH);
    ck_assert_uint_eq(GAS(USER), 1000000);
    add_payment(2, 5000);
    add_call(0, "['run',0]");
    DONE(send_actions(USER, NULL));
    ck_assert_uint_eq(h.box.last.fee.lo, 200);
    ck_assert_uint_eq(GAS(USER), 1000000 - 200);
    ck_assert_uint_eq(GAS(OWNER), 5000000 + 160);
    ck_assert(GAS(NODE_A) == 20 && GAS(NODE_B) == 20 && GAS(NODE_C) == 0);
    /* Another contract cannot call on its user's behalf for nothing. */
    h.scripts[1] = "call [$A,['run',0]]";
    h.box.fee = 0;
    DONE(invoke(USER, VT_INVOKE_CALL, 1, NULL, "['run',1]"));
    ck_assert_ptr_nonnull(strstr(vt_buf_text(&h.answers), "UseFee"));
    ck_assert_str_eq(use(), "");
    REFUSED("UseFee");
    end();
}
END_TEST

START_TEST(a_sponsor_buys_a_period)
{
    struct vt_tx_app_publish p;

    begin_shop(0);
    p = terms(100);
    p.use_period_ms = DAY;
    DONE(publish(p));
    DONE(submit(OWNER, VT_TX_SPONSOR,
                &(struct vt_tx_sponsor){.budget = AMOUNT(150),
                                        .contracts = p.contracts,
                                        .contract_count = 1}));
    add_payment(1, 100);
    ck_assert_uint_eq(send_actions(USER, &h.box.people[OWNER]),
                      VT_TX_NOT_SPONSORED);
    add_payment(1, 100);
    add_call(0, "['run',0]");
    DONE(send_actions(USER, &h.box.people[OWNER]));
    ck_assert(GAS(USER) == 1000000 && GAS(OWNER) == 5000000 - 20);
    wait_ms(DAY - 10);
    ck_assert_str_eq(use(), "");
    wait_ms(10);
    REFUSED("UseFee");
    end();
}
END_TEST

START_TEST(a_suspension_stops_all_but_the_exit_methods)
{
    struct vt_tx_app_publish p;

    begin_shop(2 * (uint64_t)RENT);
    p = terms(0);
    p.exit_methods = vt_view_str(_i == 0 ? "runs,ru" : "leave,run");
    DONE(publish(p));
    wait_ms(7 * DAY);
    ck_assert_str_eq(use(), "");
    wait_ms(2 * DAY);
    ck_assert_int_eq(strstr(use(), "rent is unpaid") != NULL, _i == 0);
    add_payment(1, 0);
    ck_assert_uint_eq(send_actions(USER, NULL), VT_TX_APP_SUSPENDED);
    DONE(pay_rent(USER, 100 * (uint64_t)RENT));
    ck_assert_str_eq(use(), "");
    DONE(set_certificate(OWNER, 0, VT_CERTIFICATE_REVOKED));
    ck_assert_int_eq(strstr(use(), "revoked") != NULL, _i == 0);
    DONE(select_version(OWNER, 0));
    ck_assert_str_eq(use(), "");
    end();
}
END_TEST

START_TEST(a_depositor_leaves_a_suspended_application_from_version_4)
{
    begin_shop(0);
    DONE(publish(terms(0)));
    h.asset = vt_asset_gas;
    h.amount = 50;
    DONE(invoke(USER, VT_INVOKE_CALL, 0, NULL, "['pay',0]"));
    DONE(submit(OWNER, VT_TX_FILE_ERASE, &file_id));
    h.scripts[0] = "transfer [$2,'20','BVG']";
    h.box.rules->version = 3;
    REFUSED("Suspended");
    h.box.rules->version = VT_RULES_ADDRESSES;
    ck_assert_str_eq(use(), "");
    ck_assert_uint_eq(GAS(USER), 1000000 - 30);
    h.amount = 1;
    ck_assert_uint_eq(invoke(USER, VT_INVOKE_CALL, 0, NULL, "['pay',0]"),
                      VT_TX_RUN_REVERTED);
    ck_assert_ptr_nonnull(strstr(output(), "Suspended"));
    h.scripts[0] = "transfer [$1,'30','BVG']";
    REFUSED("Suspended");
    h.scripts[0] = "transfer [$2,'30','BVG']";
    ck_assert_str_eq(use(), "");
    ck_assert_uint_eq(GAS(USER), 1000000);
    end();
}
END_TEST

START_TEST(an_erased_bundle_is_named_as_the_reason)
{
    begin_shop(0);
    DONE(publish(terms(0)));
    DONE(submit(OWNER, VT_TX_FILE_ERASE, &file_id));
    ck_assert_ptr_nonnull(strstr(use(), "erased its bundle"));
    end();
}
END_TEST

START_TEST(calls_of_retired_contracts_are_not_sold_from_version_3)
{
    begin_shop(0);
    DONE(publish(terms(0)));
    DONE(submit(OWNER, VT_TX_MANAGE,
                &(struct vt_tx_manage){.act = VT_MANAGE_RETIRE,
                                       .contract = h.contracts[0]}));
    add_payment(1, 0);
    DONE(send_actions(USER, NULL));
    h.box.rules->version = 3;
    add_payment(1, 0);
    ck_assert_uint_eq(send_actions(USER, NULL), VT_TX_RETIRED);
    end();
}
END_TEST

/* ---- files as holds ------------------------------------------------------ */

static void store_files(uint32_t who, uint8_t first, uint8_t end)
{
    for (uint8_t i = first; i < end; i++) {
        DONE(submit(who, VT_TX_FILE_STORE,
                    &(struct vt_tx_file_store){.root = {{i}},
                                               .size = 1,
                                               .copies = 1,
                                               .deposit = {1u << i, 0}}));
    }
}

static void add_hold(void *sum, const struct vt_hold *hold)
{
    *(uint64_t *)sum += hold->amount.lo;
}

/* Returns 1 if the page of one entry was full. */
static int read_page(struct vt_hold_search *search)
{
    struct vt_ledger_store state;
    int is_full;

    vt_store_init(&state, h.box.state, (const uint8_t[16]){0});
    search->store = &state;
    search->reads_left = 1;
    is_full = vt_holds_list(search);
    search->store = NULL;
    ck_assert_int_eq(state.failed, VT_OK);
    vt_store_fini(&state);
    return is_full;
}

/* Returns the number of entries that were read. */
static uint32_t expect_held(uint32_t who, uint64_t expected)
{
    uint64_t sum = 0;
    struct vt_hold_search search = {
        .owner = h.box.people[who], .handle = add_hold, .ctx = &sum};
    uint32_t reads = 0;

    while (read_page(&search)) {
        reads++;
    }
    ck_assert_uint_eq(sum, expected);
    return reads;
}

START_TEST(older_files_join_the_index_by_owner_even_between_pages)
{
    uint64_t sum = 0;
    struct vt_hold_search search = {.handle = add_hold, .ctx = &sum};

    begin();
    h.box.rules->fees.rent = 0;
    store_files(OWNER, 0, 10);
    ck_assert_uint_eq(expect_held(USER, 0), 10);
    h.box.rules->version = 3;
    search.owner = h.box.people[OWNER];
    for (uint8_t i = 0; read_page(&search); i++) {
        store_files(USER, i, i < 4 ? i + 1 : i);
        (void)expect_held(OWNER, 1023);
        (void)expect_held(USER, i < 4 ? (2u << i) - 1 : 15);
    }
    ck_assert_uint_eq(sum, 1023);
    ck_assert_uint_eq(expect_held(OWNER, 1023), 10);
    ck_assert_uint_eq(expect_held(USER, 15), 4);
    ck_assert_uint_eq(expect_held(NODE_A, 0), 0);
    end();
}
END_TEST

/* ---- 25 years ------------------------------------------------------------ */

static void act_at_random(struct vt_rng *rng)
{
    h.box.fee = 0;
    (void)prove(NODE_A, 0);
    (void)prove(NODE_B, vt_rng_below(rng, 4) == 0);
    (void)prove(NODE_C, 1); /* It has dropped the data. */
    h.box.fee = vt_rng_below(rng, 50);
    switch (vt_rng_below(rng, 6)) {
    case 0:
        h.box.rules->fees.rent = vt_rng_below(rng, RENT);
        h.box.rules->fees.data_share = vt_rng_below(rng, 101);
        h.box.rules->fees.data_reward = vt_rng_below(rng, 101);
        (void)pay_rent(PROPOSER, 1 + vt_rng_below(rng, 300 * (uint64_t)RENT));
        break;
    case 1:
        (void)store((uint8_t)(1 + vt_rng_below(rng, 3)),
                    vt_rng_below(rng, RENT));
        break;
    case 2:
        (void)submit(OWNER, VT_TX_FILE_ERASE, &file_id);
        (void)store(3, 30 * (uint64_t)RENT);
        break;
    default:
        add_payment(1 + (uint32_t)vt_rng_below(rng, 3), vt_rng_below(rng, 400));
        add_transfer(OWNER, &vt_asset_gas, 1 + vt_rng_below(rng, 9));
        add_call(0, "['run',0]");
        h.box.fee += h.box.rules->fees.transfer;
        (void)send_actions(USER, NULL);
    }
}

START_TEST(every_unit_is_conserved_for_25_years)
{
    const uint64_t step = 30 * DAY;
    struct vt_application app;
    struct vt_rng rng;
    int64_t start_ms;
    uint64_t total;

    begin_shop(100 * (uint64_t)RENT);
    DONE(publish(terms(101)));
    vt_rng_init(&rng, (uint64_t)_i);
    h.box.rules->fees.transfer = 7;
    h.box.rules->gas_minted = h.box.rules->gas_supply;
    (void)!vt_amount_sub(h.box.rules->gas_minted, AMOUNT(total_gas()),
                         &h.box.rules->gas_minted);
    total = total_gas();
    start_ms = 1000000 + (int64_t)h.box.height;
    while (h.box.height < 9132 * DAY + step) {
        wait_ms(step);
        act_at_random(&rng);
        ck_assert_uint_eq(total_gas() - total,
                          vt_economy_emission(h.box.rules, start_ms,
                                              1000000 + (int64_t)h.box.height)
                              .lo);
    }
    ck_assert_int_eq(vt_application_get(h.box.state, vt_view_str("shop"), &app),
                     VT_OK);
    ck_assert(app.earned.lo > 0 && GAS(NODE_A) > GAS(NODE_B) &&
              GAS(NODE_B) > 0);
    ck_assert_uint_eq(GAS(NODE_C), 0);
    end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        only_certified_nodes_with_the_data_take_copies,
        listed_fees_go_to_the_proposer_and_the_nodes_that_answer,
        unpaid_rent_warns_then_waits_then_suspends,
        frequent_collections_take_the_same_rent,
        each_rewarded_proof_costs_the_rent_of_a_period,
        a_private_file_is_for_its_readers_and_the_data_nodes,
        only_the_subject_chooses_other_readers,
        the_owner_and_the_subject_stay_readers,
        a_grant_ends_with_either_key_from_version_4,
        a_subject_never_changes_and_erases_for_good,
        versions_stay_and_can_be_selected,
        a_use_fee_is_split_and_never_above_what_was_signed,
        calls_of_retired_contracts_are_not_sold_from_version_3,
        older_files_join_the_index_by_owner_even_between_pages,
        a_depositor_leaves_a_suspended_application_from_version_4,
        an_erased_bundle_is_named_as_the_reason,
        a_sponsor_buys_a_period};
    Suite *suite = suite_create("economy");
    TCase *loops = tcase_create("cases");

    VT_SUITE_ADD(suite, "rules", tests);
    tcase_set_timeout(loops, 60);
    tcase_add_loop_test(loops, a_lost_copy_is_taken_over, 0, 3);
    tcase_add_loop_test(loops, a_suspension_stops_all_but_the_exit_methods, 0,
                        2);
    tcase_add_loop_test(loops, every_unit_is_conserved_for_25_years, 0, 3);
    suite_add_tcase(suite, loops);
    return vt_suite_run(suite);
}
