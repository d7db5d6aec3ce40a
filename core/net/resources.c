/* SPDX-License-Identifier: Apache-2.0
 *
 * resources.c - see resources.h.
 */
#include "net/resources.h"

#include <event2/util.h>

#include <errno.h>
#include <sys/eventfd.h>
#include <unistd.h>

int vt_probe_descriptors(unsigned count)
{
    int fds[VT_SPARE_DESCRIPTORS_MAX];
    unsigned opened = 0;
    int error = 0;

    while (opened < count && opened < VT_SPARE_DESCRIPTORS_MAX) {
        fds[opened] = eventfd(0, EFD_CLOEXEC);
        if (fds[opened] < 0) {
            error = errno;
            break;
        }
        opened++;
    }
    while (opened > 0) {
        (void)close(fds[--opened]);
    }
    return error;
}

int vt_probe_bind(const struct sockaddr *address, socklen_t len)
{
    const int fd = socket(address->sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int error;

    if (fd < 0) {
        return errno;
    }
    (void)evutil_make_listen_socket_reuseable(fd);
    error = bind(fd, address, len) == 0 ? 0 : errno;
    (void)close(fd);
    return error;
}

int vt_probe_listen(const char *address)
{
    struct sockaddr_storage parsed;
    int len = (int)sizeof parsed;

    if (evutil_parse_sockaddr_port(address, (struct sockaddr *)&parsed, &len) !=
        0) {
        return 0;
    }
    return vt_probe_bind((struct sockaddr *)&parsed, (socklen_t)len);
}
