/* SPDX-License-Identifier: Apache-2.0
 *
 * check_upgrade.c - the validators' vote for a later rule version.
 */
#include "ledger/module.h"
#include "ledger/rules.h"
#include "modules/governance/amendment.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

/* The first is the governor, and the last four are the validators. */
enum { GOVERNOR, USER, FIRST, SECOND, THIRD, FOURTH };

#define EXPECT(name, code) ck_assert_str_eq(vt_tx_code_name(code), name)

static struct vt_ledger_box box;

static void skip_blocks(uint64_t count)
{
    while (count-- > 0) {
        vt_box_open(&box);
        vt_box_close(&box);
    }
}

static void begin(uint32_t version)
{
    static const uint64_t weights[] = {1, 1, 1, 1};

    vt_box_begin(&box, "governors", 1);
    box.rules->version = version;
    box.now = (struct vt_electorate){
        .members = &box.people[FIRST], .weights = weights, .count = 4};
    box.valid_until = VT_UPGRADE_VALID_UNTIL;
}

static uint32_t vote(uint32_t who, uint32_t version)
{
    return vt_box_send(&box, who, VT_TX_UPGRADE, &version, NULL);
}

static uint32_t phase(void)
{
    struct vt_switch sw;

    return vt_switch_get(box.state, &sw) == VT_OK ? sw.phase : 0;
}

START_TEST(all_validators_end_the_epoch_for_free)
{
    for (uint32_t version = 1; version <= 3; version++) {
        struct vt_epoch_entry next;
        struct vt_tx_switch spec;

        begin(version);
        box.rules->fee_min = vt_amount_u64(5);
        skip_blocks(1);
        EXPECT("done", vote(FIRST, 4));
        EXPECT("fee_too_low", vote(FIRST, 4));
        EXPECT("done", vote(SECOND, 4));
        EXPECT("done", vote(THIRD, 4));
        EXPECT("done", vote(FOURTH, 5));
        ck_assert_uint_eq(phase(), 0);
        EXPECT("done", vote(FOURTH, 4));
        ck_assert_uint_eq(phase(), VT_SWITCH_SEALING);
        skip_blocks(box.rules->freeze);
        ck_assert_int_eq(vt_epoch_entry_get(box.state, 1, &next), VT_OK);
        ck_assert_int_eq(vt_tx_switch_decode(next.spec, &spec), VT_OK);
        ck_assert_uint_eq(vt_amendment_version(&spec), 4);
        ck_assert_uint_eq(spec.member_count, 0);
        vt_box_end(&box);
    }
}
END_TEST

START_TEST(what_an_earlier_release_could_store_keeps_its_result)
{
    begin(3);
    EXPECT("unknown_kind", vote(FIRST, 4));
    EXPECT("expired", vote(USER, 4));
    EXPECT("expired", vote(GOVERNOR, 4));
    vt_box_open(&box);
    EXPECT("expired",
           vt_box_say(&box, FIRST, VT_TX_UPGRADE, vt_view_str("no version")));
    vt_box_close(&box);
    for (box.valid_until = 0; box.valid_until <= 100; box.valid_until += 100) {
        EXPECT("unknown_kind", vote(FIRST, 4));
    }
    vt_box_end(&box);
}
END_TEST

START_TEST(only_a_near_later_version_of_an_unpinned_chain_gets_votes)
{
    begin(2);
    skip_blocks(1);
    EXPECT("no_upgrade", vote(FIRST, 3));
    EXPECT("no_upgrade", vote(FIRST, 11));
    box.rules->is_pinned = 1;
    EXPECT("no_upgrade", vote(FIRST, 4));
    box.rules->is_pinned = 0;
    box.rules->version = 4;
    EXPECT("no_upgrade", vote(FIRST, 4));
    box.valid_until = 0;
    EXPECT("no_upgrade", vote(USER, 5));
    EXPECT("done", vote(FIRST, 5));
    vt_box_end(&box);
}
END_TEST

START_TEST(votes_end_with_their_epoch)
{
    begin(3);
    skip_blocks(1);
    EXPECT("done", vote(FIRST, 4));
    EXPECT("done", vote(SECOND, 4));
    box.now.epoch++;
    EXPECT("done", vote(THIRD, 4));
    EXPECT("done", vote(FOURTH, 4));
    EXPECT("done", vote(FIRST, 4));
    ck_assert_uint_eq(phase(), 0);
    vt_box_end(&box);
}
END_TEST

static void decide(const struct vt_tx_switch *p)
{
    box.valid_until = 0;
    EXPECT("done", vt_box_send(&box, GOVERNOR, VT_TX_SWITCH, p, NULL));
    box.valid_until = VT_UPGRADE_VALID_UNTIL;
}

START_TEST(votes_wait_behind_a_switch_of_the_governors)
{
    begin(3);
    decide(&(struct vt_tx_switch){.at = 500, .engine = vt_view_str("raft")});
    for (uint32_t who = FIRST; who <= FOURTH; who++) {
        EXPECT("done", vote(who, 4));
    }
    EXPECT("no_upgrade", vote(FIRST, 4));
    ck_assert_uint_eq(phase(), VT_SWITCH_SCHEDULED);
    decide(&(struct vt_tx_switch){0});
    EXPECT("done", vote(FIRST, 4));
    ck_assert_uint_eq(phase(), VT_SWITCH_SEALING);
    vt_box_end(&box);
}
END_TEST

START_TEST(an_undecided_proposal_delays_only_a_chain_that_can_end_it)
{
    for (uint32_t version = 2; version <= 3; version++) {
        begin(version);
        box.rules->approvals = 2;
        decide(
            &(struct vt_tx_switch){.at = 500, .engine = vt_view_str("raft")});
        for (uint32_t who = FIRST; who <= FOURTH; who++) {
            EXPECT("done", vote(who, 4));
        }
        ck_assert_uint_eq(phase(), version == 2 ? VT_SWITCH_SEALING
                                                : VT_SWITCH_PROPOSED);
        vt_box_end(&box);
    }
}
END_TEST

START_TEST(a_pin_outlasts_changes_of_parameters)
{
    static const struct {
        const char *text;
        int if_free, if_pinned;
    } rows[] = {{"[chain]\nrules = 3\n; pinned\n", 1, 1},
                {"[chain]\nrules = 3\n[chain]\nfee_min=5\n", 0, 1},
                {"[chain]\nrules = 3\n", 0, 0}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct vt_tx_switch p = {.options = vt_view_str(rows[i].text)};

        ck_assert_int_eq(vt_amendment_pins(&p, 0), rows[i].if_free);
        ck_assert_int_eq(vt_amendment_pins(&p, 1), rows[i].if_pinned);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        all_validators_end_the_epoch_for_free,
        what_an_earlier_release_could_store_keeps_its_result,
        only_a_near_later_version_of_an_unpinned_chain_gets_votes,
        votes_end_with_their_epoch,
        votes_wait_behind_a_switch_of_the_governors,
        an_undecided_proposal_delays_only_a_chain_that_can_end_it,
        a_pin_outlasts_changes_of_parameters};
    Suite *suite = suite_create("upgrade");

    VT_SUITE_ADD(suite, "upgrade", tests);
    return vt_suite_run(suite);
}
