/* SPDX-License-Identifier: Apache-2.0
 *
 * check_adapter.c - scans and fee bumps against a simulated node.
 */
#include "../answer.h"
#include "fixture.h"
#include "unit/suite.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

START_TEST(a_node_that_is_behind_or_elsewhere_is_not_read)
{
    static const char *const bad[] = {"eip155:", "eip155:01", "eip155:1x",
                                      "eip155:99999999999999999999",
                                      "bip122:1"};
    uint64_t height = 0;

    node.syncing = "{\"currentBlock\":\"0x5\",\"highestBlock\":\"0x9\"}";
    expect(adapter->tip(ad, &height, &err), VT_E_STATE, "catching up");
    node.syncing = "{\"currentBlock\":\"0x9\",\"highestBlock\":\"0x9\"}";
    ck_assert_int_eq(adapter->tip(ad, &height, &err), VT_OK);
    node.syncing = "7";
    expect(adapter->tip(ad, &height, &err), VT_E_IO, "malformed");
    node.syncing = NULL;
    ck_assert_int_eq(adapter->tip(ad, &height, &err), VT_OK);
    ck_assert_uint_eq(height, 1000);
    node.height = 50;
    expect(scan_from(0), VT_E_IO, "has no block 164");
    node.chain_id = 5;
    expect(adapter->tip(ad, &height, &err), VT_E_DENIED, "eip155:5, not");
    expect(scan_from(1), VT_E_DENIED, "another network");
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        expect(restart_on(bad[i]), VT_E_INVALID, "not an Ethereum network");
    }
}
END_TEST

START_TEST(a_refused_range_is_halved)
{
    ck_assert_int_eq(scan_from(0), VT_OK);
    ck_assert_uint_eq(scanned.height, 164);
    node.span_max = 10;
    ck_assert_int_eq(scan_from(0), VT_OK);
    ck_assert_uint_eq(scanned.height, 108);
    node.span_max = 0;
    expect(scan_from(0), VT_E_DENIED, "10000 results");
    node.span_max = 10;
    node.log_requests = 0;
    for (int i = 0; i < 70; i++) {
        ck_assert_int_eq(scan_from(0), VT_OK);
        ck_assert_uint_eq(scanned.height, 108);
    }
    ck_assert_uint_eq(node.log_requests, 70 + 2);
    node.span_max = 1000;
    for (int i = 0; i < 32; i++) {
        ck_assert_int_eq(scan_from(0), VT_OK);
    }
    ck_assert_uint_eq(scanned.height, 164);
}
END_TEST

START_TEST(nothing_is_sent_during_a_growing_pause)
{
    uint64_t height = 0;

    node.throttled = "eth_getLogs";
    for (uint64_t pause = 2; pause <= 8; pause *= 2) {
        expect(scan_from(0), VT_E_IO, "too many requests");
        node.requests = 0;
        node.time_s += pause - 1;
        expect(adapter->tip(ad, &height, &err), VT_E_IO, "too many requests");
        ck_assert_uint_eq(node.requests, 0);
        node.time_s++;
        ck_assert_int_eq(adapter->tip(ad, &height, &err), VT_OK);
    }
    node.throttled = NULL;
    ck_assert_int_eq(scan_from(0), VT_OK);
    ck_assert_uint_eq(scanned.height, 164);
    node.throttled = "eth_getLogs";
    expect(scan_from(0), VT_E_IO, "pause for 2 s");
}
END_TEST

START_TEST(an_omitted_log_stops_a_scan)
{
    add_log(DEPOSITED, 11, 101, 0, 1);
    node.omitted = 1;
    expect(scan_from(0), VT_E_IO,
           "left out logs of a vault in the blocks 101 to 164");
    ck_assert_uint_eq(events.count, 0);
    node.omitted = 0;
    node.height = 200;
    node.state_lag = 200 - 163;
    expect(scan_from(0), VT_E_IO, "state is behind block 164");
    node.state_lag--;
    ck_assert_int_eq(scan_from(0), VT_OK);
    ck_assert_uint_eq(events.last_height, 101);
    ck_assert_str_eq(node.warning, "");
    node.omitted = 1;
    node.state_lag = -64;
    expect(scan_from(0), VT_E_IO, "left out logs");
    /* A rollup's parent chain may be ahead of it, or behind. */
    for (node.state_lag = -65; node.state_lag <= 65; node.state_lag += 130) {
        ck_assert_int_eq(scan_from(0), VT_OK);
        ck_assert_uint_eq(events.count, 1);
    }
    ck_assert_ptr_nonnull(strstr(node.warning, "other block numbers"));
}
END_TEST

START_TEST(finality_is_never_skipped_silently_on_a_public_network)
{
    static const char block[] = "{\"number\":\"0x40\"}";
    static const struct {
        uint64_t chain_id, option;
        const char *finalized;
        uint64_t height; /* 0 for a failure */
        int warns;
    } cases[] = {{1, ETH_FINALITY_AUTO, block, 64, 0},
                 {1, ETH_FINALITY_AUTO, NULL, 0, 0},
                 {11155111, ETH_FINALITY_AUTO, "null", 0, 0},
                 {1, ETH_FINALITY_NO, block, UINT64_MAX, 1},
                 {31337, ETH_FINALITY_AUTO, block, UINT64_MAX, 0},
                 {31337, ETH_FINALITY_YES, block, 64, 0},
                 {77, ETH_FINALITY_AUTO, NULL, UINT64_MAX, 1},
                 {77, ETH_FINALITY_AUTO, "{}", 0, 0},
                 {77, ETH_FINALITY_YES, NULL, 0, 0},
                 {77, ETH_FINALITY_AUTO, block, 64, 0}};
    uint64_t height = 0;

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char network[32];

        (void)snprintf(network, sizeof network, "eip155:%" PRIu64,
                       cases[i].chain_id);
        finality = cases[i].option;
        node.chain_id = cases[i].chain_id;
        node.finalized = cases[i].finalized;
        node.warning[0] = '\0';
        ck_assert_int_eq(restart_on(network), VT_OK);
        ck_assert_int_eq(adapter->final_height(ad, &height, &err),
                         cases[i].height == 0 ? VT_E_IO : VT_OK);
        ck_assert(cases[i].height == 0 || height == cases[i].height);
        ck_assert_int_eq(node.warning[0] != '\0', cases[i].warns);
    }
    node.finalized = NULL;
    expect(adapter->final_height(ad, &height, &err), VT_E_IO, "no block");
}
END_TEST

START_TEST(an_audit_names_a_wrong_asset)
{
    struct vt_ad_audit audit = {.decimals = 8, .token = "", .vault = &vault};
    uint8_t found[32];

    expect(adapter->audit(ad, &audit, found, &err), VT_E_INVALID,
           "ETH has 18 decimal places, but its asset has 8");
    audit.token = TOKEN;
    expect(adapter->audit(ad, &audit, found, &err), VT_E_INVALID,
           "has 0 decimal places");
    node.returned = "0x";
    expect(adapter->audit(ad, &audit, found, &err), VT_E_INVALID,
           "is no ERC-20 token");
    node.returned = "0x313ce567";
    expect(adapter->audit(ad, &audit, found, &err), VT_E_INVALID,
           "is no ERC-20 token");
}
END_TEST

START_TEST(a_scan_never_mixes_two_histories)
{
    add_log(DEPOSITED, 11, 101, 0, 1);
    ck_assert_int_eq(scan_from(1), VT_OK);
    ck_assert(scanned.is_reorganised && events.count == 0);
    node.fork = 1; /* the log is of a block that is gone */
    expect(scan_from(1), VT_E_IO, "reorganised during");
    ck_assert_uint_eq(events.count, 0);
    json_array_clear(node.logs);
    node.forks_at_logs = 1;
    expect(scan_from(2), VT_E_IO, "reorganised during");
}
END_TEST

START_TEST(a_repeated_or_stray_log_stops_a_scan)
{
    static const uint64_t heights[] = {102, 101, 100, 165};

    for (size_t i = 0; i < sizeof heights / sizeof heights[0]; i++) {
        json_array_clear(node.logs);
        add_log(DEPOSITED, 11, 102, 0, 1);
        add_log(DEPOSITED, 11, heights[i], 0, 1);
        expect(scan_from(0), VT_E_IO, "malformed");
        ck_assert_uint_eq(events.count, 0);
    }
}
END_TEST

START_TEST(only_the_vaults_own_slots_and_payouts_count)
{
    struct vt_ad_vault other = vault;

    for (uint64_t slot = 9; slot <= 20; slot += slot == 11 ? 8 : 1) {
        add_log(DEPOSITED, slot, 101, slot, 1);
    }
    add_log("Failed(uint64)", 4, 102, 0, 2);
    add_log("Failed(uint64)", 5, 102, 1, 3);
    ck_assert_int_eq(scan_from(0), VT_OK);
    ck_assert_uint_eq(events.count, 3);
    ck_assert_mem_eq(events.subjects, ((uint64_t[]){11, 19, 5}), 24);
    other.locator = key;
    payout.vault = &other;
    ck_assert_int_eq(scan_from(0), VT_OK);
    ck_assert_uint_eq(events.count, 2);
    node.creator[0] ^= 1; /* a false vault */
    ck_assert_int_eq(scan_from(0), VT_OK);
    ck_assert(events.count == 0 && scanned.height == 164);
}
END_TEST

/* A call of `pay` for the payout, if the amount is 0. */
static json_t *call_of(const char *type, uint64_t amount)
{
    static const uint8_t transaction[32] = {1};
    struct eth_bytes input = {0};
    uint8_t to[ETH_ADDRESS];

    memset(to, 0x11, sizeof to);
    eth_put_selector(&input,
                     "pay((uint64,address,address,uint128,bool,uint32),bytes)");
    eth_put_number(&input, payout.number);
    eth_put_number(&input, 0);
    eth_put_word(&input, to, sizeof to);
    eth_put_number(&input, amount);
    eth_put_number(&input, 0);
    return json_pack("{s:s, s:o, s:o, s:o}", "type", type, "hash",
                     eth_json_data(transaction, 32), "to",
                     eth_json_data(locator.at, locator.len), "input",
                     eth_json_data(input.at, input.len));
}

static uint32_t outcome(void)
{
    ck_assert_msg(scan_from(0) == VT_OK, "%s", err.text);
    ck_assert_uint_eq(events.count, 1);
    return events.last_kind;
}

static void expect_failures(uint32_t status, const char *error, unsigned count)
{
    node.trace_status = status;
    node.trace_error = error;
    node.warning[0] = '\0';
    for (unsigned i = 0; i < count; i++) {
        ck_assert_int_eq(scan_from(0), VT_E_IO);
        node.time_s += 200; /* beyond any pause */
        ck_assert_uint_eq(events.count, 0);
    }
}

static void expect_untraced(void)
{
    expect(scan_from(0), VT_E_DENIED, "or an undone one");
    ck_assert_uint_eq(events.count, 0);
}

START_TEST(a_payout_fails_only_if_another_one_took_its_number)
{
    add_log(PAID, payout.number, 101, 0, 1);
    for (uint64_t amount = 0; amount < 2; amount++) {
        const uint32_t kind = amount == 0 ? VT_AD_PAID : VT_AD_FAILED;

        ck_assert_int_eq(restart_on("eip155:1"), VT_OK);
        node.trace = NULL;
        node.transaction = call_of("CALL", amount);
        ck_assert_uint_eq(outcome(), kind);
        json_object_set_new(node.transaction, "to", json_null());
        expect_failures(200, NULL, 0);
        expect_untraced();
        expect_failures(200, "required historical state unavailable", 0);
        expect_untraced();
        expect_failures(200, "execution timeout", ETH_TRACE_ATTEMPTS - 1);
        expect_untraced();
        expect_failures(429, "too many requests", ETH_TRACE_ATTEMPTS + 1);
        node.trace = json_pack(
            "{s:s, s:[{s:s, s:s, s:[o]}, o, o]}", "type", "CREATE", "calls",
            "type", "CALL", "error", "execution reverted", "calls",
            call_of("CALL", 1 - amount), call_of("DELEGATECALL", 1 - amount),
            call_of("CALL", amount));
        ck_assert_uint_eq(outcome(), kind);
        ck_assert_str_eq(node.warning, "");
        json_decref(node.trace);
        json_decref(node.transaction);
    }
}
END_TEST

#define RECIPIENT "0x1111111111111111111111111111111111111111"
#define UNDONE "0x2222222222222222222222222222222222222222"

static void put_address(struct eth_bytes *out, const char *text)
{
    uint8_t address[ETH_ADDRESS] = {0};

    (void)eth_read_data(text, address, sizeof address);
    eth_put_word(out, address, sizeof address);
}

/* A relay's input has a payout of the same amount to another recipient. */
static void relay_undone(int is_signed)
{
    struct vt_ad_payout undone = payout;
    struct eth_bytes signature = {0};
    struct eth_bytes input = {3, {1, 2, 3}};

    undone.address = is_signed ? UNDONE : TOKEN;
    ck_assert_int_eq(adapter->sign(ad, &undone, SINK(&signature), &err), VT_OK);
    eth_put_selector(&input,
                     "pay((uint64,address,address,uint128,bool,uint32),bytes)");
    eth_put_number(&input, payout.number);
    put_address(&input, payout.token);
    put_address(&input, UNDONE);
    eth_put(&input, payout.amount_be, ETH_WORD);
    eth_put_number(&input, 0);
    eth_put_number(&input, 400000);
    eth_put_last_bytes(&input, 6, &signature);
    json_decref(node.transaction);
    node.transaction = call_of("CALL", 0);
    json_object_set_new(node.transaction, "to", json_null());
    json_object_set_new(node.transaction, "input",
                        eth_json_data(input.at, input.len));
}

/* The vault has lost `lost`, and that address has got the payout's amount. */
static void show_payment(const char *to, uint8_t lost)
{
    static const char event[] = "Transfer(address,address,uint256)";
    char from[ETH_ADDRESS_TEXT];
    struct eth_bytes words = {0};
    uint8_t block[32];

    eth_to_text(locator.at, ETH_ADDRESS, from);
    eth_put_hash(&words, event, strlen(event));
    put_address(&words, from);
    put_address(&words, to);
    eth_put_number(&words, lost);
    simulated_block(101, block);
    json_decref(node.receipt);
    json_decref(node.balances);
    node.receipt = json_pack(
        "{s:o, s:[{s:s, s:s, s:[o, o, o], s:o}]}", "blockHash",
        eth_json_data(block, 32), "logs", "address", TOKEN, "logIndex", "0x0",
        "topics", eth_json_data(words.at, 32), eth_json_data(words.at + 32, 32),
        eth_json_data(words.at + 64, 32), "data",
        eth_json_data(words.at + 96, 32));
    node.balances =
        json_pack("{s:[s, o], s:[s, s]}", from, "0x100",
                  eth_json_quantity(256u - lost), to, "0xff", "0x106");
}

/* For ETH, and for a token. */
START_TEST(an_untraced_payout_needs_its_effect)
{
    payout.token = _i == 0 ? "" : TOKEN;
    payout.amount_be[31] = 7;
    add_log(PAID, payout.number, 101, 1, 1);
    relay_undone(0);
    expect_untraced();
    relay_undone(1);
    expect(scan_from(0), VT_E_DENIED, "relayed = 5:paid or 5:failed");
    show_payment(UNDONE, 7);
    ck_assert_uint_eq(outcome(), VT_AD_FAILED);
    show_payment(RECIPIENT, 7); /* The input was a decoy. */
    ck_assert_uint_eq(outcome(), VT_AD_PAID);

    relay_undone(0);
    ck_assert_uint_eq(outcome(), VT_AD_PAID);
    show_payment(RECIPIENT, 8);
    expect(scan_from(0), VT_E_DENIED, "or an undone one");
    for (int is_paid = 0; is_paid < 2; is_paid++) {
        relayed = is_paid ? "15:failed 5:paid" : "5:failed 15:paid";
        ck_assert_int_eq(restart_on("eip155:1"), VT_OK);
        ck_assert_uint_eq(outcome(), is_paid ? VT_AD_PAID : VT_AD_FAILED);
    }
    json_decref(node.transaction);
    json_decref(node.receipt);
    json_decref(node.balances);
}
END_TEST

START_TEST(a_held_payout_leaves_the_next_one_its_attempts)
{
    add_log(PAID, payout.number, 101, 1, 1);
    relay_undone(1);
    expect_failures(200, "execution timeout", ETH_TRACE_ATTEMPTS - 1);
    for (int i = 0; i < 3; i++) {
        expect(scan_from(0), VT_E_DENIED, "or an undone one");
    }
    json_array_clear(node.logs);
    add_log(PAID, ++payout.number, 101, 1, 1);
    relay_undone(0);
    expect_failures(200, "execution timeout", ETH_TRACE_ATTEMPTS - 1);
    expect_untraced();
    json_decref(node.transaction);
}
END_TEST

START_TEST(other_scans_do_not_renew_the_attempts_of_a_payout)
{
    add_log(PAID, payout.number, 101, 1, 1);
    relay_undone(0);
    expect_failures(200, "execution timeout", ETH_TRACE_ATTEMPTS - 1);
    json_decref(node.transaction);
    node.transaction = call_of("CALL", 0);
    ck_assert_uint_eq(outcome(), VT_AD_PAID);
    relay_undone(0);
    expect_untraced();
    expect_untraced();
    json_decref(node.transaction);
}
END_TEST

START_TEST(a_listed_outcome_does_not_wait_for_a_trace)
{
    add_log(PAID, payout.number, 101, 1, 1);
    relay_undone(0);
    expect_failures(200, "execution timeout", 1);
    ck_assert_ptr_nonnull(strstr(err.text, "relayed = 5:paid or 5:failed"));
    for (int is_paid = 0; is_paid < 2; is_paid++) {
        relayed = is_paid ? "5:paid" : "5:failed";
        node.trace_status = is_paid ? 200 : 429;
        ck_assert_int_eq(restart_on("eip155:1"), VT_OK);
        if (node.trace_status == 429) {
            expect(scan_from(0), VT_E_IO, "pause for 2 s");
            node.time_s += 2;
        }
        ck_assert_uint_eq(outcome(), is_paid ? VT_AD_PAID : VT_AD_FAILED);
    }
    json_decref(node.transaction);
}
END_TEST

START_TEST(a_deposit_keeps_its_id_in_another_block)
{
    uint8_t first[2][VT_AD_ID_MAX];

    add_log(DEPOSITED, 11, 101, 0, 1);
    add_log(DEPOSITED, 11, 101, 1, 1);
    ck_assert_int_eq(scan_from(0), VT_OK);
    memcpy(first, events.ids, sizeof first);
    ck_assert_mem_ne(first[0], first[1], VT_AD_ID_MAX);
    json_array_clear(node.logs);
    add_log(DEPOSITED, 12, 105, 3, 2);
    add_log(DEPOSITED, 11, 105, 7, 1);
    add_log(DEPOSITED, 11, 105, 9, 1);
    ck_assert_int_eq(scan_from(0), VT_OK);
    ck_assert_mem_eq(events.ids + 1, first, sizeof first);
}
END_TEST

START_TEST(a_stuck_payout_is_bumped_up_to_the_cap)
{
    vt_status status = send_number(5);
    uint64_t price = 0;

    node.height += 2;
    ck_assert_int_eq(send_number(5), VT_OK);
    ck_assert_uint_eq(node.offers, 1);
    for (unsigned round = 0; status == VT_OK; round++) {
        ck_assert_uint_gt(node.pool[1].price_max, price);
        price = node.pool[1].price_max;
        if (round % 2 == 0) {
            node.height += 3;
        } else {
            ck_assert_int_eq(restart_on("eip155:1"), VT_OK);
        }
        status = send_number(5);
    }
    expect(status, VT_E_DENIED, "stuck at the cap of 100 gwei");
    ck_assert(price * 11 > CAP_GWEI * ETH_GWEI * 10 &&
              price <= CAP_GWEI * ETH_GWEI);
    ck_assert_uint_eq(node.pool[2].price_max, 0);
}
END_TEST

START_TEST(payouts_take_the_lowest_free_nonce)
{
    for (uint64_t number = 1; number <= ETH_PENDING_MAX; number++) {
        ck_assert_int_eq(send_number(number), VT_OK);
        ck_assert_uint_eq(node.pool[number].price_max, 2 * node.price);
    }
    expect(send_number(17), VT_E_DENIED, "16 transactions");
    node.nonce++;
    ck_assert_int_eq(send_number(17), VT_OK);
    ck_assert_uint_eq(node.offers, 17);
    /* Nobody asks for payout 2 again, and its nonce must not block the rest. */
    node.height += 3;
    ck_assert_int_eq(send_number(9), VT_OK);
    ck_assert_uint_gt(node.pool[2].price_max, 2 * node.price);
}
END_TEST

START_TEST(what_cannot_be_sent_says_why)
{
    char text[ETH_ADDRESS_TEXT];
    uint64_t rate = 0;

    node.refusal = "insufficient funds for gas * price + value";
    eth_to_text(key.ptr, key.len, text);
    expect(send_number(5), VT_E_DENIED, text);
    node.price = (CAP_GWEI + 1) * ETH_GWEI;
    expect(send_number(5), VT_E_DENIED, "101 gwei, above the cap");
    expect(
        adapter->send(ad, &payout, (struct vt_tab){&key, 1, sizeof key}, &err),
        VT_E_STATE, "0 of the 1");
    eth_to_text(locator.at, locator.len, text);
    payout.address = text;
    expect(adapter->quote(ad, &payout, &rate, &err), VT_E_INVALID, "itself");
    payout.address = "0x0000000000000000000000000000000000000000";
    expect(adapter->quote(ad, &payout, &rate, &err), VT_E_INVALID, "be paid");
    payout.address = payout.token = TOKEN;
    expect(adapter->quote(ad, &payout, &rate, &err), VT_E_INVALID,
           "token's own contract");
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_node_that_is_behind_or_elsewhere_is_not_read,
        a_refused_range_is_halved,
        nothing_is_sent_during_a_growing_pause,
        an_omitted_log_stops_a_scan,
        finality_is_never_skipped_silently_on_a_public_network,
        an_audit_names_a_wrong_asset,
        a_scan_never_mixes_two_histories,
        a_repeated_or_stray_log_stops_a_scan,
        only_the_vaults_own_slots_and_payouts_count,
        a_payout_fails_only_if_another_one_took_its_number,
        a_held_payout_leaves_the_next_one_its_attempts,
        other_scans_do_not_renew_the_attempts_of_a_payout,
        a_listed_outcome_does_not_wait_for_a_trace,
        a_deposit_keeps_its_id_in_another_block,
        a_stuck_payout_is_bumped_up_to_the_cap,
        payouts_take_the_lowest_free_nonce,
        what_cannot_be_sent_says_why};
    Suite *suite = suite_create("settlement/ethereum");
    TCase *tcase = tcase_create("node");

    tcase_set_timeout(tcase, 60);
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    tcase_add_loop_test(tcase, an_untraced_payout_needs_its_effect, 0, 2);
    add_plain_tests(tcase);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
