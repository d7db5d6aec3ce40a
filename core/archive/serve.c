/* SPDX-License-Identifier: Apache-2.0
 *
 * serve.c - answers peers from the log and the archive, on a thread of its own,
 * because an archive may be slow. The links pass only the frames of peers that
 * may read the chain.
 */
#include "archive/sources.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#define PER_PEER_MAX 2u
#define PAYLOAD_MAX (VT_FRAME_MAX - VT_FRAME_HEAD)
/* A request for blocks, and an answer without any: a height and a count. */
#define BLOCKS_HEAD_LEN 12u
#define BLOCKS_MAX 64u

/* ---- requests ------------------------------------------------------------ */

void vt_history_request_encode(const struct vt_history_request *request,
                               struct vt_buf *out)
{
    (void)vt_buf_put_u64(out, request->id);
    (void)vt_buf_put_u8(out, (uint8_t)request->item);
    (void)vt_buf_put_u64(out, request->height);
    (void)vt_buf_put_u32(out, request->count);
}

vt_status vt_history_request_decode(struct vt_view payload,
                                    struct vt_history_request *out)
{
    struct vt_rd rd;
    uint8_t item;

    vt_rd_init(&rd, payload);
    out->id = vt_rd_u64(&rd);
    item = vt_rd_u8(&rd);
    out->height = vt_rd_u64(&rd);
    out->count = vt_rd_u32(&rd);
    if (!vt_rd_end(&rd)) {
        return VT_E_CORRUPT;
    }
    if (item < VT_HISTORY_HEADERS_DOWN || item > VT_HISTORY_STATE_PART) {
        return VT_E_UNSUPPORTED;
    }
    out->item = (enum vt_history_item)item;
    return VT_OK;
}

/* ---- sending ------------------------------------------------------------- */

struct outgoing {
    struct vt_chain *chain;
    uint32_t peer;
    uint8_t kind;
    struct vt_buf payload;
};

static void send_now(void *arg)
{
    struct outgoing *o = arg;

    vt_chain_send(o->chain, o->peer, o->kind,
                  o->kind == VT_FRAME_GET_HISTORY ? VT_SEND_CERT : VT_SEND_BULK,
                  vt_buf_view(&o->payload));
    vt_buf_fini(&o->payload);
    vt_free(o);
}

void vt_history_send(struct vt_history *h, uint32_t peer, uint8_t kind,
                     struct vt_buf *payload)
{
    struct outgoing *o = payload->failed == VT_OK ? vt_alloc(sizeof *o) : NULL;

    if (o != NULL) {
        *o = (struct outgoing){h->args.chain, peer, kind, *payload};
    }
    if (o != NULL && vt_runner_post(h->args.runner, send_now, o) == VT_OK) {
        vt_buf_init(payload, payload->max);
    } else {
        vt_buf_fini(payload);
        vt_free(o);
    }
}

/* ---- on the server's thread ---------------------------------------------- */

struct job {
    struct vt_history *history;
    uint32_t peer;
    int is_catching_up; /* it is the request of a chain's own sync */
    struct vt_history_request request;
};

static int read_item(struct vt_history *h, struct vt_cursor *cursor,
                     const struct vt_history_request *request,
                     struct vt_buf *out)
{
    struct vt_err err = VT_ERR_INIT;

    for (enum vt_own_source where = 0; where < VT_OWN_SOURCES; where++) {
        if (vt_own_read(h, where, cursor, request, 1, out, &err) == VT_OK) {
            return 1;
        }
    }
    return 0;
}

static void answer_history(const struct job *job, struct vt_cursor *cursor)
{
    struct vt_history_request request = job->request;
    struct vt_buf answer = VT_BUF_INIT(PAYLOAD_MAX);
    struct vt_buf item = VT_BUF_INIT(PAYLOAD_MAX);
    uint32_t left = request.count < VT_HISTORY_ITEMS_MAX ? request.count
                                                         : VT_HISTORY_ITEMS_MAX;

    left = request.item == VT_HISTORY_STATE_PART ? 1 : left;
    (void)vt_buf_put_u64(&answer, request.id);
    for (; left > 0 && request.height > 0 &&
           answer.len < VT_HISTORY_ANSWER_BYTES &&
           read_item(job->history, cursor, &request, &item) &&
           answer.len + sizeof(uint32_t) + item.len <= PAYLOAD_MAX;
         left--) {
        (void)vt_buf_put_var(&answer, vt_buf_view(&item));
        request.height = request.item == VT_HISTORY_RECORDS_UP
                             ? request.height + 1
                             : request.height - 1;
    }
    vt_buf_fini(&item);
    vt_history_send(job->history, job->peer, VT_FRAME_HISTORY, &answer);
}

/* Returns the number of blocks that it has appended. */
static uint32_t put_blocks(const struct job *job, struct vt_cursor *cursor,
                           struct vt_buf *out)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_archived found;
    uint32_t count = 0;
    int fits = 1;

    while (fits && count < job->request.count && count < BLOCKS_MAX &&
           out->len < VT_HISTORY_ANSWER_BYTES &&
           vt_archive_record(job->history->archive, cursor,
                             job->request.height + count, &found,
                             &err) == VT_OK) {
        fits = out->len + 2 * sizeof(uint32_t) + found.block->raw.len +
                   found.seal.len <=
               PAYLOAD_MAX;
        if (fits) {
            vt_archived_put_block(out, found.block, found.seal);
            count++;
        }
        vt_archived_fini(&found);
    }
    return count;
}

/* Without the blocks, it refuses as a pruned node does (chain/sync/serve.c). */
static void answer_blocks(const struct job *job, struct vt_cursor *cursor)
{
    struct vt_history *h = job->history;
    struct vt_buf answer = VT_BUF_INIT(PAYLOAD_MAX);
    uint32_t count;

    (void)vt_buf_put_u64(&answer, job->request.height);
    (void)vt_buf_put_u32(&answer, 0);
    count = put_blocks(job, cursor, &answer);
    if (answer.failed == VT_OK) {
        vt_put_u64(answer.data, count > 0
                                    ? job->request.height
                                    : vt_chain_first_height(h->args.chain));
        vt_put_u32(answer.data + sizeof(uint64_t), count);
    }
    vt_history_send(h, job->peer, VT_FRAME_BLOCKS, &answer);
}

static void run_job(void *arg)
{
    struct job *job = arg;
    struct vt_history *h = job->history;
    struct vt_cursor cursor = {0};

    /* Jobs run in order, so this one is the first that waits. */
    (void)pthread_mutex_lock(&h->lock);
    memmove(h->served, h->served + 1, --h->served_count * sizeof *h->served);
    (void)pthread_mutex_unlock(&h->lock);
    if (!h->is_stopping) {
        (job->is_catching_up ? answer_blocks : answer_history)(job, &cursor);
    }
    vt_cursor_fini(&cursor);
    vt_free(job);
}

/* ---- on the chain's thread ----------------------------------------------- */

static int has_room_for(const struct vt_history *h, uint32_t peer)
{
    size_t own = 0;

    for (size_t i = 0; i < h->served_count; i++) {
        own += h->served[i] == peer;
    }
    return !h->is_stopping && own < PER_PEER_MAX &&
           h->served_count < VT_HISTORY_SERVED_MAX;
}

/* A request without room gets no answer, and the peer asks another node. */
static void enqueue(const struct job *job)
{
    struct vt_history *h = job->history;
    struct job *copy = vt_memdup(job, sizeof *job);

    (void)pthread_mutex_lock(&h->lock);
    if (copy != NULL && has_room_for(h, job->peer)) {
        if (h->server == NULL) {
            h->server =
                vt_pool_new_serial("vt-serve", VT_HISTORY_SERVED_MAX, 0);
        }
        if (h->server != NULL &&
            vt_pool_submit(h->server, run_job, copy) == VT_OK) {
            h->served[h->served_count++] = job->peer;
            copy = NULL;
        }
    }
    (void)pthread_mutex_unlock(&h->lock);
    vt_free(copy);
}

static int take_request(struct vt_history *h, uint32_t peer,
                        struct vt_view payload)
{
    struct job job = {.history = h, .peer = peer};
    const vt_status status = vt_history_request_decode(payload, &job.request);

    if (status != VT_OK) {
        /* A later release may ask for more. */
        return status == VT_E_UNSUPPORTED;
    }
    if (job.request.count > 0) {
        enqueue(&job);
    } else if (vt_own_may_have(h, &job.request)) {
        vt_chain_send(h->args.chain, peer, VT_FRAME_HISTORY, VT_SEND_CERT,
                      vt_view_of(payload.ptr, sizeof job.request.id));
    }
    return 1;
}

/* The chain itself serves the blocks of its log. */
static int take_catch_up(struct vt_history *h, uint32_t peer,
                         struct vt_view payload)
{
    struct job job = {.history = h, .peer = peer, .is_catching_up = 1};

    if (h->archive == NULL || payload.len != BLOCKS_HEAD_LEN) {
        return 0;
    }
    job.request.height = vt_get_u64(payload.ptr);
    job.request.count = vt_get_u32(payload.ptr + sizeof(uint64_t));
    if (job.request.height >= vt_chain_first_height(h->args.chain)) {
        return 0;
    }
    enqueue(&job);
    return 1;
}

int vt_history_take_frame(void *history, uint32_t peer,
                          const struct vt_frame *frame)
{
    switch (frame->kind) {
    case VT_FRAME_GET_HISTORY:
        return take_request(history, peer, frame->payload);
    case VT_FRAME_HISTORY:
        if (frame->payload.len < sizeof(uint64_t)) {
            return 0;
        }
        vt_exchange_take(history, peer, frame->payload);
        return 1;
    case VT_FRAME_GET_BLOCKS:
        return take_catch_up(history, peer, frame->payload);
    case VT_FRAME_BLOCKS:
        /* A peer has pruned the next block, which may block the chain. */
        if (frame->payload.len == BLOCKS_HEAD_LEN) {
            vt_history_review(history);
        }
        return 0;
    default:
        return 0;
    }
}
