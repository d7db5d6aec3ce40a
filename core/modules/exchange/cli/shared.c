/* SPDX-License-Identifier: Apache-2.0
 *
 * shared.c - sends trades.
 */
#include "ledger/module.h"
#include "modules/compound/cli/compound.h"
#include "modules/exchange/cli/commands.h"

#define SPARE_ORDERS 8u

int vt_cli_trade_send(struct vt_cli *cli, uint16_t kind, const void *record,
                      const struct vt_cli_asset *result_asset)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    const vt_status status =
        vt_record_encode(vt_tx_type_find(kind)->record, record, &payload);
    const struct vt_cli_send send = {
        .chain = vt_cli_chain(cli),
        .kind = kind,
        .payload = vt_buf_view(&payload),
        .gas = vt_cli_u64(cli, "gas"),
        .result_asset = result_asset,
        .result_name = kind == VT_TX_ORDER ? "traded" : "spent"};

    return status != VT_OK ? vt_cli_no_memory(cli)
                           : vt_cli_metered_send(cli, send,
                                                 (uint64_t)SPARE_ORDERS * 2 *
                                                     VT_GAS_ORDER_WRITE);
}
