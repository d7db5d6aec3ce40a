/* SPDX-License-Identifier: Apache-2.0
 *
 * fixture.h - the ledger of custody's tests, with network 1 and its asset TOY.
 * People 0 and 1 govern, 2 to 4 operate the first vault, and 5 is the customer.
 *
 * A function that returns a text gives the name of an outcome. The books are
 * checked after every block.
 */
#ifndef VT_MODULES_CUSTODY_TESTS_FIXTURE_H
#define VT_MODULES_CUSTODY_TESTS_FIXTURE_H

#include "base/bytes.h"
#include "ledger/module.h"
#include "modules/custody/custody.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

enum { FIRST = 2, SECOND, THIRD, USER };
enum { FEE = 20, SMALLEST = 10 };

extern struct vt_ledger_box box;
extern struct vt_hash toy;

#define SEND(who, KIND, type, ...)                                             \
    submit(who, VT_TX_##KIND, &(struct vt_tx_##type){__VA_ARGS__})
#define GOVERN(KIND, type, ...)                                                \
    govern(VT_TX_##KIND, &(struct vt_tx_##type){__VA_ARGS__})
#define AGREE(KIND, type, ...)                                                 \
    agree(VT_TX_##KIND, &(struct vt_tx_##type){__VA_ARGS__})
#define EXPECT(code, sent) ck_assert_str_eq(sent, code)
#define EXPECT_ABSENT(got) ck_assert_int_eq(got, VT_E_NOTFOUND)
#define EXPECT_FOUND(got) ck_assert_int_eq(got, VT_OK)

/* Both give the customer slot 1. The first has rule version 2. */
void begin(uint8_t model);
void begin_checked(uint8_t model);

const char *submit(uint32_t who, uint16_t kind, const void *record);
/* Both governors send it, or the second and the third operator. */
const char *govern(uint16_t kind, const void *record);
const char *agree(uint16_t kind, const void *record);
/* Adds a transaction to the open block, which close_block() ends. */
const char *say(uint32_t who, uint16_t kind, const void *record);
void close_block(void);
void pass_time(uint64_t ms);

uint64_t balance(uint32_t who);
struct vt_outside_asset asset(void);
struct vt_network network(void);
struct vt_payout payout(uint32_t owner, uint64_t number);
struct vt_payout batch(uint64_t number);
uint64_t last_payout(void);

const char *add_vault(uint32_t a, uint32_t b, uint32_t c);
/* Both answer the present proposal. */
const char *prove(uint32_t who, const char *problem);
const char *confirm(uint32_t who, const char *symbol, const char *problem);
const char *set_asset(uint8_t decimals, uint64_t daily_max);
const char *set_token(const char *symbol, const char *token, uint8_t decimals);
const char *pause_by(uint32_t who);
void resume(void);

const char *report(uint32_t who, const char *coin, uint64_t amount);
void deposit(const char *coin, uint64_t amount);
void give(uint32_t to, uint64_t amount);
const char *withdraw(uint64_t amount, uint64_t fee_max);
const char *approve(uint32_t who, uint32_t owner, uint64_t number,
                    uint64_t rate);
const char *start(uint32_t owner, uint64_t number);
/* Its change is named `change NUMBER`. */
const char *finish(uint32_t owner, uint64_t number, int is_paid, uint64_t cost);
const char *sign(uint32_t who, uint64_t number, uint32_t attempt);
const char *cancel(uint32_t who, uint64_t number);

/* The rate is 5. */
void quote(uint64_t base, uint64_t input, uint64_t output);
/* The operators have checked every withdrawal, and refuse none. */
const char *start_batch(void);
/* Its coins of change are named `change NUMBER.0` and so on. */
const char *finish_batch(uint64_t number, uint64_t cost);

/* The subjects, each in the file of its name. */
void add_terms(Suite *suite);
void add_batches(Suite *suite);
void add_strays(Suite *suite);
void add_repairs(Suite *suite);

#endif
