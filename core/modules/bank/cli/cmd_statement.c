/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_statement.c - account statement, which joins the pages of a period and
 * checks that they add up, and account verify-statement.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/progress.h"
#include "cli/scoped.h"
#include "cli/tx.h"
#include "cli/tx_proof.h"
#include "modules/bank/cli/export/postings.h"
#include "modules/bank/cli/holds.h"
#include "modules/bank/cli/statement_check.h"
#include "modules/bank/cli/statement_formats.h"
#include "modules/bank/cli/statement_proof.h"
#include "net/loop.h"

#include <string.h>

#define PAGE_ENTRIES 500u
#define ENTRIES_MAX 100000u /* all are in memory until the last is checked */
#define HOLD_PAGES_MAX 20u
#define DAY_MS INT64_C(86400000)
/* Less is a year, a day without hyphens or a Unix time in seconds. */
#define EARLIEST_MS INT64_C(100000000000)
#define NO_TIME (-1)
#define TOKEN_ID                                                               \
    "0000000000000000000000000000000000000000000000000000000000000000"

struct reading {
    struct vt_cli *cli;
    struct vt_address address;
    int64_t from_ms, to_ms;
    struct vt_json_maker out;
    struct vt_cli_asset asset;
    unsigned entries_max;
    int wants_holds;
    uint64_t
        height; /* that a proof has, or else when the first page was read */
    struct vt_amount balance; /* after the entries so far */
    uint64_t count;
    int has_more; /* 0 before the first page and after the last */
};

static int read_time(struct vt_cli *cli, const char *option, int64_t *out,
                     int *is_day)
{
    const char *text = vt_cli_text(cli, option);
    struct vt_err err = VT_ERR_INIT;
    int64_t number;

    *out = NO_TIME;
    if (!vt_cli_given(cli, option)) {
        return 0;
    }
    if (vt_typed_i64(text, &number, NULL) == VT_OK && number > 0 &&
        number < EARLIEST_MS) {
        return vt_cli_bad_input(cli,
                                "--%s: a number counts milliseconds, so '%s' "
                                "is long ago; write a day as 2030-01-31",
                                option, text);
    }
    return vt_typed_day_or_time(text, out, is_day, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "--%s: %s%s", option, err.text,
                                  vt_ambiguity(&err));
}

static int read_period(struct reading *r)
{
    int is_day = 0;

    if (read_time(r->cli, "from", &r->from_ms, &is_day) != 0 ||
        read_time(r->cli, "to", &r->to_ms, &is_day) != 0) {
        return r->cli->exit_code;
    }
    /* A day without a time belongs to the period, as on a bank's statement. */
    if (r->to_ms != NO_TIME && is_day) {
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

static void begin_statement(struct reading *r, const struct vt_json *page)
{
    static const char *const copied[] = {
        "address", "asset", "symbol", "decimals", "complete_from", "opening"};
    static const char *const optional[] = {"label", "origin_chain"};
    const int64_t first_ms =
        (int64_t)vt_json_u64_or(page, "complete_from_ms", 0);
    const int is_cut = first_ms > 0 && first_ms > r->from_ms;

    if (r->height == 0) {
        r->height = vt_json_u64_or(page, "height", 0);
    }
    vt_json_put_text(&r->out, "chain", vt_cli_chain(r->cli));
    vt_json_put_u64(&r->out, "height", r->height);
    for (size_t i = 0; i < sizeof copied / sizeof copied[0]; i++) {
        vt_json_put(&r->out, copied[i], vt_json_at(page, copied[i]));
    }
    for (size_t i = 0; i < sizeof optional / sizeof optional[0]; i++) {
        if (vt_json_at(page, optional[i]) != NULL) {
            vt_json_put(&r->out, optional[i], vt_json_at(page, optional[i]));
        }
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

    if (!r->has_more) {
        begin_statement(r, page);
        r->balance = opening;
    }
    adds_up = adds_up && vt_amount_cmp(opening, r->balance) == 0;
    r->has_more = vt_json_text_or(page, "next", "")[0] != '\0';
    for (size_t i = 0; i < vt_json_count(entries) && adds_up; i++) {
        const struct vt_json *entry = vt_json_item(entries, i);

        /* A busy account would otherwise have no last page. */
        if (vt_json_u64_or(entry, "height", 0) > r->height) {
            r->has_more = 0;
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
    return r->count > r->entries_max
               ? vt_cli_failed(r->cli,
                               "the period has more than %u entries; choose a "
                               "shorter one with --from and --to",
                               r->entries_max)
               : 0;
}

static void put_holds(struct reading *r, const struct vt_json *list)
{
    struct vt_amount held = {0, 0};

    vt_json_open_array(&r->out, "holds");
    VT_JSON_FOR (hold, vt_json_at(list, "items")) {
        struct vt_amount amount;
        struct vt_hash asset;

        if (vt_json_get_hash(hold, "asset", &asset, NULL) == VT_OK &&
            vt_hash_eq(&asset, &r->asset.id) &&
            vt_json_get_amount(hold, "amount", r->asset.decimals, &amount,
                               NULL) == VT_OK) {
            vt_json_put(&r->out, NULL, hold);
            held = vt_amount_add_or_max(held, amount);
        }
    }
    vt_json_close(&r->out);
    vt_json_put_amount(&r->out, "held", held, r->asset.decimals);
    vt_json_put_u64(&r->out, "held_at", vt_json_u64_or(list, "height", 0));
}

/* The holds come from newer states than the closing balance, so funds that
 * have moved in between are in both or in neither. The entries are right
 * without the holds, so no error here fails the statement. */
static void add_holds(struct reading *r, const char *asset)
{
    SCOPED_JSON holds = NULL;
    SCOPED_JSON newest = NULL;
    const struct vt_json *entry;

    if (vt_cli_read_holds(r->cli, &r->address, HOLD_PAGES_MAX, &holds) != 0 ||
        vt_cli_query(r->cli, "account.statement", &newest,
                     AS_ADDRESS("address", &r->address),
                     IF_TEXT("asset", asset), AS_NUMBER("count", 1),
                     AS_BOOL("newest_first", 1)) != 0) {
        vt_cli_forget_error(r->cli);
        vt_json_put_text(&r->out, "holds_notice",
                         "holds are not shown; try vtchain account holds");
        return;
    }
    put_holds(r, holds);
    entry = vt_json_item(vt_json_at(newest, "entries"), 0);
    if (vt_json_u64_or(entry, "height", 0) > r->height) {
        vt_json_put_text(&r->out, "holds_notice",
                         "the balance has changed since; do not add the holds "
                         "to it");
    }
}

/* Returns NULL with the command's error set. */
static struct vt_json *read_statement(struct reading *r)
{
    char asset[2 * VT_HASH_LEN + 1];
    const struct vt_entries_query query = {.account = &r->address,
                                           .asset = asset,
                                           .from_ms = r->from_ms,
                                           .to_ms = r->to_ms,
                                           .count = PAGE_ENTRIES};
    SCOPED_JSON page = NULL;
    struct vt_json *statement = NULL;
    struct vt_progress progress;
    int code;

    vt_hex_encode(r->asset.id.b, VT_HASH_LEN, asset);
    vt_json_begin(&r->out);
    vt_progress_begin(&progress, r->cli, "reading", 0, "entries");
    do {
        code = vt_entries_turn_page(r->cli, &query, &page);
        code = code != 0 ? code : add_page(r, page);
        vt_progress_update(&progress, r->count);
    } while (code == 0 && r->has_more);
    vt_progress_end(&progress);
    if (code != 0) {
        (void)vt_json_end(&r->out, &statement);
        vt_json_free(statement);
        return NULL;
    }
    vt_json_close(&r->out);
    vt_json_put_amount(&r->out, "closing", r->balance, r->asset.decimals);
    if (r->wants_holds) {
        add_holds(r, asset);
    }
    return vt_cli_made(r->cli, &r->out);
}

static int show_statement(struct vt_cli *cli, const struct vt_json *statement)
{
    const char *format = vt_cli_text(cli, "format");

    if (cli->json) {
        return vt_cli_emit(cli, vt_json_hold(statement));
    }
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

/* The period ends at the newest header, if it would go on beyond that. */
static int print_proof(struct reading *r)
{
    SCOPED_JSON anchor = NULL;
    SCOPED_JSON statement = NULL;
    struct vt_json *file = NULL;
    int64_t end_ms;

    if (vt_statement_anchor(r->cli, &r->asset.id, r->to_ms, &anchor) != 0) {
        return r->cli->exit_code;
    }
    end_ms = (int64_t)vt_json_u64_or(anchor, "time_ms", 0);
    r->height = vt_json_u64_or(anchor, "height", 0);
    r->from_ms = r->from_ms > 0 ? r->from_ms : NO_TIME;
    r->to_ms = r->to_ms != NO_TIME && r->to_ms < end_ms ? r->to_ms : end_ms;
    r->entries_max = VT_PROVEN_ENTRIES_MAX;
    if (r->from_ms >= r->to_ms) {
        return vt_cli_fail(r->cli, VT_EXIT_FAILED, "no_proof",
                           "the period begins after the newest block, so "
                           "nothing proves it yet; begin it earlier");
    }
    statement = read_statement(r);
    return statement == NULL ||
                   vt_statement_prove(r->cli, statement, anchor, &file) != 0
               ? r->cli->exit_code
               : vt_cli_emit(r->cli, file);
}

static int check_format(struct vt_cli *cli, int wants_proof)
{
    return (cli->json || wants_proof) && vt_cli_given(cli, "format")
               ? vt_cli_usage(cli, "give either %s or --format",
                              cli->json ? "--json" : "--proof")
               : 0;
}

static int vt_cmd_account_statement(struct vt_cli *cli)
{
    const int wants_proof = vt_cli_flag(cli, "proof");
    struct reading r = {.cli = cli, .entries_max = ENTRIES_MAX};
    SCOPED_JSON statement = NULL;

    if (check_format(cli, wants_proof) != 0 ||
        vt_cli_address(cli, vt_cli_arg(cli, 0), &r.address) != 0 ||
        read_period(&r) != 0 ||
        vt_cli_asset_get(cli,
                         vt_cli_given(cli, "asset") ? vt_cli_text(cli, "asset")
                                                    : TOKEN_ID,
                         &r.asset) != 0) {
        return cli->exit_code;
    }
    if (wants_proof) {
        return print_proof(&r);
    }
    /* The state has only the present holds, which say nothing about the past.
     */
    r.wants_holds = r.to_ms == NO_TIME || r.to_ms > vt_clock_wall_ms();
    statement = read_statement(&r);
    return statement == NULL ? cli->exit_code : show_statement(cli, statement);
}

static int verify(struct vt_cli *cli, const struct vt_json *file,
                  const struct vt_setup *setup, struct vt_follow *follow,
                  const void *context)
{
    struct vt_statement_ground ground = {.chain = setup->config->name,
                                         .rules = setup->rules};
    SCOPED_JSON statement = NULL;
    const struct vt_json *state = NULL;
    struct vt_err err = VT_ERR_INIT;

    (void)context;
    if (vt_json_get_object(file, "proof.state", &state, &err) != VT_OK) {
        return vt_cli_bad_input(cli,
                                "%s is no statement with a proof; make one "
                                "with `vtchain account statement --proof`",
                                vt_cli_arg(cli, 0));
    }
    if (vt_state_proof_header(state, ground.chain, follow, &ground.header,
                              &err) == VT_OK) {
        (void)vt_statement_check(file, &ground, &statement, &err);
    }
    if (statement == NULL) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "bad_proof",
                           "%s: the proof does not hold: %s",
                           vt_cli_arg(cli, 0), err.text);
    }
    vt_cli_note(cli, "the proof holds for chain %s", ground.chain);
    return show_statement(cli, statement);
}

static int vt_cmd_account_verify_statement(struct vt_cli *cli)
{
    return check_format(cli, 0) != 0 ? cli->exit_code
                                     : vt_cli_verify(cli, verify, NULL);
}

#define FORMAT                                                                 \
    OPTION("format", VT_T_ENUM, 0, "text", "text|csv|html", "FORMAT",          \
           VT_COMPLETE_NONE, "html is a page for printing")
#define DECIMAL                                                                \
    OPTION("decimal", VT_T_ENUM, 0, "point", "point|comma", "MARK",            \
           VT_COMPLETE_NONE,                                                   \
           "decimal mark in CSV; with a comma, semicolons separate the cells")

const struct vt_cli_command vt_cli_statement_commands[] = {
    {.path = "account statement",
     .summary = "list the credits and debits of an address, with its balances",
     .details =
         "Lists every change of one balance, the oldest first: at most "
         "100,000, or 10,000 with --proof. Times without a zone are UTC. "
         "A period that has not ended also shows the present holds. "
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
                 FORMAT, DECIMAL,
                 FLAG("proof", "print JSON with a proof, for `account "
                               "verify-statement`"),
                 TIMEOUT},
     .example =
         "vtchain account statement " EXAMPLE_ADDRESS " --from 2020-01-01",
     .run = vt_cmd_account_statement,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "account verify-statement",
     .summary =
         "verify a statement from `account statement --proof` and show it",
     .details =
         "Works offline. It proves both balances and each entry, and that no "
         "entry of the period is missing.",
     .args = {FILE_ARG("FILE", "the statement, - for standard input")},
     .options = {GENESIS, FORMAT, DECIMAL, RECOVERIES, PLUGINS},
     .example = "vtchain account verify-statement statement.json --genesis "
                "main.ini",
     .run = vt_cmd_account_verify_statement},
    {0}};
