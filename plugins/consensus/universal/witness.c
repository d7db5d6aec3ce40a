/* SPDX-License-Identifier: Apache-2.0
 *
 * witness.c - W1 to W5: a member's word under the batches of others. It says
 * that the batch is on its disk, that every signature inside was checked, and
 * the same of all batches below it in the lane.
 */
#include "inside.h"

#define LATE_WAITS 4u /* of witness_wait, that cuts may leave a batch out */

/* ---- what was said ------------------------------------------------------- */

const struct uni_said *uni_said(const struct vt_cs *cs, uint32_t lane,
                                uint32_t seq)
{
    const struct uni_said *said = &cs->lanes[lane].said[seq % UNI_RING];

    return seq > 0 && said->seq == seq ? said : NULL;
}

/* A word for a batch above says the same, and after it none is signed here for
 * one below: a batch may come late to who learned from others that it is good.
 */
static int is_covered(const struct vt_cs *cs, const struct uni_batch *batch)
{
    uint32_t above = 1;

    if (uni_said(cs, batch->lane, batch->seq) != NULL) {
        return 0; /* before a restart: that word is given again */
    }
    while (above < UNI_RING &&
           uni_said(cs, batch->lane, batch->seq + above) == NULL) {
        above++;
    }
    return above < UNI_RING;
}

void uni_say(struct vt_cs *cs, struct uni_batch *batch)
{
    struct uni_said *said = &cs->lanes[batch->lane].said[batch->seq % UNI_RING];
    int covered = is_covered(cs, batch);

    said->seq = batch->seq;
    memcpy(said->id, batch->id, 32);
    batch->is_said = 1;
    cs->is_moved = 1;
    if (uni_rule_keeps_batch()) { /* W5 */
        cs_emit_block(&cs->box, VT_EFF_STORE, 0, batch->id);
        uni_save_said(cs, batch->lane, said);
    }
    if (!covered) {
        uni_sign(cs, batch);
    }
}

/* ---- the rules ----------------------------------------------------------- */

/* W3. with_checked: it is enough to be about to say the word for the parent;
 * and what a cut takes needs no link to what is final, as nothing between is
 * taken with it. An author that crashed may have shown what it forgot. */
static int has_parent(const struct vt_cs *cs, const struct uni_batch *batch,
                      int with_checked)
{
    const struct uni_tip *tips = uni_final_tips(cs);
    const struct uni_tip *tip = &tips[batch->lane];
    const struct uni_batch *below = uni_batch_find(cs, batch->parent);

    if (batch->seq == tip->seq + 1) {
        return (with_checked && uni_is_whole(cs)) ||
               memcmp(batch->parent, tip->seq == 0 ? cs->epoch_parent : tip->id,
                      32) == 0;
    }
    if (below == NULL || below->lane != batch->lane ||
        below->seq + 1 != batch->seq) {
        return 0;
    }
    return (int)(!uni_rule_needs_parent()
                     ? below->is_held
                     : below->is_said | below->is_sure |
                           (with_checked ? below->is_checked : 0));
}

/* A lane whose own shard does not answer may be helped by others, but not use
 * up their time. */
static int may_help(struct vt_cs *cs, const struct uni_batch *batch)
{
    struct uni_lane *lane = &cs->lanes[batch->lane];
    uint64_t each_ns = UNI_OUTSIDE_EACH * cs->opt.witness_ns;

    if (cs_has(uni_witnesses(&cs->seats, batch->lane, 0), cs->self) ||
        uni_said(cs, batch->lane, batch->seq) != NULL) {
        return 1;
    }
    while (lane->budget < UNI_OUTSIDE_MAX &&
           cs->box.now_ns - lane->budget_ns >= each_ns) {
        lane->budget++;
        lane->budget_ns += each_ns;
    }
    if (lane->budget == UNI_OUTSIDE_MAX) {
        lane->budget_ns = cs->box.now_ns;
    }
    return lane->budget > 0;
}

static int is_ready(const struct vt_cs *cs, const struct uni_batch *batch)
{
    const struct uni_said *said = uni_said(cs, batch->lane, batch->seq);

    return uni_is_member(cs) && batch->is_asked &&
           (batch->is_signed || uni_is_whole(cs)) && batch->is_learned &&
           batch->is_held && !batch->is_bad && !batch->is_said &&
           !cs->lanes[batch->lane].is_closed &&
           uni_is_near(cs, batch->lane, batch->seq) &&
           (said == NULL || memcmp(said->id, batch->id, 32) == 0) && /* W2 */
           has_parent(cs, batch, 1);
}

/* Words make everybody check a batch that was vouched for, so they also wait
 * while cuts keep coming. No batch is late before the one below it. */
int uni_is_late(struct vt_cs *cs, const struct uni_batch *batch)
{
    uint64_t since_ns = batch->checked_ns;
    uint64_t latest_ns = since_ns + LATE_WAITS * cs->opt.witness_ns;

    if (!batch->is_checked) {
        return 0;
    }
    if (!cs->is_vouching) {
        return cs->box.now_ns - since_ns >= cs->opt.tick_ns / 2;
    }
    since_ns = cs->notarized_ns > since_ns ? cs->notarized_ns : since_ns;
    since_ns = since_ns < latest_ns ? since_ns : latest_ns;
    return uni_is_due(cs, since_ns + cs->opt.witness_ns / 2);
}

/* With one shard a cut says more than words, and mostly sooner: they are for
 * batches that none has taken up for a while. */
static int is_wanted(struct vt_cs *cs, struct uni_batch *batch)
{
    if (!uni_is_whole(cs)) {
        return 1;
    }
    if (!batch->is_checked) {
        batch->is_checked = 1;
        batch->checked_ns = cs->box.now_ns;
        cs->is_moved = 1;
    }
    return uni_is_late(cs, batch) && batch->is_signed &&
           has_parent(cs, batch, 0);
}

void uni_witness(struct vt_cs *cs, struct uni_batch *batch)
{
    if (!is_ready(cs, batch) || !may_help(cs, batch) ||
        !uni_batch_is_good(cs, batch) || !is_wanted(cs, batch)) {
        return;
    }
    /* W4: a word can convict its signer, so it never rests on vouches. */
    if (batch->is_vouched && !batch->is_valid) {
        uni_batch_look(cs, batch);
        return;
    }
    if (!cs_has(uni_witnesses(&cs->seats, batch->lane, 0), cs->self)) {
        cs->lanes[batch->lane].budget--;
    }
    uni_say(cs, batch);
}

/* ---- saying it ----------------------------------------------------------- */

static void send_word(struct vt_cs *cs, const struct uni_batch *batch)
{
    struct uni_word word = {
        .lane = batch->lane, .seq = batch->seq, .sig = batch->word};

    memcpy(word.id, batch->id, 32);
    uni_send_word(cs, batch->lane, UNI_PROTO_WITNESS, VT_SEND_VOTE, &word,
                  NULL);
}

void uni_on_signed(struct vt_cs *cs, const struct vt_ev_done *ev)
{
    for (uint32_t i = 0; i < cs->batch_top; i++) {
        struct uni_batch *batch = &cs->batches[i];

        if (!batch->is_used || !cs_answered(&batch->sign, ev)) {
            continue;
        }
        cs_take_sig(ev, &batch->word);
        if (batch->lane == cs->self) {
            uni_author_signed(cs, batch);
        } else {
            cs->counted++;
            send_word(cs, batch);
            uni_trace_lane(cs, "W5 witness", batch->lane, batch->seq);
        }
        return;
    }
}

/* ---- being asked --------------------------------------------------------- */

static void check_author(struct vt_cs *cs, struct uni_batch *batch,
                         uint32_t from, const struct uni_word *word)
{
    if (!batch->is_signed && batch->check.state == CS_NOT_ASKED) {
        batch->sig = word->sig;
        batch->teller = from;
        uni_verify_word(cs, &batch->check, word->lane, word);
    }
}

/* Is another batch with this number known here? */
static int is_doubled(const struct vt_cs *cs, const struct uni_word *word)
{
    for (uint32_t i = 0; i < cs->batch_top; i++) {
        if (uni_is_rival(&cs->batches[i], word->lane, word->seq, word->id)) {
            return 1;
        }
    }
    return 0;
}

/* E5: who has one of two batches is told of the other. */
static void on_brought(struct vt_cs *cs, uint32_t from,
                       const struct uni_word *word)
{
    struct uni_batch *batch = NULL;

    if (is_doubled(cs, word)) {
        batch = uni_batch_add(cs, word->id, word->lane, word->seq);
    }
    if (batch != NULL) {
        cs_add(&batch->holders, from);
        check_author(cs, batch, from, word);
    }
}

void uni_on_show(struct vt_cs *cs, const struct vt_ev_recv *ev)
{
    struct uni_batch *batch;
    uint32_t seq;
    uint8_t id[32];

    if (!uni_is_whole(cs) || !uni_get_core(ev->msg, &seq, id) ||
        !ev->has_attach || memcmp(ev->attach, id, 32) != 0) {
        uni_penalize(cs, ev->from, "malformed SHOW");
        return;
    }
    batch = uni_batch_add_own(cs, id, ev->from, seq);
    if (batch != NULL) { /* else final already, far ahead, or one too many */
        batch->is_asked = 1;
        cs_add(&batch->vouchers, ev->from); /* V2 */
        uni_batch_fetch(cs, batch, cs_one(ev->from));
        cs->is_moved = 1;
    }
}

void uni_on_batch(struct vt_cs *cs, const struct vt_ev_recv *ev)
{
    struct uni_word word;
    struct uni_batch *batch;

    if (!uni_get_word(&cs->seats, ev->msg, &word) ||
        (word.lane != ev->from && !uni_is_whole(cs))) {
        uni_penalize(cs, ev->from, "malformed BATCH");
        return;
    }
    if (word.lane != ev->from) {
        on_brought(cs, ev->from, &word);
        return;
    }
    batch = uni_batch_add_own(cs, word.id, word.lane, word.seq);
    if (batch == NULL) {
        return; /* final already, far ahead, or one too many */
    }
    batch->level = word.level > batch->level ? word.level : batch->level;
    if (cs_has(uni_witnesses(&cs->seats, batch->lane, batch->level),
               cs->self)) {
        batch->is_asked = 1;
    }
    cs_add(&batch->holders, ev->from);
    if (uni_is_whole(cs) ||
        (ev->has_attach && memcmp(ev->attach, word.id, 32) == 0)) {
        uni_batch_fetch(cs, batch, cs_nobody());
    }
    if (batch->word.len > 0) {
        send_word(cs, batch); /* it was lost, or its author was */
    } else {
        check_author(cs, batch, ev->from, &word);
    }
    cs->is_moved = 1;
}

static void word_of_author(const struct uni_batch *batch, struct uni_word *out)
{
    memset(out, 0, sizeof *out);
    out->lane = batch->lane;
    out->seq = batch->seq;
    memcpy(out->id, batch->id, 32);
    out->sig = batch->sig;
}

/* Two batches with one number: evidence, and the lane is closed here. */
static void look_for_double(struct vt_cs *cs, const struct uni_batch *batch)
{
    for (uint32_t i = 0; i < cs->batch_top; i++) {
        const struct uni_batch *other = &cs->batches[i];
        struct uni_word a;
        struct uni_word b;

        if (other->is_signed && other->sig.len > 0 &&
            uni_is_rival(other, batch->lane, batch->seq, batch->id)) {
            word_of_author(other, &a);
            word_of_author(batch, &b);
            uni_accuse(cs, batch->lane, &a, &b);
        }
    }
}

void uni_tell_rivals(struct vt_cs *cs, const struct uni_batch *batch)
{
    for (uint32_t i = 0; i < cs->batch_top; i++) {
        struct uni_batch *other = &cs->batches[i];
        struct uni_word word;

        if (other->is_signed && other->sig.len > 0 && !other->is_spread &&
            uni_is_rival(other, batch->lane, batch->seq, batch->id)) {
            other->is_spread = 1;
            word_of_author(other, &word);
            uni_send_word(cs, VT_PEER_ALL, UNI_PROTO_BATCH, VT_SEND_CERT, &word,
                          NULL);
        }
    }
}

static void conclude(struct vt_cs *cs, struct uni_batch *batch, int is_good)
{
    batch->check.state = CS_NOT_ASKED;
    cs->is_moved = 1;
    if (is_good) {
        batch->is_signed = 1;
        look_for_double(cs, batch);
        uni_batch_fetch(cs, batch, cs_one(batch->lane));
        return;
    }
    memset(&batch->sig, 0, sizeof batch->sig);
    uni_penalize(cs, batch->teller, "a batch with a bad signature");
    if (!batch->is_sure && !batch->is_asked) {
        uni_batch_drop(cs, batch);
    }
}

int uni_witness_verified(struct vt_cs *cs, const struct vt_ev_done *ev)
{
    for (uint32_t i = 0; i < cs->batch_top; i++) {
        struct uni_batch *batch = &cs->batches[i];

        if (batch->is_used && batch->check.state == CS_ASKED &&
            batch->check.token == ev->token) {
            if (ev->status != VT_OK || ev->data.len == 0) {
                batch->check.state = CS_NOT_ASKED; /* it is said again */
            } else {
                conclude(cs, batch, ev->data.ptr[0] == VT_GOOD);
            }
            return 1;
        }
    }
    return 0;
}
