/* SPDX-License-Identifier: Apache-2.0
 *
 * check_node.c - answers that a node on regtest does not give, from a script.
 */
#include "../node.h"
#include "unit/suite.h"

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

int main(void)
{
    const TTest *const tests[] = {
        the_tip_counts_only_when_the_node_has_caught_up,
        a_rate_is_exact_and_has_a_floor_and_a_fallback,
        a_coin_counts_only_with_its_amount_and_script,
        a_refusal_is_an_error_only_while_the_coin_is_unspent,
        a_pruned_block_is_named_as_the_cause};
    Suite *suite = suite_create("settlement/bitcoin");

    VT_SUITE_ADD(suite, "answers", tests);
    return vt_suite_run(suite);
}
