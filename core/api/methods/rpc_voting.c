/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_voting.c - chain.resume_voting: the operator lets a validator vote that
 * may have lost earlier votes.
 */
#include "api/methods.h"

struct resume_hop {
    struct vt_hop hop;
    int discards_record;
    vt_status status;
};

static int ask_resume(struct vt_hop *hop)
{
    struct resume_hop *resume = (struct resume_hop *)hop;

    resume->status =
        vt_chain_resume_voting(hop->chain->chain, resume->discards_record);
    return 1;
}

static void tell_resume(struct vt_hop *hop)
{
    const vt_status status = ((struct resume_hop *)hop)->status;
    struct vt_json_maker m;

    if (status == VT_E_STATE) {
        vt_call_fail(hop->call, VT_RPC_BUSY,
                     "chain %s is halted, between epochs or loading a "
                     "snapshot; try again when it runs",
                     hop->chain->name);
        return;
    }
    vt_call_begin_object(hop->call, &m);
    vt_json_put_bool(&m, "resumed", status == VT_OK);
    vt_call_end(hop->call, &m);
}

void vt_rpc_chain_resume_voting(struct vt_call *call, struct vt_args *args)
{
    struct resume_hop job = {.hop = {.ask = ask_resume, .tell = tell_resume},
                             .discards_record = args->discard_record};

    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
