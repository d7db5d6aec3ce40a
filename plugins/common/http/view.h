/* SPDX-License-Identifier: Apache-2.0
 *
 * view.h - makes and compares views. Private to this folder's C files, because
 * the core's base/bytes.h has the same names.
 */
#ifndef VT_HTTP_VIEW_H
#define VT_HTTP_VIEW_H

#include <vt/types.h>

#include <string.h>

static inline struct vt_view vt_view_of(const void *ptr, size_t len)
{
    return (struct vt_view){ptr, len};
}

static inline struct vt_view vt_view_str(const char *text)
{
    return vt_view_of(text, strlen(text));
}

static inline int vt_view_eq(struct vt_view a, struct vt_view b)
{
    return a.len == b.len && (a.len == 0 || memcmp(a.ptr, b.ptr, a.len) == 0);
}

#endif
