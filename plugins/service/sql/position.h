/* SPDX-License-Identifier: Apache-2.0
 *
 * position.h - the row of `indexed_chain`: which chain the database holds, and
 * the height of the next block. Results, errors and threads are as in
 * database.h.
 */
#ifndef SQL_POSITION_H
#define SQL_POSITION_H

#include "../common/database.h"

struct sql_position {
    uint64_t next_height;
    char parent[SQL_VALUE_SIZE]; /* the previous block's id; "" if unknown */
};

/* Creates the tables of an empty database, refuses one of another chain or
 * schema version, and deletes the rows behind a position that was moved back.
 * No transaction may be open. */
int sql_position_load(struct sql_database *db, const char *chain_id,
                      const char *chain_name, struct sql_position *out);
/* Reads the position without a lock. */
int sql_position_peek(struct sql_database *db, uint64_t *out);
/* Opens a transaction that excludes all other writers, and reads the position.
 */
int sql_position_begin(struct sql_database *db, uint64_t *out);
/* Commits that transaction together with the new position. */
int sql_position_commit(struct sql_database *db, uint64_t next_height);

#endif
