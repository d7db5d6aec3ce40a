/* SPDX-License-Identifier: Apache-2.0
 *
 * s3_errors.h - which failures of an S3 request may pass, and the cures of the
 * others. Private to core/archive. Thread: any.
 */
#ifndef VT_ARCHIVE_S3_ERRORS_H
#define VT_ARCHIVE_S3_ERRORS_H

#include "net/libcurl.h"

#define VT_S3_WORD_SIZE 41u

struct vt_s3_failure {
    int is_transient;
    char code[VT_S3_WORD_SIZE]; /* the server's, or "" */
    char text[160];             /* the cause, and the cure if one is known */
};

/* For a request that got no whole response. libcurl must be loaded. */
void vt_s3_judge_transfer(CURLcode code, struct vt_s3_failure *out);
/* For a response. `region` is its header x-amz-bucket-region, or "". Only the
 * code and the region are quoted, because a body may repeat the credentials. */
void vt_s3_judge_response(long status, const char *body, const char *region,
                          struct vt_s3_failure *out);

#endif
