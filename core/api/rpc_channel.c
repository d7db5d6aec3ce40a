/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_channel.c - chain.channel: who may receive a chain's data.
 */
#include "api/show.h"

#include "modules/channels/channels.h"
#include "modules/governance/governance.h"

static const char *const list_keys[VT_CHANNEL_LISTS] = {
    "organisations", "roles", "certificates"};

int vt_show_channel(struct vt_json_maker *m, struct vt_view policy)
{
    struct vt_tx_channel p;
    struct vt_view *lists[] = {&p.organisations, &p.roles, &p.certificates};
    struct vt_view name;

    if (vt_tx_channel_decode(policy, &p) != VT_OK) {
        return 0;
    }
    vt_json_put_text(m, "access", p.is_listed ? "listed" : "open");
    for (int i = 0; i < VT_CHANNEL_LISTS; i++) {
        vt_json_open_array(m, list_keys[i]);
        while (vt_channel_name_take(lists[i], &name)) {
            vt_json_put_view(m, NULL, name);
        }
        vt_json_close(m);
    }
    return 1;
}

static void put_proposal(struct vt_json_maker *m, const struct vt_state *state)
{
    struct vt_motion motion;

    if (vt_channel_next_get(state, &motion) != VT_OK) {
        vt_json_put_null(m, "proposed");
        return;
    }
    vt_json_open_object(m, "proposed");
    (void)vt_show_channel(m, motion.payload);
    vt_json_put_u64(m, "agreed", vt_switch_count_bits(motion.approved));
    vt_json_close(m);
}

void vt_rpc_chain_channel(struct vt_call *call, struct vt_args *args)
{
    struct vt_json_maker m;
    struct vt_snap snap;
    struct vt_view policy;

    vt_api_snap(args->chain, &snap);
    if (!vt_api_is_open(call, &snap)) {
        vt_api_snap_fini(&snap);
        return;
    }
    if (vt_channel_get(args->chain->rules, snap.state, &policy) != VT_OK) {
        vt_call_fail(call, VT_RPC_INTERNAL, "the entry cannot be read");
    } else {
        vt_call_begin(call, &m);
        vt_json_open_object(&m, "result");
        (void)vt_show_channel(&m, policy);
        put_proposal(&m, snap.state);
        vt_show_u64(&m, "height", snap.status.executed_height);
        vt_json_close(&m);
        vt_call_end(call, &m);
    }
    vt_api_snap_fini(&snap);
}
