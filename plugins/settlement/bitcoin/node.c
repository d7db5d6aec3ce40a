/* SPDX-License-Identifier: Apache-2.0
 *
 * node.c - what the adapter asks of Bitcoin Core or Litecoin Core.
 */
#include "node.h"

#include <openssl/crypto.h>

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define COOKIE_MAX 256u
#define LOGIN_URL_SIZE (BTC_URL_MAX + 3 * COOKIE_MAX + 2)
#define UNITS_PER_COIN 1e8
/* Newer nodes relay at a tenth of this, but their older peers do not. */
#define RELAY_RATE 1000u

enum {
    RPC_NOT_FOUND = -5,
    RPC_INVALID_PARAMETER = -8,
    RPC_VERIFY_ERROR = -25,
    RPC_VERIFY_REJECTED = -26,
    RPC_ALREADY_MINED = -27,
    RPC_IN_WARMUP = -28,
    RPC_NO_METHOD = -32601
};

static vt_status read_cookie(const char *path, char cookie[COOKIE_MAX + 1],
                             struct vt_err *err)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    const ssize_t len = fd < 0 ? -1 : read(fd, cookie, COOKIE_MAX);
    const int cause = errno;

    if (fd >= 0) {
        (void)close(fd);
    }
    if (len < 0) {
        return outside_fail(
            err, VT_E_IO,
            "cannot read cookie_file %.120s: %s; is the outside "
            "node running?",
            path, strerror(cause));
    }
    cookie[len] = '\0';
    cookie[strcspn(cookie, "\r\n")] = '\0';
    if ((size_t)len == COOKIE_MAX || strchr(cookie, ':') == NULL) {
        return outside_fail(err, VT_E_IO,
                            "cookie_file %.120s does not hold USER:PASSWORD in "
                            "fewer than %u bytes",
                            path, COOKIE_MAX);
    }
    return VT_OK;
}

/* The node writes a new cookie whenever it starts, so each call reads it. */
static vt_status login_url(const struct btc_node *node,
                           char out[LOGIN_URL_SIZE], struct vt_err *err)
{
    const char *host = strstr(node->url, "://") + 3;
    size_t len = (size_t)(host - node->url);
    char cookie[COOKIE_MAX + 1] = "";
    const vt_status status = read_cookie(node->cookie_file, cookie, err);
    const char *colon = strchr(cookie, ':');

    memcpy(out, node->url, len);
    for (const char *c = cookie; status == VT_OK && *c != '\0'; c++) {
        out[len++] = c == colon ? ':' : '%';
        if (c != colon) {
            outside_to_hex((const uint8_t *)c, 1, out + len);
            len += 2;
        }
    }
    (void)snprintf(out + len, LOGIN_URL_SIZE - len, "@%s", host);
    OPENSSL_cleanse(cookie, sizeof cookie);
    return status;
}

vt_status btc_node_call(struct btc_node *node, const char *method,
                        json_t *params, json_t **result, struct vt_err *err)
{
    const int has_cookie = node->cookie_file[0] != '\0';
    char url[LOGIN_URL_SIZE];
    vt_status status = has_cookie ? login_url(node, url, err) : VT_OK;

    *result = NULL;
    node->rpc.code = 0;
    node->rpc.http_status = 0;
    if (status == VT_OK) {
        node->rpc.url = has_cookie ? url : node->url;
        status = outside_call(&node->rpc, method, params, result, err);
        node->rpc.url = NULL;
    } else {
        json_decref(params);
    }
    OPENSSL_cleanse(url, sizeof url);
    return status;
}

int btc_node_lacks_method(const struct btc_node *node)
{
    return node->rpc.http_status == 403 || node->rpc.code == RPC_NO_METHOD;
}

vt_status btc_node_malformed(const char *method, struct vt_err *err)
{
    return outside_fail(
        err, VT_E_IO,
        "the answer to %s is malformed; `url` must name Bitcoin "
        "Core or Litecoin Core",
        method);
}

vt_status btc_node_block_id(struct btc_node *node, uint64_t height,
                            uint8_t id[32], struct vt_err *err)
{
    json_t *result;
    vt_status status =
        btc_node_call(node, "getblockhash",
                      json_pack("[I]", (json_int_t)height), &result, err);

    if (node->rpc.code == RPC_INVALID_PARAMETER) {
        status = outside_fail(err, VT_E_IO,
                              "the outside node is behind: it has no block "
                              "%" PRIu64,
                              height);
    } else if (status == VT_OK &&
               !outside_from_hex(json_string_value(result), id, 32)) {
        status = btc_node_malformed("getblockhash", err);
    }
    json_decref(result);
    return status;
}

static vt_status check_network(struct btc_node *node, struct vt_err *err)
{
    char id[7 + 32 + 1] = "bip122:";
    const struct btc_network *found;
    uint8_t genesis[32];
    const vt_status status = btc_node_block_id(node, 0, genesis, err);

    if (status != VT_OK) {
        return node->rpc.code == RPC_IN_WARMUP
                   ? outside_fail(err, VT_E_STATE,
                                  "the outside node is starting")
                   : status;
    }
    outside_to_hex(genesis, 16, id + 7);
    found = btc_network_find(id);
    if (found != node->network) {
        return outside_fail(err, VT_E_DENIED,
                            "the outside node is on another network: %s, not "
                            "%s; check the adapter's `url`",
                            found != NULL ? found->name : id,
                            node->network->name);
    }
    return VT_OK;
}

vt_status btc_node_tip(struct btc_node *node, uint64_t *height,
                       struct vt_err *err)
{
    json_t *info = NULL;
    json_int_t blocks = 0;
    json_int_t headers = 0;
    int is_initial = 0;
    vt_status status = check_network(node, err);

    if (status == VT_OK) {
        status =
            btc_node_call(node, "getblockchaininfo", json_array(), &info, err);
    }
    if (status == VT_OK &&
        (json_unpack(info, "{s:I, s:I, s:b}", "blocks", &blocks, "headers",
                     &headers, "initialblockdownload", &is_initial) != 0 ||
         blocks < 0)) {
        status = btc_node_malformed("getblockchaininfo", err);
    }
    json_decref(info);
    /* A node calls it an initial download while its newest block is over a day
     * old, which is normal where blocks are only mined on demand. */
    if (status == VT_OK &&
        (headers > blocks || (is_initial && !node->network->is_regtest))) {
        return outside_fail(err, VT_E_STATE,
                            "the outside node is catching up: it has block "
                            "%" JSON_INTEGER_FORMAT " of %" JSON_INTEGER_FORMAT,
                            blocks, headers);
    }
    *height = node->tip = (uint64_t)blocks;
    return status;
}

/* Asks for a block or a transaction in hexadecimal. */
static vt_status ask_bytes(struct btc_node *node, const char *method,
                           const uint8_t id[32], uint8_t **bytes, size_t *len,
                           struct vt_err *err)
{
    char hex[65];
    json_t *result;
    vt_status status;

    *bytes = NULL;
    outside_to_hex(id, 32, hex);
    status =
        btc_node_call(node, method, json_pack("[s, i]", hex, 0), &result, err);
    if (status != VT_OK) {
        return status;
    }
    *len = json_string_length(result) / 2;
    *bytes = malloc(*len + 1);
    if (*bytes == NULL) {
        status = outside_fail(err, VT_E_NOMEM, "no memory for %s", method);
    } else if (!outside_from_hex(json_string_value(result), *bytes, *len)) {
        status = btc_node_malformed(method, err);
        free(*bytes);
        *bytes = NULL;
    }
    json_decref(result);
    return status;
}

vt_status btc_node_block(struct btc_node *node, const uint8_t id[32],
                         uint8_t **bytes, size_t *len, struct vt_err *err)
{
    return ask_bytes(node, "getblock", id, bytes, len, err);
}

vt_status btc_node_tx(struct btc_node *node, const uint8_t id[32],
                      uint8_t **bytes, size_t *len, struct vt_err *err)
{
    const vt_status status =
        ask_bytes(node, "getrawtransaction", id, bytes, len, err);

    return node->rpc.code == RPC_NOT_FOUND ? VT_OK : status;
}

/* Raises *rate to a member of the answer, which is in coins per 1,000 bytes.
 * Below 1,000 coins a double is exact to far less than a unit. */
static vt_status raise_rate(const json_t *answer, const char *member,
                            uint64_t *rate, struct vt_err *err)
{
    const json_t *number = json_object_get(answer, member);
    const double coins = json_number_value(number);
    uint64_t units;

    if (!json_is_number(number) || coins < 0 || coins >= 1000) {
        return outside_fail(
            err, VT_E_IO, "the outside node's `%s` is not a fee rate", member);
    }
    units = ((uint64_t)(coins * UNITS_PER_COIN * 2) + 1) / 2;
    *rate = units > *rate ? units : *rate;
    return VT_OK;
}

static vt_status ask_floor(struct btc_node *node, const char *method,
                           const char *member, uint64_t *rate,
                           struct vt_err *err)
{
    json_t *answer;
    vt_status status = btc_node_call(node, method, json_array(), &answer, err);

    *rate = RELAY_RATE;
    if (status == VT_OK) {
        status = raise_rate(answer, member, rate, err);
    }
    if (status == VT_OK && json_object_get(answer, "minrelaytxfee") != NULL) {
        status = raise_rate(answer, "minrelaytxfee", rate, err);
    }
    json_decref(answer);
    return status;
}

vt_status btc_node_rate(struct btc_node *node, uint64_t *rate,
                        struct vt_err *err)
{
    json_t *estimate = NULL;
    vt_status status =
        ask_floor(node, "getmempoolinfo", "mempoolminfee", rate, err);

    if (status != VT_OK) {
        return status;
    }
    status = btc_node_call(node, "estimatesmartfee",
                           json_pack("[I]", (json_int_t)node->target),
                           &estimate, err);
    if (json_object_get(estimate, "feerate") != NULL) {
        status = raise_rate(estimate, "feerate", rate, err);
    } else if (json_is_object(estimate) || node->rpc.code != 0) {
        /* It has seen too few blocks, or runs with -blocksonly. */
        *rate = node->fallback_rate > *rate ? node->fallback_rate : *rate;
        status = VT_OK;
    } else if (status == VT_OK) {
        status = btc_node_malformed("estimatesmartfee", err);
    }
    json_decref(estimate);
    return status;
}

vt_status btc_node_increment(struct btc_node *node, uint64_t *rate,
                             struct vt_err *err)
{
    return ask_floor(node, "getnetworkinfo", "incrementalfee", rate, err);
}

/* The result is JSON's null for an output that is spent or unknown. */
static vt_status ask_output(struct btc_node *node, const uint8_t txid[32],
                            uint64_t index, int with_mempool, json_t **result,
                            struct vt_err *err)
{
    char hex[65];

    outside_to_hex(txid, 32, hex);
    return btc_node_call(
        node, "gettxout",
        json_pack("[s, I, b]", hex, (json_int_t)index, with_mempool), result,
        err);
}

/* Gives the id of a coin's transaction, and returns its index there. */
static uint64_t split_outpoint(const struct btc_coin *coin, uint8_t txid[32])
{
    struct btc_reader index = {coin->outpoint + 32, 4, 0};

    btc_reverse(coin->outpoint, txid);
    return btc_take_number(&index, 4);
}

vt_status btc_node_output(struct btc_node *node, const uint8_t txid[32],
                          uint64_t index, struct btc_output_state *out,
                          struct vt_err *err)
{
    json_t *output;
    const vt_status status = ask_output(node, txid, index, 1, &output, err);
    const int is_good = json_is_null(output) ||
                        json_is_number(json_object_get(output, "value"));

    *out = (struct btc_output_state){
        json_is_object(output),
        json_integer_value(json_object_get(output, "confirmations")) > 0,
        json_is_true(json_object_get(output, "coinbase"))};
    json_decref(output);
    return status != VT_OK || is_good ? status
                                      : btc_node_malformed("gettxout", err);
}

vt_status btc_node_coin(struct btc_node *node, const struct btc_coin *coin,
                        struct btc_output_state *out, struct vt_err *err)
{
    uint8_t txid[32];
    const uint64_t index = split_outpoint(coin, txid);

    return btc_node_output(node, txid, index, out, err);
}

vt_status btc_node_has_coin(struct btc_node *node, const struct btc_coin *coin,
                            const struct btc_script *script, int *has_coin,
                            struct vt_err *err)
{
    /* No amount is taken from the answer. This division and the JSON parser
     * both round the same decimal number to the nearest double. */
    const double expected = (double)coin->amount / UNITS_PER_COIN;
    struct btc_script found;
    const char *hex = NULL;
    double value = 0;
    json_t *output;
    uint8_t txid[32];
    const uint64_t index = split_outpoint(coin, txid);
    vt_status status = ask_output(node, txid, index, 0, &output, err);

    *has_coin = 0;
    if (status == VT_OK && !json_is_null(output)) {
        if (json_unpack(output, "{s:F, s:{s:s}}", "value", &value,
                        "scriptPubKey", "hex", &hex) != 0) {
            status = btc_node_malformed("gettxout", err);
        }
        *has_coin = status == VT_OK && value >= expected && value <= expected &&
                    (script == NULL ||
                     (outside_from_hex(hex, found.bytes, script->len) &&
                      memcmp(found.bytes, script->bytes, script->len) == 0));
    }
    json_decref(output);
    return status;
}

vt_status btc_node_send(struct btc_node *node, const struct btc_buffer *tx,
                        const struct btc_coin *coin, struct vt_err *err)
{
    char *hex = malloc(2 * tx->len + 1);
    json_t *result;
    vt_status status;

    if (hex == NULL) {
        return outside_fail(err, VT_E_NOMEM, "no memory for a transaction");
    }
    outside_to_hex(tx->bytes, tx->len, hex);
    /* The payout has its own fee limit, so the 0 lifts the node's. */
    status = btc_node_call(node, "sendrawtransaction",
                           json_pack("[s, i]", hex, 0), &result, err);
    free(hex);
    if (status == VT_OK && json_string_length(result) != 64) {
        status = btc_node_malformed("sendrawtransaction", err);
    }
    json_decref(result);
    if (node->rpc.code == RPC_ALREADY_MINED) {
        return VT_OK;
    }
    /* The texts of refusals differ between versions, so ask about the coin. */
    if (node->rpc.code == RPC_VERIFY_ERROR ||
        node->rpc.code == RPC_VERIFY_REJECTED) {
        struct vt_err ignored = {.size = sizeof ignored};
        struct btc_output_state state;

        if (btc_node_coin(node, coin, &state, &ignored) == VT_OK &&
            !state.is_unspent) {
            status = VT_OK;
        }
    }
    return status;
}
