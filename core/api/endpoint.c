/* SPDX-License-Identifier: Apache-2.0
 *
 * endpoint.c - text to URL or socket path.
 */
#include "api/endpoint.h"

#include "../../plugins/common/http/head.h"
#include "api/client.h"
#include "base/bytes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static vt_status refuse(const char *text, const char *why, struct vt_err *err)
{
    return vt_err_set(
        err, VT_E_INVALID,
        "node '%.60s': %s; give host:port, http[s]://host:port[/prefix] or "
        "unix:/path",
        text, why);
}

static int is_host(const char *host, size_t len)
{
    const char *good = "abcdefghijklmnopqrstuvwxyz"
                       "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";

    if (len > 2 && host[0] == '[' && host[len - 1] == ']') {
        return strspn(host + 1, "0123456789abcdefABCDEF:.") == len - 2;
    }
    return len > 0 && strspn(host, good) >= len;
}

/* Empty rules admit loopback hosts and nothing else. */
static int is_loopback(struct vt_view host)
{
    const struct vt_head_rules rules = {.host = ""};
    struct vt_head_fault unused;

    return vt_head_check_host(host, &rules, &unused) == VT_OK;
}

static vt_status parse_unix(const char *text, struct vt_endpoint *out,
                            struct vt_err *err)
{
    const char *path = text + strlen("unix:");
    size_t len = strlen(path);

    if (path[0] != '/') {
        return refuse(text, "a socket's path starts with /", err);
    }
    if (len >= sizeof out->socket) {
        return refuse(text, "a socket's path has at most 107 bytes", err);
    }
    memcpy(out->socket, path, len + 1);
    out->is_local = 1;
    (void)snprintf(out->url, sizeof out->url, "http://localhost");
    return VT_OK;
}

/* Dot segments are refused because HTTP libraries resolve them differently. */
static int is_prefix(const char *path)
{
    const char *good = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                       "0123456789-._~%!$&'()*+;=:@/";

    for (const char *p = strstr(path, "/."); p != NULL;
         p = strstr(p + 1, "/.")) {
        const char after = p[p[2] == '.' ? 3 : 2];

        if (after == '/' || after == '\0') {
            return 0;
        }
    }
    return path[strspn(path, good)] == '\0';
}

static vt_status parse_host(const char *text, struct vt_endpoint *out,
                            struct vt_err *err)
{
    const int is_tls = strncmp(text, "https://", 8) == 0;
    const char *scheme = is_tls ? "https://" : "http://";
    const char *host = strncmp(text, scheme, strlen(scheme)) == 0
                           ? text + strlen(scheme)
                           : text;
    const size_t len = strcspn(host, "/");
    const char *prefix = host + len;
    int prefix_len = (int)strlen(prefix);
    const char *colon;
    unsigned long port;
    size_t digits;

    out->is_tls = is_tls;
    out->is_local = is_loopback(vt_view_of(host, len));
    while (prefix_len > 0 && prefix[prefix_len - 1] == '/') {
        prefix_len--;
    }
    if (!is_prefix(prefix)) {
        return refuse(text,
                      "a path prefix has no spaces, commas, query, fragment or "
                      "dot segments",
                      err);
    }
    if ((is_tls || (host != text && prefix_len > 0)) && is_host(host, len)) {
        (void)snprintf(out->url, sizeof out->url, "%s%.*s:%d%.*s", scheme,
                       (int)len, host, is_tls ? 443 : 80, prefix_len, prefix);
        return VT_OK;
    }
    colon = memrchr(host, ':', len);
    if (colon == NULL || colon[1] == '\0' || colon[1] == ']') {
        return refuse(text, "the port is missing", err);
    }
    digits = strspn(colon + 1, "0123456789");
    port = strtoul(colon + 1, NULL, 10);
    if (colon + 1 + digits != host + len || port < 1 || port > 65535) {
        return refuse(text, "a port is a number from 1 to 65535", err);
    }
    if (!is_host(host, (size_t)(colon - host))) {
        return refuse(text, "that is not a host name or an address", err);
    }
    (void)snprintf(out->url, sizeof out->url, "%s%.*s", scheme,
                   (int)len + prefix_len, host);
    return VT_OK;
}

vt_status vt_endpoint_parse(const char *text, struct vt_endpoint *out,
                            struct vt_err *err)
{
    struct vt_endpoint endpoint = {.url = "", .socket = ""};
    vt_status status;

    if (strlen(text) >= VT_ENDPOINT_MAX) {
        return refuse(text, "too long", err);
    }
    status = strncmp(text, "unix:", 5) == 0 ? parse_unix(text, &endpoint, err)
                                            : parse_host(text, &endpoint, err);
    if (status == VT_OK) {
        *out = endpoint;
    }
    return status;
}

int vt_endpoint_is_list(const char *nodes)
{
    return strchr(nodes, ',') != NULL && strncmp(nodes, "unix:", 5) != 0;
}

int vt_endpoint_is_among(const char *node, const char *nodes)
{
    const char *separators = vt_endpoint_is_list(nodes) ? ", \t" : "";
    struct vt_endpoint wanted;
    struct vt_endpoint listed;
    char item[sizeof listed.url];

    if (vt_endpoint_parse(node, &wanted, NULL) != VT_OK) {
        return 0;
    }
    while (*nodes != '\0') {
        const size_t len = strcspn(nodes, separators);

        if (snprintf(item, sizeof item, "%.*s", (int)len, nodes) <
                (int)sizeof item &&
            vt_endpoint_parse(item, &listed, NULL) == VT_OK &&
            strcmp(listed.url, wanted.url) == 0) {
            return 1;
        }
        nodes += len + strspn(nodes + len, separators);
    }
    return 0;
}
