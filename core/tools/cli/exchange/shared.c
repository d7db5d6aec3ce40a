/* SPDX-License-Identifier: Apache-2.0
 *
 * shared.c - reads prices and percentages, and asks the node about markets.
 */
#include "base/typed.h"
#include "cli/compound.h"
#include "cli/exchange/commands.h"

#include <string.h>

#define SPARE_ORDERS 8u
#define SCAN_PAGE 200u
#define SCAN_PAGES_MAX 500u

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

int vt_cli_trade_send(struct vt_cli *cli, uint16_t kind, struct vt_buf *payload)
{
    const struct vt_cli_send send = {.chain = vt_cli_chain(cli),
                                     .kind = kind,
                                     .payload = vt_buf_view(payload),
                                     .gas = vt_cli_u64(cli, "gas")};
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

int vt_cli_scan_all(struct vt_cli *cli, const char *method,
                    struct vt_json_maker *params, struct vt_json **out)
{
    struct vt_json *fixed = vt_cli_made(cli, params);
    struct vt_json *page = NULL;
    struct vt_json_maker all;
    int code = fixed == NULL ? cli->exit_code : 0;

    vt_json_begin_array(&all);
    for (uint32_t i = 0; code == 0; i++) {
        const char *next = vt_json_text_or(page, "next", NULL);
        const struct vt_json *items;
        struct vt_json_maker m;

        if (i > 0 && next == NULL) {
            break;
        }
        if (i == SCAN_PAGES_MAX) {
            code =
                vt_cli_failed(cli, "there are over %u items; page through %s",
                              SCAN_PAGE * SCAN_PAGES_MAX, method);
            break;
        }
        vt_json_begin(&m);
        vt_json_put_members(&m, fixed);
        vt_json_put_u64(&m, "count", SCAN_PAGE);
        if (next != NULL) {
            vt_json_put_text(&m, "after", next);
        }
        vt_json_free(page);
        page = NULL;
        code = vt_cli_call(cli, method, &m, 0, &page);
        items = vt_json_at(page, "items");
        for (size_t k = 0; k < vt_json_count(items); k++) {
            vt_json_put(&all, NULL, vt_json_item(items, k));
        }
    }
    vt_json_free(page);
    vt_json_free(fixed);
    *out = vt_cli_made(cli, &all);
    return code != 0 || *out != NULL ? code : cli->exit_code;
}
