/* SPDX-License-Identifier: Apache-2.0
 *
 * stall.h - reports contract calls that do not return. A virtual machine whose
 * loop uses no gas stalls its chain, and nothing else would say why.
 *
 * The thread that runs the call reads no clock, so execution stays
 * deterministic. Another thread counts the seconds.
 */
#ifndef VT_BASE_STALL_H
#define VT_BASE_STALL_H

#define VT_STALL_SECONDS 30u

/* These enclose a call and may nest; the outermost one is timed. `format` is
 * the VM's code format and must live for ever. Beyond 64 threads at once, calls
 * are not watched. Thread: any. */
void vt_stall_enter(const char *format);
void vt_stall_leave(void);

/* Call it once a second. It logs an error for every VT_STALL_SECONDS that a
 * call has been running. Thread: always the same one. */
void vt_stall_tick(void);

#endif
