/* SPDX-License-Identifier: Apache-2.0
 *
 * server.h - the listening sockets, their HTTP servers and their loop.
 */
#ifndef WEB_SERVER_H
#define WEB_SERVER_H

#include "../common/certificate.h"
#include "../common/port.h"
#include "routes.h"

struct web_server;

struct web_listener {
    struct web_server *server;
    union web_address address;
    int socket;
    struct vt_gate *gate; /* NULL, and no socket, while the port is not ours */
};

/* The owner zeroes it and fills the first group of members, with the routes'
 * upstream, viewers and index on `base`, and the listeners' addresses. */
struct web_server {
    struct sv_worker worker;
    struct event_base *base;
    struct web_routes routes;
    struct web_listener listeners[WEB_SITES];
    size_t port_count; /* 1 if the first listener serves both sites */
    struct web_certificate *certificate; /* NULL without TLS */
    uint32_t clients_max;                /* of each port */
    int is_standby; /* another process may hold the ports */

    int is_started;
    int stop_fd;
    struct event *on_stop, *on_tick;
};

/* Listens as soon as the ports are free, and serves on the worker's thread.
 * Returns VT_OK or VT_E_NOMEM. Thread: init. */
vt_status web_server_start(struct web_server *server, struct vt_err *err);
/* Frees all members, also of a server that did not start. Thread: init. */
void web_server_fini(struct web_server *server);

#endif
