/* SPDX-License-Identifier: Apache-2.0
 *
 * restoring.h - the files in a node's data folder that keep it from starting
 * until a restore has finished. Thread: any, with the folder's lock.
 */
#ifndef VT_NODE_RESTORING_H
#define VT_NODE_RESTORING_H

#include "config/node_config.h"

#define VT_RESTORE_BEGUN_FILE "restore-unfinished"

enum vt_restore_step {
    /* The node would begin anew the chains that it still lacks. */
    VT_RESTORE_BEGUN,
    /* The stores are moved into place, and do not fit together meanwhile. */
    VT_RESTORE_MOVING
};

int vt_is_restoring(const struct vt_node_config *config,
                    enum vt_restore_step step);
/* Returns VT_OK once the change is durable, or VT_E_IO. */
vt_status vt_set_restoring(const struct vt_node_config *config,
                           enum vt_restore_step step, int is_on,
                           struct vt_err *err);
/* Returns VT_OK, or VT_E_STATE with the cure if a restore has not finished. */
vt_status vt_check_restored(const struct vt_node_config *config,
                            struct vt_err *err);

#endif
