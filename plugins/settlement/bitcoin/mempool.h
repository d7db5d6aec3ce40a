/* SPDX-License-Identifier: Apache-2.0
 *
 * mempool.h - a digest of the node's mempool, which is read a part at a time.
 * It does not depend on the vaults, so a new slot or payout needs no second
 * reading. Arguments are borrowed. Thread: pool, one call at a time.
 */
#ifndef VT_SETTLEMENT_BITCOIN_MEMPOOL_H
#define VT_SETTLEMENT_BITCOIN_MEMPOOL_H

#include "node.h"

/* One update reads at most this many transactions, and about this much. */
#define BTC_MEMPOOL_READS 250u
#define BTC_MEMPOOL_BYTES (4u << 20)
/* Between two blocks, each update pays for listing this many transactions. */
#define BTC_MEMPOOL_LISTED 10000u
#define BTC_SIGNED_MAX 256u

/* An output that pays a witness script. */
struct btc_payment {
    uint8_t program[32];
    uint64_t index, amount;
};

/* Transactions that have just arrived are read before the backlog. */
enum btc_entry_state { BTC_ENTRY_NEW, BTC_ENTRY_BACKLOG, BTC_ENTRY_READ };

struct btc_entry {
    uint8_t txid[32];
    uint64_t first_input; /* a fingerprint of its outpoint */
    struct btc_payment *payments;
    uint32_t payment_count;
    enum btc_entry_state state;
};

/* All zero is the empty cache. */
struct btc_mempool {
    struct btc_entry *entries; /* sorted by txid */
    size_t count;
    uint64_t tip;   /* the node's, when they were listed */
    size_t updates; /* since then */
    /* The latest transactions that had enough signatures to be sent. */
    uint8_t signed_ids[BTC_SIGNED_MAX][32];
    size_t signed_count;
};

/* Reads on. Returns as outside_call does, but VT_OK if the node does not allow
 * the methods. */
vt_status btc_mempool_update(struct btc_mempool *mempool, struct btc_node *node,
                             struct vt_err *err);
/* Looks for a version of a started payout among the transactions that were
 * read. Sets *is_found, and then its id and fee. Returns as above. */
vt_status btc_mempool_find(const struct btc_mempool *mempool,
                           struct btc_node *node,
                           const struct btc_payout *payout, int *is_found,
                           uint8_t txid[32], uint64_t *fee, struct vt_err *err);
/* Frees the entries. */
void btc_mempool_clear(struct btc_mempool *mempool);

#endif
