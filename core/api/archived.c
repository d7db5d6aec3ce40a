/* SPDX-License-Identifier: Apache-2.0
 *
 * archived.c - see archived.h.
 */
#include "api/archived.h"

#include "base/log.h"
#include "base/status.h"

int vt_api_has_archived(const struct vt_api_chain *chain)
{
    struct vt_retention retention;

    vt_api_retention(chain, &retention);
    return chain->archive != NULL && retention.complete_from > 1;
}

struct vt_turns *vt_api_block_turns(struct vt_api_chain *chain)
{
    return &chain->queues[vt_api_has_archived(chain) ? VT_QUEUE_ARCHIVED_BLOCKS
                                                     : VT_QUEUE_BLOCKS];
}

int vt_api_is_tx_archived(const struct vt_api_chain *chain, vt_status status,
                          const struct vt_tx_status *where)
{
    return (status == VT_E_NOTFOUND ||
            (status == VT_OK && where->where == VT_TX_UNKNOWN)) &&
           vt_api_has_archived(chain);
}

vt_status vt_api_find_archived_tx(struct vt_archive_job *job,
                                  struct vt_archive *archive,
                                  const struct vt_hash *id,
                                  struct vt_archived *out,
                                  struct vt_tx_status *where)
{
    uint32_t index = 0;
    const vt_status status =
        vt_archive_find(archive, id, out, &index, &job->is_absent, &job->err);

    if (status == VT_OK) {
        *where = (struct vt_tx_status){.where = VT_TX_FINAL,
                                       .height = out->block->header.height,
                                       .index = index,
                                       .receipt = out->receipts[index]};
    }
    return status;
}

static void run(void *arg)
{
    struct vt_archive_job *job = arg;

    job->status = job->read(job, job->hop->chain->archive);
    vt_hop_return(job->hop);
}

int vt_api_ask_archive(struct vt_hop *hop, struct vt_archive_job *job,
                       enum vt_archive_lane lane,
                       vt_status (*read)(struct vt_archive_job *job,
                                         struct vt_archive *archive))
{
    *job =
        (struct vt_archive_job){.hop = hop, .read = read, .err = VT_ERR_INIT};
    if (vt_archive_submit(hop->chain->archive, lane, run, job) == VT_OK) {
        return 0;
    }
    job->status = VT_E_STATE;
    return 1;
}

int vt_call_fail_archive(struct vt_call *call, const struct vt_archive_job *job)
{
    switch (job->status) {
    case VT_OK:
    case VT_E_NOTFOUND:
        return 0;
    case VT_E_STATE:
        vt_call_fail(call, VT_RPC_BUSY, "the archive is busy or stopping");
        return 1;
    case VT_E_LIMIT:
        vt_call_fail(call, VT_RPC_ELSEWHERE, "%s", job->err.text);
        return 1;
    default:
        /* The error names paths and servers, which are not for clients. */
        vt_log("archive", VT_LOG_WARN, "%s: %s", job->hop->chain->name,
               job->err.text);
        vt_call_fail(call, VT_RPC_INTERNAL,
                     "the archive cannot be read (%s); see the node's log",
                     vt_status_text(job->status));
        return 1;
    }
}
