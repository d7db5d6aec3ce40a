/* SPDX-License-Identifier: Apache-2.0
 *
 * overlay.c - see overlay.h. Among the changes, an empty value marks a deleted
 * key, and every other value has one more byte at its end.
 */
#include "node/overlay.h"

#include "base/alloc.h"
#include "base/buf.h"
#include "base/status.h"

#include <string.h>

enum { BASE, CHANGES, LAYERS };

struct overlay {
    struct vt_storage table;
    struct vt_store layer[LAYERS];
};

struct tx {
    const struct vt_storage *table[LAYERS];
    struct vt_db_tx *layer[LAYERS];
};

struct side {
    const struct vt_storage *table;
    struct vt_db_cursor *cursor;
    struct vt_view key, value;
    vt_status status; /* of its last move */
    int is_current;   /* it stands on the key that the overlay shows */
};

/* Each side stands on its first key that is not behind the current one. */
struct cursor {
    struct side side[LAYERS];
    int32_t direction;
};

/* ---- transactions -------------------------------------------------------- */

static void abort_tx(struct vt_db_tx *handle)
{
    struct tx *tx = (struct tx *)handle;

    for (int i = 0; tx != NULL && i < LAYERS; i++) {
        tx->table[i]->abort(tx->layer[i]);
    }
    vt_free(tx);
}

static vt_status begin(struct vt_db *db, uint32_t flags, struct vt_db_tx **out,
                       struct vt_err *err)
{
    const struct overlay *o = (const struct overlay *)db;
    struct tx *tx = vt_alloc(sizeof *tx);
    vt_status status = VT_OK;

    if (tx == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a transaction");
    }
    for (int i = 0; i < LAYERS; i++) {
        tx->table[i] = o->layer[i].table;
        if (status == VT_OK) {
            status = tx->table[i]->begin(o->layer[i].db,
                                         i == BASE ? VT_TX_RO : flags,
                                         &tx->layer[i], err);
        }
    }
    if (status != VT_OK) {
        abort_tx((struct vt_db_tx *)tx);
        return status;
    }
    *out = (struct vt_db_tx *)tx;
    return VT_OK;
}

static vt_status commit(struct vt_db_tx *handle, uint32_t flags,
                        struct vt_err *err)
{
    struct tx *tx = (struct tx *)handle;
    /* The changes do not outlive the process, so they need no sync. */
    const vt_status status = tx->table[CHANGES]->commit(
        tx->layer[CHANGES], flags & ~VT_COMMIT_SYNC, err);

    tx->layer[CHANGES] = NULL;
    abort_tx(handle);
    return status;
}

static vt_status get(struct vt_db_tx *handle, uint32_t space,
                     struct vt_view key, struct vt_view *value)
{
    const struct tx *tx = (const struct tx *)handle;
    const vt_status status =
        tx->table[CHANGES]->get(tx->layer[CHANGES], space, key, value);

    if (status == VT_E_NOTFOUND) {
        return tx->table[BASE]->get(tx->layer[BASE], space, key, value);
    }
    if (status != VT_OK || value->len == 0) {
        return status == VT_OK ? VT_E_NOTFOUND : status;
    }
    value->len--;
    return VT_OK;
}

static vt_status put(struct vt_db_tx *handle, uint32_t space,
                     struct vt_view key, struct vt_view value)
{
    const struct tx *tx = (const struct tx *)handle;
    struct vt_buf marked = VT_BUF_INIT(value.len + 1);
    vt_status status;

    (void)vt_buf_put(&marked, value.ptr, value.len);
    (void)vt_buf_put_u8(&marked, 1);
    status = marked.failed != VT_OK
                 ? marked.failed
                 : tx->table[CHANGES]->put(tx->layer[CHANGES], space, key,
                                           vt_buf_view(&marked));
    vt_buf_fini(&marked);
    return status;
}

static vt_status del(struct vt_db_tx *handle, uint32_t space,
                     struct vt_view key)
{
    const struct tx *tx = (const struct tx *)handle;

    return tx->table[CHANGES]->put(tx->layer[CHANGES], space, key,
                                   (struct vt_view){NULL, 0});
}

/* ---- cursors ------------------------------------------------------------- */

static void close_cursor(struct vt_db_cursor *handle)
{
    struct cursor *c = (struct cursor *)handle;

    for (int i = 0; c != NULL && i < LAYERS; i++) {
        c->side[i].table->cursor_close(c->side[i].cursor);
    }
    vt_free(c);
}

static vt_status open_cursor(struct vt_db_tx *handle, uint32_t space,
                             struct vt_db_cursor **out)
{
    const struct tx *tx = (const struct tx *)handle;
    struct cursor *c = vt_alloc(sizeof *c);
    vt_status status = VT_OK;

    if (c == NULL) {
        return VT_E_NOMEM;
    }
    c->direction = -1; /* A new cursor stands before the first key. */
    for (int i = 0; i < LAYERS; i++) {
        c->side[i].table = tx->table[i];
        c->side[i].status = VT_E_NOTFOUND;
        if (status == VT_OK) {
            status =
                tx->table[i]->cursor(tx->layer[i], space, &c->side[i].cursor);
        }
    }
    if (status != VT_OK) {
        close_cursor((struct vt_db_cursor *)c);
        return status;
    }
    *out = (struct vt_db_cursor *)c;
    return VT_OK;
}

static void advance(struct cursor *c, int32_t direction)
{
    for (int i = 0; i < LAYERS; i++) {
        struct side *s = &c->side[i];

        if (s->is_current || direction != c->direction) {
            s->status =
                s->table->step(s->cursor, direction, &s->key, &s->value);
        }
    }
    c->direction = direction;
}

static int compare(struct vt_view a, struct vt_view b)
{
    const int order = memcmp(a.ptr, b.ptr, a.len < b.len ? a.len : b.len);

    return order != 0 ? (order > 0) - (order < 0)
                      : (a.len > b.len) - (a.len < b.len);
}

/* Marks the sides that have the nearest key. */
static vt_status choose(struct cursor *c)
{
    struct side *base = &c->side[BASE];
    struct side *changes = &c->side[CHANGES];

    for (int i = 0; i < LAYERS; i++) {
        c->side[i].is_current = c->side[i].status == VT_OK;
        if (!c->side[i].is_current && c->side[i].status != VT_E_NOTFOUND) {
            return c->side[i].status;
        }
    }
    if (base->is_current && changes->is_current) {
        const int order = compare(base->key, changes->key) * c->direction;

        base->is_current = order <= 0;
        changes->is_current = order >= 0;
    }
    return base->is_current || changes->is_current ? VT_OK : VT_E_NOTFOUND;
}

static vt_status skip_deleted(struct cursor *c, struct vt_view *key,
                              struct vt_view *value)
{
    const struct side *changes = &c->side[CHANGES];
    vt_status status;

    while ((status = choose(c)) == VT_OK && changes->is_current &&
           changes->value.len == 0) {
        advance(c, c->direction);
    }
    if (status == VT_OK) {
        const struct side *shown =
            changes->is_current ? changes : &c->side[BASE];

        *key = shown->key;
        *value = shown->value;
        value->len -= shown == changes;
    }
    return status;
}

static vt_status seek(struct vt_db_cursor *handle, struct vt_view from,
                      struct vt_view *key, struct vt_view *value)
{
    struct cursor *c = (struct cursor *)handle;
    /* `from` may be the current key, which ends when its side moves. */
    struct vt_buf copy = VT_BUF_INIT(from.len + 1);

    if (vt_buf_put(&copy, from.ptr, from.len) != VT_OK) {
        return VT_E_NOMEM;
    }
    c->direction = 1;
    for (int i = 0; i < LAYERS; i++) {
        struct side *s = &c->side[i];

        s->status =
            s->table->seek(s->cursor, vt_buf_view(&copy), &s->key, &s->value);
    }
    vt_buf_fini(&copy);
    return skip_deleted(c, key, value);
}

static vt_status step(struct vt_db_cursor *handle, int32_t direction,
                      struct vt_view *key, struct vt_view *value)
{
    struct cursor *c = (struct cursor *)handle;

    advance(c, direction < 0 ? -1 : 1);
    return skip_deleted(c, key, value);
}

/* ---- the store ----------------------------------------------------------- */

static void close_overlay(struct vt_db *db)
{
    struct overlay *o = (struct overlay *)db;

    for (int i = 0; o != NULL && i < LAYERS; i++) {
        o->layer[i].table->close(o->layer[i].db);
    }
    vt_free(o);
}

static vt_status checkpoint(struct vt_db *db, const char *dir,
                            struct vt_err *err)
{
    (void)db;
    return vt_err_set(err, VT_E_UNSUPPORTED, "%s: a check takes no checkpoint",
                      dir);
}

static vt_status verify(struct vt_db *db, uint32_t depth, struct vt_err *err)
{
    const struct vt_store *base = &((struct overlay *)db)->layer[BASE];

    return base->table->verify(base->db, depth, err);
}

static vt_status stats(struct vt_db *db, struct vt_sink *out)
{
    const struct vt_store *base = &((struct overlay *)db)->layer[BASE];

    return base->table->stats(base->db, out);
}

vt_status vt_overlay_new(struct vt_store base, struct vt_store changes,
                         struct vt_store *out, struct vt_err *err)
{
    struct overlay *o = vt_alloc(sizeof *o);

    if (o == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a store");
    }
    o->layer[BASE] = base;
    o->layer[CHANGES] = changes;
    o->table = (struct vt_storage){.size = VT_UPTO(struct vt_storage, stats),
                                   .flags = base.table->flags,
                                   .key_max = base.table->key_max,
                                   .spaces_max = base.table->spaces_max,
                                   .value_max = base.table->value_max,
                                   .batch_max = base.table->batch_max,
                                   .close = close_overlay,
                                   .begin = begin,
                                   .get = get,
                                   .put = put,
                                   .del = del,
                                   .cursor = open_cursor,
                                   .seek = seek,
                                   .step = step,
                                   .cursor_close = close_cursor,
                                   .commit = commit,
                                   .abort = abort_tx,
                                   .checkpoint = checkpoint,
                                   .verify = verify,
                                   .stats = stats};
    *out = (struct vt_store){&o->table, (struct vt_db *)o};
    return VT_OK;
}
