/* SPDX-License-Identifier: Apache-2.0
 *
 * journal.h - the durable record of what an import has signed.
 *
 * A transaction is written here before any node sees it, and its outcome once
 * that is certain. The file has one JSON object on each line and only grows.
 * A journal owns its attempts. Functions that can fail return VT_OK, or a
 * status with err set. Thread: one at a time.
 */
#ifndef VT_MODULES_BANK_CLI_IMPORT_JOURNAL_H
#define VT_MODULES_BANK_CLI_IMPORT_JOURNAL_H

#include "base/arena.h"
#include "base/map.h"
#include "wire/tx.h"

#include <limits.h>

#define VT_JOURNAL_ATTEMPTS_MAX 1000000u

enum vt_attempt_state {
    VT_ATTEMPT_PENDING, /* it may have been executed, or may still be */
    VT_ATTEMPT_DONE,
    VT_ATTEMPT_FAILED, /* in a block, without effect but its fee */
    VT_ATTEMPT_VOID    /* it can never be in a block */
};

/* The file from which a batch was last sent; period.c explains the notes. */
struct vt_import_source {
    uint64_t rows; /* 0 if nothing is known about it */
    char path[PATH_MAX];
    char notes[512];
    char stamp[2 * VT_HASH_LEN + 1]; /* changes whenever the file is saved */
};

/* One signed transaction for a row. */
struct vt_attempt {
    struct vt_tx tx;
    struct vt_hash row;
    uint32_t line, copy;
    uint64_t signed_height; /* its nonce or id was unused after this block */
    uint64_t time_ms;
    const char *notes;          /* on the other cells of its row */
    struct vt_attempt *earlier; /* for the same row */
    enum vt_attempt_state state;
    struct vt_hash ran; /* its own id, or that of an equal one in its place */
    uint64_t height;
    const char *fee, *text; /* as paid; the reason for a failure */
    /* These two are not stored. */
    int is_wanted;    /* its row is in the file that is being imported */
    int is_submitted; /* the node has it, as far as is known */
};

struct vt_import_journal {
    char path[PATH_MAX];
    int fd;                /* -1 if nothing is stored */
    struct vt_map *by_id;  /* in the order of signing */
    struct vt_map *by_row; /* the newest attempt */
    struct vt_import_source source;
    struct vt_buf unsaved;
    size_t size; /* of the complete lines in the file */
    struct vt_arena arena;
};

/* A row is known by what it does, so that its place, its spelling and the
 * file's encoding may change. `copy` counts the equal rows above it. */
void vt_import_row_id(uint16_t kind, struct vt_view payload, uint32_t copy,
                      struct vt_hash *out);

/* Reads the file if it exists. Call vt_import_journal_close in any case. */
vt_status vt_import_journal_read(struct vt_import_journal *j, const char *path,
                                 struct vt_err *err);
/* Creates the file if needed, and stores all changes from now on. The caller
 * must have excluded other writers since before it was read. */
vt_status vt_import_journal_attach(struct vt_import_journal *j,
                                   struct vt_err *err);
void vt_import_journal_close(struct vt_import_journal *j);

/* Records the signed bytes `raw`, with the line, copy, signed_height,
 * time_ms and notes of `given`, and their source if that is a new one. */
vt_status vt_import_journal_add(struct vt_import_journal *j,
                                const struct vt_attempt *given,
                                const struct vt_import_source *source,
                                struct vt_view raw, struct vt_attempt **out,
                                struct vt_err *err);
/* Records the state, height, fee and text of `outcome` for an attempt, and
 * `ran` unless that is zero. */
vt_status vt_import_journal_settle(struct vt_import_journal *j,
                                   struct vt_attempt *attempt,
                                   const struct vt_attempt *outcome,
                                   struct vt_err *err);
/* Makes all records durable. After a failure nothing more may be sent. */
vt_status vt_import_journal_save(struct vt_import_journal *j,
                                 struct vt_err *err);

/* Returns the attempt that tells the state of a row: the one that is done, else
 * the newest pending one, else the newest that failed, else NULL. */
struct vt_attempt *vt_import_journal_find(const struct vt_import_journal *j,
                                          const struct vt_hash *row);
/* Iterates in the order of signing, from *position = 0 until NULL. */
struct vt_attempt *vt_import_journal_next(const struct vt_import_journal *j,
                                          size_t *position);

/* Is it certain or possible that the attempt, which may be NULL, has paid? */
static inline int vt_attempt_counts(const struct vt_attempt *a)
{
    return a != NULL &&
           (a->state == VT_ATTEMPT_DONE || a->state == VT_ATTEMPT_PENDING);
}

#endif
