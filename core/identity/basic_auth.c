/* SPDX-License-Identifier: Apache-2.0
 *
 * basic_auth.c - see basic_auth.h.
 */
#include "identity/basic_auth.h"

#include "base/bytes.h"

#include <openssl/evp.h>

#include <string.h>

#define SCHEME "Basic "

int vt_basic_auth(const char *userinfo, char out[VT_BASIC_AUTH_TEXT])
{
    uint8_t plain[VT_BASIC_AUTH_MAX];
    size_t len = 0;

    out[0] = '\0';
    if (userinfo == NULL || userinfo[0] == '\0') {
        return 1;
    }
    if (strlen(userinfo) >= sizeof plain) {
        return 0;
    }
    for (const char *at = userinfo; *at != '\0'; len++) {
        if (*at != '%') {
            plain[len] = (uint8_t)*at++;
        } else if (vt_hex_decode(at + 1, strnlen(at + 1, 2), plain + len, 1) ==
                   0) {
            at += 3;
        } else {
            return 0;
        }
    }
    if (strchr(userinfo, ':') == NULL) {
        plain[len++] = ':'; /* the password is empty */
    }
    memcpy(out, SCHEME, sizeof SCHEME);
    (void)EVP_EncodeBlock((uint8_t *)out + strlen(SCHEME), plain, (int)len);
    return 1;
}

const char *vt_url_after_userinfo(const char *url)
{
    const char *at = strrchr(url, '@');

    return at == NULL ? url : at + 1;
}
