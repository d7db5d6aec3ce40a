/* SPDX-License-Identifier: Apache-2.0
 *
 * login.h - reads a PIN and logs in, without ever leading a token into a
 * lock-out. Arguments are borrowed. Thread: any, one call at a time.
 */
#ifndef VT_SIGNER_PKCS11_LOGIN_H
#define VT_SIGNER_PKCS11_LOGIN_H

#include <vt/status.h>

#include <p11-kit/pkcs11.h>

#define LOGIN_PIN_VARIABLE "VTCHAIN_PKCS11_PIN"
#define LOGIN_PIN_MAX 255u

struct pin {
    size_t len;
    uint8_t bytes[LOGIN_PIN_MAX + 1];
};

/* The PIN is in `file`, else in `given`, else in the environment. The other
 * members start as zeros. Wipe it after use. */
struct login {
    const char *file;    /* may be NULL */
    struct pin given;    /* may be empty */
    int has_tried;       /* the token has judged a PIN of ours */
    struct pin rejected; /* the last wrong PIN, or empty */
    struct pin doubted; /* the last PIN whose login failed for another reason */
    unsigned doubts;    /* how often it did */
};

/* Logs in unless the session needs no login. The PIN is read each time, so a
 * corrected file takes effect. Returns VT_OK; VT_E_DENIED for a PIN that is
 * missing, wrong or too risky to try; VT_E_IO. */
vt_status login_ensure(struct login *login, CK_FUNCTION_LIST *module,
                       CK_SESSION_HANDLE session, struct vt_err *err);

#endif
