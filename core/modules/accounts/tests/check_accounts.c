/* SPDX-License-Identifier: Apache-2.0
 *
 * check_accounts.c - who may sign for an account, inside of blocks.
 */
#include <vt/signature.h>

#include "base/bytes.h"
#include "base/status.h"
#include "chain/recovery.h"
#include "ledger/module.h"
#include "modules/accounts/accounts.h"
#include "modules/compound/schema.h"
#include "modules/governance/amendment.h"
#include "modules/governance/recovery.h"
#include "modules/permissions/permissions.h"
#include "modules/staking/schema.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#include <stdio.h>
#include <string.h>

enum person { OWNER, NEW, ANN, BEN, TILL };
#define DELAY_MS 5000u
#define FOREVER ((uint64_t)INT64_MAX)
#define EXPECT(call, code) ck_assert_str_eq(vt_tx_code_name(call), #code)

static struct vt_ledger_box box;
static const struct vt_address *const who = box.people;

static struct vt_account account_of(enum person person)
{
    struct vt_account account;

    ck_assert_int_eq(vt_account_get(box.state, &who[person], &account), VT_OK);
    return account;
}

/* Makes a block in which this key signs for the owner's account. */
static uint32_t sign(enum person key, uint16_t kind, const void *record)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.version = VT_TX_VERSION_3,
                       .form = key == OWNER ? VT_FORM_KEY : VT_FORM_ACCOUNT,
                       .scheme = 1,
                       .nonce = account_of(OWNER).nonce,
                       .gas_limit = box.gas_limit,
                       .fee = vt_amount_u64(box.fee),
                       .kind = kind,
                       .sender = who[OWNER],
                       .signer = who[key]};
    uint32_t code = 0;

    ck_assert_int_eq(
        vt_record_encode(vt_tx_type_find(kind)->record, record, &payload),
        VT_OK);
    tx.payload = vt_buf_view(&payload);
    vt_box_open(&box);
    ck_assert_int_eq(vt_exec_tx(box.exec, &tx, &code), VT_OK);
    vt_box_close(&box);
    vt_buf_fini(&payload);
    return code;
}

static uint32_t pay(enum person key, uint64_t amount)
{
    const struct vt_tx_transfer p = {.to = who[ANN], .amount = {.lo = amount}};

    return sign(key, VT_TX_TRANSFER, &p);
}

static uint32_t take_over(enum person key)
{
    return sign(key, VT_TX_KEY_ACCEPT, &who[key]);
}

static uint32_t limit(enum person key, uint64_t gas, uint64_t expires_ms)
{
    const struct vt_tx_key_limit p = {
        .key = who[key],
        .expires_ms = expires_ms,
        .budgets = {{vt_asset_token, {.lo = 100}}, {vt_asset_gas, {.lo = gas}}},
        .count = 2};

    return sign(OWNER, VT_TX_KEY_LIMIT, &p);
}

static uint64_t left_of(uint32_t budget)
{
    struct vt_tx_key_limit terms;

    ck_assert_int_eq(
        vt_limited_key_get(box.state, &who[OWNER], &who[TILL], &terms), VT_OK);
    return terms.budgets[budget].amount.lo;
}

static uint32_t approve(enum person guardian, const struct vt_address *key)
{
    const struct vt_tx_recovery_approve p = {who[OWNER], *key};

    return vt_box_send(&box, guardian, VT_TX_RECOVERY_APPROVE, &p, NULL);
}

static uint32_t guard(uint8_t threshold)
{
    const int is_ascending = memcmp(&who[ANN], &who[BEN], VT_ADDRESS_LEN) < 0;
    const struct vt_address list[] = {who[is_ascending ? ANN : BEN],
                                      who[is_ascending ? BEN : ANN]};
    const struct vt_tx_guardians_set p = {.threshold = threshold,
                                          .delay_ms = DELAY_MS,
                                          .guardians =
                                              vt_view_of(list, sizeof list),
                                          .count = 2};

    return sign(OWNER, VT_TX_GUARDIANS_SET, &p);
}

static void begin(void)
{
    vt_box_begin(&box, NULL, 0);
    box.rules->version = 3;
}

static size_t entry_size(void)
{
    const struct vt_account account = account_of(OWNER);
    struct vt_buf bytes = VT_BUF_INIT(100);
    size_t size;

    ck_assert_int_eq(vt_account_encode(&account, &bytes), VT_OK);
    size = bytes.len;
    vt_buf_fini(&bytes);
    return size;
}

START_TEST(the_new_key_rules_once_it_has_accepted)
{
    begin();
    EXPECT(pay(NEW, 1), not_signer);
    EXPECT(take_over(NEW), not_signer);
    EXPECT(sign(OWNER, VT_TX_KEY_OFFER, &who[NEW]), done);
    EXPECT(pay(NEW, 1), not_signer);
    EXPECT(sign(NEW, VT_TX_KEY_ACCEPT, &who[ANN]), not_signer);
    EXPECT(sign(OWNER, VT_TX_KEY_ACCEPT, &who[NEW]), no_key_offer);
    EXPECT(sign(OWNER, VT_TX_KEY_OFFER, &vt_address_black_hole), done);
    EXPECT(take_over(NEW), not_signer);
    EXPECT(sign(OWNER, VT_TX_KEY_OFFER, &who[NEW]), done);
    ck_assert_uint_eq(entry_size(), 41);
    EXPECT(take_over(NEW), done);
    ck_assert_uint_eq(entry_size(), 42);
    EXPECT(pay(OWNER, 1), not_signer);
    EXPECT(pay(NEW, 7), done);
    ck_assert_uint_eq(account_of(ANN).token.lo, 7);
    ck_assert(vt_key_owns(box.state, &who[NEW], &who[OWNER]));
    ck_assert(!vt_key_owns(box.state, &who[OWNER], &who[OWNER]));

    EXPECT(sign(NEW, VT_TX_KEY_LIMIT,
                &(struct vt_tx_key_limit){.key = who[OWNER],
                                          .expires_ms = FOREVER}),
           unfit_key);
    EXPECT(sign(NEW, VT_TX_KEY_OFFER, &who[OWNER]), done);
    EXPECT(take_over(OWNER), done);
    ck_assert_uint_eq(entry_size(), 41);
    EXPECT(pay(NEW, 1), not_signer);
    EXPECT(pay(OWNER, 1), done);
    vt_box_end(&box);
}
END_TEST

START_TEST(the_flag_has_one_encoding)
{
    uint8_t bytes[42] = {1};
    struct vt_account account;

    ck_assert_int_eq(vt_account_decode(vt_view_of(bytes, 41), &account), VT_OK);
    for (bytes[41] = 0; bytes[41] < 3; bytes[41]++) {
        ck_assert_int_eq(vt_account_decode(vt_view_of(bytes, 42), &account),
                         bytes[41] == 1 ? VT_OK : VT_E_CORRUPT);
    }
}
END_TEST

START_TEST(older_rules_have_none_of_it)
{
    begin();
    box.rules->version = 2;
    EXPECT(vt_box_send(&box, OWNER, VT_TX_KEY_OFFER, &who[NEW], NULL),
           unknown_kind);
    EXPECT(pay(NEW, 1), bad_encoding);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_governor_keeps_its_key)
{
    vt_box_begin(&box, "governors", 1);
    box.rules->version = 3;
    EXPECT(sign(OWNER, VT_TX_KEY_OFFER, &who[NEW]), key_holds_office);
    vt_box_end(&box);
}
END_TEST

static void rotate(void)
{
    EXPECT(sign(OWNER, VT_TX_KEY_OFFER, &who[NEW]), done);
    EXPECT(take_over(NEW), done);
}

START_TEST(no_other_account_can_list_a_replaced_key)
{
    struct vt_tx_key_limit terms = {.expires_ms = FOREVER};
    struct vt_tx_recovery_approve approval;

    begin();
    approval.account = who[BEN];
    approval.key = terms.key = who[OWNER];
    EXPECT(vt_box_send(&box, ANN, VT_TX_KEY_LIMIT, &terms, NULL), done);
    rotate();
    EXPECT(vt_box_send(&box, ANN, VT_TX_KEY_LIMIT, &terms, NULL), replaced_key);
    EXPECT(vt_box_send(&box, ANN, VT_TX_KEY_OFFER, &who[OWNER], NULL),
           replaced_key);
    EXPECT(vt_box_send(&box, ANN, VT_TX_RECOVERY_APPROVE, &approval, NULL),
           replaced_key);
    EXPECT(vt_box_send(&box, ANN, VT_TX_KEY_REVOKE, &who[OWNER], NULL), done);
    vt_box_end(&box);
}
END_TEST

/* Ann is the sole governor. */
static void begin_governed(void)
{
    vt_box_begin(&box, "governors", 1);
    box.rules->version = 3;
    box.rules->governors[0] = who[ANN];
    box.scheme = 1;
}

static uint32_t make_owner_validator(enum person governor)
{
    static const uint8_t key[32] = {OWNER + 1};
    const struct vt_switch_member member = {
        vt_view_str("n"), {key, sizeof key}, 1};
    struct vt_tx_switch p = {.at = 1000, .member_count = 1};
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    (void)vt_switch_member_encode(&member, &list);
    p.members = vt_buf_view(&list);
    code = vt_box_send(&box, governor, VT_TX_SWITCH, &p, NULL);
    vt_buf_fini(&list);
    return code;
}

static uint32_t list_owner(enum person governor, const char *section)
{
    struct vt_tx_switch p = {.at = 2000,
                             .engine = vt_view_str(VT_AMENDMENT_NAME)};
    char text[200];
    char address[91];

    (void)vt_address_format("vs", &who[OWNER], address);
    (void)snprintf(text, sizeof text, "[chain]\nrules = 3\n[%s]\nowner=%s\n",
                   section, address);
    p.options = vt_view_str(text);
    return vt_box_send(&box, governor, VT_TX_SWITCH, &p, NULL);
}

static uint32_t make_owner_governor(enum person governor)
{
    return list_owner(governor, "Governors");
}

START_TEST(a_rotation_between_two_approvals_stops_the_appointment)
{
    uint32_t (*const appoint[])(enum person) = {make_owner_validator,
                                                make_owner_governor};
    const struct vt_tx_proposal_vote vote = {.proposal = 1,
                                             .choice = VT_VOTE_APPROVE};

    for (size_t i = 0; i < 2; i++) {
        struct vt_switch sw;

        vt_box_begin(&box, "governors", 2);
        box.rules->version = 3;
        box.rules->governors[0] = who[ANN];
        box.rules->governors[1] = who[BEN];
        box.scheme = 1;
        EXPECT(appoint[i](ANN), done);
        rotate();
        EXPECT(appoint[i](BEN), replaced_key);
        EXPECT(vt_box_send(&box, BEN, VT_TX_PROPOSAL_VOTE, &vote, NULL),
               replaced_key);
        ck_assert_int_eq(vt_switch_get(box.state, &sw), VT_OK);
        ck_assert_uint_eq(sw.phase, VT_SWITCH_PROPOSED);
        EXPECT(list_owner(BEN, "registrars"), done);
        vt_box_end(&box);
    }
}
END_TEST

START_TEST(a_rotated_account_takes_no_office)
{
    const struct vt_view name = vt_view_str("n");
    static const struct vt_electorate nobody;
    struct vt_address governor;
    struct vt_err err = VT_ERR_INIT;
    struct vt_rules after;

    begin_governed();
    rotate();
    EXPECT(make_owner_validator(ANN), replaced_key);
    box.rules->election.every = 1000;
    EXPECT(sign(OWNER, VT_TX_CANDIDATE, &name), not_signer);
    EXPECT(sign(NEW, VT_TX_CANDIDATE, &name), bad_payload);
    governor = who[OWNER];
    after = *box.rules;
    after.governors = &governor;
    ck_assert_int_eq(
        vt_amendment_check(&(struct vt_rules_change){.before = box.rules,
                                                     .after = &after,
                                                     .now = &nobody},
                           box.state, &err),
        VT_E_INVALID);
    ck_assert_ptr_nonnull(strstr(err.text, "has replaced its key"));
    vt_box_end(&box);
}
END_TEST

typeof(vt_txs_verify) accept_signatures __asm__("__wrap_vt_txs_verify");
vt_status accept_signatures(const struct vt_schemes *,
                            const struct vt_tx *const *, size_t count,
                            uint8_t *verdicts)
{
    memset(verdicts, VT_GOOD, count);
    return VT_OK;
}

/* Whether the owner's original key alone can recover the chain. */
static bool recovers_chain(void)
{
    static const uint8_t key[32] = {OWNER + 1};
    const struct vt_block block = {.id = {{1}}};
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf seal = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx;
    vt_status status;

    vt_recovery_approval(&block, &tx);
    tx.scheme = VT_SCHEME_SCHNORR;
    tx.pk = vt_view_of(key, sizeof key);
    (void)vt_tx_encode_unsigned(&tx, &raw);
    ck_assert_int_eq(vt_tx_append_sig(&raw, vt_view_str("s")), VT_OK);
    (void)vt_buf_put_var(&seal, vt_buf_view(&raw));
    status = vt_recovery_verify(&block, vt_buf_view(&seal), box.rules, &box.now,
                                &(struct vt_schemes){0}, NULL);
    vt_buf_fini(&seal);
    vt_buf_fini(&raw);
    return status == VT_OK;
}

START_TEST(a_replaced_key_gains_no_office_through_its_ethereum_form)
{
    struct vt_address governors[2];
    struct vt_err err = VT_ERR_INIT;
    struct vt_rules after;
    struct vt_rules_change change = {.after = &after, .now = &box.now};

    vt_box_begin(&box, "governors", 2);
    box.rules->version = 3;
    box.rules->approvals = 1;
    box.rules->governors[0] = governors[0] = who[ANN];
    box.rules->governors[1] = governors[1] = who[OWNER];
    ck_assert(recovers_chain());
    box.rules->governors[1].b[0] = VT_SCHEME_SECP256K1;
    rotate();
    change.before = box.rules;
    after = *box.rules;
    after.version = VT_RULES_ADDRESSES;
    ck_assert_int_eq(vt_amendment_check(&change, box.state, &err), VT_OK);
    box.rules->version = VT_RULES_ADDRESSES;
    ck_assert(!recovers_chain());
    EXPECT(make_owner_governor(ANN), replaced_key);
    after.governors = governors;
    ck_assert_int_eq(vt_amendment_check(&change, box.state, &err),
                     VT_E_INVALID);
    ck_assert_ptr_nonnull(strstr(err.text, "has replaced its key"));
    vt_box_end(&box);
}
END_TEST

START_TEST(a_scheduled_office_keeps_the_key)
{
    begin_governed();
    EXPECT(sign(OWNER, VT_TX_KEY_OFFER, &who[NEW]), done);
    EXPECT(make_owner_validator(ANN), done);
    EXPECT(take_over(NEW), key_holds_office);
    EXPECT(make_owner_governor(ANN), done);
    EXPECT(take_over(NEW), key_holds_office);
    EXPECT(
        vt_box_send(&box, ANN, VT_TX_SWITCH, &(struct vt_tx_switch){0}, NULL),
        done);
    EXPECT(take_over(NEW), done);
    vt_box_end(&box);
}
END_TEST

START_TEST(an_excluded_owner_can_defend_the_account_once)
{
    const struct vt_address *const none = &vt_address_black_hole;
    const struct vt_tx_guardians_set nobody = {0};

    begin();
    EXPECT(guard(1), done);
    EXPECT(limit(TILL, 0, FOREVER), done);
    EXPECT(approve(ANN, &who[NEW]), done);
    EXPECT(sign(OWNER, VT_TX_KEY_OFFER, &who[NEW]), done);
    box.rules->permissions.restricted = VT_MAY_TRANSACT;
    box.gap_ms = 1000000;
    EXPECT(sign(OWNER, VT_TX_KEY_OFFER, &who[BEN]), may_not_transact);
    EXPECT(guard(2), may_not_transact);
    box.fee = 1;
    EXPECT(sign(OWNER, VT_TX_RECOVERY_CANCEL, none), may_not_transact);
    box.fee = 0;
    for (int i = 0; i < 2; i++) {
        const uint32_t code = i == 0 ? VT_TX_DONE : VT_TX_MAY_NOT_TRANSACT;

        ck_assert_uint_eq(sign(OWNER, VT_TX_RECOVERY_CANCEL, none), code);
        ck_assert_uint_eq(sign(OWNER, VT_TX_KEY_REVOKE, &who[TILL]), code);
        ck_assert_uint_eq(sign(OWNER, VT_TX_KEY_OFFER, none), code);
        ck_assert_uint_eq(sign(OWNER, VT_TX_GUARDIANS_SET, &nobody), code);
    }
    vt_box_end(&box);
}
END_TEST

START_TEST(a_recovery_does_not_open_an_excluded_account)
{
    begin();
    EXPECT(guard(1), done);
    EXPECT(approve(ANN, &who[NEW]), done);
    box.rules->permissions.restricted = VT_MAY_TRANSACT;
    box.gap_ms = DELAY_MS;
    EXPECT(take_over(NEW), done);
    EXPECT(take_over(NEW), may_not_transact);
    EXPECT(pay(NEW, 1), may_not_transact);
    vt_box_end(&box);
}
END_TEST

START_TEST(an_approval_of_a_chain_recovery_cannot_name_its_sender)
{
    static const uint8_t key[32] = {9};
    static const struct vt_address governor = {{1, 2}};
    struct vt_tx tx = {.version = VT_TX_VERSION_3,
                       .scheme = 1,
                       .pk = {key, sizeof key},
                       .kind = VT_TX_SWITCH};

    for (int names = 0; names <= 1; names++) {
        struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
        struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
        struct vt_view rest;
        struct vt_tx taken;

        vt_tx_set_sender(&tx, names ? &governor : NULL);
        (void)vt_tx_encode_unsigned(&tx, &raw);
        (void)vt_tx_append_sig(&raw, tx.pk);
        (void)vt_buf_put_var(&list, vt_buf_view(&raw));
        rest = vt_buf_view(&list);
        ck_assert_int_eq(
            vt_approval_take(&tx.chain_id, tx.payload, &rest, &taken), !names);
        vt_buf_fini(&raw);
        vt_buf_fini(&list);
    }
}
END_TEST

START_TEST(guardians_recover_after_the_delay)
{
    begin();
    EXPECT(guard(3), bad_guardians);
    EXPECT(guard(2), done);
    EXPECT(limit(TILL, 0, FOREVER), done);
    EXPECT(approve(TILL, &who[NEW]), not_guardian);
    EXPECT(approve(ANN, &who[NEW]), done);
    EXPECT(approve(ANN, &who[NEW]), done);
    EXPECT(approve(BEN, &who[TILL]), done);
    box.gap_ms = DELAY_MS;
    EXPECT(take_over(NEW), not_signer);
    EXPECT(approve(BEN, &who[NEW]), done);
    EXPECT(take_over(NEW), recovery_delay);
    box.gap_ms = DELAY_MS;
    EXPECT(pay(NEW, 1), not_signer);
    EXPECT(pay(TILL, 1), done);
    EXPECT(take_over(NEW), done);
    EXPECT(pay(TILL, 1), not_signer);
    EXPECT(pay(OWNER, 1), not_signer);
    EXPECT(pay(NEW, 1), done);
    EXPECT(approve(ANN, &who[TILL]), done);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_rotation_ends_the_guardians_from_version_4)
{
    for (uint32_t version = 3; version <= 4; version++) {
        begin();
        box.rules->version = version;
        EXPECT(guard(2), done);
        EXPECT(sign(OWNER, VT_TX_KEY_OFFER, &who[NEW]), done);
        /* They cannot stay by passing the rotation off as a recovery. */
        EXPECT(approve(ANN, &who[NEW]), done);
        EXPECT(approve(BEN, &who[NEW]), done);
        box.gap_ms = DELAY_MS;
        EXPECT(take_over(NEW), done);
        ck_assert_uint_eq(approve(ANN, &who[TILL]),
                          version == 3 ? VT_TX_DONE : VT_TX_NOT_GUARDIAN);
        vt_box_end(&box);
    }
}
END_TEST

START_TEST(an_objection_a_withdrawal_or_new_guardians_end_a_recovery)
{
    begin();
    EXPECT(guard(1), done);
    EXPECT(sign(OWNER, VT_TX_RECOVERY_CANCEL, &who[NEW]), no_recovery);
    for (int way = 0; way < 3; way++) {
        EXPECT(approve(ANN, &who[NEW]), done);
        EXPECT(take_over(NEW), recovery_delay);
        EXPECT(way == 0   ? sign(OWNER, VT_TX_RECOVERY_CANCEL, &who[NEW])
               : way == 1 ? approve(ANN, &vt_address_black_hole)
                          : guard(1),
               done);
        box.gap_ms = DELAY_MS;
        EXPECT(take_over(NEW), not_signer);
    }
    vt_box_end(&box);
}
END_TEST

static uint32_t twice(uint16_t kind, const void *record)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_action action = {.kind = kind};
    uint32_t code;

    (void)vt_record_encode(vt_tx_type_find(kind)->record, record, &payload);
    action.payload = vt_buf_view(&payload);
    (void)vt_action_encode(&action, &list);
    (void)vt_action_encode(&action, &list);
    code = sign(
        TILL, VT_TX_COMPOUND,
        &(struct vt_tx_compound){.actions = vt_buf_view(&list), .count = 2});
    vt_buf_fini(&payload);
    vt_buf_fini(&list);
    return code;
}

START_TEST(a_limited_key_stays_within_its_terms)
{
    const struct vt_tx_asset_issue issue = {.amount = {.lo = 1}};

    begin();
    EXPECT(limit(TILL, 0, 1), bad_key_terms);
    EXPECT(limit(TILL, 0, 1000000 + DELAY_MS), done);
    EXPECT(pay(TILL, 60), done);
    EXPECT(pay(TILL, 41), over_budget);
    ck_assert_uint_eq(account_of(ANN).token.lo, 60);
    ck_assert_uint_eq(left_of(0), 40);
    EXPECT(sign(TILL, VT_TX_KEY_OFFER, &who[TILL]), key_limited);
    EXPECT(take_over(TILL), key_limited);
    EXPECT(twice(VT_TX_ASSET_ISSUE, &issue), key_limited);
    box.gap_ms = DELAY_MS;
    EXPECT(pay(TILL, 1), key_expired);
    EXPECT(limit(TILL, 0, FOREVER), done);
    EXPECT(pay(TILL, 100), done);
    EXPECT(sign(OWNER, VT_TX_KEY_REVOKE, &who[TILL]), done);
    EXPECT(sign(OWNER, VT_TX_KEY_REVOKE, &who[TILL]), no_limited_key);
    EXPECT(pay(TILL, 1), not_signer);
    vt_box_end(&box);
}
END_TEST

/* The owner proposes the box's blocks, and so earns gas. */
START_TEST(fees_and_all_actions_count_against_the_budget)
{
    struct vt_tx_transfer p = {.amount = {.lo = 51}};

    begin();
    p.to = who[ANN];
    box.rules->gas_price = 1;
    box.gap_ms = 1000000;
    EXPECT(limit(TILL, 450000, FOREVER), done);
    box.gas_limit = box.fee = 300000;
    EXPECT(twice(VT_TX_TRANSFER, &p), over_budget);
    ck_assert_uint_eq(account_of(ANN).token.lo, 0);
    ck_assert_uint_eq(box.last.fee.lo, 100000);
    ck_assert_uint_eq(left_of(1), 350000);
    p.amount.lo = 50;
    EXPECT(twice(VT_TX_TRANSFER, &p), done);
    ck_assert_uint_eq(left_of(0), 0);
    ck_assert_uint_eq(left_of(1), 250000);
    EXPECT(twice(VT_TX_TRANSFER, &p), fee_over_budget);
    vt_box_end(&box);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        the_new_key_rules_once_it_has_accepted,
        the_flag_has_one_encoding,
        older_rules_have_none_of_it,
        a_governor_keeps_its_key,
        no_other_account_can_list_a_replaced_key,
        a_rotated_account_takes_no_office,
        a_replaced_key_gains_no_office_through_its_ethereum_form,
        a_rotation_between_two_approvals_stops_the_appointment,
        a_scheduled_office_keeps_the_key,
        an_excluded_owner_can_defend_the_account_once,
        a_recovery_does_not_open_an_excluded_account,
        an_approval_of_a_chain_recovery_cannot_name_its_sender,
        guardians_recover_after_the_delay,
        a_rotation_ends_the_guardians_from_version_4,
        an_objection_a_withdrawal_or_new_guardians_end_a_recovery,
        a_limited_key_stays_within_its_terms,
        fees_and_all_actions_count_against_the_budget};
    Suite *suite = suite_create("accounts");

    VT_SUITE_ADD(suite, "accounts", tests);
    return vt_suite_run(suite);
}
