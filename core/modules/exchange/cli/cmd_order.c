/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_order.c - places orders, and sets the terms of markets.
 */
#include "modules/exchange/cli/commands.h"

#include "net/loop.h"

#include <inttypes.h>

/* The worst price of an order without --price: that far from the best offer, or
 * from the rate for a pegged order. */
static int derive_price(struct vt_cli *cli, struct vt_tx_order *p)
{
    const int buys = p->side == VT_SIDE_BUY;
    SCOPED_JSON ticker = NULL;
    struct vt_amount best = {0, 0};
    uint32_t slippage = 0;
    int code = vt_cli_percent(cli, "slippage", VT_SPREAD_MAX, &slippage);

    if (code == 0 && p->type == VT_ORDER_PEGGED) {
        return vt_cli_usage(cli,
                            "--spread needs --price, the %s price at which the "
                            "order may trade, whatever the rate is",
                            buys ? "highest" : "lowest");
    }
    code = code != 0 ? code
                     : vt_cli_query(cli, "exchange.ticker", &ticker,
                                    AS_HASH("base", &p->base),
                                    AS_HASH("quote", &p->quote));
    if (code != 0) {
        return code;
    }
    (void)vt_json_get_amount(ticker, buys ? "ask" : "bid", VT_PRICE_DECIMALS,
                             &best, NULL);
    if (vt_amount_is_zero(best)) {
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "no_liquidity",
            vt_json_at(ticker, "truncated") != NULL
                ? "orders that cannot trade hide who %s now; give --price"
                : "nobody %s now; give --price to place a limit order",
            buys ? "sells" : "buys");
    }
    p->price = vt_price_scale(best,
                              vt_amount_u64(buys ? VT_BASIS_POINTS + slippage
                                                 : VT_BASIS_POINTS - slippage),
                              vt_amount_u64(VT_BASIS_POINTS),
                              buys ? VT_ROUND_UP : VT_ROUND_DOWN);
    return code;
}

static int read_pair(struct vt_cli *cli, const char *base_name,
                     const char *quote_name, struct vt_cli_asset *base,
                     struct vt_cli_asset *quote)
{
    if (vt_cli_asset_get(cli, base_name, base) != 0 ||
        vt_cli_asset_get(cli, quote_name, quote) != 0) {
        return cli->exit_code;
    }
    return vt_hash_eq(&base->id, &quote->id)
               ? vt_cli_bad_input(cli, "%s cannot be traded for itself",
                                  base->label)
               : 0;
}

static int read_market(struct vt_cli *cli, struct vt_cli_order *order)
{
    struct vt_tx_order *p = &order->terms;

    if (read_pair(cli, vt_cli_arg(cli, 1),
                  vt_cli_text(cli, p->side == VT_SIDE_BUY ? "with" : "for"),
                  &order->base, &order->quote) != 0 ||
        vt_cli_order_check_pair(cli, order) != 0) {
        return cli->exit_code;
    }
    p->base = order->base.id;
    p->quote = order->quote.id;
    return vt_cli_amount(cli, vt_cli_arg(cli, 0), &order->base, &p->quantity);
}

static int send_order(struct vt_cli *cli, enum vt_side side)
{
    const uint64_t now_ms = (uint64_t)vt_clock_wall_ms();
    const uint64_t life_ms = vt_cli_u64(cli, "expires") / 1000000;
    const int has_price = vt_cli_given(cli, "price");
    const int is_market = vt_cli_flag(cli, "market");
    struct vt_cli_order order = {
        .terms = {.id =
                      vt_cli_given(cli, "id") ? vt_cli_u64(cli, "id") : now_ms,
                  .type = vt_cli_given(cli, "spread") ? VT_ORDER_PEGGED
                          : is_market || !has_price   ? VT_ORDER_MARKET
                                                      : VT_ORDER_LIMIT,
                  .side = side,
                  .expires_ms = life_ms == 0 ? 0 : now_ms + life_ms}};
    struct vt_tx_order *p = &order.terms;
    struct vt_tx_order first;
    const int is_repeat =
        vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_ORDER, &first);

    if (is_repeat) {
        p->id = vt_cli_given(cli, "id") ? p->id : first.id;
        p->expires_ms = life_ms == 0 ? 0 : first.expires_ms;
        p->price = first.price;
    }
    if (p->type == VT_ORDER_PEGGED && is_market) {
        return vt_cli_usage(cli, "give either --spread or --market");
    }
    if (read_market(cli, &order) != 0 ||
        vt_cli_percent(cli, "spread", VT_SPREAD_MAX, &p->spread) != 0 ||
        (has_price   ? vt_cli_price(cli, "--price", vt_cli_text(cli, "price"),
                                    &p->price)
         : is_repeat ? 0
                     : derive_price(cli, p)) != 0) {
        return cli->exit_code;
    }
    if (p->type != VT_ORDER_MARKET) {
        vt_cli_note(cli, "the order's id is %" PRIu64, p->id);
    }
    return vt_cli_order_send(cli, &order);
}

static int cmd_buy(struct vt_cli *cli)
{
    return send_order(cli, VT_SIDE_BUY);
}

static int cmd_sell(struct vt_cli *cli)
{
    return send_order(cli, VT_SIDE_SELL);
}

static int cmd_set(struct vt_cli *cli)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_market_set p = {.tick = {0, 0}};
    struct vt_cli_asset base;
    struct vt_cli_asset quote;

    if (read_pair(cli, vt_cli_arg(cli, 0), vt_cli_arg(cli, 1), &base, &quote) !=
            0 ||
        (vt_cli_given(cli, "tick") &&
         vt_cli_price(cli, "--tick", vt_cli_text(cli, "tick"), &p.tick) != 0) ||
        (vt_cli_given(cli, "minimum") &&
         vt_cli_amount(cli, vt_cli_text(cli, "minimum"), &base, &p.minimum) !=
             0)) {
        return cli->exit_code;
    }
    p.base = base.id;
    p.quote = quote.id;
    return vt_cli_tx_send_encoded(
        cli, VT_TX_MARKET_SET, vt_tx_market_set_encode(&p, &payload), &payload);
}

#define ORDER_DETAILS                                                          \
    "With --price, what does not trade at once waits in the book. Without "    \
    "it, "                                                                     \
    "the order takes what is offered within --slippage of the best price. "    \
    "With --spread, it waits at that distance from the live rate."
#define ORDER_ARGS                                                             \
    ARG("QUANTITY", "in whole units"),                                         \
        ARG("ASSET", "symbol, ISSUER/SYMBOL or id")
#define OTHER_ASSET(name)                                                      \
    OPTION(name, VT_T_STRING, VT_KF_REQUIRED, NULL, NULL, "ASSET",             \
           VT_COMPLETE_NONE, "the asset in which the price is given")
#define ORDER_OPTIONS                                                          \
    STRING("price", "PRICE", "the worst price for one whole unit"),            \
        FLAG("market", "drop what does not trade at once"),                    \
        PERCENT("slippage", "1",                                               \
                "without --price: how much worse it may get"),                 \
        PERCENT("spread", "0", "follow the live rate at this distance"),       \
        DURATION("expires", "0s", "0s..10000d", "cancel it after this long"),  \
        COUNT("id", "0", NULL, "the order's id; the time by default"),         \
        COUNT("gas", "0", NULL, "gas limit; estimated by default"),            \
        TX_OPTIONS, ACTION_OPTIONS

const struct vt_cli_command vt_cli_order_commands[] = {
    {.path = "exchange buy",
     .summary = "place an order to buy an asset",
     .details = ORDER_DETAILS,
     .args = {ORDER_ARGS},
     .options = {OTHER_ASSET("with"), ORDER_OPTIONS},
     .example =
         "vtchain exchange buy 10 BVC --with BVG --price 2.4 --key alice",
     .run = cmd_buy,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exchange sell",
     .summary = "place an order to sell an asset",
     .details = ORDER_DETAILS,
     .args = {ORDER_ARGS},
     .options = {OTHER_ASSET("for"), ORDER_OPTIONS},
     .example = "vtchain exchange sell 10 BVC --for BVG --price 2.5 --id 7 "
                "--key alice",
     .run = cmd_sell,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exchange set",
     .summary = "open a market, or set its tick and its minimum",
     .details = "The issuer of BASE does this alone, and governors do it "
                "together. An option that is left out gets its default again. "
                "Orders below the minimum are cancelled, and so are all orders "
                "of a market that trades the other way round.",
     .args = {ARG("BASE",
                  "what is bought and sold: symbol, ISSUER/SYMBOL or id"),
              ARG("QUOTE", "the asset in which prices are given")},
     .options = {STRING("tick", "PRICE",
                        "the step between prices; none by default"),
                 STRING("minimum", "QUANTITY",
                        "the smallest order; none by default"),
                 TX_OPTIONS},
     .example =
         "vtchain exchange set BVC BVG --tick 0.01 --minimum 0.1 --key alice",
     .run = cmd_set,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
