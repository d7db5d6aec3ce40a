/* SPDX-License-Identifier: Apache-2.0
 *
 * data_service.h - what a node with [hosting] url does for the hosted files of
 * its chains. docs/files.md describes it.
 *
 * It has threads of its own, and reads the chains through the API's snapshots.
 * api/module_service.h states its life cycle, threads and errors.
 */
#ifndef VT_MODULES_HOSTING_SERVICE_DATA_SERVICE_H
#define VT_MODULES_HOSTING_SERVICE_DATA_SERVICE_H

#include "modules/hosting/service/routes.h"

/* In [node] data, unless [hosting] folder names another. A chain gets a folder
 * there once it lists a file or has certified the node. */
#define VT_DATA_SERVICE_DIR "files.d"

struct vt_data_settings {
    char *url;        /* "" = the node keeps no files */
    char *dir;        /* "" = in the data folder */
    char *token_file; /* for other data nodes, "" = none */
    uint64_t capacity_bytes;
};

extern const struct vt_module_service vt_hosting_service;

struct vt_data_service;
/* Makes the planner look at the chains. Thread: any. */
void vt_data_service_wake(void *self);
/* Adds the result of chain.data_service to the open object. Thread: loop. */
void vt_data_service_describe(struct vt_data_service *service, const char *name,
                              const struct vt_describe *d);

#endif
