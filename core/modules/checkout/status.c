/* SPDX-License-Identifier: Apache-2.0
 *
 * status.c - derives the state of a checkout. Payments in several assets add
 * up, each as its share of the amount that was due in that asset.
 */
#include "base/bytes.h"
#include "modules/checkout/checkout.h"
#include "modules/rates/rates.h"

#include <string.h>

#define NOTES_READ_MAX 32u
#define PLACES_MAX 8u

static const struct vt_amount zero;

const char *vt_checkout_state_name(enum vt_checkout_state state)
{
    static const char *const names[] = {"created",    "open",       "underpaid",
                                        "confirming", "paid",       "overpaid",
                                        "paid_late",  "paid_short", "expired",
                                        "refunding",  "refunded"};

    return names[state];
}

const char *vt_refund_state_name(enum vt_refund_state state)
{
    static const char *const names[] = {"created", "offered", "sending",
                                        "paid",    "failed",  "cancelled"};

    return names[state];
}

uint32_t vt_checkout_find_asset(const struct vt_checkout *c,
                                const struct vt_hash *asset)
{
    uint32_t i = 0;

    while (i < c->asset_count && !vt_hash_eq(&c->assets[i].asset, asset)) {
        i++;
    }
    return i;
}

uint32_t vt_checkout_find_network(const struct vt_checkout *c, uint32_t network)
{
    uint32_t i = 0;

    while (i < c->asset_count && c->assets[i].network != network) {
        i++;
    }
    return i;
}

void vt_checkout_seek_refunds(const struct vt_checkout *c, struct vt_scan *out)
{
    vt_shop_refund_seek(c->number, vt_view_str(""), sizeof c->number, out);
}

void vt_checkout_seek_notes(const struct vt_checkout *c,
                            const struct vt_checkout_asset *asset,
                            struct vt_scan *out)
{
    vt_outside_note_seek(
        asset->network, &c->merchant, asset->slot, vt_view_str(""),
        sizeof asset->network + VT_ADDRESS_LEN + sizeof asset->slot, out);
}

/* Collected funds have another name, but keep their amount and the time of
 * their first sighting. */
int vt_checkout_note_is_outdated(struct vt_ledger_store *store,
                                 const struct vt_checkout *c,
                                 const struct vt_checkout_asset *asset,
                                 const struct vt_outside_note *n)
{
    struct vt_checkout_payment payment;
    struct vt_outside_note other;
    struct vt_deposit deposit;
    struct vt_scan scan;
    int is_found = 0;

    if (n->note.reason != VT_NOTE_UNCOLLECTED) {
        return 0;
    }
    vt_checkout_seek_notes(c, asset, &scan);
    for (uint32_t i = 0;
         i < NOTES_READ_MAX && vt_outside_note_next(store, &scan, &other);
         i++) {
        is_found |= other.note.reason != VT_NOTE_UNCOLLECTED &&
                    other.seen_ms == n->seen_ms &&
                    vt_amount_cmp(other.note.units, n->note.units) == 0;
    }
    vt_checkout_payment_seek(c->number, 0, sizeof c->number, &scan);
    for (uint32_t i = 0;
         i < NOTES_READ_MAX && vt_checkout_payment_next(store, &scan, &payment);
         i++) {
        is_found |= payment.seen_ms == n->seen_ms &&
                    vt_own_deposit_load(store, &c->merchant, payment.deposit,
                                        &deposit) &&
                    vt_amount_cmp(deposit.amount, n->note.units) == 0;
    }
    return is_found;
}

int vt_checkout_is_late(const struct vt_checkout *c, uint64_t seen_ms,
                        uint64_t time_ms)
{
    return seen_ms >= c->expires_ms ||
           time_ms >= c->expires_ms + VT_CHECKOUT_GRACE_MS;
}

struct vt_amount vt_checkout_round(struct vt_amount units, uint32_t decimals)
{
    const struct vt_amount step =
        vt_power_of_ten(decimals > PLACES_MAX ? decimals - PLACES_MAX : 0);
    struct vt_amount steps;

    return vt_amount_scale(units, vt_amount_u64(1), step, VT_ROUND_UP,
                           &steps) &&
                   vt_amount_mul_u64(steps, step.lo, &steps)
               ? steps
               : units;
}

enum vt_refund_state vt_refund_assess(struct vt_ledger_store *store,
                                      const struct vt_checkout *c,
                                      const struct vt_shop_refund *refund,
                                      uint64_t time_ms,
                                      struct vt_payout *payout)
{
    if (refund->payout == 0) {
        memset(payout, 0, sizeof *payout);
        return time_ms < refund->expires_ms ? VT_REFUND_OFFERED
                                            : VT_REFUND_CANCELLED;
    }
    vt_own_payout_load(store, &c->merchant, refund->payout, payout);
    return payout->state == VT_PAYOUT_PAID        ? VT_REFUND_PAID
           : payout->state == VT_PAYOUT_FAILED    ? VT_REFUND_FAILED
           : payout->state == VT_PAYOUT_CANCELLED ? VT_REFUND_CANCELLED
                                                  : VT_REFUND_SENDING;
}

/* ---- sums over the assets ------------------------------------------------ */

static struct vt_amount less(struct vt_amount a, struct vt_amount b)
{
    return vt_amount_sub(a, b, &a) ? a : zero;
}

static int has_any(const struct vt_checkout *c, const struct vt_amount *amounts)
{
    int is_found = 0;

    for (uint32_t i = 0; i < c->asset_count; i++) {
        is_found |= !vt_amount_is_zero(amounts[i]);
    }
    return is_found;
}

static int has_accepted(const struct vt_checkout *c,
                        const struct vt_amount *amounts)
{
    int is_found = 0;

    for (uint32_t i = 0; i < c->asset_count; i++) {
        is_found |= !vt_amount_is_zero(amounts[i]) &&
                    !vt_amount_is_zero(c->assets[i].due);
    }
    return is_found;
}

/* What the amounts are worth in one of the assets, rounded down. */
static struct vt_amount worth(const struct vt_checkout *c,
                              const struct vt_amount *amounts, uint32_t in)
{
    struct vt_amount sum = amounts[in];

    for (uint32_t i = 0; i < c->asset_count; i++) {
        struct vt_amount share;

        if (i != in && !vt_amount_is_zero(amounts[i]) &&
            vt_amount_scale(amounts[i], c->assets[in].due, c->assets[i].due,
                            VT_ROUND_DOWN, &share)) {
            sum = vt_amount_add_or_max(sum, share);
        }
    }
    return sum;
}

/* The price in one of the assets. It includes what is overdrawn in any of them,
 * which would otherwise be paid back and still count. */
static struct vt_amount price_in(const struct vt_checkout *c,
                                 const struct vt_checkout_status *s,
                                 uint32_t in)
{
    return vt_amount_is_zero(c->assets[in].due)
               ? zero
               : vt_amount_add_or_max(c->assets[in].due,
                                      worth(c, s->overdrawn, in));
}

static int covers_price(const struct vt_checkout *c,
                        const struct vt_checkout_status *s,
                        const struct vt_amount *amounts)
{
    for (uint32_t i = 0; i < c->asset_count; i++) {
        const struct vt_amount due = c->assets[i].due;
        struct vt_amount slack;

        if (!vt_amount_is_zero(due) &&
            vt_amount_mul_div(due, c->terms.tolerance, VT_BASIS_POINTS,
                              &slack) &&
            vt_amount_cmp(worth(c, amounts, i),
                          less(price_in(c, s, i), slack)) >= 0) {
            return 1;
        }
    }
    return 0;
}

/* ---- the status ---------------------------------------------------------- */

/* What counts towards the price. */
struct counted {
    struct vt_amount early_refunds[VT_CHECKOUT_ASSETS_MAX];
    struct vt_amount in_time[VT_CHECKOUT_ASSETS_MAX];
    struct vt_amount expected[VT_CHECKOUT_ASSETS_MAX]; /* with the pending */
    struct vt_amount with_late[VT_CHECKOUT_ASSETS_MAX];
    uint8_t decimals[VT_CHECKOUT_ASSETS_MAX];
};

static void add_refunds(struct vt_ledger_store *store,
                        const struct vt_checkout *c, uint64_t time_ms,
                        struct counted *counted, struct vt_checkout_status *s)
{
    struct vt_shop_refund refund;
    struct vt_payout payout;
    struct vt_scan scan;

    vt_checkout_seek_refunds(c, &scan);
    while (vt_shop_refund_next(store, &scan, &refund)) {
        const uint32_t i = vt_checkout_find_asset(c, &refund.asset);
        const enum vt_refund_state state =
            vt_refund_assess(store, c, &refund, time_ms, &payout);

        s->refund_count++;
        s->is_sending |= state == VT_REFUND_SENDING;
        if (state == VT_REFUND_OFFERED &&
            (s->lapses_ms == 0 || refund.expires_ms < s->lapses_ms)) {
            s->lapses_ms = refund.expires_ms;
        }
        if (state <= VT_REFUND_PAID && i < c->asset_count) {
            s->refunded[i] =
                vt_amount_add_or_max(s->refunded[i], refund.amount);
            counted->early_refunds[i] =
                vt_amount_add_or_max(counted->early_refunds[i],
                                     refund.is_early ? refund.amount : zero);
        }
    }
}

static struct vt_amount sum_notes(struct vt_ledger_store *store,
                                  const struct vt_checkout *c, uint32_t i,
                                  const struct vt_tx_custody_asset *terms,
                                  uint64_t time_ms)
{
    struct vt_amount sum = zero;
    struct vt_outside_note n;
    struct vt_scan scan;

    vt_checkout_seek_notes(c, &c->assets[i], &scan);
    for (uint32_t read = 0;
         read < NOTES_READ_MAX && vt_outside_note_next(store, &scan, &n);
         read++) {
        if (n.note.reason != VT_NOTE_UNDONE &&
            strcmp(n.note.token, terms->token) == 0 &&
            vt_amount_cmp(n.note.units, terms->amount_min) >= 0 &&
            !vt_checkout_is_late(c, n.seen_ms, time_ms) &&
            !vt_checkout_note_is_outdated(store, c, &c->assets[i], &n)) {
            sum = vt_amount_add_or_max(sum, n.note.units);
        }
    }
    return sum;
}

static void add_payments(struct vt_ledger_store *store,
                         const struct vt_checkout *c, uint64_t time_ms,
                         struct counted *counted, struct vt_checkout_status *s)
{
    for (uint32_t i = 0; i < c->asset_count; i++) {
        const struct vt_checkout_asset *a = &c->assets[i];
        const struct vt_amount all = vt_amount_add_or_max(a->in_time, a->late);
        struct vt_outside_asset outside;

        vt_outside_asset_load(store, &a->asset, &outside);
        counted->decimals[i] = outside.terms.decimals;
        s->minimum[i] = outside.terms.amount_min;
        s->pending[i] = sum_notes(store, c, i, &outside.terms, time_ms);
        s->kept[i] = less(all, s->refunded[i]);
        s->overdrawn[i] = less(s->refunded[i], all);
        counted->in_time[i] = less(a->in_time, counted->early_refunds[i]);
        counted->with_late[i] = less(all, counted->early_refunds[i]);
        counted->expected[i] =
            vt_amount_add_or_max(counted->in_time[i], s->pending[i]);
    }
}

/* An excess below the minimum cannot be paid back, so nobody has to act. */
static int has_refundable_excess(const struct vt_checkout *c,
                                 const struct vt_checkout_status *s)
{
    int is_found = 0;

    for (uint32_t i = 0; i < c->asset_count; i++) {
        is_found |= vt_amount_cmp(s->excess[i], s->minimum[i]) >= 0;
    }
    return is_found;
}

static enum vt_checkout_state state_of(const struct vt_checkout *c,
                                       const struct counted *counted,
                                       const struct vt_checkout_status *s,
                                       uint64_t time_ms)
{
    const int keeps_any = has_any(c, s->kept);

    if (s->is_settled && keeps_any) {
        return has_refundable_excess(c, s) ? VT_CHECKOUT_OVERPAID
                                           : VT_CHECKOUT_PAID;
    }
    if (!s->is_settled && covers_price(c, s, counted->expected)) {
        return VT_CHECKOUT_CONFIRMING;
    }
    if (!keeps_any && has_any(c, s->refunded)) {
        return s->is_sending || s->lapses_ms != 0 ? VT_CHECKOUT_REFUNDING
                                                  : VT_CHECKOUT_REFUNDED;
    }
    if (covers_price(c, s, counted->with_late)) {
        return VT_CHECKOUT_PAID_LATE;
    }
    if (time_ms >= c->expires_ms) {
        return keeps_any ? VT_CHECKOUT_PAID_SHORT : VT_CHECKOUT_EXPIRED;
    }
    return has_accepted(c, counted->expected) ? VT_CHECKOUT_UNDERPAID
                                              : VT_CHECKOUT_OPEN;
}

void vt_checkout_assess(struct vt_ledger_store *store,
                        const struct vt_checkout *c, uint64_t time_ms,
                        struct vt_checkout_status *out)
{
    struct counted counted = {0};

    memset(out, 0, sizeof *out);
    add_refunds(store, c, time_ms, &counted, out);
    add_payments(store, c, time_ms, &counted, out);
    for (uint32_t i = 0; i < c->asset_count; i++) {
        const struct vt_amount over =
            less(worth(c, out->kept, i), price_in(c, out, i));

        out->excess[i] =
            vt_amount_cmp(over, out->kept[i]) < 0 ? over : out->kept[i];
    }
    out->is_settled = c->is_accepted || covers_price(c, out, counted.in_time);
    out->keeps_price = covers_price(c, out, out->kept);
    out->state = state_of(c, &counted, out, time_ms);
    for (uint32_t i = 0;
         i < c->asset_count && out->state <= VT_CHECKOUT_UNDERPAID; i++) {
        const struct vt_amount rest = vt_checkout_round(
            less(price_in(c, out, i), worth(c, counted.expected, i)),
            counted.decimals[i]);

        out->missing[i] = rest;
        out->to_pay[i] =
            !vt_amount_is_zero(rest) && vt_amount_cmp(rest, out->minimum[i]) < 0
                ? out->minimum[i]
                : rest;
    }
}
