/* SPDX-License-Identifier: Apache-2.0
 *
 * attest.c - see chain/attest.h.
 */
#include "chain/attest.h"

#include "base/bytes.h"
#include "modules/governance/governance.h"
#include "modules/moves/moves.h"

static void attest(const struct vt_chain *chain, struct vt_view members,
                   struct vt_buf *out)
{
    struct vt_tx_move p = {
        .act = VT_MOVE_VOUCH, .chain = *vt_chain_id(chain), .members = members};
    struct vt_state *state = vt_chain_state(chain, &p.height);
    struct vt_chain_status status;

    vt_chain_get_status(chain, &status);
    p.time_ms = (uint64_t)status.final_time_ms;
    vt_state_root(state, &p.state);
    vt_state_unref(state);
    (void)vt_tx_move_encode(&p, out);
}

void vt_attest_state(const struct vt_chain *chain, struct vt_buf *out)
{
    attest(chain, vt_view_of(NULL, 0), out);
}

void vt_attest_validators(const struct vt_chain *chain, struct vt_buf *out)
{
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch p = {.at = 0};
    struct vt_epoch_info info = {.member_count = 0};

    for (uint64_t epoch = 0; vt_chain_epoch(chain, epoch, &info) == VT_OK;) {
        epoch++;
    }
    for (uint32_t i = 0; i < info.member_count; i++) {
        const struct vt_switch_member m = {vt_view_str(info.member_names[i]),
                                           info.member_keys[i],
                                           info.member_weights[i]};

        (void)vt_switch_member_encode(&m, &list);
    }
    p.member_count = info.member_count;
    p.members = vt_buf_view(&list);
    out->failed =
        list.failed != VT_OK ? list.failed : vt_tx_switch_encode(&p, &members);
    if (out->failed == VT_OK) {
        attest(chain, vt_buf_view(&members), out);
    }
    vt_buf_fini(&members);
    vt_buf_fini(&list);
}
