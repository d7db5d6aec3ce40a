/* SPDX-License-Identifier: Apache-2.0
 *
 * past.h - events that are read from the chain. Thread: loop.
 */
#ifndef VT_API_EVENTS_PAST_H
#define VT_API_EVENTS_PAST_H

#include "api/events/subs.h"

/* Goes on for a subscriber that is behind and has taken what it was sent. When
 * that is not possible now, the clock tries again. It may be gone after. */
void vt_sub_advance(struct vt_sub *sub);

#endif
