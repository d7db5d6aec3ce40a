/* SPDX-License-Identifier: Apache-2.0
 *
 * cert_hosts.c - see cert_hosts.h.
 */
#include "identity/cert_hosts.h"

#include "base/items.h"
#include "base/status.h"

#include <openssl/x509v3.h>

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#define LABEL_MAX 63u
#define DIGITS "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

static int is_dns_name(const char *label)
{
    for (;;) {
        const size_t len = strspn(label, LETTERS DIGITS "-_");

        if (len == 0 || len > LABEL_MAX || label[0] == '-') {
            return 0;
        }
        if (label[len] != '.') {
            /* A numeric last label means a mistyped IPv4 address. */
            return label[len] == '\0' && strspn(label, DIGITS) < len;
        }
        label += len + 1;
    }
}

enum vt_host_type vt_host_type_of(const char *host)
{
    struct in6_addr address;

    if (inet_pton(AF_INET, host, &address) == 1) {
        return VT_HOST_IPV4;
    }
    if (inet_pton(AF_INET6, host, &address) == 1) {
        return VT_HOST_IPV6;
    }
    return strlen(host) <= VT_HOST_MAX && is_dns_name(host) ? VT_HOST_DNS
                                                            : VT_HOST_INVALID;
}

vt_status vt_cert_hosts_format(const char *node, const char *hosts,
                               struct vt_buf *out, struct vt_err *err)
{
    const char *item;
    size_t count = 0;
    size_t len;

    (void)vt_buf_printf(out, "DNS:%s", node);
    while (hosts != NULL && (len = vt_item_next(&hosts, &item)) > 0) {
        char host[VT_HOST_MAX + 2];
        enum vt_host_type type;

        (void)snprintf(host, sizeof host, "%.*s", (int)len, item);
        if (strcmp(host, node) == 0) {
            continue;
        }
        type = vt_host_type_of(host);
        count += strncmp(host, node, len) != 0; /* NODE is free for NODE-api */
        if (type == VT_HOST_INVALID || count > VT_CERT_HOSTS_MAX) {
            return vt_err_set(err, VT_E_INVALID,
                              "host '%.70s' cannot be certified: list up to %u "
                              "DNS names or IP addresses, without ports",
                              host, VT_CERT_HOSTS_MAX);
        }
        (void)vt_buf_printf(out, ",%s:%s", type == VT_HOST_DNS ? "DNS" : "IP",
                            host);
    }
    return out->failed == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no memory for a certificate");
}

void vt_cert_hosts_of(X509 *cert, struct vt_buf *out)
{
    GENERAL_NAMES *names =
        X509_get_ext_d2i(cert, NID_subject_alt_name, NULL, NULL);

    for (int i = 0; i < sk_GENERAL_NAME_num(names); i++) {
        const GENERAL_NAME *name = sk_GENERAL_NAME_value(names, i);
        char text[INET6_ADDRSTRLEN];

        if (name->type == GEN_DNS) {
            (void)vt_buf_printf(out, "%.*s ", name->d.dNSName->length,
                                (const char *)name->d.dNSName->data);
        } else if (name->type == GEN_IPADD &&
                   (name->d.ip->length == 4 || name->d.ip->length == 16) &&
                   inet_ntop(name->d.ip->length == 4 ? AF_INET : AF_INET6,
                             name->d.ip->data, text, sizeof text) != NULL) {
            (void)vt_buf_printf(out, "%s ", text);
        }
    }
    GENERAL_NAMES_free(names);
}
