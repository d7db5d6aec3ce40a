/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_pay.c - pays in one asset with another.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/exchange/commands.h"

#include <string.h>
#include <unistd.h>

/* A quote that is this much above the live rate needs --limit. */
#define SUSPICIOUS_POINTS 1000u

struct payment {
    struct vt_tx_pay tx;
    struct vt_cli_asset wanted, spent;
    struct vt_json *quote;
};

static int read_payment(struct vt_cli *cli, struct payment *p)
{
    const char *to = vt_cli_arg(cli, 0);

    if ((!vt_cli_signer_address(cli, to, &p->tx.to) &&
         vt_cli_address(cli, to, &p->tx.to) != 0) ||
        vt_cli_asset_get(cli, vt_cli_arg(cli, 2), &p->wanted) != 0 ||
        vt_cli_asset_get(cli, vt_cli_text(cli, "with"), &p->spent) != 0 ||
        vt_cli_amount(cli, vt_cli_arg(cli, 1), &p->wanted, &p->tx.amount) !=
            0) {
        return cli->exit_code;
    }
    p->tx.asset = p->wanted.id;
    p->tx.limit.asset = p->spent.id;
    p->tx.memo = vt_view_str(vt_cli_text(cli, "memo"));
    if (p->tx.memo.len > VT_MEMO_MAX) {
        return vt_cli_bad_input(cli, "--memo has at most %u bytes",
                                VT_MEMO_MAX);
    }
    return vt_hash_eq(&p->wanted.id, &p->spent.id)
               ? vt_cli_bad_input(cli,
                                  "both assets are %s; `vtchain tx send` pays "
                                  "without a conversion",
                                  p->spent.symbol)
               : 0;
}

static int ask_quote(struct vt_cli *cli, struct payment *p)
{
    struct vt_json_maker m;
    const char *outcome;

    vt_cli_chain_params(cli, &m);
    vt_json_put_hash(&m, "asset", &p->wanted.id);
    vt_json_put_amount(&m, "units", p->tx.amount, 0);
    vt_json_put_hash(&m, "pay_with", &p->spent.id);
    if (vt_cli_call(cli, "exchange.quote", &m, 0, &p->quote) != 0) {
        return cli->exit_code;
    }
    outcome = vt_json_text_or(p->quote, "code", "");
    return strcmp(outcome, "done") == 0
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, outcome, "no quote: %s",
                             vt_json_text_or(p->quote, "text", ""));
}

/* The quote's amount under `key` plus a margin; zero if it has none. */
static struct vt_amount raised(const struct payment *p, const char *key,
                               uint32_t points)
{
    struct vt_amount amount = {0, 0};

    (void)vt_json_get_amount(p->quote, key, p->spent.decimals, &amount, NULL);
    (void)!vt_amount_mul_div(amount, VT_BASIS_POINTS + points, VT_BASIS_POINTS,
                             &amount);
    return amount;
}

static int choose_limit(struct vt_cli *cli, struct payment *p)
{
    const struct vt_amount fair = raised(p, "cost_at_rate", SUSPICIOUS_POINTS);
    uint32_t slippage = 0;

    if (vt_cli_given(cli, "limit")) {
        return vt_cli_amount(cli, vt_cli_text(cli, "limit"), &p->spent,
                             &p->tx.limit.amount);
    }
    if (!vt_amount_is_zero(fair) &&
        vt_amount_cmp(raised(p, "cost", 0), fair) > 0) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "over_limit",
                           "nothing was sent: it costs %.50s %s, but %.50s at "
                           "the live rate; give --limit to accept that",
                           vt_json_text_or(p->quote, "cost", ""),
                           p->spent.symbol,
                           vt_json_text_or(p->quote, "cost_at_rate", ""));
    }
    if (vt_cli_percent(cli, "slippage", VT_SPREAD_MAX, &slippage) != 0) {
        return cli->exit_code;
    }
    p->tx.limit.amount = raised(p, "cost", slippage);
    return 0;
}

static void print_quote(const struct vt_json *quote)
{
    static const struct vt_column fields[] = {
        {"cost", "cost", 0}, {"at the live rate", "cost_at_rate", 0}};
    static const struct vt_column columns[] = {{"TRADE", "side", 0},
                                               {"QUANTITY", "quantity", 1},
                                               {"ASSET", "base_symbol", 0},
                                               {"TOTAL", "total", 1},
                                               {"IN", "quote_symbol", 0}};

    (void)vt_table_fields(quote, VT_COLUMNS(fields), stdout);
    (void)vt_table_array(vt_json_at(quote, "legs"), VT_COLUMNS(columns), "",
                         stdout);
}

/* Only a person at a terminal who has set no limit is asked. */
static int confirm(struct vt_cli *cli, const struct payment *p)
{
    char amount[64];
    char cost[64];
    char limit[64];
    char answer[32] = "";
    int is_yes = 0;

    vt_amount_format(p->tx.amount, p->wanted.decimals, amount);
    vt_amount_format(raised(p, "cost", 0), p->spent.decimals, cost);
    vt_amount_format(p->tx.limit.amount, p->spent.decimals, limit);
    vt_cli_note(cli, "quote: %s %s cost %s %s%s; you pay at most %s", amount,
                p->wanted.symbol, cost, p->spent.symbol,
                vt_json_count(vt_json_at(p->quote, "legs")) > 1
                    ? ", through the token"
                    : "",
                limit);
    if (cli->json || cli->quiet || vt_cli_flag(cli, "yes") ||
        vt_cli_given(cli, "limit") || isatty(STDIN_FILENO) != 1) {
        return 0;
    }
    (void)fputs("Pay? [y/N] ", stderr);
    if (fgets(answer, sizeof answer, stdin) != NULL) {
        (void)vt_typed_bool(answer, &is_yes, NULL);
    }
    return is_yes ? 0 : vt_cli_failed(cli, "nothing was sent");
}

static int cmd_pay(struct vt_cli *cli)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct payment p = {.quote = NULL};
    int code = read_payment(cli, &p);

    code = code != 0 ? code : ask_quote(cli, &p);
    if (code == 0 && vt_cli_flag(cli, "quote")) {
        return vt_cli_show(cli, p.quote, print_quote);
    }
    code = code != 0 ? code : choose_limit(cli, &p);
    code = code != 0 ? code : confirm(cli, &p);
    vt_json_free(p.quote);
    if (code != 0) {
        return code;
    }
    (void)vt_tx_pay_encode(&p.tx, &payload);
    return vt_cli_trade_send(cli, VT_TX_PAY, &payload);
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
                 STRING("limit", "AMOUNT", "the most that you spend"),
                 PERCENT("slippage", "0.5",
                         "without --limit: how much more than the quote"),
                 FLAG("quote", "only print the quote"),
                 FLAG("yes", "do not ask for confirmation"),
                 STRING("memo", "TEXT", "a public note"),
                 COUNT("gas", "0", NULL, "gas limit; estimated by default"),
                 TX_OPTIONS, ACTION_OPTIONS},
     .example = "vtchain pay " EXAMPLE_ADDRESS " 2 BVC --with BVG --key alice",
     .run = cmd_pay,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
