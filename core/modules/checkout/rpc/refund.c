/* SPDX-License-Identifier: Apache-2.0
 *
 * refund.c - a refund as a process of its own, because its checkout may be paid
 * all the while. The transactions of its payout belong to it.
 */
#include "base/bytes.h"
#include "modules/checkout/rpc/shown.h"
#include "modules/custody/rpc/payout.h"

/* A refund as it is now. */
struct refund {
    struct vt_shop_refund entry;
    enum vt_refund_state state;
    struct vt_payout payout;
};

static bool has_link(const struct refund *r)
{
    return !vt_address_eq(&r->entry.claimant, &vt_address_black_hole);
}

static void assess(struct vt_process *p, const struct vt_process_chain *chain,
                   const struct vt_checkout *c, struct refund *r)
{
    char symbol[VT_SYMBOL_MAX + 1] = "";
    struct vt_outside_asset asset;

    r->state = vt_refund_assess_shown(chain->store, c, &r->entry,
                                      chain->time_ms, &r->payout);
    if (vt_outside_asset_load(chain->store, &r->entry.asset, &asset)) {
        memcpy(symbol, asset.terms.symbol.ptr, asset.terms.symbol.len);
        vt_process_set_amount(p, "amount", r->entry.sent, asset.terms.decimals,
                              symbol);
    }
}

/* ---- steps --------------------------------------------------------------- */

/* A command may be repeated, and only its first transaction is a step. */
static const struct vt_process_tx *first_of(struct vt_process_found found,
                                            const struct refund *r,
                                            uint16_t kind)
{
    struct vt_checkout_subject s;

    for (size_t i = 0; i < found.count; i++) {
        if (found.items[i].tx.kind == kind &&
            vt_checkout_subject(&found.items[i].tx, &s) &&
            strcmp(s.refund, r->entry.name) == 0) {
            return &found.items[i];
        }
    }
    return nullptr;
}

/* Returns 0 if only its transaction can tell. */
static uint64_t granted_ms(const struct refund *r)
{
    if (!has_link(r)) {
        return r->payout.requested_ms;
    }
    return r->entry.expires_ms == 0
               ? 0
               : r->entry.expires_ms - VT_CHECKOUT_CLAIM_MS;
}

/* The steps before the payout. An undone payment cancels a link without a
 * transaction or a time of its own, so the first step has to say that. */
static void add_early_steps(struct vt_process *p,
                            const struct vt_process_chain *chain,
                            const struct refund *r,
                            struct vt_process_found found)
{
    auto revocation = first_of(found, r, VT_TX_CHECKOUT_DECIDE);
    const bool is_unused =
        r->state == VT_REFUND_CANCELLED && r->entry.payout == 0;
    const bool has_lapsed = is_unused && r->entry.expires_ms != 0;
    const struct vt_process_step steps[] = {
        {"refunding",
         is_unused && !has_lapsed && revocation == nullptr
             ? VT_SAY("The merchant granted a refund of {amount}, which was "
                      "cancelled later",
                      "商户曾发起 {amount} 的退款，后已取消")
             : VT_SAY("The merchant granted a refund of {amount}",
                      "商户已发起 {amount} 的退款"),
         chain, first_of(found, r, VT_TX_CHECKOUT_REFUND),
         .time_ms = granted_ms(r)},
        {"claimed",
         VT_SAY("The customer claimed the refund of {amount}",
                "顾客已领取 {amount} 的退款"),
         chain, first_of(found, r, VT_TX_CHECKOUT_CLAIM),
         .time_ms = has_link(r) ? r->payout.requested_ms : 0},
        {"revoked",
         VT_SAY("The merchant revoked the refund of {amount}",
                "商户已撤销 {amount} 的退款"),
         chain, .tx = revocation},
        {"lapsed",
         VT_SAY("The refund of {amount} lapsed unclaimed",
                "{amount} 的退款无人领取，已失效"),
         .time_ms = has_lapsed ? r->entry.expires_ms : 0}};

    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        if (steps[i].tx != nullptr || steps[i].time_ms != 0) {
            vt_process_step(p, steps[i]);
        }
    }
}

void vt_refunds_add_steps(struct vt_process *p,
                          const struct vt_process_chain *chain,
                          const struct vt_checkout *c,
                          struct vt_process_found found)
{
    static const struct vt_process_step ends[] = {
        [VT_REFUND_PAID] = {"refunded",
                            .text = {"Refunded {amount}", "已退还 {amount}"}},
        [VT_REFUND_FAILED] = {"refund_failed",
                              .text = {"The refund of {amount} failed",
                                       "{amount} 的退款未成功"}},
        [VT_REFUND_CANCELLED] = {
            "refund_cancelled", .text = {"The refund of {amount} was cancelled",
                                         "{amount} 的退款已取消"}}};
    struct vt_scan scan;
    struct refund r;

    vt_checkout_seek_refunds(c, &scan);
    while (vt_shop_refund_next(chain->store, &scan, &r.entry)) {
        assess(p, chain, c, &r);
        add_early_steps(p, chain, &r, found);
        if (r.entry.payout != 0 && r.state != VT_REFUND_SENDING) {
            struct vt_process_step step = ends[r.state];

            step.time_ms = r.payout.changed_ms;
            step.outside = r.payout.reference;
            vt_process_step(p, step);
        }
    }
}

/* ---- the process --------------------------------------------------------- */

static bool load(struct vt_ledger_store *store, const struct vt_tx *tx,
                 struct vt_checkout *c, struct vt_shop_refund *out)
{
    struct vt_checkout_subject s;

    return vt_checkout_subject(tx, &s) && s.refund[0] != '\0' &&
           vt_checkout_load(store, &s.name.merchant,
                            vt_view_str(s.name.reference), c) &&
           vt_shop_refund_load(store, c->number, vt_view_str(s.refund), out);
}

static bool may_request_payout(const struct vt_process_tx *t, const void *)
{
    return t->tx.kind == VT_TX_CHECKOUT_REFUND ||
           t->tx.kind == VT_TX_CHECKOUT_CLAIM;
}

static bool is_merchant(struct vt_ledger_store *store,
                        const struct vt_address *account)
{
    struct vt_checkout_name name;
    struct vt_scan scan;

    vt_own_checkout_seek(account, 0, VT_ADDRESS_LEN, &scan);
    return vt_own_checkout_next(store, &scan, &name);
}

/* No entry leads from a payout to its refund, but the transaction that asked
 * for the payout names it. */
static bool load_by_payout(struct vt_process *p,
                           const struct vt_process_chain *chain,
                           const struct vt_process_tx *t, struct vt_checkout *c,
                           struct vt_shop_refund *out)
{
    struct vt_payout payout;

    if (t->tx.kind == VT_TX_WITHDRAW ||
        !vt_payout_of_tx(chain->store, t, &payout) ||
        !is_merchant(chain->store, &payout.owner)) {
        return false;
    }
    vt_process_party(p, &payout.owner);
    const struct vt_process_found found = vt_process_find(
        p, chain,
        (struct vt_process_search){.account = payout.owner,
                                   .height = t->height,
                                   .looks_back = true,
                                   .from_ms = payout.requested_ms,
                                   .to_ms = payout.requested_ms,
                                   .decides_state = true,
                                   .matches = may_request_payout,
                                   .key = &payout.number,
                                   .key_size = sizeof payout.number});

    for (size_t i = 0; i < found.count; i++) {
        if (load(chain->store, &found.items[i].tx, c, out) &&
            out->payout == payout.number) {
            return true;
        }
    }
    return false;
}

static bool is_of_refund(const struct vt_process_tx *t, const void *key)
{
    const struct vt_checkout_subject *k = key;
    struct vt_checkout_subject s;

    return vt_checkout_subject(&t->tx, &s) &&
           vt_address_eq(&s.name.merchant, &k->name.merchant) &&
           strcmp(s.name.reference, k->name.reference) == 0 &&
           strcmp(s.refund, k->refund) == 0;
}

static struct vt_process_found find_early_steps(
    struct vt_process *p, const struct vt_process_chain *chain,
    const struct vt_process_tx *t, const struct vt_checkout *c,
    const struct refund *r)
{
    struct vt_checkout_subject key = {.name.merchant = c->merchant};

    memcpy(key.name.reference, c->terms.reference, strlen(c->terms.reference));
    memcpy(key.refund, r->entry.name, strlen(r->entry.name));
    return vt_process_find(
        p, chain,
        (struct vt_process_search){
            .account = c->merchant,
            .height = t->height,
            .looks_back = true,
            .looks_ahead = true,
            .from_ms = granted_ms(r) != 0 ? granted_ms(r) : c->created_ms,
            .to_ms =
                r->entry.payout != 0 ? r->payout.requested_ms : c->changed_ms,
            .matches = is_of_refund,
            .key = &key,
            .key_size = sizeof key});
}

bool vt_refund_process(struct vt_process *p,
                       const struct vt_process_chain *chain,
                       const struct vt_process_tx *t)
{
    struct vt_checkout c;
    struct refund r;

    if (!(t->has_succeeded && load(chain->store, &t->tx, &c, &r.entry)) &&
        !load_by_payout(p, chain, t, &c, &r.entry)) {
        return false;
    }
    vt_process_party(p, &c.merchant);
    assess(p, chain, &c, &r);
    vt_process_set(p, "order", c.terms.reference);
    vt_process_title(p, "refund",
                     VT_SAY("Refund of {amount} for the order {order}",
                            "订单 {order} 的退款，金额 {amount}"));
    add_early_steps(p, chain, &r, find_early_steps(p, chain, t, &c, &r));
    if (r.entry.payout != 0) {
        vt_payout_tell(p, chain, t, &r.payout, VT_PROCESS_CANCELLED);
    } else if (r.state == VT_REFUND_OFFERED) {
        vt_process_conclude(p, VT_PROCESS_UNDER_WAY,
                            VT_SAY("It waits for the customer to use its link.",
                                   "正在等待顾客通过链接领取。"));
    } else {
        vt_process_conclude(
            p, VT_PROCESS_CANCELLED,
            VT_SAY("Its link no longer works, and nothing was paid.",
                   "其链接已失效，未支付任何款项。"));
    }
    return true;
}
