/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_history.c - tx list: what has happened to an address, an asset, a
 * certificate.
 */
#include "cli/ca/ca.h"

#include "cli/commands.h"
#include "cli/node.h"
#include "cli/table.h"
#include "cli/tx/outcome.h"
#include "cli/tx/process.h"

#include <stdio.h>
#include <string.h>

static int ask(struct vt_cli *cli, struct vt_json **out)
{
    static const char *const options[] = {"asset", "certificate", "before"};
    static const char *const names[] = {"asset", "id", "before"};
    const char *address = vt_cli_arg(cli, 0);
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    if (address != NULL) {
        vt_json_put_text(&m, "address", address);
    }
    for (size_t i = 0; i < 3; i++) {
        const char *text = vt_cli_text(cli, options[i]);
        struct vt_hash id;

        if (vt_read_id(text, &id)) {
            vt_json_put_hash(&m, names[i], &id);
        } else if (text[0] != '\0') {
            vt_json_put_text(&m, names[i], text);
        }
    }
    vt_json_put_u64(&m, "count", vt_cli_u64(cli, "count"));
    return vt_cli_call(cli, "tx.list", &m, 0, out);
}

/* A step of longer work has the result of the whole. */
static void put_row(struct vt_cli *cli, struct vt_json_maker *m,
                    const struct vt_json *row)
{
    struct vt_hash id;
    SCOPED_JSON process =
        vt_json_bool_or(row, "outcome.may_be_step", false) &&
                vt_json_get_hash(row, "tx.id", &id, NULL) == VT_OK
            ? vt_cli_tx_process(cli, &id, true)
            : NULL;

    vt_json_open_object(m, NULL);
    vt_json_put_members(m, row);
    if (process != NULL) {
        vt_json_put(m, "process", process);
    }
    vt_json_close(m);
}

/* Returns NULL without memory. */
static struct vt_json *with_processes(struct vt_cli *cli,
                                      const struct vt_json *page)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    for (size_t i = 0; i < vt_json_count(page); i++) {
        const char *key = "";
        const struct vt_json *value = vt_json_member(page, i, &key);

        if (strcmp(key, "txs") != 0) {
            vt_json_put(&m, key, value);
            continue;
        }
        vt_json_open_array(&m, key);
        VT_JSON_FOR (row, value) {
            put_row(cli, &m, row);
        }
        vt_json_close(&m);
    }
    return vt_cli_made(cli, &m);
}

/* The sentence says all of a transfer without a burn or a memo. */
static void put_payments(struct vt_table *table, const struct vt_json *row)
{
    const struct vt_json *outcome = vt_json_at(row, "outcome");
    struct vt_buf line = VT_BUF_INIT(VT_PAYMENT_LINE_MAX);

    if (strcmp(vt_json_text_or(row, "tx.kind", ""), "transfer") == 0 &&
        vt_json_count(vt_json_at(outcome, "payments")) <= 1 &&
        vt_json_at(vt_json_item(vt_json_at(outcome, "payments"), 0),
                   "reference") == NULL) {
        return;
    }
    for (size_t i = 0; vt_cli_payment_line(outcome, i, &line); i++) {
        for (size_t column = 1; column < table->column_count; column++) {
            vt_table_cell(table, " ");
        }
        vt_table_cell(table, vt_buf_text(&line));
    }
    vt_buf_fini(&line);
}

static int print_rows(const struct vt_json *rows)
{
    static const struct vt_column columns[] = {{"TIME", "", 0},
                                               {"HEIGHT", "", 1},
                                               {"KIND", "", 0},
                                               {"RESULT", "", 0},
                                               {"OUTCOME", "", 0}};
    static const char *const paths[] = {"height", "tx.kind"};
    struct vt_table table;
    char text[128];
    int code;

    vt_table_init(&table, VT_COLUMNS(columns));
    for (size_t i = 0; i < vt_json_count(rows); i++) {
        const struct vt_json *row = vt_json_item(rows, i);
        const struct vt_json *process = vt_json_at(row, "process");

        vt_cli_date((int64_t)vt_json_u64_or(row, "time_ms", 0), text);
        vt_table_cell(&table, text);
        for (size_t k = 0; k < sizeof paths / sizeof *paths; k++) {
            vt_table_cell(&table, vt_json_shown(vt_json_at(row, paths[k]), text,
                                                sizeof text));
        }
        vt_table_cell(&table, process != NULL
                                  ? vt_cli_process_state(process)
                                  : vt_json_text_or(row, "receipt.code", ""));
        vt_table_cell(&table, vt_json_text_or(row, "outcome.says.en", ""));
        put_payments(&table, row);
    }
    code = vt_table_print(&table, 1, stdout) == VT_OK ? VT_EXIT_OK
                                                      : VT_EXIT_FAILED;
    vt_table_fini(&table);
    return code;
}

static int vt_cmd_tx_list(struct vt_cli *cli)
{
    SCOPED_JSON page = NULL;
    struct vt_json *answer;
    const struct vt_json *rows;
    const char *next;
    int code = ask(cli, &page);

    if (code != 0) {
        return code;
    }
    answer = with_processes(cli, page);
    if (answer == NULL) {
        return cli->exit_code;
    }
    if (cli->json) {
        return vt_cli_emit(cli, answer);
    }
    rows = vt_json_at(answer, "txs");
    next = vt_json_text_or(answer, "next", NULL);
    if (vt_json_count(rows) == 0) {
        (void)printf("no transactions\n");
    } else {
        code = print_rows(rows);
    }
    if (next != NULL) {
        vt_cli_note(cli, "next page: --before %s", next);
    }
    vt_json_free(answer);
    return code;
}

const struct vt_cli_command vt_cli_history_commands[] = {
    {.path = "tx list",
     .summary = "list final transactions of an address, asset or certificate",
     .details = "Lists the newest first. Needs an indexing node: `coordinator` "
                "in [node] roles.",
     .args = {OPTIONAL_ARG("ADDRESS",
                           "an account that they name, pay or charge")},
     .options = {CHAIN,
                 STRING("asset", "ID",
                        "list the transactions of this issued asset"),
                 STRING("certificate", "ID",
                        "list the transactions about this node certificate"),
                 COUNT("count", "50", "1..200", "maximum number of rows"),
                 STRING("before", "PLACE", "cursor from the previous page")},
     .example = "vtchain tx list " EXAMPLE_ADDRESS,
     .run = vt_cmd_tx_list,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
