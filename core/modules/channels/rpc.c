/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - chain.channel: who may receive a chain's data.
 */
#include "api/methods.h"
#include "modules/channels/channels.h"
#include "modules/governance/proposal.h"

static void put_policy(struct vt_answer *a, struct vt_view policy)
{
    struct vt_tx_channel p;

    if (vt_tx_channel_decode(policy, &p) == VT_OK) {
        vt_tx_channel_describe(&a->d, &p);
    }
}

void vt_compute_chain_channel(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_chain_status *status = &args->snap->status;
    const struct vt_polling polling = {vt_answer_store(a), status->rules,
                                       status->electorate,
                                       status->final_time_ms};
    struct vt_motion motion;
    struct vt_view policy;

    if (vt_channel_get(a->d.rules, args->snap->state, &policy) != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the entry cannot be read");
        return;
    }
    put_policy(a, policy);
    (void)vt_channel_next_get(args->snap->state, &motion);
    if (!vt_motion_leading(&polling, VT_TX_CHANNEL, &motion)) {
        vt_json_put_null(&a->json, "proposed");
        return;
    }
    vt_json_open_object(&a->json, "proposed");
    put_policy(a, motion.payload);
    vt_json_put_u64(&a->json, "agreed", vt_switch_count_bits(motion.approved));
    vt_json_close(&a->json);
}
