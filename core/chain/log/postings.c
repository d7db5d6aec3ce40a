/* SPDX-License-Identifier: Apache-2.0
 *
 * postings.c - see postings.h.
 */
#include "chain/log/postings.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/sort.h"
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "chain/log/posting_parts.h"

/* The first byte of a key. The range comes last, so that the seek which begins
 * a backward scan always finds a row. */
enum row_kind { BLOCK_ROW, ACCOUNT_ROW, RANGE_ROW };

#define ROW_LINES_MAX 256u
#define TIME_LEN 6u
#define TIME_MAX ((UINT64_C(1) << 8 * TIME_LEN) - 1)
/* One block's rows may exceed what a store takes in one transaction. */
#define COMMIT_BYTES (8u << 20)
#define BLOCK_KEY_LEN 13u
#define ADDRESS_PREFIX_LEN (1u + VT_ADDRESS_LEN)
#define ASSET_PREFIX_LEN (ADDRESS_PREFIX_LEN + VT_HASH_LEN)
#define ACCOUNT_KEY_LEN (ASSET_PREFIX_LEN + TIME_LEN + 4u)
#define ROW_HEAD_LEN 12u
#define LINE_LEN 4u
#define RANGE_LEN 17u

static const uint8_t range_key = RANGE_ROW;

static void put_big_endian(uint8_t *out, uint64_t number, size_t len)
{
    uint8_t bytes[8];

    vt_put_u64be(bytes, number);
    memcpy(out, bytes + sizeof bytes - len, len);
}

static struct vt_view block_key(uint64_t height, uint32_t part,
                                uint8_t out[BLOCK_KEY_LEN])
{
    out[0] = BLOCK_ROW;
    vt_put_u64be(out + 1, height);
    put_big_endian(out + 9, part, 4);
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

static int next_side(struct sides *s)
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

static int is_same_account(const struct side *a, const struct side *b)
{
    return vt_address_eq(&a->address, &b->address) &&
           vt_hash_eq(&a->asset, &b->asset);
}

/* Returns the indexes of the sides in the low halves of numbers, so that an
 * account's sides are together and in order, or NULL without memory. Two
 * accounts with the same high half only get more and shorter rows. */
static uint64_t *group_sides(const struct side *sides, size_t count)
{
    uint64_t *order = vt_alloc_array(count, sizeof *order);

    for (size_t i = 0; order != NULL && i < count; i++) {
        const uint64_t group = vt_get_u64be(sides[i].address.b + 1) >> 40 << 8 |
                               sides[i].asset.b[0];

        order[i] = group << 32 | i;
    }
    if (order != NULL && vt_sort_u64(order, count) != VT_OK) {
        vt_free(order);
        return NULL;
    }
    return order;
}

static void fail_to_index(struct vt_writer *w, vt_status status)
{
    if (status != VT_OK && w->status == VT_OK) {
        w->status = vt_err_set(w->err, status,
                               "the postings of a block cannot be read: %s",
                               vt_status_text(status));
    }
}

typedef void row_visitor(struct vt_writer *w, struct vt_view key,
                         struct vt_view value);

/* A row has lines of one account and asset, and the last of them in its key. */
static void visit_groups(struct vt_writer *w, const struct vt_header *header,
                         const struct side *sides, size_t count,
                         row_visitor *visit)
{
    uint64_t *order = group_sides(sides, count);
    uint8_t value[ROW_HEAD_LEN + ROW_LINES_MAX * LINE_LEN];
    uint8_t key[ACCOUNT_KEY_LEN];
    size_t len = ROW_HEAD_LEN;

    fail_to_index(w, order == NULL ? VT_E_NOMEM : VT_OK);
    vt_put_u64(value, header->height);
    vt_put_u32(value + 8, header->tx_count);
    for (size_t i = 0; order != NULL && i < count; i++) {
        const struct side *side = &sides[(uint32_t)order[i]];
        const struct vt_entry_place at = {(uint64_t)header->time_ms,
                                          side->line};

        vt_put_u32(value + len, side->line);
        len += LINE_LEN;
        if (len == sizeof value || i + 1 == count ||
            !is_same_account(side, &sides[(uint32_t)order[i + 1]])) {
            visit(w, account_key(&side->address, &side->asset, at, key),
                  vt_view_of(value, len));
            len = ROW_HEAD_LEN;
        }
    }
    vt_free(order);
}

/* Visits the rows by account of a block. */
static void visit_rows(struct vt_writer *w, const struct vt_header *header,
                       struct vt_view list, row_visitor *visit)
{
    struct vt_buf all = VT_BUF_INIT(SIZE_MAX);
    struct sides s = {.rest = list};

    while (next_side(&s)) {
        (void)vt_buf_put(&all, &s.current, sizeof s.current);
    }
    fail_to_index(w, all.failed);
    if (all.len > 0) {
        visit_groups(w, header, (const void *)all.data,
                     all.len / sizeof s.current, visit);
    }
    vt_buf_fini(&all);
}

/* ---- a block's list ------------------------------------------------------ */

static vt_status append_part(struct vt_view part, struct vt_buf *list)
{
    struct vt_part_reader reader;

    vt_part_open(&reader, part);
    while (vt_part_next(&reader)) {
        vt_posting_put(list, &reader.posting);
    }
    return reader.rd.failed ? VT_E_CORRUPT : list->failed;
}

/* Appends a block's list, and counts its parts. */
static vt_status read_parts(const struct vt_store *store, uint64_t height,
                            struct vt_buf *out, uint32_t *count)
{
    struct vt_err err = VT_ERR_INIT;
    uint8_t key[BLOCK_KEY_LEN];
    struct vt_view part;
    struct vt_db_tx *tx;
    vt_status status = store->table->begin(store->db, VT_TX_RO, &tx, &err);

    *count = 0;
    if (status != VT_OK) {
        return status;
    }
    while (status == VT_OK) {
        status = store->table->get(tx, STATE_POSTINGS,
                                   block_key(height, *count, key), &part);
        status = status == VT_OK ? append_part(part, out) : status;
        *count += status == VT_OK;
    }
    store->table->abort(tx);
    return status == VT_E_NOTFOUND ? VT_OK : status;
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
    const struct vt_tx *txs = args->keeps_history ? block->txs : NULL;
    struct vt_view rest = list;
    uint8_t part[VT_PART_MAX];
    uint8_t key[BLOCK_KEY_LEN];
    uint8_t range[RANGE_LEN];
    size_t len;

    for (uint32_t i = 0; (len = vt_part_encode(&rest, txs, part)) > 0; i++) {
        put_row(w, block_key(block->header.height, i, key),
                vt_view_of(part, len));
    }
    if (args->keeps_history) {
        visit_rows(w, &block->header, list, put_row);
    }
    vt_put_u64(range, first);
    vt_put_u64(range + 8, block->header.height);
    range[16] = args->keeps_history != 0;
    vt_writer_put(w, STATE_POSTINGS, vt_view_of(&range_key, 1),
                  vt_view_of(range, sizeof range));
}

static void delete_row(struct vt_writer *w, struct vt_view key,
                       struct vt_view value)
{
    (void)value;
    vt_writer_del(w, STATE_POSTINGS, key);
}

void vt_postings_delete(struct vt_writer *w, const struct vt_chain_args *args,
                        const struct vt_block *block)
{
    struct vt_buf list = VT_BUF_INIT(VT_POSTINGS_MAX);
    uint8_t key[BLOCK_KEY_LEN];
    uint32_t parts;

    fail_to_index(w, read_parts(w->store, block->header.height, &list, &parts));
    if (args->keeps_history) {
        visit_rows(w, &block->header, vt_buf_view(&list), delete_row);
    }
    for (uint32_t i = 0; i < parts; i++) {
        vt_writer_del(w, STATE_POSTINGS,
                      block_key(block->header.height, i, key));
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
    uint32_t parts;

    return read_parts(store, height, out, &parts);
}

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
