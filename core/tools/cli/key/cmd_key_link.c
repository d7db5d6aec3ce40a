/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_key_link.c - writes a key file that refers to an external signer.
 */
#include "cli/commands.h"

#include "base/bytes.h"
#include "cli/keys.h"
#include "cli/multisig/multisig.h"
#include "cli/paths.h"
#include "cli/plugins.h"
#include "identity/password.h"
#include "plugin/external_key.h"

#include <string.h>

static int read_pin(struct vt_cli *cli, struct vt_secret **out)
{
    const struct vt_password_args args = {.file =
                                              vt_cli_text(cli, "password_file"),
                                          .prompt = "PIN",
                                          .is_pin = 1};
    struct vt_err err = VT_ERR_INIT;

    return vt_cli_flag(cli, "pin") || vt_cli_given(cli, "password_file")
               ? vt_cli_check(cli, vt_password_read(&args, out, &err), &err)
               : 0;
}

static int describe(struct vt_cli *cli, const struct vt_external_key_args *args,
                    struct vt_signer_info *out)
{
    struct vt_cli_external external;
    struct vt_err err = VT_ERR_INIT;
    int code = vt_cli_external_open(cli, args, &external);

    if (code == 0 &&
        vt_external_key_describe(external.key, out, &err) != VT_OK) {
        code = vt_cli_failed(cli, "%s", err.text);
    }
    vt_cli_external_close(&external);
    if (code == 0 && strcmp(out->scheme, VT_SIGNER_ECDSA) == 0) {
        code = vt_cli_bad_input(
            cli, "this secp256k1 key makes ECDSA signatures, and chains need "
                 "Schnorr on that curve; link an Ed25519 or P-256 key, and use "
                 "this one as a custody operator's --payout-signer");
    }
    return code;
}

static int link_key(struct vt_cli *cli, const char *path, struct vt_view pin)
{
    const char *uri = vt_cli_arg(cli, 1);
    const struct vt_external_key_args signer = {
        .uri = uri, .key_file = path, .pin = pin};
    struct vt_signer_info info = {0};
    struct vt_keyfile_args file = {.path = path,
                                   .stem = vt_cli_given(cli, "scheme")
                                               ? vt_cli_text(cli, "scheme")
                                               : info.scheme,
                                   .password = pin};
    struct vt_err err = VT_ERR_INIT;

    if (describe(cli, &signer, &info) != 0 ||
        vt_cli_scheme(cli, file.stem, &file.scheme) != 0) {
        return cli->exit_code;
    }
    if (strcmp(file.scheme->scheme, info.scheme) != 0) {
        return vt_cli_bad_input(cli,
                                "the signer's key is for %s and cannot sign "
                                "with %s; leave out --scheme",
                                info.scheme, file.scheme->scheme);
    }
    return vt_keyfile_write_reference(
               &file, uri, vt_view_of(info.pk, info.pk_len), &err) == VT_OK
               ? vt_cli_key_print(cli, path)
               : vt_cli_fail_err(cli, &err);
}

static int vt_cmd_key_link(struct vt_cli *cli)
{
    const char *name = vt_cli_arg(cli, 0);
    struct vt_secret *pin = NULL;
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];
    int code;

    if (vt_cli_account_exists(cli, name)) {
        return vt_cli_failed(
            cli, "'%.60s' is already a multisig account: choose another name",
            name);
    }
    if (vt_path_key(cli, name, path, &err) != VT_OK ||
        vt_path_make_parent(path, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    code = read_pin(cli, &pin);
    if (code == 0) {
        code = link_key(cli, path, vt_cli_password_view(pin));
    }
    vt_secret_free(pin);
    return code;
}

const struct vt_cli_command vt_cli_key_link_commands[] = {
    {.path = "key link",
     .summary = "write a key file that refers to a token or a remote signer",
     .details = "The file has the public key and the URI, but no secret. It "
                "works wherever a key signs, also as a node's key. With --pin "
                "or --password-file, the signer's PIN takes the place of the "
                "key's password.",
     .args = {ARG("NAME", "name of the key, or a path with a slash"),
              ARG("URI", "the key in its signer: pkcs11:... or remote://...")},
     .options = {FLAG("pin", "ask for the signer's PIN, now and at each use"),
                 TEXT("scheme", "", "PLUGIN", VT_COMPLETE_SCHEME,
                      "signature plugin, if it is not named as its scheme"),
                 KEYS, PASSWORD_FILE, PLUGINS},
     .example = "vtchain key link treasury 'pkcs11:token=bank;object=treasury' "
                "--pin",
     .run = vt_cmd_key_link},
    {0}};
