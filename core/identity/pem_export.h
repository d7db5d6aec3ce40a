/* SPDX-License-Identifier: Apache-2.0
 *
 * pem_export.h - converts certificates, keys and requests from any form that
 * VTChain reads to plain PEM, for libcurl and for JSON.
 *
 * Each function appends to out, which the caller owns. It returns VT_OK, or an
 * error that names the file: VT_E_IO, VT_E_CORRUPT, VT_E_LIMIT, VT_E_NOMEM.
 * Thread: any.
 */
#ifndef VT_IDENTITY_PEM_EXPORT_H
#define VT_IDENTITY_PEM_EXPORT_H

#include "base/buf.h"

/* All certificates of the file: the end entity's first, then its issuers. */
vt_status vt_pem_export_chain(const char *path, struct vt_buf *out,
                              struct vt_err *err);
/* The decrypted key, whatever the file's mode; the caller wipes out. Also
 * returns VT_E_DENIED for a missing or wrong password. */
vt_status vt_pem_export_key(const char *path, struct vt_view password,
                            struct vt_buf *out, struct vt_err *err);
/* A certificate request. An ASCII file is copied as it is, because a CA
 * identifies a pending request by its bytes. */
vt_status vt_pem_export_request(const char *path, struct vt_buf *out,
                                struct vt_err *err);

#endif
