/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_monitor.c - monitor.status and monitor.findings. Neither needs the
 * chain's thread, so both answer while the chain hangs.
 */
#include "api/methods.h"

#include "base/alloc.h"
#include "monitor/monitor.h"

void vt_compute_monitor_status(struct vt_answer *a, const struct vt_args *args)
{
    vt_show_u64(&a->json, "height", args->snap->status.executed_height);
    vt_monitor_describe(args->chain->monitor, a->d.state, &a->json);
}

void vt_compute_monitor_findings(struct vt_answer *a,
                                 const struct vt_args *args)
{
    struct vt_findings *findings = vt_monitor_findings(args->chain->monitor);
    const size_t most = (size_t)a->page.count;
    struct vt_finding *list = vt_alloc_array(most, sizeof *list);
    size_t count;
    int has_more;

    if (list == NULL) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "no memory for a response");
        return;
    }
    count = vt_findings_page(findings, a->page.end, list, most, &has_more);
    a->page.first = has_more && count > 0 ? list[0].number : 0;
    vt_paging_open(&a->json, &a->page);
    for (size_t i = 0; i < count; i++) {
        vt_json_open_object(&a->json, NULL);
        vt_finding_describe(findings, &list[i], &a->json);
        vt_json_close(&a->json);
    }
    vt_free(list);
}
