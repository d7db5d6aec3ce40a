/* SPDX-License-Identifier: Apache-2.0
 *
 * check_adapter.c - scans and fee bumps against a simulated node.
 */
#include <vt/plugin.h>

#include "../answer.h"
#include "simulated.h"
#include "unit/suite.h"

#include <string.h>

#define CAP_GWEI 100u
#define DEPOSITED "Deposited(uint32,address,uint128)"
#define PAID "Paid(uint64,uint128)"

extern const struct vt_plugin VT_PLUGIN_SYMBOL(ethereum);

static const struct vt_adapter *adapter;
static struct vt_ad *ad;
static struct vt_err err = {.size = sizeof err};
static struct eth_bytes key_bytes, locator;
static struct vt_view key;
static struct vt_ad_vault vault;
static struct vt_ad_payout payout;
static struct vt_ad_scanned scanned;
static struct {
    size_t count;
    uint32_t last_kind;
    uint64_t subjects[8];
    uint8_t ids[8][VT_AD_ID_MAX];
} events;

static uint64_t after_restore, finality;
static uint32_t host_knows_restore;
static const char *relayed = "";

static uint64_t option_number(const struct vt_cfg *self, uint32_t index)
{
    const struct vt_key *option =
        VT_AT(struct vt_key, VT_PLUGIN_SYMBOL(ethereum).keys, index);

    (void)self;
    if (strcmp(option->name, "after_restore") == 0) {
        return after_restore;
    }
    if (strcmp(option->name, "finality") == 0) {
        return finality;
    }
    return strcmp(option->name, "log_blocks") == 0 ? 64 : CAP_GWEI;
}

static struct vt_view option_text(const struct vt_cfg *self, uint32_t index)
{
    const char *text = index == 0 ? "simulated" : relayed;

    (void)self;
    return (struct vt_view){(const uint8_t *)text, strlen(text)};
}

static vt_status restart_on(const char *network)
{
    const struct vt_cfg cfg = {.u64 = option_number, .bytes = option_text};
    const struct vt_ad_args args = {.size = sizeof args, .network = network};

    adapter->close(ad);
    return adapter->open(&simulated_host, &cfg, &args, &ad, &err);
}

static vt_status collect(struct vt_sink *sink, const void *bytes, size_t len)
{
    eth_put(sink->ctx, bytes, len);
    return VT_OK;
}

#define SINK(bytes) (&(struct vt_sink){.ctx = (bytes), .write = collect})

/* A vault of one key with the slots 10 to 19, whose creation took nonce 0. */
static void set_up(void)
{
    adapter =
        VT_AT(struct vt_iface, VT_PLUGIN_SYMBOL(ethereum).ifaces, 0)->table;
    node = (struct simulated){.chain_id = 1,
                              .height = 1000,
                              .price = 10 * ETH_GWEI,
                              .tip = ETH_GWEI,
                              .span_max = 1000,
                              .is_mining = 1,
                              .syncing = "false",
                              .logs = json_array()};
    key_bytes.len = locator.len = after_restore = finality =
        host_knows_restore = 0;
    relayed = "";
    ck_assert_int_eq(restart_on("eip155:1"), VT_OK);
    ck_assert_int_eq(adapter->public_key(ad, SINK(&key_bytes), &err), VT_OK);
    key = (struct vt_view){key_bytes.at, key_bytes.len};
    vault = (struct vt_ad_vault){.threshold = 1,
                                 .first_slot = 10,
                                 .slot_count = 10,
                                 .keys = {&key, 1, sizeof key}};
    eth_created_address(key.ptr, 0, node.creator);
    ck_assert_int_eq(adapter->deploy(ad, &vault, SINK(&locator), &err), VT_OK);
    vault.locator = (struct vt_view){locator.at, locator.len};
    payout = (struct vt_ad_payout){
        .number = 5,
        .token = "",
        .address = "0x1111111111111111111111111111111111111111",
        .vault = &vault};
    node.is_mining = 0;
    node.offers = 0;
}

static void tear_down(void)
{
    adapter->close(ad);
    ad = NULL;
    json_decref(node.logs);
}

static void expect(vt_status status, vt_status expected, const char *words)
{
    ck_assert_int_eq(status, expected);
    ck_assert_msg(strstr(err.text, words) != NULL, "%s", err.text);
}

static void add_log(const char *event, uint64_t subject, uint64_t height,
                    uint64_t index, uint8_t transaction)
{
    const uint8_t id[32] = {transaction};
    struct eth_bytes words = {0};
    uint8_t block[32];

    simulated_block(height, block);
    eth_put_hash(&words, event, strlen(event));
    eth_put_number(&words, subject);
    if (strcmp(event, DEPOSITED) == 0) {
        eth_put_number(&words, 0);
        eth_put_number(&words, 1000);
    } else if (strcmp(event, PAID) == 0) {
        eth_put_number(&words, 0);
    }
    json_array_append_new(
        node.logs,
        json_pack("{s:o, s:o, s:o, s:o, s:o, s:[o, o], s:o}", "address",
                  eth_json_data(locator.at, locator.len), "blockHash",
                  eth_json_data(block, 32), "blockNumber",
                  eth_json_quantity(height), "logIndex",
                  eth_json_quantity(index), "transactionHash",
                  eth_json_data(id, 32), "topics", eth_json_data(words.at, 32),
                  eth_json_data(words.at + 32, 32), "data",
                  eth_json_data(words.at + 64, words.len - 64)));
}

static vt_status keep_event(void *ctx, const struct vt_ad_event *event)
{
    (void)ctx;
    ck_assert_uint_lt(events.count, 8);
    events.subjects[events.count] = event->slot + event->number;
    if (event->id.len > 0) {
        memcpy(events.ids[events.count], event->id.ptr, event->id.len);
    }
    events.last_kind = event->kind;
    events.count++;
    return VT_OK;
}

/* Reads on from block 100, as it was in a fork. */
static vt_status scan_from(uint64_t fork)
{
    struct vt_ad_scan scan = {.size =
                                  VT_UPTO(struct vt_ad_scan, is_after_restore),
                              .is_after_restore = host_knows_restore,
                              .height = 100,
                              .until = 900,
                              .vaults = {&vault, 1, sizeof vault},
                              .payouts = {&payout, 1, sizeof payout}};
    const uint64_t present = node.fork;

    node.fork = fork;
    simulated_block(scan.height, scan.block);
    node.fork = present;
    memset(&events, 0, sizeof events);
    return adapter->scan(ad, &scan, keep_event, NULL, &scanned, &err);
}

static vt_status send_number(uint64_t number)
{
    struct eth_bytes bytes = {0};
    const struct vt_view signature = {bytes.at, ETH_SIGNATURE};

    payout.number = number;
    ck_assert_int_eq(adapter->sign(ad, &payout, SINK(&bytes), &err), VT_OK);
    return adapter->send(
        ad, &payout, (struct vt_tab){&signature, 1, sizeof signature}, &err);
}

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
        ck_assert_uint_eq(events.count, 0);
    }
}

static void expect_untraced(void)
{
    ck_assert_uint_eq(outcome(), VT_AD_PAID);
    ck_assert_ptr_nonnull(
        strstr(node.warning, "counts as paid, but transaction 0x01"));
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
#define TOKEN "0x3333333333333333333333333333333333333333"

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
START_TEST(an_untraced_payout_needs_proof_if_an_undone_one_may_exist)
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

    after_restore = _i == 0;
    host_knows_restore = _i != 0;
    ck_assert_int_eq(restart_on("eip155:1"), VT_OK);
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
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_node_that_is_behind_or_elsewhere_is_not_read,
        a_refused_range_is_halved,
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
    tcase_add_loop_test(
        tcase, an_untraced_payout_needs_proof_if_an_undone_one_may_exist, 0, 2);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
