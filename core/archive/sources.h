/* SPDX-License-Identifier: Apache-2.0
 *
 * sources.h - what the files behind history.h share. Private to core/archive.
 *
 * One worker thread fetches, verifies and executes, and may block. Its
 * functions return VT_OK; VT_E_STATE if there is nothing to do for now;
 * VT_E_NOTFOUND if nobody has a block; or a failure that err explains.
 */
#ifndef VT_ARCHIVE_SOURCES_H
#define VT_ARCHIVE_SOURCES_H

#include "archive/history.h"
#include "archive/inside.h"
#include "chain/backfill.h"

#define VT_HISTORY_ITEMS_MAX 256u                 /* in one answer */
#define VT_HISTORY_ANSWER_BYTES ((size_t)1 << 20) /* then no further item */
#define VT_HISTORY_SERVED_MAX 16u /* requests that wait for an answer */
#define VT_HISTORY_STREAMS_MAX (VT_HISTORY_TASKS_MAX - 1)
#define VT_SOURCE_SHUNNED_MAX 16u
#define VT_NS_PER_MS UINT64_C(1000000)

/* ---- requests ------------------------------------------------------------ */

enum vt_history_item {
    VT_HISTORY_HEADERS_DOWN = 1,
    VT_HISTORY_RECORDS_UP = 2,
    VT_HISTORY_RECORDS_DOWN = 3,
    VT_HISTORY_STATE_PART = 4
};

struct vt_history_request {
    uint64_t id;
    enum vt_history_item item;
    uint64_t height;
    /* Of items. For a state it is the part's address plus 1. With 0, the
     * request asks only whether the node has that height. */
    uint32_t count;
};

/* The payload of VT_FRAME_GET_HISTORY. Decoding returns VT_OK, VT_E_CORRUPT, or
 * VT_E_UNSUPPORTED for an item of a later release. Both are in serve.c. */
void vt_history_request_encode(const struct vt_history_request *request,
                               struct vt_buf *out);
vt_status vt_history_request_decode(struct vt_view payload,
                                    struct vt_history_request *out);

/* How far some work has come. Only the worker writes it. */
struct vt_progress {
    const char *state;
    uint64_t height;
    uint32_t successes; /* since the last failure */
    uint64_t failing_since_ns, retry_at_ns;
    int is_missing;
    struct vt_err err; /* of the last failure */
};

/* The one request of the worker that is under way. */
struct vt_exchange {
    uint64_t id;   /* 0: none */
    uint32_t peer; /* VT_PEER_ALL, until one has answered */
    uint32_t shunned[VT_SOURCE_SHUNNED_MAX];
    size_t shunned_count;
    int is_answered;
    struct vt_buf answer;
    /* The offer of a slow peer counts only if no other one comes. */
    uint32_t slow[VT_SOURCE_SHUNNED_MAX]; /* the oldest first */
    size_t slow_count;
    int has_fallback;
    uint32_t fallback;
    /* The slow answers in a row, and the last one's height and time. */
    uint32_t slow_answers;
    uint64_t slow_height, slow_at_ns;
};

struct vt_stream;

struct vt_history {
    struct vt_archive_args args;
    struct vt_archive *archive; /* may be NULL */
    const char *name;           /* the chain's */
    _Atomic int is_stopping;

    pthread_mutex_t lock; /* of all below */
    pthread_cond_t wake;  /* the worker */
    int is_started, has_news, needs_review, needs_room;
    struct vt_pool *worker, *server; /* made when they are first needed */
    uint64_t requests;
    struct vt_exchange exchange;
    uint32_t served[VT_HISTORY_SERVED_MAX]; /* peers with a request waiting */
    size_t served_count;
    struct vt_stream *streams[VT_HISTORY_STREAMS_MAX];
    struct vt_history_task backfill; /* without a purpose if there is none */
};

/* ---- history.c ----------------------------------------------------------- */

/* With the lock held. Returns 0 once the time has come or the history stops. */
int vt_history_wait(struct vt_history *history, uint64_t until_ns);
/* With the lock held: starts the worker if necessary, and wakes it. */
void vt_history_rouse(struct vt_history *history);
/* Describes work that has failed for long enough. */
void vt_describe_gap(const struct vt_history_task *task,
                     const struct vt_progress *progress, struct vt_err *out);
/* Notes the outcome of one step of some work. */
void vt_progress_note(struct vt_progress *progress, vt_status status,
                      const struct vt_err *err);

/* ---- streams.c ----------------------------------------------------------- */

/* Works on each stream for a moment. Returns 1 if more can be done at once. */
int vt_streams_work(struct vt_history *history);
/* Describes a stream that is stuck. Returns 0 if none is. */
int vt_streams_find_gap(struct vt_history *history, struct vt_err *out);
/* No worker may run. */
void vt_streams_free(struct vt_history *history);

/* ---- own_source.c: what this node has itself. Thread: any. --------------- */

enum vt_own_source { VT_OWN_LOG, VT_OWN_ARCHIVE, VT_OWN_SOURCES };
/* Replaces the content of `out` with the first item of a request, unverified.
 * Only a record for this node's own use has its effects. */
vt_status vt_own_read(struct vt_history *history, enum vt_own_source where,
                      struct vt_cursor *cursor,
                      const struct vt_history_request *request, int is_for_peer,
                      struct vt_buf *out, struct vt_err *err);
/* Judges by ranges alone, and reads nothing. */
int vt_own_may_have(struct vt_history *history,
                    const struct vt_history_request *request);

/* ---- serve.c ------------------------------------------------------------- */

/* The chain's port. */
int vt_history_take_frame(void *history, uint32_t peer,
                          const struct vt_frame *frame);
/* Sends from the chain's thread, if it can, and empties the buffer. */
void vt_history_send(struct vt_history *history, uint32_t peer, uint8_t kind,
                     struct vt_buf *payload);

/* ---- source.c ------------------------------------------------------------ */

/* Where consecutive items of one kind come from. It starts zeroed. */
struct vt_source {
    struct vt_cursor cursor;
    int has_peer;
    uint32_t peer;
    uint32_t shunned[VT_SOURCE_SHUNNED_MAX]; /* they failed in this search */
    size_t shunned_count;
    struct vt_buf answer;
    struct vt_rd rest; /* of the answer */
    uint64_t next;     /* the height with which `rest` begins */
};
void vt_source_fini(struct vt_source *source);
/* Verifies and uses an item. After VT_E_CORRUPT the next source is tried. */
typedef vt_status vt_accept_fn(void *ctx, struct vt_view item, int is_own,
                               struct vt_err *err);
/* Finds the first item of a request in the log, the archive or at a peer. */
vt_status vt_source_get(struct vt_history *history, struct vt_source *source,
                        struct vt_history_request request, vt_accept_fn *accept,
                        void *ctx, struct vt_err *err);
/* With the lock held: notes whether a peer's answer, which may be empty, was
 * both slow and short. Returns 1 if so. */
int vt_exchange_rate(struct vt_exchange *exchange, uint32_t peer,
                     const struct vt_history_request *request,
                     struct vt_view answer, uint64_t took_ns);
/* Describes work that only slow peers serve. Returns 0 if there is none. */
int vt_exchange_find_delay(const struct vt_exchange *exchange, uint64_t now_ns,
                           struct vt_err *out);
/* A peer's answer, on the chain's thread. */
void vt_exchange_take(struct vt_history *history, uint32_t peer,
                      struct vt_view payload);

/* ---- verifier.c ---------------------------------------------------------- */

/* What a verified header says about the block below it. */
struct vt_commitment {
    uint64_t height;
    struct vt_hash id, receipts_root, state_root;
};
struct vt_commitment vt_commitment_of(const struct vt_header *above);
/* Takes it from the log. Returns as vt_stored_block. */
vt_status vt_commitment_read(const struct vt_chain *chain, uint64_t height,
                             struct vt_commitment *out, struct vt_err *err);
/* Decodes a record and compares it with a commitment. The effects of a record
 * that is not this node's own are dropped. Returns VT_OK, or VT_E_CORRUPT or
 * VT_E_NOMEM with `out` empty. Thread: any. */
vt_status vt_record_verify(struct vt_view record,
                           const struct vt_commitment *commitment, int is_own,
                           struct vt_archived *out, struct vt_err *err);
/* Finds that record, with a checked seal. `item` and `count` say which others
 * will be wanted next. The caller ends `out`. */
vt_status vt_record_fetch(struct vt_history *history, struct vt_source *source,
                          enum vt_history_item item, uint64_t count,
                          const struct vt_commitment *commitment,
                          struct vt_archived *out, struct vt_err *err);

/* Reads verified records, fastest in ascending order. It starts zeroed. */
struct vt_verifier {
    struct vt_source headers, records;
    struct vt_buf known;             /* commitments, the lowest last */
    struct vt_commitment commitment; /* of the record that it gave last */
};
void vt_verifier_fini(struct vt_verifier *verifier);
/* One step towards a record. `out` stays empty while the way is long. */
vt_status vt_verifier_step(struct vt_history *history,
                           struct vt_verifier *verifier, uint64_t height,
                           struct vt_progress *progress,
                           struct vt_archived *out, struct vt_err *err);

/* ---- replay.c ------------------------------------------------------------ */

/* Gives blocks their effects by executing them. It starts zeroed. */
struct vt_replay {
    struct vt_state *state; /* NULL, or the one after `height` */
    uint64_t height;
    int64_t time_ms;
    int has_chosen; /* where to begin */
    /* The snapshot that is being loaded, unless its height is 0. */
    struct vt_source parts;
    struct vt_snapshot_loading {
        uint64_t height, bytes;
        int64_t time_ms;
        struct vt_state *state; /* NULL until root and time are known */
        struct vt_hash root, from;
        uint32_t ledger, address;
    } loading;
};
void vt_replay_fini(struct vt_replay *replay);
/* One step towards the state after a height, which it has not passed. */
vt_status vt_replay_step(struct vt_history *history, struct vt_replay *replay,
                         struct vt_verifier *verifier, uint64_t height,
                         struct vt_progress *progress, struct vt_err *err);
/* Executes the next block. Unless `storage` is NULL, the block gets all
 * effects, whose bytes are put there. */
vt_status vt_replay_execute(struct vt_history *history,
                            struct vt_replay *replay,
                            const struct vt_commitment *commitment,
                            struct vt_archived *block, struct vt_buf *storage,
                            struct vt_err *err);

/* ---- refill.c ------------------------------------------------------------ */

/* Fills the log back to its retention. It starts zeroed. */
struct vt_refill {
    struct vt_backfill_need need;
    int is_due;
    int is_paused;        /* for lack of disk space */
    uint64_t filled_from; /* in this run; 0: nothing yet */
    struct vt_source source;
    struct vt_progress progress;
    struct vt_history_task shown; /* the last that the chain could tell */
};
/* One step. Returns 1 if more can be done at once. */
int vt_refill_work(struct vt_history *history, struct vt_refill *refill);
/* As vt_streams_find_gap. */
int vt_refill_find_gap(const struct vt_refill *refill, struct vt_err *out);

#endif
