/* SPDX-License-Identifier: Apache-2.0
 *
 * tips.c - C2: how far a cut may take the lanes. Certificates say so; with one
 * shard also what a member looked at itself, since the quorum that agrees to a
 * cut is then one of witnesses, and nobody has to wait for their words first.
 */
#include "inside.h"

int uni_is_whole(const struct vt_cs *cs)
{
    return cs->seats.shards == 1 && cs->auditors == 0;
}

int uni_may_lead(const struct vt_cs *cs, const struct uni_batch *batch)
{
    return batch->is_sure || !uni_rule_needs_certs() ||
           (uni_is_whole(cs) && !cs->lanes[batch->lane].is_closed &&
            (batch->is_said | batch->is_checked) != 0);
}

int uni_has_tips(const struct vt_cs *cs, const struct uni_cut *parent,
                 int with_checked)
{
    if (uni_is_tail(cs, parent->height) ||
        parent->height >= cs->applied + UNI_LAG) {
        return 0;
    }
    for (uint32_t lane = 0; lane < cs->n; lane++) {
        const struct uni_lane *at = &cs->lanes[lane];

        if (!at->is_shut &&
            (at->top > parent->tips[lane].seq ||
             (with_checked && uni_is_whole(cs) && !at->is_closed &&
              at->valid_top > parent->tips[lane].seq))) {
            return 1;
        }
    }
    return 0;
}

/* ---- agreeing ------------------------------------------------------------ */

/* The leader has a certificate of it. */
static void ask(struct vt_cs *cs, uint32_t leader, struct uni_batch *batch)
{
    struct uni_ask m = {
        .what = UNI_WANT_CERT, .lane = batch->lane, .seq = batch->seq};
    uint8_t bytes[64];
    struct cs_wr wr;

    if (batch->wanted_ns != 0 &&
        cs->box.now_ns - batch->wanted_ns < cs->opt.tick_ns) {
        return;
    }
    batch->wanted_ns = cs->box.now_ns;
    memcpy(m.id, batch->id, 32);
    cs_wr_init(&wr, bytes, sizeof bytes);
    uni_put_ask(&wr, &m);
    uni_send(cs, leader, UNI_PROTO_ASK, VT_SEND_CERT, cs_wr_view(&wr), NULL);
}

/* W1 to W4, without a word. Who made the batch is the leader's word: one who
 * lies about it holds a lane up, as one who leaves it out does. */
static uint32_t look_at(struct vt_cs *cs, uint32_t leader,
                        struct uni_batch *batch)
{
    if (batch->is_bad) {
        return VT_BAD;
    }
    uni_tell_rivals(cs, batch);
    uni_batch_fetch(cs, batch, cs_one(leader));
    return uni_batch_is_good(cs, batch) && batch->is_learned ? VT_GOOD
                                                             : VT_LATER;
}

/* Down the links from the tip. W3: a word for a batch, like a certificate,
 * stands for all below it. */
static uint32_t judge_lane(struct vt_cs *cs, uint32_t leader, uint32_t lane,
                           const struct uni_tip *tip, uint32_t below)
{
    const uint8_t *id = tip->id;

    for (uint32_t seq = tip->seq; seq > below; seq--) {
        struct uni_batch *batch = uni_batch_add(cs, id, lane, seq);
        uint32_t verdict;

        if (batch == NULL) {
            return VT_LATER;
        }
        if (batch->is_sure ||
            (uni_is_whole(cs) && (batch->is_said | batch->is_checked) != 0)) {
            return VT_GOOD;
        }
        if (!uni_is_whole(cs)) {
            ask(cs, leader, batch);
            return VT_LATER;
        }
        verdict = look_at(cs, leader, batch);
        if (verdict != VT_GOOD) {
            return verdict;
        }
        id = batch->parent;
    }
    return VT_GOOD;
}

uint32_t uni_judge_tips(struct vt_cs *cs, const struct uni_cut *cut,
                        const struct uni_cut *parent, uint32_t leader)
{
    uint32_t result = VT_GOOD;

    for (uint32_t lane = 0; uni_rule_needs_certs() && lane < cs->n; lane++) {
        uint32_t verdict = judge_lane(cs, leader, lane, &cut->tips[lane],
                                      parent->tips[lane].seq);

        if (verdict == VT_BAD) {
            return VT_BAD;
        }
        result = verdict == VT_GOOD ? result : VT_LATER;
    }
    return result;
}
