/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_market.c - shows order books, trades and candles.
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
    {0}};
