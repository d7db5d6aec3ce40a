/* SPDX-License-Identifier: Apache-2.0
 *
 * stream.h - GET /events. Thread: loop.
 */
#ifndef VT_API_EVENTS_STREAM_H
#define VT_API_EVENTS_STREAM_H

#include "api/auth.h"
#include "api/events/subs.h"

/* Answers http, with events or an error. */
void vt_events_on_call(struct vt_events *events, const struct vt_caller *caller,
                       struct vt_http_call *http);

#endif
