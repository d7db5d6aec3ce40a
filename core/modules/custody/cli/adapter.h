/* SPDX-License-Identifier: Apache-2.0
 *
 * adapter.h - opens the adapter of a network with an operator's key, for the
 * commands that have ADAPTER_OPTIONS. Thread: main.
 */
#ifndef VT_MODULES_CUSTODY_CLI_ADAPTER_H
#define VT_MODULES_CUSTODY_CLI_ADAPTER_H

#include "api/outside.h"
#include "modules/custody/cli/lookup.h"
#include "plugin/registry.h"

/* The key of --payout-signer, as the adapter sees it. */
struct vt_cli_payout_signer {
    struct vt_ad_signer table;
    struct vt_cli_external external;
    uint8_t point[33];
};

struct vt_cli_adapter {
    struct vt_json *network; /* as it was at the start */
    struct vt_cli_key key;
    struct vt_buf public_key; /* on the outside ledger */
    const struct vt_adapter *table;
    struct vt_ad *instance;
    /* The remaining members are private. */
    struct vt_registry *registry;
    const struct vt_host *host;
    struct vt_options *own, *options;
    struct vt_outside outside;
    struct vt_cli_payout_signer signer;
};

/* Opens the adapter of the network in the command's first argument. Returns 0
 * or an exit code. *out must stay in place, and is closed in both cases. */
int vt_cli_adapter_open(struct vt_cli *cli, struct vt_cli_adapter *out);
/* The same without a node, for a command with OFFLINE_ADAPTER_OPTIONS. It opens
 * only the outside key. `network` is an item of `custody.networks`. */
int vt_cli_adapter_open_offline(struct vt_cli *cli,
                                const struct vt_json *network,
                                const struct vt_hash *chain_id,
                                struct vt_cli_adapter *out);
/* The adapter's `unspent`, with 20 minutes for each of its requests. Returns as
 * that does, or VT_E_UNSUPPORTED if the adapter lacks it. */
vt_status vt_cli_adapter_unspent(
    struct vt_cli_adapter *adapter, const struct vt_ad_vault *vault,
    vt_status (*put)(void *ctx, const struct vt_ad_event *event), void *ctx,
    struct vt_err *err);
/* Lets no request reach a node. Returns VT_OK if the token has these decimals,
 * VT_E_INVALID if not, or another failure if only a node can tell. */
vt_status vt_cli_adapter_check_decimals(struct vt_cli_adapter *adapter,
                                        const struct vt_ad_vault *vault,
                                        const char *token, uint32_t decimals,
                                        struct vt_err *err);
/* Also accepts a zeroed one. */
void vt_cli_adapter_close(struct vt_cli_adapter *adapter);

#define PAYOUT_SIGNER                                                          \
    STRING("payout_signer", "URI",                                             \
           "the operator's secp256k1 key in a token or a remote signer")
#define OUTSIDE_KEY_OPTIONS                                                    \
    PATH("ini", "FILE", VT_COMPLETE_FILE,                                      \
         "file with the adapter's section [settlement.PLUGIN]"),               \
        TEXT("payout_key", "", "NAME", VT_COMPLETE_KEY,                        \
             "key from which the outside key comes, if that is not --key"),    \
        PAYOUT_SIGNER
#define ADAPTER_OPTIONS                                                        \
    OUTSIDE_KEY_OPTIONS, CHAIN, KEY, KEYS, PASSWORD_FILE, PLUGINS
#define OFFLINE_ADAPTER_OPTIONS                                                \
    OUTSIDE_KEY_OPTIONS,                                                       \
        TEXT("key", "", "NAME", VT_COMPLETE_KEY,                               \
             "name or path of the operator's key"),                            \
        KEYS, PASSWORD_FILE, PLUGINS

#endif
