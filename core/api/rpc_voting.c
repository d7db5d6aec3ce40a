/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_voting.c - chain.resume_voting: the operator lets a validator vote that
 * may have lost earlier votes.
 */
#include "api/methods.h"

#include "base/alloc.h"

struct resume_hop {
    struct vt_hop hop;
    int discards_record;
    vt_status status;
};

static struct resume_hop *resume_of(struct vt_hop *hop)
{
    return VT_CONTAINER(hop, struct resume_hop, hop);
}

static int ask_resume(struct vt_hop *hop)
{
    struct resume_hop *resume = resume_of(hop);

    resume->status =
        vt_chain_resume_voting(hop->chain->chain, resume->discards_record);
    return 1;
}

static void tell_resume(struct vt_hop *hop)
{
    const vt_status status = resume_of(hop)->status;
    struct vt_json_maker m;

    if (status == VT_E_STATE) {
        vt_call_fail(hop->call, VT_RPC_BUSY,
                     "chain %s is halted, between epochs or loading a "
                     "snapshot; try again when it runs",
                     hop->chain->name);
        return;
    }
    vt_call_begin(hop->call, &m);
    vt_json_open_object(&m, "result");
    vt_json_put_bool(&m, "resumed", status == VT_OK);
    vt_json_close(&m);
    vt_call_end(hop->call, &m);
}

static void free_resume(struct vt_hop *hop)
{
    vt_free(resume_of(hop));
}

void vt_rpc_chain_resume_voting(struct vt_call *call, struct vt_args *args)
{
    struct resume_hop *resume = vt_alloc(sizeof *resume);

    if (resume == NULL) {
        vt_call_fail(call, VT_RPC_BUSY, "no memory for a request");
        return;
    }
    resume->discards_record = args->discard_record;
    resume->hop.ask = ask_resume;
    resume->hop.tell = tell_resume;
    resume->hop.free = free_resume;
    vt_call_send(call, &resume->hop, args->chain, VT_API_CALL_MS);
}
