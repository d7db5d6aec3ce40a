/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_kubernetes.c - what the Helm chart needs of a deployment: its values,
 * and each host's folder as Secrets. The chart mounts those where the folder's
 * node.ini expects them, and a volume at `data`.
 */
#include "cli/net/deploy.h"

#include "cli/net/net_node.h"
#include "cli/paths.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#define FOLDER "kubernetes"
#define SECRETS FOLDER "/secrets"
#define HEAD "# `vtchain net init` wrote this file; change the deployment.\n"
#define SECRET_KEY_CHARACTERS                                                  \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"
#define SECRET_MAX 1048576u /* bytes; the API server takes no more */
#define PROBE_PORT 7301u

static int is_pod(const struct vt_deployment *d, size_t host)
{
    return (d->kubernetes_hosts & VT_HOST_BIT(host)) != 0;
}

static const char *namespace_of(const struct vt_deployment *d)
{
    return vt_doc_value(&d->source, "kubernetes", "namespace", "vtchain");
}

/* Returns 0 unless the address ends in a port. */
static unsigned port_of(const char *address)
{
    const char *colon = strrchr(address, ':');

    return colon == NULL ? 0 : (unsigned)strtoul(colon + 1, NULL, 10);
}

/* Returns 0 unless the row makes the node or a service listen on a port. */
static unsigned listening_port(const struct vt_doc_row *row)
{
    return strcasecmp(row->key, "listen") == 0 ||
                   strcasecmp(row->key, "wallet_listen") == 0
               ? port_of(row->value)
               : 0;
}

static unsigned probe_port(const struct vt_doc *ini)
{
    for (unsigned port = PROBE_PORT;; port++) {
        bool is_taken = false;

        VT_DOC_FOR (row, ini) {
            is_taken |= listening_port(row) == port;
        }
        if (!is_taken) {
            return port;
        }
    }
}

void vt_deploy_pod_rows(const struct vt_deployment *d, size_t host,
                        struct vt_doc *ini)
{
    const struct vt_net_host *self = &d->inventory.hosts[host];
    const struct vt_doc_row *folder = vt_doc_find(ini, "archive", "folder");
    char path[PATH_MAX];

    if (!is_pod(d, host)) {
        return;
    }
    vt_doc_set(ini, "node", "probes", "%s:%u", vt_net_listen_address(self),
               probe_port(ini));
    /* Only `data` is writable. No chain's folder there has a dot. */
    if (folder != NULL && folder->value[0] != '/') {
        (void)snprintf(path, sizeof path, "data/local.%s", folder->value);
        vt_doc_set(ini, "archive", "folder", "%s", path);
    }
}

/* ---- refusals ------------------------------------------------------------ */

/* A StatefulSet's name must leave room for the hash in its pods' labels. */
static int is_object_name(const char *name)
{
    const size_t len = strlen(name);

    return len > 0 && len <= 52 && name[0] >= 'a' && name[len - 1] != '-' &&
           strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-") == len;
}

/* Applying a Secret without them would delete the cluster's copy, which may be
 * the last one. */
static int check_keys(struct vt_deploy *run, const char *host)
{
    static const char *const names[] = {"node.key", "tls.key"};
    char path[PATH_MAX];

    if (!vt_deploy_exists(
            vt_deploy_path(run, path, VT_NET_ADMIN "/hosts/%s.json", host))) {
        return 0;
    }
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (!vt_deploy_exists(
                vt_deploy_path(run, path, "%s/%s", host, names[i]))) {
            return vt_cli_failed(run->cli,
                                 "%s is missing, and the Secret %s would lose "
                                 "it; copy it back from that Secret or from "
                                 "your backup",
                                 path, host);
        }
    }
    return 0;
}

static int check_host(struct vt_deploy *run, const struct vt_net_host *host)
{
    const struct vt_deployment *d = &run->file;
    const char *where = vt_doc_find(&d->source, "hosts", host->name)->where;
    const char *listen = vt_net_listen_address(host);
    const char *svc = strstr(host->address, ".svc");
    char service[VT_NET_HOST_TEXT];

    if (!is_object_name(host->name)) {
        return vt_cli_bad_input(run->cli,
                                "%s: in Kubernetes, a host needs a name of up "
                                "to 52 lower-case letters, digits and hyphens "
                                "that starts with a letter",
                                where);
    }
    (void)snprintf(service, sizeof service, "%s.%s.svc", host->name,
                   namespace_of(d));
    if ((strcmp(listen, "0.0.0.0") != 0 && strcmp(listen, "[::]") != 0) ||
        (svc != NULL && (svc[4] == '\0' || svc[4] == '.') &&
         strncmp(host->address, service, strlen(service)) != 0)) {
        return vt_cli_bad_input(run->cli,
                                "%s: no other pod would reach %s at %s; use "
                                "%s, or the address of a load balancer",
                                where, host->name, host->address, service);
    }
    return check_keys(run, host->name);
}

static int check_section(struct vt_deploy *run)
{
    const struct vt_deployment *d = &run->file;

    VT_DOC_FOR (row, &d->source) {
        if (strcmp(row->section, "kubernetes") != 0 || row->is_taken) {
            continue;
        }
        if (row != vt_doc_find(&d->source, "kubernetes", "namespace")) {
            return vt_cli_bad_input(run->cli,
                                    "%s: [kubernetes] has only namespace and "
                                    "hosts; give '%.60s' to Helm as a value",
                                    row->where, row->key);
        }
        if (!is_object_name(row->value)) {
            return vt_cli_bad_input(run->cli,
                                    "%s: give a namespace of up to 52 "
                                    "lower-case letters, digits and hyphens "
                                    "that starts with a letter",
                                    row->where);
        }
    }
    if ((d->pages.hosts & d->kubernetes_hosts) != 0 &&
        !d->pages.is_behind_proxy) {
        return vt_cli_bad_input(
            run->cli,
            "%s: in Kubernetes an ingress serves the pages; add `proxy = on` "
            "to [pages]",
            vt_doc_find(&d->source, "pages", "origin")->where);
    }
    for (size_t i = 0; i < d->inventory.count; i++) {
        if (d->kubernetes_hosts != 0 &&
            strcmp(d->inventory.hosts[i].name, FOLDER) == 0) {
            return vt_cli_bad_input(run->cli,
                                    "%s: the folder " FOLDER " is for the "
                                    "chart; give that host another name",
                                    d->path);
        }
        if (is_pod(d, i) && check_host(run, &d->inventory.hosts[i]) != 0) {
            return run->cli->exit_code;
        }
    }
    return 0;
}

/* ---- values -------------------------------------------------------------- */

/* Whether each chain that these pods validate goes on without one validator. */
static int can_spare_one(const struct vt_deploy *run)
{
    for (size_t i = 0; i < run->file.chain_count; i++) {
        const uint64_t validators = run->file.chains[i].validators;

        if ((validators & run->file.kubernetes_hosts) != 0 &&
            (uint32_t)__builtin_popcountll(validators) <
                vt_net_validators_needed(run->chains[i].quorum)) {
            return 0;
        }
    }
    return 1;
}

static const char *truth(uint64_t hosts, size_t host)
{
    return (hosts & VT_HOST_BIT(host)) != 0 ? "true" : "false";
}

/* The pages have a Service of their own, because they trust their proxy. */
static bool is_forwarded(const struct vt_doc_row *row)
{
    return listening_port(row) != 0 &&
           strncmp(row->section, "service.", strlen("service.")) == 0 &&
           strcmp(row->section, "service.web") != 0 &&
           strncmp(row->value, "127.", strlen("127.")) != 0 &&
           strncmp(row->value, "[::1]", strlen("[::1]")) != 0;
}

/* The ports come from node.ini, so that it does not matter which module or row
 * of the deployment has added them. The first pass may find no such file. */
static void put_ports(const struct vt_deploy *run,
                      const struct vt_net_host *host, struct vt_buf *text)
{
    SCOPED_DOC ini = {0};
    struct vt_err err = VT_ERR_INIT;
    const bool is_in_file =
        host < run->file.inventory.hosts + run->file.inventory.count;
    const char *separator = "";
    char path[PATH_MAX];

    if (vt_doc_read(&ini, vt_deploy_path(run, path, "%s/node.ini", host->name),
                    vt_view_of(NULL, 0), &err) != VT_OK &&
        run->writes && is_in_file) {
        (void)vt_cli_failed(run->cli, "%s", err.text);
    }
    (void)vt_buf_printf(
        text, "port: %u, apiPort: %u, probePort: %u, otherPorts: [", host->port,
        host->api_port, port_of(vt_doc_value(&ini, "node", "probes", "")));
    VT_DOC_FOR (row, &ini) {
        if (is_forwarded(row)) {
            (void)vt_buf_printf(text, "%s%u", separator, listening_port(row));
            separator = ", ";
        }
    }
    (void)vt_buf_printf(text, "]");
}

/* A removed host keeps its pod and its Secret until it has handed over. */
static bool keeps_pod(struct vt_deploy *run, size_t host)
{
    char name[VT_NET_HOST_TEXT];
    char path[PATH_MAX];

    (void)snprintf(name, sizeof name, "%s.yaml",
                   run->file.inventory.hosts[host].name);
    if (host < run->file.inventory.count ||
        !vt_deploy_exists(vt_deploy_path(
            run, path, VT_DEPLOY_WRITTEN "/" SECRETS "/%s", name))) {
        return false;
    }
    vt_doc_set(&run->files, SECRETS, name, "%s", "");
    return true;
}

static int put_values(struct vt_deploy *run)
{
    const struct vt_deployment *d = &run->file;
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    uint64_t validators = 0;

    for (size_t i = 0; i < d->chain_count; i++) {
        validators |= d->chains[i].validators | run->kept.chains[i];
    }
    (void)vt_buf_printf(&text, HEAD "maxUnavailable: %d\nnodes:\n",
                        can_spare_one(run));
    for (size_t i = 0; i < run->host_count; i++) {
        const struct vt_net_host *host = &d->inventory.hosts[i];

        if (is_pod(d, i) || keeps_pod(run, i)) {
            (void)vt_buf_printf(&text, "  - {name: \"%s\", ", host->name);
            put_ports(run, host, &text);
            (void)vt_buf_printf(&text, ", validator: %s, pages: %s}\n",
                                truth(validators, i), truth(d->pages.hosts, i));
        }
    }
    if (run->cli->exit_code != 0) {
        return run->cli->exit_code;
    }
    if ((d->pages.hosts & d->kubernetes_hosts) != 0) {
        (void)vt_buf_printf(
            &text, "pages: {port: %u, host: \"%s\", walletHost: \"%s\"}\n",
            d->pages.site.port, d->pages.site.host, d->pages.wallet.host);
    }
    return text.failed != VT_OK
               ? vt_cli_no_memory(run->cli)
               : vt_deploy_put(run, FOLDER, "values.yaml", vt_buf_view(&text),
                               VT_NEEDS_NOTHING);
}

/* ---- Secrets ------------------------------------------------------------- */

static void put_base64(struct vt_buf *out, struct vt_view bytes)
{
    static const char digits[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

    for (size_t at = 0; at < bytes.len; at += 3) {
        const size_t left = bytes.len - at;
        uint32_t bits = 0;

        for (size_t i = 0; i < 3; i++) {
            bits = bits << 8 | (i < left ? bytes.ptr[at + i] : 0u);
        }
        for (size_t i = 0; i < 4; i++) {
            (void)vt_buf_put_u8(
                out,
                (uint8_t)(i <= left ? digits[bits >> (18 - 6 * i) & 63] : '='));
        }
    }
}

struct secret {
    struct vt_deploy *run;
    struct vt_buf *text;
    char dir[PATH_MAX];
    size_t bytes;
};

static void add_file(void *ctx, const char *name)
{
    struct secret *s = ctx;
    SCOPED_BUF content = VT_BUF_INIT(SECRET_MAX - s->bytes);
    char path[PATH_MAX + NAME_MAX + 1];
    struct stat info;
    int error;

    (void)snprintf(path, sizeof path, "%s/%s", s->dir, name);
    if (s->run->cli->exit_code != 0 || name[0] == '.' ||
        stat(path, &info) != 0 || !S_ISREG(info.st_mode)) {
        return;
    }
    if (name[strspn(name, SECRET_KEY_CHARACTERS)] != '\0') {
        (void)vt_cli_bad_input(
            s->run->cli,
            "%s: a Secret cannot have a file of this name; name files and "
            "groups with letters, digits, '.', '_' and '-'",
            path);
        return;
    }
    error = vt_file_read(path, &content);
    if (error != 0) {
        (void)vt_cli_failed(s->run->cli,
                            "%s: %s; the files of this folder must fit into a "
                            "Secret of 1 MiB",
                            path, strerror(error));
        return;
    }
    s->bytes += content.len;
    (void)vt_buf_printf(s->text, "  \"%s\": \"", name);
    put_base64(s->text, vt_buf_view(&content));
    (void)vt_buf_printf(s->text, "\"\n");
}

/* A Secret has no folders, so each subfolder is a Secret of its own. */
static int put_secrets(struct vt_deploy *run, const char *host)
{
    static const char *const subfolders[] = {"", "grants", "recoveries"};
    SCOPED_BUF text = VT_BUF_INIT(2 * VT_DEPLOY_TEXT_MAX);
    char name[VT_NET_HOST_TEXT];

    (void)vt_buf_printf(&text, HEAD);
    for (size_t i = 0; i < sizeof subfolders / sizeof subfolders[0]; i++) {
        struct secret s = {.run = run, .text = &text};

        (void)vt_buf_printf(&text,
                            "---\napiVersion: v1\nkind: Secret\nmetadata:\n"
                            "  name: \"%s%s%s\"\n  namespace: \"%s\"\ndata:\n",
                            host, i == 0 ? "" : ".", subfolders[i],
                            namespace_of(&run->file));
        (void)vt_dir_each(
            vt_deploy_path(run, s.dir, "%s/%s", host, subfolders[i]), "",
            add_file, &s);
    }
    if (run->cli->exit_code != 0) {
        return run->cli->exit_code;
    }
    (void)snprintf(name, sizeof name, "%s.yaml", host);
    return text.failed != VT_OK
               ? vt_cli_no_memory(run->cli)
               : vt_deploy_put(run, SECRETS, name, vt_buf_view(&text),
                               VT_NEEDS_NOTHING);
}

int vt_deploy_kubernetes(struct vt_deploy *run)
{
    const struct vt_deployment *d = &run->file;
    int code = check_section(run);

    if (code == 0 && d->kubernetes_hosts != 0) {
        code = put_values(run);
        vt_deploy_note(
            run,
            "In Kubernetes, this copies the folders and starts new nodes:\n"
            "  kubectl apply --server-side -f %s/" SECRETS "\n"
            "  helm upgrade --install vtchain CHART -n %s -f %s/" FOLDER
            "/values.yaml\n",
            run->dir, namespace_of(d), run->dir);
    }
    /* The first pass has not written the files that the Secrets hold. */
    if (!run->writes) {
        return code;
    }
    for (size_t i = 0; i < d->inventory.count && code == 0; i++) {
        code = is_pod(d, i) ? put_secrets(run, d->inventory.hosts[i].name) : 0;
    }
    return code != 0 ? code : vt_deploy_sweep(run, SECRETS);
}
