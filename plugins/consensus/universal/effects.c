/* SPDX-License-Identifier: Apache-2.0
 *
 * effects.c - how this engine's effects leave, and its trace for people.
 */
#include "inside.h"

void uni_persist(struct vt_cs *cs, uint64_t slot, struct vt_view bytes)
{
    if (uni_is_member(cs)) { /* an observer promises nothing */
        cs_emit_persist(&cs->box, slot, bytes);
    }
}

void uni_send(struct vt_cs *cs, uint32_t to, uint32_t proto, uint32_t klass,
              struct vt_view msg, const uint8_t *attach)
{
    /* what is said was signed after its records were durable */
    struct vt_eff_send e = {.h.flags = VT_EFF_EARLY,
                            .to = to,
                            .proto = proto,
                            .klass = klass,
                            .msg = msg};

    if (uni_is_member(cs) && to != cs->self) {
        cs_emit_send(&cs->box, &e, attach);
    }
}

void uni_send_word(struct vt_cs *cs, uint32_t to, uint32_t proto,
                   uint32_t klass, const struct uni_word *word,
                   const uint8_t *attach)
{
    uint8_t bytes[UNI_WORD_MAX];
    struct cs_wr wr;

    cs_wr_init(&wr, bytes, sizeof bytes);
    uni_put_word(&wr, word);
    uni_send(cs, to, proto, klass, cs_wr_view(&wr), attach);
}

void uni_penalize(struct vt_cs *cs, uint32_t peer, const char *why)
{
    if (peer < cs->n) {
        cs_emit_penalty(&cs->box, peer, why);
    }
}

void uni_sync(struct vt_cs *cs, uint64_t height)
{
    if (height > uni_root(cs)->height &&
        cs_emit_sync(&cs->box, &cs->sync_ns, UNI_RETRY * cs->opt.tick_ns,
                     height)) {
        uni_trace(cs, "C6 behind", height);
    }
}

int uni_is_due(struct vt_cs *cs, uint64_t at_ns)
{
    if (at_ns == 0) {
        return 0;
    }
    if (cs->box.now_ns < at_ns) {
        cs_timer_want(&cs->timers[UNI_TIMER_PACE], at_ns);
        return 0;
    }
    return 1;
}

void uni_sign(struct vt_cs *cs, struct uni_batch *batch)
{
    uint8_t core[UNI_CORE_LEN];
    struct vt_eff_sign e = {.role = UNI_ROLE_WITNESS + batch->lane,
                            .major = batch->seq};
    struct cs_wr wr;

    cs_wr_init(&wr, core, sizeof core);
    uni_put_core(&wr, batch->seq, batch->id);
    e.msg = cs_wr_view(&wr);
    cs_emit_sign(&cs->box, &batch->sign, &e);
}

void uni_verify_word(struct vt_cs *cs, struct cs_ask *ask, uint32_t member,
                     const struct uni_word *word)
{
    uint8_t core[UNI_CORE_LEN];
    struct vt_verify_item item = {.member = member,
                                  .role = UNI_ROLE_WITNESS + word->lane};
    struct cs_wr wr;

    cs_wr_init(&wr, core, sizeof core);
    uni_put_core(&wr, word->seq, word->id);
    item.msg = cs_wr_view(&wr);
    item.sig = cs_view(word->sig.bytes, word->sig.len);
    cs_emit_verify(&cs->box, cs_ask(&cs->box, ask), &item, 1);
}

void uni_tell_lanes(struct vt_cs *cs)
{
    uint8_t bytes[4 * CS_MEMBERS_MAX];
    struct vt_eff_lanes e = {.lane_wait_ns = cs->opt.lane_wait_ns,
                             .shards = cs->seats.shards};
    struct cs_wr wr;

    cs_wr_init(&wr, bytes, sizeof bytes);
    for (uint32_t m = 0; m < cs->n; m++) {
        cs_put_u16(&wr, cs->seats.shard_of[m]);
        cs_put_u16(&wr, cs->seats.lane_of[m]);
    }
    e.seats = cs_wr_view(&wr);
    e.h = CS_HEAD(struct vt_eff_lanes, seats, VT_EFF_LANES, 0);
    cs_outbox_put(&cs->box, &e.h);
}

/* ---- for people ---------------------------------------------------------- */

void uni_trace(struct vt_cs *cs, const char *what, uint64_t number)
{
    cs_emit_trace_pair(&cs->box, what, "height", number, "final",
                       uni_root(cs)->height);
}

void uni_trace_lane(struct vt_cs *cs, const char *what, uint32_t lane,
                    uint32_t seq)
{
    cs_emit_trace_pair(&cs->box, what, "lane", lane, "seq", seq);
}

void uni_trace_seat(struct vt_cs *cs)
{
    if (uni_is_member(cs)) {
        cs_emit_trace_pair(&cs->box, "S1 seat", "shard",
                           cs->seats.shard_of[cs->self], "of",
                           cs->seats.shards);
    }
}

void uni_halt(struct vt_cs *cs, const char *why, uint64_t height)
{
    cs_emit_halt(&cs->box, &cs->is_halted, why, height);
}
