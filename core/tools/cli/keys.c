/* SPDX-License-Identifier: Apache-2.0
 *
 * keys.c - from a key's name to a secret in locked memory, and back.
 */
#include "cli/keys.h"

#include "api/endpoint.h"
#include "base/bytes.h"
#include "cli/acting.h"
#include "cli/contexts.h"
#include "cli/node.h"
#include "cli/paths.h"
#include "cli/plugins.h"
#include "cli/table.h"
#include "identity/password.h"
#include "plugin/external_key.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define DEFAULT_KEY "alice"
#define TURN_LOOK_MS 2
#define TURN_LOOKS 5000

static int read_password(struct vt_cli *cli, const char *name,
                         struct vt_password_args args, struct vt_secret **out)
{
    char prompt[160];
    struct vt_err err = VT_ERR_INIT;

    args.file = vt_cli_text(cli, "password_file");
    args.prompt = prompt;
    (void)snprintf(prompt, sizeof prompt, "%s of %.100s",
                   args.is_pin    ? "PIN"
                   : args.confirm ? "New password"
                                  : "Password",
                   name);
    return vt_cli_check(cli, vt_password_read(&args, out, &err), &err);
}

struct vt_view vt_cli_password_view(const struct vt_secret *password)
{
    return password != NULL ? vt_secret_view(password) : vt_view_of(NULL, 0);
}

int vt_cli_external_open(struct vt_cli *cli,
                         const struct vt_external_key_args *args,
                         struct vt_cli_external *out)
{
    struct vt_err err = VT_ERR_INIT;
    int code;

    *out = (struct vt_cli_external){0};
    code = vt_cli_registry(cli, &out->registry);
    return code != 0 ? code
                     : vt_cli_check(cli,
                                    vt_external_key_open(out->registry, args,
                                                         &out->key, &err),
                                    &err);
}

void vt_cli_external_close(struct vt_cli_external *external)
{
    vt_external_key_close(external->key);
    vt_registry_free(external->registry);
    *external = (struct vt_cli_external){0};
}

static int open_linked(struct vt_cli *cli, const char *name,
                       struct vt_cli_key *key)
{
    const struct vt_keyfile *file = key->file;
    struct vt_secret *pin = NULL;
    int code =
        file->is_plain
            ? 0
            : read_password(cli, name, (struct vt_password_args){.is_pin = 1},
                            &pin);

    if (code == 0) {
        const struct vt_external_key_args args = {
            .uri = file->signer,
            .key_file = file->path,
            .pin = vt_cli_password_view(pin),
            .scheme = key->scheme,
            .pk = vt_view_of(file->pk, file->pk_len)};

        code = vt_cli_external_open(cli, &args, &key->external);
    }
    vt_secret_free(pin);
    return code;
}

static int unlock(struct vt_cli *cli, const char *name, int want_seed,
                  struct vt_cli_key *key, struct vt_secret **seed)
{
    const struct vt_password_args args = {.opens = vt_keyfile_opens,
                                          .key = key->file};
    struct vt_secret *password = NULL;
    struct vt_err err = VT_ERR_INIT;
    vt_status status;
    int code = 0;

    if (!key->file->is_plain) {
        code = read_password(cli, name, args, &password);
        if (code != 0) {
            return code;
        }
    }
    status = (want_seed ? vt_keyfile_seed : vt_keyfile_unlock)(
        key->file, vt_cli_password_view(password), key->scheme, &key->secret,
        &err);
    if (status == VT_OK && seed != NULL) {
        status = vt_keyfile_seed(key->file, vt_cli_password_view(password),
                                 key->scheme, seed, &err);
    }
    vt_secret_free(password);
    return vt_cli_check(cli, status, &err);
}

static int open_key(struct vt_cli *cli, const char *name, int want_seed,
                    struct vt_cli_key *out, struct vt_secret **seed)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];
    int code;

    memset(out, 0, sizeof *out);
    if (vt_path_key(cli, name, path, &err) != VT_OK ||
        vt_keyfile_read(path, &out->file, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if (vt_cli_acting_account(cli, name, &out->file->address, &out->account) !=
        0) {
        return cli->exit_code;
    }
    code = vt_cli_scheme(cli, out->file->scheme, &out->scheme);
    if (code != 0) {
        return code;
    }
    if (out->file->signer[0] == '\0') {
        return unlock(cli, name, want_seed, out, seed);
    }
    if (seed != NULL) {
        *seed = NULL;
    }
    return want_seed
               ? vt_cli_bad_input(
                     cli,
                     "`%s` needs the secret of %.100s, which never leaves its "
                     "signer; use a key that is stored in a file",
                     cli->command->path, name)
               : open_linked(cli, name, out);
}

struct vt_signer vt_cli_key_signer(const struct vt_cli_key *key)
{
    return (struct vt_signer){
        key->scheme, key->secret != NULL ? key->secret->bytes : NULL,
        vt_view_of(key->file->pk, key->file->pk_len), key->external.key};
}

const char *vt_cli_key_protection(const struct vt_keyfile *file)
{
    if (file->signer[0] != '\0') {
        return "signer";
    }
    return file->is_plain ? "plain" : "password";
}

int vt_cli_key_open(struct vt_cli *cli, const char *name, int want_seed,
                    struct vt_cli_key *out)
{
    return open_key(cli, name, want_seed, out, NULL);
}

int vt_cli_key_open_with_seed(struct vt_cli *cli, const char *name,
                              struct vt_cli_key *out, struct vt_secret **seed)
{
    return open_key(cli, name, 0, out, seed);
}

void vt_cli_key_free(struct vt_cli_key *key)
{
    vt_cli_external_close(&key->external);
    vt_keyfile_free(key->file);
    vt_secret_free(key->secret);
    memset(key, 0, sizeof *key);
}

int vt_cli_key_turn(struct vt_cli *cli, const char *name)
{
    char path[PATH_MAX];
    int fd = -1;

    if (vt_path_key(cli, name, path, NULL) == VT_OK) {
        fd = open(path, O_RDONLY | O_CLOEXEC);
    }
    for (int i = 0; fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0; i++) {
        if (errno != EWOULDBLOCK || i == TURN_LOOKS) {
            (void)close(fd);
            return -1;
        }
        vt_sleep_ms(TURN_LOOK_MS);
    }
    return fd;
}

int vt_cli_new_password(struct vt_cli *cli, const char *name,
                        struct vt_secret **out)
{
    return vt_cli_pem_password(cli, name, NULL, out);
}

int vt_cli_pem_password(struct vt_cli *cli, const char *name, const char *path,
                        struct vt_secret **out)
{
    const struct vt_password_args args = {
        .confirm = 1,
        .opens = path == NULL ? NULL : vt_password_opens_pem,
        .key = path};

    if (vt_cli_flag(cli, "no_password")) {
        if (vt_cli_given(cli, "password_file")) {
            return vt_cli_usage(
                cli, "--no-password and --password-file exclude each "
                     "other");
        }
        *out = NULL;
        return 0;
    }
    return read_password(cli, name, args, out);
}

int vt_cli_key_write(struct vt_cli *cli, const char *path, const char *stem,
                     const struct vt_signature *scheme,
                     const struct vt_secret *seed,
                     const struct vt_secret *password, int replace)
{
    struct vt_keyfile_args args = {.path = path,
                                   .stem = stem,
                                   .scheme = scheme,
                                   .seed = vt_secret_view(seed),
                                   .password = vt_cli_password_view(password),
                                   .replace = replace};
    struct vt_err err = VT_ERR_INIT;

    if (vt_path_make_parent(path, &err) != VT_OK ||
        vt_keyfile_write(&args, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return 0;
}

static void put_key(struct vt_json_maker *m, const struct vt_keyfile *file)
{
    char address[91] = "";

    (void)vt_address_format("vt", &file->address, address);
    vt_json_put_text(m, "address", address);
    (void)vt_address_format("vs", &file->address, address);
    vt_json_put_text(m, "subchain_address", address);
    vt_json_put_text(m, "scheme", file->scheme);
    vt_json_put_hex(m, "public_key", vt_view_of(file->pk, file->pk_len));
    vt_json_put_text(m, "protection", vt_cli_key_protection(file));
    if (file->signer[0] != '\0') {
        vt_json_put_text(m, "signer", file->signer);
    }
    vt_json_put_text(m, "file", file->path);
}

int vt_cli_key_print(struct vt_cli *cli, const char *path)
{
    static const struct vt_column fields[] = {
        {"address", "address", 0},
        {"on subchains", "subchain_address", 0},
        {"scheme", "scheme", 0},
        {"public key", "public_key", 0},
        {"protection", "protection", 0},
        {"signer", "signer", 0},
        {"file", "file", 0}};
    struct vt_keyfile *file = NULL;
    struct vt_json_maker m;
    struct vt_err err = VT_ERR_INIT;

    if (vt_keyfile_read(path, &file, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    vt_json_begin(&m);
    put_key(&m, file);
    vt_keyfile_free(file);
    return vt_cli_show_fields(cli, vt_cli_made(cli, &m), VT_COLUMNS(fields));
}

int vt_cli_key_create(struct vt_cli *cli, const char *name,
                      int (*make_seed)(struct vt_cli *cli,
                                       const struct vt_signature *scheme,
                                       struct vt_secret **out))
{
    const char *stem = vt_cli_text(cli, "scheme");
    const struct vt_signature *scheme = NULL;
    struct vt_secret *seed = NULL;
    struct vt_secret *password = NULL;
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];
    int code;

    if (vt_path_key(cli, name, path, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    code = vt_cli_scheme(cli, stem, &scheme);
    if (code == 0) {
        code = make_seed(cli, scheme, &seed);
    }
    if (code == 0) {
        code = vt_cli_new_password(cli, name, &password);
    }
    if (code == 0) {
        code = vt_cli_key_write(cli, path, stem, scheme, seed, password, 0);
    }
    if (code == 0) {
        code = vt_cli_key_print(cli, path);
    }
    vt_secret_free(seed);
    vt_secret_free(password);
    return code;
}

/* Do the node and the key folder both belong to the network of `vtchain dev`?
 * A user may have given its context's name to another network. */
static int is_for_dev_network(struct vt_cli *cli)
{
    char dirs[VT_KEY_DIRS_MAX][PATH_MAX];
    char path[PATH_MAX + 32];
    struct vt_context chosen = {.name = ""};
    struct vt_context dev;

    if (vt_context_load(VT_CONTEXT_DEV, &dev, NULL) != VT_OK ||
        vt_cli_choose_node(cli, &chosen) != 0 ||
        vt_path_key_dirs(cli, dirs, NULL) == 0) {
        return 0;
    }
    (void)snprintf(path, sizeof path, "%s/../node1/node.ini", dev.keys);
    return vt_endpoint_is_among(chosen.node, dev.node) &&
           strcmp(dirs[0], dev.keys) == 0 && access(path, F_OK) == 0;
}

int vt_cli_default_key(struct vt_cli *cli)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_given(cli, "key")) {
        return 0;
    }
    if (is_for_dev_network(cli)) {
        return vt_cli_check(
            cli,
            vt_options_set(cli->options, "key", DEFAULT_KEY, "--key", &err),
            &err);
    }
    return vt_cli_usage(cli,
                        "%s: --key NAME is missing (name or path of the "
                        "signing key); example: `%s`",
                        cli->command->path, cli->command->example);
}
