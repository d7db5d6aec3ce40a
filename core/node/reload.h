/* SPDX-License-Identifier: Apache-2.0
 *
 * reload.h - applies a changed node INI on SIGHUP.
 *
 * Peers, certificates and the log level change at once. Other changed keys are
 * reported as needing a restart. A file with an error changes nothing.
 */
#ifndef VT_NODE_RELOAD_H
#define VT_NODE_RELOAD_H

#include "light/light.h"

struct vt_reload {
    const char *path;       /* borrowed, like links and lights */
    struct vt_links *links; /* NULL in a node without any */
    struct vt_light *const *lights;
    size_t light_count;
    char log_level[128];      /* in force */
    struct vt_buf first_rows; /* the file as it was at the start */
};

/* Remembers the file's rows; the caller fills in links and lights. Returns
 * VT_OK or VT_E_NOMEM. */
vt_status vt_reload_init(struct vt_reload *reload,
                         const struct vt_node_config *config,
                         struct vt_err *err);
/* Reports the outcome in the log and as a problem. Thread: loop. */
void vt_reload_run(struct vt_reload *reload);
void vt_reload_fini(struct vt_reload *reload);

#endif
