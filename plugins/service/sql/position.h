/* SPDX-License-Identifier: Apache-2.0
 *
 * position.h - the rows of `indexed_chain` and `indexed_postings`: which chain
 * the database holds, and the height of the next block. Results, errors and
 * threads are as in database.h.
 */
#ifndef SQL_POSITION_H
#define SQL_POSITION_H

#include "../common/database.h"

/* The blocks from `next_height` to before `written_height` are in the database,
 * but lack their postings. Usually the two are equal. */
struct sql_position {
    uint64_t next_height, written_height;
    int has_postings; /* they have begun */

    /* Only sql_position_load sets the rest. */
    uint64_t postings_height;    /* at which they have begun, or will */
    int has_opened;              /* it has written the opening postings */
    char parent[SQL_VALUE_SIZE]; /* the previous block's id; "" if unknown */
};

/* What the node can deliver. */
struct sql_source {
    const char *chain_id, *chain_name;
    uint64_t postings_height; /* the first block whose postings can be stored */
    uint64_t tip_height;
};

/* Creates missing tables, refuses a database of another chain or schema
 * version, and deletes the rows behind a position that was moved back. Postings
 * begin at height 0 if the source allows it, and otherwise with the balances of
 * the first position that does. No transaction may be open. */
int sql_position_load(struct sql_database *db, const struct sql_source *source,
                      struct sql_position *out);
/* Reads the position without a lock. */
int sql_position_peek(struct sql_database *db, struct sql_position *out);
/* Opens a transaction that excludes all other writers, and reads the position.
 */
int sql_position_begin(struct sql_database *db, struct sql_position *out);
/* Commits that transaction together with the new position. */
int sql_position_commit(struct sql_database *db,
                        const struct sql_position *position);

#endif
