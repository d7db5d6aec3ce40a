/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_setup.c - the governors' commands for networks, vaults and assets.
 */
#include "base/bytes.h"
#include "cli/send.h"
#include "modules/custody/cli/vault_args.h"
#include "wire/names.h"

#include <ctype.h>

#define BITCOIN(name, genesis, prefix, versions, depth)                        \
    {                                                                          \
        name, "bitcoin", "bip122:" genesis, VT_MODEL_COINS,                    \
            VT_ADDRESS_BITCOIN, prefix, {(const uint8_t *)(versions), 2},      \
            depth                                                              \
    }
#define ETHEREUM(name, chain_id, depth)                                        \
    {                                                                          \
        name, "ethereum", "eip155:" chain_id, VT_MODEL_ACCOUNTS,               \
            VT_ADDRESS_ETHEREUM, "", {NULL, 0}, depth                          \
    }

/* Litecoin also accepts Bitcoin's versions for script hashes. They are left
 * out, because such an address is more likely a mistake. */
static const struct vt_outside_network known[] = {
    BITCOIN("bitcoin", "000000000019d6689c085ae165831e93", "bc", "\x00\x05", 6),
    BITCOIN("bitcoin-signet", "00000008819873e925422c1ff0f99f7c", "tb",
            "\x6f\xc4", 2),
    BITCOIN("bitcoin-regtest", "0f9188f13cb7b2c71f2a335e3a4fc328", "bcrt",
            "\x6f\xc4", 2),
    BITCOIN("litecoin", "12a765e31ffd4059bada1e25190f6e98", "ltc", "\x30\x32",
            12),
    BITCOIN("litecoin-regtest", "530827f38f93b43ed12af0b3ad25a288", "rltc",
            "\x6f\x3a", 2),
    ETHEREUM("ethereum", "1", 64),
    ETHEREUM("ethereum-sepolia", "11155111", 64),
    ETHEREUM("anvil", "31337", 2)};

/* Leaves `out` as it is if the text is empty. */
static int copy_text(struct vt_cli *cli, const char *what, const char *text,
                     char *out, size_t size)
{
    if (text[0] == '\0') {
        return 0;
    }
    if (strlen(text) >= size || !vt_outside_text_is_good(vt_view_str(text))) {
        return vt_cli_bad_input(cli,
                                "%s '%.60s': give at most %zu ASCII "
                                "characters without spaces",
                                what, text, size - 1);
    }
    memcpy(out, text, strlen(text) + 1);
    return 0;
}

static int read_network(struct vt_cli *cli, uint8_t versions[4],
                        struct vt_outside_network *n)
{
    const char *like = vt_cli_text(cli, "like");
    const char *hex = vt_cli_text(cli, "versions");

    for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
        if (strcmp(known[i].name,
                   like[0] != '\0' ? like : vt_cli_arg(cli, 0)) == 0) {
            *n = known[i];
        }
    }
    if (vt_cli_given(cli, "model")) {
        n->model = (uint8_t)(vt_cli_u64(cli, "model") + 1);
    }
    if (vt_cli_given(cli, "depth")) {
        n->depth = (uint32_t)vt_cli_u64(cli, "depth");
    }
    if (hex[0] != '\0' && !vt_read_hex(hex, versions, 4, &n->versions)) {
        return vt_cli_bad_input(cli, "--versions: give 1 to 4 bytes in "
                                     "hexadecimal, such as 3032");
    }
    return copy_text(cli, "name", vt_cli_arg(cli, 0), n->name,
                     sizeof n->name) != 0 ||
                   copy_text(cli, "--adapter", vt_cli_text(cli, "adapter"),
                             n->adapter, sizeof n->adapter) != 0 ||
                   copy_text(cli, "--identity", vt_cli_text(cli, "identity"),
                             n->identity, sizeof n->identity) != 0 ||
                   copy_text(cli, "--prefix", vt_cli_text(cli, "prefix"),
                             n->prefix, sizeof n->prefix) != 0
               ? cli->exit_code
               : 0;
}

static int cmd_network(struct vt_cli *cli)
{
    struct vt_tx_custody_network p = {.network = {.addresses = VT_ADDRESS_ANY},
                                      .from_block =
                                          vt_cli_u64(cli, "from_block")};
    const struct vt_outside_network *n = &p.network;
    uint8_t versions[4];

    if (read_network(cli, versions, &p.network) != 0) {
        return cli->exit_code;
    }
    if (n->name[0] == '\0' || n->adapter[0] == '\0' || n->identity[0] == '\0' ||
        n->model == 0 || n->depth == 0) {
        return vt_cli_usage(
            cli, "this is none of the networks that `vtchain help settlement "
                 "network` lists; name one with --like, or give --adapter, "
                 "--identity, --model and --depth");
    }
    return vt_cli_send(cli, VT_TX_CUSTODY_NETWORK, &p);
}

static int read_network_number(struct vt_cli *cli, const char *name,
                               uint32_t *out)
{
    SCOPED_JSON network = NULL;
    const int code = vt_cli_network(cli, name, 0, &network);

    *out = (uint32_t)vt_json_u64_or(network, "number", 0);
    return code;
}

static int cmd_vault(struct vt_cli *cli)
{
    const char *hex = vt_cli_text(cli, "locator");
    uint8_t locator[VT_OUTSIDE_ID_MAX];
    struct vt_cli_vault_args args;

    if (vt_cli_vault_args(cli, &args) != 0 ||
        read_network_number(cli, vt_cli_arg(cli, 0), &args.terms.network) !=
            0) {
        return cli->exit_code;
    }
    if (hex[0] != '\0' &&
        !vt_read_hex(hex, locator, sizeof locator, &args.terms.locator)) {
        return vt_cli_bad_input(cli, "--locator: give what `vtchain settlement "
                                     "deploy` printed");
    }
    return vt_cli_send(cli, VT_TX_CUSTODY_VAULT, &args.terms);
}

static int cmd_asset(struct vt_cli *cli)
{
    struct vt_tx_custody_asset p = {.symbol = vt_view_str(vt_cli_arg(cli, 0)),
                                    .decimals =
                                        (uint8_t)vt_cli_u64(cli, "decimals")};

    if (!vt_symbol_is_good(p.symbol)) {
        return vt_cli_bad_input(cli,
                                "symbol '%.40s': give a capital letter, then "
                                "capitals or digits, %u in all at most",
                                vt_cli_arg(cli, 0), VT_SYMBOL_MAX);
    }
    if (copy_text(cli, "--token", vt_cli_text(cli, "token"), p.token,
                  sizeof p.token) != 0 ||
        vt_cli_amount_option(cli, "min", p.decimals, &p.amount_min) != 0 ||
        vt_cli_amount_option(cli, "withdrawal_fee", p.decimals,
                             &p.withdrawal_fee) != 0 ||
        vt_cli_amount_option(cli, "daily", p.decimals, &p.daily_max) != 0 ||
        read_network_number(cli, vt_cli_arg(cli, 1), &p.network) != 0) {
        return cli->exit_code;
    }
    /* The chain wants an Ethereum address in lower case, which has no checksum.
     */
    if (vt_outside_address_is_good(
            &(struct vt_outside_network){.addresses = VT_ADDRESS_ETHEREUM},
            p.token)) {
        for (char *c = p.token; *c != '\0'; c++) {
            *c = (char)tolower((unsigned char)*c);
        }
    }
    return vt_cli_send(cli, VT_TX_CUSTODY_ASSET, &p);
}

#define MOTION "It applies once enough governors have sent the same. "
#define REQUIRED_AMOUNT(name, help)                                            \
    OPTION(name, VT_T_STRING, VT_KF_REQUIRED, NULL, NULL, "AMOUNT",            \
           VT_COMPLETE_NONE, help)

const struct vt_cli_command vt_cli_custody_setup_commands[] = {
    {.path = "settlement network",
     .summary = "approve an outside network, as a governor",
     .details = MOTION
     "These networks are known: bitcoin, bitcoin-signet, bitcoin-regtest, "
     "litecoin, litecoin-regtest, ethereum, ethereum-sepolia and anvil. "
     "Later, only the depth can change.",
     .args = {NETWORK_ARG},
     .options =
         {COUNT("from_block", "0", NULL,
                "outside block after which operators read; give a recent one"),
          COUNT("depth", "1", "1..100000",
                "confirmations that make a transaction final, instead of the "
                "known network's"),
          STRING("like", "NETWORK", "known network to start from"),
          STRING("adapter", "PLUGIN", "settlement plugin of the operators"),
          STRING("identity", "ID", "CAIP-2 id, such as eip155:137"),
          OPTION("model", VT_T_ENUM, 0, "accounts", "coins|accounts", "MODEL",
                 VT_COMPLETE_NONE,
                 "whether it has unspent outputs or balances"),
          STRING("prefix", "TEXT", "prefix of its Bech32 addresses"),
          STRING("versions", "HEX", "first bytes of its Base58Check addresses"),
          TX_OPTIONS},
     .example = "vtchain settlement network litecoin --from-block 2800000 "
                "--key alice",
     .run = cmd_network,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement vault",
     .summary = "approve a network's first or next vault, as a governor",
     .details = MOTION "Its operators take over, and sweep the earlier vaults.",
     .args = {VAULT_ARGS},
     .options = {STRING("locator", "HEX", "what `settlement deploy` printed"),
                 TX_OPTIONS},
     .example =
         "vtchain settlement vault litecoin " EXAMPLE_VAULT " --key alice",
     .run = cmd_vault,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement asset",
     .summary = "approve an outside asset or its new limits, as a governor",
     .details = MOTION "Later, only the amounts can change.",
     .args = {ARG("SYMBOL", "its symbol on this chain"), NETWORK_ARG},
     .options = {OPTION("decimals", VT_T_UINT, VT_KF_REQUIRED, NULL, "0..18",
                        "N", VT_COMPLETE_NONE,
                        "its decimal places on the outside ledger"),
                 REQUIRED_AMOUNT("min", "smallest deposit or withdrawal"),
                 REQUIRED_AMOUNT("withdrawal_fee",
                                 "what a withdrawal locks for its fee"),
                 TEXT("daily", "0", "AMOUNT", VT_COMPLETE_NONE,
                      "most that comes in, and that goes out, in a day; 0 is "
                      "no limit"),
                 STRING("token", "ADDRESS", "its contract, if it is a token"),
                 TX_OPTIONS},
     .example =
         "vtchain settlement asset LTC litecoin --decimals 8 --min 0.001 "
         "--withdrawal-fee 0.0005 --key alice",
     .run = cmd_asset,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
