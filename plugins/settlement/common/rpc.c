/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - JSON-RPC calls to an outside node.
 */
#include "rpc.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ANSWER_MAX (UINT32_C(64) << 20)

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

vt_status outside_call(struct outside_rpc *rpc, const char *method,
                       json_t *params, json_t **result, struct vt_err *err)
{
    json_t *request = json_pack("{s:s, s:i, s:s, s:o}", "jsonrpc", "2.0", "id",
                                1, "method", method, "params", params);
    char *body = json_dumps(request, JSON_COMPACT);
    json_t *answer = NULL;
    uint32_t http_status = 0;
    vt_status status =
        body == NULL ? outside_fail(err, VT_E_NOMEM, "no memory for %s", method)
                     : post(rpc, body, &http_status, &answer, err);

    *result = NULL;
    rpc->code = 0;
    rpc->http_status = http_status;
    if (status == VT_OK) {
        status = take_result(rpc, method, http_status, answer, result, err);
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
