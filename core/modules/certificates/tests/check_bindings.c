/* SPDX-License-Identifier: Apache-2.0
 *
 * check_bindings.c - certificates of an account's forms, without the EVM.
 */
#include <vt/signature.h>

#include "config/roles.h"
#include "ledger/module.h"
#include "modules/bank/bank.h"
#include "modules/certificates/certificates.h"
#include "modules/hosting/hosting.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#include <string.h>

#define EXPECT(call, code) ck_assert_str_eq(vt_tx_code_name(call), #code)
#define SEND(who, kind, record)                                                \
    vt_box_send(&box, who, VT_TX_##kind, record, NULL)
#define VENDORS_SCHEME 100u

enum { ANN, BEN, CLEO, HOLDER }; /* The first three are registrars. */

static struct vt_ledger_box box;
static const struct vt_address *const holder = &box.people[HOLDER];
static struct vt_address alias;

static void begin(void)
{
    vt_box_begin(&box, "registrars", 3);
    box.rules->version = VT_RULES_ADDRESSES;
    alias = vt_ethereum_form(holder);
}

static void end(void)
{
    vt_box_end(&box);
}

static uint32_t transact(void)
{
    return SEND(HOLDER, TRANSFER, &(struct vt_tx_transfer){.to = *holder});
}

static bool is_revoked(void)
{
    uint8_t chains;

    return vt_revoked_account_get(box.state, holder, &chains) == VT_OK ||
           vt_revoked_account_get(box.state, &alias, &chains) == VT_OK;
}

static uint32_t enroll(uint32_t registrar, const struct vt_address *account,
                       const char *roles)
{
    const struct vt_tx_enrollment p = {*account, vt_view_str(roles), 1, 0};

    return SEND(registrar, ENROLLMENT, &p);
}

static uint32_t release(uint32_t registrar, const struct vt_address *account)
{
    return SEND(registrar, PARTICIPANT,
                &(struct vt_tx_participant){.account = *account});
}

/* Compares what a contract would see under this form. */
static bool has_roles(const struct vt_address *form, const char *roles)
{
    struct vt_ledger_store store;
    bool is_equal;

    vt_store_init(&store, box.state, form->b);
    is_equal =
        vt_view_eq(vt_participant_roles(&store, form, 0), vt_view_str(roles));
    vt_store_fini(&store);
    return is_equal;
}

/* The holder has signed, and Ann has enrolled it. */
static void enroll_alias_under_version_3(uint32_t registrar)
{
    box.rules->version = 3;
    (void)transact();
    EXPECT(enroll(ANN, holder, "own"), done);
    EXPECT(enroll(registrar, &alias, "alias"), done);
    box.rules->version = VT_RULES_ADDRESSES;
    ck_assert(has_roles(holder, "own") && has_roles(&alias, "alias"));
}

START_TEST(a_renewal_by_the_ethereum_form_stays_with_the_signer)
{
    EXPECT(enroll(ANN, holder, "old"), done);
    (void)transact();
    EXPECT(enroll(ANN, &alias, "new"), done);
    ck_assert(has_roles(holder, "new") && has_roles(&alias, ""));
    EXPECT(SEND(ANN, ACCOUNT_REVOCATION, holder), done);
    ck_assert(has_roles(holder, ""));
}
END_TEST

START_TEST(a_data_node_is_certified_before_it_has_signed)
{
    const struct vt_tx_certificate certificate = {.id = {{1}},
                                                  .state = VT_CERTIFICATE_GOOD,
                                                  .not_after_ms = INT64_MAX,
                                                  .roles = VT_ROLE_DATA,
                                                  .name = vt_view_str("node")};
    const struct vt_tx_participant binding = {alias, certificate.id,
                                              vt_view_str("data")};
    struct vt_ledger_store store;

    EXPECT(SEND(ANN, CERTIFICATE, &certificate), done);
    EXPECT(SEND(ANN, PARTICIPANT, &binding), done);
    vt_store_init(&store, box.state, holder->b);
    /* The service knows only the version of the rules. */
    for (uint32_t version = 3; version <= VT_RULES_ADDRESSES; version++) {
        ck_assert_int_eq(
            vt_data_node_is_certified(&(struct vt_rules){.version = version},
                                      &store, holder, 0),
            version == VT_RULES_ADDRESSES);
    }
    vt_store_fini(&store);
}
END_TEST

/* On a chain with the EVM, every transaction names the signer's form. */
START_TEST(each_registrar_changes_and_deletes_only_its_own_form)
{
    const struct vt_address *named = _i == 0 ? holder : &alias;

    enroll_alias_under_version_3(BEN);
    EXPECT(enroll(CLEO, named, "cleo"), other_registrar);
    EXPECT(release(CLEO, named), other_registrar);
    EXPECT(enroll(ANN, named, "ann"), done);
    EXPECT(enroll(BEN, named, "ben"), done);
    ck_assert(has_roles(holder, "ann") && has_roles(&alias, "ben"));
    EXPECT(release(BEN, named), done);
    ck_assert(has_roles(holder, "ann") && has_roles(&alias, ""));
    EXPECT(enroll(BEN, named, "ben"), other_registrar);
}
END_TEST

START_TEST(a_revocation_of_the_ethereum_form_ends_the_signers_certificate)
{
    enroll_alias_under_version_3(ANN);
    EXPECT(SEND(ANN, ACCOUNT_REVOCATION, &alias), done);
    ck_assert(has_roles(holder, ""));
}
END_TEST

START_TEST(the_registrar_of_another_form_lifts_no_revocation)
{
    enroll_alias_under_version_3(BEN);
    EXPECT(SEND(BEN, ACCOUNT_REVOCATION, &alias), other_registrar);
    EXPECT(SEND(ANN, ACCOUNT_REVOCATION, _i == 0 ? holder : &alias), done);
    EXPECT(enroll(BEN, &alias, "ben"), done);
    ck_assert(is_revoked());
    EXPECT(enroll(ANN, holder, "ann"), done);
    ck_assert(!is_revoked());
}
END_TEST

START_TEST(a_vendors_scheme_has_an_ethereum_form_too)
{
    struct vt_address made_up = *holder;

    vt_rules_read_schemes(box.rules, "schnorr, acme");
    box.people[HOLDER].b[0] = VENDORS_SCHEME;
    EXPECT(enroll(ANN, holder, "old"), done);
    EXPECT(enroll(BEN, &alias, "ben"), other_registrar);
    EXPECT(enroll(BEN, &made_up, "ben"), other_registrar);
    (void)transact();
    EXPECT(enroll(ANN, &alias, "new"), done);
    ck_assert(has_roles(holder, "new"));
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("bindings");
    TCase *tc = tcase_create("forms");

    tcase_add_checked_fixture(tc, begin, end);
    tcase_add_test(tc, a_renewal_by_the_ethereum_form_stays_with_the_signer);
    tcase_add_test(tc, a_data_node_is_certified_before_it_has_signed);
    tcase_add_loop_test(
        tc, each_registrar_changes_and_deletes_only_its_own_form, 0, 2);
    tcase_add_test(
        tc, a_revocation_of_the_ethereum_form_ends_the_signers_certificate);
    tcase_add_loop_test(tc, the_registrar_of_another_form_lifts_no_revocation,
                        0, 2);
    tcase_add_test(tc, a_vendors_scheme_has_an_ethereum_form_too);
    suite_add_tcase(suite, tc);
    return vt_suite_run(suite);
}
