/* SPDX-License-Identifier: Apache-2.0
 *
 * allowlist.c - checks and searches the lists of hosts, origins and proxies.
 */
#include "api/allowlist.h"

#include "base/items.h"
#include "base/status.h"
#include "config/node_config.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define ENTRY_SIZE 200U /* an INI line */
#define NAME_CHARACTERS                                                        \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._"

static int next_entry(const char **list, char out[ENTRY_SIZE])
{
    const char *item = "";
    const size_t len = *list == NULL ? 0 : vt_item_next(list, &item);

    (void)snprintf(out, ENTRY_SIZE, "%.*s", (int)len, item);
    return len > 0;
}

/* IPv4 is mapped into IPv6, as a dual-stack socket reports it. */
static int parse_address(const char *text, struct in6_addr *out)
{
    memset(out, 0, sizeof *out);
    out->s6_addr[10] = 0xff;
    out->s6_addr[11] = 0xff;
    return inet_pton(AF_INET, text, &out->s6_addr[12]) == 1 ||
           inet_pton(AF_INET6, text, out) == 1;
}

static int is_proxy_entry(const char *entry)
{
    struct in6_addr unused;

    return parse_address(entry, &unused);
}

static int is_host_entry(const char *entry)
{
    return strcmp(entry, "*") == 0 ||
           entry[strspn(entry, NAME_CHARACTERS)] == '\0' ||
           is_proxy_entry(entry);
}

static int is_origin_entry(const char *entry)
{
    const char *host = strstr(entry, "://");
    const char *default_port =
        strncasecmp(entry, "https:", 6) == 0 ? ":443" : ":80";
    const char *port;

    if (host == NULL || host == entry) {
        return strcmp(entry, "*") == 0;
    }
    host += strlen("://");
    port = strrchr(host, ':');
    return host[0] != '\0' &&
           host[strspn(host, NAME_CHARACTERS ":[]")] == '\0' &&
           (port == NULL || strcmp(port, default_port) != 0);
}

vt_status vt_allowlists_check(const struct vt_node_config *config,
                              struct vt_err *err)
{
    const struct {
        const char *key, *list;
        int (*is_valid)(const char *entry);
        const char *form;
    } options[] = {
        {"hosts", config->api_hosts, is_host_entry,
         "a host name without scheme or port, or *"},
        {"origins", config->api_origins, is_origin_entry,
         "an origin like https://app.example, without a path, final slash or "
         "default port, or *"},
        {"proxies", config->api_proxies, is_proxy_entry, "an IP address"}};
    char entry[ENTRY_SIZE];

    for (size_t i = 0; i < sizeof options / sizeof options[0]; i++) {
        const char *list = options[i].list;

        while (next_entry(&list, entry)) {
            if (!options[i].is_valid(entry)) {
                return vt_err_set(err, VT_E_INVALID,
                                  "[api] %s: '%.80s' must be %s",
                                  options[i].key, entry, options[i].form);
            }
        }
    }
    return VT_OK;
}

struct in6_addr vt_allowlist_client_address(const char *proxies,
                                            struct in6_addr peer,
                                            const char *forwarded_for)
{
    struct in6_addr client = peer;
    struct in6_addr proxy;
    struct in6_addr forwarded;
    char entry[ENTRY_SIZE];

    while (forwarded_for[0] != '\0' && next_entry(&proxies, entry)) {
        if (parse_address(entry, &proxy) && IN6_ARE_ADDR_EQUAL(&proxy, &peer) &&
            parse_address(forwarded_for, &forwarded)) {
            client = forwarded;
            break;
        }
    }
    if (!IN6_IS_ADDR_V4MAPPED(&client)) {
        memset(&client.s6_addr[8], 0, 8);
    }
    return client;
}
