/* SPDX-License-Identifier: Apache-2.0
 *
 * enrolment.c - see enrolment.h.
 */
#include "enrolment.h"

#include "enrolment_input.h"
#include "proxy.h"
#include "queue.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define HTTP_UNAUTHORIZED 401
#define HTTP_CONFLICT 409
#define HTTP_TOO_MANY_REQUESTS 429
#define RPC_NOT_FOUND (-32001)
#define RPC_DENIED (-32005)
#define HOUR_MS UINT64_C(3600000)
#define BUCKETS 65536u
#define ROOM_BYTES (1 << 20) /* as the node's own test of its disk */

/* The ids of the calls in the batch for the node. */
enum { CALL_ACCESS = 1, CALL_STATUS, CALL_SUBJECT };

struct web_enrolment {
    struct web_upstream *upstream;
    const char *origin;
    struct web_queue *queue;
    struct web_store store; /* the queue's */
    unsigned job_count;
    uint64_t seed, interval_ms;
    /* When the networks of a bucket have their whole allowance again. */
    uint64_t rested_ms[BUCKETS];
};

struct job {
    struct web_enrolment *enrolment;
    struct vt_http_call *request;
    struct web_order order;
    uint32_t source;
    char source_text[WEB_NUMBER_SIZE];
    json_t *replies; /* has the chain's id and the account */
    json_t *answer;
};

static void free_job(struct job *job)
{
    job->enrolment->job_count--;
    json_decref(job->order.body);
    json_decref(job->replies);
    json_decref(job->answer);
    free(job);
}

static void refuse(struct job *job, int status, const char *text)
{
    web_refuse(job->request, status, text);
    free_job(job);
}

/* ---- the store ----------------------------------------------------------- */

static void work(void *ctx)
{
    struct job *job = ctx;
    struct web_store *store = &job->enrolment->store;

    if (store->db.connection != NULL || web_store_open(store)) {
        job->answer = job->order.verb->run(store, &job->order.args);
    }
    if (job->answer == NULL) {
        sv_worker_log(store->db.worker, "the enrolment store fails: %s",
                      store->db.error);
        sql_close(&store->db);
    }
}

static void finish(void *ctx)
{
    struct job *job = ctx;

    if (job->answer == NULL) {
        refuse(job, WEB_UNAVAILABLE,
               "the store of requests fails; the node's log says why");
    } else if (json_is_false(job->answer)) {
        refuse(job, HTTP_CONFLICT,
               "the request was changed or withdrawn; list it again");
    } else {
        web_reply_json(job->request, job->answer);
        free_job(job);
    }
}

/* ---- rights and rates ---------------------------------------------------- */

static json_t *reply_to(const struct job *job, json_int_t id, const char *part)
{
    for (size_t i = 0; i < json_array_size(job->replies); i++) {
        const json_t *reply = json_array_get(job->replies, i);

        if (json_integer_value(json_object_get(reply, "id")) == id) {
            return json_object_get(reply, part);
        }
    }
    return NULL;
}

static json_t *member_of(const struct job *job, json_int_t id, const char *key)
{
    return json_object_get(reply_to(job, id, "result"), key);
}

static json_int_t error_of(const struct job *job, json_int_t id)
{
    return json_integer_value(
        json_object_get(reply_to(job, id, "error"), "code"));
}

static int has_text(const json_t *list, const char *text)
{
    for (size_t i = 0; text != NULL && i < json_array_size(list); i++) {
        const char *item = json_string_value(json_array_get(list, i));

        if (item != NULL && strcmp(item, text) == 0) {
            return 1;
        }
    }
    return 0;
}

/* On an open chain anybody may read, so that right alone makes nobody staff. */
static int is_staff(const struct job *job)
{
    return json_is_true(member_of(job, CALL_ACCESS, "granted")) &&
           has_text(member_of(job, CALL_ACCESS, "rights"), "read");
}

/* The node also accepts the sign-ins that outside sites hold. These must get
 * neither their customer's data nor a registrar's powers. */
static int is_for_another_site(const struct job *job)
{
    const char *audience =
        json_string_value(member_of(job, CALL_ACCESS, "audience"));

    return audience == NULL || strcmp(audience, job->enrolment->origin) != 0;
}

static int is_allowed(const struct job *job, const char *account)
{
    const enum web_audience audience = job->order.verb->audience;

    if (audience == WEB_FOR_CUSTOMERS) {
        return account != NULL;
    }
    return has_text(member_of(job, CALL_SUBJECT, "registrars"), account) ||
           (audience == WEB_FOR_READERS && is_staff(job));
}

/* Returns 0 and counts the request, or how many seconds it is too early. */
static uint64_t take_turn(struct web_enrolment *e, uint32_t source)
{
    uint64_t *rested_ms = &e->rested_ms[source % BUCKETS];
    const uint64_t now_ms = sv_now_ms();
    const uint64_t next_ms =
        (*rested_ms > now_ms ? *rested_ms : now_ms) + e->interval_ms;

    if (next_ms > now_ms + HOUR_MS) {
        return (next_ms - now_ms - HOUR_MS + 999) / 1000;
    }
    *rested_ms = next_ms;
    return 0;
}

static int is_applying(const struct job *job)
{
    return job->order.verb->run == web_store_apply;
}

static void admit(struct job *job)
{
    const uint64_t wait_s =
        is_applying(job) ? take_turn(job->enrolment, job->source) : 0;
    char seconds[WEB_NUMBER_SIZE];

    if (wait_s > 0) {
        (void)snprintf(seconds, sizeof seconds, "%" PRIu64, wait_s);
        web_add_header(job->request, "Retry-After", seconds);
        refuse(job, HTTP_TOO_MANY_REQUESTS,
               "too many requests came from your network; try again later");
    } else if (!web_queue_put(job->enrolment->queue, job)) {
        refuse(job, WEB_UNAVAILABLE, "cannot start the store's thread");
    }
}

static int is_busy(const struct job *job)
{
    for (json_int_t id = CALL_ACCESS; id <= CALL_SUBJECT; id++) {
        const json_int_t code = error_of(job, id);

        if (code != 0 && code != RPC_NOT_FOUND && code != RPC_DENIED) {
            return 1;
        }
    }
    return !json_is_array(job->replies);
}

static void judge(struct job *job)
{
    const char *account =
        json_string_value(member_of(job, CALL_ACCESS, "account"));
    const char *chain_id =
        json_string_value(member_of(job, CALL_STATUS, "chain_id"));

    if (is_busy(job)) {
        refuse(job, WEB_UNAVAILABLE, "the node is busy; try again");
    } else if (account == NULL &&
               !json_is_string(member_of(job, CALL_ACCESS, "principal"))) {
        refuse(job, HTTP_UNAUTHORIZED,
               "sign in first; the node offers that with [api] sign_in");
    } else if (account != NULL && is_for_another_site(job)) {
        refuse(job, WEB_FORBIDDEN,
               "the sign-in is for another site; sign in to this origin");
    } else if (chain_id == NULL) {
        refuse(job, WEB_FORBIDDEN,
               "the node has no such chain, or [api] sign_in_rights lacks it");
    } else if (!is_allowed(job, account)) {
        refuse(job, WEB_FORBIDDEN,
               "an account sees its own request; staff with the right read "
               "see all, and only the chain's registrars decide");
    } else if (is_applying(job) &&
               !json_is_object(member_of(job, CALL_SUBJECT, "application"))) {
        refuse(job, WEB_NOT_FOUND, "the chain has no such application");
    } else {
        job->order.args.chain_id = chain_id;
        job->order.args.account = account == NULL ? "" : account;
        admit(job);
    }
}

static void on_replies(void *ctx, const struct web_answer *answer)
{
    struct job *job = ctx;

    if (answer->status != WEB_OK) {
        web_proxy_relay(job->request, answer);
        free_job(job);
        return;
    }
    job->replies = json_loadb((const char *)evbuffer_pullup(answer->body, -1),
                              evbuffer_get_length(answer->body), 0, NULL);
    judge(job);
}

#define CALL(id, method)                                                       \
    "{\"jsonrpc\":\"2.0\",\"id\":" #id ",\"method\":\"" method                 \
    "\",\"params\":{\"chain\":\"%s\""

/* Asking each time makes a new list of registrars count at once. The names have
 * no character that JSON would escape. */
static int ask_node(struct job *job)
{
    const char *chain = job->order.chain;
    char subject[320] = "";
    char batch[768];
    struct web_fetch_args args = {.browser = job->request,
                                  .target = "/rpc",
                                  .body = batch,
                                  .body_type = WEB_JSON,
                                  .on_end = on_replies,
                                  .ctx = job};

    if (is_applying(job)) {
        (void)snprintf(subject, sizeof subject,
                       "," CALL(3, "app.status") ",\"name\":\"%s\"}}", chain,
                       job->order.args.application);
    } else if (job->order.verb->audience != WEB_FOR_CUSTOMERS) {
        (void)snprintf(subject, sizeof subject,
                       "," CALL(3, "chain.registrars") "}}", chain);
    }
    args.body_len = (size_t)snprintf(
        batch, sizeof batch,
        "[" CALL(1, "access.get") "}}," CALL(2, "chain.status") "}}%s]", chain,
        chain, subject);
    return web_fetch_start(job->enrolment->upstream, &args) != NULL;
}

void web_enrolment_serve(struct web_enrolment *enrolment,
                         struct vt_http_call *request, const char *verb)
{
    const struct web_verb *found = web_verb_find(verb);
    struct job *job;
    const char *flaw;

    if (enrolment == NULL || found == NULL) {
        web_refuse(request, WEB_NOT_FOUND,
                   found == NULL ? "there is no such route"
                                 : "set the web service's option enrolment");
        return;
    }
    job = vt_http_has_share(request, enrolment->job_count, WEB_JOBS_MAX)
              ? calloc(1, sizeof *job)
              : NULL;
    if (job == NULL) {
        web_refuse(request, WEB_UNAVAILABLE,
                   "too many requests wait; try again");
        return;
    }
    enrolment->job_count++;
    job->enrolment = enrolment;
    job->request = request;
    job->source = web_source_of(request, enrolment->seed);
    (void)snprintf(job->source_text, sizeof job->source_text, "%" PRIu32,
                   job->source);
    flaw = web_order_parse(found, vt_http_body(request), &job->order);
    job->order.args.source = job->source_text;
    if (flaw != NULL) {
        refuse(job, WEB_BAD_REQUEST, flaw);
    } else if (!ask_node(job)) {
        refuse(job, WEB_UNAVAILABLE, "out of memory");
    }
}

/* ---- life cycle ---------------------------------------------------------- */

vt_status web_enrolment_check(const char *path, struct vt_err *err)
{
    char copy[PATH_MAX];
    char *folder;
    struct stat about;
    int is_good;

    (void)snprintf(copy, sizeof copy, "%s", path);
    folder = dirname(copy);
    if (stat(path, &about) == 0) {
        is_good = S_ISREG(about.st_mode);
    } else {
        is_good = (stat(folder, &about) == 0 ||
                   (errno == ENOENT && stat(dirname(folder), &about) == 0)) &&
                  S_ISDIR(about.st_mode);
    }
    return is_good ? VT_OK
                   : sv_error(err, VT_E_INVALID,
                              "enrolment: %.140s cannot be a file; give one in "
                              "an existing folder, such as data/enrolment.db",
                              path);
}

/* Asks the nearest folder that exists. A write also meets a quota. */
static bool is_disk_full(const char *path)
{
    char copy[PATH_MAX];
    char *folder = copy;
    int error = ENOENT;

    (void)snprintf(copy, sizeof copy, "%s", path);
    for (int level = 0; level < 2 && error == ENOENT; level++) {
        int fd;

        folder = dirname(folder);
        fd = open(folder, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
        error = fd < 0 ? errno : posix_fallocate(fd, 0, ROOM_BYTES);
        if (fd >= 0) {
            (void)close(fd);
        }
    }
    return error == ENOSPC || error == EDQUOT;
}

vt_status web_enrolment_new(const struct web_enrolment_args *args,
                            struct web_enrolment **out, struct vt_err *err)
{
    const struct web_queue_args queue = {args->base, work, finish};
    struct web_enrolment *e = calloc(1, sizeof *e);
    vt_status status = VT_OK;

    if (e == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    evutil_secure_rng_get_bytes(&e->seed, sizeof e->seed);
    e->upstream = args->upstream;
    e->origin = args->origin;
    e->interval_ms = HOUR_MS / args->per_hour;
    e->store.unfiled_max = args->unfiled_max;
    e->store.db.worker = args->worker;
    e->store.db.location = strdup(args->path);
    e->queue = web_queue_new(&queue);
    if (e->store.db.location == NULL || e->queue == NULL) {
        status = sv_error(err, VT_E_NOMEM, "out of memory or descriptors");
    } else if (!web_store_open(&e->store) && !is_disk_full(args->path)) {
        /* On a full disk the node waits, and each request tries again. */
        status = sv_error(err, VT_E_IO,
                          "enrolment: %.180s; give a file that the node may "
                          "write",
                          e->store.db.error);
    }
    if (status != VT_OK) {
        web_enrolment_free(e);
        return status;
    }
    *out = e;
    return VT_OK;
}

void web_enrolment_free(struct web_enrolment *enrolment)
{
    if (enrolment != NULL) {
        web_queue_free(enrolment->queue);
        sql_close(&enrolment->store.db);
        free(enrolment->store.db.location);
        free(enrolment);
    }
}
