/* SPDX-License-Identifier: Apache-2.0
 *
 * runs.h - the rows that lie in run files beside LevelDB.
 *
 * The key ranges of the runs do not overlap, and no key is alive both in a run
 * and in LevelDB. A run and a list of runs do not change once a commit has
 * published them, so any thread may read them. Errors are as in run_file.h.
 */
#ifndef LEVELDB_RUNS_H
#define LEVELDB_RUNS_H

#include "run_file.h"

struct ldb_run {
    _Atomic uint32_t refs;
    int is_shared; /* LevelDB may have rows within its range */
    int is_stored; /* LevelDB has its descriptor */
    uint32_t key_len;
    size_t dead_count;
    struct ldb_run_file *file;
    /* The first key, the last key, and the sorted keys that were deleted. */
    uint8_t keys[];
};

/* The first 16 bytes of a key, padded with zeros, as big-endian numbers. */
struct ldb_key_start {
    uint64_t high, low;
};

/* What a search needs to find a run, and to prefetch all that a read of it
 * follows. Many runs do not fit the processor's cache, but these do. */
struct ldb_run_summary {
    struct ldb_key_start end; /* of the last key */
    struct ldb_counters {
        uint64_t first, span;
    } counters; /* at the ends of the keys */
    const struct ldb_run *run;
    const struct ldb_run_file *file;
    struct vt_view index;
};

/* All zeros is an empty list. It holds a reference to each run. */
struct ldb_runs {
    struct ldb_run **at;
    size_t count, capacity;
    struct ldb_run_summary *summaries; /* once the list is sorted */
};

/* Returns one reference, or NULL. The run takes its own of the file. */
struct ldb_run *ldb_run_new(struct ldb_run_file *file, const uint8_t *first,
                            const uint8_t *last, struct vt_view dead);
struct ldb_run *ldb_run_ref(struct ldb_run *run);
void ldb_run_unref(struct ldb_run *run); /* NULL is fine */
/* Walks the rows that are alive. */
vt_status ldb_run_each(const struct ldb_run *run, ldb_row_fn fn, void *ctx,
                       struct vt_err *err);
/* The value lies in the reader. Returns VT_OK, VT_E_NOTFOUND. */
vt_status ldb_run_get(const struct ldb_run *run, struct ldb_run_reader *reader,
                      struct vt_view key, struct vt_view *value,
                      struct vt_err *err);

static inline struct vt_view ldb_run_first(const struct ldb_run *run)
{
    return ldb_view(run->keys, run->key_len);
}

static inline struct vt_view ldb_run_last(const struct ldb_run *run)
{
    return ldb_view(run->keys + run->key_len, run->key_len);
}

static inline int ldb_run_covers(const struct ldb_run *run, struct vt_view key)
{
    return ldb_compare(ldb_run_first(run), key) <= 0 &&
           ldb_compare(key, ldb_run_last(run)) <= 0;
}

static inline struct vt_view ldb_run_dead(const struct ldb_run *run)
{
    return ldb_view(run->keys + 2 * (size_t)run->key_len,
                    run->dead_count * run->key_len);
}

/* Takes over the reference. Returns 0 if the run is NULL or memory is out. */
int ldb_runs_add(struct ldb_runs *runs, struct ldb_run *run);
void ldb_runs_sort(struct ldb_runs *runs);
void ldb_runs_fini(struct ldb_runs *runs);

/* The list is sorted for the rest. */

/* Returns the position of the first run that does not end before the key. */
size_t ldb_runs_position(const struct ldb_runs *runs, struct vt_view key);
/* Returns the position of the run whose range has the key, or else the count.
 */
size_t ldb_runs_covering(const struct ldb_runs *runs, struct vt_view key);
/* Finds the nearest row on that side of the key whose own key begins with
 * `prefix`. The key has 1 to LDB_KEY_MAX + 2 bytes, and may lie in the reader,
 * as the row does. Returns VT_OK, VT_E_NOTFOUND. */
vt_status ldb_runs_find(const struct ldb_runs *runs,
                        struct ldb_run_reader *reader, uint8_t prefix,
                        struct vt_view key, enum ldb_side side,
                        struct ldb_row *out, struct vt_err *err);

#endif
