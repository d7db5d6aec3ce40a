/* SPDX-License-Identifier: Apache-2.0
 *
 * loans.h - what is lent to a plugin for one call lies where it faults once the
 * call is over: R27. Private to core/plugin.
 */
#ifndef VT_PLUGIN_LOANS_H
#define VT_PLUGIN_LOANS_H

#include <vt/types.h>

/* Rooms that calls take in turn: what a plugin kept of one faults until all the
 * others have been used. */
struct vt_loans;

/* NULL when there is no memory. Thread: any, as all here. */
struct vt_loans *vt_loans_new(uint32_t rooms, size_t room_bytes);
/* Returns the room of a call; -1 while all are in use: nothing moves then. */
int vt_loans_open(struct vt_loans *loans);
/* Moves the bytes of *view there; what it has no room for stays where it is. */
void vt_loans_lend(struct vt_loans *loans, int room, struct vt_view *view);
void vt_loans_close(struct vt_loans *loans, int room);
/* Was it lent by any of them? For who handles a fault: looks at memory only. */
int vt_loans_has(const void *address);

#endif
