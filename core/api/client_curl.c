/* SPDX-License-Identifier: Apache-2.0
 *
 * client_curl.c - libcurl, and what its failures mean to a person.
 */
#include "api/carrier.h"

#include "api/sse.h"
#include "base/bytes.h"
#include "base/status.h"
#include "net/foreign_tls.h"
#include "net/libcurl.h"

#include <errno.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define REFUSAL_MAX 4096u /* kept of an answer that is no event stream */
#define URL_MAX 1280u

static void set_pem(CURL *curl, CURLoption option, const struct vt_buf *pem)
{
    struct curl_blob blob = {pem->data, pem->len, CURL_BLOB_NOCOPY};

    if (pem->len > 0) {
        (void)curl_easy_setopt(curl, option, &blob);
    }
}

static CURLcode accept_sm2(CURL *curl, void *ssl_ctx, void *unused)
{
    (void)curl, (void)unused;
    vt_foreign_tls_accept_sm2(ssl_ctx);
    return CURLE_OK;
}

/* With another TLS library, libcurl's context is not our SSL_CTX. */
static int curl_has_our_openssl;

static void find_tls_library(void)
{
    curl_has_our_openssl =
        vt_foreign_tls_is_ours(curl_version_info(CURLVERSION_NOW)->ssl_version);
}

static void set_credentials(const struct vt_client *c)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    CURL *curl = c->handle;

    (void)pthread_once(&once, find_tls_library);
    if (curl_has_our_openssl) {
        (void)curl_easy_setopt(curl, CURLOPT_SSL_CTX_FUNCTION, accept_sm2);
    }
    if (c->token[0] != '\0') {
        (void)curl_easy_setopt(curl, CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
        (void)curl_easy_setopt(curl, CURLOPT_XOAUTH2_BEARER, c->token);
    }
    if (c->files[VT_CLIENT_CA] != NULL) {
        (void)curl_easy_setopt(curl, CURLOPT_CAINFO,
                               c->ca_pem.len > 0 ? NULL
                                                 : c->files[VT_CLIENT_CA]);
        (void)curl_easy_setopt(curl, CURLOPT_CAPATH, NULL);
    }
    set_pem(curl, CURLOPT_CAINFO_BLOB, &c->ca_pem);
    if (c->tls_problem.code == VT_OK) {
        set_pem(curl, CURLOPT_SSLCERT_BLOB, &c->cert_pem);
        set_pem(curl, CURLOPT_SSLKEY_BLOB, &c->key_pem);
        return;
    }
    (void)curl_easy_setopt(curl, CURLOPT_SSLCERT, c->files[VT_CLIENT_CERT]);
    (void)curl_easy_setopt(curl, CURLOPT_SSLKEY, c->files[VT_CLIENT_KEY]);
    /* An empty password keeps the TLS library from prompting for one. */
    (void)curl_easy_setopt(curl, CURLOPT_KEYPASSWD, "");
}

static int count_send(void *ctx, char *peer, char *local, int peer_port,
                      int local_port)
{
    struct vt_client *c = ctx;

    (void)peer, (void)local, (void)peer_port, (void)local_port;
    c->send_count++;
    return CURL_PREREQFUNC_OK;
}

static void prepare(struct vt_client *c, const char *url)
{
    CURL *curl = c->handle;

    c->send_count = 0;
    c->certificate_failed = 0;
    curl_easy_reset(curl);
    (void)curl_easy_setopt(curl, CURLOPT_PREREQFUNCTION, count_send);
    (void)curl_easy_setopt(curl, CURLOPT_PREREQDATA, c);
    (void)curl_easy_setopt(curl, CURLOPT_URL, url);
    (void)curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
    (void)curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, c->detail);
    set_credentials(c);
    (void)curl_easy_setopt(curl, CURLOPT_PROXY, "");
    (void)curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    (void)curl_easy_setopt(curl, CURLOPT_TCP_NODELAY, 1L);
    (void)curl_easy_setopt(curl, CURLOPT_USERAGENT, "vtchain");
    (void)curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS,
                           (long)c->connect_timeout_ms);
    if (c->where.socket[0] != '\0') {
        (void)curl_easy_setopt(curl, CURLOPT_UNIX_SOCKET_PATH, c->where.socket);
    }
}

/* ---- what went wrong ----------------------------------------------------- */

/* What the operating system said about the attempt to connect. */
static const char *connect_cause(const struct vt_client *c)
{
    long why = 0;

    (void)curl_easy_getinfo(c->handle, CURLINFO_OS_ERRNO, &why);
    switch (why) {
    case ECONNREFUSED:
        return "connection refused, nothing listens there";
    case ENOENT:
        return "no such socket";
    case EACCES:
        return "this user may not use that socket";
    case EHOSTUNREACH:
    case ENETUNREACH:
        return "no route to that host";
    case 0:
        return "cannot connect";
    default:
        return strerror((int)why);
    }
}

static const char *timeout_cause(const struct vt_client *c, char *text,
                                 size_t size)
{
    curl_off_t connected_us = 0;
    long sent = 0; /* A connection that is used again has no such time. */

    (void)curl_easy_getinfo(c->handle, CURLINFO_CONNECT_TIME_T, &connected_us);
    (void)curl_easy_getinfo(c->handle, CURLINFO_REQUEST_SIZE, &sent);
    if (connected_us == 0 && sent == 0) {
        (void)snprintf(text, size, "no connection within %u ms",
                       c->connect_timeout_ms);
    } else {
        (void)snprintf(text, size, VT_CLIENT_LATE);
    }
    return text;
}

static vt_status tls_failed(const struct vt_client *c, const char *cure,
                            struct vt_err *err)
{
    if (c->tls_problem.code != VT_OK) {
        return vt_err_set(err, VT_E_IO, "no TLS connection to %s: %s: %s",
                          c->endpoint, cure, c->tls_problem.text);
    }
    return vt_err_set(err, VT_E_IO, "no TLS connection to %s: %.100s; %s",
                      c->endpoint, c->detail, cure);
}

static const char *certificate_cure(const struct vt_client *c, CURLcode code)
{
    if (code == CURLE_SSL_CERTPROBLEM) {
        return c->is_embedded
                   ? "check the client certificate, its key and its password"
                   : "check --tls-cert, --tls-key and --tls-password-file";
    }
    return c->is_embedded
               ? "give its CA and use a name that its certificate has"
               : "give its CA with --tls-ca and use a name that its "
                 "certificate has";
}

_Static_assert(sizeof((struct vt_client *)NULL)->detail >= CURL_ERROR_SIZE,
               "libcurl's message fits");

static vt_status fail_to_reach(struct vt_client *c, CURLcode code,
                               struct vt_err *err)
{
    char text[80];
    const char *cause;

    switch (code) {
    case CURLE_COULDNT_CONNECT:
        cause = connect_cause(c);
        break;
    case CURLE_COULDNT_RESOLVE_HOST:
        cause = "this host name is not known";
        break;
    case CURLE_OPERATION_TIMEDOUT:
        cause = timeout_cause(c, text, sizeof text);
        break;
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CACERT_BADFILE:
    case CURLE_SSL_CERTPROBLEM:
        c->certificate_failed = 1;
        return tls_failed(c, certificate_cure(c, code), err);
    case CURLE_SSL_CONNECT_ERROR:
        return tls_failed(
            c, "check that the node runs and has [api] certificate", err);
    case CURLE_OUT_OF_MEMORY:
        return vt_err_set(err, VT_E_NOMEM, "no memory for a connection");
    case CURLE_GOT_NOTHING:
    case CURLE_RECV_ERROR:
    case CURLE_SEND_ERROR:
    case CURLE_PARTIAL_FILE:
        cause = VT_CLIENT_CLOSED;
        break;
    case CURLE_UNSUPPORTED_PROTOCOL:
    case CURLE_WEIRD_SERVER_REPLY:
        return vt_client_not_http(c, err);
    default:
        cause = curl_easy_strerror(code);
        break;
    }
    return vt_client_unreachable(c, cause, err);
}

/* ---- calls --------------------------------------------------------------- */

static size_t on_answer(char *bytes, size_t size, size_t count, void *ctx)
{
    return vt_buf_put(ctx, bytes, size * count) == VT_OK ? size * count : 0;
}

static uint64_t read_date_ms(const struct vt_client *c)
{
    struct curl_header *date;
    time_t seconds = 0;

    if (curl_easy_header(c->handle, "Date", 0, CURLH_HEADER, -1, &date) ==
        CURLHE_OK) {
        seconds = curl_getdate(date->value, NULL);
    }
    return seconds > 0 ? (uint64_t)seconds * 1000 : 0;
}

static vt_status post(struct vt_client *c, const struct vt_request *request,
                      uint32_t wait_ms, struct vt_buf *answer,
                      struct vt_err *err)
{
    struct curl_slist *headers;
    char type[64];
    char url[URL_MAX];
    CURLcode code;

    (void)snprintf(type, sizeof type, "Content-Type: %s", request->type);
    headers = curl_slist_append(NULL, type);
    (void)snprintf(url, sizeof url, "%s%s", c->where.url, request->path);
    prepare(c, url);
    (void)curl_easy_setopt(c->handle, CURLOPT_TIMEOUT_MS,
                           (long)c->total_timeout_ms + (long)wait_ms);
    if (request->body.len > 0) {
        (void)curl_easy_setopt(c->handle, CURLOPT_HTTPHEADER, headers);
        (void)curl_easy_setopt(c->handle, CURLOPT_POSTFIELDSIZE_LARGE,
                               (curl_off_t)request->body.len);
        (void)curl_easy_setopt(c->handle, CURLOPT_POSTFIELDS,
                               request->body.ptr);
    }
    (void)curl_easy_setopt(c->handle, CURLOPT_WRITEFUNCTION, on_answer);
    (void)curl_easy_setopt(c->handle, CURLOPT_WRITEDATA, answer);
    code = curl_easy_perform(c->handle);
    curl_slist_free_all(headers);
    (void)curl_easy_getinfo(c->handle, CURLINFO_RESPONSE_CODE, &c->http_status);
    c->date_ms = read_date_ms(c);
    if (answer->failed != VT_OK) {
        return vt_client_overlong(c, answer, err);
    }
    return code == CURLE_OK ? VT_OK : fail_to_reach(c, code, err);
}

static void close_curl(struct vt_client *c)
{
    curl_easy_cleanup(c->handle);
}

static const struct vt_carrier curl_carrier = {post, close_curl, vt_client_new};

vt_status vt_client_use_curl(struct vt_client *c, struct vt_err *err)
{
    const vt_status status = vt_libcurl_load(err);

    if (status != VT_OK || c->handle != NULL) {
        return status;
    }
    c->handle = curl_easy_init();
    if (c->handle == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a connection");
    }
    c->carrier = &curl_carrier;
    return VT_OK;
}

vt_status vt_client_new(const struct vt_client_args *args,
                        struct vt_client **out, struct vt_err *err)
{
    struct vt_client *c = NULL;
    vt_status status = vt_client_make(args, &curl_carrier, &c, err);

    if (status == VT_OK) {
        status = vt_client_use_curl(c, err);
    }
    if (status != VT_OK) {
        vt_client_free(c);
        return status;
    }
    *out = c;
    return VT_OK;
}

vt_status vt_client_get(struct vt_client *c, const char *path,
                        struct vt_buf *out, struct vt_err *err)
{
    const struct vt_request request = {.path = path, .type = ""};
    const vt_status status = c->carrier->post(c, &request, 0, out, err);

    return status != VT_OK || c->http_status == 200
               ? status
               : vt_err_set(err, VT_E_CORRUPT, "%s%s answered HTTP %ld",
                            c->endpoint, path, c->http_status);
}

/* ---- events -------------------------------------------------------------- */

struct stream {
    struct vt_client *client;
    struct vt_sse sse;
    vt_client_event_fn fn;
    int (*on_comment)(void *ctx);
    int is_within_line; /* whether the last bytes left a line unfinished */
    void *ctx;
    const _Atomic int *stop;
    struct vt_buf refusal; /* body of an answer that is not HTTP 200 */
    uint32_t silence_ms;   /* 0: unlimited */
    int64_t deadline_ms;   /* for the next byte */
    vt_status failed;
    struct vt_err *err;
};

static int64_t now_ms(void)
{
    struct timespec now;

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static int on_event(void *ctx, const char *name, const char *id,
                    struct vt_view data)
{
    struct stream *s = ctx;
    struct vt_json *json = NULL;
    int stop;

    s->failed = vt_json_parse(data, VT_SSE_LINE_MAX, &json, s->err);
    if (s->failed != VT_OK) {
        (void)vt_err_wrap(s->err, "%s: event '%s'", s->client->endpoint, name);
        s->failed = s->failed == VT_E_NOMEM ? VT_E_NOMEM : VT_E_CORRUPT;
        return 1;
    }
    stop = s->fn(s->ctx, name, id, json);
    vt_json_free(json);
    return stop;
}

static void notice_comment(struct stream *s, struct vt_view bytes)
{
    const int has_comment = (!s->is_within_line && bytes.ptr[0] == ':') ||
                            memmem(bytes.ptr, bytes.len, "\n:", 2) != NULL;

    s->is_within_line = bytes.ptr[bytes.len - 1] != '\n';
    if (has_comment && s->on_comment(s->ctx) != 0) {
        s->sse.stopped = 1;
    }
}

static size_t on_stream(char *bytes, size_t size, size_t count, void *ctx)
{
    struct stream *s = ctx;
    struct vt_view view = vt_view_of(bytes, size * count);
    long http = 0;

    (void)curl_easy_getinfo(s->client->handle, CURLINFO_RESPONSE_CODE, &http);
    if (http != 200) {
        return vt_buf_put(&s->refusal, bytes, view.len) == VT_OK ? view.len : 0;
    }
    if (s->failed == VT_OK) {
        vt_status status = vt_sse_feed(&s->sse, view);

        if (status != VT_OK) {
            s->failed = vt_err_set(s->err, status, "%s: an event is too large",
                                   s->client->endpoint);
        }
    }
    if (s->on_comment != NULL && view.len > 0 && s->failed == VT_OK &&
        !s->sse.stopped) {
        notice_comment(s, view);
    }
    s->deadline_ms = now_ms() + s->silence_ms;
    return s->failed == VT_OK && !s->sse.stopped ? view.len : 0;
}

static int on_progress(void *ctx, curl_off_t down_total, curl_off_t down,
                       curl_off_t up_total, curl_off_t up)
{
    struct stream *s = ctx;

    (void)down_total;
    (void)down;
    (void)up_total;
    (void)up;
    if (s->silence_ms != 0 && now_ms() > s->deadline_ms) {
        s->failed = vt_client_unreachable(
            s->client, "its stream of events is silent", s->err);
        return 1;
    }
    return s->stop != NULL && *s->stop != 0;
}

static vt_status make_url(const struct vt_client *c,
                          const struct vt_client_subscription *sub,
                          char url[URL_MAX], struct vt_err *err)
{
    char *name = curl_easy_escape(c->handle, sub->chain, 0);
    char *kinds =
        curl_easy_escape(c->handle, sub->types == NULL ? "" : sub->types, 0);
    char from[32] = "";
    int len = -1;

    if (sub->from != 0) {
        (void)snprintf(from, sizeof from, "&from=%" PRIu64, sub->from);
    }
    if (name != NULL && kinds != NULL) {
        len = snprintf(url, URL_MAX, "%s/events?chain=%s%s%s%s%s", c->where.url,
                       name, kinds[0] == '\0' ? "" : "&types=", kinds, from,
                       sub->with_proofs ? "&proof=true" : "");
    }
    curl_free(name);
    curl_free(kinds);
    return len > 0 && (size_t)len < URL_MAX
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "chain '%.40s': name is too long", sub->chain);
}

/* The block goes in a header of its own, which older nodes ignore. */
static vt_status make_headers(const char *after, struct curl_slist **out,
                              struct vt_err *err)
{
    const size_t len = after == NULL ? 0 : strspn(after, "0123456789.");
    const char *block = len > 0 && after[len] == '@' ? after + len + 1 : NULL;
    char line[96];

    if (after == NULL || after[0] == '\0') {
        return VT_OK;
    }
    if (len > 48 ||
        (block == NULL ? after[len] != '\0'
                       : strlen(block) != 64 ||
                             strspn(block, "0123456789abcdef") != 64)) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.40s' is not an event id such as 17 or 17.3",
                          after);
    }
    (void)snprintf(line, sizeof line, "Last-Event-ID: %.*s", (int)len, after);
    *out = curl_slist_append(NULL, line);
    if (*out != NULL && block != NULL) {
        (void)snprintf(line, sizeof line, "Last-Event-Block: %.64s", block);
        if (curl_slist_append(*out, line) == NULL) {
            curl_slist_free_all(*out);
            *out = NULL;
        }
    }
    return *out != NULL
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no memory for a request");
}

static vt_status end_of_stream(struct stream *s, CURLcode code)
{
    struct vt_client *c = s->client;
    long http = 0;

    (void)curl_easy_getinfo(c->handle, CURLINFO_RESPONSE_CODE, &http);
    c->http_status = http;
    if (s->failed != VT_OK) {
        return s->failed;
    }
    if (s->sse.stopped || code == CURLE_ABORTED_BY_CALLBACK) {
        return VT_OK;
    }
    if (http == 401 || http == 403) {
        const char *reason = vt_buf_text(&s->refusal);

        return vt_err_set(s->err, VT_E_DENIED, "%s answered HTTP %ld: %.*s",
                          c->endpoint, http, (int)strcspn(reason, "\r\n"),
                          reason);
    }
    if (http != 0 && http != 200) {
        return vt_err_set(s->err, http == 404 ? VT_E_NOTFOUND : VT_E_CORRUPT,
                          "%s answered HTTP %ld to /events: %.100s",
                          c->endpoint, http, vt_buf_text(&s->refusal));
    }
    if (http == 200) {
        return vt_err_set(s->err, VT_E_IO,
                          "%s closed the stream of events; call again to go on "
                          "from now",
                          c->endpoint);
    }
    return fail_to_reach(c, code, s->err);
}

vt_status vt_client_events(struct vt_client *c, const char *chain,
                           const char *types, vt_client_event_fn fn, void *ctx,
                           const _Atomic int *stop, struct vt_err *err)
{
    const struct vt_client_subscription sub = {.chain = chain, .types = types};

    return vt_client_subscribe(c, &sub, fn, ctx, stop, err);
}

vt_status vt_client_subscribe(struct vt_client *c,
                              const struct vt_client_subscription *sub,
                              vt_client_event_fn fn, void *ctx,
                              const _Atomic int *stop, struct vt_err *err)
{
    struct stream s = {.client = c,
                       .fn = fn,
                       .on_comment = sub->on_comment,
                       .ctx = ctx,
                       .stop = stop,
                       .silence_ms = sub->silence_ms,
                       .deadline_ms = now_ms() + c->total_timeout_ms,
                       .failed = VT_OK,
                       .err = err};
    char url[URL_MAX];
    struct curl_slist *headers = NULL;
    vt_status status = vt_client_use_curl(c, err);

    if (status == VT_OK) {
        status = make_url(c, sub, url, err);
    }
    if (status == VT_OK) {
        status = make_headers(sub->after, &headers, err);
    }
    if (status != VT_OK) {
        return status;
    }
    vt_sse_init(&s.sse, on_event, &s);
    vt_buf_init(&s.refusal, REFUSAL_MAX);
    prepare(c, url);
    (void)curl_easy_setopt(c->handle, CURLOPT_HTTPHEADER, headers);
    (void)curl_easy_setopt(c->handle, CURLOPT_TCP_KEEPALIVE, 1L);
    (void)curl_easy_setopt(c->handle, CURLOPT_WRITEFUNCTION, on_stream);
    (void)curl_easy_setopt(c->handle, CURLOPT_WRITEDATA, &s);
    (void)curl_easy_setopt(c->handle, CURLOPT_NOPROGRESS, 0L);
    (void)curl_easy_setopt(c->handle, CURLOPT_XFERINFOFUNCTION, on_progress);
    (void)curl_easy_setopt(c->handle, CURLOPT_XFERINFODATA, &s);
    status = end_of_stream(&s, curl_easy_perform(c->handle));
    curl_slist_free_all(headers);
    vt_sse_fini(&s.sse);
    vt_buf_fini(&s.refusal);
    return status;
}
