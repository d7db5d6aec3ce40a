/* SPDX-License-Identifier: Apache-2.0
 *
 * order.c - the shared core orders cuts: its value is the id of the block that
 * a cut makes. C1 what a leader proposes, C2 to C5 what a member agrees to.
 */
#include "inside.h"

/* ---- is there work? ------------------------------------------------------ */

/* A notarized block that some gave up becomes final with one above it. */
static uint64_t stuck_at(const struct vt_cs *cs)
{
    if (bft_notarized(cs->bft)->height <= bft_final(cs->bft)->height) {
        return 0;
    }
    return cs->notarized_ns + UNI_STUCK * cs->opt.timeout_ns;
}

/* An empty block is due: to finalise, or to show the last state. */
static int empty_due(struct vt_cs *cs)
{
    const struct bft_block *head = bft_notarized(cs->bft);
    int in_flight = head->height > uni_root(cs)->height;

    if (uni_is_due(cs, stuck_at(cs))) {
        return 1;
    }
    if (!in_flight && cs->pace.waiting > 0 && cs->pace.waiting_bytes == 0) {
        return !uni_is_tail(cs, head->height); /* the host wants blocks */
    }
    return !uni_is_tail(cs, head->height) &&
           uni_is_due(cs, cs_pace_empty_ns(&cs->pace, in_flight));
}

static int has_work(struct vt_cs *cs)
{
    const struct bft_block *head = bft_notarized(cs->bft);
    const struct uni_cut *parent = uni_cut_find(cs, head->value);

    return parent == NULL || !parent->is_told || uni_has_tips(cs, parent, 0) ||
           empty_due(cs) || uni_gate_is_due(cs, parent);
}

/* ---- C1: proposing ------------------------------------------------------- */

/* What it adds, in order. */
static int order(struct vt_cs *cs, const struct uni_cut *parent, size_t *count)
{
    struct uni_mine *mine = &cs->mine;

    mine->height = parent->height + 1;
    return cs->auditors > 0 ? uni_gate_propose(cs, parent, count)
                            : uni_linearise(cs, parent->tips, mine->tips,
                                            mine->height, count) == 1;
}

static void propose(struct vt_cs *cs, uint64_t view,
                    const struct uni_cut *parent)
{
    struct uni_mine *mine = &cs->mine;
    struct vt_eff_join e = {.height = parent->height + 1,
                            .time_ms = cs->wall_ms,
                            .proposer = cs->self};
    struct cs_wr wr;
    size_t count;
    int is_first = uni_is_first(cs, e.height);
    int moves = !is_first && uni_has_tips(cs, parent, 1) &&
                uni_slots_admit_cut(cs) &&
                uni_choose_tips(cs, parent->tips, uni_gate_room(cs, parent),
                                mine->tips);

    if (!moves) {
        memcpy(mine->tips, parent->tips, cs->n * sizeof mine->tips[0]);
    }
    if ((!moves && !(is_first && uni_has_tips(cs, parent, 0)) &&
         !empty_due(cs) && !uni_gate_is_due(cs, parent)) ||
        !uni_draw_for(cs, e.height) || !order(cs, parent, &count)) {
        return;
    }
    if (e.time_ms <= parent->time_ms) {
        e.time_ms = parent->time_ms + 1;
    }
    mine->is_ready = 0;
    mine->view = view;
    mine->time_ms = e.time_ms;
    memcpy(mine->parent, parent->id, 32);
    memcpy(e.parent, parent->id, 32);
    cs_wr_init(&wr, cs->buffer, UNI_BUFFER);
    uni_put_cut_payload(&wr, mine->tips, cs->n, &mine->draw);
    if (cs->auditors > 0) {
        uni_put_audit(&wr, &mine->audit, cs->n);
    }
    e.payload = cs_wr_view(&wr);
    e.batches = cs_view(cs->joined, 32 * count);
    e.h = CS_HEAD(struct vt_eff_join, batches, VT_EFF_JOIN,
                  cs_ask(&cs->box, &mine->join));
    cs_outbox_put(&cs->box, &e.h);
}

int uni_order_built(struct vt_cs *cs, const struct vt_ev_block *ev)
{
    struct uni_mine *mine = &cs->mine;
    struct uni_cut *cut = NULL;

    if (mine->join.state != CS_ASKED || mine->join.token != ev->token) {
        return 0;
    }
    mine->join.state = CS_REFUSED; /* the tick tries again */
    if (ev->status == VT_OK) {
        cut = uni_cut_add(cs, ev->id);
    }
    if (cut == NULL) {
        if (ev->status == VT_E_NOTFOUND && cs->auditors > 0) {
            uni_refetch_audited(cs, &mine->audit);
        } else if (ev->status == VT_E_NOTFOUND) {
            uni_refetch(cs,
                        uni_final_tips(cs) == NULL ? mine->tips
                                                   : uni_final_tips(cs),
                        mine->tips);
        }
        return 1;
    }
    mine->join.state = CS_NOT_ASKED;
    mine->is_ready = 1;
    memcpy(mine->id, ev->id, 32);
    memcpy(cut->parent, mine->parent, 32);
    memcpy(cut->tips, mine->tips, cs->n * sizeof cut->tips[0]);
    cut->draw = mine->draw;
    cut->luck = UNI_LUCK_GOOD;
    memcpy(cut->value, mine->value, 32);
    if (cut->audit != NULL) {
        *cut->audit = mine->audit;
    }
    cut->height = mine->height;
    cut->time_ms = mine->time_ms;
    cut->proposer = cs->self;
    cut->teller = cs->self;
    cut->is_told = 1;
    cut->is_true = 1;
    cut->is_held = 1;
    cut->is_joined = 1;
    cut->is_good = 1;
    cut->is_empty = ev->txs == 0;
    cs->is_moved = 1;
    return 1;
}

static int on_value(void *ctx, uint64_t view, const struct bft_block *parent,
                    uint64_t *height, uint8_t value[32])
{
    struct vt_cs *cs = cs_bft_owner(ctx);
    struct uni_mine *mine = &cs->mine;
    const struct uni_cut *below;
    const struct uni_cut *cut;

    if (parent->height < uni_root(cs)->height ||
        !uni_cut_need(cs, parent->value)) {
        return 0;
    }
    cut = mine->is_ready ? uni_cut_find(cs, mine->id) : NULL;
    if (cut != NULL && memcmp(mine->parent, parent->value, 32) == 0) {
        *height = cut->height;
        memcpy(value, cut->id, 32);
        uni_say_cut(cs, VT_PEER_ALL, cut, 1);
        uni_trace(cs, "C1 propose", cut->height);
        return 1;
    }
    below = uni_cut_find(cs, parent->value);
    if (mine->join.state == CS_NOT_ASKED) {
        propose(cs, view, below);
    }
    return 0;
}

void uni_order_tick(struct vt_cs *cs)
{
    struct uni_mine *mine = &cs->mine;
    const struct uni_cut *cut =
        mine->is_ready ? uni_cut_find(cs, mine->id) : NULL;

    if (mine->prove.state == CS_REFUSED ||
        cs_is_stale(&cs->box, &mine->prove, UNI_RETRY * cs->opt.tick_ns)) {
        mine->prove.state = CS_NOT_ASKED;
    }
    if (mine->join.state == CS_REFUSED ||
        (cs_is_stale(&cs->box, &mine->join, 4 * UNI_RETRY * cs->opt.tick_ns) &&
         !cs_is_building(&cs->box, &mine->join, mine->parent,
                         bft_notarized(cs->bft)->value))) {
        mine->join.state = CS_NOT_ASKED;
    }
    if (cut != NULL && cut->height > uni_root(cs)->height &&
        bft_leader(cs->bft, bft_view(cs->bft)) == cs->self) {
        uni_say_cut(cs, VT_PEER_ALL, cut, 0);
    }
}

/* ---- C2 to C5: agreeing ---------------------------------------------------
 */

static uint32_t judge_audited(struct vt_cs *cs, struct uni_cut *cut,
                              const struct uni_cut *parent)
{
    size_t count;
    uint32_t verdict = uni_gate_judge(cs, cut, parent, &count);

    if (verdict == VT_GOOD) {
        uni_cut_join(cs, cut, count);
    } else if (verdict == VT_BAD) {
        uni_cut_be_other(cs, cut);
        return cut->is_true ? VT_BAD : VT_LATER;
    }
    return VT_LATER;
}

static uint32_t judge(struct vt_cs *cs, struct uni_cut *cut,
                      const struct uni_cut *parent, uint32_t leader)
{
    uint32_t verdict;
    size_t count;
    int found;

    if (cut->proposer != leader || cut->height != parent->height + 1 ||
        memcmp(cut->parent, parent->id, 32) != 0) {
        return cut->is_true ? VT_BAD : VT_LATER;
    }
    if (!uni_cut_is_lucky(cs, cut)) {
        uni_cut_be_other(cs, cut);
        return cut->is_true ? VT_BAD : VT_LATER;
    }
    verdict = uni_judge_tips(cs, cut, parent, leader);
    if (verdict == VT_BAD) {
        uni_cut_be_other(cs, cut);
        return cut->is_true ? VT_BAD : VT_LATER;
    }
    if (verdict != VT_GOOD) {
        return VT_LATER;
    }
    if (cs->auditors > 0) {
        return judge_audited(cs, cut, parent);
    }
    found = uni_linearise(cs, parent->tips, cut->tips, cut->height, &count);
    if (found < 0) {
        return cut->is_true ? VT_BAD : VT_LATER;
    }
    if (found > 0) {
        uni_cut_join(cs, cut, count);
    }
    return VT_LATER;
}

/* C8: see uni_is_first(). */
static uint32_t judge_first(struct vt_cs *cs, struct uni_cut *cut,
                            const struct uni_cut *parent, uint32_t leader)
{
    size_t count;

    if (!uni_cut_need_proposed(cs, cut->id)) {
        return VT_LATER;
    }
    return cut->is_empty && cut->proposer == leader &&
                   uni_cut_is_lucky(cs, cut) &&
                   (cs->auditors == 0 ||
                    uni_gate_judge(cs, cut, parent, &count) == VT_GOOD) &&
                   memcmp(cut->parent, parent->id, 32) == 0 &&
                   memcmp(cut->tips, parent->tips,
                          cs->n * sizeof cut->tips[0]) == 0
               ? VT_GOOD
               : VT_BAD;
}

static uint32_t on_check(void *ctx, const struct bft_block *block,
                         const struct bft_block *parent)
{
    struct vt_cs *cs = cs_bft_owner(ctx);
    uint32_t leader = bft_leader(cs->bft, block->view);
    const uint8_t *final = uni_final_id(cs, block->height);
    struct uni_cut *cut;

    if (block->height != parent->height + 1) {
        return VT_BAD;
    }
    if (block->height <= uni_root(cs)->height) {
        return final != NULL && memcmp(final, block->value, 32) == 0 ? VT_GOOD
                                                                     : VT_LATER;
    }
    cut = uni_cut_want(cs, block->value, cs_one(leader));
    if (cut == NULL || !uni_cut_need(cs, parent->value)) {
        return VT_LATER;
    }
    if (cut->is_bad) {
        return VT_BAD;
    }
    if (uni_is_first(cs, block->height)) {
        return judge_first(cs, cut, uni_cut_find(cs, parent->value), leader);
    }
    if (!cut->is_told) {
        return VT_LATER;
    }
    if (cut->is_joined) {
        return memcmp(cut->parent, parent->value, 32) == 0 &&
                       cut->proposer == leader
                   ? VT_GOOD
                   : VT_BAD;
    }
    return judge(cs, cut, uni_cut_find(cs, parent->value), leader);
}

/* D2. */
static void on_store(void *ctx, const struct bft_block *block)
{
    struct vt_cs *cs = cs_bft_owner(ctx);
    struct uni_cut *cut = uni_cut_find(cs, block->value);

    if (cut != NULL && !cut->is_stored) { /* else final: the host has it */
        cut->is_stored = 1;
        cs_emit_block(&cs->box, VT_EFF_STORE, 0, cut->id);
    }
}

static void on_final(void *ctx, const struct bft_block *block,
                     struct vt_view proof)
{
    uni_on_final(cs_bft_owner(ctx), block, proof);
}

static void on_notarized(void *ctx, const struct bft_block *block,
                         struct vt_view proof)
{
    struct vt_cs *cs = cs_bft_owner(ctx);
    const struct uni_cut *cut = uni_cut_find(cs, block->value);

    if (cut == NULL || !cut->is_held) {
        return; /* nobody here has its contents */
    }
    if (uni_is_whole(cs)) {
        cs_emit_stage(&cs->box, VT_CS_WITNESSED, block->value, proof);
    }
    cs_emit_stage(&cs->box, VT_CS_NOTARIZED, block->value, proof);
}

/* ---- one step further ---------------------------------------------------- */

/* The leader tells what its block is made from before its disk lets it sign:
 * the block can be made here meanwhile. */
static void expect(struct vt_cs *cs)
{
    const struct bft_block *head = bft_notarized(cs->bft);
    const struct uni_cut *parent = uni_cut_find(cs, head->value);
    uint32_t leader = bft_leader(cs->bft, bft_view(cs->bft));

    if (parent == NULL || !parent->is_good || leader == cs->self ||
        uni_is_first(cs, head->height + 1)) {
        return;
    }
    for (uint32_t i = 0; i < cs->cut_top; i++) {
        struct uni_cut *cut = &cs->cuts[i];

        if (cut->is_used && cut->is_told && cut->teller == leader &&
            !cut->is_joined && !cut->is_bad &&
            cut->join.state == CS_NOT_ASKED &&
            cut->height == head->height + 1) {
            (void)judge(cs, cut, parent, leader);
        }
    }
}

/* A view is over and its cut has no quorum: what that took waits again, since
 * no later leader has to take the same batches. A stored block stays. */
static void give_up(struct vt_cs *cs, struct uni_cut *cut)
{
    cs_emit_block(&cs->box, VT_EFF_REQUEUE, 0, cut->id);
    if (!cut->is_stored) {
        cut->is_held = 0;
        cut->is_joined = 0;
        cut->is_good = 0;
        cut->join.state = CS_NOT_ASKED;
    }
    if (cs->mine.is_ready && memcmp(cs->mine.id, cut->id, 32) == 0) {
        cs->mine.is_ready = 0;
    }
}

static void look_back(struct vt_cs *cs)
{
    const struct bft_block *head = bft_notarized(cs->bft);
    uint64_t view = bft_view(cs->bft);
    int is_mine = bft_leader(cs->bft, view) == cs->self;

    if (cs->seen_view == view) {
        return;
    }
    cs->seen_view = view;
    for (uint32_t i = 0; i < cs->cut_top; i++) {
        struct uni_cut *cut = &cs->cuts[i];

        if (cut->is_used && cut->is_joined && cut->height > head->height &&
            (!is_mine || cut->proposer != cs->self)) {
            give_up(cs, cut);
        }
    }
}

void uni_order_poke(struct vt_cs *cs)
{
    uint64_t view = bft_notarized(cs->bft)->view;

    look_back(cs);

    if (view != cs->notarized_view) {
        cs->notarized_view = view;
        cs->notarized_ns = cs->box.now_ns;
    }
    if (bft_leader(cs->bft, bft_view(cs->bft)) == cs->self) {
        (void)uni_draw_for(cs, bft_notarized(cs->bft)->height + 1);
    }
    cs->is_idle = !has_work(cs);
    bft_idle(cs->bft, (int)cs->is_idle);
    bft_poke(cs->bft);
    expect(cs);
}

/* ---- to effects ---------------------------------------------------------- */

static void on_send(void *ctx, uint32_t to, uint32_t proto, struct vt_view msg)
{
    uni_send(cs_bft_owner(ctx), to, UNI_PROTO_BFT + proto, cs_bft_class(proto),
             msg, NULL);
}

static const struct bft_ops ops = {
    CS_BFT_OPS,
    .store = on_store,
    .send = on_send,
    .value = on_value,
    .check = on_check,
    .final = on_final,
    .notarized = on_notarized,
    .trace = cs_bft_trace,
};

/* ---- its life ------------------------------------------------------------ */

vt_status uni_order_new(struct vt_cs *cs, const struct vt_cs_start *start,
                        struct vt_err *err)
{
    struct bft_config config = {.host = cs->host,
                                .crypto = cs->crypto,
                                .ops = &ops,
                                .role_base = UNI_ROLE_BFT,
                                .order = cs->seats.order,
                                .timeout_ns = cs->opt.timeout_ns,
                                .retransmit_ns = cs->opt.tick_ns};

    if (start->final_height >= cs->start) {
        config.final_proof = start->final_proof;
        config.final_height = start->final_height;
        memcpy(config.final_value, start->final_id, 32);
    } else {
        config.final_height = cs->start - 1;
        memcpy(config.final_value, cs->epoch_parent, 32);
    }
    cs->port = (struct cs_bft_port){.cs = cs,
                                    .box = &cs->box,
                                    .token_mark = UNI_TOKEN_BFT,
                                    .proto_base = UNI_PROTO_BFT,
                                    .timer_base = UNI_TIMER_BFT,
                                    .slot_base = uni_slot_bft(cs),
                                    .slot_last = UINT64_MAX};
    return cs_bft_open(&cs->port, &config, start, &cs->bft, err);
}
