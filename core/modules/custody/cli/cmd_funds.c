/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_funds.c - deposits and withdrawals, for the owner of an account.
 */
#include "base/bytes.h"
#include "cli/send.h"
#include "cli/tx_warnings.h"
#include "modules/custody/cli/lookup.h"
#include "net/loop.h"

#include <inttypes.h>

#define POLL_MS 250u

/* Sends one step of a command without printing its outcome. */
static int send_quietly(struct vt_cli *cli, uint16_t kind, const void *record)
{
    return vt_cli_send_as(cli, (struct vt_cli_send){.kind = kind, .is_step = 1},
                          record);
}

/* Whether the command only prepares its transaction, or does not wait for it.
 */
static int has_no_outcome(const struct vt_cli *cli)
{
    return vt_cli_flag(cli, "dry_run") || vt_cli_given(cli, "unsigned") ||
           vt_cli_given(cli, "add_to") || vt_cli_given(cli, "wait") ||
           vt_cli_flag(cli, "proof");
}

/* ---- deposits ------------------------------------------------------------ */

/* Gives NULL unless the account has a slot of the newest vault. */
static int ask_address(struct vt_cli *cli, const struct vt_tx_deposit_open *p,
                       const struct vt_json *network, struct vt_json **out)
{
    SCOPED_JSON slot = NULL;
    const int code = vt_cli_look_up(cli, "custody.address", &slot,
                                    AS_NUMBER("network", p->network),
                                    AS_ADDRESS("account", &p->account));

    vt_json_free(*out);
    *out =
        vt_json_u64_or(slot, "vault", 0) < vt_json_u64_or(network, "vault", 1)
            ? NULL
            : vt_json_hold(slot);
    return code;
}

static int await_address(struct vt_cli *cli, const struct vt_tx_deposit_open *p,
                         const struct vt_json *network, struct vt_json **out)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");

    while (vt_json_text_or(*out, "address", "")[0] == '\0') {
        if (vt_clock_mono_ns() > end_ns) {
            return vt_cli_failed(cli,
                                 "the operators have not named the address "
                                 "yet; try again, or see `vtchain settlement "
                                 "networks`");
        }
        vt_sleep_ms(POLL_MS);
        if (ask_address(cli, p, network, out) != 0) {
            return cli->exit_code;
        }
    }
    return 0;
}

static int show_address(struct vt_cli *cli, const struct vt_json *asset,
                        const struct vt_json *network,
                        const struct vt_json *address)
{
    static const struct vt_column fields[] = {
        {"asset", "symbol", 0},       {"network", "network", 0},
        {"token", "token", 0},        {"address", "address", 0},
        {"memo", "memo", 0},          {"at least", "minimum", 0},
        {"confirmations", "depth", 0}};
    const char *token = vt_json_text_or(asset, "terms.token", "");
    const char *memo = vt_json_text_or(address, "memo", "");
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put(&m, "symbol", vt_json_at(asset, "terms.symbol"));
    vt_json_put(&m, "network", vt_json_at(network, "ledger.name"));
    vt_json_put(&m, "address", vt_json_at(address, "address"));
    vt_json_put(&m, "minimum", vt_json_at(asset, "terms.amount_min"));
    vt_json_put(&m, "depth", vt_json_at(network, "ledger.depth"));
    if (token[0] != '\0') {
        vt_json_put_text(&m, "token", token);
    }
    if (memo[0] != '\0') {
        vt_json_put_text(&m, "memo", memo);
        vt_cli_note(cli, "a plain transfer is not credited: %s",
                    !vt_json_text_is(network, "ledger.adapter", "ethereum")
                        ? "the payment must quote the memo"
                    : token[0] == '\0'
                        ? "call deposit(uint32 MEMO) of this contract"
                        : "approve this contract, and call its "
                          "depositToken(address TOKEN, uint256 AMOUNT, uint32 "
                          "MEMO)");
    }
    return vt_cli_show_fields(cli, vt_cli_made(cli, &m), VT_COLUMNS(fields));
}

static int open_slot(struct vt_cli *cli, const struct vt_json *asset,
                     const struct vt_json *network)
{
    const char *who =
        vt_cli_text(cli, vt_cli_given(cli, "for") ? "for" : "key");
    struct vt_tx_deposit_open p = {
        .network = (uint32_t)vt_json_u64_or(network, "number", 0)};
    SCOPED_JSON address = NULL;

    if (vt_cli_key_or_address(cli, who, &p.account) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_given(cli, "for")) {
        vt_cli_warn_of_recipient(cli, vt_cli_chain(cli), &p.account);
    }
    if (has_no_outcome(cli)) {
        return vt_cli_send(cli, VT_TX_DEPOSIT_OPEN, &p);
    }
    if (ask_address(cli, &p, network, &address) != 0 ||
        (address == NULL && send_quietly(cli, VT_TX_DEPOSIT_OPEN, &p) != 0) ||
        await_address(cli, &p, network, &address) != 0) {
        return cli->exit_code;
    }
    return show_address(cli, asset, network, address);
}

static int cmd_deposit(struct vt_cli *cli)
{
    SCOPED_JSON asset = NULL;
    SCOPED_JSON network = NULL;
    struct vt_cli_asset id;

    if (vt_cli_outside_asset(cli, vt_cli_arg(cli, 0), &id, &asset) != 0 ||
        vt_cli_network(cli, NULL, vt_json_u64_or(asset, "terms.network", 0),
                       &network) != 0) {
        return cli->exit_code;
    }
    if (!vt_json_text_is(asset, "paused", "no")) {
        vt_cli_note(cli, "%s is paused, so a deposit is credited later",
                    id.symbol);
    }
    return open_slot(cli, asset, network);
}

/* ---- withdrawals --------------------------------------------------------- */

static int ask_payout(struct vt_cli *cli, const struct vt_address *owner,
                      uint64_t number, struct vt_json **out)
{
    int code =
        vt_cli_look_up(cli, "custody.payout", out, AS_ADDRESS("owner", owner),
                       AS_NUMBER("number", number));

    return code != 0 || *out != NULL
               ? code
               : vt_cli_bad_input(cli,
                                  "this account has no withdrawal %" PRIu64
                                  "; see `vtchain settlement history`",
                                  number);
}

/* Replaces *payout until it has ended. */
static int follow(struct vt_cli *cli, const struct vt_address *owner,
                  struct vt_json **payout)
{
    const uint64_t number = vt_json_u64_or(*payout, "number", 0);
    char shown[96] = "";
    int code = 0;

    while (code == 0) {
        const char *state = vt_json_text_or(*payout, "state", "");
        char line[sizeof shown];

        if (strcmp(state, "waiting") == 0) {
            (void)snprintf(line, sizeof line, "waits for approvals or funds");
        } else if (strcmp(state, "started") == 0) {
            (void)snprintf(line, sizeof line,
                           "is under way, signed by %zu of the operators",
                           vt_json_count(vt_json_at(*payout, "signatures")));
        } else {
            break;
        }
        if (strcmp(line, shown) != 0) {
            vt_cli_note(cli, "withdrawal %" PRIu64 " %s", number, line);
            memcpy(shown, line, sizeof shown);
        }
        vt_sleep_ms(POLL_MS);
        vt_json_free(*payout);
        code = ask_payout(cli, owner, number, payout);
    }
    return code;
}

/* A payout does not name its transaction, but has the time of that block. Gives
 * the newest that fits, and how many do. */
static size_t find_payout(struct vt_cli *cli, const struct vt_address *owner,
                          const struct vt_tx_withdraw *p, uint64_t height,
                          struct vt_json **out)
{
    SCOPED_JSON block = NULL;
    SCOPED_JSON all = NULL;
    size_t count = 0;

    if (vt_cli_query(cli, "block.get", &block, AS_NUMBER("height", height)) !=
            0 ||
        vt_cli_scan(cli, "custody.payouts", &all, AS_ADDRESS("owner", owner)) !=
            0) {
        return 0;
    }
    VT_JSON_FOR (payout, all) {
        const uint32_t decimals =
            (uint32_t)vt_json_u64_or(payout, "decimals", 0);
        struct vt_amount amount;
        struct vt_hash asset;

        if (vt_json_u64_or(payout, "requested_ms", 0) ==
                vt_json_u64_or(block, "time_ms", 0) &&
            vt_json_text_is(payout, "to", p->destination) &&
            vt_json_get_hash(payout, "asset", &asset, NULL) == VT_OK &&
            vt_hash_eq(&asset, &p->asset) &&
            vt_json_get_amount(payout, "amount", decimals, &amount, NULL) ==
                VT_OK &&
            vt_amount_cmp(amount, p->amount) == 0) {
            vt_json_free(*out);
            *out = vt_json_hold(payout);
            count++;
        }
    }
    return count;
}

/* Shows the withdrawal that the block at `height` has made of `p`. */
static int show_withdrawal(struct vt_cli *cli, const struct vt_tx_withdraw *p,
                           uint64_t height)
{
    static const struct vt_column fields[] = {{"withdrawal", "number", 0},
                                              {"state", "state", 0},
                                              {"asset", "symbol", 0},
                                              {"amount", "amount", 0},
                                              {"to", "to", 0},
                                              {"fee limit", "fee_max", 0},
                                              {"fee paid", "fee", 0},
                                              {"transaction", "reference", 0}};
    struct vt_json *payout = NULL;
    struct vt_address owner;
    int is_unpaid;
    int code = vt_cli_key_or_address(cli, vt_cli_text(cli, "key"), &owner);

    if (code == 0 && find_payout(cli, &owner, p, height, &payout) > 1 &&
        vt_cli_has_request_id(cli)) {
        vt_json_free(payout);
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "outcome_unknown",
            "the withdrawal is on the chain, but its block has an equal one, "
            "so its number is not known; see `vtchain settlement history`");
    }
    if (payout != NULL && vt_cli_flag(cli, "follow")) {
        code = follow(cli, &owner, &payout);
    }
    if (code != 0 || payout == NULL) {
        vt_json_free(payout);
        return vt_cli_failed(cli,
                             "the withdrawal is on the chain, but the node "
                             "does not show it; do not repeat it, see "
                             "`vtchain settlement history`");
    }
    is_unpaid =
        vt_cli_flag(cli, "follow") && !vt_json_text_is(payout, "state", "paid");
    code = vt_cli_show_fields(cli, payout, VT_COLUMNS(fields));
    return code == 0 && is_unpaid ? VT_EXIT_FAILED : code;
}

static int cmd_withdraw(struct vt_cli *cli)
{
    const char *to = vt_cli_arg(cli, 2);
    struct vt_tx_withdraw p = {.destination = ""};
    struct vt_tx_withdraw first;
    SCOPED_JSON outcome = NULL;
    const struct vt_cli_send send = {
        .kind = VT_TX_WITHDRAW, .is_step = 1, .outcome = &outcome};
    SCOPED_JSON entry = NULL;
    struct vt_cli_asset asset;

    if (vt_cli_outside_asset(cli, vt_cli_arg(cli, 1), &asset, &entry) != 0 ||
        vt_cli_amount(cli, vt_cli_arg(cli, 0), &asset, &p.amount) != 0 ||
        vt_cli_fee_limit(cli, &asset, entry, &p.fee_max) != 0) {
        return cli->exit_code;
    }
    if (!vt_trim_copy(to, to + strlen(to), p.destination,
                      sizeof p.destination) ||
        !vt_outside_text_is_good(vt_view_str(p.destination))) {
        return vt_cli_bad_input(cli, "address '%.130s': %s", to,
                                vt_tx_code_text(VT_TX_BAD_DESTINATION));
    }
    p.asset = asset.id;
    if (!vt_cli_given(cli, "max_fee") &&
        vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_WITHDRAW, &first)) {
        p.fee_max = first.fee_max;
    }
    if (has_no_outcome(cli)) {
        return vt_cli_send(cli, VT_TX_WITHDRAW, &p);
    }
    return vt_cli_send_as(cli, send, &p) != 0
               ? cli->exit_code
               : show_withdrawal(cli, &p, vt_json_u64_or(outcome, "height", 0));
}

static int cmd_cancel(struct vt_cli *cli)
{
    struct vt_tx_withdraw_cancel p;

    if (vt_cli_number(cli, "withdrawal", vt_cli_arg(cli, 0), UINT64_MAX,
                      &p.number) != 0 ||
        vt_cli_key_or_address(
            cli, vt_cli_text(cli, vt_cli_given(cli, "owner") ? "owner" : "key"),
            &p.owner) != 0) {
        return cli->exit_code;
    }
    return vt_cli_send(cli, VT_TX_WITHDRAW_CANCEL, &p);
}

static int cmd_raise(struct vt_cli *cli)
{
    SCOPED_JSON payout = NULL;
    struct vt_tx_withdraw_raise p;
    struct vt_address owner;
    const int has_failed =
        vt_cli_number(cli, "withdrawal", vt_cli_arg(cli, 0), UINT64_MAX,
                      &p.number) != 0 ||
        vt_cli_key_or_address(cli, vt_cli_text(cli, "key"), &owner) != 0 ||
        ask_payout(cli, &owner, p.number, &payout) != 0 ||
        vt_cli_asset_amount(cli, vt_json_text_or(payout, "asset", ""),
                            vt_cli_arg(cli, 1), &p.asset, &p.fee_max) != 0;

    return has_failed ? cli->exit_code
                      : vt_cli_send(cli, VT_TX_WITHDRAW_RAISE, &p);
}

/* ---- history ------------------------------------------------------------- */

static void print_history(const struct vt_json *answer)
{
    static const struct vt_column deposits[] = {
        {"DEPOSIT", "number", 1},
        {"AMOUNT", "amount", 1},
        {"ASSET", "symbol", 0},
        {"STATE", "state", 0},
        {"TRANSACTION", "reference", 0}};
    static const struct vt_column payouts[] = {
        {"WITHDRAWAL", "number", 1}, {"AMOUNT", "amount", 1},
        {"ASSET", "symbol", 0},      {"FEE", "fee", 1},
        {"STATE", "state", 0},       {"TO", "to", 0}};

    (void)vt_table_array(vt_json_at(answer, "deposits"), VT_COLUMNS(deposits),
                         "no deposits", stdout);
    (void)putchar('\n');
    (void)vt_table_array(vt_json_at(answer, "withdrawals"), VT_COLUMNS(payouts),
                         "no withdrawals", stdout);
}

static int cmd_history(struct vt_cli *cli)
{
    SCOPED_JSON deposits = NULL;
    SCOPED_JSON payouts = NULL;
    struct vt_address account;

    if (vt_cli_key_or_address(cli, vt_cli_arg(cli, 0), &account) != 0 ||
        vt_cli_scan(cli, "custody.deposits", &deposits,
                    AS_ADDRESS("account", &account)) != 0 ||
        vt_cli_scan(cli, "custody.payouts", &payouts,
                    AS_ADDRESS("owner", &account)) != 0) {
        return cli->exit_code;
    }
    return vt_cli_show(cli,
                       vt_cli_object(cli, AS_JSON("deposits", deposits),
                                     AS_JSON("withdrawals", payouts)),
                       print_history);
}

#define NUMBER_ARG ARG("NUMBER", "number of the withdrawal")

const struct vt_cli_command vt_cli_custody_commands[] = {
    {.path = "settlement deposit",
     .summary = "show where to pay an outside asset into an account",
     .details = "The first time, and after a rotation, it asks the operators "
                "for the address.",
     .args = {OUTSIDE_ASSET_ARG},
     .options = {STRING(
                     "for", "ACCOUNT",
                     "account that gets the deposits; the sender by default"),
                 ACTION_OPTIONS, TX_OPTIONS},
     .example = "vtchain settlement deposit LTC --key alice",
     .run = cmd_deposit,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement withdraw",
     .summary = "pay an outside asset out to an address of its own ledger",
     .details = "The recipient gets the amount. The fee comes on top of it.",
     .args = {ARG("AMOUNT", "in whole units"), OUTSIDE_ASSET_ARG,
              ARG("ADDRESS", "the recipient on the outside ledger")},
     .options = {STRING("max_fee", "AMOUNT",
                        "most that the outside fee may be; the asset's "
                        "withdrawal fee by default"),
                 FLAG("follow", "wait for its end, and exit with 1 unless it "
                                "is paid"),
                 ACTION_OPTIONS, TX_OPTIONS},
     .example = "vtchain settlement withdraw 0.05 ETH "
                "0x70997970C51812dc3A010C7d01b50e0d17dc79C8 --key alice",
     .run = cmd_withdraw,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement cancel",
     .summary = "cancel a withdrawal that has not started",
     .details = "While the asset is paused, enough governors can also cancel "
                "one that has started. "
                "It is paid twice if its transaction can still be mined.",
     .args = {NUMBER_ARG},
     .options = {STRING("owner", "ACCOUNT", "its owner, for a governor"),
                 ACTION_OPTIONS, TX_OPTIONS},
     .example = "vtchain settlement cancel 1 --key alice",
     .run = cmd_cancel,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement raise",
     .summary = "raise the fee limit of a withdrawal that miners pass over",
     .args = {NUMBER_ARG, ARG("LIMIT", "the new limit, in whole units")},
     .options = {ACTION_OPTIONS, TX_OPTIONS},
     .example = "vtchain settlement raise 1 0.002 --key alice",
     .run = cmd_raise,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement history",
     .summary = "list the deposits and withdrawals of an account",
     .args = {ARG("ACCOUNT", "an address, or the name of a key")},
     .options = {CHAIN, KEYS},
     .example = "vtchain settlement history " EXAMPLE_ADDRESS,
     .run = cmd_history,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
