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

static void put_server(const struct vt_devnet *net, struct vt_buf *ini)
{
    (void)vt_buf_printf(ini,
                        "\n[service.dev-web]\n"
                        "listen = 127.0.0.1:%u\n"
                        "wallet_listen = 127.0.0.1:%u\n"
                        "standby = on\n"
                        "events = halted\n"
                        "pages = %s\n"
                        "index_folder = ../%s/data\n"
                        "faucet = ../" VT_DEVNET_FAUCET "\n"
                        "nodes =",
                        net->web.port, net->web.port + 1u, net->web.pages,
                        net->nodes[0].name);
    for (uint32_t i = 0; i < net->node_count; i++) {
        (void)vt_buf_printf(ini, "%s http://%s", i == 0 ? "" : ",",
                            net->nodes[i].api);
    }
    (void)vt_buf_printf(ini, "\n");
    if (net->web.is_localhost) {
        (void)vt_buf_printf(ini, "wallet_origin = http://localhost:%u\n",
                            net->web.port + 1u);
    }
}

void vt_devnet_web_append(const struct vt_devnet *net, uint32_t node,
                          struct vt_buf *ini)
{
    const uint32_t used = count_services(vt_buf_text(ini));

    if (!net->web.is_on || used >= VT_SERVICES_MAX) {
        return;
    }
    (void)vt_buf_printf(ini, FIRST_LINE "[services]\ndev-web = web\n");
    if (node == 0 && net->web.has_index && used + 1 < VT_SERVICES_MAX) {
        (void)vt_buf_printf(ini, "dev-index = sql\n\n"
                                 "[service.dev-index]\nchains = *\n");
    }
    put_server(net, ini);
    (void)vt_buf_printf(ini, LAST_LINE);
}
