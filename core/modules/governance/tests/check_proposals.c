/* SPDX-License-Identifier: Apache-2.0
 *
 * check_proposals.c - proposals and their votes, and the check of new
 * parameters against running features.
 */
#include <vt/signature.h>

#include "base/bytes.h"
#include "base/status.h"
#include "config/governed.h"
#include "ledger/module.h"
#include "ledger/timer.h"
#include "modules/certificates/certificates.h"
#include "modules/contracts/contracts.h"
#include "modules/contracts/machines.h"
#include "modules/governance/amendment.h"
#include "modules/governance/changes.h"
#include "modules/subchains/schema.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#include <stdio.h>
#include <string.h>

enum { ALICE, BOB, CAROL, DAVE, ERIN, FRANK };

#define AT 200u /* The freeze is 80 blocks earlier. */
#define EXPECT(name, code) ck_assert_str_eq(vt_tx_code_name(code), name)
#define EXPECT_STATE(id, name) ck_assert_str_eq(state_of(id), name)

static struct vt_ledger_box box;

static void begin(uint32_t version, uint32_t governors)
{
    vt_box_begin(&box, "governors", governors);
    box.rules->version = version;
}

static uint32_t send(uint32_t who, uint16_t kind, const void *record)
{
    const uint32_t code = vt_box_send(&box, who, kind, record, NULL);

    ck_assert_pstr_eq(vt_ledger_violation(box.rules, box.state), NULL);
    return code;
}

static void appoint(uint32_t who, uint32_t registrar)
{
    const struct vt_tx_registrars p = {
        1, vt_view_of(box.people[registrar].b, VT_ADDRESS_LEN)};

    EXPECT("done", send(who, VT_TX_REGISTRARS, &p));
}

static uint32_t registrar(void)
{
    struct vt_tx_registrars p;

    ck_assert_int_eq(vt_registrars_get(box.rules, box.state, &p), VT_OK);
    return p.count == 0 ? UINT32_MAX
                        : vt_address_find(box.people, VT_BOX_PEOPLE,
                                          vt_address_list(p.list));
}

static uint32_t vote(uint32_t who, uint64_t id, enum vt_vote_choice choice)
{
    return send(who, VT_TX_PROPOSAL_VOTE,
                &(struct vt_tx_proposal_vote){id, choice});
}

static uint32_t change(uint32_t who, const char *engine, uint64_t at)
{
    return send(
        who, VT_TX_SWITCH,
        &(struct vt_tx_switch){.at = at, .engine = vt_view_str(engine)});
}

static const char *state_of(uint64_t id)
{
    const struct vt_polling next = {.time_ms = 1000001 + (int64_t)box.height};
    struct vt_proposal_entry p;

    return vt_proposal_entry_get(box.state, id, &p) != VT_OK
               ? "absent"
               : vt_field_value_name(&vt_proposal_entry_record.fields[1],
                                     vt_proposal_state_now(&next, &p));
}

static struct vt_switch pending(void)
{
    struct vt_switch sw;

    (void)vt_switch_get(box.state, &sw);
    return sw;
}

/* A block's height and time move together. */
static void go_to(uint64_t height)
{
    box.gap_ms = height - box.height - 1;
    vt_box_open(&box);
    vt_box_close(&box);
    ck_assert_pstr_eq(vt_ledger_violation(box.rules, box.state), NULL);
}

START_TEST(one_governor_erases_the_others_only_before_version_3)
{
    for (uint32_t version = 2; version <= 3; version++) {
        begin(version, 3);
        appoint(ALICE, DAVE);
        appoint(BOB, ERIN);
        appoint(CAROL, DAVE);
        ck_assert_uint_eq(registrar(), version == 3 ? DAVE : UINT32_MAX);
        EXPECT_STATE(1, version == 3 ? "applied" : "absent");
        EXPECT_STATE(2, version == 3 ? "superseded" : "absent");
        EXPECT(version == 3 ? "proposal_closed" : "unknown_kind",
               vote(ALICE, 2, VT_VOTE_APPROVE));
        vt_box_end(&box);
    }
}
END_TEST

START_TEST(a_vote_from_before_the_upgrade_is_cast_again)
{
    begin(2, 3);
    appoint(ALICE, DAVE);
    box.rules->version = 3;
    appoint(BOB, DAVE);
    EXPECT_STATE(1, "open");
    appoint(ALICE, DAVE);
    ck_assert_uint_eq(registrar(), DAVE);
    vt_box_end(&box);
}
END_TEST

START_TEST(governors_vote_by_id_and_pay_no_fee_for_it)
{
    begin(3, 3);
    appoint(ALICE, DAVE);
    box.rules->fee_min = vt_amount_u64(5);
    EXPECT("fee_too_low", vote(DAVE, 1, VT_VOTE_APPROVE));
    EXPECT("no_proposal", vote(BOB, 2, VT_VOTE_APPROVE));
    EXPECT("no_vote", vote(BOB, 1, VT_VOTE_WITHDRAW));
    EXPECT("done", vote(ALICE, 1, VT_VOTE_APPROVE));
    EXPECT("done", vote(BOB, 1, VT_VOTE_AGAINST));
    EXPECT_STATE(1, "open");
    EXPECT("done", vote(CAROL, 1, VT_VOTE_APPROVE));
    ck_assert_uint_eq(registrar(), DAVE);
    EXPECT("proposal_closed", vote(CAROL, 1, VT_VOTE_WITHDRAW));
    box.rules->fee_min = vt_amount_u64(0);
    EXPECT("not_governor", vote(DAVE, 1, VT_VOTE_APPROVE));
    vt_box_end(&box);
}
END_TEST

START_TEST(only_a_majority_rejects_and_only_the_last_supporter_withdraws)
{
    begin(3, 5);
    box.rules->approvals = 4;
    appoint(ALICE, DAVE);
    appoint(BOB, DAVE);
    EXPECT("done", vote(ALICE, 1, VT_VOTE_WITHDRAW));
    EXPECT("done", vote(CAROL, 1, VT_VOTE_AGAINST));
    EXPECT("done", vote(DAVE, 1, VT_VOTE_AGAINST));
    EXPECT_STATE(1, "open");
    EXPECT("done", vote(ERIN, 1, VT_VOTE_AGAINST));
    EXPECT_STATE(1, "rejected");
    appoint(ALICE, DAVE);
    appoint(ALICE, ERIN); /* She corrects herself. */
    EXPECT_STATE(2, "withdrawn");
    EXPECT("done", vote(ALICE, 3, VT_VOTE_WITHDRAW));
    EXPECT_STATE(3, "withdrawn");

    box.rules->approvals = 2; /* The other two could still pass it. */
    appoint(ALICE, DAVE);
    for (uint32_t who = CAROL; who <= ERIN; who++) {
        EXPECT("done", vote(who, 4, VT_VOTE_AGAINST));
    }
    EXPECT_STATE(4, "open");
    vt_box_end(&box);
}
END_TEST

START_TEST(a_late_vote_opens_nothing_but_a_decision_can_be_taken_again)
{
    begin(3, 3);
    appoint(ALICE, DAVE);
    appoint(BOB, DAVE);
    appoint(BOB, DAVE);
    go_to(box.height + VT_PROPOSAL_REPEAT_MS);
    appoint(CAROL, DAVE);
    EXPECT_STATE(2, "absent");
    appoint(ALICE, DAVE);
    EXPECT_STATE(2, "open");
    appoint(BOB, ERIN);
    appoint(CAROL, ERIN);
    appoint(BOB, DAVE);
    appoint(CAROL, DAVE);
    ck_assert_uint_eq(registrar(), DAVE);
    EXPECT_STATE(4, "applied");
    EXPECT("proposal_closed", vote(ALICE, 3, VT_VOTE_APPROVE));
    EXPECT("done", vote(ALICE, 4, VT_VOTE_APPROVE));
    vt_box_end(&box);
}
END_TEST

START_TEST(neither_an_expired_vote_nor_a_former_governor_counts)
{
    begin(3, 3);
    appoint(ALICE, DAVE);
    go_to(VT_PROPOSAL_LIFETIME_MS - 1);
    EXPECT_STATE(1, "open");
    go_to(VT_PROPOSAL_LIFETIME_MS);
    EXPECT("proposal_closed", vote(BOB, 1, VT_VOTE_APPROVE));
    appoint(BOB, DAVE);
    EXPECT_STATE(1, "expired");
    box.rules->governors[BOB] = box.people[FRANK];
    appoint(CAROL, DAVE);
    EXPECT_STATE(2, "open");
    appoint(FRANK, DAVE);
    ck_assert_uint_eq(registrar(), DAVE);
    vt_box_end(&box);
}
END_TEST

/* A contract's address is the subject, as for any kind that names none. */
static uint32_t pause_contract(uint32_t who, uint8_t number)
{
    const struct vt_tx_manage p = {
        .act = VT_MANAGE_PAUSE, .contract = {{number}}, .as_governor = 1};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.kind = VT_TX_MANAGE, .sender = box.people[who]};
    struct vt_motion motion = {0};
    size_t savepoint;
    uint32_t code;

    ck_assert_int_eq(vt_tx_manage_encode(&p, &payload), VT_OK);
    tx.payload = vt_buf_view(&payload);
    vt_box_open(&box);
    savepoint = vt_store_savepoint(box.exec->store);
    (void)vt_motion_approve(box.exec, &tx, &motion);
    code = box.exec->refusal;
    if (code != VT_TX_DONE) {
        vt_store_rollback(box.exec->store, savepoint);
    }
    vt_box_close(&box);
    vt_buf_fini(&payload);
    return code;
}

/* Stands for an issuer, who needs no approvals. */
static void overrule(uint32_t who, uint32_t registrar)
{
    const struct vt_tx_registrars p = {
        1, vt_view_of(box.people[registrar].b, VT_ADDRESS_LEN)};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    ck_assert_int_eq(vt_tx_registrars_encode(&p, &payload), VT_OK);
    vt_box_open(&box);
    vt_motion_overrule(box.exec,
                       &(struct vt_tx){.kind = VT_TX_REGISTRARS,
                                       .sender = box.people[who],
                                       .payload = vt_buf_view(&payload)});
    vt_box_close(&box);
    vt_buf_fini(&payload);
}

START_TEST(a_governor_who_may_act_alone_applies_only_the_equal_proposal)
{
    begin(3, 5);
    appoint(ALICE, DAVE);
    appoint(BOB, ERIN);
    overrule(CAROL, DAVE);
    EXPECT_STATE(1, "applied");
    EXPECT_STATE(2, "open");
    appoint(DAVE, ERIN);
    appoint(ERIN, ERIN);
    EXPECT("done", vote(ALICE, 2, VT_VOTE_APPROVE));
    overrule(FRANK, DAVE);
    EXPECT("proposal_closed", vote(CAROL, 2, VT_VOTE_APPROVE));
    vt_box_end(&box);
}
END_TEST

START_TEST(a_governor_uses_up_only_their_own_room)
{
    begin(3, 3);
    for (uint8_t i = 1; i <= VT_SUPPORTED_MAX; i++) {
        EXPECT("done", pause_contract(BOB, i));
    }
    EXPECT("too_many_proposals", change(BOB, "raft", AT));
    EXPECT_STATE(VT_SUPPORTED_MAX + 1, "absent");
    appoint(ALICE, DAVE);
    appoint(BOB, DAVE); /* A vote that passes needs no room. */
    ck_assert_uint_eq(registrar(), DAVE);
    EXPECT("done", pause_contract(ALICE, 1));
    EXPECT_STATE(1, "applied");
    EXPECT_STATE(2, "open");
    EXPECT("done", change(BOB, "raft", AT));
    EXPECT("too_many_proposals", pause_contract(BOB, 99));
    go_to(box.height + VT_PROPOSAL_LIFETIME_MS);
    EXPECT("done", pause_contract(BOB, 99));
    vt_box_end(&box);
}
END_TEST

START_TEST(one_governor_obstructs_a_switch_only_before_version_3)
{
    for (uint32_t version = 2; version <= 3; version++) {
        begin(version, 3);
        EXPECT("done", change(ALICE, "raft", AT));
        EXPECT("done", change(BOB, "pow", AT + 1));
        ck_assert_uint_eq(pending().at, AT + 1);
        EXPECT("done", change(BOB, "", 0));
        EXPECT("done", change(CAROL, "raft", AT));
        ck_assert_uint_eq(pending().at, AT);
        ck_assert_int_eq(pending().phase, version == 3 ? VT_SWITCH_SCHEDULED
                                                       : VT_SWITCH_PROPOSED);
        EXPECT_STATE(2, version == 3 ? "superseded" : "absent");
        EXPECT_STATE(3, version == 3 ? "superseded" : "absent");
        vt_box_end(&box);
    }
}
END_TEST

START_TEST(a_switch_is_scheduled_until_it_is_cancelled)
{
    begin(3, 3);
    EXPECT("done", change(ALICE, "raft", AT));
    EXPECT("done", vote(BOB, 1, VT_VOTE_APPROVE));
    EXPECT("done", change(CAROL, "raft", AT));
    EXPECT_STATE(1, "scheduled");
    EXPECT_STATE(2, "absent");
    EXPECT("done", change(ALICE, "pos", AT));
    EXPECT("done", change(BOB, "pos", AT));
    EXPECT_STATE(1, "cancelled");
    EXPECT("done", change(ALICE, "", 0));
    EXPECT("done", change(BOB, "", 0));
    EXPECT_STATE(2, "cancelled");
    EXPECT_STATE(3, "applied");
    ck_assert_int_eq(pending().phase, 0);

    EXPECT("done", change(ALICE, "pos", AT));
    EXPECT("done", change(BOB, "pos", AT));
    EXPECT("done", change(CAROL, "", 0));
    go_to(AT - 80); /* No validator is ready. */
    EXPECT_STATE(4, "cancelled");
    EXPECT_STATE(5, "superseded");
    vt_box_end(&box);
}
END_TEST

START_TEST(a_switch_is_applied_when_its_epoch_begins)
{
    static const uint64_t weight = 1;
    struct vt_hash digest;

    begin(3, 3);
    EXPECT("done", change(ALICE, "raft", AT));
    EXPECT("done", change(BOB, "raft", AT));
    EXPECT("done", change(CAROL, "pos", 2 * AT));
    digest = pending().digest;
    box.gap_ms = AT - 80 - box.height - 1;
    vt_box_open(&box);
    box.exec->block.now = (struct vt_electorate){
        .members = &box.people[FRANK], .weights = &weight, .count = 1};
    EXPECT("done",
           vt_box_say(&box, FRANK, VT_TX_READY, vt_view_of(digest.b, 32)));
    vt_box_close(&box);
    EXPECT_STATE(1, "scheduled");
    EXPECT_STATE(2, "superseded");
    go_to(AT);
    EXPECT_STATE(1, "applied");
    ck_assert_int_eq(pending().phase, 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(the_pending_switch_shows_a_proposal_that_is_still_open)
{
    begin(3, 5);
    EXPECT("done", change(ALICE, "raft", 2 * AT));
    EXPECT("done", change(BOB, "pos", 3 * AT));
    EXPECT("done", change(CAROL, "pow", AT));
    go_to(AT - 80);
    ck_assert_uint_eq(pending().at, AT);
    EXPECT("done", vote(CAROL, 3, VT_VOTE_WITHDRAW));
    ck_assert_uint_eq(pending().at, 3 * AT);
    EXPECT("done", vote(BOB, 2, VT_VOTE_WITHDRAW));
    ck_assert_uint_eq(pending().at, 2 * AT);
    EXPECT("switch_height", change(DAVE, "pow", AT));
    go_to(box.height + VT_PROPOSAL_LIFETIME_MS);
    ck_assert_int_eq(pending().phase, 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_switch_that_passes_late_is_postponed)
{
    static const uint64_t heights[] = {AT - 81, 5 * AT};

    for (size_t i = 0; i < 2; i++) {
        const uint64_t at = heights[i] + 1 + 80 + 64;
        struct vt_tx_switch spec;

        begin(3, 3);
        EXPECT("done", change(ALICE, "raft", AT));
        go_to(heights[i]);
        EXPECT("done", change(BOB, "raft", AT));
        ck_assert_uint_eq(pending().at, at);
        ck_assert_int_eq(vt_tx_switch_decode(pending().spec, &spec), VT_OK);
        ck_assert_uint_eq(spec.at, at);
        EXPECT("done", change(CAROL, "raft", AT));
        EXPECT("done", change(CAROL, "raft", at));
        EXPECT_STATE(1, "scheduled");
        EXPECT_STATE(2, "absent");
        go_to(at - 80); /* No validator is ready. */
        EXPECT_STATE(1, "cancelled");
        vt_box_end(&box);
    }
}
END_TEST

START_TEST(a_withdrawal_spares_later_proposals)
{
    begin(3, 5);
    EXPECT("done", change(ALICE, "raft", AT));
    EXPECT("done", change(BOB, "", 0));
    EXPECT("done", vote(ALICE, 1, VT_VOTE_WITHDRAW));
    EXPECT_STATE(2, "superseded");

    EXPECT("done", change(ALICE, "raft", AT));
    EXPECT("done", change(BOB, "", 0));
    EXPECT("done", change(CAROL, "", 0));
    EXPECT("done", change(DAVE, "pos", 2 * AT));
    EXPECT("done", change(ERIN, "", 0));
    EXPECT_STATE(3, "superseded");
    EXPECT_STATE(4, "applied");
    EXPECT_STATE(5, "open");
    ck_assert_uint_eq(pending().at, 2 * AT);
    vt_box_end(&box);
}
END_TEST

START_TEST(one_governor_opens_a_limited_number_of_proposals_a_day)
{
    begin(3, 3);
    appoint(BOB, DAVE);
    appoint(ALICE, DAVE); /* One that passes does not count. */
    for (uint64_t i = 0; i < VT_OPENED_PER_DAY_MAX; i++) {
        EXPECT("done", change(BOB, "raft", AT + i));
    }
    EXPECT("too_many_proposals", change(BOB, "pos", 2 * AT));
    EXPECT_STATE(VT_OPENED_PER_DAY_MAX + 2, "absent");
    EXPECT("done", change(ALICE, "pos", 2 * AT));
    EXPECT("done", change(BOB, "pos", 2 * AT));
    EXPECT_STATE(VT_OPENED_PER_DAY_MAX + 2, "scheduled");
    go_to(24 * 3600 * 1000);
    EXPECT("done", change(BOB, "pos", box.height + AT));
    vt_box_end(&box);
}
END_TEST

static const char *summary_of(uint16_t kind, const void *record)
{
    static char text[VT_SUMMARY_SIZE];
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    (void)vt_record_encode(vt_tx_type_find(kind)->record, record, &payload);
    vt_proposal_summary(
        &(struct vt_describe){0},
        &(struct vt_tx){.kind = kind, .payload = vt_buf_view(&payload)}, text);
    vt_buf_fini(&payload);
    return text;
}

START_TEST(every_kind_has_a_summary)
{
    struct vt_tx_switch p = {
        .at = 9,
        .engine = vt_view_str("rules"),
        .options =
            vt_view_str("[chain]\nrules = 3\n[fees]\ntransfer=5\nrent=1\n")};
    char line[2 * VT_SUMMARY_SIZE];

    ck_assert_str_eq(summary_of(VT_TX_SWITCH, &p),
                     "after block 9, set fees.transfer=5, fees.rent=1 under "
                     "rule version 3");
    ck_assert_str_eq(
        summary_of(VT_TX_REGISTRARS, &(struct vt_tx_registrars){0}),
        "set the registrars to none");
    ck_assert_str_eq(
        summary_of(VT_TX_PROPOSAL_VOTE,
                   &(struct vt_tx_proposal_vote){7, VT_VOTE_AGAINST}),
        "send a transaction of the kind proposal_vote, proposal 7, choice "
        "against");
    memset(line, 'a', sizeof line);
    line[sizeof line - 1] = '\n';
    p.options = vt_view_of(line, sizeof line);
    ck_assert_str_eq(
        summary_of(VT_TX_SWITCH, &p),
        "after block 9, switch to rules with text that the chain cannot read");
    for (size_t i = 0; i + 150 < sizeof line; i += 150) {
        line[i + 1] = '=';
        line[i + 149] = '\n';
    }
    ck_assert_str_eq(summary_of(VT_TX_SWITCH, &p) + VT_SUMMARY_SIZE - 5,
                     "a...");
}
END_TEST

static const struct vt_native_assets assets = {"BVC", "5G", 2, 8};

/* The last two columns are null for a value that is refused. */
static const char *const typed_values[][4] = {
    {"chain.fee_min", "0.005", "500000", "0.005 5G"},
    {"chain.fee_min", "15 5g", "1500000000", "15 5G"},
    {"chain.fee_min", "15G"},
    {"chain.fee_min", "0.000000001"},
    {"chain.fee_min", "1 BVC"},
    {"chain.fee_min", "999999999999999"},
    {"chain.fee_min", ""},
    {"FEES.Transfer", "０.５", "50000000", "0.5 5G"},
    {"economy.burn_rate", "0.001%", "100", "0.001 %"},
    {"economy.burn_rate", "101"},
    {"economy.burn_max", "12.50 BVC", "12.5", "12.5 BVC"},
    {"election.slash", "2.5", "25", "2.5 %"},
    {"election.unbond", "300 个区块", "300", "300 blocks"},
    {"election.weights", "Stake", "stake", " stake"},
    {"election.weights", "heavy"},
    {"exits.challenge", "36 小时", "36h", "36 hours"},
    {"exits.challenge", "7"},
    {"chain.block_max", "1.5 MiB", "1536KiB", "1536 KiB"},
    {"chain.forget_request_keys", "是", "yes", " yes"},
    {"governors.alice", "", "", " "}};

START_TEST(a_value_is_typed_in_the_unit_in_which_it_is_shown)
{
    for (size_t i = 0; i < sizeof typed_values / sizeof *typed_values; i++) {
        const char *const *row = typed_values[i];
        const struct vt_parameter p = vt_parameter_find(&assets, row[0]);
        struct vt_reading reading;
        char value[VT_VALUE_SIZE];
        char shown[2 * VT_VALUE_SIZE];

        ck_assert_msg(vt_parameter_read(&p, row[1], value, &reading) ==
                          (row[2] != nullptr),
                      "%s = %s", row[0], row[1]);
        if (row[2] != nullptr) {
            ck_assert_str_eq(value, row[2]);
            reading = vt_parameter_show(&p, value);
            (void)snprintf(shown, sizeof shown, "%s %s", reading.number,
                           reading.en);
            ck_assert_str_eq(shown, row[3]);
        }
    }
}
END_TEST

START_TEST(every_parameter_that_governors_change_has_a_meaning)
{
    const char *section;
    struct vt_tab table;

    for (uint32_t i = 0; (section = vt_chain_config_table(i, &table)); i++) {
        for (uint32_t k = 0; k < table.count; k++) {
            const struct vt_key *key = VT_AT(struct vt_key, table, k);
            struct vt_parameter p;
            char name[128];

            (void)snprintf(name, sizeof name, "%s.%s", section, key->name);
            p = vt_parameter_find(&assets, name);
            ck_assert_msg(
                (p.meaning.zh != nullptr) ==
                    vt_is_governed(VT_RULES_NEWEST, section, key->name),
                "%s in meanings.c", name);
            ck_assert_msg(strstr(key->doc, "smallest units") == nullptr ||
                              p.unit.en == assets.gas,
                          "the unit of %s in meanings.c", name);
        }
    }
}
END_TEST

/* Returns why the change to `after` is refused, or "". */
static const char *objection(struct vt_rules after, uint64_t envelope)
{
    static const struct vt_electorate nobody;
    static struct vt_err err;
    struct vt_rules_change change = {.before = box.rules,
                                     .after = &after,
                                     .now = &nobody,
                                     .time_ms = 1000000,
                                     .envelope = envelope};

    return vt_amendment_check(&change, box.state, &err) == VT_OK ? ""
                                                                 : err.text;
}

START_TEST(a_parameter_that_breaks_a_feature_is_refused_from_version_3)
{
    struct vt_rules after;

    begin(3, 3);
    after = *box.rules;
    after.tx_max = 4096;
    ck_assert_str_eq(objection(after, 211), "");
    ck_assert_str_eq(objection(after, 5000),
                     "this chain.tx_max would break the governors' changes of "
                     "validators; the smallest value that works is 5256");
    box.rules->is_subchain = 1;
    ck_assert_str_eq(objection(after, 5000),
                     "this chain.tx_max would break the proofs of transfers "
                     "between chains; the smallest value that works is 7688");
    after.tx_max = 7688;
    ck_assert_str_eq(objection(after, 5000), "");
    after.fees.transfer = 1;
    ck_assert_str_eq(
        objection(after, 211),
        "this fees.transfer would break payments, for which too "
        "little gas exists; the largest value that works is 0 BVG");
    after.version = 2;
    ck_assert_str_eq(objection(after, 211), "");
    vt_box_end(&box);
}
END_TEST

START_TEST(a_request_id_shows_that_a_new_governor_holds_its_key)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.version = 3,
                       .scheme = VT_SCHEME_SCHNORR,
                       .kind = VT_TX_TRANSFER,
                       .guard = VT_GUARD_RANDOM_ID,
                       .request_id = {{1}},
                       .expires_ms = 1100000};
    struct vt_rules after;
    uint32_t code;

    begin(VT_RULES_ADDRESSES, 3);
    tx.sender = tx.signer = box.people[5];
    after = *box.rules;
    after.governors = &tx.sender;
    after.governor_count = 1;
    ck_assert_ptr_nonnull(strstr(objection(after, 211), "only 0 are known"));
    (void)vt_tx_transfer_encode(&(struct vt_tx_transfer){.to = box.people[0]},
                                &payload);
    tx.payload = vt_buf_view(&payload);
    vt_box_open(&box);
    ck_assert_int_eq(vt_exec_tx(box.exec, &tx, &code), VT_OK);
    ck_assert(!vt_tx_code_is_void(code));
    vt_box_close(&box);
    ck_assert_str_eq(objection(after, 211), "");
    vt_buf_fini(&payload);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_made_up_form_does_not_inherit_the_proof_of_a_governor)
{
    struct vt_address made_up;
    struct vt_rules after;

    begin(VT_RULES_ADDRESSES, 1);
    vt_rules_read_schemes(box.rules, "schnorr, p256, secp256k1");
    box.rules->governors[0].b[0] = VT_SCHEME_SECP256K1;
    made_up = box.rules->governors[0];
    made_up.b[0] = VT_SCHEME_P256;
    after = *box.rules;
    after.governors = &made_up;
    ck_assert_ptr_nonnull(strstr(objection(after, 211), "only 0 are known"));
    vt_box_end(&box);
}
END_TEST

START_TEST(two_stored_forms_are_one_governor_but_stop_no_upgrade)
{
    struct vt_rules after;

    for (size_t alias = 0; alias < 2; alias++) {
        begin(3, 3);
        box.rules->governors[alias] = box.rules->governors[1 - alias];
        box.rules->governors[alias].b[0] = VT_SCHEME_SECP256K1;
        box.rules->approvals = 1;
        after = *box.rules;
        after.version = VT_RULES_ADDRESSES;
        after.approvals = 2;
        ck_assert_str_eq(objection(after, 211), "");
        after.approvals = 3;
        ck_assert_ptr_nonnull(
            strstr(objection(after, 211), "only 2 are known"));
        box.rules->approvals = 3;
        ck_assert_str_eq(objection(after, 211), "");
        vt_box_end(&box);
    }
}
END_TEST

START_TEST(a_registrant_cannot_veto_every_lower_transaction_size)
{
    static const uint8_t key[32];
    const struct vt_switch_member member = {
        vt_view_str("node"), {key, sizeof key}, 1};
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = {.act = VT_SUBCHAIN_REGISTER,
                               .name = vt_view_str("wide"),
                               .chain = {{1}}};
    struct vt_rules after;

    begin(3, 3);
    for (uint32_t i = 0; i < VT_SWITCH_MEMBERS_MAX; i++) {
        (void)vt_switch_member_encode(&member, &list);
    }
    (void)vt_tx_switch_encode(
        &(struct vt_tx_switch){.member_count = VT_SWITCH_MEMBERS_MAX,
                               .members = vt_buf_view(&list)},
        &members);
    p.members = vt_buf_view(&members);
    EXPECT("done", send(ALICE, VT_TX_SUBCHAIN, &p));
    after = *box.rules;
    after.tx_max = 4096;
    ck_assert_str_eq(
        objection(after, 211),
        "this chain.tx_max would break the reports of a subchain's new "
        "validators; the smallest value that works is 10451");
    vt_buf_fini(&list);
    vt_buf_fini(&members);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_timer_cannot_veto_a_lower_block_gas)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_timer timer = {.due_ms = INT64_MAX, .kind = VT_TX_WAKE};
    struct vt_rules after;

    begin(3, 3);
    (void)vt_tx_wake_encode(&(struct vt_tx_wake){.gas = 400000}, &payload);
    timer.payload = vt_buf_view(&payload);
    vt_box_open(&box);
    vt_timer_add(box.exec, &timer);
    vt_box_close(&box);
    vt_rules_run_on(box.rules, vt_machines_new());
    after = *box.rules;
    after.block_gas = 300000;
    ck_assert_str_eq(objection(after, 211), "");
    vt_machines_free(box.rules->machines);
    vt_buf_fini(&payload);
    vt_box_end(&box);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        one_governor_erases_the_others_only_before_version_3,
        a_vote_from_before_the_upgrade_is_cast_again,
        governors_vote_by_id_and_pay_no_fee_for_it,
        only_a_majority_rejects_and_only_the_last_supporter_withdraws,
        a_late_vote_opens_nothing_but_a_decision_can_be_taken_again,
        neither_an_expired_vote_nor_a_former_governor_counts,
        a_governor_who_may_act_alone_applies_only_the_equal_proposal,
        a_governor_uses_up_only_their_own_room,
        one_governor_obstructs_a_switch_only_before_version_3,
        a_switch_is_scheduled_until_it_is_cancelled,
        a_switch_is_applied_when_its_epoch_begins,
        the_pending_switch_shows_a_proposal_that_is_still_open,
        a_switch_that_passes_late_is_postponed,
        a_withdrawal_spares_later_proposals,
        one_governor_opens_a_limited_number_of_proposals_a_day,
        every_kind_has_a_summary,
        a_value_is_typed_in_the_unit_in_which_it_is_shown,
        every_parameter_that_governors_change_has_a_meaning,
        a_parameter_that_breaks_a_feature_is_refused_from_version_3,
        a_request_id_shows_that_a_new_governor_holds_its_key,
        a_made_up_form_does_not_inherit_the_proof_of_a_governor,
        two_stored_forms_are_one_governor_but_stop_no_upgrade,
        a_registrant_cannot_veto_every_lower_transaction_size,
        a_timer_cannot_veto_a_lower_block_gas};
    Suite *suite = suite_create("proposals");

    VT_SUITE_ADD(suite, "proposals", tests);
    return vt_suite_run(suite);
}
