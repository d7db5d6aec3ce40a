/* SPDX-License-Identifier: Apache-2.0
 *
 * mempool.h - verified transactions that wait for a block: per sender in nonce
 * order, between senders by fee, bounded in count and bytes.
 *
 * Knows no state and no clock: the caller says what an account's next nonce is.
 * A transaction is ready when every nonce from the account's next one up to its
 * own is here or in a live tentative block, and it is in no such block itself.
 * One with a request id has a queue of its own, so it waits for no other.
 * Private to core/chain. One thread.
 */
#ifndef VT_CHAIN_MEMPOOL_MEMPOOL_H
#define VT_CHAIN_MEMPOOL_MEMPOOL_H

#include "ledger/ledger.h"

struct vt_mempool;

struct vt_mempool_limits {
    uint64_t bytes_max, count_max, per_sender_max;
};

/* A waiting transaction; tx borrows from raw. Owned by the pool. */
struct vt_pooled {
    struct vt_tx tx;
    uint32_t in_blocks;     /* live tentative blocks that hold it */
    uint64_t received_ns;   /* when it came here */
    uint64_t gossip_ns;     /* when it was last sent to peers */
    uint64_t gossip_height; /* of the next block at that time */
    uint64_t lane_key;      /* see lanes.h, once has_lane */
    int has_lane;
    int is_client;        /* of this node, or of an observer */
    int is_kept;          /* for this node's own lane, whoever's it is */
    struct vt_amount bid; /* what its place is worth to the sender */
    size_t len;
    uint8_t raw[];
};

/* Returns NULL when out of memory. */
VT_MUST_USE struct vt_mempool *vt_mempool_new(
    const struct vt_mempool_limits *limits, const uint8_t seed[16]);
void vt_mempool_free(struct vt_mempool *pool);

/* A verified transaction that comes in. */
struct vt_mempool_arrival {
    const struct vt_tx *tx; /* raw is copied */
    uint64_t base; /* its sender's next nonce after the last executed block */
    uint64_t now_ns;
    uint64_t height;       /* of the next block */
    int64_t final_ms;      /* the time of the last executed block */
    uint32_t in_blocks;    /* live tentative blocks that hold it already */
    struct vt_amount back; /* part of its fee that may come back: no bid */
    int needs_no_short_id; /* blocks travel whole; see vt_mempool_find() */
};

/*
 * Add a transaction. A transaction with the same sender and nonce is replaced
 * when the new fee is higher or the old one has expired; when the pool is full,
 * the cheapest sender's last transaction makes room if the new fee is higher,
 * and one that waits for a missing nonce does for any that is ready.
 *
 * Returns VT_TX_DONE with *out, or why not: VT_TX_POOL_KNOWN,
 * VT_TX_POOL_UNDERPRICED, VT_TX_POOL_SENDER_FULL, VT_TX_POOL_FULL,
 * VT_TX_REPLAY.
 *
 * A request id takes the place of the nonce, and `base` is ignored. A repeat
 * that bids no more gives VT_TX_POOL_KNOWN with the waiting one in *out, and
 * another intent gives VT_TX_REQUEST_PENDING. The limit for one sender applies
 * to its nonces and to its request ids separately.
 */
uint32_t vt_mempool_add(struct vt_mempool *pool,
                        const struct vt_mempool_arrival *arrival,
                        struct vt_pooled **out);
/* Returns VT_TX_POOL_SENDER_FULL or VT_TX_POOL_FULL if vt_mempool_add is bound
 * to, else VT_TX_DONE. With `is_behind`, it also refuses what bids no more
 * than the best ready transaction. It reads only `tx` and `back`, and changes
 * nothing, so the transaction need not be verified. */
uint32_t vt_mempool_foresee(const struct vt_mempool *pool,
                            const struct vt_mempool_arrival *arrival,
                            int is_behind);
/* By id, or NULL. */
struct vt_pooled *vt_mempool_get(const struct vt_mempool *pool,
                                 const struct vt_hash *id);
/* By short id (wire/compact.h), or NULL. After a collision it may be the wrong
 * transaction or none. One that arrived without a short id is not found. */
const struct vt_tx *vt_mempool_find(const struct vt_mempool *pool,
                                    const uint8_t *short_id);
/* By sender and nonce, or NULL. */
struct vt_pooled *vt_mempool_at(const struct vt_mempool *pool,
                                const struct vt_address *sender,
                                uint64_t nonce);

/*
 * Up to count_max ready transactions of at most bytes_max in all into out, best
 * fee first, each sender in nonce order. They stay in the pool and count as
 * ready until vt_mempool_block_add marks them. Returns how many.
 */
struct vt_mempool_wish {
    size_t count_max, bytes_max;
    uint64_t gas_max; /* of contracts, by their limits; others come last */
    /* Calls are taken only while gas_sent and their limits so far are below
     * gas_window. A window of 0 takes all. */
    uint64_t gas_sent, gas_window;
    /* Leaves out a sender whose next transaction it does not take. NULL: all.
     */
    int (*takes)(const void *ctx, struct vt_pooled *p);
    const void *ctx;
};
size_t vt_mempool_select_of(struct vt_mempool *pool,
                            const struct vt_mempool_wish *wish,
                            struct vt_pooled **out);

/* A live tentative block holds these transactions, or no longer does. */
void vt_mempool_block_add(struct vt_mempool *pool,
                          const struct vt_block *block);
void vt_mempool_block_drop(struct vt_mempool *pool,
                           const struct vt_block *block);
/* The block was executed for good: what it used up leaves the pool. */
void vt_mempool_block_final(struct vt_mempool *pool,
                            const struct vt_block *block);
/* The state is another one that no blocks led to: what its accounts have used
 * up leaves the pool. next_nonce is asked once for each sender. */
typedef uint64_t (*vt_mempool_nonce_fn)(const void *ctx,
                                        const struct vt_address *sender);
void vt_mempool_rebase(struct vt_mempool *pool, vt_mempool_nonce_fn next_nonce,
                       const void *ctx);
/* Can never be in a block any more. */
void vt_mempool_remove(struct vt_mempool *pool, const struct vt_hash *id);
/* Those that can be in no block from this height on, or after this block time,
 * leave the pool. */
void vt_mempool_expire(struct vt_mempool *pool, uint64_t height,
                       int64_t final_ms);
/* Removes all for which `is_obsolete` returns 1. */
typedef int (*vt_mempool_test_fn)(const void *ctx, const struct vt_pooled *p);
void vt_mempool_remove_if(struct vt_mempool *pool,
                          vt_mempool_test_fn is_obsolete, const void *ctx);

size_t vt_mempool_count(const struct vt_mempool *pool);
size_t vt_mempool_bytes(const struct vt_mempool *pool);
size_t vt_mempool_ready(const struct vt_mempool *pool);
size_t vt_mempool_ready_bytes(const struct vt_mempool *pool);
/* Those that are ready or in a live block, and wait for no missing nonce. */
size_t vt_mempool_backlog(const struct vt_mempool *pool);
/* Nonce after the last one that follows without gap from base. */
uint64_t vt_mempool_next_nonce(const struct vt_mempool *pool,
                               const struct vt_address *sender, uint64_t base);
/* Fee a newcomer must pass while the pool is full; zero when it is not. */
struct vt_amount vt_mempool_floor(const struct vt_mempool *pool);
/* Waiting transactions in the order they came; start with *pos = 0, NULL at
 * the end. The pool must not change meanwhile. */
struct vt_pooled *vt_mempool_next(const struct vt_mempool *pool, size_t *pos);

#endif
