/* SPDX-License-Identifier: Apache-2.0
 *
 * names.c - looks up the assets and contracts that a file names, once each.
 */
#include "modules/bank/cli/import/import.h"

#include <strings.h>

/* Returns the entry for the text, a new one, or NULL with the error set. */
static struct vt_import_name *entry(struct vt_import *im,
                                    struct vt_import_name *names, size_t *count,
                                    const char *text, int *is_new)
{
    for (size_t i = 0; i < *count; i++) {
        if (strcmp(names[i].text, text) == 0) {
            return &names[i];
        }
    }
    if (*count == VT_IMPORT_NAMES_MAX) {
        (void)vt_cli_bad_input(im->cli,
                               "%s: a file may name at most %u assets and as "
                               "many contracts; check its columns, or split it",
                               im->path, VT_IMPORT_NAMES_MAX);
        return NULL;
    }
    names[*count].text = vt_arena_dup(&im->arena, text, strlen(text) + 1);
    if (names[*count].text == NULL) {
        (void)vt_cli_no_memory(im->cli);
        return NULL;
    }
    *is_new = 1;
    return &names[(*count)++];
}

/* Turns the command's error into the name's problem, if the file is at fault.
 */
static int blame_name(struct vt_import *im, struct vt_import_name *name)
{
    struct vt_cli *cli = im->cli;

    if (cli->exit_code != VT_EXIT_BAD_INPUT &&
        strcmp(cli->code, "not_found") != 0) {
        return cli->exit_code;
    }
    name->problem =
        vt_arena_dup(&im->arena, cli->message, strlen(cli->message) + 1);
    vt_cli_forget_error(cli);
    return name->problem == NULL ? vt_cli_no_memory(cli) : 0;
}

static int find_asset(struct vt_import *im, struct vt_import_name *name)
{
    const char *token = vt_json_text_or(im->status, "token.symbol", "");
    const char *gas = vt_json_text_or(im->status, "gas.symbol", "");
    const char *text = name->text;
    struct vt_cli_asset asset;
    size_t i = 0;

    if (text[0] == '\0' ||
        (strcasecmp(text, token) == 0 && strcmp(text, gas) != 0)) {
        text = token;
    } else if (strcasecmp(text, gas) == 0) {
        text = gas;
    }
    if (vt_cli_asset_get(im->cli, text, &asset) != 0) {
        return blame_name(im, name);
    }
    while (i < im->asset_count &&
           !vt_hash_eq(&im->assets[i].asset.id, &asset.id)) {
        i++;
    }
    im->asset_count += i == im->asset_count;
    name->asset = &im->assets[i];
    name->asset->asset = asset;
    return 0;
}

int vt_import_asset(struct vt_import *im, const struct vt_csv_record *record,
                    const char *name, struct vt_import_asset **out)
{
    int is_new = 0;
    struct vt_import_name *found =
        entry(im, im->asset_names, &im->asset_name_count, name, &is_new);

    if (found == NULL || (is_new && find_asset(im, found) != 0)) {
        return im->cli->exit_code;
    }
    if (found->problem != NULL) {
        vt_import_problem(im, record, VT_FIELD_ASSET,
                          "'%.100s' is not an asset of this chain; write %s, "
                          "%s, ISSUER/SYMBOL or an asset's id in the asset "
                          "column, or give it with --asset",
                          name, vt_json_text_or(im->status, "token.symbol", ""),
                          vt_json_text_or(im->status, "gas.symbol", ""));
    }
    *out = found->asset;
    return 0;
}

static int find_contract(struct vt_import *im, struct vt_import_name *name)
{
    struct vt_json_maker m;
    struct vt_json *contract;
    int code;

    vt_cli_chain_params(im->cli, &m);
    vt_json_put_text(&m, "address", name->text);
    contract = vt_cli_ask(im->cli, "contract.get", &m);
    if (contract == NULL) {
        return blame_name(im, name);
    }
    code = vt_remote_interface(im->cli, contract, &name->interface);
    if (name->interface == NULL) {
        name->problem = "the contract has no interface, so only `vtchain "
                        "contract call` can call it";
    } else if (code == 0 && im->target == NULL) {
        code = vt_remote_open(im->cli, &im->target);
    }
    vt_json_free(contract);
    return code;
}

int vt_import_interface(struct vt_import *im, const struct vt_import_row *row,
                        const struct vt_interface **out)
{
    char address[91];
    int is_new = 0;
    struct vt_import_name *found;

    (void)vt_address_format("vt", &row->to, address);
    found = entry(im, im->contracts, &im->contract_count, address, &is_new);
    if (found == NULL || (is_new && find_contract(im, found) != 0)) {
        return im->cli->exit_code;
    }
    if (found->problem != NULL) {
        vt_import_problem(im, row->record, VT_FIELD_METHOD,
                          "%s; check the address, or leave the method empty "
                          "for a payment",
                          found->problem);
    }
    *out = found->interface;
    return 0;
}
