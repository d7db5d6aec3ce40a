/* SPDX-License-Identifier: Apache-2.0
 *
 * check_node.c - answers that a node on regtest does not give, from a script.
 */
#include "../pending.h"
#include "../signing.h"
#include "../unspent.h"
#include "unit/suite.h"

#include <stdio.h>
#include <string.h>

#define RESULT(json) "{\"jsonrpc\":\"2.0\",\"result\":" json ",\"id\":1}"
#define ERROR(code, text)                                                      \
    "{\"error\":{\"code\":" #code ",\"message\":\"" text "\"},\"id\":1}"
#define GENESIS                                                                \
    RESULT("\"000000000019d6689c085ae165831e93"                                \
           "4ff763ae46a2a6c172b3f1b60a8ce26f\"")
#define INFO(blocks, headers, initial)                                         \
    RESULT("{\"blocks\":" #blocks ",\"headers\":" #headers                     \
           ",\"initialblockdownload\":" #initial "}")
#define FLOOR RESULT("{\"mempoolminfee\":0.00000100}")
#define COIN(value)                                                            \
    RESULT("{\"value\":" #value ",\"scriptPubKey\":{\"hex\":\"6002751e\","     \
           "\"address\":\"bc1sw50qgdz25j\"}}")
#define FORBIDDEN "not on the whitelist"
#define NO_COIN RESULT("null")
#define MARKET FLOOR, RESULT("{}"), RESULT("{\"incrementalfee\":0.00001}")
#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static const char *const *answers;
static uint32_t error_status;
static struct vt_err err = {.size = sizeof err};

static vt_status ask(const struct vt_host *host,
                     const struct vt_net_request *request,
                     uint32_t *http_status, struct vt_sink *sink,
                     struct vt_err *unused)
{
    const char *answer = *answers++;

    (void)host;
    (void)request;
    (void)unused;
    ck_assert_ptr_nonnull(answer);
    *http_status = strstr(answer, "\"message\"") != NULL ? error_status : 200;
    *http_status = strcmp(answer, FORBIDDEN) == 0 ? 403 : *http_status;
    return sink->write(sink, answer, strlen(answer));
}

/* A node that gives these answers, up to a NULL. */
static struct btc_node *node_with(const char *const *script)
{
    static const struct vt_svc_net net = {sizeof net, 0, ask};
    static struct btc_node node = {.rpc.net = &net, .fallback_rate = 7000};

    node.network = btc_network_find("bip122:000000000019d6689c085ae165831e93");
    answers = script;
    return &node;
}

START_TEST(the_tip_counts_only_when_the_node_has_caught_up)
{
    static const struct {
        const char *answers[3];
        vt_status status;
    } cases[] = {
        {{GENESIS, INFO(900000, 900000, false)}, VT_OK},
        {{GENESIS, INFO(900000, 900001, false)}, VT_E_STATE},
        {{GENESIS, INFO(0, 0, true)}, VT_E_STATE},
        {{ERROR(-28, "Loading block index")}, VT_E_STATE},
        {{GENESIS, INFO(-1, -1, false)}, VT_E_IO},
        {{GENESIS, RESULT("[]")}, VT_E_IO},
        {{RESULT("\"00\"")}, VT_E_IO},
        {{"<html>"}, VT_E_IO},
    };

    for (size_t i = 0; i < COUNT(cases); i++) {
        uint64_t height = 0;

        ck_assert_int_eq(
            btc_node_tip(node_with(cases[i].answers), &height, &err),
            cases[i].status);
        ck_assert(cases[i].status != VT_OK || height == 900000);
    }
}
END_TEST

START_TEST(a_rate_is_exact_and_has_a_floor_and_a_fallback)
{
    static const struct {
        const char *answers[3];
        uint64_t rate; /* 0 if it fails */
    } cases[] = {
        {{FLOOR, RESULT("{\"feerate\":0.00002029}")}, 2029},
        {{FLOOR, RESULT("{\"feerate\":1.5e-6}")}, 1000},
        {{FLOOR, RESULT("{\"errors\":[\"Insufficient data\"]}")}, 7000},
        {{FLOOR, ERROR(-32603, "Fee estimation disabled")}, 7000},
        {{RESULT("{\"mempoolminfee\":0.00029}"), RESULT("{}")}, 29000},
        {{RESULT("{\"mempoolminfee\":0,\"minrelaytxfee\":0.0003}"),
          RESULT("{}")},
         30000},
        {{FLOOR, RESULT("{\"feerate\":-1}")}, 0},
        {{FLOOR, RESULT("{\"feerate\":1e300}")}, 0},
        {{FLOOR, ""}, 0},
    };

    for (size_t i = 0; i < COUNT(cases); i++) {
        uint64_t rate = 0;
        const vt_status status =
            btc_node_rate(node_with(cases[i].answers), &rate, &err);

        ck_assert_uint_eq(status == VT_OK ? rate : 0, cases[i].rate);
    }
}
END_TEST

START_TEST(a_coin_counts_only_with_its_amount_and_script)
{
    static const struct {
        const char *answers[2];
        uint64_t amount;
        int has_coin;
    } cases[] = {
        {{COIN(0.29000000)}, 29000000, 1},
        {{COIN(0.29000000)}, 28999999, 0},
        {{COIN(20999999.99999999)}, 2099999999999999, 1},
        {{COIN(20999999.99999999)}, 2099999999999998, 0},
        {{COIN(83999999.99999997)}, 8399999999999997, 1},
        {{RESULT("null")}, 1, 0},
    };
    struct btc_script script = {4, {0x60, 2, 0x75, 0x1e}};

    for (size_t i = 0; i < 2 * COUNT(cases); i++) {
        const struct btc_coin coin = {.amount = cases[i / 2].amount};
        int has_coin = -1;

        script.bytes[3] = (uint8_t)(0x1e + i % 2);
        ck_assert_int_eq(btc_node_has_coin(node_with(cases[i / 2].answers),
                                           &coin, &script, &has_coin, &err),
                         VT_OK);
        ck_assert_int_eq(has_coin, cases[i / 2].has_coin && i % 2 == 0);
    }
}
END_TEST

/* Bitcoin Core sends errors with HTTP 200 from version 28, and with 500 before.
 */
START_TEST(a_refusal_is_an_error_only_while_the_coin_is_unspent)
{
    static const struct {
        const char *answers[3];
        vt_status status;
    } cases[] = {
        {{ERROR(-27, "Transaction outputs already in utxo set")}, VT_OK},
        {{ERROR(-25, "bad-txns-inputs-missingorspent"), RESULT("null")}, VT_OK},
        {{ERROR(-26, "txn-mempool-conflict"), RESULT("null")}, VT_OK},
        {{ERROR(-26, "mempool min fee not met"), COIN(1.0)}, VT_E_DENIED},
        {{ERROR(-22, "TX decode failed")}, VT_E_DENIED},
        {{RESULT("null")}, VT_E_IO},
    };
    static const struct btc_buffer tx = {1, {2}};
    const struct btc_coin coin = {.amount = 1};

    for (size_t i = 0; i < 2 * COUNT(cases); i++) {
        error_status = i % 2 == 0 ? 200 : 500;
        ck_assert_int_eq(
            btc_node_send(node_with(cases[i / 2].answers), &tx, &coin, &err),
            cases[i / 2].status);
    }
}
END_TEST

START_TEST(a_pruned_block_is_named_as_the_cause)
{
    static const char *const script[] = {
        ERROR(-1, "Block not available (pruned data)"), NULL};
    uint8_t *bytes = NULL;
    size_t len = 0;

    ck_assert_int_eq(
        btc_node_block(node_with(script), (uint8_t[32]){0}, &bytes, &len, &err),
        VT_E_DENIED);
    ck_assert_ptr_nonnull(strstr(err.text, "pruned"));
}
END_TEST

START_TEST(a_large_mempool_is_read_in_parts_and_new_arrivals_first)
{
    enum { LISTED = BTC_MEMPOOL_READS + 20 };
    static char list[70 * (LISTED + 1)];
    static const char *script[2 + BTC_MEMPOOL_READS];
    static struct btc_mempool mempool;

    for (size_t round = 0; round < 2; round++) {
        size_t len = (size_t)snprintf(list, sizeof list, "{\"result\":");
        /* The second list has 240 more, which sort last, and lacks 239. */
        const size_t first = round * 239;

        for (size_t i = first; i < first + LISTED + round; i++) {
            len += (size_t)snprintf(list + len, sizeof list - len,
                                    "%c\"%064zx\"", i == first ? '[' : ',', i);
        }
        (void)snprintf(list + len, sizeof list - len, "]}");
        for (size_t i = 0; i <= BTC_MEMPOOL_READS; i++) {
            script[i] = i == 0 ? list : RESULT("\"00\"");
        }
        ck_assert_int_eq(btc_mempool_update(&mempool, node_with(script), &err),
                         VT_OK);
        ck_assert_ptr_null(*answers);
    }
    ck_assert_uint_eq(mempool.count, LISTED + 1);
    for (size_t i = 0; i < mempool.count; i++) {
        ck_assert_int_eq(mempool.entries[i].state == BTC_ENTRY_READ,
                         i + 239 < LISTED - 10 || i + 239 >= LISTED);
    }
    btc_mempool_clear(&mempool);
}
END_TEST

/* A vault of one key, and a withdrawal from it with a limit of 500 units. */
static struct {
    struct btc_keys keys;
    struct vt_view key;
    struct vt_ad_vault vault;
    struct vt_ad_coin coin;
    struct vt_ad_payout payout;
    struct vt_ad_scan range;
    struct btc_slots slots;
    struct vt_ad_event event; /* the last one */
    uint32_t event_count;
} one;

static vt_status keep_event(void *ctx, const struct vt_ad_event *event)
{
    (void)ctx;
    one.event = *event;
    one.event_count++;
    return VT_OK;
}

static struct btc_scan scan_with(const char *const *script)
{
    static const uint8_t id[BTC_COIN_ID_SIZE];

    if (one.keys.curve == NULL) {
        ck_assert_int_eq(btc_keys_open(&one.keys, id, &err), VT_OK);
    }
    one.key = (struct vt_view){one.keys.public_key, BTC_KEY_SIZE};
    one.vault = (struct vt_ad_vault){
        .threshold = 1, .slot_count = 2, .keys = {&one.key, 1, sizeof one.key}};
    one.coin =
        (struct vt_ad_coin){.amount_be = {[29] = 1}, .id = {id, sizeof id}};
    one.payout =
        (struct vt_ad_payout){.rate = 50000,
                              .amount_be = {[30] = 8},
                              .token = "",
                              .address = "BC1SW50QGDZ25J",
                              .vault = &one.vault,
                              .coins = {&one.coin, 1, sizeof one.coin}};
    btc_amount_write(500, one.payout.fee_max_be);
    one.range =
        (struct vt_ad_scan){.vaults = {&one.vault, 1, sizeof one.vault},
                            .payouts = {&one.payout, 1, sizeof one.payout}};
    one.event_count = 0;
    one.event.wait = 0;
    btc_slots_clear(&one.slots);
    return (struct btc_scan){
        node_with(script), one.keys.curve, &one.slots, &one.range,
        keep_event,        NULL,           &err};
}

START_TEST(a_payout_is_shown_also_with_an_older_whitelist)
{
    static const struct {
        const char *answers[8];
        uint64_t fee_max;
        uint32_t wait;
    } cases[] = {
        {{FORBIDDEN, COIN(1.0), MARKET}, 9000, VT_AD_IN_MEMPOOL},
        {{FORBIDDEN, COIN(1.0), MARKET}, 500, VT_AD_FEE_TOO_LOW},
        {{FORBIDDEN, NO_COIN, COIN(1.0), MARKET}, 500, VT_AD_FEE_TOO_LOW},
        {{FORBIDDEN, NO_COIN, COIN(1.0), MARKET}, 9000, 0},
        {{FORBIDDEN, RESULT("{\"value\":1,\"confirmations\":1}")}, 500, 0},
        {{RESULT("[\"000000000019d6689c085ae165831e934ff763ae46a2a6c172b3f1b60a"
                 "8ce26f\"]"),
          FORBIDDEN, COIN(1.0), MARKET},
         9000,
         VT_AD_IN_MEMPOOL},
    };
    static struct btc_mempool mempool;

    for (size_t i = 0; i < COUNT(cases); i++) {
        const struct btc_scan scan = scan_with(cases[i].answers);

        btc_amount_write(cases[i].fee_max, one.payout.fee_max_be);
        ck_assert_int_eq(btc_pending(&mempool, &scan), VT_OK);
        ck_assert_uint_eq(one.event.wait, cases[i].wait);
        ck_assert_ptr_null(*answers);
    }
    btc_mempool_clear(&mempool);
}
END_TEST

/* Otherwise a node that replaces nothing would cause attempts without an end.
 */
START_TEST(a_transaction_at_its_limit_gets_only_one_attempt)
{
    static const char *const script[] = {NO_COIN, NO_COIN, COIN(0.00065536),
                                         MARKET, NULL};
    static struct btc_mempool mempool;
    struct btc_payout payout;

    for (int was_signed = 0; was_signed < 2; was_signed++) {
        const struct btc_scan scan = scan_with(script);
        uint64_t rate = one.payout.rate;

        ck_assert_int_eq(btc_payout_read(scan.node->network, scan.curve,
                                         &one.payout, &payout, &err),
                         VT_OK);
        ck_assert_int_eq(
            btc_quote_replacement(&mempool, scan.node, &payout, &rate, &err),
            VT_OK);
        ck_assert_int_eq(rate == one.payout.rate, was_signed);
        btc_note_signed(&mempool, &payout, rate);
    }
}
END_TEST

START_TEST(a_listing_waits_its_turn_and_omits_a_young_coinbase)
{
    static char found[512];
    static const char *const script[] = {
        ERROR(-8, "Scan already in progress"),
        found,
        COIN(0.29),
        found,
        RESULT("{\"value\":0.29,\"coinbase\":true}"),
        RESULT("{\"success\":false,\"unspents\":[]}"),
        FORBIDDEN};
    static const vt_status statuses[] = {VT_OK, VT_OK, VT_E_IO, VT_E_DENIED};
    struct btc_scan scan = scan_with(script);
    struct btc_script paid;
    struct btc_vault vault;
    uint8_t amount_be[32];
    char hex[69];

    ck_assert_int_eq(btc_vault_read(scan.curve, &one.vault, &vault, &err),
                     VT_OK);
    ck_assert_int_eq(btc_vault_script(&vault, 1, &paid, &err), VT_OK);
    outside_to_hex(paid.bytes, paid.len, hex);
    (void)snprintf(
        found, sizeof found,
        RESULT(
            "{\"success\":true,\"height\":9,\"unspents\":[{\"txid\":\"%064d\","
            "\"vout\":1,\"scriptPubKey\":\"%s\",\"amount\":0.29,\"height\":7}]"
            "}"),
        1, hex);
    for (size_t i = 0; i < COUNT(statuses); i++) {
        scan = scan_with(answers);
        ck_assert_int_eq(btc_unspent(&scan, &one.vault), statuses[i]);
        ck_assert_uint_eq(one.event_count, i == 0);
    }
    btc_amount_write(29000000, amount_be);
    ck_assert_mem_eq(one.event.amount_be, amount_be, 32);
    ck_assert(one.event.slot == 1 && one.event.height == 7);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        the_tip_counts_only_when_the_node_has_caught_up,
        a_rate_is_exact_and_has_a_floor_and_a_fallback,
        a_coin_counts_only_with_its_amount_and_script,
        a_refusal_is_an_error_only_while_the_coin_is_unspent,
        a_pruned_block_is_named_as_the_cause,
        a_large_mempool_is_read_in_parts_and_new_arrivals_first,
        a_payout_is_shown_also_with_an_older_whitelist,
        a_transaction_at_its_limit_gets_only_one_attempt,
        a_listing_waits_its_turn_and_omits_a_young_coinbase};
    Suite *suite = suite_create("settlement/bitcoin");

    VT_SUITE_ADD(suite, "answers", tests);
    return vt_suite_run(suite);
}
