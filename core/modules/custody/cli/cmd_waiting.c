/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_waiting.c - an account's deposits and withdrawals, and why those that are
 * not finished wait.
 */
#include "modules/custody/cli/lookup.h"

/* Shows the template if the wait has this member. */
static void show_if(const struct vt_json *wait, const char *member,
                    const char *template)
{
    if (!vt_json_is_null(vt_json_at(wait, member))) {
        vt_json_show(wait, template);
    }
}

static void print_wait(const struct vt_json *wait)
{
    vt_json_show(wait, "{kind}");
    show_if(wait, "number", " {number}");
    show_if(wait, "amount", " of {amount} {symbol}");
    if (vt_json_at(wait, "amount") == NULL) {
        show_if(wait, "units", " of {units} units");
        show_if(wait, "token", " of the token {token}");
    }
    vt_json_show(wait, " on {network_name}");
    (void)puts(vt_json_bool_or(wait, "late", 0) ? ", LATE" : "");
    vt_json_show(wait, "  reason         {text} ({reason})\n");
    show_if(wait, "problem", "  operator says  {problem}\n");
    show_if(wait, "account", "  account        {account}\n");
    show_if(wait, "to", "  to             {to}\n");
    show_if(wait, "batch", "  batch          {batch}\n");
    show_if(wait, "reference", "  transaction    {reference}\n");
    show_if(wait, "confirmations",
            "  confirmations  {confirmations} of {confirmations_needed}\n");
    show_if(wait, "reporter", "  seen by        {reporter}\n");
    show_if(wait, "since_ms", "  since          {since_ms:date}\n");
    show_if(wait, "forward", "  forward        {forward}\n");
    show_if(wait, "back", "  back           {back}\n");
}

static void print_waits(const struct vt_json *waits)
{
    for (size_t i = 0; i < vt_json_count(waits); i++) {
        (void)fputs(i == 0 ? "" : "\n", stdout);
        print_wait(vt_json_item(waits, i));
    }
    if (vt_json_count(waits) == 0) {
        (void)puts("nothing waits");
    }
}

static int cmd_waiting(struct vt_cli *cli)
{
    const char *who = vt_cli_arg(cli, 0);
    SCOPED_JSON waits = NULL;
    struct vt_address account;
    struct vt_json_maker m;

    if ((who != NULL && vt_cli_key_or_address(cli, who, &account) != 0) ||
        vt_cli_scan(cli, "custody.waiting", &waits,
                    AS_ADDRESS(who != NULL ? "address" : NULL, &account)) !=
            0) {
        return cli->exit_code;
    }
    vt_json_begin_array(&m);
    VT_JSON_FOR (one, waits) {
        if (!vt_cli_flag(cli, "late") || vt_json_bool_or(one, "late", 0)) {
            vt_json_put(&m, NULL, one);
        }
    }
    return vt_cli_show(cli, vt_cli_made(cli, &m), print_waits);
}

static void print_history(const struct vt_json *answer)
{
    static const struct vt_column deposits[] = {
        {"DEPOSIT", "number", 1},
        {"AMOUNT", "amount", 1},
        {"ASSET", "symbol", 0},
        {"STATE", "state", 0},
        {"TRANSACTION", "reference", 0}};
    static const struct vt_column payouts[] = {
        {"WITHDRAWAL", "number", 1}, {"AMOUNT", "amount", 1},
        {"ASSET", "symbol", 0},      {"FEE", "fee", 1},
        {"STATE", "progress", 0},    {"TO", "to", 0},
        {"KIND", "kind", 0},         {"TRANSACTION", "reference", 0}};
    const struct vt_json *waits = vt_json_at(answer, "waiting");

    (void)vt_table_array(vt_json_at(answer, "deposits"), VT_COLUMNS(deposits),
                         "no deposits", stdout);
    VT_JSON_FOR (one, vt_json_at(answer, "deposits")) {
        if (vt_json_text_is(one, "state", "undone")) {
            vt_json_show(one, "A reorganisation has removed deposit {number}. "
                              "It gets a new number if it is mined again.\n");
        }
    }
    (void)putchar('\n');
    (void)vt_table_array(vt_json_at(answer, "withdrawals"), VT_COLUMNS(payouts),
                         "no withdrawals", stdout);
    if (vt_json_count(waits) > 0) {
        (void)putchar('\n');
        print_waits(waits);
    }
}

/* A merge or a sweep moves the vaults' funds, and costs its owner only its fee.
 */
static const char *kind_of(const struct vt_json *payout)
{
    const uint64_t to_vault = vt_json_u64_or(payout, "to_vault", 0);

    return to_vault == 0                                    ? "withdrawal"
           : to_vault == vt_json_u64_or(payout, "vault", 0) ? "merge"
                                                            : "sweep";
}

/* The row of an unlisted token's return, whose asset only pays the fee. */
static void put_token_row(struct vt_json_maker *m, const struct vt_json *payout,
                          const char *progress)
{
    char fee[96];

    (void)snprintf(fee, sizeof fee, "%s %s", vt_json_text_or(payout, "fee", ""),
                   vt_json_text_or(payout, "symbol", ""));
    vt_json_put_object(
        m, NULL, AS_JSON("number", vt_json_at(payout, "number")),
        AS_TEXT("amount", "all"), AS_TEXT("symbol", "unlisted token"),
        AS_TEXT("fee", fee), AS_TEXT("progress", progress),
        AS_JSON("to", vt_json_at(payout, "to")), AS_TEXT("kind", "return"),
        AS_JSON("reference", vt_json_at(payout, "reference")));
}

/* The entry of an undone payout stays paid while it is sent again. */
static const char *progress_of(const struct vt_json *payout,
                               const struct vt_json *waits)
{
    bool is_found = false;

    VT_JSON_FOR (wait, waits) {
        is_found |= vt_json_text_is(wait, "reason", "undone") &&
                    !vt_json_text_is(wait, "kind", "deposit") &&
                    !vt_json_text_is(wait, "kind", "stray") &&
                    vt_json_u64_or(wait, "number", 0) ==
                        vt_json_u64_or(payout, "number", 0);
    }
    return is_found ? "sending" : vt_json_text_or(payout, "state", "");
}

static int cmd_history(struct vt_cli *cli)
{
    SCOPED_JSON deposits = NULL;
    SCOPED_JSON payouts = NULL;
    SCOPED_JSON waits = NULL;
    struct vt_address account;
    struct vt_json_maker m;

    if (vt_cli_key_or_address(cli, vt_cli_arg(cli, 0), &account) != 0 ||
        vt_cli_scan(cli, "custody.deposits", &deposits,
                    AS_ADDRESS("account", &account)) != 0 ||
        vt_cli_scan(cli, "custody.payouts", &payouts,
                    AS_ADDRESS("owner", &account)) != 0 ||
        vt_cli_waits(cli, &account, &waits) != 0) {
        return cli->exit_code;
    }
    vt_json_begin(&m);
    vt_json_put(&m, "deposits", deposits);
    vt_json_open_array(&m, "withdrawals");
    VT_JSON_FOR (one, payouts) {
        if (!cli->json && vt_json_text_is(one, "amount", "0") &&
            !vt_json_text_is(one, "to", "")) {
            put_token_row(&m, one, progress_of(one, waits));
        } else {
            vt_json_put_object(&m, NULL, MEMBERS_OF(one),
                               AS_TEXT("kind", kind_of(one)),
                               AS_TEXT("progress", progress_of(one, waits)));
        }
    }
    vt_json_close(&m);
    if (waits != NULL) {
        vt_json_put(&m, "waiting", waits);
    }
    return vt_cli_show(cli, vt_cli_made(cli, &m), print_history);
}

const struct vt_cli_command vt_cli_waiting_commands[] = {
    {.path = "settlement waiting",
     .summary = "show why deposits and withdrawals are not finished",
     .args = {OPTIONAL_ARG("ACCOUNT",
                           "an address, or the name of a key; all by default")},
     .options = {FLAG("late", "only those that are late"), CHAIN, KEYS},
     .example = "vtchain settlement waiting --late",
     .run = cmd_waiting,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement history",
     .summary = "list the deposits and withdrawals of an account",
     .args = {ARG("ACCOUNT", "an address, or the name of a key")},
     .options = {CHAIN, KEYS},
     .example = "vtchain settlement history " EXAMPLE_ADDRESS,
     .run = cmd_history,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
