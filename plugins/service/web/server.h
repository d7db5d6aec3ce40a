/* SPDX-License-Identifier: Apache-2.0
 *
 * server.h - the two listening sockets, their connections and their loop.
 */
#ifndef WEB_SERVER_H
#define WEB_SERVER_H

#include "routes.h"

#include <netinet/in.h>

#define WEB_CONNECTIONS_MAX 256u

struct web_server;

struct web_listener {
    struct web_server *server;
    struct sockaddr_in address;
    struct evhttp *http;
    struct evhttp_bound_socket *socket; /* NULL while the port is not ours */
};

struct web_connection {
    struct web_server *server;
    struct bufferevent *socket; /* a reference; NULL in a free slot */
    size_t received;            /* bytes of a request that is not complete */
    unsigned ticks;             /* since the first of those bytes */
};

/* The owner zeroes it and fills the first group of members, with the routes'
 * upstream and index on `base`, and the listeners' addresses. */
struct web_server {
    struct sv_worker worker;
    struct event_base *base;
    struct web_routes routes;
    struct web_listener listeners[WEB_SITES];
    int is_standby; /* another process may hold the ports */

    int is_started;
    int stop_fd;
    struct event *on_stop, *on_tick;
    struct web_connection connections[WEB_CONNECTIONS_MAX];
    size_t connection_count;
    size_t received; /* by all connections together */
};

/* Listens as soon as the ports are free, and serves on the worker's thread.
 * Returns VT_OK or VT_E_NOMEM. Thread: init. */
vt_status web_server_start(struct web_server *server, struct vt_err *err);
/* Frees all members, also of a server that did not start. Thread: init. */
void web_server_fini(struct web_server *server);

#endif
