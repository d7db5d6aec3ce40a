/* SPDX-License-Identifier: Apache-2.0
 *
 * trie.c - the state root, by appendix D of the Yellow Paper. All keys are
 * hashes, so none is a prefix of another, and branches have no values.
 */
#include "../../../common/ethereum/keccak.h"
#include "world.h"

#include <stdlib.h>

#define NIBBLES 64u
#define NODE_MAX 544u /* a branch with 16 hashes */

struct leaf {
    uint8_t key[32];
    uint8_t value[112];
    size_t len;
};

static uint8_t nibble(const struct leaf *leaf, size_t at)
{
    return (uint8_t)(leaf->key[at / 2] >> (at % 2 == 0 ? 4 : 0) & 15);
}

/* The hex-prefix encoding of some nibbles. */
static void put_path(struct vt_rlp_writer *w, const struct leaf *leaf,
                     size_t from, size_t to)
{
    uint8_t bytes[33] = {to == NIBBLES ? 0x20 : 0};
    size_t len = 1;

    if ((to - from) % 2 != 0) {
        bytes[0] |= (uint8_t)(0x10 | nibble(leaf, from++));
    }
    for (; from < to; from += 2) {
        bytes[len++] =
            (uint8_t)(nibble(leaf, from) << 4 | nibble(leaf, from + 1));
    }
    vt_rlp_put_string(w, (struct vt_view){bytes, len});
}

static void put_node(struct vt_rlp_writer *out, const struct leaf *leaves,
                     size_t count, size_t depth);

/* A short node is embedded, and a long one is named by its hash. */
static void put_child(struct vt_rlp_writer *out, const struct leaf *leaves,
                      size_t count, size_t depth)
{
    uint8_t bytes[NODE_MAX];
    struct vt_rlp_writer w = {bytes, sizeof bytes, 0};
    uint8_t hash[32];

    put_node(&w, leaves, count, depth);
    if (w.len < sizeof hash) {
        vt_rlp_put_raw(out, (struct vt_view){bytes, w.len});
        return;
    }
    vt_keccak256((struct vt_view){bytes, w.len}, hash);
    vt_rlp_put_string(out, (struct vt_view){hash, sizeof hash});
}

/* The leaves are sorted, and agree in their first `depth` nibbles. */
static void put_node(struct vt_rlp_writer *out, const struct leaf *leaves,
                     size_t count, size_t depth)
{
    uint8_t bytes[NODE_MAX];
    struct vt_rlp_writer w = {bytes, sizeof bytes, 0};
    size_t shared = depth;

    if (count == 0) {
        vt_rlp_put_u64(out, 0);
        return;
    }
    while (shared < NIBBLES &&
           nibble(leaves, shared) == nibble(leaves + count - 1, shared)) {
        shared++;
    }
    if (count == 1) {
        put_path(&w, leaves, depth, NIBBLES);
        vt_rlp_put_string(&w, (struct vt_view){leaves->value, leaves->len});
    } else if (shared > depth) {
        put_path(&w, leaves, depth, shared);
        put_child(&w, leaves, count, shared);
    } else {
        for (size_t digit = 0, first = 0, end = 0; digit <= 16; digit++) {
            while (end < count && nibble(leaves + end, depth) == digit) {
                end++;
            }
            put_child(&w, leaves + first, end - first, depth + 1);
            first = end;
        }
    }
    vt_rlp_put_list(out, (struct vt_view){bytes, w.len});
}

static int by_key(const void *a, const void *b)
{
    return memcmp(a, b, 32);
}

static void root_of(struct leaf *leaves, size_t count, uint8_t out[32])
{
    uint8_t bytes[NODE_MAX];
    struct vt_rlp_writer w = {bytes, sizeof bytes, 0};

    qsort(leaves, count, sizeof *leaves, by_key);
    put_node(&w, leaves, count, 0);
    vt_keccak256((struct vt_view){bytes, w.len}, out);
}

static void storage_root(const struct world_account *a, uint8_t out[32])
{
    struct leaf *leaves = world_alloc(a->is.nonzero_slots * sizeof *leaves);
    struct leaf *leaf = leaves;

    for (const struct world_slot *s = a->slots; s != NULL; s = s->next) {
        const struct word value = word_load(s->value);

        if (!word_is_zero(&value)) {
            struct vt_rlp_writer w = {leaf->value, sizeof leaf->value, 0};

            vt_keccak256((struct vt_view){s->key, 32}, leaf->key);
            vt_rlp_put_word(&w, s->value);
            leaf++->len = w.len;
        }
    }
    root_of(leaves, (size_t)(leaf - leaves), out);
}

static void account_leaf(const struct world_account *a, struct leaf *leaf)
{
    uint8_t bytes[sizeof leaf->value];
    struct vt_rlp_writer fields = {bytes, sizeof bytes, 0};
    struct vt_rlp_writer list = {leaf->value, sizeof leaf->value, 0};
    uint8_t word[32];

    vt_rlp_put_u64(&fields, a->is.nonce);
    word_store(&a->is.balance, word);
    vt_rlp_put_word(&fields, word);
    storage_root(a, word);
    vt_rlp_put_string(&fields, (struct vt_view){word, sizeof word});
    vt_keccak256(a->is.code, word);
    vt_rlp_put_string(&fields, (struct vt_view){word, sizeof word});
    vt_rlp_put_list(&list, (struct vt_view){bytes, fields.len});
    leaf->len = list.len;
    vt_keccak256((struct vt_view){a->address, 20}, leaf->key);
}

void world_root(uint8_t out[32])
{
    const struct world_account *a;
    struct leaf *leaves;
    size_t count = 0;

    for (a = world.accounts; a != NULL; a = a->next) {
        count += a->is.exists;
    }
    leaves = world_alloc(count * sizeof *leaves);
    for (count = 0, a = world.accounts; a != NULL; a = a->next) {
        if (a->is.exists) {
            account_leaf(a, &leaves[count++]);
        }
    }
    root_of(leaves, count, out);
}
