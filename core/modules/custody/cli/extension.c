/* SPDX-License-Identifier: Apache-2.0
 *
 * extension.c - `vtchain dev --settlement`, what `backup restore` and
 * `account rotate` ask, and what the schema's commands say afterwards.
 */
#include "cli/commands.h"
#include "cli/dev/devnet_child.h"
#include "cli/extension.h"
#include "cli/send.h"
#include "modules/custody/cli/lookup.h"

extern const char vt_template_custody[]; /* devnet.sh */

static int start(struct vt_cli *cli, const struct vt_devnet *net,
                 struct vt_devnet_child *child)
{
    char port[32];
    const struct vt_devnet_script script = {
        "settlement", vt_template_custody, {port}};

    if (!vt_cli_flag(cli, "settlement")) {
        return 0;
    }
    vt_cli_note(cli, "starting litecoind, anvil and their operators");
    /* The two ports after those of the pages. */
    (void)snprintf(port, sizeof port, "%u", net->web.port + 2u);
    return vt_devnet_child_script(child, cli, net, &script);
}

static int check(struct vt_cli *cli)
{
    const char *const market = "exchange";

    if (vt_cli_flag(cli, "settlement") && !vt_cli_is_group(&market, 1)) {
        return vt_cli_usage(cli, "--settlement sets up a market; use a build "
                                 "that has the module exchange");
    }
    return 0;
}

static void describe(struct vt_json_maker *m, const struct vt_devnet *net,
                     const struct vt_json *report)
{
    (void)net;
    vt_json_put(m, "settlement", report);
}

static void print(const struct vt_json *answer, const char *name,
                  const char *sign)
{
    const struct vt_json *json = vt_json_at(answer, "settlement");

    if (json == NULL) {
        return;
    }
    (void)printf("\nSettlement runs on test coins, at fixed demonstration "
                 "prices. alice has LTC and ETH:\n"
                 "  %s pay bob 0.1 ETH --with LTC --key alice%s\n"
                 "  %s settlement deposit LTC --key bob%s\n"
                 "  litecoin-cli -regtest -datadir=%s/settlement -rpcport=%u "
                 "sendtoaddress ADDRESS 2\n"
                 "  cast block-number --rpc-url %s\n",
                 name, sign, name, sign, vt_json_text_or(answer, "dir", ""),
                 (unsigned)vt_json_u64_or(json, "litecoin_port", 0),
                 vt_json_text_or(json, "anvil", ""));
}

static int has_custody(const struct vt_state *state)
{
    struct vt_custody_counts counts;

    return vt_custody_counts_get(state, &counts) != VT_OK ||
           counts.networks > 0;
}

static bool operates(const struct vt_json *vault,
                     const struct vt_address *account)
{
    VT_JSON_FOR (entry, vt_json_at(vault, "terms.operators")) {
        struct vt_address address;

        if (vt_address_parse(vt_json_text_or(entry, "account", ""), &address,
                             NULL) == VT_OK &&
            vt_address_eq(&address, account)) {
            return true;
        }
    }
    return false;
}

static bool operates_network(struct vt_cli *cli, uint64_t network,
                             const struct vt_address *account)
{
    SCOPED_JSON proposal = NULL;
    SCOPED_JSON vaults = NULL;
    bool is_found;

    (void)vt_cli_vault_proposal(cli, network, &proposal);
    is_found = operates(proposal, account);
    (void)vt_cli_scan(cli, "custody.vaults", &vaults,
                      AS_NUMBER("network", network));
    VT_JSON_FOR (vault, vaults) {
        is_found |= operates(vault, account);
    }
    vt_cli_forget_error(cli);
    return is_found;
}

/* The chain cannot tell whether the outside key comes from a key file. */
static const char *needs_old_key(struct vt_cli *cli,
                                 const struct vt_address *account, bool)
{
    SCOPED_JSON networks = vt_cli_peek(cli, "custody.networks", NO_MEMBERS);

    VT_JSON_FOR (network, vt_json_at(networks, "items")) {
        if (operates_network(cli, vt_json_u64_or(network, "number", 0),
                             account)) {
            return "the account operates a vault, whose outside key may come "
                   "from the old key file; `vtchain settlement operate` then "
                   "needs it as --payout-key";
        }
    }
    return NULL;
}

/* A receipt alone does not say what a sweep or a cover has done. */
static int send_and_tell(struct vt_cli *cli, uint16_t kind, const void *record,
                         int *is_sent)
{
    const int is_sweep = strcmp(cli->command->path, "settlement sweep") == 0;
    int code;

    if ((!is_sweep && strcmp(cli->command->path, "settlement cover") != 0) ||
        vt_cli_has_no_outcome(cli)) {
        return 0;
    }
    *is_sent = 1;
    code = vt_cli_send_as(cli, (struct vt_cli_send){.kind = kind}, record);
    if (code == 0 && is_sweep) {
        vt_cli_note(cli,
                    "the operators will sweep the %s of vault %s, and the "
                    "sender pays the fee; see `vtchain settlement waiting`",
                    vt_cli_arg(cli, 0), vt_cli_arg(cli, 1));
    } else if (code == 0) {
        vt_cli_note(cli,
                    "%s %s of the sender's balance is burned, and has left the "
                    "books of vault %s",
                    vt_cli_arg(cli, 2), vt_cli_arg(cli, 0), vt_cli_arg(cli, 1));
    }
    return code;
}

const struct vt_cli_extension vt_cli_custody_extension = {
    .options =
        {{"dev",
          FLAG("settlement",
               "also run litecoind and anvil, with custody and a market")}},
    .dev_check = check,
    .dev_start = start,
    .dev_describe = describe,
    .dev_print = print,
    .send = send_and_tell,
    .has_custody = has_custody,
    .needs_old_key = needs_old_key};
