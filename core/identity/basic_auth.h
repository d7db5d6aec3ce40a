/* SPDX-License-Identifier: Apache-2.0
 *
 * basic_auth.h - HTTP Basic authentication (RFC 7617) from the user name and
 * password in a URL. The caller owns all buffers. Thread: any.
 */
#ifndef VT_IDENTITY_BASIC_AUTH_H
#define VT_IDENTITY_BASIC_AUTH_H

#define VT_BASIC_AUTH_MAX 768U /* bytes of "user:password" */
#define VT_BASIC_AUTH_TEXT (sizeof "Basic " + VT_BASIC_AUTH_MAX / 3 * 4)

/* Writes the value of the Authorization header for the percent-encoded userinfo
 * of a URL, or "" if that is NULL or empty. Returns 0 if it is too long or has
 * a malformed escape. */
int vt_basic_auth(const char *userinfo, char out[VT_BASIC_AUTH_TEXT]);

/* The end of url that a message may show, because it holds no password. */
const char *vt_url_after_userinfo(const char *url);

#endif
