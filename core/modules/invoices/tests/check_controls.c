/* SPDX-License-Identifier: Apache-2.0
 *
 * check_controls.c - each control of an asset against each way in which money
 * moves on one chain. It is in this module, which uses all the others.
 */
#include "modules/bank/controls.h"

#include "modules/invoices/schema.h"
#include "modules/invoices/tests/controlled_asset.h"
#include "modules/sponsor/sponsor.h"

#include <string.h>

/* ---- the ways ------------------------------------------------------------ */

static struct vt_tx_order order_of(enum vt_order_type type, enum vt_side side)
{
    return (struct vt_tx_order){.type = type,
                                .side = side,
                                .base = dep,
                                .quote = vt_asset_token,
                                .quantity = lot,
                                .price = vt_power_of_ten(VT_PRICE_DECIMALS)};
}

static uint32_t order(enum party by, enum vt_order_type type, enum vt_side side)
{
    const struct vt_tx_order p = order_of(type, side);

    return submit(by, VT_TX_ORDER, &p);
}

/* Places order 0, unless it is still open. */
static void quote(enum party by, enum vt_side side)
{
    if (order(by, VT_ORDER_LIMIT, side) != VT_TX_ORDER_EXISTS) {
        DONE(h.box.last.code);
    }
}

static uint32_t transfer(void)
{
    return submit(
        PAYER, VT_TX_TRANSFER,
        &(struct vt_tx_transfer){.to = at(PAYEE), .asset = dep, .amount = lot});
}

static uint32_t compound(void)
{
    add_transfer(MAKER, &vt_asset_token, 1);
    add_transfer(PAYEE, &dep, LOT);
    return send_actions(PAYER, NULL);
}

static uint32_t sponsored(void)
{
    DONE(
        submit(SPONSOR, VT_TX_SPONSOR, &(struct vt_tx_sponsor){.budget = lot}));
    add_transfer(PAYEE, &dep, LOT);
    return send_actions(PAYER, &h.box.people[SPONSOR]);
}

static uint32_t issue(void)
{
    return issue_to(ISSUER, PAYEE, LOT);
}

static uint32_t burn(void)
{
    return submit(PAYER, VT_TX_ASSET_BURN,
                  &(struct vt_tx_asset_burn){dep, lot});
}

static uint32_t redeem(void)
{
    return submit(PAYER, VT_TX_ASSET_REDEEM,
                  &(struct vt_tx_asset_redeem){dep, lot, vt_view_str("A-1")});
}

static void payer_asks(void)
{
    quote(PAYER, VT_SIDE_SELL);
}

static void payee_bids(void)
{
    quote(PAYEE, VT_SIDE_BUY);
}

static void maker_asks(void)
{
    quote(MAKER, VT_SIDE_SELL);
}

static uint32_t sell(void)
{
    return order(PAYER, VT_ORDER_MARKET, VT_SIDE_SELL);
}

static uint32_t buy(void)
{
    return order(PAYEE, VT_ORDER_MARKET, VT_SIDE_BUY);
}

static uint32_t convert(void)
{
    return submit(PAYER, VT_TX_PAY,
                  &(struct vt_tx_pay){.to = at(PAYEE),
                                      .asset = dep,
                                      .amount = lot,
                                      .limit = {vt_asset_token, lot}});
}

static uint32_t pay_invoice_with(struct vt_hash asset)
{
    const struct vt_view reference = vt_view_str("A-1");

    (void)submit(PAYEE, VT_TX_INVOICE_CREATE,
                 &(struct vt_tx_invoice_create){reference, dep, lot, DUE_MS});
    return submit(PAYER, VT_TX_INVOICE_PAY,
                  &(struct vt_tx_invoice_pay){
                      at(PAYEE), reference, dep, lot, {asset, lot}});
}

static uint32_t pay_invoice(void)
{
    return pay_invoice_with(dep);
}

static uint32_t convert_for_invoice(void)
{
    return pay_invoice_with(vt_asset_token);
}

static uint32_t attach(void)
{
    h.asset = dep;
    h.amount = LOT;
    return invoke(PAYER, VT_INVOKE_CALL, 0, NULL, "['pay',3]");
}

/* The code in the error that the contract got last. */
static uint32_t answer(void)
{
    const char *text = vt_buf_text(&h.answers);

    for (uint32_t code = VT_TX_SENDER_FROZEN; vt_code_is_restriction(code);
         code++) {
        if (strstr(text, vt_tx_code_text(code)) != NULL ||
            strstr(text, vt_tx_code_name(code)) != NULL) {
            return code;
        }
    }
    ck_assert_msg(strchr(text, '!') == NULL, "%s", text);
    return VT_TX_DONE;
}

static const char *payout_to(const char *recipient)
{
    static char script[256];

    (void)snprintf(script, sizeof script, "transfer [%s,%d,'%s']", recipient,
                   LOT, dep_text);
    return script;
}

static uint32_t pay_out(void)
{
    DONE(run(payout_to("$4")));
    return answer();
}

static const char *sale(void)
{
    static char script[320];
    char ledger[91];

    (void)vt_address_format("vt", &vt_address_ledger, ledger);
    (void)snprintf(script, sizeof script,
                   "call ['%s',['order',0,'limit','sell','%s','BVC','%d',"
                   "'1000000000000000000',0,0]]",
                   ledger, dep_text, LOT);
    return script;
}

static uint32_t till_sells(void)
{
    DONE(run(sale()));
    return answer();
}

static const char *timer_script;

/* Runs that one line, and fails as a contract does that catches no error. */
static void tick(const struct vt_vm_host *host, struct vt_vm_frame *frame)
{
    const uint32_t operation = timer_script[0] == 'c' ? OP_CALL : OP_TRANSFER;
    const char *request = expand(strchr(timer_script, '['));
    struct vt_view reply;
    uint32_t verdict;

    ck_assert_int_eq(
        host->request(frame, operation, vt_view_str(request), &verdict, &reply),
        VT_OK);
    if (verdict != VT_GOOD) {
        (void)vt_buf_put(&h.answers, reply.ptr, reply.len);
        (void)host->request(frame, OP_FAIL, vt_view_str(expand("['No','','']")),
                            &verdict, &reply);
    }
}

/* The second call sets no timer, because the first one has been kept. */
static uint32_t wake(const char *script)
{
    timer_script = script;
    if (h.raw == NULL) {
        DONE(run("schedule [2000000,['tick',9],5000000]"));
        h.raw = tick;
        h.box.gap_ms = DUE_MS / 2;
    }
    idle();
    return answer();
}

static uint32_t timer_pays(void)
{
    return wake(payout_to("$4"));
}

static uint32_t timer_sells(void)
{
    return wake(sale());
}

static uint32_t timer_converts(void)
{
    static char script[320];
    char ledger[91];

    (void)vt_address_format("vt", &vt_address_ledger, ledger);
    (void)snprintf(script, sizeof script,
                   "call ['%s',['pay',$4,'%s','%d','BVC','%d','']]", ledger,
                   dep_text, LOT, LOT);
    return wake(script);
}

static void fund_the_till(void)
{
    maker_asks();
    if (available(TILL, &vt_asset_token) == 0) {
        DONE(submit(ISSUER, VT_TX_TRANSFER,
                    &(struct vt_tx_transfer){.to = at(TILL),
                                             .asset = vt_asset_token,
                                             .amount = lot}));
    }
}

static uint32_t retire(void)
{
    return submit(ISSUER, VT_TX_MANAGE,
                  &(struct vt_tx_manage){.act = VT_MANAGE_RETIRE,
                                         .contract = at(TILL),
                                         .asset = dep});
}

static void pay_the_dead(void)
{
    if (available(DEAD, &dep) == 0) {
        DONE(run(payout_to("$B")));
    }
}

static uint32_t award(void)
{
    const struct vt_tx_contract_award p = {at(TILL), at(DEAD), dep, lot,
                                           at(PAYEE)};
    const uint32_t code = submit(1, VT_TX_CONTRACT_AWARD, &p);

    return code != VT_TX_DONE ? code : submit(2, VT_TX_CONTRACT_AWARD, &p);
}

/* ---- the table ----------------------------------------------------------- */

enum column {
    FREEZE_FROM,
    FREEZE_TO,
    DISALLOW_FROM,
    DISALLOW_TO,
    UNLISTED_TO,
    PAUSE,
    COLUMNS
};

#define NONE UINT32_MAX         /* This case cannot be set up. */
#define ARRIVES VT_TX_DONE      /* but the recipient cannot spend it */
#define GONE VT_TX_NO_LIQUIDITY /* The resting order has been cancelled. */
#define S_FROZEN VT_TX_SENDER_FROZEN
#define R_FROZEN VT_TX_RECIPIENT_FROZEN
#define S_BARRED VT_TX_SENDER_NOT_ALLOWED
#define R_BARRED VT_TX_RECIPIENT_NOT_ALLOWED
#define PAUSED VT_TX_TRANSFERS_PAUSED
#define USUAL                                                                  \
    {                                                                          \
        S_FROZEN, R_FROZEN, S_BARRED, R_BARRED, R_BARRED, PAUSED               \
    }
#define NO_RECIPIENT                                                           \
    {                                                                          \
        S_FROZEN, NONE, S_BARRED, NONE, NONE, PAUSED                           \
    }
#define BY_CONTRACT                                                            \
    {                                                                          \
        S_FROZEN, ARRIVES, S_BARRED, ARRIVES, R_BARRED, PAUSED                 \
    }

static const struct way {
    uint32_t (*move)(void);
    void (*prepare)(void); /* may be NULL */
    enum party from, to;
    uint32_t codes[COLUMNS];
} ways[] = {{transfer, NULL, PAYER, PAYEE, USUAL},
            {compound, NULL, PAYER, PAYEE, USUAL},
            {sponsored, NULL, PAYER, PAYEE, USUAL},
            {issue,
             NULL,
             NOBODY,
             PAYEE,
             {NONE, R_FROZEN, NONE, R_BARRED, R_BARRED, PAUSED}},
            {burn, NULL, PAYER, NOBODY, NO_RECIPIENT},
            {redeem, NULL, PAYER, NOBODY, NO_RECIPIENT},
            {sell,
             payee_bids,
             PAYER,
             PAYEE,
             {S_FROZEN, GONE, S_BARRED, GONE, NONE, PAUSED}},
            {buy,
             payer_asks,
             PAYER,
             PAYEE,
             {GONE, S_FROZEN, GONE, S_BARRED, S_BARRED, PAUSED}},
            {convert, maker_asks, PAYER, PAYEE, USUAL},
            {pay_invoice, NULL, PAYER, PAYEE, USUAL},
            {convert_for_invoice, maker_asks, PAYER, PAYEE, USUAL},
            {attach, NULL, PAYER, TILL, USUAL},
            {pay_out, NULL, TILL, PAYEE, BY_CONTRACT},
            {timer_pays, NULL, TILL, PAYEE, BY_CONTRACT},
            {timer_sells, payee_bids, TILL, PAYEE, NO_RECIPIENT},
            {timer_converts,
             fund_the_till,
             TILL,
             PAYEE,
             {NONE, NONE, NONE, NONE, R_BARRED, NONE}},
            {till_sells, payee_bids, TILL, PAYEE, NO_RECIPIENT},
            {retire,
             NULL,
             TILL,
             ISSUER,
             {S_FROZEN, R_FROZEN, S_BARRED, R_BARRED, NONE, PAUSED}},
            {award, pay_the_dead, DEAD, PAYEE, USUAL}};

struct snapshot {
    uint64_t deposits[NOBODY + 1], tokens[NOBODY]; /* NOBODY has the supply. */
};

static struct snapshot snapshot(void)
{
    struct snapshot s = {.deposits[NOBODY] = supply()};

    for (enum party party = ISSUER; party < NOBODY; party++) {
        s.deposits[party] = funds(party, &dep);
        s.tokens[party] = funds(party, &vt_asset_token);
    }
    return s;
}

static void check_case(const struct way *way, enum column column)
{
    static const enum vt_decision_kind stops[COLUMNS] = {
        VT_DECISION_FREEZE,   VT_DECISION_FREEZE,   VT_DECISION_DISALLOW,
        VT_DECISION_DISALLOW, VT_DECISION_DISALLOW, VT_DECISION_PAUSE};
    static const enum vt_decision_kind lifts[COLUMNS] = {
        VT_DECISION_UNFREEZE, VT_DECISION_UNFREEZE, VT_DECISION_ALLOW,
        VT_DECISION_ALLOW,    VT_DECISION_ALLOW,    VT_DECISION_RESUME};
    const enum party target = column == PAUSE ? ISSUER
                              : column == FREEZE_FROM || column == DISALLOW_FROM
                                  ? way->from
                                  : way->to;
    struct snapshot before;
    struct snapshot after;

    begin(column == UNLISTED_TO ? way->to : NOBODY);
    if (way->prepare != NULL) {
        way->prepare();
    }
    before = snapshot();
    DONE(decide(ISSUER, stops[column], target));
    EXPECT(way->move(), way->codes[column]);
    after = snapshot();
    if (way->codes[column] == ARRIVES) {
        ck_assert_uint_ne(submit(PAYEE, VT_TX_ASSET_BURN,
                                 &(struct vt_tx_asset_burn){dep, lot}),
                          VT_TX_DONE);
    } else {
        ck_assert_mem_eq(&before, &after, sizeof before);
        DONE(decide(ISSUER, lifts[column], target));
        if (way->prepare != NULL) {
            way->prepare();
        }
        DONE(way->move());
    }
    after = snapshot();
    ck_assert_uint_eq(after.deposits[way->to],
                      way->to == NOBODY
                          ? before.deposits[NOBODY] - LOT
                          : before.deposits[way->to] +
                                (way->move == retire ? FUNDS : LOT));
    harness_end();
}

START_TEST(a_control_stops_the_money_and_loses_none)
{
    for (enum column column = FREEZE_FROM; column < COLUMNS; column++) {
        if (ways[_i].codes[column] != NONE) {
            check_case(&ways[_i], column);
        }
    }
}
END_TEST

/* ---- orders -------------------------------------------------------------- */

static void fill_the_book(void)
{
    struct vt_tx_order p = order_of(VT_ORDER_LIMIT, VT_SIDE_SELL);

    for (; p.id < VT_CONTROLLED_ORDERS_MAX; p.id++) {
        add(VT_TX_ORDER, &p);
        if (p.id % 32 == 31) {
            DONE(send_actions(PAYER, NULL));
        }
    }
    EXPECT(submit(PAYER, VT_TX_ORDER, &p), VT_TX_CONTROLLED_ORDERS_FULL);
}

START_TEST(the_orders_of_a_frozen_account_hide_no_others)
{
    begin(NOBODY);
    fill_the_book();
    maker_asks();
    DONE(decide(ISSUER, VT_DECISION_FREEZE, PAYER));
    ck_assert_uint_eq(available(PAYER, &dep), FUNDS);
    EXPECT(order(PAYER, VT_ORDER_LIMIT, VT_SIDE_SELL), S_FROZEN);
    EXPECT(order(PAYER, VT_ORDER_LIMIT, VT_SIDE_BUY), S_FROZEN);
    DONE(buy());
    ck_assert_uint_eq(funds(MAKER, &dep), FUNDS - LOT);
    DONE(decide(ISSUER, VT_DECISION_UNFREEZE, PAYER));
    fill_the_book();
    harness_end();
}
END_TEST

START_TEST(a_refund_arrives_during_a_pause)
{
    begin(NOBODY);
    payer_asks();
    DONE(decide(ISSUER, VT_DECISION_PAUSE, ISSUER));
    DONE(submit(PAYER, VT_TX_ORDER_CANCEL, &(uint64_t){0}));
    ck_assert_uint_eq(available(PAYER, &dep), FUNDS);
    EXPECT(transfer(), PAUSED);
    harness_end();
}
END_TEST

START_TEST(a_clawback_cancels_only_the_orders_that_it_needs)
{
    const uint64_t held = (uint64_t)VT_CONTROLLED_ORDERS_MAX * LOT;

    begin(NOBODY);
    fill_the_book();
    DONE(decide(ISSUER, VT_DECISION_PAUSE, ISSUER));
    EXPECT(claw_back(ISSUER, PAYER, FUNDS + 1), VT_TX_NO_FUNDS);
    ck_assert_uint_eq(available(PAYER, &dep), FUNDS - held);
    DONE(claw_back(ISSUER, PAYER, FUNDS - held + 1));
    ck_assert_uint_eq(available(PAYER, &dep), LOT - 1);
    DONE(claw_back(ISSUER, PAYER, held - 1));
    DONE(claw_back(ISSUER, TILL, FUNDS));
    ck_assert_uint_eq(available(ISSUER, &dep), 2 * (uint64_t)FUNDS);
    ck_assert_uint_eq(supply(), 4 * (uint64_t)FUNDS);
    EXPECT(claw_back(ISSUER, DEAD, 1), VT_TX_NO_CLAWBACK_SOURCE);
    harness_end();
}
END_TEST

START_TEST(an_action_pays_for_the_orders_that_it_cancels)
{
    const uint64_t gas =
        (uint64_t)VT_CONTROLLED_ORDERS_MAX * VT_GAS_ORDER_WRITE;
    struct vt_tx_asset_clawback all = {.amount = {FUNDS + 1, 0},
                                       .reason = vt_view_str("case 17")};

    begin(NOBODY);
    fill_the_book();
    all.asset = dep;
    all.holder = at(PAYER);
    h.box.gas_limit = gas;
    add(VT_TX_ASSET_CLAWBACK, &all);
    EXPECT(send_actions(ISSUER, NULL), VT_TX_NO_FUNDS);
    all.amount.lo = FUNDS;
    add(VT_TX_ASSET_CLAWBACK, &all);
    EXPECT(send_actions(ISSUER, NULL), VT_TX_RUN_NO_GAS);
    add(VT_TX_ASSET_CONTROL,
        &(struct vt_tx_asset_control){VT_DECISION_FREEZE, dep, all.holder,
                                      all.reason});
    EXPECT(send_actions(ISSUER, NULL), VT_TX_RUN_NO_GAS);
    h.box.gas_limit = 2 * gas;
    add(VT_TX_ASSET_CLAWBACK, &all);
    DONE(send_actions(ISSUER, NULL));
    harness_end();
}
END_TEST

/* ---- contracts ----------------------------------------------------------- */

START_TEST(a_clawback_reaches_an_undelivered_payment)
{
    struct vt_tx_asset_clawback p = {.amount = {LOT + 1, 0},
                                     .reason = vt_view_str("case 17")};

    begin(NOBODY);
    pay_the_dead();
    p.asset = dep;
    p.holder = at(DEAD);
    p.paid_by = at(TILL);
    EXPECT(submit(ISSUER, VT_TX_ASSET_CLAWBACK, &p), VT_TX_NOT_UNDELIVERED);
    p.amount = lot;
    DONE(submit(ISSUER, VT_TX_ASSET_CLAWBACK, &p));
    ck_assert_uint_eq(available(ISSUER, &dep), LOT);
    EXPECT(award(), VT_TX_NOT_UNDELIVERED);
    harness_end();
}
END_TEST

START_TEST(
    a_payment_stays_with_a_retired_contract_if_it_or_its_owner_is_stopped)
{
    const enum party heir = ISSUER;
    const enum party retired = DEAD;

    begin(NOBODY);
    deploy(1);
    DONE(decide(ISSUER, VT_DECISION_ALLOW, retired));
    DONE(submit(heir, VT_TX_MANAGE,
                &(struct vt_tx_manage){.act = VT_MANAGE_RETIRE,
                                       .contract = at(retired)}));
    DONE(run(payout_to("$B")));
    DONE(decide(ISSUER, VT_DECISION_FREEZE, retired));
    DONE(run(payout_to("$B")));
    DONE(decide(ISSUER, VT_DECISION_UNFREEZE, retired));
    DONE(decide(ISSUER, VT_DECISION_DISALLOW, heir));
    DONE(run(payout_to("$B")));
    ck_assert_uint_eq(available(heir, &dep), LOT);
    ck_assert_uint_eq(available(retired, &dep), 2 * (uint64_t)LOT);
    harness_end();
}
END_TEST

START_TEST(a_timer_that_waits_for_one_asset_holds_back_no_other)
{
    struct vt_tx_asset_register_controlled other = {.symbol = vt_view_str("X"),
                                                    .name = vt_view_str("X"),
                                                    .controls =
                                                        VT_CONTROL_PAUSE};
    char stuck[128];
    char hex[sizeof dep_text];
    struct vt_hash id;

    begin(NOBODY);
    vt_asset_id(&h.box.people[ISSUER], other.symbol, &id);
    vt_hex_encode(id.b, sizeof id.b, hex);
    (void)snprintf(stuck, sizeof stuck, "transfer [$4,1,'%s']", hex);
    DONE(submit(ISSUER, VT_TX_ASSET_REGISTER_CONTROLLED, &other));
    DONE(submit(ISSUER, VT_TX_ASSET_CONTROL,
                &(struct vt_tx_asset_control){VT_DECISION_PAUSE, id, at(ISSUER),
                                              other.name}));
    DONE(decide(ISSUER, VT_DECISION_PAUSE, ISSUER));
    EXPECT(wake(stuck), PAUSED);
    h.raw = NULL;
    h.box.gap_ms = 1;
    EXPECT(timer_pays(), PAUSED);
    DONE(decide(ISSUER, VT_DECISION_RESUME, ISSUER));
    DONE(timer_pays());
    ck_assert_uint_eq(available(PAYEE, &dep), FUNDS + LOT);
    harness_end();
}
END_TEST

/* ---- the issuer ---------------------------------------------------------- */

START_TEST(a_redemption_needs_only_the_holder_and_its_balance)
{
    begin(NOBODY);
    payer_asks();
    DONE(decide(ISSUER, VT_DECISION_FREEZE, ISSUER));
    DONE(redeem());
    ck_assert_uint_eq(supply(), 4 * (uint64_t)FUNDS - LOT);
    EXPECT(submit(PAYER, VT_TX_ASSET_REDEEM,
                  &(struct vt_tx_asset_redeem){
                      dep, {FUNDS - LOT, 0}, vt_view_str("A-2")}),
           VT_TX_NO_FUNDS);
    harness_end();
}
END_TEST

START_TEST(a_role_has_one_account_and_one_control)
{
    struct vt_tx_asset_assign role;

    begin(NOBODY);
    role = (struct vt_tx_asset_assign){dep, VT_CONTROL_FREEZE, at(OFFICER)};
    EXPECT(submit(OFFICER, VT_TX_ASSET_ASSIGN, &role), VT_TX_NOT_ASSET_OWNER);
    DONE(submit(ISSUER, VT_TX_ASSET_ASSIGN, &role));
    EXPECT(decide(ISSUER, VT_DECISION_FREEZE, PAYER), VT_TX_NOT_CONTROLLER);
    DONE(decide(OFFICER, VT_DECISION_FREEZE, PAYER));
    EXPECT(decide(OFFICER, VT_DECISION_ALLOW, PAYER), VT_TX_NOT_CONTROLLER);
    EXPECT(decide(OFFICER, VT_DECISION_PAUSE, PAYER), VT_TX_NOT_CONTROLLER);
    EXPECT(claw_back(OFFICER, PAYER, 1), VT_TX_NOT_CONTROLLER);
    EXPECT(renounce(OFFICER, VT_CONTROL_FREEZE), VT_TX_NOT_ASSET_OWNER);
    harness_end();
}
END_TEST

START_TEST(giving_up_a_control_lifts_it_for_good)
{
    begin(PAYEE);
    DONE(decide(ISSUER, VT_DECISION_FREEZE, PAYER));
    DONE(decide(ISSUER, VT_DECISION_PAUSE, ISSUER));
    DONE(renounce(ISSUER, VT_CONTROL_PAUSE));
    EXPECT(transfer(), S_FROZEN);
    DONE(renounce(ISSUER, VT_CONTROL_FREEZE));
    EXPECT(transfer(), R_BARRED);
    DONE(renounce(ISSUER, VT_CONTROL_ALLOWLIST | VT_CONTROL_CLAWBACK));
    DONE(transfer());
    EXPECT(decide(ISSUER, VT_DECISION_FREEZE, PAYER), VT_TX_NO_CONTROL);
    EXPECT(claw_back(ISSUER, PAYER, 1), VT_TX_NO_CONTROL);
    EXPECT(renounce(ISSUER, VT_CONTROL_PAUSE), VT_TX_NO_CONTROL);
    EXPECT(register_with(VT_CONTROLS_ALL), VT_TX_ASSET_EXISTS);
    harness_end();
}
END_TEST

START_TEST(the_issuer_changes_when_the_offer_is_accepted)
{
    struct vt_tx_market_set terms = {.quote = vt_asset_token};
    struct vt_tx_asset_offer offer;

    begin(NOBODY);
    offer = (struct vt_tx_asset_offer){dep, at(OFFICER)};
    DONE(submit(ISSUER, VT_TX_ASSET_OFFER, &offer));
    DONE(submit(ISSUER, VT_TX_ASSET_OFFER,
                &(struct vt_tx_asset_offer){.asset = dep}));
    EXPECT(submit(OFFICER, VT_TX_ASSET_ACCEPT, &dep), VT_TX_NO_ASSET_OFFER);
    DONE(submit(ISSUER, VT_TX_ASSET_OFFER, &offer));
    EXPECT(issue_to(OFFICER, PAYEE, 1), VT_TX_NOT_ISSUER);
    EXPECT(submit(PAYER, VT_TX_ASSET_ACCEPT, &dep), VT_TX_NO_ASSET_OFFER);
    DONE(submit(OFFICER, VT_TX_ASSET_ACCEPT, &dep));
    EXPECT(issue(), VT_TX_NOT_ISSUER);
    EXPECT(claw_back(ISSUER, PAYER, 1), VT_TX_NOT_CONTROLLER);
    DONE(issue_to(OFFICER, OFFICER, 1));
    DONE(claw_back(OFFICER, PAYER, 1));
    ck_assert_uint_eq(available(OFFICER, &dep), 2);
    /* Unlike the officer, the payer has no rights as a governor. */
    terms.base = dep;
    offer.to = at(PAYER);
    DONE(submit(OFFICER, VT_TX_ASSET_OFFER, &offer));
    DONE(submit(PAYER, VT_TX_ASSET_ACCEPT, &dep));
    DONE(submit(PAYER, VT_TX_MARKET_SET, &terms));
    EXPECT(submit(PAYEE, VT_TX_MARKET_SET, &terms), VT_TX_NOT_MARKET_OWNER);
    harness_end();
}
END_TEST

START_TEST(from_version_4_the_token_is_burned_at_the_burn_address)
{
    const struct vt_tx_asset_burn p = {vt_asset_token, vt_amount_u64(7)};
    struct vt_amount burned;

    harness_begin();
    h.box.rules->version = VT_RULES_ADDRESSES;
    EXPECT(submit(0, VT_TX_ASSET_BURN, &p), VT_TX_DONE);
    (void)vt_balance_get(h.box.state, &vt_address_black_hole, &vt_asset_token,
                         &burned);
    ck_assert_uint_eq(burned.lo, 7);
    ck_assert_ptr_null(vt_ledger_violation(h.box.rules, h.box.state));
    harness_end();
}
END_TEST

START_TEST(only_version_3_has_controls_and_only_for_registered_assets)
{
    harness_begin();
    EXPECT(register_with(VT_CONTROLS_ALL), VT_TX_UNKNOWN_KIND);
    h.box.rules->version = 3;
    dep = vt_asset_token;
    EXPECT(burn(), VT_TX_NOT_BURNABLE);
    EXPECT(decide(ISSUER, VT_DECISION_FREEZE, PAYER), VT_TX_NO_CONTROL);
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        the_orders_of_a_frozen_account_hide_no_others,
        a_refund_arrives_during_a_pause,
        a_clawback_cancels_only_the_orders_that_it_needs,
        an_action_pays_for_the_orders_that_it_cancels,
        a_clawback_reaches_an_undelivered_payment,
        a_payment_stays_with_a_retired_contract_if_it_or_its_owner_is_stopped,
        a_timer_that_waits_for_one_asset_holds_back_no_other,
        a_redemption_needs_only_the_holder_and_its_balance,
        a_role_has_one_account_and_one_control,
        giving_up_a_control_lifts_it_for_good,
        the_issuer_changes_when_the_offer_is_accepted,
        from_version_4_the_token_is_burned_at_the_burn_address,
        only_version_3_has_controls_and_only_for_registered_assets};
    Suite *suite = suite_create("controls of an asset");
    TCase *table = tcase_create("table");

    tcase_set_timeout(table, 60);
    tcase_add_loop_test(table, a_control_stops_the_money_and_loses_none, 0,
                        sizeof ways / sizeof *ways);
    suite_add_tcase(suite, table);
    VT_SUITE_ADD(suite, "rules", tests);
    return vt_suite_run(suite);
}
