/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_sponsor.c - `sponsor set`, which chooses between two kinds of
 * transaction, so that it also works on a chain of rule version 3.
 */
#include "cli/cmd_module.h"
#include "cli/commands.h"
#include "cli/common.h"
#include "cli/node.h"
#include "modules/sponsor/sponsor.h"

#include <string.h>

/* Only `sponsor_offer` has the first two. */
#define OFFER_INPUTS 2

static const struct vt_cli_input inputs[] = {
    {.name = "--accounts",
     .field = "accounts",
     .type = VT_INPUT_ADDRESSES,
     .option = "accounts"},
    {.name = "--anybody",
     .field = "anybody",
     .type = VT_INPUT_FLAG,
     .option = "anybody"},
    {.name = "BUDGET", .field = "budget", .type = VT_INPUT_GAS},
    {.name = "--fee-max",
     .field = "fee_max",
     .type = VT_INPUT_GAS,
     .option = "fee_max"},
    {.name = "--account-max",
     .field = "account_max",
     .type = VT_INPUT_GAS,
     .option = "account_max"},
    {.name = "--role",
     .field = "role",
     .option = "role",
     .invalid =
         "--role is one name of 1 to 64 characters in a-z, 0-9, _ and -"},
    {.name = "--contracts",
     .field = "contracts",
     .type = VT_INPUT_ADDRESSES,
     .option = "contracts",
     .invalid = "leave it out to pay for all actions"},
    {0}};

static int cmd_sponsor_set(struct vt_cli *cli)
{
    const int has_accounts = vt_cli_given(cli, "accounts");
    const int names_some = has_accounts || vt_cli_given(cli, "role");
    const int is_open = vt_cli_flag(cli, "anybody");
    const int is_end = strcmp(vt_cli_arg(cli, 0), "0") == 0;
    SCOPED_JSON status = NULL;

    if (is_open ? names_some : !names_some && !is_end) {
        return vt_cli_bad_input(cli,
                                "say whose fees you pay: give --role or "
                                "--accounts, or else --anybody, which lets "
                                "strangers spend the whole budget");
    }
    status = vt_cli_ask_chain(cli, "chain.status");
    if (status == NULL) {
        return cli->exit_code;
    }
    if (has_accounts || (is_open && vt_json_u64_or(status, "rules", 1) >=
                                        VT_RULES_NAMED_SPONSORED)) {
        return vt_cli_module_send(cli, VT_TX_SPONSOR_OFFER, inputs,
                                  &(struct vt_tx_sponsor_offer){0});
    }
    return vt_cli_module_send(cli, VT_TX_SPONSOR, inputs + OFFER_INPUTS,
                              &(struct vt_tx_sponsor){0});
}

const struct vt_cli_command vt_cli_sponsor_commands[] = {
    {.path = "sponsor set",
     .summary = "offer to pay the fees of other accounts",
     .details = "Senders ask for it with --sponsor. Name them with --role, "
                "--accounts or both, or give --anybody. These terms replace "
                "earlier ones.",
     .args = {{"BUDGET", "in whole units of the gas asset; 0 ends the offer", 0,
               VT_COMPLETE_NONE}},
     .options = {STRING("role", "NAME",
                        "pay for the accounts with this certified role"),
                 STRING("accounts", "ADDRESSES",
                        "pay for these accounts, at most 64"),
                 FLAG("anybody", "pay for every sender, even a stranger"),
                 TEXT("fee_max", "0", "AMOUNT", VT_COMPLETE_NONE,
                      "highest fee of one transaction; 0 is no limit"),
                 TEXT("account_max", "0", "AMOUNT", VT_COMPLETE_NONE,
                      "most that one account may ever get; 0 is no limit"),
                 STRING("contracts", "ADDRESSES",
                        "pay only for calls of these contracts, at most 16"),
                 CHAIN, KEY, ENVELOPE_BUT_KEY},
     .example = "vtchain sponsor set 100 --accounts $(vtchain key address bob) "
                "--fee-max 1 "
                "--account-max 5 --key alice",
     .run = cmd_sponsor_set,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
