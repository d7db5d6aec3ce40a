/* SPDX-License-Identifier: Apache-2.0
 *
 * retention.c - see retention.h.
 *
 * Below the first height of the postings, each account has at most one opening
 * posting for each asset. A step rewrites only those of the accounts that its
 * blocks have paid or charged, so its cost does not grow with the accounts.
 */
#include "retention.h"

#include "../common/schema.h"
#include "decimal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HEIGHT_SIZE 24
#define COUNT_DIGITS_MAX 10u
#define UNITS_DIGITS 39u

int sql_retention_parse(const char *text, struct sql_retention *out)
{
    static const struct {
        const char *name;
        uint64_t ms;
    } units[] = {{"blocks", 0},
                 {"s", 1000},
                 {"m", 60000},
                 {"h", 3600000},
                 {"d", 86400000}};
    const size_t digits = strspn(text, "0123456789");
    const char *unit = text + digits + strspn(text + digits, " ");
    const uint64_t count =
        digits > 0 && digits <= COUNT_DIGITS_MAX ? strtoull(text, NULL, 10) : 0;

    *out = (struct sql_retention){0};
    for (size_t i = 0; count > 0 && i < sizeof units / sizeof units[0]; i++) {
        if (strcmp(unit, units[i].name) == 0) {
            out->age_ms = count * units[i].ms;
            out->blocks = units[i].ms == 0 ? count : 0;
            return 1;
        }
    }
    return strcmp(text, "all") == 0;
}

static const char *text_of(uint64_t number, char out[HEIGHT_SIZE])
{
    (void)snprintf(out, HEIGHT_SIZE, "%" PRIu64, number);
    return out;
}

/* ---- opening balances ---------------------------------------------------- */

/* One side of a deleted posting, or the sum of those of one account. */
struct entry {
    char account[SQL_VALUE_SIZE];
    char asset[65];
    struct sql_decimal amount, units;
};

struct entries {
    struct entry *items;
    size_t count, room;
    const char *flaw;
};

static int compare_entries(const void *first, const void *second)
{
    const struct entry *a = first;
    const struct entry *b = second;
    const int order = strcmp(a->account, b->account);

    return order != 0 ? order : strcmp(a->asset, b->asset);
}

/* Leaves one entry for each account and asset, in their order. */
static void merge(struct entries *list)
{
    size_t kept = 0;

    if (list->count == 0) {
        return;
    }
    qsort(list->items, list->count, sizeof *list->items, compare_entries);
    for (size_t i = 1; i < list->count; i++) {
        struct entry *sum = &list->items[kept];

        if (compare_entries(sum, &list->items[i]) == 0) {
            sql_decimal_merge(&sum->amount, &list->items[i].amount);
            sql_decimal_merge(&sum->units, &list->items[i].units);
        } else {
            list->items[++kept] = list->items[i];
        }
    }
    list->count = kept + 1;
}

static int make_room(struct entries *list)
{
    const size_t room = 2 * list->room + 64;
    struct entry *items;

    merge(list);
    if (2 * list->count < list->room) {
        return 1;
    }
    items = realloc(list->items, room * sizeof *items);
    if (items == NULL) {
        list->flaw = "out of memory";
        return 0;
    }
    list->items = items;
    list->room = room;
    return 1;
}

#define DELETED " RETURNING from_account, to_account, asset, amount, units"
enum { COLUMN_FROM, COLUMN_TO, COLUMN_ASSET, COLUMN_AMOUNT, COLUMN_UNITS };

static void add_entry(struct entries *list, const char *account, int sign,
                      const char *const row[SQL_COLUMNS_MAX])
{
    struct entry entry = {.account = ""};

    if (list->flaw != NULL || strcmp(account, "opening") == 0 ||
        (list->count == list->room && !make_room(list))) {
        return;
    }
    (void)snprintf(entry.account, sizeof entry.account, "%s", account);
    (void)snprintf(entry.asset, sizeof entry.asset, "%s", row[COLUMN_ASSET]);
    if (!sql_decimal_add(&entry.amount, row[COLUMN_AMOUNT], sign) ||
        !sql_decimal_add(&entry.units, row[COLUMN_UNITS], sign)) {
        list->flaw = "a stored posting has no valid amount; rebuild the index";
    }
    list->items[list->count++] = entry;
}

static void on_posting(void *ctx, const char *const row[SQL_COLUMNS_MAX])
{
    add_entry(ctx, row[COLUMN_FROM], -1, row);
    add_entry(ctx, row[COLUMN_TO], 1, row);
}

/* clang-format off */
#define IN_STEP " WHERE height >= $1 AND height < $2"
/* CROSS JOIN makes SQLite look up each account, and not scan all openings. */
#define DELETE_OPENINGS(side) \
    "DELETE FROM postings WHERE (height, posting_index) IN (" \
    "SELECT p.height, p.posting_index FROM (" \
    "SELECT from_account AS account, asset FROM postings" IN_STEP " UNION " \
    "SELECT to_account, asset FROM postings" IN_STEP ") t " \
    "CROSS JOIN postings p WHERE p." side " = t.account AND " \
    "p.asset = t.asset AND p.height < $1)" DELETED
/* clang-format on */

/* Only `supply`, and `escrow` after a late start, can be negative. */
static int insert_opening(struct sql_database *db, const struct entry *sum,
                          const char *height, const char *index)
{
    static const struct sql_insert into = {
        "INSERT INTO postings (height, posting_index, origin, reason, "
        "from_account, to_account, asset, amount, units)",
        "iitttttnn", ""};
    char amount[SQL_DECIMAL_SIZE];
    char units[SQL_DECIMAL_SIZE];
    const int sign = sql_decimal_format(&sum->units, UNITS_DIGITS, units);
    const char *const values[] = {height,
                                  index,
                                  "opening",
                                  "opening",
                                  sign > 0 ? "opening" : sum->account,
                                  sign > 0 ? sum->account : "opening",
                                  sum->asset,
                                  amount,
                                  units};

    (void)sql_decimal_format(&sum->amount, 1, amount);
    return sign == 0 || sql_insert(db, &into, values);
}

static int fold_postings(struct sql_database *db, uint64_t first, uint64_t end)
{
    static const char *const deletions[] = {
        DELETE_OPENINGS("to_account"), DELETE_OPENINGS("from_account"),
        ("DELETE FROM postings" IN_STEP DELETED)};
    char texts[4][HEIGHT_SIZE];
    const char *const range[] = {text_of(first, texts[0]),
                                 text_of(end, texts[1])};
    struct entries list = {0};
    const struct sql_reader reader = {on_posting, &list};
    int ok = 1;

    for (size_t i = 0; ok && i < sizeof deletions / sizeof deletions[0]; i++) {
        ok = sql_select(db, deletions[i], range, 2, &reader) &&
             (list.flaw == NULL || sql_fail(db, "%s", list.flaw));
    }
    merge(&list);
    for (size_t i = 0; ok && i < list.count; i++) {
        ok = insert_opening(db, &list.items[i], text_of(end - 1, texts[2]),
                            text_of(i, texts[3]));
    }
    free(list.items);
    return ok && SQL_RUN(db, "UPDATE indexed_postings SET first_height = $1",
                         range[1]);
}

/* ---- one step ------------------------------------------------------------ */

/* The explorer's list of contracts needs the deployments and their blocks. */
static int delete_blocks(struct sql_database *db, uint64_t first, uint64_t end)
{
#define WITHOUT_DEPLOYMENT                                                     \
    " AND height NOT IN (SELECT height FROM transactions" IN_STEP ")"
    static const char *const deletions[] = {
        ("DELETE FROM transactions" IN_STEP " AND NOT (" SQL_IS_DEPLOYMENT ")"),
        ("DELETE FROM history" IN_STEP),
        ("DELETE FROM events" IN_STEP),
        ("DELETE FROM storage_changes" IN_STEP),
        ("DELETE FROM blocks" IN_STEP WITHOUT_DEPLOYMENT),
        ("DELETE FROM totals" IN_STEP WITHOUT_DEPLOYMENT)};
    char texts[2][HEIGHT_SIZE];
    const char *const range[] = {text_of(first, texts[0]),
                                 text_of(end, texts[1])};
    int ok = sql_run(db, SQL_CREATE_HISTORY_BY_HEIGHT, NULL, 0);

    for (size_t i = 0; ok && i < sizeof deletions / sizeof deletions[0]; i++) {
        ok = sql_run(db, deletions[i], range, 2);
    }
    return ok &&
           SQL_RUN(db,
                   "UPDATE indexed_storage SET first_height = $1 "
                   "WHERE first_height < $1",
                   range[1]) &&
           SQL_RUN(db,
                   "UPDATE indexed_blocks SET first_height = $1 "
                   "WHERE first_height < $1",
                   range[1]);
}

/* Leaves *out alone if the query finds no row. */
static int find_height(struct sql_database *db, const char *statement,
                       uint64_t param, uint64_t *out)
{
    char text[HEIGHT_SIZE];
    char value[SQL_VALUE_SIZE];
    const int ok = sql_query_with(db, statement, text_of(param, text), value);

    if (ok && value[0] != '\0') {
        *out = strtoull(value, NULL, 10);
    }
    return ok;
}

static int find_oldest_kept(struct sql_database *db,
                            const struct sql_retention *retention,
                            uint64_t next_height, uint64_t *out)
{
    *out = retention->blocks > 0 && next_height > retention->blocks
               ? next_height - retention->blocks
               : 0;
    return retention->age_ms == 0 ||
           find_height(db,
                       "SELECT height FROM blocks WHERE time_ms >= "
                       "(SELECT max(time_ms) FROM blocks) - CAST($1 AS BIGINT) "
                       "ORDER BY time_ms LIMIT 1",
                       retention->age_ms, out);
}

/* Lowers *end so that the step stays short. It takes at least one block. */
static int limit_step(struct sql_database *db, uint64_t first, uint64_t *end)
{
#define END_AFTER(rows, table)                                                 \
    ("SELECT height + 1 FROM " table " WHERE height >= $1 "                    \
     "ORDER BY height LIMIT 1 OFFSET " rows)
    static const char *const limits[] = {
        END_AFTER("2000", "blocks"), END_AFTER("2000", "transactions"),
        END_AFTER("8000", "postings"), END_AFTER("8000", "storage_changes")};

    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++) {
        uint64_t limit = *end;

        if (!find_height(db, limits[i], first, &limit)) {
            return 0;
        }
        *end = limit < *end ? limit : *end;
    }
    return 1;
}

int sql_retention_step(struct sql_database *db,
                       const struct sql_retention *retention,
                       const struct sql_position *at, int *has_more)
{
    uint64_t first_block;
    uint64_t first_posted;
    uint64_t first;
    uint64_t kept;
    uint64_t end;

    *has_more = 0;
    if (!sql_read_height(db, "SELECT first_height FROM indexed_blocks",
                         &first_block) ||
        !sql_read_height(db, "SELECT first_height FROM indexed_postings",
                         &first_posted) ||
        !find_oldest_kept(db, retention, at->next_height, &kept)) {
        return 0;
    }
    first_posted = at->has_postings ? first_posted : UINT64_MAX;
    first = first_posted < first_block ? first_posted : first_block;
    end = kept;
    if (first >= kept) {
        return 1;
    }
    if (!limit_step(db, first, &end) ||
        (first_posted < end && !fold_postings(db, first_posted, end))) {
        return 0;
    }
    *has_more = end < kept;
    return delete_blocks(db, first, end);
}
