/* SPDX-License-Identifier: Apache-2.0
 *
 * check_channel.c - who may receive a chain's data: lists from text, whom they
 * admit, and how governors change them.
 */
#include "unit/suite.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "base/status.h"
#include "modules/channels/channels.h"
#include "modules/governance/governance.h"

#include <string.h>

#define GOVERNORS 3u /* the next one is a stranger */

static struct vt_chain_config *config;
static struct vt_rules *rules;
static struct vt_state *state;
static struct vt_address people[GOVERNORS + 1];
static uint64_t nonces[GOVERNORS + 1];
static uint64_t height, epoch;
static uint32_t admitted; /* what the mempool said of the last one sent */

/* With governors, or with the same as members of the chain. */
static void begin(int has_governors, const char *channel)
{
    struct vt_buf text = VT_BUF_INIT(8192);
    struct vt_err err = VT_ERR_INIT;

    (void)vt_buf_printf(&text,
                        "[chain]\nname = t\nconsensus = pbft\n"
                        "genesis_time = 1\n%s[governors]\n",
                        channel);
    for (uint32_t i = 0; i <= GOVERNORS; i++) {
        const uint8_t key[32] = {(uint8_t)(i + 1)};
        char shown[91];

        vt_address_from_key(VT_SCHEME_SCHNORR, vt_view_of(key, 32), &people[i]);
        nonces[i] = 0;
        (void)vt_address_format("vt", &people[i], shown);
        if (has_governors && i < GOVERNORS) {
            (void)vt_buf_printf(&text, "g%u = %s\n", i, shown);
        }
    }
    ck_assert_msg(vt_chain_config_load_text("t.ini", vt_buf_text(&text),
                                            text.len, &config, &err) == VT_OK &&
                      vt_rules_new(config, &rules, &err) == VT_OK &&
                      vt_rules_genesis(rules, &state, &err) == VT_OK,
                  "%s", err.text);
    vt_buf_fini(&text);
    height = epoch = 0;
}

static void end(void)
{
    vt_state_unref(state);
    vt_rules_free(rules);
    vt_chain_config_free(config);
}

static struct vt_buf policy(int is_listed, const char *organisations,
                            const char *roles, const char *certificates)
{
    const struct vt_channel_text text = {
        .is_listed = is_listed, .names = {organisations, roles, certificates}};
    struct vt_buf out = VT_BUF_INIT(VT_CHANNEL_POLICY_MAX);
    struct vt_err err = VT_ERR_INIT;

    ck_assert_msg(vt_channel_from_text(&text, &out, &err) == VT_OK, "%s",
                  err.text);
    return out;
}

/* In a block of its own. Also what the mempool thinks of it. */
static uint32_t send(uint32_t who, struct vt_view payload)
{
    static uint64_t weights[GOVERNORS] = {1, 1, 1};
    const uint64_t at = height + 1;
    const struct vt_exec_block block = {.chain_id = {{9}},
                                        .height = at,
                                        .time_ms = (int64_t)at,
                                        .parent_time_ms = (int64_t)at,
                                        .proposer = people[0],
                                        .now = {.members = people,
                                                .weights = weights,
                                                .count = GOVERNORS,
                                                .scheme = VT_SCHEME_SCHNORR,
                                                .epoch = epoch}};
    const struct vt_tx tx = {.chain_id = {{9}},
                             .scheme = VT_SCHEME_SCHNORR,
                             .nonce = nonces[who]++,
                             .kind = VT_TX_CHANNEL,
                             .sender = people[who],
                             .payload = payload};
    const uint32_t early = vt_ledger_admit_to(rules, state, &block, &tx);
    const struct vt_receipt *receipts;
    struct vt_exec *exec;
    struct vt_state *next;
    struct vt_hash root;
    uint32_t code;
    size_t count;

    ck_assert_int_eq(vt_exec_new(rules, state, &block, &exec), VT_OK);
    ck_assert_int_eq(vt_exec_tx(exec, &tx, &code), VT_OK);
    ck_assert_int_eq(vt_exec_finish(exec, &next, &receipts, &count, &root),
                     VT_OK);
    vt_exec_free(exec);
    vt_state_unref(state);
    state = next;
    height = at;
    ck_assert_uint_eq(code,
                      early == VT_TX_NEEDS_UPGRADE ? VT_TX_BAD_PAYLOAD : early);
    admitted = early;
    return code;
}

static int is_in_force(const struct vt_buf *want)
{
    struct vt_view have;

    ck_assert_int_eq(vt_channel_get(rules, state, &have), VT_OK);
    return vt_view_eq(have, vt_buf_view(want));
}

static uint32_t agreed(void)
{
    struct vt_motion next;
    vt_status status = vt_channel_next_get(state, &next);
    uint32_t count = vt_switch_count_bits(next.approved);

    ck_assert(status == VT_OK || status == VT_E_NOTFOUND);
    return count;
}

/* ---- whom it admits ------------------------------------------------------ */

static const struct {
    int is_listed;
    const char *lists[VT_CHANNEL_LISTS];
    struct vt_channel_subject who;
    int want;
} cases[] = {
    {0, {"", "", ""}, {"n1", "", ""}, 1},
    {1, {"", "", ""}, {"n1", "Acme", "data"}, 0},
    {1, {"", "", "n10, n1"}, {"n1", "", ""}, 1},
    {1, {"", "", "n10, n2"}, {"n1", "", ""}, 0},
    {1, {"Globex, Acme Ltd", "", ""}, {"n1", "Acme Ltd", ""}, 1},
    {1, {"Globex, Acme Ltd", "", ""}, {"n1", "Acme", ""}, 0},
    {1, {"Globex, Acme Ltd", "", ""}, {"n1", "", "data"}, 0},
    {1, {"Acme", "data", ""}, {"n1", "Acme", "consensus,data"}, 1},
    {1, {"Acme", "data", ""}, {"n1", "Acme", "consensus"}, 0},
    {1, {"Acme", "data", ""}, {"n1", "Globex", "data"}, 0},
    {1, {"", "data", ""}, {"n1", "Globex", "data"}, 1},
    {1, {"北京示例银行，Müller", "", ""}, {"n1", "Müller", ""}, 1},
    {1, {"\"Acme Co., Ltd.\"", "", ""}, {"n1", "Acme Co., Ltd.", ""}, 1},
    {1, {"\"Acme Co., Ltd.\"", "", ""}, {"n1", "Ltd.", ""}, 0},
    {1, {"Acme", "data", "n1"}, {"n1", "Globex", ""}, 1},
};

START_TEST(a_policy_admits_whom_it_names)
{
    struct vt_buf made = policy(cases[_i].is_listed, cases[_i].lists[0],
                                cases[_i].lists[1], cases[_i].lists[2]);
    struct vt_tx_channel p;

    ck_assert_int_eq(vt_tx_channel_decode(vt_buf_view(&made), &p), VT_OK);
    ck_assert_int_eq(vt_channel_admits(&p, &cases[_i].who), cases[_i].want);
    vt_buf_fini(&made);
}
END_TEST

START_TEST(lists_that_cannot_be_are_refused_with_the_cure)
{
    static const struct {
        struct vt_channel_text text;
        const char *want;
    } bad[] = {
        {{0, {"Acme", "", ""}, 0}, "say access = listed"},
        {{1, {"Acme, Acme", "", ""}, 0}, "organisations: 'Acme' is there"},
        {{1, {"", "", "b\xc3\xbcro"}, 0}, "printable ASCII"},
        {{1,
          {"", "",
           "a2345678901234567890123456789012345678901234567890123456789"
           "012345"},
          0},
         "longer than 64"}};
    struct vt_buf out = VT_BUF_INIT(VT_CHANNEL_POLICY_MAX);

    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        struct vt_err err = VT_ERR_INIT;

        ck_assert_int_eq(vt_channel_from_text(&bad[i].text, &out, &err),
                         VT_E_INVALID);
        ck_assert_msg(strstr(err.text, bad[i].want) != NULL, "%s", err.text);
    }
    vt_buf_fini(&out);
}
END_TEST

/* ---- changing it --------------------------------------------------------- */

START_TEST(it_begins_as_the_configuration_says)
{
    struct vt_buf open = policy(0, "", "", "");
    struct vt_buf listed = policy(1, "Acme", "data", "n7");
    struct vt_buf open_text = VT_BUF_INIT(65536);
    struct vt_buf listed_text = VT_BUF_INIT(65536);
    static const struct vt_view none = {NULL, 0};

    begin(1, "");
    ck_assert(is_in_force(&open));
    ck_assert_int_eq(vt_chain_config_canonical(config, none, &open_text),
                     VT_OK);
    end();
    begin(1, "[channel]\naccess = listed\norganisations = Acme\n"
             "roles = data\ncertificates = n7\n");
    ck_assert(is_in_force(&listed));
    ck_assert_int_eq(vt_chain_config_canonical(config, none, &listed_text),
                     VT_OK);
    end();
    /* equal on all nodes; and open chains have the text they always had */
    ck_assert_ptr_nonnull(
        strstr(vt_buf_text(&listed_text), "channel.organisations=Acme\n"));
    ck_assert_ptr_null(strstr(vt_buf_text(&open_text), "channel.access"));
    vt_buf_fini(&open_text);
    vt_buf_fini(&listed_text);
    vt_buf_fini(&open);
    vt_buf_fini(&listed);
}
END_TEST

START_TEST(it_changes_when_enough_governors_say_the_same)
{
    struct vt_buf open = policy(0, "", "", "");
    struct vt_buf one = policy(1, "", "", "n7");
    struct vt_buf other = policy(1, "", "", "n8");

    begin(1, "");
    ck_assert_uint_eq(send(0, vt_buf_view(&one)), VT_TX_DONE);
    ck_assert_uint_eq(send(0, vt_buf_view(&one)), VT_TX_DONE); /* no new vote */
    ck_assert_uint_eq(agreed(), 1);
    ck_assert_uint_eq(send(1, vt_buf_view(&other)), VT_TX_DONE);
    ck_assert_uint_eq(agreed(), 1); /* another one took its place */
    ck_assert(is_in_force(&open));
    ck_assert_uint_eq(send(2, vt_buf_view(&other)), VT_TX_DONE);
    ck_assert(is_in_force(&other));
    ck_assert_uint_eq(agreed(), 0);
    ck_assert_uint_eq(send(0, vt_buf_view(&one)), VT_TX_DONE);
    ck_assert_uint_eq(send(1, vt_buf_view(&one)), VT_TX_DONE);
    ck_assert(is_in_force(&one));
    end();
    vt_buf_fini(&open);
    vt_buf_fini(&one);
    vt_buf_fini(&other);
}
END_TEST

static const char *const newer_names[] = {
    "北京示例银行", "\"Acme Co., Ltd.\"",
    "a2345678901234567890123456789012345678901234567890123456789012345"};

START_TEST(newer_names_need_rule_version_2)
{
    for (size_t i = 0; i < sizeof newer_names / sizeof newer_names[0]; i++) {
        struct vt_buf open = policy(0, "", "", "");
        struct vt_buf wanted = policy(1, newer_names[i], "", "");

        begin(1, "");
        for (uint32_t who = 0; who <= GOVERNORS; who++) {
            ck_assert_uint_eq(send(who, vt_buf_view(&wanted)),
                              VT_TX_BAD_PAYLOAD);
            ck_assert_uint_eq(admitted, VT_TX_NEEDS_UPGRADE);
        }
        ck_assert(is_in_force(&open));
        end();
        begin(1, "rules = 2\n");
        ck_assert_uint_eq(send(0, vt_buf_view(&wanted)), VT_TX_DONE);
        ck_assert_uint_eq(send(1, vt_buf_view(&wanted)), VT_TX_DONE);
        ck_assert(is_in_force(&wanted));
        end();
        vt_buf_fini(&open);
        vt_buf_fini(&wanted);
    }
}
END_TEST

START_TEST(escapes_fit_rule_version_1)
{
    static const char *const literal[] = {"A\\41", "A\\2c", "A\\", "A\\2",
                                          "\\E5"};
    const struct vt_channel_text text = {
        .is_listed = 1,
        .names = {"\\E5\\8C\\97\\E4\\BA\\AC\\E7\\A4\\BA"
                  "\\E4\\BE\\8B\\E9\\93\\B6\\E8\\A1\\8C, A\\5C\\2C B",
                  "", ""}};
    struct vt_buf wanted = VT_BUF_INIT(VT_CHANNEL_POLICY_MAX);
    uint8_t room[VT_CHANNEL_NAME_MAX];
    struct vt_tx_channel p;
    struct vt_view name;

    ck_assert_int_eq(vt_channel_from_text(&text, &wanted, NULL), VT_OK);
    begin(1, "");
    ck_assert_uint_eq(send(0, vt_buf_view(&wanted)), VT_TX_DONE);
    end();
    ck_assert_int_eq(vt_tx_channel_decode(vt_buf_view(&wanted), &p), VT_OK);
    ck_assert(vt_channel_admits(
        &p, &(struct vt_channel_subject){"n", "北京示例银行", ""}));
    ck_assert(
        vt_channel_admits(&p, &(struct vt_channel_subject){"n", "A\\, B", ""}));
    ck_assert(
        !vt_channel_admits(&p, &(struct vt_channel_subject){"n", "北京", ""}));
    ck_assert(vt_channel_organisation_take(&p.organisations, &name));
    ck_assert(vt_view_eq(name, vt_view_str("A\\5C\\2C B")));
    ck_assert(vt_view_eq(vt_organisation_unescape(name, room),
                         vt_view_str("A\\, B")));
    for (size_t i = 0; i < sizeof literal / sizeof literal[0]; i++) {
        name = vt_view_str(literal[i]);
        ck_assert(vt_view_eq(vt_organisation_unescape(name, room), name));
    }
    vt_buf_fini(&wanted);
}
END_TEST

START_TEST(quotes_in_a_genesis_file_need_rule_version_2)
{
    struct vt_buf split = policy(1, "\"\"\"A\", \"B\"\"\", C", "", "");
    struct vt_buf whole = policy(1, "\"A, B\", C", "", "");

    begin(1, "[channel]\naccess = listed\norganisations = \"A, B\", C\n");
    ck_assert(is_in_force(&split));
    end();
    begin(
        1,
        "rules = 2\n[channel]\naccess = listed\norganisations = \"A, B\", C\n");
    ck_assert(is_in_force(&whole));
    end();
    vt_buf_fini(&split);
    vt_buf_fini(&whole);
}
END_TEST

START_TEST(members_decide_where_nobody_governs)
{
    struct vt_buf one = policy(1, "", "", "n7");

    begin(0, "");
    ck_assert_uint_eq(send(0, vt_buf_view(&one)), VT_TX_DONE);
    ck_assert_uint_eq(send(1, vt_buf_view(&one)), VT_TX_DONE);
    epoch++; /* number 1 may be somebody else now */
    ck_assert_uint_eq(send(2, vt_buf_view(&one)), VT_TX_DONE);
    ck_assert(!is_in_force(&one));
    ck_assert_uint_eq(send(0, vt_buf_view(&one)), VT_TX_DONE);
    ck_assert_uint_eq(send(1, vt_buf_view(&one)), VT_TX_DONE);
    ck_assert(is_in_force(&one));
    end();
    vt_buf_fini(&one);
}
END_TEST

START_TEST(strangers_and_malformed_lists_change_nothing)
{
    struct vt_buf open = policy(0, "", "", "");
    struct vt_buf one = policy(1, "", "", "n7");

    begin(1, "");
    ck_assert_uint_eq(send(GOVERNORS, vt_buf_view(&one)), VT_TX_NOT_GOVERNOR);
    for (size_t cut = 0; cut < one.len; cut++) {
        ck_assert_uint_eq(send(0, vt_view_of(one.data, cut)),
                          VT_TX_BAD_PAYLOAD);
    }
    one.data[0] = 2;
    ck_assert_uint_eq(send(0, vt_buf_view(&one)), VT_TX_BAD_PAYLOAD);
    one.data[0] = 0; /* open, and yet a name */
    ck_assert_uint_eq(send(0, vt_buf_view(&one)), VT_TX_BAD_PAYLOAD);
    ck_assert(is_in_force(&open));
    end();
    vt_buf_fini(&open);
    vt_buf_fini(&one);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        lists_that_cannot_be_are_refused_with_the_cure,
        it_begins_as_the_configuration_says,
        it_changes_when_enough_governors_say_the_same,
        newer_names_need_rule_version_2,
        escapes_fit_rule_version_1,
        quotes_in_a_genesis_file_need_rule_version_2,
        members_decide_where_nobody_governs,
        strangers_and_malformed_lists_change_nothing};
    Suite *suite = suite_create("ledger channel");
    TCase *admits = tcase_create("admits");

    tcase_add_loop_test(admits, a_policy_admits_whom_it_names, 0,
                        sizeof cases / sizeof cases[0]);
    suite_add_tcase(suite, admits);
    VT_SUITE_ADD(suite, "channel", tests);
    return vt_suite_run(suite);
}
