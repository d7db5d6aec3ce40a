/* SPDX-License-Identifier: Apache-2.0
 *
 * prices.h - reads prices and percentages. Functions return 0 or an exit code,
 * and borrow their arguments. Thread: main.
 */
#ifndef VT_MODULES_RATES_CLI_PRICES_H
#define VT_MODULES_RATES_CLI_PRICES_H

#include "cli/commands.h"
#include "modules/rates/rates.h"

/* `what` names the value in errors. */
int vt_cli_price(struct vt_cli *cli, const char *what, const char *text,
                 struct vt_amount *out);
/* An option such as "0.5" or "0.5%", in basis points up to `max`. */
int vt_cli_percent(struct vt_cli *cli, const char *option, uint32_t max,
                   uint32_t *out);

#define PERCENT(name, defval, help)                                            \
    TEXT(name, defval, "PERCENT", VT_COMPLETE_NONE, help)

#endif
