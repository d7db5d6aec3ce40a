/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_export.c - tx export: final transactions as CSV, oldest first. Only one
 * page of one block is in memory at a time.
 */
#include "base/bytes.h"
#include "base/utc.h"
#include "base/utf8.h"
#include "cli/commands.h"
#include "cli/csv/fetch.h"
#include "cli/csv/records.h"
#include "cli/progress.h"
#include "cli/tx.h"
#include "modules/bank/bank.h"

#include <errno.h>
#include <inttypes.h>
#include <time.h>

#define PAGE_TXS_MAX 1000u
#define HISTORY_PAGE 200u
#define HEIGHTS_MAX 1000000u /* more are found by reading every block */

struct exporter {
    struct vt_cli *cli;
    struct vt_json *status;
    struct vt_csv_writer writer;
    const struct vt_address *account; /* NULL for the whole chain */
    uint64_t from, to, rows;
    /* The page that is being written. */
    const struct vt_json *page;
    uint64_t first;
    size_t chosen[PAGE_TXS_MAX];
};

/* ---- rows ---------------------------------------------------------------- */

static void put_time(struct exporter *e)
{
    const int64_t ms = (int64_t)vt_json_u64_or(e->page, "time_ms", 0);
    char text[VT_UTC_SIZE];

    vt_utc_format(ms, ' ', text)[VT_UTC_SECONDS_LEN] = '\0';
    vt_csv_put_word(&e->writer, text);
}

/* Anybody can give an issued asset a well-known symbol, so it goes by its id.
 */
static void put_funds(struct exporter *e, const struct vt_json *tx)
{
    const char *value = vt_json_text_or(tx, "value", "");
    const char *symbol = vt_json_text_or(
        tx, "symbol",
        value[0] == '\0' ? "" : vt_json_text_or(e->status, "token.symbol", ""));
    struct vt_hash asset;
    const int is_issued =
        vt_json_get_hash(tx, "asset", &asset, NULL) == VT_OK &&
        !vt_asset_is_native(&asset);

    vt_csv_put_amount(&e->writer, vt_json_text_or(tx, "amount", value));
    if (is_issued || symbol[0] == '\0') {
        vt_csv_put_word(&e->writer, vt_json_text_or(tx, "asset", ""));
    } else {
        vt_csv_put_text(&e->writer, symbol);
    }
    vt_csv_put_text(&e->writer, symbol);
}

/* The API gives text that is not printable, such as a line break, in hex. */
static int read_text(const struct vt_json *tx, const char *key,
                     const char *hex_key, struct vt_buf *out)
{
    int is_text = 1;

    if (vt_json_get_hex(tx, hex_key, out, NULL) != VT_OK) {
        return vt_buf_printf(out, "%s", vt_json_text_or(tx, key, "")) == VT_OK;
    }
    for (size_t at = 0, len = 0; at < out->len && is_text; at += len) {
        const uint8_t *c = out->data + at;

        len = vt_utf8_len(c, out->len - at);
        is_text = len > 0 && (vt_utf8_is_plain(vt_view_of(c, len)) ||
                              *c == '\n' || *c == '\r' || *c == '\t');
    }
    if (!is_text) {
        vt_buf_clear(out);
        (void)vt_buf_printf(out, "0x%s", vt_json_text_or(tx, hex_key, ""));
    }
    return out->failed == VT_OK;
}

/* Splits ["method",arguments...] as text, since a JSON library rounds numbers.
 */
static void put_call(struct exporter *e, struct vt_buf *input)
{
    const char *text = vt_buf_text(input);
    char method[80] = "";
    size_t len = 0;

    if (strncmp(text, "[\"", 2) == 0) {
        len = strcspn(text + 2, "\"\\");
    }
    if (len > 0 && len < sizeof method && text[len + 2] == '"' &&
        (text[len + 3] == ',' || text[len + 3] == ']')) {
        const size_t start = len + 2 + (text[len + 3] == ',');

        memcpy(method, text + 2, len);
        input->data[start] = '[';
        text += start;
    }
    vt_csv_put_text(&e->writer, method);
    vt_csv_put_text(&e->writer, text);
}

static const struct vt_json *chosen_tx(const struct exporter *e, size_t index)
{
    return vt_json_item(vt_json_at(e->page, "txs"), e->chosen[index]);
}

static void ask_receipt(void *ctx, size_t index, struct vt_json_maker *params)
{
    vt_json_put_text(params, "id",
                     vt_json_text_or(chosen_tx(ctx, index), "id", ""));
}

static const char *const titles[] = {
    "time_utc", "height", "index",  "transaction", "kind",    "result",
    "from",     "to",     "amount", "asset",       "symbol",  "fee",
    "burned",   "memo",   "method", "args",        "sponsor", NULL};

/* Returns NULL after the last action. Only a compound transaction has several;
 * any other is its own single action. */
static const struct vt_json *action_of(const struct vt_json *tx, size_t number)
{
    const struct vt_json *actions = vt_json_at(tx, "actions");

    if (vt_json_count(actions) == 0) {
        return number == 0 ? tx : NULL;
    }
    return vt_json_at(vt_json_item(actions, number), "action");
}

static int is_account(const struct exporter *e, const struct vt_json *object,
                      const char *key)
{
    struct vt_address address;

    return vt_address_parse(vt_json_text_or(object, key, ""), &address, NULL) ==
               VT_OK &&
           vt_address_eq(&address, e->account);
}

static int is_wanted(const struct exporter *e, const struct vt_json *tx,
                     const struct vt_json *action)
{
    return e->account == NULL || is_account(e, tx, "sender") ||
           is_account(e, tx, "sponsor") || is_account(e, action, "to") ||
           is_account(e, action, "contract");
}

/* `costs` is the receipt, or NULL if another row has the fee already. */
static int write_action(struct exporter *e, const struct vt_json *action,
                        const struct vt_json *costs)
{
    struct vt_csv_writer *w = &e->writer;
    struct vt_buf memo = VT_BUF_INIT(4 * (size_t)VT_TX_MAX);
    struct vt_buf input = VT_BUF_INIT(4 * (size_t)VT_TX_MAX);
    const int is_read = read_text(action, "memo", "memo_hex", &memo) &&
                        read_text(action, "input", "input_hex", &input);

    vt_csv_put_word(
        w,
        vt_json_text_or(action, "to", vt_json_text_or(action, "contract", "")));
    put_funds(e, action);
    vt_csv_put_amount(w, vt_json_text_or(costs, "fee", ""));
    vt_csv_put_amount(w, vt_json_text_or(costs, "burned", ""));
    vt_csv_put_text(w, vt_buf_text(&memo));
    put_call(e, &input);
    vt_buf_fini(&memo);
    vt_buf_fini(&input);
    return is_read ? 0 : vt_cli_no_memory(e->cli);
}

static int write_rows(void *ctx, size_t index, const struct vt_json *answer)
{
    struct exporter *e = ctx;
    struct vt_csv_writer *w = &e->writer;
    const struct vt_json *tx = chosen_tx(e, index);
    const struct vt_json *costs = vt_json_at(answer, "receipt");
    const struct vt_json *action;
    int code = answer == NULL ? e->cli->exit_code : 0;

    for (size_t i = 0; code == 0 && (action = action_of(tx, i)) != NULL; i++) {
        if (!is_wanted(e, tx, action)) {
            continue;
        }
        put_time(e);
        vt_csv_put_u64(w, vt_json_u64_or(e->page, "height", 0));
        vt_csv_put_u64(w, e->first + e->chosen[index]);
        vt_csv_put_word(w, vt_json_text_or(tx, "id", ""));
        vt_csv_put_word(w, vt_json_text_or(action, "kind", ""));
        vt_csv_put_word(w, vt_json_text_or(answer, "receipt.code", "unknown"));
        vt_csv_put_word(w, vt_json_text_or(tx, "sender", ""));
        code = write_action(e, action, costs);
        vt_csv_put_word(w, vt_json_text_or(tx, "sponsor", ""));
        vt_csv_end_record(w);
        costs = NULL;
        e->rows++;
    }
    return code;
}

static int has_rows(const struct exporter *e, const struct vt_json *tx)
{
    const struct vt_json *action;

    for (size_t i = 0; (action = action_of(tx, i)) != NULL; i++) {
        if (is_wanted(e, tx, action)) {
            return 1;
        }
    }
    return 0;
}

static int cannot_write(struct vt_cli *cli)
{
    return vt_cli_failed(cli, "the export cannot be written: %s",
                         strerror(errno));
}

static int write_page(void *ctx, const struct vt_json *page, uint64_t first)
{
    struct exporter *e = ctx;
    const struct vt_json *txs = vt_json_at(page, "txs");
    struct vt_bulk fetch = {"tx.get", 0, ask_receipt, write_rows, e};
    int code;

    if (vt_json_count(txs) > PAGE_TXS_MAX) {
        return vt_cli_failed(e->cli, "the node lists too many transactions");
    }
    e->page = page;
    e->first = first;
    for (size_t i = 0; i < vt_json_count(txs); i++) {
        if (has_rows(e, vt_json_item(txs, i))) {
            e->chosen[fetch.count++] = i;
        }
    }
    code = vt_bulk_call(e->cli, &fetch);
    return code == 0 && ferror(e->writer.to) ? cannot_write(e->cli) : code;
}

/* ---- blocks -------------------------------------------------------------- */

/* Lists the account's blocks in the range, newest first. Returns 0 if the node
 * has no index or the list is too long. */
static int list_heights(struct exporter *e, struct vt_buf *heights)
{
    char before[64] = "";
    uint64_t last = UINT64_MAX;

    do {
        const struct vt_json *txs;
        struct vt_json_maker m;
        struct vt_json *page;

        vt_cli_chain_params(e->cli, &m);
        vt_describe_address(&(struct vt_describe){.json = &m}, "address",
                            *e->account);
        vt_json_put_u64(&m, "count", HISTORY_PAGE);
        if (before[0] != '\0') {
            vt_json_put_text(&m, "before", before);
        }
        page = vt_cli_ask(e->cli, "tx.list", &m);
        if (page == NULL) {
            vt_cli_forget_error(e->cli);
            return 0;
        }
        txs = vt_json_at(page, "txs");
        for (size_t i = 0; i < vt_json_count(txs); i++) {
            const uint64_t height =
                vt_json_u64_or(vt_json_item(txs, i), "height", 0);

            if (height != last && height >= e->from && height <= e->to) {
                (void)vt_buf_put_u64(heights, height);
            }
            last = height;
        }
        (void)snprintf(before, sizeof before, "%s",
                       vt_json_text_or(page, "next", ""));
        vt_json_free(page);
    } while (before[0] != '\0' && last >= e->from && heights->failed == VT_OK);
    return heights->failed == VT_OK;
}

static int write_blocks(struct exporter *e)
{
    const struct vt_walk walk = {e->cli, write_page, e};
    struct vt_buf heights = VT_BUF_INIT(8 * (size_t)HEIGHTS_MAX);
    struct vt_progress progress;
    int code = 0;

    if (e->account != NULL && list_heights(e, &heights)) {
        vt_progress_begin_logged(&progress, e->cli, "reading", heights.len / 8,
                                 "blocks");
        for (size_t end = heights.len; end > 0 && code == 0; end -= 8) {
            code = vt_walk_block(&walk, vt_get_u64(heights.data + end - 8));
            vt_progress_update(&progress, (heights.len - end) / 8 + 1);
        }
        vt_progress_end(&progress);
    } else {
        code = vt_walk_blocks(&walk, e->from, e->to, NULL);
    }
    vt_buf_fini(&heights);
    return code;
}

/* The client repeats each question at the archives that the node names. */
static int is_archived(const struct exporter *e, uint64_t last)
{
    const struct vt_json *list = vt_json_at(e->status, "retention.archives");

    for (size_t i = 0; i < vt_json_count(list); i++) {
        const struct vt_json *archive = vt_json_item(list, i);

        if (vt_json_u64_or(archive, "first_height", UINT64_MAX) <= e->from &&
            vt_json_u64_or(archive, "last_height", 0) >= last) {
            return 1;
        }
    }
    return 0;
}

static int choose_range(struct exporter *e)
{
    struct vt_cli *cli = e->cli;
    const uint64_t newest = vt_json_u64_or(e->status, "executed_height", 0);
    const uint64_t oldest = vt_json_u64_or(e->status, "first_height", 0);

    e->from = vt_cli_u64(cli, "from");
    e->to = vt_cli_given(cli, "to") ? vt_cli_u64(cli, "to") : newest;
    if (e->to > newest || (vt_cli_given(cli, "to") && e->from > e->to)) {
        return vt_cli_bad_input(
            cli,
            "--to must be between --from and the last final "
            "block, which is %" PRIu64,
            newest);
    }
    /* A node that began with a snapshot has no receipts for that block. */
    if (oldest > 1 && e->from <= oldest && !is_archived(e, oldest - 1)) {
        return vt_cli_bad_input(cli,
                                "this node has only the transactions after "
                                "block %" PRIu64 "; use --from %" PRIu64
                                ", or ask a node with the whole history",
                                oldest, oldest + 1);
    }
    e->from += e->from == 0;
    return 0;
}

static int write_file(struct exporter *e)
{
    struct vt_cli *cli = e->cli;
    const char *path = vt_cli_text(cli, "out");
    int code;

    e->writer.to = path[0] == '\0' ? stdout : fopen(path, "we");
    if (e->writer.to == NULL) {
        return vt_cli_bad_input(cli, "--out %s: %s", path, strerror(errno));
    }
    e->writer.has_decimal_comma =
        strcmp(vt_cli_text(cli, "decimal"), "comma") == 0;
    vt_csv_begin(&e->writer, titles);
    code = write_blocks(e);
    if (path[0] != '\0' && fclose(e->writer.to) != 0 && code == 0) {
        code = cannot_write(cli);
    }
    if (code != 0) {
        vt_cli_note(cli, "the export is incomplete");
    }
    return code;
}

static int vt_cmd_tx_export(struct vt_cli *cli)
{
    struct exporter e = {.cli = cli};
    struct vt_address account;
    struct vt_json_maker m;
    int code = 0;

    if (cli->json && !vt_cli_given(cli, "out")) {
        return vt_cli_usage(cli, "--json prints a summary, so the CSV needs "
                                 "--out FILE");
    }
    if (vt_cli_arg(cli, 0) != NULL) {
        code = vt_cli_address(cli, vt_cli_arg(cli, 0), &account);
        e.account = &account;
    }
    if (code != 0 ||
        vt_cli_chain_status(cli, vt_cli_chain(cli), &e.status) != 0 ||
        choose_range(&e) != 0 || write_file(&e) != 0) {
        vt_json_free(e.status);
        return cli->exit_code;
    }
    vt_json_free(e.status);
    vt_cli_note(cli, "rows: %" PRIu64 ", in blocks %" PRIu64 " to %" PRIu64,
                e.rows, e.from, e.to);
    vt_json_begin(&m);
    vt_json_put_u64(&m, "rows", e.rows);
    vt_json_put_u64(&m, "from", e.from);
    vt_json_put_u64(&m, "to", e.to);
    return vt_cli_report(cli, 0, &m);
}

const struct vt_cli_command vt_cli_tx_export_commands[] = {
    {.path = "tx export",
     .summary = "write the transactions of an account or a chain as CSV",
     .details = "Lists final transactions, the oldest first. Text that a "
                "spreadsheet would evaluate or convert gets an apostrophe in "
                "front, and so does an amount that it would round.",
     .args = {OPTIONAL_ARG("ADDRESS", "sender, recipient or contract; the "
                                      "whole chain by default")},
     .options = {CHAIN,
                 OPTION("from", VT_T_UINT, 0, "1", NULL, "HEIGHT",
                        VT_COMPLETE_NONE, "first block"),
                 OPTION("to", VT_T_UINT, 0, "0", NULL, "HEIGHT",
                        VT_COMPLETE_NONE,
                        "last block; the last final one by default"),
                 PATH("out", "FILE", VT_COMPLETE_FILE,
                      "file to write instead of stdout"),
                 OPTION("decimal", VT_T_ENUM, 0, "point", "point|comma", "MARK",
                        VT_COMPLETE_NONE,
                        "decimal mark; with a comma, semicolons separate the "
                        "cells")},
     .example = "vtchain tx export " EXAMPLE_ADDRESS " --out history.csv",
     .run = vt_cmd_tx_export,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
