/* SPDX-License-Identifier: Apache-2.0
 *
 * order_checks.c - tells what will become of an order, and what has.
 */
#include "modules/exchange/cli/commands.h"

#include "cli/tx_warnings.h"

#include <string.h>

/* ---- before it is sent --------------------------------------------------- */

static int has_market(struct vt_cli *cli, const struct vt_cli_asset *base,
                      const struct vt_cli_asset *quote, int *out)
{
    SCOPED_JSON market = NULL;
    const int code = vt_cli_look_up(cli, "exchange.market", &market,
                                    AS_HASH("base", &base->id),
                                    AS_HASH("quote", &quote->id));

    *out = market != NULL;
    return code;
}

static int refuse_direction(struct vt_cli *cli,
                            const struct vt_cli_order *order)
{
    const int buys = order->terms.side == VT_SIDE_BUY;
    const char *base = order->base.label;
    const char *quote = order->quote.label;

    return vt_cli_bad_input(
        cli,
        "this market trades %s at prices in %s; write `exchange %s "
        "QUANTITY %s %s %s`, or convert with `vtchain pay`. %s",
        quote, base, buys ? "sell" : "buy", quote, buys ? "--for" : "--with",
        base,
        order->rules < VT_RULES_MARKET_TERMS
            ? "Your direction needs rule version 3"
            : "The issuer or the governors can turn the market round with "
              "`vtchain exchange set`");
}

int vt_cli_order_check_pair(struct vt_cli *cli, struct vt_cli_order *order)
{
    const int is_always_good =
        vt_pair_is_good(&order->base.id, &order->quote.id);
    int exists = 0;
    int has_opposite = 0;

    if (vt_cli_rule_version(cli, &order->rules) != 0) {
        return cli->exit_code;
    }
    if (order->rules < VT_RULES_MARKET_TERMS) {
        return is_always_good ? 0 : refuse_direction(cli, order);
    }
    if (has_market(cli, &order->base, &order->quote, &exists) != 0 ||
        (!exists &&
         has_market(cli, &order->quote, &order->base, &has_opposite) != 0)) {
        return cli->exit_code;
    }
    if (!exists && !is_always_good &&
        (has_opposite ||
         !vt_pair_may_open(&order->base.id, &order->quote.id))) {
        return refuse_direction(cli, order);
    }
    if (has_opposite) {
        vt_cli_note(cli,
                    "this order is converted, because the market "
                    "trades %s at prices in %s",
                    order->quote.label, order->base.label);
    }
    return 0;
}

struct forecast {
    struct vt_amount quantity, total;
    uint64_t orders;
};

/* The depth has sums for each price, so rounding can be worse than this. */
static struct forecast forecast_of(const struct vt_tx_order *p,
                                   const struct vt_market *market,
                                   const struct vt_json *depth)
{
    const int buys = p->side == VT_SIDE_BUY;
    const struct vt_json *levels = vt_json_at(depth, buys ? "asks" : "bids");
    struct forecast f = {.orders = 0};

    for (size_t i = 0; i < vt_json_count(levels); i++) {
        const struct vt_json *level = vt_json_item(levels, i);
        const struct vt_amount lack = vt_amount_left(p->quantity, f.quantity);
        struct vt_amount quantity;
        struct vt_amount price;
        struct vt_amount total;

        if (vt_amount_is_zero(lack) ||
            vt_json_get_amount(level, "price", VT_PRICE_DECIMALS, &price,
                               NULL) != VT_OK ||
            vt_json_get_amount(level, "quantity", market->base_decimals,
                               &quantity, NULL) != VT_OK ||
            vt_price_is_worse(p->side, price, p->price) ||
            !vt_market_total(market, vt_amount_smaller(quantity, lack), price,
                             buys ? VT_ROUND_UP : VT_ROUND_DOWN, &total)) {
            break;
        }
        f.orders += vt_amount_cmp(quantity, lack) <= 0
                        ? vt_json_u64_or(level, "orders", 1)
                        : 1;
        f.quantity =
            vt_amount_add_or_max(f.quantity, vt_amount_smaller(quantity, lack));
        f.total = vt_amount_add_or_max(f.total, total);
    }
    return f;
}

static void warn_of_rounding(const char *chain,
                             const struct vt_cli_order *order,
                             const struct vt_market *market,
                             const struct forecast *f)
{
    const int buys = order->terms.side == VT_SIDE_BUY;
    struct vt_amount bound;
    char quantity[64];
    char total[64];
    char problem[384];

    if (!vt_market_total(market, f->quantity, order->terms.price,
                         buys ? VT_ROUND_DOWN : VT_ROUND_UP, &bound) ||
        !vt_price_is_worse(order->terms.side, f->total, bound)) {
        return;
    }
    vt_amount_format(f->quantity, market->base_decimals, quantity);
    vt_amount_format(f->total, market->quote_decimals, total);
    (void)snprintf(problem, sizeof problem,
                   "rounding takes this order beyond its price: it would %s %s "
                   "%s for %s %s",
                   buys ? "buy" : "sell", quantity, order->base.label, total,
                   order->quote.label);
    vt_cli_warn_of_old_rules(chain, problem);
}

void vt_cli_order_warn(struct vt_cli *cli, const struct vt_cli_order *order)
{
    const struct vt_tx_order *p = &order->terms;
    const struct vt_market market = {
        .base_decimals = (uint8_t)order->base.decimals,
        .quote_decimals = (uint8_t)order->quote.decimals};
    SCOPED_JSON depth = NULL;
    struct forecast f;

    if (order->rules >= VT_RULES_MARKET_TERMS || p->type == VT_ORDER_PEGGED) {
        return;
    }
    if (vt_cli_query(cli, "exchange.depth", &depth, AS_HASH("base", &p->base),
                     AS_HASH("quote", &p->quote)) != 0) {
        vt_cli_forget_error(cli); /* There is no market yet, or no full node. */
        return;
    }
    f = forecast_of(p, &market, depth);
    warn_of_rounding(vt_cli_chain(cli), order, &market, &f);
    if (f.orders > VT_MATCHES_MAX) {
        vt_cli_warn_of_old_rules(vt_cli_chain(cli),
                                 "this order meets more than 32 others, and "
                                 "loses its rest without a notice");
    }
}

/* ---- afterwards ---------------------------------------------------------- */

static const char *explanation_of(const char *reason)
{
    static const char *const texts[][2] = {
        {"unfilled", "nothing more is offered within the order's price"},
        {"too_many_orders", "an order trades with at most 32 others; send the "
                            "rest again"},
        {"rounding", "rounding would take it beyond the order's price"},
        {"below_minimum", "it is too small to wait in the book"},
        {"self_trade", "it would cross too many of your own orders"}};

    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        if (strcmp(reason, texts[i][0]) == 0) {
            return texts[i][1];
        }
    }
    return reason;
}

void vt_cli_order_put_outcome(const void *context, const struct vt_json *run,
                              struct vt_json_maker *m)
{
    const struct vt_cli_order *order = context;
    const struct vt_json *events = vt_json_at(run, "events");
    struct vt_amount cancelled = {0, 0};
    struct vt_amount traded = {0, 0};
    uint64_t own = 0;

    /* Older rules do not say whether the rest was dropped. */
    if (order->rules < VT_RULES_MARKET_TERMS) {
        return;
    }
    (void)vt_json_get_amount(run, "result", 0, &traded, NULL);
    for (size_t i = 0; i < vt_json_count(events); i++) {
        const struct vt_json *event = vt_json_item(events, i);
        const char *reason = vt_json_text_or(event, "fields.reason", "");

        if (strcmp(vt_json_text_or(event, "name", ""), "OrderCut") == 0) {
            (void)vt_json_get_amount(event, "fields.cancelled", 0, &cancelled,
                                     NULL);
            vt_json_put_text(m, "reason", reason);
            vt_json_put_text(m, "explanation", explanation_of(reason));
        } else {
            own += strcmp(reason, "self_trade") == 0;
        }
    }
    vt_json_put_amount(
        m, "resting",
        vt_amount_left(vt_amount_left(order->terms.quantity, traded),
                       cancelled),
        order->base.decimals);
    vt_json_put_amount(m, "cancelled", cancelled, order->base.decimals);
    if (own > 0) {
        vt_json_put_u64(m, "own_orders_cancelled", own);
    }
}
