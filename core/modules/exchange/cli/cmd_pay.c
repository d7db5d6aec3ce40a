/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_pay.c - pays in one asset with another.
 */
#include "base/bytes.h"
#include "modules/exchange/cli/commands.h"

static int read_payment(struct vt_cli *cli, struct vt_cli_payment *p,
                        struct vt_tx_pay *tx)
{
    const char *to = vt_cli_arg(cli, 0);

    if (vt_cli_key_or_address(cli, to, &tx->to) != 0 ||
        vt_cli_asset_get(cli, vt_cli_arg(cli, 2), &p->wanted) != 0 ||
        vt_cli_asset_get(cli, vt_cli_text(cli, "with"), &p->spent) != 0 ||
        vt_cli_amount(cli, vt_cli_arg(cli, 1), &p->wanted, &p->amount) != 0) {
        return cli->exit_code;
    }
    p->to = &tx->to;
    tx->asset = p->wanted.id;
    tx->amount = p->amount;
    tx->memo = vt_view_str(vt_cli_text(cli, "memo"));
    if (tx->memo.len > VT_MEMO_MAX) {
        return vt_cli_bad_input(cli, "--memo has at most %u bytes",
                                VT_MEMO_MAX);
    }
    return vt_hash_eq(&p->wanted.id, &p->spent.id)
               ? vt_cli_bad_input(cli,
                                  "both assets are %s; `vtchain tx send` pays "
                                  "without a conversion",
                                  p->spent.label)
               : 0;
}

static int cmd_pay(struct vt_cli *cli)
{
    struct vt_cli_payment p = {.first_limit = NULL};
    struct vt_tx_pay first;
    struct vt_tx_pay tx;
    int code = read_payment(cli, &p, &tx);

    if (code == 0 &&
        vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_PAY, &first)) {
        p.first_limit = &first.limit;
    }
    code = code != 0 ? code : vt_cli_payment_agree(cli, &p);
    if (code != 0 || vt_cli_flag(cli, "quote")) {
        return code;
    }
    tx.limit = p.limit;
    return vt_cli_trade_send(cli, VT_TX_PAY, &tx, &p.spent);
}

const struct vt_cli_command vt_cli_pay_commands[] = {
    {.path = "pay",
     .summary = "pay an exact amount of one asset with another",
     .details = "It shows a quote, and then converts and pays in one "
                "transaction, or does nothing. To convert only, pay yourself.",
     .args = {ARG("TO", "an address, or the name of a key"),
              ARG("AMOUNT", "what the recipient gets, in whole units"),
              ARG("ASSET", "symbol, ISSUER/SYMBOL or id")},
     .options = {OPTION("with", VT_T_STRING, VT_KF_REQUIRED, NULL, NULL,
                        "ASSET", VT_COMPLETE_NONE, "the asset that you spend"),
                 STRING("memo", "TEXT", "a public note"), PAYMENT_OPTIONS},
     .example = "vtchain pay " EXAMPLE_ADDRESS " 2 BVC --with BVG --key bob",
     .run = cmd_pay,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
