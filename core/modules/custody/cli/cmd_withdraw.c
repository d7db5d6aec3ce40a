/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_withdraw.c - quotes, makes, follows, cancels and raises withdrawals.
 */
#include "base/bytes.h"
#include "cli/send.h"
#include "modules/custody/cli/lookup.h"
#include "net/loop.h"

#include <inttypes.h>

#define LINE_SIZE 1024u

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

static int ask_balance(struct vt_cli *cli, const char *who,
                       const struct vt_cli_asset *asset, struct vt_amount *out)
{
    SCOPED_JSON answer = NULL;
    struct vt_address account;
    const int has_failed =
        vt_cli_key_or_address(cli, who, &account) != 0 ||
        vt_cli_optional(cli, vt_cli_query(cli, "balance.get", &answer,
                                          AS_ADDRESS("address", &account),
                                          AS_HASH("asset", &asset->id))) != 0;

    *out = vt_json_amount_or_zero(answer, "amount", asset->decimals);
    return has_failed ? cli->exit_code : 0;
}

static const char *payer_of(const struct vt_cli *cli)
{
    return vt_cli_text(cli, vt_cli_given(cli, "account") ? "account" : "key");
}

/* ---- quote --------------------------------------------------------------- */

/* With accounts, the fee does not follow the price of gas. */
static int explain_fixed_fee(struct vt_cli *cli, const struct vt_json *entry)
{
    const uint64_t number = vt_json_u64_or(entry, "terms.network", 0);
    SCOPED_JSON network = NULL;
    SCOPED_JSON waits = NULL;

    if (cli->json || vt_cli_network(cli, NULL, number, &network) != 0 ||
        !vt_json_text_is(network, "ledger.model", "accounts") ||
        vt_cli_waits(cli, NULL, &waits) != 0) {
        return cli->exit_code;
    }
    vt_cli_note(cli, "the fee is fixed, whatever gas costs");
    VT_JSON_FOR (one, waits) {
        if (vt_json_u64_or(one, "network", 0) == number &&
            (vt_json_text_is(one, "reason", "fee_too_low") ||
             vt_json_text_is(one, "reason", "no_gas"))) {
            vt_cli_note(cli, "warning: payouts wait for gas now, and a new one "
                             "may too; see `vtchain settlement waiting`");
            break;
        }
    }
    return 0;
}

static int cmd_quote(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {
        {"asset", "symbol", 0},
        {"amount", "amount", 0},
        {"live quote", "live", 0},
        {"fee", "fee", 0},
        {"suggested limit", "fee_limit", 0},
        {"lowest limit", "fee_limit_min", 0},
        {"coins", "coins", 0},
        {"merges", "merges", 0},
        {"largest amount", "amount_max", 0},
        {"paused", "paused", 0}};
    const char *text = vt_cli_arg(cli, 1);
    const int has_account = vt_cli_given(cli, "for");
    SCOPED_JSON entry = NULL;
    struct vt_json *quote = NULL;
    struct vt_cli_asset asset;
    struct vt_amount amount;
    struct vt_amount balance;

    if (vt_cli_outside_asset(cli, vt_cli_arg(cli, 0), &asset, &entry) != 0 ||
        (text != NULL && vt_cli_amount(cli, text, &asset, &amount) != 0) ||
        (has_account &&
         ask_balance(cli, vt_cli_text(cli, "for"), &asset, &balance) != 0) ||
        explain_fixed_fee(cli, entry) != 0 ||
        vt_cli_quote(cli, &asset.id, text != NULL ? &amount : NULL,
                     has_account ? &balance : NULL, &quote) != 0) {
        return cli->exit_code;
    }
    return quote != NULL
               ? vt_cli_show_fields(cli, quote, VT_COLUMNS(fields))
               : vt_cli_failed(cli,
                               "there is no quote for %s: it is not open yet, "
                               "or this is no full node; see `vtchain "
                               "settlement reserves`",
                               asset.symbol);
}

/* ---- withdraw ------------------------------------------------------------ */

static void describe_wait(const struct vt_json *wait, struct vt_buf *out)
{
    static const char *const parts[][2] = {
        {"problem", " An operator says: {problem}."},
        {"reference", " Its transaction is {reference}."},
        {"forward", " To go on: `{forward}`."}};

    vt_json_expand(wait, ": {text}", out);
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        if (vt_json_at(wait, parts[i][0]) != NULL) {
            vt_json_expand(wait, parts[i][1], out);
        }
    }
    (void)vt_buf_printf(out, "%s",
                        vt_json_bool_or(wait, "late", 0) ? " It is late." : "");
}

/* Says nothing of a payout that has ended between the two questions. */
static int describe_progress(struct vt_cli *cli, const struct vt_address *owner,
                             const struct vt_json *payout, struct vt_buf *out)
{
    SCOPED_JSON waits = NULL;
    const int code = vt_cli_waits(cli, owner, &waits);

    VT_JSON_FOR (one, waits) {
        if (vt_json_text_is(one, "kind", "withdrawal") &&
            vt_json_equal(vt_json_at(one, "number"),
                          vt_json_at(payout, "number"))) {
            describe_wait(one, out);
        }
    }
    if (waits == NULL && vt_json_text_is(payout, "state", "waiting")) {
        (void)vt_buf_printf(out, " waits for approvals or funds");
    } else if (waits == NULL) {
        (void)vt_buf_printf(out,
                            " is under way, signed by %zu of the operators",
                            vt_json_count(vt_json_at(payout, "signatures")));
    }
    return code;
}

/* Replaces *payout until it has ended. */
static int follow(struct vt_cli *cli, const struct vt_address *owner,
                  struct vt_json **payout)
{
    const uint64_t number = vt_json_u64_or(*payout, "number", 0);
    char shown[LINE_SIZE] = "";
    int code = 0;

    while (code == 0 && (vt_json_text_is(*payout, "state", "waiting") ||
                         vt_json_text_is(*payout, "state", "started"))) {
        SCOPED_BUF line = VT_BUF_INIT(sizeof shown - 1);

        if (!cli->json && !cli->quiet &&
            describe_progress(cli, owner, *payout, &line) != 0) {
            return cli->exit_code;
        }
        if (line.len > 0 && vt_buf_text(&line) != NULL &&
            strcmp(vt_buf_text(&line), shown) != 0) {
            (void)snprintf(shown, sizeof shown, "%s", vt_buf_text(&line));
            vt_cli_note(cli, "withdrawal %" PRIu64 "%s", number, shown);
        }
        vt_sleep_ms(VT_CUSTODY_POLL_MS);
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
    return code == 0 && is_unpaid
               ? vt_cli_failed(cli, "the withdrawal has ended unpaid, and its "
                                    "amount is back in the account")
               : code;
}

/* `p` has the limit that applies without a quote. */
static int take_all(struct vt_cli *cli, const struct vt_cli_asset *asset,
                    struct vt_amount balance, struct vt_tx_withdraw *p)
{
    SCOPED_JSON quote = NULL;
    char text[64];

    if (!vt_cli_given(cli, "max_fee") &&
        vt_cli_quote(cli, &asset->id, NULL, &balance, &quote) != 0) {
        return cli->exit_code;
    }
    if (quote != NULL) {
        p->amount =
            vt_json_amount_or_zero(quote, "amount_max", asset->decimals);
        p->fee_max = vt_json_amount_or_zero(quote, "amount_max_fee_limit",
                                            asset->decimals);
    } else if (!vt_amount_sub(balance, p->fee_max, &p->amount)) {
        p->amount = vt_amount_u64(0);
    }
    vt_amount_format(balance, asset->decimals, text);
    if (vt_amount_is_zero(p->amount)) {
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "dust",
            "the balance of %s %s, or what the daily limit "
            "leaves, does not cover the minimum and the fee; see "
            "`vtchain settlement quote %s`",
            text, asset->symbol, asset->symbol);
    }
    if (vt_amount_cmp(vt_amount_add_or_max(p->amount, p->fee_max), balance) <
        0) {
        vt_cli_note(cli, "the daily limit allows only a part of the %s %s",
                    text, asset->symbol);
    }
    if (vt_json_u64_or(quote, "coins", 0) > 0 ||
        vt_json_bool_or(quote, "live", 0)) {
        vt_amount_format(p->fee_max, asset->decimals, text);
        vt_cli_note(
            cli,
            "the account will keep a rest: what the miners' fee leaves of the "
            "limit of %s %s comes back, and that may be most of it",
            text, asset->symbol);
    }
    return 0;
}

/* The chain accepts a limit that is too low for now, and lets it wait. It
 * refuses the rest itself: a limit below the asset's fee, and missing funds. */
static int choose_limit(struct vt_cli *cli, const struct vt_cli_asset *asset,
                        const struct vt_json *entry, struct vt_amount balance,
                        struct vt_tx_withdraw *p)
{
    const struct vt_amount fixed =
        vt_json_amount_or_zero(entry, "terms.withdrawal_fee", asset->decimals);
    const int is_given = vt_cli_given(cli, "max_fee");
    /* A transaction that is sent later may find another balance. */
    const int is_funded =
        !vt_cli_given(cli, "add_to") &&
        vt_amount_cmp(vt_amount_add_or_max(p->amount, fixed), balance) <= 0;
    SCOPED_JSON quote = NULL;
    struct vt_amount least;

    if (vt_cli_quote(cli, &asset->id, &p->amount, is_funded ? &balance : NULL,
                     &quote) != 0 ||
        !vt_json_bool_or(quote, "live", 0)) {
        return cli->exit_code;
    }
    least = vt_json_amount_or_zero(quote, "fee_limit_min", asset->decimals);
    if (!is_given) {
        p->fee_max =
            vt_json_amount_or_zero(quote, "fee_limit", asset->decimals);
    }
    if (is_funded &&
        vt_amount_cmp(vt_amount_add_or_max(p->amount, least), balance) > 0) {
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "fee_below_quote",
            "the fee is %s %s now, which the balance does not leave; the most "
            "that it can withdraw is %s, which the amount `all` does",
            vt_json_text_or(quote, "fee_limit_min", ""), asset->symbol,
            vt_json_text_or(quote, "amount_max", ""));
    }
    return vt_amount_cmp(p->fee_max, least) >= 0 ||
                   vt_amount_cmp(p->fee_max, fixed) < 0
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "fee_below_quote",
                             "--max-fee: the fee is %s %s now, so this "
                             "withdrawal could not start; give at least that, "
                             "or leave the option out",
                             vt_json_text_or(quote, "fee_limit_min", ""),
                             asset->symbol);
}

/* A repeat takes from its first attempt what depends on the time. */
static int read_withdrawal(struct vt_cli *cli, struct vt_tx_withdraw *p)
{
    const int is_all = strcmp(vt_cli_arg(cli, 0), "all") == 0;
    SCOPED_JSON entry = NULL;
    struct vt_tx_withdraw first;
    struct vt_cli_asset asset;
    struct vt_amount balance;

    if (vt_cli_outside_asset(cli, vt_cli_arg(cli, 1), &asset, &entry) != 0 ||
        (!is_all &&
         vt_cli_amount(cli, vt_cli_arg(cli, 0), &asset, &p->amount) != 0) ||
        vt_cli_fee_limit(cli, &asset, entry, &p->fee_max) != 0 ||
        vt_cli_destination(cli, vt_cli_arg(cli, 2), p->destination) != 0) {
        return cli->exit_code;
    }
    p->asset = asset.id;
    if (vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_WITHDRAW, &first)) {
        p->amount = is_all ? first.amount : p->amount;
        p->fee_max = vt_cli_given(cli, "max_fee") ? p->fee_max : first.fee_max;
        return 0;
    }
    if (ask_balance(cli, payer_of(cli), &asset, &balance) != 0 ||
        (is_all && take_all(cli, &asset, balance, p) != 0)) {
        return cli->exit_code;
    }
    return is_all && !vt_cli_given(cli, "max_fee")
               ? 0
               : choose_limit(cli, &asset, entry, balance, p);
}

static int cmd_withdraw(struct vt_cli *cli)
{
    struct vt_tx_withdraw p = {.destination = ""};
    SCOPED_JSON outcome = NULL;
    const struct vt_cli_send send = {
        .kind = VT_TX_WITHDRAW, .is_step = 1, .outcome = &outcome};

    if (read_withdrawal(cli, &p) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_has_no_outcome(cli)) {
        return vt_cli_send(cli, VT_TX_WITHDRAW, &p);
    }
    return vt_cli_send_as(cli, send, &p) != 0
               ? cli->exit_code
               : show_withdrawal(cli, &p, vt_json_u64_or(outcome, "height", 0));
}

/* ---- cancel and raise ---------------------------------------------------- */

/* Says what it takes to cancel a payout that is past waiting. */
static int explain_cancel(struct vt_cli *cli,
                          const struct vt_tx_withdraw_cancel *p,
                          struct vt_buf *out)
{
    SCOPED_JSON payout = NULL;
    SCOPED_JSON batch = NULL;
    int is_paid;

    if (vt_cli_look_up(cli, "custody.payout", &payout,
                       AS_ADDRESS("owner", &p->owner),
                       AS_NUMBER("number", p->number)) != 0) {
        return cli->exit_code;
    }
    is_paid = vt_json_text_is(payout, "state", "paid");
    if (!is_paid && !vt_json_text_is(payout, "state", "started")) {
        return 0;
    }
    vt_json_expand(
        payout,
        is_paid
            ? "Payout {number} is paid. On a ledger with coins, the "
              "governors can revert it for 7 days while {symbol} is paused, "
              "after all later ones. That refunds it, so do it only if a "
              "reorganisation has removed it for good."
            : "Payout {number} has started, so only the governors can "
              "cancel it, while {symbol} is paused. It is paid twice if its "
              "transaction can still be mined.",
        out);
    if (vt_cli_optional(cli, vt_cli_look_up(cli, "custody.batch_of", &batch,
                                            AS_NUMBER("number", p->number))) ==
            0 &&
        batch != NULL) {
        vt_json_expand(batch,
                       " The same then happens to every withdrawal of its "
                       "batch {number}.",
                       out);
    }
    return cli->exit_code;
}

static int cmd_cancel(struct vt_cli *cli)
{
    SCOPED_BUF why = VT_BUF_INIT(LINE_SIZE);
    struct vt_tx_withdraw_cancel p;
    char refusal[sizeof cli->message];
    int code;

    if (vt_cli_number(cli, "withdrawal", vt_cli_arg(cli, 0), UINT64_MAX,
                      &p.number) != 0 ||
        vt_cli_account_option(cli, "owner", &p.owner) != 0 ||
        explain_cancel(cli, &p, &why) != 0) {
        return cli->exit_code;
    }
    code = vt_cli_send(cli, VT_TX_WITHDRAW_CANCEL, &p);
    if (why.len > 0 && code == 0) {
        vt_cli_note(cli, "%s", vt_buf_text(&why));
    } else if (why.len > 0) {
        char name[sizeof cli->code];

        memcpy(name, cli->code, sizeof name);
        memcpy(refusal, cli->message, sizeof refusal);
        code = vt_cli_fail(cli, code, name, "%.500s. %s", refusal,
                           vt_buf_text(&why));
    }
    return code;
}

/* The chain refuses it too, but has no words for the reason. */
static int refuse_useless(struct vt_cli *cli, const struct vt_json *payout)
{
    SCOPED_JSON entry = NULL;
    struct vt_cli_asset asset;

    if (vt_cli_outside_asset(cli, vt_json_text_or(payout, "asset", ""), &asset,
                             &entry) != 0) {
        return cli->exit_code;
    }
    return vt_json_text_is(entry, "terms.token", "") &&
                   vt_json_u64_or(payout, "to_vault", 0) == 0 &&
                   !vt_json_text_is(payout, "amount", "0")
               ? 0
               : vt_cli_fail(
                     cli, VT_EXIT_FAILED, "no_payout",
                     "a raise cannot speed up a token's payout or a sweep on "
                     "this network; it goes on when gas is cheaper, or when an "
                     "operator lifts its `gas_price_max`");
}

static int boost(struct vt_cli *cli, const struct vt_json *payout,
                 const struct vt_address *owner,
                 const struct vt_tx_withdraw_raise *raise)
{
    const struct vt_amount limit = vt_json_amount_or_zero(
        payout, "fee_max", (uint32_t)vt_json_u64_or(payout, "decimals", 0));
    struct vt_tx_payout_boost p = {
        .owner = *owner, .number = raise->number, .asset = raise->asset};
    struct vt_tx_payout_boost first;

    if (vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_PAYOUT_BOOST,
                             &first)) {
        p.amount = first.amount;
    } else if (!vt_amount_sub(raise->fee_max, limit, &p.amount) ||
               vt_amount_is_zero(p.amount)) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "low_outside_fee",
                           "the limit is %s %s already; give a higher one",
                           vt_json_text_or(payout, "fee_max", ""),
                           vt_json_text_or(payout, "symbol", ""));
    }
    return vt_cli_send(cli, VT_TX_PAYOUT_BOOST, &p);
}

static int cmd_raise(struct vt_cli *cli)
{
    SCOPED_JSON payout = NULL;
    SCOPED_JSON network = NULL;
    struct vt_tx_withdraw_raise p;
    struct vt_address sender;
    struct vt_address owner;
    int has_accounts;
    int code;

    if (vt_cli_number(cli, "withdrawal", vt_cli_arg(cli, 0), UINT64_MAX,
                      &p.number) != 0 ||
        vt_cli_key_or_address(cli, vt_cli_text(cli, "key"), &sender) != 0 ||
        vt_cli_account_option(cli, "owner", &owner) != 0 ||
        ask_payout(cli, &owner, p.number, &payout) != 0 ||
        vt_cli_asset_amount(cli, vt_json_text_or(payout, "asset", ""),
                            vt_cli_arg(cli, 1), &p.asset, &p.fee_max) != 0 ||
        vt_cli_optional(
            cli, vt_cli_network(cli, NULL, vt_json_u64_or(payout, "network", 0),
                                &network)) != 0) {
        return cli->exit_code;
    }
    has_accounts = vt_json_text_is(network, "ledger.model", "accounts");
    if (has_accounts && refuse_useless(cli, payout) != 0) {
        return cli->exit_code;
    }
    code = vt_address_eq(&owner, &sender) && !has_accounts
               ? vt_cli_send(cli, VT_TX_WITHDRAW_RAISE, &p)
               : boost(cli, payout, &owner, &p);
    if (code == 0 && !vt_cli_has_no_outcome(cli)) {
        vt_cli_note(
            cli, "the fee limit of withdrawal %" PRIu64 " is now %s %s; %s",
            p.number, vt_cli_arg(cli, 1), vt_json_text_or(payout, "symbol", ""),
            has_accounts ? "all of it is charged"
                         : "its owner gets what the fee leaves of it");
    }
    return code;
}

#define NUMBER_ARG ARG("NUMBER", "number of the withdrawal")

const struct vt_cli_command vt_cli_withdraw_commands[] = {
    {.path = "settlement quote",
     .summary = "show what a withdrawal would cost now",
     .args = {OUTSIDE_ASSET_ARG,
              OPTIONAL_ARG("AMOUNT", "in whole units; the minimum by default")},
     .options = {STRING("for", "ACCOUNT",
                        "keep within this account's balance, and show the most "
                        "that it can withdraw"),
                 CHAIN, KEYS},
     .example = "vtchain settlement quote LTC 5 --for alice",
     .run = cmd_quote,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement withdraw",
     .summary = "pay an outside asset out to an address of its own ledger",
     .details = "The recipient gets the amount. The fee comes on top of it, "
                "and what it leaves of its limit is returned.",
     .args = {ARG("AMOUNT", "in whole units, or `all`"), OUTSIDE_ASSET_ARG,
              ARG("ADDRESS", "the recipient on the outside ledger")},
     .options = {STRING("max_fee", "AMOUNT",
                        "most that the outside fee may be; what `settlement "
                        "quote` suggests by default"),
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
                "one that has started, or revert a paid one with coins that a "
                "reorganisation has removed. That applies to its whole batch. "
                "It is paid twice if its transaction can still be mined.",
     .args = {NUMBER_ARG},
     .options = {STRING("owner", "ACCOUNT", "its owner, for a governor"),
                 ACTION_OPTIONS, TX_OPTIONS},
     .example = "vtchain settlement cancel 1 --key alice",
     .run = cmd_cancel,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement raise",
     .summary = "raise the fee limit of a withdrawal that miners pass over",
     .details =
         "The sender pays the difference. What the fee leaves of it "
         "goes to the withdrawal's owner. On a ledger with accounts, the "
         "operators get all of it, and a token's withdrawal cannot be raised.",
     .args = {NUMBER_ARG, ARG("LIMIT", "the new limit, in whole units")},
     .options = {STRING("owner", "ACCOUNT", "its owner; the sender by default"),
                 ACTION_OPTIONS, TX_OPTIONS},
     .example = "vtchain settlement raise 1 0.002 --key alice",
     .run = cmd_raise,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
