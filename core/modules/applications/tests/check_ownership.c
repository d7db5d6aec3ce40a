/* SPDX-License-Identifier: Apache-2.0
 *
 * check_ownership.c - contracts and applications change their owner, and
 * need permissions.
 */
#include "modules/applications/tests/economy.h"

#include "modules/ownership/ownership.h"
#include "modules/permissions/permissions.h"

#define IS(code, name) ck_assert_uint_eq(code, VT_TX_##name)
#define OFFER VT_OWNERSHIP_OFFER
#define ACCEPT VT_OWNERSHIP_ACCEPT
#define HEIR NODE_C
#define NOBODY VT_BOX_PEOPLE

static uint32_t contract_step(uint32_t who, uint8_t act, uint32_t to)
{
    return submit(who, VT_TX_CONTRACT_OWNERSHIP,
                  &(struct vt_tx_contract_ownership){
                      act, h.contracts[0],
                      to == NOBODY ? vt_address_black_hole : h.box.people[to]});
}

static uint32_t app_step(uint32_t who, uint8_t act)
{
    return submit(who, VT_TX_APP_OWNERSHIP,
                  &(struct vt_tx_app_ownership){act, vt_view_str("shop"),
                                                h.box.people[HEIR]});
}

static uint32_t manage(uint32_t who, enum vt_manage_act act)
{
    return submit(
        who, VT_TX_MANAGE,
        &(struct vt_tx_manage){.act = act, .contract = h.contracts[0]});
}

static void enroll(uint32_t who, uint32_t days)
{
    DONE(submit(PROPOSER, VT_TX_ENROLLMENT,
                &(struct vt_tx_enrollment){h.box.people[who],
                                           vt_view_str("publisher"), days, 1}));
}

START_TEST(a_contract_changes_owner_only_when_the_offer_is_accepted)
{
    begin_shop(0);
    IS(contract_step(OWNER, OFFER, HEIR), UNKNOWN_KIND);
    h.box.rules->version = 3;
    IS(contract_step(USER, OFFER, USER), NOT_PUBLISHER);
    IS(contract_step(OWNER, OFFER, OWNER), OFFER_TO_OWNER);
    IS(contract_step(OWNER, OFFER, NOBODY), NOTHING_OFFERED);
    DONE(contract_step(OWNER, OFFER, USER));
    DONE(contract_step(OWNER, OFFER, HEIR));
    IS(contract_step(USER, ACCEPT, 0), NO_OFFER);
    IS(manage(HEIR, VT_MANAGE_PAUSE), NOT_PUBLISHER);
    DONE(contract_step(OWNER, OFFER, NOBODY));
    IS(contract_step(HEIR, ACCEPT, 0), NO_OFFER);
    DONE(contract_step(OWNER, OFFER, HEIR));
    DONE(manage(OWNER, VT_MANAGE_PAUSE));
    DONE(contract_step(HEIR, ACCEPT, 0));
    IS(manage(OWNER, VT_MANAGE_RESUME), NOT_PUBLISHER);
    DONE(manage(HEIR, VT_MANAGE_RESUME));
    ck_assert_str_eq(use(), "");
    end();
}
END_TEST

START_TEST(sealing_ends_an_offer)
{
    begin_shop(0);
    h.box.rules->version = 3;
    DONE(contract_step(OWNER, OFFER, HEIR));
    DONE(submit(OWNER, VT_TX_CONTRACT,
                &(struct vt_tx_contract){.act = VT_CONTRACT_SEAL,
                                         .contract = h.contracts[0]}));
    IS(contract_step(HEIR, ACCEPT, 0), NO_OFFER);
    IS(contract_step(OWNER, OFFER, HEIR), SEALED);
    end();
}
END_TEST

START_TEST(a_retired_contract_keeps_its_owner)
{
    struct vt_address to;

    begin_shop(0);
    h.box.rules->version = 3;
    DONE(publish(terms(0)));
    DONE(contract_step(OWNER, OFFER, HEIR));
    DONE(manage(OWNER, VT_MANAGE_RETIRE));
    ck_assert_int_eq(
        vt_ownership_offer_get(h.box.state, VT_TX_CONTRACT_OWNERSHIP,
                               vt_view_of(h.contracts, VT_ADDRESS_LEN), &to),
        VT_E_NOTFOUND);
    IS(contract_step(HEIR, ACCEPT, 0), RETIRED);
    IS(contract_step(OWNER, OFFER, HEIR), RETIRED);
    enroll(HEIR, 9);
    enroll(USER, 9);
    DONE(app_step(OWNER, OFFER));
    DONE(app_step(HEIR, ACCEPT));
    IS(manage(HEIR, VT_MANAGE_RETIRE), NOT_PUBLISHER);
    DONE(manage(OWNER, VT_MANAGE_RETIRE));
    DONE(select_version(HEIR, 1));
    DONE(submit(HEIR, VT_TX_APP_OWNERSHIP,
                &(struct vt_tx_app_ownership){OFFER, vt_view_str("shop"),
                                              h.box.people[USER]}));
    DONE(app_step(USER, ACCEPT));
    end();
}
END_TEST

START_TEST(the_former_owner_has_no_power_over_an_application)
{
    uint64_t before;

    begin_shop(0);
    h.box.rules->version = 3;
    DONE(publish(terms(0)));
    DONE(publish(terms(100)));
    DONE(app_step(OWNER, OFFER));
    DONE(contract_step(OWNER, OFFER, USER));
    IS(app_step(HEIR, ACCEPT), NO_APP_CERTIFICATE);
    enroll(HEIR, 9);
    DONE(app_step(HEIR, ACCEPT));
    IS(contract_step(USER, ACCEPT, 0), NO_OFFER);
    IS(publish(terms(0)), NOT_APP_OWNER);
    IS(manage(OWNER, VT_MANAGE_PAUSE), NOT_PUBLISHER);
    IS(submit(OWNER, VT_TX_FILE_ERASE, &file_id), FILE_HANDED_OVER);
    IS(store(1, 0), FILE_HANDED_OVER);
    DONE(set_certificate(OWNER, 0, VT_CERTIFICATE_REVOKED));
    before = GAS(HEIR);
    add_payment(1, 100);
    DONE(send_actions(USER, NULL));
    ck_assert_uint_eq(GAS(HEIR), before + 80);
    ck_assert_str_eq(use(), "");
    DONE(select_version(HEIR, 1));
    DONE(manage(HEIR, VT_MANAGE_RESUME));
    DONE(submit(HEIR, VT_TX_FILE_ERASE, &file_id));
    end();
}
END_TEST

START_TEST(an_application_is_not_accepted_without_its_contracts)
{
    begin_shop(0);
    h.box.rules->version = 3;
    DONE(publish(terms(0)));
    enroll(HEIR, 9);
    DONE(app_step(OWNER, OFFER));
    DONE(contract_step(OWNER, OFFER, USER));
    DONE(contract_step(USER, ACCEPT, 0));
    IS(app_step(HEIR, ACCEPT), CONTRACT_ELSEWHERE);
    DONE(select_version(OWNER, 1));
    end();
}
END_TEST

START_TEST(an_application_is_not_accepted_without_its_bundle)
{
    begin_shop(0);
    h.box.rules->version = 3;
    DONE(publish(terms(0)));
    enroll(HEIR, 9);
    DONE(app_step(OWNER, OFFER));
    DONE(submit(OWNER, VT_TX_FILE_ERASE, &file_id));
    IS(app_step(HEIR, ACCEPT), BUNDLE_ELSEWHERE);
    is_private = 1;
    DONE(store(2, 0));
    IS(app_step(HEIR, ACCEPT), BUNDLE_ELSEWHERE);
    DONE(select_version(OWNER, 0));
    DONE(app_step(HEIR, ACCEPT));
    end();
}
END_TEST

/* Adds the action to the next compound transaction. */
static void add_twin(const char *name, struct vt_hash bundle)
{
    struct vt_tx_app_publish twin = terms(0);

    twin.name = vt_view_str(name);
    twin.bundle = bundle;
    twin.contract_count = 0;
    twin.contracts.len = 0;
    add(VT_TX_APP_PUBLISH, &twin);
}

static struct vt_hash store_another(void)
{
    root.b[0]++;
    DONE(store(2, 0));
    return vt_file_id(&h.box.people[OWNER], &root, SIZE);
}

START_TEST(the_bundle_of_another_application_stays_behind)
{
    for (uint32_t version = 2; version <= 3; version++) {
        struct vt_tx_app_publish next;

        begin_shop(0);
        h.box.rules->version = version;
        DONE(publish(terms(0)));
        add_twin("twin", file_id);
        DONE(send_actions(OWNER, NULL));
        h.box.rules->version = 3;
        enroll(HEIR, 9);
        DONE(app_step(OWNER, OFFER));
        IS(app_step(HEIR, ACCEPT), BUNDLE_ELSEWHERE);
        next = terms(0);
        next.bundle = store_another();
        next.source = file_id;
        DONE(publish(next));
        DONE(app_step(HEIR, ACCEPT));
        IS(submit(HEIR, VT_TX_FILE_ERASE, &file_id), NOT_FILE_OWNER);
        DONE(submit(HEIR, VT_TX_FILE_ERASE, &next.bundle));
        end();
    }
}
END_TEST

START_TEST(a_bundle_goes_along_once_no_other_application_uses_it)
{
    const struct vt_tx_app_select retire = {vt_view_str("second"), 0};
    struct vt_hash other;

    begin_shop(0);
    h.box.rules->version = 3;
    other = store_another();
    DONE(publish(terms(0)));
    add_twin("second", file_id);
    add_twin("third", file_id);
    add_twin("third", other);
    DONE(send_actions(OWNER, NULL));
    enroll(HEIR, 9);
    DONE(app_step(OWNER, OFFER));
    IS(app_step(HEIR, ACCEPT), BUNDLE_ELSEWHERE);
    DONE(submit(OWNER, VT_TX_APP_SELECT, &retire));
    DONE(app_step(HEIR, ACCEPT));
    IS(submit(OWNER, VT_TX_APP_SELECT,
              &(struct vt_tx_app_select){retire.name, 1}),
       NOT_FILE_OWNER);
    end();
}
END_TEST

START_TEST(an_acceptance_waits_until_older_applications_are_indexed)
{
    struct vt_hash other;
    char name[16];

    begin_shop(0);
    other = store_another();
    DONE(publish(terms(0)));
    for (uint32_t i = 1; i <= 1000; i++) {
        (void)snprintf(name, sizeof name, "z%04u", i);
        add_twin(name, i == 1000 ? file_id : other);
        if (i % 10 == 0) {
            DONE(send_actions(OWNER, NULL));
        }
    }
    h.box.rules->version = 3;
    enroll(HEIR, 9);
    DONE(app_step(OWNER, OFFER));
    IS(app_step(HEIR, ACCEPT), BUNDLES_NOT_INDEXED);
    DONE(app_step(OWNER, OFFER));
    IS(app_step(HEIR, ACCEPT), BUNDLE_ELSEWHERE);
    end();
}
END_TEST

START_TEST(an_application_follows_the_present_certificate_of_its_owner)
{
    begin_shop(0);
    h.box.rules->version = 3;
    enroll(OWNER, 1);
    DONE(publish(terms(0)));
    enroll(OWNER, 9);
    DONE(submit(PROPOSER, VT_TX_ACCOUNT_REVOCATION, &h.box.people[OWNER]));
    ck_assert_ptr_nonnull(strstr(use(), "revoked"));
    h.box.rules->version = 2;
    ck_assert_str_eq(use(), "");
    h.box.rules->version = 3;
    enroll(OWNER, 9);
    wait_ms(2 * VT_DAY_MS);
    ck_assert_str_eq(use(), "");
    end();
}
END_TEST

START_TEST(a_policy_restricts_publishers_but_no_data_node)
{
    begin_shop(0);
    h.box.rules->version = 3;
    DONE(publish(terms(0)));
    h.box.rules->permissions = (struct permission_rules){
        .transact = "customer", .restricted = VT_MAY_TRANSACT | VT_MAY_DEPLOY};
    IS(publish(terms(0)), MAY_NOT_DEPLOY);
    IS(select_version(OWNER, 1), MAY_NOT_DEPLOY);
    DONE(select_version(OWNER, 0));
    h.box.fee = 1;
    IS(enrol(NODE_A, "http://other.example"), MAY_NOT_TRANSACT);
    h.box.fee = 0;
    DONE(enrol(NODE_A, "http://other.example"));
    DONE(enrol(NODE_B, ""));
    DONE(prove(NODE_C, 0));
    IS(prove(NODE_C, 0), MAY_NOT_TRANSACT);
    IS(pay_rent(NODE_C, 1), MAY_NOT_TRANSACT);
    end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_contract_changes_owner_only_when_the_offer_is_accepted,
        sealing_ends_an_offer,
        a_retired_contract_keeps_its_owner,
        the_former_owner_has_no_power_over_an_application,
        an_application_is_not_accepted_without_its_contracts,
        an_application_is_not_accepted_without_its_bundle,
        the_bundle_of_another_application_stays_behind,
        a_bundle_goes_along_once_no_other_application_uses_it,
        an_acceptance_waits_until_older_applications_are_indexed,
        an_application_follows_the_present_certificate_of_its_owner,
        a_policy_restricts_publishers_but_no_data_node};
    Suite *suite = suite_create("ownership");

    VT_SUITE_ADD(suite, "rules", tests);
    return vt_suite_run(suite);
}
