/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet.c - writes the folder of a development network.
 */
#include "cli/dev/devnet.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "cli/net/net_node.h"
#include "cli/plugins.h"
#include "identity/certs.h"
#include "identity/keyfile.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define INI_MAX 65536u
#define PORT_FIRST 7101u
#define API_OFFSET 100u
#define WEB_OFFSET (API_OFFSET + VT_DEVNET_NODES_MAX)
#define PORT_STEP 20u
#define PORT_TRIES 100u
#define DAY_MS INT64_C(86400000)

static const struct {
    const char *name, *stem;
} account_rows[VT_DEVNET_ACCOUNTS] = {{"alice", "schnorr"},
                                      {"bob", "schnorr"},
                                      {"carol", "schnorr"},
                                      {"dave", "schnorr"},
                                      {"erin", "ed25519"}};

/* ---- files --------------------------------------------------------------- */

static vt_status make_dir(const char *dir, const char *name, struct vt_err *err)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%.3500s/%.200s", dir, name);
    if (mkdir(path, 0700) != 0 && errno != EEXIST) {
        return vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(errno));
    }
    return VT_OK;
}

static int exists(const char *path)
{
    return access(path, F_OK) == 0;
}

/* ---- keys and certificates ----------------------------------------------- */

vt_status vt_devnet_new_key(struct vt_registry *registry, const char *path,
                            const char *stem, struct vt_view password,
                            struct vt_err *err)
{
    const struct vt_module *module;
    struct vt_secret *seed = NULL;
    vt_status status =
        vt_registry_load(registry, stem, VT_KIND_SIGNATURE, &module, err);

    if (status == VT_OK) {
        status = vt_keyfile_new_seed(module->signature, &seed, err);
    }
    if (status == VT_OK) {
        struct vt_keyfile_args key = {.path = path,
                                      .stem = stem,
                                      .scheme = module->signature,
                                      .seed = vt_secret_view(seed),
                                      .password = password};

        status = vt_keyfile_write(&key, err);
    }
    vt_secret_free(seed);
    return status;
}

/* The key in path, made when there is none. */
static vt_status have_key(const struct vt_devnet_args *args, const char *path,
                          const char *stem, struct vt_keyfile **out,
                          struct vt_err *err)
{
    vt_status status = VT_OK;

    if (!exists(path)) {
        status = vt_devnet_new_key(args->registry, path, stem,
                                   vt_view_of(NULL, 0), err);
    }
    return status == VT_OK ? vt_keyfile_read(path, out, err) : status;
}

static vt_status make_accounts(const struct vt_devnet_args *args,
                               struct vt_devnet *net, struct vt_err *err)
{
    vt_status status = make_dir(net->dir, "keys", err);

    for (size_t i = 0; i < VT_DEVNET_ACCOUNTS && status == VT_OK; i++) {
        struct vt_devnet_account *a = &net->accounts[i];
        struct vt_keyfile *file = NULL;
        char path[PATH_MAX];

        (void)snprintf(a->name, sizeof a->name, "%s", account_rows[i].name);
        (void)snprintf(a->stem, sizeof a->stem, "%s", account_rows[i].stem);
        (void)snprintf(path, sizeof path, "%s/keys/%s.key", net->dir, a->name);
        status = have_key(args, path, a->stem, &file, err);
        if (status == VT_OK) {
            a->address = file->address;
        }
        vt_keyfile_free(file);
    }
    return status;
}

static vt_status make_ca(const struct vt_devnet *net, int64_t now_ms,
                         struct vt_ca **out, struct vt_err *err)
{
    struct vt_validity years = {now_ms - DAY_MS, now_ms + 3650 * DAY_MS};
    char cert[PATH_MAX];
    char key[PATH_MAX];
    vt_status status = make_dir(net->dir, "ca", err);

    (void)snprintf(cert, sizeof cert, "%s/ca/ca.crt", net->dir);
    (void)snprintf(key, sizeof key, "%s/ca/ca.key", net->dir);
    if (status != VT_OK || exists(cert)) {
        return status == VT_OK ? vt_ca_load(cert, key, out, err) : status;
    }
    status = vt_ca_new("vtchain-dev-ca", &years, out, err);
    return status == VT_OK ? vt_ca_save(*out, cert, key, err) : status;
}

static vt_status make_node_keys(const struct vt_devnet_args *args,
                                struct vt_devnet *net, uint32_t index,
                                const struct vt_ca *ca, struct vt_err *err)
{
    struct vt_devnet_node *node = &net->nodes[index];
    struct vt_validity years = {args->now_ms - DAY_MS,
                                args->now_ms + 3650 * DAY_MS};
    char organisation[16];
    const struct vt_subject subject = {node->name, organisation,
                                       VT_ROLE_CONSENSUS | VT_ROLE_DATA |
                                           VT_ROLE_COORDINATOR};
    struct vt_keyfile *file = NULL;
    char path[PATH_MAX];
    char cert[PATH_MAX];
    vt_status status;

    (void)snprintf(organisation, sizeof organisation, "org%u", index + 1);
    (void)snprintf(node->name, sizeof node->name, "node%u", index + 1);
    status = make_dir(net->dir, node->name, err);
    if (status == VT_OK) {
        (void)snprintf(path, sizeof path, "%s/%s/node.key", net->dir,
                       node->name);
        status = have_key(args, path, "schnorr", &file, err);
    }
    if (status == VT_OK) {
        vt_hex_encode(file->pk, file->pk_len, node->scheme_pk);
    }
    vt_keyfile_free(file);
    (void)snprintf(path, sizeof path, "%s/%s/tls.key", net->dir, node->name);
    (void)snprintf(cert, sizeof cert, "%s/%s/node.crt", net->dir, node->name);
    if (status == VT_OK && !exists(cert)) {
        struct vt_cert_info info;

        status = vt_ca_issue(ca, &subject, &years, cert, path, err);
        if (status == VT_OK && vt_cert_info_load(cert, &info, err) == VT_OK) {
            (void)snprintf(node->serial, sizeof node->serial, "%s",
                           info.serial);
        }
    }
    return status;
}

/* ---- ports --------------------------------------------------------------- */

int vt_devnet_is_free(uint16_t port)
{
    struct sockaddr_in address = {.sin_family = AF_INET,
                                  .sin_port = htons(port)};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int one = 1;
    int ok;

    if (fd < 0) {
        return 0;
    }
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    (void)setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one);
    ok = bind(fd, (const struct sockaddr *)&address, sizeof address) == 0;
    (void)close(fd);
    return ok;
}

/* Returns the first of these ports that is in use, or 0. */
static uint32_t busy_among(uint32_t first, uint32_t count)
{
    for (uint32_t port = first; port < first + count; port++) {
        if (!vt_devnet_is_free((uint16_t)port)) {
            return port;
        }
    }
    return 0;
}

static uint32_t busy_port(uint32_t port, const struct vt_devnet *net)
{
    uint32_t busy = busy_among(port, net->node_count);

    if (busy == 0) {
        busy = busy_among(port + API_OFFSET, net->node_count);
    }
    return busy == 0 && net->web.is_on ? busy_among(port + WEB_OFFSET, 2)
                                       : busy;
}

static vt_status choose_ports(const struct vt_devnet_args *args,
                              struct vt_devnet *net, struct vt_err *err)
{
    uint32_t port = args->port == 0 ? PORT_FIRST : args->port;
    uint32_t busy = busy_port(port, net);

    for (uint32_t i = 0; args->port == 0 && i < PORT_TRIES && busy != 0; i++) {
        port += PORT_STEP;
        port += port % API_OFFSET < PORT_STEP ? API_OFFSET : 0;
        busy = busy_port(port, net);
    }
    if (busy != 0) {
        return vt_err_set(err, VT_E_IO,
                          "port %u on 127.0.0.1 is in use: stop what uses it, "
                          "or choose another first port with --port",
                          busy);
    }
    for (uint32_t i = 0; i < net->node_count; i++) {
        struct vt_devnet_node *node = &net->nodes[i];

        node->port = (uint16_t)(port + i);
        node->api_port = (uint16_t)(port + API_OFFSET + i);
        (void)snprintf(node->api, sizeof node->api, "127.0.0.1:%u",
                       node->api_port);
    }
    net->web.port = (uint16_t)(port + WEB_OFFSET);
    return VT_OK;
}

/* ---- INI files ----------------------------------------------------------- */

/* What an earlier run left, with what people wrote there since. Returns 0 when
 * there is none. */
static int read_node_ini(const char *path, char out[INI_MAX])
{
    SCOPED_BUF text = VT_BUF_INIT(INI_MAX - 1);
    size_t len;

    (void)vt_text_read(path, VT_TEXT_ANY_BYTES, &text, NULL);
    memcpy(out, vt_buf_text(&text), text.len);
    out[text.len] = '\0';
    vt_devnet_web_strip(out);
    len = strlen(out);
    while (len > 1 && out[len - 1] == '\n' && out[len - 2] == '\n') {
        len--;
    }
    out[len] = '\0';
    return len > 0;
}

/* The rows of a node's INI, apart from those of the pages. */
static void describe_node(const struct vt_devnet *net,
                          const struct vt_net_node *node, struct vt_doc *ini)
{
    vt_net_node_base(node, ini);
    vt_doc_set(ini, "node", "log", "info");
    vt_doc_set(ini, "plugins", "path", "%s", net->plugins);
    vt_doc_set(ini, "plugins", "signature", "off");
    vt_doc_set(ini, "plugins", "validate", "off");
    vt_doc_set(ini, "plugins", "cache", "on");
    vt_doc_set(ini, "subchains", "accept", "auto");
    vt_doc_set(ini, "subchains", "max", "32");
    vt_devnet_web_sign_in(net, ini);
}

/* In an old file only what depends on the ports and the plugins is anew. */
static void refresh(const char *old, const struct vt_doc *ini,
                    struct vt_buf *text)
{
    static const char *const drop[] = {"peers", "chains", NULL};
    struct vt_devnet_change changes[] = {
        {"hosting", "url", NULL, 0},  {"network", "listen", NULL, 0},
        {"api", "listen", NULL, 0},   {"api", "public", NULL, 0},
        {"plugins", "path", NULL, 0}, {"api", "sign_in", NULL, 0}};
    const char *rights = vt_doc_value(ini, "api", "sign_in_rights", NULL);
    const size_t count = sizeof changes / sizeof changes[0] - (rights == NULL);

    for (size_t i = 0; i < count; i++) {
        changes[i].value =
            vt_doc_value(ini, changes[i].section, changes[i].key, "");
    }
    (void)vt_devnet_ini(old, changes, count, drop, text);
    if (rights != NULL && !changes[count - 1].used) {
        (void)vt_buf_printf(text,
                            "\n[api]\nsign_in = %s\nsign_in_rights = %s\n",
                            changes[count - 1].value, rights);
    }
}

static vt_status write_node_ini(const struct vt_devnet *net,
                                const struct vt_net_node *node,
                                struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(INI_MAX);
    SCOPED_DOC ini = {.first = NULL};
    SCOPED_DOC links = {.first = NULL};
    char old[INI_MAX];
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/%s/node.ini", net->dir,
                   net->nodes[node->index].name);
    describe_node(net, node, &ini);
    if (read_node_ini(path, old)) {
        refresh(old, &ini, &text);
    } else {
        (void)vt_buf_printf(&text, VT_NET_NODE_HEAD);
        vt_doc_print(&ini, &text);
    }
    vt_devnet_web_append(net, node, &text);
    vt_net_node_peers(node, &links);
    if (links.count == 0) {
        (void)vt_buf_printf(&text, "\n[peers]\n");
    }
    for (uint32_t i = 0; i < net->chain_count; i++) {
        vt_doc_set(&links, "chains", net->chains[i].name, "../chains/%s.ini",
                   net->chains[i].name);
    }
    vt_doc_print(&links, &text);
    return ini.has_failed
               ? vt_err_set(err, VT_E_NOMEM, "no memory for %s", path)
               : vt_file_write(path, &text, 0600, err);
}

static void list_hosts(const struct vt_devnet_args *args,
                       const struct vt_devnet *net,
                       struct vt_net_inventory *out)
{
    for (; out->count < net->node_count; out->count++) {
        const struct vt_devnet_node *node = &net->nodes[out->count];
        struct vt_net_host *host = &out->hosts[out->count];

        *host = (struct vt_net_host){.address = "127.0.0.1",
                                     .type = VT_HOST_IPV4,
                                     .port = node->port,
                                     .api_port = node->api_port,
                                     .is_coordinator = args->has_coordinator &&
                                                       out->count == 0};
        (void)snprintf(host->name, sizeof host->name, "%s", node->name);
    }
}

static vt_status write_inis(const struct vt_devnet_args *args,
                            const struct vt_devnet *net, struct vt_err *err)
{
    struct vt_net_inventory *hosts = vt_alloc(sizeof *hosts);
    struct vt_net_node node = {
        .network = hosts, .is_development = 1, .keeps_files = 1};
    vt_status status;

    if (hosts == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the nodes' files");
    }
    list_hosts(args, net, hosts);
    status = make_dir(net->dir, "chains", err);
    if (status == VT_OK) {
        status = vt_devnet_write_chains(net, args->now_ms, err);
    }
    for (; node.index < net->node_count && status == VT_OK; node.index++) {
        status = write_node_ini(net, &node, err);
    }
    vt_free(hosts);
    return status;
}

vt_status vt_devnet_make(const struct vt_devnet_args *args,
                         struct vt_devnet *net, struct vt_err *err)
{
    struct vt_ca *ca = NULL;
    vt_status status;

    memset(net, 0, sizeof *net);
    if (strlen(args->dir) >= sizeof net->dir) {
        return vt_err_set(err, VT_E_LIMIT, "%s: the path is too long",
                          args->dir);
    }
    (void)snprintf(net->dir, sizeof net->dir, "%s", args->dir);
    (void)snprintf(net->plugins, sizeof net->plugins, "%s", args->plugins);
    net->engines = args->engines != NULL ? args->engines
                                         : vt_cli_default_vm(args->registry);
    net->program = args->program;
    net->rules = args->rules;
    net->node_count = args->nodes;
    if (args->wants_web) {
        vt_devnet_web_find(args->registry, &net->web);
        net->web.is_localhost = args->wants_localhost;
    }
    status = vt_devnet_list_chains(net, args->chains, err);
    if (status == VT_OK && args->rows != NULL) {
        status = vt_devnet_read_rows(net, args->rows, err);
    }
    if (status == VT_OK) {
        status = make_accounts(args, net, err);
    }
    if (status == VT_OK) {
        status = make_ca(net, args->now_ms, &ca, err);
    }
    for (uint32_t i = 0; i < net->node_count && status == VT_OK; i++) {
        status = make_node_keys(args, net, i, ca, err);
    }
    vt_ca_free(ca);
    if (status == VT_OK) {
        status = choose_ports(args, net, err);
    }
    return status == VT_OK ? write_inis(args, net, err) : status;
}
