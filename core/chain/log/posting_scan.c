/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_scan.c - finds the entries of one account, in a block's list or in
 * the stored rows; see postings.h.
 */
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "chain/log/posting_parts.h"
#include "chain/log/posting_rows.h"
#include "chain/log/postings.h"

static int is_in_period(const struct vt_statement_query *query,
                        struct vt_entry_place at)
{
    return !vt_entry_is_before(at, query->from) &&
           vt_entry_is_before(at, query->to);
}

/* The entry's reference still points into a list. */
static vt_status add_entry(struct vt_statement_entry *entry, struct vt_buf *out)
{
    struct vt_view *reference = &entry->posting.cause.reference;

    if (reference->len > 0) {
        memcpy(entry->reference, reference->ptr, reference->len);
    }
    reference->ptr = NULL;
    return vt_buf_put(out, entry, sizeof *entry);
}

vt_status vt_postings_select(const struct vt_block *block, struct vt_view list,
                             const struct vt_statement_query *query,
                             struct vt_buf *out)
{
    const struct side wanted = {query->address, query->asset, 0};
    struct sides s = {.rest = list};
    vt_status status = VT_OK;

    while (status == VT_OK && next_side(&s)) {
        const struct vt_entry_place at = {(uint64_t)block->header.time_ms,
                                          s.current.line};

        if (is_same_account(&s.current, &wanted) && is_in_period(query, at)) {
            struct vt_statement_entry entry = {.at = at,
                                               .height = block->header.height,
                                               .tx_count =
                                                   block->header.tx_count,
                                               .posting = s.posting};

            if (s.posting.origin.kind == VT_POSTED_BY_TRANSACTION) {
                entry.tx = block->txs[s.posting.origin.index].id;
            }
            status = add_entry(&entry, out);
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

struct scan {
    struct cursor cursor;
    const struct vt_statement_query *query;
    uint64_t first, end; /* heights */
    size_t count;
    int is_past_period;
    /* The part that was read last, because neighbours often share it. */
    uint8_t part_key[BLOCK_KEY_LEN];
    struct vt_view part;
};

static vt_status load_part(struct scan *s, uint64_t height, uint32_t number)
{
    uint8_t bytes[BLOCK_KEY_LEN];
    const struct vt_view key = block_key(height, number, bytes);
    vt_status status;

    if (s->part.len > 0 && memcmp(s->part_key, bytes, key.len) == 0) {
        return VT_OK;
    }
    memcpy(s->part_key, bytes, key.len);
    status = s->cursor.table->get(s->cursor.tx, STATE_POSTINGS, key, &s->part);
    return status == VT_E_NOTFOUND ? VT_E_CORRUPT : status;
}

/* Reads the posting and the transaction id of an entry's height and line. */
static vt_status read_entry(struct scan *s, struct vt_statement_entry *entry)
{
    const uint32_t number = entry->at.line / 2;
    const vt_status status =
        load_part(s, entry->height, number / VT_PART_POSTINGS);
    struct vt_part_reader reader;

    if (status != VT_OK) {
        return status;
    }
    vt_part_open(&reader, s->part);
    do {
        if (!vt_part_next(&reader)) {
            return VT_E_CORRUPT;
        }
    } while (reader.count <= number % VT_PART_POSTINGS);
    entry->posting = reader.posting;
    if (reader.tx != NULL) {
        memcpy(entry->tx.b, reader.tx, VT_HASH_LEN);
    }
    return VT_OK;
}

/* Appends those entries of the cursor's row that the query asks for. */
static vt_status scan_row(struct scan *s, struct vt_buf *out)
{
    const struct vt_statement_query *query = s->query;
    const struct vt_view row = s->cursor.value;
    const size_t lines = (row.len - ROW_HEAD_LEN) / LINE_LEN;
    vt_status status = row.len > ROW_HEAD_LEN ? VT_OK : VT_E_CORRUPT;

    for (size_t i = 0; status == VT_OK && i < lines && s->count < query->max;
         i++) {
        const size_t index = query->is_newest_first ? lines - 1 - i : i;
        struct vt_statement_entry entry = {
            .at = {place_in(s->cursor.key).time_ms,
                   vt_get_u32(row.ptr + ROW_HEAD_LEN + index * LINE_LEN)},
            .height = vt_get_u64(row.ptr),
            .tx_count = vt_get_u32(row.ptr + 8)};

        s->is_past_period = query->is_newest_first
                                ? vt_entry_is_before(entry.at, query->from)
                                : !vt_entry_is_before(entry.at, query->to);
        if (is_in_period(query, entry.at) && entry.height >= s->first &&
            entry.height < s->end) {
            status = read_entry(s, &entry);
            status = status == VT_OK ? add_entry(&entry, out) : status;
            s->count++;
        }
    }
    return status;
}

vt_status vt_postings_scan(const struct vt_store *store,
                           const struct vt_statement_query *query,
                           uint64_t first, uint64_t end, struct vt_buf *out)
{
    const int32_t direction = query->is_newest_first ? -1 : 1;
    struct scan s = {.query = query, .first = first, .end = end};
    struct cursor *c = &s.cursor;
    uint8_t key[ACCOUNT_KEY_LEN];
    vt_status status =
        open_at(c, store,
                account_key(&query->address, &query->asset,
                            direction < 0 ? query->to : query->from, key));

    /* A row of this account that ends after the period may begin within it. */
    if (status == VT_OK && direction < 0 &&
        !has_prefix(c, key, ASSET_PREFIX_LEN)) {
        status = c->table->step(c->handle, direction, &c->key, &c->value);
    }
    while (status == VT_OK && s.count < query->max && !s.is_past_period &&
           has_prefix(c, key, ASSET_PREFIX_LEN)) {
        status = scan_row(&s, out);
        if (status == VT_OK) {
            status = c->table->step(c->handle, direction, &c->key, &c->value);
        }
    }
    close_cursor(c);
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
