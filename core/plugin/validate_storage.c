/* SPDX-License-Identifier: Apache-2.0
 *
 * validate_storage.c - one writer at a time, limits, no use after the end of a
 * transaction. Handles are wrapped, so a stale one is noticed.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "plugin/validate.h"

#include <stdatomic.h>

#define MAGIC_TX 0x74785f6fu

struct vt_db {
    const struct vt_wrapped *w;
    struct vt_db *inner;
    _Atomic int open_txs;
};

struct vt_db_tx {
    uint32_t magic;
    uint32_t flags;
    struct vt_db *db;
    struct vt_db_tx *inner;
    int cursors;
};

struct vt_db_cursor {
    struct vt_db_tx *tx;
    struct vt_db_cursor *inner;
};

static const struct vt_storage *own(const struct vt_wrapped *w)
{
    return w->inner;
}

static vt_status v_open(const struct vt_host *host, const struct vt_cfg *cfg,
                        const char *dir, struct vt_db **out, struct vt_err *err)
{
    const struct vt_module *module = vt_host_module(host);
    const struct vt_wrapped *w =
        module == NULL ? NULL : vt_wrapped_of(module->storage);
    struct vt_db *db = vt_alloc(sizeof *db);
    vt_status status;

    *out = NULL;
    if (w == NULL || db == NULL) {
        vt_free(db);
        return VT_E_INTERNAL;
    }
    db->w = w;
    status = own(w)->open(host, cfg, dir, &db->inner, err);
    if (status != VT_OK) {
        vt_free(db);
        return status;
    }
    *out = db;
    return VT_OK;
}

static void v_close(struct vt_db *db)
{
    if (db == NULL) {
        return;
    }
    if (atomic_load(&db->open_txs) != 0) {
        vt_violation(db->w->stem, 1, "close: transactions are open");
    }
    own(db->w)->close(db->inner);
    vt_free(db);
}

static vt_status v_begin(struct vt_db *db, uint32_t flags,
                         struct vt_db_tx **out, struct vt_err *err)
{
    struct vt_db_tx *tx = vt_alloc(sizeof *tx);
    vt_status status;

    *out = NULL;
    if (tx == NULL) {
        return VT_E_NOMEM;
    }
    status = own(db->w)->begin(db->inner, flags, &tx->inner, err);
    if (status != VT_OK) {
        vt_free(tx);
        return status;
    }
    tx->magic = MAGIC_TX;
    tx->flags = flags;
    tx->db = db;
    atomic_fetch_add(&db->open_txs, 1);
    *out = tx;
    return VT_OK;
}

static const struct vt_storage *table_of(const struct vt_db_tx *tx,
                                         const char *call)
{
    const struct vt_wrapped *w = tx->db->w;

    if (tx->magic != MAGIC_TX) {
        vt_violation(w->stem, 1, "%s: transaction is over", call);
    }
    return own(w);
}

static vt_status v_get(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                       struct vt_view *val)
{
    return table_of(tx, "get")->get(tx->inner, space, key, val);
}

static vt_status v_put(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                       struct vt_view val)
{
    const struct vt_storage *t = table_of(tx, "put");
    vt_status status = t->put(tx->inner, space, key, val);

    if (status == VT_OK &&
        (tx->flags != VT_TX_RW || key.len == 0 || key.len > t->key_max ||
         val.len > t->value_max || space >= t->spaces_max)) {
        vt_violation(tx->db->w->stem, 0, "R42: put: accepted above its limits");
    }
    return status;
}

static vt_status v_del(struct vt_db_tx *tx, uint32_t space, struct vt_view key)
{
    return table_of(tx, "del")->del(tx->inner, space, key);
}

static vt_status v_cursor(struct vt_db_tx *tx, uint32_t space,
                          struct vt_db_cursor **out)
{
    struct vt_db_cursor *cur = vt_alloc(sizeof *cur);
    vt_status status;

    *out = NULL;
    if (cur == NULL) {
        return VT_E_NOMEM;
    }
    status = table_of(tx, "cursor")->cursor(tx->inner, space, &cur->inner);
    if (status != VT_OK) {
        vt_free(cur);
        return status;
    }
    cur->tx = tx;
    tx->cursors++;
    *out = cur;
    return VT_OK;
}

static vt_status v_seek(struct vt_db_cursor *cur, struct vt_view key,
                        struct vt_view *k, struct vt_view *v)
{
    vt_status status = own(cur->tx->db->w)->seek(cur->inner, key, k, v);

    if (status == VT_OK && key.len > 0 && vt_view_cmp(*k, key) < 0) {
        vt_violation(cur->tx->db->w->stem, 0,
                     "R42: seek: key before the one asked");
    }
    return status;
}

static vt_status v_step(struct vt_db_cursor *cur, int32_t dir,
                        struct vt_view *k, struct vt_view *v)
{
    return own(cur->tx->db->w)->step(cur->inner, dir, k, v);
}

static void v_cursor_close(struct vt_db_cursor *cur)
{
    if (cur != NULL) {
        cur->tx->cursors--;
        own(cur->tx->db->w)->cursor_close(cur->inner);
        vt_free(cur);
    }
}

static void end_tx(struct vt_db_tx *tx)
{
    if (tx->cursors != 0) {
        vt_violation(tx->db->w->stem, 1, "transaction ends with open cursors");
    }
    atomic_fetch_sub(&tx->db->open_txs, 1);
    tx->magic = 0;
    vt_free(tx);
}

static vt_status v_commit(struct vt_db_tx *tx, uint32_t flags,
                          struct vt_err *err)
{
    vt_status status = table_of(tx, "commit")->commit(tx->inner, flags, err);

    end_tx(tx);
    return status;
}

static void v_abort(struct vt_db_tx *tx)
{
    if (tx != NULL) {
        table_of(tx, "abort")->abort(tx->inner);
        end_tx(tx);
    }
}

static vt_status v_checkpoint(struct vt_db *db, const char *dir,
                              struct vt_err *err)
{
    return own(db->w)->checkpoint(db->inner, dir, err);
}

static vt_status v_verify(struct vt_db *db, uint32_t depth, struct vt_err *err)
{
    return own(db->w)->verify(db->inner, depth, err);
}

static vt_status v_stats(struct vt_db *db, struct vt_sink *out)
{
    return own(db->w)->stats(db->inner, out);
}

const struct vt_storage *vt_validate_storage(const struct vt_storage *table,
                                             const char *stem)
{
    struct vt_storage *t = vt_wrap(table, sizeof *table, stem);

    if (t == NULL) {
        return table;
    }
    t->open = v_open;
    t->close = v_close;
    t->begin = v_begin;
    t->get = v_get;
    t->put = v_put;
    t->del = v_del;
    t->cursor = v_cursor;
    t->seek = v_seek;
    t->step = v_step;
    t->cursor_close = v_cursor_close;
    t->commit = v_commit;
    t->abort = v_abort;
    t->checkpoint = v_checkpoint;
    t->verify = v_verify;
    t->stats = v_stats;
    return t;
}
