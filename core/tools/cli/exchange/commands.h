/* SPDX-License-Identifier: Apache-2.0
 *
 * commands.h - what the commands of the exchange and the rates share. Functions
 * return 0 or an exit code, and borrow their arguments. Thread: main.
 */
#ifndef VT_CLI_EXCHANGE_COMMANDS_H
#define VT_CLI_EXCHANGE_COMMANDS_H

#include "cli/commands.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/exchange/exchange.h"

/* `what` names the value in errors. */
int vt_cli_price(struct vt_cli *cli, const char *what, const char *text,
                 struct vt_amount *out);
/* An option such as "0.5" or "0.5%", in basis points up to `max`. */
int vt_cli_percent(struct vt_cli *cli, const char *option, uint32_t max,
                   uint32_t *out);
/* Sends an order or a payment with enough gas for a book that moves a little.
 * Works as vt_cli_tx_send_encoded. */
int vt_cli_trade_send(struct vt_cli *cli, uint16_t kind,
                      struct vt_buf *payload);
/* Calls a method that takes `base` and `quote`. */
int vt_cli_market_ask(struct vt_cli *cli, const char *method,
                      const struct vt_hash *base, const struct vt_hash *quote,
                      struct vt_json **out);

#define PERCENT(name, defval, help)                                            \
    TEXT(name, defval, "PERCENT", VT_COMPLETE_NONE, help)

#endif
