/* SPDX-License-Identifier: Apache-2.0
 *
 * decisions.c - a subchain's validators relay decisions in both directions.
 * They bring the parent's only when the subchain has work, which closes its
 * gate (mempool/gate.c). The parent cannot know that it lacks any of theirs, so
 * they take those there at once.
 */
#include "chain/duties/duties.h"

#include "base/bytes.h"
#include "ledger/rules.h"

#define VOTE_BYTES_MAX 16384u
#define RETRY_NS (200 * VT_MS)
#define WAKE_PEERS_NS (1000 * VT_MS)
/* Timers run in any block, so the chain keeps up for so long before one. */
#define TIMER_LEAD_MS 5000
#define TIMER_WAIT_MAX_MS 86400000
/* A main chain that cannot reach its peers holds up its subchains for so long
 * after its start or its last block. */
#define START_PATIENCE_NS (5000 * VT_MS)

static uint64_t vote_room(const struct vt_duties *duties)
{
    const struct vt_epoch *epoch = duties->epochs->current;
    const uint64_t all =
        vt_epoch_tx_max(epoch, &(struct vt_tx){.kind = VT_TX_RELAY});
    const uint64_t envelope = vt_epoch_envelope_max(epoch);
    const uint64_t room = all > envelope ? all - envelope : 0;

    return room < VOTE_BYTES_MAX ? room : VOTE_BYTES_MAX;
}

void vt_decisions_show(const struct vt_duties *duties)
{
    const struct vt_ctx *ctx = duties->ctx;
    struct vt_main_chain_tip tip = {.state = ctx->tip.state};

    if (ctx->main_chain == NULL || ctx->args.rules->is_subchain ||
        !ctx->is_running) {
        return;
    }
    tip.party = vt_intake_party(duties->intake);
    tip.vote_room = vote_room(duties);
    (void)vt_newest_decision_get(tip.state, &tip.last_decision);
    vt_main_chain_show(
        ctx->main_chain, &tip,
        duties->moves.has_caught_up ? 0 : vt_ctx_now(ctx) + START_PATIENCE_NS);
}

void vt_decisions_vote(struct vt_duties *duties, struct vt_view payload)
{
    if (vt_ctx_works(duties->ctx) && duties->ctx->args.signer != NULL &&
        vt_say_rehearse(duties->intake, VT_TX_RELAY, payload) == VT_TX_DONE) {
        (void)vt_say(duties->intake, VT_TX_RELAY, payload,
                     duties->ctx->tip.height + VT_ATTESTATION_LIFETIME);
    }
}

/* Returns 0 if the other chain lacks nothing. The vote has failed if that
 * cannot be told, or if the parent's rules cannot take it. */
static int write_vote(const struct vt_duties *duties, int is_for_parent,
                      struct vt_buf *vote)
{
    const struct vt_decision_party own = vt_intake_party(duties->intake);
    struct vt_main_chain_tip tip;
    uint64_t first = 1;

    *vote = (struct vt_buf){.failed = VT_E_STATE};
    if (!vt_main_chain_borrow(duties->ctx->main_chain, &tip)) {
        return 1;
    }
    if (tip.party.rules >= VT_RULES_DECISIONS) {
        vt_buf_init(
            vote, (size_t)(is_for_parent ? tip.vote_room : vote_room(duties)));
        first = is_for_parent ? vt_decisions_pending(&own, &tip.party, vote)
                              : vt_decisions_pending(&tip.party, &own, vote);
    }
    vt_main_chain_give_back(duties->ctx->main_chain, &tip);
    return first != 0;
}

static void watch_timers(struct vt_duties *duties)
{
    struct vt_world *world = duties->ctx->args.world;
    const int64_t due_ms = duties->checkpoints.ledger_timer_ms;
    int64_t wait_ms;

    if (due_ms == 0) {
        return;
    }
    wait_ms = due_ms - TIMER_LEAD_MS - world->ops->wall_ms(world);
    if (wait_ms <= 0) {
        vt_gate_update(duties->intake);
    }
    wait_ms = wait_ms < TIMER_WAIT_MAX_MS ? wait_ms : TIMER_WAIT_MAX_MS;
    vt_say_within(duties->intake,
                  wait_ms <= 0 ? RETRY_NS : (uint64_t)wait_ms * VT_MS);
}

/* This node may be the only one that knows of the work, and no validator. */
static void wake_peers(struct vt_duties *duties)
{
    static const uint8_t no_transactions[4];
    const uint64_t now_ns = vt_ctx_now(duties->ctx);

    if (now_ns >= duties->relaying.wake_peers_ns) {
        duties->relaying.wake_peers_ns = now_ns + WAKE_PEERS_NS;
        (void)vt_ctx_send(duties->ctx, VT_PEER_ALL, VT_FRAME_TXS, VT_SEND_BULK,
                          vt_view_of(no_transactions, sizeof no_transactions));
    }
}

static void bring_down(struct vt_duties *duties)
{
    struct vt_buf vote;

    if (duties->intake->gate.is_closed) {
        vt_gate_update(duties->intake);
    }
    if (!duties->intake->gate.is_closed) {
        duties->relaying.wake_peers_ns = 0;
        return;
    }
    vt_say_within(duties->intake, RETRY_NS);
    /* Writing a vote reads up to 256 decisions, and this follows each block. */
    if (duties->moves.has_caught_up &&
        vt_say_is_pending(duties->intake, VT_TX_RELAY)) {
        wake_peers(duties);
        return;
    }
    if (write_vote(duties, 0, &vote) && vote.failed == VT_OK &&
        duties->moves.has_caught_up) {
        wake_peers(duties);
        vt_decisions_vote(duties, vt_buf_view(&vote));
    }
    vt_buf_fini(&vote);
}

static void take_up(struct vt_duties *duties)
{
    struct vt_chain_event event = {.type = VT_CHAIN_DECIDED};
    struct vt_buf vote;
    uint64_t last;

    (void)vt_newest_decision_get(duties->ctx->tip.state, &last);
    if (last == duties->relaying.known_above ||
        duties->engine->self == VT_PEER_NONE) {
        return;
    }
    if (!write_vote(duties, 1, &vote)) {
        duties->relaying.known_above = last;
    } else if (vote.failed != VT_OK) {
        vt_say_within(duties->intake, START_PATIENCE_NS);
    } else {
        event.payload = vt_buf_view(&vote);
        vt_ctx_publish(duties->ctx, &event);
        vt_say_within(duties->intake, RETRY_NS);
    }
    vt_buf_fini(&vote);
}

void vt_decisions_follow(struct vt_duties *duties)
{
    if (duties->ctx->main_chain != NULL &&
        duties->ctx->args.rules->is_subchain && vt_ctx_works(duties->ctx)) {
        watch_timers(duties);
        bring_down(duties);
        take_up(duties);
    }
}
