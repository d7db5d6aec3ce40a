/* SPDX-License-Identifier: Apache-2.0
 *
 * index.c - see index.h. Two pipes carry pointers to jobs between the threads.
 * They never fill, because few jobs exist.
 */
#include "index.h"

#include "catalogue.h"
#include "proxy.h"
#include "query.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define JOBS_MAX 64u
#define RPC_NOT_FOUND (-32001)
#define RPC_DENIED (-32005)

enum { READ_END, WRITE_END };

struct web_index {
    struct web_upstream *upstream;
    struct web_catalogue catalogue; /* the reading thread's */
    int todo[2], done[2];
    struct event *on_done;
    pthread_t thread;
    int is_running;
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

static int send_job(int fd, struct job *job)
{
    return write(fd, (void *)&job, sizeof(void *)) == sizeof(void *);
}

static struct job *receive_job(int fd)
{
    struct job *job = NULL;

    return read(fd, (void *)&job, sizeof(void *)) == sizeof(void *) ? job
                                                                    : NULL;
}

/* ---- the reading thread -------------------------------------------------- */

static void run_job(struct web_catalogue *catalogue, struct job *job)
{
    struct sql_database *db = web_catalogue_find(catalogue, job->chain_id);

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

static void *read_databases(void *index)
{
    struct web_index *x = index;
    struct job *job;

    while ((job = receive_job(x->todo[READ_END])) != NULL) {
        run_job(&x->catalogue, job);
        (void)send_job(x->done[WRITE_END], job);
    }
    return NULL;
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

static int append(const char *text, size_t len, void *buffer)
{
    return evbuffer_add(buffer, text, len);
}

static void send_answer(struct job *job)
{
    struct evbuffer *body = evbuffer_new();

    if (body != NULL &&
        json_dump_callback(job->answer, append, body,
                           JSON_COMPACT | JSON_REAL_PRECISION(15)) == 0) {
        web_reply(job->request, WEB_OK, WEB_JSON, body);
    } else {
        web_refuse(job->request, WEB_UNAVAILABLE, "out of memory");
    }
    if (body != NULL) {
        evbuffer_free(body);
    }
    free_job(job);
}

static void answer_jobs(evutil_socket_t fd, short what, void *unused)
{
    struct job *job;

    (void)what;
    (void)unused;
    while ((job = receive_job(fd)) != NULL) {
        if (job->answer == NULL) {
            refuse(job, job->status, job->error);
        } else {
            send_answer(job);
        }
    }
}

static void judge(struct job *job, const json_t *reply)
{
    const char *id = json_string_value(
        json_object_get(json_object_get(reply, "result"), "chain_id"));
    const json_int_t code = json_integer_value(
        json_object_get(json_object_get(reply, "error"), "code"));

    if (id != NULL && id[0] != '\0') {
        (void)snprintf(job->chain_id, sizeof job->chain_id, "%s", id);
        if (!send_job(job->index->todo[WRITE_END], job)) {
            refuse(job, WEB_UNAVAILABLE, "the service is stopping");
        }
    } else if (code == RPC_NOT_FOUND || code == RPC_DENIED) {
        refuse(job, WEB_FORBIDDEN,
               "the node has no such chain, or reading it needs a token");
    } else {
        refuse(job, WEB_UNAVAILABLE, "the node is busy; try again");
    }
}

static void on_chain_status(void *ctx, const struct web_answer *answer)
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
    char call[128];
    const int len = snprintf(call, sizeof call,
                             "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":"
                             "\"chain.status\",\"params\":[\"%s\"]}",
                             job->query.chain);
    const struct web_fetch_args args = {.browser = job->request,
                                        .target = "/rpc",
                                        .body = call,
                                        .body_type = WEB_JSON,
                                        .body_len = (size_t)len,
                                        .on_end = on_chain_status,
                                        .ctx = job};

    return web_fetch_start(job->index->upstream, &args) != NULL;
}

void web_index_serve(struct web_index *index, struct vt_http_call *request,
                     const char *query)
{
    struct job *job = index->is_running && index->job_count < JOBS_MAX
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
        refuse(job, WEB_UNAVAILABLE, "out of memory");
    }
}

/* ---- life cycle ---------------------------------------------------------- */

static int open_pipes(struct web_index *x, struct event_base *base)
{
    if (pipe2(x->todo, O_CLOEXEC) != 0 ||
        pipe2(x->done, O_CLOEXEC | O_NONBLOCK) != 0) {
        return 0;
    }
    x->on_done = event_new(base, x->done[READ_END], EV_READ | EV_PERSIST,
                           answer_jobs, NULL);
    return x->on_done != NULL && event_add(x->on_done, NULL) == 0;
}

vt_status web_index_new(const struct web_index_args *args,
                        struct web_index **out, struct vt_err *err)
{
    struct web_index *x = calloc(1, sizeof *x);
    vt_status status;

    if (x == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    x->todo[0] = x->todo[1] = x->done[0] = x->done[1] = -1;
    x->upstream = args->upstream;
    x->catalogue.worker = args->worker;
    status = web_catalogue_init(&x->catalogue, args->folder, args->urls, err);
    if (status == VT_OK && !open_pipes(x, args->base)) {
        status = sv_error(err, VT_E_NOMEM, "cannot create a pipe");
    }
    if (status != VT_OK) {
        web_index_free(x);
        return status;
    }
    *out = x;
    return VT_OK;
}

int web_index_start(struct web_index *index)
{
    index->is_running =
        pthread_create(&index->thread, NULL, read_databases, index) == 0;
    return index->is_running;
}

void web_index_free(struct web_index *index)
{
    if (index == NULL) {
        return;
    }
    if (index->is_running) {
        (void)send_job(index->todo[WRITE_END], NULL);
        (void)pthread_join(index->thread, NULL);
        answer_jobs(index->done[READ_END], 0, NULL);
    }
    if (index->on_done != NULL) {
        event_free(index->on_done);
    }
    for (int end = READ_END; end <= WRITE_END; end++) {
        (void)close(index->todo[end]);
        (void)close(index->done[end]);
    }
    web_catalogue_fini(&index->catalogue);
    free(index);
}
