/* SPDX-License-Identifier: Apache-2.0
 *
 * fixture.h - a ledger with the real engine, and keys that sign as Ethereum's
 * tools do. Every function asserts that the node itself does not fail.
 */
#ifndef VT_MODULES_EVM_TESTS_FIXTURE_H
#define VT_MODULES_EVM_TESTS_FIXTURE_H

#include "base/bytes.h"
#include "chain/setup.h"
#include "modules/contracts/contracts.h"
#include "modules/evm/evm.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#define UNIT UINT64_C(10000000000) /* wei, with the gas asset's 8 decimals */
#define FUNDS 1000000u             /* units that each key begins with */

enum { ALICE, BOB, CAROL, KEYS };

struct fixture {
    struct vt_ledger_box box;
    struct vt_registry *registry;
    struct vt_setup setup;
    struct vt_schemes schemes;
    struct {
        uint8_t secret[32], key[VT_ETH_KEY_LEN], address[VT_ETH_ADDRESS_LEN];
    } keys[KEYS];
    struct vt_buf envelope, stored; /* of the last transaction */
    struct vt_run_result result;    /* borrows from `stored` */
    struct vt_buf scratch;
};
extern struct fixture f;

void set_up(void);
void tear_down(void);

/* Hexadecimal bytes, valid until the next call. */
struct vt_view bytes_of(const char *hex);
void set_word(uint8_t word[32], uint64_t number);
uint64_t number_of(const uint8_t word[32]);

/* A transaction of type 2 at the base fee. Without `to`, it creates. */
struct vt_eth_tx draft(const uint8_t *to, uint64_t wei, struct vt_view input);
/* Gives it the next nonce and a signature. Returns as vt_evm_wrap. */
vt_status sign(uint32_t who, struct vt_eth_tx tx, struct vt_tx *out,
               struct vt_err *err);
/* These run a block with one transaction, and return its code. */
uint32_t run(const struct vt_tx *tx);
uint32_t submit(uint32_t who, struct vt_eth_tx tx);
/* Deploys this runtime code, and returns its address in `out`. */
void deploy(const char *hex, uint8_t out[20]);
/* Calls a function whose arguments are up to two addresses, and a number. */
uint32_t call(uint32_t who, const uint8_t *to, uint32_t selector,
              const uint8_t *first, const uint8_t *second, uint64_t number);
/* Alice sends the authorization of EIP-7702 that `who` has signed. */
uint32_t delegate(uint32_t who, const uint8_t code[20]);
int has_code(const uint8_t *address);
/* A native payment from the first person of the box. */
void pay(const struct vt_address *to, const struct vt_hash *asset,
         uint64_t units);

struct vt_evm_account account_of(const uint8_t address[20]);
uint64_t wei_of(const uint8_t address[20]);
uint64_t units_of(const struct vt_address *owner, const struct vt_hash *asset);

#endif
