/* SPDX-License-Identifier: Apache-2.0
 *
 * runs.c - see runs.h.
 */
#include "runs.h"

#include <endian.h>
#include <stdatomic.h>

#define NEAR_BYTES 320u /* of an index, on each side of a guess */

/* ---- one run ------------------------------------------------------------- */

struct ldb_run *ldb_run_new(struct ldb_run_file *file, const uint8_t *first,
                            const uint8_t *last, struct vt_view dead)
{
    const size_t len = file->shape.key_len;
    struct ldb_run *run = calloc(1, sizeof *run + 2 * len + dead.len);

    if (run != NULL) {
        atomic_init(&run->refs, 1);
        run->key_len = file->shape.key_len;
        run->dead_count = dead.len / len;
        run->file = ldb_run_file_ref(file);
        memcpy(run->keys, first, len);
        memcpy(run->keys + len, last, len);
        memcpy(run->keys + 2 * len, dead.ptr, dead.len);
    }
    return run;
}

struct ldb_run *ldb_run_ref(struct ldb_run *run)
{
    atomic_fetch_add(&run->refs, 1);
    return run;
}

void ldb_run_unref(struct ldb_run *run)
{
    if (run != NULL && atomic_fetch_sub(&run->refs, 1) == 1) {
        ldb_run_file_unref(run->file);
        free(run);
    }
}

static int by_key(const void *wanted, const void *key)
{
    const struct vt_view *view = wanted;

    return memcmp(view->ptr, key, view->len);
}

/* The key has the length of the run's. */
static int is_dead(const struct ldb_run *run, struct vt_view key)
{
    return bsearch(&key, ldb_run_dead(run).ptr, run->dead_count, run->key_len,
                   by_key) != NULL;
}

struct walk {
    struct vt_view dead; /* the keys that no row has passed yet */
    ldb_row_fn fn;
    void *ctx;
};

static vt_status pass_if_alive(void *ctx, const struct ldb_row *row,
                               struct vt_err *err)
{
    struct walk *w = ctx;
    int order = 1;

    while (w->dead.len > 0 &&
           (order = memcmp(w->dead.ptr, row->key.ptr, row->key.len)) < 0) {
        w->dead.ptr += row->key.len;
        w->dead.len -= row->key.len;
    }
    return order == 0 ? VT_OK : w->fn(w->ctx, row, err);
}

vt_status ldb_run_each(const struct ldb_run *run, ldb_row_fn fn, void *ctx,
                       struct vt_err *err)
{
    struct walk w = {ldb_run_dead(run), fn, ctx};

    return ldb_run_file_each(run->file, pass_if_alive, &w, err);
}

static uint64_t last_eight_bytes(struct vt_view key)
{
    uint64_t number = 0;

    if (key.len >= sizeof number) {
        memcpy(&number, key.ptr + key.len - sizeof number, sizeof number);
    }
    return be64toh(number);
}

static struct ldb_counters counters_of(const struct ldb_run *run)
{
    const uint64_t first = last_eight_bytes(ldb_run_first(run));

    return (struct ldb_counters){first,
                                 last_eight_bytes(ldb_run_last(run)) - first};
}

/* Rising keys mostly end in a counter. Other keys only make the guess poor. */
static double guess_position(struct ldb_counters range, struct vt_view key)
{
    const uint64_t offset = last_eight_bytes(key) - range.first;

    return offset < range.span ? (double)offset / (double)range.span : 1;
}

static vt_status find_row(const struct ldb_run *run,
                          struct ldb_run_reader *reader, struct vt_view key,
                          enum ldb_side side, struct ldb_row *out,
                          struct vt_err *err)
{
    return ldb_run_file_find(run->file, reader, key, side,
                             guess_position(counters_of(run), key), out, err);
}

vt_status ldb_run_get(const struct ldb_run *run, struct ldb_run_reader *reader,
                      struct vt_view key, struct vt_view *value,
                      struct vt_err *err)
{
    struct ldb_row row;
    vt_status status = VT_E_NOTFOUND;

    if (key.len == run->key_len && !is_dead(run, key)) {
        status = find_row(run, reader, key, LDB_AT_OR_AFTER, &row, err);
    }
    if (status != VT_OK) {
        return status;
    }
    if (ldb_compare(row.key, key) != 0) {
        return VT_E_NOTFOUND;
    }
    *value = row.value;
    return VT_OK;
}

/* ---- the list ------------------------------------------------------------ */

int ldb_runs_add(struct ldb_runs *runs, struct ldb_run *run)
{
    if (run != NULL && runs->count == runs->capacity) {
        const size_t capacity = 2 * runs->count + 16;
        struct ldb_run **at =
            realloc(runs->at, capacity * sizeof(struct ldb_run *));
        struct ldb_run_summary *summaries =
            realloc(runs->summaries, capacity * sizeof *summaries);

        runs->at = at == NULL ? runs->at : at;
        runs->summaries = summaries == NULL ? runs->summaries : summaries;
        if (at == NULL || summaries == NULL) {
            ldb_run_unref(run);
            return 0;
        }
        runs->capacity = capacity;
    }
    if (run != NULL) {
        runs->at[runs->count++] = run;
    }
    return run != NULL;
}

static int by_range(const void *a, const void *b)
{
    return ldb_compare(ldb_run_first(*(struct ldb_run *const *)a),
                       ldb_run_first(*(struct ldb_run *const *)b));
}

static struct ldb_key_start start_of(struct vt_view key)
{
    uint64_t words[2] = {0, 0};

    memcpy(words, key.ptr, key.len < sizeof words ? key.len : sizeof words);
    return (struct ldb_key_start){be64toh(words[0]), be64toh(words[1])};
}

void ldb_runs_sort(struct ldb_runs *runs)
{
    if (runs->count > 1) {
        qsort(runs->at, runs->count, sizeof(struct ldb_run *), by_range);
    }
    for (size_t i = 0; i < runs->count; i++) {
        const struct ldb_run *run = runs->at[i];

        runs->summaries[i] = (struct ldb_run_summary){
            start_of(ldb_run_last(run)), counters_of(run), run, run->file,
            ldb_run_file_index(run->file)};
    }
}

void ldb_runs_fini(struct ldb_runs *runs)
{
    for (size_t i = 0; i < runs->count; i++) {
        ldb_run_unref(runs->at[i]);
    }
    free(runs->at);
    free(runs->summaries);
    *runs = (struct ldb_runs){0};
}

static int ends_before(const struct ldb_runs *runs, size_t i,
                       struct ldb_key_start start, struct vt_view key)
{
    const struct ldb_key_start end = runs->summaries[i].end;

    if (end.high != start.high) {
        return end.high < start.high;
    }
    return end.low != start.low
               ? end.low < start.low
               : ldb_compare(ldb_run_last(runs->at[i]), key) < 0;
}

size_t ldb_runs_position(const struct ldb_runs *runs, struct vt_view key)
{
    struct ldb_key_start start;
    size_t low = 0;
    size_t high = runs->count;

    /* Most keys belong to a space without runs. */
    if (high == 0 || key.ptr[0] < runs->at[0]->keys[0]) {
        return 0;
    }
    start = start_of(key);
    while (low < high) {
        const size_t middle = low + (high - low) / 2;

        if (ends_before(runs, middle, start, key)) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* The prefetches come first, so that their waits overlap that for the run. */
static int prefetch_and_cover(const struct ldb_run_summary *s,
                              struct vt_view key)
{
    const size_t near =
        (size_t)(guess_position(s->counters, key) * (double)s->index.len);

    __builtin_prefetch(s->run);
    __builtin_prefetch(&s->file->index);
    __builtin_prefetch(s->index.ptr);
    for (size_t at = near < NEAR_BYTES ? 0 : near - NEAR_BYTES;
         at <= near + NEAR_BYTES && at < s->index.len; at += 64) {
        __builtin_prefetch(s->index.ptr + at);
    }
    return ldb_run_covers(s->run, key);
}

size_t ldb_runs_covering(const struct ldb_runs *runs, struct vt_view key)
{
    const size_t i = ldb_runs_position(runs, key);

    return i < runs->count && prefetch_and_cover(&runs->summaries[i], key)
               ? i
               : runs->count;
}

static vt_status find_alive(const struct ldb_run *run,
                            struct ldb_run_reader *reader, struct vt_view key,
                            enum ldb_side side, struct ldb_row *out,
                            struct vt_err *err)
{
    vt_status status = find_row(run, reader, key, side, out, err);
    uint8_t dead[LDB_KEY_MAX + 1];

    while (status == VT_OK && is_dead(run, out->key)) {
        memcpy(dead, out->key.ptr, run->key_len);
        status = find_row(run, reader, ldb_view(dead, run->key_len),
                          side == LDB_BEFORE ? side : LDB_AFTER, out, err);
    }
    return status;
}

vt_status ldb_runs_find(const struct ldb_runs *runs,
                        struct ldb_run_reader *reader, uint8_t prefix,
                        struct vt_view key, enum ldb_side side,
                        struct ldb_row *out, struct vt_err *err)
{
    uint8_t copy[LDB_KEY_MAX + 2];
    size_t i = ldb_runs_position(runs, key);
    vt_status status = VT_E_NOTFOUND;

    key.ptr = memcpy(copy, key.ptr, key.len);
    if (side == LDB_BEFORE &&
        (i == runs->count ||
         ldb_compare(ldb_run_first(runs->at[i]), key) >= 0)) {
        i--; /* Below 0 it wraps around, which ends the loop, too. */
    }
    while (status == VT_E_NOTFOUND && i < runs->count &&
           runs->at[i]->keys[0] == prefix) {
        status = find_alive(runs->at[i], reader, key, side, out, err);
        i = side == LDB_BEFORE ? i - 1 : i + 1;
    }
    return status;
}
