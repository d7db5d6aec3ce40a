/* SPDX-License-Identifier: Apache-2.0
 *
 * run_file.h - an immutable file of sorted rows whose keys have one length.
 * README.md has the format. Keys are as in LevelDB, with the space first.
 *
 * A function that takes `err` may return VT_E_CORRUPT, VT_E_IO or VT_E_NOMEM.
 * Thread: any, but a reader or a writer belongs to one at a time.
 */
#ifndef LEVELDB_RUN_FILE_H
#define LEVELDB_RUN_FILE_H

#include "bytes.h"
#include "folder.h"

struct ldb_run_shape {
    uint32_t key_len, rows, blocks;
    uint32_t bytes; /* of all blocks; the index follows them */
};

struct ldb_run_index;

struct ldb_run_file {
    _Atomic uint32_t refs;
    _Atomic int is_obsolete; /* the last reference deletes the file */
    const struct vt_db *db;
    uint64_t number;
    struct ldb_run_shape shape;
    _Atomic(struct ldb_run_index *) index; /* loaded by the first read */
};

struct ldb_row {
    struct vt_view key, value;
};

/* Any result but VT_OK ends the walk and is returned. */
typedef vt_status (*ldb_row_fn)(void *ctx, const struct ldb_row *row,
                                struct vt_err *err);

/* Returns one reference, or NULL. It does not touch the disk. */
struct ldb_run_file *ldb_run_file_new(const struct vt_db *db, uint64_t number,
                                      const struct ldb_run_shape *shape);
struct ldb_run_file *ldb_run_file_ref(struct ldb_run_file *file);
void ldb_run_file_unref(struct ldb_run_file *file); /* NULL is fine */
/* Checks only that the file is there and has the right size. */
vt_status ldb_run_file_check(const struct ldb_run_file *file,
                             struct vt_err *err);
vt_status ldb_run_file_each(struct ldb_run_file *file, ldb_row_fn fn, void *ctx,
                            struct vt_err *err);
/* Returns the memory of the index for prefetching; empty until it is loaded. */
struct vt_view ldb_run_file_index(const struct ldb_run_file *file);

/* The block that was read last. It begins as zeros, and must not outlive the
 * files that it reads. Its owner frees `large.data`, and does not move it. */
struct ldb_run_reader {
    const struct ldb_run_file *file;
    uint32_t number;
    struct vt_view block; /* in `usual` if it fits there, or else in `large` */
    struct storage_buf large;
    uint8_t usual[1536];
};

enum ldb_side { LDB_BEFORE = -1, LDB_AT_OR_AFTER, LDB_AFTER };

/* Finds the nearest row on that side of the key. The row lies in the reader,
 * and the key must not. `guess` is its likely position in the file, from 0
 * to 1. Returns VT_OK, VT_E_NOTFOUND. */
vt_status ldb_run_file_find(struct ldb_run_file *file,
                            struct ldb_run_reader *reader, struct vt_view key,
                            enum ldb_side side, double guess,
                            struct ldb_row *out, struct vt_err *err);

/* ---- for run_writer.c ---------------------------------------------------- */

const char *ldb_run_name(uint64_t number, char out[LDB_NAME_LEN]);
/* The checksum of a block, or with the number of blocks that of the index. */
uint32_t ldb_run_checksum(const struct ldb_run_file *file, uint32_t block,
                          const uint8_t *bytes, size_t len);

#endif
