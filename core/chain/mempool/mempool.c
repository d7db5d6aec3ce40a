/* SPDX-License-Identifier: Apache-2.0
 *
 * mempool.c - a map by id, a map of senders, and two heaps of senders: by the
 * fee of their next ready transaction and by the fee of their last one.
 */
#include "chain/mempool/mempool.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/list.h"
#include "chain/mempool/queues.h"
#include "chain/rules.h"
#include "wire/compact.h"

#include <string.h>

struct vt_mempool *vt_mempool_new(const struct vt_mempool_limits *limits,
                                  const uint8_t seed[16])
{
    struct vt_mempool *pool = vt_alloc(sizeof *pool);
    size_t max = (size_t)limits->count_max;

    if (pool == NULL) {
        return NULL;
    }
    pool->limits = *limits;
    vt_heap_init(&pool->ready, max);
    vt_heap_init(&pool->tails, max);
    pool->by_id = vt_map_new(32, max, seed);
    pool->senders = vt_map_new(VT_ADDRESS_LEN, max, seed);
    pool->requesters = vt_map_new(VT_ADDRESS_LEN, max, seed);
    pool->by_short_id = vt_map_new(VT_SHORT_ID_LEN, max, seed);
    if (pool->by_id == NULL || pool->senders == NULL ||
        pool->requesters == NULL || pool->by_short_id == NULL) {
        vt_mempool_free(pool);
        return NULL;
    }
    return pool;
}

static void sender_free(struct vt_mempool *pool, struct sender *s)
{
    vt_heap_remove(&pool->ready, &s->by_ready);
    vt_heap_remove(&pool->tails, &s->by_tail);
    if (s->requester != NULL && --s->requester->count == 0) {
        (void)vt_map_remove(pool->requesters, s->requester->address.b);
        vt_free(s->requester);
    }
    vt_free(s->txs);
    vt_free(s);
}

void vt_mempool_free(struct vt_mempool *pool)
{
    size_t pos = 0;
    void *value;

    if (pool == NULL) {
        return;
    }
    while (pool->by_id != NULL &&
           vt_map_next(pool->by_id, &pos, NULL, &value)) {
        vt_free(value);
    }
    pos = 0;
    while (pool->senders != NULL &&
           vt_map_next(pool->senders, &pos, NULL, &value)) {
        sender_free(pool, value);
    }
    vt_map_free(pool->by_id);
    vt_map_free(pool->by_short_id);
    vt_map_free(pool->senders);
    vt_map_free(pool->requesters);
    vt_heap_fini(&pool->ready);
    vt_heap_fini(&pool->tails);
    vt_free(pool);
}

/* Count of transactions from `first` on whose nonces follow each other. */
static size_t run_length(const struct sender *s, size_t first, uint64_t nonce)
{
    size_t n = 0;

    while (first + n < s->count && s->txs[first + n]->tx.nonce == nonce + n &&
           s->txs[first + n]->in_blocks == 0) {
        n++;
    }
    return n;
}

/* A transaction that waits for one before it can wait for ever. */
static int ends_in_gap(const struct sender *s)
{
    return s->ready_first + s->ready_count < s->count &&
           s->txs[s->count - 1]->in_blocks == 0;
}

/* Work out anew which of a sender's transactions are ready, and its places in
 * the heaps. */
static void refresh(struct vt_mempool *pool, struct sender *s)
{
    size_t first = 0;
    size_t bytes = 0;
    uint64_t nonce = s->base;

    while (first < s->count && s->txs[first]->in_blocks > 0 &&
           s->txs[first]->tx.nonce == nonce) {
        first++;
        nonce++;
    }
    pool->ready_count -= s->ready_count;
    pool->ready_bytes -= s->ready_bytes;
    pool->ahead_count += first - s->ready_first;
    s->ready_first = first;
    s->ready_count = run_length(s, first, nonce);
    for (size_t i = 0; i < s->ready_count; i++) {
        bytes += s->txs[first + i]->len;
    }
    s->ready_bytes = bytes;
    pool->ready_count += s->ready_count;
    pool->ready_bytes += s->ready_bytes;
    if (s->ready_count > 0) {
        /* cannot fail: as many places as transactions */
        (void)vt_heap_put(&pool->ready, &s->by_ready,
                          UINT64_MAX - fee_key(s->txs[first]));
    } else {
        vt_heap_remove(&pool->ready, &s->by_ready);
    }
    if (s->count > 0) {
        (void)vt_heap_put(&pool->tails, &s->by_tail,
                          ends_in_gap(s) ? 0 : fee_key(s->txs[s->count - 1]));
    }
}

/* The common case of refresh: one more at the end of a run. */
static int extend_run(struct vt_mempool *pool, struct sender *s)
{
    size_t last = s->count - 1;

    if (s->ready_count == 0 || s->txs[last]->in_blocks > 0 ||
        s->ready_first + s->ready_count != last ||
        s->txs[last]->tx.nonce != s->txs[last - 1]->tx.nonce + 1) {
        return 0;
    }
    s->ready_count++;
    s->ready_bytes += s->txs[last]->len;
    pool->ready_count++;
    pool->ready_bytes += s->txs[last]->len;
    (void)vt_heap_put(&pool->tails, &s->by_tail, fee_key(s->txs[last]));
    return 1;
}

/* First place whose nonce is not below `nonce`. */
static size_t place_of(const struct sender *s, uint64_t nonce)
{
    size_t lo = 0;
    size_t hi = s->count;

    if (hi > 0 && s->txs[hi - 1]->tx.nonce < nonce) {
        return hi;
    }
    while (lo < hi) {
        size_t mid = lo + (hi - lo) / 2;

        if (s->txs[mid]->tx.nonce < nonce) {
            lo = mid + 1;
        } else {
            hi = mid;
        }
    }
    return lo;
}

static void pooled_free(struct vt_mempool *pool, struct vt_pooled *p)
{
    (void)vt_map_remove(pool->by_id, p->tx.id.b);
    (void)vt_map_remove(pool->by_short_id, p->tx.leaf.b);
    pool->bytes -= p->len;
    vt_free(p);
}

static void drop_empty(struct vt_mempool *pool, struct sender *s)
{
    if (s->count == 0) {
        (void)vt_map_remove(pool->senders, s->address.b);
        sender_free(pool, s);
    }
}

/* Takes txs[at .. at+n) out and frees them. */
static void cut(struct vt_mempool *pool, struct sender *s, size_t at, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        pooled_free(pool, s->txs[at + i]);
    }
    memmove(s->txs + at, s->txs + at + n,
            (s->count - at - n) * sizeof s->txs[0]);
    s->count -= n;
    refresh(pool, s);
    drop_empty(pool, s);
}

static struct sender *sender_of(const struct vt_mempool *pool,
                                const struct vt_tx *tx)
{
    return vt_map_get(pool->senders, vt_tx_queue(tx)->b);
}

/* Counts one more. Returns NULL when out of memory. */
static struct requester *count_request(struct vt_mempool *pool,
                                       const struct vt_address *address)
{
    struct requester *r = vt_map_get(pool->requesters, address->b);

    if (r == NULL) {
        r = vt_alloc(sizeof *r);
        if (r == NULL ||
            vt_map_put(pool->requesters, address->b, r, NULL) != VT_OK) {
            vt_free(r);
            return NULL;
        }
        r->address = *address;
    }
    r->count++;
    return r;
}

static struct sender *sender_new(struct vt_mempool *pool,
                                 const struct vt_tx *tx)
{
    struct sender *s = vt_alloc(sizeof *s);

    if (s == NULL) {
        return NULL;
    }
    s->address = *vt_tx_queue(tx);
    if (vt_tx_has_request_id(tx)) {
        s->requester = count_request(pool, &tx->signer);
    }
    if ((vt_tx_has_request_id(tx) && s->requester == NULL) ||
        vt_map_put(pool->senders, s->address.b, s, NULL) != VT_OK) {
        sender_free(pool, s);
        return NULL;
    }
    return s;
}

/* `s` is the transaction's queue, or NULL. */
static int is_sender_full(const struct vt_mempool *pool, const struct sender *s,
                          const struct vt_tx *tx)
{
    const struct requester *r;

    if (!vt_tx_has_request_id(tx)) {
        return s != NULL && s->count >= pool->limits.per_sender_max;
    }
    r = vt_map_get(pool->requesters, tx->signer.b);
    return r != NULL && r->count >= pool->limits.per_sender_max;
}

static uint64_t base_of(const struct vt_mempool_arrival *arrival)
{
    return vt_tx_has_request_id(arrival->tx) ? VT_TX_NO_NONCE : arrival->base;
}

static struct vt_amount bid_of(const struct vt_mempool_arrival *arrival)
{
    struct vt_amount bid = arrival->tx->fee;

    (void)!vt_amount_sub(bid, arrival->back, &bid); /* it is a part of it */
    return bid;
}

static struct vt_pooled *pooled_new(const struct vt_mempool_arrival *arrival)
{
    const struct vt_tx *tx = arrival->tx;
    struct vt_pooled *p = vt_alloc(sizeof *p + tx->raw.len);

    if (p == NULL) {
        return NULL;
    }
    p->len = tx->raw.len;
    p->received_ns = arrival->now_ns;
    p->gossip_ns = arrival->now_ns;
    p->gossip_height = arrival->height;
    p->in_blocks = arrival->in_blocks;
    p->bid = bid_of(arrival);
    memcpy(p->raw, tx->raw.ptr, tx->raw.len);
    vt_tx_rebase(tx, p->raw, &p->tx);
    return p;
}

static int is_full(const struct vt_mempool *pool, size_t more)
{
    return vt_chain_rule_bounds() &&
           (vt_map_count(pool->by_id) >= pool->limits.count_max ||
            pool->bytes + more > pool->limits.bytes_max);
}

/* Would it be ready at once? */
static int is_next(const struct sender *s,
                   const struct vt_mempool_arrival *arrival)
{
    uint64_t next = s == NULL ? base_of(arrival)
                              : s->base + s->ready_first + s->ready_count;

    return arrival->tx->nonce == next;
}

/* Must this sender's last transaction go for the new one? What waits for
 * another goes for what does not; else the better fee stays, and a sender's own
 * run is never cut for its own next one. */
static int gives_way(const struct sender *s,
                     const struct vt_mempool_arrival *arrival, int is_ready)
{
    if (is_ready && ends_in_gap(s)) {
        return 1;
    }
    return vt_amount_cmp(bid_of(arrival), s->txs[s->count - 1]->bid) > 0 &&
           !vt_address_eq(&s->address, vt_tx_queue(arrival->tx));
}

/* Last transactions go until there is room. Returns 1 when there is. */
static int make_room(struct vt_mempool *pool,
                     const struct vt_mempool_arrival *arrival, int is_ready)
{
    while (is_full(pool, arrival->tx->raw.len)) {
        struct vt_heap_item *top = vt_heap_top(&pool->tails);
        struct sender *s;

        if (top == NULL) {
            return 0;
        }
        s = VT_CONTAINER(top, struct sender, by_tail);
        if (!gives_way(s, arrival, is_ready)) {
            return 0;
        }
        cut(pool, s, s->count - 1, 1);
    }
    return 1;
}

static int is_expired(const struct vt_pooled *p,
                      const struct vt_mempool_arrival *now)
{
    return vt_tx_has_request_id(&p->tx)
               ? (int64_t)p->tx.expires_ms < now->final_ms
               : vt_tx_is_past_height(&p->tx, now->height);
}

/* Returns VT_TX_DONE if the arrival may take the place of `old`. */
static uint32_t may_replace(const struct vt_pooled *old,
                            const struct vt_mempool_arrival *arrival)
{
    const struct vt_tx *tx = arrival->tx;
    const int is_request = vt_tx_has_request_id(tx);

    if (vt_hash_eq(&old->tx.id, &tx->id)) {
        return VT_TX_POOL_KNOWN;
    }
    if (is_expired(old, arrival)) {
        return VT_TX_DONE;
    }
    if (is_request && (old->tx.kind != tx->kind ||
                       !vt_view_eq(old->tx.payload, tx->payload))) {
        return VT_TX_REQUEST_PENDING;
    }
    if (vt_amount_cmp(bid_of(arrival), old->bid) > 0) {
        return VT_TX_DONE;
    }
    return is_request ? VT_TX_POOL_KNOWN : VT_TX_POOL_UNDERPRICED;
}

static uint32_t replace(struct vt_mempool *pool, struct sender *s, size_t at,
                        const struct vt_mempool_arrival *arrival,
                        struct vt_pooled **out)
{
    const struct vt_tx *tx = arrival->tx;
    struct vt_pooled *old = s->txs[at];
    const uint32_t code = may_replace(old, arrival);
    struct vt_pooled *fresh;

    if (code != VT_TX_DONE) {
        *out = old;
        return code;
    }
    if (pool->bytes - old->len + tx->raw.len > pool->limits.bytes_max) {
        return VT_TX_POOL_FULL;
    }
    fresh = pooled_new(arrival);
    if (fresh == NULL) {
        return VT_TX_POOL_FULL;
    }
    pooled_free(pool, old);
    s->txs[at] = fresh;
    pool->bytes += fresh->len;
    /* cannot fail: one entry left just now */
    (void)vt_map_put(pool->by_id, fresh->tx.id.b, fresh, NULL);
    refresh(pool, s);
    *out = fresh;
    return VT_TX_DONE;
}

static uint32_t insert(struct vt_mempool *pool, struct sender *s, size_t at,
                       struct vt_pooled *fresh)
{
    struct vt_pooled **txs = vt_grow(s->txs, sizeof *txs, s->count, &s->cap, 4);

    s->txs = txs == NULL ? s->txs : txs;
    if (txs == NULL ||
        vt_map_put(pool->by_id, fresh->tx.id.b, fresh, NULL) != VT_OK) {
        vt_free(fresh);
        drop_empty(pool, s);
        return VT_TX_POOL_FULL;
    }
    memmove(s->txs + at + 1, s->txs + at, (s->count - at) * sizeof s->txs[0]);
    s->txs[at] = fresh;
    s->count++;
    pool->bytes += fresh->len;
    if (at + 1 != s->count || !extend_run(pool, s)) {
        refresh(pool, s);
    }
    return VT_TX_DONE;
}

/* What is below the account's next nonce can never be in a block again. */
static struct sender *set_base(struct vt_mempool *pool, struct sender *s,
                               uint64_t base)
{
    size_t used;
    int last;

    if (s == NULL || base <= s->base) {
        return s;
    }
    s->base = base;
    used = place_of(s, base);
    last = used == s->count;
    cut(pool, s, 0, used);
    return last ? NULL : s;
}

static uint32_t add_new(struct vt_mempool *pool, struct sender *s, size_t at,
                        const struct vt_mempool_arrival *arrival,
                        struct vt_pooled **out)
{
    struct vt_pooled *fresh = pooled_new(arrival);
    uint32_t code;

    if (s == NULL) {
        s = sender_new(pool, arrival->tx);
        if (s != NULL) {
            s->base = base_of(arrival);
        }
    }
    if (s == NULL || fresh == NULL) {
        vt_free(fresh);
        if (s != NULL) {
            drop_empty(pool, s);
        }
        return VT_TX_POOL_FULL;
    }
    code = insert(pool, s, at, fresh);
    if (code == VT_TX_DONE) {
        *out = fresh;
    }
    return code;
}

static uint32_t add(struct vt_mempool *pool,
                    const struct vt_mempool_arrival *arrival,
                    struct vt_pooled **out)
{
    const struct vt_tx *tx = arrival->tx;
    struct sender *s = set_base(pool, sender_of(pool, tx), base_of(arrival));
    size_t at;

    if (tx->nonce < base_of(arrival)) {
        return VT_TX_REPLAY;
    }
    at = s == NULL ? 0 : place_of(s, tx->nonce);
    if (s != NULL && at < s->count && s->txs[at]->tx.nonce == tx->nonce) {
        return replace(pool, s, at, arrival, out);
    }
    if (is_sender_full(pool, s, tx)) {
        if (s == NULL || !is_next(s, arrival) || !ends_in_gap(s)) {
            return VT_TX_POOL_SENDER_FULL;
        }
        /* Otherwise a limited key could block its own revocation for free. */
        cut(pool, s, s->count - 1, 1);
        s = sender_of(pool, tx);
    }
    if (!make_room(pool, arrival, is_next(s, arrival))) {
        return VT_TX_POOL_FULL;
    }
    s = sender_of(pool, tx); /* may have been its last one */
    at = s == NULL ? 0 : place_of(s, tx->nonce);
    return add_new(pool, s, at, arrival, out);
}

uint32_t vt_mempool_add(struct vt_mempool *pool,
                        const struct vt_mempool_arrival *arrival,
                        struct vt_pooled **out)
{
    const uint32_t code = add(pool, arrival, out);

    /* If this fails, a peer has to send it again. */
    if (code == VT_TX_DONE && !arrival->needs_no_short_id) {
        (void)vt_map_put(pool->by_short_id, (*out)->tx.leaf.b, &(*out)->tx,
                         NULL);
    }
    return code;
}

const struct vt_tx *vt_mempool_find(const struct vt_mempool *pool,
                                    const uint8_t *short_id)
{
    return vt_map_get(pool->by_short_id, short_id);
}

/* Zero in an empty pool. */
static struct vt_amount cheapest_bid(const struct vt_mempool *pool)
{
    struct vt_heap_item *cheapest = vt_heap_top(&pool->tails);
    const struct sender *s;

    if (cheapest == NULL) {
        return vt_amount_u64(0);
    }
    s = VT_CONTAINER(cheapest, struct sender, by_tail);
    return s->txs[s->count - 1]->bid;
}

/* That of the best ready transaction or, without one, of the cheapest. */
static struct vt_amount bid_to_beat(const struct vt_mempool *pool)
{
    struct vt_heap_item *best = vt_heap_top(&pool->ready);
    const struct sender *s;

    if (best == NULL) {
        return cheapest_bid(pool);
    }
    s = VT_CONTAINER(best, struct sender, by_ready);
    return s->txs[s->ready_first]->bid;
}

uint32_t vt_mempool_foresee(const struct vt_mempool *pool,
                            const struct vt_mempool_arrival *arrival,
                            int is_behind)
{
    const struct vt_tx *tx = arrival->tx;
    const struct sender *s = sender_of(pool, tx);
    struct vt_heap_item *cheapest = vt_heap_top(&pool->tails);

    if (s != NULL && place_of(s, tx->nonce) < s->count) {
        return VT_TX_DONE; /* It replaces one, or others wait for it. */
    }
    if (is_sender_full(pool, s, tx)) {
        return VT_TX_POOL_SENDER_FULL;
    }
    if (is_behind && vt_amount_cmp(bid_of(arrival), bid_to_beat(pool)) <= 0) {
        return VT_TX_POOL_FULL;
    }
    return cheapest != NULL && is_full(pool, tx->raw.len) &&
                   !gives_way(VT_CONTAINER(cheapest, struct sender, by_tail),
                              arrival, 1)
               ? VT_TX_POOL_FULL
               : VT_TX_DONE;
}

struct vt_pooled *vt_mempool_get(const struct vt_mempool *pool,
                                 const struct vt_hash *id)
{
    return vt_map_get(pool->by_id, id->b);
}

/* ---- blocks -------------------------------------------------------------- */

static void mark(struct vt_mempool *pool, const struct vt_block *block, int add)
{
    struct sender *touched = NULL;
    struct sender *s;

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        struct vt_pooled *p = vt_mempool_get(pool, &block->txs[i].id);

        if (p != NULL && (add || p->in_blocks > 0)) {
            p->in_blocks = add ? p->in_blocks + 1 : p->in_blocks - 1;
            touch(sender_of(pool, &p->tx), &touched);
        }
    }
    while ((s = next_touched(&touched)) != NULL) {
        refresh(pool, s);
    }
}

void vt_mempool_block_add(struct vt_mempool *pool, const struct vt_block *block)
{
    mark(pool, block, 1);
}

void vt_mempool_block_drop(struct vt_mempool *pool,
                           const struct vt_block *block)
{
    mark(pool, block, 0);
}

void vt_mempool_block_final(struct vt_mempool *pool,
                            const struct vt_block *block)
{
    struct sender *touched = NULL;
    struct sender *s;

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        const struct vt_tx *tx = &block->txs[i];

        s = sender_of(pool, tx);
        if (s != NULL && s->new_base <= tx->nonce) {
            s->new_base = tx->nonce + 1;
            touch(s, &touched);
        }
    }
    while ((s = next_touched(&touched)) != NULL) {
        (void)set_base(pool, s, s->new_base);
    }
}

void vt_mempool_rebase(struct vt_mempool *pool, vt_mempool_nonce_fn next_nonce,
                       const void *ctx)
{
    struct sender *touched = NULL;
    const struct vt_pooled *p;
    struct sender *s;
    size_t pos = 0;

    while ((p = vt_mempool_next(pool, &pos)) != NULL) {
        touch(sender_of(pool, &p->tx), &touched);
    }
    while ((s = next_touched(&touched)) != NULL) {
        (void)set_base(pool, s, next_nonce(ctx, &s->address));
    }
}

void vt_mempool_remove(struct vt_mempool *pool, const struct vt_hash *id)
{
    struct vt_pooled *p = vt_mempool_get(pool, id);
    struct sender *s = p == NULL ? NULL : sender_of(pool, &p->tx);

    if (s != NULL) {
        cut(pool, s, place_of(s, p->tx.nonce), 1);
    }
}

/* By id, because removing one may cut others. */
void vt_mempool_remove_if(struct vt_mempool *pool,
                          vt_mempool_test_fn is_obsolete, const void *ctx)
{
    size_t count = vt_map_count(pool->by_id);
    struct vt_hash *ids = vt_alloc_array(count + 1, sizeof *ids);
    struct vt_pooled *p;
    size_t found = 0;
    size_t pos = 0;

    while (ids != NULL && (p = vt_mempool_next(pool, &pos)) != NULL) {
        if (is_obsolete(ctx, p)) {
            ids[found++] = p->tx.id;
        }
    }
    for (size_t i = 0; i < found; i++) {
        vt_mempool_remove(pool, &ids[i]);
    }
    vt_free(ids);
}

static int has_lapsed(const void *now, const struct vt_pooled *p)
{
    return is_expired(p, now) && p->in_blocks == 0;
}

void vt_mempool_expire(struct vt_mempool *pool, uint64_t height,
                       int64_t final_ms)
{
    const struct vt_mempool_arrival now = {.height = height,
                                           .final_ms = final_ms};

    vt_mempool_remove_if(pool, has_lapsed, &now);
}

size_t vt_mempool_count(const struct vt_mempool *pool)
{
    return vt_map_count(pool->by_id);
}

size_t vt_mempool_bytes(const struct vt_mempool *pool)
{
    return pool->bytes;
}

size_t vt_mempool_ready(const struct vt_mempool *pool)
{
    return pool->ready_count;
}

size_t vt_mempool_backlog(const struct vt_mempool *pool)
{
    return pool->ahead_count + pool->ready_count;
}

size_t vt_mempool_ready_bytes(const struct vt_mempool *pool)
{
    return pool->ready_bytes;
}

struct vt_pooled *vt_mempool_at(const struct vt_mempool *pool,
                                const struct vt_address *sender, uint64_t nonce)
{
    const struct sender *s = vt_map_get(pool->senders, sender->b);
    const size_t at = s == NULL ? 0 : place_of(s, nonce);

    return s != NULL && at < s->count && s->txs[at]->tx.nonce == nonce
               ? s->txs[at]
               : NULL;
}

uint64_t vt_mempool_next_nonce(const struct vt_mempool *pool,
                               const struct vt_address *sender, uint64_t base)
{
    const struct sender *s = vt_map_get(pool->senders, sender->b);
    uint64_t nonce = base;

    for (size_t i = s == NULL ? 0 : place_of(s, base);
         s != NULL && i < s->count && s->txs[i]->tx.nonce == nonce; i++) {
        nonce++;
    }
    return nonce;
}

struct vt_amount vt_mempool_floor(const struct vt_mempool *pool)
{
    return is_full(pool, 0) ? cheapest_bid(pool) : vt_amount_u64(0);
}

struct vt_pooled *vt_mempool_next(const struct vt_mempool *pool, size_t *pos)
{
    void *value;

    return vt_map_next(pool->by_id, pos, NULL, &value) ? value : NULL;
}
