/* SPDX-License-Identifier: Apache-2.0
 *
 * s3.c - a bucket on an S3 server: PutObject and ranged GetObject, signed by
 * libcurl. A request that fails in a way that may pass is repeated, after a
 * random pause whose limit doubles.
 */
#include "archive/bucket.h"

#include "archive/claim.h"
#include "archive/credentials.h"
#include "archive/s3_errors.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/list.h"
#include "base/md5.h"
#include "base/status.h"
#include "net/libcurl.h"
#include "net/loop.h"

#include <inttypes.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>

/* 7.87 signs the payload hash that it is given */
#define LIBRARY_MIN 0x075700u
#define IDLE_MAX 4u
#define CONNECT_TIMEOUT_S 5L
#define STALL_S 20L
#define STALL_BYTES_PER_S 1024L
#define REFUSAL_MAX 1024u
#define NAME_SHOWN 48u
#define ATTEMPTS_MAX 8u
#define PAUSE_FIRST_MS 100u
#define PAUSE_MAX_MS 5000u
#define PAUSE_STEP_MS 50u
#define RETRY_FOR_NS UINT64_C(60000000000)
#define CLAIMED_UPLOAD_NS UINT64_C(240000000000)
#define PROBE_NAME "conditional-write-probe"
#define COMPARED_BYTES ((size_t)4 << 20)
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

enum conditions { CONDITIONS_UNKNOWN, CONDITIONS_WORK, CONDITIONS_MISSING };

struct s3 {
    struct vt_bucket bucket;
    const struct vt_archive_config *config;
    const _Atomic int *stop;
    /* The retries of a request ran out. Until the server recovers, others get
     * one attempt, so that they neither pile up nor add to its load. */
    _Atomic int is_down;
    enum conditions conditions; /* whether the server obeys If-None-Match */
    struct vt_claim_writer claimant;
    pthread_mutex_t lock; /* of the handles, which keep their connections */
    CURL *idle[IDLE_MAX];
    size_t idle_count;
};

struct request {
    struct s3 *s3;
    const char *name;
    struct vt_view body;  /* of a PUT */
    int replaces;         /* the same */
    uint64_t deadline_ns; /* the same; 0 for none */
    struct vt_buf *out;   /* of a GET */
    uint64_t offset;      /* the same */
    size_t len;           /* the same */
    unsigned sent;        /* how often; libcurl also repeats a request itself */
    /* The last attempt */
    size_t room; /* bytes that may still go to `out` */
    CURL *curl;
    struct curl_slist *headers;
    long status; /* 0 without a whole response */
    curl_off_t retry_after_s;
    char refusal[REFUSAL_MAX + 1];
    size_t refusal_len;
    struct vt_s3_failure failure;
};

/* ---- one attempt --------------------------------------------------------- */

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

static int on_send(void *arg, char *remote, char *local, int remote_port,
                   int local_port)
{
    struct request *r = arg;

    (void)remote, (void)local, (void)remote_port, (void)local_port;
    r->sent++;
    return CURL_PREREQFUNC_OK;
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

/* A bucket with Object Lock demands a checksum besides the signed hash. Unlike
 * the x-amz-checksum headers, Content-MD5 is known to every S3 server. */
static int set_method(struct request *r)
{
    char text[48];

    if (r->out != NULL) {
        (void)snprintf(text, sizeof text, "%" PRIu64 "-%" PRIu64, r->offset,
                       r->offset + r->len - 1);
        return SET(RANGE, text);
    }
    vt_md5_base64(r->body, text);
    return add_header(r, "Content-MD5", text) &&
           add_header(r, "Content-Type", "application/octet-stream") &&
           (r->replaces || add_header(r, "If-None-Match", "*")) &&
           SET(CUSTOMREQUEST, "PUT") &&
           SET(POSTFIELDSIZE_LARGE, (curl_off_t)r->body.len) &&
           SET(POSTFIELDS, r->body.ptr);
}

/* libcurl takes a timeout of 0 for none. */
static int set_timeout(struct request *r)
{
    const int64_t left_ms =
        (int64_t)(r->deadline_ns - vt_clock_mono_ns()) / 1000000;

    return r->deadline_ns == 0 ||
           SET(TIMEOUT_MS, left_ms > 0 ? (long)left_ms : 1L);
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
           SET(USERAGENT, "vtchain") && SET(WRITEFUNCTION, on_body) &&
           SET(WRITEDATA, r) && SET(XFERINFOFUNCTION, on_progress) &&
           SET(XFERINFODATA, r) && SET(PREREQFUNCTION, on_send) &&
           SET(PREREQDATA, r) && SET(NOPROGRESS, 0L) &&
           SET(CONNECTTIMEOUT, CONNECT_TIMEOUT_S) &&
           SET(LOW_SPEED_LIMIT, STALL_BYTES_PER_S) &&
           SET(LOW_SPEED_TIME, STALL_S) && set_timeout(r) &&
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

static void judge(struct request *r, CURLcode code)
{
    struct curl_header *region = NULL;

    r->status = 0;
    r->retry_after_s = 0;
    if (code != CURLE_OK) {
        vt_s3_judge_transfer(code, &r->failure);
        return;
    }
    (void)curl_easy_getinfo(r->curl, CURLINFO_RESPONSE_CODE, &r->status);
    (void)curl_easy_getinfo(r->curl, CURLINFO_RETRY_AFTER, &r->retry_after_s);
    if (curl_easy_header(r->curl, "x-amz-bucket-region", 0, CURLH_HEADER, -1,
                         &region) != CURLHE_OK) {
        region = NULL;
    }
    r->refusal[r->refusal_len] = '\0';
    vt_s3_judge_response(r->status, r->refusal,
                         region == NULL ? "" : region->value, &r->failure);
}

/* Returns VT_OK if it had the keys to try, whatever came of that. */
static vt_status attempt(struct request *r, struct vt_err *err)
{
    struct vt_s3_credentials keys;
    const vt_status status = load_keys(r->s3->config, &keys, err);

    r->room = r->len;
    r->refusal_len = 0;
    r->headers = NULL;
    r->curl = status == VT_OK ? take_handle(r->s3) : NULL;
    judge(r, r->curl != NULL && configure(r, &keys) ? curl_easy_perform(r->curl)
                                                    : CURLE_OUT_OF_MEMORY);
    vt_wipe(&keys, sizeof keys);
    if (r->curl != NULL) {
        return_handle(r->s3, r->curl);
    }
    curl_slist_free_all(r->headers);
    return status == VT_OK ? VT_OK : VT_E_IO;
}

/* ---- retries ------------------------------------------------------------- */

/* 416 says that the object ends before the offset. */
static int has_succeeded(const struct request *r)
{
    return (r->status == 200 && r->offset == 0) ||
           (r->out != NULL && (r->status == 206 || r->status == 416));
}

static uint64_t pause_ms(const struct request *r, unsigned attempts)
{
    const uint64_t doubled_ms = (uint64_t)PAUSE_FIRST_MS << (attempts - 1);
    uint64_t chance = 0;
    uint64_t ms;

    (void)vt_random(&chance, sizeof chance);
    ms = chance % (doubled_ms < PAUSE_MAX_MS ? doubled_ms : PAUSE_MAX_MS);
    if (r->retry_after_s > 0) {
        ms += r->retry_after_s < PAUSE_MAX_MS / 1000
                  ? (uint64_t)r->retry_after_s * 1000
                  : PAUSE_MAX_MS;
    }
    return ms;
}

/* Returns 0 if the bucket's owner is stopping. */
static int pause_for(const struct s3 *s3, uint64_t ms)
{
    while (ms > 0 && !*s3->stop) {
        const uint64_t step_ms = ms < PAUSE_STEP_MS ? ms : PAUSE_STEP_MS;

        (void)poll(NULL, 0, (int)step_ms);
        ms -= step_ms;
    }
    return !*s3->stop;
}

/* The end of a name says more than the chain's id at its start. */
static vt_status report(const struct request *r, struct vt_err *err)
{
    const size_t len = strlen(r->name);
    const size_t cut = len > NAME_SHOWN ? len - NAME_SHOWN : 0;
    vt_status status = VT_E_IO;

    if (r->out == NULL && r->status == 412) {
        status = VT_E_STATE;
    } else if (r->out != NULL && r->status == 404 &&
               strcmp(r->failure.code, "NoSuchKey") == 0) {
        status = VT_E_NOTFOUND;
    }
    return vt_err_set(err, status, "%.80s: %s: %s%s", r->s3->config->s3,
                      r->failure.text, cut > 0 ? "..." : "", r->name + cut);
}

static vt_status perform(struct request *r, struct vt_err *err)
{
    struct s3 *s3 = r->s3;
    const uint64_t deadline_ns = vt_clock_mono_ns() + RETRY_FOR_NS;
    const size_t old_len = r->out == NULL ? 0 : r->out->len;
    unsigned attempts = 0;

    do {
        if (r->deadline_ns != 0 && vt_clock_mono_ns() >= r->deadline_ns) {
            vt_s3_judge_transfer(CURLE_OPERATION_TIMEDOUT, &r->failure);
            break;
        }
        if (attempt(r, err) != VT_OK) {
            return VT_E_IO;
        }
        attempts++;
        if (has_succeeded(r)) {
            s3->is_down = 0;
            return VT_OK;
        }
        if (r->out != NULL) {
            r->out->len = old_len;
        }
    } while (r->failure.is_transient && !s3->is_down &&
             attempts < ATTEMPTS_MAX && vt_clock_mono_ns() < deadline_ns &&
             pause_for(s3, pause_ms(r, attempts)));
    s3->is_down = r->failure.is_transient;
    return report(r, err);
}

/* ---- the bucket ---------------------------------------------------------- */

static vt_status read_object(struct vt_bucket *bucket, const char *name,
                             uint64_t offset, size_t len, struct vt_buf *out,
                             struct vt_err *err)
{
    struct request r = {.s3 = VT_CONTAINER(bucket, struct s3, bucket),
                        .name = name,
                        .body = vt_view_str(""),
                        .out = out,
                        .offset = offset,
                        .len = len};

    return perform(&r, err);
}

/* Returns VT_OK if the object has exactly these bytes, VT_E_STATE if it has
 * others, or VT_E_IO. The last read goes past the end, to find a longer one. */
static vt_status compare(struct vt_bucket *bucket, const char *name,
                         struct vt_view bytes, struct vt_err *err)
{
    struct vt_buf stored = VT_BUF_INIT(COMPARED_BYTES);
    vt_status status = VT_OK;

    for (size_t at = 0; at <= bytes.len && status == VT_OK;
         at += COMPARED_BYTES) {
        const size_t left = bytes.len - at;
        const struct vt_view part = vt_view_of(
            bytes.ptr + at, left < COMPARED_BYTES ? left : COMPARED_BYTES);

        vt_buf_clear(&stored);
        if (read_object(bucket, name, at, COMPARED_BYTES, &stored, err) !=
            VT_OK) {
            status = VT_E_IO;
        } else if (!vt_view_eq(vt_buf_view(&stored), part)) {
            status = vt_err_set(err, VT_E_STATE, "%s exists with other content",
                                name);
        }
    }
    vt_buf_fini(&stored);
    return status;
}

/* Some servers refuse a conditional write, and others ignore its condition. So
 * only one that has refused to overwrite is relied on. */
static vt_status probe(struct s3 *s3, struct vt_err *err)
{
    for (int i = 0; i < 2; i++) {
        struct request r = {
            .s3 = s3, .name = PROBE_NAME, .body = vt_view_str("1")};
        const vt_status status = perform(&r, err);

        if (status == VT_E_STATE) {
            s3->conditions = CONDITIONS_WORK;
            return VT_OK;
        }
        if (r.status == 501 || strcmp(r.failure.code, "NotImplemented") == 0) {
            break;
        }
        if (status != VT_OK) {
            return status;
        }
    }
    s3->conditions = CONDITIONS_MISSING;
    return VT_OK;
}

/* An attempt whose answer was lost may have taken the name itself. */
static vt_status create_object(struct vt_bucket *bucket, const char *name,
                               struct vt_view bytes, struct vt_err *err)
{
    struct s3 *s3 = VT_CONTAINER(bucket, struct s3, bucket);
    struct request r = {.s3 = s3,
                        .name = name,
                        .body = bytes.len > 0 ? bytes : vt_view_str("")};
    vt_status status =
        s3->conditions == CONDITIONS_UNKNOWN ? probe(s3, err) : VT_OK;

    if (status == VT_OK && s3->conditions == CONDITIONS_MISSING) {
        r.replaces = 1;
        status = vt_claim(&s3->claimant, name, r.body, &r.deadline_ns, err);
    }
    if (status == VT_OK) {
        status = perform(&r, err);
    }
    return status == VT_E_STATE && r.sent > 1
               ? compare(bucket, name, r.body, err)
               : status;
}

/* Under Object Lock this adds a version, and the locked one stays. */
static vt_status replace_object(struct vt_bucket *bucket, const char *name,
                                struct vt_view bytes, struct vt_err *err)
{
    struct request r = {.s3 = VT_CONTAINER(bucket, struct s3, bucket),
                        .name = name,
                        .body = bytes,
                        .replaces = 1};

    return perform(&r, err) == VT_OK ? VT_OK : VT_E_IO;
}

static void close_s3(struct vt_bucket *bucket)
{
    struct s3 *s3 = VT_CONTAINER(bucket, struct s3, bucket);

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
    s3->bucket = (struct vt_bucket){create_object, read_object, NULL, close_s3,
                                    replace_object};
    s3->config = config;
    s3->stop = stop;
    s3->claimant = (struct vt_claim_writer){
        .bucket = &s3->bucket, .stop = stop, .upload_ns = CLAIMED_UPLOAD_NS};
    (void)pthread_mutex_init(&s3->lock, NULL);
    *out = &s3->bucket;
    return VT_OK;
}
