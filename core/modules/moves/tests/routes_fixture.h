/* SPDX-License-Identifier: Apache-2.0
 *
 * routes_fixture.h - a main chain and two subchains, which have one validator.
 */
#ifndef VT_MODULES_MOVES_TESTS_ROUTES_FIXTURE_H
#define VT_MODULES_MOVES_TESTS_ROUTES_FIXTURE_H

#include <vt/signature.h>

#include "base/bytes.h"
#include "base/status.h"
#include "ledger/module.h"
#include "ledger/posting.h"
#include "modules/bank/bank.h"
#include "modules/moves/origin.h"
#include "modules/subchains/subchains.h"
#include "unit/suite.h"

#include <stdio.h>

enum { VALIDATOR, ALICE, PEOPLE };
enum { MAIN, GOLD, SILVER, CHAINS };

#define FEE_MIN 10u /* on the main chain */
#define LIFETIME_MS 1000u

struct chain {
    struct vt_chain_config *config;
    struct vt_rules *rules;
    struct vt_state *state;
    struct vt_hash id;
    uint64_t height;
    /* The reference of the last posting of a transfer between chains. */
    char reference[VT_POSTING_REFERENCE_MAX + 1];
};

static const char *const names[CHAINS] = {"main", "gold", "silver"};
static const uint8_t keys[PEOPLE][32] = {{1}, {2}};
static struct vt_address people[PEOPLE];
static struct chain chains[CHAINS];
static uint64_t now_ms;

/* ---- blocks of one transaction ------------------------------------------- */

static inline void note_reference(struct chain *c, struct vt_view postings)
{
    struct vt_posting p;

    while (vt_posting_take(&postings, &p)) {
        if (p.cause.reason == VT_REASON_MOVE) {
            (void)snprintf(c->reference, sizeof c->reference, "%.*s",
                           (int)p.cause.reference.len,
                           (const char *)p.cause.reference.ptr);
        }
    }
}

static inline uint32_t run_block(struct chain *c, struct vt_tx *tx)
{
    const int64_t time_ms = (int64_t)++now_ms;
    const struct vt_exec_block block = {.chain_id = c->id,
                                        .height = ++c->height,
                                        .time_ms = time_ms,
                                        .parent_time_ms = time_ms - 1,
                                        .proposer = people[VALIDATOR],
                                        .now = {.members = people,
                                                .weights = &(uint64_t){1},
                                                .count = 1,
                                                .scheme = VT_SCHEME_SCHNORR}};
    const struct vt_receipt *receipts;
    struct vt_state *next;
    struct vt_hash root;
    struct vt_exec *x;
    uint32_t code = 0;
    size_t count;

    ck_assert_int_eq(vt_exec_new(c->rules, c->state, &block, &x), VT_OK);
    ck_assert_int_eq(vt_exec_tx(x, tx, &code), VT_OK);
    ck_assert_int_eq(vt_exec_finish(x, &next, &receipts, &count, &root), VT_OK);
    note_reference(c, vt_exec_postings(x));
    vt_exec_free(x);
    vt_state_unref(c->state);
    c->state = next;
    return code;
}

static inline uint32_t submit(int on, int who, uint64_t fee, uint16_t kind,
                              const void *record)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_account account;
    struct vt_tx tx = {.version = 1,
                       .chain_id = chains[on].id,
                       .scheme = VT_SCHEME_SCHNORR,
                       .kind = kind,
                       .fee = vt_amount_u64(fee),
                       .sender = people[who]};
    uint32_t code;

    ck_assert_int_eq(vt_account_get(chains[on].state, &tx.sender, &account),
                     VT_OK);
    ck_assert_int_eq(
        vt_record_encode(vt_tx_type_find(kind)->record, record, &payload),
        VT_OK);
    tx.nonce = account.nonce;
    tx.payload = vt_buf_view(&payload);
    code = run_block(&chains[on], &tx);
    vt_buf_fini(&payload);
    return code;
}

/* ---- steps --------------------------------------------------------------- */

static inline uint32_t send_with_fee(int from, int to, struct vt_hash asset,
                                     uint64_t amount, uint64_t fee)
{
    const struct vt_tx_move p = {.act = VT_MOVE_SEND,
                                 .chain = chains[to].id,
                                 .to = people[ALICE],
                                 .asset = asset,
                                 .amount = vt_amount_u64(amount),
                                 .until_ms = now_ms + LIFETIME_MS};

    return submit(from, ALICE, fee, VT_TX_MOVE, &p);
}

static inline uint32_t send_out(int from, int to, struct vt_hash asset,
                                uint64_t amount)
{
    return send_with_fee(from, to, asset, amount, from == MAIN ? FEE_MIN : 0);
}

/* Attests the state of `about`, and proves the newest transfer with it. */
static inline uint32_t relay(int on, int about, enum vt_move_act act)
{
    const int from = act == VT_MOVE_CLAIM ? about : on;
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_tx_move p = {.act = VT_MOVE_VOUCH,
                           .chain = chains[about].id,
                           .height = ++chains[about].height,
                           .time_ms = now_ms};
    struct vt_hash key;
    uint32_t code;

    vt_state_root(chains[about].state, &p.state);
    ck_assert_uint_eq(submit(on, VALIDATOR, 0, VT_TX_MOVE, &p), VT_TX_DONE);
    ck_assert_int_eq(vt_moved_count_get(chains[from].state,
                                        &chains[on + about - from].id, 0,
                                        &p.number),
                     VT_OK);
    p.act = act;
    p.number--;
    (act == VT_MOVE_CLAIM ? vt_moved_key : vt_moved_arrived_key)(
        &chains[on].id, p.number, &key);
    ck_assert_int_eq(
        vt_state_prove(chains[about].state, VT_LEDGER_LOG, &key, &proof),
        VT_OK);
    p.proof = vt_buf_view(&proof);
    code = submit(on, ALICE, 0, VT_TX_MOVE, &p);
    vt_buf_fini(&proof);
    return code;
}

/* Returns the id under which it has arrived. */
static inline struct vt_hash move(int from, int to, struct vt_hash asset,
                                  uint64_t amount)
{
    uint64_t count;

    ck_assert_uint_eq(send_out(from, to, asset, amount), VT_TX_DONE);
    ck_assert_uint_eq(relay(to, from, VT_MOVE_CLAIM), VT_TX_DONE);
    (void)vt_moved_count_get(chains[from].state, &chains[to].id, 0, &count);
    ck_assert(vt_moved_arrived(chains[to].state, &chains[from].id, count - 1,
                               &asset));
    return asset;
}

static inline void tell(int on, enum vt_fact fact,
                        const struct vt_hash *subject, struct vt_hash value)
{
    struct vt_tx_move p = {
        .act = VT_MOVE_VOUCH, .height = VT_FACT_HEIGHT, .state = value};

    vt_fact_key(fact, subject, &p.chain);
    ck_assert_uint_eq(submit(on, ALICE, 0, VT_TX_MOVE, &p), VT_TX_NOT_MEMBER);
    ck_assert_uint_eq(submit(on, VALIDATOR, 0, VT_TX_MOVE, &p), VT_TX_DONE);
}

static inline void tell_parent(void)
{
    tell(GOLD, VT_FACT_PARENT, NULL, chains[MAIN].id);
    tell(SILVER, VT_FACT_PARENT, NULL, chains[MAIN].id);
}

static inline struct vt_hash issue(int on, const char *symbol, const char *name)
{
    const uint64_t fee = on == MAIN ? FEE_MIN : 0;
    const struct vt_tx_asset_register terms = {.symbol = vt_view_str(symbol),
                                               .name = vt_view_str(name)};
    struct vt_tx_asset_issue p = {.to = people[ALICE], .amount = {100, 0}};

    vt_asset_id(&people[ALICE], terms.symbol, &p.asset);
    ck_assert_uint_eq(submit(on, ALICE, fee, VT_TX_ASSET_REGISTER, &terms),
                      VT_TX_DONE);
    ck_assert_uint_eq(submit(on, ALICE, fee, VT_TX_ASSET_ISSUE, &p),
                      VT_TX_DONE);
    return p.asset;
}

static inline uint64_t balance(int on, const struct vt_address *of,
                               struct vt_hash id)
{
    struct vt_amount amount;

    ck_assert_int_eq(vt_balance_get(chains[on].state, of, &id, &amount), VT_OK);
    return amount.lo;
}

static inline uint64_t locked_for(int subchain, struct vt_hash id)
{
    struct vt_address escrow;

    vt_moved_escrow(&chains[subchain].id, &escrow);
    return balance(MAIN, &escrow, id);
}

/* A `#` at the end of `text` stands for the digits of the id. A NULL `symbol`
 * is the label itself. */
static inline void expect_label(int on, struct vt_hash id, const char *text,
                                const char *symbol)
{
    struct vt_asset_label label;
    struct vt_asset asset;
    char wanted[128];
    char hex[65];

    vt_hex_encode(id.b, sizeof id.b, hex);
    (void)snprintf(wanted, sizeof wanted, "%s%.*s", text,
                   strchr(text, '#') != NULL ? 16 : 0, hex);
    ck_assert_int_eq(
        vt_asset_find(chains[on].rules, chains[on].state, &id, &asset), VT_OK);
    vt_asset_label(chains[on].rules, chains[on].state, &id, &asset, &label);
    ck_assert_str_eq(label.text, wanted);
    ck_assert_str_eq(label.symbol, symbol == NULL ? wanted : symbol);
}

/* ---- the chains ---------------------------------------------------------- */

static inline void register_subchain(int index, const char *name)
{
    const struct vt_switch_member member = {vt_view_str("node1"),
                                            vt_view_of(keys[VALIDATOR], 32), 1};
    struct vt_buf list = VT_BUF_INIT(4096);
    struct vt_buf members = VT_BUF_INIT(4096);
    struct vt_tx_subchain p = {.act = VT_SUBCHAIN_REGISTER,
                               .name = vt_view_str(name),
                               .chain = chains[index].id};

    (void)vt_switch_member_encode(&member, &list);
    (void)vt_tx_switch_encode(
        &(struct vt_tx_switch){.member_count = 1,
                               .members = vt_buf_view(&list)},
        &members);
    p.members = vt_buf_view(&members);
    ck_assert_uint_eq(submit(MAIN, ALICE, FEE_MIN, VT_TX_SUBCHAIN, &p),
                      VT_TX_DONE);
    vt_buf_fini(&list);
    vt_buf_fini(&members);
}

static inline void begin_chain(int index, int version, const char *token)
{
    struct chain *c = &chains[index];
    struct vt_err err = VT_ERR_INIT;
    char alice[91];
    char ini[512];

    *c = (struct chain){.id = {{(uint8_t)(0xa0 + index)}}};
    (void)vt_address_format("vt", &people[ALICE], alice);
    (void)snprintf(ini, sizeof ini,
                   "[chain]\nname = %s\n%s\nrules = %d\nconsensus = pbft\n"
                   "genesis_time = 1000000\n[economy]\ntoken = %s\n"
                   "token_supply = 1000\ntoken_decimals = 0\nburn_rate = 0\n"
                   "[genesis]\n%s = 1000 %s\n%s = 1 BVG\n",
                   names[index],
                   index == MAIN ? "fee_min = 10"
                                 : "parent = main\nfee_min = 0",
                   version, token, alice, token, alice);
    ck_assert_msg(vt_chain_config_load_text("t.ini", ini, strlen(ini),
                                            &c->config, &err) == VT_OK &&
                      vt_rules_new(c->config, &c->rules, &err) == VT_OK &&
                      vt_rules_genesis(c->rules, &c->state, &err) == VT_OK,
                  "%s", err.text);
}

/* The token of gold has the symbol of the parent's. */
static inline void begin(int version, const char *registered_name_of_silver)
{
    now_ms = 1000000;
    for (int i = 0; i < PEOPLE; i++) {
        vt_address_from_key(VT_SCHEME_SCHNORR, vt_view_of(keys[i], 32),
                            &people[i]);
    }
    begin_chain(MAIN, version, "BVC");
    begin_chain(GOLD, version, "BVC");
    begin_chain(SILVER, version, "SLV");
    register_subchain(GOLD, "gold");
    register_subchain(SILVER, registered_name_of_silver);
}

static inline void end(void)
{
    for (int i = 0; i < CHAINS; i++) {
        vt_state_unref(chains[i].state);
        vt_rules_free(chains[i].rules);
        vt_chain_config_free(chains[i].config);
    }
}

#endif
