/* SPDX-License-Identifier: Apache-2.0
 *
 * port.c - see port.h.
 */
#include "port.h"

#include <event2/util.h>

#include <errno.h>
#include <netinet/tcp.h>
#include <unistd.h>

int web_read_address(const char *text, union web_address *out)
{
    int len = sizeof *out;

    /* Both families have the port in the same place. */
    return evutil_parse_sockaddr_port(text, &out->any, &len) == 0 &&
           out->v4.sin_port != 0;
}

int web_is_loopback(const union web_address *address)
{
    return address->any.sa_family == AF_INET6
               ? IN6_IS_ADDR_LOOPBACK(&address->v6.sin6_addr)
               : ntohl(address->v4.sin_addr.s_addr) >> 24 == IN_LOOPBACKNET;
}

int web_take_port(const union web_address *address, struct vt_gate_args *args,
                  struct vt_gate **out)
{
    const int on = 1;
    const int fd = socket(address->any.sa_family,
                          SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    int error;

    if (fd < 0) {
        return errno;
    }
    /* Connections inherit these. Keep-alive probes find a vanished client of an
     * idle stream, and the end of an answer is not held back. */
    if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
        setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on) != 0 ||
        setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) != 0 ||
        bind(fd, &address->any, sizeof *address) != 0 ||
        listen(fd, SOMAXCONN) != 0) {
        error = errno;
    } else {
        args->socket = fd;
        *out = vt_gate_new(args);
        error = *out == NULL ? ENOMEM : 0;
    }
    if (error != 0) {
        (void)close(fd);
    }
    return error;
}
