/* SPDX-License-Identifier: Apache-2.0
 *
 * timer.c - the timer queue, an ordered collection in the log ledger.
 */
#include "ledger/timer.h"

#include "ledger/dispatch.h"
#include "ledger/internal.h"

#define TIMERS_SINCE 2u

static struct vt_tx transaction_of(const struct vt_exec *x,
                                   const struct vt_timer *timer)
{
    return (struct vt_tx){.chain_id = x->block.chain_id,
                          .sender = timer->sender,
                          .kind = timer->kind,
                          .payload = timer->payload};
}

void vt_timer_add(struct vt_exec *x, struct vt_timer *timer)
{
    vt_timer_count_load(x->store, &timer->number);
    vt_timer_count_save(x->store, timer->number + 1);
    vt_timer_save(x->store, timer->due_ms, timer->number, timer);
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
}

static int first_due(struct vt_ledger_store *store, int64_t time_ms,
                     struct vt_timer *out)
{
    struct vt_scan scan;

    vt_timer_seek(0, 0, 0, &scan);
    return vt_timer_next(store, &scan, out) && time_ms >= 0 &&
           out->due_ms <= (uint64_t)time_ms;
}

void vt_timers_run(struct vt_exec *x)
{
    uint32_t left = x->rules->version < TIMERS_SINCE ? 0 : VT_TIMERS_PER_BLOCK;
    struct vt_timer timer;

    while (left-- > 0 && first_due(x->store, x->block.time_ms, &timer)) {
        const struct vt_tx tx = transaction_of(x, &timer);
        struct vt_dispatch d;

        vt_dispatch_init(&d, x->rules, &tx);
        if (d.type != NULL && d.type->fits != NULL &&
            d.type->fits(x, &tx) != VT_TX_DONE) {
            return;
        }
        vt_timer_cancel(x, timer.due_ms, timer.number);
        vt_dispatch_execute(x, &d);
        vt_store_commit(x->store);
    }
}

int64_t vt_timers_next(const struct vt_state *state)
{
    static const uint8_t seed[16]; /* A few entries need no secret. */
    struct vt_ledger_store store;
    struct vt_timer timer;
    int64_t due_ms = 0;

    vt_store_init(&store, state, seed);
    if (first_due(&store, INT64_MAX, &timer)) {
        due_ms = timer.due_ms == 0 ? 1 : (int64_t)timer.due_ms;
    }
    vt_store_fini(&store);
    return due_ms;
}
