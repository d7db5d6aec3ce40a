/* SPDX-License-Identifier: Apache-2.0
 *
 * economy.h - a ledger with data nodes, one file and one application, for
 * tests. Results are borrowed, and an unexpected error fails the test.
 * Thread: the test's.
 */
#ifndef VT_MODULES_APPLICATIONS_TESTS_ECONOMY_H
#define VT_MODULES_APPLICATIONS_TESTS_ECONOMY_H

#include "base/rng.h"
#include "config/roles.h"
#include "modules/applications/applications.h"
#include "modules/certificates/certificates.h"
#include "modules/compound/tests/actions.h"
#include "modules/hosting/hosting.h"
#include "modules/sponsor/sponsor.h"

#define DAY VT_DAY_MS
#define GAS(who) balance(who, &vt_asset_gas)
#define DONE(code) ck_assert_uint_eq(code, VT_TX_DONE)
#define AMOUNT(units) vt_amount_u64(units)

/* The proposer is also the registrar. */
enum { PROPOSER, OWNER, USER, NODE_A, NODE_B, NODE_C };
enum { PIECES = 5, SIZE = (PIECES - 1) * VT_PIECE_BYTES + 100, RENT = 1000 };

extern struct vt_hash root, file_id;
extern uint8_t is_private;        /* for store and prove */
extern struct vt_address subject; /* for store */

uint32_t set_certificate(uint32_t who, uint32_t roles, uint8_t state);
void certify(uint32_t who, uint32_t roles);
uint32_t enrol(uint32_t who, const char *url);
uint32_t store(uint8_t copies, uint64_t deposit);
uint32_t pay_rent(uint32_t who, uint64_t amount);
struct vt_hosted_file file(void);
/* `offset` answers with another piece than the challenge names. */
uint32_t prove(uint32_t who, uint64_t offset);
void wait_ms(uint64_t ms);
void begin(void);
void end(void);
struct vt_tx_app_publish terms(uint64_t use_fee);
uint32_t publish(struct vt_tx_app_publish p);
uint32_t select_version(uint32_t who, uint32_t version);
void add_payment(uint32_t count, uint64_t fee_max);
/* Returns "" if the call succeeds, and otherwise its output. */
const char *use(void);
void begin_shop(uint64_t deposit);
#define REFUSED(name) ck_assert_ptr_nonnull(strstr(use(), "[\"" name "\""))

#endif
