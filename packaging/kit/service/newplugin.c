/* SPDX-License-Identifier: Apache-2.0
 *
 * newplugin.c - a service: appends the events of a chain to a file, one JSON
 * object in a line, and adds a method and a route to the node's API.
 *
 *   put -> lines in memory -> thread -> file, synced -> taken
 *   serve -> call to the node -> complete -> respond
 */
#define _POSIX_C_SOURCE 200809L /* also with -std=c11 */

#include <vt/extension.h>
#include <vt/plugin.h>

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define PATH_MAX_LEN 4096u
#define RETRY_SECONDS 1

enum { KEY_FILE, KEY_QUEUE };
static const struct vt_key keys[] = {
    {"file", VT_T_PATH, VT_KF_REQUIRED, NULL, NULL,
     "File that events are appended to; it may be moved away at any time.",
     "0.1"},
    {"queue", VT_T_BYTES, 0, "4MiB", "64KiB..1GiB",
     "Memory for queued events; further ones are read from the chain later.",
     "0.1"},
};

/* Events that are lines already. */
struct lines {
    char *ptr;
    size_t len, room;
    uint64_t last; /* number of the last event */
};

struct vt_sv {
    const struct vt_host *host;
    const struct vt_svc_log *log; /* may be NULL */
    const struct vt_sv_feed *feed;
    const struct vt_sv_api *api;
    char path[PATH_MAX_LEN];
    uint64_t queue_max;
    pthread_t thread;
    pthread_cond_t wake;
    pthread_mutex_t lock; /* of what follows */
    struct lines waiting;
    int is_stopping;
};

static vt_status fail(struct vt_err *err, vt_status status, const char *why)
{
    err->code = status;
    (void)snprintf(err->text, sizeof err->text, "%s", why);
    return status;
}

static void say(const struct vt_sv *sv, uint32_t level, const char *what)
{
    char text[300];
    const int len =
        snprintf(text, sizeof text, "%.200s: %.80s", sv->path, what);

    if (sv->log != NULL) {
        sv->log->put(sv->host, level, text, (size_t)len);
    }
}

/* ---- the thread ---------------------------------------------------------- */

/* All of it is there for good, or nothing. */
static int append(const char *path, const struct lines *lines)
{
    const int file =
        open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0640);
    const off_t end = file < 0 ? 0 : lseek(file, 0, SEEK_END);
    size_t done = 0;
    int error = file < 0 ? errno : 0;

    while (error == 0 && done < lines->len) {
        const ssize_t n = write(file, lines->ptr + done, lines->len - done);

        done += n > 0 ? (size_t)n : 0;
        error = n < 0 && errno != EINTR ? errno : 0;
    }
    if (error == 0 && fsync(file) != 0) {
        error = errno;
    }
    if (error != 0 && file >= 0) {
        (void)!ftruncate(file, end); /* it comes again as a whole */
    }
    if (file >= 0) {
        (void)close(file);
    }
    return error;
}

/* Returns 0 when the service ends. */
static int wait_a_while(struct vt_sv *sv)
{
    struct timespec until;
    int is_over;

    (void)clock_gettime(CLOCK_REALTIME, &until);
    until.tv_sec += RETRY_SECONDS;
    (void)pthread_mutex_lock(&sv->lock);
    while (!sv->is_stopping &&
           pthread_cond_timedwait(&sv->wake, &sv->lock, &until) == 0) {
    }
    is_over = sv->is_stopping;
    (void)pthread_mutex_unlock(&sv->lock);
    return !is_over;
}

/* Takes all that waits; returns 0 when the service ends. */
static int next_lines(struct vt_sv *sv, struct lines *out)
{
    int is_over;

    (void)pthread_mutex_lock(&sv->lock);
    while (sv->waiting.len == 0 && !sv->is_stopping) {
        (void)pthread_cond_wait(&sv->wake, &sv->lock);
    }
    is_over = sv->is_stopping;
    *out = sv->waiting;
    memset(&sv->waiting, 0, sizeof sv->waiting);
    (void)pthread_mutex_unlock(&sv->lock);
    return !is_over;
}

static void *run(void *ctx)
{
    struct vt_sv *sv = (struct vt_sv *)ctx;
    struct lines lines;
    int goes_on = next_lines(sv, &lines);

    while (goes_on) {
        int error = append(sv->path, &lines);

        if (error != 0) { /* once for each time */
            say(sv, VT_LOG_WARN, strerror(error));
        }
        while (error != 0 && goes_on) {
            goes_on = wait_a_while(sv);
            error = goes_on ? append(sv->path, &lines) : error;
        }
        if (error == 0) {
            sv->feed->taken(sv->feed, lines.last);
        }
        free(lines.ptr);
        memset(&lines, 0, sizeof lines);
        goes_on = goes_on && next_lines(sv, &lines);
    }
    free(lines.ptr);
    return NULL;
}

/* ---- events -------------------------------------------------------------- */

static int make_room(struct lines *lines, size_t len)
{
    char *ptr;

    if (lines->room - lines->len >= len) {
        return 1;
    }
    ptr = (char *)realloc(lines->ptr, (lines->len + len) * 2);
    if (ptr == NULL) {
        return 0;
    }
    lines->ptr = ptr;
    lines->room = (lines->len + len) * 2;
    return 1;
}

/* Must not wait: the node's chain is behind it. */
static vt_status service_put(struct vt_sv *sv, const struct vt_sv_event *event)
{
    char head[400];
    const int head_len =
        snprintf(head, sizeof head,
                 "{\"chain\":\"%.100s\",\"event\":\"%.100s\",\"id\":\"%.100s\","
                 "\"data\":",
                 event->chain, event->name, event->id);
    const size_t len = (size_t)head_len + event->data.len + 2;
    struct lines *lines = &sv->waiting;
    vt_status status = VT_OK;

    (void)pthread_mutex_lock(&sv->lock);
    if (lines->len > 0 && lines->len + len > sv->queue_max) {
        status = VT_E_LIMIT; /* it comes again */
    } else if (!make_room(lines, len)) {
        status = VT_E_NOMEM;
    } else {
        memcpy(lines->ptr + lines->len, head, (size_t)head_len);
        memcpy(lines->ptr + lines->len + head_len, event->data.ptr,
               event->data.len);
        lines->len += len;
        memcpy(lines->ptr + lines->len - 2, "}\n", 2);
        lines->last = event->number;
        (void)pthread_cond_signal(&sv->wake);
    }
    (void)pthread_mutex_unlock(&sv->lock);
    return status;
}

/* ---- methods and routes -------------------------------------------------- */

enum { ENDPOINT_STATUS, ENDPOINT_QUEUE };
static const struct vt_sv_endpoint endpoints[] = {
    {"newplugin_status",
     "{\"description\":\"Returns the status of the service's chain.\","
     "\"params\":[],"
     "\"result\":{\"name\":\"status\",\"schema\":{\"type\":\"object\"}}}",
     VT_SV_METHOD, VT_SV_READ, 0, 0},
    {"/queue", NULL, VT_SV_GET, VT_SV_ADMINISTER, 0, 0},
};

static struct vt_view view_of(const char *text)
{
    const struct vt_view view = {(const uint8_t *)text, strlen(text)};

    return view;
}

/* The call has the client's rights. Its tag says which request it is for. */
static vt_status serve_status(const struct vt_sv *sv, uint64_t request)
{
    char params[64];

    (void)snprintf(params, sizeof params, "[\"%s\"]", sv->api->chain);
    return sv->api->call(sv->api, request, "chain.status", view_of(params),
                         request);
}

static void service_complete(struct vt_sv *sv, uint64_t tag,
                             const struct vt_sv_response *response)
{
    (void)sv->api->respond(sv->api, tag, response);
}

static vt_status serve_queue(struct vt_sv *sv, uint64_t request)
{
    struct vt_sv_response response;
    char text[64];

    (void)pthread_mutex_lock(&sv->lock);
    (void)snprintf(text, sizeof text, "{\"bytes\":%zu}\n", sv->waiting.len);
    (void)pthread_mutex_unlock(&sv->lock);
    memset(&response, 0, sizeof response);
    response.size = VT_UPTO(struct vt_sv_response, reserved);
    response.body = view_of(text);
    return sv->api->respond(sv->api, request, &response);
}

/* It must not wait. Give slow work to a thread, which responds later. */
static vt_status service_serve(struct vt_sv *sv,
                               const struct vt_sv_request *request)
{
    return request->endpoint == ENDPOINT_STATUS ? serve_status(sv, request->id)
                                                : serve_queue(sv, request->id);
}

static vt_status service_start(struct vt_sv *sv, const struct vt_sv_api *api,
                               struct vt_err *err)
{
    (void)err;
    sv->api = api;
    return VT_OK;
}

/* ---- life ---------------------------------------------------------------- */

static void forget(struct vt_sv *sv)
{
    (void)pthread_cond_destroy(&sv->wake);
    (void)pthread_mutex_destroy(&sv->lock);
    free(sv->waiting.ptr);
    free(sv);
}

/* Signals are the node's: none may end up in this thread. */
static int start_thread(struct vt_sv *sv)
{
    sigset_t all;
    sigset_t before;
    int error;

    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_SETMASK, &all, &before);
    error = pthread_create(&sv->thread, NULL, run, sv);
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    return error;
}

static vt_status service_create(const struct vt_host *host,
                                const struct vt_cfg *cfg,
                                const struct vt_sv_feed *feed,
                                struct vt_sv **out, struct vt_err *err)
{
    const struct vt_view path = cfg->bytes(cfg, KEY_FILE);
    struct vt_sv *sv = (struct vt_sv *)calloc(1, sizeof *sv);

    *out = NULL;
    if (sv == NULL) {
        return fail(err, VT_E_NOMEM, "no memory for a service");
    }
    if (path.len == 0 || path.len >= sizeof sv->path) {
        free(sv);
        return fail(err, VT_E_INVALID, "file: name one");
    }
    memcpy(sv->path, path.ptr, path.len);
    sv->host = host;
    sv->log = (const struct vt_svc_log *)host->service(
        host, VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put));
    sv->feed = feed;
    sv->queue_max = cfg->u64(cfg, KEY_QUEUE);
    (void)pthread_mutex_init(&sv->lock, NULL);
    (void)pthread_cond_init(&sv->wake, NULL);
    if (start_thread(sv) != 0) {
        forget(sv);
        return fail(err, VT_E_NOMEM, "no thread for the file");
    }
    *out = sv;
    return VT_OK;
}

/* What is not in the file yet comes again in the next life. */
static void service_destroy(struct vt_sv *sv)
{
    if (sv != NULL) {
        (void)pthread_mutex_lock(&sv->lock);
        sv->is_stopping = 1;
        (void)pthread_cond_signal(&sv->wake);
        (void)pthread_mutex_unlock(&sv->lock);
        (void)pthread_join(sv->thread, NULL);
        forget(sv);
    }
}

/* ---- descriptor ---------------------------------------------------------- */

static const struct vt_service base = {
    .size = VT_UPTO(struct vt_service, put),
    .flags = 0,
    .create = service_create,
    .destroy = service_destroy,
    .put = service_put,
};
static const struct vt_extension table = {
    .size = VT_UPTO(struct vt_extension, cancel),
    .reserved = 0,
    .base = &base,
    .endpoints = VT_TAB(endpoints),
    .start = service_start,
    .serve = service_serve,
    .complete = service_complete,
    .cancel = NULL, /* It keeps nothing for a request. */
};
static const struct vt_iface ifaces[] = {{VT_IF_EXTENSION, &table}};
static const struct vt_need needs[] = {
    {VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put), 1}};

VT_PLUGIN_DEFINE(newplugin) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 2,
    .flags = 0,
    .protocol = 1, /* raise it when the lines change */
    .id = "com.example.newplugin",
    .name = "newplugin",
    .version = "0.1",
    .vendor = "Example Vendor",
    .license = "LicenseRef-newplugin",
    .url = "https://example.com/newplugin",
    .build = "",
    .ifaces = VT_TAB(ifaces),
    .needs = VT_TAB(needs),
    .keys = VT_TAB(keys),
};
