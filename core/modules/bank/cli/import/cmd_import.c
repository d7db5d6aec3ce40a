/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_import.c - tx import: payments and contract calls from a spreadsheet.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/text.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "cli/commands.h"
#include "cli/csv/number.h"
#include "cli/csv/workbook.h"
#include "cli/multisig/multisig.h"
#include "cli/tx_warnings.h"
#include "modules/bank/cli/import/import.h"

#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#define ARENA_MAX (16 * (size_t)VT_SHEET_BYTES_MAX)

static int read_chain(struct vt_import *im)
{
    struct vt_cli *cli = im->cli;
    const char *fee = vt_cli_text(cli, "fee");
    struct vt_err err = VT_ERR_INIT;
    struct vt_amount least;
    const char *fee_min;
    uint32_t decimals;

    if (vt_cli_chain_status(cli, vt_cli_chain(cli), &im->status) != 0 ||
        vt_cli_check_rules(cli, vt_cli_chain(cli), im->status) != 0 ||
        vt_import_asset(im, NULL, vt_json_text_or(im->status, "gas.symbol", ""),
                        &im->gas) != 0) {
        return cli->exit_code;
    }
    fee_min = vt_json_text_or(im->status, "gas.fee_min", "0");
    decimals = im->gas == NULL ? 0 : im->gas->asset.decimals;
    if (im->gas == NULL ||
        vt_json_get_hash(im->status, "chain_id", &im->chain_id, &err) !=
            VT_OK ||
        vt_amount_parse(fee_min, decimals, &least, &err) != VT_OK ||
        vt_amount_parse(vt_cli_gas_price(im->status), decimals, &im->gas_price,
                        &err) != VT_OK) {
        return vt_cli_bad_answer(cli, "chain.status", &err);
    }
    im->fee = least;
    if (fee[0] != '\0' &&
        vt_typed_amount(fee, decimals, &im->fee, &err) != VT_OK) {
        return vt_cli_bad_input(cli, "--fee: %s", err.text);
    }
    return vt_amount_cmp(im->fee, least) >= 0
               ? 0
               : vt_cli_bad_input(
                     cli, "--fee is below the chain's minimum of %s", fee_min);
}

static int refuse_sheet(struct vt_import *im, vt_status status,
                        const struct vt_err *err)
{
    char cause[sizeof err->text];

    vt_utf8_clean(vt_view_str(err->text), cause, sizeof cause);
    return status == VT_E_NOMEM
               ? vt_cli_no_memory(im->cli)
               : vt_cli_bad_input(im->cli, "%s:%s", im->path, cause);
}

static int read_csv(struct vt_import *im, struct vt_view raw)
{
    struct vt_cli *cli = im->cli;
    struct vt_buf text = VT_BUF_INIT(3 * (size_t)VT_SHEET_BYTES_MAX + 1);
    struct vt_err err = VT_ERR_INIT;
    const char *encoding = vt_cli_text(cli, "encoding");
    vt_status status;

    if (vt_cli_given(cli, "sheet")) {
        (void)vt_cli_usage(cli, "%s is no workbook, so leave out --sheet",
                           im->path);
    } else if (raw.len >= 4 && memcmp(raw.ptr, "\xd0\xcf\x11\xe0", 4) == 0) {
        (void)vt_cli_bad_input(
            cli,
            "%s: is a workbook in the old .xls format or with a password; save "
            "it as .xlsx without one, or as CSV",
            im->path);
    } else if (vt_text_decode_as(im->path, raw,
                                 encoding[0] == '\0' ? NULL : encoding, 0,
                                 &text, &err) != VT_OK) {
        (void)vt_cli_bad_input(cli,
                               "%s, or name its encoding, as in --encoding "
                               "GB18030 or --encoding Windows-1252",
                               err.text);
    } else if ((status = vt_sheet_read(vt_buf_view(&text), &im->columns,
                                       &im->sheet, &err)) != VT_OK) {
        (void)refuse_sheet(im, status, &err);
    }
    vt_buf_fini(&text);
    return cli->exit_code;
}

static int read_file(struct vt_import *im)
{
    struct vt_cli *cli = im->cli;
    struct vt_buf raw = VT_BUF_INIT(VT_SHEET_BYTES_MAX);
    struct vt_err err = VT_ERR_INIT;
    const int error = vt_file_read(im->path, &raw);
    vt_status status;

    vt_hash_plain(raw.data, raw.len, &im->digest);
    if (error == EFBIG) {
        (void)vt_cli_bad_input(cli, "%s: is larger than %u MiB; split it",
                               im->path, (unsigned)(VT_SHEET_BYTES_MAX >> 20));
    } else if (error != 0) {
        (void)vt_cli_bad_input(cli, "%s: %s", im->path, strerror(error));
    } else if (!vt_workbook_is(vt_buf_view(&raw))) {
        (void)read_csv(im, vt_buf_view(&raw));
    } else if ((status = vt_workbook_read(
                    vt_buf_view(&raw), vt_cli_text(cli, "sheet"), &im->columns,
                    &im->sheet, &err)) != VT_OK) {
        (void)refuse_sheet(im, status, &err);
    }
    vt_buf_fini(&raw);
    return cli->exit_code;
}

/* The options that say how the file is meant. */
static int read_options(struct vt_import *im)
{
    struct vt_cli *cli = im->cli;
    const char *decimal = vt_cli_text(cli, "decimal");
    const char *scale = vt_cli_text(cli, "scale");
    struct vt_err err = VT_ERR_INIT;

    if (strcmp(decimal, "auto") != 0) {
        im->decimal_mark = strcmp(decimal, "point") == 0 ? '.' : ',';
    }
    if (vt_csv_number(scale, '\0', im->scale, NULL) != VT_OK ||
        strpbrk(im->scale, "123456789") == NULL) {
        return vt_cli_usage(
            cli,
            "--scale: '%.40s' is not a plain number above zero; "
            "write 0.01 or 1000, for example, and 1.2500 for 1.250",
            scale);
    }
    if (vt_cli_flag(cli, "new_batch") && !vt_cli_has_request_id(cli)) {
        return vt_cli_usage(cli, "--new-batch needs --request-id; without a "
                                 "key, give --batch a new name");
    }
    return vt_sheet_columns_parse(vt_cli_text(cli, "columns"), &im->columns,
                                  &err) == VT_OK
               ? 0
               : vt_cli_usage(cli, "--columns: %s", err.text);
}

static int open_key(struct vt_import *im)
{
    const char *name = vt_cli_text(im->cli, "key");

    if (vt_cli_account_exists(im->cli, name)) {
        return vt_cli_usage(im->cli,
                            "'%.60s' is a multisig account; transfer the total "
                            "to a single key, and import with that",
                            name);
    }
    if (vt_cli_key_open(im->cli, name, 0, &im->key) != 0) {
        return im->cli->exit_code;
    }
    vt_import_address(im, &im->key.account, im->sender);
    return 0;
}

/* Everything up to the question; nothing is sent. */
static int prepare(struct vt_import *im)
{
    struct vt_cli *cli = im->cli;
    size_t row_problems;

    if (read_options(im) != 0 || read_chain(im) != 0 || read_file(im) != 0 ||
        open_key(im) != 0 || vt_import_check(im) != 0 ||
        vt_cli_request_id_check(cli) != 0) {
        return cli->exit_code;
    }
    row_problems = im->problems.count;
    /* A row with a problem would seem to be missing from the file. */
    if (vt_import_open_batch(im) != 0 ||
        (row_problems == 0 && vt_import_assign_ids(im) != 0) ||
        vt_import_plan(im) != 0 ||
        (row_problems == 0 && vt_import_compare(im) != 0)) {
        return cli->exit_code;
    }
    return im->problems.count == 0
               ? 0
               : vt_cli_bad_input(cli, "%s has %zu problem%s; nothing was sent",
                                  im->path, im->problems.count,
                                  im->problems.count == 1 ? "" : "s");
}

static int confirm(struct vt_import *im)
{
    if (vt_cli_flag(im->cli, "yes")) {
        return 0;
    }
    if (isatty(STDIN_FILENO) != 1) {
        return vt_cli_usage(im->cli, "nothing was sent: there is no terminal "
                                     "to ask for confirmation, so add --yes");
    }
    if (im->cli->json) {
        vt_import_print_plan(im);
    }
    return vt_cli_confirm(im->cli, "Send them?");
}

static void list_failures(struct vt_import *im)
{
    im->warnings.count = im->cli->json ? im->warnings.count : 0;
    for (size_t i = 0; i < im->row_count; i++) {
        const struct vt_attempt *a =
            vt_import_journal_find(&im->journal, &im->rows[i].id);

        if (a != NULL && a->state == VT_ATTEMPT_FAILED) {
            vt_import_problem(im, im->rows[i].record, VT_FIELDS,
                              "the transaction failed with %s", a->text);
        }
    }
    vt_import_print_findings(im);
}

static int send_rows(struct vt_import *im)
{
    struct vt_cli *cli = im->cli;
    const int code = vt_import_send(im);
    const struct vt_import_counts counts = vt_import_count(im);
    char name[sizeof cli->code];

    list_failures(im);
    if (!cli->json) {
        (void)printf("rows: %zu done, %zu failed, %zu pending, %zu unsent\n",
                     counts.done, counts.failed, counts.pending, counts.unsent);
    }
    if (code != 0 && (strcmp(cli->code, "request_conflict") == 0 ||
                      strcmp(cli->code, "other_period") == 0)) {
        return code;
    }
    if (code != 0) {
        memcpy(name, cli->code, sizeof name);
        return vt_cli_fail(cli, code, name,
                           "%.800s. Run the same command again to continue; "
                           "pending rows may still be executed, so do not pay "
                           "them in another way",
                           cli->message);
    }
    return counts.failed == 0
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "rows_failed",
                             "%zu of the rows failed and had no effect but "
                             "their fees; remove the cause, and send them "
                             "in a file of their own as a new batch",
                             counts.failed);
}

static int open_result(struct vt_import *im, FILE **out)
{
    const char *path = vt_cli_text(im->cli, "result");
    struct stat result;
    struct stat input;

    if (path[0] == '\0') {
        return 0;
    }
    if (stat(path, &result) == 0 && stat(im->path, &input) == 0 &&
        result.st_dev == input.st_dev && result.st_ino == input.st_ino) {
        return vt_cli_usage(im->cli,
                            "--result would overwrite %s; choose "
                            "another file",
                            im->path);
    }
    *out = fopen(path, "we");
    return *out != NULL ? 0
                        : vt_cli_bad_input(im->cli, "--result %s: %s", path,
                                           strerror(errno));
}

/* The ledger forgets the outcomes that the settling has found. */
static int save_outcomes(struct vt_import *im)
{
    struct vt_err err = VT_ERR_INIT;

    return im->journal.unsaved.len == 0 ||
                   (vt_import_journal_attach(&im->journal, &err) == VT_OK &&
                    vt_import_journal_save(&im->journal, &err) == VT_OK)
               ? 0
               : vt_cli_fail_err(im->cli, &err);
}

static int execute(struct vt_import *im)
{
    struct vt_cli *cli = im->cli;
    const int is_finished = im->done_before == im->row_count;
    const int sends = !is_finished && !vt_cli_flag(cli, "dry_run");
    FILE *result = NULL;

    if (!cli->json) {
        vt_import_print_plan(im);
    }
    if ((sends && confirm(im) != 0) || open_result(im, &result) != 0) {
        return cli->exit_code;
    }
    if (sends) {
        (void)send_rows(im);
    } else if (!vt_cli_flag(cli, "dry_run")) {
        (void)save_outcomes(im);
    }
    if (!cli->json && is_finished) {
        (void)printf("nothing was sent, because every row is done; %s with a "
                     "new name pays them again\n",
                     vt_import_batch_option(im));
    } else if (!cli->json && !sends) {
        (void)puts("nothing was sent, because of --dry-run");
    }
    if (result != NULL) {
        int has_failed;

        vt_import_write_result(im, result);
        has_failed = ferror(result);
        if ((fclose(result) != 0 || has_failed) && cli->exit_code == 0) {
            (void)vt_cli_failed(cli,
                                "--result %s: %s; the same command writes it "
                                "again without sending a row twice",
                                vt_cli_text(cli, "result"), strerror(errno));
        }
    }
    return cli->exit_code;
}

static void release(struct vt_import *im)
{
    for (size_t i = 0; i < im->contract_count; i++) {
        vt_interface_free(im->contracts[i].interface);
    }
    vt_import_journal_close(&im->journal);
    if (im->lock >= 0) {
        (void)close(im->lock);
    }
    vt_target_close(im->target);
    vt_cli_key_free(&im->key);
    vt_json_free(im->status);
    vt_sheet_fini(&im->sheet);
    vt_arena_fini(&im->arena);
    vt_map_free(im->by_request);
    vt_free(im->places);
    vt_free(im->pending);
    vt_free(im->totals);
    vt_free(im->rows);
    vt_free(im);
}

static int vt_cmd_tx_import(struct vt_cli *cli)
{
    struct vt_import *im = vt_alloc(sizeof *im);
    struct vt_json_maker m;
    int is_planned;

    if (im == NULL) {
        return vt_cli_no_memory(cli);
    }
    im->cli = cli;
    im->path = vt_cli_arg(cli, 0);
    im->lock = im->journal.fd = -1;
    vt_arena_init(&im->arena, ARENA_MAX);
    is_planned = prepare(im) == 0;
    vt_import_print_findings(im);
    if (is_planned) {
        (void)execute(im);
    }
    vt_json_begin(&m);
    vt_json_put_members(&m, cli->details);
    if (is_planned) {
        vt_import_put_summary(im, &m);
    }
    vt_import_put_findings(im, &m);
    release(im);
    return vt_cli_report(cli, cli->exit_code, &m);
}

const struct vt_cli_command vt_cli_tx_import_commands[] = {
    {.path = "tx import",
     .summary = "send the payments and contract calls of a spreadsheet",
     .details = "The header names the columns: to, amount, asset and memo, and "
                "for calls contract, method, arg1, arg2 and so on. The whole "
                "file is checked before anything is sent, and it is refused "
                "if it has two readings. After an "
                "interruption, the same command continues and pays no row "
                "twice. Another machine also needs --batch or --same-batch.",
     .args = {FILE_ARG("FILE", "CSV or an .xlsx workbook")},
     .options =
         {CHAIN,
          KEY,
          KEYS,
          PASSWORD_FILE,
          FLAG("dry_run", "check the file and show its totals without sending"),
          FLAG("yes", "send without asking for confirmation"),
          PATH("result", "FILE", VT_COMPLETE_FILE,
               "write the outcome of each row as CSV"),
          STRING("batch", "NAME",
                 "each row is paid once per batch; the file's name without its "
                 "extension by default"),
          STRING("request_id", "KEY",
                 "name the batch by any key, and refuse rows that a recent "
                 "batch has sent"),
          DURATION(
              "request_expiry", "5m", "1ms..5m",
              "time until a row's transaction expires and is signed again"),
          FLAG("new_batch", "pay under a new --request-id although another "
                            "batch has sent the same rows"),
          FLAG("same_batch", "continue the batch although the file looks like "
                             "that of a new period"),
          STRING(
              "columns", "LIST",
              "what the columns are, such as 'amount=Net pay,ignore=Status'"),
          TEXT("scale", "1", "FACTOR", VT_COMPLETE_NONE,
               "multiplies each amount, whatever unit the file names: 0.01 for "
               "cents"),
          FLAG("ignore_totals",
               "pay the rows although a control total disagrees"),
          STRING("sheet", "NAME", "sheet of a workbook that has several"),
          OPTION("hidden_rows", VT_T_ENUM, 0, "stop", "stop|pay|skip", "CHOICE",
                 VT_COMPLETE_NONE,
                 "what to do with a workbook's hidden or struck-out rows"),
          FLAG("stored_values",
               "send a workbook's numbers although their format shows others"),
          STRING("asset", "ASSET",
                 "asset of the rows that name none; the token by default"),
          OPTION("decimal", VT_T_ENUM, 0, "auto", "auto|point|comma", "MARK",
                 VT_COMPLETE_NONE, "decimal mark of the file's numbers"),
          STRING("encoding", "NAME",
                 "encoding of a file that is not Unicode, such as GB18030 or "
                 "Windows-1252"),
          STRING("fee", "AMOUNT",
                 "fee of each row before gas; the chain's minimum by default"),
          DURATION("timeout", "60s", "1ms..24h",
                   "how long to wait while no transaction becomes final"),
          PLUGINS},
     .example = "vtchain tx import payments.csv --key alice --dry-run",
     .run = vt_cmd_tx_import,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
