/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_market.c - shows order books, trades and candles.
 */
#include "modules/exchange/cli/commands.h"

#include "cli/hooks.h"

void vt_cli_print_book(const struct vt_json *depth)
{
    static const struct vt_column columns[] = {{"SIDE", "side", 0},
                                               {"PRICE", "price", 1},
                                               {"QUANTITY", "quantity", 1},
                                               {"ORDERS", "orders", 1}};
    const struct vt_json *asks = vt_json_at(depth, "asks");
    const size_t ask_count = vt_json_count(asks);
    const size_t count = ask_count + vt_json_count(vt_json_at(depth, "bids"));
    struct vt_table table;

    vt_json_show(depth,
                 "{market.base_symbol} at prices in {market.quote_symbol}\n");
    if (vt_json_at(depth, "inverted") != NULL) {
        vt_json_show(depth, "converted from the market of "
                            "{market.quote_symbol} in {market.base_symbol}\n");
    } else if (vt_json_at(depth, "market.tick") != NULL) {
        vt_json_show(depth, "tick {market.tick}, minimum {market.minimum}\n");
    }
    vt_table_init(&table, VT_COLUMNS(columns));
    for (size_t i = 0; i < count; i++) {
        const struct vt_json *level =
            i < ask_count
                ? vt_json_item(asks, ask_count - 1 - i)
                : vt_json_item(vt_json_at(depth, "bids"), i - ask_count);

        vt_table_cell(&table, i < ask_count ? "ask" : "bid");
        vt_table_row(&table, level);
    }
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
    if (vt_json_at(depth, "truncated") != NULL) {
        vt_json_show(depth, "The book has more orders than the node reads, so "
                            "prices may be missing.\n");
    }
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
        vt_table_row(&table, row);
    }
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
}

void vt_cli_print_trades(const struct vt_json *answer)
{
    static const struct vt_column columns[] = {{"TIME (UTC)", "time_ms", 0},
                                               {"SIDE", "side", 0},
                                               {"PRICE", "price", 1},
                                               {"QUANTITY", "quantity", 1}};

    print_by_time(vt_json_at(answer, "trades"), VT_COLUMNS(columns));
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

/* Only a ticker in the market's own direction has the number of its candles. */
static int find_market(struct vt_cli *cli, const struct vt_cli_asset *base,
                       const struct vt_cli_asset *quote,
                       struct vt_json **ticker)
{
    if (vt_cli_query(cli, "exchange.ticker", ticker, AS_HASH("base", &base->id),
                     AS_HASH("quote", &quote->id)) != 0) {
        return cli->exit_code;
    }
    if (vt_json_at(*ticker, "inverted") == NULL) {
        return 0;
    }
    vt_cli_note(cli, "these are the candles of %s at prices in %s",
                quote->label, base->label);
    vt_json_free(*ticker);
    *ticker = NULL;
    return vt_cli_query(cli, "exchange.ticker", ticker,
                        AS_HASH("base", &quote->id),
                        AS_HASH("quote", &base->id));
}

static int cmd_candles(struct vt_cli *cli)
{
    static const uint32_t seconds[] = {60, 3600, 86400};
    SCOPED_JSON ticker = NULL;
    struct vt_json *candles = NULL;
    struct vt_cli_asset base;
    struct vt_cli_asset quote;

    if (vt_cli_asset_get(cli, vt_cli_arg(cli, 0), &base) == 0 &&
        vt_cli_asset_get(cli, vt_cli_arg(cli, 1), &quote) == 0 &&
        find_market(cli, &base, &quote, &ticker) == 0) {
        (void)vt_cli_scan(
            cli, "exchange.candles", &candles,
            AS_JSON("market", vt_json_at(ticker, "market.number")),
            AS_NUMBER("seconds", seconds[vt_cli_u64(cli, "interval")]));
    }
    return vt_cli_show(cli, candles, print_candles);
}

const struct vt_cli_command vt_cli_market_commands[] = {
    {.path = "exchange candles",
     .summary = "show a market's prices over time",
     .args = {ARG("BASE", "symbol, ISSUER/SYMBOL or id"),
              ARG("QUOTE", "the other asset")},
     .options = {CHAIN,
                 OPTION("interval", VT_T_ENUM, 0, "hour", "minute|hour|day",
                        "UNIT", VT_COMPLETE_NONE, "length of a candle")},
     .example = "vtchain exchange candles BVC BVG --interval day",
     .run = cmd_candles,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
