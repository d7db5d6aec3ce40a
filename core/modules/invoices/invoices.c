/* SPDX-License-Identifier: Apache-2.0
 *
 * invoices.c - creates, pays and ends invoices.
 */
#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/bank/bank.h"
#include "modules/contracts/meter.h"
#include "modules/exchange/exchange.h"
#include "modules/invoices/internal.h"

static void save(struct vt_exec *x, const struct vt_address *merchant,
                 const struct vt_invoice *invoice)
{
    vt_invoice_save(x->store, merchant, invoice->reference, invoice);
    vt_own_invoice_save(x->store, merchant, ~invoice->created_ms,
                        invoice->reference, invoice);
}

static int is_past(const struct vt_exec *x, uint64_t time_ms)
{
    return time_ms <= (uint64_t)x->block.time_ms;
}

static uint32_t check_new(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_invoice_create *p,
                          struct vt_asset *asset)
{
    struct vt_invoice existing;

    if (vt_amount_is_zero(p->amount)) {
        return VT_TX_BAD_AMOUNT;
    }
    if (is_past(x, p->expires_ms)) {
        return VT_TX_INVOICE_EXPIRED;
    }
    if (!vt_bank_asset(x, &p->asset, asset)) {
        return VT_TX_NO_ASSET;
    }
    return vt_invoice_load(x->store, &tx->sender, p->reference, &existing)
               ? VT_TX_INVOICE_EXISTS
               : VT_TX_DONE;
}

uint32_t vt_invoice_create_admit(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_invoice_create *p)
{
    struct vt_asset asset;

    return check_new(x, tx, p, &asset);
}

/* The timer cancels the invoice in the merchant's name, so that a look-up needs
 * no clock to tell that it has expired. */
static uint64_t start_timer(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_invoice_create *p)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_timer timer = {.due_ms = p->expires_ms,
                             .sender = tx->sender,
                             .kind = VT_TX_INVOICE_CANCEL};

    vt_store_fail(x->store,
                  vt_tx_invoice_cancel_encode(p->reference, &payload));
    timer.payload = vt_buf_view(&payload);
    vt_timer_add(x, &timer);
    vt_buf_fini(&payload);
    return timer.number;
}

uint32_t vt_invoice_create_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_invoice_create *p)
{
    struct vt_invoice invoice = {.reference = p->reference,
                                 .state = VT_INVOICE_OPEN,
                                 .amount = p->amount,
                                 .asset = p->asset,
                                 .created_ms = (uint64_t)x->block.time_ms,
                                 .expires_ms = p->expires_ms};
    struct vt_asset asset;
    const uint32_t code = check_new(x, tx, p, &asset);

    if (code != VT_TX_DONE) {
        return code;
    }
    memcpy(invoice.symbol, asset.symbol, sizeof asset.symbol);
    invoice.decimals = asset.decimals;
    invoice.timer = start_timer(x, tx, p);
    save(x, &tx->sender, &invoice);
    return VT_TX_DONE;
}

static uint32_t load_open(struct vt_exec *x, const struct vt_address *merchant,
                          struct vt_view reference, struct vt_invoice *out)
{
    static const uint32_t codes[] = {
        [VT_INVOICE_OPEN] = VT_TX_DONE,
        [VT_INVOICE_PAID] = VT_TX_INVOICE_PAID,
        [VT_INVOICE_CANCELLED] = VT_TX_INVOICE_CANCELLED,
        [VT_INVOICE_EXPIRED] = VT_TX_INVOICE_EXPIRED};

    if (!vt_invoice_load(x->store, merchant, reference, out)) {
        return VT_TX_NO_INVOICE;
    }
    /* The payload's copy does not depend on later writes to the store. */
    out->reference = reference;
    return codes[out->state];
}

static void end(struct vt_exec *x, const struct vt_address *merchant,
                struct vt_invoice *invoice, enum vt_invoice_state state)
{
    vt_timer_cancel(x, invoice->expires_ms, invoice->timer);
    invoice->state = state;
    invoice->ended_ms = (uint64_t)x->block.time_ms;
    save(x, merchant, invoice);
}

uint32_t vt_invoice_cancel_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_view *p)
{
    struct vt_invoice invoice;
    const uint32_t code = load_open(x, &tx->sender, *p, &invoice);

    if (code == VT_TX_DONE) {
        end(x, &tx->sender, &invoice,
            is_past(x, invoice.expires_ms) ? VT_INVOICE_EXPIRED
                                           : VT_INVOICE_CANCELLED);
    }
    return code;
}

static uint32_t send_funds(struct vt_exec *x, const struct vt_address *payer,
                           const struct vt_tx_invoice_pay *p)
{
    const struct vt_tx_pay pay = {.to = p->to,
                                  .asset = p->asset,
                                  .amount = p->amount,
                                  .limit = p->limit,
                                  .memo = p->reference};

    if (!vt_hash_eq(&p->limit.asset, &p->asset)) {
        return vt_exchange_pay(x, payer, &pay, VT_REASON_INVOICE);
    }
    vt_meter_return(x, p->amount);
    return vt_amount_cmp(p->amount, p->limit.amount) > 0
               ? VT_TX_OVER_LIMIT
               : vt_bank_send(x, payer, &p->to, &p->asset, p->amount,
                              &x->receipt.burned,
                              (struct vt_posting_cause){VT_REASON_INVOICE,
                                                        p->reference});
}

uint32_t vt_invoice_pay_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_invoice_pay *p)
{
    struct vt_invoice invoice;
    uint32_t code;

    if (!vt_meter_is_running(x)) {
        return vt_meter_run(x, tx);
    }
    code = load_open(x, &p->to, p->reference, &invoice);
    if (code != VT_TX_DONE) {
        return code;
    }
    /* Timers run after a block's transactions, and may wait behind others. */
    if (is_past(x, invoice.expires_ms)) {
        return VT_TX_INVOICE_EXPIRED;
    }
    if (!vt_hash_eq(&p->asset, &invoice.asset) ||
        vt_amount_cmp(p->amount, invoice.amount) != 0) {
        return VT_TX_INVOICE_DIFFERS;
    }
    code = send_funds(x, &tx->sender, p);
    if (code == VT_TX_DONE) {
        invoice.payer = tx->sender;
        end(x, &p->to, &invoice, VT_INVOICE_PAID);
    }
    return code;
}
