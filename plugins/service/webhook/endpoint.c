/* SPDX-License-Identifier: Apache-2.0
 *
 * endpoint.c - see endpoint.h.
 */
#include "endpoint.h"

#include <curl/curl.h>
#include <openssl/crypto.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HEADER_SIZE 160
#define RETRY_AFTER_MAX_S 3600

struct webhook_endpoint {
    CURL *curl;
    const struct sv_worker *worker;
    struct webhook_secret secrets[WEBHOOK_SECRETS];
    char error[CURL_ERROR_SIZE];
};

/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl sets the type */
static size_t discard(char *bytes, size_t size, size_t count, void *ctx)
{
    (void)bytes, (void)ctx;
    return size * count;
}

/* libcurl calls this at least once a second. */
static int must_stop(void *ctx, curl_off_t down_total, curl_off_t down,
                     curl_off_t up_total, curl_off_t up)
{
    const struct webhook_endpoint *endpoint = ctx;

    (void)down_total, (void)down, (void)up_total, (void)up;
    return sv_worker_is_stopping(endpoint->worker);
}

static int is_http_url(const char *text)
{
    CURLU *url = curl_url();
    char *scheme = NULL;
    const int ok =
        url != NULL && curl_url_set(url, CURLUPART_URL, text, 0) == CURLUE_OK &&
        curl_url_get(url, CURLUPART_SCHEME, &scheme, 0) == CURLUE_OK &&
        (strcmp(scheme, "http") == 0 || strcmp(scheme, "https") == 0);

    curl_free(scheme);
    curl_url_cleanup(url);
    return ok;
}

#define SET(option, value)                                                     \
    (curl_easy_setopt(endpoint->curl, CURLOPT_##option, value) == CURLE_OK)

/* Redirects are not followed. An empty proxy overrides the environment's. */
static int configure(struct webhook_endpoint *endpoint,
                     const struct webhook_endpoint_args *args)
{
    return SET(URL, args->url) && SET(PROXY, args->proxy) && SET(NOPROXY, "") &&
           SET(PROTOCOLS_STR, "http,https") && SET(NOSIGNAL, 1L) &&
           SET(TIMEOUT_MS, (long)args->timeout_ms) &&
           SET(USERAGENT, "vtchain-webhook") &&
           SET(ERRORBUFFER, endpoint->error) && SET(WRITEFUNCTION, discard) &&
           SET(XFERINFOFUNCTION, must_stop) && SET(XFERINFODATA, endpoint) &&
           SET(NOPROGRESS, 0L) &&
           (args->ca[0] == '\0' ||
            (SET(CAINFO, args->ca) && SET(CAPATH, (char *)NULL)));
}

vt_status webhook_endpoint_new(const struct webhook_endpoint_args *args,
                               struct webhook_endpoint **out,
                               struct vt_err *err)
{
    struct webhook_endpoint *endpoint;

    if (!is_http_url(args->url)) {
        return sv_error(err, VT_E_INVALID,
                        "url: it must have the form https://HOST[:PORT]/PATH");
    }
    endpoint = calloc(1, sizeof *endpoint);
    if (endpoint == NULL || curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK) {
        free(endpoint);
        return sv_error(err, VT_E_NOMEM, "cannot initialise libcurl");
    }
    endpoint->worker = args->worker;
    memcpy(endpoint->secrets, args->secrets, sizeof endpoint->secrets);
    endpoint->curl = curl_easy_init();
    if (endpoint->curl == NULL || !configure(endpoint, args)) {
        webhook_endpoint_free(endpoint);
        return sv_error(err, VT_E_NOMEM, "cannot configure libcurl");
    }
    *out = endpoint;
    return VT_OK;
}

void webhook_endpoint_free(struct webhook_endpoint *endpoint)
{
    if (endpoint != NULL) {
        curl_easy_cleanup(endpoint->curl);
        curl_global_cleanup();
        OPENSSL_cleanse(endpoint->secrets, sizeof endpoint->secrets);
        free(endpoint);
    }
}

static int add_header(struct curl_slist **list, const char *line)
{
    struct curl_slist *longer = curl_slist_append(*list, line);

    *list = longer == NULL ? *list : longer;
    return longer != NULL;
}

/* Each attempt has a new timestamp, and so a new signature. */
static int make_headers(const struct webhook_endpoint *endpoint,
                        const struct webhook_message *message,
                        struct curl_slist **list)
{
    const long long now = webhook_now();
    char signatures[WEBHOOK_SECRETS][WEBHOOK_SIGNATURE_SIZE] = {"", ""};
    char lines[3][HEADER_SIZE];

    for (size_t i = 0; i < WEBHOOK_SECRETS; i++) {
        const struct webhook_secret *secret = &endpoint->secrets[i];

        if (secret->len > 0 &&
            !webhook_message_sign(message, now, secret, signatures[i])) {
            return 0;
        }
    }
    (void)snprintf(lines[0], HEADER_SIZE, "webhook-id: %s", message->id);
    (void)snprintf(lines[1], HEADER_SIZE, "webhook-timestamp: %lld", now);
    (void)snprintf(lines[2], HEADER_SIZE, "webhook-signature: %s%s%s",
                   signatures[0], signatures[1][0] == '\0' ? "" : " ",
                   signatures[1]);
    return add_header(list, "Content-Type: application/json") &&
           add_header(list, "Expect:") && add_header(list, lines[0]) &&
           add_header(list, lines[1]) && add_header(list, lines[2]);
}

static void read_answer(CURL *curl, struct webhook_outcome *out)
{
    curl_off_t seconds = 0;

    (void)curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &out->status);
    (void)curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &seconds);
    seconds = seconds < RETRY_AFTER_MAX_S ? seconds : RETRY_AFTER_MAX_S;
    out->retry_after_ms = seconds > 0 ? (uint64_t)seconds * 1000 : 0;
    (void)snprintf(out->error, sizeof out->error,
                   "the receiver answered with HTTP status %ld%s", out->status,
                   out->status / 100 == 3 ? "; set url to the new address"
                                          : "");
}

int webhook_endpoint_post(struct webhook_endpoint *endpoint,
                          const struct webhook_message *message,
                          struct webhook_outcome *out)
{
    struct curl_slist *headers = NULL;
    CURLcode code = CURLE_OUT_OF_MEMORY;

    *out = (struct webhook_outcome){0};
    endpoint->error[0] = '\0';
    if (make_headers(endpoint, message, &headers) && SET(HTTPHEADER, headers) &&
        SET(POSTFIELDS, message->body)) {
        code = curl_easy_perform(endpoint->curl);
    }
    if (code == CURLE_OK) {
        read_answer(endpoint->curl, out);
    } else {
        /* The details of other errors have durations, which would make each
         * attempt a new line in the log. */
        (void)snprintf(out->error, sizeof out->error, "cannot deliver: %s",
                       code == CURLE_PEER_FAILED_VERIFICATION
                           ? endpoint->error
                           : curl_easy_strerror(code));
    }
    (void)SET(HTTPHEADER, (struct curl_slist *)NULL);
    curl_slist_free_all(headers);
    return out->status / 100 == 2;
}
