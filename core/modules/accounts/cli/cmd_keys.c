/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_keys.c - commands for guardians and limited keys, and the text of
 * `account keys`.
 */
#include "cli/acting.h"
#include "cli/commands.h"
#include "cli/hooks.h"
#include "cli/send.h"
#include "modules/accounts/accounts.h"
#include "net/loop.h"

#include <stdlib.h>
#include <string.h>

#define NS_PER_MS 1000000u
#define WORD_SIZE 200u

static int read_key(struct vt_cli *cli, const char *text,
                    struct vt_address *out)
{
    return vt_cli_key_address(cli, text, out) ? 0
                                              : vt_cli_address(cli, text, out);
}

int vt_cli_read_key(struct vt_cli_form *form, const char *text, void *out)
{
    return text == NULL ? 0 : read_key(form->cli, text, out);
}

int vt_cli_read_recovery_key(struct vt_cli_form *form, const char *text,
                             void *out)
{
    const struct vt_tx_recovery_approve *p = form->record;

    return text == NULL ? 0 : vt_cli_new_key(form->cli, text, &p->account, out);
}

static int has_text(const struct vt_json *json, const char *path)
{
    return vt_json_text_or(json, path, NULL) != NULL;
}

void vt_cli_print_account_keys(const struct vt_json *answer)
{
    vt_json_show(answer, "account    {address}\nkey        {key}\n");
    if (has_text(answer, "offered")) {
        vt_json_show(answer, "offered    {offered}\n");
    }
    if (vt_json_u64_or(answer, "threshold", 0) > 0) {
        vt_json_show(answer, "guardians  {threshold} must agree, and the owner "
                             "has {delay_ms:duration} to object\n");
    }
    VT_JSON_FOR (guardian, vt_json_at(answer, "guardians")) {
        vt_json_show(guardian, has_text(guardian, "approves")
                                   ? "  {address} approves {approves}\n"
                                   : "  {address}\n");
    }
    if (has_text(answer, "recovery_key")) {
        vt_json_show(answer,
                     "RECOVERY   {recovery_key} can take over from "
                     "{recovery_ms:date}; `vtchain account object` stops it\n");
    }
    VT_JSON_FOR (key, vt_json_at(answer, "limited_keys")) {
        if (vt_json_u64_or(key, "expires_ms", 0) <
            (uint64_t)vt_clock_wall_ms()) {
            vt_json_show(key,
                         "limited    {key} expired at {expires_ms:date}\n");
            continue;
        }
        vt_json_show(key, "limited    {key} until {expires_ms:date}\n");
        VT_JSON_FOR (budget, vt_json_at(key, "budgets")) {
            vt_json_show(budget, has_text(budget, "amount")
                                     ? "  {amount} {symbol} left\n"
                                     : "  {units} units of {asset} left\n");
        }
    }
}

static int by_address(const void *a, const void *b)
{
    return memcmp(a, b, VT_ADDRESS_LEN);
}

static int vt_cmd_account_guardians(struct vt_cli *cli)
{
    struct vt_address list[VT_GUARDIANS_MAX];
    struct vt_tx_guardians_set p = {0};

    if (cli->arg_count == 1 && strcmp(vt_cli_arg(cli, 0), "none") == 0) {
        return vt_cli_send(cli, VT_TX_GUARDIANS_SET, &p);
    }
    if (cli->arg_count > VT_GUARDIANS_MAX) {
        return vt_cli_bad_input(cli, "an account has at most %u guardians",
                                (unsigned)VT_GUARDIANS_MAX);
    }
    for (; p.count < cli->arg_count; p.count++) {
        const char *text = vt_cli_arg(cli, p.count);

        if (vt_cli_key_or_address(cli, text, &list[p.count]) != 0) {
            return cli->exit_code;
        }
        if (vt_address_find(list, p.count, &list[p.count]) != UINT32_MAX) {
            return vt_cli_bad_input(cli, "'%.60s' is listed twice", text);
        }
    }
    qsort(list, p.count, sizeof *list, by_address);
    p.guardians = vt_view_of(list, p.count * sizeof *list);
    p.threshold =
        (uint8_t)(vt_cli_given(cli, "threshold") ? vt_cli_u64(cli, "threshold")
                                                 : p.count / 2 + 1);
    p.delay_ms = vt_cli_u64(cli, "delay") / NS_PER_MS;
    return vt_cli_send(cli, VT_TX_GUARDIANS_SET, &p);
}

static int by_asset(const void *a, const void *b)
{
    return memcmp(&((const struct vt_key_budget *)a)->asset,
                  &((const struct vt_key_budget *)b)->asset, VT_HASH_LEN);
}

static int read_budget(struct vt_cli *cli, const char *text,
                       struct vt_key_budget *out)
{
    const char *equals = strchr(text, '=');
    char asset[WORD_SIZE];

    if (equals == NULL || !vt_trim_copy(text, equals, asset, sizeof asset)) {
        return vt_cli_bad_input(
            cli, "budget '%.60s': write ASSET=AMOUNT, such as BVC=50", text);
    }
    return vt_cli_asset_amount(cli, asset, equals + 1, &out->asset,
                               &out->amount);
}

/* Otherwise the key's name would stand for an address that nobody uses. */
static void link_to_account(struct vt_cli *cli, const char *name)
{
    struct vt_address account;
    struct vt_address key;
    char text[91] = "";

    if (vt_cli_flag(cli, "dry_run") || vt_cli_given(cli, "unsigned") ||
        !vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &account)) {
        return;
    }
    if (vt_cli_key_address(cli, name, &key)) {
        vt_cli_remember_account(cli, name, &key, &account);
    } else {
        (void)vt_address_format("vt", &account, text);
        vt_cli_note(cli, "the key's holder signs with --key NAME --account %s",
                    text);
    }
}

static int vt_cmd_account_limit(struct vt_cli *cli)
{
    struct vt_tx_key_limit p = {0};
    struct vt_tx_key_limit first;
    int has_gas = 0;

    if (cli->arg_count - 1 > VT_BUDGETS_MAX) {
        return vt_cli_bad_input(cli, "a limited key has at most %u budgets",
                                (unsigned)VT_BUDGETS_MAX);
    }
    if (read_key(cli, vt_cli_arg(cli, 0), &p.key) != 0) {
        return cli->exit_code;
    }
    for (; p.count + 1 < cli->arg_count; p.count++) {
        if (read_budget(cli, vt_cli_arg(cli, p.count + 1),
                        &p.budgets[p.count]) != 0) {
            return cli->exit_code;
        }
        has_gas |= vt_hash_eq(&p.budgets[p.count].asset, &vt_asset_gas);
    }
    qsort(p.budgets, p.count, sizeof *p.budgets, by_asset);
    p.expires_ms =
        vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_KEY_LIMIT, &first)
            ? first.expires_ms
            : (uint64_t)vt_clock_wall_ms() + vt_cli_u64(cli, "for") / NS_PER_MS;
    if (!has_gas) {
        vt_cli_note(cli, "this key has no budget of the gas asset, so it needs "
                         "a sponsor wherever there are fees");
    }
    if (vt_cli_send(cli, VT_TX_KEY_LIMIT, &p) != 0) {
        return cli->exit_code;
    }
    link_to_account(cli, vt_cli_arg(cli, 0));
    return 0;
}

const struct vt_cli_command vt_cli_account_keys_commands[] = {
    {.path = "account guardians",
     .summary = "name the guardians who can recover your account",
     .details = "They replace earlier guardians, and `none` removes all. They "
                "approve a new key with `account recover`.",
     .args = {ARGS("GUARDIAN", "an address or the name of a key; at most 16")},
     .options = {TX_OPTIONS,
                 COUNT("threshold", "1", "1..16",
                       "how many must agree; a majority unless given"),
                 DURATION("delay", "7d", "1s..365d",
                          "time in which you can object to a recovery")},
     .example = "vtchain account guardians bob carol --threshold 1 --key alice",
     .run = vt_cmd_account_guardians,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_FOR_EACH},
    {.path = "account limit",
     .summary = "let another key spend from your account within a budget",
     .details =
         "The key can pay, trade and notarise with --account. Fees count "
         "against its budget of the gas asset. These terms replace the "
         "key's earlier ones.",
     .args = {{"KEY", "name or address of the key", 0, VT_COMPLETE_KEY},
              ARGS("BUDGET", "ASSET=AMOUNT in whole units; at most 8")},
     .options = {TX_OPTIONS, DURATION("for", "1d", "1s..3650d",
                                      "time until the key expires")},
     .example = "vtchain account limit till BVC=50 BVG=1 --for 30d --key alice",
     .run = vt_cmd_account_limit,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_FOR_EACH},
    {0}};
