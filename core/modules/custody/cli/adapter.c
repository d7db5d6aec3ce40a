/* SPDX-License-Identifier: Apache-2.0
 *
 * adapter.c - loads an adapter, reads its options and gives it a secret or a
 * signer.
 */
#include "modules/custody/cli/adapter.h"

#include "base/bytes.h"
#include "cli/acting.h"
#include "cli/plugins.h"
#include "config/ini.h"
#include "net/loop.h"
#include "plugin/external_key.h"
#include "plugin/host.h"

/* A node reads all unspent outputs of its ledger to list those of a vault. */
#define UNSPENT_LIMIT_MS (20u * 60u * 1000u)

static const struct vt_key own_keys[] = {
    {"hosts", VT_T_STRING, 0, "", "0..180",
     "Hosts that the adapter may reach, comma-separated: name or name:port.",
     "0.1"}};

static vt_status set_option(void *ctx, const char *section, const char *key,
                            const char *value, const char *where,
                            struct vt_err *err)
{
    const struct vt_cli_adapter *a = ctx;

    if (strcmp(section, vt_options_section(a->options)) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: this network's options belong in [%s], not in "
                          "[%.40s]",
                          where, vt_options_section(a->options), section);
    }
    return vt_options_set(vt_options_index(a->own, key) >= 0 ? a->own
                                                             : a->options,
                          key, value, where, err);
}

static vt_status read_options(struct vt_cli_adapter *a,
                              const struct vt_module *module, const char *path,
                              struct vt_err *err)
{
    char real[PATH_MAX];
    char dir[PATH_MAX] = "/";
    char section[64];
    vt_status status =
        path[0] == '\0' ? VT_OK : vt_ini_locate(path, real, dir, err);

    (void)snprintf(section, sizeof section, "settlement.%s", module->stem);
    if (status == VT_OK) {
        status = vt_options_new(section, (struct vt_tab)VT_TAB(own_keys), dir,
                                &a->own, err);
    }
    if (status == VT_OK) {
        status =
            vt_options_new(section, module->desc.keys, dir, &a->options, err);
    }
    if (status == VT_OK && path[0] != '\0') {
        status = vt_ini_read(path, set_option, a, err);
    }
    return status == VT_OK ? vt_options_check(a->options, err) : status;
}

static vt_status load(struct vt_cli_adapter *a, const char *ini,
                      struct vt_err *err)
{
    const char *stem = vt_json_text_or(a->network, "ledger.adapter", "");
    struct vt_host_args host = {
        .kind = VT_KIND_SETTLEMENT,
        .host_name = "vtchain settlement",
        .chain_name = vt_json_text_or(a->network, "ledger.name", ""),
        .mono_ns = vt_clock_host_mono_ns,
        .wall_ms = vt_clock_host_wall_ms,
        .net = {vt_outside_ask, &a->outside}};
    vt_status status = vt_registry_load(a->registry, stem, VT_KIND_SETTLEMENT,
                                        &host.module, err);

    if (status != VT_OK) {
        return status;
    }
    a->table = host.module->adapter;
    if (a->table == NULL || a->table->open == NULL) {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "plugin %s only records anchors and holds no funds",
                          stem);
    }
    status = read_options(a, host.module, ini, err);
    if (status != VT_OK) {
        return status;
    }
    a->outside = (struct vt_outside){.hosts = vt_options_text(a->own, 0),
                                     .stop = &vt_interrupted};
    a->host = vt_host_new(&host);
    return a->host != NULL ? VT_OK : vt_err_set(err, VT_E_NOMEM, "no memory");
}

static vt_status signer_public_key(const struct vt_ad_signer *self,
                                   uint8_t point[33], struct vt_err *err)
{
    const struct vt_cli_payout_signer *signer = (const void *)self;

    (void)err;
    memcpy(point, signer->point, sizeof signer->point);
    return VT_OK;
}

/* Adapters take other statuses for verdicts on the payout or the outside node.
 */
static vt_status signer_sign(const struct vt_ad_signer *self,
                             const uint8_t digest[32], uint8_t signature[64],
                             struct vt_err *err)
{
    const struct vt_cli_payout_signer *signer = (const void *)self;
    struct vt_sign_request request = {.purpose = VT_SIGN_DIGEST};
    struct vt_err cause = VT_ERR_INIT;
    uint32_t len = 0;

    memcpy(request.digest, digest, sizeof request.digest);
    return vt_external_key_sign(signer->external.key, &request, signature, &len,
                                &cause) == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s", cause.text);
}

/* The seed is NULL if it would come from a key in a signer. */
static int open_keys(struct vt_cli *cli, struct vt_cli_adapter *a,
                     struct vt_secret **seed)
{
    const char *name = vt_cli_text(cli, "key");
    struct vt_cli_key payout = {0};
    const char *other;
    int code;

    if (vt_options_index(cli->options, "payout_key") < 0 ||
        !vt_cli_given(cli, "payout_key")) {
        return vt_cli_key_open_with_seed(cli, name, &a->key, seed);
    }
    other = vt_cli_text(cli, "payout_key");
    if (vt_cli_given(cli, "payout_signer")) {
        return vt_cli_usage(
            cli, "--payout-key and --payout-signer exclude each other");
    }
    if (vt_cli_check_password_file(cli, name, other) != 0) {
        return cli->exit_code;
    }
    code = vt_cli_key_open(cli, other, 1, &payout);
    *seed = payout.secret;
    payout.secret = NULL;
    vt_cli_key_free(&payout);
    return code != 0 ? code : vt_cli_key_open(cli, name, 0, &a->key);
}

static int open_signer(struct vt_cli *cli, struct vt_cli_adapter *a,
                       int has_seed)
{
    const struct vt_external_key_args args = {
        .uri = vt_cli_text(cli, "payout_signer"),
        .scheme_name = VT_SIGNER_ECDSA};
    struct vt_cli_payout_signer *signer = &a->signer;
    struct vt_err err = VT_ERR_INIT;
    struct vt_signer_info info;

    if (args.uri[0] == '\0') {
        return has_seed
                   ? 0
                   : vt_cli_usage(cli, "the outside key comes from the secret "
                                       "of --key, which never leaves its "
                                       "signer; add --payout-signer URI, or "
                                       "--payout-key NAME");
    }
    if ((a->table->flags & VT_ADF_SIGNER) == 0) {
        return vt_cli_failed(
            cli, "this network's adapter cannot use a signer; leave out "
                 "--payout-signer, and use a key that is stored in a file");
    }
    if (vt_cli_external_open(cli, &args, &signer->external) != 0) {
        return cli->exit_code;
    }
    if (vt_external_key_describe(signer->external.key, &info, &err) != VT_OK) {
        return vt_cli_failed(cli, "%s", err.text);
    }
    if (strcmp(info.scheme, VT_SIGNER_ECDSA) != 0 ||
        info.pk_len != sizeof signer->point) {
        return vt_cli_bad_input(cli,
                                "--payout-signer names a key for %s; payouts "
                                "need a secp256k1 key for ECDSA",
                                info.scheme);
    }
    memcpy(signer->point, info.pk, sizeof signer->point);
    signer->table = (struct vt_ad_signer){VT_UPTO(struct vt_ad_signer, sign), 0,
                                          signer_public_key, signer_sign};
    return 0;
}

/* With other keys on each chain and network, no two of them share a vault. */
static vt_status start(struct vt_cli_adapter *a, const struct vt_hash *chain_id,
                       const struct vt_secret *seed, struct vt_err *err)
{
    const int has_signer = a->signer.external.key != NULL;
    const struct vt_view parts[] = {
        {chain_id->b, sizeof chain_id->b},
        has_signer ? vt_view_str("") : vt_secret_view(seed),
        vt_view_str(vt_json_text_or(a->network, "ledger.name", ""))};
    struct vt_ad_args args = {
        .size = VT_UPTO(struct vt_ad_args, signer),
        .network = vt_json_text_or(a->network, "ledger.identity", ""),
        .signer = has_signer ? &a->signer.table : NULL};
    struct vt_hash secret;
    struct vt_sink sink;
    struct vt_cfg cfg;
    vt_status status;

    vt_hash_tagged(has_signer ? "VTC/custodysalt/1" : "VTC/custodykey/1", parts,
                   3, &secret);
    memcpy(args.secret, secret.b, sizeof args.secret);
    vt_options_cfg(a->options, &cfg);
    status = a->table->open(a->host, &cfg, &args, &a->instance, err);
    vt_wipe(&secret, sizeof secret);
    vt_wipe(&args, sizeof args);
    vt_buf_sink(&a->public_key, &sink);
    return status == VT_OK ? a->table->public_key(a->instance, &sink, err)
                           : status;
}

/* The key that signs on the chain may be lost with it, so it is opened only if
 * the outside key comes from it. */
static int open_seed(struct vt_cli *cli, struct vt_cli_adapter *a,
                     struct vt_secret **seed)
{
    const int has_other = vt_cli_given(cli, "payout_key");

    if (vt_cli_given(cli, "payout_signer")) {
        return has_other
                   ? vt_cli_usage(
                         cli,
                         "--payout-key and --payout-signer exclude each other")
                   : 0;
    }
    if (!has_other && !vt_cli_given(cli, "key")) {
        return vt_cli_usage(cli, "give --key, --payout-key or --payout-signer");
    }
    return vt_cli_key_open_with_seed(
        cli, vt_cli_text(cli, has_other ? "payout_key" : "key"), &a->key, seed);
}

static int open_with(struct vt_cli *cli, const struct vt_hash *chain_id,
                     int (*open_secrets)(struct vt_cli *cli,
                                         struct vt_cli_adapter *a,
                                         struct vt_secret **seed),
                     struct vt_cli_adapter *a)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_secret *seed = NULL;
    const int has_failed =
        vt_cli_registry(cli, &a->registry) != 0 ||
        vt_cli_check(cli, load(a, vt_cli_text(cli, "ini"), &err), &err) != 0 ||
        open_secrets(cli, a, &seed) != 0 ||
        open_signer(cli, a, seed != NULL) != 0 ||
        vt_cli_check(cli, start(a, chain_id, seed, &err), &err) != 0;

    vt_secret_free(seed);
    return has_failed ? cli->exit_code : 0;
}

int vt_cli_adapter_open(struct vt_cli *cli, struct vt_cli_adapter *out)
{
    struct vt_hash chain_id;

    *out = (struct vt_cli_adapter){.public_key = VT_BUF_INIT(VT_AD_KEY_MAX)};
    if (vt_cli_network(cli, vt_cli_arg(cli, 0), 0, &out->network) != 0 ||
        vt_cli_chain_id(cli, vt_cli_chain(cli), &chain_id) != 0) {
        return cli->exit_code;
    }
    return open_with(cli, &chain_id, open_keys, out);
}

int vt_cli_adapter_open_offline(struct vt_cli *cli,
                                const struct vt_json *network,
                                const struct vt_hash *chain_id,
                                struct vt_cli_adapter *out)
{
    *out = (struct vt_cli_adapter){.network = vt_json_hold(network),
                                   .public_key = VT_BUF_INIT(VT_AD_KEY_MAX)};
    return open_with(cli, chain_id, open_seed, out);
}

vt_status vt_cli_adapter_unspent(
    struct vt_cli_adapter *adapter, const struct vt_ad_vault *vault,
    vt_status (*put)(void *ctx, const struct vt_ad_event *event), void *ctx,
    struct vt_err *err)
{
    const struct vt_adapter *table = adapter->table;
    vt_status status;

    if (!VT_HAS(struct vt_adapter, table, unspent) || table->unspent == NULL) {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "the adapter cannot list coins; install a release "
                          "of it that has `unspent`");
    }
    adapter->outside.limit_ms = UNSPENT_LIMIT_MS;
    status = table->unspent(adapter->instance, vault, put, ctx, err);
    adapter->outside.limit_ms = 0;
    return status;
}

vt_status vt_cli_adapter_check_decimals(struct vt_cli_adapter *adapter,
                                        const struct vt_ad_vault *vault,
                                        const char *token, uint32_t decimals,
                                        struct vt_err *err)
{
    const struct vt_ad_audit audit = {VT_UPTO(struct vt_ad_audit, coins),
                                      decimals,
                                      token,
                                      vault,
                                      {NULL, 0, sizeof(struct vt_ad_coin)}};
    const char *hosts = adapter->outside.hosts;
    uint8_t found[32];
    vt_status status;

    adapter->outside.hosts = "";
    status = adapter->table->audit(adapter->instance, &audit, found, err);
    adapter->outside.hosts = hosts;
    return status;
}

void vt_cli_adapter_close(struct vt_cli_adapter *adapter)
{
    if (adapter->instance != NULL) {
        adapter->table->close(adapter->instance);
    }
    vt_cli_external_close(&adapter->signer.external);
    vt_host_free(adapter->host);
    vt_options_free(adapter->own);
    vt_options_free(adapter->options);
    vt_registry_free(adapter->registry);
    vt_buf_fini(&adapter->public_key);
    vt_cli_key_free(&adapter->key);
    vt_json_free(adapter->network);
}
