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
#include "chain/log/postings.h"
#include "chain/log/tx_index.h"

#include <string.h>

#define PLACE_LEN 16u
#define KEY_LEN (VT_CONCERN_LEN + PLACE_LEN)
#define WHOLE_KEY "history"
#define WITH_PARTIES "2" /* its value; releases before 0.4.0 wrote "1" */
#define COMMIT_BYTES (8u << 20)
#define FAILURE "the history cannot be read"

/* ---- the parties of postings --------------------------------------------- */

/* Takes the postings of the next transaction that has any from a block's list.
 */
static bool take_transaction(struct vt_view *list, uint32_t *index,
                             struct vt_view *out)
{
    struct vt_view rest = *list;
    struct vt_posting p;

    *out = vt_view_of(list->ptr, 0);
    for (; vt_posting_take(&rest, &p); *list = rest) {
        const bool is_of_tx = p.origin.kind == VT_POSTED_BY_TRANSACTION;

        if (out->len > 0 && (!is_of_tx || p.origin.index != *index)) {
            break;
        }
        if (is_of_tx) {
            *index = p.origin.index;
            out->len += list->len - rest.len;
        } else {
            out->ptr = rest.ptr;
        }
    }
    return out->len > 0;
}

/* The burn address is left out, because it gets a part of most payments. */
static bool is_listed(const struct vt_party *party)
{
    return party->kind == VT_PARTY_ADDRESS &&
           !vt_address_eq(&party->address, &vt_address_black_hole);
}

static bool is_party(const struct vt_party *party,
                     const struct vt_concern *concern)
{
    struct vt_concern own;

    vt_concern_address(&party->address, &own);
    return is_listed(party) && memcmp(&own, concern, sizeof own) == 0;
}

void vt_history_mark_parties(const struct vt_concern *concern,
                             struct vt_view postings, bool *marks)
{
    struct vt_posting p;

    while (vt_posting_take(&postings, &p)) {
        if (p.origin.kind == VT_POSTED_BY_TRANSACTION &&
            (is_party(&p.from, concern) || is_party(&p.to, concern))) {
            marks[p.origin.index] = true;
        }
    }
}

/* Appends the party's address, unless the transaction or the list has it. */
static void add_unnamed(const struct vt_tx *tx, const struct vt_party *party,
                        struct vt_buf *list)
{
    const struct vt_address *address = &party->address;
    struct vt_concern concern;

    vt_concern_address(address, &concern);
    if (is_listed(party) && !vt_address_eq(address, &tx->sender) &&
        vt_address_find(vt_address_list(vt_buf_view(list)),
                        (uint32_t)(list->len / VT_ADDRESS_LEN),
                        address) == UINT32_MAX &&
        !vt_concern_is_of(&concern, tx)) {
        (void)vt_buf_put(list, address, sizeof *address);
    }
}

/* ---- writing ------------------------------------------------------------- */

static void put_place(uint64_t height, uint64_t index, uint8_t out[PLACE_LEN])
{
    vt_put_u64be(out, UINT64_MAX - height);
    vt_put_u64be(out + 8, UINT64_MAX - index);
}

struct indexing {
    struct vt_writer *w;
    uint8_t key[KEY_LEN + 1]; /* The last byte stays zero. */
};

/* The row with the addresses that a transaction pays or charges without naming
 * them. Pruning needs it, because the postings may be gone by then. */
static struct vt_view parties_key(const struct indexing *x)
{
    return vt_view_of(x->key + VT_CONCERN_LEN, PLACE_LEN + 1);
}

static void visit_addresses(struct vt_view list, const struct vt_concerns *d)
{
    struct vt_address address;

    while (vt_address_item_take(&list, &address)) {
        vt_concerns_address(d, address);
    }
}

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

static void put_parties(struct vt_writer *w, struct vt_history_place at,
                        const struct vt_tx *tx, struct vt_view postings)
{
    struct vt_buf list = VT_BUF_INIT(VT_POSTINGS_MAX);
    struct indexing x = {.w = w};
    struct vt_posting p;

    while (vt_posting_take(&postings, &p)) {
        add_unnamed(tx, &p.from, &list);
        add_unnamed(tx, &p.to, &list);
    }
    if (list.len > 0 || list.failed != VT_OK) {
        put_place(at.height, at.index, x.key + VT_CONCERN_LEN);
        vt_writer_put_buf(w, STATE_RAW, parties_key(&x), &list);
        visit_addresses(vt_buf_view(&list),
                        &(struct vt_concerns){tx, put_concern, &x});
    }
    vt_buf_fini(&list);
}

void vt_history_put(struct vt_writer *w, const struct vt_block *block,
                    struct vt_view postings)
{
    struct vt_buf scratch = VT_BUF_INIT(VT_TX_MAX + 8u);
    struct vt_history_place at = {block->header.height, 0};
    struct vt_view own;

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        vt_history_put_one(w, block, i, &scratch);
    }
    while (take_transaction(&postings, &at.index, &own)) {
        put_parties(w, at, &block->txs[at.index], own);
    }
    vt_buf_fini(&scratch);
}

/* A transaction may be pruned before its postings. */
static void complete_block(struct vt_writer *w, uint64_t height,
                           struct vt_view postings)
{
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX + 8u);
    struct vt_history_place at = {height, 0};
    uint8_t place[PLACE_LEN];
    struct vt_view own;
    struct vt_tx tx;

    while (take_transaction(&postings, &at.index, &own)) {
        vt_status status;

        put_place(height, at.index, place);
        vt_buf_clear(&raw);
        status = vt_log_read(w->store, STATE_RAW, vt_view_of(place, PLACE_LEN),
                             &raw);
        vt_writer_fail(w, status == VT_E_NOTFOUND ? VT_OK : status, FAILURE);
        if (raw.len > 8 && vt_tx_decode(vt_view_of(raw.data + 8, raw.len - 8),
                                        &tx, NULL) == VT_OK) {
            put_parties(w, at, &tx, own);
        }
    }
    vt_buf_fini(&raw);
}

vt_status vt_history_complete(const struct vt_store *store, uint64_t first,
                              uint64_t last, struct vt_err *err)
{
    struct vt_writer w = {.store = store, .refusal = STATE_REFUSAL, .err = err};
    struct vt_buf list = VT_BUF_INIT(VT_POSTINGS_MAX);

    if (vt_log_read(store, STATE_META, vt_view_str(WHOLE_KEY), &list) !=
            VT_OK ||
        vt_view_eq(vt_buf_view(&list), vt_view_str(WITH_PARTIES))) {
        vt_buf_fini(&list);
        return VT_OK;
    }
    for (uint64_t height = first; height <= last && w.status == VT_OK;
         height++) {
        vt_buf_clear(&list);
        vt_writer_fail(&w, vt_postings_read(store, height, &list), FAILURE);
        complete_block(&w, height, vt_buf_view(&list));
        if (w.bytes >= COMMIT_BYTES) {
            (void)vt_writer_commit(&w, 0);
        }
    }
    vt_buf_fini(&list);
    vt_history_sign(&w, 1);
    return vt_writer_commit(&w, 0);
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
    struct vt_buf parties = VT_BUF_INIT(VT_POSTINGS_MAX);
    struct indexing x = {.w = w};
    const struct vt_concerns d = {&block->txs[index], delete_concern, &x};
    uint8_t *place = x.key + VT_CONCERN_LEN;
    vt_status status;

    put_place(block->header.height, index, place);
    status = vt_log_read(w->store, STATE_RAW, parties_key(&x), &parties);
    if (status != VT_E_NOTFOUND) {
        vt_writer_fail(w, status, FAILURE);
        visit_addresses(vt_buf_view(&parties), &d);
        vt_writer_del(w, STATE_RAW, parties_key(&x));
    }
    vt_concerns_visit(&d);
    vt_writer_del(w, STATE_RAW, vt_view_of(place, PLACE_LEN));
    vt_buf_fini(&parties);
}

void vt_history_sign(struct vt_writer *w, int is_kept)
{
    if (is_kept) {
        vt_writer_put(w, STATE_META, vt_view_str(WHOLE_KEY),
                      vt_view_str(WITH_PARTIES));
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
