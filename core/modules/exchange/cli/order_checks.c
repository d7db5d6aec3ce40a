/* SPDX-License-Identifier: Apache-2.0
 *
 * order_checks.c - tells what will become of an order, and what has.
 */
#include "modules/exchange/cli/commands.h"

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
        "QUANTITY %s %s %s`, or convert with `vtchain pay`. The issuer or the "
        "governors can turn the market round with `vtchain exchange set`",
        quote, base, buys ? "sell" : "buy", quote, buys ? "--for" : "--with",
        base);
}

int vt_cli_order_check_pair(struct vt_cli *cli,
                            const struct vt_cli_order *order)
{
    const int is_always_good =
        vt_pair_is_good(&order->base.id, &order->quote.id);
    int exists = 0;
    int has_opposite = 0;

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
