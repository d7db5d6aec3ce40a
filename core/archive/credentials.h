/* SPDX-License-Identifier: Apache-2.0
 *
 * credentials.h - the keys for an S3 server. Private to core/archive.
 * Thread: any.
 */
#ifndef VT_ARCHIVE_CREDENTIALS_H
#define VT_ARCHIVE_CREDENTIALS_H

#include <vt/types.h>

#define VT_CREDENTIAL_MAX 4096u

enum { VT_S3_KEY_ID, VT_S3_SECRET, VT_S3_SESSION, VT_S3_CREDENTIALS };

/* The caller wipes it. The session token may be empty. */
struct vt_s3_credentials {
    char value[VT_S3_CREDENTIALS][VT_CREDENTIAL_MAX + 1];
};

/* Reads a file of NAME=VALUE lines, or the environment if `path` is empty.
 * Returns VT_OK, VT_E_INVALID or VT_E_NOMEM. No error quotes the file. */
vt_status vt_s3_credentials_load(const char *path,
                                 struct vt_s3_credentials *out,
                                 struct vt_err *err);
/* The same for the text of such a file. */
vt_status vt_s3_credentials_parse(struct vt_view text,
                                  struct vt_s3_credentials *out,
                                  struct vt_err *err);

#endif
