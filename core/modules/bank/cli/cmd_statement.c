/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_statement.c - account statement: joins the pages of a period, and checks
 * that they add up.
 */
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/progress.h"
#include "cli/tx.h"
#include "modules/bank/cli/statement_formats.h"

#include <string.h>

#define PAGE_ENTRIES 500u
#define ENTRIES_MAX 100000u /* all are in memory until the last is checked */
#define DAY_MS INT64_C(86400000)
#define NO_TIME (-1)
#define TOKEN_ID                                                               \
    "0000000000000000000000000000000000000000000000000000000000000000"

struct reading {
    struct vt_cli *cli;
    int64_t from_ms, to_ms;
    struct vt_json_maker out;
    struct vt_cli_asset asset;
    uint64_t height;          /* when the first page was read */
    struct vt_amount balance; /* after the entries so far */
    uint64_t count;
    char next[48]; /* empty before the first page and after the last */
};

static int read_time(struct vt_cli *cli, const char *option, int64_t *out)
{
    struct vt_err err = VT_ERR_INIT;

    *out = NO_TIME;
    return !vt_cli_given(cli, option) ||
                   vt_typed_time(vt_cli_text(cli, option), out, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "--%s: %s%s", option, err.text,
                                  vt_ambiguity(&err));
}

/* A time has a colon, and a plain number counts milliseconds. */
static int is_day(const char *text)
{
    return strchr(text, ':') == NULL &&
           text[strspn(text, "0123456789 ")] != '\0';
}

static int read_period(struct reading *r)
{
    const char *to = vt_cli_text(r->cli, "to");

    if (read_time(r->cli, "from", &r->from_ms) != 0 ||
        read_time(r->cli, "to", &r->to_ms) != 0) {
        return r->cli->exit_code;
    }
    /* A day without a time belongs to the period, as on a bank's statement. */
    if (r->to_ms != NO_TIME && is_day(to)) {
        r->to_ms += DAY_MS;
    }
    return r->to_ms != NO_TIME && r->to_ms <= r->from_ms
               ? vt_cli_bad_input(
                     r->cli, "the period is empty: --to must lie after --from")
               : 0;
}

static void put_time(struct vt_json_maker *m, const char *key, int64_t time_ms)
{
    if (time_ms != NO_TIME) {
        vt_json_put_i64(m, key, time_ms);
    }
}

static int ask_page(const struct reading *r, struct vt_json **out)
{
    struct vt_cli *cli = r->cli;
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    vt_json_put_text(&m, "address", vt_cli_arg(cli, 0));
    put_time(&m, "from_ms", r->from_ms);
    put_time(&m, "to_ms", r->to_ms);
    vt_json_put_u64(&m, "count", PAGE_ENTRIES);
    if (r->next[0] != '\0') {
        vt_json_put_text(&m, "page", r->next);
    }
    vt_json_put_hash(&m, "asset", &r->asset.id);
    return vt_cli_call(cli, "account.statement", &m, 0, out);
}

static void begin_statement(struct reading *r, const struct vt_json *page)
{
    static const char *const copied[] = {"address",  "asset",  "symbol",
                                         "decimals", "height", "complete_from",
                                         "opening"};
    const int64_t first_ms =
        (int64_t)vt_json_u64_or(page, "complete_from_ms", 0);
    const int is_cut = first_ms > 0 && first_ms > r->from_ms;

    r->height = vt_json_u64_or(page, "height", 0);
    vt_json_put_text(&r->out, "chain", vt_cli_chain(r->cli));
    for (size_t i = 0; i < sizeof copied / sizeof copied[0]; i++) {
        vt_json_put(&r->out, copied[i], vt_json_at(page, copied[i]));
    }
    put_time(&r->out, "from_ms", is_cut ? first_ms : r->from_ms);
    put_time(&r->out, "to_ms", r->to_ms);
    if (is_cut) {
        vt_json_put_text(&r->out, "notice", "the node has no earlier entries");
    }
    vt_json_open_array(&r->out, "entries");
}

/* Returns 0 unless the entry continues the balance so far. */
static int follows(struct reading *r, const struct vt_json *entry)
{
    const char *units = vt_json_text_or(entry, "units", "");
    const int is_debit = units[0] == '-';
    struct vt_amount amount;
    struct vt_amount after;

    return vt_amount_parse(units + is_debit, 0, &amount, NULL) == VT_OK &&
           vt_json_get_amount(entry, "balance", r->asset.decimals, &after,
                              NULL) == VT_OK &&
           (is_debit ? vt_amount_sub : vt_amount_add)(r->balance, amount,
                                                      &r->balance) &&
           vt_amount_cmp(r->balance, after) == 0;
}

static int add_page(struct reading *r, const struct vt_json *page)
{
    const struct vt_json *entries = vt_json_at(page, "entries");
    struct vt_amount opening = {0, 0};
    int adds_up = vt_json_get_amount(page, "opening", r->asset.decimals,
                                     &opening, NULL) == VT_OK;

    if (r->next[0] == '\0') {
        begin_statement(r, page);
        r->balance = opening;
    }
    adds_up = adds_up && vt_amount_cmp(opening, r->balance) == 0;
    (void)snprintf(r->next, sizeof r->next, "%s",
                   vt_json_text_or(page, "next", ""));
    for (size_t i = 0; i < vt_json_count(entries) && adds_up; i++) {
        const struct vt_json *entry = vt_json_item(entries, i);

        /* A busy account would otherwise have no last page. */
        if (vt_json_u64_or(entry, "height", 0) > r->height) {
            r->next[0] = '\0';
            break;
        }
        adds_up = follows(r, entry);
        vt_json_put(&r->out, NULL, entry);
        r->count++;
    }
    if (!adds_up) {
        return vt_cli_failed(
            r->cli, "the node's entries do not add up; it may have pruned some "
                    "meanwhile, so try again, or ask another node");
    }
    return r->count > ENTRIES_MAX
               ? vt_cli_failed(r->cli,
                               "the period has more than %u entries; choose a "
                               "shorter one with --from and --to",
                               ENTRIES_MAX)
               : 0;
}

/* Returns NULL with the command's error set. */
static struct vt_json *read_statement(struct reading *r)
{
    struct vt_json *statement = NULL;
    struct vt_progress progress;
    int code;

    vt_json_begin(&r->out);
    vt_progress_begin(&progress, r->cli, "reading", 0, "entries");
    do {
        struct vt_json *page = NULL;

        code = ask_page(r, &page);
        code = code != 0 ? code : add_page(r, page);
        vt_json_free(page);
        vt_progress_update(&progress, r->count);
    } while (code == 0 && r->next[0] != '\0');
    vt_progress_end(&progress);
    if (code != 0) {
        (void)vt_json_end(&r->out, &statement);
        vt_json_free(statement);
        return NULL;
    }
    vt_json_close(&r->out);
    vt_json_put_amount(&r->out, "closing", r->balance, r->asset.decimals);
    return vt_cli_made(r->cli, &r->out);
}

static int print_statement(struct vt_cli *cli, const struct vt_json *statement)
{
    const char *format = vt_cli_text(cli, "format");

    if (strcmp(format, "csv") == 0) {
        vt_statement_print_csv(
            statement, strcmp(vt_cli_text(cli, "decimal"), "comma") == 0);
    } else if (strcmp(format, "html") == 0) {
        vt_statement_print_html(statement);
    } else if (vt_statement_print_text(statement) != VT_OK) {
        return vt_cli_no_memory(cli);
    }
    return 0;
}

static int vt_cmd_account_statement(struct vt_cli *cli)
{
    struct reading r = {.cli = cli};
    struct vt_address address;
    struct vt_json *statement;
    int code;

    if (cli->json && vt_cli_given(cli, "format")) {
        return vt_cli_usage(cli, "give either --json or --format");
    }
    if (vt_cli_address(cli, vt_cli_arg(cli, 0), &address) != 0 ||
        read_period(&r) != 0 ||
        vt_cli_asset_get(cli,
                         vt_cli_given(cli, "asset") ? vt_cli_text(cli, "asset")
                                                    : TOKEN_ID,
                         &r.asset) != 0) {
        return cli->exit_code;
    }
    statement = read_statement(&r);
    if (statement == NULL) {
        return cli->exit_code;
    }
    if (cli->json) {
        return vt_cli_emit(cli, statement);
    }
    code = print_statement(cli, statement);
    vt_json_free(statement);
    return code;
}

const struct vt_cli_command vt_cli_statement_commands[] = {
    {.path = "account statement",
     .summary = "list the credits and debits of an address, with its balances",
     .details = "Lists every change of one balance, the oldest first, at most "
                "100,000. Times without a zone are UTC. "
                "Needs an indexing node: `coordinator` in [node] roles.",
     .args = {ARG("ADDRESS", "vt1... or vs1...")},
     .options = {CHAIN,
                 STRING("asset", "ASSET",
                        "symbol, id or ISSUER/SYMBOL; the token by default"),
                 STRING("from", "DATE",
                        "first day, such as 2030-01-01, or the time at which "
                        "the period begins"),
                 STRING("to", "DATE",
                        "last day, or the time at which the period ends"),
                 OPTION("format", VT_T_ENUM, 0, "text", "text|csv|html",
                        "FORMAT", VT_COMPLETE_NONE,
                        "html is a page for printing"),
                 OPTION("decimal", VT_T_ENUM, 0, "point", "point|comma", "MARK",
                        VT_COMPLETE_NONE,
                        "decimal mark in CSV; with a comma, semicolons "
                        "separate the cells")},
     .example =
         "vtchain account statement " EXAMPLE_ADDRESS " --from 2020-01-01",
     .run = vt_cmd_account_statement,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
