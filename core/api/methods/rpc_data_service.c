/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_data_service.c - chain.data_service.
 */
#include "api/methods.h"

#include "api/files.h"

void vt_rpc_chain_data_service(struct vt_call *call, struct vt_args *args)
{
    const struct vt_api_files *service = call->node->args.files;
    struct vt_json_maker m;
    const struct vt_describe d = {.json = &m, .rules = args->chain->rules};

    vt_call_begin_object(call, &m);
    if (service == NULL || vt_rules_version(d.rules) < 2) {
        vt_json_put_text(&m, "state", "off");
    } else {
        service->describe(service->ctx, args->chain->name, &d);
    }
    vt_call_end(call, &m);
}
