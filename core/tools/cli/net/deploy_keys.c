/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_keys.c - a deployment's CA, keys, tokens and certificates.
 *
 * admin/hosts/NAME.json records what is public about a host's keys. Once it
 * exists they are never made again, and the host's folder need not keep them.
 * The record goes when the host has been removed.
 */
#include "api/grants.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "cli/keys.h"
#include "cli/net/deploy.h"
#include "net/loop.h"

#include <string.h>
#include <unistd.h>

#define RENEW_PART                                                             \
    3 /* a certificate is renewed in the last third of its life */

static int lost(struct vt_deploy *run, const char *path)
{
    return vt_cli_failed(run->cli,
                         "%s is missing, and a new one would not fit the "
                         "network; restore it from your backup",
                         path);
}

/* ---- the CA and the operator --------------------------------------------- */

int vt_deploy_unlock(struct vt_deploy *run)
{
    char path[PATH_MAX];

    if (run->is_unlocked) {
        return 0;
    }
    run->is_unlocked = 1;
    return vt_cli_ca_open_at(
        run->cli, vt_deploy_path(run, path, VT_NET_ADMIN "/ca"), &run->ca);
}

/* What is made under another name first is either complete or absent. */
static int make_ca(struct vt_deploy *run)
{
    struct vt_cli_ca *ca = &run->ca;
    struct vt_err err = VT_ERR_INIT;
    char fresh[PATH_MAX];

    if (vt_deploy_exists(vt_deploy_path(run, ca->dir, VT_NET_ADMIN "/ca"))) {
        return 0;
    }
    if (!run->is_new) {
        return lost(run, ca->dir);
    }
    vt_deploy_report(run, "create", VT_NET_ADMIN "/ca", NULL, NULL);
    if (!run->writes) {
        return 0;
    }
    vt_dir_remove(vt_deploy_path(run, fresh, VT_NET_ADMIN "/ca.new"));
    if (vt_net_ask_password(run->cli, &ca->password, &run->notes) != 0 ||
        vt_cli_check(run->cli,
                     vt_net_make_ca(fresh, run->file.name,
                                    vt_cli_password_view(ca->password), &err),
                     &err) != 0 ||
        vt_deploy_move(run, fresh, ca->dir) != 0) {
        return run->cli->exit_code;
    }
    run->is_unlocked = 1;
    return vt_authority_open(ca->dir, vt_clock_wall_ms(), &ca->a, &err) ==
                       VT_OK &&
                   vt_authority_unlock(
                       ca->a, vt_cli_password_view(ca->password), &err) == VT_OK
               ? 0
               : vt_cli_fail_err(run->cli, &err);
}

static int make_operator(struct vt_deploy *run)
{
    static const char name[] = VT_NET_ADMIN "/keys/" VT_DEPLOY_OPERATOR ".key";
    struct vt_keyfile *key = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_address address;
    char path[PATH_MAX];
    char fresh[PATH_MAX];

    if (!vt_deploy_exists(vt_deploy_path(run, path, "%s", name))) {
        if (!run->is_new) {
            return lost(run, path);
        }
        vt_deploy_report(run, "create", name, NULL, NULL);
        if (!run->writes) {
            vt_address_from_key(1, vt_view_str(name), &address);
            (void)vt_address_format("vt", &address, run->operator);
            return 0;
        }
        (void)unlink(vt_deploy_path(run, fresh, "%s.new", name));
        if (vt_deploy_unlock(run) != 0 ||
            vt_cli_check(run->cli,
                         vt_net_new_key(run->registry, fresh,
                                        vt_cli_password_view(run->ca.password),
                                        &err),
                         &err) != 0 ||
            vt_deploy_move(run, fresh, path) != 0) {
            return run->cli->exit_code;
        }
    }
    if (vt_keyfile_read(path, &key, &err) != VT_OK) {
        return vt_cli_fail_err(run->cli, &err);
    }
    (void)vt_address_format("vt", &key->address, run->operator);
    vt_keyfile_free(key);
    return 0;
}

/* ---- hosts' keys --------------------------------------------------------- */

static int load_identity(struct vt_deploy *run, struct vt_net_host *host,
                         const char *path)
{
    struct vt_net_host known = {.name = ""};
    struct vt_err err = VT_ERR_INIT;

    if (vt_net_request_load(path, &known, &err) != VT_OK) {
        return vt_cli_failed(run->cli, "%s; restore it from your backup",
                             err.text);
    }
    if (host->public_key[0] != '\0' &&
        strcmp(host->public_key, known.public_key) != 0) {
        return vt_cli_bad_input(
            run->cli,
            "%s: the host %s has another key than this request; a new key "
            "needs a new name",
            vt_doc_find(&run->file.source, "hosts", host->name)->where,
            host->name);
    }
    if (host->public_key[0] == '\0') {
        memcpy(host->public_key, known.public_key, sizeof host->public_key);
        memcpy(host->csr, known.csr, sizeof host->csr);
    }
    if (!run->writes ||
        (strcmp(host->address, known.address) == 0 &&
         host->port == known.port && host->api_port == known.api_port)) {
        return 0;
    }
    /* Only the record has the address once the file has removed the host. */
    known = *host;
    return vt_cli_check(run->cli, vt_net_request_save(path, &known, &err),
                        &err);
}

/* Keys without a record are those of an interrupted run; nothing knows them. */
static int make_identity(struct vt_deploy *run, struct vt_net_host *host,
                         const char *path)
{
    struct vt_net_host record;
    struct vt_err err = VT_ERR_INIT;
    char file[PATH_MAX];

    if (host->fingerprint[0] == '\0') {
        (void)unlink(vt_deploy_path(run, file, "%s/node.key", host->name));
        (void)unlink(vt_deploy_path(run, file, "%s/tls.key", host->name));
        if (vt_net_host_keys(run->registry,
                             vt_deploy_path(run, file, "%s", host->name), host,
                             &err) != VT_OK) {
            return vt_cli_fail_err(run->cli, &err);
        }
    }
    record = *host;
    return vt_cli_check(run->cli, vt_net_request_save(path, &record, &err),
                        &err);
}

static int find_identity(struct vt_deploy *run, size_t index)
{
    struct vt_net_host *host = &run->file.inventory.hosts[index];
    const int is_own = (run->file.own_hosts & VT_HOST_BIT(index)) != 0;
    char path[PATH_MAX];
    char other[PATH_MAX];
    struct vt_hash stand_in;

    if (is_own) {
        host->public_key[0] = '\0';
    }
    if (vt_deploy_exists(vt_deploy_path(
            run, path, VT_NET_ADMIN "/hosts/%s.json", host->name))) {
        return load_identity(run, host, path);
    }
    if (vt_deploy_exists(
            vt_deploy_path(run, other, VT_DEPLOY_WRITTEN "/%s", host->name))) {
        return lost(run, path);
    }
    if (vt_deploy_exists(vt_deploy_path(run, other, "%s", host->name)) &&
        !vt_deploy_exists(vt_deploy_restart_mark(run, index, other))) {
        return vt_cli_failed(run->cli,
                             "%s/%s is not this deployment's, and is never "
                             "overwritten; move it away, or choose another "
                             "name for the host",
                             run->dir, host->name);
    }
    if ((!is_own && vt_deploy_check_revoked(run, index, false) != 0) ||
        vt_deploy_require(run, index, VT_NEEDS_START) != 0) {
        return run->cli->exit_code;
    }
    if (is_own) {
        (void)snprintf(other, sizeof other, "%s/node.key", host->name);
        vt_deploy_report(run, "create", other, NULL, NULL);
        (void)snprintf(other, sizeof other, "%s/tls.key", host->name);
        vt_deploy_report(run, "create", other, NULL, NULL);
        vt_hash_plain(host->name, strlen(host->name), &stand_in);
        vt_hex_encode(stand_in.b, sizeof stand_in.b, host->public_key);
    }
    return run->writes ? make_identity(run, host, path) : 0;
}

int vt_deploy_account(struct vt_deploy *run, size_t host,
                      struct vt_address *out, char text[VT_BECH32_TEXT_MAX])
{
    const struct vt_net_host *node = &run->file.inventory.hosts[host];
    struct vt_address governor;
    struct vt_err err = VT_ERR_INIT;
    uint8_t key[sizeof node->public_key / 2];

    /* Both keys are of one scheme, which an address's first byte names. */
    if (vt_address_parse(run->operator, & governor, &err) != VT_OK) {
        return vt_cli_fail_err(run->cli, &err);
    }
    (void)vt_hex_decode(node->public_key, 2 * sizeof key, key, sizeof key);
    vt_address_from_key(governor.b[0], vt_view_of(key, sizeof key), out);
    (void)vt_address_format("vt", out, text);
    return 0;
}

/* ---- tokens and grants --------------------------------------------------- */

struct filing {
    struct vt_deploy *run;
    const char *holder;
};

static void take_grant(void *ctx, const char *name)
{
    const struct filing *f = ctx;
    char path[PATH_MAX];
    char file[256];
    char text[VT_GRANT_FILE_MAX];

    (void)snprintf(path, sizeof path, "%.3800s/grant/%.200s.ini",
                   f->run->scratch, name);
    (void)snprintf(file, sizeof file, "grants/%s.ini", name);
    (void)vt_file_head(path, text, sizeof text);
    vt_doc_set(&f->run->grants, f->holder, file, "%s", text);
}

/* The API's own code checks the grant, and gives its file's name and text. */
static int add_grant(struct vt_deploy *run, const char *holder,
                     const struct vt_grant *grant, const char *where)
{
    struct filing filing = {run, holder};
    struct vt_err err = VT_ERR_INIT;
    char dir[PATH_MAX];

    (void)snprintf(dir, sizeof dir, "%s/grant", run->scratch);
    if (vt_grant_save(dir, grant, &err) != VT_OK) {
        return vt_cli_bad_input(run->cli, "%s: %s", where, err.text);
    }
    (void)vt_dir_each(dir, ".ini", take_grant, &filing);
    vt_dir_remove(dir);
    return 0;
}

/* The token is in the file `name`; without that it gets a new one. */
static int add_token(struct vt_deploy *run, const char *holder,
                     const char *name, struct vt_grant *grant)
{
    char token[VT_TOKEN_SIZE + 1];
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    if (vt_file_head(vt_deploy_path(run, path, "%s", name), token,
                     sizeof token) > 0 &&
        strcspn(token, "\r\n") > 0) {
        vt_hash_plain(token, strcspn(token, "\r\n"), &grant->hash);
        return add_grant(run, holder, grant, path);
    }
    if (vt_grant_new_token(grant, token, &err) != VT_OK) {
        return vt_cli_fail_err(run->cli, &err);
    }
    memcpy(token + strlen(token), "\n", 2);
    vt_deploy_report(run, "create", name, NULL, NULL);
    return vt_deploy_save(run, path, vt_view_str(token)) != 0
               ? run->cli->exit_code
               : add_grant(run, holder, grant, run->file.path);
}

/* A data node may fetch the files of every chain but those that it lacks. */
static int add_data_token(struct vt_deploy *run, size_t index)
{
    const struct vt_deployment *d = &run->file;
    const char *host = d->inventory.hosts[index].name;
    SCOPED_BUF rights = VT_BUF_INIT(VT_GRANT_RIGHTS_MAX);
    struct vt_grant grant = {.kind = VT_GRANT_TOKEN};
    char name[128];

    for (size_t i = 0; i < d->chain_count; i++) {
        if (((d->chains[i].hosts | run->kept.chains[i]) & VT_HOST_BIT(index)) ==
            0) {
            (void)vt_buf_printf(&rights, "%s:none,", d->chains[i].name);
        }
    }
    if (vt_buf_printf(&rights, "*:read+submit") != VT_OK) {
        return vt_cli_bad_input(run->cli,
                                "%s: a grant cannot list all the chains that "
                                "%s does not run; leave it out of [data_nodes]",
                                d->path, host);
    }
    (void)snprintf(grant.name, sizeof grant.name, "data-%.58s", host);
    (void)snprintf(grant.rights, sizeof grant.rights, "%s",
                   vt_buf_text(&rights));
    (void)snprintf(name, sizeof name, VT_NET_ADMIN "/hosts/%s.token", host);
    return add_token(run, host, name, &grant);
}

static int add_group(struct vt_deploy *run, const struct vt_doc_row *row)
{
    struct vt_grant grant = {.kind = VT_GRANT_GROUP};

    if (!vt_grant_set_name(&grant, row->key) ||
        strlen(row->value) >= sizeof grant.rights) {
        return vt_cli_bad_input(run->cli,
                                "%s: a group's name has at most %u bytes, and "
                                "its rights %u",
                                row->where, VT_GRANT_NAME_MAX,
                                VT_GRANT_RIGHTS_MAX);
    }
    (void)snprintf(grant.rights, sizeof grant.rights, "%s", row->value);
    return add_grant(run, VT_NET_ADMIN, &grant, row->where);
}

int vt_deploy_keys(struct vt_deploy *run)
{
    struct vt_grant admin = {
        .kind = VT_GRANT_TOKEN, .name = "admin", .rights = "*:all"};
    int code = make_ca(run);

    code = code != 0 ? code : make_operator(run);
    code = code != 0 ? code
                     : add_token(run, VT_NET_ADMIN, VT_NET_ADMIN "/api.token",
                                 &admin);
    for (size_t i = 0; i < run->host_count && code == 0; i++) {
        code = i < run->file.inventory.count ? find_identity(run, i) : 0;
        if (code == 0 && ((run->file.data_hosts | run->kept.any_files) &
                          VT_HOST_BIT(i)) != 0) {
            code = add_data_token(run, i);
        }
    }
    VT_DOC_FOR (row, &run->file.source) {
        if (code == 0 && strcmp(row->section, "groups") == 0) {
            code = add_group(run, row);
        }
    }
    return code == 0 && run->grants.has_failed ? vt_cli_no_memory(run->cli)
                                               : code;
}

/* ---- certificates -------------------------------------------------------- */

static int is_fresh(const char *path)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info info;

    return vt_cert_info_load(path, &info, &err) == VT_OK &&
           info.not_after_ms - vt_clock_wall_ms() >
               (info.not_after_ms - info.not_before_ms) / RENEW_PART;
}

static vt_status issue_for_pages(struct vt_deploy *run,
                                 const struct vt_net_host *host,
                                 const char *path, struct vt_err *err)
{
    const struct vt_deployment_pages *pages = &run->file.pages;
    SCOPED_BUF chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    char name[VT_NODE_NAME_MAX + 1];
    char names[2 * VT_DEPLOYMENT_ORIGIN];
    const struct vt_subject subject = {name, host->organisation, 0};
    struct vt_cert_info info;
    vt_status status;

    (void)snprintf(name, sizeof name, "%.57s-pages", host->name);
    (void)snprintf(names, sizeof names, "%s %s", pages->site.host,
                   pages->wallet.host);
    vt_authority_set_hosts(run->ca.a, names);
    status = vt_authority_sign(run->ca.a, vt_view_str(host->csr), &subject,
                               run->file.valid_ms, &chain, &info, err);
    vt_authority_set_hosts(run->ca.a, NULL);
    return status == VT_OK ? vt_file_replace(path, &chain, 0600, err) : status;
}

/* Its record in admin/written is a line with all that it certifies. */
static int certify(struct vt_deploy *run, size_t index, const char *name,
                   const char *claims)
{
    const struct vt_net_host *host = &run->file.inventory.hosts[index];
    struct vt_err err = VT_ERR_INIT;
    char what[128];
    char path[PATH_MAX];
    char record[PATH_MAX];
    vt_status status;

    (void)snprintf(what, sizeof what, "%s/%s", host->name, name);
    (void)vt_deploy_path(run, record, VT_DEPLOY_WRITTEN "/%s", what);
    vt_doc_set(&run->files, host->name, name, "%s", "");
    if (is_fresh(vt_deploy_path(run, path, "%s", what)) &&
        vt_deploy_file_is(record, vt_view_str(claims))) {
        return 0;
    }
    if (vt_deploy_exists(record) &&
        vt_deploy_check_revoked(run, index, true) != 0) {
        return run->cli->exit_code;
    }
    vt_deploy_report(run, vt_deploy_exists(path) ? "update" : "create", what,
                     NULL, NULL);
    if (vt_deploy_require(run, index, VT_NEEDS_COPY) != 0 || !run->writes ||
        vt_deploy_unlock(run) != 0) {
        return run->cli->exit_code;
    }
    status =
        strcmp(name, "node.crt") == 0
            ? vt_net_certify(run->ca.a, host, run->file.valid_ms,
                             vt_deploy_path(run, path, "%s", host->name), &err)
            : issue_for_pages(run, host, path, &err);
    return status == VT_OK ? vt_deploy_save(run, record, vt_view_str(claims))
                           : vt_cli_fail_err(run->cli, &err);
}

/* `vtchain ca` changes the roots and the CRLs between two runs. */
static int refresh(struct vt_deploy *run, size_t index, const char *from,
                   const char *name)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    char path[PATH_MAX];
    const int error = vt_file_read(
        vt_deploy_path(run, path, VT_NET_ADMIN "/ca/%s", from), &text);

    /* The first pass finds no CA for a new network. */
    if (error != 0 && (run->writes || !run->is_new)) {
        return vt_cli_failed(run->cli, "%s: %s; restore it from your backup",
                             path, strerror(error));
    }
    return vt_deploy_put(run, run->file.inventory.hosts[index].name, name,
                         vt_buf_view(&text), VT_NEEDS_COPY);
}

int vt_deploy_certificates(struct vt_deploy *run, size_t host)
{
    const struct vt_deployment *d = &run->file;
    const struct vt_net_host *node = &d->inventory.hosts[host];
    char claims[4096];

    (void)snprintf(claims, sizeof claims, "%s; %s; \n%s\n", node->organisation,
                   node->address, node->csr);
    if (refresh(run, host, "trust.crt", "ca.crt") != 0 ||
        refresh(run, host, "crl.pem", "crl.pem") != 0 ||
        certify(run, host, "node.crt", claims) != 0) {
        return run->cli->exit_code;
    }
    if ((d->pages.hosts & VT_HOST_BIT(host)) == 0 || !d->pages.serves_tls ||
        vt_doc_find(&d->source, "pages", "certificate") != NULL) {
        return 0;
    }
    (void)snprintf(claims, sizeof claims, "%s; %s; %s\n", node->organisation,
                   d->pages.site.host, d->pages.wallet.host);
    return certify(run, host, "pages.crt", claims);
}
