/* SPDX-License-Identifier: Apache-2.0
 *
 * position.h - the rows of `indexed_chain`, `indexed_postings` and
 * `indexed_blocks`: which chain and which history the database holds, and the
 * height of the next block. Results, errors and threads are as in database.h.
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
    /* The newest block that the database has held, also before a rewind. */
    uint64_t newest_height;
    char newest_id[SQL_VALUE_SIZE]; /* "" if unknown */
};

/* What the node can deliver. */
struct sql_source {
    const char *chain_id, *chain_name;
    uint64_t postings_height; /* the first block whose postings the node has */
    int fills_gaps;           /* it fetches older ones if they are needed */
    uint64_t first_height;    /* the option of that name */
    uint64_t tip_height;
    const char *tip_id; /* "" if unknown */
};

/* Creates missing tables, refuses a database of another chain, history or
 * schema version, and deletes the rows behind a position that was moved back.
 * Postings begin at height 0 if the source allows it, and otherwise with the
 * balances of the first position that does. No transaction may be open. */
int sql_position_load(struct sql_database *db, const struct sql_source *source,
                      struct sql_position *out);
/* Reads the position without a lock. */
int sql_position_peek(struct sql_database *db, struct sql_position *out);
/* Opens a transaction that excludes all other writers, and reads the position.
 * The commit of a durable one waits for the disk. */
int sql_position_begin(struct sql_database *db, int is_durable,
                       struct sql_position *out);
/* Commits that transaction together with the new position. */
int sql_position_commit(struct sql_database *db,
                        const struct sql_position *position);

/* Fails, in the words by which the node recognises a fork, unless the two ids
 * of this height are equal or one is "". */
int sql_position_compare(struct sql_database *db, uint64_t height,
                         const char *chain_id, const char *stored_id);
/* Runs a query for one number, which must exist. */
int sql_read_height(struct sql_database *db, const char *statement,
                    uint64_t *out);

#endif
