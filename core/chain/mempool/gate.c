/* SPDX-License-Identifier: Apache-2.0
 *
 * gate.c - on a subchain, keeps transactions out of this node's blocks and
 * batches while the chain lacks decisions of its parent.
 *
 * The parent may decide faster than the validators can relay, so the gate works
 * in rounds. A round ends when the chain has all that was decided at its start,
 * and then lets pass what was received by that start.
 *
 * The gate cannot know what a parent that is away has decided. Governors may
 * limit for how long the node admits users' transactions nevertheless.
 */
#include "chain/mempool/intake.h"

#include "ledger/rules.h"
#include "modules/bank/controls.h"
#include "modules/governance/schema.h"

#define PATIENCE_NS (5000 * VT_MS) /* of the waiters, with one round */

static struct vt_main_chain *parent_of(const struct vt_intake *in)
{
    return in->ctx->args.rules->is_subchain ? in->ctx->main_chain : NULL;
}

struct vt_decision_party vt_intake_party(const struct vt_intake *in)
{
    const struct vt_rules *genesis = in->ctx->args.rules;

    return (struct vt_decision_party){.state = in->ctx->tip.state,
                                      .id = in->ctx->chain_id,
                                      .rules =
                                          vt_epochs_rules(in->epochs)->version,
                                      .genesis_rules = genesis->version,
                                      .is_subchain = genesis->is_subchain};
}

static void release(struct vt_list *waiters, int is_caught_up)
{
    while (!vt_list_empty(waiters)) {
        struct vt_catch_up_waiter *waiter =
            VT_CONTAINER(waiters->next, struct vt_catch_up_waiter, list);

        vt_list_remove(&waiter->list);
        waiter->done(waiter, is_caught_up);
    }
}

void vt_gate_release(struct vt_intake *in)
{
    release(&in->gate.waiters, 0);
    release(&in->gate.next_waiters, 0);
}

static void start_round(struct vt_intake *in, uint64_t last)
{
    struct vt_gate *gate = &in->gate;

    gate->round_last = last;
    gate->round_from_ns = vt_ctx_now(in->ctx);
    VT_LIST_FOR_SAFE (item, next, &gate->next_waiters) {
        vt_list_remove(item);
        vt_list_append(&gate->waiters, item);
    }
    vt_say_soon(in);
}

static void end_round(struct vt_intake *in)
{
    in->gate.cleared_ns = in->gate.round_from_ns + 1;
    in->gate.has_opened = 1;
    vt_ctx_dirty(in->ctx);
    release(&in->gate.waiters, 1);
}

/* Returns the first decision that the chain lacks, or 0. */
static uint64_t first_lacking(const struct vt_intake *in, uint64_t *last)
{
    const struct vt_decision_party own = vt_intake_party(in);
    struct vt_main_chain_tip tip;
    uint64_t first = 0;

    if (vt_main_chain_borrow(parent_of(in), &tip)) {
        first = vt_intake_is_closed(in)
                    ? 0
                    : vt_decisions_pending(&tip.party, &own, NULL);
        vt_main_chain_give_back(parent_of(in), &tip);
    }
    *last = tip.last_decision;
    return first;
}

static void compare(struct vt_intake *in, uint32_t rules, int is_starting)
{
    struct vt_gate *gate = &in->gate;
    uint64_t last;
    const uint64_t first = first_lacking(in, &last);

    if (first == 0 && !is_starting) {
        gate->known = last;
        gate->known_rules = rules;
        if (gate->is_closed) {
            gate->is_closed = 0;
            end_round(in);
            release(&gate->next_waiters, 1);
        }
    } else if (!gate->is_closed) {
        gate->is_closed = 1;
        gate->cleared_ns = 0;
        start_round(in, is_starting ? UINT64_MAX : last);
    } else if (!is_starting && gate->round_last == UINT64_MAX) {
        start_round(in, last);
    } else if (first > gate->round_last) {
        end_round(in);
        start_round(in, last);
    }
}

void vt_gate_update(struct vt_intake *in)
{
    const struct vt_main_chain *parent = parent_of(in);
    struct vt_gate *gate = &in->gate;
    uint64_t starting_until_ns;
    uint32_t rules;
    int is_starting;

    if (parent == NULL) {
        return;
    }
    rules = vt_epochs_rules(in->epochs)->version;
    starting_until_ns = vt_main_chain_starting_until(parent);
    is_starting = starting_until_ns != 0 && rules >= VT_RULES_DECISIONS &&
                  vt_ctx_now(in->ctx) < starting_until_ns;
    if (gate->is_closed || is_starting || rules != gate->known_rules ||
        vt_main_chain_last_decision(parent) != gate->known) {
        compare(in, rules, is_starting);
    }
    if (gate->is_closed &&
        vt_ctx_now(in->ctx) - gate->round_from_ns >= PATIENCE_NS) {
        vt_gate_release(in);
    }
}

/* A validator's vote has a nonce, and may wait behind its other ones. */
static bool may_precede_vote(const struct vt_intake *in, const struct vt_tx *tx)
{
    return !vt_tx_has_request_id(tx) &&
           vt_is_validator(&in->epochs->current->electorate, &tx->sender);
}

int vt_gate_passes(const struct vt_intake *in, const struct vt_pooled *p)
{
    return !in->gate.is_closed || p->received_ns < in->gate.cleared_ns ||
           may_precede_vote(in, &p->tx);
}

/* The gate may never open while the parent keeps deciding, so after its first
 * round only the refusals that a decision can lift stay in doubt. */
bool vt_gate_may_undo(const struct vt_intake *in, uint32_t code)
{
    return in->gate.is_closed &&
           (in->gate.cleared_ns == 0 || code == VT_TX_MAY_NOT_TRANSACT ||
            code == VT_TX_NOT_SIGNER || vt_code_is_restriction(code));
}

void vt_gate_await(struct vt_intake *in, struct vt_catch_up_waiter *waiter)
{
    struct vt_gate *gate = &in->gate;

    if (!vt_ctx_is_open(in->ctx)) {
        waiter->done(waiter, 0);
        return;
    }
    vt_gate_update(in);
    if (!gate->is_closed ||
        vt_ctx_now(in->ctx) - gate->round_from_ns >= PATIENCE_NS) {
        waiter->done(waiter, !gate->is_closed);
        return;
    }
    vt_list_append(vt_main_chain_last_decision(parent_of(in)) > gate->round_last
                       ? &gate->next_waiters
                       : &gate->waiters,
                   &waiter->list);
}

/* Returns false if the node knows nothing of a parent. A validator must run it,
 * so there its knowledge then dates from the subchain's genesis. */
static bool find_parent_age(const struct vt_intake *in, uint64_t *age_ms)
{
    const struct vt_main_chain *parent = parent_of(in);
    struct vt_world *world = in->ctx->args.world;
    int64_t known_ms;
    int64_t now_ms;

    if (parent == NULL) {
        return false;
    }
    known_ms = vt_main_chain_known_until(parent);
    if (known_ms == 0) {
        if (in->epochs->current->self == VT_PEER_NONE) {
            return false;
        }
        known_ms = in->ctx->args.rules->genesis_time_ms;
    }
    now_ms = world->ops->wall_ms(world);
    *age_ms = known_ms < now_ms ? (uint64_t)(now_ms - known_ms) : 0;
    return true;
}

static bool is_parent_too_old(const struct vt_intake *in)
{
    const uint64_t max_ns = in->epochs->current->config->parent_age_max_ns;
    uint64_t age_ms;

    return max_ns != 0 &&
           vt_epochs_rules(in->epochs)->version >= VT_RULES_DECISIONS &&
           find_parent_age(in, &age_ms) && age_ms > max_ns / VT_MS;
}

void vt_gate_status(const struct vt_intake *in, struct vt_chain_status *out)
{
    out->awaits_decisions = in->gate.is_closed;
    out->has_parent_age = find_parent_age(in, &out->parent_age_ms);
    out->is_parent_too_old = is_parent_too_old(in);
}

/* The governors must be able to lift the limit, and to replace validators.
 * These kinds succeed only for them and for the next validators. */
static bool governs(const struct vt_tx *tx)
{
    return tx->kind == VT_TX_SWITCH || tx->kind == VT_TX_PROPOSAL_VOTE ||
           tx->kind == VT_TX_READY;
}

uint32_t vt_gate_admit(const struct vt_intake *in, const struct vt_tx *tx)
{
    struct vt_main_chain *parent = parent_of(in);
    const uint32_t genesis_rules =
        parent == NULL ? 0 : vt_main_chain_genesis_rules(parent);
    struct vt_decision_party own;
    struct vt_main_chain_tip tip;
    uint32_t code;

    if (is_parent_too_old(in) && !governs(tx) && !may_precede_vote(in, tx)) {
        return VT_TX_PARENT_AWAY;
    }
    if (genesis_rules == 0 || !vt_decisions_concern(tx, genesis_rules) ||
        vt_is_validator(&in->epochs->current->electorate, &tx->sender)) {
        return VT_TX_DONE;
    }
    /* Payments go on while the parent is closed, but no account changes hands.
     */
    if (!vt_main_chain_borrow(parent, &tip)) {
        return vt_decisions_concern(tx, VT_RULES_DECISIONS)
                   ? VT_TX_DECIDED_ON_MAIN
                   : VT_TX_DONE;
    }
    own = vt_intake_party(in);
    code = vt_decisions_admit(&tip.party, &own, tx);
    vt_main_chain_give_back(parent, &tip);
    return code;
}
