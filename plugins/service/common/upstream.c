/* SPDX-License-Identifier: Apache-2.0
 *
 * upstream.c - see upstream.h. libcurl's sockets run on the server's loop.
 */
#include "upstream.h"

#include "archives.h"

#include <curl/curl.h>

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#define NODES_MAX 16u
#define ANSWER_MAX ((size_t)9 << 20) /* above the node's own limit */
#define LINE_SIZE 4096u
#define CALLS_MAX 1024U /* at a time, without streams */
#define CONNECT_TIMEOUT_S 2L
#define CALL_TIMEOUT_S 70L /* tx.submit may wait a minute for a stage */
#define ARCHIVE_TIMEOUT_S 15L
#define UNIX_PREFIX "unix:"
#define SUBMIT "\"tx.submit\""
#define SIGN_OUT "\"access.sign_out\""
#define SIGN_OUT_BYTES_MAX 100U /* too few for a second call */
#define SIGN_OUT_TIMEOUT_S 5L
#define UNAUTHORIZED 401

struct web_fetch {
    LIST_ENTRY(web_fetch) link;
    struct web_upstream *upstream;
    struct web_fetch_args args;
    CURL *curl;
    struct curl_slist *headers;
    struct evbuffer *body;
    size_t node;
    int status; /* of the newest complete answer */
    int is_streaming;
    int is_submission, is_sign_out;
    unsigned unanswered; /* copies of the request that a node may have got */
    struct web_trail trail;
    const char *call; /* a copy of the body, if it may go to an archive */
    int awaits_rights;
    size_t hops;           /* archives asked so far */
    struct evbuffer *best; /* the error to give if none has the answer */
    int best_status;       /* of that answer, in a sign-out */
    char target[];
};

struct web_upstream {
    struct event_base *base;
    CURLM *multi;
    struct event *timer;
    LIST_HEAD(, web_fetch) fetches;
    size_t call_count;
    const char *nodes[NODES_MAX]; /* they point into `list` */
    size_t node_count;
    char *list, *ca;
};

/* ---- one fetch ----------------------------------------------------------- */

static int status_of(const struct web_fetch *f)
{
    long status = 0;

    (void)curl_easy_getinfo(f->curl, CURLINFO_RESPONSE_CODE, &status);
    return (int)status;
}

/* A new answer replaces that of the previous node. */
static size_t on_header(char *line, size_t size, size_t len, void *fetch)
{
    struct web_fetch *f = fetch;

    (void)size;
    if (len > 5 && memcmp(line, "HTTP/", 5) == 0) {
        f->status = 0;
        (void)evbuffer_drain(f->body, ANSWER_MAX);
    }
    return len;
}

static size_t on_body(char *data, size_t size, size_t len, void *fetch)
{
    struct web_fetch *f = fetch;

    (void)size;
    if (f->args.on_data != NULL && status_of(f) == WEB_OK) {
        const enum web_flow flow = f->args.on_data(f->args.ctx, data, len);

        f->is_streaming = 1;
        return flow == WEB_TAKEN   ? len
               : flow == WEB_PAUSE ? CURL_WRITEFUNC_PAUSE
                                   : 0;
    }
    return evbuffer_get_length(f->body) + len <= ANSWER_MAX &&
                   evbuffer_add(f->body, data, len) == 0
               ? len
               : 0;
}

static int append(struct web_fetch *f, const char *line)
{
    struct curl_slist *longer = curl_slist_append(f->headers, line);

    f->headers = longer == NULL ? f->headers : longer;
    return longer != NULL;
}

static int add_line(struct web_fetch *f, const char *name, const char *value)
{
    char line[LINE_SIZE];

    (void)snprintf(line, sizeof line, "%s: %s", name,
                   value == NULL ? "" : value);
    return value == NULL || append(f, line);
}

static int pass_header(struct web_fetch *f, const char *name)
{
    const struct vt_view value = vt_http_field(f->args.browser, name);
    char line[VT_HEAD_MAX];

    if (value.len == 0) {
        return 1;
    }
    (void)snprintf(line, sizeof line, "%s: %.*s", name, (int)value.len,
                   (const char *)value.ptr);
    return append(f, line);
}

/* With TLS the browser itself has connected, and could claim any address. */
static int add_address(struct web_fetch *f)
{
    const struct vt_gate_client *client = vt_http_client(f->args.browser);
    const bool is_v4 = IN6_IS_ADDR_V4MAPPED(&client->peer);
    char text[INET6_ADDRSTRLEN];

    if (client->tls == NULL && client->forwarded_for[0] != '\0') {
        return add_line(f, "X-Forwarded-For", client->forwarded_for);
    }
    return add_line(f, "X-Forwarded-For",
                    inet_ntop(is_v4 ? AF_INET : AF_INET6,
                              &client->peer.s6_addr[is_v4 ? 12 : 0], text,
                              sizeof text));
}

static int add_own_headers(struct web_fetch *f)
{
    return add_line(f, "VTChain-Exposed", "1") && add_line(f, "Expect", "") &&
           add_line(f, "Content-Type", f->args.body_type);
}

static int add_headers(struct web_fetch *f)
{
    const char *const *line = f->args.lines;
    int ok =
        add_own_headers(f) && add_address(f) && pass_header(f, "Authorization");

    if (line == NULL) {
        return ok && pass_header(f, "Accept") &&
               pass_header(f, "Last-Event-ID") &&
               pass_header(f, "Last-Event-Block");
    }
    while (ok && *line != NULL) {
        ok = append(f, *line++);
    }
    return ok;
}

/* libcurl sends a request again by itself if a reused connection breaks. */
static int on_send(void *fetch, char *peer, char *local, int peer_port,
                   int local_port)
{
    struct web_fetch *f = fetch;

    (void)peer, (void)local, (void)peer_port, (void)local_port;
    f->unanswered++;
    return CURL_PREREQFUNC_OK;
}

#define SET(option, value)                                                     \
    (curl_easy_setopt(f->curl, CURLOPT_##option, value) == CURLE_OK)

static int set_body(struct web_fetch *f, const char *body, size_t len)
{
    return SET(POSTFIELDSIZE, (long)len) && SET(COPYPOSTFIELDS, body);
}

static int configure(struct web_fetch *f)
{
    const struct web_fetch_args *args = &f->args;
    const char *ca = f->upstream->ca;

    return SET(PRIVATE, f) && SET(NOSIGNAL, 1L) && SET(USERAGENT, "vtchain") &&
           SET(PROXY, "") && SET(PATH_AS_IS, 1L) &&
           SET(HTTPHEADER, f->headers) && SET(HEADERFUNCTION, on_header) &&
           SET(HEADERDATA, f) && SET(PREREQFUNCTION, on_send) &&
           SET(PREREQDATA, f) && SET(WRITEFUNCTION, on_body) &&
           SET(WRITEDATA, f) && SET(CONNECTTIMEOUT, CONNECT_TIMEOUT_S) &&
           SET(TCP_KEEPALIVE, 1L) &&
           SET(TIMEOUT, f->is_sign_out          ? SIGN_OUT_TIMEOUT_S
                        : args->on_data == NULL ? CALL_TIMEOUT_S
                                                : 0L) &&
           (ca[0] == '\0' || SET(CAINFO, ca)) &&
           SET(NOBODY, (long)args->is_head) &&
           (args->body == NULL || set_body(f, args->body, args->body_len));
}

static const char *address_of(const struct web_fetch *f)
{
    return f->hops == 0 ? f->upstream->nodes[f->node]
                        : f->trail.urls[f->hops - 1];
}

static int ask_node(struct web_fetch *f)
{
    const char *node = address_of(f);
    const int is_unix = strncmp(node, UNIX_PREFIX, strlen(UNIX_PREFIX)) == 0;
    char url[2 * LINE_SIZE];

    (void)snprintf(url, sizeof url, "%s%s", is_unix ? "http://localhost" : node,
                   f->target);
    return SET(UNIX_SOCKET_PATH, is_unix ? node + strlen(UNIX_PREFIX) : NULL) &&
           SET(URL, url) &&
           curl_multi_add_handle(f->upstream->multi, f->curl) == CURLM_OK;
}

struct web_fetch *web_fetch_start(struct web_upstream *upstream,
                                  const struct web_fetch_args *args)
{
    const size_t target_size = strlen(args->target) + 1;
    const size_t call_size =
        args->body != NULL && web_is_followed(args->body, args->body_len)
            ? args->body_len + 1
            : 0;
    struct web_fetch *f =
        args->on_data == NULL &&
                !vt_http_has_share(args->browser, upstream->call_count,
                                   CALLS_MAX)
            ? NULL
            : calloc(1, sizeof *f + target_size + call_size);

    if (f == NULL) {
        return NULL;
    }
    upstream->call_count += args->on_data == NULL;
    LIST_INSERT_HEAD(&upstream->fetches, f, link);
    memcpy(f->target, args->target, target_size);
    f->upstream = upstream;
    f->args = *args;
    if (call_size > 0) {
        f->call = memcpy(f->target + target_size, args->body, args->body_len);
    }
    f->is_submission =
        args->body != NULL &&
        memmem(args->body, args->body_len, SUBMIT, strlen(SUBMIT)) != NULL;
    f->is_sign_out =
        args->body != NULL && args->body_len <= SIGN_OUT_BYTES_MAX &&
        memmem(args->body, args->body_len, SIGN_OUT, strlen(SIGN_OUT)) != NULL;
    f->curl = curl_easy_init();
    f->body = evbuffer_new();
    if (f->curl == NULL || f->body == NULL || !add_headers(f) ||
        !configure(f) || !ask_node(f)) {
        web_fetch_cancel(f);
        return NULL;
    }
    return f;
}

void web_fetch_resume(struct web_fetch *fetch)
{
    (void)curl_easy_pause(fetch->curl, CURLPAUSE_CONT);
}

void web_fetch_cancel(struct web_fetch *fetch)
{
    LIST_REMOVE(fetch, link);
    fetch->upstream->call_count -= fetch->args.on_data == NULL;
    (void)curl_multi_remove_handle(fetch->upstream->multi, fetch->curl);
    curl_easy_cleanup(fetch->curl);
    curl_slist_free_all(fetch->headers);
    if (fetch->body != NULL) {
        evbuffer_free(fetch->body);
    }
    if (fetch->best != NULL) {
        evbuffer_free(fetch->best);
    }
    free(fetch);
}

static void end(struct web_fetch *f)
{
    struct web_answer answer = {.status = f->status, .body = f->body};
    struct curl_header *header = NULL;

    (void)curl_easy_getinfo(f->curl, CURLINFO_CONTENT_TYPE, &answer.type);
    /* An archive does not choose what our origin serves. */
    if (f->best != NULL || f->trail.count > 0) {
        answer.type = WEB_JSON;
    }
    if (curl_easy_header(f->curl, "Retry-After", 0, CURLH_HEADER, -1,
                         &header) == CURLHE_OK) {
        answer.retry_after = header->value;
    }
    f->args.on_end(f->args.ctx, &answer);
    web_fetch_cancel(f);
}

/* The archive gets none of the browser's headers. */
static int ask_archive(struct web_fetch *f)
{
    (void)curl_multi_remove_handle(f->upstream->multi, f->curl);
    curl_slist_free_all(f->headers);
    f->headers = NULL;
    f->status = 0;
    f->hops++;
    return add_own_headers(f) && SET(HTTPHEADER, f->headers) &&
           set_body(f, f->call, f->args.body_len) &&
           SET(TIMEOUT, ARCHIVE_TIMEOUT_S) && ask_node(f);
}

static int ask_for_rights(struct web_fetch *f)
{
    char *question = web_trail_question(&f->trail);

    (void)curl_multi_remove_handle(f->upstream->multi, f->curl);
    f->status = 0;
    f->awaits_rights = question != NULL &&
                       set_body(f, question, strlen(question)) && ask_node(f);
    free(question);
    return f->awaits_rights;
}

/* Makes the best error the answer, and returns 0. */
static int give_up(struct web_fetch *f)
{
    (void)evbuffer_drain(f->body, ANSWER_MAX);
    (void)evbuffer_add_buffer(f->body, f->best);
    f->status = WEB_OK;
    return 0;
}

static int follow_if_allowed(struct web_fetch *f)
{
    f->awaits_rights = 0;
    return (f->status == WEB_OK && web_may_follow(f->body) && ask_archive(f)) ||
           give_up(f);
}

/* Returns 1 if a further request is under way. Otherwise the body is the
 * answer. */
static int follow(struct web_fetch *f)
{
    const enum web_verdict verdict =
        f->status == WEB_OK ? web_trail_add(&f->trail, address_of(f), f->body)
                            : WEB_NO_ANSWER;

    if (verdict == WEB_RESULT || f->trail.count == 0) {
        return 0;
    }
    if (f->best == NULL && (f->best = evbuffer_new()) == NULL) {
        return 0;
    }
    if (f->hops == 0 || verdict == WEB_ERROR) {
        (void)evbuffer_drain(f->best, ANSWER_MAX);
        (void)evbuffer_add_buffer(f->best, f->body);
    }
    return (f->hops == 0 ? ask_for_rights(f)
                         : f->hops < f->trail.count && ask_archive(f)) ||
           give_up(f);
}

/* The code of every JSON-RPC error begins like this. */
static int has_error(const struct web_fetch *f)
{
    static const char code[] = "\"code\":-32";

    return status_of(f) != WEB_OK ||
           evbuffer_search(f->body, code, sizeof code - 1, NULL).pos >= 0;
}

/* Each node keeps its own record of sign-outs, so all get the call. The answer
 * is the last error, or else the first result. A node that refuses the token
 * has nothing to end, but one that took the call and is silent may still accept
 * it. Returns as follow. */
static int spread_sign_out(struct web_fetch *f)
{
    const int was_reached = f->status != 0 || f->unanswered > 0;

    if (was_reached && f->status != UNAUTHORIZED &&
        (f->best == NULL || f->status != WEB_OK || has_error(f))) {
        f->best = f->best == NULL ? evbuffer_new() : f->best;
        if (f->best == NULL) {
            return 0;
        }
        (void)evbuffer_drain(f->best, ANSWER_MAX);
        (void)evbuffer_add_buffer(f->best, f->body);
        f->best_status = f->status;
    }
    if (f->node + 1 < f->upstream->node_count) {
        (void)curl_multi_remove_handle(f->upstream->multi, f->curl);
        f->node++;
        f->status = 0;
        f->unanswered = 0;
        return ask_node(f);
    }
    if (f->best != NULL) {
        (void)give_up(f);
        f->status = f->best_status;
    }
    return 0;
}

/* Repeating a call at another node is safe: a transaction executes once. But
 * that node's error would invite a second payment while the first node may
 * hold this one, so it counts as no answer. */
static void on_transfer_done(struct web_fetch *f, CURLcode result)
{
    if (result == CURLE_OK) {
        const int may_be_held = --f->unanswered > 0 && f->is_submission;

        f->status = may_be_held && has_error(f) ? 0 : status_of(f);
    }
    if (f->is_sign_out     ? spread_sign_out(f)
        : f->awaits_rights ? follow_if_allowed(f)
                           : f->call != NULL && follow(f)) {
        return;
    }
    if (!f->is_streaming && f->node + 1 < f->upstream->node_count &&
        (f->status == 0 || (f->args.wants_success && f->status != WEB_OK))) {
        (void)curl_multi_remove_handle(f->upstream->multi, f->curl);
        f->node++;
        if (ask_node(f)) {
            return;
        }
    }
    end(f);
}

void web_fetch_time_out(struct web_fetch *fetch)
{
    on_transfer_done(fetch, CURLE_OPERATION_TIMEDOUT);
}

/* ---- libcurl on the event loop ------------------------------------------- */

static void on_event(evutil_socket_t fd, short what, void *upstream)
{
    struct web_upstream *u = upstream;
    const int ready = ((what & EV_READ) != 0 ? CURL_CSELECT_IN : 0) |
                      ((what & EV_WRITE) != 0 ? CURL_CSELECT_OUT : 0);
    const CURLMsg *message;
    int count;

    (void)curl_multi_socket_action(u->multi, fd < 0 ? CURL_SOCKET_TIMEOUT : fd,
                                   ready, &count);
    while ((message = curl_multi_info_read(u->multi, &count)) != NULL) {
        char *fetch = NULL;

        (void)curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &fetch);
        on_transfer_done((void *)fetch, message->data.result);
    }
}

static int watch_socket(CURL *curl, curl_socket_t fd, int wanted,
                        void *upstream, void *previous)
{
    struct web_upstream *u = upstream;
    const int what = EV_PERSIST | ((wanted & CURL_POLL_IN) != 0 ? EV_READ : 0) |
                     ((wanted & CURL_POLL_OUT) != 0 ? EV_WRITE : 0);
    struct event *event = NULL;

    (void)curl;
    if (previous != NULL) {
        event_free(previous);
    }
    if (wanted == CURL_POLL_REMOVE) {
        return 0;
    }
    event = event_new(u->base, fd, (short)what, on_event, u);
    (void)curl_multi_assign(u->multi, fd, event);
    return event == NULL ? -1 : event_add(event, NULL);
}

static int set_timer(CURLM *multi, long ms, void *upstream)
{
    const struct web_upstream *u = upstream;
    const struct timeval delay = {ms / 1000, ms % 1000 * 1000};

    (void)multi;
    return ms < 0 ? evtimer_del(u->timer) : evtimer_add(u->timer, &delay);
}

/* ---- life cycle ---------------------------------------------------------- */

static int is_node(const char *text)
{
    const char *host = strstr(text, "://");

    return strncmp(text, UNIX_PREFIX "/", strlen(UNIX_PREFIX "/")) == 0 ||
           ((strncmp(text, "http://", 7) == 0 ||
             strncmp(text, "https://", 8) == 0) &&
            host[3] != '\0' && strpbrk(host + 3, "/@?#") == NULL);
}

static int read_nodes(struct web_upstream *u)
{
    char *rest = NULL;

    for (const char *node = strtok_r(u->list, ", ", &rest); node != NULL;
         node = strtok_r(NULL, ", ", &rest)) {
        if (u->node_count == NODES_MAX || !is_node(node)) {
            return 0;
        }
        u->nodes[u->node_count++] = node;
    }
    return u->node_count > 0;
}

vt_status web_upstream_new(struct event_base *base, const char *nodes,
                           const char *ca, struct web_upstream **out,
                           struct vt_err *err)
{
    struct web_upstream *u = calloc(1, sizeof *u);

    if (u == NULL || curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK) {
        free(u);
        return sv_error(err, VT_E_NOMEM, "cannot initialise libcurl");
    }
    u->base = base;
    u->multi = curl_multi_init();
    u->timer = evtimer_new(base, on_event, u);
    u->list = strdup(nodes);
    u->ca = strdup(ca);
    if (u->multi == NULL || u->timer == NULL || u->list == NULL ||
        u->ca == NULL) {
        web_upstream_free(u);
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    if (!read_nodes(u)) {
        web_upstream_free(u);
        return sv_error(err, VT_E_INVALID,
                        "nodes: list 1 to %u addresses, each as "
                        "http://HOST:PORT, https://HOST:PORT or unix:/PATH",
                        NODES_MAX);
    }
    (void)curl_multi_setopt(u->multi, CURLMOPT_SOCKETFUNCTION, watch_socket);
    (void)curl_multi_setopt(u->multi, CURLMOPT_SOCKETDATA, u);
    (void)curl_multi_setopt(u->multi, CURLMOPT_TIMERFUNCTION, set_timer);
    (void)curl_multi_setopt(u->multi, CURLMOPT_TIMERDATA, u);
    *out = u;
    return VT_OK;
}

void web_upstream_free(struct web_upstream *upstream)
{
    if (upstream == NULL) {
        return;
    }
    for (struct web_fetch *f = LIST_FIRST(&upstream->fetches), *next; f != NULL;
         f = next) {
        next = LIST_NEXT(f, link);
        f->status = 0;
        end(f);
    }
    (void)curl_multi_cleanup(upstream->multi);
    if (upstream->timer != NULL) {
        event_free(upstream->timer);
    }
    curl_global_cleanup();
    free(upstream->list);
    free(upstream->ca);
    free(upstream);
}
