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

vt_status eth_malformed(struct vt_err *err, const char *method)
{
    return outside_fail(err, VT_E_IO,
                        "the outside node's answer to %s is malformed; check "
                        "that `url` names an Ethereum node",
                        method);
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

vt_status eth_ask_contract(struct vt_ad *ad, const uint8_t *from,
                           const uint8_t to[ETH_ADDRESS],
                           const struct eth_bytes *call, uint8_t word[32],
                           struct vt_err *err)
{
    json_t *result = NULL;
    vt_status status = outside_call(
        &ad->rpc, "eth_call",
        json_pack("[{s:o*, s:o, s:o}, s]", "from",
                  from == NULL ? NULL : eth_json_data(from, ETH_ADDRESS), "to",
                  eth_json_data(to, ETH_ADDRESS), "data",
                  eth_json_data(call->at, call->len), "latest"),
        &result, err);
    const char *text = json_string_value(result);
    char first[2 + 2 * ETH_WORD + 1] = "";

    if (status == VT_E_DENIED
            ? eth_read_refusal(err->text) == ETH_REFUSED_REVERT
            : text != NULL && strcmp(text, "0x") == 0) {
        char address[ETH_ADDRESS_TEXT];

        eth_to_text(to, ETH_ADDRESS, address);
        status = outside_fail(err, VT_E_INVALID,
                              "the outside node knows no fitting contract at "
                              "%s; check the address",
                              address);
    }
    /* Solidity ignores what follows the result, and some proxies add to it. */
    if (text != NULL) {
        memcpy(first, text, strnlen(text, sizeof first - 1));
    }
    return finish(status, eth_read_data(first, word, ETH_WORD), result,
                  "eth_call", err);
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
