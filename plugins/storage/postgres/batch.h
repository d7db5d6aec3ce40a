/* SPDX-License-Identifier: Apache-2.0
 *
 * Sends the changes of a commit in parts. A part is one statement with an array
 * of keys and one of values, because starting a statement costs the server more
 * than inserting a row.
 */
#ifndef POSTGRES_BATCH_H
#define POSTGRES_BATCH_H

#include "changes.h"
#include "connection.h"

struct pg_array {
    uint8_t *bytes;
    size_t len;
};

/* The caller sets the first three members, and the others to zero. */
struct pg_batch {
    const struct pg_changes *changes;
    uint64_t number;  /* of the commit */
    uint64_t horizon; /* versions that this commit cannot see may be removed */
    struct pg_connection *connection;
    struct pg_array keys, values;
    uint32_t rows;
    uint64_t part;
};

/* Allocates all that sending needs. Returns 0 if there is no memory. */
int pg_batch_reserve(struct pg_batch *batch);
/* Queues the changes. It can be repeated on another connection. */
void pg_batch_send(struct pg_batch *batch, struct pg_connection *c);
void pg_batch_free(struct pg_batch *batch);

#endif
