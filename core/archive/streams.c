/* SPDX-License-Identifier: Apache-2.0
 *
 * streams.c - readers of a history. Each follows one stream, which the worker
 * fills ahead of it. A reader is recognised by the height that it asks for, so
 * it holds nothing that would have to be given back.
 */
#include "archive/sources.h"

#include "base/alloc.h"
#include "base/status.h"
#include "chain/statement.h"

#define READERS_MAX 8u /* the other streams are the archive's */
#define AHEAD_BLOCKS 1024u
#define AHEAD_BYTES ((size_t)4 << 20)
#define SLICE_NS (100 * VT_NS_PER_MS)
/* A stream rests when nobody asks, and keeps what it has learned for longer. */
#define ATTENTION_NS (12000 * VT_NS_PER_MS)
#define KEPT_NS (300000 * VT_NS_PER_MS)
#define FINISHED_NS (1000 * VT_NS_PER_MS) /* after its last block was read */

static const char reader[] = "reader";

struct shared_block {
    struct vt_archived archived;
    struct vt_buf effects; /* if they were made here */
    _Atomic uint32_t references;
};

struct vt_stream {
    /* Under the history's lock. The task begins with the first ready block. */
    struct vt_history_task task;
    uint32_t effects;
    uint64_t asked_ns;
    struct shared_block *ready[AHEAD_BLOCKS]; /* by height */
    size_t count, bytes;
    struct vt_progress shown;
    /* The worker's own. */
    struct vt_progress progress;
    struct vt_verifier verifier;
    struct vt_replay replay;
    int needs_state;
};

static size_t size_of(const struct shared_block *b)
{
    return b->archived.block->raw.len + b->archived.timers.len +
           b->archived.postings.len + b->archived.balances.len;
}

static void release(struct shared_block *b)
{
    if (b != NULL && --b->references == 0) {
        vt_archived_fini(&b->archived);
        vt_buf_fini(&b->effects);
        vt_free(b);
    }
}

void vt_history_release(const struct vt_archived *block)
{
    release((struct shared_block *)(uintptr_t)block);
}

static void drop_first(struct vt_stream *s)
{
    struct shared_block *b = s->ready[s->task.first_height++ % AHEAD_BLOCKS];

    s->count--;
    s->bytes -= size_of(b);
    release(b);
}

static void free_stream(struct vt_stream *s)
{
    if (s == NULL) {
        return;
    }
    while (s->count > 0) {
        drop_first(s);
    }
    vt_verifier_fini(&s->verifier);
    vt_replay_fini(&s->replay);
    vt_free(s);
}

void vt_streams_free(struct vt_history *h)
{
    for (size_t i = 0; i < VT_HISTORY_STREAMS_MAX; i++) {
        free_stream(h->streams[i]);
    }
}

static int is_attended(const struct vt_stream *s)
{
    return vt_clock_mono_ns() - s->asked_ns < ATTENTION_NS;
}

static int is_complete(const struct vt_stream *s)
{
    return s->task.first_height + s->count > s->task.last_height;
}

/* ---- readers ------------------------------------------------------------- */

static struct vt_stream *find_stream(struct vt_history *h,
                                     const struct vt_history_query *query)
{
    struct vt_stream *before = NULL;

    for (size_t i = 0; i < VT_HISTORY_STREAMS_MAX; i++) {
        struct vt_stream *s = h->streams[i];

        if (s == NULL || s->effects != query->effects ||
            strcmp(s->task.purpose, query->purpose) != 0) {
            continue;
        }
        if (s->task.first_height == query->height) {
            return s;
        }
        if (s->task.first_height + 1 == query->height && s->count > 0) {
            before = s;
        }
    }
    if (before != NULL) {
        drop_first(before);
    }
    return before;
}

static struct vt_stream *add_stream(struct vt_history *h,
                                    const struct vt_history_query *query)
{
    const int is_reader = query->purpose == reader;
    const size_t end = is_reader ? READERS_MAX : VT_HISTORY_STREAMS_MAX;
    size_t i = is_reader ? 0 : READERS_MAX;

    while (i < end && h->streams[i] != NULL) {
        i++;
    }
    if (i == end) {
        h->needs_room = 1;
        return NULL;
    }
    h->streams[i] = vt_alloc(sizeof *h->streams[i]);
    if (h->streams[i] != NULL) {
        h->streams[i]->task = (struct vt_history_task){
            query->purpose, "fetching", query->height, 0, query->height};
        h->streams[i]->effects = query->effects;
    }
    return h->streams[i];
}

enum vt_history_answer vt_history_query(struct vt_history *h,
                                        struct vt_history_query *query,
                                        const struct vt_archived **out,
                                        struct vt_err *why)
{
    enum vt_history_answer answer = VT_HISTORY_PENDING;
    struct vt_stream *s;

    *out = NULL;
    (void)pthread_mutex_lock(&h->lock);
    s = find_stream(h, query);
    s = s != NULL ? s : add_stream(h, query);
    if (s != NULL) {
        s->asked_ns = vt_clock_mono_ns();
        s->task.last_height = query->last_height;
    }
    if (s != NULL && s->count > 0) {
        struct shared_block *b = s->ready[query->height % AHEAD_BLOCKS];

        b->references++;
        *out = &b->archived;
        answer = VT_HISTORY_FOUND;
    } else if (s != NULL && s->shown.is_missing) {
        query->missing_height = s->shown.height;
        vt_describe_gap(&s->task, &s->shown, why);
        answer = VT_HISTORY_MISSING;
    }
    if (s == NULL || s->count == 0 || s->count == AHEAD_BLOCKS / 2) {
        vt_history_rouse(h);
    }
    (void)pthread_mutex_unlock(&h->lock);
    return answer;
}

static uint64_t higher(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* The height from which a reader has no need of the history. */
static uint64_t first_local(const struct vt_chain *chain, uint32_t effects)
{
    struct vt_retention retention;
    uint64_t first;

    vt_chain_retention(chain, &retention);
    first = retention.complete_from;
    if ((effects & VT_BLOCK_TIMERS) != 0) {
        first = higher(first, retention.executed_from[VT_LEDGER_CONTRACT]);
    }
    if ((effects & (VT_BLOCK_POSTINGS | VT_BLOCK_BALANCES)) != 0) {
        first = higher(first, retention.executed_from[VT_LEDGER_ASSET]);
    }
    return (effects & VT_BLOCK_POSTINGS) != 0
               ? higher(first, vt_chain_first_posted(chain))
               : first;
}

int vt_history_is_local(const struct vt_chain *chain, uint64_t height,
                        uint32_t effects)
{
    return height >= first_local(chain, 0) &&
           (effects & ~vt_stored_effects(chain, height)) == 0;
}

enum vt_history_answer vt_history_get(struct vt_history *h, uint64_t height,
                                      uint32_t effects,
                                      const struct vt_archived **out,
                                      struct vt_err *why)
{
    struct vt_history_query query = {
        .purpose = reader,
        .height = height,
        .last_height =
            higher(first_local(h->args.chain, effects), height + 1) - 1,
        .effects = effects};

    return vt_history_query(h, &query, out, why);
}

size_t vt_history_tasks(struct vt_history *h,
                        struct vt_history_task out[VT_HISTORY_TASKS_MAX])
{
    size_t count = 0;

    (void)pthread_mutex_lock(&h->lock);
    if (h->backfill.purpose != NULL) {
        out[count++] = h->backfill;
    }
    for (size_t i = 0; i < VT_HISTORY_STREAMS_MAX; i++) {
        const struct vt_stream *s = h->streams[i];

        if (s != NULL && is_attended(s) && !is_complete(s)) {
            out[count++] = s->task;
        }
    }
    (void)pthread_mutex_unlock(&h->lock);
    return count;
}

/* ---- the worker ---------------------------------------------------------- */

/* Sets *out to the block of that height, or to NULL if it takes more steps. */
static vt_status step(struct vt_history *h, struct vt_stream *s,
                      uint64_t height, struct shared_block **out,
                      struct vt_err *err)
{
    const int has_state =
        s->replay.state != NULL && s->replay.height + 1 == height;
    struct shared_block block = {.effects = VT_BUF_INIT(SIZE_MAX),
                                 .references = 1};
    vt_status status;

    *out = NULL;
    if (s->needs_state && !has_state) {
        return vt_replay_step(h, &s->replay, &s->verifier, height - 1,
                              &s->progress, err);
    }
    status = vt_verifier_step(h, &s->verifier, height, &s->progress,
                              &block.archived, err);
    if (status != VT_OK || block.archived.block == NULL) {
        return status;
    }
    s->needs_state = (s->effects & ~block.archived.effects) != 0;
    if (s->needs_state && has_state) {
        s->progress.state = "executing";
        status = vt_replay_execute(h, &s->replay, &s->verifier.commitment,
                                   &block.archived, &block.effects, err);
    }
    if (status == VT_OK && (has_state || !s->needs_state)) {
        s->needs_state = 0;
        *out = vt_memdup(&block, sizeof block);
        status = *out != NULL
                     ? VT_OK
                     : vt_err_set(err, VT_E_NOMEM, "there is no memory");
    }
    if (*out == NULL) {
        vt_archived_fini(&block.archived);
        vt_buf_fini(&block.effects);
    }
    return status;
}

/* Adds a block, which may be NULL, and returns the next height to fetch, or 0.
 */
static uint64_t hand_over(struct vt_history *h, struct vt_stream *s,
                          struct shared_block *b)
{
    uint64_t next = 0;

    (void)pthread_mutex_lock(&h->lock);
    if (b != NULL) {
        s->ready[(s->task.first_height + s->count++) % AHEAD_BLOCKS] = b;
        s->bytes += size_of(b);
        s->progress.failing_since_ns = 0;
        s->progress.is_missing = 0;
    }
    s->shown = s->progress;
    if (s->progress.state != NULL) {
        s->task.state = s->progress.is_missing ? "missing" : s->progress.state;
        s->task.height = s->progress.height;
    }
    if (is_attended(s) && !is_complete(s) && s->count < AHEAD_BLOCKS &&
        s->bytes < AHEAD_BYTES) {
        next = s->task.first_height + s->count;
    }
    (void)pthread_mutex_unlock(&h->lock);
    return next;
}

static int work_on(struct vt_history *h, struct vt_stream *s)
{
    const uint64_t began_ns = vt_clock_mono_ns();
    uint64_t height = hand_over(h, s, NULL);
    vt_status status = began_ns < s->progress.retry_at_ns ? VT_E_STATE : VT_OK;

    while (height > 0 && status == VT_OK && !h->is_stopping &&
           vt_clock_mono_ns() - began_ns < SLICE_NS) {
        struct vt_err err = VT_ERR_INIT;
        struct shared_block *block;

        status = step(h, s, height, &block, &err);
        vt_progress_note(&s->progress, status, &err);
        height = hand_over(h, s, block);
    }
    return height > 0 && status == VT_OK;
}

static int is_abandoned(const struct vt_stream *s, int needs_room)
{
    const uint64_t idle_ns = vt_clock_mono_ns() - s->asked_ns;

    if (s->task.first_height == s->task.last_height && s->count > 0) {
        return idle_ns > (needs_room ? FINISHED_NS : ATTENTION_NS);
    }
    return idle_ns > (needs_room ? ATTENTION_NS : KEPT_NS);
}

/* Returns the stream in a slot, after freeing one that has been abandoned. */
static struct vt_stream *visit(struct vt_history *h, size_t slot,
                               int needs_room)
{
    struct vt_stream *abandoned = NULL;
    struct vt_stream *s;

    (void)pthread_mutex_lock(&h->lock);
    s = h->streams[slot];
    if (s != NULL && is_abandoned(s, needs_room)) {
        abandoned = s;
        h->streams[slot] = s = NULL;
    }
    (void)pthread_mutex_unlock(&h->lock);
    free_stream(abandoned);
    return s;
}

int vt_streams_work(struct vt_history *h)
{
    int has_more = 0;
    int needs_room;

    (void)pthread_mutex_lock(&h->lock);
    needs_room = h->needs_room;
    h->needs_room = 0;
    (void)pthread_mutex_unlock(&h->lock);
    for (size_t i = 0; i < VT_HISTORY_STREAMS_MAX; i++) {
        struct vt_stream *s = visit(h, i, needs_room);

        has_more |= s != NULL && work_on(h, s);
    }
    return has_more;
}

int vt_streams_find_gap(struct vt_history *h, struct vt_err *out)
{
    int is_found = 0;

    (void)pthread_mutex_lock(&h->lock);
    for (size_t i = 0; i < VT_HISTORY_STREAMS_MAX && !is_found; i++) {
        const struct vt_stream *s = h->streams[i];

        is_found = s != NULL && is_attended(s) && !is_complete(s) &&
                   s->shown.is_missing;
        if (is_found) {
            vt_describe_gap(&s->task, &s->shown, out);
        }
    }
    (void)pthread_mutex_unlock(&h->lock);
    return is_found;
}
