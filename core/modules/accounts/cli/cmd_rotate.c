/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_rotate.c - `account rotate` and `account accept`.
 */
#include <vt/signature.h>

#include "cli/acting.h"
#include "cli/commands.h"
#include "cli/extension.h"
#include "cli/multisig/multisig.h"
#include "cli/node.h"
#include "cli/send.h"
#include "cli/table.h"
#include "cli/tx_warnings.h"
#include "modules/accounts/accounts.h"
#include "modules/moves/moves.h"

#define CHAIN_LIST_MAX 16384u

/* Runs the command again for each chain of the node. A subchain that follows
 * its parent has the new key by its turn. */
static int run_on_all_chains(struct vt_cli *cli)
{
    SCOPED_BUF names = VT_BUF_INIT(CHAIN_LIST_MAX);
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON node = NULL;

    if (vt_cli_given(cli, "chain") || vt_cli_given(cli, "unsigned") ||
        vt_cli_given(cli, "nonce")) {
        return vt_cli_usage(cli, "--all-chains excludes --chain, --unsigned "
                                 "and --nonce, which are for one chain");
    }
    if (vt_cli_call(cli, "node.status", NULL, 0, &node) != 0) {
        return cli->exit_code;
    }
    if (!vt_json_bool_or(node, "chains_complete", 1)) {
        return vt_cli_failed(
            cli, "a chain of the node is closed, and would keep the old key; "
                 "use another node, or name the other chains with --chain");
    }
    VT_JSON_FOR (chain, vt_json_at(node, "chains")) {
        (void)vt_buf_printf(&names, "%s%s", names.len > 0 ? "," : "",
                            vt_json_text_or(chain, "name", ""));
    }
    if (names.len == 0 || names.failed != VT_OK) {
        return vt_cli_failed(cli, "the node lists no chain that you may read, "
                                  "or too many; name them with --chain");
    }
    if (vt_options_set(cli->options, "chain", vt_buf_text(&names),
                       "--all-chains", &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return vt_cli_run_for_each(cli);
}

static int is_for_all_chains(const struct vt_cli *cli)
{
    return vt_cli_flag(cli, "all_chains") && cli->each == NULL;
}

/* The answer of a repeat, so that a command which failed on some chains can be
 * run again. */
static int say_owned(struct vt_cli *cli, const struct vt_address *account,
                     const struct vt_address *key)
{
    return vt_cli_say(
        cli,
        vt_cli_object(cli, AS_TEXT("chain", vt_cli_chain(cli)),
                      AS_TEXT("stage", "final"), AS_BOOL("repeated", 1),
                      AS_ADDRESS("account", account), AS_ADDRESS("key", key)),
        "{key} is already the key of {account} on {chain}\n");
}

typedef int extension_step(struct vt_cli *cli,
                           const struct vt_cli_extension *extension,
                           const struct vt_address *account);

static int run_on_chain(struct vt_cli *cli, const char *chain,
                        extension_step *step, const struct vt_address *account)
{
    struct vt_cli_each *const outer = cli->each;
    struct vt_cli_each each = {.chain = chain};
    int code = 0;

    cli->each = &each;
    for (size_t i = 0; vt_cli_extensions[i] != NULL && code == 0; i++) {
        code = step(cli, vt_cli_extensions[i], account);
    }
    cli->each = outer;
    return code;
}

/* A new key rules on the command's chain and on its subchains. */
static int run_on_affected_chains(struct vt_cli *cli, extension_step *step,
                                  const struct vt_address *account)
{
    SCOPED_JSON chains = NULL;
    int code = vt_cli_unless_withheld(
        cli, vt_cli_call(cli, "chain.list", NULL, 0, &chains));

    if (code == 0) {
        code = run_on_chain(cli, vt_cli_chain(cli), step, account);
    }
    VT_JSON_FOR (chain, chains) {
        if (code == 0 && vt_json_text_is(chain, "parent", vt_cli_chain(cli))) {
            code = run_on_chain(cli, vt_json_text_or(chain, "name", ""), step,
                                account);
        }
    }
    return code;
}

/* Only a node that runs a chain can tell what still needs the old key there. */
static void name_unchecked_subchains(struct vt_cli *cli)
{
    SCOPED_JSON subchains = vt_cli_peek(cli, "subchain.list", NO_MEMBERS);
    const char *first = "";
    size_t count = 0;

    VT_JSON_FOR (entry, subchains) {
        if (!vt_json_bool_or(entry, "archived", 0) &&
            !vt_json_text_is(entry, "here", "runs") && count++ == 0) {
            first = vt_json_text_or(entry, "name", "");
        }
    }
    if (count > 0) {
        vt_cli_notice(cli,
                      "this node does not run %s%s; keep the old key if the "
                      "account has private files there, and repeat this "
                      "command with a node that does",
                      first, count > 1 ? " and other subchains" : "");
    }
}

/* The rotation has happened, so a failure only leaves the command pending. */
static int carry_over(struct vt_cli *cli,
                      const struct vt_cli_extension *extension,
                      const struct vt_address *account)
{
    if (extension->carry_over != NULL &&
        extension->carry_over(cli, account) != 0) {
        vt_cli_note(cli, "on %s: %s", vt_cli_chain(cli), cli->message);
        vt_cli_forget_error(cli);
        vt_cli_pending(cli, "the key is replaced, but some private files open "
                            "only with the old one; keep it, and repeat this "
                            "command");
    }
    return 0;
}

/* `opened` is NULL if --key is the new key. */
static int accept_as(struct vt_cli *cli, const char *name,
                     const struct vt_address *key, struct vt_cli_key *opened,
                     const struct vt_address *account)
{
    const struct vt_cli_send send = {.kind = VT_TX_KEY_ACCEPT, .key = opened};

    if (vt_cli_send_as(cli, send, key) != 0) {
        return cli->exit_code;
    }
    if (!vt_cli_flag(cli, "dry_run") && !vt_cli_given(cli, "unsigned")) {
        vt_cli_remember_account(cli, name, key, account);
    }
    return 0;
}

static int offer_and_accept(struct vt_cli *cli,
                            const struct vt_address *account,
                            const struct vt_address *key)
{
    const char *name = vt_cli_text(cli, "to");
    struct vt_cli_key old = {0};
    struct vt_cli_key fresh = {0};
    int code = vt_cli_key_open(cli, vt_cli_text(cli, "key"), 0, &old);

    if (code == 0) {
        code = vt_cli_key_open(cli, name, 0, &fresh);
    }
    if (code == 0) {
        code = vt_cli_send_step(cli, &old, VT_TX_KEY_OFFER, key, 1);
    }
    vt_cli_key_free(&old);
    if (code == 0) {
        fresh.account = *account;
        code = accept_as(cli, name, key, &fresh, account);
    }
    vt_cli_key_free(&fresh);
    return code != 0 ? code : run_on_affected_chains(cli, carry_over, account);
}

static int offer(struct vt_cli *cli, const struct vt_address *account,
                 const struct vt_address *key)
{
    char text[91] = "";

    if (vt_cli_send(cli, VT_TX_KEY_OFFER, key) != 0) {
        return cli->exit_code;
    }
    (void)vt_address_format("vt", account, text);
    vt_cli_note(
        cli,
        "this is only the offer; the old key rules until the new one "
        "runs `vtchain account accept --account %s --key NAME --chain %s`",
        text, vt_cli_chain(cli));
    if (!vt_cli_flag(cli, "dry_run") && !vt_cli_given(cli, "unsigned")) {
        vt_cli_pending(cli, "the new key has yet to accept the account");
    }
    return 0;
}

static int has_both_keys(struct vt_cli *cli)
{
    const char *to = vt_cli_text(cli, "to");
    struct vt_address key;

    return !vt_cli_given(cli, "nonce") && !vt_cli_given(cli, "unsigned") &&
           vt_cli_key_address(cli, to, &key) &&
           !vt_cli_password_file_is_ambiguous(cli, vt_cli_text(cli, "key"),
                                              to) &&
           !vt_cli_account_exists(cli, to) &&
           !vt_cli_account_exists(cli, vt_cli_text(cli, "key"));
}

static int can_sign_both(struct vt_cli *cli)
{
    return !vt_cli_flag(cli, "dry_run") && has_both_keys(cli);
}

static int check_old_key(struct vt_cli *cli,
                         const struct vt_cli_extension *extension,
                         const struct vt_address *account)
{
    const char *need =
        extension->needs_old_key == NULL
            ? NULL
            : extension->needs_old_key(cli, account, has_both_keys(cli));

    return need == NULL
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "old_key_needed",
                             "nothing was sent, because on %s %s. Keep the old "
                             "key, and add --keep-old-key",
                             vt_cli_chain(cli), need);
}

static int lacks_scheme(struct vt_cli *cli, const char *chain,
                        const struct vt_address *key)
{
    const enum vt_cli_recipient verdict =
        vt_cli_judge_recipient(cli, chain, key);

    /* A chain without another vendor's plugin takes its codes for no key's. */
    return verdict == VT_RECIPIENT_UNLISTED ||
           (verdict == VT_RECIPIENT_KEYLESS && key->b[0] > VT_SCHEME_SECP256K1);
}

/* Whether the account could spend funds on the subchain now, but not with the
 * new key. A key of its own stays there. What the node cannot tell must not
 * delay the replacement of a stolen key. */
static int would_strand(struct vt_cli *cli, const char *subchain,
                        const struct vt_address *account,
                        const struct vt_address *current,
                        const struct vt_address *key)
{
    SCOPED_JSON funds =
        vt_cli_peek(cli, "account.get", AS_TEXT("chain", subchain),
                    AS_ADDRESS("address", account), AS_BOOL("holds", 1));
    struct vt_address there;

    if ((vt_json_count(vt_json_at(funds, "balances")) == 0 &&
         vt_json_count(vt_json_at(funds, "holds.items")) == 0) ||
        !lacks_scheme(cli, subchain, key) ||
        vt_cli_owner_key(cli, subchain, account, &there) != 0) {
        vt_cli_forget_error(cli);
        return 0;
    }
    return (vt_address_eq(&there, current) || vt_address_eq(&there, account)) &&
           !lacks_scheme(cli, subchain, &there);
}

static int check_subchains(struct vt_cli *cli, const struct vt_address *account,
                           const struct vt_address *current,
                           const struct vt_address *key)
{
    SCOPED_JSON status = NULL;
    SCOPED_JSON chains = NULL;

    if (vt_cli_chain_status(cli, vt_cli_chain(cli), &status) != 0 ||
        vt_json_u64_or(status, "rules", 0) < VT_RULES_DECISIONS ||
        vt_cli_unless_withheld(
            cli, vt_cli_call(cli, "chain.list", NULL, 0, &chains)) != 0) {
        return cli->exit_code;
    }
    VT_JSON_FOR (chain, chains) {
        const char *name = vt_json_text_or(chain, "name", "");

        if (vt_json_text_is(chain, "parent", vt_cli_chain(cli)) &&
            would_strand(cli, name, account, current, key)) {
            return vt_cli_fail(
                cli, VT_EXIT_FAILED, "bad_scheme",
                "nothing was sent, because subchain %s lacks the signature "
                "scheme of the new key, which could not spend the account's "
                "funds there; move them away with `vtchain move send`, ask its "
                "governors to add the scheme to chain.signatures, or choose a "
                "key of a scheme that it has",
                name);
        }
    }
    return 0;
}

/* The ledger takes an offer to any key, and sees its scheme only when it signs.
 */
static int check_scheme(struct vt_cli *cli, const struct vt_address *account,
                        const struct vt_address *current, struct vt_address key)
{
    const char *to = vt_cli_text(cli, "to");
    struct vt_cli_account list;

    /* A list's address does not show the scheme of its members. */
    if (vt_cli_account_exists(cli, to)) {
        if (vt_cli_account_read(cli, to, &list) != 0) {
            return cli->exit_code;
        }
        key.b[0] = (uint8_t)list.scheme->code;
    }
    /* Asking would wake every idle subchain. */
    if (key.b[0] == current->b[0] && key.b[0] == account->b[0]) {
        return 0;
    }
    return lacks_scheme(cli, vt_cli_chain(cli), &key)
               ? vt_cli_fail(cli, VT_EXIT_FAILED, "bad_scheme",
                             "nothing was sent, because chain %s lacks the "
                             "signature scheme of the new key; ask its "
                             "governors to add the scheme to chain.signatures, "
                             "or choose a key of a scheme that it has",
                             vt_cli_chain(cli))
               : check_subchains(cli, account, current, &key);
}

static int no_such_key(struct vt_cli *cli)
{
    return vt_cli_bad_input(
        cli,
        "--key '%.60s' names no key that can be read; see `vtchain key list`",
        vt_cli_text(cli, "key"));
}

static int vt_cmd_account_rotate(struct vt_cli *cli)
{
    const char *to = vt_cli_text(cli, "to");
    struct vt_address account;
    struct vt_address current;
    struct vt_address key;
    int code;

    if (is_for_all_chains(cli)) {
        return run_on_all_chains(cli);
    }
    if (!vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &account)) {
        return no_such_key(cli);
    }
    if (vt_cli_new_key(cli, to, &account, &key) != 0 ||
        vt_cli_owner_key(cli, vt_cli_chain(cli), &account, &current) != 0) {
        return cli->exit_code;
    }
    if (vt_address_eq(&current, &key)) {
        code = can_sign_both(cli)
                   ? run_on_affected_chains(cli, carry_over, &account)
                   : 0;
        return code != 0 ? code : say_owned(cli, &account, &key);
    }
    if (check_scheme(cli, &account, &current, key) != 0 ||
        (!vt_cli_flag(cli, "keep_old_key") &&
         run_on_affected_chains(cli, check_old_key, &account) != 0)) {
        return cli->exit_code;
    }
    code = can_sign_both(cli) ? offer_and_accept(cli, &account, &key)
                              : offer(cli, &account, &key);
    if (code == 0) {
        name_unchecked_subchains(cli);
        vt_cli_note(cli,
                    "the old key still signs for multisig lists and other "
                    "accounts that have listed it; ask their owners to remove "
                    "it. Guardians, limited keys and file grants end with the "
                    "old key; name them again with `vtchain account "
                    "guardians`, `account limit` and `file grant`");
    }
    return code;
}

static int vt_cmd_account_accept(struct vt_cli *cli)
{
    const char *name = vt_cli_text(cli, "key");
    struct vt_address account;
    struct vt_address current;
    struct vt_address key;

    if (is_for_all_chains(cli)) {
        return run_on_all_chains(cli);
    }
    if (!vt_cli_given(cli, "account")) {
        return vt_cli_usage(cli, "account accept: --account ADDRESS is missing "
                                 "(the account to take over)");
    }
    if (!vt_cli_key_address(cli, name, &key)) {
        return no_such_key(cli);
    }
    if (vt_cli_acting_account(cli, name, &key, &account) != 0 ||
        vt_cli_owner_key(cli, vt_cli_chain(cli), &account, &current) != 0) {
        return cli->exit_code;
    }
    if (vt_address_eq(&current, &key)) {
        vt_cli_remember_account(cli, name, &key, &account);
        return say_owned(cli, &account, &key);
    }
    return accept_as(cli, name, &key, NULL, &account);
}

#define ALL_CHAINS                                                             \
    FLAG(                                                                      \
        "all_chains",                                                          \
        "also on the node's subchains where the account has a key of its own")

const struct vt_cli_command vt_cli_rotate_commands[] = {
    {.path = "account rotate",
     .summary = "replace the key of an account, which keeps its address",
     .details =
         "The account offers itself to the new key, which then accepts. If "
         "both keys are here, this command does both, and moves the account's "
         "private files to the new key. Otherwise, and for a "
         "multisig list, the new key runs `account accept`. The new key "
         "then rules on every subchain too, and limited keys end.",
     .options = {TX_OPTIONS, ALL_CHAINS,
                 OPTION("to", VT_T_STRING, VT_KF_REQUIRED, NULL, NULL, "KEY",
                        VT_COMPLETE_KEY,
                        "name or address of the new key or multisig list"),
                 FLAG("keep_old_key", "rotate although private files or a "
                                      "vault still need the old key")},
     .example = "vtchain account rotate --to spare --key carol",
     .run = vt_cmd_account_rotate,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_FOR_EACH},
    {.path = "account accept",
     .summary = "take over an account after an offer or a recovery",
     .details = "--key is the new key, and --account is required. The account "
                "pays the fee. A key that has no funds of its own then signs "
                "for this account without --account.",
     .options = {TX_OPTIONS, ALL_CHAINS},
     .example = "vtchain account accept --account carol --key spare",
     .run = vt_cmd_account_accept,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_FOR_EACH},
    {0}};
