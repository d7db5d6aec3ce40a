/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - JSON-RPC 2.0: a request is one call or a batch of them; each is
 * answered when its answer is there, the request when all are. Reading it is
 * in rpc_read.c.
 */
#include "api/rpc.h"

#include "api/own/own.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/utf8.h"
#include "plugin/host.h"

#include <event2/event.h>

#include <stdarg.h>
#include <stdio.h>

#define SHORT_ANSWER_MAX 4096u

/* ---- the answer to a request --------------------------------------------- */

void vt_batch_finish(struct vt_batch *batch)
{
    struct vt_rpc *rpc = batch->rpc;

    if (batch->is_reading || !vt_list_empty(&batch->calls)) {
        return;
    }
    vt_list_remove(&batch->list);
    rpc->held_bytes -= batch->out.len;
    if (batch->receiver != NULL) {
        vt_free(batch);
        return;
    }
    if (batch->out.len == 0) { /* notifications only */
        vt_http_answer(batch->http, 204, "", &batch->out);
    } else {
        if (batch->is_array) {
            (void)vt_buf_put_u8(&batch->out, ']');
        }
        (void)vt_buf_put_u8(&batch->out, '\n');
        vt_http_answer(batch->http, 200, "application/json", &batch->out);
    }
    vt_free(batch);
}

static void batch_append(struct vt_batch *batch, struct vt_view answer)
{
    if (batch->is_array) {
        (void)vt_buf_put_u8(&batch->out, batch->out.len == 0 ? '[' : ',');
    }
    (void)vt_buf_put(&batch->out, answer.ptr, answer.len);
}

/* May an answer of that size be kept until its request is complete? */
static int has_room(const struct vt_batch *batch, size_t len)
{
    struct vt_rpc *rpc = batch->rpc;
    size_t held = len;

    if (batch->out.len + len + 8 > VT_API_ANSWER_MAX) {
        return 0;
    }
    if (len <= SHORT_ANSWER_MAX ||
        vt_http_has_room(batch->http, rpc->held_bytes + len,
                         rpc->held_bytes + len)) {
        return 1;
    }
    VT_LIST_FOR (item, &rpc->batches) {
        const struct vt_batch *other =
            VT_CONTAINER(item, struct vt_batch, list);

        held += other->claimant.key == batch->claimant.key ? other->out.len : 0;
    }
    return vt_http_has_room(batch->http, held, rpc->held_bytes + len);
}

/* ---- calls --------------------------------------------------------------- */

static void call_free(struct vt_call *call)
{
    vt_list_remove(&call->list);
    call->batch->calls_open--;
    vt_heap_remove(&call->batch->rpc->deadlines, &call->deadline);
    if (call->hop != NULL) {
        call->hop->tell = NULL;
        vt_hop_forget(call->hop);
    }
    if (call->on_end != NULL) {
        call->on_end(call->ctx);
    }
    vt_json_free(call->id);
    vt_free(call);
}

void vt_call_begin(struct vt_call *call, struct vt_json_maker *m)
{
    vt_json_begin(m);
    vt_json_put_text(m, "jsonrpc", "2.0");
    if (call->id == NULL) {
        vt_json_put_null(m, "id");
    } else {
        vt_json_put(m, "id", call->id);
    }
}

void vt_call_begin_object(struct vt_call *call, struct vt_json_maker *m)
{
    vt_call_begin(call, m);
    vt_json_open_object(m, "result");
}

void vt_call_begin_array(struct vt_call *call, struct vt_json_maker *m)
{
    vt_call_begin(call, m);
    vt_json_open_array(m, "result");
}

/* An error may quote bytes of the request, or cut a long name within a
 * character. Such text is not valid in JSON and would hide the error's code. */
static void put_error_text(struct vt_json_maker *m, const char *key,
                           const char *text)
{
    char clean[2 * VT_API_MESSAGE_MAX];

    vt_utf8_clean(vt_view_str(text), clean, sizeof clean);
    vt_json_put_text(m, key, clean);
}

void vt_call_begin_error(struct vt_call *call, struct vt_json_maker *m,
                         int32_t code, const char *message)
{
    vt_call_begin(call, m);
    vt_json_open_object(m, "error");
    vt_json_put_i64(m, "code", code);
    put_error_text(m, "message", message);
    vt_metric_add(call->batch->rpc->metric_errors, 1);
}

void vt_call_begin_fail(struct vt_call *call, struct vt_json_maker *m,
                        enum vt_rpc_code code, const char *message)
{
    vt_call_begin_error(call, m, code, message);
    vt_json_open_object(m, "data");
}

/* A notification is never answered, not even with an error. */
static int is_silent(const struct vt_call *call)
{
    return call->id == NULL;
}

/* Prints json and makes it the answer, with `result` as a last member unless
 * that is empty. Returns VT_OK, else nothing was done. */
static vt_status deliver(struct vt_call *call, const struct vt_json *json,
                         struct vt_view result)
{
    struct vt_batch *batch = call->batch;
    struct vt_buf text = VT_BUF_INIT(VT_API_ANSWER_MAX);
    vt_status status = vt_json_print(json, 0, &text);

    if (status == VT_OK && result.len > 0) {
        text.len--; /* the closing brace */
        (void)vt_buf_printf(&text, ",\"result\":");
        (void)vt_buf_put(&text, result.ptr, result.len);
        status = vt_buf_put_u8(&text, '}');
    }
    if (status == VT_OK && !has_room(batch, text.len)) {
        status = VT_E_LIMIT;
    }
    if (status == VT_OK) {
        batch->rpc->held_bytes -= batch->out.len;
        batch_append(batch, vt_buf_view(&text));
        batch->rpc->held_bytes += batch->out.len;
    }
    vt_buf_fini(&text);
    return status;
}

/* Fits always: a few are kept free for it. */
static void deliver_trouble(struct vt_call *call, vt_status status)
{
    struct vt_json_maker m;
    struct vt_json *json = NULL;

    vt_call_begin(call, &m);
    vt_json_open_object(&m, "error");
    vt_json_put_i64(&m, "code",
                    status == VT_E_DENIED  ? VT_RPC_DENIED
                    : status == VT_E_LIMIT ? VT_RPC_BUSY
                                           : VT_RPC_INTERNAL);
    vt_json_put_text(
        &m, "message",
        status == VT_E_DENIED  ? "a signed-in account cannot have this result; "
                                 "that needs the right read"
        : status == VT_E_LIMIT ? "the response is too large, or too many large "
                                 "responses are queued; request fewer items"
                               : "the response cannot be built");
    vt_json_close(&m);
    if (vt_json_end(&m, &json) == VT_OK) {
        (void)deliver(call, json, vt_view_of(NULL, 0));
        vt_json_free(json);
    }
}

static void end_with(struct vt_call *call, struct vt_json_maker *m,
                     struct vt_view result)
{
    struct vt_batch *batch = call->batch;
    struct vt_json *json = NULL;
    vt_status status = vt_json_end(m, &json);

    if (status == VT_OK) {
        status = vt_own_trim_response(call, &json);
    }
    if (batch->receiver != NULL) {
        batch->receiver(batch->receiver_ctx, status == VT_OK ? json : NULL,
                        result);
    } else if (!is_silent(call)) {
        if (status == VT_OK) {
            status = deliver(call, json, result);
        }
        if (status != VT_OK) {
            deliver_trouble(call, status);
        }
    }
    vt_json_free(json);
    call_free(call);
    vt_batch_finish(batch);
}

void vt_call_end(struct vt_call *call, struct vt_json_maker *m)
{
    end_with(call, m, vt_view_of(NULL, 0));
}

void vt_call_end_printed(struct vt_call *call, struct vt_view result)
{
    struct vt_json_maker m;

    vt_call_begin(call, &m);
    end_with(call, &m, result);
}

void vt_call_fail(struct vt_call *call, enum vt_rpc_code code, const char *fmt,
                  ...)
{
    struct vt_json_maker m;
    char message[VT_API_MESSAGE_MAX];
    va_list list;

    va_start(list, fmt);
    (void)vsnprintf(message, sizeof message, fmt, list);
    va_end(list);
    vt_call_begin_fail(call, &m, code, message);
    vt_call_end(call, &m);
}

void vt_call_fail_param(struct vt_call *call, const char *name,
                        const char *allowed, const char *message)
{
    struct vt_json_maker m;
    char path[96];

    (void)snprintf(path, sizeof path, "params%s%.60s",
                   name[0] == '\0' ? "" : ".", name);
    vt_call_begin_fail(call, &m, VT_RPC_PARAMS, message);
    put_error_text(&m, "path", path);
    vt_json_put_text(&m, "allowed", allowed);
    vt_call_end(call, &m);
}

void vt_call_fail_no_chain(struct vt_call *call, const char *name)
{
    if (vt_caller_meets_outage(&call->batch->caller, name)) {
        vt_call_fail(call, VT_RPC_BUSY,
                     "the chain '%.40s' " VT_CHAIN_OUTAGE_TEXT, name);
        return;
    }
    vt_call_fail(
        call, VT_RPC_NOT_FOUND,
        "this node has no chain '%.40s'; chain.list names those it has%s", name,
        call->batch->caller.is_trusted ? ""
                                       : " (a chain with an allowlist needs a "
                                         "token or client certificate with "
                                         "rights on it)");
}

static void ask_for_admin_token(struct vt_call *call, const char *path)
{
    char message[VT_API_MESSAGE_MAX];
    struct vt_json_maker m;

    (void)snprintf(message, sizeof message,
                   "the call needs the right administer; run it as the node's "
                   "user with --token-file %.150s, or use a token from "
                   "`vtchain access token`",
                   path);
    vt_call_begin_fail(call, &m, VT_RPC_DENIED, message);
    put_error_text(&m, "token_file", path);
    vt_call_end(call, &m);
}

int vt_call_require(struct vt_call *call, uint32_t right, const char *chain)
{
    const char *principal = call->batch->caller.principal;
    const char *admin_token = call->batch->rpc->auth->admin_token.path;

    if ((vt_caller_rights(&call->batch->caller, chain) & right) != 0) {
        return 1;
    }
    if (call->batch->receiver != NULL) {
        vt_call_fail(call, VT_RPC_DENIED, "%s lacks the right %s:%s",
                     principal[0] == '\0' ? "an anonymous client" : principal,
                     chain, vt_right_name(right));
        return 0;
    }
    if (call->batch->caller.is_trusted && admin_token[0] != '\0') {
        ask_for_admin_token(call, admin_token);
        return 0;
    }
    vt_call_fail(call, VT_RPC_DENIED,
                 "the call needs a token or client certificate with the right "
                 "%s:%s",
                 chain, vt_right_name(right));
    return 0;
}

/* ---- waiting for a chain ------------------------------------------------- */

static void set_clock(struct vt_rpc *rpc)
{
    const struct vt_heap_item *top = vt_heap_top(&rpc->deadlines);
    uint64_t now = vt_clock_mono_ns();
    uint64_t left = top == NULL || top->at <= now ? 0 : top->at - now;
    struct timeval tv = {(time_t)(left / 1000000000u),
                         (suseconds_t)(left % 1000000000u / 1000u)};

    if (top != NULL) {
        (void)event_add(rpc->deadline, &tv);
    }
}

/* A call that stays open mostly waits for a chain. */
static bool has_share(struct vt_rpc *rpc, struct vt_claimant claimant)
{
    const size_t used = rpc->node->hops.count;
    size_t held = 0;

    if (vt_has_share(claimant.rank, used, used, VT_API_HOPS_MAX)) {
        return true;
    }
    VT_LIST_FOR (item, &rpc->batches) {
        const struct vt_batch *batch =
            VT_CONTAINER(item, struct vt_batch, list);

        held += batch->claimant.key == claimant.key ? batch->calls_open : 0;
    }
    return vt_has_share(claimant.rank, held, used, VT_API_HOPS_MAX);
}

void vt_call_send(struct vt_call *call, struct vt_api_chain *chain,
                  struct vt_hop *job, size_t size)
{
    struct vt_rpc *rpc = call->batch->rpc;
    uint64_t at = vt_clock_mono_ns() + (uint64_t)call->timeout_ms * 1000000;

    job->chain = chain;
    job->call = call;
    job->holder = &call->hop;
    job->turn.claimant = call->batch->claimant;
    job->is_excess = !has_share(rpc, call->batch->claimant);
    if (vt_hop_send(&chain->route, job, size) != VT_OK ||
        vt_heap_put(&rpc->deadlines, &call->deadline, at) != VT_OK) {
        vt_call_fail(
            call, VT_RPC_BUSY,
            "this node is busy: too many requests to chain %s are pending",
            chain->name);
    } else if (vt_heap_top(&rpc->deadlines) == &call->deadline) {
        set_clock(rpc);
    }
}

void vt_calls_cancel(struct vt_turns *turns)
{
    while (!vt_list_empty(&turns->waiting)) {
        vt_call_fail(
            VT_CONTAINER(turns->waiting.next, struct vt_hop, turn.list)->call,
            VT_RPC_BUSY, "this node left the chain");
    }
}

static void time_over(struct vt_call *call)
{
    if (call->on_timeout != NULL) {
        call->on_timeout(call);
    } else {
        vt_call_fail(call, VT_RPC_TIME_OVER,
                     "chain %s did not respond in time; it hangs or is busy",
                     call->hop->chain->name);
    }
}

void vt_rpc_on_clock(struct vt_rpc *rpc)
{
    uint64_t now = vt_clock_mono_ns();
    struct vt_heap_item *top;

    while ((top = vt_heap_top(&rpc->deadlines)) != NULL && top->at <= now) {
        time_over(VT_CONTAINER(top, struct vt_call, deadline));
    }
    set_clock(rpc);
}

void vt_rpc_stop(struct vt_rpc *rpc)
{
    while (!vt_list_empty(&rpc->batches)) {
        struct vt_batch *batch =
            VT_CONTAINER(rpc->batches.next, struct vt_batch, list);

        vt_call_fail(VT_CONTAINER(batch->calls.next, struct vt_call, list),
                     VT_RPC_BUSY, "the node is stopping");
    }
}
