/* SPDX-License-Identifier: Apache-2.0
 *
 * transport.c - calls, retries and failover among the nodes of one chain.
 */
#include "client.h"

#include "api/codes.h"
#include "base/utf8.h"

#include <errno.h>
#include <stdatomic.h>
#include <time.h>

#define BACKOFF_FIRST_MS 100u
#define BACKOFF_MAX_MS 2000u

static void fail_rpc(const struct sdk_connection *c, vtc_error *error)
{
    const struct vt_json *answer = vt_client_error(c->http);
    const char *message = vt_json_text_or(answer, "message", "");
    int64_t code = 0;

    (void)vt_json_get_i64(answer, "code", &code, NULL);
    switch (code) {
    case VT_RPC_REFUSED:
        sdk_fail(error, VTC_REJECTED, "%s", message);
        vt_utf8_clean(vt_view_str(vt_json_text_or(answer, "data.code", "")),
                      error->code, sizeof error->code);
        break;
    case VT_RPC_DENIED:
        sdk_fail(error, VTC_ACCESS, "%s", message);
        vt_utf8_clean(vt_view_str(vt_json_text_or(answer, "data.reason", "")),
                      error->reason, sizeof error->reason);
        error->rpc_code = VT_RPC_DENIED;
        break;
    case VT_RPC_BUSY:
    case VT_RPC_TIME_OVER:
    case VT_RPC_HALTED:
    case VT_RPC_INTERNAL:
        sdk_fail(error, VTC_UNAVAILABLE, "%s: %s", c->node->args.endpoint,
                 message);
        break;
    default:
        sdk_fail(error, VTC_RPC, "%s", message);
        error->rpc_code = (int)code;
    }
}

void sdk_fail_request(const struct sdk_connection *c, vt_status status,
                      const struct vt_err *why, vtc_error *error)
{
    const long http = vt_client_http_status(c->http);
    const int is_refused =
        http > 200 && http < 500 && http != 408 && http != 429;

    if (status == VT_E_INVALID || status == VT_E_LIMIT) {
        sdk_fail_status(error, VTC_INPUT, status, why);
    } else if (status == VT_E_DENIED && http == 200) {
        fail_rpc(c, error);
    } else if (is_refused || vt_client_certificate_failed(c->http)) {
        sdk_fail_status(error, VTC_ACCESS, status, why);
    } else {
        sdk_fail_status(error, VTC_UNAVAILABLE, status, why);
    }
}

int sdk_takes_chain(const char *method)
{
    const char *const *name = sdk_node_methods;

    while (*name != NULL && strcmp(*name, method) != 0) {
        name++;
    }
    return *name == NULL;
}

struct call {
    const char *method;
    const struct vt_json *params;
    struct vt_json *result;
};

static void make_call(struct sdk_connection *c, void *context, vtc_error *error)
{
    struct call *call = context;
    struct vt_err why = VT_ERR_INIT;
    SDK_JSON params = NULL;
    struct vt_json_maker m;
    vt_status status;

    vt_json_begin(&m);
    if (sdk_takes_chain(call->method)) {
        vt_json_put_text(&m, "chain", c->client->chain);
    }
    vt_json_put_members(&m, call->params);
    params = sdk_end(&m, error);
    if (params == NULL) {
        return;
    }
    status =
        vt_client_call(c->http, call->method, params, 0, &call->result, &why);
    if (status != VT_OK) {
        sdk_fail_request(c, status, &why, error);
    }
}

struct vt_json *sdk_call_with(struct sdk_connection *connection,
                              const char *method, const struct vt_json *params,
                              vtc_error *error)
{
    struct call call = {method, params, NULL};

    make_call(connection, &call, error);
    return call.result;
}

struct vt_json *sdk_call(struct sdk_connection *connection, const char *method,
                         vtc_error *error, const char *format, ...)
{
    SDK_JSON params = NULL;

    SDK_FORMAT_ARGUMENTS(params, error, format);
    return sdk_call_with(connection, method, params, error);
}

struct vt_json *sdk_rpc(vtc_client *client, const char *method,
                        const struct vt_json *params, vtc_error *error)
{
    struct call call = {method, params, NULL};

    if (!vt_json_is_object(params)) {
        sdk_fail(error, VTC_INPUT, "the parameters must be an object");
    }
    if (sdk_given(client, "the client", error) &&
        sdk_given(method, "the method", error)) {
        sdk_run(client, sdk_use_of(method), 0, make_call, &call, error);
    }
    return call.result;
}

vtc_value *vtc_rpc(vtc_client *client, const char *method, vtc_error *error,
                   const char *format, ...)
{
    SDK_JSON params = NULL;

    SDK_FORMAT_ARGUMENTS(params, error, format);
    return sdk_owned(sdk_rpc(client, method, params, error));
}

/* ---- retries ------------------------------------------------------------- */

struct run {
    vtc_client *client;
    sdk_task *task;
    void *context;
    int must_check;
    size_t first, refusals;
    uint8_t has_refused[SDK_NODES_MAX];
    vtc_error missing, refusal, failure;
    int is_any_healthy; /* in the current round */
};

static void run_on(struct run *run, struct sdk_node *node, vtc_error *error)
{
    vtc_client *client = run->client;
    struct sdk_connection c = {client, node, NULL};
    struct vt_err why = VT_ERR_INIT;

    (void)pthread_mutex_lock(&client->lock);
    if (node->idle_count > 0) {
        c.http = node->idle[--node->idle_count];
    }
    (void)pthread_mutex_unlock(&client->lock);
    if (c.http == NULL && !sdk_check(vt_client_new(&node->args, &c.http, &why),
                                     VTC_ACCESS, &why, error)) {
        return;
    }
    if (run->must_check) {
        sdk_check_health(&c, error);
    }
    if (sdk_ok(error)) {
        run->is_any_healthy = 1;
        run->task(&c, run->context, error);
    }
    (void)pthread_mutex_lock(&client->lock);
    if (node->idle_count < SDK_IDLE_MAX) {
        node->idle[node->idle_count++] = c.http;
        c.http = NULL;
    }
    (void)pthread_mutex_unlock(&client->lock);
    vt_client_free(c.http);
}

/* These two return 1 if the answer is final. It may be *error. */
static int ask_node(struct run *run, size_t index, vtc_error *error)
{
    vtc_client *client = run->client;
    vtc_error tried = {0};

    run_on(run, &client->nodes[index], &tried);
    if (tried.kind == VTC_UNAVAILABLE) {
        run->failure = tried;
    } else if (tried.kind == VTC_ACCESS) {
        run->refusal = tried;
        run->has_refused[index] = 1;
        run->refusals++;
    } else if (tried.rpc_code == VT_RPC_NOT_FOUND ||
               tried.rpc_code == VT_RPC_ELSEWHERE ||
               tried.rpc_code == VT_RPC_PRUNED) {
        run->missing = tried;
    } else {
        /* A long task must not undo a choice that was made meanwhile. */
        (void)atomic_compare_exchange_strong(&client->current, &run->first,
                                             index);
        *error = tried;
        return 1;
    }
    if (client->node_count > 1 || sdk_ok(&run->missing)) {
        sdk_forget_health(client, &client->nodes[index]);
    }
    return 0;
}

static int run_round(struct run *run, vtc_error *error)
{
    const size_t count = run->client->node_count;

    run->is_any_healthy = 0;
    for (size_t i = 0; i < count; i++) {
        const size_t index = (run->first + i) % count;

        if (!run->has_refused[index] && ask_node(run, index, error)) {
            return 1;
        }
    }
    return 0;
}

uint64_t sdk_now_ms(void)
{
    struct timespec now;

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

void sdk_sleep(uint32_t ms)
{
    struct timespec left = {(time_t)(ms / 1000), (long)(ms % 1000) * 1000000};

    while (nanosleep(&left, &left) != 0 && errno == EINTR) {
    }
}

/* A node that is no coordinator is not at fault while one that may be is down.
 */
static int is_refusal_decisive(const struct run *run)
{
    return run->refusals > 0 &&
           (run->refusals == run->client->node_count || sdk_ok(&run->failure) ||
            strcmp(run->refusal.reason, "no_statements") != 0);
}

void sdk_run(vtc_client *client, enum sdk_use use, uint32_t timeout_ms,
             sdk_task *task, void *context, vtc_error *error)
{
    const uint64_t deadline =
        sdk_now_ms() + (timeout_ms == 0 ? client->timeout_ms : timeout_ms);
    const int is_direct = client->node_count == 1 && use == SDK_ANY;
    struct run run = {.client = client,
                      .task = task,
                      .context = context,
                      .must_check = !client->allows_stale && !is_direct,
                      .first = client->current};
    uint32_t pause = BACKOFF_FIRST_MS;

    while (sdk_ok(error) && !run_round(&run, error)) {
        uint16_t jitter = 0;

        if (!sdk_ok(&run.missing)) {
            *error = run.missing;
        } else if (use == SDK_ANY && run.must_check && !run.is_any_healthy) {
            run.must_check = 0;
        } else if (run.refusals == client->node_count ||
                   sdk_now_ms() >= deadline) {
            *error = is_refusal_decisive(&run) ? run.refusal : run.failure;
        } else {
            (void)vt_random(&jitter, sizeof jitter);
            sdk_sleep(pause - jitter % (pause / 2));
            pause = 2 * pause < BACKOFF_MAX_MS ? 2 * pause : BACKOFF_MAX_MS;
        }
    }
}

void sdk_leave(vtc_client *client, struct sdk_node *node)
{
    sdk_forget_health(client, node);
    client->current = (size_t)(node - client->nodes + 1) % client->node_count;
}
