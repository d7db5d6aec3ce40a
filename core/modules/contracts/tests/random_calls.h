/* SPDX-License-Identifier: Apache-2.0
 *
 * random_calls.h - blocks of contract calls on the ledger of harness.h, with
 * three contracts on its stable VM and one on a draft VM. Every account has
 * funds, and account 1 sponsors the others.
 */
#ifndef VT_MODULES_CONTRACTS_TESTS_RANDOM_CALLS_H
#define VT_MODULES_CONTRACTS_TESTS_RANDOM_CALLS_H

#include "base/rng.h"
#include "modules/contracts/tests/harness.h"

#define BLOCK_TXS_MAX 64u

struct block {
    size_t count;
    struct vt_tx txs[BLOCK_TXS_MAX];
    uint8_t payloads[BLOCK_TXS_MAX][512];
    uint64_t sent[VT_BOX_PEOPLE];
};

/* harness_end follows. */
void random_calls_begin(void);
/* Appends a call that uses about so much gas, and changes one key of contract A
 * that exists already. Keys are below BLOCK_TXS_MAX. */
void add_count(struct block *b, uint8_t key, uint64_t gas);
void add_transfer(struct block *b, uint32_t from, uint32_t to);
/* Fills an empty block with calls that do anything, compound transactions,
 * transfers and void transactions. */
void fill_randomly(struct block *b, struct vt_rng *rng);

#endif
