/* SPDX-License-Identifier: Apache-2.0
 *
 * service_api.c - see service_api.h.
 */
#include "conform/service_api.h"

#include "base/bytes.h"
#include "base/status.h"
#include "plugin/service_check.h"

#include <inttypes.h>
#include <time.h>

#define ERROR_DENIED (-32005)
#define BLOCKING_MS 2000u

/* Returns the mock with its lock held. */
static struct vt_mock_api *enter(const struct vt_sv_api *abi, uint64_t request)
{
    struct vt_mock_api *api = (struct vt_mock_api *)(uintptr_t)abi;

    VT_EXPECT(api->t, !api->is_destroyed, "uses the API after destroy");
    (void)pthread_mutex_lock(&api->lock);
    VT_EXPECT(api->t, request <= api->last_id,
              "names request %" PRIu64 ", which it never received", request);
    return api;
}

static vt_status call(const struct vt_sv_api *abi, uint64_t request,
                      const char *method, struct vt_view params, uint64_t tag)
{
    struct vt_mock_api *api = enter(abi, request);
    struct vt_json *json = NULL;
    vt_status status = vt_service_call_parse(method, params, &json);

    vt_json_free(json);
    VT_EXPECT(api->t, api->table->complete != NULL,
              "makes a call, but its table lacks complete");
    if (api->is_closed) {
        status = VT_E_STATE;
    } else if (api->call_count == VT_SV_OPEN_MAX) {
        status = VT_E_LIMIT;
    } else if (status == VT_OK) {
        api->tags[api->call_count++] = tag;
    }
    (void)pthread_mutex_unlock(&api->lock);
    return status;
}

static vt_status respond(const struct vt_sv_api *abi, uint64_t request,
                         const struct vt_sv_response *response)
{
    struct vt_mock_api *api = enter(abi, request);
    vt_status status = VT_OK;

    VT_EXPECT(api->t, VT_HAS(struct vt_sv_response, response, reserved),
              "the size of its response is too small");
    if (api->is_closed) {
        status = VT_E_STATE;
    } else if (response->body.len > VT_SV_BODY_MAX) {
        status = VT_E_LIMIT;
    } else if (request == api->last_id && api->open != NULL) {
        const char *defect = vt_service_response_defect(api->open, response);

        VT_EXPECT(api->t, defect == NULL, "its response to %s: %s",
                  api->open->name, defect);
        api->open = NULL;
    }
    (void)pthread_mutex_unlock(&api->lock);
    return status;
}

static void complete_calls(struct vt_mock_api *api)
{
    const struct vt_sv_response refusal = {
        .size = VT_UPTO(struct vt_sv_response, reserved),
        .error = ERROR_DENIED,
        .message = "the \"conformance\" host has no chain"};
    uint64_t tags[VT_SV_OPEN_MAX];
    uint32_t count;

    (void)pthread_mutex_lock(&api->lock);
    count = api->call_count;
    memcpy(tags, api->tags, count * sizeof *tags);
    api->call_count = 0;
    (void)pthread_mutex_unlock(&api->lock);
    while (count > 0) { /* A node promises no order. */
        api->table->complete(api->sv, tags[--count], &refusal);
    }
}

static int is_open(struct vt_mock_api *api)
{
    int result;

    (void)pthread_mutex_lock(&api->lock);
    result = api->open != NULL;
    (void)pthread_mutex_unlock(&api->lock);
    return result;
}

static void send_request(struct vt_mock_api *api, uint32_t index,
                         const char *input, int awaits)
{
    const struct timespec pause = {0, 200000};
    const struct vt_sv_endpoint *e =
        VT_AT(struct vt_sv_endpoint, api->table->endpoints, index);
    const uint64_t began_ms = vt_trial_own_ms();
    struct vt_sv_request request = {
        .size = VT_UPTO(struct vt_sv_request, body),
        .endpoint = index,
        .principal = "token test",
        .path = vt_view_str(e->kind == VT_SV_METHOD ? "" : e->name),
        .query = vt_view_str(e->kind == VT_SV_GET ? input : ""),
        .body = vt_view_str(e->kind == VT_SV_GET ? "" : input)};
    vt_status status;

    vt_trial_note(api->t, "%s with the input '%s'", e->name, input);
    (void)pthread_mutex_lock(&api->lock);
    request.id = ++api->last_id;
    api->open = e;
    (void)pthread_mutex_unlock(&api->lock);
    status = api->table->serve(api->sv, &request);
    VT_EXPECT(api->t, vt_trial_own_ms() < began_ms + BLOCKING_MS,
              "%s blocks the API's thread; respond from another one", e->name);
    while (status == VT_OK && awaits && is_open(api)) {
        VT_EXPECT(
            api->t, vt_trial_own_ms() < began_ms + vt_endpoint_timeout_ms(e),
            "%s does not respond to '%s' within its timeout", e->name, input);
        complete_calls(api);
        (void)nanosleep(&pause, NULL);
    }
    if (status == VT_OK && !awaits && api->table->cancel != NULL) {
        api->table->cancel(api->sv, request.id);
    }
}

void vt_mock_api_exercise(struct vt_mock_api *api, int awaits)
{
    static const char *const inputs[][2] = {
        /* for a method, and for a route */
        {"[]", ""},
        {"{}", "a=1&b=2"},
        {"[null,-1,1e300,\"\\\"%s\",[[]]]", "%&==%zz%00"},
        {"{\"\":{\"chain\":false}}", "{[,"}};

    for (uint32_t i = 0; api->table != NULL && i < api->table->endpoints.count;
         i++) {
        const int is_route =
            VT_AT(struct vt_sv_endpoint, api->table->endpoints, i)->kind !=
            VT_SV_METHOD;

        for (size_t k = 0; k < sizeof inputs / sizeof *inputs; k++) {
            send_request(api, i, inputs[k][is_route], awaits);
        }
    }
}

void vt_mock_api_start(struct vt_mock_api *api, struct vt_trial *t,
                       struct vt_sv *sv)
{
    const struct vt_extension *table = t->module->extension;
    struct vt_err err = VT_ERR_INIT;

    if (table->start == NULL) {
        return;
    }
    VT_EXPECT(t, vt_endpoints_check(table->endpoints, &err) == VT_OK, "%s",
              err.text);
    api->abi = (struct vt_sv_api){.size = VT_UPTO(struct vt_sv_api, respond),
                                  .chain = "main",
                                  .call = call,
                                  .respond = respond};
    api->t = t;
    api->table = table;
    api->sv = sv;
    (void)pthread_mutex_init(&api->lock, NULL);
    VT_EXPECT(t, table->start(sv, &api->abi, &err) == VT_OK, "start: %s",
              err.text);
}

void vt_mock_api_stop(struct vt_mock_api *api)
{
    if (api->table != NULL) {
        (void)pthread_mutex_lock(&api->lock);
        api->is_closed = 1;
        (void)pthread_mutex_unlock(&api->lock);
        complete_calls(api);
    }
}
