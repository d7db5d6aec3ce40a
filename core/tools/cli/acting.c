/* SPDX-License-Identifier: Apache-2.0
 *
 * acting.c - see acting.h. A key remembers its account in a file beside its
 * own, which has both addresses, so that a new key of the same name ignores it.
 * Without that file, the ledger tells which account the key has taken over.
 */
#include "cli/acting.h"

#include "api/codes.h"
#include "cli/multisig/multisig.h"
#include "cli/paths.h"
#include "cli/tx.h"

#include <string.h>
#include <unistd.h>

#define ENDING ".acts-for"

int vt_cli_key_address(struct vt_cli *cli, const char *name,
                       struct vt_address *out)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_cli_account account;
    struct vt_keyfile *file = NULL;
    char path[PATH_MAX];

    if (vt_path_key(cli, name, path, &err) != VT_OK) {
        return 0;
    }
    if (vt_keyfile_read(path, &file, &err) == VT_OK) {
        *out = file->address;
        vt_keyfile_free(file);
        return 1;
    }
    if (!vt_cli_account_exists(cli, name) ||
        vt_cli_account_read(cli, name, &account) != 0) {
        return 0;
    }
    *out = account.address;
    return 1;
}

int vt_cli_new_key(struct vt_cli *cli, const char *text,
                   const struct vt_address *account, struct vt_address *out)
{
    if (vt_cli_key_address(cli, text, out)) {
        return 0;
    }
    if (vt_cli_address(cli, text, out) != 0) {
        return cli->exit_code;
    }
    return vt_address_eq(out, account)
               ? vt_cli_bad_input(
                     cli,
                     "%.90s is the account itself, and as a key it means the "
                     "original one; give the name of the key, or the address "
                     "that `vtchain key show` prints for a new one",
                     text)
               : 0;
}

int vt_cli_password_file_is_ambiguous(struct vt_cli *cli, const char *one,
                                      const char *other)
{
    const char *const names[] = {one, other};
    int both_ask = vt_cli_given(cli, "password_file");
    int has_signer = 0;

    for (size_t i = 0; i < 2 && both_ask; i++) {
        struct vt_err err = VT_ERR_INIT;
        struct vt_keyfile *file = NULL;
        char path[PATH_MAX];

        both_ask = vt_path_key(cli, names[i], path, &err) == VT_OK &&
                   vt_keyfile_read(path, &file, &err) == VT_OK &&
                   !file->is_plain;
        has_signer |= both_ask && file->signer[0] != '\0';
        vt_keyfile_free(file);
    }
    return both_ask && has_signer;
}

int vt_cli_check_password_file(struct vt_cli *cli, const char *one,
                               const char *other)
{
    return vt_cli_password_file_is_ambiguous(cli, one, other)
               ? vt_cli_usage(cli,
                              "%.60s and %.60s cannot share --password-file, "
                              "because it would serve as a PIN; link the key "
                              "with a pin-source in its URI",
                              one, other)
               : 0;
}

static int memory_path(struct vt_cli *cli, const char *name,
                       char out[PATH_MAX + sizeof ENDING])
{
    char path[PATH_MAX];

    if (vt_cli_account_exists(cli, name)
            ? vt_cli_account_path(cli, name, path) != 0
            : vt_path_key(cli, name, path, NULL) != VT_OK) {
        return 0;
    }
    (void)snprintf(out, PATH_MAX + sizeof ENDING, "%s" ENDING, path);
    return 1;
}

/* Reads the address that follows `label` in the text. */
static int read_labelled(const char *text, const char *label,
                         struct vt_address *out)
{
    const char *at = strstr(text, label);
    char word[91];

    if (at == NULL) {
        return 0;
    }
    at += strlen(label);
    (void)snprintf(word, sizeof word, "%.*s", (int)strcspn(at, " \t\r\n"), at);
    return vt_address_parse(word, out, NULL) == VT_OK;
}

enum memory { NOT_RECORDED, RECORDED, DAMAGED };

/* *out is the key unless the file records its account. */
static enum memory read_memory(const char *path, const struct vt_address *key,
                               struct vt_address *out)
{
    char text[200];
    struct vt_address account = {{0}};
    struct vt_address signer;
    const int is_whole = vt_file_head(path, text, sizeof text) > 0 &&
                         read_labelled(text, "key ", &signer) &&
                         read_labelled(text, "account ", &account);
    const int is_recorded = is_whole && vt_address_eq(&signer, key);

    *out = is_recorded ? account : *key;
    return is_recorded                           ? RECORDED
           : is_whole || access(path, F_OK) != 0 ? NOT_RECORDED
                                                 : DAMAGED;
}

/* `account` is an answer of account.get. Without one, it counts as used. */
static int is_blank(const struct vt_json *account)
{
    VT_JSON_FOR (balance, vt_json_at(account, "balances")) {
        const char *amount = vt_json_text_or(balance, "amount", "1");

        if (amount[strspn(amount, "0.")] != '\0') {
            return 0;
        }
    }
    return vt_json_u64_or(account, "nonce", 1) == 0;
}

static int is_unused(struct vt_cli *cli, const struct vt_address *address)
{
    SCOPED_JSON account =
        vt_cli_peek(cli, "account.get", AS_ADDRESS("address", address));

    return is_blank(account);
}

/* An account in use may be blank on a subchain. */
static int is_unused_on_parent(struct vt_cli *cli,
                               const struct vt_address *address)
{
    SCOPED_JSON status = vt_cli_peek(cli, "chain.status", NO_MEMBERS);
    const char *parent = vt_json_text_or(status, "parent", "");
    SCOPED_JSON account = NULL;

    if (parent[0] == '\0') {
        return status != NULL;
    }
    account = vt_cli_peek(cli, "account.get", AS_TEXT("chain", parent),
                          AS_ADDRESS("address", address));
    return is_blank(account);
}

static struct vt_address ask_ledger(struct vt_cli *cli, const char *name,
                                    const struct vt_address *key)
{
    SCOPED_JSON entry =
        vt_cli_peek(cli, "moves.account", AS_ADDRESS("signer", key));
    const char *text = vt_json_text_or(entry, "value.account", "");
    struct vt_address account;

    if (vt_address_parse(text, &account, NULL) != VT_OK) {
        return *key;
    }
    if (is_unused(cli, key) && is_unused_on_parent(cli, key)) {
        vt_cli_note(cli, "%s stands for %s, which it has taken over", name,
                    text);
        return account;
    }
    vt_cli_note(cli,
                "%s stands for its own address; for the account that it has "
                "taken over, give --account %s",
                name, text);
    return *key;
}

/* A node that lies must not choose whom a name pays or appoints. So a command
 * that signs asks only about its signer, and no answer is stored. */
static int may_ask_ledger(const struct vt_cli *cli, const char *name)
{
    return cli->options != NULL &&
           (cli->command->flags & VT_CLI_NEEDS_NODE) != 0 &&
           (vt_options_index(cli->options, "key") < 0 ||
            strcmp(name, vt_cli_text(cli, "key")) == 0);
}

/* Ignoring a damaged file would pay from the key's own account instead. */
static int recall(struct vt_cli *cli, const char *name,
                  const struct vt_address *key, struct vt_address *out)
{
    char path[PATH_MAX + sizeof ENDING];
    enum memory memory = NOT_RECORDED;

    *out = *key;
    if (memory_path(cli, name, path)) {
        memory = read_memory(path, key, out);
    }
    if (memory == DAMAGED) {
        return vt_cli_bad_input(cli,
                                "%.200s names no key and account; restore "
                                "it, or delete it",
                                path);
    }
    if (memory == NOT_RECORDED && may_ask_ledger(cli, name)) {
        if (!vt_address_eq(&cli->asked_key, key)) {
            cli->asked_key = *key;
            cli->asked_account = ask_ledger(cli, name, key);
        }
        *out = cli->asked_account;
    }
    return 0;
}

/* Only an --account that takes a key's name is the account to sign for. That of
 * `data-node add` is the node's. */
static int names_signer(const struct vt_cli *cli)
{
    const struct vt_cli_option *option = cli->command->options;

    while (option->key.name != NULL &&
           strcmp(option->key.name, "account") != 0) {
        option++;
    }
    return option->key.name == NULL || option->complete == VT_COMPLETE_KEY;
}

int vt_cli_acting_account(struct vt_cli *cli, const char *name,
                          const struct vt_address *key, struct vt_address *out)
{
    struct vt_address named;
    const char *text;

    if (cli->options == NULL || vt_options_index(cli->options, "account") < 0 ||
        !vt_cli_given(cli, "account") || !names_signer(cli) ||
        strcmp(name, vt_cli_text(cli, "key")) != 0) {
        return recall(cli, name, key, out);
    }
    text = vt_cli_text(cli, "account");
    if (!vt_cli_key_address(cli, text, &named)) {
        return vt_cli_address(cli, text, out);
    }
    return recall(cli, text, &named, out);
}

int vt_cli_signer_address(struct vt_cli *cli, const char *name,
                          struct vt_address *out)
{
    struct vt_address key;

    return vt_cli_key_address(cli, name, &key) &&
           vt_cli_acting_account(cli, name, &key, out) == 0;
}

static int write_memory(const char *path, const struct vt_address *key,
                        const struct vt_address *account)
{
    SCOPED_BUF text = VT_BUF_INIT(256);
    char words[2][91] = {"", ""};

    (void)vt_address_format("vt", key, words[0]);
    (void)vt_address_format("vt", account, words[1]);
    (void)vt_buf_printf(&text, "key %s\naccount %s\n", words[0], words[1]);
    return vt_file_replace(path, &text, 0600, NULL) == VT_OK;
}

void vt_cli_remember_account(struct vt_cli *cli, const char *name,
                             const struct vt_address *key,
                             const struct vt_address *account)
{
    char path[PATH_MAX + sizeof ENDING];
    const int has_path = memory_path(cli, name, path);
    struct vt_address known = *key;
    char text[91] = "";

    if (has_path) {
        (void)read_memory(path, key, &known);
    }
    if (vt_address_eq(&known, account)) {
        return;
    }
    (void)vt_address_format("vt", account, text);
    if (has_path && vt_address_eq(&known, key)) {
        if (!is_unused(cli, key)) {
            /* It keeps its own account, even once that is empty. */
            (void)write_memory(path, key, key);
        } else if (write_memory(path, key, account)) {
            vt_cli_note(cli, "%s now signs for %s, as %s records", name, text,
                        path);
            return;
        }
    }
    vt_cli_note(cli, "to sign for this account, give --key %s --account %s",
                name, text);
}

int vt_cli_ruling_key(struct vt_cli *cli, const char *chain,
                      const struct vt_address *account, int *is_replaced,
                      struct vt_address *out)
{
    SCOPED_JSON entry = NULL;
    const int code =
        vt_cli_look_up(cli, "moves.key", &entry, AS_TEXT("chain", chain),
                       AS_ADDRESS("account", account));

    *is_replaced = code == 0 && entry != NULL;
    return *is_replaced
               ? vt_cli_address(cli, vt_json_text_or(entry, "key", ""), out)
               : code;
}

int vt_cli_owner_key(struct vt_cli *cli, const char *chain,
                     const struct vt_address *account, struct vt_address *out)
{
    SCOPED_JSON keys = NULL;
    int64_t refusal = 0;
    int is_replaced;

    *out = *account;
    if (vt_cli_look_up(cli, "accounts.get", &keys, AS_TEXT("chain", chain),
                       AS_ADDRESS("account", account)) != 0) {
        (void)vt_json_get_i64(cli->details, "node.code", &refusal, NULL);
        if (refusal != VT_RPC_DENIED) {
            return cli->exit_code;
        }
        /* Of another account, one that has signed in may learn only this. */
        vt_cli_forget_error(cli);
        return vt_cli_ruling_key(cli, chain, account, &is_replaced, out);
    }
    /* A Solidity contract has no keys, and shows that to other chains. */
    if (keys == NULL && account->b[0] == VT_SCHEME_SECP256K1) {
        return vt_cli_ruling_key(cli, chain, account, &is_replaced, out);
    }
    return keys == NULL
               ? 0
               : vt_cli_address(cli, vt_json_text_or(keys, "key", ""), out);
}
