/* SPDX-License-Identifier: Apache-2.0
 *
 * past_state.h - the parameter `height` of methods that read the state.
 * Thread: loop.
 */
#ifndef VT_API_METHODS_PAST_STATE_H
#define VT_API_METHODS_PAST_STATE_H

#include "api/methods.h"

/* Calls `answer` with args->snap showing the state after args->height, now or
 * when the archive has rebuilt it, or fails the call. The method must have no
 * parameter of bytes, because those do not outlive its handler. */
void vt_call_at_height(struct vt_call *call, const struct vt_args *args,
                       void (*answer)(struct vt_call *call,
                                      struct vt_args *args));

#endif
