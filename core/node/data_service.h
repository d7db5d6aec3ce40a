/* SPDX-License-Identifier: Apache-2.0
 *
 * data_service.h - what a node with [hosting] url does for the hosted files of
 * its chains. docs/files.md describes it.
 *
 *   new -> start -> stop -> free
 *
 * It has threads of its own, and reads the chains through the API's snapshots.
 * A NULL service is one that is off. Thread: main, unless stated.
 */
#ifndef VT_NODE_DATA_SERVICE_H
#define VT_NODE_DATA_SERVICE_H

#include "api/files.h"

/* In [node] data, unless [hosting] folder names another. A chain gets a folder
 * there once it lists a file or has certified the node. */
#define VT_DATA_SERVICE_DIR "files.d"

struct vt_data_service;

/* Checks [hosting] and touches no file. `signer` is copied, and NULL without a
 * key; its key and the configuration are borrowed until the service is freed.
 * Returns VT_OK, VT_E_NOMEM, or an error that names the option. */
vt_status vt_data_service_new(const struct vt_node_config *config,
                              const struct vt_signer *signer,
                              struct vt_data_service **out, struct vt_err *err);
const struct vt_api_files *vt_data_service_files(
    const struct vt_data_service *service);
/* Returns VT_OK, VT_E_IO or VT_E_NOMEM. */
vt_status vt_data_service_start(struct vt_data_service *service,
                                struct vt_api *api, struct vt_err *err);
/* A chain has a new final block. Thread: any. */
void vt_data_service_wake(struct vt_data_service *service);
/* Ends its threads; after the loop has ended and before vt_api_free. */
void vt_data_service_stop(struct vt_data_service *service);
/* After the chains have stopped. */
void vt_data_service_free(struct vt_data_service *service);

#endif
