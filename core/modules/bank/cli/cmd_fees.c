/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_fees.c - shows the fee schedule.
 */
#include "cli/commands.h"
#include "cli/node.h"
#include "cli/table.h"
#include "cli/tx.h"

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

    vt_json_show(fees, "Prices in {symbol}:\n");
    (void)vt_table_fields(fees, VT_COLUMNS(prices), stdout);
    if (vt_json_at(fees, "rent") != NULL) {
        vt_json_show(
            fees, "\nEvery {period_ms:duration}, data nodes get {data_share}% "
                  "of the last five and {data_reward}% of the emission.\n"
                  "Rent has a warning {warning_ms:duration} before it ends, "
                  "and a grace period of {grace_ms:duration}.\n");
    }
}

static int cmd_fees(struct vt_cli *cli)
{
    SCOPED_JSON status = vt_cli_ask_chain(cli, "chain.status");

    if (status == NULL) {
        return cli->exit_code;
    }
    return vt_cli_show(
        cli,
        vt_cli_object(cli, MEMBERS_OF(vt_json_at(status, "gas")),
                      AS_TEXT("gas_price", vt_cli_gas_price(status)),
                      MEMBERS_OF(vt_json_at(status, "fees"))),
        print_fees);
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
