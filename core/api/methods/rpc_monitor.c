/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_monitor.c - monitor.status and monitor.findings. Neither needs the
 * chain's thread, so both answer while the chain hangs.
 */
#include "api/methods.h"

#include "api/methods/paging.h"
#include "base/alloc.h"
#include "monitor/monitor.h"

void vt_rpc_monitor_status(struct vt_call *call, struct vt_args *args)
{
    struct vt_json_maker m;

    vt_call_begin_object(call, &m);
    vt_show_u64(&m, "height", args->snap->status.executed_height);
    vt_monitor_describe(args->chain->monitor, args->snap->state, &m);
    vt_call_end(call, &m);
}

void vt_rpc_monitor_findings(struct vt_call *call, struct vt_args *args)
{
    struct vt_findings *findings = vt_monitor_findings(args->chain->monitor);
    struct vt_paging page = vt_paging_of(args);
    struct vt_finding *list = vt_alloc_array((size_t)page.count, sizeof *list);
    struct vt_json_maker m;
    size_t count;
    int has_more;

    if (list == NULL) {
        vt_call_fail(call, VT_RPC_INTERNAL, "no memory for a response");
        return;
    }
    count = vt_findings_page(findings, page.end, list, (size_t)page.count,
                             &has_more);
    page.first = has_more && count > 0 ? list[0].number : 0;
    vt_paging_begin(call, &m, &page);
    for (size_t i = 0; i < count; i++) {
        vt_json_open_object(&m, NULL);
        vt_finding_describe(findings, &list[i], &m);
        vt_json_close(&m);
    }
    vt_call_end(call, &m);
    vt_free(list);
}
