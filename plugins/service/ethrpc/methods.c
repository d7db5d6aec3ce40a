/* SPDX-License-Identifier: Apache-2.0
 *
 * methods.c - the table of methods. Most have a twin among the node's `evm.*`
 * methods, with the same parameters after the chain, and are passed on as text.
 */
#include "service.h"

#include "../../common/ethereum/keccak.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RAW_MAX 65536u /* bytes of a transaction */

static vt_status constant(struct vt_sv *sv, const struct ethrpc_method *method,
                          const struct vt_sv_request *request)
{
    return ethrpc_respond_text(sv, request->id, method->target);
}

static void pick(struct vt_sv *sv, const struct ethrpc_call *call,
                 json_t *result)
{
    (void)ethrpc_respond(
        sv, call->request,
        json_is_null(result) ? result : json_object_get(result, call->member));
}

static vt_status pass_on(struct vt_sv *sv, const struct ethrpc_method *method,
                         const struct vt_sv_request *request)
{
    const struct ethrpc_call call = {.request = request->id,
                                     .finish =
                                         method->member != NULL ? pick : NULL,
                                     .member = method->member};
    const struct vt_view body = request->body;

    return ethrpc_ask(sv, &call, method->target,
                      (struct vt_view){body.ptr + 1, body.len - 2});
}

/* ---- methods that take bytes --------------------------------------------- */

#define NO_BYTES                                                               \
    "invalid argument 0: give 0x and an even number of hexadecimal digits"

/* The digits of the first parameter, or a view of NULL. The node has printed
 * the parameters anew, so digits have no escapes and need no parser. */
static struct vt_view digits_of(struct vt_view body)
{
    static const char opening[] = "[\"0x";
    const size_t first = strlen(opening);
    size_t end = first;

    if (body.len <= first || memcmp(body.ptr, opening, first) != 0) {
        return (struct vt_view){NULL, 0};
    }
    while (end < body.len - 1 && isxdigit(body.ptr[end])) {
        end++;
    }
    return body.ptr[end] == '"' && (end - first) % 2 == 0
               ? (struct vt_view){body.ptr + first, end - first}
               : (struct vt_view){NULL, 0};
}

static unsigned digit_value(uint8_t c)
{
    return c > '9' ? (c | 0x20u) - 'a' + 10 : c - (unsigned)'0';
}

static vt_status sha3(struct vt_sv *sv, const struct ethrpc_method *method,
                      const struct vt_sv_request *request)
{
    const struct vt_view digits = digits_of(request->body);
    uint8_t hash[32];
    char hex[2 * sizeof hash + 3];
    char quoted[sizeof hex + 2];
    uint8_t *bytes;

    (void)method;
    if (digits.ptr == NULL) {
        return ethrpc_fail(sv, request->id, ETHRPC_PARAMS, NO_BYTES);
    }
    bytes = malloc(digits.len / 2 + 1);
    if (bytes == NULL) {
        return VT_E_NOMEM;
    }
    for (size_t i = 0; i < digits.len; i += 2) {
        bytes[i / 2] = (uint8_t)(digit_value(digits.ptr[i]) << 4 |
                                 digit_value(digits.ptr[i + 1]));
    }
    vt_keccak256((struct vt_view){bytes, digits.len / 2}, hash);
    free(bytes);
    ethrpc_hex(hash, sizeof hash, hex);
    (void)snprintf(quoted, sizeof quoted, "\"%s\"", hex);
    return ethrpc_respond_text(sv, request->id, quoted);
}

static vt_status send_raw(struct vt_sv *sv, const struct ethrpc_method *method,
                          const struct vt_sv_request *request)
{
    const struct vt_view digits = digits_of(request->body);
    uint8_t *quoted;
    vt_status status;

    if (digits.ptr == NULL) {
        return ethrpc_fail(sv, request->id, ETHRPC_PARAMS, NO_BYTES);
    }
    if (digits.len == 0 || digits.len / 2 > RAW_MAX) {
        return ethrpc_fail(sv, request->id, ETHRPC_FAILED,
                           digits.len == 0 ? "rlp: the transaction is malformed"
                                           : "oversized data");
    }
    quoted = malloc(digits.len + 2);
    if (quoted == NULL) {
        return VT_E_NOMEM;
    }
    quoted[0] = quoted[digits.len + 1] = '"';
    memcpy(quoted + 1, digits.ptr, digits.len);
    status =
        ethrpc_ask(sv, &(struct ethrpc_call){.request = request->id},
                   method->target, (struct vt_view){quoted, digits.len + 2});
    free(quoted);
    return status;
}

/* ---- the table ----------------------------------------------------------- */

/* The name, the right, the OpenRPC parameters, and a struct ethrpc_method. */
#define P(name) "{\"name\":\"" #name "\",\"schema\":{}}"
#define P2(a, b) P(a) "," P(b)
#define P3(a, b, c) P(a) "," P(b) "," P(c)
#define METHODS(X)                                                             \
    X(eth_sendRawTransaction, SUBMIT, P(transaction), send_raw, "evm.send",    \
      NULL)                                                                    \
    X(eth_getTransactionReceipt, READ, P(hash), pass_on, "evm.receipt", NULL)  \
    X(eth_call, READ, P3(call, block, overrides), pass_on, "evm.call", NULL)   \
    X(eth_estimateGas, READ, P3(call, block, overrides), pass_on,              \
      "evm.estimate", NULL)                                                    \
    X(eth_chainId, READ, "", pass_on, "evm.status", "chainId")                 \
    X(eth_blockNumber, READ, "", pass_on, "evm.status", "blockNumber")         \
    X(eth_gasPrice, READ, "", pass_on, "evm.status", "gasPrice")               \
    X(eth_syncing, READ, "", pass_on, "evm.status", "syncing")                 \
    X(net_version, READ, "", pass_on, "evm.status", "network")                 \
    X(net_peerCount, READ, "", pass_on, "evm.status", "peerCount")             \
    X(eth_getBalance, READ, P2(address, block), pass_on, "evm.account",        \
      "balance")                                                               \
    X(eth_getTransactionCount, READ, P2(address, block), pass_on,              \
      "evm.account", "nonce")                                                  \
    X(eth_getCode, READ, P2(address, block), pass_on, "evm.code", NULL)        \
    X(eth_getStorageAt, READ, P3(address, slot, block), pass_on,               \
      "evm.storage", NULL)                                                     \
    X(eth_getBlockByNumber, READ, P2(block, full), pass_on, "evm.block", NULL) \
    X(eth_getBlockByHash, READ, P2(hash, full), pass_on, "evm.block", NULL)    \
    X(eth_getBlockTransactionCountByNumber, READ, P(block), pass_on,           \
      "evm.count", NULL)                                                       \
    X(eth_getBlockTransactionCountByHash, READ, P(hash), pass_on, "evm.count", \
      NULL)                                                                    \
    X(eth_getBlockReceipts, READ, P(block), pass_on, "evm.receipts", NULL)     \
    X(eth_getTransactionByHash, READ, P(hash), pass_on, "evm.transaction",     \
      NULL)                                                                    \
    X(eth_getTransactionByBlockNumberAndIndex, READ, P2(block, index),         \
      pass_on, "evm.transaction_at", NULL)                                     \
    X(eth_getTransactionByBlockHashAndIndex, READ, P2(hash, index), pass_on,   \
      "evm.transaction_at", NULL)                                              \
    X(eth_feeHistory, READ, P3(count, block, percentiles), pass_on,            \
      "evm.fees", NULL)                                                        \
    X(eth_getLogs, READ, P(filter), pass_on, "evm.logs", NULL)                 \
    X(eth_newFilter, READ, P(filter), ethrpc_new_log_filter, NULL, NULL)       \
    X(eth_newBlockFilter, READ, "", ethrpc_new_block_filter, NULL, NULL)       \
    X(eth_newPendingTransactionFilter, READ, "", ethrpc_new_pending_filter,    \
      NULL, NULL)                                                              \
    X(eth_getFilterChanges, READ, P(id), ethrpc_filter_changes, NULL, NULL)    \
    X(eth_getFilterLogs, READ, P(id), ethrpc_filter_logs, NULL, NULL)          \
    X(eth_uninstallFilter, READ, P(id), ethrpc_uninstall_filter, NULL, NULL)   \
    X(debug_traceTransaction, READ, P2(hash, options), pass_on, "evm.trace",   \
      NULL)                                                                    \
    X(debug_traceCall, READ, P3(call, block, options), pass_on,                \
      "evm.trace_call", NULL)                                                  \
    X(web3_sha3, READ, P(bytes), sha3, NULL, NULL)                             \
    X(web3_clientVersion, READ, "", constant, "\"VTChain/v0.4.0\"", NULL)      \
    X(net_listening, READ, "", constant, "true", NULL)                         \
    X(eth_accounts, READ, "", constant, "[]", NULL)                            \
    X(eth_maxPriorityFeePerGas, READ, "", constant, "\"0x0\"", NULL)           \
    X(eth_blobBaseFee, READ, "", constant, "\"0x1\"", NULL)                    \
    X(eth_mining, READ, "", constant, "false", NULL)                           \
    X(eth_hashrate, READ, "", constant, "\"0x0\"", NULL)                       \
    X(eth_getUncleCountByBlockNumber, READ, P(block), constant, "\"0x0\"",     \
      NULL)                                                                    \
    X(eth_getUncleCountByBlockHash, READ, P(hash), constant, "\"0x0\"", NULL)  \
    X(eth_getUncleByBlockNumberAndIndex, READ, P2(block, index), constant,     \
      "null", NULL)                                                            \
    X(eth_getUncleByBlockHashAndIndex, READ, P2(hash, index), constant,        \
      "null", NULL)

#define AS_ENDPOINT(method, access, params, ...)                               \
    {.name = #method,                                                          \
     .openrpc = "{\"description\":\"As in Ethereum's JSON-RPC.\","             \
                "\"params\":[" params "],\"result\":" P(result) "}",           \
     .kind = VT_SV_METHOD,                                                     \
     .right = VT_SV_##access},
#define AS_METHOD(method, access, params, ...) {__VA_ARGS__},

const struct vt_sv_endpoint ethrpc_endpoints[] = {METHODS(AS_ENDPOINT)};
static const struct ethrpc_method methods[] = {METHODS(AS_METHOD)};

_Static_assert(sizeof methods / sizeof methods[0] == ETHRPC_METHOD_COUNT,
               "service.h has the number of methods");

vt_status ethrpc_serve(struct vt_sv *sv, const struct vt_sv_request *request)
{
    const struct ethrpc_method *method = &methods[request->endpoint];
    const struct vt_view body = request->body;

    if (body.len < 2 || body.ptr[0] != '[' || body.ptr[body.len - 1] != ']') {
        return ethrpc_fail(sv, request->id, ETHRPC_PARAMS,
                           "non-array args: give the parameters in an array");
    }
    return method->serve(sv, method, request);
}
