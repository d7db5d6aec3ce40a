/* SPDX-License-Identifier: Apache-2.0
 *
 * answer.c - runs computed queries on the loop or on a chain's thread.
 */
#include "api/answer.h"

#include "api/archived.h"

#include <stdarg.h>
#include <stdio.h>

struct job {
    struct vt_hop hop;
    const struct vt_computed *query;
    struct vt_args args;
    struct vt_json *params; /* behind the texts of args */
    struct vt_answer answer;
};

void vt_answer_fail(struct vt_answer *a, enum vt_rpc_code code, const char *fmt,
                    ...)
{
    va_list list;

    a->code = code;
    va_start(list, fmt);
    (void)vsnprintf(a->message, sizeof a->message, fmt, list);
    va_end(list);
}

static void send_failure(struct vt_call *call, const struct vt_answer *a)
{
    struct vt_json_maker m;

    if (a->reason == NULL) {
        vt_call_fail(call, a->code, "%s", a->message);
        return;
    }
    vt_call_begin_fail(call, &m, a->code, a->message);
    vt_json_put_text(&m, "reason", a->reason);
    vt_call_end(call, &m);
}

uint64_t vt_answer_page(struct vt_answer *a, uint64_t total)
{
    vt_paging_select(&a->page, total);
    vt_paging_open(&a->json, &a->page);
    return a->page.first;
}

struct vt_ledger_store *vt_answer_store(struct vt_answer *a)
{
    if (!a->has_store) {
        vt_store_init(&a->store, a->d.state, (const uint8_t[16]){0});
        a->has_store = 1;
    }
    return &a->store;
}

static void compute(const struct vt_computed *query, const struct vt_args *args,
                    struct vt_answer *a)
{
    a->d.json = &a->json;
    a->page = vt_paging_of(args);
    if (args->snap != NULL) {
        a->d.rules = args->snap->status.rules;
        a->d.state = args->snap->state;
    } else if (args->chain != NULL) {
        a->d.rules = args->chain->rules;
    }
    if (query->result == VT_RESULT_OBJECT) {
        vt_json_open_object(&a->json, "result");
    } else if (query->result == VT_RESULT_ARRAY) {
        vt_json_open_array(&a->json, "result");
    }
    query->compute(a, args);
    if (query->ends_with_height && args->snap != NULL) {
        vt_describe_number(&a->d, "height", args->snap->status.executed_height);
    }
    if (a->has_store) {
        if (a->json.failed == VT_OK) {
            a->json.failed = a->store.failed;
        }
        vt_store_fini(&a->store);
    }
}

static void respond(struct vt_call *call, struct vt_answer *a)
{
    if (a->code != 0) {
        send_failure(call, a);
    } else {
        vt_call_end(call, &a->json);
    }
}

/* Frees a response that was not sent. One that was sent is empty by now. */
static void discard(struct vt_answer *a)
{
    struct vt_json *unsent = NULL;

    (void)vt_json_end(&a->json, &unsent);
    vt_json_free(unsent);
}

static void on_end(void *ctx)
{
    ((struct vt_answer *)ctx)->call = NULL;
}

static void answer_on_loop(struct vt_call *call, const struct vt_args *args,
                           const struct vt_computed *query)
{
    struct vt_answer a = {.call = call};

    call->on_end = on_end;
    call->ctx = &a;
    vt_call_begin(call, &a.json);
    compute(query, args, &a);
    if (a.call != NULL) {
        respond(a.call, &a);
    }
    discard(&a);
}

static int ask(struct vt_hop *hop)
{
    struct job *job = (struct job *)hop;

    compute(job->query, &job->args, &job->answer);
    return 1;
}

static void tell(struct vt_hop *hop)
{
    respond(hop->call, &((struct job *)hop)->answer);
}

static void release(struct vt_hop *hop)
{
    struct job *job = (struct job *)hop;

    discard(&job->answer);
    vt_args_fini(&job->args);
    vt_json_free(job->params);
}

static void answer_on_chain(struct vt_call *call, struct vt_args *args,
                            const struct vt_computed *query)
{
    struct job job = {.hop = {.ask = ask, .tell = tell, .release = release},
                      .query = query,
                      .args = *args,
                      .params = vt_json_hold(args->json)};

    *args = (struct vt_args){.method = args->method}; /* The job owns them. */
    vt_call_begin(call, &job.answer.json);
    if (query->place == VT_ON_BLOCKS) {
        job.hop.turns = vt_api_block_turns(job.args.chain);
    }
    vt_call_send(call, job.args.chain, &job.hop, sizeof job);
}

void vt_answer_call(struct vt_call *call, struct vt_args *args,
                    const struct vt_computed *query)
{
    if (query->place == VT_ON_LOOP) {
        answer_on_loop(call, args, query);
    } else {
        answer_on_chain(call, args, query);
    }
}
