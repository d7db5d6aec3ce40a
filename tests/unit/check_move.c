/* SPDX-License-Identifier: Apache-2.0
 *
 * check_move.c - assets between a main chain and a subchain: each step by
 * itself, and many of them at random, lost, late and said again, with not a
 * unit more or less at the end.
 */
#include "unit/suite.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "base/status.h"
#include "chain/chain.h"
#include "ledger/ledger.h"
#include "ledger/rules.h"
#include "modules/bank/bank.h"
#include "modules/governance/governance.h"
#include "modules/moves/moves.h"
#include "modules/subchains/subchains.h"

#include <stdio.h>
#include <string.h>

#define MEMBERS 4u /* of the subchain; they come first, then who only owns */
#define PEOPLE 6u
#define ALICE 4u
#define BOB 5u
#define SUPPLY 1000u
#define MAIN 0u
#define GOLD 1u

struct side {
    struct vt_chain_config *config;
    struct vt_rules *rules;
    struct vt_state *state, *shown; /* now, and as the members vouch for */
    struct vt_hash id;
    uint64_t height, shown_height, shown_ms, now_ms;
    uint64_t nonces[PEOPLE];
};

static struct side sides[2];
static struct vt_address people[PEOPLE];
static uint8_t keys[PEOPLE][32];

static struct side *other_of(const struct side *s)
{
    return &sides[s == &sides[MAIN] ? GOLD : MAIN];
}

/* ---- blocks of one transaction ------------------------------------------- */

static struct vt_electorate electorate(void)
{
    static const uint64_t weights[MEMBERS] = {1, 1, 1, 1};

    return (struct vt_electorate){.members = people,
                                  .weights = weights,
                                  .count = MEMBERS,
                                  .scheme = VT_SCHEME_SCHNORR};
}

static uint32_t say(struct side *s, uint32_t who, uint16_t kind,
                    struct vt_view payload)
{
    struct vt_exec_block block = {.chain_id = s->id,
                                  .height = ++s->height,
                                  .time_ms = (int64_t)++s->now_ms,
                                  .parent_time_ms = (int64_t)s->now_ms - 1,
                                  .proposer = people[0],
                                  .now = electorate()};
    struct vt_tx tx = {.version = 1,
                       .chain_id = s->id,
                       .scheme = VT_SCHEME_SCHNORR,
                       .nonce = s->nonces[who],
                       .kind = kind,
                       .sender = people[who],
                       .payload = payload};
    const struct vt_receipt *receipts;
    struct vt_exec *x;
    struct vt_state *next;
    struct vt_hash root;
    size_t count;
    uint32_t code = 0;

    ck_assert_int_eq(vt_exec_new(s->rules, s->state, &block, &x), VT_OK);
    ck_assert_int_eq(vt_exec_tx(x, &tx, &code), VT_OK);
    s->nonces[who] += code == VT_TX_DONE || code >= VT_TX_NO_FUNDS;
    ck_assert_int_eq(vt_exec_finish(x, &next, &receipts, &count, &root), VT_OK);
    vt_exec_free(x);
    vt_state_unref(s->state);
    s->state = next;
    return code;
}

static uint32_t move(struct side *s, uint32_t who, struct vt_tx_move p)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    p.chain = other_of(s)->id;
    ck_assert_int_eq(vt_tx_move_encode(&p, &payload), VT_OK);
    code = say(s, who, VT_TX_MOVE, vt_buf_view(&payload));
    vt_buf_fini(&payload);
    return code;
}

/* ---- the steps ----------------------------------------------------------- */

static uint32_t send(struct side *s, uint32_t from, uint32_t to,
                     const struct vt_hash *asset, uint64_t amount,
                     uint64_t until_ms)
{
    return move(s, from,
                (struct vt_tx_move){.act = VT_MOVE_SEND,
                                    .to = people[to],
                                    .asset = *asset,
                                    .amount = vt_amount_u64(amount),
                                    .until_ms = until_ms});
}

/* Some members vouch over there for what s is now. */
static uint32_t vouch(struct side *s, uint32_t members)
{
    struct vt_tx_move p = {
        .act = VT_MOVE_VOUCH, .height = s->height, .time_ms = s->now_ms};
    uint32_t code = VT_TX_DONE;

    vt_state_root(s->state, &p.state);
    for (uint32_t i = 0; i < members && code == VT_TX_DONE; i++) {
        code = move(other_of(s), i, p);
    }
    if (members * 3 > MEMBERS * 2) {
        vt_state_unref(s->shown);
        s->shown = vt_state_ref(s->state);
        s->shown_height = s->height;
        s->shown_ms = s->now_ms;
    }
    return code;
}

/* With a proof of what the other side is shown to be. */
static uint32_t prove(struct side *s, enum vt_move_act act, uint64_t number,
                      uint64_t height)
{
    struct side *o = other_of(s);
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_tx_move p = {.act = act, .height = height, .number = number};
    struct vt_hash key;
    uint32_t code;

    if (act == VT_MOVE_CLAIM) {
        vt_moved_key(&s->id, number, &key);
    } else {
        vt_moved_arrived_key(&s->id, number, &key);
    }
    ck_assert_int_eq(vt_state_prove(o->shown, VT_LEDGER_LOG, &key, &proof),
                     VT_OK);
    p.proof = vt_buf_view(&proof);
    code = move(s, BOB, p);
    vt_buf_fini(&proof);
    return code;
}

static uint32_t claim(struct side *s, uint64_t number)
{
    return prove(s, VT_MOVE_CLAIM, number, other_of(s)->shown_height);
}

static uint32_t give_back(struct side *s, uint64_t number)
{
    return prove(s, VT_MOVE_RETURN, number, other_of(s)->shown_height);
}

/* ---- looking ------------------------------------------------------------- */

static uint64_t owns(const struct side *s, uint32_t who,
                     const struct vt_hash *asset)
{
    struct vt_amount amount;

    ck_assert_int_eq(vt_balance_get(s->state, &people[who], asset, &amount),
                     VT_OK);
    return amount.lo;
}

static uint64_t locked(const struct side *s)
{
    struct vt_account account;
    struct vt_address escrow;

    vt_moved_escrow(&other_of(s)->id, &escrow);
    ck_assert_int_eq(vt_account_get(s->state, &escrow, &account), VT_OK);
    return account.token.lo;
}

/* The main chain's token as the subchain knows it. */
static struct vt_hash abroad(void)
{
    struct vt_hash id;

    vt_moved_asset(&sides[MAIN].id, &vt_asset_token, &id);
    return id;
}

/* ---- before and after ---------------------------------------------------- */

static void begin_side(struct side *s, uint8_t id, const char *text)
{
    struct vt_err err = VT_ERR_INIT;

    memset(s, 0, sizeof *s);
    s->id.b[0] = id;
    s->now_ms = 1000000;
    ck_assert_msg(vt_chain_config_load_text("t.ini", text, strlen(text),
                                            &s->config, &err) == VT_OK &&
                      vt_rules_new(s->config, &s->rules, &err) == VT_OK &&
                      vt_rules_genesis(s->rules, &s->state, &err) == VT_OK,
                  "%s", err.text);
    s->shown = vt_state_ref(s->state);
}

static void register_gold(void)
{
    struct vt_buf members = VT_BUF_INIT(4096);
    struct vt_buf list = VT_BUF_INIT(4096);
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch p = {.member_count = MEMBERS};
    struct vt_tx_subchain s = {.act = VT_SUBCHAIN_REGISTER,
                               .name = vt_view_str("gold"),
                               .chain = sides[GOLD].id};

    for (uint32_t i = 0; i < MEMBERS; i++) {
        static const char *const names[MEMBERS] = {"n1", "n2", "n3", "n4"};
        const struct vt_switch_member m = {vt_view_str(names[i]),
                                           vt_view_of(keys[i], 32), 1};

        (void)vt_switch_member_encode(&m, &list);
    }
    p.members = vt_buf_view(&list);
    ck_assert_int_eq(vt_tx_switch_encode(&p, &members), VT_OK);
    s.members = vt_buf_view(&members);
    ck_assert_int_eq(vt_tx_subchain_encode(&s, &payload), VT_OK);
    ck_assert_uint_eq(
        say(&sides[MAIN], ALICE, VT_TX_SUBCHAIN, vt_buf_view(&payload)),
        VT_TX_DONE);
    vt_buf_fini(&members);
    vt_buf_fini(&list);
    vt_buf_fini(&payload);
}

static void begin(void)
{
    char text[512];
    char alice[91];

    for (uint32_t i = 0; i < PEOPLE; i++) {
        keys[i][0] = (uint8_t)(i + 1);
        vt_address_from_key(VT_SCHEME_SCHNORR, vt_view_of(keys[i], 32),
                            &people[i]);
    }
    (void)vt_address_format("vt", &people[ALICE], alice);
    (void)snprintf(text, sizeof text,
                   "[chain]\nname = main\nconsensus = pbft\n"
                   "genesis_time = 1000000\n"
                   "[economy]\ntoken_supply = 1000\ntoken_decimals = 0\n"
                   "burn_rate = 0\n[genesis]\n%s = 1000 BVC\n",
                   alice);
    begin_side(&sides[MAIN], 1, text);
    (void)snprintf(text, sizeof text,
                   "[chain]\nname = gold\nparent = main\nconsensus = pbft\n"
                   "genesis_time = 1000000\n"
                   "[economy]\ntoken = GLD\ntoken_supply = 1000\n"
                   "token_decimals = 0\ngas = GGAS\nburn_rate = 0\n"
                   "[genesis]\n%s = 1000 GLD\n",
                   alice);
    begin_side(&sides[GOLD], 2, text);
    register_gold();
}

static void end(void)
{
    for (int i = 0; i < 2; i++) {
        vt_state_unref(sides[i].state);
        vt_state_unref(sides[i].shown);
        vt_rules_free(sides[i].rules);
        vt_chain_config_free(sides[i].config);
    }
}

/* ---- one after the other ------------------------------------------------- */

START_TEST(there_and_back)
{
    struct side *main_side = &sides[MAIN];
    struct side *gold = &sides[GOLD];
    struct vt_hash id = abroad();

    ck_assert_uint_eq(
        send(main_side, ALICE, BOB, &vt_asset_token, 300, 2000000), VT_TX_DONE);
    ck_assert_uint_eq(owns(main_side, ALICE, &vt_asset_token), SUPPLY - 300);
    ck_assert_uint_eq(locked(main_side), 300);
    ck_assert_uint_eq(vouch(main_side, 4), VT_TX_DONE);
    ck_assert_uint_eq(claim(gold, 0), VT_TX_DONE);
    ck_assert_uint_eq(owns(gold, BOB, &id), 300);

    ck_assert_uint_eq(send(gold, BOB, ALICE, &id, 120, 2000000), VT_TX_DONE);
    ck_assert_uint_eq(owns(gold, BOB, &id), 180);
    ck_assert_uint_eq(vouch(gold, 4), VT_TX_DONE);
    ck_assert_uint_eq(claim(main_side, 0), VT_TX_DONE);
    ck_assert_uint_eq(owns(main_side, ALICE, &vt_asset_token), SUPPLY - 180);
    ck_assert_uint_eq(locked(main_side), 180);
}
END_TEST

START_TEST(nothing_arrives_twice_or_without_a_quorum)
{
    struct side *main_side = &sides[MAIN];
    struct side *gold = &sides[GOLD];

    ck_assert_uint_eq(send(main_side, ALICE, BOB, &vt_asset_token, 5, 2000000),
                      VT_TX_DONE);
    ck_assert_uint_eq(vouch(main_side, 2), VT_TX_DONE);
    ck_assert_uint_eq(prove(gold, VT_MOVE_CLAIM, 0, main_side->height),
                      VT_TX_NOT_VOUCHED);
    ck_assert_uint_eq(vouch(main_side, 1), VT_TX_VOUCHED);
    ck_assert_uint_eq(say(main_side, BOB, VT_TX_READY, vt_view_of("", 0)),
                      VT_TX_BAD_PAYLOAD);
    ck_assert_uint_eq(vouch(main_side, 3), VT_TX_DONE);
    ck_assert_uint_eq(claim(gold, 1), VT_TX_BAD_PROOF);
    ck_assert_uint_eq(claim(gold, 0), VT_TX_DONE);
    ck_assert_uint_eq(claim(gold, 0), VT_TX_MOVE_OVER);
    ck_assert_uint_eq(
        move(gold, BOB, (struct vt_tx_move){.act = VT_MOVE_VOUCH}),
        VT_TX_NOT_MEMBER);
}
END_TEST

/* Alice gets it, though Bob brings the proof. */
START_TEST(an_arrival_concerns_who_gets_it)
{
    struct side *main_side = &sides[MAIN];
    struct side *gold = &sides[GOLD];
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {
        .kind = VT_TX_MOVE, .chain_id = gold->id, .sender = people[BOB]};
    struct vt_tx_move claimed = {.act = VT_MOVE_CLAIM, .chain = main_side->id};
    struct vt_concern concern;
    struct vt_hash key;

    ck_assert_uint_eq(
        send(main_side, ALICE, ALICE, &vt_asset_token, 5, 2000000), VT_TX_DONE);
    ck_assert_uint_eq(vouch(main_side, 4), VT_TX_DONE);
    vt_moved_key(&gold->id, 0, &key);
    ck_assert_int_eq(
        vt_state_prove(main_side->shown, VT_LEDGER_LOG, &key, &proof), VT_OK);
    claimed.proof = vt_buf_view(&proof);
    ck_assert_int_eq(vt_tx_move_encode(&claimed, &payload), VT_OK);
    tx.payload = vt_buf_view(&payload);
    vt_concern_address(&people[ALICE], &concern);
    ck_assert(vt_concern_is_of(&concern, &tx));
    vt_moved_asset(&main_side->id, &vt_asset_token, &key);
    vt_concern_asset(&key, &concern);
    ck_assert(vt_concern_is_of(&concern, &tx));
    vt_concern_address(&people[0], &concern);
    ck_assert(!vt_concern_is_of(&concern, &tx));
    vt_buf_fini(&proof);
    vt_buf_fini(&payload);
}
END_TEST

START_TEST(what_is_late_comes_back_and_does_not_arrive)
{
    struct side *main_side = &sides[MAIN];
    struct side *gold = &sides[GOLD];

    ck_assert_uint_eq(
        send(main_side, ALICE, BOB, &vt_asset_token, 7, main_side->now_ms + 9),
        VT_TX_DONE);
    (void)vouch(main_side, 4);
    (void)vouch(gold, 4);
    ck_assert_uint_eq(give_back(main_side, 0), VT_TX_MOVE_EARLY);
    gold->now_ms += 20;
    ck_assert_uint_eq(claim(gold, 0), VT_TX_MOVE_LATE);
    (void)vouch(gold, 4);
    ck_assert_uint_eq(give_back(main_side, 0), VT_TX_DONE);
    ck_assert_uint_eq(give_back(main_side, 0), VT_TX_MOVE_OVER);
    ck_assert_uint_eq(owns(main_side, ALICE, &vt_asset_token), SUPPLY);
    ck_assert_uint_eq(locked(main_side), 0);
}
END_TEST

START_TEST(what_nobody_could_spend_comes_back_from_version_3)
{
    struct side *main_side = &sides[MAIN];
    struct side *gold = &sides[GOLD];
    struct vt_tx_move p = {.act = VT_MOVE_SEND,
                           .to = vt_address_outside,
                           .amount = vt_amount_u64(7),
                           .until_ms = main_side->now_ms + 20};

    main_side->rules->version = gold->rules->version = 3;
    ck_assert_uint_eq(move(main_side, ALICE, p), VT_TX_DEAD_RECIPIENT);
    p.to = (struct vt_address){{0, 7}}; /* It might be a contract there. */
    ck_assert_uint_eq(move(main_side, ALICE, p), VT_TX_DONE);
    (void)vouch(main_side, 4);
    ck_assert_uint_eq(claim(gold, 0), VT_TX_MOVE_UNDELIVERABLE);
    gold->now_ms += 30;
    ck_assert_uint_eq(claim(gold, 0), VT_TX_MOVE_LATE);
    (void)vouch(gold, 4);
    ck_assert_uint_eq(give_back(main_side, 0), VT_TX_DONE);
    ck_assert_uint_eq(owns(main_side, ALICE, &vt_asset_token), SUPPLY);
}
END_TEST

START_TEST(what_arrived_does_not_come_back)
{
    struct side *main_side = &sides[MAIN];
    struct side *gold = &sides[GOLD];

    ck_assert_uint_eq(
        send(main_side, ALICE, BOB, &vt_asset_token, 7, main_side->now_ms + 99),
        VT_TX_DONE);
    (void)vouch(main_side, 4);
    ck_assert_uint_eq(claim(gold, 0), VT_TX_DONE);
    gold->now_ms += 200;
    (void)vouch(gold, 4);
    ck_assert_uint_eq(give_back(main_side, 0), VT_TX_MOVE_OVER);
}
END_TEST

START_TEST(a_chain_that_lies_gets_what_was_locked_for_it_and_no_more)
{
    struct side *main_side = &sides[MAIN];
    struct side *gold = &sides[GOLD];
    struct vt_hash id = abroad();

    ck_assert_uint_eq(send(main_side, ALICE, BOB, &vt_asset_token, 5, 2000000),
                      VT_TX_DONE);
    (void)vouch(main_side, 4);
    ck_assert_uint_eq(claim(gold, 0), VT_TX_DONE);
    /* its members vouch for a ledger where the same left again and again */
    for (int i = 0; i < 2; i++) {
        struct vt_state *before = vt_state_ref(gold->state);

        ck_assert_uint_eq(send(gold, BOB, BOB, &id, 5, 2000000), VT_TX_DONE);
        (void)vouch(gold, 4);
        if (i == 0) {
            ck_assert_uint_eq(claim(main_side, 0), VT_TX_DONE);
        } else {
            ck_assert_uint_eq(claim(main_side, 0), VT_TX_MOVE_OVER);
        }
        vt_state_unref(gold->state);
        gold->state = before;
        gold->nonces[BOB]--;
    }
    ck_assert_uint_eq(locked(main_side), 0);
}
END_TEST

/* ---- at random ----------------------------------------------------------- */

static uint64_t luck_state;

static uint64_t luck(uint64_t below)
{
    luck_state = luck_state * 6364136223846793005u + 1442695040888963407u;
    return (luck_state >> 33) % below;
}

/* Of this side's token: what left and did not arrive, or left for home. */
static uint64_t under_way(const struct side *from, int is_home)
{
    const struct side *to = other_of(from);
    uint64_t count = 0;
    uint64_t sum = 0;

    ck_assert_int_eq(vt_moved_count_get(from->state, &to->id, 0, &count),
                     VT_OK);
    for (uint64_t i = 0; i < count; i++) {
        struct vt_moved m;

        ck_assert_int_eq(vt_moved_get(from->state, &to->id, i, &m), VT_OK);
        if (m.flags == (is_home ? VT_MOVED_HOME : 0) &&
            !vt_moved_arrived(to->state, &from->id, i, NULL)) {
            sum += m.amount.lo;
        }
    }
    return sum;
}

static void nothing_is_lost(void)
{
    for (int i = 0; i < 2; i++) {
        const struct side *s = &sides[i];
        const struct side *o = other_of(s);
        struct vt_amount total;
        struct vt_asset asset;
        struct vt_hash id;
        uint64_t abroad_now = 0;

        ck_assert_int_eq(vt_ledger_total(s->state, &vt_asset_token, &total),
                         VT_OK);
        ck_assert_uint_eq(total.lo, SUPPLY);
        vt_moved_asset(&s->id, &vt_asset_token, &id);
        if (vt_asset_find(o->rules, o->state, &id, &asset) == VT_OK) {
            abroad_now = asset.supply.lo;
        }
        ck_assert_uint_eq(locked(s),
                          abroad_now + under_way(s, 0) + under_way(o, 1));
    }
}

static void send_something(struct side *s)
{
    uint32_t who = luck(2) == 0 ? ALICE : BOB;
    struct vt_hash id = vt_asset_token;
    uint64_t amount;

    if (luck(2) == 0) {
        vt_moved_asset(&other_of(s)->id, &vt_asset_token, &id);
    }
    amount = owns(s, who, &id);
    if (amount > 0) {
        (void)send(s, who, luck(2) == 0 ? ALICE : BOB, &id,
                   1 + luck(amount < 50 ? amount : 50), s->now_ms + luck(80));
    }
}

static void one_step(void)
{
    struct side *s = &sides[luck(2)];
    uint64_t sent = 0;

    (void)vt_moved_count_get(other_of(s)->state, &s->id, 0, &sent);
    switch (luck(8)) {
    case 0:
    case 1:
        send_something(s);
        break;
    case 2:
    case 3: /* some are down */
        (void)vouch(s, 2 + (uint32_t)luck(3));
        break;
    case 4:
    case 5: /* perhaps of another height, perhaps again */
        (void)prove(s, VT_MOVE_CLAIM, luck(sent + 1),
                    other_of(s)->shown_height + (luck(8) == 0));
        break;
    case 6:
        (void)vt_moved_count_get(s->state, &other_of(s)->id, 0, &sent);
        (void)give_back(s, luck(sent + 1));
        break;
    default:
        s->now_ms += luck(40);
    }
}

/* All that is late comes back. */
static void settle(void)
{
    for (int i = 0; i < 2; i++) {
        sides[i].now_ms += 1000;
    }
    for (int i = 0; i < 2; i++) {
        struct side *s = &sides[i];
        uint64_t sent = 0;

        /* a new height: some may have spoken for this one */
        (void)say(other_of(s), BOB, VT_TX_READY, vt_view_of("", 0));
        ck_assert_uint_eq(vouch(other_of(s), 4), VT_TX_DONE);
        (void)vt_moved_count_get(s->state, &other_of(s)->id, 0, &sent);
        for (uint64_t k = 0; k < sent; k++) {
            (void)give_back(s, k);
        }
    }
}

START_TEST(whatever_is_lost_late_or_said_again_the_sums_stay)
{
    luck_state = (uint64_t)_i + 1;
    for (int i = 0; i < 800; i++) {
        one_step();
        nothing_is_lost();
    }
    settle();
    nothing_is_lost();
    for (int i = 0; i < 2; i++) {
        ck_assert_uint_eq(under_way(&sides[i], 0) + under_way(&sides[i], 1), 0);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        there_and_back,
        nothing_arrives_twice_or_without_a_quorum,
        an_arrival_concerns_who_gets_it,
        what_is_late_comes_back_and_does_not_arrive,
        what_nobody_could_spend_comes_back_from_version_3,
        what_arrived_does_not_come_back,
        a_chain_that_lies_gets_what_was_locked_for_it_and_no_more,
    };
    Suite *suite = suite_create("moves");
    TCase *tcase = tcase_create("between two chains");

    tcase_add_checked_fixture(tcase, begin, end);
    tcase_set_timeout(tcase, 120);
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    tcase_add_loop_test(
        tcase, whatever_is_lost_late_or_said_again_the_sums_stay, 0, 12);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
