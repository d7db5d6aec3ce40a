/* SPDX-License-Identifier: Apache-2.0
 *
 * fail.h - error texts of the PKCS#11 signer. Thread: any.
 */
#ifndef VT_SIGNER_PKCS11_FAIL_H
#define VT_SIGNER_PKCS11_FAIL_H

#include <vt/status.h>

#include <stdarg.h>
#include <stdio.h>

/* Sets the text of an error; err may be NULL. Returns status. */
__attribute__((format(printf, 3, 4))) static inline vt_status token_fail(
    struct vt_err *err, vt_status status, const char *format, ...)
{
    va_list args;

    if (err != NULL) {
        va_start(args, format);
        (void)vsnprintf(err->text, sizeof err->text, format, args);
        va_end(args);
        err->code = status;
    }
    return status;
}

#endif
