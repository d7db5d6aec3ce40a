/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_count.c - see posting_count.h. The counters cannot lie in the entries
 * of the balances, because released client SDKs refuse a longer value. An entry
 * for each would double what a transfer writes, so they share buckets. A bucket
 * lies among its balances in the state tree, so that both change on one path.
 */
#include "ledger/posting_count.h"

#include "base/bytes.h"
#include "base/map.h"
#include "ledger/internal.h"

#include <stdlib.h>

#define TALLIES_MAX (UINT32_C(1) << 23)
#define MEMORY_MAX ((size_t)1 << 30)
#define RECENT_MAX 256u
#define READ_AHEAD_DEPTH 5 /* Fewer buckets stay in the processor's cache. */
#define DIGIT_BITS 2
#define DIGITS (1u << DIGIT_BITS)
#define DEPTH_MAX (128 / DIGIT_BITS)

/* ---- the trie of buckets ------------------------------------------------- */

/* A node has the counters whose names begin with its `depth` digits. */
struct node {
    uint8_t depth;
    uint64_t high, low;
};

/* The two native balances share one, because a transfer pays a fee too. */
struct counter {
    uint64_t high, low;   /* its name */
    uint64_t postings[2]; /* by is_gas() */
};

static int is_gas(const struct vt_hash *asset)
{
    return vt_hash_eq(asset, &vt_asset_gas);
}

/* A counter is named after the key of its balance's entry. The kernel cannot
 * ask the bank for that of a holding, so a test compares the two. */
static struct counter counter_of(const struct vt_address *owner,
                                 const struct vt_hash *asset)
{
    const struct vt_view parts[] = {vt_view_of(owner, sizeof *owner),
                                    vt_view_of(asset, sizeof *asset)};
    struct vt_hash key;

    if (is_gas(asset) || vt_hash_eq(asset, &vt_asset_token)) {
        vt_account_key(owner, &key);
    } else {
        vt_hash_tagged("VTC/balance/1", parts, 2, &key);
    }
    return (struct counter){.high = vt_get_u64be(key.b),
                            .low = vt_get_u64be(key.b + 8)};
}

/* Returns 0 at the end of a bucket. */
static int take_counter(struct vt_rd *rd, struct counter *out)
{
    if (rd->left == 0) {
        return 0;
    }
    out->high = vt_rd_u64(rd);
    out->low = vt_rd_u64(rd);
    out->postings[0] = vt_posting_take_up_to(rd, UINT64_MAX);
    out->postings[1] = vt_posting_take_up_to(rd, UINT64_MAX);
    return !rd->failed;
}

static uint8_t *put_counter(uint8_t *at, const struct counter *counter)
{
    vt_put_u64(at, counter->high);
    vt_put_u64(at + 8, counter->low);
    at = vt_posting_put_number(at + 16, vt_amount_u64(counter->postings[0]));
    return vt_posting_put_number(at, vt_amount_u64(counter->postings[1]));
}

static int compare_names(const struct counter *a, const struct counter *b)
{
    return a->high != b->high ? (a->high < b->high ? -1 : 1)
                              : (a->low > b->low) - (a->low < b->low);
}

static uint64_t leading_bits(uint64_t word, int bits)
{
    return bits <= 0 ? 0 : bits >= 64 ? word : word & ~(UINT64_MAX >> bits);
}

static struct node node_above(const struct counter *counter, int depth)
{
    return (struct node){(uint8_t)depth,
                         leading_bits(counter->high, depth * DIGIT_BITS),
                         leading_bits(counter->low, depth * DIGIT_BITS - 64)};
}

static int is_below(const struct counter *counter, struct node node)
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

/* Its first four bytes begin the key of the node's entry. They point to the
 * middle of the node's names: at their start, a node and its first child would
 * share all 32 bits, and each would be a level of the state tree. */
static struct vt_hash id_of(struct node node)
{
    const int bits = node.depth * DIGIT_BITS;
    const uint64_t middle = bits < 64 ? UINT64_C(1) << (63 - bits) : 0;
    struct vt_hash id = {{0}};

    vt_put_u64be(id.b, node.high | middle);
    vt_put_u64be(id.b + 8, node.low);
    id.b[16] = node.depth;
    return id;
}

static struct vt_hash key_of(struct node node)
{
    const struct vt_hash id = id_of(node);
    struct vt_hash key;

    vt_counter_bucket_key(&id, &key);
    return key;
}

/* Buckets lie at about the same depth, so the search begins at that of the last
 * one. Only the root can be absent, before the first posting. */
static struct node find_bucket(struct vt_ledger_store *store,
                               const struct counter *counter, int depth,
                               struct vt_counter_bucket *out)
{
    for (;;) {
        const struct node node = node_above(counter, depth);
        const struct vt_hash id = id_of(node);
        const int exists = vt_counter_bucket_load(store, &id, out);

        if (exists ? !out->is_split : depth == 0) {
            return node;
        }
        depth += exists ? 1 : -1;
    }
}

static uint64_t count_in(const struct vt_counter_bucket *bucket,
                         const struct counter *wanted,
                         const struct vt_hash *asset)
{
    struct counter counter;
    struct vt_rd rd;

    vt_rd_init(&rd, bucket->counters);
    while (take_counter(&rd, &counter)) {
        if (compare_names(&counter, wanted) == 0) {
            return counter.postings[is_gas(asset)];
        }
    }
    return 0;
}

/* Saves sorted counters as one bucket, or splits the node if they are too many.
 */
static void save_bucket(struct vt_ledger_store *store, struct node node,
                        const struct counter *counters, size_t count)
{
    const struct vt_hash id = id_of(node);
    struct vt_counter_bucket bucket = {.is_split = count > VT_BUCKET_MAX};
    uint8_t bytes[VT_BUCKET_BYTES_MAX + 8]; /* Numbers are written as words. */
    uint8_t *end = bytes;
    size_t next = 0;

    while (!bucket.is_split && next < count) {
        end = put_counter(end, &counters[next++]);
    }
    bucket.counters = vt_view_of(bytes, (size_t)(end - bytes));
    vt_counter_bucket_save(store, &id, &bucket);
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
    const struct counter counter = counter_of(owner, asset);
    struct vt_counter_bucket bucket;

    find_bucket(store, &counter, 0, &bucket);
    return count_in(&bucket, &counter, asset);
}

vt_status vt_balance_count_prove(const struct vt_state *state,
                                 const struct vt_address *owner,
                                 const struct vt_hash *asset,
                                 struct vt_buf *proof)
{
    static const uint8_t no_seed[16];
    const struct counter counter = counter_of(owner, asset);
    struct vt_counter_bucket bucket;
    struct vt_ledger_store store;
    struct vt_hash key;
    vt_status status;

    vt_store_init(&store, state, no_seed);
    key = key_of(find_bucket(&store, &counter, 0, &bucket));
    status = store.failed;
    vt_store_fini(&store);
    return status == VT_OK ? vt_state_prove(state, VT_LEDGER_ASSET, &key, proof)
                           : status;
}

/* Exactly one node above a name is a bucket, so the proof need not say which.
 */
vt_status vt_balance_count_check(const struct vt_hash *root,
                                 const struct vt_address *owner,
                                 const struct vt_hash *asset,
                                 struct vt_view proof, uint64_t *out)
{
    const struct counter counter = counter_of(owner, asset);

    for (int depth = 0; depth <= DEPTH_MAX; depth++) {
        const struct vt_hash key = key_of(node_above(&counter, depth));
        struct vt_counter_bucket bucket = {0};
        struct vt_view value;
        int exists;

        if (vt_state_check_proof(root, VT_LEDGER_ASSET, &key, proof, &exists,
                                 &value) == VT_OK &&
            (exists ? vt_counter_bucket_decode(value, &bucket) == VT_OK &&
                          !bucket.is_split
                    : depth == 0)) {
            *out = count_in(&bucket, &counter, asset);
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
    struct counter *tally;
};

struct numbering {
    struct vt_ledger_store *store;
    struct vt_map *by_name;
    struct vt_buf tallies; /* pointers, one for each name */
    struct vt_buf sides;   /* pointers to numbers, two for each posting */
    struct vt_arena arena;
    struct recent recent[RECENT_MAX]; /* saves hashing the same name again */
};

/* Balances whose names collide share a tally, so that no two tallies sort as
 * equal. Returns NULL if memory runs out. */
static struct counter *tally_of(struct numbering *n, struct counter counter)
{
    const uint64_t name[] = {counter.high, counter.low};
    struct counter *tally = vt_map_get(n->by_name, name);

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
static uint64_t *count_side(struct numbering *n, const struct vt_party *party,
                            const struct vt_hash *asset)
{
    const struct vt_address *owner = &party->address;
    const struct vt_hash *named = is_gas(asset) ? &vt_asset_token : asset;
    struct recent *r = &n->recent[(owner->b[1] ^ named->b[0]) % RECENT_MAX];
    uint64_t *number;

    if (party->kind != VT_PARTY_ADDRESS) {
        return NULL;
    }
    if (r->tally == NULL || !vt_address_eq(&r->owner, owner) ||
        !vt_hash_eq(&r->asset, named)) {
        *r = (struct recent){*owner, *named,
                             tally_of(n, counter_of(owner, asset))};
    }
    if (r->tally == NULL) {
        return NULL;
    }
    number = &r->tally->postings[is_gas(asset)];
    ++*number;
    return number;
}

static int compare_tallies(const void *a, const void *b)
{
    return compare_names(*(struct counter *const *)a,
                         *(struct counter *const *)b);
}

/* Merges a bucket with the first of the sorted tallies, those below its node.
 * Returns how many it took. */
static size_t merge(const struct vt_counter_bucket *bucket, struct node node,
                    struct counter **tallies, size_t count, struct vt_buf *out)
{
    struct counter old;
    struct vt_rd rd;
    size_t taken = 0;
    int has_old;

    vt_rd_init(&rd, bucket->counters);
    has_old = take_counter(&rd, &old);
    for (; taken < count && is_below(tallies[taken], node); taken++) {
        struct counter *tally = tallies[taken];
        struct counter sum = *tally;

        while (has_old && compare_names(&old, tally) < 0) {
            (void)vt_buf_put(out, &old, sizeof old);
            has_old = take_counter(&rd, &old);
        }
        tally->postings[0] = tally->postings[1] = 0;
        if (has_old && compare_names(&old, tally) == 0) {
            *tally = old;
            has_old = take_counter(&rd, &old);
        }
        sum.postings[0] += tally->postings[0];
        sum.postings[1] += tally->postings[1];
        (void)vt_buf_put(out, &sum, sizeof sum);
    }
    for (; has_old; has_old = take_counter(&rd, &old)) {
        (void)vt_buf_put(out, &old, sizeof old);
    }
    return taken;
}

/* Lets the next buckets' waits for memory overlap, if they lie at this depth.
 * Returns the number of tallies that it covers. */
static size_t read_ahead(const struct vt_ledger_store *store,
                         struct counter **tallies, size_t count, int depth)
{
    struct vt_hash keys[VT_READ_AHEAD_MAX];
    size_t used = 0;
    size_t i = 0;

    while (i < count && used < VT_READ_AHEAD_MAX) {
        const struct node node = node_above(tallies[i], depth);

        keys[used++] = key_of(node);
        while (i < count && is_below(tallies[i], node)) {
            i++;
        }
    }
    vt_state_read_ahead(store->parent, VT_LEDGER_ASSET, keys, used);
    return i;
}

static void add_tallies(struct vt_ledger_store *store, struct counter **tallies,
                        size_t count)
{
    struct vt_buf merged = VT_BUF_INIT(MEMORY_MAX);
    struct vt_counter_bucket bucket;
    struct node node = {0};
    size_t read_end = 0;

    qsort(tallies, count, sizeof(void *), compare_tallies);
    for (size_t i = 0; i < count && store->failed == VT_OK; merged.len = 0) {
        if (i >= read_end && node.depth >= READ_AHEAD_DEPTH) {
            read_end =
                i + read_ahead(store, tallies + i, count - i, node.depth);
        }
        node = find_bucket(store, tallies[i], node.depth, &bucket);
        i += merge(&bucket, node, tallies + i, count - i, &merged);
        if (!vt_store_fail(store, merged.failed)) {
            save_bucket(store, node, (const void *)merged.data,
                        merged.len / sizeof(struct counter));
        }
    }
    vt_buf_fini(&merged);
}

static void number_sides(struct vt_ledger_store *store, uint64_t **sides)
{
    struct vt_buf numbered = VT_BUF_INIT(VT_POSTINGS_MAX);
    struct vt_view rest = vt_buf_view(&store->postings);
    struct vt_posting posting;

    (void)vt_buf_reserve(&numbered, rest.len + rest.len / 8);
    for (; vt_posting_take(&rest, &posting); sides += 2) {
        posting.from.sequence = sides[0] == NULL ? 0 : ++*sides[0];
        posting.to.sequence = sides[1] == NULL ? 0 : ++*sides[1];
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
    uint64_t *sides[2];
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
