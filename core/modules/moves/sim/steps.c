/* SPDX-License-Identifier: Apache-2.0
 *
 * steps.c - the cross-chain transfers that simulated users send. They relay
 * their proofs as `vtchain move finish` does, and so race the validators.
 */
#include "modules/moves/moves.h"

#include "chain/attest.h"
#include "modules/bank/schema.h"
#include "modules/moves/origin.h"
#include "modules/moves/sim/model.h"
#include "sim/parts.h"

#define DRAIN_DEADLINE_MS 30000u
#define UNAIDED_MS 120000u /* for a refund, after the deadline */
#define POLL_MS 100u
#define POLLS_MAX 100u
#define CLOSED_RELAYS_MAX 6u /* of one step, in each direction */

/* ---- relaying ------------------------------------------------------------ */

/* What a proof about `from` needs, so that `to` accepts it. */
struct need {
    struct vt_lsim_chain *from, *to;
    uint64_t height, after_ms;
};

/* Returns a reference to a state that meets the need, or NULL. */
static struct vt_state *attested_state(const struct need *n, uint64_t *height)
{
    for (uint32_t i = 0; i < n->from->nodes; i++) {
        const struct vt_chain *node = vt_lsim_node(n->from, i);
        struct vt_state *state =
            node == NULL ? NULL : vt_attest_shown_to(node, NULL, height);
        struct vt_vouched vouched;

        if (state != NULL && *height >= n->height &&
            vt_vouched_load(n->to->store, &n->from->id,
                            *height % VT_VOUCHED_MAX, &vouched) &&
            vouched.height == *height && vouched.time_ms > n->after_ms) {
            return state;
        }
        vt_state_unref(state);
    }
    return NULL;
}

static int await_attestation(const struct need *n)
{
    for (uint32_t i = 0; i < POLLS_MAX; i++) {
        uint64_t height = 0;
        struct vt_state *state = attested_state(n, &height);

        vt_state_unref(state);
        if (state != NULL) {
            return 1;
        }
        if (!vt_lsim_wait(n->to, POLL_MS)) {
            break;
        }
    }
    return 0;
}

static void ask_for_attestation(const struct need *n)
{
    const struct vt_tx_move p = {.act = VT_MOVE_SHOW, .chain = n->to->id};

    (void)vt_lsim_send(n->from, VT_GRACE, VT_TX_MOVE, &p);
}

static void post_proof(const struct need *n, enum vt_move_act act,
                       uint64_t number)
{
    struct vt_tx_move p = {.act = act, .chain = n->from->id, .number = number};
    struct vt_state *state = attested_state(n, &p.height);
    struct vt_buf proof = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    struct vt_hash key;

    vt_moved_arrived_key(&n->to->id, number, &key);
    if (state != NULL) {
        if (act == VT_MOVE_CLAIM) {
            vt_moved_claim_key(state, &n->to->id, number, &key);
        }
        (void)vt_state_prove(state, VT_LEDGER_LOG, &key, &proof);
        vt_state_unref(state);
        p.proof = vt_buf_view(&proof);
        vt_lsim_post(n->to, VT_GRACE, VT_TX_MOVE, &p);
    }
    vt_buf_fini(&proof);
}

/* Returns the newest open move between the two chains, or NULL. */
static const struct vt_lsim_move *newest_open(struct vt_lsim_chain *from,
                                              const struct vt_lsim_chain *to)
{
    const struct vt_lsim_moves *m = vt_lsim_moves_of(from);

    for (uint32_t i = m->count; i-- > 0;) {
        if (m->moves[i].is_open && m->moves[i].to_chain == to) {
            return &m->moves[i];
        }
    }
    return NULL;
}

void vt_lsim_claim_sent(struct vt_lsim_chain *from, struct vt_lsim_chain *to)
{
    const struct vt_lsim_move *newest = newest_open(from, to);
    const struct vt_lsim_moves *m = vt_lsim_moves_of(from);
    struct need n = {.from = from, .to = to};

    if (newest == NULL || from->is_closed || to->is_closed) {
        return;
    }
    n.height = newest->height;
    if (await_attestation(&n)) {
        for (const struct vt_lsim_move *v = m->moves; v <= newest; v++) {
            if (v->is_open && v->to_chain == to) {
                post_proof(&n, VT_MOVE_CLAIM, v->number);
            }
        }
        vt_lsim_settle(to);
    }
}

uint32_t vt_lsim_relay_controls(struct vt_lsim_chain *from,
                                struct vt_lsim_chain *to,
                                const struct vt_hash *asset)
{
    const struct need n = {.from = from, .to = to, .height = from->height + 1};
    struct vt_tx_controls_sync p = {.chain = from->id, .asset = *asset};
    struct vt_buf controls = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    struct vt_buf entry = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    struct vt_buf keys = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    struct vt_buf approval = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    uint32_t code = VT_LSIM_NO_OUTCOME;
    struct vt_state *state;
    struct vt_hash key;

    if (to->is_closed) {
        return code;
    }
    ask_for_attestation(&n);
    if (await_attestation(&n) &&
        (state = attested_state(&n, &p.height)) != NULL) {
        vt_asset_key(asset, &key);
        (void)vt_state_prove(state, VT_LEDGER_ASSET, &key, &entry);
        vt_asset_controls_key(asset, &key);
        (void)vt_state_prove(state, VT_LEDGER_LOG, &key, &controls);
        (void)vt_officer_keys_prove(state, asset, &keys);
        vt_destination_key(asset, &to->id, &key);
        (void)vt_state_prove(state, VT_LEDGER_LOG, &key, &approval);
        vt_state_unref(state);
        p.asset_proof = vt_buf_view(&entry);
        p.controls_proof = vt_buf_view(&controls);
        p.key_proofs = vt_buf_view(&keys);
        p.destination_proof = vt_buf_view(&approval);
        code = vt_lsim_send(to, VT_GRACE, VT_TX_CONTROLS_SYNC, &p);
    }
    vt_buf_fini(&controls);
    vt_buf_fini(&entry);
    vt_buf_fini(&keys);
    vt_buf_fini(&approval);
    return code;
}

/* Asks for the refund of every open move, also before its deadline. */
static void refund_all(struct vt_lsim_chain *from, struct vt_lsim_chain *to)
{
    const struct vt_lsim_moves *m = vt_lsim_moves_of(from);
    struct need n = {.from = to, .to = from, .height = to->height + 1};

    if (newest_open(from, to) == NULL || from->is_closed || to->is_closed) {
        return;
    }
    ask_for_attestation(&n);
    if (await_attestation(&n)) {
        for (uint32_t i = 0; i < m->count; i++) {
            if (m->moves[i].is_open && m->moves[i].to_chain == to) {
                post_proof(&n, VT_MOVE_RETURN, m->moves[i].number);
            }
        }
        vt_lsim_settle(from);
    }
}

/* Waits until the validators have ended every transfer in this direction. */
static void await_validators(struct vt_lsim_chain *from,
                             struct vt_lsim_chain *to)
{
    const struct vt_lsim_moves *m = vt_lsim_moves_of(from);
    uint64_t end_ms = vt_lsim_now_ms(from);

    for (uint32_t i = 0; i < m->count; i++) {
        end_ms = m->moves[i].until_ms > end_ms ? m->moves[i].until_ms : end_ms;
    }
    while (newest_open(from, to) != NULL && !from->is_closed &&
           !to->is_closed && vt_lsim_now_ms(from) < end_ms + UNAIDED_MS &&
           vt_lsim_wait(from, POLL_MS)) {
    }
}

/* ---- generators ---------------------------------------------------------- */

static void move(struct vt_lsim_chain *from, struct vt_lsim_chain *to,
                 enum vt_move_act act, struct vt_address recipient)
{
    const struct vt_tx_move p = {.act = act,
                                 .chain = to->id,
                                 .to = recipient,
                                 .asset = vt_lsim_asset(from, "asset"),
                                 .amount = vt_lsim_amount(from, "amount"),
                                 .until_ms = vt_lsim_now_ms(from) +
                                             vt_lsim_number(from, "ms")};

    if (vt_lsim_offer(from, vt_lsim_user(from, "by"), VT_TX_MOVE, &p) ==
        VT_TX_DONE) {
        vt_lsim_claim_sent(from, to);
    }
}

static void move_in(struct vt_lsim_chain *c)
{
    move(c->parent, c, VT_MOVE_SEND, vt_lsim_address(c, "to"));
}

static void move_to_any_key(struct vt_lsim_chain *c)
{
    move(c->parent, c, VT_MOVE_SEND_ANY_KEY, vt_lsim_address(c, "to"));
}

static void move_out(struct vt_lsim_chain *c)
{
    move(c, c->parent, VT_MOVE_SEND, vt_lsim_address(c, "to"));
}

static void move_in_to_any_address(struct vt_lsim_chain *c)
{
    move(c->parent, c, VT_MOVE_SEND, vt_lsim_any_address(c, "to"));
}

static void move_out_to_any_address(struct vt_lsim_chain *c)
{
    move(c, c->parent, VT_MOVE_SEND, vt_lsim_any_address(c->parent, "to"));
}

/* Returns NULL if there is no other subchain. */
static struct vt_lsim_chain *sibling_of(struct vt_lsim_chain *c)
{
    return vt_lsim_chain_at(c, c == vt_lsim_chain_at(c, 1) ? 2 : 1);
}

/* To the other subchain in two legs, as under rule version 3. */
static void move_across(struct vt_lsim_chain *c)
{
    struct vt_lsim_chain *sibling = sibling_of(c);
    const enum vt_lsim_actor by = vt_lsim_user(c, "by");
    struct vt_tx_move p = {.act = VT_MOVE_SEND,
                           .chain = c->parent->id,
                           .to = c->actors[by],
                           .asset = vt_lsim_asset(c, "asset"),
                           .amount = vt_lsim_amount(c, "amount"),
                           .until_ms =
                               vt_lsim_now_ms(c) + vt_lsim_number(c, "ms")};
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, &p.asset);

    if (sibling == NULL || asset == NULL ||
        vt_lsim_send(c, by, VT_TX_MOVE, &p) != VT_TX_DONE) {
        return;
    }
    vt_lsim_claim_sent(c, c->parent);
    p.chain = sibling->id;
    p.to = vt_lsim_address(c, "to");
    if (asset->origin != NULL) {
        p.asset = asset->origin->id;
    } else {
        vt_moved_asset(&c->id, &asset->id, &p.asset);
    }
    if (vt_lsim_offer(c->parent, by, VT_TX_MOVE, &p) == VT_TX_DONE) {
        vt_lsim_claim_sent(c->parent, sibling);
    }
}

/* The same in one transaction. Without another subchain, it is refused. */
static void move_onward(struct vt_lsim_chain *c)
{
    const struct vt_lsim_chain *next =
        sibling_of(c) != NULL ? sibling_of(c) : c;
    const struct vt_tx_move_onward p = {.parent = c->parent->id,
                                        .chain = next->id,
                                        .name = vt_view_str(next->name),
                                        .to = vt_lsim_address(c, "to"),
                                        .asset = vt_lsim_asset(c, "asset"),
                                        .amount = vt_lsim_amount(c, "amount"),
                                        .until_ms = vt_lsim_now_ms(c) +
                                                    vt_lsim_number(c, "ms")};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_MOVE_ONWARD, &p);
}

/* A subchain that knows its parent refuses this. */
static void move_directly(struct vt_lsim_chain *c)
{
    struct vt_hash parent;

    if (sibling_of(c) != NULL &&
        vt_fact_get(c->store->parent, VT_FACT_PARENT, NULL, &parent)) {
        move(c, sibling_of(c), VT_MOVE_SEND, vt_lsim_address(c, "to"));
    }
}

static void ask_refunds(struct vt_lsim_chain *c)
{
    vt_lsim_settle(c); /* A move may be on its way into a block. */
    refund_all(c, c->parent);
    refund_all(c->parent, c);
}

/* Claims the first move again, or one that was never sent. */
static void claim_again(struct vt_lsim_chain *c)
{
    const struct need in = {.from = c->parent, .to = c};
    const struct need out = {.from = c, .to = c->parent};

    post_proof(&in, VT_MOVE_CLAIM, 0);
    post_proof(&out, VT_MOVE_CLAIM, 0);
}

/* Claims the newest moves that have arrived or were refunded, or asks for their
 * refund, with a fresh proof. */
static void relay_closed(struct vt_lsim_chain *from, struct vt_lsim_chain *to,
                         enum vt_move_act act)
{
    const struct vt_lsim_moves *m = vt_lsim_moves_of(from);
    struct need n = {.from = act == VT_MOVE_CLAIM ? from : to,
                     .to = act == VT_MOVE_CLAIM ? to : from};
    uint32_t count = 0;

    n.height = n.from->height + 1;
    for (uint32_t i = m->count; i-- > 0 && count < CLOSED_RELAYS_MAX;) {
        if (m->moves[i].is_open || m->moves[i].to_chain != to) {
            continue;
        }
        if (count++ == 0) {
            ask_for_attestation(&n);
            (void)await_attestation(&n);
        }
        post_proof(&n, act, m->moves[i].number);
    }
    vt_lsim_settle(n.to);
}

/* Only a claim before the deadline, or a refund after it, could pay twice. */
static void repeat_moves(struct vt_lsim_chain *c)
{
    relay_closed(c->parent, c, VT_MOVE_CLAIM);
    relay_closed(c, c->parent, VT_MOVE_CLAIM);
    (void)vt_lsim_wait(c, vt_lsim_number(c, "ms"));
    relay_closed(c->parent, c, VT_MOVE_RETURN);
    relay_closed(c, c->parent, VT_MOVE_RETURN);
}

/* The faults are over before the last request, so one must be answered. */
static int is_attested_on_request(struct vt_lsim_chain *c)
{
    struct need n = {.from = c, .to = c->parent};

    for (uint32_t i = 0; i < 4; i++) {
        n.height = c->height + 1;
        ask_for_attestation(&n);
        if (c->is_closed || await_attestation(&n)) {
            return 1;
        }
    }
    return 0;
}

static void expect_attestation(struct vt_lsim_chain *c)
{
    for (uint32_t i = 0; i < vt_lsim_number(c, "times"); i++) {
        if (!is_attested_on_request(c)) {
            vt_lsim_violation(c,
                              "attestations stall: %s does not learn the state "
                              "of %s after four requests",
                              c->parent->name, c->name);
            return;
        }
    }
}

static void forge_attestation(struct vt_lsim_chain *c)
{
    const struct vt_tx_move p = {
        .act = VT_MOVE_VOUCH, .chain = c->id, .height = c->height + 1};

    if (vt_lsim_offer(c->parent, vt_lsim_user(c, "by"), VT_TX_MOVE, &p) ==
        VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: a user attested %s", c->name);
    }
}

#define TERMS " amount:amount ms:30000|30000|3000|300"
const struct vt_lsim_generator vt_move_generators[] = {
    {"move-in", "by:user to:user asset:parent-asset" TERMS, move_in,
     VT_ON_SUBCHAIN, 0},
    {"move-out", "by:user to:user asset:asset" TERMS, move_out, VT_ON_SUBCHAIN,
     0},
    {"move-across", "by:user to:user asset:asset" TERMS, move_across,
     VT_ON_SUBCHAIN, 1},
    {"move-directly", "by:user to:user asset:asset" TERMS, move_directly,
     VT_ON_SUBCHAIN, 3},
    {"move-to-any-key", "by:user to:user asset:parent-asset" TERMS,
     move_to_any_key, VT_ON_SUBCHAIN, 3},
    {"move-in-to-address",
     "by:user to:" VT_LSIM_ANY_ADDRESS " asset:parent-asset" TERMS,
     move_in_to_any_address, VT_ON_SUBCHAIN, 2},
    {"move-out-to-address",
     "by:user to:" VT_LSIM_ANY_ADDRESS " asset:asset" TERMS,
     move_out_to_any_address, VT_ON_SUBCHAIN, 2},
    {"ask-refunds", "", ask_refunds, VT_ON_SUBCHAIN, 3},
    {"claim-again", "", claim_again, VT_ON_SUBCHAIN, 3},
    {"repeat-moves", "ms:0|3000", repeat_moves, VT_ON_SUBCHAIN, 3},
    {"expect-attestation", "times:1|1|1|60", expect_attestation, VT_ON_SUBCHAIN,
     3},
    {"forge-attestation", "by:user", forge_attestation, VT_ON_SUBCHAIN, 6},
    {0}};
const struct vt_lsim_generator vt_move_onward_generators[] = {
    {"move-onward", "by:user to:user asset:asset" TERMS, move_onward,
     VT_ON_SUBCHAIN, 1},
    {0}};

/* ---- the drain ----------------------------------------------------------- */

/* The users trust all their keys. */
static void send_home(struct vt_lsim_chain *from, struct vt_lsim_chain *to)
{
    for (uint32_t i = 0; i < from->asset_count * VT_LSIM_USERS; i++) {
        const struct vt_lsim_asset *a = &from->assets[i / VT_LSIM_USERS];
        const enum vt_lsim_actor user = i % VT_LSIM_USERS;
        const struct vt_tx_move p = {
            .act = VT_MOVE_SEND_ANY_KEY,
            .chain = to->id,
            .to = from->actors[user],
            .asset = a->id,
            .amount = {vt_lsim_balance(from, &from->actors[user], &a->id), 0},
            .until_ms = vt_lsim_now_ms(from) + DRAIN_DEADLINE_MS};

        if (a->origin != NULL && a->origin->chain == to && p.amount.lo > 0) {
            vt_lsim_post(from, user, VT_TX_MOVE, &p);
        }
    }
    vt_lsim_settle(from);
}

/* Only under older rules does a user relay proofs, so a transfer that the
 * validators miss is stranded. */
static void drain_towards(struct vt_lsim_chain *from, struct vt_lsim_chain *to)
{
    vt_lsim_refresh(from);
    send_home(from, to);
    if (vt_rules_version(from->rules) >= VT_RULES_RELAYS) {
        await_validators(from, to);
    } else if (newest_open(from, to) != NULL) {
        vt_lsim_claim_sent(from, to);
        (void)vt_lsim_wait(from, DRAIN_DEADLINE_MS);
        refund_all(from, to);
    }
}

void vt_lsim_moves_drain(struct vt_lsim_chain *c)
{
    if (c->parent != NULL) {
        drain_towards(c->parent, c);
        drain_towards(c, c->parent);
    } else {
        vt_lsim_exit_drain(c);
    }
}
