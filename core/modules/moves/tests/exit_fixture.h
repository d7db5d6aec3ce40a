/* SPDX-License-Identifier: Apache-2.0
 *
 * exit_fixture.h - the ledgers and the steps of the tests of exits, copies,
 * keys and attestations.
 */
#ifndef VT_MODULES_MOVES_TESTS_EXIT_FIXTURE_H
#define VT_MODULES_MOVES_TESTS_EXIT_FIXTURE_H

#include <vt/consensus.h>
#include <vt/signature.h>

#include "base/bytes.h"
#include "base/status.h"
#include "ledger/hold.h"
#include "ledger/module.h"
#include "modules/accounts/accounts.h"
#include "modules/bank/bank.h"
#include "modules/moves/exit.h"
#include "modules/subchains/subchains.h"
#include "unit/suite.h"

#include <stdio.h>

enum person { VALIDATOR, ALICE, BOB, CAROL, PEOPLE };

#define SUPPLY 1000u
#define WIND_DOWN_MS 10000u
#define CHALLENGE_MS 100000u
#define CLAIM_PERIOD_MS 1000000u
#define DEADLINE_MS 1000u /* of a transfer */

struct ledger {
    struct vt_chain_config *config;
    struct vt_rules *rules;
    struct vt_state *state, *attested;
    struct vt_hash id;
    uint64_t height, time_ms, attested_height;
    uint64_t fee; /* of what is sent to it */
};

static struct ledger parent, gold;
static struct vt_address people[PEOPLE];
static uint8_t keys[PEOPLE][32];
static struct vt_hash voucher; /* of the parent's token */
static uint64_t now_ms;

/* ---- blocks -------------------------------------------------------------- */

/* Without a record the block is empty. */
static inline uint32_t send_by(struct ledger *l, enum person who,
                               const struct vt_address *signer, uint16_t kind,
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
                       .fee = vt_amount_u64(l->fee),
                       .form = vt_address_eq(signer, &people[who])
                                   ? VT_FORM_KEY
                                   : VT_FORM_ACCOUNT,
                       .signer = *signer,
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

/* The account's current key signs. */
static inline uint32_t send(struct ledger *l, enum person who, uint16_t kind,
                            const void *record)
{
    struct vt_address key;

    if (vt_ruling_key_get(l->state, &people[who], &key) != VT_OK) {
        key = people[who];
    }
    return send_by(l, who, &key, kind, record);
}

#define ck_done(call) ck_assert_uint_eq(call, VT_TX_DONE)
#define ck_code(call, code) ck_assert_uint_eq(call, VT_TX_##code)

static inline void pass(uint64_t ms)
{
    now_ms += ms;
    (void)send(&parent, ALICE, 0, NULL);
}

static inline struct ledger *other(const struct ledger *l)
{
    return l == &parent ? &gold : &parent;
}

static inline void set_rules(struct ledger *l, uint32_t version, unsigned fee)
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
        "claim_period = 1000s\n"
        "[economy]\ntoken_supply = 1000\ntoken_decimals = 0\nburn_rate = 0\n"
        "[governors]\nalice = %s\nbob = %s\n[genesis]\n%s = 1000 BVC\n"
        "%s = 1 BVG\n",
        l == &parent ? "name = main" : "name = gold\nparent = main", version,
        fee, alice, bob, alice, alice);
    vt_rules_free(l->rules);
    vt_chain_config_free(l->config);
    ck_assert_msg(vt_chain_config_load_text("t.ini", text, strlen(text),
                                            &l->config, &err) == VT_OK &&
                      vt_rules_new(l->config, &l->rules, &err) == VT_OK,
                  "%s", err.text);
}

/* They are the first people. */
static inline void encode_validators(uint16_t count, struct vt_buf *out)
{
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);

    for (uint16_t i = 0; i < count; i++) {
        const char node[] = {'n', (char)('1' + i), '\0'};
        const struct vt_switch_member member = {vt_view_str(node),
                                                vt_view_of(keys[i], 32), 1};

        (void)vt_switch_member_encode(&member, &list);
    }
    (void)vt_tx_switch_encode(
        &(struct vt_tx_switch){.member_count = count,
                               .members = vt_buf_view(&list)},
        out);
    vt_buf_fini(&list);
}

static inline void register_subchain(const char *name, const struct vt_hash *id,
                                     uint16_t validator_count)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = {
        .act = VT_SUBCHAIN_REGISTER, .name = vt_view_str(name), .chain = *id};

    encode_validators(validator_count, &members);
    p.members = vt_buf_view(&members);
    ck_done(send(&parent, ALICE, VT_TX_SUBCHAIN, &p));
    vt_buf_fini(&members);
}

/* The subchain keeps version 2, because an exit needs nothing of its rules. */
static inline void begin(void)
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
    register_subchain("gold", &gold.id, 1);
}

static inline void end_ledger(struct ledger *l)
{
    ck_assert_ptr_null(vt_ledger_violation(l->rules, l->state));
    vt_state_unref(l->state);
    vt_state_unref(l->attested);
    vt_rules_free(l->rules);
    vt_chain_config_free(l->config);
}

static inline void end(void)
{
    end_ledger(&parent);
    end_ledger(&gold);
}

/* ---- steps --------------------------------------------------------------- */

static inline uint32_t move(struct ledger *from, enum person sender,
                            enum person to, const struct vt_hash *asset,
                            uint64_t amount)
{
    return send(from, sender, VT_TX_MOVE,
                &(struct vt_tx_move){.act = VT_MOVE_SEND,
                                     .chain = other(from)->id,
                                     .to = people[to],
                                     .asset = *asset,
                                     .amount = vt_amount_u64(amount),
                                     .until_ms = now_ms + DEADLINE_MS});
}

/* Carol is the one who holds no office, and so may replace her key. */
static inline void rotate(struct ledger *l, const struct vt_address *key)
{
    ck_done(send(l, CAROL, VT_TX_KEY_OFFER, key));
    ck_done(send_by(l, CAROL, key, VT_TX_KEY_ACCEPT, key));
}

/* Attests a new block of this ledger on the other. */
static inline uint32_t attest(struct ledger *l)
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
static inline uint32_t relay(struct ledger *l, enum vt_move_act act,
                             uint64_t number)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_tx_move p = {.act = act,
                           .chain = other(l)->id,
                           .height = other(l)->attested_height,
                           .number = number};
    struct vt_hash key;
    uint32_t code;

    vt_moved_arrived_key(&l->id, number, &key);
    if (other(l)->attested != NULL) {
        if (act == VT_MOVE_CLAIM) {
            vt_moved_claim_key(other(l)->attested, &l->id, number, &key);
        }
        (void)vt_state_prove(other(l)->attested, VT_LEDGER_LOG, &key, &proof);
    }
    p.proof = vt_buf_view(&proof);
    code = send(l, CAROL, VT_TX_MOVE, &p);
    vt_buf_fini(&proof);
    return code;
}

/* The first transfer gives Bob 300 on the subchain. */
static inline void deposit(void)
{
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 300));
    ck_done(attest(&parent));
    ck_done(relay(&gold, VT_MOVE_CLAIM, 0));
}

static inline void bob_pays(const struct vt_address *to, uint64_t amount)
{
    ck_done(send(&gold, BOB, VT_TX_TRANSFER,
                 &(struct vt_tx_transfer){.to = *to,
                                          .asset = voucher,
                                          .amount = vt_amount_u64(amount)}));
}

static inline uint32_t archive(void)
{
    return send(&parent, ALICE, VT_TX_SUBCHAIN,
                &(struct vt_tx_subchain){.act = VT_SUBCHAIN_ARCHIVE,
                                         .name = vt_view_str("gold")});
}

static inline uint32_t act(enum person who, enum vt_exit_act what)
{
    return send(&parent, who, VT_TX_EXIT,
                &(struct vt_tx_exit){.act = what, .chain = gold.id});
}

/* Presents the balance of `holder` in this state as that of p.owner. */
static inline uint32_t present(enum person who, const struct vt_state *state,
                               const struct vt_address *holder,
                               struct vt_tx_exit p)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_buf key = VT_BUF_INIT(VT_PROOF_MAX);
    uint32_t code;

    (void)vt_ruling_key_prove(state, holder, &key);
    p.key_proof = vt_buf_view(&key);
    p.chain = gold.id;
    vt_balance_key(holder, &voucher, &p.entry);
    (void)vt_state_prove(state, VT_LEDGER_ASSET, &p.entry, &proof);
    p.proof = vt_buf_view(&proof);
    code = send(&parent, who, VT_TX_EXIT, &p);
    vt_buf_fini(&proof);
    vt_buf_fini(&key);
    return code;
}

static inline uint32_t claim(enum person owner)
{
    return present(
        CAROL, gold.attested, &people[owner],
        (struct vt_tx_exit){.act = VT_EXIT_CLAIM, .owner = people[owner]});
}

static inline uint32_t phase(void)
{
    struct vt_exit_status status;

    (void)vt_exit_status_get(parent.state, &gold.id, &status);
    return status.phase;
}

static inline void let_die(void)
{
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    pass(CHALLENGE_MS);
    ck_assert_uint_eq(phase(), VT_EXIT_CLOSED);
}

static inline int is_archived(void)
{
    struct vt_subchain s;

    ck_assert_int_eq(vt_subchain_get(parent.state, vt_view_str("gold"), &s), 0);
    return s.is_archived;
}

static inline uint64_t balance(const struct vt_address *owner,
                               const struct vt_hash *asset)
{
    struct vt_amount amount;

    ck_assert_int_eq(vt_balance_get(parent.state, owner, asset, &amount), 0);
    return amount.lo;
}

static inline uint64_t tokens(enum person who)
{
    return balance(&people[who], &vt_asset_token);
}

static inline uint64_t locked(void)
{
    struct vt_address escrow;

    vt_moved_escrow(&gold.id, &escrow);
    return balance(&escrow, &vt_asset_token);
}

/* Awards a withdrawal to somebody, or without `to` returns it to its sender. */
static inline uint32_t redirect(enum person who, uint64_t number,
                                const struct vt_address *to)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_buf sender = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_tx_exit p = {
        .act = VT_EXIT_RETURN_MOVE, .chain = gold.id, .number = number};
    struct vt_moved moved;
    struct vt_hash key;
    uint32_t code;

    if (to != NULL) {
        p.act = VT_EXIT_AWARD_MOVE;
        p.to = *to;
    }
    ck_assert_int_eq(vt_moved_get(gold.attested, &parent.id, number, &moved),
                     VT_OK);
    vt_moved_claim_key(gold.attested, &parent.id, number, &key);
    (void)vt_state_prove(gold.attested, VT_LEDGER_LOG, &key, &proof);
    (void)vt_ruling_key_prove(gold.attested, &moved.sender, &sender);
    p.proof = vt_buf_view(&proof);
    p.key_proof = vt_buf_view(&sender);
    code = send(&parent, who, VT_TX_EXIT, &p);
    vt_buf_fini(&proof);
    vt_buf_fini(&sender);
    return code;
}

static inline uint32_t defer(enum person who, enum vt_exit_act what,
                             uint64_t until_ms)
{
    return send(&parent, who, VT_TX_EXIT,
                &(struct vt_tx_exit){
                    .act = what, .chain = gold.id, .until_ms = until_ms});
}

static inline int64_t closes_ms(void)
{
    struct vt_exit_demand demand;

    vt_exit_demand_of(parent.rules, parent.state, &gold.id, &demand);
    return demand.closes_ms;
}

static inline uint32_t release(struct ledger *l, enum person who,
                               enum person to, uint64_t amount)
{
    return send(l, who, VT_TX_EXIT,
                &(struct vt_tx_exit){.act = VT_EXIT_RELEASE,
                                     .chain = other(l)->id,
                                     .to = people[to],
                                     .amount = vt_amount_u64(amount)});
}

/* Sends the validator's succession or a governor's appointment. With a height,
 * it names epoch 1, which a recovery began there. `found` has what the governor
 * says about the attested states. */
static inline uint32_t name_epoch_with(enum person who, uint64_t recovered_at,
                                       struct vt_tx_appointment found)
{
    const struct vt_switch_member member = {vt_view_str("n1"),
                                            vt_view_of(keys[VALIDATOR], 32), 1};
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf points = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_succession p = {.chain = gold.id,
                                 .epoch = recovered_at != 0,
                                 .quorum = VT_QUORUM_TWO_THIRDS,
                                 .approvals = 1,
                                 .member_count = 1,
                                 .recovery_count = recovered_at != 0};
    uint32_t code;

    (void)vt_switch_member_encode(&member, &members);
    if (recovered_at != 0) {
        (void)vt_recovery_point_encode(
            &(struct vt_recovery_point){.epoch = 1, .height = recovered_at},
            &points);
    }
    p.members = vt_buf_view(&members);
    p.recoveries = vt_buf_view(&points);
    code = who == VALIDATOR ? send(&parent, who, VT_TX_SUCCESSION, &p)
                            : send(&parent, who, VT_TX_APPOINTMENT,
                                   &(struct vt_tx_appointment){
                                       .chain = p.chain,
                                       .epoch = p.epoch,
                                       .quorum = p.quorum,
                                       .member_count = 1,
                                       .members = p.members,
                                       .recovery_count = p.recovery_count,
                                       .recoveries = p.recoveries,
                                       .foreign_height = found.foreign_height,
                                       .settled_root = found.settled_root});
    vt_buf_fini(&members);
    vt_buf_fini(&points);
    return code;
}

static inline uint32_t name_epoch(enum person who, uint64_t recovered_at)
{
    return name_epoch_with(who, recovered_at, (struct vt_tx_appointment){0});
}

/* Bob has 300 and withdraws 100, which is attested and perhaps paid. The
 * subchain is then recovered from a backup. Returns the recovery's height. */
static inline uint64_t lose_a_withdrawal(int is_paid)
{
    const uint64_t height = gold.height + 1;
    struct vt_state *backup = vt_state_ref(gold.state);

    ck_done(name_epoch(VALIDATOR, 0));
    ck_done(move(&gold, BOB, BOB, &voucher, 100));
    /* These take the place of every earlier attested state. */
    for (uint32_t i = 0; i < VT_VOUCHED_MAX; i++) {
        ck_done(attest(&gold));
    }
    if (is_paid) {
        ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    }
    vt_state_unref(gold.state);
    gold.state = backup;
    gold.height = height;
    ck_done(name_epoch(VALIDATOR, height));
    ck_assert_uint_eq(attest(&gold), VT_TX_RECOVERY_TOO_LOW);
    ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, 0), VT_TX_RECOVERY_TOO_LOW);
    ck_assert_uint_eq(move(&parent, ALICE, BOB, &vt_asset_token, 1),
                      VT_TX_RECOVERY_TOO_LOW);
    return height;
}

static inline uint64_t root_height(void)
{
    struct vt_exit_root root;

    ck_assert_int_eq(vt_exit_root_get(parent.state, &gold.id, &root), VT_OK);
    return root.height;
}

static inline void keep_command(void *out, const struct vt_hold *hold)
{
    *(const char **)out = hold->kind->command;
}

static inline const char *command_for_deposit(void)
{
    const struct vt_hold_peer peer = {gold.id, "gold", gold.state};
    const char *command = "";
    struct vt_ledger_store store;
    struct vt_hold_search search = {.store = &store,
                                    .chain_id = parent.id,
                                    .owner = people[ALICE],
                                    .peers = &peer,
                                    .peer_count = 1,
                                    .handle = keep_command,
                                    .ctx = (void *)&command,
                                    .reads_left = VT_HOLD_READS_MAX};

    vt_store_init(&store, parent.state, (const uint8_t[16]){0});
    ck_assert(!vt_holds_list(&search));
    vt_store_fini(&store);
    return command;
}

#endif
