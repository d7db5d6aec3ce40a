/* SPDX-License-Identifier: Apache-2.0
 *
 * check_succession.c - whose attestations a parent counts after its subchain
 * has changed validators or was recovered. A set of people is a string of
 * digits.
 */
#include "unit/suite.h"

#include <vt/consensus.h>
#include <vt/signature.h>

#include "base/bytes.h"
#include "base/status.h"
#include "chain/recovery.h"
#include "modules/bank/bank.h"
#include "modules/moves/moves.h"
#include "modules/subchains/subchains.h"

#include <stdio.h>
#include <string.h>

#define PEOPLE 10u
/* Persons 7 and 8 govern both chains, and the others may validate. */
#define GOVERNORS "78"
#define RAFT "consensus org.vtchain.raft 1\nquorum majority 1\n"
#define PBFT "consensus org.vtchain.pbft 1\nquorum two_thirds 1\n"

static const struct vt_hash gold = {{2}};
static struct vt_address people[PEOPLE];
static uint8_t keys[PEOPLE][32];
static uint64_t weights[PEOPLE];
static struct {
    struct vt_chain_config *config;
    struct vt_rules *rules;
    struct vt_state *state;
    uint64_t height, attested;
    uint8_t quorum; /* of its own validators */
} ledger;

/* What the validators of gold say about one of its epochs. */
struct epoch {
    uint64_t number;
    const char *validators;
    uint8_t quorum;
    int has_no_governors;
    uint64_t recovered_at, earlier_recovery;
    uint64_t verified_height; /* of an appointment */
    /* With this, the vote carries the recovery. A letter forges person 8. */
    const char *signers;
    const char *signed_validators; /* if they are others */
};

static vt_status verify(const struct vt_schemes *schemes,
                        const struct vt_tx *const *txs, size_t count,
                        uint8_t *verdicts)
{
    (void)schemes;
    for (size_t i = 0; i < count; i++) {
        verdicts[i] = txs[i]->sig.ptr[0] == 'x' ? VT_BAD : VT_GOOD;
    }
    return VT_OK;
}

static void set_rules(uint32_t version, const char *more)
{
    struct vt_err err = VT_ERR_INIT;
    char governors[2][91];
    char text[512];

    vt_rules_free(ledger.rules);
    vt_chain_config_free(ledger.config);
    (void)vt_address_format("vt", &people[7], governors[0]);
    (void)vt_address_format("vt", &people[8], governors[1]);
    (void)snprintf(text, sizeof text,
                   "[chain]\nname = one\nconsensus = pbft\nrules = %u\n%s"
                   "genesis_time = 1000000\n[governors]\na = %s\nb = %s\n",
                   version, more, governors[0], governors[1]);
    ck_assert_msg(vt_chain_config_load_text("t.ini", text, strlen(text),
                                            &ledger.config, &err) == VT_OK &&
                      vt_rules_new(ledger.config, &ledger.rules, &err) == VT_OK,
                  "%s", err.text);
    if (ledger.state == NULL) {
        ck_assert_int_eq(vt_rules_genesis(ledger.rules, &ledger.state, NULL),
                         VT_OK);
    }
}

static void begin(void)
{
    memset(&ledger, 0, sizeof ledger);
    for (uint32_t i = 0; i < PEOPLE; i++) {
        keys[i][0] = (uint8_t)(i + 1);
        weights[i] = 1;
        vt_address_from_key(VT_SCHEME_SCHNORR, vt_view_of(keys[i], 32),
                            &people[i]);
    }
}

static void end(void)
{
    vt_state_unref(ledger.state);
    vt_rules_free(ledger.rules);
    vt_chain_config_free(ledger.config);
}

/* Runs a block of one transaction. */
static uint32_t run(uint32_t who, uint16_t kind, struct vt_view payload)
{
    const struct vt_exec_block block = {
        .chain_id = {{1}},
        .height = ++ledger.height,
        .time_ms = 1000001 + (int64_t)ledger.height,
        .parent_time_ms = 1000000 + (int64_t)ledger.height,
        .now = {.members = people,
                .weights = weights,
                .count = 3,
                .scheme = VT_SCHEME_SCHNORR,
                .quorum = ledger.quorum,
                .verify = verify}};
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .chain_id = block.chain_id,
                       .scheme = VT_SCHEME_SCHNORR,
                       .kind = kind,
                       .sender = people[who],
                       .payload = payload};
    const struct vt_receipt *receipts;
    struct vt_state *before = ledger.state;
    struct vt_account account;
    struct vt_exec *x;
    struct vt_hash root;
    size_t count;
    uint32_t code;

    ck_assert_int_eq(vt_account_get(before, &tx.sender, &account), VT_OK);
    tx.nonce = account.nonce;
    ck_assert_int_eq(vt_exec_new(ledger.rules, before, &block, &x), VT_OK);
    ck_assert_int_eq(vt_exec_tx(x, &tx, &code), VT_OK);
    ck_assert_int_eq(vt_exec_finish(x, &ledger.state, &receipts, &count, &root),
                     VT_OK);
    vt_exec_free(x);
    vt_state_unref(before);
    return code;
}

/* Frees the payload. Returns the first error. */
static uint32_t run_all(const char *senders, uint16_t kind,
                        struct vt_buf *payload)
{
    uint32_t code = VT_TX_DONE;

    ck_assert_int_eq(payload->failed, VT_OK);
    for (; *senders != '\0' && code == VT_TX_DONE; senders++) {
        code = run((uint32_t)(*senders - '0'), kind, vt_buf_view(payload));
    }
    vt_buf_fini(payload);
    return code;
}

/* The result borrows from `encoded`, which holds it as a switch. */
static struct vt_tx_switch list_of(const char *set, uint64_t at,
                                   struct vt_buf *encoded)
{
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch p = {.at = at, .member_count = (uint32_t)strlen(set)};

    for (; *set != '\0'; set++) {
        const struct vt_switch_member m = {vt_view_of(set, 1),
                                           vt_view_of(keys[*set - '0'], 32),
                                           weights[*set - '0']};

        (void)vt_switch_member_encode(&m, &list);
    }
    p.members = vt_buf_view(&list);
    ck_assert_int_eq(vt_tx_switch_encode(&p, encoded), VT_OK);
    ck_assert_int_eq(vt_tx_switch_decode(vt_buf_view(encoded), &p), VT_OK);
    vt_buf_fini(&list);
    return p;
}

static void register_gold(uint32_t version, const char *plugins,
                          const char *validators)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = {.act = VT_SUBCHAIN_REGISTER,
                               .name = vt_view_str("gold"),
                               .chain = gold,
                               .plugins = vt_view_str(plugins)};

    set_rules(version, "");
    (void)list_of(validators, 0, &members);
    p.members = vt_buf_view(&members);
    (void)vt_tx_subchain_encode(&p, &payload);
    ck_assert_uint_eq(run_all("9", VT_TX_SUBCHAIN, &payload), VT_TX_DONE);
    vt_buf_fini(&members);
}

static int attest_height(const char *senders, uint64_t height)
{
    const struct vt_tx_move p = {
        .act = VT_MOVE_VOUCH, .chain = gold, .height = height};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_vouched vouched;

    (void)vt_tx_move_encode(&p, &payload);
    (void)run_all(senders, VT_TX_MOVE, &payload);
    return vt_vouched_get(ledger.state, &gold, height % VT_VOUCHED_MAX,
                          &vouched) == VT_OK &&
           vouched.height == height;
}

/* Whether these get a new state attested, and so could release the escrow. */
static int can_attest(const char *senders)
{
    return attest_height(senders, ++ledger.attested);
}

static void sign_recovery(const struct epoch *e, struct vt_buf *header,
                          struct vt_buf *signatures)
{
    struct vt_buf spec = VT_BUF_INIT(VT_TX_MAX);
    struct vt_header h = {.version = VT_HEADER_VERSION,
                          .chain_id = gold,
                          .height = e->recovered_at,
                          .exec_height = e->recovered_at - 1,
                          .epoch = e->number - 1,
                          .proposer_index = VT_RECOVERY_PROPOSER};
    struct vt_block *block;

    (void)list_of(e->signed_validators ? e->signed_validators : e->validators,
                  h.height, &spec);
    h.payload = vt_buf_view(&spec);
    ck_assert_int_eq(vt_block_make(&h, NULL, 0, &block, NULL), VT_OK);
    ck_assert_int_eq(vt_header_encode(&block->header, header), VT_OK);
    for (const char *who = e->signers; *who != '\0'; who++) {
        struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
        struct vt_tx tx;

        vt_recovery_approval(block, &tx);
        tx.scheme = VT_SCHEME_SCHNORR;
        tx.pk = vt_view_of(keys[*who == 'x' ? 8 : *who - '0'], 32);
        (void)vt_tx_encode_unsigned(&tx, &raw);
        ck_assert_int_eq(vt_tx_append_sig(&raw, vt_view_of(who, 1)), VT_OK);
        (void)vt_buf_put_var(signatures, vt_buf_view(&raw));
        vt_buf_fini(&raw);
    }
    vt_block_unref(block);
    vt_buf_fini(&spec);
}

static void put_recovery(struct epoch e, struct vt_buf *out)
{
    struct vt_recovery_point point = {.epoch = e.number,
                                      .height = e.recovered_at};
    struct vt_buf header = VT_BUF_INIT(VT_TX_MAX);

    e.signers = "";
    sign_recovery(&e, &header, NULL);
    vt_header_id(vt_buf_view(&header), &point.block);
    (void)vt_recovery_point_encode(&point, out);
    vt_buf_fini(&header);
}

/* An earlier recovery has always named the validators 0 and 4. */
static uint32_t put_recoveries(const struct epoch *e, struct vt_buf *out)
{
    if (e->earlier_recovery != 0) {
        put_recovery((struct epoch){.number = e->number - 1,
                                    .validators = "04",
                                    .recovered_at = e->earlier_recovery},
                     out);
    }
    if (e->recovered_at != 0) {
        put_recovery(*e, out);
    }
    return (uint32_t)((e->earlier_recovery != 0) + (e->recovered_at != 0));
}

static uint32_t vote(const char *senders, struct epoch e)
{
    struct vt_buf b[5];
    struct vt_tx_succession p = {
        .chain = gold,
        .epoch = e.number,
        .quorum = e.quorum != 0 ? e.quorum : VT_QUORUM_TWO_THIRDS,
        .approvals = 2,
        .governor_count = e.has_no_governors ? 0 : 2,
        .member_count = (uint32_t)strlen(e.validators)};

    for (size_t i = 0; i < 5; i++) {
        vt_buf_init(&b[i], VT_TX_MAX);
    }
    p.governors = vt_view_of(&people[7], p.governor_count * sizeof people[0]);
    p.members = list_of(e.validators, 0, &b[1]).members;
    p.recovery_count = put_recoveries(&e, &b[2]);
    if (e.signers != NULL) {
        sign_recovery(&e, &b[3], &b[4]);
    }
    p.recoveries = vt_buf_view(&b[2]);
    p.header = vt_buf_view(&b[3]);
    p.signatures = vt_buf_view(&b[4]);
    ck_assert_int_eq(vt_tx_succession_encode(&p, &b[0]), VT_OK);
    for (size_t i = 1; i < 5; i++) {
        vt_buf_fini(&b[i]);
    }
    return run_all(senders, VT_TX_SUCCESSION, &b[0]);
}

static uint32_t appoint(const char *senders, struct epoch e)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf recoveries = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_appointment p = {
        .chain = gold,
        .epoch = e.number,
        .quorum = e.quorum != 0 ? e.quorum : VT_QUORUM_TWO_THIRDS,
        .member_count = (uint32_t)strlen(e.validators),
        .members = list_of(e.validators, 0, &members).members,
        .recovery_count = put_recoveries(&e, &recoveries),
        .verified_height = e.verified_height};

    p.recoveries = vt_buf_view(&recoveries);
    (void)vt_tx_appointment_encode(&p, &payload);
    vt_buf_fini(&members);
    vt_buf_fini(&recoveries);
    return run_all(senders, VT_TX_APPOINTMENT, &payload);
}

/* Compares with a genesis file in which persons 0 to 2 have the weight 1. */
static int is_genuine(uint32_t rule_version, uint8_t quorum)
{
    char names[3][2] = {"0", "1", "2"};
    struct vt_validator_entry entries[3] = {0};
    const struct vt_chain_config genesis = {.rule_version = rule_version,
                                            .validators = entries,
                                            .validator_count = 3};
    struct vt_subchain s;

    for (size_t i = 0; i < 3; i++) {
        entries[i].name = names[i];
        memcpy(entries[i].pk, keys[i], 32);
        entries[i].pk_len = 32;
        entries[i].weight = 1;
    }
    ck_assert_int_eq(vt_subchain_get(ledger.state, vt_view_str("gold"), &s),
                     VT_OK);
    return vt_registration_is_genuine(ledger.state, &s, &genesis, quorum);
}

#define EPOCH(...) ((struct epoch){.number = __VA_ARGS__})
#define RAFT_EPOCH(number, set)                                                \
    EPOCH(number, .validators = (set), .quorum = VT_QUORUM_MAJORITY)

/* The parent knows epoch 0 of a PBFT chain, and its state at height 10. */
static void begin_pbft(void)
{
    register_gold(3, PBFT, "0123");
    ck_assert_uint_eq(vote("012", EPOCH(0, .validators = "0123")), VT_TX_DONE);
    ledger.attested = 9;
    ck_assert(can_attest("012"));
}

/* ---- quorums ------------------------------------------------------------- */

START_TEST(two_of_three_raft_validators_attest_from_version_3)
{
    register_gold(2, RAFT, "012");
    ck_assert(!can_attest("01"));
    ck_assert_uint_eq(vote("0", RAFT_EPOCH(1, "013")), VT_TX_UNKNOWN_KIND);
    set_rules(3, "");
    /* One of them repeats what it attested before the upgrade. */
    ck_assert(attest_height("0", ledger.attested));
    ck_assert(!can_attest("0"));
    ck_assert(can_attest("01"));
}
END_TEST

START_TEST(a_subchain_counts_its_own_validators_likewise)
{
    ledger.quorum = VT_QUORUM_MAJORITY;
    set_rules(2, "parent = main\n");
    ck_assert(!can_attest("01"));
    set_rules(3, "parent = main\n");
    ck_assert(!can_attest("0"));
    ck_assert(can_attest("01"));
    ck_assert_uint_eq(vote("0", RAFT_EPOCH(1, "0")), VT_TX_NOT_MAIN);
}
END_TEST

START_TEST(pbft_counts_heads_and_the_default_counts_weight)
{
    weights[0] = 10;
    register_gold(3, _i == 0 ? PBFT : "", "0123");
    ck_assert_int_eq(can_attest("123"), _i == 0);
    ck_assert_int_eq(can_attest("01"), _i != 0);
}
END_TEST

START_TEST(a_majority_cannot_declare_itself_a_quorum)
{
    register_gold(3, PBFT, "01234");
    ck_assert_uint_eq(vote("012", RAFT_EPOCH(1, "012")), VT_TX_DONE);
    ck_assert(!can_attest("012"));
    ck_assert_uint_eq(vote("0", RAFT_EPOCH(1, "012")), VT_TX_VOUCHED);
    ck_assert_uint_eq(vote("9", RAFT_EPOCH(1, "012")), VT_TX_NOT_MEMBER);
    ck_assert_uint_eq(vote("3", RAFT_EPOCH(1, "012")), VT_TX_DONE);
    ck_assert(can_attest("01"));
    /* After a switch back, a majority is too few again. */
    ck_assert_uint_eq(vote("01", EPOCH(2, .validators = "012")), VT_TX_DONE);
    ck_assert(!can_attest("01"));
}
END_TEST

/* ---- successions --------------------------------------------------------- */

START_TEST(a_dead_raft_validator_is_replaced)
{
    struct vt_subchain s;

    register_gold(3, RAFT, "012");
    ck_assert_uint_eq(vote("01", RAFT_EPOCH(1, "013")), VT_TX_DONE);
    ck_assert(can_attest("03"));
    ck_assert(!can_attest("02"));
    ck_assert_int_eq(vt_subchain_get(ledger.state, vt_view_str("gold"), &s),
                     VT_OK);
    ck_assert_int_eq(vt_subchain_admits(&s, vt_view_str("3")), 2);
    ck_assert_uint_eq(vote("01", RAFT_EPOCH(0, "012")), VT_TX_EPOCH_KNOWN);
}
END_TEST

START_TEST(missed_epochs_are_skipped)
{
    register_gold(3, RAFT, "012");
    ck_assert_uint_eq(vote("01", RAFT_EPOCH(3, "456")), VT_TX_DONE);
    ck_assert(can_attest("45"));
    ck_assert_uint_eq(vote("45", RAFT_EPOCH(2, "145")), VT_TX_EPOCH_KNOWN);
}
END_TEST

/* Person 0 votes for epoch 1 and dies. Person 1 comes late. */
START_TEST(missed_epochs_are_followed_step_by_step)
{
    register_gold(3, RAFT, "012");
    ck_assert_uint_eq(vote("0", RAFT_EPOCH(1, "013")), VT_TX_DONE);
    ck_assert_uint_eq(vote("1", RAFT_EPOCH(2, "134")), VT_TX_DONE);
    ck_assert_uint_eq(vote("3", RAFT_EPOCH(2, "134")), VT_TX_NOT_MEMBER);
    ck_assert_uint_eq(vote("1", RAFT_EPOCH(1, "013")), VT_TX_DONE);
    ck_assert_uint_eq(vote("3", RAFT_EPOCH(2, "134")), VT_TX_DONE);
    ck_assert(can_attest("34"));
}
END_TEST

START_TEST(an_attestation_names_validators_only_before_version_3)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_move p = {.act = VT_MOVE_VOUCH, .chain = gold, .height = 99};

    register_gold((uint32_t)_i, PBFT, "012");
    (void)list_of("3", 0, &members);
    p.members = vt_buf_view(&members);
    (void)vt_tx_move_encode(&p, &payload);
    ck_assert_uint_eq(run_all("012", VT_TX_MOVE, &payload),
                      _i == 2 ? VT_TX_DONE : VT_TX_BAD_PAYLOAD);
    ck_assert_int_eq(can_attest("3"), _i == 2);
    ck_assert(is_genuine(3, VT_QUORUM_TWO_THIRDS));
    vt_buf_fini(&members);
}
END_TEST

/* ---- recoveries ---------------------------------------------------------- */

#define RECOVERY(...)                                                          \
    EPOCH(1, .validators = "04", .recovered_at = 20, __VA_ARGS__)

START_TEST(a_recovery_needs_its_governors_and_its_validators)
{
    static const char *const too_few[] = {"", "7", "77", "79", "7x", "0123"};

    begin_pbft();
    for (size_t i = 0; i < sizeof too_few / sizeof too_few[0]; i++) {
        ck_assert_uint_eq(vote("04", RECOVERY(.signers = too_few[i])),
                          VT_TX_RECOVERY_UNAPPROVED);
    }
    ck_assert_uint_eq(vote("9", RECOVERY(.signers = GOVERNORS)),
                      VT_TX_NOT_MEMBER);
    ck_assert_uint_eq(
        vote("04", RECOVERY(.signers = GOVERNORS, .signed_validators = "05")),
        VT_TX_BAD_PAYLOAD);
    ck_assert_uint_eq(vote("4", RECOVERY(.signers = GOVERNORS)), VT_TX_DONE);
    ck_assert(!can_attest("04"));
    ck_assert_uint_eq(vote("0", RECOVERY(.signers = GOVERNORS)), VT_TX_DONE);
    ck_assert(can_attest("04"));
    ck_assert(!can_attest("123"));
}
END_TEST

/* The parent cannot know whether the key has been replaced on the subchain. */
START_TEST(a_governor_that_is_listed_by_its_ethereum_form_approves_nothing)
{
    people[8].b[0] = VT_SCHEME_SECP256K1;
    begin_pbft();
    set_rules(4, "");
    ck_assert_uint_eq(vote("04", RECOVERY(.signers = GOVERNORS)),
                      VT_TX_RECOVERY_UNAPPROVED);
}
END_TEST

START_TEST(a_recovery_is_not_replayed)
{
    begin_pbft();
    ck_assert_uint_eq(vote("04", RECOVERY(.signers = GOVERNORS)), VT_TX_DONE);
    ck_assert_uint_eq(vote("04", EPOCH(2, .validators = "56")), VT_TX_DONE);
    ck_assert_uint_eq(vote("04", RECOVERY(.signers = GOVERNORS)),
                      VT_TX_EPOCH_KNOWN);
    ck_assert(!can_attest("04"));
}
END_TEST

START_TEST(validators_that_govern_cannot_sign_the_escrow_away)
{
    register_gold(3, PBFT, "0123");
    ck_assert_uint_eq(
        vote("012", EPOCH(0, .validators = "0123", .has_no_governors = 1)),
        VT_TX_DONE);
    ck_assert_uint_eq(vote("04", RECOVERY(.signers = "01")),
                      VT_TX_RECOVERY_UNAPPROVED);
}
END_TEST

START_TEST(a_recovery_must_keep_what_was_attested)
{
    struct epoch e = RECOVERY(.signers = GOVERNORS);

    begin_pbft();
    e.recovered_at = 10;
    ck_assert_uint_eq(vote("04", e), VT_TX_RECOVERY_TOO_LOW);
    /* Nor does a second recovery hide the first. */
    ck_assert_uint_eq(
        vote("04", EPOCH(2, .validators = "04", .earlier_recovery = 10,
                         .recovered_at = 50, .signers = GOVERNORS)),
        VT_TX_RECOVERY_TOO_LOW);
    e.recovered_at = 11;
    ck_assert_uint_eq(vote("04", e), VT_TX_DONE);
    ck_assert(attest_height("04", 40));
    ck_assert_uint_eq(
        vote("4", EPOCH(2, .validators = "4", .earlier_recovery = 11,
                        .recovered_at = 50, .signers = GOVERNORS)),
        VT_TX_DONE);
    ck_assert(attest_height("4", 51));
}
END_TEST

START_TEST(the_parents_governors_release_a_chain_of_version_2)
{
    register_gold(2, "", "0123");
    set_rules(3, "");
    ck_assert_uint_eq(vote("04", RECOVERY(.signers = GOVERNORS)),
                      VT_TX_RECOVERY_UNAPPROVED);
    ck_assert_uint_eq(appoint("9", RECOVERY(.quorum = 0)), VT_TX_NOT_GOVERNOR);
    ck_assert_uint_eq(appoint("7", RECOVERY(.quorum = 0)), VT_TX_DONE);
    ck_assert(!can_attest("04"));
    ck_assert_uint_eq(appoint("8", RECOVERY(.quorum = 0)), VT_TX_DONE);
    ck_assert(can_attest("04"));
    ck_assert_uint_eq(vote("04", RECOVERY(.quorum = 0)), VT_TX_DONE);
    ck_assert_uint_eq(appoint("7", RECOVERY(.quorum = 0)), VT_TX_EPOCH_KNOWN);
}
END_TEST

START_TEST(a_recovery_from_before_the_first_succession_stops_nothing)
{
    register_gold(2, "", "012");
    ck_assert(attest_height("012", 30));
    set_rules(3, "");
    ck_assert_uint_eq(
        vote("012", EPOCH(1, .validators = "012", .recovered_at = 20)),
        VT_TX_DONE);
    ck_assert(attest_height("012", 31));
}
END_TEST

/* In the second run, the backup is older than the epoch that the parent knows.
 */
START_TEST(a_quorum_reports_that_its_chain_has_diverged)
{
    const struct epoch e = EPOCH(1, .validators = "0123", .recovered_at = 10);

    begin_pbft();
    if (_i == 1) {
        ck_assert_uint_eq(vote("012", EPOCH(1, .validators = "0123")),
                          VT_TX_DONE);
    }
    ck_assert_uint_eq(vote("01", e), VT_TX_DONE);
    ck_assert_uint_eq(vote("0", e), VT_TX_VOUCHED);
    ck_assert(can_attest("012"));
    ck_assert_uint_eq(vote("2", e), VT_TX_DONE);
    ck_assert(!can_attest("0123"));
    ck_assert_uint_eq(vote("0", EPOCH(2, .validators = "0123")),
                      VT_TX_RECOVERY_TOO_LOW);

    ck_assert_uint_eq(appoint(GOVERNORS, e), VT_TX_DONE);
    /* The old attestations of this height no longer count. */
    ck_assert(!attest_height("0", 10));
    ck_assert(attest_height("12", 10));
    ck_assert_uint_eq(vote("012", e), VT_TX_DONE);
    ck_assert(can_attest("012"));
}
END_TEST

/* The parent accepts a recovery at 100 and the state at 150. The operators then
 * restore height 80. In the second run, that is many epochs ago. */
START_TEST(a_recovery_below_an_accepted_one_diverges)
{
    const struct epoch first =
        EPOCH(1, .validators = "0123", .recovered_at = 100);
    const struct epoch second =
        EPOCH(1, .validators = "0123", .recovered_at = 81);

    begin_pbft();
    ck_assert_uint_eq(vote("012", first), VT_TX_DONE);
    if (_i == 1) {
        ck_assert_uint_eq(vote("012", EPOCH(40, .validators = "0123")),
                          VT_TX_DONE);
    }
    ck_assert(attest_height("012", 150));
    ck_assert_uint_eq(vote("012", first), VT_TX_EPOCH_KNOWN);
    ck_assert_uint_eq(vote("012", second), VT_TX_DONE);
    ck_assert(!attest_height("012", 151));

    ck_assert_uint_eq(appoint(GOVERNORS, second), VT_TX_DONE);
    ck_assert_uint_eq(vote("012", second), VT_TX_DONE);
    ck_assert(attest_height("012", 152));
    /* The second recovery has dropped the first, which is no longer exempt. */
    ck_assert_uint_eq(vote("012", first), VT_TX_DONE);
    ck_assert(!attest_height("012", 153));
}
END_TEST

/* In the first run, the second recovery drops an attested state. */
START_TEST(a_second_recovery_from_the_same_block_diverges)
{
    const struct epoch first =
        EPOCH(1, .validators = "0123", .recovered_at = 100);
    const struct epoch second =
        EPOCH(1, .validators = "012", .recovered_at = 100);

    begin_pbft();
    ck_assert_uint_eq(vote("012", first), VT_TX_DONE);
    ck_assert(_i == 1 || attest_height("012", 150));
    ck_assert_uint_eq(vote("012", second), VT_TX_DONE);
    ck_assert(!attest_height("012", 151));
    ck_assert_uint_eq(appoint(GOVERNORS, second), VT_TX_DONE);
    ck_assert_uint_eq(vote("012", second), VT_TX_DONE);
    ck_assert(attest_height("012", 120));
    ck_assert_uint_eq(vote("012", second), VT_TX_EPOCH_KNOWN);
}
END_TEST

/* ---- appointments -------------------------------------------------------- */

START_TEST(an_appointment_carries_the_quorum)
{
    register_gold(2, "", "012");
    set_rules(3, "");
    ck_assert(!can_attest("01"));
    ck_assert_uint_eq(appoint(GOVERNORS, RAFT_EPOCH(0, "012")), VT_TX_DONE);
    ck_assert(!can_attest("0"));
    ck_assert(can_attest("01"));
}
END_TEST

START_TEST(governors_correct_an_epoch_that_the_parent_knows)
{
    begin_pbft();
    ck_assert_uint_eq(appoint("7", EPOCH(0, .validators = "0123")),
                      VT_TX_EPOCH_KNOWN);
    ck_assert_uint_eq(vote("012", EPOCH(16, .validators = "9")), VT_TX_DONE);
    ck_assert_uint_eq(appoint(GOVERNORS, EPOCH(0, .validators = "0123")),
                      VT_TX_DONE);
    ck_assert(!can_attest("9"));
    ck_assert_uint_eq(vote("012", EPOCH(0, .validators = "0123")), VT_TX_DONE);
    ck_assert(can_attest("012"));
}
END_TEST

/* It was recovered at 20 and attested 30 under version 2. In the second run,
 * successions have begun since, too late to list that recovery. */
START_TEST(governors_verify_a_recovery_that_was_never_reported)
{
    struct epoch e = EPOCH(2, .validators = "013", .earlier_recovery = 20);

    register_gold(2, "", "012");
    ck_assert(attest_height("012", 30));
    set_rules(3, "");
    if (_i == 1) {
        ck_assert_uint_eq(vote("012", EPOCH(40, .validators = "012")),
                          VT_TX_DONE);
    }
    e.verified_height = 19;
    ck_assert_uint_eq(appoint(GOVERNORS, e), VT_TX_RECOVERY_PAID);
    e.verified_height = 20;
    ck_assert_uint_eq(appoint(GOVERNORS, e), VT_TX_DONE);
    ck_assert_uint_eq(vote("013", e), VT_TX_DONE);
    ck_assert(attest_height("013", 31));
    /* Now that recoveries are reported, the heights alone decide. */
    e.recovered_at = e.verified_height = 25;
    ck_assert_uint_eq(appoint(GOVERNORS, e), VT_TX_RECOVERY_PAID);
}
END_TEST

/* ---- registrations ------------------------------------------------------- */

START_TEST(a_registration_must_match_the_genesis_file)
{
    static const char *const lists[] = {"012", "0129", "019", "01", "012"};
    const int list = _i / 2;

    weights[0] = list == 4 ? 100 : 1;
    register_gold(2 + (uint32_t)_i % 2, RAFT, lists[list]);
    ck_assert_int_eq(is_genuine(3, VT_QUORUM_MAJORITY), list == 0);
    ck_assert(!is_genuine(3, VT_QUORUM_TWO_THIRDS));
    ck_assert(!is_genuine(2, VT_QUORUM_TWO_THIRDS));
}
END_TEST

START_TEST(an_owner_cannot_hide_a_false_registration)
{
    register_gold(3, RAFT, "9");
    ck_assert(can_attest("9"));
    ck_assert_uint_eq(vote("9", RAFT_EPOCH(0, "012")), VT_TX_DONE);
    ck_assert(!is_genuine(3, VT_QUORUM_MAJORITY));
}
END_TEST

START_TEST(a_node_joins_after_the_validators_have_changed)
{
    register_gold((uint32_t)_i, "", "012");
    set_rules(3, "");
    ck_assert_uint_eq(vote("012", EPOCH(1, .validators = "345")), VT_TX_DONE);
    ck_assert(is_genuine(2, VT_QUORUM_MAJORITY));
    ck_assert(!is_genuine(3, VT_QUORUM_MAJORITY));
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        two_of_three_raft_validators_attest_from_version_3,
        a_subchain_counts_its_own_validators_likewise,
        a_majority_cannot_declare_itself_a_quorum,
        a_dead_raft_validator_is_replaced,
        missed_epochs_are_skipped,
        missed_epochs_are_followed_step_by_step,
        a_recovery_needs_its_governors_and_its_validators,
        a_governor_that_is_listed_by_its_ethereum_form_approves_nothing,
        a_recovery_is_not_replayed,
        validators_that_govern_cannot_sign_the_escrow_away,
        a_recovery_must_keep_what_was_attested,
        a_recovery_from_before_the_first_succession_stops_nothing,
        an_appointment_carries_the_quorum,
        governors_correct_an_epoch_that_the_parent_knows,
        an_owner_cannot_hide_a_false_registration,
        the_parents_governors_release_a_chain_of_version_2};
    Suite *suite = suite_create("successions");
    TCase *tcase = tcase_create("on the parent");

    tcase_add_checked_fixture(tcase, begin, end);
    tcase_set_timeout(tcase, 120);
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    tcase_add_loop_test(tcase, pbft_counts_heads_and_the_default_counts_weight,
                        0, 2);
    tcase_add_loop_test(
        tcase, an_attestation_names_validators_only_before_version_3, 2, 4);
    tcase_add_loop_test(tcase, a_quorum_reports_that_its_chain_has_diverged, 0,
                        2);
    tcase_add_loop_test(tcase, a_second_recovery_from_the_same_block_diverges,
                        0, 2);
    tcase_add_loop_test(tcase, a_recovery_below_an_accepted_one_diverges, 0, 2);
    tcase_add_loop_test(
        tcase, governors_verify_a_recovery_that_was_never_reported, 0, 2);
    tcase_add_loop_test(tcase, a_registration_must_match_the_genesis_file, 0,
                        10);
    tcase_add_loop_test(tcase, a_node_joins_after_the_validators_have_changed,
                        2, 4);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
