/* SPDX-License-Identifier: Apache-2.0
 *
 * restoring.h - the file that is in a node's data folder while a restore moves
 * the stores of its chains into place. In between they do not fit together, so
 * the node must not start. Thread: any, with the folder's lock.
 */
#ifndef VT_NODE_RESTORING_H
#define VT_NODE_RESTORING_H

#include "config/node_config.h"

int vt_is_restoring(const struct vt_node_config *config);
/* Returns VT_OK once the change is durable, or VT_E_IO. */
vt_status vt_set_restoring(const struct vt_node_config *config, int is_on,
                           struct vt_err *err);

#endif
