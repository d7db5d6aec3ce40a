/* SPDX-License-Identifier: Apache-2.0
 *
 * events.h - takes the events of all chains to their subscribers.
 * Thread: loop, unless said otherwise.
 */
#ifndef VT_API_EVENTS_EVENTS_H
#define VT_API_EVENTS_EVENTS_H

#include "api/events/subs.h"

vt_status vt_events_new(struct vt_api_node *node, struct vt_events **out);
/* Thread: the chain's. */
void vt_events_on_event(struct vt_events *events, struct vt_api_chain *chain,
                        const struct vt_chain_event *event);
/* Every VT_API_REFRESH_MS. */
void vt_events_on_clock(struct vt_events *events);
/* The chain is gone: so are its subscribers. Its thread has ended. */
void vt_events_remove_chain(struct vt_events *events,
                            const struct vt_api_chain *chain);
/* Ends all streams. */
void vt_events_stop(struct vt_events *events);
void vt_events_free(struct vt_events *events);

#endif
