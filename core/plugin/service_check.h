/* SPDX-License-Identifier: Apache-2.0
 *
 * service_check.h - the rules of vt/extension.h for what a service gives its
 * host. The node and the conformance tests share them. Nothing is kept. Thread:
 * any.
 */
#ifndef VT_PLUGIN_SERVICE_CHECK_H
#define VT_PLUGIN_SERVICE_CHECK_H

#include <vt/extension.h>

#include "json/json.h"

#define VT_SERVICE_RPC_PATH "/rpc"
#define VT_MEDIA_TYPE_MAX 127u

/* Returns VT_OK, or VT_E_INVALID with the endpoint and its defect. */
vt_status vt_endpoints_check(struct vt_tab endpoints, struct vt_err *err);
uint32_t vt_endpoint_timeout_ms(const struct vt_sv_endpoint *endpoint);
/* Returns VT_OK and the parameters, which the caller frees; VT_E_INVALID,
 * VT_E_LIMIT or VT_E_NOMEM. */
vt_status vt_service_call_parse(const char *method, struct vt_view params,
                                struct vt_json **out);
/* Returns NULL, or a static text that names the defect. */
const char *vt_service_response_defect(const struct vt_sv_endpoint *endpoint,
                                       const struct vt_sv_response *response);

#endif
