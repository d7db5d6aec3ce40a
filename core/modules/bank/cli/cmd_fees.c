/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_fees.c - shows the fee schedule.
 */
#include "cli/commands.h"
#include "cli/node.h"
#include "cli/table.h"
#include "cli/tx.h"

#include <inttypes.h>

static void print_fees(const struct vt_json *fees)
{
    static const struct vt_column prices[] = {
        {"every transaction, per signature", "fee_min", 0},
        {"a unit of gas", "gas_price", 0},
        {"a transfer", "transfer", 0},
        {"registering an asset", "asset", 0},
        {"deploying or upgrading a contract", "contract", 0},
        {"publishing an application", "application", 0},
        {"rent of a copy, per MiB and day", "rent", 0}};
    char symbol[32];
    char period[32];
    char warning[32];
    char grace[32];

    (void)printf("Prices in %s:\n", vt_json_shown(vt_json_at(fees, "symbol"),
                                                  symbol, sizeof symbol));
    (void)vt_table_fields(fees, VT_COLUMNS(prices), stdout);
    if (vt_json_at(fees, "rent") == NULL) {
        return;
    }
    vt_duration_text(vt_json_u64_or(fees, "period_ms", 0), period);
    vt_duration_text(vt_json_u64_or(fees, "warning_ms", 0), warning);
    vt_duration_text(vt_json_u64_or(fees, "grace_ms", 0), grace);
    (void)printf("\nEvery %s, data nodes get %" PRIu64 "%% of the last five "
                 "and %" PRIu64 "%% of the emission.\n"
                 "Rent has a warning %s before it ends, and a grace period of "
                 "%s.\n",
                 period, vt_json_u64_or(fees, "data_share", 0),
                 vt_json_u64_or(fees, "data_reward", 0), warning, grace);
}

static int cmd_fees(struct vt_cli *cli)
{
    struct vt_json *status = vt_cli_ask_chain(cli, "chain.status");
    struct vt_json_maker m;

    if (status == NULL) {
        return cli->exit_code;
    }
    vt_json_begin(&m);
    vt_json_put_members(&m, vt_json_at(status, "gas"));
    vt_json_put_text(&m, "gas_price", vt_cli_gas_price(status));
    vt_json_put_members(&m, vt_json_at(status, "fees"));
    vt_json_free(status);
    return vt_cli_show(cli, vt_cli_made(cli, &m), print_fees);
}

const struct vt_cli_command vt_cli_fees_commands[] = {
    {.path = "fees",
     .summary = "show what transactions, applications and files cost",
     .details = "The governors change these with `vtchain chain set`.",
     .options = {CHAIN},
     .example = "vtchain fees --chain trade",
     .run = cmd_fees,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
