/* SPDX-License-Identifier: Apache-2.0
 *
 * answers.c - calls to the node, and responses with Ethereum's error codes.
 */
#include "service.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RESPONSE_SIZE VT_UPTO(struct vt_sv_response, reserved)

/* The node's own codes; docs/api.md lists them. */
#define NODE_REFUSED (-32000)
#define NODE_BUSY (-32002)
#define NODE_PRUNED (-32007)

struct vt_view ethrpc_view(const char *text)
{
    return (struct vt_view){(const uint8_t *)text, strlen(text)};
}

void ethrpc_hex(const uint8_t *bytes, size_t len, char *out)
{
    static const char digits[] = "0123456789abcdef";

    *out++ = '0';
    *out++ = 'x';
    for (size_t i = 0; i < len; i++) {
        *out++ = digits[bytes[i] >> 4];
        *out++ = digits[bytes[i] & 15];
    }
    *out = '\0';
}

static json_t *parse(struct vt_view text)
{
    return text.len == 0 ? NULL
                         : json_loadb((const char *)text.ptr, text.len,
                                      JSON_DECODE_ANY, NULL);
}

json_t *ethrpc_first_param(const struct vt_sv_request *request)
{
    json_t *params = parse(request->body);
    json_t *first = json_incref(json_array_get(params, 0));

    json_decref(params);
    return first;
}

vt_status ethrpc_fail(const struct vt_sv *sv, uint64_t request, int32_t code,
                      const char *message)
{
    const struct vt_sv_response response = {
        .size = RESPONSE_SIZE, .error = code, .message = message};

    return sv->api->respond(sv->api, request, &response);
}

static vt_status respond_with(const struct vt_sv *sv, uint64_t request,
                              struct vt_sv_response response,
                              const json_t *body)
{
    char *text = json_dumps(body, JSON_COMPACT | JSON_ENCODE_ANY);
    vt_status status;

    if (text == NULL) {
        return ethrpc_fail(sv, request, ETHRPC_INTERNAL,
                           "the response cannot be built");
    }
    response.size = RESPONSE_SIZE;
    response.body = ethrpc_view(text);
    status = sv->api->respond(sv->api, request, &response);
    free(text);
    return status;
}

vt_status ethrpc_respond(const struct vt_sv *sv, uint64_t request,
                         const json_t *result)
{
    return respond_with(sv, request, (struct vt_sv_response){0}, result);
}

vt_status ethrpc_respond_text(const struct vt_sv *sv, uint64_t request,
                              const char *json)
{
    const struct vt_sv_response response = {.size = RESPONSE_SIZE,
                                            .body = ethrpc_view(json)};

    return sv->api->respond(sv->api, request, &response);
}

vt_status ethrpc_ask(const struct vt_sv *sv, const struct ethrpc_call *call,
                     const char *method, struct vt_view rest)
{
    const size_t size = strlen(sv->api->chain) + rest.len + sizeof "[\"\",]";
    struct ethrpc_call *kept = malloc(sizeof *kept);
    char *params = malloc(size);
    vt_status status = VT_E_NOMEM;

    if (kept != NULL && params != NULL) {
        *kept = *call;
        (void)snprintf(params, size, "[\"%s\"%s%.*s]", sv->api->chain,
                       rest.len > 0 ? "," : "", (int)rest.len,
                       (const char *)rest.ptr);
        status = sv->api->call(sv->api, call->request, method,
                               ethrpc_view(params), (uintptr_t)kept);
    }
    if (status != VT_OK) {
        free(kept);
    }
    free(params);
    return status;
}

static int32_t code_for_clients(int32_t code)
{
    switch (code) {
    case ETHRPC_PARAMS:
    case ETHRPC_INTERNAL:
        return code;
    case NODE_BUSY:
        return ETHRPC_LIMIT;
    case NODE_PRUNED:
        return ETHRPC_PRUNED;
    default:
        return ETHRPC_FAILED;
    }
}

/* Clients take any `data` for revert data, so the node's own is left out. */
static void pass_error(const struct vt_sv *sv, uint64_t request,
                       const struct vt_sv_response *error)
{
    json_t *data = error->error == NODE_REFUSED ? parse(error->body) : NULL;
    const json_t *output = json_object_get(data, "output");

    if (output != NULL) {
        (void)respond_with(sv, request,
                           (struct vt_sv_response){.error = ETHRPC_REVERTED,
                                                   .message = error->message},
                           output);
    } else {
        (void)ethrpc_fail(sv, request, code_for_clients(error->error),
                          error->message);
    }
    json_decref(data);
}

void ethrpc_complete(struct vt_sv *sv, uint64_t tag,
                     const struct vt_sv_response *response)
{
    struct ethrpc_call *call = (struct ethrpc_call *)(uintptr_t)tag;

    if (response->error != 0) {
        ethrpc_filter_refused(sv, call);
        pass_error(sv, call->request, response);
    } else if (call->finish != NULL) {
        json_t *result = parse(response->body);

        call->finish(sv, call, result);
        json_decref(result);
    } else if (sv->api->respond(sv->api, call->request, response) != VT_OK) {
        (void)ethrpc_fail(sv, call->request, ETHRPC_LIMIT,
                          "too many large responses are queued; try again");
    }
    free(call);
}
