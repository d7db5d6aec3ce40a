/* SPDX-License-Identifier: Apache-2.0
 *
 * chunked.h - decodes a request body in the chunked transfer coding (RFC 9112,
 * section 7.1). Extensions and trailer fields are validated and discarded.
 * It does no I/O. Thread: any, one decoder by one thread at a time.
 */
#ifndef VT_HTTP_CHUNKED_H
#define VT_HTTP_CHUNKED_H

#include "buf.h"
#include "head.h"

#define VT_CHUNK_DIGITS_MAX 16U /* of a chunk size, with leading zeros */
/* Bytes of all extensions and trailer fields of one body. */
#define VT_CHUNK_METADATA_MAX 16384U

enum vt_chunked_state {
    VT_CHUNKED_SIZE,
    VT_CHUNKED_DATA,
    VT_CHUNKED_DATA_END,
    VT_CHUNKED_TRAILER,
    VT_CHUNKED_DONE
};

struct vt_chunked {
    enum vt_chunked_state state;
    struct vt_http_buf body; /* decoded so far */
    size_t announced;        /* the sum of the chunk sizes, at most body_max */
    size_t body_max;
    struct vt_http_buf line; /* the incomplete line */
    size_t metadata_len;
};

void vt_chunked_init(struct vt_chunked *decoder, size_t body_max,
                     vt_http_realloc *resize);
/* Frees the body. Also accepts a zeroed or already finished decoder. */
void vt_chunked_fini(struct vt_chunked *decoder);

/* Decodes the next bytes and sets *used to the number that it consumed.
 * Returns VT_OK at the end of the body; VT_E_STATE if it needs more bytes;
 * VT_E_INVALID with *fault, after which it must not be called again. */
vt_status vt_chunked_feed(struct vt_chunked *decoder, struct vt_view bytes,
                          size_t *used, struct vt_head_fault *fault);

#endif
