/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_recovery.c - chain.draft_recovery: an unsigned recovery on this node's
 * newest final block.
 */
#include "api/methods.h"

#include "base/bytes.h"
#include "base/status.h"

struct draft {
    struct vt_hop hop;
    struct vt_buf raw;
    struct vt_block *block;
    vt_status status;
    struct vt_err err;
};

static int make_draft(struct vt_hop *hop)
{
    struct draft *d = (struct draft *)hop;
    struct vt_tx_switch change;

    d->status = vt_tx_switch_decode(vt_buf_view(&d->raw), &change) == VT_OK
                    ? vt_chain_draft_recovery(hop->chain->chain, change,
                                              &d->block, &d->err)
                    : vt_err_set(&d->err, VT_E_INVALID,
                                 "raw is not the payload of a switch");
    return 1;
}

static void answer(struct vt_hop *hop)
{
    const struct draft *d = (struct draft *)hop;
    struct vt_json_maker m;

    if (d->status != VT_OK) {
        vt_call_fail(hop->call,
                     d->status == VT_E_STATE ? VT_RPC_BUSY : VT_RPC_PARAMS,
                     "%s", d->err.text);
        return;
    }
    vt_call_begin_object(hop->call, &m);
    vt_recovery_to_json(d->block, vt_view_str(VT_RECOVERY_TAG), &m);
    vt_call_end(hop->call, &m);
}

static void release(struct vt_hop *hop)
{
    vt_buf_fini(&((struct draft *)hop)->raw);
    vt_block_unref(((struct draft *)hop)->block);
}

void vt_rpc_chain_draft_recovery(struct vt_call *call, struct vt_args *args)
{
    struct draft job = {
        .hop = {.ask = make_draft, .tell = answer, .release = release},
        .raw = args->raw,
        .err = VT_ERR_INIT};

    args->raw = (struct vt_buf)VT_BUF_INIT(0);
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
