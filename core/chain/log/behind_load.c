/* SPDX-License-Identifier: Apache-2.0
 *
 * behind_load.c - the state stores back into memory after a start; anything
 * that does not add up to the mark's roots counts as nothing.
 */
#include "chain/log/behind_space.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/loading.h"
#include "chain/log/wipe.h"

#include <string.h>

#define CHUNK 65536u

void vt_mark_encode(const struct vt_mark *mark, uint8_t out[MARK_LEN])
{
    vt_put_u64(out, mark->height);
    memcpy(out + 8, mark->id.b, 32);
    vt_put_u64(out + 40, (uint64_t)mark->time_ms);
    memcpy(out + 48, mark->state_root.b, 32);
    memcpy(out + 80, mark->receipts_root.b, 32);
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        memcpy(out + 112 + 32 * i, mark->ledger_root[i].b, 32);
    }
    vt_put_u64(out + 240, mark->txs_total);
}

vt_status vt_mark_decode(struct vt_view bytes, struct vt_mark *out)
{
    if (bytes.len != MARK_LEN) {
        return VT_E_CORRUPT;
    }
    out->height = vt_get_u64(bytes.ptr);
    memcpy(out->id.b, bytes.ptr + 8, 32);
    out->time_ms = (int64_t)vt_get_u64(bytes.ptr + 40);
    memcpy(out->state_root.b, bytes.ptr + 48, 32);
    memcpy(out->receipts_root.b, bytes.ptr + 80, 32);
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        memcpy(out->ledger_root[i].b, bytes.ptr + 112 + 32 * i, 32);
    }
    out->txs_total = vt_get_u64(bytes.ptr + 240);
    return VT_OK;
}

static vt_status read_mark(const struct vt_store *store, struct vt_mark *mark,
                           struct vt_err *err)
{
    struct vt_db_tx *tx;
    struct vt_view value;
    vt_status status = store->table->begin(store->db, VT_TX_RO, &tx, err);

    if (status != VT_OK) {
        return status;
    }
    status = store->table->get(tx, STATE_META, vt_view_str(MARK_KEY), &value);
    if (status == VT_OK) {
        status = vt_mark_decode(value, mark);
    }
    store->table->abort(tx);
    return status;
}

static vt_status load_ledger(const struct vt_store *store,
                             enum vt_ledger_kind kind, struct vt_loading *l,
                             struct vt_err *err)
{
    struct vt_db_tx *tx;
    struct vt_db_cursor *cur = NULL;
    struct vt_view key = {NULL, 0};
    struct vt_view value = {NULL, 0};
    vt_status status = store->table->begin(store->db, VT_TX_RO, &tx, err);

    if (status != VT_OK) {
        return status;
    }
    status = store->table->cursor(tx, STATE_ENTRY + (uint32_t)kind, &cur);
    if (status == VT_OK) {
        status = store->table->seek(cur, vt_view_of(NULL, 0), &key, &value);
    }
    while (status == VT_OK) {
        status = vt_loading_put(l, kind, key, value);
        if (status == VT_OK) {
            status = store->table->step(cur, 1, &key, &value);
        }
    }
    store->table->cursor_close(cur);
    store->table->abort(tx);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

static int roots_fit(const struct vt_state *state, const struct vt_mark *mark)
{
    struct vt_hash root;

    vt_state_root(state, &root);
    return vt_hash_eq(&root, &mark->state_root);
}

vt_status vt_behind_load(const struct vt_store *ledger, struct vt_mark *mark,
                         struct vt_state **out, struct vt_err *err)
{
    struct vt_state *state = NULL;
    struct vt_loading l;
    vt_status status = read_mark(&ledger[VT_LEDGER_ASSET], mark, err);

    if (status != VT_OK) {
        return status == VT_E_NOMEM ? status : VT_E_NOTFOUND;
    }
    status = vt_loading_init(&l);
    for (int i = 0; i < VT_LEDGER_COUNT && status == VT_OK; i++) {
        status = load_ledger(&ledger[i], (enum vt_ledger_kind)i, &l, err);
    }
    status = vt_loading_end(&l, status, &state);
    if (status == VT_OK && roots_fit(state, mark)) {
        *out = state;
        return VT_OK;
    }
    if (status == VT_OK) {
        vt_state_unref(state);
    }
    return status == VT_E_NOMEM
               ? vt_err_set(err, status, "no memory for the state")
               : VT_E_NOTFOUND;
}

vt_status vt_behind_wipe(const struct vt_store *ledger, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (int i = 0; i < VT_LEDGER_COUNT && status == VT_OK; i++) {
        for (uint32_t space = 0; space < STATE_SPACES && status == VT_OK &&
                                 is_first_store(ledger, i);
             space++) {
            status = vt_store_wipe(&ledger[i], space, vt_view_of(NULL, 0), err);
        }
    }
    return status;
}

/* ---- the first state ----------------------------------------------------- */

/* Entries of one ledger on their way into its store. */
struct seeding {
    const struct vt_store *store;
    struct vt_db_tx *tx;
    uint32_t space;
    size_t count; /* in tx */
    vt_status status;
    struct vt_err *err;
};

static vt_status seed_commit(struct seeding *s)
{
    struct vt_db_tx *tx = s->tx;

    s->tx = NULL;
    s->count = 0;
    return tx == NULL ? VT_OK : s->store->table->commit(tx, 0, s->err);
}

static vt_status seed_put(struct seeding *s, const struct vt_hash *key,
                          struct vt_view value)
{
    vt_status status = VT_OK;

    if (s->tx == NULL) {
        status = s->store->table->begin(s->store->db, VT_TX_RW, &s->tx, s->err);
    }
    if (status == VT_OK) {
        status = s->store->table->put(s->tx, s->space, vt_view_of(key->b, 32),
                                      value);
        if (status != VT_OK) {
            (void)vt_err_set(s->err, status,
                             "the state store does not take a record: %s",
                             vt_status_text(status));
        }
    }
    if (status == VT_OK && ++s->count == CHUNK) {
        status = seed_commit(s);
    }
    return status;
}

static int seed_entry(void *ctx, const struct vt_hash *key,
                      struct vt_view value)
{
    struct seeding *s = ctx;

    s->status = seed_put(s, key, value);
    return s->status != VT_OK;
}

vt_status vt_behind_seed(const struct vt_store *ledger,
                         const struct vt_state *first, struct vt_err *err)
{
    struct seeding s = {.status = VT_OK, .err = err};

    for (int i = 0; i < VT_LEDGER_COUNT && s.status == VT_OK; i++) {
        s.store = &ledger[i];
        s.space = STATE_ENTRY + (uint32_t)i;
        vt_state_walk(first, (enum vt_ledger_kind)i, seed_entry, &s);
        if (s.status == VT_OK) {
            s.status = seed_commit(&s);
        }
    }
    if (s.tx != NULL) {
        s.store->table->abort(s.tx);
    }
    return s.status;
}
