/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_strays.c - lists, claims, returns and assigns funds that reached a vault
 * but were not credited.
 */
#include "cli/send.h"
#include "modules/custody/cli/lookup.h"

#include <inttypes.h>

static int cmd_strays(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"NETWORK", "network_name", 0}, {"NUMBER", "number", 1},
        {"AMOUNT", "amount", 1},        {"ASSET", "symbol", 0},
        {"REASON", "reason", 0},        {"UNITS", "units", 1},
        {"TOKEN", "token", 0},          {"ACCOUNT", "account", 0},
        {"TRANSACTION", "reference", 0}};
    const char *who = vt_cli_arg(cli, 0);
    SCOPED_JSON waits = NULL;
    struct vt_address account;
    struct vt_json_maker m;

    if ((who != NULL && vt_cli_key_or_address(cli, who, &account) != 0) ||
        vt_cli_scan(cli, "custody.waiting", &waits,
                    AS_ADDRESS(who != NULL ? "address" : NULL, &account)) !=
            0) {
        return cli->exit_code;
    }
    vt_json_begin_array(&m);
    VT_JSON_FOR (one, waits) {
        if (vt_json_text_is(one, "kind", "stray")) {
            vt_json_put(&m, NULL, one);
        }
    }
    return vt_cli_show_rows(cli, 0, &m, VT_COLUMNS(columns),
                            "no stray deposits");
}

static int read_claim(struct vt_cli *cli, struct vt_tx_stray_claim *p)
{
    SCOPED_JSON network = NULL;

    if (vt_cli_network(cli, vt_cli_arg(cli, 0), 0, &network) != 0) {
        return cli->exit_code;
    }
    p->network = (uint32_t)vt_json_u64_or(network, "number", 0);
    return vt_cli_number(cli, "stray deposit", vt_cli_arg(cli, 1), UINT64_MAX,
                         &p->number);
}

static int cmd_claim(struct vt_cli *cli)
{
    struct vt_tx_stray_claim p = {.destination = ""};

    if (read_claim(cli, &p) != 0 ||
        vt_cli_account_option(cli, "owner", &p.account) != 0 ||
        vt_cli_send(cli, VT_TX_STRAY_CLAIM, &p) != 0) {
        return cli->exit_code;
    }
    if (!vt_cli_has_no_outcome(cli)) {
        vt_cli_note(cli,
                    "stray deposit %" PRIu64
                    " is now a deposit of its account; see `vtchain settlement "
                    "history`",
                    p.number);
    }
    return 0;
}

static int find_stray(struct vt_cli *cli, const struct vt_tx_stray_claim *p,
                      struct vt_json **out)
{
    SCOPED_JSON all = NULL;

    if (vt_cli_scan(cli, "custody.own_strays", &all,
                    AS_NUMBER("network", p->network),
                    AS_ADDRESS("account", &p->account)) != 0) {
        return cli->exit_code;
    }
    VT_JSON_FOR (one, all) {
        if (vt_json_u64_or(one, "number", 0) == p->number) {
            *out = vt_json_hold(one);
            return 0;
        }
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "no_stray",
                       "this account has no stray deposit %" PRIu64
                       " on that network; see `vtchain settlement strays`",
                       p->number);
}

/* Borrows the entry of the network's asset with this token, or gives NULL. */
static const struct vt_json *asset_of_token(const struct vt_json *assets,
                                            uint32_t network, const char *token)
{
    VT_JSON_FOR (one, assets) {
        if (vt_json_u64_or(one, "terms.network", 0) == network &&
            vt_json_text_is(one, "terms.token", token)) {
            return one;
        }
    }
    return NULL;
}

/* The fee comes out of the funds, unless --amount says otherwise. */
static int price_return(struct vt_cli *cli, const struct vt_json *entry,
                        const struct vt_cli_asset *asset,
                        struct vt_amount units, struct vt_tx_stray_claim *p)
{
    SCOPED_JSON quote = NULL;
    char fee[64];
    char whole[64];

    if (vt_cli_fee_limit(cli, asset, entry, &p->fee_max) != 0 ||
        vt_cli_quote(cli, &asset->id, &units, NULL, &quote) != 0) {
        return cli->exit_code;
    }
    if (quote != NULL && !vt_cli_given(cli, "max_fee")) {
        p->fee_max =
            vt_json_amount_or_zero(quote, "fee_limit", asset->decimals);
    }
    if (vt_cli_given(cli, "amount")) {
        return vt_cli_amount(cli, vt_cli_text(cli, "amount"), asset, &p->units);
    }
    if (vt_amount_sub(units, p->fee_max, &p->units) &&
        !vt_amount_is_zero(p->units)) {
        return 0;
    }
    vt_amount_format(p->fee_max, asset->decimals, fee);
    vt_amount_format(units, asset->decimals, whole);
    return vt_cli_fail(
        cli, VT_EXIT_FAILED, "dust",
        "the fee limit of %s %s would take all of it; to return it with "
        "--amount %s, the account needs a balance of %s %s for the fee, so "
        "deposit that first, or keep the funds with `vtchain settlement claim`",
        fee, asset->symbol, whole, fee, asset->symbol);
}

/* An unlisted token leaves whole, and its fee is in the network's coin. */
static int read_return(struct vt_cli *cli, struct vt_tx_stray_claim *p)
{
    SCOPED_JSON stray = NULL;
    SCOPED_JSON assets = NULL;
    SCOPED_JSON entry = NULL;
    SCOPED_JSON proposal = NULL;
    const struct vt_json *listed;
    const struct vt_json *paying;
    struct vt_cli_asset asset;
    struct vt_hash id;

    if (find_stray(cli, p, &stray) != 0 ||
        vt_cli_scan(cli, "custody.assets", &assets, NO_MEMBERS) != 0) {
        return cli->exit_code;
    }
    listed =
        asset_of_token(assets, p->network, vt_json_text_or(stray, "token", ""));
    if (vt_json_get_hash(listed, "asset", &id, NULL) == VT_OK &&
        vt_cli_asset_proposal(cli, &id, &proposal) != 0) {
        return cli->exit_code;
    }
    listed = proposal == NULL ? listed : NULL;
    paying = listed != NULL ? listed : asset_of_token(assets, p->network, "");
    if (paying == NULL) {
        return vt_cli_failed(cli, "the network's own coin is no asset here, so "
                                  "nothing can pay the fee; the governors can "
                                  "add it with `vtchain settlement asset`");
    }
    if (vt_cli_outside_asset(cli, vt_json_text_or(paying, "terms.symbol", ""),
                             &asset, &entry) != 0) {
        return cli->exit_code;
    }
    p->units = vt_json_amount_or_zero(stray, "units", 0);
    if (listed != NULL) {
        return price_return(cli, entry, &asset, p->units, p);
    }
    return vt_cli_given(cli, "amount")
               ? vt_cli_usage(cli, "--amount: an unlisted token leaves whole")
               : vt_cli_fee_limit(cli, &asset, entry, &p->fee_max);
}

/* The return is on the chain, so a failure here must not fail the command. */
static void describe_return(struct vt_cli *cli,
                            const struct vt_tx_stray_claim *p)
{
    SCOPED_BUF line = VT_BUF_INIT(1024);
    SCOPED_JSON all = NULL;
    const struct vt_json *newest = NULL;

    if (vt_cli_scan(cli, "custody.payouts", &all,
                    AS_ADDRESS("owner", &p->account)) != 0) {
        vt_cli_forget_error(cli);
    }
    VT_JSON_FOR (one, all) {
        newest = vt_json_text_is(one, "to", p->destination) ? one : newest;
    }
    if (newest != NULL) {
        vt_json_expand(newest,
                       vt_json_text_is(newest, "amount", "0")
                           ? "withdrawal {number} returns all of the token"
                           : "withdrawal {number} returns {amount} {symbol}",
                       &line);
        vt_json_expand(
            newest, " to {to}, for a fee of at most {fee_max} {symbol}", &line);
        vt_cli_note(cli, "%s", vt_buf_text(&line));
    }
}

static int cmd_return(struct vt_cli *cli)
{
    struct vt_tx_stray_claim p = {.destination = ""};
    struct vt_tx_stray_claim first;

    if (read_claim(cli, &p) != 0 ||
        vt_cli_account_option(cli, "account", &p.account) != 0 ||
        vt_cli_destination(cli, vt_cli_arg(cli, 2), p.destination) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_STRAY_CLAIM,
                             &first)) {
        p.units = first.units;
        p.fee_max = first.fee_max;
    } else if (read_return(cli, &p) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_send(cli, VT_TX_STRAY_CLAIM, &p) != 0) {
        return cli->exit_code;
    }
    if (!cli->json && !vt_cli_has_no_outcome(cli) &&
        !cli->request.is_repeated) {
        describe_return(cli, &p);
    }
    return 0;
}

static int read_surplus(struct vt_cli *cli, const struct vt_json *network,
                        struct vt_tx_stray_assign *p)
{
    SCOPED_JSON entry = NULL;
    struct vt_cli_asset asset;

    if (vt_json_text_is(network, "ledger.model", "coins")) {
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "no_stray",
            "on this network, a coin that nothing explains becomes a stray "
            "deposit; give its number from `vtchain settlement strays`");
    }
    if (!vt_cli_given(cli, "asset") || !vt_cli_given(cli, "amount")) {
        return vt_cli_usage(cli, "a surplus needs --asset and --amount; see "
                                 "`vtchain settlement reserves`");
    }
    if (vt_cli_outside_asset(cli, vt_cli_text(cli, "asset"), &asset, &entry) !=
            0 ||
        vt_cli_amount(cli, vt_cli_text(cli, "amount"), &asset, &p->units) !=
            0) {
        return cli->exit_code;
    }
    if (vt_json_u64_or(entry, "terms.network", 0) != p->network) {
        return vt_cli_bad_input(cli, "--asset: %s is of another network",
                                asset.symbol);
    }
    p->vault = (uint32_t)(vt_cli_given(cli, "vault")
                              ? vt_cli_u64(cli, "vault")
                              : vt_json_u64_or(network, "vault", 0));
    (void)snprintf(p->token, sizeof p->token, "%s",
                   vt_json_text_or(entry, "terms.token", ""));
    return 0;
}

static int read_number(struct vt_cli *cli, struct vt_tx_stray_assign *p)
{
    return vt_cli_given(cli, "asset") || vt_cli_given(cli, "amount") ||
                   vt_cli_given(cli, "vault")
               ? vt_cli_usage(cli, "--asset, --amount and --vault are only for "
                                   "a surplus")
               : vt_cli_number(cli, "stray deposit", vt_cli_arg(cli, 1),
                               UINT64_MAX, &p->number);
}

static int cmd_assign(struct vt_cli *cli)
{
    const int is_surplus = strcmp(vt_cli_arg(cli, 1), "surplus") == 0;
    struct vt_tx_stray_assign p = {.token = ""};
    SCOPED_JSON network = NULL;

    if (vt_cli_network(cli, vt_cli_arg(cli, 0), 0, &network) != 0 ||
        vt_cli_key_or_address(cli, vt_cli_arg(cli, 2), &p.account) != 0) {
        return cli->exit_code;
    }
    p.network = (uint32_t)vt_json_u64_or(network, "number", 0);
    return (is_surplus ? read_surplus(cli, network, &p)
                       : read_number(cli, &p)) != 0
               ? cli->exit_code
               : vt_cli_send(cli, VT_TX_STRAY_ASSIGN, &p);
}

#define STRAY_ARG ARG("NUMBER", "its number in `settlement strays`")

const struct vt_cli_command vt_cli_strays_commands[] = {
    {.path = "settlement strays",
     .summary = "list the funds that reached a vault but were not credited",
     .details = "They are below the minimum, of an unlisted token, or for no "
                "account.",
     .args = {OPTIONAL_ARG("ACCOUNT",
                           "an address, or the name of a key; all by default")},
     .options = {CHAIN, KEYS},
     .example = "vtchain settlement strays alice",
     .run = cmd_strays,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement claim",
     .summary = "credit a stray deposit to its account",
     .details = "Anybody may claim one for its owner if it has become an "
                "ordinary deposit.",
     .args = {NETWORK_ARG, STRAY_ARG},
     .options = {STRING("owner", "ACCOUNT", "its owner; the sender by default"),
                 ACTION_OPTIONS, TX_OPTIONS},
     .example = "vtchain settlement claim litecoin 4 --key alice",
     .run = cmd_claim,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement return",
     .summary = "pay one's stray deposit out to an outside address",
     .details = "The fee comes out of the funds. For an unlisted token, it "
                "comes out of the sender's balance of the network's coin.",
     .args = {NETWORK_ARG, STRAY_ARG,
              ARG("ADDRESS", "the recipient on the outside ledger")},
     .options = {STRING("amount", "AMOUNT",
                        "what the recipient gets; the balance pays what that "
                        "leaves open of the fee"),
                 STRING("max_fee", "AMOUNT",
                        "most that the outside fee may be; what `settlement "
                        "quote` suggests by default"),
                 ACTION_OPTIONS, TX_OPTIONS},
     .example = "vtchain settlement return ethereum 4 "
                "0x70997970C51812dc3A010C7d01b50e0d17dc79C8 --key alice",
     .run = cmd_return,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement assign",
     .summary = "give funds without an owner to an account, as a governor",
     .details = "It applies once enough governors have sent the same. The "
                "funds are then a stray deposit of that account. It needs rule "
                "version 3.",
     .args = {NETWORK_ARG,
              ARG("NUMBER", "its number in `settlement strays`, or `surplus`"),
              ARG("ACCOUNT", "an address, or the name of a key")},
     .options = {STRING("asset", "SYMBOL", "asset of a surplus"),
                 STRING("amount", "AMOUNT", "how much of the surplus"),
                 COUNT("vault", "1", "1..64",
                       "vault that holds the surplus, instead of the newest"),
                 TX_OPTIONS},
     .example = "vtchain settlement assign ethereum surplus " EXAMPLE_ADDRESS
                " --asset USDC --amount 2500 --key alice",
     .run = cmd_assign,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
