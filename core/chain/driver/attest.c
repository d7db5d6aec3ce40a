/* SPDX-License-Identifier: Apache-2.0
 *
 * attest.c - see chain/attest.h.
 */
#include "chain/attest.h"

#include "base/bytes.h"
#include "chain/driver/driver.h"
#include "ledger/rules.h"
#include "modules/governance/governance.h"
#include "modules/moves/moves.h"

#include <string.h>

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
    if (!vt_checkpoints_have_forked(&chain->duties,
                                    vt_attest_last_root(chain))) {
        attest(chain, vt_view_of(NULL, 0), out);
    }
}

static void put_validators(const struct vt_electorate *e, struct vt_buf *out)
{
    for (uint32_t i = 0; i < e->count; i++) {
        const struct vt_switch_member m = {vt_view_str(e->names[i]), e->keys[i],
                                           e->weights[i]};

        (void)vt_switch_member_encode(&m, out);
    }
}

void vt_attest_validators(const struct vt_chain *chain, struct vt_buf *out)
{
    const struct vt_electorate *now = &chain->epochs.current->electorate;
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch p = {.member_count = now->count};

    put_validators(now, &list);
    p.members = vt_buf_view(&list);
    out->failed =
        list.failed != VT_OK ? list.failed : vt_tx_switch_encode(&p, &members);
    if (out->failed == VT_OK) {
        attest(chain, vt_buf_view(&members), out);
    }
    vt_buf_fini(&members);
    vt_buf_fini(&list);
}

/* ---- successions --------------------------------------------------------- */

static uint64_t window_start(uint64_t epoch)
{
    return epoch < VT_SUCCESSION_WINDOW ? 0 : epoch - VT_SUCCESSION_WINDOW + 1;
}

/* Returns their number. */
static uint32_t put_recoveries(const struct vt_chain *chain, uint64_t epoch,
                               struct vt_buf *out)
{
    struct vt_recovery_point point = {.epoch = window_start(epoch)};
    uint32_t count = 0;

    for (; point.epoch <= epoch; point.epoch++) {
        if (vt_recovered_get(chain->ctx.tip.state, point.epoch,
                             &point.height) == VT_OK) {
            memcpy(point.block.b, chain->epochs.list[point.epoch]->cs.parent,
                   sizeof point.block.b);
            (void)vt_recovery_point_encode(&point, out);
            count++;
        }
    }
    return count;
}

/* A vote that fits no transaction is left out. */
static void put_vote(const struct vt_tx_succession *p, struct vt_buf *out)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    if (vt_tx_succession_encode(p, &payload) == VT_OK) {
        (void)vt_buf_put_var(out, vt_buf_view(&payload));
    }
    vt_buf_fini(&payload);
}

static void put_recovery_vote(struct vt_tx_succession p,
                              const struct vt_recovery *r, struct vt_buf *out)
{
    struct vt_buf header = VT_BUF_INIT(VT_HEADER_MAX);

    if (vt_header_encode(&r->block->header, &header) == VT_OK) {
        p.header = vt_buf_view(&header);
        p.signatures = vt_recovery_approvals(vt_buf_view(&r->seal));
        put_vote(&p, out);
    }
    vt_buf_fini(&header);
}

static void put_votes(const struct vt_chain *chain, const struct vt_epoch *e,
                      struct vt_buf *out)
{
    const struct vt_recovery *r =
        vt_recovery_at(chain->ctx.args.recoveries, &chain->ctx.chain_id,
                       e->cs.start_height - 1);
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf recoveries = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_succession p = {
        .chain = chain->ctx.chain_id,
        .epoch = e->cs.epoch,
        .quorum = e->electorate.quorum,
        .approvals = vt_approvals_needed(e->rules, &e->electorate),
        .governor_count = e->rules->governor_count,
        .governors = vt_view_of(e->rules->governors,
                                e->rules->governor_count * VT_ADDRESS_LEN),
        .member_count = e->electorate.count,
        .recovery_count = put_recoveries(chain, e->cs.epoch, &recoveries)};

    put_validators(&e->electorate, &members);
    p.members = vt_buf_view(&members);
    p.recoveries = vt_buf_view(&recoveries);
    if (members.failed == VT_OK && recoveries.failed == VT_OK) {
        if (r != NULL) {
            put_recovery_vote(p, r, out);
        }
        put_vote(&p, out);
    }
    vt_buf_fini(&recoveries);
    vt_buf_fini(&members);
}

void vt_attest_successions(const struct vt_chain *chain, struct vt_buf *out)
{
    const uint64_t newest = chain->epochs.current->cs.epoch;

    for (uint64_t epoch = newest + 1; epoch-- > window_start(newest);) {
        put_votes(chain, chain->epochs.list[epoch], out);
    }
}

/* ---- regular attestations ------------------------------------------------ */

void vt_attest_demand(const struct vt_chain *parent, const struct vt_hash *id,
                      struct vt_exit_demand *out)
{
    vt_exit_demand_of(vt_epochs_rules(&parent->epochs), parent->ctx.tip.state,
                      id, out);
}

const struct vt_exit_root *vt_attest_last_root(const struct vt_chain *chain)
{
    return &chain->duties.checkpoints.demand.root;
}

void vt_attest_confirmation(const struct vt_chain *chain,
                            const struct vt_exit_root *root, struct vt_buf *out)
{
    if (root->height > 0 && vt_ctx_is_open(&chain->ctx) &&
        !vt_checkpoints_have_forked(&chain->duties, root)) {
        (void)vt_buf_put(out, chain->ctx.chain_id.b, VT_HASH_LEN);
        (void)vt_buf_put(out, root->state.b, VT_HASH_LEN);
    }
}

int vt_attest_is_checkpoint(const struct vt_chain *chain)
{
    return chain->duties.checkpoints.height == chain->ctx.tip.height;
}

struct vt_state *vt_attest_shown_to(const struct vt_chain *chain,
                                    const struct vt_hash *other,
                                    uint64_t *out_height)
{
    const struct vt_kept_states *kept = &chain->duties.moves.kept;
    const struct vt_kept_state *item = vt_kept_states_newest(kept, other);
    struct vt_shown newest = chain->duties.checkpoints.attested;

    if (item == NULL && newest.state == NULL) {
        item = vt_kept_states_newest(kept, NULL);
    }
    if (item != NULL && item->height > newest.height) {
        newest = (struct vt_shown){item->height, item->state};
    }
    *out_height = newest.height;
    return newest.state == NULL ? NULL : vt_state_reader(newest.state);
}

struct vt_state *vt_attest_kept(const struct vt_chain *chain, uint64_t height)
{
    struct vt_state *state = vt_checkpoints_find(&chain->duties, height);

    return state == NULL ? NULL : vt_state_reader(state);
}
