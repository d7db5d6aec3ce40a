/* SPDX-License-Identifier: Apache-2.0
 *
 * lookup.c - finds networks, assets and payouts for the commands of custody.
 */
#include "modules/custody/cli/lookup.h"

#include "api/codes.h"
#include "base/bytes.h"
#include "base/typed.h"
#include "net/loop.h"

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
    /* The bank does not know an asset until it opens. */
    if (vt_symbol_is_good(vt_view_str(name))) {
        *asset = (struct vt_cli_asset){.decimals = 0};
        vt_asset_id(&vt_address_outside, vt_view_str(name), &asset->id);
        if (vt_cli_look_up(cli, "custody.asset", out,
                           AS_HASH("asset", &asset->id)) != 0) {
            return cli->exit_code;
        }
    }
    if (*out != NULL) {
        asset->decimals = (uint32_t)vt_json_u64_or(*out, "terms.decimals", 0);
        (void)snprintf(asset->symbol, sizeof asset->symbol, "%s", name);
        (void)snprintf(asset->label, sizeof asset->label, "%s", name);
        return 0;
    }
    if (vt_cli_asset_get(cli, name, asset) != 0 ||
        vt_cli_look_up(cli, "custody.asset", out,
                       AS_HASH("asset", &asset->id)) != 0) {
        return cli->exit_code;
    }
    return *out != NULL ? 0
                        : vt_cli_bad_input(cli, "%s: %s", asset->symbol,
                                           vt_tx_code_text(VT_TX_NOT_OUTSIDE));
}

int vt_cli_optional(struct vt_cli *cli, int code)
{
    int64_t refusal = 0;

    (void)vt_json_get_i64(cli->details, "node.code", &refusal, NULL);
    if (code != 0 && (refusal == VT_RPC_DENIED || refusal == VT_RPC_ELSEWHERE ||
                      refusal == VT_RPC_NOT_FOUND)) {
        vt_cli_forget_error(cli);
        return 0;
    }
    return code;
}

int vt_cli_waits(struct vt_cli *cli, const struct vt_address *account,
                 struct vt_json **out)
{
    return vt_cli_optional(
        cli,
        vt_cli_scan(cli, "custody.waiting", out,
                    AS_ADDRESS(account != NULL ? "address" : NULL, account)));
}

int vt_cli_asset_proposal(struct vt_cli *cli, const struct vt_hash *asset,
                          struct vt_json **out)
{
    SCOPED_JSON all = NULL;
    const int code = vt_cli_optional(
        cli, vt_cli_scan(cli, "custody.asset_proposals", &all, NO_MEMBERS));

    *out = NULL;
    VT_JSON_FOR (one, all) {
        struct vt_hash id;

        if (vt_json_get_hash(one, "asset", &id, NULL) == VT_OK &&
            vt_hash_eq(&id, asset)) {
            *out = vt_json_hold(one);
            break;
        }
    }
    return code;
}

int vt_cli_vault_proposal(struct vt_cli *cli, uint64_t network,
                          struct vt_json **out)
{
    return vt_cli_optional(cli,
                           vt_cli_look_up(cli, "custody.vault_proposal", out,
                                          AS_NUMBER("network", network)));
}

int vt_cli_has_lapsed(const struct vt_json *vault_proposal)
{
    return vt_json_u64_or(vault_proposal, "number", 0) > 1 &&
           vt_json_u64_or(vault_proposal, "proposed_ms", 0) +
                   VT_VAULT_PROPOSAL_MS <=
               (uint64_t)vt_clock_wall_ms();
}

const struct vt_json *vt_cli_objection(const struct vt_json *proposal)
{
    VT_JSON_FOR (check, vt_json_at(proposal, "checks")) {
        if (!vt_json_text_is(check, "problem", "")) {
            return check;
        }
    }
    return NULL;
}

static const char *units_text(const struct vt_amount *amount, char out[64])
{
    if (amount == NULL) {
        return NULL;
    }
    vt_amount_format(*amount, 0, out);
    return out;
}

int vt_cli_quote(struct vt_cli *cli, const struct vt_hash *asset,
                 const struct vt_amount *amount,
                 const struct vt_amount *balance, struct vt_json **out)
{
    char texts[2][64];
    const char *units = units_text(amount, texts[0]);
    const char *balance_units = units_text(balance, texts[1]);

    return vt_cli_optional(
        cli, vt_cli_query(cli, "custody.quote", out, AS_HASH("asset", asset),
                          IF_TEXT("units", units),
                          IF_TEXT("balance_units", balance_units)));
}

int vt_cli_account_option(struct vt_cli *cli, const char *option,
                          struct vt_address *out)
{
    return vt_cli_key_or_address(
        cli, vt_cli_text(cli, vt_cli_given(cli, option) ? option : "key"), out);
}

int vt_cli_destination(struct vt_cli *cli, const char *text,
                       char out[VT_OUTSIDE_TEXT_MAX + 1])
{
    return vt_trim_copy(text, text + strlen(text), out,
                        VT_OUTSIDE_TEXT_MAX + 1) &&
                   out[0] != '\0' && vt_outside_text_is_good(vt_view_str(out))
               ? 0
               : vt_cli_bad_input(cli, "address '%.130s': %s", text,
                                  vt_tx_code_text(VT_TX_BAD_DESTINATION));
}

int vt_cli_has_no_outcome(const struct vt_cli *cli)
{
    return vt_cli_flag(cli, "dry_run") || vt_cli_given(cli, "unsigned") ||
           vt_cli_given(cli, "wait") || vt_cli_flag(cli, "proof") ||
           (vt_cli_find_option(cli->command->options, "--add-to") != NULL &&
            vt_cli_given(cli, "add_to"));
}

int vt_cli_restore_record(struct vt_cli *cli, const struct vt_json *status,
                          int *is_recorded)
{
    SCOPED_JSON record = NULL;
    const int code =
        vt_cli_check_rules(cli, vt_cli_chain(cli), status) != 0
            ? cli->exit_code
            : vt_cli_look_up(cli, "custody.restore", &record, NO_MEMBERS);

    *is_recorded = record != NULL;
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
