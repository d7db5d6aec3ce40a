/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_export.c - tx export: final transactions as CSV, oldest first. Only one
 * page of one block is in memory at a time.
 */
#include "base/bytes.h"
#include "cli/commands.h"
#include "cli/fetch.h"
#include "cli/progress.h"
#include "cli/tx.h"
#include "ledger/describe.h"
#include "modules/bank/cli/export/export.h"

#include <errno.h>
#include <inttypes.h>

#define HISTORY_PAGE 200u
#define HEIGHTS_MAX 1000000u /* more are found by reading every block */

/* Lists the account's blocks in the range, newest first. Returns 0 if the node
 * has no index or the list is too long. */
static int list_heights(struct vt_export *e, struct vt_buf *heights)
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

static int write_blocks(struct vt_export *e)
{
    const struct vt_walk walk = {e->cli, vt_export_page, e};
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
    return code != 0 ? code : vt_export_end(e);
}

/* The client repeats each question at the archives that the node names. */
static int is_archived(const struct vt_export *e, uint64_t last)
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

static int choose_range(struct vt_export *e)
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

static int open_journal(struct vt_export *e)
{
    struct vt_account_postings *p = &e->postings;
    int is_open = 0;

    *p = (struct vt_account_postings){
        .cli = e->cli, .account = e->account, .from = e->from, .to = e->to};
    if (e->account == NULL || vt_postings_open(p, &is_open) != 0 || is_open) {
        return e->cli->exit_code;
    }
    return p->complete_from > e->from
               ? vt_cli_fail(e->cli, VT_EXIT_FAILED, "no_journal",
                             "this node's journal begins at block %" PRIu64
                             ", so earlier payments would be missing; use "
                             "--from %" PRIu64 ", or ask a node with the whole "
                             "journal",
                             p->complete_from, p->complete_from)
               : vt_cli_fail(e->cli, VT_EXIT_FAILED, "no_journal",
                             "this node gives no journal, so payments would be "
                             "missing; ask a node whose [node] roles include "
                             "data or coordinator");
}

static int write_file(struct vt_export *e)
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
    vt_export_begin(e);
    code = write_blocks(e);
    if (path[0] != '\0' && fclose(e->writer.to) != 0 && code == 0) {
        code = vt_export_cannot_write(cli);
    }
    if (code != 0) {
        vt_cli_note(cli, "the export is incomplete");
    }
    return code;
}

static int vt_cmd_tx_export(struct vt_cli *cli)
{
    struct vt_export e = {.cli = cli};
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
    if (code == 0 &&
        vt_cli_chain_status(cli, vt_cli_chain(cli), &e.status) == 0 &&
        choose_range(&e) == 0 && open_journal(&e) == 0) {
        (void)write_file(&e);
    }
    vt_postings_close(&e.postings);
    vt_json_free(e.status);
    if (cli->exit_code != 0) {
        return cli->exit_code;
    }
    vt_cli_note(cli, "rows: %" PRIu64 ", in blocks %" PRIu64 " to %" PRIu64,
                e.rows, e.from, e.to);
    vt_json_begin(&m);
    vt_json_put_u64(&m, "rows", e.rows);
    vt_json_put_u64(&m, "from", e.from);
    vt_json_put_u64(&m, "to", e.to);
    vt_json_put_bool(&m, "journal", e.account != NULL);
    return vt_cli_report(cli, 0, &m);
}

const struct vt_cli_command vt_cli_tx_export_commands[] = {
    {.path = "tx export",
     .summary = "write the transactions of an account or a chain as CSV",
     .details = "Lists final transactions, the oldest first. For an account, "
                "it adds every other credit and debit from the node's journal, "
                "so that "
                "the rows add up to its balances. Text that a "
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
