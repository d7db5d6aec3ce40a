/* SPDX-License-Identifier: Apache-2.0
 *
 * simulated.c - answers the adapter's calls from `node`.
 */
#include "simulated.h"

#include "../answer.h"

#include <check.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct simulated node;
static uint32_t answer_status = 200;

void simulated_block(uint64_t height, uint8_t hash[32])
{
    const uint64_t input[] = {height, node.fork};

    eth_keccak(input, sizeof input, hash);
}

static json_t *result(json_t *value)
{
    return json_pack("{s:o}", "result", value);
}

static json_t *refuse(int code, const char *message)
{
    return json_pack("{s:{s:i, s:s}}", "error", "code", code, "message",
                     message);
}

static uint64_t number_of(const json_t *value)
{
    uint64_t number = 0;

    ck_assert(eth_read_u64(json_string_value(value), &number));
    return number;
}

static json_t *get_block(uint64_t height)
{
    uint8_t hash[32];

    simulated_block(height, hash);
    return result(height > node.height
                      ? json_null()
                      : json_pack("{s:o, s:o, s:O*}", "number",
                                  eth_json_quantity(height), "hash",
                                  eth_json_data(hash, sizeof hash),
                                  "transactions", node.transactions));
}

static json_t *get_logs(const json_t *filter)
{
    const uint64_t span = number_of(json_object_get(filter, "toBlock")) + 1 -
                          number_of(json_object_get(filter, "fromBlock"));

    ck_assert(json_array_size(json_object_get(filter, "address")) > 0 ||
              json_array_size(
                  json_array_get(json_object_get(filter, "topics"), 2)) > 0);
    node.log_requests++;
    node.fork += node.forks_at_logs != 0;
    return span > node.span_max
               ? refuse(-32005, "query returned more than 10000 results")
           : json_object_get(filter, "topics") == NULL
               ? result(json_incref(node.logs))
               : result(node.transfers == NULL ? json_array()
                                               : json_incref(node.transfers));
}

static uint64_t take_rlp_number(const uint8_t **at)
{
    const uint8_t first = *(*at)++;
    uint64_t number = first < 0x80 ? first : 0;

    for (unsigned i = 0x80; i < first; i++) {
        number = number << 8 | *(*at)++;
    }
    return number;
}

static json_t *take_transaction(const char *text)
{
    static struct eth_bytes raw;
    const uint8_t *at = raw.at + 2;
    uint64_t nonce;
    uint64_t tip;
    uint64_t price_max;

    ck_assert(eth_read_data(text, raw.at, strlen(text) / 2 - 1));
    at += raw.at[1] - 0xf7; /* after the type and a long list's head */
    ck_assert_uint_eq(take_rlp_number(&at), node.chain_id);
    nonce = take_rlp_number(&at);
    tip = take_rlp_number(&at);
    price_max = take_rlp_number(&at);
    ck_assert(nonce >= node.nonce && nonce < SIMULATED_NONCES);
    ck_assert_uint_le(tip, price_max);
    node.offers++;
    if (node.refusal != NULL) {
        return refuse(-32000, node.refusal);
    }
    if (tip * 10 < node.pool[nonce].tip * 11 ||
        price_max * 10 < node.pool[nonce].price_max * 11) {
        return refuse(-32000, "replacement transaction underpriced");
    }
    (void)snprintf(node.offer, sizeof node.offer, "%s", text);
    eth_keccak(raw.at, strlen(text) / 2 - 1, node.offer_hash);
    node.pool[nonce].tip = tip;
    node.pool[nonce].price_max = price_max;
    node.nonce += node.is_mining != 0;
    return result(json_string("0x"));
}

static json_t *get_balance(const json_t *params)
{
    const json_t *pair = json_object_get(
        node.balances, json_string_value(json_array_get(params, 0)));

    return pair == NULL
               ? refuse(-32000, "missing trie node")
               : result(json_incref(json_array_get(
                     pair, number_of(json_array_get(params, 1)) > 100)));
}

static int is_call_of(const char *data, const char *function)
{
    struct eth_bytes selector = {0};
    char text[2 + 2 * 4 + 1];

    eth_put_selector(&selector, function);
    eth_to_text(selector.at, selector.len, text);
    return strncmp(data, text, strlen(text)) == 0;
}

/* Gas above 2^24 pays for new state whatever the vault's limit is (EIP-8037).
 */
static bool is_movable(uint64_t slot, const json_t *gas)
{
    return slot != node.blocked_slot &&
           (slot != node.heavy_slot || gas == NULL ||
            number_of(gas) > 1u << 24);
}

static void put_holdings(const char *data, int is_trial, const json_t *gas,
                         struct eth_bytes *words)
{
    static struct eth_bytes call;
    const uint8_t *token = call.at + 4 + ETH_WORD;
    const uint8_t *list = token + ETH_WORD;

    ck_assert(eth_read_data(data, call.at, strlen(data) / 2 - 1));
    eth_put_number(words, ETH_WORD);
    eth_put(words, list, ETH_WORD);
    for (uint64_t i = 1; i <= eth_divide(list, 1); i++) {
        const uint64_t slot = eth_divide(list + i * ETH_WORD, 1);
        uint8_t held;

        ck_assert_uint_lt(slot, SIMULATED_SLOTS);
        held = node.holdings[slot][!eth_fits(token, 0)];
        eth_put_number(words,
                       is_trial ? held > 0 && is_movable(slot, gas) : held);
    }
}

static json_t *call_vault(const json_t *call)
{
    const char *data = json_string_value(json_object_get(call, "data"));
    const int is_trial = is_call_of(data, "collect(uint32[],address)");
    struct eth_bytes words = {0};

    if (node.returned != NULL) {
        return result(json_string(node.returned));
    }
    if (json_object_get(call, "to") == NULL) {
        if (node.slot_gas == 0) {
            return refuse(-32602, "the call has no recipient");
        }
        eth_put_number(&words, node.slot_gas);
    } else if (is_call_of(data, "collectSlot(uint32,address)")) {
        uint64_t slot = 0;

        for (size_t i = 2 + 8 + 56; i < 2 + 8 + 64; i++) {
            slot = slot << 4 | strtoul((char[]){data[i], 0}, NULL, 16);
        }
        if (slot == node.blocked_slot) {
            return refuse(-32000, "out of gas");
        }
        eth_put_number(&words, 1);
    } else if (is_trial || is_call_of(data, "uncollected(uint32[],address)")) {
        put_holdings(data, is_trial, json_object_get(call, "gas"), &words);
    } else if (is_call_of(data, "eventCount(uint256,uint256)")) {
        eth_put_number(&words, json_array_size(node.logs) + node.omitted);
        eth_put_number(&words, node.height - (uint64_t)node.state_lag);
    } else {
        eth_put_number(&words, 0);
    }
    return result(eth_json_data(words.at, words.len));
}

static json_t *answer_to(const char *method, const json_t *params)
{
    const json_t *first = json_array_get(params, 0);
    const struct {
        const char *method;
        uint64_t value;
    } numbers[] = {{"eth_chainId", node.chain_id},
                   {"eth_blockNumber", node.height},
                   {"eth_getTransactionCount", node.nonce},
                   {"eth_gasPrice", node.price},
                   {"eth_maxPriorityFeePerGas", node.tip},
                   {"eth_estimateGas", 500000},
                   {node.balance != 0 ? "eth_getBalance" : "", node.balance}};

    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        if (strcmp(method, numbers[i].method) == 0) {
            return result(eth_json_quantity(numbers[i].value));
        }
    }
    if (strcmp(method, "eth_syncing") == 0 && node.syncing != NULL) {
        return result(json_loads(node.syncing, JSON_DECODE_ANY, NULL));
    }
    if (strcmp(method, "eth_getBlockByNumber") == 0) {
        return strcmp(json_string_value(first), "finalized") != 0
                   ? get_block(number_of(first))
               : node.finalized == NULL
                   ? refuse(-32602, "invalid argument 0")
                   : result(json_loads(node.finalized, JSON_DECODE_ANY, NULL));
    }
    if (strcmp(method, "eth_getLogs") == 0) {
        return get_logs(first);
    }
    if (strcmp(method, "eth_getTransactionByBlockHashAndIndex") == 0 &&
        node.transaction != NULL) {
        return result(json_incref(node.transaction));
    }
    if (strcmp(method, "debug_traceTransaction") == 0 && node.trace != NULL) {
        return result(json_incref(node.trace));
    }
    if (strcmp(method, "debug_traceTransaction") == 0 &&
        node.trace_error != NULL) {
        answer_status = node.trace_status;
        return refuse(-32000, node.trace_error);
    }
    if (strcmp(method, "eth_getTransactionReceipt") == 0 &&
        node.receipt != NULL) {
        return result(json_incref(node.receipt));
    }
    if (strcmp(method, "eth_getBlockReceipts") == 0 &&
        node.block_receipts != NULL) {
        ck_assert_uint_eq(number_of(first), 101);
        return result(json_incref(node.block_receipts));
    }
    if (strcmp(method, "eth_getBalance") == 0 && node.balances != NULL) {
        return get_balance(params);
    }
    if (strcmp(method, "eth_getStorageAt") == 0) {
        return result(eth_json_data(node.creator, ETH_ADDRESS));
    }
    if (strcmp(method, "eth_call") == 0) {
        return call_vault(first);
    }
    if (strcmp(method, "eth_getCode") == 0) {
        return result(json_string("0x"));
    }
    return strcmp(method, "eth_sendRawTransaction") == 0
               ? take_transaction(json_string_value(first))
               : refuse(-32601, "the method does not exist");
}

static vt_status ask(const struct vt_host *host,
                     const struct vt_net_request *request,
                     uint32_t *http_status, struct vt_sink *sink,
                     struct vt_err *err)
{
    json_t *call =
        json_loadb((const char *)request->body.ptr, request->body.len, 0, NULL);
    const char *method = json_string_value(json_object_get(call, "method"));
    const int is_throttled =
        node.throttled != NULL && strcmp(method, node.throttled) == 0;
    json_t *answer = is_throttled
                         ? refuse(429, "too many requests")
                         : answer_to(method, json_object_get(call, "params"));
    char *text = json_dumps(answer, 0);
    const vt_status status = sink->write(sink, text, strlen(text));

    (void)host;
    (void)err;
    node.requests++;
    *http_status = is_throttled ? 429 : answer_status;
    answer_status = 200;
    free(text);
    json_decref(answer);
    json_decref(call);
    return status;
}

static void put_line(const struct vt_host *host, uint32_t level,
                     const char *line, size_t len)
{
    (void)host, (void)level;
    (void)snprintf(node.warning, sizeof node.warning, "%.*s", (int)len, line);
}

static uint64_t mono_ns(const struct vt_host *host)
{
    (void)host;
    return (node.time_s + 1) * 1000000000;
}

static const void *service(const struct vt_host *self, const char *id,
                           uint32_t min_size)
{
    static const struct vt_svc_net net = {sizeof net, 0, ask};
    static const struct vt_svc_log log = {.size = sizeof log, .put = put_line};
    static const struct vt_svc_clock clock = {.size = sizeof clock,
                                              .mono_ns = mono_ns};

    (void)self;
    if (strcmp(id, VT_SVC_CLOCK) == 0) {
        return &clock;
    }
    if (strcmp(id, VT_SVC_LOG) == 0) {
        return &log;
    }
    return strcmp(id, VT_SVC_HTTP) == 0 && min_size <= sizeof net ? &net : NULL;
}

const struct vt_host simulated_host = {.size = sizeof simulated_host,
                                       .service = service};
