/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_private.c - the commands for reader keys and for grants of private files.
 */
#include "base/bytes.h"
#include "cli/commands.h"
#include "cli/send.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/hosting/cli/files_inside.h"
#include "modules/hosting/cli/private.h"

/* ---- reader keys --------------------------------------------------------- */

static int cmd_reader_key_publish(struct vt_cli *cli)
{
    struct vt_cli_key key = {0};
    struct vt_cli_keyring keyring;
    char hex[2 * VT_HASH_LEN + 1];
    int code = vt_cli_keyring_open(cli, "key", &key, &keyring);
    const struct vt_cli_reader self = keyring.self;

    vt_cli_keyring_free(&keyring);
    if (code == 0) {
        code = vt_cli_send_as(
            cli, (struct vt_cli_send){.kind = VT_TX_READER_KEY, .key = &key},
            &self.key);
    }
    if (code == 0) {
        vt_hex_encode(self.key.b, VT_HASH_LEN, hex);
        vt_cli_note(cli, "the reader key of %s is %s", self.address, hex);
    }
    vt_cli_key_free(&key);
    return code;
}

static int cmd_reader_key_show(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {{"account", "account", 0},
                                              {"reader key", "key", 0}};
    struct vt_cli_reader reader;

    if (vt_cli_reader_parse(cli, vt_cli_arg(cli, 0), &reader) != 0 ||
        vt_cli_reader_find_key(cli, &reader) != 0) {
        return cli->exit_code;
    }
    return vt_cli_show_object(cli, fields, AS_TEXT("account", reader.address),
                              AS_HASH("key", &reader.key));
}

/* ---- grants -------------------------------------------------------------- */

/* Reads the arguments of `file grant` and `file revoke`. */
static int read_change(struct vt_cli *cli, int has_old_key,
                       struct vt_hosted_file *file,
                       struct vt_cli_reader *reader)
{
    struct vt_address sender;
    int has_sender;

    if (vt_cli_reader_parse(cli, vt_cli_arg(cli, 1), reader) != 0 ||
        vt_cli_file_argument(cli, file) != 0) {
        return cli->exit_code;
    }
    if (!file->is_private) {
        return vt_cli_bad_input(cli, "the file is public; `vtchain file put "
                                     "--readers` stores a private one");
    }
    has_sender = vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &sender);
    /* A party moves its own grant to its new key. */
    if (has_old_key && has_sender && vt_file_is_party(file, &sender) &&
        vt_address_eq(&sender, &reader->account)) {
        return 0;
    }
    if (has_sender && !vt_address_eq(&sender, vt_file_grantor(file))) {
        const int has_subject = vt_file_has_subject(file);

        return vt_cli_fail(cli, VT_EXIT_FAILED,
                           has_subject ? "not_file_subject" : "not_file_owner",
                           "only the file's %s may change its readers; "
                           "`vtchain file show` names it",
                           has_subject ? "subject" : "owner");
    }
    return vt_file_is_party(file, &reader->account)
               ? vt_cli_bad_input(
                     cli,
                     "%s is the file's owner or subject, and so always a "
                     "reader; `vtchain file erase` deletes a file",
                     reader->address)
               : 0;
}

static int send_grant(struct vt_cli *cli, struct vt_cli_key *key,
                      const struct vt_hosted_file *file,
                      const struct vt_cli_reader *reader,
                      struct vt_view wrapped_key)
{
    struct vt_tx_read_grant grant = {.file = file->id,
                                     .reader = reader->account,
                                     .wrapped_key = wrapped_key};
    struct vt_tx_read_grant first;

    /* Each wrapping is random. An empty key revokes. */
    if (wrapped_key.len > 0 &&
        vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_READ_GRANT, &first) &&
        first.wrapped_key.len > 0) {
        grant.wrapped_key = first.wrapped_key;
    }
    return vt_cli_send_as(
        cli, (struct vt_cli_send){.kind = VT_TX_READ_GRANT, .key = key},
        &grant);
}

/* Takes the file's key from the signer's grant, which --old-key opens if it is
 * given. The caller wipes it. */
static int open_own_grant(struct vt_cli *cli, const struct vt_hosted_file *file,
                          const struct vt_cli_keyring *keyring,
                          struct vt_age_file_key *out)
{
    struct vt_cli_key key = {0};
    struct vt_cli_keyring old;
    int code;

    if (!vt_cli_given(cli, "old_key")) {
        return vt_cli_grant_unwrap(cli, file, keyring, out);
    }
    code = vt_cli_keyring_open(cli, "old_key", &key, &old);
    if (code == 0) {
        old.self = keyring->self;
        code = vt_cli_grant_unwrap(cli, file, &old, out);
    }
    vt_cli_keyring_free(&old);
    vt_cli_key_free(&key);
    return code;
}

static int send_new_grant(struct vt_cli *cli, const struct vt_hosted_file *file,
                          struct vt_cli_reader *reader)
{
    const int is_own = vt_file_is_party(file, &reader->account);
    struct vt_cli_key key = {0};
    struct vt_age_file_key file_key;
    struct vt_cli_keyring keyring;
    struct vt_age_header grant;
    int code = 0;

    if (!is_own && vt_cli_reader_find_key(cli, reader) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_keyring_open(cli, "key", &key, &keyring) != 0 ||
        open_own_grant(cli, file, &keyring, &file_key) != 0 ||
        vt_cli_grant_wrap(cli, &file_key, is_own ? &keyring.self : reader,
                          &grant) != 0) {
        code = cli->exit_code;
    }
    vt_wipe(&file_key, sizeof file_key);
    vt_cli_keyring_free(&keyring);
    if (code == 0) {
        code = send_grant(cli, &key, file, reader,
                          vt_view_of(grant.b, sizeof grant.b));
    }
    vt_cli_key_free(&key);
    return code;
}

static int cmd_file_grant(struct vt_cli *cli)
{
    const int has_old_key = vt_cli_given(cli, "old_key");
    SCOPED_BUF stored = VT_BUF_INIT(VT_TX_MAX);
    struct vt_cli_reader reader;
    struct vt_hosted_file file = {0};
    enum vt_grant_state state;

    if (read_change(cli, has_old_key, &file, &reader) != 0) {
        return cli->exit_code;
    }
    if (file.copies == 0) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "erased",
                           "the file was erased, so there is nothing to read");
    }
    if (vt_cli_grant_find(cli, &file.id, &reader, &state, &stored) != 0) {
        return cli->exit_code;
    }
    /* The reader can still open those bytes, so a grantor who has lost its old
     * key can renew them. */
    return state == VT_GRANT_ENDED_BY_GRANTOR && !has_old_key
               ? send_grant(cli, NULL, &file, &reader, vt_buf_view(&stored))
               : send_new_grant(cli, &file, &reader);
}

static int cmd_file_revoke(struct vt_cli *cli)
{
    SCOPED_BUF grant = VT_BUF_INIT(VT_TX_MAX);
    struct vt_cli_reader reader;
    struct vt_hosted_file file = {0};
    enum vt_grant_state state;
    int code = read_change(cli, 0, &file, &reader);

    if (code == 0) {
        code = vt_cli_grant_find(cli, &file.id, &reader, &state, &grant);
    }
    if (code == 0 && grant.len == 0) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "no_grant",
                           "%s has no grant for this file, so nothing was "
                           "sent; see `vtchain file readers`",
                           reader.address);
    }
    if (code == 0 && file.copies > 0) {
        vt_cli_note(cli, "data nodes will refuse the reader, but it can still "
                         "decrypt a copy that it has or gets from elsewhere");
    }
    return code != 0
               ? code
               : send_grant(cli, NULL, &file, &reader, vt_view_of(NULL, 0));
}

static int cmd_file_readers(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"READER", "reader", 0},
                                               {"OWNER", "owner", 0},
                                               {"SUBJECT", "subject", 0},
                                               {"ENDED", "ended", 0}};
    SCOPED_JSON grants = NULL;
    struct vt_hosted_file file;
    struct vt_json_maker rows;

    if (vt_cli_file_argument(cli, &file) != 0 ||
        vt_cli_scan(cli, "hosting.grants", &grants,
                    AS_HASH("file", &file.id)) != 0) {
        return cli->exit_code;
    }
    vt_json_begin_array(&rows);
    VT_JSON_FOR (grant, grants) {
        const struct vt_address reader = vt_cli_grant_reader(grant);

        vt_json_put_object(
            &rows, NULL,
            AS_TEXT("reader", vt_json_text_or(grant, "reader", "")),
            AS_BOOL("owner", vt_address_eq(&reader, &file.owner)),
            AS_BOOL("subject", vt_file_has_subject(&file) &&
                                   vt_address_eq(&reader, &file.subject)),
            AS_BOOL("ended", vt_cli_grant_state(grant) != VT_GRANT_VALID));
    }
    return vt_cli_show_rows(cli, 0, &rows, VT_COLUMNS(columns),
                            "no grants: the file is not private");
}

#define READER_ARG                                                             \
    {                                                                          \
        "READER", "an address, or the name of a key", 0, VT_COMPLETE_KEY       \
    }

const struct vt_cli_command vt_cli_private_commands[] = {
    {.path = "file reader-key publish",
     .summary = "let others encrypt private files to your account",
     .details = "The reader key is derived from the key file, so there is "
                "nothing more to back up. Publish it once on each chain, "
                "and again after a rotation.",
     .options = {TX_OPTIONS, ACTION_OPTIONS},
     .example = "vtchain file reader-key publish --key bob",
     .run = cmd_reader_key_publish,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "file reader-key show",
     .summary = "show the reader key that an account has published",
     .args = {READER_ARG},
     .options = {CHAIN, KEYS},
     .example = "vtchain file reader-key show bob",
     .run = cmd_reader_key_show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "file grant",
     .summary = "let an account read a private file",
     .details = "Only the file's subject may, or its owner if it has none. The "
                "reader must have published its reader key.",
     .args = {FILE_ID_ARG, READER_ARG},
     .options = {TX_OPTIONS, ACTION_OPTIONS,
                 OPTION("old_key", VT_T_STRING, 0, "", NULL, "KEY",
                        VT_COMPLETE_KEY,
                        "the replaced key that opens your own grant")},
     .example = "vtchain file grant " EXAMPLE_FILE_ID " bob --key alice",
     .run = cmd_file_grant,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "file revoke",
     .summary = "withdraw a reader's grant",
     .details = "Data nodes then refuse the reader. The old grant stays in the "
                "chain's history, so the reader can still decrypt a copy that "
                "it has or gets from elsewhere.",
     .args = {FILE_ID_ARG, READER_ARG},
     .options = {TX_OPTIONS, ACTION_OPTIONS},
     .example = "vtchain file revoke " EXAMPLE_FILE_ID " bob --key alice",
     .run = cmd_file_revoke,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "file readers",
     .summary = "list the accounts that have a grant for a file",
     .args = {FILE_ID_ARG},
     .options = {CHAIN},
     .example = "vtchain file readers " EXAMPLE_FILE_ID,
     .run = cmd_file_readers,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
