/* SPDX-License-Identifier: Apache-2.0
 *
 * fetch.c - block bodies by id: from memory, from the log, from peers. One
 * question at a time per block, to one holder after the other.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/sync/sync.h"

#include <string.h>

#define FETCHES_MAX 256u
#define TOKENS_MAX 8u
#define RETRY_NS (300 * VT_MS)
#define TRIES_MAX 12u
#define HOLDERS_MAX (VT_MEMBERS_MAX / 8u + 1u)
#define SERVING_MAX 16u
#define UNDECIDED_MAX                                                          \
    2048u /* heights above the tip that are looked through                     \
           */

struct fetch {
    struct vt_list list;
    struct vt_hash id;
    uint64_t tokens[TOKENS_MAX];
    uint32_t token_count;
    uint8_t holders[HOLDERS_MAX]; /* all zero: anybody */
    uint32_t next_peer;           /* where the search goes on */
    uint32_t tries;
    uint64_t retry_at_ns;
};

/* A body read from the log on the pool, for the engine or for a peer. */
struct read {
    struct vt_job job;
    struct vt_sync *sync;
    struct vt_hash id;
    uint64_t height; /* 0: look it up */
    uint64_t epoch;  /* of batches */
    uint32_t peer;   /* VT_PEER_NONE: for the engine */
    struct vt_eff_fetch want;
    uint8_t holders[HOLDERS_MAX];
    struct vt_block *block;
    vt_status status;
};

/* ---- from the log -------------------------------------------------------- */

/* Undecided bodies have no index: their heights are just above the tip. */
static vt_status read_undecided(struct read *r, uint64_t first)
{
    uint64_t height;
    vt_status status =
        vt_log_find_body(&r->sync->ctx->args.log, first,
                         first + UNDECIDED_MAX - 1, &r->id, &height);

    return status == VT_OK ? vt_log_read_block(&r->sync->ctx->args.log, height,
                                               &r->id, &r->block, NULL)
                           : status;
}

static void read_run(struct vt_job *job)
{
    struct read *r = VT_CONTAINER(job, struct read, job);
    uint64_t height = r->height;

    r->status =
        vt_behind_find_stored(r->sync->ctx->args.ledger, &r->id, &height);
    if (r->status == VT_OK) {
        r->status = vt_log_read_block(&r->sync->ctx->args.log, height, &r->id,
                                      &r->block, NULL);
    }
    if (r->status == VT_E_NOTFOUND) {
        r->status = vt_log_read_batch(&r->sync->ctx->args.log, r->epoch, &r->id,
                                      &r->block);
    }
    if (r->status == VT_E_NOTFOUND) {
        r->status = read_undecided(r, r->height + 1);
    }
}

static void ask(struct vt_sync *sync, const struct vt_eff_fetch *want);

static void send_body(struct vt_sync *sync, uint32_t peer,
                      const struct vt_hash *id, const struct vt_block *block)
{
    struct vt_buf out = VT_BUF_INIT(VT_FRAME_MAX);

    (void)vt_buf_put(&out, id->b, 32);
    if (vt_buf_put_var(&out, block == NULL ? vt_view_of(NULL, 0)
                                           : block->raw) == VT_OK) {
        (void)vt_ctx_send(sync->ctx, peer, VT_FRAME_BODY, VT_SEND_BULK,
                          vt_buf_view(&out));
    }
    vt_buf_fini(&out);
}

/* Returns 0 if the block is not in memory. */
static int give_from_memory(struct vt_sync *sync, const struct vt_hash *id,
                            uint64_t token)
{
    struct vt_block *block = vt_block_in_memory(sync->pipe, id);

    if (block == NULL) {
        return 0;
    }
    vt_candidate_keep(vt_blocks_get(&sync->pipe->blocks, id), 0);
    vt_engine_block(sync->engine, VT_EV_FETCHED, token, VT_OK, 0, block);
    vt_block_unref(block);
    return 1;
}

static void give_engine(struct vt_sync *sync, struct read *r)
{
    if (r->block == NULL) {
        /* It may have arrived while the log was searched for it. */
        if (!give_from_memory(sync, &r->id, r->want.h.token)) {
            ask(sync, &r->want);
        }
        return;
    }
    vt_candidate_keep(vt_commit_have(sync->pipe, r->block, VT_PEER_NONE), 1);
    vt_engine_block(sync->engine, VT_EV_FETCHED, r->want.h.token, VT_OK, 0,
                    r->block);
}

static void read_done(struct vt_job *job)
{
    struct read *r = VT_CONTAINER(job, struct read, job);
    struct vt_sync *sync = r->sync;

    sync->serving -= r->peer != VT_PEER_NONE;
    if (vt_ctx_works(sync->ctx)) {
        if (r->peer == VT_PEER_NONE) {
            give_engine(sync, r);
        } else {
            send_body(sync, r->peer, &r->id, r->block);
        }
    }
    vt_block_unref(r->block);
    vt_free(r);
}

static struct read *start_read(struct vt_sync *sync, const struct vt_hash *id,
                               uint32_t peer, const struct vt_eff_fetch *want)
{
    struct read *r = vt_alloc(sizeof *r);

    if (r == NULL) {
        return NULL;
    }
    r->sync = sync;
    r->id = *id;
    r->height = sync->ctx->tip.height;
    r->epoch = sync->epochs->current->cs.epoch;
    r->peer = peer;
    if (want != NULL) {
        r->want = *want;
        memcpy(r->holders, want->holders.ptr, want->holders.len);
        r->want.holders.ptr = r->holders;
    }
    if (vt_ctx_run(sync->ctx, VT_LANE_POOL, &r->job, VT_STAGE_STORE, read_run,
                   read_done) != VT_OK) {
        vt_free(r);
        return NULL;
    }
    return r;
}

/* ---- from peers ---------------------------------------------------------- */

static struct fetch *find(struct vt_sync *sync, const struct vt_hash *id)
{
    VT_LIST_FOR (item, &sync->fetches) {
        struct fetch *f = VT_CONTAINER(item, struct fetch, list);

        if (vt_hash_eq(&f->id, id)) {
            return f;
        }
    }
    return NULL;
}

static void fetch_free(struct vt_sync *sync, struct fetch *f)
{
    vt_list_remove(&f->list);
    sync->fetch_count--;
    vt_free(f);
}

static void fetch_end(struct vt_sync *sync, struct fetch *f,
                      const struct vt_block *block)
{
    for (uint32_t i = 0; i < f->token_count; i++) {
        vt_engine_block(sync->engine, VT_EV_FETCHED, f->tokens[i],
                        block == NULL ? VT_E_NOTFOUND : VT_OK, 0, block);
    }
    fetch_free(sync, f);
}

static int is_holder(const struct fetch *f, uint32_t member)
{
    static const uint8_t nobody[HOLDERS_MAX];

    if (memcmp(f->holders, nobody, sizeof nobody) == 0) {
        return 1;
    }
    return member / 8 < HOLDERS_MAX &&
           (f->holders[member / 8] >> (member % 8) & 1) != 0;
}

/* Ask the next peer that is up and should have it; if no holder is up, any. */
static void ask_next(struct vt_sync *sync, struct fetch *f)
{
    for (int strict = 1; strict >= 0; strict--) {
        for (size_t k = 0; k < sync->peer_count; k++) {
            size_t at = (f->next_peer + k) % sync->peer_count;
            const struct vt_peer_state *p = &sync->peers[at];

            if (p->up && (!strict || is_holder(f, p->id))) {
                f->next_peer = (uint32_t)at + 1;
                (void)vt_ctx_send(sync->ctx, p->id, VT_FRAME_GET_BODY,
                                  VT_SEND_CERT, vt_view_of(f->id.b, 32));
                return;
            }
        }
    }
}

/* A holder that was just asked to complete its compact block counts as the
 * first one asked. */
static void ask_first(struct vt_sync *sync, struct fetch *f)
{
    const uint64_t now_ns = vt_ctx_now(sync->ctx);

    f->tries = 1;
    for (size_t i = 0; i < sync->peer_count; i++) {
        const struct vt_peer_state *p = &sync->peers[i];
        const uint64_t asked_ns = vt_compact_asked_ns(sync, p->id, &f->id);

        if (p->up && is_holder(f, p->id) && asked_ns != UINT64_MAX &&
            now_ns - asked_ns < RETRY_NS) {
            f->retry_at_ns = asked_ns + RETRY_NS;
            return;
        }
    }
    f->retry_at_ns = now_ns + RETRY_NS;
    ask_next(sync, f);
}

static void ask(struct vt_sync *sync, const struct vt_eff_fetch *want)
{
    struct vt_hash id;
    struct fetch *f;

    memcpy(id.b, want->id, 32);
    f = find(sync, &id);
    if (f == NULL && sync->fetch_count < FETCHES_MAX) {
        f = vt_alloc(sizeof *f);
        if (f != NULL) {
            f->id = id;
            vt_list_append(&sync->fetches, &f->list);
            sync->fetch_count++;
        }
    }
    if (f == NULL || f->token_count == TOKENS_MAX) {
        vt_engine_block(sync->engine, VT_EV_FETCHED, want->h.token, VT_E_LIMIT,
                        0, NULL);
        return;
    }
    f->tokens[f->token_count++] = want->h.token;
    for (size_t i = 0; i < want->holders.len && i < HOLDERS_MAX; i++) {
        f->holders[i] |= want->holders.ptr[i];
    }
    if (f->tries == 0) {
        ask_first(sync, f);
    }
}

void vt_fetch_want(struct vt_sync *sync, const struct vt_eff_fetch *fetch)
{
    struct vt_hash id;

    memcpy(id.b, fetch->id, 32);
    if (give_from_memory(sync, &id, fetch->h.token)) {
        return;
    }
    if (find(sync, &id) != NULL ||
        start_read(sync, &id, VT_PEER_NONE, fetch) == NULL) {
        ask(sync, fetch);
    }
}

void vt_fetch_arrived(struct vt_sync *sync, const struct vt_candidate *c)
{
    struct fetch *f = find(sync, &c->block->id);

    if (f != NULL) {
        /* The engine now counts on it, however many more that peer sends. */
        vt_candidate_keep(vt_blocks_get(&sync->pipe->blocks, &f->id), 0);
        fetch_end(sync, f, c->block);
    }
}

void vt_fetch_tick(struct vt_sync *sync, uint64_t now_ns)
{
    VT_LIST_FOR_SAFE (item, next, &sync->fetches) {
        struct fetch *f = VT_CONTAINER(item, struct fetch, list);

        if (f->retry_at_ns > now_ns) {
            continue;
        }
        if (f->tries++ >= TRIES_MAX) {
            fetch_end(sync, f, NULL);
            continue;
        }
        f->retry_at_ns = now_ns + RETRY_NS;
        ask_next(sync, f);
    }
}

uint64_t vt_fetch_deadline(const struct vt_sync *sync)
{
    uint64_t least = UINT64_MAX;

    VT_LIST_FOR (item, &sync->fetches) {
        const struct fetch *f = VT_CONTAINER(item, struct fetch, list);

        least = f->retry_at_ns < least ? f->retry_at_ns : least;
    }
    return least;
}

void vt_fetch_drop_all(struct vt_sync *sync)
{
    vt_compact_drop_all(sync);
    while (!vt_list_empty(&sync->fetches)) {
        fetch_free(sync, VT_CONTAINER(sync->fetches.next, struct fetch, list));
    }
}

/* ---- frames -------------------------------------------------------------- */

void vt_fetch_get_body(struct vt_sync *sync, uint32_t peer,
                       struct vt_view payload)
{
    struct vt_block *block;
    struct vt_hash id;

    if (payload.len != 32) {
        vt_ctx_penalize(sync->ctx, peer, "malformed request for a block");
        return;
    }
    memcpy(id.b, payload.ptr, 32);
    block = vt_block_in_memory(sync->pipe, &id);
    if (block != NULL) {
        send_body(sync, peer, &id, block);
        vt_block_unref(block);
    } else if (sync->serving < SERVING_MAX &&
               start_read(sync, &id, peer, NULL) != NULL) {
        sync->serving++;
    }
}

void vt_fetch_body(struct vt_sync *sync, uint32_t peer, struct vt_view payload)
{
    struct vt_rd rd;
    struct vt_view id_bytes;
    struct vt_view raw;
    struct vt_hash id;
    struct fetch *f;

    vt_rd_init(&rd, payload);
    id_bytes = vt_rd_bytes(&rd, 32);
    raw = vt_rd_var(&rd, VT_BLOCK_MAX);
    if (!vt_rd_end(&rd)) {
        vt_ctx_penalize(sync->ctx, peer, "malformed block body");
        return;
    }
    memcpy(id.b, id_bytes.ptr, 32);
    f = find(sync, &id);
    if (f == NULL) {
        return; /* late, or never asked for */
    }
    if (raw.len == 0) {
        f->retry_at_ns = 0; /* not there: the next one at the next tick */
        vt_ctx_dirty(sync->ctx);
        return;
    }
    vt_frames_body(sync, peer, raw);
}
