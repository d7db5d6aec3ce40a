/* SPDX-License-Identifier: Apache-2.0
 *
 * ethereum.c - the settlement adapter for ETH and ERC-20 tokens: its options
 * and its descriptor.
 */
#include "config.h"

#include <vt/adapter.h>
#include <vt/plugin.h>

#include "payout.h"
#include "pending.h"
#include "plain.h"
#include "scan.h"
#include "vault.h"
#include "watch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KEY_URL, KEY_LOG_BLOCKS, KEY_GAS_PRICE_MAX, KEY_RELAYED, KEY_FINALITY };
static const struct vt_key ethereum_keys[] = {
    {"url", VT_T_STRING, VT_KF_SECRET, "http://127.0.0.1:8545", "1..512",
     "URL of the node's JSON-RPC interface; its host must be in `hosts`.",
     "0.1"},
    {"log_blocks", VT_T_UINT, 0, "1000", "1..100000",
     "The most blocks in one request for logs; a refused request is halved.",
     "0.1"},
    {"gas_price_max", VT_T_UINT, 0, "200", "1..1000000",
     "The most that the operator pays for a unit of gas, in gwei.", "0.1"},
    {"relayed", VT_T_STRING, 0, "", "0..256",
     "The outcomes of relayed payouts that nothing proves, such as `7:paid "
     "9:failed`.",
     "0.3"},
    {"finality", VT_T_ENUM, 0, "auto", "auto|yes|no",
     "Whether to wait for the block `finalized`; auto does, except on a "
     "development chain or another that lacks it.",
     "0.3"},
};

/* "eip155:" and a decimal number without leading zeros. */
static int read_network(const char *network, uint64_t *chain_id)
{
    static const char prefix[] = "eip155:";
    const char *digits;
    size_t count;

    if (strncmp(network, prefix, strlen(prefix)) != 0) {
        return 0;
    }
    digits = network + strlen(prefix);
    count = strspn(digits, "0123456789");
    *chain_id = strtoull(digits, NULL, 10);
    return count > 0 && count < 20 && digits[count] == '\0' && digits[0] != '0';
}

static void ethereum_close(struct vt_ad *ad)
{
    if (ad != NULL) {
        eth_key_close(&ad->key);
        eth_watch_free(ad->watch);
        explicit_bzero(ad->url, sizeof ad->url);
        free(ad);
    }
}

static vt_status open_key(struct eth_key *key, const struct vt_ad_args *args,
                          struct vt_err *err)
{
    if (outside_signer(args) != NULL) {
        return eth_key_link(key, args->signer, err);
    }
    return eth_key_open(key, args->secret)
               ? VT_OK
               : outside_fail(err, VT_E_NOMEM, "no memory for a key");
}

static vt_status ethereum_open(const struct vt_host *host,
                               const struct vt_cfg *cfg,
                               const struct vt_ad_args *args,
                               struct vt_ad **out, struct vt_err *err)
{
    const struct vt_view url = cfg->bytes(cfg, KEY_URL);
    const struct vt_view relayed = cfg->bytes(cfg, KEY_RELAYED);
    const struct vt_svc_net *net =
        host->service(host, VT_SVC_HTTP, VT_UPTO(struct vt_svc_net, ask));
    uint64_t chain_id = 0;
    struct vt_ad *ad;
    vt_status status;

    *out = NULL;
    if (net == NULL) {
        return outside_fail(err, VT_E_UNSUPPORTED,
                            "the host has no " VT_SVC_HTTP);
    }
    if (!read_network(args->network, &chain_id)) {
        return outside_fail(err, VT_E_INVALID,
                            "%.64s is not an Ethereum network; its id is "
                            "eip155: and the chain id, such as eip155:1",
                            args->network);
    }
    ad = calloc(1, sizeof *ad);
    if (ad == NULL) {
        return outside_fail(err, VT_E_NOMEM, "no memory for an adapter");
    }
    status = open_key(&ad->key, args, err);
    if (status != VT_OK) {
        ethereum_close(ad);
        return status;
    }
    (void)snprintf(ad->url, sizeof ad->url, "%.*s", (int)url.len,
                   (const char *)url.ptr);
    ad->rpc = (struct outside_rpc){.host = host, .net = net, .url = ad->url};
    ad->chain_id = chain_id;
    ad->log_blocks = cfg->u64(cfg, KEY_LOG_BLOCKS);
    ad->span.blocks = ad->log_blocks;
    ad->finality = (enum eth_finality)cfg->u64(cfg, KEY_FINALITY);
    ad->price_cap = cfg->u64(cfg, KEY_GAS_PRICE_MAX) * ETH_GWEI;
    (void)snprintf(ad->relayed, sizeof ad->relayed, " %.*s ", (int)relayed.len,
                   relayed.len == 0 ? "" : (const char *)relayed.ptr);
    *out = ad;
    return VT_OK;
}

static vt_status ethereum_public_key(struct vt_ad *ad, struct vt_sink *key,
                                     struct vt_err *err)
{
    (void)err;
    return key->write(key, ad->key.address, ETH_ADDRESS);
}

static const struct vt_adapter ethereum_table = {
    .size = VT_UPTO(struct vt_adapter, collect),
    .flags = VT_ADF_SIGNER,
    .open = ethereum_open,
    .close = ethereum_close,
    .public_key = ethereum_public_key,
    .deploy = eth_deploy,
    .tip = eth_tip,
    .address = eth_address,
    .scan = eth_scan,
    .quote = eth_quote,
    .sign = eth_sign_payout,
    .send = eth_send,
    .audit = eth_audit,
    .final_height = eth_final_height,
    .pending = eth_pending,
    .collect = eth_collect,
};
static const struct vt_iface ethereum_ifaces[] = {
    {VT_IF_ADAPTER, &ethereum_table}};
static const struct vt_need ethereum_needs[] = {
    {VT_SVC_HTTP, VT_UPTO(struct vt_svc_net, ask), 0}};

VT_PLUGIN_DEFINE(ethereum) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 0,
    .protocol = 1,
    .id = "org.vtchain.ethereum",
    .name = "ethereum",
    .version = "0.4.0",
    .vendor = "VTChain",
    .license = "Apache-2.0 AND MIT",
    .url = "https://vtchain.org",
    .build = "",
    .ifaces = VT_TAB(ethereum_ifaces),
    .needs = VT_TAB(ethereum_needs),
    .keys = VT_TAB(ethereum_keys),
};
