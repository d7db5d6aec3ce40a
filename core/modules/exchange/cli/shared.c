/* SPDX-License-Identifier: Apache-2.0
 *
 * shared.c - sends trades.
 */
#include "ledger/module.h"
#include "modules/compound/cli/compound.h"
#include "modules/exchange/cli/commands.h"

#define SPARE_ORDERS 8u

static int send_record(struct vt_cli *cli, struct vt_cli_send send,
                       const void *record)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);

    if (vt_record_encode(vt_tx_type_find(send.kind)->record, record,
                         &payload) != VT_OK) {
        return vt_cli_no_memory(cli);
    }
    send.chain = vt_cli_chain(cli);
    send.payload = vt_buf_view(&payload);
    send.gas = vt_cli_u64(cli, "gas");
    return vt_cli_metered_send(cli, send,
                               (uint64_t)SPARE_ORDERS * 2 * VT_GAS_ORDER_WRITE);
}

int vt_cli_trade_send(struct vt_cli *cli, uint16_t kind, const void *record,
                      const struct vt_cli_asset *result_asset)
{
    const struct vt_cli_send send = {
        .kind = kind, .result_asset = result_asset, .result_name = "spent"};

    return send_record(cli, send, record);
}

int vt_cli_order_send(struct vt_cli *cli, const struct vt_cli_order *order)
{
    const struct vt_cli_send send = {.kind = VT_TX_ORDER,
                                     .result_asset = &order->base,
                                     .result_name = "traded",
                                     .put_more = vt_cli_order_put_outcome,
                                     .context = order};

    return send_record(cli, send, &order->terms);
}
