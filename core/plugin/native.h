/* SPDX-License-Identifier: Apache-2.0
 *
 * native.h - the host's side of vt.native/1. Private to core/plugin.
 */
#ifndef VT_PLUGIN_NATIVE_H
#define VT_PLUGIN_NATIVE_H

#include "plugin/host.h"

extern const struct vt_svc_native vt_native_service;

/* The cache folder of the plugin in `args`, which the caller frees. It is not
 * created yet. Returns VT_OK, with *out NULL if the plugin is not granted the
 * service, or VT_E_NOMEM. Thread: any. */
vt_status vt_native_folder_of(const struct vt_host_args *args, char **out);

/* host.c: that folder, for a host that grants the service. Thread: any. */
const char *vt_host_native_folder(const struct vt_host *host);

#endif
