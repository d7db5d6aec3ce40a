/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - chain.data_service.
 */
#include "api/methods.h"
#include "modules/hosting/service/data_service.h"

void vt_compute_chain_data_service(struct vt_answer *a,
                                   const struct vt_args *args)
{
    struct vt_data_service *service =
        vt_api_module_service(a->call->node, &vt_hosting_service);

    if (service == NULL || vt_rules_version(a->d.rules) < 2) {
        vt_json_put_text(&a->json, "state", "off");
    } else {
        vt_data_service_describe(service, args->chain->name, &a->d);
    }
}
