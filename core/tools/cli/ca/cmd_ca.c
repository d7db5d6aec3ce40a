/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_ca.c - an authority and its certificates: made, issued, renewed, revoked,
 * looked at. Requests are in cmd_ca_queue.c.
 */
#include "base/alloc.h"
#include "cli/ca/ca.h"
#include "cli/commands.h"
#include "cli/keys.h"
#include "cli/paths.h"
#include "cli/table.h"
#include "identity/password.h"
#include "net/loop.h"

#include <string.h>
#include <unistd.h>

#define LIST_VALID_MS (INT64_C(30) * 86400000)

/* ---- the authority ------------------------------------------------------- */

static struct vt_authority_args authority_args(const struct vt_cli *cli,
                                               const char *dir,
                                               const char *name,
                                               const struct vt_secret *password)
{
    return (struct vt_authority_args){
        .dir = dir,
        .name = name,
        .organisation = vt_cli_text(cli, "organisation"),
        .key_type = vt_cli_text(cli, "key_type"),
        .password = vt_cli_password_view(password),
        .now_ms = vt_clock_wall_ms(),
        .root_valid_ms = vt_cli_ms(cli, "root_valid"),
        .issuer_valid_ms = vt_cli_ms(cli, "valid")};
}

static int print_authority(struct vt_cli *cli, const char *dir,
                           const char *what)
{
    char trust[PATH_MAX + 16];

    (void)snprintf(trust, sizeof trust, "%s/trust.crt", dir);
    if (cli->json) {
        return vt_cli_emit_object(cli, AS_TEXT("folder", dir),
                                  AS_TEXT("trust", trust));
    }
    (void)printf("%s in %s\nnodes trust it by %s\n", what, dir, trust);
    return VT_EXIT_OK;
}

static int vt_cmd_ca_init(struct vt_cli *cli)
{
    struct vt_password_args ask = {.file = vt_cli_text(cli, "password_file"),
                                   .prompt = "New password of the CA",
                                   .confirm = 1};
    struct vt_secret *password = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_authority_args args;
    char dir[PATH_MAX];
    int code = vt_cli_ca_dir(cli, dir);

    if (code == 0 && !vt_cli_flag(cli, "no_password") &&
        vt_password_read(&ask, &password, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    if (code == 0) {
        args = authority_args(cli, dir, vt_cli_arg(cli, 0), password);
        if (vt_path_make_parent(dir, &err) != VT_OK ||
            vt_authority_make(&args, &err) != VT_OK) {
            code = vt_cli_fail_err(cli, &err);
        }
    }
    vt_secret_free(password);
    return code == 0 ? print_authority(cli, dir, "authority made") : code;
}

static int vt_cmd_ca_rotate(struct vt_cli *cli)
{
    const int is_root = vt_cli_flag(cli, "root");
    struct vt_err err = VT_ERR_INIT;
    struct vt_authority_args args;
    struct vt_cli_ca ca;
    int code = vt_cli_ca_open_root(cli, &ca);

    if (code == 0) {
        args = authority_args(cli, ca.dir, vt_cli_arg(cli, 0), ca.password);
        if (vt_authority_rotate(ca.a, is_root, &args, &err) != VT_OK ||
            vt_authority_write_lists(ca.a, LIST_VALID_MS, &err) != VT_OK) {
            code = vt_cli_fail_err(cli, &err);
        }
    }
    if (code == 0) {
        code = print_authority(cli, ca.dir,
                               is_root ? "new root and issuer" : "new issuer");
        vt_cli_note(cli, "note: renew the nodes' certificates before the old "
                         "ones expire: `vtchain ca renew`");
    }
    vt_cli_ca_close(&ca);
    return code;
}

/* ---- issuing ------------------------------------------------------------- */

/* Opens the CA for `ca issue` and `ca renew`, before any node's key is made. */
static int open_to_sign(struct vt_cli *cli, struct vt_cli_ca *ca)
{
    const int64_t wanted_ms = vt_clock_wall_ms() + vt_cli_ms(cli, "valid");
    int64_t until_ms = wanted_ms;
    struct vt_err err = VT_ERR_INIT;
    char until[32];
    const int code = vt_cli_ca_open(cli, 1, ca);

    if (code != 0) {
        return code;
    }
    if (vt_authority_check_issuer(ca->a, &until_ms, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if (until_ms < wanted_ms) {
        vt_cli_date(until_ms, until);
        vt_cli_note(cli,
                    "note: certificates expire with their issuer or root on %s "
                    "UTC; `vtchain ca rotate` replaces those",
                    until);
    }
    if (vt_cli_given(cli, "hosts")) {
        vt_authority_set_hosts(ca->a, vt_cli_text(cli, "hosts"));
    }
    return 0;
}

static int issue(struct vt_cli *cli, struct vt_cli_ca *ca, const char *name,
                 const struct vt_secret *password, struct vt_json_maker *m)
{
    SCOPED_BUF request = VT_BUF_INIT(VT_REQUEST_MAX);
    SCOPED_BUF chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_subject subject;
    struct vt_cert_info info;
    char dir[PATH_MAX];
    char key[PATH_MAX + 16];
    int code = vt_cli_ca_node_dir(cli, name, dir);

    if (code == 0) {
        code = vt_cli_ca_subject(cli, name, &subject);
    }
    (void)snprintf(key, sizeof key, "%stls.key", code == 0 ? dir : "");
    if (code == 0 && access(key, F_OK) == 0) {
        code = vt_cli_fail(
            cli, VT_EXIT_FAILED, "exists",
            "%s already exists and may be in use: run `vtchain ca renew` for a "
            "new certificate, or move the file away for a new key",
            key);
    }
    if (code == 0 && (vt_request_make(&subject, vt_cli_text(cli, "key_type"),
                                      vt_cli_password_view(password), key,
                                      &request, &err) != VT_OK ||
                      vt_authority_sign(ca->a, vt_buf_view(&request), NULL,
                                        vt_cli_ms(cli, "valid"), &chain, &info,
                                        &err) != VT_OK ||
                      vt_authority_hand_out(ca->a, dir, vt_buf_view(&chain),
                                            &err) != VT_OK)) {
        code = vt_cli_fail_err(cli, &err);
        (void)unlink(key); /* it is new, and would block another attempt */
    }
    if (code == 0) {
        vt_cli_ca_put_row(m, &info, dir);
    }
    return code;
}

static int vt_cmd_ca_issue(struct vt_cli *cli)
{
    struct vt_secret *password = NULL;
    struct vt_json_maker m;
    struct vt_cli_ca ca;
    int code = open_to_sign(cli, &ca);

    vt_json_begin_array(&m);
    if (code == 0) {
        code = vt_cli_ca_key_password(cli, &password);
    }
    for (size_t i = 0; i < cli->arg_count && code == 0; i++) {
        code = issue(cli, &ca, cli->args[i], password, &m);
    }
    vt_secret_free(password);
    vt_cli_ca_close(&ca);
    return vt_cli_ca_show(cli, code, &m, "nothing was issued");
}

/* ---- those that are there ------------------------------------------------ */

static const char *state_of(const struct vt_register_entry *e, int64_t now_ms)
{
    if (e->revoked_ms != 0) {
        return "revoked";
    }
    return e->not_after_ms < now_ms ? "expired" : "good";
}

static void put_entry(struct vt_json_maker *m,
                      const struct vt_register_entry *e)
{
    char until[32];

    vt_cli_date(e->not_after_ms, until);
    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "name", e->name);
    vt_json_put_text(m, "state", state_of(e, vt_clock_wall_ms()));
    vt_json_put_text(m, "until", until);
    vt_json_put_text(m, "serial", e->serial);
    vt_json_put_text(m, "reason", e->reason);
    vt_json_put_i64(m, "issued_ms", e->issued_ms);
    vt_json_put_i64(m, "not_after_ms", e->not_after_ms);
    vt_json_close(m);
}

static int vt_cmd_ca_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"NAME", "name", 0},
                                               {"STATE", "state", 0},
                                               {"UNTIL (UTC)", "until", 0},
                                               {"SERIAL", "serial", 0},
                                               {"REASON", "reason", 0}};
    struct vt_register_entry *entries = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;
    struct vt_cli_ca ca;
    size_t count = 0;
    int code = vt_cli_ca_open(cli, 0, &ca);

    if (code == 0 && vt_authority_list(ca.a, &entries, &count, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    vt_cli_ca_close(&ca);
    vt_json_begin_array(&m);
    for (size_t i = 0; code == 0 && i < count; i++) {
        put_entry(&m, &entries[i]);
    }
    vt_free(entries);
    return vt_cli_show_rows(cli, code, &m, VT_COLUMNS(columns),
                            "no certificates");
}

static int vt_cmd_ca_inspect(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {
        {"name", "name", 0},          {"organisation", "organisation", 0},
        {"roles", "roles", 0},        {"until (UTC)", "until", 0},
        {"serial", "serial", 0},      {"issuer", "issuer", 0},
        {"for a node", "fitness", 0}, {"fingerprint", "fingerprint", 0},
        {"id on chain", "id", 0}};
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info info;
    struct vt_json_maker m;
    vt_status fit;

    if (vt_cert_info_load(vt_cli_arg(cli, 0), &info, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if (info.warning[0] != '\0') {
        vt_cli_note(cli, "warning: %s", info.warning);
    }
    fit = vt_cert_check_path(vt_cli_arg(cli, 0), &err);
    vt_json_begin(&m);
    vt_cli_ca_put(&m, &info, NULL);
    vt_json_put_text(&m, "warning", info.warning);
    vt_json_put_text(&m, "fitness", fit == VT_OK ? "yes" : err.text);
    return vt_cli_show_fields(cli, vt_cli_made(cli, &m), VT_COLUMNS(fields));
}

/* What a word means: a serial number, or all certificates of a name that are
 * not revoked; only the newest when one is enough. */
struct picked {
    struct vt_register_entry *entries;
    size_t count;
};

enum pick { PICK_NEWEST, PICK_ALL, PICK_REVOKED_TOO };

static int pick(struct vt_cli *cli, const struct vt_cli_ca *ca,
                const char *word, enum pick which, struct picked *out)
{
    const int one = which == PICK_NEWEST;
    struct vt_err err = VT_ERR_INIT;
    size_t kept = 0;

    if (vt_authority_list(ca->a, &out->entries, &out->count, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    for (size_t i = 0; i < out->count; i++) {
        const struct vt_register_entry e = out->entries[i];

        if ((e.revoked_ms == 0 || which == PICK_REVOKED_TOO) &&
            (strcmp(e.serial, word) == 0 || strcmp(e.name, word) == 0)) {
            out->entries[one ? 0 : kept] = e;
            kept = one ? 1 : kept + 1;
        }
    }
    out->count = kept;
    return kept > 0 ? 0
                    : vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "not_found",
                                  "'%.70s' has no unrevoked certificate: see "
                                  "`vtchain ca list`; a revoked node needs a "
                                  "new key from `vtchain ca issue`",
                                  word);
}

static int renew(struct vt_cli *cli, struct vt_cli_ca *ca, const char *word,
                 struct vt_json_maker *m)
{
    SCOPED_BUF chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct picked p = {NULL, 0};
    struct vt_cert_info info;
    char dir[PATH_MAX];
    int code = pick(cli, ca, word, PICK_NEWEST, &p);

    if (code == 0) {
        code = vt_cli_ca_node_dir(cli, p.entries[0].name, dir);
    }
    if (code == 0 &&
        (vt_authority_renew(ca->a, p.entries[0].serial, vt_cli_ms(cli, "valid"),
                            &chain, &info, &err) != VT_OK ||
         vt_authority_hand_out(ca->a, dir, vt_buf_view(&chain), &err) !=
             VT_OK)) {
        code = vt_cli_fail_err(cli, &err);
    }
    if (code == 0) {
        vt_cli_ca_put_row(m, &info, dir);
    }
    vt_free(p.entries);
    return code;
}

static int vt_cmd_ca_renew(struct vt_cli *cli)
{
    struct vt_json_maker m;
    struct vt_cli_ca ca;
    int code = open_to_sign(cli, &ca);

    vt_json_begin_array(&m);
    for (size_t i = 0; i < cli->arg_count && code == 0; i++) {
        code = renew(cli, &ca, cli->args[i], &m);
    }
    vt_cli_ca_close(&ca);
    return vt_cli_ca_show(cli, code, &m, "nothing was renewed");
}

/* ---- revoking ------------------------------------------------------------ */

static int revoke_one(struct vt_cli *cli, struct vt_cli_ca *ca,
                      const char *word, struct vt_json_maker *m)
{
    struct vt_err err = VT_ERR_INIT;
    struct picked p = {NULL, 0};
    const char *reason = vt_cli_text(cli, "reason");
    /* A compromise may come to light after a routine revocation. */
    int code = pick(
        cli, ca, word,
        vt_revocation_is_compromise(reason) ? PICK_REVOKED_TOO : PICK_ALL, &p);

    for (size_t i = 0; i < p.count && code == 0; i++) {
        struct vt_cert_info info;
        char path[4096];

        if (vt_authority_show(ca->a, p.entries[i].serial, path, &info, &err) !=
                VT_OK ||
            (p.entries[i].revoked_ms == 0
                 ? vt_authority_revoke(ca->a, info.serial, reason, &err)
                 : vt_authority_mark_compromised(ca->a, info.serial, &err)) !=
                VT_OK) {
            code = vt_cli_fail_err(cli, &err);
        } else {
            vt_cli_ca_put_row(m, &info, NULL);
            if (info.is_ca) {
                vt_cli_note(cli,
                            "note: nodes will reject all certificates below "
                            "%s. Replace those (`vtchain ca rotate`, `vtchain "
                            "ca renew`) before you install this CRL",
                            info.subject);
            }
        }
    }
    vt_free(p.entries);
    return code;
}

static int vt_cmd_ca_revoke(struct vt_cli *cli)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;
    struct vt_cli_ca ca;
    int code = vt_cli_ca_open(cli, 1, &ca);

    if (code != 0) {
        vt_cli_ca_close(&ca);
        return code;
    }
    vt_json_begin_array(&m);
    for (size_t i = 0; i < cli->arg_count && code == 0; i++) {
        code = revoke_one(cli, &ca, cli->args[i], &m);
    }
    /* Also after a mistyped name: those before it are revoked already. */
    if (vt_authority_write_lists(ca.a, LIST_VALID_MS, &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    if (code == 0) {
        vt_cli_note(cli,
                    "note: install %s/crl.pem on the nodes, or record the "
                    "revocation on the main chain: `vtchain tx revoke FILE`, "
                    "with a file from %s/certs",
                    ca.dir, ca.dir);
    }
    vt_cli_ca_close(&ca);
    return vt_cli_ca_show(cli, code, &m, "nothing was revoked");
}

static int vt_cmd_ca_crl(struct vt_cli *cli)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX + 16] = "";
    struct vt_cli_ca ca;
    int code = vt_cli_ca_open(cli, 1, &ca);

    if (code == 0 && vt_authority_write_lists(ca.a, vt_cli_ms(cli, "valid"),
                                              &err) != VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    }
    (void)snprintf(path, sizeof path, "%s/crl.pem", ca.dir);
    vt_cli_ca_close(&ca);
    return code != 0 ? code : vt_cli_show_text(cli, "file", path);
}

#define AUTHORITY                                                              \
    CA, ORGANISATION, KEY_TYPE, CA_PASSWORD,                                   \
        VALID("1825d", "validity of the intermediate CA"),                     \
        DURATION("root_valid", "3650d", "1s..10000d", "validity of the root")

const struct vt_cli_command vt_cli_ca_setup_commands[] = {
    {.path = "ca init",
     .summary =
         "create a certificate authority (CA) with a root and an intermediate",
     .details = "Both keys are encrypted with one password. Nodes trust the CA "
                "through its file trust.crt.",
     .args = {ARG("NAME", "name in the certificates")},
     .options = {AUTHORITY, NO_PASSWORD},
     .example = "vtchain ca init bank --no-password",
     .run = vt_cmd_ca_init},
    {.path = "ca issue",
     .summary = "create keys and certificates for nodes",
     .details = "Each node gets a folder with node.crt, tls.key, ca.crt and "
                "crl.pem, the files that [network] in its INI refers to.",
     .args = {ARGS("NODE", "name of the node")},
     .options = {ROLES, ORGANISATION,
                 VALID("365d", "validity of the certificates"), KEY_TYPE,
                 NODES_OUT, NODE_KEY, CA, CA_PASSWORD,
                 STRING("hosts", "LIST",
                        "DNS names and IP addresses that HTTPS clients use")},
     .example = "vtchain ca issue node1 node2 --out nodes --unencrypted-key",
     .run = vt_cmd_ca_issue},
    {0}};

const struct vt_cli_command vt_cli_ca_upkeep_commands[] = {
    {.path = "ca renew",
     .summary = "renew certificates, keeping their keys",
     .details = "A running node loads the new node.crt without a restart. The "
                "old certificate stays valid until it expires.",
     .args = {ARGS("NODE", "name of the node, or a serial number")},
     .options = {VALID("365d", "validity of the certificates"), NODES_OUT, CA,
                 CA_PASSWORD,
                 STRING(
                     "hosts", "LIST",
                     "new DNS names and IP addresses; unchanged by default")},
     .example = "vtchain ca renew node1 --out nodes",
     .run = vt_cmd_ca_renew},
    {.path = "ca revoke",
     .summary = "revoke certificates and update the revocation list (CRL)",
     .args = {ARGS(
         "NODE",
         "serial number, or a node or intermediate CA to revoke all its "
         "certificates")},
     .options = {TEXT("reason", "unspecified", "REASON", VT_COMPLETE_NONE,
                      "unspecified, keyCompromise, cACompromise, "
                      "affiliationChanged, superseded or cessationOfOperation"),
                 CA, CA_PASSWORD},
     .example = "vtchain ca revoke node2 --reason superseded",
     .run = vt_cmd_ca_revoke},
    {.path = "ca list",
     .summary = "list all certificates of the CA",
     .options = {CA},
     .example = "vtchain ca list",
     .run = vt_cmd_ca_list},
    {.path = "ca inspect",
     .summary = "show a certificate and whether a node can use it",
     .args = {FILE_ARG("FILE", "certificate or chain, PEM or DER")},
     .example = "vtchain ca inspect nodes/node1/node.crt",
     .run = vt_cmd_ca_inspect},
    {.path = "ca crl",
     .summary = "reissue the certificate revocation list (CRL)",
     .options = {VALID("30d", "time until the CRL expires"), CA, CA_PASSWORD},
     .example = "vtchain ca crl",
     .run = vt_cmd_ca_crl},
    {.path = "ca rotate",
     .summary = "replace the intermediate CA, or the root as well",
     .details = "The old root cross-signs a new one, so nodes that trust "
                "either accept certificates of both until the old ones expire.",
     .args = {ARG("NAME", "name in the certificates")},
     .options = {FLAG("root", "also replace the root"), AUTHORITY},
     .example = "vtchain ca rotate bank --root",
     .run = vt_cmd_ca_rotate},
    {0}};
