/* SPDX-License-Identifier: Apache-2.0
 *
 * enrol.c - the registration authority's answers.
 */
#include "api/enrol.h"

#include "api/server.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "identity/authority.h"
#include "net/https.h"

#include <event2/util.h>

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define CLIENTS_MAX 64u
#define BACKLOG 128
#define PATH_SIZE 4096u
#define HEAD_DEADLINE_NS UINT64_C(5000000000)
#define BODY_MAX 65536u

struct vt_enrol {
    struct vt_enrol_args args;
    struct vt_http *http;
    struct vt_https *https;
};

/* ---- one request --------------------------------------------------------- */

/* The authority is opened for each: a rotation needs no restart. */
static vt_status open_authority(const struct vt_enrol *e,
                                struct vt_authority **out, struct vt_err *err)
{
    vt_status status =
        vt_authority_open(e->args.dir, vt_clock_wall_ms(), out, err);

    if (status == VT_OK) {
        status = vt_authority_unlock(*out, e->args.password, err);
        if (status != VT_OK) {
            vt_authority_free(*out);
        }
    }
    return status;
}

/* Returns VT_OK with the chain, VT_E_STATE when it waits. */
static vt_status decide(const struct vt_enrol *e, struct vt_authority *a,
                        struct vt_view request, const char *token,
                        struct vt_request *said, struct vt_buf *chain,
                        struct vt_err *err)
{
    struct vt_cert_info info;
    vt_status status;

    if (token[0] != '\0') {
        status = vt_token_use(a, token, request, e->args.valid_ms, chain, &info,
                              err);
        if (status == VT_OK) {
            vt_log("ca", VT_LOG_INFO,
                   "%s has a certificate by token, serial "
                   "number %s",
                   info.subject, info.serial);
        }
        return status;
    }
    status = vt_authority_identify(request, said, err);
    if (status != VT_OK) {
        return status;
    }
    status = vt_authority_answer(a, said->id, chain, err);
    if (status == VT_E_NOTFOUND) {
        status = vt_authority_ask(a, request, said, err);
        if (status == VT_OK) {
            vt_log("ca", VT_LOG_INFO, "request %s of %s waits for approval",
                   said->id, said->name);
            status = VT_E_STATE;
        }
    }
    return status;
}

static void put_issued(const struct vt_authority *a, struct vt_buf *chain,
                       struct vt_json_maker *m)
{
    static const char *const names[] = {"ca.crt", "crl.pem"};
    static const char *const keys[] = {"ca", "crl"};

    vt_json_put_text(m, "chain", vt_buf_text(chain));
    for (size_t i = 0; i < 2; i++) {
        struct vt_buf text = VT_BUF_INIT(UINT32_C(1) << 20);

        (void)vt_authority_public(a, names[i], &text, NULL);
        vt_json_put_text(m, keys[i], vt_buf_text(&text));
        vt_buf_fini(&text);
    }
}

/* Fills the answer. Returns the HTTP status. */
static int answer(const struct vt_enrol *e, struct vt_view body,
                  struct vt_json_maker *m)
{
    struct vt_buf chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_request said = {.id = ""};
    struct vt_err err = VT_ERR_INIT;
    struct vt_authority *a = NULL;
    struct vt_json *asked = NULL;
    vt_status status = vt_json_parse(body, BODY_MAX, &asked, &err);

    if (status == VT_OK) {
        status = open_authority(e, &a, &err);
    }
    if (status == VT_OK) {
        status =
            decide(e, a, vt_view_str(vt_json_text_or(asked, "request", "")),
                   vt_json_text_or(asked, "token", ""), &said, &chain, &err);
    }
    if (status == VT_OK || status == VT_E_STATE) {
        vt_json_put_text(m, "state", status == VT_OK ? "issued" : "waiting");
        vt_json_put_text(m, "id", said.id);
    } else {
        vt_log("ca", VT_LOG_WARN, "a request was refused: %s", err.text);
        vt_json_put_text(m, "error", err.text);
    }
    if (status == VT_OK) {
        put_issued(a, &chain, m);
    }
    if (a != NULL) {
        vt_authority_free(a);
    }
    vt_json_free(asked);
    vt_buf_fini(&chain);
    return status == VT_OK || status == VT_E_STATE ? 200 : 400;
}

static void on_call(void *ctx, struct vt_http_call *call)
{
    const struct vt_enrol *e = ctx;
    struct vt_buf text = VT_BUF_INIT(UINT32_C(4) << 20);
    struct vt_json_maker m;
    struct vt_json *made = NULL;
    int http;

    if (vt_http_method(call) != VT_HTTP_POST ||
        !vt_view_eq(vt_http_path(call), vt_view_str("/enrol"))) {
        vt_http_answer_text(call, 404, "this server has only POST /enrol");
        return;
    }
    vt_json_begin(&m);
    http = answer(e, vt_http_body(call), &m);
    if (vt_json_end(&m, &made) != VT_OK ||
        vt_json_print(made, 0, &text) != VT_OK) {
        http = 503;
    }
    vt_json_free(made);
    vt_http_answer(call, http, "application/json", &text);
}

/* ---- life ---------------------------------------------------------------- */

static vt_status load_certificate(const struct vt_enrol_args *args,
                                  struct vt_https **out, struct vt_err *err)
{
    char cert[PATH_SIZE];
    char key[PATH_SIZE];
    char ca[PATH_SIZE];
    const struct vt_cert_files files = {
        .cert = cert, .key = key, .ca = ca, .password = args->password};

    (void)snprintf(cert, sizeof cert, "%.4000s/serve.crt", args->dir);
    (void)snprintf(key, sizeof key, "%.4000s/serve.key", args->dir);
    (void)snprintf(ca, sizeof ca, "%.4000s/trust.crt", args->dir);
    return vt_https_from_files(&files, out, err);
}

/* Unlike the API's listener, this one also takes IPv4 clients at [::]. */
static vt_status open_socket(const char *text, int *out, struct vt_err *err)
{
    struct sockaddr_storage address = {0};
    struct sockaddr *at = (struct sockaddr *)&address;
    int len = (int)sizeof address;
    vt_status status;
    int fd;

    if (evutil_parse_sockaddr_port(text, at, &len) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.80s' is no address to listen on: 127.0.0.1:7300, "
                          "[::]:7300",
                          text);
    }
    fd = socket(at->sa_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd >= 0 && evutil_make_listen_socket_reuseable(fd) == 0 &&
        bind(fd, at, (socklen_t)len) == 0 && listen(fd, BACKLOG) == 0) {
        *out = fd;
        return VT_OK;
    }
    status = vt_err_set(err, VT_E_IO, "cannot listen on %.80s: %s", text,
                        strerror(errno));
    if (fd >= 0) {
        (void)close(fd);
    }
    return status;
}

vt_status vt_enrol_new(const struct vt_enrol_args *args, struct vt_enrol **out,
                       struct vt_err *err)
{
    struct vt_http_args http = {.base = vt_loop_base(args->loop),
                                .body_max_bytes = BODY_MAX,
                                .head_deadline_ns = HEAD_DEADLINE_NS,
                                .clients_max = CLIENTS_MAX,
                                .on_call = on_call};
    struct vt_enrol *e = vt_alloc(sizeof *e);
    vt_status status;

    if (e == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a server");
    }
    e->args = *args;
    status = load_certificate(args, &e->https, err);
    if (status == VT_OK) {
        status = open_socket(args->listen, &http.socket, err);
    }
    if (status == VT_OK) {
        http.https = e->https;
        http.ctx = e;
        status = vt_http_new(&http, &e->http, err);
    }
    if (status != VT_OK) {
        vt_enrol_free(e);
        return status;
    }
    *out = e;
    return VT_OK;
}

vt_status vt_enrol_check(const struct vt_enrol_args *args, struct vt_err *err)
{
    struct vt_https *https = NULL;
    char cert[PATH_SIZE];
    vt_status status;
    int fd = -1;

    (void)snprintf(cert, sizeof cert, "%.4000s/serve.crt", args->dir);
    status =
        access(cert, F_OK) == 0 ? load_certificate(args, &https, err) : VT_OK;
    vt_https_free(https);
    if (status == VT_OK) {
        status = open_socket(args->listen, &fd, err);
    }
    if (status == VT_OK) {
        (void)close(fd);
    }
    return status;
}

void vt_enrol_free(struct vt_enrol *e)
{
    if (e != NULL) {
        vt_http_free(e->http);
        vt_https_free(e->https);
        vt_free(e);
    }
}
