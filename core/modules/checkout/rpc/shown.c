/* SPDX-License-Identifier: Apache-2.0
 *
 * shown.c - see shown.h.
 */
#include "modules/checkout/rpc/shown.h"

#include "base/bytes.h"
#include "modules/custody/rpc/payout.h"

enum vt_refund_state vt_refund_assess_shown(struct vt_ledger_store *store,
                                            const struct vt_checkout *c,
                                            const struct vt_shop_refund *refund,
                                            uint64_t time_ms,
                                            struct vt_payout *payout)
{
    const enum vt_refund_state state =
        vt_refund_assess(store, c, refund, time_ms, payout);

    return vt_payout_is_undone(store, payout) ? VT_REFUND_SENDING : state;
}

void vt_checkout_assess_shown(struct vt_ledger_store *store,
                              const struct vt_checkout *c, uint64_t time_ms,
                              struct vt_checkout_status *out)
{
    struct vt_shop_refund refund;
    struct vt_payout payout;
    struct vt_scan scan;

    vt_checkout_assess(store, c, time_ms, out);
    vt_checkout_seek_refunds(c, &scan);
    while (out->state == VT_CHECKOUT_REFUNDED &&
           vt_shop_refund_next(store, &scan, &refund)) {
        if (vt_refund_assess_shown(store, c, &refund, time_ms, &payout) ==
            VT_REFUND_SENDING) {
            out->state = VT_CHECKOUT_REFUNDING;
        }
    }
}

bool vt_checkout_subject(const struct vt_tx *tx,
                         struct vt_checkout_subject *out)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    struct vt_view refund = vt_view_str("");
    struct vt_view reference;
    union {
        union vt_any_record any;
        struct vt_tx_checkout_create checkout_create;
        struct vt_tx_checkout_decide checkout_decide;
        struct vt_tx_checkout_refund checkout_refund;
        struct vt_tx_checkout_claim checkout_claim;
    } p;

    if (tx->kind < VT_TX_CHECKOUT_CREATE || tx->kind > VT_TX_CHECKOUT_CLAIM ||
        vt_record_decode(type->record, tx->payload, &p) != VT_OK) {
        return false;
    }
    memset(out, 0, sizeof *out);
    out->name.merchant = tx->sender;
    switch (tx->kind) {
    case VT_TX_CHECKOUT_CREATE:
        reference = vt_view_str(p.checkout_create.terms.reference);
        break;
    case VT_TX_CHECKOUT_DECIDE:
        reference = p.checkout_decide.reference;
        if (p.checkout_decide.act == VT_RULING_REVOKE) {
            refund = p.checkout_decide.refund;
        }
        break;
    case VT_TX_CHECKOUT_REFUND:
        reference = vt_view_str(p.checkout_refund.reference);
        refund = vt_view_str(p.checkout_refund.refund);
        break;
    default:
        out->name.merchant = p.checkout_claim.merchant;
        reference = vt_view_str(p.checkout_claim.reference);
        refund = vt_view_str(p.checkout_claim.refund);
    }
    memcpy(out->name.reference, reference.ptr, reference.len);
    memcpy(out->refund, refund.ptr, refund.len);
    return true;
}
