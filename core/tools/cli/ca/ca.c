/* SPDX-License-Identifier: Apache-2.0
 *
 * ca.c - see ca.h.
 */
#include "cli/ca/ca.h"

#include "cli/paths.h"
#include "cli/table.h"
#include "identity/password.h"
#include "net/loop.h"

#include <string.h>
#include <time.h>

static vt_status find_dir(const struct vt_cli *cli, char out[PATH_MAX],
                          struct vt_err *err)
{
    const char *given = vt_cli_text(cli, "ca");

    if (given[0] != '\0') {
        (void)snprintf(out, PATH_MAX, "%s", given);
        return VT_OK;
    }
    return vt_path_user("XDG_DATA_HOME", ".local/share", "ca", out, err);
}

int vt_cli_ca_dir(struct vt_cli *cli, char out[PATH_MAX])
{
    struct vt_err err = VT_ERR_INIT;

    return vt_cli_check(cli, find_dir(cli, out, &err), &err);
}

struct ca_key {
    struct vt_authority *authority;
    vt_status (*open)(struct vt_authority *, struct vt_view, struct vt_err *);
};

static int opens(const void *ca_key, struct vt_view password)
{
    const struct ca_key *key = ca_key;

    return key->open(key->authority, password, NULL) == VT_OK;
}

/* A key without password opens at once; else it is asked for. */
static int unlock(struct vt_cli *cli, struct vt_cli_ca *ca,
                  vt_status (*open_key)(struct vt_authority *, struct vt_view,
                                        struct vt_err *))
{
    const struct ca_key key = {ca->a, open_key};
    const struct vt_password_args args = {.file =
                                              vt_cli_text(cli, "password_file"),
                                          .prompt = "Password of the CA",
                                          .opens = opens,
                                          .key = &key};
    const struct vt_view none = {NULL, 0};
    struct vt_err err = VT_ERR_INIT;
    vt_status status = open_key(ca->a, none, &err);

    if (status == VT_E_DENIED) {
        status = vt_password_read(&args, &ca->password, &err);
        if (status == VT_OK) {
            status = open_key(ca->a, vt_secret_view(ca->password), &err);
        }
    }
    return vt_cli_check(cli, status, &err);
}

int vt_cli_ca_open(struct vt_cli *cli, int is_unlocked, struct vt_cli_ca *out)
{
    struct vt_err err = VT_ERR_INIT;
    int code;

    memset(out, 0, sizeof *out);
    code = vt_cli_ca_dir(cli, out->dir);
    if (code == 0 && vt_authority_open(out->dir, vt_clock_wall_ms(), &out->a,
                                       &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    return code == 0 && is_unlocked ? unlock(cli, out, vt_authority_unlock)
                                    : code;
}

int vt_cli_ca_open_at(struct vt_cli *cli, const char *dir,
                      struct vt_cli_ca *out)
{
    struct vt_err err = VT_ERR_INIT;

    memset(out, 0, sizeof *out);
    (void)snprintf(out->dir, sizeof out->dir, "%s", dir);
    return vt_authority_open(dir, vt_clock_wall_ms(), &out->a, &err) == VT_OK
               ? unlock(cli, out, vt_authority_unlock)
               : vt_cli_fail_err(cli, &err);
}

int vt_cli_ca_open_root(struct vt_cli *cli, struct vt_cli_ca *out)
{
    const int code = vt_cli_ca_open(cli, 0, out);

    return code == 0 ? unlock(cli, out, vt_authority_try_root) : code;
}

void vt_cli_ca_report_compromise(struct vt_cli *cli,
                                 const struct vt_cert_info *cert)
{
    struct vt_authority *a = NULL;
    char dir[PATH_MAX];

    if (find_dir(cli, dir, NULL) == VT_OK &&
        vt_authority_open(dir, vt_clock_wall_ms(), &a, NULL) == VT_OK &&
        vt_authority_mark_compromised(a, cert->serial, NULL) == VT_OK) {
        vt_cli_note(cli,
                    "note: the CA in %s will not certify this key again; "
                    "`vtchain ca crl` revokes its other certificates",
                    dir);
    } else {
        vt_cli_note(cli,
                    "warning: the CA can still renew this key. Run there: "
                    "vtchain ca revoke %s --reason keyCompromise",
                    cert->serial);
    }
    vt_authority_free(a);
}

void vt_cli_ca_close(struct vt_cli_ca *ca)
{
    vt_authority_free(ca->a);
    vt_secret_free(ca->password);
}

int64_t vt_cli_ms(const struct vt_cli *cli, const char *name)
{
    return (int64_t)(vt_cli_u64(cli, name) / 1000000u);
}

int vt_cli_ca_subject(struct vt_cli *cli, const char *name,
                      struct vt_subject *out)
{
    struct vt_err err = VT_ERR_INIT;

    out->name = name;
    out->organisation = vt_cli_text(cli, "organisation");
    return vt_cli_check(
        cli, vt_roles_parse(vt_cli_text(cli, "roles"), &out->roles, &err),
        &err);
}

int vt_cli_ca_key_password(struct vt_cli *cli, struct vt_secret **out)
{
    const struct vt_password_args args = {
        .file = vt_cli_text(cli, "key_password_file"),
        .prompt = "New password of the node's key",
        .confirm = 1,
        .ignore_environment = 1,
        .option = "--key-password-file"};
    struct vt_err err = VT_ERR_INIT;

    *out = NULL;
    if (vt_cli_flag(cli, "unencrypted_key")) {
        return 0;
    }
    return vt_cli_check(cli, vt_password_read(&args, out, &err), &err);
}

int vt_cli_ca_node_dir(struct vt_cli *cli, const char *name, char out[PATH_MAX])
{
    struct vt_err err = VT_ERR_INIT;

    if (!vt_node_name_ok(name)) {
        return vt_cli_bad_input(
            cli,
            "'%.70s' is not a valid node name: use 1 to %u letters, digits, "
            "'.', '_' and '-', starting with a letter or digit",
            name, VT_NODE_NAME_MAX);
    }
    (void)snprintf(out, PATH_MAX, "%.3900s/%s/", vt_cli_text(cli, "out"), name);
    return vt_cli_check(cli, vt_path_make_parent(out, &err), &err);
}

/* ---- showing ------------------------------------------------------------- */

void vt_cli_ca_put(struct vt_json_maker *m, const struct vt_cert_info *info,
                   const char *dir)
{
    char roles[VT_ROLES_TEXT];
    char until[32];

    vt_cli_date(info->not_after_ms, until);
    vt_json_put_text(m, "name", info->subject);
    vt_json_put_text(m, "organisation", info->organisation);
    vt_json_put_text(m, "roles", vt_roles_format(info->roles, roles));
    vt_json_put_text(m, "until", until);
    vt_json_put_text(m, "serial", info->serial);
    vt_json_put_text(m, "issuer", info->issuer);
    vt_json_put_i64(m, "not_before_ms", info->not_before_ms);
    vt_json_put_i64(m, "not_after_ms", info->not_after_ms);
    vt_json_put_text(m, "fingerprint", info->fingerprint);
    vt_json_put_text(m, "id", info->id);
    if (dir != NULL) {
        vt_json_put_text(m, "folder", dir);
    }
}

void vt_cli_ca_put_row(struct vt_json_maker *m, const struct vt_cert_info *info,
                       const char *dir)
{
    vt_json_open_object(m, NULL);
    vt_cli_ca_put(m, info, dir);
    vt_json_close(m);
}

int vt_cli_ca_show(struct vt_cli *cli, int code, struct vt_json_maker *m,
                   const char *none)
{
    static const struct vt_column columns[] = {
        {"NAME", "name", 0},     {"ORGANISATION", "organisation", 0},
        {"ROLES", "roles", 0},   {"UNTIL (UTC)", "until", 0},
        {"SERIAL", "serial", 0}, {"FOLDER", "folder", 0}};

    return vt_cli_show_rows(cli, code, m, VT_COLUMNS(columns), none);
}
