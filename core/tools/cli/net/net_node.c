/* SPDX-License-Identifier: Apache-2.0
 *
 * net_node.c - see net_node.h.
 */
#include "cli/net/net_node.h"

#include <stdio.h>
#include <string.h>

#define HOSTING_URL_MAX 150u /* what [hosting] url has room for */
#define WEB_NODES_MAX 1000u  /* and the web service's `nodes` */
#define WEB_NODE_COUNT_MAX 16u
#define URL_SIZE (VT_NET_HOST_TEXT + 8u)
#define SECTION_SIZE 64u

/* Behind NAT a host does not own the address that peers dial, so it listens on
 * all of its own. A network on loopback stays on loopback. */
const char *vt_net_listen_address(const struct vt_net_host *host)
{
    if (host->type == VT_HOST_IPV6) {
        return strcmp(host->address, "::1") == 0 ? "[::1]" : "[::]";
    }
    if (host->type == VT_HOST_IPV4 && strncmp(host->address, "127.", 4) == 0) {
        return host->address;
    }
    return strcmp(host->address, "localhost") == 0 ? "127.0.0.1" : "0.0.0.0";
}

static const char *api_url(const struct vt_net_node *node,
                           const struct vt_net_host *host, char out[URL_SIZE])
{
    char endpoint[VT_NET_HOST_TEXT];

    (void)snprintf(out, URL_SIZE, "%s://%s",
                   node->is_development ? "http" : "https",
                   vt_net_host_endpoint(host, host->api_port, endpoint));
    return out;
}

static void set_api(const struct vt_net_node *node,
                    const struct vt_net_host *host, struct vt_doc *ini)
{
    vt_doc_set(ini, "api", "listen", "%s:%u", vt_net_listen_address(host),
               host->api_port);
    if (node->is_development) {
        vt_doc_set(ini, "api", "public", "%s:%u", host->address,
                   host->api_port);
        return;
    }
    vt_doc_set(ini, "api", "expose", "on");
    vt_doc_set(ini, "api", "rate", "1000");
    vt_doc_set(ini, "api", "certificate", "api.crt");
    vt_doc_set(ini, "api", "certificate_key", "tls.key");
    if (host->type == VT_HOST_DNS) {
        vt_doc_set(ini, "api", "hosts", "%s", host->address);
    }
}

void vt_net_node_base(const struct vt_net_node *node, struct vt_doc *ini)
{
    const struct vt_net_host *host = &node->network->hosts[node->index];
    char url[URL_SIZE];

    vt_doc_set(ini, "node", "name", "%s", host->name);
    vt_doc_set(ini, "node", "roles", "consensus, data%s",
               host->is_coordinator ? ", coordinator" : "");
    vt_doc_set(ini, "node", "data", "data");
    vt_doc_set(ini, "node", "key", "node.key");
    vt_doc_set(ini, "network", "listen", "%s:%u", vt_net_listen_address(host),
               host->port);
    vt_doc_set(ini, "network", "ca", "%s",
               node->is_development ? "../ca/ca.crt" : "ca.crt");
    if (!node->is_development) {
        vt_doc_set(ini, "network", "crl", "crl.pem");
    }
    vt_doc_set(ini, "network", "certificate", "node.crt");
    vt_doc_set(ini, "network", "certificate_key", "tls.key");
    set_api(node, host, ini);
    if (node->keeps_files &&
        strlen(api_url(node, host, url)) <= HOSTING_URL_MAX) {
        vt_doc_set(ini, "hosting", "url", "%s", url);
        if (node->has_data_token) {
            vt_doc_set(ini, "hosting", "token_file", VT_NET_DATA_TOKEN);
        }
    }
}

void vt_net_node_archive(const struct vt_net_node *node, bool has_folder,
                         struct vt_doc *ini)
{
    char url[URL_SIZE];

    vt_doc_set(ini, "archive", "url", "%s",
               api_url(node, &node->network->hosts[node->index], url));
    if (has_folder) {
        vt_doc_set(ini, "archive", "folder", "archive");
    }
}

void vt_net_node_peers(const struct vt_net_node *node, struct vt_doc *ini)
{
    char endpoint[VT_NET_HOST_TEXT];

    for (size_t i = 0; i < node->network->count; i++) {
        const struct vt_net_host *peer = &node->network->hosts[i];

        if (i != node->index) {
            vt_doc_set(ini, "peers", peer->name, "%s",
                       vt_net_host_endpoint(peer, peer->port, endpoint));
        }
    }
}

void vt_net_node_sign_in(const char *origin, const char *chain,
                         const char *rights, struct vt_doc *ini)
{
    char grant[128];

    (void)snprintf(grant, sizeof grant, "%s:%s", chain, rights);
    vt_doc_extend(ini, "api", "sign_in", origin);
    vt_doc_extend(ini, "api", "sign_in_rights", grant);
}

static void add_service(const char *name, const char *plugin,
                        char section[SECTION_SIZE], struct vt_doc *ini)
{
    vt_doc_set(ini, "services", name, "%s", plugin);
    (void)snprintf(section, SECTION_SIZE, "service.%s", name);
}

void vt_net_node_index(const char *service, struct vt_doc *ini)
{
    char section[SECTION_SIZE];

    add_service(service, "sql", section, ini);
    vt_doc_set(ini, section, "chains", "*");
}

/* The host's own name may resolve only elsewhere, so it uses loopback. */
void vt_net_node_own_api(const struct vt_net_node *node, const char *section,
                         const char *key, struct vt_doc *ini)
{
    struct vt_net_host self = node->network->hosts[node->index];
    const int is_v6 = self.type == VT_HOST_IPV6;
    char url[URL_SIZE];

    if (self.type != VT_HOST_IPV4 || strncmp(self.address, "127.", 4) != 0) {
        (void)snprintf(self.address, sizeof self.address, "%s",
                       is_v6 ? "::1" : "127.0.0.1");
    }
    vt_doc_extend(ini, section, key, api_url(node, &self, url));
    vt_doc_extend(ini, "api", "proxies", is_v6 ? "::1" : "127.0.0.1");
    vt_doc_set(ini, section, "ca", "ca.crt");
}

static void add_nodes(const struct vt_net_node *node, uint64_t chosen,
                      int is_coordinator, const char *section,
                      struct vt_doc *ini)
{
    for (size_t i = 0; i < node->network->count; i++) {
        const struct vt_net_host *host = &node->network->hosts[i];
        const char *list = vt_doc_value(ini, section, "nodes", "");
        const size_t used = strlen(list);
        size_t count = 1;
        char url[URL_SIZE];

        for (; *list != '\0'; list++) {
            count += *list == ',';
        }
        if ((chosen >> i & 1) != 0 && host->is_coordinator == is_coordinator &&
            count < WEB_NODE_COUNT_MAX &&
            used + 2 + strlen(api_url(node, host, url)) <= WEB_NODES_MAX) {
            vt_doc_extend(ini, section, "nodes", url);
        }
    }
}

void vt_net_node_pages(const struct vt_net_node *node,
                       const struct vt_net_pages *pages, struct vt_doc *ini)
{
    const char *address =
        vt_net_listen_address(&node->network->hosts[node->index]);
    uint64_t others = pages->nodes;
    char section[SECTION_SIZE];

    add_service(pages->service, "web", section, ini);
    vt_doc_set(ini, section, "listen", "%s:%u", address, pages->port);
    vt_doc_set(ini, section, "wallet_listen", "%s:%u", address,
               pages->wallet_port);
    vt_doc_set(ini, section, "events", "halted");
    /* The nodes of one machine take turns at the same ports, so all of them
     * need the same order. */
    if (!node->is_development) {
        vt_net_node_own_api(node, section, "nodes", ini);
        others &= ~(UINT64_C(1) << node->index);
    }
    add_nodes(node, others, 1, section, ini);
    add_nodes(node, others, 0, section, ini);
}
