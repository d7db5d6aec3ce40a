/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_channel.c - chain.channel: who may receive a chain's data.
 */
#include "api/methods.h"

#include "modules/channels/channels.h"
#include "modules/governance/governance.h"

static void put_policy(struct vt_json_maker *m, struct vt_view policy)
{
    struct vt_tx_channel p;

    if (vt_tx_channel_decode(policy, &p) == VT_OK) {
        vt_tx_channel_describe(&(struct vt_describe){.json = m}, &p);
    }
}

static void put_proposal(struct vt_json_maker *m, const struct vt_state *state)
{
    struct vt_motion motion;

    if (vt_channel_next_get(state, &motion) != VT_OK) {
        vt_json_put_null(m, "proposed");
        return;
    }
    vt_json_open_object(m, "proposed");
    put_policy(m, motion.payload);
    vt_json_put_u64(m, "agreed", vt_switch_count_bits(motion.approved));
    vt_json_close(m);
}

void vt_rpc_chain_channel(struct vt_call *call, struct vt_args *args)
{
    struct vt_json_maker m;
    struct vt_view policy;

    if (vt_channel_get(args->chain->rules, args->snap->state, &policy) !=
        VT_OK) {
        vt_call_fail(call, VT_RPC_INTERNAL, "the entry cannot be read");
    } else {
        vt_call_begin_object(call, &m);
        put_policy(&m, policy);
        put_proposal(&m, args->snap->state);
        vt_show_u64(&m, "height", args->snap->status.executed_height);
        vt_call_end(call, &m);
    }
}
