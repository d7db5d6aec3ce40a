/* SPDX-License-Identifier: Apache-2.0
 *
 * orders.h - orders and payments between the two assets of harness.h. Orders
 * have the direction of rule version 2, and the block's height as their id.
 */
#ifndef VT_MODULES_EXCHANGE_TESTS_ORDERS_H
#define VT_MODULES_EXCHANGE_TESTS_ORDERS_H

#include "modules/exchange/tests/harness.h"
#include "unit/suite.h"

#include <string.h>

#define TOKEN (&vt_asset_token)
#define TAKER 4u
#define MERCHANT 5u
#define EXPECT_EVENT(text)                                                     \
    ck_assert_msg(strstr(events, text) != NULL, "no %s in %.600s", text, events)

/* Begins a ledger with this rule version. */
void start(uint32_t version);
struct vt_tx_order order_of(enum vt_side side, uint64_t quantity,
                            const char *price);
uint32_t try_order(uint32_t who, enum vt_side side, uint64_t quantity,
                   const char *price);
/* The same for an order that must succeed. Returns its id. */
uint64_t offer(uint32_t who, enum vt_side side, uint64_t quantity,
               const char *price);
/* Places many equal orders, 200 in a block. */
void flood(uint32_t who, struct vt_tx_order p, uint32_t count);
/* The open quantity of an order, or 0. */
uint64_t left_of(uint32_t who, uint64_t id);
/* TAKER pays MERCHANT in `asset`, which is &low or &high, with the other. */
uint32_t pay(uint64_t amount, const struct vt_hash *asset, uint64_t limit);
uint32_t set_terms(uint32_t who, const struct vt_hash *base,
                   const struct vt_hash *quote, const char *tick,
                   uint64_t minimum);
/* Makes the blocks that an idle chain would make. */
void idle(void);

#endif
