/* SPDX-License-Identifier: Apache-2.0
 *
 * harness.h - a ledger with two registered assets, for the tests of the
 * exchange. Each function that sends makes one block and returns the receipt's
 * code.
 */
#ifndef VT_MODULES_EXCHANGE_TESTS_HARNESS_H
#define VT_MODULES_EXCHANGE_TESTS_HARNESS_H

#include "modules/exchange/exchange.h"
#include "support/ledger_box.h"

#define FUNDS 1000000000u /* of each asset but gas, for each of four people */

extern struct vt_ledger_box box;
/* Both have the decimal places of the token, and `low` has the lower id. */
extern struct vt_hash low, high;
/* Of the last transaction: its result, and the data of its events. */
extern uint64_t result;
extern char events[32768];

/* Person 0 is the governor and the one feeder. */
void begin(void);
void end(void);
uint32_t send_record(uint32_t who, uint16_t kind, const void *payload);
/* Reports one price, with a life of a minute. */
void report(const struct vt_hash *asset, const char *price);
struct vt_amount price_of(const char *text);
uint64_t balance(uint32_t who, const struct vt_hash *asset);
uint64_t now_ms(void);
/* Checks that balances and escrows add up to what was issued. */
void check_supplies(void);

#endif
