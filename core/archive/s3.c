/* SPDX-License-Identifier: Apache-2.0
 *
 * s3.c - a bucket on an S3 server: PutObject and ranged GetObject, signed by
 * libcurl.
 */
#include "archive/bucket.h"

#include "archive/credentials.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/status.h"
#include "net/libcurl.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>

/* 7.87 signs the payload hash that it is given */
#define LIBRARY_MIN 0x075700u
#define IDLE_MAX 4u
#define CONNECT_TIMEOUT_S 5L
#define STALL_S 20L
#define STALL_BYTES_PER_S 1024L
#define REFUSAL_MAX 1024u
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

struct s3 {
    struct vt_bucket bucket;
    const struct vt_archive_config *config;
    const _Atomic int *stop;
    pthread_mutex_t lock; /* of the handles, which keep their connections */
    CURL *idle[IDLE_MAX];
    size_t idle_count;
};

struct request {
    struct s3 *s3;
    const char *name;
    struct vt_view body; /* of a PUT */
    char range[48];      /* of a GET */
    struct vt_buf *out;  /* the same */
    size_t room;         /* bytes that may still go there */
    CURL *curl;
    struct curl_slist *headers;
    long status;
    char refusal[REFUSAL_MAX + 1];
    size_t refusal_len;
};

/* ---- one request --------------------------------------------------------- */

static size_t on_body(char *bytes, size_t size, size_t len, void *arg)
{
    struct request *r = arg;
    const size_t left = REFUSAL_MAX - r->refusal_len;

    (void)size;
    (void)curl_easy_getinfo(r->curl, CURLINFO_RESPONSE_CODE, &r->status);
    if (r->out == NULL || r->status / 100 != 2) {
        memcpy(r->refusal + r->refusal_len, bytes, len < left ? len : left);
        r->refusal_len += len < left ? len : left;
        return len;
    }
    if (len > r->room || vt_buf_put(r->out, bytes, len) != VT_OK) {
        return 0;
    }
    r->room -= len;
    return len;
}

static int on_progress(void *arg, curl_off_t down_total, curl_off_t down,
                       curl_off_t up_total, curl_off_t up)
{
    const struct request *r = arg;

    (void)down_total, (void)down, (void)up_total, (void)up;
    return *r->s3->stop;
}

static int add_header(struct request *r, const char *name, const char *value)
{
    char line[VT_CREDENTIAL_MAX + 64];
    struct curl_slist *longer;

    (void)snprintf(line, sizeof line, "%s: %s", name, value);
    longer = curl_slist_append(r->headers, line);
    vt_wipe(line, sizeof line);
    r->headers = longer == NULL ? r->headers : longer;
    return longer != NULL;
}

#define SET(option, value)                                                     \
    (curl_easy_setopt(r->curl, CURLOPT_##option, value) == CURLE_OK)

/* The server checks the payload against the signed hash. */
static int sign(struct request *r, const struct vt_s3_credentials *keys)
{
    const char *session = keys->value[VT_S3_SESSION];
    struct vt_hash hash;
    char text[96];

    vt_hash_plain(r->body.ptr, r->body.len, &hash);
    vt_hex_encode(hash.b, sizeof hash.b, text);
    if (!add_header(r, "x-amz-content-sha256", text) ||
        (session[0] != '\0' &&
         !add_header(r, "x-amz-security-token", session))) {
        return 0;
    }
    (void)snprintf(text, sizeof text, "aws:amz:%s:s3", r->s3->config->region);
    return SET(AWS_SIGV4, text) && SET(USERNAME, keys->value[VT_S3_KEY_ID]) &&
           SET(PASSWORD, keys->value[VT_S3_SECRET]);
}

static int set_method(struct request *r)
{
    if (r->out != NULL) {
        return SET(RANGE, r->range);
    }
    return add_header(r, "Content-Type", "application/octet-stream") &&
           add_header(r, "If-None-Match", "*") && SET(CUSTOMREQUEST, "PUT") &&
           SET(POSTFIELDSIZE_LARGE, (curl_off_t)r->body.len) &&
           SET(POSTFIELDS, r->body.ptr);
}

/* Neither redirects nor the environment's proxy are followed. */
static int configure(struct request *r, const struct vt_s3_credentials *keys)
{
    const struct vt_archive_config *config = r->s3->config;
    const size_t len = strlen(config->s3);
    char url[1024];

    (void)snprintf(url, sizeof url, "%s%s%s", config->s3,
                   config->s3[len - 1] == '/' ? "" : "/", r->name);
    return sign(r, keys) && set_method(r) && SET(URL, url) &&
           SET(HTTPHEADER, r->headers) && SET(PROXY, "") && SET(NOSIGNAL, 1L) &&
           SET(WRITEFUNCTION, on_body) && SET(WRITEDATA, r) &&
           SET(XFERINFOFUNCTION, on_progress) && SET(XFERINFODATA, r) &&
           SET(NOPROGRESS, 0L) && SET(CONNECTTIMEOUT, CONNECT_TIMEOUT_S) &&
           SET(LOW_SPEED_LIMIT, STALL_BYTES_PER_S) &&
           SET(LOW_SPEED_TIME, STALL_S) &&
           (config->ca[0] == '\0' || SET(CAINFO, config->ca));
}

static CURL *take_handle(struct s3 *s3)
{
    CURL *curl = NULL;

    (void)pthread_mutex_lock(&s3->lock);
    if (s3->idle_count > 0) {
        curl = s3->idle[--s3->idle_count];
    }
    (void)pthread_mutex_unlock(&s3->lock);
    return curl == NULL ? curl_easy_init() : curl;
}

static void return_handle(struct s3 *s3, CURL *curl)
{
    curl_easy_reset(curl);
    (void)pthread_mutex_lock(&s3->lock);
    if (s3->idle_count < IDLE_MAX) {
        s3->idle[s3->idle_count++] = curl;
        curl = NULL;
    }
    (void)pthread_mutex_unlock(&s3->lock);
    curl_easy_cleanup(curl);
}

/* They are read for each request, so that they can be rotated. */
static vt_status load_keys(const struct vt_archive_config *config,
                           struct vt_s3_credentials *keys, struct vt_err *err)
{
    const vt_status status =
        vt_s3_credentials_load(config->credentials, keys, err);

    if (status == VT_OK && keys->value[VT_S3_SESSION][0] != '\0' &&
        strncmp(config->s3, "https:", 6) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "[archive] s3: a session token is not sent without "
                          "TLS; use https://");
    }
    return status;
}

/* Returns VT_OK if there is a response, whatever its status. */
static vt_status perform(struct request *r, struct vt_err *err)
{
    struct vt_s3_credentials keys;
    const vt_status status = load_keys(r->s3->config, &keys, err);
    CURLcode code = CURLE_OUT_OF_MEMORY;

    r->curl = status == VT_OK ? take_handle(r->s3) : NULL;
    if (r->curl != NULL && configure(r, &keys)) {
        code = curl_easy_perform(r->curl);
        (void)curl_easy_getinfo(r->curl, CURLINFO_RESPONSE_CODE, &r->status);
    }
    vt_wipe(&keys, sizeof keys);
    if (r->curl != NULL) {
        return_handle(r->s3, r->curl);
    }
    curl_slist_free_all(r->headers);
    if (status != VT_OK) {
        return VT_E_IO;
    }
    return code == CURLE_OK
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s: %s: %s", r->s3->config->s3,
                            curl_easy_strerror(code), r->name);
}

/* Only the code is reported, because the rest may repeat the credentials. */
static vt_status refused(const struct request *r, struct vt_err *err)
{
    const char *tag = strstr(r->refusal, "<Code>");
    const char *code = tag == NULL ? "" : tag + strlen("<Code>");
    const size_t len = strspn(code, LETTERS);
    vt_status status = r->status == 412 ? VT_E_STATE : VT_E_IO;

    if (r->out != NULL && r->status == 404 &&
        strncmp(code, "NoSuchKey<", 10) == 0) {
        status = VT_E_NOTFOUND;
    }
    return vt_err_set(err, status, "%s: HTTP %ld %.*s: %s", r->s3->config->s3,
                      r->status, len < 40 ? (int)len : 40, code, r->name);
}

/* ---- the bucket ---------------------------------------------------------- */

static vt_status create_object(struct vt_bucket *bucket, const char *name,
                               struct vt_view bytes, struct vt_err *err)
{
    struct request r = {.s3 = (struct s3 *)bucket, .name = name, .body = bytes};
    const vt_status status = perform(&r, err);

    return status != VT_OK || r.status == 200 ? status : refused(&r, err);
}

static vt_status read_object(struct vt_bucket *bucket, const char *name,
                             uint64_t offset, size_t len, struct vt_buf *out,
                             struct vt_err *err)
{
    struct request r = {.s3 = (struct s3 *)bucket,
                        .name = name,
                        .body = vt_view_str(""),
                        .out = out,
                        .room = len};
    vt_status status;

    (void)snprintf(r.range, sizeof r.range, "%" PRIu64 "-%" PRIu64, offset,
                   offset + len - 1);
    status = perform(&r, err);
    /* 416 says that the object ends before the offset. */
    return status != VT_OK || r.status == 206 || r.status == 416 ||
                   (r.status == 200 && offset == 0)
               ? status
               : refused(&r, err);
}

static void close_s3(struct vt_bucket *bucket)
{
    struct s3 *s3 = (struct s3 *)bucket;

    while (s3->idle_count > 0) {
        curl_easy_cleanup(s3->idle[--s3->idle_count]);
    }
    (void)pthread_mutex_destroy(&s3->lock);
    vt_free(s3);
}

/* None of these characters needs escaping, on which signers disagree. */
static int is_url(const char *url)
{
    const size_t scheme = strncmp(url, "https://", 8) == 0  ? 8
                          : strncmp(url, "http://", 7) == 0 ? 7
                                                            : 0;
    const char *path = url + scheme + strspn(url + scheme, LETTERS ".-:[]");

    return scheme > 0 && path > url + scheme &&
           (path[0] == '\0' || path[0] == '/') &&
           path[strspn(path, LETTERS "/._-")] == '\0' &&
           strstr(path, "//") == NULL && strstr(path, "/.") == NULL;
}

static vt_status check_options(const struct vt_archive_config *config,
                               struct vt_err *err)
{
    struct vt_s3_credentials keys;
    vt_status status;

    /* The value is not repeated, because it might hold a password. */
    if (!is_url(config->s3)) {
        return vt_err_set(err, VT_E_INVALID,
                          "[archive] s3 must be http[s]://HOST[:PORT]/BUCKET"
                          "[/PREFIX], with letters, digits and ._- in the "
                          "path and no credentials");
    }
    if (config->region[strspn(config->region, LETTERS "-_")] != '\0') {
        return vt_err_set(err, VT_E_INVALID,
                          "[archive] region must be a name like us-east-1");
    }
    status = load_keys(config, &keys, err);
    vt_wipe(&keys, sizeof keys);
    return status;
}

vt_status vt_s3_new(const struct vt_archive_config *config,
                    const _Atomic int *stop, struct vt_bucket **out,
                    struct vt_err *err)
{
    struct s3 *s3;

    if (check_options(config, err) != VT_OK) {
        return VT_E_INVALID;
    }
    if (vt_libcurl_load(NULL) != VT_OK ||
        curl_version_info(CURLVERSION_NOW)->version_num < LIBRARY_MIN) {
        return vt_err_set(err, VT_E_INVALID,
                          "[archive] s3 needs " VT_LIBCURL_FILE
                          " of release 7.87 or later; install it");
    }
    s3 = vt_alloc(sizeof *s3);
    if (s3 == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for an archive");
    }
    s3->bucket = (struct vt_bucket){create_object, read_object, NULL, close_s3};
    s3->config = config;
    s3->stop = stop;
    (void)pthread_mutex_init(&s3->lock, NULL);
    *out = &s3->bucket;
    return VT_OK;
}
