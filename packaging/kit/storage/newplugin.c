/* SPDX-License-Identifier: Apache-2.0
 *
 * newplugin.c - a store: all entries are in memory, in a tree whose versions
 * share what is equal; all changes are in a file, from which it is made anew.
 * README.md says what that is good for.
 */
#include "journal.h"

#include <vt/plugin.h>
#include <vt/storage.h>

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SPACES 256u
#define KEY_MAX 255u
#define VALUE_MAX ((uint64_t)64 << 20)
#define BATCH_MAX ((uint64_t)256 << 20)
#define ENTRY_COST 100u /* bytes beside key and value, about */

enum { KEY_MAX_SIZE, KEY_SLACK };
static const struct vt_key keys[] = {
    {"max_size", VT_T_BYTES, 0, "1GiB", "1MiB..1024GiB",
     "Bytes of all entries in memory, at most.", "0.1"},
    {"slack", VT_T_BYTES, 0, "64MiB", "1MiB..1024GiB",
     "The file is compacted when it exceeds twice its live entries by this "
     "much.",
     "0.1"},
};

/* A version: the tree and what it weighs. */
struct version {
    struct node *tree;
    uint64_t entries, bytes;
};

struct vt_db {
    uint64_t bytes_max, slack; /* options */
    pthread_mutex_t lock;      /* of what follows */
    struct version now;
    int has_writer;
    pthread_mutex_t file_lock; /* of the journal */
    struct journal *journal;
};

struct vt_db_tx {
    struct vt_db *db;
    uint32_t flags;
    struct version base; /* as it was at begin */
    struct version own;  /* with the changes of a writer */
    struct changes changes;
    uint64_t charged; /* of BATCH_MAX */
};

enum place { BEFORE_ALL, ON_ENTRY, BEHIND_ALL };

struct vt_db_cursor {
    const struct node *tree;
    uint32_t space;
    enum place place;
    const struct entry *entry;
};

static vt_status fail(struct vt_err *err, vt_status status, const char *why)
{
    if (err != NULL) {
        err->code = status;
        (void)snprintf(err->text, sizeof err->text, "%s", why);
    }
    return status;
}

/* ---- changing a version -------------------------------------------------- */

static uint64_t weight(const struct entry *e)
{
    return e == NULL ? 0 : (uint64_t)e->key_len + e->val_len + ENTRY_COST;
}

/* val NULL: the key goes. */
static vt_status change(struct version *v, struct key key,
                        const struct vt_view *val)
{
    const struct entry *old = tree_get(v->tree, key);
    const uint64_t entries = v->entries - (old != NULL) + (val != NULL);
    const uint64_t bytes =
        v->bytes - weight(old) +
        (val == NULL ? 0 : key.bytes.len + val->len + ENTRY_COST);
    struct node *tree = NULL;
    const vt_status status = val == NULL ? tree_del(v->tree, key, &tree)
                                         : tree_put(v->tree, key, *val, &tree);

    if (status == VT_OK) {
        tree_let_go(v->tree);
        v->tree = tree;
        v->entries = entries;
        v->bytes = bytes;
    }
    return status;
}

static vt_status read_change(void *ctx, struct key key,
                             const struct vt_view *val)
{
    return change((struct version *)ctx, key, val);
}

/* ---- the store ----------------------------------------------------------- */

static void store_close(struct vt_db *db)
{
    if (db != NULL) {
        journal_close(db->journal);
        tree_let_go(db->now.tree);
        (void)pthread_mutex_destroy(&db->lock);
        (void)pthread_mutex_destroy(&db->file_lock);
        free(db);
    }
}

static vt_status store_open(const struct vt_host *host,
                            const struct vt_cfg *cfg, const char *dir,
                            struct vt_db **out, struct vt_err *err)
{
    struct vt_db *db = (struct vt_db *)calloc(1, sizeof *db);
    vt_status status;

    (void)host;
    *out = NULL;
    if (db == NULL) {
        return fail(err, VT_E_NOMEM, "no memory to open a store");
    }
    db->bytes_max = cfg->u64(cfg, KEY_MAX_SIZE);
    db->slack = cfg->u64(cfg, KEY_SLACK);
    (void)pthread_mutex_init(&db->lock, NULL);
    (void)pthread_mutex_init(&db->file_lock, NULL);
    status = journal_open(dir, read_change, &db->now, &db->journal, err);
    if (status != VT_OK) {
        store_close(db);
        return status;
    }
    *out = db;
    return VT_OK;
}

/* The present version; its tree is held by the caller. */
static struct version now(struct vt_db *db)
{
    struct version v;

    (void)pthread_mutex_lock(&db->lock);
    v = db->now;
    (void)tree_hold(v.tree);
    (void)pthread_mutex_unlock(&db->lock);
    return v;
}

static vt_status store_checkpoint(struct vt_db *db, const char *dir,
                                  struct vt_err *err)
{
    const struct version v = now(db);
    const vt_status status = journal_copy(dir, v.tree, err);

    tree_let_go(v.tree);
    return status;
}

static vt_status store_verify(struct vt_db *db, uint32_t depth,
                              struct vt_err *err)
{
    vt_status status = VT_OK;

    if (depth > 0) { /* the writer waits meanwhile */
        (void)pthread_mutex_lock(&db->file_lock);
        status = journal_check(db->journal, err);
        (void)pthread_mutex_unlock(&db->file_lock);
    }
    return status;
}

static vt_status store_stats(struct vt_db *db, struct vt_sink *out)
{
    char text[160];
    uint64_t size;
    int len;
    struct version v;

    (void)pthread_mutex_lock(&db->file_lock);
    size = journal_size(db->journal);
    (void)pthread_mutex_unlock(&db->file_lock);
    (void)pthread_mutex_lock(&db->lock);
    v = db->now;
    (void)pthread_mutex_unlock(&db->lock);
    len = snprintf(text, sizeof text,
                   "entries %llu count\nmemory %llu bytes\nfile %llu bytes\n",
                   (unsigned long long)v.entries, (unsigned long long)v.bytes,
                   (unsigned long long)size);
    return out->write(out, text, (size_t)len);
}

/* ---- transactions -------------------------------------------------------- */

static vt_status store_begin(struct vt_db *db, uint32_t flags,
                             struct vt_db_tx **out, struct vt_err *err)
{
    struct vt_db_tx *tx = (struct vt_db_tx *)calloc(1, sizeof *tx);
    int is_taken;

    *out = NULL;
    if (tx == NULL) {
        return fail(err, VT_E_NOMEM, "no memory for a transaction");
    }
    (void)pthread_mutex_lock(&db->lock);
    is_taken = flags == VT_TX_RW && db->has_writer;
    if (!is_taken) {
        db->has_writer |= flags == VT_TX_RW;
        tx->base = db->now;
        (void)tree_hold(tx->base.tree);
    }
    (void)pthread_mutex_unlock(&db->lock);
    if (is_taken) {
        free(tx);
        return fail(err, VT_E_STATE, "another transaction writes: end it");
    }
    tx->db = db;
    tx->flags = flags;
    tx->own = tx->base;
    (void)tree_hold(tx->own.tree);
    *out = tx;
    return VT_OK;
}

static void end(struct vt_db_tx *tx)
{
    tree_let_go(tx->base.tree);
    tree_let_go(tx->own.tree);
    free(tx->changes.ptr);
    if (tx->flags == VT_TX_RW) {
        (void)pthread_mutex_lock(&tx->db->lock);
        tx->db->has_writer = 0;
        (void)pthread_mutex_unlock(&tx->db->lock);
    }
    free(tx);
}

static void store_abort(struct vt_db_tx *tx)
{
    if (tx != NULL) {
        end(tx);
    }
}

static struct key key_of(uint32_t space, struct vt_view bytes)
{
    struct key key;

    key.space = space;
    key.bytes = bytes;
    return key;
}

static vt_status store_get(struct vt_db_tx *tx, uint32_t space,
                           struct vt_view key, struct vt_view *val)
{
    const struct entry *e = tree_get(tx->own.tree, key_of(space, key));

    if (e == NULL) {
        return VT_E_NOTFOUND;
    }
    *val = entry_val(e);
    return VT_OK;
}

static vt_status write_one(struct vt_db_tx *tx, struct key key,
                           const struct vt_view *val)
{
    const size_t val_len = val == NULL ? 0 : val->len;
    const size_t before = tx->changes.len;
    vt_status status;

    if (tx->flags != VT_TX_RW) {
        return VT_E_STATE;
    }
    if (key.space >= SPACES || key.bytes.len == 0 || key.bytes.len > KEY_MAX ||
        val_len > VALUE_MAX ||
        key.bytes.len + val_len > BATCH_MAX - tx->charged ||
        (val != NULL && tx->own.bytes + val_len > tx->db->bytes_max)) {
        return VT_E_LIMIT;
    }
    status = changes_add(&tx->changes, key, val);
    if (status == VT_OK) {
        status = change(&tx->own, key, val);
    }
    if (status != VT_OK) {
        tx->changes.len = before;
        return status;
    }
    tx->charged += key.bytes.len + val_len;
    return VT_OK;
}

static vt_status store_put(struct vt_db_tx *tx, uint32_t space,
                           struct vt_view key, struct vt_view val)
{
    return write_one(tx, key_of(space, key), &val);
}

static vt_status store_del(struct vt_db_tx *tx, uint32_t space,
                           struct vt_view key)
{
    return write_one(tx, key_of(space, key), NULL);
}

/* Only the writer comes here, and it is one. */
static vt_status write_file(struct vt_db_tx *tx, uint32_t flags,
                            struct vt_err *err)
{
    struct vt_db *db = tx->db;
    vt_status status;

    (void)pthread_mutex_lock(&db->file_lock);
    status = journal_commit(db->journal, &tx->changes,
                            (flags & VT_COMMIT_SYNC) != 0, err);
    if (status == VT_OK &&
        journal_size(db->journal) > 2 * tx->own.bytes + db->slack) {
        /* the old file goes on when there is no room for a new one */
        (void)journal_renew(db->journal, tx->own.tree, NULL);
    }
    (void)pthread_mutex_unlock(&db->file_lock);
    return status;
}

static vt_status store_commit(struct vt_db_tx *tx, uint32_t flags,
                              struct vt_err *err)
{
    struct vt_db *db = tx->db;
    const vt_status status =
        tx->flags == VT_TX_RW ? write_file(tx, flags, err) : (vt_status)VT_OK;
    struct version old;

    if (status == VT_OK && tx->flags == VT_TX_RW) {
        (void)pthread_mutex_lock(&db->lock);
        old = db->now;
        db->now = tx->own;
        (void)pthread_mutex_unlock(&db->lock);
        tx->own = old; /* goes with the transaction */
    }
    end(tx);
    return status;
}

/* ---- cursors ------------------------------------------------------------- */

static vt_status store_cursor(struct vt_db_tx *tx, uint32_t space,
                              struct vt_db_cursor **out)
{
    struct vt_db_cursor *cur;

    *out = NULL;
    if (space >= SPACES) {
        return VT_E_LIMIT;
    }
    cur = (struct vt_db_cursor *)calloc(1, sizeof *cur);
    if (cur == NULL) {
        return VT_E_NOMEM;
    }
    cur->tree = tx->base.tree;
    cur->space = space;
    *out = cur;
    return VT_OK;
}

static void store_cursor_close(struct vt_db_cursor *cur)
{
    free(cur);
}

/* Stands on the entry, or at the end it has passed. */
static vt_status stand(struct vt_db_cursor *cur, const struct entry *e,
                       enum place beyond, struct vt_view *k, struct vt_view *v)
{
    if (e == NULL || e->space != cur->space) {
        cur->place = beyond;
        return VT_E_NOTFOUND;
    }
    cur->place = ON_ENTRY;
    cur->entry = e;
    *k = entry_key(e).bytes;
    *v = entry_val(e);
    return VT_OK;
}

static vt_status store_seek(struct vt_db_cursor *cur, struct vt_view key,
                            struct vt_view *k, struct vt_view *v)
{
    return stand(cur, tree_after(cur->tree, key_of(cur->space, key), 1),
                 BEHIND_ALL, k, v);
}

static vt_status store_step(struct vt_db_cursor *cur, int32_t dir,
                            struct vt_view *k, struct vt_view *v)
{
    static const struct vt_view nothing = {NULL, 0};
    const enum place beyond = dir > 0 ? BEHIND_ALL : BEFORE_ALL;
    struct key from = key_of(cur->space, nothing);

    if (cur->place == beyond) {
        return VT_E_NOTFOUND;
    }
    if (cur->place == ON_ENTRY) {
        from = entry_key(cur->entry);
    } else if (dir < 0) {
        from.space++; /* behind all keys of this space */
    }
    return stand(cur,
                 dir > 0 ? tree_after(cur->tree, from, 0)
                         : tree_before(cur->tree, from),
                 beyond, k, v);
}

/* ---- descriptor ---------------------------------------------------------- */

static const struct vt_storage table = {
    .size = VT_UPTO(struct vt_storage, stats),
    .flags = VT_SF_CHECKSUMMED,
    .key_max = KEY_MAX,
    .spaces_max = SPACES,
    .value_max = VALUE_MAX,
    .batch_max = BATCH_MAX,
    .open = store_open,
    .close = store_close,
    .begin = store_begin,
    .get = store_get,
    .put = store_put,
    .del = store_del,
    .cursor = store_cursor,
    .seek = store_seek,
    .step = store_step,
    .cursor_close = store_cursor_close,
    .commit = store_commit,
    .abort = store_abort,
    .checkpoint = store_checkpoint,
    .verify = store_verify,
    .stats = store_stats,
};
static const struct vt_iface ifaces[] = {{VT_IF_STORAGE, &table}};

VT_PLUGIN_DEFINE(newplugin) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 0,
    .flags = 0,
    .protocol = 1, /* raise it when the file's form changes */
    .id = "com.example.newplugin",
    .name = "newplugin",
    .version = "0.1",
    .vendor = "Example Vendor",
    .license = "LicenseRef-newplugin",
    .url = "https://example.com/newplugin",
    .build = "",
    .ifaces = VT_TAB(ifaces),
    .needs = VT_TAB_NONE,
    .keys = VT_TAB(keys),
};
