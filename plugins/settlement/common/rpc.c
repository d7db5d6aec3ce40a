/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - JSON-RPC calls to an outside node.
 */
#include "rpc.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ANSWER_MAX (UINT32_C(64) << 20)
#define SECOND_NS UINT64_C(1000000000)
#define PAUSE_FIRST_S 2u
#define PAUSE_MAX_S 64u

vt_status outside_fail(struct vt_err *err, vt_status status, const char *format,
                       ...)
{
    va_list args;

    if (err == NULL) {
        return status;
    }
    va_start(args, format);
    (void)vsnprintf(err->text, sizeof err->text, format, args);
    va_end(args);
    /* The text may quote a node, and ends up in logs and on terminals. */
    for (char *c = err->text; *c != '\0'; c++) {
        if (*c < ' ' || *c > '~') {
            *c = '?';
        }
    }
    err->code = status;
    return status;
}

struct answer {
    char *text;
    size_t len;
};

static vt_status append(struct vt_sink *sink, const void *bytes, size_t len)
{
    struct answer *answer = sink->ctx;
    char *text = realloc(answer->text, answer->len + len + 1);

    if (text == NULL) {
        return VT_E_NOMEM;
    }
    if (len > 0) {
        memcpy(text + answer->len, bytes, len);
    }
    answer->text = text;
    answer->len += len;
    return VT_OK;
}

static vt_status post(const struct outside_rpc *rpc, const char *body,
                      uint32_t *http_status, json_t **out, struct vt_err *err)
{
    struct answer answer = {NULL, 0};
    struct vt_sink sink = {VT_UPTO(struct vt_sink, write), 0, &answer, append};
    const struct vt_net_request request = {
        .size = VT_UPTO(struct vt_net_request, body),
        .answer_max = ANSWER_MAX,
        .url = rpc->url,
        .type = "application/json",
        .body = {(const uint8_t *)body, strlen(body)}};
    const vt_status status =
        rpc->net->ask(rpc->host, &request, http_status, &sink, err);

    *out = status == VT_OK && answer.text != NULL
               ? json_loadb(answer.text, answer.len, 0, NULL)
               : NULL;
    free(answer.text);
    return status == VT_E_LIMIT ? VT_E_IO : status;
}

static vt_status take_result(struct outside_rpc *rpc, const char *method,
                             uint32_t http_status, const json_t *answer,
                             json_t **result, struct vt_err *err)
{
    const json_t *error = json_object_get(answer, "error");
    const char *message = json_string_value(json_object_get(error, "message"));

    if (message != NULL) {
        rpc->code = json_integer_value(json_object_get(error, "code"));
        return outside_fail(err, VT_E_DENIED,
                            "the outside node refused %s: %.180s", method,
                            message);
    }
    if (http_status == 401 || http_status == 403) {
        return outside_fail(err, VT_E_DENIED,
                            "the outside node refused the credentials (HTTP "
                            "%u); check them in the adapter's options",
                            http_status);
    }
    *result = json_incref(json_object_get(answer, "result"));
    return *result != NULL
               ? VT_OK
               : outside_fail(err, VT_E_IO,
                              "the answer to %s is not JSON-RPC (HTTP %u); "
                              "check the adapter's `url`",
                              method, http_status);
}

/* Returns 0 if the host has no clock. */
static uint64_t now_ns(const struct outside_rpc *rpc)
{
    const struct vt_svc_clock *clock = rpc->host->service(
        rpc->host, VT_SVC_CLOCK, VT_UPTO(struct vt_svc_clock, mono_ns));

    return clock == NULL ? 0 : clock->mono_ns(rpc->host);
}

/* A provider may limit only its costly methods, so the pause grows until the
 * method that it refused is answered. */
static void pace(struct outside_rpc *rpc, const char *method)
{
    if (rpc->http_status == OUTSIDE_THROTTLED) {
        const uint64_t now = now_ns(rpc);

        rpc->pause_s = rpc->pause_s == 0            ? PAUSE_FIRST_S
                       : rpc->pause_s < PAUSE_MAX_S ? 2 * rpc->pause_s
                                                    : PAUSE_MAX_S;
        rpc->resume_ns = now == 0 ? 0 : now + rpc->pause_s * SECOND_NS;
        (void)snprintf(rpc->throttled, sizeof rpc->throttled, "%s", method);
    } else if (rpc->http_status != 0 && strcmp(method, rpc->throttled) == 0) {
        rpc->pause_s = 0;
    }
}

int outside_is_throttled(const struct outside_rpc *rpc, const char *method)
{
    return rpc->resume_ns != 0 && strcmp(method, rpc->throttled) == 0 &&
           now_ns(rpc) < rpc->resume_ns + rpc->pause_s * SECOND_NS;
}

static vt_status fail_throttled(struct outside_rpc *rpc, struct vt_err *err)
{
    rpc->http_status = OUTSIDE_THROTTLED;
    return outside_fail(err, VT_E_IO,
                        "the outside node has had too many requests (HTTP 429 "
                        "for %s), so they pause for %" PRIu64
                        " s; if that lasts, use a node with a higher limit",
                        rpc->throttled, rpc->pause_s);
}

vt_status outside_call(struct outside_rpc *rpc, const char *method,
                       json_t *params, json_t **result, struct vt_err *err)
{
    json_t *request = json_pack("{s:s, s:i, s:s, s:o}", "jsonrpc", "2.0", "id",
                                1, "method", method, "params", params);
    char *body = json_dumps(request, JSON_COMPACT);
    json_t *answer = NULL;
    vt_status status;

    *result = NULL;
    rpc->code = 0;
    rpc->http_status = 0;
    if (body == NULL) {
        status = outside_fail(err, VT_E_NOMEM, "no memory for %s", method);
    } else if (rpc->resume_ns != 0 && now_ns(rpc) < rpc->resume_ns) {
        status = fail_throttled(rpc, err);
    } else {
        status = post(rpc, body, &rpc->http_status, &answer, err);
        pace(rpc, method);
    }
    if (status == VT_OK) {
        status = rpc->http_status == OUTSIDE_THROTTLED
                     ? fail_throttled(rpc, err)
                     : take_result(rpc, method, rpc->http_status, answer,
                                   result, err);
    }
    json_decref(answer);
    json_decref(request);
    free(body);
    return status;
}

static int digit_of(char c)
{
    return c >= '0' && c <= '9'   ? c - '0'
           : c >= 'a' && c <= 'f' ? c - 'a' + 10
           : c >= 'A' && c <= 'F' ? c - 'A' + 10
                                  : -1;
}

int outside_from_hex(const char *text, uint8_t *out, size_t len)
{
    if (text == NULL || strlen(text) != 2 * len) {
        return 0;
    }
    for (size_t i = 0; i < len; i++) {
        const int high = digit_of(text[2 * i]);
        const int low = digit_of(text[2 * i + 1]);

        if (high < 0 || low < 0) {
            return 0;
        }
        out[i] = (uint8_t)(high << 4 | low);
    }
    return 1;
}

void outside_to_hex(const uint8_t *bytes, size_t len, char *out)
{
    static const char digits[] = "0123456789abcdef";

    for (size_t i = 0; i < len; i++) {
        out[2 * i] = digits[bytes[i] >> 4];
        out[2 * i + 1] = digits[bytes[i] & 15];
    }
    out[2 * len] = '\0';
}
