/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_reserves.c - shows the networks and the reserves, and what governors do
 * to keep them whole.
 */
#include "modules/custody/cli/vault_args.h"

#include "cli/hooks.h"
#include "modules/custody/custody.h"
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

void vt_cli_print_networks(const struct vt_json *networks)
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
                                                 {"HAS SEEN", "tip", 1}};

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
    }
}

static void put_age(struct vt_json_maker *m, uint64_t time_ms)
{
    const uint64_t now_ms = (uint64_t)vt_clock_wall_ms();
    char text[48] = "never";

    if (time_ms != 0) {
        (void)snprintf(text, sizeof text, "%" PRIu64 " min ago",
                       now_ms > time_ms ? (now_ms - time_ms) / 60000 : 0);
    }
    vt_json_put_text(m, "audited", text);
}

/* The supply comes from the bank, not from the books of custody. */
static int put_reserves(struct vt_cli *cli, const struct vt_json *asset,
                        struct vt_json_maker *m, int *is_short)
{
    const uint32_t decimals =
        (uint32_t)vt_json_u64_or(asset, "terms.decimals", 0);
    const struct vt_amount missing =
        vt_json_amount_or_zero(asset, "missing", decimals);
    struct vt_amount found = vt_json_amount_or_zero(asset, "held", decimals);
    SCOPED_JSON issued = NULL;
    int code = vt_cli_query(cli, "asset.get", &issued,
                            AS_JSON("asset", vt_json_at(asset, "asset")));

    *is_short |= !vt_amount_is_zero(missing);
    if (!vt_amount_sub(found, missing, &found)) {
        found = vt_amount_u64(0);
    }
    vt_json_open_object(m, NULL);
    vt_json_put_members(m, asset);
    vt_json_put_text(m, "symbol", vt_json_text_or(asset, "terms.symbol", ""));
    vt_json_put_text(m, "issued", vt_json_text_or(issued, "supply", ""));
    vt_json_put_amount(m, "found", found, decimals);
    put_age(m, vt_json_u64_or(asset, "audited_ms", 0));
    vt_json_close(m);
    return code;
}

static int cmd_reserves(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"ASSET", "symbol", 0},    {"ISSUED", "issued", 1},
        {"DELAYED", "delayed", 1}, {"IN VAULTS", "found", 1},
        {"MISSING", "missing", 1}, {"COUNTED", "audited", 0},
        {"PAUSED", "paused", 0}};
    SCOPED_JSON assets = NULL;
    struct vt_json_maker m;
    int is_short = 0;
    int code = vt_cli_scan(cli, "custody.assets", &assets, NO_MEMBERS);

    vt_json_begin_array(&m);
    for (size_t i = 0; code == 0 && i < vt_json_count(assets); i++) {
        code = put_reserves(cli, vt_json_item(assets, i), &m, &is_short);
    }
    code = vt_cli_show_rows(cli, code, &m, VT_COLUMNS(columns),
                            "no outside assets");
    return code == 0 && is_short ? VT_EXIT_FAILED : code;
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

int vt_cli_read_fee_limit(struct vt_cli_form *form, const char *text, void *out)
{
    (void)text;
    return vt_cli_fee_limit(form->cli, &form->asset, form->context, out);
}

const struct vt_cli_command vt_cli_reserves_commands[] = {
    {.path = "settlement reserves",
     .summary = "compare what is issued with what the vaults hold",
     .details = "The vaults' sum is what enough operators last found, with the "
                "payouts under way. Exits with 1 if anything is missing.",
     .options = {CHAIN},
     .example = "vtchain settlement reserves",
     .run = cmd_reserves,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
