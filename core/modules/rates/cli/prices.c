/* SPDX-License-Identifier: Apache-2.0
 *
 * prices.c - see prices.h.
 */
#include "modules/rates/cli/prices.h"

#include "base/typed.h"

#include <string.h>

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
