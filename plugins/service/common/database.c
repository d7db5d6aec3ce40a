/* SPDX-License-Identifier: Apache-2.0
 *
 * database.c - the part of a connection that both drivers share.
 */
#include "database.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

int sql_fail(struct sql_database *db, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    (void)vsnprintf(db->error, sizeof db->error, format, args);
    va_end(args);
    return 0;
}

void sql_close(struct sql_database *db)
{
    if (db->connection != NULL) {
        db->driver->close(db);
        db->connection = NULL;
        memset(db->prepared, 0, sizeof db->prepared);
    }
}

static int execute(struct sql_database *db, struct sql_call *call)
{
    for (call->slot = 0; call->slot < SQL_STATEMENTS_MAX; call->slot++) {
        const char **prepared = &db->prepared[call->slot];

        if (*prepared == NULL || *prepared == call->statement) {
            call->is_new = *prepared == NULL;
            *prepared = call->statement;
            return db->driver->execute(db, call);
        }
    }
    return sql_fail(db, "more than %u different statements",
                    SQL_STATEMENTS_MAX);
}

int sql_run(struct sql_database *db, const char *statement,
            const char *const *params, int param_count)
{
    struct sql_call call = {
        .statement = statement, .params = params, .param_count = param_count};

    return execute(db, &call);
}

int sql_insert(struct sql_database *db, const struct sql_insert *insert,
               const char *const *values)
{
    struct sql_call call = {.statement = insert->head,
                            .insert = insert,
                            .params = values,
                            .param_count = (int)strlen(insert->types)};

    return execute(db, &call);
}

int sql_query(struct sql_database *db, const char *statement,
              char value[SQL_VALUE_SIZE])
{
    struct sql_call call = {.statement = statement, .value = value};

    value[0] = '\0';
    return execute(db, &call);
}

int sql_query_with(struct sql_database *db, const char *statement,
                   const char *param, char value[SQL_VALUE_SIZE])
{
    struct sql_call call = {.statement = statement,
                            .params = &param,
                            .param_count = 1,
                            .value = value};

    value[0] = '\0';
    return execute(db, &call);
}

int sql_select(struct sql_database *db, const char *statement,
               const char *const *params, int param_count,
               const struct sql_reader *reader)
{
    char unused[SQL_VALUE_SIZE];
    struct sql_call call = {.statement = statement,
                            .params = params,
                            .param_count = param_count,
                            .value = unused,
                            .reader = reader};

    return execute(db, &call);
}
