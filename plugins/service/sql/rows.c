/* SPDX-License-Identifier: Apache-2.0
 *
 * rows.c - see rows.h. A value that a database would refuse must not reach it,
 * because the index could then never pass that block. Such a column is NULL,
 * and the value remains in the row's JSON.
 */
#include "rows.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define NUMBER_SIZE 48
#define UNITS_DIGITS 39 /* of 2^128 */
#define KEY_MAX 256u /* bytes; PostgreSQL limits the size of an index entry */
#define BALANCES_MANY 20000u
#define ROW_ROOM 1280u

int sql_event_read(struct sql_json text, struct sql_event *out)
{
    struct sql_member m[] = {{.key = "height"},   {.key = "index"},
                             {.key = "tx"},       {.key = "receipt"},
                             {.key = "run"},      {.key = "subjects"},
                             {.key = "accounts"}, {.key = "header"}};
    const int ok = sql_json_pick(text, m, COUNT(m));

    *out = (struct sql_event){text,       m[0].value, m[1].value,
                              m[2].value, m[3].value, m[4].value,
                              m[5].value, m[6].value, m[7].value};
    return ok;
}

/* ---- one row ------------------------------------------------------------- */

/* The parameters of one statement, which it owns. Most fit into its room. */
struct row {
    char *values[SQL_INSERT_COLUMNS_MAX];
    char *allocated[SQL_INSERT_COLUMNS_MAX]; /* or NULL */
    int count;
    int is_out_of_memory;
    size_t used;
    char room[ROW_ROOM];
};

static void add(struct row *row, char *value)
{
    row->allocated[row->count] = value;
    row->values[row->count++] = value;
} /* NOLINT(clang-analyzer-unix.Malloc): empty() frees the values */

static void add_copy(struct row *row, const char *text, size_t len)
{
    char *copy = row->room + row->used;

    if (len >= sizeof row->room - row->used) {
        copy = strndup(text, len);
        row->is_out_of_memory |= copy == NULL;
        add(row, copy);
        return;
    }
    memcpy(copy, text, len);
    copy[len] = '\0'; /* NOLINT(clang-analyzer-unix.Malloc): as in add() */
    row->used += len + 1;
    row->allocated[row->count] = NULL;
    row->values[row->count++] = copy;
}

static void add_integer(struct row *row, uint64_t value)
{
    char text[NUMBER_SIZE];

    (void)snprintf(text, sizeof text, "%" PRIu64, value);
    add_copy(row, text, strlen(text));
}

static void add_json(struct row *row, struct sql_json value)
{
    if (value.len == 0) {
        add(row, NULL);
    } else {
        add_copy(row, value.text, value.len);
    }
}

static void add_text(struct row *row, struct sql_json value)
{
    struct sql_json text;

    if (sql_json_plain(value, &text)) {
        add_copy(row, text.text, text.len);
    } else {
        add(row, sql_json_text(value, &row->is_out_of_memory));
    }
}

static void add_text_if(struct row *row, struct sql_json value,
                        int (*is_valid)(const char *text))
{
    char **text = &row->values[row->count];

    add_text(row, value);
    if (*text != NULL && !is_valid(*text)) {
        *text = NULL;
    }
}

static int is_short(const char *text)
{
    return strlen(text) <= KEY_MAX;
}

/* A short string or an integer. */
static void add_scalar(struct row *row, struct sql_json value)
{
    add_text_if(row, value, is_short);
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

static void add_amount(struct row *row, struct sql_json value)
{
    add_text_if(row, value, is_decimal);
}

/* Leading zeros make SQLite's text sort as numbers do. */
static void add_units(struct row *row, struct sql_json quoted)
{
    char padded[UNITS_DIGITS];
    const size_t len = quoted.len - 2;

    if (quoted.len <= 2 || len > UNITS_DIGITS) {
        add(row, NULL); /* The table refuses it. */
        return;
    }
    memset(padded, '0', sizeof padded);
    memcpy(padded + sizeof padded - len, quoted.text + 1, len);
    add_copy(row, padded, sizeof padded);
}

/* A column that comes from a member of an object. */
struct field {
    const char *key;
    void (*add)(struct row *row, struct sql_json value);
};

static void add_fields(struct row *row, struct sql_json object,
                       const struct field *fields, size_t count)
{
    struct sql_member members[SQL_INSERT_COLUMNS_MAX];

    for (size_t i = 0; i < count; i++) {
        members[i].key = fields[i].key;
    }
    (void)sql_json_pick(object, members, count);
    for (size_t i = 0; i < count; i++) {
        fields[i].add(row, members[i].value);
    }
}

static void add_position(struct row *row, const struct sql_event *event)
{
    add_scalar(row, event->height);
    add_scalar(row, event->index);
}

static void empty(struct row *row)
{
    while (row->count > 0) {
        free(row->allocated[--row->count]);
    }
    row->used = 0;
}

static int is_whole(struct sql_database *db, const struct row *row)
{
    return !row->is_out_of_memory || sql_fail(db, "out of memory");
}

/* Both empty the row. */
static int run(struct sql_database *db, const char *statement, struct row *row)
{
    const int ok =
        is_whole(db, row) &&
        sql_run(db, statement, (const char *const *)row->values, row->count);

    empty(row);
    return ok;
}

static int insert(struct sql_database *db, const struct sql_insert *into,
                  struct row *row)
{
    const int ok = is_whole(db, row) &&
                   sql_insert(db, into, (const char *const *)row->values);

    empty(row);
    return ok;
}

/* ---- balances and assets ------------------------------------------------- */

#define BALANCE_KEY_SIZE 256

static void balance_key(struct sql_json address, struct sql_json asset,
                        char out[BALANCE_KEY_SIZE])
{
    (void)snprintf(out, BALANCE_KEY_SIZE, "%.*s%.*s", (int)address.len,
                   address.len == 0 ? "" : address.text, (int)asset.len,
                   asset.len == 0 ? "" : asset.text);
}

/* A change is the array [the balance's JSON, the height]. */
static struct sql_json balance_of(const json_t *change)
{
    const json_t *text = json_array_get(change, 0);

    return (struct sql_json){json_string_value(text), json_string_length(text)};
}

/* An account that several blocks of one commit change is written once. */
static int gather_balance(struct sql_rows *rows, struct sql_json height,
                          struct sql_json balance)
{
    struct sql_member owner[] = {{.key = "address"}, {.key = "asset"}};
    char key[BALANCE_KEY_SIZE];

    (void)sql_json_pick(balance, owner, COUNT(owner));
    balance_key(owner[0].value, owner[1].value, key);
    if (rows->balances == NULL) {
        rows->balances = json_object();
    }
    return json_object_set_new_nocheck(
               rows->balances, key,
               json_pack("[oI]",
                         json_stringn_nocheck(balance.text, balance.len),
                         (json_int_t)sql_json_number(height))) == 0 ||
           sql_fail(rows->db, "out of memory");
}

static int store_balance(struct sql_database *db, const json_t *change)
{
    static const struct sql_insert into = {
        "INSERT INTO balances (address, asset, amount, units, height)", "ttnni",
        "ON CONFLICT (address, asset) DO UPDATE SET amount = excluded.amount, "
        "units = excluded.units, height = excluded.height"};
    static const struct field fields[] = {{"address", add_scalar},
                                          {"asset", add_scalar},
                                          {"amount", add_amount},
                                          {"units", add_units}};
    const struct sql_json balance = balance_of(change);
    const struct sql_json units = sql_json_get(balance, "units");
    struct row row = {0};

    if (units.len == 3 && units.text[1] == '0') {
        add_fields(&row, balance, fields, 2);
        return run(db, "DELETE FROM balances WHERE address = $1 AND asset = $2",
                   &row);
    }
    add_fields(&row, balance, fields, COUNT(fields));
    add_integer(&row, (uint64_t)json_integer_value(json_array_get(change, 1)));
    return insert(db, &into, &row);
}

static int store_label(struct sql_database *db, struct sql_json height,
                       struct sql_json asset)
{
    static const struct field fields[] = {{"id", add_scalar},
                                          {"label", add_scalar},
                                          {"origin_chain", add_scalar},
                                          {"origin_name", add_scalar}};
    struct row row = {0};

    add_fields(&row, asset, fields, COUNT(fields));
    add_scalar(&row, height);
    return run(db,
               "INSERT INTO asset_labels (asset, label, origin_chain, "
               "origin_name, height) SELECT $1, $2, $3, $4, "
               "CAST($5 AS BIGINT) WHERE CAST($2 AS TEXT) IS NOT NULL "
               "ON CONFLICT (asset) DO UPDATE SET label = excluded.label, "
               "origin_chain = excluded.origin_chain, "
               "origin_name = excluded.origin_name, height = excluded.height",
               &row);
}

static int store_asset(struct sql_database *db, struct sql_json height,
                       struct sql_json asset)
{
    static const struct field fields[] = {
        {"id", add_scalar},        {"symbol", add_scalar},
        {"name", add_scalar},      {"decimals", add_scalar},
        {"issuer", add_scalar},    {"supply", add_amount},
        {"supply_max", add_amount}};
    struct row row = {0};

    add_fields(&row, asset, fields, COUNT(fields));
    add_scalar(&row, height);
    return run(db,
               "INSERT INTO assets (id, symbol, name, decimals, issuer, "
               "supply, supply_max, height) "
               "VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT (id) "
               "DO UPDATE SET symbol = excluded.symbol, "
               "issuer = excluded.issuer, "
               "supply = excluded.supply, height = excluded.height",
               &row) &&
           store_label(db, height, asset);
}

int sql_store_balances(struct sql_rows *rows, const struct sql_event *event)
{
    struct sql_member lists[] = {{.key = "balances"}, {.key = "assets"}};
    struct sql_json balance = {0};
    struct sql_json asset = {0};
    int ok = 1;

    (void)sql_json_pick(event->whole, lists, COUNT(lists));
    while (ok && sql_json_next(lists[0].value, &balance)) {
        ok = gather_balance(rows, event->height, balance);
    }
    while (ok && sql_json_next(lists[1].value, &asset)) {
        ok = store_asset(rows->db, event->height, asset);
    }
    return ok;
}

int sql_store_storage(struct sql_rows *rows, const struct sql_event *event)
{
    static const struct sql_insert into = {
        "INSERT INTO storage_changes (height, entry, contract, key_hex, "
        "origin, tx_index, value, value_hex)",
        "ittttitt", ""};
    static const struct field fields[] = {
        {"entry", add_scalar},  {"contract", add_scalar}, {"key_hex", add_text},
        {"origin", add_scalar}, {"index", add_scalar},    {"value", add_json},
        {"value_hex", add_text}};
    const struct sql_json list = sql_json_get(event->whole, "storage");
    struct sql_json item = {0};
    struct row row = {0};
    int ok = 1;

    rows->block_has_storage |= list.len > 0;
    while (ok && sql_json_next(list, &item)) {
        add_scalar(&row, event->height);
        add_fields(&row, item, fields, COUNT(fields));
        ok = insert(rows->db, &into, &row);
    }
    return ok;
}

/* The genesis state has no contracts. */
void sql_end_storage(struct sql_rows *rows, uint64_t height)
{
    if (!rows->block_has_storage && height > 0) {
        rows->storage_from = height + 1;
    }
    rows->block_has_storage = 0;
}

int sql_rows_are_many(const struct sql_rows *rows)
{
    return json_object_size(rows->balances) >= BALANCES_MANY;
}

int sql_rows_finish(struct sql_rows *rows)
{
    const char *key;
    const json_t *change;
    struct row row = {0};
    int ok = 1;

    if (rows->storage_from > 0) {
        add_integer(&row, rows->storage_from);
        ok =
            run(rows->db, "UPDATE indexed_storage SET first_height = $1", &row);
    }
    json_object_foreach (rows->balances, key, change) {
        ok = ok && store_balance(rows->db, change);
    }
    sql_rows_clear(rows);
    return ok;
}

void sql_rows_clear(struct sql_rows *rows)
{
    json_decref(rows->balances);
    *rows = (struct sql_rows){.db = rows->db};
}

/* ---- postings ------------------------------------------------------------ */

int sql_store_posting(struct sql_rows *rows, const struct sql_event *event)
{
    static const struct sql_insert into = {
        "INSERT INTO postings (height, tx_index, posting_index, origin, "
        "reason, "
        "reference, reference_hex, from_account, to_account, asset, amount, "
        "units)",
        "iiitttttttnn", ""};
    static const struct field fields[] = {
        {"number", add_scalar},      {"origin", add_scalar},
        {"reason", add_scalar},      {"reference", add_text},
        {"reference_hex", add_text}, {"from", add_scalar},
        {"to", add_scalar},          {"asset", add_scalar},
        {"amount", add_amount},      {"units", add_units}};
    struct row row = {0};

    add_position(&row, event);
    add_fields(&row, event->whole, fields, COUNT(fields));
    return insert(rows->db, &into, &row);
}

/* ---- blocks -------------------------------------------------------------- */

/* clang-format off */
#define PREVIOUS(column) \
    "(SELECT " column " FROM totals WHERE height = CAST($1 AS BIGINT) - 1)"

/* After a rewind the burn address has no row until its balance changes again. */
static const char insert_totals[] =
    "INSERT INTO totals (height, transactions, fees, burned, emitted) "
    "VALUES (CAST($1 AS BIGINT), "
    "coalesce(" PREVIOUS("transactions") ", 0) + $2, "
    "coalesce(" PREVIOUS("fees") ", 0) + $3, "
    "coalesce($4, "
        "(SELECT amount FROM balances WHERE address = $5 AND asset = $6), "
        PREVIOUS("burned") ", '0'), $7)";
/* clang-format on */

/* Running totals let a chart read one row for each point. */
static int store_totals(struct sql_rows *rows, const struct sql_event *event)
{
    struct sql_member m[] = {
        {.key = "burn_address"}, {.key = "token"}, {.key = "emitted"}};
    char key[BALANCE_KEY_SIZE];
    char fees[NUMBER_SIZE];
    struct row row = {0};

    (void)sql_json_pick(event->whole, m, COUNT(m));
    balance_key(m[0].value, m[1].value, key);
    (void)snprintf(fees, sizeof fees, "%.17g", rows->block_fees);
    add_scalar(&row, event->height);
    add_integer(&row, rows->block_txs);
    add_copy(&row, fees, strlen(fees));
    add_amount(&row,
               sql_json_get(balance_of(json_object_get(rows->balances, key)),
                            "amount"));
    add_scalar(&row, m[0].value);
    add_scalar(&row, m[1].value);
    add_amount(&row, m[2].value);
    rows->block_txs = 0;
    rows->block_fees = 0;
    return run(rows->db, insert_totals, &row);
}

int sql_store_block(struct sql_rows *rows, const struct sql_event *event)
{
    static const struct sql_insert into = {
        "INSERT INTO blocks (height, id, time_ms, epoch, proposer, tx_count, "
        "header)",
        "itiitit", ""};
    static const struct field fields[] = {
        {"height", add_scalar},   {"id", add_scalar},
        {"time_ms", add_scalar},  {"epoch", add_scalar},
        {"proposer", add_scalar}, {"tx_count", add_scalar}};
    struct row row = {0};

    add_fields(&row, event->header, fields, COUNT(fields));
    add_json(&row, event->header);
    /* NOLINTNEXTLINE(clang-analyzer-unix.Malloc): insert() empties the row */
    return insert(rows->db, &into, &row) && store_totals(rows, event);
}

/* ---- transactions -------------------------------------------------------- */

/* Does a subject before this item have the same text? All subjects count for an
 * item of another list. A transaction has few of them. */
static int is_repeated(struct sql_json subjects, struct sql_json subject)
{
    struct sql_json other = {0};

    while (sql_json_next(subjects, &other) && other.text != subject.text) {
        if (other.len == subject.len &&
            memcmp(other.text, subject.text, subject.len) == 0) {
            return 1;
        }
    }
    return 0;
}

/* A block that lacks only its postings has most of these rows already. */
static const struct sql_insert into_history = {
    "INSERT INTO history (height, tx_index, subject)", "iit",
    "ON CONFLICT DO NOTHING"};

static int store_history(struct sql_database *db, const struct sql_event *event,
                         struct sql_json list)
{
    struct sql_json subject = {0};
    struct row row = {0};
    int ok = 1;

    while (ok && sql_json_next(list, &subject)) {
        if (!is_repeated(event->subjects, subject)) {
            add_position(&row, event);
            add_scalar(&row, subject);
            ok = insert(db, &into_history, &row);
        }
    }
    return ok;
}

/* The prefix keeps a user's text out of the history of an address or asset. */
static int store_reference(struct sql_database *db,
                           const struct sql_event *event, struct sql_json value)
{
    struct row row = {0};
    char subject[KEY_MAX + 1];
    char *text = sql_json_text(value, &row.is_out_of_memory);
    const int len = text == NULL || text[0] == '\0'
                        ? 0
                        : snprintf(subject, sizeof subject, "ref:%s", text);

    free(text);
    if (len <= 0 || (size_t)len > KEY_MAX) {
        return is_whole(db, &row);
    }
    for (char *c = subject; *c != '\0'; c++) {
        *c = (char)(*c >= 'A' && *c <= 'Z' ? *c - 'A' + 'a' : *c);
    }
    add_position(&row, event);
    add_copy(&row, subject, (size_t)len);
    return insert(db, &into_history, &row);
}

/* Stores what people quote of a transaction or of an action. The same pass over
 * the text finds the actions of a compound transaction. */
static int store_references(struct sql_database *db,
                            const struct sql_event *event,
                            struct sql_json payload, struct sql_json *actions)
{
    struct sql_member m[] = {{.key = "memo"},
                             {.key = "reference"},
                             {.key = "terms"},
                             {.key = "actions"}};

    (void)sql_json_pick(payload, m, COUNT(m));
    *actions = m[3].value;
    return store_reference(db, event, m[0].value) &&
           store_reference(db, event, m[1].value) &&
           store_reference(db, event, sql_json_get(m[2].value, "reference"));
}

int sql_store_history(struct sql_rows *rows, const struct sql_event *event)
{
    struct sql_json actions = {0};
    struct sql_json item = {0};
    struct sql_json none;
    int ok = store_history(rows->db, event, event->subjects) &&
             store_history(rows->db, event, event->accounts) &&
             store_references(rows->db, event, event->tx, &actions);

    while (ok && sql_json_next(actions, &item)) {
        ok = store_references(rows->db, event, sql_json_get(item, "action"),
                              &none);
    }
    return ok;
}

int sql_store_events(struct sql_rows *rows, const struct sql_event *event)
{
    static const struct sql_insert into = {
        "INSERT INTO events (height, tx_index, event_index, contract, name, "
        "fields, topics, data)",
        "iiittttt", ""};
    static const struct field fields[] = {{"contract", add_scalar},
                                          {"name", add_scalar},
                                          {"fields", add_json},
                                          {"topics", add_json},
                                          {"data", add_text}};
    const struct sql_json list = sql_json_get(event->run, "events");
    struct sql_json item = {0};
    struct row row = {0};
    int ok = 1;

    for (uint64_t i = 0; ok && sql_json_next(list, &item); i++) {
        add_position(&row, event);
        add_integer(&row, i);
        add_fields(&row, item, fields, COUNT(fields));
        ok = insert(rows->db, &into, &row);
    }
    return ok;
}

int sql_store_transaction(struct sql_rows *rows, const struct sql_event *event)
{
    static const struct sql_insert into = {
        "INSERT INTO transactions (fee, burned, id, code, gas_used, height, "
        "tx_index, kind, sender, nonce, recipient, asset, amount, memo, "
        "contract, body, run)",
        "nnttiiittittntttt", ""};
    static const struct field of_receipt[] = {{"fee", add_amount},
                                              {"burned", add_amount},
                                              {"tx", add_scalar},
                                              {"code", add_scalar},
                                              {"gas_used", add_scalar}};
    static const struct field of_tx[] = {
        {"kind", add_scalar}, {"sender", add_scalar},  {"nonce", add_scalar},
        {"to", add_scalar},   {"asset", add_scalar},   {"amount", add_amount},
        {"memo", add_text},   {"contract", add_scalar}};
    struct row row = {0};

    add_fields(&row, event->receipt, of_receipt, COUNT(of_receipt));
    rows->block_txs++;
    rows->block_fees += row.values[0] == NULL ? 0 : strtod(row.values[0], NULL);
    add_position(&row, event);
    add_fields(&row, event->tx, of_tx, COUNT(of_tx));
    add_json(&row, event->tx);
    add_json(&row, event->run);
    /* NOLINTNEXTLINE(clang-analyzer-unix.Malloc): insert() frees the values */
    return insert(rows->db, &into, &row) && sql_store_history(rows, event) &&
           sql_store_events(rows, event);
}
