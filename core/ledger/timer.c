/* SPDX-License-Identifier: Apache-2.0
 *
 * timer.c - sets, cancels and runs timers. Rule version 2 has one queue for
 * all of them, and timer_queue.c has the queues of later versions.
 */
#include "ledger/timer.h"

#include "config/governed.h"
#include "ledger/dispatch.h"
#include "ledger/internal.h"
#include "ledger/timer_queue.h"

#define TIMERS_SINCE 2u
#define FAIR_SINCE 3u

static struct vt_tx transaction_of(const struct vt_exec *x,
                                   const struct vt_timer *timer)
{
    return (struct vt_tx){.chain_id = x->block.chain_id,
                          .sender = timer->sender,
                          .kind = timer->kind,
                          .payload = timer->payload};
}

void vt_timer_restore(struct vt_exec *x, const struct vt_timer *timer)
{
    if (x->rules->version >= FAIR_SINCE) {
        vt_timer_queue_put(x, timer);
    } else {
        vt_timer_save(x->store, timer->due_ms, timer->number, timer);
    }
}

void vt_timers_set_owner(struct vt_exec *x, const struct vt_address *sender,
                         const struct vt_address *owner)
{
    struct vt_address known;

    if (x->rules->version >= FAIR_SINCE &&
        (!vt_timer_owner_load(x->store, sender, &known) ||
         !vt_address_eq(&known, owner))) {
        vt_timer_owner_save(x->store, sender, owner);
    }
}

void vt_timers_request_blocks(struct vt_exec *x, int is_requested)
{
    if (is_requested) {
        vt_block_request_save(x->store, (uint64_t)x->block.time_ms);
    }
}

void vt_timer_add(struct vt_exec *x, struct vt_timer *timer)
{
    vt_timer_count_load(x->store, &timer->number);
    vt_timer_count_save(x->store, timer->number + 1);
    vt_timer_restore(x, timer);
}

uint32_t vt_timer_set(struct vt_exec *x, struct vt_timer *timer)
{
    const struct vt_tx tx = transaction_of(x, timer);
    const struct vt_amount fee = vt_tx_fee_min(x->rules, &tx);
    struct vt_posting posting = {
        .asset = vt_asset_gas, .amount = fee, .cause = VT_CAUSE(TIMER_FEE)};
    struct vt_account payer;
    struct vt_dispatch d;

    vt_dispatch_init(&d, x->rules, &tx);
    if (x->rules->version < TIMERS_SINCE || d.type == NULL ||
        vt_tx_has_flag(&tx, VT_KIND_METERED | VT_KIND_SPENDS_CHARGE)) {
        return VT_TX_UNKNOWN_KIND;
    }
    if (!d.is_decoded || tx.payload.len > VT_TIMER_PAYLOAD_MAX) {
        return VT_TX_BAD_PAYLOAD;
    }
    vt_account_load(x->store, &tx.sender, &payer);
    if (!vt_amount_sub(payer.gas, fee, &payer.gas)) {
        return VT_TX_NO_FUNDS;
    }
    vt_account_save(x->store, &tx.sender, &payer);
    posting.from = vt_party_at(&tx.sender, payer.gas);
    /* The fee goes through the store, not x->fees, so a rollback returns it. */
    vt_account_load(x->store, &x->block.proposer, &payer);
    (void)!vt_amount_add(payer.gas, fee, &payer.gas);
    vt_account_save(x->store, &x->block.proposer, &payer);
    posting.to = vt_party_at(&x->block.proposer, payer.gas);
    vt_store_post(x->store, &posting);
    vt_timer_add(x, timer);
    return VT_TX_DONE;
}

void vt_timer_cancel(struct vt_exec *x, uint64_t due_ms, uint64_t number)
{
    vt_timer_delete(x->store, due_ms, number);
    if (x->rules->version >= FAIR_SINCE) {
        vt_timer_queue_remove(x, due_ms, number);
    }
}

int vt_timer_fits(struct vt_exec *x, const struct vt_timer *timer)
{
    const struct vt_tx tx = transaction_of(x, timer);
    struct vt_dispatch d;

    vt_dispatch_init(&d, x->rules, &tx);
    return d.type == NULL || d.type->fits == NULL ||
           d.type->fits(x, &tx) == VT_TX_DONE;
}

void vt_timer_execute(struct vt_exec *x, const struct vt_timer *timer)
{
    const struct vt_tx tx = transaction_of(x, timer);
    struct vt_dispatch d;

    vt_dispatch_init(&d, x->rules, &tx);
    x->has_activity = 1;
    vt_dispatch_execute(x, &d);
    vt_store_commit(x->store);
}

/* These read the single queue of rule version 2. */
static int first_of_all(struct vt_ledger_store *store, struct vt_timer *out)
{
    struct vt_scan scan;

    vt_timer_seek(0, 0, 0, &scan);
    return vt_timer_next(store, &scan, out);
}

static int first_due(struct vt_ledger_store *store, int64_t time_ms,
                     struct vt_timer *out)
{
    return first_of_all(store, out) && time_ms >= 0 &&
           out->due_ms <= (uint64_t)time_ms;
}

static void run_in_one_queue(struct vt_exec *x)
{
    uint32_t left = VT_TIMERS_PER_BLOCK;
    struct vt_timer timer;

    while (left-- > 0 && first_due(x->store, x->block.time_ms, &timer) &&
           vt_timer_fits(x, &timer)) {
        vt_timer_cancel(x, timer.due_ms, timer.number);
        vt_timer_execute(x, &timer);
    }
}

/* Moves the earliest timers of version 2 to their senders' queues. Returns 0 if
 * one that is due is left behind, which no later timer may overtake. */
static int migrate(struct vt_exec *x)
{
    struct vt_timer timer;

    for (uint32_t i = 0; i < VT_TIMERS_MIGRATED_PER_BLOCK; i++) {
        if (!first_of_all(x->store, &timer)) {
            return 1;
        }
        vt_timer_delete(x->store, timer.due_ms, timer.number);
        vt_timer_queue_put(x, &timer);
        vt_store_commit(x->store);
    }
    return !first_due(x->store, x->block.time_ms, &timer);
}

void vt_timers_run(struct vt_exec *x)
{
    if (x->rules->version >= FAIR_SINCE) {
        vt_block_request_delete(x->store);
        vt_store_commit(x->store);
        if (migrate(x)) {
            vt_timer_queues_run(x);
        }
    } else if (x->rules->version >= TIMERS_SINCE) {
        run_in_one_queue(x);
    }
}

/* Returns UINT64_MAX if no timer waits and no block is requested. */
static uint64_t next_due_ms(struct vt_ledger_store *store)
{
    struct vt_timer timer;
    uint64_t due_ms = UINT64_MAX;
    uint64_t requested_ms;

    (void)vt_timer_queues_next(store, &due_ms);
    if (first_of_all(store, &timer) && timer.due_ms < due_ms) {
        due_ms = timer.due_ms;
    }
    if (vt_block_request_load(store, &requested_ms) && requested_ms < due_ms) {
        due_ms = requested_ms;
    }
    return due_ms;
}

int vt_timers_are_due(const struct vt_exec *x)
{
    struct vt_ledger_store fork;
    int is_due;

    /* A replay does not ask, so the block's store must not see these reads. */
    vt_store_fork(&fork, x->store);
    is_due = next_due_ms(&fork) <= (uint64_t)x->block.time_ms ||
             fork.failed != VT_OK;
    vt_store_fini(&fork);
    return is_due;
}

int64_t vt_timers_next(const struct vt_state *state)
{
    static const uint8_t seed[16]; /* A few entries need no secret. */
    struct vt_ledger_store store;
    uint64_t due_ms;

    vt_store_init(&store, state, seed);
    due_ms = next_due_ms(&store);
    vt_store_fini(&store);
    if (due_ms > INT64_MAX) {
        return 0;
    }
    return due_ms == 0 ? 1 : (int64_t)due_ms;
}

void vt_rules_pace(struct vt_rules *rules, const struct vt_chain_config *config)
{
    const uint64_t ns_per_ms = 1000000;

    if (rules->version >= VT_RULES_EMPTY_BLOCKS) {
        rules->empty_block_ms =
            (int64_t)(config->empty_block_interval_ns / ns_per_ms);
    }
}
