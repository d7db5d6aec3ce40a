/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz.c - any query that the parser accepts must run without an error, because
 * an error would close the database for all readers.
 */
#include "fuzz.h"

#include "../query.h"

#include <stdlib.h>
#include <string.h>

static struct sql_database *empty_index(void)
{
    static struct sv_worker worker;
    static char location[] = ":memory:";
    static struct sql_database db = {
        .driver = &sql_sqlite, .worker = &worker, .location = location};
    int ok;

    if (db.connection != NULL) {
        return &db;
    }
    ok = db.driver->open(&db) &&
         sql_run(&db, "CREATE TABLE indexed_chain (stored_height)", NULL, 0);
    for (const char *const *s = db.driver->schema; *s != NULL; s++) {
        ok = ok && sql_run(&db, *s, NULL, 0);
    }
    if (!ok) {
        abort();
    }
    return &db;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *target = size == 0 ? NULL : strndup((const char *)data, size);
    struct web_query query;

    if (target != NULL && web_query_parse(target, &query) == NULL) {
        json_t *answer = web_query_run(&query, empty_index());

        /* The chain's name is put into a JSON string as it is. */
        if (answer == NULL || strpbrk(query.chain, "\"\\") != NULL) {
            abort();
        }
        json_decref(answer);
    }
    free(target);
    return 0;
}
