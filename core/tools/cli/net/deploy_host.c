/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_host.c - the folder of one host of a deployment.
 */
#include "cli/config/config_file.h"

#include "api/grants.h"
#include "cli/extension.h"
#include "cli/net/deploy.h"
#include "cli/net/net_node.h"

#include <string.h>

#define PAGES "service.web"
#define SOURCES_MAX 900u /* bytes, with room for one more in the option */

struct folder {
    struct vt_deploy *run;
    size_t index;
    const char *name;
    struct vt_doc ini;
    struct vt_doc written; /* the node.ini of the last run */
};

static int is_in(const struct folder *f, uint64_t hosts)
{
    return (hosts & VT_HOST_BIT(f->index)) != 0;
}

int vt_deploy_check(struct vt_deploy *run, const struct vt_doc *doc,
                    const struct vt_buf *text, const char *fallback)
{
    SCOPED_BUF message = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    struct vt_config_file *file;
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/check.ini", run->scratch);
    if (vt_file_write(path, text, 0600, &err) != VT_OK) {
        return vt_cli_fail_err(run->cli, &err);
    }
    file = vt_config_file_read(run->registry, 0, path);
    if (file == NULL) {
        return vt_cli_no_memory(run->cli);
    }
    if (file->problems.count > 0) {
        vt_doc_relocate(doc, path, fallback, file->problems.text[0], &message);
        (void)vt_cli_bad_input(run->cli, "%s", vt_buf_text(&message));
    }
    vt_config_file_free(file);
    return run->cli->exit_code;
}

/* ---- files that the deployment names ------------------------------------- */

/* If the deployment has that key, its file is copied into the folder as `name`
 * and the node's option `section`.`option` names the copy. */
struct enclosure {
    const char *from, *key, *section, *option, *name;
    enum vt_deploy_need need;
};

static int enclose(struct folder *f, struct enclosure e)
{
    const struct vt_deployment *d = &f->run->file;
    const struct vt_doc_row *row = vt_doc_find(&d->source, e.from, e.key);
    SCOPED_BUF bytes = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    char path[PATH_MAX];
    int error;

    if (row == NULL) {
        return 0;
    }
    error = vt_file_read(vt_deployment_file(d, row, path), &bytes);
    if (error != 0) {
        return vt_cli_bad_input(f->run->cli,
                                "%s: %s: %s; name a file of up to 4 MiB on "
                                "this machine, relative to the deployment",
                                row->where, path, strerror(error));
    }
    vt_doc_set(&f->ini, e.section, e.option, "%s", e.name);
    return vt_deploy_put(f->run, f->name, e.name, vt_buf_view(&bytes), e.need);
}

/* ---- services ------------------------------------------------------------ */

/* Only the plugin can judge these values, and a node would not start with a bad
 * one. */
static int check_branding(struct vt_deploy *run, const char *key)
{
    const struct vt_doc_row *row = vt_doc_find(&run->file.source, "pages", key);
    const struct vt_module *module = NULL;
    struct vt_options *options = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_cfg cfg;

    if (row != NULL &&
        vt_registry_load(run->registry, "web", VT_KIND_SERVICE, &module,
                         NULL) == VT_OK &&
        module->service->check != NULL &&
        vt_options_new(PAGES, module->desc.keys, run->file.dir, &options,
                       &err) == VT_OK &&
        vt_options_set_typed(options, key, row->value, row->where, &err) ==
            VT_OK) {
        vt_options_cfg(options, &cfg);
        if (module->service->check(&cfg, &err) != VT_OK) {
            (void)vt_cli_bad_input(run->cli, "%s: %s", row->where, err.text);
        }
    }
    vt_options_free(options);
    return run->cli->exit_code;
}

static int add_pages(struct folder *f, const struct vt_net_node *node)
{
    const struct vt_deployment *d = &f->run->file;
    struct vt_net_pages pages = {"web", d->pages.site.port,
                                 d->pages.wallet.port, d->own_hosts};
    const char *type =
        strrchr(vt_doc_value(&d->source, "pages", "logo", ""), '.');
    char logo[16];

    /* Another node can stand in only if it runs the same chains. */
    for (size_t i = 0; i < d->chain_count; i++) {
        pages.nodes &=
            is_in(f, d->chains[i].hosts) ? d->chains[i].hosts : d->all_hosts;
    }
    vt_net_node_pages(node, &pages, &f->ini);
    vt_doc_set(&f->ini, PAGES, "origin", "%s", d->pages.site.origin);
    vt_doc_set(&f->ini, PAGES, "wallet_origin", "%s", d->pages.wallet.origin);
    if (d->pages.serves_tls) {
        vt_doc_set(&f->ini, PAGES, "certificate", "pages.crt");
        vt_doc_set(&f->ini, PAGES, "certificate_key", "tls.key");
    } else if (d->pages.is_behind_proxy) {
        vt_doc_set(&f->ini, PAGES, "expose", "on");
    } else {
        vt_doc_set(&f->ini, PAGES, "listen", "127.0.0.1:%u", pages.port);
        vt_doc_set(&f->ini, PAGES, "wallet_listen", "127.0.0.1:%u",
                   pages.wallet_port);
    }
    if (d->pages.has_enrolment) {
        vt_doc_set(&f->ini, PAGES, "enrolment", "data/enrolment.db");
    }
    vt_deployment_pass_on(d, "pages", PAGES, &f->ini);
    (void)snprintf(logo, sizeof logo, "logo%.5s",
                   type == NULL || strchr(type, '/') != NULL ? "" : type);
    return check_branding(f->run, "name") || check_branding(f->run, "logo") ||
           check_branding(f->run, "wallet_sections") ||
           enclose(f, (struct enclosure){"pages", "logo", PAGES, "logo", logo,
                                         VT_NEEDS_RESTART}) ||
           enclose(f, (struct enclosure){"pages", "certificate", PAGES,
                                         "certificate", "site.crt",
                                         VT_NEEDS_COPY}) ||
           enclose(f, (struct enclosure){"pages", "certificate_key", PAGES,
                                         "certificate_key", "site.key",
                                         VT_NEEDS_COPY});
}

static int add_archive(struct folder *f, const struct vt_net_node *node)
{
    const struct vt_deployment *d = &f->run->file;
    const char *bucket = vt_doc_value(&d->source, "archive", "s3", "");

    vt_net_node_archive(node,
                        bucket[0] == '\0' &&
                            !vt_deployment_sets(d, f->index, "archive.s3"),
                        &f->ini);
    vt_deployment_pass_on(d, "archive", "archive", &f->ini);
    if (bucket[0] != '\0') { /* each node needs a prefix of its own */
        char url[2048];
        struct vt_doc_row row = *vt_doc_find(&d->source, "archive", "s3");

        (void)snprintf(url, sizeof url, "%s%s%s", bucket,
                       bucket[strlen(bucket) - 1] == '/' ? "" : "/", f->name);
        row.key = "s3";
        row.value = url;
        vt_doc_put(&f->ini, &row);
    }
    return enclose(f, (struct enclosure){"archive", "credentials", "archive",
                                         "credentials", "s3.keys",
                                         VT_NEEDS_COPY}) ||
           enclose(f, (struct enclosure){"archive", "ca", "archive", "ca",
                                         "s3-ca.crt", VT_NEEDS_RESTART});
}

/* Every node accepts the pages' sign-ins, because it may have to stand in. */
static void add_sites(const struct folder *f, struct vt_doc *ini)
{
    const struct vt_deployment *d = &f->run->file;
    const char *list = d->pages.outside_sites;
    char origin[VT_DEPLOYMENT_ORIGIN];

    for (size_t i = 0; i < d->chain_count; i++) {
        if (d->chains[i].sign_in != NULL && is_in(f, d->chains[i].hosts)) {
            vt_net_node_sign_in(d->pages.site.origin, d->chains[i].name,
                                d->chains[i].sign_in, ini);
        }
    }
    while (vt_item_copy(&list, origin, sizeof origin) > 0) {
        vt_doc_extend(ini, "api", "origins", origin);
        if (vt_doc_find(ini, "api", "sign_in") != NULL) {
            vt_doc_extend(ini, "api", "sign_in", origin);
        }
    }
}

/* Does the row still admit what this item of its generated value did? */
static int still_admits(const struct vt_doc_row *row, const char *item)
{
    char chain[64];
    uint32_t rights = 0;

    if (strcmp(row->key, "sign_in_rights") != 0) {
        return vt_list_has(row->value, item) ||
               (strcmp(row->key, "origins") == 0 &&
                vt_list_has(row->value, "*"));
    }
    (void)snprintf(chain, sizeof chain, "%.*s", (int)strcspn(item, ":"), item);
    return vt_rights_on(row->value, chain, &rights, NULL) == VT_OK &&
           rights != 0;
}

/* A key of [nodes] or [host.NAME] replaces the generated value, and so could
 * lock all customers out. */
static int check_sites(const struct folder *f)
{
    SCOPED_DOC needed = {.first = NULL};
    char item[VT_DEPLOYMENT_ORIGIN];

    add_sites(f, &needed);
    VT_DOC_FOR (generated, &needed) {
        const struct vt_doc_row *row =
            vt_doc_find(&f->ini, "api", generated->key);
        const char *list = generated->value;

        while (row != NULL && vt_item_copy(&list, item, sizeof item) > 0) {
            if (!still_admits(row, item)) {
                return vt_cli_bad_input(
                    f->run->cli,
                    "%s: api.%s replaces the generated value and drops %s, "
                    "which locks its customers out; remove the key, and use "
                    "`outside_sites` in [pages] or `sign_in` in [chain.NAME]",
                    row->where, row->key, item);
            }
        }
    }
    VT_DOC_FOR (row, &f->ini) {
        if (f->run->file.pages.hosts != 0 && row->where[0] != '\0' &&
            strcmp(row->section, PAGES) == 0 &&
            vt_list_has("origin wallet_origin", row->key)) {
            return vt_cli_bad_input(f->run->cli,
                                    "%s: sign-ins and wallets depend on `%s`; "
                                    "set it only in [pages]",
                                    row->where, row->key);
        }
    }
    return 0;
}

static int add_access(struct folder *f)
{
    const struct vt_deployment *d = &f->run->file;

    add_sites(f, &f->ini);
    for (size_t i = 0; i < d->inventory.count; i++) {
        const struct vt_net_host *host = &d->inventory.hosts[i];

        if ((d->pages.hosts & VT_HOST_BIT(i)) != 0 && i != f->index &&
            host->type != VT_HOST_DNS) {
            vt_doc_extend(&f->ini, "api", "proxies", host->address);
        }
    }
    VT_DOC_FOR (row, &d->source) {
        struct vt_doc_row option = *row;
        char key[128];

        if (strcmp(row->section, "oidc") == 0) {
            (void)snprintf(key, sizeof key, "oidc_%s", row->key);
            vt_row_lower(key, '\0');
            option.section = "api";
            option.key = key;
            vt_doc_put(&f->ini, &option);
        }
    }
    return enclose(f, (struct enclosure){"oidc", "ca", "api", "oidc_ca",
                                         "oidc-ca.crt", VT_NEEDS_RESTART});
}

/* Subchains that the node joins while it runs keep as much as the main chain.
 */
static void add_retention(struct folder *f)
{
    static const char *const keys[] = {"retain", "retain_archives"};

    for (size_t i = 0; i < 2; i++) {
        const char *value =
            vt_doc_value(&f->run->chains[0].wanted, "chain", keys[i], NULL);

        if (value != NULL) {
            vt_doc_set(&f->ini, "subchains", keys[i], "%s", value);
        }
    }
}

static int add_services(struct folder *f, const struct vt_net_node *node)
{
    const struct vt_deployment *d = &f->run->file;

    if (node->keeps_files) {
        vt_deployment_pass_on(d, "data_nodes", "hosting", &f->ini);
    }
    if (is_in(f, d->index_hosts)) {
        vt_net_node_index("index", &f->ini);
        vt_deployment_pass_on(d, "index", "service.index", &f->ini);
    }
    add_retention(f);
    if (add_access(f) != 0 ||
        (is_in(f, d->pages.hosts) && add_pages(f, node) != 0) ||
        (is_in(f, d->archive_hosts) && add_archive(f, node) != 0)) {
        return f->run->cli->exit_code;
    }
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        if (vt_cli_extensions[i]->net_host != NULL) {
            vt_cli_extensions[i]->net_host(f->run, f->index, &f->ini);
        }
    }
    vt_deployment_pass_on(d, "nodes", "node", &f->ini);
    return 0;
}

/* ---- the folder ---------------------------------------------------------- */

/* Another organisation decides for itself who may use its API. */
static int put_access_files(struct folder *f)
{
    struct vt_deploy *run = f->run;
    const int keeps_files =
        is_in(f, run->file.data_hosts | run->kept.any_files);
    SCOPED_BUF token = VT_BUF_INIT(VT_NET_FILE_MAX);
    char path[PATH_MAX];
    int code = 0;

    VT_DOC_FOR (grant, &run->grants) {
        if (code == 0 &&
            (strcmp(grant->section, VT_NET_ADMIN) == 0 ||
             (keeps_files && strcmp(grant->section, f->name) != 0))) {
            code = vt_deploy_put(run, f->name, grant->key,
                                 vt_view_str(grant->value), VT_NEEDS_COPY);
        }
    }
    if (code != 0 || !keeps_files) {
        return code;
    }
    /* The first pass finds no token for a new data node. */
    (void)vt_file_read(
        vt_deploy_path(run, path, VT_NET_ADMIN "/hosts/%s.token", f->name),
        &token);
    return vt_deploy_put(run, f->name, VT_NET_DATA_TOKEN, vt_buf_view(&token),
                         VT_NEEDS_RESTART);
}

/* A node with an empty disk begins with the read policy of the genesis, which
 * names none of the hosts that came later. */
static void add_sources(struct folder *f, size_t chain)
{
    const struct vt_deploy *run = f->run;
    const struct vt_deployment *d = &run->file;
    const uint64_t sources =
        (d->chains[chain].hosts | run->kept.chains[chain]) &
        run->chains[chain].latecomers & d->own_hosts & ~VT_HOST_BIT(f->index);
    char item[VT_NET_HOST_TEXT];

    for (size_t i = 0; i < run->host_count; i++) {
        if ((sources & VT_HOST_BIT(i)) != 0 &&
            strlen(vt_doc_value(&f->ini, "read_policy", "sources", "")) <
                SOURCES_MAX) {
            (void)snprintf(item, sizeof item, "%s:%s", d->chains[chain].name,
                           d->inventory.hosts[i].name);
            vt_doc_extend(&f->ini, "read_policy", "sources", item);
        }
    }
}

static int put_chains(struct folder *f)
{
    const struct vt_deployment *d = &f->run->file;
    int code = 0;

    for (size_t i = 0; i < d->chain_count && code == 0; i++) {
        const struct vt_deploy_chain *c = &f->run->chains[i];
        char name[64];

        if (is_in(f, d->chains[i].hosts | f->run->kept.chains[i])) {
            (void)snprintf(name, sizeof name, "%s.ini", d->chains[i].name);
            vt_doc_set(&f->ini, "chains", d->chains[i].name, "%s", name);
            add_sources(f, i);
            code = vt_deploy_put(f->run, f->name, name,
                                 vt_buf_view(is_in(f, d->own_hosts)
                                                 ? &c->genesis
                                                 : &c->genesis_of_others),
                                 VT_NEEDS_RESTART);
        }
    }
    return code;
}

/* The file may have lost the settings of a duty that the host still has. */
static void keep_duties(struct folder *f)
{
    const struct vt_deploy *run = f->run;
    const int keeps_files =
        is_in(f, run->kept.any_files & ~run->file.data_hosts);
    const int keeps_archive =
        is_in(f, run->kept.any_archive & ~run->file.archive_hosts);

    VT_DOC_FOR (row, &f->written) {
        if ((keeps_files && strcmp(row->section, "hosting") == 0) ||
            (keeps_archive && strcmp(row->section, "archive") == 0)) {
            vt_doc_put(&f->ini, row);
        }
    }
    if (keeps_archive) {
        vt_doc_set(&f->run->files, f->name, "s3.keys", "%s", "");
        vt_doc_set(&f->run->files, f->name, "s3-ca.crt", "%s", "");
    }
}

/* A new host has yet to reach the removed ones, which may be the only ones with
 * the chain. Another host may have taken over an address. */
static void add_removed_peers(struct folder *f)
{
    const struct vt_net_inventory *inventory = &f->run->file.inventory;
    char endpoint[VT_NET_HOST_TEXT];

    for (size_t i = inventory->count; i < f->run->host_count; i++) {
        const struct vt_net_host *peer = &inventory->hosts[i];

        if (vt_deployment_hosts_at(&f->run->file, peer) == 0) {
            vt_doc_set(&f->ini, "peers", peer->name, "%s",
                       vt_net_host_endpoint(peer, peer->port, endpoint));
        }
    }
}

static void find_moved_data(const struct folder *f)
{
    /* The section, a key that it has while it is in use, and the place. */
    static const char *const places[][3] = {{"node", "name", "data"},
                                            {"hosting", "url", "folder"},
                                            {"archive", "url", "folder"},
                                            {"archive", "url", "s3"}};

    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        const char *section = places[i][0];
        const char *key = places[i][2];

        if (vt_doc_find(&f->written, section, places[i][1]) != NULL &&
            vt_doc_find(&f->ini, section, places[i][1]) != NULL &&
            strcmp(vt_doc_value(&f->written, section, key, ""),
                   vt_doc_value(&f->ini, section, key, "")) != 0) {
            (void)vt_buf_printf(
                &f->run->grave,
                "%s: this changes [%s] %s of %s, whose node finds nothing at "
                "the new place unless you move its data there while it is "
                "stopped.\n",
                f->run->file.path, section, key, f->name);
        }
    }
}

static bool has_other_rows(const struct vt_doc *doc, const struct vt_doc *other)
{
    VT_DOC_FOR (row, doc) {
        if (strcmp(row->section, "read_policy") != 0 &&
            !vt_doc_has(other, row)) {
            return true;
        }
    }
    return false;
}

/* The sources matter only at the next start. */
static enum vt_deploy_need need_for_ini(const struct folder *f)
{
    char path[PATH_MAX];
    SCOPED_DOC present = {.first = NULL};
    struct vt_err err = VT_ERR_INIT;

    return vt_doc_read(&present,
                       vt_deploy_path(f->run, path, "%s/node.ini", f->name),
                       vt_view_of(NULL, 0), &err) != VT_OK ||
                   has_other_rows(&present, &f->ini) ||
                   has_other_rows(&f->ini, &present)
               ? VT_NEEDS_RESTART
               : VT_NEEDS_COPY;
}

static int fill(struct folder *f)
{
    struct vt_deploy *run = f->run;
    const struct vt_deployment *d = &run->file;
    const struct vt_net_node node = {.network = &d->inventory,
                                     .index = f->index,
                                     .keeps_files = is_in(f, d->data_hosts),
                                     .has_data_token = 1};
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    char section[128];

    vt_net_node_base(&node, &f->ini);
    if ((is_in(f, d->own_hosts) &&
         (add_services(f, &node) != 0 || put_access_files(f) != 0)) ||
        put_chains(f) != 0) {
        return run->cli->exit_code;
    }
    vt_net_node_peers(&node, &f->ini);
    add_removed_peers(f);
    (void)snprintf(section, sizeof section, "host.%s", f->name);
    vt_deployment_pass_on(d, section, "node", &f->ini);
    vt_deploy_pod_rows(d, f->index, &f->ini);
    keep_duties(f);
    find_moved_data(f);
    (void)vt_buf_printf(&text, "; `vtchain net init` wrote this file; change "
                               "the deployment instead.\n" VT_NET_NODE_HEAD);
    vt_doc_print(&f->ini, &text);
    if ((is_in(f, d->own_hosts) && check_sites(f) != 0) ||
        vt_deploy_check(run, &f->ini, &text, d->path) != 0 ||
        vt_deploy_put(run, f->name, "node.ini", vt_buf_view(&text),
                      need_for_ini(f)) != 0 ||
        vt_deploy_certificates(run, f->index) != 0) {
        return run->cli->exit_code;
    }
    return vt_deploy_sweep(run, f->name);
}

int vt_deploy_host(struct vt_deploy *run, size_t host)
{
    struct folder f = {.run = run,
                       .index = host,
                       .name = run->file.inventory.hosts[host].name};
    int code = vt_deploy_read_written(run, f.name, &f.written);

    code = code != 0 ? code : fill(&f);
    vt_doc_fini(&f.written);
    vt_doc_fini(&f.ini);
    return code;
}
