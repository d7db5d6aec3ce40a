/* SPDX-License-Identifier: Apache-2.0
 *
 * payment.c - the quote and the limit of a payment that may convert.
 */
#include "modules/exchange/cli/commands.h"

#include <string.h>
#include <unistd.h>

/* A quote that is this much above the live rate needs --limit. */
#define SUSPICIOUS_POINTS 1000u

static int converts(const struct vt_cli_payment *p)
{
    return !vt_hash_eq(&p->wanted.id, &p->spent.id);
}

static int ask_quote(struct vt_cli *cli, const struct vt_cli_payment *p,
                     struct vt_json **quote)
{
    struct vt_json_maker m;
    struct vt_address payer = {{0}};
    const char *outcome;

    if (!converts(p)) {
        vt_json_begin(&m);
        vt_json_put_amount(&m, "cost", p->amount, p->spent.decimals);
        *quote = vt_cli_made(cli, &m);
        return *quote != NULL ? 0 : cli->exit_code;
    }
    vt_cli_chain_params(cli, &m);
    if (vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &payer)) {
        vt_json_put_address(&m, "caller", &payer);
    }
    vt_json_put_hash(&m, "asset", &p->wanted.id);
    vt_json_put_amount(&m, "units", p->amount, 0);
    vt_json_put_hash(&m, "pay_with", &p->spent.id);
    if (vt_cli_call(cli, "exchange.quote", &m, 0, quote) != 0) {
        return cli->exit_code;
    }
    outcome = vt_json_text_or(*quote, "code", "");
    return strcmp(outcome, "done") == 0
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, outcome, "no quote: %s",
                             vt_json_text_or(*quote, "text", ""));
}

/* The quote's amount under `key` plus a margin; zero if it has none. */
static struct vt_amount raised(const struct vt_cli_payment *p,
                               const struct vt_json *quote, const char *key,
                               uint32_t points)
{
    struct vt_amount amount = {0, 0};

    (void)vt_json_get_amount(quote, key, p->spent.decimals, &amount, NULL);
    (void)!vt_amount_mul_div(amount, VT_BASIS_POINTS + points, VT_BASIS_POINTS,
                             &amount);
    return amount;
}

static int choose_limit(struct vt_cli *cli, struct vt_cli_payment *p,
                        const struct vt_json *quote)
{
    const struct vt_amount fair =
        raised(p, quote, "cost_at_rate", SUSPICIOUS_POINTS);
    uint32_t slippage = 0;

    if (vt_cli_given(cli, "limit")) {
        return vt_cli_amount(cli, vt_cli_text(cli, "limit"), &p->spent,
                             &p->limit.amount);
    }
    if (!vt_amount_is_zero(fair) &&
        vt_amount_cmp(raised(p, quote, "cost", 0), fair) > 0) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "over_limit",
                           "nothing was sent: it costs %.50s %s, but %.50s at "
                           "the live rate; give --limit to accept that",
                           vt_json_text_or(quote, "cost", ""), p->spent.label,
                           vt_json_text_or(quote, "cost_at_rate", ""));
    }
    if (vt_cli_percent(cli, "slippage", VT_SPREAD_MAX, &slippage) != 0) {
        return cli->exit_code;
    }
    p->limit.amount = raised(p, quote, "cost", converts(p) ? slippage : 0);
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
static int confirm(struct vt_cli *cli, const struct vt_cli_payment *p,
                   const struct vt_json *quote)
{
    char amount[64];
    char cost[64];
    char limit[64];

    vt_amount_format(p->amount, p->wanted.decimals, amount);
    vt_amount_format(raised(p, quote, "cost", 0), p->spent.decimals, cost);
    vt_amount_format(p->limit.amount, p->spent.decimals, limit);
    vt_cli_note(cli, "quote: %s %s cost %s %s%s; you pay at most %s", amount,
                p->wanted.label, cost, p->spent.label,
                vt_json_count(vt_json_at(quote, "legs")) > 1
                    ? ", through the token"
                    : "",
                limit);
    if (cli->json || cli->quiet || vt_cli_flag(cli, "yes") ||
        vt_cli_given(cli, "limit") || isatty(STDIN_FILENO) != 1) {
        return 0;
    }
    return vt_cli_confirm(cli, "Pay?");
}

int vt_cli_payment_agree(struct vt_cli *cli, struct vt_cli_payment *p)
{
    struct vt_json *quote = NULL;
    int code;

    p->limit.asset = p->spent.id;
    if (p->first_limit != NULL && !vt_cli_flag(cli, "quote")) {
        p->limit.amount = p->first_limit->amount;
        return vt_cli_given(cli, "limit") ? choose_limit(cli, p, NULL) : 0;
    }
    code = ask_quote(cli, p, &quote);
    if (code == 0 && vt_cli_flag(cli, "quote")) {
        return vt_cli_show(cli, quote, print_quote);
    }
    code = code != 0 ? code : choose_limit(cli, p, quote);
    code = code != 0 ? code : confirm(cli, p, quote);
    vt_json_free(quote);
    return code;
}
