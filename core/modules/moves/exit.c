/* SPDX-License-Identifier: Apache-2.0
 *
 * exit.c - the phases of a subchain's exit, up to a fixed exit root.
 *
 * The exit root is always the highest attested state. Every withdrawal that was
 * paid and every deposit that was refunded had a proof against that state or a
 * lower one, so the root contains neither as a balance.
 */
#include "modules/moves/exit.h"

#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/moves/exit_rules.h"
#include "modules/moves/route.h"
#include "modules/subchains/subchains.h"

#define NS_PER_MS 1000000u
/* A deadline that passes this late shows that this chain stood still. */
#define OUTAGE_MS 60000u

vt_status vt_moves_configure(const struct vt_chain_config *config,
                             struct vt_rules *rules, struct vt_err *err)
{
    const struct vt_exit_config *exits = &config->exits;

    (void)err;
    rules->exits = (struct exit_rules){
        .wind_down_ms = (int64_t)(exits->wind_down_ns / NS_PER_MS),
        .challenge_ms = (int64_t)(exits->challenge_ns / NS_PER_MS),
        .claim_period_ms = (int64_t)(exits->claim_period_ns / NS_PER_MS),
        .attest_every_ms = (int64_t)(exits->attest_every_ns / NS_PER_MS)};
    return VT_OK;
}

static int has_exits(const struct vt_rules *rules)
{
    return rules->version >= VT_RULES_EXITS && !rules->is_subchain;
}

/* The phase is 0 if there is no entry. */
static struct vt_exit_status status_of(struct vt_exec *x,
                                       const struct vt_hash *chain)
{
    struct vt_exit_status status = {0};

    if (x->rules->version >= VT_RULES_EXITS) {
        vt_exit_status_load(x->store, chain, &status);
    }
    return status;
}

static int is_waiting(const struct vt_exit_status *status)
{
    return status->phase == VT_EXIT_CHALLENGED ||
           status->phase == VT_EXIT_CLOSING;
}

static int is_ending(const struct vt_exit_status *status)
{
    return status->phase == VT_EXIT_CLOSING || status->phase == VT_EXIT_CLOSED;
}

/* ---- what is known about a subchain -------------------------------------- */

/* Older rules kept only the `vouched` entries. */
void vt_exit_find_root(struct vt_ledger_store *store,
                       const struct vt_hash *chain, struct vt_exit_root *out)
{
    struct vt_vouched vouched;
    uint64_t sends;

    if (vt_exit_root_load(store, chain, out)) {
        return;
    }
    vt_moved_count_load(store, chain, 0, &sends);
    for (uint64_t i = 0; i < VT_VOUCHED_MAX; i++) {
        if (vt_vouched_load(store, chain, i, &vouched) &&
            vouched.height > out->height) {
            *out = (struct vt_exit_root){vouched.height, vouched.time_ms,
                                         vouched.state, sends};
        }
    }
}

int vt_exit_is_closed(struct vt_exec *x, const struct vt_hash *chain,
                      struct vt_exit_root *out)
{
    return status_of(x, chain).phase == VT_EXIT_CLOSED &&
           vt_exit_root_load(x->store, chain, out);
}

void vt_exit_demand_of(const struct vt_rules *rules,
                       const struct vt_state *state,
                       const struct vt_hash *chain, struct vt_exit_demand *out)
{
    struct vt_ledger_store store;
    struct vt_exit_status status;
    uint64_t sends;

    *out = (struct vt_exit_demand){0};
    if (!has_exits(rules)) {
        return;
    }
    vt_store_init(&store, state, chain->b);
    vt_moved_count_load(&store, chain, 0, &sends);
    vt_exit_find_root(&store, chain, &out->root);
    if (vt_exit_status_load(&store, chain, &status) || sends > 0) {
        out->is_active = store.failed == VT_OK;
        out->is_closed = status.phase == VT_EXIT_CLOSED;
        out->attested_height = out->root.height;
        out->due_ms = is_waiting(&status) ? (int64_t)status.due_ms : 0;
        out->closes_ms = is_ending(&status) && !status.keeps_running
                             ? (int64_t)status.due_ms
                             : 0;
    }
    vt_store_fini(&store);
}

/* ---- phases -------------------------------------------------------------- */

/* The timer of an earlier phase stays, and fails when it runs. */
static void begin_phase(struct vt_exec *x, const struct vt_hash *chain,
                        const struct vt_exit_status *status)
{
    const struct vt_tx_exit p = {.act = VT_EXIT_EXPIRE, .chain = *chain};
    struct vt_buf payload = VT_BUF_INIT(VT_TIMER_PAYLOAD_MAX);
    struct vt_timer timer = {.due_ms = status->until_ms, .kind = VT_TX_EXIT};

    vt_exit_status_save(x->store, chain, status);
    vt_moved_escrow(chain, &timer.sender);
    vt_store_fail(x->store, vt_tx_exit_encode(&p, &payload));
    timer.payload = vt_buf_view(&payload);
    vt_timer_add(x, &timer);
    vt_buf_fini(&payload);
}

static void await_state(struct vt_exec *x, const struct vt_hash *chain,
                        enum vt_exit_phase phase, int64_t delay_ms,
                        int64_t patience_ms)
{
    const int64_t due_ms = x->block.time_ms + delay_ms;
    const struct vt_exit_status status = {.phase = phase,
                                          .due_ms = (uint64_t)due_ms,
                                          .until_ms =
                                              (uint64_t)(due_ms + patience_ms)};

    begin_phase(x, chain, &status);
}

static void wind_down(struct vt_exec *x, const struct vt_hash *chain)
{
    const int64_t span_ms = x->rules->exits.wind_down_ms;

    await_state(x, chain, VT_EXIT_CLOSING, span_ms, span_ms);
}

/* Nodes keep the subchain for a while, so that holders can fetch proofs. One
 * that never attested may be unable to, so a mere request does not stop it. */
static void fix_root(struct vt_exec *x, const struct vt_hash *chain)
{
    const struct vt_exit_status before = status_of(x, chain);
    const uint64_t now_ms = (uint64_t)x->block.time_ms;
    struct vt_exit_status status = {
        .phase = VT_EXIT_CLOSED,
        .release_ms = now_ms + (uint64_t)x->rules->exits.claim_period_ms};
    struct vt_exit_root root;

    vt_exit_find_root(x->store, chain, &root);
    vt_exit_root_save(x->store, chain, &root);
    if (before.phase == VT_EXIT_CHALLENGED && root.height == 0) {
        status.keeps_running = 1;
        vt_exit_status_save(x->store, chain, &status);
        return;
    }
    /* A later time would let blocks above the root take transactions again. */
    status.due_ms = before.phase == VT_EXIT_CLOSING ? before.due_ms : now_ms;
    status.until_ms = now_ms + (uint64_t)x->rules->exits.challenge_ms;
    begin_phase(x, chain, &status);
}

static void mark_empty(struct vt_exec *x, const struct vt_hash *chain)
{
    vt_exit_status_save(x->store, chain,
                        &(struct vt_exit_status){.phase = VT_EXIT_EMPTY});
}

void vt_exit_note_attestation(struct vt_exec *x, const struct vt_hash *chain,
                              const struct vt_vouched *vouched)
{
    struct vt_exit_status status = status_of(x, chain);
    struct vt_exit_root root;

    if (!has_exits(x->rules)) {
        return;
    }
    vt_exit_find_root(x->store, chain, &root);
    if (vouched->height < root.height) {
        return;
    }
    if (vouched->height > root.height) {
        root = (struct vt_exit_root){vouched->height, vouched->time_ms,
                                     vouched->state, 0};
        vt_moved_count_load(x->store, chain, 0, &root.sends);
    }
    vt_exit_root_save(x->store, chain, &root);
    if (!is_waiting(&status) || root.time_ms < status.due_ms) {
        return;
    }
    if (status.phase == VT_EXIT_CLOSING) {
        fix_root(x, chain);
    } else {
        status.phase = VT_EXIT_ANSWERED;
        vt_exit_status_save(x->store, chain, &status);
    }
}

int vt_exit_refuses_move(struct vt_exec *x, const struct vt_tx_move *p)
{
    const struct vt_exit_status status = status_of(x, &p->chain);

    /* A subchain that runs on needs this chain's state to refund its senders.
     */
    if (status.phase == VT_EXIT_CLOSED) {
        return p->act != VT_MOVE_CLAIM && p->act != VT_MOVE_RETURN &&
               !(p->act == VT_MOVE_SHOW && status.keeps_running);
    }
    return status.phase == VT_EXIT_CLOSING && vt_move_is_send(p) &&
           !vt_exit_came_from(x->store, &p->chain, &p->asset);
}

uint32_t vt_moves_defer_archive(struct vt_exec *x, const struct vt_hash *chain,
                                int *is_deferred)
{
    const struct vt_exit_status status = status_of(x, chain);

    if (!has_exits(x->rules) || status.keeps_running) {
        return VT_TX_DONE;
    }
    if (is_ending(&status)) {
        return VT_TX_CHAIN_CLOSING;
    }
    if (vt_exit_has_funds(x, chain)) {
        wind_down(x, chain);
        *is_deferred = 1;
    } else {
        mark_empty(x, chain);
    }
    return VT_TX_DONE;
}

/* Older rules stopped the subchain without its last state. Its nodes may run it
 * again to attest that, or else the last attested one counts. */
static void reopen(struct vt_exec *x, const struct vt_hash *chain)
{
    const struct exit_rules *rules = &x->rules->exits;

    if (vt_exit_has_funds(x, chain)) {
        vt_subchain_set_archived(x, chain, 0);
        await_state(x, chain, VT_EXIT_CLOSING, 0, rules->challenge_ms);
    } else {
        mark_empty(x, chain);
    }
}

static void expire(struct vt_exec *x, const struct vt_hash *chain)
{
    struct vt_exit_status status = status_of(x, chain);
    const uint64_t now_ms = (uint64_t)x->block.time_ms;

    if (status.phase == VT_EXIT_ANSWERED) {
        vt_exit_status_delete(x->store, chain);
    } else if (status.phase == VT_EXIT_CLOSED) {
        vt_subchain_set_archived(x, chain, 1);
    } else if (now_ms - status.until_ms > OUTAGE_MS && !status.is_extended) {
        /* No attestation could arrive, so the validators get their time again.
         */
        status.is_extended = 1;
        status.until_ms = now_ms + (uint64_t)x->rules->exits.wind_down_ms;
        begin_phase(x, chain, &status);
    } else {
        fix_root(x, chain);
    }
}

/* ---- the transaction ----------------------------------------------------- */

static uint32_t check_phase(struct vt_exec *x, const struct vt_tx_exit *p,
                            const struct vt_subchain *s)
{
    const struct vt_exit_status status = status_of(x, &p->chain);
    uint64_t sends;

    if (s->is_archived && (status.phase != 0 || p->act != VT_EXIT_REQUEST)) {
        return VT_TX_CHAIN_ARCHIVED;
    }
    if (p->act == VT_EXIT_EXPIRE) {
        return status.phase == 0 || status.keeps_running ||
                       (uint64_t)x->block.time_ms < status.until_ms
                   ? VT_TX_EXIT_EARLY
                   : VT_TX_DONE;
    }
    if (p->act == VT_EXIT_CLOSE &&
        (status.keeps_running || !is_ending(&status))) {
        return VT_TX_DONE;
    }
    if (is_ending(&status)) {
        return VT_TX_CHAIN_CLOSING;
    }
    if (p->act != VT_EXIT_REQUEST) {
        return status.phase == VT_EXIT_CHALLENGED &&
                       status.until_ms == p->until_ms
                   ? VT_TX_DONE
                   : VT_TX_EXIT_NO_REQUEST;
    }
    vt_moved_count_load(x->store, &p->chain, 0, &sends);
    return status.phase == VT_EXIT_CHALLENGED ? VT_TX_EXIT_REQUESTED
           : sends == 0                       ? VT_TX_EXIT_UNUSED
                                              : VT_TX_DONE;
}

static int needs_governors(const struct vt_tx_exit *p)
{
    return p->act != VT_EXIT_REQUEST && p->act != VT_EXIT_EXPIRE &&
           p->act != VT_EXIT_CLAIM && p->act != VT_EXIT_RETURN_MOVE;
}

/* A subchain has no registry. Its governors can still close its transfers with
 * a chain that has ended, so that what is locked for that one has a way out.
 * Only the parent itself ends the transfers with the parent. */
static uint32_t find_chain(struct vt_exec *x, const struct vt_tx_exit *p,
                           struct vt_subchain *out)
{
    uint64_t sends;

    if (!x->rules->is_subchain) {
        return vt_subchain_find(x, &p->chain, out) ? VT_TX_DONE
                                                   : VT_TX_NO_CHAIN;
    }
    *out = (struct vt_subchain){0};
    vt_moved_count_load(x->store, &p->chain, 0, &sends);
    if (p->act == VT_EXIT_REQUEST ||
        (p->act == VT_EXIT_CLOSE && vt_move_route_is_parent(x, &p->chain))) {
        return VT_TX_NOT_MAIN;
    }
    return sends == 0 ? VT_TX_EXIT_UNUSED : VT_TX_DONE;
}

static uint32_t check(struct vt_exec *x, const struct vt_tx *tx,
                      const struct vt_tx_exit *p, struct vt_subchain *s,
                      struct vt_amount *amount)
{
    const uint32_t code = find_chain(x, p, s);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (needs_governors(p) && vt_require_governor(x, tx) != VT_TX_DONE) {
        return VT_TX_NOT_GOVERNOR;
    }
    if (p->act == VT_EXIT_AWARD_MOVE || p->act == VT_EXIT_RETURN_MOVE) {
        return vt_exit_check_redirect(x, p);
    }
    if (p->act == VT_EXIT_RELEASE) {
        const struct vt_exit_status status = status_of(x, &p->chain);

        return status.phase != VT_EXIT_CLOSED ||
                       (uint64_t)x->block.time_ms < status.release_ms
                   ? VT_TX_EXIT_EARLY
                   : vt_exit_check_release(x, p);
    }
    return p->act == VT_EXIT_CLAIM || p->act == VT_EXIT_AWARD
               ? vt_exit_check_claim(x, p, amount)
               : check_phase(x, p, s);
}

uint32_t vt_exit_admit(struct vt_exec *x, const struct vt_tx *tx,
                       const struct vt_tx_exit *p)
{
    struct vt_amount amount;
    struct vt_subchain s;

    return check(x, tx, p, &s, &amount);
}

/* A holder may have nothing on this chain. An answered request stays until its
 * deadline, which limits the free ones to one in each challenge period. */
uint32_t vt_exit_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_exit *p)
{
    return p->act == VT_EXIT_CLAIM || p->act == VT_EXIT_RETURN_MOVE ||
                   (p->act == VT_EXIT_REQUEST &&
                    status_of(x, &p->chain).phase == 0)
               ? vt_exit_admit(x, tx, p)
               : VT_TX_FEE_TOO_LOW;
}

/* Awards of the same funds to different recipients are rivals. So are releases
 * of different amounts to one recipient, and the cancellation and the extension
 * of one deadline. */
static int is_approved(struct vt_exec *x, const struct vt_tx *tx,
                       const struct vt_tx_exit *p)
{
    struct vt_hash topic[] = {p->chain, p->entry};
    const size_t len = p->act == VT_EXIT_CLOSE ? sizeof *topic : sizeof topic;
    struct vt_motion unused = {0};

    if (p->act == VT_EXIT_AWARD_MOVE) {
        vt_moved_key(&x->block.chain_id, p->number, &topic[1]);
    } else if (p->act == VT_EXIT_RELEASE) {
        vt_exit_payout_key(&p->chain, &p->entry, &p->to, &p->asset, &topic[1]);
    } else if (p->act != VT_EXIT_AWARD) {
        vt_put_u64(topic[1].b, p->until_ms);
    }
    return vt_motion_approve_on(x, tx, vt_view_of(topic, len), &unused);
}

/* A cancelled request counts as answered, so the next one is not free. */
static void defer(struct vt_exec *x, const struct vt_tx_exit *p)
{
    struct vt_exit_status status = status_of(x, &p->chain);

    if (p->act == VT_EXIT_CANCEL) {
        status.phase = VT_EXIT_ANSWERED;
        vt_exit_status_save(x->store, &p->chain, &status);
    } else {
        status.until_ms += (uint64_t)x->rules->exits.challenge_ms;
        begin_phase(x, &p->chain, &status);
    }
}

uint32_t vt_exit_execute(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_exit *p)
{
    struct vt_amount amount = {0, 0};
    struct vt_subchain s;
    const uint32_t code = check(x, tx, p, &s, &amount);

    if (code != VT_TX_DONE || (needs_governors(p) && !is_approved(x, tx, p))) {
        return code;
    }
    switch (p->act) {
    case VT_EXIT_REQUEST:
        if (s.is_archived) {
            reopen(x, &p->chain);
        } else {
            await_state(x, &p->chain, VT_EXIT_CHALLENGED, 0,
                        x->rules->exits.challenge_ms);
        }
        break;
    case VT_EXIT_CLOSE:
        if (status_of(x, &p->chain).keeps_running) {
            vt_subchain_set_archived(x, &p->chain, 1);
        } else {
            wind_down(x, &p->chain);
        }
        break;
    case VT_EXIT_CANCEL:
    case VT_EXIT_EXTEND:
        defer(x, p);
        break;
    case VT_EXIT_AWARD_MOVE:
    case VT_EXIT_RETURN_MOVE:
        return vt_exit_redirect(x, p);
    case VT_EXIT_RELEASE:
        return vt_exit_release(x, p);
    case VT_EXIT_EXPIRE:
        expire(x, &p->chain);
        break;
    case VT_EXIT_CLAIM:
    case VT_EXIT_AWARD:
        return vt_exit_pay(x, p, amount);
    }
    return VT_TX_DONE;
}
