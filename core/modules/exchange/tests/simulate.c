/* SPDX-License-Identifier: Apache-2.0
 *
 * simulate.c - three clients trade the native assets and pay invoices in the
 * simulator, whose invariants count what the open orders hold.
 *
 * Usage: simulate CONSENSUS OPTIONS SEEDS
 */
#include "modules/exchange/exchange.h"

#include "base/bytes.h"
#include "modules/invoices/schema.h"
#include "support/module_sim.h"

enum step {
    OFFER,
    BID,
    PAY,
    ASK,
    PEG,
    INVOICE,
    PAY_INVOICE,
    SPARE_INVOICE,
    CANCEL_INVOICE,
    CANCEL_OFFER,
    CANCEL_PEG,
    STEP_COUNT
};

static void configure_client(uint32_t index, const char *address,
                             struct vt_buf *ini)
{
    (void)vt_buf_printf(ini, "%s[genesis]\n%s = 1000 BVG\n",
                        index == 0 ? "[chain]\nrules = 2\n" : "", address);
}

/* A client pays its first invoice of a round itself, because only its own
 * transactions have a known order, and cancels the second. */
static vt_status make_invoice_tx(struct vt_tx *tx, enum step step,
                                 struct vt_buf *out)
{
    const uint8_t name[] = {(uint8_t)('a' + tx->nonce / STEP_COUNT),
                            step >= SPARE_INVOICE ? '2' : '1'};
    const struct vt_tx_invoice_create create = {
        .reference = {name, sizeof name},
        .asset = vt_asset_token,
        .amount = vt_amount_u64(2003),
        .expires_ms = UINT64_C(1) << 50};
    const struct vt_tx_invoice_pay pay = {
        .to = tx->sender,
        .reference = create.reference,
        .asset = create.asset,
        .amount = create.amount,
        .limit = {vt_asset_gas, vt_amount_u64(UINT64_MAX)}};

    if (step == PAY_INVOICE) {
        tx->kind = VT_TX_INVOICE_PAY;
        tx->gas_limit = 3000000;
        return vt_tx_invoice_pay_encode(&pay, out);
    }
    tx->kind =
        step == CANCEL_INVOICE ? VT_TX_INVOICE_CANCEL : VT_TX_INVOICE_CREATE;
    return step == CANCEL_INVOICE
               ? vt_tx_invoice_cancel_encode(create.reference, out)
               : vt_tx_invoice_create_encode(&create, out);
}

/* The offer is too large and too dear for the others to take all of it, so the
 * payment and the cancellation succeed in any order. */
static vt_status make_tx(struct vt_tx *tx, struct vt_buf *out)
{
    const enum step step = (enum step)(tx->nonce % STEP_COUNT);
    const uint64_t tenths =
        step == OFFER ? 50 : 8 + (tx->nonce + tx->sender.b[3]) % 5;
    const struct vt_tx_order order = {
        .id = tx->nonce,
        .type = step == PEG ? VT_ORDER_PEGGED : VT_ORDER_LIMIT,
        .side = step == BID ? VT_SIDE_BUY : VT_SIDE_SELL,
        .base = vt_asset_token,
        .quote = vt_asset_gas,
        .quantity = vt_amount_u64(step == OFFER ? 10000000 : 10007 + tx->nonce),
        .price = vt_amount_u64(tenths * UINT64_C(100000000000000000))};
    const struct vt_tx_pay pay = {
        .to = {{1, 7}},
        .asset = vt_asset_token,
        .amount = vt_amount_u64(3001),
        .limit = {vt_asset_gas, vt_amount_u64(UINT64_MAX)}};

    if (step >= CANCEL_OFFER) {
        tx->kind = VT_TX_ORDER_CANCEL;
        return vt_tx_order_cancel_encode(
            tx->nonce - step + (step == CANCEL_PEG ? PEG : OFFER), out);
    }
    if (step >= INVOICE) {
        return make_invoice_tx(tx, step, out);
    }
    tx->gas_limit = 3000000;
    tx->kind = step == PAY ? VT_TX_PAY : VT_TX_ORDER;
    return step == PAY ? vt_tx_pay_encode(&pay, out)
                       : vt_tx_order_encode(&order, out);
}

int main(int argc, char **argv)
{
    const struct vt_sim_args workload = {.txs = 9 * STEP_COUNT,
                                         .make_tx = make_tx,
                                         .configure_client = configure_client};

    return vt_module_sim_main(argc, argv, &workload);
}
