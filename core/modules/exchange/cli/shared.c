/* SPDX-License-Identifier: Apache-2.0
 *
 * shared.c - reads prices and percentages, and asks the node about markets.
 */
#include "base/typed.h"
#include "modules/compound/cli/compound.h"
#include "modules/exchange/cli/commands.h"

#include <string.h>

#define SPARE_ORDERS 8u

int vt_cli_price(struct vt_cli *cli, const char *what, const char *text,
                 struct vt_amount *out)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_typed_amount(text, VT_PRICE_DECIMALS, out, &err) != VT_OK) {
        return vt_cli_bad_input(cli, "%s '%.60s': %s", what, text, err.text);
    }
    return vt_price_is_good(*out)
               ? 0
               : vt_cli_bad_input(cli, "%s '%.60s': %s", what, text,
                                  vt_tx_code_text(VT_TX_BAD_PRICE));
}

int vt_cli_percent(struct vt_cli *cli, const char *option, uint32_t max,
                   uint32_t *out)
{
    const char *text = vt_cli_text(cli, option);
    const size_t len = strlen(text);
    char number[VT_TYPED_SIZE];
    char name[VT_CLI_WORD_SIZE];
    struct vt_amount points;

    (void)snprintf(number, sizeof number, "%.*s",
                   (int)(len - (len > 0 && text[len - 1] == '%')), text);
    if (len >= sizeof number ||
        vt_typed_amount(number, 2, &points, NULL) != VT_OK ||
        vt_amount_cmp(points, vt_amount_u64(max)) > 0) {
        return vt_cli_bad_input(cli,
                                "%s '%.60s': give a percentage from 0 to %u "
                                "with at most two decimal places",
                                vt_cli_dashed(option, name), text, max / 100);
    }
    *out = (uint32_t)points.lo;
    return 0;
}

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
