/* SPDX-License-Identifier: Apache-2.0
 *
 * service_check.c - see service_check.h.
 */
#include "plugin/service_check.h"

#include "base/bytes.h"
#include "base/status.h"
#include "json/value.h"

#define WORD "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

static int is_name(const char *name, const char *alphabet)
{
    const size_t len = strspn(name, alphabet);

    return len > 0 && len <= VT_SV_NAME_MAX && name[len] == '\0';
}

static int is_method_object(const char *text)
{
    struct vt_json *json = NULL;
    const int is_valid =
        text != NULL &&
        vt_json_parse(vt_view_str(text), SIZE_MAX, &json, NULL) == VT_OK &&
        vt_json_at(json, "name") == NULL &&
        vt_json_is_array(vt_json_at(json, "params")) &&
        vt_json_is_object(vt_json_at(json, "result"));

    vt_json_free(json);
    return is_valid;
}

static const char *endpoint_defect(const struct vt_sv_endpoint *e)
{
    if (e->kind < VT_SV_METHOD || e->kind > VT_SV_POST || e->reserved != 0) {
        return "its kind is unknown, or a reserved member is not 0";
    }
    if (e->right != VT_SV_READ && e->right != VT_SV_SUBMIT &&
        e->right != VT_SV_SUBSCRIBE && e->right != VT_SV_ADMINISTER) {
        return "it must require exactly one right";
    }
    if (e->timeout_ms > VT_SV_TIMEOUT_MAX_MS) {
        return "its timeout must not exceed 120 seconds";
    }
    if (e->kind != VT_SV_METHOD) {
        return e->name[0] == '/' && is_name(e->name, WORD "/.-") &&
                       strcmp(e->name, VT_SERVICE_RPC_PATH) != 0
                   ? NULL
                   : "a path begins with a slash, has up to 64 of A-Z a-z 0-9 "
                     "_ / . - and is not " VT_SERVICE_RPC_PATH;
    }
    if (!is_name(e->name, WORD)) {
        return "names with a dot are reserved for the node; use 1 to 64 of A-Z "
               "a-z 0-9 _";
    }
    return is_method_object(e->openrpc)
               ? NULL
               : "openrpc must be a JSON object with params and result, and "
                 "without name";
}

vt_status vt_endpoints_check(struct vt_tab endpoints, struct vt_err *err)
{
    for (uint32_t i = 0; i < endpoints.count; i++) {
        const struct vt_sv_endpoint *e =
            VT_AT(struct vt_sv_endpoint, endpoints, i);
        const char *defect = endpoint_defect(e);

        for (uint32_t k = 0; k < i && defect == NULL; k++) {
            const struct vt_sv_endpoint *earlier =
                VT_AT(struct vt_sv_endpoint, endpoints, k);

            if (earlier->kind == e->kind &&
                strcmp(earlier->name, e->name) == 0) {
                defect = "it is declared twice";
            }
        }
        if (defect != NULL) {
            return vt_err_set(err, VT_E_INVALID, "endpoint '%.64s': %s",
                              e->name, defect);
        }
    }
    return VT_OK;
}

uint32_t vt_endpoint_timeout_ms(const struct vt_sv_endpoint *endpoint)
{
    return endpoint->timeout_ms == 0 ? VT_SV_TIMEOUT_MS : endpoint->timeout_ms;
}

vt_status vt_service_call_parse(const char *method, struct vt_view params,
                                struct vt_json **out)
{
    return method != NULL && is_name(method, WORD ".")
               ? vt_json_parse(params, VT_SV_BODY_MAX, out, NULL)
               : VT_E_INVALID;
}

static const char *http_defect(const struct vt_sv_response *r)
{
    const uint32_t class = r->http_status / 100;
    const char *type = r->media_type;

    if (r->http_status != 0 && class != 2 && class != 4 && class != 5) {
        return "the HTTP status is not 2xx, 4xx or 5xx";
    }
    if (r->http_status == 204 && (r->body.len > 0 || r->error != 0)) {
        return "the HTTP status 204 allows no body";
    }
    for (size_t i = 0; type != NULL && type[i] != '\0'; i++) {
        if (i == VT_MEDIA_TYPE_MAX || type[i] < ' ' || type[i] > '~') {
            return "the media type is too long or not printable ASCII";
        }
    }
    return NULL;
}

const char *vt_service_response_defect(const struct vt_sv_endpoint *endpoint,
                                       const struct vt_sv_response *response)
{
    struct vt_json *value = NULL;
    vt_status status;

    if (response->reserved != 0) {
        return "a reserved member is not 0";
    }
    if (response->error != 0 && response->message == NULL) {
        return "the error has no message";
    }
    if (endpoint->kind != VT_SV_METHOD) {
        return http_defect(response);
    }
    if (response->error != 0 && response->body.len == 0) {
        return NULL;
    }
    status = vt_json_parse_value(response->body, &value);
    vt_json_free(value);
    /* A result such as a call trace may be nested deeper than the parser
     * follows. It is sent as text, so it needs no parsing. */
    return status == VT_OK || (status == VT_E_LIMIT && response->error == 0)
               ? NULL
               : "the body is not one JSON value";
}
