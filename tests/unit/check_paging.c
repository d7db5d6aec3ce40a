/* SPDX-License-Identifier: Apache-2.0
 *
 * check_paging.c - lists that are longer than one response, through the API and
 * through the command.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/certificates/certificates.h"
#include "support/rpc_probe.h"

#include <stdio.h>

#define ASSETS 4100u
#define REVOCATIONS 1005u
#define OUTPUT_MAX (8u << 20)

static uint64_t nonce;

/* Sends in batches, and waits for the last transaction of each. */
static void send_tx(uint16_t kind, struct vt_buf *payload, int is_last)
{
    static struct vt_json *batch[VT_CLIENT_BATCH_MAX];
    static size_t count;
    char *hex = solo_make_tx(rpc_node, 0, nonce++, kind, payload);
    struct vt_json *responses = NULL;
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_text(&m, "chain", "main");
    vt_json_put_text(&m, "raw", hex);
    ck_assert_int_eq(vt_json_end(&m, &batch[count++]), VT_OK);
    if (count < VT_CLIENT_BATCH_MAX && !is_last) {
        vt_free(hex);
        return;
    }
    solo_tell(rpc_node, "hold");
    ck_assert_int_eq(vt_client_batch(rpc_client, "tx.submit", batch, count,
                                     &responses, NULL),
                     VT_OK);
    solo_tell(rpc_node, "go");
    vt_json_free(responses);
    while (count > 0) {
        vt_json_free(batch[--count]);
    }
    rpc_submit_final(hex);
    ck_assert_str_eq(rpc_field("receipt.code"), "done");
}

static void call(const char *method, const char *members)
{
    char params[512];

    (void)snprintf(params, sizeof params, "{\"chain\":\"main\"%s}", members);
    rpc_good(method, params);
}

/* Leaves the JSON that the command prints in rpc_result. */
static void run_command(const char *words, const char *argument)
{
    struct vt_buf output = VT_BUF_INIT(OUTPUT_MAX);
    char text[4096];
    FILE *stream;
    size_t len;

    (void)snprintf(text, sizeof text,
                   "\"$VT_TEST_BUILD_DIR/vtchain\" %s %s --json --node %s",
                   words, argument, solo_endpoint(rpc_node));
    stream = popen(text, "r"); /* NOLINT(cert-env33-c): a fixed command */
    ck_assert_ptr_nonnull(stream);
    while ((len = fread(text, 1, sizeof text, stream)) > 0) {
        (void)vt_buf_put(&output, text, len);
    }
    ck_assert_int_eq(pclose(stream), 0);
    vt_json_free(rpc_result);
    ck_assert_int_eq(
        vt_json_parse(vt_buf_view(&output), OUTPUT_MAX, &rpc_result, NULL),
        VT_OK);
    vt_buf_fini(&output);
}

/* The test stores the number of each revocation as its expiry. */
static void expect_revocations(const char *path, uint64_t first, size_t count)
{
    const struct vt_json *list = vt_json_at(rpc_result, path);

    ck_assert_uint_eq(vt_json_count(list), count);
    for (size_t i = 0; i < count; i++) {
        ck_assert_uint_eq(
            vt_json_u64_or(vt_json_item(list, i), "not_after_ms", UINT64_MAX),
            first + i);
    }
}

static void revoke_certificates(void)
{
    static char registrars[160]; /* the node keeps it */
    const struct solo_args args = {.sections = registrars};

    (void)snprintf(registrars, sizeof registrars, "[registrars]\nr = %s\n",
                   solo_address(rpc_node, 0));
    rpc_tear_down();
    rpc_node = solo_start(&args);
    rpc_connect();
    nonce = 0;
    for (uint32_t i = 0; i < REVOCATIONS; i++) {
        struct vt_tx_certificate p = {
            .state = VT_CERTIFICATE_REVOKED,
            .id = {{1, (uint8_t)i, (uint8_t)(i >> 8)}},
            .not_after_ms = i,
            .name = vt_view_str("node")};
        struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

        ck_assert_int_eq(vt_tx_certificate_encode(&p, &payload), VT_OK);
        send_tx(VT_TX_CERTIFICATE, &payload, i + 1 == REVOCATIONS);
    }
}

START_TEST(pages_reach_the_items_below_the_newest_1000)
{
    revoke_certificates();
    call("chain.revocations", "");
    expect_revocations("", 5, 1000);
    call("chain.revocations", ",\"count\":10000");
    expect_revocations("items", 5, 1000);
    ck_assert_uint_eq(rpc_number("next"), 5);
    call("chain.revocations", ",\"before\":5,\"count\":3");
    expect_revocations("items", 2, 3);
    ck_assert_uint_eq(rpc_number("next"), 2);
    call("chain.revocations", ",\"before\":2");
    expect_revocations("items", 0, 2);
    ck_assert(vt_json_is_null(vt_json_at(rpc_result, "next")));
    call("chain.revocations", ",\"before\":99999,\"count\":1");
    expect_revocations("items", REVOCATIONS - 1, 1);
    rpc_bad("chain.revocations", "{\"chain\":\"main\",\"before\":-1}", -32602);
    ck_assert_str_eq(rpc_error("data.path"), "params.before");
    run_command("chain revocations", "main");
    expect_revocations("", 0, REVOCATIONS);
}
END_TEST

static void issue_assets(void)
{
    struct vt_tx_asset_issue issue = {.amount = vt_amount_u64(1)};

    ck_assert_int_eq(
        vt_address_parse(solo_address(rpc_node, 0), &issue.to, NULL), VT_OK);
    nonce = 0;
    for (uint32_t i = 0; i < ASSETS; i++) {
        struct vt_tx_asset_register asset = {.name = vt_view_str("Asset")};
        struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
        char symbol[16];

        (void)snprintf(symbol, sizeof symbol, "A%u", i);
        asset.symbol = vt_view_str(symbol);
        vt_asset_id(&issue.to, asset.symbol, &issue.asset);
        ck_assert_int_eq(vt_tx_asset_register_encode(&asset, &payload), VT_OK);
        send_tx(VT_TX_ASSET_REGISTER, &payload, 0);
        ck_assert_int_eq(vt_tx_asset_issue_encode(&issue, &payload), VT_OK);
        send_tx(VT_TX_ASSET_ISSUE, &payload, i + 1 == ASSETS);
    }
}

static void get_account(uint32_t user, const char *more)
{
    char members[400];

    (void)snprintf(members, sizeof members, ",\"address\":\"%s\"%s",
                   solo_address(rpc_node, user), more);
    call("account.get", members);
}

static size_t balance_count(void)
{
    return vt_json_count(vt_json_at(rpc_result, "balances"));
}

START_TEST(pages_reach_the_assets_beyond_4096)
{
    const char *previous = "";
    char after[96];

    issue_assets();
    get_account(0, "");
    ck_assert_uint_eq(balance_count(), 2 + 4096);
    ck_assert(vt_json_bool_or(rpc_result, "incomplete", 0));
    ck_assert_str_eq(rpc_field("balances[2].symbol"), "A0");
    get_account(0, ",\"count\":7");
    ck_assert_uint_eq(balance_count(), 2 + 7);
    ck_assert_str_eq(rpc_field("next"), rpc_field("balances[8].asset"));

    /* User 1 has only the token, and the search takes two bounded steps. */
    get_account(1, ",\"count\":7");
    ck_assert_uint_eq(balance_count(), 1);
    (void)snprintf(after, sizeof after, ",\"after\":\"%.64s\"",
                   rpc_field("next"));
    get_account(1, after);
    ck_assert_uint_eq(balance_count(), 0);
    ck_assert(vt_json_is_null(vt_json_at(rpc_result, "next")));

    run_command("account show", solo_address(rpc_node, 0));
    ck_assert_uint_eq(balance_count(), 2 + ASSETS);
    ck_assert_ptr_null(vt_json_at(rpc_result, "incomplete"));
    for (size_t i = 2; i < balance_count(); i++) {
        const char *id = vt_json_text_or(
            vt_json_item(vt_json_at(rpc_result, "balances"), i), "asset", "");

        ck_assert_str_gt(id, previous);
        previous = id;
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {pages_reach_the_items_below_the_newest_1000,
                                  pages_reach_the_assets_beyond_4096};
    Suite *suite = suite_create("core/api/paging");

    RPC_SUITE_ADD(suite, "paging", tests);
    return vt_suite_run(suite);
}
