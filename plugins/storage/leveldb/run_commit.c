/* SPDX-License-Identifier: Apache-2.0
 *
 * run_commit.c - see run_commit.h. README.md says which rows go into runs.
 */
#include "run_commit.h"

#include "changes.h"
#include "run_catalog.h"
#include "run_writer.h"
#include "snapshot.h"

/* LevelDB packs smaller values well, and they tend to be index entries. */
#define MEAN_VALUE_MIN 192u
#define BYTES_PER_ROW_MAX 65536u /* of `run_size`; see is_worth_a_run() */
/* Each new run costs a pass over the changes. */
#define STRETCHES_MAX 32u

/* What the changes do to one of the old runs. */
struct edit {
    struct storage_buf dead; /* keys, in any order */
    int has_puts;
};

/* The range between two neighbouring runs. */
enum gap { GAP_UNKNOWN, GAP_VACANT, GAP_TAKEN };

struct work {
    struct ldb_run_commit *commit;
    struct vt_db_tx *tx;
    const struct ldb_runs *old;
    struct edit *edits;     /* by position; NULL until there is one */
    struct ldb_runs edited; /* the old runs with their edits */
    struct ldb_runs made;
    struct ldb_run_writer writer;
    struct ldb_run_reader reader;
    struct vt_err *err;
};

static vt_status no_memory(const struct work *x)
{
    return ldb_fail(x->err, VT_E_NOMEM, "no memory for a commit");
}

static struct vt_view key_of(const struct ldb_change *change)
{
    return ldb_view(change->key, change->key_len);
}

/* ---- changes within the ranges of runs ----------------------------------- */

/* A put goes to LevelDB. It looks its key up first, so that new keys do not
 * count as deleted rows. */
static vt_status note_edit(struct work *x, const struct ldb_change *change)
{
    const struct ldb_run *run = x->old->at[change->run];
    struct edit *edit = &x->edits[change->run];
    vt_status status = change->key_len == run->key_len ? VT_OK : VT_E_NOTFOUND;
    struct vt_view value;
    uint8_t *key;

    if (change->val != NULL) {
        edit->has_puts = 1;
        status = ldb_run_get(run, &x->reader, key_of(change), &value, x->err);
    }
    if (status != VT_OK) {
        return status == VT_E_NOTFOUND ? VT_OK : status;
    }
    key = storage_buf_grow(&edit->dead, change->key_len);
    if (key == NULL) {
        return no_memory(x);
    }
    memcpy(key, change->key, change->key_len);
    return VT_OK;
}

static vt_status note_edits(struct work *x)
{
    struct ldb_change *first = ldb_changes_first(x->tx->changes);
    vt_status status = VT_OK;
    size_t run = x->old->count;

    for (struct ldb_change *c = first; c != NULL && status == VT_OK;
         c = c->next) {
        if (run == x->old->count ||
            !ldb_run_covers(x->old->at[run], key_of(c))) {
            run = ldb_runs_covering(x->old, key_of(c));
        }
        c->run = run;
        if (c->run == x->old->count) {
            continue;
        }
        if (x->edits == NULL) {
            x->edits = calloc(x->old->count, sizeof *x->edits);
        }
        status = x->edits == NULL ? no_memory(x) : note_edit(x, c);
    }
    for (struct ldb_change *c = first;
         c != NULL && x->edits != NULL && status == VT_OK; c = c->next) {
        c->is_settled = c->run < x->old->count &&
                        !x->old->at[c->run]->is_shared &&
                        !x->edits[c->run].has_puts;
    }
    return status;
}

static int by_key(const void *a, const void *b, void *key_len)
{
    return memcmp(a, b, *(size_t *)key_len);
}

/* Returns a reference to the run as the edit leaves it, or NULL. */
static struct ldb_run *apply_edit(struct ldb_run *run, struct edit *edit)
{
    const struct vt_view old = ldb_run_dead(run);
    size_t len = run->key_len;
    struct ldb_run *next;
    uint8_t *keys;
    size_t kept = 0;

    if (edit->dead.len == 0 && (run->is_shared || !edit->has_puts)) {
        return ldb_run_ref(run);
    }
    keys = storage_buf_grow(&edit->dead, old.len);
    if (keys == NULL) {
        return NULL;
    }
    memcpy(keys, old.ptr, old.len);
    keys = edit->dead.data;
    qsort_r(keys, edit->dead.len / len, len, by_key, &len);
    for (size_t at = 0; at < edit->dead.len; at += len) {
        if (kept == 0 || memcmp(keys + kept - len, keys + at, len) != 0) {
            memmove(keys + kept, keys + at, len);
            kept += len;
        }
    }
    next = ldb_run_new(run->file, ldb_run_first(run).ptr, ldb_run_last(run).ptr,
                       ldb_view(keys, kept));
    if (next != NULL) {
        next->is_shared = run->is_shared || edit->has_puts;
    }
    return next;
}

static vt_status apply_edits(struct work *x)
{
    for (size_t i = 0; i < x->old->count; i++) {
        struct ldb_run *run = x->old->at[i];

        if (!ldb_runs_add(&x->edited, x->edits == NULL
                                          ? ldb_run_ref(run)
                                          : apply_edit(run, &x->edits[i]))) {
            return no_memory(x);
        }
    }
    return VT_OK;
}

/* ---- ranges that a run may take ------------------------------------------ */

/* The first key after a range. */
struct bound {
    uint8_t key[LDB_KEY_MAX + 2];
    size_t len;
};

static int is_within(struct vt_view key, const struct bound *end)
{
    return ldb_compare(key, ldb_view(end->key, end->len)) < 0;
}

static void lower(struct bound *end, struct vt_view key)
{
    if (is_within(key, end)) {
        end->len = key.len < sizeof end->key ? key.len : sizeof end->key;
        memcpy(end->key, key.ptr, end->len);
    }
}

/* After an error the range is empty, and whoever reads there will meet it. */
static void stop_at_row(const struct work *x, struct vt_view from,
                        struct bound *end)
{
    leveldb_iterator_t *it =
        leveldb_create_iterator(x->tx->db->h.db, x->tx->snapshot->read);
    char *error = NULL;

    leveldb_iter_seek(it, (const char *)from.ptr, from.len);
    if (leveldb_iter_valid(it)) {
        size_t len;
        const char *key = leveldb_iter_key(it, &len);

        lower(end, ldb_view(key, len));
    }
    leveldb_iter_get_error(it, &error);
    if (error != NULL) {
        lower(end, from);
    }
    leveldb_iter_destroy(it);
    leveldb_free(error);
}

/* Returns where the range ends that begins at a key and has neither a row of
 * LevelDB nor a change outside the old runs, but for those from `own` to before
 * `own_end`. */
static struct bound vacant_until(const struct work *x, struct vt_view from,
                                 const struct ldb_change *own,
                                 const struct ldb_change *own_end)
{
    const struct ldb_change *c = ldb_changes_first(x->tx->changes);
    struct bound end = {.len = sizeof end.key};

    memset(end.key, 0xff, sizeof end.key);
    while (c != NULL) {
        if (c != own && c->run == x->old->count &&
            ldb_compare(key_of(c), from) >= 0) {
            lower(&end, key_of(c));
        }
        c = c == own ? own_end : c->next;
    }
    stop_at_row(x, from, &end);
    return end;
}

/* ---- new runs ------------------------------------------------------------ */

/* Consecutive puts with rising keys of one space and one length. An empty value
 * stays in LevelDB, so no run grows across it. That keeps apart the ranges that
 * a user appends to, also when they are copied in order. */
struct stretch {
    struct ldb_change *first, *last;
    size_t rows;
    uint64_t bytes;
};

static int continues(const struct ldb_change *c, const struct ldb_change *last)
{
    return c != NULL && c->val_len > 0 && last->val_len > 0 &&
           c->run == last->run && c->key_len == last->key_len &&
           c->key[0] == last->key[0] &&
           memcmp(c->key, last->key, c->key_len) > 0;
}

/* With a bound, the first change is within it. */
static struct stretch stretch_from(struct ldb_change *first,
                                   const struct bound *end)
{
    struct stretch s = {first, first, 1, first->val_len};

    while (continues(s.last->next, s.last) &&
           (end == NULL || is_within(key_of(s.last->next), end))) {
        s.last = s.last->next;
        s.rows++;
        s.bytes += s.last->val_len;
    }
    return s;
}

/* A run costs three syncs, which a log of large blocks should not pay. So it
 * takes many rows as well as many bytes. */
static int is_worth_a_run(const struct work *x, const struct stretch *s)
{
    const uint64_t size = x->tx->db->use.run_size;

    return size > 0 && s->bytes >= size / 16 &&
           s->rows >= size / BYTES_PER_ROW_MAX &&
           s->bytes / s->rows >= MEAN_VALUE_MIN &&
           s->first->run == x->old->count;
}

static vt_status write_stretch(struct work *x, const struct stretch *s)
{
    vt_status status = VT_OK;

    for (struct ldb_change *c = s->first; c != s->last->next && status == VT_OK;
         c = c->next) {
        const struct ldb_row row = {key_of(c), {c->val, c->val_len}};

        status = ldb_run_writer_add(&x->writer, &row, x->err);
        c->is_settled = 1;
    }
    return status == VT_OK ? ldb_run_writer_end(&x->writer, x->err) : status;
}

/* Ends the stretch before the first key that something else has. Returns 1 if
 * it is still worth a run. */
static int shorten(const struct work *x, struct stretch *s)
{
    const struct vt_view first = key_of(s->first);
    const size_t next_run = ldb_runs_position(x->old, first);
    struct bound end = vacant_until(x, first, s->first, s->last->next);

    if (next_run < x->old->count) {
        lower(&end, ldb_run_first(x->old->at[next_run]));
    }
    if (!is_within(first, &end)) {
        return 0;
    }
    *s = stretch_from(s->first, &end);
    return is_worth_a_run(x, s);
}

static vt_status write_stretches(struct work *x)
{
    struct ldb_change *c = ldb_changes_first(x->tx->changes);
    vt_status status = VT_OK;
    unsigned tried = 0;

    while (c != NULL && tried < STRETCHES_MAX && status == VT_OK) {
        struct stretch s = stretch_from(c, NULL);

        if (is_worth_a_run(x, &s)) {
            tried++;
            status = shorten(x, &s) ? write_stretch(x, &s) : VT_OK;
        }
        c = s.last->next;
    }
    return status;
}

/* ---- rewriting ----------------------------------------------------------- */

static int is_worn(const struct work *x, size_t i)
{
    return i < x->edited.count &&
           4 * x->edited.at[i]->dead_count >= x->edited.at[i]->file->shape.rows;
}

/* Tells whether the run at this position and the next may become one. `gap`
 * keeps the answer, which costs a seek and a pass over the changes. */
static int may_join(const struct work *x, size_t i, enum gap *gap)
{
    const struct ldb_run *a = x->edited.at[i];
    const struct ldb_run *b = x->edited.at[i + 1];

    if (x->tx->db->use.run_size == 0 || a->key_len != b->key_len ||
        a->keys[0] != b->keys[0] || a->is_shared != b->is_shared) {
        return 0;
    }
    if (*gap == GAP_UNKNOWN) {
        const struct bound end = vacant_until(x, ldb_run_last(a), NULL, NULL);

        *gap = is_within(ldb_run_first(b), &end) ? GAP_VACANT : GAP_TAKEN;
    }
    return *gap == GAP_VACANT;
}

/* A small run joins a worn neighbour, or else files would only ever shrink. */
static int is_due(const struct work *x, size_t i, enum gap *before,
                  enum gap *after)
{
    const int is_small =
        x->edited.at[i]->file->shape.bytes < x->tx->db->use.run_size / 4;

    return is_worn(x, i) ||
           (is_small && i > 0 && is_worn(x, i - 1) &&
            may_join(x, i - 1, before)) ||
           (is_small && is_worn(x, i + 1) && may_join(x, i, after));
}

static vt_status rewrite_runs(struct work *x)
{
    enum gap before = GAP_UNKNOWN;
    vt_status status = VT_OK;

    for (size_t i = 0; i < x->edited.count && status == VT_OK; i++) {
        struct ldb_run *run = x->edited.at[i];
        enum gap after = GAP_UNKNOWN;
        const int is_rewritten = is_due(x, i, &before, &after);

        if (x->writer.file != NULL &&
            !(is_rewritten && may_join(x, i - 1, &before))) {
            status = ldb_run_writer_end(&x->writer, x->err);
        }
        if (status == VT_OK && is_rewritten) {
            x->writer.is_shared = run->is_shared;
            status = ldb_run_each(run, ldb_run_writer_add, &x->writer, x->err);
        }
        if (status == VT_OK &&
            !ldb_runs_add(is_rewritten ? &x->commit->retired : &x->commit->next,
                          ldb_run_ref(run))) {
            status = no_memory(x);
        }
        before = after;
    }
    return status == VT_OK ? ldb_run_writer_end(&x->writer, x->err) : status;
}

/* ---- the commit ---------------------------------------------------------- */

static vt_status list_runs(struct work *x, leveldb_writebatch_t *batch)
{
    struct ldb_run_commit *commit = x->commit;
    int is_good = 1;

    for (size_t i = 0; i < x->made.count && is_good; i++) {
        is_good = ldb_runs_add(&commit->next, ldb_run_ref(x->made.at[i]));
    }
    for (size_t i = 0; i < commit->next.count && is_good; i++) {
        struct ldb_run *run = commit->next.at[i];

        if (!run->is_stored) {
            is_good = ldb_catalog_put(batch, run);
            run->is_stored = 1;
            commit->is_changed = 1;
        }
    }
    for (size_t i = 0; i < commit->retired.count; i++) {
        ldb_catalog_delete(batch, commit->retired.at[i]);
        commit->is_changed = 1;
    }
    ldb_runs_sort(&commit->next);
    return is_good ? VT_OK : no_memory(x);
}

static vt_status prepare(struct work *x, leveldb_writebatch_t *batch)
{
    const struct vt_db *db = x->tx->db;
    vt_status status = note_edits(x);

    if (status == VT_OK) {
        status = write_stretches(x);
    }
    if (status != VT_OK || (x->edits == NULL && x->made.count == 0)) {
        return status;
    }
    status = apply_edits(x);
    if (status == VT_OK) {
        status = rewrite_runs(x);
    }
    if (status == VT_OK && x->made.count > 0 &&
        ldb_dir_sync(db->h.dir_fd) != 0) {
        status = ldb_file_failed(db->dir, "", "sync it", x->err);
    }
    return status == VT_OK ? list_runs(x, batch) : status;
}

vt_status ldb_run_commit_prepare(struct ldb_run_commit *commit,
                                 struct vt_db_tx *tx,
                                 leveldb_writebatch_t *batch,
                                 struct vt_err *err)
{
    struct work x = {.commit = commit,
                     .tx = tx,
                     .old = &tx->snapshot->runs->list,
                     .writer = {.db = tx->db, .made = &x.made},
                     .err = err};
    const vt_status status = prepare(&x, batch);

    for (size_t i = 0; x.edits != NULL && i < x.old->count; i++) {
        free(x.edits[i].dead.data);
    }
    free(x.edits);
    free(x.reader.large.data);
    ldb_run_writer_fini(&x.writer);
    ldb_runs_fini(&x.edited);
    ldb_runs_fini(&x.made);
    return status;
}

void ldb_run_commit_keep(const struct ldb_runs *next)
{
    for (size_t i = 0; i < next->count; i++) {
        next->at[i]->file->is_obsolete = 0;
    }
}

void ldb_run_commit_end(struct ldb_run_commit *commit, int is_durable)
{
    for (size_t i = 0; i < commit->retired.count; i++) {
        commit->retired.at[i]->file->is_obsolete = is_durable;
    }
    ldb_runs_fini(&commit->retired);
    ldb_runs_fini(&commit->next);
}
