/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_asset_list.c - lists the assets of a chain. The state has only the hash
 * of an asset's id, so the id is derived again: from the issuer and the symbol,
 * or from the origin of an asset that came from another chain.
 */
#include "base/bytes.h"
#include "cli/commands.h"
#include "cli/entries.h"
#include "cli/table.h"
#include "modules/bank/bank.h"
#include "modules/moves/moves.h"

#include <string.h>

struct listing {
    struct vt_cli *cli;
    struct vt_json_maker rows;
    int has_moved_assets, has_controls;
};

/* The stored name of a foreign asset tells only the last chain on its way, and
 * anybody can give a local asset a name that looks like a label. */
static void name_asset(const struct vt_json *asset, char *out, size_t size)
{
    const char *chain = vt_json_text_or(asset, "origin_chain", NULL);
    const char *origin = vt_json_text_or(asset, "origin_name", NULL);
    const char *name = vt_json_text_or(asset, "name", "-");
    const char *end =
        vt_json_bool_or(asset, "origin_closed", 0) ? " (closed)" : "";

    if (origin != NULL) {
        (void)snprintf(out, size, VT_MOVED_NAME "%s%s", origin, end);
    } else if (chain != NULL) {
        (void)snprintf(out, size, VT_MOVED_NAME "0x%.8s%s", chain, end);
    } else if (strpbrk(name, "@#") != NULL ||
               vt_json_at(asset, "label") != NULL) {
        (void)snprintf(out, size, "local asset named \"%s\"", name);
    } else {
        (void)snprintf(out, size, "%s", name);
    }
}

static int add(struct listing *l, const struct vt_hash *id)
{
    SCOPED_JSON asset = NULL;
    int code = vt_cli_query(l->cli, "asset.get", &asset, AS_HASH("asset", id));
    char name[VT_ASSET_NAME_MAX + VT_CHAIN_NAME_MAX + 32];

    if (code == 0) {
        l->has_controls |= vt_json_at(asset, "controls") != NULL;
        name_asset(asset, name, sizeof name);
        vt_json_put_object(&l->rows, NULL, MEMBERS_OF(asset),
                           AS_TEXT(l->cli->json ? NULL : "shown_name", name));
    }
    return code;
}

static int add_registered(void *ctx, const struct vt_hash *key,
                          const void *value)
{
    const struct vt_asset *asset = value;
    struct listing *l = ctx;
    struct vt_hash place;
    struct vt_hash id;

    vt_asset_id(&asset->issuer, vt_view_str(asset->symbol), &id);
    vt_asset_key(&id, &place);
    if (vt_hash_eq(&place, key)) {
        return add(l, &id);
    }
    l->has_moved_assets = 1;
    return 0;
}

static int add_moved(void *ctx, const struct vt_hash *key, const void *value)
{
    const struct vt_asset_origin *origin = value;
    struct vt_hash id;

    (void)key;
    vt_moved_asset(&origin->chain, &origin->asset, &id);
    return add(ctx, &id);
}

static int cmd_asset_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"SYMBOL", "symbol", 0},
                                               {"NAME", "shown_name", 0},
                                               {"SUPPLY", "supply", 1},
                                               {"ID", "id", 0},
                                               {"CONTROLS", "controls", 0}};
    struct listing l = {.cli = cli};
    int code;

    vt_json_begin_array(&l.rows);
    code = add(&l, &vt_asset_token) != 0 || add(&l, &vt_asset_gas) != 0
               ? cli->exit_code
               : vt_cli_entries(cli, VT_LEDGER_ASSET, &vt_asset_record,
                                add_registered, &l);
    if (code == 0 && l.has_moved_assets) {
        code = vt_cli_entries(cli, VT_LEDGER_LOG, &vt_asset_origin_record,
                              add_moved, &l);
    }
    return vt_cli_show_rows(cli, code, &l.rows, columns,
                            sizeof columns / sizeof *columns - !l.has_controls,
                            "");
}

const struct vt_cli_command vt_cli_asset_list_commands[] = {
    {.path = "asset list",
     .summary = "list the assets of a chain",
     .details = "The token and the gas asset come first. Anybody can register "
                "any symbol, so only the id identifies an asset. One from "
                "another chain appears as SYMBOL@CHAIN. Needs a full "
                "node, which searches all balances.",
     .options = {CHAIN},
     .example = "vtchain asset list",
     .run = cmd_asset_list,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
