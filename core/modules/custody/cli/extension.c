/* SPDX-License-Identifier: Apache-2.0
 *
 * extension.c - `vtchain dev --settlement`, and what `backup restore` asks.
 */
#include "cli/commands.h"
#include "cli/dev/devnet_child.h"
#include "cli/extension.h"
#include "modules/custody/custody.h"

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

const struct vt_cli_extension vt_cli_custody_extension = {
    .options =
        {{"dev",
          FLAG("settlement",
               "also run litecoind and anvil, with custody and a market")}},
    .dev_check = check,
    .dev_start = start,
    .dev_describe = describe,
    .dev_print = print,
    .has_custody = has_custody};
