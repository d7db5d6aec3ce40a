/* SPDX-License-Identifier: Apache-2.0
 *
 * front.c - pairs of bufferevents, one with TLS, one without.
 */
#include "net/front.h"

#include "base/alloc.h"
#include "base/list.h"
#include "base/log.h"
#include "base/status.h"
#include "identity/certs.h"

#include <event2/buffer.h>
#include <event2/bufferevent.h>
#include <event2/bufferevent_ssl.h>
#include <event2/listener.h>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define AHEAD_BYTES 65536u /* read from one side before the other took it */

struct vt_front {
    struct vt_front_args args;
    SSL_CTX *ctx;
    struct evconnlistener *listener;
    struct event *resume; /* accepting, after an error */
    struct sockaddr_un target;
    struct vt_list pairs;
    uint32_t count;
};

struct pair {
    struct vt_list entry;
    struct vt_front *front;
    struct bufferevent *outside, *inside;
    int is_ending; /* one side is gone, the other still takes its last bytes */
};

/* ---- a pair -------------------------------------------------------------- */

static void free_pair(struct pair *pair)
{
    vt_list_remove(&pair->entry);
    pair->front->count--;
    if (pair->outside != NULL) {
        bufferevent_free(pair->outside);
    }
    if (pair->inside != NULL) {
        bufferevent_free(pair->inside);
    }
    vt_free(pair);
}

static struct bufferevent *other(const struct pair *pair,
                                 const struct bufferevent *side)
{
    return side == pair->outside ? pair->inside : pair->outside;
}

static void on_read(struct bufferevent *side, void *ctx)
{
    struct pair *pair = ctx;
    struct bufferevent *to = other(pair, side);

    (void)bufferevent_write_buffer(to, bufferevent_get_input(side));
    if (evbuffer_get_length(bufferevent_get_output(to)) > AHEAD_BYTES) {
        (void)bufferevent_disable(side, EV_READ);
    }
}

static void on_written(struct bufferevent *side, void *ctx)
{
    struct pair *pair = ctx;

    if (pair->is_ending) {
        free_pair(pair);
    } else {
        (void)bufferevent_enable(other(pair, side), EV_READ);
    }
}

static void on_event(struct bufferevent *side, short what, void *ctx)
{
    struct pair *pair = ctx;
    struct bufferevent *to = other(pair, side);

    if ((what & BEV_EVENT_CONNECTED) != 0) {
        return;
    }
    ERR_clear_error();
    if (pair->is_ending || (what & BEV_EVENT_EOF) == 0) {
        free_pair(pair);
        return;
    }
    (void)bufferevent_write_buffer(to, bufferevent_get_input(side));
    pair->is_ending = 1;
    if (evbuffer_get_length(bufferevent_get_output(to)) == 0) {
        free_pair(pair);
    }
}

static int connect_pair(struct pair *pair, struct event_base *base, int fd)
{
    const struct timeval idle = {VT_FRONT_IDLE_S, 0};
    struct vt_front *front = pair->front;
    SSL *ssl = SSL_new(front->ctx);

    pair->outside = ssl == NULL
                        ? NULL
                        : bufferevent_openssl_socket_new(
                              base, fd, ssl, BUFFEREVENT_SSL_ACCEPTING,
                              BEV_OPT_CLOSE_ON_FREE | BEV_OPT_DEFER_CALLBACKS);
    if (pair->outside == NULL) { /* ssl is freed already */
        (void)evutil_closesocket(fd);
        return 0;
    }
    pair->inside = bufferevent_socket_new(
        base, -1, BEV_OPT_CLOSE_ON_FREE | BEV_OPT_DEFER_CALLBACKS);
    if (pair->inside == NULL) {
        return 0;
    }
    bufferevent_setcb(pair->outside, on_read, on_written, on_event, pair);
    bufferevent_setcb(pair->inside, on_read, on_written, on_event, pair);
    (void)bufferevent_set_timeouts(pair->outside, &idle, &idle);
    return bufferevent_socket_connect(pair->inside,
                                      (struct sockaddr *)&front->target,
                                      sizeof front->target) == 0 &&
           bufferevent_enable(pair->outside, EV_READ | EV_WRITE) == 0 &&
           bufferevent_enable(pair->inside, EV_READ | EV_WRITE) == 0;
}

static void on_accept(struct evconnlistener *listener, evutil_socket_t fd,
                      struct sockaddr *from, int len, void *ctx)
{
    struct vt_front *front = ctx;
    struct pair *pair =
        front->count < front->args.clients_max ? vt_alloc(sizeof *pair) : NULL;

    (void)from;
    (void)len;
    if (pair == NULL) {
        (void)evutil_closesocket(fd);
        return;
    }
    pair->front = front;
    vt_list_append(&front->pairs, &pair->entry);
    front->count++;
    if (!connect_pair(pair, evconnlistener_get_base(listener), fd)) {
        free_pair(pair);
    }
}

static void on_resume(evutil_socket_t fd, short what, void *listener)
{
    (void)fd;
    (void)what;
    (void)evconnlistener_enable(listener);
}

/* Without a pause the loop would spin while descriptors are used up. */
static void on_accept_error(struct evconnlistener *listener, void *ctx)
{
    const struct vt_front *front = ctx;
    const struct timeval pause = {1, 0};

    vt_log("net", VT_LOG_WARN, "cannot accept a client: %s; see ulimit -n",
           strerror(errno));
    (void)evconnlistener_disable(listener);
    (void)event_add(front->resume, &pause);
}

/* ---- life ---------------------------------------------------------------- */

static vt_status load(struct vt_front *front, struct vt_err *err)
{
    char cert[4096];
    char key[4096];
    char ca[4096];
    const struct vt_cert_files files = {
        .cert = cert, .key = key, .ca = ca, .password = front->args.password};
    struct vt_cert_info info;
    EVP_PKEY *opened = NULL;
    vt_status status;
    int good;

    (void)snprintf(cert, sizeof cert, "%.4000s/serve.crt", front->args.dir);
    (void)snprintf(key, sizeof key, "%.4000s/serve.key", front->args.dir);
    (void)snprintf(ca, sizeof ca, "%.4000s/trust.crt", front->args.dir);
    status = vt_cert_check_files(&files, &info, &opened, err);
    if (status != VT_OK) {
        return status;
    }
    front->ctx = SSL_CTX_new(TLS_server_method());
    good = front->ctx != NULL &&
           SSL_CTX_set_min_proto_version(front->ctx, TLS1_3_VERSION) == 1 &&
           SSL_CTX_use_certificate_chain_file(front->ctx, cert) == 1 &&
           SSL_CTX_use_PrivateKey(front->ctx, opened) == 1;
    EVP_PKEY_free(opened);
    ERR_clear_error();
    return good ? VT_OK
                : vt_err_set(err, VT_E_IO, "%.160s: OpenSSL cannot use it",
                             cert);
}

static vt_status listen_at(struct vt_front *front, struct vt_err *err)
{
    struct sockaddr_storage address;
    int len = (int)sizeof address;

    memset(&address, 0, sizeof address);
    if (evutil_parse_sockaddr_port(front->args.listen,
                                   (struct sockaddr *)&address, &len) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.80s' is no address to listen on: 127.0.0.1:7300, "
                          "[::]:7300",
                          front->args.listen);
    }
    front->listener = evconnlistener_new_bind(
        front->args.base, on_accept, front,
        LEV_OPT_CLOSE_ON_FREE | LEV_OPT_CLOSE_ON_EXEC | LEV_OPT_REUSEABLE, -1,
        (struct sockaddr *)&address, len);
    if (front->listener != NULL) {
        evconnlistener_set_error_cb(front->listener, on_accept_error);
        front->resume =
            evtimer_new(front->args.base, on_resume, front->listener);
    }
    return front->resume != NULL
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "cannot listen on %.80s: %s",
                            front->args.listen, strerror(errno));
}

vt_status vt_front_new(const struct vt_front_args *args, struct vt_front **out,
                       struct vt_err *err)
{
    struct vt_front *front = vt_alloc(sizeof *front);
    vt_status status;

    if (front == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a server");
    }
    front->args = *args;
    front->target.sun_family = AF_UNIX;
    (void)snprintf(front->target.sun_path, sizeof front->target.sun_path, "%s",
                   args->target);
    vt_list_init(&front->pairs);
    status = load(front, err);
    if (status == VT_OK) {
        status = listen_at(front, err);
    }
    if (status != VT_OK) {
        vt_front_free(front);
        return status;
    }
    *out = front;
    return VT_OK;
}

vt_status vt_front_check(const struct vt_front_args *args, struct vt_err *err)
{
    struct vt_front *front = vt_alloc(sizeof *front);
    struct event_base *base = front == NULL ? NULL : event_base_new();
    char cert[4096];
    vt_status status;

    if (base == NULL) {
        vt_free(front);
        return vt_err_set(err, VT_E_NOMEM, "no memory for a server");
    }
    front->args = *args;
    front->args.base = base;
    vt_list_init(&front->pairs);
    (void)snprintf(cert, sizeof cert, "%.4000s/serve.crt", args->dir);
    status = access(cert, F_OK) == 0 ? load(front, err) : VT_OK;
    if (status == VT_OK) {
        status = listen_at(front, err);
    }
    vt_front_free(front);
    event_base_free(base);
    return status;
}

void vt_front_free(struct vt_front *front)
{
    if (front == NULL) {
        return;
    }
    if (front->resume != NULL) {
        event_free(front->resume);
    }
    if (front->listener != NULL) {
        evconnlistener_free(front->listener);
    }
    VT_LIST_FOR_SAFE (at, next, &front->pairs) {
        free_pair(VT_CONTAINER(at, struct pair, entry));
    }
    SSL_CTX_free(front->ctx);
    vt_free(front);
}
