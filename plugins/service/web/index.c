/* SPDX-License-Identifier: Apache-2.0
 *
 * index.c - see index.h.
 */
#include "index.h"

#include "../common/rights.h"
#include "catalogue.h"
#include "proxy.h"
#include "query.h"
#include "queue.h"
#include "statements.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RPC_NOT_FOUND (-32001)
#define RPC_DENIED (-32005)

enum { STATUS_ID = 1, ACCESS_ID }; /* of the two calls in a batch */

struct web_index {
    struct web_upstream *upstream;
    struct web_catalogue catalogue; /* the reading thread's */
    struct web_queue *queue;
    unsigned job_count;
};

struct job {
    struct web_index *index;
    struct vt_http_call *request;
    struct web_query query;
    char chain_id[SQL_VALUE_SIZE];
    json_t *answer; /* or NULL, with a status and an error */
    int status;
    const char *error;
};

/* ---- the reading thread -------------------------------------------------- */

static void run_job(void *ctx)
{
    struct job *job = ctx;
    struct sql_database *db =
        web_catalogue_find(&job->index->catalogue, job->chain_id);

    if (db == NULL) {
        job->status = WEB_NOT_FOUND;
        job->error = "this chain has no index here; add the service sql for it";
        job->answer =
            job->query.statement == NULL ? json_pack("{s:n}", "height") : NULL;
        return;
    }
    job->status = WEB_UNAVAILABLE;
    job->error = "the index cannot be read; the node's log says why";
    if (db->connection != NULL) {
        job->answer = web_query_run(&job->query, db);
        if (job->answer == NULL) {
            web_catalogue_close(db);
        }
    }
}

/* ---- the loop ------------------------------------------------------------ */

static void free_job(struct job *job)
{
    job->index->job_count--;
    json_decref(job->answer);
    free(job);
}

static void refuse(struct job *job, int status, const char *text)
{
    web_refuse(job->request, status, text);
    free_job(job);
}

static void answer_job(void *ctx)
{
    struct job *job = ctx;

    if (job->answer == NULL) {
        refuse(job, job->status, job->error);
    } else {
        web_reply_json(job->request, job->answer);
        free_job(job);
    }
}

static const json_t *response_to(const json_t *batch, json_int_t id)
{
    for (size_t i = 0; i < json_array_size(batch); i++) {
        const json_t *response = json_array_get(batch, i);

        if (json_integer_value(json_object_get(response, "id")) == id) {
            return response;
        }
    }
    return NULL;
}

static int is_allowed(const struct web_query *query, const json_t *access)
{
    const int is_public = query->statement == NULL ||
                          strcmp(query->statement->name, "assets") == 0;

    return web_has_right(access, "read") ||
           (is_public && web_has_right(access, "own"));
}

static void judge(struct job *job, const json_t *batch)
{
    const json_t *reply = response_to(batch, STATUS_ID);
    const json_t *access = response_to(batch, ACCESS_ID);
    const char *id = json_string_value(
        json_object_get(json_object_get(reply, "result"), "chain_id"));
    const json_int_t code = json_integer_value(
        json_object_get(json_object_get(reply, "error"), "code"));

    if (id != NULL && is_allowed(&job->query, access)) {
        (void)snprintf(job->chain_id, sizeof job->chain_id, "%s", id);
        if (!web_queue_put(job->index->queue, job)) {
            refuse(job, WEB_UNAVAILABLE, "cannot start the index's thread");
        }
    } else if (id != NULL && json_object_get(access, "result") != NULL) {
        refuse(job, WEB_FORBIDDEN,
               "this query needs the right read; with own, ask only for "
               "status and assets");
    } else if (code == RPC_NOT_FOUND || code == RPC_DENIED) {
        refuse(job, WEB_FORBIDDEN,
               "the node has no such chain, or reading it needs a token");
    } else {
        refuse(job, WEB_UNAVAILABLE, "the node is busy; try again");
    }
}

static void on_rights(void *ctx, const struct web_answer *answer)
{
    struct job *job = ctx;
    json_t *reply;

    if (answer->status != WEB_OK) {
        web_proxy_relay(job->request, answer);
        free_job(job);
        return;
    }
    reply = json_loadb((const char *)evbuffer_pullup(answer->body, -1),
                       evbuffer_get_length(answer->body), 0, NULL);
    judge(job, reply);
    json_decref(reply);
}

/* Asking each time makes a revoked token or a new policy count at once. */
static int ask_node(struct job *job)
{
    char call[320];
    const int len =
        snprintf(call, sizeof call,
                 "[{\"jsonrpc\":\"2.0\",\"id\":%d,\"method\":\"chain.status\","
                 "\"params\":[\"%s\"]},"
                 "{\"jsonrpc\":\"2.0\",\"id\":%d,\"method\":\"access.get\","
                 "\"params\":{\"chain\":\"%s\"}}]",
                 STATUS_ID, job->query.chain, ACCESS_ID, job->query.chain);
    const struct web_fetch_args args = {.browser = job->request,
                                        .target = "/rpc",
                                        .body = call,
                                        .body_type = WEB_JSON,
                                        .body_len = (size_t)len,
                                        .on_end = on_rights,
                                        .ctx = job};

    return web_fetch_start(job->index->upstream, &args) != NULL;
}

void web_index_serve(struct web_index *index, struct vt_http_call *request,
                     const char *query)
{
    struct job *job = vt_http_has_share(request, index->job_count, WEB_JOBS_MAX)
                          ? calloc(1, sizeof *job)
                          : NULL;
    const char *flaw;

    if (job == NULL) {
        web_refuse(request, WEB_UNAVAILABLE,
                   "too many queries wait; try again");
        return;
    }
    index->job_count++;
    job->index = index;
    job->request = request;
    flaw = web_query_parse(query, &job->query);
    if (flaw != NULL) {
        refuse(job, WEB_BAD_REQUEST, flaw);
    } else if (!ask_node(job)) {
        refuse(job, WEB_UNAVAILABLE, WEB_BUSY_TEXT);
    }
}

/* ---- life cycle ---------------------------------------------------------- */

vt_status web_index_new(const struct web_index_args *args,
                        struct web_index **out, struct vt_err *err)
{
    struct web_index *x = calloc(1, sizeof *x);
    vt_status status;

    if (x == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    x->upstream = args->upstream;
    x->catalogue.worker = args->worker;
    status = web_catalogue_init(&x->catalogue, args->folder, args->urls, err);
    x->queue = web_queue_new(
        &(struct web_queue_args){args->base, run_job, answer_job});
    if (status == VT_OK && x->queue == NULL) {
        status = sv_error(err, VT_E_NOMEM, "cannot create a pipe");
    }
    if (status != VT_OK) {
        web_index_free(x);
        return status;
    }
    *out = x;
    return VT_OK;
}

void web_index_free(struct web_index *index)
{
    if (index == NULL) {
        return;
    }
    web_queue_free(index->queue);
    web_catalogue_fini(&index->catalogue);
    free(index);
}
