/* SPDX-License-Identifier: Apache-2.0
 *
 * message.c - see message.h.
 */

/* This gives time_t 64 bits on 32-bit systems too. It is safe only here, where
 * no time_t goes to a library that was built with the shorter one. */
#if !defined _TIME_BITS && defined _FILE_OFFSET_BITS
/* NOLINTNEXTLINE(bugprone-reserved-identifier): the C library asks for it. */
#define _TIME_BITS 64
#endif
#include "message.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define SECRET_PREFIX "whsec_"
#define BASE64_LEN(bytes) (((size_t)(bytes) + 2) / 3 * 4)
#define TIME_SIZE 48
#define ID_BYTES 16u
#define FRAME_MAX                                                              \
    160u /* bytes that a payload or a signature puts around data */

int webhook_secret_parse(const char *text, struct webhook_secret *out)
{
    char again[BASE64_LEN(sizeof out->bytes) + 1];
    size_t len;
    int decoded;

    if (strncmp(text, SECRET_PREFIX, strlen(SECRET_PREFIX)) != 0) {
        return 0;
    }
    text += strlen(SECRET_PREFIX);
    len = strlen(text);
    if (len < BASE64_LEN(WEBHOOK_SECRET_MIN) || len >= sizeof again) {
        return 0;
    }
    decoded =
        EVP_DecodeBlock(out->bytes, (const unsigned char *)text, (int)len);
    decoded -= (text[len - 1] == '=') + (text[len - 2] == '=');
    if (decoded < (int)WEBHOOK_SECRET_MIN ||
        decoded > (int)WEBHOOK_SECRET_MAX) {
        return 0;
    }
    /* OpenSSL tolerates text that a receiver might decode differently. */
    (void)EVP_EncodeBlock((unsigned char *)again, out->bytes, decoded);
    out->len = (size_t)decoded;
    return strcmp(again, text) == 0;
}

_Static_assert(sizeof(time_t) >= sizeof(long long), "time_t ends in 2038");

long long webhook_now(void)
{
    return (long long)time(NULL);
}

/* An event without a block's time is described as happening now. */
static void format_time(const json_t *data, char out[TIME_SIZE])
{
    const json_int_t block_ms =
        json_integer_value(json_object_get(data, "time_ms"));
    const long long ms = block_ms > 0 ? block_ms : webhook_now() * 1000;
    const time_t seconds = (time_t)(ms / 1000);
    struct tm utc = {0};
    size_t len;

    (void)gmtime_r(&seconds, &utc);
    len = strftime(out, TIME_SIZE, "%Y-%m-%dT%H:%M:%S", &utc);
    (void)snprintf(out + len, TIME_SIZE - len, ".%03lldZ", ms % 1000);
}

/* Returns the text whose hash identifies an event, or NULL if there is no
 * memory. It leaves out what depends on a node's release. The time tells a
 * chain from an earlier one of the same name. The caller frees the text. */
static char *identity_of(const struct sv_event *event, const json_t *data)
{
    json_t *parts;
    char *text;

    if (strcmp(event->name, "posting") == 0) {
        parts = json_pack("[OOOO]", json_object_get(data, "chain"),
                          json_object_get(data, "height"),
                          json_object_get(data, "number"),
                          json_object_get(data, "time_ms"));
    } else if (strcmp(event->name, "timer") == 0) {
        parts = json_deep_copy(data);
        (void)json_object_del(parts, "block");
        (void)json_object_del(parts, "accounts");
        (void)json_object_del(parts, "postings");
        (void)json_object_del(parts, "postings_omitted");
    } else {
        return strdup(event->data);
    }
    text = json_dumps(parts, JSON_COMPACT);
    json_decref(parts);
    return text;
}

/* Every node gives an event the same id. An id must not contain a dot, which
 * separates the signed parts. */
static int make_id(const struct sv_event *event, const json_t *data,
                   struct webhook_message *out)
{
    const json_t *subject = strcmp(event->name, "transaction") == 0
                                ? json_object_get(data, "tx")
                            : strcmp(event->name, "final") == 0 ? data
                                                                : NULL;
    const char *hash = json_string_value(json_object_get(subject, "id"));
    const int len = snprintf(out->id, sizeof out->id, "%.20s_%.64s",
                             event->name, hash == NULL ? "" : hash);
    unsigned char digest[SHA256_DIGEST_LENGTH];
    char *identity;
    int ok;

    if (hash != NULL) {
        return 1;
    }
    identity = identity_of(event, data);
    ok = identity != NULL &&
         SHA256((unsigned char *)identity, strlen(identity), digest) != NULL;
    for (size_t i = 0; ok && i < ID_BYTES; i++) {
        (void)snprintf(out->id + len + 2 * i, 3, "%02x", digest[i]);
    }
    free(identity);
    return ok;
}

int webhook_message_make(const struct sv_event *event, const json_t *data,
                         const struct webhook_filter *filter,
                         struct webhook_message *out)
{
    char *actions = webhook_filter_actions(filter, data);
    const size_t size =
        event->len + FRAME_MAX + (actions == NULL ? 0 : strlen(actions));
    char when[TIME_SIZE];

    out->body =
        actions != NULL && make_id(event, data, out) ? malloc(size) : NULL;
    if (out->body != NULL) {
        format_time(data, when);
        out->len = (size_t)snprintf(out->body, size,
                                    "{\"type\":\"chain.%.20s\",\"timestamp\":"
                                    "\"%s\",\"actions\":%s,\"data\":%s}",
                                    event->name, when, actions, event->data);
    }
    free(actions);
    return out->body != NULL;
}

int webhook_message_sign(const struct webhook_message *message,
                         long long timestamp,
                         const struct webhook_secret *secret,
                         char out[WEBHOOK_SIGNATURE_SIZE])
{
    const size_t size = message->len + FRAME_MAX;
    char *content = malloc(size);
    unsigned char mac[SHA256_DIGEST_LENGTH];
    int ok = content != NULL;

    if (ok) {
        const int len = snprintf(content, size, "%s.%lld.%s", message->id,
                                 timestamp, message->body);

        ok = HMAC(EVP_sha256(), secret->bytes, (int)secret->len,
                  (unsigned char *)content, (size_t)len, mac, NULL) != NULL;
    }
    if (ok) {
        const int len = snprintf(out, WEBHOOK_SIGNATURE_SIZE, "v1,");

        (void)EVP_EncodeBlock((unsigned char *)out + len, mac, sizeof mac);
    }
    free(content);
    return ok;
}
