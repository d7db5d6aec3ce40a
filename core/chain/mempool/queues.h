/* SPDX-License-Identifier: Apache-2.0
 *
 * queues.h - the inside of the mempool. Private to mempool.c and select.c.
 */
#ifndef VT_CHAIN_MEMPOOL_QUEUES_H
#define VT_CHAIN_MEMPOOL_QUEUES_H

#include "base/heap.h"
#include "base/map.h"
#include "chain/mempool/mempool.h"

/* How many request ids of one key are waiting. They are not counted by account,
 * so that a limited key cannot crowd out its own revocation. */
struct requester {
    struct vt_address address;
    uint64_t count;
};

/* A queue of vt_tx_queue(): an account's transactions, ordered by nonce, or the
 * one transaction of a request id. */
struct sender {
    struct vt_heap_item by_ready; /* best fee first; inside when ready_count */
    struct vt_heap_item by_tail;  /* cheapest last transaction first */
    struct vt_address address;
    struct requester *requester; /* NULL for nonces */
    uint64_t base;               /* next nonce of the account */
    struct vt_pooled **txs;      /* ascending nonces */
    size_t count, cap;
    size_t ready_first, ready_count, ready_bytes;
    size_t taken; /* of the ready ones, while a selection runs */
    uint64_t new_base;
    struct sender *next_touched, *next_thirsty;
    int is_touched;
};

struct vt_mempool {
    struct vt_mempool_limits limits;
    struct vt_map *by_id;       /* id -> vt_pooled */
    struct vt_map *by_short_id; /* -> vt_tx; of two that collide, the newer */
    struct vt_map *senders;     /* address -> sender */
    struct vt_map *requesters;  /* address -> requester */
    struct vt_heap ready, tails;
    size_t bytes, ready_count, ready_bytes;
    size_t ahead_count; /* in live blocks, before the ready ones */
};

/* Fees above 2^64 - 1 smallest units all count as equally good. */
static inline uint64_t fee_key(const struct vt_pooled *p)
{
    return p->bid.hi != 0 ? UINT64_MAX : p->bid.lo;
}

/* Senders, each once, in `touched`. */
static inline void touch(struct sender *s, struct sender **touched)
{
    if (s != NULL && !s->is_touched) {
        s->is_touched = 1;
        s->next_touched = *touched;
        *touched = s;
    }
}

static inline struct sender *next_touched(struct sender **touched)
{
    struct sender *s = *touched;

    if (s != NULL) {
        *touched = s->next_touched;
        s->next_touched = NULL;
        s->is_touched = 0;
    }
    return s;
}

#endif
