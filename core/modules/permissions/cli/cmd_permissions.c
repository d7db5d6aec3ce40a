/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_permissions.c - prints the policy, and collects returned funds.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/common.h"
#include "cli/hooks.h"
#include "cli/send.h"
#include "modules/bank/schema.h"
#include "modules/permissions/permissions.h"

#include <stdio.h>
#include <string.h>

#define PAGES_MAX 10000u /* of holds, and of balances */

/* ---- show ---------------------------------------------------------------- */

static void print_account(const struct vt_json *account)
{
    const int is_revoked = vt_json_bool_or(account, "revoked_on_main", 0);

    if (vt_json_text_is(account, "status", "none")) {
        vt_json_show(account,
                     is_revoked
                         ? "\n{address} has no certificate on this chain.\n"
                         : "\n{address} has no certificate. A registrar can "
                           "run `vtchain certificates enroll`.\n");
    } else if (vt_json_text_is(account, "status", "valid")) {
        vt_json_show(account, "\n{address} has the roles {roles} until "
                              "{not_after_ms:date} UTC.\n");
    } else {
        vt_json_show(account, "\n{address} has no roles, because its "
                              "certificate is {status}. It had {roles}.\n");
    }
    if (is_revoked) {
        (void)puts("It is revoked on the main chain, which holds here too "
                   "until a registrar enrols it there again.");
    }
    if (vt_json_at(account, "exempt_as") != NULL) {
        vt_json_show(account,
                     "As a {exempt_as}, it may transact without a role.\n");
    }
    if (vt_json_at(account, "return") != NULL) {
        vt_json_show(account, "Until {return.until_ms:date} UTC, its funds can "
                              "be returned to {return.to}.\n");
    }
}

void vt_cli_print_permissions(const struct vt_json *answer)
{
    static const struct vt_column columns[] = {{"PERMISSION", "name", 0},
                                               {"ROLES", "roles", 0},
                                               {"GRANTED", "granted", 0}};
    const struct vt_json *account = vt_json_at(answer, "account");

    (void)vt_table_array(vt_json_at(answer, "permissions"), columns,
                         account == NULL ? 2 : 3, "", stdout);
    if (account != NULL) {
        print_account(account);
    } else if (!vt_json_text_is(answer, "permissions[0].roles", "anybody")) {
        (void)puts("\nGovernors, registrars and validators may transact "
                   "without a role.");
    }
}

/* ---- return -------------------------------------------------------------- */

static int has_control(const struct vt_json *balance, const char *name)
{
    VT_JSON_FOR (control, vt_json_at(balance, "controls")) {
        if (vt_json_text_is(control, "", name)) {
            return 1;
        }
    }
    return 0;
}

static void warn_if_refused(struct vt_cli *cli, const struct vt_json *balance,
                            const struct vt_address *to)
{
    const char *id = vt_json_text_or(balance, "asset", "");
    SCOPED_JSON holder = NULL;

    if (vt_json_at(balance, "controls") == NULL ||
        vt_cli_query(cli, "bank.holder", &holder, AS_TEXT("asset", id),
                     AS_ADDRESS("address", to)) != 0) {
        return;
    }
    if ((has_control(balance, "freeze") &&
         vt_json_bool_or(holder, "value.frozen", 0)) ||
        (has_control(balance, "allowlist") &&
         !vt_json_text_is(holder, "value.listing", "allowed"))) {
        (void)fprintf(stderr,
                      "warning: the issuer of %s does not let the recipient "
                      "receive it, so it would stay behind\n",
                      vt_json_label(balance, "symbol"));
    }
}

/* Both may change before the funds are collected, so this only warns. */
int vt_cli_read_return_recipient(struct vt_cli_form *form, const char *text,
                                 void *out)
{
    const struct vt_tx_funds_return *p = form->record;
    const struct vt_address *to = out;
    struct vt_cli *cli = form->cli;
    SCOPED_JSON policy = NULL;
    SCOPED_JSON account = NULL;

    if (vt_cli_key_or_address(cli, text, out) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_query(cli, "permissions.get", &policy,
                     AS_ADDRESS("address", to)) == 0 &&
        !vt_json_bool_or(policy, "permissions[0].granted", 1)) {
        (void)fputs("warning: the recipient may not transact, so it cannot "
                    "spend these funds until a registrar enrols it\n",
                    stderr);
    }
    (void)vt_cli_query(cli, "account.get", &account,
                       AS_ADDRESS("address", &p->account));
    VT_JSON_FOR (balance, vt_json_at(account, "balances")) {
        warn_if_refused(cli, balance, to);
    }
    vt_cli_forget_error(cli);
    return 0;
}

/* ---- collect ------------------------------------------------------------- */

struct collection {
    struct vt_cli *cli;
    struct vt_cli_key key;
    struct vt_address account;
    struct vt_json_maker report;
    uint32_t left; /* balances and holds that were not returned */
};

typedef int page_fn(struct collection *c, const struct vt_json *page);

static int for_each_page(struct collection *c, const char *method,
                         page_fn *handle)
{
    char after[2 * (1 + VT_ENTRY_KEY_MAX) + 1] = "";

    for (uint32_t i = 0; i < PAGES_MAX; i++) {
        SCOPED_JSON page = NULL;

        if (vt_cli_query(c->cli, method, &page,
                         AS_ADDRESS("address", &c->account),
                         AS_NUMBER("count", 1000),
                         AS_TEXT(i == 0 ? NULL : "after", after)) != 0 ||
            handle(c, page) != 0 || vt_json_is_null(vt_json_at(page, "next"))) {
            return c->cli->exit_code;
        }
        (void)snprintf(after, sizeof after, "%s",
                       vt_json_text_or(page, "next", ""));
    }
    return vt_cli_failed(c->cli, "%s has more than %u pages; run this again",
                         method, PAGES_MAX);
}

static struct vt_hold_name name_of(const struct vt_json *hold)
{
    struct vt_hold_name name = {
        .kind = vt_view_str(vt_json_text_or(hold, "kind", "unknown"))};

    if (vt_json_get_hash(hold, "id", &name.hash, NULL) != VT_OK) {
        (void)vt_typed_u64(vt_json_text_or(hold, "id", "0"), &name.number,
                           NULL);
    }
    return name;
}

static int send_names(struct collection *c, struct vt_buf *names,
                      uint32_t count)
{
    const struct vt_tx_return_step p = {.act = VT_RETURN_RELEASE,
                                        .account = c->account,
                                        .hold_count = count,
                                        .holds = vt_buf_view(names)};
    const int code = count == 0 ? 0
                                : vt_cli_send_step(c->cli, &c->key,
                                                   VT_TX_RETURN_STEP, &p, 1);

    vt_buf_clear(names);
    return code;
}

static int release(struct collection *c, const struct vt_json *page)
{
    SCOPED_BUF names = VT_BUF_INIT(VT_TX_MAX);
    uint32_t count = 0;

    VT_JSON_FOR (hold, vt_json_at(page, "items")) {
        const struct vt_hold_name name = name_of(hold);

        if (vt_json_text_is(hold, "kind", "rent") &&
            !vt_cli_flag(c->cli, "erase_files")) {
            continue;
        }
        (void)vt_hold_name_encode(&name, &names);
        count = (count + 1) % VT_RETURN_HOLDS_MAX;
        if (count == 0 && send_names(c, &names, VT_RETURN_HOLDS_MAX) != 0) {
            return c->cli->exit_code;
        }
    }
    return send_names(c, &names, count);
}

/* One asset whose issuer objects must not keep the others from returning. */
static int is_issuers_refusal(const struct vt_cli *cli)
{
    static const uint32_t codes[] = {
        VT_TX_SENDER_FROZEN, VT_TX_RECIPIENT_FROZEN, VT_TX_SENDER_NOT_ALLOWED,
        VT_TX_RECIPIENT_NOT_ALLOWED, VT_TX_TRANSFERS_PAUSED};

    for (size_t i = 0; i < sizeof codes / sizeof *codes; i++) {
        if (strcmp(cli->code, vt_tx_code_name(codes[i])) == 0) {
            return 1;
        }
    }
    return 0;
}

static int pay_one(struct collection *c, const struct vt_json *balance)
{
    struct vt_tx_return_step p = {.act = VT_RETURN_PAY, .account = c->account};
    const char *amount = vt_json_text_or(balance, "amount", "0");
    struct vt_cli_asset asset;
    int code;

    if (strspn(amount, "0.") == strlen(amount)) {
        return 0;
    }
    if (vt_cli_asset_get(c->cli, vt_json_text_or(balance, "asset", ""),
                         &asset) != 0) {
        return c->cli->exit_code;
    }
    p.asset = asset.id;
    (void)vt_amount_parse(amount, asset.decimals, &p.amount, NULL);
    code = vt_cli_send_step(c->cli, &c->key, VT_TX_RETURN_STEP, &p, 1);
    if (code != 0 && !is_issuers_refusal(c->cli)) {
        return code;
    }
    vt_json_open_object(&c->report, NULL);
    vt_json_put_members(&c->report, balance);
    vt_json_put_text(&c->report, "outcome",
                     code == 0 ? "returned" : c->cli->code);
    vt_json_close(&c->report);
    c->left += code != 0;
    vt_cli_forget_error(c->cli);
    return 0;
}

static int pay(struct collection *c, const struct vt_json *page)
{
    VT_JSON_FOR (balance, vt_json_at(page, "balances")) {
        if (pay_one(c, balance) != 0) {
            return c->cli->exit_code;
        }
    }
    return 0;
}

static int report_holds(struct collection *c, const struct vt_json *page)
{
    VT_JSON_FOR (hold, vt_json_at(page, "items")) {
        vt_json_open_object(&c->report, NULL);
        vt_json_put_members(&c->report, hold);
        vt_json_put_text(&c->report, "outcome", "held");
        vt_json_close(&c->report);
        c->left++;
    }
    return 0;
}

static int finish(struct collection *c, int code)
{
    static const struct vt_column columns[] = {{"AMOUNT", "amount", 1},
                                               {"ASSET", "symbol", 0},
                                               {"OUTCOME", "outcome", 0},
                                               {"HOLD", "kind", 0}};
    struct vt_cli *cli = c->cli;
    SCOPED_JSON rows = NULL;
    struct vt_json_maker m;

    if (code != 0 || c->left == 0) {
        return vt_cli_show_rows(cli, code, &c->report, VT_COLUMNS(columns),
                                "the account has no funds");
    }
    if (vt_json_end(&c->report, &rows) != VT_OK) {
        return vt_cli_no_memory(cli);
    }
    if (!cli->json) {
        (void)vt_table_array(rows, VT_COLUMNS(columns), "", stdout);
    }
    vt_json_begin(&m);
    vt_json_put(&m, "funds", rows);
    (void)vt_json_end(&m, &cli->details);
    return vt_cli_fail(
        cli, VT_EXIT_FAILED, "funds_left",
        "%u of these %zu amounts stayed with the account; run this again when "
        "its holds have ended and the issuers permit the transfers",
        (unsigned)c->left, vt_json_count(rows));
}

static int vt_cmd_permissions_collect(struct vt_cli *cli)
{
    struct collection c = {.cli = cli};
    int code;

    if (vt_cli_key_or_address(cli, vt_cli_arg(cli, 0), &c.account) != 0 ||
        vt_cli_key_open(cli, vt_cli_text(cli, "key"), 0, &c.key) != 0) {
        return cli->exit_code;
    }
    vt_json_begin_array(&c.report);
    code = for_each_page(&c, "account.holds", release);
    code = code != 0 ? code : for_each_page(&c, "account.get", pay);
    code = code != 0 ? code : for_each_page(&c, "account.holds", report_holds);
    vt_cli_key_free(&c.key);
    return finish(&c, code);
}

const struct vt_cli_command vt_cli_permissions_commands[] = {
    {.path = "permissions collect",
     .summary = "return all funds of an account, as the governors have decided",
     .details =
         "Sign as a governor or as the recipient. It cancels orders and "
         "waiting withdrawals, starts to unbond stake, sends all "
         "balances on, and fails if anything is left. Run it again for that.",
     .args = {ARG("ACCOUNT", "the account that may not transact")},
     .options = {CHAIN, KEY, KEYS, PASSWORD_FILE, TIMEOUT, PLUGINS,
                 FLAG("erase_files",
                      "also erase the account's files, for their deposits")},
     .example = "vtchain permissions collect " EXAMPLE_ADDRESS " --key alice",
     .run = vt_cmd_permissions_collect,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
