/* SPDX-License-Identifier: Apache-2.0
 *
 * resources.h - asks the kernel whether a resource is available right now.
 *
 * Thread: any.
 */
#ifndef VT_NET_RESOURCES_H
#define VT_NET_RESOURCES_H

#include <sys/socket.h>

#define VT_SPARE_DESCRIPTORS_MAX 32u

/* Returns 0 if `count` more descriptors can be opened, or else the errno. */
int vt_probe_descriptors(unsigned count);
/* Returns 0 if a TCP socket can be bound to the address, or else the errno. */
int vt_probe_bind(const struct sockaddr *address, socklen_t len);
/* The same for "ip:port". Host names and Unix sockets are not probed: 0. */
int vt_probe_listen(const char *address);

#endif
