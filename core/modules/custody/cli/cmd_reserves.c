/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_reserves.c - shows the networks and the reserves, and what governors do
 * to keep them whole.
 */
#include "modules/custody/cli/vault_args.h"

#include "cli/hooks.h"
#include "modules/custody/waits.h"
#include "net/loop.h"

#include <inttypes.h>

static void print_stalled(const struct vt_json *network)
{
    int has_stalled = 0;

    if (vt_json_u64_or(network, "payouts", 0) == 0 ||
        !vt_json_text_is(network, "ledger.model", "accounts")) {
        return;
    }
    VT_JSON_FOR (row, vt_json_at(network, "progress")) {
        if (vt_operator_is_stalled(
                vt_json_u64_or(row, "height", 0), vt_json_u64_or(row, "tip", 0),
                vt_json_u64_or(network, "ledger.depth", 0))) {
            has_stalled = 1;
            (void)printf("%s is stalled.\n",
                         vt_json_text_or(row, "account", ""));
        }
    }
    if (has_stalled) {
        (void)puts(VT_STALL_CURE);
    }
}

static void put_age(struct vt_json_maker *m, const char *key, uint64_t time_ms)
{
    const uint64_t now_ms = (uint64_t)vt_clock_wall_ms();
    char text[48] = "never";

    if (time_ms != 0) {
        (void)snprintf(text, sizeof text, "%" PRIu64 " min ago",
                       now_ms > time_ms ? (now_ms - time_ms) / 60000 : 0);
    }
    vt_json_put_text(m, key, text);
}

static void print_proposal(const struct vt_json *proposal)
{
    vt_json_show(
        proposal,
        vt_json_bool_or(proposal, "lapsed", 0)
            ? "The proposal of vault {number} has lapsed.\n"
            : "Vault {number} is proposed since {proposed_ms:date}. It "
              "gets no funds until all its operators have proven "
              "their keys.\n");
    VT_JSON_FOR (one, vt_json_at(proposal, "terms.operators")) {
        const char *account = vt_json_text_or(one, "account", "");
        const struct vt_json *own = NULL;

        VT_JSON_FOR (check, vt_json_at(proposal, "checks")) {
            own = vt_json_text_is(check, "account", account) ? check : own;
        }
        vt_json_show(own != NULL ? own : one,
                     own == NULL ? "  {account} has not proven its key.\n"
                     : vt_json_text_is(own, "problem", "")
                         ? "  {account} has proven its key.\n"
                         : "  {account} objects: {problem}\n");
    }
}

static void print_networks(const struct vt_json *networks)
{
    static const struct vt_column fields[] = {
        {"network", "ledger.name", 0},
        {"identity", "ledger.identity", 0},
        {"adapter", "ledger.adapter", 0},
        {"depth", "ledger.depth", 0},
        {"vault", "vault", 0},
        {"read up to", "height", 0},
        {"open payouts", "payouts", 0}};
    static const struct vt_column operators[] = {{"OPERATOR", "account", 0},
                                                 {"HAS READ", "height", 1},
                                                 {"HAS SEEN", "tip", 1},
                                                 {"REPORTED", "reported", 0}};

    if (vt_json_count(networks) == 0) {
        (void)puts(
            "no outside networks; see `vtchain help settlement network`");
    }
    for (size_t i = 0; i < vt_json_count(networks); i++) {
        const struct vt_json *one = vt_json_item(networks, i);

        (void)fputs(i == 0 ? "" : "\n", stdout);
        (void)vt_table_fields(one, VT_COLUMNS(fields), stdout);
        (void)vt_table_array(vt_json_at(one, "progress"), VT_COLUMNS(operators),
                             "no vault yet", stdout);
        print_stalled(one);
        if (vt_json_at(one, "proposal") != NULL) {
            print_proposal(vt_json_at(one, "proposal"));
        }
    }
}

static int put_network(struct vt_cli *cli, const struct vt_json *network,
                       struct vt_json_maker *m)
{
    SCOPED_JSON proposal = NULL;
    const int code = vt_cli_vault_proposal(
        cli, vt_json_u64_or(network, "number", 0), &proposal);
    const char *key = NULL;

    vt_json_open_object(m, NULL);
    for (size_t i = 0; i < vt_json_count(network); i++) {
        const struct vt_json *value = vt_json_member(network, i, &key);

        if (strcmp(key, "progress") != 0) {
            vt_json_put(m, key, value);
        }
    }
    vt_json_open_array(m, "progress");
    VT_JSON_FOR (row, vt_json_at(network, "progress")) {
        vt_json_open_object(m, NULL);
        vt_json_put_members(m, row);
        put_age(m, "reported", vt_json_u64_or(row, "time_ms", 0));
        vt_json_close(m);
    }
    vt_json_close(m);
    if (proposal != NULL) {
        vt_json_put_object(m, "proposal", MEMBERS_OF(proposal),
                           AS_BOOL("lapsed", vt_cli_has_lapsed(proposal)));
    }
    vt_json_close(m);
    return code;
}

static int cmd_networks(struct vt_cli *cli)
{
    SCOPED_JSON networks = NULL;
    struct vt_json_maker m;
    struct vt_json *rows;
    int code = vt_cli_scan(cli, "custody.networks", &networks, NO_MEMBERS);

    vt_json_begin_array(&m);
    for (size_t i = 0; code == 0 && i < vt_json_count(networks); i++) {
        code = put_network(cli, vt_json_item(networks, i), &m);
    }
    rows = vt_cli_made(cli, &m);
    if (code != 0) {
        vt_json_free(rows);
        return code;
    }
    return vt_cli_show(cli, rows, print_networks);
}

/* ---- reserves ------------------------------------------------------------ */

static int put_strays(struct vt_cli *cli, const struct vt_json *asset,
                      uint32_t decimals, struct vt_json_maker *m)
{
    const char *token = vt_json_text_or(asset, "terms.token", "");
    struct vt_amount sum = {0, 0};
    SCOPED_JSON strays = NULL;
    const int code = vt_cli_optional(
        cli,
        vt_cli_scan(cli, "custody.strays", &strays,
                    AS_JSON("network", vt_json_at(asset, "terms.network"))));

    VT_JSON_FOR (one, strays) {
        if (vt_json_text_is(one, "token", token)) {
            sum = vt_amount_add_or_max(sum,
                                       vt_json_amount_or_zero(one, "units", 0));
        }
    }
    if (strays != NULL) {
        vt_json_put_amount(m, "strays", sum, decimals);
    }
    return code;
}

static int put_debts(struct vt_cli *cli, const struct vt_hash *id,
                     struct vt_json_maker *m)
{
    SCOPED_JSON debts = NULL;
    const int code = vt_cli_optional(
        cli, vt_cli_scan(cli, "custody.debts", &debts, AS_HASH("asset", id)));

    if (debts != NULL) {
        vt_json_put(m, "debts", debts);
    }
    return code;
}

static int is_covered(const struct vt_json *debt)
{
    return vt_json_text_or(debt, "creditor", NULL) != NULL;
}

static int put_findings(struct vt_cli *cli, const struct vt_json *asset,
                        uint32_t decimals, struct vt_json_maker *m)
{
    SCOPED_JSON balance = NULL;
    SCOPED_JSON proposal = NULL;
    struct vt_hash id = {{0}};

    (void)vt_json_get_hash(asset, "asset", &id, NULL);
    if (vt_cli_asset_proposal(cli, &id, &proposal) != 0 ||
        vt_cli_optional(cli, vt_cli_look_up(cli, "custody.balance", &balance,
                                            AS_HASH("asset", &id))) != 0) {
        return cli->exit_code;
    }
    if (vt_json_u64_or(balance, "time_ms", 0) != 0) {
        vt_json_put_amount(m, "outside",
                           vt_json_amount_or_zero(balance, "found", 0),
                           decimals);
        vt_json_put_amount(m, "surplus",
                           vt_json_amount_or_zero(balance, "surplus", 0),
                           decimals);
    }
    vt_json_put_text(m, "state",
                     proposal == NULL                     ? "open"
                     : vt_cli_objection(proposal) == NULL ? "unchecked"
                                                          : "refused");
    if (proposal != NULL) {
        vt_json_put(m, "checks", vt_json_at(proposal, "checks"));
    }
    return put_debts(cli, &id, m) != 0 ? cli->exit_code
                                       : put_strays(cli, asset, decimals, m);
}

/* The supply comes from the bank, not from the books of custody. The bank lacks
 * an asset that has never been open. */
static int put_reserves(struct vt_cli *cli, const struct vt_json *asset,
                        struct vt_json_maker *m)
{
    const uint32_t decimals =
        (uint32_t)vt_json_u64_or(asset, "terms.decimals", 0);
    struct vt_amount found = vt_json_amount_or_zero(asset, "held", decimals);
    SCOPED_JSON issued = NULL;
    int code = vt_cli_query(cli, "asset.get", &issued,
                            AS_JSON("asset", vt_json_at(asset, "asset")));

    code = vt_amount_is_zero(found) ? vt_cli_optional(cli, code) : code;
    if (!vt_amount_sub(found,
                       vt_json_amount_or_zero(asset, "missing", decimals),
                       &found)) {
        found = vt_amount_u64(0);
    }
    vt_json_open_object(m, NULL);
    vt_json_put_members(m, asset);
    vt_json_put_text(m, "symbol", vt_json_text_or(asset, "terms.symbol", ""));
    vt_json_put_text(m, "issued", vt_json_text_or(issued, "supply", "0"));
    vt_json_put_amount(m, "found", found, decimals);
    put_age(m, "audited", vt_json_u64_or(asset, "audited_ms", 0));
    code = code != 0 ? code : put_findings(cli, asset, decimals, m);
    vt_json_close(m);
    return code;
}

static void explain_row(const struct vt_json *row)
{
    if (!vt_json_text_is(row, "state", "open")) {
        vt_json_show(row, vt_json_text_is(row, "state", "refused")
                              ? "\nAn operator refuses the terms of {symbol}. "
                                "The governors can correct them with `vtchain "
                                "settlement asset`.\n"
                              : "\nThe operators have not confirmed the terms "
                                "of {symbol} yet, so it is not open.\n");
    }
    VT_JSON_FOR (check, vt_json_at(row, "checks")) {
        vt_json_show(check, vt_json_text_is(check, "problem", "")
                                ? "  {account} confirms them.\n"
                                : "  {account} objects: {problem}\n");
    }
    VT_JSON_FOR (debt, vt_json_at(row, "debts")) {
        vt_json_show(debt, "\n{account} owes {amount} ");
        vt_json_show(row, "{symbol} ");
        vt_json_show(
            debt, is_covered(debt)
                      ? "to {creditor} for the undone deposit {number}.\n"
                      : "to the reserves for the undone deposit {number}.\n");
    }
    if (strcmp(vt_json_text_or(row, "surplus", "0"), "0") != 0) {
        vt_json_show(row,
                     "\nNothing explains {surplus} {symbol} in the vaults. On "
                     "a ledger with coins, such a coin becomes a stray deposit "
                     "without an account, which `vtchain settlement strays` "
                     "lists. The governors can give either to an account; see "
                     "`vtchain help settlement assign`.\n");
    }
}

static void print_reserves(const struct vt_json *rows)
{
    static const struct vt_column columns[] = {
        {"ASSET", "symbol", 0},    {"ISSUED", "issued", 1},
        {"DELAYED", "delayed", 1}, {"IN VAULTS", "found", 1},
        {"MISSING", "missing", 1}, {"COUNTED", "audited", 0},
        {"PAUSED", "paused", 0},   {"OUTSIDE", "outside", 1},
        {"SURPLUS", "surplus", 1}, {"STRAYS", "strays", 1}};

    (void)vt_table_array(rows, VT_COLUMNS(columns), "no outside assets",
                         stdout);
    VT_JSON_FOR (row, rows) {
        explain_row(row);
    }
}

/* The change of an undone payout is missing until that is mined again. */
static int report_missing(struct vt_cli *cli, const struct vt_json *row)
{
    const char *missing = vt_json_text_or(row, "missing", "");
    const char *symbol = vt_json_text_or(row, "symbol", "");
    SCOPED_JSON waits = NULL;

    if (vt_cli_waits(cli, NULL, &waits) != 0) {
        return cli->exit_code;
    }
    VT_JSON_FOR (one, waits) {
        if (vt_json_text_is(one, "reason", "undone") &&
            vt_json_text_is(one, "symbol", symbol)) {
            return vt_cli_failed(
                cli,
                "the vaults lack %s %s for now: a reorganisation has removed "
                "payout %" PRIu64
                ", which is being sent again, and its change returns with the "
                "next block that has it; see `vtchain settlement waiting`",
                missing, symbol, vt_json_u64_or(one, "number", 0));
        }
    }
    return vt_cli_failed(
        cli,
        "the vaults lack %s %s; the operators' logs name the loss, and "
        "`vtchain help settlement cover` says how to make it good",
        missing, symbol);
}

static int cmd_reserves(struct vt_cli *cli)
{
    SCOPED_JSON assets = NULL;
    SCOPED_JSON rows = NULL;
    struct vt_json_maker m;
    int code = vt_cli_scan(cli, "custody.assets", &assets, NO_MEMBERS);

    vt_json_begin_array(&m);
    for (size_t i = 0; code == 0 && i < vt_json_count(assets); i++) {
        code = put_reserves(cli, vt_json_item(assets, i), &m);
    }
    rows = vt_cli_made(cli, &m);
    if (code != 0 || rows == NULL ||
        vt_cli_show(cli, vt_json_hold(rows), print_reserves) != 0) {
        return cli->exit_code;
    }
    VT_JSON_FOR (row, rows) {
        if (!vt_json_text_is(row, "missing", "0")) {
            return report_missing(cli, row);
        }
        VT_JSON_FOR (debt, vt_json_at(row, "debts")) {
            if (!is_covered(debt)) {
                return vt_cli_failed(
                    cli,
                    "the reserves of %s lack the debts of undone deposits; see "
                    "`vtchain help settlement collect-debt` and `cover-debt`",
                    vt_json_text_or(row, "symbol", ""));
            }
        }
    }
    return 0;
}

/* ---- the readers that the schema names ----------------------------------- */

int vt_cli_read_outside_asset(struct vt_cli_form *form, const char *text,
                              void *out)
{
    const int code =
        vt_cli_outside_asset(form->cli, text, &form->asset, &form->context);

    *(struct vt_hash *)out = form->asset.id;
    return code;
}

int vt_cli_read_vault(struct vt_cli_form *form, const char *text, void *out)
{
    uint64_t vault = 0;
    const int code =
        vt_cli_number(form->cli, "vault", text, VT_VAULTS_MAX, &vault);

    *(uint32_t *)out = (uint32_t)vault;
    return code;
}

int vt_cli_read_coin(struct vt_cli_form *form, const char *text, void *out)
{
    uint8_t *coin = vt_arena_alloc(&form->arena, VT_OUTSIDE_ID_MAX);

    if (coin == NULL) {
        return vt_cli_no_memory(form->cli);
    }
    return text == NULL || text[0] == '\0' ||
                   vt_read_hex(text, coin, VT_OUTSIDE_ID_MAX, out)
               ? 0
               : vt_cli_bad_input(
                     form->cli,
                     "--coin: give the coin's id from an operator's log");
}

/* That of a sweep, whose asset and vault are read already. */
int vt_cli_read_fee_limit(struct vt_cli_form *form, const char *text, void *out)
{
    struct vt_tx_custody_sweep *p = form->record;
    struct vt_cli *cli = form->cli;
    struct vt_tx_custody_sweep first;
    SCOPED_JSON quote = NULL;
    SCOPED_JSON coins = NULL;
    struct vt_amount quoted;

    (void)text;
    if (vt_cli_fee_limit(cli, &form->asset, form->context, out) != 0 ||
        vt_cli_given(cli, "max_fee")) {
        return cli->exit_code;
    }
    if (vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_CUSTODY_SWEEP,
                             &first)) {
        p->fee_max = first.fee_max;
        return 0;
    }
    if (vt_cli_quote(cli, &p->asset, NULL, NULL, &quote) != 0 ||
        !vt_json_bool_or(quote, "live", 0) ||
        vt_cli_query(cli, "custody.coins", &coins, AS_HASH("asset", &p->asset),
                     AS_NUMBER("vault", p->vault),
                     AS_NUMBER("count", VT_PAYOUT_COINS_MAX)) != 0) {
        return cli->exit_code;
    }
    quoted = vt_amount_u64(VT_FEE_MARGIN *
                           (vt_json_u64_or(quote, "costs.base", 0) +
                            vt_json_u64_or(quote, "costs.input", 0) *
                                vt_json_count(vt_json_at(coins, "items")) +
                            vt_json_u64_or(quote, "costs.output", 0)));
    p->fee_max = vt_amount_cmp(quoted, p->fee_max) > 0 ? quoted : p->fee_max;
    return 0;
}

const struct vt_cli_command vt_cli_reserves_commands[] = {
    {.path = "settlement networks",
     .summary = "show the outside networks and how far their operators are",
     .options = {CHAIN},
     .example = "vtchain settlement networks",
     .run = cmd_networks,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement reserves",
     .summary = "compare what is issued with what the vaults hold",
     .details = "IN VAULTS is the part of the books that enough operators last "
                "found, with the payouts under way. OUTSIDE is all that they "
                "read from the outside ledger. Exits with 1 if anything is "
                "missing.",
     .options = {CHAIN},
     .example = "vtchain settlement reserves",
     .run = cmd_reserves,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
