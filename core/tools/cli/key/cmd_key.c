/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_key.c - make, list and show keys. Moving them in and out is in
 * cmd_key_move.c.
 */
#include "cli/commands.h"

#include "cli/keys.h"
#include "cli/multisig/multisig.h"
#include "cli/paths.h"
#include "cli/table.h"
#include "cli/tx.h"

#include <string.h>

static int random_seed(struct vt_cli *cli, const struct vt_signature *scheme,
                       struct vt_secret **out)
{
    struct vt_err err = VT_ERR_INIT;

    return vt_cli_check(cli, vt_keyfile_new_seed(scheme, out, &err), &err);
}

static int vt_cmd_key_new(struct vt_cli *cli)
{
    const char *name = vt_cli_arg(cli, 0);
    int code;

    if (vt_cli_account_exists(cli, name)) {
        return vt_cli_failed(
            cli, "'%.60s' is already a multisig account: choose another name",
            name);
    }
    code = vt_cli_key_create(cli, name, random_seed);
    if (code == 0 && vt_cli_flag(cli, "no_password")) {
        vt_cli_note(cli, "note: this key is not protected by a password; use "
                         "it only for development and unattended nodes");
    }
    return code;
}

/* A file that cannot be used is a row, too: it says why. */
static void put_row(const struct vt_cli *cli, struct vt_json_maker *m,
                    const char *dir, const char *name)
{
    struct vt_keyfile *file = NULL;
    struct vt_err err = VT_ERR_INIT;
    char path[2 * PATH_MAX];
    char address[91] = "";

    (void)snprintf(path, sizeof path, "%s/%s.key", dir, name);
    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "name", name);
    if (vt_keyfile_read(path, &file, &err) == VT_OK) {
        (void)vt_address_format("vt", &file->address, address);
        vt_json_put_text(m, "scheme", file->scheme);
        vt_json_put_text(m, "protection", vt_cli_key_protection(file));
        vt_json_put_text(m, "address", address);
    } else {
        vt_json_put_text(m, "error", err.text);
        vt_cli_note(cli, "%s", err.text);
    }
    vt_json_close(m);
    vt_keyfile_free(file);
}

/* Does --key NAME mean the one in dir, and not one in a folder before? */
static int is_meant(struct vt_cli *cli, const char *dir, const char *name)
{
    char path[PATH_MAX];

    return vt_path_key(cli, name, path, NULL) != VT_OK ||
           (strncmp(path, dir, strlen(dir)) == 0 && path[strlen(dir)] == '/');
}

struct listing {
    struct vt_cli *cli;
    const char *dir;
    struct vt_json_maker m;
};

static void list_key(void *ctx, const char *name)
{
    struct listing *list = ctx;

    if (is_meant(list->cli, list->dir, name)) {
        put_row(list->cli, &list->m, list->dir, name);
    }
}

static int vt_cmd_key_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"NAME", "name", 0},
                                               {"SCHEME", "scheme", 0},
                                               {"PROTECTION", "protection", 0},
                                               {"ADDRESS", "address", 0}};
    struct listing list = {.cli = cli};
    struct vt_err err = VT_ERR_INIT;
    char dirs[VT_KEY_DIRS_MAX][PATH_MAX];
    char none[PATH_MAX + 80];
    size_t count = vt_path_key_dirs(cli, dirs, &err);

    if (count == 0) {
        return vt_cli_fail_err(cli, &err);
    }
    vt_json_begin_array(&list.m);
    for (size_t i = 0; i < count; i++) {
        list.dir = dirs[i];
        (void)vt_dir_each(dirs[i], ".key", list_key, &list);
    }
    (void)snprintf(none, sizeof none,
                   "no keys in %s; `vtchain key new NAME` makes one", list.dir);
    return vt_cli_show_rows(cli, 0, &list.m, VT_COLUMNS(columns), none);
}

static int vt_cmd_key_show(struct vt_cli *cli)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    if (vt_cli_account_exists(cli, vt_cli_arg(cli, 0))) {
        return vt_cli_account_print(cli, vt_cli_arg(cli, 0));
    }
    if (vt_path_key(cli, vt_cli_arg(cli, 0), path, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return vt_cli_key_print(cli, path);
}

/* A file's address, or that of a public key. */
static int find_address(struct vt_cli *cli, const char *name,
                        struct vt_address *out)
{
    struct vt_keyfile *file = NULL;
    struct vt_cli_account account;
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];
    int code;

    if (vt_cli_account_exists(cli, name)) {
        code = vt_cli_account_read(cli, name, &account);
        if (code == 0) {
            *out = account.address;
        }
        return code;
    }
    if (vt_path_key(cli, name, path, &err) != VT_OK ||
        vt_keyfile_read(path, &file, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    *out = file->address;
    vt_keyfile_free(file);
    return 0;
}

static int vt_cmd_key_address(struct vt_cli *cli)
{
    const char *hrp = vt_cli_flag(cli, "subchain") ? "vs" : "vt";
    struct vt_address address;
    char text[91] = "";
    int code = find_address(cli, vt_cli_arg(cli, 0), &address);

    if (code != 0) {
        return code;
    }
    if (!vt_cli_signer_address(cli, vt_cli_arg(cli, 0), &address) &&
        cli->exit_code != 0) {
        return cli->exit_code;
    }
    (void)vt_address_format(hrp, &address, text);
    return vt_cli_show_text(cli, "address", text);
}

const struct vt_cli_command vt_cli_key_commands[] = {
    {.path = "key new",
     .summary = "generate a key pair and write its key file",
     .details = "The file is encrypted with a password from the terminal or a "
                "file. An existing key is never overwritten.",
     .args = {ARG("NAME", "name of the key, or a path with a slash")},
     .options = {SCHEME, KEYS, PASSWORD_FILE, NO_PASSWORD, PLUGINS},
     .example = "vtchain key new alice --no-password",
     .run = vt_cmd_key_new},
    {.path = "key list",
     .summary = "list the keys in the key folder",
     .options = {KEYS},
     .example = "vtchain key list",
     .run = vt_cmd_key_list},
    {.path = "key show",
     .summary = "show the address and public key of a key or multisig account",
     .args = {{"NAME", "name or path of a key or account", 0, VT_COMPLETE_KEY}},
     .options = {KEYS, PLUGINS},
     .example = "vtchain key show alice",
     .run = vt_cmd_key_show},
    {.path = "key address",
     .summary = "print only the address of a key's account",
     .details = "After a rotation, the key has another address than its "
                "account. `key show` prints that of the key.",
     .args = {{"NAME", "name or path of a key or account", 0, VT_COMPLETE_KEY}},
     .options = {FLAG("subchain", "use the address prefix of subchains"), KEYS,
                 PLUGINS},
     .example = "vtchain key address alice",
     .run = vt_cmd_key_address},
    {0}};
