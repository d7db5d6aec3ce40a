/* SPDX-License-Identifier: Apache-2.0
 *
 * schema.h - the tables, which ../sql/README.md describes column by column.
 */
#ifndef SERVICE_COMMON_SCHEMA_H
#define SERVICE_COMMON_SCHEMA_H

/* It changes whenever a database of the previous version cannot be continued.
 */
#define SQL_SCHEMA_VERSION "2"

/* This table is the same in all versions. Its constraint lets an operator move
 * the position back, but not forward. */
#define SQL_CREATE_POSITION                                                    \
    "CREATE TABLE IF NOT EXISTS indexed_chain ("                               \
    "schema_version INTEGER NOT NULL PRIMARY KEY, id TEXT NOT NULL, "          \
    "name TEXT NOT NULL, next_height BIGINT NOT NULL, "                        \
    "stored_height BIGINT NOT NULL, CONSTRAINT next_height_only_moves_back "   \
    "CHECK (next_height BETWEEN 0 AND stored_height + 1))"

/* The successful deployments among the transactions. A quote in a user's text
 * is escaped in `body`, so it cannot match. */
#define SQL_IS_DEPLOYMENT                                                      \
    "contract IS NOT NULL AND code = 'done' AND "                              \
    "(body LIKE '%\"act\":\"deploy\"%' OR body LIKE '%\"act\":\"publish\"%')"

/* The other statements. AMOUNT is a type that keeps every digit, KEY is text
 * that compares by bytes, and CLUSTERED stores a table in its primary key.
 * Transactions have no index by id: its random keys would rewrite a page for
 * each row, and the node has one. */
#define SQL_SCHEMA(AMOUNT, KEY, CLUSTERED)                                     \
    ("CREATE TABLE blocks (height BIGINT PRIMARY KEY, id " KEY " NOT NULL, "   \
     "time_ms BIGINT NOT NULL, epoch BIGINT NOT NULL, "                        \
     "proposer " KEY " NOT NULL, tx_count INTEGER NOT NULL, "                  \
     "header TEXT NOT NULL)"),                                                 \
        "CREATE INDEX blocks_by_id ON blocks (id)",                            \
        "CREATE INDEX blocks_by_time ON blocks (time_ms)",                     \
        ("CREATE TABLE transactions (height BIGINT NOT NULL, "                 \
         "tx_index INTEGER NOT NULL, id " KEY " NOT NULL, "                    \
         "kind " KEY " NOT NULL, sender " KEY " NOT NULL, "                    \
         "nonce BIGINT NOT NULL, code TEXT NOT NULL, "                         \
         "fee " AMOUNT " NOT NULL, burned " AMOUNT " NOT NULL, "               \
         "gas_used BIGINT, recipient " KEY ", asset " KEY ", "                 \
         "amount " AMOUNT ", memo TEXT, contract " KEY ", "                    \
         "body TEXT NOT NULL, run TEXT, PRIMARY KEY (height, tx_index))"),     \
        ("CREATE INDEX transactions_by_kind "                                  \
         "ON transactions (kind, height, tx_index)"),                          \
        ("CREATE INDEX deployments ON transactions (height, tx_index) "        \
         "WHERE " SQL_IS_DEPLOYMENT),                                          \
        ("CREATE TABLE history (subject " KEY " NOT NULL, "                    \
         "height BIGINT NOT NULL, tx_index INTEGER NOT NULL, "                 \
         "PRIMARY KEY (subject, height, tx_index))" CLUSTERED),                \
        ("CREATE TABLE events (height BIGINT NOT NULL, "                       \
         "tx_index INTEGER NOT NULL, event_index INTEGER NOT NULL, "           \
         "contract " KEY " NOT NULL, name " KEY ", fields TEXT, "              \
         "topics TEXT NOT NULL, data TEXT NOT NULL, "                          \
         "PRIMARY KEY (height, tx_index, event_index))"),                      \
        ("CREATE INDEX events_by_contract "                                    \
         "ON events (contract, height, tx_index, event_index)"),               \
        ("CREATE INDEX events_by_name "                                        \
         "ON events (name, contract, height, tx_index, event_index)"),         \
        ("CREATE TABLE balances (address " KEY " NOT NULL, "                   \
         "asset " KEY " NOT NULL, amount " AMOUNT " NOT NULL, "                \
         "units " AMOUNT " NOT NULL, height BIGINT NOT NULL, "                 \
         "PRIMARY KEY (address, asset))" CLUSTERED),                           \
        "CREATE INDEX balances_by_asset ON balances (asset, units, address)",  \
        ("CREATE TABLE assets (id " KEY " PRIMARY KEY, symbol " KEY ", "       \
         "name " KEY ", decimals INTEGER NOT NULL, issuer " KEY ", "           \
         "supply " AMOUNT ", supply_max " AMOUNT " NOT NULL, "                 \
         "height BIGINT NOT NULL)"),                                           \
        "CREATE INDEX assets_by_symbol ON assets (lower(symbol), id)",         \
        "CREATE INDEX assets_by_name ON assets (lower(name), id)",             \
        ("CREATE TABLE totals (height BIGINT PRIMARY KEY, "                    \
         "transactions BIGINT NOT NULL, fees DOUBLE PRECISION NOT NULL, "      \
         "burned " AMOUNT " NOT NULL, emitted " AMOUNT " NOT NULL)"),          \
        NULL

/* The postings have a position of their own, because a database of release
 * 0.2.0 gets them later than its other rows. That release can still continue
 * the database, so they need no new schema version. */
#define SQL_CREATE_POSTINGS_POSITION                                           \
    "CREATE TABLE IF NOT EXISTS indexed_postings ("                            \
    "first_height BIGINT NOT NULL PRIMARY KEY, next_height BIGINT, "           \
    "rebuilt_height BIGINT NOT NULL)"

/* A database of release 0.2.0 gets this table when the plugin opens it. */
#define SQL_CREATE_ASSET_LABELS                                                \
    "CREATE TABLE IF NOT EXISTS asset_labels (asset TEXT PRIMARY KEY, "        \
    "label TEXT NOT NULL, origin_chain TEXT, origin_name TEXT, "               \
    "height BIGINT NOT NULL)"

/* Where the retained blocks begin, and the newest block that the database has
 * ever held. A database of release 0.2.0 gets this table too. */
#define SQL_CREATE_BLOCKS_POSITION                                             \
    "CREATE TABLE IF NOT EXISTS indexed_blocks ("                              \
    "first_height BIGINT NOT NULL PRIMARY KEY, "                               \
    "newest_height BIGINT NOT NULL, newest_id TEXT NOT NULL)"

/* The changes of contracts' storage are complete from `first_height` to before
 * `next_height`. That falls behind while release 0.2.0 writes the database. */
#define SQL_CREATE_STORAGE_POSITION                                            \
    "CREATE TABLE IF NOT EXISTS indexed_storage ("                             \
    "first_height BIGINT NOT NULL PRIMARY KEY, next_height BIGINT NOT NULL)"

#define SQL_STORAGE_SCHEMA                                                     \
    ("CREATE TABLE storage_changes (entry TEXT NOT NULL, "                     \
     "height BIGINT NOT NULL, contract TEXT NOT NULL, key_hex TEXT NOT NULL, " \
     "origin TEXT NOT NULL, tx_index INTEGER, value TEXT, value_hex TEXT, "    \
     "PRIMARY KEY (entry, height))"),                                          \
        "CREATE INDEX storage_changes_by_height ON storage_changes (height)",  \
        "INSERT INTO indexed_storage VALUES (0, 0)", NULL

/* Only a database with a retention needs it. */
#define SQL_CREATE_HISTORY_BY_HEIGHT                                           \
    "CREATE INDEX IF NOT EXISTS history_by_height ON history (height)"

#define SQL_ENTRIES(account, counterparty, sign)                               \
    "SELECT " account " AS account, asset, height, posting_index, origin, "    \
    "tx_index, reason, reference, reference_hex, " counterparty                \
    " AS counterparty, " sign "amount AS amount, " sign "units AS units "      \
    "FROM postings"
#define SQL_CREDITS SQL_ENTRIES("to_account", "from_account", "")
#define SQL_DEBITS(MINUS) SQL_ENTRIES("from_account", "to_account", MINUS)

/* MINUS, written before an AMOUNT, negates it without rounding. */
#define SQL_POSTINGS_SCHEMA(AMOUNT, KEY, MINUS)                                \
    ("CREATE TABLE postings (height BIGINT NOT NULL, "                         \
     "posting_index INTEGER NOT NULL, origin TEXT NOT NULL, "                  \
     "tx_index INTEGER, reason TEXT NOT NULL, reference TEXT, "                \
     "reference_hex TEXT, from_account " KEY " NOT NULL, "                     \
     "to_account " KEY " NOT NULL, asset " KEY " NOT NULL, "                   \
     "amount " AMOUNT " NOT NULL, units " AMOUNT " NOT NULL, "                 \
     "PRIMARY KEY (height, posting_index))"),                                  \
        ("CREATE INDEX postings_by_payer "                                     \
         "ON postings (from_account, asset, height, posting_index)"),          \
        ("CREATE INDEX postings_by_payee "                                     \
         "ON postings (to_account, asset, height, posting_index)"),            \
        ("CREATE VIEW account_entries AS " SQL_CREDITS                         \
         " UNION ALL " SQL_DEBITS(MINUS)),                                     \
        "INSERT INTO indexed_postings VALUES (0, NULL, 0)", NULL

#endif
