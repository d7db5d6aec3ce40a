/* SPDX-License-Identifier: Apache-2.0
 *
 * history.c - rows by concern and place, the newest first: places are stored as
 * what is missing to the largest number, so that a cursor walks back in time.
 */
#include "chain/log/history.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "chain/log/tx_index.h"

#include <string.h>

#define PLACE_LEN 16u
#define KEY_LEN (VT_CONCERN_LEN + PLACE_LEN)
#define WHOLE_KEY "history"

/* ---- writing ------------------------------------------------------------- */

static void put_place(uint64_t height, uint64_t index, uint8_t out[PLACE_LEN])
{
    vt_put_u64be(out, UINT64_MAX - height);
    vt_put_u64be(out + 8, UINT64_MAX - index);
}

struct indexing {
    struct vt_writer *w;
    uint8_t key[KEY_LEN];
};

static void put_concern(void *ctx, const struct vt_concern *concern)
{
    struct indexing *x = ctx;

    memcpy(x->key, concern->b, VT_CONCERN_LEN);
    vt_writer_put(x->w, STATE_HISTORY, vt_view_of(x->key, KEY_LEN),
                  vt_view_of(NULL, 0));
}

void vt_history_put_one(struct vt_writer *w, const struct vt_block *block,
                        uint32_t index, struct vt_buf *scratch)
{
    const struct vt_tx *tx = &block->txs[index];
    struct indexing x = {.w = w};
    uint8_t *place = x.key + VT_CONCERN_LEN;

    put_place(block->header.height, index, place);
    vt_concerns_visit(&(struct vt_concerns){tx, put_concern, &x});
    /* Time and transaction at their place: a list needs no block. */
    vt_buf_clear(scratch);
    (void)vt_buf_put_u64(scratch, (uint64_t)block->header.time_ms);
    (void)vt_buf_put(scratch, tx->raw.ptr, tx->raw.len);
    vt_writer_put_buf(w, STATE_RAW, vt_view_of(place, PLACE_LEN), scratch);
}

void vt_history_put(struct vt_writer *w, const struct vt_block *block)
{
    struct vt_buf scratch = VT_BUF_INIT(VT_TX_MAX + 8u);

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        vt_history_put_one(w, block, i, &scratch);
    }
    vt_buf_fini(&scratch);
}

static void delete_concern(void *ctx, const struct vt_concern *concern)
{
    struct indexing *x = ctx;

    memcpy(x->key, concern->b, VT_CONCERN_LEN);
    vt_writer_del(x->w, STATE_HISTORY, vt_view_of(x->key, KEY_LEN));
}

void vt_history_delete(struct vt_writer *w, const struct vt_block *block,
                       uint32_t index)
{
    struct indexing x = {.w = w};
    uint8_t *place = x.key + VT_CONCERN_LEN;

    put_place(block->header.height, index, place);
    vt_concerns_visit(
        &(struct vt_concerns){&block->txs[index], delete_concern, &x});
    vt_writer_del(w, STATE_RAW, vt_view_of(place, PLACE_LEN));
}

void vt_history_sign(struct vt_writer *w, int is_kept)
{
    if (is_kept) {
        vt_writer_put(w, STATE_META, vt_view_str(WHOLE_KEY), vt_view_str("1"));
    } else {
        vt_writer_del(w, STATE_META, vt_view_str(WHOLE_KEY));
    }
}

/* ---- reading ------------------------------------------------------------- */

int vt_history_is_whole(const struct vt_store *store)
{
    struct vt_buf value = VT_BUF_INIT(1);
    const vt_status status =
        vt_log_read(store, STATE_META, vt_view_str(WHOLE_KEY), &value);

    vt_buf_fini(&value);
    return status == VT_OK;
}

vt_status vt_history_row(const struct vt_history_place *at, int64_t time_ms,
                         struct vt_view raw, const struct vt_receipt *receipt,
                         struct vt_history_row *out)
{
    out->at = *at;
    out->time_ms = time_ms;
    out->receipt = *receipt;
    out->raw_len = raw.len;
    out->raw = vt_memdup(raw.ptr, raw.len);
    return out->raw == NULL ? VT_E_NOMEM : VT_OK;
}

void vt_history_free(struct vt_history_row *rows, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        vt_free(rows[i].raw);
    }
}

/* The transaction at the place in the last bytes of a key. */
static vt_status read_row(const struct vt_store *store, struct vt_db_tx *tx,
                          const uint8_t place[PLACE_LEN],
                          struct vt_history_row *out)
{
    const struct vt_history_place at = {
        UINT64_MAX - vt_get_u64be(place),
        (uint32_t)(UINT64_MAX - vt_get_u64be(place + 8))};
    struct vt_tx_status where = {.where = VT_TX_FINAL};
    struct vt_view value;
    struct vt_view found = {NULL, 0};
    struct vt_tx decoded;
    vt_status status =
        store->table->get(tx, STATE_RAW, vt_view_of(place, PLACE_LEN), &value);

    if (status == VT_OK && value.len <= 8) {
        status = VT_E_CORRUPT;
    }
    if (status == VT_OK) {
        status = vt_tx_decode(vt_view_of(value.ptr + 8, value.len - 8),
                              &decoded, NULL);
    }
    if (status == VT_OK) {
        status = store->table->get(tx, STATE_TX, vt_view_of(decoded.id.b, 32),
                                   &found);
    }
    if (status == VT_OK) {
        status = vt_tx_place_decode(found, &decoded.id, &where);
    }
    return status == VT_OK ? vt_history_row(&at, (int64_t)vt_get_u64(value.ptr),
                                            decoded.raw, &where.receipt, out)
                           : status;
}

static vt_status walk(const struct vt_store *store, struct vt_db_tx *tx,
                      uint8_t key[KEY_LEN], struct vt_history_row *rows,
                      size_t max, size_t *count)
{
    struct vt_db_cursor *cur = NULL;
    struct vt_view at;
    struct vt_view nothing;
    vt_status status = store->table->cursor(tx, STATE_HISTORY, &cur);

    if (status != VT_OK) {
        return status;
    }
    status = store->table->seek(cur, vt_view_of(key, KEY_LEN), &at, &nothing);
    while (status == VT_OK && *count < max && at.len == KEY_LEN &&
           memcmp(at.ptr, key, VT_CONCERN_LEN) == 0) {
        status = read_row(store, tx, at.ptr + VT_CONCERN_LEN, &rows[*count]);
        if (status == VT_OK) {
            ++*count;
            status = store->table->step(cur, 1, &at, &nothing);
        }
    }
    store->table->cursor_close(cur);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

vt_status vt_history_read(const struct vt_store *store,
                          const struct vt_concern *concern,
                          const struct vt_history_place *before,
                          struct vt_history_row *rows, size_t max,
                          size_t *count)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_db_tx *tx;
    uint8_t key[KEY_LEN];
    vt_status status;

    if (before->height == 0 && before->index == 0) {
        return VT_OK; /* nothing is older */
    }
    memcpy(key, concern->b, VT_CONCERN_LEN);
    /* the place right before it; of a block before, whatever its last one is */
    put_place(before->index == 0 ? before->height - 1 : before->height,
              before->index == 0 ? UINT32_MAX : before->index - 1,
              key + VT_CONCERN_LEN);
    status = store->table->begin(store->db, VT_TX_RO, &tx, &err);
    if (status == VT_OK) {
        status = walk(store, tx, key, rows, max, count);
        store->table->abort(tx);
    }
    return status;
}
