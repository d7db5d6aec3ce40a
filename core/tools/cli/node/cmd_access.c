/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_access.c - access token, certificate, group, list, enable and revoke.
 * They work on the node's folder of grants, so the node need not run and nobody
 * can lock the operator out.
 */
#include "cli/commands.h"

#include "api/auth.h"
#include "base/bytes.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "net/loop.h"

#include <errno.h>
#include <limits.h>

static int find_folder(struct vt_cli *cli, char out[PATH_MAX])
{
    struct vt_node_config *config = NULL;
    struct vt_err err = VT_ERR_INIT;

    out[0] = '\0';
    if (vt_node_config_load(vt_cli_text(cli, "config"), &config, &err) !=
        VT_OK) {
        return vt_cli_bad_input(cli, "--config: %s", err.text);
    }
    (void)snprintf(out, PATH_MAX, "%s", config->api_grants_dir);
    if (!vt_auth_is_exposed(config)) {
        vt_cli_note(cli, "this node is not exposed: local clients read, submit "
                         "and subscribe without a token until you set [api] "
                         "expose = on");
    }
    vt_node_config_free(config);
    return out[0] != '\0'
               ? 0
               : vt_cli_bad_input(cli,
                                  "[api] grants is empty; name a folder there");
}

/* Reads NAME and --config. */
static int locate_grant(struct vt_cli *cli, struct vt_grant *grant,
                        char dir[PATH_MAX])
{
    if (!vt_grant_set_name(grant, vt_cli_arg(cli, 0))) {
        return vt_cli_bad_input(cli, "a grant's name has at most %u bytes",
                                VT_GRANT_NAME_MAX);
    }
    return find_folder(cli, dir);
}

static void read_terms(const struct vt_cli *cli, struct vt_grant *grant)
{
    (void)snprintf(grant->rights, sizeof grant->rights, "%s",
                   vt_cli_text(cli, "rights"));
    grant->rate = (uint32_t)vt_cli_u64(cli, "rate");
    if (vt_cli_u64(cli, "valid") != 0) {
        grant->expires_ms =
            vt_clock_wall_ms() + (int64_t)(vt_cli_u64(cli, "valid") / 1000000);
    }
}

static void put_grant(struct vt_json_maker *maker, const struct vt_grant *grant)
{
    char date[32] = "never";

    if (grant->expires_ms != 0) {
        vt_cli_date(grant->expires_ms, date);
    }
    vt_json_put_text(maker, "kind", vt_grant_kinds[grant->kind]);
    vt_json_put_text(maker, "name", grant->name);
    vt_json_put_text(maker, "rights", grant->rights);
    vt_json_put_u64(maker, "rate", grant->rate);
    vt_json_put_i64(maker, "expires_ms", grant->expires_ms);
    vt_json_put_text(maker, "expires", date);
}

static int report(struct vt_cli *cli, const struct vt_grant *grant,
                  const char *verb, const char *token)
{
    struct vt_json_maker maker;

    if (cli->json) {
        vt_json_begin(&maker);
        put_grant(&maker, grant);
        if (token != NULL) {
            vt_json_put_text(&maker, "token", token);
        }
        return vt_cli_emit_made(cli, &maker);
    }
    if (token != NULL) {
        vt_cli_note(cli, "keep this token: the node stores only its hash");
        (void)puts(token);
    } else {
        (void)printf("%s the grant of %s %s\n", verb,
                     vt_grant_kinds[grant->kind], grant->name);
    }
    return 0;
}

static vt_status write_token(const char *path, const char *token,
                             struct vt_err *err)
{
    char line[VT_TOKEN_SIZE + 1];
    int error;

    (void)snprintf(line, sizeof line, "%s\n", token);
    error = vt_file_create(path, vt_view_str(line), 0600);
    vt_wipe(line, sizeof line);
    return error == 0
               ? VT_OK
               : vt_err_set(err,
                            error == EIO || error == ENOSPC ? VT_E_IO
                                                            : VT_E_INVALID,
                            "--out %.160s: %s; name a new file", path,
                            strerror(error));
}

static int vt_cmd_access_token(struct vt_cli *cli)
{
    const char *out = vt_cli_text(cli, "out");
    struct vt_grant grant = {.kind = VT_GRANT_TOKEN};
    struct vt_err err = VT_ERR_INIT;
    char token[VT_TOKEN_SIZE];
    char dir[PATH_MAX];
    int code = locate_grant(cli, &grant, dir);

    if (code != 0) {
        return code;
    }
    read_terms(cli, &grant);
    if (vt_grant_new_token(&grant, token, &err) != VT_OK ||
        vt_grant_save(dir, &grant, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    } else if (out[0] != '\0' && write_token(out, token, &err) != VT_OK) {
        (void)vt_grant_remove(dir, &grant, NULL); /* nobody has its token */
        code = vt_cli_fail_err(cli, &err);
    } else {
        code = report(cli, &grant, "created", out[0] == '\0' ? token : NULL);
    }
    vt_wipe(token, sizeof token);
    return code;
}

static int create_grant(struct vt_cli *cli, enum vt_grant_kind kind)
{
    struct vt_grant grant = {.kind = kind};
    struct vt_err err = VT_ERR_INIT;
    char dir[PATH_MAX];
    const int code = locate_grant(cli, &grant, dir);

    if (code != 0) {
        return code;
    }
    read_terms(cli, &grant);
    return vt_grant_save(dir, &grant, &err) == VT_OK
               ? report(cli, &grant, "created", NULL)
               : vt_cli_fail_err(cli, &err);
}

static int vt_cmd_access_certificate(struct vt_cli *cli)
{
    return create_grant(cli, VT_GRANT_CERTIFICATE);
}

static int vt_cmd_access_group(struct vt_cli *cli)
{
    return create_grant(cli, VT_GRANT_GROUP);
}

static enum vt_grant_kind kind_of(const struct vt_cli *cli)
{
    return vt_cli_flag(cli, "certificate") ? VT_GRANT_CERTIFICATE
           : vt_cli_flag(cli, "group")     ? VT_GRANT_GROUP
                                           : VT_GRANT_TOKEN;
}

static int vt_cmd_access_enable(struct vt_cli *cli)
{
    struct vt_grant grant = {.kind = kind_of(cli)};
    struct vt_err err = VT_ERR_INIT;
    char dir[PATH_MAX];
    const int code = locate_grant(cli, &grant, dir);

    if (code != 0) {
        return code;
    }
    if (vt_grant_load(dir, &grant, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    grant.is_disabled = 0;
    return vt_grant_replace(dir, &grant, &err) == VT_OK
               ? report(cli, &grant, "enabled", NULL)
               : vt_cli_fail_err(cli, &err);
}

/* Without a grant, a certificate would have the default rights. */
static vt_status lock_out(const char *dir, const struct vt_grant *grant,
                          struct vt_err *err)
{
    struct vt_grant none = {.kind = grant->kind, .rights = "*:none"};
    vt_status status;

    memcpy(none.name, grant->name, sizeof none.name);
    status = vt_grant_replace(dir, &none, err);
    return status == VT_E_NOTFOUND ? vt_grant_save(dir, &none, err) : status;
}

static int vt_cmd_access_revoke(struct vt_cli *cli)
{
    struct vt_grant grant = {.kind = kind_of(cli)};
    struct vt_err err = VT_ERR_INIT;
    char dir[PATH_MAX];
    const int code = locate_grant(cli, &grant, dir);

    if (code != 0) {
        return code;
    }
    (void)vt_grant_load(dir, &grant, NULL); /* a damaged one is revoked too */
    if ((grant.kind == VT_GRANT_CERTIFICATE
             ? lock_out(dir, &grant, &err)
             : vt_grant_remove(dir, &grant, &err)) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return report(cli, &grant, "revoked", NULL);
}

struct listing {
    char dir[PATH_MAX];
    struct vt_json_maker maker;
};

static void put_file(void *ctx, const char *filename)
{
    struct listing *list = ctx;
    struct vt_json_maker *maker = &list->maker;
    struct vt_err err = VT_ERR_INIT;
    struct vt_grant grant;
    const char *state = "valid";

    if (!vt_grant_of_filename(filename, &grant)) {
        return;
    }
    if (vt_grant_load(list->dir, &grant, &err) != VT_OK) {
        state = "unreadable";
    } else if (grant.expires_ms != 0 &&
               grant.expires_ms <= vt_clock_wall_ms()) {
        state = "expired";
    } else if (grant.is_disabled) {
        state = "disabled";
    }
    vt_json_open_object(maker, NULL);
    put_grant(maker, &grant);
    vt_json_put_text(maker, "state", state);
    vt_json_put_text(maker, "error", err.text);
    vt_json_close(maker);
}

static int vt_cmd_access_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"KIND", "kind", 0},       {"NAME", "name", 0},
        {"RIGHTS", "rights", 0},   {"RATE", "rate", 1},
        {"EXPIRES", "expires", 0}, {"STATE", "state", 0},
        {"ERROR", "error", 0}};
    struct listing list;
    int code = find_folder(cli, list.dir);
    int error;

    vt_json_begin_array(&list.maker);
    error = code == 0 ? vt_dir_each(list.dir, "", put_file, &list) : 0;
    if (error != 0 && error != ENOENT) {
        code = vt_cli_failed(cli, "%s: %s", list.dir, strerror(error));
    }
    return vt_cli_show_rows(cli, code, &list.maker, VT_COLUMNS(columns),
                            "no grants");
}

static int print_sign_in(struct vt_cli *cli, struct vt_view raw,
                         int64_t expires_ms)
{
    struct vt_buf token = VT_BUF_INIT(2 * (size_t)VT_TX_MAX);
    struct vt_json_maker maker;
    int code = 0;

    (void)vt_buf_printf(&token, VT_SIGN_IN_PREFIX);
    for (size_t i = 0; i < raw.len; i++) {
        (void)vt_buf_printf(&token, "%02x", raw.ptr[i]);
    }
    if (token.failed != VT_OK) {
        code = vt_cli_failed(cli, "no memory for the token");
    } else if (cli->json) {
        vt_json_begin(&maker);
        vt_json_put_text(&maker, "token", vt_buf_text(&token));
        vt_json_put_i64(&maker, "expires_ms", expires_ms);
        code = vt_cli_emit_made(cli, &maker);
    } else {
        (void)puts(vt_buf_text(&token));
    }
    vt_buf_fini(&token);
    return code;
}

static int vt_cmd_access_sign_in(struct vt_cli *cli)
{
    const int64_t now_ms = vt_clock_wall_ms();
    const int64_t expires_ms =
        now_ms + (int64_t)(vt_cli_u64(cli, "valid") / 1000000);
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_cli_key key;
    struct vt_tx tx;
    int code = vt_cli_key_open(cli, vt_cli_text(cli, "key"), 0, &key);

    if (code == 0 &&
        vt_sign_in_envelope(vt_view_str(vt_cli_text(cli, "audience")), now_ms,
                            expires_ms, &tx) != VT_OK) {
        code = vt_cli_failed(cli, "the system provides no random numbers");
    }
    if (code == 0) {
        vt_cli_tx_set_sender(&key, &tx);
        code = vt_tx_encode_unsigned(&tx, &raw) == VT_OK
                   ? vt_cli_tx_append_signature(cli, &key, &raw)
                   : vt_cli_failed(cli, "no memory for the token");
    }
    if (code == 0) {
        code = print_sign_in(cli, vt_buf_view(&raw), expires_ms);
    }
    vt_cli_key_free(&key);
    vt_buf_fini(&raw);
    return code;
}

#define GRANTS_OF                                                              \
    OPTION("config", VT_T_PATH, 0, "node.ini", NULL, "FILE", VT_COMPLETE_FILE, \
           "the node's INI file")
#define GRANT_TERMS                                                            \
    OPTION("rights", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..180", "LIST",      \
           VT_COMPLETE_NONE,                                                   \
           "CHAIN:RIGHT+RIGHT, ...; * is every chain; rights are read, "       \
           "submit, subscribe, administer, all, none"),                        \
        DURATION("valid", "0s", "0s..10000d",                                  \
                 "time until it expires; 0s is never"),                        \
        COUNT("rate", "0", "0..1000000",                                       \
              "calls per second; 0 uses [api] rate")

const struct vt_cli_command vt_cli_access_commands[] = {
    {.path = "access token",
     .summary = "create a bearer token for a node's API",
     .details = "Run it on the node's machine. The token works at once and is "
                "shown only now; the node stores its hash.",
     .args = {ARG("NAME", "who or what uses the token")},
     .options =
         {GRANTS_OF, GRANT_TERMS,
          PATH("out", "FILE", VT_COMPLETE_FILE,
               "write the token to a new private file instead of printing it")},
     .example = "vtchain access token shop --rights main:read+submit",
     .run = vt_cmd_access_token},
    {.path = "access certificate",
     .summary = "set the API rights of a client certificate",
     .details = "Without a grant, a certificate may read, submit and "
                "subscribe. With or without one, it reaches only chains whose "
                "read access policy admits it.",
     .args = {ARG("NAME", "the certificate's common name")},
     .options = {GRANTS_OF, GRANT_TERMS},
     .example = "vtchain access certificate auditor --rights main:read",
     .run = vt_cmd_access_certificate},
    {.path = "access group",
     .summary = "set the API rights of a group of OIDC users",
     .details = "A user has the rights of all groups in the claim [api] "
                "oidc_claim of her token.",
     .args = {ARG("NAME", "the group's name or id")},
     .options = {GRANTS_OF, GRANT_TERMS},
     .example = "vtchain access group staff --rights main:read+subscribe",
     .run = vt_cmd_access_group},
    {.path = "access sign-in",
     .summary = "print a token with which an account sees its own data",
     .details = "It asks no node. Those that list the audience in [api] "
                "sign_in accept the token.",
     .options = {KEY, KEYS, PASSWORD_FILE, PLUGINS,
                 TEXT("account", "", "ADDRESS", VT_COMPLETE_KEY,
                      "account to sign for; by default the key's own, or the "
                      "one that it has taken over"),
                 OPTION("audience", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..200",
                        "ORIGIN", VT_COMPLETE_NONE,
                        "the site, such as https://apps.example"),
                 DURATION("valid", "1h", "1s..30d", "time until it expires")},
     .example =
         "vtchain access sign-in --key alice --audience https://apps.example",
     .run = vt_cmd_access_sign_in},
    {.path = "access list",
     .summary = "list a node's grants",
     .options = {GRANTS_OF},
     .example = "vtchain access list",
     .run = vt_cmd_access_list},
    {.path = "access enable",
     .summary = "confirm a grant that was restored from a backup",
     .details = "A restore disables the grants that it puts back, because you "
                "may have revoked some since the backup.",
     .args = {ARG("NAME", "name of the token")},
     .options = {GRANTS_OF,
                 FLAG("certificate", "enable a certificate's grant instead"),
                 FLAG("group", "enable a group's grant instead")},
     .example = "vtchain access enable shop",
     .run = vt_cmd_access_enable},
    {.path = "access revoke",
     .summary = "revoke a token and end its event streams",
     .args = {ARG("NAME", "name of the token")},
     .options = {GRANTS_OF,
                 FLAG("certificate", "end a certificate's rights instead"),
                 FLAG("group", "remove a group's grant instead")},
     .example = "vtchain access revoke shop",
     .run = vt_cmd_access_revoke},
    {0}};
