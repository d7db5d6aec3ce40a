/* SPDX-License-Identifier: Apache-2.0
 *
 * check_checkout.c - the rules of checkouts. Person 0 governs and feeds the
 * rates, 2 and 3 operate the vaults, 4 has a claim key, and 5 is the merchant.
 * The price of 100 CNY is 14 USD, 7.00 COIN or 0.00466667 GEM.
 */
#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/certificates/certificates.h"
#include "modules/checkout/rpc/shown.h"
#include "modules/contracts/contracts.h"
#include "modules/permissions/permissions.h"
#include "modules/rates/rates.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#include <stdio.h>

enum { STRANGER = 1, FIRST, SECOND, CUSTOMER, SHOP };
enum { COIN, GEM, TOKEN }; /* The last two are on one network. */
enum { FEE = 20, SMALLEST = 10, DUE = 700, LIFE_MS = 900000 };
#define GEM_DUE UINT64_C(4666670000000000)

static struct vt_ledger_box box;
static struct vt_hash assets[3];
static uint32_t coins;
static char events[1024]; /* the states that were announced */

#define EXPECT(code, sent) ck_assert_str_eq(sent, code)
#define EXPECT_EVENTS(text) ck_assert_str_eq(take_events(), text)

static const char *take_events(void)
{
    static char taken[sizeof events];

    memcpy(taken, events, sizeof taken);
    events[0] = '\0';
    return taken;
}

/* A block's timer results live only until it closes, so the test runs the
 * timers before that. */
static void close_block(void)
{
    struct vt_timer_result timer;
    struct vt_run_result run;
    struct vt_run_event event;
    struct vt_view results;
    char text[512];

    vt_timers_run(box.exec);
    results = vt_timer_results(box.exec);
    while (vt_timer_result_take(&results, &timer)) {
        ck_assert_int_eq(vt_run_result_decode(timer.run, &run), VT_OK);
        while (vt_run_event_take(&run.events, &event)) {
            const char *state;

            ck_assert(vt_address_eq(&event.contract, &box.people[SHOP]));
            (void)snprintf(text, sizeof text, "%.*s", (int)event.data.len,
                           (const char *)event.data.ptr);
            state = strstr(text, "\"state\":\"") + strlen("\"state\":\"");
            (void)snprintf(events + strlen(events),
                           sizeof events - strlen(events), "%s%.*s ",
                           strstr(text, "Refund") != NULL ? "refund:" : "",
                           (int)strcspn(state, "\""), state);
        }
    }
    vt_box_close(&box);
    ck_assert_pstr_eq(vt_ledger_violation(box.rules, box.state), NULL);
}

static const char *send(uint32_t who, uint16_t kind, const void *record)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    ck_assert_int_eq(
        vt_record_encode(vt_tx_type_find(kind)->record, record, &payload),
        VT_OK);
    vt_box_open(&box);
    code = vt_box_say(&box, who, kind, vt_buf_view(&payload));
    close_block();
    vt_buf_fini(&payload);
    return vt_tx_code_name(code);
}

static void operate(uint16_t kind, const void *record)
{
    EXPECT("done", send(FIRST, kind, record));
    EXPECT("done", send(SECOND, kind, record));
}

static void pass(uint64_t ms)
{
    box.gap_ms = ms;
    vt_box_open(&box);
    close_block();
}

static uint64_t now_ms(void)
{
    return 1000000 + box.height;
}

static void add_network(uint32_t number, uint8_t model)
{
    struct vt_tx_custody_network network = {
        {"a", "toy", "toy:a", model, VT_ADDRESS_ANY, .depth = 2}, 0};
    const struct vt_tx_custody_vault vault = {
        .network = number,
        .threshold = 2,
        .operator_count = 2,
        .operators = {{box.people[FIRST], vt_view_str("one")},
                      {box.people[SECOND], vt_view_str("two")}}};
    struct vt_vault_proposal proposal;

    network.network.name[0] = network.network.identity[4] =
        (char)('a' + number);
    EXPECT("done", send(0, VT_TX_CUSTODY_NETWORK, &network));
    EXPECT("done", send(0, VT_TX_CUSTODY_VAULT, &vault));
    ck_assert_int_eq(vt_vault_proposal_get(box.state, number, &proposal),
                     VT_OK);
    operate(VT_TX_REPORT_VAULT, &(struct vt_tx_report_vault){
                                    number, proposal.revision, "vault", ""});
}

static uint32_t network_of(uint32_t asset)
{
    return asset == COIN ? 1 : 2;
}

static void add_asset(uint32_t asset, const char *symbol, uint8_t decimals)
{
    struct vt_tx_custody_asset terms = {.network = network_of(asset),
                                        .symbol = vt_view_str(symbol),
                                        .decimals = decimals,
                                        .amount_min = {SMALLEST, 0},
                                        .withdrawal_fee = {FEE, 0}};
    struct vt_asset_proposal proposal;

    terms.token[0] = asset == TOKEN ? 't' : '\0';
    vt_asset_id(&vt_address_outside, terms.symbol, &assets[asset]);
    EXPECT("done", send(0, VT_TX_CUSTODY_ASSET, &terms));
    ck_assert_int_eq(
        vt_asset_proposal_get(box.state, &assets[asset], &proposal), VT_OK);
    operate(VT_TX_REPORT_ASSET,
            &(struct vt_tx_report_asset){assets[asset], proposal.revision, ""});
}

static const char *feed(const struct vt_hash *id, const char *price)
{
    struct vt_buf prices = VT_BUF_INIT(VT_TX_MAX);
    struct vt_asset_price item = {.asset = *id};
    const char *code;

    ck_assert_int_eq(
        vt_amount_parse(price, VT_PRICE_DECIMALS, &item.price, NULL), VT_OK);
    ck_assert_int_eq(vt_asset_price_encode(&item, &prices), VT_OK);
    code = send(0, VT_TX_REPORT,
                &(struct vt_tx_report){.time_ms = now_ms(),
                                       .count = 1,
                                       .prices = vt_buf_view(&prices)});
    vt_buf_fini(&prices);
    return code;
}

static struct vt_tx_checkout_create order(void)
{
    return (struct vt_tx_checkout_create){
        .terms = {"order", vt_power_of_ten(VT_PRICE_DECIMALS + 2), "CNY",
                  .tolerance = 0},
        .lifetime_ms = LIFE_MS,
        .offer_count = 2,
        .offers = {{.asset = assets[COIN]}, {.asset = assets[GEM]}}};
}

static void begin(void)
{
    struct vt_hash yuan;

    vt_box_begin(&box, "governors", 1);
    box.rules->version = 3;
    events[0] = '\0';
    coins = 0;
    add_network(1, VT_MODEL_COINS);
    add_network(2, VT_MODEL_ACCOUNTS);
    add_asset(COIN, "COIN", 2);
    add_asset(GEM, "GEM", 18);
    add_asset(TOKEN, "TOKEN", 0);
    EXPECT("done", send(0, VT_TX_FEEDERS,
                        &(struct vt_tx_feeders){
                            .count = 1,
                            .list = {box.people[0].b, VT_ADDRESS_LEN},
                            .age_max_ms = 60000,
                            .jump_max = 1000}));
    ck_assert(vt_currency_id("CNY", &yuan));
    EXPECT("done", feed(&yuan, "0.14"));
    EXPECT("done", feed(&assets[COIN], "2"));
    EXPECT("done", feed(&assets[GEM], "3000"));
}

static void begin_with_order(uint32_t tolerance)
{
    struct vt_tx_checkout_create p;

    begin();
    p = order();
    p.terms.tolerance = tolerance;
    EXPECT("done", send(SHOP, VT_TX_CHECKOUT_CREATE, &p));
    EXPECT_EVENTS("open ");
}

static struct vt_checkout checkout(void)
{
    struct vt_checkout c;

    ck_assert_int_eq(
        vt_checkout_get(box.state, &box.people[SHOP], vt_view_str("order"), &c),
        VT_OK);
    return c;
}

static struct vt_checkout_status status_by(typeof(vt_checkout_assess) *assess)
{
    static const uint8_t seed[16];
    const struct vt_checkout c = checkout();
    struct vt_ledger_store store;
    struct vt_checkout_status s;

    vt_store_init(&store, box.state, seed);
    assess(&store, &c, now_ms(), &s);
    vt_store_fini(&store);
    return s;
}

static struct vt_checkout_status status(void)
{
    return status_by(vt_checkout_assess);
}

static uint64_t balance(uint32_t asset)
{
    struct vt_amount amount = {0, 0};

    (void)vt_balance_get(box.state, &box.people[SHOP], &assets[asset], &amount);
    return amount.lo;
}

/* Each network has given out one slot, and the next payment has this name. */
static struct vt_view next_coin(char name[16])
{
    (void)snprintf(name, 16, "coin %u", coins);
    return vt_view_str(name);
}

static void note(uint32_t asset, uint64_t units, uint8_t reason)
{
    char name[16];

    EXPECT("done",
           send(FIRST, VT_TX_REPORT_NOTE,
                &(struct vt_tx_report_note){.network = network_of(asset),
                                            .account = box.people[SHOP],
                                            .slot = 1,
                                            .name = next_coin(name),
                                            .reason = reason,
                                            .units = {units, 0}}));
}

static void pay(uint32_t asset, uint64_t units)
{
    char name[16];

    operate(VT_TX_REPORT_DEPOSIT,
            &(struct vt_tx_report_deposit){assets[asset], box.people[SHOP], 1,
                                           vt_amount_u64(units),
                                           next_coin(name), "in"});
    coins++;
}

static const char *decide(uint32_t who, uint8_t act, const char *refund)
{
    return send(who, VT_TX_CHECKOUT_DECIDE,
                &(struct vt_tx_checkout_decide){act, vt_view_str("order"),
                                                vt_view_str(refund)});
}

static struct vt_tx_checkout_refund refund_of(const char *name, uint8_t portion,
                                              uint64_t units)
{
    struct vt_tx_checkout_refund p = {.reference = "order",
                                      .asset = assets[COIN],
                                      .portion = portion,
                                      .amount = {units, 0},
                                      .deducts_fee = 1,
                                      .destination = "home"};

    (void)snprintf(p.refund, sizeof p.refund, "%s", name);
    return p;
}

static const char *refund(const char *name, uint8_t portion, uint64_t units)
{
    const struct vt_tx_checkout_refund p = refund_of(name, portion, units);

    return send(SHOP, VT_TX_CHECKOUT_REFUND, &p);
}

static const char *offer_portion(const char *name, uint8_t portion,
                                 uint32_t claimant)
{
    struct vt_tx_checkout_refund p = refund_of(name, portion, 0);

    p.destination[0] = '\0';
    p.claimant = box.people[claimant];
    return send(SHOP, VT_TX_CHECKOUT_REFUND, &p);
}

static const char *offer(const char *name, uint32_t claimant)
{
    return offer_portion(name, VT_PORTION_ALL, claimant);
}

static const char *claim(uint32_t who, const char *name)
{
    struct vt_tx_checkout_claim p = {box.people[SHOP], "order", "", "home"};

    (void)snprintf(p.refund, sizeof p.refund, "%s", name);
    return send(who, VT_TX_CHECKOUT_CLAIM, &p);
}

/* What a node answers to the customer's claim without a fee. */
static const char *admit(const struct vt_tx_checkout_claim *p)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.version = 1,
                       .scheme = 1,
                       .nonce = box.nonces[CUSTOMER],
                       .kind = VT_TX_CHECKOUT_CLAIM,
                       .sender = box.people[CUSTOMER]};
    uint32_t code;

    ck_assert_int_eq(vt_tx_checkout_claim_encode(p, &payload), VT_OK);
    tx.payload = vt_buf_view(&payload);
    vt_box_open(&box);
    code = vt_ledger_admit_to(box.rules, box.state, &box.exec->block, &tx);
    close_block();
    vt_buf_fini(&payload);
    return vt_tx_code_name(code);
}

static void pause_asset(uint32_t asset)
{
    EXPECT("done", send(0, VT_TX_CUSTODY_PAUSE,
                        &(struct vt_tx_custody_pause){assets[asset],
                                                      VT_PAUSE_BY_HAND}));
}

static void undo_deposit(uint64_t number)
{
    pause_asset(COIN);
    operate(VT_TX_REPORT_UNDONE, &(struct vt_tx_report_undone){1, number});
}

START_TEST(amounts_are_fixed_once_and_rounded_up)
{
    struct vt_tx_checkout_create p;

    begin_with_order(0);
    p = order();
    ck_assert_uint_eq(checkout().assets[COIN].due.lo, DUE);
    ck_assert_uint_eq(checkout().assets[GEM].due.lo, GEM_DUE);
    pass(60000);
    EXPECT("done", send(SHOP, VT_TX_CHECKOUT_CREATE, &p));
    ck_assert_uint_eq(checkout().number, 1);
    p.lifetime_ms++;
    EXPECT("checkout_exists", send(SHOP, VT_TX_CHECKOUT_CREATE, &p));
    EXPECT("stale_rate", send(STRANGER, VT_TX_CHECKOUT_CREATE, &p));
    EXPECT("unknown_kind", send(SHOP, VT_TX_CHECKOUT_UPDATE,
                                &(struct vt_tx_checkout_update){"order"}));
    pass(LIFE_MS);
    EXPECT_EVENTS("expired ");
    ck_assert_int_eq(vt_timers_next(box.state), 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(stated_amounts_need_no_rate_and_unpayable_assets_are_left_out)
{
    struct vt_tx_checkout_create p;
    struct vt_hash id;

    begin();
    p = order();
    memcpy(p.terms.currency, "EUR", 3);
    EXPECT("stale_rate", send(SHOP, VT_TX_CHECKOUT_CREATE, &p));
    p.offers[0].amount = p.offers[1].amount = vt_amount_u64(SMALLEST - 1);
    EXPECT("dust", send(SHOP, VT_TX_CHECKOUT_CREATE, &p));
    p.offers[2] = (struct vt_checkout_offer){vt_asset_token, {50, 0}};
    p.offer_count = 3;
    EXPECT("not_outside", send(SHOP, VT_TX_CHECKOUT_CREATE, &p));
    p.offers[2].asset = assets[TOKEN];
    p.offers[0].amount = vt_amount_u64(DUE);
    pause_asset(COIN);
    EXPECT("done", send(SHOP, VT_TX_CHECKOUT_CREATE, &p));
    ck_assert_uint_eq(checkout().asset_count, 1);
    ck_assert_uint_eq(checkout().assets[0].due.lo, 50);

    ck_assert(vt_checkout_url_is_good(vt_view_str("https://shop.example/?a")));
    ck_assert(!vt_checkout_url_is_good(vt_view_str("javascript:alert(1)")));
    ck_assert(!vt_checkout_url_is_good(vt_view_str("http://a b")));
    ck_assert(!vt_currency_id("usd", &id) && !vt_currency_id("USDT", &id));
    ck_assert(vt_currency_id("EUR", &id));
    box.rules->version = 2;
    EXPECT("no_asset", feed(&id, "1"));
    vt_box_end(&box);
}
END_TEST

START_TEST(the_rest_can_be_paid_in_another_asset)
{
    begin_with_order(0);
    pay(TOKEN, 5000); /* It was not accepted. */
    EXPECT_EVENTS("open ");
    pay(COIN, 300);
    ck_assert_uint_eq(status().to_pay[COIN].lo, 400);
    ck_assert_uint_eq(status().to_pay[GEM].lo, UINT64_C(2666670000000000));
    ck_assert_uint_eq(status().excess[TOKEN].lo, 5000);
    pay(GEM, status().to_pay[GEM].lo);
    EXPECT_EVENTS("underpaid overpaid ");
    ck_assert_uint_eq(status().excess[COIN].lo, 0);
    ck_assert_uint_eq(balance(COIN), 300);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_small_rest_is_tolerated_or_raised_to_the_minimum)
{
    begin_with_order(_i == 0 ? 0 : 100);
    pay(COIN, DUE - (_i == 2 ? 8 : 7));
    ck_assert_uint_eq(status().to_pay[COIN].lo, _i == 1 ? 0 : SMALLEST);
    if (_i != 1) {
        ck_assert_uint_eq(status().missing[COIN].lo, _i == 2 ? 8 : 7);
        EXPECT_EVENTS("underpaid ");
        pay(COIN, SMALLEST);
    }
    EXPECT_EVENTS("paid ");
    vt_box_end(&box);
}
END_TEST

START_TEST(the_first_sighting_decides_whether_a_payment_is_late)
{
    begin_with_order(0);
    note(COIN, DUE, VT_NOTE_IN_MEMPOOL);
    ck_assert_uint_eq(status().to_pay[COIN].lo, 0);
    EXPECT("checkout_unpaid", decide(SHOP, VT_RULING_ACCEPT, ""));
    pass(LIFE_MS);
    EXPECT_EVENTS("confirming ");
    if (_i == 0) {
        pay(COIN, DUE);
        EXPECT_EVENTS("paid ");
    } else if (_i == 1) {
        pass(VT_CHECKOUT_GRACE_MS);
        pay(COIN, DUE);
        EXPECT_EVENTS("expired paid_late ");
    } else {
        note(COIN, DUE, VT_NOTE_ENDED);
        pass(LIFE_MS);
        EXPECT_EVENTS("expired ");
    }
    ck_assert_int_eq(vt_timers_next(box.state), 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(collected_funds_count_once_while_their_old_note_lasts)
{
    begin_with_order(0);
    note(GEM, GEM_DUE / 2, VT_NOTE_UNCOLLECTED);
    ck_assert_uint_eq(status().pending[GEM].lo, GEM_DUE / 2);
    coins++;
    note(GEM, GEM_DUE / 2, VT_NOTE_CONFIRMING);
    ck_assert_uint_eq(status().pending[GEM].lo, GEM_DUE / 2);
    pay(GEM, GEM_DUE / 2);
    ck_assert_uint_eq(status().pending[GEM].lo, 0);
    EXPECT_EVENTS("underpaid ");
    vt_box_end(&box);
}
END_TEST

START_TEST(the_merchant_accepts_a_short_or_late_payment)
{
    begin_with_order(0);
    pay(COIN, 300);
    EXPECT("done", decide(SHOP, VT_RULING_EXPIRE, ""));
    pay(COIN, 400);
    EXPECT("no_checkout", decide(STRANGER, VT_RULING_ACCEPT, ""));
    EXPECT("done", decide(SHOP, VT_RULING_ACCEPT, ""));
    undo_deposit(1);
    EXPECT_EVENTS("underpaid paid_short paid_late paid paid_short ");
    vt_box_end(&box);
}
END_TEST

START_TEST(refunds_never_repeat_or_exceed_the_payments)
{
    begin_with_order(0);
    EXPECT("refund_too_large", refund("a", VT_PORTION_ALL, 0));
    pay(COIN, 1000);
    EXPECT("refund_too_large", refund("a", VT_PORTION_PART, 1001));
    EXPECT("dust", refund("a", VT_PORTION_PART, FEE + SMALLEST - 1));
    EXPECT("done", refund("a", VT_PORTION_EXCESS, 0));
    EXPECT("done", refund("a", VT_PORTION_EXCESS, 0));
    ck_assert_uint_eq(balance(COIN), DUE);
    EXPECT("refund_exists", refund("a", VT_PORTION_ALL, 0));
    EXPECT("refund_too_large", refund("b", VT_PORTION_EXCESS, 0));
    EXPECT("done", refund("b", VT_PORTION_PART, 100));
    EXPECT("refund_too_large", refund("c", VT_PORTION_PART, DUE - 99));
    EXPECT_EVENTS("overpaid refund:sending paid refund:sending ");

    EXPECT("done", send(SHOP, VT_TX_WITHDRAW_CANCEL,
                        &(struct vt_tx_withdraw_cancel){box.people[SHOP], 1}));
    pass(5000);
    EXPECT("done", refund("a", VT_PORTION_EXCESS, 0));
    ck_assert_uint_eq(balance(COIN), 900);
    EXPECT("done", refund("c", VT_PORTION_ALL, 0));
    ck_assert_uint_eq(balance(COIN), 0);
    EXPECT_EVENTS("refund:cancelled overpaid refund:sending refunding ");
    vt_box_end(&box);
}
END_TEST

START_TEST(a_refund_ends_as_its_payout_does)
{
    struct vt_tx_checkout_refund p;

    begin_with_order(0);
    pay(GEM, GEM_DUE);
    p = refund_of("a", VT_PORTION_ALL, 0);
    p.asset = assets[GEM];
    EXPECT("done", send(SHOP, VT_TX_CHECKOUT_REFUND, &p));
    EXPECT_EVENTS("paid refund:sending refunding ");
    operate(VT_TX_PAYOUT_APPROVE,
            &(struct vt_tx_payout_approve){box.people[SHOP], 1, 1});
    operate(VT_TX_REPORT_PAYOUT,
            &(struct vt_tx_report_payout){box.people[SHOP], 1, _i,
                                          .reference = "out"});
    pass(5000);
    EXPECT_EVENTS(_i == 0 ? "refund:failed paid " : "refund:paid refunded ");
    ck_assert_int_eq(vt_timers_next(box.state), 0);
    ck_assert_int_eq(status_by(vt_checkout_assess_shown).state, status().state);

    /* The API shows that a paid one is undone, but the rules take no notice. */
    EXPECT("done", send(FIRST, VT_TX_REPORT_NOTE,
                        &(struct vt_tx_report_note){
                            .network = network_of(GEM),
                            .account = box.people[SHOP],
                            .name = vt_view_of("\1\0\0\0\0\0\0", 8),
                            .reason = VT_NOTE_UNDONE}));
    ck_assert_int_eq(status_by(vt_checkout_assess_shown).state,
                     _i == 0 ? VT_CHECKOUT_PAID : VT_CHECKOUT_REFUNDING);
    ck_assert_int_eq(status().state,
                     _i == 0 ? VT_CHECKOUT_PAID : VT_CHECKOUT_REFUNDED);
    vt_box_end(&box);
}
END_TEST

START_TEST(what_was_refunded_early_does_not_count)
{
    begin_with_order(0);
    pay(COIN, 400);
    EXPECT("done", refund("a", VT_PORTION_PART, 300));
    pay(COIN, 300);
    ck_assert_int_eq(status().state, VT_CHECKOUT_UNDERPAID);
    ck_assert_uint_eq(status().to_pay[COIN].lo, 300);
    vt_box_end(&box);
}
END_TEST

START_TEST(only_the_newest_claim_key_claims_once_and_for_free)
{
    begin_with_order(0);
    pay(COIN, DUE);
    EXPECT("done", offer("a", STRANGER));
    EXPECT("done", offer("a", CUSTOMER));
    EXPECT("refund_too_large", offer("b", CUSTOMER));
    EXPECT("no_refund", claim(STRANGER, "a"));
    box.rules->fee_min = vt_amount_u64(1);
    EXPECT("fee_too_low", claim(STRANGER, "a"));
    ck_assert_uint_eq(balance(COIN), DUE);
    EXPECT("done", claim(CUSTOMER, "a"));
    EXPECT("fee_too_low", claim(CUSTOMER, "a"));
    box.rules->fee_min = vt_amount_u64(0);
    ck_assert_uint_eq(balance(COIN), 0);
    EXPECT("done", offer("a", STRANGER));
    EXPECT("no_refund", claim(STRANGER, "a"));
    EXPECT("no_refund", decide(SHOP, VT_RULING_REVOKE, "a"));
    EXPECT_EVENTS("paid refund:offered refunding refund:sending ");
    vt_box_end(&box);
}
END_TEST

START_TEST(no_refund_goes_to_the_checkout_and_a_free_claim_hears_why)
{
    struct vt_tx_checkout_claim own = {
        .reference = "order", .refund = "a", .destination = "Till"};
    struct vt_tx_checkout_refund p;

    begin_with_order(0);
    operate(VT_TX_REPORT_ADDRESS,
            &(struct vt_tx_report_address){1, 1, "till", ""});
    pay(COIN, DUE);
    p = refund_of("a", VT_PORTION_ALL, 0);
    memcpy(p.destination, "TILL", sizeof "TILL");
    EXPECT("refund_to_checkout", send(SHOP, VT_TX_CHECKOUT_REFUND, &p));
    EXPECT("done", offer("a", CUSTOMER));
    own.merchant = box.people[SHOP];
    EXPECT("refund_to_checkout", send(CUSTOMER, VT_TX_CHECKOUT_CLAIM, &own));
    pause_asset(COIN);
    box.rules->fee_min = vt_amount_u64(1);
    EXPECT("refund_to_checkout", admit(&own));
    memcpy(own.destination, "home", sizeof "home");
    EXPECT("asset_paused", admit(&own));
    EXPECT("fee_too_low", claim(CUSTOMER, "a"));
    ck_assert_uint_eq(balance(COIN), DUE);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_claim_ends_with_its_time_its_revocation_or_its_payment)
{
    begin_with_order(0);
    pay(COIN, DUE);
    EXPECT("done", offer("a", CUSTOMER));
    EXPECT("done", decide(SHOP, VT_RULING_REVOKE, "a"));
    EXPECT("no_refund", claim(CUSTOMER, "a"));
    EXPECT_EVENTS("paid refund:offered refunding refund:cancelled paid ");
    EXPECT("done", offer("b", CUSTOMER));
    pass(VT_CHECKOUT_CLAIM_MS);
    EXPECT("no_refund", claim(CUSTOMER, "b"));
    EXPECT_EVENTS("refund:offered refunding refund:cancelled paid ");
    pay(COIN, DUE);
    EXPECT("done", offer("c", CUSTOMER));
    undo_deposit(2);
    EXPECT("no_refund", claim(CUSTOMER, "c"));
    vt_box_end(&box);
}
END_TEST

START_TEST(a_revoked_merchant_pays_no_claim)
{
    begin_with_order(0);
    pay(COIN, 2 * DUE);
    EXPECT("done", offer_portion("a", VT_PORTION_EXCESS, CUSTOMER));
    EXPECT("done", offer("b", CUSTOMER));
    EXPECT("done", send(0, VT_TX_REGISTRARS,
                        &(struct vt_tx_registrars){
                            1, {box.people[0].b, VT_ADDRESS_LEN}}));
    EXPECT("done", send(0, VT_TX_ENROLLMENT,
                        &(struct vt_tx_enrollment){box.people[SHOP],
                                                   vt_view_str("shop"), 1, 0}));
    memcpy(box.rules->permissions.transact, "shop", sizeof "shop");
    box.rules->permissions.restricted = VT_MAY_TRANSACT;
    EXPECT("done", claim(CUSTOMER, "a"));
    EXPECT("done", send(0, VT_TX_ACCOUNT_REVOCATION, &box.people[SHOP]));
    EXPECT("may_not_transact", claim(CUSTOMER, "b"));
    EXPECT("done", send(0, VT_TX_ENROLLMENT,
                        &(struct vt_tx_enrollment){box.people[CUSTOMER],
                                                   vt_view_str("shop"), 1, 0}));
    EXPECT("merchant_not_permitted", claim(CUSTOMER, "b"));
    ck_assert_uint_eq(balance(COIN), DUE);
    vt_box_end(&box);
}
END_TEST

START_TEST(after_a_full_refund_the_price_is_due_anew)
{
    begin_with_order(0);
    pay(COIN, _i == 0 ? DUE : 300);
    EXPECT("done", decide(SHOP, VT_RULING_ACCEPT, ""));
    EXPECT("done", refund("a", VT_PORTION_PART, 100));
    EXPECT("done", refund("b", VT_PORTION_ALL, 0));
    (void)take_events();
    pay(COIN, SMALLEST);
    EXPECT_EVENTS("underpaid ");
    ck_assert_uint_eq(status().to_pay[COIN].lo, DUE - SMALLEST);
    pay(COIN, DUE - SMALLEST);
    EXPECT_EVENTS("paid ");
    vt_box_end(&box);
}
END_TEST

START_TEST(an_undone_excess_that_was_refunded_is_due_again)
{
    struct vt_tx_checkout_create other;

    begin_with_order(0);
    pay(COIN, 400);
    pay(_i == 0 ? COIN : GEM, _i == 0 ? DUE : GEM_DUE);
    EXPECT("done", refund("a", VT_PORTION_EXCESS, 0));
    /* Custody takes the undone deposit from the merchant's other funds. */
    other = order();
    other.terms.reference[0] = 'O';
    EXPECT("done", send(SHOP, VT_TX_CHECKOUT_CREATE, &other));
    operate(VT_TX_REPORT_DEPOSIT,
            &(struct vt_tx_report_deposit){assets[COIN], box.people[SHOP], 2,
                                           vt_amount_u64(DUE),
                                           vt_view_str("other"), "in"});
    (void)take_events();
    undo_deposit(1);
    EXPECT_EVENTS("underpaid ");
    ck_assert_uint_eq(status().to_pay[COIN].lo, 400);
    vt_box_end(&box);
}
END_TEST

START_TEST(an_undone_excess_cancels_its_offer)
{
    begin_with_order(0);
    pay(COIN, DUE);
    pay(COIN, 400);
    EXPECT("done", offer_portion("a", VT_PORTION_EXCESS, CUSTOMER));
    (void)take_events();
    undo_deposit(2);
    EXPECT_EVENTS("refund:cancelled paid ");
    EXPECT("no_refund", claim(CUSTOMER, "a"));
    ck_assert_uint_eq(status().kept[COIN].lo, DUE);
    vt_box_end(&box);
}
END_TEST

int main(void)
{
    const TTest *tests[] = {
        amounts_are_fixed_once_and_rounded_up,
        stated_amounts_need_no_rate_and_unpayable_assets_are_left_out,
        the_rest_can_be_paid_in_another_asset,
        collected_funds_count_once_while_their_old_note_lasts,
        the_merchant_accepts_a_short_or_late_payment,
        refunds_never_repeat_or_exceed_the_payments,
        what_was_refunded_early_does_not_count,
        only_the_newest_claim_key_claims_once_and_for_free,
        no_refund_goes_to_the_checkout_and_a_free_claim_hears_why,
        a_revoked_merchant_pays_no_claim,
        an_undone_excess_cancels_its_offer,
        a_claim_ends_with_its_time_its_revocation_or_its_payment};
    Suite *suite = suite_create("checkout");
    TCase *loops = tcase_create("cases");

    VT_SUITE_ADD(suite, "checkout", tests);
    tcase_add_loop_test(
        loops, a_small_rest_is_tolerated_or_raised_to_the_minimum, 0, 3);
    tcase_add_loop_test(
        loops, the_first_sighting_decides_whether_a_payment_is_late, 0, 3);
    tcase_add_loop_test(loops, a_refund_ends_as_its_payout_does, 0, 2);
    tcase_add_loop_test(loops, after_a_full_refund_the_price_is_due_anew, 0, 2);
    tcase_add_loop_test(loops, an_undone_excess_that_was_refunded_is_due_again,
                        0, 2);
    suite_add_tcase(suite, loops);
    return vt_suite_run(suite);
}
