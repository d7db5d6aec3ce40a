/* SPDX-License-Identifier: Apache-2.0
 *
 * buf.h - a growing buffer for the parts of a request. Its user limits the
 * size. Thread: any, one buffer by one thread at a time.
 */
#ifndef VT_HTTP_BUF_H
#define VT_HTTP_BUF_H

#include <vt/types.h>

#include <stdlib.h>

/* Works as realloc does, and free() releases what it returns. */
typedef void *vt_http_realloc(void *old, size_t size);

/* Zero it and set `resize`. */
struct vt_http_buf {
    vt_http_realloc *resize;
    uint8_t *data;
    size_t len, cap;
};

/* Appends len bytes, at least one, for the caller to write. Returns them, or
 * NULL if out of memory. */
static inline uint8_t *vt_http_buf_grow(struct vt_http_buf *buf, size_t len)
{
    if (len > buf->cap - buf->len) {
        const size_t cap = buf->cap + (len > buf->cap ? len : buf->cap);
        uint8_t *data = buf->resize(buf->data, cap);

        if (data == NULL) {
            return NULL;
        }
        buf->data = data;
        buf->cap = cap;
    }
    buf->len += len;
    return buf->data + buf->len - len;
}

static inline struct vt_view vt_http_buf_view(const struct vt_http_buf *buf)
{
    return (struct vt_view){buf->data, buf->len};
}

/* Frees the bytes. The buffer may be used again. */
static inline void vt_http_buf_fini(struct vt_http_buf *buf)
{
    free(buf->data);
    *buf = (struct vt_http_buf){.resize = buf->resize};
}

#endif
