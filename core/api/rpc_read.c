/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_read.c - a request from its bytes to the functions of its calls.
 */
#include "api/rpc_read.h"

#include "api/forked.h"
#include "api/methods.h"
#include "api/methods/far.h"
#include "api/methods/rpc_account.h"
#include "api/own/own.h"
#include "api/services/mount.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "json/value.h"
#include "plugin/host.h"

#include <stdio.h>

#define VT_API_BATCH_MAX 64u    /* calls in one request */
#define VT_API_VALUES_MAX 8192u /* JSON values in one request */
#define VT_API_ID_MAX 128u      /* bytes of a call's id */

vt_status vt_rpc_metrics(struct vt_rpc *rpc)
{
    char labels[64];

    rpc->metric_calls = vt_alloc_array(VT_METHOD_COUNT, sizeof(uint32_t));
    if (rpc->metric_calls == NULL) {
        return VT_E_NOMEM;
    }
    for (size_t i = 0; i < VT_METHOD_COUNT; i++) {
        (void)snprintf(labels, sizeof labels, "method=\"%s\"",
                       vt_methods[i].name);
        rpc->metric_calls[i] =
            vt_metric_counter("api_calls_total", labels, "Calls of JSON-RPC.");
    }
    rpc->metric_errors = vt_metric_counter("api_errors_total", NULL,
                                           "Calls that ended with an error.");
    return VT_OK;
}

static struct vt_call *call_new(struct vt_batch *batch,
                                const struct vt_json *id)
{
    struct vt_call *call = vt_alloc(sizeof *call);

    if (call != NULL) {
        call->batch = batch;
        call->node = batch->rpc->node;
        call->timeout_ms = VT_API_CALL_MS;
        call->id = vt_json_hold(id);
        vt_list_append(&batch->calls, &call->list);
        batch->calls_open++;
    }
    return call;
}

static const struct vt_method *find_method(const char *name, size_t *out_index)
{
    for (size_t i = 0; i < VT_METHOD_COUNT; i++) {
        if (strcmp(vt_methods[i].name, name) == 0) {
            *out_index = i;
            return &vt_methods[i];
        }
    }
    return NULL;
}

/* Text, number or null, and short: it is kept until the answer. */
static int is_good_id(const struct vt_json *id)
{
    const char *text = NULL;
    int flag = 0;

    if (vt_json_get_text(id, "", &text, NULL) == VT_OK) {
        return strlen(text) <= VT_API_ID_MAX;
    }
    return !vt_json_is_object(id) && !vt_json_is_array(id) &&
           vt_json_get_bool(id, "", &flag, NULL) != VT_OK;
}

static const char *bad_request(const struct vt_json *request)
{
    const char *text = NULL;

    if (!vt_json_is_object(request)) {
        return "a request is an object";
    }
    if (strcmp(vt_json_text_or(request, "jsonrpc", ""), "2.0") != 0) {
        return "'jsonrpc' must be \"2.0\"";
    }
    if (!is_good_id(vt_json_at(request, "id"))) {
        return "'id' must be a string of at most 128 bytes, a number or null";
    }
    if (vt_json_get_text(request, "method", &text, NULL) != VT_OK) {
        return "'method' must be a string";
    }
    return NULL;
}

/* Every call passes here, and only this function gives a method its chain.
 * Returns 0 if it answered the call. */
static int authorize(struct vt_call *call, struct vt_args *args)
{
    const struct vt_method *method = args->method;
    const struct vt_caller *caller = &call->batch->caller;
    const char *name = args->chain_name;
    struct vt_json_maker m;

    if (name != NULL) {
        const uint32_t rights = vt_caller_rights(caller, name);

        args->chain = vt_api_chain_find(call->node, name);
        if (args->chain == NULL || rights == 0) {
            vt_call_fail_no_chain(call, name);
            return 0;
        }
        return (rights & method->access) == 0 &&
                       (rights & (VT_RIGHT_OWN | VT_RIGHT_TAKE_OVER)) != 0
                   ? vt_own_admit(call, args, rights)
                   : vt_call_require(call, method->access, name);
    }
    if (method->access == VT_ACCESS_PUBLIC) {
        return 1;
    }
    if (method->access != VT_ACCESS_ALL_CHAINS) {
        vt_call_fail(call, VT_RPC_INTERNAL,
                     "%s does not declare who may call it", method->name);
        return 0;
    }
    if (vt_caller_reads_all(caller)) {
        return 1;
    }
    vt_call_begin_array(call, &m);
    vt_call_end(call, &m);
    return 0;
}

static void run_on_state(struct vt_call *call, struct vt_args *args)
{
    struct vt_snap snap;

    vt_api_snap(args->chain, &snap);
    if (snap.state == NULL) {
        vt_call_fail(call, VT_RPC_BUSY, "the chain is not open yet");
    } else {
        args->snap = &snap;
        args->method->fn(call, args);
        args->snap = NULL;
    }
    vt_api_snap_fini(&snap);
}

/* Any other answer might present an undone block as final. */
static int is_served_at_a_fork(const struct vt_method *method)
{
    return method->fn == vt_rpc_chain_status ||
           method->fn == vt_rpc_monitor_status ||
           method->fn == vt_rpc_monitor_findings ||
           method->access == VT_ACCESS_ADMINISTER;
}

static void run_method(struct vt_call *call, struct vt_args *args)
{
    struct vt_fork fork;

    if (args->chain != NULL && !is_served_at_a_fork(args->method) &&
        vt_fork_of_chain(args->chain->name, &fork)) {
        vt_call_fail_fork(call, args->chain->name, &fork);
        return;
    }
    /* What was last seen of a far chain tells its status and its fees; the rest
     * is asked. */
    if (args->chain != NULL && args->chain->far != NULL &&
        args->method->fn != vt_rpc_chain_status &&
        args->method->fn != vt_rpc_tx_fee) {
        vt_rpc_far(call, args);
    } else if (args->method->reads_state) {
        run_on_state(call, args);
    } else {
        args->method->fn(call, args);
    }
}

static void run_with_params(struct vt_call *call,
                            const struct vt_method *method,
                            const struct vt_json *params, int may_wait);

/* A call that waits until its subchain has applied the parent's decisions. */
struct postponed {
    struct vt_hop hop;
    const struct vt_method *method;
    struct vt_json *params;
    struct vt_catch_up_waiter waiter;
};

static void end_wait(struct vt_catch_up_waiter *waiter, int is_caught_up)
{
    (void)is_caught_up;
    vt_hop_return(&VT_CONTAINER(waiter, struct postponed, waiter)->hop);
}

static int begin_wait(struct vt_hop *hop)
{
    struct postponed *p = (struct postponed *)hop;

    p->waiter.done = end_wait;
    vt_chain_await_decisions(hop->chain->chain, &p->waiter);
    return 0;
}

static void resume(struct vt_hop *hop)
{
    const struct postponed *p = (struct postponed *)hop;

    vt_heap_remove(&hop->call->batch->rpc->deadlines, &hop->call->deadline);
    run_with_params(hop->call, p->method, p->params, 0);
}

static void release_params(struct vt_hop *hop)
{
    vt_json_free(((struct postponed *)hop)->params);
}

/* It comes before the rights, because a sign-in depends on the account's key.
 * A look at the status wakes no idle subchain. Returns 1 if it took the call.
 */
static int postpone(struct vt_call *call, const struct vt_args *args,
                    const struct vt_json *params)
{
    struct vt_api_chain *chain =
        args->chain_name == NULL || is_served_at_a_fork(args->method)
            ? NULL
            : vt_api_chain_find(call->node, args->chain_name);
    struct postponed job = {
        .hop = {.ask = begin_wait, .tell = resume, .release = release_params},
        .method = args->method};

    if (chain == NULL || chain->far != NULL ||
        !vt_chain_may_lack_decisions(chain->chain) ||
        (vt_caller_rights(&call->batch->caller, chain->name) == 0 &&
         !(call->batch->caller.is_signed_in &&
           vt_api_offers_own(call->node, chain->name)))) {
        return 0;
    }
    job.params = vt_json_hold(params);
    vt_call_send(call, chain, &job.hop, sizeof job);
    return 1;
}

static void run_with_params(struct vt_call *call,
                            const struct vt_method *method,
                            const struct vt_json *params, int may_wait)
{
    struct vt_args args = {.method = method};
    struct vt_json *named = NULL;
    struct vt_json *resolved = NULL;
    struct vt_param_error error;
    vt_status status = VT_OK;

    if (vt_json_is_array(params)) {
        status = vt_params_name(method, params, &named, &error);
        params = named;
    }
    if (status == VT_OK) {
        status = vt_args_read(method, vt_json_is_null(params) ? NULL : params,
                              &args, &error);
    }
    if (status == VT_E_INVALID) {
        vt_call_fail_param(call, error.name, error.allowed, error.message);
    } else if (status != VT_OK) {
        vt_call_fail(call, VT_RPC_INTERNAL, "no memory for the parameters");
    } else if (!(may_wait && postpone(call, &args, params)) &&
               authorize(call, &args) &&
               vt_args_name_accounts(call, &args, &resolved)) {
        run_method(call, &args);
    }
    vt_args_fini(&args);
    vt_json_free(resolved);
    vt_json_free(named);
}

static void run_call(struct vt_call *call, const char *name,
                     const struct vt_json *params)
{
    size_t index = 0;
    const struct vt_method *method = find_method(name, &index);

    /* The first call was counted with the request. */
    if (call->batch->calls_begun++ > 0 &&
        !vt_auth_charge(&call->batch->caller)) {
        vt_call_fail(call, VT_RPC_BUSY,
                     "the rate limit is exceeded; try again in a second");
        return;
    }
    if (method == NULL) {
        if (!vt_mounts_serve_method(call, name, params)) {
            vt_call_fail(call, VT_RPC_METHOD, "there is no method '%.60s'",
                         name);
        }
        return;
    }
    vt_metric_add(call->batch->rpc->metric_calls[index], 1);
    run_with_params(call, method, params, 1);
}

/* A broken request is answered with id null, as nobody knows its own. */
static void answer_broken(struct vt_batch *batch, enum vt_rpc_code code,
                          const char *why)
{
    struct vt_json_maker m;
    struct vt_json *null_id = NULL;
    struct vt_call *call;

    vt_json_begin_array(&m);
    vt_json_put_null(&m, NULL);
    if (vt_json_end(&m, &null_id) != VT_OK) {
        return;
    }
    call = call_new(batch, vt_json_item(null_id, 0));
    vt_json_free(null_id);
    if (call != NULL) {
        vt_call_fail(call, code, "%s", why);
    }
}

static void read_request(struct vt_batch *batch, const struct vt_json *request)
{
    const char *why = bad_request(request);
    struct vt_call *call;

    if (why != NULL) {
        answer_broken(batch, VT_RPC_REQUEST, why);
        return;
    }
    call = call_new(batch, vt_json_at(request, "id"));
    if (call != NULL) {
        run_call(call, vt_json_text_or(request, "method", ""),
                 vt_json_at(request, "params"));
    }
}

static void read_requests(struct vt_batch *batch, const struct vt_json *body)
{
    size_t count = vt_json_count(body);

    if (!vt_json_is_array(body)) {
        read_request(batch, body);
        return;
    }
    if (count == 0 || count > VT_API_BATCH_MAX) {
        answer_broken(batch, VT_RPC_REQUEST,
                      count == 0 ? "an empty batch"
                                 : "a batch has at most 64 requests; split it, "
                                   "or lower the client's batch size");
        return;
    }
    batch->is_array = 1;
    for (size_t i = 0; i < count; i++) {
        read_request(batch, vt_json_item(body, i));
    }
}

/* Values take much more room parsed than written. */
static int has_too_many_values(struct vt_view text)
{
    size_t count = 0;
    int in_text = 0;

    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.ptr[i];

        if (in_text) {
            i += c == '\\';
            in_text = c != '"';
        } else {
            in_text = c == '"';
            count += c == ',' || c == '[' || c == '{' || c == ':';
        }
    }
    return count > VT_API_VALUES_MAX;
}

static void read_json(struct vt_batch *batch, struct vt_view text)
{
    struct vt_json *body = NULL;
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    if (has_too_many_values(text)) {
        answer_broken(batch, VT_RPC_REQUEST, "more than 8192 JSON values");
        return;
    }
    status = vt_json_parse(text, text.len, &body, &err);
    if (status == VT_OK) {
        vt_hops_begin_burst(&batch->rpc->node->hops);
        read_requests(batch, body);
        vt_hops_end_burst(&batch->rpc->node->hops);
    } else if (status == VT_E_LIMIT) {
        answer_broken(batch, VT_RPC_REQUEST, err.text);
    } else if (vt_json_parse_value(text, &body) == VT_OK) {
        answer_broken(batch, VT_RPC_REQUEST, "a request is an object");
    } else {
        answer_broken(batch, VT_RPC_PARSE, err.text);
    }
    vt_json_free(body);
}

/* A body is often a file, which may have a byte-order mark or be UTF-16. */
static void read_body(struct vt_batch *batch)
{
    const struct vt_view raw = vt_http_body(batch->http);
    struct vt_buf text = VT_BUF_INIT(2 * raw.len);
    struct vt_err err = VT_ERR_INIT;

    if (raw.len >= 2 && (raw.ptr[0] == '{' || raw.ptr[0] == '[') &&
        raw.ptr[1] != '\0') {
        read_json(batch, raw); /* the usual call needs no copy */
    } else if (vt_text_decode("the request", raw, VT_TEXT_KEEP_LINE_ENDS, &text,
                              &err) == VT_OK) {
        read_json(batch, vt_buf_view(&text));
    } else {
        answer_broken(batch, VT_RPC_PARSE, err.text);
    }
    vt_buf_fini(&text);
}

static void on_gone(void *ctx)
{
    struct vt_batch *batch = ctx;

    batch->is_reading = 1; /* keep it until the last call is gone */
    while (!vt_list_empty(&batch->calls)) {
        struct vt_call *call =
            VT_CONTAINER(batch->calls.next, struct vt_call, list);

        vt_call_fail(call, VT_RPC_INTERNAL, "the client is gone");
    }
    batch->is_reading = 0;
    vt_batch_finish(batch);
}

static struct vt_batch *batch_new(struct vt_rpc *rpc,
                                  const struct vt_caller *caller)
{
    struct vt_batch *batch = vt_alloc(sizeof *batch);

    if (batch != NULL) {
        batch->rpc = rpc;
        batch->caller = *caller;
        batch->claimant = vt_caller_claimant(caller);
        batch->is_reading = 1;
        vt_list_init(&batch->calls);
        vt_buf_init(&batch->out, VT_API_ANSWER_MAX);
        vt_list_append(&rpc->batches, &batch->list);
    }
    return batch;
}

void vt_rpc_call(struct vt_rpc *rpc, const struct vt_caller *caller,
                 const char *method, const struct vt_json *params,
                 vt_rpc_receiver receiver, void *ctx)
{
    struct vt_batch *batch = batch_new(rpc, caller);
    struct vt_call *call;

    if (batch == NULL) {
        receiver(ctx, NULL, vt_view_of(NULL, 0));
        return;
    }
    batch->receiver = receiver;
    batch->receiver_ctx = ctx;
    call = call_new(batch, NULL);
    if (call == NULL) {
        receiver(ctx, NULL, vt_view_of(NULL, 0));
    } else {
        run_call(call, method, params);
    }
    batch->is_reading = 0;
    vt_batch_finish(batch);
}

void vt_rpc_on_call(struct vt_rpc *rpc, const struct vt_caller *caller,
                    struct vt_http_call *http, const struct vt_mount *mount)
{
    struct vt_batch *batch = batch_new(rpc, caller);

    if (batch == NULL) {
        vt_http_answer_text(http, 503, "no memory for a request");
        return;
    }
    batch->http = http;
    batch->mount = mount;
    vt_http_on_gone(http, on_gone, batch);
    read_body(batch);
    batch->is_reading = 0;
    vt_batch_finish(batch);
}
