/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_run.c - one thread per node offers transactions, another one follows
 * the node's final blocks. A sender's transactions always go to the same node
 * in nonce order.
 */
#include "cli/bench/bench.h"

#include "api/submit_batch.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/status.h"
#include "net/loop.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#define BATCH VT_CLIENT_BATCH_MAX
#define BODY_MAX (1u << 20)
#define NS_PER_S UINT64_C(1000000000)
#define DRAIN_S 20u
#define BUSY_NS 3000000L
#define LAST_TRIES 1000u
/* How long a run waits for the last sender's turn, and at what rate. */
#define EXTRA_S 60u
#define SLOWEST_RATE 500u
/* Subscriptions stand, and nodes that run many chains have come to rest after
 * their start. */
#define REST_NS 999999999L

struct side {
    pthread_t thread;
    struct vt_bench *bench;
    uint32_t node;
    struct vt_client *asker; /* a watcher's second connection */
    int started;
};

static void nap(long ns)
{
    struct timespec t = {.tv_nsec = ns};

    (void)nanosleep(&t, NULL);
}

static void fail(struct vt_bench *bench, const struct vt_err *err)
{
    (void)pthread_mutex_lock(&bench->lock);
    if (bench->failure.code == VT_OK) {
        bench->failure = *err;
    }
    (void)pthread_mutex_unlock(&bench->lock);
    bench->stop = 1;
}

/* ---- offering ------------------------------------------------------------ */

/* What was refused because the node is full is offered again. */
static int is_to_repeat(struct vt_bench *bench, const struct vt_json *refusal,
                        uint64_t count)
{
    const char *code = vt_json_text_or(refusal, "code", NULL);

    if (atomic_fetch_add(&bench->refused, count) == 0) {
        (void)snprintf(bench->refusal, sizeof bench->refusal, "%.40s: %.150s",
                       code == NULL ? "busy" : code,
                       vt_json_text_or(refusal, "text", ""));
    }
    if (code == NULL || strncmp(code, "pool_", 5) == 0) {
        return 1;
    }
    atomic_fetch_add(&bench->lost, count);
    atomic_fetch_add(&bench->done, count);
    return 0;
}

static vt_status offer_json(struct vt_bench *bench, struct vt_client *client,
                            struct vt_bench_tx *const *pending, size_t count,
                            int *is_again, struct vt_err *err)
{
    struct vt_json *params[BATCH];
    SCOPED_JSON answers = NULL;
    vt_status status;

    for (size_t i = 0; i < count; i++) {
        params[i] = vt_json_object(
            AS_TEXT("chain", bench->chain),
            AS_HEX("raw", vt_view_of(pending[i]->raw, pending[i]->len)),
            AS_TEXT("wait", "received"));
    }
    status = vt_client_batch(client, "tx.submit", params, count, &answers, err);
    VT_JSON_FOR (a, answers) {
        const uint64_t id = vt_json_u64_or(a, "id", BATCH);

        if (id < count && vt_json_at(a, "error") != NULL) {
            is_again[id] = is_to_repeat(bench, vt_json_at(a, "error.data"), 1);
        }
    }
    for (size_t i = 0; i < count; i++) {
        vt_json_free(params[i]);
    }
    return status;
}

static vt_status offer_binary(struct vt_bench *bench, struct vt_client *client,
                              struct vt_bench_tx *const *pending, size_t count,
                              int *is_again, struct vt_err *err)
{
    SCOPED_BUF body = VT_BUF_INIT(BODY_MAX);
    SCOPED_BUF text = VT_BUF_INIT(BODY_MAX);
    SCOPED_JSON answer = NULL;
    const struct vt_json *refused;
    char path[64];
    vt_status status;

    (void)snprintf(path, sizeof path, "/submit/%.40s", bench->chain);
    for (size_t i = 0; i < count; i++) {
        (void)vt_buf_put_var(&body,
                             vt_view_of(pending[i]->raw, pending[i]->len));
    }
    status = vt_client_request(client, path, vt_buf_view(&body), &text, err);
    if (status == VT_OK) {
        status = vt_client_http_status(client) == 200
                     ? vt_json_parse(vt_buf_view(&text), BODY_MAX, &answer, err)
                     : vt_err_set(err, VT_E_DENIED, "%s: %.200s", path,
                                  vt_buf_text(&text));
    }
    refused = vt_json_at(answer, "refused");
    VT_JSON_FOR (a, refused) {
        const uint64_t first = vt_json_u64_or(a, "index", count);
        const uint64_t length = vt_json_u64_or(a, "count", 0);
        const int repeats = is_to_repeat(bench, a, length);

        for (uint64_t at = first; at < count && at - first < length; at++) {
            is_again[at] = repeats;
        }
    }
    return status;
}

/* A submitter, with the transactions that it has yet to get into its node. */
struct offerer {
    struct vt_bench *bench;
    struct vt_client *client;
    uint32_t node;
    size_t next;     /* index */
    uint64_t offers; /* in this run */
    size_t count;
    struct vt_bench_tx *pending[VT_SUBMIT_BATCH_MAX];
};

/* Offers the first `count`. Those that must be offered again stay in front. */
static void offer(struct offerer *o, size_t count)
{
    struct vt_bench *bench = o->bench;
    struct vt_err err = VT_ERR_INIT;
    const uint64_t now = vt_clock_mono_ns();
    int is_again[VT_SUBMIT_BATCH_MAX] = {0};
    size_t left = 0;

    for (size_t i = 0; i < count; i++) {
        uint64_t unset = 0;

        (void)atomic_compare_exchange_strong(&o->pending[i]->sent_ns, &unset,
                                             now);
    }
    if ((bench->is_binary ? offer_binary : offer_json)(
            bench, o->client, o->pending, count, is_again, &err) != VT_OK) {
        fail(bench, &err);
    }
    o->offers += count;
    atomic_fetch_add(&bench->offers, count);
    for (size_t i = 0; i < o->count; i++) {
        if (i >= count || is_again[i]) {
            o->pending[left++] = o->pending[i];
        }
    }
    o->count = left;
}

/* How many transactions the rate allows from the start of the run until now. */
static uint64_t due(const struct vt_bench *bench)
{
    const uint64_t ns = vt_clock_mono_ns() - bench->start_ns;

    return 1 + (bench->spacing_ns != 0 ? ns / bench->spacing_ns
                                       : bench->rate * ns / NS_PER_S);
}

/* Counts another transaction as sent, if the window and the rate allow it. */
static int take_room(struct vt_bench *bench)
{
    uint64_t sent;

    do {
        const uint64_t done = atomic_load(&bench->done);

        sent = atomic_load(&bench->sent);
        if (!bench->is_open_loop &&
            (sent - done >= bench->window ||
             (bench->rate != 0 && sent - bench->sent_before >= due(bench)))) {
            return 0;
        }
    } while (!atomic_compare_exchange_weak(&bench->sent, &sent, sent + 1));
    return 1;
}

/* An open loop makes up for a slow answer with a larger request. */
static size_t request_size(const struct offerer *o)
{
    const uint64_t share = due(o->bench) / o->bench->clients;

    if (!o->bench->is_open_loop) {
        return BATCH;
    }
    if (share < o->offers + BATCH) {
        return 0;
    }
    return share - o->offers < VT_SUBMIT_BATCH_MAX ? (size_t)(share - o->offers)
                                                   : VT_SUBMIT_BATCH_MAX;
}

/* Puts transfer i of an endless load into its place, unless that is taken. */
static int renew(struct vt_bench *bench, size_t i)
{
    struct vt_bench_tx *tx = &bench->txs[i % bench->count];
    int is_ready;

    (void)pthread_mutex_lock(&bench->lock);
    is_ready = tx->raw == NULL || tx->final_ns != 0;
    if (is_ready) {
        (void)vt_map_remove(bench->by_id, tx->id.b);
        tx->seen = 0;
        tx->final_ns = 0;
        is_ready = vt_bench_sign_one(bench, i) == VT_OK &&
                   vt_map_put(bench->by_id, tx->id.b, tx, NULL) == VT_OK;
    }
    (void)pthread_mutex_unlock(&bench->lock);
    return is_ready;
}

/* Takes on the next transaction, if there is one and room for it. */
static int take_next(struct offerer *o)
{
    struct vt_bench *bench = o->bench;

    if ((bench->signer == NULL && o->next >= bench->count) ||
        !take_room(bench)) {
        return 0;
    }
    if (bench->signer != NULL && !renew(bench, o->next)) {
        atomic_fetch_sub(&bench->sent, 1);
        return 0;
    }
    o->pending[o->count++] = &bench->txs[o->next % bench->count];
    bench->senders_used += o->next < bench->accounts;
    do {
        o->next++;
    } while (vt_bench_node_of(bench, o->next) != o->node);
    return 1;
}

/* Offers until the run stops, and then for a while what is still refused: the
 * sender's later transactions may be waiting for it. */
static void offer_all(struct offerer *o)
{
    const struct vt_bench *bench = o->bench;

    while (!bench->stop) {
        const size_t size = request_size(o);

        while (o->count < size && take_next(o)) {
        }
        if (size == 0 || o->count == 0) {
            nap(BUSY_NS / 10);
            continue;
        }
        offer(o, o->count < size ? o->count : size);
        if (o->count > 0 && !bench->is_open_loop) {
            nap(BUSY_NS);
        }
    }
    for (unsigned i = 0; i < LAST_TRIES && o->count > 0; i++) {
        nap(BUSY_NS);
        offer(o, o->count);
    }
}

static void *submit_side(void *arg)
{
    struct side *side = arg;
    struct vt_bench *bench = side->bench;
    struct vt_client_args args = {.endpoint = bench->net->nodes[side->node].api,
                                  .total_timeout_ms = 30000};
    struct offerer o = {.bench = bench,
                        .node = side->node,
                        .next = bench->resume_at[side->node] > 0
                                    ? bench->resume_at[side->node]
                                    : side->node};
    struct vt_err err = VT_ERR_INIT;

    if (vt_client_new(&args, &o.client, &err) != VT_OK) {
        fail(bench, &err);
        return NULL;
    }
    offer_all(&o);
    bench->resume_at[side->node] = o.next;
    atomic_fetch_add(&bench->done, o.count); /* never offered again */
    atomic_fetch_add(&bench->lost, o.count);
    vt_client_free(o.client);
    return NULL;
}

/* ---- following ----------------------------------------------------------- */

static void note_final(const struct side *side, const struct vt_json *txs,
                       uint64_t now)
{
    struct vt_bench *bench = side->bench;

    (void)pthread_mutex_lock(&bench->lock);
    for (size_t i = 0; i < vt_json_count(txs); i++) {
        struct vt_bench_tx *tx = NULL;
        struct vt_hash hash;

        if (vt_json_get_hash(vt_json_item(txs, i), "", &hash, NULL) == VT_OK) {
            tx = vt_map_get(bench->by_id, hash.b);
        }
        if (tx != NULL &&
            (bench->is_own_enough
                 ? vt_bench_node_of(bench, (size_t)(tx - bench->txs)) ==
                       side->node
                 : ++tx->seen == bench->clients)) {
            tx->final_ns = now;
            bench->last_final_ns = now;
            atomic_fetch_add(&bench->done, 1);
        }
    }
    (void)pthread_mutex_unlock(&bench->lock);
}

/* An event lists only so many ids; the block has them all. */
static void note_rest(struct side *side, uint64_t height, uint64_t first,
                      uint64_t now)
{
    SCOPED_JSON params = vt_json_object(
        AS_TEXT("chain", side->bench->chain), AS_NUMBER("height", height),
        AS_BOOL("txs", 0), AS_NUMBER("first", first));
    SCOPED_JSON block = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_client_call(side->asker, "block.get", params, 0, &block, &err) !=
        VT_OK) {
        fail(side->bench, &err);
    } else {
        note_final(side, vt_json_at(block, "txs"), now);
    }
}

static int on_final(void *ctx, const char *name, const char *id,
                    const struct vt_json *data)
{
    struct side *side = ctx;
    const struct vt_json *txs = vt_json_at(data, "txs");
    uint64_t now = vt_clock_mono_ns();

    (void)id;
    if (strcmp(name, "final") != 0) {
        return strcmp(name, "halted") == 0;
    }
    note_final(side, txs, now);
    if (vt_json_u64_or(data, "tx_count", 0) > vt_json_count(txs)) {
        note_rest(side, vt_json_u64_or(data, "height", 0), vt_json_count(txs),
                  now);
    }
    return side->bench->finish != 0;
}

static void *watch_side(void *arg)
{
    struct side *side = arg;
    struct vt_bench *bench = side->bench;
    struct vt_client_args args = {.endpoint =
                                      bench->net->nodes[side->node].api};
    struct vt_err err = VT_ERR_INIT;
    struct vt_client *client = NULL;

    if (vt_client_new(&args, &client, &err) != VT_OK ||
        vt_client_new(&args, &side->asker, &err) != VT_OK ||
        (vt_client_events(client, bench->chain, "final,halted", on_final, side,
                          &bench->finish, &err) != VT_OK &&
         !bench->finish)) {
        fail(bench, &err);
    }
    vt_client_free(client);
    vt_client_free(side->asker);
    return NULL;
}

/* ---- both ---------------------------------------------------------------- */

static void start_sides(struct vt_bench *bench, struct side *sides,
                        void *(*fn)(void *))
{
    for (uint32_t i = 0; i < bench->clients; i++) {
        sides[i].bench = bench;
        sides[i].node = i;
        sides[i].started =
            pthread_create(&sides[i].thread, NULL, fn, &sides[i]) == 0;
    }
}

static void join_sides(const struct vt_bench *bench, struct side *sides)
{
    for (uint32_t i = 0; i < bench->clients; i++) {
        if (sides[i].started) {
            (void)pthread_join(sides[i].thread, NULL);
        }
    }
}

static int is_time_left(const struct vt_bench *bench, uint32_t seconds)
{
    if (bench->rate == 0 && bench->senders_used < bench->accounts) {
        seconds += EXTRA_S + bench->accounts / SLOWEST_RATE;
    }
    return vt_clock_mono_ns() < bench->start_ns + seconds * NS_PER_S;
}

vt_status vt_bench_run(struct vt_bench *bench, uint32_t seconds,
                       struct vt_progress *progress, struct vt_err *err)
{
    struct side watchers[VT_DEVNET_NODES_MAX] = {{0}};
    struct side submitters[VT_DEVNET_NODES_MAX] = {{0}};
    uint64_t end;

    (void)pthread_mutex_init(&bench->lock, NULL);
    bench->failure.size = sizeof bench->failure;
    bench->sent_before = atomic_load(&bench->sent);
    start_sides(bench, watchers, watch_side);
    nap(REST_NS);
    bench->start_ns = vt_clock_mono_ns();
    start_sides(bench, submitters, submit_side);
    while (is_time_left(bench, seconds) && !bench->stop && !vt_interrupted &&
           (bench->signer != NULL || bench->done < bench->count)) {
        vt_progress_update(progress, atomic_load(&bench->done));
        nap(50000000);
        if (bench->on_tick != NULL) {
            bench->on_tick(bench, bench->tick_ctx);
        }
    }
    bench->stop = 1;
    join_sides(bench, submitters);
    bench->end_ns = vt_clock_mono_ns();
    end = bench->end_ns + DRAIN_S * NS_PER_S;
    while (atomic_load(&bench->done) < atomic_load(&bench->sent) &&
           vt_clock_mono_ns() < end && bench->failure.code == VT_OK) {
        vt_progress_update(progress, atomic_load(&bench->done));
        nap(20000000);
    }
    bench->finish = 1;
    join_sides(bench, watchers);
    (void)pthread_mutex_destroy(&bench->lock);
    if (bench->failure.code != VT_OK) {
        *err = bench->failure;
        return err->code;
    }
    return VT_OK;
}
