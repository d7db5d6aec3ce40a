/* SPDX-License-Identifier: Apache-2.0
 *
 * vouch.c - V1 to V4: with one shard, f + 1 validators check the signatures of
 * a batch and tell the others. One of them is honest, so the others need not
 * check. Links are authenticated and nobody passes a vouch on, so it is neither
 * signed nor stored.
 */
#include "inside.h"

#define ABSENT_WAITS 20u /* of witness_wait, that a witness is passed over */

/* Never the author alone, even where no validator may be Byzantine. */
static uint32_t vouchers_needed(const struct vt_cs *cs)
{
    return uni_rule_vouchers(cs->n < 4 ? 1 : (cs->n - 1) / 3);
}

/* A few signatures cost less than the messages, and the wait for them. */
static int is_worth_vouching(const struct vt_cs *cs,
                             const struct uni_batch *batch)
{
    return cs->is_vouching && batch->is_learned &&
           batch->txs >= cs->opt.vouch_from;
}

/* V1: the validators after the author that have not kept this one waiting. */
static struct cs_set witnesses_of(const struct vt_cs *cs, uint32_t lane)
{
    struct cs_set who = cs_nobody();
    uint32_t count = 1;

    for (uint32_t i = 1; i < cs->n && count < vouchers_needed(cs); i++) {
        uint32_t m = (lane + i) % cs->n;

        if (cs->box.now_ns >= cs->vouchers[m].absent_until_ns) {
            cs_add(&who, m);
            count++;
        }
    }
    return who;
}

/* ---- V2: vouching -------------------------------------------------------- */

static void vouch(struct vt_cs *cs, const struct uni_batch *batch)
{
    uni_send(cs, VT_PEER_ALL, UNI_PROTO_VOUCH, VT_SEND_VOTE,
             cs_view(batch->id, 32), NULL);
    uni_trace_lane(cs, "V2 vouch", batch->lane, batch->seq);
}

/* Only a valid batch shows that its witnesses failed. */
static void pass_over(struct vt_cs *cs, struct cs_set absent)
{
    for (uint32_t m = 0; m < cs->n; m++) {
        if (cs_has(absent, m) && m != cs->self) {
            cs->vouchers[m].absent_until_ns =
                cs->box.now_ns + ABSENT_WAITS * cs->configured.witness_ns;
        }
    }
}

void uni_vouch_checked(struct vt_cs *cs, const struct uni_batch *batch)
{
    if (!is_worth_vouching(cs, batch) || batch->is_vouched) {
        return;
    }
    vouch(cs, batch);
    if (batch->is_overdue) {
        pass_over(cs, cs_without(batch->expected, batch->vouchers));
    }
}

/* ---- V3: hearing --------------------------------------------------------- */

/* A vouch may overtake its batch. It then waits apart from the batches, whose
 * places hearsay must not take. */
void uni_on_vouch(struct vt_cs *cs, const struct vt_ev_recv *ev)
{
    struct uni_voucher *from = &cs->vouchers[ev->from];
    struct uni_batch *batch;

    if (ev->msg.len != 32) {
        uni_penalize(cs, ev->from, "malformed VOUCH");
        return;
    }
    batch = uni_batch_find(cs, ev->msg.ptr);
    if (batch == NULL) {
        memcpy(from->early[from->next], ev->msg.ptr, 32);
        from->next = (from->next + 1) % UNI_EARLY;
        return;
    }
    cs_add(&batch->vouchers, ev->from);
    if (!batch->is_vouched &&
        cs_count(batch->vouchers) >= vouchers_needed(cs)) {
        cs->is_moved = 1;
    }
}

void uni_vouch_expect(struct vt_cs *cs, struct uni_batch *batch)
{
    if (!is_worth_vouching(cs, batch) || batch->lane == cs->self) {
        return;
    }
    batch->learned_ns = cs->box.now_ns;
    batch->expected = witnesses_of(cs, batch->lane);
    for (uint32_t m = 0; m < cs->n; m++) {
        for (uint32_t i = 0; i < UNI_EARLY; i++) {
            if (memcmp(cs->vouchers[m].early[i], batch->id, 32) == 0) {
                cs_add(&batch->vouchers, m);
            }
        }
    }
    if (!uni_rule_vouches_checked() && cs_has(batch->expected, cs->self)) {
        vouch(cs, batch);
    }
}

/* V4. A batch that its author did not show here may have reached no witness. */
static int may_wait(struct vt_cs *cs, struct uni_batch *batch)
{
    uint64_t due_ns = batch->learned_ns + cs->opt.witness_ns / 2;

    if (!is_worth_vouching(cs, batch) || batch->is_overdue ||
        !cs_has(batch->vouchers, batch->lane) ||
        cs_has(witnesses_of(cs, batch->lane), cs->self)) {
        return 0;
    }
    if (!uni_rule_falls_back() || !uni_is_due(cs, due_ns)) {
        return 1;
    }
    batch->is_overdue = 1;
    uni_trace_lane(cs, "V4 overdue", batch->lane, batch->seq);
    return 0;
}

int uni_batch_is_good(struct vt_cs *cs, struct uni_batch *batch)
{
    if (batch->is_valid || batch->is_vouched || !uni_rule_validates()) {
        return 1;
    }
    if (is_worth_vouching(cs, batch) &&
        cs_count(batch->vouchers) >= vouchers_needed(cs)) {
        batch->is_vouched = 1;
        uni_lane_reach(cs, batch);
        cs->spared += batch->validate.state == CS_ASKED ? 0 : batch->txs;
        uni_trace_lane(cs, "V3 vouched", batch->lane, batch->seq);
    } else if (batch->validate.state == CS_NOT_ASKED && !may_wait(cs, batch)) {
        uni_batch_look(cs, batch);
    }
    return (int)batch->is_vouched;
}
