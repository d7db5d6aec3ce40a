/* SPDX-License-Identifier: Apache-2.0
 *
 * indexer.c - see indexer.h.
 *
 * The database alone knows the position. Each transaction locks and checks it,
 * adds whole blocks, and commits the new position with them. Any doubt has one
 * cure: roll back, ask the node for a new subscription, and read the position
 * again when its "start" event arrives.
 *
 * Blocks that release 0.2.0 has written are read once more, and get only their
 * postings and history. No row is deleted for that, so queries keep working.
 */
#include "indexer.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define IDLE_MS 500u /* without events, before the position is checked */
#define BATCH_MS 500u
#define BATCH_MAX_MS 3000u
#define BUSY_TXS 64u   /* from so many on, a commit waits for further blocks */
#define LINGER_MS 100u /* for the next of those */
#define TELL_BYTES 262144u /* of events, before the node is asked for more */
#define AHEAD_MS 10000u    /* for which the node may lack a stored block */
#define PRUNE_MS 1000u     /* of pruning at most, and of the pause after it */
#define DURABLE_MS 1000u   /* between commits that wait for the disk */
#define RETRY_MIN_MS 100u
#define RETRY_MAX_MS 5000u

static uint64_t number_at(struct sql_json object, const char *key)
{
    return sql_json_number(sql_json_get(object, key));
}

/* For ids, names and the node's own words, which need no escape. */
static const char *text_at(struct sql_json object, const char *key,
                           char out[SQL_VALUE_SIZE])
{
    const struct sql_json quoted = sql_json_get(object, key);

    out[0] = '\0';
    if (quoted.len > 2) {
        (void)snprintf(out, SQL_VALUE_SIZE, "%.*s", (int)quoted.len - 2,
                       quoted.text + 1);
    }
    return out;
}

/* Ignores all events until the next "start". */
static void stop_following(struct sql_indexer *x)
{
    if (x->is_in_transaction) {
        sql_close(&x->db);
    }
    x->is_following = x->is_in_transaction = x->is_in_block = 0;
    x->block_txs = x->uncommitted_txs = 0;
    sql_rows_clear(&x->rows);
}

static void resubscribe(struct sql_indexer *x, uint64_t height)
{
    stop_following(x);
    x->worker.feed->seek(x->worker.feed, height);
}

/* Follows each commit. The node may prune below a position that it is told. */
static void publish_position(struct sql_indexer *x)
{
    const struct vt_sv_feed *feed = x->worker.feed;
    const uint64_t next = x->position.next_height;
    const uint64_t written = x->position.written_height;

    if (x->db.is_durable) {
        x->durable_ms = sv_now_ms();
        if (VT_HAS(struct vt_sv_feed, feed, stored)) {
            feed->stored(feed, next);
        }
    }
    sv_worker_set(&x->worker, x->metric_height, written > 0 ? written - 1 : 0);
    sv_worker_set(&x->worker, x->metric_lag,
                  x->tip_height >= next ? x->tip_height + 1 - next : 0);
}

static int is_position(const struct sql_indexer *x,
                       const struct sql_position *stored)
{
    return stored->next_height == x->position.next_height &&
           stored->written_height == x->position.written_height &&
           stored->has_postings == x->position.has_postings;
}

static int lacks_only_postings(const struct sql_position *at)
{
    return at->next_height < at->written_height;
}

/* ---- transactions -------------------------------------------------------- */

/* Stops following if an operator or another node has moved the position. */
static int begin(struct sql_indexer *x)
{
    const uint64_t now_ms = sv_now_ms();
    const int is_durable = x->position.next_height < x->tip_height ||
                           now_ms - x->durable_ms >= DURABLE_MS;
    struct sql_position stored = {0};

    x->is_in_transaction = 1;
    x->began_ms = now_ms;
    x->tip_at_begin = x->tip_height;
    if (!sql_position_begin(&x->db, is_durable, &stored)) {
        return 0;
    }
    if (!is_position(x, &stored)) {
        resubscribe(x, stored.next_height);
    }
    return 1;
}

/* A commit writes each changed page and balance once, so a larger one costs
 * less for each row. The further behind the index is, the longer it goes on.
 * On a busy chain the next block changes the same pages again. */
static int is_time_to_commit(const struct sql_indexer *x)
{
    const uint64_t next = x->position.next_height;
    const uint64_t longest_ms =
        next > x->tip_at_begin ? BATCH_MS : BATCH_MAX_MS;

    return (next > x->tip_height && x->uncommitted_txs < BUSY_TXS) ||
           sv_now_ms() - x->began_ms >= longest_ms ||
           sql_rows_are_many(&x->rows);
}

static int prune_step(struct sql_indexer *x)
{
    struct sql_position stored = {0};
    char unused[SQL_VALUE_SIZE];

    x->may_prune = 0;
    return sql_position_begin(&x->db, 0, &stored) &&
           (!is_position(x, &stored) ||
            sql_retention_step(&x->db, &x->retention, &stored,
                               &x->may_prune)) &&
           sql_query(&x->db, "COMMIT", unused);
}

/* A pause follows only once nothing is left, so that it keeps up with writing.
 */
static int prune(struct sql_indexer *x)
{
    const uint64_t began_ms = sv_now_ms();

    if (x->retention.blocks + x->retention.age_ms == 0 ||
        lacks_only_postings(&x->position) || began_ms < x->prune_at_ms) {
        return 1;
    }
    while (x->may_prune && sv_now_ms() - began_ms < PRUNE_MS) {
        if (!prune_step(x)) {
            return 0;
        }
        x->prune_at_ms = x->may_prune ? 0 : began_ms + PRUNE_MS;
    }
    return 1;
}

static int commit(struct sql_indexer *x)
{
    if (!sql_rows_finish(&x->rows) ||
        !sql_position_commit(&x->db, &x->position)) {
        return 0;
    }
    sv_worker_add(&x->worker, x->metric_transactions, x->uncommitted_txs);
    x->is_in_transaction = 0;
    x->uncommitted_txs = 0;
    x->may_prune = 1;
    publish_position(x);
    if (!prune(x)) {
        return 0;
    }
    sv_worker_succeed(&x->worker);
    return 1;
}

/* ---- events -------------------------------------------------------------- */

static uint64_t first_with_postings(struct sql_json start)
{
    const uint64_t posted = number_at(start, "postings_from");
    const uint64_t oldest = number_at(start, "first_height");

    return posted > oldest ? posted : oldest;
}

static int flag_at(struct sql_json object, const char *key)
{
    const struct sql_json value = sql_json_get(object, key);

    return value.len > 0 && value.text[0] == 't';
}

static int load_position(struct sql_indexer *x, struct sql_json start)
{
    const uint64_t available = first_with_postings(start);
    char id[SQL_VALUE_SIZE];
    char name[SQL_VALUE_SIZE];
    char tip_id[SQL_VALUE_SIZE];
    const struct sql_source source = {
        .chain_id = text_at(start, "chain_id", id),
        .chain_name = text_at(start, "chain", name),
        .postings_height = available,
        .fills_gaps = flag_at(start, "fills_gaps"),
        .first_height = x->first_height,
        .tip_height = number_at(start, "tip_height"),
        .tip_id = text_at(start, "tip_id", tip_id)};

    if (!sql_position_load(&x->db, &source, &x->position)) {
        return 0;
    }
    if (x->position.has_opened) {
        sv_worker_log(&x->worker,
                      "the postings begin at block %" PRIu64
                      " with opening balances, because %s",
                      x->position.postings_height,
                      available > 0 ? "this node lacks the oldest ones"
                                    : "first_height is set");
    }
    return 1;
}

static int fail_for_postings(struct sql_indexer *x, uint64_t height)
{
    return sql_fail(&x->db,
                    "this node lacks the postings of block %" PRIu64
                    "; use a node that has them, or begin them anew with "
                    "`UPDATE indexed_postings SET next_height = NULL`",
                    height);
}

static int check_node_can_continue(struct sql_indexer *x, struct sql_json start)
{
    const struct sql_position *at = &x->position;
    const uint64_t oldest = number_at(start, "first_height");
    const uint64_t available = first_with_postings(start);

    if (flag_at(start, "fills_gaps")) {
        return 1;
    }
    if (at->written_height < oldest) {
        return sql_fail(&x->db,
                        "the index needs block %" PRIu64 ", but this node "
                        "started from a snapshot and can index from %" PRIu64
                        "; use a node that has all blocks",
                        at->written_height, oldest);
    }
    if (at->next_height < oldest ||
        (at->next_height < available && at->postings_height < available)) {
        return fail_for_postings(x, at->next_height > at->postings_height
                                        ? at->next_height
                                        : at->postings_height);
    }
    return 1;
}

static int is_ahead(const struct sql_indexer *x)
{
    return x->position.newest_height > x->tip_height;
}

/* Another node that writes to the database may be ahead for a moment. Only a
 * node that is alone can never get the blocks. */
static int check_node_catches_up(struct sql_indexer *x)
{
    int is_late;

    if (!is_ahead(x) || x->tip_height >= x->awaited_height) {
        x->awaited_height = x->position.newest_height;
        x->awaited_since_ms = sv_now_ms();
    }
    is_late = sv_now_ms() - x->awaited_since_ms >= AHEAD_MS;
    x->db.is_stale = is_late && x->is_alone;
    return !is_late ||
           sql_fail(&x->db,
                    "the database has held block %" PRIu64 ", which this node "
                    "lacks; if the chain has gone back, rebuild with "
                    "`UPDATE indexed_chain SET next_height = 0`",
                    x->awaited_height);
}

static int on_start(struct sql_indexer *x, struct sql_json data)
{
    x->is_volatile = flag_at(data, "volatile");
    x->is_alone = flag_at(data, "alone");
    stop_following(x);
    x->db.is_durable = 1;
    if ((x->db.connection == NULL && !x->db.driver->open(&x->db)) ||
        !load_position(x, data) || !check_node_can_continue(x, data)) {
        return 0;
    }
    x->tip_height = number_at(data, "tip_height");
    x->may_prune = 1;
    publish_position(x);
    if (!check_node_catches_up(x)) {
        return 0;
    }
    x->is_following = number_at(data, "height") == x->position.next_height;
    if (!x->is_following) {
        resubscribe(x, x->position.next_height);
    } else if (lacks_only_postings(&x->position)) {
        sv_worker_log(&x->worker,
                      "adding the postings of the stored blocks %" PRIu64
                      " to %" PRIu64 "; new blocks follow after that",
                      x->position.next_height, x->position.written_height - 1);
    }
    return 1;
}

/* Loading the position writes the opening postings. */
static int end_block(struct sql_indexer *x)
{
    struct sql_position *at = &x->position;
    const int was_old = lacks_only_postings(at);
    int must_load;

    at->next_height++;
    at->written_height += (uint64_t)!was_old;
    must_load = !at->has_postings && at->next_height >= at->postings_height;
    x->is_in_block = 0;
    x->block_txs = 0;
    if ((must_load || is_time_to_commit(x)) && !commit(x)) {
        return 0;
    }
    if (must_load) {
        resubscribe(x, at->next_height);
    }
    return 1;
}

/* Checks that the block continues the stored history, and remembers it. */
static int follow_history(struct sql_indexer *x, struct sql_json header)
{
    struct sql_position *at = &x->position;
    char id[SQL_VALUE_SIZE];

    if (!sql_position_compare(&x->db, at->next_height - 1,
                              text_at(header, "parent", id), at->parent)) {
        return 0;
    }
    (void)text_at(header, "id", at->parent);
    if (at->next_height == at->newest_height &&
        !sql_position_compare(&x->db, at->next_height, at->parent,
                              at->newest_id)) {
        return 0;
    }
    if (at->next_height >= at->newest_height) {
        at->newest_height = at->next_height;
        memcpy(at->newest_id, at->parent, sizeof at->newest_id);
    }
    return 1;
}

static int on_block(struct sql_indexer *x, const struct sql_event *data,
                    int is_stored)
{
    const struct sql_position *at = &x->position;

    if (!follow_history(x, data->header)) {
        return 0;
    }
    if (number_at(data->header, "tx_count") != x->block_txs) {
        return sql_fail(&x->db, "the node sent block %" PRIu64 " incompletely",
                        at->next_height);
    }
    if (at->has_postings && at->next_height >= at->postings_height &&
        sql_json_get(data->whole, "lacks_postings").len > 0) {
        return fail_for_postings(x, at->next_height);
    }
    if (is_stored && !sql_store_block(&x->rows, data)) {
        return 0;
    }
    if (!lacks_only_postings(at)) {
        sql_end_storage(&x->rows, at->next_height);
    }
    x->tip_height = number_at(data->whole, "tip_height");
    return end_block(x);
}

static int store(struct sql_indexer *x, const char *name,
                 const struct sql_event *data)
{
    const struct sql_position *at = &x->position;
    const int is_new = !lacks_only_postings(at);
    const int is_kept = at->next_height >= x->first_height;

    if (strcmp(name, "posting") == 0) {
        return !at->has_postings || at->next_height < at->postings_height ||
               sql_store_posting(&x->rows, data);
    }
    if (strcmp(name, "block") == 0) {
        return on_block(x, data, is_new && is_kept);
    }
    if (strcmp(name, "balances") == 0) {
        return !is_new || (sql_store_balances(&x->rows, data) &&
                           (!is_kept || sql_store_storage(&x->rows, data)));
    }
    if (strcmp(name, "timer") == 0) {
        return !is_new || !is_kept || sql_store_events(&x->rows, data);
    }
    x->block_txs++;
    x->uncommitted_txs += (uint64_t)(is_new && is_kept);
    return !is_kept || (is_new ? sql_store_transaction(&x->rows, data)
                               : sql_store_history(&x->rows, data));
}

static int on_part_of_block(struct sql_indexer *x, const char *name,
                            const struct sql_event *data)
{
    if (!x->is_in_transaction && !begin(x)) {
        return 0;
    }
    if (!x->is_following) {
        return 1;
    }
    if (sql_json_number(data->height) != x->position.next_height) {
        return sql_fail(&x->db, "the node skipped block %" PRIu64,
                        x->position.next_height);
    }
    x->is_in_block = 1;
    return store(x, name, data);
}

/* `vtchain backup restore` asks how far the database is. One that cannot be
 * queried has no tables yet, and a SQLite file that cannot be opened is gone.
 */
static int on_position(struct sql_indexer *x, struct sql_json data)
{
    char wanted[SQL_VALUE_SIZE];
    char id[SQL_VALUE_SIZE];
    char next[SQL_VALUE_SIZE];
    int is_known;

    x->db.is_reader = 1;
    is_known = x->db.driver->open(&x->db);
    if (!is_known && x->db.driver != &sql_sqlite) {
        return 0;
    }
    is_known = is_known &&
               sql_query(&x->db, "SELECT id FROM indexed_chain", id) &&
               strcmp(id, text_at(data, "chain_id", wanted)) == 0 &&
               sql_query(&x->db, "SELECT next_height FROM indexed_chain", next);
    resubscribe(x, is_known ? strtoull(next, NULL, 10) : 0);
    return 1;
}

static int is_wanted(const struct sql_indexer *x, const char *name)
{
    return strcmp(name, "start") == 0 || strcmp(name, "position") == 0 ||
           (x->is_following &&
            (strcmp(name, "transaction") == 0 || strcmp(name, "block") == 0 ||
             strcmp(name, "balances") == 0 || strcmp(name, "timer") == 0 ||
             strcmp(name, "posting") == 0 || strcmp(name, "evicted") == 0));
}

static int on_event(struct sql_indexer *x, const struct sv_event *event)
{
    const struct sql_json text = {event->data, event->len};
    char reason[SQL_VALUE_SIZE];
    struct sql_event data;

    if (strcmp(event->name, "position") == 0) {
        return on_position(x, text);
    }
    if (!sql_event_read(text, &data)) {
        return sql_fail(&x->db, "cannot parse the event %s", event->id);
    }
    if (strcmp(event->name, "start") == 0) {
        return on_start(x, text);
    }
    if (strcmp(event->name, "evicted") == 0) {
        return sql_fail(&x->db, "the node ended the subscription: %s",
                        text_at(text, "reason", reason));
    }
    return on_part_of_block(x, event->name, &data);
}

/* An idle chain sends nothing that would reveal a lost connection, a lost
 * commit or a position that was moved back. Neither does a chain behind the
 * index, whose newest block only a new "start" tells. */
static int on_idle(struct sql_indexer *x)
{
    struct sql_position stored = {0};

    if (!x->is_following || x->is_in_block) {
        return 1;
    }
    if (x->is_in_transaction) {
        return commit(x);
    }
    if (!sql_position_peek(&x->db, &stored)) {
        return 0;
    }
    if (!is_position(x, &stored) || is_ahead(x)) {
        resubscribe(x, stored.next_height);
        return 1;
    }
    if (!prune(x)) {
        return 0;
    }
    if (stored.next_height > x->tip_height) {
        sv_worker_succeed(&x->worker);
    }
    return 1;
}

/* A chain in memory begins anew at each start, which needs no operator. */
static int start_over(struct sql_indexer *x)
{
    const int is_due = x->db.is_stale && x->is_volatile;
    char unused[SQL_VALUE_SIZE];

    x->db.is_stale = 0;
    if (!is_due) {
        return 0;
    }
    sv_worker_log(&x->worker,
                  "rebuilding the index, because the chain's log is in memory "
                  "and has begun anew");
    sql_close(&x->db);
    return x->db.driver->open(&x->db) &&
           sql_query(&x->db, "UPDATE indexed_chain SET next_height = 0",
                     unused);
}

static void recover(struct sql_indexer *x)
{
    const struct vt_sv_feed *feed = x->worker.feed;
    const struct sql_fork fork = x->db.fork;
    char message[SV_MESSAGE_SIZE + 16];

    x->db.fork.is_found = 0;
    if (start_over(x)) {
        resubscribe(x, 0);
        return;
    }
    (void)snprintf(message, sizeof message, "%s: %s", x->db.driver->name,
                   x->db.error);
    sv_worker_fail(&x->worker, message);
    if (fork.is_found && VT_HAS(struct vt_sv_feed, feed, forked)) {
        feed->forked(feed, fork.height, fork.chain_block, fork.index_block);
    }
    sql_close(&x->db);
    sv_worker_back_off(&x->worker, RETRY_MIN_MS, RETRY_MAX_MS);
    resubscribe(x, x->position.next_height);
}

/* Telling the node wakes its loop, so it is told of many events at once, and
 * always before a wait. */
static struct sv_event *next_event(struct sql_indexer *x)
{
    const int is_at_tip =
        x->is_in_transaction && x->position.next_height > x->tip_height;
    struct sv_event *event = sv_worker_next(&x->worker, 0);

    if (x->untold_bytes >= (event == NULL ? 1 : TELL_BYTES)) {
        x->worker.feed->taken(x->worker.feed, x->last_event);
        x->untold_bytes = 0;
    }
    if (event == NULL) {
        event = sv_worker_next(&x->worker, is_at_tip ? LINGER_MS : IDLE_MS);
    }
    if (event != NULL) {
        x->last_event = event->number;
        x->untold_bytes += event->len;
    }
    return event;
}

void *sql_indexer_run(void *indexer)
{
    struct sql_indexer *x = indexer;

    x->rows.db = &x->db;
    while (!sv_worker_is_stopping(&x->worker)) {
        struct sv_event *event = next_event(x);
        const int ok = event == NULL
                           ? on_idle(x)
                           : !is_wanted(x, event->name) || on_event(x, event);

        free(event);
        if (!ok) {
            recover(x);
        }
    }
    sql_rows_clear(&x->rows);
    sql_close(&x->db);
    return NULL;
}
