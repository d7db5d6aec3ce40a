/* SPDX-License-Identifier: Apache-2.0
 *
 * port.h - the listening socket of a service that has a port of its own.
 * Thread: any.
 */
#ifndef VT_COMMON_PORT_H
#define VT_COMMON_PORT_H

#include "../../common/http/http.h"

#include <netinet/in.h>

union web_address {
    struct sockaddr any;
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
};

/* Reads IP:PORT. Returns 0 if the text is something else. */
int web_read_address(const char *text, union web_address *out);
int web_is_loopback(const union web_address *address);

/* Listens, and starts a server whose socket it puts into `args`. The caller
 * closes that after vt_gate_free. Returns 0 or an errno. */
int web_take_port(const union web_address *address, struct vt_gate_args *args,
                  struct vt_gate **out);

#endif
