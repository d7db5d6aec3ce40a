/* SPDX-License-Identifier: Apache-2.0
 *
 * watch.h - lets customers' subscribers sleep through the blocks of others.
 *
 * One subscriber inside the node reads each block for all that want the same
 * types, and wakes those whom it may concern. They then read it themselves, so
 * the watch decides nothing about what they may see. A subscriber that sleeps
 * is not in the list `subs`. Thread: loop.
 */
#ifndef VT_API_EVENTS_WATCH_H
#define VT_API_EVENTS_WATCH_H

#include "api/events/subs.h"

struct vt_interfaces;

/* Does nothing unless the subscriber is a customer's and can be idle. Without
 * memory, it just reads every block. `interfaces` is borrowed for good. */
void vt_watch_join(struct vt_sub *sub, struct vt_interfaces *interfaces);
/* Returns true if it has no block left to read, and sleeps now. */
bool vt_watch_rest(struct vt_sub *sub);
/* Puts all back into the list, at the place that their watch has reached. Each
 * sleeps again when it is advanced. */
void vt_watch_wake_all(struct vt_events *events);
/* Frees the watches that have no members. */
void vt_watch_sweep(struct vt_events *events);

#endif
