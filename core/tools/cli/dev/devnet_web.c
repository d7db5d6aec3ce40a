/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_web.c - the web pages of a development network.
 *
 * Every node runs the web service for the same two ports. One of them gets the
 * ports, and when it dies another takes over. Only node1 writes the indexes.
 */
#include "cli/dev/devnet.h"

#include "base/status.h"
#include "cli/common.h"
#include "cli/net/net_node.h"
#include "config/node_config.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define FIRST_LINE "\n; `vtchain dev` rewrites the following sections.\n"
#define LAST_LINE "; This ends what `vtchain dev` rewrites.\n"

static int has_service(struct vt_registry *registry, const char *stem)
{
    const struct vt_module *module = NULL;
    struct vt_err err = VT_ERR_INIT;

    return vt_registry_load(registry, stem, VT_KIND_SERVICE, &module, &err) ==
           VT_OK;
}

/* The installed pages lie beside the contract SDKs. */
static int find_pages(char out[PATH_MAX])
{
    static const char sdks[] = VT_CONTRACTDIR;
    const char *name = strrchr(sdks, '/');
    char dir[PATH_MAX];

    if (vt_program_dir(dir) &&
        snprintf(out, PATH_MAX, "%s/web-built/pages", dir) < PATH_MAX &&
        access(out, X_OK) == 0) {
        return 1;
    }
    (void)snprintf(dir, sizeof dir, "%.*s/web",
                   name == NULL ? 0 : (int)(name - sdks), sdks);
    return vt_installed_dir(dir, out);
}

void vt_devnet_web_find(struct vt_registry *registry, struct vt_devnet_web *out)
{
    out->is_on = find_pages(out->pages) && has_service(registry, "web");
    out->has_index = out->is_on && has_service(registry, "sql");
}

void vt_devnet_web_strip(char *ini)
{
    char *first = strstr(ini, FIRST_LINE);
    const char *rest = first == NULL ? NULL : strstr(first, LAST_LINE);

    if (rest != NULL) {
        rest += strlen(LAST_LINE);
        memmove(first, rest, strlen(rest) + 1);
    }
}

/* The services and settlements that the user has added to a kept network. */
static uint32_t count_services(const char *ini)
{
    uint32_t count = 0;
    int is_in_list = 0;

    for (const char *line = ini; *line != '\0';) {
        const size_t len = strcspn(line, "\n");

        if (line[0] == '[') {
            is_in_list = strncmp(line, "[services]", 10) == 0 ||
                         strncmp(line, "[settlements]", 13) == 0;
        } else if (is_in_list && line[0] != ';' && line[0] != '#' &&
                   memchr(line, '=', len) != NULL) {
            count++;
        }
        line += len + strspn(line + len, " \t\n");
    }
    return count;
}

void vt_devnet_web_sign_in(const struct vt_devnet *net, struct vt_doc *ini)
{
    char origin[32];

    if (net->web.is_on) {
        (void)snprintf(origin, sizeof origin, "http://127.0.0.1:%u",
                       net->web.port);
        vt_net_node_sign_in(origin, "*", "own", ini);
    }
}

static void add_server(const struct vt_devnet *net,
                       const struct vt_net_node *node, struct vt_doc *ini)
{
    static const char section[] = "service.dev-web";
    const struct vt_net_pages pages = {
        "dev-web", net->web.port, (uint16_t)(net->web.port + 1), UINT64_MAX};

    vt_net_node_pages(node, &pages, ini);
    vt_doc_set(ini, section, "standby", "on");
    vt_doc_set(ini, section, "pages", "%s", net->web.pages);
    vt_doc_set(ini, section, "index_folder", "../%s/data", net->nodes[0].name);
    vt_doc_set(ini, section, "faucet", "../" VT_DEVNET_FAUCET);
    vt_doc_set(ini, section, "enrolment", "../enrolment.db");
    if (net->web.is_localhost) {
        vt_doc_set(ini, section, "wallet_origin", "http://localhost:%u",
                   pages.wallet_port);
    }
}

void vt_devnet_web_append(const struct vt_devnet *net,
                          const struct vt_net_node *node, struct vt_buf *ini)
{
    const uint32_t used = count_services(vt_buf_text(ini));
    SCOPED_DOC services = {.first = NULL};

    if (!net->web.is_on || used >= VT_SERVICES_MAX) {
        return;
    }
    if (node->index == 0 && net->web.has_index && used + 1 < VT_SERVICES_MAX) {
        vt_net_node_index("dev-index", &services);
    }
    add_server(net, node, &services);
    (void)vt_buf_printf(ini, FIRST_LINE);
    vt_doc_print(&services, ini);
    (void)vt_buf_printf(ini, LAST_LINE);
}
