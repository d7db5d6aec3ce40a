/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_sponsor.c - sets the terms on which an account pays the fees of others.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/tx.h"
#include "modules/sponsor/sponsor.h"

static int read_amount(struct vt_cli *cli, const char *name, const char *text,
                       uint32_t decimals, struct vt_amount *out)
{
    struct vt_err err = VT_ERR_INIT;

    return vt_typed_amount(text, decimals, out, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "%s '%.60s': %s", name, text, err.text);
}

static int read_limits(struct vt_cli *cli, struct vt_tx_sponsor *p)
{
    struct vt_json *status = NULL;
    const int code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);
    const uint32_t decimals =
        (uint32_t)vt_json_u64_or(status, "gas.decimals", 0);

    vt_json_free(status);
    return code != 0 ||
                   read_amount(cli, "BUDGET", vt_cli_arg(cli, 0), decimals,
                               &p->budget) != 0 ||
                   read_amount(cli, "--fee-max", vt_cli_text(cli, "fee_max"),
                               decimals, &p->fee_max) != 0 ||
                   read_amount(cli, "--account-max",
                               vt_cli_text(cli, "account_max"), decimals,
                               &p->account_max) != 0
               ? cli->exit_code
               : 0;
}

static int cmd_sponsor_set(struct vt_cli *cli)
{
    struct vt_address contracts[VT_SPONSOR_CONTRACTS_MAX];
    struct vt_tx_sponsor p = {.role = vt_view_str(vt_cli_text(cli, "role"))};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    int code = read_limits(cli, &p);

    /* An unset variable in a script must not open the budget to everybody. */
    if (code == 0 && vt_cli_given(cli, "role") &&
        (p.role.len == 0 || p.role.len > VT_SPONSOR_ROLE_MAX ||
         !vt_role_is_good(p.role))) {
        code = vt_cli_bad_input(
            cli,
            "--role is one name of 1 to %u characters in a-z, 0-9, _ and -",
            VT_SPONSOR_ROLE_MAX);
    }
    if (code == 0 && vt_cli_given(cli, "contracts")) {
        code = vt_cli_addresses(cli, vt_cli_text(cli, "contracts"), "contracts",
                                VT_SPONSOR_CONTRACTS_MAX, contracts,
                                &p.contract_count);
        if (code == 0 && p.contract_count == 0) {
            code = vt_cli_bad_input(
                cli,
                "--contracts is empty; leave it out to pay for all actions");
        }
    }
    p.contracts = vt_view_of(contracts, p.contract_count * sizeof *contracts);
    return code != 0
               ? code
               : vt_cli_tx_send_encoded(cli, VT_TX_SPONSOR,
                                        vt_tx_sponsor_encode(&p, &payload),
                                        &payload);
}

const struct vt_cli_command vt_cli_sponsor_commands[] = {
    {.path = "sponsor set",
     .summary = "offer to pay the fees of other accounts",
     .details =
         "Senders ask for it with --sponsor. These terms replace earlier "
         "ones. Anybody can make new accounts, so only --role keeps "
         "strangers from spending the whole budget.",
     .args = {ARG("BUDGET",
                  "in whole units of the gas asset; 0 ends the offer")},
     .options = {TX_OPTIONS,
                 TEXT("fee_max", "0", "AMOUNT", VT_COMPLETE_NONE,
                      "highest fee of one transaction; 0 is no limit"),
                 TEXT("account_max", "0", "AMOUNT", VT_COMPLETE_NONE,
                      "most that one account may ever get; 0 is no limit"),
                 STRING("role", "NAME", "certified role that senders need"),
                 STRING("contracts", "ADDRESSES",
                        "pay only for calls of these contracts, at most 16")},
     .example =
         "vtchain sponsor set 100 --fee-max 1 --account-max 5 --key alice",
     .run = cmd_sponsor_set,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
