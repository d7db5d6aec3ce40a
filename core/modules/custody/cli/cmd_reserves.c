/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_reserves.c - shows the networks and the reserves, and what governors do
 * to keep them whole.
 */
#include "modules/custody/cli/vault_args.h"

#include "net/loop.h"

#include <inttypes.h>
#include <string.h>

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
    }
}

static int cmd_networks(struct vt_cli *cli)
{
    struct vt_json *networks = NULL;
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    if (vt_cli_scan_all(cli, "custody.networks", &m, &networks) != 0) {
        vt_json_free(networks);
        return cli->exit_code;
    }
    return vt_cli_show(cli, networks, print_networks);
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
    struct vt_json *issued = NULL;
    struct vt_json_maker params;
    int code;

    vt_cli_chain_params(cli, &params);
    vt_json_put(&params, "asset", vt_json_at(asset, "asset"));
    code = vt_cli_call(cli, "asset.get", &params, 0, &issued);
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
    vt_json_free(issued);
    return code;
}

static int cmd_reserves(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"ASSET", "symbol", 0},    {"ISSUED", "issued", 1},
        {"DELAYED", "delayed", 1}, {"IN VAULTS", "found", 1},
        {"MISSING", "missing", 1}, {"COUNTED", "audited", 0},
        {"PAUSED", "paused", 0}};
    struct vt_json *assets = NULL;
    struct vt_json_maker m;
    int is_short = 0;
    int code;

    vt_cli_chain_params(cli, &m);
    code = vt_cli_scan_all(cli, "custody.assets", &m, &assets);
    vt_json_begin_array(&m);
    for (size_t i = 0; code == 0 && i < vt_json_count(assets); i++) {
        code = put_reserves(cli, vt_json_item(assets, i), &m, &is_short);
    }
    vt_json_free(assets);
    code = vt_cli_show_rows(cli, code, &m, VT_COLUMNS(columns),
                            "no outside assets");
    return code == 0 && is_short ? VT_EXIT_FAILED : code;
}

/* Reads the asset in the first argument. `fee` may be NULL. */
static int read_asset(struct vt_cli *cli, struct vt_cli_asset *asset,
                      struct vt_amount *fee)
{
    struct vt_json *entry = NULL;
    const int code =
        vt_cli_outside_asset(cli, vt_cli_arg(cli, 0), asset, &entry);

    if (code == 0 && fee != NULL) {
        *fee = vt_json_amount_or_zero(entry, "terms.withdrawal_fee",
                                      asset->decimals);
    }
    vt_json_free(entry);
    return code;
}

static int cmd_pause(struct vt_cli *cli)
{
    struct vt_tx_custody_pause p = {.cause = VT_PAUSE_BY_HAND};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_cli_asset asset;

    if (read_asset(cli, &asset, NULL) != 0) {
        return cli->exit_code;
    }
    p.asset = asset.id;
    return vt_cli_tx_send_encoded(cli, VT_TX_CUSTODY_PAUSE,
                                  vt_tx_custody_pause_encode(&p, &payload),
                                  &payload);
}

static int cmd_resume(struct vt_cli *cli)
{
    struct vt_tx_custody_resume p = {.rescan =
                                         (uint32_t)vt_cli_u64(cli, "rescan")};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_cli_asset asset;

    if (read_asset(cli, &asset, NULL) != 0) {
        return cli->exit_code;
    }
    p.asset = asset.id;
    return vt_cli_tx_send_encoded(cli, VT_TX_CUSTODY_RESUME,
                                  vt_tx_custody_resume_encode(&p, &payload),
                                  &payload);
}

static int cmd_cover(struct vt_cli *cli)
{
    const char *hex = vt_cli_text(cli, "coin");
    struct vt_tx_custody_cover p = {.vault = 0};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint8_t coin[VT_OUTSIDE_ID_MAX];
    struct vt_cli_asset asset;
    uint64_t vault = 0;

    if (read_asset(cli, &asset, NULL) != 0 ||
        vt_cli_number(cli, "vault", vt_cli_arg(cli, 1), VT_VAULTS_MAX,
                      &vault) != 0 ||
        vt_cli_amount(cli, vt_cli_arg(cli, 2), &asset, &p.amount) != 0) {
        return cli->exit_code;
    }
    if (hex[0] != '\0' && !vt_read_hex(hex, coin, sizeof coin, &p.coin)) {
        return vt_cli_bad_input(cli, "--coin: give the coin's id from an "
                                     "operator's log");
    }
    p.asset = asset.id;
    p.vault = (uint32_t)vault;
    return vt_cli_tx_send_encoded(cli, VT_TX_CUSTODY_COVER,
                                  vt_tx_custody_cover_encode(&p, &payload),
                                  &payload);
}

static int cmd_sweep(struct vt_cli *cli)
{
    struct vt_tx_custody_sweep p = {.vault = 0};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_cli_asset asset;
    uint64_t vault = 0;

    if (read_asset(cli, &asset, &p.fee_max) != 0 ||
        vt_cli_number(cli, "vault", vt_cli_arg(cli, 1), VT_VAULTS_MAX,
                      &vault) != 0 ||
        (vt_cli_given(cli, "max_fee") &&
         vt_cli_amount_option(cli, "max_fee", asset.decimals, &p.fee_max) !=
             0)) {
        return cli->exit_code;
    }
    p.asset = asset.id;
    p.vault = (uint32_t)vault;
    return vt_cli_tx_send_encoded(cli, VT_TX_CUSTODY_SWEEP,
                                  vt_tx_custody_sweep_encode(&p, &payload),
                                  &payload);
}

#define VAULT_ARG ARG("VAULT", "number of the vault")

const struct vt_cli_command vt_cli_reserves_commands[] = {
    {.path = "settlement networks",
     .summary = "show the outside networks and how far their operators are",
     .options = {CHAIN},
     .example = "vtchain settlement networks",
     .run = cmd_networks,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement reserves",
     .summary = "compare what is issued with what the vaults hold",
     .details = "The vaults' sum is what enough operators last found, with the "
                "payouts under way. Exits with 1 if anything is missing.",
     .options = {CHAIN},
     .example = "vtchain settlement reserves",
     .run = cmd_reserves,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement pause",
     .summary = "pause an asset's deposits and withdrawals",
     .details = "It takes one governor, or the threshold of the operators.",
     .args = {OUTSIDE_ASSET_ARG},
     .options = {TX_OPTIONS},
     .example = "vtchain settlement pause LTC --key alice",
     .run = cmd_pause,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement resume",
     .summary = "approve the end of a pause, as a governor",
     .args = {OUTSIDE_ASSET_ARG},
     .options = {COUNT("rescan", "100", "0..10000000",
                       "outside blocks that the operators read again"),
                 TX_OPTIONS},
     .example = "vtchain settlement resume LTC --key alice",
     .run = cmd_resume,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement cover",
     .summary = "make good a paused asset's loss, as a governor",
     .details = "Burns the amount from the sender's balance, and removes it "
                "from the vault's books. The operators' logs name the loss.",
     .args = {OUTSIDE_ASSET_ARG, VAULT_ARG, ARG("AMOUNT", "the loss")},
     .options = {STRING("coin", "HEX",
                        "the lost coin, on a network with coins"),
                 TX_OPTIONS},
     .example = "vtchain settlement cover ETH 1 0.5 --key alice",
     .run = cmd_cover,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement sweep",
     .summary = "move a vault's funds into the newest vault, as a governor",
     .details = "The sender pays the outside fee in the asset. For the newest "
                "vault, it merges the 16 largest coins.",
     .args = {OUTSIDE_ASSET_ARG, VAULT_ARG},
     .options = {MAX_FEE, TX_OPTIONS},
     .example = "vtchain settlement sweep LTC 1 --key alice",
     .run = cmd_sweep,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
