/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_setup.c - the governors' commands for networks, vaults and assets.
 */
#include "base/bytes.h"
#include "cli/send.h"
#include "modules/custody/cli/motion.h"
#include "modules/custody/cli/vault_args.h"
#include "wire/names.h"

#include <ctype.h>
#include <inttypes.h>

#define ETHEREUM_ADDRESS_LEN 20u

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
    BITCOIN("bitcoin-testnet4", "00000000da84f2bafbbc53dee25a72ae", "tb",
            "\x6f\xc4", 6),
    BITCOIN("bitcoin-signet", "00000008819873e925422c1ff0f99f7c", "tb",
            "\x6f\xc4", 2),
    BITCOIN("bitcoin-regtest", "0f9188f13cb7b2c71f2a335e3a4fc328", "bcrt",
            "\x6f\xc4", 2),
    BITCOIN("litecoin", "12a765e31ffd4059bada1e25190f6e98", "ltc", "\x30\x32",
            12),
    BITCOIN("litecoin-testnet", "4966625a4b2851d9fdee139e56211a0d", "tltc",
            "\x6f\x3a", 12),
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

/* Any other ledger of the two adapters has a long history. */
static int is_public(const struct vt_outside_network *n)
{
    for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
        if (strcmp(known[i].identity, n->identity) == 0) {
            return strstr(known[i].name, "-regtest") == NULL &&
                   strcmp(known[i].name, "anvil") != 0;
        }
    }
    return n->addresses != VT_ADDRESS_ANY &&
           strcmp(n->identity, "eip155:1337") != 0;
}

/* The chain passes over block 0. */
static int check_later_block(struct vt_cli *cli, const struct vt_json *network,
                             uint64_t from_block)
{
    const uint64_t height = vt_json_u64_or(network, "height", 0);
    SCOPED_JSON tally = NULL;

    if (!vt_cli_given(cli, "from_block") || from_block == height ||
        vt_cli_request_id_is_used(cli, vt_cli_chain(cli))) {
        return cli->exit_code;
    }
    if (from_block == 0 &&
        vt_cli_look_up(cli, "custody.tally", &tally,
                       AS_JSON("network", vt_json_at(network, "number"))) ==
            0 &&
        vt_json_u64_or(tally, "from_block", 0) != 0) {
        return vt_cli_bad_input(cli, "--from-block: 0 would change nothing; "
                                     "give 1 to read from the start");
    }
    return cli->exit_code;
}

static int check_first_block(struct vt_cli *cli,
                             const struct vt_tx_custody_network *p)
{
    SCOPED_JSON all = NULL;

    if (vt_cli_optional(
            cli, vt_cli_scan(cli, "custody.networks", &all, NO_MEMBERS)) != 0) {
        return cli->exit_code;
    }
    VT_JSON_FOR (one, all) {
        if (vt_json_text_is(one, "ledger.name", p->network.name)) {
            return check_later_block(cli, one, p->from_block);
        }
    }
    return all == NULL || vt_cli_given(cli, "from_block") ||
                   !is_public(&p->network)
               ? 0
               : vt_cli_usage(cli,
                              "give --from-block with a recent block of %s; "
                              "otherwise the operators would read its whole "
                              "history first",
                              p->network.name);
}

static int report_network(struct vt_cli *cli,
                          const struct vt_cli_motion *motion,
                          struct vt_buf *text, enum vt_motion_stage *stage)
{
    const struct vt_tx_custody_network *p = motion->record;
    SCOPED_JSON all = NULL;
    const int code = vt_cli_scan(cli, "custody.networks", &all, NO_MEMBERS);

    VT_JSON_FOR (one, all) {
        if (vt_json_text_is(one, "ledger.name", p->network.name) &&
            vt_json_u64_or(one, "ledger.depth", 0) == p->network.depth) {
            *stage = VT_MOTION_OPEN;
            vt_json_expand(one,
                           "The operators read {ledger.name} after block "
                           "{height}, at a depth of {ledger.depth}.",
                           text);
            (void)vt_buf_printf(text, "%s",
                                vt_json_u64_or(one, "vault", 0) != 0
                                    ? ""
                                    : " It needs a vault; see `vtchain help "
                                      "settlement vault`.");
        }
    }
    return code;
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
    return check_first_block(cli, &p) != 0
               ? cli->exit_code
               : vt_cli_send_motion(
                     cli, &(struct vt_cli_motion){.kind = VT_TX_CUSTODY_NETWORK,
                                                  .record = &p,
                                                  .report = report_network});
}

static int report_vault(struct vt_cli *cli, const struct vt_cli_motion *motion,
                        struct vt_buf *text, enum vt_motion_stage *stage)
{
    const struct vt_tx_custody_vault *p = motion->record;
    SCOPED_JSON proposal = NULL;
    SCOPED_JSON network = NULL;

    if (vt_cli_vault_proposal(cli, p->network, &proposal) != 0 ||
        vt_cli_network(cli, NULL, p->network, &network) != 0) {
        return cli->exit_code;
    }
    if (proposal != NULL) {
        vt_json_expand(proposal,
                       "Vault {number} gets no funds until all its operators "
                       "run `vtchain settlement operate` and so prove their "
                       "keys; see `vtchain settlement networks`.",
                       text);
        *stage = vt_cli_has_lapsed(proposal) ? VT_MOTION_REFUSED
                                             : vt_cli_stage_of(proposal, text);
    } else if (motion->has_passed ||
               !vt_json_equal(vt_json_at(network, "vault"),
                              vt_json_at(motion->network, "vault"))) {
        *stage = VT_MOTION_OPEN;
        vt_json_expand(network, "Vault {vault} of {ledger.name} is in use.",
                       text);
    }
    return 0;
}

static int read_locator(struct vt_cli *cli, const struct vt_json *network,
                        uint8_t bytes[VT_OUTSIDE_ID_MAX], struct vt_view *out)
{
    const char *hex = vt_cli_text(cli, "locator");
    const int is_ethereum =
        vt_json_text_is(network, "ledger.adapter", "ethereum");

    if (hex[0] != '\0' &&
        vt_json_text_is(network, "ledger.adapter", "bitcoin")) {
        return vt_cli_usage(cli, "--locator: a vault of this network has no "
                                 "contract; leave the option out");
    }
    if (hex[0] == '\0') {
        return !is_ethereum
                   ? 0
                   : vt_cli_usage(cli, "a vault of this network is a contract; "
                                       "give --locator with what `vtchain "
                                       "settlement deploy` printed");
    }
    return vt_read_hex(hex, bytes, VT_OUTSIDE_ID_MAX, out) &&
                   (!is_ethereum || out->len == ETHEREUM_ADDRESS_LEN)
               ? 0
               : vt_cli_bad_input(cli, "--locator: give what `vtchain "
                                       "settlement deploy` printed");
}

static int cmd_vault(struct vt_cli *cli)
{
    SCOPED_JSON network = NULL;
    uint8_t locator[VT_OUTSIDE_ID_MAX];
    struct vt_cli_vault_args args;

    if (vt_cli_vault_args(cli, &args) != 0 ||
        vt_cli_network(cli, vt_cli_arg(cli, 0), 0, &network) != 0 ||
        read_locator(cli, network, locator, &args.terms.locator) != 0) {
        return cli->exit_code;
    }
    args.terms.network = (uint32_t)vt_json_u64_or(network, "number", 0);
    return vt_cli_send_motion(
        cli, &(struct vt_cli_motion){.kind = VT_TX_CUSTODY_VAULT,
                                     .record = &args.terms,
                                     .network = network,
                                     .follows = vt_cli_flag(cli, "follow"),
                                     .report = report_vault});
}

static int ask_asset(struct vt_cli *cli, const struct vt_tx_custody_asset *p,
                     struct vt_hash *id, struct vt_json **out)
{
    vt_asset_id(&vt_address_outside, p->symbol, id);
    return vt_cli_look_up(cli, "custody.asset", out, AS_HASH("asset", id));
}

static int has_amount(const struct vt_json *entry, const char *path,
                      struct vt_amount amount, uint32_t decimals)
{
    return vt_amount_cmp(vt_json_amount_or_zero(entry, path, decimals),
                         amount) == 0;
}

static int report_asset(struct vt_cli *cli, const struct vt_cli_motion *motion,
                        struct vt_buf *text, enum vt_motion_stage *stage)
{
    const struct vt_tx_custody_asset *p = motion->record;
    SCOPED_JSON proposal = NULL;
    SCOPED_JSON entry = NULL;
    struct vt_hash id;

    if (ask_asset(cli, p, &id, &entry) != 0 ||
        vt_cli_asset_proposal(cli, &id, &proposal) != 0) {
        return cli->exit_code;
    }
    if (proposal != NULL) {
        vt_json_expand(entry,
                       "{terms.symbol} opens once the operators have checked "
                       "its terms against their outside nodes; see `vtchain "
                       "settlement reserves`.",
                       text);
        *stage = vt_cli_stage_of(proposal, text);
    } else if (has_amount(entry, "terms.amount_min", p->amount_min,
                          p->decimals) &&
               has_amount(entry, "terms.withdrawal_fee", p->withdrawal_fee,
                          p->decimals) &&
               has_amount(entry, "terms.daily_max", p->daily_max,
                          p->decimals)) {
        *stage = VT_MOTION_OPEN;
        vt_json_expand(entry,
                       vt_json_text_is(entry, "paused", "no")
                           ? "{terms.symbol} is open on these terms."
                           : "{terms.symbol} has these terms, and is paused.",
                       text);
    }
    return 0;
}

/* An asset that was listed with wrong decimals can still get new limits. */
static int check_terms(struct vt_cli *cli, const struct vt_json *network,
                       const struct vt_tx_custody_asset *p)
{
    const uint32_t decimals =
        p->token[0] != '\0'                                      ? p->decimals
        : vt_json_text_is(network, "ledger.adapter", "bitcoin")  ? 8u
        : vt_json_text_is(network, "ledger.adapter", "ethereum") ? 18u
                                                                 : p->decimals;
    SCOPED_JSON entry = NULL;
    struct vt_hash id;

    if (ask_asset(cli, p, &id, &entry) != 0) {
        return cli->exit_code;
    }
    if (decimals != p->decimals &&
        vt_json_u64_or(entry, "terms.decimals", decimals) != p->decimals) {
        return vt_cli_bad_input(cli,
                                "--decimals: the coin of this network has %u; "
                                "a token also needs --token",
                                decimals);
    }
    return vt_json_text_is(network, "ledger.model", "coins") &&
                   vt_amount_is_zero(p->withdrawal_fee)
               ? vt_cli_bad_input(
                     cli, "--withdrawal-fee: miners take no transaction "
                          "without a fee; give what one usually costs")
               : 0;
}

static int cmd_asset(struct vt_cli *cli)
{
    struct vt_tx_custody_asset p = {.symbol = vt_view_str(vt_cli_arg(cli, 0)),
                                    .decimals =
                                        (uint8_t)vt_cli_u64(cli, "decimals")};
    SCOPED_JSON network = NULL;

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
        vt_cli_network(cli, vt_cli_arg(cli, 1), 0, &network) != 0 ||
        check_terms(cli, network, &p) != 0) {
        return cli->exit_code;
    }
    p.network = (uint32_t)vt_json_u64_or(network, "number", 0);
    /* The chain wants an Ethereum address in lower case, which has no checksum.
     */
    if (vt_outside_address_is_good(
            &(struct vt_outside_network){.addresses = VT_ADDRESS_ETHEREUM},
            p.token)) {
        for (char *c = p.token; *c != '\0'; c++) {
            *c = (char)tolower((unsigned char)*c);
        }
    }
    return vt_cli_send_motion(
        cli, &(struct vt_cli_motion){.kind = VT_TX_CUSTODY_ASSET,
                                     .record = &p,
                                     .follows = vt_cli_flag(cli, "follow"),
                                     .report = report_asset});
}

#define MOTION "It applies once enough governors have sent the same. "
#define FOLLOW                                                                 \
    FLAG("follow", "wait for the operators, and exit with 1 unless it opens")
#define REQUIRED_AMOUNT(name, help)                                            \
    OPTION(name, VT_T_STRING, VT_KF_REQUIRED, NULL, NULL, "AMOUNT",            \
           VT_COMPLETE_NONE, help)

const struct vt_cli_command vt_cli_custody_setup_commands[] = {
    {.path = "settlement network",
     .summary = "approve an outside network, as a governor",
     .details = MOTION
     "These networks are known: bitcoin, bitcoin-testnet4, bitcoin-signet, "
     "bitcoin-regtest, litecoin, litecoin-testnet, litecoin-regtest, ethereum, "
     "ethereum-sepolia and anvil. The depth can change later. From rule "
     "version 3, so can the first block, and everything else until a vault is "
     "proven.",
     .args = {NETWORK_ARG},
     .options =
         {COUNT("from_block", "0", NULL,
                "outside block after which operators read; a new public "
                "network needs a recent one"),
          COUNT("depth", "1", "1..100000",
                "confirmations that make a transaction final, instead of the "
                "known network's"),
          STRING("like", "NETWORK", "known network to start from"),
          TEXT("adapter", "", "PLUGIN", VT_COMPLETE_ADAPTER,
               "settlement plugin of the operators"),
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
     .details =
         MOTION "Its operators take over once all of them "
                "have proven their keys. They then sweep the earlier vaults.",
     .args = {VAULT_ARGS},
     .options = {STRING("locator", "HEX", "what `settlement deploy` printed"),
                 FOLLOW, TX_OPTIONS},
     .example =
         "vtchain settlement vault litecoin " EXAMPLE_VAULT " --key alice",
     .run = cmd_vault,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement asset",
     .summary = "approve an outside asset or its new limits, as a governor",
     .details = MOTION
     "It opens once the operators have checked it, and "
     "can be corrected until then. Later, only the amounts can change.",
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
                 FOLLOW, TX_OPTIONS},
     .example =
         "vtchain settlement asset LTC litecoin --decimals 8 --min 0.001 "
         "--withdrawal-fee 0.0005 --key alice",
     .run = cmd_asset,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
