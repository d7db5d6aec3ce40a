/* SPDX-License-Identifier: Apache-2.0
 *
 * postings.c - writes and deletes the journal's rows, and reads a block's list.
 */
#include "chain/log/postings.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/sort.h"
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "chain/log/posting_parts.h"
#include "chain/log/posting_rows.h"

#define ROW_LINES_MAX 256u
/* One block's rows may exceed what a store takes in one transaction. */
#define COMMIT_BYTES (8u << 20)
#define RANGE_LEN 17u
#define FAILURE "the postings of a block cannot be read"

static const uint8_t range_key = RANGE_ROW;

/* ---- the rows by account ------------------------------------------------- */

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

    vt_writer_fail(w, order == NULL ? VT_E_NOMEM : VT_OK, FAILURE);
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
    vt_writer_fail(w, all.failed, FAILURE);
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

    vt_writer_fail(w, read_parts(w->store, block->header.height, &list, &parts),
                   FAILURE);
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
