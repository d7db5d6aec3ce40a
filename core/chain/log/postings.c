/* SPDX-License-Identifier: Apache-2.0
 *
 * postings.c - see postings.h.
 */
#include "chain/log/postings.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"

/* The first byte of a key. The range comes last, so that the seek which begins
 * a backward scan always finds a row. */
enum row_kind { BLOCK_ROW, ACCOUNT_ROW, RANGE_ROW };

/* Every store takes keys of 64 bytes and values of 64 KiB. */
#define PART_LEN 65536u
#define TIME_LEN 6u
#define TIME_MAX ((UINT64_C(1) << 8 * TIME_LEN) - 1)
/* One block's rows may exceed what a store takes in one transaction. */
#define COMMIT_BYTES (8u << 20)
#define BLOCK_KEY_LEN 11u
#define ADDRESS_PREFIX_LEN (1u + VT_ADDRESS_LEN)
#define ASSET_PREFIX_LEN (ADDRESS_PREFIX_LEN + VT_HASH_LEN)
#define ACCOUNT_KEY_LEN (ASSET_PREFIX_LEN + TIME_LEN + 4u)
#define ENTRY_HEAD_LEN (12u + VT_HASH_LEN)
#define ENTRY_MAX (ENTRY_HEAD_LEN + VT_POSTING_MAX)
#define RANGE_LEN 17u

static const uint8_t range_key = RANGE_ROW;

static void put_big_endian(uint8_t *out, uint64_t number, size_t len)
{
    uint8_t bytes[8];

    vt_put_u64be(bytes, number);
    memcpy(out, bytes + sizeof bytes - len, len);
}

/* The key of the part of a list that begins at this offset. */
static struct vt_view block_key(uint64_t height, size_t offset,
                                uint8_t out[BLOCK_KEY_LEN])
{
    out[0] = BLOCK_ROW;
    vt_put_u64be(out + 1, height);
    put_big_endian(out + 9, offset / PART_LEN, 2);
    return vt_view_of(out, BLOCK_KEY_LEN);
}

static struct vt_view account_key(const struct vt_address *address,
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

static struct vt_entry_place place_in(struct vt_view key)
{
    return (struct vt_entry_place){
        vt_get_u64be(key.ptr + ASSET_PREFIX_LEN) >> 8 * (8 - TIME_LEN),
        (uint32_t)vt_get_u64be(key.ptr + ACCOUNT_KEY_LEN - 8)};
}

/* ---- the sides of a block's postings that belong to addresses ------------ */

struct sides {
    const struct vt_block *block;
    struct vt_view rest;
    uint32_t lines; /* passed so far */
    /* The current side. */
    struct vt_posting posting;
    struct vt_view encoded;
    struct vt_entry_place at;
    const struct vt_address *address;
};

static int next_side(struct sides *s)
{
    const struct vt_party *party;

    do {
        if (s->lines % 2 == 0) {
            s->encoded = s->rest;
            if (!vt_posting_take(&s->rest, &s->posting)) {
                return 0;
            }
            s->encoded.len -= s->rest.len;
        }
        party = s->lines % 2 == 0 ? &s->posting.from : &s->posting.to;
        s->at = (struct vt_entry_place){(uint64_t)s->block->header.time_ms,
                                        s->lines++};
    } while (party->kind != VT_PARTY_ADDRESS);
    s->address = &party->address;
    return 1;
}

static struct vt_view encode_entry(const struct sides *s,
                                   uint8_t out[ENTRY_MAX])
{
    static const struct vt_hash none;
    const struct vt_posting_origin origin = s->posting.origin;

    vt_put_u64(out, s->block->header.height);
    vt_put_u32(out + 8, s->block->header.tx_count);
    memcpy(out + 12,
           origin.kind == VT_POSTED_BY_TRANSACTION
               ? &s->block->txs[origin.index].id
               : &none,
           VT_HASH_LEN);
    memcpy(out + ENTRY_HEAD_LEN, s->encoded.ptr, s->encoded.len);
    return vt_view_of(out, ENTRY_HEAD_LEN + s->encoded.len);
}

static vt_status decode_entry(struct vt_entry_place at, struct vt_view value,
                              struct vt_statement_entry *out)
{
    struct vt_view *reference = &out->posting.cause.reference;
    struct vt_view rest;
    struct vt_rd rd;

    *out = (struct vt_statement_entry){.at = at};
    vt_rd_init(&rd, value);
    out->height = vt_rd_u64(&rd);
    out->tx_count = vt_rd_u32(&rd);
    vt_rd_copy(&rd, out->tx.b, VT_HASH_LEN);
    rest = vt_view_of(rd.ptr, rd.left);
    if (rd.failed || !vt_posting_take(&rest, &out->posting) || rest.len > 0) {
        return VT_E_CORRUPT;
    }
    if (reference->len > 0) {
        memcpy(out->reference, reference->ptr, reference->len);
    }
    reference->ptr = NULL;
    return VT_OK;
}

/* ---- writing ------------------------------------------------------------- */

/* Writing a row again does no harm, and readers ignore those of blocks that
 * still wait, so a commit may come between any two. */
static void put_row(struct vt_writer *w, struct vt_view key,
                    struct vt_view value)
{
    vt_writer_put(w, STATE_POSTINGS, key, value);
    if (w->bytes >= COMMIT_BYTES) {
        (void)vt_writer_commit(w, 0);
    }
}

void vt_postings_put(struct vt_writer *w, const struct vt_chain_args *args,
                     uint64_t first, const struct vt_block *block,
                     struct vt_view list)
{
    struct sides s = {.block = block, .rest = list};
    uint8_t value[ENTRY_MAX];
    uint8_t key[ACCOUNT_KEY_LEN];
    uint8_t range[RANGE_LEN];

    for (size_t at = 0; at < list.len; at += PART_LEN) {
        put_row(w, block_key(block->header.height, at, key),
                vt_view_of(list.ptr + at, list.len - at < PART_LEN
                                              ? list.len - at
                                              : PART_LEN));
    }
    while (args->keeps_history && next_side(&s)) {
        put_row(w, account_key(s.address, &s.posting.asset, s.at, key),
                encode_entry(&s, value));
    }
    vt_put_u64(range, first);
    vt_put_u64(range + 8, block->header.height);
    range[16] = args->keeps_history != 0;
    vt_writer_put(w, STATE_POSTINGS, vt_view_of(&range_key, 1),
                  vt_view_of(range, sizeof range));
}

void vt_postings_delete(struct vt_writer *w, const struct vt_chain_args *args,
                        const struct vt_block *block)
{
    struct vt_buf list = VT_BUF_INIT(VT_POSTINGS_MAX);
    const vt_status status =
        vt_postings_read(w->store, block->header.height, &list);
    struct sides s = {.block = block, .rest = vt_buf_view(&list)};
    uint8_t key[ACCOUNT_KEY_LEN];

    if (status != VT_OK && w->status == VT_OK) {
        w->status =
            vt_err_set(w->err, status, "old postings cannot be read: %s",
                       vt_status_text(status));
    }
    while (args->keeps_history && next_side(&s)) {
        vt_writer_del(w, STATE_POSTINGS,
                      account_key(s.address, &s.posting.asset, s.at, key));
    }
    for (size_t at = 0; at < list.len; at += PART_LEN) {
        vt_writer_del(w, STATE_POSTINGS,
                      block_key(block->header.height, at, key));
    }
    vt_buf_fini(&list);
}

/* ---- reading ------------------------------------------------------------- */

uint64_t vt_postings_first(const struct vt_chain_args *args, uint64_t height)
{
    struct vt_buf range = VT_BUF_INIT(RANGE_LEN);
    uint64_t first = height + 1;

    if (vt_log_read(&args->ledger[VT_LEDGER_ASSET], STATE_POSTINGS,
                    vt_view_of(&range_key, 1), &range) == VT_OK &&
        range.len == RANGE_LEN && vt_get_u64(range.data) <= height &&
        vt_get_u64(range.data + 8) >= height &&
        (range.data[16] != 0 || !args->keeps_history)) {
        first = vt_get_u64(range.data);
    }
    vt_buf_fini(&range);
    return first;
}

vt_status vt_postings_read(const struct vt_store *store, uint64_t height,
                           struct vt_buf *out)
{
    const size_t start = out->len;
    uint8_t key[BLOCK_KEY_LEN];
    vt_status status = VT_OK;

    /* Only a full part can have a successor. */
    for (size_t at = 0; status == VT_OK && out->len == start + at;
         at += PART_LEN) {
        status =
            vt_log_read(store, STATE_POSTINGS, block_key(height, at, key), out);
    }
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

static int is_in_period(const struct vt_statement_query *query,
                        struct vt_entry_place at)
{
    return !vt_entry_is_before(at, query->from) &&
           vt_entry_is_before(at, query->to);
}

vt_status vt_postings_select(const struct vt_block *block, struct vt_view list,
                             const struct vt_statement_query *query,
                             struct vt_buf *out)
{
    struct sides s = {.block = block, .rest = list};
    uint8_t value[ENTRY_MAX];
    struct vt_statement_entry entry;
    vt_status status = VT_OK;

    while (status == VT_OK && next_side(&s)) {
        if (vt_address_eq(s.address, &query->address) &&
            vt_hash_eq(&s.posting.asset, &query->asset) &&
            is_in_period(query, s.at)) {
            status = decode_entry(s.at, encode_entry(&s, value), &entry);
            status = status == VT_OK ? vt_buf_put(out, &entry, sizeof entry)
                                     : status;
        }
    }
    return status;
}

struct cursor {
    const struct vt_storage *table;
    struct vt_db_tx *tx;
    struct vt_db_cursor *handle;
    struct vt_view key, value;
};

/* Goes to the first row from this key on. Close the cursor in any case. */
static vt_status open_at(struct cursor *c, const struct vt_store *store,
                         struct vt_view key)
{
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    *c = (struct cursor){.table = store->table};
    status = c->table->begin(store->db, VT_TX_RO, &c->tx, &err);
    if (status != VT_OK) {
        c->tx = NULL;
        return status;
    }
    status = c->table->cursor(c->tx, STATE_POSTINGS, &c->handle);
    return status == VT_OK ? c->table->seek(c->handle, key, &c->key, &c->value)
                           : status;
}

static void close_cursor(struct cursor *c)
{
    if (c->handle != NULL) {
        c->table->cursor_close(c->handle);
    }
    if (c->tx != NULL) {
        c->table->abort(c->tx);
    }
}

static int has_prefix(const struct cursor *c, const uint8_t *key, size_t len)
{
    return c->key.len == ACCOUNT_KEY_LEN && memcmp(c->key.ptr, key, len) == 0;
}

vt_status vt_postings_scan(const struct vt_store *store,
                           const struct vt_statement_query *query,
                           uint64_t first, uint64_t end, struct vt_buf *out)
{
    const int32_t direction = query->is_newest_first ? -1 : 1;
    uint8_t key[ACCOUNT_KEY_LEN];
    struct vt_statement_entry entry;
    struct cursor c;
    size_t count = 0;
    vt_status status =
        open_at(&c, store,
                account_key(&query->address, &query->asset,
                            direction < 0 ? query->to : query->from, key));

    if (status == VT_OK && direction < 0) {
        status = c.table->step(c.handle, direction, &c.key, &c.value);
    }
    while (status == VT_OK && count < query->max &&
           has_prefix(&c, key, ASSET_PREFIX_LEN) &&
           is_in_period(query, place_in(c.key))) {
        status = decode_entry(place_in(c.key), c.value, &entry);
        if (status == VT_OK && entry.height >= first && entry.height < end) {
            status = vt_buf_put(out, &entry, sizeof entry);
            count++;
        }
        if (status == VT_OK) {
            status = c.table->step(c.handle, direction, &c.key, &c.value);
        }
    }
    close_cursor(&c);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

vt_status vt_postings_next_asset(const struct vt_store *store,
                                 const struct vt_address *address,
                                 struct vt_hash *asset)
{
    const struct vt_entry_place last = {UINT64_MAX, UINT32_MAX};
    uint8_t key[ACCOUNT_KEY_LEN];
    struct cursor c;
    vt_status status =
        open_at(&c, store, account_key(address, asset, last, key));

    if (status == VT_OK && !has_prefix(&c, key, ADDRESS_PREFIX_LEN)) {
        status = VT_E_NOTFOUND;
    }
    if (status == VT_OK) {
        memcpy(asset->b, c.key.ptr + ADDRESS_PREFIX_LEN, VT_HASH_LEN);
    }
    close_cursor(&c);
    return status;
}
