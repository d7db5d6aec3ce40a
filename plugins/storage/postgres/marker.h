/* SPDX-License-Identifier: Apache-2.0
 *
 * The one file in a store's folder. Its name is that of the store's schema, and
 * it records how far the store has come. Because it is outside the database, it
 * shows when the database went back in time. An empty file accepts whatever the
 * database holds.
 */
#ifndef POSTGRES_MARKER_H
#define POSTGRES_MARKER_H

#include <vt/status.h>

#include <stdint.h>

#define PG_SCHEMA_SIZE sizeof "vtchain_0123456789abcdef"

struct pg_position {
    /* A new token is saved before the database learns of it, so after a crash
     * the database has either. The previous one of a new store is 0. */
    uint64_t previous_writer, writer;
    uint64_t number;
};

struct pg_marker {
    const char *dir; /* borrowed */
    int dir_fd, fd;  /* fd is -1 until the file exists */
    uint64_t id;
    char schema[PG_SCHEMA_SIZE];
    int is_empty;
    struct pg_position position;
};

/* Locks the folder and reads its file; an empty folder gets a new id. Returns
 * VT_OK, VT_E_INVALID, VT_E_CORRUPT or VT_E_IO. Close the marker in any case.
 */
vt_status pg_marker_open(struct pg_marker *marker, const char *dir,
                         struct vt_err *err);
void pg_marker_close(struct pg_marker *marker);
/* Writes marker->position. Returns VT_OK or VT_E_IO. */
vt_status pg_marker_save(struct pg_marker *marker, int must_sync,
                         struct vt_err *err);

/* A random number other than 0. Returns VT_OK or VT_E_IO. */
vt_status pg_random(uint64_t *out, struct vt_err *err);

#endif
