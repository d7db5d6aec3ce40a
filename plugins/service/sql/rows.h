/* SPDX-License-Identifier: Apache-2.0
 *
 * rows.h - turns the node's events into rows, in the open transaction.
 *
 * Nothing here knows a transaction kind. Arguments are borrowed; results,
 * errors and threads are as in database.h.
 */
#ifndef SQL_ROWS_H
#define SQL_ROWS_H

#include "../common/database.h"
#include "scan.h"

#include <jansson.h>

/* The members of an event that rows are made of. */
struct sql_event {
    struct sql_json whole;
    struct sql_json height, index, tx, receipt, run, subjects, accounts, header;
};

/* Returns 0 if the text is not an object. `out` borrows the text. */
int sql_event_read(struct sql_json text, struct sql_event *out);

/* What the open transaction has gathered. All but `db` starts as zero. */
struct sql_rows {
    struct sql_database *db;
    json_t *balances; /* the last change of each, which is not written yet */
    uint64_t block_txs;
    double block_fees;
    int block_has_storage; /* The node knows its changes of storage. */
    uint64_t storage_from; /* follows the last block without them, or is 0 */
};

/* It must follow the block's other events. */
int sql_store_block(struct sql_rows *rows, const struct sql_event *event);
int sql_store_transaction(struct sql_rows *rows, const struct sql_event *event);
/* Stores a transaction's subjects and accounts, as sql_store_transaction does
 * too. */
int sql_store_history(struct sql_rows *rows, const struct sql_event *event);
int sql_store_posting(struct sql_rows *rows, const struct sql_event *event);
/* Stores what the call of a transaction or a timer emitted. */
int sql_store_events(struct sql_rows *rows, const struct sql_event *event);
int sql_store_balances(struct sql_rows *rows, const struct sql_event *event);
/* Stores the changes of contracts' storage in an event "balances". */
int sql_store_storage(struct sql_rows *rows, const struct sql_event *event);
/* Notes whether that has been done for the new block that ends here. */
void sql_end_storage(struct sql_rows *rows, uint64_t height);

/* Returns 1 if so much is gathered that the transaction should end. */
int sql_rows_are_many(const struct sql_rows *rows);
/* Writes what is gathered. Call it once, just before the commit. */
int sql_rows_finish(struct sql_rows *rows);
/* Forgets what is gathered, and frees its memory. */
void sql_rows_clear(struct sql_rows *rows);

#endif
