/* SPDX-License-Identifier: Apache-2.0
 *
 * cursor.c - LevelDB's iterator and the runs, merged inside one space. Each of
 * the two stands on its nearest row in the direction of the last move.
 */
#include "snapshot.h"

enum { BEFORE_ALL, ON_KEY, AFTER_ALL };

struct vt_db_cursor {
    struct vt_db *db;
    const struct ldb_runs *runs;
    leveldb_iterator_t *it;
    struct ldb_run_reader reader;
    struct ldb_row run_row;
    vt_status run_status; /* of the search for run_row */
    struct vt_err err;
    struct vt_view key; /* of the current row, with the prefix */
    uint8_t prefix;     /* the space plus one */
    int at, dir, is_on_run;
};

vt_status ldb_cursor_open(struct vt_db_tx *tx, uint32_t space,
                          struct vt_db_cursor **out)
{
    struct vt_db_cursor *cur;

    if (space >= LDB_SPACES) {
        return VT_E_LIMIT;
    }
    cur = calloc(1, sizeof *cur);
    if (cur == NULL) {
        return VT_E_NOMEM;
    }
    cur->db = tx->db;
    cur->runs = &tx->snapshot->runs->list;
    cur->err.size = sizeof cur->err;
    cur->prefix = (uint8_t)(space + 1);
    cur->it = leveldb_create_iterator(tx->db->h.db, tx->snapshot->read);
    *out = cur;
    return VT_OK;
}

void ldb_cursor_close(struct vt_db_cursor *cur)
{
    if (cur != NULL) {
        leveldb_iter_destroy(cur->it);
        free(cur->reader.large.data);
        free(cur);
    }
}

static void seek_runs(struct vt_db_cursor *cur, struct vt_view key,
                      enum ldb_side side)
{
    cur->run_status = ldb_runs_find(cur->runs, &cur->reader, cur->prefix, key,
                                    side, &cur->run_row, &cur->err);
}

static struct vt_view iterator_key(const struct vt_db_cursor *cur)
{
    size_t len = 0;
    const char *key =
        leveldb_iter_valid(cur->it) ? leveldb_iter_key(cur->it, &len) : "";

    return ldb_view(key, len);
}

static void seek_iterator(struct vt_db_cursor *cur, struct vt_view key,
                          enum ldb_side side)
{
    leveldb_iter_seek(cur->it, (const char *)key.ptr, key.len);
    if (side == LDB_AFTER && ldb_compare(iterator_key(cur), key) == 0) {
        leveldb_iter_next(cur->it);
    } else if (side == LDB_BEFORE && leveldb_iter_valid(cur->it)) {
        leveldb_iter_prev(cur->it);
    } else if (side == LDB_BEFORE) {
        leveldb_iter_seek_to_last(cur->it);
    }
}

/* The iterator steps over blocks it cannot read, so its error counts even when
 * it stands on a key. */
static vt_status check_reads(struct vt_db_cursor *cur)
{
    vt_status status =
        cur->run_status == VT_E_NOTFOUND ? VT_OK : cur->run_status;
    char *error = NULL;

    leveldb_iter_get_error(cur->it, &error);
    if (error != NULL) {
        status = ldb_fail_with(cur->db->dir, "read", error, &cur->err);
    }
    if (status != VT_OK) {
        ldb_log(cur->db, VT_LOG_ERROR, "%s", cur->err.text);
    }
    return status;
}

/* Takes the nearer of the two rows. */
static vt_status settle(struct vt_db_cursor *cur, int dir, struct vt_view *k,
                        struct vt_view *v)
{
    const vt_status status = check_reads(cur);
    const struct vt_view key = iterator_key(cur);
    const int has_row = key.len > 0 && key.ptr[0] == cur->prefix;

    cur->dir = dir;
    if (status != VT_OK || (!has_row && cur->run_status != VT_OK)) {
        cur->at = dir > 0 ? AFTER_ALL : BEFORE_ALL;
        return status != VT_OK ? status : VT_E_NOTFOUND;
    }
    cur->at = ON_KEY;
    cur->is_on_run =
        cur->run_status == VT_OK &&
        (!has_row || (ldb_compare(cur->run_row.key, key) < 0) == (dir > 0));
    if (cur->is_on_run) {
        cur->key = cur->run_row.key;
        *v = cur->run_row.value;
    } else {
        size_t len;
        const char *value = leveldb_iter_value(cur->it, &len);

        cur->key = key;
        *v = ldb_view(value, len);
    }
    *k = ldb_view(cur->key.ptr + 1, cur->key.len - 1);
    return VT_OK;
}

static vt_status seek(struct vt_db_cursor *cur, struct vt_view key,
                      enum ldb_side side, struct vt_view *k, struct vt_view *v)
{
    seek_iterator(cur, key, side);
    seek_runs(cur, key, side);
    return settle(cur, side == LDB_BEFORE ? -1 : 1, k, v);
}

vt_status ldb_cursor_seek(struct vt_db_cursor *cur, struct vt_view key,
                          struct vt_view *k, struct vt_view *v)
{
    const struct vt_view longest = {
        key.ptr, key.len < LDB_KEY_MAX ? key.len : LDB_KEY_MAX};
    char name[LDB_KEY_MAX + 1];

    /* a longer key lies behind the one of its first bytes */
    return seek(cur, ldb_view(name, ldb_key(cur->prefix - 1u, longest, name)),
                longest.len < key.len ? LDB_AFTER : LDB_AT_OR_AFTER, k, v);
}

static vt_status seek_end(struct vt_db_cursor *cur, struct vt_view *k,
                          struct vt_view *v)
{
    uint8_t beyond[LDB_KEY_MAX + 2]; /* longer than any key */

    memset(beyond, 0xff, sizeof beyond);
    beyond[0] = cur->prefix;
    return seek(cur, ldb_view(beyond, sizeof beyond), LDB_BEFORE, k, v);
}

vt_status ldb_cursor_step(struct vt_db_cursor *cur, int32_t dir,
                          struct vt_view *k, struct vt_view *v)
{
    const enum ldb_side side = dir > 0 ? LDB_AFTER : LDB_BEFORE;

    if (dir != 1 && dir != -1) {
        return VT_E_INVALID;
    }
    if (cur->at == (dir > 0 ? AFTER_ALL : BEFORE_ALL)) {
        return VT_E_NOTFOUND;
    }
    if (cur->at != ON_KEY) {
        return dir > 0 ? seek(cur, ldb_view(&cur->prefix, 1), side, k, v)
                       : seek_end(cur, k, v);
    }
    if (cur->is_on_run && dir != cur->dir) {
        seek_iterator(cur, cur->key, side);
    }
    if (cur->is_on_run || dir != cur->dir) {
        seek_runs(cur, cur->key, side);
    }
    if (!cur->is_on_run && dir > 0) {
        leveldb_iter_next(cur->it);
    } else if (!cur->is_on_run) {
        leveldb_iter_prev(cur->it);
    }
    return settle(cur, dir, k, v);
}
