/* SPDX-License-Identifier: Apache-2.0
 *
 * client.c - JSON-RPC calls, whoever carries them.
 */
#include "api/client.h"

#include "api/admin_token.h"
#include "api/carrier.h"
#include "base/alloc.h"
#include "base/status.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define NODE_LEAD_MAX_MS 7200000u

#define CONNECT_TIMEOUT_MS 3000u
#define TOTAL_TIMEOUT_MS 10000u
#define ANSWER_MAX (UINT32_C(64) << 20)
#define REQUEST_MAX (UINT32_C(4) << 20)
#define LOCALHOST "http://localhost"

vt_status vt_client_make(const struct vt_client_args *args,
                         const struct vt_carrier *carrier,
                         struct vt_client **out, struct vt_err *err)
{
    struct vt_endpoint where;
    struct vt_client *c;
    vt_status status = vt_endpoint_parse(args->endpoint, &where, err);

    if (status != VT_OK) {
        return status;
    }
    c = vt_alloc(sizeof *c);
    if (c == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a connection");
    }
    c->carrier = carrier;
    c->where = where;
    (void)snprintf(c->endpoint, sizeof c->endpoint, "%s", args->endpoint);
    (void)snprintf(c->own_nodes, sizeof c->own_nodes, "%s",
                   args->own_nodes == NULL ? "" : args->own_nodes);
    c->connect_timeout_ms = args->connect_timeout_ms == 0
                                ? CONNECT_TIMEOUT_MS
                                : args->connect_timeout_ms;
    c->total_timeout_ms =
        args->total_timeout_ms == 0 ? TOTAL_TIMEOUT_MS : args->total_timeout_ms;
    c->answer_max =
        args->answer_max_bytes == 0 ? ANSWER_MAX : args->answer_max_bytes;
    c->stop = args->stop;
    c->is_embedded = c->forgoes_admin_token = args->is_embedded;
    status = vt_client_load_credentials(c, args, err);
    if (status != VT_OK) {
        vt_client_free(c);
        return status;
    }
    *out = c;
    return VT_OK;
}

void vt_client_free(struct vt_client *c)
{
    if (c == NULL) {
        return;
    }
    if (c->handle != NULL) {
        c->carrier->close(c);
    }
    vt_client_drop_credentials(c);
    vt_json_free(c->answer);
    vt_free(c);
}

const char *vt_client_endpoint(const struct vt_client *c)
{
    return c->endpoint;
}

const struct vt_json *vt_client_error(const struct vt_client *c)
{
    return vt_json_at(c->answer, "error");
}

static uint64_t own_time_ms(void)
{
    struct timespec own;

    (void)clock_gettime(CLOCK_REALTIME, &own);
    return (uint64_t)own.tv_sec * 1000 + (uint64_t)own.tv_nsec / 1000000;
}

/* The field Date has whole seconds, so our own clock counts as right if it is
 * within that second, or if a proxy has removed the field. The last block of an
 * idle chain is old, so its time is only a lower bound. */
uint64_t vt_client_time_ms(const struct vt_client *c, uint64_t final_ms)
{
    uint64_t now = own_time_ms();

    if (c->date_ms != 0 && now / 1000 != c->date_ms / 1000) {
        now = now < c->date_ms ? c->date_ms : c->date_ms + 999;
    }
    return now > final_ms ? now : final_ms;
}

vt_status vt_client_check_time(uint64_t node_ms, struct vt_err *err)
{
    const uint64_t own_ms = own_time_ms();

    return node_ms <= own_ms + NODE_LEAD_MAX_MS
               ? VT_OK
               : vt_err_set(err, VT_E_DENIED,
                            "the node's time is %" PRIu64 " minutes ahead of "
                            "this machine's, and an expiry allows for 120; "
                            "correct this machine's clock, or use another node",
                            (node_ms - own_ms) / 60000);
}

long vt_client_http_status(const struct vt_client *c)
{
    return c->http_status;
}

unsigned vt_client_send_count(const struct vt_client *c)
{
    return c->send_count;
}

int vt_client_certificate_failed(const struct vt_client *c)
{
    return c->certificate_failed;
}

vt_status vt_client_unreachable(const struct vt_client *c, const char *cause,
                                struct vt_err *err)
{
    return vt_err_set(
        err, VT_E_IO, "cannot reach a node at %s: %s%s", c->endpoint, cause,
        c->is_embedded
            ? ""
            : "; start one with `vtchain dev` or name another with --node");
}

vt_status vt_client_not_http(const struct vt_client *c, struct vt_err *err)
{
    return vt_err_set(err, VT_E_CORRUPT,
                      "%s does not speak HTTP: is it a node's API? See "
                      "[api] listen in its INI",
                      c->endpoint);
}

vt_status vt_client_overlong(const struct vt_client *c,
                             const struct vt_buf *answer, struct vt_err *err)
{
    return answer->failed == VT_E_LIMIT
               ? vt_err_set(
                     err, VT_E_CORRUPT,
                     "the response of %s exceeds %zu bytes; request less",
                     c->endpoint, answer->max)
               : vt_err_set(err, answer->failed, "no memory for a response");
}

vt_status vt_client_request(struct vt_client *c, const char *path,
                            struct vt_view body, struct vt_buf *out,
                            struct vt_err *err)
{
    const struct vt_request request = {path, "application/octet-stream", body};

    return c->carrier->post(c, &request, 0, out, err);
}

/* ---- calls --------------------------------------------------------------- */

static vt_status post_rpc(struct vt_client *c, const struct vt_buf *body,
                          uint32_t wait_ms, struct vt_buf *answer,
                          struct vt_err *err)
{
    const struct vt_request request = {"/rpc", "application/json",
                                       vt_buf_view(body)};

    return c->carrier->post(c, &request, wait_ms, answer, err);
}

static vt_status make_request(struct vt_client *c, const char *method,
                              const struct vt_json *params, struct vt_buf *out)
{
    struct vt_json_maker m;
    struct vt_json *request = NULL;
    vt_status status;

    vt_json_begin(&m);
    vt_json_put_text(&m, "jsonrpc", "2.0");
    vt_json_put_u64(&m, "id", ++c->last_id);
    vt_json_put_text(&m, "method", method);
    if (params != NULL) {
        vt_json_put(&m, "params", params);
    }
    status = vt_json_end(&m, &request);
    if (status == VT_OK) {
        status = vt_json_print(request, 0, out);
    }
    vt_json_free(request);
    return status;
}

static vt_status not_rpc(const struct vt_client *c, const char *why,
                         struct vt_err *err)
{
    return vt_err_set(err, VT_E_CORRUPT,
                      "%s answered HTTP %ld, but no JSON-RPC (%.60s): is it a "
                      "node's API? See [api] listen in its INI",
                      c->endpoint, c->http_status, why);
}

/* A request that is refused before JSON-RPC gets one line of plain text.
 * Returns its length, or 0 if the body is something else. */
static int refusal_length(const struct vt_client *c, struct vt_view body)
{
    size_t len = 0;

    while (len < body.len && len < 240 && body.ptr[len] >= ' ' &&
           body.ptr[len] <= '~' && body.ptr[len] != '<') {
        len++;
    }
    return c->http_status >= 400 && len + 1 == body.len && body.ptr[len] == '\n'
               ? (int)len
               : 0;
}

/* The node says no: keep its words. */
static vt_status refused(struct vt_client *c, struct vt_json *answer,
                         struct vt_err *err)
{
    const char *message =
        vt_json_text_or(answer, "error.message", "refused without a reason");

    c->answer = answer;
    return vt_err_set(err, VT_E_DENIED, "%s", message);
}

static vt_status read_answer(struct vt_client *c, struct vt_view bytes,
                             struct vt_json **out, struct vt_err *err)
{
    struct vt_json *answer = NULL;
    struct vt_err why = VT_ERR_INIT;
    vt_status status = vt_json_parse(bytes, c->answer_max, &answer, &why);

    if (status == VT_E_NOMEM) {
        return vt_err_set(err, status, "no memory for a response");
    }
    if (status != VT_OK && refusal_length(c, bytes) > 0) {
        return vt_err_set(err, VT_E_CORRUPT, "%s answered HTTP %ld: %.*s",
                          c->endpoint, c->http_status, refusal_length(c, bytes),
                          (const char *)bytes.ptr);
    }
    if (status != VT_OK) {
        return not_rpc(c, why.text, err);
    }
    if (vt_json_is_object(vt_json_at(answer, "error"))) {
        return refused(c, answer, err);
    }
    if (vt_json_at(answer, "result") == NULL ||
        vt_json_u64_or(answer, "id", 0) != c->last_id) {
        vt_json_free(answer);
        return not_rpc(c, "neither a result nor an error for this call", err);
    }
    *out = vt_json_hold(vt_json_at(answer, "result"));
    vt_json_free(answer);
    return VT_OK;
}

vt_status vt_client_ask(struct vt_client *c, const char *method,
                        const struct vt_json *params, uint32_t wait_ms,
                        struct vt_json **out, struct vt_err *err)
{
    struct vt_buf request = VT_BUF_INIT(REQUEST_MAX);
    struct vt_buf answer;
    vt_status status = make_request(c, method, params, &request);

    vt_buf_init(&answer, c->answer_max);
    vt_json_free(c->answer);
    c->answer = NULL;
    if (status != VT_OK) {
        status = vt_err_set(err, status, "%s: cannot make the request: %s",
                            method, vt_status_text(status));
    } else {
        status = post_rpc(c, &request, wait_ms, &answer, err);
    }
    if (status == VT_OK) {
        status = read_answer(c, vt_buf_view(&answer), out, err);
    }
    vt_buf_fini(&request);
    vt_buf_fini(&answer);
    return status;
}

void vt_client_forgo_admin_token(struct vt_client *c)
{
    c->forgoes_admin_token = 1;
}

/* The name localhost may also lead to another user's server at [::1], so a
 * client that holds the token calls the address instead. */
static int take_admin_token(struct vt_client *c)
{
    const char *path = vt_json_text_or(c->answer, "error.data.token_file", "");
    struct vt_endpoint node = c->where;

    if (strncmp(node.url, LOCALHOST ":", strlen(LOCALHOST ":")) == 0) {
        (void)snprintf(node.url, sizeof node.url, "http://127.0.0.1%s",
                       c->where.url + strlen(LOCALHOST));
    }
    if (!vt_admin_token_read(path, &node, c->token)) {
        return 0;
    }
    c->where = node;
    return 1;
}

vt_status vt_client_call(struct vt_client *c, const char *method,
                         const struct vt_json *params, uint32_t wait_ms,
                         struct vt_json **out, struct vt_err *err)
{
    vt_status status = vt_client_ask(c, method, params, wait_ms, out, err);

    if (status == VT_E_DENIED && !c->forgoes_admin_token &&
        take_admin_token(c)) {
        status = vt_client_ask(c, method, params, wait_ms, out, err);
    }
    return status == VT_E_DENIED ? vt_client_follow(c, method, params, out, err)
                                 : status;
}

static vt_status make_batch(const char *method, struct vt_json *const *params,
                            size_t count, struct vt_buf *out)
{
    struct vt_json_maker m;
    struct vt_json *request = NULL;
    vt_status status;

    vt_json_begin_array(&m);
    for (size_t i = 0; i < count; i++) {
        vt_json_open_object(&m, NULL);
        vt_json_put_text(&m, "jsonrpc", "2.0");
        vt_json_put_u64(&m, "id", i);
        vt_json_put_text(&m, "method", method);
        vt_json_put(&m, "params", params[i]);
        vt_json_close(&m);
    }
    status = vt_json_end(&m, &request);
    if (status == VT_OK) {
        status = vt_json_print(request, 0, out);
    }
    vt_json_free(request);
    return status;
}

vt_status vt_client_batch(struct vt_client *c, const char *method,
                          struct vt_json *const *params, size_t count,
                          struct vt_json **out, struct vt_err *err)
{
    struct vt_buf request = VT_BUF_INIT(REQUEST_MAX);
    struct vt_buf answer;
    struct vt_err why = VT_ERR_INIT;
    vt_status status = make_batch(method, params, count, &request);

    vt_buf_init(&answer, c->answer_max);
    status = status != VT_OK
                 ? vt_err_set(err, status, "%s: cannot make the request: %s",
                              method, vt_status_text(status))
                 : post_rpc(c, &request, 0, &answer, err);
    if (status == VT_OK) {
        status = vt_json_parse(vt_buf_view(&answer), c->answer_max, out, &why);
        if (status != VT_OK) {
            status = not_rpc(c, why.text, err);
        } else if (!vt_json_is_array(*out)) {
            vt_json_free(*out);
            *out = NULL;
            status = not_rpc(c, "the request was a batch", err);
        }
    }
    vt_buf_fini(&request);
    vt_buf_fini(&answer);
    return status;
}
