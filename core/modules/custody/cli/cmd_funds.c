/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_funds.c - shows where to pay a deposit.
 */
#include "cli/send.h"
#include "cli/tx_warnings.h"
#include "modules/custody/cli/lookup.h"
#include "net/loop.h"

#include <unistd.h>

/* What the command has found out so far. */
struct target {
    struct vt_tx_deposit_open request;
    struct vt_cli_asset asset;
    const struct vt_json *entry, *network;
    struct vt_json *address; /* NULL without a slot of the newest vault */
};

static int ask_address(struct vt_cli *cli, struct target *t)
{
    SCOPED_JSON slot = NULL;
    const int code = vt_cli_look_up(cli, "custody.address", &slot,
                                    AS_NUMBER("network", t->request.network),
                                    AS_ADDRESS("account", &t->request.account));

    vt_json_free(t->address);
    t->address = vt_json_u64_or(slot, "vault", 0) <
                         vt_json_u64_or(t->network, "vault", 1)
                     ? NULL
                     : vt_json_hold(slot);
    return code;
}

/* Says what is still missing, or nothing. Nobody should pay in an asset whose
 * terms may yet be corrected. */
static int find_obstacle(struct vt_cli *cli, const struct target *t,
                         struct vt_buf *out)
{
    SCOPED_JSON proposal = NULL;
    SCOPED_JSON waits = NULL;
    const char *text = "The operators have not named the address yet.";

    if (vt_cli_asset_proposal(cli, &t->asset.id, &proposal) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_objection(proposal) != NULL) {
        (void)vt_buf_printf(out, "%s is not open. ", t->asset.symbol);
        vt_json_expand(vt_cli_objection(proposal),
                       "An operator objects: {problem}.", out);
    } else if (vt_json_text_or(t->address, "address", "")[0] == '\0') {
        if (vt_cli_waits(cli, &t->request.account, &waits) != 0) {
            return cli->exit_code;
        }
        VT_JSON_FOR (one, waits) {
            if (vt_json_text_is(one, "kind", "address") &&
                vt_json_u64_or(one, "network", 0) == t->request.network) {
                text = vt_json_text_or(one, "text", text);
            }
        }
        (void)vt_buf_printf(out, "%s", text);
    } else if (proposal != NULL) {
        (void)vt_buf_printf(
            out, "The operators have not confirmed the terms of %s yet.",
            t->asset.symbol);
    }
    return 0;
}

static int await_address(struct vt_cli *cli, struct target *t)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    char shown[512] = "";

    for (;;) {
        SCOPED_BUF obstacle = VT_BUF_INIT(sizeof shown - 1);

        if (ask_address(cli, t) != 0 || find_obstacle(cli, t, &obstacle) != 0 ||
            obstacle.len == 0) {
            return cli->exit_code;
        }
        if (vt_clock_mono_ns() > end_ns) {
            return vt_cli_failed(
                cli,
                "there is no address to pay yet. %s Try again, "
                "or see `vtchain settlement networks`",
                vt_buf_text(&obstacle));
        }
        if (strcmp(shown, vt_buf_text(&obstacle)) != 0) {
            (void)snprintf(shown, sizeof shown, "%s", vt_buf_text(&obstacle));
            vt_cli_note(cli, "waiting: %s", shown);
        }
        vt_sleep_ms(VT_CUSTODY_POLL_MS);
    }
}

static void explain_memo(const struct vt_cli *cli, const struct target *t)
{
    vt_cli_note(cli, "a plain transfer is not credited: %s",
                !vt_json_text_is(t->network, "ledger.adapter", "ethereum")
                    ? "the payment must quote the memo"
                : vt_json_text_is(t->entry, "terms.token", "")
                    ? "call deposit(uint32 MEMO) of this contract"
                    : "approve this contract, and call its "
                      "depositToken(address TOKEN, uint256 AMOUNT, uint32 "
                      "MEMO)");
}

/* Scripts call the vault with `address` and `memo`, so those lines keep their
 * meaning. A person at a terminal sees only the address that cannot go wrong.
 */
static int show_address(struct vt_cli *cli, const struct target *t,
                        const char *plain)
{
    const char *token = vt_json_text_or(t->entry, "terms.token", "");
    const char *memo = vt_json_text_or(t->address, "memo", "");
    const int has_both = memo[0] != '\0' && plain[0] != '\0';
    const int hides_call = has_both && isatty(STDOUT_FILENO);
    const struct vt_column fields[] = {
        {"asset", "symbol", 0},
        {"network", "network", 0},
        {"token", "token", 0},
        {"pay to", has_both ? "plain_address" : "none", 0},
        {"address", hides_call ? "none" : "address", 0},
        {"memo", hides_call ? "none" : "memo", 0},
        {"at least", "minimum", 0},
        {"confirmations", "depth", 0}};

    if (has_both && !hides_call) {
        vt_cli_note(cli, "send plain transfers to `pay to`; `address` and "
                         "`memo` are only for calls of the vault's contract");
    } else if (!has_both && memo[0] != '\0') {
        explain_memo(cli, t);
    }
    if (memo[0] == '\0') {
        plain = vt_json_text_or(t->address, "address", "");
    }
    return vt_cli_show_object(
        cli, fields, AS_TEXT("symbol", t->asset.symbol),
        AS_JSON("network", vt_json_at(t->network, "ledger.name")),
        AS_JSON("address", vt_json_at(t->address, "address")),
        AS_TEXT(plain[0] != '\0' ? "plain_address" : NULL, plain),
        AS_JSON("minimum", vt_json_at(t->entry, "terms.amount_min")),
        AS_JSON("depth", vt_json_at(t->network, "ledger.depth")),
        AS_TEXT(token[0] != '\0' ? "token" : NULL, token),
        AS_TEXT(memo[0] != '\0' ? "memo" : NULL, memo));
}

static int open_slot(struct vt_cli *cli, struct target *t)
{
    const struct vt_cli_send step = {.kind = VT_TX_DEPOSIT_OPEN, .is_step = 1};
    struct vt_tx_deposit_open *p = &t->request;
    SCOPED_JSON named = NULL;

    if (vt_cli_account_option(cli, "for", &p->account) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_given(cli, "for")) {
        vt_cli_warn_of_recipient(cli, vt_cli_chain(cli), &p->account);
    }
    if (vt_cli_has_no_outcome(cli)) {
        return vt_cli_send(cli, VT_TX_DEPOSIT_OPEN, p);
    }
    if (ask_address(cli, t) != 0 ||
        (t->address == NULL && vt_cli_send_as(cli, step, p) != 0) ||
        await_address(cli, t) != 0 ||
        vt_cli_optional(
            cli, vt_cli_look_up(
                     cli, "custody.slot_address", &named,
                     AS_NUMBER("network", p->network),
                     AS_JSON("slot", vt_json_at(t->address, "slot")))) != 0) {
        return cli->exit_code;
    }
    return show_address(cli, t, vt_json_text_or(named, "plain", ""));
}

static int cmd_deposit(struct vt_cli *cli)
{
    SCOPED_JSON entry = NULL;
    SCOPED_JSON network = NULL;
    struct target t = {.address = NULL};
    int code;

    if (vt_cli_outside_asset(cli, vt_cli_arg(cli, 0), &t.asset, &entry) != 0 ||
        vt_cli_network(cli, NULL, vt_json_u64_or(entry, "terms.network", 0),
                       &network) != 0) {
        return cli->exit_code;
    }
    if (!vt_json_text_is(entry, "paused", "no")) {
        vt_cli_note(cli, "%s is paused, so a deposit is credited later",
                    t.asset.symbol);
    }
    t.entry = entry;
    t.network = network;
    t.request.network = (uint32_t)vt_json_u64_or(network, "number", 0);
    code = open_slot(cli, &t);
    vt_json_free(t.address);
    return code;
}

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
    {0}};
