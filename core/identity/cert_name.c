/* SPDX-License-Identifier: Apache-2.0
 *
 * cert_name.c - the attributes of an X.509 name as UTF-8, whichever ASN.1
 * string type the CA has chosen.
 */
#include "identity/cert_make.h"

#include "base/bytes.h"
#include "base/utf8.h"

#include <openssl/err.h>

#include <stdio.h>
#include <string.h>

const char *vt_cert_name_part(const X509_NAME *name, int nid, char *out,
                              size_t size)
{
    const int at =
        name == NULL ? -1 : X509_NAME_get_index_by_NID(name, nid, -1);
    unsigned char *text = NULL;
    const char *problem = NULL;
    int len;

    out[0] = '\0';
    if (at < 0) {
        return NULL;
    }
    /* Choosing one of several could admit a node to the wrong chain. */
    if (X509_NAME_get_index_by_NID(name, nid, at) >= 0) {
        return "appears more than once";
    }
    (void)ERR_set_mark();
    len = ASN1_STRING_to_UTF8(
        &text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, at)));
    (void)ERR_pop_to_mark();
    if (len < 0 || !vt_utf8_is_plain(vt_view_of(text, (size_t)len))) {
        problem = "has control characters or a wrong encoding";
    } else if ((size_t)len >= size) {
        problem = "is too long";
    } else if (len > 0) {
        memcpy(out, text, (size_t)len);
        out[len] = '\0';
    }
    OPENSSL_free(text);
    return problem;
}

void vt_cert_label(const X509_NAME *name, char out[65])
{
    char text[VT_CERT_NAME_TEXT];

    (void)vt_cert_name_part(name, NID_commonName, text, sizeof text);
    if (text[0] == '\0') {
        (void)X509_NAME_oneline(name, text, sizeof text);
    }
    vt_utf8_clean(vt_view_str(text), out, 65);
}

/* Without -utf8, `openssl req` takes each byte of UTF-8 for a Latin-1
 * character. Such text is valid UTF-8 again when it is converted back. */
static int is_encoded_twice(const char *text)
{
    uint8_t latin1[VT_CERT_NAME_TEXT];
    size_t len = 0;

    for (const uint8_t *at = (const uint8_t *)text; *at != 0; at++) {
        if (*at > 0xc3) {
            return 0;
        }
        if (*at < 0x80) {
            latin1[len++] = *at;
        } else {
            latin1[len++] = (uint8_t)(at[0] << 6 | (at[1] & 0x3f));
            at++;
        }
    }
    return len < strlen(text) && vt_utf8_is_plain(vt_view_of(latin1, len));
}

int vt_cert_name_warning(const X509_NAME *name, char out[VT_CERT_NOTE_TEXT])
{
    char text[VT_CERT_NAME_TEXT];
    const char *problem =
        vt_cert_name_part(name, NID_organizationName, text, sizeof text);

    out[0] = '\0';
    if (problem != NULL) {
        (void)snprintf(out, VT_CERT_NOTE_TEXT,
                       "the organisation (O) %s, so it counts as none; issue "
                       "the certificate with one O (openssl req -utf8)",
                       problem);
    } else if (is_encoded_twice(text)) {
        (void)snprintf(out, VT_CERT_NOTE_TEXT,
                       "the organisation (O) looks like UTF-8 that was read as "
                       "Latin-1; make the request with openssl req -utf8");
    }
    return out[0] != '\0';
}

int vt_cert_organisation_ok(const char *text)
{
    size_t characters = 0;

    for (const char *at = text; *at != '\0'; at++) {
        characters += ((uint8_t)*at & 0xc0) != 0x80;
    }
    return characters <= VT_CERT_NAME_MAX &&
           vt_utf8_is_plain(vt_view_str(text));
}
