/* SPDX-License-Identifier: Apache-2.0
 *
 * indexer.h - the thread that writes whole blocks to the database.
 */
#ifndef SQL_INDEXER_H
#define SQL_INDEXER_H

#include "retention.h"
#include "rows.h"

struct sql_indexer {
    struct sv_worker worker;
    struct sql_database db;
    uint64_t first_height; /* of earlier blocks only the balances are stored */
    struct sql_retention retention;
    uint32_t metric_height, metric_lag, metric_transactions;

    /* The remaining members belong to the thread, and start as zero. */
    struct sql_position position; /* with the blocks that are not committed */
    int is_following;             /* the events continue that position */
    int is_volatile; /* the chain loses its blocks when the node stops */
    int is_alone;    /* the node is the only validator, and has no peer */
    int is_in_transaction, is_in_block;
    struct sql_rows rows;
    uint64_t began_ms;
    uint64_t durable_ms; /* the time of the last durable commit */
    uint64_t tip_height, tip_at_begin;
    uint64_t awaited_height, awaited_since_ms; /* a block that the node lacks */
    uint64_t prune_at_ms;
    int may_prune; /* some blocks may be beyond the retention */
    uint64_t block_txs, uncommitted_txs;
    uint64_t last_event; /* its number */
    size_t untold_bytes; /* of events that the node does not know are taken */
};

/* The function of the worker's thread; its argument is the indexer. It closes
 * the database before it returns. */
void *sql_indexer_run(void *indexer);

#endif
