/* SPDX-License-Identifier: Apache-2.0
 *
 * node.c - JSON-RPC calls with typed results.
 */
#include "config.h"

#include "node.h"

#include "answer.h"

#include <inttypes.h>
#include <string.h>

#define NO_SUCH_METHOD (-32601)
#define BAD_PARAMETERS (-32602)
#define UNKNOWN_BLOCK (-39001)

vt_status eth_malformed(struct vt_err *err, const char *method)
{
    return outside_fail(err, VT_E_IO,
                        "the outside node's answer to %s is malformed; check "
                        "that `url` names an Ethereum node",
                        method);
}

vt_status eth_omitted(struct vt_err *err, uint64_t first, uint64_t last)
{
    return outside_fail(err, VT_E_IO,
                        "the outside node has left out logs of a vault in the "
                        "blocks %" PRIu64 " to %" PRIu64 ", which will be read "
                        "again; if that lasts, use another node",
                        first, last);
}

void eth_warn(const struct vt_ad *ad, const char *line)
{
    const struct vt_host *host = ad->rpc.host;
    const struct vt_svc_log *out =
        host->service(host, VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put));

    if (out != NULL) {
        out->put(host, VT_LOG_WARN, line, strlen(line));
    }
}

/* Releases a result that has been parsed. */
static vt_status finish(vt_status status, int is_parsed, json_t *result,
                        const char *method, struct vt_err *err)
{
    json_decref(result);
    return status != VT_OK || is_parsed ? status : eth_malformed(err, method);
}

vt_status eth_ask_u64(struct vt_ad *ad, const char *method, json_t *params,
                      uint64_t *out, struct vt_err *err)
{
    json_t *result = NULL;
    const vt_status status =
        outside_call(&ad->rpc, method, params, &result, err);

    return finish(status, eth_read_u64(json_string_value(result), out), result,
                  method, err);
}

vt_status eth_ask_quantity(struct vt_ad *ad, const char *method, json_t *params,
                           uint8_t out_be[32], struct vt_err *err)
{
    json_t *result = NULL;
    const vt_status status =
        outside_call(&ad->rpc, method, params, &result, err);

    return finish(status, eth_read_quantity(json_string_value(result), out_be),
                  result, method, err);
}

json_t *eth_about(const uint8_t account[ETH_ADDRESS])
{
    return json_pack("[o, s]", eth_json_data(account, ETH_ADDRESS), "latest");
}

/* Solidity ignores what follows a result, and some proxies add to it. */
static int read_words(const char *text, uint8_t *words, size_t count)
{
    char word[2 + 2 * ETH_WORD + 1] = "0x";
    const size_t digits = sizeof word - 3;
    int is_good = text != NULL && strncmp(text, "0x", 2) == 0 &&
                  strlen(text) >= 2 + count * digits;

    for (size_t i = 0; i < count && is_good; i++) {
        memcpy(word + 2, text + 2 + i * digits, digits);
        is_good = eth_read_data(word, words + i * ETH_WORD, ETH_WORD);
    }
    return is_good;
}

static int is_short(const char *text)
{
    uint8_t word[ETH_WORD];

    return text != NULL && strlen(text) < 2 + 2 * ETH_WORD &&
           strlen(text) >= 2 && eth_read_data(text, word, strlen(text) / 2 - 1);
}

static json_t *address_or_null(const uint8_t *address)
{
    return address == NULL ? NULL : eth_json_data(address, ETH_ADDRESS);
}

vt_status eth_ask_words(struct vt_ad *ad, struct eth_call call, uint8_t *words,
                        size_t count, struct vt_err *err)
{
    json_t *result = NULL;
    vt_status status = outside_call(
        &ad->rpc, "eth_call",
        json_pack("[{s:o*, s:o*, s:o*, s:o}, s]", "from",
                  address_or_null(call.from), "to", address_or_null(call.to),
                  "gas", call.gas == 0 ? NULL : eth_json_quantity(call.gas),
                  "data", eth_json_data(call.data->at, call.data->len),
                  "latest"),
        &result, err);
    const char *text = json_string_value(result);

    if (status == VT_E_DENIED
            ? eth_read_refusal(err->text) == ETH_REFUSED_REVERT
            : is_short(text)) {
        char address[ETH_ADDRESS_TEXT] = "";

        if (call.to != NULL) {
            eth_to_text(call.to, ETH_ADDRESS, address);
        }
        status = outside_fail(err, VT_E_INVALID,
                              "the outside node knows no fitting contract at "
                              "%s; check the address",
                              address);
    }
    return finish(status, read_words(text, words, count), result, "eth_call",
                  err);
}

vt_status eth_ask_contract(struct vt_ad *ad, const uint8_t to[ETH_ADDRESS],
                           const struct eth_bytes *data, uint8_t word[32],
                           struct vt_err *err)
{
    return eth_ask_words(ad, (struct eth_call){.to = to, .data = data}, word, 1,
                         err);
}

vt_status eth_ask_logs(struct vt_ad *ad, uint64_t height, uint64_t until,
                       json_t *filter, json_t **logs, struct vt_err *err)
{
    static const char method[] = "eth_getLogs";
    vt_status status;

    if (json_object_update_new(
            filter,
            json_pack("{s:o, s:o}", "fromBlock", eth_json_quantity(height + 1),
                      "toBlock", eth_json_quantity(until))) != 0) {
        json_decref(filter);
        filter = NULL;
    }
    status =
        outside_call(&ad->rpc, method, json_pack("[o]", filter), logs, err);
    if (status == VT_OK && !json_is_array(*logs)) {
        status = finish(status, 0, *logs, method, err);
        *logs = NULL;
    }
    return status;
}

static json_t *find_receipt(const json_t *receipts, const uint8_t wanted[32])
{
    for (size_t i = 0; i < json_array_size(receipts); i++) {
        json_t *receipt = json_array_get(receipts, i);
        const json_t *text = json_object_get(receipt, "transactionHash");
        uint8_t hash[32];

        if (eth_read_data(json_string_value(text), hash, sizeof hash) &&
            memcmp(hash, wanted, sizeof hash) == 0) {
            return receipt;
        }
    }
    return NULL;
}

/* A node without an index of transactions still has its blocks' receipts. */
vt_status eth_ask_receipt(struct vt_ad *ad, const struct eth_log *log,
                          json_t **receipt, struct vt_err *err)
{
    json_t *receipts = NULL;
    vt_status status = outside_call(
        &ad->rpc, "eth_getTransactionReceipt",
        json_pack("[o]", eth_json_data(log->transaction, 32)), receipt, err);

    if (status != VT_E_DENIED && !json_is_null(*receipt)) {
        return status;
    }
    json_decref(*receipt);
    status = outside_call(&ad->rpc, "eth_getBlockReceipts",
                          json_pack("[o]", eth_json_quantity(log->height)),
                          &receipts, err);
    *receipt = json_incref(find_receipt(receipts, log->transaction));
    json_decref(receipts);
    return status == VT_E_DENIED ? VT_OK : status;
}

json_t *eth_transfer_topic(void)
{
    uint8_t hash[32];

    eth_keccak(ETH_TRANSFER_EVENT, strlen(ETH_TRANSFER_EVENT), hash);
    return eth_json_data(hash, sizeof hash);
}

vt_status eth_ask_block(struct vt_ad *ad, uint64_t height, uint8_t hash[32],
                        struct vt_err *err)
{
    static const char method[] = "eth_getBlockByNumber";
    json_t *result = NULL;
    vt_status status = outside_call(
        &ad->rpc, method, json_pack("[o, b]", eth_json_quantity(height), 0),
        &result, err);

    if (json_is_null(result)) {
        status = outside_fail(err, VT_E_IO,
                              "the outside node has no block %" PRIu64
                              "; it is behind, or it has pruned that block",
                              height);
    }
    return finish(status, eth_read_block(result, height, hash), result, method,
                  err);
}

vt_status eth_check_network(struct vt_ad *ad, struct vt_err *err)
{
    uint64_t id = 0;
    const vt_status status =
        eth_ask_u64(ad, "eth_chainId", json_array(), &id, err);

    if (status != VT_OK || id == ad->chain_id) {
        return status;
    }
    return outside_fail(
        err, VT_E_DENIED,
        "the outside node is on another network: eip155:%" PRIu64
        ", not eip155:%" PRIu64 "; check the adapter's `url`",
        id, ad->chain_id);
}

static vt_status check_synced(struct vt_ad *ad, struct vt_err *err)
{
    json_t *result = NULL;
    int is_behind = 0;
    vt_status status =
        outside_call(&ad->rpc, "eth_syncing", json_array(), &result, err);

    /* Some providers leave the method out. */
    if (status == VT_E_DENIED && ad->rpc.code == NO_SUCH_METHOD) {
        return VT_OK;
    }
    status = finish(status, eth_read_syncing(result, &is_behind), result,
                    "eth_syncing", err);
    return status == VT_OK && is_behind
               ? outside_fail(err, VT_E_STATE,
                              "the outside node is still catching up")
               : status;
}

vt_status eth_tip(struct vt_ad *ad, uint64_t *height, struct vt_err *err)
{
    vt_status status = eth_check_network(ad, err);

    if (status == VT_OK) {
        status = check_synced(ad, err);
    }
    return status == VT_OK
               ? eth_ask_u64(ad, "eth_blockNumber", json_array(), height, err)
               : status;
}

/* anvil and Hardhat, and the development modes of geth and Ganache. */
static int is_development(uint64_t chain_id)
{
    return chain_id == 31337 || chain_id == 1337;
}

/* Ethereum, Sepolia and Hoodi. */
static int has_finality(uint64_t chain_id)
{
    return chain_id == 1 || chain_id == 11155111 || chain_id == 560048;
}

/* Any other failure may pass, and must not shorten the wait meanwhile. */
static int lacks_tag(const struct vt_ad *ad, vt_status status,
                     const json_t *result, const struct vt_err *err)
{
    return json_is_null(result) ||
           (status == VT_E_DENIED &&
            (ad->rpc.code == BAD_PARAMETERS || ad->rpc.code == UNKNOWN_BLOCK ||
             strstr(err->text, "finalized") != NULL));
}

static vt_status skip_finality(struct vt_ad *ad, const char *warning,
                               uint64_t *height)
{
    if (warning != NULL && !ad->has_warned_of_finality) {
        ad->has_warned_of_finality = 1;
        eth_warn(ad, warning);
    }
    *height = UINT64_MAX;
    return VT_OK;
}

vt_status eth_final_height(struct vt_ad *ad, uint64_t *height,
                           struct vt_err *err)
{
    static const char method[] = "eth_getBlockByNumber";
    const int is_auto =
        ad->finality == ETH_FINALITY_AUTO && !has_finality(ad->chain_id);
    json_t *result = NULL;
    vt_status status = eth_check_network(ad, err);

    if (status != VT_OK) {
        return status;
    }
    if (ad->finality == ETH_FINALITY_NO ||
        (is_auto && is_development(ad->chain_id))) {
        return skip_finality(ad,
                             has_finality(ad->chain_id)
                                 ? "`finality = no` credits blocks that "
                                   "Ethereum has not finalized; remove it"
                                 : NULL,
                             height);
    }
    status = outside_call(&ad->rpc, method, json_pack("[s, b]", "finalized", 0),
                          &result, err);
    if (lacks_tag(ad, status, result, err)) {
        json_decref(result);
        return is_auto
                   ? skip_finality(ad,
                                   "the outside node has no block `finalized`, "
                                   "so only the network's depth counts; set "
                                   "`finality = yes` to wait for one",
                                   height)
                   : outside_fail(err, VT_E_IO,
                                  "the outside node has no block `finalized`; "
                                  "check its consensus client, or use another "
                                  "node");
    }
    status = finish(
        status,
        eth_read_u64(json_string_value(json_object_get(result, "number")),
                     height) &&
            *height != UINT64_MAX,
        result, method, err);
    if (status == VT_OK) { /* A node that loses the tag later is at fault. */
        ad->finality = ETH_FINALITY_YES;
    }
    return status;
}
