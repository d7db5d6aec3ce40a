/* SPDX-License-Identifier: Apache-2.0
 *
 * check_exit.c - the rules of an exit, on two ledgers with one clock. The
 * subchain has one validator. Alice owns it, and she and Bob govern the parent.
 */
#include <vt/signature.h>

#include "base/bytes.h"
#include "base/status.h"
#include "ledger/module.h"
#include "modules/bank/bank.h"
#include "modules/moves/exit.h"
#include "modules/subchains/subchains.h"
#include "unit/suite.h"

#include <stdio.h>

enum person { VALIDATOR, ALICE, BOB, CAROL, PEOPLE };

#define SUPPLY 1000u
#define WIND_DOWN_MS 10000u
#define CHALLENGE_MS 100000u
#define DEADLINE_MS 1000u /* of a transfer */

struct ledger {
    struct vt_chain_config *config;
    struct vt_rules *rules;
    struct vt_state *state, *attested;
    struct vt_hash id;
    uint64_t height, time_ms, attested_height;
};

static struct ledger parent, gold;
static struct vt_address people[PEOPLE];
static uint8_t keys[PEOPLE][32];
static struct vt_hash voucher; /* of the parent's token */
static uint64_t now_ms;

/* ---- blocks -------------------------------------------------------------- */

/* Without a record the block is empty. The fee is zero. */
static uint32_t send(struct ledger *l, enum person who, uint16_t kind,
                     const void *record)
{
    static const uint64_t weight = 1;
    const struct vt_exec_block block = {.chain_id = l->id,
                                        .height = ++l->height,
                                        .time_ms = (int64_t)++now_ms,
                                        .parent_time_ms = (int64_t)l->time_ms,
                                        .proposer = people[VALIDATOR],
                                        .now = {.members = people,
                                                .weights = &weight,
                                                .count = 1,
                                                .scheme = VT_SCHEME_SCHNORR}};
    struct vt_tx tx = {.version = 1,
                       .chain_id = l->id,
                       .scheme = VT_SCHEME_SCHNORR,
                       .kind = kind,
                       .sender = people[who]};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    const struct vt_receipt *receipts;
    struct vt_account account;
    struct vt_exec *x;
    struct vt_hash root;
    uint32_t code = VT_TX_DONE;
    size_t count;

    (void)vt_account_get(l->state, &tx.sender, &account);
    tx.nonce = account.nonce;
    ck_assert_int_eq(vt_exec_new(l->rules, l->state, &block, &x), VT_OK);
    if (record != NULL) {
        ck_assert_int_eq(
            vt_record_encode(vt_tx_type_find(kind)->record, record, &payload),
            VT_OK);
        tx.payload = vt_buf_view(&payload);
        ck_assert_int_eq(vt_exec_tx(x, &tx, &code), VT_OK);
    }
    vt_state_unref(l->state);
    ck_assert_int_eq(vt_exec_finish(x, &l->state, &receipts, &count, &root),
                     VT_OK);
    l->time_ms = now_ms;
    vt_exec_free(x);
    vt_buf_fini(&payload);
    return code;
}

#define ck_done(call) ck_assert_uint_eq(call, VT_TX_DONE)

static void pass(uint64_t ms)
{
    now_ms += ms;
    (void)send(&parent, ALICE, 0, NULL);
}

static struct ledger *other(const struct ledger *l)
{
    return l == &parent ? &gold : &parent;
}

static void set_rules(struct ledger *l, uint32_t version, unsigned fee)
{
    struct vt_err err = VT_ERR_INIT;
    char alice[91];
    char bob[91];
    char text[1024];

    (void)vt_address_format("vt", &people[ALICE], alice);
    (void)vt_address_format("vt", &people[BOB], bob);
    (void)snprintf(
        text, sizeof text,
        "[chain]\n%s\nconsensus = pbft\nrules = %u\nfee_min = %u\n"
        "genesis_time = 1000000\n[exits]\nwind_down = 10s\nchallenge = 100s\n"
        "[economy]\ntoken_supply = 1000\ntoken_decimals = 0\nburn_rate = 0\n"
        "[governors]\nalice = %s\nbob = %s\n[genesis]\n%s = 1000 BVC\n",
        l == &parent ? "name = main" : "name = gold\nparent = main", version,
        fee, alice, bob, alice);
    vt_rules_free(l->rules);
    vt_chain_config_free(l->config);
    ck_assert_msg(vt_chain_config_load_text("t.ini", text, strlen(text),
                                            &l->config, &err) == VT_OK &&
                      vt_rules_new(l->config, &l->rules, &err) == VT_OK,
                  "%s", err.text);
}

static void register_gold(void)
{
    const struct vt_switch_member member = {vt_view_str("n1"),
                                            vt_view_of(keys[VALIDATOR], 32), 1};
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = {.act = VT_SUBCHAIN_REGISTER,
                               .name = vt_view_str("gold"),
                               .chain = gold.id};

    (void)vt_switch_member_encode(&member, &list);
    (void)vt_tx_switch_encode(
        &(struct vt_tx_switch){.member_count = 1,
                               .members = vt_buf_view(&list)},
        &members);
    p.members = vt_buf_view(&members);
    ck_done(send(&parent, ALICE, VT_TX_SUBCHAIN, &p));
    vt_buf_fini(&members);
    vt_buf_fini(&list);
}

/* The subchain keeps version 2, because an exit needs nothing of its rules. */
static void begin(void)
{
    struct vt_err err = VT_ERR_INIT;

    now_ms = 1000000;
    parent = (struct ledger){.id.b = {1}, .time_ms = now_ms};
    gold = (struct ledger){.id.b = {2}, .time_ms = now_ms};
    for (uint32_t i = 0; i < PEOPLE; i++) {
        keys[i][0] = (uint8_t)(i + 1);
        vt_address_from_key(VT_SCHEME_SCHNORR, vt_view_of(keys[i], 32),
                            &people[i]);
    }
    set_rules(&parent, 3, 0);
    set_rules(&gold, 2, 0);
    ck_assert_int_eq(vt_rules_genesis(parent.rules, &parent.state, &err), 0);
    ck_assert_int_eq(vt_rules_genesis(gold.rules, &gold.state, &err), 0);
    vt_moved_asset(&parent.id, &vt_asset_token, &voucher);
    register_gold();
}

static void end_ledger(struct ledger *l)
{
    ck_assert_ptr_null(vt_ledger_violation(l->rules, l->state));
    vt_state_unref(l->state);
    vt_state_unref(l->attested);
    vt_rules_free(l->rules);
    vt_chain_config_free(l->config);
}

static void end(void)
{
    end_ledger(&parent);
    end_ledger(&gold);
}

/* ---- steps --------------------------------------------------------------- */

static uint32_t move(struct ledger *from, enum person sender, enum person to,
                     const struct vt_hash *asset, uint64_t amount)
{
    return send(from, sender, VT_TX_MOVE,
                &(struct vt_tx_move){.act = VT_MOVE_SEND,
                                     .chain = other(from)->id,
                                     .to = people[to],
                                     .asset = *asset,
                                     .amount = vt_amount_u64(amount),
                                     .until_ms = now_ms + DEADLINE_MS});
}

/* Attests a new block of this ledger on the other. */
static uint32_t attest(struct ledger *l)
{
    struct vt_tx_move p = {.act = VT_MOVE_VOUCH, .chain = l->id};
    uint32_t code;

    (void)send(l, ALICE, 0, NULL);
    p.height = l->height;
    p.time_ms = l->time_ms;
    vt_state_root(l->state, &p.state);
    code = send(other(l), VALIDATOR, VT_TX_MOVE, &p);
    if (code == VT_TX_DONE) {
        vt_state_unref(l->attested);
        l->attested = vt_state_ref(l->state);
        l->attested_height = l->height;
    }
    return code;
}

/* Claims or returns on this ledger, with a proof of the other. */
static uint32_t relay(struct ledger *l, enum vt_move_act act, uint64_t number)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_tx_move p = {.act = act,
                           .chain = other(l)->id,
                           .height = other(l)->attested_height,
                           .number = number};
    struct vt_hash key;
    uint32_t code;

    (act == VT_MOVE_CLAIM ? vt_moved_key : vt_moved_arrived_key)(&l->id, number,
                                                                 &key);
    if (other(l)->attested != NULL) {
        (void)vt_state_prove(other(l)->attested, VT_LEDGER_LOG, &key, &proof);
    }
    p.proof = vt_buf_view(&proof);
    code = send(l, CAROL, VT_TX_MOVE, &p);
    vt_buf_fini(&proof);
    return code;
}

/* The first transfer gives Bob 300 on the subchain. */
static void deposit(void)
{
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 300));
    ck_done(attest(&parent));
    ck_done(relay(&gold, VT_MOVE_CLAIM, 0));
}

static void bob_pays(const struct vt_address *to, uint64_t amount)
{
    ck_done(send(&gold, BOB, VT_TX_TRANSFER,
                 &(struct vt_tx_transfer){.to = *to,
                                          .asset = voucher,
                                          .amount = vt_amount_u64(amount)}));
}

static uint32_t archive(void)
{
    return send(&parent, ALICE, VT_TX_SUBCHAIN,
                &(struct vt_tx_subchain){.act = VT_SUBCHAIN_ARCHIVE,
                                         .name = vt_view_str("gold")});
}

static uint32_t act(enum person who, enum vt_exit_act what)
{
    return send(&parent, who, VT_TX_EXIT,
                &(struct vt_tx_exit){.act = what, .chain = gold.id});
}

/* Presents the balance of `holder` in this state as that of p.owner. */
static uint32_t present(enum person who, const struct vt_state *state,
                        const struct vt_address *holder, struct vt_tx_exit p)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    uint32_t code;

    p.chain = gold.id;
    vt_balance_key(holder, &voucher, &p.entry);
    (void)vt_state_prove(state, VT_LEDGER_ASSET, &p.entry, &proof);
    p.proof = vt_buf_view(&proof);
    code = send(&parent, who, VT_TX_EXIT, &p);
    vt_buf_fini(&proof);
    return code;
}

static uint32_t claim(enum person owner)
{
    return present(
        CAROL, gold.attested, &people[owner],
        (struct vt_tx_exit){.act = VT_EXIT_CLAIM, .owner = people[owner]});
}

static uint32_t phase(void)
{
    struct vt_exit_status status;

    (void)vt_exit_status_get(parent.state, &gold.id, &status);
    return status.phase;
}

static void let_die(void)
{
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    pass(CHALLENGE_MS);
    ck_assert_uint_eq(phase(), VT_EXIT_CLOSED);
}

static int is_archived(void)
{
    struct vt_subchain s;

    ck_assert_int_eq(vt_subchain_get(parent.state, vt_view_str("gold"), &s), 0);
    return s.is_archived;
}

static uint64_t balance(const struct vt_address *owner,
                        const struct vt_hash *asset)
{
    struct vt_amount amount;

    ck_assert_int_eq(vt_balance_get(parent.state, owner, asset, &amount), 0);
    return amount.lo;
}

static uint64_t tokens(enum person who)
{
    return balance(&people[who], &vt_asset_token);
}

static uint64_t locked(void)
{
    struct vt_address escrow;

    vt_moved_escrow(&gold.id, &escrow);
    return balance(&escrow, &vt_asset_token);
}

/* ---- closing ------------------------------------------------------------- */

START_TEST(a_subchain_without_funds_is_archived_at_once)
{
    deposit();
    ck_done(move(&gold, BOB, BOB, &voucher, 300));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    ck_done(archive());
    ck_assert(is_archived());
    ck_assert_uint_eq(act(BOB, VT_EXIT_REQUEST), VT_TX_CHAIN_ARCHIVED);
}
END_TEST

START_TEST(a_wind_down_ends_with_the_last_state)
{
    struct vt_exit_total total;

    deposit();
    ck_done(archive());
    ck_assert_uint_eq(archive(), VT_TX_CHAIN_CLOSING);
    ck_assert_uint_eq(move(&parent, ALICE, BOB, &vt_asset_token, 1),
                      VT_TX_CHAIN_CLOSING);
    ck_done(move(&gold, BOB, BOB, &voucher, 100));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    ck_assert_uint_eq(claim(BOB), VT_TX_EXIT_EARLY);
    bob_pays(&people[CAROL], 50);
    pass(WIND_DOWN_MS);
    ck_assert_uint_eq(phase(), VT_EXIT_CLOSING);
    ck_done(attest(&gold));
    ck_assert_uint_eq(attest(&gold), VT_TX_CHAIN_CLOSING);

    ck_done(claim(BOB));
    ck_assert_uint_eq(claim(BOB), VT_TX_EXIT_PAID);
    ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, 0), VT_TX_MOVE_OVER);
    ck_assert(!is_archived());
    pass(CHALLENGE_MS);
    ck_assert(is_archived());
    ck_done(claim(CAROL));
    ck_assert_uint_eq(tokens(BOB), 250);
    ck_assert_uint_eq(tokens(CAROL), 50);
    ck_assert_uint_eq(locked(), 0);
    (void)vt_exit_total_get(parent.state, &gold.id, &vt_asset_token, &total);
    ck_assert_uint_eq(total.amount.lo, 200);
}
END_TEST

START_TEST(a_live_subchain_answers_a_request)
{
    ck_assert_uint_eq(act(CAROL, VT_EXIT_REQUEST), VT_TX_EXIT_UNUSED);
    deposit();
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    ck_assert_uint_eq(act(CAROL, VT_EXIT_REQUEST), VT_TX_EXIT_REQUESTED);
    ck_assert_uint_eq(act(CAROL, VT_EXIT_EXPIRE), VT_TX_EXIT_EARLY);
    ck_done(attest(&gold));

    /* The timer of the first request must not end the second. */
    pass(CHALLENGE_MS / 2);
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    pass(CHALLENGE_MS / 2);
    ck_assert_uint_eq(phase(), VT_EXIT_CHALLENGED);
    ck_done(attest(&gold));
    pass(CHALLENGE_MS);
    ck_assert_uint_eq(phase(), 0);
}
END_TEST

START_TEST(an_outage_of_the_parent_extends_the_deadline_once)
{
    deposit();
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    pass(2 * CHALLENGE_MS);
    ck_assert_uint_eq(phase(), VT_EXIT_CHALLENGED);
    pass(2 * CHALLENGE_MS);
    ck_assert_uint_eq(phase(), VT_EXIT_CLOSED);
}
END_TEST

START_TEST(governors_close_with_a_wind_down)
{
    deposit();
    ck_assert_uint_eq(act(CAROL, VT_EXIT_CLOSE), VT_TX_NOT_GOVERNOR);
    ck_done(act(ALICE, VT_EXIT_CLOSE));
    ck_assert_uint_eq(phase(), 0);
    ck_done(act(BOB, VT_EXIT_CLOSE));
    pass(WIND_DOWN_MS);
    ck_assert_uint_eq(phase(), VT_EXIT_CLOSING);
    pass(WIND_DOWN_MS);

    /* No state was ever attested, so the deposit goes back to its sender. */
    ck_done(relay(&parent, VT_MOVE_RETURN, 0));
    ck_assert_uint_eq(relay(&parent, VT_MOVE_RETURN, 0), VT_TX_MOVE_OVER);
    ck_assert_uint_eq(tokens(ALICE), SUPPLY);
}
END_TEST

/* ---- claims -------------------------------------------------------------- */

START_TEST(only_the_exit_root_counts_and_only_for_the_owner)
{
    struct vt_tx_exit p = {.act = VT_EXIT_CLAIM, .owner = people[BOB]};
    struct vt_state *earlier;

    deposit();
    ck_done(attest(&gold));
    earlier = vt_state_ref(gold.state);
    bob_pays(&people[CAROL], 100);
    ck_done(attest(&gold));
    bob_pays(&people[ALICE], 7);
    let_die();
    ck_assert_uint_eq(present(BOB, earlier, &people[BOB], p),
                      VT_TX_EXIT_BAD_PROOF);
    ck_assert_uint_eq(present(BOB, gold.state, &people[BOB], p),
                      VT_TX_EXIT_BAD_PROOF);
    ck_assert_uint_eq(present(BOB, gold.attested, &people[CAROL], p),
                      VT_TX_EXIT_BAD_PROOF);
    p.asset = vt_asset_gas;
    ck_assert_uint_eq(present(BOB, gold.attested, &people[BOB], p),
                      VT_TX_EXIT_BAD_PROOF);
    ck_assert_uint_eq(claim(ALICE), VT_TX_EXIT_BAD_PROOF);
    ck_done(claim(BOB));
    ck_assert_uint_eq(tokens(BOB), 200);
    vt_state_unref(earlier);
}
END_TEST

START_TEST(each_transfer_under_way_is_settled_once)
{
    deposit();
    /* Withdrawal 0 and deposit 1 are refunded before the root. */
    ck_done(move(&gold, BOB, CAROL, &voucher, 1));
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 2));
    pass(DEADLINE_MS);
    ck_done(attest(&parent));
    ck_done(relay(&gold, VT_MOVE_RETURN, 0));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_RETURN, 1));
    /* Withdrawal 1 arrives after the root, and 2 is refunded after it. Deposit
     * 2 arrives after it, and so does 3, which is sent after it. */
    ck_done(move(&gold, BOB, CAROL, &voucher, 4));
    ck_done(move(&gold, BOB, CAROL, &voucher, 8));
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 16));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 1));
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 32));
    ck_done(attest(&parent));
    ck_done(relay(&gold, VT_MOVE_CLAIM, 2));
    ck_done(relay(&gold, VT_MOVE_CLAIM, 3));
    pass(DEADLINE_MS);
    ck_done(attest(&parent));
    ck_done(relay(&gold, VT_MOVE_RETURN, 2));
    let_die();

    for (uint64_t round = 0; round < 2; round++) {
        for (uint64_t n = 0; n < 3; n++) {
            ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, n),
                              round == 0 && n == 2 ? VT_TX_DONE
                                                   : VT_TX_MOVE_OVER);
        }
        for (uint64_t n = 0; n < 4; n++) {
            ck_assert_uint_eq(relay(&parent, VT_MOVE_RETURN, n),
                              round == 0 && n >= 2 ? VT_TX_DONE
                                                   : VT_TX_MOVE_OVER);
        }
    }
    ck_done(claim(BOB));
    ck_assert_uint_eq(tokens(ALICE), SUPPLY - 300);
    ck_assert_uint_eq(tokens(BOB), 300 - 4 - 8);
    ck_assert_uint_eq(tokens(CAROL), 4 + 8);
    ck_assert_uint_eq(locked(), 0);
}
END_TEST

START_TEST(a_withdrawal_to_a_dead_address_goes_to_its_sender)
{
    deposit();
    ck_done(send(&gold, BOB, VT_TX_MOVE,
                 &(struct vt_tx_move){.act = VT_MOVE_SEND,
                                      .chain = parent.id,
                                      .to = {{0, 7}},
                                      .asset = voucher,
                                      .amount = vt_amount_u64(9),
                                      .until_ms = now_ms + DEADLINE_MS}));
    ck_done(attest(&gold));
    let_die();
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    ck_assert_uint_eq(tokens(BOB), 9);
}
END_TEST

START_TEST(the_own_assets_of_a_subchain_are_settled_too)
{
    struct vt_hash gold_token;

    vt_moved_asset(&gold.id, &vt_asset_token, &gold_token);
    ck_done(move(&gold, ALICE, BOB, &vt_asset_token, 40));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    ck_done(archive());
    ck_assert(!is_archived());
    ck_done(move(&parent, BOB, BOB, &gold_token, 10));
    ck_done(move(&gold, ALICE, BOB, &vt_asset_token, 5));
    pass(WIND_DOWN_MS);
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_RETURN, 0));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 1));
    ck_assert_uint_eq(balance(&people[BOB], &gold_token), 45);
}
END_TEST

START_TEST(governors_award_only_the_funds_of_keyless_accounts)
{
    const struct vt_address contract = {{0, 7}};
    struct vt_tx_exit p = {.act = VT_EXIT_CLAIM, .owner = contract};

    deposit();
    bob_pays(&contract, 60);
    ck_done(attest(&gold));
    let_die();
    ck_assert_uint_eq(present(CAROL, gold.attested, &contract, p),
                      VT_TX_EXIT_KEYLESS);
    p.act = VT_EXIT_AWARD;
    p.to = contract;
    ck_assert_uint_eq(present(ALICE, gold.attested, &contract, p),
                      VT_TX_DEAD_RECIPIENT);
    p.to = people[CAROL];
    ck_assert_uint_eq(present(CAROL, gold.attested, &contract, p),
                      VT_TX_NOT_GOVERNOR);
    ck_done(present(ALICE, gold.attested, &contract, p));
    ck_assert_uint_eq(tokens(CAROL), 0);
    ck_done(present(BOB, gold.attested, &contract, p));
    ck_assert_uint_eq(tokens(CAROL), 60);
    ck_assert_uint_eq(present(BOB, gold.attested, &contract, p),
                      VT_TX_EXIT_PAID);

    p.owner = people[BOB];
    ck_assert_uint_eq(present(ALICE, gold.attested, &people[BOB], p),
                      VT_TX_EXIT_HAS_KEY);
    p.owner = vt_address_black_hole;
    ck_assert_uint_eq(present(ALICE, gold.attested, &people[BOB], p),
                      VT_TX_EXIT_BAD_PROOF);
}
END_TEST

START_TEST(a_false_root_gets_no_more_than_the_escrow)
{
    const struct vt_holding forged = {voucher, {301, 0}};
    struct vt_buf value = VT_BUF_INIT(VT_STATE_VALUE_MAX);
    struct vt_state_change change;
    struct vt_state *honest;

    deposit();
    honest = gold.state;
    (void)vt_holding_encode(&forged, &value);
    vt_balance_key(&people[CAROL], &voucher, &change.key);
    change.value = vt_buf_view(&value);
    ck_assert_int_eq(
        vt_state_update(honest, VT_LEDGER_ASSET, &change, 1, &gold.state), 0);
    ck_done(attest(&gold));
    let_die();
    ck_assert_uint_eq(claim(CAROL), VT_TX_NO_FUNDS);
    vt_state_unref(gold.state);
    gold.state = honest;
    vt_buf_fini(&value);
}
END_TEST

START_TEST(a_holder_needs_no_gas)
{
    deposit();
    set_rules(&parent, 3, 5);
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    ck_done(attest(&gold));
    ck_assert_uint_eq(act(CAROL, VT_EXIT_REQUEST), VT_TX_FEE_TOO_LOW);
    pass(CHALLENGE_MS);
    let_die();
    ck_done(claim(BOB));
    ck_assert_uint_eq(claim(BOB), VT_TX_FEE_TOO_LOW);
}
END_TEST

/* In the second run, the validators come back to attest the last state. */
START_TEST(funds_archived_under_version_2_are_claimed_after_the_upgrade)
{
    set_rules(&parent, 2, 0);
    deposit();
    ck_done(attest(&gold));
    bob_pays(&people[CAROL], 100);
    ck_done(archive());
    ck_assert(is_archived());
    ck_assert_uint_eq(phase(), 0);
    ck_assert_uint_eq(attest(&gold), VT_TX_CHAIN_ARCHIVED);
    ck_assert_uint_eq(act(BOB, VT_EXIT_REQUEST), VT_TX_UNKNOWN_KIND);

    set_rules(&parent, 3, 0);
    ck_done(act(BOB, VT_EXIT_REQUEST));
    if (_i == 1) {
        ck_done(attest(&gold));
    }
    pass(CHALLENGE_MS);
    ck_assert_uint_eq(relay(&parent, VT_MOVE_RETURN, 0), VT_TX_MOVE_OVER);
    ck_done(claim(BOB));
    ck_assert_uint_eq(tokens(BOB), _i == 1 ? 200 : 300);
}
END_TEST

/* ---- proofs -------------------------------------------------------------- */

START_TEST(the_pages_of_proofs_list_each_claim_once)
{
    struct vt_exit_query query = {.parent = parent.id, .owner = people[BOB]};
    struct vt_buf after = VT_BUF_INIT(VT_HASH_LEN);
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;
    struct vt_json *page;
    size_t count = 0;

    deposit();
    for (int i = 0; i < 150; i++) {
        ck_done(move(&gold, BOB, CAROL, &voucher, 1));
    }
    do {
        query.after = vt_buf_view(&after);
        vt_json_begin(&m);
        ck_assert_int_eq(vt_exit_put_proofs(&m, gold.state, &query), VT_OK);
        ck_assert_int_eq(vt_json_end(&m, &page), VT_OK);
        count += vt_json_count(vt_json_at(page, "claims"));
        vt_buf_clear(&after);
        (void)vt_json_get_hex(page, "next", &after, &err);
        vt_json_free(page);
    } while (after.len > 0);
    ck_assert_uint_eq(count, 151);
    query.after = vt_view_str("odd");
    ck_assert_int_eq(vt_exit_put_proofs(&m, gold.state, &query), VT_E_INVALID);
    vt_buf_fini(&after);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("exit");
    TCase *tc = tcase_create("rules");

    tcase_add_checked_fixture(tc, begin, end);
    tcase_set_timeout(tc, 60);
    tcase_add_test(tc, a_subchain_without_funds_is_archived_at_once);
    tcase_add_test(tc, a_wind_down_ends_with_the_last_state);
    tcase_add_test(tc, a_live_subchain_answers_a_request);
    tcase_add_test(tc, an_outage_of_the_parent_extends_the_deadline_once);
    tcase_add_test(tc, governors_close_with_a_wind_down);
    tcase_add_test(tc, only_the_exit_root_counts_and_only_for_the_owner);
    tcase_add_test(tc, each_transfer_under_way_is_settled_once);
    tcase_add_test(tc, a_withdrawal_to_a_dead_address_goes_to_its_sender);
    tcase_add_test(tc, the_own_assets_of_a_subchain_are_settled_too);
    tcase_add_test(tc, governors_award_only_the_funds_of_keyless_accounts);
    tcase_add_test(tc, a_false_root_gets_no_more_than_the_escrow);
    tcase_add_test(tc, a_holder_needs_no_gas);
    tcase_add_loop_test(
        tc, funds_archived_under_version_2_are_claimed_after_the_upgrade, 0, 2);
    tcase_add_test(tc, the_pages_of_proofs_list_each_claim_once);
    suite_add_tcase(suite, tc);
    return vt_suite_run(suite);
}
