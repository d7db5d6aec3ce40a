/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_publisher.c - the publisher's side: a key, a plugin's manifest and its
 * signature; and anybody's: whose is this file?
 */
#include "base/bytes.h"
#include "cli/ca/ca.h"
#include "cli/commands.h"
#include "cli/keys.h"
#include "cli/paths.h"
#include "cli/plugin/publishers.h"
#include "identity/password.h"
#include "net/loop.h"
#include "plugin/manifest.h"

#include <string.h>

/* ---- publisher ----------------------------------------------------------- */

static int make_publisher(struct vt_cli *cli, const struct vt_secret *password)
{
    const int64_t now_ms = vt_clock_wall_ms();
    const struct vt_validity validity = {now_ms,
                                         now_ms + vt_cli_ms(cli, "valid")};
    const struct vt_subject subject = {.name = vt_cli_arg(cli, 0),
                                       .organisation =
                                           vt_cli_text(cli, "organisation")};
    const char *out = vt_cli_text(cli, "out");
    struct vt_publisher made;
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;

    if (out[0] != '\0' && vt_path_make_parent(out, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if (vt_publisher_make(out[0] == '\0' ? "." : out, &subject, &validity,
                          vt_cli_password_view(password), &made,
                          &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    vt_json_begin_array(&m);
    vt_cli_put_publisher(&m, &made, now_ms);
    return vt_cli_publishers(cli, &m, "");
}

static int vt_cmd_plugin_publisher(struct vt_cli *cli)
{
    const char *out = vt_cli_text(cli, "out");
    struct vt_secret *password = NULL;
    char key[PATH_MAX];
    int code;

    (void)snprintf(key, sizeof key, "%s/%s.key", out[0] == '\0' ? "." : out,
                   vt_cli_arg(cli, 0));
    code = vt_cli_pem_password(cli, vt_cli_arg(cli, 0), key, &password);
    if (code == 0) {
        code = make_publisher(cli, password);
    }
    vt_secret_free(password);
    return code;
}

/* ---- manifest, sign ------------------------------------------------------ */

/* The plugin is loaded: only it knows what it offers. */
static int make_manifest(struct vt_cli *cli, const char *path,
                         struct vt_manifest *out)
{
    const struct vt_registry_policy policy = {.path = "", .trust_any_owner = 1};
    const struct vt_module *module = NULL;
    struct vt_registry *registry = NULL;
    struct vt_err err = VT_ERR_INIT;
    vt_status status = vt_registry_new(&policy, &registry, &err);

    if (status == VT_OK) {
        status = vt_registry_load_file(registry, path, &module, &err);
    }
    if (status == VT_OK) {
        status = vt_manifest_of(module, out, &err);
    }
    vt_registry_free(registry);
    return vt_cli_check(cli, status, &err);
}

static int vt_cmd_plugin_manifest(struct vt_cli *cli)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_MANIFEST_MAX);
    struct vt_manifest manifest;
    int code = make_manifest(cli, vt_cli_arg(cli, 0), &manifest);

    if (code == 0 && vt_manifest_encode(&manifest, &text) != VT_OK) {
        code = vt_cli_no_memory(cli);
    }
    return code != 0 ? code
                     : vt_cli_show_text(cli, "manifest", vt_buf_text(&text));
}

/* A key without password opens at once; else it is asked for. */
static vt_status sign(struct vt_cli *cli, struct vt_view text,
                      struct vt_publisher *whose,
                      char out[VT_PUBLISHER_SIGNATURE_TEXT], struct vt_err *err)
{
    const char *key = vt_cli_text(cli, "key");
    const struct vt_password_args args = {
        .file = vt_cli_text(cli, "password_file"),
        .prompt = "Password of the publisher's key",
        .opens = vt_password_opens_pem,
        .key = key};
    struct vt_secret *password = NULL;
    vt_status status =
        vt_publisher_sign(key, vt_view_of(NULL, 0), text, whose, out, err);

    if (status == VT_E_DENIED &&
        vt_password_read(&args, &password, NULL) == VT_OK) {
        status = vt_publisher_sign(key, vt_secret_view(password), text, whose,
                                   out, err);
    }
    vt_secret_free(password);
    return status;
}

static vt_status write_signed(struct vt_cli *cli, const char *path,
                              struct vt_manifest *manifest,
                              struct vt_publisher *whose, struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_MANIFEST_MAX);
    vt_status status = vt_manifest_encode(manifest, &text);

    if (status == VT_OK) {
        status = sign(cli, vt_buf_view(&text), whose, manifest->signature, err);
    }
    if (status == VT_OK) {
        memcpy(manifest->publisher, whose->name, sizeof manifest->publisher);
        text.len = 0;
        status = vt_manifest_encode(manifest, &text);
    }
    return status == VT_OK ? vt_pem_write_text(path, vt_buf_view(&text), err)
                           : status;
}

static int vt_cmd_plugin_sign(struct vt_cli *cli)
{
    const char *file = vt_cli_arg(cli, 0);
    struct vt_manifest manifest;
    struct vt_publisher whose;
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];
    int code;

    if (vt_manifest_path(file, path, sizeof path, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    code = make_manifest(cli, file, &manifest);
    if (code != 0) {
        return code;
    }
    if (write_signed(cli, path, &manifest, &whose, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if (cli->json) {
        return vt_cli_emit_object(cli, AS_TEXT("file", file),
                                  AS_TEXT("manifest", path),
                                  AS_TEXT("publisher", whose.name));
    }
    (void)printf("%s: signed by %s, keep it beside %s\n", path, whose.name,
                 file);
    if (whose.not_after_ms < vt_clock_wall_ms()) {
        vt_cli_note(cli,
                    "the certificate of %s has expired: nodes refuse this file "
                    "until `vtchain plugin publisher %s` has renewed it",
                    whose.name, whose.name);
    }
    return VT_EXIT_OK;
}

/* ---- verify -------------------------------------------------------------- */

static vt_status verify(struct vt_cli *cli, struct vt_registry *registry,
                        const char *path, struct vt_json_maker *m,
                        struct vt_err *err)
{
    struct vt_module found;
    vt_status status = vt_registry_inspect(registry, path, &found, err);

    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "file", path);
    vt_json_put_bool(m, "ok", status == VT_OK);
    if (status == VT_OK) {
        vt_json_put_hex(m, "sha256", vt_view_of(found.sha256, 32));
        vt_json_put_text(m, "publisher", vt_module_publisher(&found));
        if (!cli->json) {
            (void)printf("%s: ok, signed by %s\n", path,
                         vt_module_publisher(&found));
        }
    } else {
        vt_json_put_text(m, "refused", err->text);
    }
    vt_json_close(m);
    return status;
}

/* A line for each; the error is the first one refused. */
static int verify_all(struct vt_cli *cli, struct vt_registry *registry,
                      struct vt_json_maker *m)
{
    struct vt_err first = VT_ERR_INIT;

    for (size_t i = 0; i < cli->arg_count; i++) {
        struct vt_err err = VT_ERR_INIT;
        vt_status status = verify(cli, registry, cli->args[i], m, &err);

        if (status != VT_OK && first.code == VT_OK) {
            first = err;
        } else if (status != VT_OK) {
            vt_cli_note(cli, "vtchain: %s", err.text);
        }
    }
    return first.code == VT_OK
               ? VT_EXIT_OK
               : vt_cli_fail(cli, VT_EXIT_FAILED, "refused", "%s", first.text);
}

static int vt_cmd_plugin_verify(struct vt_cli *cli)
{
    struct vt_registry_policy policy = {.path = "", .trust_any_owner = 1};
    struct vt_publishers *publishers = NULL;
    struct vt_registry *registry = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;
    int code = vt_cli_open_publishers(cli, &publishers);

    if (code != 0) {
        return code;
    }
    policy.vouchers.ctx = publishers;
    policy.vouchers.check = vt_publishers_check;
    if (vt_registry_new(&policy, &registry, &err) != VT_OK) {
        vt_publishers_free(publishers);
        return vt_cli_fail_err(cli, &err);
    }
    vt_json_begin(&m);
    vt_json_open_array(&m, "files");
    code = verify_all(cli, registry, &m);
    vt_json_close(&m);
    vt_registry_free(registry);
    vt_publishers_free(publishers);
    return vt_cli_report(cli, code, &m);
}

const struct vt_cli_command vt_cli_publisher_commands[] = {
    {.path = "plugin publisher",
     .summary = "create the key and certificate of a plugin publisher",
     .details = "Writes NAME.key, the private key that signs plugins, and "
                "NAME.pub, the certificate for node operators. If NAME.key "
                "exists, only the certificate is renewed, so chains that name "
                "the key keep accepting your plugins.",
     .args = {ARG("NAME", "name in the certificate, such as acme-2026")},
     .options = {ORGANISATION, VALID("1095d", "validity of the certificate"),
                 PATH("out", "DIR", VT_COMPLETE_DIR,
                      "folder for both files; the current one by default"),
                 PASSWORD_FILE, NO_PASSWORD},
     .example = "vtchain plugin publisher acme-2026 --organisation Acme "
                "--no-password",
     .run = vt_cmd_plugin_publisher},
    {.path = "plugin manifest",
     .summary = "print a plugin's manifest, the text that is signed",
     .args = {FILE_ARG("FILE", "path of a plugin")},
     .example = "vtchain plugin manifest ./schnorr.so",
     .run = vt_cmd_plugin_manifest},
    {.path = "plugin sign",
     .summary = "write a plugin's signed manifest beside it, as PLUGIN.plugin",
     .args = {FILE_ARG("FILE", "path of a plugin")},
     .options = {REQUIRED_FILE(
                     "key",
                     "the publisher's NAME.key, with NAME.pub beside it"),
                 PASSWORD_FILE},
     .example = "vtchain plugin sign ./schnorr.so --key acme-2026.key",
     .run = vt_cmd_plugin_sign},
    {0}};

const struct vt_cli_command vt_cli_plugin_verify_commands[] = {
    {.path = "plugin verify",
     .summary = "verify the signatures of plugin files without running them",
     .details = "Applies the checks of [plugins] signature = enforce, and "
                "shows the publisher or the reason for refusal.",
     .args = {{"FILE", "path of a plugin", VT_ARG_MANY, VT_COMPLETE_FILE}},
     .options = {TRUSTED},
     .example = "vtchain plugin verify ./schnorr.so --trusted trusted",
     .run = vt_cmd_plugin_verify},
    {0}};
