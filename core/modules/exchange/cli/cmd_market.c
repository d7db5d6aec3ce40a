/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_market.c - shows markets, order books, trades, candles and orders.
 */
#include "cli/ca/ca.h"
#include "modules/exchange/cli/commands.h"

#include <string.h>

static int show_scan(struct vt_cli *cli, const char *method,
                     struct vt_json_maker *params,
                     void (*print)(const struct vt_json *items))
{
    struct vt_json *items = NULL;
    const int code = vt_cli_scan_all(cli, method, params, &items);

    if (code != 0) {
        vt_json_free(items);
        return code;
    }
    return vt_cli_show(cli, items, print);
}

static void print_markets(const struct vt_json *markets)
{
    static const struct vt_column columns[] = {{"BASE", "base_symbol", 0},
                                               {"QUOTE", "quote_symbol", 0},
                                               {"LAST PRICE", "last_price", 1},
                                               {"BASE ID", "base", 0}};

    (void)vt_table_array(markets, VT_COLUMNS(columns),
                         "no markets; the first limit order creates one",
                         stdout);
}

static int cmd_markets(struct vt_cli *cli)
{
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    return show_scan(cli, "exchange.markets", &m, print_markets);
}

static void print_orders(const struct vt_json *orders)
{
    static const struct vt_column columns[] = {{"ID", "id", 1},
                                               {"TYPE", "type", 0},
                                               {"SIDE", "side", 0},
                                               {"QUANTITY", "quantity", 1},
                                               {"ASSET", "base_symbol", 0},
                                               {"PRICE", "price", 1},
                                               {"IN", "quote_symbol", 0},
                                               {"SPREAD BP", "spread", 1},
                                               {"FILLED", "filled", 1}};

    (void)vt_table_array(orders, VT_COLUMNS(columns), "no open orders", stdout);
}

static int cmd_orders(struct vt_cli *cli)
{
    struct vt_address owner;
    struct vt_json_maker m;

    if (vt_cli_key_or_address(cli, vt_cli_arg(cli, 0), &owner) != 0) {
        return cli->exit_code;
    }
    vt_cli_chain_params(cli, &m);
    vt_describe_address(&(struct vt_describe){.json = &m}, "owner", owner);
    return show_scan(cli, "exchange.orders", &m, print_orders);
}

/* Returns NULL after an error. */
static struct vt_json *ask_pair(struct vt_cli *cli, const char *method)
{
    struct vt_json *answer = NULL;
    struct vt_cli_asset base;
    struct vt_cli_asset quote;

    if (vt_cli_asset_get(cli, vt_cli_arg(cli, 0), &base) == 0 &&
        vt_cli_asset_get(cli, vt_cli_arg(cli, 1), &quote) == 0) {
        (void)vt_cli_market_ask(cli, method, &base.id, &quote.id, &answer);
    }
    return answer;
}

static int cmd_ticker(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {
        {"asset", "market.base_symbol", 0},
        {"prices in", "market.quote_symbol", 0},
        {"last", "market.last_price", 0},
        {"bid", "bid", 0},
        {"ask", "ask", 0},
        {"live rate", "rate", 0},
        {"24 h high", "day.high", 0},
        {"24 h low", "day.low", 0},
        {"24 h volume", "day.volume", 0}};

    return vt_cli_show_fields(cli, ask_pair(cli, "exchange.ticker"),
                              VT_COLUMNS(fields));
}

static void print_book(const struct vt_json *depth)
{
    static const struct vt_column columns[] = {{"SIDE", "side", 0},
                                               {"PRICE", "price", 1},
                                               {"QUANTITY", "quantity", 1},
                                               {"ORDERS", "orders", 1}};
    const struct vt_json *asks = vt_json_at(depth, "asks");
    const size_t ask_count = vt_json_count(asks);
    const size_t count = ask_count + vt_json_count(vt_json_at(depth, "bids"));
    struct vt_table table;
    char base[32];
    char quote[32];

    (void)printf("%s at prices in %s\n",
                 vt_json_shown(vt_json_at(depth, "market.base_symbol"), base,
                               sizeof base),
                 vt_json_shown(vt_json_at(depth, "market.quote_symbol"), quote,
                               sizeof quote));
    vt_table_init(&table, VT_COLUMNS(columns));
    for (size_t i = 0; i < count; i++) {
        const struct vt_json *level =
            i < ask_count
                ? vt_json_item(asks, ask_count - 1 - i)
                : vt_json_item(vt_json_at(depth, "bids"), i - ask_count);
        char cell[64];

        vt_table_cell(&table, i < ask_count ? "ask" : "bid");
        for (size_t k = 1; k < table.column_count; k++) {
            vt_table_cell(&table,
                          vt_json_shown(vt_json_at(level, columns[k].path),
                                        cell, sizeof cell));
        }
    }
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
}

static int cmd_book(struct vt_cli *cli)
{
    return vt_cli_show(cli, ask_pair(cli, "exchange.depth"), print_book);
}

/* Prints rows that are newest first as a table that is oldest first. Its first
 * column is a time. */
static void print_by_time(const struct vt_json *rows,
                          const struct vt_column *columns, size_t count)
{
    struct vt_table table;

    vt_table_init(&table, columns, count);
    for (size_t i = vt_json_count(rows); i-- > 0;) {
        const struct vt_json *row = vt_json_item(rows, i);
        char cell[64];

        vt_cli_date((int64_t)vt_json_u64_or(row, columns[0].path, 0), cell);
        vt_table_cell(&table, cell);
        for (size_t k = 1; k < count; k++) {
            vt_table_cell(&table,
                          vt_json_shown(vt_json_at(row, columns[k].path), cell,
                                        sizeof cell));
        }
    }
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
}

static void print_trades(const struct vt_json *answer)
{
    static const struct vt_column columns[] = {{"TIME (UTC)", "time_ms", 0},
                                               {"SIDE", "side", 0},
                                               {"PRICE", "price", 1},
                                               {"QUANTITY", "quantity", 1}};

    print_by_time(vt_json_at(answer, "trades"), VT_COLUMNS(columns));
}

static int cmd_trades(struct vt_cli *cli)
{
    return vt_cli_show(cli, ask_pair(cli, "exchange.trades"), print_trades);
}

static void print_candles(const struct vt_json *candles)
{
    static const struct vt_column columns[] = {{"START (UTC)", "start_ms", 0},
                                               {"OPEN", "open", 1},
                                               {"HIGH", "high", 1},
                                               {"LOW", "low", 1},
                                               {"CLOSE", "close", 1},
                                               {"VOLUME", "volume", 1}};

    print_by_time(candles, VT_COLUMNS(columns));
}

static int cmd_candles(struct vt_cli *cli)
{
    static const uint32_t seconds[] = {60, 3600, 86400};
    struct vt_json *ticker = ask_pair(cli, "exchange.ticker");
    const char *interval = vt_cli_text(cli, "interval");
    struct vt_json_maker m;

    if (ticker == NULL) {
        return cli->exit_code;
    }
    vt_cli_chain_params(cli, &m);
    vt_json_put(&m, "market", vt_json_at(ticker, "market.number"));
    vt_json_put_u64(&m, "seconds",
                    seconds[(strcmp(interval, "minute") != 0) +
                            (strcmp(interval, "day") == 0)]);
    vt_json_free(ticker);
    return show_scan(cli, "exchange.candles", &m, print_candles);
}

#define PAIR_ARGS                                                              \
    ARG("BASE", "symbol, ISSUER/SYMBOL or id"), ARG("QUOTE", "the other "      \
                                                             "asset")

const struct vt_cli_command vt_cli_market_commands[] = {
    {.path = "exchange markets",
     .summary = "list the markets",
     .options = {CHAIN},
     .example = "vtchain exchange markets",
     .run = cmd_markets,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exchange ticker",
     .summary = "show a market's best prices and its last 24 hours",
     .args = {PAIR_ARGS},
     .options = {CHAIN},
     .example = "vtchain exchange ticker BVC BVG",
     .run = cmd_ticker,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exchange book",
     .summary = "show the best 50 prices on each side of a market",
     .args = {PAIR_ARGS},
     .options = {CHAIN},
     .example = "vtchain exchange book BVC BVG",
     .run = cmd_book,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exchange trades",
     .summary = "show a market's last 50 trades",
     .args = {PAIR_ARGS},
     .options = {CHAIN},
     .example = "vtchain exchange trades BVC BVG",
     .run = cmd_trades,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exchange candles",
     .summary = "show a market's prices over time",
     .args = {PAIR_ARGS},
     .options = {CHAIN,
                 OPTION("interval", VT_T_ENUM, 0, "hour", "minute|hour|day",
                        "UNIT", VT_COMPLETE_NONE, "length of a candle")},
     .example = "vtchain exchange candles BVC BVG --interval day",
     .run = cmd_candles,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "exchange orders",
     .summary = "list the open orders of an account",
     .args = {ARG("ACCOUNT", "an address, or the name of a key")},
     .options = {CHAIN, KEYS},
     .example = "vtchain exchange orders alice",
     .run = cmd_orders,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
