/* SPDX-License-Identifier: Apache-2.0
 *
 * query.h - the explorer's questions to the SQL index, which README.md lists.
 *
 * Each reads one range of one index, so its cost does not grow with the chain.
 * Thread: any.
 */
#ifndef WEB_QUERY_H
#define WEB_QUERY_H

#include "../common/database.h"

#include <jansson.h>

#define WEB_PARAMS_MAX 6
#define WEB_PARAM_SIZE 257u /* the index stores no longer key */
#define WEB_CHAIN_SIZE 33u

struct web_statement;

struct web_query {
    char chain[WEB_CHAIN_SIZE];
    const struct web_statement *statement; /* NULL for `status` */
    char params[WEB_PARAMS_MAX][WEB_PARAM_SIZE];
    int param_count;
    unsigned count;
};

/* Reads "CHAIN/QUERY?PARAMETERS". Returns NULL, or a constant that says what is
 * wrong. */
const char *web_query_parse(const char *target, struct web_query *out);
/* Returns the answer, which the caller releases, or NULL with db->error. */
json_t *web_query_run(const struct web_query *query, struct sql_database *db);

#endif
