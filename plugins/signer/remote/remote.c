/* SPDX-License-Identifier: Apache-2.0
 *
 * remote.c - the client of `vtchain signer serve`. README.md has the protocol.
 */
#include <vt/plugin.h>
#include <vt/signer.h>

#include "uri.h"

#include <curl/curl.h>

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#define REQUEST_HEAD_LEN 104u
#define RELEASE_TIMEOUT_NS UINT64_C(1000000000)

struct vt_signer_key {
    struct remote_uri uri;
    CURL *curl; /* keeps the connection */
    struct curl_slist *route, *headers;
    uint64_t session[2]; /* random; it tells this process from a twin */
    int is_voter;        /* from the first vote on, requests name the session */
    char error[CURL_ERROR_SIZE];
    size_t answer_len;
    uint8_t answer[VT_SIGNER_OUTPUT_MAX];
    uint8_t body[REQUEST_HEAD_LEN + VT_SIGNER_MESSAGE_MAX];
};

__attribute__((format(printf, 3, 4))) static vt_status fail(struct vt_err *err,
                                                            vt_status status,
                                                            const char *format,
                                                            ...)
{
    va_list args;

    if (err != NULL) {
        err->code = status;
        va_start(args, format);
        (void)vsnprintf(err->text, sizeof err->text, format, args);
        va_end(args);
        /* The text may come from the network, and may have been cut. */
        for (char *c = err->text; *c != '\0'; c++) {
            *c = (char)(*c >= ' ' && *c <= '~' ? *c : '?');
        }
    }
    return status;
}

/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl's callback type */
static size_t on_answer(char *bytes, size_t size, size_t count, void *ctx)
{
    struct vt_signer_key *key = ctx;
    const size_t len = size * count;

    if (len > sizeof key->answer - key->answer_len) {
        return 0;
    }
    memcpy(key->answer + key->answer_len, bytes, len);
    key->answer_len += len;
    return len;
}

#define SET(option, value)                                                     \
    (curl_easy_setopt(key->curl, CURLOPT_##option, value) == CURLE_OK)

/* Only the given CA is trusted, and no proxy is used. */
static int configure(struct vt_signer_key *key)
{
    const struct remote_uri *uri = &key->uri;
    char route[2 * REMOTE_NAME_SIZE];

    (void)snprintf(route, sizeof route, "::%s:%s", uri->host, uri->port);
    key->route = curl_slist_append(NULL, route);
    key->headers =
        curl_slist_append(NULL, "Content-Type: application/octet-stream");
    return key->route != NULL && key->headers != NULL &&
           curl_slist_append(key->headers, "Expect:") != NULL &&
           SET(CONNECT_TO, key->route) && SET(HTTPHEADER, key->headers) &&
           SET(PROXY, "") && SET(PROTOCOLS_STR, "https") && SET(NOSIGNAL, 1L) &&
           SET(USERAGENT, "vtchain") &&
           SET(HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1) &&
           SET(SSLVERSION, (long)CURL_SSLVERSION_TLSv1_3) &&
           SET(CAINFO, uri->ca) && SET(CAPATH, (const char *)NULL) &&
           SET(SSLCERT, uri->cert) && SET(SSLKEY, uri->key) &&
           SET(ERRORBUFFER, key->error) && SET(WRITEFUNCTION, on_answer) &&
           SET(WRITEDATA, key) && SET(POSTFIELDS, key->body);
}

/* Even an empty password is set, so that OpenSSL asks at no terminal. */
static int set_password(struct vt_signer_key *key, struct vt_view pin)
{
    char *text = calloc(pin.len + 1, 1);
    int is_set = text != NULL;

    if (is_set) {
        if (pin.len > 0) {
            memcpy(text, pin.ptr, pin.len);
        }
        is_set = SET(KEYPASSWD, text);
        explicit_bzero(text, pin.len);
    }
    free(text);
    return is_set;
}

static vt_status status_of(long http_status)
{
    switch (http_status) {
    case 403:
        return VT_E_DENIED;
    case 404:
        return VT_E_NOTFOUND;
    case 409:
        return VT_E_STATE;
    case 413:
        return VT_E_LIMIT;
    case 422:
        return VT_E_UNSUPPORTED;
    default:
        return VT_E_IO;
    }
}

static vt_status explain(const struct vt_signer_key *key, CURLcode code,
                         struct vt_err *err)
{
    const char *cause =
        key->error[0] != '\0' ? key->error : curl_easy_strerror(code);

    if (code == CURLE_PEER_FAILED_VERIFICATION) {
        return fail(err, VT_E_DENIED,
                    "%.150s; check the URI's options server and ca", cause);
    }
    if (code == CURLE_SSL_CERTPROBLEM || code == CURLE_SSL_CACERT_BADFILE ||
        code == CURLE_BAD_FUNCTION_ARGUMENT) {
        return fail(err, VT_E_DENIED,
                    "%.150s; check the URI's options cert, key and ca, and the "
                    "password",
                    cause);
    }
    return fail(err, VT_E_IO, "%.200s", cause);
}

/* Posts body_len bytes of key->body. The answer is in key->answer. */
static vt_status post(struct vt_signer_key *key, const char *verb,
                      size_t body_len, uint64_t timeout_ns, struct vt_err *err)
{
    const uint64_t timeout_ms = timeout_ns / 1000000;
    char url[3 * REMOTE_NAME_SIZE];
    char query[48] = "";
    long http_status = 0;
    CURLcode code;

    if (key->is_voter) {
        (void)snprintf(query, sizeof query,
                       "?session=%016" PRIx64 "%016" PRIx64, key->session[0],
                       key->session[1]);
    }
    (void)snprintf(url, sizeof url, "https://%s:%s/v1/%s/%s%s", key->uri.server,
                   key->uri.port, verb, key->uri.name, query);
    key->answer_len = 0;
    key->error[0] = '\0';
    /* To libcurl, a timeout of 0 means none. */
    if (!SET(URL, url) || !SET(POSTFIELDSIZE, (long)body_len) ||
        !SET(TIMEOUT_MS, timeout_ms < 1           ? 1L
                         : timeout_ms > INT32_MAX ? (long)INT32_MAX
                                                  : (long)timeout_ms)) {
        return fail(err, VT_E_NOMEM, "out of memory");
    }
    code = curl_easy_perform(key->curl);
    if (code != CURLE_OK) {
        return explain(key, code, err);
    }
    (void)curl_easy_getinfo(key->curl, CURLINFO_RESPONSE_CODE, &http_status);
    if (http_status == 200) {
        return VT_OK;
    }
    if (key->answer_len > 0 && key->answer[key->answer_len - 1] == '\n') {
        key->answer_len--;
    }
    return fail(err, status_of(http_status), "%.*s (HTTP %ld)",
                (int)key->answer_len, (const char *)key->answer, http_status);
}

static void remote_close(struct vt_signer_key *key)
{
    if (key == NULL) {
        return;
    }
    if (key->is_voter) { /* Otherwise a restart would wait for the lease. */
        (void)post(key, "release", 0, RELEASE_TIMEOUT_NS, NULL);
    }
    curl_easy_cleanup(key->curl);
    curl_slist_free_all(key->route);
    curl_slist_free_all(key->headers);
    curl_global_cleanup();
    free(key);
}

static vt_status remote_open(const struct vt_host *host,
                             const struct vt_signer_args *args,
                             struct vt_signer_key **out, struct vt_err *err)
{
    struct vt_signer_key *key = calloc(1, sizeof *key);
    const char *fault;
    vt_status status = VT_OK;

    (void)host;
    if (key == NULL || curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK) {
        free(key);
        return fail(err, VT_E_NOMEM, "libcurl cannot be initialised");
    }
    fault = remote_uri_parse(args, &key->uri);
    key->curl = curl_easy_init();
    if (fault != NULL) {
        status = fail(err, VT_E_INVALID, "the URI is not valid: %s", fault);
    } else if (key->curl == NULL || !configure(key) ||
               !set_password(key, args->pin) ||
               getentropy(key->session, sizeof key->session) != 0) {
        status = fail(err, VT_E_NOMEM, "a TLS client cannot be created");
    }
    if (status != VT_OK) {
        remote_close(key);
        return status;
    }
    *out = key;
    return VT_OK;
}

/* The answer is the flags, the length of the scheme's name, the name, and the
 * public key. */
static vt_status remote_public_key(struct vt_signer_key *key,
                                   uint64_t timeout_ns,
                                   struct vt_signer_info *out,
                                   struct vt_err *err)
{
    const vt_status status = post(key, "public-key", 0, timeout_ns, err);
    const size_t name_len = key->answer[1];
    const size_t pk_at = 2 + name_len;

    if (status != VT_OK) {
        return status;
    }
    if (key->answer_len <= pk_at || name_len >= sizeof out->scheme ||
        key->answer_len - pk_at > sizeof out->pk) {
        return fail(err, VT_E_IO, "the answer is not that of a VTChain signer");
    }
    out->flags = key->answer[0] & (VT_SIGNER_HAS_VRF | VT_SIGNER_HAS_GUARD);
    memcpy(out->scheme, key->answer + 2, name_len);
    out->scheme[name_len] = '\0';
    out->pk_len = (uint32_t)(key->answer_len - pk_at);
    memcpy(out->pk, key->answer + pk_at, out->pk_len);
    return VT_OK;
}

static uint8_t *put_number(uint8_t *at, uint64_t value, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        at[i] = (uint8_t)(value >> (8 * i));
    }
    return at + len;
}

static size_t encode(const struct vt_sign_request *request, uint8_t *out)
{
    uint8_t *at = put_number(out, request->purpose, 4);

    at = put_number(at, request->role, 4);
    at = put_number(at, request->epoch, 8);
    at = put_number(at, request->major, 8);
    at = put_number(at, request->minor, 8);
    at = put_number(at, request->exclusive_roles, 8);
    memcpy(at, request->chain_id, 32);
    memcpy(at + 32, request->epoch_digest, 32);
    if (request->message.len > 0) {
        memcpy(at + 64, request->message.ptr, request->message.len);
    }
    return REQUEST_HEAD_LEN + request->message.len;
}

static vt_status remote_sign(struct vt_signer_key *key,
                             const struct vt_sign_request *request,
                             uint8_t *out, uint32_t *out_len,
                             struct vt_err *err)
{
    struct vt_sign_request sent = *request;
    vt_status status;

    if (request->message.len > VT_SIGNER_MESSAGE_MAX) {
        return fail(err, VT_E_LIMIT, "a message has at most %u bytes",
                    VT_SIGNER_MESSAGE_MAX);
    }
    if (request->purpose == VT_SIGN_DIGEST) {
        sent.message = (struct vt_view){request->digest, 32};
    }
    key->is_voter |= request->purpose == VT_SIGN_VOTE;
    status =
        post(key, "sign", encode(&sent, key->body), request->timeout_ns, err);
    if (status == VT_OK) {
        memcpy(out, key->answer, key->answer_len);
        *out_len = (uint32_t)key->answer_len;
    }
    return status;
}

static const struct vt_signer_table remote_table = {
    .size = VT_UPTO(struct vt_signer_table, sign),
    .flags = VT_SIGNER_HAS_VRF | VT_SIGNER_HAS_GUARD,
    .open = remote_open,
    .close = remote_close,
    .public_key = remote_public_key,
    .sign = remote_sign};
static const struct vt_iface remote_ifaces[] = {{VT_IF_SIGNER, &remote_table}};

VT_PLUGIN_DEFINE(remote) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 2,
    .protocol = 1,
    .id = "org.vtchain.remote",
    .name = "remote",
    .version = "0.4.0",
    .vendor = "VTChain",
    .license = "Apache-2.0",
    .url = "https://vtchain.org",
    .build = "",
    .ifaces = VT_TAB(remote_ifaces),
    .needs = VT_TAB_NONE,
    .keys = VT_TAB_NONE,
};
