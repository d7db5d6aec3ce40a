/* SPDX-License-Identifier: Apache-2.0
 *
 * lookup.c - finds networks, assets and payouts for the commands of custody.
 */
#include "modules/custody/cli/lookup.h"

#include "base/typed.h"

#include <inttypes.h>
#include <string.h>

int vt_cli_network(struct vt_cli *cli, const char *name, uint64_t number,
                   struct vt_json **out)
{
    struct vt_json *all = NULL;
    struct vt_json_maker m;
    int code;

    *out = NULL;
    vt_cli_chain_params(cli, &m);
    code = vt_cli_scan_all(cli, "custody.networks", &m, &all);
    for (size_t i = 0; code == 0 && i < vt_json_count(all); i++) {
        const struct vt_json *one = vt_json_item(all, i);

        if (name != NULL
                ? strcmp(vt_json_text_or(one, "ledger.name", ""), name) == 0
                : vt_json_u64_or(one, "number", 0) == number) {
            *out = vt_json_hold(one);
        }
    }
    vt_json_free(all);
    return code != 0 || *out != NULL
               ? code
               : vt_cli_bad_input(cli,
                                  "chain %s has no outside network '%.40s'; "
                                  "see `vtchain settlement networks`",
                                  vt_cli_chain(cli), name != NULL ? name : "");
}

int vt_cli_network_scan(struct vt_cli *cli, const char *method,
                        uint32_t network, struct vt_json **out)
{
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    vt_json_put_u64(&m, "network", network);
    return vt_cli_scan_all(cli, method, &m, out);
}

int vt_cli_asset_scan(struct vt_cli *cli, const char *method,
                      const struct vt_hash *asset, struct vt_json **out)
{
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    vt_json_put_hash(&m, "asset", asset);
    return vt_cli_scan_all(cli, method, &m, out);
}

int vt_cli_look_up(struct vt_cli *cli, const char *method,
                   struct vt_json_maker *params, struct vt_json **out)
{
    struct vt_json *answer = NULL;
    const int code = vt_cli_call(cli, method, params, 0, &answer);
    const struct vt_json *value = vt_json_at(answer, "value");

    *out = vt_json_is_null(value) ? NULL : vt_json_hold(value);
    vt_json_free(answer);
    return code;
}

int vt_cli_outside_asset(struct vt_cli *cli, const char *name,
                         struct vt_cli_asset *asset, struct vt_json **out)
{
    struct vt_json_maker m;
    int code = vt_cli_asset_get(cli, name, asset);

    *out = NULL;
    if (code != 0) {
        return code;
    }
    vt_cli_chain_params(cli, &m);
    vt_json_put_hash(&m, "asset", &asset->id);
    code = vt_cli_look_up(cli, "custody.asset", &m, out);
    return code != 0 || *out != NULL
               ? code
               : vt_cli_bad_input(cli, "%s: %s", asset->symbol,
                                  vt_tx_code_text(VT_TX_NOT_OUTSIDE));
}

int vt_cli_number(struct vt_cli *cli, const char *what, const char *text,
                  uint64_t max, uint64_t *out)
{
    struct vt_amount number;

    if (vt_typed_amount(text, 0, &number, NULL) != VT_OK ||
        vt_amount_cmp(number, vt_amount_u64(max)) > 0) {
        return vt_cli_bad_input(
            cli, "%s '%.40s': give a whole number up to %" PRIu64, what, text,
            max);
    }
    *out = number.lo;
    return 0;
}

int vt_cli_amount_option(struct vt_cli *cli, const char *option,
                         uint32_t decimals, struct vt_amount *out)
{
    const char *text = vt_cli_text(cli, option);
    struct vt_err err = VT_ERR_INIT;
    char name[VT_CLI_WORD_SIZE];

    return vt_typed_amount(text, decimals, out, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "%s '%.60s': %s",
                                  vt_cli_dashed(option, name), text, err.text);
}

struct vt_amount vt_json_amount_or_zero(const struct vt_json *json,
                                        const char *path, uint32_t decimals)
{
    struct vt_amount amount;

    return vt_json_get_amount(json, path, decimals, &amount, NULL) == VT_OK
               ? amount
               : vt_amount_u64(0);
}
