/* SPDX-License-Identifier: Apache-2.0
 *
 * world.h - a host for tests that behaves like Ethereum: balances of 256 bits,
 * a base fee that is burnt, and a state root. There is one world in a process,
 * and the process ends if memory runs out.
 */
#ifndef VT_EVM_TESTS_WORLD_H
#define VT_EVM_TESTS_WORLD_H

#include <vt/evm.h>

#include "../../../common/ethereum/rlp.h"
#include "../word.h"

struct world_slot {
    struct world_slot *next_in_bucket, *next;
    const struct world_account *account;
    uint8_t key[32], value[32];
};

struct world_account {
    struct world_account *next_in_bucket, *next;
    struct world_slot *slots;
    uint8_t address[20];
    uint64_t last_changed; /* the value of `world.transactions` */
    struct world_fields {
        struct word balance;
        uint64_t nonce, nonzero_slots;
        struct vt_view code;
        uint8_t code_hash[32];
        uint8_t exists, is_touched, is_destroyed;
    } is;
};

extern struct world {
    struct vt_evm_block block;
    struct vt_evm_host host;
    struct world_account *accounts;
    struct vt_rlp_writer logs; /* of this transaction, as RLP items */
    uint64_t transactions;
} world;

/* Removes all accounts. */
void world_reset(void);
/* Zeroed memory that lasts until then. */
void *world_alloc(size_t size);

/* Finds an account's record, or adds one for an account that does not exist. */
struct world_account *world_find(const uint8_t address[20]);
/* The fields to change. The account is touched (EIP-161), and then exists. */
struct world_fields *world_change(const uint8_t address[20]);
void world_set_code(const uint8_t address[20], struct vt_view code);
void world_store(const uint8_t address[20], const uint8_t key[32],
                 const uint8_t value[32]);

/* A transaction begins, and is then either undone or committed. Committing
 * removes destroyed accounts, and empty ones that were touched. */
void world_begin(void);
void world_undo(void);
void world_commit(void);

/* Makes room in a writer for `len` more bytes, with realloc. */
void world_reserve(struct vt_rlp_writer *w, size_t len);

/* trie.c: the root of the Merkle-Patricia trie of all accounts. */
void world_root(uint8_t out[32]);

#endif
