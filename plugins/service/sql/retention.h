/* SPDX-License-Identifier: Apache-2.0
 *
 * retention.h - deletes the rows of old blocks, and replaces their postings by
 * opening balances. Results, errors and threads are as in database.h.
 */
#ifndef SQL_RETENTION_H
#define SQL_RETENTION_H

#include "position.h"

/* At most one member is set. If none is, everything stays. */
struct sql_retention {
    uint64_t blocks, age_ms;
};

/* Reads "all", "100000 blocks" or a time such as "30d". Returns 0 for anything
 * else. */
int sql_retention_parse(const char *text, struct sql_retention *out);

/* Deletes some of the oldest blocks beyond the retention, within a transaction
 * of sql_position_begin that has found this position. *has_more tells whether
 * another step is due. */
int sql_retention_step(struct sql_database *db,
                       const struct sql_retention *retention,
                       const struct sql_position *at, int *has_more);

#endif
