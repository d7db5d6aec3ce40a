/* SPDX-License-Identifier: Apache-2.0
 *
 * rows.c - see rows.h. A value that a database would refuse must not reach it,
 * because the index could then never pass that block. Such a column is NULL,
 * and the value remains in the row's JSON.
 */
#include "rows.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COLUMNS_MAX 17
#define NUMBER_SIZE 48
#define UNITS_DIGITS 39 /* of 2^128 */
#define KEY_MAX 256u /* bytes; PostgreSQL limits the size of an index entry */

/* The parameters of one statement. */
struct row {
    const char *values[COLUMNS_MAX];
    char numbers[COLUMNS_MAX][NUMBER_SIZE];
    char *owned[COLUMNS_MAX];
    int count;
    int is_out_of_memory;
};

static void add(struct row *row, const char *value)
{
    row->values[row->count++] = value;
} /* NOLINT(clang-analyzer-unix.Malloc): store() frees row->owned */

static void add_integer(struct row *row, long long value)
{
    (void)snprintf(row->numbers[row->count], NUMBER_SIZE, "%lld", value);
    add(row, row->numbers[row->count]);
}

/* The JSON parser has checked the UTF-8, but SQL text cannot hold a NUL. */
static const char *text_of(const json_t *value)
{
    const char *text = json_string_value(value);

    return text != NULL && strlen(text) == json_string_length(value) ? text
                                                                     : NULL;
}

/* A short string or an integer. */
static void add_scalar(struct row *row, const json_t *value)
{
    if (json_is_integer(value)) {
        add_integer(row, json_integer_value(value));
    } else {
        add(row, json_string_length(value) <= KEY_MAX ? text_of(value) : NULL);
    }
}

static void add_field(struct row *row, const json_t *object, const char *key)
{
    add_scalar(row, json_object_get(object, key));
}

static int is_decimal(const char *text)
{
    static const char digits[] = "0123456789";
    const char *end = text + strspn(text, digits);

    if (end != text && *end == '.') {
        end += 1 + strspn(end + 1, digits);
    }
    return end != text && *end == '\0' && end - text < NUMBER_SIZE;
}

static void add_amount(struct row *row, const json_t *object, const char *key)
{
    const char *text = text_of(json_object_get(object, key));

    add(row, text != NULL && is_decimal(text) ? text : NULL);
}

/* Leading zeros make SQLite's text sort as numbers do. */
static void add_units(struct row *row, const char *units)
{
    char *padded = row->numbers[row->count];
    const size_t len = strlen(units);

    memset(padded, '0', UNITS_DIGITS - len);
    memcpy(padded + UNITS_DIGITS - len, units, len + 1);
    add(row, padded);
}

/* jansson's allocator may be the host's, so the text gets our own memory. */
static void add_json(struct row *row, const json_t *value)
{
    size_t size = 0;
    size_t len = 2047;
    char *text = NULL;

    while (value != NULL && len >= size) {
        size = len + 1;
        free(text);
        text = malloc(size);
        len = text == NULL ? 0 : json_dumpb(value, text, size, JSON_COMPACT);
    }
    if (text != NULL) {
        text[len] = '\0';
    }
    row->is_out_of_memory |= value != NULL && len == 0;
    row->owned[row->count] = text;
    add(row, text);
}

/* Empties the row. */
static int store(struct sql_database *db, const char *statement,
                 struct row *row)
{
    const int ok = row->is_out_of_memory
                       ? sql_fail(db, "out of memory")
                       : sql_run(db, statement, row->values, row->count);

    for (int i = 0; i < row->count; i++) {
        free(row->owned[i]);
        row->owned[i] = NULL;
    }
    row->count = 0;
    return ok;
}

/* ---- blocks and transactions --------------------------------------------- */

#define PREVIOUS(column)                                                       \
    "(SELECT " column " FROM totals WHERE height = CAST($1 AS BIGINT) - 1)"

/* Running totals let a chart read one row for each point. After a rewind the
 * burn address has no row until a block changes its balance again. */
static int store_totals(struct sql_database *db, const json_t *event)
{
    static const char statement[] =
        "INSERT INTO totals (height, transactions, fees, burned, emitted) "
        "SELECT CAST($1 AS BIGINT), "
        "coalesce(" PREVIOUS(
            "transactions") ", 0) + count(*), "
                            "coalesce(" PREVIOUS(
                                "fees") ", 0) + "
                                        "coalesce(sum(CAST(fee AS DOUBLE "
                                        "PRECISION)), 0), "
                                        "coalesce((SELECT amount FROM balances "
                                        "WHERE address = $2 AND asset = "
                                        "$3), " PREVIOUS(
                                            "burned") ", '0'), $4 "
                                                      "FROM transactions WHERE "
                                                      "height = CAST($1 AS "
                                                      "BIGINT)";
    struct row row = {0};

    add_field(&row, event, "height");
    add_field(&row, event, "burn_address");
    add_field(&row, event, "token");
    add_amount(&row, event, "emitted");
    return store(db, statement, &row);
}

int sql_store_block(struct sql_database *db, const json_t *event)
{
    const json_t *header = json_object_get(event, "header");
    struct row row = {0};

    add_field(&row, header, "height");
    add_field(&row, header, "id");
    add_field(&row, header, "time_ms");
    add_field(&row, header, "epoch");
    add_field(&row, header, "proposer");
    add_field(&row, header, "tx_count");
    add_json(&row, header);
    return store(db,
                 "INSERT INTO blocks (height, id, time_ms, epoch, proposer, "
                 "tx_count, header) VALUES ($1, $2, $3, $4, $5, $6, $7)",
                 &row) &&
           store_totals(db, event);
}

static void add_position(struct row *row, const json_t *event)
{
    add_field(row, event, "height");
    add_field(row, event, "index");
}

static int store_history(struct sql_database *db, const json_t *event)
{
    const json_t *subjects = json_object_get(event, "subjects");
    struct row row = {0};
    int ok = 1;

    for (size_t i = 0; ok && i < json_array_size(subjects); i++) {
        add_position(&row, event);
        add_scalar(&row, json_array_get(subjects, i));
        ok = store(db,
                   "INSERT INTO history (height, tx_index, subject) "
                   "VALUES ($1, $2, $3) ON CONFLICT DO NOTHING",
                   &row);
    }
    return ok;
}

int sql_store_events(struct sql_database *db, const json_t *event)
{
    const json_t *list =
        json_object_get(json_object_get(event, "run"), "events");
    struct row row = {0};
    int ok = 1;

    for (size_t i = 0; ok && i < json_array_size(list); i++) {
        const json_t *item = json_array_get(list, i);

        add_position(&row, event);
        add_integer(&row, (long long)i);
        add_field(&row, item, "contract");
        add_field(&row, item, "name");
        add_json(&row, json_object_get(item, "fields"));
        add_json(&row, json_object_get(item, "topics"));
        add(&row, text_of(json_object_get(item, "data")));
        ok = store(db,
                   "INSERT INTO events (height, tx_index, event_index, "
                   "contract, name, fields, topics, data) "
                   "VALUES ($1, $2, $3, $4, $5, $6, $7, $8)",
                   &row);
    }
    return ok;
}

int sql_store_transaction(struct sql_database *db, const json_t *event)
{
    const json_t *tx = json_object_get(event, "tx");
    const json_t *receipt = json_object_get(event, "receipt");
    struct row row = {0};

    add_position(&row, event);
    add_field(&row, receipt, "tx");
    add_field(&row, tx, "kind");
    add_field(&row, tx, "sender");
    add_field(&row, tx, "nonce");
    add_field(&row, receipt, "code");
    add_amount(&row, receipt, "fee");
    add_amount(&row, receipt, "burned");
    add_field(&row, receipt, "gas_used");
    add_field(&row, tx, "to");
    add_field(&row, tx, "asset");
    add_amount(&row, tx, "amount");
    add(&row, text_of(json_object_get(tx, "memo")));
    add_field(&row, tx, "contract");
    add_json(&row, tx);
    add_json(&row, json_object_get(event, "run"));
    return store(db,
                 "INSERT INTO transactions (height, tx_index, id, kind, "
                 "sender, nonce, code, fee, burned, gas_used, recipient, "
                 "asset, amount, memo, contract, body, run) "
                 "VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, "
                 "$13, $14, $15, $16, $17)",
                 &row) &&
           store_history(db, event) && sql_store_events(db, event);
}

/* ---- balances and assets ------------------------------------------------- */

static int store_balance(struct sql_database *db, const json_t *event,
                         const json_t *balance)
{
    const char *units = text_of(json_object_get(balance, "units"));
    struct row row = {0};

    if (units == NULL || strlen(units) > UNITS_DIGITS) {
        return sql_fail(db, "the node sent a malformed balance");
    }
    add_field(&row, balance, "address");
    add_field(&row, balance, "asset");
    if (strcmp(units, "0") == 0) {
        return store(
            db, "DELETE FROM balances WHERE address = $1 AND asset = $2", &row);
    }
    add_amount(&row, balance, "amount");
    add_units(&row, units);
    add_field(&row, event, "height");
    return store(db,
                 "INSERT INTO balances (address, asset, amount, units, height) "
                 "VALUES ($1, $2, $3, $4, $5) ON CONFLICT (address, asset) "
                 "DO UPDATE SET amount = excluded.amount, "
                 "units = excluded.units, height = excluded.height",
                 &row);
}

static int store_asset(struct sql_database *db, const json_t *event,
                       const json_t *asset)
{
    struct row row = {0};

    add_field(&row, asset, "id");
    add_field(&row, asset, "symbol");
    add_field(&row, asset, "name");
    add_field(&row, asset, "decimals");
    add_field(&row, asset, "issuer");
    add_amount(&row, asset, "supply");
    add_amount(&row, asset, "supply_max");
    add_field(&row, event, "height");
    return store(db,
                 "INSERT INTO assets (id, symbol, name, decimals, issuer, "
                 "supply, supply_max, height) "
                 "VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT (id) "
                 "DO UPDATE SET supply = excluded.supply, "
                 "height = excluded.height",
                 &row);
}

int sql_store_balances(struct sql_database *db, const json_t *event)
{
    const json_t *balances = json_object_get(event, "balances");
    const json_t *assets = json_object_get(event, "assets");
    int ok = 1;

    for (size_t i = 0; ok && i < json_array_size(balances); i++) {
        ok = store_balance(db, event, json_array_get(balances, i));
    }
    for (size_t i = 0; ok && i < json_array_size(assets); i++) {
        ok = store_asset(db, event, json_array_get(assets, i));
    }
    return ok;
}
