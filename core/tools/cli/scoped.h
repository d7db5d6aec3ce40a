/* SPDX-License-Identifier: Apache-2.0
 *
 * scoped.h - local variables that are freed when their scope ends, so that a
 * command can return at its first error. Each needs an initial value.
 */
#ifndef VT_CLI_SCOPED_H
#define VT_CLI_SCOPED_H

#include "json/json.h"

static inline void vt_json_release(struct vt_json **json)
{
    vt_json_free(*json);
}

/* A function that takes the value over must get vt_json_hold() of it. */
#define SCOPED_JSON __attribute__((cleanup(vt_json_release))) struct vt_json *
#define SCOPED_BUF __attribute__((cleanup(vt_buf_fini))) struct vt_buf

#endif
