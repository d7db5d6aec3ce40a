/* SPDX-License-Identifier: Apache-2.0
 *
 * updates.c - counts deposits, takes the merchant's decisions, and announces
 * changes. Every event comes from the checkout's one timer, because an expiry
 * has no transaction, and an operator's report has no result.
 */
#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/checkout/private.h"
#include "modules/contracts/meter.h"
#include "modules/rates/rates.h"

#include <string.h>

#define LOOK_MS_MIN UINT64_C(5000)
#define LOOK_MS_MAX UINT64_C(3600000)

/* Replaces the timer, or with 0 removes it. */
static void save_with_timer(struct vt_exec *x, struct vt_checkout *c,
                            uint64_t due_ms)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TIMER_PAYLOAD_MAX);
    struct vt_timer timer = {
        .due_ms = due_ms, .sender = c->merchant, .kind = VT_TX_CHECKOUT_UPDATE};
    struct vt_tx_checkout_update p;

    if (c->timer_ms != 0) {
        vt_timer_cancel(x, c->timer_ms, c->timer);
    }
    if (due_ms != 0) {
        memcpy(p.reference, c->terms.reference, sizeof p.reference);
        vt_store_fail(x->store, vt_tx_checkout_update_encode(&p, &payload));
        timer.payload = vt_buf_view(&payload);
        vt_timer_add(x, &timer);
    }
    c->timer = timer.number;
    c->timer_ms = due_ms;
    vt_checkout_save(x->store, &c->merchant, vt_view_str(c->terms.reference),
                     c);
    vt_buf_fini(&payload);
}

void vt_checkout_touch(struct vt_exec *x, struct vt_checkout *c)
{
    c->changed_ms = (uint64_t)x->block.time_ms;
    save_with_timer(x, c, c->changed_ms);
}

/* ---- deposits ------------------------------------------------------------ */

/* An asset that was not accepted gets a place too, so that it can be refunded.
 * Returns NULL if none is left. */
static struct vt_amount *sum_of(struct vt_checkout *c,
                                const struct vt_arrival *arrival, int is_late)
{
    const uint32_t i = vt_checkout_find_asset(c, &arrival->deposit->asset);

    if (i == VT_CHECKOUT_ASSETS_MAX) {
        return NULL;
    }
    if (i == c->asset_count) {
        c->assets[c->asset_count++] =
            (struct vt_checkout_asset){.asset = arrival->deposit->asset,
                                       .network = arrival->network,
                                       .slot = arrival->slot};
    }
    return is_late ? &c->assets[i].late : &c->assets[i].in_time;
}

static int keeps_any(const struct vt_checkout *c,
                     const struct vt_checkout_status *status)
{
    int is_found = 0;

    for (uint32_t i = 0; i < c->asset_count; i++) {
        is_found |= !vt_amount_is_zero(status->kept[i]);
    }
    return is_found;
}

/* After everything was refunded, a new payment must cover the price anew. This
 * waits for that payment, so that a refund which fails restores the state. */
static void restart_if_refunded(struct vt_exec *x, struct vt_checkout *c)
{
    struct vt_checkout_status status;

    vt_checkout_assess(x->store, c, (uint64_t)x->block.time_ms, &status);
    if (!keeps_any(c, &status)) {
        c->is_accepted = 0;
        vt_refunds_deduct_all(x, c);
    }
}

/* A deposit below the minimum is a stray that the merchant has claimed, perhaps
 * only to return it. */
static int count(struct vt_exec *x, struct vt_checkout *c,
                 const struct vt_arrival *arrival)
{
    const struct vt_deposit *d = arrival->deposit;
    const struct vt_checkout_payment payment = {
        d->number, arrival->seen_ms,
        vt_checkout_is_late(c, arrival->seen_ms, (uint64_t)x->block.time_ms)};
    struct vt_outside_asset asset;
    struct vt_amount *sum;

    vt_outside_asset_load(x->store, &d->asset, &asset);
    if (vt_amount_cmp(d->amount, asset.terms.amount_min) < 0 ||
        (sum = sum_of(c, arrival, payment.is_late)) == NULL) {
        return 0;
    }
    restart_if_refunded(x, c);
    *sum = vt_amount_add_or_max(*sum, d->amount);
    vt_checkout_payment_save(x->store, c->number, d->number, &payment);
    return 1;
}

static int take_back(struct vt_exec *x, struct vt_checkout *c,
                     const struct vt_arrival *arrival)
{
    struct vt_checkout_payment payment;
    struct vt_checkout_status status;
    struct vt_amount *sum;

    if (!vt_checkout_payment_load(x->store, c->number, arrival->deposit->number,
                                  &payment) ||
        (sum = sum_of(c, arrival, payment.is_late)) == NULL ||
        !vt_amount_sub(*sum, arrival->deposit->amount, sum)) {
        return 0;
    }
    /* The merchant accepted and refunded payments that included this one. */
    c->is_accepted = 0;
    vt_refunds_revoke_all(x, c);
    vt_checkout_assess(x->store, c, (uint64_t)x->block.time_ms, &status);
    if (!status.keeps_price) {
        vt_refunds_deduct_all(x, c);
    }
    return 1;
}

void vt_checkout_arrived(struct vt_exec *x, const struct vt_arrival *arrival)
{
    struct vt_checkout_name name;
    struct vt_checkout c;

    if (vt_checkout_slot_load(x->store, arrival->network, arrival->slot,
                              &name) &&
        vt_checkout_load(x->store, &name.merchant, vt_view_str(name.reference),
                         &c) &&
        (arrival->deposit->state == VT_DEPOSIT_UNDONE
             ? take_back(x, &c, arrival)
             : count(x, &c, arrival))) {
        c.has_news = 1;
        vt_checkout_touch(x, &c);
    }
}

/* ---- decisions ----------------------------------------------------------- */

static uint32_t accept_payments(struct vt_exec *x, struct vt_checkout *c)
{
    struct vt_checkout_status status;

    vt_checkout_assess(x->store, c, (uint64_t)x->block.time_ms, &status);
    if (!keeps_any(c, &status)) {
        return VT_TX_CHECKOUT_UNPAID;
    }
    c->is_accepted = c->is_accepted || !status.is_settled;
    return VT_TX_DONE;
}

uint32_t vt_checkout_decide_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_checkout_decide *p)
{
    const uint64_t now_ms = (uint64_t)x->block.time_ms;
    uint32_t code = VT_TX_DONE;
    struct vt_checkout c;

    if (!vt_checkout_load(x->store, &tx->sender, p->reference, &c)) {
        return VT_TX_NO_CHECKOUT;
    }
    if (p->act == VT_RULING_ACCEPT) {
        code = accept_payments(x, &c);
    } else if (p->act == VT_RULING_REVOKE) {
        code = vt_refund_revoke(x, &c, p->refund);
    } else if (now_ms < c.expires_ms) {
        c.expires_ms = now_ms;
    }
    if (code == VT_TX_DONE) {
        vt_checkout_touch(x, &c);
    }
    return code;
}

/* ---- the timer ----------------------------------------------------------- */

static uint32_t announce_refunds(struct vt_exec *x, const struct vt_checkout *c)
{
    struct vt_shop_refund refund;
    uint32_t code = VT_TX_DONE;
    struct vt_payout payout;
    struct vt_scan scan;

    vt_checkout_seek_refunds(c, &scan);
    while (code == VT_TX_DONE &&
           vt_shop_refund_next(x->store, &scan, &refund)) {
        const enum vt_refund_state state = vt_refund_assess(
            x->store, c, &refund, (uint64_t)x->block.time_ms, &payout);

        if (state != refund.announced) {
            refund.announced = (uint8_t)state;
            vt_shop_refund_save(x->store, c->number, vt_view_str(refund.name),
                                &refund);
            code = vt_emit_checkout_refund_changed(
                x, &c->merchant,
                &(struct vt_checkout_refund_changed_event){
                    c->terms.reference, refund.name,
                    vt_refund_state_name(state)});
        }
    }
    return code;
}

static uint32_t announce_state(struct vt_exec *x, struct vt_checkout *c,
                               enum vt_checkout_state state)
{
    char price[64];

    if (state == c->announced && !c->has_news) {
        return VT_TX_DONE;
    }
    c->announced = (uint8_t)state;
    c->has_news = 0;
    vt_amount_format(c->terms.price, VT_PRICE_DECIMALS, price);
    return vt_emit_checkout_changed(
        x, &c->merchant,
        &(struct vt_checkout_changed_event){c->terms.reference,
                                            vt_checkout_state_name(state),
                                            price, c->terms.currency});
}

/* No hook reports a note or the end of a payout, so the timer looks for them.
 * Its pauses grow with the time since the last change, which keeps the number
 * of looks small. Returns 0 if only a transaction can change anything. */
static uint64_t next_look(const struct vt_checkout *c,
                          const struct vt_checkout_status *s, uint64_t now_ms)
{
    const uint64_t quiet_ms = (now_ms - c->changed_ms) / 4;
    uint64_t due_ms = now_ms + (quiet_ms < LOOK_MS_MIN   ? LOOK_MS_MIN
                                : quiet_ms > LOOK_MS_MAX ? LOOK_MS_MAX
                                                         : quiet_ms);

    if (s->state > VT_CHECKOUT_CONFIRMING && !s->is_sending) {
        return s->lapses_ms;
    }
    if (now_ms < c->expires_ms && c->expires_ms < due_ms) {
        due_ms = c->expires_ms;
    }
    return due_ms;
}

/* Every signed transaction has a scheme. */
uint32_t vt_checkout_update_permit(struct vt_exec *x, const struct vt_tx *tx)
{
    (void)x;
    return tx->scheme == 0 ? VT_TX_DONE : VT_TX_UNKNOWN_KIND;
}

uint32_t vt_checkout_update_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_checkout_update *p)
{
    const uint64_t now_ms = (uint64_t)x->block.time_ms;
    struct vt_checkout_status status;
    struct vt_checkout c;
    uint32_t code;

    if (!vt_checkout_load(x->store, &tx->sender, vt_view_str(p->reference),
                          &c)) {
        return VT_TX_NO_CHECKOUT;
    }
    if (!vt_meter_is_running(x)) {
        return vt_meter_run_timer(x, tx, c.timer);
    }
    vt_checkout_assess(x->store, &c, now_ms, &status);
    code = announce_refunds(x, &c);
    code = code != VT_TX_DONE ? code : announce_state(x, &c, status.state);
    save_with_timer(x, &c, next_look(&c, &status, now_ms));
    return code;
}
