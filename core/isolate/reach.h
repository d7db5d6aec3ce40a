/* SPDX-License-Identifier: Apache-2.0
 *
 * reach.h - which files the process of a plugin can open while it loads
 * plugins, whose code may run then: theirs and libraries. The node's keys are
 * none of them. Private to the plugin host.
 */
#ifndef VT_ISOLATE_REACH_H
#define VT_ISOLATE_REACH_H

#include <vt/types.h>

/* Rules that allow the system's folders of libraries so far; -1 where Linux has
 * no Landlock: the process then reads what its user can. */
int vt_reach_begin(void);
/* Also what lies in the folder of this plugin, and its private libraries; "" is
 * none. */
void vt_reach_add(int rules, const char *file);
/* From here on nothing else. Returns VT_OK, VT_E_UNSUPPORTED. */
vt_status vt_reach_end(int rules, struct vt_err *err);

#endif
