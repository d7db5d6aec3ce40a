/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - invoices in the ledger simulation. Alice is the merchant.
 */
#include "modules/exchange/sim/part.h"

#include "modules/invoices/schema.h"

#define INVOICES 6u

struct model {
    /* Each has an amount while it is open. */
    struct vt_tx_invoice_create invoices[INVOICES];
};

static struct vt_view reference(struct vt_lsim_chain *c)
{
    return vt_view_str(vt_lsim_word(c, "invoice"));
}

static struct vt_tx_invoice_create *terms_of(struct vt_lsim_chain *c,
                                             struct vt_view name)
{
    struct model *m = vt_lsim_data(c, &vt_invoices_sim);

    return &m->invoices[name.ptr[0] - '0'];
}

static void create(struct vt_lsim_chain *c)
{
    const struct vt_tx_invoice_create p = {
        reference(c), vt_lsim_asset(c, "asset"), vt_lsim_amount(c, "amount"),
        vt_lsim_now_ms(c) + vt_lsim_number(c, "ms")};

    (void)vt_lsim_offer(c, VT_ALICE, VT_TX_INVOICE_CREATE, &p);
}

static void cancel(struct vt_lsim_chain *c)
{
    const struct vt_view name = reference(c);

    (void)vt_lsim_offer(c, VT_ALICE, VT_TX_INVOICE_CANCEL, &name);
}

static void pay(struct vt_lsim_chain *c)
{
    struct vt_tx_invoice_pay p = {.to = c->actors[VT_ALICE],
                                  .reference = reference(c)};
    struct vt_invoice invoice;

    if (!vt_invoice_load(c->store, &p.to, p.reference, &invoice)) {
        const struct vt_tx_invoice_create missing = {
            p.reference, vt_asset_token, vt_amount_u64(70),
            vt_lsim_now_ms(c) + 60000};

        (void)vt_lsim_send(c, VT_ALICE, VT_TX_INVOICE_CREATE, &missing);
        vt_invoice_load(c->store, &p.to, p.reference, &invoice);
    }
    p.asset = invoice.asset;
    p.amount = invoice.amount;
    p.limit.asset = vt_lsim_is(c, "with", "token") ? vt_asset_token : p.asset;
    p.limit.amount = vt_lsim_amount(c, "limit");
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_INVOICE_PAY, &p);
}

#define INVOICE "invoice:0|1|2|3|4|5"
const struct vt_lsim_generator vt_invoice_create_generators[] = {
    {"create-invoice", INVOICE " asset:asset amount:amount ms:60000|60000|1000",
     .run = create},
    {0}};
const struct vt_lsim_generator vt_invoice_cancel_generators[] = {
    {"cancel-invoice", INVOICE, .run = cancel, .rarity = 2}, {0}};
const struct vt_lsim_generator vt_invoice_pay_generators[] = {
    {"pay-invoice", "by:user " INVOICE " with:same|same|token limit:900000|50",
     .run = pay},
    {0}};

static void predict_payment(struct vt_lsim_chain *c,
                            const struct vt_lsim_outcome *o)
{
    const struct vt_tx_invoice_pay *p = o->payload;
    struct vt_tx_invoice_create *terms = terms_of(c, p->reference);

    if (terms->amount.lo != p->amount.lo || terms->expires_ms <= c->time_ms) {
        vt_lsim_violation(c, "closed invoice paid: on %s", c->name);
    }
    terms->amount = vt_amount_u64(0);
    vt_lsim_predict_payment(c, o,
                            &(struct vt_tx_pay){.to = p->to,
                                                .asset = p->asset,
                                                .amount = p->amount,
                                                .limit = p->limit});
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const int is_merchant = vt_address_eq(&o->tx->sender, &c->actors[VT_ALICE]);

    if (o->kind == VT_TX_INVOICE_PAY) {
        predict_payment(c, o);
    } else if (o->kind == VT_TX_INVOICE_CREATE && is_merchant) {
        const struct vt_tx_invoice_create *p = o->payload;

        *terms_of(c, p->reference) = (struct vt_tx_invoice_create){
            .amount = p->amount, .expires_ms = p->expires_ms};
    } else if (o->kind == VT_TX_INVOICE_CANCEL && is_merchant) {
        terms_of(c, *(const struct vt_view *)o->payload)->amount.lo = 0;
    }
}

const struct vt_lsim_part vt_invoices_sim = {.data_size = sizeof(struct model),
                                             .predict = predict};
