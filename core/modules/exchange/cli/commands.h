/* SPDX-License-Identifier: Apache-2.0
 *
 * commands.h - what the commands of the exchange and invoices share. Functions
 * return 0 or an exit code, and borrow their arguments. Thread: main.
 */
#ifndef VT_MODULES_EXCHANGE_CLI_COMMANDS_H
#define VT_MODULES_EXCHANGE_CLI_COMMANDS_H

#include "cli/commands.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/exchange/exchange.h"
#include "modules/rates/cli/prices.h"

/* Sends a payment with enough gas for a book that moves a little. Works as
 * vt_cli_send. */
int vt_cli_trade_send(struct vt_cli *cli, uint16_t kind, const void *record,
                      const struct vt_cli_asset *result_asset);

struct vt_cli_order {
    struct vt_tx_order terms;
    struct vt_cli_asset base, quote;
};
/* The same for an order. */
int vt_cli_order_send(struct vt_cli *cli, const struct vt_cli_order *order);

/* order_checks.c */
/* Fails if the pair trades only the other way round. */
int vt_cli_order_check_pair(struct vt_cli *cli,
                            const struct vt_cli_order *order);
/* The `put_more` of a vt_cli_send, whose context is the order. */
void vt_cli_order_put_outcome(const void *context, const struct vt_json *run,
                              struct vt_json_maker *m);

/* payment.c */
struct vt_cli_payment {
    const struct vt_address *to;
    struct vt_cli_asset wanted, spent;
    struct vt_amount amount; /* of `wanted` */
    struct vt_pay_limit limit;
    const struct vt_pay_limit *first_limit; /* NULL unless this is a repeat */
};
/* Gets a quote, sets p->limit by PAYMENT_OPTIONS and asks for confirmation.
 * With --quote it prints the quote instead, and the command must end. */
int vt_cli_payment_agree(struct vt_cli *cli, struct vt_cli_payment *p);

#define PAYMENT_OPTIONS                                                        \
    STRING("limit", "AMOUNT", "the most that you spend"),                      \
        PERCENT("slippage", "0.5",                                             \
                "without --limit: how much more than the quote"),              \
        FLAG("quote", "only print the quote"),                                 \
        FLAG("yes", "do not ask for confirmation"),                            \
        COUNT("gas", "0", NULL, "gas limit; estimated by default"),            \
        TX_OPTIONS, ACTION_OPTIONS

#endif
