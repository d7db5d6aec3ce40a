/* SPDX-License-Identifier: Apache-2.0
 *
 * simulate.c - three clients trade the native assets in the simulator, whose
 * invariants count what the open orders hold.
 *
 * Usage: simulate CONSENSUS OPTIONS SEEDS
 */
#include "modules/exchange/exchange.h"

#include "support/module_sim.h"

enum step { OFFER, BID, PAY, ASK, PEG, CANCEL_OFFER, CANCEL_PEG, STEP_COUNT };

static void configure_client(uint32_t index, const char *address,
                             struct vt_buf *ini)
{
    (void)vt_buf_printf(ini, "%s[genesis]\n%s = 1000 BVG\n",
                        index == 0 ? "[chain]\nrules = 2\n" : "", address);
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
