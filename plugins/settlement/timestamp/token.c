/* SPDX-License-Identifier: Apache-2.0
 *
 * token.c - see token.h.
 */
#include "token.h"

#include "response.h"

#include <openssl/err.h>
#include <openssl/ts.h>
#include <openssl/x509.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

/* ---- pins ---------------------------------------------------------------- */

static int digit(uint8_t c)
{
    return c >= '0' && c <= '9'   ? c - '0'
           : c >= 'a' && c <= 'f' ? c - 'a' + 10
           : c >= 'A' && c <= 'F' ? c - 'A' + 10
                                  : -1;
}

int timestamp_read_pins(struct vt_view text, struct timestamp_pins *out)
{
    size_t digits = 0;

    memset(out, 0, sizeof *out);
    for (size_t i = 0; i < text.len; i++) {
        const uint8_t c = text.ptr[i];

        if (c == ',') {
            if (digits != 64) {
                return 0;
            }
            out->count++;
            digits = 0;
        } else if (c != ':' && c != ' ') {
            if (digit(c) < 0 || digits == 64 || out->count == TOKEN_PINS_MAX) {
                return 0;
            }
            out->sha256[out->count][digits / 2] |=
                (uint8_t)(digit(c) << (digits % 2 == 0 ? 4 : 0));
            digits++;
        }
    }
    out->count += digits == 64;
    return digits == 64;
}

/* ---- asking -------------------------------------------------------------- */

static int fill_imprint(TS_MSG_IMPRINT *imprint, const uint8_t digest[32])
{
    X509_ALGOR *algorithm = X509_ALGOR_new();
    int good = algorithm != NULL &&
               X509_ALGOR_set0(algorithm, OBJ_nid2obj(NID_sha256), V_ASN1_NULL,
                               NULL) == 1 &&
               TS_MSG_IMPRINT_set_algo(imprint, algorithm) == 1 &&
               TS_MSG_IMPRINT_set_msg(
                   imprint, (unsigned char *)(uintptr_t)digest, 32) == 1;

    X509_ALGOR_free(algorithm);
    return good;
}

size_t timestamp_request(const uint8_t digest[32], uint8_t **out)
{
    TS_REQ *request = TS_REQ_new();
    TS_MSG_IMPRINT *imprint = TS_MSG_IMPRINT_new();
    int len = 0;

    *out = NULL;
    if (request != NULL && imprint != NULL && fill_imprint(imprint, digest) &&
        TS_REQ_set_version(request, 1) == 1 &&
        TS_REQ_set_msg_imprint(request, imprint) == 1 &&
        TS_REQ_set_cert_req(request, 1) == 1) {
        len = i2d_TS_REQ(request, NULL);
        *out = len <= 0 ? NULL : malloc((size_t)len);
    }
    if (*out != NULL) {
        unsigned char *at = *out;

        len = i2d_TS_REQ(request, &at);
    }
    TS_MSG_IMPRINT_free(imprint);
    TS_REQ_free(request);
    return *out == NULL ? 0 : (size_t)len;
}

/* ---- judging ------------------------------------------------------------- */

static int is_stamp_of(TS_TST_INFO *info, const uint8_t digest[32])
{
    TS_MSG_IMPRINT *imprint = TS_TST_INFO_get_msg_imprint(info);
    const ASN1_OCTET_STRING *hash = TS_MSG_IMPRINT_get_msg(imprint);

    return OBJ_obj2nid(TS_MSG_IMPRINT_get_algo(imprint)->algorithm) ==
               NID_sha256 &&
           ASN1_STRING_length(hash) == 32 &&
           memcmp(ASN1_STRING_get0_data(hash), digest, 32) == 0;
}

static void describe(const TS_TST_INFO *info, char text[TOKEN_TEXT_MAX])
{
    const ASN1_INTEGER *serial = TS_TST_INFO_get_serial(info);
    BIGNUM *number = ASN1_INTEGER_to_BN(serial, NULL);
    char *hex = number == NULL ? NULL : BN_bn2hex(number);
    char date[40] = "";
    struct tm parts;

    if (ASN1_TIME_to_tm(TS_TST_INFO_get_time(info), &parts) == 1) {
        (void)strftime(date, sizeof date, "%Y-%m-%d %H:%M:%S UTC", &parts);
    }
    (void)snprintf(text, TOKEN_TEXT_MAX, "%s, number %.50s", date,
                   hex == NULL ? "" : hex);
    OPENSSL_free(hex);
    BN_free(number);
}

int timestamp_verify(struct vt_view response, const uint8_t digest[32],
                     const struct timestamp_pins *pins,
                     char text[TOKEN_TEXT_MAX], char why[TOKEN_WHY_MAX])
{
    TS_TST_INFO *info = timestamp_open_response(response, pins, why);
    const int good = info != NULL && is_stamp_of(info, digest);

    text[0] = '\0';
    if (good) {
        why[0] = '\0';
        describe(info, text);
    } else if (info != NULL) {
        (void)snprintf(why, TOKEN_WHY_MAX, "message imprint mismatch");
    }
    ERR_clear_error();
    TS_TST_INFO_free(info);
    return good;
}
