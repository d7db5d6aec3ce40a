/* SPDX-License-Identifier: Apache-2.0
 *
 * process.c - a checkout as a process, with its payments and refunds.
 */
#include "base/bytes.h"
#include "modules/checkout/rpc/shown.h"

#include <stdio.h>

#define PAYMENTS_MAX 24u

struct key {
    struct vt_checkout_name name;
    struct {
        struct vt_hash asset;
        uint8_t slot[sizeof(uint32_t)];
    } places[VT_CHECKOUT_ASSETS_MAX];
};

static bool read_report(const struct vt_tx *tx,
                        struct vt_tx_report_deposit *out)
{
    return tx->kind == VT_TX_REPORT_DEPOSIT &&
           vt_tx_report_deposit_decode(tx->payload, out) == VT_OK;
}

/* A report that has come too late fails, but still belongs to the payment. */
static bool find_name(struct vt_ledger_store *store,
                      const struct vt_process_tx *t,
                      struct vt_checkout_name *out)
{
    struct vt_tx_report_deposit report;
    struct vt_outside_asset asset;
    struct vt_checkout_subject subject;
    uint64_t number;

    if (vt_checkout_subject(&t->tx, &subject)) {
        *out = subject.name;
        return t->has_succeeded;
    }
    return read_report(&t->tx, &report) &&
           vt_outside_asset_load(store, &report.asset, &asset) &&
           (t->has_succeeded || vt_deposit_mark_load(store, asset.terms.network,
                                                     report.coin, &number)) &&
           vt_checkout_slot_load(store, asset.terms.network, report.slot, out);
}

static bool is_of_checkout(const struct vt_process_tx *t, const void *key)
{
    const struct key *k = key;
    struct vt_tx_report_deposit report;
    struct vt_checkout_subject s;

    for (size_t i = 0;
         i < VT_CHECKOUT_ASSETS_MAX && read_report(&t->tx, &report); i++) {
        if (vt_hash_eq(&k->places[i].asset, &report.asset) &&
            vt_get_u32(k->places[i].slot) == report.slot) {
            return true;
        }
    }
    return vt_checkout_subject(&t->tx, &s) &&
           vt_address_eq(&s.name.merchant, &k->name.merchant) &&
           strcmp(s.name.reference, k->name.reference) == 0;
}

static struct vt_process_found find_transactions(
    struct vt_process *p, const struct vt_process_chain *chain,
    const struct vt_checkout *c, uint64_t height)
{
    struct key key = {.name.merchant = c->merchant};

    (void)snprintf(key.name.reference, sizeof key.name.reference, "%s",
                   c->terms.reference);
    for (uint32_t i = 0; i < c->asset_count; i++) {
        key.places[i].asset = c->assets[i].asset;
        vt_put_u32(key.places[i].slot, c->assets[i].slot);
    }
    return vt_process_find(p, chain,
                           (struct vt_process_search){.account = c->merchant,
                                                      .height = height,
                                                      .looks_back = true,
                                                      .looks_ahead = true,
                                                      .from_ms = c->created_ms,
                                                      .to_ms = c->changed_ms,
                                                      .matches = is_of_checkout,
                                                      .key = &key,
                                                      .key_size = sizeof key});
}

/* The last report of a deposit is the one that has booked it. */
static const struct vt_process_tx *report_of(struct vt_process_found found,
                                             const struct vt_deposit *d)
{
    struct vt_tx_report_deposit report;

    for (size_t i = found.count; i-- > 0;) {
        if (found.items[i].time_ms == d->time_ms &&
            read_report(&found.items[i].tx, &report) &&
            strcmp(report.reference, d->reference) == 0) {
            return &found.items[i];
        }
    }
    return nullptr;
}

static void add_payments(struct vt_process *p,
                         const struct vt_process_chain *chain,
                         const struct vt_checkout *c,
                         struct vt_process_found found)
{
    struct vt_checkout_payment payment;
    struct vt_deposit d;
    struct vt_scan scan;

    vt_checkout_payment_seek(c->number, 0, sizeof c->number, &scan);
    for (uint32_t i = 0; i < PAYMENTS_MAX && vt_checkout_payment_next(
                                                 chain->store, &scan, &payment);
         i++) {
        vt_own_deposit_load(chain->store, &c->merchant, payment.deposit, &d);
        vt_process_set_amount(p, "amount", d.amount, d.decimals, d.symbol);
        vt_process_step(
            p, (struct vt_process_step){
                   .name = d.state == VT_DEPOSIT_UNDONE ? "undone" : "received",
                   .text = d.state == VT_DEPOSIT_UNDONE
                               ? VT_SAY("Received {amount}, which was undone",
                                        "曾收到 {amount}，已被撤销")
                           : payment.is_late
                               ? VT_SAY("Received {amount} late",
                                        "超时收到 {amount}")
                               : VT_SAY("Received {amount}", "已收到 {amount}"),
                   .chain = chain,
                   .tx = report_of(found, &d),
                   .time_ms = d.time_ms,
                   .outside = d.reference});
    }
}

static void add_decision(struct vt_process *p,
                         const struct vt_process_chain *chain,
                         const struct vt_process_tx *t)
{
    static const struct vt_process_step rulings[] = {
        [VT_RULING_ACCEPT] = {"accepted",
                              {"The merchant accepted the payment",
                               "商户已接受付款"}},
        [VT_RULING_EXPIRE] = {
            "closed", {"The merchant let it expire", "商户已使其过期"}}};
    struct vt_tx_checkout_decide decision;

    if (t->tx.kind == VT_TX_CHECKOUT_DECIDE &&
        vt_tx_checkout_decide_decode(t->tx.payload, &decision) == VT_OK &&
        decision.act != VT_RULING_REVOKE) {
        struct vt_process_step step = rulings[decision.act];

        step.chain = chain;
        step.tx = t;
        vt_process_step(p, step);
    }
}

static const struct {
    enum vt_process_state state;
    struct vt_process_text text;
} states[] = {
    [VT_CHECKOUT_OPEN] = {VT_PROCESS_UNDER_WAY,
                          {"It waits for a payment.", "正在等待付款。"}},
    [VT_CHECKOUT_UNDERPAID] = {VT_PROCESS_UNDER_WAY,
                               {"A part of the price is still missing.",
                                "尚未付清。"}},
    [VT_CHECKOUT_CONFIRMING] = {VT_PROCESS_UNDER_WAY,
                                {"A payment waits for its confirmations.",
                                 "付款正在等待确认。"}},
    [VT_CHECKOUT_PAID] = {VT_PROCESS_DONE, {"It has been paid.", "已支付。"}},
    [VT_CHECKOUT_OVERPAID] = {VT_PROCESS_DONE,
                              {"It has been paid, with more than was due.",
                               "已支付，金额超出应付。"}},
    [VT_CHECKOUT_PAID_LATE] =
        {VT_PROCESS_UNDER_WAY,
         {"It was paid late, and the merchant must accept or refund it.",
          "付款已超时，须由商户接受或退款。"}},
    [VT_CHECKOUT_PAID_SHORT] = {VT_PROCESS_UNDER_WAY,
                                {"It was paid only in part, and the merchant "
                                 "must accept or refund it.",
                                 "仅支付了部分金额，须由商户接受或退款。"}},
    [VT_CHECKOUT_EXPIRED] = {VT_PROCESS_EXPIRED,
                             {"It has expired without a payment.",
                              "已过期，未收到付款。"}},
    [VT_CHECKOUT_REFUNDING] = {VT_PROCESS_UNDER_WAY,
                               {"It is being refunded.", "正在退款。"}},
    [VT_CHECKOUT_REFUNDED] = {VT_PROCESS_REFUNDED,
                              {"It has been refunded.", "已退款。"}}};

vt_process_describer vt_checkout_process;

bool vt_checkout_process(struct vt_process *p,
                         const struct vt_process_chain *chain,
                         const struct vt_process_tx *t)
{
    struct vt_checkout_status status;
    struct vt_checkout_name name;
    struct vt_checkout c;

    if (vt_refund_process(p, chain, t)) {
        return true;
    }
    if (!find_name(chain->store, t, &name) ||
        !vt_checkout_load(chain->store, &name.merchant,
                          vt_view_str(name.reference), &c)) {
        return false;
    }
    vt_process_party(p, &c.merchant);
    const struct vt_process_found found =
        find_transactions(p, chain, &c, t->height);
    const bool has_creation =
        found.count > 0 && found.items->tx.kind == VT_TX_CHECKOUT_CREATE;

    vt_process_set(p, "order", c.terms.reference);
    vt_process_set_amount(p, "price", c.terms.price, 18, c.terms.currency);
    vt_process_title(p, "checkout",
                     VT_SAY("Checkout of {price} for the order {order}",
                            "订单 {order} 的收款，金额 {price}"));
    vt_process_step(
        p, (struct vt_process_step){.name = "created",
                                    .text = VT_SAY("Created", "已创建"),
                                    .chain = chain,
                                    .tx = has_creation ? found.items : nullptr,
                                    .time_ms = c.created_ms,
                                    .account = &c.merchant});
    add_payments(p, chain, &c, found);
    for (size_t i = 0; i < found.count; i++) {
        add_decision(p, chain, &found.items[i]);
    }
    vt_refunds_add_steps(p, chain, &c, found);
    vt_process_sort(p);
    vt_checkout_assess_shown(chain->store, &c, chain->time_ms, &status);
    vt_process_conclude(p, states[status.state].state,
                        states[status.state].text);
    return true;
}
