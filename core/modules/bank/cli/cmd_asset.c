/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_asset.c - registers assets, and reads the arguments of their controls.
 */
#include "base/bytes.h"
#include "base/items.h"
#include "base/utf8.h"
#include "cli/commands.h"
#include "cli/hooks.h"
#include "cli/send.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/bank/cli/asset_words.h"
#include "modules/bank/controls.h"

#include <string.h>

int vt_cli_check_symbol(struct vt_cli *cli, const char *symbol)
{
    size_t len = strlen(symbol);

    if (len < 1 || len > VT_SYMBOL_MAX || symbol[0] < 'A' || symbol[0] > 'Z' ||
        strspn(symbol, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") != len) {
        return vt_cli_bad_input(cli,
                                "symbol '%.40s': use 1 to %u of A-Z and 0-9, "
                                "starting with a letter",
                                symbol, VT_SYMBOL_MAX);
    }
    return 0;
}

int vt_cli_parse_controls(struct vt_cli *cli, const char *text, uint8_t *out)
{
    const char *rest = text;
    const char *item;
    size_t len;

    *out = 0;
    while ((len = vt_item_next(&rest, &item)) > 0) {
        uint8_t control = 1;

        while (control <= VT_CONTROLS_ALL &&
               !vt_view_eq(vt_view_of(item, len),
                           vt_view_str(vt_control_name(control)))) {
            control *= 2;
        }
        *out |= control;
    }
    return *out > 0 && *out <= VT_CONTROLS_ALL
               ? 0
               : vt_cli_bad_input(cli,
                                  "controls '%.60s': name some of freeze, "
                                  "clawback, allowlist and pause, separated by "
                                  "commas",
                                  text);
}

int vt_cli_read_controls(struct vt_cli_form *form, const char *text, void *out)
{
    return vt_cli_parse_controls(form->cli, text, out);
}

int vt_cli_read_reason(struct vt_cli_form *form, const char *text, void *out)
{
    const struct vt_view reason = vt_view_str(text == NULL ? "" : text);

    *(struct vt_view *)out = reason;
    return reason.len > 0 && reason.len <= VT_CONTROL_REASON_MAX &&
                   vt_utf8_is_plain(reason)
               ? 0
               : vt_cli_bad_input(form->cli,
                                  "the chain records why this is done; give "
                                  "--reason with 1 to %u bytes of plain text",
                                  VT_CONTROL_REASON_MAX);
}

static int send_controlled(struct vt_cli *cli,
                           const struct vt_tx_asset_register *plain)
{
    struct vt_tx_asset_register_controlled p = {
        plain->symbol, plain->name, plain->decimals, plain->supply_max, 0};
    const int code =
        vt_cli_parse_controls(cli, vt_cli_text(cli, "controls"), &p.controls);

    return code != 0 ? code
                     : vt_cli_send(cli, VT_TX_ASSET_REGISTER_CONTROLLED, &p);
}

static int vt_cmd_asset_register(struct vt_cli *cli)
{
    const char *symbol = vt_cli_arg(cli, 0);
    const char *name = vt_cli_text(cli, "name");
    struct vt_cli_asset asset = {.decimals =
                                     (uint32_t)vt_cli_u64(cli, "decimals")};
    struct vt_tx_asset_register reg = {.decimals = (uint8_t)asset.decimals};
    int code = vt_cli_check_symbol(cli, symbol);

    name = name[0] == '\0' ? symbol : name;
    if (code == 0 && strlen(name) > VT_ASSET_NAME_MAX) {
        code = vt_cli_bad_input(cli, "--name has %zu bytes; the limit is %u",
                                strlen(name), VT_ASSET_NAME_MAX);
    }
    if (code == 0 && vt_cli_given(cli, "supply_max")) {
        (void)snprintf(asset.label, sizeof asset.label, "%s", symbol);
        code = vt_cli_amount(cli, vt_cli_text(cli, "supply_max"), &asset,
                             &reg.supply_max);
    }
    if (code != 0) {
        return code;
    }
    reg.symbol = vt_view_str(symbol);
    reg.name = vt_view_str(name);
    return vt_cli_given(cli, "controls")
               ? send_controlled(cli, &reg)
               : vt_cli_send(cli, VT_TX_ASSET_REGISTER, &reg);
}

int vt_cli_read_issued_asset(struct vt_cli_form *form, const char *text,
                             void *out)
{
    if (vt_cli_asset_get(form->cli, text, &form->asset) != 0) {
        return form->cli->exit_code;
    }
    *(struct vt_hash *)out = form->asset.id;
    return !vt_asset_is_native(&form->asset.id)
               ? 0
               : vt_cli_fail(form->cli, VT_EXIT_FAILED,
                             vt_tx_code_name(VT_TX_NOT_ISSUER),
                             "%s is a native asset of the chain, so no account "
                             "can issue it; pay with `vtchain tx send`, or "
                             "create your own asset with `vtchain asset "
                             "register` and name it as ISSUER/SYMBOL",
                             form->asset.label);
}

void vt_cli_print_asset(const struct vt_json *answer)
{
    const int is_unlimited = vt_json_text_is(answer, "supply_max", "0");
    const int is_copy = vt_json_at(answer, "copy_issuer") != NULL;
    /* A field whose path the answer lacks is not printed. */
    const struct vt_column fields[] = {
        {"symbol", "symbol", 0},
        {"name", "name", 0},
        {"id", "id", 0},
        {"decimals", "decimals", 0},
        {"supply", "supply", 0},
        {"supply limit", is_unlimited ? "none" : "supply_max", 0},
        {"issuer", "copy_issuer", 0},
        {is_copy ? "escrow" : "issuer", "issuer", 0},
        {"registered by", "registered_by", 0},
        {"offered to", "offered_to", 0},
        {"controls", "controls", 0},
        {"may freeze", "freeze_role", 0},
        {"may claw back", "clawback_role", 0},
        {"may allow", "allowlist_role", 0},
        {"may pause", "pause_role", 0},
        {"paused", "paused", 0},
        {"paused because", "pause_reason", 0},
        {"from chain", "origin_name", 0},
        {"id of that chain", "origin_chain", 0}};

    (void)vt_table_fields(answer, VT_COLUMNS(fields), stdout);
}

const struct vt_cli_command vt_cli_asset_commands[] = {
    {.path = "asset register",
     .summary = "register a new asset",
     .args = {ARG("SYMBOL", "1 to 16 of A-Z and 0-9, starting with a letter")},
     .options = {TX_OPTIONS, ACTION_OPTIONS,
                 STRING("name", "TEXT", "display name; the symbol by default"),
                 COUNT("decimals", "2", "0..18", "decimal places"),
                 STRING("supply_max", "AMOUNT",
                        "maximum supply; unlimited by default"),
                 STRING("controls", "LIST",
                        "some of freeze,clawback,allowlist,pause; none can be "
                        "added later")},
     .example = "vtchain asset register GOLD --name \"Fine gold\" --key alice",
     .run = vt_cmd_asset_register,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_FOR_EACH},
    {0}};
