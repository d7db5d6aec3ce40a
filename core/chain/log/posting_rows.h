/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_rows.h - the keys of the journal's rows, and the sides of postings
 * that they index. Private to postings.c and posting_scan.c. Thread: any.
 */
#ifndef VT_CHAIN_LOG_POSTING_ROWS_H
#define VT_CHAIN_LOG_POSTING_ROWS_H

#include "base/bytes.h"
#include "chain/statement.h"

/* The first byte of a key. The range follows the accounts, so that the seek
 * which begins a backward scan always finds a row. The blocks come last of all
 * keys, newest first. Old ones then lie outside the span of keys that a commit
 * writes, and a store that merges sorted files leaves them alone. */
enum row_kind { ACCOUNT_ROW, RANGE_ROW, BLOCK_ROW = 32 };

#define TIME_LEN 6u
#define TIME_MAX ((UINT64_C(1) << 8 * TIME_LEN) - 1)
#define BLOCK_KEY_LEN 13u
#define ADDRESS_PREFIX_LEN (1u + VT_ADDRESS_LEN)
#define ASSET_PREFIX_LEN (ADDRESS_PREFIX_LEN + VT_HASH_LEN)
#define ACCOUNT_KEY_LEN (ASSET_PREFIX_LEN + TIME_LEN + 4u)
#define ROW_HEAD_LEN 12u
#define LINE_LEN 4u

static inline void put_big_endian(uint8_t *out, uint64_t number, size_t len)
{
    uint8_t bytes[8];

    vt_put_u64be(bytes, number);
    memcpy(out, bytes + sizeof bytes - len, len);
}

static inline struct vt_view block_key(uint64_t height, uint32_t part,
                                       uint8_t out[BLOCK_KEY_LEN])
{
    out[0] = BLOCK_ROW;
    vt_put_u64be(out + 1, ~height);
    put_big_endian(out + 9, part, 4);
    return vt_view_of(out, BLOCK_KEY_LEN);
}

static inline struct vt_view account_key(const struct vt_address *address,
                                         const struct vt_hash *asset,
                                         struct vt_entry_place at,
                                         uint8_t out[ACCOUNT_KEY_LEN])
{
    out[0] = ACCOUNT_ROW;
    memcpy(out + 1, address->b, VT_ADDRESS_LEN);
    memcpy(out + ADDRESS_PREFIX_LEN, asset->b, VT_HASH_LEN);
    put_big_endian(out + ASSET_PREFIX_LEN,
                   at.time_ms < TIME_MAX ? at.time_ms : TIME_MAX, TIME_LEN);
    put_big_endian(out + ASSET_PREFIX_LEN + TIME_LEN, at.line, 4);
    return vt_view_of(out, ACCOUNT_KEY_LEN);
}

static inline struct vt_entry_place place_in(struct vt_view key)
{
    return (struct vt_entry_place){
        vt_get_u64be(key.ptr + ASSET_PREFIX_LEN) >> 8 * (8 - TIME_LEN),
        (uint32_t)vt_get_u64be(key.ptr + ACCOUNT_KEY_LEN - 8)};
}

/* A debit or credit that belongs to an address. */
struct side {
    struct vt_address address;
    struct vt_hash asset;
    uint32_t line;
};

struct sides {
    struct vt_view rest;
    uint32_t lines; /* passed so far */
    struct vt_posting posting;
    struct side current;
};

static inline int next_side(struct sides *s)
{
    const struct vt_party *party;

    do {
        if (s->lines % 2 == 0 && !vt_posting_take(&s->rest, &s->posting)) {
            return 0;
        }
        party = s->lines++ % 2 == 0 ? &s->posting.from : &s->posting.to;
    } while (party->kind != VT_PARTY_ADDRESS);
    s->current = (struct side){party->address, s->posting.asset, s->lines - 1};
    return 1;
}

static inline int is_same_account(const struct side *a, const struct side *b)
{
    return vt_address_eq(&a->address, &b->address) &&
           vt_hash_eq(&a->asset, &b->asset);
}

#endif
