/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - chain.data_service.
 */
#include "api/methods.h"
#include "modules/hosting/service/data_service.h"

void vt_rpc_chain_data_service(struct vt_call *call, struct vt_args *args)
{
    struct vt_data_service *service =
        vt_api_module_service(call->node, &vt_hosting_service);
    struct vt_json_maker m;
    const struct vt_describe d = {.json = &m, .rules = args->chain->rules};

    vt_call_begin_object(call, &m);
    if (service == NULL || vt_rules_version(d.rules) < 2) {
        vt_json_put_text(&m, "state", "off");
    } else {
        vt_data_service_describe(service, args->chain->name, &d);
    }
    vt_call_end(call, &m);
}
