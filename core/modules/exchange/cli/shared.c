/* SPDX-License-Identifier: Apache-2.0
 *
 * shared.c - sends trades, and asks the node about markets.
 */
#include "modules/compound/cli/compound.h"

#include "modules/exchange/cli/commands.h"

#define SPARE_ORDERS 8u

int vt_cli_trade_send(struct vt_cli *cli, uint16_t kind, struct vt_buf *payload,
                      const struct vt_cli_asset *result_asset)
{
    const struct vt_cli_send send = {
        .chain = vt_cli_chain(cli),
        .kind = kind,
        .payload = vt_buf_view(payload),
        .gas = vt_cli_u64(cli, "gas"),
        .result_asset = result_asset,
        .result_name = kind == VT_TX_ORDER ? "traded" : "spent"};
    const int code =
        payload->failed != VT_OK
            ? vt_cli_no_memory(cli)
            : vt_cli_metered_send(
                  cli, send, (uint64_t)SPARE_ORDERS * 2 * VT_GAS_ORDER_WRITE);

    vt_buf_fini(payload);
    return code;
}

int vt_cli_market_ask(struct vt_cli *cli, const char *method,
                      const struct vt_hash *base, const struct vt_hash *quote,
                      struct vt_json **out)
{
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    vt_json_put_hash(&m, "base", base);
    vt_json_put_hash(&m, "quote", quote);
    return vt_cli_call(cli, method, &m, 0, out);
}
