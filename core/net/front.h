/* SPDX-License-Identifier: Apache-2.0
 *
 * front.h - TLS 1.3 in front of a local server: what comes over TLS goes on to
 * a socket file as it is, and back. No certificate is asked of clients.
 * Thread: loop.
 */
#ifndef VT_NET_FRONT_H
#define VT_NET_FRONT_H

#include <vt/types.h>

struct event_base;
struct vt_front;

#define VT_FRONT_IDLE_S 30 /* without a byte, then the connection ends */

struct vt_front_args {
    struct event_base *base;
    const char *listen;      /* address:port, [v6]:port */
    const char *dir;         /* serve.crt and serve.key, trust.crt */
    struct vt_view password; /* of the key, ptr NULL: none */
    const char *target;      /* the server's socket file */
    uint32_t clients_max;    /* more are turned away */
};
/* Returns VT_OK; VT_E_INVALID for the address; VT_E_IO when it cannot be
 * listened on; what vt_cert_check_files does for the files. */
vt_status vt_front_new(const struct vt_front_args *args, struct vt_front **out,
                       struct vt_err *err);
/* Closes all connections. NULL is fine. */
void vt_front_free(struct vt_front *front);
/* Tries the address, and the certificate if there is one yet. Uses listen, dir
 * and password, writes nothing, and returns as vt_front_new. */
vt_status vt_front_check(const struct vt_front_args *args, struct vt_err *err);

#endif
