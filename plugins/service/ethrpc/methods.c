/* SPDX-License-Identifier: Apache-2.0
 *
 * methods.c - the table of methods. Most have a twin among the node's `evm.*`
 * methods, with the same parameters after the chain, and are passed on as text.
 */
#include "service.h"

#include "../../common/ethereum/keccak.h"
#include "../../common/ethereum/recover.h"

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

static int digit_value(char c)
{
    static const char digits[] = "0123456789abcdef0123456789ABCDEF";
    const char *at = memchr(digits, c, sizeof digits - 1);

    return at == NULL ? -1 : (int)(at - digits) % 16;
}

/* Returns bytes that the caller frees, or NULL. */
static uint8_t *decode(const char *text, size_t *len)
{
    uint8_t *bytes = NULL;

    if (text != NULL && strncmp(text, "0x", 2) == 0 && strlen(text) % 2 == 0) {
        *len = strlen(text) / 2 - 1;
        bytes = malloc(*len + 1);
    }
    for (size_t i = 0; bytes != NULL && i < *len; i++) {
        const int high = digit_value(text[2 * i + 2]);
        const int low = digit_value(text[2 * i + 3]);

        if (high < 0 || low < 0) {
            free(bytes);
            return NULL;
        }
        bytes[i] = (uint8_t)(high << 4 | low);
    }
    return bytes;
}

typedef vt_status bytes_handler(struct vt_sv *sv, uint64_t request,
                                struct vt_view bytes, const char *digits);

static vt_status with_bytes(struct vt_sv *sv,
                            const struct vt_sv_request *request,
                            bytes_handler *handler)
{
    json_t *param = ethrpc_first_param(request);
    const char *text = json_string_value(param);
    size_t len = 0;
    uint8_t *bytes = decode(text, &len);
    const vt_status status =
        bytes == NULL
            ? ethrpc_fail(sv, request->id, ETHRPC_PARAMS,
                          "invalid argument 0: give 0x and an even number of "
                          "hexadecimal digits")
            : handler(sv, request->id, (struct vt_view){bytes, len}, text + 2);

    free(bytes);
    json_decref(param);
    return status;
}

static vt_status hash_bytes(struct vt_sv *sv, uint64_t request,
                            struct vt_view bytes, const char *digits)
{
    uint8_t hash[32];
    char hex[2 * sizeof hash + 3];
    char quoted[sizeof hex + 2];

    (void)digits;
    vt_keccak256(bytes, hash);
    ethrpc_hex(hash, sizeof hash, hex);
    (void)snprintf(quoted, sizeof quoted, "\"%s\"", hex);
    return ethrpc_respond_text(sv, request, quoted);
}

/* Returns NULL, or why the transaction has no sender. */
static const char *recover_key(struct vt_view raw, uint8_t key[VT_ETH_KEY_LEN])
{
    struct vt_eth_tx tx;
    uint8_t hash[32];
    const char *flaw =
        raw.len > RAW_MAX ? "oversized data" : vt_eth_tx_decode(raw, &tx);

    if (flaw != NULL) {
        return flaw;
    }
    vt_eth_tx_signing_hash(&tx, hash);
    return vt_eth_recover(hash, tx.signature, 0, key)
               ? NULL
               : "invalid sender: invalid transaction v, r, s values";
}

static vt_status send_bytes(struct vt_sv *sv, uint64_t request,
                            struct vt_view raw, const char *digits)
{
    uint8_t key[VT_ETH_KEY_LEN];
    char key_hex[2 * sizeof key + 3];
    const size_t size = 2 * raw.len + sizeof key_hex + sizeof "\"\",\"\"";
    const char *flaw = recover_key(raw, key);
    char *params;
    vt_status status;

    if (flaw != NULL) {
        return ethrpc_fail(sv, request, ETHRPC_FAILED, flaw);
    }
    params = malloc(size);
    if (params == NULL) {
        return VT_E_NOMEM;
    }
    ethrpc_hex(key, sizeof key, key_hex);
    (void)snprintf(params, size, "\"%s\",\"%s\"", digits, key_hex + 2);
    status = ethrpc_ask(sv, &(struct ethrpc_call){.request = request},
                        "evm.send", ethrpc_view(params));
    free(params);
    return status;
}

static vt_status sha3(struct vt_sv *sv, const struct ethrpc_method *method,
                      const struct vt_sv_request *request)
{
    (void)method;
    return with_bytes(sv, request, hash_bytes);
}

static vt_status send_raw(struct vt_sv *sv, const struct ethrpc_method *method,
                          const struct vt_sv_request *request)
{
    (void)method;
    return with_bytes(sv, request, send_bytes);
}

/* ---- the table ----------------------------------------------------------- */

/* The name, the right, the OpenRPC parameters, and a struct ethrpc_method. */
#define P(name) "{\"name\":\"" #name "\",\"schema\":{}}"
#define P2(a, b) P(a) "," P(b)
#define P3(a, b, c) P(a) "," P(b) "," P(c)
#define METHODS(X)                                                             \
    X(eth_sendRawTransaction, SUBMIT, P(transaction), send_raw, NULL, NULL)    \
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
    X(web3_clientVersion, READ, "", constant, "\"VTChain/v0.3.0\"", NULL)      \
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
