/* SPDX-License-Identifier: Apache-2.0
 *
 * lookup.c - finds networks, assets and payouts for the commands of custody.
 */
#include "modules/custody/cli/lookup.h"

#include "base/typed.h"

#include <inttypes.h>

int vt_cli_network(struct vt_cli *cli, const char *name, uint64_t number,
                   struct vt_json **out)
{
    SCOPED_JSON all = NULL;

    *out = NULL;
    if (vt_cli_scan(cli, "custody.networks", &all, NO_MEMBERS) != 0) {
        return cli->exit_code;
    }
    VT_JSON_FOR (one, all) {
        if (name != NULL ? vt_json_text_is(one, "ledger.name", name)
                         : vt_json_u64_or(one, "number", 0) == number) {
            *out = vt_json_hold(one);
            return 0;
        }
    }
    return vt_cli_bad_input(cli,
                            "chain %s has no outside network '%.40s'; "
                            "see `vtchain settlement networks`",
                            vt_cli_chain(cli), name != NULL ? name : "");
}

int vt_cli_outside_asset(struct vt_cli *cli, const char *name,
                         struct vt_cli_asset *asset, struct vt_json **out)
{
    *out = NULL;
    if (vt_cli_asset_get(cli, name, asset) != 0 ||
        vt_cli_look_up(cli, "custody.asset", out,
                       AS_HASH("asset", &asset->id)) != 0) {
        return cli->exit_code;
    }
    return *out != NULL ? 0
                        : vt_cli_bad_input(cli, "%s: %s", asset->symbol,
                                           vt_tx_code_text(VT_TX_NOT_OUTSIDE));
}

/* A node that lacks the method cannot run a chain of that rule version. */
int vt_cli_restore_record(struct vt_cli *cli, const struct vt_json *status,
                          enum vt_restore_record *out)
{
    SCOPED_JSON record = NULL;
    int code;

    *out = VT_RECORD_IMPOSSIBLE;
    if (vt_json_u64_or(status, "rules", 1) < VT_RULES_RESTORES) {
        return 0;
    }
    code = vt_cli_look_up(cli, "custody.restore", &record, NO_MEMBERS);
    *out = record != NULL ? VT_RECORD_PRESENT : VT_RECORD_ABSENT;
    return code;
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

int vt_cli_fee_limit(struct vt_cli *cli, const struct vt_cli_asset *asset,
                     const struct vt_json *entry, struct vt_amount *out)
{
    *out =
        vt_json_amount_or_zero(entry, "terms.withdrawal_fee", asset->decimals);
    return vt_cli_given(cli, "max_fee")
               ? vt_cli_amount_option(cli, "max_fee", asset->decimals, out)
               : 0;
}

struct vt_amount vt_json_amount_or_zero(const struct vt_json *json,
                                        const char *path, uint32_t decimals)
{
    struct vt_amount amount;

    return vt_json_get_amount(json, path, decimals, &amount, NULL) == VT_OK
               ? amount
               : vt_amount_u64(0);
}
