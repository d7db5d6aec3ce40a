/* SPDX-License-Identifier: Apache-2.0
 *
 * bitcoin.c - settlement: custody of BTC and LTC in multi-signature scripts.
 */
#include <vt/adapter.h>
#include <vt/plugin.h>

#include "pending.h"
#include "signing.h"
#include "unspent.h"

#include <openssl/crypto.h>

#include <stdlib.h>
#include <string.h>

#define DECIMALS 8u

enum { KEY_URL, KEY_COOKIE_FILE, KEY_TARGET, KEY_FALLBACK_RATE };
static const struct vt_key bitcoin_keys[] = {
    {"url", VT_T_STRING, VT_KF_SECRET, "http://127.0.0.1:8332", "1..512",
     "URL of the node's JSON-RPC, perhaps with a user and password; its host "
     "must be in `hosts`.",
     "0.1"},
    {"cookie_file", VT_T_PATH, 0, "", NULL,
     "The node's `.cookie` file, instead of a password in `url`.", "0.1"},
    {"confirmation_target", VT_T_UINT, 0, "6", "1..1008",
     "The number of blocks within which a payout should be mined.", "0.1"},
    {"fallback_rate", VT_T_UINT, 0, "10000", "1000..100000000",
     "Fee rate when the node has no estimate, in smallest units per 1,000 "
     "virtual bytes.",
     "0.1"},
};

struct vt_ad {
    struct btc_keys keys;
    struct btc_node node;
    struct btc_slots slots;
    struct btc_mempool mempool;
};

/* `out` is zeroed, and has room for `max` characters and a NUL. */
static int copy_text(struct vt_view text, char *out, size_t max)
{
    if (text.len > 0 && text.len <= max) {
        memcpy(out, text.ptr, text.len);
    }
    return text.len <= max;
}

static vt_status read_options(const struct vt_cfg *cfg, struct btc_node *node,
                              struct vt_err *err)
{
    node->target = cfg->u64(cfg, KEY_TARGET);
    node->fallback_rate = cfg->u64(cfg, KEY_FALLBACK_RATE);
    if (!copy_text(cfg->bytes(cfg, KEY_URL), node->url, BTC_URL_MAX) ||
        (strncmp(node->url, "http://", 7) != 0 &&
         strncmp(node->url, "https://", 8) != 0)) {
        return outside_fail(err, VT_E_INVALID,
                            "url: must start with http:// or https://");
    }
    if (!copy_text(cfg->bytes(cfg, KEY_COOKIE_FILE), node->cookie_file,
                   BTC_PATH_MAX)) {
        return outside_fail(err, VT_E_INVALID,
                            "cookie_file: the path has more than %u bytes",
                            BTC_PATH_MAX);
    }
    if (node->cookie_file[0] != '\0' && strchr(node->url, '@') != NULL) {
        return outside_fail(err, VT_E_INVALID,
                            "cookie_file: `url` has a user too; remove one of "
                            "the two");
    }
    return VT_OK;
}

static vt_status open_node(const struct vt_host *host, const struct vt_cfg *cfg,
                           const char *network, struct btc_node *node,
                           struct vt_err *err)
{
    node->network = btc_network_find(network);
    if (node->network == NULL) {
        return outside_fail(
            err, VT_E_INVALID,
            "%.64s is not a network of Bitcoin or Litecoin; the "
            "adapter's README lists their ids",
            network);
    }
    node->rpc.host = host;
    node->rpc.net =
        host->service(host, VT_SVC_HTTP, VT_UPTO(struct vt_svc_net, ask));
    if (node->rpc.net == NULL) {
        return outside_fail(err, VT_E_UNSUPPORTED, "the host has no %s",
                            VT_SVC_HTTP);
    }
    return read_options(cfg, node, err);
}

static void bitcoin_close(struct vt_ad *ad)
{
    if (ad != NULL) {
        btc_keys_close(&ad->keys);
        btc_slots_clear(&ad->slots);
        btc_mempool_clear(&ad->mempool);
        OPENSSL_cleanse(ad->node.url, sizeof ad->node.url);
        free(ad);
    }
}

static vt_status bitcoin_open(const struct vt_host *host,
                              const struct vt_cfg *cfg,
                              const struct vt_ad_args *args, struct vt_ad **out,
                              struct vt_err *err)
{
    struct vt_ad *ad = calloc(1, sizeof *ad);
    vt_status status;

    *out = NULL;
    if (ad == NULL) {
        return outside_fail(err, VT_E_NOMEM, "no memory for an adapter");
    }
    status = open_node(host, cfg, args->network, &ad->node, err);
    if (status == VT_OK) {
        status = outside_signer(args) != NULL
                     ? btc_keys_link(&ad->keys, args->signer, args->secret, err)
                     : btc_keys_open(&ad->keys, args->secret, err);
    }
    if (status != VT_OK) {
        bitcoin_close(ad);
        return status;
    }
    *out = ad;
    return VT_OK;
}

static vt_status bitcoin_public_key(struct vt_ad *ad, struct vt_sink *key,
                                    struct vt_err *err)
{
    (void)err;
    return key->write(key, ad->keys.public_key, BTC_KEY_SIZE);
}

static vt_status bitcoin_tip(struct vt_ad *ad, uint64_t *height,
                             struct vt_err *err)
{
    return btc_node_tip(&ad->node, height, err);
}

static vt_status bitcoin_address(struct vt_ad *ad,
                                 const struct vt_ad_vault *given, uint32_t slot,
                                 struct vt_ad_address *out, struct vt_err *err)
{
    struct btc_vault vault;
    struct btc_script script;
    vt_status status = btc_vault_read(ad->keys.curve, given, &vault, err);

    /* A payment to any other slot would never be found. */
    if (status == VT_OK && slot - given->first_slot >= given->slot_count) {
        return outside_fail(err, VT_E_INVALID, "the vault has no slot %u",
                            slot);
    }
    if (status == VT_OK) {
        status = btc_vault_script(&vault, slot, &script, err);
    }
    if (status == VT_OK) {
        btc_address_write(ad->node.network, &script, out->address);
        out->memo[0] = '\0';
    }
    if (VT_HAS(struct vt_ad_address, out, plain)) {
        out->plain[0] = '\0';
    }
    return status;
}

static vt_status bitcoin_scan(struct vt_ad *ad, const struct vt_ad_scan *range,
                              vt_status (*put)(void *ctx,
                                               const struct vt_ad_event *event),
                              void *ctx, struct vt_ad_scanned *out,
                              struct vt_err *err)
{
    const struct btc_scan scan = {
        &ad->node, ad->keys.curve, &ad->slots, range, put, ctx, err};

    return btc_scan(&scan, out);
}

static vt_status read_payout(const struct vt_ad *ad,
                             const struct vt_ad_payout *given,
                             struct btc_payout *out, struct vt_err *err)
{
    return btc_payout_read(ad->node.network, ad->keys.curve, given, out, err);
}

static vt_status bitcoin_quote(struct vt_ad *ad,
                               const struct vt_ad_payout *given, uint64_t *rate,
                               struct vt_err *err)
{
    struct btc_payout payout;
    const vt_status status = read_payout(ad, given, &payout, err);

    *rate = given->rate;
    if (status != VT_OK) {
        return status;
    }
    return given->rate == 0 || payout.coin_count == 0
               ? btc_node_rate(&ad->node, rate, err)
               : btc_quote_replacement(&ad->mempool, &ad->node, &payout, rate,
                                       err);
}

static vt_status bitcoin_sign(struct vt_ad *ad,
                              const struct vt_ad_payout *given,
                              struct vt_sink *signature, struct vt_err *err)
{
    struct btc_payout payout;
    const vt_status status = read_payout(ad, given, &payout, err);

    return status != VT_OK
               ? status
               : btc_sign(&ad->keys, &payout, given->rate, signature, err);
}

static vt_status bitcoin_send(struct vt_ad *ad,
                              const struct vt_ad_payout *given,
                              struct vt_tab signatures, struct vt_err *err)
{
    struct btc_payout payout;
    struct btc_buffer tx;
    vt_status status = read_payout(ad, given, &payout, err);

    if (status == VT_OK) {
        status = btc_assemble(&payout, given->rate, signatures, &tx, err);
    }
    if (status != VT_OK) {
        return status;
    }
    btc_note_signed(&ad->mempool, &payout, given->rate);
    return btc_node_send(&ad->node, &tx, &payout.coins[0], err);
}

static vt_status count_coin(struct vt_ad *ad, const struct btc_vault *vault,
                            const struct vt_ad_coin *given, uint64_t *sum,
                            struct vt_err *err)
{
    struct btc_coin coin;
    struct btc_script script;
    int has_coin = 0;
    vt_status status = btc_coin_read(given, &coin, err);

    if (status == VT_OK) {
        status = btc_vault_script(vault, coin.slot, &script, err);
    }
    if (status == VT_OK) {
        status = btc_node_has_coin(&ad->node, &coin, &script, &has_coin, err);
    }
    *sum += has_coin ? coin.amount : 0;
    return status;
}

static vt_status bitcoin_audit(struct vt_ad *ad,
                               const struct vt_ad_audit *audit,
                               uint8_t found_be[32], struct vt_err *err)
{
    struct btc_vault vault;
    uint64_t sum = 0;
    vt_status status = VT_OK;

    if (audit->token[0] != '\0' || audit->decimals != DECIMALS) {
        return outside_fail(err, VT_E_INVALID,
                            "the only asset of %s has no token and %u decimals",
                            ad->node.network->name, DECIMALS);
    }
    /* A vault with unusable keys has no coins, and must not stop the count. */
    if (audit->coins.count > 0) {
        status = btc_vault_read(ad->keys.curve, audit->vault, &vault, err);
    }
    for (uint32_t i = 0; i < audit->coins.count && status == VT_OK; i++) {
        status = count_coin(
            ad, &vault, VT_AT(struct vt_ad_coin, audit->coins, i), &sum, err);
    }
    btc_amount_write(sum, found_be);
    return status;
}

static vt_status bitcoin_costs(struct vt_ad *ad,
                               const struct vt_ad_vault *given,
                               struct vt_ad_costs *out, struct vt_err *err)
{
    struct btc_vault vault;
    vt_status status = btc_vault_read(ad->keys.curve, given, &vault, err);

    if (status == VT_OK) {
        status = btc_node_rate(&ad->node, &out->rate, err);
    }
    if (status == VT_OK) {
        btc_payout_costs(ad->node.network, &vault, out);
    }
    return status;
}

static vt_status bitcoin_pending(
    struct vt_ad *ad, const struct vt_ad_scan *range,
    vt_status (*put)(void *ctx, const struct vt_ad_event *event), void *ctx,
    struct vt_err *err)
{
    const struct btc_scan scan = {
        &ad->node, ad->keys.curve, &ad->slots, range, put, ctx, err};

    return btc_pending(&ad->mempool, &scan);
}

static vt_status bitcoin_unspent(
    struct vt_ad *ad, const struct vt_ad_vault *vault,
    vt_status (*put)(void *ctx, const struct vt_ad_event *event), void *ctx,
    struct vt_err *err)
{
    /* The instance's cache is for the list of all vaults. */
    struct btc_slots slots = {0};
    const struct btc_scan scan = {
        &ad->node, ad->keys.curve, &slots, NULL, put, ctx, err};
    const vt_status status = btc_unspent(&scan, vault);

    btc_slots_clear(&slots);
    return status;
}

static const struct vt_adapter bitcoin_table = {
    .size = VT_UPTO(struct vt_adapter, unspent),
    .flags = VT_ADF_SIGNER | VT_ADF_BATCH,
    .open = bitcoin_open,
    .close = bitcoin_close,
    .public_key = bitcoin_public_key,
    .tip = bitcoin_tip,
    .address = bitcoin_address,
    .scan = bitcoin_scan,
    .quote = bitcoin_quote,
    .sign = bitcoin_sign,
    .send = bitcoin_send,
    .audit = bitcoin_audit,
    .costs = bitcoin_costs,
    .pending = bitcoin_pending,
    .unspent = bitcoin_unspent,
};
static const struct vt_iface bitcoin_ifaces[] = {
    {VT_IF_ADAPTER, &bitcoin_table}};
static const struct vt_need bitcoin_needs[] = {
    {VT_SVC_HTTP, VT_UPTO(struct vt_svc_net, ask), 0}};

VT_PLUGIN_DEFINE(bitcoin) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 1,
    .protocol = 1,
    .id = "org.vtchain.bitcoin",
    .name = "bitcoin",
    .version = "0.4.0",
    .vendor = "VTChain",
    .license = "Apache-2.0",
    .url = "https://vtchain.org",
    .build = "",
    .ifaces = VT_TAB(bitcoin_ifaces),
    .needs = VT_TAB(bitcoin_needs),
    .keys = VT_TAB(bitcoin_keys),
};
