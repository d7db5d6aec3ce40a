/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_key_move.c - change a key's password, take its secret in or out.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/keys.h"
#include "identity/password.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#define SECRET_FILE_MAX 1024u

/* The old password is asked for as always; the new one has its own option, so
 * that both can come from files. */
static int ask_new(struct vt_cli *cli, struct vt_secret **out)
{
    struct vt_password_args args = {.file =
                                        vt_cli_text(cli, "new_password_file"),
                                    .prompt = "New password",
                                    .confirm = 1,
                                    .ignore_environment = 1,
                                    .option = "--new-password-file"};
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_flag(cli, "no_password")) {
        return 0;
    }
    return vt_cli_check(cli, vt_password_read(&args, out, &err), &err);
}

static int vt_cmd_key_password(struct vt_cli *cli)
{
    struct vt_cli_key key;
    struct vt_secret *password = NULL;
    int code = vt_cli_key_open(cli, vt_cli_arg(cli, 0), 1, &key);

    if (code == 0) {
        code = ask_new(cli, &password);
    }
    if (code == 0) {
        code = vt_cli_key_write(cli, key.file->path, key.file->scheme,
                                key.scheme, key.secret, password, 1);
    }
    if (code == 0) {
        code = vt_cli_key_print(cli, key.file->path);
    }
    vt_secret_free(password);
    vt_cli_key_free(&key);
    return code;
}

int vt_cli_read_secret(struct vt_cli *cli, const char *path,
                       struct vt_secret *text)
{
    int fd = strcmp(path, "-") == 0 ? dup(STDIN_FILENO)
                                    : open(path, O_RDONLY | O_CLOEXEC);
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    if (fd < 0) {
        return vt_cli_bad_input(cli, "%s: %s", path, strerror(errno));
    }
    status = vt_secret_read_text(fd, path, text, &err);
    (void)close(fd);
    return status == VT_OK ? 0 : vt_cli_bad_input(cli, "%s", err.text);
}

static int import_seed(struct vt_cli *cli, const struct vt_signature *scheme,
                       struct vt_secret **out)
{
    struct vt_secret *text = vt_secret_new(SECRET_FILE_MAX);
    struct vt_secret *seed = vt_secret_new(scheme->seed_len);
    const char *path = vt_cli_text(cli, "secret_file");
    struct vt_err err = VT_ERR_INIT;
    int code = text == NULL || seed == NULL
                   ? vt_cli_no_memory(cli)
                   : vt_cli_read_secret(cli, path, text);

    if (code == 0 && vt_typed_hex(vt_secret_view(text), seed->bytes, seed->len,
                                  NULL, &err) != VT_OK) {
        code = vt_cli_bad_input(cli,
                                "%s: the secret of a %s key has %u hexadecimal "
                                "digits: %s",
                                path, vt_cli_text(cli, "scheme"),
                                2 * scheme->seed_len, err.text);
    }
    vt_secret_free(text);
    if (code != 0) {
        vt_secret_free(seed);
        return code;
    }
    *out = seed;
    return 0;
}

static int vt_cmd_key_import(struct vt_cli *cli)
{
    return vt_cli_key_create(cli, vt_cli_arg(cli, 0), import_seed);
}

/* Hexadecimal and a newline; mode 0600, never over an existing file. */
static int write_secret(struct vt_cli *cli, const char *path,
                        const struct vt_secret *seed)
{
    struct vt_secret *text = vt_secret_new(2 * seed->len + 1);
    size_t len = 2 * seed->len + 1;
    int error;

    if (text == NULL) {
        return vt_cli_no_memory(cli);
    }
    vt_hex_encode(seed->bytes, seed->len, (char *)text->bytes);
    text->bytes[len - 1] = '\n';
    error = vt_file_create(path, vt_view_of(text->bytes, len), 0600);
    vt_secret_free(text);
    return error == 0 ? 0 : vt_cli_failed(cli, "%s: %s", path, strerror(error));
}

static int vt_cmd_key_export(struct vt_cli *cli)
{
    const char *path = vt_cli_text(cli, "out");
    struct vt_cli_key key;
    int code = vt_cli_key_open(cli, vt_cli_arg(cli, 0), 1, &key);

    if (code == 0) {
        code = write_secret(cli, path, key.secret);
    }
    vt_cli_key_free(&key);
    if (code != 0) {
        return code;
    }
    if (cli->json) {
        return vt_cli_show_text(cli, "file", path);
    }
    vt_cli_note(cli,
                "%s holds the unencrypted secret: anyone who can read it can "
                "spend the key's funds",
                path);
    return VT_EXIT_OK;
}

const struct vt_cli_command vt_cli_key_move_commands[] = {
    {.path = "key export",
     .summary = "write the secret of a key, in hexadecimal, to a new file",
     .args = {{"NAME", "name or path of the key", 0, VT_COMPLETE_KEY}},
     .options = {REQUIRED_FILE("out", "new file, mode 0600"), KEYS,
                 PASSWORD_FILE, PLUGINS},
     .example = "vtchain key export alice --out alice.secret",
     .run = vt_cmd_key_export},
    {.path = "key import",
     .summary = "create a key file from a secret",
     .args = {ARG("NAME", "name of the new key, or a path with a slash")},
     .options = {OPTION("secret_file", VT_T_STRING, VT_KF_REQUIRED, NULL, NULL,
                        "FILE", VT_COMPLETE_FILE,
                        "file with the secret in hexadecimal; - is stdin"),
                 SCHEME, KEYS, PASSWORD_FILE, NO_PASSWORD, PLUGINS},
     .example = "vtchain key import alice2 --secret-file alice.secret "
                "--no-password",
     .run = vt_cmd_key_import},
    {.path = "key password",
     .summary = "change the password of a key",
     .args = {{"NAME", "name or path of the key", 0, VT_COMPLETE_KEY}},
     .options = {KEYS, PASSWORD_FILE,
                 PATH("new_password_file", "FILE", VT_COMPLETE_FILE,
                      "file whose first line is the new password"),
                 NO_PASSWORD, PLUGINS},
     .example = "vtchain key password alice2 --no-password",
     .run = vt_cmd_key_password},
    {0}};
