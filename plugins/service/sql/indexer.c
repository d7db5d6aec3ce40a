/* SPDX-License-Identifier: Apache-2.0
 *
 * indexer.c - see indexer.h.
 *
 * The database alone knows the position. Each transaction locks and checks it,
 * adds whole blocks, and commits the new position with them. Any doubt has one
 * cure: roll back, ask the node for a new subscription, and read the position
 * again when its "start" event arrives.
 */
#include "indexer.h"

#include "rows.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define IDLE_MS 500u  /* without events, before the position is checked */
#define BATCH_MS 500u /* of one transaction while the index catches up */
#define RETRY_MIN_MS 100u
#define RETRY_MAX_MS 5000u

static uint64_t number_at(const json_t *object, const char *key)
{
    return (uint64_t)json_integer_value(json_object_get(object, key));
}

static const char *text_at(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return text == NULL ? "" : text;
}

/* Ignores all events until the next "start". */
static void stop_following(struct sql_indexer *x)
{
    if (x->is_in_transaction) {
        sql_close(&x->db);
    }
    x->is_following = x->is_in_transaction = x->is_in_block = 0;
    x->block_txs = x->uncommitted_txs = 0;
}

static void resubscribe(struct sql_indexer *x, uint64_t height)
{
    stop_following(x);
    x->worker.feed->seek(x->worker.feed, height);
}

static void update_gauges(const struct sql_indexer *x)
{
    const uint64_t next = x->position.next_height;

    sv_worker_set(&x->worker, x->metric_height, next > 0 ? next - 1 : 0);
    sv_worker_set(&x->worker, x->metric_lag,
                  x->tip_height >= next ? x->tip_height + 1 - next : 0);
}

/* ---- transactions -------------------------------------------------------- */

/* Stops following if an operator or another node has moved the position. */
static int begin(struct sql_indexer *x)
{
    uint64_t stored = 0;

    x->is_in_transaction = 1;
    x->began_ms = sv_now_ms();
    if (!sql_position_begin(&x->db, &stored)) {
        return 0;
    }
    if (stored != x->position.next_height) {
        resubscribe(x, stored);
    }
    return 1;
}

static int commit(struct sql_indexer *x)
{
    if (!sql_position_commit(&x->db, x->position.next_height)) {
        return 0;
    }
    sv_worker_add(&x->worker, x->metric_transactions, x->uncommitted_txs);
    x->is_in_transaction = 0;
    x->uncommitted_txs = 0;
    update_gauges(x);
    sv_worker_succeed(&x->worker);
    return 1;
}

/* ---- events -------------------------------------------------------------- */

static int on_start(struct sql_indexer *x, const json_t *data)
{
    const uint64_t oldest = number_at(data, "first_height");

    stop_following(x);
    if ((x->db.connection == NULL && !x->db.driver->open(&x->db)) ||
        !sql_position_load(&x->db, text_at(data, "chain_id"),
                           text_at(data, "chain"), &x->position)) {
        return 0;
    }
    if (x->position.next_height < oldest) {
        return sql_fail(&x->db,
                        "the index needs block %" PRIu64 ", but this node "
                        "started from a snapshot and can index from %" PRIu64
                        "; use a node that has all blocks",
                        x->position.next_height, oldest);
    }
    x->tip_height = number_at(data, "tip_height");
    update_gauges(x);
    if (number_at(data, "height") == x->position.next_height) {
        x->is_following = 1;
    } else {
        resubscribe(x, x->position.next_height);
    }
    return 1;
}

static int on_block(struct sql_indexer *x, const json_t *data, int is_stored)
{
    const json_t *header = json_object_get(data, "header");
    struct sql_position *at = &x->position;

    if (at->parent[0] != '\0' &&
        strcmp(at->parent, text_at(header, "parent")) != 0) {
        return sql_fail(&x->db,
                        "block %" PRIu64 " in the database is not the chain's; "
                        "configure an empty database",
                        at->next_height - 1);
    }
    if (number_at(header, "tx_count") != x->block_txs) {
        return sql_fail(&x->db, "the node sent block %" PRIu64 " incompletely",
                        at->next_height);
    }
    if (is_stored && !sql_store_block(&x->db, data)) {
        return 0;
    }
    (void)snprintf(at->parent, sizeof at->parent, "%s", text_at(header, "id"));
    at->next_height++;
    x->tip_height = number_at(data, "tip_height");
    x->is_in_block = 0;
    x->block_txs = 0;
    return (at->next_height <= x->tip_height &&
            sv_now_ms() - x->began_ms < BATCH_MS) ||
           commit(x);
}

static int on_part_of_block(struct sql_indexer *x, const char *name,
                            const json_t *data)
{
    const int is_stored = x->position.next_height >= x->first_height;

    if (!x->is_in_transaction && !begin(x)) {
        return 0;
    }
    if (!x->is_following) {
        return 1;
    }
    if (number_at(data, "height") != x->position.next_height) {
        return sql_fail(&x->db, "the node skipped block %" PRIu64,
                        x->position.next_height);
    }
    x->is_in_block = 1;
    if (strcmp(name, "block") == 0) {
        return on_block(x, data, is_stored);
    }
    if (strcmp(name, "balances") == 0) {
        return sql_store_balances(&x->db, data);
    }
    if (strcmp(name, "timer") == 0) {
        return !is_stored || sql_store_events(&x->db, data);
    }
    x->block_txs++;
    x->uncommitted_txs += (uint64_t)is_stored;
    return !is_stored || sql_store_transaction(&x->db, data);
}

static int is_wanted(const struct sql_indexer *x, const char *name)
{
    return strcmp(name, "start") == 0 ||
           (x->is_following &&
            (strcmp(name, "transaction") == 0 || strcmp(name, "block") == 0 ||
             strcmp(name, "balances") == 0 || strcmp(name, "timer") == 0 ||
             strcmp(name, "evicted") == 0));
}

static int on_event(struct sql_indexer *x, const struct sv_event *event)
{
    json_t *data = json_loadb(event->data, event->len, JSON_ALLOW_NUL, NULL);
    int ok;

    if (data == NULL) {
        ok = sql_fail(&x->db, "cannot parse the event %s", event->id);
    } else if (strcmp(event->name, "start") == 0) {
        ok = on_start(x, data);
    } else if (strcmp(event->name, "evicted") == 0) {
        ok = sql_fail(&x->db, "the node ended the subscription: %s",
                      text_at(data, "reason"));
    } else {
        ok = on_part_of_block(x, event->name, data);
    }
    json_decref(data);
    return ok;
}

/* An idle chain sends nothing that would reveal a lost connection, a lost
 * commit or a position that was moved back. */
static int on_idle(struct sql_indexer *x)
{
    uint64_t stored = 0;

    if (!x->is_following || x->is_in_block) {
        return 1;
    }
    if (x->is_in_transaction) {
        return commit(x);
    }
    if (!sql_position_peek(&x->db, &stored)) {
        return 0;
    }
    if (stored != x->position.next_height) {
        resubscribe(x, stored);
    } else if (stored > x->tip_height) {
        sv_worker_succeed(&x->worker);
    }
    return 1;
}

static void recover(struct sql_indexer *x)
{
    char message[SV_MESSAGE_SIZE + 16];

    (void)snprintf(message, sizeof message, "%s: %s", x->db.driver->name,
                   x->db.error);
    sv_worker_fail(&x->worker, message);
    sql_close(&x->db);
    sv_worker_back_off(&x->worker, RETRY_MIN_MS, RETRY_MAX_MS);
    resubscribe(x, x->position.next_height);
}

void *sql_indexer_run(void *indexer)
{
    struct sql_indexer *x = indexer;

    while (!sv_worker_is_stopping(&x->worker)) {
        struct sv_event *event = sv_worker_next(&x->worker, IDLE_MS);
        int ok;

        if (event == NULL) {
            ok = on_idle(x);
        } else {
            x->worker.feed->taken(x->worker.feed, event->number);
            ok = !is_wanted(x, event->name) || on_event(x, event);
        }
        free(event);
        if (!ok) {
            recover(x);
        }
    }
    sql_close(&x->db);
    return NULL;
}
