/* SPDX-License-Identifier: Apache-2.0
 *
 * statements.c - see statements.h. The SQL is valid in SQLite and PostgreSQL.
 */
#include "statements.h"

#include "../common/schema.h"

#include <stddef.h>

static const char *const transaction_fields[] = {
    "j:height", "j:index",    "j:time_ms", "s:id",  "s:code", "s:fee",
    "s:burned", "j:gas_used", "j:tx",      "j:run", NULL};
static const char *const event_fields[] = {
    "j:height", "j:index",  "j:event_index", "j:time_ms", "s:tx", "s:contract",
    "s:name",   "j:fields", "j:topics",      "s:data",    NULL};
static const char *const contract_fields[] = {
    "s:address", "s:deployer", "j:height", "j:time_ms", "s:tx", NULL};
static const char *const change_fields[] = {
    "j:height", "j:time_ms",   "s:origin",  "j:index", "s:tx",
    "j:value",  "s:value_hex", "j:deleted", NULL};
static const char *const holder_fields[] = {"s:address", "s:amount", NULL};
static const char *const asset_fields[] = {
    "s:id",     "s:symbol", "s:name",       "j:decimals",
    "s:issuer", "s:supply", "s:supply_max", NULL};
static const char *const series_fields[] = {
    "j:height",  "j:time_ms", "j:transactions", "j:fees", "j:burned",
    "j:emitted", NULL};

/* clang-format off */

/* Subqueries leave the planner no join order to get wrong. */
#define TIME_OF(row) "(SELECT time_ms FROM blocks WHERE height = " row ".height)"

#define TRANSACTIONS(source) \
    "SELECT t.height, t.tx_index, " TIME_OF("t") ", id, code, fee, burned, " \
    "gas_used, body, run, t.height || '.' || t.tx_index FROM " source
#define NEWEST(height, index, rows) \
    "(height, tx_index) < (" height ", " index ") " \
    "ORDER BY height DESC, tx_index DESC LIMIT " rows

#define EVENTS(filter, cursor, rows) \
    "SELECT height, tx_index, event_index, " TIME_OF("e") ", " \
    "(SELECT id FROM transactions " \
    "WHERE height = e.height AND tx_index = e.tx_index), " \
    "contract, name, fields, topics, data, " \
    "height || '.' || tx_index || '.' || event_index FROM events e " \
    "WHERE " filter "(height, tx_index, event_index) < (" cursor ") " \
    "ORDER BY height DESC, tx_index DESC, event_index DESC LIMIT " rows

/* Text comes last in a cursor, because it may contain the separator. */
#define ASSETS(key, filter, id, start, rows) \
    "SELECT id, symbol, name, decimals, issuer, supply, supply_max, " \
    "id || '.' || " key " FROM assets WHERE " filter \
    "(id > " id " OR " key " > " start ") AND " key " >= " start " " \
    "ORDER BY " key ", id LIMIT " rows
#define LAST_CHARACTER "'\xf4\x8f\xbf\xbf'"
#define ASSETS_BY(key) \
    ASSETS(key, key " < ($1 || " LAST_CHARACTER ") AND ", "$2", \
           "coalesce(nullif($3, ''), $1)", "$4")

/* The genesis block may be dated long before the chain began to run. */
#define SERIES \
    "WITH RECURSIVE ends AS (SELECT CAST($1 AS BIGINT) AS wanted, " \
    "CAST($2 AS BIGINT) AS steps, " \
    "(SELECT max(time_ms) FROM blocks) AS last, " \
    "(SELECT time_ms FROM blocks WHERE height > 0 ORDER BY height LIMIT 1) " \
    "AS first), " \
    "points (n) AS (SELECT 0 UNION ALL " \
    "SELECT n + 1 FROM points, ends WHERE n < steps), " \
    "chosen AS (SELECT DISTINCT (SELECT height FROM blocks WHERE time_ms <= " \
    "last - CASE WHEN wanted < last - first THEN wanted " \
    "ELSE coalesce(last - first, 0) END * n / steps " \
    "ORDER BY time_ms DESC LIMIT 1) AS height FROM points, ends) " \
    "SELECT t.height, " TIME_OF("t") ", transactions, fees, " \
    "CAST(burned AS DOUBLE PRECISION), CAST(emitted AS DOUBLE PRECISION) " \
    "FROM totals t WHERE height IN (SELECT height FROM chosen) ORDER BY height"

const struct web_statement web_statements[] = {
    {"transactions", {NULL}, "hi", transaction_fields,
     TRANSACTIONS("transactions t WHERE ") NEWEST("$1", "$2", "$3")},
    {"transactions", {"t:kind"}, "hi", transaction_fields,
     TRANSACTIONS("transactions t WHERE kind = $1 AND ")
     NEWEST("$2", "$3", "$4")},
    {"transactions", {"t:subject"}, "hi", transaction_fields,
     TRANSACTIONS("(SELECT height, tx_index FROM history "
                  "WHERE subject = $1 AND " NEWEST("$2", "$3", "$4") ") h ")
     "CROSS JOIN transactions t "
     "WHERE t.height = h.height AND t.tx_index = h.tx_index "
     "ORDER BY h.height DESC, h.tx_index DESC"},
    {"events", {NULL}, "hii", event_fields, EVENTS("", "$1, $2, $3", "$4")},
    {"events", {"t:contract"}, "hii", event_fields,
     EVENTS("contract = $1 AND ", "$2, $3, $4", "$5")},
    {"events", {"t:contract", "t:name"}, "hii", event_fields,
     EVENTS("contract = $1 AND name = $2 AND ", "$3, $4, $5", "$6")},
    {"contracts", {NULL}, "hi", contract_fields,
     "SELECT contract, sender, height, " TIME_OF("t") ", id, "
     "height || '.' || tx_index FROM transactions t "
     "WHERE " SQL_IS_DEPLOYMENT " AND " NEWEST("$1", "$2", "$3")},
    {"changes", {"t:entry"}, "h", change_fields,
     "SELECT height, " TIME_OF("c") ", origin, tx_index, "
     "(SELECT id FROM transactions "
     "WHERE height = c.height AND tx_index = c.tx_index), value, value_hex, "
     "CASE WHEN value IS NULL AND value_hex IS NULL THEN 'true' "
     "ELSE 'false' END, height FROM storage_changes c "
     "WHERE entry = $1 AND height < $2 ORDER BY height DESC LIMIT $3"},
    {"holders", {"t:asset"}, "ut", holder_fields,
     "SELECT address, amount, units || '.' || address FROM balances "
     "WHERE asset = $1 AND (units, address) < ($2, $3) "
     "ORDER BY units DESC, address DESC LIMIT $4"},
    {"assets", {NULL}, "tt", asset_fields,
     ASSETS("lower(symbol)", "", "$1", "$2", "$3")},
    {"assets", {"p:symbol"}, "tt", asset_fields, ASSETS_BY("lower(symbol)")},
    {"assets", {"p:name"}, "tt", asset_fields, ASSETS_BY("lower(name)")},
    {"assets", {"p:id"}, "tt", asset_fields, ASSETS_BY("id")},
    {"series", {"h:span_ms"}, "", series_fields, SERIES},
    {0}};

/* clang-format on */
