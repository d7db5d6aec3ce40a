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

#include <jansson.h>

int sql_store_block(struct sql_database *db, const json_t *event);
int sql_store_transaction(struct sql_database *db, const json_t *event);
/* Stores what the call of a transaction or a timer emitted. */
int sql_store_events(struct sql_database *db, const json_t *event);
int sql_store_balances(struct sql_database *db, const json_t *event);

#endif
