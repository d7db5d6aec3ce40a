/* SPDX-License-Identifier: Apache-2.0
 *
 * s3_errors.c - see s3_errors.h. The lists follow Amazon's pages on the errors
 * of S3, on conditional writes, and on the retries of its SDKs.
 */
#include "archive/s3_errors.h"

#include <stdio.h>
#include <string.h>

#define WORD_CHARACTERS                                                        \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-"

/* These can come with a status that is otherwise final. */
static const char transient_codes[] =
    " BadDigest BandwidthLimitExceeded ConditionalRequestConflict "
    "IncompleteBody InternalError KMS.ThrottlingException OperationAborted "
    "PriorRequestNotComplete RequestLimitExceeded RequestThrottled "
    "RequestThrottledException RequestTimeout RequestTimeoutException "
    "ServiceUnavailable SlowDown ThrottledException Throttling "
    "ThrottlingException TooManyRequestsException XAmzContentSHA256Mismatch ";

static const char region_codes[] =
    " AuthorizationHeaderMalformed IllegalLocationConstraintException "
    "IncorrectEndpoint InvalidRegion ";

static const struct {
    const char *codes, *cure;
} cures[] = {
    {" RequestTimeTooSkewed RequestExpired ",
     "set this machine's clock, for example with NTP"},
    {" ExpiredToken TokenRefreshRequired InvalidToken ",
     "renew the keys and AWS_SESSION_TOKEN"},
    {" InvalidAccessKeyId ", "check AWS_ACCESS_KEY_ID"},
    {" SignatureDoesNotMatch ", "check AWS_SECRET_ACCESS_KEY"},
    {" AccessDenied ", "allow s3:PutObject, s3:GetObject and s3:ListBucket"},
    {" NoSuchBucket ", "create the bucket, or correct the URL"},
    {" InvalidObjectState ", "restore the object from its cold storage class"}};

/* The list has a space before and after each word. */
static int is_among(const char *word, const char *list)
{
    char spaced[VT_S3_WORD_SIZE + 2];

    (void)snprintf(spaced, sizeof spaced, " %s ", word);
    return strstr(list, spaced) != NULL;
}

static void copy_word(const char *text, char out[VT_S3_WORD_SIZE])
{
    (void)snprintf(out, VT_S3_WORD_SIZE, "%.*s",
                   (int)strspn(text, WORD_CHARACTERS), text);
}

static const char *after(const char *body, const char *tag)
{
    const char *at = strstr(body, tag);

    return at == NULL ? "" : at + strlen(tag);
}

void vt_s3_judge_transfer(CURLcode code, struct vt_s3_failure *out)
{
    static const CURLcode transient[] = {CURLE_COULDNT_RESOLVE_HOST,
                                         CURLE_COULDNT_CONNECT,
                                         CURLE_SSL_CONNECT_ERROR,
                                         CURLE_OPERATION_TIMEDOUT,
                                         CURLE_SEND_ERROR,
                                         CURLE_SEND_FAIL_REWIND,
                                         CURLE_RECV_ERROR,
                                         CURLE_GOT_NOTHING,
                                         CURLE_PARTIAL_FILE,
                                         CURLE_WEIRD_SERVER_REPLY,
                                         CURLE_HTTP2,
                                         CURLE_HTTP2_STREAM};
    const int is_untrusted = code == CURLE_PEER_FAILED_VERIFICATION ||
                             code == CURLE_SSL_CACERT_BADFILE;

    memset(out, 0, sizeof *out);
    for (size_t i = 0; i < sizeof transient / sizeof *transient; i++) {
        out->is_transient |= code == transient[i];
    }
    (void)snprintf(
        out->text, sizeof out->text, "%s%s", curl_easy_strerror(code),
        is_untrusted ? ": check the host name and the option ca" : "");
}

static void add_cure(long status, const char *region, struct vt_s3_failure *out)
{
    const size_t len = strlen(out->text);
    char *end = out->text + len;
    const size_t room = sizeof out->text - len;

    if (status / 100 == 3 || is_among(out->code, region_codes)) {
        (void)snprintf(end, room,
                       ": use the bucket's region%s%s and its endpoint",
                       region[0] == '\0' ? "" : " ", region);
        return;
    }
    for (size_t i = 0; i < sizeof cures / sizeof *cures; i++) {
        if (is_among(out->code, cures[i].codes)) {
            (void)snprintf(end, room, ": %s", cures[i].cure);
        }
    }
}

void vt_s3_judge_response(long status, const char *body, const char *region,
                          struct vt_s3_failure *out)
{
    char name[VT_S3_WORD_SIZE];

    copy_word(after(body, "<Code>"), out->code);
    copy_word(region[0] != '\0' ? region : after(body, "<Region>"), name);
    /* 501 and 505 say that the server will never understand the request. */
    out->is_transient = status == 408 || status == 429 ||
                        (status / 100 == 5 && status != 501 && status != 505) ||
                        is_among(out->code, transient_codes);
    (void)snprintf(out->text, sizeof out->text, "HTTP %ld%s%s", status,
                   out->code[0] == '\0' ? "" : " ", out->code);
    add_cure(status, name, out);
}
