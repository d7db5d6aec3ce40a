/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_count.c - see posting_count.h. The counters cannot lie in the entries
 * of the balances, because released client SDKs refuse a longer value. An entry
 * for each would double what a transfer writes, so they share buckets.
 */
#include "ledger/posting_count.h"

#include "base/map.h"
#include "ledger/internal.h"

#include <stdlib.h>

#define TALLIES_MAX (UINT32_C(1) << 23)
#define MEMORY_MAX ((size_t)1 << 30)
#define RECENT_MAX 256u
#define DIGIT_BITS 2
#define DIGITS (1u << DIGIT_BITS)
#define DEPTH_MAX (128 / DIGIT_BITS)

/* ---- the trie of buckets ------------------------------------------------- */

/* A node has the counters whose names begin with its `depth` digits. */
struct node {
    uint8_t depth;
    uint64_t high, low;
};

/* The two native balances differ only in the last bit, so that a transfer and
 * its fee change one bucket. */
static struct vt_posting_counter counter_of(const struct vt_address *owner,
                                            const struct vt_hash *asset)
{
    const int is_gas = vt_hash_eq(asset, &vt_asset_gas);
    const struct vt_view parts[] = {
        vt_view_of(owner, sizeof *owner),
        vt_view_of(is_gas ? &vt_asset_token : asset, sizeof *asset)};
    struct vt_hash hash;

    vt_hash_tagged("VTC/countername/1", parts, 2, &hash);
    return (struct vt_posting_counter){
        .high = vt_get_u64(hash.b),
        .low = (vt_get_u64(hash.b + 8) & ~UINT64_C(1)) | (uint64_t)is_gas};
}

static int compare_names(const struct vt_posting_counter *a,
                         const struct vt_posting_counter *b)
{
    return a->high != b->high ? (a->high < b->high ? -1 : 1)
                              : (a->low > b->low) - (a->low < b->low);
}

static uint64_t leading_bits(uint64_t word, int bits)
{
    return bits <= 0 ? 0 : bits >= 64 ? word : word & ~(UINT64_MAX >> bits);
}

static struct node node_above(const struct vt_posting_counter *counter,
                              int depth)
{
    return (struct node){(uint8_t)depth,
                         leading_bits(counter->high, depth * DIGIT_BITS),
                         leading_bits(counter->low, depth * DIGIT_BITS - 64)};
}

static int is_below(const struct vt_posting_counter *counter, struct node node)
{
    const struct node above = node_above(counter, node.depth);

    return above.high == node.high && above.low == node.low;
}

static struct node child_of(struct node node, uint64_t digit)
{
    const int bits = ++node.depth * DIGIT_BITS;

    *(bits <= 64 ? &node.high : &node.low) |= digit << (128 - bits) % 64;
    return node;
}

/* Buckets lie at about the same depth, so the search begins at that of the last
 * one. Only the root can be absent, before the first posting. */
static struct node find_bucket(struct vt_ledger_store *store,
                               const struct vt_posting_counter *counter,
                               int depth, struct vt_counter_bucket *out)
{
    for (;;) {
        const struct node node = node_above(counter, depth);
        const int exists =
            vt_counter_bucket_load(store, node.depth, node.high, node.low, out);

        if (exists ? !out->is_split : depth == 0) {
            return node;
        }
        depth += exists ? 1 : -1;
    }
}

static uint64_t count_in(const struct vt_counter_bucket *bucket,
                         const struct vt_posting_counter *wanted)
{
    for (uint32_t i = 0; i < bucket->count; i++) {
        if (compare_names(&bucket->counters[i], wanted) == 0) {
            return bucket->counters[i].postings;
        }
    }
    return 0;
}

/* Saves sorted counters as one bucket, or splits the node if they are too many.
 */
static void save_bucket(struct vt_ledger_store *store, struct node node,
                        const struct vt_posting_counter *counters, size_t count)
{
    struct vt_counter_bucket bucket = {.is_split = count > VT_BUCKET_MAX};
    size_t next = 0;

    while (!bucket.is_split && bucket.count < count) {
        bucket.counters[bucket.count++] = counters[next++];
    }
    vt_counter_bucket_save(store, node.depth, node.high, node.low, &bucket);
    for (uint64_t digit = 0; bucket.is_split && digit < DIGITS; digit++) {
        const struct node child = child_of(node, digit);
        const size_t first = next;

        while (next < count && is_below(&counters[next], child)) {
            next++;
        }
        save_bucket(store, child, counters + first, next - first);
    }
}

/* ---- reading and proving ------------------------------------------------- */

uint64_t vt_balance_count_load(struct vt_ledger_store *store,
                               const struct vt_address *owner,
                               const struct vt_hash *asset)
{
    const struct vt_posting_counter counter = counter_of(owner, asset);
    struct vt_counter_bucket bucket;

    find_bucket(store, &counter, 0, &bucket);
    return count_in(&bucket, &counter);
}

vt_status vt_balance_count_prove(const struct vt_state *state,
                                 const struct vt_address *owner,
                                 const struct vt_hash *asset,
                                 struct vt_buf *proof)
{
    static const uint8_t no_seed[16];
    const struct vt_posting_counter counter = counter_of(owner, asset);
    struct vt_counter_bucket bucket;
    struct vt_ledger_store store;
    struct vt_hash key;
    struct node node;
    vt_status status;

    vt_store_init(&store, state, no_seed);
    node = find_bucket(&store, &counter, 0, &bucket);
    status = store.failed;
    vt_store_fini(&store);
    vt_counter_bucket_key(node.depth, node.high, node.low, &key);
    return status == VT_OK ? vt_state_prove(state, VT_LEDGER_LOG, &key, proof)
                           : status;
}

/* Exactly one node above a name is a bucket, so the proof need not say which.
 */
vt_status vt_balance_count_check(const struct vt_hash *root,
                                 const struct vt_address *owner,
                                 const struct vt_hash *asset,
                                 struct vt_view proof, uint64_t *out)
{
    const struct vt_posting_counter counter = counter_of(owner, asset);

    for (int depth = 0; depth <= DEPTH_MAX; depth++) {
        const struct node node = node_above(&counter, depth);
        struct vt_counter_bucket bucket = {0};
        struct vt_view value;
        struct vt_hash key;
        int exists;

        vt_counter_bucket_key(node.depth, node.high, node.low, &key);
        if (vt_state_check_proof(root, VT_LEDGER_LOG, &key, proof, &exists,
                                 &value) == VT_OK &&
            (exists ? vt_counter_bucket_decode(value, &bucket) == VT_OK &&
                          !bucket.is_split
                    : depth == 0)) {
            *out = count_in(&bucket, &counter);
            return VT_OK;
        }
    }
    return VT_E_CORRUPT;
}

/* ---- numbering a block --------------------------------------------------- */

/* A tally is the counter of a balance that the block changes. It first counts
 * the block's own debits and credits, and then begins at the stored number. */
struct recent {
    struct vt_address owner;
    struct vt_hash asset;
    struct vt_posting_counter *tally;
};

struct numbering {
    struct vt_ledger_store *store;
    struct vt_map *by_name;
    struct vt_buf tallies; /* pointers, one for each name */
    struct vt_buf sides;   /* pointers, two for each posting */
    struct vt_arena arena;
    struct recent recent[RECENT_MAX]; /* saves hashing the same name again */
};

/* Balances whose names collide share a tally, so that no two tallies sort as
 * equal. Returns NULL if memory runs out. */
static struct vt_posting_counter *tally_of(struct numbering *n,
                                           struct vt_posting_counter counter)
{
    const uint64_t name[] = {counter.high, counter.low};
    struct vt_posting_counter *tally = vt_map_get(n->by_name, name);

    if (tally != NULL) {
        return tally;
    }
    tally = vt_arena_alloc(&n->arena, sizeof *tally);
    if (tally == NULL || vt_map_put(n->by_name, name, tally, NULL) != VT_OK ||
        vt_buf_put(&n->tallies, &tally, sizeof(void *)) != VT_OK) {
        vt_store_fail(n->store, VT_E_NOMEM);
        return NULL;
    }
    *tally = counter;
    return tally;
}

/* Returns NULL for an account of the ledger. */
static struct vt_posting_counter *count_side(struct numbering *n,
                                             const struct vt_party *party,
                                             const struct vt_hash *asset)
{
    const struct vt_address *owner = &party->address;
    struct recent *r = &n->recent[(owner->b[1] ^ asset->b[0]) % RECENT_MAX];

    if (party->kind != VT_PARTY_ADDRESS) {
        return NULL;
    }
    if (r->tally == NULL || !vt_address_eq(&r->owner, owner) ||
        !vt_hash_eq(&r->asset, asset)) {
        *r = (struct recent){*owner, *asset,
                             tally_of(n, counter_of(owner, asset))};
    }
    if (r->tally != NULL) {
        r->tally->postings++;
    }
    return r->tally;
}

static int compare_tallies(const void *a, const void *b)
{
    return compare_names(*(struct vt_posting_counter *const *)a,
                         *(struct vt_posting_counter *const *)b);
}

/* Merges a bucket with the first of the sorted tallies, those below its node.
 * Returns how many it took. */
static size_t merge(const struct vt_counter_bucket *bucket, struct node node,
                    struct vt_posting_counter **tallies, size_t count,
                    struct vt_buf *out)
{
    const struct vt_posting_counter *old = bucket->counters;
    const struct vt_posting_counter *end = old + bucket->count;
    size_t taken = 0;

    for (; taken < count && is_below(tallies[taken], node); taken++) {
        struct vt_posting_counter *tally = tallies[taken];
        struct vt_posting_counter sum = *tally;

        while (old < end && compare_names(old, tally) < 0) {
            (void)vt_buf_put(out, old++, sizeof *old);
        }
        tally->postings =
            old < end && compare_names(old, tally) == 0 ? old++->postings : 0;
        sum.postings += tally->postings;
        (void)vt_buf_put(out, &sum, sizeof sum);
    }
    (void)vt_buf_put(out, old, (size_t)(end - old) * sizeof *old);
    return taken;
}

static void add_tallies(struct vt_ledger_store *store,
                        struct vt_posting_counter **tallies, size_t count)
{
    struct vt_buf merged = VT_BUF_INIT(MEMORY_MAX);
    struct vt_counter_bucket bucket;
    struct node node = {0};

    qsort(tallies, count, sizeof(void *), compare_tallies);
    for (size_t i = 0; i < count && store->failed == VT_OK; merged.len = 0) {
        node = find_bucket(store, tallies[i], node.depth, &bucket);
        i += merge(&bucket, node, tallies + i, count - i, &merged);
        if (!vt_store_fail(store, merged.failed)) {
            save_bucket(store, node, (const void *)merged.data,
                        merged.len / sizeof(struct vt_posting_counter));
        }
    }
    vt_buf_fini(&merged);
}

static void number_sides(struct vt_ledger_store *store,
                         struct vt_posting_counter **sides)
{
    struct vt_buf numbered = VT_BUF_INIT(VT_POSTINGS_MAX);
    struct vt_view rest = vt_buf_view(&store->postings);
    struct vt_posting posting;

    (void)vt_buf_reserve(&numbered, rest.len + rest.len / 8);
    for (; vt_posting_take(&rest, &posting); sides += 2) {
        posting.from.sequence = sides[0] == NULL ? 0 : ++sides[0]->postings;
        posting.to.sequence = sides[1] == NULL ? 0 : ++sides[1]->postings;
        vt_posting_put(&numbered, &posting);
    }
    vt_store_fail(store, numbered.failed);
    vt_buf_fini(&store->postings);
    store->postings = numbered;
}

void vt_postings_number(struct vt_ledger_store *store)
{
    struct numbering n = {
        .store = store,
        .by_name = vt_map_new(2 * sizeof(uint64_t), TALLIES_MAX, store->seed),
        .tallies = VT_BUF_INIT(MEMORY_MAX),
        .sides = VT_BUF_INIT(MEMORY_MAX)};
    struct vt_view rest = vt_buf_view(&store->postings);
    struct vt_posting_counter *sides[2];
    struct vt_posting posting;

    if (n.by_name == NULL) {
        vt_store_fail(store, VT_E_NOMEM);
        return;
    }
    vt_arena_init(&n.arena, MEMORY_MAX);
    while (vt_posting_take(&rest, &posting)) {
        sides[0] = count_side(&n, &posting.from, &posting.asset);
        sides[1] = count_side(&n, &posting.to, &posting.asset);
        (void)vt_buf_put(&n.sides, sides, sizeof sides);
    }
    if (!vt_store_fail(store, n.sides.failed) && n.tallies.len > 0) {
        add_tallies(store, (void *)n.tallies.data,
                    n.tallies.len / sizeof(void *));
        number_sides(store, (void *)n.sides.data);
    }
    vt_map_free(n.by_name);
    vt_buf_fini(&n.tallies);
    vt_buf_fini(&n.sides);
    vt_arena_fini(&n.arena);
}
